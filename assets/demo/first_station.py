"""The state of `./yizhan run --setup`: a hub without content, until the user starts a station."""

import contextlib
import json
import re
import sqlite3

from panel import Json, Panel
from station import Samples, Station
from supervisor import DemoError


class FirstStation(Station):
    def set_up(self, hub_url: str) -> None:
        """Creates the hub's database and its first manager. If the database exists, only records
        the hub's new port."""
        if self.database.exists():
            self.ctl("address", hub_url)
            return
        self._unfinished.touch()
        self.content.mkdir(exist_ok=True)
        name = "Ms Wang" if self.lang == "en" else "王站长"
        output = self.ctl("setup", "--name", name, "--address", hub_url)
        login = re.search(r"(YZB-\S+).*?^ +(\d{6})$", output, re.MULTILINE | re.DOTALL)
        if login is None:
            raise DemoError("yizhanctl printed no badge and PIN for the first manager")
        manager = {"name": name, "role": "head", "badge": login[1], "pin": login[2]}
        samples: Samples = {"staff": [manager], "rider_cards": [], "items": [], "receipts": []}
        self._samples.write_text(json.dumps(samples), encoding="utf-8")
        self._unfinished.unlink()

    def is_started(self) -> bool:
        """Sets the station's id once the setup wizard has created a station. The id is saved, so
        that the kiosk stays with the first station if more are created."""
        file = self.folder / "station"
        if not file.exists():
            uri = self.database.as_uri() + "?mode=ro"
            with contextlib.closing(sqlite3.connect(uri, uri=True, timeout=30)) as database:
                row = database.execute("SELECT id FROM content WHERE kind = 'station'").fetchone()
            if row is None:
                return False
            file.write_text(row[0])
        self.id = file.read_text()
        return True


class SetupPanel(Panel):
    def __init__(self, samples: Samples) -> None:
        super().__init__("setup")
        self._manager = samples["staff"][0]

    def state(self) -> Json:
        return self._manager
