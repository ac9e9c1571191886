"""Assign timestamps so that a client's last write wins despite clock skew."""

import copy
from dataclasses import dataclass, replace
from itertools import product
from numbers import Number

from locks_and_quorums.figures.scenes import Cell, Link, Message, Node, Scene
from locks_and_quorums.grading.answer import AnswerError
from locks_and_quorums.grading.clock import CLOCK
from locks_and_quorums.grading.path_replay import failure
from locks_and_quorums.grading.searches import search
from locks_and_quorums.grading.snapshots import fingerprint, snapshot
from locks_and_quorums.grading.task import Judged, Task
from locks_and_quorums.simulator.search.state import freeze

from .diagram import LEGEND, servers
from .protocol import SERVERS, read_clock

NAME = "let-the-last-tap-win"
APPS = ("Ann", "Bob")
SECOND = 1_000  # milliseconds: the unit of clocks and times
YEAR = 365 * 86_400 * SECOND
MOST_TAPS = 3
MOST_STATES = 50_000  # of one search


@dataclass(frozen=True)
class Setting:
    """What the clocks show in one search."""

    words: str
    ahead: int = 0  # of west's clock at first, in milliseconds
    start: int = 0  # what a right clock shows before the first tap
    gap: int = SECOND  # from tap to tap


# The first ones have short numbers. From those of the last two nobody can tell
# whether a clock is wrong, or how long it takes until the next tap.
SETTINGS = (
    Setting("both clocks are accurate"),
    Setting("west's clock is 5 seconds ahead at first", 5 * SECOND),
    # Ahead by exactly one gap, so that a clock reading can equal an earlier timestamp.
    Setting("west's clock is 1 second ahead at first", SECOND),
    Setting("west's clock is a year ahead at first", YEAR),
    Setting("both clocks are accurate, and writes are 20 ms apart", 0, 50 * YEAR, 20),
    Setting("west's clock is 7 seconds ahead at first", 7 * SECOND, 50 * YEAR, 20),
)


@dataclass(frozen=True)
class Tap:
    """One tap, as it stands in a row."""

    app: str
    number: int  # of the tap, among all
    time: int  # that the reader's function gave it, by its number in `Stamps`


@dataclass(frozen=True)
class Heater:
    """Both servers, both apps, and what is wrong."""

    ahead: int  # of west's clock now, in milliseconds
    always_right: bool  # have the clocks been right from the start?
    rows: tuple = (None, None)  # of Tap, by server
    copies: tuple = ()  # taps on their way to the other server: (server, Tap)
    cookies: tuple = (0, 0)  # by app, by their numbers in `Stamps`
    taps: tuple = ()  # all that were told ok
    beaten: Tap | None = None  # an earlier tap that the last one fails to beat
    why: str = ""  # it has to be beaten


class Stamps:
    """What the reader's function has answered; times and cookies have numbers.

    The same question gets the same answer again: two servers share no variables.
    """

    def __init__(self, answer):
        self.answer = answer
        self.values = [0]  # 0 is what there is before the first tap
        self.numbers = {freeze(0): 0}
        self.answers = {}  # by (clock, seen, cookie)

    def number_of(self, value):
        """Return the number of a time or a cookie."""
        number = self.numbers.setdefault(freeze(value), len(self.values))
        if number == len(self.values):
            self.values.append(copy.deepcopy(value))
        return number

    def stamp(self, clock, seen, cookie):
        """Return the numbers of a tap's time and of the cookie that its app gets."""
        question = clock, seen, cookie
        if question not in self.answers:
            time, given = self._asked(self.answer, question)
            self.answers[question] = self.number_of(time), self.number_of(given)
        return self.answers[question]

    def _asked(self, answer, question):
        clock, seen, cookie = question
        known = snapshot([self.values[seen], self.values[cookie]], into=answer.names)
        given = answer(clock, *known)
        if not isinstance(given, tuple | list) or len(given) != 2:
            raise AnswerError(
                f"`stamp` returned {given!r}; return a timestamp and a cookie."
            )
        if not isinstance(given[0], Number | tuple | list):
            raise AnswerError(
                f"`stamp` returned the timestamp {given[0]!r}. Use a number."
            )
        return given

    def later(self, one, other):
        """Say whether the first of two times is the later one."""
        return self.values[one] > self.values[other]

    def refuse_shared_variables(self):
        """Raise AnswerError for times that depend on what was asked before."""
        fresh = self.answer.on_server(1)
        for question in reversed(self.answers):
            with CLOCK.following(lambda: 1):
                time, _ = self._asked(fresh, question)
            before = self.values[self.answers[question][0]]
            if fingerprint(time) != fingerprint(before):
                raise AnswerError(
                    "`stamp` returned different timestamps for the same arguments, "
                    f"{before!r} and {time!r}. The servers share no variables or "
                    "clock, so use only the arguments."
                )


def steps_of(stamps, setting, most, apps=APPS):
    """Return what `search` is given: time passes from tap to tap."""

    def steps(heater):
        if heater.beaten:
            return
        if len(heater.taps) < most:
            for place, app in product(range(2), apps[: len(heater.taps) + 1]):
                label = f"{app} writes via {SERVERS[place]}."
                yield label, tapped(stamps, setting, heater, place, app)
        for place, tap in heater.copies:
            label = f"Write {tap.number} replicates to {SERVERS[place]}."
            yield label, heard(stamps, heater, place, tap)
        if heater.ahead and heater.taps:
            yield "West's clock is corrected.", replace(heater, ahead=0)

    return steps


def heard(stamps, heater, place, tap):
    """Return what comes of a copy that arrives at one server."""
    copies = tuple(each for each in heater.copies if each != (place, tap))
    rows = with_row(stamps, heater.rows, place, tap)
    return replace(heater, rows=rows, copies=copies)


def with_row(stamps, rows, place, tap):
    """Return the rows of both servers, once one of them has heard of a tap."""
    mine, other = rows[place], rows[1 - place]
    if mine is None or stamps.later(tap.time, mine.time):
        mine = tap
    return (other, mine) if place else (mine, other)


def tapped(stamps, setting, heater, place, app):
    """Return what comes of a tap by one server."""
    number = len(heater.taps) + 1
    clock = read_clock(place, setting.start + number * setting.gap, heater.ahead)
    row, who = heater.rows[place], APPS.index(app)
    time, cookie = stamps.stamp(clock, row.time if row else 0, heater.cookies[who])
    tap = Tap(app, number, time)
    beaten, why = not_beaten(stamps, heater, place, tap)
    cookies = list(heater.cookies)
    cookies[who] = cookie
    return replace(
        heater,
        rows=with_row(stamps, heater.rows, place, tap),
        copies=(*heater.copies, (1 - place, tap)),
        cookies=tuple(cookies),
        taps=(*heater.taps, tap),
        beaten=beaten,
        why=why,
    )


def not_beaten(stamps, heater, place, tap):
    """Return an earlier tap that a new one has to beat and does not, and why it has."""
    for each in reversed(heater.taps):
        if not stamps.later(tap.time, each.time):
            if each.app == tap.app:
                return each, f"{tap.app} made both writes"
            if each == heater.rows[place]:
                return each, f"{SERVERS[place]} had already seen write {each.number}"
            if heater.always_right:
                return each, "it happened later"
    return None, ""


def judge_stamp(answer):
    """Search every order of taps and copies, with clocks that are right and wrong."""
    stamps = Stamps(answer)
    states = 0
    for most in range(2, MOST_TAPS + 1):
        for setting in SETTINGS:
            found = search(
                Heater(setting.ahead, always_right=not setting.ahead),
                steps_of(stamps, setting, most),
                lambda heater: heater.beaten is None,
                limit=MOST_STATES,
            )
            if not found.ok:
                return replay(stamps, setting, found)
            if most == MOST_TAPS:
                states += found.states
    stamps.refuse_shared_variables()
    return Judged(
        True,
        "Your timestamps meet all three requirements. The grader checked all "
        f"{states:,} cases with up to {MOST_TAPS} writes by Ann and Bob, any "
        "replication delay, and west's clock accurate or ahead by seconds or a year.",
    )


def draw(stamps, setting, heater):
    """Draw the timestamps that the solution assigned."""
    latest = {
        tap.app: f"write {tap.number} @{stamps.values[tap.time]}" for tap in heater.taps
    }
    clients = [Node(app, "client", status=latest.get(app, "")) for app in APPS]
    cells = [
        Cell(f"write {row.number}", f"@{stamps.values[row.time]}", row.app)
        if row
        else Cell("empty")
        for row in heater.rows
    ]
    now = setting.start + len(heater.taps) * setting.gap
    links = [Link(*SERVERS), *(Link(*pair) for pair in product(APPS, SERVERS))]
    messages = [
        Message(SERVERS[1 - target], SERVERS[target], f"write {tap.number}")
        for target, tap in heater.copies
    ]
    return Scene(
        [*clients, *servers(cells, now, heater.ahead)], links, messages, legend=LEGEND
    )


def replay(stamps, setting, found):
    """Replay the shortest interleaving in which a later write fails to win."""
    before = start = found.question.start
    frames = []
    for event, heater in found.path:
        if len(heater.taps) > len(before.taps):
            event += f" Your code stamps it {stamps.values[heater.taps[-1].time]}."
        frames.append((event, draw(stamps, setting, heater)))
        before = heater
    last, earlier = heater.taps[-1], heater.beaten
    text = (
        f"Write {last.number} (timestamp {stamps.values[last.time]}) doesn't beat "
        f"write {earlier.number} (timestamp {stamps.values[earlier.time]}), although "
        f"{heater.why}. In this run, {setting.words}."
    )
    return failure(NAME, text, draw(stamps, setting, start), frames)


STARTER = """
def stamp(clock, seen, cookie):
    time = max(clock, seen + 1)
    return time, cookie
"""

SOLUTION = """
def stamp(clock, seen, cookie):
    time = max(clock, seen + 1, cookie + 1)
    return time, time
"""

TASK = Task(
    name=NAME,
    asks="stamp",
    starter=STARTER,
    judge=judge_stamp,
    hints=(
        "East hasn't seen the write that west accepted, but Ann's app has. What "
        "could it carry from one server to the other?",
        "Return the timestamp as the cookie, and make the next timestamp strictly "
        "greater than the cookie too.",
    ),
    repairs={"carry the last timestamp in the cookie": SOLUTION},
)
