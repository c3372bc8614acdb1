"""The two printers: the kiosk's own, which is a file, and the network printer at the counter."""

import collections
import contextlib
import socket
import threading
from pathlib import Path
from typing import NamedTuple

import loopback
from panel import Json, Panel
from qr_reader import read_qr_codes
from slip_decoder import Slip, SlipDecoder, UnknownCommand

SLIPS_KEPT = 12
PRINTER_IS_READY = b"\x12"


class Printed(NamedTuple):
    number: int
    width: int
    height: int
    code: str | None
    png: bytes


class PrinterPanel(Panel):
    def __init__(self, receipt_file: Path, desk_listener: socket.socket | None) -> None:
        super().__init__("printer")
        self._receipt_file = receipt_file
        # the position in the receipt file at which the last complete receipt ended
        self._receipt_offset = 0
        self._lock = threading.Lock()
        self._count = 0
        self._trays = {"receipts": collections.deque[Printed](maxlen=SLIPS_KEPT)}
        if desk_listener is not None:
            self._trays["orders"] = collections.deque(maxlen=SLIPS_KEPT)
            loopback.serve_own_user(desk_listener, self._print_orders)

    def state(self) -> Json:
        with self._lock:
            self._read_receipts()
            return {name: [{"number": slip.number, "width": slip.width, "height": slip.height,
                            "code": slip.code} for slip in tray]
                    for name, tray in self._trays.items()}

    def picture(self, name: str) -> bytes | None:
        with self._lock:
            return next((slip.png for tray in self._trays.values() for slip in tray
                         if str(slip.number) == name), None)

    def _read_receipts(self) -> None:
        """Reads new receipts from the printer's file. Reading starts at the end of the last
        complete receipt, because the kiosk removes a failed print job from the file again."""
        decoder = SlipDecoder()
        with contextlib.suppress(FileNotFoundError), open(self._receipt_file, "rb") as file:
            file.seek(self._receipt_offset)
            try:
                decoder.feed(file.read())
                self._receipt_offset += decoder.finished_bytes
            except UnknownCommand:  # the kiosk was killed in the middle of a job
                self._receipt_offset = file.tell()
        for slip in decoder.take_slips()[-SLIPS_KEPT:]:
            self._add("receipts", slip)

    def _print_orders(self, kiosk: socket.socket) -> None:
        decoder = SlipDecoder(on_status_request=lambda: kiosk.sendall(PRINTER_IS_READY))
        # An unknown command means that the sender is not a kiosk, so its data is ignored.
        with contextlib.suppress(UnknownCommand):
            while data := kiosk.recv(1 << 16):
                decoder.feed(data)
                with self._lock:
                    for slip in decoder.take_slips():
                        self._add("orders", slip)

    def _add(self, tray: str, slip: Slip) -> None:
        # The kiosk's own QR codes are sorted first, because a rider's card also carries the address
        # of a web site, which the kiosk would not recognise.
        codes = sorted(read_qr_codes(slip.width, slip.height, slip.grey()),
                       key=lambda code: not (code.startswith("YZ") or "/T/" in code))
        self._count += 1
        self._trays[tray].appendleft(Printed(self._count, slip.width, slip.height,
                                             codes[0] if codes else None, slip.png()))
