"""The network between kiosk and hub: a TCP relay with a switch."""

import contextlib
import select
import socket
import threading

import loopback
from panel import Json, Panel, Refusal


class NetworkPanel(Panel):
    def __init__(self, hub_port: int) -> None:
        super().__init__("network")
        self._hub_port = hub_port
        self._lock = threading.Lock()
        self._is_on = True
        # Whether the hub has answered since the network was last switched on.
        self._has_answered = False
        self._connections: set[socket.socket] = set()
        listener = loopback.listen()
        self.url = f"http://{loopback.HOST}:{loopback.port_of(listener)}"
        loopback.serve_own_user(listener, self._relay)

    def state(self) -> Json:
        with self._lock:
            return {"on": self._is_on, "connected": self._has_answered}

    def act(self, action: str, arguments: Json) -> None:
        is_on = arguments.get("on")
        if action != "switch" or not isinstance(is_on, bool):
            raise Refusal("expected the action 'switch' with 'on' true or false")
        with self._lock:
            self._is_on = is_on
            if not is_on:
                self._has_answered = False
                for connection in self._connections:
                    with contextlib.suppress(OSError):
                        connection.shutdown(socket.SHUT_RDWR)
                self._connections.clear()

    def _relay(self, kiosk: socket.socket) -> None:
        with self._lock:
            if not self._is_on:
                return
            self._connections.add(kiosk)
        try:
            with socket.create_connection((loopback.HOST, self._hub_port)) as hub:
                for end in (kiosk, hub):
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                self._copy(kiosk, hub)
        finally:
            with self._lock:
                self._connections.discard(kiosk)

    def _copy(self, kiosk: socket.socket, hub: socket.socket) -> None:
        while True:
            for source in select.select([kiosk, hub], [], [])[0]:
                data = source.recv(1 << 16)
                with self._lock:
                    if not data or kiosk not in self._connections:
                        return
                    self._has_answered = self._has_answered or source is hub
                (kiosk if source is hub else hub).sendall(data)
