"""Dynamic reservations, which frameworks and operators make and undo."""

import contextlib
import unittest
from typing import Any

from case import Agent, Master, until
from holdings import (ANN, ANY, BOB, FOR_LONG, HALF, NONE, PORTS, QUARTER, ROLE, SHRUNK_AGENT, STRANGER, WHOLE,
                      GuardedMaster, OperatorCase, RoleCase, acl, acls, disk, form, in_both_formats, operation, reserved, stated, static,
                      volume)
from marks import Cause, Difference, differs, mesos
from messages import Json, amounts, labels, launch, resources, scalar, task
from peers import Scheduler

OWN = acls(reserve_resources=[acl("ann", roles=ANY)], unreserve_resources=[acl("ann", reserver_principals="ann")])
FOR_GOOD = acls(reserve_resources=[acl("ann", roles=ANY)], unreserve_resources=[acl("ann", reserver_principals=NONE)])

ANY_NAME = Difference("an operator reserves in the name of another principal", "400", "it is reserved", Cause.RELEASED,
                      "an operator can reserve for a framework that is to undo it")
NO_EXECUTOR = Difference("commands and default executors", "have an executor process, with an extra 0.1 cpus and 32 MB",
                         "are run by the agent itself", Cause.BETTER, "a task takes only what it asks for")


def reserve(entries: list[Json]) -> Json:
    return operation("RESERVE", entries)


def unreserve(entries: list[Json]) -> Json:
    return operation("UNRESERVE", entries)


def kept(agent: Agent) -> dict[str, float]:
    """What the agent itself knows as reserved for the role."""
    return amounts(agent.page("/state")["reserved_resources_full"].get(ROLE, []))


class ByFrameworks(RoleCase):
    def start(self, master: Master, has: list[Json] = HALF) -> tuple[Agent, Scheduler, Json]:
        agent, scheduler = self.agent_with(master, has), self.member(master)
        return agent, scheduler, self.offered(scheduler, has)

    def assert_round_trip(self, scheduler: Scheduler, offer: Json, mine: list[Json]) -> None:
        scheduler.accept(offer, reserve(mine))
        scheduler.accept(self.offered(scheduler, mine), unreserve(mine))
        self.offered(scheduler, HALF)

    @mesos("ReservationTest.ReserveThenUnreserve", "ReservationTest.GoodACLReserveThenUnreserve")
    def test_a_framework_reserves_and_unreserves(self) -> None:
        _, scheduler, offer = self.start(self.guarded("--authenticate-frameworks", *OWN))
        self.assert_round_trip(scheduler, offer, reserved(HALF))

    @mesos("ReservationTest.WithoutAuthenticationWithoutPrincipal", "ReservationTest.WithoutAuthenticationWithPrincipal")
    def test_that_needs_neither_a_login_nor_a_principal(self) -> None:
        master = self.master()
        self.agent_with(master, HALF)
        for login in None, ANN:
            scheduler = self.member(master, ROLE, login)
            self.assert_round_trip(scheduler, self.offered(scheduler, HALF), reserved(HALF, ROLE, login and login[0]))
            scheduler.call("TEARDOWN")

    @mesos("ReservationTest.ReserveTwiceWithDoubleValue")
    def test_fractions_add_up_exactly(self) -> None:
        _, scheduler, offer = self.start(self.master(), resources(24, 4096))
        part = reserved(resources(0.1, 512))
        scheduler.accept(offer, reserve(part))
        scheduler.accept(self.offered(scheduler, resources(23.9, 3584) + part), reserve(part))
        self.offered(scheduler, resources(23.8, 3072) + reserved(resources(0.2, 1024)))

    @mesos("ReservationTest.ReserveAndLaunchThenUnreserve")
    def test_a_reservation_outlives_the_task_that_came_with_it(self) -> None:
        _, scheduler, offer = self.start(self.master())
        mine = reserved(HALF)
        scheduler.accept(offer, reserve(mine), launch(task(offer, "t", "true", resources=mine)))
        self.assert_finishes(scheduler)
        scheduler.accept(self.gathered(scheduler, mine), unreserve(mine))
        self.offered(scheduler, HALF)

    @mesos("ReservationTest.ReserveShareWithinRole")
    def test_another_framework_of_the_role_is_offered_it(self) -> None:
        master = self.master()
        _, scheduler, offer = self.start(master)
        scheduler.accept(offer, reserve(reserved(HALF)))
        scheduler.decline(self.offered(scheduler, reserved(HALF)), FOR_LONG)
        self.offered(self.member(master), reserved(HALF))

    @mesos("ReservationTest.DropReserveTooLarge", "ReservationTest.DropReserveWithDifferentRole")
    def test_nothing_is_reserved_beyond_the_offer_or_for_another_role(self) -> None:
        _, scheduler, offer = self.start(self.master())
        for wish in reserved(resources(1, 1024)), reserved(HALF, "other"):
            scheduler.accept(offer, reserve(wish))
            offer = self.offered(scheduler, HALF)

    @mesos("ReservationTest.ResourcesCheckpointing", "ReservationTest.MasterFailover")
    def test_a_reservation_outlives_the_processes_of_agent_and_master(self) -> None:
        master = self.master()
        agent, scheduler, offer = self.start(master)
        scheduler.accept(offer, reserve(reserved(HALF)))
        until(lambda: kept(agent))
        master.crash()
        agent.crash()
        master.start()
        agent.start()
        self.offered(self.member(master), reserved(HALF))
        master.restart()
        self.offered(self.member(master), reserved(HALF))

    def restarted_with(self, has: list[Json], *operations: Json) -> Scheduler:
        master = self.master()
        agent, scheduler, offer = self.start(master, resources(8, 4096, disk=2048))
        scheduler.accept(offer, *({**one, "id": {"value": str(number)}} for number, one in enumerate(operations)))
        for _ in operations:
            self.assertEqual(scheduler.next("UPDATE_OPERATION_STATUS")["status"]["state"], "OPERATION_FINISHED")
        offer = scheduler.offer()
        agent.crash()
        self.assert_rescinded(scheduler, offer)
        scheduler.call("TEARDOWN")
        agent.restart("--resources", stated(has))
        return self.member(master)

    @mesos("ReservationTest.CompatibleCheckpointedResources", "ReservationTest.CompatibleCheckpointedResourcesWithPersistentVolumes")
    def test_an_agent_restarts_with_other_resources_that_suffice(self) -> None:
        mine, space = reserved(resources(8, 2048)), reserved(disk(1024))
        scheduler = self.restarted_with(resources(12, 2048, disk=1024), reserve(mine + space), operation("CREATE", volume(space)))
        self.offered(scheduler, resources(4, 0) + mine + volume(space))

    @mesos("ReservationTest.IncompatibleCheckpointedResources")
    @differs(SHRUNK_AGENT)
    def test_an_agent_that_restarts_with_too_little_keeps_what_fits(self) -> None:
        scheduler = self.restarted_with(resources(4, 2048), reserve(reserved(resources(8, 2048))))
        self.offered(scheduler, resources(4, 0) + reserved(resources(0, 2048)))

    @mesos("ReservationTest.BadACLDropReserve")
    def test_an_acl_forbids_to_reserve(self) -> None:
        _, scheduler, offer = self.start(self.guarded(*acls(reserve_resources=[acl(NONE, roles=ANY)])))
        scheduler.accept(offer, reserve(reserved(HALF)))
        self.offered(scheduler, HALF)

    @mesos("ReservationTest.BadACLDropUnreserve")
    def test_the_operation_after_a_forbidden_one_is_applied(self) -> None:
        _, scheduler, offer = self.start(self.guarded(*FOR_GOOD), WHOLE)
        scheduler.accept(offer, reserve(reserved(HALF)))
        scheduler.accept(self.offered(scheduler, HALF + reserved(HALF)), unreserve(reserved(HALF)), reserve(reserved(QUARTER)))
        self.offered(scheduler, QUARTER + reserved(resources(1.5, 768)))

    @mesos("ReservationTest.ACLMultipleOperations")
    def test_tasks_after_forbidden_operations_are_launched(self) -> None:
        _, scheduler, offer = self.start(self.guarded(*FOR_GOOD), WHOLE)
        large, small, after = reserved(HALF), reserved(QUARTER), QUARTER + reserved(resources(1.5, 768))
        scheduler.accept(offer, reserve(large))
        offer = self.offered(scheduler, HALF + large)
        for name, second, used in ("t", reserve(small), small), ("u", unreserve(small), large):
            scheduler.accept(offer, unreserve(large), second, launch(task(offer, name, "true", resources=used)))
            self.assert_finishes(scheduler, name)
            offer = self.gathered(scheduler, after)

    @mesos("ReservationTest.PreventUnreservingAlienResources")
    def test_another_role_neither_gets_nor_undoes_a_reservation(self) -> None:
        master = self.master()
        _, owner, offer = self.start(master)
        mine, rest = reserved(resources(0, 256)), resources(1, 256)
        owner.accept(offer, reserve(mine))
        offer = self.offered(owner, rest + mine)
        owner.call("SUPPRESS")
        owner.decline(offer)
        other = self.member(master, "other")
        other.accept(self.offered(other, rest), unreserve(mine))
        other.decline(self.offered(other, rest), FOR_LONG)
        owner.call("REVIVE")
        self.offered(owner, rest + mine)

    @mesos("ReservationCheckpointingTest.SendingCheckpointResourcesMessage")
    def test_the_agent_applies_the_operations_of_a_call_in_their_order(self) -> None:
        agent, scheduler, offer = self.start(self.master())
        cpus, mem = reserved(resources(1, 0)), reserved(resources(0, 256))
        scheduler.accept(offer, reserve(cpus), reserve(mem), unreserve(cpus))
        self.offered(scheduler, resources(1, 256) + mem)
        until(lambda: kept(agent) == {"mem": 256})


class Refusals(RoleCase):
    leader: Master
    agent_id: Json

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(GuardedMaster()))
        cls.agent_id = cls.enterClassContext(contextlib.closing(Agent(cls.leader))).registered()

    def assert_both(self, status: int, *arguments: Any) -> None:
        self.assertEqual([form(self.leader, path, *arguments) for path in ("/reserve", "/unreserve")], [status, status])

    @mesos("ReservationEndpointsTest.InvalidResource")
    def test_nothing_is_reserved_for_the_role_of_everybody(self) -> None:
        self.assert_both(400, self.agent_id, reserved([scalar("cpus", 4)], "*"))

    @mesos("ReservationEndpointsTest.InsufficientResources")
    def test_more_than_the_agent_has_is_a_conflict(self) -> None:
        self.assert_both(409, self.agent_id, reserved(resources(4, 4096)))

    @mesos("ReservationEndpointsTest.NoHeader", "ReservationEndpointsTest.BadCredentials")
    def test_strangers_are_refused(self) -> None:
        for login in None, STRANGER:
            self.assert_both(401, self.agent_id, reserved(HALF), login)

    @mesos("ReservationEndpointsTest.NoSlaveId", "ReservationEndpointsTest.NoResources")
    def test_a_request_needs_an_agent_and_resources(self) -> None:
        self.assert_both(400, None, reserved(HALF))
        self.assert_both(400, self.agent_id, None)


class ByOperators(OperatorCase):
    @mesos("ReservationEndpointsTest.AvailableResources")
    def test_free_resources_are_reserved_and_unreserved(self) -> None:
        self.start()
        self.change("/reserve", reserved(HALF))
        scheduler = self.member(self.leader)
        offer = self.offered(scheduler, HALF + reserved(HALF))
        scheduler.call("SUPPRESS")
        scheduler.decline(offer)
        self.change("/unreserve", reserved(HALF))
        scheduler.call("REVIVE")
        self.offered(scheduler, WHOLE)

    @mesos("ReservationEndpointsTest.ReserveOfferedResources", "ReservationEndpointsTest.UnreserveOfferedResources")
    def test_an_offer_that_is_in_the_way_is_rescinded(self) -> None:
        self.start()
        scheduler = self.member(self.leader)
        self.change_offered(scheduler, self.offered(scheduler, WHOLE), "/reserve", reserved(HALF))
        self.change_offered(scheduler, self.offered(scheduler, HALF + reserved(HALF)), "/unreserve", reserved(HALF))
        self.offered(scheduler, WHOLE)

    @mesos("ReservationEndpointsTest.ReserveAvailableAndOfferedResources", "ReservationEndpointsTest.UnreserveAvailableAndOfferedResources")
    def test_a_part_may_be_offered_and_a_part_free(self) -> None:
        self.start(has=HALF)
        scheduler = self.member(self.leader)
        for path, before in ("/reserve", list), ("/unreserve", reserved):
            offer, name = self.offered(scheduler, before(HALF)), path[1:]
            scheduler.accept(offer, launch(task(offer, name, resources=before(resources(1, 128)))))
            offer = self.offered(scheduler, before(resources(0, 384)))
            scheduler.call("SUPPRESS")
            scheduler.until(name, "TASK_RUNNING")
            scheduler.kill(name)
            scheduler.until(name, "TASK_KILLED")
            self.change_offered(scheduler, offer, path, reserved(HALF))
        self.offered(scheduler, HALF)

    @mesos("ReservationEndpointsTest.LabeledResources")
    def test_labels_keep_reservations_apart(self) -> None:
        self.start()
        first, second = (reserved(HALF, labels=labels(use=text)) for text in ("web", "db"))
        self.change("/reserve", first)
        self.change("/reserve", second)
        scheduler = self.member(self.leader)
        self.change_offered(scheduler, self.offered(scheduler, first + second), "/unreserve", first)
        offer = self.offered(scheduler, HALF + second)
        self.change("/unreserve", first, 409)
        self.change_offered(scheduler, offer, "/unreserve", second)
        self.offered(scheduler, WHOLE)

    @mesos("ReservationEndpointsTest.GoodReserveAndUnreserveACL", "ReservationEndpointsTest.GoodReserveACLMultipleRoles")
    def test_acls_permit_reservations_for_several_roles(self) -> None:
        self.start(*OWN)
        self.change("/reserve", reserved(HALF))
        self.change("/unreserve", reserved(HALF))
        self.change("/reserve", reserved(HALF, "a") + reserved(HALF, "b"))

    @mesos("ReservationEndpointsTest.BadReserveACL", "ReservationEndpointsTest.BadReserveACLMultipleRoles",
           "ReservationEndpointsTest.BadUnreserveACL")
    def test_acls_forbid_a_request_for_one_of_its_roles(self) -> None:
        self.start(*acls(reserve_resources=[acl("ann", roles="a"), acl(ANY, roles=NONE)],
                         unreserve_resources=[acl(ANY, reserver_principals=NONE)]))
        self.change("/reserve", reserved(HALF, "b"), 403)
        self.change("/reserve", reserved(HALF, "a") + reserved(HALF, "b"), 403)
        self.change("/reserve", reserved(HALF, "a"))
        self.change("/unreserve", reserved(HALF, "a"), 403)

    @mesos("ReservationEndpointsTest.NonMatchingPrincipal")
    @differs(ANY_NAME)
    def test_an_operator_reserves_in_any_name(self) -> None:
        self.start()
        self.change("/reserve", reserved(HALF, ROLE, "bob"))

    @mesos("ReservationEndpointsTest.ReserveAndUnreserveNoAuthentication")
    def test_without_a_login_a_reservation_has_any_principal_or_none(self) -> None:
        master = self.master()
        agent_id = self.agent(master).registered()
        for principal in None, "ann":
            for path in "/reserve", "/unreserve":
                self.assertEqual(form(master, path, agent_id, reserved(HALF, ROLE, principal), None), 202)

    @mesos("ReservationEndpointsTest.DifferentPrincipalsSameRole")
    def test_principals_keep_reservations_apart(self) -> None:
        self.start()
        for login in ANN, BOB:
            self.change("/reserve", reserved(HALF, ROLE, login[0]), login=login)
        self.offered(self.member(self.leader), reserved(HALF) + reserved(HALF, ROLE, "bob"))

    @mesos("ReservationEndpointsTest.AgentStateEndpointResources")
    @differs(NO_EXECUTOR)
    def test_the_state_of_an_agent_has_its_resources_by_reservation(self) -> None:
        fixed, dynamic = static(resources(2, 512)), reserved(resources(1, 512, disk=1024), "other")
        self.start(has=resources(4, 2048, disk=4096) + fixed + [PORTS])
        self.change("/reserve", dynamic)
        self.member(self.leader).run(resources=fixed + WHOLE)
        state = self.node.page("/state")
        mine = {"cpus": 2, "mem": 512, "disk": 0, "gpus": 0}
        self.assert_has(state, reserved_resources={ROLE: mine, "other": {"cpus": 1, "mem": 512, "disk": 1024, "gpus": 0}},
                        unreserved_resources={"cpus": 3, "mem": 1536, "disk": 3072, "gpus": 0, "ports": "[31000-32000]"},
                        reserved_resources_allocated={ROLE: mine},
                        unreserved_resources_allocated={"cpus": 2, "mem": 1024, "disk": 0, "gpus": 0})
        self.assertEqual(state["reserved_resources_full"].keys(), {ROLE, "other"})
        for role, entries in (ROLE, fixed), ("other", dynamic):
            self.assertCountEqual(state["reserved_resources_full"][role], in_both_formats(entries))
        self.assertCountEqual(state["unreserved_resources_full"], in_both_formats(resources(3, 1536, disk=3072) + [PORTS]))
        self.assert_finished(1)


if __name__ == "__main__":
    unittest.main()
