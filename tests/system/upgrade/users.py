"""Helpers that use a hub as people and outside systems do. Both the scripts that record an old
release and the tests of that data import this file, each with its own source tree's test harness on
sys.path."""

import hashlib
import html
import json
import re
import urllib.request
import uuid
from unittest import mock

import messaging_server
from plain_client import Client, Form
from stage import PATIENCE_S

# This port is below those that other tests choose, and below those that the kernel gives out.
CHANNELS_ADDRESS = ("127.0.0.1", 19021)
PUBLIC_URL = "https://yizhan.example"
HUB_OPTIONS = ["--public-url", PUBLIC_URL, "--phones", "on"]


def serve_channels(clocks):
    """Returns a MessagingServer at the address that the recorded channels have."""
    listener = messaging_server.Listener
    with mock.patch.object(messaging_server, "Listener",
                           lambda _, handler: listener(CHANNELS_ADDRESS, handler)):
        return messaging_server.MessagingServer(now=clocks.now)


def text(page):
    return page.body.decode()


def digest(page):
    return hashlib.sha256(page.body).hexdigest()


def expect(page, words):
    if words not in text(page):
        raise AssertionError("%s is not on this page:\n%s" % (words, text(page).split("<main")[-1]))
    return page


def read_attributes(markup):
    return {name: html.unescape(value)
            for name, value in re.findall(r'([\w-]+)(?:="([^"]*)")?', markup)}


def read_form(page, mark):
    """Returns the attributes of the first form that contains `mark`, and the values that a browser
    sends if nothing in it is changed."""
    attributes, body = next(
        form for form in re.findall(r"<form ([^>]*)>(.*?)</form>", text(expect(page, mark)), re.S)
        if mark in "".join(form))
    values = {}
    for field in map(read_attributes, re.findall(r"<input ([^>]*)>", body)):
        is_left_out = field.get("type") in ("checkbox", "radio", "file") and "checked" not in field
        if "name" in field and not is_left_out:
            values[field["name"]] = field.get("value", "")
    for tag, field, inner in re.findall(r"<(textarea|select) ([^>]*)>(.*?)</\1>", body, re.S):
        options = list(map(read_attributes, re.findall(r"<option ([^>]*)>", inner)))
        values[read_attributes(field)["name"]] = (
            html.unescape(inner.removeprefix("\n")) if tag == "textarea"
            else max(options, key=lambda option: "selected" in option)["value"])
    return read_attributes(attributes), values


def submit(client, page, mark, typed=(), action=None):
    """Submits the page's first form that contains `mark`, with `typed` overriding its values. A
    value in bytes is sent as a file."""
    form, values = read_form(page, mark)
    values.update(typed)
    has_file = "enctype" in form or any(isinstance(value, bytes) for value in values.values())
    values = {name + '"; filename="a' if isinstance(value, bytes) else name: value
              for name, value in values.items()}
    return client.submit(Form(action or form["action"].split("#")[0], "POST", has_file), values)


def sign_in(hub, badge, pin):
    client = Client(hub.port)
    expect(submit(client, client.get("/counter"), 'name="badge"', {"badge": badge, "pin": pin}),
           'body class="staff"')
    return client


def publish(client, page, typed):
    """Sends a form of the content editor, and publishes the member's draft."""
    page = submit(client, page, 'id="editor"', {**typed, "do": "publish"})
    return submit(client, page, 'data-part="publish"')


def find_content(hub, kind, name):
    found, = (row["id"] for row in hub.rows("SELECT id, body FROM content WHERE kind = ?", kind)
              if json.loads(row["body"])["name"] == name)
    return found


def call_api(hub, key, path, body=None, once=None):
    request = urllib.request.Request(
        hub.url + "/api/v1" + path, json.dumps(body).encode() if body else None,
        {"Authorization": "Bearer " + key, "Idempotency-Key": once or str(uuid.uuid4())})
    with urllib.request.urlopen(request, timeout=PATIENCE_S) as answer:
        return json.load(answer)


def make_report(hub, device, **payload):
    """Returns a sensor's report as JSON, in the form in which China Telecom's IoT platform (电信
    AEP) pushes it."""
    return json.dumps({"deviceId": device, "payload": payload,
                       "timestamp": int(hub.stage.clocks.now().timestamp() * 1000)})


def push(hub, path, report, headers=()):
    request = urllib.request.Request(hub.url + path, report.encode(), dict(headers))
    with urllib.request.urlopen(request, timeout=PATIENCE_S) as answer:
        return answer.read().decode()


def report_by_poster(hub, path, typed):
    """Reports a hole in the road from a phone. Returns the path of the ticket's page."""
    phone = Client(hub.port)
    # Redirects are not followed, because they lead to the hub's public address.
    phone.follow = lambda page: page
    page = submit(phone, phone.get(path + "/road"), 'name="nonce"',
                  {"f.a.what": "hole", "f.a.passable": "yes", "join": "own", **typed},
                  path + "/road")
    if page.status != 303:
        raise AssertionError("the report was not taken:\n" + text(page))
    return re.search(r"/T/[^?#]*", page.location)[0]
