#!/usr/bin/env python3
"""Tests that each result repeats what its scenario lacks of the real cluster."""

import json
import os
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta
from report_runs import page_of

CLUSTER = """name: cluster
duration: 1m
cluster: [{name: node, count: 2, resources: "cpus:4;mem:4096"}]
traces: [{format: tasks, jobs: tasks.csv}]
frameworks: [{name: pods, trace: {}}]
goals: [tasks.pending == 0]
"""
PORTS = {"what": "ports are unknown", "tasks": 3, "agents": 1, "errs": "optimistic"}
FIT = ["plan", "fit", "--task=cpus:1;mem:1"]


class Doubts(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "tasks.csv").write_text("name,cpus,mem,agent\nweb,1,64,node-0000\n")

    def output(self, head: str, *command: str | Path) -> str:
        (self.folder / "cluster.yaml").write_text(head + "\n" + CLUSTER)
        ran = meseta(*command, self.folder / "cluster.yaml")
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return ran.stdout

    def test_each_command_repeats_the_losses_in_text_json_and_page(self) -> None:
        head = f"losses: [{json.dumps(PORTS)}]"
        doubts = ["This may be too optimistic: the real cluster may have less free capacity.", "ports are unknown (3 tasks, 1 agent)"]
        for command in (FIT, ["plan", "drain", "--agents=node-0001"], ["plan", "compact"],
                        ["plan", "size", "--setting=cluster.node.count", "--seeds=1..2"],
                        ["plan", "shrink"], ["plan", "buy", "--set=cluster.node.price=1/h"],
                        ["run"], ["run", "--set=policy.compare_with=[random]"], ["sweep", "--seeds=1"]):
            with self.subTest(command):
                text = self.output(head, *command, "--out", self.folder / "out")
                self.assertIn("\n  - ".join(doubts), text)
                page = page_of(self.folder / "out")
                self.assertEqual(page["doubts"], doubts)
                self.assertNotIn("whatever", json.dumps(page))
                if "compare_with" not in command[-1]:
                    self.assertIn("so this may be too optimistic.", page["answer"])
                self.assertNotIn("Exact", text + json.dumps(page))
                answer = json.loads(self.output(head, *command, "--json"))
                answer = answer["runs"][1]["summary"] if "compare_with" in command[-1] else answer
                self.assertEqual((answer["errs"], answer["losses"], answer.get("exact", False)), ("optimistic", [PORTS], False))

    def test_a_drain_is_certain_only_if_no_loss_can_take_room(self) -> None:
        for errs in ("optimistic", "either", "pessimistic"):
            answer = json.loads(self.output(f"losses: [{{what: a, errs: {errs}}}]", "plan", "drain", "--agents=node-0000", "--json"))
            self.assertEqual((answer["safe"], answer["certain"]), (True, errs == "pessimistic"))

    def test_without_losses_an_answer_is_exact(self) -> None:
        answer = json.loads(self.output("", *FIT, "--json"))
        self.assertEqual((answer["certainty"][:5], answer["exact"], answer["errs"], answer["losses"]), ("Exact", True, None, []))

    def test_opposite_losses_can_make_an_answer_wrong_in_either_direction(self) -> None:
        self.assertIn("too pessimistic: the real cluster may have more free capacity.\n  - b\n",
                      self.output("losses: [{what: b, errs: pessimistic}]", *FIT))
        self.assertIn("more or less free capacity.\n  - a (too optimistic)\n  - b (too pessimistic)\n",
                      self.output("losses: [{what: a, errs: optimistic}, {what: b, errs: pessimistic}]", *FIT))

    def test_a_file_of_an_earlier_import_is_not_exact(self) -> None:
        comment = "# Written by `meseta scenario from`."
        text = self.output(comment, *FIT)
        self.assertIn("import it again (1 task, 2 agents)", text)
        self.assertNotIn("Exact", text)
        self.assertIn("Exact", self.output(comment + "\nimported_from: mesos", *FIT))


if __name__ == "__main__":
    unittest.main()
