#!/usr/bin/env python3
"""Tests which master a command asks, and what it repeats, with masters that fail on request."""

import http.server
import json
import os
import socket
import sys
import tempfile
import threading
import unittest
from collections.abc import Container

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, closed_port, meseta, started
from command_case import CommandTest, manual

HANG_UP = 0
SILENCE = 1
FIRST = range(1)
LATER = range(1, 1000)
RESERVE = ("reserve", "one", "--role", "eng", "--resources", "cpus:1")


class NextMaster(CommandTest):
    def setUp(self) -> None:
        self.calls: list[str] = []
        self.probes: list[str] = []

    def master(self, *statuses: int, leads: Container[int] = range(1000)) -> str:
        """It has one agent. It answers calls with these statuses, and then with the last one.

        It answers probes as the leader while the number of all calls so far is in `leads`.
        """
        calls, probes, left, ended = self.calls, self.probes, list(statuses), closed_port(self)

        class Handler(http.server.BaseHTTPRequestHandler):
            def answer(self, status: int, body: bytes) -> None:
                self.send_response_only(status)
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Location", f"//127.0.0.1:{ended}/api/v1")
                self.end_headers()
                if body:
                    self.wfile.write(body)

            def do_GET(self) -> None:
                if self.path.startswith("/peer"):
                    probes.append(self.path)
                    self.answer(204 if len(calls) in leads else 503, b"")
                elif self.path == "/state":  # It falls silent in the middle.
                    self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{")
                    self.connection.settimeout(45)  # Less than the minute for which clients await a record.
                    self.rfile.read()
                else:
                    self.answer(200, b'{"slaves": [{"id": "S1", "hostname": "one"}]}')

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                subscribes = self.path == "/api/v1/scheduler" and "Mesos-Stream-Id" not in self.headers
                calls.append("SUBSCRIBE" if subscribes else json.loads(body)["type"])
                status = left.pop(0) if len(left) > 1 else left[0]
                if status == SILENCE:
                    self.rfile.read()
                elif status != HANG_UP:
                    self.answer(status, b"not\x1b now")

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def silent(self) -> str:
        return f"127.0.0.1:{self.enterContext(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}"

    def test_masters_that_have_ended_or_hang_are_passed_over(self) -> None:
        self.masters = f"127.0.0.1:{closed_port(self)},{self.silent()},{self.master(202)}"
        self.ok(*RESERVE, "--request-timeout", "1h")
        self.assertEqual(self.calls, ["RESERVE_RESOURCES"])

    def test_the_only_master_is_not_probed(self) -> None:
        self.masters = self.master(202)
        self.ok(*RESERVE)
        self.assertEqual(self.probes, [])

    def test_a_mistyped_url_is_refused_without_its_password(self) -> None:
        for url in ("zookeeper://me:hush@127.0.0.1:1/a", "zk://me:hush@127.0.0.1:1", "127.0.0.1:1,etcd://me:hush@127.0.0.1:1/a"):
            for command in ("state", "agent"):
                ran = meseta(command, "--master", url)
                self.assertRegex(ran.stderr, "--master: .*expected")
                self.assertNotIn("hush", ran.stderr)

    def test_a_change_that_may_have_been_applied_is_not_repeated(self) -> None:
        for status in (HANG_UP, SILENCE, 503):
            self.calls.clear()
            self.masters = f"{self.master(status, leads=FIRST)},{self.master(202, leads=LATER)}"
            self.fails("may have been applied", *RESERVE, "--request-timeout", "1h")
            self.assertEqual(self.calls, ["RESERVE_RESOURCES"])

    def test_an_idempotent_change_is_repeated_until_a_master_leads(self) -> None:
        self.masters = f"{self.master(HANG_UP, leads=FIRST)},{self.master(307, 503, 200, leads=LATER)}"
        self.ok("weights", "set", "eng=2")
        self.assertEqual(self.calls, ["UPDATE_WEIGHTS"] * 4)

    def test_a_refusal_is_final(self) -> None:
        self.masters = f"{self.master(401)},{self.master(200, leads=LATER)}"
        self.fails(r"not\? now; check --credential", "weights", "set", "eng=2")

    def test_an_election_is_awaited_only_until_the_timeout(self) -> None:
        self.masters = self.master(503)
        self.fails("no answer from a leading master", "weights", "--request-timeout", "2s")

    def test_the_timeout_also_holds_within_a_printed_answer(self) -> None:
        self.masters = self.master(200)
        self.fails("timed out", "state", "--json", "--request-timeout", "1s")

    def test_execute_passes_over_masters_that_hang_or_know_no_leader(self) -> None:
        cluster = started(self, Cluster("--allocation-interval=20ms"))
        masters = f"{self.silent()},{self.master(503, leads=())},127.0.0.1:{cluster.port}"
        ran = meseta("execute", "--master", masters, "--request-timeout", "1h", "--command", "echo hello")
        self.assertEqual((ran.returncode, ran.stdout, self.calls), (0, "hello\n", []), ran.stderr)

    def test_execute_awaits_an_election(self) -> None:
        self.masters = self.master(503, 503, 401)
        self.fails("check --credential", "execute", "--command", "true")
        self.assertEqual(self.calls, ["SUBSCRIBE"] * 3)

    def test_containers_gives_up_on_an_agent_that_hangs(self) -> None:
        self.fails("timed out", "containers", "--agent", self.silent(), "--request-timeout", "100ms")

    def test_each_client_has_the_timeout(self) -> None:
        helps = {command: text for command, text in manual().items() if command != "agent"}
        clients = {command for command, text in helps.items() if "--credential " in text}
        self.assertGreater(clients, {"execute", "containers", "exec", "quota set"})
        self.assertEqual({command for command in clients if "--request-timeout" not in helps[command]}, set())

    def test_the_timeout_has_bounds_and_comes_from_the_file_or_the_environment(self) -> None:
        self.masters = self.silent()
        with tempfile.NamedTemporaryFile("w", buffering=1) as file:
            file.write("request_timeout: 100ms\nssl_enabled: true\n")
            self.fails(f"{self.masters}: timed out", "quota", "--config", file.name)
        for timeout in ("99ms", "61m"):
            self.assertRegex(meseta("quota", "--master", self.masters, MESETA_REQUEST_TIMEOUT=timeout).stderr,
                             "MESETA_REQUEST_TIMEOUT: .* from 100ms to 1h")
        self.ok("agents", "--master", self.master(200), "--request-timeout", "1h")


class Help(CommandTest):
    def test_a_subcommand_of_two_words_is_found_and_described(self) -> None:
        self.assertIn("\n  quota set ROLE ", self.ok("help", "quota"))
        self.assertIn("--guarantee", self.ok("help", "quota", "set"))
        self.assertEqual(self.ok("quota", "set", "--help"), self.ok("help", "quota", "set"))
        self.fails("did you mean 'quota remove'", "quota", "remov", "eng")


if __name__ == "__main__":
    unittest.main()
