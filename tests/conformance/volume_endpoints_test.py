"""Persistent volumes that operators create and destroy."""

import contextlib
import unittest
from typing import Any

from case import Agent, until
from holdings import NOT_DESTROYED
from holdings import (ANN, ANY, BOB, HALF, NONE, PORTS, ROLE, STRANGER, GuardedMaster, OperatorCase, acl, acls, disk,
                      form, in_both_formats, operation, reserved, stated, static, volume)
from marks import differs, mesos
from messages import launch, resources, task

CREATE, DESTROY = "/create-volumes", "/destroy-volumes"
EMPTY = HALF + static(disk(1024))
DATA = volume(static(disk(64)))
FILLED = HALF + static(disk(960)) + DATA
SPACE, DYNAMIC_DATA = reserved(disk(1024)), volume(reserved(disk(64)))
DYNAMIC_FILLED = HALF + reserved(disk(960)) + DYNAMIC_DATA


class Refusals(OperatorCase):
    """The agent has the volume DATA."""

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(GuardedMaster()))
        cls.agent_id = cls.enterClassContext(contextlib.closing(Agent(cls.leader, "--resources", stated(EMPTY)))).registered()
        assert form(cls.leader, CREATE, cls.agent_id, DATA) == 202

    def assert_both(self, status: int, *arguments: Any) -> None:
        self.assertEqual([form(self.leader, path, *arguments) for path in (CREATE, DESTROY)], [status, status])

    @mesos("PersistentVolumeEndpointsTest.InvalidVolume")
    def test_the_role_of_everybody_has_no_volume(self) -> None:
        self.assert_both(400, self.agent_id, volume(reserved(disk(64), "*")))

    @mesos("PersistentVolumeEndpointsTest.VolumeExceedsReservedSize")
    def test_more_than_is_reserved_is_a_conflict(self) -> None:
        self.change(CREATE, volume(static(disk(1025)), "large"), 409)

    @mesos("PersistentVolumeEndpointsTest.NoHeader", "PersistentVolumeEndpointsTest.BadCredentials")
    def test_strangers_are_refused(self) -> None:
        for login in None, STRANGER:
            self.assert_both(401, self.agent_id, DATA, login)

    @mesos("PersistentVolumeEndpointsTest.NoSlaveId", "PersistentVolumeEndpointsTest.NoVolumes")
    def test_a_request_needs_an_agent_and_volumes(self) -> None:
        self.assert_both(400, None, DATA)
        self.assert_both(400, self.agent_id, None)


class Volumes(OperatorCase):
    @mesos("PersistentVolumeEndpointsTest.StaticReservation", "PersistentVolumeEndpointsTest.GoodCreateAndDestroyACL")
    def test_a_volume_is_made_of_a_static_reservation(self) -> None:
        self.start(*acls(create_volumes=[acl("ann", roles=ANY)], destroy_volumes=[acl("ann", creator_principals="ann")]), has=EMPTY)
        self.change(CREATE, DATA)
        scheduler = self.member(self.leader)
        self.change_offered(scheduler, self.offered(scheduler, FILLED), DESTROY, DATA)
        self.offered(scheduler, EMPTY)

    @mesos("PersistentVolumeEndpointsTest.DynamicReservation", "PersistentVolumeEndpointsTest.DynamicReservationRoleMismatch",
           "PersistentVolumeEndpointsTest.UnreserveVolumeResources")
    def test_a_volume_needs_a_reservation_of_its_role_and_holds_it(self) -> None:
        self.start(has=HALF + disk(1024))
        self.change("/reserve", SPACE)
        self.change(CREATE, volume(reserved(disk(64), "other")), 409)
        scheduler = self.member(self.leader)
        self.change_offered(scheduler, self.offered(scheduler, HALF + SPACE), CREATE, DYNAMIC_DATA)
        offer = self.offered(scheduler, DYNAMIC_FILLED)
        self.change("/unreserve", SPACE, 409)
        self.change_offered(scheduler, offer, DESTROY, DYNAMIC_DATA)

    @mesos("PersistentVolumeEndpointsTest.DeleteNonExistentVolume")
    @differs(NOT_DESTROYED)
    def test_a_volume_is_named_by_id_role_and_size_but_not_by_its_path(self) -> None:
        self.start(has=EMPTY)
        self.change(CREATE, DATA)
        others = volume(static(disk(64)), "w", "v"), volume(static(disk(64), "other")), volume(static(disk(128)))
        statuses = [form(self.leader, DESTROY, self.agent_id, one) for one in (*others, volume(static(disk(64)), "v", "elsewhere"))]
        self.assertEqual(statuses, [409, 409, 409, 202])

    @mesos("PersistentVolumeEndpointsTest.GoodCreateACLMultipleRoles", "PersistentVolumeEndpointsTest.BadCreateACLMultipleRoles")
    def test_acls_must_permit_each_role_of_a_request(self) -> None:
        self.start(*acls(create_volumes=[acl("ann", roles=ANY), acl("bob", roles="a"), acl("bob", roles=NONE)]),
                   has=static(disk(1024), "a") + static(disk(1024), "b"))
        for login, status in (BOB, 403), (ANN, 202):
            self.change(CREATE, [volume(static(disk(64), role), role, principal=login[0])[0] for role in "ab"], status, login)

    @mesos("PersistentVolumeEndpointsTest.BadCreateAndDestroyACL", "PersistentVolumeEndpointsTest.GoodCreateAndDestroyACLBadCredential")
    def test_it_takes_both_a_credential_and_an_acl(self) -> None:
        self.start(*acls(create_volumes=[acl("bob", roles=NONE), acl("ann,eve", roles=ANY)],
                         destroy_volumes=[acl("bob", creator_principals=NONE), acl("eve", creator_principals=ANY)]), has=EMPTY)
        self.change(CREATE, volume(static(disk(64)), principal="bob"), 403, BOB)
        self.change(CREATE, DATA, 401, STRANGER)
        self.change(CREATE, DATA)
        self.offered(self.member(self.leader), FILLED)
        self.change(DESTROY, DATA, 403, BOB)
        self.change(DESTROY, DATA, 401, STRANGER)

    @mesos("PersistentVolumeEndpointsTest.NoAuthentication")
    def test_without_a_login_a_volume_has_any_principal(self) -> None:
        master = self.master()
        agent_id = self.agent_with(master, EMPTY).registered()
        self.assertEqual([form(master, path, agent_id, DATA, None) for path in (CREATE, DESTROY)], [202, 202])

    @mesos("PersistentVolumeEndpointsTest.OfferCreateThenEndpointRemove")
    def test_an_operator_undoes_what_a_framework_has_made(self) -> None:
        self.start(has=HALF + disk(1024))
        scheduler = self.member(self.leader)
        scheduler.accept(scheduler.offer(), operation("RESERVE", SPACE))
        scheduler.accept(self.offered(scheduler, HALF + SPACE), operation("CREATE", DYNAMIC_DATA))
        self.change_offered(scheduler, self.offered(scheduler, DYNAMIC_FILLED), DESTROY, DYNAMIC_DATA)
        self.change_offered(scheduler, self.offered(scheduler, HALF + SPACE), "/unreserve", SPACE)
        self.offered(scheduler, HALF + disk(1024))
        self.assert_finished(4)

    @mesos("PersistentVolumeEndpointsTest.EndpointCreateThenOfferRemove")
    def test_a_framework_undoes_what_an_operator_has_made(self) -> None:
        self.start(has=HALF + disk(1024))
        self.change("/reserve", SPACE)
        self.change(CREATE, DYNAMIC_DATA)
        scheduler = self.member(self.leader)
        scheduler.accept(self.offered(scheduler, DYNAMIC_FILLED), operation("DESTROY", DYNAMIC_DATA))
        scheduler.accept(self.offered(scheduler, HALF + SPACE), operation("UNRESERVE", SPACE))
        self.offered(scheduler, HALF + disk(1024))
        self.assert_finished(4)

    @mesos("PersistentVolumeEndpointsTest.ReserveAndSlaveRemoval")
    def test_the_removal_of_an_agent_leaves_the_reservations_of_another(self) -> None:
        self.start(has=HALF)
        self.change("/reserve", reserved(HALF))
        scheduler = self.member(self.leader)
        offer = self.offered(scheduler, reserved(HALF))
        leaving = self.agent_with(self.leader, resources(3, 0))
        scheduler.accept(scheduler.offer(), operation("RESERVE", reserved(resources(3, 0))))
        other = self.offered(scheduler, reserved(resources(3, 0)))
        until(lambda: leaving.page("/state")["reserved_resources"])
        self.assert_finished(2)  # The master learns the outcome later than the agent shows it.
        self.leader.call("MARK_AGENT_GONE", agent_id=other["agent_id"])
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": other["agent_id"]})
        self.assert_rescinded(scheduler, other)
        self.change_offered(scheduler, offer, "/unreserve", reserved(HALF))
        self.assert_finished(3)

    @mesos("PersistentVolumeEndpointsTest.SlavesEndpointFullResources")
    def test_the_page_of_agents_has_their_resources_in_full(self) -> None:
        self.start(has=resources(4, 2048, disk=4096) + [PORTS])
        self.change("/reserve", reserved(HALF) + SPACE)
        self.change(CREATE, DYNAMIC_DATA)
        scheduler = self.member(self.leader)
        free, used, disks = resources(3, 1536, disk=3072), reserved(resources(1, 256)), reserved(disk(960)) + DYNAMIC_DATA
        offer = self.offered(scheduler, free + reserved(HALF) + disks)
        scheduler.accept(offer, launch(task(offer, resources=used)))
        self.assert_has(scheduler.update("t"), state="TASK_STARTING")
        rest = free + reserved(resources(0, 256)) + disks
        self.offered(scheduler, rest)
        answer = self.leader.request("/slaves")
        self.assertEqual(answer.headers["Content-Type"], "application/json")
        (shown,) = answer.json["slaves"]
        self.assertEqual(list(shown["reserved_resources_full"]), [ROLE])
        self.assertCountEqual(shown["reserved_resources_full"][ROLE], in_both_formats(reserved(HALF) + disks))
        self.assertCountEqual(shown["unreserved_resources_full"], in_both_formats(free + [PORTS]))
        allocated = {"used_resources_full": used, "offered_resources_full": rest + [PORTS]}
        for key, entries in allocated.items():
            self.assertCountEqual([{**entry, "allocation_info": {}} for entry in shown[key]], in_both_formats(entries, allocation_info={}))
        for key, entries in allocated.items():
            self.assertCountEqual(shown[key], in_both_formats(entries, allocation_info={"role": ROLE}))


if __name__ == "__main__":
    unittest.main()
