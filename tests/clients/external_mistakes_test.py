#!/usr/bin/env python3
"""`meseta check` finds and names mistakes that are planted in the correct framework of the docs, one at a time."""

import unittest

from python_frameworks import QUICK, QUICKER, FrameworkCase
from side_by_side import side_by_side
from sizes import FULL_SIZE, sized


class Mistakes(FrameworkCase):
    def finds(self, old: str, new: str, *rules: str, faults: str) -> None:
        """With these `faults` the first seeds show the mistake. At the full size, 50 seeds with all faults must show it."""
        aimed = ["--faults", faults, "--jobs", "1" if faults == "none" else "3", *(QUICK if "silence" in faults else QUICKER)]
        report = self.check(self.workers({old: new}), "--seeds", "1..50", "--fail-fast", *sized(aimed, ["--jobs", "25", *QUICK]), status=3)
        failure = report["failures"][0]
        self.assertIn(failure["rule"], rules, failure)
        self.assertLessEqual(set(failure["rules"]), set(rules), failure)
        self.assertTrue(failure["story"] and failure["repair"] and failure["docs"], failure)

    def test_it_never_reconciles(self) -> None:
        self.finds("dict(self.tasks)\n        super().reconcile(master)", "{}", "does-not-reconcile", "lost-task-runs", faults="lose_call")

    def test_it_reconciles_only_with_an_empty_list(self) -> None:
        self.finds("main(RepairedWorkers)", "main(Workers)", "does-not-reconcile", faults="lose_call")

    def test_it_reconciles_only_the_tasks_that_it_knows(self) -> None:
        self.finds('master.call("RECONCILE", tasks=[])', "pass", "lost-task-runs", faults="cut_off,break_stream")

    def test_it_does_not_subscribe_again(self) -> None:
        self.finds("time.sleep(1)", "time.sleep(3600)", "does-not-resubscribe", faults="none")

    def test_it_ignores_that_heartbeats_are_missing(self) -> None:
        self.finds("HEARTBEATS_MISSED_MAX = 5", "HEARTBEATS_MISSED_MAX = 1_000_000", "does-not-resubscribe", faults="silence_stream")

    def test_it_forgets_its_id(self) -> None:
        self.finds('self.info["id"] = master.framework_id', "pass", "new-framework-id", faults="none")

    def test_it_does_not_acknowledge(self) -> None:
        self.finds('if "uuid" in status:', "if False:", "does-not-acknowledge", faults="none")

    def test_it_crashes_if_the_failure_of_a_task_comes_twice(self) -> None:
        self.finds("state in TERMINAL and task_id in self.tasks", 'state == "TASK_FAILED" or state in TERMINAL and task_id in self.tasks',
                   "crashed", faults="repeat_update,kill_tasks")

    def test_it_does_not_replace_a_lost_task(self) -> None:
        self.finds("del self.tasks[task_id]", 'del self.tasks[task_id]; self.count -= state == "TASK_LOST"', "misses-goal",
                   faults="lose_call")


class Warnings(FrameworkCase):
    def test_bad_manners_are_named_and_do_not_fail(self) -> None:
        command = self.workers({
            'master.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": 600})': "pass",
            "time.sleep(1)": "time.sleep(0.001)",
            'f"worker-{uuid.uuid4().hex[:8]}"': 'min({f"worker-{n}" for n in range(self.count)} - set(self.tasks))'})
        scenario = self.scenario("{faults: [{kind: lose_call, after: ACCEPT}, {kind: break_stream, after: UPDATE, for: 3m}]}")
        report = self.check(command, "--seeds", "1..1", "--faults", "none", *QUICK, status=0, scenario=scenario)
        self.assertCountEqual([one["rule"] for one in report["warnings"]], ["holds-offers", "no-backoff", "reuses-task-ids"])


if not FULL_SIZE:  # There each case uses all processors.
    load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
