"""The panel of the phone of the repairer who got the latest job. It prints the job's slip as the
manager on the staff web page, and opens the link in the slip's QR code."""

import contextlib
import http.client
import sqlite3

from panel import Json, Panel, Refusal
from panel_poster import StaffPage
from station import Samples, Station

LATEST_JOB = ("SELECT ticket FROM report_job WHERE state IN ('passed', 'accepted', 'finished')"
              " ORDER BY passed_at DESC LIMIT 1")


class RepairerPanel(Panel):
    def __init__(self, station: Station, samples: Samples, hub_port: int) -> None:
        super().__init__("repairer")
        self._database = station.database
        self._staff = samples["staff"]
        self._hub_port = hub_port
        self._path: str | None = None

    def state(self) -> Json:
        return {"path": self._path}

    def act(self, action: str, arguments: Json) -> None:
        if action != "scan":
            raise Refusal("expected the action 'scan'")
        try:
            self._path = self._print_slip()
        except (OSError, http.client.HTTPException, sqlite3.Error) as error:
            raise Refusal(f"the manager could not print the job slip: {error}") from None

    def _print_slip(self) -> str | None:
        """Returns the URL path in the QR code of the latest job's slip, or None if no outside party
        has a job."""
        address = self._database.resolve().as_uri() + "?mode=ro"
        with contextlib.closing(sqlite3.connect(address, uri=True)) as database:
            job = database.execute(LATEST_JOB).fetchone()
        if job is None:
            return None
        manager = next(person for person in self._staff if person["role"] == "head")
        page = StaffPage(self._hub_port)
        page.open("/counter")
        page.submit("/counter/in", badge=manager["badge"], pin=manager["pin"])
        page.open(f"/counter/job_slip/{job[0]}")
        path = page.need(r'id="job-link">[^<]*(/J/[^<]+)<', "link of the job")
        page.submit("/counter/out")
        return path
