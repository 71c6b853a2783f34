"""A proxy in front of the Docker engine of a test. It holds chosen requests, so that a fault comes at a known step."""

import contextlib
import re
import select
import socket
import socketserver
import tempfile
import threading


class Hold:
    """A point at which another thread waits until the test releases it."""

    def __init__(self):
        self.reached = threading.Event()
        self.released = threading.Event()
        self.broken = False

    def wait(self):
        self.reached.set()
        self.released.wait()
        if self.broken:
            raise ConnectionResetError

    def release(self, broken=False):
        """`broken`: what was held is lost, together with its connection."""
        self.broken = broken
        self.released.set()


class Proxy(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True
    request_queue_size = 256

    def __init__(self, engine):
        self.folder = tempfile.TemporaryDirectory(prefix="meseta-")
        self.path = self.folder.name + "/socket"
        super().__init__(self.path, Relay)
        self.engine = engine
        self.holds = []
        self.answers = {}   # Bodies that the proxy sends itself, by the path of the request.
        self.refused = []   # Methods whose next request gets the status 500.
        self.rewrite = lambda answer: answer
        self.answered = []  # Requests, such as `GET /version`.
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def hold(self, part, pattern):
        """Holds the next "request" that matches, or its "answer"."""
        self.holds.append((part, pattern, Hold()))
        return self.holds[-1][2]

    def passes(self, part, request):
        for its_part, pattern, hold in self.holds:
            if its_part == part and re.search(pattern, request) and not hold.reached.is_set():
                hold.wait()
                return

    def close(self):
        for _, _, hold in self.holds:
            hold.release(broken=True)
        self.shutdown()
        self.server_close()
        self.folder.cleanup()


class Relay(socketserver.StreamRequestHandler):
    """Each connection has one request."""

    def handle(self):
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            line = self.rfile.readline()
            if not line:
                return
            head += line
        body = self.rfile.read(int(re.search(rb"Content-Length: (\d+)", head)[1]))
        method, path = head.decode().split()[:2]
        with contextlib.suppress(OSError):
            if method in self.server.refused:
                self.server.refused.remove(method)
                self.wfile.write(b"HTTP/1.1 500 Internal Server Error\r\n\r\n")
                return
            if path in self.server.answers:
                self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n" + self.server.answers[path])
            else:
                self.forward(f"{method} {path}", head + body)

    def forward(self, request, data):
        self.server.passes("request", request)
        with socket.socket(socket.AF_UNIX) as engine:
            engine.connect(self.server.engine)
            engine.sendall(data)
            answer = engine.recv(65_536)
            self.server.answered.append(request)
            self.server.passes("answer", request)
            while answer:
                self.wfile.write(self.server.rewrite(answer))
                if self.connection in select.select([engine, self.connection], [], [])[0]:
                    return  # The client has closed it.
                answer = engine.recv(65_536)
