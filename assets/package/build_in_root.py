"""Builds the packages for another release of Debian or another processor, for ./yizhan package.

The build runs in a root folder of that release, which is kept in build/roots for the next time.
The other processor's libraries are installed only there. The programs that the build compiles and
then runs are started through qemu-user by name, so the kernel needs no binfmt handler.
"""

import argparse
import fcntl
import os
import shlex
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import root_folder
from root_folder import SUITES, Failure, output_of

CHECKOUT = Path(__file__).resolve().parents[2]
# The paths of the source and of the build folder, as seen inside the Debian root folder (the
# chroot).
SOURCE, BUILD = "/usr/src/yizhan", "/usr/src/yizhan-build"
# The launcher ./yizhan has fetched this CMake, because Debian's is too old.
CMAKE, CPACK = SOURCE + "/build/tools/bin/cmake", SOURCE + "/build/tools/bin/cpack"
PROCESSORS = {"amd64": "x86_64", "arm64": "aarch64"}
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": "/root",
               "DEBIAN_FRONTEND": "noninteractive"}


@dataclass
class Target:
    release: str
    arch: str
    is_cross: bool

    @property
    def name(self) -> str:
        return f"debian{self.release}-{self.arch}"

    @property
    def folder(self) -> Path:
        return CHECKOUT / "build/roots" / self.name

    @property
    def root(self) -> Path:
        return self.folder / "root"

    @property
    def packages(self) -> Path:
        return CHECKOUT / "build" / ("packages-" + self.name)


def run_as_root(target: Target, what: str, *command: str | Path) -> None:
    """Runs one command of the package build in mount and PID namespaces of its own, so that no
    mount and no process outlives it."""
    log = target.folder / "log"
    print(f"yizhan: {what} for {target.name}", file=sys.stderr, flush=True)
    settings = {**ENVIRONMENT, **root_folder.proxies()}
    if "SOURCE_DATE_EPOCH" in os.environ:
        settings["SOURCE_DATE_EPOCH"] = os.environ["SOURCE_DATE_EPOCH"]
    with log.open("w", encoding="utf-8") as file:
        done = subprocess.run(
            ["unshare", "--mount", "--pid", "--kill-child", "--mount-proc", *command], env=settings,
            stdin=subprocess.DEVNULL, stdout=file, stderr=file, umask=0o022, check=False)
    if done.returncode != 0:
        lines = log.read_text(encoding="utf-8", errors="replace").splitlines()
        print(*lines[-40:], sep="\n", file=sys.stderr)
        raise Failure(f"{what} failed; the whole output is in {log}")


def shared_folders() -> dict[str, Path]:
    """Returns the host's folders that the build may read, keyed by their path inside the chroot."""
    folders = {SOURCE: CHECKOUT}
    if (CHECKOUT / ".git").is_file():  # a git worktree keeps its history in another folder
        history = output_of("git", "--git-dir", CHECKOUT / ".git", "rev-parse",
                            "--path-format=absolute", "--git-common-dir").strip()
        folders[history] = Path(history)
    return folders


def run_inside(target: Target, what: str, *commands: list[str]) -> None:
    steps = [["mount", "-t", "proc", "proc", f"{target.root}/proc"]]
    for place, folder in shared_folders().items():
        steps.append(["mount", "--mkdir", "--bind", "-o", "ro", str(folder),
                      f"{target.root}{place}"])
    steps += [["chroot", str(target.root), *command] for command in commands]
    run_as_root(target, what, "sh", "-c", " && ".join(map(shlex.join, steps)))


def make_root(target: Target) -> None:
    if target.root.exists():
        return
    unfinished = target.folder / "unfinished"
    shutil.rmtree(unfinished, ignore_errors=True)
    unfinished.mkdir()
    # debootstrap cannot take a path with a space, so the folder is bind-mounted at /mnt for it.
    steps = [["mount", "--bind", str(unfinished), "/mnt"],
             ["debootstrap", "--variant=minbase", SUITES[target.release], "/mnt",
              root_folder.mirror()]]
    run_as_root(target, "making the root folder", "sh", "-c", " && ".join(map(shlex.join, steps)))
    unfinished.rename(target.root)


def packages_for(target: Target, needs: list[str]) -> list[str]:
    """Returns the Debian packages to install. In a cross build, the libraries must be for the
    target's processor, and the tools for this machine's."""
    if not target.is_cross:
        return needs
    libraries = [name for name in needs
                 if name.endswith("-dev") or (name.startswith("lib") and not name.endswith("-bin"))]
    return ([name for name in needs if name not in libraries]
            + [f"{name}:{target.arch}" for name in (*libraries, "pkgconf")]
            + ["crossbuild-essential-" + target.arch, "qemu-user"])


def install(target: Target, needs: list[str]) -> None:
    wanted, record = packages_for(target, needs), target.folder / "installed"
    if record.exists() and record.read_text(encoding="utf-8").split() == wanted:
        return
    apt = ["apt-get", "-q", "-y", "--no-install-recommends", "-o", "Acquire::Languages=none",
           "-o", "Dpkg::Options::=--force-unsafe-io"]
    root_folder.share_name_lookup(target.root)
    (target.root / "etc/apt/sources.list.d/security.list").write_text(
        root_folder.security_source(SUITES[target.release]) + "\n", encoding="utf-8")
    # The old build folder is removed, because it may be configured for another compiler.
    shutil.rmtree(f"{target.root}{BUILD}", ignore_errors=True)
    with root_folder.without_services(target.root):
        run_inside(target, "installing the compiler and the libraries",
                   ["dpkg", "--add-architecture", target.arch],
                   ["dpkg", "--configure", "--pending"],
                   [*apt, "update"], [*apt, "install", *wanted], [*apt, "clean"])
    record.write_text("\n".join(wanted) + "\n", encoding="utf-8")


def cross_options(target: Target) -> list[str]:
    processor = PROCESSORS[target.arch]
    triplet = processor + "-linux-gnu"
    return ["-DCMAKE_SYSTEM_NAME=Linux", f"-DCMAKE_SYSTEM_PROCESSOR={processor}",
            f"-DCMAKE_C_COMPILER_TARGET={triplet}", f"-DCMAKE_CXX_COMPILER={triplet}-g++",
            f"-DPKG_CONFIG_EXECUTABLE=/usr/bin/{triplet}-pkg-config",
            f"-DCMAKE_CROSSCOMPILING_EMULATOR=/usr/bin/qemu-{processor}",
            f"-DCPACK_DEBIAN_PACKAGE_ARCHITECTURE={target.arch}"]


def build(target: Target) -> list[Path]:
    made = BUILD + "/packages"
    run_inside(target, "building the programs",
               [CMAKE, "-S", SOURCE, "-B", BUILD, "-G", "Ninja",
                "-DCMAKE_BUILD_TYPE=RelWithDebInfo", "-DCMAKE_C_COMPILER=clang-22",
                *(cross_options(target) if target.is_cross else [])],
               ["ninja", "-C", BUILD])
    run_inside(target, "making the packages", ["rm", "-rf", made],
               [CPACK, "--config", BUILD + "/CPackConfig.cmake", "-B", made])
    for old in (*target.packages.glob("*.deb"), *target.packages.glob("*.update"),
                *target.packages.glob("yizhan-symbols_*")):
        old.unlink()
    return [Path(shutil.copy(package, target.packages))
            for package in sorted(Path(f"{target.root}{made}").glob("yizhan-*"))]


def read_arguments() -> tuple[Target, list[str]]:
    own_arch = output_of("dpkg", "--print-architecture").strip()
    own_release = next((number for number in SUITES if SUITES[number] == root_folder.own_suite()),
                       None)
    parser = argparse.ArgumentParser(prog="./yizhan package", allow_abbrev=False)
    parser.add_argument("--arch", choices=PROCESSORS, default=own_arch,
                        required=own_arch not in PROCESSORS,
                        help="the processor (default: this one)")
    parser.add_argument("--debian", choices=SUITES, default=own_release,
                        required=own_release is None,
                        help="the release of Debian (default: this one)")
    # the Debian packages that the build needs, as listed by ./yizhan
    parser.add_argument("--needs", required=True, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    return Target(arguments.debian, arguments.arch,
                  arguments.arch != own_arch), arguments.needs.split()


def main() -> None:
    target, needs = read_arguments()
    # The folders are created before sudo runs, so that they belong to the user.
    for folder in (target.folder, target.packages):
        folder.mkdir(parents=True, exist_ok=True)
    if os.geteuid() != 0:
        if not shutil.which("sudo"):
            raise Failure("a root folder needs root; run this as root, or install sudo")
        os.execvp("sudo", ["sudo", "--preserve-env=http_proxy,https_proxy,SOURCE_DATE_EPOCH",
                           sys.executable, "-B", *sys.argv])
    with (target.folder / "lock").open("w", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Failure(f"another build for {target.name} is running; wait for it") from None
        make_root(target)
        install(target, needs)
        owner = target.packages.stat()
        for package in build(target):
            os.chown(package, owner.st_uid, owner.st_gid)
            print(package)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"yizhan: {failure}")
    except KeyboardInterrupt:
        sys.exit(130)
