"""Starts the demo's programs and ends them in reverse order, however the demo ends."""

import contextlib
import os
import select
import signal
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import IO

Command = Sequence[str | Path]
Process = subprocess.Popen[bytes]


class DemoError(Exception):
    """The demo cannot go on. The text is shown to the user."""


class Stopped(Exception):
    """Raised when the user has pressed Ctrl-C or closed the terminal."""


def say(text: str) -> None:
    with contextlib.suppress(OSError):  # the terminal may be closed
        print("yizhan: " + text, file=sys.stderr, flush=True)


class Supervisor:
    """Runs the demo's child processes, and is for the main thread only. Signals take effect only in
    pause(), so none interrupts a clean-up."""

    def __init__(self, cleanup: contextlib.ExitStack) -> None:
        self._cleanup = cleanup
        self._is_stopped = False
        # pause() sleeps on this pipe, into which Python writes a byte for every signal. The signal
        # alone would not wake the main thread if it came just before the sleep, or went to another
        # thread.
        self._wakeups, writer = os.pipe()
        os.set_blocking(writer, False)
        signal.set_wakeup_fd(writer, warn_on_full_buffer=False)
        signal.signal(signal.SIGCHLD, lambda *_: None)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            # a signal that is ignored, as under nohup, stays ignored
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, self._stop)

    def _stop(self, *_: object) -> None:
        self._is_stopped = True

    def pause(self, seconds: float | None = None) -> None:
        """Sleeps until a program ends or the time is over. Raises Stopped after Ctrl-C."""
        if not self._is_stopped and select.select([self._wakeups], [], [], seconds)[0]:
            os.read(self._wakeups, 256)
        if self._is_stopped:
            raise Stopped

    def start(self, command: Command, *, stdout: IO[bytes] | int | None = None,
              stderr: IO[bytes] | None = None, env: Mapping[str, str] | None = None,
              pass_fds: Sequence[int] = ()) -> Process:
        """Starts a program in a session of its own, so that Ctrl-C does not reach it out of turn.

        The kernel ends it if the demo is killed.
        """
        self.pause(0)
        process = subprocess.Popen(
            ["setpriv", "--pdeathsig", "TERM", *command], stdin=subprocess.DEVNULL, stdout=stdout,
            stderr=stderr, env=env, pass_fds=pass_fds, start_new_session=True)
        self._cleanup.callback(_end, process)
        return process

    def run(self, *command: str | Path) -> str:
        """Runs a program to its end and returns its output. Raises DemoError if it fails."""
        with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
            process = self.start(command, stdout=output, stderr=errors)
            while process.poll() is None:
                self.pause()
            output.seek(0)
            errors.seek(0)
            if process.returncode != 0:
                raise DemoError(f"{Path(command[0]).name} ended with {process.returncode}:\n"
                                + errors.read().decode(errors="replace").rstrip())
            return output.read().decode()


def _end(process: Process) -> None:
    """Sends SIGTERM until the process ends, because an X server misses a signal that comes just
    before it sleeps."""
    while process.poll() is None:
        process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(5)
