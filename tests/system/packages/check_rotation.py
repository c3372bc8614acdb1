"""Boots the kiosk's package in QEMU with Debian's kernel, and books a place by touch in each
rotation.

usage: check_rotation.py ARCHIVE

ARCHIVE comes from ../fleet/make_images.py. The touches pass through the kernel, udev, libinput,
cage and Xwayland, and the picture is read from the virtual graphics card.
"""

import json
import shutil
import socket
import subprocess
import sys
import time
import unittest

import places
import ending
import escpos
import roots
import stage
import visit
from inspection import Tree

# These give the place on the panel of a point of the picture, in fractions of width and height.
ON_PANEL = {"left": lambda x, y: (y, 1 - x), "right": lambda x, y: (1 - y, x),
            "upside-down": lambda x, y: (1 - x, 1 - y), "none": lambda x, y: (x, y)}
WIDTH, HEIGHT = 1440, 900
SETTINGS = """CONTENT=/srv/content
OPTIONS="--station demo --printer none: --inspect /run/yizhan-kiosk/inspect"
"""
GUEST_UNIT = """[Service]
ExecStartPre=modprobe uinput
ExecStart=python3 /srv/guest.py
Restart=always
RestartSec=2
"""


def install_kernel(root):
    modules = root / "usr/share/initramfs-tools/modules.d/check"
    settings = root / "etc/initramfs-tools/conf.d/check"
    for path, text in ((modules, "virtio_pci\nvirtio_blk\next4\ncrc32c\n"),
                       (settings, "MODULES=list\n")):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    roots.apt(root, "install", "linux-image-amd64", "python3")


def make_disk(root, disk):
    shutil.copy(places.ROOT / "tests/system/packages/guest.py", root / "srv")
    (root / "etc/systemd/system/guest.service").write_text(GUEST_UNIT)
    (root / "etc/yizhan/kiosk.conf").write_text(SETTINGS)
    visit.write_content(root / "usr/share/yizhan-kiosk/kiosk-config", root / "srv/content")
    roots.run("mkfs.ext4", "-q", "-d", root, disk, "4G")


class VirtualKiosk(stage.Kiosk):
    def __init__(self, root, folder):
        self.name, self.folder, self.rotation = "the virtual kiosk", folder, "none"
        self.process = stage.spawn(
            ["qemu-system-x86_64", "-accel", "tcg", "-m", "2G",
             "-nodefaults", "-display", "none",
             "-kernel", root / "vmlinuz", "-initrd", root / "initrd.img",
             "-append", "root=/dev/vda rw console=ttyS0 quiet mitigations=off "
             "systemd.wants=guest.service",
             "-drive", f"file={folder}/disk,format=raw,if=virtio", "-serial", "stdio",
             "-device", f"virtio-vga,xres={WIDTH},yres={HEIGHT}",
             "-chardev", f"socket,id=check,path={folder}/guest,server=on,wait=off",
             "-device", "virtio-serial", "-device", "virtserialport,chardev=check,name=check",
             "-qmp", f"unix:{folder}/monitor,server=on,wait=off"], folder / "console")
        self.guest, self.monitor = self.connect("guest"), self.connect("monitor")
        self.monitor.readline()
        self.command("qmp_capabilities")

    def connect(self, name):
        with socket.socket(socket.AF_UNIX) as line:
            stage.wait_until(lambda: line.connect_ex(str(self.folder / name)) == 0, "QEMU to start")
            line.settimeout(roots.LIMIT_S)
            return line.makefile("rw", encoding="utf-8")

    def command(self, name, **arguments):
        print(json.dumps({"execute": name, "arguments": arguments}), file=self.monitor, flush=True)
        answer = next(answer for answer in map(json.loads, self.monitor) if "event" not in answer)
        assert "return" in answer, answer

    def ask(self, *request):
        print(json.dumps(request), file=self.guest, flush=True)
        return json.loads(self.guest.readline())

    def shell(self, command):
        status, output = self.ask("shell", command)
        assert status == 0, f"{command}: {output}"
        return output

    def settled(self):
        return Tree(stage.wait_until(lambda: self.ask("inspect"), "the kiosk's screen"))

    tree = settled

    def on_panel(self, x, y):
        width, height = self.settled().size
        return ON_PANEL[self.rotation](x / width, y / height)

    def tap(self, what):
        before = self.settled()
        place = self.on_panel(*before.node(what).centre)
        time.sleep(1)  # The kiosk ignores a touch on a page that has only just appeared.
        self.ask("touch", *place)
        return self.wait(lambda tree: tree.ids() != before.ids(),
                         f"the effect of a touch on {what}")

    def read_code(self, node):
        """Reads a QR code from the graphics card's picture, where this node should be."""
        x, y, width, height = node.rect
        (left, right), (top, bottom) = map(sorted, zip(self.on_panel(x, y),
                                                       self.on_panel(x + width, y + height)))
        self.command("screendump", filename=f"{self.folder}/screen.ppm")
        crop = "%dx%d+%d+%d" % ((right - left) * WIDTH, (bottom - top) * HEIGHT, left * WIDTH,
                                top * HEIGHT)
        part = subprocess.run(["convert", self.folder / "screen.ppm", "-crop", crop, "+repage",
                               "-bordercolor",
                               "white", "-border", "40", "pgm:-"], capture_output=True,
                              check=True).stdout
        return escpos.read_codes(part).strip()


class RotationCheck(unittest.TestCase):
    def test_each_rotation(self):
        _, root = roots.unpack(ARCHIVE, FOLDER)
        install_kernel(root)
        make_disk(root, FOLDER / "disk")
        self.kiosk = VirtualKiosk(root, FOLDER)
        self.addCleanup(stage.end, self.kiosk.process)
        try:
            self.kiosk.settled()
            stage.PATIENCE_S = roots.LIMIT_S // 5  # A lost touch must leave time to print the log.
            for rotation in ON_PANEL:
                self.start_with("ROTATE=" + rotation, rotation)
                self.book("ROTATE=" + rotation)
            self.start_with("ROTATE=left", "left")
            self.unplug_the_screen()
            self.book("after the screen was unplugged")
            self.use_the_older_setting()
        except Exception:
            print((FOLDER / "console").read_text(errors="replace")[-2000:], flush=True)
            print(self.kiosk.shell("journalctl --lines=40 --unit=yizhan-kiosk"))
            raise

    def start_with(self, setting, rotation):
        """Under emulation, cage and Xwayland need some seconds to take up the touch panel."""
        self.kiosk.shell(f"printf '%s\\n' '{SETTINGS}' '{setting}' >/etc/yizhan/kiosk.conf; "
                         "systemctl restart yizhan-kiosk && sleep 15")
        self.kiosk.rotation = rotation

    def book(self, what):
        kiosk = self.kiosk
        size = (HEIGHT, WIDTH) if kiosk.rotation in ("left", "right") else (WIDTH, HEIGHT)
        kiosk.wait(lambda tree: tree.size == size, f"a picture of {size}")
        code = visit.book(kiosk)
        stage.wait_until(lambda: kiosk.read_code(code) == code.value,
                         "the QR code at its place on the panel")
        print(f"{what}: the picture and the touches agree", flush=True)

    def unplug_the_screen(self):
        for state in ("off", "on"):
            self.kiosk.shell(f"echo {state} >/sys/class/drm/card0-Virtual-1/status; "
                             "udevadm trigger --action=change --settle /dev/dri/card0; sleep 10")

    def use_the_older_setting(self):
        """Older kiosks have -r and a rule of their own. ROTATE does not turn that panel twice."""
        rule = 'ENV{ID_INPUT_TOUCHSCREEN}=="1", ENV{LIBINPUT_CALIBRATION_MATRIX}="0 -1 1 1 0 0"'
        self.kiosk.shell(f"echo '{rule}' >/etc/udev/rules.d/99-panel.rules")
        for setting in ("CAGE_OPTIONS=-r", "ROTATE=left"):
            self.start_with(setting, "left")
            self.book(setting + " with a rule of one's own")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    FOLDER = roots.enter()
    ARCHIVE = sys.argv.pop()
    stage.PATIENCE_S = roots.LIMIT_S  # An emulated machine can take minutes to boot.
    ending.main()
