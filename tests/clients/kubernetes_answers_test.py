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
from forecast import Score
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
                    self.assertIn(answer["best_packing"]["unplaced"] == 0, (real["drained"], real["accepted"]), UNSEEN)
                    self.assertTrue(real["drained"] or not answer["certain"], real["nodes"])
                for real in record["shrink"]:
                    answer = planner.shrink()
                    self.assertEqual(answer["present"] - answer["best_packing"]["remaining"], real["accepted"], UNSEEN)

    def check_fit(self, answer: Json, real: Json) -> None:
        count, copies = answer["fit_now"]["max"], Counter[str](real["copies"])
        self.assertTrue(answer["fit_now"]["min"] <= copies.total() <= count, answer["answer"])
        self.assertGreaterEqual(answer["best_packing"]["fit_now"], real["accepted"])
        self.assertTrue(count == copies.total() or answer["order_decides"])
        if not real["order_decides"]:
            self.assertEqual(Counter(each["to"] for each in answer["placements"] for _ in range(each["count"])), copies)


class Forecasts(unittest.TestCase):
    def test_what_controllers_and_scheduler_have_done_lies_in_the_range(self) -> None:
        score = Score()
        with tempfile.TemporaryDirectory() as folder:
            for index, seen in enumerate(recordings.read(recordings.OBSERVATIONS)):
                with self.subTest(index):
                    score.judge(seen, Path(folder, str(index)))
        self.assertGreaterEqual(len(score.widths), 40)
        self.assertTrue(score.is_good(), "\n".join(score.lines()))


class Benchmark(unittest.TestCase):
    def test_it_answers_each_question(self) -> None:
        out = subprocess.check_output([sys.executable, "bench/planning/kubernetes.py", "--tiny"], text=True)
        self.assertRegex(out, r"(?s)60 nodes, .* 1,?800 running pods.*import, fit.*import, drain.*import, shrink .* can be removed")


if __name__ == "__main__":
    unittest.main()
