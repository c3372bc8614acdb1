"""A terminal and its hub over TLS: whose line it is, and that nothing is said on any other."""

import contextlib
import http.client
import http.server
import json
import os
import pathlib
import shutil
import socket
import ssl
import stat
import subprocess
import threading
import types

import ending
import stage
from stage import StageTest, wait_until

AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt"  # of this machine, as Debian keeps them


def make_certificate(folder, name, key=None):
    """A certificate for localhost and its key, this one (PEM) or a new one, in one file."""
    path = pathlib.Path(folder, name + ".pem")
    if key is None:
        key = subprocess.run(["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt",
                              "ec_paramgen_curve:P-256"], check=True, capture_output=True,
                             text=True).stdout
    path.write_text(key, encoding="ascii")
    told = subprocess.run(["openssl", "req", "-x509", "-key", path, "-days", "2", "-subj",
                           "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"], check=True,
                          capture_output=True, text=True)
    path.write_text(told.stdout + key, encoding="ascii")
    return str(path)


class Front:
    """Who answers by TLS with a certificate of its own, and writes down what it is told.

    word: what it says to GET /v1/tls; hub: whom it hands everything else to, as a proxy does;
    newest: the newest TLS that it speaks.
    """

    def __init__(self, certificate, port=0, word=None, hub=None, newest=ssl.TLSVersion.TLSv1_3):
        class Answers(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self):
                body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
                front.told.append((self.command, self.path, body, sorted(
                    name for name in self.headers if name.startswith("Yizhan"))))
                if hub is not None:
                    self.hand_on(body)
                elif self.path == "/v1/tls" and word is not None:
                    self.answer(200, {}, word.encode())
                else:
                    self.answer(404, {}, b"<title>Welcome</title>")

            do_POST = do_GET

            def hand_on(self, body):
                line = http.client.HTTPConnection("127.0.0.1", hub.port, timeout=stage.PATIENCE_S)
                with contextlib.closing(line):
                    line.request(self.command, self.path, body, dict(self.headers))
                    answer = line.getresponse()
                    self.answer(answer.status, {name: value for name, value in answer.getheaders()
                                                if name.startswith(("Yizhan", "Content-Enc"))},
                                answer.read())

            def answer(self, status, headers, body):
                self.send_response(status)
                for name, value in {**headers, "Content-Length": str(len(body))}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        front = self
        self.told = []
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Answers)
        self.server.daemon_threads = True
        self.server.handle_error = lambda *_: None  # who asked may hang up at any time
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate)
        context.maximum_version = newest
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True,
                                                 do_handshake_on_connect=False)
        self.port = self.server.server_address[1]
        self.thread = threading.Thread(target=self.server.serve_forever, args=(0.05,))
        self.thread.start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.thread.join()
        self.server.server_close()


class TlsTest(StageTest):
    def start_hub(self, **options):
        return self.stage.start_hub(tls=True, **options)

    def word_of(self, hub):
        status, text = hub.get("/v1/tls")
        self.assertEqual(status, 200)
        return text

    def newcomer(self, hub, url=None, **options):
        kiosk = stage.Kiosk(self.stage, "kiosk%d" % (len(self.stage.kiosks) + 1),
                            hub=types.SimpleNamespace(url=url or hub.url), **options)
        self.stage.kiosks.append(kiosk)
        kiosk.token = hub.enrol()
        return kiosk.start()

    def test_a_booking(self):
        content = self.stage.content_with_small_series()
        hub = self.start_hub(content=content)
        kiosk = self.stage.start_kiosk(content=content)
        kiosk.book_small_table()
        row, = hub.wait_report("booking")
        self.assertEqual((row["programme"], row["state"]), ("small", "booked"))
        key = pathlib.Path(hub.db + ".key.tls")
        self.assertEqual(stat.S_IMODE(key.stat().st_mode), 0o600)

        word = self.word_of(hub)
        hub.stop()
        hub.start()
        self.assertEqual(self.word_of(hub), word)
        kiosk.wait_online()

    def test_addresses(self):
        kiosk = stage.Kiosk(self.stage, "kiosk")
        self.stage.kiosks.append(kiosk)
        for url in ("https://", "https://127.0.0.1:0", "https://127.0.0.1:8443/hub", "https://[::1",
                    "https://me@127.0.0.1:8443", "https://127.0.0.1:8443:1", "ftp://127.0.0.1:21",
                    "127.0.0.1:8443"):
            self.assertIn("expected https://HOST:PORT", kiosk.refuse(url))

    def test_nothing_older_than_tls_1_3(self):
        host, port = self.start_hub().tls.split(":")
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        for version, is_good in ((ssl.TLSVersion.TLSv1_3, True), (ssl.TLSVersion.TLSv1_2, False)):
            context.maximum_version = version
            with socket.create_connection((host, int(port))) as line:
                with contextlib.nullcontext() if is_good else self.assertRaises(ssl.SSLError):
                    context.wrap_socket(line).close()

    def test_strangers_are_told_nothing(self):
        """Whatever they say at the hub's address: no hello, no op, no token. Then the hub is back,
        and what was kept arrives. A start forgets how long a terminal meant to wait."""
        content = self.stage.content_with_small_series()
        other = self.start_hub(content=content)
        hub = self.start_hub(content=content)
        words = {"none": None, "garbage": "{}", "another hub's": self.word_of(other),
                 "the hub's own": self.word_of(hub)}
        kiosk = self.stage.start_kiosk(content=content)
        newcomer = self.newcomer(hub, content=content)
        newcomer.wait_online()
        newcomer.stop()
        shutil.rmtree(newcomer.data)
        newcomer.token = hub.enrol()
        hub.stop()
        certificate = make_certificate(self.stage.folder, "stranger")
        port = int(hub.tls.split(":")[1])
        for name, word in words.items():
            with Front(certificate, port, word) as front:
                newcomer.start()
                if name == "none":
                    kiosk.book_small_table()
                shown = "不是登记码上的那个服务器" if name == "another hub's" else "证书验证不了"
                newcomer.wait(lambda tree, shown=shown: shown in tree.text(),
                              "%s, where the word was %s" % (shown, name))
                newcomer.stop()
                before = len(front.told)
                kiosk.stop()
                kiosk.start()
                wait_until(lambda front=front, before=before: len(front.told) > before,
                           "the enrolled terminal to ask, too")
                # While the stranger is still there: it has to hear the answer, not only to ask.
                kiosk.wait_log("a different hub answers" if name == "another hub's"
                               else "cannot prove that it is the hub")
                self.assertEqual({str(said) for said in front.told},
                                 {str(("GET", "/v1/tls", b"", []))})
        hub.start()
        newcomer.start().wait_online()
        kiosk.wait_handed_over()
        self.assertEqual(len(hub.wait_report("booking")), 1)

    def test_a_new_key(self):
        """Terminals take it by themselves, and the old one never again."""
        hub = self.start_hub()
        kiosk = self.stage.start_kiosk()
        key = pathlib.Path(hub.db + ".key.tls")
        old, old_word = key.read_text(encoding="ascii"), self.word_of(hub)
        hub.stop()
        key.unlink()
        hub.start()
        new_word = self.word_of(hub)
        self.assertNotEqual(json.loads(new_word)["spki"], json.loads(old_word)["spki"])
        self.assertGreater(json.loads(new_word)["n"], json.loads(old_word)["n"])
        kiosk.wait_log("the hub has a new TLS key")
        kiosk.wait_online()
        hub.stop()

        stolen = make_certificate(self.stage.folder, "stolen", old[old.index("-----BEGIN"):])
        with Front(stolen, int(hub.tls.split(":")[1]), old_word) as front:
            kiosk.wait_log("an outdated TLS key")
            kiosk.wait_log("cannot prove that it is the hub")
            self.assertEqual({said[1] for said in front.told}, {"/v1/tls"})
        hub.start()
        kiosk.wait_online()

    def trusting(self, authorities):
        """What a terminal's command begins with whose machine has this file for its authorities."""
        told = subprocess.run(["unshare", "-rm", "true"], capture_output=True, text=True,
                              timeout=stage.PATIENCE_S, check=False)
        if told.returncode != 0:
            self.skipTest("this machine allows no mount namespace, in which it would trust the "
                          "test's authority: " + told.stderr)
        return ["unshare", "-rm", "sh", "-c", 'mount --bind "$0" %s && exec "$@"' % AUTHORITIES,
                authorities]

    def test_an_ordinary_certificate(self):
        """Of a proxy before the hub's plain port; judged by what this machine trusts."""
        hub = self.stage.start_hub()
        certificate = make_certificate(self.stage.folder, "proxy")
        with Front(certificate, hub=hub) as front:
            url = "https://localhost:%d" % front.port
            kiosk = self.newcomer(hub, url)
            kiosk.wait(lambda tree: "证书验证不了" in tree.text(), "why it is not enrolled")
            self.assertEqual({said[1] for said in front.told}, {"/v1/tls"})
            kiosk.stop()
            kiosk.inside = self.trusting(certificate)
            kiosk.start().wait_online()
            # Another name than the certificate's.
            kiosk.stop()
            kiosk.hub.url = "https://127.0.0.1:%d" % front.port
            kiosk.start().wait_log("cannot prove that it is the hub")
            self.assertEqual(kiosk.tree().link["state"], "offline")

    def test_an_ordinary_certificate_out_of_its_time(self):
        """It has expired, or the terminal believes in 1970."""
        hub = self.stage.start_hub()
        certificate = make_certificate(self.stage.folder, "proxy")
        with Front(certificate, hub=hub) as front:
            now_s = self.stage.clocks.now().timestamp()
            for name, error_s in (("late", 3 * 86400), ("early", 1000 - now_s)):
                clocks = self.stage.other_clocks(name)
                clocks.pass_s(0, error_s=error_s)
                kiosk = self.newcomer(hub, "https://localhost:%d" % front.port, env=clocks.env,
                                      inside=self.trusting(certificate))
                kiosk.wait(lambda tree: "请核对本机的日期" in tree.text(), "what to do")
                kiosk.wait_log("Check this machine's date, the certificate's")
            self.assertEqual({said[1] for said in front.told}, {"/v1/tls"})

    def test_the_hubs_own_key_needs_no_authorities(self):
        """A small machine takes seconds to read them. Here it would never come to an end."""
        hub = self.start_hub()
        authorities = os.path.join(self.stage.folder, "authorities")
        os.mkfifo(authorities)
        self.newcomer(hub, inside=self.trusting(authorities)).wait_online()

    def test_a_proxy_of_yesterday(self):
        """A terminal that knows the hub's own key goes by one that speaks no more than TLS 1.2."""
        hub = self.start_hub()
        kiosk = self.stage.start_kiosk()
        kiosk.stop()
        certificate = make_certificate(self.stage.folder, "proxy")
        with Front(certificate, hub=hub, newest=ssl.TLSVersion.TLSv1_2) as front:
            kiosk.hub = types.SimpleNamespace(url="https://localhost:%d" % front.port)
            kiosk.start().wait_log("cannot prove that it is the hub")
            self.assertEqual({said[1] for said in front.told}, {"/v1/tls"})
            kiosk.stop()
            kiosk.inside = self.trusting(certificate)
            kiosk.start().wait_online()


if __name__ == "__main__":
    ending.main()
