"""The names of roles, and what /roles says of them."""

import unittest
from typing import Any

from case import Master, until
from holdings import (CONSUMED_OFFERS, HALF, ROLE, ROLE_RESOURCES, STRANGER, ZEROS, RoleCase, disk, operation, reserved,
                      static, volume, without_zeros)
from marks import Cause, Difference, differs, mesos
from messages import Json, capabilities, launch, resources, task
from peers import Scheduler
from streams import request

VALID = ("eng", "42", "eng_42", "*", "a-b", "a.b", "a..b", "...", "a/b", "a/.b", "a/b/c", "a/b/c/d/e/f/g/h")
INVALID = ("", ".", "..", "-a", "/", "/a", "a/", "a//b", "a/b/", "a b", "a\tb", "a\nb", "./.", "../..", "./a", "../a", "a/.", "a/..",
           "a/./b", "a/../b", "a/-b", "a/*", "a/*/b", "*/a")

CHILD_ROLES = Difference("`allocated`, `offered` and `reserved` of a role in `/roles`", "include its child roles", "leave them out",
                         Cause.RELEASED)


def entry(name: str, *frameworks: Scheduler, consumed: Json | None = None, **more: Any) -> Json:
    return {"name": name, "frameworks": [one.id["value"] for one in frameworks], "weight": 1, "resources": {}, "allocated": {},
            "offered": {}, "reserved": {}, "quota": {"role": name, "consumed": consumed or {}, "guarantee": {}, "limit": {}}, **more}


def is_refused(scheduler: Scheduler) -> bool:
    stream = scheduler.open()
    if stream.status != 200:
        return stream.status == 400
    until(lambda: stream.inbox)
    return bool(stream.waiting("ERROR"))


class Roles(RoleCase):
    def assert_roles(self, master: Master, *expected: Json) -> None:
        answer = master.request("/roles")
        self.assertEqual(answer.headers["Content-Type"], "application/json")
        self.assertEqual(without_zeros(answer.json), {"roles": list(expected)})
        for role in answer.json["roles"]:
            self.assertLessEqual({"cpus", "mem", "disk", "gpus"}, role["allocated"].keys())

    @mesos("RoleTest.Validate")
    def test_a_framework_subscribes_only_with_valid_roles(self) -> None:
        master = self.master()

        def refused(*roles: str) -> bool:
            return is_refused(self.scheduler(master, subscribes=False, roles=roles, capabilities=capabilities("MULTI_ROLE")))
        self.assertFalse(refused(*VALID))
        self.assertEqual([role for role in INVALID if not refused(role)], [])
        self.assertTrue(refused("a", ".", "*"))

    @mesos("RoleTest.BadRegister", "RoleTest.EndpointWithWhitelistNoFrameworks")
    def test_with_a_list_of_roles_there_are_just_these(self) -> None:
        master = self.master("--roles", "a,b", "--weights", "a=5")
        self.assert_roles(master, entry("*"), entry("a", weight=5), entry("b"))
        self.assertIn("message", self.scheduler(master, subscribes=False, role="c").open().next("ERROR"))

    @mesos("RoleTest.ImplicitRoleRegister")
    def test_a_new_role_can_have_reservations_and_volumes(self) -> None:
        master = self.master()
        self.agent_with(master, HALF + disk(1024))
        scheduler = self.member(master)
        scheduler.accept(self.offered(scheduler, HALF + disk(1024)), operation("RESERVE", reserved(disk(1024))))
        data = volume(reserved(disk(64)))
        scheduler.accept(self.offered(scheduler, HALF + reserved(disk(1024))), operation("CREATE", data))
        self.offered(scheduler, HALF + reserved(disk(960)) + data)

    @mesos("RoleTest.ImplicitRoleStaticReservation")
    def test_a_task_uses_the_static_reservation_of_a_new_role(self) -> None:
        master = self.master()
        self.agent(master, "--resources", f"cpus({ROLE}):1;mem({ROLE}):512;disk:0")
        scheduler, executor = self.member(master), self.executor(resources=[])
        offer = self.offered(scheduler, static(HALF))
        scheduler.accept(offer, launch(task(offer, executor=executor.info, resources=static(HALF))))
        executor.subscribe()
        self.assertEqual(executor.next("LAUNCH")["task"]["task_id"], {"value": "t"})

    @mesos("RoleTest.EndpointEmpty", "RoleTest.EndpointBadAuthentication")
    def test_a_new_master_has_no_roles_and_tells_no_stranger(self) -> None:
        master = self.guarded()
        self.assertEqual([request(master.port, "/roles", login=login).status for login in (None, STRANGER)], [401, 401])
        self.assert_roles(master)

    @mesos("RoleTest.RolesEndpointContainsQuota", "RoleTest.EndpointImplicitRolesQuotas")
    def test_a_role_is_listed_while_it_has_a_quota(self) -> None:
        master = self.master()
        self.assertEqual(master.request("/quota", {"role": "a", "guarantee": HALF, "force": True}).status, 200)
        amounts = {"cpus": 1, "mem": 512}
        expected = [entry("a", quota={"role": "a", "consumed": {}, "guarantee": amounts, "limit": amounts})]
        shown = master.page("/roles")["roles"]
        self.assertEqual(without_zeros(shown), expected)
        self.assertEqual(master.request("/quota/a", method="DELETE").status, 200)
        self.assert_roles(master)

    @mesos("RoleTest.RolesEndpointContainsConsumedQuota")
    @differs(ROLE_RESOURCES, CONSUMED_OFFERS, ZEROS)
    def test_a_role_consumes_its_reservations_and_what_its_tasks_use(self) -> None:
        master = self.master()
        scheduler = self.member(master)
        for name, text, used in (("t", "cpus(eng):1;mem(eng):40", static(resources(1, 40))), ("u", "cpus:10;mem:100", resources(10, 100))):
            self.agent(master, "--resources", text + ";disk:0;ports:[]")
            scheduler.run(name, resources=used)
        self.agent(master, "--resources", "cpus(eng):100;mem(eng):1000;ports(eng):[100-199];cpus:1000;mem:10000;disk:0;ports:[1000-1999]")
        scheduler.offer()
        [shown] = without_zeros(master.page("/roles")["roles"])
        consumed = shown["quota"]["consumed"]
        self.assert_differs(CONSUMED_OFFERS, consumed, mesos={"cpus": 111, "mem": 1140, "ports": 100},
                            meseta={"cpus": 1111, "mem": 11140, "ports": 100})
        self.assert_roles(master, entry(ROLE, scheduler, allocated={"cpus": 11, "mem": 140}, resources={"cpus": 11, "mem": 140},
                                        offered={"cpus": 1100, "mem": 11000, "ports": 1100},
                                        reserved={"cpus": 101, "mem": 1040, "ports": 100}, consumed=consumed))

    def test_a_reserved_port_that_a_task_uses_is_consumed_once(self) -> None:
        master = self.master()
        self.agent(master, "--resources", "cpus:1;mem:64;disk:0;ports(eng):[100-109]")
        ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 100, "end": 102}]}}
        self.member(master).run("t", resources=resources(1, 64) + static([ports]))
        [shown] = master.page("/roles")["roles"]
        self.assertEqual([amounts["ports"] for amounts in (shown["allocated"], shown["reserved"], shown["quota"]["consumed"])], [3, 10, 10])

    @mesos("RoleTest.EndpointImplicitRolesWeights")
    @differs(ZEROS)
    def test_roles_with_a_weight_or_a_framework_are_listed(self) -> None:
        master = self.master("--weights", "x=5,y=4")
        first, second = self.member(master, "x"), self.member(master, "z")
        self.assert_roles(master, entry("x", first, weight=5), entry("y", weight=4), entry("z", second))

    @mesos("RoleTest.EndpointImplicitRolesReservations")
    @differs(ZEROS)
    def test_a_role_with_a_reservation_is_listed(self) -> None:
        master, amounts = self.master(), {"cpus": 1, "mem": 10}
        self.agent(master, "--resources", "cpus(a):1;mem(a):10")
        self.assert_roles(master, entry("a", reserved=amounts, consumed=amounts))

    @mesos("RoleTest.EndpointImplicitRolesAncestors")
    @differs(CHILD_ROLES, ZEROS)
    def test_a_nested_role_with_a_reservation_is_listed_with_the_roles_above_it(self) -> None:
        master, amounts = self.master(), {"cpus": 1, "mem": 10}
        self.agent(master, "--resources", "cpus(a/b):1;mem(a/b):10")
        self.assert_roles(master, entry("a", consumed=amounts), entry("a/b", reserved=amounts, consumed=amounts))
        self.member(master, "x/y/z")
        self.assertEqual([role["name"] for role in master.call("GET_ROLES")["roles"]], ["x", "x/y", "x/y/z"])

    @mesos("RoleTest.AddAndRemoveFrameworkWithMultipleRoles")
    @differs(ZEROS)
    def test_the_roles_of_a_framework_end_with_it(self) -> None:
        master = self.master()
        scheduler = self.member(master, roles=["a", "b"])
        shown, expected = master.page("/roles")["roles"], [entry("a", scheduler), entry("b", scheduler)]
        self.assertEqual(without_zeros(shown), expected)
        scheduler.call("TEARDOWN")
        until(lambda: not master.page("/frameworks")["frameworks"])
        self.assert_roles(master)

    @mesos("RoleTest.VolumesInOverlappingHierarchies")
    def test_the_volume_of_a_role_does_not_contain_those_of_roles_below_it(self) -> None:
        master = self.master()
        agent_id = self.agent(master).registered()
        volumes = []
        for role, name in ("a/b/c", "v"), ("a/b", "c"):
            scheduler, space = self.member(master, role), reserved(disk(1), role)
            offer, data = scheduler.offer(), volume(space, name, "data")
            scheduler.call("SUPPRESS")
            is_empty = task(offer, "t", 'test -d data && test -z "$(ls -A data/)"', resources=resources() + data)
            scheduler.accept(offer, operation("RESERVE", space), operation("CREATE", data), launch(is_empty))
            self.assert_finishes(scheduler)
            scheduler.call("TEARDOWN")
            volumes.append(data)
        for data in reversed(volumes):
            self.assertEqual(master.post("DESTROY_VOLUMES", agent_id=agent_id, volumes=data).status, 202)


if __name__ == "__main__":
    unittest.main()
