#!/usr/bin/env python3
"""For a cluster of Kubernetes, plans say what kube-scheduler will do, and then what the best packing could."""

import random
import unittest
from typing import Any

from import_case import Json
from kubernetes_case import HOST, REQUIRED, WHOLE, ZONE, KubernetesTest, asking, expression, node, pod, thing

PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
SIX = [node(name, {ZONE: "xyz"[index % 3], "node.kubernetes.io/instance-type": "plain"}) for index, name in enumerate("abcdef")]


def sized_pod(name: str, on: str, cpus: int, **more: Any) -> Json:
    return pod(name, on, {"app": name.split("-")[0]}, containers=asking({"cpu": str(cpus)}), **more)


def deployment(name: str, replicas: int, cpus: int) -> Json:
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": asking({"cpu": str(cpus)})}}
    return thing("Deployment", name, spec={"replicas": replicas, "template": template})


class Scores(KubernetesTest):
    def chosen(self, **spec: Any) -> str:
        """The nodes that some seed gives a new pod."""
        file = self.write("wanted.yaml", [pod("new", **spec)])
        return "".join(sorted({self.plan("fit", "--file", file, "--seeds", str(seed))["tasks"][0]["to"] for seed in range(1, 7)}))

    def test_the_emptiest_nodes_win_and_the_seed_breaks_the_tie(self) -> None:
        both = {"containers": asking({"cpu": "1", "memory": "2Gi"})}
        cluster = [*map(node, "abcd"), pod("old", "a", **both), *WHOLE]
        cluster[3]["spec"]["taints"] = [{"key": "old", "effect": "PreferNoSchedule"}]
        self.imported(cluster)
        self.assertEqual(self.chosen(**both), "bc")
        self.imported(cluster, flags=("--most-allocated",))
        self.assertEqual(self.chosen(**both), "a")

    def test_preferences_outweigh_room(self) -> None:
        self.imported([*map(node, "abc"), sized_pod("db", "a", 2), sized_pod("web", "b", 1), sized_pod("log", "c", 0), *WHOLE])

        def near(app: str) -> Json:
            return {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": HOST}

        self.assertEqual(self.chosen(), "c")
        on_a = expression(HOST, "In", "a")
        self.assertEqual(self.chosen(affinity={"nodeAffinity": {PREFERRED: [{"weight": 1, "preference": on_a}]}}), "a")
        self.assertEqual(self.chosen(affinity={"podAffinity": {PREFERRED: [{"weight": 1, "podAffinityTerm": near("db")}]}}), "a")
        self.assertEqual(self.chosen(affinity={"podAntiAffinity": {PREFERRED: [{"weight": 1, "podAffinityTerm": near("log")}]}}), "b")
        self.assertEqual(self.chosen(topologySpreadConstraints=[{**near("log"), "whenUnsatisfiable": "ScheduleAnyway"}]), "b")

    def test_in_a_large_cluster_it_can_miss_the_best_node(self) -> None:
        for nodes, misses in ((99, False), (400, True)):
            self.imported([node("a", room={"cpu": "64"}), *(node(f"n{i}") for i in range(nodes)), *WHOLE])
            self.assertEqual(self.chosen() != "a", misses)


class Answers(KubernetesTest):
    def test_few_seeds_are_enough_only_with_many_nodes_to_choose_from(self) -> None:
        self.imported([node("a"), *(node(f"n{i}") for i in range(20)), *WHOLE])
        for replicas, seeds in ((5, 10), (18, 100)):
            apart = deployment("db", replicas, 1)
            term = {"labelSelector": {"matchLabels": {"app": "db"}}, "topologyKey": HOST}
            apart["spec"]["template"]["spec"]["affinity"] = {"podAntiAffinity": {REQUIRED: [term]}}
            answer = self.fit([apart, deployment("web", 25, 1), deployment("large", 1, 2), deployment("log", 20, 0)])
            self.assertEqual(answer["scheduler_seeds"], seeds)

    def test_a_late_workload_of_high_priority_can_find_its_room_taken(self) -> None:
        self.imported([*map(node, "ab"), *WHOLE])
        urgent = deployment("urgent", 1, 4)
        urgent["spec"]["template"]["spec"]["priorityClassName"] = "system-node-critical"
        answer = self.fit([deployment("web", 2, 1), urgent])
        self.assertEqual((answer["fits"], sum(bool(task.get("preempted")) for task in answer["tasks"])), (True, 1))

    def test_lost_pods_are_spread_and_leave_no_large_gap(self) -> None:
        self.imported([*SIX, *(sized_pod(f"web-{i}", "abcdef"[i % 6], 1) for i in range(12)), *WHOLE])
        answer = self.plan("fit", "--task", "cpu=2")
        self.assertEqual((answer["fit_after_loss"]["max"], answer["best_packing"]["fit_after_loss"], answer["exact"]), (0, 2, False))
        text = self.meseta("plan", "fit", "cluster.yaml", "--task", "cpu=2").stdout
        self.assertRegex(text, r"^6 more pods fit now, .* none fits. The best packing found has room for 2 after a loss.\n")
        self.assertNotRegex(text, r"(?i) (agent|task)s?[ .,\n]")

    def test_a_drain_is_safe_only_with_each_seed(self) -> None:
        self.imported([*map(node, "abc"), sized_pod("small", "a", 1), sized_pod("large", "a", 3), sized_pod("one", "b", 1),
                       sized_pod("two", "c", 2), *WHOLE])
        answer = self.plan("drain", "--agents", "a")
        self.assertEqual((answer["safe"], answer["unplaced"]["min"], answer["unplaced"]["max"], answer["best_packing"]["unplaced"]),
                         (False, 0, 1, 0))
        self.assertEqual([(one["task"], one["to"]) for one in answer["tasks"] if one["task"] != "dns"], [("small", "b"), ("large", None)])
        self.assertEqual(self.plan("drain", "--agents", "a", "--seeds", str(answer["tasks_seed"]))["tasks"], answer["tasks"])
        shrink = self.plan("shrink", "--failure-domain", "none", "--keep", "b,c")
        self.assertEqual((shrink["steps"], shrink["stays"][0]["reason"], shrink["best_packing"]["remaining"]), ([], "scheduler", 2))
        self.assertIn("With fewer agents, kube-scheduler may fail to place large", shrink["answer"])

    def pool(self, name: str, cpus_of_pods: dict[str, list[int]]) -> list[Json]:
        """The last letter of a node's name is its zone."""
        nodes = [node(on, {ZONE: on[-1], "pool": name}) for on in cpus_of_pods]
        return nodes + [sized_pod(f"{name}{cpus}-{on}-{nth}", on, cpus, nodeSelector={"pool": name})
                        for on, all_cpus in cpus_of_pods.items() for nth, cpus in enumerate(all_cpus)]

    def test_another_pool_does_not_change_which_nodes_can_go(self) -> None:
        draw = random.Random(1)
        sizes = ([], [1], [1, 1], [2], [3])
        # After a loss, a packing begins with the large pods of this pool, and so leaves more pods than kube-scheduler does.
        full = self.pool("full", {f"full{nth}{zone}": cpus for zone in "abc" for nth, cpus in enumerate([[], [4], [4], *11 * [4 * [1]]])})
        whole = [{**one, "spec": {**one["spec"], "nodeSelector": {"pool": "main"}}} if one["kind"] == "Pod" else one for one in WHOLE]
        counts = set()
        for case in range(40):
            main = self.pool("main", {on: draw.choice(sizes) for on in ("a", "1a", "2a", "b", "1b", "c", "1c")})
            gone = []
            for cluster, kept in ((main, ()), (main + full, ("--keep", "full*"))):
                self.imported([*cluster, *whole])
                gone.append(len(self.plan("shrink", *kept)["steps"]))
            self.assertEqual(gone[0], gone[1], case)
            counts.add(gone[0])
        self.assertGreater(len(counts), 1)

    def test_new_nodes_suffice_for_the_scheduler_and_go_to_all_zones(self) -> None:
        prices = self.write("prices.csv", "instance type,EUR/month\nplain,100\n")
        self.imported([*SIX, *(sized_pod(f"old-{name}", name, 4) for name in "abcdef"), *WHOLE], flags=("--prices", prices))
        self.assertEqual([*self.fit([deployment("large", 6, 4)])["missing"]["classes"].values()], [2, 2, 2])
        missing = self.fit([deployment("small", 4, 1), deployment("large", 1, 4)])["missing"]
        self.assertEqual((missing["agents"], missing["bound"]), (5, 200))
        bought = self.plan("buy", "--file", "wanted.yaml", "--failure-domain", "none", "--keep", "*")
        self.assertEqual((bought["price"], bought["best_packing"]["price"], bought["proven"]), (1100, 800, False))

    def test_a_loss_counts_only_if_its_pod_moves(self) -> None:
        self.imported([*map(node, "abc"), sized_pod("web", "a", 1), sized_pod("db", "b", 1, owner="Cluster"), *WHOLE])
        self.assertTrue(self.plan("drain", "--agents", "a")["certain"])
        self.assertTrue(self.fit([deployment("api", 1, 1)])["certain"])
        answer = self.plan("drain", "--agents", "b")
        self.assertFalse(answer["certain"])
        self.assertRegex(self.losses_in(answer), r"^optimistic 1 custom controllers .*; affects shop/db$")

    def test_the_maximum_of_an_autoscaler_is_tried(self) -> None:
        self.imported([*map(node, "ab"), *WHOLE])
        scaler = thing("HorizontalPodAutoscaler", "api", spec={"maxReplicas": 50, "scaleTargetRef": {"kind": "Deployment", "name": "api"}})
        answer = self.fit([deployment("api", 2, 1), scaler])
        self.assertTrue(answer["fits"])
        self.assertIn("With the autoscalers at their maximum (api 50), there is a place for 8 of 50 tasks.", answer["answer"])

    def test_a_plan_for_zones_says_that_spread_can_make_one_node_worse(self) -> None:
        rule = {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
        for rules, domain, warns in (([rule], "zone", True), ([rule], "agent", False), ([], "zone", False)):
            self.imported([*SIX, sized_pod("web", "a", 1, topologySpreadConstraints=rules), *WHOLE])
            self.assertEqual("single agent was not tried" in "".join(self.plan("shrink", "--failure-domain", domain)["notes"]), warns)

    def test_an_anonymous_import_keeps_its_control_plane(self) -> None:
        masters = [node(name, {"node-role.kubernetes.io/control-plane": ""}) for name in "abc"]
        self.imported([*masters, node("d"), *WHOLE], flags=("--anonymous",))
        self.assertEqual([one["reason"] for one in self.plan("shrink")["stays"]], ["control-plane"] * 3)

    def test_the_summary_of_a_run_says_nodes_and_pods(self) -> None:
        self.imported([*map(node, "ab"), sized_pod("web", "a", 1), *WHOLE])
        self.assertRegex(self.meseta("run", "cluster.yaml").stdout,
                         r"(?s)\n2 nodes, 2 namespaces, .*\n  pods +submitted 2 .*\n  namespace +role")

    def test_a_name_is_not_taken_for_a_word(self) -> None:
        self.imported([*map(node, "ab"), *WHOLE])
        file = self.write("wanted.yaml", [deployment("agent", 1, 1)])
        self.assertIn("Deployment agent ", self.meseta("plan", "fit", "cluster.yaml", "--file", file).stdout)


if __name__ == "__main__":
    unittest.main()
