"""The barcode scanner: it offers the sample codes and types a code into the kiosk."""

import re
import subprocess
import sys
import threading
from collections.abc import Mapping

from panel import Json, Panel, Refusal
from src.kiosk.remote import keystrokes
from station import Samples

CODE = re.compile(r"[ -~]{1,400}")


def type_into_kiosk(line: str, kiosk_pid: int, kiosk_env: Mapping[str, str]) -> None:
    """Types the line into the kiosk as a scanner would, and brings the kiosk's window to the front.
    An empty line only raises the window."""
    typed = subprocess.run([sys.executable, "-B", keystrokes.__file__, str(kiosk_pid)], input=line,
                           env=kiosk_env, capture_output=True, text=True, check=False)
    if typed.returncode != 0:
        raise Refusal(typed.stderr.strip())


class ScannerPanel(Panel):
    def __init__(self, samples: Samples, kiosk_pid: int, kiosk_env: Mapping[str, str]) -> None:
        super().__init__("scanner")
        self._samples = samples
        self._kiosk_pid = kiosk_pid
        self._kiosk_env = kiosk_env
        self._lock = threading.Lock()  # keeps the keystrokes of two scans from mixing

    def state(self) -> Json:
        return self._samples

    def act(self, action: str, arguments: Json) -> None:
        code = arguments.get("code")
        if action != "scan" or not isinstance(code, str) or not CODE.fullmatch(code):
            raise Refusal("expected the action 'scan' with a 'code' of printable ASCII")
        with self._lock:
            type_into_kiosk(code, self._kiosk_pid, self._kiosk_env)
