#!/usr/bin/env python3
"""Tests priorities as frameworks and operators give them to a real master."""

import os
import re
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, free_port, meseta, started, wait_until
from manual_page import check_page, without_root
from framework import Refused, scalar
from master_client import Json, subscribed
from priority_case import PriorityCase, labels, launch, next_status, task


class Frameworks(PriorityCase):
    def test_the_lowest_priority_of_tasks_and_frameworks_ends_first(self) -> None:
        self.running(task("first", 0.5, priority=-4), task("third", 0.5), priority=-2)
        self.running(task("second", 0.5, labels=labels(priority=-3)), task("fourth", 0.5), labels=labels(priority=-1))
        for name in ("first", "second", "third", "fourth"):
            before = self.names()
            self.in_background(f"for-{name}", "--cpus", "0.5")
            self.assertEqual(before - self.names(), {name})

    def test_an_away_limit_lets_a_higher_priority_end_instead(self) -> None:
        self.running(task("a", 0.5, priority=-3, away_group="db", away_max=1),
                     task("b", 0.5, labels=labels(priority=-2, away_group="db", away_max=1)),
                     task("c", 0.5, priority=-1), task("d", 0.5))
        self.execute("--cpus", "1")
        self.assertEqual(self.names(), {"b", "d"})

    def test_an_update_of_the_framework_changes_the_priority_of_its_tasks(self) -> None:
        framework = self.running(task("a", 2), capabilities=[{"type": "PARTITION_AWARE"}])
        connection = framework.connect()
        self.addCleanup(connection.close)
        update = {"framework_info": {**framework.info, "labels": labels(priority=-1)}, "suppressed_roles": ["*"]}
        framework.post(connection, {"type": "UPDATE_FRAMEWORK", "framework_id": framework.info["id"], "update_framework": update},
                       Mesos_Stream_Id=framework.stream_id)
        self.execute()
        self.assertEqual(next_status(framework, "TASK_GONE")["reason"], "REASON_CONTAINER_PREEMPTED")

    def test_a_task_group_ends_as_a_whole(self) -> None:
        executor = {"type": "DEFAULT", "executor_id": {"value": "pod"},
                    "resources": [scalar("cpus", 0.5), scalar("mem", 32), scalar("disk", 32)]}
        framework = self.running(task("a", 0.75, priority=-1), task("b", 0.75, labels=labels(priority=-2)), executor=executor)
        self.execute()
        for _ in range(2):
            self.assertEqual(next_status(framework, "TASK_LOST")["reason"], "REASON_CONTAINER_PREEMPTED")
        wait_until(lambda: not self.names())

    def test_bad_priorities_are_refused_by_name(self) -> None:
        with self.assertRaisesRegex(Refused, r"400: subscribe.framework_info.labels\[meseta.priority\]: .* not 'high'"):
            subscribed(self, self.cluster, labels=labels(priority="high"))
        framework = subscribed(self, self.cluster)
        launch(framework, task("a", away_max=1))
        self.assertIn("away_max: needs away_group", next_status(framework, "TASK_ERROR")["message"])
        shape = {"count": 1, "resources": [scalar("cpus", 1)], "priority": 10**9 + 1}
        with self.assertRaisesRegex(Refused, r"400: .*shapes\[0\].priority"):
            framework.call("REQUEST", request={"demand": {"shapes": [shape]}})


class Operators(PriorityCase):
    flags = (*PriorityCase.flags, "--acls", '{"register_frameworks": [{"principals": {"type": "NONE"}, "roles": {"values": ["shut"]}}]}')

    def highest(self, role: str) -> Json:
        framework = self.cluster.framework(role=role)
        framework.subscribe()
        framework.disconnect()
        return framework.stream.getheader("Meseta-Priority-Max")

    def test_only_a_framework_of_a_role_learns_its_highest_priority(self) -> None:
        self.quota("web", priority_max=7)
        self.quota("shut", priority_max=8)
        self.assertEqual([self.highest(role) for role in ("web/a", "other", "shut")], ["7", "0", None])

    def test_the_older_calls_for_quotas_leave_priorities_alone(self) -> None:
        self.quota("web", priority_max=7)
        request = {"role": "web", "guarantee": [scalar("cpus", 1)]}
        self.assertIn(b"has no quota", self.api.call("REMOVE_QUOTA", role="web").body)
        self.api.change("SET_QUOTA", quota_request=request)
        self.assertIn(b"already has a quota", self.api.send("POST", "/quota", request).body)
        self.assertEqual(self.api.send("DELETE", "/quota/web").status, 200)
        self.assertEqual(self.highest("web"), "7")

    def test_a_printed_configuration_turns_preemption_on(self) -> None:
        printed = meseta("mesos-master", f"--work_dir={self.folder}", "--ip=127.0.0.1", "--preemption", "--preemption_hold=7secs",
                         "--print-config")
        (self.folder / "flags.yaml").write_text(printed.stdout)
        flags = started(self, Daemon("master", "--config", str(self.folder / "flags.yaml"))).page("/flags")["flags"]
        self.assertEqual((flags["preemption"], flags["preemption_hold"][:2]), ("true", "7s"))


class Guide(unittest.TestCase):
    def test_its_commands_work_without_root(self) -> None:
        port = free_port()
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))

        def with_cluster(text: str) -> str:
            start, = re.findall(r"Start `(meseta local.*)`", text)
            return (f"    $ {start} --port {port} --work-dir work > local.log 2>&1 & cluster=$!\n"
                    f"    $ meseta agents --master 127.0.0.1:{port}\n    HOSTNAME ...\n    ... active ...\n\n"
                    f"{text.replace(':5050', f':{port}')}\n    $ kill $cluster; wait\n")

        check_page(self, "docs/operators/priorities.md", folder, 16, with_cluster, patience=120, prefix=without_root(folder))


if __name__ == "__main__":
    unittest.main()
