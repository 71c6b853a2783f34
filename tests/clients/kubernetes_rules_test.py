#!/usr/bin/env python3
"""Tests that the objects of Kubernetes become the right rules and losses, in each form of file."""

import csv
import gzip
import json
import os
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from import_case import Json
from kubernetes_case import HOST, REQUIRED, WHOLE, ZONE, KubernetesTest, asking, expression, mounting, node, on_nodes, pod, thing

WEB = {"app": "web"}


def deleted(item: Json) -> Json:
    return {**item, "metadata": {**item["metadata"], "deletionTimestamp": "2025-01-01T00:00:00Z"}}


def budget(name: str = "web", status: Json | None = None, **spec: Any) -> Json:
    return thing("PodDisruptionBudget", name, spec={"selector": {"matchLabels": WEB}, **spec}, status=status)


def daemon(on: str, **spec: Any) -> Json:
    return pod(f"d-{on}", on, {"controller-revision-hash": on}, "DaemonSet",
               affinity=on_nodes(expression("metadata.name", "In", on)), **spec)


class Rules(KubernetesTest):
    def test_taints_and_closed_nodes(self) -> None:
        lost = node("e")
        lost["status"]["conditions"] = [{"type": "Ready", "status": "Unknown"}]
        self.imported([*(node(name, taints=[{"key": "k", "value": "v", "effect": effect}])
                         for name, effect in zip("abc", ("PreferNoSchedule", "NoSchedule", "NoExecute"))),
                       node("d", unschedulable=True), lost])
        for toleration, hosts in (({"key": "k"}, "a"), ({"key": "k", "value": "v"}, "abc"),
                                  ({"key": "k", "operator": "Exists", "effect": "NoExecute"}, "ac"),
                                  ({"operator": "Exists", "effect": "PreferNoSchedule"}, "a")):
            self.assertEqual(self.hosts(tolerations=[toleration]), hosts, toleration)

    def test_node_affinity_sees_labels_and_not_our_properties(self) -> None:
        self.imported([node("a", {ZONE: "x", "n": "3", "empty": ""}), node("b", {"zone": "x", "hostname": "a", "n": "12"}), node("c")])
        for terms, hosts in (([expression("zone", "In", "x")], "b"), ([expression("hostname", "Exists")], "b"),
                             ([expression("metadata.name", "In", "a")], "a"), ([expression("n", "NotIn", "3", "4")], "bc"),
                             ([expression("n", "Gt", "4"), expression("n", "DoesNotExist")], "bc"), ([expression("n", "Lt", "x")], ""),
                             ([{}], ""), ([{}, expression(HOST, "In", "c")], "c")):
            self.assertEqual(self.hosts(affinity=on_nodes(*terms)), hosts, terms)
        self.assertEqual(self.hosts(nodeSelector={"empty": ""}), "a")

    def test_which_pods_a_term_selects(self) -> None:
        self.imported([*map(node, "abcd"), pod("p", "a", {**WEB, "v": "1"}), pod("q", "b", {**WEB, "v": "2"}), pod("lab/r", "c", WEB),
                       thing("Namespace", "lab", {"team": "x"}), thing("Namespace", "shop")])
        team = {"namespaceSelector": {"matchLabels": {"team": "x"}}}
        cases: list[tuple[Json, str]] = [
            ({}, "ab"), ({"namespaces": ["lab"]}, "c"), ({"namespaceSelector": {}}, "abc"), (team, "c"),
            ({**team, "namespaces": ["shop"]}, "abc"), ({"matchLabelKeys": ["v", "other"]}, "a"), ({"mismatchLabelKeys": ["v"]}, "b"),
            ({"namespaceSelector": expression("kubernetes.io/metadata.name", "NotIn", "lab")}, "ab"),
            ({"labelSelector": None}, ""), ({"labelSelector": {}}, "ab")]
        for more, hosts in cases:
            terms = {REQUIRED: [{"labelSelector": {"matchLabels": WEB}, "topologyKey": HOST, **more}]}
            beside, apart = (self.hosts(labels={"v": "1"}, affinity={sort: terms}) for sort in ("podAffinity", "podAntiAffinity"))
            self.assertEqual((beside, set(apart)), (hosts, set("abcd") - set(hosts)), more)

    def test_spread(self) -> None:
        self.imported([node("a", {ZONE: "x", "pool": "p"}, {"cpu": "6"}), node("b", {ZONE: "y"}, taints=[{"key": "k"}]), node("c"),
                       deleted(pod("old", "a", WEB)), pod("lab/other", "a", WEB)])
        honor, pool = {"nodeTaintsPolicy": "Honor"}, {"pool": "p"}
        cases: list[tuple[Json, Json, int]] = [
            ({}, {}, 1), ({"maxSkew": 2}, {}, 2), (honor, {}, 4), ({**honor, "minDomains": 2}, {}, 1), ({}, pool, 4),
            ({"nodeAffinityPolicy": "Ignore"}, pool, 1), ({"labelSelector": {}}, {}, 4), ({"whenUnsatisfiable": "ScheduleAnyway"}, {}, 8)]
        for more, selector, copies in cases:
            rule = {"labelSelector": {"matchLabels": WEB}, "topologyKey": ZONE, "maxSkew": 1, **more}
            wanted = pod("new", "", WEB, topologySpreadConstraints=[rule], nodeSelector=selector)
            self.assertEqual(self.fit(wanted)["fit_now"]["min"], copies, more)

    def test_host_ports(self) -> None:
        def listening(**port: Any) -> Json:
            return {"ports": [{"containerPort": 80, **port}]}
        self.imported([*map(node, "abcdef"), pod("plain", "a", containers=[listening()]),
                       pod("network", "b", containers=[listening()], hostNetwork=True),
                       pod("init", "c", initContainers=[listening(hostPort=80)]),
                       pod("sidecar", "d", initContainers=[{**listening(hostPort=80), "restartPolicy": "Always"}]),
                       pod("udp", "e", containers=[listening(hostPort=80, protocol="UDP")]),
                       pod("address", "f", containers=[listening(hostPort=80, hostIP="127.0.0.2")])])
        self.assertEqual(self.hosts(containers=[listening(hostPort=80, hostIP="0.0.0.0")]), "ace")
        self.assertEqual(self.hosts(containers=[listening(hostPort=80, hostIP="127.0.0.3")]), "acef")

    def test_resources_and_the_limit_of_pods(self) -> None:
        resized = pod("resized", "b")
        resized["status"] = {"containerStatuses": asking({"cpu": "3"})}
        self.imported([node("a", room={"nvidia.com/gpu": "2", "example.com/fpga": "3", "hugepages-2Mi": "1Gi", "example.com/bytes": "1Ti"}),
                       node("b", room={"amd.com/gpu": "1"}), pod("idle", "a", containers=[{}]), pod("plain", "b"), resized,
                       pod("p", "a", containers=asking({"example.com/fpga": "1", "hugepages-2Mi": "256Mi"}))])
        for requests, copies in (({}, 16), ({"cpu": "1"}, 4), ({"example.com/fpga": "1"}, 2), ({"hugepages-2Mi": "256Mi"}, 3),
                                 ({"nvidia.com/gpu": "1"}, 2), ({"amd.com/gpu": "1"}, 1)):
            self.assertEqual(self.fit(pod("new", containers=asking(requests)))["fit_now"]["min"], copies, requests)

    def test_volumes(self) -> None:
        claims = {"near": {"volumeName": "near"}, "old": {"volumeName": "old"}, "new": {"storageClassName": "disk"}}
        self.imported([
            *WHOLE, pod("other", "b"),
            pod("db", "a", volumes=mounting("near")), *(node(name, {ZONE: zone}) for name, zone in zip("abc", "xyz")), node("d"),
            *(thing("PersistentVolumeClaim", name, spec=spec) for name, spec in claims.items()),
            thing("PersistentVolume", "near", spec={"nodeAffinity": {"required": {"nodeSelectorTerms": [expression(ZONE, "In", "x")]}}}),
            thing("PersistentVolume", "old", {"failure-domain.beta.kubernetes.io/zone": "x__y"}),
            thing("StorageClass", "disk", allowedTopologies=[{"matchLabelExpressions": [{"key": ZONE, "values": ["z"]}]}])])
        self.assertEqual([self.hosts(volumes=mounting(name)) for name in claims], ["a", "abd", "c"])
        drain = self.plan("drain", "--agents", "a")
        self.assertEqual((drain["safe"], self.losses_in(drain)), (False, ""))

    def test_priorities(self) -> None:
        full = asking({"cpu": "4"})
        self.imported([*map(node, "abc"), pod("low", "a", containers=full),
                       pod("top", "b", containers=full, priority=10**9, priorityClassName="top"),
                       pod("dns", "c", containers=full, priority=2 * 10**9),
                       thing("PriorityClass", "polite", value=5, preemptionPolicy="Never")])
        for name, hosts in {"": "", "polite": "", "top": "a", "system-cluster-critical": "ab", "system-node-critical": "abc"}.items():
            self.assertEqual(self.hosts(priorityClassName=name), hosts, name)
        self.assertEqual(self.hosts(thing("PriorityClass", "usual", value=1, globalDefault=True)), "a")

    def test_budgets(self) -> None:
        unseen = {"disruptionsAllowed": 0, "expectedPods": 0}
        for budgets, safe in (([budget(minAvailable=1)], True), ([budget(minAvailable="51%")], False),
                              ([budget(maxUnavailable="1%", status=unseen)], True), ([budget("lab/web", maxUnavailable=0)], True),
                              ([budget(minAvailable=1, status={"disruptionsAllowed": 0})], False),
                              ([budget(maxUnavailable=0, selector=None)], True), ([budget(maxUnavailable=0, selector={})], False),
                              ([budget(minAvailable=1), budget("again", minAvailable=1)], False)):
            self.imported([*budgets, node("a"), node("b"), pod("p", "a", WEB), pod("q", "b", WEB)])
            self.assertEqual(self.plan("drain", "--agents", "a")["safe"], safe, budgets)

    def test_pods_that_do_not_move(self) -> None:
        self.imported([node("a"), node("b", room={"cpu": "500m"}), daemon("a"), pod("etcd-a", "a", owner="Node"), deleted(pod("old", "a")),
                       pod("bare", "b", owner="", containers=[{}])])
        self.assertEqual([self.plan("drain", "--agents", name)["safe"] for name in "ab"], [True, False])

    def test_a_new_node_gets_one_pod_of_each_daemon_set_that_suits(self) -> None:
        cluster = [*(node(name, {"pool": "p"}) for name in "abc"), node("d", room={"cpu": "8"}), daemon("a"), daemon("b"),
                   daemon("c", tolerations=[{"key": "updated"}])]
        wider = thing("DaemonSet", "owner", spec={"template": {"spec": {"affinity": on_nodes(expression(HOST, "NotIn", "d"))}}})
        for objects, room in ((cluster, [3, 8]), ([*cluster, wider], [3, 7])):
            self.imported(objects)
            classes = self.agents("name")
            self.assertEqual([self.plan("fit", "--task", "cpus:1", "--set", f"cluster.{classes[name]}.count={count}")["fit_now"]["min"] - 17
                              for name, count in (("a", 4), ("d", 2))], room)

    def test_labels_of_single_pods_make_no_sets_of_rules_unless_they_are_selected(self) -> None:
        index = "apps.kubernetes.io/pod-index"
        self.imported([node("a"), *(pod(f"p{i}", "", {**WEB, index: str(i), "id": str(i)}) for i in range(600)),
                       budget(selector={"matchLabels": {index: "7"}})])
        self.assertEqual(len(set(self.tasks("rules").values())), 2)
        apart = {"podAntiAffinity": {REQUIRED: [{"labelSelector": {"matchLabels": {"id": "3"}}, "topologyKey": HOST}]}}
        self.assertIn("lacks the pod label id", self.losses_in(self.fit(pod("new", affinity=apart))))

    def test_a_new_node_gets_the_largest_pod_of_a_daemon_set_and_a_removed_one_takes_its_own(self) -> None:
        self.imported([*map(node, "ab"), daemon("a"), daemon("b", containers=asking({"cpu": "3"}))])
        self.assertEqual([self.fits("cpus:1", f"--set=cluster.4c-8g.count={count}") for count in (1, 2, 3)], [3, 4, 5])
        self.assertEqual([self.summary(f"--set=cluster.4c-8g.count={count}")["tasks"]["submitted"] for count in (1, 3)], [1, 3])
        self.assertIn("differ in their requests", self.losses())

    def test_a_run_starts_each_pod_on_its_node_even_if_that_is_full_or_cordoned(self) -> None:
        full = asking({"cpu": "4", "memory": "8Gi"})
        self.imported([node("a"), node("b", unschedulable=True), node("c"), pod("high", "a", containers=full, priority=2 * 10**9),
                       pod("lab/idle", "a", containers=[{}]), pod("low", "b", containers=full, priority=-1),
                       pod("web/urgent", "b", containers=[{}], priority=5)])
        self.summary("--out", "out")
        jobs = csv.DictReader(self.read("out/jobs.csv").splitlines())
        self.assertEqual({job["job_id"]: (job["metadata"].rpartition("agent=")[2],) for job in jobs}, self.tasks("agent"))

    def test_only_a_whole_dump_is_exact(self) -> None:
        whole = [*WHOLE, node("a"), pod("p", "a", volumes=mounting("c")), thing("PersistentVolumeClaim", "c", spec={"volumeName": "v"}),
                 thing("PersistentVolume", "v", spec={"csi": {"driver": "disk"}}), node("b")]
        for missing, loss in ((None, "^$"), (WHOLE[0], "disruption budgets"), (WHOLE[1], "quotas and limit ranges"), (WHOLE[2], "attach"),
                              (WHOLE[3], "one namespace")):
            self.imported([item for item in whole if item is not missing])
            answer = self.plan("drain", "--agents", "a")
            self.assertRegex(self.losses_in(answer), loss)
            self.assertEqual(answer["exact"], missing is None)

    def test_losses_have_a_direction_and_a_count(self) -> None:
        disk = [thing("PersistentVolumeClaim", "c", spec={"volumeName": "v", "accessModes": ["ReadWriteOnce"]}),
                thing("PersistentVolume", "v", spec={"csi": {"driver": "disk"}}), pod("p", "a", volumes=mounting("c"))]
        term = {"labelSelector": {}, "namespaceSelector": {"matchLabels": WEB}, "topologyKey": HOST}
        cases: dict[str, list[Json]] = {
            "^$": disk, "optimistic 1 the zones of volumes": disk[2:],
            "optimistic 1 .* attach": [*disk, thing("CSINode", "b", spec={"drivers": [{"name": "disk", "allocatable": {"count": 0}}]})],
            "optimistic 2 pods that share": [*disk, pod("q", "a", volumes=mounting("c"))],
            "most nodes": [node("b"), node("c")], "either 0 nodes lack fields": [{**node("b"), "spec": None}],
            "either 1 pods lack fields": [pod("p", "a", schedulerName=None)], "optimistic 1 .* all pending": [daemon("")],
            "either 2 .* other schedulers": [pod(name, "a", schedulerName="gang") for name in "pq"],
            "optimistic 1 .* gates": [pod("p", schedulingGates=[{"name": "g"}])],
            "optimistic 1 .* resource claims": [pod("p", "a", resourceClaims=[{"name": "c"}])],
            "optimistic 1 custom controllers": [pod("p", "a", owner="Workflow")],
            "pessimistic 1 rounded": [pod("p", "a", containers=asking({"memory": "100M"}))],
            "pessimistic 0 nodes that differ": [node("b", room={"memory": "8388616Ki"}), pod("p", containers=asking({"memory": "512Ki"}))],
            "pessimistic 1 .* being deleted": [deleted(pod("p", "a"))],
            "pessimistic 1 .* daemon sets": [node("b"), daemon("a")],
            "optimistic 3 daemon sets report": [thing("DaemonSet", "d", status={"currentNumberScheduled": 3})],
            "either 1 the labels of namespaces": [pod("p", "a", affinity={"podAntiAffinity": {REQUIRED: [term]}})],
            "optimistic 0 .* scopes": [thing("ResourceQuota", "q", spec={"hard": {"cpu": "1"}, "scopes": ["Terminating"]})],
            "either 0 .* may be truncated": [{"apiVersion": "v1", "items": []}],
            "either 0 .* last page": [{"kind": "PodList", "metadata": {"continue": "x"}, "items": []}]}
        for loss, objects in cases.items():
            self.imported([*WHOLE, node("a"), pod("plain", "a"), *objects])
            self.assertRegex(self.losses_in(self.summary()), loss)


class Forms(KubernetesTest):
    def test_each_form_gives_the_same_scenario(self) -> None:
        items = [node("a"), pod("p", "a", {"v": "1.10"}), pod("q", "a")]
        self.imported({"kind": "List", "items": items})
        wanted = (self.read(), self.read("cluster-tasks.csv"))
        blocks = ["\n".join(f"{key}: {json.dumps(value)}" for key, value in item.items()) for item in items]
        # Larger than the pieces in which files are read.
        fat = json.dumps({"items": [{**item, "note": '\\"}]' * 150_000} for item in items]}, indent=4)
        for sources in ([items], items, [items, items[1]], ["\n".join(map(json.dumps, items))], [fat], [gzip.compress(fat.encode())],
                        [fat.encode("utf-16")], [fat.encode("utf-8-sig")], ["# Ours\n---\n" + "\n---\n---\n".join(blocks)],
                        ["apiVersion: v1\nitems:\n" + "".join("- " + one.replace("\n", "\n  ") + "\n" for one in blocks) + "kind: List\n"]):
            self.imported(*sources)
            self.assertEqual([[line for line in text.splitlines() if "listed more than once" not in line]
                              for text in (self.read(), self.read("cluster-tasks.csv"))], [text.splitlines() for text in wanted])

    def test_broken_files(self) -> None:
        text = json.dumps({"items": [node("a"), pod("p", "a")]})
        for cut in (1, 2, 30):
            self.refused("source-0: invalid JSON .the input is truncated", text[:-cut])
        self.refused("gzip file is cut off", gzip.compress(text.encode())[:-9])
        self.refused("larger than 64 MiB", gzip.compress(b'{"items": [{"' + b"\\" * (66 << 20), 1))  # Escapes are read fastest.
        self.refused("'p': tolerations is a map; expected a list", pod("p", tolerations={"key": "k"}))
        self.refused("'p': operator is 'in'; expected one of In, NotIn", pod("p", affinity=on_nodes(expression("k", "in", "v"))))
        self.refused("source-0:4:1: a Node: name is missing", "kind: List\nitems: []\n---\nkind: Node\n")
        self.refused("the next value is larger than 4 MiB", "kind: List\nitems:\n- [" + ("x" * 9999 + ",") * 500 + "]")
        self.refused("kind is 'pod'; expected Pod", thing("pod", "p"))
        self.refused("unexpected character", "kind: List\n---\n,\n")
        self.refused("'forbidden'; expected objects", {"kind": "Status", "message": "forbidden"})


if __name__ == "__main__":
    unittest.main()
