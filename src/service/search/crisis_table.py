#!/usr/bin/env python3
"""Compiles the words and rules for crises into the tables of crisis_table.h.

Usage: crisis_table.py assets/search/crisis.txt OUT.c
"""
import re
import sys
from pathlib import Path

# The word classes of crisis.txt that the C code treats specially, in the order of the SET_
# constants in crisis_table.h.
SPECIAL = ('@harmless', '@negation', '@filler', '@talk', '@settled', '@now', '@done', '@written',
           '@thing', '@plain', '@standing', '@happening', '@occasion', '@symptom')
JOINS = {'+': 'AND', '-': 'UNLESS', '=': 'WHOLE', '>': 'NEXT', '~': 'NEAR'}
# The characters that flag a rule in crisis.txt, in the order of the flags of struct crisis_rule.
MARKS = ('!', '?', '*', '%')
SYMBOL = r'[\u4e00-\u9fff]|[a-z]+\*?|[0-9]+'

Word = tuple[str, ...]
Slot = tuple[str, frozenset[Word]]
Rule = tuple[str, list[str], list[Slot]]


def expand(pattern: str) -> list[str]:
    """Returns the spellings of a pattern such as a(b|c|)."""
    group = re.search(r'\(([^()]*)\)', pattern)
    if group is None:
        return [pattern]
    return [spelling for choice in group[1].split('|')
            for spelling in expand(pattern[:group.start()] + choice + pattern[group.end():])]


def read_words(tokens: list[str], classes: dict[str, frozenset[Word]]) -> frozenset[Word]:
    """Returns the words that the tokens of a slot or a class stand for."""
    words: set[Word] = set()
    for token in tokens:
        if token in classes:
            words |= classes[token]
            continue
        for spelling in expand(token):
            if not re.fullmatch(f'(?:{SYMBOL}|-)+', spelling):
                raise ValueError(f'{token} is neither a word nor a class that is defined above')
            words.add(tuple(re.findall(SYMBOL, spelling)))
    if not words or () in words:
        raise ValueError('a word is missing')
    return frozenset(words)


def read_slots(tokens: list[str], classes: dict[str, frozenset[Word]]) -> list[Slot]:
    """Splits a rule's tokens into slots at its operators (JOINS), and returns each slot's operator
    and words."""
    parts: list[list[str]] = []
    for token in tokens if tokens[0] == '=' else ['+', *tokens]:
        if token in JOINS:
            parts.append([])
        parts[-1].append(token)
    return [(JOINS[part[0]], read_words(part[1:], classes)) for part in parts]


def read_file(path: str) -> tuple[list[frozenset[Word]], list[Rule]]:
    """Parses crisis.txt. Returns the words of the SPECIAL classes, and the rules, each with its
    section, its flag characters (MARKS) and its slots."""
    classes: dict[str, frozenset[Word]] = {}
    rules, section = [], ''
    text = re.sub(r'(?m)^#.*\n', '', Path(path).read_text(encoding='utf-8'))
    for line in re.sub(r'\n +', ' ', text).splitlines():
        tokens = line.split()
        try:
            if line.startswith('['):
                section = line.strip('[]')
            elif tokens and tokens[0].endswith(':'):
                classes[tokens[0][:-1]] = read_words(tokens[1:], classes)
            elif tokens:
                marks = [token for token in tokens if token in MARKS]
                rules.append((section, marks, read_slots(tokens[len(marks):], classes)))
        except ValueError as error:
            sys.exit(f'{path}: {line[:40]}: {error}')
    return [classes[name] for name in SPECIAL], rules


def format_array(kind: str, name: str, rows: list[str]) -> str:
    """Returns the definition of a C array."""
    return f'const {kind} crisis_{name}[] = {{\n' + ''.join(f'{row},\n' for row in rows) + '};\n'


def format_words(sets: list[frozenset[Word]]) -> str:
    """Returns the tables of symbols and words."""
    sets_of: dict[Word, list[int]] = {}
    for number, words in enumerate(sets):
        for word in words:
            sets_of.setdefault(word, []).append(number)
    symbols = {symbol: number for number, symbol
               in enumerate(sorted({symbol for word in sets_of for symbol in word}))}
    letters, symbol_rows, word_rows = '', [], []
    for symbol in symbols:
        if symbol.isascii():
            symbol_rows.append(f'{{0, {len(letters)}, {int(symbol.endswith("*"))}}}')
            letters += symbol.rstrip('*') + '\0'
        else:
            symbol_rows.append(f'{{{ord(symbol)}, 0, 0}}')
    numbers: list[int] = []
    for word, its_sets in sorted(sets_of.items()):
        word_rows.append(f'{{{len(numbers)}, {len(word)}, {len(its_sets)}}}')
        numbers += [symbols[symbol] for symbol in word] + its_sets
    return (format_array('char', 'letters', [str(ord(letter)) for letter in letters])
            + format_array('uint16_t', 'numbers', [str(number) for number in numbers])
            + format_array('struct crisis_symbol', 'symbols', symbol_rows)
            + format_array('struct crisis_word', 'words', word_rows)
            + f'const size_t crisis_symbols_len = {len(symbols)};\n'
            + f'const size_t crisis_words_len = {len(word_rows)};\n')


def main(source: str, target: str) -> None:
    """Writes the C file."""
    sets, rules = read_file(source)
    slot_rows: list[str] = []
    rule_rows = []
    for section, marks, slots in rules:
        flags = ', '.join(str(int(mark in marks)) for mark in MARKS)
        rule_rows.append(f'{{CRISIS_{section.upper()}, {len(slot_rows)}, {len(slots)}, {flags}}}')
        for join, words in slots:
            if words not in sets:
                sets.append(words)
            slot_rows.append(f'{{{sets.index(words)}, JOIN_{join}}}')
    Path(target).write_text(
        '#include "service/search/crisis_table.h"\n' + format_words(sets)
        + format_array('struct crisis_slot', 'slots', slot_rows)
        + format_array('struct crisis_rule', 'rules', rule_rows)
        + f'const size_t crisis_sets_len = {len(sets)};\n'
        + f'const size_t crisis_rules_len = {len(rules)};\n', encoding='ascii')


if __name__ == '__main__':
    main(*sys.argv[1:])
