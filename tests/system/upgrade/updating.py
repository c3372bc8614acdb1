"""A manager who goes through the pages of content updates."""

import json
import re

from system.upgrade.users import expect, read_form, sign_in, submit, text

FORM = 'name="seen"'
PUBLICATIONS_MAX = 2  # The official holidays are published separately from the other updates.


class Manager:
    def __init__(self, hub, badge, station):
        self.hub, self.station = hub, station
        self.client = sign_in(hub, *badge)

    def open(self, key=""):
        return self.client.get(f"/counter/updates{'/' if key else ''}{key}?station={self.station}")

    def list_waiting(self):
        page = text(expect(self.open(), "<h1>内容更新")).split('id="declined"')[0]
        return set(re.findall(r"/counter/updates/([\w.-]+)\?", page)) - {"all"}

    def send(self, page, typed=()):
        return submit(self.client, page, FORM, typed)

    def publish(self, review):
        """Presses the publish button on this review page, and returns the id of the new
        publication."""
        query = "SELECT op FROM publication WHERE state = 'in_force' AND left_out = 0"
        before = {row["op"] for row in self.hub.rows(query)}
        page = submit(self.client, review, 'data-part="publish"')
        made = {row["op"] for row in self.hub.rows(query)} - before
        if not made:
            raise AssertionError("nothing was published:\n" + text(page).split("<main")[-1])
        return made.pop()

    def edit_form(self, form, typed):
        page = self.client.get(f"/counter/content/request/edit/{form}?station={self.station}")
        self.publish(submit(self.client, page, 'id="editor"', {**typed, "do": "publish"}))

    def take(self, page, typed=()):
        """Applies the updates on this page: approves their promises to residents, answers each new
        setup question, and publishes. Returns the publication's id."""
        answers = {name: "活动室" for name in read_form(page, FORM)[1] if name.endswith(".where")}
        answers |= {name: "1" for name in re.findall(r'name="(f\.[^"]*\.days\.3)"', text(page))}
        return self.publish(self.send(page, {"approved": "1", **answers, **dict(typed)}))

    def take_all(self):
        """Applies all content updates. Returns the ids of the publications, and the reasons for
        which changes were left out."""
        made, left_out = [], []
        while FORM in text(page := self.open("all")):
            if len(made) == PUBLICATIONS_MAX:
                raise AssertionError(f"these updates were left over: {self.list_waiting()}")
            left_out += re.findall("本站用不了[^<]*", text(page))
            made.append(self.take(page))
        return made, left_out

    def take_back(self, publication):
        page = self.client.get(f"/counter/studio/{self.station}/records")
        while publication not in text(page):
            page = submit(self.client, page, 'data-part="earlier-records"')
        page = self.client.get(f"/counter/studio/{self.station}/back/_/{publication}")
        submit(self.client, page, 'data-part="back"')


def read_content(hub):
    return {f"{row['kind']}/{row['id']}": json.loads(row["body"])
            for row in hub.rows("SELECT kind, id, body FROM content")}
