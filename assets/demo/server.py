"""The demo's web server. Everything is on one port, so one ssh tunnel or published port is enough.

    /api/…, /screen/…   the panels and the kiosk's screen, only with the secret of this start
    /counter…, /T/…     passed on to the hub, which checks badge, PIN and ticket as always
    /A/…                likewise: the page behind an alarm's link
    /R/…, /S/…          likewise: a poster's report pages, and the station's pages for phones
    /J/…                likewise: the page of a job
    /123456789012…      passed on to the hub's port for the hall's television
    /open/…             leads a browser that the demo has started to the address with the secret
    anything else       the page's own files, which hold nothing private

The secret follows a # in the address, so the browser sends it only where the page's script says.
"""

import contextlib
import hmac
import http.client
import json
import re
import secrets
import socket
import threading
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import loopback
from panel import Json, Panel, Refusal
from src.kiosk.remote.bridge import Bridge

SECRET_HEADER = "Yizhan-Demo-Secret"
# The accepted values of the Host header. Any other name means that a foreign site has pointed its
# own name at this machine (DNS rebinding).
OWN_HOST = re.compile(r"(127\.0\.0\.1|localhost|\[::1\])(:\d+)?", re.IGNORECASE)
HUB_PATH = re.compile(r"/counter($|[/?])|/[TtARSJ]/")
TELEVISION_PATH = re.compile(r"/\d{12}($|[/?])")
HUB_REQUEST_HEADERS = ("Accept-Encoding", "Accept-Language", "Content-Type", "Cookie", "Host",
                       "Origin", "Sec-Fetch-Site", "Yizhan-Refresh")
HOP_HEADERS = ("connection", "content-length", "date", "keep-alive", "transfer-encoding")
BODY_MAX = 64 << 20  # the hub has lower limits of its own
FILE_TYPES = {".html": "text/html; charset=utf-8", ".css": "text/css; charset=utf-8",
              ".js": "text/javascript; charset=utf-8", ".svg": "image/svg+xml"}
POLICY = ("default-src 'self'; img-src 'self' blob: data:; connect-src 'self' ws://{host}; "
          "frame-ancestors 'none'; base-uri 'none'")


@dataclass(frozen=True)
class Site:
    # The folders of static files, by the prefix of the URL path. The first match is used.
    folders: Mapping[str, Path]
    panels: Sequence[Panel]
    hub_port: int
    television_port: int
    bridge: Bridge | None
    lang: str
    secret: str = field(default_factory=lambda: secrets.token_urlsafe(16))
    opener: str = field(default_factory=lambda: "/open/" + secrets.token_urlsafe(16))


def serve(listener: socket.socket, site: Site) -> None:
    """Serves HTTP requests in background threads until the program ends."""
    server = ThreadingHTTPServer(listener.getsockname(), lambda *given: Handler(site, *given),
                                 bind_and_activate=False)
    server.socket.close()
    server.socket = listener
    threading.Thread(target=server.serve_forever, daemon=True).start()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    timeout = 120

    def __init__(self, site: Site, connection: socket.socket, address: tuple[str, int],
                 server: ThreadingHTTPServer) -> None:
        self.site = site
        with contextlib.suppress(OSError):  # the browser has disconnected
            super().__init__(connection, address, server)

    def log_message(self, format: str, *args: object) -> None:
        """Logs nothing, because a log would contain the secret."""

    def do_GET(self) -> None:
        if not OWN_HOST.fullmatch(self.headers.get("Host", "")):
            self.send_error(403, "Open the demo as 127.0.0.1 or localhost")
        elif not re.fullmatch(r"[!-~]+", self.path):
            self.send_error(400, "Bad path")
        elif HUB_PATH.match(self.path):
            self._ask_hub(self.site.hub_port)
        elif TELEVISION_PATH.match(self.path):
            self._ask_hub(self.site.television_port)
        elif self.path.startswith("/api/"):
            if self._check_secret(self.headers.get(SECRET_HEADER, "")):
                self._answer_api()
        elif self.command != "GET":
            self.send_error(405)
        elif self.path.startswith("/screen/") and self.site.bridge is not None:
            if self._check_secret(self.path.removeprefix("/screen/")):
                self.site.bridge.serve(self)
        elif self.path == self.site.opener and loopback.is_own_user(self.connection):
            self.send_response(303)
            self.send_header("Location", "/#" + self.site.secret)
            self._end_with(b"")
        else:
            self._send_file()

    do_POST = do_GET

    def _check_secret(self, given: str) -> bool:
        is_right = hmac.compare_digest(given.encode(), self.site.secret.encode())
        if not is_right:
            self.send_error(403, "Open the address that ./yizhan run printed")
        return is_right

    def _read_body(self) -> bytes | None:
        """Returns the request's body. If its length is invalid or too large, sends an error and
        returns None."""
        length = self.headers.get("Content-Length", "0")
        if not re.fullmatch(r"[0-9]{1,9}", length) or int(length) > BODY_MAX:
            self.send_error(413)
            return None
        return self.rfile.read(int(length))

    def _answer_api(self) -> None:
        panel_name, _, name = self.path.removeprefix("/api/").partition("/")
        panel = next((one for one in self.site.panels if one.name == panel_name), None)
        if self.command == "GET" and self.path == "/api/state":
            self._send_json(200, {"lang": self.site.lang,
                                  "panels": {one.name: one.state() for one in self.site.panels}})
        elif panel is not None and self.command == "POST":
            self._act(panel, name)
        elif panel is not None and (picture := panel.picture(name)) is not None:
            self._send(200, "image/png", picture)
        else:
            self.send_error(404)

    def _act(self, panel: Panel, action: str) -> None:
        body = self._read_body()
        if body is None:
            return
        try:
            arguments = json.loads(body)
        except ValueError:
            arguments = None
        try:
            if not isinstance(arguments, dict):
                raise Refusal("expected a JSON object")
            panel.act(action, arguments)
        except Refusal as refusal:
            self._send_json(400, {"error": str(refusal)})
        else:
            self._send_json(200, {})

    def _ask_hub(self, port: int) -> None:
        body = self._read_body()
        if body is None:
            return
        headers = {name: self.headers[name] for name in HUB_REQUEST_HEADERS if name in self.headers}
        hub = http.client.HTTPConnection(loopback.HOST, port, timeout=self.timeout)
        try:
            hub.request(self.command, self.path, body or None, headers)
            answer = hub.getresponse()
            page = answer.read()
        except (OSError, ValueError, http.client.HTTPException):
            self.send_error(502, "The hub does not answer")
            return
        finally:
            hub.close()
        self.send_response(answer.status)
        for name, value in answer.getheaders():
            if name.lower() == "content-security-policy" and self.path.startswith("/A/"):
                # An alarm's page may be framed here, because the demo page shows it in a frame that
                # imitates a phone.
                value = value.replace("frame-ancestors 'none'", "frame-ancestors 'self'")
            if name.lower() not in HOP_HEADERS:
                self.send_header(name, value)
        self._end_with(page)

    def _send_file(self) -> None:
        path = self.path.partition("?")[0]
        for prefix, folder in self.site.folders.items():
            if path.startswith(prefix):
                parts = (path.removeprefix(prefix) or "index.html").split("/")
                file = folder.joinpath(*parts)
                if ".." not in parts and file.suffix in FILE_TYPES and file.is_file():
                    self._send(200, FILE_TYPES[file.suffix], file.read_bytes())
                    return
                break
        self.send_error(404)

    def _send_json(self, status: int, document: Json) -> None:
        self._send(status, "application/json", json.dumps(document).encode())

    def _send(self, status: int, content_type: str, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Cache-Control", "no-store")
        self.send_header("Content-Security-Policy", POLICY.format(host=self.headers["Host"]))
        self.send_header("X-Content-Type-Options", "nosniff")
        self._end_with(body)

    def _end_with(self, body: bytes) -> None:
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
