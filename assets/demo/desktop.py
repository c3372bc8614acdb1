"""The bar below a full-screen kiosk, which leads to the demo page and out of the demo."""

import contextlib
import os
import shlex
import shutil
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path
from typing import IO

from supervisor import say

# The labels are in both languages, because a newcomer may not know of --lang yet.
BAR_NOTES = {"zh": "小票、扫码器和值班台都在演示页面上",
             "en": "Slips, the scanner and the staff page are on the demo page"}
BAR_LABELS = "演示页面 Demo page|退出 Quit"


def kiosk_options(lang: str) -> list[str]:
    return ["--pointer", "on", "--bar", f"{BAR_NOTES[lang]}|{BAR_LABELS}"]


def choose_browser(profile: Path) -> list[str] | None:
    """Returns the command that opens a web address in a browser, or None if this machine has no
    browser."""
    if chosen := shlex.split(os.environ.get("BROWSER", "").partition(":")[0]):
        return [word for word in chosen if word != "%s"]
    if os.geteuid() == 0 and shutil.which("chromium"):
        # Chromium's sandbox does not work as root, so the demo runs it without one, in a separate
        # profile. That profile turns off the offer to translate, which would cover the buttons at
        # the top of the staff page.
        settings = profile / "Default/Preferences"
        if not settings.exists():
            settings.parent.mkdir(parents=True, exist_ok=True)
            settings.write_text('{"translate": {"enabled": false}}')
        return ["chromium", "--no-sandbox", f"--user-data-dir={profile}", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-quic", "--start-maximized"]
    return next(([name] for name in ("xdg-open", "x-www-browser") if shutil.which(name)), None)


def follow_bar(kiosk_output: IO[bytes], is_page_open: Callable[[], bool], opener: str,
               address: str, profile: Path) -> None:
    """Opens the page whenever the bar has minimised the kiosk, unless the page is open already.

    The browser is given `opener`, because other users can read a command line. The user is told
    `address`, in the terminal that the kiosk has just uncovered.
    """
    def open_page() -> None:
        command = choose_browser(profile)
        with contextlib.suppress(OSError):
            if command and subprocess.run(
                    [*command, opener], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL, start_new_session=True, check=False).returncode == 0:
                return
        say(f"no browser could be started; open this address in one: {address}")

    def follow() -> None:
        for line in kiosk_output:
            if line == b"minimised\n" and not is_page_open():
                threading.Thread(target=open_page, daemon=True).start()

    threading.Thread(target=follow, daemon=True).start()
