"""The cases of test_machine.py, in the order in which they run. Each begins by making the state
that it needs."""

import array
import base64
import hashlib
import re
import shutil
import struct

import station as surroundings
import sign_update
import visit
import virtual
from image import settings
from roots import run

KEY_POWER, KEY_SLEEP = 116, 142
WIFI_CODE = f"WIFI:T:WPA;S:{surroundings.NETWORK};P:%s;;"
PROFILES = "cd /etc/NetworkManager/system-connections; sha256sum *"
# Devices of recent small PCs: the PCI id and class, the driver, and the firmware that it can load.
RECENT_DEVICES = {
    "N150 graphics": ("8086:46D4", "03sc00", "i915",
                      "i915/adlp_dmc_ver2_16.bin i915/tgl_guc_70.bin i915/tgl_huc.bin"),
    "N150 sound": ("8086:54C8", "04sc03", "snd_hda_intel", "intel/sof/sof-adl-n.ri"),
    # This driver declares only the firmware rtw8852b_fw-1.bin, but also loads this file of the
    # older format.
    "RTL8852BE": ("10EC:B852", "02sc80", "rtw89_8852be", "rtw89/rtw8852b_fw.bin")}
CASES = {}


def case(function):
    CASES[function.__name__] = function
    return function


def check_equal(found, expected):
    assert found == expected, f"found {found!r}, expected {expected!r}"


def check_in(words, text):
    assert words in text, f"{words!r} is not in:\n{text}"


# ---- states ----

def running(station):
    if not station.kiosks:
        station.add_kiosk("first")
    if station.kiosks[0].process is None:
        station.kiosks[0].switch_on()
    return station.kiosks[0]


def scan_wifi(kiosk, password, outcome):
    kiosk.scan(WIFI_CODE % password)
    return kiosk.wait(lambda tree: outcome in tree.text(), outcome, 300)


def on_wifi(station):
    kiosk = running(station)
    if "yizhan-" not in kiosk.shell("nmcli -t -f NAME,FILENAME connection | grep -v wired || true"):
        scan_wifi(kiosk, surroundings.PASSWORD, "(W0)")
    return kiosk


def enrol_by_scan(station, kiosk):
    kiosk.scan(station.enrolment_code())
    kiosk.wait(lambda tree: tree.screen == "home" and tree.link["state"] == "online", "home")


def enrolled(station):
    kiosk = on_wifi(station)
    if not station.hub.rows("SELECT id FROM kiosk WHERE id = 'demo-1'"):
        enrol_by_scan(station, kiosk)
    station.identity = station.identity or identity_of(kiosk)
    return kiosk


def leave(kiosk):
    if kiosk.settled().has("result.done"):
        kiosk.tap("result.done")
    if kiosk.settled().has("nav.end"):
        kiosk.end_visit()


def book_place(station, kiosk):
    code = visit.book(kiosk)
    station.tickets.append(visit.ticket_of(code))
    return code


def wait_printed(kiosk, code):
    kiosk.until(lambda: any(code.value in slip.qr_texts() for slip in kiosk.slips()[-1:]),
                "a slip with " + code.value, 60)


def wait_booked(station, kiosk):
    kiosk.until(lambda: station.booked() == sorted(station.tickets), "the bookings at the hub")


def book_and_look(station, kiosk):
    """Books a place by touch, and reads the QR code from the monitor's picture. Both work only if
    the touch input and the picture are rotated alike."""
    width, height = kiosk.settled().size
    check_equal(width < height, kiosk.rotation in ("left", "right"))
    code = book_place(station, kiosk)
    kiosk.until(lambda: kiosk.read_code(code) == code.value, "the QR code on the monitor", 10)
    leave(kiosk)


def restart_with(kiosk, setting):
    kiosk.shell(f"echo '{setting}' >>/etc/yizhan/kiosk.conf; systemctl stop yizhan-kiosk; "
                "systemctl start --no-block yizhan-kiosk")


def wait_for_panel(kiosk):
    kiosk.until_shell("systemctl is-active yizhan-kiosk && pidof cage")
    kiosk.settled()
    kiosk.sleep(2)


def identity_of(kiosk):
    return [*kiosk.shell("cat /etc/machine-id; uname -n; sha256sum </var/lib/yizhan-kiosk/kiosk.key"
                         ).splitlines(), kiosk.disk.table()["partitions"][2]["uuid"]]


def check_new_machine(kiosk):
    check_equal(kiosk.settled().screen, "enroll")
    check_equal(kiosk.shell("cat /run/yizhan-image-faults; systemctl --failed --no-legend"), "")
    size = int(kiosk.shell("df --output=size --block-size=1 / | tail -n 1"))
    assert size > 0.93 * virtual.DISK_BYTES, size


# ---- cases ----

@case
def boot(station):
    kiosk = running(station)
    check_new_machine(kiosk)
    kiosk.shell("test -d /sys/firmware/efi; yizhan-kiosk-check")
    check_equal(kiosk.shell("cut -d: -f2 /etc/shadow | tr -d '!*\\n'"), "")
    check_equal(kiosk.shell("pidof agetty login sulogin || true; ss -Hlt"), "")
    check_equal(kiosk.shell("grep -rhoE '://[^/]+' /etc/apt/sources.list* | uniq"),
                "://" + surroundings.ADDRESS)
    drivers = kiosk.disk.read_initrd(kiosk.shell("readlink -f /initrd.img"))
    for name in ("ahci", "nvme", "sdhci-acpi", "sdhci-pci", "mmc_block", "xhci-pci", "uas"):
        assert re.search(rf"/{name}\.ko(\.xz)?\0".encode(), drivers), name
    kiosk.shell("cd /lib/firmware; ls -d i915 amdgpu iwlwifi-* rtw88 ath10k brcm regulatory.db")


@case
def recent_devices(station):
    """Checks that the image has drivers and firmware for RECENT_DEVICES, none of which QEMU
    emulates. It also checks that no program loads a Mesa driver, so that Mesa need not support
    these devices."""
    kiosk = running(station)
    for pci_id, kind, driver, firmware in RECENT_DEVICES.values():
        alias = "pci:v0000%sd0000%ssv00000000sd00000000bc%si00" % (*pci_id.split(":"), kind)
        check_in(driver, kiosk.shell("modprobe --resolve-alias " + alias).split())
        kiosk.shell(f"modprobe {driver}; cd /lib/firmware; ls --dereference {firmware}")
    for program in ("cage", "yizhan-kiosk"):
        loaded = kiosk.shell(f"cat /proc/$(pidof -s {program})/maps")
        assert "/libc.so" in loaded and "_dri.so" not in loaded, program


@case
def wifi(station):
    kiosk = running(station)
    scan_wifi(kiosk, "wrong-password", "(W1)")
    scan_wifi(kiosk, surroundings.PASSWORD.replace("-", "%2D"), "(W0)")
    address = re.search(r"inet ([\d.]+)", kiosk.shell("ip address show wlan0"))[1]
    kiosk.wait(lambda tree: address in tree.text(), "its address on the screen")
    scan_wifi(kiosk, "wrong-password", "(W1)")
    kiosk.until_shell("ip route get %s | grep wlan0" % surroundings.ADDRESS)
    assert surroundings.PASSWORD not in kiosk.shell("journalctl --output=cat")
    kiosk.until_shell("test -e /run/systemd/timesync/synchronized", 300)


@case
def book(station):
    kiosk = enrolled(station)
    wait_printed(kiosk, book_place(station, kiosk))
    check_equal(kiosk.shell("readlink -f /dev/yizhan-printer"), "/dev/usb/lp0")
    wait_booked(station, kiosk)
    leave(kiosk)


@case
def visitors_wifi_code(station):
    kiosk = enrolled(station)
    before = kiosk.shell(PROFILES + "; nmcli -g UUID connection show --active")
    check_equal(kiosk.scan("WIFI:T:WPA;S:other;P:other-password;;").screen, "scan")
    kiosk.sleep(5)
    check_equal(kiosk.shell(PROFILES + "; nmcli -g UUID connection show --active"), before)
    kiosk.tap("scan.close")
    leave(kiosk)


@case
def keys(station):
    kiosk = running(station)
    before = kiosk.show("MainPID")
    kiosk.shell("rm -f /run/keys; for device in /dev/input/event*; do "
                "if udevadm info $device | grep -q ID_BUS=usb; then "
                "timeout 20 cat $device >>/run/keys 2>&1 & fi; done; sleep 1")
    kiosk.press("power", hold_ms=100)
    for bit in (1, 2):
        kiosk.ask("system_key", bit)
    for chord in ("ctrl alt delete", "ctrl alt f2", "alt f2", "alt f4", "alt esc", "ctrl c"):
        kiosk.press(*chord.split(), hold_ms=60)
        kiosk.sleep(0.6)
    kiosk.sleep(5)
    events = struct.iter_unpack("16xHHi", bytes.fromhex(kiosk.shell("od -An -v -tx1 /run/keys")))
    pressed = [code for kind, code, value in events if (kind, value) == (1, 1)]
    check_equal((pressed.count(KEY_POWER), pressed.count(KEY_SLEEP)), (2, 1))
    assert "key pressed" not in kiosk.shell("journalctl --boot --unit=systemd-logind")
    check_equal((kiosk.show("MainPID"), kiosk.shell("fgconsole")), (before, "1"))


def start_speech(kiosk):
    if kiosk.settled().screen == "attract":
        kiosk.tap("attract.start")
    kiosk.tap("nav.speak")


@case
def sound(station):
    kiosk = enrolled(station)
    check_in("[on]", kiosk.shell("amixer -c 0 sget Master"))
    recording = kiosk.folder / "sound.wav"
    start = max(44, recording.stat().st_size // 4 * 4)

    def is_loud():
        data = recording.read_bytes()[start:]
        return sum(sample > 500 for sample in array.array("h", data[:len(data) // 2 * 2])) > 2000
    start_speech(kiosk)
    kiosk.until(is_loud, "speech from the sound card", 30)
    leave(kiosk)


@case
def sound_device(station):
    """Checks the settings SOUND_CARD and SOUND_DEVICE. Device 3 of the kernel's dummy sound card
    stands in for an HDMI output."""
    kiosk = enrolled(station)
    conf = settings.alsa_conf({"SOUND_CARD": "1", "SOUND_DEVICE": "3"})
    kiosk.shell("modprobe snd-dummy index=1 pcm_devs=4; udevadm settle; "
                f"cp /etc/asound.conf /run; echo '{conf}' >/etc/asound.conf")
    restart_with(kiosk, "")
    wait_for_panel(kiosk)
    start_speech(kiosk)
    kiosk.until_shell("grep RUNNING /proc/asound/card1/pcm3p/sub0/status", 30)
    check_in("card 1 'Dummy' device 0", kiosk.shell("arecord --verbose --duration=1 /dev/null"))
    leave(kiosk)
    kiosk.shell("cp /run/asound.conf /etc")


@case
def printer(station):
    kiosk = enrolled(station)
    plug = kiosk.shell("readlink -f /sys/class/usbmisc/lp0/device/../authorized")
    kiosk.shell(f"echo 0 >{plug}")
    code = book_place(station, kiosk)
    kiosk.wait(lambda tree: tree.printer == "gone", "the printer to be missed")
    kiosk.shell(f"echo 1 >{plug}")
    wait_printed(kiosk, code)
    leave(kiosk)


def plug_monitor(kiosk, state):
    """Simulates plugging or unplugging the monitor. A udev rule adds HOTPLUG=1 to the event, as the
    real driver would, because there is no other way to set it."""
    kiosk.shell("""mkdir -p /run/udev/rules.d; cd /sys/class/drm
        echo 'SUBSYSTEM=="drm", ENV{HOTPLUG}="1"' >/run/udev/rules.d/10-test.rules
        udevadm control --reload; card=$(echo card?)
        echo %s >$card-Virtual-1/status; echo change >$card/uevent""" % state)


def wait_trouble(station, kiosk, trouble, is_there=True):
    kiosk.until(lambda: (trouble in station.hub.ctl("status", "--json", check=False).stdout)
                == is_there, f"the hub to know about {trouble}")


@case
def monitor(station):
    kiosk = enrolled(station)
    plug_monitor(kiosk, "off")
    wait_trouble(station, kiosk, "screen_off")
    before = kiosk.show("MainPID")
    kiosk.sleep(30)
    check_equal((kiosk.show("MainPID"), kiosk.show("ActiveState")), (before, "active"))
    plug_monitor(kiosk, "detect")
    wait_trouble(station, kiosk, "screen_off", False)
    wait_for_panel(kiosk)
    book_and_look(station, kiosk)


@case
def wrong_rotation(station):
    kiosk = enrolled(station)
    restart_with(kiosk, "ROTATE=45")
    kiosk.until_shell("grep 'say: fault 1' /dev/vcs1 | grep 'ROTATE is \"45\"'")
    wait_trouble(station, kiosk, "screen_failed")
    assert int(run("identify", "-format", "%k", kiosk.screenshot())) > 1, "the monitor is blank"
    restart_with(kiosk, "ROTATE=none")
    wait_trouble(station, kiosk, "screen_failed", False)
    wait_for_panel(kiosk)


@case
def rotations(station):
    """Tests three values of the setting ROTATE. The case second_machine tests the fourth."""
    kiosk = enrolled(station)
    for value, kiosk.rotation in (("180", "upside-down"), ("right", "right"), ("none", "none")):
        restart_with(kiosk, "ROTATE=" + value)
        wait_for_panel(kiosk)
        book_and_look(station, kiosk)


@case
def power_cut(station):
    """The power fails while a booking is still unsent. Meanwhile a wrong setting is written to the
    disk."""
    kiosk = enrolled(station)
    kiosk.shell("ip -n ap link set uplink down")
    ticket = visit.ticket_of(book_place(station, kiosk))
    kiosk.lose_power()
    assert ticket not in station.booked()
    kiosk.disk.add_settings("ROTATE=left", "ROTAET=left")
    check_equal(kiosk.switch_on().size, (virtual.WIDTH, virtual.HEIGHT))
    check_in("(I4)", kiosk.shell("cat /run/yizhan-image-faults"))
    wait_booked(station, kiosk)
    check_equal(identity_of(kiosk), station.identity)
    # This repairs the settings file.
    kiosk.shell("mcopy -o -i /dev/sda1 /var/lib/yizhan-image/yizhan.txt ::; sync")


@case
def hub_update(station):
    kiosk, tree, package = enrolled(station), station.folder / "tree", station.folder / "next.deb"
    old = sign_update.read_field(station.package, "Version")
    new = old.partition("+")[0] + "+29990101.000001"
    shutil.rmtree(tree, ignore_errors=True)
    run("dpkg-deb", "--raw-extract", station.package, tree)
    for file in (tree / "DEBIAN/control", tree / "usr/lib/yizhan-kiosk/yizhan-kiosk"):
        file.write_bytes(file.read_bytes().replace(old.encode(), new.encode()))
    run("dpkg-deb", "-Zzstd", "--build", tree, package)
    package.with_suffix(".update").write_bytes(sign_update.pack_update(
        new, sign_update.read_field(package, "Yizhan-Platform"),
        sign_update.make_repository(package, station.key)))
    kiosk.shell("echo UPDATE_TRIAL_SECONDS=5 >>/etc/yizhan/kiosk.conf")
    station.hub.ctl("update", "add", str(package.with_suffix(".update")), "--first", "demo-1")
    kiosk.until_shell("sleep 4; grep installed /var/lib/yizhan-kiosk-update/status")
    check_in(new, kiosk.shell("/proc/%s/exe --version" % kiosk.show("MainPID")))
    wait_for_panel(kiosk)
    wait_printed(kiosk, book_place(station, kiosk))
    leave(kiosk)


def publish(station, suite, label, packages):
    """Puts a Debian suite with these packages into the test's apt mirror, signed with the test's
    key."""
    top = station.mirror / label.lower()
    indexes = {}
    for component, files in (("main", packages), ("non-free-firmware", [])):
        index = "".join("%sFilename: %s\nSize: %d\nSHA256: %s\n\n" % (
            run("dpkg-deb", "--field", file), file.name, file.stat().st_size,
            hashlib.sha256(file.read_bytes()).hexdigest()) for file in files)
        indexes[component + "/binary-amd64/Packages"] = index.encode()
    release = (f"Origin: Debian\nLabel: {label}\nCodename: {suite}\nComponents: main "
               "non-free-firmware\nDate: Wed, 01 Jan 2020 00:00:00 UTC\nSHA256:\n" + "".join(
                   f" {hashlib.sha256(index).hexdigest()} {len(index)} {name}\n"
                   for name, index in indexes.items()))
    indexes["InRelease"] = sign_update.run_gpg(
        station.key, "--faked-system-time", sign_update.KEY_TIME, "--digest-algo", "SHA512",
        "--clearsign", given=release.encode())
    for name, content in indexes.items():
        (top / "dists" / suite / name).parent.mkdir(parents=True, exist_ok=True)
        (top / "dists" / suite / name).write_bytes(content)
    for file in packages:
        shutil.copy(file, top)


def make_empty_package(station, name, version, depends="dpkg"):
    tree, package = station.folder / "empty", station.folder / (name + ".deb")
    (tree / "DEBIAN").mkdir(parents=True, exist_ok=True)
    (tree / "DEBIAN/control").write_text(
        f"Package: {name}\nVersion: {version}\nDepends: {depends}\n"
        "Architecture: amd64\nMaintainer: -\nDescription: -\n")
    run("dpkg-deb", "--build", tree, package)
    return package


def list_kernels(kiosk):
    return kiosk.shell("dpkg --list 'linux-image-*' | awk '/^ii/ { print $2 }'").split()


@case
def security_update(station):
    """Checks that an automatic security update installs a new kernel, keeps the running one, and
    removes an older one. The new and the older one are empty packages."""
    kiosk = enrolled(station)
    real = "linux-image-" + kiosk.shell("uname -r")
    meta, = set(list_kernels(kiosk)) - {real}
    old, new = "linux-image-1.0.1+deb12-amd64", "linux-image-99.0.1+deb12-amd64"
    content = base64.b64encode(make_empty_package(station, old, "1.0.1").read_bytes()).decode()
    kiosk.shell(f"echo {content} | base64 -d >/run/old.deb; dpkg -i /run/old.deb; "
                f"apt-mark auto {old}")
    suite = kiosk.shell(". /etc/os-release; echo $VERSION_CODENAME")
    publish(station, suite, "Debian", [])
    publish(station, suite + "-security", "Debian-Security", [
        make_empty_package(station, new, "99.0.1"),
        make_empty_package(station, meta, "99.0.1", new)])
    key = sign_update.run_gpg(station.key, "--export", "--armor").decode()
    kiosk.shell(f"echo '{key}' >/etc/apt/trusted.gpg.d/test.asc; rm -f /run/reboot-required; "
                "systemctl is-active apt-daily.timer apt-daily-upgrade.timer "
                "yizhan-image-restart.timer; systemctl start yizhan-image-restart; "
                "systemctl start apt-daily; systemctl start apt-daily-upgrade")
    check_equal(set(list_kernels(kiosk)), {meta, real, new})

    # The next boot also shows that GRUB turns to the previous kernel after two failed boots.
    kiosk.until_shell("! grep failed /boot/yizhan.grubenv")
    kiosk.shell("printf 'failed=2\\n' | dd of=/boot/yizhan.grubenv bs=25 seek=1 conv=notrunc")
    book_place(station, kiosk)
    before = kiosk.show("MainPID")
    kiosk.shell("systemctl start --no-block yizhan-image-restart; sleep 5")
    check_equal((kiosk.show("MainPID"), kiosk.settled().screen), (before, "result"))
    kiosk.wait_for_boot()  # The restart waits until the visit times out.
    check_in("/vmlinuz.old ", kiosk.shell("cat /proc/cmdline"))
    kiosk.until_shell("! grep failed /boot/yizhan.grubenv")
    wait_booked(station, kiosk)


@case
def power_button(station):
    kiosk = enrolled(station)
    name = kiosk.shell("uname -n")
    kiosk.press_power_button()
    report = kiosk.disk.read_fat("report.txt")
    for words in (name, "Started yizhan-kiosk.service", "wlan0"):
        check_in(words, report)


@case
def second_machine(station):
    """The second kiosk boots from a USB stick under Secure Boot, and has a network cable and a
    rotated screen."""
    if station.identity is None:
        enrolled(station)
    station.kiosks[0].lose_power()
    kiosk = station.add_kiosk("second", is_stick=True)
    kiosk.disk.add_settings("ROTATE=90", "VOLUME=100")
    kiosk.rotation = "left"
    kiosk.switch_on(has_cable=True)
    check_new_machine(kiosk)
    check_in("Secure boot enabled", kiosk.shell("dmesg"))
    kiosk.until_shell("ip route get %s | grep 'dev en'" % surroundings.ADDRESS)
    kiosk.until_shell("amixer sget Master | grep 100%")
    enrol_by_scan(station, kiosk)
    book_and_look(station, kiosk)
    wait_booked(station, kiosk)
    for own, other in zip(identity_of(kiosk), station.identity, strict=True):
        assert own != other, own
    kiosk.lose_power()
