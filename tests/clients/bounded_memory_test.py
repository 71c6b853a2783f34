#!/usr/bin/env python3
"""With slow, large and idle clients, a daemon's memory stays bounded and other clients are served."""

import contextlib
import json
import os
import re
import resource
import socket
import sys
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, run_task, started, wait_until
from framework import JSON, PROTOBUF, scalar

MB = 1 << 20
IDLE = 10_000
KEEPALIVE = "02"  # The timer that ends connections to a lost computer.
VALUES_MAX = 16_000_000
OBJECTS_MAX = 4_000_000
PAGES_MAX = 64  # The most pages that the daemon writes at the same time.
READING_SECONDS_MAX = 30  # The daemon closes a connection whose client reads nothing for this long.


def post(path: str, length: int) -> bytes:
    return f"POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: {length}\r\n\r\n".encode()


@unittest.skipIf("TSAN_OPTIONS" in os.environ, "the thread sanitizer multiplies the memory (optional)")
class BoundedMemory(unittest.TestCase):
    def setUp(self) -> None:
        self.files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (self.files_max, self.files_max))
        self.cluster = started(self, Cluster("--allocation-interval=20ms"))
        self.assertEqual(run_task(self.cluster, "first").returncode, 0)
        self.before = self.peak()

    def peak(self) -> int:
        with open(f"/proc/{self.cluster.process.pid}/status", encoding="ascii") as file:
            return int(re.findall(r"VmHWM:\s*(\d+)", file.read())[0]) * 1024

    def files(self) -> int:
        return len(os.listdir(f"/proc/{self.cluster.process.pid}/fd"))

    def timers(self) -> dict[int, str]:
        """The kernel's timer for each established connection of the daemon, by the port of its client."""
        with open("/proc/net/tcp", encoding="ascii") as file:
            found = re.findall(rf": 0100007F:{self.cluster.port:04X} \w+:(\w+) 01 \S+ (\w+):", file.read())
        return {int(port, 16): timer for port, timer in found}

    def connected(self, request: bytes = b"") -> socket.socket:
        connection = self.enterContext(socket.socket())
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        connection.settimeout(60)
        connection.connect(("127.0.0.1", self.cluster.port))
        connection.sendall(request)
        return connection

    def assert_served_within(self, megabytes: int) -> None:
        ran = run_task(self.cluster, "other", "echo served")
        self.assertEqual(ran.stdout, "served\n", ran.stderr)
        self.assertEqual(len(self.cluster.page("/state")["slaves"]), 1)
        grown = (self.peak() - self.before) // MB
        print(f"{self.id()}: {grown} MB more", file=sys.stderr)
        self.assertLess(grown, megabytes)

    def large_framework(self) -> None:
        """Adds 1 MB to the state and to the events."""
        framework = self.cluster.framework(failover_timeout=600, labels={"labels": [{"key": "k", "value": "v" * MB}]})
        framework.subscribe()
        framework.next("SUBSCRIBED")
        framework.disconnect()

    def test_ten_thousand_idle_connections(self) -> None:
        if self.files_max < 2 * IDLE:
            self.skipTest(f"needs {2 * IDLE} open files")
        for _ in range(IDLE):
            self.connected()
        wait_until(lambda: self.files() >= IDLE)
        self.assert_served_within(100)

    def test_bodies_that_are_announced_but_not_sent(self) -> None:
        for _ in range(500):
            self.connected(post("/api/v1/scheduler", 60 * MB) + b"{")
        self.assert_served_within(100)

    def test_huge_bodies_that_never_end(self) -> None:
        part = b" " * (50 * MB)
        for _ in range(16):
            with contextlib.suppress(ConnectionError):
                self.connected(post("/api/v1/scheduler", 60 * MB)).sendall(part)
        self.assert_served_within(600)

    def answer(self, kind: str, body: bytes) -> str:
        with contextlib.closing(self.cluster.framework().connect()) as connection:
            connection.timeout = 120  # The largest call takes long on a busy machine.
            connection.request("POST", "/api/v1/scheduler", body, {"Content-Type": kind})
            return connection.getresponse().read(1000).decode()

    def test_huge_calls_of_tiny_values(self) -> None:
        self.assertIn("too many objects", self.answer(JSON, b'{"accept":{"operations":[' + b"{}," * OBJECTS_MAX + b"{}]}}"))
        self.assertIn("too many values", self.answer(JSON, b'{"a":[' + b"1," * VALUES_MAX + b"1]}"))
        self.assertEqual(self.answer(JSON, b'{"accept":{"offer_ids":[' + b"{}," * 100_000 + b"{}]}}").count("offer_ids"), 1)
        for values in (VALUES_MAX, VALUES_MAX + 1):
            self.assertEqual("too many values" in self.answer(PROTOBUF, b"\x10\x05" * values), values > VALUES_MAX)
        operations = b"\x22\x80\x80\x80\x04" + b"\x12\x00" * (4 * MB)  # In an `accept` of 8 MB.
        self.assertIn("too many objects", self.answer(PROTOBUF, operations))
        self.assert_served_within(250)

    def test_the_limits_leave_room_for_the_most_tasks_that_a_call_can_launch(self) -> None:
        variables = [{"name": f"V{number}", "value": "1"} for number in range(10)]
        task = {"name": "t", "task_id": {"value": "t"}, "agent_id": {"value": "a"}, "resources": [scalar("cpus", 1), scalar("mem", 1)],
                "command": {"value": "true", "environment": {"variables": variables}}}
        call = {"type": "ACCEPT", "framework_id": {"value": "unknown"},
                "accept": {"operations": [{"type": "LAUNCH", "launch": {"task_infos": ["TASKS"]}}]}}
        short, tasks = json.dumps(call).encode(), [json.dumps(task, separators=(",", ":")).encode()] * 100_000
        self.assertEqual(*(self.answer(JSON, short.replace(b'"TASKS"', b",".join(some))) for some in (tasks, tasks[:1])))

    def test_readers_that_do_not_read_a_large_page(self) -> None:
        for _ in range(12):
            self.large_framework()
        began = time.monotonic()
        readers = [self.connected(b"GET /state HTTP/1.1\r\nHost: localhost\r\n\r\n") for _ in range(100)]
        for reader in readers:
            reader.recv(1)
        self.assert_served_within(600)
        # The others did not have to wait for a slow reader's timeout. The kernel's list can miss a line.
        unseen = {reader.getsockname()[1] for reader in readers}
        for _ in range(20):
            unseen -= set(self.timers() if unseen else ())
        if time.monotonic() - began >= READING_SECONDS_MAX:
            self.skipTest("this computer is so slow that the readers have timed out (optional)")
        # On a slow computer a page beyond the limit, or that of the test, replaces one that has stalled for a second.
        self.assertLessEqual(len(unseen), len(readers) + 1 - PAGES_MAX)

    def test_subscribers_that_do_not_read_their_events(self) -> None:
        call = json.dumps({"type": "SUBSCRIBE"}).encode()
        for _ in range(40):
            self.assertEqual(self.connected(post("/api/v1", len(call)) + call).recv(12), b"HTTP/1.1 200")
        for _ in range(20):
            self.large_framework()
        self.assert_served_within(400)

    def test_peers_that_close_one_direction_are_dropped(self) -> None:
        before = self.files()
        call = json.dumps({"type": "SUBSCRIBE"}).encode()
        for request in (b"", b"GET /sta", post("/api/v1", 100) + b"{", post("/api/v1", len(call)) + call) * 250:
            self.connected(request).shutdown(socket.SHUT_WR)
        self.assert_served_within(100)
        wait_until(lambda: self.files() < before + 10)

    def test_peers_that_fall_silent_are_probed(self) -> None:
        for _ in range(1000):
            self.connected(b"GET /state HTTP/1.1\r\nA: " + b"a" * 10_000)
        self.assert_served_within(100)
        wait_until(lambda: list(self.timers().values()).count(KEEPALIVE) >= 1000)


if __name__ == "__main__":
    unittest.main()
