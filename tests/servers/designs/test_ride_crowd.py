"""A stadium empties, and ride matching's listings run on PostgreSQL and Redis.

The test owns the clock: it replaces `now()`, and expires Redis's keys itself.
"""

from dataclasses import dataclass, field
from itertools import count

import pytest
from listings import listing
from pasting import paste

from locks_and_quorums.servers.redis_nodes import RedisNodes

pytestmark = pytest.mark.weekly

RIDERS, DRIVERS, PATIENCE_S, REACTION_S, REPORT_S = 200, 400, 60, 3, 4
EXIT = (-122.418, 37.776)
CLOCK = """CREATE TABLE clock AS SELECT timestamptz '2030-01-01Z' AS time;
CREATE FUNCTION now() RETURNS timestamptz STABLE LANGUAGE sql AS 'TABLE clock';
SET search_path = public, pg_catalog;
SET synchronous_commit = off;"""
CANCEL_OVERDUE = """UPDATE offers SET status = 'canceled'
    WHERE ride = %s AND status = 'open' AND expires_at <= now()"""


@dataclass
class City:
    db: object
    redis: object
    uses_lock: bool
    indexes_busy_drivers: bool = False
    second: int = 0
    last_call: int = 0
    busy: set = field(default_factory=set)
    offer_ids: count = field(default_factory=count)
    phones: dict = field(default_factory=dict)  # by driver: (offer, when it arrived)
    locked_until: dict = field(default_factory=dict)

    def lock(self, driver):
        command = listing("ride-lock-driver").replace("Ann", driver).split()
        if not self.redis.execute_command(*command):
            return False
        key, seconds = command[1], int(command[command.index("EX") + 1])
        assert self.redis.persist(key)
        self.locked_until[key] = self.second + seconds
        return True

    def match(self, ride, due):
        self.db.execute(CANCEL_OVERDUE, [ride])
        offers = "SELECT driver, status FROM offers WHERE ride = %s"
        asked = dict(self.db.execute(offers, [ride]))
        if "accepted" in asked.values() or self.second >= self.last_call:
            paste(self.db, listing("ride-end-search"), ride=ride, due=due)
            return
        search = listing("ride-nearby").split("\n\n")[1].split()
        for driver in self.redis.execute_command(*search):
            if driver not in asked and (not self.uses_lock or self.lock(driver)):
                offer, make = next(self.offer_ids), listing("ride-make-offer")
                paste(self.db, make, offer=offer, driver=driver, due=due, ride=ride)
                self.phones.setdefault(driver, []).append((offer, self.second))
                return

    def tick(self):
        """Run one second. A driver accepts the first offer that she gets."""
        for key, until in self.locked_until.items():
            if until == self.second:
                self.redis.delete(key)
        for driver, ((offer, arrived), *_) in self.phones.items():
            if arrived + REACTION_S == self.second:
                paste(self.db, listing("ride-decide"), offer=offer, claimed=True)
                self.redis.zrem("drivers:sf", driver)
                self.busy.add(driver)
        if self.indexes_busy_drivers and self.second % REPORT_S == 0:
            for driver in self.busy:  # who has driven to the pickup
                self.redis.geoadd("drivers:sf", [*EXIT, driver])
        while taken := paste(self.db, listing("ride-take-due")).fetchone():
            self.match(*taken)
        self.db.execute("UPDATE clock SET time = time + interval '1 second'")
        self.second += 1


@pytest.fixture
def redis(redis_program):
    with RedisNodes() as nodes, nodes[0].client(timeout=10) as client:
        yield client


def empty_the_stadium(city, crowds=(RIDERS,)):
    """Return how many riders were matched, and the most offers that a driver got."""
    db, (longitude, latitude) = city.db, EXIT
    paste(db, CLOCK + "\n" + listing("ride-schema"))
    for number in range(DRIVERS):  # in a line, up to 1.8 km north of the exit
        place = [longitude, latitude + number * 4e-5]
        city.redis.geoadd("drivers:sf", [*place, f"d{number}"])
    riders = """INSERT INTO rides SELECT n + (SELECT count(*) FROM rides), n,
        gen_random_uuid(), '(0,0)' FROM generate_series(1, %s) n"""

    for size in crowds:
        db.execute(riders, [size])
        city.last_call = city.second + PATIENCE_S
        while city.second <= city.last_call:
            city.tick()

    assert db.execute("SELECT count(due_at) FROM rides").fetchone() == (0,)
    matched = db.execute("SELECT FROM offers WHERE status = 'accepted'").rowcount
    return matched, max(map(len, city.phones.values()))


def test_every_rider_in_a_crowd_gets_a_driver_with_one_offer(db, redis):
    assert empty_the_stadium(City(db, redis, uses_lock=True)) == (RIDERS, 1)


def test_without_the_lock_one_rider_is_matched_every_ten_seconds(db, redis):
    assert empty_the_stadium(City(db, redis, uses_lock=False)) == (6, RIDERS)


@pytest.mark.parametrize(("indexed", "later_riders"), [(False, 10), (True, 0)])
def test_reports_from_drivers_on_a_trip_starve_later_riders(
    db, redis, indexed, later_riders
):
    city = City(db, redis, uses_lock=True, indexes_busy_drivers=indexed)

    matched, _ = empty_the_stadium(city, crowds=(30, 10))

    assert matched == 30 + later_riders


def test_a_driver_is_found_where_she_was_until_she_is_removed_from_that_area(redis):
    report, search = (each.split() for each in listing("ride-nearby").split("\n\n"))
    redis.execute_command(*report)
    redis.geoadd("drivers:oakland", [-122.23, 37.78, "Ann"])
    assert redis.execute_command(*search) == ["Ann"]

    redis.zrem("drivers:sf", "Ann")

    assert redis.execute_command(*search) == []
