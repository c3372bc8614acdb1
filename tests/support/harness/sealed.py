"""Looks for what a person has told in the files of hub and terminals."""

import os


def ways_to_write(words):
    """As text, and as JSON escapes it, in either case."""
    escaped = words.encode("ascii", "backslashreplace")
    upper = b"\\u".join(part[:4].upper() + part[4:] for part in escaped.split(b"\\u"))
    return {words.encode(), escaped, upper}


def find_in_clear(folder, *told):
    """(file, words) for each of these that stands in any file below the folder: databases with
    their -wal, journals, copies, logs."""
    ways = [(words, way) for words in told for way in ways_to_write(words)]
    found = []
    for parent, _, names in os.walk(folder):
        for path in (os.path.join(parent, name) for name in names):
            if os.path.isfile(path):  # no socket, and it may be gone by now
                with open(path, "rb") as file:
                    data = file.read()
                found += [(path, words) for words, way in ways if way in data]
    return found
