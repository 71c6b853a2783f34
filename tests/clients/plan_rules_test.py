#!/usr/bin/env python3
"""`meseta plan fit` and `drain` with placement rules, priorities and budgets, and `fit --file`."""

import json
import unittest
from typing import Any

from manual_page import check_page
from plan_case import PlanCase, agents, service

Json = dict[str, Any]
WEB = {"name": "web", "labels": {"app": "web"}}
PREEMPTION = {"preemption": True}


def node(name: str, cpus: int = 4, more: str = "", **terms: object) -> Json:
    return dict(agents(name, 1, f"cpus:{cpus};mem:4096{more}", names=[name], **terms))


def stops(holder: Json) -> dict[str, int]:
    return {one["rule"]: one["agents"] for one in holder["stopped_by"]}


def places(answer: Json) -> list[tuple[str, str]]:
    return [(move["task"], move["to"] or move["reason"]) for move in answer["tasks"]]


def workload(name: str, replicas: int, cpu: str, kind: str = "Deployment", **spec: object) -> Json:
    pod = {"containers": [{"name": "main", "resources": {"requests": {"cpu": cpu}}}], **spec}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name},
            "spec": {"replicas": replicas, "template": {"metadata": {"labels": {"app": name}}, "spec": pod}}}


class RulesCase(PlanCase):
    def cluster(self, nodes: list[Json], *rows: str, **more: object) -> str:
        """A row is `name,agent,cpus`, and then maybe `rules,priority,resources`."""
        lines = ["name,agent,cpus,rules,priority,resources,mem"] + [row + "," * (6 - row.count(",")) + "0" for row in rows]
        (self.folder / "tasks.csv").write_text("\n".join(lines) + "\n")
        trace = {"format": "tasks", "jobs": "tasks.csv", "priorities": "policy" in more}
        return str(self.scenario(nodes, [{"name": "f", "role": "default", "offers": "on_demand", "trace": {}}], traces=[trace], **more))

    def drain(self, scenario: str, status: int = 0) -> Json:
        return dict(self.plan("drain", scenario, "--agents", "a", "--seeds", "1", status=status))


class Fit(RulesCase):
    def test_each_flag_is_a_rule(self) -> None:
        scenario = self.cluster(
            [node("a", labels={"hall": "x"}, tasks_max=3), node("b", labels={"hall": "y"}), node("c", taints=["gpu"]),
             node("d", cordoned=True)],
            "shy,a,0,shy", rules=[WEB, {"name": "shy", "anti_affinity": [{"tasks": ["app == web"]}]}])
        for flags, count in (([], 6), (["--toleration", "gpu"], 10), (["--constraint", "hall == x"], 2), (["--host-port", "80"], 2),
                             (["--label", "app=web"], 4), (["--rules", "web"], 4), (["--spread", "hall"], 5),
                             (["--one-per", "hostname"], 2)):
            answer = self.plan("fit", scenario, "--task", "cpus:500m;mem:1Gi", *flags)
            self.assertEqual((answer["fit_now"]["mean"], sum(step["count"] for step in answer["placements"])), (count, count), flags)
            self.assertEqual(answer["exact"], "--spread" not in flags)
        self.assertEqual(stops(self.plan("fit", scenario, "--task", "cpus:1")), {"tasks-max": 1, "no-cpus": 1, "taint": 1, "cordoned": 1})
        for flag, value in (("--rules", "wep"), ("--label", "app"), ("--host-port", "x"), ("--priority", "high"), ("--priority", "1"),
                            ("--constraint", "a =~ ("), ("--namespace", "shop")):
            self.refused(["fit", scenario, "--task", "cpus:1", flag, value], flag)

    def test_tasks_without_resources_take_a_slot(self) -> None:
        answer = self.plan("fit", self.cluster([node("a", tasks_max=5)], "t,a,4"), "--task", "cpus:0")
        self.assertEqual((answer["fit_now"]["mean"], answer["limited_by"]), (4, "tasks-max"))

    def test_victims_are_named_and_need_places(self) -> None:
        scenario = self.cluster([node("a", 6), node("b", 1)], "small,a,1,,-1", "large,a,3,,-2", policy=PREEMPTION)
        answer = self.plan("fit", scenario, "--task", "cpus:2")
        self.assertIn("3 more tasks fit now by preemption (1 without)", answer["answer"])
        self.assertIn("no place for 1 victim.", answer["answer"])
        self.assertEqual([step["victims"] for step in answer["placements"]], [[], ["large"], ["small"]])
        self.assertEqual({move["task"]: move["to"] for move in answer["victims"]}, {"small": "b", "large": None})
        self.assertEqual(self.plan("fit", scenario, "--task", "cpus:2", "--priority=-1")["fit_now"]["mean"], 2)

    def test_waiting_tasks_can_take_the_room(self) -> None:
        scenario = self.cluster([node("a", cordoned=True), node("b")], "runs,a,2", "waits,,3", "never,,9")
        self.assertIn("4 more tasks fit now, limited by cpus, or 1 if the waiting tasks are placed first",
                      self.plan("fit", scenario, "--task", "cpus:1")["answer"])
        answer = self.drain(scenario)
        self.assertFalse(answer["certain"])
        self.assertIn("If the waiting tasks are placed first, there is no place for 1 task.", answer["notes"])

    def test_a_service_needs_no_duration(self) -> None:
        scenario = self.scenario([node("a")], [service("web", 1, "cpus:1;mem:1")], duration=None)
        for at in ("peak", "2h"):
            self.assertEqual(self.plan("fit", scenario, "--task", "cpus:1", "--at", at, "--seeds", "1")["fit_now"]["mean"], 3)


class Drain(RulesCase):
    def test_it_is_certain_only_if_no_choice_strands_a_task(self) -> None:
        for cpus, certain in ((3, False), (5, True)):
            answer = self.drain(self.cluster([node("a", 5), node("b", cpus), node("c", 2)], "large,a,3", "small,a,2"))
            self.assertEqual((answer["safe"], answer["certain"], answer["exact"]), (True, certain, certain))
            self.assertEqual("if the scheduler chooses well" in answer["answer"], not certain)

    def test_a_task_follows_its_neighbour_to_an_agent_with_room_for_both(self) -> None:
        rules = [WEB, {"name": "near", "affinity": [{"tasks": ["app == web"]}]}]
        scenario = self.cluster([node("a"), node("b", 1), node("c")], "cache,a,2,near", "web,a,1,web", rules=rules)
        self.assertEqual(places(self.drain(scenario)), [("web", "c"), ("cache", "c")])

    def test_budgets(self) -> None:
        for cpus, limits, expected in ((4, [1], ["b"] * 3), (1, [1], ["b", "no-cpus", "budget"]), (4, [0], ["budget"] * 3),
                                       (4, [3, 3], ["budgets"] * 3)):
            budgets = [{"name": f"b{i}", "tasks": ["app == web"], "away_max": most} for i, most in enumerate(limits)]
            scenario = self.cluster([node("a"), node("b", cpus)], *(f"t{i},a,1,web" for i in range(3)), rules=[WEB], budgets=budgets)
            answer = self.drain(scenario, int(expected[-1] != "b"))
            self.assertEqual([to for _, to in places(answer)], expected)
            self.assertEqual([move["evicted_before"] for move in answer["tasks"]],
                             [None if "budget" in to else i for i, to in enumerate(expected)])

    def test_tasks_that_do_not_move(self) -> None:
        rules = [{"name": "logs", "every_agent": True}, {"name": "bare", "replaced": False}]
        scenario = self.cluster([node("a", more=";fpga:1"), node("b"), node("c", taints=["gpu"])], "logs,a,1,logs", "bare,a,1,bare",
                                "chip,a,1,,,fpga:1", rules=rules)
        answer = self.drain(scenario, 1)
        self.assertEqual(sorted(places(answer)), [("bare", "b"), ("chip", "no-resource")])
        self.assertEqual(stops(answer["tasks"][1]), {"no-resource": 1, "taint": 1})
        answer = self.drain(self.cluster([node("a"), node("b")], "bare,a,1,bare", rules=rules), 1)
        self.assertEqual((answer["safe"], answer["certain"], answer["tasks"][0]["replaced"]), (False, False, False))

    def test_preemption_spares_budgets_first_and_then_high_priorities(self) -> None:
        for away_max, victim in ((1, "lowest"), (0, "low")):
            scenario = self.cluster([node("a"), node("b"), node("c")], "high,a,4", "low,b,4,,-1", "lowest,c,4,web,-2", policy=PREEMPTION,
                                    rules=[WEB], budgets=[{"name": "web", "tasks": ["app"], "away_max": away_max}],
                                    imported_from="kubernetes")
            self.assertEqual(self.drain(scenario, 1)["tasks"][0]["victims"], [victim])

    def test_a_task_has_the_size_of_its_replacement_only_after_its_move(self) -> None:
        rules = [{"name": "grows", "replacement": "cpus:4"}, {"name": "shrinks", "replacement": "cpus:1"}]
        answer = self.drain(self.cluster([node("a"), node("b")], "web,a,1,grows", rules=rules))
        self.assertEqual(answer["utilization"]["cpus"]["after"]["mean"], 1)
        answer = self.drain(self.cluster([node("a"), node("b")], "web,a,3", "low,b,4,shrinks,-1", rules=rules, policy=PREEMPTION))
        self.assertEqual(places(answer), [("web", "b"), ("low", "b")])
        overcommitted = self.cluster([node("a"), node("b")], "web,a,2", "big,b,4,shrinks", "low,b,2,,-1", rules=rules, policy=PREEMPTION)
        self.assertEqual(places(self.drain(overcommitted, 1)), [("web", "no-cpus")])

    def test_a_preemption_that_breaks_a_budget_is_named(self) -> None:
        for away_max in (0, 1):
            scenario = self.cluster([node("a"), node("b"), node("c", 1)], "high,a,4", "low,b,1,web,-1", policy=PREEMPTION,
                                    rules=[WEB], budgets=[{"name": "web", "tasks": ["app"], "away_max": away_max}])
            self.assertEqual("breaks the budget web" in self.drain(scenario)["answer"], away_max == 0)

    def test_a_drained_agent_counts_for_spread(self) -> None:
        rules = [{**WEB, "spread": [{"tasks": ["app == web"], "per": "hostname"}]}]
        answer = self.drain(self.cluster([node("a"), node("b")], "t,a,1,web", "u,b,1,web", rules=rules), 1)
        self.assertIn("once those agents are deleted", answer["notes"][0])

    def test_simulated_tasks_keep_their_rules(self) -> None:
        scenario = self.scenario([node("a"), node("b")], [service("web", 2, "cpus:1;mem:1", rules="web")],
                                 rules=[{**WEB, "host_ports": ["80"]}])
        self.assertEqual(stops(self.drain(scenario, 1)["tasks"][0]), {"host-port": 1})

    def test_services_keep_their_constraints_and_their_data(self) -> None:
        for terms, reason in (({"constraints": ["hostname == a"]}, "constraint"), ({"data": {"path": "data", "size": 10}}, "volume")):
            services = [{"name": "db", "role": "db", "command": "sleep 1000", "resources": "cpus:1;mem:32", **terms}]
            scenario = self.scenario([node("a", more=";disk:100"), node("b")], None, services=services, changes=[], faults=[], goals=[])
            self.assertEqual([to for _, to in places(self.drain(scenario, 1))], [reason])


class File(RulesCase):
    def fit(self, scenario: str, *objects: Json, status: int = 0) -> Json:
        (self.folder / "new.yaml").write_text("".join(f"---\n{json.dumps(one)}\n" for one in objects))
        return dict(self.plan("fit", scenario, "--file", self.folder / "new.yaml", status=status))

    def test_says_what_stops_what_and_which_agents_are_missing(self) -> None:
        scenario = self.cluster([node("a"), node("b", labels={"disk": "ssd"})], "t,a,1")
        answer = self.fit(scenario, workload("db", 3, "2", nodeSelector={"disk": "ssd"}), workload("logs", 1, "1", "DaemonSet"), status=1)
        self.assertEqual([(one["tasks"], one["placed"]) for one in answer["workloads"]], [(3, 1), (2, 2)])
        self.assertEqual(stops(answer["workloads"][0]), {"constraint": 1, "no-cpus": 1})
        self.assertEqual(answer["missing"]["classes"], {"b": 2})
        self.refused(["fit", scenario, "--file", self.folder / "new.yaml", "--task", "cpus:1"], "--task")

    def test_a_workload_replaces_only_its_own_tasks(self) -> None:
        scenario = self.cluster([node("a", 5)], "web-5d8f7c9b64-x7k2p,a,2", "web-caches-x7k2p,a,1")
        answer = self.fit(scenario, workload("web", 2, "1"))
        self.assertEqual((answer["replaced"], answer["certain"], answer["fit_now"]["mean"]), (["web-5d8f7c9b64-x7k2p"], True, 4))
        self.assertIn("after the loss", self.plan("fit", scenario, "--file", self.folder / "new.yaml", "--failure-domain=agent")["answer"])

    def running_web(self, count: int, cpus: int, *rows: str, **more: object) -> str:
        return self.cluster([node("a", cpus)], *(f"web-5d8f7c9b64-x7k2{end},a,1" for end in "bcdf"[:count]), *rows, **more)

    def test_a_rolling_update_needs_room_beside_the_old_tasks(self) -> None:
        for count, cpus, strategy, fits, certain in (
                (3, 3, {}, False, False), (3, 4, {}, True, False), (3, 6, {}, True, True), (4, 4, {}, True, False),
                (3, 3, {"type": "Recreate"}, True, True), (3, 3, {"rollingUpdate": {"maxSurge": 0}}, True, False),
                (3, 3, {"rollingUpdate": {"maxUnavailable": "34%"}}, True, False),
                (4, 4, {"rollingUpdate": {"maxUnavailable": 0}}, False, False)):
            with self.subTest(count=count, cpus=cpus, strategy=strategy):
                web = workload("web", count, "1")
                web["spec"]["strategy"] = strategy
                answer = self.fit(self.running_web(count, cpus), web, status=int(not fits))
                self.assertEqual((answer["fits"], answer["certain"], answer["stalled"]), (fits, certain, [] if fits else ["web"]))
                self.assertEqual(stops(answer["workloads"][0]), {} if fits else {"no-cpus": 1})

    def test_a_service_starts_its_new_instance_first(self) -> None:
        for update, stalled in (({"unavailable": 0}, ["web"]), ({"unavailable": 1}, []), ({"order": "stop_first"}, [])):
            web = {"name": "web", "role": "default", "command": "true", "resources": "cpus:3", "update": update}
            answer = self.fit(self.cluster([node("a")], "web.1,a,3"), {"services": [web]}, status=len(stalled))
            self.assertEqual(answer["stalled"], stalled)

    def test_a_deployment_config_replaces_the_pods_of_its_revisions(self) -> None:
        scenario = self.cluster([node("a", 5)], "web-3-x7k2p,a,1", "web-db-x7k2p,a,1", "web-3-deploy,a,1")
        self.assertEqual(self.fit(scenario, workload("web", 1, "1", "DeploymentConfig"))["replaced"], ["web-3-x7k2p"])

    def test_a_rolling_update_can_preempt(self) -> None:
        answer = self.fit(self.running_web(1, 2, "low,a,1,,-1", policy=PREEMPTION), workload("web", 1, "1"))
        self.assertIn("the rolling update preempts 1 task", answer["answer"])

    def test_without_replicas_all_running_tasks_get_the_new_size(self) -> None:
        scenario, web = self.running_web(4, 4), workload("web", 1, "2")
        self.assertEqual(len(self.fit(scenario, web)["replaced"]), 4)
        scaler = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
                  "spec": {"scaleTargetRef": {"kind": "Deployment", "name": "web"}}}
        self.assertIn("2 of 4 tasks", self.fit(scenario, web, scaler, status=1)["answer"])
        del web["spec"]["replicas"]
        self.assertIn("2 of 4 tasks", self.fit(scenario, web, status=1)["answer"])

    def test_a_replacement_stays_with_its_volume(self) -> None:
        rules = [{"name": "db", "volumes": [{"any_of": [{"all": ["hostname == a"]}]}]}]
        answer = self.fit(self.cluster([node("a"), node("b", 8)], "db-0,a,1,db", rules=rules),
                          workload("db", 1, "6", "StatefulSet"), status=1)
        self.assertEqual((stops(answer["workloads"][0]), answer["missing"]["found"]), ({"volume": 1, "no-cpus": 1}, False))

    def test_a_services_file(self) -> None:
        scenario = self.cluster([node("a", more=";ports:[31000-31001]")], "t,a,1")
        answer = self.fit(scenario, {"services": [{"name": "web", "command": "true", "instances": 3,
                                                   "resources": "cpus:1", "ports": [80]}]}, status=1)
        self.assertEqual((answer["placed"], answer["fit_now"]["mean"], answer["limited_by"]), (2, 2, "ports"))


class Cordons(RulesCase):
    def test_a_drain_names_the_tasks_that_can_return(self) -> None:
        file = self.cluster([node("a"), node("b")], "one,a,1,any", "two,a,1", rules=[{"name": "any", "tolerations": ["*"]}])
        answer = self.plan("drain", file, "--agents", "a")
        self.assertFalse(answer["certain"])
        self.assertIn("Tasks that tolerate the cordon can be put back on a drained agent: 1 of them.", answer["notes"])


class Manual(unittest.TestCase):
    def test_the_page_of_the_rules(self) -> None:
        check_page(self, "docs/reference/placement.md", ".", 1, lambda text: text)


if __name__ == "__main__":
    unittest.main()
