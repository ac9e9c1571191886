"""What a search has seen so far, which is what its pass may claim."""

from dataclasses import dataclass, field

from .options import Options
from .result import Result
from .run import Run, describe
from .shortcuts import Shortcuts
from .steps import Inconclusive, short

MAX_REPLIES = 4
BLIND_SPOTS = (
    "Race can't see a race inside one statement, in the app's memory, or with any "
    "other system, and it doesn't delay a BEGIN or a clock reading that follows an "
    "earlier request."
)
NO_TIMEOUTS = "No caller was kept waiting for a lock until it gave up."
NAMED_KEYS = "A key could expire only just before a command that names it."
LATER_DEADLOCKS = (
    "From a run's second deadlock on, overtaking the caller that it woke counted as a "
    "preemption, so code that follows several lost deadlocks, such as the end of a "
    "retry loop, may not have run. Raise `preemptions` to go further."
)
NO_READS = (
    "The invariant sent no request to the servers, so it judged only the replies and "
    "what was already in memory."
)
UNDIVIDED = (
    "No order failed, but that is no pass. {} Send those statements one at a time "
    "(with an ORM, flush after each change), or pass `whole_batches=True` to check "
    "only the orders around them."
)
BYPASSED = (
    "A caller used `{}` as a superuser, its owner or another role that bypasses its "
    "row-level security. Create your app's role (`CREATE ROLE app LOGIN`, and its "
    "grants) on the connection that creates the tables, so that it doesn't own them, "
    "and have it log in under that name, with the same password. If your app bypasses "
    "the policies in production too, turn off that table's row-level security for "
    "these tests."
)


@dataclass
class Coverage:
    """It stays the same size, however many runs are added."""

    reached: set[str] = field(default_factory=set)  # callers that sent a request
    replies: list[str] = field(default_factory=list)
    waited: bool = False
    favored_a_survivor: bool = False
    complete: bool = False  # the bound on preemptions has excluded no order
    invariant_read: bool = False
    assumptions: list[str] = field(default_factory=list)
    shortcuts: Shortcuts = field(default_factory=Shortcuts)

    def add(self, run: Run) -> None:
        """Take in a finished run, unless it ran with rights that the app lacks."""
        if run.shortcuts.bypassed:
            raise Inconclusive(BYPASSED.format(run.shortcuts.bypassed))
        self.reached |= {caller.name for caller in run.callers if caller.steps}
        self.shortcuts.update(run.shortcuts)
        self.waited |= run.polled or any(step.waits for step in run.steps)
        self.favored_a_survivor |= run.favored_a_survivor
        for caller in run.callers:
            if len(self.replies) <= MAX_REPLIES:
                raised = type(caller.reply).__name__ * caller.raised
                reply = raised or short(describe(caller.reply, False), 60)
                self.replies += [reply] * (reply not in self.replies)

    def require_divided_batches(self, options: Options) -> None:
        """Raise Inconclusive if orders within the bounds were left out."""
        can_interrupt = len(options.callers) > 1 or options.fault_budget
        if self.shortcuts.undivided and can_interrupt and not options.whole_batches:
            raise Inconclusive(UNDIVIDED.format(self.shortcuts.undivided))

    def passed(self, options: Options, orders: int) -> Result:
        """Return a pass that states its bounds.

        It lists the replies, because callers that were all turned away pass too.
        """
        preemptions = f"at most {_count(options.preemptions, 'preemption')}"
        faults = (
            f"{_count(options.max_faults, 'fault')} ({', '.join(options.all_faults)})"
        )
        limits = [] if self.complete else [preemptions]
        limits.append(f"at most {faults}" if options.fault_budget else "no faults")
        more = " and others" if len(self.replies) > MAX_REPLIES else ""
        scope = (
            f"of the requests from {_count(len(options.callers), 'caller')} with "
            + " and ".join(limits)
        )
        claim = f"every order {scope} ({_count(orders, 'order')})"
        if self.shortcuts.sentences:
            claim = f"{_count(orders, 'order')} {scope}, but others are possible"
        sentences = [
            f"The invariant holds in {claim}.",
            f"Their replies were {', '.join(self.replies[:MAX_REPLIES])}{more}.",
            *self.caveats,
            *[LATER_DEADLOCKS] * (self.favored_a_survivor and not self.complete),
            *[NO_TIMEOUTS] * (self.waited and not self.shortcuts.timed_out),
            *[NAMED_KEYS] * ("expiry" in options.all_faults),
            BLIND_SPOTS,
        ]
        return Result(True, " ".join(sentences), orders)

    @property
    def caveats(self) -> list[str]:
        """Return what any pass has to admit, even that of one saved order."""
        no_reads = [NO_READS] * (not self.invariant_read)
        return self.shortcuts.sentences + self.assumptions + no_reads


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'s' * (number != 1)}"
