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
        queue = "JOBID|ACCOUNT|PARTITION|STATE|NODES|CPUS|MIN_MEMORY|NODELIST\n1|a|cpu|COMPLETING|1|1|1G|\n2|a|cpu|RUNNING|1|1|1G|n01\n"
        self.assertIn("neither run nor wait: 1", self.imported(queue, self.example("sinfo.txt")))
        self.assertEqual(list(self.tasks("agent")), ["2"])

    def test_the_example(self) -> None:
        self.imported(self.example("squeue.txt"), self.example("sinfo.txt"))
        self.assertEqual(list(self.agents("name")), ["g1", "g2", "n01", "n02", "n03", "n04"])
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
                           "partition": {"name": "p"}} for names, state in ((hosts, ["MIXED"]), (["n3"], ["IDLE", "DRAIN"]))]}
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
        self.assertEqual(self.agents("resources"), dict.fromkeys(hosts, "cpus:8;mem:9000;gpus:4"))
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
        self.refused("there are no agents", SQUEUE)


if __name__ == "__main__":
    unittest.main()
