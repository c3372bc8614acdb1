"""All that surrounds the virtual kiosks: the image, a switch, a hub, DHCP, a clock and a mirror.

These run on this computer, in a network namespace of the test's own. It has no way out.
"""

import functools
import http.server
import os
import pathlib
import re
import shutil
import socket
import struct
import sys
import threading
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "packages"))

import places  # noqa: E402
import escpos  # noqa: E402
import root_folder  # noqa: E402
import roots  # noqa: E402
import sign_update  # noqa: E402
import stage  # noqa: E402
import virtual  # noqa: E402
import visit  # noqa: E402
from roots import run  # noqa: E402

# The time limit for one command is raised, because a single command makes the whole image.
roots.LIMIT_S = 3600
ADDRESS = "10.77.0.1"
NETWORK, PASSWORD = "yizhan-test", "Station-2468"
ACCESS_POINT = ("hostapd", "iw", "libnl-3-200", "libnl-genl-3-200", "libnl-route-3-200")
HOSTAPD = (f"interface=wlan1\nbridge=air\nhw_mode=g\nchannel=1\nssid={NETWORK}\nwpa=2\n"
           f"wpa_key_mgmt=WPA-PSK\nrsn_pairwise=CCMP\nwpa_passphrase={PASSWORD}\n")
SECONDS_1900_TO_1970 = 2208988800


def tell_time(line):
    """Serves the time on the UDP socket `line`, as an SNTP server (RFC 4330)."""
    while True:
        question, asker = line.recvfrom(512)
        now = struct.pack("!Q", int((time.time() + SECONDS_1900_TO_1970) * 2 ** 32))
        line.sendto(b"\x24\x01\x04\xec" + bytes(8) + b"LOCL" + now + question[40:48] + now + now,
                    asker)


def read_drawn_code(text):
    """Reads the QR code that yizhanctl has drawn with half blocks."""
    lines = re.findall("[ ▀▄█]{25,}", text)
    rows = ["".join(4 * "01"[block in dark] for block in line)
            for line in lines for dark in ("▀█", "▄█") for _ in range(4)]
    picture = "P1\n%d %d\n%s\n" % (len(rows[0]), len(rows), "\n".join(rows))
    return escpos.read_codes(picture.encode()).removesuffix("\n")


class Station:
    """The test's surroundings of the virtual kiosks. Their disk image and the access point's
    programs are built only if `folder` lacks them."""

    def __init__(self, folder, packages):
        self.folder, self.key = folder, folder / "key"
        self.package, self.image = folder / "yizhan-kiosk.deb", folder / "yizhan-kiosk.img"
        self.tools, self.mirror = folder / "tools.ext4", folder / "mirror"
        self.kiosks, self.tickets, self.identity = [], [], None
        if not self.image.exists():
            self.make_image(places.packages_in(packages)["yizhan-kiosk"])
        self.make_tools()
        self.accelerator = virtual.choose_accelerator(folder)

    def make_image(self, package):
        if not self.key.exists():
            sign_update.make_key(self.key)
        shutil.copy(package, self.package)
        run(sys.executable, "-B", sign_update.__file__, self.package,
            env={"YIZHAN_UPDATE_KEY": str(self.key), "DPKG_DEB_COMPRESSOR_TYPE": "zstd"})
        run(places.ROOT / "yizhan", "image", "--package", self.package, "--output", self.image,
            "--set", f"MIRROR=http://{ADDRESS}/debian", "--set", "NTP=" + ADDRESS,
            env=root_folder.proxies())

    def make_tools(self):
        tree = self.folder / "tools"
        tree.mkdir(exist_ok=True)
        for name in ACCESS_POINT:
            if not any(self.folder.glob(name + "_*.deb")):
                run("env", "--chdir", self.folder, "apt-get", "-o", "APT::Sandbox::User=root",
                    "download", name, env=root_folder.proxies())
            run("dpkg-deb", "--extract", next(self.folder.glob(name + "_*.deb")), tree)
        for name in ("guest.py", "guest.sh"):
            shutil.copy(HERE / name, tree)
        (tree / "hostapd.conf").write_text(HOSTAPD)
        self.tools.unlink(missing_ok=True)
        run("mkfs.ext4", "-q", "-d", tree, self.tools, "32M")

    def __enter__(self):
        roots.leave_network()
        run("ip", "-batch", "-", given=(
            f"link set lo up\nlink add switch type bridge\naddress add {ADDRESS}/24 dev switch\n"
            "link set switch address 52:54:00:00:ff:01 up\n"
            + "".join(f"tuntap add {tap} mode tap\nlink set {tap} master switch up\n"
                      for tap in ("cable", "uplink"))))
        self.stage = stage.Stage().__enter__()
        self.dhcp = stage.spawn(
            [shutil.which("dnsmasq", path=roots.ENV["PATH"]), "--no-daemon", "--conf-file",
             "--no-resolv", "--no-hosts", "--leasefile-ro", "--no-ping",
             "--dhcp-range=10.77.0.100,10.77.0.199"], self.folder / "dhcp.log")
        clock = socket.socket(type=socket.SOCK_DGRAM)
        clock.bind((ADDRESS, 123))
        files = http.server.HTTPServer((ADDRESS, 80), functools.partial(
            http.server.SimpleHTTPRequestHandler, directory=self.mirror))
        for serve in (lambda: tell_time(clock), files.serve_forever):
            threading.Thread(target=serve, daemon=True).start()
        content = pathlib.Path(self.stage.folder, "content")
        run("dpkg-deb", "--extract", self.package, content.with_name("package"))
        visit.write_content(content.with_name("package") / "usr/share/yizhan-kiosk/kiosk-config",
                            content)
        self.hub = self.stage.start_hub(content=os.fspath(content), tls=ADDRESS + ":8443")
        self.hub.ctl("address", self.hub.url)
        return self

    def __exit__(self, *_):
        for kiosk in self.kiosks:
            kiosk.lose_power()
        stage.end(self.dhcp)
        self.stage.__exit__()

    def add_kiosk(self, name, **options):
        self.kiosks.append(virtual.VirtualKiosk(name, self, **options))
        return self.kiosks[-1]

    def enrolment_code(self):
        return read_drawn_code(self.hub.ctl("enroll", "--station", "demo", "--qr"))

    def booked(self):
        return sorted(row["ticket"] for row in self.hub.report("booking", state="booked"))
