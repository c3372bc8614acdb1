#!/usr/bin/env python3
"""Makes the table of Chinese words that segment.c searches; segment.h describes its entries.

Usage: segment_table.py DICTIONARY OWN_WORDS OUT.c
DICTIONARY is jieba's dict.txt (Debian package python3-jieba, MIT licence), whose lines hold a word,
its count and its part of speech. OWN_WORDS is assets/lang/unbroken.txt.
"""
import math
import struct
import sys
from collections import Counter
from pathlib import Path

from embedding import embed

# Rarer words are left out, which keeps the table at about 200 kB.
LEAST_COUNT = 20
# The project's own words count as fairly common ones.
OWN_COUNT = 5000
WORD_MOST = 4
# A character counts as a suffix if it ends at least this many words of three characters, and three
# times as many as it begins.
SUFFIX_LEAST = 40
HASH_SHIFT, SUFFIX_BIT, COST_MOST = 6, 0x20, 0x1F
MASK = 2 ** 64 - 1


def key(word: str) -> int:
    """Hashes a word as find_word in segment.c does."""
    value = 14695981039346656037
    for byte in word.encode():
        value = (value ^ byte) * 1099511628211 & MASK
    value = value * 0x9E3779B97F4A7C15 & MASK
    return (value ^ value >> 29) >> 32 >> HASH_SHIFT


def read_dictionary(path: str) -> tuple[dict[str, int], set[str]]:
    """Returns the counts of the words worth keeping, and the suffixes."""
    counts: dict[str, int] = {}
    triples = []
    with open(path, encoding='utf-8') as file:
        for line in file:
            word, count, kind = line.split()
            if len(word) == 3 and kind == 'n':
                triples.append(word)
            # Words of four characters are mostly two words, unless they are idioms.
            is_short = len(word) < WORD_MOST or (len(word) == WORD_MOST and kind == 'i')
            is_name = len(word) > 2 and kind.startswith('nr')
            if is_short and not is_name and int(count) >= LEAST_COUNT:
                counts[word] = int(count)
    ends = Counter(word[2] for word in triples if word[:2] in counts)
    begins = Counter(word[0] for word in triples if word[1:] in counts)
    return counts, {c for c, n in ends.items() if n >= max(SUFFIX_LEAST, 3 * begins[c])}


def read_own(path: str) -> tuple[list[str], set[str]]:
    """Returns the project's words, and its suffixes, which are written with a hyphen in front."""
    with open(path, encoding='utf-8') as file:
        words = [word for line in file for word in line.partition('#')[0].split()]
    for word in words:
        if not 2 <= len(word) <= (2 if word[0] == '-' else WORD_MOST):
            sys.exit(f'{path}: "{word}" must have 2 to {WORD_MOST} characters, or be a suffix')
    return [w for w in words if w[0] != '-'], {w[1] for w in words if w[0] == '-'}


def main(dictionary: str, own: str, out: str) -> None:
    counts, suffixes = read_dictionary(dictionary)
    own_words, own_suffixes = read_own(own)
    suffixes |= own_suffixes
    for word in own_words:
        counts[word] = max(counts.get(word, 0), OWN_COUNT)
    total = sum(counts.values())
    entries = {}
    # Of two words with one hash, the commoner one is kept.
    for word, count in sorted(counts.items(), key=lambda item: item[1]):
        cost = min(max(round(math.log2(total / count)), 1), COST_MOST)
        hashed = key(word)
        entries[hashed] = hashed << HASH_SHIFT | (SUFFIX_BIT if word in suffixes else 0) | cost
    with open(out, 'w', encoding='ascii') as file:
        file.write('/* Made by segment_table.py. */\n#include "lib/ui/segment.h"\n\n')
        data = struct.pack(f'<{len(entries)}I', *sorted(entries.values()))
        file.write('static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__);\n'
                   f'static const union {{\n    unsigned char bytes[{len(data)}];\n'
                   f'    uint32_t entries[{len(entries)}];\n'
                   f'}} table = {{{embed(Path(out), "entries", data)}}};\n'
                   'const uint32_t *const segment_table = table.entries;\n'
                   f'const size_t segment_table_len = {len(entries)};\n')


if __name__ == '__main__':
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
