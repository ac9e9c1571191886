"""The example shop as the page shows it, and as messy as a real system."""

import subprocess
from functools import cached_property
from uuid import uuid4

import psycopg
from runbook import needs

from locks_and_quorums.servers import PASSWORD, PostgresCluster, wait_until
from locks_and_quorums.servers.incidents.schema import SCHEMA, TABLES, fill_redis
from locks_and_quorums.servers.incidents.shop import Shop
from locks_and_quorums.servers.processes import free_ports

ROLES = ("web", "oncall", "intern", "app", "reports", "tenant_7")
# An entry's "You need" paragraph decides what the role `oncall` may do.
GRANTS = {
    "`SELECT`": "GRANT SELECT ON ALL TABLES IN SCHEMA public TO oncall",
    "`UPDATE`": "GRANT UPDATE ON ALL TABLES IN SCHEMA public TO oncall",
    "table's owner": "GRANT web TO oncall",
    "`pg_monitor`": "GRANT pg_monitor TO oncall",
    "`pg_signal_backend`": "GRANT pg_signal_backend TO oncall",
    "`pg_checkpoint`": "GRANT pg_checkpoint TO oncall",
    "`REPLICATION`": "ALTER ROLE oncall REPLICATION",
    "`CREATEROLE`": "ALTER ROLE oncall CREATEROLE",
    "`ADMIN OPTION`": "GRANT tenant_7 TO oncall WITH ADMIN OPTION",
}
# All of this is normal, and must not look like a failure.
CLUTTER = """
INSERT INTO charges (id, order_id, idempotency_key, status, captured) VALUES
    (101, 5, 'declined', 'failed', false), (102, 5, 'second-card', 'succeeded', true),
    (103, 6, 'hold', 'succeeded', false), (104, 6, 'sale', 'succeeded', true),
    (105, 7, 'bounced', 'failed', true), (106, 7, 'paid', 'succeeded', true);
INSERT INTO accounts VALUES (3, 0);
"""


class TidyShop(Shop):
    """The lab's shop, in which the superuser does everything."""

    operator = "postgres"  # runs the page's commands
    application = "postgres"  # owns the tables
    clutter = ""

    def grant_what_it_needs(self, entry):
        pass

    def port_for(self, entry):
        """Return the port to which the operator connects for an entry."""
        return self.db1.port

    def fill(self):
        with self.db1.connect(user=self.application) as owner:
            owner.execute(TABLES + self.clutter)

    def fill_redis(self):
        fill_redis(self.redis)

    def catch_up(self):
        """Wait until the primary knows that the replica has replayed everything."""
        replayed = "SELECT replay_lsn >= %s::pg_lsn FROM pg_stat_replication"
        position = self.db2.wait_for_replay()
        wait_until(lambda: self.db1.ask(replayed, position), "db2", deadline=30)

    def reset(self):
        """Undo every failure that leaves the servers running in their roles."""
        while self.sessions:
            self.sessions.popitem()[1].close()
        self.db1.ask("""SELECT count(pg_terminate_backend(pid))
                        FROM pg_stat_activity WHERE backend_type = 'client backend'
                        AND pid <> pg_backend_pid()""")
        others = """SELECT count(*) - 1 FROM pg_stat_activity
                    WHERE backend_type = 'client backend'"""
        wait_until(lambda: not self.db1.ask(others), "the sessions to end")
        if gid := self.db1.ask("SELECT gid FROM pg_prepared_xacts"):
            self.db1.ask(f"ROLLBACK PREPARED '{gid}'")
        self.db1.ask(f"""DROP SCHEMA public CASCADE;
                         CREATE SCHEMA public AUTHORIZATION {self.application};
                         GRANT USAGE ON SCHEMA public TO public;
                         ALTER ROLE tenant_7 CONNECTION LIMIT -1""")
        self.fill()
        self.db1.process.log.write_text("")
        self.redis.flushdb()
        self.fill_redis()
        self.db2.resume_replay()
        self.catch_up()


class ShopWithTwoStandbys(TidyShop):
    """The three servers that the page recommends."""

    @cached_property
    def postgres(self):
        cluster = self.enter_context(PostgresCluster(replicas=2))
        cluster.leader.ask(SCHEMA)
        for standby in cluster.replicas:
            standby.wait_for_replay()
        return cluster

    @property
    def db3(self):
        return self.postgres.replicas[1]


def tagged(statement):
    """Format a statement as an ORM with tracing would: unique, and on several lines."""
    comment = f"/* controller='checkout',action='create',traceparent='{uuid4().hex}' */"
    for keyword in ("SET balance", "WHERE"):
        statement = statement.replace(f" {keyword} ", f"\n{keyword} ")
    return f"{comment} {statement}"


class TaggingCursor(psycopg.Cursor):
    def execute(self, query, *arguments, **options):
        return super().execute(tagged(query), *arguments, **options)


class MessyShop(TidyShop):
    """PgBouncer, passwords, TLS, ordinary roles, tagged queries and a second database.

    The application connects through PgBouncer, and so does the operator, unless an
    entry asks for a direct connection. The default database keeps a healthy copy of the
    tables, so a check that runs there finds nothing. The role `intern` has no
    privileges.
    """

    operator = "oncall"
    application = "web"
    clutter = CLUTTER
    pooler_users = "postgres", *ROLES

    @cached_property
    def postgres(self):
        cluster = super().postgres
        for role in ("web", "oncall", "intern"):
            self.db1.ask(f"CREATE ROLE {role} LOGIN")
        for role in ROLES:
            self.db1.ask(f"ALTER ROLE {role} PASSWORD '{PASSWORD}'")
        self.db1.ask("GRANT SET ON PARAMETER deadlock_timeout TO web")
        self.db1.ask("CREATE DATABASE shop OWNER web STRATEGY file_copy")
        self.db2.wait_for_replay()
        for server in (self.db1, self.db2):
            server.set(log_line_prefix="%m [%p] %q%u@%d ", log_lock_waits="on")
            server.address += " dbname=shop"
        self.fill()
        self.catch_up()
        return cluster

    def grant_what_it_needs(self, entry):
        granted = [grant for words, grant in GRANTS.items() if words in needs(entry)]
        self.db1.ask(
            f"DROP OWNED BY oncall; DROP ROLE oncall;"
            f"CREATE ROLE oncall LOGIN PASSWORD '{PASSWORD}';" + ";".join(granted)
        )
        self.catch_up()

    def port_for(self, entry):
        is_direct = "direct connection" in needs(entry)
        return self.db1.port if is_direct else self.pooler.port

    def connect(self, name, **options):
        defaults = {"user": self.application, "cursor_factory": TaggingCursor}
        if "user" not in options:
            defaults["port"] = self.pooler.port
        return super().connect(name, **defaults | options)

    def send(self, connection, statement):
        super().send(connection, tagged(statement))

    def redis_url(self, node=0):
        return f"redis://default:{PASSWORD}@127.0.0.1:{self.redis_nodes[node].port}/1"

    @cached_property
    def redis(self):
        client = super().redis
        self.add_backlog()
        return client

    def fill_redis(self):
        super().fill_redis()
        self.add_backlog()

    def add_backlog(self):
        for number in range(1, 31):
            self.redis.xadd("orders", {"order": 100 + number}, id=f"1-{number}")
        self.redis.xreadgroup("mailers", "mailer-1", {"orders": ">"})

    @cached_property
    def etcd(self):
        """Give each member a second address, which requires a client certificate."""
        cluster = super().etcd
        self.certificate = str(cluster.directory / "etcd.crt")
        self.key = str(cluster.directory / "etcd.key")
        command = "openssl req -x509 -nodes -newkey rsa:2048 -days 2 -subj /CN=etcd"
        command += " -addext subjectAltName=IP:127.0.0.1"
        files = ["-out", self.certificate, "-keyout", self.key]
        subprocess.run(command.split() + files, check=True, capture_output=True)
        self.tls_urls = [f"https://127.0.0.1:{port}" for port in free_ports(3)]
        for member, url in zip(cluster.members.values(), self.tls_urls, strict=True):
            member.process.command = [
                f"{word},{url}" if str(word).startswith("--listen-client") else word
                for word in member.process.command
            ]
        self.restart_etcd(
            ETCD_CERT_FILE=self.certificate,
            ETCD_KEY_FILE=self.key,
            ETCD_TRUSTED_CA_FILE=self.certificate,
            ETCD_CLIENT_CERT_AUTH="true",
        )
        for number in cluster.members:
            cluster.client(number, timeout=10).get("checkout")  # waits for the leader
        return cluster

    def etcd_variables(self):
        _ = self.etcd
        certificate, key = self.certificate, self.key
        return {
            "ENDPOINTS": " ".join(self.tls_urls),
            "CURL_TLS": f"--cacert {certificate} --cert {certificate} --key {key}",
            "ETCDCTL_ENDPOINTS": ",".join(self.tls_urls),
            "ETCDCTL_CACERT": certificate,
            "ETCDCTL_CERT": certificate,
            "ETCDCTL_KEY": key,
        }
