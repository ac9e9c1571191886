"""Time another process, leaving out what it spends waiting for a busy CPU."""


class ProcessTimer:
    """Adds up the seconds in which a process computes or is blocked."""

    def __init__(self, pid: int) -> None:
        self.seconds = 0.0
        self.is_wall_time = False  # because the process can't be inspected
        self._pid, self._cpu_seconds = pid, 0.0

    def sample(self, interval: float) -> None:
        """Account for the last `interval` seconds."""
        usage = _usage(self._pid)
        self.is_wall_time = usage is None
        cpu_seconds, is_asleep = usage or (self._cpu_seconds, True)
        used, self._cpu_seconds = cpu_seconds - self._cpu_seconds, cpu_seconds
        # Not every system reports sleep, so a process that didn't run is blocked too.
        self.seconds += max(interval, used) if is_asleep or used <= 0 else used


def _usage(pid: int) -> tuple[float, bool] | None:
    """Return a process's CPU seconds, and whether it's asleep."""
    try:
        import psutil
    except ImportError:  # a hosted kernel installs the course without its dependencies
        return None
    try:
        process = psutil.Process(pid)
        # In a virtual environment on Windows, python.exe only starts the real one.
        family = [process, *process.children()]
        times = [each.cpu_times() for each in family]
        # On macOS, psutil 7.1.3 and later call even a busy session leader sleeping.
        is_asleep = not psutil.MACOS and all(
            each.status() == psutil.STATUS_SLEEPING for each in family
        )
    except psutil.Error:
        return None
    return sum(each.user + each.system for each in times), is_asleep
