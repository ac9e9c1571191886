"""A missed key point leads to a section that teaches it."""

import json
import re

import pytest

from locks_and_quorums.interviews.source import read_interview
from locks_and_quorums.layout import BOOK, PACKAGE
from locks_and_quorums.quiz.source.links import Book

FILES = sorted(PACKAGE.glob("topics/*/interview.yml"))
PAGES = [path.parent.name.replace("_", "-") for path in FILES]

# What sets each point apart, in the order in which its section says it. If one stops
# matching, reread the section, and move the link if the point is now taught elsewhere.
SUBJECTS = {
    "design-auction": {
        "drawn-request": r"commits her bid.*publishes the new price.*gateway pushes",
        "api": r"POST /auctions/\S+/bids.*Streams an auction's rising prices",
        "schema": r"CREATE TABLE auctions.*ends_at.*CREATE TABLE bids",
        "estimate": r"watchers are the larger load",
        "invariants": r"invariants.{,40}highest accepted bid wins.{,40}never changes",
        "atomic-bid": r"conditional update.*both in one statement",
        "stale-price-reads": r"Watchers can be .{,30}behind.*eventually consistent",
        "idempotent-bid": r"idempotency key.*along with the response",
        "one-clock": r"deadline, let one clock decide",
        "drawn-recovery": r"two standbys.*closers.*outbox",
        "close-against-bid": r"closing a write to the same row.*waits for a bid",
        "monotonic-price": r"highest price that it has seen.*own accepted bid",
        "durable-bid": r"retry mustn't confirm.*failover would lose",
        "hot-auction": r"one at a time.*busiest auction fits on one row",
    },
    "design-job-scheduler": {
        "drawn-request": r"creates the run.*claims a due run.*saves the result",
        "api": r"PUT /jobs/.*GET /jobs/\S+/runs",
        "schema": r"CREATE TABLE jobs.*INDEX ON jobs \(next_at\).*CREATE TABLE runs",
        "size-for-peak": r"Size the system for midnight.*in progress at once",
        "one-run-per-time": r"job and the scheduled time are a unique key",
        "atomic-claim": r"Two workers can select the same row.*SKIP LOCKED",
        "lease": r"renews the lease.*lease expires, and another worker claims",
        "idempotent-jobs": r"idempotency key.*never from the attempt number",
        "limited-attempts": r"count an attempt at the claim.*owner is alerted",
        "drawn-recovery": r"two standbys.*promote the standby",
        "no-dual-write": r"advances the job and creates its run.*commit together",
        "no-lost-enqueue": r"outbox.*crash before enqueueing",
        "fenced-result": r"paused.*successor.*token.*one atomic step",
        "durable-claims": r"same attempt number to a second worker.*two standbys",
    },
    "design-ride-matching": {
        "drawn-request": r"requests a ride.*saves an offer.*pushes it to her phone",
        "api": r"PUT /position.*POST /rides.*POST /offers/\S+/accept",
        "schema": r"CREATE TABLE rides.*CREATE TABLE offers.*CREATE TABLE drivers",
        "estimate": r"Nearly all the writes are positions",
        "invariants": r"invariants.{,40}at most one driver.{,40}at most one ride",
        "stale-locations": r"failover loses some.*geospatial.*eventually consistent",
        "atomic-assignment": r"the driver for this offer.*unless the row is taken",
        "idempotent-requests": r"response is lost.*idempotency key.*retry finds",
        "accept-against-expiry": r"Accepting and expiring can't both succeed",
        "drawn-recovery": r"two standbys.*promotes the standby",
        "durable-timer": r"forgets the timers.*store the deadline",
        "two-databases": r"separate database.*decides the offer.*crash between",
        "no-lease-alone": r"skip a driver who already has an offer.*holder is paused",
        "durable-match": r"retry mustn't confirm.*failover would lose",
    },
}


def section_text(place):
    """Return the Markdown of the section at `page#anchor`, with its subsections."""
    page, anchor = place.split("#")
    cells = json.loads((BOOK / f"{page}.ipynb").read_bytes())["cells"]
    markdown = "\n\n".join(
        "".join(cell["source"]) for cell in cells if cell["cell_type"] == "markdown"
    )
    heading = re.escape(Book(BOOK).anchors(page)[anchor])
    (start,) = re.finditer(rf"^(#+) {heading}$", markdown, re.MULTILINE)
    # A comment in a listing starts with one `#`, and only the title does otherwise.
    next_heading = rf"^#{{2,{len(start[1])}}} "
    text = re.split(next_heading, markdown[start.end() :], flags=re.MULTILINE)[0]
    return " ".join(text.split())


@pytest.mark.parametrize("page", PAGES)
def test_each_key_point_leads_to_a_section_on_its_subject(page):
    targets = {each["id"]: each["teaches"] for each in read_interview(page).key_points}
    assert set(SUBJECTS[page]) == set(targets)

    off_subject = {
        id: place
        for id, place in targets.items()
        if not re.search(SUBJECTS[page][id], section_text(place))
    }

    assert off_subject == {}
