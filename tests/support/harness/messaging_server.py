"""Stands in for WeCom, DingTalk, Feishu, Aliyun, Tencent Cloud and a Standard Webhooks receiver.

It follows the makers' documents and shares no code with the hub. It checks signatures, clocks,
sizes, rate limits and the limits for one phone, and refuses as documented. The providers also
check the key's rights, and report late how a call or text ended. No live service was compared with
it.

    with MessagingServer(now=stage.clocks.now) as server:
        robot = server.add("dingtalk")           # has .url, .secret, .key_id and so on
        robot.script(Refuse(410100), HANG)       # the next two answers; after them it accepts
        text = robot.wait_for(1)[0].text         # the first accepted message
        assert not server.faults                 # the client broke no rule

Run as a program, it checks its signatures against the published examples.
"""
import calendar
import hashlib
import json
import re
import sys
import threading
import time
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from messaging_signatures import (b64, check_examples, sign_aliyun, sign_dingtalk, sign_feishu,
                                  sign_tencent, sign_webhook, tencent_scope)

KINDS = ("wecom", "dingtalk", "feishu", "webhook", "aliyun", "tencent")
# Each chat service's rate limits, as pairs of a number of messages and a period in seconds, and its
# error code for exceeding one.
RATES = {"wecom": ([(20, 60)], 45009), "dingtalk": ([(20, 60)], 410100),
         "feishu": ([(100, 60), (5, 1)], 11232)}
# A limit per phone number is a tuple: the way (call or text), a period in seconds, how many are
# allowed in it, and the error code for one too many.
NIGHT = "night"  # The period from 22:00 to 08:00 in China.
PHONE_LIMITS = {
    "aliyun": [(way, seconds, most, "isv.BUSINESS_LIMIT_CONTROL") for way, seconds, most in (
        ("call", 60, 1), ("call", 3600, 5), ("call", 86400, 20), ("text", 86400, 50))],
    "tencent": [("call", 600, 2, "LimitExceeded.DeliveryFrequencyLimit"),
                ("call", 86400, 5, "LimitExceeded.DeliveryFrequencyLimit"),
                ("call", NIGHT, 1, "LimitExceeded.DeliveryFrequencyLimit"),
                ("text", 86400, 2, "LimitExceeded.PhoneNumberDailyLimit")]}
# The states of a call at Aliyun. Aliyun's documented list is incomplete: its own example has "502".
CALL_STATES = {"heard": ("200000", "200001"),
               "missed": ("200002", "200003", "200005", "200007", "200010"),
               "dead": ("200004", "200011"),
               "failed": ("200006", "200104", "200117", "200118", "200119", "200121", "400", "476",
                          "482", "500", "999999", "502"),
               "under way": ("200101", "200102", "200103")}
HEARD, NOT_PICKED_UP, CUT_OFF = "200000", "200003", "200011"
# The delivery states of an SMS.
DELIVERED, UNDELIVERED, WAITING = "delivered", "undelivered", "waiting"
CALL_SECONDS = 30
# The time until Aliyun can report a call's outcome. It advises asking 3 to 5 minutes after the call
# has ended.
RECORD_SECONDS = CALL_SECONDS + 180
RECEIPT_SECONDS = 10  # The time until the carrier reports whether an SMS was delivered.
RIGHTS = {"aliyun": {"dysms:SendSms", "dysms:QuerySendDetails", "dyvms:SingleCallByTts",
                     "dyvms:QueryCallDetailByCallId"},
          "tencent": {"sms:SendSms", "sms:PullSmsSendStatusByPhoneNumber", "vms:SendTtsVoice"}}
NO_RIGHT = {"aliyun": "isp.RAM_PERMISSION_DENY", "tencent": "AuthFailure.UnauthorizedOperation"}
DINGTALK_BLOCK_SECONDS = 600
LONGEST_HANG_SECONDS = 60
# Matches a variable in a message template: ${name} at Aliyun, and {1} at Tencent.
VARIABLE = r"\$?\{(\w+)\}"
FEISHU_MENTION = r'<at user_id="all">[^<]*</at> ?'


# ---- answers that a test can script ----

@dataclass
class Refuse:
    """A scripted response: the service refuses the message in its own format, with this error
    code."""
    code: object
    status: int = 200


@dataclass
class Http:
    """A scripted response with any HTTP status, body and headers. The message is not delivered."""
    status: int
    body: bytes = b""
    headers: dict = field(default_factory=dict)


ACCEPT = "accept"
# With each of the following scripted responses the message is delivered, but the client cannot know
# that.
HANG = "hang"          # no answer until the client gives up or the server closes
DROP = "drop"          # the connection is closed without an answer
NOT_HTTP = "not HTTP"  # The server replies with bytes that are not HTTP.
GARBAGE = "garbage"    # HTTP 200 with a web page
HUGE = "huge"          # HTTP 200 with a megabyte


@dataclass
class Message:
    way: str = "post"   # or "text" or "call"
    text: str = ""      # robots and webhooks
    id: str = ""        # webhooks, texts and calls
    type: str = ""      # webhooks
    data: dict = field(default_factory=dict)
    phone: str = ""     # texts and calls; without +86
    template: str = ""
    # The values of the template's variables: a dict at Aliyun, and a list at Tencent.
    variables: object = None
    words: str = ""     # what the phone gets, if the template was registered
    state: str = ""     # how a call or text ends
    mentions_all: bool = False  # Only for chat robots: whether the message mentions everybody.
    at: float = 0       # time.monotonic() at its arrival
    clock: float = 0    # the server's now() at its arrival, in seconds


@dataclass
class Request:
    query: dict
    headers: dict
    body: bytes

    def json(self):
        if not self.headers.get("content-type", "").startswith("application/json"):
            raise ValueError("the body is not declared as JSON")
        return json.loads(self.body.decode())


class Fault(Exception):
    """The client broke a rule of the service. The first argument is the service's error code."""


def demand(holds, code, rule):
    if not holds:
        raise Fault(code, rule)


def day_in_china(seconds):
    return time.strftime("%Y%m%d", time.gmtime(seconds + 8 * 3600))


class Account:
    """One simulated chat robot, webhook, or account at a provider of SMS and calls."""

    def __init__(self, server, kind, number, **settings):
        self.server, self.kind = server, kind
        self.path = f"/{kind}/{number}"
        self.token = {"wecom": {"key": f"robot-key-{number}"},
                      "dingtalk": {"access_token": f"robot-token-{number}"}}.get(kind, {})
        self.url = server.url + self.path + "".join(f"?{k}={v}" for k, v in self.token.items())
        self.secret = {"wecom": "", "webhook": "whsec_" + b64(f"{number:032}".encode())}.get(
            kind, f"SEC-of-{kind}-{number}")
        self.key_id, self.sign_name, self.keyword = f"KEYID{number}", "社区驿站", ""
        self.app_id, self.voice_app_id, self.region = "1400000001", "1400000002", "ap-guangzhou"
        # The most characters that a variable may have in a text message.
        self.variable_max = 6 if kind == "tencent" else 35
        # The account's dedicated phone number for calls at Aliyun. Without one, calls use Aliyun's
        # shared mode.
        self.caller = ""
        # The registered templates. While there are none, any template id is accepted.
        self.templates = {}
        self.phone_limits = PHONE_LIMITS.get(kind, [])
        # The outcome of calls, by phone number. A call to any other number is HEARD.
        self.call_states = {}
        # The outcome of SMS messages, by phone number. An SMS to any other number is DELIVERED.
        self.text_states = {}
        self.record_seconds, self.receipt_seconds = RECORD_SECONDS, RECEIPT_SECONDS
        self.rights = set(RIGHTS.get(kind, ()))  # The permissions of the account's key.
        self.usual = ACCEPT  # The response that is given when the test has scripted none.
        vars(self).update(settings)
        # `tries` has all well-formed requests, and `messages` has those that were delivered.
        self.tries, self.messages = [], []
        # The requests that were refused because their recipient's phone number had reached a limit.
        self.limited = []
        # The client's queries about the outcomes of calls and texts, including refused queries.
        self.questions = []
        self._accepted = {}  # calls and texts, by the id that the provider gave them
        self._script, self._nonces, self._blocked_until = [], set(), 0

    def script(self, *answers):
        with self.server.changed:
            self._script += answers

    def register(self, template, way, wording):
        """Registers a template, and reviews it as the provider does. Raises ValueError for a
        wording that the provider would not approve."""
        if self.kind == "aliyun" and way == "call" and not self.caller:
            if len(re.findall(VARIABLE, wording)) > 2:
                raise ValueError(f"more than two variables in shared mode: {wording}")
            if re.search(VARIABLE * 2, wording):
                raise ValueError(f"two variables side by side: {wording}")
        if len(wording) > 500:
            raise ValueError(f"more than 500 characters: {wording}")
        self.templates[way, template] = wording

    def _fill_template(self, message):
        if not self.templates:
            return
        if self.kind == "aliyun":
            values, mismatch = message.variables, "isv.TEMPLATE_MISSING_PARAMETERS"
            unknown = f"isv.{'SMS' if message.way == 'text' else 'TTS'}_TEMPLATE_ILLEGAL"
        else:
            values = {str(number): value for number, value in enumerate(message.variables, 1)}
            unknown = mismatch = "FailedOperation.TemplateIncorrectOrUnapproved"
        wording = self.templates.get((message.way, message.template))
        demand(wording, unknown, f"{message.template} is not registered")
        demand(set(re.findall(VARIABLE, wording)) == set(values) and all(values.values()),
               mismatch, f"{values} does not fit {wording}")
        message.words = re.sub(VARIABLE, lambda found: values[found[1]], wording)

    def wait_for(self, count, matches=lambda message: True, seconds=30, tries=False):
        """Waits until `count` matching messages have been delivered, and returns them. With
        `tries`, undelivered attempts count too."""
        def found():
            return [m for m in (self.tries if tries else self.messages) if matches(m)]
        with self.server.changed:
            if not self.server.changed.wait_for(lambda: len(found()) >= count, seconds):
                raise AssertionError(f"{self.kind}: expected {count} messages, got {found()} of "
                                     f"{len(self.tries)} tries; faults: {self.server.faults}")
            return found()

    def _is_recent(self, timestamp, seconds):
        return abs(timestamp - self.server.seconds()) <= seconds

    def _read_wecom(self, request):
        demand(request.query == self.token, 93000, "wrong key")
        body = request.json()
        demand(body["msgtype"] == "text", 40008, "wrong message type")
        demand(len(body["text"]["content"].encode()) <= 2048, 40058, "text too long")
        return Message(text=body["text"]["content"], data=body,
                       mentions_all="@all" in body["text"].get("mentioned_mobile_list", []))

    def _read_dingtalk(self, request):
        query, body = request.query, request.json()
        demand(query.get("access_token") == self.token["access_token"], 300005, "wrong token")
        demand(len(request.body) <= 20000, 460101, "body too long")
        if self.secret:
            demand(self._is_recent(int(query.get("timestamp", 0)) / 1000, 3600), 310000,
                   "wrong time")
            demand(query.get("sign") == sign_dingtalk(self.secret, query["timestamp"]), 310000,
                   "wrong signature")
        demand(body["msgtype"] == "text", 40035, "wrong message type")
        demand(self.keyword in body["text"]["content"], 310000, "no keyword")
        return Message(text=body["text"]["content"], data=body,
                       mentions_all=body.get("at", {}).get("isAtAll") is True)

    def _read_feishu(self, request):
        body = request.json()
        demand(len(request.body) <= 20000 and body["msg_type"] == "text", 9499, "wrong body")
        if self.secret:
            timestamp = body.get("timestamp")
            demand(isinstance(timestamp, str) and self._is_recent(int(timestamp), 3600), 19021,
                   "wrong time")
            demand(body.get("sign") == sign_feishu(self.secret, timestamp), 19021,
                   "wrong signature")
        demand(self.keyword in body["content"]["text"], 19024, "no keyword")
        text, mentions = re.subn(FEISHU_MENTION, "", body["content"]["text"])
        return Message(text=text, data=body, mentions_all=mentions > 0)

    def _read_webhook(self, request):
        message_id, timestamp = request.headers["webhook-id"], request.headers["webhook-timestamp"]
        demand(message_id and "." not in message_id, 400, "wrong id")
        demand(self._is_recent(int(timestamp), 300), 401, "wrong time")
        demand(sign_webhook(self.secret, message_id, timestamp, request.body)
               in request.headers["webhook-signature"].split(), 401, "wrong signature")
        demand(len(request.body) <= 20000, 413, "body too long")
        body = request.json()
        time.strptime(body["timestamp"], "%Y-%m-%dT%H:%M:%SZ")
        return Message(id=message_id, type=body["type"], data=dict(body["data"]),
                       text=body.get("text", ""))

    def _check_text_variables(self, values, too_long, has_link):
        demand(all(len(value) <= self.variable_max for value in values), too_long,
               f"a variable is too long: {values}")
        demand(not any("://" in value for value in values), has_link, "a link in a variable")

    def _read_aliyun(self, request):
        query, headers = request.query, request.headers
        signed = {name: value for name, value in headers.items()
                  if name in ("host", "content-type") or name.startswith("x-acs-")}
        demand(headers["authorization"] ==
               f"ACS3-HMAC-SHA256 Credential={self.key_id},"
               f"SignedHeaders={';'.join(sorted(signed))},"
               f"Signature={sign_aliyun(self.secret, query, signed, request.body)}"
               and headers["x-acs-content-sha256"] == hashlib.sha256(request.body).hexdigest(),
               "SignatureDoesNotMatch", "wrong signature")
        date = calendar.timegm(time.strptime(headers["x-acs-date"], "%Y-%m-%dT%H:%M:%SZ"))
        demand(self._is_recent(date, 900), "InvalidTimeStamp.Expired", "wrong time")
        demand(headers["x-acs-signature-nonce"] not in self._nonces, "SignatureNonceUsed",
               "old nonce")
        self._nonces.add(headers["x-acs-signature-nonce"])
        demand(headers["x-acs-version"] == "2017-05-25", "InvalidVersion", "wrong version")
        if headers["x-acs-action"] == "QueryCallDetailByCallId":
            return Message("question", id=query["CallId"], data=query)
        if headers["x-acs-action"] == "QuerySendDetails":
            time.strptime(query["SendDate"], "%Y%m%d")
            demand(1 <= int(query["PageSize"]) <= 50 and int(query["CurrentPage"]) >= 1,
                   "isv.INVALID_PARAMETERS", "a parameter is out of range")
            return Message("question", id=query["BizId"], phone=query["PhoneNumber"], data=query)
        if headers["x-acs-action"] == "SendSms":
            message = Message("text", phone=query["PhoneNumbers"], template=query["TemplateCode"],
                              variables=json.loads(query["TemplateParam"]))
            demand(query["SignName"] == self.sign_name, "isv.SMS_SIGNATURE_ILLEGAL", "wrong name")
            self._check_text_variables(list(message.variables.values()), "isv.PARAM_LENGTH_LIMIT",
                                       "isv.PARAM_NOT_SUPPORT_URL")
        else:
            demand(headers["x-acs-action"] == "SingleCallByTts", "InvalidAction.NotFound",
                   "wrong action")
            message = Message("call", phone=query["CalledNumber"], template=query["TtsCode"],
                              variables=json.loads(query["TtsParam"]))
            demand(query.get("CalledShowNumber", "") == self.caller, "isv.DISPLAY_NUMBER_ILLEGAL",
                   "wrong caller")
            demand("://" not in query["TtsParam"], "isv.PARAM_NOT_SUPPORT_URL",
                   "a link in a variable")
            demand(len(query["TtsParam"]) < 250 and len(query.get("OutId", "").encode()) <= 15
                   and query.get("PlayTimes", "1") in ("1", "2", "3"), "isv.INVALID_PARAMETERS",
                   "a parameter is out of range")
        demand(all(isinstance(value, str) for value in message.variables.values()),
               "isv.INVALID_JSON_PARAM", "a variable is not a string")
        demand(re.fullmatch(r"1\d{10}" if message.way == "text" else r"\d{7,12}", message.phone),
               "isv.MOBILE_NUMBER_ILLEGAL", "wrong number")
        message.id = query.get("OutId", "")
        return message

    def _read_tencent(self, request):
        headers, body = request.headers, request.json()
        service = {("SendSms", "2021-01-11"): "sms", ("SendTtsVoice", "2020-09-02"): "vms",
                   ("PullSmsSendStatusByPhoneNumber", "2021-01-11"): "sms"}[
            headers["x-tc-action"], headers["x-tc-version"]]
        timestamp = headers["x-tc-timestamp"]
        signed = {name: headers[name] for name in ("content-type", "host")}
        demand(self._is_recent(int(timestamp), 300), "AuthFailure.SignatureExpire", "wrong time")
        demand(headers["authorization"] ==
               f"TC3-HMAC-SHA256 Credential={self.key_id}/{tencent_scope(service, timestamp)}, "
               "SignedHeaders=content-type;host, "
               f"Signature={sign_tencent(self.secret, service, timestamp, signed, request.body)}",
               "AuthFailure.SignatureFailure", "wrong signature")
        demand(headers["x-tc-region"] == self.region, "UnsupportedRegion", "wrong region")
        if headers["x-tc-action"] == "PullSmsSendStatusByPhoneNumber":
            demand(body["SmsSdkAppId"] == self.app_id, "InvalidParameterValue.SdkAppIdNotExist",
                   "wrong application")
            demand(body["Offset"] == 0 and 1 <= body["Limit"] <= 100
                   and self._is_recent(body["BeginTime"], 7 * 86400)
                   and re.fullmatch(r"\+861\d{10}", body["PhoneNumber"]),
                   "InvalidParameterValue", "a parameter is out of range")
            return Message("question", phone=body["PhoneNumber"][3:], data=body)
        variables = body["TemplateParamSet"]
        if service == "sms":
            (phone,), app_matches = body["PhoneNumberSet"], body["SmsSdkAppId"] == self.app_id
            demand(body["SignName"] == self.sign_name,
                   "FailedOperation.SignatureIncorrectOrUnapproved", "wrong name")
            self._check_text_variables(variables,
                                       "InvalidParameterValue.TemplateParameterLengthLimit",
                                       "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter")
        else:
            phone, app_matches = body["CalledNumber"], body["VoiceSdkAppid"] == self.voice_app_id
            demand(len("".join(variables)) <= 350 and body.get("PlayTimes", 2) <= 3,
                   "InvalidParameterValue.ContentLengthLimit", "a parameter is out of range")
        demand(app_matches, "InvalidParameterValue.SdkAppidNotExist", "wrong application")
        demand(re.fullmatch(r"\+861\d{10}" if service == "sms" else r"\+86[1-9]\d{8,10}", phone),
               "InvalidParameterValue.IncorrectPhoneNumber", "wrong number")
        return Message("text" if service == "sms" else "call", id=body.get("SessionContext", ""),
                       phone=phone[3:], template=body["TemplateId"], variables=variables)

    def _check_rate(self, message):
        """Enforces the service's rate limits. Time that a test has skipped counts as passed, as it
        does for the hub."""
        now = message.at
        ages = [max(now - old.at, message.clock - old.clock) for old in self.tries]
        limits, code = RATES.get(self.kind, ([], 0))
        demand(now >= self._blocked_until, code, "still blocked")
        for most, seconds in limits:
            is_over = sum(age < seconds for age in ages) > most
            if is_over and self.kind == "dingtalk":
                self._blocked_until = now + DINGTALK_BLOCK_SECONDS
            demand(not is_over, code, f"more than {most} messages in {seconds} s")

    def _find_limit(self, message):
        """Returns the provider's error code if the recipient's phone number has reached one of its
        limits, and otherwise None."""
        earlier = [message.clock - old.clock for old in self.messages
                   if (old.way, old.phone) == (message.way, message.phone)
                   # Aliyun applies its SMS limit to each template separately.
                   and (self.kind != "aliyun" or old.way == "call"
                        or old.template == message.template)]
        for way, seconds, most, code in self.phone_limits:
            if seconds == NIGHT:
                seconds = (message.clock + 8 * 3600 - 22 * 3600) % 86400
                if seconds >= 10 * 3600:
                    continue
            if way == message.way and sum(0 <= ago < seconds for ago in earlier) >= most:
                return code
        return None

    def _check_right(self, request):
        """Returns the refusal if the key lacks the right for the request's action, or None."""
        action = request.headers.get("x-acs-action") or request.headers.get("x-tc-action")
        lacks = any(right.endswith(f":{action}")
                    for right in RIGHTS.get(self.kind, set()) - self.rights)
        return self._http(NO_RIGHT[self.kind], "") if lacks else None

    def _report_call(self, question):
        """Answers a query about a call's outcome. Like Aliyun, it finds the call only some time
        after it has ended, and only if the query names the right day and product id."""
        call = self._accepted.get(question.id)
        if not (call and self.server.seconds() >= call.clock + self.record_seconds
                and question.data["ProdId"] == "11000000300006"
                and day_in_china(int(question.data["QueryDate"]) / 1000)
                == day_in_china(call.clock)):
            return {}
        return {"Data": json.dumps({"callee": call.phone, "state": call.state,
                                    "duration": 20 if call.state in CALL_STATES["heard"] else 0})}

    def _list_texts(self, phone):
        """Returns the id, the time and the present delivery state of each SMS sent to this phone
        number."""
        now = self.server.seconds()
        return [(serial, text.clock,
                 text.state if now >= text.clock + self.receipt_seconds else WAITING)
                for serial, text in self._accepted.items()
                if (text.way, text.phone) == ("text", phone)]

    def _reply(self, question):
        texts, body = self._list_texts(question.phone), {"Code": "OK", "RequestId": "1"}
        if self.kind == "tencent":
            body = {"Response": {"RequestId": "1", "PullSmsSendStatusSet": [
                {"SerialNo": serial, "ReportStatus": "SUCCESS" if state == DELIVERED else "FAIL"}
                for serial, clock, state in texts
                if state != WAITING and clock >= question.data["BeginTime"]]}}
        elif question.phone:
            body["SmsSendDetailDTOs"] = {"SmsSendDetailDTO": [
                {"SendStatus": {WAITING: 1, UNDELIVERED: 2, DELIVERED: 3}[state]}
                for serial, clock, state in texts
                if (serial, day_in_china(clock)) == (question.id, question.data["SendDate"])]}
        else:
            body |= self._report_call(question)
        return Http(200, json.dumps(body).encode(), {"Content-Type": "application/json"})

    def _body(self, code, way):
        """Returns the service's JSON response for this error code, or for success if `code` is
        None."""
        if self.kind in ("wecom", "dingtalk"):
            return {"errcode": code or 0, "errmsg": "refused" if code else "ok"}
        if self.kind == "feishu":
            return {"code": code or 0, "msg": "refused" if code else "success"}
        if self.kind == "aliyun":
            return {"Code": code or "OK", "RequestId": "1",
                    "BizId" if way == "text" else "CallId": f"1^{len(self.messages)}"}
        # Tencent reports an error about one phone number in that number's own status entry.
        if way == "text" and (code is None or "PhoneNumber" in code):
            return {"Response": {"SendStatusSet": [{"Code": code or "Ok",
                                                    "SerialNo": f"1^{len(self.messages)}"}]}}
        if code is None:
            return {"Response": {"SendStatus": {"CallId": "1"}, "RequestId": "1"}}
        return {"Response": {"Error": {"Code": code, "Message": "refused"}, "RequestId": "1"}}

    def _http(self, code, way, status=200):
        if self.kind == "webhook":
            return Http(code or 204)
        return Http(status, json.dumps(self._body(code, way)).encode(),
                    {"Content-Type": "application/json"})

    def answer(self, request):
        """Returns an Http answer, or a misbehaviour such as HANG or DROP. The caller holds the
        server's lock."""
        try:
            message = getattr(self, "_read_" + self.kind)(request)
            if message.way == "question":
                self.questions.append(message)
                return self._check_right(request) or self._reply(message)
            self._fill_template(message)
            message.at, message.clock = time.monotonic(), self.server.seconds()
            self.tries.append(message)
            self._check_rate(message)
        except Fault as fault:
            self.server.faults.append(f"{self.kind}: {fault.args[1]}")
            return self._http(fault.args[0], "")
        except (KeyError, ValueError, TypeError, AttributeError) as error:
            self.server.faults.append(f"{self.kind}: malformed request: {error!r}")
            return Http(400)
        refusal = self._check_right(request)
        if refusal:
            return refusal
        limit = self._find_limit(message)
        if limit:
            self.limited.append(message)
            return self._http(limit, message.way)
        answer = self._script.pop(0) if self._script else self.usual
        if isinstance(answer, Refuse):
            return self._http(answer.code, message.way, answer.status)
        if not isinstance(answer, Http):
            self.messages.append(message)
            states, usual = ((self.call_states, HEARD) if message.way == "call"
                             else (self.text_states, DELIVERED))
            message.state = states.get(message.phone, usual)
            self._accepted[f"1^{len(self.messages)}"] = message
        return self._http(None, message.way) if answer == ACCEPT else answer


class Handler(BaseHTTPRequestHandler):
    timeout = LONGEST_HANG_SECONDS

    def log_message(self, *_):
        pass

    def do_POST(self):
        owner, url = self.server.owner, urlsplit(self.path)
        request = Request(dict(parse_qsl(url.query, keep_blank_values=True)),
                          {name.lower(): value.strip() for name, value in self.headers.items()},
                          self.rfile.read(int(self.headers.get("Content-Length", 0))))
        with owner.changed:
            account = owner.accounts.get(url.path)
            if account is None:
                owner.faults.append(f"a request for {url.path}, where nothing is")
            answer = account.answer(request) if account else Http(404)
            owner.changed.notify_all()
        try:
            self.reply({GARBAGE: Http(200, b"<html>\xff Please sign in to this network</html>"),
                        HUGE: Http(200, b" " * (1 << 20))}.get(str(answer), answer))
        except OSError:
            pass  # The client has stopped reading.

    do_GET = do_POST

    def reply(self, answer):
        if answer == HANG:
            self.server.owner.closing.wait(LONGEST_HANG_SECONDS)
        elif answer == NOT_HTTP:
            self.wfile.write(b"\x00\x01 this is not HTTP\r\n\r\n")
        elif answer != DROP:
            self.send_response(answer.status)
            for name, value in {**answer.headers, "Content-Length": len(answer.body)}.items():
                self.send_header(name, str(value))
            self.end_headers()
            self.wfile.write(answer.body)


class Listener(ThreadingHTTPServer):
    request_queue_size = 128


class MessagingServer:
    """now() gives the time that the client should have, in seconds or as a datetime. With an
    ssl.SSLContext as tls, the server speaks HTTPS."""

    def __init__(self, now=time.time, tls=None):
        check_examples()
        self.now = now
        self.accounts, self.faults = {}, []
        self.changed, self.closing = threading.Condition(), threading.Event()
        self._listener = Listener(("127.0.0.1", 0), Handler)
        self._listener.owner = self
        if tls:
            self._listener.socket = tls.wrap_socket(self._listener.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self._listener.server_port}"
        threading.Thread(target=self._listener.serve_forever, args=(0.05,), daemon=True).start()

    def seconds(self):
        now = self.now()
        return now.timestamp() if hasattr(now, "timestamp") else now

    def add(self, kind, **settings):
        """Opens an account. The settings replace its attributes, as in keyword="驿站"."""
        assert kind in KINDS
        with self.changed:
            account = Account(self, kind, len(self.accounts) + 1, **settings)
            self.accounts[account.path] = account
        return account

    def close(self):
        self.closing.set()
        self._listener.shutdown()
        self._listener.server_close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()


if __name__ == "__main__":
    check_examples()
    sys.stdout.write("the five examples agree\n")
