"""Builds the Containerfile with Buildah, without an engine or a registry. It needs root."""

import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "assets/package"))

import root_folder  # noqa: E402

BASE, IMAGE = "localhost/base", "localhost/yizhan"


class Store:
    """Images and containers in a folder of their own."""

    def __init__(self, folder):
        self.command = ["env", *("%s=%s" % one for one in root_folder.proxies().items()),
                        "TMPDIR=%s" % folder, "BUILDAH_ISOLATION=chroot", "buildah",
                        "--storage-driver", "vfs", "--root", "%s/root" % folder,
                        "--runroot", "%s/run" % folder]

    def ask(self, *arguments):
        return root_folder.output_of(*self.command, *arguments).strip()

    def build_missing_images(self):
        names = self.ask("images", "--format", "{{.Name}}").split()
        if BASE not in names:
            self._build_base()
        if IMAGE not in names:
            subprocess.run([*self.command, "build", "--pull-never", "--build-arg", "BASE=" + BASE,
                            "-t", IMAGE, "-f", "assets/demo/Containerfile", "."],
                           cwd=ROOT, check=True)

    def _build_base(self):
        """Builds a base image of Debian's variant minbase, which Debian's official image uses
        too."""
        container = self.ask("from", "scratch")
        root = pathlib.Path(self.ask("mount", container))
        subprocess.run(["mmdebstrap", "--mode=root", "--variant=minbase",
                        "--dpkgopt=force-unsafe-io", root_folder.own_suite(), root,
                        root_folder.mirror(), root_folder.security_source(root_folder.own_suite())],
                       stdin=subprocess.DEVNULL, check=True)
        root_folder.share_certificates(root)
        self.ask("commit", "--quiet", "--rm", container, BASE)
