"""What the recording of the releases' stations shares with their test."""

import pathlib

from members import MemberTest
from system.upgrade.updating import Manager

ARCHIVE = pathlib.Path(__file__).with_name("stations.tar.xz")


def start_manager(stage, content):
    """Starts a hub with the one station of this folder, and signs a manager in."""
    station, = (path.parent.name for path in content.glob("*/station.yaml"))
    hub = stage.start_hub(content=str(content), counter=True)
    # Release 0.8, whose stations are recorded with this, lacks the option and means the same.
    everywhere = ["--all-stations"] if "--all-stations" in hub.ctl("staff", "--help") else []
    said = hub.ctl("staff", "add", "--id", "qin", "--name", "秦主任", "--role", "head", *everywhere)
    return Manager(hub, MemberTest.badge_of(said), station)


def take_all_updates(stage, content, exported):
    """Returns the reasons for which changes were left out, and the updates that still wait."""
    manager = start_manager(stage, content)
    _, left_out = manager.take_all()
    waiting = manager.list_waiting()
    manager.hub.ctl("export", str(exported))
    manager.hub.stop()
    return left_out + sorted(waiting)
