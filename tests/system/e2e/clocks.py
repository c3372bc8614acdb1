"""Clocks for the real programs that a test sets; how is written in tests/support/clocks.c."""

import datetime
import mmap
import os
import struct
import time

from stage import BIN

_LIBRARY = os.path.join(BIN, "soak-clocks.so")
BEIJING = datetime.timezone(datetime.timedelta(hours=8))


class Clocks:
    """The wall clock and the rising clocks of one machine, as seconds added to this one's."""

    def __init__(self, path):
        self.path = path
        with open(path, "wb") as file:
            file.write(bytes(16))
        with open(path, "r+b") as file:
            self.memory = mmap.mmap(file.fileno(), 16)
        self.wall_s = self.rising_s = 0.0

    @property
    def env(self):
        return {"LD_PRELOAD": _LIBRARY, "YIZHAN_CLOCKS": self.path,
                "ASAN_OPTIONS": "verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")}

    def pass_s(self, seconds, error_s=0.0):
        """So much time has gone by, and this machine's wall clock has counted it wrongly."""
        self.rising_s += seconds
        self.wall_s += seconds + error_s
        self.memory[:] = struct.pack("=qq", int(self.wall_s * 1e9), int(self.rising_s * 1e9))

    def rising_now(self):
        return time.monotonic() + self.rising_s

    def now(self):
        return datetime.datetime.fromtimestamp(time.time() + self.wall_s, BEIJING)
