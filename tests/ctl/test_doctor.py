"""yizhanctl doctor finds each fault of a real hub, and stops reporting it after the remedy."""

import http.server
import re
import ssl
import subprocess
import threading
import unittest
from pathlib import Path

import stage

DAY_S = 86400


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(self.server.status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Doctor(stage.StageTest):
    def expect(self, *problems):
        """Runs yizhanctl doctor, and checks that each pattern matches one reported problem with its
        remedy, and that there is no other problem."""
        done = self.hub.ctl("doctor", "--lang", "en", check=False)
        found = re.findall(r"^PROBLEM (.*)\n +Remedy: (.+)", done.stdout, re.MULTILINE)
        self.assertEqual((len(found), done.returncode), (len(problems), bool(problems)),
                         done.stdout + done.stderr)
        self.assertNotIn("Sanitizer", done.stderr)
        for lines, pattern in zip(found, problems):
            self.assertRegex(" ".join(lines), pattern)
        return done.stdout

    def make_healthy(self):
        self.hub.ctl("recovery")
        self.hub.ctl("backup", "copy.db")

    def start_server(self):
        """Starts an HTTPS server that stands in for a proxy or a webhook. Its certificate is valid
        for five days."""
        key, certificate = (str(Path(self.stage.folder, name)) for name in ("key.pem", "cert.pem"))
        subprocess.run(["openssl", "req", "-x509", "-nodes", "-days", "5", "-subj", "/CN=proxy",
                        "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                        "-addext", "subjectAltName=IP:127.0.0.1",
                        "-keyout", key, "-out", certificate], check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate, key)
        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        server.socket, server.status = context.wrap_socket(server.socket, server_side=True), 404
        # Ignore the error that occurs when a client refuses the certificate and hangs up.
        server.handle_error = lambda *_: None
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server, certificate

    def test_the_hub_itself(self):
        hub = self.hub = self.stage.start_hub(tls=True, counter=True)
        hub.ctl("address", hub.url)
        self.expect("yizhanctl recovery", "No backup.*start yizhan-backup")
        self.make_healthy()
        self.assertRegex(self.expect(),
                         r"(?s)warning No recent backup is on.*certificate is valid.*no channel")
        self.assertIn("故障 0 项", hub.ctl("doctor", "--lang", "zh"))

        other = self.stage.start_hub(tls=True, counter=True)
        hub.ctl("address", other.url)
        for ending in (".key", ".counter.crt"):
            Path(hub.db + ending).write_bytes(Path(other.db + ending).read_bytes())
        self.expect("keys cannot be used", "Another hub answers", "not accepted.*restart the hub")
        other.stop()
        hub.stop()

        stopped, closed = "No hub is running", ["does not answer.*journalctl"] * 2
        hub.ctl("offsite", "--passed", "nas:copy")
        self.stage.clocks.pass_s(0, 3 * DAY_S)
        self.expect(stopped, "keys", "No backup has been made since", "No off-site backup", *closed)
        self.stage.clocks.pass_s(0, -4 * DAY_S)
        self.expect(stopped, "The clock shows.*timedatectl", "keys", *closed)

        database = Path(hub.db)
        database.write_bytes(database.read_bytes().replace(b'"zh":"', b'"zh":\xff'))
        self.expect("damaged.*yizhanctl restore")
        database.write_bytes(b"x" * 8192)
        Path(hub.db + ".damage").unlink()
        for ending in ("-wal", "-shm"):
            Path(hub.db + ending).unlink(missing_ok=True)
        self.expect("damaged.*stop yizhan-hub")
        hub.db += ".mistyped"
        self.expect("cannot be read.*yizhanctl setup")

    def test_a_proxy_a_taken_port_and_a_channel(self):
        server, certificate = self.start_server()
        address = "127.0.0.1:%d" % server.server_port
        url = "https://" + address
        hub = self.hub = self.stage.start_hub(counter=address, public_url=url)
        self.make_healthy()
        hub.ctl("address", url)
        taken, untrusted = "page is off.*--counter", "not accepted.*Give the proxy"
        self.expect(untrusted, taken, untrusted)

        self.stage.env["SSL_CERT_FILE"] = certificate
        hub.ctl("channel", "add", "--id", "group", "--kind", "webhook", "--url", url)
        nobody = "No alert channel reaches anyone"  # A webhook does not count as reaching a person.
        self.assertRegex(self.expect(taken, nobody), r"(?s)expires at 2027-01-17.*test group")
        hub.ctl("channel", "test", "group", check=False)
        server.status = 502
        self.expect("HTTP 502", taken, "HTTP 502", "group is failing")
        server.status = 200
        hub.ctl("channel", "test", "group")
        self.assertIn("group was accepted", self.expect(taken, nobody))


if __name__ == "__main__":
    unittest.main()
