"""The example shop's tables and keys, from a day on which nothing went wrong."""

from typing import Any

from ..password import PASSWORD

TABLES = """
CREATE TABLE products (id int PRIMARY KEY, price int, stock int);
INSERT INTO products VALUES (1, 20, 1), (2, 35, 0);

CREATE TABLE users (id int PRIMARY KEY, name text);
INSERT INTO users VALUES (1, 'Ann'), (2, 'Bob');

CREATE TABLE orders (id int PRIMARY KEY, product_id int);
INSERT INTO orders VALUES (1, 2), (2, 2);

CREATE TABLE charges (
    id serial PRIMARY KEY,
    order_id int,
    idempotency_key text UNIQUE,
    refunded boolean DEFAULT false,
    status text DEFAULT 'succeeded',
    captured boolean DEFAULT true,
    amount int DEFAULT 35,
    created timestamptz DEFAULT now()
);
INSERT INTO charges (order_id, idempotency_key, refunded)
VALUES (1, 'a41f', true), (1, '07be', false);

CREATE TABLE accounts (id int PRIMARY KEY, balance int);
CREATE TABLE ledger (account_id int, amount int);
INSERT INTO accounts VALUES (1, 100), (2, 100);
INSERT INTO ledger VALUES (1, 100), (2, 100);

CREATE TABLE job_runs (
    id serial, job text, worker text, started timestamptz, finished timestamptz
);
INSERT INTO job_runs (job, worker, started, finished) VALUES
    ('invoices', 'worker-1', now() - interval '49 h', now() - interval '48 h'),
    ('invoices', 'worker-2', now() - interval '25 h', now() - interval '24 h');

CREATE TABLE jobs (
    id serial PRIMARY KEY,
    queue text DEFAULT 'default',
    kind text,
    state text DEFAULT 'waiting',
    attempts int DEFAULT 0,
    run_at timestamptz DEFAULT now(),
    started timestamptz,
    worker text
);

CREATE TABLE emails (message_id text, sender text);
CREATE TABLE coordinator_log (gid text, decision text);

CREATE TABLE events (tenant int, created timestamptz DEFAULT now())
    PARTITION BY HASH (tenant);
CREATE TABLE shard_0 PARTITION OF events FOR VALUES WITH (MODULUS 4, REMAINDER 0);
CREATE TABLE shard_1 PARTITION OF events FOR VALUES WITH (MODULUS 4, REMAINDER 1);
CREATE TABLE shard_2 PARTITION OF events FOR VALUES WITH (MODULUS 4, REMAINDER 2);
CREATE TABLE shard_3 PARTITION OF events FOR VALUES WITH (MODULUS 4, REMAINDER 3);
INSERT INTO events SELECT n % 100 FROM generate_series(1, 1000) AS n;

-- A sleep stands in for a slow query, so that an overload doesn't take the CPU.
CREATE TABLE search_delay AS SELECT 0 AS seconds;
CREATE FUNCTION search(word text) RETURNS text LANGUAGE sql SECURITY DEFINER
    AS 'SELECT word FROM search_delay, pg_sleep(seconds)';
"""
ROLES = f"""
CREATE ROLE tenant_7 LOGIN PASSWORD '{PASSWORD}';
CREATE ROLE app LOGIN PASSWORD '{PASSWORD}' CONNECTION LIMIT 12;
CREATE ROLE reports LOGIN PASSWORD '{PASSWORD}';
"""
SCHEMA = TABLES + ROLES


def fill_redis(client: Any) -> None:
    """Cache a price, and pass one message through the stream."""
    client.set("price:1", 20, ex=86400)
    client.xgroup_create("orders", "mailers", mkstream=True)
    client.xadd("orders", {"order": 1}, id="1-0")
    client.xreadgroup("mailers", "mailer-1", {"orders": ">"})
    client.xack("orders", "mailers", "1-0")
