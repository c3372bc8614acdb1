"""Checks the Markdown files: links lead somewhere, named source paths exist, and every manual page
is listed in an index."""
import re
from urllib.parse import unquote

from tree import blank, check

MANUAL = "assets/manual"
FENCED = re.compile(r"^```.*?^```", re.MULTILINE | re.DOTALL)
CODE = re.compile(r"`[^`\n]*`")
LINK = re.compile(r'(?:\]\(|<img src=")([^)"\s]+)')
HEADING = re.compile(r"^#+ +(.*)$", re.MULTILINE)
SOURCE_PATH = re.compile(
    r"(?<![\w./-])(?:src|tests|assets|fonts|kiosk-config|\.ci)/[\w./*-]*[\w*]", re.ASCII)


def pages(tree):
    folders = ("src", "tests", "assets", "fonts", "kiosk-config", ".github")
    return tree.files("*.md", *(f"{folder}/**/*.md" for folder in folders))


def place(tree, page, text, offset):
    line = text.count("\n", 0, offset) + 1
    return f"{tree.path(page)}:{line}"


def without_blocks(page):
    return FENCED.sub(lambda m: blank(m[0]), page.read_text(encoding="utf-8"))


def anchors(page):
    """The anchors that a repository's web view gives the headings; repeated ones are numbered."""
    names = [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
             for heading in HEADING.findall(without_blocks(page))]
    return {f"{name}-{names[:i].count(name)}" if name in names[:i] else name
            for i, name in enumerate(names)}


def relative_links(tree, page):
    """Yields, for each relative link or picture in the page, its position for an error message, its
    target file and its anchor."""
    text = CODE.sub(lambda m: blank(m[0]), without_blocks(page))
    for link in LINK.finditer(text):
        if not re.match(r"[a-z]+:", link[1]):
            path, _, anchor = unquote(link[1]).partition("#")
            target = (page.parent / path if path else page).resolve()
            yield place(tree, page, text, link.start()), target, anchor


@check("links",
       bad=[{"README.md": "[a](gone.md)\n"},
            {"README.md": "![a](assets/gone.png)\n"},
            {"README.md": '<img src="assets/gone.png" width="1">\n'},
            {"README.md": "# One\n[a](#two)\n"},
            {"README.md": "# One\n[a](#one-1)\n"},
            {"README.md": "[a](src/README.md#two)\n", "src/README.md": "```\n# Two\n```\n"},
            {"README.md": "", f"{MANUAL}/a.md": "[a](../../README.md)\n"}],
       good=[{"README.md": f"[a]({MANUAL}/a.md#the-map-一张图) [b](https://x.invalid/) `[c](d)`\n",
              f"{MANUAL}/a.md": "# The `map`, 一张图\n## B\n## B\n[b](#b-1) [c](editors/c.md)\n",
              f"{MANUAL}/editors/c.md": "[a](../a.md)\n"}])
def links(tree):
    """Checks that each relative link's target exists. The manual's links must stay inside the
    manual, because the packages install it without the rest of the tree."""
    manual = (tree.root / MANUAL).resolve()
    problems = []
    for page in pages(tree):
        for where, target, anchor in relative_links(tree, page):
            if not target.exists():
                problems.append(f"{where}: the link's target {target.name} does not exist")
            elif manual in page.resolve().parents and manual not in target.parents:
                problems.append(f"{where}: {target.name} is not installed with the manual; "
                                "name its path instead of linking to it")
            elif anchor and (target.suffix != ".md" or anchor not in anchors(target)):
                problems.append(f"{where}: {target.name} has no heading for #{anchor}")
    return problems


@check("named_paths",
       bad=[{f"{MANUAL}/a.md": "See `src/gone.c`.\n"},
            {"README.md": "    tests/gone.py --help\n"},
            {"README.md": "`src/NAME/b.c`\n", "src/a/a.c": ""}],
       good=[{"README.md": "`src/NAME/a.c`, `src/a/*.c`, src/a. Not /etc/kiosk-config/b.\n",
              "src/a/a.c": "", f"{MANUAL}/editors/a.md": "`kiosk-config/new.yaml`\n"}])
def named_paths(tree):
    """Checks that each source path named in a page exists. NAME in a path matches any name. The
    pages for content editors are skipped, because they name files that the reader creates."""
    problems = []
    for page in pages(tree):
        if not tree.path(page).startswith(f"{MANUAL}/editors/"):
            text = page.read_text(encoding="utf-8")
            problems += [f"{place(tree, page, text, path.start())}: {path[0]} does not exist"
                         for path in SOURCE_PATH.finditer(text)
                         if not any(tree.root.glob(path[0].replace("NAME", "*")))]
    return problems


@check("manual_index",
       bad=[{"README.md": "", f"{MANUAL}/a.md": ""},
            {"README.md": "", f"{MANUAL}/editors/README.md": ""},
            {"README.md": "", f"{MANUAL}/technicians/a.md": ""},
            {"README.md": "", f"{MANUAL}/README.zh.md": "# A\n[a](#a)\n"},
            {"README.md": f"[a]({MANUAL}/a.md)\n", f"{MANUAL}/a.md": "[b](b.md)\n",
             f"{MANUAL}/b.md": ""}],
       good=[{"README.md": f"[a]({MANUAL}/a.md) [b]({MANUAL}/README.zh.md)\n",
              f"{MANUAL}/a.md": "",
              f"{MANUAL}/README.zh.md": "[c](editors/README.md) [d](technicians/d.md)\n",
              f"{MANUAL}/editors/README.md": "[e](e.md)\n", f"{MANUAL}/editors/e.md": "",
              f"{MANUAL}/technicians/d.md": ""}])
def manual_index(tree):
    """Checks that every manual page is listed in an index. The indexes are README.md and the
    READMEs that an index lists."""
    pages_by_target = {page.resolve(): page for page in tree.files(f"{MANUAL}/**/*.md")}
    listed = set()
    indexes = [tree.root / "README.md"]
    while indexes:
        new = {target for _, target, _ in relative_links(tree, indexes.pop())} - listed
        listed |= new
        indexes += [page for target, page in pages_by_target.items()
                    if target in new and page.match("README*.md")]
    return [f"no index that README.md leads to has a link to {tree.path(page)}"
            for target, page in pages_by_target.items() if target not in listed]
