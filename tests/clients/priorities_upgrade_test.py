"""Priorities with agents and registries of the released programs."""

import unittest
from pathlib import Path

from cluster import MESETA, leads, wait_until
from identity_test import QUICK, Program, agents
from master_client import Json, MasterClient, quota
from releases import Has, Release, for_each_release
from victim_case import PREEMPTING, Tenant, VictimCase, task

QUICK_AGENT = ("--registration-backoff-factor", "20ms")
SAYS_PID = "echo $$; exec sleep 600"


def labelled(priority: int) -> Json:
    return {"labels": [{"key": "meseta.priority", "value": str(priority)}]}


class OlderAgents(VictimCase):
    @for_each_release()
    def test_tasks_keep_their_priorities_through_a_failover_and_the_upgrade_of_their_agent(self, release: Release) -> None:
        self.start(*QUICK_AGENT, program=release.program)
        self.batch.run(task("lowest", 0.4, priority=4), task("low", 0.4, priority=5), task("field", 0.4, priority=50),
                       task("label", 0.4, labels=labelled(50)))
        self.batch.ask(0.4, priority=50)
        self.batch.run(task("shape", 0.4))
        self.fail_over()
        self.urgent.ask(0.4)
        self.assert_preempted("lowest")  # First, as the end of a victim waits behind its unacknowledged TASK_KILLING.
        self.urgent.run(task("first", 0.4))

        self.host.restart(program=MESETA)
        self.fail_over()
        self.urgent.ask(0.4)
        self.assert_preempted("low")
        self.assert_room_is_used(0.4, "first", "field", "label", "shape")

    @for_each_release()
    def test_tasks_keep_their_away_limit(self, release: Release) -> None:
        self.start(*QUICK_AGENT, program=release.program)
        self.batch.run(*(task(name, 0.5, away_group="db", away_max=1) for name in "ab"))
        self.urgent.run(task("other", 1, priority=5))
        self.fail_over()
        self.urgent.ask(1)
        self.assert_room_is_used(1, "a", "b")


class OlderRegistries(VictimCase):
    def start_on_registry_of(self, program: str) -> MasterClient:
        self.master = Program(self, "master", "--standby", *QUICK, program=program)
        self.host = self.agent(self.master, program=program)
        self.master.restart(*PREEMPTING, program=MESETA)
        wait_until(lambda: leads(self.master) and agents(self.master))
        return MasterClient(self.master)

    @for_each_release(lacking=Has.PRESENT_REGISTRY)
    def test_quotas_that_it_cannot_hold_are_refused_until_it_is_converted(self, release: Release) -> None:
        fields = {"lend": True, "priority": 1, "priority_max": 2}
        api = self.start_on_registry_of(release.program)
        plain = quota("web", guarantees=1)
        api.change("UPDATE_QUOTA", quota_configs=[plain])
        for field, value in fields.items():
            answer = api.call("UPDATE_QUOTA", quota_configs=[{**plain, field: value}])
            self.assertEqual(answer.status, 409)
            self.assertRegex(answer.body.decode(), f"'web', {field}: .* --upgrade-registry")
        self.master.restart("--upgrade-registry")
        wait_until(lambda: leads(self.master))
        api.change("UPDATE_QUOTA", force=True, quota_configs=[{**plain, **fields}])
        self.master.stop()
        self.registry("backup", self.master.folder.name, self.file)
        self.registry("restore", self.file, self.master.folder.name, "--replace")
        self.master.start()
        wait_until(lambda: leads(self.master))
        (config,) = api.get("GET_QUOTA")["status"]["configs"]
        self.assertEqual({field: config.get(field) for field in fields}, fields)

    @for_each_release()
    def test_a_framework_keeps_its_priority_before_it_subscribes_again(self, release: Release) -> None:
        self.start_on_registry_of(release.program)
        absent = Tenant(self, self.master, role="batch", priority=-5)
        absent.run(task("lowest", 2, SAYS_PID))
        self.batch = Tenant(self, self.master, role="batch")
        self.batch.run(task("low", 2, SAYS_PID, priority=-1))
        self.urgent = Tenant(self, self.master, role="web")
        self.fail_over()
        processes = {name: Path("/proc", self.host.first_line(name)) for name in ("lowest", "low")}
        self.urgent.ask(2)
        # The master may hear of the end only after 10 s, when the agent repeats an update that nobody has acknowledged.
        wait_until(lambda: not all(process.exists() for process in processes.values()))
        self.assertEqual([name for name, process in processes.items() if process.exists()], ["low"])
        absent.follow(self.master)


if __name__ == "__main__":
    unittest.main()
