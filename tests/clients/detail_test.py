#!/usr/bin/env python3
"""Tests `detail: placement`, mostly against the full detail. wide_jobs_test.py has parallel jobs."""

import glob
import json
import os
import re
import subprocess
import sys
import termios
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA
from random_scenarios import beyond_chance, disagreements, random_scenario
from simulated import SimulationCase

Fields = dict[str, Any]
LIGHT = "--set", "detail=placement"
HINT = "meseta: hint: this scenario can run faster with --set detail=placement."
# The scenarios that come with Meseta and need the full detail, with a word of the refusal.
REFUSED = {"failover-40k": "crash of a master", "partition": "cut_off", "noisy-neighbour": "costs.receive", "services": "services",
           "shop": "services", "private-network": "services", "moves": "services", "swarm": "", "preemption-swarm": ""}
SMALLER = {"c2m": ["--set", "cluster.agent.count=31", "--set", "frameworks.batch.count=5"],
           "policy-shootout": ["--set", "policy.compare_with=[]"], "gpu-fragmentation": ["--set", "policy.compare_with=[]"]}


def attempt(*arguments: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([MESETA, *arguments], capture_output=True, text=True, check=False)


def batch(**more: object) -> Fields:
    load = {"tasks": 2000, "task": {"resources": "cpus:1;mem:64"}, "duration": "20s"}
    return {"cluster": [{"name": rack, "count": 10, "resources": "cpus:16;mem:4096", "domain": f"eu/{rack}"} for rack in "ab"],
            "frameworks": [{"name": "batch", "batch": load}], **more}


class ShippedScenarios(SimulationCase):
    def test_waits_and_use_agree_with_the_full_detail(self) -> None:
        for path in sorted(glob.glob("scenarios/*.yaml")):
            name = os.path.basename(path).removesuffix(".yaml")
            command = ["run", path, "--json", "--set", "goals=[]", *SMALLER.get(name, [])]
            with self.subTest(name):
                if name in REFUSED:
                    done = attempt(*command, *LIGHT)
                    self.assertEqual(done.returncode, 2)
                    self.assertRegex(done.stderr, f"detail is 'placement', but .*{REFUSED[name]}")
                    continue
                full, light = ([json.loads(self.output(*command, "--seed", str(seed), *detail)) for seed in range(1, 5)]
                               for detail in (("--set", "detail=full"), LIGHT))
                self.assertEqual(disagreements(full, light), [])


class RandomScenarios(SimulationCase):
    def in_both_details(self, number: int, seeds: int) -> list[list[Fields]]:
        return [[self.summary(random_scenario(number), "--seed", str(seed + 1), *detail) for seed in range(seeds)]
                for detail in ((), LIGHT)]

    def test_waits_and_use_agree_with_the_full_detail(self) -> None:
        """Four seeds do not show the whole spread, so a scenario that differs gets more."""
        for number in range(200 if os.environ.get("FULL_SIZE") else 8):
            with self.subTest(number):
                if disagreements(*self.in_both_details(number, 4)):
                    self.assertEqual(beyond_chance(*self.in_both_details(number, 24)), [])

    def test_frameworks_that_share_a_rule_race_as_in_full_detail(self) -> None:
        """An offer can overtake the news of the end that has freed its room. Without that race the median wait is a quarter longer."""
        self.assertEqual(beyond_chance(*self.in_both_details(23, 24)), [])


class Direct(SimulationCase):
    def test_a_task_has_two_events_and_no_acknowledgement(self) -> None:
        full, light = self.summary(batch()), self.summary(batch(), *LIGHT)
        self.assertEqual(light["tasks"], full["tasks"])
        self.assertEqual(light["messages"]["ack"], 0)
        self.assertEqual(light["messages"]["update_forward"], 2 * 2000)
        self.assertLess(light["events"], 3 * 2000)
        self.assertGreater(full["events"], 11 * 2000)

    def test_files_change_no_result(self) -> None:
        for path in "scenarios/quickstart.yaml", "scenarios/lending.yaml", "scenarios/swf.yaml":
            plain, written = (json.loads(self.output("run", path, "--json", "--set", "goals=[]", *LIGHT, *flags))
                              for flags in ((), ("--out", os.path.join(self.folder, os.path.basename(path)))))
            for key in "digest", "events", "tasks", "waiting_ms", "utilization", "messages":
                self.assertEqual(written[key], plain[key], (path, key))

    def test_a_lost_rack_loses_its_tasks_and_returns(self) -> None:
        for lasts in "10s", "3m":
            for checkpoint in False, True:
                scenario = batch(faults=[{"at": "30s", "kind": "lose", "domain": "eu/a", "for": lasts}], duration="10m")
                scenario["frameworks"][0].update(checkpoint=checkpoint, failover_timeout="1h")
                with self.subTest(lasts=lasts, checkpoint=checkpoint):
                    light = self.summary(scenario, *LIGHT)
                    self.assertEqual(light["tasks"]["lost"], 160)
                    self.assertEqual(light["tasks"], self.summary(scenario)["tasks"])

    def test_a_saturated_master_is_as_slow_as_with_acknowledgements(self) -> None:
        scenario = batch()
        scenario["cluster"][0]["count"] = 100
        scenario["frameworks"][0]["batch"].update(tasks=30000, duration="1ms")
        full, light = (self.summary(scenario, *detail)["sim_seconds"] for detail in ((), LIGHT))
        self.assertGreater(full, 1)
        self.assertAlmostEqual(light, full, delta=full / 20)

    def test_preemption_and_cards_are_counted(self) -> None:
        for path, figure in ("scenarios/lending.yaml", "preemptions"), ("scenarios/openb.yaml", "gpu_seconds"):
            full, light = (json.loads(self.output("run", path, "--json", "--set", "goals=[]", *detail))[figure]
                           for detail in (("--set", "detail=full"), LIGHT))
            self.assertGreater(full, 0)
            self.assertAlmostEqual(light, full, delta=full / 10)

    def test_a_history_replays(self) -> None:
        history = os.path.join(self.folder, "h.bin")
        for path in "scenarios/quickstart.yaml", "scenarios/swf.yaml":
            digest = json.loads(self.output("run", path, "--json", "--set", "goals=[]", "--history", history, *LIGHT))["digest"]
            self.assertIn(digest, self.output("replay", history))

    def test_a_part_of_a_history_replays_and_a_torn_one_is_reported(self) -> None:
        history = Path(self.folder, "h.bin")
        events = self.summary(batch(), "--history", str(history), *LIGHT)["events"]
        part = self.output("replay", str(history), "--until", "1000", "--print").splitlines()
        self.assertRegex(part[999], "^1000 .* <- update_forward")
        self.assertNotEqual(part[-1], self.output("replay", str(history), "--until", "1001").splitlines()[-1])
        self.assertEqual(self.output("replay", str(history), "--until", str(events)), self.output("replay", str(history)))
        history.write_bytes(history.read_bytes()[:-5000])
        torn = attempt("replay", str(history))
        self.assertEqual(torn.returncode, 2)
        self.assertRegex(torn.stderr, "torn|missing")


class Refusals(SimulationCase):
    def refusal(self, command: str, scenario: Fields, *flags: str) -> str:
        done = attempt(command, self.write("s.yaml", json.dumps({"name": "s", "detail": "placement", **scenario})), *flags)
        self.assertEqual(done.returncode, 2, done.stderr)
        return done.stderr

    def test_what_needs_agents_is_refused_by_name(self) -> None:
        lose = {"at": "1s", "kind": "lose", "agents": "a"}
        for more, words in [
                ({"faults": [lose, {**lose, "kind": "crash"}]}, "faults[1] is crash,"),
                ({"faults": [{"at": "1s", "kind": "lose", "master": "leader", "for": "1s"}]}, "faults[0] is lose of a master"),
                ({"network": {"session_breaks_per_hour": 1}}, "network.session_breaks_per_hour"),
                ({"costs": {"receive": "1us"}}, "costs.receive"),
                ({"costs": {"inbox_max": 10}}, "costs.inbox_max"),
                ({"policy": {"rate_limits": {"aggregate_default_qps": 10}}}, "policy.rate_limits")]:
            with self.subTest(words):
                self.assertIn("detail is 'placement', but " + words, self.refusal("run", batch(**more)))

    def test_a_limit_for_each_session_changes_nothing_and_warns_if_it_may_be_reached(self) -> None:
        path = self.write("s.yaml", json.dumps({"name": "s", "detail": "placement", **batch()}))
        free, high, low = (attempt("run", path, "--json", "--set", f"costs.inbox_per_session_max={limit}") for limit in (10**8, 10**5, 10))
        self.assertEqual([run.returncode for run in (free, high, low)], [0, 0, 0], low.stderr)
        self.assertEqual(len({json.loads(run.stdout)["digest"] for run in (free, high, low)}), 1)
        self.assertNotIn("inbox_per_session_max", high.stdout)
        self.assertIn("may have reached costs.inbox_per_session_max", low.stdout)

    def test_check_needs_the_full_detail(self) -> None:
        self.assertIn("--set detail=full", self.refusal("check", batch(duration="1m")))


class Hints(SimulationCase):
    def test_plan_and_sweep_suggest_it_only_where_it_is_valid_and_new(self) -> None:
        crash = [{"at": "1s", "kind": "crash", "agents": "a-0000", "for": "1s"}]
        size = ["plan", "size", "--setting", "cluster.a.count", "--goal", "tasks.finished > 0"]
        for command in ["sweep"], size, ["plan", "fit", "--task", "cpus:1"]:
            for more, hints in ({}, 1), ({"detail": "placement"}, 0), ({"faults": crash}, 0):
                scenario = batch(**more)
                scenario["frameworks"][0]["batch"]["tasks"] = 10
                with self.subTest(command=command, more=more):
                    done = attempt(*command, self.write("s.yaml", json.dumps({"name": "s", **scenario})), "--seeds", "1..2")
                    self.assertEqual(done.returncode, 0, done.stderr)
                    self.assertEqual(done.stderr.count(HINT), hints, done.stderr)

    def test_a_long_run_names_both_settings_once_and_they_are_accepted(self) -> None:
        scenario = batch(name="s")
        scenario["cluster"][0]["count"] = 2000
        scenario["frameworks"][0]["batch"].update(tasks=1_000_000, arrivals={"every": "1s"})
        path = self.write("s.yaml", json.dumps(scenario))
        controller, terminal = os.openpty()
        self.addCleanup(os.close, controller)
        termios.tcsetwinsize(terminal, (24, 200))  # The line is longer on a slow machine, and would be cut at 80 columns.
        with subprocess.Popen([MESETA, "run", path, "--json"], stdout=subprocess.PIPE, stderr=terminal,
                              env={**os.environ, "TERM": "xterm"}) as run:
            os.close(terminal)
            shown = ""
            try:
                while shown.partition(HINT)[2].count(" left: ") < 2:
                    shown += os.read(controller, 4096).decode()
            finally:
                run.kill()
            self.assertEqual(run.communicate()[0], b"")
        settings = re.findall(r"hint: .* --set '?([^' ]+?)'?\. This", shown)
        self.assertEqual(settings, ["frameworks.*.offers=on_demand", "detail=placement"])
        self.assertRegex(shown, r"\d+ %, [^:]+ left: .* of 1,000,000")
        done = attempt("sweep", path, "--seeds", "1", "--set", "duration=10s", *(f"--set={one}" for one in settings))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("hint", done.stderr)

    def test_an_import_suggests_it(self) -> None:
        done = attempt("scenario", "from", "scenarios/examples/sacct.txt", "scenarios/examples/sacct-nodes.txt",
                       "--out", os.path.join(self.folder, "c.yaml"))
        self.assertEqual(done.stderr.count(HINT), 1, done.stderr)


if __name__ == "__main__":
    unittest.main()
