"""The walk of test_markers.py, at the stations that the wizard makes.

Their forms, boards and ids differ from the example's. A resident fills in every form on her phone,
and the manager every form at the desk. No marker may then be in a file, or be shown to another
reader.
"""

import collections
import dataclasses
import html
import os
import pathlib
import re
import subprocess
import sys

import database
import ending
import station
import stations
import test_markers
import wizard_station
from markers import Markers
from plain_client import Client
from reader import Reader, resolve
from stage import ROOT, wait_until
from system.upgrade.users import submit, text
from writer import Writer


class WizardStation(station.Station):
    def __init__(self, stage, answers):
        self.own, self.kiosk = wizard_station.start(stage, answers)
        self.stage, self.hub, self.markers, self.subjects = stage, self.own.hub, Markers(), {}
        self.read_content()


class WizardMarkerTest(test_markers.MarkerTest):
    test_typed_texts_are_personal = None

    def setUp(self):
        self.findings = collections.defaultdict(set)

    def walk(self, answers):
        self.station = here = WizardStation(self.stage, answers)
        self.hub, self.log, self.markers, own = here.hub, here.log, here.markers, here.own
        self.manager = Reader(here, "manager", own.manager)
        writer, resident = Writer(self.manager), Writer(Reader(here, "the slip's holder"))
        self.public = ["/S/" + own.id, "/R/" + own.id]
        resident.crawl(*self.public)
        self.slips = [path.partition("?")[0] for path in resident.reader.visited if "new=1" in path]
        for row in self.hub.rows("SELECT id FROM content WHERE kind = 'request'"):
            writer.visit("/counter/new/request/" + row["id"])
        for ticket in self.list_tickets(test_markers.OPEN):
            writer.work_on(ticket)
        here.kiosk.wait_handed_over()
        self.log.catch_up()
        self.search_files("plain")

        self.read_as_manager(self.manager)
        self.assertGreater(len(self.slips), 0)
        self.assertGreater(len(self.manager.saw), 20, "the others' blindness would prove nothing")
        readers = self.read_as_outsiders() + [
            Reader(here, role, here.hire(word, own.id)).survey(*self.list_telling())
            for role, word in (("a greeter", "greeter"), ("an officer of no grid", "officer"))]
        for reader in readers:
            for seen, paths in reader.saw.items():
                marker = self.markers[seen]
                if self.is_confidential(marker) or not self.may_read(reader, marker):
                    self.report("shown", marker, test_markers.name_page(reader, paths))
        self.assertFalse(self.findings, "\n".join(self.describe_findings()))
        self.read_as_viewer()

    def read_at_neighbour(self):
        """Opens a riders' rest stop near the community centre, and checks what a visitor to the
        rest stop's kiosk can read about the centre."""
        own = self.station.own
        client = Client(own.hub.port)
        client.sign_in(own.hub.ctl("staff", "add", "--id", "street", "--name", "赵姐", "--role",
                                   "head", "--all-stations"))
        there = dataclasses.replace(own, id=stations.answer_wizard(client, stations.REST_STOP))
        kiosk = there.start_kiosk()
        kiosk.wait_revision()
        for letters in ("lvshi", "tiaojie", "huodong", "cesuo"):
            for target in ("home.search", *("key." + letter for letter in letters)):
                kiosk.tap(target)
            results = kiosk.settled()
            self.assertTrue(results.ids("found.station."), letters)
            page = kiosk.tap(results.ids("found.station.")[0]).text()
            self.assertIn(stations.CENTRE.station["address"], page)
            self.assertEqual(self.markers.found_in((results.text() + page).encode()), [])
            kiosk.tap("nav.home")
        path = os.path.join(kiosk.data, "kiosk.db")
        self.assertEqual(database.rows(
            path, "SELECT id FROM content WHERE body ->> 'station' = ?", [own.id]), [])
        self.search_files("plain")
        self.assertFalse(self.findings, "\n".join(self.describe_findings()))

    def fill_the_figures(self):
        """Gives the statistics personal data to leak: a resident in the register, and a day's usage
        report with a search for a marker."""
        here, kiosk = self.station.own.id, self.station.kiosk
        # A station of the kind "point" has no estates.
        if self.hub.rows("SELECT id FROM content WHERE kind = 'estate'"):
            submit(self.manager, self.manager.get(f"/counter/ledger/people/new/{here}-estate-1/3"),
                   "f.unit", {"f.name": self.markers.new("f.name", "the register"), "f.unit": "1",
                              "f.room": "201", "part": "people.save"})
            self.assertEqual(len(self.hub.rows("SELECT id FROM resident")), 1)
        kiosk.tap("home.search")
        kiosk.type(self.markers.new("field.search", "the kiosk"))
        kiosk.wait(lambda tree: tree.settled and tree.node("field.search").value)
        kiosk.end_visit()
        kiosk.stop()
        self.stage.clocks.pass_s(86400)
        kiosk.start()
        self.hub.wait_report("use", what="missed")

    def follow_every_link(self, viewer):
        """Follows every link as the read-only account `viewer`, and returns the paths reached.
        Pages of earlier years are empty, and are left out."""
        paths = ["/counter"]
        for path in paths:
            page = viewer.get(path)
            self.assertEqual(page.status, 200, path)
            self.assertEqual([form.action for form in page.forms if form.method == "POST"],
                             ["/counter/out"] if page.forms else [])
            if ".pdf" in path:
                words = subprocess.run(["pdftotext", "-", "-"], input=page.body, check=True,
                                       capture_output=True).stdout
                self.assertEqual(self.markers.found_in(words), [], path)
            elif page.forms:
                links = (resolve(page.path, html.unescape(link)) for link in re.findall(
                    r'<(?:a|button) [^>]*?(?:href|formaction)="([^"#][^"]*)"', text(page)))
                paths += dict.fromkeys(link for link in links if link not in paths
                                       and not re.search("period=202[56]", link))
            self.assertLess(len(paths), 100)
        return paths

    def read_as_viewer(self):
        """An account with the read-only role "viewer" follows every link, and tries each address
        where the manager saw a marker."""
        self.fill_the_figures()
        viewer = Reader(self.station, "a viewer", self.station.hire("viewer", self.station.own.id))
        paths = self.follow_every_link(viewer)
        source = pathlib.Path(ROOT, "src/hub/web/routes/routes.c").read_text("utf-8")
        table = re.search(r"viewer_routes\[\] = .*?};", source, re.S)[0]
        self.assertEqual({path.partition("?")[0].removeprefix("/counter") for path in paths},
                         set(re.findall(r'{"([^"]*)", (?!NULL|nullptr)', table)) - {"/"})
        self.assertIn('<svg class="chart"', text(viewer.get("/counter/figures/use")))
        tried = {path for seen in self.manager.saw.values() for path in seen}
        tried |= {"/counter/alerts", "/counter/pulse", "/counter/more", "/counter/ledger/figures"}
        for path in tried:
            if path.startswith("/counter/"):
                self.assertEqual(viewer.get(path).status, 403, path)
        self.assertEqual(dict(viewer.saw), {})
        self.check_that_no_kiosk_knows_the_viewer()

    def check_that_no_kiosk_knows_the_viewer(self):
        """Checks that the hub does not send a viewer's account to kiosks. The feed is ordered, so
        once the kiosk has a later account, it would also have received the viewer's."""
        def list_ids():
            path = os.path.join(self.station.kiosk.data, "kiosk.db")
            return [row["id"] for row in database.rows(path, "SELECT id FROM member", [])]
        here = self.station.own.id
        self.station.hire("head", here)
        wait_until(lambda: "head-" + here in list_ids(), "the later account")
        self.assertNotIn("viewer-" + here, list_ids())

    def test_centre(self):
        self.walk(stations.CENTRE)
        self.read_at_neighbour()

    def test_rest_stop(self):
        self.walk(stations.REST_STOP)

    def test_point(self):
        self.walk(stations.POINT)


if __name__ == "__main__":
    if "YIZHAN_ISOLATED" not in os.environ:
        command = [*test_markers.ISOLATED, sys.executable, "-B", *sys.argv]
        os.execvp(command[0], command)
    ending.main()
