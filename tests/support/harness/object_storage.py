"""A mock of S3 storage with one bucket, on the loopback interface. It checks no signature."""

import hashlib
import http.server
import threading
from urllib.parse import parse_qs, unquote, urlsplit

OBJECT_RIGHTS = frozenset(("ListObjects", "GetObject", "HeadObject", "PutObject", "DeleteObject"))


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self, status, body=b"", stored=None):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Last-Modified", "Wed, 01 Jan 2020 00:00:00 GMT")
        self.send_header("ETag", '"%s"' % hashlib.md5(stored or body).hexdigest())
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def refuse(self, status, code):
        self.answer(status, f"<Error><Code>{code}</Code><Message>No.</Message></Error>".encode())

    def list_objects(self, prefix):
        rows = "".join(f"<Contents><Key>{key}</Key><Size>{len(content)}</Size>"
                       "<LastModified>2020-01-01T00:00:00Z</LastModified></Contents>"
                       for key, content in self.server.objects.items() if key.startswith(prefix))
        self.answer(200, f"<ListBucketResult>{rows}</ListBucketResult>".encode())

    def do_GET(self):
        storage, url = self.server, urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        key = unquote(url.path)[1:].partition("/")[2]
        action = (self.command.title() + "Object" if key
                  else "PutBucket" if self.command == "PUT" else "ListObjects")
        storage.actions.add(action)
        if action not in storage.rights:
            self.refuse(403, "AccessDenied")
        elif action == "PutBucket":
            storage.has_bucket = True
            self.answer(200)
        elif not storage.has_bucket:
            self.refuse(404, "NoSuchBucket")
        elif action == "ListObjects":
            self.list_objects(parse_qs(url.query).get("prefix", [""])[0])
        elif action == "PutObject":
            storage.objects[key] = body
            self.answer(200, stored=body)
        elif key not in storage.objects:
            self.refuse(404, "NoSuchKey")
        elif action == "DeleteObject":
            del storage.objects[key]
            self.answer(204)
        else:
            self.answer(200, storage.objects[key])

    do_HEAD = do_PUT = do_DELETE = do_GET

    def log_message(self, *_):
        pass


class ObjectStorage(http.server.ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.objects, self.actions, self.rights, self.has_bucket = {}, set(), OBJECT_RIGHTS, True
        self.settings = ("type = s3\nprovider = Other\naccess_key_id = id\nsecret_access_key = k\n"
                         f"endpoint = http://127.0.0.1:{self.server_port}\n")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
