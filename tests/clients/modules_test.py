#!/usr/bin/env python3
"""Tests modules and Lua policies in the program: daemons, runs, checks and replays."""

import json
import os
import re
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta, wait_until
from master_client import MasterClient, offer_to, subscribed
from module_case import BUILD, ModuleCase

SCENARIO = """name: two
duration: 2m
cluster: [{name: agent, count: 6, resources: "cpus:4;mem:4096"}]
frameworks:
  - {name: a, count: 3, batch: {tasks: 40, task: {resources: "cpus:1;mem:64"}, duration: {min: 1s, max: 9s}}}
"""
needs_lua = unittest.skipUnless((BUILD / "modules/libmeseta_lua.so").exists() or "CI" in os.environ,
                                "built without Lua")


def manifest(name: str, does: str = "") -> str:
    parameters = [{"key": "does", "value": does}] if does else []
    return json.dumps({"libraries": [{"file": str(BUILD / "tests/sample_modules/libsamples.so"),
                                      "modules": [{"name": name, "parameters": parameters}]}]})


def digest(ran: "subprocess.CompletedProcess[str]") -> str:
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout.split()[-1]


class WithFolder(ModuleCase):
    def setUp(self) -> None:
        super().setUp()
        self.scenario = self.write("two.yaml", SCENARIO)


class Flags(WithFolder):
    def test_modules_come_from_a_text_a_file_or_a_folder(self) -> None:
        file = self.write("list/b.json", manifest("sample"))
        self.write("list/a", "\ufeff" + manifest("greeter"))
        self.write("list/.b.json.swp", "not JSON")
        for value in (manifest("sample"), file, "file://" + file):
            self.assertRegex(meseta("module", "--modules", value).stdout, r"\nsample +allocator +[\d.]+ +Tests")
        listed = meseta("module", "--modules_dir", str(self.folder / "list")).stdout
        self.assertEqual(re.findall(r"^\w+", listed, re.MULTILINE), ["NAME", "greeter", "sample"])

    def test_errors_name_their_place(self) -> None:
        file = self.write("list/b.json", '{"libraries":\n [{"fil": "x"}]}')
        self.refused(f"--modules-dir: {file}:2:11: unknown field 'fil'", "module", "--modules-dir", str(self.folder / "list"))
        self.refused("No such file or directory", "module", "--modules-dir", str(self.folder / "none"))
        self.refused("cannot be combined", "module", "--modules", file, "--modules-dir", str(self.folder))
        self.refused("there is no allocator 'sample'", "run", self.scenario, "--set", "policy.allocator=sample")

    def test_a_new_module_needs_a_kind_and_a_free_name(self) -> None:
        self.refused("missing KIND NAME", "module", "new", "allocator")
        self.refused("expected allocator, anonymous, authenticator, ", "module", "new", "sorter", "a")
        self.refused("expected letters, digits", "module", "new", "allocator", "../a")
        self.refused("'docs' already exists", "module", "new", "allocator", "docs")


class Simulations(WithFolder):
    def with_sample(self, command: str, does: str, *flags: str) -> "subprocess.CompletedProcess[str]":
        return meseta(command, self.scenario, "--set", "policy.allocator=sample", "--modules", manifest("sample", does), *flags)

    def test_a_module_runs_and_replays(self) -> None:
        history = str(self.folder / "history")
        expected = digest(meseta("run", self.scenario))
        self.assertEqual(digest(self.with_sample("run", "", "--history", history)), expected)
        self.assertEqual(digest(meseta("replay", history, "--modules", manifest("sample"))), expected)
        self.refused("unknown allocation policy 'sample'", "replay", history)

    def test_check_finds_a_module_that_is_not_deterministic(self) -> None:
        flags = ("--seeds", "1..3", "--faults", "none", "--fail-fast", "--out", str(self.folder))
        self.assertEqual(self.with_sample("check", "", *flags).returncode, 0)
        ran = self.with_sample("check", "read a clock", *flags)
        self.assertEqual(ran.returncode, 3, ran.stdout)
        self.assertIn("digest", ran.stdout)
        self.assertIn("--modules '{", ran.stdout)

    @needs_lua
    def test_a_script_with_an_error_is_a_warning_in_a_run_and_a_failure_in_a_check(self) -> None:
        script = self.write("bad.lua", "function rank_client(client)\n  return client.size + 1\nend")
        scenario = self.write("bad.yaml", SCENARIO + "policy: {allocator: bad.lua}")
        ran = meseta("run", scenario)
        self.assertEqual(digest(ran), digest(meseta("run", self.scenario)))
        self.assertIn(f"Warning: the allocation policy failed: {script}:2: attempt to", ran.stdout)
        compared = meseta("run", scenario, "--set", "policy.compare_with=[drf]").stdout
        self.assertRegex(compared, r"(?s)bad.lua \(!\) +drf\n.*\n\(!\) bad.lua: the allocation policy failed")
        ran = meseta("check", scenario, "--seeds", "1", "--faults", "none", "--out", str(self.folder / "found"))
        self.assertEqual(ran.returncode, 3)
        again = meseta("check", str(self.folder / "found/two-1.yaml"), "--seeds", "1", "--faults", "none", "--fail-fast")
        self.assertIn(f"the allocation policy failed: {script}:2:", again.stdout)

    @needs_lua
    def test_the_shootout_has_each_policy_and_only_drf_twice(self) -> None:
        ran = meseta("run", "scenarios/policy-shootout.yaml", "--json")
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        runs = {os.path.basename(run["allocator"]): run["summary"] for run in json.loads(ran.stdout)["runs"]}
        others = {"spare_long_runs.lua", "fgd.lua"}  # One ranks only victims, and one expects the tasks of openb.
        self.assertEqual(set(runs), {"drf", "random", *os.listdir("libs/modules/policies")} - others)
        self.assertEqual(runs["drf.lua"]["digest"], runs["drf"]["digest"])
        self.assertEqual(len({run["digest"] for run in runs.values()}), len(runs) - 1)
        self.assertEqual(min(runs, key=lambda name: runs[name]["gpu_fragmentation"]), "gpu_packing.lua")

    def test_a_comparison_has_the_worst_status_and_no_single_history(self) -> None:
        scenario = self.write("both.yaml", SCENARIO + "policy: {compare_with: [random]}\ngoals: [tasks.finished == 0]")
        ran = meseta("run", scenario)
        self.assertEqual(ran.returncode, 1)
        self.assertRegex(ran.stdout, r"tasks.finished == 0 +MISSED: 120 +MISSED: 120\n")
        self.refused("--history: the scenario compares several policies", "run", scenario, "--history", str(self.folder / "history"))


class Daemons(WithFolder):
    def test_one_does_not_start_with_a_broken_module(self) -> None:
        master = ("master", "--port", "0", "--work-dir", str(self.folder / "master"))
        for does, message in {"crash": "meseta: module 'sample' crashed in create() (Segmentation fault)",
                              "return null": "--allocation-policy: module 'sample': create() returned null"}.items():
            self.refused(message, *master, "--allocation-policy", "sample", "--modules", manifest("sample", does))
        self.refused("module 'greeter': the greeter takes no parameters", *master, "--modules", manifest("greeter", "x"))

    def test_an_anonymous_module_lives_as_long_as_its_daemon(self) -> None:
        daemon = self.logging("--modules", manifest("greeter"))
        self.assertEqual(self.log(), "greeter started\n")
        daemon.page("/flags")
        daemon.stop()
        self.assertEqual(self.log(), "greeter started\ngreeter stopped\n")

    @needs_lua
    def test_a_script_decides_until_it_fails(self) -> None:
        script = self.write("few.lua", "function admits(client)\n  assert(client.role ~= 'odd')\n  return false\nend")
        cluster = self.logging("--allocation-policy", script)
        api = MasterClient(cluster)
        api.agent_id()
        framework = subscribed(self, cluster, role="eng")
        wait_until(lambda: api.page("/why?role=eng")["reason"] == "allocation_policy")
        self.assertIn("the allocation policy does not allow it to use the only agent", api.page("/why?role=eng")["sentence"])
        subscribed(self, cluster, role="odd")
        offer_to(framework)
        self.assertRegex(self.log(), rf'error policy_failed policy=\S*few.lua"? why="{script}:2: assertion failed!"\n')


if __name__ == "__main__":
    unittest.main()
