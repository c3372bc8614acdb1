"""A three-way merge of content folders, line by line."""

import difflib
from pathlib import Path
from typing import NamedTuple


class Change(NamedTuple):
    """One change: the lines of the base text from `start` up to `end` are replaced by `lines`."""

    start: int
    end: int
    lines: list[bytes]


def merge_folders(base: Path, edited: Path, target: Path) -> None:
    """Applies to the folder `target` the changes that lead from `base` to `edited`. In a conflict,
    `edited` wins."""
    names = {file.relative_to(folder) for folder in (base, edited)
             for file in folder.rglob("*") if file.is_file()}
    for name in names:
        before, after, current = (_read(folder / name) for folder in (base, edited, target))
        if after == before:
            continue
        if after is None:
            (target / name).unlink(missing_ok=True)
            continue
        if before is not None and current is not None and name.suffix == ".yaml":
            after = merge_text(before, after, current)
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        (target / name).write_bytes(after)


def merge_text(base: bytes, preferred: bytes, other: bytes) -> bytes:
    """Returns the base text with both sides' changes applied. Unlike diff3, it sees no conflict in
    changes to neighbouring lines."""
    lines = base.splitlines(keepends=True)
    changes = _changes(lines, preferred)
    changes += [change for change in _changes(lines, other)
                if change not in changes and not any(_overlap(change, own) for own in changes)]
    for change in sorted(changes, reverse=True):
        lines[change.start:change.end] = change.lines
    return b"".join(lines)


def _changes(base: list[bytes], text: bytes) -> list[Change]:
    lines = text.splitlines(keepends=True)
    changes = []
    matcher = difflib.SequenceMatcher(None, base, lines, autojunk=False)
    for tag, start, end, new_start, new_end in matcher.get_opcodes():
        if tag == "replace" and end - start == new_end - new_start:
            changes += [Change(start + i, start + i + 1, [line])
                        for i, line in enumerate(lines[new_start:new_end])]
        elif tag != "equal":
            changes.append(Change(start, end, lines[new_start:new_end]))
    return changes


def _overlap(a: Change, b: Change) -> bool:
    return a.start < b.end and b.start < a.end


def _read(file: Path) -> bytes | None:
    return file.read_bytes() if file.is_file() else None
