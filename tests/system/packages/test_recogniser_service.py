"""Installs the recogniser from folders, in a container without a network, and checks its service.

The container has an overlay of this machine's /usr, with the kiosk's units and scripts added.
"""
import shutil
import subprocess
from pathlib import Path

import places
import roots
import speech_models
from machines import Machine
from roots import run
from stage import BIN, wait_until

ASSETS = places.ROOT / "assets"
UNIT = "yizhan-kiosk-recogniser"
OPTION = "--recogniser\0unix:///run/yizhan-recogniser/socket"


class Network:
    def __init__(self):
        Path("/run/netns").mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "none", "/run/netns")

    def address(self, name):
        run("ip", "netns", "add", name)


def make_machine(folder):
    (folder / "image/usr").mkdir(parents=True)
    machine = Machine(folder, "kiosk", folder / "image", Network())
    for name in ("upper", "work"):
        (folder / name).mkdir()
    run("mount", "-t", "overlay", "-o",
        f"lowerdir=/usr,upperdir={folder}/upper,workdir={folder}/work", "none", machine.path("usr"))
    for source, target in ((BIN, "usr/lib/yizhan-kiosk"), (Path(BIN).parent, Path(BIN).parent),
                           ("/etc/alternatives", "etc/alternatives"),
                           (speech_models.prepare_whisper("base"), "srv/model")):
        machine.path(str(target)).mkdir(parents=True, exist_ok=True)
        run("mount", "--bind", "-o", "ro", source, machine.path(str(target)))
    run("ln", "-sf", "../lib/yizhan-kiosk/yizhan-kiosk", machine.path("usr/bin"))
    for name, target in ((UNIT, "bin"), (f"{UNIT}.service", "lib/systemd/system"),
                         ("yizhan-kiosk.service", "lib/systemd/system"),
                         ("sysusers.conf", "lib/sysusers.d")):
        shutil.copy(ASSETS / "package/kiosk" / name, machine.path(f"usr/{target}"))
    machine.write("usr/bin/yizhan-kiosk-screen",  # The container has no screen.
                  '#!/bin/sh\n[ "$1" = --run ] || exit 0\nshift\nexec "$@" --no-screen unplugged\n')
    machine.path("usr/bin/yizhan-kiosk-screen").chmod(0o755)
    shutil.copytree(speech_models.RECOGNISER, machine.path("usr/share/yizhan-kiosk/recogniser"),
                    dirs_exist_ok=True)
    machine.write("etc/sysusers.d/udev.conf", "g render -\n")
    # Without a machine-id file, systemd would enable every unit.
    machine.write("etc/machine-id", "")
    machine.write("etc/yizhan/kiosk.conf", 'OPTIONS="--hub scan --printer none:"\n')
    subprocess.run([speech_models.prepare_python(), "-m", "pip", "download", "-q", "-d",
                    machine.path("srv/wheels"), "-r", ASSETS / "recogniser/requirements.txt"],
                   check=True)
    return machine


def find_process(machine, unit):
    pid = machine.run("systemctl", "show", "--value", "--property=MainPID", unit).strip()
    return f"/proc/{pid}"


def read_kiosk_command(machine):
    kiosk = find_process(machine, "yizhan-kiosk")
    return machine.run("cat", f"{kiosk}/cmdline", check=False).stdout


def check_confinement(machine):
    server = find_process(machine, UNIT)
    assert len(set(machine.run("readlink", f"{server}/ns/net", "/proc/1/ns/net").split())) == 2
    assert "Started" in machine.journal(UNIT)
    assert "今天" not in machine.run("journalctl", "--all")
    assert "TMPDIR=/run/yizhan-recogniser\0" in machine.run("cat", f"{server}/environ")
    assert machine.run("stat", "-fc", "%T", "/run/yizhan-recogniser") == "tmpfs\n"
    wait_until(lambda: not machine.run("find", "/run", "/tmp", "/var", "-name", "*.wav"),
               "the server to delete the sound")
    for user, group, status in (("yizhan-kiosk", "yizhan-kiosk", 0), ("65534", "65534", 1)):
        done = machine.run("setpriv", "--reuid", user, "--regid", group, "--clear-groups",
                           "test", "-w", "/run/yizhan-recogniser/socket", check=False)
        assert done.returncode == status, done


def check(machine):
    print(machine.run(UNIT, "--install", "--model", "/srv/model",
                      env={"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": "/srv/wheels", "PIP_QUIET": "1",
                           "PIP_COMPILE": "0"}), flush=True)
    check_confinement(machine)

    machine.run("systemctl", "stop", UNIT)
    assert "not running" in machine.run(UNIT, "--check", check=False).stderr
    machine.run("systemctl", "start", "yizhan-kiosk")
    assert OPTION in read_kiosk_command(machine)
    assert "Heard: 今天" in machine.run(UNIT, "--check")

    machine.run(UNIT, "--remove")
    assert not machine.path("opt/yizhan-recogniser").exists()
    wait_until(lambda: "--hub" in (line := read_kiosk_command(machine)) and OPTION not in line,
               "the kiosk to start without the recogniser")


def main():
    machine = make_machine(roots.enter())
    machine.boot()
    try:
        machine.run("systemctl", "is-system-running", "--wait", check=False)
        check(machine)
    finally:
        machine.tell()


if __name__ == "__main__":
    main()
