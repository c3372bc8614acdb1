"""China's public holidays and typical school terms, for years that have no announced calendar."""

from datetime import date, timedelta
from typing import NamedTuple

# Spring Festival, Qingming, Dragon Boat Festival and Mid-Autumn Festival. The three lunar dates
# come from Debian's python3-lunardate and agree with the new moons that python3-ephem computes
# for Beijing time. Qingming is the day on which the sun reaches 15 degrees, by python3-ephem.
MOVABLE = {
    2025: ("01-29", "04-04", "05-31", "10-06"),
    2026: ("02-17", "04-05", "06-19", "09-25"),
    2027: ("02-06", "04-05", "06-09", "09-15"),
    2028: ("01-26", "04-04", "05-28", "10-03"),
    2029: ("02-13", "04-04", "06-16", "09-22"),
    2030: ("02-03", "04-05", "06-05", "09-12"),
    2031: ("01-23", "04-05", "06-24", "10-01"),
    2032: ("02-11", "04-04", "06-12", "09-19"),
    2033: ("01-31", "04-04", "06-01", "09-08"),
    2034: ("02-19", "04-05", "06-20", "09-27"),
    2035: ("02-08", "04-05", "06-10", "09-16"),
    2036: ("01-28", "04-04", "05-30", "10-04"),
    2037: ("02-15", "04-04", "06-18", "09-24"),
    2038: ("02-04", "04-05", "06-07", "09-13"),
    2039: ("01-24", "04-05", "05-27", "10-02"),
    2040: ("02-12", "04-04", "06-14", "09-20"),
    2041: ("02-01", "04-04", "06-03", "09-10"),
    2042: ("01-22", "04-04", "06-22", "09-28"),
    2043: ("02-10", "04-05", "06-11", "09-17"),
    2044: ("01-30", "04-04", "05-31", "10-05"),
    2045: ("02-17", "04-04", "06-19", "09-25"),
}
# After 19 years the lunar calendar falls on almost the same dates again.
LUNAR_CYCLE_YEARS = 19


class Span(NamedTuple):
    """A range of days, with both ends included."""

    first: date
    last: date


class Holiday(NamedTuple):
    zh: str
    en: str
    days: Span


def is_known(year: int) -> bool:
    """Returns whether the table has the exact dates of the year's movable festivals. Other years
    are approximated."""
    return year in MOVABLE


def movable_days(year: int) -> list[date]:
    known = year
    while not is_known(known):
        known += LUNAR_CYCLE_YEARS if known < min(MOVABLE) else -LUNAR_CYCLE_YEARS
    return [date.fromisoformat(f"{year}-{day}") for day in MOVABLE[known]]


def spring_festival(year: int) -> date:
    return movable_days(year)[0]


def holidays(year: int) -> list[Holiday]:
    """Returns the year's statutory holidays. The extra days off that join them to weekends are left
    out, because they are known only once announced."""
    spring, qingming, dragon_boat, mid_autumn = movable_days(year)
    found = [
        Holiday("元旦", "New Year", Span(date(year, 1, 1), date(year, 1, 1))),
        Holiday("春节", "Spring Festival", Span(spring - timedelta(1), spring + timedelta(2))),
        Holiday("清明节", "Qingming", Span(qingming, qingming)),
        Holiday("劳动节", "Labour Day", Span(date(year, 5, 1), date(year, 5, 2))),
        Holiday("端午节", "Dragon Boat Festival", Span(dragon_boat, dragon_boat)),
        Holiday("中秋节", "Mid-Autumn Festival", Span(mid_autumn, mid_autumn)),
        Holiday("国庆节", "National Day", Span(date(year, 10, 1), date(year, 10, 3))),
    ]
    return sorted(found, key=lambda holiday: holiday.days)


def nearest_weekday(day: date, weekday: int) -> date:
    return day + timedelta((weekday - day.weekday() + 3) % 7 - 3)


def school_terms(year: int) -> list[Span]:
    """Returns the two school terms that begin in the year. The winter break surrounds the Spring
    Festival."""
    monday, friday = 0, 4
    return [
        Span(nearest_weekday(spring_festival(year) + timedelta(18), monday),
             nearest_weekday(date(year, 7, 3), friday)),
        Span(date(year, 9, 1), nearest_weekday(spring_festival(year + 1) - timedelta(14), friday)),
    ]


def is_around_spring_festival(day: date) -> bool:
    return abs((day - spring_festival(day.year)).days) <= 14


def same_occasion(day: date, year: int) -> date:
    """The date in another year of a yearly event that once took place on the given day.

    An event around the Spring Festival follows the lunar calendar, one on a fixed holiday keeps
    its date, and any other keeps its weekday.
    """
    if is_around_spring_festival(day):
        return spring_festival(year) + (day - spring_festival(day.year))
    if (day.month, day.day) in ((1, 1), (5, 1), (10, 1)):
        return day.replace(year=year)
    return nearest_weekday(same_date(day, year), day.weekday())


def same_date(day: date, year: int) -> date:
    """Returns the same month and day in another year. The end of February stays the end of
    February."""
    if day.month == 2 and day.day >= 28:
        return date(year, 3, 1) - timedelta(1)
    return day.replace(year=year)
