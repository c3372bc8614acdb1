"""The content and the booking that the checks in this folder share."""

import re
import shutil

import places  # noqa: F401
import escpos
import stage


def write_content(source, folder):
    """Copies the content, and adds an activity with 20 places on every day. All of them may be
    booked at once, although a kiosk usually limits bookings without a phone number."""
    shutil.copytree(source, folder, dirs_exist_ok=True)
    (folder / "demo/small.yaml").write_text(stage.SMALL_SERIES % (20, 1, 0,
                                                                  "{phone: none, name: none}"))
    limits = folder / "limits.yaml"
    limits.write_text(re.sub(r"(per_kiosk_10_min:) \d+", r"\1 20", limits.read_text("utf-8")),
                      "utf-8")


def book(kiosk):
    """Books a place, and returns the QR code's node on the last screen."""
    if kiosk.settled().screen == "attract":
        kiosk.tap("attract.start")
    if not kiosk.settled().has("menu.book"):
        kiosk.tap("nav.home")
    result = kiosk.book_small_table()
    assert result.of_role("qr"), f"the booking was refused\n{result}"
    return result.of_role("qr")[0]


def ticket_of(code):
    return code.value.rsplit("/T/", 1)[1].split(".")[0]


def wait_printed(path, code):
    stage.wait_until(lambda: path.exists() and any(code.value in slip.qr_texts()
                                                   for slip in escpos.read_file(path).slips),
                     "a slip with the QR code " + code.value)
