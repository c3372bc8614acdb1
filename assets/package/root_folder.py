"""Helps to make Debian root folders (chroots) from the same package mirror that this machine
uses."""

import os
import platform
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

SUITES = {"12": "bookworm", "13": "trixie"}


class Failure(Exception):
    """An error whose text tells the user what failed, and what to do."""


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def own_suite() -> str:
    return platform.freedesktop_os_release().get("VERSION_CODENAME", "")


def mirror(ending: str = "") -> str:
    """Returns the address of Debian's main archive in this machine's apt settings, or with the
    ending "-security" that of its security archive."""
    suite = own_suite() + ending
    lines = output_of("apt-get", "indextargets", "--no-release-info", "--format",
                      "$(RELEASE) $(COMPONENT) $(REPO_URI)", "Identifier: Packages").splitlines()
    found = [line.split()[2] for line in lines if line.startswith(suite + " main ")]
    if not found:
        raise Failure(f"apt has no source of {suite} main on this machine; add Debian's archive")
    uri = next((uri for uri in found if uri.rstrip("/").endswith("/debian" + ending)),
               found[0])
    # the address names a file with a list of mirrors, as on Debian's cloud images
    if uri.startswith("mirror+file:"):
        words = Path(uri.removeprefix("mirror+file:")).read_text(encoding="utf-8").split()
        uri = next(word for word in words if "://" in word)
    return uri


def security_source(suite: str) -> str:
    """Returns apt's source line for the security archive. Debian 12 has the newer compiler that the
    build needs only in this archive."""
    return f"deb {mirror('-security')} {suite}-security main"


def proxies() -> dict[str, str]:
    """Returns apt's proxies as environment variables."""
    found = {}
    for scheme in ("http", "https"):
        told = output_of("apt-config", "dump", "--format", "%v%n", f"Acquire::{scheme}::Proxy")
        proxy = told.partition("\n")[0] or os.environ.get(scheme + "_proxy")
        if proxy:
            found[scheme + "_proxy"] = proxy
    return found


def share_name_lookup(root: Path) -> None:
    """Lets programs in the root folder find hosts as this machine does today."""
    for name in ("etc/hosts", "etc/resolv.conf"):
        if Path("/", name).exists():
            (root / name).unlink(missing_ok=True)
            shutil.copy(Path("/", name), root / name)


def share_certificates(root: Path) -> None:
    """Lets programs in the root folder trust this machine's locally installed certificate
    authorities, such as a proxy's."""
    folder = Path("usr/local/share/ca-certificates")
    if ("/" / folder).exists():
        shutil.copytree("/" / folder, root / folder, dirs_exist_ok=True)


@contextmanager
def without_services(root: Path) -> Iterator[None]:
    """Keeps packages that are installed inside this `with` block from starting their services."""
    rule = root / "usr/sbin/policy-rc.d"
    rule.write_text("#!/bin/sh\nexit 101\n", encoding="utf-8")
    rule.chmod(0o755)
    try:
        yield
    finally:
        rule.unlink()
