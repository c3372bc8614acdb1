"""A rest stop's kiosk and phone pages name the centre for what the rest stop lacks.

With YIZHAN_SHOTS=DIR the tests leave pictures of the kiosk there.
"""

import dataclasses
import json
import os
import urllib.parse

import database
import ending
import stations
from members import MemberTest
from plain_client import Client
from system.privacy import wizard_station
from system.upgrade.users import publish, text

CENTRE = dataclasses.replace(stations.CENTRE, programmes={
    **stations.CENTRE.programmes,
    "take.amenities.wifi": "1", "amenities.wifi.line": "Beiqu，密码 88886666"})
NAME, ADDRESS, PHONE = (CENTRE.station[key] for key in ("name", "address", "phone"))


class Elsewhere(MemberTest):
    def begin(self):
        """The centre opens while the rest stop's kiosk is running."""
        self.own, self.kiosk = wizard_station.start(self.stage, stations.REST_STOP)
        self.hub = self.own.hub
        self.centre = self.open_station(CENTRE)
        self.law = f"service.{self.centre}-law-advice"
        self.toilet = f"amenity.{self.centre}-toilet"

    def open_station(self, answers):
        self.stage.clocks.pass_s(5)
        station = stations.answer_wizard(self.own.client, answers)
        self.kiosk.wait_revision()
        return station

    def edit(self, station, kind, id, typed):
        page = self.own.client.get(f"/counter/content/{kind}/edit/{id}?station={station}")
        publish(self.own.client, page, typed)
        self.kiosk.wait_revision()

    def look(self, name):
        if "YIZHAN_SHOTS" in os.environ:
            self.kiosk.screenshot(os.path.join(os.environ["YIZHAN_SHOTS"], name + ".png"))

    def search(self, letters):
        for target in ("home.search", *("key." + letter for letter in letters)):
            self.kiosk.tap(target)
        return self.kiosk.settled()

    def read_phone(self, path):
        return Client(self.hub.port).get(f"/S/{self.own.id}/{path}")

    def search_phone(self, words):
        return text(self.read_phone("services?q=" + urllib.parse.quote(words)))

    def read_digest(self):
        rows = database.rows(os.path.join(self.kiosk.data, "kiosk.db"),
                             "SELECT value FROM meta WHERE key = 'elsewhere'", [])
        return rows[0]["value"] if rows else None

    def test_a_neighbours_dates_and_things_to_borrow_are_told(self):
        self.own = stations.start_empty_hub(self.stage)
        self.hub = self.own.hub
        self.hub.stop()
        self.hub.options, self.hub.public_url = ["--phones", "on"], "https://yizhan.example"
        self.hub.start()
        client = Client(self.hub.port)
        client.sign_in(self.own.manager)
        self.own.id = stations.answer_wizard(client, stations.REST_STOP)
        self.stage.clocks.pass_s(5)
        centre = stations.answer_wizard(client, CENTRE)

        def tell(id, typed):
            publish(client, client.get(
                f"/counter/content/series/edit/{centre}-{id}?station={centre}"), typed)
            return text(self.read_phone(f"services/station/series.{centre}-{id}"))
        self.assertIn("每周五 15:00–16:00，3月5日起", tell("micro-class", {"f.repeat.from": "2027-03-01"}))
        self.assertEqual(tell("micro-class", {"f.repeat.until": "2027-06-30"}).count("3月5日起"), 1)
        self.assertIn("1月23日 周六 15:00–16:00", tell("micro-class", {
            "f.repeat.from": "", "f.repeat.until": "", "f.repeat.every": "date",
            "f.repeat.dates": "2027-01-23"}))
        self.own.id = centre
        self.assertIn("services/station/lendable.", self.search_phone("打气筒"))

    def test_an_offline_kiosk_names_the_centre(self):
        self.begin()
        self.hub.stop()
        self.kiosk.stop()
        self.kiosk.start()
        self.assertIn("这里没有", self.kiosk.tap("amenity.none.toilet").text())
        self.look("toilet")
        self.assertIn(ADDRESS, self.kiosk.tap("elsewhere." + self.toilet).text())
        self.kiosk.tap("nav.home")
        self.assertIn(NAME, self.search("falvzixun").node("found.station." + self.law).name)
        self.look("search")
        page = self.kiosk.tap("found.station." + self.law).text()
        self.look("law")
        for fact in (NAME, ADDRESS, PHONE, "8:30", "在这里约不了"):
            self.assertIn(fact, page)
        self.assertNotRegex(page, "名额|还剩|已满")
        self.kiosk.tap("nav.home")
        self.assertTrue(self.search("cesuo").has("found.station." + self.toilet))
        self.kiosk.tap("nav.home")
        self.assertEqual(self.search("reshui").ids("found.station."), [], "both have hot water")

    def test_a_phone_names_the_centre(self):
        self.begin()
        for words, offer in (("法律咨询", self.law), ("律师", self.law), ("厕所", self.toilet),
                             ("活动", f"series.{self.centre}-micro-class")):
            self.assertIn("services/station/" + offer, self.search_phone(words), words)
        for words in ("热水", "游泳", "不想活了"):
            self.assertNotIn("services/station/", self.search_phone(words), words)
        page = text(self.read_phone("services/station/" + self.law))
        for fact in (NAME, ADDRESS, "tel:" + PHONE, "9:00", "西厢调解室", "在这里约不了"):
            self.assertIn(fact, page)
        self.assertIn(NAME, text(self.read_phone("services/amenity/none.toilet")))
        self.assertIn("-micro-class", text(self.read_phone("activities")))

    def test_nothing_confidential_travels(self):
        self.begin()
        digest = self.read_digest()
        self.assertIn(self.law, digest)
        objects = [(row["kind"], row["id"], json.loads(row["body"]))
                   for row in self.hub.rows("SELECT kind, id, body FROM content")]
        hidden = [(kind, id, body) for kind, id, body in objects
                  if body.get("station") == self.centre and body.get("confidential")]
        self.assertLessEqual({"series", "request"}, {kind for kind, _, _ in hidden})
        for kind, id, body in hidden:
            self.assertNotIn(f"{kind}.{id}", digest)
            self.assertNotIn(body["shown"]["zh"], digest)
            self.assertEqual(self.read_phone(f"services/station/{kind}.{id}").status, 404)
        for private in ("88886666", CENTRE.hours["night_phone"], "志愿律师"):
            self.assertIn(private, str(objects))
            self.assertNotIn(private, digest)

    def test_the_manager_chooses_the_neighbours(self):
        self.begin()
        point = self.open_station(stations.POINT)
        self.assertEqual(len(json.loads(self.read_digest())["stations"]), 2)
        self.edit(self.centre, "station", self.centre, {"f.address": "新华路 9 号"})
        self.assertIn("新华路 9 号", self.read_digest())
        self.edit(self.own.id, "station", self.own.id, {"f.neighbours.0": point})
        self.assertNotIn(self.centre, self.read_digest())
        self.assertEqual(self.search("falvzixun").ids("found.station."), [])
        self.assertNotIn(NAME, self.search_phone("法律咨询"))

    def test_stations_keep_the_order_of_their_opening(self):
        """The order matters because a station's default neighbours are the first nine stations in
        it."""
        self.begin()
        point = self.open_station(stations.POINT)
        order = {row["id"]: json.loads(row["body"])["order"]
                 for row in self.hub.rows("SELECT id, body FROM content WHERE kind = 'station'")}
        self.assertLess(order[self.own.id], order[self.centre])
        self.assertLess(order[self.centre], order[point])

    def test_the_manager_chooses_no_neighbours(self):
        self.begin()
        form = self.own.client.get(
            f"/counter/content/station/edit/{self.own.id}?station={self.own.id}")
        self.assertRegex(text(form), f'value="{self.own.id}"[^>]*>本站（只选它')
        self.edit(self.own.id, "station", self.own.id, {"f.neighbours.0": self.own.id})
        self.assertIsNone(self.read_digest())
        self.assertNotIn(NAME, self.search_phone("法律咨询"))


if __name__ == "__main__":
    ending.main()
