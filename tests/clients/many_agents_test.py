#!/usr/bin/env python3
"""Tests what a master needs for very many agents: room for their connections, and little for each of them and for ended tasks."""

import contextlib
import http.client
import os
import re
import resource
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, Daemon, closed_port, leads, meseta, started
from framework import scalar
from jemalloc import needs_jemalloc
from mock_agents import NO_PINGS, MockAgents, read_head
from waiting import PATIENCE, wait_until


class FewFiles(Daemon):
    def __init__(self, files: int, kind: str, *flags: str) -> None:
        self.files = files
        super().__init__(kind, *flags)

    def start(self) -> None:
        self.command = ["prlimit", f"--nofile=100:{self.files}", *self.command]
        super().start()


def metric(daemon: Daemon, name: str) -> int:
    return int(daemon.page("/metrics/snapshot")[name])


class Limits(unittest.TestCase):
    def logging_master(self, *flags: str) -> tuple[Daemon, Path]:
        log = self.enterContext(tempfile.NamedTemporaryFile())
        master = started(self, Daemon("master", "--log-level", "warning", *NO_PINGS, *flags, log=log))
        wait_until(lambda: leads(master))
        return master, Path(log.name)

    def connected(self, master: Daemon) -> socket.socket:
        return self.enterContext(socket.create_connection(("127.0.0.1", master.port), timeout=PATIENCE))

    def test_a_master_that_is_full_of_agents_serves_operators_and_says_so(self) -> None:
        master, log = self.logging_master("--max-connections", "8")
        agents = MockAgents(self)
        connections = [agents.add(master, 20_000 + number) for number in range(8)]
        wait_until(lambda: metric(master, "master/slaves_active") == 8)

        def answer_to(head: bytes) -> bytes:
            with self.connected(master) as connection:
                connection.sendall(head)
                return read_head(connection)

        self.assertRegex(answer_to(agents.head), b"^HTTP/1.1 503")
        self.assertRegex(answer_to(b"POST /api/v1/scheduler HTTP/1.1\r\nHost: localhost\r\n\r\n"), b"^HTTP/1.1 503")
        for _ in range(20):
            self.connected(master)
        with urllib.request.urlopen(f"http://127.0.0.1:{master.port}/healthz", timeout=PATIENCE) as answer:
            self.assertEqual(answer.status, 200)
        state = meseta("state", "--master", f"127.0.0.1:{master.port}")
        self.assertEqual(state.returncode, 0, state.stderr)
        self.assertEqual(metric(master, "http/limits_reached/sessions"), 2)
        self.assertGreaterEqual(metric(master, "http/limits_reached/connections"), 16)
        self.assertEqual(metric(master, "master/slaves_active"), 8)
        wait_until(lambda: all(f"limit_reached limit={limit} " in log.read_text() for limit in ("sessions", "connections")))
        connections[0].close()
        wait_until(lambda: answer_to(agents.head).startswith(b"HTTP/1.1 101"))

    def test_streams_of_events_leave_room_for_operators_and_for_those_who_return(self) -> None:
        master, _ = self.logging_master("--max-connections", "8")
        agents = MockAgents(self)
        connections = [agents.add(master, 20_000 + number) for number in range(7)]
        framework = master.framework(failover_timeout=600)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")

        def subscribe() -> int:
            connection = self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", master.port, timeout=PATIENCE)))
            connection.request("POST", "/api/v1?state=false", '{"type": "SUBSCRIBE"}', {"Content-Type": "application/json"})
            return self.enterContext(connection.getresponse()).status

        self.assertEqual([subscribe() for _ in range(12)], [200] * 4 + [503] * 8)
        self.assertEqual(metric(master, "http/limits_reached/sessions"), 8)
        successor = master.framework(**framework.info)
        successor.subscribe()
        self.addCleanup(successor.disconnect)
        successor.next("SUBSCRIBED")
        connections[0].close()
        wait_until(lambda: metric(master, "master/slaves_active") == 6)

        def is_admitted(process: int) -> bool:
            connection = self.connected(master)
            connection.sendall(re.sub(rb"process=\w+", b"process=%d" % process, agents.head))
            return read_head(connection).startswith(b"HTTP/1.1 101")

        wait_until(lambda: is_admitted(100))
        self.assertFalse(is_admitted(101))
        self.assertTrue(is_admitted(2))  # It still has a connection.

    def test_idle_connections_of_frameworks_do_not_keep_operators_out(self) -> None:
        master, _ = self.logging_master("--max-connections", "8")
        framework = master.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        for _ in range(12):
            calls = self.enterContext(contextlib.closing(framework.connect()))
            framework.post(calls, {"type": "REVIVE", "framework_id": framework.info["id"]}, Mesos_Stream_Id=framework.stream_id).read()
        self.assertGreater(metric(master, "http/limits_reached/connections"), 0)

    def test_only_a_master_without_agents_uses_nearly_all_files(self) -> None:
        for kind, flags, connections in ("master", (), 2_976), ("master", ("--v0-api", "true"), 2_000), ("local", (), 2_000):
            with contextlib.closing(FewFiles(4_000, kind, *flags)) as daemon:
                self.assertEqual(metric(daemon, "http/connections_max"), connections, (kind, flags))

    def test_a_master_says_that_it_can_open_no_more_files(self) -> None:
        master, log = self.logging_master()
        before = resource.prlimit(master.process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(master.process.pid, resource.RLIMIT_NOFILE, (3, before[1]))
        self.connected(master)
        wait_until(lambda: "limit_reached limit=files " in log.read_text())
        resource.prlimit(master.process.pid, resource.RLIMIT_NOFILE, before)
        self.assertGreater(metric(master, "http/limits_reached/files"), 0)


class Reconciliation(unittest.TestCase):
    """With so many tasks the master writes its answers in parts."""

    NAMES = [str(number) for number in range(3_000)]

    def setUp(self) -> None:
        self.master = started(self, Daemon("master", *NO_PINGS))
        wait_until(lambda: leads(self.master))
        MockAgents(self, "--resources", "cpus:3000;mem:3000").add(self.master, 20_000)
        self.framework = self.master.framework(failover_timeout=600)
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.framework.next("SUBSCRIBED")
        self.offer = self.framework.next("OFFERS")["offers"]["offers"][0]
        self.launch(self.NAMES)
        wait_until(lambda: metric(self.master, "master/tasks_staging") == len(self.NAMES))

    def launch(self, names: list[str]) -> None:
        tasks = [{"name": "t", "task_id": {"value": name}, "agent_id": self.offer["agent_id"], "command": {"value": "true"},
                  "resources": [scalar("cpus", 1), scalar("mem", 1)]} for name in names]
        launch = {"type": "LAUNCH", "launch": {"task_infos": tasks}}
        self.framework.call("ACCEPT", accept={"offer_ids": [self.offer["id"]], "operations": [launch]})

    def test_later_events_follow_all_answers(self) -> None:
        for _ in range(3):
            self.framework.call("RECONCILE", reconcile={"tasks": []})
        self.launch(["late"])  # The offer is used, so it ends at once.
        told: list[str] = []
        self.framework.status_where(lambda status: told.append(status["task_id"]["value"]) or told[-1] == "late")
        self.assertEqual(told, self.NAMES * 3 + ["late"])

    def test_a_scheduler_that_is_replaced_meanwhile_is_told_why(self) -> None:
        successor = self.master.framework(**self.framework.info)
        self.framework.call("RECONCILE", reconcile={"tasks": []})
        successor.subscribe()
        self.addCleanup(successor.disconnect)
        self.assertIn("failed over", self.framework.next("ERROR")["error"]["message"])


class Tls(unittest.TestCase):
    def setUp(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.key, self.cert = f"{folder}/key.pem", f"{folder}/cert.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=m",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", self.key, "-out", self.cert], check=True, capture_output=True)
        self.flags = ("--ssl-enabled", "--ssl-key-file", self.key, "--ssl-cert-file", self.cert, "--ssl-ca-file", self.cert)

    @needs_jemalloc
    def test_an_idle_connection_has_no_buffers(self) -> None:
        master = started(self, Daemon("master", *self.flags))
        context = ssl.create_default_context(cafile=self.cert)
        context.set_ecdh_curve("prime256v1")

        def bytes_after(connections: int) -> int:
            for _ in range(connections):
                connection = self.enterContext(contextlib.closing(http.client.HTTPSConnection("127.0.0.1", master.port, context=context)))
                connection.request("GET", "/healthz")
                connection.getresponse().read()
            return int(Path(f"/proc/{master.process.pid}/status").read_text().split("RssAnon:")[1].split()[0]) * 1024

        before = bytes_after(20)
        self.assertLess((bytes_after(200) - before) / 200, 45_000)

    def test_an_agent_asks_a_slow_master_again_and_registers_with_one_handshake(self) -> None:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.cert, self.key)
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        server.settimeout(PATIENCE)
        started(self, Daemon("agent", "--master", f"127.0.0.1:{closed_port(self)},127.0.0.1:{server.getsockname()[1]}", *self.flags))
        with context.wrap_socket(server.accept()[0], server_side=True) as connection:
            connection.settimeout(PATIENCE)
            time.sleep(1)
            for status in b"503 Service Unavailable", b"204 No Content":
                self.assertIn(b"probe=1", read_head(connection))
                connection.sendall(b"HTTP/1.1 %s\r\nContent-Length: 0\r\n\r\n" % status)
            self.assertIn(b"Upgrade: meseta", read_head(connection))


class EndedTasks(unittest.TestCase):
    def test_a_completed_task_keeps_its_states_while_later_ones_are_forgotten(self) -> None:
        cluster = started(self, Cluster("--max-completed-tasks-per-framework", "5"))
        framework = cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, "first", "true")
        framework.state_of("first", "TASK_FINISHED")

        def statuses() -> list[object]:
            return [status for task in cluster.page("/state")["frameworks"][0]["completed_tasks"] for status in task["statuses"]]

        def fail_at_once(names: range) -> None:
            """The offer is used, so they end without being completed."""
            tasks = [{"name": "t", "task_id": {"value": str(name)}, "agent_id": offer["agent_id"], "command": {"value": "true"},
                      "resources": [scalar("cpus", 1)]} for name in names]
            launch = {"type": "LAUNCH", "launch": {"task_infos": tasks}}
            framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [launch]})
            framework.status_where(lambda status: status["task_id"]["value"] == str(names[-1]))

        before = wait_until(statuses)
        fail_at_once(range(1_000))
        self.assertEqual(statuses(), before)
        # Only an end that is still remembered is not counted again.
        lost = metric(cluster, "master/tasks_lost")
        fail_at_once(range(999, 1_000))
        self.assertEqual(metric(cluster, "master/tasks_lost"), lost)
        fail_at_once(range(1))
        self.assertEqual(metric(cluster, "master/tasks_lost"), lost + 1)


if __name__ == "__main__":
    unittest.main()
