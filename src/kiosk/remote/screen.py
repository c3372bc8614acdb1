#!/usr/bin/python3
"""Runs a program on a virtual screen that a browser shows:  screen.py --pages DIR --log FILE COMMAND…

Xvnc is the screen, noVNC (its pages are in DIR) the viewer in the browser; this program carries bytes
between them and serves the page, all on the loopback. Whoever has the address printed at the start
sees and touches the screen, nobody else: it ends in a secret of this start, behind a # so that no
request for a page has it. The screen lives as long as the command, whose exit status is passed on.
"""

import argparse
import contextlib
import functools
import getpass
import hmac
import http.server
import os
import pathlib
import secrets
import select
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading

PAGE = pathlib.Path(__file__).with_name("page.html")
SIZE = "1080x1920"  # the station's panel
PORT = 6080  # noVNC's own; another one where it is taken


def say(text):
    print("yizhan: " + text, file=sys.stderr, flush=True)


try:
    from websockify.websocket import WebSocketWantReadError
    from websockify.websocketserver import WebSocketRequestHandlerMixIn
except ImportError:
    say("the screen in a browser needs websockify for " + sys.executable)
    sys.exit(1)


class Visitor(WebSocketRequestHandlerMixIn, http.server.SimpleHTTPRequestHandler):
    """The page and noVNC's files for everybody, the screen for those who know the secret."""

    protocol_version = "HTTP/1.1"

    def __init__(self, *args, vnc_path, secret, **options):
        self.vnc_path = vnc_path
        self.secret = secret
        super().__init__(*args, **options)

    def translate_path(self, path):
        file = super().translate_path(path)
        return str(PAGE) if file.rstrip("/") == str(self.directory) else file

    def list_directory(self, path):
        self.send_error(404)

    def log_message(self, *_):
        """No log: it would have the secret."""

    def handle_upgrade(self):
        if hmac.compare_digest(self.path.encode(), ("/screen/" + self.secret).encode()):
            super().handle_upgrade()
        else:
            self.send_error(403)

    def handle_websocket(self):
        with socket.socket(socket.AF_UNIX) as vnc:
            vnc.connect(self.vnc_path)
            while True:
                ready = select.select([self.request, vnc], [], [])[0]
                if vnc in ready:
                    data = vnc.recv(1 << 16)
                    if not data:
                        return
                    self.request.sendmsg(data)
                if self.request in ready and not self.take_messages(vnc):
                    return

    def take_messages(self, vnc):
        """Passes on what the browser has sent; false when it has gone."""
        try:
            while True:
                data = self.request.recvmsg()
                if data is None:
                    return False
                vnc.sendall(data)
                if not self.request.pending():
                    return True
        except WebSocketWantReadError:
            return True

    def handle(self):
        try:
            super().handle()
        except OSError:
            self.close_connection = True  # one of the two ends is gone


def start_server(pages, vnc_path, secret):
    """The server's port. It ends with this process."""
    visitor = functools.partial(Visitor, directory=pages, vnc_path=vnc_path, secret=secret)
    try:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", PORT), visitor)
    except OSError:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), visitor)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


def write_cookie(path):
    """X's own secret: without it another user of this machine could draw and type past the browser."""
    name, cookie = b"MIT-MAGIC-COOKIE-1", secrets.token_bytes(16)
    any_display = struct.pack(">HHH", 0xFFFF, 0, 0)
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(any_display + struct.pack(">H", len(name)) + name
                   + struct.pack(">H", len(cookie)) + cookie)


def start_screen(vnc_path, cookie_path, log):
    """Xvnc and its display's name, which is empty if it did not start."""
    program = shutil.which("Xtigervnc") or "Xvnc"
    read_end, write_end = os.pipe()
    # A group of its own: Ctrl-C reaches it after the command, which needs it until its end.
    with open(log, "ab") as file:
        process = subprocess.Popen(
            ["setpriv", "--pdeathsig", "TERM", program, "-displayfd", str(write_end),
             "-geometry", SIZE, "-depth", "24", "-auth", cookie_path, "-nolisten", "tcp", "-noreset",
             "-rfbport", "-1", "-rfbunixpath", vnc_path, "-SecurityTypes", "None",
             "-AcceptSetDesktopSize=0", "-AcceptCutText=0", "-SendCutText=0"],
            stdin=subprocess.DEVNULL, stdout=file, stderr=file, pass_fds=[write_end],
            start_new_session=True)
    os.close(write_end)
    with open(read_end, encoding="ascii") as answer:
        number = answer.readline().strip()
    return process, number and ":" + number


class Command:
    """What runs on the screen. Asked to end, or left by its terminal, this program ends it and then
    what it has started for it, on its usual way out: nothing is left, whenever that comes."""

    def __init__(self):
        self.process = None
        self.is_ended = False
        # A handler runs only once the main thread is awake, and a signal that comes just before it
        # sleeps, or to another thread, does not wake it. The byte in this pipe does.
        self.signals, writer = os.pipe()
        os.set_blocking(writer, False)
        signal.set_wakeup_fd(writer)
        signal.signal(signal.SIGCHLD, lambda *_: None)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
                signal.signal(number, lambda *_: self.end())

    def end(self):
        self.is_ended = True
        if self.process:
            self.process.terminate()

    def run(self, arguments, display, cookie_path):
        """Its exit status, 0 when it was ended."""
        if self.is_ended:
            return 0
        env = {name: value for name, value in os.environ.items() if name != "WAYLAND_DISPLAY"}
        env.update(DISPLAY=display, XAUTHORITY=cookie_path)
        self.process = subprocess.Popen(arguments, env=env)  # pylint: disable=consider-using-with
        if self.is_ended:  # while it was started
            self.process.terminate()
        while (status := self.process.poll()) is None:
            os.read(self.signals, 64)
        return 0 if self.is_ended else status if status >= 0 else 128 - status


def end_screen(screen):
    """X servers look at a signal before they sleep: one that comes between is seen by the next."""
    while screen.poll() is None:
        screen.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            screen.wait(1)


def user_name():
    try:
        return getpass.getuser()
    except KeyError:  # a number without a name, as containers have them
        return "USER"


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--pages", required=True)
    parser.add_argument("--log", required=True)
    parser.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    command = Command()
    # X has a socket of its own in /tmp, whatever TMPDIR says.
    if not os.access("/tmp", os.W_OK):
        say("the virtual screen needs /tmp, which cannot be written to")
        return 1
    with tempfile.TemporaryDirectory(prefix="yizhan-", dir="/tmp") as folder:
        vnc_path, cookie_path = os.path.join(folder, "vnc"), os.path.join(folder, "cookie")
        write_cookie(cookie_path)
        screen, display = start_screen(vnc_path, cookie_path, options.log)
        try:
            if not display:
                say("the virtual screen did not start; its log is " + options.log)
                return 1
            secret = secrets.token_urlsafe(16)
            port = start_server(options.pages, vnc_path, secret)
            say(f"open this address in a browser: http://127.0.0.1:{port}/#{secret}")
            say("if your browser is on another computer, first run there: "
                f"ssh -L {port}:127.0.0.1:{port} {user_name()}@{socket.gethostname()}")
            status = command.run(options.command, display, cookie_path)
            if screen.poll() is not None:
                say("the virtual screen ended by itself; its log is " + options.log)
            return status
        finally:
            end_screen(screen)


if __name__ == "__main__":
    sys.exit(main())
