"""Types a line and Enter into a program's X11 window, as fast as a barcode scanner does.

    keystrokes.py PID < LINE

The key events are addressed to that window. So they arrive while a browser has the keyboard focus,
and they can never land in another window. The window is then brought to the front, which is all
that an empty line does.

This is a program and not a module because Xlib ends the process when its server goes away. The
line comes on standard input because other users can read a command line.
"""

import contextlib
import ctypes
import os
import signal
import sys
import time
from collections.abc import Iterator
from ctypes import POINTER, byref, c_char_p, c_int, c_long, c_ubyte, c_uint, c_ulong, c_void_p

KEY_PRESS, KEY_RELEASE, CLIENT_MESSAGE = 2, 3, 33
KEY_PRESS_MASK, KEY_RELEASE_MASK, WINDOW_MANAGER_MASK = 1, 2, 3 << 19
CARDINAL = 6
RETURN = 0xFF0D
GROUP_SHIFT = 13  # where an event's state holds the number of the keyboard layout
EVENT_SIZE = 24 * ctypes.sizeof(c_long)
# The pause between key events. SDL treats a key that is pressed again within 2 ms of its release as
# held down.
STEP_MS = 4

_HEAD = (("type", c_int), ("serial", c_ulong), ("send_event", c_int), ("display", c_void_p),
         ("window", c_ulong))


class KeyEvent(ctypes.Structure):
    _fields_ = [*_HEAD, ("root", c_ulong), ("subwindow", c_ulong), ("time", c_ulong),
                ("position", c_int * 4), ("state", c_uint), ("keycode", c_uint),
                ("same_screen", c_int)]


class ClientMessage(ctypes.Structure):
    _fields_ = [*_HEAD, ("message_type", c_ulong), ("format", c_int), ("data", c_long * 5)]


class Display:
    def __init__(self) -> None:
        x = self._x = ctypes.CDLL("libX11.so.6")
        x.XOpenDisplay.restype = c_void_p
        x.XDefaultRootWindow.restype = x.XInternAtom.restype = c_ulong
        x.XkbKeycodeToKeysym.restype = c_ulong
        self._display = c_void_p(x.XOpenDisplay(None))
        if not self._display:
            sys.exit("the scanner needs an X11 display, and none can be opened")
        # Ignore X errors. Another program's window may close during the search, which must not end
        # this program.
        self._ignore_error = ctypes.CFUNCTYPE(c_int, c_void_p, c_void_p)(lambda *_: 0)
        x.XSetErrorHandler(self._ignore_error)
        self._root: int = x.XDefaultRootWindow(self._display)

    def find_window(self, pid: int) -> int | None:
        return next((window for window in self._windows_below(self._root)
                     if self._pid_of(window) == pid), None)

    def type(self, window: int, keysyms: list[int]) -> None:
        keys = self._keys()
        if any(keysym not in keys for keysym in keysyms):
            sys.exit("the keyboard layout has no key for a character of this code")
        at_ms = int(time.monotonic() * 1000)
        for keysym in keysyms:
            keycode, state = keys[keysym]
            for kind, mask in ((KEY_PRESS, KEY_PRESS_MASK), (KEY_RELEASE, KEY_RELEASE_MASK)):
                at_ms += STEP_MS
                self._send(window, mask, KeyEvent(
                    type=kind, window=window, root=self._root, time=at_ms & 0xFFFFFFFF,
                    state=state, keycode=keycode, same_screen=1))
        self._x.XSync(self._display, 0)

    def bring_to_front(self, window: int) -> None:
        """Asks the window manager to activate the window, as a task bar would. Without a window
        manager, nothing happens."""
        from_task_bar = (c_long * 5)(2)
        self._send(self._root, WINDOW_MANAGER_MASK, ClientMessage(
            type=CLIENT_MESSAGE, window=window, message_type=self._atom(b"_NET_ACTIVE_WINDOW"),
            format=32, data=from_task_bar))
        self._x.XSync(self._display, 0)

    def _send(self, window: int, mask: int, event: ctypes.Structure) -> None:
        padded = ctypes.create_string_buffer(bytes(event), EVENT_SIZE)
        self._x.XSendEvent(self._display, c_ulong(window), 0, c_long(mask), padded)

    def _keys(self) -> dict[int, tuple[int, int]]:
        """For each keysym, the key and the state (Shift, layout) that produce it."""
        keys: dict[int, tuple[int, int]] = {}
        for group in range(4):
            for shift in (0, 1):
                for keycode in range(8, 256):
                    keysym = self._x.XkbKeycodeToKeysym(self._display, c_ubyte(keycode), group,
                                                        shift)
                    keys.setdefault(keysym, (keycode, group << GROUP_SHIFT | shift))
        return keys

    def _atom(self, name: bytes) -> int:
        return int(self._x.XInternAtom(self._display, c_char_p(name), 0))

    def _windows_below(self, parent: int) -> Iterator[int]:
        children, count = POINTER(c_ulong)(), c_uint()
        self._x.XQueryTree(self._display, c_ulong(parent), byref(c_ulong()), byref(c_ulong()),
                           byref(children), byref(count))
        windows = [children[i] for i in range(count.value)]
        self._x.XFree(children)
        for window in windows:
            yield window
            yield from self._windows_below(window)

    def _pid_of(self, window: int) -> int | None:
        value, count = POINTER(c_ulong)(), c_ulong()
        self._x.XGetWindowProperty(
            self._display, c_ulong(window), c_ulong(self._atom(b"_NET_WM_PID")), c_long(0),
            c_long(1), 0, c_ulong(CARDINAL), byref(c_ulong()), byref(c_int()), byref(count),
            byref(c_ulong()), byref(value))
        pid = int(value[0]) if count.value == 1 else None
        self._x.XFree(value)
        return pid


@contextlib.contextmanager
def paused(pid: int) -> Iterator[None]:
    """Stops the program for a moment, so that it finds all the keys at once.

    The X server delivers them one by one. On a busy machine it may wait for a processor between
    two of them, and the kiosk would take that gap for the end of the code.
    """
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def main() -> None:
    if len(sys.argv) != 2 or not sys.argv[1].isdigit():
        sys.exit("usage: keystrokes.py PID < LINE")
    line = sys.stdin.readline().rstrip("\n")
    pid, display = int(sys.argv[1]), Display()
    window = display.find_window(pid)
    if window is None:
        sys.exit("the kiosk has no window on the X11 display")
    if line:
        with paused(pid):
            display.type(window, [ord(character) for character in line] + [RETURN])
    display.bring_to_front(window)


if __name__ == "__main__":
    main()
