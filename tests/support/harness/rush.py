"""Many phones that use one page of a hub at the same moment."""

import concurrent.futures
import re
import threading
import time
import urllib.parse

from plain_client import Client
from stage import PATIENCE_S


def book_at_once(port, path, count, first_number=13800370000):
    """Makes `count` phones each open the session's page, submit its booking form and open the
    ticket. All phones take each of the first two steps at the same moment. Returns each phone's
    three HTTP responses, and the seconds that it waited for the response to its form."""
    together = threading.Barrier(count, timeout=PATIENCE_S)

    def book(number):
        phone = Client(port)
        together.wait()
        page = phone.get(path)
        form = next((one.shown for one in page.forms if "f.consent" in one.fields), {})
        body = urllib.parse.urlencode({**form, "f.seats": 1, "phone": number, "f.name": "周",
                                       "f.consent": 1})
        together.wait()
        began = time.monotonic()
        sent = phone.send("POST", path, body)
        seconds = time.monotonic() - began
        link = re.search(r"/T/.*", sent.location or "")
        return (page, sent, phone.get(link[0]) if link else sent), seconds

    with concurrent.futures.ThreadPoolExecutor(count) as pool:
        return tuple(zip(*pool.map(book, range(first_number, first_number + count))))
