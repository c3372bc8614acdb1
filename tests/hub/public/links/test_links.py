"""Printed and shared links, through the nginx configuration of the hub's package."""

import hashlib
import pathlib
import re
import urllib.parse

from link_scene import ANSWERS, BROWSER, LinkTest, free_port, scan

import ending

ENDINGS = ("?from=singlemessage&isappinstalled=0", "&from=timeline", "%3Ffrom%3Dgroupmessage",
           "/", ".", "),", "。", "，快来看", " see you", "%0A", "%25E3%2580%2582")


def pass_on(link):
    """Returns the variants in which the link may arrive after people and apps have passed it on."""
    head, _, tail = link.rpartition("/")
    return [link, link.lower(), link.upper(), *(link + end for end in ENDINGS),
            head + "/" + "".join("%%%02X" % ord(letter) for letter in tail)]


def title(page):
    return re.search(r"<h1.*?</h1>", page.text, re.DOTALL)[0]


class Links(LinkTest):
    def check_passed_on(self, link):
        """Checks that each damaged variant of the link leads to the same page, whose own links work
        too."""
        right = self.open(link)
        for damaged in pass_on(link):
            page = self.open(damaged)
            self.assertEqual((page.status, title(page)), (200, title(right)), damaged)
            self.assertTrue(page.url.lower().startswith(self.url + "/"), page.url)
            self.assertIn('<html lang="en"', self.follow(page, "lang=en").text, damaged)
        self.assertIn('<html lang="en"', self.open(link + "?lang=en?from=singlemessage").text)

    def report(self, poster):
        form = self.follow(self.open(poster), "/road")
        action = urllib.parse.urljoin(form.url, form.forms[0].action)
        return self.open(action, {"nonce": form.forms[0].fields["nonce"][0], **ANSWERS})

    def check_printed_links(self):
        poster = self.make_poster()
        self.assertTrue(poster.startswith(self.url.upper() + "/R/"), poster)
        ticket = self.report(poster)
        slip = scan(ticket.text)
        self.assertTrue(slip.startswith(self.url.upper() + "/T/"), slip)
        for link in (poster, slip, self.url.upper() + "/S/demo/activities/small.2027-01-13"):
            self.check_passed_on(link)
        self.assertIn('value="withdraw"', self.open(slip.lower() + "。").text)
        forged = slip[:-9] + ("0" if slip[-9] != "0" else "1") + slip[-8:]
        self.assertEqual(self.open(forged + "。").status, 403)
        return slip

    def test_without_a_path(self):
        self.begin_behind_nginx()
        self.check_printed_links()
        number = next(iter(self.slips))
        status, page = self.staff.ask("/counter/matter/%s%%E3%%80%%82?from=groupmessage" % number)
        self.assertEqual((status, "/matter/%s/" % number in page), (200, True))

    def test_with_a_path(self):
        self.begin_behind_nginx("/yizhan")
        slip = self.check_printed_links()
        # A slip that was printed before the hub's public URL had the path /yizhan works too.
        self.assertEqual(self.open(slip.replace("/YIZHAN", "")).status, 200)
        for path in ("/metrics", "/YIZHAN/metrics", "/yizhan/T/../metrics", "/typo"):
            page = self.open(self.origin + path)
            self.assertEqual((page.status, "没找到这一页" in page.text), (404, True), path)
        connection = self.connect()
        connection.request("POST", self.target(slip), b"", {**BROWSER, "Content-Length": 200 << 20})
        page = self.read(connection, slip)
        self.assertEqual((page.status, page.is_html, "内容太大" in page.text), (413, True, True))
        self.hub.stop()
        page = self.open(slip + ".png")
        self.assertEqual((page.status, page.is_html, "连不上驿站" in page.text), (502, True, True))

    def test_only_phones_under_another_path(self):
        public = "127.0.0.1:%d" % free_port()
        self.begin_behind_nginx("/city/desk", ("^/yizhan", "^/city/desk"),
                                ("127.0.0.1:8080", public), options=["--public-listen", public])
        self.assertEqual(self.open(self.url.upper() + "/S/DEMO/").status, 200)
        for path in ("/counter", "/api/v1/stations", "/v1/sync"):
            self.assertEqual(self.open(self.origin + path).status, 404, path)

    def test_the_link_of_an_alarm(self):
        self.begin_behind_nginx("/yizhan")
        pathlib.Path(self.stage.folder, "visitor").rename(pathlib.Path(self.stage.folder, "first"))
        pathlib.Path(self.stage.folder, "visitor").mkdir()
        self.file(self.hub.enrol(), 0, "sos")
        alarm = self.hub.rows("SELECT id FROM alarm")[0]["id"]
        text = pathlib.Path(self.hub.db + ".key").read_text(encoding="ascii")
        keys = dict(re.findall(r"^(\S+) (\w{64})$", text, re.M))
        mac = hashlib.blake2b(b"yizhan.alarm_link.1\0" + bytes.fromhex(alarm), digest_size=16,
                              key=bytes.fromhex(keys["sign-seed"] + keys["sign-public"]))
        self.check_passed_on("%s/YIZHAN/A/%s.%s" % (self.origin, alarm, mac.hexdigest()))


if __name__ == "__main__":
    ending.main()
