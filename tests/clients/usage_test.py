#!/usr/bin/env python3
"""Tests the record of usage that real masters write, and `meseta usage`."""

import contextlib
import csv
import json
import os
import signal
import sys
import time
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

import disk
from cluster import RESOURCES, Cluster, Daemon, launched, leads, run_task, started, wait_until
from framework import Framework, scalar
from import_case import Json
from usage_case import UsageTest, agent, at, end, mark, on_demand, task


class Sums(UsageTest):
    def test_tasks_are_summed_by_role_and_principal_within_the_window(self) -> None:
        self.file(0, 10, task("a", 1, wanted=at(0.5)), task("b", 2), end("a", 3), end("b", 6),
                  task("c", 8, role="ml", principal="=bo", resources={"gpus": 0.5, "fpga": 1}))
        sums = self.answer("usage", ".")
        self.assertTrue(sums["complete"])
        self.assertEqual(sums["groups"][0], {
            "role": "eng", "principal": "ann", "tasks": 2, "started": 2, "waits_known": 1, "wait_mean_seconds": 1800,
            "ends_unknown": 0, "with_executor": 0,
            "cpus_hours": 12, "mem_gb_hours": 3, "disk_gb_hours": 0, "gpus_hours": 0, "fpga_hours": 0})
        row = list(csv.DictReader(self.output("usage", ".", "--csv").splitlines()))[1]
        self.assertEqual([row[key] for key in ("principal", "gpus_hours", "wait_mean_seconds", "gap_seconds")], ["'=bo", "1", "", "0"])
        self.assertRegex(self.output("usage", ".", "--by", "framework"), r"batch +3 +12 +3 +1 +2 +1 +30")
        part = self.answer("usage", ".", "--from", "2030-01-01T03:00:00+01:00", "--to", "2030-01-01T04:00:00Z")["total"]
        self.assertEqual((part["tasks"], part["started"], part["cpus_hours"]), (2, 1, 6))

    def test_a_task_counts_once_in_any_order_of_files_and_an_id_can_be_used_again(self) -> None:
        files = [self.file(0, 2, task("a", 1)), self.file(2, 3, task("a", 1)), self.file(4, 5, task("a", 1.1, found=True)),
                 self.file(5, 10, task("a", 1.1, found=True), end("a", 6, "TASK_UNREACHABLE"), task("a", 7, found=True),
                           end("a", 8), task("a", 9))]
        for paths in (files, files[::-1] + files, [self.write("all", "".join(map(self.read, files)))]):
            sums = self.answer("usage", *paths)
            self.assertEqual((sums["total"]["tasks"], sums["total"]["cpus_hours"], sums["ends_unknown"]), (2, 16, 0))
            self.assertEqual(sums["gaps"], [{"from": "2030-01-01T03:00:00Z", "seconds": 3600, "why": "unrecorded", "events_lost": None}])
        self.assertEqual(self.answer("usage", files[1])["total"]["cpus_hours"], 2)

    def test_each_form_tells_of_a_gap_which_the_late_mark_of_a_hung_leader_does_not_hide(self) -> None:
        self.file(0, 5, task("a", 1), mark(2))
        self.file(4, 6)
        sums = self.answer("usage", ".")
        self.assertEqual((sums["complete"], sums["ends_unknown"], sums["total"]["cpus_hours"]), (False, 1, 2))
        self.assertRegex(self.output("usage", "."), "(?s)too low.*1 gap.*The end time of 1 task is unknown")
        self.assertIn(",7200,", self.output("usage", ".", "--csv"))
        self.assertIn(",86400,", self.output("usage", ".", "--csv", "--from", "2029-12-31", "--to", "2030-01-01"))

    def test_a_task_counts_once_if_the_clock_of_a_new_leader_is_behind(self) -> None:
        self.file(0, 4, task("a", 1), task("b", 1))
        self.file(4, 4.1, task("a", 1), task("b", 1))
        self.file(3.9, 6, task("a", 1.1, found=True), task("b", 1.1, found=True), end("b", 5))
        self.file(6, 7, task("a", 1.1, found=True))
        total = self.answer("usage", ".")["total"]
        self.assertEqual((total["tasks"], total["cpus_hours"]), (2, 20))

    def test_the_time_in_which_a_machine_was_off_does_not_count(self) -> None:
        self.file(0, 2, task("a", 1), task("b", 1), task("c", 1), task("d", 1))
        self.file(50, 60, agent(start=50), end("a", 50, "TASK_GONE"), end("b", 3), task("c", 1.1, found=True),
                  task("d", 1.1, found=True), end("c", 50.001, "TASK_GONE"), end("d", 51, "TASK_GONE"))
        sums = self.answer("usage", ".")
        self.assertEqual((sums["total"]["cpus_hours"], sums["ends_unknown"]), (2 + 4 + 2 + 100, 2))

    def test_each_form_tells_of_unreachable_tasks_and_executors(self) -> None:
        self.file(0, 9, task("a", 1), end("a", 2, "TASK_UNREACHABLE"), task("b", 3, executor=True))
        self.assertFalse(self.answer("usage", ".")["complete"])
        (row,) = csv.DictReader(self.output("usage", ".", "--csv").splitlines())
        self.assertEqual((row["ends_unknown"], row["with_executor"]), ("1", "1"))
        self.assertRegex(self.output("usage", "."), "(?s)too low.\nThe end time of 1 task is unknown.*executor resources of 1 task")

    def test_only_the_last_line_can_be_cut_off(self) -> None:
        text = self.read(self.file(0, 2, task("a", 1), {"type": "of a later release"}))
        for tail in ('{"type": "ta', "\0\0\0"):
            self.assertEqual(self.answer("usage", self.write("cut", text + tail))["total"]["tasks"], 1)
        self.is_refused("cut:5:", "usage", self.write("cut", text + '{"type": "ta\n' + text))

    def test_bad_input_is_refused(self) -> None:
        self.is_refused(r"folder without usage-\*\.jsonl files", "usage", ".")
        good = self.file(0, 1)
        self.is_refused("unknown content", "usage", self.write("other", "{}"))
        self.is_refused("version is '2'.*later release", "usage", self.file(1, 2, version=2))
        self.is_refused("a different cluster", "usage", good, self.file(1, 2, cluster="d"))
        self.is_refused("cpus", "usage", self.file(1, 2, task("a", 1, resources={"cpus": -1})))
        self.is_refused("--by", "usage", good, "--by", "role,role")
        self.is_refused("--from", "usage", good, "--from", "01/02/2030")
        self.is_refused("is empty", "usage", good, "--from", "2031-01-01")
        self.is_refused("one of them", "usage", good, "--json", "--csv")
        self.is_refused("--usage-dir: cannot write", "master", "--work-dir", "work", "--port", "0", "--usage-dir", good)


class Masters(UsageTest):
    def lines(self, kind: str, folder: str = "") -> list[Json]:
        texts = []
        for file in sorted(Path(folder or self.folder).rglob("usage-*.jsonl")):
            with contextlib.suppress(FileNotFoundError):
                texts += file.read_text().split("\n")[:-1]
        return [json.loads(text) for text in texts if text.startswith(f'{{"type": "{kind}",')]

    def asker(self, cluster: Daemon, **info: Any) -> Framework:
        framework = on_demand(cluster, "eng", failover_timeout=600, **info)
        self.addCleanup(framework.disconnect)
        return framework

    @staticmethod
    def ask(framework: Framework, count: int, *others: Json) -> None:
        shape = {"name": "all", "count": count, "resources": [scalar("cpus", 4), scalar("mem", 32)]}
        framework.call("REQUEST", request={"demand": {"shapes": [{**shape, **other} for other in (*others, {})]}})

    @staticmethod
    def launch(framework: Framework, name: str) -> None:
        for event in framework.events():
            if "update" in event:
                framework.acknowledge(event["update"]["status"])
            if "offers" in event:
                return framework.launch(event["offers"]["offers"][0], name, "true", cpus=4)

    def test_a_wait_is_recorded_only_where_the_master_knows_it_and_no_command_is(self) -> None:
        cluster = started(self, Cluster("--usage-dir", self.folder))
        framework = self.asker(cluster, principal="ann")
        nowhere = {"name": "nowhere", "count": 1, "constraints": {"groups": [
            {"attribute_constraints": [{"selector": {"attribute_name": "none"}, "predicate": {"exists": {}}}]}]}}
        self.ask(framework, 0, nowhere)
        run_task(cluster, "plain", "true swordfish")
        self.ask(framework, 2, nowhere)
        time.sleep(0.01)
        self.ask(framework, 3, nowhere)
        framework.call("REVIVE")
        for name in "abc":
            self.launch(framework, name)
        wait_until(lambda: len(self.lines("task_end")) == 4)
        self.assertEqual(self.lines("mark")[-1]["waiting"], 1)
        again = self.asker(cluster, principal="ann", id=framework.info["id"])
        self.ask(again, 1)
        again.call("REVIVE")
        self.launch(again, "d")
        again.call("SUPPRESS")
        again.call("REQUEST", request={"demand": {}})
        self.ask(again, 1)
        again.call("REVIVE")
        self.launch(again, "e")
        wait_until(lambda: len(self.lines("task_end")) == 6)
        cluster.stop()
        plain, a, b, c, d, e = self.lines("task")
        self.assertEqual(("wanted" in plain, "wanted" in d, "wanted" in e), (False, False, False))
        self.assertTrue(plain["start"] < a["wanted"] == b["wanted"] < c["wanted"] <= a["start"] < b["start"], (a, b, c))
        sums = self.answer("usage", ".")
        self.assertEqual([(one["role"], one["principal"], one["tasks"], one["waits_known"]) for one in sums["groups"]],
                         [("*", "", 1, 0), ("eng", "ann", 5, 3)])
        self.assertTrue(sums["complete"])
        (file,) = Path(self.folder).iterdir()
        self.assertNotIn("swordfish", file.read_text())
        self.assertEqual(file.stat().st_mode & 0o027, 0)

    def test_the_record_is_bounded_and_keeps_a_task_whose_start_was_removed(self) -> None:
        self.write("notes.txt", "mine")
        cluster = started(self, Cluster("--usage-dir", self.folder, "--usage-max-size", "16KB"))
        launched(self, cluster, "long", "sleep 600", role="web")
        wait_until(lambda: self.lines("task"))
        first = max(Path(self.folder).glob("usage-*"))
        wait_until(lambda: run_task(cluster, "x" * 200) and not first.exists(), patience=200)
        cluster.stop()
        self.assertLessEqual(sum(file.stat().st_size for file in Path(self.folder).glob("usage-*")), 16384)
        sums = self.answer("usage", ".")
        self.assertEqual((sums["complete"], sums["groups"][1]["tasks"], self.read("notes.txt")), (True, 1, "mine"))

    def test_a_task_that_outlives_its_master_counts_once(self) -> None:
        first = started(self, Daemon("master", "--standby", "--usage-dir", f"{self.folder}/1"))
        wait_until(lambda: leads(first))
        second = started(self, Daemon("master", "--standby", "--usage-dir", f"{self.folder}/2", beside=first))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{first.port},127.0.0.1:{second.port}", *RESOURCES))
        launched(self, first, "long", f"until test -e {self.folder}/end; do sleep 0.1; done")
        wait_until(lambda: self.lines("task"))
        first.stop(signal.SIGKILL)
        wait_until(lambda: len(self.lines("task")) == 2)
        self.write("end", "")
        wait_until(lambda: self.lines("task_end"))
        second.stop()
        sums = self.answer("usage", "2", "1")
        self.assertEqual((sums["total"]["tasks"], sums["ends_unknown"], [gap["why"] for gap in sums["gaps"]]), (1, 0, ["unrecorded"]))
        ran = self.lines("task_end")[0]["at"] - self.lines("task")[0]["start"]
        self.assertAlmostEqual(sums["total"]["cpus_hours"], ran * 0.1 / 3600, delta=1e-6)

    def unreachable_task(self) -> tuple[Daemon, Daemon]:
        """Its master, and its agent, which is paused. The task ends when there is a file `end`."""
        master = started(self, Daemon("master", "--usage-dir", self.folder))
        wait_until(lambda: leads(master))
        node = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        launched(self, master, "long", f"while test -d {self.folder} -a ! -e {self.folder}/end; do sleep 0.1; done",
                 checkpoint=True, capabilities=[{"type": "PARTITION_AWARE"}])
        master.stop()
        master.command += ["--agent-ping-timeout", "1secs", "--max-agent-ping-timeouts", "2"]
        master.start()
        wait_until(lambda: len(self.lines("task")) >= 2)
        node.process.send_signal(signal.SIGSTOP)
        self.addCleanup(node.process.send_signal, signal.SIGCONT)
        wait_until(lambda: self.lines("task_end"))
        return master, node

    def test_a_task_that_ends_while_it_is_unreachable_does_not_count_until_its_agent_returns(self) -> None:
        master, node = self.unreachable_task()
        master.stop()
        node.process.send_signal(signal.SIGCONT)
        self.write("end", "")
        wait_until(lambda: "TASK_FINISHED" in json.dumps(node.page("/state")))
        del master.command[-4:]
        master.start()
        wait_until(lambda: self.lines("task_end")[-1]["state"] == "TASK_FINISHED")
        self.assertLess(self.lines("task_end")[-1]["at"], self.lines("meseta-usage")[-1]["at"])

    def test_a_full_queue_is_a_gap_after_which_running_tasks_are_known_again(self) -> None:
        cluster = started(self, Cluster("--usage-dir", self.folder, "--usage-max-queue", "1"))
        wait_until(lambda: self.lines("agent"))
        framework = self.asker(cluster)
        framework.call("REVIVE")
        (offer,) = framework.next("OFFERS")["offers"]["offers"]
        tasks = [{"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"], "command": {"value": "sleep 600"},
                  "resources": [scalar("cpus", 1), scalar("mem", 32)]} for name in "abc"]
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH", "launch": {"task_infos": tasks}}]})
        wait_until(lambda: len(self.lines("task")) == 4)
        sums = self.answer("usage", ".")
        self.assertEqual((sums["total"]["tasks"], [(gap["why"], gap["events_lost"]) for gap in sums["gaps"]]), (3, [("queue", 2)]))

    def test_a_full_disk_is_a_gap_at_once_and_stops_no_task(self) -> None:
        disk.alone()
        small = disk.Disk(1)
        self.addCleanup(small.close)
        log = self.enterContext(open(f"{self.folder}/log", "w", encoding="utf-8"))
        cluster = started(self, Daemon("local", *RESOURCES, "--usage-dir", small.folder, log=log))
        wait_until(lambda: self.lines("agent", small.folder))
        small.fill()
        ran = 0
        while "usage_not_written" not in self.read("log"):
            self.assertEqual(run_task(cluster, "x" * 200).returncode, 0)
            ran += 1
            self.assertLess(ran, 500)
        self.assertIn("the master could not write", self.output("usage", small.folder))
        small.make_room()
        wait_until(lambda: len(self.lines("meseta-usage", small.folder)) == 2)
        run_task(cluster, "later")
        cluster.stop()
        (gap,) = self.answer("usage", small.folder)["gaps"]
        events = self.lines("task", small.folder) + self.lines("task_end", small.folder)
        self.assertEqual((gap["why"], gap["events_lost"] + len(events), events[-1]["task"]), ("disk", 2 * ran + 2, "later"))


if __name__ == "__main__":
    unittest.main()
