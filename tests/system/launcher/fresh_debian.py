"""A minimal Debian in a folder, with an ordinary user who has sudo and a clone of the last commit.

It needs root. With YIZHAN_ROOTS=DIR, the folders are kept there, and a later run only updates the
clone.
"""

import os
import pathlib
import shlex
import subprocess
import sys
import tempfile

from paths import ROOT

sys.path.append(os.path.join(ROOT, "assets/package"))

import root_folder  # noqa: E402

USER = "reader"
CLONE = "/srv/yizhan"


def become_root(kept="YIZHAN_ROOTS"):
    if os.geteuid() != 0:
        os.execvp("sudo", [
            "sudo", "--preserve-env=http_proxy,https_proxy,YIZHAN_BIN,YIZHAN_SHOTS," + kept,
            "env", "PYTHONPATH=" + os.environ.get("PYTHONPATH", ""), sys.executable, "-B",
            *sys.argv])


class FreshDebian:
    def __init__(self, test, name, release):
        folder = (os.environ.get("YIZHAN_ROOTS")
                  or test.enterContext(tempfile.TemporaryDirectory(dir="/var/tmp")))
        self.root = pathlib.Path(folder, name)
        self.clone = self.root / CLONE.lstrip("/")
        if not self.clone.exists():
            self._install(root_folder.SUITES[release])
        test.enterContext(root_folder.without_services(self.root))
        git = ["git", "-c", "safe.directory=*", "-C", self.clone]
        subprocess.run(["git", "init", "--quiet", self.clone], check=True)
        subprocess.run([*git, "fetch", "--quiet", "--upload-pack",
                        "git -c safe.directory='*' upload-pack", ROOT, "HEAD"], check=True)
        subprocess.run([*git, "checkout", "--quiet", "FETCH_HEAD"], check=True)
        subprocess.run(["chroot", self.root, "chown", "-R", USER + ":", CLONE], check=True)

    def _install(self, suite):
        """Debian's official image uses the variant minbase too."""
        subprocess.run(["mmdebstrap", "--quiet", "--mode=root", "--variant=minbase",
                        "--include=sudo", "--dpkgopt=force-unsafe-io", suite, self.root,
                        root_folder.mirror(), root_folder.security_source(suite)],
                       stdin=subprocess.DEVNULL, check=True)
        root_folder.share_certificates(self.root)
        root_folder.share_name_lookup(self.root)
        (self.root / "etc/apt/apt.conf.d/proxies").write_text("".join(
            'Acquire::%s::Proxy "%s";\n' % (name.removesuffix("_proxy"), proxy)
            for name, proxy in root_folder.proxies().items()))
        subprocess.run(["chroot", self.root, "useradd", "--create-home", USER], check=True)
        (self.root / "etc/sudoers.d" / USER).write_text(USER + " ALL=(ALL) NOPASSWD: ALL\n")

    def enter(self, shared=()):
        """Returns a command prefix that runs a command as root in the fresh Debian's chroot, with
        this machine's `shared` folders mounted there. The mounts end with the command."""
        steps = [["mount", "-t", "proc", "proc", "%s/proc" % self.root],
                 ["mount", "--rbind", "/dev", "%s/dev" % self.root],
                 ["mount", "-t", "tmpfs", "tmpfs", "%s/dev/shm" % self.root],
                 *(["mount", "--mkdir", "--bind", one, "%s%s" % (self.root, one)]
                   for one in shared)]
        return ["unshare", "--mount", "sh", "-c",
                " && ".join(map(shlex.join, steps)) + ' && exec "$@"', "-",
                "chroot", str(self.root)]

    def as_user(self, line, env=()):
        """Returns a command that runs the shell command `line` as USER in the chroot, in its clone
        of the repository."""
        return [*self.enter(), "setpriv", "--reuid", USER, "--regid", USER, "--init-groups",
                "--reset-env", "env", "--chdir", CLONE, "LANG=C.UTF-8",
                *("%s=%s" % one for one in dict(env).items()), "bash", "-c", line]

    def run(self, line):
        subprocess.run(self.as_user(line), stdin=subprocess.DEVNULL, check=True)

    def list_packages(self):
        return root_folder.output_of("chroot", self.root, "dpkg-query", "-W", "-f",
                                     "${Package}\n").split()
