"""A hub and two terminals on machines of their own, as far as a network can tell: booked here, full
there."""

import time
import unittest

import boxes
from stage import StageTest

WHY_NOT = None


class BoxesTest(StageTest):
    def setUp(self):
        if WHY_NOT is not None:
            self.skipTest("this machine allows no network namespaces: " + WHY_NOT)

    def test_on_the_worst_line(self):
        """5 KB/s each way, 2 s there and back, every twentieth packet lost."""
        content = self.stage.content_with_small_series(capacity=1)
        worst = {"rate": 5000, "round_trip_s": 2, "loss": 0.05}
        begun = time.monotonic()
        with boxes.Boxes(["hub", "east", "west"], {"east": {**worst, "seed": 1},
                                                   "west": {**worst, "seed": 2}}) as net:
            hub = self.stage.start_hub(content=content, tls=net.address("hub") + ":8443",
                                       inside=net.inside("hub"))
            east, west = (self.stage.start_kiosk(content=content, inside=net.inside(name),
                                                 waits=False) for name in ("east", "west"))
            east.wait_home()
            west.wait_home()
            online_s = time.monotonic() - begun
            self.assertNotIn("约满", west.small_table())
            east.wait_home()
            begun = time.monotonic()
            east.book_small_table()
            self.assertEqual(len(hub.wait_report("booking")), 1)
            there_s = time.monotonic() - begun
            west.wait(lambda tree: "约满" in tree.text(), "full")
            print("both online after %.0f s, a booking at the hub after %.1f s, full at the other"
                  " terminal after %.1f s" % (online_s, there_s, time.monotonic() - begun))

    def test_booked_here_full_there(self):
        content = self.stage.content_with_small_series(capacity=1)
        with boxes.Boxes(["hub", "east", "west"]) as net:
            hub = self.stage.start_hub(content=content, tls=net.address("hub") + ":8443",
                                       inside=net.inside("hub"))
            east, west = (self.stage.start_kiosk(content=content, inside=net.inside(name))
                          for name in ("east", "west"))
            self.assertIn("plain HTTP is allowed on this machine only",
                          east.refuse("http://%s:8080" % net.address("hub")))
            self.assertNotIn("约满", west.small_table())
            east.book_small_table()
            west.wait(lambda tree: "约满" in tree.text(), "full")
            self.assertEqual([row["kiosk"] for row in hub.wait_report("booking")], ["demo-1"])

            net.unplug("east")
            east.wait(lambda tree: tree.link["state"] == "offline", "offline without its cable")
            net.plug("east")
            east.wait_online()


if __name__ == "__main__":
    WHY_NOT = boxes.enter()
    unittest.main(verbosity=1 if WHY_NOT is None else 2)
