#!/usr/bin/env python3
"""Tests replays with the policy of Slurm: each rule with a few jobs, and all with the records of a real Slurm."""

import csv
import json
import lzma
import os
import random
import sys
import unittest
from pathlib import Path

sys.path[:0] = [os.path.dirname(__file__), "tests/slurm"]

from comparison import PARTITION_RECORDS, RECORDS, compare, judge
from manual_page import check_page
from import_case import ImportTest

BEGIN = 1_900_000_000
HEAD = "JobID|User|Account|QOS|Partition|Submit|Start|ElapsedRaw|TimelimitRaw|AllocTRES|Reservation\n"
ACCOUNTS = "Account|User|ParentName|Share|GrpJobs|GrpTRES|MaxJobs\nroot|||1|||\n"
QOS = "Name|Priority|Flags|UsageFactor|GrpJobs|GrpTRES|MaxTRESPU|MaxJobsPU|MaxJobsPA\n"
SHARES = "Account|User|RawShares|RawUsage\nroot|||0\n"


def job(at=0, hours=1, cpus=4, nodes=1, user="ann", account="a", qos="normal", partition="all", reservation="", waited=0):
    """`at` is in minutes, and `waited` in hours."""
    submit = BEGIN + 60 * at
    return (f"{user}|{account}|{qos}|{partition}|{submit}|{submit + 3600 * waited}|{3600 * hours}|{60 * hours}|"
            f"cpu={cpus},mem={nodes}G,node={nodes}|{reservation}\n")


def site(nodes=1, partitions=("all",), **config):
    config = {"PriorityType": "priority/multifactor", "AccountingStorageEnforce": "limits", **config}
    return (f"NodeName=n[1-{nodes}] CPUTot=4 RealMemory=8000 State=IDLE\n"
            + "".join(f"PartitionName={one} Nodes=n[1-{nodes}] State=UP\n" for one in partitions)
            + "".join(f"{key} = {value}\n" for key, value in config.items()) + SHARES)


def log(jobs):
    return HEAD + "".join(f"{number + 1}|{one}" for number, one in enumerate(jobs))


class SlurmTest(ImportTest):
    def starts(self, jobs, *sources, sets=()):
        """The hour in which each job starts."""
        self.imported(log(jobs), *sources)
        self.summary("--out", "out", *(f"--set={one}" for one in sets))
        rows = sorted(csv.DictReader(self.read("out/jobs.csv").splitlines()), key=lambda row: row["job_id"])
        return [round(float(row["starting_time"]) / 3600) for row in rows]


class Priorities(SlurmTest):
    def test_each_factor_can_put_a_later_job_first(self):
        jobs = [job(), job(1, cpus=3), job(30, user="bob", qos="high", partition="fast")]
        qos = QOS + "high|10|||||||\n"
        partitions = ("all", "fast PriorityJobFactor=5")
        self.assertEqual(self.starts(jobs, site(1, partitions), qos), [0, 1, 2])
        for factor in ("QOS", "FairShare", "Partition", "JobSize"):
            weight = {f"PriorityWeight{factor}": 100}
            self.assertEqual(self.starts(jobs, site(1, partitions, **weight), qos), [0, 2, 1], factor)
        self.assertEqual(self.starts(jobs, site(1, partitions, PriorityWeightJobSize=100, PriorityFavorSmall="Yes")), [0, 1, 2])
        self.assertEqual(self.starts(jobs, site(1, ("all", "fast PriorityTier=2"), PriorityWeightAge=10**6)), [0, 2, 1])
        for age, expected in (("01:00:00", [0, 1, 2]), ("00:10:00", [0, 2, 1])):
            config = site(1, partitions, PriorityWeightQOS=100, PriorityWeightAge=1000, PriorityMaxAge=age)
            self.assertEqual(self.starts(jobs, config, qos), expected, age)

    def test_the_usage_of_an_account_counts_for_all_its_users(self):
        jobs = [job(account="c"), job(1, user="new"), job(2, account="b")]
        for shares, expected in ((1, [0, 2, 1]), (100, [0, 1, 2]), ("parent", [0, 1, 2])):
            tree = SHARES + f" a||{shares}|0\n  a|old|1|9000000\n  a|new|1|0\n b||1|0\n  b|ann|1|1000000\n"
            self.assertEqual(self.starts(jobs, site(PriorityWeightFairShare=100), tree), expected, shares)

    def test_old_usage_decays(self):
        jobs = [job(hours=3), job(1, user="bob"), job(200, user="bob"), job(201)]
        for half_life, expected in (("7-00:00:00", [0, 3, 4, 5]), ("00:20:00", [0, 3, 5, 4])):
            self.assertEqual(self.starts(jobs, site(PriorityWeightFairShare=100, PriorityDecayHalfLife=half_life)), expected)

    def test_the_jobs_of_the_log_are_taken_out_of_the_usage(self):
        self.imported(log([job()]), site(PriorityDecayHalfLife="00:00:00"), SHARES + " a||1|0\n  a|ann|1|30000\n",
                      QOS + "normal|0||2.0|||||\n")
        self.assertIn("usage: 1200}", self.read())


class Limits(SlurmTest):
    def test_each_limit_holds_back_only_its_own_jobs(self):
        jobs = [job(), job(1), job(2, user="bob", account="b", qos="other")]
        for limit, table in (
                ("cpus of account a", ACCOUNTS + "a||root|1||cpu=7|\n"), ("mem of account a", ACCOUNTS + "a||root|1||mem=1.5G|\n"),
                ("nodes of account a", ACCOUNTS + "a||root|1||node=1|\n"),
                ("jobs of account top", ACCOUNTS + "a||top|1|||\ntop||root|1|1||\n"),
                ("jobs of user ann in account a (MaxJobs)", ACCOUNTS + "a|ann||1|||1\n"),
                ("jobs of QOS normal", QOS + "normal|0|||1||||\n"),
                ("cpus of user ann in QOS normal", QOS + "normal|0|||||cpu=4||\n"),
                ("jobs of account a in QOS normal", QOS + "normal|0|||||||1\n")):
            self.assertEqual(self.starts(jobs, site(3), table), [0, 1, 0], limit)
            [found] = self.summary()["limits"]
            self.assertEqual((found["limit"], found["jobs"], round(found["mean_ms"] / 60_000)), (limit, ["2"], 59))
        self.assertEqual(self.starts(jobs, site(3, AccountingStorageEnforce="associations"), table), [0, 0, 0])

    def test_a_partition_comes_before_a_qos_and_that_before_an_account(self):
        for partition, flags, expected in (("all", "", [0, 0, 0]), ("all QoS=two", "", [0, 0, 1]),
                                           ("all QoS=two", "OverPartQOS", [0, 0, 0])):
            tables = ACCOUNTS + "a||root|1|1||\n" + QOS + f"normal|0|{flags}||3||||\ntwo|0|||2||||\n"
            self.assertEqual(self.starts([job()] * 3, site(3, [partition]) + tables), expected)

    def test_a_job_above_its_limit_stays_pending_and_the_run_ends(self):
        self.imported(log([job(), job(cpus=1)]), site(), ACCOUNTS + "a||root|1||cpu=2|\n")
        summary = self.summary()
        self.assertEqual((summary["jobs"]["started"], summary["limits"][0]["jobs"]), (1, ["1"]))


class Backfilling(SlurmTest):
    def test_a_short_job_passes_if_backfilling_reaches_it(self):
        jobs = [job(hours=4), job(1, cpus=8, nodes=2), job(2, hours=5), job(3)]
        for parameters, expected in (("", [0, 4, 5, 0]), ("bf_max_job_test=3", [0, 4, 5, 0]), ("bf_max_job_test=2", [0, 4, 5, 5]),
                                     ("bf_max_job_user=2", [0, 4, 5, 5]), ("bf_max_job_part=2", [0, 4, 5, 5]),
                                     ("bf_interval=-1", [0, 4, 5, 5]),
                                     ("bf_interval=7200", [0, 4, 5, 2]), ("bf_window=30", [0, 5, 0, 4])):
            self.assertEqual(self.starts(jobs, site(2, SchedulerParameters=parameters)), expected, parameters)
        self.assertEqual(self.starts(jobs, site(2), sets=["detail=full"]), [0, 4, 5, 0])

    def test_a_job_takes_the_fullest_node(self):
        self.assertEqual(self.starts([job(cpus=2), job(hours=5, cpus=3), job(70, hours=5, cpus=1), job(71)], site(2)), [0, 0, 1, 1])

    def test_a_start_is_planned_after_all_ends_of_a_window(self):
        # One window reaches from 4.3 to 8.5 hours after the first end.
        for last_end, expected in ((9, [8, 0]), (10, [6, 7])):
            running = [job(hours=hours, cpus=1) for hours in (1, 6, last_end)]
            self.assertEqual(self.starts([*running, job(1, cpus=3), job(2, hours=8, cpus=1)], site())[3:], expected)

    def test_a_job_of_two_nodes_does_not_run_on_one(self):
        self.assertEqual(self.starts([job(), job(1, cpus=2, nodes=2)], site(2)), [0, 1])

    def test_only_its_own_jobs_run_in_a_reservation(self):
        jobs = [job(hours=3), job(1), job(2, reservation="course")]
        begin, end = BEGIN + 2 * 3600, BEGIN + 30 * 3600
        for source in (f"Name|TimeStart|TimeEnd|NodeName\ncourse|{begin}|{end}|n1\n",
                       f"ReservationName=course StartTime={begin} EndTime={end} Nodes=n1 State=INACTIVE\n"):
            self.assertEqual(self.starts(jobs, site(), source), [30, 0, 2])
        self.assertEqual(self.starts([job(hours=29, reservation="course")] * 2, site(), source), [2, 31])

    def test_the_job_of_a_lost_node_runs_again_and_the_history_replays(self):
        self.imported(log([job(), job(1)]), site(), ACCOUNTS + "a||root|1|1||\n")
        for detail in ("full", "placement"):
            summary = self.summary("--set=faults=[{at: 10m, kind: lose, agents: n1, for: 10m}]", f"--set=detail={detail}", "--history=h")
            self.assertEqual((summary["jobs"]["requeued"], summary["tasks"]["finished"]), (1, 2))
            self.assertEqual(self.meseta("replay", "h").returncode, 0)


class Partitions(SlurmTest):
    SITE = ("NodeName=n[1-6] CPUTot=4 RealMemory=8000 State=IDLE\nPartitionName=own Nodes=n[1-3] State=UP\n"
            "PartitionName=other Nodes=n[4-6] State=UP\nPriorityType = priority/basic\n"
            "SchedulerParameters = batch_sched_delay=0\n" + SHARES)

    @staticmethod
    def drawn_jobs(draw: random.Random, partition: str) -> list[str]:
        jobs = []
        for number in range(25):
            submit, minutes, nodes = BEGIN + draw.randrange(20_000) * (number > 0), draw.randint(2, 200), draw.choice([1, 1, 1, 2, 3])
            jobs.append(f"ann|a|normal|{partition}|{submit}|{submit}|{draw.randint(60, 60 * minutes)}|{minutes}|"
                        f"cpu={nodes * draw.choice([2, 4])},mem={nodes}G,node={nodes}|\n")
        return jobs

    def start_seconds(self, jobs: list[str]) -> dict[str, float]:
        self.imported(log(jobs), self.SITE)
        self.summary("--out", "out")
        return {row["job_id"]: float(row["starting_time"]) for row in csv.DictReader(self.read("out/jobs.csv").splitlines())}

    def test_jobs_on_the_nodes_of_another_partition_never_change_a_start(self) -> None:
        """Both partitions share the passes of the main scheduler, which can move a start by a second."""
        for seed in range(20):
            draw = random.Random(seed)
            own, other = self.drawn_jobs(draw, "own"), self.drawn_jobs(draw, "other")
            beside = self.start_seconds(own + other)
            for name, start in self.start_seconds(own).items():
                self.assertAlmostEqual(beside[name], start, delta=2, msg=f"seed {seed}, job {name}")

    def test_the_record_of_a_real_slurm_with_two_partitions(self) -> None:
        self.assertTrue(*judge(json.loads(lzma.decompress(Path(PARTITION_RECORDS).read_bytes()))))


class SlurmConf(SlurmTest):
    CONF = """# The settings of the site.
ClusterName=lab
prioritytype=priority/multifactor PriorityWeightFairshare=100  # Case does not count.
PriorityFavorSmall = YES
SchedulerParameters=bf_interval=7,\\
bf_window=90
AccountingStorageEnforce=safe
NodeName=DEFAULT RealMemory=8000 State=UNKNOWN
NodeName=n[1-2] Sockets=2 CoresPerSocket=2
NodeName=g1 CPUs=8 RealMemory=9000 MemSpecLimit=500 Gres=gpu:a100:2 Feature="fast,new"
NodeSet=quick Feature=fast
PartitionName=DEFAULT MaxTime=INFINITE PriorityTier=3
PartitionName=all Nodes=ALL Default=YES
PartitionName=gpu Nodes=quick Priority=5
"""

    def policy(self) -> str:
        return str(self.read().split("\nslurm:\n")[1].split("\n\n")[0])

    def test_it_gives_settings_nodes_and_partitions(self) -> None:
        jobs = [job(partition="gpu", cpus=8), job(1, partition="gpu"), job(2), job(3)]
        self.assertEqual(self.starts(jobs, self.CONF), [0, 1, 0, 0])
        self.assertEqual(self.agents("resources"), {"n1": "cpus:4;mem:8000", "n2": "cpus:4;mem:8000", "g1": "cpus:8;mem:8500;gpus:2"})
        for line in ("weight_fair_share: 100", "favor_small: true", "bf_interval: 7s", "bf_window: 90m",
                     "{name: all, tier: 3, priority: 1}", "{name: gpu, tier: 5, priority: 5}"):
            self.assertIn(line, self.policy())
        self.assertEqual(self.starts([job(), job(1)], self.CONF, ACCOUNTS + "a||root|1|1||\n"), [0, 1])

    def test_a_time_begins_with_minutes_or_days(self) -> None:
        for text, expected in (("20", "20m"), ("19:30", "20m"), ("2:00:00", "2h"), ("14-0", "336h"), ("1-2", "26h"), ("0-1:30", "90m"),
                               ("1-00:00:00", "24h")):
            self.imported(log([job()]), self.CONF + f"PriorityMaxAge={text}\n")
            self.assertIn(f"max_age: {expected}\n", self.policy(), text)

    def test_the_output_of_commands_comes_first_in_any_order(self) -> None:
        self.imported(log([job()]), site(3))
        expected = self.policy(), self.agents("resources")
        conf = self.CONF.split("PartitionName=gpu")[0]
        for sources in ((conf, site(3)), (site(3), conf)):
            self.imported(log([job()]), *sources)
            self.assertEqual((self.policy(), self.agents("resources")), expected)

    def test_an_included_file_is_a_source_of_its_own(self) -> None:
        settings, nodes = self.CONF.split("NodeName=DEFAULT")
        self.imported(log([job()]), settings + "Include /etc/slurm/nodes.conf\n", "NodeName=DEFAULT" + nodes)
        self.assertEqual(len(self.agents("resources")), 3)
        self.assertIn("slurm.conf includes", self.losses())

    def test_jobs_get_neither_future_nodes_nor_specialized_cpus(self) -> None:
        self.imported(log([job()]), self.CONF + "NodeName=s1 CPUs=8 CpuSpecList=0-1,7\nNodeName=f1 CPUs=8 State=FUTURE\n")
        self.assertEqual((self.agents("resources")["s1"], "f1" in self.agents("resources")), ("cpus:5;mem:8000", False))

    def test_bad_lines_are_refused(self) -> None:
        for error, line in (("line 15 is not a slurm.conf setting", "PriorityMaxAge 7"),
                            ("^(?!.*hidden).*line 15", "AccountingStoragePass=hidden word"),
                            ("line 15: PriorityMaxAge is 'x'", "PriorityMaxAge=x"),
                            ("line 15: CPUs is 'x'", "NodeName=m CPUs=x"), ("line 15: Nodes is", "PartitionName=p Nodes=n[2-"),
                            ("slurm.conf: PriorityWeightAge is '-1'", "PriorityWeightAge=-1")):
            self.refused(error, log([job()]), self.CONF + line)
        self.refused("RealMemory is missing", log([job()]), "NodeName=n1 CPUs=4\n")

    def test_it_gives_the_policy_that_the_real_slurm_lists(self) -> None:
        """Only scontrol knows when Slurm has started its timers."""
        [files] = json.loads(lzma.decompress(Path(PARTITION_RECORDS).read_bytes())).values()
        found = []
        for without in ("slurm.conf", "nodes.txt"):
            self.imported(*(text for name, text in files.items() if name != without))
            found.append(([line for line in self.policy().splitlines() if "first_calc" not in line], self.agents("resources")))
        self.assertEqual(*found)


class Sources(SlurmTest):
    def test_settings_that_are_not_simulated_are_named(self):
        self.imported(log([job()]), site(SchedulerParameters="defer,bf_window=9", PriorityFlags="NO_FAIR_TREE", PreemptMode="REQUEUE"),
                      "Account|User|Share|GrpTRES|GrpWall\na||1|license/x=1|10:00\n")
        for name in ("=defer", "NO_FAIR_TREE", "PreemptMode", "GrpWall", "GrpTRES other than", "show qos", "show reservations"):
            self.assertIn(name, self.losses())
        self.assertNotIn("bf_window", self.losses())

    def test_sacct_and_scontrol_alone_give_frameworks_with_the_names_of_partitions(self):
        self.imported(log([job()]), site(SchedulerParameters="bf_window=x").removesuffix(SHARES))
        self.assertIn("sacctmgr -P show qos", self.losses())
        self.assertEqual(self.summary("--set=frameworks.all.trace.start=apart")["tasks"]["finished"], 1)

    def test_bad_sources_are_refused(self):
        self.refused("scontrol show config", log([job()]), site().split("Priority")[0], ACCOUNTS)
        for error, table in (("line 3: Share is 'x'", ACCOUNTS + "a||root|x|||\n"), ("has 2 fields", ACCOUNTS + "a|\n"),
                             ("cycle", ACCOUNTS + "a||b|1|||\nb||a|1|||\n"), ("with -P", ACCOUNTS.replace("|", "   ")),
                             ("GrpTRES is 'cpu=x'", ACCOUNTS + "a||root|1||cpu=x|\n"), ("NodeName is missing", "Name|TimeStart\nx|1\n")):
            self.refused(error, log([job()]), site(), table)

    def test_what_slurm_would_not_obey_is_refused(self):
        self.imported(log([job()]), site())
        for setting, error in (("frameworks.trace.start=apart", "start separately"), ("policy.preemption=true", "preemption"),
                               ("slurm.accounts=[{name: a, parent: b}]", "listed earlier"), ("slurm.qos=[{name: a}, {name: a}]", "twice"),
                               ("slurm.reservations=[{name: r, to: 1h, nodes: [x]}]", "no node 'x'")):
            self.assertIn(error, self.meseta("run", "cluster.yaml", "--set", setting).stderr)

    def test_anonymous_names_give_the_same_waits(self):
        sources = [file.read_text(encoding="utf-8") for file in sorted(Path("scenarios/examples/slurm").iterdir())]
        self.imported(*sources)
        named = self.summary()["job_waiting_ms"]
        self.imported(*sources, flags=("--anonymous",))
        self.assertEqual(self.summary()["job_waiting_ms"], named)
        self.assertNotRegex(self.read() + self.read("cluster-tasks.csv"), r"\b(physics|science|daemon|high|batch|repair|n6)\b")


class Trust(SlurmTest):
    def test_a_replay_that_is_off_by_more_than_the_effect_recommends_nothing(self):
        for hours, recommended in ((1, True), (5, False)):
            self.imported(log([job(waited=hours * i) for i in range(4)]), site())
            goal = ("--goal", "job_waiting.mean < 10m", "--seeds=1", "--json")
            for question in (["size"], ["buy", "--set=cluster.price=1/h"]):
                answer = json.loads(self.meseta("plan", *question, "cluster.yaml", *goal).stdout)
                self.assertEqual((answer["recommended"], "No recommendation" in answer["answer"]), (recommended, not recommended))
            cells = self.meseta("sweep", "cluster.yaml", "--vary=cluster.count=1,4", "--seeds=1", "--json").stdout.splitlines()
            self.assertEqual(json.loads(cells[1])["recommended"], recommended)
            for what_if in (answer, json.loads(cells[1]), self.summary("--set=cluster.count=4")):
                self.assertAlmostEqual(what_if["replay"]["error_ms"] / 3_600_000, 1.5 * (hours - 1), places=2)

    def size(self, goal, *flags):
        return json.loads(self.meseta("plan", "size", "cluster.yaml", "--goal", goal, "--seeds=1", "--json", *flags).stdout)

    def sweep(self, *flags):
        done = self.meseta("sweep", "cluster.yaml", "--seeds=1", *flags)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done.stdout

    def test_a_goal_must_be_missed_and_then_met_by_more_than_the_error(self):
        # The recorded mean is 75m. One to four nodes give 90m, 30m, 15m and 0.
        self.imported(log([job(waited=hours) for hours in (0, 1, 2, 2)]), site())
        for goal, words in (("mean < 80m", "The record itself meets the goal"), ("mean < 10m", "answer meets"),
                            ("max < 150m", "The record itself meets the goal"), ("max < 50m", "differs from the record by 1h")):
            answer = self.size("job_waiting." + goal)
            self.assertFalse(answer["recommended"], goal)
            self.assertRegex(answer["answer"], "^No recommendation.*" + words)
        self.assertTrue(self.size("job_waiting.mean < 50m")["recommended"])

    def test_an_answer_leaves_room_for_the_error(self):
        self.imported(log([job(waited=hours) for hours in (0, 1, 2, 2)]), site())
        goal = "job_waiting.mean < 40m"
        self.assertRegex(self.size(goal)["answer"], "^3 agents are ")
        self.assertRegex(self.size(goal, "--max=2")["answer"], "^No recommendation.*answer meets")
        bought = self.meseta("plan", "buy", "cluster.yaml", "--set=cluster.price=1/month", "--goal", goal, "--seeds=1", "--json")
        self.assertEqual([json.loads(bought.stdout)[key] for key in ("recommended", "price")], [True, 3])

    def use_swf(self, wait: int, more: str = "") -> None:
        """Writes a scenario that is no import. Its four nodes run the jobs of its log without any wait."""
        rows = [f"{i + 1} {3600 * i} {wait} 3000 16 -1 -1 16 3600 -1 1 1 1 -1 -1 -1 -1 -1\n" for i in range(9)]
        self.write("log.swf", "".join(rows) + more)
        self.write("cluster.yaml", {"name": "log", "cluster": [{"name": "node", "count": 4, "resources": "cpus:4;mem:8000"}],
                                    "traces": [{"format": "swf", "jobs": "log.swf"}], "frameworks": [{"name": "hpc", "trace": {}}]})

    def test_each_log_with_recorded_waits_has_the_guard_and_its_error_in_the_headline(self) -> None:
        goal = "job_waiting.mean < 1h"
        for wait, recommended, error in ((60, True, "(1m|60 s|59.* s)"), (18_000, False, "5h")):
            self.use_swf(wait)
            answer = self.size(goal)
            self.assertEqual(answer["recommended"], recommended)
            self.assertAlmostEqual(self.summary()["replay"]["error_ms"] / 1000, wait, delta=1)
            for headline in (answer["answer"], self.sweep("--vary=cluster.count=4,5").splitlines()[2]):
                self.assertRegex(headline, f"error is {error}, or .* % of the recorded mean wait")
        self.use_swf(-1)
        self.assertNotIn("replay", self.size(goal))

    def test_the_error_is_that_of_the_log_which_is_asked_about(self) -> None:
        self.use_swf(18_000)
        other = self.write("other.swf", self.read("log.swf"))
        self.use_swf(60)
        for flag, seconds in ((f"--set=traces.jobs={other}", 18_000), ("--set=traces.scale=1.5", 60), ("--set=cluster.count=8", 60)):
            self.assertAlmostEqual(self.size("job_waiting.mean < 1h", flag)["replay"]["error_ms"] / 1000, seconds, delta=1)
            self.assertAlmostEqual(json.loads(self.sweep(flag, "--json"))["replay"]["error_ms"] / 1000, seconds, delta=1)

    def test_a_goal_that_is_missed_for_another_reason_than_its_figure_says_so(self) -> None:
        goal, reason = "job_waiting.mean < 1h", "some jobs are too large for the cluster"
        self.use_swf(-1, "77 9 -1 60 80 -1 -1 80 60 -1 1 1 1 -1 -1 -1 -1 -1\n")
        for most, found in (("12", False), ("30", True)):
            answer = self.size(goal, "--max", most)
            self.assertEqual(answer["found"], found)
            self.assertIn("because " + reason, answer["answer"])
            self.assertIn("such as '77'", answer["notes"][0])
            self.assertEqual(answer["tried"][0]["goals"][0]["why"], reason)
        self.assertNotIn("why", answer["goals"][0])

    def test_a_job_that_was_rejected_decides_no_goal(self) -> None:
        self.use_swf(-1, "77 9 0 0 80 -1 -1 80 60 -1 0 1 1 -1 -1 -1 -1 -1\n")
        self.assertEqual(self.size("job_waiting.mean < 1h")["agents"], 4)

    def test_confidence_is_claimed_only_if_seeds_change_the_replay(self) -> None:
        self.imported(log([job(at=10 * i, hours=1 + i % 3) for i in range(9)]), site(2))
        goal = "job_waiting.mean < 24h"
        for flags, claimed in (((), False), (("--set=traces.use=shuffled",), True), (("--set=traces.scale=1.3",), True)):
            def output(*command: str, flags: tuple[str, ...] = flags) -> str:
                return " ".join(self.meseta(*command, "cluster.yaml", "--seeds=1..4", *flags).stdout.split())
            size, sweep = output("plan", "size", "--goal", goal), output("sweep", "--vary=cluster.count=1,9")
            for text, claims in ((size, ("95 % confidence", "chance of meeting", "±")),
                                 (sweep, ("95 % confidence", "±", "the difference is clear."))):
                self.assertEqual([claim in text for claim in claims], [claimed] * len(claims), text)
                self.assertEqual("No confidence level is given" in text, not claimed, text)
            self.assertEqual(json.loads(output("plan", "size", "--goal", goal, "--json"))["chance"]["low"] > 0, claimed)

    def test_a_sweep_takes_more_than_two_seeds_only_if_they_can_matter(self) -> None:
        self.imported(log([job(at=10 * i, hours=1 + i % 3) for i in range(9)]), site(2))
        fault = "--set=faults=[{at: 1h, kind: lose, agents: n1, for: 1h}]"
        noise = "--set=network.latency={min: 1ms, max: 9s}"
        for flags, seeds in (((), 2), (("--seeds=1..3",), 3), (("--set=traces.use=shuffled",), 10), ((fault,), 10),
                             ((noise, "--show=launch_latency.max"), 10), (("--set=goals=[job_waiting.mean < 9h]",), 10)):
            ran = self.meseta("sweep", "cluster.yaml", "--vary=cluster.count=2,9", "--out=swept", *flags)
            self.assertEqual((ran.returncode, "nearly the same results, so" in " ".join(ran.stdout.split())), (0, seeds == 2), ran.stderr)
            runs = Path(self.folder, "swept/runs.jsonl").read_text(encoding="utf-8").splitlines()
            self.assertEqual([json.loads(run)["seed"] for run in runs], 2 * [*range(1, seeds + 1)], flags)

    def test_the_noise_of_a_real_log_gives_no_confidence(self) -> None:
        self.imported(*(file.read_text(encoding="utf-8") for file in sorted(Path("scenarios/examples/slurm").iterdir())))
        self.assertIn("No confidence level is given",
                      self.meseta("sweep", "cluster.yaml", "--vary=cluster.count=24,30", "--seeds=1..4").stdout)

    def test_a_drain_leaves_room_for_the_error(self):
        self.imported(log([job(waited=hours) for hours in (0, 1, 2, 2)]), site(3))
        for goal, recommended in (("job_waiting.mean < 70m", False), ("job_waiting.mean < 9h", True)):
            ran = self.meseta("plan", "drain", "cluster.yaml", "--agents=n1", "--at=9h", "--goal", goal, "--seeds=1", "--json")
            answer = json.loads(ran.stdout)
            self.assertEqual((answer["recommended"], "replay's error" in answer["answer"]), (recommended, True), answer)

    def test_a_sweep_of_an_account_goes_by_the_error_of_that_account(self):
        limit = ACCOUNTS + "a||root|1|1||\n"
        self.imported(log([job(), job(waited=1), job(account="b", waited=9)]), site(3), limit)
        vary = "--vary=slurm.accounts.a.limits.jobs=1,2"
        self.assertRegex(self.sweep(vary), "jobs=2 has the lowest .* for account a")
        self.assertIn("No recommendation", self.sweep(vary, "--show=job_waiting.mean"))
        self.imported(log([job(waited=1, account="b")] + [job(waited=hours) for hours in range(1, 7)]), site())
        self.assertNotIn("No recommendation", self.sweep("--vary=cluster.count=1,7"))
        self.assertRegex(self.sweep("--vary=cluster.count=1,7", "--show=job_waiting.mean for account b"),
                         "No recommendation.*account b by (59m|1h)")

    def test_a_sweep_of_a_framework_goes_by_the_error_of_that_framework(self):
        nodes = "".join(f"NodeName={name}1 CPUTot={cpus} RealMemory=8000 State=IDLE Partitions={name}\n"
                        for name, cpus in (("x", 4), ("y", 5)))
        self.imported(log([job(partition="x"), job(partition="x", waited=1), job(partition="y", waited=9)]), nodes)
        vary = "--vary=cluster.*.count=1,2"
        self.assertIn("No recommendation", self.sweep(vary))
        self.assertIn("count=2 has the lowest", self.sweep(vary, "--show=job_waiting.mean for x"))

    def test_each_result_has_the_date_of_its_data(self):
        self.imported(log([job()]), site())
        for text in (self.meseta("run", "cluster.yaml", "--out=out").stdout, self.read("out/summary.txt"), self.read("out/report.html"),
                     self.sweep()):
            self.assertIn("The data are from 2030-03-17.", text)

    def test_errors_of_accounts_do_not_cancel(self):
        self.imported(log([job(waited=1), job(account="b")]), site())
        self.assertAlmostEqual(self.summary()["replay"]["error_ms"] / 3_600_000, 1, places=2)

    def test_the_records_of_a_real_slurm(self):
        records = json.loads(lzma.decompress(Path(RECORDS).read_bytes()))
        self.assertTrue(*judge(records))

    def test_most_accounts_are_close_under_a_steady_full_load(self):
        records = json.loads(lzma.decompress(Path("tests/slurm/steady_records.json.xz").read_bytes()))
        close = [wait.close() for seed, files in records.items() for wait in compare(seed, files)]
        self.assertEqual((sum(close), len(close)), (29, 36), "README.md and docs/planning/slurm.md have this count")

    def test_the_commands_of_the_manual(self):
        os.symlink(os.path.abspath("scenarios"), os.path.join(self.folder, "scenarios"))
        check_page(self, "docs/planning/slurm.md", self.folder, 4, lambda text: text)


if __name__ == "__main__":
    unittest.main()
