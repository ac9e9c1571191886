"""Stop and start the shop's servers and heal its links, which a shell there can't do.

The lab passes each server its settings on the command line, so `pg_ctl start` and the
like would start it without them.
"""

from collections.abc import Mapping

from ..process import ServerDied
from .console import DATABASES, ETCD_MEMBERS, REDIS_SERVERS, host
from .shop import Shop


def stop(shop: Shop, name: str) -> None:
    """Kill a host's server, and keep its files."""
    process, _ = host(shop, name)
    process.kill()


def restart(shop: Shop, name: str, environment: Mapping[str, str]) -> None:
    """Start a host's server with more variables, after a kill if it's running."""
    process, _ = host(shop, name)
    previous = process.environment
    process.environment = {**previous, **environment}
    try:
        if name in DATABASES:
            getattr(shop, name).restart()
        elif name in REDIS_SERVERS:
            shop.redis_nodes.restart(REDIS_SERVERS.index(name), empty=True)
        elif name in ETCD_MEMBERS:
            shop.etcd.restart(ETCD_MEMBERS.index(name) + 1)
        else:
            shop.pooler.restart()
    except ServerDied, TimeoutError:
        process.environment = previous  # or a typo would break every later start
        raise


def heal(shop: Shop) -> None:
    """Heal every link between the shop's servers."""
    shop.db2.heal()
    shop.redis_nodes.heal()
    shop.etcd.heal()
