#!/usr/bin/env python3
"""`meseta check` finds and names mistakes that are planted in the correct framework of the docs, one at a time."""

import unittest

from python_frameworks import QUICK, FrameworkCase


class Mistakes(FrameworkCase):
    def finds(self, old: str, new: str, *rules: str, jobs: int = 25) -> None:
        """A mistake that most seeds show needs few `jobs`."""
        report = self.check(self.workers({old: new}), "--seeds", "1..50", "--fail-fast", "--jobs", str(jobs), *QUICK, status=3)
        failure = report["failures"][0]
        self.assertIn(failure["rule"], rules, failure)
        self.assertLessEqual(set(failure["rules"]), set(rules), failure)
        self.assertTrue(failure["story"] and failure["repair"] and failure["docs"], failure)

    def test_it_never_reconciles(self) -> None:
        self.finds("dict(self.tasks)\n        super().reconcile(master)", "{}", "does-not-reconcile", "lost-task-runs")

    def test_it_reconciles_only_with_an_empty_list(self) -> None:
        self.finds("main(RepairedWorkers)", "main(Workers)", "does-not-reconcile", jobs=10)

    def test_it_reconciles_only_the_tasks_that_it_knows(self) -> None:
        self.finds('master.call("RECONCILE", tasks=[])', "pass", "lost-task-runs")

    def test_it_does_not_subscribe_again(self) -> None:
        self.finds("time.sleep(1)", "time.sleep(3600)", "does-not-resubscribe", jobs=3)

    def test_it_ignores_that_heartbeats_are_missing(self) -> None:
        self.finds("HEARTBEATS_MISSED_MAX = 5", "HEARTBEATS_MISSED_MAX = 1_000_000", "does-not-resubscribe")

    def test_it_forgets_its_id(self) -> None:
        self.finds('self.info["id"] = master.framework_id', "pass", "new-framework-id", jobs=3)

    def test_it_does_not_acknowledge(self) -> None:
        self.finds('if "uuid" in status:', "if False:", "does-not-acknowledge", jobs=3)

    def test_it_crashes_if_the_failure_of_a_task_comes_twice(self) -> None:
        self.finds("state in TERMINAL and task_id in self.tasks", 'state == "TASK_FAILED" or state in TERMINAL and task_id in self.tasks',
                   "crashed")

    def test_it_does_not_replace_a_lost_task(self) -> None:
        self.finds("del self.tasks[task_id]", 'del self.tasks[task_id]; self.count -= state == "TASK_LOST"', "misses-goal", jobs=12)


class Warnings(FrameworkCase):
    def test_bad_manners_are_named_and_do_not_fail(self) -> None:
        command = self.workers({
            'master.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": 600})': "pass",
            "time.sleep(1)": "time.sleep(0.001)",
            'f"worker-{uuid.uuid4().hex[:8]}"': 'min({f"worker-{n}" for n in range(self.count)} - set(self.tasks))'})
        scenario = self.scenario("{faults: [{kind: lose_call, after: ACCEPT}, {kind: break_stream, after: UPDATE, for: 3m}]}")
        report = self.check(command, "--seeds", "1..1", "--faults", "none", *QUICK, status=0, scenario=scenario)
        self.assertCountEqual([one["rule"] for one in report["warnings"]], ["holds-offers", "no-backoff", "reuses-task-ids"])


if __name__ == "__main__":
    unittest.main()
