"""The hub gives the preview program only a part of the content, and the result is that of all."""

import html
import json
import pathlib
import re
import shlex
import shutil
from unittest import mock

import ending
import stations
from plain_client import Client, Form
from previewing import read_content, run_preview
from stage import BIN, ROOT, StageTest
from system.upgrade.users import expect, read_form, text

SHOWN_ALONE = ("series", "room", "lendable", "supply", "queue", "request")
OFFERS = ("series", "service", "room", "lendable", "supply", "request", "page")


class ChoiceTest(StageTest):
    def record_inputs(self):
        """Makes the stage's hubs keep the last input of their preview program."""
        folder = pathlib.Path(self.stage.folder, "bin")
        folder.mkdir()
        for path in pathlib.Path(BIN).iterdir():
            if path.name not in ("yizhan-hub", "yizhan-preview"):
                (folder / path.name).symlink_to(path)
        shutil.copy(pathlib.Path(BIN, "yizhan-hub"), folder)
        self.last_input = folder / "input"
        (folder / "yizhan-preview").write_text('#!/bin/sh\n/usr/bin/tee %s | %s "$@"\n' % (
            shlex.quote(str(self.last_input)), shlex.quote(f"{BIN}/yizhan-preview")))
        (folder / "yizhan-preview").chmod(0o700)
        self.enterContext(mock.patch("stage.BIN", str(folder)))

    def compare(self, client, kind, name, offers):
        page = client.get(f"/counter/content/{kind}/edit/{name}")
        follow = html.unescape(re.search(r'data-follow="([^"]+)"', text(page))[1])
        expect(client.submit(Form(follow, "POST", False), read_form(page, 'id="editor"')[1]),
               "preview-look")
        chosen = self.last_input.read_text("utf-8")
        given, end = json.JSONDecoder().raw_decode(chosen)
        self.assertEqual(given["id"], name)
        names = [row[:2] for row in given["content"]]
        left_out = [row for row in offers if row[:2] not in names]
        self.assertGreater(len(left_out), len(offers) / 2)
        given["content"] += left_out
        part, whole = (run_preview(sent.encode(), "--report", "--page", "1")
                       for sent in (chosen, json.dumps(given) + chosen[end:]))
        self.assertEqual((part.returncode, whole.returncode), (0, 0), part.stderr + whole.stderr)
        self.assertEqual(*(json.loads(run.stdout.split(b"\n")[0]) for run in (part, whole)))
        self.assertTrue(part.stdout == whole.stdout, "the pictures differ")

    def compare_all(self, hub, client, station):
        own = [row for row in read_content(hub.db) if row[2].get("station", station) == station]
        offers = [row for row in own if row[0] in OFFERS]
        shown = [row[:2] for row in own if row[0] in SHOWN_ALONE]
        self.assertGreater(len(shown), 5)
        for kind, name in shown:
            with self.subTest(kind=kind, name=name):
                self.compare(client, kind, name, offers)

    def test_example(self):
        self.record_inputs()
        content = pathlib.Path(self.stage.folder, "content")
        shutil.copytree(pathlib.Path(ROOT, "kiosk-config"), content)
        station = content / "demo/station.yaml"
        station.write_text(station.read_text("utf-8").replace(
            "\nstation:\n", "\nstation:\n  counter_page: true\n"), "utf-8")
        hub = self.stage.start_hub(content=content)
        client = Client(hub.port)
        client.sign_in(hub.ctl("staff", "add", "--id", "zhao", "--name", "zhao", "--role", "head",
                               "--station", "demo"))
        self.compare_all(hub, client, "demo")

    def test_centre(self):
        self.record_inputs()
        own = stations.start(self.stage, stations.CENTRE)
        self.compare_all(own.hub, own.client, own.id)


if __name__ == "__main__":
    ending.main()
