#!/usr/bin/env python3
"""Tests `meseta sweep` from outside: its rows, its statistics, and processes that share a folder."""

import csv
import json
import os
import pathlib
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, wait_until
from report_runs import page_of, two_jobs
from sizes import sized
from waiting import attempts

SCENARIO = """name: queue
cluster:
  - {name: a, count: 2, resources: "cpus:4;mem:4096"}
  - {name: b, count: 2, resources: "cpus:4;mem:4096"}
frameworks:
  - name: etl
    offers: on_demand
    batch: {tasks: 200, task: {resources: "cpus:1;mem:64"}, arrivals: {poisson: 5s}, duration: {exponential: {mean: 1m}}}
goals:
  - waiting.mean < 5s for etl from 1m
"""
GRID = ["--vary", "cluster.*.count=1,2,3", "--vary", "frameworks.batch.arrivals={poisson: 5s},{every: 5s}", "--seeds", "1..5"]
# Runs that take long enough to be caught in the middle.
SLOW = ["--set", f"frameworks.batch.tasks={sized(8000, 20000)}", "--vary", "cluster.*.count=2,3", "--seeds", "1..6"]
FILES = ["runs.csv", "runs.jsonl", "cells.csv", "cells.jsonl", "report.html"]
T_OF_FIVE_SEEDS = 2.776445105


class SweepCase(unittest.TestCase):
    swept: dict[tuple[str, ...], tuple[str, dict[str, bytes]]] = {}

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "queue.yaml").write_text(SCENARIO)

    def start(self, *flags: str, before: tuple[str, ...] = (), **variables: str) -> "subprocess.Popen[str]":
        process = self.enterContext(subprocess.Popen(
            [*before, os.path.abspath(MESETA), "sweep", "queue.yaml", *flags], cwd=self.folder, text=True, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, env={**os.environ, **variables}))
        self.addCleanup(process.kill)
        return process

    def sweep(self, *flags: str, status: int = 0, **variables: str) -> tuple[str, str]:
        process = self.start(*flags, before=(), **variables)
        out, errors = process.communicate(timeout=200)
        self.assertEqual(process.returncode, status, errors)
        return out, errors

    def swept_once(self, out: str, *flags: str) -> str:
        """Writes the files of this sweep into `out`, and returns its output. It runs once for all tests."""
        if flags not in self.swept:
            printed, _ = self.sweep(*flags, "--out", out)
            self.swept[flags] = printed, {name: (self.folder / out / name).read_bytes() for name in FILES}
        printed, files = self.swept[flags]
        (self.folder / out).mkdir(exist_ok=True)
        for name, content in files.items():
            (self.folder / out / name).write_bytes(content)
        return printed

    def undisturbed(self) -> str:
        return self.swept_once("whole", *SLOW)

    def table(self, name: str) -> list[dict[str, str]]:
        return list(csv.DictReader((self.folder / name).read_text().splitlines()))

    def lines(self, name: str) -> list[Any]:
        return [json.loads(line) for line in (self.folder / name).read_text().splitlines()]

    def assert_same_files(self, one: str, other: str) -> None:
        for name in FILES:
            self.assertEqual((self.folder / one / name).read_bytes(), (self.folder / other / name).read_bytes(), name)

    def rows_in(self, out: str) -> list[pathlib.Path]:
        return [path for path in self.folder.glob(f"{out}/rows/*-*") if "." not in path.name]

    def owners_in(self, out: str) -> set[int]:
        """The processes that have signed claims."""
        owners = set()
        for path in self.folder.glob(f"{out}/rows/*.claim*"):
            try:
                owners.add(int(path.read_text().split()[1]))
            except (FileNotFoundError, IndexError):
                pass
        return owners

    def stop_owner(self, out: str) -> int:
        """Stops a process at a moment at which it has a claim."""
        for _ in attempts("a process with a claim", pause_max=0.01):
            for owner in sorted(self.owners_in(out))[-1:]:
                os.kill(owner, signal.SIGSTOP)
                wait_until(lambda: pathlib.Path(f"/proc/{owner}/stat").read_text().rpartition(")")[2].split()[0] == "T")
                if owner in self.owners_in(out):
                    return owner
                os.kill(owner, signal.SIGCONT)


class Rows(SweepCase):
    def test_each_row_is_the_run_of_its_cell_and_seed(self) -> None:
        self.swept_once("out", *GRID, "--json")
        rows = self.table("out/runs.csv")
        self.assertEqual([(row["cluster.*.count"], row["frameworks.batch.arrivals"], row["seed"]) for row in rows],
                         [(count, arrivals, seed) for count in "123" for arrivals in ["{poisson: 5s}", "{every: 5s}"] for seed in "12345"])
        for row, line in list(zip(rows, self.lines("out/runs.jsonl")))[::7]:
            ran = subprocess.run([MESETA, "run", str(self.folder / "queue.yaml"), "--json", "--seed", row["seed"],
                                  *(f"--set={path}={value}" for path, value in line["cell"].items())], capture_output=True, check=False)
            summary = json.loads(ran.stdout)
            self.assertEqual((row["digest"], line["digest"]), (summary["digest"], summary["digest"]))
            self.assertAlmostEqual(float(row["waiting.p99"]) * 1000, summary["waiting_ms"]["p99"])
            self.assertAlmostEqual(line["figures"]["waiting.p99 for etl"] * 1000, summary["waiting_ms"]["p99"])
            self.assertEqual(float(row["utilization.cpus"]), summary["utilization"]["cpus"])
            self.assertEqual(int(row["agents"]), 2 * int(row["cluster.*.count"]))
            self.assertEqual(int(row["goals_met"]), 1 - ran.returncode)
            self.assertEqual(float(row["waiting.mean for etl from 1m"]) < 5, ran.returncode == 0)

    def test_intervals_are_those_of_the_textbook(self) -> None:
        out = self.swept_once("out", *GRID, "--json")
        self.assertEqual(out, (self.folder / "out/cells.jsonl").read_text())
        waits = [float(row["waiting.mean"]) for row in self.table("out/runs.csv")]
        cells = [row for row in self.table("out/cells.csv") if row["figure"] == "waiting.mean"]
        self.assertEqual(len(cells), 6)
        for number, (cell, line) in enumerate(zip(cells, self.lines("out/cells.jsonl"))):
            own = waits[5 * number:5 * number + 5]
            differences = [one - first for one, first in zip(own, waits)]
            for values, names in [(own, ["low", "mean", "high"]), (differences, ["difference_low", "difference", "difference_high"])]:
                half = T_OF_FIVE_SEEDS * statistics.stdev(values) / 5 ** 0.5
                for side, name in enumerate(names, -1):
                    self.assertAlmostEqual(float(cell[name]), statistics.mean(values) + side * half, places=5)
                    self.assertEqual(float(cell[name]), line["figures"]["waiting.mean"][name])
            self.assertEqual((float(cell["min"]), float(cell["max"]), cell["runs"]), (min(own), max(own), "5"))
        # Five of five have this chance or more: p ** 5 = 0.025.
        self.assertAlmostEqual(self.lines("out/cells.jsonl")[-1]["figures"]["goals_met"]["low"], 0.025 ** 0.2)

    def test_the_text_says_whether_a_difference_is_clear(self) -> None:
        out, _ = self.sweep("--vary", "cluster.*.count=1,3", "--show", "waiting.mean", "--show", "tasks.finished")
        self.assertRegex(out, r"\n  1 +0 of 10 +\d+m \d+s ± .* 200 ± 0\n  3 +10 of 10 ")
        out, _ = self.sweep("--set", "goals=[]", "--vary", "cluster.*.count=1,3", "--show", "waiting.mean", "--show", "tasks.finished")
        self.assertIn("waiting.mean is lowest with 3, and the difference is clear.\ntasks.finished does not differ.\n", out)
        out, _ = self.sweep("--vary", "frameworks.batch.duration=2m,1m,60s", "--vary", "cluster.*.count=1,2", "--show", "waiting.mean",
                            "--set", "goals=[]")
        self.assertIn("Over all values of cluster.*.count, waiting.mean is lowest with 1m. Not clearly different: 60s.\n", out)

    def test_only_cells_that_meet_the_goals_are_recommended(self) -> None:
        out, _ = self.sweep("--vary", "cluster.*.count=1,3,4", "--show", "utilization.cpus", "--out", "out")
        self.assertIn("2 of 3 settings meet the goals; of these, cluster.*.count=3 has the highest CPU utilization, ", out)
        self.assertIn('"agents in each class = 3" has the highest', page_of(self.folder / "out")["answer"])
        self.assertIn("Among the settings that meet the goals, utilization.cpus is highest with 3, and the difference is clear.", out)
        self.assertEqual([(line["meets_goals"], line["recommended"]) for line in self.lines("out/cells.jsonl")],
                         [(False, False), (True, True), (True, False)])
        out, _ = self.sweep("--vary", "cluster.a.count=1,5", "--vary", "cluster.b.count=1,6", "--show", "agents")
        self.assertIn("of these, cluster.a.count=5 and cluster.b.count=1 has the lowest number of agents, 6.", out)
        self.assertIn("Only cluster.*.count=3 meets the goals;", self.sweep("--vary", "cluster.*.count=1,3")[0])
        out, _ = self.sweep("--vary", "frameworks.batch.duration=5m,6m")
        self.assertIn("No setting meets the goals with any seed.", out)
        self.assertNotIn("lowest", out)

    def test_of_equal_cells_the_next_figure_decides(self) -> None:
        out, _ = self.sweep("--vary", "cluster.*.count=3,4", "--vary", "frameworks.batch.duration=10s,20s,9m", "--seeds", "1",
                            "--show", "agents", "--show", "utilization.cpus")
        self.assertIn("cluster.*.count=3 and frameworks.batch.duration=20s has the lowest number of agents", out)

    def test_a_cluster_does_not_win_by_leaving_out_large_jobs(self) -> None:
        (self.folder / "queue.yaml").write_text(two_jobs(self.folder))
        self.assertIn("cluster.node.count=4 fits the most jobs.", self.sweep("--vary", "cluster.node.count=1,4")[0])
        self.assertIn("cluster.node.count=5 has the lowest mean job wait time", self.sweep("--vary", "cluster.node.count=1,4,5")[0])

    def test_any_number_of_jobs_gives_the_same_files(self) -> None:
        self.assertEqual(self.sweep(*GRID, "--jobs", "1", "--out", "one"), self.sweep(*GRID, "--jobs", "1024", "--out", "many"))
        self.assert_same_files("one", "many")

    def test_ranges_have_exact_steps(self) -> None:
        self.sweep("--vary", "network.session_breaks_per_hour=0.1..0.35:0.1, 2..3", "--seeds", "7", "--out", "out")
        self.assertEqual([row["network.session_breaks_per_hour"] for row in self.table("out/runs.csv")], ["0.1", "0.2", "0.3", "2", "3"])

    def test_the_policies_that_a_scenario_compares_are_an_axis(self) -> None:
        self.sweep("--set", "policy.compare_with=[random]", "--seeds", "1", "--out", "out")
        self.assertEqual([row["policy.allocator"] for row in self.table("out/runs.csv")], ["drf", "random"])

    def test_jobs_of_a_trace_can_come_one_by_one(self) -> None:
        (self.folder / "tasks.csv").write_text("name,cpus,mem,submit,duration\n" + "".join(f"t{i},1,1,{900 * i},1\n" for i in range(11)))
        self.sweep("--set", "traces=[{format: tasks, jobs: tasks.csv}]", "--set", "frameworks=[{name: etl, offers: on_demand, trace: {}}]",
                   "--vary", "traces.submit=at_creation,at_start,one_by_one", "--seeds", "1", "--out", "out")
        self.assertEqual([int(float(row["sim"])) for row in self.table("out/runs.csv")], [9001, 1, 2])

    def test_cells_can_have_different_figures(self) -> None:
        self.sweep("--set", "goals=[]", "--vary", "frameworks[0].name=x,y", "--seeds", "1", "--out", "out")
        self.assertEqual([(row["tasks.finished for x"], row["tasks.finished for y"]) for row in self.table("out/runs.csv")],
                         [("200", ""), ("", "200")])

    def test_bad_input_is_refused_before_anything_is_written(self) -> None:
        for flags, message in [
                (["--vary", "cluster.a.count"], "expected PATH=A,B,C"),
                (["--vary", "cluster.a.count=1,,2"], "expected a list without empty values"),
                (["--vary", "cluster.a.count=1,2,1"], "expected a list without duplicate values"),
                (["--vary", "cluster.a.count=5..1"], "expected an ascending range"),
                (["--vary", "cluster.a.count=1..5:0"], "expected an ascending range"),
                (["--vary", "cluster.a.count=1", "--vary", "cluster.a.count=2"], "expected each path only once"),
                (["--vary", "cluster.a.count=1,many"], "--vary cluster.a.count=many: count is 'many'"),
                (["--vary", "cluster.c*.count=1"], "--vary cluster.c*.count=1: no item matches 'c*'"),
                (["--vary", "seed=1,2"], "seeds are set by --seeds"),
                (["--vary", "cluster.a.count=1..10001"], "expected at most 10,000 values"),
                (["--vary", "cluster.a.count=1..101", "--vary", "cluster.b.count=1..100"], "10,100 or more combinations"),
                (["--vary", "cluster.a.count=1..10000", "--seeds", "1..11"], "there are 110,000 runs; expected at most 100,000"),
                (["--seeds", "0..100000"], "expected at most 100000 seeds"),
                (["--seeds", "1..100000", "--show", "waiting.p98"], "did you mean 'waiting.p9"),
                (["--jobs", "1025"], "from 1 to 1024"),
                (["--take-over-after", "1999ms"], "2s"),
                (["--take-over-after", "25h"], "24h")]:
            with self.subTest(flags):
                self.assertIn(message, self.sweep(*flags, "--out", "out", status=2)[1])
                self.assertFalse((self.folder / "out").exists())
        self.assertIn("add --out DIR", self.sweep(status=2, SLURM_PROCID="1")[1])


class SharedFolder(SweepCase):
    def test_a_killed_sweep_continues_with_the_same_rows(self) -> None:
        self.undisturbed()
        killed = self.start(*SLOW, "--out", "out", "--jobs", "2")
        next(True for _ in attempts("a row", pause_max=0.01) if self.rows_in("out"))
        self.stop_owner("out")
        killed.kill()
        killed.communicate()
        # A claim that the kill has left unsigned could be that of another computer, so the sweep would wait for it.
        for claim in (self.folder / "out").rglob("*.claim*"):
            if claim.stat().st_size == 0:
                claim.unlink()
        done = {path: path.stat().st_ino for path in self.rows_in("out")}
        # It does not wait for the claims of a process that has died on this computer.
        _, errors = self.sweep(*SLOW, "--out", "out", "--take-over-after", "24h")
        self.assertIn(f"process simulated {12 - len(done)} of 12 runs", errors)
        self.assertEqual(done, {path: path.stat().st_ino for path in done})
        self.assert_same_files("whole", "out")

    def test_only_runs_that_are_new_changed_or_damaged_are_simulated(self) -> None:
        self.sweep("--vary", "cluster.a.count=1,2", "--seeds", "1..2", "--out", "out")
        wider = ["--vary", "cluster.a.count=3,2,1", "--seeds", "1..3"]
        (self.folder / "queue.yaml").write_text("# A comment changes nothing.\n" + SCENARIO)
        self.assertIn("process simulated 5 of 9 runs", self.sweep(*wider, "--out", "out")[1])
        emptied, flipped = self.rows_in("out")[:2]
        emptied.write_bytes(b"")
        flipped.write_bytes(flipped.read_bytes()[:40] + b"x" + flipped.read_bytes()[41:])
        self.assertIn("process simulated 2 of 9 runs", self.sweep(*wider, "--out", "out")[1])
        (self.folder / "queue.yaml").write_text(SCENARIO.replace("tasks: 200", "tasks: 100"))
        self.assertEqual(self.sweep(*wider, "--out", "out"), self.sweep(*wider, "--out", "fresh"))
        self.assert_same_files("fresh", "out")

    def test_the_runs_of_a_process_that_hangs_are_taken_over(self) -> None:
        self.undisturbed()
        hanging = self.start(*SLOW, "--out", "out", "--jobs", "2")
        self.stop_owner("out")
        self.sweep(*SLOW, "--out", "out", "--take-over-after", "2s")
        self.assert_same_files("whole", "out")
        hanging.send_signal(signal.SIGCONT)
        hanging.communicate(timeout=200)
        self.assertEqual(hanging.returncode, 0)
        self.assert_same_files("whole", "out")

    def test_a_run_of_another_computer_is_left_alone_while_its_claim_changes(self) -> None:
        self.sweep("--seeds", "1", "--out", "out")
        row, = self.rows_in("out")
        row.unlink()
        claim = row.with_suffix(".claim0")
        claim.write_text("another-computer 1 0\n")
        waiting = self.start("--seeds", "1", "--out", "out", "--take-over-after", "3s")
        for beat in range(1, 17):
            claim.write_text(f"another-computer 1 {beat}\n")
            self.assertRaises(subprocess.TimeoutExpired, waiting.wait, 0.25)
        self.assertEqual(waiting.wait(200), 0)
        self.assertEqual((row.exists(), claim.exists()), (True, False))

    def test_a_run_that_crashes_is_reported_and_tried_again(self) -> None:
        sweep = self.start(*SLOW, "--out", "out", "--jobs", "1")
        for _ in attempts("a run to crash", pause_max=0.01):
            self.stop_owner("out")
            children = pathlib.Path(f"/proc/{sweep.pid}/task/{sweep.pid}/children").read_text().split()
            running = [child for child in children if pathlib.Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split()[0] == "R"]
            for child in running:
                os.kill(int(child), signal.SIGKILL)
            sweep.send_signal(signal.SIGCONT)
            if running:
                break
        out, _ = sweep.communicate(timeout=200)
        self.assertEqual(sweep.returncode, 3)
        self.assertRegex(out, r"Failed: a run was terminated by a signal: Killed.* To reproduce: meseta run queue.yaml .*--seed \d")
        self.assertEqual(sum(row["error"] != "" for row in self.table("out/runs.csv")), 1)
        self.assertIn("process simulated 1 of 12 runs", self.sweep(*SLOW, "--out", "out")[1])


class Ranks(SweepCase):
    def setUp(self) -> None:
        if not shutil.which("mpirun"):
            self.assertFalse(os.environ.get("REQUIRE_LINUX"), "mpirun is missing")
            self.skipTest("needs mpirun: apt-get install openmpi-bin")
        super().setUp()
        self.printed = self.undisturbed()

    def mpirun(self, *flags: str) -> "subprocess.Popen[str]":
        launcher = ("mpirun", "--allow-run-as-root", "--oversubscribe", "--host", "localhost:3", "--mca", "plm", "isolated", "-n", "3")
        return self.start(*SLOW, "--out", "out", "--jobs", "1", before=(*launcher, *flags))

    def test_three_ranks_share_the_runs_and_print_once(self) -> None:
        ranks = self.mpirun()
        out, errors = ranks.communicate(timeout=200)
        self.assertEqual((ranks.returncode, out), (0, self.printed), errors)
        shares = [int(line.split()[4]) for line in errors.splitlines() if "process simulated" in line]
        self.assertEqual((len(shares), sum(shares)), (3, 12), errors)
        self.assert_same_files("whole", "out")

    def test_the_others_take_over_from_a_rank_that_dies(self) -> None:
        ranks = self.mpirun("--enable-recovery")
        os.kill(self.stop_owner("out"), signal.SIGKILL)
        ranks.communicate(timeout=200)
        self.assert_same_files("whole", "out")


if __name__ == "__main__":
    unittest.main()
