"""Remembers the C files that passed clang-tidy, so that an unchanged file is not analysed again.

A result depends on the file, what it includes, its compiler options, the lint's own settings and
the installed packages. It does not depend on where the checkout is. Failures are never kept.
"""
import hashlib
import json
import os
import re
import shutil
from pathlib import Path

CLANG_TIDY = "clang-tidy-22"
INCLUDE = re.compile(rb'^\s*#\s*include\s*["<]([^">]+)', re.MULTILINE)
PACKAGES = Path("/var/lib/dpkg/status")


class LintCache:
    def __init__(self, root, build, paths):
        self.root = root
        caches = os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
        self.folder = Path(caches, "yizhan-lint")
        self.by_name, self.read_files, self.options = {}, {}, {}
        for file in {root / path for path in paths} | set(build.rglob("*.h")):
            if file.is_file():
                self.by_name.setdefault(file.name, []).append(file)
        for entry in json.loads((build / "compile_commands.json").read_bytes()):
            self.options.setdefault(Path(entry["directory"], entry["file"]), []).append(str(entry))
        settings = [PACKAGES, Path(shutil.which(CLANG_TIDY)),
                    *sorted(self.by_name.get(".clang-tidy", []))]
        self.settings = [hashlib.sha256(file.read_bytes()).hexdigest()
                         for file in settings if file.exists()]
        self.all_options = self.digest(sorted(self.options.values()))

    def digest(self, value):
        return hashlib.sha256(str(value).replace(str(self.root), "").encode()).hexdigest()

    def read(self, file):
        """Returns the file's hash, and every file that one of its includes could mean."""
        if file not in self.read_files:
            text = file.read_bytes()
            names = [name.decode().split("./")[-1] for name in INCLUDE.findall(text)]
            self.read_files[file] = hashlib.sha256(text).hexdigest(), [
                other for name in names for other in self.by_name.get(Path(name).name, [])
                if str(other).endswith("/" + name)]
        return self.read_files[file]

    def find_mark(self, command, path):
        """Returns the path of the cache file that exists if this command has already passed on the
        same input."""
        hashes, waiting = {}, [self.root / path]
        while waiting:
            file = waiting.pop()
            if file not in hashes:
                hashes[file], included = self.read(file)
                waiting += included
        # A header has no compile options of its own. clang-tidy borrows those of some other file,
        # so the options of all files go into the hash.
        options = self.options.get(self.root / path, self.all_options)
        return self.folder / self.digest([command, options, self.settings, sorted(hashes.items())])

    def keep(self, mark):
        # Records a passed check by creating its cache file, `mark`. Nothing is cached without the
        # list of installed packages, because a changed system header would then go unnoticed.
        if PACKAGES.exists():
            self.folder.mkdir(parents=True, exist_ok=True)
            mark.touch()
