#!/usr/bin/env python3
"""Tests `meseta scenario from` with the files of Kubernetes and Slurm."""

import json
import os
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from import_case import ImportTest, Json


def node(name: str, labels: Json | None = None, spec: Json | None = None, ready: str = "True", **allocatable: str) -> Json:
    return {"kind": "Node", "metadata": {"name": name, "labels": labels or {}}, "spec": spec or {},
            "status": {"capacity": {"cpu": "999"}, "allocatable": {"cpu": "64", "memory": "256Gi", **allocatable},
                       "conditions": [{"type": "DiskPressure", "status": "False"}, {"type": "Ready", "status": ready}]}}


def container(**requests: Any) -> Json:
    return {"resources": {"requests": requests}}


def pod(name: str, *containers: Json, **spec: Any) -> Json:
    return {"kind": "Pod", "metadata": {"name": name, "namespace": "shop"}, "status": {"phase": "Running"},
            "spec": {"nodeName": "n", "containers": list(containers), **spec}}


def objects(*items: Json) -> Json:
    return {"kind": "List", "items": list(items)}


class Kubernetes(ImportTest):
    def test_the_example_in_one_file_and_as_lists_of_the_api_server(self) -> None:
        self.imported(self.example("kubernetes.json"))
        self.assertEqual(self.agents("resources"), {"cards-1": "cpus:15.89;mem:61440;disk:102400;gpus:2",
                                                    **{f"work-{i}": "cpus:7.91;mem:31047;disk:102400" for i in (1, 2, 3)}})
        self.assertEqual([self.agents(field)["cards-1"] for field in ("devices", "domain", "attributes")],
                         ["Tesla-T4", "north/north-b", "kubernetes.io/arch:amd64"])
        self.assertEqual(self.agents("count")["work-1"], "2")
        self.assertEqual(self.tasks("framework", "agent", "cards")["train-1"], ("lab", "", "1"))
        self.assertIn('{role: shop, limits: "cpus:20;mem:65536"}', self.read())
        tasks = self.summary()["tasks"]
        self.assertEqual((tasks["running"], tasks["pending"]), (7, 1))
        together = self.read()
        items = json.loads(self.example("kubernetes.json"))["items"]
        self.imported(*({"kind": f"{kind}List", "items": [{key: value for key, value in item.items() if key != "kind"}
                                                          for item in items if item["kind"] == kind]}
                        for kind in ("Pod", "ResourceQuota", "Node")))
        self.assertEqual(self.read(), together)

    def test_a_pod_selects_cards_by_any_label_and_a_zone_needs_no_region(self) -> None:
        selector = {"cloud.google.com/gke-accelerator": "nvidia-tesla-t4"}
        labels = {**selector, "nvidia.com/gpu.product": "Tesla-T4", "topology.kubernetes.io/zone": "b", "topology.rook.io/rack": "r"}
        self.imported(objects(pod("p", container(**{"nvidia.com/gpu": 1}), nodeSelector=selector),
                              node("n", labels, None, "True", **{"nvidia.com/gpu": "1", "gpu.intel.com/i915_monitoring": "1"})))
        self.assertEqual((self.tasks("models"), self.agents("domain")), ({"p": ("Tesla-T4",)}, {"n": "unknown/b/r"}))
        self.assertTrue(self.agents("resources")["n"].endswith(";gpus:1"))

    def test_quantities(self) -> None:
        sizes = {"1Gi": "1024", "1.5Gi": "1536", "1G": "954", "100M": "96", "129e6": "124", "1048576": "1", "2048Ki": "2", "1k": "1",
                 "1048576000m": "1", "0.125Ti": "131072", "1E3": "1"}
        cpus = {"100m": "0.1", "0.25": "0.25", "2": "2", "1500000u": "1.5", "1n": "0.001"}
        self.imported(objects(node("n"), *(pod(f"m{size}", container(memory=size)) for size in sizes),
                              *(pod(f"c{cpu}", container(cpu=cpu)) for cpu in cpus), pod("number", container(cpu=3))))
        self.assertEqual(self.tasks("cpus", "mem"), {**{f"m{size}": ("0", mib) for size, mib in sizes.items()},
                                                     **{f"c{cpu}": (count, "0") for cpu, count in cpus.items()}, "number": ("3", "0")})

    def test_bad_quantities(self) -> None:
        for size in ("1GB", "-1", "", "nan", "1 Gi"):
            self.refused("source-0: 'p': memory is .*; expected a quantity", objects(node("n"), pod("p", container(memory=size))))
        self.refused("expected at most 1000000000Mi", objects(node("n", memory="1Ei")))

    def test_a_pod_needs_what_the_scheduler_counts(self) -> None:
        sidecar = {**container(cpu="1"), "restartPolicy": "Always"}
        warnings = self.imported(objects(
            node("n", **{"amd.com/gpu": "2"}),
            pod("sum", container(cpu="1", memory="1Gi"), container(cpu="2"), overhead={"cpu": "250m", "memory": "120Mi"}),
            pod("init", container(cpu="1", memory="2Gi"), initContainers=[container(cpu="3", memory="1Gi"), container(cpu="2")]),
            pod("sidecar", container(cpu="2"), initContainers=[container(cpu="2500m"), sidecar]),
            pod("after", container(cpu="1"), initContainers=[sidecar, container(cpu="4")]),
            pod("limits", {"resources": {"requests": {"cpu": "1"}, "limits": {"cpu": "8", "amd.com/gpu": "2"}}}),
            pod("whole", container(cpu="1", memory="1Gi"), resources={"requests": {"cpu": "6"}}),
            pod("model", container(**{"nvidia.com/gpu": "1"}), nodeName="", nodeSelector={"nvidia.com/gpu.product": "H100"}),
            pod("nothing", {}), pod("huge", container(cpu="100001"), nodeName=""), {"kind": "Service", "metadata": {"name": "s"}}))
        self.assertEqual(self.tasks("cpus", "mem", "cards", "models"), {
            "sum": ("3.25", "1144", "0", ""), "init": ("3", "2048", "0", ""), "sidecar": ("3", "0", "0", ""), "after": ("5", "0", "0", ""),
            "limits": ("1", "0", "2", ""), "whole": ("6", "1024", "0", ""), "model": ("0", "0", "1", "H100")})
        for loss in ("no resources: 1, 'nothing'", "too large for a list of tasks: 1, 'huge'", "quotas: 1, 'Service'"):
            self.assertIn(loss, warnings)

    def test_nodes_that_take_no_pods(self) -> None:
        def taint(key: str) -> Json:
            return {"taints": [{"key": key, "effect": "NoSchedule"}]}
        warnings = self.imported(objects(node("plain", {"node-role.kubernetes.io/worker": ""}), node("cards", spec=taint("nvidia.com/gpu")),
                                         node("control", spec=taint("node-role.kubernetes.io/control-plane")),
                                         node("lost", ready="Unknown")))
        self.assertEqual(self.agents("attributes"), {"cards": "", "plain": "node-role.kubernetes.io/worker:true"})
        for loss in ("taints of nodes: 1, 'cards'", "no source lists tasks"):
            self.assertIn(loss, warnings)

    def test_the_lowest_quota_without_scopes_counts(self) -> None:
        def quota(hard: Json, **spec: Any) -> Json:
            return {"kind": "ResourceQuota", "metadata": {"name": "q", "namespace": "shop"}, "spec": {"hard": hard, **spec}}
        self.imported(node("n"), quota({"cpu": "4", "limits.cpu": "1", "limits.nvidia.com/gpu": "7", "pods": "3"}),
                      quota({"requests.cpu": "9", "requests.nvidia.com/gpu": "0"}), quota({"cpu": "2"}, scopes=["Terminating"]))
        self.assertIn('{role: shop, limits: "cpus:4;gpus:0"}', self.read())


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
