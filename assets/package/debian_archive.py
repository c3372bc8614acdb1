"""Downloads Debian's packages of any release and processor, without root and without installing."""

import subprocess
from collections.abc import Iterable
from pathlib import Path

import root_folder
from root_folder import Failure, output_of

KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


def list_sources(suite: str) -> list[str]:
    """Returns the addresses of Debian's main archive, and of the update archives that this machine
    uses itself."""
    found = {suite: root_folder.mirror()}
    listing = output_of("apt-get", "indextargets", "--no-release-info", "--format",
                        "$(RELEASE) $(COMPONENT) $(REPO_URI)", "Identifier: Packages")
    for line in listing.splitlines():
        for ending in ("-updates", "-security"):
            if line.startswith(f"{root_folder.own_suite()}{ending} main "):
                found.setdefault(suite + ending, line.split()[2])
    return [f"deb [signed-by={KEYRING}] {uri} {name} main" for name, uri in found.items()]


class Archive:
    """Runs apt against a Debian archive. apt keeps its state in a separate folder, so this
    machine's own packages are not involved."""

    def __init__(self, suite: str, arch: str, folder: Path) -> None:
        self.folder = folder
        for name in ("lists/partial", "archives/partial", "empty"):
            (folder / name).mkdir(parents=True)
        sources = list_sources(suite)
        self.has_security = any(f" {suite}-security " in line for line in sources)
        (folder / "sources.list").write_text("\n".join([*sources, ""]), encoding="utf-8")
        settings = {"APT::Architecture": arch, "APT::Architectures": arch, "Dir::State": folder,
                    "Dir::State::status": "/dev/null", "Dir::Cache": folder,
                    "Dir::Etc::SourceList": folder / "sources.list", "Acquire::Languages": "none",
                    "Dir::Etc::SourceParts": folder / "empty", "APT::Sandbox::User": "root",
                    "Dir::Etc::Preferences": "/dev/null",
                    "Dir::Etc::PreferencesParts": folder / "empty",
                    "APT::Default-Release": "", "APT::Update::Error-Mode": "any"}
        self.options = [f"-o{name}={value}" for name, value in settings.items()]
        self._run_apt("update")

    def _run_apt(self, *arguments: str | Path) -> None:
        done = subprocess.run(["apt-get", "-qq", *self.options, *arguments], text=True, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        if done.returncode != 0:
            raise Failure(f"apt-get {arguments[0]} failed: {done.stdout.strip()}")

    def fetch(self, packages: Iterable[str | Path]) -> list[Path]:
        """Downloads these packages and their dependencies, and returns the .deb files. A package
        that is given as a file is not among them."""
        self._run_apt("install", "--download-only", "--no-install-recommends", *packages)
        return sorted(self.folder.glob("archives/*.deb"))
