#!/usr/bin/env python3
"""Tests jobs.csv, the trace and the flags of reports against summary.json."""

import itertools
import json
import os
import sys
import tempfile
import unittest
from collections import Counter, defaultdict
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import meseta
from report_runs import BUSY, SERIAL, Run, two_jobs

BATSIM = ("job_id,workload_name,profile,submission_time,requested_number_of_resources,requested_time,success,final_state,starting_time,"
          "execution_time,finish_time,waiting_time,turnaround_time,stretch,allocated_resources,consumed_energy,metadata")


def amounts(job):
    return {name: float(amount) for name, amount in (entry.split(":") for entry in job["profile"].split(";"))}


def members(interval_set):
    ranges = [[int(end) for end in part.split("-")] for part in interval_set.split()]
    return [number for ends in ranges for number in range(ends[0], ends[-1] + 1)]


class WithFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))


class Jobs(WithFolder):
    def test_three_tasks_in_a_row_by_hand(self):
        run = Run(self.folder, SERIAL)
        self.assertEqual((run.out / "jobs.csv").read_text().splitlines()[0], BATSIM)
        self.assertEqual(len(run.jobs()), 3)
        for number, job in enumerate(run.jobs()):
            texts = ("job_id", "workload_name", "profile", "requested_number_of_resources", "success", "final_state", "execution_time",
                     "allocated_resources", "agent")
            self.assertEqual([job[name] for name in texts],
                             [str(number), "batch", "cpus:3;mem:500", "3", "1", "COMPLETED_SUCCESSFULLY", "10", "0-2", "only-0000"])
            for name, seconds in (("submission_time", 0), ("starting_time", 10 * number), ("waiting_time", 10 * number),
                                  ("finish_time", 10 * number + 10), ("turnaround_time", 10 * number + 10)):
                self.assertAlmostEqual(float(job[name]), seconds, delta=0.2)
            self.assertAlmostEqual(float(job["stretch"]), number + 1, delta=0.02)

    def test_no_name_is_a_formula(self) -> None:
        formulas, numbers = ["=1+1", "+A1", "-1+1", "@SUM(A1)"], ["-1", "+2.5", "a=b"]
        (self.folder / "t.csv").write_text("name,cpus,mem,duration\n" + "".join(f"{name},1,32,60\n" for name in numbers + formulas))
        run = Run(self.folder, """{name: s, cluster: [{name: a, count: 1, resources: "cpus:1;mem:64"}],
            traces: [{format: tasks, jobs: t.csv}], frameworks: [{name: f, trace: {}}]}""")
        self.assertCountEqual([job["job_id"] for job in run.jobs()], numbers + [f"'{name}" for name in formulas])
        self.assertIn("f,'=1+1,", (run.out / "waits.csv").read_text())

    def test_have_the_tasks_and_the_work_of_the_summary(self):
        run = Run(self.folder, BUSY)
        jobs, summary = run.jobs(), run.summary
        for framework in summary["frameworks_detail"]:
            states = Counter(job["state"] for job in jobs if job["workload_name"] == framework["name"])
            self.assertEqual(states.total(), framework["tasks"]["submitted"])
            for state in ("finished", "pending", "running", "lost"):
                self.assertEqual(states[state], framework["tasks"][state], (framework["name"], state))
        self.assertGreater(summary["tasks"]["lost"], 0)
        for name, capacity in (("cpus", 48), ("mem", 131072), ("gpus", 4)):
            work = sum(amounts(job).get(name, 0) * float(job["execution_time"] or 0) for job in jobs)
            self.assertAlmostEqual(work / capacity / 1800, summary["utilization"][name], delta=1e-6)
        # A task starts after its launch, and before its framework knows.
        waited = [float(job["waiting_time"] or 1800 - float(job["submission_time"])) for job in jobs]
        self.assertLess(summary["waiting_ms"]["mean"], 1000 * sum(waited) / len(waited))
        self.assertLess(1000 * sum(waited) / len(waited), summary["launch_latency_ms"]["mean"])
        self.assertEqual({(job["final_state"], job["requested_number_of_resources"], job["allocated_resources"])
                          for job in jobs if job["workload_name"] == "giant"}, {("SUBMITTED", "12", "")})

    def test_whole_cpus_are_on_the_agent_and_have_one_task_at_a_time(self):
        run = Run(self.folder, BUSY, "--set", "frameworks.small.batch.task.resources=cpus:2;mem:1")
        agents = ["cpu-0000", "cpu-0001", "cpu-0002", "cpu-0003", "gpu-0000", "gpu-0001"]
        times = defaultdict(list)
        for job in filter(lambda job: job["starting_time"], run.jobs()):
            cpus = members(job["allocated_resources"])
            self.assertEqual((len(cpus), {agents[cpu // 8] for cpu in cpus}), (amounts(job)["cpus"], {job["agent"]}))
            for cpu in cpus:
                times[cpu].append((float(job["starting_time"]), float(job["finish_time"])))
        self.assertGreater(len(times), 30)
        for spans in times.values():
            self.assertEqual([pair for pair in itertools.pairwise(sorted(spans)) if pair[0][1] > pair[1][0]], [])

    def test_services_and_withdrawn_jobs_have_lines_too(self):
        for name in ("services", "openb-tight", "swf"):
            summary = json.loads(meseta("run", f"scenarios/{name}.yaml", "--json", "--out", self.folder).stdout)
            lines = (self.folder / ("job_tasks.csv" if name == "swf" else "jobs.csv")).read_text().splitlines()[1:]
            self.assertEqual(len(lines), summary["tasks"]["submitted"], name)
            self.assertEqual(sum("state=withdrawn" in line for line in lines), summary["tasks"]["withdrawn"], name)


class ParallelJobs(WithFolder):
    def test_a_job_has_one_line_with_all_its_cpus(self) -> None:
        run = Run(self.folder, two_jobs(self.folder))
        jobs = run.jobs()
        self.assertEqual([(job["job_id"], job["requested_number_of_resources"], job["requested_time"], job["success"]) for job in jobs],
                         [("1", "1", "300", "1"), ("2", "8", "300", "1")])
        self.assertEqual(jobs[1]["allocated_resources"], "0-7")
        self.assertAlmostEqual(sum(float(job["waiting_time"]) for job in jobs) / 2, run.summary["job_waiting_ms"]["mean"] / 1000, delta=0.1)
        self.assertEqual(len(run.jobs("job_tasks.csv")), 9)

    def test_each_attempt_has_a_line_and_so_has_a_job_that_still_waits(self) -> None:
        for more, lines in (("faults: [{at: 150s, kind: lose, agents: node-0003, for: 10s}]",
                             [("1", "finished"), ("2", "lost"), ("2~1", "finished")]),
                            ("duration: 50s", [("1", "running"), ("2", "pending")])):
            jobs = Run(self.folder, two_jobs(self.folder) + more).jobs()
            self.assertEqual([(job["job_id"], job["state"]) for job in jobs], lines)
            self.assertEqual(jobs[-1]["requested_number_of_resources"], "8")

    def test_tasks_that_start_apart_keep_their_lines(self) -> None:
        jobs = Run(self.folder, two_jobs(self.folder), "--set=frameworks.hpc.trace.start=apart").jobs()
        self.assertEqual([job["requested_time"] for job in jobs], ["300"] * 9)


class Trace(WithFolder):
    def test_has_tasks_on_agents_without_overlap_and_counters_and_faults(self):
        run = Run(self.folder, BUSY, "--trace", self.folder / "out/trace.json")
        events = json.loads((run.out / "trace.json").read_text())["traceEvents"]
        processes = {event["pid"]: event["args"]["name"] for event in events if event["name"] == "process_name"}
        tasks = [event for event in events if event.get("cat") == "task"]
        self.assertEqual(sorted((task["name"], processes[task["pid"]], round(task["dur"] * 1e3)) for task in tasks),
                         sorted((f"{job['workload_name']}/{job['job_id']}", job["agent"], round(float(job["execution_time"]) * 1e9))
                                for job in run.jobs() if job["starting_time"]))
        for first, second in itertools.pairwise(sorted(tasks, key=lambda task: (task["tid"], task["ts"]))):
            if first["tid"] == second["tid"]:
                self.assertEqual(first["pid"], second["pid"])
                self.assertLessEqual(first["ts"] + first["dur"], second["ts"])
        self.assertEqual([(event["name"], event["ts"], event["dur"]) for event in events if event.get("cat") == "fault"],
                         [("lose: cpu-0001", 600e6, 300e6)])
        for name, mean in (("cpus used", 48 * run.summary["utilization"]["cpus"]), ("agents up", 6 - 300 / 1800)):
            points = [(event["ts"], event["args"]["mean"]) for event in events if event["name"] == name] + [(1800e6, 0)]
            area = sum(value * (end - begin) for (begin, value), (end, _) in itertools.pairwise(points))
            self.assertAlmostEqual(area / 1800e6, mean, delta=1e-3)


class Flags(WithFolder):
    def test_observing_changes_no_digest_and_a_seed_gives_the_same_files(self):
        run = Run(self.folder, BUSY)
        files = [(run.out / name).read_bytes() for name in ("report.html", "jobs.csv")]
        for flags in ([], ["--trace", self.folder / "trace.json"], ["--out", run.out]):
            self.assertEqual(json.loads(meseta("run", run.scenario, "--json", *flags).stdout)["digest"], run.summary["digest"])
        self.assertTrue([(run.out / name).read_bytes() for name in ("report.html", "jobs.csv")] == files)

    def test_points_have_bounds(self):
        for points in (10, 200_000):
            run = Run(self.folder, SERIAL + "duration: 200s\n", "--report-points", str(points))
            self.assertTrue(f"Each line has {points:,} points" in run.page.read_text())
        for points in ("9", "200001"):
            self.refused("--report-points: '" + points + "': expected a whole number from 10 to 200000",
                         run.scenario, "--report-points", points)

    def test_bad_outputs_are_refused_and_nothing_is_written(self):
        scenario = self.folder / "s.yaml"
        scenario.write_text(SERIAL)
        out = self.folder / "out"
        self.refused("add --out or --trace", scenario, "--report-points", "100")
        self.refused("does not exist", scenario, "--out", out, "--trace", self.folder / "nowhere/trace.json")
        self.refused("expected a file", scenario, "--trace", self.folder)
        for taken in (scenario, out / "jobs.csv", self.folder / "history"):
            self.refused("choose another name", scenario, "--out", out, "--history", self.folder / "history", "--trace", taken)
        self.refused("compares several policies", scenario, "--set", "policy.compare_with=[random]", "--trace", self.folder / "t")
        self.assertEqual((list(self.folder.iterdir()), scenario.read_text()), ([scenario], SERIAL))
        self.refused("No space left", scenario, "--set", "frameworks.batch.batch.tasks=20000", "--out", out, "--trace", "/dev/full")
        self.assertEqual(list(out.iterdir()), [])

    def test_no_output_replaces_a_file_that_the_scenario_reads(self):
        scenario, tasks, text = self.folder / "s.yaml", self.folder / "jobs.csv", "name,cpus,mem,duration\na,1,1,1\n"
        scenario.write_text("""{name: s, cluster: [{name: a, count: 1, resources: "cpus:1;mem:64"}],
            traces: [{format: tasks, jobs: jobs.csv}], frameworks: [{name: f, trace: {}}]}""")
        tasks.write_text(text)
        self.refused("jobs.csv, which the scenario reads", scenario, "--out", self.folder)
        self.refused("choose another name", scenario, "--trace", tasks)
        self.assertEqual(tasks.read_text(), text)

    def test_a_comparison_has_a_folder_for_each_policy(self):
        run = Run(self.folder, BUSY + "policy: {compare_with: [random]}\n")
        for folder, compared in zip(("1-drf", "2-random"), run.summary["runs"], strict=True):
            alone = meseta("run", run.scenario, "--json", "--set", "policy.compare_with=[]", "--set", f"policy.allocator={folder[2:]}")
            digest = json.loads(alone.stdout)["digest"]
            self.assertEqual([compared["summary"]["digest"], json.loads((run.out / folder / "summary.json").read_text())["digest"]],
                             [digest] * 2)
            self.assertIn(digest, meseta("replay", run.out / folder / "history.bin").stdout)

    def refused(self, message, *arguments):
        ran = meseta("run", *arguments)
        self.assertEqual(ran.returncode, 2, ran.stderr)
        self.assertIn(message, ran.stderr)


if __name__ == "__main__":
    unittest.main()
