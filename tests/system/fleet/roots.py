"""Fresh root folders of Debian, from where this machine takes its own packages, and the namespaces
in which they live: mounts, processes and what is written end with the test, whatever becomes of it."""

import ctypes
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / "assets/package"))

import root_folder  # noqa: E402

SUITE = "bookworm"
CGROUPS = pathlib.Path("/sys/fs/cgroup")
LIMIT_S = int(os.environ.get("YIZHAN_FLEET_LIMIT_S", 1200))
ENV = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": "/root",
       "DEBIAN_FRONTEND": "noninteractive"}
CLONE_NEWNET = 0x40000000
libc = ctypes.CDLL(None, use_errno=True)

_MARK = "YIZHAN_FLEET_FOLDER"
_TAR = ("tar", "--numeric-owner", "--acls", "--xattrs", "--xattrs-include=*")


def run(*command, check=True, env=None, given=None):
    """What it printed; with check=False the whole result."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                          input=given or "", env={**ENV, **(env or {})}, timeout=LIMIT_S, check=False)
    if check and done.returncode != 0:
        raise AssertionError("%s: status %d\n%s%s" % (" ".join(done.args), done.returncode,
                                                      done.stdout[-3000:], done.stderr[-3000:]))
    return done.stdout if check else done


def _own_cgroup():
    """This process's folder in the unified hierarchy, wherever that is mounted."""
    top = run("findmnt", "-n", "-t", "cgroup2", "-o", "TARGET").split()[0]
    lines = pathlib.Path("/proc/self/cgroup").read_text(encoding="utf-8").splitlines()
    return pathlib.Path(top + next(line[3:] for line in lines if line.startswith("0::")))


def enter():
    """Starts the program again as root in namespaces of its own; there it gives a folder in memory."""
    if _MARK in os.environ:
        folder = pathlib.Path(os.environ[_MARK])
        run("mount", "-t", "tmpfs", "-o", "mode=755", "none", folder)
        # systemd in the boxes sees the unified hierarchy alone, and only the test's part of it.
        run("mount", "-t", "tmpfs", "none", CGROUPS)
        run("mount", "-t", "cgroup2", "none", CGROUPS)
        return folder
    again = [sys.executable, "-B", *sys.argv]
    if os.geteuid() != 0:
        if not shutil.which("sudo"):
            sys.exit("the fleet's machines take root: run it as root, or install sudo")
        os.execvp("sudo", ["sudo", "--preserve-env=http_proxy,https_proxy,YIZHAN_FLEET_LIMIT_S",
                           "env", "PYTHONPATH=" + os.environ.get("PYTHONPATH", ""), *again])
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("ended by a signal"))
    with tempfile.TemporaryDirectory(prefix="yz-fleet-") as folder:
        cgroup = _own_cgroup() / os.path.basename(folder)
        cgroup.mkdir()

        def begin():
            (cgroup / "cgroup.procs").write_text("0")
            libc.prctl(1, signal.SIGKILL)  # dies with its parent
        try:
            status = subprocess.run(
                ["unshare", "--mount", "--cgroup", "--pid", "--kill-child", "--mount-proc", *again],
                env={**os.environ, _MARK: folder}, preexec_fn=begin, timeout=LIMIT_S,
                check=False).returncode
        finally:
            run("timeout", 30, "sh", "-c", 'while grep -q "populated 1" "$0"; do sleep 0.1; done',
                cgroup / "cgroup.events")
            run("find", cgroup, "-depth", "-type", "d", "-delete")
    sys.exit(status)


def leave_network():
    """From here on nothing reaches further than the test's own switch."""
    if libc.unshare(CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "no network namespace")


def suite_of(package):
    """The release of Debian that it was built for."""
    return re.search(r'here" != "(\w+)"', run("dpkg-deb", "--info", package, "preinst"))[1]


def apt(root, *arguments):
    """In a root folder that is not booted, as somebody makes a disk image."""
    with root_folder.without_services(root):
        run("unshare", "--mount", "--mount-proc=%s/proc" % root, "chroot", root,
            "apt-get", "-q", "-y", "--no-install-recommends", *arguments, env=root_folder.proxies())


def make_bare(root, packages):
    """Debian with systemd and nothing else; the packages lie in /srv."""
    run("debootstrap", "--variant=minbase", "--include=systemd-sysv,dbus",
        suite_of(packages["yizhan-hub"]), root, root_folder.mirror(), env=root_folder.proxies())
    root_folder.share_name_lookup(root)
    (root / "etc/machine-id").write_text("")
    for name, path in packages.items():
        shutil.copy(path, root / "srv" / (name + ".deb"))
    apt(root, "-o", "Acquire::Languages=none", "update")


def make(folder, packages, archive):
    """Packs a bare one that has fetched what both packages need, and a terminal's disk image."""
    bare, image = folder / "bare", folder / "image"
    make_bare(bare, packages)
    apt(bare, "install", "--download-only", "/srv/yizhan-hub.deb", "/srv/yizhan-kiosk.deb")
    run("cp", "-a", bare, image)
    apt(image, "install", "/srv/yizhan-kiosk.deb")
    run(*_TAR, "--create", "--file", archive, "--directory", folder, bare.name, image.name)


def unpack(archive, folder):
    """Returns the two root folders that make has packed."""
    run(*_TAR, "--extract", "--file", archive, "--directory", folder)
    return folder / "bare", folder / "image"
