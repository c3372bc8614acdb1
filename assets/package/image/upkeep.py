"""Looks after a kiosk that runs from the disk image. The units yizhan-image-* start it.

usage: upkeep.py prepare | watch | report | restart
"""

import os
import platform
import re
import socket
import subprocess
import sys
import time
import uuid
from pathlib import Path

import settings

ROOT = Path("/")
KIOSK = "yizhan-kiosk.service"
FAULTS = Path("/run/yizhan-image-faults")
CHANGED = Path("/run/reboot-required")
UPDATE_JOB = Path("/var/lib/yizhan-kiosk-update/job")
REPORT = "report.txt"
SETTINGS_PART, ROOT_PART = 1, 3
SECTIONS = {
    "时间 Time": "date; ls /run/systemd/timesync/synchronized",
    "版本 Version": "uname -nr; cat /proc/cmdline; dpkg-query --show yizhan-kiosk",
    "出错的服务 Failed units": "systemctl --failed --no-legend --plain",
    "驿站机的日志 The kiosk's log": "journalctl --quiet --boot --lines=80 --unit=" + KIOSK,
    "网络 Network": "nmcli device; ip -brief address; ip route; cat /etc/resolv.conf",
    "屏幕和设备 Devices": "grep . /sys/class/drm/*/status /sys/bus/usb/devices/*/product; "
                     "aplay --list-devices; arecord --list-devices",
    "磁盘 Disk": "df -h /",
    "安全更新 Security updates": "cat /etc/apt/sources.list; ls -l /var/lib/apt/lists/*Release; "
                             "tail /var/log/unattended-upgrades/unattended-upgrades.log",
    "系统的错误 System errors": "journalctl --quiet --boot --lines=40 --priority=err"}


def run(*command: str, given: bytes = b"") -> bytes:
    done = subprocess.run(command, input=given, capture_output=True, check=False)
    if done.returncode != 0:
        raise OSError(f"{command[0]} failed: {done.stderr.decode(errors='replace').strip()}")
    return done.stdout


def own_disk() -> Path:
    """Returns the /sys folder of the disk that holds the running system. Another disk with the same
    labels is never looked at."""
    device = ROOT.stat().st_dev
    return Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}").resolve().parent


def partition(number: int) -> Path:
    for file in own_disk().glob("*/partition"):
        if int(file.read_text("ascii")) == number:
            return file.parent
    raise OSError(f"the disk has no partition {number}")


def device_of(folder: Path) -> str:
    return "/dev/" + folder.name


def sfdisk(*arguments: str, given: bytes = b"") -> bytes:
    return run("sfdisk", "--no-reread", "--no-tell-kernel", *arguments, given=given)


def grow_disk() -> None:
    """Grows the root partition and its file system to fill the disk. Each command is safe to run
    again after a power cut. The sizes in /sys are in blocks of 512 bytes."""
    disk, root = own_disk(), partition(ROOT_PART)
    size, start, length = (int(file.read_text("ascii"))
                           for file in (disk / "size", root / "start", root / "size"))
    if size - start - length > 1 << 16:
        sfdisk("--relocate", "gpt-bak-std", device_of(disk))
        sfdisk("--partno", str(ROOT_PART), device_of(disk), given=b", +\n")
        run("partx", "--update", "--nr", str(ROOT_PART), device_of(disk))
    run("resize2fs", device_of(root))


def name_disk() -> None:
    """Gives a freshly written disk and its partitions random ids. The kernel finds the root
    partition by its id, which a second copy of the image must not share."""
    disk = device_of(own_disk())
    if sfdisk("--part-uuid", disk, str(ROOT_PART)).startswith(settings.NEW_MARK.encode()):
        sfdisk("--disk-id", disk, str(uuid.uuid4()))
        for number in range(1, ROOT_PART + 1):
            sfdisk("--part-uuid", disk, str(number), str(uuid.uuid4()))


def name_machine() -> None:
    name = "yizhan-" + Path("/etc/machine-id").read_text("ascii")[:6]
    settings.write_file(Path("/etc/hostname"), name + "\n")
    settings.write_file(Path("/etc/hosts"), f"127.0.0.1 localhost {name}\n::1 localhost\n")
    socket.sethostname(name)


def take_settings() -> None:
    """Reads the settings file from its partition. A file with any error is rejected whole, because
    the rest of it may be damaged too."""
    text = settings.decode(run("mtype", "-i", device_of(partition(SETTINGS_PART)),
                               "::" + settings.FILE))
    faults = settings.parse(text)[1] if "=" in text else ["it is empty"]
    if faults:
        raise OSError("; ".join(faults[:5]))
    settings.write_file(ROOT / settings.STORED, text)


def stored_settings() -> dict[str, str]:
    return settings.parse((ROOT / settings.STORED).read_text("utf-8"))[0]


def apply_settings() -> None:
    suite = platform.freedesktop_os_release()["VERSION_CODENAME"]
    for name, text in settings.system_files(stored_settings(), suite).items():
        settings.write_file(ROOT / name, text)


def prepare() -> None:
    """Runs the steps of the boot and collects their errors. One failed step must not keep the
    others from running."""
    faults = []
    for step, words in (
            (grow_disk, "(I1) 没能用满整块磁盘 The disk could not be filled"),
            (name_disk, "(I2) 没能给磁盘编号 The disk got no id of its own"),
            (name_machine, "(I3) 没能给机器起名 The machine got no name of its own"),
            (take_settings, "(I4) yizhan.txt 有错，仍用上次的设置 yizhan.txt is ignored"),
            (apply_settings, "(I5) 设置没能生效 The settings could not be applied")):
        try:
            step()
        except (OSError, ValueError) as error:
            faults.append(f"{words}: {error}\n")
    FAULTS.write_text("".join(faults), "utf-8")
    os.sync()
    if faults:
        sys.exit("".join(faults))


def report() -> None:
    """Writes a diagnostic report to the settings partition. mtools mounts nothing, so a power cut
    can harm the partition only during this one write."""
    text = "== 开机时的问题 Faults at boot\n" + (FAULTS.read_text("utf-8") or "无 none\n")
    for title, command in SECTIONS.items():
        done = subprocess.run(["timeout", "10", "sh", "-c", command], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False)
        text += f"\n== {title}\n{done.stdout.decode(errors='replace')[-30000:]}"
    device = device_of(partition(SETTINGS_PART))
    run("mcopy", "-o", "-i", device, "-", "::" + REPORT,
        given=text.replace("\n", "\r\n").encode("utf-8-sig"))
    run("sync", device)


def show_kiosk(name: str) -> str:
    return run("systemctl", "show", "--value", "--property", name, KIOSK).decode().strip()


def set_volume() -> None:
    """Sets the configured volume. Several mixer controls are tried, because a built-in sound card
    calls its main control Master, and a USB card uses one of the other names."""
    volume = stored_settings().get("VOLUME")
    if volume and not any(subprocess.run(
            ["amixer", "--quiet", "--mapped-volume", "sset", control, volume + "%", "unmute"],
            check=False).returncode == 0 for control in ("Master", "Speaker", "PCM")):
        with FAULTS.open("a", encoding="utf-8") as file:
            file.write("(I6) 没能调音量 The sound card has not taken VOLUME\n")


def unmute_hdmi() -> None:
    """Unmutes the digital sound outputs (HDMI) if the settings choose a sound device. Each output
    has a switch of its own, which can be off at first."""
    if "SOUND_DEVICE" not in stored_settings():
        return
    try:
        for control in re.findall(r"'IEC958',\d+", run("amixer", "scontrols").decode()):
            run("amixer", "sset", control, "unmute")
    except OSError as error:
        with FAULTS.open("a", encoding="utf-8") as file:
            file.write(f"(I6) 没能取消静音 SOUND_DEVICE could not be unmuted: {error}\n")


def watch() -> None:
    """Waits up to two minutes for the kiosk to run, then tells GRUB that this boot has worked (see
    grub.cfg) and sets up the sound. In any case, writes the first diagnostic report at the end."""
    has_worked = False
    for _ in range(24):
        if not has_worked and show_kiosk("ActiveState") == "active":
            # The file is overwritten in place and keeps its disk blocks, because GRUB does not read
            # the file system's journal.
            with (ROOT / settings.BOOT_COUNT).open("r+b", buffering=0) as file:
                file.write(settings.NO_FAILED_BOOTS.encode())
                os.fsync(file.fileno())
            has_worked = True
            set_volume()
            unmute_hdmi()
        time.sleep(5)
    report()


def wait_for_idle_kiosk() -> bool:
    """Asks the kiosk to exit once it is idle, and returns whether it has stopped within an hour.
    After `systemctl reload`, the kiosk exits as soon as no visitor or staff member is using it and
    no alarm is active."""
    if show_kiosk("ActiveState") != "active":
        return True
    process = show_kiosk("MainPID")
    run("systemctl", "reload", KIOSK)
    for _ in range(3600):
        if not Path("/proc", process).exists():
            return True
        time.sleep(1)
    return False


def restart() -> None:
    """Reboots after a system update, once the kiosk is idle. A new kernel or library protects only
    the programs that start after it."""
    if not CHANGED.exists():
        return
    if not UPDATE_JOB.exists() and wait_for_idle_kiosk() and not UPDATE_JOB.exists():
        run("systemctl", "reboot")
    else:
        print("the kiosk is in use or is being updated; the restart waits for the next night")


if __name__ == "__main__":
    STEPS = {step.__name__: step for step in (prepare, watch, report, restart)}
    if len(sys.argv) != 2 or sys.argv[1] not in STEPS:
        sys.exit(__doc__)
    STEPS[sys.argv[1]]()
