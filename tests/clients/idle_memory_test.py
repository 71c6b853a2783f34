#!/usr/bin/env python3
"""Daemons take little memory and return what they have freed. Simulations keep their large pages."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Cluster, Daemon, run_task, started, wait_until
from framework import scalar
from jemalloc import needs_jemalloc

PRINTING = {"MALLOC_CONF": "stats_print:true,stats_print_opts:mdablxeh"}  # jemalloc prints its options at the exit.
TASKS = 30_000


def options_in(output: str) -> dict[str, str]:
    return dict(re.findall(r"opt\.(\w+): \"?([-\w]+)", output))


def megabytes(daemon: Daemon, name: str) -> int:
    return int(re.findall(rf"{name}:\s*(\d+)", Path(f"/proc/{daemon.process.pid}/status").read_text(encoding="ascii"))[0]) >> 10


@needs_jemalloc
class IdleMemory(unittest.TestCase):
    def test_each_kind_of_command_has_its_own_options(self) -> None:
        link = Path(self.enterContext(tempfile.TemporaryDirectory()), "mesos-master")
        link.symlink_to(Path(MESETA).resolve())
        daemon, client, simulation = ("never", "true", True), ("never", "false", True), ("always", "false", False)
        for command, expected in (([MESETA, "master"], daemon), ([MESETA, "agent"], daemon), ([MESETA, "local"], daemon),
                                  ([MESETA, "mesos-agent"], daemon), ([str(link)], daemon), ([MESETA, "up"], client),
                                  ([MESETA, "run"], simulation), ([MESETA, "run", "master"], simulation)):
            with self.subTest(command):
                ran = subprocess.run([*command, "--help"], env={**os.environ, **PRINTING}, capture_output=True, text=True, check=True)
                options = options_in(ran.stderr)
                if options["thp"] == "not":  # "not supported", by this kernel.
                    options["thp"] = expected[0]
                self.assertEqual((options["thp"], options["background_thread"], options["dirty_decay_ms"] != "-1"), expected)

    def test_a_cluster_asks_for_no_large_pages(self) -> None:
        cluster = started(self, Cluster("--allocation-interval=20ms"))
        self.assertEqual(run_task(cluster, "first").returncode, 0)
        self.assertNotRegex(Path(f"/proc/{cluster.process.pid}/smaps").read_text(encoding="utf-8"), r"VmFlags:.* hg")

    def test_a_master_returns_the_memory_of_a_large_call(self) -> None:
        master = started(self, Daemon("master", "--allocation-interval=20ms"))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        framework = master.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        before = megabytes(master, "VmRSS")
        command = {"value": "true", "environment": {"variables": [{"name": f"V{number}", "value": "1"} for number in range(10)]}}
        too_large = {"name": "t", "agent_id": offer["agent_id"], "resources": [scalar("cpus", 100)], "command": command}
        launch = {"task_infos": [{**too_large, "task_id": {"value": f"t{number}"}} for number in range(TASKS)]}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH", "launch": launch}]})
        for _ in range(TASKS):
            framework.next("UPDATE")
        grown = megabytes(master, "VmHWM") - before
        self.assertGreater(grown, 100)
        wait_until(lambda: megabytes(master, "VmRSS") - before < grown / 3)


if __name__ == "__main__":
    unittest.main()
