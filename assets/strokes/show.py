#!/usr/bin/env python3
"""Draws the characters of composed.txt as the build has packed them, each beside a font's:

    assets/strokes/show.py build/dev/bin/strokes.bin composed.svg

A dot marks where a stroke begins; the colours go from blue to red in the order of writing."""
import pathlib
import struct
import sys

COLUMNS = 8
WIDTH, HEIGHT = 520, 280  # of a cell, in the units of the strokes: 255 to a character


def composed_characters():
    lines = pathlib.Path(__file__).with_name("composed.txt").read_text(encoding="utf-8").split("\n")
    return [line.strip()[0] for line in lines if line.partition("#")[0].strip()]


def packed_strokes(path):
    """Of each character its strokes as lists of (x, y); src/lib/ime/strokes_file.h has the form."""
    data = pathlib.Path(path).read_bytes()
    _, _, n, strokes_len, _ = struct.unpack_from("=8s4I", data)
    out = {}
    for point, at, _ in struct.iter_unpack("=3I", data[24:24 + 12 * n]):
        at += len(data) - strokes_len + 1
        out[chr(point)] = []
        for _ in range(data[at - 1]):
            end = at + 1 + 2 * data[at]
            out[chr(point)].append(list(zip(data[at + 1:end:2], data[at + 2:end:2])))
            at = end
    return out


def cell(character, strokes):
    yield f'<text x="270" y="200" font-size="190" fill="#888">{character}</text>'
    for i, stroke in enumerate(strokes):
        red = 220 * i // len(strokes)
        colour = f"#{red:02x}00{220 - red:02x}"
        points = " ".join(f"{x},{y}" for x, y in stroke)
        yield f'<polyline points="{points}" fill="none" stroke="{colour}" stroke-width="6"/>'
        yield f'<circle cx="{stroke[0][0]}" cy="{stroke[0][1]}" r="6" fill="{colour}"/>'


def main(packed, target):
    strokes, characters = packed_strokes(packed), composed_characters()
    width, height = COLUMNS * WIDTH, -(-len(characters) // COLUMNS) * HEIGHT
    out = [f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" '
           f'font-family="Noto Sans CJK SC"><rect width="{width}" height="{height}" fill="#fff"/>']
    for i, character in enumerate(characters):
        out += [f'<g transform="translate({i % COLUMNS * WIDTH} {i // COLUMNS * HEIGHT})">',
                *cell(character, strokes[character]), "</g>"]
    pathlib.Path(target).write_text("\n".join(out + ["</svg>\n"]), encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
