"""The command line of yizhan-demo-history, and a demo without history."""

import json
import os

import sample  # Importing `sample` puts the modules below on the search path.
import ending
from members import MemberTest


class ProgramTest(MemberTest):
    def test_an_empty_station_has_staff_and_cards_but_no_records(self):
        hub, handout = sample.start_demo_hub(self.stage, "--empty")
        self.assertEqual([one["role"] for one in handout["staff"]], ["greeter", "officer", "head"])
        self.assertEqual(handout["receipts"], [])
        self.assertEqual({row["kind"] for row in hub.report("op")} - {"census"},
                         {"publish", "member", "enroll", "retire", "card"})
        self.assertEqual(handout["items"][0]["code"],
                         self.stage.ctl("thing", "--group", "powr", "--last", "1").strip())
        kiosk = self.stage.start_kiosk(content=hub.content)
        head = handout["staff"][2]
        self.assertEqual(self.sign_in(kiosk, head["badge"], head["pin"]).screen, "desk")

    def test_each_demo_has_its_own_secrets_and_is_never_overwritten(self):
        paths = [os.path.join(self.stage.folder, name) for name in ("a.db", "b.db")]
        first, second = (json.loads(sample.make_history(path, sample.SOURCE, "--empty").stdout)
                         for path in paths)
        self.assertNotEqual(first["staff"][0]["badge"], second["staff"][0]["badge"])
        self.assertNotEqual(first["rider_cards"], second["rider_cards"])
        with open(paths[0] + ".key", "rb") as one, open(paths[1] + ".key", "rb") as other:
            self.assertNotEqual(one.read(), other.read())
        before = os.stat(paths[0])
        again = sample.make_history(paths[0], sample.SOURCE)
        self.assertEqual((again.returncode, again.stdout), (1, ""))
        self.assertIn("already exists", again.stderr)
        self.assertEqual(os.stat(paths[0]), before)

    def test_a_failure_leaves_nothing_behind(self):
        folder = os.path.join(self.stage.folder, "hub")
        os.mkdir(folder)
        result = sample.make_history(os.path.join(folder, "hub.db"), os.path.join(folder, "none"))
        self.assertEqual((result.returncode, result.stdout), (1, ""))
        self.assertIn("none", result.stderr)
        self.assertEqual(os.listdir(folder), [])


if __name__ == "__main__":
    ending.main()
