#!/usr/bin/env python3
"""Tests which workloads `meseta plan fit --file` finds in manifests and in services files."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from kubernetes_case import REQUIRED, WHOLE, ZONE, KubernetesTest, asking, node, pod, thing

CHART = """---
# Source: shop/templates/nothing.yaml
---
apiVersion: v1
kind: Service
metadata: {name: web}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: &labels
    app: old
    app: !!str web
spec:
  replicas: 2
  template:
    metadata: {labels: *labels}
    spec:
      nodeSelector:
      affinity: {podAffinity: null}
      containers:
      - name: web
        resources: {limits: {cpu: .5}}
---
apiVersion: v1
kind: Pod
metadata: {name: probe, annotations: {helm.sh/hook: test}}
spec: {containers: [{name: c}]}
"""


class Manifests(KubernetesTest):
    def setUp(self) -> None:
        super().setUp()
        self.imported([node("a"), node("b"), node("c", unschedulable=True), pod("p", "c"),
                       thing("LimitRange", "lab/usual", spec={"limits": [{"type": "Container", "default": {"cpu": "2"}}]}),
                       thing("RuntimeClass", "vm", overhead={"podFixed": {"cpu": "3"}})])

    def test_the_output_of_helm(self) -> None:
        self.assertEqual(self.fit(CHART)["fit_now"]["min"], 16)
        ran = self.meseta("plan", "fit", "cluster.yaml", "--file", "-", stdin=CHART)
        self.assertIn("Skipped: 1 Pod (hook test), 1 Service.", ran.stdout)

    def test_the_pods_of_each_kind_in_a_folder(self) -> None:
        template = {"template": {"spec": {"containers": [{}]}}}
        specs = {"Deployment": template, "StatefulSet": {**template, "replicas": 2}, "ReplicaSet": template, "DaemonSet": template,
                 "Job": {**template, "parallelism": 9, "completions": 5},
                 "CronJob": {"jobTemplate": {"spec": {**template, "parallelism": 2}}},
                 "HorizontalPodAutoscaler": {"minReplicas": 4, "scaleTargetRef": {"kind": "Deployment", "name": "deployment"}}}
        os.mkdir(os.path.join(self.folder, "all"))
        self.write("all/README.md", "Ours.")
        for number, (kind, spec) in enumerate(specs.items()):
            self.write(f"all/{number}.json", thing(kind, kind.lower(), spec=spec))
        self.assertEqual([one["placed"] for one in self.plan("fit", "--file", "all")["workloads"]], [4, 2, 1, 3, 5, 2])

    def test_what_the_api_server_adds(self) -> None:
        for wanted, copies in ((pod("lab/new", containers=[{}]), 4), (pod("lab/new"), 8), (pod("new", runtimeClassName="vm"), 2),
                               (pod("new", containers=[{}], resources={"limits": {"cpu": "2"}}), 4), (pod("new", "c"), 3)):
            self.assertEqual(self.fit(wanted)["fit_now"]["min"], copies, wanted)

    def test_losses(self) -> None:
        self.imported([*WHOLE, node("a"), pod("p", "a")])
        stateful = thing("StatefulSet", "db", spec={"replicas": 3, "template": pod("db"), "volumeClaimTemplates": [{}]})
        meshed = thing("Namespace", "shop", {"istio-injection": "enabled"})
        for loss, manifests in {"^$": [pod("new")], "either 1 .* runtime classes": [pod("new", runtimeClassName="vm")],
                                "optimistic 3 the storage classes": [stateful],
                                "optimistic 0 .* kind Kafka": [pod("new"), thing("Kafka", "k", spec={"kafka": {"replicas": 3}})],
                                "optimistic 1 .* webhook": [pod("new"), meshed]}.items():
            self.assertRegex(self.losses_in(self.fit(manifests)), loss)

    def test_mistakes(self) -> None:
        for error, manifests in (("Pod 'p': cpus is '1'; expected cpu, memory", pod("p", containers=asking({"cpus": 1}))),
                                 ("nodeSelector is a map; expected this key in the pod spec", pod("p", containers=[{"nodeSelector": {}}])),
                                 ("replicas is '-1'", CHART.replace("replicas: 2", "replicas: -1")),
                                 ("wanted:16:.*helm template", CHART.replace("replicas: 2", "replicas: {{ .Values.count }}")),
                                 ("'apiVersion' is given twice", CHART.replace("---\n", "")),
                                 ("no workload.*Skipped: 1 Secret", thing("Secret", "s"))):
            ran = self.meseta("plan", "fit", "cluster.yaml", "--file", self.write("wanted", manifests))
            self.assertEqual(ran.returncode, 2)
            self.assertRegex(ran.stderr, error)

    def test_quantities_in_a_task(self) -> None:
        for task, copies in {"cpus:500m;mem:64": 16, "cpus:0.1;mem:2Gi": 8, "cpu=250m,memory=3G": 4}.items():
            self.assertEqual(self.plan("fit", "--task", task)["fit_now"]["min"], copies, task)
        self.assertEqual(self.meseta("plan", "fit", "cluster.yaml", "--task", "mem:512m").returncode, 2)

    def test_a_cluster_that_is_not_from_kubernetes(self) -> None:
        self.write("cluster.yaml", "name: c\ncluster:\n" + "".join(
            f'  - {{name: {zone}, count: 2, resources: "cpus:4;mem:4096;gpus:1", devices: T4, domain: eu/{zone}}}\n' for zone in "xy"))
        apart = {"podAntiAffinity": {REQUIRED: [{"labelSelector": {}, "topologyKey": ZONE}]}}
        self.assertEqual(self.fit(pod("new", affinity=apart, containers=asking({"nvidia.com/gpu": 1})))["fit_now"]["min"], 2)
        services = 'services: [{name: web, command: run, instances: 5, resources: "cpus:2;mem:64", constraints: [zone == x]}]'
        self.assertEqual([(one["tasks"], one["placed"]) for one in self.fit(services)["workloads"]], [(5, 4)])


if __name__ == "__main__":
    unittest.main()
