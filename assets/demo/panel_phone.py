"""A phone that shows what the hub sends. The hub's channels lead here instead of to WeCom and
Aliyun, so no message leaves this machine."""

import collections
import datetime
import json
import re
import secrets
import socket
import threading
from http.server import BaseHTTPRequestHandler
from urllib.parse import parse_qsl, urlsplit

import loopback
from panel import Json, Panel
from station import STATION_ID, Station
from supervisor import DemoError, say

MESSAGES_KEPT = 30
BODY_MAX = 1 << 16
BEIJING = datetime.timezone(datetime.timedelta(hours=8))
SIGN_NAME = "社区驿站"
# The number of the demo's phone. It has the form of a mobile number, because the hub sends texts to
# no other kind. The hub never passes this well-known example number to a real provider.
STAFF_PHONE = "13800138000"
# These settings turn off the channel's rate limits. Unlike a real provider, the simulated phone
# takes any number of calls and texts.
NO_LIMITS = "calls_minute=0,calls_hour=0,calls_day=0,texts_day=0"
# The message templates that a real SMS provider would store. Their wording is the manual's, and
# their names serve as template ids.
TEMPLATES = {
    "staff_alarm": "${station}在${time}有紧急情况：${what}。还没有人接，请马上到工作群或值班台接单。",
    "staff_alarm_short_call": "${station}有紧急情况，${what}。请马上到工作群或值班台接单。",
    "staff_alarm_over": "${station}通知过您的紧急情况（${what}）有了新消息：${state}。详情请看工作群或值班台。",
    "staff_news": "${station}有${count}条待办需要您处理，请到值班台查看。",
    "staff_door": "${station}有居民敲门不应。请马上联系家属，到${deadline}还没有消息就打110。详情请看工作群或值班台。",
    "staff_door_call": "${station}有居民敲门不应。请马上联系家属，到${deadline}还没有消息就报警。",
    "request_taken": "您在驿站登记的“${what}”已有工作人员受理，进度可向驿站查询。",
    "visit_agreed": "您在驿站登记的“${what}”已约好时间：${date}的${from}至${until}。",
    "request_done": "您在驿站登记的“${what}”已办完。如果还没办好，请告诉驿站。",
    "place_given": "您候补的“${what}”有位子了，时间是${date}的${time}。来不了请告诉驿站。",
    "place_offered": "您候补的“${what}”（${date}的${time}）有位子了。来不来，请告诉驿站。",
    "session_moved": "您报名的“${what}”原定${old}，现改到${date}的${time}。来不了请告诉驿站。",
    "session_off": "您报名的“${what}”（${date}的${time}）这一场取消了，请不要前来，很抱歉。",
    "session_held": "您报名的“${what}”照常举行，时间是${date}的${time}，请以这条通知为准。",
    "dates_changed": "您报名的“${what}”有几个日子的安排变了，请到驿站查看或来电询问。",
    "session_reminder": "您报名的“${what}”在${date}的${time}开始。来不了请告诉驿站。",
    "loan_due": "您在驿站借的“${what}”请在${date}的${time}前归还，谢谢。",
    "neutral_news": "您在驿站登记的事项有一条新消息或提醒，请到驿站查看或来电询问。",
    "visit_off": "您在驿站登记的“${what}”原来约的时间取消了，请不要等候，进度可向驿站查询。",
    "request_delayed": "您在驿站登记的“${what}”要晚一些，现在的期限是${date}，原因可向驿站查询。",
    "request_passed": "您在驿站登记的“${what}”要换人办理，正在等人接手，进度可向驿站查询。",
    "request_refused": "您在驿站登记的“${what}”这次没能办成，很抱歉，原因可向驿站查询。",
    "request_finished": "您在驿站登记的“${what}”，承办单位说做完了。是不是办好了，请告诉驿站。",
    "request_referred": "您在驿站登记的“${what}”要由别的单位办理，该找谁请向驿站查询。",
    "session_retimed": "您报名的“${what}”时间改了，现在是${date}的${from}至${until}。来不了请告诉驿站。",
    "session_relocated": "您报名的“${what}”（${date}的${time}）改在${place}，请以这条通知为准。",
    "request_news": "您在驿站登记的“${what}”有了新消息，谢谢您，详情可向驿站查询。",
    "party_job": "${station}有一件事派给您：${what}。接不接，请尽快联系驿站。",
    "party_reminder": "${station}派给您的事（${what}）还没办好，请尽快处理，并联系驿站。",
    "party_off": "${station}派给您的事（${what}）不用再办了。有疑问请联系驿站。",
    "request_late": "您在驿站登记的“${what}”过了说好的时间还没有办完，很抱歉。着急的话请联系驿站。",
    "place_lapsed": "您候补的“${what}”（${date}）没等到您的回话，位子不再保留。",
    "visit_agreed_short_call": "您在驿站登记的“${what}”已约好时间：${when}。",
    "place_given_short_call": "您候补的“${what}”有位子了，时间是${when}。来不了请告诉驿站。",
    "place_offered_short_call": "您候补的“${what}”有位子了，时间是${when}。来不来，请告诉驿站。",
    "session_moved_short_call": "您报名的“${what}”改时间了，现在是${when}。来不了请告诉驿站。",
    "session_off_short_call": "您报名的“${what}”，${when}这一场取消了，请不要前来，很抱歉。",
    "session_held_short_call": "您报名的“${what}”照常举行，时间是${when}，请以这条通知为准。",
    "session_reminder_short_call": "您报名的“${what}”在${when}开始。来不了请告诉驿站。",
    "loan_due_short_call": "您在驿站借的“${what}”请在${when}前归还，谢谢。",
    "session_retimed_short_call": "您报名的“${what}”时间改了，现在是${when}。来不了请告诉驿站。",
    "session_relocated_short_call": "您报名的“${what}”，${when}这一场换了地方，请向驿站询问。",
}


class PhonePanel(Panel):
    def __init__(self) -> None:
        super().__init__("phone")
        self._lock = threading.Lock()
        self._count = 0
        self._messages = collections.deque[Json](maxlen=MESSAGES_KEPT)
        # The URL has a random path, because any web page in the user's browser can reach this port
        # too, but cannot guess the path.
        self._path = "/" + secrets.token_hex(16)
        listener = loopback.listen()
        self._url = f"http://{loopback.HOST}:{loopback.port_of(listener)}{self._path}"
        loopback.serve_own_user(listener, self._talk)

    def connect(self, station: Station) -> None:
        """Points the hub's messaging channels at this simulated phone, and gives its phone number
        to each manager who has none."""
        common = ("channel", "add", "--replace", "--url", self._url)
        station.ctl(*common, "--id", "demo-group", "--kind", "wecom", "--station", STATION_ID)
        station.ctl(*common, "--id", "demo-technician", "--kind", "wecom", "--technician")
        station.ctl(*common, "--id", "demo-texts", "--kind", "aliyun", "--key-id", "demo",
                    "--secret", "demo", "--sign-name", SIGN_NAME, "--limits", NO_LIMITS,
                    "--station", STATION_ID,
                    "--templates", ",".join(f"{name}={name}" for name in TEMPLATES))
        for line in station.ctl("staff", "list", "--station", STATION_ID).splitlines():
            # The pattern matches the line of an active manager who has no phone number yet.
            if re.search(r", head of [^,]+(, grids [^,]+)?$", line):
                station.ctl("staff", "phone", "--id", line.split()[0], "--phone", STAFF_PHONE)
        self._test_channels(station)

    def _test_channels(self, station: Station) -> None:
        """Sends a test message through each channel, as a technician does. The hub warns about a
        channel until it has been tested."""
        to_phone = ("demo-texts", "--phone", STAFF_PHONE, "--template")
        try:
            for way in (("demo-group",), ("demo-technician",), (*to_phone, "staff_alarm"),
                        (*to_phone, "staff_alarm_short_call")):
                station.ctl("channel", "test", *way)
        except DemoError as error:
            say(f"the demo's phone may get no messages: {error}")
        with self._lock:
            self._messages.clear()

    def state(self) -> Json:
        with self._lock:
            return {"messages": list(self._messages)}

    def receive(self, target: str, body: bytes) -> Json:
        """Returns the answer that the imitated messaging service would give. Raises ValueError or
        LookupError for a bad request."""
        url = urlsplit(target)
        if url.path != self._path:
            raise LookupError(url.path)
        query = dict(parse_qsl(url.query))
        if not query:
            self._add("robot", "", json.loads(body)["text"]["content"])
            return {"errcode": 0, "errmsg": "ok"}
        if "CallId" in query:  # The hub asks whether a call was heard, or a text delivered.
            return {"Code": "OK", "Data": json.dumps({"state": "200000"})}
        if "BizId" in query:
            return {"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": [{"SendStatus": 3}]}}
        if "TtsCode" in query:
            self._add("call", query["CalledNumber"], fill(query["TtsCode"], query["TtsParam"]))
        else:
            text = fill(query["TemplateCode"], query["TemplateParam"])
            self._add("text", query["PhoneNumbers"], f"【{query['SignName']}】{text}")
        return {"Code": "OK", "CallId": "demo", "BizId": "demo"}

    def _add(self, way: str, phone: str, text: str) -> None:
        with self._lock:
            self._count += 1
            self._messages.appendleft({
                "number": self._count, "way": way, "phone": phone, "text": text,
                "is_staff": phone == STAFF_PHONE,
                "time": datetime.datetime.now(BEIJING).strftime("%H:%M")})

    def _talk(self, hub: socket.socket) -> None:
        Receiver(self, hub)


def fill(template: str, variables_json: str) -> str:
    variables = json.loads(variables_json)
    return re.sub(r"\$\{(\w+)\}", lambda name: str(variables[name[1]]), TEMPLATES[template])


class Receiver(BaseHTTPRequestHandler):
    timeout = 30

    def __init__(self, phone: PhonePanel, connection: socket.socket) -> None:
        self.phone = phone
        super().__init__(connection, connection.getpeername(), None)  # type: ignore[arg-type]

    def log_message(self, format: str, *args: object) -> None:
        """Logs nothing, because the page shows the messages."""

    def do_POST(self) -> None:
        try:
            length = int(self.headers.get("Content-Length", "0"))
            if not 0 <= length <= BODY_MAX:
                raise ValueError(length)
            answer = json.dumps(self.phone.receive(self.path, self.rfile.read(length))).encode()
        except (ValueError, LookupError, TypeError):
            self.send_error(400)
            return
        self.send_response(200)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)
