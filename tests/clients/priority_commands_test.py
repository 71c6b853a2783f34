#!/usr/bin/env python3
"""Tests `meseta execute` and `meseta up` with a master that preempts."""

import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, started, wait_until
from priority_case import PriorityCase, labels, next_status, task
from service_case import service

WHOLE = "cpus:2;mem:32"


class Execute(PriorityCase):
    def test_an_urgent_task_runs_after_a_victim_that_ignores_sigterm(self) -> None:
        self.quota("urgent", priority_max=10)
        pid = self.folder / "pid"
        victim = self.running(task("victim", 2, f"trap '' TERM; echo $$ > {pid}; exec sleep 600",
                                   kill_policy={"grace_period": {"nanoseconds": 10**9}}))
        wait_until(lambda: pid.exists() and pid.read_text())
        self.assertNotIn("warning", self.execute("--role", "urgent", "--priority", "10", command=f"! kill -0 {pid.read_text()}"))
        status = next_status(victim, "TASK_LOST")
        self.assertEqual(status["reason"], "REASON_CONTAINER_PREEMPTED")
        self.assertIn("'urgent'", status["message"])

    def test_a_loan_returns_and_the_borrower_says_so(self) -> None:
        self.lend("owner")
        self.in_background("own", "--role", "owner", "--cpus", "1")
        borrower = self.in_background("borrower", "--cpus", "1")
        self.execute("--role", "owner")
        self.assertIn("Preempted to return a loan to the role 'owner'", borrower.communicate(timeout=60)[1])
        self.assertEqual(borrower.returncode, 75)

    def test_it_tells_that_a_priority_is_capped(self) -> None:
        self.quota("web", priority_max=3)
        self.assertIn("the priority 9 is capped at 3, the maximum for the role 'web'", self.execute("--role", "web", "--priority", "9"))

    def test_it_tells_that_a_master_does_not_preempt(self) -> None:
        self.masters = f"127.0.0.1:{started(self, Daemon('local')).port}"
        self.assertIn("the priority has no effect", self.execute("--priority", "-1"))

    def test_a_bad_priority_is_refused(self) -> None:
        for bad in ("high", "1.5", "1000000001"):
            self.assertIn("--priority: ", self.execute("--priority", bad, status=2))

    def test_room_is_made_only_on_the_chosen_agent(self) -> None:
        self.running(task("lowest", 2, priority=-2))
        started(self, Daemon("agent", "--master", self.masters, "--hostname", "second", "--resources", "cpus:2;mem:128"))
        self.in_background("low", "--cpus", "2", "--priority", "-1")
        self.execute("--agent", "second")
        self.assertEqual(self.names(), {"lowest"})


class Reserved(PriorityCase):
    flags = ("--preemption", "--resources", "cpus(db):2;mem:1024;disk(db):1024")

    def test_a_described_task_uses_the_room_that_was_made_for_its_label(self) -> None:
        self.quota("db", priority_max=1)
        victim = self.in_background("victim", "--role", "db", "--cpus", "2")
        self.meseta("execute", "--role", "db", "--task", json.dumps(task("urgent", 1, "true", labels=labels(priority=1))))
        self.assertEqual(victim.wait(60), 75)

    def test_room_is_made_beside_a_persistent_volume(self) -> None:
        self.meseta("volumes", "create", "data", "--role", "db", "--size", "10MB", "--agent", self.api.agent_id()["value"])
        victim = self.in_background("victim", "--role", "db", "--cpus", "2", "--priority", "-1")
        self.execute("--role", "db", "--persistent-volume", "data:elsewhere", command="test -d elsewhere")
        self.assertEqual(victim.wait(60), 75)


class Services(PriorityCase):
    def setUp(self) -> None:
        super().setUp()
        self.quota("urgent", priority=1)
        self.scheduler()

    def preempt_and_await(self, victim: str, replacement: str) -> None:
        self.until(lambda: victim in self.names())
        self.execute("--role", "urgent", "--cpus", "2")
        self.until(lambda: replacement in self.names())
        self.until(lambda: f"{victim}: Preempted for a higher priority of the role 'urgent'" in self.meseta("ps"))

    def test_a_preempted_job_runs_again_without_retries(self) -> None:
        self.start("up", self.file(jobs=[{"name": "job", "command": "exec sleep 600", "resources": WHOLE}]))
        self.preempt_and_await("job.1", "job.2")

    def test_a_preemption_rolls_no_update_back(self) -> None:
        self.up(service(resources=WHOLE))
        slow = {"healthy_for": "10m", "timeout": "20m", "unavailable": 1, "failures": 1}
        self.start("up", self.file(service(command="exec sleep 601", resources=WHOLE, update=slow)))
        self.preempt_and_await("web.2", "web.3")
        self.assertEqual((self.ps()["state"], self.ps()["version"]), ("updating", 2))

    def test_a_role_lends_until_its_service_grows_and_takes_back_only_that(self) -> None:
        self.lend("owner")
        web = service(role="owner", resources="cpus:0.5;mem:32")
        self.start("up", self.file(web, service("waits", role="other", resources="cpus:9;mem:32")))
        self.until(self.names)
        for name in "abc":
            self.in_background(name, "--cpus", "0.5")
        self.meseta("scale", "web=2")
        self.until(lambda: "web.2" in self.names())
        self.assertEqual(len(self.names() & set("abc")), 2)


if __name__ == "__main__":
    unittest.main()
