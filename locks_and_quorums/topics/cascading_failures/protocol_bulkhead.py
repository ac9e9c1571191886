"""A web server's thread pool, with an optional bulkhead around one dependency.

A request for orders holds a thread until the database responds, even if its user has
given up. A request for the catalog needs a thread too, but finishes at once. The web
server has no timeouts and no queue, so a request that can't get a thread fails.
"""

from dataclasses import dataclass, replace

THREADS = 3


@dataclass(frozen=True)
class Pool:
    """The requests that hold a thread, oldest first."""

    orders_limit: int = THREADS  # anything lower is a bulkhead
    blocked: tuple[str, ...] = ()

    def admits(self, service: str) -> bool:
        """Return whether a request for a service can have a thread."""
        limit = self.orders_limit if service == "Orders" else THREADS
        return len(self.blocked) < limit

    def request(self, user: str, service: str) -> Pool:
        """Handle a request for "Orders" or "Catalog"."""
        if service == "Orders" and self.admits(service):
            return replace(self, blocked=(*self.blocked, user))
        return self

    def respond(self) -> Pool:
        """Finish the oldest database query, and release its thread."""
        return replace(self, blocked=self.blocked[1:])
