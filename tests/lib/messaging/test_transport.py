"""The libcurl transport against servers that check signatures and misbehave."""
import json
import os
import socket
import ssl
import subprocess
import tempfile
import unittest

from messaging_server import (
    DROP, GARBAGE, HANG, HUGE, KINDS, NOT_HTTP, Http, MessagingServer, Refuse)

POST, TEXT, CALL = range(3)


def item(account, **changes):
    names = "kind url secret key_id sign_name app_id voice_app_id keyword".split()
    return {**{name: getattr(account, name) for name in names},
            "way": TEXT if account.kind in ("aliyun", "tencent") else POST,
            "text": '紧急求助\n"东门" \\ 100%', "place": '东 &"+%', "phone": "138 0000-0001", **changes}


def send(*items, timeout_ms=60000, **environment):
    """Sends the messages. Returns for each a string with its outcome, the seconds to wait before a
    retry and the error code."""
    lines = subprocess.run([os.environ["SEND_MESSAGE"], str(timeout_ms)], input=json.dumps(items),
                           text=True, stdout=subprocess.PIPE, check=True, timeout=120,
                           env={**os.environ, **environment}).stdout.splitlines()
    results = dict(line.split(" ", 1) for line in lines)
    return [results[str(i)].strip() for i in range(len(items))]


class Transport(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(MessagingServer())

    def closed_url(self):
        """The port stays bound, so that no other program can listen on it."""
        bound = self.enterContext(socket.socket())
        bound.bind(("127.0.0.1", 0))
        return f"http://127.0.0.1:{bound.getsockname()[1]}/"

    def test_every_kind_delivers(self):
        accounts = [self.server.add(kind) for kind in KINDS]
        self.assertEqual(send(*map(item, accounts)), ["sent 0"] * 6, self.server.faults)
        wecom, dingtalk, feishu, webhook, aliyun, tencent = (a.messages[0] for a in accounts)
        for message in wecom, dingtalk, feishu, webhook:
            self.assertEqual(message.text, '紧急求助\n"东门" \\ 100%')
        self.assertEqual((webhook.type, webhook.data), ("alarm.raised", {"station": "hill"}))
        self.assertEqual(aliyun.variables, {"place": '东 &"+%', "time": "23:01"})
        self.assertEqual(tencent.variables, ['东 &"+%', "23:01"])
        for message in aliyun, tencent:
            self.assertEqual((message.way, message.phone, message.template),
                             ("text", "13800000001", "T_1"))

    def test_only_a_text_by_tencent_cuts_a_name(self):
        aliyun, tencent = self.server.add("aliyun"), self.server.add("tencent")
        name = "梧桐里演示驿站"
        for account, more in ((aliyun, {"place": name}), (tencent, {"place": name}),
                              (tencent, {"place": name, "way": CALL}),
                              (tencent, {"place": "梧桐里 · 暖新驿家"})):
            self.assertEqual(send({**item(account), **more}), ["sent 0"], self.server.faults)
        self.assertEqual(aliyun.messages[0].variables["place"], name)
        self.assertEqual([message.variables[0] for message in tencent.messages],
                         ["梧桐里演示驿", name, "梧桐里"])

    def test_calls_reach_landlines(self):
        accounts = [self.server.add("aliyun"), self.server.add("tencent")]
        results = send(*(item(account, way=CALL, phone="0571-8800 0001") for account in accounts))
        self.assertEqual(results, ["sent 0"] * 2, self.server.faults)
        self.assertEqual([(a.messages[0].way, a.messages[0].phone) for a in accounts],
                         [("call", "057188000001"), ("call", "57188000001")])

    def test_long_texts_and_keywords_are_accepted(self):
        accounts = [self.server.add(kind, keyword="[驿站]") for kind in KINDS[:4]]
        accounts.append(self.server.add("feishu", secret=""))
        for text in "急" * 9000, '"' * 30000:
            self.assertEqual(send(*(item(account, text=text) for account in accounts)),
                             ["sent 0"] * 5, self.server.faults)

    def test_a_wrong_secret_needs_a_person(self):
        items = [item(self.server.add(kind), secret="whsec_" + "A" * 32) for kind in KINDS[1:]]
        self.assertEqual(send(*items), [
            "broken 0 310000", "broken 0 19021", "broken 0 http_401",
            "broken 0 SignatureDoesNotMatch", "broken 0 AuthFailure.SignatureFailure"])

    def test_the_server_enforces_rate_limits(self):
        for kind, refusal in ("wecom", "throttled 60 45009"), ("dingtalk", "throttled 600 410100"):
            self.assertEqual(sorted(send(*[item(self.server.add(kind))] * 21)),
                             ["sent 0"] * 20 + [refusal])

    def test_bad_answers(self):
        elsewhere = self.server.add("wecom")
        cases = [
            ("wecom", DROP, "unknown 0 connection_lost"),
            ("wecom", NOT_HTTP, "unknown 0 garbage"),
            ("aliyun", GARBAGE, "unknown 0 garbage"),
            ("tencent", HUGE, "unknown 0 garbage"),
            ("webhook", HUGE, "sent 0"),
            ("wecom", Http(307, headers={"Location": elsewhere.url}), "broken 0 http_307"),
            ("webhook", Http(429, headers={"Retry-After": 120}), "throttled 120 http_429"),
            ("webhook", Http(410), "gone 0 http_410"),
            ("feishu", Refuse(9499, status=400), "rejected 0 9499"),
            ("tencent", Refuse("FailedOperation.PhoneNumberInBlacklist"),
             "rejected 0 FailedOperation.PhoneNumberInBlacklist"),
        ]
        accounts = [self.server.add(kind, usual=answer) for kind, answer, _ in cases]
        self.assertEqual(send(*map(item, accounts)), [expected for _, _, expected in cases])
        self.assertEqual([len(account.tries) for account in accounts], [1] * len(cases))
        self.assertEqual((elsewhere.tries, self.server.faults), ([], []))

    def test_a_time_out_leaves_it_unknown(self):
        account = self.server.add("aliyun", usual=HANG)
        self.assertEqual(send(item(account), timeout_ms=2000), ["unknown 0 timeout"])

    def test_without_a_connection_it_was_surely_not_sent(self):
        account = self.server.add("aliyun")
        self.assertEqual(send(item(account, url=self.closed_url()),
                              item(account, url=account.url.replace("http:", "ftp:"))),
                         ["retry 0 no_connection", "broken 0 bad_url"])

    def test_a_proxy_is_not_used_for_loopback(self):
        robot = self.server.add("wecom")
        self.assertEqual(send(item(robot), http_proxy=self.closed_url(), no_proxy=""), ["sent 0"])

    def test_https_needs_a_trusted_certificate(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out certificate "
                       "-subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1".split(),
                       cwd=folder, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(f"{folder}/certificate", f"{folder}/key")
        account = self.enterContext(MessagingServer(tls=context)).add("wecom")
        self.assertEqual((send(item(account)), account.tries), (["retry 0 bad_certificate"], []))
        self.assertEqual(send(item(account), SSL_CERT_FILE=f"{folder}/certificate"), ["sent 0"])
        self.assertEqual(len(account.messages), 1)


if __name__ == "__main__":
    unittest.main()
