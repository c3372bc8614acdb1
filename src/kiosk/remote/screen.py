"""A virtual screen for the kiosk: an Xvnc that only this user can draw on, type on or look at.

Its picture is served on a Unix socket. bridge.py carries it to a browser, where viewer.js shows it.
"""

import os
import secrets
import shutil
import struct
from pathlib import Path

SIZE = "1080x1920"  # the station's panel


class VirtualScreen:
    def __init__(self, private_folder: Path) -> None:
        self.vnc_socket = private_folder / "vnc"
        self._cookie = private_folder / "cookie"
        _write_cookie(self._cookie)

    def command(self, display_fd: int) -> list[str]:
        """The X server's command line. It writes its display number to display_fd when ready."""
        return [shutil.which("Xtigervnc") or "Xvnc", "-displayfd", str(display_fd),
                "-geometry", SIZE, "-depth", "24", "-auth", str(self._cookie),
                "-nolisten", "tcp", "-noreset", "-rfbport", "-1",
                "-rfbunixpath", str(self.vnc_socket), "-SecurityTypes", "None",
                "-AcceptSetDesktopSize=0", "-AcceptCutText=0", "-SendCutText=0"]

    def environment(self, display_number: int) -> dict[str, str]:
        """The environment of a program that is to use this screen and no other."""
        env = {name: value for name, value in os.environ.items() if name != "WAYLAND_DISPLAY"}
        return {**env, "DISPLAY": f":{display_number}", "XAUTHORITY": str(self._cookie)}


def _write_cookie(path: Path) -> None:
    """Writes X's own secret. Without it another user of this machine could draw and type."""
    name, cookie = b"MIT-MAGIC-COOKIE-1", secrets.token_bytes(16)
    any_display = struct.pack(">HHH", 0xFFFF, 0, 0)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(any_display + struct.pack(">H", len(name)) + name
                   + struct.pack(">H", len(cookie)) + cookie)
