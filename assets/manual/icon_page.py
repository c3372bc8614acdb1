"""Makes the editors' page of icons, editors/icons.md and its picture editors/icons.svg, of
assets/icons/*.svg and their Chinese names in assets/lang/content_keys. Run it when either has changed.
Usage: python3 assets/manual/icon_page.py"""

import html
import re
from pathlib import Path

MANUAL = Path(__file__).resolve().parent
COLUMNS, CELL_WIDTH, CELL_HEIGHT, ICON, HEADING = 8, 110, 104, 48, 48

PAGE = """\
<!-- Made by assets/manual/icon_page.py: change that, and run it. -->
# 图标

在 `icon:` 后面写图下面的 **英文名**，比如 `icon: brush`。驿站机上的颜色会随页面变。

不识字的居民全靠图标认路。所以同一个列表里，每样东西用不同的图标；
[首页](menu.md)的格子，和它打开的东西用同一个。

![所有图标和它们的名字](icons.svg)

看不到图，就用浏览器打开 [icons.svg](icons.svg)。在那里还能按 Ctrl+F 找名字，选中复制。

[目录](README.md)
"""


def chinese_names():
    catalogue = (MANUAL.parent / "lang/content_keys/zh.po").read_text(encoding="utf-8")
    return dict(re.findall(r'^msgid "icon\.(.+)"\nmsgstr "(.+)"$', catalogue, re.M))


def cell(path, chinese, x, y):
    svg = path.read_text(encoding="utf-8")
    view_box = re.search(r'viewBox="([^"]*)"', svg)[1]
    drawing = re.sub(r"^.*?<svg\b[^>]*>|</svg>\s*$", "", svg, flags=re.S)
    labels = [path.stem] + ([html.escape(chinese)] if chinese else [])
    return (f'<svg x="{x - ICON // 2}" y="{y}" width="{ICON}" height="{ICON}" '
            f'viewBox="{view_box}">{drawing}</svg>'
            + "".join(f'<text x="{x}" y="{y + ICON + 18 * line}">{label}</text>'
                      for line, label in enumerate(labels, 1)))


def sheet():
    names = chinese_names()
    icons = sorted((MANUAL.parent / "icons").glob("*.svg"), key=lambda path: path.stem)
    groups = {"“改菜单”里也能选的": [path for path in icons if path.stem in names],
              "只能在文件里写的": [path for path in icons if path.stem not in names]}
    width, top, lines = COLUMNS * CELL_WIDTH, 0, []
    for heading, paths in groups.items():
        lines.append(f'<text x="{width // 2}" y="{top + 30}" font-size="20">{heading}</text>')
        top += HEADING
        for start in range(0, len(paths), COLUMNS):
            for column, path in enumerate(paths[start:start + COLUMNS]):
                middle = column * CELL_WIDTH + CELL_WIDTH // 2
                lines.append(cell(path, names.get(path.stem), middle, top))
            top += CELL_HEIGHT
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{top}" '
        f'viewBox="0 0 {width} {top}" font-size="15" text-anchor="middle" '
        'font-family="Noto Sans CJK SC, Microsoft YaHei, sans-serif">',
        f'<rect width="{width}" height="{top}" fill="#FFF"/>', *lines, "</svg>\n"])


def files():
    """{path: what should stand in it}."""
    return {MANUAL / "editors/icons.md": PAGE, MANUAL / "editors/icons.svg": sheet()}


if __name__ == "__main__":
    for target, text in files().items():
        target.write_text(text, encoding="utf-8")
