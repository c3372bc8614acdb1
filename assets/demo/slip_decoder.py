"""Turns the ESC/POS commands that the kiosk sends (src/lib/printer/escpos.c) into pictures."""

import struct
import zlib
from collections.abc import Callable
from dataclasses import dataclass

INITIALISE, STATUS, RASTER = b"\x1b@", b"\x10\x04", b"\x1dv"
FEED, CUT, BEEP = b"\x1bd", b"\x1dV", b"\x1bB"
# The size of each command in bytes. The pixels of a raster image follow its command, and are not
# counted.
COMMAND_SIZES = {INITIALISE: 2, STATUS: 3, RASTER: 8, FEED: 3, CUT: 4, BEEP: 4}

_INVERTED = bytes(255 - byte for byte in range(256))
_GREY = [bytes(0 if byte & 0x80 >> bit else 255 for bit in range(8)) for byte in range(256)]


class UnknownCommand(Exception):
    pass


@dataclass(frozen=True)
class Slip:
    rows: list[bytes]  # one bit per dot, the highest bit on the left, 1 for black

    @property
    def width(self) -> int:
        return 8 * len(self.rows[0])

    @property
    def height(self) -> int:
        return len(self.rows)

    def grey(self) -> bytes:
        """Returns the slip's picture with one byte of grey per pixel."""
        return b"".join(_GREY[byte] for row in self.rows for byte in row)

    def png(self) -> bytes:
        def chunk(kind: bytes, data: bytes) -> bytes:
            return (struct.pack(">I", len(data)) + kind + data
                    + struct.pack(">I", zlib.crc32(kind + data)))

        header = struct.pack(">IIBBBBB", self.width, self.height, 1, 0, 0, 0, 0)
        lines = b"".join(b"\0" + row.translate(_INVERTED) for row in self.rows)
        return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header)
                + chunk(b"IDAT", zlib.compress(lines)) + chunk(b"IEND", b""))


class SlipDecoder:
    """Decodes printer bytes, which may arrive in chunks of any size, into slips. A slip ends where
    the paper is fed out or cut."""

    def __init__(self, on_status_request: Callable[[], None] = lambda: None) -> None:
        self.finished_bytes = 0  # the number of input bytes up to the end of the last complete slip
        self._on_status_request = on_status_request
        self._pending = bytearray()
        self._used_bytes = 0
        self._rows: list[bytes] = []
        self._slips: list[Slip] = []

    def feed(self, data: bytes) -> None:
        self._pending += data
        while size := self._next_size():
            command = bytes(self._pending[:size])
            del self._pending[:size]
            self._used_bytes += size
            self._execute(command)

    def take_slips(self) -> list[Slip]:
        slips, self._slips = self._slips, []
        return slips

    def _next_size(self) -> int:
        """Returns the size of the next command in bytes, or 0 while a part of it has not
        arrived."""
        name = bytes(self._pending[:2])
        if len(name) < 2:
            return 0
        if name not in COMMAND_SIZES:
            raise UnknownCommand(name.hex(" "))
        size = COMMAND_SIZES[name]
        if name == RASTER and len(self._pending) >= size:
            row_bytes, rows = struct.unpack("<HH", self._pending[4:8])
            size += row_bytes * rows
        return size if len(self._pending) >= size else 0

    def _execute(self, command: bytes) -> None:
        name = command[:2]
        if name == STATUS:
            self._on_status_request()
        elif name == INITIALISE:
            self._rows = []
        elif name == RASTER:
            row_bytes, rows = struct.unpack("<HH", command[4:8])
            if row_bytes == 0 or (self._rows and len(self._rows[0]) != row_bytes):
                raise UnknownCommand(f"a raster of {row_bytes} bytes per row")
            self._rows += [command[8 + row * row_bytes:8 + (row + 1) * row_bytes]
                           for row in range(rows)]
        elif name in (FEED, CUT) and self._rows:
            self._slips.append(Slip(self._rows))
            self._rows = []
            self.finished_bytes = self._used_bytes
