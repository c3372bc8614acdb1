"""Reads and decrypts the hub's log of ops, to learn which op has stored each marker (a unique text
that the test has typed)."""

import ctypes
import ctypes.util
import json
import pathlib
import re

from paths import ROOT

SEAL_OVERHEAD = 48


def list_kinds():
    header = pathlib.Path(ROOT, "src/core/domain/op.h").read_text("utf-8")
    return re.findall(r'X\(\w+, "(\w+)"\)', header.partition("#define OP_KIND_LIST")[2])


def read_examples():
    """The rows of ops.txt by kind. test_op_rights makes sure that the hub accepts each."""
    rows = {}
    for line in pathlib.Path(ROOT, "tests/system/rights/ops.txt").read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            rows.setdefault(line.split()[0], []).append(line)
    return rows


def flatten(value, path=""):
    """Yields each string in a JSON value, with the dotted path of its member."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from flatten(inner, path + "." + key if path else key)
    elif isinstance(value, list):
        for inner in value:
            yield from flatten(inner, path)
    elif isinstance(value, str):
        yield path, value


class OpLog:
    def __init__(self, hub, markers):
        self.hub, self.markers, self.ops = hub, markers, []
        lines = pathlib.Path(hub.db + ".key").read_text("ascii").splitlines()[1:]
        self.keys = {name: bytes.fromhex(value) for name, value in map(str.split, lines)}
        self.sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
        self.common = ctypes.create_string_buffer(32), ctypes.create_string_buffer(32)
        self.sodium.crypto_box_seed_keypair(*self.common, b"yizhan public words".ljust(32, b"\0"))
        self.last = hub.rows("SELECT max(n) AS n FROM op")[0]["n"]

    def unseal(self, box):
        plain = ctypes.create_string_buffer(len(box) - SEAL_OVERHEAD)
        size = ctypes.c_ulonglong(len(box))
        for pair in ((self.keys["box-public"], self.keys["box-secret"]), self.common):
            if self.sodium.crypto_box_seal_open(plain, box, size, *pair):
                continue
            if not plain.raw.startswith(b'{"sealed":['):
                return plain.raw
            # In a kiosk's daily report, each search is encrypted a second time.
            searches = map(bytes.fromhex, json.loads(plain.raw)["sealed"])
            return b"[%s]" % b",".join(map(self.unseal, searches))
        raise AssertionError("an envelope does not open with the hub's key")

    def note(self, op, data, is_sealed):
        if not self.markers.found_in(data):
            return
        for member, text in flatten(json.loads(data)):
            for marker in self.markers.found_in(text.encode()):
                if marker.op is None or (op["is_accepted"] and not marker.op["is_accepted"]):
                    marker.op, marker.member, marker.is_sealed = op, member, is_sealed

    def catch_up(self):
        new = self.hub.rows(
            "SELECT n, lower(hex(id)) AS id, kind, ticket, body, box,"
            " code IN('accepted', 'waiting') AS is_accepted"
            " FROM op LEFT JOIN envelope ON op = n WHERE n > ? ORDER BY n", self.last)
        for op in new:
            self.last = op["n"]
            self.note(op, op["body"].encode(), False)
            if op["box"]:
                opened = self.unseal(op["box"])
                self.note(op, opened, not opened.startswith(b'{"public_words"'))
        self.ops += new

    def list_tickets(self, kind):
        return [op["ticket"] for op in self.ops if op["kind"] == kind and op["is_accepted"]]

    def list_kept(self):
        """Returns the markers in the ops' encrypted personal data that has not been erased."""
        rows = self.hub.rows("SELECT box FROM envelope WHERE box IS NOT NULL")
        return self.markers.found_in(b"\n".join(self.unseal(row["box"]) for row in rows))
