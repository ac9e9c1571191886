"""The `serve` subcommand: serve the site, building it first if necessary."""

import signal

from locks_and_quorums.layout import BUNDLED_SITE, SOURCE
from locks_and_quorums.website import serving

from .site_cache import cache_folder, cached_site


def run(port: int) -> int:
    """Serve the course on the loopback interface until interrupted."""
    # Treat `kill` like Ctrl+C, so that a build in progress is stopped and removed.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    site = BUNDLED_SITE
    if not site.is_dir():
        site = cached_site(SOURCE, cache_folder())
    serving.main([str(site), "--port", str(port)])
    return 0
