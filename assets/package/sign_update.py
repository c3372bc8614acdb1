"""Puts the technician's public key into a kiosk's package, and makes a signed update beside it.

Usage: sign_update.py PACKAGE.deb

The key is in the GnuPG folder $YIZHAN_UPDATE_KEY, or else in ~/.config/yizhan/update-key, where it
is made on first use. src/features/updates/update_file.h describes the update.
"""

import email.utils
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from root_folder import Failure

PACKAGE = "yizhan-kiosk"
KEYRING = "usr/share/keyrings/yizhan-kiosk-updates.gpg"
# The creation time given to the signing key and to its signatures. It lies in the past, because a
# kiosk whose clock is far behind would reject a key or signature from its future.
KEY_TIME = "20200101T000000!"


def run(*command: str | Path, given: bytes = b"") -> bytes:
    done = subprocess.run(command, input=given, capture_output=True, check=False)
    if done.returncode != 0:
        raise Failure(f"{command[0]} failed: {done.stderr.decode(errors='replace').strip()}")
    return done.stdout


def run_gpg(key: Path, *arguments: str, given: bytes = b"") -> bytes:
    try:
        return run("gpg", "--homedir", key, "--batch", *arguments, given=given)
    finally:
        run("gpgconf", "--homedir", key, "--kill", "gpg-agent")


def make_key(key: Path) -> None:
    key.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=key.parent) as folder:
        run_gpg(Path(folder), "--faked-system-time", KEY_TIME, "--passphrase", "",
                "--quick-generate-key", "Yizhan kiosk updates", "ed25519", "sign", "never")
        os.rename(folder, key)


def find_key() -> Path:
    if named := os.environ.get("YIZHAN_UPDATE_KEY"):
        if not Path(named).is_dir():
            raise Failure(f"YIZHAN_UPDATE_KEY names {named}, which is not a folder")
        return Path(named)
    key = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "yizhan/update-key")
    if not key.exists():
        make_key(key)
        print(f"yizhan: a new key for signing updates is in {key}. Keep a copy, but not on the "
              "hub. Kiosks that were installed with another key refuse these updates.",
              file=sys.stderr)
    return key


def describe_key(key: Path) -> tuple[str, str]:
    """Returns the signing key's fingerprint and the time at which the key was made."""
    listing = run_gpg(key, "--with-colons", "--list-secret-keys").decode()
    found = re.findall(r"^sec:(?:[^:]*:){4}(\d+):.*\nfpr:+(\w+):", listing, re.MULTILINE)
    if len(found) != 1:
        raise Failure(f"{key} has {len(found)} secret keys; expected exactly one")
    return found[0][1], found[0][0]


def read_field(package: Path, name: str) -> str:
    return run("dpkg-deb", "--field", package, name).decode().strip()


def replace_line(file: Path, mark: str, line: str) -> None:
    kept = [old for old in file.read_text(encoding="utf-8").splitlines() if old and mark not in old]
    file.write_text("\n".join([*kept, line, ""]), encoding="utf-8")


def add_file(tree: Path, name: str, content: bytes) -> None:
    (tree / name).parent.mkdir(parents=True, exist_ok=True)
    (tree / name).write_bytes(content)
    replace_line(tree / "DEBIAN/md5sums", name, f"{hashlib.md5(content).hexdigest()}  {name}")


def unpack_with_key(package: Path, key: Path, tree: Path) -> None:
    if read_field(package, "Package") != PACKAGE:
        raise Failure(f"{package} is not the package {PACKAGE}")
    run("dpkg-deb", "--raw-extract", package, tree)
    suite = re.search(r'here" != "(\w+)"', (tree / "DEBIAN/preinst").read_text(encoding="utf-8"))
    # The platform is the Debian release and the architecture. A self-contained package is for no
    # release in particular, and already names its platform.
    platform = (f"{suite[1]}-{read_field(package, 'Architecture')}" if suite
                else read_field(package, "Yizhan-Platform"))
    if not platform or not (tree / "usr/bin/yizhan-kiosk-update").exists():
        raise Failure(f"{package} is of a release that takes no updates from the hub")
    add_file(tree, KEYRING, run_gpg(key, "--export", describe_key(key)[0]))
    add_file(tree, "usr/share/lintian/overrides/" + PACKAGE, b"unknown-field Yizhan-Platform\n")
    replace_line(tree / "DEBIAN/control", "Yizhan-Platform:", f"Yizhan-Platform: {platform}")


def make_repository(package: Path, key: Path) -> dict[str, bytes]:
    """Returns the files of a flat apt repository."""
    content = package.read_bytes()
    index = run("dpkg-deb", "--field", package).rstrip() + (
        f"\nFilename: ./{PACKAGE}.deb\nSize: {len(content)}\n"
        f"SHA256: {hashlib.sha256(content).hexdigest()}\n").encode()
    release = (f"Origin: Yizhan\nDate: {email.utils.formatdate(usegmt=True)}\n"
               f"SHA256:\n {hashlib.sha256(index).hexdigest()} {len(index)} Packages\n")
    signed = run_gpg(key, "--faked-system-time", describe_key(key)[1] + "!",
                     "--digest-algo", "SHA512", "--clearsign", given=release.encode())
    return {"InRelease": signed, "Packages": index, f"{PACKAGE}.deb": content}


def make_tar(files: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w", format=tarfile.USTAR_FORMAT) as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return out.getvalue()


def pack_update(version: str, platform: str, repository: dict[str, bytes]) -> bytes:
    rest = make_tar(repository)
    about = {"version": version, "platform": platform,
             "hash": hashlib.blake2b(rest, digest_size=32).hexdigest()}
    return make_tar({"about.json": json.dumps(about).encode()})[:2 * tarfile.BLOCKSIZE] + rest


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    os.umask(0o022)
    # Packages are compressed with xz, because Debian 11 cannot read zstd, which is Ubuntu's
    # default.
    os.environ.setdefault("DPKG_DEB_COMPRESSOR_TYPE", "xz")
    package, key = Path(sys.argv[1]), find_key()
    with tempfile.TemporaryDirectory(dir=package.parent) as folder:
        tree, pinned = Path(folder, "tree"), Path(folder, "pinned.deb")
        unpack_with_key(package, key, tree)
        run("dpkg-deb", "--root-owner-group", "--build", tree, pinned)
        update = pack_update(read_field(pinned, "Version"), read_field(pinned, "Yizhan-Platform"),
                             make_repository(pinned, key))
        pinned.replace(package)
    package.with_suffix(".update").write_bytes(update)
    print(package.with_suffix(".update"))


if __name__ == "__main__":
    try:
        main()
    except (Failure, OSError) as failure:
        sys.exit(f"yizhan: {failure}")
