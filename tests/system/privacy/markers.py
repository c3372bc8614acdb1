"""Makes markers, and finds them however they are written.

A marker is a run of small letters or a phone number. HTML, URLs and JSON leave those as they are,
whatever they do to the characters around them.
"""

import base64
import dataclasses
import io
import pathlib
import re
import string
import zipfile

LETTERS, DIGITS = "qzxjvk", "1995507"
MARKER = re.compile(rb"qzxjvk[a-z]{3}|1995507\d{4}")
# Matches a marker phone number in the groups of digits in which pages show it.
GROUPED = re.compile(rb"199(?:[ -]|\xc2\xa0)5507(?:[ -]|\xc2\xa0)(\d{4})")
ESCAPED = re.compile(rb"\\u00([37][0-9a]|6[0-9a-f])")


@dataclasses.dataclass
class Marker:
    text: str
    field: str  # the name of the field in the form, on the screen or in the API's call
    place: str  # The page, screen or API on which the marker was entered.
    op: dict = None  # The first op that contains the marker.
    # The JSON member that contains the marker, in that op's body or in its encrypted personal data.
    member: str = ""
    is_sealed: bool = False

    @property
    def is_stored(self):
        return bool(self.op and self.op["is_accepted"])

    @property
    def name(self):
        return "%s %s" % (self.op["kind"] if self.op else "(no op)", self.field)


class Markers(dict):
    """All markers, keyed by their text."""

    def new(self, field, place, is_phone=False):
        n = len(self)
        text = (DIGITS + "%04d" % n if is_phone else
                LETTERS + "".join(string.ascii_lowercase[n // 26 ** i % 26] for i in (2, 1, 0)))
        self[text] = Marker(text, field, place)
        return text

    def found_in(self, data):
        return [self[text] for text in sorted(find(data)) if text in self]


def base64_cores(start):
    """For each of the three alignments that the bytes `start` can have in Base64, yields two parts
    of their encoding: the leading characters, which also depend on the preceding bytes, and the
    characters that are always the same."""
    for shift in range(3):
        text = base64.b64encode(bytes(shift) + start)
        yield text[:(0, 2, 3)[shift]], text[(0, 2, 3)[shift]:(shift + len(start)) * 4 // 3]


def decode_windows(data, lower):
    """Yields the decoded bytes at each place in `data` where a marker begins in hex or Base64.
    `lower` is `data` in lower case."""
    for start in (LETTERS.encode(), DIGITS.encode()):
        for found in re.finditer(start.hex().encode() + rb"(?:[0-9a-f]{2}){3,4}", lower):
            yield bytes.fromhex(found[0].decode())
        for before, core in base64_cores(start):
            for found in re.finditer(re.escape(core) + rb"[\w+/-]{0,12}", data):
                yield base64.urlsafe_b64decode((before + found[0] + b"A" * 24)[:24])


def find(data):
    """The markers in these bytes, or in the files of a workbook."""
    if data.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(data)) as book:
            data = b"\n".join(book.read(name) for name in book.namelist())
    lower = data.lower()
    plain = ESCAPED.sub(lambda found: bytes.fromhex(found[1].decode()), lower)
    texts = [plain, *decode_windows(data, lower)]
    texts += [DIGITS.encode() + last for last in GROUPED.findall(data)]
    return {found.decode() for text in texts for found in MARKER.findall(text)}


def read_files(folder):
    """(name, bytes) of each file below the folder."""
    for path in sorted(pathlib.Path(folder).rglob("*")):
        try:
            if path.is_file():
                yield str(path.relative_to(folder)), path.read_bytes()
        except FileNotFoundError:  # A running program has just removed it.
            continue
