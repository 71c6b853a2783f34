#!/usr/bin/env python3
"""Tests runs of lists of tasks that name their agents, and the names of agents."""

import csv
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from import_case import ImportTest

SCENARIO = """name: pinned
duration: 2m
cluster:
  - {name: rack, count: 3, resources: "cpus:4;mem:4096;gpus:2", names: [a, b, c]}
traces: [{format: tasks, jobs: tasks.csv}]
frameworks:
  - {name: one, role: one, trace: {select: {framework: one}}}
  - {name: two, role: two, trace: {select: {framework: two}}}
"""


class RunTest(ImportTest):
    warnings = ""

    def places(self, *settings: str) -> dict[str, tuple[str, float]]:
        """The agent and the time of the start of each task that has started."""
        flags = [word for setting in settings for word in ("--set", setting)]
        ran = self.meseta("run", "cluster.yaml", "--out", "out", *flags)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.warnings = ran.stderr
        return {row["job_id"]: (row["metadata"].split("agent=")[1].split(";")[0], float(row["starting_time"]))
                for row in csv.DictReader(self.read("out/jobs.csv").splitlines()) if "agent=" in row["metadata"]}

    def hosts(self, *settings: str) -> dict[str, str]:
        return {name: place[0] for name, place in self.places(*settings).items()}

    def listed(self, *rows: str) -> None:
        self.write("cluster.yaml", SCENARIO)
        self.write("tasks.csv", "name,framework,agent,cpus,mem,cards,card_milli,submit\n" +
                   "".join(row + "," * (7 - row.count(",")) + "\n" for row in rows))


class Pinned(RunTest):
    def test_each_task_of_the_example_starts_on_its_agent(self) -> None:
        self.imported(self.example("cluster-state.json"))
        rows = list(csv.DictReader(self.read("cluster-tasks.csv").splitlines()))
        for settings in ((), ("frameworks.*.offers=on_demand", "seed=2"), ("frameworks.*.tasks_per_accept_max=2",)):
            places = self.places(*settings)
            self.assertEqual({name: place[0] for name, place in places.items()}, {row["name"]: row["agent"] for row in rows})
            self.assertLess(max(place[1] for place in places.values()), 1)
        self.assertEqual(self.meseta("replay", "out/history.bin").returncode, 0)

    def test_waiting_tasks_get_only_what_is_left(self) -> None:
        self.listed(*(f"w{i},one,,2,1" for i in range(6)), "pa,two,a,4,1", "pb,two,b,2,1", "pc,two,c,3,1")
        for offers in ("all", "on_demand"):
            for seed in range(3):
                self.assertEqual(self.hosts(f"seed={seed}", f"frameworks.one.offers={offers}"),
                                 {"pa": "a", "pb": "b", "pc": "c", "w0": "b"})

    def test_a_service_waits_for_pinned_tasks_too(self) -> None:
        self.listed("pa,one,a,4,1", "pb,two,b,4,1")
        self.write("cluster.yaml", SCENARIO + '  - {name: web, service: {instances: 3, task: {resources: "cpus:4"}}}\n')
        self.assertEqual(self.hosts(), {"pa": "a", "pb": "b", "0": "c"})

    def test_whole_cards_and_parts_of_cards(self) -> None:
        self.listed("x,one,c,1,1,1,600", "y,one,c,1,1,1,600", "z,two,c,1,1,1,400", "u,two,b,1,1,1", "v,two,b,1,1,1")
        self.assertEqual(self.hosts(), {"x": "c", "y": "c", "z": "c", "u": "b", "v": "b"})

    def test_a_task_that_cannot_start_on_its_agent_waits_with_a_warning(self) -> None:
        self.listed("first,one,a,3,1", "second,two,a,3,1", "third,two,c,1,1", "late,two,a,1,1,,,30")
        places = self.places("cluster.rack.count=2")
        self.assertEqual((places["first"][0], places["second"][0], len(places)), ("a", "b", 4))
        self.assertLess(max(places["second"][1], places["third"][1]), 3)
        for warning in ("lacks free capacity: 1, such as 'second' on 'a'", "no such agent: 1", "submitted after the start: 1"):
            self.assertIn(warning, " ".join(self.warnings.split()))

    def test_an_agent_that_is_never_offered_is_given_up(self) -> None:
        self.listed("x,one,a,1,1", "y,one,a,1,1", "z,two,c,4,1")
        places = self.places("policy.whitelist=[b, c]")
        self.assertEqual({name: place[0] for name, place in places.items()}, {"x": "b", "y": "b", "z": "c"})
        self.assertTrue(10 <= places["x"][1] < 12, places)

    def test_tasks_are_asked_for_one_by_one_if_offers_are_small(self) -> None:
        self.listed("x,one,c,2,1", "y,one,c,2,1", "z,two,b,1,1")
        self.assertEqual(self.hosts("policy.max_offer=cpus:2"), {"x": "c", "y": "c", "z": "b"})

    def test_a_framework_that_is_down_does_not_hold_up_the_others_for_ever(self) -> None:
        self.listed("x,one,c,4,1", "w,two,,1,1")
        places = self.places("faults=[{at: 1ms, kind: crash, framework: one}]")
        self.assertEqual(list(places), ["w"])
        self.assertTrue(30 <= places["w"][1] < 32, places)

    def test_only_the_first_attempt_is_pinned(self) -> None:
        self.listed("x,one,c,4,1", "y,two,a,4,1")
        self.assertEqual(self.hosts("faults=[{at: 10s, kind: lose, agents: c}]"), {"x": "c", "y": "a", "x~1": "b"})

    def test_more_agents_than_one_demand_can_name(self) -> None:
        hosts = {f"t{i}": f"rack-{i + 3:04}" for i in range(1100)}
        self.listed("other,two,a,1,1", *(f"{name},one,{host},1,1" for name, host in hosts.items()))
        self.assertEqual(self.hosts("cluster.rack.count=1200"), {"other": "a", **hosts})


class Inputs(RunTest):
    def error(self, *settings: str) -> str:
        ran = self.meseta("run", "cluster.yaml", *(word for setting in settings for word in ("--set", setting)))
        self.assertEqual(ran.returncode, 2, ran.stdout)
        return ran.stderr

    def test_agents_keep_their_names_when_the_count_changes(self) -> None:
        self.listed(*(f"t{i},{'one' if i else 'two'},,4,1" for i in range(5)))
        self.assertEqual(set(self.hosts("cluster.rack.count=2").values()), {"a", "b"})
        self.assertEqual(set(self.hosts("cluster.rack.count=4").values()), {"a", "b", "c", "rack-0003"})
        self.hosts("cluster.rack.count=4", "faults=[{at: 1s, kind: crash, agents: rack-0003}]")
        for count, name in ((2, "c"), (4, "rack-0000")):
            self.assertIn(f"no agents match '{name}'",
                          self.error(f"cluster.rack.count={count}", f"faults=[{{at: 1s, kind: crash, agents: {name}}}]"))
        self.assertIn("two agents have the name 'a'", self.error("cluster.rack.names=[a, b, a]"))
        self.assertIn("two agents have the name 'rack-0002'", self.error("cluster.rack.names=[rack-0002]"))

    def test_the_bounds_of_the_columns(self) -> None:
        self.write("cluster.yaml", SCENARIO)
        for column, largest in (("cpus", 100_000), ("mem", 10**9), ("disk", 10**9), ("cards", 1024), ("card_milli", 1000),
                                ("submit", 315_360_000), ("duration", 315_360_000), ("estimate", 315_360_000), ("tasks", 10**6)):
            for value in (largest, largest + 1):
                row = {"cpus": 1, "mem": 1, "cards": 1, "submit": 999, column: value}
                fields = ",".join(map(str, row.values()))
                self.write("tasks.csv", f"name,framework,{','.join(row)}\nx,one,{fields}\ny,two,{fields}\n")
                if value == largest:
                    self.summary()
                else:
                    self.assertRegex(self.error(), rf"tasks.csv:2:\d+: {column} is '{value}'; expected .* to {largest}")


if __name__ == "__main__":
    unittest.main()
