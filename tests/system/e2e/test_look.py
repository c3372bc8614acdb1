"""A manager uploads a logo and a poster and picks a colour. Kiosk, slip and phone show them."""

import contextlib
import datetime
import os
import pathlib
import re
import sqlite3
import subprocess
import urllib.parse

import ending
from plain_client import Client
from stage import PATIENCE_S, ROOT, StageTest, wait_until

LOOK = "/counter/content/look"
POSTER = pathlib.Path(ROOT, "assets/demo/look/poster-fair.png")
# This logo is asymmetric, so any flip or rotation of it is detected.
LOGO = ("####", "#..#", "#.##", "#...")
LOGO_DOTS = 64


def draw_logo(side=512):
    dots = " ".join("1" if cell == "#" else "0" for cell in "".join(LOGO))
    return subprocess.run(["convert", "pbm:-", "-scale", str(side), "PNG24:-"], check=True,
                          input=("P1 4 4 %s\n" % dots).encode(), capture_output=True,
                          timeout=PATIENCE_S).stdout


def read_logo(slip):
    """Returns the logo printed on the slip as a 4 by 4 pattern like LOGO, sampled from the square
    that begins at the slip's first black dot."""
    left, top = next((x, y) for y in range(slip.height_dots) for x in range(slip.width_dots)
                     if slip.is_black(x, y))
    middles = range(LOGO_DOTS // 8, LOGO_DOTS, LOGO_DOTS // 4)
    return tuple("".join("#" if slip.is_black(left + x, top + y) else "." for x in middles)
                 for y in middles)


class LookTest(StageTest):
    begins = datetime.datetime.fromisoformat("2026-11-24T10:00+08:00")
    wakes = True

    def save(self, path, picture, **typed):
        form = next(form for form in self.staff.get(path).forms if "f.picture_seen" in form.fields)
        part = b'--edge\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n'
        body = part % (b"token", form.shown["token"].encode()) + part % (b"picture_file", picture)
        if "picture_logo" in form.shown:
            body += part % (b"picture_logo", b"1")
        uploaded = self.staff.send("POST", "/counter/picture", body + b"--edge--\r\n",
                                   "multipart/form-data; boundary=edge")
        self.assertEqual(uploaded.status, 200)
        page = self.staff.submit(form, {**form.shown, "f.picture": uploaded.body, "do": "save",
                                        **{"f." + key: value for key, value in typed.items()}})
        self.assertIn("to-publish", page.body.decode())
        return "/S/demo/picture/" + uploaded.body.decode()

    def publish(self):
        page = self.staff.get("/counter/studio/demo/review")
        form = next(form for form in page.forms if form.shown.get("part") == "publish")
        self.staff.submit(form, form.shown)

    def test_only_a_logo_may_be_small_in_a_folder(self):
        content = pathlib.Path(self.stage.content_with_small_series())
        photo = "photos:\n  - {id: mark, name: {zh: 标志, en: Logo}, picture: mark.png}\n"
        look = "look: {id: own, photo: mark, colour: blue}\n"
        for side, text, notes in ((512, photo + look, []), (512, photo, ["warning: "]),
                                  (100, photo + look, [""])):
            (content / "demo/mark.png").write_bytes(draw_logo(side))
            (content / "demo/mark.yaml").write_text(text, "utf-8")
            done = subprocess.run([os.environ["YIZHAN_BIN"] + "/yizhanctl", "check", content],
                                  capture_output=True, text=True, timeout=PATIENCE_S)
            said = done.stdout + done.stderr
            self.assertEqual(re.findall(r"(warning: )?mark.png is only", said), notes, said)
            self.assertEqual(done.returncode != 0, side == 100, said)

    def test_from_the_upload_to_the_last_day(self):
        content = self.stage.content_with_small_series()
        with open(content + "/demo/station.yaml", "a", encoding="utf-8") as station:
            station.write("  counter_page: true\n")
        hub = self.stage.start_hub(content=content, options=["--phones", "on"])
        self.staff, phone = Client(hub.port), Client(hub.port)
        self.staff.sign_in(hub.ctl("staff", "add", "--id", "zhou", "--name", "周站长",
                                   "--role", "head", "--station", "demo"))
        logo = self.save(LOOK, draw_logo(), colour="blue")
        self.assertEqual(phone.get(logo).status, 404)
        self.publish()
        poster = self.save("/counter/content/notice/new", POSTER.read_bytes(), title="来开小桌会",
                           until="2026-11-24", series="small")
        self.assertEqual(phone.get(poster).status, 404)
        self.publish()
        self.assertRegex(self.staff.get("/counter/content/notice").body.decode(),
                         "来开小桌会</a> <[^>]*>正在显示")

        notices = phone.get("/S/demo/notices").body.decode()
        self.assertIn("--deep:#0b4a90", notices)
        self.assertEqual([urllib.parse.urljoin("/S/demo/notices", link)
                          for link in re.findall(r'<img [^>]*src="([^"]+)"', notices)],
                         [logo, poster])
        self.assertEqual([phone.get(path).status for path in (logo, poster)], [200, 200])

        kiosk = self.stage.start_kiosk()
        address = "file:%s/kiosk.db?mode=ro" % kiosk.data
        with contextlib.closing(sqlite3.connect(address, uri=True)) as db:
            hashes = {(path.rsplit("/", 1)[1],) for path in (logo, poster)}
            wait_until(lambda: hashes <= set(db.execute("SELECT hash FROM picture")), "pictures")

        def has_poster():
            self.stage.clocks.pass_s(61)
            return kiosk.settled().has("attract.poster")

        wait_until(has_poster, "the poster")
        self.assertIn("小桌会", kiosk.tap("attract.poster").text())
        kiosk.tap("nav.back")
        kiosk.book_small_table()
        wait_until(lambda: any(slip.is_cut for slip in kiosk.slips()), "the slip")
        self.assertEqual(read_logo(kiosk.slips()[0]), LOGO)
        self.assertEqual(len(kiosk.slips()[0].qr_texts()), 1)

        kiosk.end_visit()
        wait_until(has_poster, "the poster after the visit")
        self.stage.clocks.pass_s(24 * 3600)
        kiosk.wait(lambda tree: tree.screen == "attract" and not tree.has("attract.poster"),
                   "the idle screen without the poster")
        self.assertEqual([phone.get(path).status for path in (logo, poster)], [200, 404])

    def test_an_unused_kiosk_shows_the_idle_screen(self):
        kiosk = self.stage.start_kiosk(hub=None, stays_home=False)

        def is_idle():
            self.stage.clocks.pass_s(61)
            return kiosk.settled().screen == "attract"

        wait_until(is_idle, "the idle screen")
        self.assertEqual(kiosk.tap("attract.start").screen, "home")


if __name__ == "__main__":
    ending.main()
