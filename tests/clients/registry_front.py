"""A proxy in front of a real registry. It demands a token, counts requests, and fails where a test says so."""

import collections
import contextlib
import http.client
import http.server
import threading

from images import Image, digest

STEPS = ("token", "manifest", "config", "layer")


class Front(http.server.ThreadingHTTPServer):
    """`failures`: by step, what the next requests meet: a status, `cut` or `hang up`. A HEAD uses up only the last."""

    request_queue_size = 100

    def __init__(self, registry: str, image: Image, root: str = "") -> None:
        super().__init__(("127.0.0.1", 0), Forward)
        self.registry, self.image, self.root = registry, image, root
        self.address = f"127.0.0.1:{self.server_port}"
        self.failures: dict[str, list[str]] = collections.defaultdict(list)
        self.asked: list[tuple[str, str]] = []  # Method and step.
        self.open = threading.Event()  # Requests wait for it.
        self.open.set()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()

    def handle_error(self, request: object, client_address: object) -> None:
        pass  # Clients try TLS first.

    def step_of(self, path: str) -> str:
        marks = "/token?", "/manifests/", digest(self.image.config), "/blobs/"
        return next((step for step, mark in zip(STEPS, marks, strict=True) if mark in path), "ping")


class Forward(http.server.BaseHTTPRequestHandler):
    server: Front

    def do_GET(self) -> None:
        front, step = self.server, self.server.step_of(self.path)
        front.open.wait()
        if step != "token" and self.headers["Authorization"] != "Bearer t":
            self.answer(401, {"WWW-Authenticate": f'Bearer realm="http://{front.address}/token",service="s"'}, b"")
            return
        front.asked.append((self.command, step))
        failure = next(iter(front.failures[step]), "")
        if failure and (self.command == "GET" or failure == "hang up"):
            front.failures[step].pop(0)
        if failure.isdigit():
            code = {"429": "TOOMANYREQUESTS", "403": "DENIED"}.get(failure, "UNAVAILABLE")
            self.answer(int(failure), {"Retry-After": "1", "Content-Type": "application/json"},
                        f'{{"errors": [{{"code": "{code}", "message": "no {step} today"}}]}}'.encode())
        elif failure != "hang up":
            self.answer(*self.real_answer(step), cut=failure == "cut")

    def do_HEAD(self) -> None:
        self.do_GET()

    def real_answer(self, step: str) -> tuple[int, dict[str, str], bytes]:
        if step == "token":
            return 200, {}, b'{"token": "t"}'
        headers = {name: ", ".join(self.headers.get_all(name, [])) for name in ("Accept", "Range") if name in self.headers}
        with contextlib.closing(http.client.HTTPConnection(self.server.registry, timeout=60)) as connection:
            connection.request("GET", self.path.removeprefix(self.server.root), headers=headers)
            answer = connection.getresponse()
            return answer.status, dict(answer.getheaders()), answer.read()

    def answer(self, status: int, headers: dict[str, str], body: bytes, cut: bool = False) -> None:
        self.send_response_only(status)
        for name, value in {**headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body[:len(body) // 2] if cut else body)

    def log_message(self, *_: object) -> None:
        pass
