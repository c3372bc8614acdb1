"""What tests of the counter's page need: clerks, and a real browser that trusts the hub's certificate,
as the counter's PC does.

With YIZHAN_SHOTS=DIR each page leaves its pictures there, as wide as clerks' screens are.
"""

import contextlib
import http.cookiejar
import json
import os
import pathlib
import re
import ssl
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request

from chromium import Chromium
from sampling import IS_SAMPLE
from stage import BIN, PATIENCE_S, ROOT, StageTest, wait_until

TESTS = pathlib.Path(__file__).resolve().parents[2]
SIZES = ((1366, 768), (1920, 1080))
X509_V_FLAG_NO_CHECK_TIME = 0x200000  # OpenSSL has it, but the ssl module has no name for it
AXE = pathlib.Path(ROOT, "build", "axe", "node_modules", "axe-core", "axe.min.js")
# A check by axe-core costs as much as loading four pages. With an odd stride, a sample still has
# both of two sizes or languages that alternate.
AXE_STRIDE = 5 if IS_SAMPLE else 1


# Returns the middle of an element. A live page may move the element before the click arrives, for
# instance by showing a banner. Such a click is swallowed, so that the test can aim again.
AIM = """(selector => {
    const node = document.querySelector(selector);
    if (!node) return null;
    node.scrollIntoView({block: "center"});
    const box = node.getBoundingClientRect();
    window.hasMissed = false;
    removeEventListener("click", window.judgeClick, true);
    window.judgeClick = event => {
        const now = document.querySelector(selector);
        if (!now || now.contains(event.target) || now.getBoundingClientRect().top === box.top) return;
        window.hasMissed = true;
        event.preventDefault();
        event.stopImmediatePropagation();
    };
    addEventListener("click", window.judgeClick, {capture: true, once: true});
    return [box.left + box.width / 2, box.top + box.height / 2]; })(%s)"""

# The pages that the side menu lacks, and the page that has a tab or a button for each.
REACHED_FROM = {"/content/notice": "/studio", "/content/series": "/sessions",
                "/content/posters": "/studio", "/ledger/cards": "/shelf"}


class Browser(Chromium):
    clicks = 0
    checks = 0

    def wait(self, expression):
        """Until this holds on a page that has loaded."""
        def holds():
            # The page may change under the question.
            with contextlib.suppress(RuntimeError):
                return self.value("document.readyState === 'complete' && !!(%s)" % expression)
        try:
            wait_until(holds, expression)
        except TimeoutError as error:
            raise TimeoutError("%s\n%s" % (error, self.text())) from None

    def wait_for(self, selector):
        self.wait("document.querySelector(%s)" % json.dumps(selector))

    def text(self):
        return self.value("document.body.innerText.replace(/(\\d)\\u00a0/g, '$1 ')")

    def click(self, selector):
        """Clicks with the mouse, so an element that is covered or out of sight is not clicked."""
        self.wait_for(selector)
        self.clicks += 1
        for _ in range(5):
            x, y = wait_until(lambda: self.value(AIM % json.dumps(selector)), selector)
            for kind in ("mouseMoved", "mousePressed", "mouseReleased"):
                self.mouse(kind, x, y)
            if not self.has_missed():
                return
        raise AssertionError(selector + " keeps moving")

    def has_missed(self):
        try:
            return self.value("window.hasMissed === true")
        except RuntimeError:  # The click has led to another page.
            return False

    def follow(self, link):
        """Clicks it and waits for its page: what is clicked next may stand on this one, too."""
        self.wait_for(link)
        # A choice that brings other fields renews its form without loading the page.
        self.run("""{ const one = document.querySelector(%s), choice = one.control || one;
            window.isLeft = true;
            window.oldButton = choice.matches("input[data-refreshes]") &&
                choice.form.querySelector("[value='-refresh']"); }""" % json.dumps(link))
        self.click(link)
        self.wait("!window.isLeft || (oldButton && !oldButton.isConnected)")

    def go(self, path):
        """Clicks through the frame to the page at that path below /counter."""
        if path == "/ledger/shift":
            self.click(".own summary")
            self.follow(".own a[href='/counter/ledger/shift']")
            return
        if path in REACHED_FROM:
            self.go(REACHED_FROM[path])
        self.follow(":is(.side a, .sections a, .pinned a, a.related):is([href='/counter%s'],"
                    " [href^='/counter%s?station='])" % (path, path))

    def stop_pulse(self):
        """Holds the page in the second before it notices that its login has ended."""
        self.run("pulse = async () => {}; leftAt = Infinity")

    def clear_cookies(self):
        """It leaves the page first, because an open page keeps asking the hub for news. The late
        answer to such a request could replace the cookie of the next page's form."""
        self.ask("Page.navigate", url="about:blank")
        self.wait("location.href === 'about:blank'")
        self.ask("Network.clearBrowserCookies")

    def switch_language(self):
        self.click(".own summary")
        self.follow(".own .language")

    def list_pages(self):
        """Opens the list of all pages, to which a phone's last tab leads."""
        self.open(self.value("location.origin") + "/counter/more")
        self.wait_for("main.more")
        self.run("document.querySelector('.the-rest')?.setAttribute('open', '')")

    def type(self, text):
        self.ask("Input.insertText", text=text)

    def press(self, key, virtual, text=""):
        self.key(key, key, text, virtual)

    def run(self, script):
        answer = self.ask("Runtime.evaluate", expression=script, awaitPromise=True,
                          returnByValue=True)
        if "exceptionDetails" in answer:
            raise AssertionError(answer["exceptionDetails"])
        return answer["result"].get("value")

    def find_axe_faults(self, **options):
        """Returns what axe-core finds wrong. A page loads it only once. The elements that pass are
        not described, because that takes much of a check's time."""
        wait_until(lambda: self.value("document.readyState") != "loading", "the whole page")
        if not self.value("'axe' in window"):
            assert AXE.exists(), "./yizhan test --long fetches axe-core"
            self.run(AXE.read_text(encoding="utf-8") + ";0")
        return self.run("axe.run(%s).then(r => r.violations.map(v => [v.id, v.help, "
                        "v.nodes.map(n => n.html)]))"
                        % json.dumps({"resultTypes": ["violations"], **options}))


class Form:
    """A client without a script, and without a browser's care."""

    def __init__(self, address, authority=None):
        self.address = address
        context = ssl.create_default_context(cafile=authority) if authority else None
        handlers = [urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar())]
        if context:
            # This process has the real clock. The dates are checked by Chromium, on the stage's.
            context.verify_flags |= X509_V_FLAG_NO_CHECK_TIME
            handlers.append(urllib.request.HTTPSHandler(context=context))
        self.opener = urllib.request.build_opener(*handlers)
        self.token = ""

    def ask(self, path, fields=None, **headers):
        """(status, page); fields make it a form that is sent with the last page's token."""
        data = None
        if fields is not None:
            data = urllib.parse.urlencode({"token": self.token, **fields}).encode()
        request = urllib.request.Request(self.address + path, data, headers)
        try:
            with self.opener.open(request, timeout=PATIENCE_S) as answer:
                status, page = answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            status, page = error.code, error.read().decode()
        self.token = (re.findall(r'name="token" value="(\w+)"', page) or [self.token])[0]
        return status, page

    def sign_in(self, clerk):
        self.ask("/counter")
        return self.ask("/counter/in", {"badge": clerk.badge, "pin": clerk.pin})


class Clerk:
    def __init__(self, hub, name, role, station="demo"):
        """A clerk without a station works at all of them."""
        said = hub.ctl("staff", "add", "--id", name, "--name", name, "--role", role,
                       *(("--station", station) if station else ("--all-stations",)))
        self.badge = re.search(r"YZB-\S+", said)[0]
        self.pin = re.search(r"^\s+(\d{6})$", said, re.MULTILINE)[1]


class PageTest(StageTest):
    def begin(self, words="灯不亮", count=3, counter=True, **options):
        self.hub = self.stage.start_hub(counter=counter, **options)
        self.li = Clerk(self.hub, "li", "greeter")
        self.head = Clerk(self.hub, "wang", "head")
        os.makedirs(os.path.join(self.stage.folder, "visitor"))
        self.slips = self.file(self.hub.enrol(), count, words)

    def file(self, token, count, words, *recording):
        """Visitors file that many requests: their slips by number, the earliest due first."""
        said = subprocess.run(
            [os.path.join(BIN, "counter-visitor"), os.path.join(self.stage.folder, "visitor"),
             str(self.hub.port), token, str(count), words, *recording], capture_output=True, text=True,
            timeout=PATIENCE_S, check=False)
        self.assertEqual(said.returncode, 0, said.stderr)
        return dict(line.split() for line in said.stdout.splitlines())

    @property
    def page(self):
        return "https://" + self.hub.counter

    def open_browser(self, is_whole=False, kind=Browser):
        """One that has installed the file which yizhanctl names."""
        url, authority = re.findall(r"^    (\S+)$", self.hub.ctl("counter"), re.MULTILINE)
        self.assertEqual(url, self.page)
        home = os.path.join(self.stage.folder, "home")
        certificates = "sql:" + os.path.join(home, ".pki", "nssdb")
        if not os.path.exists(home):
            os.makedirs(os.path.join(home, ".pki", "nssdb"))
            for words in (["-N", "--empty-password"],
                          ["-A", "-t", "C,,", "-n", "counter", "-i", authority]):
                subprocess.run(["certutil", "-d", certificates, *words], check=True)
        browser = kind(SIZES[0], os.path.join(self.stage.folder, "chromium.log"), home, is_whole)
        self.addCleanup(browser.close)
        browser.open(url)
        return browser

    def sign_in(self, browser, clerk):
        """As a scanner and a hand do it."""
        browser.wait_for("#badge")
        browser.click("#badge")
        browser.type(clerk.badge)
        browser.press("Enter", 13, "\r")
        browser.wait("document.activeElement.id === 'pin'")
        browser.type(clerk.pin)
        browser.press("Enter", 13, "\r")
        browser.wait_for("body.staff")

    def end_login(self, browser):
        """Ends the browser's login behind its back, so it keeps its cookie and its page."""
        browser.stop_pulse()
        cookies = browser.ask("Network.getCookies")["cookies"]
        cookie = "; ".join("%s=%s" % (one["name"], one["value"]) for one in cookies)
        token = browser.value("document.querySelector('[name=token]').value")
        Form("http://127.0.0.1:%d" % self.hub.port).ask("/counter/out", {"token": token},
                                                        Cookie=cookie)

    def show(self, browser, name):
        folder = os.environ.get("YIZHAN_SHOTS")
        if folder:
            os.makedirs(folder, exist_ok=True)
            for width, height in reversed(SIZES):
                browser.ask("Emulation.setDeviceMetricsOverride", width=width, height=height,
                            deviceScaleFactor=1, mobile=False)
                time.sleep(0.2)
                browser.screenshot(os.path.join(folder, "counter-%s-%d.png" % (name, width)))

    def check_page(self, browser, name):
        """Its picture, and that axe-core finds nothing wrong with it."""
        self.show(browser, name)
        self.check_with_axe(browser, name)

    def check_with_axe(self, browser, name):
        if browser.checks % AXE_STRIDE == 0:
            self.assertEqual(browser.find_axe_faults(), [], name)
        browser.checks += 1

    def book_for_today(self, content):
        """A visitor does, at a terminal, and leaves a phone number where content wants one."""
        kiosk = self.stage.start_kiosk(content=content)
        kiosk.tap("menu.book")
        kiosk.tap(kiosk.tree().ids("session.small.")[0])
        kiosk.tap("session.book")
        if kiosk.tree().screen == "children":
            kiosk.type("LELE")
            kiosk.tap("children.next")
            kiosk.tap("field.name")
            kiosk.type("WANG")
            kiosk.tap("name.done")
        if kiosk.tree().screen == "contact":
            kiosk.type("13812345678")
            kiosk.tap("contact.agree")
        kiosk.tap("submit")
        kiosk.wait_handed_over()
        return kiosk

    def state(self, ticket):
        row, = self.hub.report("request", ticket=ticket)
        return row["state"]
