#!/usr/bin/env python3
"""Tests what an import says about new pods: their preferences, their admission, and the scopes of their losses."""

import os
import re
import sys
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from import_case import Json, agent, state
from kubernetes_case import HOST, WHOLE, ZONE, KubernetesTest, asking, expression, mounting, node, pod, thing

PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
ENFORCE = "pod-security.kubernetes.io/enforce"
CONFINED = {"runAsNonRoot": True, "allowPrivilegeEscalation": False, "seccompProfile": {"type": "RuntimeDefault"},
            "capabilities": {"drop": ["ALL"]}}
REPLACED = "(?s)^(?!.*replace)"


def marked(item: Json, **metadata: Any) -> Json:
    return {**item, "metadata": {**item["metadata"], **metadata}}


def running(name: str = "p", **spec: Any) -> Json:
    return pod(name, "a", **spec)


def owner(kind: str = "ReplicaSet", **spec: Any) -> Json:
    return thing(kind, "owner", spec={"template": pod("", **spec)})


def limited(cpu: str) -> list[Json]:
    return [{"name": "c", "resources": {"requests": {"cpu": "1"}, "limits": {"cpu": cpu}}}]


def limit_range(of: str = "Container", **cpus: str) -> Json:
    return thing("LimitRange", "r", spec={"limits": [{"type": of, **{key: {"cpu": value} for key, value in cpus.items()}}]})


def quota(hard: Json, **spec: Any) -> Json:
    return thing("ResourceQuota", "q", spec={"hard": hard, **spec})


def webhook(resource: str = "pods", **selectors: Json) -> Json:
    rule = {"operations": ["CREATE"], "apiGroups": [""], "resources": [resource]}
    return thing("MutatingWebhookConfiguration", "injector", webhooks=[{"rules": [rule], **selectors}])


class AdmissionTest(KubernetesTest):
    def cluster(self, *objects: Json, flags: tuple[str, ...] = ()) -> str:
        self.imported([*WHOLE, node("a"), pod("lab/other", "a"), *objects], flags=flags)
        return self.read()

    def rules(self, *objects: Json) -> str:
        """The set of rules of the pod `p`."""
        sets = dict(re.findall(r"  - name: (\S+)\n((?:    .*\n)*)", self.cluster(*objects)))
        return str(sets[self.tasks("rules")["p"][0]])

    def check(self, *cases: tuple[str, list[Json]]) -> None:
        for wanted, objects in cases:
            with self.subTest(wanted):
                self.assertRegex(self.rules(*objects), wanted)
                self.assertNotIn("rules: [", self.losses())


class Preferences(AdmissionTest):
    def test_what_the_scores_look_at(self) -> None:
        term = {"labelSelector": {"matchLabels": {"app": "secret"}}, "topologyKey": HOST}
        affinity = {"nodeAffinity": {PREFERRED: [{"weight": 7, "preference": expression("pool", "In", "secret")}]},
                    "podAntiAffinity": {PREFERRED: [{"weight": 9, "podAffinityTerm": term}]}}
        spread = [{**term, "topologyKey": ZONE, "whenUnsatisfiable": "ScheduleAnyway"}]
        self.check((r'pool == secret"\], weight: 7}]\n.*namespace == shop"\], weight: 9, apart: true', [running(affinity=affinity)]),
                   (r"prefers:\n +spread: .*zone.*\n +assumed", [running(topologySpreadConstraints=spread)]),
                   (r'default_spread: true\n +assumed: "cpus:0.1;mem:400"', [running(containers=[{}, *asking({"cpu": "0"})])]))
        self.assertNotIn("secret", self.cluster(running(affinity=affinity, topologySpreadConstraints=spread), flags=("--anonymous",)))

    def test_the_strategy_and_the_date(self) -> None:
        self.refused("--most-allocated: .*expected a Kubernetes cluster", state([agent("a")]), flags=("--most-allocated",))
        pods = [marked(running(f"p{day}"), creationTimestamp=f"2025-03-{day}T10:00:00Z") for day in (11, 14, 12, "xx")]
        self.assertIn('imported_at: "2025-03-14"\nmost_allocated: true', self.cluster(*pods, flags=("--most-allocated",)))

    def test_the_marks_of_autoscalers(self) -> None:
        mark = "karpenter.sh/do-not-disrupt"
        for flags in ((), ("--anonymous",)):
            text = self.cluster(running("q"), *(marked(one, annotations={mark: "true"}) for one in (running(), node("b"))), flags=flags)
            self.assertEqual((text.count(f"keeps_agent: {mark}"), text.count(f'".kept": {mark}')), (1, 1))


class Replacements(AdmissionTest):
    def test_the_template_counts(self) -> None:
        cards = {"containers": asking({"nvidia.com/gpu": "1"})}
        self.check((REPLACED, [running(), owner()]),
                   ('replacement: "cpus:3"', [marked(running(), generation=2), owner(containers=asking({"cpu": "3"}))]),
                   ("pool == new", [running(nodeSelector={"pool": "old"}), owner(nodeSelector={"pool": "new"})]),
                   ("hostname == a", [running(), owner(nodeName="a")]),
                   ("tolerations", [running("p", **cards, tolerations=[{"key": "nvidia.com/gpu"}]), owner("ReplicaSet", **cards)]),
                   ("volumes: .*zone == x", [running(owner="StatefulSet", volumes=mounting("c")), owner("StatefulSet"),
                                             thing("PersistentVolumeClaim", "c", spec={"volumeName": "v"}),
                                             thing("PersistentVolume", "v", {ZONE: "x"})]),
                   ("priority class does not exist", [running(priorityClassName="gone", priority="1e+09")]))

    def test_limit_ranges(self) -> None:
        self.check(('replacement: "cpus:2"', [running(containers=[{}]), limit_range(default="2")]),
                   ("above its limit", [running(), limit_range(default="500m")]), ("minimum", [running(), limit_range(min="2")]),
                   ("maximum", [running(containers=limited("3")), limit_range(max="2")]),
                   ("than the whole pod", [running(containers=[{}], resources={"limits": {"cpu": "1"}}), limit_range(defaultRequest="2")]),
                   ("the pod has no limit", [running(), limit_range("Pod", max="2")]),
                   ("maxLimitRequestRatio", [running(containers=limited("3")), limit_range(maxLimitRequestRatio="2.5")]),
                   (REPLACED, [running(containers=limited("2")), limit_range(min="1", max="2", maxLimitRequestRatio="2")]))

    def test_quotas(self) -> None:
        self.check(("must specify limits.cpu", [running(), quota({"limits.cpu": "9"})]),
                   (REPLACED, [running(), quota({"limits.cpu": "9"}, scopes=["Terminating"])]),
                   (REPLACED, [running(), quota({"pods": "1", "cpu": "1"})]),
                   ("exceeds the quota for pods", [running(), running("q"), quota({"pods": "1"}, scopes=["NotBestEffort"])]),
                   ("exceeds the quota for limits.cpu", [running(), limit_range(default="3"), quota({"limits.cpu": "2"})]))

    def test_the_namespace(self) -> None:
        baseline, restricted = (thing("Namespace", "shop", {ENFORCE: level}) for level in ("baseline", "restricted"))
        older = thing("Namespace", "shop", {ENFORCE: "restricted", ENFORCE + "-version": "v1.21"})
        capable = running(containers=[{"securityContext": {**CONFINED, "capabilities": {}}}])
        selecting = marked(baseline, annotations={"scheduler.alpha.kubernetes.io/node-selector": "pool = x"})
        chosen = running("q", nodeSelector={"pool": "x"})
        self.check((REPLACED, [running(), baseline]), ("hostPath", [running("q"), running(volumes=[{"hostPath": {}}]), baseline]),
                   (REPLACED, [running(containers=[{"securityContext": CONFINED}]), restricted]),
                   ("restricted refuses it: .*drop ALL", [capable, restricted]), (REPLACED, [capable, older]),
                   ("pool == x", [running(), chosen, selecting]), ("contradicts", [running(nodeSelector={"pool": "y"}), chosen, selecting]))

    def test_jobs(self) -> None:
        def job(failed: int, action: str = "Count", **spec: int) -> list[Json]:
            policy = {"rules": [{"action": action, "onPodConditions": [{"type": "DisruptionTarget"}]}]}
            return [running(owner="Job"), thing("Job", "owner", spec={"podFailurePolicy": policy, **spec}, status={"failed": failed})]
        self.check((REPLACED, job(5)), ("its backoffLimit", job(6)), (REPLACED, job(0, "Ignore", backoffLimit=0)),
                   ("podFailurePolicy", job(0, "FailJob")), ("PerIndex", job(0, backoffLimitPerIndex=0)))
        self.assertIn("if several of their pods are evicted", self.cluster(*job(5), running("q", owner="Job")))


class Losses(AdmissionTest):
    def test_what_is_unknown_is_a_loss_of_that_pod(self) -> None:
        growing = [running(), running("q"), limit_range(default="2"), quota({"limits.cpu": "3"})]
        for loss, objects in {"resized": [marked(running(), generation=2)], "make a Job fail": [running(owner="Job")],
                              "templates lack": [running(containers=[{}, {}]), owner()], "only some pods": growing,
                              "custom controllers": [running(owner="Cluster")]}.items():
            self.cluster(*objects)
            self.assertRegex(self.losses(), loss + r".*, rules: \[shop.owner\]}")
        ran = self.meseta("run", self.write("typo.yaml", self.read().replace("[shop.owner]", "[shop.onwer]")))
        self.assertIn("there is no rule set 'shop.onwer'", ran.stderr)

    def test_what_changes_the_room_has_no_scope(self) -> None:
        self.imported([node("a"), running(containers=asking({"memory": "100M"}))])
        self.assertRegex(self.losses(), r"(?s)budgets[^\n]*of_evictions: true}.*rounded[^\n]*pessimistic}")

    def test_webhooks(self) -> None:
        meshed = [running(), thing("Namespace", "shop", {"mesh": ""}), webhook(namespaceSelector={"matchLabels": {"mesh": ""}})]
        self.cluster(*meshed)
        self.assertIn('pods: injector", tasks: 1, rules: [shop.owner], roles: [shop]}', self.losses())
        self.assertNotRegex(self.cluster(*meshed, flags=("--anonymous",)), "injector|shop")
        self.assertRegex(self.losses(), r"webhook-1.*rules: \[rules-\d+\], roles: \[role-\d\]")
        self.assertNotIn("injector", self.cluster(webhook("services")))
        self.cluster(webhook(objectSelector=expression("inject", "In", "yes", "on")))
        self.assertEqual(["injector" in self.losses_in(self.fit(pod("new", "", {"inject": one}))) for one in ("yes", "no")], [True, False])

    def test_the_usual_webhooks_of_a_cloud_are_no_loss(self) -> None:
        usual = [marked(webhook(), name=name) for name in ("pod-identity-webhook", "vpc-resource-mutating-webhook")]
        for room, certain in (({}, True), ({"vpc.amazonaws.com/pod-eni": "9"}, False)):
            self.cluster(node("b", room=room), *usual)
            self.assertEqual((self.plan("drain", "--agents", "a")["certain"], self.fit(pod("new"))["certain"]), (certain, certain))

    def test_what_concerns_new_nodes_is_no_loss_of_a_drain(self) -> None:
        self.cluster(node("b"), running(owner="DaemonSet"), pod("q", "b", owner="DaemonSet", containers=asking({"cpu": "2"})))
        self.assertEqual(self.plan("drain", "--agents", "a")["losses"], [])
        self.assertEqual(self.fit(pod("new"))["losses"], [])
        self.assertIn("new nodes get the largest", self.losses_in(self.fit([pod(f"new{i}") for i in range(5)])))

    def test_a_loss_counts_only_in_its_direction(self) -> None:
        self.cluster(running(containers=asking({"memory": "100M"})))
        self.assertEqual([bool(self.fit(pod("new", containers=asking({"memory": size})))["losses"]) for size in ("1Gi", "8Gi")],
                         [False, True])
        for nodes, lost in ((["a"], False), (["a", "b"], True)):
            self.imported([*map(node, nodes), running()])
            self.assertEqual(bool(self.plan("shrink", "--failure-domain", "none")["losses"]), lost)

    def test_a_loss_counts_pods(self) -> None:
        self.cluster(node("b"), running(owner="Cluster"))
        self.assertIn("affects shop/p (1 pod)", self.meseta("plan", "drain", "cluster.yaml", "--agents", "a").stdout)


class Controllers(AdmissionTest):
    def test_a_pod_that_an_operator_ties_to_its_node_does_not_move(self) -> None:
        managed = [{"fieldsV1": {"f:spec": {"f:nodeName": {}}}}]
        for marks, moves in (({}, True), ({"labels": {"storage/node": "a"}}, False), ({"managedFields": managed}, False)):
            self.cluster(node("b"), marked(running(owner="InstanceManager"), **marks))
            self.assertEqual(self.drains("a"), moves)

    def test_a_daemon_set_without_pods_takes_room_on_new_nodes(self) -> None:
        for selector, nodes in (({"os": "windows"}, 1), ({}, 2)):
            self.cluster(owner("DaemonSet", containers=asking({"cpu": "2"}), nodeSelector=selector))
            self.assertEqual(self.fit([pod(f"new{i}") for i in range(7)])["missing"]["agents"], nodes)

    def test_a_budget_can_let_pods_go_that_are_not_ready(self) -> None:
        for ready, policy, drains in (("False", "AlwaysAllow", True), ("True", "AlwaysAllow", False), ("False", "IfHealthyBudget", False)):
            budget = thing("PodDisruptionBudget", "b", spec={"selector": {}, "minAvailable": 1, "unhealthyPodEvictionPolicy": policy})
            self.cluster(node("b"), budget, {**running(), "status": {"conditions": [{"type": "Ready", "status": ready}]}})
            self.assertEqual(self.drains("a"), drains)

    def test_a_folder_with_bare_arrays_gives_the_same_cluster(self) -> None:
        changed = owner(containers=asking({"cpu": "2"}))
        changed["spec"]["selector"] = {"matchLabels": {}}
        wanted = self.rules(running(), changed)
        self.assertIn("replacement", wanted)
        os.makedirs(f"{self.folder}/dump/shop")
        self.assertIn("without usage-*.jsonl files or Kubernetes objects", self.meseta("scenario", "from", "dump", "--force").stderr)
        self.write("dump/nodes.json", [*WHOLE, node("a"), running()])
        self.write("dump/shop/more.json", [{**marked(one, uid="1"), "kind": None} for one in (changed, thing("Service", "s"))])
        self.write("dump/shop/errors.json", ["forbidden"])
        self.assertIn("objects without a kind: 1, 'shop/s'", self.meseta("scenario", "from", "dump", "--force").stderr)
        self.assertIn(wanted, self.read())


class Manifests(AdmissionTest):
    def test_an_unknown_kind_is_a_loss(self) -> None:
        self.cluster()
        for version, kind, lost in (("acid.zalan.do/v1", "postgresql", True), ("apps/v1", "Deploymnet", True), ("v1", "Secret", False),
                                    ("monitoring.coreos.com/v1", "Prometheus", True), ("monitoring.coreos.com/v1", "PodMonitor", False)):
            self.assertEqual(kind in self.losses_in(self.fit([pod("new"), thing(kind, "x", apiVersion=version)])), lost, kind)

    def test_a_namespace_of_the_manifests_keeps_its_other_labels(self) -> None:
        self.cluster(thing("Namespace", "shop", {ENFORCE: "restricted"}))
        for labels, fits in (({"team": "x"}, False), ({ENFORCE: "baseline"}, True)):
            self.assertEqual(self.fit([pod("new"), thing("Namespace", "shop", labels)])["fits"], fits)

    def test_an_autoscaler_of_the_cluster_counts(self) -> None:
        spec = {"scaleTargetRef": {"name": "api"}, "minReplicaCount": 2, "maxReplicaCount": 47}
        self.cluster(thing("ScaledObject", "s", apiVersion="keda.sh/v1alpha1", spec=spec))
        answer = self.fit(thing("Deployment", "api", spec={"template": pod("")}))
        self.assertEqual(answer["workloads"][0]["placed"], 2)
        self.assertIn(" 47", answer["answer"])

    def test_a_quota_for_pods(self) -> None:
        self.cluster(running("old-0"), quota({"pods": "3"}))
        for name, count, loss in (("new", 2, []), ("new", 3, ["admits only part"]), ("old", 4, ["may be too small"])):
            answer = self.fit(thing("StatefulSet", name, spec={"replicas": count, "template": pod("")}))
            self.assertEqual(re.findall("admits only part|may be too small", self.losses_in(answer)), loss)

    def test_pods_with_cut_names_are_replaced(self) -> None:
        for name in ("n" * size for size in (46, 47, 54, 57, 63)):
            base = f"{name}-7b9c6d5f48-"[:58]
            self.cluster(running(base + "bcdfg", labels={"app": "web"}), running("n" * 58 + "hjklm", labels={"app": "db"}))
            answer = self.fit(thing("Deployment", name, spec={"selector": {"matchLabels": {"app": "web"}}, "template": pod("")}))
            self.assertEqual([one[-5:] for one in answer["replaced"]], ["bcdfg"], name)


if __name__ == "__main__":
    unittest.main()
