"""Gives the demo today's content at each start, and keeps what the user published in the studio.

`yizhanctl load` cannot do this alone. It refuses a folder that would undo a publication, and with
--replace it undoes it. So the content in force is exported over the copy generated last time. The
difference between the two is the user's work, which is merged into today's copy before the load.
"""

import datetime
import re
import shutil
import tempfile
from pathlib import Path

import content
from merge import merge_folders
from panel_phone import STAFF_PHONE
from station import STATION_ID, Station
from supervisor import DemoError, say

BEIJING = datetime.timezone(datetime.timedelta(hours=8))


def generate(source: Path, target: Path, desk_printer_port: int, lang: str) -> None:
    """Writes today's content, with the settings that the demo page needs."""
    content.write_current(source, target, datetime.datetime.now(BEIJING).date())
    file = target / STATION_ID / "station.yaml"
    text = re.sub(r"^  (counter_page|desk_printer):.*\n(   .*\n)*", "",
                  file.read_text(encoding="utf-8"), flags=re.MULTILINE)
    settings = ("  counter_page: true\n"
                f'  desk_printer: {{uri: "tcp://127.0.0.1:{desk_printer_port}"}}\n')
    before, id_line, after = text.partition(f"\n  id: {STATION_ID}\n")
    if not id_line:
        raise DemoError(f"{source / STATION_ID / file.name} needs the line '  id: {STATION_ID}'")
    file.write_text(before + id_line + settings + after, encoding="utf-8")
    # The phone numbers in the sample content are fictitious, so they are replaced by that of the
    # demo's simulated phone. Otherwise an alarm would ring nobody on duty.
    _set_values(file, "phone", STAFF_PHONE)
    _set_values(file, "night_phone", STAFF_PHONE)
    _set_values(file.with_name("duties.yaml"), "phone", STAFF_PHONE)
    _set_values(file.with_name("escalation.yaml"), "lang", lang)


def _set_values(file: Path, key: str, value: str) -> None:
    if file.exists():
        text = re.sub(rf"^( +{key}:) .*", rf"\1 {value}", file.read_text(encoding="utf-8"),
                      flags=re.MULTILINE)
        file.write_text(text, encoding="utf-8")


def refresh_content(station: Station, source: Path, desk_printer_port: int) -> None:
    """Writes today's content to station.content, and loads it into the hub's database if that
    exists."""
    with tempfile.TemporaryDirectory(dir=station.folder) as scratch:
        today = Path(scratch, "today")
        generate(source, today, desk_printer_port, station.lang)
        if station.database.exists():
            if _files(today) == _files(station.content):
                return
            try:
                _load(station, source, today, Path(scratch))
            except DemoError as error:
                say(f"{error}\nToday's content could not be loaded, so the demo keeps the content "
                    "it had. `./yizhan run --fresh` starts anew.")
                if not station.content.exists():
                    shutil.copytree(source, station.content)
                return
        if station.content.exists():
            station.content.rename(Path(scratch, "earlier"))
        today.rename(station.content)


def _load(station: Station, source: Path, today: Path, scratch: Path) -> None:
    base = station.content
    if not base.exists():
        # Without a copy of the content last loaded there is no base for a merge, so a plain load is
        # tried first. This is the case for a database from an older version of the demo, which
        # loaded kiosk-config directly.
        try:
            station.ctl("load", today, "--yes")
            return
        except DemoError:
            base = source  # the load was refused because the user has published changes
    in_force, merged = scratch / "in-force", scratch / "merged"
    shutil.copytree(base, in_force)
    station.ctl("export", in_force, "--replace")
    shutil.copytree(today, merged)
    merge_folders(base, in_force, merged)
    station.ctl("load", merged, "--yes")


def _files(folder: Path) -> dict[Path, bytes]:
    return {file.relative_to(folder): file.read_bytes()
            for file in folder.rglob("*") if file.is_file()}
