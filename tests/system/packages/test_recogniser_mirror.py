"""fetch_model.py with the real huggingface_hub and hf-xet, against a mirror on loopback. A second
server stands for Hugging Face's own storage, and refuses everything. Only pip needs the network."""
import hashlib
import http.server
import json
import os
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

import speech_models

MODEL, COMMIT, XET_HASH = "FunAudioLLM/SenseVoiceSmall", "c" * 40, "a" * 64
FILES = {"model.pt": b"weights" * 1000, "config.yaml": b"model: SenseVoiceSmall"}
# Python code that runs fetch_model.py with the libraries for model conversion mocked, because this
# model needs none.
RUN = """import runpy, sys, unittest.mock
for name in 'numpy ctranslate2.specs safetensors.numpy tokenizers'.split():
    sys.modules[name] = unittest.mock.Mock()
sys.argv.pop(0)
runpy.run_path(sys.argv[0], run_name='__main__')"""


def prepare_python():
    lines = (speech_models.RECOGNISER / "requirements.txt").read_text("utf-8").splitlines()
    wanted, = (line for line in lines if line.startswith("huggingface-hub"))
    with speech_models.locked("hub-client") as folder:
        if not (folder / "bin/pip").exists():
            subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        subprocess.run([folder / "bin/python", "-m", "pip", "install", "-q", "--no-compile", wanted,
                        "hf-xet"], check=True)
    return folder / "bin/python"


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def reply(self, status, body=b"", headers=()):
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **dict(headers)}.items():
            self.send_header(name, str(value))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    def do_HEAD(self):
        self.do_GET()

    def do_GET(self):
        server, path = self.server, self.path.partition("?")[0]
        name = path.rpartition("/")[2]
        server.paths.append(path)
        if server.storage is None:
            self.reply(403)
        elif "xet-read-token" in path:
            token = {"casUrl": server.storage.url, "accessToken": "none", "exp": 4000000000}
            self.reply(200, json.dumps(token).encode(), {
                "X-Xet-Cas-Url": token["casUrl"], "X-Xet-Access-Token": token["accessToken"],
                "X-Xet-Token-Expiration": token["exp"]})
        elif "/tree/" in path:
            self.reply(200, json.dumps([
                {"type": "file", "path": name, "size": len(data), "oid": COMMIT}
                for name, data in FILES.items()]).encode())
        elif path.startswith("/api/models/"):
            self.reply(200, json.dumps({"id": MODEL, "sha": COMMIT, "siblings": [
                {"rfilename": name} for name in FILES]}).encode())
        elif name in FILES:
            self.send_file(name, is_linked=name == "model.pt" and "/resolve/" in path)
        else:
            self.reply(404)

    def send_file(self, name, is_linked):
        server, tag = self.server, '"%s"' % hashlib.sha256(FILES[name]).hexdigest()
        if not is_linked:
            self.reply(200, FILES[name], {"X-Repo-Commit": COMMIT, "ETag": tag})
            return
        self.reply(302, headers={
            "Location": f"{(server if server.has_weights else server.storage).url}/files/{name}",
            "X-Repo-Commit": COMMIT, "X-Linked-Etag": tag, "X-Linked-Size": len(FILES[name]),
            "X-Xet-Hash": XET_HASH,
            "Link": f'<{server.url}/api/models/{MODEL}/xet-read-token/{COMMIT}>; rel="xet-auth"'})


class Mirror(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.python = prepare_python()

    def serve(self, storage=None):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.url, server.paths = "http://127.0.0.1:%d" % server.server_port, []
        server.storage = storage
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def fetch(self, has_weights):
        """Runs fetch_model.py against the local mirror, and returns the result. It gets a fresh
        environment, because this machine's may already disable Xet, Hugging Face's storage
        protocol."""
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.storage, self.model = self.serve(), Path(folder, "model")
        mirror = self.serve(self.storage)
        mirror.has_weights = has_weights
        return subprocess.run(
            [self.python, "-c", RUN, speech_models.RECOGNISER / "fetch_model.py", MODEL,
             self.model],
            env={"HOME": folder, "HF_ENDPOINT": mirror.url, "HF_HUB_DISABLE_TELEMETRY": "1"},
            capture_output=True, encoding="utf-8", timeout=120, check=False)

    def test_the_weights_come_from_the_mirror(self):
        done = self.fetch(has_weights=True)
        self.assertEqual((self.storage.paths, done.returncode), ([], 0), done.stderr)
        self.assertEqual((self.model / "model.pt").read_bytes(), FILES["model.pt"])
        self.assertEqual((self.model / "config.yaml").read_text("utf-8").splitlines(), [
            "model: SenseVoiceSmall", "ncpu: %d" % min(4, len(os.sched_getaffinity(0)))])

    def test_a_mirror_that_passes_the_download_on_is_named_as_the_cause(self):
        done = self.fetch(has_weights=False)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, "(?s)sends the download of model.pt on to %s.*--model FOLDER"
                         % self.storage.url.removeprefix("http://"))
        self.assertFalse(self.model.exists())


if __name__ == "__main__":
    unittest.main()
