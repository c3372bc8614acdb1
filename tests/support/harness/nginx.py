"""Debian's nginx on the loopback, with the configuration that the hub's package ships."""

import contextlib
import pathlib
import socket
import subprocess

from pages import PATIENCE_S, ROOT, wait_until
from stage import end, spawn

MAIN = """daemon off; master_process off; pid {0}/nginx.pid; events {{}}
http {{ client_body_temp_path {0}/t1; proxy_temp_path {0}/t2; fastcgi_temp_path {0}/t3;
uwsgi_temp_path {0}/t4; scgi_temp_path {0}/t5; access_log {0}/access.log;
include {0}/yizhan.conf; }}"""


def is_listening(port):
    with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port), PATIENCE_S):
        return True
    return False


def start_nginx(test, port, *edits):
    """Starts nginx in front of the test's hub, and returns its certificate. Each edit of the
    configuration is a pair (old, new)."""
    folder = pathlib.Path(test.stage.folder, "nginx")
    folder.mkdir()
    certificate = str(folder / "fullchain.pem")
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048",
                    "-nodes", "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", folder / "key.pem", "-out", certificate],
                   check=True, capture_output=True, timeout=PATIENCE_S)
    text = pathlib.Path(ROOT, "assets/package/hub/nginx.conf").read_text("utf-8")
    for there, here in ({"127.0.0.1:8080": "127.0.0.1:%d" % test.hub.port,
                         "listen 443": "listen 127.0.0.1:%d" % port,
                         "/etc/ssl/yizhan": str(folder), "/var/log/nginx": str(folder)}
                        | dict(edits)).items():
        test.assertIn(there, text)
        text = text.replace(there, here)
    (folder / "yizhan.conf").write_text(text, "utf-8")
    (folder / "nginx.conf").write_text(MAIN.format(folder))
    nginx = spawn(["/usr/sbin/nginx", "-e", "stderr", "-c", str(folder / "nginx.conf")],
                  str(folder / "nginx.log"))
    test.addCleanup(end, nginx)
    wait_until(lambda: nginx.poll() is not None or is_listening(port), "nginx")
    test.assertIsNone(nginx.poll(), (folder / "nginx.log").read_text())
    return certificate
