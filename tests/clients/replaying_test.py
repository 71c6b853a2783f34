#!/usr/bin/env python3
"""Tests replays of sacct and of a master's record, and their comparison with the recorded waits.

The files in sacct/ are from Slurm 22.05 with three nodes. The JSON has only some keys of each job.
"""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from import_case import Json
from usage_case import UsageTest, agent, at, end, task

TABLE = Path("tests/clients/sacct/jobs.txt").read_text(encoding="utf-8")
JSON = Path("tests/clients/sacct/jobs.json").read_text(encoding="utf-8")
NODES = Path("scenarios/examples/sacct-nodes.txt").read_text(encoding="utf-8")
COLUMNS = ("submit", "wait", "duration", "deadline", "tasks", "cpus", "mem", "cards", "models", "failed")
HEAD = "JobID|JobName|Submit|Start|End|State|Partition|AllocTRES|Constraints\n"


def row(number: int, partition: str = "batch", name: str = "job", features: str = "") -> str:
    return f"{number}|{name}|1900000000|1900000000|1900000100|COMPLETED|{partition}|cpu=4,node=1|{features}\n"


def fixed(table: str, width: int) -> str:
    rows = [line.split("|") for line in table.splitlines()]
    rows.insert(1, ["-" * width] * len(rows[0]))
    return "".join("".join(f"{cell if len(cell) <= width else cell[:width - 1] + '+':>{width}} " for cell in cells) + "\n"
                   for cells in rows)


class Sacct(UsageTest):
    def jobs(self, *sources: Any) -> dict[str, str]:
        self.imported(NODES, *sources)
        return {name: ",".join(values) for name, values in self.tasks(*COLUMNS).items()}

    def test_each_kind_of_job(self) -> None:
        jobs = self.jobs(TABLE)
        for kind, name, expected in (
                ("with steps, on two nodes", "1", "0,1,20,,2,4,2000,0,,0"), ("of an array", "2_2", "1,20,10,,1,2,1000,0,,0"),
                ("requeued", "3", "0,1,7,,1,1,2048,2,a100,0"), ("its next attempt", "3-2", "13,6,15,,1,1,2048,2,a100,0"),
                ("failed, on any GPU", "4", "0,8,10,,1,1,500,1,,1"), ("eligible later", "5", "30,2,5,,1,1,500,0,,0"),
                ("on unequal nodes", "8", "21,11,10,,5,1,500,0,,0"), ("running", "13", "58,0,12,,2,4,2000,0,,0")):
            self.assertEqual(jobs[name], expected, kind)
        summary = self.summary()
        self.assertEqual((len(jobs), summary["recorded"]["jobs"], summary["tasks"]["pending"]), (11, 11, 0))
        self.assertAlmostEqual(summary["recorded"]["waiting_ms"]["mean"], 97_000 / 11, places=3)
        self.assertIn("jobs that are still running", json.dumps(summary["losses"]))

    def test_jobs_that_never_ran_are_left_out_and_counted(self) -> None:
        head = "JobID|Submit|Eligible|Start|End|State|ReqTRES|AllocTRES\n1|T0|T0|T0|T9|FAILED|cpu=1|cpu=1\n"
        head += "2|T0|T0|T5|T5|FAILED|cpu=1|cpu=1\n"
        expected = self.jobs(head.replace("|T", "|190000000"))
        self.assertEqual(list(expected), ["1", "2"])
        for kind, text, count in (
                ("rejected", "3|T1|T1|T1|T1|FAILED|cpu=80|", 1), ("rejected, with an allocation", "3|T1|T1|T1|T1|FAILED|cpu=80|cpu=80", 1),
                ("failed while it waited", "3|T1|T1|T4|T4|FAILED|cpu=80|", 1), ("cancelled", "3|T1|T1|None|T4|CANCELLED by 5|cpu=80|", 1),
                ("held", "3|T1|Unknown|Unknown|Unknown|PENDING|cpu=1|", 1),
                ("an array", "3_[1-7]|T1|T1|Unknown|Unknown|PENDING|cpu=1|", 7)):
            table = (head + text).replace("|T", "|190000000")
            self.assertEqual(self.jobs(table), expected, kind)
            self.assertEqual([loss["tasks"] for loss in self.summary()["losses"] if "never ran" in loss["what"]], [count], kind)

    def test_all_forms_give_the_same_jobs(self) -> None:
        expected = self.jobs(TABLE)
        old = json.loads(JSON.replace('"elapsed": 13', '"elapsed": 12'))  # It was taken a second later.
        new = json.loads(json.dumps(old))
        for job in new["jobs"]:
            job["state"]["current"] = [job["state"]["current"]]
            for part, key in (("time", "limit"), ("array", "task_id")):
                job[part][key] = {"set": job[part][key] is not None, "infinite": False, "number": job[part][key] or 0}
        in_quotes = "".join('"' + line.replace("|", '","') + '"\r\n' for line in TABLE.splitlines())
        for number, sources in enumerate(([old], [new], [fixed(TABLE, 70)], [TABLE.replace("\n", "|\n")], ["January\n" + in_quotes],
                                          [TABLE + TABLE], [TABLE, old])):
            self.assertEqual(self.jobs(*sources), expected, number)

    def test_what_a_spreadsheet_has_saved(self) -> None:
        expected = self.jobs(TABLE)
        for date in ("12/28/2026 ", "28/12/26 ", "28.12.2026 ", "2026/12/28 "):
            self.assertEqual(self.jobs(TABLE.replace("2026-12-28T", date)), expected, date)
            self.assertIn('imported_at: "2026-12-28"', self.read())
        self.assertEqual(self.jobs("JobID,Submit,Start,End,NCPUS\n15.0,1/12/30 11:59 PM,1/13/30 12:01 AM,1/13/30 1:01 AM,2.0\n"),
                         {"15": "0,120,3600,,2,1,0,0,,0"})
        self.assertIn("without seconds", self.losses())

    def test_memory_that_is_not_used_need_not_be_readable(self) -> None:
        self.assertEqual(self.jobs("ReqMem|" + HEAD + "2147484648Mn|" + row(1).replace("node=", "mem=2G,node=")),
                         {"1": "0,0,100,,1,4,2048,0,,0"})

    def test_columns_of_older_versions(self) -> None:
        self.assertEqual(self.jobs("JobIDRaw|Submit|Eligible|Start|End|State|NNodes|NCPUS|ReqMem|ReqGRES\n"
                                   "1|1900000000|1900000000|1900000005|1900000009|TIMEOUT|2|4|100Mc|gpu:1\n"
                                   "2|1900000000|1900000000|1900000007|1900000007|CANCELLED by 5|1|1|2Gn|\n"
                                   "3|1900000000|Unknown|Unknown|Unknown|PENDING|1|1|2Gn|\n"),
                         {"1": "0,5,4,,2,2,200,1,,1"})

    def test_partitions_and_features_keep_jobs_from_free_nodes(self) -> None:
        for more, seconds in (({}, 0), ({"partition": "gpu", "name": "a|b"}, 100), ({"features": "fast|new"}, 100)):
            self.imported(NODES, HEAD + row(1, **more) + row(2, **more))
            self.assertAlmostEqual(self.summary()["recorded"]["simulated_waiting_ms"]["max"] / 1000, seconds, delta=3, msg=more)

    def test_partitions_with_common_nodes_share_a_queue(self) -> None:
        self.imported(NODES + "n2 short 4 8000 (null) (null) idle\n", HEAD + row(1, "short") + row(2) + row(3, "gpu") + row(4, "old"))
        self.assertEqual(self.tasks("framework"), {"1": ("batch",), "2": ("batch",), "3": ("gpu",), "4": ("slurm",)})

    def test_several_texts_of_a_row_can_have_the_separator(self) -> None:
        table = "SubmitLine|" + HEAD + "ls | wc|" + row(1, name="a|b", features="fast|new")
        self.assertEqual(self.jobs(table), {"1": "0,0,100,,1,4,0,0,,0"})

    def test_a_submit_line_can_have_several_lines(self) -> None:
        script = "sbatch --wrap cd data\n\n./run.sh | wc\n7z x a | tee\nsleep 1"
        lines = (HEAD + row(1) + row(1).replace("1", "1.0", 1) + row(2) + row(3)).splitlines()
        for place in (0, 1, 5, 9):
            cells = zip((line.split("|") for line in lines), ("SubmitLine", script, "srun a\nb\n", "sbatch x", script))
            table = "".join("|".join([*one[:place], text, *one[place:]]) + "\n" for one, text in cells)
            self.assertEqual(self.jobs(table), dict.fromkeys("123", "0,0,100,,1,4,0,0,,0"), place)
            self.assertNotIn("cannot be read", self.losses())

    def test_a_row_that_is_cut_off_does_not_take_the_next_one(self) -> None:
        for cut in ("1|job\n", row(1, name="\n" * 1000)):
            self.assertEqual(list(self.jobs(HEAD + cut + row(2) + row(3))), ["2", "3"])
            self.assertIn("cannot be read", self.losses())

    def test_bad_input_is_refused_or_is_a_loss(self) -> None:
        commented = HEAD.replace("Constraints", "Constraints|Comment")
        self.refused("lists no nodes", TABLE)
        self.refused("source-1:3:.*AllocTRES is cut off", NODES, fixed(TABLE, 19))
        self.refused("a column is missing", NODES, "JobID|Partition|AllocCPUS|State\n1|batch|1|COMPLETED\n")
        self.refused("source-1:2: Submit is '12/11/.*day or the month", NODES, TABLE.replace("2026-12-28T", "12/11/2026 "))
        self.refused("has 11 fields", NODES, commented + row(1, features="a|b|c"))
        self.refused("more than ten years", NODES, HEAD + row(1).replace("1900000000|1900000100", "4000000000|1900000100"))
        self.refused("no job", NODES, HEAD)
        self.refused("invalid JSON", NODES, JSON[:-100])
        self.refused("clusters 'other' and 'lab'", NODES, JSON.replace('"lab"', '"other"', 1))
        self.assertNotIn("cannot be read", self.imported(NODES, commented + row(1, features="a|b|")))
        self.assertIn("without the Constraints column", self.imported(NODES, HEAD.replace("Constraints", "Comment") + row(1)))
        self.assertIn("source-1:3", self.imported(NODES, HEAD + row(1) + row(2)[:20]))
        self.assertIn("rows that cannot be read", json.dumps(self.summary()["losses"]))

    def test_as_a_trace_its_jobs_can_be_selected(self) -> None:
        self.write("cluster.yaml", {"name": "lab", "cluster": [{"name": "n", "count": 1, "resources": "cpus:8;mem:8000"}],
                                    "traces": [{"format": "sacct", "jobs": self.write("jobs.txt", TABLE)}],
                                    "frameworks": [{"name": "bio", "trace": {"select": {"account": "biology", "partition": "batch"}}}]})
        recorded = self.summary()["recorded"]
        self.assertEqual((recorded["jobs"], recorded["waiting_ms"]["mean"]), (3, 20_000))

    def test_the_example_is_within_a_tenth_of_the_real_slurm(self) -> None:
        self.imported(NODES, self.example("sacct.txt"))
        both = self.summary()["recorded"]
        self.assertAlmostEqual(both["simulated_waiting_ms"]["mean"] / both["waiting_ms"]["mean"], 1, delta=0.1)
        self.assertAlmostEqual(both["simulated_utilization"]["cpus"] / both["utilization"]["cpus"], 1, delta=0.1)


class Records(UsageTest):
    def test_both_sides_are_of_the_same_jobs_and_the_same_time(self) -> None:
        self.file(0, 9, agent(), task("a", 1, wanted=at(1)), end("a", 2), task("a", 4, wanted=at(1)), end("a", 5),
                  task("b", 6), end("b", 7))
        self.output("scenario", "from", ".")
        both = self.summary()["recorded"]
        self.assertEqual((both["jobs"], both["waiting_ms"]["mean"], both["makespan_seconds"], both["utilization"]["cpus"]),
                         (2, 5_400_000, 14_400, 0.5))
        self.assertAlmostEqual(both["simulated_waiting_ms"]["mean"], 1_800_000, delta=2000)
        self.assertAlmostEqual(both["simulated_utilization"]["cpus"], 1, delta=0.01)
        self.assertRegex(self.output("run", "cluster.yaml"), "(?s)recorded.*1h 30m.*The replay's error is")
        self.assertEqual(self.summary("--set", "duration=2h")["recorded"]["waiting_ms"]["max"], 7_200_000)
        for setting in ("scale=2", "use=shuffled", "use=model", "submit=at_start"):
            self.assertNotIn("recorded", self.summary("--set", f"traces.{setting}"), setting)

    def test_what_a_record_lacks_is_a_loss_and_a_machine_with_a_new_id_is_one_agent(self) -> None:
        self.file(1, 2, agent(), task("before", 0, wanted=at(0)))
        self.file(3, 5, agent("a2", 3), task("plain", 4, agent="a2"))
        self.output("scenario", "from", ".")
        self.assertEqual(self.tasks("agent", "submit", "wait", "duration"),
                         {"before": ("node", "0", "", "3600"), "plain": ("", "10800", "", "3600")})
        summary: Json = self.summary()
        self.assertEqual((summary["agents"], summary["tasks"]["finished"], "recorded" in summary), (1, 2, False))
        for loss in ("1 gap of 1", "wait is unknown", "unknown end time", "still running", "joined or left", "no weights"):
            self.assertIn(loss, json.dumps(summary["losses"]))
        self.output("scenario", "from", ".", "--force", "--anonymous")
        self.assertNotRegex(self.read() + self.read("cluster-tasks.csv"), r"\b(node|plain|batch|eng|ann)\b")

    def test_a_record_without_tasks_is_refused(self) -> None:
        self.is_refused("has no task", "scenario", "from", self.file(0, 1, agent()))

    def test_real_daemons_with_a_queue_are_recorded_and_replayed(self) -> None:
        ran = subprocess.run([sys.executable, "bench/replay.py", "--seeds=1", "--agents=1", "--tasks=12", "--seconds=0.3", "--load=5"],
                             capture_output=True, text=True, timeout=300, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertEqual(ran.stdout.splitlines()[1].split()[:2], ["1", "12"])


if __name__ == "__main__":
    unittest.main()
