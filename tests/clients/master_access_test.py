#!/usr/bin/env python3
"""Tests which caller may use which endpoint of a master's operators, and what it sees."""

import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started
from framework import scalar
from master_client import (Json, MasterClient, Subscription, call_of, credentials, form, quota, reserved, schedule,
                           stage_tasks, subscribed, volume, with_task)

ANY = {"type": "ANY"}
MACHINE = {"hostname": "other"}
AGENT = {"value": "AGENT_ID"}
DISK = [reserved("disk", 100)]
OLDER_QUOTA = {"role": "eng", "guarantee": [scalar("cpus", 1)]}
WEIGHTS = [{"role": "eng", "weight": 2}]
EVERYONE, READERS, ADMINS = "everyone", "readers", "admins"

# The field with the objects, and the actions that have it.
ACTIONS = {
    "roles": "update_weights update_quotas reserve_resources create_volumes resize_volumes view_roles get_quotas",
    "reserver_principals": "unreserve_resources",
    "creator_principals": "destroy_volumes",
    "framework_principals": "teardown_frameworks",
    "agents": "drain_agents deactivate_agents reactivate_agents mark_agents_gone",
    "machines": "update_maintenance_schedules start_maintenances stop_maintenances get_maintenance_schedules "
                "get_maintenance_statuses",
    "users": "access_sandboxes view_frameworks view_tasks view_executors",
    "flags": "view_flags",
    "level": "set_log_level",
    "paths": "get_endpoints",
}
# The principal `no-ACTION` may do all but that action.
ACLS = {action: [{"principals": {"values": ["no-" + action]}, field: {"type": "NONE"}}]
        for field, actions in ACTIONS.items() for action in actions.split()}


def api(name: str, **arguments: Json) -> tuple[str, str, Json]:
    return "POST", "/api/v1", call_of(name, **arguments)


# A request, the actions or the kind of caller that it needs, and its status if it is allowed.
TABLE = [
    (api("GET_HEALTH"), EVERYONE, 200),
    (api("GET_VERSION"), EVERYONE, 200),
    *[(api("GET_" + name), READERS, 200) for name in (
        "STATE", "AGENTS", "FRAMEWORKS", "EXECUTORS", "OPERATIONS", "TASKS", "ROLES", "WEIGHTS", "QUOTA", "MASTER",
        "MAINTENANCE_STATUS", "MAINTENANCE_SCHEDULE", "LOGGING_LEVEL")],
    *[(("GET", path, b""), READERS, 200) for path in (
        "/quota", "/weights", "/maintenance/schedule", "/maintenance/status", "/why?role=eng", "/state", "/state-summary",
        "/slaves", "/frameworks", "/tasks", "/roles")],
    *[(("GET", path, b""), "view_flags", 200) for path in ("/flags", "/acls", "/rate-limits", "/whitelist")],
    (api("GET_FLAGS"), "view_flags", 200),
    (api("GET_METRICS"), "get_endpoints", 200),
    (("GET", "/metrics/snapshot", b""), "get_endpoints", 200),
    (api("LIST_FILES", path="/frameworks/first/executors/web/runs/latest"), "access_sandboxes", 200),
    (api("READ_FILE", path="/frameworks/first/executors/web/runs/latest/stdout", offset=0), "access_sandboxes", 200),
    (api("SET_LOGGING_LEVEL", level=0, duration={"nanoseconds": 1}), "set_log_level get_endpoints", 200),
    (api("UPDATE_WEIGHTS", weight_infos=WEIGHTS), "update_weights", 200),
    (("PUT", "/weights", WEIGHTS), "update_weights", 200),
    (api("SET_QUOTA", quota_request=OLDER_QUOTA), "update_quotas", 200),
    (api("REMOVE_QUOTA", role="eng"), "update_quotas", 200),
    (("POST", "/quota", OLDER_QUOTA), "update_quotas", 200),
    (("DELETE", "/quota/eng", b""), "update_quotas", 200),
    (api("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)]), "update_quotas", 200),
    (api("RESERVE_RESOURCES", agent_id=AGENT, resources=DISK), "reserve_resources", 202),
    (api("CREATE_VOLUMES", agent_id=AGENT, volumes=[volume(1)]), "create_volumes", 202),
    (api("GROW_VOLUME", agent_id=AGENT, volume=volume(1), addition=reserved("disk", 1)), "resize_volumes", 202),
    (api("SHRINK_VOLUME", agent_id=AGENT, volume=volume(2), subtract={"value": 1}), "resize_volumes", 202),
    (api("DESTROY_VOLUMES", agent_id=AGENT, volumes=[volume(1)]), "destroy_volumes", 202),
    (api("UNRESERVE_RESOURCES", agent_id=AGENT, resources=DISK), "unreserve_resources", 202),
    (("POST", "/reserve", form(slaveId="AGENT_ID", resources=DISK)), "reserve_resources", 202),
    (("POST", "/create-volumes", form(slaveId="AGENT_ID", volumes=[volume(1)])), "create_volumes", 202),
    (("POST", "/destroy-volumes", form(slaveId="AGENT_ID", volumes=[volume(1)])), "destroy_volumes", 202),
    (("POST", "/unreserve", form(slaveId="AGENT_ID", resources=DISK)), "unreserve_resources", 202),
    (api("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(MACHINE)), "update_maintenance_schedules", 200),
    (api("START_MAINTENANCE", machines=[MACHINE]), "start_maintenances", 200),
    (api("STOP_MAINTENANCE", machines=[MACHINE]), "stop_maintenances", 200),
    (("POST", "/maintenance/schedule", schedule(MACHINE)), "update_maintenance_schedules", 200),
    (("POST", "/machine/down", [MACHINE]), "start_maintenances", 200),
    (("POST", "/machine/up", [MACHINE]), "stop_maintenances", 200),
    (("PUT", "/rate-limits", {}), "update_quotas", 200),
    (("PUT", "/whitelist", None), "deactivate_agents reactivate_agents", 200),
    (("PUT", "/acls", ACLS), ADMINS, 200),
    (("POST", "/slave(1)/tasks/kill", b""), READERS, 400),
    (("POST", "/tasks/kill?framework_id=first&task_id=web", b""), "teardown_frameworks", 200),
    (api("TEARDOWN", framework_id={"value": "first"}), "teardown_frameworks", 200),
    (("POST", "/teardown", form(frameworkId="second")), "teardown_frameworks", 200),
    (("POST", "/shutdown", form(frameworkId="third")), "teardown_frameworks", 200),
    (api("DEACTIVATE_AGENT", agent_id=AGENT), "deactivate_agents", 200),
    (api("DRAIN_AGENT", agent_id=AGENT), "drain_agents", 200),
    (api("REACTIVATE_AGENT", agent_id=AGENT), "reactivate_agents", 200),
    (api("DRAIN_AGENT", agent_id=AGENT, mark_gone=True), "drain_agents mark_agents_gone", 200),
    (api("MARK_AGENT_GONE", agent_id=AGENT), "mark_agents_gone", 200),
]


def decisions(needs: str, allowed: int) -> list[tuple[tuple[str, ...], int]]:
    """Logins with their statuses. The allowed one is last: its change would fail if another had made it."""
    strangers = [(login, allowed if needs == EVERYONE else 401) for login in ((), ("ops", "wrong"))]
    if needs == ADMINS:
        return strangers + [(("ops",), 403), (("admin",), allowed)]
    return strangers + [(("no-" + action,), 403) for action in needs.split() if action in ACLS] + [(("ops",), allowed)]


class Access(unittest.TestCase):
    def cluster(self, *flags: str, acls: Json = ACLS) -> Cluster:
        return started(self, Cluster(*credentials("ops", "admin", *("no-" + action for action in ACLS)),
                                     "--acls", json.dumps(acls), *flags))

    def test_each_caller_at_each_endpoint(self) -> None:
        cluster = self.cluster("--authenticate-http-readonly", "--authenticate-http-readwrite", "--acl-admins", "x,admin")
        agent = MasterClient(cluster, "ops").agent_id()["value"]
        with_task(self, cluster, id={"value": "first"})
        for name in ("second", "third"):
            subscribed(self, cluster, id={"value": name})
        for (method, path, body), needs, allowed in TABLE:
            text = (body if isinstance(body, bytes) else json.dumps(body).encode()).replace(b"AGENT_ID", agent.encode())
            for login, status in decisions(needs, allowed):
                with self.subTest(method=method, path=path, body=text[:50], login=login):
                    answer = MasterClient(cluster, *login).send(method, path, text)
                    self.assertEqual(answer.status, status, answer.body)
                    self.assertEqual("WWW-Authenticate" in answer.headers, status == 401)
        self.assertEqual(Subscription(self, MasterClient(cluster)).response.status, 401)

    def test_changes_need_authentication_if_frameworks_do(self) -> None:
        stranger = MasterClient(self.cluster("--authenticate-frameworks"))
        self.assertEqual(stranger.call("UPDATE_WEIGHTS", weight_infos=WEIGHTS).status, 401)
        self.assertEqual(stranger.send("PUT", "/weights", WEIGHTS).status, 401)
        self.assertEqual(stranger.send("PUT", "/slave(1)/weights", WEIGHTS).status, 401)
        self.assertEqual(stranger.get("GET_WEIGHTS"), {})

    def test_no_caller_may_replace_the_acls_by_default(self) -> None:
        cluster = self.cluster(acls={})
        for principal in ("", "admin"):
            self.assertEqual(MasterClient(cluster, principal).send("PUT", "/acls", {}).status, 403)

    def test_teardown_depends_on_the_principal_of_the_framework(self) -> None:
        cluster = self.cluster(acls={"shutdown_frameworks": [
            {"principals": {"values": ["ops"]}, "framework_principals": {"values": ["ops"]}},
            {"principals": ANY, "framework_principals": {"type": "NONE"}}]})
        for owner, caller, status in (("admin", "ops", 403), ("ops", "admin", 403), ("ops", "", 403), ("ops", "ops", 200)):
            name = subscribed(self, cluster, login=(owner, "secret")).info["id"]["value"]
            self.assertEqual(MasterClient(cluster, caller).send("POST", "/shutdown", form(frameworkId=name)).status, status)

    def test_readers_see_only_what_they_may(self) -> None:
        cluster = self.cluster()
        ops = MasterClient(cluster, "ops")
        agent = ops.agent_id()
        streams = {name: Subscription(self, MasterClient(cluster, name))
                   for name in ("ops", "no-view_tasks", "no-view_frameworks")}
        ops.change("RESERVE_RESOURCES", 202, agent_id=agent, resources=DISK)
        ops.change("UPDATE_WEIGHTS", weight_infos=WEIGHTS)
        ops.change("UPDATE_QUOTA", quota_configs=[quota("eng", limits=1)])
        ops.change("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule(MACHINE))
        stage_tasks(subscribed(self, cluster, id={"value": "first"}), range(1))
        streams["ops"].next("TASK_ADDED")
        for action, word, names in (
                ("view_frameworks", "first", "STATE FRAMEWORKS TASKS EXECUTORS ROLES"), ("view_tasks", "t0", "STATE TASKS"),
                ("view_executors", "sleep 1000", "STATE EXECUTORS"), ("view_roles", "eng", "STATE AGENTS ROLES WEIGHTS"),
                ("get_quotas", "eng", "QUOTA"), ("get_maintenance_schedules", "other", "MAINTENANCE_SCHEDULE"),
                ("get_maintenance_statuses", "other", "MAINTENANCE_STATUS")):
            for name in names.split():
                self.assertIn(f'"{word}"', json.dumps(ops.get("GET_" + name)))
                self.assertNotIn(f'"{word}"', json.dumps(MasterClient(cluster, "no-" + action).get("GET_" + name)))
        for action, query in (("view_tasks", "task_id=t0"), ("view_frameworks", "framework_id=first"), ("view_roles", "role=eng")):
            ops.page("/why?" + query)
            self.assertEqual(MasterClient(cluster, "no-" + action).send("GET", "/why?" + query).status, 404)
        ops.change("MARK_AGENT_GONE", agent_id=agent)
        for name, seen in (("no-view_tasks", ["FRAMEWORK_ADDED"]), ("no-view_frameworks", [])):
            self.assertEqual([event["type"] for event in streams[name].until("AGENT_REMOVED")[1:-1]], seen)


if __name__ == "__main__":
    unittest.main()
