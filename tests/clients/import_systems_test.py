#!/usr/bin/env python3
"""Tests `meseta scenario from` with the files of Kubernetes."""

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
                                                    **{f"work-{i}": "cpus:7.91;mem:31047;disk:102400" for i in (1, 2, 3, 4)}})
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
        self.assertEqual((self.agents("devices"), self.agents("domain")), ({"n": "Tesla-T4"}, {"n": "unknown/b/r"}))
        self.assertIn("cloud.google.com/gke-accelerator == nvidia-tesla-t4", self.read())
        self.assertIn(";gpus:1;", self.agents("resources")["n"])

    def test_quantities(self) -> None:
        sizes = {"1Gi": "1024", "1.5Gi": "1536", "1G": "953", "100M": "95", "129e6": "123", "1048576": "1", "2048Ki": "2", "1k": "0",
                 "1048576000m": "1", "0.125Ti": "131072", "1E3": "0"}
        cpus = {"100m": "0.1", "0.25": "0.25", "2": "2", "1500000u": "1.5", "1n": "0.001"}
        self.imported(objects(node("n"), *(pod(f"m{size}", container(memory=size)) for size in sizes),
                              *(pod(f"c{cpu}", container(cpu=cpu)) for cpu in cpus), pod("number", container(cpu=3))))
        self.assertEqual(self.tasks("cpus", "mem"), {**{f"m{size}": ("0", mib) for size, mib in sizes.items()},
                                                     **{f"c{cpu}": (count, "0") for cpu, count in cpus.items()}, "number": ("3", "0")})
        self.assertEqual([self.tasks("resources")[name] for name in ("m1G", "m1k", "m1Gi")], [("mem:0.675",), ("mem:0.001",), ("",)])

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
            "limits": ("1", "0", "2", ""), "whole": ("6", "1024", "0", ""), "model": ("0", "0", "1", ""), "nothing": ("0", "0", "0", "")})
        for loss in ("too large for a list of tasks: 1, 'huge'", "where pods run: 1, 'Service'"):
            self.assertIn(loss, warnings)

    def test_nodes_that_take_no_pods(self) -> None:
        def taint(key: str) -> Json:
            return {"taints": [{"key": key, "effect": "NoSchedule"}]}
        warnings = self.imported(objects(node("plain", {"node-role.kubernetes.io/worker": ""}), node("cards", spec=taint("nvidia.com/gpu")),
                                         node("control", spec=taint("node-role.kubernetes.io/control-plane")),
                                         node("lost", ready="Unknown")))
        self.assertEqual(self.agents("attributes"),
                         {"cards": "", "control": "", "lost": "", "plain": "node-role.kubernetes.io/worker:true"})
        for loss in ("are not ready", "no source lists tasks"):
            self.assertIn(loss, warnings)

    def test_the_lowest_quota_without_scopes_counts(self) -> None:
        def quota(hard: Json, **spec: Any) -> Json:
            return {"kind": "ResourceQuota", "metadata": {"name": "q", "namespace": "shop"}, "spec": {"hard": hard, **spec}}
        self.imported(node("n"), quota({"cpu": "4", "limits.cpu": "1", "limits.nvidia.com/gpu": "7", "pods": "3"}),
                      quota({"requests.cpu": "9", "requests.nvidia.com/gpu": "0"}), quota({"cpu": "2"}, scopes=["Terminating"]))
        self.assertIn('{role: shop, limits: "cpus:4;gpus:0"}', self.read())


if __name__ == "__main__":
    unittest.main()
