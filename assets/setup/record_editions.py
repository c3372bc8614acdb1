#!/usr/bin/env python3
"""Writes editions.json.gz, the content that each release shipped, from the git history.

The hub compares a station's objects with these editions to tell the station's own changes from
corrections that it lacks (src/service/updates). The result depends only on the commits in RELEASES.

It has {"releases": [COMMIT], "fittings": [WORDS], "objects": {"SECTION/ID": [VERSION]}}.
A version has:
  files, wizard  the editions, from 1, that shipped it in kiosk-config or made it in the wizard
  shared         whether it counts for all stations
  keys           the outermost keys that differ from the version before; null removes a key
The object "kind-tiles/KIND" is the tile that this kind of station adds to its home screen.
The words are those with which each release's wizard fitted forms to a station's hours, or null:
  lines          as in kinds.yaml
  promises       the messages setup_promise.WORD, by WORD and language
  marks_replies  whether the wizard set `reply` on a limit that a reply keeps
"""

import argparse
import copy
import gzip
import json
import pathlib
import re
import subprocess
from collections.abc import Iterator
from typing import Any

import yaml

# The git commits of past releases of the sample content. A new release goes at the end, because
# stations store edition numbers that depend on this order.
RELEASES = ["6ec1134", "9652cf89", "78d5200c", "110ee341", "8f451ba1", "980583e1", "bcb53ca8",
            "e2723c1e", "eb97a5e2"]
BEFORE_REPLY_MARKS = RELEASES[:RELEASES.index("e2723c1e")]
HERE = pathlib.Path(__file__).resolve().parent
PLAN = "assets/setup/programmes.yaml"
ERRANDS = "assets/setup/errands.yaml"
KINDS = "assets/setup/kinds.yaml"

Tree = dict[str, Any]


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", "-C", str(HERE.parents[1]), *arguments],
                                   encoding="utf-8")


def read_tree(commit: str, path: str) -> Tree:
    """Reads a YAML file as it was in a commit. Every scalar stays a string, as in the hub's own
    reader."""
    return yaml.load(git("show", f"{commit}:{path}"), yaml.CBaseLoader) or {}


def as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def list_entries(root: Tree) -> Iterator[tuple[str, Tree]]:
    for section, entries in root.items():
        for entry in as_list(entries):
            yield section, entry


def change(node: Any, path: str, value: Any) -> None:
    """Changes the value at a dotted path, in the same way as tree_change in
    src/service/setup/tree.c."""
    step, _, rest = path.partition(".")
    key: Any = step
    if isinstance(node, list):
        if step == "+":
            node.append(copy.deepcopy(value))
            return
        key = next(i for i, entry in enumerate(node)
                   if str(i) == step or (isinstance(entry, dict) and entry.get("id") == step))
    if rest:
        change(node[key], rest, value)
    elif value != "":
        node[key] = copy.deepcopy(value)
    elif isinstance(node, list) or key in node:
        del node[key]


def reword(node: Any, words: dict[str, str]) -> Any:
    if isinstance(node, dict):
        return {key: reword(value, words) for key, value in node.items()}
    if isinstance(node, list):
        return [reword(entry, words) for entry in node]
    for old, new in words.items():
        node = node.replace(old, new)
    return node


def rename_first_menus(plan: Tree, objects: dict[str, Tree]) -> None:
    """Converts the menus in the plan of the setup wizard's first version to the current format.
    They had different ids, and their tiles used the key `needs` instead of `with`."""
    for menu in plan["content"]["menus"]:
        if menu["id"] == menu.get("audience") and "edition" not in plan:
            menu["id"] = f"{plan['source']}-{menu['id']}"
            del objects["menus/" + menu["id"]]
            for tile in menu["items"]:
                if "needs" in tile:
                    tile["with"] = tile.pop("needs")


def apply_plan(plan: Tree, files: dict[str, Tree], folders: dict[str, str]) -> dict[str, Tree]:
    """Returns the example content that the setup wizard makes from `plan` and the sample files, by
    object name. It mirrors src/service/setup/examples.c."""
    objects = {}
    for name, tree in files.items():
        if folders[name] in ("", plan["source"]):
            kept = {key: value for key, value in tree.items() if key not in plan.get("omit", [])}
            objects[name] = copy.deepcopy(kept)
            for path, value in plan.get("defaults", {}).get(name.split("/")[0], {}).items():
                change(objects[name], path, value)
    rename_first_menus(plan, objects)
    for section, entry in list_entries(plan["content"]):
        for own_id in as_list(entry["id"]):
            model = objects.get(f"{section}/{entry.get('like')}", {})
            tree = objects.setdefault(f"{section}/{own_id}", copy.deepcopy(model) | {"id": own_id})
            for path, value in entry.items():
                if path not in ("id", "like"):
                    change(tree, path, value)
    return {name: tree if folders.get(name) == "" else reword(tree, plan.get("reword", {}))
            for name, tree in objects.items()}


def read_kind_tiles(commit: str) -> dict[str, Tree]:
    kinds = read_tree(commit, KINDS)["kinds"] if git("ls-tree", commit, KINDS) else []
    return {f"kind-tiles/{kind['id']}": kind["home"]["items.+"]
            for kind in kinds if "items.+" in kind.get("home", {})}


def read_release(commit: str) -> Iterator[tuple[str, str, bool, Tree]]:
    """Yields four values for each content object of a release: the way in which it was shipped, its
    name (SECTION/ID), whether all stations share it, and the object."""
    paths = git("ls-tree", "-r", "--name-only", commit, "kiosk-config", PLAN).splitlines()
    files, folders = {}, {}
    for path in paths:
        if path != PLAN and path.endswith(".yaml"):
            for section, entry in list_entries(read_tree(commit, path)):
                files[f"{section}/{entry['id']}"] = entry
                folders[f"{section}/{entry['id']}"] = "".join(path.split("/")[1:-1])
    plan = read_tree(commit, PLAN) if PLAN in paths else None
    if plan and git("ls-tree", commit, ERRANDS):
        plan["content"]["pages"] += read_tree(commit, ERRANDS)["pages"]
    wizard = apply_plan(plan, files, folders) | read_kind_tiles(commit) if plan else {}
    for way, objects in (("files", files), ("wizard", wizard)):
        for name, tree in objects.items():
            yield way, name, folders.get(name) == "", tree


def read_fitting(commit: str) -> Tree | None:
    if not git("ls-tree", commit, KINDS):
        return None
    promises: Tree = {}
    for lang in ("zh", "en"):
        messages = git("show", f"{commit}:assets/lang/setup/{lang}.po")
        for word, text in re.findall(r'msgid "setup_promise\.(\w+)"\nmsgstr (".*")', messages):
            promises.setdefault(word, {})[lang] = json.loads(text)
    return {"lines": read_tree(commit, KINDS)["lines"], "promises": promises,
            "marks_replies": commit not in BEFORE_REPLY_MARKS}


def keep_differences(versions: list[Tree]) -> None:
    before: Tree = {}
    for version in versions:
        whole = version["keys"]
        version["keys"] = {key: whole.get(key) for key in before | whole
                           if whole.get(key) != before.get(key)}
        before = whole


def record(commits: list[str]) -> bytes:
    objects: dict[str, list[Tree]] = {}
    for edition, commit in enumerate(commits, 1):
        for way, name, is_shared, tree in read_release(commit):
            versions = objects.setdefault(name, [])
            same = [one for one in versions if (one["keys"], one["shared"]) == (tree, is_shared)]
            if not same:
                versions.append({"shared": is_shared, "keys": tree})
            (same or versions)[-1].setdefault(way, []).append(edition)
    for versions in objects.values():
        keep_differences(versions)
    fittings = [read_fitting(commit) for commit in commits]
    return json.dumps({"releases": commits, "fittings": fittings, "objects": objects},
                      ensure_ascii=False, separators=(",", ":")).encode()


if __name__ == "__main__":
    argparse.ArgumentParser(description=__doc__,
                            formatter_class=argparse.RawTextHelpFormatter).parse_args()
    (HERE / "editions.json.gz").write_bytes(gzip.compress(record(RELEASES), mtime=0))
