"""What a framework can say of itself, and change later."""

import contextlib
import unittest
from typing import Any

from case import Case, Master
from marks import mesos
from messages import Json, capabilities, value
from streams import END, Patience
from verdicts import starts


MULTI = {"capabilities": capabilities("MULTI_ROLE")}


class Descriptions(Case):
    leader: Master

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(Master()))

    def answer(self, **info: Any) -> str | int:
        """The type of the first event, or the status if there is no stream."""
        stream = self.scheduler(self.leader, subscribes=False, **info).open()
        if stream.status != 200:
            return stream.status
        with stream.changed:
            stream.changed.wait_for(lambda: stream.inbox, Patience.seconds)
            return stream.inbox[0]["type"]

    def assert_returns(self, before: Json, after: Json) -> None:
        first = self.scheduler(self.leader, failover_timeout=600, **before)
        first.close()
        second = self.scheduler(self.leader, subscribes=False, id=first.id, failover_timeout=600, **after)
        self.assertEqual(second.subscribe()["framework_id"], first.id)

    @mesos("FrameworkInfoValidationTest.ValidateRoles")
    def test_a_framework_has_role_or_roles_as_its_capability_says(self) -> None:
        two = {"roles": ["a", "b"]}
        valid: list[Json] = [{}, {"role": "c"}, MULTI, {**MULTI, **two}]
        invalid: list[Json] = [two, {**two, "role": "c"}, {**MULTI, "role": "c"}, {**MULTI, **two, "role": "c"},
                               {**MULTI, "roles": ["a", "b", "a"]}, {**MULTI, "roles": ["a", "/b"]}]
        self.assertEqual([self.answer(**info) for info in valid], ["SUBSCRIBED"] * len(valid))
        self.assertEqual([self.answer(**info) for info in invalid], ["ERROR"] * len(invalid))

    @mesos("FrameworkInfoValidationTest.ValidateFrameworkID")
    def test_the_id_of_a_framework_has_no_slash(self) -> None:
        self.assertEqual(self.answer(), "SUBSCRIBED")
        self.assertEqual([self.answer(id=value(name)) for name in ("", "0f8fad5b-d9cb-469f-a165-70867728950e-0042", "a/b", "a/..")],
                         ["SUBSCRIBED", "SUBSCRIBED", "ERROR", "ERROR"])

    @mesos("FrameworkInfoValidationTest.ValidateOfferFilters")
    def test_a_negative_least_offer_is_refused(self) -> None:
        filters = {"a": {"min_allocatable_resources": {"quantities": [{"quantities": {"cpus": {"value": -2}}}]}}}
        self.assertEqual(self.answer(**MULTI, roles=["a"], offer_filters=filters), "ERROR")

    @mesos("FrameworkInfoValidationTest.ValidateUpdate")
    def test_an_update_changes_roles_but_not_principal_user_or_checkpoint(self) -> None:
        scheduler = self.scheduler(self.leader, **MULTI, roles=["a"], principal="ann", user="ann")
        changes: list[Json] = [{"roles": ["a", "b"]}, {"principal": "bob"}, {"user": "bob"}, {"checkpoint": True}]
        answers = [scheduler.post("UPDATE_FRAMEWORK", update_framework={"framework_info": {**scheduler.info, **one}}) for one in changes]
        self.assertEqual([answer.status for answer in answers], [200, 400, 400, 400])

    @mesos("FrameworkInfoValidationTest.MissingMultiRoleCapability")
    def test_roles_need_their_capability(self) -> None:
        stream = self.scheduler(self.leader, subscribes=False, roles=["a"]).open()
        self.assertEqual(stream.status, 200)
        self.assertTrue(stream.next("ERROR")["message"])
        stream.next(END)

    @mesos("FrameworkInfoValidationTest.AcceptMultiRoleFramework")
    def test_a_framework_has_several_roles(self) -> None:
        self.assertEqual(self.answer(**MULTI, roles=["a", "b"]), "SUBSCRIBED")

    @mesos("FrameworkInfoValidationTest.UpgradeToMultiRole")
    def test_a_framework_returns_with_roles_instead_of_a_role(self) -> None:
        self.assert_returns({"role": "a"}, {**MULTI, "roles": ["a"]})

    @mesos("FrameworkInfoValidationTest.DowngradeFromMultipleRoles")
    def test_a_framework_returns_with_a_role_instead_of_roles(self) -> None:
        self.assert_returns({**MULTI, "roles": ["a", "b"]}, {"role": "a"})

    @mesos("FrameworkInfoValidationTest.RoleChangeWithMultiRole")
    def test_a_framework_returns_with_a_further_role(self) -> None:
        self.assert_returns({**MULTI, "roles": ["a"]}, {**MULTI, "roles": ["a", "b"]})


class OwnMasters(Case):
    @mesos("FrameworkInfoValidationTest.MultiRoleWhitelist")
    def test_each_role_of_a_framework_must_be_listed_if_the_master_lists_roles(self) -> None:
        self.assertTrue(starts("--roles", "a"))
        scheduler = self.scheduler(self.master("--roles", "a"), subscribes=False, **MULTI, roles=["a", "b"])
        self.assertTrue(scheduler.open().next("ERROR")["message"])

    @mesos("FrameworkInfoValidationTest.RoleChangeWithMultiRoleMasterFailover")
    def test_a_framework_with_a_task_returns_to_a_new_master_with_another_role(self) -> None:
        master, agent, first = self.cluster(role="a", failover_timeout=600)
        self.running(first)
        first.close()
        master.restart()
        agent.registered()
        second = self.scheduler(master, subscribes=False, id=first.id, failover_timeout=600, **MULTI, roles=["b"])
        self.assertEqual(second.subscribe()["framework_id"], first.id)


if __name__ == "__main__":
    unittest.main()
