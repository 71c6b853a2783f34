#!/usr/bin/env python3
"""Commands ask a master for a sum, a filter or a page. They print what they would make of the whole state, which can be of any size."""

import json
import re
import subprocess
import tempfile
import unittest
import unittest.mock
import urllib.error

from cluster import MESETA, RESOURCES, Daemon, launched, meseta, started, wait_until
from command_case import CommandTest, Running
from master_client import subscribed
from releases import Has, Release, for_each_release
from served import Served
from served_tasks import with_running_tasks
from sizes import sized

AGENTS, FRAMEWORKS, TASKS = sized(600, 2_000), 4, sized(52_000, 180_000)  # The list of tasks is cut from 50,001.
STATE_BYTES_MIN = sized(16, 64) << 20  # More than a command holds before it prints, or than other answers can have.


class Large(CommandTest):
    master: Served

    @classmethod
    def setUpClass(cls) -> None:
        cls.master = with_running_tasks(AGENTS, FRAMEWORKS, TASKS)
        cls.addClassCleanup(cls.master.close)
        cls.masters = cls.master.address

    def test_sums(self) -> None:
        self.assertRegex(self.ok("state"), rf"agents +{AGENTS} active, 0 disconnected.*\nframeworks +4\ntasks +{TASKS} running\n")
        self.assertEqual([line.split()[5] for line in self.ok("frameworks").splitlines()[1:]], [str(TASKS // FRAMEWORKS)] * FRAMEWORKS)
        self.assertEqual(sum(int(line.split()[3].split("/")[0].replace(",", "")) for line in self.ok("agents").splitlines()[1:]), TASKS)
        Running(self, "events", "--master", self.masters).until(f" SUBSCRIBED agents={AGENTS} frameworks=4 tasks={TASKS}\n")

    def test_the_list_of_tasks_says_when_it_is_cut(self) -> None:
        ran = meseta("tasks", "--master", self.masters)
        self.assertEqual((ran.returncode, len(ran.stdout.splitlines())), (0, 1 + 1_000))
        self.assertIn(f"has {TASKS} tasks, and only the newest 1000 are listed; use --limit all", ran.stderr)
        self.assertEqual([line.split()[:4] for line in self.ok("tasks", "--limit", "3").splitlines()],
                         [line.split()[:4] for line in ran.stdout.splitlines()[:4]])
        self.assertEqual(len(self.ok("tasks", "--limit", "all").splitlines()), 1 + TASKS)
        self.assertEqual(len(json.loads(self.ok("tasks", "--limit", "3", "--json"))["tasks"]), 3)
        self.fails("--limit: '0'", "tasks", "--limit", "0")

    def test_the_whole_state(self) -> None:
        state = self.ok("state", "--json")
        self.assertGreater(len(state), STATE_BYTES_MIN)
        self.assertEqual(sum(len(one["tasks"]) for one in json.loads(state)["frameworks"]), TASKS)
        with subprocess.Popen([MESETA, "events", "--json", "--master", self.masters], stdout=subprocess.PIPE) as events:
            first = events.stdout.readline()
            events.kill()
        self.assertGreater(len(first), STATE_BYTES_MIN)
        self.assertEqual(first.count(b'"status_update_state"'), TASKS)

    def test_an_import_reads_the_state_in_parts(self) -> None:
        first = self.master.page("/state?part=first")
        self.assertIn(sum(len(agent["tasks"]) for agent in first["slaves"]), range(20_000, 21_000))
        self.assertEqual(self.master.page(f"/state?part={first['next_part']}")["slaves"][0]["id"], first["next_part"])
        folder = self.enterContext(tempfile.TemporaryDirectory())
        ran = meseta("scenario", "from", "--master", self.masters, "--out", f"{folder}/cluster.yaml")
        self.assertIn(f"{AGENTS:,} agents, 4 frameworks, {TASKS:,} running tasks", ran.stdout, ran.stderr)
        self.assertNotIn("more than their listed tasks", ran.stderr)

    def test_filters_choose_before_the_limit(self) -> None:
        def tasks(query: str) -> list[tuple[str, str]]:
            return [(one["id"], one["slave_id"]) for one in self.master.page(f"/tasks?{query}")["tasks"]]

        agent = self.master.page("/summary?show=slaves")["slaves"][7]
        newest_first = tasks(f"limit=-1&slave_id={agent['id']}")
        self.assertEqual([place for _, place in newest_first], [agent["id"]] * agent["TASK_RUNNING"])
        self.assertEqual(tasks(f"limit=5&offset=2&order=asc&state=present&slave_id={agent['id']}"), newest_first[::-1][2:7])
        last = str(TASKS // FRAMEWORKS - 1)
        self.assertEqual([name for name, _ in tasks(f"search=RUNN+{last}")], [last] * FRAMEWORKS)
        self.assertEqual([name for name, _ in tasks("service=1234")], ["1234"] * FRAMEWORKS)
        self.assertEqual(tasks("state=ended") + tasks("state=waiting") + tasks("slave_id=none"), [])
        self.assertEqual([one["id"] for one in self.master.page(f"/slaves?agent={agent['hostname'].upper()}")["slaves"]], [agent["id"]])
        self.assertEqual([len(one["tasks"]) for one in self.master.page("/frameworks?task_limit=2")["frameworks"]], [2] * FRAMEWORKS)

    def test_wrong_parameters_are_refused(self) -> None:
        for path in ("/tasks?state=running", "/tasks?search=" + "x" * 257, "/frameworks?task_limit=-1", "/summary?show=all",
                     "/summary?slave_id=a", "/tasks?details=1", "/state?part=2"):
            with self.assertRaises(urllib.error.HTTPError, msg=path) as refusal:
                self.master.page(path)
            self.assertEqual(refusal.exception.code, 400)


class Why(unittest.TestCase):
    def test_a_diagnosis_in_steps_counts_each_agent(self) -> None:
        master = started(self, Served('{name: cards, cluster: [{name: agent, count: 300, resources: "cpus:1;mem:64;gpus:1"}]}'))
        wait_until(lambda: master.page("/metrics/snapshot").get("master/slaves_active") == 300)
        subscribed(self, master, role="eng")
        self.assertIn("GPU_RESOURCES capability, which is required to use all 300 agents", master.run("why", "--role", "eng"))


class Released(unittest.TestCase):
    def compare(self, master: Daemon, release: Release) -> None:
        """The commands of 0.2.0 read the whole state, and later ones read only what they print."""
        launched(self, master, "web", "sleep 600")
        wait_until(lambda: [one["state"] for one in master.page("/tasks")["tasks"]] == ["TASK_RUNNING"])
        agent, = master.page("/slaves")["slaves"]
        meseta("deactivate", agent["hostname"], "--master", f"127.0.0.1:{master.port}").check_returncode()
        for command in (["state"], ["agents"], ["frameworks", "--all"], ["tasks"], ["top", "--once"], ["why", "web"]):
            outputs = [subprocess.check_output([program, *command, "--master", f"127.0.0.1:{master.port}"], text=True)
                       for program in (MESETA, release.program)]
            self.assertEqual(*[re.sub(r"\b\d+m?s\b|\b\d+m\b", "", text).split() for text in outputs])
        Running(self, "events", "--master", f"127.0.0.1:{master.port}").until(" SUBSCRIBED agents=1 frameworks=1 tasks=1\n")

    @for_each_release(having=Has.PRIORITIES)
    def test_tables_are_those_of_the_released_commands(self, release: Release) -> None:
        self.compare(started(self, Daemon("local", "--resources", "cpus:2;mem:1024;cpus(eng):1")), release)

    @for_each_release(having=Has.PRIORITIES)
    def test_commands_work_with_a_released_master(self, release: Release) -> None:
        with unittest.mock.patch("cluster.MESETA", release.program):
            master = started(self, Daemon("local", *RESOURCES))
        self.compare(master, release)


if __name__ == "__main__":
    unittest.main()
