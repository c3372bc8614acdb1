"""Clocks for the real programs that a test sets; how is written in tests/support/clocks.c."""

import datetime
import mmap
import os
import struct
import time

from paths import BIN

_LIBRARY = os.path.join(BIN, "soak-clocks.so")
_FILE = struct.Struct("=qqq")
BEIJING = datetime.timezone(datetime.timedelta(hours=8))
# When an end-to-end test begins: a Tuesday in term, with the desk open and no holiday near. It is
# later than the data that is kept of the releases (tests/system/upgrade).
MORNING = datetime.datetime(2027, 1, 12, 10, tzinfo=BEIJING)


def preloading(programs, clocks_file):
    """Returns the environment that gives a program the clocks in this file. LD_PRELOAD cannot hold
    a path with a space, so the library's folder goes into LD_LIBRARY_PATH."""
    folders = [os.path.abspath(programs), os.environ.get("LD_LIBRARY_PATH")]
    return {"LD_PRELOAD": os.path.basename(_LIBRARY), "YIZHAN_CLOCKS": str(clocks_file),
            "LD_LIBRARY_PATH": ":".join(filter(None, folders)),
            "ASAN_OPTIONS": "verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")}


class Clocks:
    """The wall clock and the rising clocks of one machine, as seconds added to this one's.

    begins: what the wall clock shows at first; the real time by default.
    wakes: whether a sleeping program wakes up when the test lets time pass. Such a program looks at
    the clock 50 times a second, so it is never idle.
    """

    def __init__(self, path, begins=None, wakes=True):
        if not os.path.exists(_LIBRARY):
            raise FileNotFoundError("%s is missing; build the target soak-clocks" % _LIBRARY)
        self.path = path
        self.wakes = wakes
        with open(path, "wb") as file:
            file.write(bytes(_FILE.size))
        with open(path, "r+b") as file:
            self.memory = mmap.mmap(file.fileno(), _FILE.size)
        self.wall_s = self.rising_s = 0.0
        self.pass_s(0, self.seconds_until(begins) if begins else 0)

    @property
    def env(self):
        return preloading(BIN, self.path)

    def pass_s(self, seconds, error_s=0.0):
        """So much time has gone by, and this machine's wall clock has counted it wrongly."""
        self.rising_s += seconds
        self.wall_s += seconds + error_s
        self.memory[:] = _FILE.pack(int(self.wall_s * 1e9), int(self.rising_s * 1e9),
                                    not self.wakes)

    def set(self, moment):
        """Sets the wall clock. No time passes."""
        self.pass_s(0, self.seconds_until(moment))

    def seconds_until(self, moment):
        return (moment - self.now()).total_seconds()

    def rising_now(self):
        return time.monotonic() + self.rising_s

    def now(self):
        return datetime.datetime.fromtimestamp(time.time() + self.wall_s, BEIJING)
