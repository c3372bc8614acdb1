"""Tells from /proc whether a running program is idle."""

import contextlib
import os
import time


def switches(pid):
    """Returns each thread's context switches: how often it went to sleep, and how often it was
    preempted."""
    found = {}
    tasks = "/proc/%d/task" % pid
    for thread in os.listdir(tasks):
        # A thread that ends after it was listed is ignored.
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            with open(os.path.join(tasks, thread, "status"), encoding="utf-8") as file:
                lines = dict(line.split(":", 1) for line in file)
            found[thread] = (int(lines["voluntary_ctxt_switches"]),
                             int(lines["nonvoluntary_ctxt_switches"]))
    return found


def cpu_ticks(pid):
    with open("/proc/%d/stat" % pid, encoding="utf-8") as file:
        user, system = file.read().rpartition(")")[2].split()[11:13]
    return int(user) + int(system)


def wait_quiet(pid, span_s, limit_s):
    """Waits for a span in which no thread of the program runs; one that polls never reaches it.

    What it still has to do may take as long as the machine likes, up to limit_s.
    """
    start = since = time.monotonic()
    before, stirs = (switches(pid), cpu_ticks(pid)), []
    while time.monotonic() < since + span_s:
        time.sleep(0.1)
        after = (switches(pid), cpu_ticks(pid))
        if after != before:
            before, since = after, time.monotonic()
            stirs.append("%.1f s" % (since - start))
        if time.monotonic() > start + limit_s:
            raise TimeoutError("no %g s of quiet within %g s; it stirred last at %s" %
                               (span_s, limit_s, ", ".join(stirs[-10:])))
