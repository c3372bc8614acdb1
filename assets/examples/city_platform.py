#!/usr/bin/env python3
"""Passes requests to a city's platform, and brings its results back. See the manual's api.md.

`serve` receives the hub's webhooks. Each one makes it read what has changed, and take the waiting
requests that staff have passed to this system or that are of the kinds it was given. A folder
replaces the platform here: each request becomes a work order ORDER.json there. `settle` reports
that an order is done.

The API key is in YIZHAN_API_KEY, and the webhook's secret in YIZHAN_WEBHOOK_SECRET.
"""

import argparse
import base64
import hashlib
import hmac
import http.server
import json
import os
import sys
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

Json = dict[str, Any]

TRIES = 5
TIMEOUT_S = 30
# The hub is polled at this interval, so a lost webhook delays a request by no more than this.
POLL_S = 300
WEBHOOK_AGE_S = 300
WEBHOOK_BYTES = 65536


class Refused(Exception):
    def __init__(self, error: Json) -> None:
        super().__init__(error["detail"])
        self.code: str = error["code"]


def call(hub: str, path: str, body: Json | None = None, idempotency_key: str = "") -> Json:
    """Calls the hub's API. Sending a call again is safe, because its idempotency key stays the
    same."""
    request = urllib.request.Request(f"{hub}/api/v1{path}")
    request.add_header("Authorization", "Bearer " + os.environ["YIZHAN_API_KEY"])
    if body is not None:
        request.data = json.dumps(body).encode()
        request.add_header("Content-Type", "application/json")
        request.add_header("Idempotency-Key", idempotency_key)
    for _ in range(TRIES):
        try:
            with urllib.request.urlopen(request, timeout=TIMEOUT_S) as answer:
                return dict(json.load(answer))
        except urllib.error.HTTPError as error:
            if error.code != 429 and error.code < 500:
                raise Refused(json.load(error)["error"]) from None
            time.sleep(int(error.headers.get("Retry-After", 5)))
    raise ConnectionError("the hub is busy")


def save(path: Path, text: str) -> None:
    partial = path.with_suffix(".partial")
    partial.write_text(text, encoding="utf-8")
    partial.replace(path)


def forward(hub: str, folder: Path, kinds: list[str], request: Json) -> None:
    """Takes on a newly filed request that this platform wants, or saves one that it has already
    taken as an order file. Taking changes the request, so the hub's list of changes delivers it a
    second time, and then it is saved. Confidential requests are skipped."""
    if request["confidential"]:
        return
    number, history = request["number"], request["history"]
    is_wanted = request["yours"] or (request["kind"] in kinds and len(history) == 1)
    if request["state"] == "filed" and is_wanted:
        try:
            once = f"take/{number}/{len(history)}"
            call(hub, f"/requests/{number}/moves", {"move": "take"}, once)
        except Refused as refusal:
            # These two refusals are normal, because staff may have acted on the request first.
            if refusal.code not in ("refused", "confidential"):
                raise
    elif request["state"] == "taken" and request["yours"]:
        # The file name counts how often the request was taken, so a request that was reopened and
        # taken again gets a new order file.
        takes = sum(step["step"] == "take" for step in history)
        save(folder / f"{number}.{takes}.json", json.dumps(request, ensure_ascii=False, indent=2))


def catch_up(hub: str, folder: Path, kinds: list[str]) -> None:
    """Processes the hub's changed requests page by page. The cursor is saved only after its page is
    done, so a crash loses nothing."""
    cursor = folder / "cursor"
    while True:
        query = "?cursor=" + cursor.read_text(encoding="utf-8") if cursor.exists() else ""
        try:
            page = call(hub, "/requests" + query)
        except Refused as refusal:
            if refusal.code != "cursor_lost":
                raise
            cursor.unlink()
            continue
        for request in page["requests"]:
            forward(hub, folder, kinds, request)
        save(cursor, page["cursor"])
        if not page["requests"] and not page["has_more"]:
            return


def is_genuine(message_id: str, timestamp: str, signatures: str, body: bytes) -> bool:
    secret = base64.b64decode(os.environ["YIZHAN_WEBHOOK_SECRET"].removeprefix("whsec_"))
    mac = hmac.digest(secret, f"{message_id}.{timestamp}.".encode() + body, hashlib.sha256)
    expected = b"v1," + base64.b64encode(mac)
    return (any(hmac.compare_digest(one, expected) for one in signatures.encode().split())
            and abs(time.time() - int(timestamp)) <= WEBHOOK_AGE_S)


def serve(hub: str, folder: Path, kinds: list[str], port: int) -> None:
    news = threading.Event()

    class Receiver(http.server.BaseHTTPRequestHandler):
        timeout = TIMEOUT_S

        def do_POST(self) -> None:
            length = self.headers.get("Content-Length", "")
            body = self.rfile.read(min(int(length), WEBHOOK_BYTES) if length.isdecimal() else 0)
            message_id, timestamp, signatures = (self.headers.get("webhook-" + name, "")
                                                 for name in ("id", "timestamp", "signature"))
            is_good = is_genuine(message_id, timestamp, signatures, body)
            if is_good:
                news.set()
            self.send_response(204 if is_good else 401)
            self.end_headers()

    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Receiver)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    while True:
        news.clear()
        try:
            catch_up(hub, folder, kinds)
        except OSError as error:
            print(f"will try again: {error}", file=sys.stderr)
        news.wait(POLL_S)


def settle(hub: str, order: str, note: str) -> None:
    number = order.split(".")[0]
    answer = call(hub, f"/requests/{number}/moves", {"move": "done", "note": note}, f"done/{order}")
    print(f"{number} is {answer['request']['state']}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--hub", required=True, help="such as https://yizhan.example.cn")
    commands = parser.add_subparsers(dest="command", required=True)
    serving = commands.add_parser("serve")
    serving.add_argument("folder", type=Path)
    serving.add_argument("--port", type=int, required=True, help="for the webhooks")
    serving.add_argument("--kind", action="append", default=[], help="take all new ones of it")
    settling = commands.add_parser("settle")
    settling.add_argument("order", help="the name of its file, without .json")
    settling.add_argument("note", help="the result, which the resident reads")
    options = parser.parse_args()
    serving_needs = ["YIZHAN_WEBHOOK_SECRET"] if options.command == "serve" else []
    for name in ["YIZHAN_API_KEY", *serving_needs]:
        if name not in os.environ:
            parser.error(f"{name} is not set")
    try:
        if options.command == "serve":
            options.folder.mkdir(parents=True, exist_ok=True)
            serve(options.hub, options.folder, options.kind, options.port)
        else:
            settle(options.hub, options.order, options.note)
    except (Refused, OSError) as error:
        sys.exit(f"city_platform: {error}")


if __name__ == "__main__":
    main()
