#!/usr/bin/env python3
"""Compares `meseta plan` with the recorded answers of a real kube-scheduler."""

import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "kubernetes"))

import recordings
from objects import Json
from planner import Planner

UNSEEN = "no real scheduler has confirmed this answer; if it is right, run `tests/kubernetes/check.py 40 --record`"


class Recorded(unittest.TestCase):
    def test_the_answers_are_those_of_the_real_scheduler(self) -> None:
        records = recordings.read()
        self.assertGreaterEqual(len(records), 40)
        for record in records:
            with self.subTest(seed=record["seed"]), tempfile.TemporaryDirectory() as folder:
                planner = Planner(Path(folder), record["dump"])
                for real in record["fit"]:
                    self.check_fit(planner.fit(real["pod"]), real)
                for real in record["drain"]:
                    answer = planner.drain(real["nodes"])
                    self.assertIn(answer["safe"], (real["drained"], real["accepted"]), UNSEEN)
                    self.assertTrue(real["drained"] or not answer["certain"], real["nodes"])
                for real in record["shrink"]:
                    self.assertEqual(len(planner.shrink()["steps"]), real["accepted"], UNSEEN)

    def check_fit(self, answer: Json, real: Json) -> None:
        count, copies = answer["fit_now"]["max"], Counter[str](real["copies"])
        self.assertIn(count, (copies.total(), real["accepted"]), UNSEEN)
        self.assertTrue(count == copies.total() or answer["order_decides"])
        if not real["order_decides"]:
            self.assertEqual(Counter(each["to"] for each in answer["placements"] for _ in range(each["count"])), copies)


class Benchmark(unittest.TestCase):
    def test_it_answers_each_question(self) -> None:
        out = subprocess.check_output([sys.executable, "bench/planning/kubernetes.py", "--tiny"], text=True)
        self.assertRegex(out, r"(?s)60 agents, .* 1,?800 running tasks.*import, fit.*import, drain.*import, shrink .* can go")


if __name__ == "__main__":
    unittest.main()
