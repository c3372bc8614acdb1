"""Looking for something on the real terminal: by initials, key by key."""

import os

import ending
from stage import StageTest


class SearchTest(StageTest):
    def found(self, kiosk):
        return [node.id for node in kiosk.settled().nodes if node.id.startswith("found.")]

    def type(self, kiosk, letters):
        for letter in letters:
            kiosk.tap("key." + letter)

    def test_by_initials_there_and_back(self):
        self.stage.start_hub()
        kiosk = self.stage.start_kiosk()
        self.assertEqual(kiosk.tap("home.search").screen, "search")
        self.type(kiosk, "lf")
        found = self.found(kiosk)
        self.assertEqual(found[0], "found.service.haircut")
        self.assertNotIn("found.series.haircut-nails", found)
        service = kiosk.tap("found.service.haircut")
        self.assertTrue(service.ids("session.haircut-day."), str(service))
        self.assertTrue(service.has("上门"), str(service))
        back = kiosk.tap("nav.back")
        self.assertEqual(back.screen, "search")
        self.assertEqual(self.found(kiosk), found)
        kiosk.tap("nav.home")
        kiosk.tap("menu.services")
        tree = kiosk.tap("field.search")
        self.assertEqual(tree.node("field.search").value, "")
        tree = kiosk.tap("word.1")
        self.assertEqual(tree.node("field.search").value, "理发")
        self.assertEqual(self.found(kiosk)[0], "found.service.haircut")
        english = kiosk.tap("nav.lang")
        self.assertEqual(english.lang, "en")
        self.assertTrue(english.has("Haircut"), str(english))

    def test_the_index_of_an_earlier_release_is_removed(self):
        kiosk = self.stage.start_kiosk(hub=None)
        kiosk.stop()
        index = os.path.join(kiosk.data, "search.db")
        with open(index, "wb") as file:
            file.write(b"an index")
        kiosk.start()
        kiosk.tap("home.search")
        self.type(kiosk, "lf")
        self.assertEqual(self.found(kiosk)[0], "found.service.haircut")
        self.assertFalse(os.path.exists(index))


if __name__ == "__main__":
    ending.main()
