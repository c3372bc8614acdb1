"""Makes the disk image of a kiosk for x86 machines, for ./yizhan image.

mmdebstrap fills a root folder from this machine's Debian mirror. The file systems are then made
from folders, so the build needs no loop device. The files in image/ are the image's own.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.parse
import uuid
from pathlib import Path

import root_folder
from image import settings
from root_folder import Failure, output_of

HERE = Path(__file__).resolve().parent
OWN_FILES = HERE / "image"
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": "/root",
               "DEBIAN_FRONTEND": "noninteractive"}
APT = ("apt-get", "-q", "-y", "--no-install-recommends", "-o", "Acquire::Languages=none",
       "-o", "Dpkg::Options::=--force-unsafe-io")
BASE = ("systemd-sysv udev dbus kmod initramfs-tools zstd e2fsprogs fdisk mtools iproute2 tzdata "
        "systemd-timesyncd unattended-upgrades ca-certificates python3 alsa-utils network-manager "
        "wpasupplicant wireless-regdb").split()
# The firmware packages are chosen by an apt pattern, because each release of Debian divides the
# firmware differently.
FIRMWARE = ('?name("^((intel|amd64)-microcode|firmware-(linux-free|misc-nonfree|amd-graphics|'
            "intel-graphics|intel-sound|sof-signed|iwlwifi|realtek|atheros|brcm80211|libertas|"
            'mediatek))$")')
# Debian 12's usual kernel has no driver for Intel's N150 or the RTL8852BE, so the image gets a
# newer kernel from the security updates. Mesa can stay old, because the kiosk's unit draws without
# OpenGL.
NEWER_KERNELS = {"bookworm": "linux-image-6.12-amd64"}
# Debian's signed boot loaders, by their name on the EFI partition.
LOADERS = {"BOOTX64.EFI": "usr/lib/shim/shimx64.efi.signed",
           "grubx64.efi": "usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed"}
LOADER_PACKAGES = ("shim-signed", "grub-efi-amd64-signed")
PLACES = {"settings.py": "usr/local/lib/yizhan-image/settings.py",
          "upkeep.py": "usr/local/lib/yizhan-image/upkeep.py",
          "apt.conf": "etc/apt/apt.conf.d/52yizhan-image",
          "apt-daily-upgrade.conf": "etc/systemd/system/apt-daily-upgrade.timer.d/yizhan.conf",
          "initramfs-hook": "etc/initramfs-tools/hooks/yizhan-image"}
UNITS = ("yizhan-image-prepare.service", "yizhan-image-report.service",
         "yizhan-image-restart.service", "yizhan-image-restart.timer")
LOGINS = ("getty@.service", "serial-getty@.service", "console-getty.service", "autovt@.service",
          "getty-static.service", "debug-shell.service")
MIB = 1 << 20
FAT_MIB, SPARE_MIB = 64, 400


class Build:
    """One build of the image: a working folder that holds the image's root folder, and the log of
    the commands that fill it."""

    def __init__(self, folder: Path, log: Path) -> None:
        self.folder, self.root, self.log = folder, folder / "root", log

    def run(self, *command: str | Path, given: str = "") -> None:
        """Runs a command in its own namespaces, so that no mount and no process outlives it."""
        with self.log.open("a", encoding="utf-8") as file:
            done = subprocess.run(
                ["unshare", "--mount", "--pid", "--kill-child", "--mount-proc", *command],
                env={**ENVIRONMENT, **root_folder.proxies()}, input=given, text=True, stdout=file,
                stderr=file, check=False)
        if done.returncode != 0:
            lines = self.log.read_text(encoding="utf-8", errors="replace").splitlines()
            print(*lines[-30:], sep="\n", file=sys.stderr)
            raise Failure(f"making the image failed; the whole output is in {self.log}")

    def run_inside(self, *command: str) -> None:
        with root_folder.without_services(self.root):
            self.run("sh", "-c", 'mount -t proc proc "$0/proc" && chroot "$0" "$@"', self.root,
                     *command)

    def write(self, name: str, text: str) -> None:
        settings.write_file(self.root / name, text)


def say(text: str) -> None:
    print("yizhan:", text, file=sys.stderr, flush=True)


def suite_of(package: Path) -> str:
    """Returns the Debian suite, such as bookworm, for which the kiosk package was built. Raises
    Failure for a package that could not take the hub's updates on this image."""
    done = subprocess.run(["dpkg-deb", "--show", "--showformat=${Yizhan-Platform}", package],
                          capture_output=True, text=True, check=False)
    suite, _, arch = done.stdout.partition("-")
    if suite not in root_folder.SUITES.values() or arch != "amd64":
        raise Failure(f"{package} is not an ordinary kiosk package for amd64 with a key for "
                      "updates; make one with ./yizhan package")
    return suite


def public_mirror(own: str) -> str:
    """Returns the Debian mirror that the image will use. This machine's mirror may be private or
    have a password, so it is accepted only if it is one of Debian's own."""
    address = urllib.parse.urlsplit(own)
    if not (address.hostname or "").endswith(".debian.org") or address.username:
        raise Failure("this machine's Debian mirror is not one of Debian's public ones. Say where "
                      "kiosks get security updates: --set MIRROR=URL, or --set MIRROR=none")
    return own.rstrip("/")


def make_settings(given: list[str]) -> str:
    """Returns the text of the settings file."""
    values, faults = settings.parse("\n".join(given))
    if faults:
        raise Failure("--set: " + "; ".join(faults))
    if values.get("ROTATE", "none") not in settings.ROTATIONS:
        raise Failure("--set: ROTATE must be one of " + ", ".join(settings.ROTATIONS))
    if "MIRROR" not in values:
        values["MIRROR"] = public_mirror(root_folder.mirror())
    lines = (OWN_FILES / settings.FILE).read_text(encoding="utf-8").splitlines()
    return "".join(f"{line}{values.get(line.removesuffix('='), '')}\r\n" for line in lines)


def build_sources(suite: str) -> list[str]:
    sources = [f"deb {root_folder.mirror()} {suite} {settings.COMPONENTS}"]
    security = output_of("apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI)",
                         f"Release: {root_folder.own_suite()}-security").split()
    if security and "://" in security[0]:
        return [*sources, f"deb {security[0]} {suite}-security {settings.COMPONENTS}"]
    say("this machine has no source of security updates, so the image starts without them")
    return sources


def install_debian(build: Build, suite: str) -> None:
    say(f"installing Debian {suite}")
    build.run("mmdebstrap", "--mode=root", "--variant=minbase", "--include=" + ",".join(BASE),
              "--skip=cleanup/apt/lists", suite, build.root, *build_sources(suite))
    root_folder.share_name_lookup(build.root)
    build.run_inside(*APT, "install", FIRMWARE)


def install_kiosk(build: Build, package: Path) -> None:
    say("installing " + package.name)
    shutil.copy(package, build.root / "tmp/kiosk.deb")
    build.run_inside(*APT, "install", "/tmp/kiosk.deb")
    build.run_inside("yizhan-kiosk-check", "--close", "--without-ssh")


def add_own_files(build: Build) -> None:
    for name, place in {**PLACES, **{unit: "etc/systemd/system/" + unit for unit in UNITS}}.items():
        build.write(place, (OWN_FILES / name).read_text(encoding="utf-8"))
    (build.root / PLACES["initramfs-hook"]).chmod(0o755)
    build.write("etc/initramfs-tools/conf.d/yizhan", "MODULES=most\nRESUME=none\nFSTYPE=ext4\n")
    build.write("etc/fstab", "# The boot loader names the root partition.\n")
    build.run_inside("systemctl", "enable", "NetworkManager.service", *UNITS)
    build.run_inside("systemctl", "mask", *LOGINS, "NetworkManager-wait-online.service",
                     "e2scrub_reap.service", "e2scrub_all.timer")
    build.run_inside("ln", "-sf", "/usr/share/zoneinfo/Asia/Shanghai", "/etc/localtime")


def choose_kernel(build: Build, suite: str) -> str:
    if newer := NEWER_KERNELS.get(suite):
        if newer in output_of("chroot", build.root, "apt-cache", "pkgnames", newer).split():
            return newer
        say(f"this machine's sources lack {newer}, so the image will not work on recent PCs; "
            f"add {suite}-security to them")
    return "linux-image-amd64"


def install_kernel(build: Build, suite: str) -> None:
    """Installs the kernel and the boot loaders. The loaders' packages are only unpacked, because
    installing them would set up the firmware of the build machine."""
    say("installing the kernel and the boot loader")
    build.run_inside(*APT, "install", choose_kernel(build, suite))
    build.run_inside("env", "--chdir=/tmp", *APT, "download", *LOADER_PACKAGES)
    for name in LOADER_PACKAGES:
        build.run("dpkg-deb", "--extract", *build.root.glob(f"tmp/{name}_*.deb"),
                  build.folder / "loaders")
        build.write(f"usr/local/share/doc/{name}/copyright", (
            build.folder / "loaders/usr/share/doc" / name / "copyright").read_text("utf-8"))


def forget_builder(build: Build, text: str) -> None:
    """Removes the build machine's traces from the image, such as its apt mirror and host name, and
    every file that each kiosk must generate for itself."""
    build.run_inside("sh", "-c", "rm -rf /tmp/* /run/* /var/lib/apt/lists/* /var/cache/apt/*.bin "
                     "/var/cache/apt/archives/*.deb /var/log/apt/* /var/log/*.log /etc/resolv.conf "
                     "/etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/dbus/machine-id "
                     "/etc/apt/apt.conf.d/99mmdebstrap /var/lib/systemd/random-seed")
    build.write("etc/machine-id", "")
    build.write("etc/hostname", "yizhan\n")
    build.write("etc/hosts", "127.0.0.1 localhost\n::1 localhost\n")
    build.write(settings.STORED, text)
    build.write(settings.BOOT_COUNT, settings.NO_FAILED_BOOTS)


def make_fat(build: Build, label: str, files: dict[str, bytes]) -> Path:
    tree, part = build.folder / label, build.folder / (label + ".fat")
    for name, content in files.items():
        (tree / name).parent.mkdir(parents=True, exist_ok=True)
        (tree / name).write_bytes(content)
    build.run("mkfs.fat", "-C", "-F", "32", "-n", label, part, str(FAT_MIB * 1024))
    build.run("mcopy", "-s", "-i", part, *tree.iterdir(), "::")
    return part


def make_disk(build: Build, text: str, disk: Path) -> None:
    """Writes the disk image. Windows hides an EFI partition, so the settings file gets an ordinary
    partition, which comes first."""
    say("writing the disk")
    loader = {"EFI/BOOT/" + name: (build.folder / "loaders" / place).read_bytes()
              for name, place in LOADERS.items()}
    loader["EFI/debian/grub.cfg"] = (OWN_FILES / "grub.cfg").read_bytes()
    parts = [make_fat(build, "YIZHAN", {settings.FILE: text.encode("utf-8-sig")}),
             make_fat(build, "EFI", loader)]
    used_mib = int(output_of("du", "--summarize", "--block-size=1M", build.root).split()[0])
    root_start, root_mib = 1 + 2 * FAT_MIB, used_mib * 11 // 10 + SPARE_MIB
    with disk.open("wb") as file:
        for number, part in enumerate(parts):
            file.seek((1 + number * FAT_MIB) * MIB)
            file.write(part.read_bytes())
        file.truncate((root_start + root_mib + 1) * MIB)
    build.run("sfdisk", "--no-tell-kernel", "--wipe-partitions=never", disk, given=(
        f"label: gpt\nstart=1MiB, size={FAT_MIB}MiB, type=EBD0A0A2-B9E5-4433-87C0-68B6B72699C7\n"
        f"size={FAT_MIB}MiB, type=uefi\n"
        f"size={root_mib}MiB, type=linux, uuid={settings.NEW_MARK}{str(uuid.uuid4())[8:]}\n"))
    build.run("mkfs.ext4", "-q", "-F", "-L", "yizhan", "-e", "panic", "-J", "size=64", "-E",
              f"offset={root_start * MIB},nodiscard", "-d", build.root, disk, f"{root_mib}M")


def make_image(package: Path, text: str, output: Path) -> None:
    suite, log = suite_of(package), output.with_suffix(".log")
    log.write_text("", encoding="utf-8")
    owner = output.parent.stat()
    os.chown(log, owner.st_uid, owner.st_gid)
    with tempfile.TemporaryDirectory(prefix="unfinished-", dir=output.parent) as folder:
        build, disk = Build(Path(folder), log), Path(folder, "disk")
        install_debian(build, suite)
        install_kiosk(build, package)
        add_own_files(build)
        install_kernel(build, suite)
        forget_builder(build, text)
        make_disk(build, text, disk)
        os.chown(disk, owner.st_uid, owner.st_gid)
        disk.replace(output)


def main() -> None:
    parser = argparse.ArgumentParser(prog="./yizhan image", allow_abbrev=False)
    parser.add_argument("--package", type=Path, metavar="DEB",
                        help="the kiosk's package (default: build it as ./yizhan package does)")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE",
                        help=f"a line of {settings.FILE}: " + ", ".join(settings.PATTERNS))
    parser.add_argument("--output", type=Path, metavar="FILE",
                        default=HERE.parents[1] / "build/image/yizhan-kiosk.img",
                        help="the image (default: build/image/yizhan-kiosk.img)")
    parser.add_argument("--check", action="store_true", help="only check these options")
    arguments = parser.parse_args()
    text, output = make_settings(arguments.set), arguments.output.resolve()
    if output.exists() and not output.is_file():
        raise Failure(f"{output} is not a file; make the image first, then write it to the disk")
    if output_of("dpkg", "--print-architecture").strip() != "amd64":
        raise Failure("an image can be made only on an x86-64 machine")
    if arguments.check:
        return
    if arguments.package is None:
        parser.error("--package is missing")
    # created before sudo runs, so that the folder belongs to the user
    output.parent.mkdir(parents=True, exist_ok=True)
    if os.geteuid() != 0:
        if not shutil.which("sudo"):
            raise Failure("an image needs root; run this as root, or install sudo")
        os.execvp("sudo", ["sudo", "--preserve-env=http_proxy,https_proxy", sys.executable, "-B",
                           *sys.argv])
    os.umask(0o022)
    make_image(arguments.package.resolve(), text, output)
    say("kiosks get Debian's security updates from: " + settings.parse(text)[0]["MIRROR"])
    print(output)


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError) as failure:
        sys.exit(f"yizhan: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)
