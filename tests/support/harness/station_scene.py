"""A base for tests with a real hub and the example content, in which residents' phones can make
bookings and offer to fulfil wishes on the public board."""

import pathlib
import shutil

import plain_client
from messaging_server import MessagingServer
from stage import SMALL_SERIES, StageTest

ROOT = pathlib.Path(__file__).resolve().parents[3]
MARKUP = '"><x-mark>'
# The path of the test event's session tomorrow. The simulated clock begins on 12 January.
TOMORROW = "/S/demo/activities/small.2027-01-13"


class StationTest(StageTest):
    def begin(self, capacity, kiosk_places=0, contact="{phone: optional, name: surname}",
              station="", phones="on", turn_minutes=0, question=""):
        """Sets up the example content with one small bookable event, for a real hub. `station`
        holds further YAML lines for station.yaml."""
        self.content = pathlib.Path(self.stage.folder, "content")
        shutil.copytree(ROOT / "kiosk-config", self.content)
        plain_client.widen_content(self.content)
        with open(self.content / "demo/station.yaml", "a", encoding="utf-8") as file:
            file.writelines(f"  {line}\n" for line in station.splitlines())
        (self.content / "demo/small.yaml").write_text(
            SMALL_SERIES % (capacity, min(2, capacity), 0, contact)
            + f"    by_phone: true\n    kiosk_places: {kiosk_places}\n"
            + (f"    turn_minutes: {turn_minutes}\n" if turn_minutes else "")
            + (f"    question: {question}\n" if question else ""), "utf-8")
        self.hub = self.stage.start_hub(
            content=str(self.content), public_url="https://yizhan.example",
            inside=["sh", "-c", f'exec "$@" --phones {phones}', "sh"])
        self.addCleanup(lambda: self.assertEqual(self.hub.stop(), 0))

    def sign_in(self, name="wang"):
        staff = plain_client.Client(self.hub.port)
        staff.sign_in(self.hub.ctl("staff", "add", "--id", name, "--name", name, "--role",
                                   "head", "--station", "demo"))
        return staff

    def post_wish(self, staff):
        """Posts a wish with the wish wall's first preset phrase, and returns the path of the
        posting's page."""
        page = staff.get("/counter/ledger/walls/wish-wall/new/words/1")
        staff.fill(page, "f.phrase", part="posting.save", **{"f.phrase": "1"})
        return "/S/demo/walls/wish-wall/" + self.hub.rows("SELECT id FROM posting")[0]["id"]

    def add_texts(self, *options):
        self.server = self.enterContext(MessagingServer(now=self.stage.clocks.now))
        texts = self.server.add("aliyun")
        self.hub.ctl("channel", "add", "--id", "texts", "--kind", "aliyun", "--url", texts.url,
                     "--call-url", texts.url, "--key-id", texts.key_id, "--secret", texts.secret,
                     "--sign-name", texts.sign_name, "--templates", "phone_code=phone_code",
                     *options)
        return texts

    def add_webhook(self):
        hook = self.enterContext(MessagingServer(now=self.stage.clocks.now)).add("webhook")
        self.hub.ctl("channel", "add", "--id", "hook", "--kind", "webhook", "--url", hook.url,
                     "--secret", hook.secret)
        return hook

    def booked(self):
        return sum(row["seats"] for row in self.hub.report("booking", state="booked"))
