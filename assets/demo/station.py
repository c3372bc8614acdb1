"""The demo station's stored state (build/run): its database, sample logins and enrolment."""

import json
import re
import shutil
import tempfile
import time
from pathlib import Path
from typing import NotRequired, TypedDict

from supervisor import DemoError, Supervisor, say

STATION_ID = "demo"
TOKEN_LIFETIME_S = 23 * 3600  # the hub accepts an enrolment token for 24 hours


class Samples(TypedDict):
    """The sample staff badges, rider cards, items and receipts that the demo page offers to scan,
    as the program yizhan-demo-history prints them."""

    # The language of the sample names and typed texts. If the key is missing, they are Chinese.
    lang: NotRequired[str]
    staff: list[dict[str, str]]
    rider_cards: list[dict[str, str]]
    items: list[dict[str, object]]
    receipts: list[dict[str, object]]


class Station:
    def __init__(self, folder: Path, programs: Path, supervisor: Supervisor, lang: str) -> None:
        self.id = STATION_ID
        self.lang = lang
        self.folder = folder
        self.programs = programs
        self.database = folder / "hub.db"
        self.content = folder / "content"
        self.kiosk_data = folder / "kiosk"
        self._supervisor = supervisor
        self._samples = folder / "samples.json"
        self._unfinished = folder / "unfinished"

    def open(self, is_fresh: bool) -> None:
        """Creates the station's folder. An existing one is removed first if `is_fresh` is set or if
        its creation was cut short."""
        if (is_fresh or self._unfinished.exists()) and self.folder.exists():
            shutil.rmtree(self.folder)
        self.folder.mkdir(parents=True, exist_ok=True)
        self.folder.chmod(0o700)  # the folder holds badges, PINs and receipts

    def ctl(self, *arguments: str | Path) -> str:
        return self._supervisor.run(self.programs / "yizhanctl", *arguments, "--db", self.database)

    def create(self, is_empty: bool) -> None:
        """Makes the hub's database from self.content."""
        self._unfinished.touch()
        self._samples.write_text(self._make_history(self.database, is_empty), encoding="utf-8")
        self._unfinished.unlink()

    def back_up(self) -> None:
        """Backs up the hub's database, replacing the backup of the last start. The hub must have
        run once, so that it has its keys."""
        if not Path(f"{self.database}.recovery").exists():
            (self.folder / "recovery-code.txt").write_text(self.ctl("recovery"))
        backups = self.folder / "backup"
        if backups.exists():
            shutil.rmtree(backups)
        backups.mkdir()
        self.ctl("backup", backups / "hub.db")

    def samples(self) -> Samples:
        if not self._samples.exists():
            self._samples.write_text(json.dumps(self._add_staff()), encoding="utf-8")
        samples: Samples = json.loads(self._samples.read_text(encoding="utf-8"))
        return samples

    def enrolment_token(self) -> str | None:
        """Returns the token with which the kiosk enrols, or None if it is enrolled already. The
        token is saved and reused until the hub knows the kiosk."""
        file = self.folder / "token"
        if self.kiosk_data.is_dir() and re.search(rf"kiosk {self.id}-\d+ +active",
                                                  self.ctl("status")):
            file.unlink(missing_ok=True)
            return None
        if (not file.exists() or file.stat().st_size == 0
                or time.time() - file.stat().st_mtime > TOKEN_LIFETIME_S):
            file.write_text(self.ctl("enroll", "--station", self.id))
        return file.read_text().strip()

    def _make_history(self, database: Path, is_empty: bool) -> str:
        return self._supervisor.run(self.programs / "yizhan-demo-history", "--db", database,
                                    "--content", self.content, "--lang", self.lang,
                                    *(["--empty"] if is_empty else []))

    def _add_staff(self) -> Samples:
        """Adds the demo's sample staff to a database that an older version of the demo created
        without them."""
        say("adding the demo's staff to the station in build/run")
        with tempfile.TemporaryDirectory(dir=self.folder) as scratch:
            model: Samples = json.loads(self._make_history(Path(scratch, "hub.db"), True))
        known = {line.split()[0] for line in self.ctl("staff", "list").splitlines()}
        for person in model["staff"]:
            staff_id = "demo-" + person["role"]
            action = ["renew"] if staff_id in known else [
                "add", "--name", person["name"], "--role", person["role"], "--station", STATION_ID]
            output = self.ctl("staff", *action, "--id", staff_id)
            login = re.search(r"^ +(YZB-\S+)$.*^ +(\d{6})$", output, re.MULTILINE | re.DOTALL)
            if login is None:
                raise DemoError(f"yizhanctl printed no badge and PIN for {staff_id}")
            person["badge"], person["pin"] = login.groups()
        return {"staff": model["staff"], "items": model["items"], "rider_cards": [], "receipts": []}
