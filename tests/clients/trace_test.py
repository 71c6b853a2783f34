#!/usr/bin/env python3
"""Tests traces from outside: the examples, `meseta trace`, and models of known and of real workloads."""

import csv
import gzip
import json
import math
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterable
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta

ROOT = pathlib.Path(__file__).resolve().parents[2]
SHARED = ROOT.parent / "shared/traces"
DAY = 86400
SCENARIO = """name: log
cluster: [{name: a, count: 1, resources: "cpus:1;mem:4096"}]
traces: [{format: tasks, jobs: jobs.csv}]
frameworks: [{name: all, trace: {}}]
"""


def answer(command: str, scenario: pathlib.Path, seed: int = 1, **fields: object) -> Any:
    """The JSON of a command, with these fields of the trace replaced."""
    done = meseta(command, scenario, "--json", "--seed", seed,
                  *(f"--set=traces.{key}={value}" for key, value in fields.items()))
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def described(scenario: pathlib.Path, seed: int = 1, **fields: object) -> Any:
    return answer("trace", scenario, seed, **fields)["traces"][0]


class TraceCase(unittest.TestCase):
    def log_of(self, jobs: Iterable[tuple[float, int, float]]) -> pathlib.Path:
        """A scenario with these times of submission, CPUs and durations."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        rows = "".join(f"j{n},{cpus},1,{at:.6f},{runs:.6f}\n" for n, (at, cpus, runs) in enumerate(jobs))
        (folder / "jobs.csv").write_text("name,cpus,mem,submit,duration\n" + rows)
        (folder / "log.yaml").write_text(SCENARIO)
        return folder / "log.yaml"

    def assert_near(self, figures: dict[str, float], share: float, **expected: float) -> None:
        for key, value in expected.items():
            self.assertAlmostEqual(figures[key], value, delta=abs(value) * share, msg=key)


class Examples(TraceCase):
    def test_each_runs_all_its_tasks_also_scaled_shuffled_and_as_a_model(self) -> None:
        for name in ("examples/batsim", "examples/google", "examples/azure", "examples/philly", "swf", "openb"):
            scenario = ROOT / f"scenarios/{name}.yaml"
            recorded = described(scenario)["recorded"]
            for use in ("recorded", "shuffled", "model"):
                with self.subTest(name=name, use=use):
                    drawn = described(scenario, 5, use=use, scale=1.3)["drawn"]
                    # The model of each framework rounds.
                    self.assertAlmostEqual(drawn["jobs"], recorded["jobs"] * 1.3, delta=3 if use == "model" else 0.5)
                    tasks = answer("run", scenario, 5, use=use, scale=1.3)["tasks"]
                    self.assertEqual(tasks["submitted"], drawn["tasks"])
                    if name.startswith("examples"):
                        self.assertEqual(tasks["finished"] + tasks["failed"] + tasks["withdrawn"], drawn["tasks"])

    def test_a_history_of_a_model_replays(self) -> None:
        history = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "history.bin"
        meseta("run", ROOT / "scenarios/examples/azure.yaml", "--set=traces.use=model", "--set=traces.length=9d",
               "--seed", 4, "--history", history)
        replayed = meseta("replay", history)
        self.assertEqual(replayed.returncode, 0, replayed.stderr)

    def test_the_samples_are_what_their_script_makes(self) -> None:
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run([sys.executable, ROOT / "tools/make_sample_traces.py"], cwd=folder, check=True)
        made = [file for file in folder.iterdir() if file.suffix != ".gz"]
        self.assertEqual(len(made), 10)
        for file in made:
            self.assertEqual(file.read_text(), (ROOT / "scenarios/traces" / file.name).read_text(), file.name)


class Figures(TraceCase):
    def test_they_are_those_of_a_calculation_by_hand(self) -> None:
        scenario = self.log_of([(0, 1, 3600), (1800, 2, 7200), (1800, 4, 9000), (7200, 1, 100)])
        trace = described(scenario)
        self.assert_near(trace["recorded"], 1e-6, jobs=4, length_s=7200, gap_mean_s=2400, gap_p50_s=1800,
                         gap_variation=statistics.pstdev([1800, 0, 5400]) / 2400, dispersion_hour=1.5, cpus_mean=2,
                         duration_p50_s=3600, duration_p99_s=9000, load_peak=7, load_mean=54100 / 7200,
                         size_duration_correlation=statistics.correlation([1.5, 3, 4, 1.5], [2, 3, 4, 1]))
        self.assertIsNone(trace["drawn"])
        self.assertRegex(meseta("trace", scenario, "--set=traces.scale=2").stdout,
                         r"recorded +seed 1\n  jobs +4 +8\n")

    def test_the_distance_of_half_of_two_jobs_is_a_half(self) -> None:
        self.assertEqual(described(self.log_of([(0, 1, 5), (9, 2, 6)]), scale=0.5)["distances"],
                         {"gaps": None, "cpus": 0.5, "durations": 0.5})

    def test_a_scenario_without_traces_is_refused(self) -> None:
        done = meseta("trace", ROOT / "scenarios/quickstart.yaml")
        self.assertEqual(done.returncode, 2)
        self.assertIn("the scenario has no traces", done.stderr)


class UntidyFiles(TraceCase):
    TABLES = (("swf", "jobs", "sample.swf"), ("examples/azure", "jobs", "azure_vmtable.csv"),
              ("openb", "pods", "openb_pod_list_default.csv"), ("openb", "nodes", "openb_node_list_all_node.csv"),
              ("examples/philly", "nodes", "philly_machine_list.csv"))

    def read(self, table: tuple[str, str, str], before: str = "", after: str = "") -> "subprocess.CompletedProcess[str]":
        scenario, field, name = table
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / name
        file.write_text(before + (ROOT / "scenarios/traces" / name).read_text() + after)
        return meseta("trace", ROOT / f"scenarios/{scenario}.yaml", f"--set=traces.{field}={file}")

    def test_titles_and_sums_are_left_out_with_a_warning(self) -> None:
        for table in self.TABLES:
            done = self.read(table, "Export of 2024; all\n\n", "Total 5 7\n" if table[0] == "swf" else "Total,5,7\n")
            self.assertRegex(done.stderr, r"(?s):1: the text above.*is a totals row", table)
            self.assertEqual((done.returncode, done.stdout), (0, self.read(table).stdout))

    def test_a_log_can_have_one_broken_row_but_not_many(self) -> None:
        for table in self.TABLES[:3]:
            done = self.read(table, after="999\n")
            self.assertRegex(done.stderr, r"warning: .*the row has 1 fields.*the row is left out")
            self.assertEqual(done.stdout, self.read(table).stdout)
            self.assertEqual(self.read(table, after="999\n" * 50).returncode, 2)
        self.assertEqual(self.read(self.TABLES[3], after="999\n").returncode, 2)

    def test_a_list_of_tasks_counts_nothing_odd_in_silence(self) -> None:
        scenario = self.log_of([])
        for row, jobs, warning in (("b,n/a,1,5", 2, ":3: cpus is 'n/a'; it counts as 0"), ("Total,1,1,5", 1, "left out"),
                                   ("sum,1,1,5", 2, "'sum', counts as data")):
            scenario.with_name("jobs.csv").write_text(f"name,cpus,mem,duration\na,1,1,5\n{row}\n")
            self.assertIn(warning, meseta("trace", scenario).stderr)
            self.assertEqual(described(scenario)["recorded"]["jobs"], jobs)
        scenario.with_name("jobs.csv").write_text("cpus,mem,duration,name\n1,1,5,a\n1,1,5,Total\n")
        self.assertEqual(described(scenario)["recorded"]["jobs"], 1)


class KnownProcesses(TraceCase):
    def test_a_model_of_poisson_arrivals_waits_like_the_queue_m_m_1(self) -> None:
        draw = random.Random(1)
        times = sorted(draw.uniform(0, 20000 * 100) for _ in range(20000))
        scenario = self.log_of((at, 1, draw.expovariate(1 / 40)) for at in times)
        model = {"use": "model", "scale": 1.25, "length": "50d"}

        self.assert_near(described(scenario, **model)["drawn"], 0.06, jobs=54000, gap_variation=1, dispersion_hour=1,
                         gap_p50_s=80 * math.log(2), duration_mean_s=40, duration_p99_s=40 * math.log(100))
        # At a load of one half, the mean wait is the mean duration.
        self.assertAlmostEqual(answer("run", scenario, **model)["waiting_ms"]["mean"], 40000, delta=4000)

    def test_it_keeps_a_daily_cycle_and_long_durations_of_large_jobs(self) -> None:
        draw = random.Random(2)
        times = sorted(draw.uniform(0, 20 * DAY) for _ in range(40000))
        kept = [at for at in times if draw.random() < (1 + math.cos(at / DAY * math.tau) * 0.8) / 2]
        jobs = [(at, cpus, draw.expovariate(1 / (100 * cpus))) for at in kept for cpus in [draw.choice([1, 1, 1, 16])]]
        drawn = described(self.log_of(jobs), use="model", scale=0.5, length="100d")["drawn"]

        for hour in range(0, 24, 3):
            wave = math.sin((hour + 3) / 24 * math.tau) - math.sin(hour / 24 * math.tau)
            self.assertAlmostEqual(drawn[f"hours_{hour}_{hour + 3}"], 1 / 8 + 0.8 * wave / math.tau, delta=0.008)
        # With independent sizes and durations, the load would be a third of this.
        self.assert_near(drawn, 0.05, load_mean=500 / DAY * (0.75 * 100 + 0.25 * 16 * 1600))

    def test_jobs_that_ran_one_after_the_other_still_do(self) -> None:
        for days in 1, 20:
            draw, jobs = random.Random(4), []
            for day in range(days):
                at = draw.uniform(0, 7200)
                while at < 9 * 3600:
                    runs = draw.uniform(10, 300 if at < 6 * 3600 else 3000)
                    jobs.append((day * DAY + at, 1, runs))
                    at += runs * 1.1
            for seed in range(1, 4):
                drawn = described(self.log_of(jobs), seed, use="model")["drawn"]
                # The last job of a short trace has no recorded gap.
                self.assertLessEqual(drawn["load_peak"], 2 if days == 1 else 1, (days, seed))

    def test_it_keeps_bursts(self) -> None:
        draw = random.Random(3)
        bursts = [draw.uniform(0, 40 * DAY) for _ in range(1500)]
        times = sorted(at + draw.uniform(0, 30) for at in bursts for _ in range(12))
        scenario = self.log_of((at, 1, 10) for at in times)
        first, second = (described(scenario, seed, use="model", length="80d")["drawn"] for seed in (1, 2))

        for drawn in (first, second):
            self.assert_near(drawn, 0.15, dispersion_hour=12)  # The size of a burst.
        self.assertNotEqual(first, second)


@unittest.skipUnless((SHARED / "real").is_dir(), "needs the real traces (optional)")
class RealTraces(TraceCase):
    def test_models_are_like_their_traces(self) -> None:
        for scenario, fields in (
                ("swf", {"jobs": "real/cloudsimplus+cloudsimplus-examples/NASA-iPSC-1993-3.1-cln.swf.gz"}),
                ("swf", {"jobs": "real/DIR-LAB+deep-batch-scheduler/lublin_256.swf"}),
                ("swf", {"jobs": "real/aleasimulator+alea/hpc2n.swf"}),
                ("openb", {})):
            with self.subTest(**fields):
                traces = [described(ROOT / f"scenarios/{scenario}.yaml", seed, dir=SHARED, use="model", **fields)
                          for seed in range(1, 9)]
                recorded = traces[0]["recorded"]
                mean = {key: statistics.mean(trace["drawn"][key] for trace in traces) for key in recorded}
                self.assert_near(mean, 0.1, **{key: recorded[key] for key in ("jobs", "tasks", "load_mean")})
                self.assert_near(mean, 0.4, dispersion_hour=recorded["dispersion_hour"])
                for key in ("size_duration_correlation", "hours_0_3", "hours_12_15"):
                    self.assertAlmostEqual(mean[key], recorded[key], delta=0.03, msg=key)
                for trace in traces:
                    self.assertLess(trace["distances"]["gaps"], 0.15)
                    self.assertLess(trace["distances"]["durations"], 0.03)

    def test_batsim_and_azure_files_have_the_work_that_a_script_finds(self) -> None:
        paper = SHARED / "real/oar-team+batsim/test_batsim_paper_workload_seed1.json"
        workload = json.loads(paper.read_text())
        batsim = sum(job["res"] * min(job["walltime"], workload["profiles"][job["profile"]]["delay"])
                     for job in workload["jobs"])
        table = SHARED / "real/atlarge-research+opendc/vmtable.csv.gz"
        with gzip.open(table, "rt") as rows:
            azure = sum(int(row[9]) * (int(row[4]) - int(row[3])) for row in csv.reader(rows))
        for name, file, work in (("batsim", paper, batsim), ("azure", table, azure)):
            figures = described(ROOT / f"scenarios/examples/{name}.yaml", dir=file.parent, jobs=file.name)["recorded"]
            self.assert_near(figures, 1e-6, load_mean=work / figures["length_s"])


if __name__ == "__main__":
    unittest.main()
