#!/usr/bin/env python3
"""Tests how a daemon treats the connections of its clients, good and bad ones."""

import base64
import contextlib
import http.client
import json
import os
import socket
import sys
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from framework import JSON, basic
from framework_test import ClusterTest
from wire_test import SUBSCRIBE, body_of, head_of

# Daemons have no timer for idle connections, so a short silence is as good as a long one. To see that:
# SILENCE=400 tests/clients/http_test.py Silence
SILENCE = float(os.environ.get("SILENCE", "0.5"))
CREDENTIALS = json.dumps({"credentials": [{"principal": "alice", "secret": "wonderland"}]})


class ConnectionTest(ClusterTest):
    def connected(self):
        connection = socket.create_connection(("127.0.0.1", self.cluster.port), timeout=30)
        self.addCleanup(connection.close)
        return connection

    def head(self, *headers, path="/api/v1/scheduler"):
        """The head of a POST request."""
        return "\r\n".join([f"POST {path} HTTP/1.1", "Host: localhost", *headers, "", ""]).encode()

    def answer(self, connection):
        """The next answer's first line, and its body."""
        self.assertTrue(connection.recv(1, socket.MSG_PEEK), "closed")
        with connection.makefile("rb") as stream:
            head = head_of(stream)
            return head.splitlines()[0], body_of(stream, head).decode()

    def status(self, body=SUBSCRIBE, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        connection.request("POST", "/api/v1/scheduler", json.dumps(body),
                           {name.replace("_", "-"): value for name, value in headers.items()})
        return connection.getresponse().status


class Silence(ConnectionTest):
    def test_a_client_uses_its_connection_again_after_a_long_silence(self):
        framework = self.subscribed()
        calls = framework.connect()
        self.addCleanup(calls.close)
        for silence in (0, SILENCE):
            time.sleep(silence)
            # It fails if the connection was closed.
            response = framework.post(calls, {"type": "REVIVE", "framework_id": framework.info["id"]},
                                      Mesos_Stream_Id=framework.stream_id)
            self.assertEqual((response.status, response.read()), (202, b""))


class Limits(ConnectionTest):
    flags = ("--max-connections", "5")

    def test_with_too_many_connections_the_longest_idle_one_is_closed(self):
        framework = self.subscribed()
        calls = framework.connect()
        self.addCleanup(calls.close)
        revive = {"type": "REVIVE", "framework_id": framework.info["id"]}
        framework.post(calls, revive, Mesos_Stream_Id=framework.stream_id).read()
        idle = [self.connected() for _ in range(10)]
        for connection in idle[:7]:
            with contextlib.suppress(ConnectionResetError):
                self.assertEqual(connection.recv(1), b"")
        for connection in idle[7:]:
            connection.sendall(b"GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n")
            self.assertEqual(self.answer(connection)[0], "HTTP/1.1 200 OK")
        # The framework's connections were open for longer, but are in use.
        framework.post(calls, revive, Mesos_Stream_Id=framework.stream_id).read()
        framework.next("OFFERS")


class Bodies(ConnectionTest):
    flags = ("--credentials", CREDENTIALS, "--authenticate-frameworks")
    login = f"Authorization: {basic('alice', 'wonderland')}"

    def test_a_client_is_told_to_continue(self):
        connection = self.connected()
        body = json.dumps(SUBSCRIBE).encode()
        connection.sendall(self.head(self.login, f"Content-Type: {JSON}", "Expect: 100-continue",
                                     f"Content-Length: {len(body)}"))
        with connection.makefile("rb") as stream:
            self.assertEqual(head_of(stream), "HTTP/1.1 100 Continue\r\n")
            connection.sendall(body)
            self.assertRegex(head_of(stream), "^HTTP/1.1 200 OK\r\n")

    def test_a_client_that_would_send_too_much_is_not_told_to_continue(self):
        connection = self.connected()
        connection.sendall(self.head(self.login, f"Content-Type: {JSON}", "Expect: 100-continue",
                                     f"Content-Length: {80 << 20}"))
        self.assertRegex(self.answer(connection)[0], "^HTTP/1.1 413 ")

    def test_who_must_authenticate_does_so_before_the_body_is_read(self):
        for headers in (("Content-Length: 60000000",), ("Content-Length: 9", "Expect: 100-continue")):
            connection = self.connected()
            connection.sendall(self.head(f"Content-Type: {JSON}", *headers))
            self.assertEqual(self.answer(connection)[0], "HTTP/1.1 401 Unauthorized")

    def test_a_refused_client_can_repeat_a_short_call_on_its_connection(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        for login, status in (({}, 401), ({"Authorization": basic("alice", "wonderland")}, 400)):
            connection.request("POST", "/api/v1/scheduler", "{}", {"Content-Type": JSON, **login})
            response = connection.getresponse()
            self.assertEqual((response.status, response.will_close), (status, False))
            response.read()

    def test_a_client_learns_that_its_body_is_too_large(self):
        part = b" " * 1_000_000
        for path, size in (("/api/v1/scheduler", 68_000_000), ("/tasks/kill", 3_000_000)):
            connection = self.connected()
            connection.sendall(self.head(self.login, f"Content-Type: {JSON}", f"Content-Length: {size}",
                                         path=path))
            for _ in range(size // len(part)):  # All of it is sent before the answer is read.
                connection.sendall(part)
            line, text = self.answer(connection)
            self.assertEqual(line, "HTTP/1.1 413 Payload Too Large")
            self.assertIn("expected a body of at most", text)

    def test_a_scheme_is_known_in_any_case(self):
        token = base64.b64encode(b"alice:wonderland").decode()
        for scheme in ("Basic", "basic", "BASIC "):
            self.assertEqual(self.status(Authorization=f"{scheme} {token}", Content_Type=JSON), 200)
        self.assertEqual(self.status(Authorization=f"Bearer {token}", Content_Type=JSON), 401)


class Leniency(ConnectionTest):
    flags = ("--credentials", CREDENTIALS)

    def test_credentials_do_not_matter_without_authentication(self):
        for header in (basic("alice", "wrong"), basic("bob", "b"), "Bearer token", "nonsense"):
            self.assertEqual(self.status(Authorization=header, Content_Type=JSON), 200, header)

    def test_a_media_type_can_have_parameters(self):
        for kind in ("application/json; charset=utf-8", "Application/JSON", "application/json ;a=b"):
            self.assertEqual(self.status(Content_Type=kind), 200, kind)
        self.assertEqual(self.status(Content_Type="application/jsonp"), 415)

    def test_a_bad_request_is_answered(self):
        for request, line in (("nonsense\r\n\r\n", "HTTP/1.1 400 Bad Request"),
                              ("\r\nGET / HTTP/1.1\r\nno colon\r\n\r\n", "HTTP/1.1 400 Bad Request"),
                              ("GET / HTTP/2.0\r\n\r\n", "HTTP/1.1 505 HTTP Version Not Supported"),
                              (f"GET / HTTP/1.1\r\nA: {'a' * 70_000}\r\n\r\n",
                               "HTTP/1.1 431 Request Header Fields Too Large")):
            connection = self.connected()
            connection.sendall(request.encode())
            self.assertEqual(self.answer(connection)[0], line)


if __name__ == "__main__":
    unittest.main()
