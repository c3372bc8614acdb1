"""Helpers shared by record_stations.py, which archives the content of stations made by each
release's setup wizard, and test_stations.py, which reads that archive."""

import pathlib

from members import MemberTest
from system.upgrade.updating import Manager

ARCHIVE = pathlib.Path(__file__).with_name("stations.tar.xz")


def start_manager(stage, content):
    """Starts a hub with the one station of this folder, and signs a manager in."""
    station, = (path.parent.name for path in content.glob("*/station.yaml"))
    hub = stage.start_hub(content=str(content), counter=True)
    # This code also runs against release 0.8, whose yizhanctl lacks --all-stations and gives a
    # manager all stations by default.
    everywhere = ["--all-stations"] if "--all-stations" in hub.ctl("staff", "--help") else []
    said = hub.ctl("staff", "add", "--id", "qin", "--name", "秦主任", "--role", "head", *everywhere)
    return Manager(hub, MemberTest.badge_of(said), station)


def take_all_updates(stage, content, exported):
    """Applies all content updates to the station in the folder `content`, and exports the result to
    `exported`. Returns the reasons for which changes were left out, followed by the updates that
    are still pending."""
    manager = start_manager(stage, content)
    _, left_out = manager.take_all()
    waiting = manager.list_waiting()
    manager.hub.ctl("export", str(exported))
    manager.hub.stop()
    return left_out + sorted(waiting)
