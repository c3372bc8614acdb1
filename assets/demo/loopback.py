"""TCP ports on 127.0.0.1 for the devices that the demo imitates."""

import contextlib
import os
import socket
import sys
import threading
from collections.abc import Callable
from pathlib import Path

HOST = "127.0.0.1"


def listen(preferred_port: int = 0) -> socket.socket:
    """Listens on the preferred port, or on any free one if that is taken."""
    try:
        return socket.create_server((HOST, preferred_port))
    except OSError:
        return socket.create_server((HOST, 0))


def port_of(listener: socket.socket) -> int:
    return int(listener.getsockname()[1])


def serve_own_user(listener: socket.socket, talk: Callable[[socket.socket], None]) -> None:
    """Calls talk in a thread for each connection, and turns away other users of this machine."""
    def serve(connection: socket.socket) -> None:
        with connection, contextlib.suppress(OSError):  # the peer may disconnect at any time
            if is_own_user(connection):
                talk(connection)

    def accept() -> None:
        while True:
            threading.Thread(target=serve, args=(listener.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


def is_own_user(connection: socket.socket) -> bool:
    return _peer_user(connection) == os.geteuid()


def _peer_user(connection: socket.socket) -> int | None:
    """Returns the id of the user who owns the other end of the connection, from the kernel's table
    of TCP sockets, or None."""
    ends = [f"{int.from_bytes(socket.inet_aton(host), sys.byteorder):08X}:{port:04X}"
            for host, port in (connection.getpeername(), connection.getsockname())]
    for line in Path("/proc/net/tcp").read_text().splitlines():
        fields = line.split()
        # Entries with inode 0 are skipped. They are sockets that are already closed, which the
        # kernel lists as root's.
        if fields[1:3] == ends and fields[9] != "0":
            return int(fields[7])
    return None
