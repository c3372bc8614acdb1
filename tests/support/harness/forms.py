"""How a visitor fills in a form, for the tests that need a request."""

from stage import StageTest

PHONE = "13812345678"
SURNAME = "王"


class FormTest(StageTest):
    def fill_form(self, kiosk):
        """A request about a house: which building, what is wrong."""
        for what in ("menu.report", "item.property", "item.go", "place.fangji", "place.1",
                     "field.what.light"):
            tree = kiosk.tap(what)
        self.assertEqual(tree.screen, "contact", str(tree))

    def fill_name(self, kiosk):
        for what in ("field.name", "field.address.1", "key." + SURNAME, "name.done"):
            kiosk.tap(what)

    def file(self, kiosk, phone=PHONE):
        self.fill_form(kiosk)
        if phone:
            self.fill_name(kiosk)
            kiosk.tap("field.phone")
            for digit in phone:
                kiosk.tap("key." + digit)
            review = kiosk.tap("contact.agree")
        else:
            review = kiosk.tap("contact.none")  # an equal choice: it leads on at once
        self.assertEqual(review.screen, "review")
        self.assertNotIn(PHONE, review.text().replace(" ", ""))
        tree = kiosk.tap("submit")
        self.assertEqual(tree.screen, "result", str(tree))
        qr = tree.of_role("qr")[0].value
        return qr, qr.rsplit("/T/", 1)[1].split(".")[0]
