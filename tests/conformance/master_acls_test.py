"""What the ACLs of a master allow frameworks, operators and readers."""

import contextlib
import itertools
import json
import tempfile
import unittest
from collections.abc import Callable
from typing import Any

from case import Agent, Case, Master, until
from marks import also_v0, mesos
from messages import Json, capabilities, default_executor, launch, launch_group, scalar, span, task, value
from peers import Scheduler
from streams import END
from v0_peer import V0Scheduler
from verdicts import (ANY, CREDENTIALS, ME, NONE, PLENTY, GuardedMaster, SharedCase, acls, credential, dynamic, fresh, large_offer, login,
                      operation, outcome, reserved, rules, starts, static, volume)

AUTHENTICATING = ("--credentials", CREDENTIALS, "--authenticate-frameworks")
EVERYBODY = (ANY, ANY)
TREE = ("top", "top/middle", "top/middle/leaf")
BY_ROLE = rules("roles", ("ops", ANY), ("ann", "own"), ("bob", NONE), ("family", "top/% top"), ("children", "top/%"), ("parent", "top"),
                (ANY, NONE))
ROLES = ("own", "other", *TREE)
ALLOWED_ROLES = {"ops": ROLES, "ann": ("own",), "bob": (), "cat": (), "family": TREE, "children": TREE[1:], "parent": TREE[:1]}
BY_OWNER = (("ann", "ann"), ("bob", NONE), ("ops", ANY), (ANY, NONE))
ALLOWED_OWNERS = {"ann": ["ann"], "bob": [], "cat": [], "ops": ["ann", "bob", "ops"]}
ONLY_OPS = (("ops", ANY), (ANY, NONE))
WHOLE = {"view_flags": "flags", "set_log_level": "level", "access_mesos_logs": "logs", "drain_agents": "agents",
         "deactivate_agents": "agents", "reactivate_agents": "agents", "update_maintenance_schedules": "machines",
         "get_maintenance_schedules": "machines", "get_maintenance_statuses": "machines", "start_maintenances": "machines",
         "stop_maintenances": "machines"}


class Users(Case):
    """Whether the machine has a user does not matter to the master."""

    def begin(self, *pairs: tuple[str, str], permissive: bool = True) -> None:
        others = {"register_frameworks": rules("roles", EVERYBODY), "register_agents": rules("agents", EVERYBODY)}
        flags = acls(permissive=permissive, run_tasks=rules("users", *pairs), **others)
        self.leader = self.master(*AUTHENTICATING, *flags, "--allocation-interval", "1ms")
        self.agent(self.leader, "--resources", PLENTY)

    def may(self, principal: str, user: str, named_by: str = "framework") -> bool:
        scheduler = self.scheduler(self.leader, login(principal), user=user if named_by == "framework" else ME)
        command = {"value": "true", "user": user}
        fields: Json = {"framework": {"command": "true"}, "command": {"command_info": command},
                        "executor": {"executor": {"executor_id": value("e"), "command": command}}}[named_by]
        offer = large_offer(scheduler)
        scheduler.accept(offer, launch(task(offer, **fields)))
        status = scheduler.update("t")
        scheduler.call("TEARDOWN")
        if status["source"] == "SOURCE_MASTER":
            self.assert_has(status, state="TASK_ERROR", reason="REASON_TASK_UNAUTHORIZED")
        return status["source"] != "SOURCE_MASTER"

    def allowed(self, principals: str, users: str) -> list[str]:
        return [f"{name} as {user}" for name, user in itertools.product(principals.split(), users.split()) if self.may(name, user)]

    def in_each_place(self, principal: str, user: str) -> list[bool]:
        return [self.may(principal, user, place) for place in ("command", "framework", "executor")]

    @mesos("AuthorizationTest.AnyPrincipalRunAsUser")
    @also_v0
    def test_an_acl_that_allows_a_user_denies_no_other(self) -> None:
        self.begin((ANY, "one"))
        self.assertEqual(self.in_each_place("ann", "one") + self.in_each_place("ann", "two"), [True] * 6)

    @mesos("AuthorizationTest.NoPrincipalRunAsUser")
    @also_v0
    def test_a_user_is_denied_wherever_it_is_named(self) -> None:
        self.begin((NONE, "one"))
        self.assertEqual(self.in_each_place("ann", "one"), [False] * 3)

    @mesos("AuthorizationTest.PrincipalRunAsAnyUser")
    @also_v0
    def test_a_principal_can_be_allowed_all_users(self) -> None:
        self.begin(("ann", ANY), permissive=False)
        self.assertEqual(self.allowed("ann", "one two"), ["ann as one", "ann as two"])

    @mesos("AuthorizationTest.AnyPrincipalRunAsAnyUser")
    @also_v0
    def test_all_principals_can_be_allowed_all_users(self) -> None:
        self.begin(EVERYBODY, permissive=False)
        self.assertEqual(len(self.allowed("ann bob", "one two")), 4)

    @mesos("AuthorizationTest.OnlySomePrincipalsRunAsSomeUsers")
    @also_v0
    def test_users_can_be_kept_for_some_principals(self) -> None:
        self.begin(("ann bob", "one two"), (NONE, "one two"))
        self.assertEqual(self.allowed("ann bob cat", "one two"), ["ann as one", "ann as two", "bob as one", "bob as two"])

    @mesos("AuthorizationTest.SomePrincipalOnlySomeUser")
    @also_v0
    def test_a_principal_can_be_kept_to_one_user(self) -> None:
        self.begin(("ann", "one"), ("ann", NONE))
        self.assertEqual(self.allowed("ann bob", "one two"), ["ann as one", "bob as one", "bob as two"])

    @mesos("AuthorizationTest.PrincipalRunAsSomeUserRestrictive")
    @also_v0
    def test_without_permissive_only_a_listed_user_is_allowed(self) -> None:
        self.begin(("ann", "one"), permissive=False)
        self.assertTrue(self.may("ann", "one"))
        self.assertEqual(self.in_each_place("ann", "two") + self.in_each_place("bob", "two"), [False] * 6)

    @mesos("MasterAuthorizationTest.AuthorizedTask")
    @also_v0
    def test_an_allowed_task_runs(self) -> None:
        self.begin(("ann", ME), permissive=False)
        scheduler, executor = self.scheduler(self.leader, login("ann"), user=ME), self.executor()
        executor.info["command"]["user"] = ME
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_RUNNING")
        self.assert_has(scheduler.update("t"), state="TASK_RUNNING")

    def assert_denied(self, scheduler: Scheduler, reason: str, *names: str) -> None:
        for name in names:
            self.assert_has(scheduler.update(name), state="TASK_ERROR", reason=reason)
        scheduler.reconcile()
        self.assertEqual(scheduler.settled("UPDATE"), [])

    @mesos("MasterAuthorizationTest.UnauthorizedTask")
    @also_v0
    def test_a_denied_task_is_an_error_and_is_not_kept(self) -> None:
        self.begin((NONE, "one"))
        scheduler = self.scheduler(self.leader, login("ann"))
        scheduler.launch(executor={"executor_id": value("e"), "command": {"value": "true", "user": "one"}})
        self.assert_denied(scheduler, "REASON_TASK_UNAUTHORIZED", "t")

    @mesos("MasterAuthorizationTest.UnauthorizedTaskGroup")
    def test_a_group_is_denied_if_one_of_its_tasks_is(self) -> None:
        self.begin((NONE, "one"))
        scheduler = self.scheduler(self.leader, login("ann"), user=ME)
        offer = scheduler.offer()
        tasks = task(offer, "denied", command_info={"value": "true", "user": "one"}), task(offer, "allowed")
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), *tasks))
        self.assert_denied(scheduler, "REASON_TASK_GROUP_UNAUTHORIZED", "denied", "allowed")


class Subscriptions(Case):
    def begin(self, *pairs: tuple[str, str], permissive: bool = True) -> None:
        self.leader = self.master(*AUTHENTICATING, *acls(permissive=permissive, register_frameworks=rules("roles", *pairs)))

    def may(self, principal: str, role: str) -> bool:
        """A denied framework gets an error, and then its stream ends."""
        stream = self.scheduler(self.leader, login(principal), subscribes=False, role=role).open()
        self.assertEqual(stream.status, 200)
        if until(lambda: stream.waiting("SUBSCRIBED") or stream.waiting("ERROR"))[0].get("framework_id"):
            return True
        stream.next(END)
        return False

    @mesos("AuthorizationTest.AnyPrincipalOfferedRole")
    @also_v0
    def test_all_principals_can_be_allowed_a_role(self) -> None:
        self.begin((ANY, "*"), permissive=False)
        self.assertEqual([self.may(name, "*") for name in ("ann", "bob")], [True, True])

    @mesos("AuthorizationTest.SomePrincipalsOfferedRole", "MasterAuthorizationTest.AuthorizedRole")
    @also_v0
    def test_an_acl_that_allows_principals_a_role_denies_no_other(self) -> None:
        self.begin(("ann bob", "one"))
        self.assertEqual([self.may(name, "one") for name in ("ann", "bob", "cat")], [True] * 3)

    @mesos("AuthorizationTest.PrincipalOfferedRole", "MasterAuthorizationTest.UnauthorizedRole")
    @also_v0
    def test_a_role_can_be_kept_for_one_principal(self) -> None:
        self.begin(("ann", "one"), (NONE, "one"))
        self.assertEqual([self.may(name, "one") for name in ("ann", "bob")], [True, False])

    @mesos("AuthorizationTest.PrincipalNotOfferedAnyRoleRestrictive")
    @also_v0
    def test_without_permissive_only_a_listed_role_is_allowed(self) -> None:
        self.begin(("ann", "one"), permissive=False)
        self.assertEqual([self.may("ann", "one"), self.may("bob", "one"), self.may("bob", "two")], [True, False, False])

    @mesos("AuthorizationTest.RegisterFrameworkHierarchical")
    def test_a_pattern_allows_the_roles_below_a_role(self) -> None:
        self.begin(("family", "top/% top"), ("children", "top/%"), ("parent", "top"), (ANY, NONE))
        for name in ("family", "children", "parent"):
            self.assertEqual(tuple(role for role in TREE if self.may(name, role)), ALLOWED_ROLES[name])


class Repetitions(Case):
    """Only a driver repeats its registration on one connection."""
    is_v0 = True

    @mesos("MasterAuthorizationTest.DuplicateRegistration", "MasterAuthorizationTest.DuplicateReregistration")
    def test_each_repeated_registration_is_answered(self) -> None:
        master = self.master(*AUTHENTICATING, *acls(register_frameworks=rules("roles", EVERYBODY)))
        scheduler = self.scheduler(master, login("ann"))
        assert isinstance(scheduler, V0Scheduler)
        first = scheduler.id
        for send in (scheduler.registration, lambda: scheduler.register(failover=False), lambda: scheduler.register(failover=False)):
            send()
            self.assertEqual(scheduler.next("SUBSCRIBED")["framework_id"], first)


class Operators(SharedCase):
    @classmethod
    def setUpClass(cls) -> None:
        by_role = dict.fromkeys(("reserve_resources", "create_volumes", "resize_volumes", "update_quotas", "get_quotas", "view_roles",
                                 "update_weights"), BY_ROLE)
        for action in ("reserve_resources", "create_volumes", "update_quotas"):
            by_role[action] = rules("roles", (ANY, "open")) + BY_ROLE
        flags = acls(**by_role, **{action: rules(objects, *ONLY_OPS) for action, objects in WHOLE.items()},
                     unreserve_resources=rules("reserver_principals", *BY_OWNER), destroy_volumes=rules("creator_principals", *BY_OWNER),
                     teardown_frameworks=rules("framework_principals", *ONLY_OPS))
        logs = cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-logs-"))
        total = [scalar("cpus", 100), scalar("mem", 1000), *(static("disk", role, 1000) for role in (*ROLES, "open"))]
        cls.share(GuardedMaster(*flags, "--log-dir", logs), "--resources", json.dumps(total), *credential("ops"))

    def passes(self, status: int) -> bool:
        self.assertIn(status, (200, 202, 403))
        return status != 403

    def assert_by_role(self, attempt: Callable[[str, str], int]) -> None:
        found = {name: tuple(role for role in ROLES if self.passes(attempt(name, role))) for name in ALLOWED_ROLES}
        self.assertEqual(found, ALLOWED_ROLES)

    def assert_shown_by_role(self, shown: Callable[[str], list[str]]) -> None:
        self.assertEqual({name: set(shown(name)) & set(ROLES) for name in ALLOWED_ROLES},
                         {name: set(roles) for name, roles in ALLOWED_ROLES.items()})

    def assert_by_owner(self, attempt: Callable[[str, str], int]) -> None:
        found = {name: [owner for owner in ("ann", "bob", "ops") if self.passes(attempt(name, owner))] for name in ALLOWED_OWNERS}
        self.assertEqual(found, ALLOWED_OWNERS)

    def assert_all_or_nothing(self, action: str) -> None:
        self.assertFalse(starts(*acls(**{action: rules(WHOLE[action], ("ops", "one"))})))

    def assert_only_ops(self, action: str, kind: str, **content: Any) -> None:
        self.assertEqual([self.passes(self.leader.post(kind, login(name), **content).status) for name in ("ann", "ops")], [False, True])
        self.assert_all_or_nothing(action)

    def created(self, role: str, principal: str = "ops") -> Json:
        made = volume(static("disk", role, 2), principal)
        self.assertEqual(self.operate("CREATE_VOLUMES", principal, volumes=[made]), 202)
        return made

    def quota(self, name: str, role: str) -> int:
        configs = [{"role": role, "limits": {"mem": {"value": 999}}}]
        return self.leader.post("UPDATE_QUOTA", login(name), force=True, quota_configs=configs).status

    def weight(self, name: str, role: str) -> int:
        return self.leader.post("UPDATE_WEIGHTS", login(name), weight_infos=[{"role": role, "weight": 2}]).status

    @mesos("AuthorizationTest.Reserve")
    def test_reserving_is_allowed_by_role(self) -> None:
        self.assert_by_role(lambda name, role: self.operate("RESERVE_RESOURCES", name, resources=[reserved("cpus", role, name)]))

    @mesos("MasterAuthorizationTest.ReserveResources")
    def test_a_change_of_reservations_needs_the_right_for_each_one_that_goes_or_comes(self) -> None:
        def change(name: str, source: list[Json], target: list[Json]) -> int:
            return self.operate("RESERVE_RESOURCES", name, source=[scalar("mem", 1, reservations=source)],
                                resources=[scalar("mem", 1, reservations=target)])

        def stack(name: str, *roles: str) -> list[Json]:
            return [dynamic(role, name) for role in roles]
        self.assertEqual([change(name, [], stack(name, "top")) for name in ("children", "parent")], [403, 202])
        self.assertEqual([change(name, [], stack(name, *TREE[:2])) for name in ("parent", "family")], [403, 202])
        self.assertEqual([change(name, stack("family", *TREE[:2]), stack(name, "open")) for name in ("ann", "ops")], [403, 202])
        self.assertEqual(change("ops", stack("ops", "open"), stack("ops", "other", "other/below")), 202)
        self.assertEqual(change("children", [], stack("children", *TREE[:2])), 403)

    @mesos("AuthorizationTest.Unreserve")
    def test_unreserving_is_allowed_by_the_principal_that_has_reserved(self) -> None:
        def attempt(name: str, owner: str) -> int:
            wanted = [reserved("cpus", "open", owner)]
            self.assertEqual(self.operate("RESERVE_RESOURCES", owner, resources=wanted), 202)
            return self.operate("UNRESERVE_RESOURCES", name, resources=wanted)
        self.assert_by_owner(attempt)

    @mesos("AuthorizationTest.CreateVolume")
    def test_creating_a_volume_is_allowed_by_role(self) -> None:
        self.assert_by_role(lambda name, role: self.operate("CREATE_VOLUMES", name, volumes=[volume(static("disk", role), name)]))

    @mesos("AuthorizationTest.DestroyVolume")
    def test_destroying_a_volume_is_allowed_by_its_creator(self) -> None:
        self.assert_by_owner(lambda name, owner: self.operate("DESTROY_VOLUMES", name, volumes=[self.created("open", owner)]))

    @mesos("AuthorizationTest.ResizeVolume")
    def test_resizing_a_volume_is_allowed_by_role(self) -> None:
        self.assert_by_role(lambda name, role: self.operate("GROW_VOLUME", name, volume=self.created(role), addition=static("disk", role)))

    @mesos("AuthorizationTest.UpdateQuotaConfig")
    def test_updating_a_quota_is_allowed_by_role(self) -> None:
        self.assert_by_role(self.quota)
        self.assertEqual(self.quota("cat", "open"), 200)

    @mesos("AuthorizationTest.UpdateQuota")
    def test_setting_a_quota_is_allowed_by_role(self) -> None:
        master = self.enterContext(contextlib.closing(GuardedMaster(*acls(update_quotas=rules("roles", (ANY, "open")) + BY_ROLE))))

        def attempt(name: str, role: str) -> int:
            wanted = {"role": role, "force": True, "guarantee": [scalar("mem", 1)]}
            status = master.post("SET_QUOTA", login(name), quota_request=wanted).status
            if status == 200:
                master.call("REMOVE_QUOTA", login(name), role=role)
            return status
        self.assert_by_role(attempt)
        self.assertEqual(attempt("cat", "open"), 200)

    @mesos("AuthorizationTest.GetQuota")
    def test_a_quota_is_shown_by_role(self) -> None:
        self.assertEqual({self.quota("ops", role) for role in ROLES}, {200})
        self.assert_shown_by_role(lambda name: [one["role"]
                                                for one in self.leader.call("GET_QUOTA", login(name))["status"].get("configs", [])])

    @mesos("AuthorizationTest.UpdateWeight")
    def test_updating_a_weight_is_allowed_by_role(self) -> None:
        self.assert_by_role(self.weight)

    @mesos("AuthorizationTest.ViewRole", "MasterAuthorizerTest.FilterRolesEndpoint")
    def test_only_allowed_roles_are_shown(self) -> None:
        self.assertEqual({self.weight("ops", role) for role in ROLES}, {200})
        self.assert_shown_by_role(lambda name: [one["name"] for one in self.leader.request("/roles", login=login(name)).json["roles"]])
        self.assertEqual(self.leader.request("/roles", login=login("bob")).json["roles"], [])

    @mesos("AuthorizationTest.OptionalObject")
    def test_only_a_right_for_all_principals_tears_down_a_framework_without_one(self) -> None:
        master = self.master("--credentials", CREDENTIALS, "--authenticate-http-readwrite",
                             *acls(teardown_frameworks=rules("framework_principals", *ONLY_OPS)))
        scheduler = self.scheduler(master)
        self.assertEqual([master.post("TEARDOWN", login(name), framework_id=scheduler.id).status for name in ("ann", "ops")], [403, 200])

    @mesos("AuthorizationTest.ViewFlags", "MasterAuthorizerTest.ViewFlags")
    def test_flags_are_shown_only_to_those_who_may_see_them(self) -> None:
        self.assertEqual([self.leader.request("/flags", login=login(name)).status for name in ("ann", "ops")], [403, 200])
        self.assertTrue(self.leader.page("/state")["flags"])
        self.assertNotIn("flags", self.leader.request("/state", login=login("ann")).json)
        self.assert_all_or_nothing("view_flags")

    @mesos("AuthorizationTest.SetLogLevel")
    def test_changing_the_level_of_the_log_needs_a_right(self) -> None:
        self.assert_only_ops("set_log_level", "SET_LOGGING_LEVEL", level=0, duration=span(0.001))

    @mesos("AuthorizationTest.LogAccess")
    def test_reading_the_log_needs_a_right(self) -> None:
        self.assert_only_ops("access_mesos_logs", "READ_FILE", path="/master/log", offset=0)

    @mesos("AuthorizationTest.DrainAgent", "AuthorizationTest.DeactivateAgent", "AuthorizationTest.ReactivateAgent")
    def test_draining_deactivating_and_reactivating_need_rights(self) -> None:
        agent = self.agent(self.leader)
        agent_id = agent.registered()
        for verb in ("deactivate", "reactivate", "drain"):
            self.assert_only_ops(f"{verb}_agents", f"{verb.upper()}_AGENT", agent_id=agent_id)

    @mesos("AuthorizationTest.UpdateMaintenanceSchedule", "AuthorizationTest.GetMaintenanceSchedule",
           "AuthorizationTest.GetMaintenanceStatus", "AuthorizationTest.StartMaintenance", "AuthorizationTest.StopMaintenance")
    def test_each_step_of_a_maintenance_needs_a_right(self) -> None:
        machines = [{"hostname": "machine"}]
        schedule = {"windows": [{"machine_ids": machines, "unavailability": {"start": span(1)}}]}
        self.assert_only_ops("update_maintenance_schedules", "UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule)
        for action, path, key in (("get_maintenance_schedules", "schedule", "windows"),
                                  ("get_maintenance_statuses", "status", "draining_machines")):
            shown = [self.leader.request(f"/maintenance/{path}", login=login(name)).json.get(key, []) for name in ("ann", "ops")]
            self.assertEqual([len(entries) for entries in shown], [0, 1])
            self.assert_all_or_nothing(action)
        self.assert_only_ops("start_maintenances", "START_MAINTENANCE", machines=machines)
        self.assert_only_ops("stop_maintenances", "STOP_MAINTENANCE", machines=machines)

    @mesos("AuthorizationTest.ValidateEndpoints")
    def test_an_acl_names_only_pages_that_ask_for_it(self) -> None:
        lists = ("/frameworks", "/frameworks /monitor/statistics /containers", "/monitor/statistics /containers")
        self.assertEqual([starts(*acls(get_endpoints=rules("paths", ("ann", paths)))) for paths in lists], [False, False, True])


class Offers(SharedCase):
    """Each principal has the right for one action."""
    actions = {"ann": ("run_tasks", "users"), "bob": ("reserve_resources", "roles"), "cat": ("unreserve_resources", "reserver_principals"),
               "dan": ("create_volumes", "roles"), "family": ("destroy_volumes", "creator_principals"),
               "parent": ("resize_volumes", "roles")}

    @classmethod
    def setUpClass(cls) -> None:
        flags = acls(**{action: rules(objects, (f"ops {name}", ANY), (ANY, NONE)) for name, (action, objects) in cls.actions.items()})
        cls.share(GuardedMaster(*flags), "--resources", PLENTY + ";disk(one):1000", *credential("ops"))

    @mesos("MasterOperationAuthorizationTest.Accept")
    def test_each_operation_of_a_call_is_judged_by_itself(self) -> None:
        disk, held = static("disk", "one", 2), reserved("mem", "one", "ops")
        for name in self.actions:
            destroyed, grown, shrunk = (volume(disk, "ops") for _ in range(3))
            self.assertEqual(self.operate("RESERVE_RESOURCES", resources=[held]), 202)
            self.assertEqual(self.operate("CREATE_VOLUMES", volumes=[destroyed, grown, shrunk]), 202)
            scheduler = self.scheduler(self.leader, login(name), user=ME, role="one", capabilities=capabilities("RESERVATION_REFINEMENT"))
            offer = large_offer(scheduler)
            changes = [("bob", operation("RESERVE", resources=[reserved("cpus", "one", name)])),
                       ("cat", operation("UNRESERVE", resources=[held])),
                       ("dan", operation("CREATE", volumes=[volume(disk, name)])), ("family", operation("DESTROY", volumes=[destroyed])),
                       ("parent", operation("GROW_VOLUME", volume=grown, addition=disk)),
                       ("parent", operation("SHRINK_VOLUME", volume=shrunk, subtract={"value": 1}))]
            first, last = ([launch(task(offer, f"{place}-alone", "true")),
                            launch_group(default_executor(scheduler.id, fresh()), task(offer, f"{place}-member", "true"))]
                           for place in ("first", "last"))
            scheduler.accept(offer, *first, *(sent for _, sent in changes), *last)
            self.assertEqual([outcome(scheduler, sent) for _, sent in changes],
                             ["OPERATION_FINISHED" if allowed == name else "OPERATION_ERROR" for allowed, _ in changes])
            for place, kind in itertools.product(("first", "last"), ("alone", "member")):
                scheduler.until(f"{place}-{kind}", "TASK_FINISHED" if name == "ann" else "TASK_ERROR")
            scheduler.call("TEARDOWN")


class Readers(Case):
    def begin(self, **actions: Any) -> Master:
        return self.enterContext(contextlib.closing(GuardedMaster(*acls(**actions))))

    @mesos("AuthorizationTest.ViewFramework", "MasterAuthorizerTest.FilterStateSummaryEndpoint")
    def test_a_framework_is_shown_by_its_user(self) -> None:
        master = self.begin(view_frameworks=rules("users", ("ann", NONE), ("bob", "one"), ("ops", ANY), (ANY, NONE)))
        for user in ("one", "two"):
            self.scheduler(master, login("ann"), user=user, name=user)
        shown = {name: sorted(one["name"] for one in master.request("/state-summary", login=login(name)).json["frameworks"])
                 for name in ("ann", "bob", "cat", "ops")}
        self.assertEqual(shown, {"ann": [], "bob": ["one"], "cat": [], "ops": ["one", "two"]})
        for name, frameworks in shown.items():
            summary = master.request("/summary?show=totals,frameworks", login=login(name)).json
            self.assertEqual((sorted(one["name"] for one in summary["frameworks"]), summary["totals"]["frameworks"]),
                             (frameworks, len(frameworks)))

    @mesos("AuthorizationTest.ViewTask")
    def test_a_task_is_shown_by_the_user_of_its_command_or_executor_or_else_of_its_framework(self) -> None:
        master = self.begin(view_tasks=rules("users", ("ann", NONE), ("bob", "one"), ("ops", ANY), (ANY, NONE)))
        self.agent(master)
        scheduler = self.scheduler(master, login("ann"), user="one")
        offer, tasks = scheduler.offer(), []
        for user in ("one", "two"):
            command = {"value": "true", "user": user}
            tasks += [task(offer, f"command-{user}", command_info=command),
                      task(offer, f"executor-{user}", executor={"executor_id": value(user), "command": command})]
        scheduler.accept(offer, launch(task(offer, "framework", "true"), *tasks))
        scheduler.update("executor-two")
        shown = {name: sorted(one["id"] for one in master.request("/tasks", login=login(name)).json["tasks"])
                 for name in ("ann", "bob", "ops")}
        self.assertEqual((shown["ann"], shown["bob"], len(shown["ops"])), ([], ["command-one", "executor-one", "framework"], 5))
        for name, tasks_shown in shown.items():
            summary = master.request("/summary?show=totals,slaves,frameworks", login=login(name)).json
            for counts in (summary["totals"]["tasks"], *summary["slaves"], *summary["frameworks"]):
                self.assertEqual(sum(count for key, count in counts.items() if key.startswith("TASK_")), len(tasks_shown), name)
            found = master.request("/tasks?search=command", login=login(name)).json["tasks"]
            self.assertEqual(sorted(one["id"] for one in found), [one for one in tasks_shown if "command" in one])

    def with_task(self) -> tuple[Master, Agent, Scheduler]:
        master = self.begin(view_frameworks=rules("users", ("ops ann", ANY), (ANY, NONE)), view_tasks=rules("users", *ONLY_OPS),
                            view_executors=rules("users", *ONLY_OPS))
        agent = self.agent(master)
        scheduler = self.scheduler(master, login("ops"), user=ME, failover_timeout=600)
        self.running(scheduler)
        return master, agent, scheduler

    def assert_tasks_hidden(self, master: Master, path: str) -> None:
        shown = [[len(one["tasks"]) for one in master.request(path, login=login(name)).json["frameworks"]] for name in ("ops", "ann")]
        self.assertEqual(shown, [[1], [0]])

    @mesos("MasterAuthorizerTest.FilterStateEndpoint", "MasterAuthorizerTest.FilterFrameworksEndpoint",
           "MasterAuthorizerTest.FilterTasksEndpoint")
    def test_a_reader_can_see_a_framework_without_its_tasks(self) -> None:
        master, _, _ = self.with_task()
        self.assert_tasks_hidden(master, "/state")
        self.assert_tasks_hidden(master, "/frameworks")
        self.assertEqual([len(master.request("/tasks", login=login(name)).json["tasks"]) for name in ("ops", "ann")], [1, 0])

    @mesos("MasterAuthorizerTest.FilterOrphanedTasks")
    def test_a_new_master_hides_the_tasks_of_a_framework_that_has_not_returned(self) -> None:
        master, agent, _ = self.with_task()
        master.restart()
        agent.registered()
        self.assert_tasks_hidden(master, "/state")
        self.assertEqual([master.request("/state", login=login(name)).json["orphan_tasks"] for name in ("ops", "ann")], [[], []])


if __name__ == "__main__":
    unittest.main()
