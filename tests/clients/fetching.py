"""A server and a sandbox with which tests run meseta-fetch."""

import http.server
import io
import os
import subprocess
import tarfile
import tempfile
import threading
import time
import unittest
import zipfile

FETCH = os.path.join(os.path.dirname(os.path.abspath(os.environ.get("MESETA", "build/meseta"))),
                     "meseta-fetch")


class Server(http.server.ThreadingHTTPServer):
    """Sends the responses in `pages`, by path: (status, headers, body). There is no answer for None.

    `asked` has the paths that were asked for, and `delay` the seconds before each answer. `first` has, by path,
    a list of responses that come before. The status 0 closes the connection. `ranges` has the Range and If-Range of requests.
    """

    daemon_threads = True

    def __init__(self, context=None):
        super().__init__(("127.0.0.1", 0), Handler)
        self.pages = {}
        self.first = {}
        self.asked = []
        self.ranges = []
        self.headers = []  # The headers of each request.
        self.delay = 0
        self.over = threading.Event()
        if context:
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()

    def close(self):
        self.over.set()
        self.shutdown()
        self.server_close()

    def handle_error(self, request, client_address):
        pass  # A refused client closes the connection.


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked.append(self.path)
        self.server.headers.append(self.headers)
        time.sleep(self.server.delay)
        status, headers, body = self.server.pages.get(self.path, (404, {}, b"nothing here"))
        if self.server.first.get(self.path):
            status, headers, body = self.server.first[self.path].pop(0)
        if "Range" in self.headers:
            self.server.ranges.append((self.headers["Range"], self.headers["If-Range"]))
        if status == 0:
            return
        if status is None:
            self.server.over.wait()
            return
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body or b"")
        self.wfile.flush()
        if body is None:
            self.server.over.wait()

    def log_message(self, *_):
        pass


def tar(*entries, mode="w"):
    """An archive with entries (name, content): a file's text, or the type and target of a link."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode=mode, **({"compresslevel": 1} if mode == "w:gz" else {})) as archive:
        for name, what in entries:
            info = tarfile.TarInfo(name)
            if isinstance(what, tuple):
                info.type, info.linkname = what
                archive.addfile(info)
            else:
                info.size, info.mode = len(what), 0o755
                archive.addfile(info, io.BytesIO(what))
    return packed.getvalue()


def zipped(name, text):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(name, text)
    return packed.getvalue()


class FetchTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="meseta-")
        self.addCleanup(folder.cleanup)
        self.outside = os.path.join(folder.name, "outside")
        self.sandbox = os.path.join(folder.name, "sandbox")
        os.mkdir(self.outside)
        os.mkdir(self.sandbox)
        self.server = self.serve()
        self.url = f"http://127.0.0.1:{self.server.server_port}"

    def serve(self, context=None):
        server = Server(context)
        self.addCleanup(server.close)
        return server

    def page(self, path, body, status=200, **headers):
        self.server.pages[path] = (status, headers, body)
        return self.url + path

    def original(self, name, data=b"text"):
        path = os.path.join(self.outside, name)
        with open(path, "wb") as file:
            file.write(data)
        return path

    def fetch(self, *flags, program=("echo", "ran"), **options):
        return subprocess.run([FETCH, *flags, "--", *program], cwd=self.sandbox, text=True,
                              capture_output=True, timeout=60, check=False, **options)

    def fetched(self, *flags, **options):
        ran = self.fetch(*flags, **options)
        self.assertEqual((ran.returncode, ran.stdout), (0, "ran\n"), ran.stderr)
        return ran.stderr

    def refused(self, why, *flags, **options):
        before = self.files(self.outside)
        ran = self.fetch(*flags, **options)
        self.assertEqual((ran.returncode, ran.stdout), (1, ""), ran.stderr)
        self.assertIn(why, ran.stderr)
        self.assertEqual(self.files(self.outside), before)
        return ran.stderr

    def files(self, root=None):
        """The contents of all files by path."""
        found = {}
        for folder, _, names in os.walk(root or self.sandbox):
            for name in names:
                path = os.path.join(folder, name)
                with open(path, "rb") as file:
                    found[os.path.relpath(path, root or self.sandbox)] = file.read()
        return found
