"""A design: stores, the requests that clients make, faults and requirements."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from inspect import iscoroutinefunction
from typing import TYPE_CHECKING, Any

from .errors import as_value_error
from .store import Handler, Store
from .values import freeze, show, thaw

if TYPE_CHECKING:
    from .result import Result

FAULTS = (
    "crash",
    "duplicate",
    "abandon",
    "disconnect",
    "timeout",
    "resend",
    "unreachable",
    "expiry",
    "failover",
)
Conditions = Mapping[str, Callable[[Any], object]]


@dataclass(frozen=True)
class Request:
    """A handler with frozen arguments; see `request`."""

    handler: Handler
    args: Any
    options: Any
    waits_for: tuple[str, ...] = ()
    follows: tuple[Any, ...] = ()  # the previous reply, if only one lets it be sent

    def after(self, *names: str) -> Request:
        """Start only when these clients are done, and these queues are empty."""
        return replace(self, waits_for=names)

    def if_reply(self, reply: Any) -> Request:
        """Send it only after this reply to the client's previous request."""
        with as_value_error("In `if_reply`"):
            return replace(self, follows=(freeze(reply),))

    def __str__(self) -> str:
        words = [show(arg) for arg in thaw(self.args)]
        words += [f"{name}={value!r}" for name, value in thaw(self.options).items()]
        return f"{self.handler.__name__}({', '.join(words)})"


def request(handler: Handler, /, *args: Any, **options: Any) -> Request:
    """Describe a call of `handler`, leaving out the stores and `session`."""
    if not iscoroutinefunction(handler):
        name = getattr(handler, "__name__", handler)
        raise TypeError(f"`{name}` must be a function defined with `async def`.")
    with as_value_error(f"In the arguments for `{handler.__name__}`"):
        return Request(handler, freeze(args), freeze(options))


@dataclass(frozen=True)
class Stores:
    """A design's stores, and the names by which handlers ask for them."""

    stores: Mapping[str, Store | Sequence[Store]]

    def named_stores(self) -> dict[str, Store]:
        """Return every store by name; shards are "name[0]", "name[1]" and so on."""
        found: dict[str, Store] = {}
        for name, store in self.stores.items():
            if isinstance(store, Sequence):
                found |= {f"{name}[{at}]": shard for at, shard in enumerate(store)}
            else:
                found[name] = store
        return found

    def by_parameter(self, make: Callable[[str, bool], Any]) -> dict[str, Any]:
        """Return `make(store's name, is replica)` under the names that handlers use."""
        found = {}
        for name, store in self.stores.items():
            shards = store if isinstance(store, Sequence) else [store]
            for replica in (False, True)[: 1 + all(each.replica for each in shards)]:
                found[name + "_replica" * replica] = (
                    [make(f"{name}[{at}]", replica) for at in range(len(shards))]
                    if shards is store
                    else make(name, replica)
                )
        return found


@dataclass(frozen=True)
class Design(Stores):
    """Everything that `check` needs. The reference is book/design-your-own.ipynb."""

    clients: Mapping[str, Request | Sequence[Request]]
    _: KW_ONLY
    faults: Collection[str] = ("crash", "duplicate")
    max_faults: int = 1
    always: Conditions = field(default_factory=dict)
    eventually: Conditions = field(default_factory=dict)
    progress: Conditions = field(default_factory=dict)
    latency_ms: Mapping[str, float] = field(default_factory=dict)
    available: Mapping[str, Collection[str]] = field(default_factory=dict)
    setting: str = ""  # what an exercise's reader must know to follow a counterexample
    # For an exercise: by handler, the stores whose network errors it can't pass on.
    must_catch: Mapping[str, Collection[str]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        stores, scripts = self.named_stores(), self.scripts()
        requests = [each for script in scripts.values() for each in script]
        if not all(isinstance(store, Store) for store in stores.values()):
            raise TypeError("Each of `stores` must be a store, or a list of stores.")
        if not requests or not all(isinstance(each, Request) for each in requests):
            raise TypeError(
                "Each of `clients` must be `request(...)`, or a list of them."
            )
        if any(script and script[0].follows for script in scripts.values()):
            raise ValueError("A client's first request can't have `if_reply`.")
        taken = {*scripts, "replies", "done", "waiting", "down", "session"}
        if clash := taken & self.stores.keys():
            raise ValueError(f"A store can't be named {min(clash)!r}.")
        handlers = {each.handler.__name__ for each in requests}
        _known("faults", self.faults, FAULTS)
        _known("latency_ms", self.latency_ms, handlers)
        _known("available", self.available, handlers)
        for names in self.available.values():
            _known("available", names, stores)
        for each in requests:
            _known("after", each.waits_for, [*scripts, *stores])
        self._validate_requirements()

    def _validate_requirements(self) -> None:
        groups = self.always, self.eventually, self.progress
        if not all(
            isinstance(g, Mapping) and all(map(callable, g.values())) for g in groups
        ):
            raise TypeError('Write conditions as {"description": lambda world: ...}.')
        if type(self.max_faults) is not int or self.max_faults < 0:
            raise ValueError("`max_faults` must be 0 or more.")
        if not self.eventually and not self.progress:
            raise ValueError(
                "Add a `progress` or `eventually` condition. Without one, handlers "
                "that refuse every request would pass."
            )

    def scripts(self) -> dict[str, Sequence[Request]]:
        """Return each client's requests, in order."""
        return {
            name: script if isinstance(script, Sequence) else [script]
            for name, script in self.clients.items()
        }

    def check(self, limit: int = 1_000_000) -> Result:
        """Try every interleaving and fault, in at most `limit` states."""
        from .checker import check

        return check(self, limit)


def _known(what: str, names: Collection[str], known: Collection[str]) -> None:
    if isinstance(names, str):
        raise TypeError(f"`{what}` needs a list, such as [{names!r}].")
    for name in names:
        if name not in known:
            raise ValueError(
                f"`{what}` names {name!r}. Choose from {', '.join(sorted(known))}."
            )
