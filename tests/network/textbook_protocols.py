"""Twelve textbook protocols, each broken and corrected.

MODELS[name](fixed) returns (system, options) for explore(system, **options).
"""
# Each function holds a whole model, whose branches add up.
# ruff: noqa: C901

import uuid
from collections import Counter

from locks_and_quorums.network import (
    Server,
    create_task,
    gather,
    now,
    quorum,
    send,
    sleep,
    wait_for,
)


def lock_release(fixed):
    """distributed-locks, "Releasing the lock": compare and delete atomically.

    Broken: GET, then DEL. Ann's lease expires between the two, Bob takes the
    lock, Ann deletes it, and Cat gets in while Bob's lease is still good.
    """
    ttl = 10_000  # ms
    holding = {}  # who is working, and until when their lease is surely good

    class Redis(Server):
        def __init__(self):
            self.value, self.expires_at = None, 0

        def live(self):
            return self.value if now() < self.expires_at else None

        async def set_nx(self, value, px):
            if self.live() is not None:
                return False
            self.value, self.expires_at = value, now() + px
            return True

        async def get(self):
            return self.live()

        async def delete(self):
            self.value = None

        async def delete_if(self, value):
            if self.live() == value:
                self.value = None

    async def worker(name, redis):
        mine = uuid.uuid4().hex
        asked_at = now()
        if not await redis.set_nx(mine, ttl):
            return "busy"
        holding[name] = asked_at + ttl
        await sleep(200)  # the work
        del holding[name]
        if fixed:
            await redis.delete_if(mine)
        elif await redis.get() == mine:
            await redis.delete()
        return "done"

    def system():
        holding.clear()
        redis = Redis()
        workers = {name: worker(name, redis) for name in ["Ann", "Bob", "Cat"]}
        return {**workers, "Redis": redis}

    def one_good_lease(world):
        return sum(now() < until for until in holding.values()) <= 1

    return system, {"invariant": one_good_lease}


def optimistic_retry(fixed):
    """optimistic-locking, "Handling a conflict: reread, recompute, retry".

    Broken: after a conflict, the editor resends the same text with the new
    version number, which passes the check and erases the other's edit.
    """

    class Database(Server):
        def __init__(self):
            self.lines, self.version = [], 12

        async def select(self):
            return self.lines, self.version

        async def update(self, lines, version):
            if version != self.version:
                return 0
            self.lines, self.version = lines, version + 1
            return 1

    async def edit(db, line):
        draft = None
        for _ in range(3):
            lines, version = await db.select()
            if fixed or draft is None:
                draft = [*lines, line]
            if await db.update(draft, version) == 1:
                return "saved"
        return "conflict"

    def system():
        db = Database()
        return {"Ann": edit(db, "Ann"), "Bob": edit(db, "Bob"), "DB": db}

    def edit_lost(world, results):
        saved = [name for name, result in results.items() if result == "saved"]
        return sorted(saved) != sorted(world.servers["DB"].lines)

    return system, {"bad": edit_lost}


def read_your_writes(fixed):
    """read-your-writes, "Where it breaks: lag outlasts the timer".

    Broken: reads go to the leader for ten seconds after a write, and then to
    a follower that may still lack it. Corrected: compare log positions.
    """

    class Follower(Server):
        def __init__(self):
            self.log = []

        async def replicate(self, log):
            if len(log) > len(self.log):
                self.log = log

        async def read(self, user):
            return dict(self.log).get(user), len(self.log)

    class Leader(Server):
        def __init__(self, follower):
            self.follower, self.log = follower, []

        async def write(self, user, bio):
            self.log.append((user, bio))
            create_task(self.ship())
            return len(self.log)

        async def ship(self):
            await sleep(0.2)  # batch
            send(self.follower.replicate(self.log))

        async def read(self, user):
            return dict(self.log).get(user)

    async def visit(user, leader, follower, think):
        lsn = await leader.write(user, "new bio")
        saved_at = now()
        await sleep(think)
        if not fixed and now() - saved_at < 10:
            return await leader.read(user)
        bio, applied = await follower.read(user)
        if fixed and applied < lsn:
            return await leader.read(user)
        return bio

    def system():
        follower = Follower()
        leader = Leader(follower)
        return {
            "Ann": visit("ann", leader, follower, think=11),
            "Bob": visit("bob", leader, follower, think=1),
            "Leader": leader,
            "Follower": follower,
        }

    return system, {
        "bad": lambda world: any(bio != "new bio" for bio in world.results.values())
    }


def retry_skips_follower(fixed):
    """single-leader, "A retry has to wait for the follower too".

    Broken: a retry finds the order on the leader and confirms it at once. The
    leader crashes, its copy to the follower is lost, and so is the order.
    """

    class Standby(Server):
        def __init__(self):
            self.orders = set()

        async def store(self, key):
            self.orders.add(key)

    class Primary(Server):
        def __init__(self, standby):
            self.standby, self.orders = standby, set()

        async def place(self, key):
            if key in self.orders and not fixed:
                return "confirmed"
            self.orders.add(key)
            await self.standby.store(key)
            return "confirmed"

    async def customer(primary, key):
        for _ in range(2):
            try:
                return await wait_for(primary.place(key), timeout=500)
            except TimeoutError:
                continue
        return "unknown"

    def system():
        standby = Standby()
        primary = Primary(standby)
        return {
            "Ann": customer(primary, "Ann"),
            "Bob": customer(primary, "Bob"),
            "Primary": primary,
            "Standby": standby,
        }

    def confirmed_order_missing(world, results):
        kept = world.servers["Standby"].orders
        return any(
            results[name] == "confirmed" and name not in kept for name in ["Ann", "Bob"]
        )

    return system, {"bad": confirmed_order_missing, "crash": "Primary"}


def deposed_leader_read(fixed):
    """split-brain, "What can the old leader still do?" and "The read index".

    Broken: n1 answers reads locally. n2 and n3 move to term 2 and confirm a
    write, and a read that starts afterward gets the old value from n1.
    """
    history = []

    class Node(Server):
        def __init__(self, is_leader=False):
            self.term, self.is_leader = 1, is_leader
            self.value, self.peers = "old", []

        def observe(self, term):
            if term > self.term:
                self.term, self.is_leader = term, False
            return term == self.term

        async def vote(self, term):
            is_new = term > self.term
            self.observe(term)
            return is_new

        async def heartbeat(self, term):
            return self.observe(term)

        async def append(self, term, value):
            if not self.observe(term):
                return False
            self.value = value
            return True

        async def campaign(self):
            self.term += 1
            votes = await quorum(1, [peer.vote(self.term) for peer in self.peers])
            self.is_leader = all(votes.values())  # with its own, two of three
            return self.is_leader

        async def write(self, value):
            acks = await quorum(1, [p.append(self.term, value) for p in self.peers])
            if not all(acks.values()):
                return False
            self.value = value
            return True

        async def read(self):
            if not self.is_leader:
                return None
            value = self.value
            if fixed:
                acks = await quorum(1, [p.heartbeat(self.term) for p in self.peers])
                if not all(acks.values()):
                    return None
            return value

    async def writer(node):
        if await node.campaign() and await node.write("new"):
            history.append("write finished")

    async def reader(node):
        history.append("read started")
        value = await node.read()
        history.append(f"read {value}")

    def system():
        history.clear()
        nodes = {"n1": Node(is_leader=True), "n2": Node(), "n3": Node()}
        for node in nodes.values():
            node.peers = [other for other in nodes.values() if other is not node]
        return {"Ann": writer(nodes["n2"]), "Bob": reader(nodes["n1"]), **nodes}

    def stale_read(world):
        return history == ["write finished", "read started", "read old"]

    return system, {"bad": stale_read}


def paxos(fixed):
    """raft, "Paxos's two phases, beside Raft": keep what may have been chosen.

    Broken: a proposer collects promises but proposes its own value, ignoring
    what the acceptors have already accepted, so two values are chosen.
    """

    class Acceptor(Server):
        def __init__(self):
            self.promised, self.accepted = 0, None

        async def prepare(self, ballot):
            if ballot <= self.promised:
                return {"ok": False}
            self.promised = ballot
            return {"ok": True, "accepted": self.accepted}

        async def accept(self, ballot, value):
            if ballot < self.promised:
                return False
            self.promised, self.accepted = ballot, (ballot, value)
            return True

    async def propose(acceptors, ballot, value):
        promises = await quorum(2, [a.prepare(ballot) for a in acceptors])
        if not all(p["ok"] for p in promises.values()):
            return None
        earlier = [p["accepted"] for p in promises.values() if p["accepted"]]
        if fixed and earlier:
            _, value = max(earlier)
        acks = await quorum(2, [a.accept(ballot, value) for a in acceptors])
        return value if all(acks.values()) else None

    def system():
        servers = {f"a{i}": Acceptor() for i in (1, 2, 3)}
        acceptors = list(servers.values())
        return {
            "Ann": propose(acceptors, 1, "red"),
            "Bob": propose(acceptors, 2, "blue"),
            **servers,
        }

    def disagree(world, results):
        return len({value for value in results.values() if value}) > 1

    return system, {"bad": disagree}


def slow_cache_fill(fixed):
    """caches-and-cdns, "Where it breaks: a slow reader".

    Broken: a reader fetches the old price, the writer updates and deletes, and
    then the reader's fill lands. Corrected: a delete cancels the fill's lease.
    """

    class Database(Server):
        def __init__(self):
            self.price = 20

        async def select(self):
            return self.price

        async def update(self, price):
            self.price = price

    class Cache(Server):
        def __init__(self):
            self.price, self.lease = None, None

        async def get(self):
            if self.price is not None or self.lease is not None:
                return self.price, None
            self.lease = str(uuid.uuid4())
            return None, self.lease

        async def fill(self, price, lease):
            if not fixed or lease == self.lease:
                self.price, self.lease = price, None

        async def delete(self):
            self.price, self.lease = None, None

    async def browse(cache, db):
        price, lease = await cache.get()
        if price is None:
            price = await db.select()
            if lease:
                send(cache.fill(price, lease))
        return price

    async def reprice(cache, db):
        await db.update(25)
        await cache.delete()

    def system():
        cache, db = Cache(), Database()
        return {
            "Ann": browse(cache, db),
            "Bob": reprice(cache, db),
            "Cat": browse(cache, db),
            "Cache": cache,
            "DB": db,
        }

    def stale_for_good(world):
        return world.servers["Cache"].price not in (None, world.servers["DB"].price)

    return system, {"bad": stale_for_good}


def idempotency_key(fixed):
    """idempotency-and-queues, "Build an idempotent endpoint".

    Broken: the key is recorded only after the charge, so a retry that overlaps
    the first attempt, or follows a restart, charges again. Corrected: claim
    the key durably first, and answer 409 while it has no response.
    """

    class Bank(Server):
        def __init__(self):
            self.charges = []

        async def charge(self, cents):
            self.charges.append(cents)

    class Api(Server):
        durable = ["requests"]

        def __init__(self, bank):
            self.bank, self.requests = bank, {}

        async def pay(self, key, cents):
            if key in self.requests:
                return self.requests[key] or 409
            if fixed:
                self.requests[key] = None
            await self.bank.charge(cents)
            self.requests[key] = 201
            return 201

    async def app(api):
        key = str(uuid.uuid4())
        for attempt in range(3):
            try:
                if await wait_for(api.pay(key, 2000), timeout=2.0) == 201:
                    return "paid"
            except TimeoutError:
                pass
            await sleep(0.1 * 2**attempt)
        return "pending"

    def system():
        bank = Bank()
        api = Api(bank)
        return {"Ann": app(api), "API": api, "Bank": bank}

    return system, {
        "invariant": lambda world: len(world.servers["Bank"].charges) <= 1,
        "bad": lambda world: (
            world.results["Ann"] == "paid" and not world.servers["Bank"].charges
        ),
        "restart": "API",
    }


def saga_compensation(fixed):
    """checkout-across-services, "When a compensation arrives before the step".

    Broken: the saga times out and releases, and the late reserve then takes a
    lamp for a cancelled order. Corrected: giving up leaves a record, and the
    saga follows whichever answer stands.
    """

    class Inventory(Server):
        def __init__(self):
            self.held, self.answers = set(), {}

        async def reserve(self, order):
            if order not in self.answers:
                self.answers[order] = not self.held  # there's one lamp
                if self.answers[order]:
                    self.held.add(order)
            return self.answers[order]

        async def release(self, order):
            self.held.discard(order)

        async def give_up(self, order):
            return self.answers.setdefault(order, False)

    class Declined(Exception):
        pass

    class Payments(Server):
        async def charge(self, order):
            if order == "Bob":
                raise Declined(order)

    async def checkout(order, inventory, payments):
        try:
            reserved = await wait_for(inventory.reserve(order), timeout=300)
        except TimeoutError:
            if fixed:
                reserved = await inventory.give_up(order)
            else:
                await inventory.release(order)
                reserved = False
        if not reserved:
            return "cancelled"
        try:
            await payments.charge(order)
        except Declined:
            await inventory.release(order)
            return "cancelled"
        return "confirmed"

    def system():
        inventory, payments = Inventory(), Payments()
        return {
            "Ann": checkout("Ann", inventory, payments),
            "Bob": checkout("Bob", inventory, payments),
            "Inventory": inventory,
            "Payments": payments,
        }

    def stock_is_wrong(world, results):
        confirmed = {name for name in results if results[name] == "confirmed"}
        return world.servers["Inventory"].held != confirmed

    return system, {"bad": stock_is_wrong}


def rate_limiter(fixed):
    """design-rate-limiter, "Where the usual answer breaks".

    Broken: gateways GET the minute's counter and then SET it, so parallel
    requests all see room. Corrected: INCR, and decide from its result.
    """
    limit = 2

    class Redis(Server):
        def __init__(self):
            self.counts = {}

        async def get(self, key):
            return self.counts.get(key, 0)

        async def set(self, key, count):
            self.counts[key] = count

        async def incr(self, key):
            self.counts[key] = self.counts.get(key, 0) + 1
            return self.counts[key]

    class Gateway(Server):
        def __init__(self, redis):
            self.redis, self.admitted = redis, []

        async def handle(self, user):
            key = f"{user}:{int(now() // 60)}"
            if fixed:
                if await self.redis.incr(key) > limit:
                    return 429
            else:
                count = await self.redis.get(key)
                if count >= limit:
                    return 429
                await self.redis.set(key, count + 1)
            self.admitted.append(key)
            return 200

    async def burst(gateways):
        return await gather(*[gateway.handle("acme") for gateway in gateways])

    def system():
        redis = Redis()
        g1, g2 = Gateway(redis), Gateway(redis)
        return {
            "Ann": burst([g1, g2]),
            "Bob": burst([g2]),
            "g1": g1,
            "g2": g2,
            "Redis": redis,
        }

    def within_limit(world):
        admitted = world.servers["g1"].admitted + world.servers["g2"].admitted
        return all(count <= limit for count in Counter(admitted).values())

    return system, {"invariant": within_limit}


def tombstone_purge(fixed):
    """clock-skew, "Deletes and tombstones" (and eventual-consistency).

    Broken: a tombstone is purged by age, although r2 never got it, and repair
    copies the row back to r1. Corrected: repair first, and purge only the
    tombstones that the repair put on both replicas.
    """
    grace = 3600  # seconds

    class Replica(Server):
        def __init__(self):
            self.rows = {"party": (-1, "beach")}  # timestamp, value

        async def merge(self, rows):
            for key, row in rows.items():
                if key not in self.rows or row[0] > self.rows[key][0]:
                    self.rows[key] = row

        async def dump(self):
            return self.rows

        async def compact(self, keys):
            for key in keys:
                stamp, value = self.rows[key]
                if value is None and now() - stamp > grace:
                    del self.rows[key]

    async def cancel_party(r1, r2):
        tombstone = {"party": (now(), None)}
        send(r2.merge(tombstone))
        await r1.merge(tombstone)
        return "deleted"

    async def repair(r1, r2):
        first, second = await gather(r1.dump(), r2.dump())
        await gather(r1.merge(second), r2.merge(first))
        rows = [*first.items(), *second.items()]
        return sorted({key for key, (_, value) in rows if value is None})

    async def maintenance(r1, r2):
        await sleep(2 * grace)
        if fixed:
            repaired = await repair(r1, r2)
            await gather(r1.compact(repaired), r2.compact(repaired))
        else:
            await gather(r1.compact(["party"]), r2.compact(["party"]))
            await repair(r1, r2)

    def system():
        r1, r2 = Replica(), Replica()
        return {
            "Ann": cancel_party(r1, r2),
            "Cron": maintenance(r1, r2),
            "r1": r1,
            "r2": r2,
        }

    def resurrected(world):
        _, value = world.servers["r1"].rows.get("party", (0, None))
        return world.results["Ann"] == "deleted" and value is not None

    return system, {"bad": resurrected}


def ack_before_work(fixed):
    """idempotency-and-queues, "Queues": acknowledge only after the work.

    Broken: a consumer acknowledges and then crashes, so the message is neither
    queued nor processed. Corrected: work first, skipping IDs already seen.
    """

    class Queue(Server):
        def __init__(self):
            self.visible_at = {"m1": 0}

        async def receive(self):
            for message, at in self.visible_at.items():
                if now() >= at:
                    self.visible_at[message] = now() + 30
                    return message
            return None

        async def ack(self, message):
            self.visible_at.pop(message, None)

    class Ledger(Server):
        def __init__(self):
            self.seen, self.balance = set(), 0

        async def credit(self, message, amount):
            if message not in self.seen:
                self.seen.add(message)
                self.balance += amount

    class Consumer(Server):
        def __init__(self, queue, ledger):
            self.queue, self.ledger = queue, ledger

        async def main(self):
            for _ in range(2):
                message = await self.queue.receive()
                if message is None:
                    await sleep(40)
                    continue
                if not fixed:
                    await self.queue.ack(message)
                await sleep(1)  # parse and validate
                await self.ledger.credit(message, 50)
                if fixed:
                    send(self.queue.ack(message))
                return

    def system():
        queue, ledger = Queue(), Ledger()
        return {
            "c1": Consumer(queue, ledger),
            "c2": Consumer(queue, ledger),
            "Queue": queue,
            "Ledger": ledger,
        }

    def lost_or_doubled(world):
        still_queued = "m1" in world.servers["Queue"].visible_at
        balance = world.servers["Ledger"].balance
        return balance > 50 or (balance == 0 and not still_queued)

    return system, {"bad": lost_or_doubled, "crash": "c1"}


MODELS = {
    "lock_release": lock_release,
    "optimistic_retry": optimistic_retry,
    "read_your_writes": read_your_writes,
    "retry_skips_follower": retry_skips_follower,
    "deposed_leader_read": deposed_leader_read,
    "paxos": paxos,
    "slow_cache_fill": slow_cache_fill,
    "idempotency_key": idempotency_key,
    "saga_compensation": saga_compensation,
    "rate_limiter": rate_limiter,
    "tombstone_purge": tombstone_purge,
    "ack_before_work": ack_before_work,
}
