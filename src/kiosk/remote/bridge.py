"""Carries bytes between a browser's WebSocket and the virtual screen's VNC socket."""

import importlib
import select
import socket
from http.server import BaseHTTPRequestHandler
from pathlib import Path


class Bridge:
    def __init__(self, vnc_socket: Path) -> None:
        """Raises ImportError without websockify, which only a screen in a browser needs."""
        self._vnc_socket = vnc_socket
        self._websockify = importlib.import_module("websockify.websocket")

    def serve(self, request: BaseHTTPRequestHandler) -> None:
        """Answers a request for a WebSocket, and returns when one of the two ends has gone."""
        request.close_connection = True
        request.connection.settimeout(None)
        browser = self._websockify.WebSocket()
        try:
            browser.accept(request.connection, request.headers)
        except Exception:  # websockify raises no narrower class for a bad handshake
            request.send_error(400, "Expected a WebSocket handshake")
            return
        with socket.socket(socket.AF_UNIX) as vnc:
            vnc.connect(str(self._vnc_socket))
            while True:
                ready = select.select([browser, vnc], [], [])[0]
                if vnc in ready:
                    data = vnc.recv(1 << 16)
                    if not data:
                        return
                    browser.sendmsg(data)
                has_message = browser in ready
                while has_message:
                    try:
                        message = browser.recvmsg()
                    except self._websockify.WebSocketWantReadError:
                        break
                    if message is None:
                        return
                    vnc.sendall(message)
                    has_message = browser.pending()
