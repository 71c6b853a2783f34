"""Priorities with agents and registries of the released programs. MESETA_RELEASED is as in identity_test.py."""

import unittest

from cluster import MESETA, leads, wait_until
from identity_test import Program, agents
from master_client import Json, MasterClient, quota
from victim_case import AWARE, PREEMPTING, Tenant, VictimCase, task


def labelled(priority: int) -> Json:
    return {"labels": [{"key": "meseta.priority", "value": str(priority)}]}


class OlderAgents(VictimCase):
    def assert_priorities_are_kept(self, upgraded: bool) -> None:
        for program in self.releases():
            self.start(program=program)
            self.batch.run(task("low", 0.5, priority=5), task("field", 0.5, priority=50), task("label", 0.5, labels=labelled(50)))
            self.batch.ask(0.5, priority=50)
            self.batch.run(task("shape", 0.5))
            if upgraded:
                self.host.restart(program=MESETA)
            self.fail_over()
            self.urgent.ask(0.5)
            self.assert_room_is_used(0.5, "field", "label", "shape")
            self.assert_preempted("low")

    def test_tasks_keep_their_priorities_through_a_failover(self) -> None:
        self.assert_priorities_are_kept(upgraded=False)

    def test_tasks_keep_them_through_the_upgrade_of_their_agent(self) -> None:
        self.assert_priorities_are_kept(upgraded=True)

    def test_tasks_keep_their_away_limit(self) -> None:
        for program in self.releases():
            self.start(program=program)
            self.batch.run(*(task(name, 0.5, away_group="db", away_max=1) for name in "ab"))
            self.urgent.run(task("other", 1, priority=5))
            self.fail_over()
            self.urgent.ask(1)
            self.assert_room_is_used(1, "a", "b")


class OlderRegistries(VictimCase):
    def start_on_registry_of(self, program: str) -> MasterClient:
        self.master = Program(self, "master", "--standby", program=program)
        self.host = self.agent(self.master, program=program)
        self.master.restart(*PREEMPTING, program=MESETA)
        wait_until(lambda: leads(self.master) and agents(self.master))
        return MasterClient(self.master)

    def test_quotas_that_it_cannot_hold_are_refused_until_it_is_converted(self) -> None:
        fields = {"lend": True, "priority": 1, "priority_max": 2}
        for program in self.releases():
            api = self.start_on_registry_of(program)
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

    def test_a_framework_keeps_its_priority_before_it_subscribes_again(self) -> None:
        for program in self.releases():
            self.start_on_registry_of(program)
            absent = Tenant(self, self.master, role="batch", priority=-5, capabilities=AWARE)
            absent.run(task("lowest", 2))
            self.batch = Tenant(self, self.master, role="batch")
            self.batch.run(task("low", 2, priority=-1))
            self.urgent = Tenant(self, self.master, role="web")
            self.fail_over()
            self.urgent.ask(2)
            self.assert_room_is_used(2, "low")
            absent.follow(self.master)


if __name__ == "__main__":
    unittest.main()
