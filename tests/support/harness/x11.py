"""Real input on an X display through the XTEST extension, and pictures of what it shows."""

import ctypes
import struct
import subprocess
import time

_x11 = ctypes.CDLL("libX11.so.6")
_xtst = ctypes.CDLL("libXtst.so.6")
_x11.XOpenDisplay.restype = ctypes.c_void_p
_x11.XOpenDisplay.argtypes = [ctypes.c_char_p]
_x11.XCloseDisplay.argtypes = [ctypes.c_void_p]
_x11.XSync.argtypes = [ctypes.c_void_p, ctypes.c_int]
_x11.XStringToKeysym.restype = ctypes.c_ulong
_x11.XStringToKeysym.argtypes = [ctypes.c_char_p]
_x11.XKeysymToKeycode.restype = ctypes.c_ubyte
_x11.XKeysymToKeycode.argtypes = [ctypes.c_void_p, ctypes.c_ulong]
_x11.XkbKeycodeToKeysym.restype = ctypes.c_ulong
_x11.XkbKeycodeToKeysym.argtypes = [ctypes.c_void_p, ctypes.c_ubyte, ctypes.c_int, ctypes.c_int]
_x11.XDefaultRootWindow.restype = ctypes.c_ulong
_x11.XDefaultRootWindow.argtypes = [ctypes.c_void_p]
_x11.XGetImage.restype = ctypes.c_void_p
_x11.XGetImage.argtypes = ([ctypes.c_void_p, ctypes.c_ulong] + [ctypes.c_int] * 2
                           + [ctypes.c_uint] * 2 + [ctypes.c_ulong, ctypes.c_int])
_x11.XGetPixel.restype = ctypes.c_ulong
_x11.XGetPixel.argtypes = [ctypes.c_void_p, ctypes.c_int, ctypes.c_int]
_x11.XDestroyImage.argtypes = [ctypes.c_void_p]
_Z_PIXMAP = 2
_xtst.XTestFakeMotionEvent.argtypes = [ctypes.c_void_p] + [ctypes.c_int] * 3 + [ctypes.c_ulong]
_xtst.XTestFakeButtonEvent.argtypes = [ctypes.c_void_p, ctypes.c_uint, ctypes.c_int, ctypes.c_ulong]
_xtst.XTestFakeKeyEvent.argtypes = [ctypes.c_void_p, ctypes.c_uint, ctypes.c_int, ctypes.c_ulong]


class _Image(ctypes.Structure):
    """The beginning of an XImage."""
    _fields_ = [("size_and_format", ctypes.c_int * 4), ("data", ctypes.c_void_p)]


class _CursorImage(ctypes.Structure):
    _fields_ = [("position", ctypes.c_short * 2), ("size", ctypes.c_ushort * 2),
                ("hot_spot", ctypes.c_ushort * 2), ("serial", ctypes.c_ulong),
                ("pixels", ctypes.POINTER(ctypes.c_ulong))]


_xfixes = ctypes.CDLL("libXfixes.so.3")
_xfixes.XFixesGetCursorImage.restype = ctypes.POINTER(_CursorImage)
_xfixes.XFixesGetCursorImage.argtypes = [ctypes.c_void_p]


class Hand:
    """One finger and one keyboard on a display."""

    def __init__(self, display):
        self.display = display
        self._connection = _x11.XOpenDisplay(display.encode())
        if not self._connection:
            raise RuntimeError("no X display " + display)
        self._shift = _x11.XKeysymToKeycode(self._connection, _x11.XStringToKeysym(b"Shift_L"))

    def close(self):
        if self._connection:
            _x11.XCloseDisplay(self._connection)
            self._connection = None

    def sync(self):
        """Returns when the server has handled everything so far, and told others of it: it writes to
        all after a round of requests, so that the answer to the first may be here before that."""
        _x11.XSync(self._connection, 0)
        _x11.XSync(self._connection, 0)

    def colour(self, x, y):
        """What is seen there, as 0xRRGGBB."""
        image = _x11.XGetImage(self._connection, _x11.XDefaultRootWindow(self._connection),
                               int(x), int(y), 1, 1, 0xFFFFFF, _Z_PIXMAP)
        try:
            return _x11.XGetPixel(image, 0, 0) & 0xFFFFFF
        finally:
            _x11.XDestroyImage(image)

    def read_column(self, x, height):
        """The bytes of one column of pixels."""
        image = _x11.XGetImage(self._connection, _x11.XDefaultRootWindow(self._connection),
                               int(x), 0, 1, height, 0xFFFFFFFF, _Z_PIXMAP)
        try:
            return ctypes.string_at(_Image.from_address(image).data, 4 * height)
        finally:
            _x11.XDestroyImage(image)

    def sees_pointer(self):
        """Whether the mouse pointer has a pixel that is not transparent."""
        image = _xfixes.XFixesGetCursorImage(self._connection)
        try:
            width, height = image.contents.size
            return any(pixel >> 24 & 0xFF for pixel in image.contents.pixels[:width * height])
        finally:
            _x11.XFree(image)

    def press(self, x, y):
        _xtst.XTestFakeMotionEvent(self._connection, -1, int(x), int(y), 0)
        _xtst.XTestFakeButtonEvent(self._connection, 1, 1, 0)
        self.sync()

    def move(self, x, y):
        _xtst.XTestFakeMotionEvent(self._connection, -1, int(x), int(y), 0)
        self.sync()

    def release(self):
        _xtst.XTestFakeButtonEvent(self._connection, 1, 0, 0)
        self.sync()

    def tap(self, x, y):
        self.press(x, y)
        self.release()

    def drag(self, x, y, to_x, to_y, steps=8, step_s=0.016):
        self.press(x, y)
        for i in range(1, steps + 1):
            time.sleep(step_s)
            self.move(x + (to_x - x) * i / steps, y + (to_y - y) * i / steps)
        self.release()

    def key(self, keysym):
        """One key by its X name: Return, BackSpace, Escape, a …"""
        self._press_key(_x11.XStringToKeysym(keysym.encode()))
        self.sync()

    def hold(self, keysym, hold_s):
        """One key, held down for so long."""
        code = _x11.XKeysymToKeycode(self._connection, _x11.XStringToKeysym(keysym.encode()))
        _xtst.XTestFakeKeyEvent(self._connection, code, 1, 0)
        self.sync()
        time.sleep(hold_s)
        _xtst.XTestFakeKeyEvent(self._connection, code, 0, 0)
        self.sync()

    def type(self, text):
        """ASCII, tabs and newlines, all at once, as a scanner does."""
        names = {"\n": b"Return", "\t": b"Tab"}
        for char in text:
            self._press_key(_x11.XStringToKeysym(names[char]) if char in names else ord(char))
        self.sync()

    def _press_key(self, keysym):
        code = _x11.XKeysymToKeycode(self._connection, keysym)
        if keysym == 0 or code == 0:
            raise ValueError("the keyboard has no key for %#x" % keysym)
        needs_shift = _x11.XkbKeycodeToKeysym(self._connection, code, 0, 0) != keysym
        if needs_shift:
            _xtst.XTestFakeKeyEvent(self._connection, self._shift, 1, 0)
        _xtst.XTestFakeKeyEvent(self._connection, code, 1, 0)
        _xtst.XTestFakeKeyEvent(self._connection, code, 0, 0)
        if needs_shift:
            _xtst.XTestFakeKeyEvent(self._connection, self._shift, 0, 0)


def _dump(display):
    return subprocess.run(["xwd", "-silent", "-root", "-display", display],
                          capture_output=True, timeout=180, check=True).stdout


def screenshot(display, path):
    """The whole display as a picture; the format follows from the path's ending."""
    subprocess.run(["convert", "xwd:-", path], input=_dump(display), timeout=180, check=True)


def pixels(display):
    """(width, height, RGB bytes) of the whole display. (Format: X11/XWDFile.h.)"""
    dump = _dump(display)
    head = struct.unpack(">25I", dump[:100])
    header_size, width, height = head[0], head[4], head[5]
    is_msb_first, bits_per_pixel, line_bytes, colours = head[7], head[11], head[12], head[19]
    assert (is_msb_first, bits_per_pixel, line_bytes) == (0, 32, width * 4)
    data = dump[header_size + 12 * colours:][:width * height * 4]
    rgb = bytearray(width * height * 3)
    rgb[0::3], rgb[1::3], rgb[2::3] = data[2::4], data[1::4], data[0::4]
    return width, height, bytes(rgb)
