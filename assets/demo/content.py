"""Writes a copy of the demo's content whose dates are current, marked as sample data.

usage: content.py SOURCE_DIR TARGET_DIR

The copy depends only on the month, so it changes on the first day of each month and on no other.
Entries are recognised by their keys, not by their wording. TARGET_DIR is replaced.
"""

import json
import re
import shutil
import sys
from collections.abc import Callable
from datetime import date, datetime, timedelta, timezone
from pathlib import Path

import yaml

import errands
import festivals
from festivals import Span
from yaml_file import Value, YamlFile

BEIJING = timezone(timedelta(hours=8))
STATION = "demo"
# How many months back the generated content reaches. The demo's sample history needs calendars and
# events for the months that it covers.
MONTHS_BEHIND = 6
# A file of this name shows that a folder is a generated copy of the sample content, which the demo
# may replace.
MARKER = ".sample-data"
# Files are read in the order of their names, so these notices come before those of notices.yaml.
SAMPLE_NOTICES = Path(__file__).with_name("demo-notices.yaml")
# The logo and the posters are not in kiosk-config, so that no real station inherits them.
SAMPLE_LOOK = Path(__file__).with_name("look")
ESTIMATE_REMARK = "仅供演示，日期是估计的 Only for the demo: these dates are an estimate."
DATE = re.compile(r"^[^#\n]*\d{4}-\d\d-\d\d", re.MULTILINE)
ENGLISH_MONTHS = ("January", "February", "March", "April", "May", "June", "July", "August",
                  "September", "October", "November", "December")


def add_months(month: date, months: int) -> date:
    year, index = divmod(month.year * 12 + month.month - 1 + months, 12)
    return date(year, index + 1, 1)


def years_around(month: date) -> range:
    return range(add_months(month, -MONTHS_BEHIND).year, month.year + 2)


def both(zh: str, en: str) -> str:
    zh, en = (json.dumps(text, ensure_ascii=False) for text in (zh, en))
    return f"{{zh: {zh}, en: {en}}}"


def in_chinese(day: date) -> str:
    return f"{day.month} 月 {day.day} 日"


def in_english(day: date) -> str:
    return f"{day.day} {ENGLISH_MONTHS[day.month - 1]}"


def span_of(entry: Value) -> Span:
    return Span(entry["from"].day, entry["until"].day)


def span_keys(span: Span) -> str:
    return f"from: {span.first}, until: {span.last}"


# ---- calendars ----

def write_estimate(path: Path, year: int) -> None:
    lines = [f"# {year} 年放假表（估计） An estimate for {year}: the holidays that the law gives,",
             "# without bridge days, and typical school terms."]
    if not festivals.is_known(year):
        lines.append("# The lunar festivals of this year are approximate.")
    lines += ["calendar:", f"  id: {year}", "  announced: false", "  holidays:"]
    for holiday in festivals.holidays(year):
        lines.append(f"    - {{name: {both(holiday.zh, holiday.en)}, {span_keys(holiday.days)}}}")
    lines += ["  terms:"] + [f"    - {{{span_keys(s)}}}" for s in festivals.school_terms(year)]
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")


def complete_terms(file: YamlFile, year: int) -> None:
    """Adds a typical school term for each half of the year in which the calendar has none."""
    calendar = file.root["calendar"]
    terms = [span_of(term) for term in calendar.items("terms")]
    terms += [typical for typical in festivals.school_terms(year)
              if not any(t.first <= typical.last and typical.first <= t.last for t in terms)]
    entries = [f"{{{span_keys(term)}}}" for term in sorted(terms)]
    if "terms" in calendar:
        file.replace_list(calendar["terms"], entries)
    else:
        indent = " " * calendar.node.start_mark.column
        file.replace(calendar, f"{file.source(calendar)}\n{indent}terms: [{', '.join(entries)}]")


def write_calendars(folder: Path, month: date) -> list[Span]:
    """Writes a calendar file for each year that the demo needs, and returns the holidays of all
    those years."""
    # The shipped calendars of future years are kept. Otherwise the hub would offer them to the
    # station as updates.
    shipped = [int(path.stem.removeprefix("calendar-")) for path in folder.glob("calendar-*.yaml")]
    years = sorted({*years_around(month), *(year for year in shipped if year > month.year)})
    paths = {year: folder / f"calendar-{year}.yaml" for year in years}
    for path in set(folder.glob("calendar-*.yaml")) - set(paths.values()):
        path.unlink()
    holidays: list[Span] = []
    for year, path in paths.items():
        if not path.exists():
            write_estimate(path, year)
        file = YamlFile(path)
        complete_terms(file, year)
        file.save()
        holidays += map(span_of, file.root["calendar"].items("holidays"))
    return holidays


def adopt_estimates(folder: Path) -> None:
    """Marks the estimated years as announced, in the demo's copy only.

    Otherwise the hub warns that its calendar runs out. A real station must get that warning until
    its staff enter the official dates, but the demo has no one to do so.
    """
    for path in folder.glob("calendar-*.yaml"):
        file = YamlFile(path)
        announced = file.root["calendar"]["announced"]
        if announced.text != "true":
            file.replace(announced, f"true  # {ESTIMATE_REMARK}")
            file.save()


# ---- entries with dates ----

def next_span(span: Span, month: date, move: Callable[[date, int], date]) -> Span:
    """Returns the first yearly repeat of the span that was not over when the month began."""
    years = month.year - span.last.year
    if move(span.last, month.year) < month:
        years += 1
    return Span(move(span.first, span.first.year + years), move(span.last, span.last.year + years))


def set_span(file: YamlFile, entry: Value, span: Span) -> None:
    file.replace(entry["from"], span.first)
    file.replace(entry["until"], span.last)


def renew_season(file: YamlFile, entry: Value, month: date) -> None:
    if "from" in entry and "until" in entry:
        span = span_of(entry)
        is_lunar = all(map(festivals.is_around_spring_festival, span))
        move = festivals.same_occasion if is_lunar else festivals.same_date
        set_span(file, entry, next_span(span, month, move))


def renew_poster(file: YamlFile, notice: Value, month: date) -> None:
    """Moves a poster's display period into the given month. The days of the month stay the same,
    because they lead up to a monthly event."""
    first, last = (month.replace(day=day.day) for day in span_of(notice))
    set_span(file, notice, Span(first, last))


def renew_cancellation(file: YamlFile, notice: Value, month: date) -> None:
    """Moves a notice about cancelled sessions by whole weeks, so that they keep their weekday."""
    old = span_of(notice)
    shift = next_span(Span(old.last, old.last), month, festivals.same_occasion).last - old.last
    shift = timedelta(weeks=round(shift.days / 7))
    set_span(file, notice, Span(old.first + shift, old.last + shift))
    zh, en = notice["title"]["zh"].text, notice["title"]["en"].text
    for session in notice.items("sessions"):
        series, text, *time = session.text.split(".")
        was = date.fromisoformat(text)
        day = was + shift
        file.replace(session, ".".join([series, str(day), *time]))
        zh = zh.replace(in_chinese(was), in_chinese(day))
        en = re.sub(rf"\b{was.day}\b", str(day.day), en)
        en = en.replace(ENGLISH_MONTHS[was.month - 1], ENGLISH_MONTHS[day.month - 1])
    file.replace(notice["title"], both(zh, en))


def renew_series(file: YamlFile, series: Value, month: date) -> None:
    repeat, starts = series["repeat"], series["starts"].text.removeprefix("0")
    hours = f"{starts}–{series['ends'].text}"
    if "dates" in repeat:
        days = sorted({festivals.same_occasion(day.day, year)
                       for day in repeat.items("dates") for year in years_around(month)})
        file.replace_list(repeat["dates"], [str(day) for day in days])
        coming = [day for day in days if day >= month][:len(list(repeat.items("dates")))]
        time = hours if len(coming) == 1 else starts
        file.replace(series["when"], both(f"{'、'.join(map(in_chinese, coming))} {time}",
                                          f"{', '.join(map(in_english, coming))}, {time}"))
    elif "from" in repeat and "until" in repeat:
        span = next_span(span_of(repeat), month, festivals.same_occasion)
        set_span(file, repeat, span)
        zh, en = ("，工作日", "weekdays ") if repeat["every"].text == "working-day" else ("", "")
        file.replace(series["when"], both(
            f"{in_chinese(span.first)}至 {in_chinese(span.last)}{zh} {hours}",
            f"{in_english(span.first)} to {in_english(span.last)}, {en}{hours}"))


def renew_programme(file: YamlFile, broadcast: Value, month: date) -> None:
    """Rewrites a broadcast's weekly subjects so that they run from last month to next month. Those
    before this month get a replay link."""
    shows = list(broadcast.items("programme"))
    # A subject that mentions the year (年) suits only the end of a year, so it is left out of the
    # weekly cycle.
    all_year = [show for show in shows if "年" not in show["subject"]["zh"].text] or shows
    entries = []
    weekday = shows[0]["date"].day.weekday()
    day = festivals.nearest_weekday(add_months(month, -1) + timedelta(3), weekday)
    while day < add_months(month, 2):
        subject = all_year[day.toordinal() // 7 % len(all_year)]["subject"]
        replay = f", replay: {broadcast['live'].text}/{day:%m%d}" if day < month else ""
        entries.append(f"{{date: {day}, subject: {both(subject['zh'].text, subject['en'].text)}"
                       f"{replay}}}")
        day += timedelta(weeks=1)
    file.replace_list(broadcast["programme"], entries)


def cover_the_day(file: YamlFile, duty: Value) -> None:
    """Makes a duty last for all of the desk's staffed hours, because the staff's rota would
    otherwise warn of an unstaffed shift."""
    station = YamlFile(file.path.with_name("station.yaml")).root["station"]
    if "week" in station:
        clocks = re.findall(r"\d+:\d\d", station["week"]["mon"]["staffed"].text)
    else:
        clocks = [station["desk"][key].text for key in ("opens", "closes")]
    file.replace(duty["starts"], clocks[0].zfill(5))
    file.replace(duty["ends"], clocks[-1].zfill(5))


def renew_holiday_duty(file: YamlFile, duty: Value, month: date, holidays: list[Span]) -> None:
    """Repeats a holiday duty on every holiday in the twelve months from `month`. The source content
    has it on one holiday only."""
    cover_the_day(file, duty)
    days = {span.first + timedelta(n) for span in holidays
            for n in range((span.last - span.first).days + 1)}
    file.replace_list(duty["dates"],
                      [str(day) for day in sorted(days) if month <= day < add_months(month, 12)])


def mark_as_sample(file: YamlFile, station: Value) -> None:
    """Renames the station so that its name says it is a demo. The name appears on the kiosk's
    screens, on receipts and on the staff web page."""
    name = station["name"]
    file.replace(name, both("梧桐里演示驿站", "Wutongli Demo Station") if station["id"].text == STATION
                 else both(name["zh"].text + "（演示）", name["en"].text + " (demo)"))


def write_sample_notices(folder: Path, month: date) -> None:
    """Copies the demo's notices. The first notice says that this is a demo, and whether the
    holidays are an estimate."""
    file = YamlFile(Path(shutil.copyfile(SAMPLE_NOTICES, folder / STATION / SAMPLE_NOTICES.name)))
    year = add_months(month, 1).year
    if YamlFile(folder / f"calendar-{year}.yaml").root["calendar"]["announced"].text != "true":
        body = next(file.root.items("notices"))["body"]
        file.replace(body, both(f"{body['zh'].text}{year} 年的放假日期是估计的。",
                                f"{body['en'].text} The holidays of {year} are an estimate."))
    file.save()


def renew_file(path: Path, month: date, holidays: list[Span]) -> None:
    file = YamlFile(path)
    root = file.root
    for notice in root.items("notices"):
        if "sessions" in notice:
            renew_cancellation(file, notice, month)
        elif "photo" in notice and "series" in notice:
            renew_poster(file, notice, month)
        else:
            renew_season(file, notice, month)
    for entry in (*root.items("gifts"), *root.items("supplies")):
        renew_season(file, entry, month)
    for series in root.items("series"):
        renew_series(file, series, month)
    for broadcast in root.items("broadcasts"):
        if "programme" in broadcast:
            renew_programme(file, broadcast, month)
    for duty in root.items("duties"):
        if "dates" in duty:
            renew_holiday_duty(file, duty, month, holidays)
        elif [day.text for day in duty.items("weekdays")] == ["sat"]:
            file.replace_list(duty["weekdays"], ["sat", "sun"])
            cover_the_day(file, duty)
    for page in root.items("pages"):
        if "card" in page and "checked" in page["card"]:
            file.replace(page["card"]["checked"], add_months(month, -1))
    if "station" in root:
        mark_as_sample(file, root["station"])
    file.save()


def has_work(path: Path) -> bool:
    """Returns whether the file may have dates to update. A text search decides, because parsing
    YAML is slow and most files have no date."""
    return path.name == "station.yaml" or bool(DATE.search(path.read_text(encoding="utf-8")))


# ---- writing the copy of the content ----

def write_current(source: Path, target: Path, today: date) -> None:
    """Replaces target by a copy of source that is current in today's month.

    Raises ValueError if the source cannot be used, or if target holds anything but such a copy.
    """
    if not (source / STATION / "station.yaml").is_file():
        raise ValueError(f"{source} has no {STATION}/station.yaml; name the folder kiosk-config")
    if target.exists() and any(target.iterdir()) and not (target / MARKER).exists():
        raise ValueError(f"{target} has other files in it; name a new or empty folder")
    if target.resolve().is_relative_to(source.resolve()):
        raise ValueError(f"{target} is inside {source}; name a folder outside it")
    if target.exists():
        shutil.rmtree(target)
    target.mkdir(parents=True)
    (target / MARKER).touch()
    shutil.copytree(source, target, dirs_exist_ok=True, copy_function=shutil.copyfile)
    shutil.copytree(SAMPLE_LOOK, target / STATION, dirs_exist_ok=True,
                    copy_function=shutil.copyfile)
    errands.add_shipped(target / STATION)
    month = today.replace(day=1)
    holidays = write_calendars(target, month)
    write_sample_notices(target, month)
    adopt_estimates(target)
    for path in filter(has_work, sorted(target.glob("*/*.yaml"))):
        renew_file(path, month, holidays)
    unknown = [str(year) for year in years_around(month) if not festivals.is_known(year)]
    if unknown:
        print(f"The demo does not know the lunar festivals of {', '.join(unknown)} and uses "
              "approximate dates. Add them to assets/demo/festivals.py.", file=sys.stderr)


def main(arguments: list[str]) -> int:
    if arguments in (["--help"], ["-h"]):
        print(__doc__)
        return 0
    if len(arguments) != 2 or any(argument.startswith("-") for argument in arguments):
        print("usage: content.py SOURCE_DIR TARGET_DIR", file=sys.stderr)
        return 2
    try:
        write_current(Path(arguments[0]), Path(arguments[1]), datetime.now(BEIJING).date())
    except (OSError, ValueError, yaml.YAMLError) as error:
        print(f"The demo's content could not be written: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
