#!/usr/bin/python3
"""Makes composed_kanjivg.bin and composed_wenkai.bin anew: the characters of
assets/strokes/composed.txt as others drew them, whole and knowing nothing of that table.

    ./composed.py build/dev/bin/strokes.bin package/kanji LXGWWenKai-Light.ttf

kanjivg.py and wenkai.py tell where the last two come from, and what is needed."""
import pathlib
import sys
import xml.etree.ElementTree as xml

from fontTools.ttLib import TTFont

import kanjivg
import strokes as form
import wenkai

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[3] / "assets" / "strokes"))
import show


def of_kanjivg(folder, characters):
    for character in characters:
        path = pathlib.Path(folder) / f"{ord(character):05x}.svg"
        if path.exists():
            paths = xml.parse(path).iter("{http://www.w3.org/2000/svg}path")
            yield form.entry(character, [kanjivg.sampled(p.get("d")) for p in paths])


def of_wenkai(font, templates, characters):
    names = font.getBestCmap()
    for character in characters:
        line = wenkai.middle_line(font, names[ord(character)]) if ord(character) in names else None
        medians = [[(4 * x, 900 - 4 * y) for x, y in stroke] for stroke in templates[character]]
        strokes = wenkai.fit(medians, line) if line is not None else None
        if strokes is None:
            print(character, "is not in the font" if line is None else "is not clean")
        else:
            yield form.entry(character, [[tuple(p) for p in s] for s in strokes])


def main(packed, folder, font_path):
    characters = sorted(show.composed_characters())
    form.write(HERE / "composed_kanjivg.bin", of_kanjivg(folder, characters))
    form.write(HERE / "composed_wenkai.bin",
               of_wenkai(TTFont(font_path), show.packed_strokes(packed), characters))


if __name__ == "__main__":
    main(*sys.argv[1:])
