#!/usr/bin/env python3
"""Fetches and pulls against a server that fails for a while."""

import shutil
import socket
import threading
import time
import unittest

from cluster import closed_port
from fetching import FetchTest, Server
from images import Image, ImageTest, digest, layer

Response = tuple[int, dict[str, str], bytes]
HANG_UP: Response = (0, {}, b"")
BUSY: Response = (503, {}, b"busy")


def broken(body: bytes, **headers: str) -> Response:
    return 200, {"Content-Length": str(len(body)), **headers}, body[:4]


def part(body: bytes, begin: int = 4, end: int = 0) -> Response:
    end = end or len(body)
    return 206, {"Content-Range": f"bytes {begin}-{end - 1}/{len(body)}"}, body[begin:end]


class Fetches(FetchTest):
    BODY = b"0123456789"

    def arrives_after(self, *responses: Response, body: bytes = BODY) -> None:
        self.server.first["/a"], self.server.ranges = list(responses), []
        self.fetched("--uri", self.page("/a", body))
        self.assertEqual((self.files(), self.server.first["/a"]), ({"a": body}, []))

    def test_there_are_four_attempts(self) -> None:
        self.arrives_after(BUSY, HANG_UP, (502, {}, b""))
        self.refused("503", "--uri", self.page("/b", b"", 503))
        self.assertEqual(self.server.asked.count("/b"), 4)

    def test_a_final_error_is_not_repeated(self) -> None:
        self.refused("404", "--uri", self.url + "/a")
        self.refused("429; expected 200 (the server asks to retry after 61 s)", "--uri", self.page("/b", b"", 429, **{"Retry-After": "61"}))
        self.assertEqual(self.server.asked, ["/a", "/b"])

    def test_it_waits_as_long_as_the_server_asks(self) -> None:
        begun = time.monotonic()
        self.arrives_after((429, {"Retry-After": "2"}, b""))
        self.assertGreaterEqual(time.monotonic() - begun, 2)

    def test_a_broken_download_goes_on_if_the_file_has_a_version(self) -> None:
        self.arrives_after(broken(self.BODY, ETag='"1"'), BUSY, part(self.BODY))
        self.assertEqual((self.server.ranges, len(self.server.asked)), ([("bytes=4-", '"1"')] * 2, 3))

    def test_an_attempt_that_gets_further_does_not_count(self) -> None:
        rests = [(206, {**part(self.BODY, at)[1], "Content-Length": str(10 - at)}, self.BODY[at:at + 1]) for at in range(4, 8)]
        self.arrives_after(broken(self.BODY, ETag='"1"'), *rests, part(self.BODY, 8))

    def test_a_server_that_is_down_may_come_back(self) -> None:
        self.refused("(4 attempts)", "--uri", f"http://127.0.0.1:{closed_port(self)}/a")

    def test_a_handshake_is_repeated_only_if_it_breaks(self) -> None:
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))

        def answer() -> None:
            for text in b"", b"HTTP/1.0 400 No TLS\r\n\r\n":
                with listener.accept()[0] as connection:
                    connection.recv(1 << 16)
                    connection.sendall(text)

        threading.Thread(target=answer, daemon=True).start()
        self.refused("(2 attempts)", "--uri", f"https://127.0.0.1:{listener.getsockname()[1]}/a")

    def test_two_versions_are_never_mixed(self) -> None:
        for headers, ranges in ({}, 0), ({"ETag": 'W/"1"'}, 0), ({"ETag": '"1"'}, 1):
            for body in self.BODY, b"":
                self.arrives_after(broken(b"the older one", **headers), body=body)
                self.assertEqual(len(self.server.ranges), ranges)

    def test_a_wrong_part_is_not_used(self) -> None:
        for wrong in part(self.BODY, 3), part(self.BODY, 4, 8), (416, {}, b""):
            self.arrives_after(broken(self.BODY, ETag='"1"'), wrong)

    def test_the_limit_is_for_all_parts(self) -> None:
        self.server.first["/a"] = [broken(self.BODY[:9], ETag='"1"'), part(self.BODY)]
        self.refused("larger than 9 bytes", "--bytes-max", "9", "--uri", self.url + "/a")


class Pulls(ImageTest):
    def setUp(self) -> None:
        super().setUp()
        self.server = Server()
        self.addCleanup(self.server.close)
        address = f"127.0.0.1:{self.server.server_port}"
        self.name, self.image = f"{address}/app:1", Image(layer(("a", b"text")))
        self.token, self.manifest = "/token?service=s&scope=p", "/v2/app/manifests/1"
        self.layer = "/v2/app/blobs/" + digest(self.image.packed[0])
        self.challenge: Response = (401, {"WWW-Authenticate": f'Bearer realm="http://{address}/token",service="s",scope="p"'}, b"")
        self.server.pages = {**self.image.pages("app", "1"), self.token: (200, {}, b'{"token": "t"}')}

    def arrives_after(self, path: str, *responses: Response) -> None:
        shutil.rmtree(self.store, ignore_errors=True)
        self.server.first = {self.manifest: [self.challenge]}
        self.server.first.setdefault(path, []).extend(responses)
        self.assertEqual((len(self.pulled(self.name)["layer"]), self.server.first[path]), (1, []))

    def test_each_step_can_fail_once(self) -> None:
        for path in self.token, self.manifest, "/v2/app/blobs/" + digest(self.image.config), self.layer:
            for failure in BUSY, HANG_UP, broken(self.server.pages[path][2]):
                with self.subTest(path=path, failure=failure):
                    self.arrives_after(path, failure)

    def test_a_broken_layer_goes_on(self) -> None:
        self.arrives_after(self.layer, broken(self.image.packed[0]), part(self.image.packed[0]))
        self.assertEqual((self.server.ranges, self.server.asked.count(self.layer)), ([("bytes=4-", None)], 2))

    def test_the_token_can_expire_meanwhile(self) -> None:
        self.arrives_after(self.layer, broken(self.image.packed[0]), self.challenge)

    def test_the_words_of_the_registry_are_shown(self) -> None:
        self.server.pages[self.manifest] = (403, {}, b'{"errors": [{"code": "DENIED", "message": "quota\\u001b used"}]}')
        self.refused("(server message: quota? used)", self.name)
        for body in b'{"details": "locked"}', b"locked\r\n":
            self.server.pages.update({self.manifest: self.challenge, self.token: (401, {}, body)})
            self.refused("(server message: locked)", self.name)


if __name__ == "__main__":
    unittest.main()
