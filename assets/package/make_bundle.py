"""Makes the self-contained kiosk package, for systems whose libraries are older than Debian 12's.

Usage: make_bundle.py PACKAGE.deb

PACKAGE.deb is the kiosk's ordinary package for Debian 12. Its programs are not changed. They get
Debian's loader, libraries, fonts and data in a folder of their own, and the system's Xorg takes the
place of cage. The result is written beside it.
"""

import hashlib
import os
import re
import shutil
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from debian_archive import Archive
from root_folder import Failure
from sign_update import PACKAGE, read_field, run

SUITE = "bookworm"
SOURCES = Path(__file__).resolve().with_name("bundle")
HOME = Path("/usr/lib", PACKAGE)
# The bundled dynamic loader lies in the programs' folder, because they look for their files beside
# /proc/self/exe, which is the loader.
LOADER = HOME / "yizhan-kiosk-ld"
BUNDLED = HOME / "bundled"  # src/base/bundled.h looks for files here
DOCUMENTS = Path("/usr/share/doc", PACKAGE, "bundled")
TRIPLETS = {"amd64": "x86_64-linux-gnu", "arm64": "aarch64-linux-gnu"}
# The data files that are bundled in addition to the libraries and the fonts. {} stands for the
# folder of the libraries.
DATA = ("{}/gconv", "{}/espeak-ng-data", "{}/libpinyin/data", "{}/libime",
        "/usr/share/libime/sc.dict", "/usr/share/alsa",
        "/usr/share/tegaki/models/zinnia/handwriting-zh_CN.model")
# gcin-voice has recordings of two speakers, and the kiosk uses only one of them.
SYLLABLES = "usr/share/gcin-voice/ogg/*/3.ogg"
# Debian dependencies that match IS_BUNDLED are copied into the package, and those that match
# IS_REPLACED give way to XORG_NEEDS. Any other, such as the certificates, stays a dependency on the
# system.
IS_BUNDLED = re.compile(r"lib(?!pam-|nss-)|fonts-|tegaki-|gcin-voice")
IS_REPLACED = re.compile(r"(cage|xwayland|seatd|systemd)( |$)")
# The dependencies for running the kiosk under Xorg. The systemd units need version 243 for
# ExecCondition=, but a drop-in file makes them work with 241.
XORG_NEEDS = ("systemd (>= 241)", "xserver-xorg-core", "xserver-xorg-input-libinput",
              "x11-xserver-utils", "xauth")
ADDED = {"yizhan-kiosk-xorg.service": "/usr/lib/systemd/system",
         "self-contained.conf": "/usr/lib/systemd/system/yizhan-kiosk.service.d",
         "cage": f"{HOME}/xorg", "serve": f"{HOME}/xorg", "README": str(DOCUMENTS)}
# Phrases that identify a licence in a copyright file that is not machine-readable.
WORDINGS = {"MIT-style terms": "Permission is hereby granted, free of charge",
            "X11-style terms": "Permission to use, copy, modify",
            "BSD-style terms": "Redistribution and use in source and binary forms"}
STARTER = """#!/bin/sh
# Nothing here is inherited by the system's own programs; see {documents}/README.
export GCONV_PATH={libraries}/gconv ALSA_CONFIG_DIR={bundled}/usr/share/alsa
exec {loader} --library-path {libraries} --argv0 "$0" {program} "$@"
"""


def below(root: Path, path: str | Path) -> Path:
    return root / str(path).lstrip("/")


def is_elf(path: Path) -> bool:
    if path.is_symlink() or not path.is_file():
        return False
    with path.open("rb") as file:
        return file.read(4) == b"\x7fELF"


def read_dynamic(path: Path, tag: str) -> list[str]:
    return re.findall(rf"\({tag}\).*\[(.+)\]", run("readelf", "--dynamic", path).decode())


def split_dependencies(field: str) -> tuple[list[str], list[str]]:
    """Returns the names of the packages to bundle, and what the new package depends on."""
    entries = [entry.strip() for entry in field.split(",")]
    bundled = [entry.split()[0] for entry in entries if IS_BUNDLED.match(entry)]
    kept = [entry for entry in entries
            if not IS_BUNDLED.match(entry) and not IS_REPLACED.match(entry)]
    return sorted(set(bundled)), [*XORG_NEEDS, *kept]


def name_licences(text: str) -> str:
    """Returns the licences that a Debian copyright file names. The file covers the whole source
    package, including the parts that are not bundled."""
    names = re.findall(r"^Files:.*(?:\n(?!License:).+)*\nLicense: *(\S.*)", text, re.MULTILINE)
    if names:
        return "; ".join(sorted({name.strip() for name in names}))
    names = re.findall(r"/usr/share/common-licenses/([\w.-]*\w)", text)
    names += [name for name, words in WORDINGS.items() if words in " ".join(text.split())]
    named = f", which has {', '.join(sorted(set(names)))}" if names else ""
    return "see the copyright file" + named


@dataclass(frozen=True)
class Part:
    """One of Debian's packages, unpacked."""
    name: str
    version: str
    source: str
    source_version: str
    root: Path


def unpack_part(file: Path, folder: Path) -> Part:
    fields = "${Package} ${Version} ${source:Package} ${source:Version}"
    name, *rest = run("dpkg-deb", "--show", "--showformat", fields, file).decode().split()
    run("dpkg-deb", "--extract", file, folder / name)
    return Part(name, rest[0], rest[1], rest[2], folder / name)


class Bundle:
    """Copies files of Debian's packages into the package's tree, and remembers their origin."""

    def __init__(self, tree: Path, parts: list[Part], triplet: str) -> None:
        self.tree, self.parts, self.triplet = tree, {part.name: part for part in parts}, triplet
        self.libraries = below(BUNDLED, f"usr/lib/{triplet}")
        self.used: set[Part] = set()

    def copy(self, part: Part, source: Path, place: Path) -> None:
        target = below(self.tree, place)
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, target, symlinks=True)
        else:
            shutil.copy(source, target)
        self.used.add(part)

    def add_data(self, path: str) -> None:
        found = [part for part in self.parts.values() if below(part.root, path).exists()]
        if len(found) != 1:
            raise Failure(f"{len(found)} of the kiosk's dependencies have {path}; expected one")
        self.copy(found[0], below(found[0].root, path), below(BUNDLED, path))

    def add_syllables(self) -> None:
        part = self.parts.get("gcin-voice")
        if part is None:  # Older versions of the kiosk package do not depend on gcin-voice.
            return
        files = list(part.root.glob(SYLLABLES))
        if not files:
            raise Failure(f"{part.name} has no files /{SYLLABLES}")
        for file in files:
            self.copy(part, file, BUNDLED / file.relative_to(part.root))

    def add_fonts(self) -> None:
        faces = below(self.tree, HOME / "faces")
        text = faces.read_text(encoding="utf-8")
        for path in set(re.findall(r"^\w+ \d+ (/.+)", text, re.MULTILINE)):
            self.add_data(path)
        faces.write_text(re.sub(r"^(\w+ \d+ )/", rf"\1{BUNDLED}/", text, flags=re.MULTILINE),
                         encoding="utf-8")

    def list_libraries(self, part: Part) -> dict[str, Path]:
        """Returns the package's libraries by the names under which they are loaded."""
        patterns = ("*.so*", f"{self.triplet}/*.so*", f"{self.triplet}/pulseaudio/*.so")
        files = [path for top in ("lib", "usr/lib") for pattern in patterns
                 for path in (part.root / top).glob(pattern) if is_elf(path)]
        return {name: path for path in files for name in read_dynamic(path, "SONAME")}

    def add_libraries(self, programs: list[Path], dependencies: list[str]) -> None:
        """Copies the shared libraries into the bundle. Every library of a direct dependency is
        taken, because the kiosk loads some only at run time. That also brings libc6's empty stub
        libraries, which the system's name service (NSS) modules link against."""
        offered = {name: (part, path) for part in self.parts.values()
                   for name, path in self.list_libraries(part).items()}
        waiting = [name for name, (part, _) in offered.items() if part.name in dependencies]
        waiting += [name for program in programs for name in read_dynamic(program, "NEEDED")]
        done = set()
        while waiting:
            name = waiting.pop()
            if name in done:
                continue
            if name not in offered:
                raise Failure(f"none of the kiosk's dependencies has the library {name}")
            part, path = offered[name]
            if read_dynamic(path, "RPATH"):
                raise Failure(f"{name} has an RPATH, and would prefer the system's libraries")
            self.copy(part, path, LOADER if name.startswith("ld-linux") else self.libraries / name)
            waiting += read_dynamic(path, "NEEDED")
            done.add(name)

    def add_starter(self, program: Path) -> None:
        """Replaces a program's link in /usr/bin with a script that starts the program through the
        bundled dynamic loader."""
        link = self.tree / "usr/bin" / program.name
        if program.parent != below(self.tree, HOME) or not link.is_symlink():
            raise Failure(f"{program.name} is not in {HOME} with a link in /usr/bin")
        link.unlink()
        link.write_text(STARTER.format(documents=DOCUMENTS, libraries=self.libraries, loader=LOADER,
                                       bundled=BUNDLED, program=HOME / program.name),
                        encoding="utf-8")
        link.chmod(0o755)

    def read_copyright(self, part: Part) -> str:
        folder = part.root / "usr/share/doc" / part.name
        # the link leads to the documents of another package from the same source
        if folder.is_symlink():
            return self.read_copyright(self.parts[folder.readlink().name])
        return (folder / "copyright").read_text(encoding="utf-8", errors="surrogateescape")

    def add_licences(self) -> None:
        folder = below(self.tree, DOCUMENTS)
        lines = ["package\tversion\tsource\tsource version\tlicences"]
        for part in sorted(self.used, key=lambda part: part.name):
            text = self.read_copyright(part)
            (folder / f"{part.name}.copyright").write_text(text, "utf-8", "surrogateescape")
            lines.append("\t".join([part.name, part.version, part.source, part.source_version,
                                    name_licences(text)]))
        (folder / "packages.tsv").write_text("\n".join([*lines, ""]), "utf-8", "surrogateescape")


def add_own_files(tree: Path) -> None:
    for name, folder in ADDED.items():
        target = below(tree, folder) / name
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(SOURCES / name, target)
        target.chmod(0o755 if target.read_bytes().startswith(b"#!") else 0o644)


def accept_any_release(preinst: Path) -> None:
    text, count = re.subn(r"^here=.*?^fi\n\n", "", preinst.read_text(encoding="utf-8"),
                          flags=re.MULTILINE | re.DOTALL)
    if count != 1:
        raise Failure("preinst has no check of the release that could be taken out")
    preinst.write_text(text, encoding="utf-8")


def write_control(tree: Path, fields: dict[str, str]) -> None:
    files = sorted(path for path in (tree / "usr").rglob("*") if not path.is_symlink())
    (tree / "DEBIAN/md5sums").write_text("".join(
        f"{hashlib.md5(path.read_bytes()).hexdigest()}  {path.relative_to(tree)}\n"
        for path in files if path.is_file()), encoding="utf-8")
    fields = {**fields,
              "Installed-Size": str(sum(1 + path.stat().st_size // 1024 for path in files))}
    control = tree / "DEBIAN/control"
    kept = [line for line in control.read_text(encoding="utf-8").splitlines()
            if line and line.partition(":")[0] not in fields]
    kept = [line + ", self-contained" if line.startswith("Description:") else line for line in kept]
    added = [f"{name}: {value}" for name, value in fields.items()]
    control.write_text("\n".join([*kept, *added, ""]), encoding="utf-8")


def unpack_ordinary(package: Path, tree: Path) -> None:
    if read_field(package, "Package") != PACKAGE:
        raise Failure(f"{package} is not the package {PACKAGE}")
    run("dpkg-deb", "--raw-extract", package, tree)
    if f'here" != "{SUITE}"' not in (tree / "DEBIAN/preinst").read_text(encoding="utf-8"):
        raise Failure(f"{package} is not an ordinary package for Debian 12")
    if b"/bundled\0" not in below(tree, HOME / PACKAGE).read_bytes():
        raise Failure(f"{package} is of a release that cannot use bundled data")


def make_bundle(package: Path, folder: Path) -> Path:
    tree, arch = folder / "tree", read_field(package, "Architecture")
    unpack_ordinary(package, tree)
    dependencies, needs = split_dependencies(read_field(package, "Depends"))
    print("yizhan: fetching Debian's libraries, fonts and data", file=sys.stderr, flush=True)
    archive = Archive(SUITE, arch, folder / "apt")
    if not archive.has_security:
        print("yizhan: apt has no source of Debian's security updates on this machine, so the "
              "bundled libraries lack the latest of them", file=sys.stderr)
    bundle = Bundle(tree, [unpack_part(file, folder) for file in archive.fetch(dependencies)],
                    TRIPLETS[arch])
    programs = [path for path in (tree / "usr").rglob("*") if is_elf(path)]
    bundle.add_libraries(programs, dependencies)
    for program in programs:
        if program.suffix != ".so":
            bundle.add_starter(program)
    bundle.add_fonts()
    bundle.add_syllables()
    for path in DATA:
        bundle.add_data(path.format("/usr/lib/" + TRIPLETS[arch]))
    add_own_files(tree)
    bundle.add_licences()
    accept_any_release(tree / "DEBIAN/preinst")
    sources = sorted({f"{part.source} (= {part.source_version})" for part in bundle.used})
    write_control(tree, {"Depends": ", ".join(needs), "Built-Using": ", ".join(sources),
                         "Yizhan-Platform": f"self-contained-{arch}"})
    # The fastest compression is enough here, because signing packs the package again with xz.
    run("dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", tree, folder / "bundle.deb")
    return (folder / "bundle.deb").replace(
        package.with_name(f"{PACKAGE}-self-contained_{read_field(package, 'Version')}_{arch}.deb"))


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    os.umask(0o022)
    os.environ["LC_ALL"] = "C.UTF-8"
    package = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory(dir=package.parent) as folder:
        print(make_bundle(package, Path(folder)))


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError) as failure:
        sys.exit(f"yizhan: {failure}")
