"""A fake printer on a pseudo-terminal. It pauses the sender with XOFF, and loses any bytes sent
during the pause."""

import os
import select
import termios
import threading
import tty

from escpos import Reader
from printer import STATES

XON, XOFF = b"\x11", b"\x13"
PAUSE_S = 0.3


class SerialPrinter:
    """The printer pauses once, as the first job begins. Like a real one, it also sends XOFF while
    it has no paper, and still answers DLE EOT."""

    def __init__(self, state="ok"):
        self.state = state
        self.received = b""
        self.lost = 0
        self.reader = Reader(self._answer)
        self._own, self._line = os.openpty()
        self.uri = "dev:" + os.ttyname(self._line)
        tty.setraw(self._line)
        settings = termios.tcgetattr(self._line)
        settings[4:6] = termios.B9600, termios.B9600
        termios.tcsetattr(self._line, termios.TCSANOW, settings)
        self._is_over = threading.Event()
        self._thread = threading.Thread(target=self._serve, daemon=True)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._is_over.set()
        self._thread.join()
        os.close(self._own)
        os.close(self._line)

    def _answer(self, n):
        os.write(self._own, (XOFF if self.state == "out" else b"") + bytes([STATES[self.state][n]]))

    def _pause(self):
        """A pseudo-terminal has no speed, so bytes written before the XOFF arrive at once. They
        count as lost only if the XOFF did not stop the line."""
        os.write(self._own, XOFF)
        self._is_over.wait(PAUSE_S)
        has_stopped = not select.select([], [self._line], [], 0)[1]
        if not has_stopped and select.select([self._own], [], [], 0)[0]:
            self.lost += len(os.read(self._own, 256))
        os.write(self._own, XON)

    def _serve(self):
        has_paused = False
        while not self._is_over.is_set():
            if select.select([self._own], [], [], 0.05)[0]:
                data = os.read(self._own, 64)
                self.received += data
                self.reader.feed(data)
                if not has_paused and b"\x1b@" in self.received:
                    has_paused = True
                    self._pause()
