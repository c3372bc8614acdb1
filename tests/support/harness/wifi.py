"""Runs the real network helper against a fake nmcli, so that no real network is touched."""

import os
import pathlib
import socketserver
import subprocess
import tempfile
import threading

ROOT = pathlib.Path(__file__).resolve().parents[3]
HELPER = ROOT / "assets/package/kiosk/yizhan-kiosk-network"
DEVICES = "eth0:ethernet:unmanaged:\nwlan0:wifi:STATE:UUID\np2p-dev-wlan0:wifi-p2p:disconnected:\n"


class Wifi:
    """Each of `routers` is a tuple: the network's name in bytes, its signal strength, its security
    type, and the line that a connection profile must have for the router to accept it."""

    def __init__(self, *routers):
        self.temporary = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.temporary.name)
        self.profiles = self.folder / "profiles"
        self.profiles.mkdir()
        (self.folder / "nmcli").symlink_to(ROOT / "tests/support/fake_nmcli")
        (self.folder / "devices").write_text(DEVICES)
        (self.folder / "routers").write_text("".join(
            "%s:%d:%s:%s\n" % (name.hex().upper(), *rest) for name, *rest in routers))
        self.env = {"PATH": "%s:%s" % (self.folder, os.environ["PATH"]),
                    "FAKE_NM": str(self.folder), "YIZHAN_NETWORK_PROFILES": str(self.profiles)}
        self.log = ""
        self.requests = 0
        self.server = None

    def rejoin(self):
        subprocess.run([HELPER, "--rejoin"], env=self.env, timeout=120, check=True)

    def ask(self, request):
        self.requests += 1
        done = subprocess.run([HELPER, "--serve"], input=request, env=self.env, text=True,
                              capture_output=True, timeout=120)
        self.log += done.stderr
        return done.stdout

    def listen(self):
        """Serves the network helper on a Unix socket, as systemd would. Returns the environment
        variable that tells a kiosk that socket."""
        wifi = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                self.wfile.write(wifi.ask(self.rfile.readline().decode()).encode())

        path = str(self.folder / "socket")
        self.server = socketserver.UnixStreamServer(path, Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return {"YIZHAN_NETWORK_HELPER": path}

    def read(self, name):
        path = self.folder / name
        return path.read_text() if path.exists() else ""

    def joined(self):
        return bytes.fromhex(self.read("active").partition(" ")[2])

    def stored(self):
        return {path.name: path.read_text() for path in self.profiles.iterdir()}

    def close(self):
        if self.server is not None:
            self.server.shutdown()
            self.server.server_close()
        self.temporary.cleanup()
