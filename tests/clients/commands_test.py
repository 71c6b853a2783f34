#!/usr/bin/env python3
"""Tests the commands that show the state of a cluster."""

import json
import os
import re
import signal
import sys
import tempfile
import unittest
import urllib.parse
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, closed_port, launched, meseta, run_task, started
from waiting import attempts, wait_until


class Commands(unittest.TestCase):
    def test_a_daemon_warns_of_flags_without_effect(self) -> None:
        def limits(qps: int) -> str:
            return json.dumps({"limits": [{"principal": "batch", "qps": qps}]})

        def warned() -> list[str]:
            return re.findall(r"flag_without_effect flag=(\S+)", Path(log.name).read_text(encoding="utf-8"))
        log = self.enterContext(tempfile.NamedTemporaryFile())
        flags = ("--log-level", "warning", "--enforce-container-ports", "--rate-limits", limits(10))
        daemon = started(self, Daemon("local", *RESOURCES, *flags, log=log))
        self.assertEqual(meseta("rate-limits", "set", limits(20), "--master", f"127.0.0.1:{daemon.port}").returncode, 0)
        self.assertEqual(warned(), ["--enforce-container-ports"])
        daemon.stop()
        daemon.start()
        wait_until(lambda: "--rate-limits" in warned())

    def test_the_output_of_a_task_comes_from_its_agent(self):
        master = started(self, Daemon("master"))
        address = f"127.0.0.1:{master.port}"
        agent = started(self, Daemon("agent", "--master", address, *RESOURCES))
        ran = run_task(master, "a b", "echo out; echo err >&2")
        self.assertEqual((ran.stdout, ran.stderr), ("out\n", "err\n"))
        for flags in ((), ("--since", "1h")):
            ran = meseta("logs", "a b", "--master", address, *flags)
            self.assertEqual((ran.stdout, ran.stderr), ("out\n", "err\n"))
        self.assertEqual(meseta("logs", "a b", "--stderr", MESOS_MASTER=address).stdout, "err\n")
        run_task(master, "tidy", "echo out; rm stderr")
        for flags in ((), ("--tail", "1"), ("--since", "1h")):
            ran = meseta("logs", "tidy", "--master", address, *flags)
            self.assertEqual((ran.returncode, ran.stdout), (0, "out\n"), ran.stderr)
        none = meseta("logs", "none", "--master", address)
        self.assertEqual(none.returncode, 2)
        self.assertIn("unknown task 'none'", none.stderr)

        state = agent.page("/state")
        directory = state["frameworks"][0]["completed_executors"][0]["directory"]
        files = agent.page("/files/browse?" + urllib.parse.urlencode({"path": directory}))
        self.assertEqual([os.path.basename(file["path"]) for file in files], ["stderr", "stdout"])

    def test_output_is_followed_to_the_end_of_the_task(self):
        cluster = started(self, Cluster())
        launched(self, cluster, "slow", "echo 1; sleep 1; echo 2")
        ran = meseta("logs", "-f", "slow", MESETA_MASTER=f"127.0.0.1:{cluster.port}")
        self.assertEqual(ran.stdout, "1\n2\n")

    def test_output_is_followed_though_its_beginning_goes(self):
        cluster = started(self, Cluster("--max-stdout-size", "64KB"))
        launched(self, cluster, "long", "seq 100000; sleep 3; echo end")
        ran = meseta("logs", "-f", "long", MESETA_MASTER=f"127.0.0.1:{cluster.port}")
        self.assertTrue(ran.stdout.endswith("\n99999\n100000\nend\n"), ran.stdout[-100:])
        self.assertEqual(ran.stdout.count("\n100000\n"), 1)
        folder = next(folder for folder, _, files in os.walk(cluster.folder.name)
                      if "stdout" in files)
        self.assertLess(os.stat(os.path.join(folder, "stdout")).st_blocks * 512, 70_000)

    def test_tables_show_what_the_master_knows(self):
        cluster = started(self, Cluster("--cluster", "mine"))
        here = {"MESETA_MASTER": f"127.0.0.1:{cluster.port}"}
        owner = launched(self, cluster, "long", "sleep 1000")
        run_task(cluster, "short")
        for command, expected in (
                ("state", ["cluster +mine", "tasks +1 running", "cpus +0.1 of 4 used"]),
                ("agents", ["HOSTNAME +AGENT", "active +0.1/4 +32MB/1GB"]),
                ("frameworks", [f"example +{owner} .* active +1 +0.1 +32MB +[0-9]+s"]),
                ("tasks", [f"long +TASK_RUNNING +{owner} .* 0.1 +32MB +[0-9]+s"]),
                ("roles", [r"\* +cpus:0.1 mem:32MB"])):
            ran = meseta(command, **here)
            self.assertEqual((ran.returncode, ran.stderr), (0, ""), command)
            for line in expected:
                self.assertRegex(ran.stdout, line)
        self.assertNotIn("short", meseta("tasks", **here).stdout)
        self.assertIn("short", meseta("tasks", "--all", **here).stdout)
        self.assertIn("ended", meseta("frameworks", "--all", **here).stdout)
        self.assertEqual(json.loads(meseta("roles", "--json", **here).stdout),
                         cluster.page("/roles"))

    def test_an_operator_ends_a_task_of_any_framework(self):
        cluster = started(self, Cluster())
        here = {"MESETA_MASTER": f"127.0.0.1:{cluster.port}"}
        launched(self, cluster, "long", "sleep 1000")
        self.assertEqual(meseta("kill", "long", **here).returncode, 0)
        for _ in attempts("TASK_KILLED"):
            if "TASK_KILLED" in (shown := meseta("tasks", "--all", **here).stdout):
                break
            self.assertIn("long", shown)
        again = meseta("kill", "long", **here)
        self.assertEqual(again.returncode, 2)
        self.assertRegex(again.stderr, r"^meseta: .* (is unknown|has already ended)$")

    def test_all_may_come_by_a_socket_file(self):
        with tempfile.TemporaryDirectory() as folder:
            address = f"unix://{folder}/master"
            master = started(self, Daemon("master", "--domain-socket-location", f"{folder}/master"))
            started(self, Daemon("agent", "--master", address, *RESOURCES))
            hello = ("execute", "--master", address, "--command", "echo hello")
            self.assertEqual(meseta(*hello).stdout, "hello\n")
            master.stop(signal.SIGKILL)
            master.start()
            self.assertEqual(meseta(*hello).stdout, "hello\n")

    def test_an_unreachable_agent_is_still_listed(self):
        master = started(self, Daemon("master", "--agent-reregister-timeout=1ms"))
        address = f"127.0.0.1:{master.port}"
        agent = started(self, Daemon("agent", "--master", address, "--hostname", "rack-1", *RESOURCES))
        for state in ("active", "unreachable"):
            wait_until(lambda: re.search(rf"^rack-1 +\S+ +{state} ", meseta("agents", "--master", address).stdout, re.M))
            if state == "active":
                agent.stop()

    def test_a_master_that_is_not_there_is_an_error(self):
        master = f"127.0.0.1:{closed_port(self)}"
        ran = meseta("agents", "--master", master)
        self.assertEqual(ran.returncode, 2)
        self.assertIn(master, ran.stderr)


if __name__ == "__main__":
    unittest.main()
