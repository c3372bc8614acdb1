"""A kiosk in QEMU that boots a copy of the disk image by UEFI, and the person who uses it."""

import base64
import json
import os
import pathlib
import shutil
import socket
import subprocess
import time

import escpos
import stage
from inspection import Tree
from roots import run

FIRMWARE = pathlib.Path("/usr/share/OVMF")
WIDTH, HEIGHT = 1280, 720
DISK_BYTES = 8 << 30
ANSWER_LIMIT_S = 1800  # The limit is long enough for an emulated machine on a busy computer.
# For each rotation, maps a point of the picture to its place on the touch panel, in fractions of
# width and height.
ON_PANEL = {"left": lambda x, y: (y, 1 - x), "right": lambda x, y: (1 - y, x),
            "upside-down": lambda x, y: (1 - x, 1 - y), "none": lambda x, y: (x, y)}
PLAIN_KEYS = dict(zip(" -=./,;\n", "spc minus equal dot slash comma semicolon ret".split()))
SHIFTED_KEYS = dict(zip("_:+%", "minus semicolon equal 5".split()))
KEY_MS = 8  # The kernel polls QEMU's USB keyboard this often.
ZSTD_MAGIC = b"\x28\xb5\x2f\xfd"
INSPECT = "OPTIONS=--inspect /run/yizhan-kiosk/inspect"
AGENT_UNIT = """[Unit]
Before=NetworkManager.service yizhan-kiosk.service
[Service]
StandardOutput=tty
TTYPath=/dev/ttyS0
TimeoutStartSec=10min
ExecStartPre=mount --mkdir -o ro /dev/vda /run/test
ExecStartPre=/run/test/guest.sh
ExecStart=python3 /run/test/guest.py
"""
BARE_MACHINE = ["qemu-system-x86_64", "-machine", "q35", "-nodefaults", "-display", "none"]


def choose_accelerator(folder):
    """Returns QEMU's options for KVM if a trial boot works with it, and otherwise for software
    emulation. /dev/kvm can exist and still be unable to run the firmware, as in some virtual
    machines."""
    log = folder / "kvm.log"
    log.write_text("")
    probe = stage.spawn([*BARE_MACHINE, "-accel", "kvm", "-cpu", "host", "-serial", "stdio",
                         "-bios", "/usr/share/ovmf/OVMF.fd"], log)
    for _ in range(100):
        said = log.read_bytes()
        if probe.poll() is not None or b"BdsDxe" in said or b"KVM internal error" in said:
            break
        time.sleep(0.2)
    stage.end(probe)
    if b"BdsDxe" in said:
        print("QEMU uses KVM", flush=True)
        return ["-accel", "kvm", "-cpu", "host"]
    print("QEMU uses software emulation, because KVM does not work here", flush=True)
    # The guest's clock counts its instructions, so a busy host cannot lengthen the gaps between the
    # simulated scanner's keystrokes.
    return ["-accel", "tcg", "-cpu", "qemu64", "-icount", "shift=2", "-rtc", "clock=vm"]


class Disk:
    """A copy of the image on a larger disk."""

    def __init__(self, image, path):
        self.image, self.path = image, path
        run("cp", "--sparse=always", image, path)
        starts = [part["start"] * 512 for part in self.table()["partitions"]]
        self.fat, self.root_offset = f"{path}@@{starts[0]}", f"?offset={starts[2]}"
        os.truncate(path, DISK_BYTES)

    def table(self):
        return json.loads(run("sfdisk", "--json", self.path))["partitiontable"]

    def read_fat(self, name):
        return run("mtype", "-i", self.fat, "::" + name)

    def add_settings(self, *lines):
        """Appends lines to the settings file, as a technician would with Notepad."""
        run("mcopy", "-o", "-i", self.fat, "-", "::yizhan.txt",
            given="\r\n".join([*self.read_fat("yizhan.txt").splitlines(), *lines, ""]))

    def read_initrd(self, name):
        """Returns the initrd's unpacked archive, which follows the processors' microcode."""
        copy = self.path.with_name("initrd")
        run("debugfs", "-R", f"dump {name} {copy}", f"{self.image}{self.root_offset}")
        content = copy.read_bytes()
        return subprocess.run(["zstd", "--decompress"], capture_output=True, check=True,
                              input=content[content.index(b"\0" + ZSTD_MAGIC) + 1:]).stdout

    def add_agent(self):
        """Adds to the disk a systemd unit that starts the test's agent, and the kiosk option
        --inspect. The test changes nothing else there: the agent's programs are on another disk."""
        unit = self.path.with_suffix(".service")
        unit.write_text(AGENT_UNIT)
        run("debugfs", "-w", "-f", "-", f"{self.path}{self.root_offset}", given=(
            f"cd /etc/systemd/system\nwrite {unit} test.service\n"
            "cd multi-user.target.wants\nsymlink test.service ../test.service\n"))
        self.add_settings(INSPECT)


class VirtualKiosk(stage.Kiosk):
    """With is_stick, the disk is a USB stick, and the firmware enforces Secure Boot."""

    def __init__(self, name, station, is_stick=False):
        self.name, self.station, self.is_stick = name, station, is_stick
        self.folder = station.folder / name
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir()
        self.disk = Disk(station.image, self.folder / "disk")
        self.disk.add_agent()
        shutil.copy(FIRMWARE / ("OVMF_VARS_4M.ms.fd" if is_stick else "OVMF_VARS_4M.fd"),
                    self.folder / "vars")
        self.process, self.rotation = None, "none"

    def devices(self):
        code = FIRMWARE / ("OVMF_CODE_4M.ms.fd" if self.is_stick else "OVMF_CODE_4M.fd")
        drives = [f"if=pflash,readonly=on,file={code}", "if=pflash,file=vars",
                  "if=none,id=disk,file=disk", f"if=virtio,readonly=on,file={self.station.tools}"]
        address = "romfile=,mac=52:54:00:00:%02x:" % self.is_stick
        devices = ["qemu-xhci", "usb-kbd", f"virtio-vga,xres={WIDTH},yres={HEIGHT}",
                   ("usb-storage" if self.is_stick else "ide-hd") + ",drive=disk,bootindex=0",
                   "intel-hda", "hda-output,audiodev=sound", "virtio-rng-pci", "virtio-serial",
                   "virtserialport,chardev=agent,name=test", f"e1000,netdev=cable,{address}01",
                   f"virtio-net-pci,netdev=uplink,{address}02"]
        return [*(word for drive in drives for word in ("-drive", "format=raw," + drive)),
                *(word for device in devices for word in ("-device", device)),
                *(word for tap in ("cable", "uplink")
                  for word in ("-netdev", f"tap,id={tap},ifname={tap},script=no,downscript=no"))]

    def switch_on(self, has_cable=False):
        self.process = stage.spawn(
            [*BARE_MACHINE, *self.station.accelerator, "-m", "2G", "-S", "-serial", "stdio",
             "-global", "driver=cfi.pflash01,property=secure,value=on", *self.devices(),
             "-audiodev", "wav,id=sound,path=sound.wav", "-qmp", "unix:monitor,server=on,wait=off",
             "-chardev", "socket,id=agent,path=agent,server=on,wait=off"],
            self.folder / "console", cwd=self.folder)
        self.agent, self.monitor = self.connect("agent"), self.connect("monitor")
        self.monitor.readline()
        self.command("qmp_capabilities")
        self.command("set_link", name="cable", up=has_cable)
        self.command("cont")
        return self.wait_for_boot()

    def wait_for_boot(self):
        assert self.agent.readline() == '"ready"\n', "the guest has not started its agent"
        return self.settled()

    def lose_power(self):
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None

    def press_power_button(self):
        self.command("system_powerdown")
        assert self.process.wait(ANSWER_LIMIT_S) == 0
        self.process = None

    def connect(self, name):
        with socket.socket(socket.AF_UNIX) as line:
            stage.wait_until(lambda: line.connect_ex(str(self.folder / name)) == 0
                             or self.process.poll() is not None, "QEMU to start")
            assert self.process.poll() is None, (self.folder / "console").read_text()
            line.settimeout(ANSWER_LIMIT_S)
            return line.makefile("rw", encoding="utf-8")

    def command(self, name, /, **arguments):
        print(json.dumps({"execute": name, "arguments": arguments}), file=self.monitor, flush=True)
        answer = next(answer for answer in map(json.loads, self.monitor) if "event" not in answer)
        assert "return" in answer, answer
        return answer["return"]

    def ask(self, *request):
        print(json.dumps(request), file=self.agent, flush=True)
        return json.loads(self.agent.readline())

    def shell(self, command):
        status, output = self.ask("shell", command)
        assert status == 0, f"{command}: status {status}\n{output}"
        return output.strip()

    def sleep(self, seconds):
        """Waits this many seconds by the virtual machine's clock."""
        self.ask("sleep", seconds)

    def until(self, holds, what, seconds=120):
        """Returns the first true result of holds()."""
        for _ in range(seconds):
            if found := holds():
                return found
            self.sleep(1)
        raise TimeoutError(f"{self.name} waited {seconds} s for {what}")

    def until_shell(self, command, seconds=120):
        self.until(lambda: self.ask("shell", command)[0] == 0, command, seconds)

    def show(self, name):
        return self.shell(f"systemctl show --value --property={name} yizhan-kiosk")

    # ---- the user's actions ----

    def settled(self):
        return Tree(self.until(lambda: self.ask("inspect"), "the kiosk's screen"))

    tree = settled

    def wait(self, holds, what="a screen", seconds=120):
        return self.until(lambda: tree if holds(tree := self.settled()) else None, what, seconds)

    def on_panel(self, tree, x, y):
        return ON_PANEL[self.rotation](x / tree.size[0], y / tree.size[1])

    def tap(self, what):
        self.sleep(0.5)  # The kiosk ignores a touch on a page that has only just appeared.
        before = self.settled()
        self.ask("touch", *self.on_panel(before, *before.node(what).centre))
        self.sleep(0.2)
        return self.wait(lambda tree: tree.frame != before.frame, "the effect of a touch", 10)

    def press(self, *keys, hold_ms=KEY_MS):
        self.command("send-key", keys=[{"type": "qcode", "data": key} for key in keys],
                     **{"hold-time": hold_ms})

    def type(self, text):
        """Types the text on the virtual USB keyboard. QEMU times the keys by the guest's clock,
        which jumps with the host's while the guest is idle, so the guest is kept busy. QEMU queues
        only about 80 capitals, so the text is sent in two parts."""
        chords = [("shift", key.lower()) if key.isupper() else ("shift", SHIFTED_KEYS[key])
                  if key in SHIFTED_KEYS else (PLAIN_KEYS.get(key, key),) for key in text]
        self.shell("chrt --idle 0 sh -c 'while :; do :; done' >/dev/null 2>&1 & echo $! >/run/busy")
        # Holds down a key without effect, so that the text's keys are queued meanwhile.
        self.press("unmapped", hold_ms=300)
        for chord in chords[:70]:
            self.press(*chord)
        self.sleep(1.2)
        for chord in chords[70:]:
            self.press(*chord)
        self.sleep(sum(map(len, chords)) * 2 * KEY_MS / 1000)
        self.shell("kill $(cat /run/busy)")
        return self.settled()

    def screenshot(self, path=None):
        path = path or self.folder / "screen.ppm"
        self.command("screendump", filename=str(path))
        return path

    def read_code(self, node):
        """Reads a QR code from the graphics card's picture, where this node should be."""
        tree, (x, y, width, height) = self.settled(), node.rect
        (left, right), (top, bottom) = map(sorted, zip(
            self.on_panel(tree, x, y), self.on_panel(tree, x + width, y + height)))
        crop = "%dx%d+%d+%d" % ((right - left) * WIDTH, (bottom - top) * HEIGHT, left * WIDTH,
                                top * HEIGHT)
        part = subprocess.run(["convert", self.screenshot(), "-crop", crop, "+repage",
                               "-bordercolor", "white", "-border", "40", "pgm:-"],
                              capture_output=True, check=True).stdout
        return escpos.read_codes(part).strip()

    def slips(self):
        reader = escpos.Reader()
        reader.feed(base64.b64decode(self.ask("paper")))
        assert not reader.problems, reader.problems
        return reader.slips
