#!/usr/bin/env python3
"""Tests who can use the operator API of an agent. The agents have a network of their own."""

import json
import os
import sys
import unittest
import urllib.request

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import SMALL, AgentApi, Json, call_of, new_id
from cluster import RESOURCES, Cluster, Daemon, closed_port, meseta, started, wait_until
from docker_tasks import Tasks
from framework import basic
from own_network import enter_own_network

TRUE = {"value": "true"}
NONE = {"type": "NONE"}
NESTED = ("launch_nested_containers_as_user", "launch_nested_containers_under_parent_with_user", "run_tasks")
SESSION = ("launch_nested_container_sessions_as_user", "launch_nested_container_sessions_under_parent_with_user", "run_tasks")
# The call, whether its container is nested, the actions that it needs, and whether the executor can make it.
TABLE = (
    ("LAUNCH_CONTAINER", False, ("launch_standalone_containers", "run_tasks"), False),
    ("WAIT_CONTAINER", False, ("wait_standalone_containers",), False),
    ("KILL_CONTAINER", False, ("kill_standalone_containers",), False),
    ("REMOVE_CONTAINER", False, ("remove_standalone_containers",), False),
    ("LAUNCH_CONTAINER", True, NESTED, True),
    ("LAUNCH_NESTED_CONTAINER", True, NESTED, True),
    ("LAUNCH_NESTED_CONTAINER_SESSION", True, SESSION, True),
    *((f"{verb}_{form}CONTAINER", True, (f"{verb.lower()}_nested_containers",), True)
      for verb in ("WAIT", "KILL", "REMOVE") for form in ("", "NESTED_")),
    ("ATTACH_CONTAINER_INPUT", True, ("attach_containers_input", "run_tasks"), False),
    ("ATTACH_CONTAINER_OUTPUT", True, ("attach_containers_output",), True),
)
VIEWS = {"view_frameworks": "GET_FRAMEWORKS", "view_executors": "GET_EXECUTORS", "view_tasks": "GET_TASKS",
         "view_containers": "GET_CONTAINERS"}
# For each action there is a principal of the same name that lacks only that.
ACTIONS = sorted({action for row in TABLE for action in row[2]} | {*VIEWS, "view_standalone_containers"})
ADMINS = ("admin", "guest", *ACTIONS)
CREDENTIALS = json.dumps({"credentials": [{"principal": name, "secret": "s"} for name in (*ADMINS, "writer")]})
EXECUTOR = {"value": "echo ${PWD##*/} $MESOS_EXECUTOR_AUTHENTICATION_TOKEN; sleep 600"}


def setUpModule() -> None:
    enter_own_network()


def acls() -> str:
    rules = {action: [{"principals": {"values": [action]}, "users": NONE}] for action in ACTIONS}
    for action in (*SESSION[:2], "attach_containers_output"):
        rules[action] += [{"principals": {"values": ["guest"]}, "users": users} for users in ({"values": ["nobody"]}, NONE)]
    return json.dumps(rules)


class Decisions(unittest.TestCase):
    def setUp(self) -> None:
        self.master = started(self, Daemon("master", "--allocation-interval", "20ms"))
        self.agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", *RESOURCES, "--acls", acls(),
                                          "--http-credentials", CREDENTIALS, "--authenticate-http-readwrite",
                                          "--container-admins", ",".join(ADMINS), "--executor-containers",
                                          "--authenticate-http-readonly", "--executor-registration-timeout", "10mins"))
        os.chmod(self.agent.folder.name, 0o755)
        self.framework = Tasks(self, self.master, checkpoint=False)
        self.admin = self.client("admin")
        self.parent, self.executor = self.start_executor("own")

    def client(self, principal: str, secret: str = "s") -> AgentApi:
        return AgentApi(self, self.agent.port, authorization=basic(principal, secret))

    def start_executor(self, name: str) -> tuple[Json, AgentApi]:
        command = {**EXECUTOR, "user": "nobody"}
        self.framework.start(name, executor={"executor_id": {"value": name}, "command": command, "resources": SMALL})
        value, token = self.agent.first_line(name).split()
        wait_until(lambda: self.admin.output({"value": value}).response.status == 200)
        return {"value": value}, AgentApi(self, self.agent.port, authorization="Bearer " + token)

    def decision(self, caller: AgentApi, call: str, parent: Json | None) -> int:
        if call.startswith("LAUNCH"):
            container = new_id(parent)
            status = caller.status(call, container_id=container, command=TRUE, resources=SMALL)
            self.assertEqual(self.admin.status("WAIT_CONTAINER", container_id=container), 200 if status == 200 else 404)
            return status
        if call.startswith("KILL"):
            container = self.admin.launch(parent, "exec sleep 300")
            status = caller.status(call, container_id=container)
            if status != 200:
                self.admin.call("KILL_CONTAINER", container_id=container)
            return status
        container = self.admin.launch(parent, "true")
        self.admin.wait(container)
        return caller.attach(container).end() if call.endswith("INPUT") else caller.status(call, container_id=container)

    def test_a_task_has_the_user_of_its_executor_in_the_state_page(self) -> None:
        request = urllib.request.Request(f"http://127.0.0.1:{self.agent.port}/state", headers={"Authorization": basic("admin", "s")})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as page:
            self.assertEqual(json.load(page)["frameworks"][0]["executors"][0]["tasks"][0]["user"], "nobody")

    def test_each_caller_gets_the_decision_of_the_table(self) -> None:
        other = self.start_executor("other")[1]
        for call, nested, actions, by_executor in TABLE:
            callers = {"anonymous": (AgentApi(self, self.agent.port), 401), "wrong secret": (self.client("admin", "x"), 401),
                       "wrong token": (AgentApi(self, self.agent.port, authorization="Bearer x"), 401),
                       "executor": (self.executor, 200 if by_executor else 403), "other executor": (other, 403),
                       "no admin": (self.client("writer"), 403),
                       **{name: (self.client(name), 403 if name in actions else 200) for name in ACTIONS if "view" not in name}}
            for name, (caller, expected) in callers.items():
                self.assertEqual(self.decision(caller, call, self.parent if nested else None), expected, (name, call, nested))

    def test_a_caller_cannot_become_another_user(self) -> None:
        of_root, output = self.admin.session(self.parent, "id -un; cat", user="root")
        output.until(b"root\n")
        for caller in (self.client("guest"), self.executor):
            for more in ({}, {"user": "nobody"}):
                self.assertEqual(caller.session(self.parent, "id -un > /dev/stdout", **more)[1].all(), (b"nobody\n", b""))
            for denied in (caller.session(self.parent, "true", user="root")[1], caller.session(of_root, "true")[1], caller.output(of_root)):
                self.assertEqual(denied.response.status, 403)

    def test_readers_see_what_they_may(self) -> None:
        self.addCleanup(self.admin.call, "KILL_CONTAINER", container_id=self.admin.launch(None, "sleep 300"))
        for action, call in VIEWS.items():
            self.assertEqual(AgentApi(self, self.agent.port).status(call), 401)
            self.assertTrue(self.admin.call(call))
            self.assertEqual(self.client(action).call(call), {})
        for name, count in (("admin", 2), ("view_standalone_containers", 1)):
            self.assertEqual(len(self.client(name).call("GET_CONTAINERS", show_standalone=True)["containers"]), count)

    def test_exec_says_why_it_is_refused(self) -> None:
        self.framework.start("task", "sleep 600")
        self.framework.running("task")
        for name, status, text in (("admin", 0, ""), ("unknown", 2, "invalid"), ("attach_containers_input", 2, "Not authorized"),
                                   ("writer", 2, "--container-admins")):
            done = meseta("exec", "task", "-i", "--", "true", MESETA_MASTER=f"127.0.0.1:{self.master.port}",
                          MESETA_CREDENTIAL=json.dumps({"principal": name, "secret": "s"}))
            self.assertEqual((done.returncode, text in done.stderr), (status, True), done.stderr)


class Exposure(unittest.TestCase):
    def launches(self, daemon: Daemon, *logins: str) -> list[int]:
        return [AgentApi(self, daemon.port, authorization=login).status(
            "LAUNCH_CONTAINER", container_id=new_id(), command=TRUE, resources=SMALL) for login in logins]

    def statuses(self, daemon: Daemon) -> list[int]:
        """Returns the HTTP statuses of a launch without a credential, by `writer`, and by `admin`."""
        return self.launches(started(self, daemon), "", basic("writer", "s"), basic("admin", "s"))

    def agent(self, *flags: str) -> Daemon:
        return Daemon("agent", "--master", f"127.0.0.1:{closed_port(self)}", "--http-credentials", CREDENTIALS, *flags)

    def test_an_agent_runs_programs_only_for_its_admins(self) -> None:
        public, writers = ("--ip", "0.0.0.0"), "--authenticate-http-readwrite"
        for flags, expected in (((), [403] * 3), ((*public, "--insecure"), [403] * 3), ((writers,), [403] * 3),
                                ((*public, "--authenticate-http-readonly"), [403] * 3), (("--executor-containers",), [403] * 3),
                                (("--container-admins", "x,admin"), [401, 403, 200]), (("--container-admins", "*"), [200] * 3),
                                (("--container-admins", "*", writers), [401, 200, 200])):
            with self.subTest(flags):
                self.assertEqual(self.statuses(self.agent(*flags)), expected)

    def test_a_local_cluster_runs_them_for_all_only_if_all_can_launch_any_task(self) -> None:
        no_frameworks = json.dumps({"register_frameworks": [{"principals": NONE, "roles": {"type": "ANY"}}]})
        for flags, expected in (((), [200] * 3), (("--acls", no_frameworks), [403] * 3), (("--authenticate-frameworks",), [403] * 3),
                                (("--authenticate-frameworks", "--authenticate-http-readwrite"), [403] * 3),
                                (("--container-admins", "admin"), [401, 403, 200])):
            with self.subTest(flags):
                self.assertEqual(self.statuses(Cluster("--credentials", CREDENTIALS, *flags)), expected)

    def test_acls_that_are_set_at_run_time_turn_the_calls_off(self) -> None:
        cluster = Cluster("--credentials", CREDENTIALS, "--acl-admins", "admin")
        self.assertEqual(self.statuses(cluster), [200] * 3)
        acls = json.dumps({"register_frameworks": [{"principals": NONE, "roles": {"type": "ANY"}}]})
        done = meseta("acls", "set", acls, MESETA_MASTER=f"127.0.0.1:{cluster.port}",
                      MESETA_CREDENTIAL='{"principal": "admin", "secret": "s"}')
        self.assertEqual((done.stderr, self.launches(cluster, "")), ("", [403]))

    def test_without_flags_exec_and_executors_are_told_which_flag_is_missing(self) -> None:
        master = started(self, Daemon("master", "--allocation-interval", "20ms"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        framework = Tasks(self, master, checkpoint=False)
        framework.start("task", "sleep 600")
        framework.running("task")
        done = meseta("exec", "task", "--", "true", MESETA_MASTER=f"127.0.0.1:{master.port}")
        self.assertEqual((done.returncode, "start the agent with --container-admins" in done.stderr), (2, True), done.stderr)
        framework.start("own", executor={"executor_id": {"value": "own"}, "command": EXECUTOR, "resources": SMALL})
        value, token = agent.first_line("own").split()
        status, body = AgentApi(self, agent.port, authorization="Bearer " + token).post(
            call_of("LAUNCH_NESTED_CONTAINER", container_id=new_id({"value": value}), command=TRUE))
        self.assertEqual((status, b"--executor-containers" in body), (403, True), body)

    def test_a_call_is_refused_where_its_page_is(self) -> None:
        level = {"level": 1, "duration": {"nanoseconds": 1}}
        only_readers = started(self, self.agent("--authenticate-http-readonly"))
        self.assertEqual([AgentApi(self, only_readers.port, authorization=login).status("SET_LOGGING_LEVEL", **level)
                          for login in ("", basic("admin", "s"))], [401, 200])
        for path, expected in (("/containers", [403, 200]), ("/logging/toggle", [200, 403])):
            acls = json.dumps({"get_endpoints": [{"principals": NONE, "paths": {"values": [path]}}]})
            api = AgentApi(self, started(self, self.agent("--acls", acls)).port)
            self.assertEqual([api.status("GET_CONTAINERS"), api.status("SET_LOGGING_LEVEL", **level)], expected)

    def test_flags_that_would_admit_strangers_or_no_client_are_refused(self) -> None:
        public = ("--ip", "0.0.0.0", "--http-credentials", CREDENTIALS, "--authenticate-http-readonly")
        for flags, error in (((*public, "--container-admins", "*"), "add --authenticate-http-readwrite"),
                             ((*public, "--container-admins", "a,"), "expected principals"),
                             (("--container-admins", "admin"), "no client could authenticate")):
            self.assertIn(error, meseta("agent", "--master", f"127.0.0.1:{closed_port(self)}", *flags).stderr)


if __name__ == "__main__":
    unittest.main()
