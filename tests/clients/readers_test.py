#!/usr/bin/env python3
"""Tests what tools read from daemons: the figures of task groups, encoded paths, logs, and no secrets."""

import base64
import json
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from cluster import Cluster, Daemon, leads, meseta, started, wait_until
from executor_test import ExecutorTest
from framework import scalar
from framework_test import ClusterTest


def ask(daemon: Daemon, path: str, **call: object) -> tuple[int, str]:
    request = urllib.request.Request(f"http://127.0.0.1:{daemon.port}{path}", json.dumps(call).encode() if call else None,
                                     {"Content-Type": "application/json"})
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as refusal:
        with refusal:
            return refusal.code, refusal.read().decode()


class Groups(ExecutorTest):
    def setUp(self) -> None:
        super().setUp()
        self.gate = Path(self.cluster.folder.name, "gate")
        self.framework = self.subscribed()
        tasks = [{"name": name, "task_id": {"value": name}, "command": {"value": command},
                  "resources": [scalar("cpus", 1), scalar("mem", 64)]}
                 for name, command in (("busy", f"until [ -e {self.gate} ]; do :; done"), ("idle", "exec sleep 600"))]
        self.accept(self.framework, {"type": "LAUNCH_GROUP", "launch_group": {"task_group": {"tasks": tasks}, "executor": {
            "executor_id": {"value": "pod"}, "type": "DEFAULT", "name": "Pod", "source": "shop",
            "resources": [scalar("cpus", 0.5), scalar("mem", 32)]}}})
        running: set[str] = set()
        while len(running) < len(tasks):
            running.add(self.framework.status_where(lambda status: status["state"] == "TASK_RUNNING")["task_id"]["value"])

    def entry(self, page: str = "monitor/statistics") -> Any:
        entry, = self.cluster.page(f"/slave(1)/{page}")
        return entry

    def seconds(self) -> float:
        used = self.entry()["statistics"]
        return float(used["cpus_user_time_secs"] + used["cpus_system_time_secs"])

    def test_the_executor_has_one_entry_that_matches_the_state(self) -> None:
        executor, = self.cluster.page("/slave(1)/state")["frameworks"][0]["executors"]
        self.assertEqual((executor["source"], executor["resources"]["cpus"]), ("shop", 2.5))
        members = self.cluster.page("/slave(1)/containers?by_task=true")
        self.assertCountEqual([one["source"] for one in members], ["busy", "idle"])
        for entry in (self.entry(), self.entry("containers")):
            self.assertEqual([entry[key] for key in ("executor_id", "executor_name", "source", "container_id")],
                             ["pod", "Pod", "shop", executor["container"]])
            self.assertEqual([entry["statistics"][key] for key in ("cpus_limit", "mem_limit_bytes", "processes")],
                             [2.5, 160 << 20, sum(one["statistics"]["processes"] for one in members)])
        self.assertRegex(meseta("containers", f"--agent=127.0.0.1:{self.cluster.port}").stdout, r"\nbusy .*\nidle ")

    def test_counters_do_not_fall_when_a_task_ends(self) -> None:
        wait_until(lambda: self.seconds() > 0.1)
        before = self.seconds()
        self.gate.touch()
        self.framework.state_of("busy", "TASK_FINISHED")
        for _ in range(2):
            self.assertAlmostEqual(self.seconds(), before, delta=0.05)
        self.assertEqual(self.entry()["statistics"]["cpus_limit"], 1.5)


class Paths(ClusterTest):
    flags = ("--agents=2",)

    def test_they_can_be_encoded(self) -> None:
        self.assertRegex(self.cluster.page("/slave%282%29/state")["pid"], r"^slave\(2\)@")
        self.assertIn("slaves", self.cluster.page("/m%61ster/state%2dsummary"))
        self.assertIn("get_agent", ask(self.cluster, "/slave%281%29/api/v1", type="GET_AGENT")[1])
        for path in ("/slave%25281%2529/state", "/slave%283%29/state", "/state%00", "/state%2", "/%"):
            self.assertEqual(ask(self.cluster, path)[0], 404, path)


class Logs(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))

    def answers(self, daemon: Daemon, log: str) -> list[tuple[int, str]]:
        return [*(ask(daemon, path) for path in (log, f"/files/download?path={log}", f"/files/read?path={log}&offset=0")),
                ask(daemon, "/api/v1", type="READ_FILE", read_file={"path": log, "offset": 0})]

    def test_each_daemon_serves_its_own(self) -> None:
        master = started(self, Daemon("master", f"--log-dir={self.folder}"))
        agent = started(self, Daemon("agent", f"--log-dir={self.folder}", f"--master=127.0.0.1:{master.port}"))
        for daemon, kind, own, other in ((master, "master", "/master/log", "/slave/log"), (agent, "agent", "/slave/log", "/master/log")):
            file = Path(self.folder, f"meseta-{kind}.log")
            file.write_text(kind, encoding="utf-8")
            direct, download, read, call = self.answers(daemon, own)
            self.assertEqual([direct, download], [(200, kind)] * 2)
            self.assertEqual(json.loads(read[1])["data"], kind)
            self.assertIn(base64.b64encode(kind.encode()).decode(), call[1])
            self.assertEqual({status for status, _ in self.answers(daemon, other)}, {404})
            self.assertEqual((daemon.page("/state")["log_dir"], daemon.page("/files/debug")), (self.folder, {own: str(file)}))

    def test_it_does_not_quote_a_body_that_cannot_be_read(self) -> None:
        master = started(self, Daemon("master", f"--log-dir={self.folder}", "--log-level=info"))
        wait_until(lambda: leads(master))
        for body in (b'{"read_file": "sesame"}', b'{"read_file": sesame}'):
            request = urllib.request.Request(f"http://127.0.0.1:{master.port}/api/v1", body, {"Content-Type": "application/json"})
            with self.assertRaises(urllib.error.HTTPError) as refused:
                urllib.request.urlopen(request, timeout=60).close()
            with refused.exception as answer:
                self.assertIn(b"sesame", answer.read())
        log = ask(master, "/master/log")[1]
        self.assertRegex(log, '(?s)why="read_file: expected an object".*why="invalid JSON: column 15"')
        self.assertNotIn("sesame", log)

    def test_a_reader_needs_the_right_and_a_file(self) -> None:
        acls = json.dumps({"access_mesos_logs": [{"principals": {"type": "ANY"}, "logs": {"type": "NONE"}}]})
        cluster = started(self, Cluster(f"--log-dir={self.folder}", f"--acls={acls}"))
        self.assertEqual({status for log in ("/master/log", "/slave/log") for status, _ in self.answers(cluster, log)}, {403})
        self.assertEqual(cluster.page("/files/debug"), {})
        self.assertIn("--log-dir", ask(started(self, Daemon("master")), "/master/log")[1])


class Secrets(ClusterTest):
    def test_no_page_or_call_shows_those_of_checks_and_images(self) -> None:
        framework = self.subscribed()
        command = {"value": "true visible", "uris": [{"value": "http://ann:sesame@127.0.0.1/"}],
                   "environment": {"variables": [{"name": "TOKEN", "value": "sesame"}]}}
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "a", "sleep 600",
                         health_check={"type": "COMMAND", "command": command}, check={"type": "COMMAND", "command": {"command": command}})
        framework.state_of("a", "TASK_RUNNING")
        image = {"type": "DOCKER", "docker": {"name": "127.0.0.1:1/a", "credential": {"principal": "ann", "secret": "sesame"}}}
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "b", "true",
                         container={"type": "MESOS", "mesos": {"image": image}})
        framework.state_of("b", "TASK_FAILED")
        pages = [ask(self.cluster, path) for path in ("/state", "/tasks", "/frameworks", "/slave(1)/state")]
        calls = [ask(self.cluster, path, type=call) for path in ("/api/v1", "/slave(1)/api/v1") for call in ("GET_STATE", "GET_TASKS")]
        self.assertEqual([("true visible" in text, "sesame" in text) for _, text in pages + calls], [(True, False)] * 8)


if __name__ == "__main__":
    unittest.main()
