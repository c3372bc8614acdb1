"""Timed staff actions for the benchmark everyday.py: pasting sign-up lists, handling work orders
from outside, recording sessions, and adding pictures to an event."""

import html
import re
import urllib.parse

from bench.offers import make_photo
from features.signups.clerk import make_people, number
from hub.web.search.test_notes import search
from hub.web.test_intake import send
from plain_client import Form
from system.upgrade.users import expect, find_content, publish, read_form, submit, text

# At the usual size. The kiosk holds a fifth of a session's 30 places.
SIGNUPS, REPORTS = 24, 3
RECORD_PHOTOS = 6


def preview_chain(clerk, box, people):
    chain = number([" ".join(person) for person in people])
    return submit(clerk, box, 'name="text"', {"text": chain, "move": "read"})


def confirm_chain(clerk, preview):
    """Books the people in a previewed sign-up list. Like a browser, it follows a 307 redirect by
    posting the form again."""
    form, values = read_form(preview, 'name="consent"')
    body = urllib.parse.urlencode({**values, "move": "book", "consent": "1"})
    page = clerk.send("POST", form["action"], body)
    return clerk.send("POST", page.location, body) if page.status == 307 else page


def paste_signups(centre):
    """Pastes a chat group's sign-up list (a chain), first with half of its lines and then whole."""
    clerk, session = centre.manager, f"pictured0.2027-01-{14 + centre.round}"
    people = make_people(SIGNUPS * centre.scale)
    for which, chain in ("half a chain", people[:len(people) // 2]), ("the whole chain", people):
        box = centre.desk("sign-ups: the box", "/signups/" + session)
        preview = centre.time("desk: sign-ups: the preview of " + which, preview_chain, clerk, box,
                              chain, says='id="lines"')
        centre.time("desk: sign-ups: booking " + which, confirm_chain, clerk, preview,
                    says='id="lines"')
    booked = centre.hub.rows("SELECT 1 FROM booking WHERE session = ?", session)
    assert len(booked) == len(people), len(booked)


def note(centre, clerk, what, more=()):
    """Enters a request on the staff web page, timing it, and returns the new request's ticket
    number."""
    values = {"what": what, "f.a.topic": "repair", "f.a.how-urgent": "usual",
              "phone": next(centre.numbers), **dict(more)}
    centre.time("desk: noting a request or an order", send, clerk, clerk.get("/counter/new"),
                values, says="请念给对方听")
    return centre.hub.rows("SELECT ticket FROM request ORDER BY op DESC LIMIT 1")[0]["ticket"]


def find(centre, step, clerk, typed, ticket):
    with centre.timed(f"desk: a search for {step}, with its form"):
        results = search(clerk, typed)
    assert ticket in results, results


def handle_order(centre):
    clerk, order = centre.manager, f"SG2027-01{centre.round:02}"
    ticket = note(centre, clerk, "井盖松了", {"f.order.source": "hotline", "f.order.number": order,
                                          "f.order.day": "1月25日", "take": "1"})
    path = "/counter/matter/" + ticket
    find(centre, "an order's number", clerk, order, ticket)
    centre.desk("the orders of one source", "/requests?source=hotline", order)
    centre.time("desk: agreeing a visit", submit, clerk, clerk.get(path + "/agree"),
                'name="move" value="agree"',
                {"date": "1月23日", "starts": "12:20", "ends": "13:45", "comer": "property_office"},
                says="13:45")
    centre.time("desk: closing an order with a photo", submit, clerk, clerk.get(path + "/done"),
                'name="move" value="done"', {"note": "换好了", "photo": make_photo(0)},
                "/counter/photos/matter/" + ticket, says=ticket + "/sheet")
    centre.desk("an order's reply sheet", f"/matter/{ticket}/sheet", "现场照片")


def merge_reports(centre):
    clerk = centre.colleagues["he"]
    lead, *others = (note(centre, centre.manager, f"电梯坏了{centre.round}")
                     for _ in range(REPORTS * centre.scale))
    find(centre, "a colleague's note", clerk, f"电梯坏了{centre.round}", others[-1])
    page = centre.time("desk: the form for merging", clerk.get, f"/counter/matter/{lead}/merge")
    form, values = read_form(page, 'value="merge"')
    page = centre.time("desk: merging reports", clerk.submit, Form(form["action"], "POST", False),
                       [*values.items(), *(("result", other) for other in others)], says="合并好了")
    centre.time("desk: replying to all reporters", submit, clerk, page, 'value="reply_all"',
                {"text": "配件周四到", "move": "reply_all"}, says="都看得到")


def send_files(centre, path, fields):
    token = read_form(centre.manager.get("/counter/new"), 'name="token"')[1]["token"]
    body = b"".join(b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n' % field
                    for field in [(b"token", token.encode()), *fields])
    return lambda: centre.manager.follow(centre.manager.send(
        "POST", "/counter" + path, body + b"--edge--\r\n", "multipart/form-data; boundary=edge"))


def record_sessions(centre):
    """Records the attendance and photos of one past session of each event that has a photograph,
    and times the pages."""
    clerk = centre.manager
    photos = [(b'photo"; filename="a', make_photo(seed)) for seed in range(RECORD_PHOTOS)]
    for event in range(centre.events):
        session = f"pictured{event}.2027-01-12"
        form = centre.desk("a session's record: the form", "/ledger/events/note/" + session)
        centre.time("desk: a session's record: saving it", submit, clerk, form,
                    'data-part="event.save"', {"part": "event.save", "f.came": "8"}, says="记好了")
        upload = send_files(centre, "/photos/event/" + session,
                            [(b"photos_page", b"/ledger/events/one/" + session.encode()), *photos])
        centre.time("desk: a session's record: six photos", upload, says="/counter/event_photo/")


def read_records(centre):
    page = centre.desk("a session's record: its page", "/ledger/events/one/pictured0.2027-01-12")
    photo = re.search(r'"/counter(/event_photo/[^"]*)"', text(page))[1]
    centre.desk("a session's record: one photo", photo, "JFIF")
    centre.desk("a session's record: its PDF",
                "/ledger/reports/2027-01/event/pictured0.2027-01-12.pdf", "%PDF")
    centre.desk("the month's records", "/ledger/events/month")
    centre.desk("the month's records as a PDF", "/ledger/reports/2027-01/events.pdf", "%PDF")


def follow_taken_down(clerk, name):
    listed = text(clerk.get("/counter/content/series"))
    link = re.search(r'taken-down.*?href="([^"]*)"', listed, re.DOTALL)[1]
    return expect(clerk.get(html.unescape(link)), name)


def edit_event(centre):
    """Times creating an event with a photograph and a poster, taking it down, and bringing it
    back."""
    clerk, name = centre.manager, f"剪纸班{centre.round}"
    picture = centre.time("desk: uploading an event's photo", send_files(
        centre, "/picture", [(b'picture_file"; filename="a', make_photo(centre.round))]), says="")
    form = centre.desk("the form of a new event", f"/content/series/new?station={centre.id}")
    form = submit(clerk, form, 'id="editor"', {"do": "add:other_hours"})
    typed = {"name": name, "repeat.every": "date", "repeat.dates": "1月25日-29日", "starts": "9:30",
             "ends": "11:00", "capacity": "12", "category": "learn", "where": "东屋",
             "picture": text(picture), "other_hours.0.dates": "1月26日",
             "other_hours.0.starts": "14:00", "other_hours.0.ends": "15:30"}
    centre.time("desk: publishing an event with a photo and other hours", publish, clerk, form,
                {"f." + key: value for key, value in typed.items()})
    event = find_content(centre.hub, "series", name)
    centre.desk("an event's poster", "/poster/" + event, "14:00")
    submit(clerk, clerk.get("/counter/content/series/retire/" + event), 'class="retire"')
    submit(clerk, follow_taken_down(clerk, name), 'data-part="publish"')
    centre.desk("the events, with their covers", "/content/series", "taken-down")
    centre.time("desk: bringing an event back", submit, clerk, follow_taken_down(clerk, name),
                'data-part="back"')
