"""Wizard-made stations have what people ask for in winter."""

import ending
import stations
from system.stations import test_programmes


class January(test_programmes.StationTest):
    def choose(self, *endings):
        """Taps the control whose id ends in each of these, on whichever page of the list it is."""
        tree = self.kiosk.settled()
        for end in endings:
            while not (ids := [one for one in tree.ids("") if one.endswith(end)]):
                tree = self.kiosk.tap("nav.on" if tree.has("nav.on") else "nav.next")
            tree = self.kiosk.tap(ids[0])
        return tree

    def test_a_resident_reports_her_heating_and_orders_rice_for_next_week(self):
        self.begin(stations.CENTRE)
        self.start("services.errand-shop",
                   {f"f.services.errand-shop.days.{day}": "1" for day in range(1, 6)})
        self.kiosk = self.own.start_kiosk()
        tree = self.choose("menu.report", "property", "estate-1", "place.3", "place.1",
                           "what.heating")
        self.assertIn("12345", tree.text())
        tree = self.choose("form.next", ".evening", "form.next", "contact.none", "contact.agree")
        self.assertIn("下午 5 点后在家", tree.text())
        self.kiosk.end_visit()
        # These are the steps of 0.7, so no page may come between them.
        self.choose("menu.services", "errand-shop", "item.go", "goods.rice")
        self.assertIn("1月20日", self.kiosk.tap("form.next").text())

    def test_a_fire_hazard_waits_for_two_working_hours_at_most(self):
        self.begin(stations.CENTRE)
        limits = [urgency["within"] for name, form in self.read_objects().items()
                  if name.startswith("request/") and "fire-risk" in name
                  for urgency in form["urgencies"]]
        self.assertEqual({(limit["unit"], limit["n"]) for limit in limits},
                         {("hours", 2), ("desk-hours", 2)})

    def test_a_courier_finds_batteries_cups_and_the_loose_manhole(self):
        self.begin(stations.REST_STOP)
        self.kiosk = self.own.start_kiosk()
        self.assertRegex(self.choose("menu.about").text(), "(?s)拿来就用.*最近的换电柜")
        self.assertIn("纸杯没了", self.choose("amenity-repair").text())
        self.kiosk.end_visit()
        self.assertIn("井盖松了", self.choose("menu.report").text())
        self.assertFalse(self.choose(".loose", "place.other").has("pad.building"))


if __name__ == "__main__":
    ending.main()
