"""A real browser without a window, driven over the pipe of its DevTools protocol."""

import base64
import contextlib
import json
import os
import select
import signal
import subprocess
import tempfile
import time

OPTIONS = """--headless=new --no-sandbox --disable-gpu --disable-quic --no-first-run
    --disable-background-networking --disable-component-update --disable-sync --disable-dev-shm-usage
    --hide-scrollbars --remote-debugging-pipe""".split()
# A test's pages live too briefly to repay more processes or optimised scripts.
THRIFT = ["--in-process-gpu", "--enable-features=NetworkServiceInProcess2",
          "--disable-features=AudioServiceOutOfProcess,SpareRendererForSitePerProcess",
          "--disable-software-rasterizer",
          "--js-flags=--no-maglev --no-turbofan --single-threaded-gc --min-semi-space-size=16"]
LAST_WORDS_S = 5  # A tab that shows a dialog does not answer.


class Chromium:
    """One tab at a time. Positions are pixels of its page. home: whose certificates it trusts.

    Chromium's headless shell has the same engine as the whole browser and needs a quarter of the
    processor time. The whole browser is started for a test that asks for it.

    close() fails if a script has had an uncaught error in any tab or worker."""

    def __init__(self, size, log, home=None, is_whole=False):
        self._folder = tempfile.TemporaryDirectory(prefix="yz-chromium-",
                                                   ignore_cleanup_errors=True)
        their_read, our_write = os.pipe()
        our_read, their_write = os.pipe()
        with open(log, "ab") as file:
            # The protocol's descriptors are 3, commands, and 4, answers.
            self._process = subprocess.Popen(
                ["bash", "-c", 'in=$1 out=$2; shift 2; exec "$@" 3<&"$in" 4>&"$out"', "chromium",
                 str(their_read), str(their_write), *self.command(is_whole),
                 "--window-size=%d,%d" % size, "--user-data-dir=" + self._folder.name, "about:blank"],
                stdin=subprocess.DEVNULL, stdout=file, stderr=file,
                env={**os.environ, "TMPDIR": self._folder.name, **({"HOME": home} if home else {})},
                pass_fds=[their_read, their_write], start_new_session=True)
        os.close(their_read)
        os.close(their_write)
        self._commands, self._answers = open(our_write, "wb"), open(our_read, "rb")
        self._last, self._rest, self._session, self._sessions = 0, b"", None, {}
        self._script_errors, self._answered = [], set()
        self.use_tab(self.tabs()[0])
        self.resize(size)

    def command(self, is_whole):
        return ["chromium", *OPTIONS] if is_whole else ["chromium-headless-shell", *OPTIONS, *THRIFT]

    def tabs(self):
        return [target["targetId"] for target in self.ask("Target.getTargets")["targetInfos"]
                if target["type"] == "page"]

    def use_tab(self, tab):
        """Later commands go to this one of tabs()."""
        self._attach(tab)
        # Chromium refuses this while the tab changes from one page to the next.
        for _ in range(100):
            with contextlib.suppress(RuntimeError):
                return self.ask("Page.bringToFront")
            time.sleep(0.1)
        return self.ask("Page.bringToFront")

    def _attach(self, target):
        self._session = None
        if target not in self._sessions:
            self._sessions[target] = self._session = self.ask(
                "Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
            self._send("Runtime.enable")  # It also reports the page's earlier errors.
        self._session = self._sessions[target]

    def _collect_script_errors(self):
        """Each target's errors arrive before its answer to a last question."""
        self._session, waiting = None, set()
        for target in self.ask("Target.getTargets")["targetInfos"]:
            if target["type"] in ("page", "service_worker"):
                with contextlib.suppress(RuntimeError):  # It has just closed.
                    self._attach(target["targetId"])
                    waiting.add(self._send("Runtime.evaluate", expression="0"))
        deadline = time.monotonic() + LAST_WORDS_S
        while True:
            waiting -= self._answered
            left = max(0, deadline - time.monotonic())
            if not waiting or not (b"\0" in self._rest
                                   or select.select([self._answers], [], [], left)[0]):
                return
            self._read()

    def resize(self, size):
        self.ask("Emulation.setDeviceMetricsOverride", width=size[0], height=size[1],
                 deviceScaleFactor=1, mobile=False)

    def close(self):
        try:
            self._collect_script_errors()
        finally:
            self._end()
        if self._script_errors:
            raise AssertionError("script errors: " + "\n".join(dict.fromkeys(self._script_errors)))

    def _end(self):
        self._commands.close()
        self._answers.close()
        os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()
        while os.path.exists(self._folder.name):  # its other processes write until they are gone
            self._folder.cleanup()

    def _send(self, method, **params):
        self._last += 1
        message = {"id": self._last, "method": method, "params": params}
        if self._session:
            message["sessionId"] = self._session
        self._commands.write(json.dumps(message).encode() + b"\0")
        self._commands.flush()
        return self._last

    def ask(self, method, **params):
        asked = self._send(method, **params)
        while True:
            answer = self._read()
            if answer.get("id") == asked:
                if "error" in answer:
                    raise RuntimeError("%s: %s" % (method, answer["error"]))
                return answer["result"]

    def _read(self):
        while b"\0" not in self._rest:
            more = os.read(self._answers.fileno(), 1 << 20)
            if not more:
                raise ConnectionError("chromium has ended")
            self._rest += more
        line, _, self._rest = self._rest.partition(b"\0")
        message = json.loads(line)
        self._answered.add(message.get("id"))
        if message.get("method") == "Runtime.exceptionThrown":
            details = message["params"]["exceptionDetails"]
            self._script_errors.append("%s:%d: %s" % (
                details.get("url", ""), details["lineNumber"] + 1,
                details.get("exception", {}).get("description", details["text"])))
        return message

    def open(self, address):
        # By way of another page: a change behind the # alone would load nothing.
        self.ask("Page.navigate", url="about:blank")
        self.ask("Page.navigate", url=address)

    def back(self):
        """Presses the browser's Back button, which also works with scripts off."""
        history = self.ask("Page.getNavigationHistory")
        self.ask("Page.navigateToHistoryEntry",
                 entryId=history["entries"][history["currentIndex"] - 1]["id"])

    def value(self, expression):
        """What a line of JavaScript gives in the page."""
        return self.ask("Runtime.evaluate", expression=expression,
                        returnByValue=True)["result"].get("value")

    def mouse(self, kind, x, y, button="left"):
        """mousePressed, mouseReleased or mouseMoved."""
        self.ask("Input.dispatchMouseEvent", type=kind, x=x, y=y, clickCount=1,
                 button="none" if kind == "mouseMoved" else button)

    def touch(self, kind, *points):
        """touchStart, touchMove with all fingers that are down, touchEnd with those that stay."""
        self.ask("Input.dispatchTouchEvent", type=kind,
                 touchPoints=[{"x": x, "y": y, "id": i} for i, (x, y) in enumerate(points)])

    def key(self, key, code, text="", virtual=0):
        """One short press, in the words of a KeyboardEvent."""
        for kind in ("keyDown", "keyUp"):
            self.ask("Input.dispatchKeyEvent", type=kind, key=key, code=code,
                     windowsVirtualKeyCode=virtual, text=text if kind == "keyDown" else "")

    def screenshot(self, path):
        data = self.ask("Page.captureScreenshot", format="png")["data"]
        with open(path, "wb") as file:
            file.write(base64.b64decode(data))
