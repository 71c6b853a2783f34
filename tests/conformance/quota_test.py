"""Guarantees and limits of roles, at /quota and in the operator API."""

import contextlib
import http.client
import signal
import unittest

from case import Master, until
from holdings import (ANN, ANY, BOB, HALF, NONE, STRANGER, WHOLE, ZEROS, GuardedMaster, RoleCase, acl, acls,
                      disk, reserved, static, volume, without_zeros)
from marks import Cause, Difference, differs, mesos
from messages import Json, amounts, resources, scalar
from streams import Login, Patience, request

EXABYTE = 2 ** 40  # In MB.
TRILLION = 10 ** 12

NESTED = Difference("a quota for a role below another", "is refused", "is set; the role above it needs none", Cause.BETTER,
                    "a team can divide its guarantee")
EVERYBODY = Difference("a quota for the role `*`", "is set", "is refused", Cause.MISSING)
DEFAULT_ROLE = Difference("resources of a guarantee in `GET_QUOTA` and `/quota`", "have no `role`", "have the `role` `*`", Cause.RELEASED,
                          "programs may read the key")
HUGE = Difference("a quota above 10^12, or above 2^40 MB", "status 400", "set", Cause.RELEASED)


def set_quota(master: Master, role: str, guarantee: list[Json], force: bool = False, login: Login = None) -> int:
    return master.request("/quota", {"role": role, "guarantee": guarantee, "force": force}, login).status


def remove(master: Master, role: str, login: Login = None) -> int:
    return master.request(f"/quota/{role}", login=login, method="DELETE").status


def remove_at_once(master: Master, role: str, times: int) -> list[int]:
    """The master is stopped until all requests are sent."""
    with contextlib.ExitStack() as stack:
        connections = [http.client.HTTPConnection("127.0.0.1", master.port, timeout=Patience.seconds) for _ in range(times)]
        master.process.send_signal(signal.SIGSTOP)
        try:
            for connection in connections:
                stack.enter_context(contextlib.closing(connection)).request("DELETE", f"/quota/{role}")
        finally:
            master.process.send_signal(signal.SIGCONT)
        return [connection.getresponse().status for connection in connections]


def config(role: str, guarantees: list[Json], limits: list[Json]) -> Json:
    sides = {"guarantees": guarantees, "limits": limits}
    return {"role": role, **{key: {entry["name"]: entry["scalar"] for entry in side} for key, side in sides.items()}}


def update(master: Master, *configs: Json, force: bool = False, login: Login = None) -> int:
    return master.post("UPDATE_QUOTA", login, quota_configs=configs, force=force).status


class QuotaCase(RoleCase):
    def assert_guarantees(self, master: Master, expected: dict[str, list[Json]], login: Login = None) -> None:
        answer = master.request("/quota", login=login)
        self.assertEqual({info["role"]: amounts(info["guarantee"]) for info in answer.json.get("infos", [])},
                         {role: amounts(entries) for role, entries in expected.items()})
        self.assertEqual(answer.headers["Content-Type"], "application/json")


class Refusals(QuotaCase):
    leader: Master

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(GuardedMaster()))

    @mesos("MasterQuotaTest.InvalidSetRequest")
    def test_a_request_needs_a_role_and_a_guarantee(self) -> None:
        for body in "{ text }", {"resources": HALF}, {"role": "a", "other": "text"}, '{"resources": ["cpus": 1]}':
            self.assertEqual(self.leader.request("/quota", body).status, 400, body)

    @mesos("MasterQuotaTest.SetRequestWithInvalidData")
    def test_a_guarantee_has_plain_scalars_and_each_once(self) -> None:
        ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31000, "end": 31001}]}}
        guarantees = {"ports": HALF + [ports], "static": static(HALF, "a"), "twice": [scalar("cpus", 1)] * 2,
                      "volume": HALF + volume(static(disk(128), "a")), "revocable": HALF + [scalar("cpus", 1, revocable={})],
                      "dynamic": HALF + reserved(disk(128), "a")}
        self.assertEqual({name: set_quota(self.leader, "a", one) for name, one in guarantees.items()}, dict.fromkeys(guarantees, 400))

    @mesos("MasterQuotaTest.UnauthenticatedQuotaRequest")
    def test_strangers_set_no_quota(self) -> None:
        for login in STRANGER, None:
            self.assertEqual(request(self.leader.port, "/quota", {"role": "a", "guarantee": HALF}, login).status, 401)


class Quotas(QuotaCase):
    @mesos("MasterQuotaTest.UpdateAndGetQuota")
    @differs(DEFAULT_ROLE, ZEROS)
    def test_pages_and_the_operator_api_show_a_quota(self) -> None:
        master, least, most = self.master(), resources(1, 1024), resources(2, 2048)
        self.assertEqual(update(master, config("a", least, most), force=True), 200)
        status = {"infos": [{"role": "a", "guarantee": [{**one, "role": "*"} for one in least]}], "configs": [config("a", least, most)]}
        shown = master.page("/roles")["roles"]
        self.assertEqual(without_zeros(shown), [{
            "name": "a", "frameworks": [], "weight": 1, "resources": {}, "allocated": {}, "offered": {}, "reserved": {},
            "quota": {"role": "a", "consumed": {}, "guarantee": amounts(least), "limit": amounts(most)}}])
        self.assertEqual(master.post("GET_QUOTA").json, {"type": "GET_QUOTA", "get_quota": {"status": status}})
        self.assertEqual(master.page("/quota"), status)
        self.assertEqual(shown[0]["allocated"], {"cpus": 0, "mem": 0, "disk": 0, "gpus": 0})

    @mesos("MasterQuotaTest.UpdateQuotaMultipleRoles")
    @differs(EVERYBODY)
    def test_the_quotas_of_a_call_are_set_together_or_not_at_all(self) -> None:
        master = self.guarded(*acls(update_quotas=[acl("bob", roles="a"), acl("bob", roles=NONE)]))
        with_everybody = [config(role, HALF, WHOLE) for role in ("a", "*")]
        self.assert_differs(EVERYBODY, update(master, *with_everybody, force=True), mesos=200, meseta=400)
        configs = [config(role, HALF, WHOLE) for role in ("a", "b")]
        self.assertEqual(update(master, *configs, force=True, login=BOB), 403)
        self.assertEqual(master.page("/roles"), {"roles": []})
        self.assertEqual(update(master, *configs, force=True), 200)
        self.assertEqual([without_zeros(role["quota"]) for role in master.page("/roles")["roles"]],
                         [{"role": role, "consumed": {}, "guarantee": amounts(HALF), "limit": amounts(WHOLE)} for role in ("a", "b")])

    @mesos("MasterQuotaTest.UpdateQuotaTooLarge")
    @differs(HUGE)
    def test_a_quota_can_exceed_a_trillion_or_an_exabyte(self) -> None:
        master = self.master()
        configs = [config("a", [scalar(name, most)], [scalar(name, most + 1)]) for name, most in (("cpus", TRILLION), ("mem", EXABYTE))]
        self.assertEqual([update(master, one, force=True) for one in (*configs, config("a", disk(EXABYTE + 1), []))], [200] * 3)

    @mesos("MasterQuotaTest.SetForNonExistentRole")
    def test_with_a_list_of_roles_no_other_gets_a_quota(self) -> None:
        self.assertEqual(set_quota(self.master("--roles", "a,b"), "c", HALF, force=True), 400)

    @mesos("MasterQuotaTest.SetExistingQuota", "MasterQuotaTest.Status", "MasterQuotaTest.NoAuthenticationNoAuthorization")
    def test_a_quota_is_set_once(self) -> None:
        master = self.master()
        self.assert_guarantees(master, {})
        self.assertEqual([set_quota(master, "a", HALF, force=True) for _ in range(2)], [200, 400])
        self.assert_guarantees(master, {"a": HALF})
        self.assertEqual(remove(master, "a"), 200)

    @mesos("MasterQuotaTest.RemoveSingleQuota")
    def test_the_metrics_of_a_quota_end_with_it(self) -> None:
        master = self.master()
        keys = [f"allocator/mesos/quota/roles/a/resources/cpus/{kind}" for kind in ("guarantee", "limit")]
        self.assertEqual(remove(master, "a"), 400)
        self.assertEqual(set_quota(master, "a", HALF, force=True), 200)
        self.assertEqual([master.metric(key) for key in keys], [1, 1])
        self.assertEqual(remove(master, "a"), 200)
        self.assertEqual(master.page("/metrics/snapshot").keys() & keys, set())

    @mesos("MasterQuotaTest.RemoveQuotaRace")
    def test_of_two_removals_at_once_one_succeeds(self) -> None:
        master = self.master()
        for _ in range(10):
            self.assertEqual(set_quota(master, "a", HALF, force=True), 200)
            self.assertCountEqual(remove_at_once(master, "a", 2), [200, 400])

    @mesos("MasterQuotaTest.InsufficientResourcesSingleAgent", "MasterQuotaTest.InsufficientResourcesMultipleAgents")
    def test_a_guarantee_beyond_the_cluster_needs_force(self) -> None:
        master = self.master()
        for agents in 1, 2:
            self.agent(master)
            more = resources(2 * agents + 1, 1024 * agents + 1024)
            self.assertEqual([set_quota(master, "a", more), update(master, config("a", more, more))], [409, 400])
            self.assertEqual([set_quota(master, "a", more, force=True), remove(master, "a")], [200, 200])
            self.assertEqual([update(master, config("a", more, more), force=True), remove(master, "a")], [200, 200])

    def assert_fits(self, master: Master, guarantee: list[Json]) -> None:
        self.assertEqual(set_quota(master, "a", guarantee), 200)
        self.assert_guarantees(master, {"a": guarantee})
        self.assertEqual([remove(master, "a"), update(master, config("a", guarantee, guarantee))], [200, 200])
        self.assert_guarantees(master, {"a": guarantee})
        self.assertEqual(remove(master, "a"), 200)

    @mesos("MasterQuotaTest.AvailableResourcesSingleAgent", "MasterQuotaTest.AvailableResourcesMultipleAgents")
    def test_a_guarantee_can_be_all_that_the_agents_have(self) -> None:
        master = self.master()
        for guarantee in HALF, resources(4, 2048):
            self.agent(master)
            self.assert_fits(master, guarantee)

    @mesos("MasterQuotaTest.AvailableResourcesSingleReservedAgent")
    def test_what_another_role_has_reserved_counts_for_the_capacity(self) -> None:
        master = self.master()
        self.agent_with(master, static(HALF, "b"))
        self.assert_fits(master, HALF)

    @mesos("MasterQuotaTest.AvailableResourcesSingleDisconnectedAgent")
    def test_a_disconnected_agent_counts_for_the_capacity(self) -> None:
        master = self.master()
        self.agent(master).crash()
        until(lambda: not master.agents()[0]["active"])
        self.assert_fits(master, HALF)

    @mesos("MasterQuotaTest.ValidateLimitAgainstConsumed")
    def test_a_limit_below_what_a_role_consumes_needs_force(self) -> None:
        master, _, scheduler = self.cluster(role="a")
        scheduler.run(resources=WHOLE)
        low, enough = (config("a", [], [scalar("cpus", cpus)]) for cpus in (1, 2))
        self.assertEqual([update(master, low), update(master, enough), update(master, low, force=True)], [400, 200, 200])

    @mesos("MasterQuotaTest.AvailableResourcesAfterRescinding")
    def test_a_guarantee_takes_back_an_agent_for_each_framework_of_its_role(self) -> None:
        master = self.master()
        for _ in range(3):
            self.agent(master)
        holder = self.member(master, "a")
        offers = [holder.offer()["id"] for _ in range(3)]
        for _ in range(2):
            self.member(master, "b")
        self.assertEqual(set_quota(master, "b", HALF), 200)
        for _ in range(2):
            self.assertIn(holder.next("RESCIND")["offer_id"], offers)
        self.assertEqual(holder.settled("RESCIND"), [])

    @mesos("MasterQuotaTest.RescindOffersForUpdateQuotaGuarantees")
    def test_a_guarantee_takes_back_offers_also_for_a_role_without_frameworks(self) -> None:
        master, _, scheduler = self.cluster(role="a")
        offer = scheduler.offer()
        self.assertEqual(update(master, config("b", WHOLE, [])), 200)
        self.assert_rescinded(scheduler, offer)

    @mesos("MasterQuotaTest.RescindOffersEnforcingLimits")
    def test_a_limit_takes_back_the_offers_that_exceed_it(self) -> None:
        master = self.master()
        self.agent_with(master, HALF)
        parent = self.member(master, "a")
        first = parent.offer()
        parent.call("SUPPRESS")
        child = self.member(master, "a/b")
        self.agent_with(master, HALF)
        second = child.offer()
        self.assertEqual(update(master, config("a", [], WHOLE)), 200)
        self.assertEqual(parent.settled("RESCIND") + child.settled("RESCIND"), [])
        self.assertEqual(update(master, config("a", [], resources(0.5, 256))), 200)
        self.assert_rescinded(parent, first)
        self.assert_rescinded(child, second)

    @mesos("MasterQuotaTest.RecoverQuotaEmptyCluster")
    def test_a_quota_outlives_its_master(self) -> None:
        master = self.master()
        self.assertEqual(set_quota(master, "a", HALF, force=True), 200)
        master.restart()
        self.assertEqual(remove(master, "a"), 200)

    @mesos("MasterQuotaTest.AuthorizeGetUpdateQuotaRequests")
    def test_acls_say_who_sets_reads_and_removes_a_quota(self) -> None:
        rules = [acl("ann", roles="a"), acl(ANY, roles=NONE)]
        master = self.guarded(*acls(update_quotas=rules, get_quotas=rules))
        self.assertEqual([set_quota(master, "a", HALF, True, login) for login in (BOB, ANN)], [403, 200])
        self.assert_guarantees(master, {}, BOB)
        self.assert_guarantees(master, {"a": HALF}, ANN)
        self.assertEqual([remove(master, "a", login) for login in (BOB, ANN)], [403, 200])

    @mesos("MasterQuotaTest.AuthorizeGetUpdateQuotaRequestsWithoutPrincipal")
    def test_acls_for_anybody_need_no_login(self) -> None:
        master = self.master(*acls(get_quotas=[acl(ANY, roles="a")], update_quotas=[acl(ANY, roles=ANY)]))
        self.assertEqual(set_quota(master, "a", HALF, force=True), 200)
        self.assert_guarantees(master, {"a": HALF})
        self.assertEqual(remove(master, "a"), 200)


class NestedRoles(QuotaCase):
    @mesos("MasterQuotaTest.DISABLED_ChildRole", "MasterQuotaTest.DISABLED_ChildRoleDeleteParentQuota")
    @differs(NESTED)
    def test_a_role_below_another_has_a_part_of_its_guarantee(self) -> None:
        master = self.master()
        self.assertEqual([set_quota(master, "a", WHOLE, True), set_quota(master, "a/b", HALF, True)], [200, 200])
        self.assert_guarantees(master, {"a": WHOLE, "a/b": HALF})
        self.assertEqual([remove(master, "a"), remove(master, "a/b")], [200, 200])

    @mesos("MasterQuotaTest.DISABLED_ChildRoleWithNoParentQuota")
    @differs(NESTED)
    def test_the_role_above_it_needs_no_quota(self) -> None:
        self.assertEqual(set_quota(self.master(), "a/b", HALF, True), 200)

    @mesos("MasterQuotaTest.DISABLED_ChildRoleExceedsParentQuota")
    def test_a_role_is_guaranteed_no_more_than_the_one_above_it(self) -> None:
        master = self.master()
        self.assertEqual([set_quota(master, "a", resources(2, 768), True), set_quota(master, "a/b", resources(1, 1024), True)], [200, 400])

    @mesos("MasterQuotaTest.DISABLED_ChildRoleSumExceedsParentQuota")
    @differs(NESTED)
    def test_nor_are_the_roles_below_one_together(self) -> None:
        master = self.master()
        self.assertEqual(set_quota(master, "a", resources(2, 768), True), 200)
        self.assertEqual([set_quota(master, role, HALF, True) for role in ("a/b", "a/c")], [200, 400])

    @mesos("MasterQuotaTest.DISABLED_ClusterCapacityWithNestedRoles")
    @differs(NESTED)
    def test_only_the_top_roles_count_against_the_capacity(self) -> None:
        master = self.master()
        self.agent(master)
        self.assertEqual([set_quota(master, role, resources(1, mem)) for role, mem in (("a", 768), ("a/b", 512), ("c", 256))], [200] * 3)


if __name__ == "__main__":
    unittest.main()
