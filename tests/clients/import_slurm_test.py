#!/usr/bin/env python3
"""Tests `meseta scenario from` with the files of Slurm."""

import os
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from import_case import ImportTest, Json

SINFO = "NODELIST|CPUS|MEMORY\n"
SQUEUE = "JOBID|STATE|NODELIST|TRES_ALLOC\n"


def wrapped(number: int | None) -> Json:
    return {"set": number is not None, "infinite": False, "number": number or 0}


class Slurm(ImportTest):
    def test_a_completing_job_without_nodes_is_left_out(self) -> None:
        queue = "JOBID|ACCOUNT|PARTITION|STATE|NODES|CPUS|MIN_MEMORY|NODELIST\n1|a|cpu|COMPLETING|1|1|1G|\n2|a|cpu|RUNNING|1|1|1G|n02\n"
        self.assertIn("neither running nor pending: 1", self.imported(queue, self.example("sinfo.txt")))
        self.assertEqual(list(self.tasks("agent")), ["2", "unlisted.n01"])

    def test_the_example(self) -> None:
        self.imported(self.example("squeue.txt"), self.example("sinfo.txt"))
        self.assertEqual(list(self.agents("name")), ["g1", "g2", "n01", "n02", "n03", "n04", "n07"])
        self.assertEqual((self.agents("devices")["g1"], self.agents("attributes")["n01"]),
                         ("a100", "ib:true;partition-cpu:true;partition-short:true"))
        self.assertEqual(self.tasks("framework", "agent", "cpus", "mem", "cards", "models", "tasks", "duration"), {
            "101": ("physics.cpu", "n01", "4", "8192", "0", "", "1", "7140"),
            "102.0": ("physics.cpu", "n01", "12", "6000", "0", "", "1", "93600"),
            "102.1": ("physics.cpu", "n02", "14", "6000", "0", "", "1", "93600"),
            "102.2": ("physics.cpu", "n03", "14", "6000", "0", "", "1", "93600"),
            "103": ("biology.gpu", "g1", "4", "65536", "3", "", "1", ""),
            "104": ("biology.gpu", "", "4", "32768", "4", "a100", "2", "14400"),
            "105_1": ("biology.short", "", "2", "1000", "0", "", "1", "1800"),
            "105_2": ("biology.short", "", "2", "1000", "0", "", "1", "1800")})
        # One job of the partition `short` has room on n02, and one half of job 104 on g2. n03 and n04 are not in that partition.
        tasks = self.summary("--set", "duration=1m")["tasks"]
        self.assertEqual((tasks["running"], tasks["pending"]), (7, 2))

    def test_tables_as_people_save_them(self) -> None:
        sinfo, squeue = self.example("sinfo.txt"), self.example("squeue.txt")
        self.imported(sinfo, squeue)
        clean = (self.read(), self.read("cluster-tasks.csv"))
        for change in (lambda text: text.replace("|", "   "), lambda text: text.replace("|", " | ").replace("\n", "\r\n\r\n"),
                       lambda text: "Mon Mar  2 10:00:00 2026\n" + text.rstrip("\n"),
                       lambda text: "\n".join("|".join(reversed(line.split("|"))) for line in text.splitlines())):
            self.imported(change(sinfo), change(squeue))
            self.assertEqual((self.read(), self.read("cluster-tasks.csv")), clean)

    def test_lists_of_hosts_and_arrays(self) -> None:
        self.imported(SINFO + "n[01-03,07],x,r[1-2]c[9-10]b|4|100\n", SQUEUE + "7_[1-9:2,20%4]|PD||cpu=3,mem=1.5G,node=2\n8|CD||cpu=1\n")
        self.assertEqual(set(self.agents("name")), {"n01", "n02", "n03", "n07", "x", "r1c9b", "r1c10b", "r2c9b", "r2c10b"})
        self.assertEqual(self.tasks("cpus", "mem", "tasks"), {"7": ("2", "768", "12")})

    def test_memory_that_slurm_does_not_count_keeps_no_job_from_its_node(self) -> None:
        warnings = self.imported(SINFO + "n|4|100\n", SQUEUE + "1|R|n|cpu=1,mem=100M\n2|R|n|cpu=1,mem=100M\n")
        self.assertIn("reduced the memory of jobs", warnings)
        self.assertEqual(self.tasks("mem"), {"1": ("100",), "2": ("0",)})

    def test_the_json_of_each_version_gives_the_same_scenario(self) -> None:
        hosts, cores, memory = ["n1", "n2"], [1, 3], [1000, 3000]
        old_nodes = {"nodes": [{"name": name, "state": "idle", "state_flags": ["DRAIN"] * (name == "n3"), "cpus": 8, "real_memory": 9000,
                                "gres": "gpu:t4:4(S:0)", "partitions": ["p"], "features": "ib"} for name in (*hosts, "n3")]}
        new_nodes = {"nodes": [{**one, "state": ["IDLE", *one["state_flags"]], "state_flags": [], "features": ["ib"]}
                               for one in old_nodes["nodes"]]}
        rows = {"sinfo": [{"nodes": {"nodes": names}, "node": {"state": state},
                           "cpus": {"minimum": 8, "maximum": 8, "total": 8 * len(names)},
                           "memory": {"minimum": 9000, "maximum": 9000}, "gres": {"total": "gpu:t4:4"}, "features": {"total": "ib"},
                           "partition": {"name": "p"}} for names, state in ((hosts, ["IDLE"]), (["n3"], ["IDLE", "DRAIN"]))]}
        by_index = {"allocated_nodes": {str(i): {"cpus": 2 * cores[i], "memory": memory[i]} for i in (0, 1)}}
        by_cores = {"allocated_nodes": [{"nodename": hosts[i], "cpus_used": 0, "memory_allocated": memory[i],
                                         "sockets": {"0": {"cores": {str(core): "allocated" for core in range(cores[i])}}}}
                                        for i in (0, 1)]}
        by_count = {"nodes": {"allocation": [{"name": hosts[i], "cpus": {"count": 2 * cores[i]}, "memory": {"allocated": memory[i]}}
                                             for i in (0, 1)]}}
        results = []
        for nodes, parts, new in ((old_nodes, by_index, False), (old_nodes, by_cores, False), (rows, by_cores, True),
                                  (new_nodes, by_count, True)):
            def job(state: str, numbers: Json, new: bool = new, **fields: Any) -> Json:
                return {"account": "a", "partition": "p", "job_state": [state] if new else state, **fields,
                        **{key: wrapped(value) if new else value for key, value in numbers.items()}}
            self.imported(nodes, {"jobs": [
                job("RUNNING", {"start_time": 1000, "submit_time": 900, "time_limit": 60}, job_id=1, nodes="n[1-2]", job_resources=parts,
                    tres_alloc_str="cpu=8,mem=4000M,node=2,billing=8" + ",gres/gpu=4,gres/gpu:t4=4" * new,
                    gres_detail=["gpu:t4:3(IDX:0-1,3)", "gpu:t4(CNT:1)"]),
                job("PENDING", {"submit_time": 1600, "time_limit": None}, job_id=2, array_task_string="1-3", tres_per_node="gres:gpu:t4:2",
                    tres_req_str="cpu=2,mem=2G,node=2"),
                job("COMPLETED", {}, job_id=3)]})
            self.assertEqual(self.tasks("agent", "cpus", "mem", "cards", "models", "tasks", "duration"), {
                "1.0": ("n1", "2", "1000", "3", "", "1", "3000"), "1.1": ("n2", "6", "3000", "1", "", "1", "3000"),
                "2": ("", "1", "1024", "2", "t4", "6", "")})
            results.append(self.read())
        self.assertEqual(self.agents("resources"), dict.fromkeys([*hosts, "n3"], "cpus:8;mem:9000;gpus:4"))
        self.assertEqual(len(set(results)), 1)

    def test_bad_tables_name_the_line_and_the_command(self) -> None:
        self.refused("line 1: there is no column CPUS; expected the output of `sinfo -N -o", "PARTITION AVAIL NODES STATE NODELIST\n")
        self.refused("there is no column CPUS; expected the output of `squeue -r -o", "JOBID ST NODES NODELIST(REASON)\n")
        self.refused("line 2: CPUS is '8\\+'; expected one row for each node", SINFO + "n[1-2]|8+|100\n")
        self.refused("line 3: the row has 2 fields; expected 3", SINFO + "a|1|1\nb|1\n")
        for hosts in ("n[1-", "n[2-1]", "n[]", "n]", "n[0-1000000]"):
            self.refused("line 2: NODELIST is .*; expected hosts such as", SINFO + f"{hosts}|8|100\n")
        self.refused("job '7' has the array", SINFO + "n|1|1\n", SQUEUE + "7_[1,3,5|PD||cpu=1\n")
        self.refused("too many tasks; expected at most 10000000", SQUEUE + "7_[1-1000000]|PD||cpu=11,node=11\n")
        self.refused("line 2: MEMORY is '256.000'", SINFO + "n|1|256.000\n")
        self.refused("line 1: 'n': there is no RealMemory", "NodeName=n CPUTot=4 State=IDLE\n")
        self.refused("line 1: 'n': CPUTot is 'x'", "NodeName=n CPUTot=x RealMemory=1 State=IDLE\n")
        self.refused("starts a list of jobs; expected squeue output", "JobId=1 JobName=a\n")
        self.refused("there are no agents", SQUEUE)


def node(name: str, cpus: int = 8, used: int = 0, features: str = "(null)") -> str:
    return (f"NodeName={name} Arch=x86_64\n   CPUAlloc={used} CPUTot={cpus}\n   AvailableFeatures={features}\n   Gres=fpga:2\n"
            f"   OS=Linux 6.1 #1 SMP\n   RealMemory=9000 AllocMem=0\n   MemSpecLimit=1000\n   State={'MIXED' if used else 'IDLE'}\n"
            "   Comment=once CPUTot=99\n\n")


def jobs(*each: Json) -> Json:
    return {"jobs": [{"job_id": i, "partition": "p", "job_state": "RUNNING", "nodes": "a", "tres_req_str": "cpu=1", **one}
                     for i, one in enumerate(each)]}


PLAIN = "PartitionName=p\n   Nodes=ALL\n   State=UP\n\nNo reservations in the system\nAccountingStorageEnforce = none\n"


class Rules(ImportTest):
    def test_whole_sources_lose_nothing_also_on_one_line(self) -> None:
        text = node("a", used=1) + node("b") + PLAIN
        for form in (text, text.replace("\n   ", " "), "$ scontrol show node\r\n" + text.replace("\n", "\r\n")):
            self.assertEqual(self.imported(form, jobs({"tres_per_node": "gres:fpga:1"})), "")
            self.assertEqual(self.agents("resources"), dict.fromkeys("ab", "cpus:8;mem:8000;fpga:2"))
        self.assertEqual((self.losses(), self.fits("fpga:1")), ("", 3))

    def test_limits_that_are_not_read_are_losses(self) -> None:
        for old, new, loss in (("AccountingStorageEnforce = none", "", "add `scontrol show config`"),
                               ("none", "limits", "limits of accounts"),
                               ("UP", "UP MaxTime=01:00:00", "time limits"), ("UP", "UP MaxNodes=1", "and limits of"),
                               ("UP", "UP MinNodes=2", "and limits of"), ("none", "none\nSelectType   = select/linear", "whole nodes")):
            self.imported(node("a", used=1) + PLAIN.replace(old, new), jobs({}))
            self.assertRegex(self.losses(), f"^.*{loss}.*agents: 1, errs: optimistic}}$")

    def test_what_nodes_report_counts_without_their_jobs(self) -> None:
        for nodes, free in ((node("a", used=6), 2), ({"nodes": [{"name": "a", "cpus": 8, "alloc_cpus": 5}]}, 3),
                            ("NODELIST CPUS MEMORY CPUS(A/I/O/T)\na 8 1 4/4/0/8\n", 4), ("NODELIST CPUS MEMORY STATE\na 8 1 alloc\n", 0)):
            self.imported(nodes, jobs({}))
            self.assertEqual(self.fits("cpus:1"), free)
        self.imported("NODELIST CPUS MEMORY STATE\na 8 1 mix\n", jobs({}))
        self.assertRegex(self.losses(), "only listed jobs count.*agents: 1, errs: optimistic")

    def test_jobs_are_split_within_what_their_nodes_report(self) -> None:
        self.imported(node("a", used=8) + node("b", used=2), SQUEUE + "1|R|a,b|cpu=5\n2|R|a,b|cpu=5\n")
        self.assertEqual(self.fits("cpus:1"), 6)
        self.assertIn("guessed how the resources of jobs", self.losses())

    def test_a_row_of_sums_is_no_node(self) -> None:
        self.assertIn("rows of totals: 1, 'Total'", self.imported(SINFO + "a|4|100\nb|4|100\n--|--|--\nTotal|8|200\n"))
        self.assertEqual(list(self.agents("name")), ["a", "b"])
        self.assertIn('without a state are assumed to accept jobs", agents: 2', self.losses())

    def test_reserved_nodes_are_for_the_jobs_of_their_reservation(self) -> None:
        self.imported("NODELIST CPUS MEMORY STATE\na 8 1 idle\nb 8 1 reserved\n")
        self.assertEqual(self.fits("cpus:8"), 1)
        reservations = ("ReservationName=r Nodes=a,b State=ACTIVE\nReservationName=later Nodes=d State=INACTIVE\n"
                        "ReservationName=cores Nodes=c\n     NodeName=c CoreIDs=0-1\n   State=ACTIVE\n")
        self.imported("".join(map(node, "abcd")), reservations, jobs({"resv_name": "r"}))
        self.assertEqual((self.fits("cpus:8"), self.drains("a"), self.drains("a,b")), (1, True, False))
        self.assertRegex(self.losses(), r"some cores.*agents: 1}\n.*begin later.*agents: 1, errs: optimistic")

    def test_partitions_can_be_down_or_exclusive(self) -> None:
        partitions = ("PartitionName=p Nodes=a State=UP AllowAccounts=x\nPartitionName=off Nodes=b State=DOWN\n"
                      "PartitionName=whole Nodes=c State=UP OverSubscribe=EXCLUSIVE\n")
        self.imported("".join(map(node, "abc")), partitions, jobs({}))
        self.assertEqual((self.fits("cpus:1"), self.fits("cpus:1", "--framework", "p"), self.drains("a")), (8, 7, False))
        self.assertRegex(self.losses(), "access restrictions and limits of partitions.*agents: 1, errs: optimistic")

    def test_a_job_moves_only_where_its_wishes_hold(self) -> None:
        nodes = node("a", features="x,y,z") + node("b", features="x") + PLAIN
        cases: list[tuple[Json, bool]] = [
            ({"features": "x&y"}, False), ({"features": "y|x"}, True), ({"features": "x|y&z"}, False), ({"features": "x|(y&z)"}, True),
            ({"features": "[y|z]"}, False), ({"shared": "none"}, False), ({"exclusive": ["true"]}, False),
            ({"shared": "user", "user_name": "ann"}, True), ({"shared": "user", "user_name": "bob"}, False),
            ({"excluded_nodes": "b"}, False), ({"required_nodes": "a"}, False), ({"requeue": False}, False),
            ({"nodes": "a,b", "tres_req_str": "cpu=2"}, False)]
        for wishes, moves in cases:
            for flags, first in (((), "a"), (("--anonymous",), "agent-1")):
                self.imported(nodes, jobs(wishes, {"nodes": "b", "user_name": "ann"}), flags=flags)
                self.assertEqual(self.drains(first), moves, (wishes, flags))

    def test_features_in_tables_and_those_that_rules_cannot_say(self) -> None:
        self.imported(node("a"), "JOBID|FEATURES|STATE|NODELIST|TRES_ALLOC\n1|x|y|R|a|cpu=1\n")
        self.assertIn("any_of: [{all: [x]}, {all: [y]}]", self.read())
        self.assertIn("lacks RESERVATION, OVER_SUBSCRIBE", self.losses())
        self.imported(node("a"), jobs(*({"features": text} for text in ("[x*1&y*2]", "x&", "(" * 999, "&".join(["(x|y)"] * 7)))))
        self.assertIn('--constraint of jobs", tasks: 4, errs: optimistic', self.losses())


if __name__ == "__main__":
    unittest.main()
