"""Debian 11 as a board is sold with it: systemd, Xorg, and /lib apart from /usr/lib.

The root folder is made once, and is kept in build/roots. All of this runs after roots.enter().
"""

import fcntl
import pathlib
import shutil
import subprocess
import sys

import places
import root_folder
import roots
from debian_archive import Archive

APT = ("apt-get", "-q", "-y", "--no-install-recommends", "-o", "Acquire::Languages=none",
       "-o", "Dpkg::Options::=--force-unsafe-io")
# A binfmt_misc rule that matches the ELF header of an arm64 program. With the flag F, the kernel
# opens the emulator as soon as the rule is registered.
HANDLER = (r":arm64:M::\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x02\x00\xb7\x00"
           r":\xff\xff\xff\xff\xff\xff\xff\x00\xff\xff\xff\xff\xff\xff\xff\xff\xfe\xff\xff\xff"
           r":%s:F")
REGISTER = ('mount -t binfmt_misc none "$0" && printf %s "$1" >"$0/register" && echo registered && '
            'read -r _')


def own_arch():
    return roots.run("dpkg", "--print-architecture").strip()


def package_in(folder):
    from make_images import newest_package
    return newest_package(folder, "yizhan-kiosk-self-contained").resolve()


class Emulation:
    """A user namespace in which arm64 programs run. From Linux 6.7 on, such a namespace has binfmt
    handlers of its own; an older kernel refuses the mount. The machine's handlers never change.
    The emulator is only unpacked, because installing it would register it for everybody."""

    def __init__(self, folder):
        for package in Archive(root_folder.own_suite(), own_arch(), folder / "apt").fetch(
                ["qemu-user-static"]):
            roots.run("dpkg-deb", "--extract", package, folder)
        (folder / "handlers").mkdir()
        self.holder = subprocess.Popen(
            ["unshare", "--user", "--mount", "sh", "-c", 'echo && read -r _ && exec sh -c "$@"',
             "-", REGISTER, folder / "handlers",
             HANDLER % (folder / "usr/bin/qemu-aarch64-static")],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.holder.stdout.readline()
        for name in ("uid_map", "gid_map"):
            pathlib.Path(f"/proc/{self.holder.pid}/{name}").write_text("0 0 65536")
        print(file=self.holder.stdin, flush=True)
        if self.holder.stdout.readline() != "registered\n":
            sys.exit("arm64 programs cannot be run in a namespace; that needs Linux 6.7 or later")
        self.inside = ["nsenter", "--user", "--target", str(self.holder.pid)]


class System:
    """A fresh copy of a Debian 11 root file system, in `folder`."""

    def __init__(self, arch, folder):
        self.arch, self.root = arch, folder / "debian11"
        self.emulation = Emulation(folder / "emulation") if arch != own_arch() else None
        self.inside = self.emulation.inside if self.emulation else []
        kept = places.ROOT / "build/roots" / f"debian11-{arch}"
        kept.mkdir(parents=True, exist_ok=True)
        with (kept / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if (kept / "root").exists():
                roots.run("cp", "-a", kept / "root", self.root)
                root_folder.share_name_lookup(self.root)
            else:
                self._make()
                shutil.rmtree(kept / "unfinished", ignore_errors=True)
                roots.run("cp", "-a", self.root, kept / "unfinished")
                (kept / "unfinished").rename(kept / "root")

    def _make(self):
        roots.run("debootstrap", "--foreign", "--arch", self.arch, "--variant=minbase",
                  "--no-merged-usr", "bullseye", self.root, root_folder.mirror(),
                  env=root_folder.proxies())
        # With container=lxc, debootstrap does not insist on making the device files again.
        self.run("env", "container=lxc", "/debootstrap/debootstrap", "--second-stage")
        self.path("/etc/apt/sources.list").write_text(f"deb {root_folder.mirror()} bullseye main\n")
        root_folder.share_name_lookup(self.root)
        self.apt("update")
        self.apt("install", "systemd-sysv", "xserver-xorg-video-dummy")
        self.apt("clean")
        self.path("/etc/machine-id").write_text("")

    def path(self, path):
        return self.root / str(path).lstrip("/")

    def run(self, *command, **options):
        return roots.run(*self.inside, "unshare", "--mount", "--pid", "--kill-child",
                         f"--mount-proc={self.root}/proc", "chroot", self.root, *command,
                         env=root_folder.proxies(), **options)

    def apt(self, *arguments, **options):
        with root_folder.without_services(self.root):
            return self.run(*APT, *arguments, **options)

    def install(self, package, **options):
        shutil.copy(package, self.path("/srv/next.deb"))
        try:
            return self.apt("install", "/srv/next.deb", **options)
        finally:
            self.path("/srv/next.deb").unlink()
