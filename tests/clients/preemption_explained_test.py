#!/usr/bin/env python3
"""Commands, pages, events and metrics explain priorities, preemption and loans."""

import json
import unittest
from typing import Any

import reference_test as reference
from cluster import Cluster, started, wait_until
from command_case import CommandTest
from full_cluster import FullCluster, ask
from master_client import Subscription, subscribed
from service_case import ServiceCase, service


class Explained(CommandTest, reference.MetricsCase):
    def start(self, *flags: str) -> FullCluster:
        cluster = FullCluster(self, *flags)
        self.masters = f"127.0.0.1:{cluster.master.port}"
        return cluster

    def says(self, part: str) -> Any:
        answers = []
        try:
            wait_until(lambda: answers.append(self.json("why", "--role", "urgent")) or part in answers[-1]["sentence"])
        finally:
            self.assertIn(part, answers[-1]["sentence"])
        return answers[-1]

    def test_a_preemption_is_told_from_the_demand_to_the_end(self) -> None:
        cluster = self.start()
        batch, urgent = cluster.fill(), cluster.urgent()
        self.says("It has sent no demand, so nothing is preempted for it")
        for _ in range(2):
            ask(urgent, priority=50)
        self.says("no task has a lower priority; wait, or raise its priority. Its priority 50 is capped at 0")
        stream = Subscription(self, cluster.api)
        cluster.quota("urgent", priority_max=10)
        answer = self.says("Capacity for 1 task of 'report' (priority 10) is held on agent 'node-1', where 1 task ('job') must end within")
        self.assertEqual((answer["reason"], answer["shapes"][0]["victims"][0]["task_id"]), ("preempting", "job"))
        self.assertIn("Task 'report' has not been launched yet", self.ok("why", "report"))
        self.assertIn("It is being preempted for a higher-priority demand in role 'urgent', and must end within", self.ok("why", "job"))
        self.assertEqual(self.rows("tasks")[0][-2:], ["0", "urgent"])
        self.assertEqual(cluster.api.page("/metrics/snapshot")["allocator/holds"], 1)
        cluster.let_job_end()
        batch.state_of("job", "TASK_LOST")
        statuses = iter(lambda: stream.next("TASK_UPDATED")["status"], None)
        for state in ("TASK_RUNNING", "TASK_GONE"):
            status = next(one for one in statuses if one["state"] != "TASK_KILLING")
            self.assertEqual((status["state"], status.get("reason")), (state, "REASON_CONTAINER_PREEMPTED"), status)
            self.assertIn("'urgent'", status["message"])
        urgent.next("OFFERS")
        self.assertIn("It was preempted for a higher-priority demand", self.ok("why", "job"))
        metrics = cluster.api.page("/metrics/snapshot")
        self.assertEqual([metrics[key] for key in ("master/preemptions/priority", "master/preemptions/loan", "allocator/holds/granted",
                                                   "master/tasks_gone", "master/tasks_lost")], [1, 0, 1, 1, 0])
        self.assertGreater(metrics["master/lost_work_secs/cpus"], 0)
        wait_until(lambda: cluster.logged("task_preempted"))
        (victim,), (capped,) = cluster.logged("task_preempted"), cluster.logged("priority_capped")
        self.assertRegex(victim, "task=job .* role=batch priority=0 cause=priority .* for_role=urgent for_shape=report for_priority=10")
        self.assertIn("role=urgent asked=50 priority=0", capped)

    def test_obstacles_are_named(self) -> None:
        cluster = self.start()
        cluster.fill()
        cluster.quota("batch", 3)
        cluster.quota("urgent", priority=10)
        urgent = cluster.urgent()
        ask(urgent)
        self.assertEqual(self.says("role 'batch' would fall below its guarantee")["shapes"][0]["obstacle"], "guarantee")
        cluster.quota("urgent", priority=10, limits={"cpus": {"value": 1}})
        self.says("role 'urgent' would exceed its limit")
        cluster.quota("urgent", priority=10)
        ask(urgent, 5)
        self.says("would not free enough capacity on any agent")

    def test_a_limit_of_tasks_away_is_named(self) -> None:
        cluster = self.start()
        batch = subscribed(self, cluster.master, role="batch")
        for name in ("a", "b"):
            batch.launch(batch.next("OFFERS")["offers"]["offers"][0], name, "sleep 600", cpus=2, away_group="db", away_max=1)
            batch.state_of(name, "TASK_RUNNING")
        cluster.quota("urgent", priority=10)
        urgent = cluster.urgent()
        ask(urgent, 4)
        self.says("too many tasks of group 'db' would be down at once")

    def test_hidden_tasks_and_quotas_are_not_named(self) -> None:
        hidden = {action: [{"principals": {"type": "ANY"}, field: {"type": "NONE"}}]
                  for action, field in (("view_tasks", "users"), ("get_quotas", "roles"))}
        cluster = self.start("--acls", json.dumps(hidden))
        cluster.fill()
        cluster.quota("batch", 3)
        cluster.quota("urgent", priority=10)
        ask(cluster.urgent())
        self.assertNotIn("batch", str(self.says("a role would fall below its guarantee")))
        cluster.quota("batch")
        self.assertNotIn("job", str(self.says("where 1 task must end")))

    def test_a_master_without_preemption_says_so_only_for_a_priority(self) -> None:
        master = started(self, Cluster())
        self.masters = f"127.0.0.1:{master.port}"
        urgent = subscribed(self, master, role="urgent")
        ask(urgent, 1000, priority=1)
        self.says("preemption is off; start the masters with --preemption")
        ask(urgent, 1000)
        wait_until(lambda: "preempt" not in self.ok("why", "--role", "urgent", "--json"))

    def test_loans_are_shown_with_what_stops_them(self) -> None:
        cluster = self.start()
        cluster.quota("urgent", 3, lend=True)
        cluster.fill()
        table = [["batch", "-", "-", "-", "-", "cpus:3"], ["urgent", "cpus:3", "-", "on", "cpus:3", "-"]]
        self.assertEqual(self.rows("quota"), table)
        self.assertEqual([(one["role"], one["lent"]["cpus"], one["borrowed"]["cpus"]) for one in self.json("quota")["loans"]],
                         [("batch", 0, 3), ("urgent", 3, 0)])
        urgent = cluster.urgent()
        self.assertIn("urgent makes no new loans while a framework receives offers without declaring a demand: 'reports'.",
                      self.ok("quota"))
        metrics = cluster.api.page("/metrics/snapshot")
        self.assertEqual([value for key, value in metrics.items() if "/loans/" in key], [3, 3, 1])
        self.assert_listed({key: 0 for key in metrics if key.split("/")[1] in ("preemptions", "lost_work_secs", "holds", "loans")},
                           reference.metrics("Preemption"))
        self.assertLessEqual(reference.families("Preemption"), self.families_of(cluster.master))
        ask(urgent, 4)
        self.says("loans are taken back only for demand within the guarantee")
        ask(urgent)
        self.says("is held on agent")
        self.assertEqual(self.rows("quota"), table)
        self.assertIn("to return a loan to role 'urgent'", self.ok("why", "job"))
        ask(urgent, count=0)
        wait_until(lambda: cluster.logged("holds_dropped"))
        cluster.let_job_end()
        wait_until(lambda: self.rows("quota") == [["urgent", "cpus:3", "-", "on", "-", "-"]])
        cluster.master.stop()
        cluster.master.command.remove("--preemption")
        cluster.master.start()
        wait_until(lambda: cluster.logged("lending_off"))
        self.assertIn("until the masters run with --preemption", self.ok("quota"))


class Services(ServiceCase):
    def test_a_service_is_found_by_its_name(self) -> None:
        cluster = FullCluster(self)
        self.masters = f"127.0.0.1:{cluster.master.port}"
        batch = cluster.fill()
        self.scheduler()
        self.start("up", self.file(service()))
        self.until(lambda: "Nothing is preempted for 'web'" in self.meseta("why", "web", status=None))
        self.assertRegex(self.meseta("why", "other", status=2), "Unknown task: other.*`meseta ps`. Framework ")
        cluster.let_job_end()
        batch.call("TEARDOWN")
        self.until(lambda: "and is running" in self.meseta("why", "web", status=None))


if __name__ == "__main__":
    unittest.main()
