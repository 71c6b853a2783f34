"""Schedules of maintenance, machines that go down, and inverse offers."""

import time
import unittest

from case import Master, until
from holdings import LOWER_CASE
from holdings import BOB, FOR_LONG, NONE, STRANGER, RoleCase, acl, acls
from marks import Cause, Difference, differs, mesos
from messages import Json, launch, span, task, value
from peers import Scheduler
from streams import Login, request

NAMED, NUMBERED, BOTH = {"hostname": "node1"}, {"ip": "192.0.2.2"}, {"hostname": "node3", "ip": "192.0.2.3"}
CAPITAL, LOWERED = {"hostname": "Node1"}, {"hostname": "node1"}
HOST, SECOND_HOST = ({"hostname": name, "ip": "127.0.0.1"} for name in ("localhost", "second"))
SOON = {"start": span(int(time.time()) + 3600), "duration": span(120)}

AGENT_RETURNS = Difference("an agent whose machine is down", "its process exits", "it ends its tasks and keeps trying to register",
                           Cause.BETTER, "it returns by itself when the machine is up")
ONLY_OFFERED = Difference("a framework that only holds an offer of a scheduled machine", "gets an inverse offer", "gets none", Cause.BETTER,
                          "it has nothing to move, and the offer says when the agent will be away")


def window(*machines: Json, when: Json = SOON) -> Json:
    return {"machine_ids": list(machines), "unavailability": when}


def plan(master: Master, *windows: Json) -> int:
    return master.request("/maintenance/schedule", {"windows": windows}).status


def down(master: Master, *machines: Json, login: Login = None) -> int:
    return master.request("/machine/down", machines, login).status


def up(master: Master, *machines: Json, login: Login = None) -> int:
    return master.request("/machine/up", machines, login).status


def planned(master: Master) -> list[list[Json]]:
    return [one["machine_ids"] for one in master.page("/maintenance/schedule").get("windows", [])]


def states(master: Master, login: Login = None) -> tuple[list[Json], list[Json]]:
    """The machines that drain, and those that are down."""
    status = master.request("/maintenance/status", login=login).json
    return [one["id"] for one in status.get("draining_machines", [])], status.get("down_machines", [])


def answers(master: Master) -> list[tuple[Json, str]]:
    (machine,) = master.page("/maintenance/status")["draining_machines"]
    return [(one["framework_id"], one["status"]) for one in machine.get("statuses", [])]


def asked(scheduler: Scheduler, count: int = 1) -> list[Json]:
    found: list[Json] = []
    while len(found) < count:
        found += scheduler.next("INVERSE_OFFERS")["inverse_offers"]
    assert len(found) == count, found
    return found


def reply(scheduler: Scheduler, verb: str, inverse_offer: Json, refuse: float = 0) -> None:
    scheduler.call(f"{verb}_INVERSE_OFFERS", inverse_offer_ids=[inverse_offer["id"]], filters={"refuse_seconds": refuse})


class Schedules(RoleCase):
    @mesos("MasterMaintenanceTest.UpdateSchedule")
    @differs(LOWER_CASE)
    def test_a_schedule_names_each_machine_once_and_may_begin_at_any_time(self) -> None:
        master = self.master()
        self.assertEqual(plan(master, window(NAMED)), 200)
        self.assertEqual(planned(master), [[NAMED]])
        for windows in [window()], [window(NAMED, when={**SOON, "duration": span(-10)})], [window(NAMED)] * 2, [window({})]:
            self.assertEqual(plan(master, *windows), 400, windows)
        self.assertEqual([plan(master, window(NAMED, NUMBERED)), plan(master)], [200, 200])
        self.assertEqual(plan(master, window(NAMED, when={"start": span(-10)})), 200)
        self.assertEqual(plan(master, window(CAPITAL)), 200)
        self.assert_differs(LOWER_CASE, planned(master), mesos=[[CAPITAL]], meseta=[[LOWERED]])

    @mesos("MasterMaintenanceTest.FailToUnscheduleDeactivatedMachines")
    def test_a_machine_that_is_down_stays_in_the_schedule(self) -> None:
        master = self.master()
        self.assertEqual([plan(master, window(NAMED, NUMBERED)), down(master, NAMED)], [200, 200])
        self.assertEqual([plan(master, window(NUMBERED)), up(master, NAMED)], [400, 200])

    @mesos("MasterMaintenanceTest.BringDownMachines")
    def test_only_a_scheduled_machine_goes_down_and_only_once(self) -> None:
        master = self.guarded(*acls(start_maintenances=[acl("bob", machines=NONE)]))
        self.assertEqual([down(master, NAMED, NUMBERED), down(master), down(master, {})], [400] * 3)
        self.assertEqual(plan(master, window(NAMED, NUMBERED)), 200)
        self.assertEqual([down(master, NAMED, login=BOB), down(master, NAMED)], [403, 200])
        self.assertEqual([down(master, NAMED), down(master, NAMED, NUMBERED), down(master, NUMBERED)], [400, 400, 200])

    @mesos("MasterMaintenanceTest.BringUpMachines")
    def test_a_machine_that_comes_up_leaves_the_schedule(self) -> None:
        master = self.guarded(*acls(stop_maintenances=[acl("bob", machines=NONE)]))
        self.assertEqual(up(master, NAMED, NUMBERED), 400)
        self.assertEqual([plan(master, window(NAMED, NUMBERED), window(BOTH)), up(master, NAMED, NUMBERED)], [200, 400])
        self.assertEqual([down(master, BOTH), up(master, BOTH, login=BOB), up(master, BOTH)], [200, 403, 200])
        self.assertEqual(planned(master), [[NAMED, NUMBERED]])
        self.assertEqual([down(master, NAMED, NUMBERED), up(master, NAMED, NUMBERED)], [200, 200])
        self.assertEqual(planned(master), [])

    @mesos("MasterMaintenanceTest.MachineStatus")
    @differs(LOWER_CASE)
    def test_the_status_lists_machines_that_drain_or_are_down(self) -> None:
        master = self.guarded(*acls(get_maintenance_statuses=[acl("bob", machines=NONE)]))
        self.assertEqual(plan(master, window(NAMED, NUMBERED)), 200)
        self.assertEqual(states(master, BOB), ([], []))
        self.assertIn(states(master), [([NAMED, NUMBERED], []), ([NUMBERED, NAMED], [])])
        self.assertEqual(down(master, NAMED), 200)
        self.assertEqual(states(master), ([NUMBERED], [NAMED]))
        self.assertEqual(up(master, NAMED), 200)
        self.assertEqual(states(master), ([NUMBERED], []))
        self.assertEqual([plan(master, window(CAPITAL)), down(master, CAPITAL)], [200, 200])
        self.assert_differs(LOWER_CASE, states(master), mesos=([], [CAPITAL]), meseta=([], [LOWERED]))

    @mesos("MasterMaintenanceTest.EndpointsBadAuthentication")
    def test_strangers_are_refused(self) -> None:
        master, body = self.guarded(), {"windows": [window(NAMED)]}
        for login in None, STRANGER:
            for path, sent in (("/maintenance/schedule", body), ("/machine/up", body), ("/machine/down", body),
                               ("/maintenance/schedule", None), ("/maintenance/status", None)):
                self.assertEqual(request(master.port, path, sent, login).status, 401, path)


class Machines(RoleCase):
    def start(self, *machines: Json) -> tuple[Master, Scheduler]:
        master = self.master()
        self.nodes = [self.agent(master, "--hostname", machine["hostname"]) for machine in machines]
        return master, self.scheduler(master)

    def announce(self) -> Scheduler:
        master, scheduler = self.start(HOST)
        offer = scheduler.offer()
        self.assertNotIn("unavailability", offer)
        self.assertEqual(plan(master, window(HOST)), 200)
        self.assert_rescinded(scheduler, offer)
        self.assert_has(scheduler.offer(), unavailability=SOON)
        return scheduler

    @mesos("MasterMaintenanceTest.PreV1SchedulerSupport")
    def test_offers_are_made_again_with_the_time_of_the_maintenance(self) -> None:
        self.assertEqual(self.announce().settled("RESCIND"), [])

    @mesos("MasterMaintenanceTest.PendingUnavailabilityTest")
    @differs(ONLY_OFFERED)
    def test_who_holds_an_offer_is_not_asked_to_leave(self) -> None:
        scheduler = self.announce()
        self.assertEqual(scheduler.settled("OFFERS") + scheduler.settled("INVERSE_OFFERS"), [])

    @mesos("MasterMaintenanceTest.EnterMaintenanceMode")
    @differs(AGENT_RETURNS)
    def test_no_agent_runs_on_a_machine_that_is_down(self) -> None:
        master, scheduler = self.start(HOST)
        agent_id = scheduler.run()["agent_id"]
        self.assertEqual([plan(master, window(HOST)), down(master, HOST)], [200, 200])
        self.assert_has(scheduler.update("t"), state="TASK_LOST", source="SOURCE_MASTER", reason="REASON_AGENT_REMOVED")
        self.assertEqual(scheduler.next("FAILURE", lambda failure: "executor_id" not in failure), {"agent_id": agent_id})
        self.assertEqual(master.agents(), [])
        self.assertEqual(up(master, HOST), 200)
        until(master.agents)
        self.assertNotEqual(self.nodes[0].registered(), agent_id)

    @mesos("MasterMaintenanceTest.InverseOffers")
    def test_the_status_has_the_last_answer_to_an_inverse_offer(self) -> None:
        master = self.master()
        self.agent(master, "--hostname", HOST["hostname"])
        self.assertEqual(plan(master, window(HOST)), 200)
        self.assertEqual((states(master), answers(master)), (([HOST], []), []))
        scheduler = self.scheduler(master)
        offer = scheduler.offer()
        self.assert_has(offer, unavailability=SOON)
        scheduler.accept(offer, launch(task(offer)))
        scheduler.until("t", "TASK_RUNNING")
        (question,) = asked(scheduler)
        for verb in "DECLINE", "ACCEPT":
            reply(scheduler, verb, question)
            (question,) = asked(scheduler)
            self.assertEqual((states(master), answers(master)), (([HOST], []), [(scheduler.id, verb)]))

    @mesos("MasterMaintenanceTest.InverseOffersFilters")
    def test_a_filter_holds_back_the_inverse_offers_of_its_agent_only(self) -> None:
        master, scheduler = self.start()
        self.assertEqual(plan(master, window(HOST, SECOND_HOST)), 200)
        for machine in HOST, SECOND_HOST:
            self.agent(master, "--hostname", machine["hostname"])
            offer = scheduler.offer()
            self.assert_has(offer, unavailability=SOON)
            scheduler.accept(offer, launch(task(offer, machine["hostname"], resources=offer["resources"])))
            scheduler.until(machine["hostname"], "TASK_RUNNING")
        question, filtered = asked(scheduler, 2)
        reply(scheduler, "DECLINE", filtered, FOR_LONG)
        for verb in "ACCEPT", "DECLINE":
            reply(scheduler, verb, question)
            (again,) = asked(scheduler)
            self.assertEqual(again["agent_id"], question["agent_id"])
            question = again
        self.assertEqual(scheduler.settled("INVERSE_OFFERS"), [])

    @mesos("MasterMaintenanceTest.AcceptInvalidInverseOffer")
    def test_an_answer_to_an_unknown_inverse_offer_is_ignored(self) -> None:
        _, scheduler = self.start()
        reply(scheduler, "ACCEPT", {"id": value("unknown")})
        self.assertEqual(scheduler.settled("ERROR"), [])


if __name__ == "__main__":
    unittest.main()
