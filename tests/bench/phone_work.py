"""Timed actions on a resident's phone for the benchmark everyday.py: browsing a station's events
and services, booking, and opening a booking again later."""

import re
import urllib.parse

from plain_client import Client
from system.upgrade.users import expect, read_form, text

TOKEN = r"/T/[0-9A-Z]{10}\.[0-9A-Z]+"
ANSWERS = {"f.may_answer": 1, "f.answer": "不吃花生", "f.a.size": "small", "f.a.age": 7}
LONGEST_MESSAGE = "楼道的灯还是不亮，请再来看一看吧，谢谢。" * 25


def post(phone, path, page, mark, typed):
    """Submits the form of `page` that contains `mark`, with the values `typed`, and returns the
    resulting page. A redirect to a ticket's page is followed by its path only, because it names the
    hub's public address."""
    values = {**read_form(page, mark)[1], **typed}
    sent = phone.send("POST", path, urllib.parse.urlencode(values))
    return phone.get(re.search("/T/[^#]*", sent.location)[0]) if sent.location else sent


def read_offers(centre):
    home = f"/S/{centre.id}"
    events = centre.look("the events in English", home + "/activities?lang=en", "Events")
    centre.phone.cookies.clear()
    centre.look("an event's photo", re.search(home + r"/picture/\w+", text(events))[0], "JFIF")
    centre.look("an event with a photo", home + "/activities/pictured1", "阳台种菜课")
    centre.look("an event's poster", home + "/activities/pictured1/poster", "阳台种菜课")
    centre.look("the notices", home + "/notices", "停水")
    centre.look("the services", home + "/services")
    for kind in "service", "supply", "amenity":
        row = centre.hub.rows("SELECT id FROM content WHERE kind = ? ORDER BY id", kind)[0]
        centre.look("one " + kind, f"{home}/services/{kind}/{row['id']}")


def book_with_answers(centre, session):
    # Reuse the same client: a new one may get the IP addresses that the last one had, which the hub
    # would soon rate-limit.
    phone, number = centre.phone, next(centre.numbers)
    phone.cookies.clear()
    path = f"/S/{centre.id}/activities/{session}"
    form = centre.time("phone: a session with three questions", phone.get, path, says="几岁")
    typed = {**ANSWERS, "f.seats": 1, "phone": number, "f.name": "周", "f.consent": 1}
    page = centre.time("phone: booking with three answers", post, phone, path, form, 'name="phone"',
                       typed, says="查询码")
    return number, re.search(r"查询码.*?(\d\d \d\d \d\d \d\d)", text(page), re.DOTALL)[1]


def come_back(centre):
    """Times a resident who opens a booking on a phone with only the slip's short code and a phone
    number, and then corrects an answer in it."""
    number, code = centre.codes.pop()
    phone, path = Client(centre.hub.port), f"/S/{centre.id}/mine/code"
    page = centre.time("phone: opening a booking by its short code", post, phone, path,
                       phone.get(path), 'name="short"', {"short": code, "second": number},
                       says="correct=size")
    ticket = re.search(TOKEN, text(page))[0]
    form = centre.time("phone: the form of a correction", phone.get, ticket + "?correct=size")
    centre.time("phone: correcting an answer", post, phone, ticket + "?correct=size", form,
                'value="add_words"', {"f.a.size": "large"}, says="改好了")
    request = centre.requests.pop()
    form = expect(phone.get(request), 'value="add_words"')
    centre.time("phone: a message of 500 characters", post, phone, request, form,
                'value="add_words"', {"words": LONGEST_MESSAGE}, says="收到了")
    centre.desk("a session's bookings with answers", "/participants/" + centre.asking, "不吃花生")
    centre.desk("those bookings as a spreadsheet", "/participants.xlsx/" + centre.asking, "PK")
