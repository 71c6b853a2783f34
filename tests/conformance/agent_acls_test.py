"""What the ACLs of an agent allow, and what the token of an executor allows."""

import contextlib
import json
import unittest
import uuid
from collections.abc import Callable
from typing import Any

from agent_case import AGENT_ACL
from case import Case, Master
from marks import Cause, Difference, differs, mesos
from messages import SLEEP, Json, default_executor, encoded, launch, launch_group, resources, task, value
from peers import Executor, Scheduler
from streams import request, send
from verdicts import ANY, ME, NAMES, NONE, GuardedAgent, SharedCase, acls, fresh, login, rules, starts

FLAGS_IN_STATE = Difference("an agent's `/state` for a reader without `view_flags`", "has no `flags`", "has an empty `flags`",
                            Cause.MISSING)
HIDDEN_FRAMEWORK = Difference("an agent's `/state` for a reader with `view_frameworks` but without `view_executors`",
                              "has the frameworks, without executors", "has no frameworks", Cause.MISSING)
UNKNOWN_NESTED = Difference("an executor's call on an unknown container below that of another executor", "status 403",
                            "status 404, or 200 for its removal", Cause.MISSING)

BY_USER = rules("users", ("ann", NONE), ("bob", ME), ("cat", "another"), ("ops", ANY), (ANY, NONE))
ACTIONS = ("view_containers", "view_executors", "access_sandboxes", "attach_containers_input", "attach_containers_output",
           "wait_nested_containers", "kill_nested_containers", "remove_nested_containers")
LAUNCHES = ("launch_nested_containers", "launch_nested_container_sessions")
ONLY_OPS = (("ops", ANY), (ANY, NONE))
PAGES = ("/monitor/statistics", "/containers")


class Containers(SharedCase):
    """A task runs as the user of these cases, and its framework has another one."""
    container: Json

    @classmethod
    def setUpClass(cls) -> None:
        actions = dict.fromkeys(ACTIONS, BY_USER)
        for prefix in LAUNCHES:
            actions[f"{prefix}_under_parent_with_user"] = rules("users", ("family", ANY)) + BY_USER
            actions[f"{prefix}_as_user"] = rules("users", ("parent", ANY)) + BY_USER
        flags = acls(**actions, view_standalone_containers=rules("users", *ONLY_OPS), view_flags=rules("flags", *ONLY_OPS),
                     get_endpoints=rules("paths", ("dan", PAGES[0]), ("children", PAGES[1]), ("dan children", NONE)))
        cls.share(Master(), *flags, "--container-admins", ",".join(NAMES), "--executor-shutdown-grace-period", "0s", kind=GuardedAgent)
        scheduler = cls.enterClassContext(contextlib.closing(Scheduler(cls.leader.port, user="another")))
        scheduler.subscribe()
        cls.container = scheduler.run(command_info={"value": SLEEP, "user": ME})["container_status"]["container_id"]

    def assert_by_user(self, attempt: Callable[[str], bool]) -> None:
        self.assertEqual([name for name in ("ann", "bob", "cat", "parent", "family", "ops") if attempt(name)], ["bob", "ops"])

    def passes(self, name: str, kind: str, **content: Any) -> bool:
        """It does not wait for the end of a stream."""
        connection, response = send(self.worker.port, "/api/v1", {"type": kind, kind.lower(): content}, login(name))
        with contextlib.closing(connection), response:
            self.assertIn(response.status, (200, 403))
            return response.status == 200

    def nested(self, command: str = SLEEP, **fields: Any) -> Json:
        name = {"value": fresh(), "parent": self.container}
        self.worker.call("LAUNCH_NESTED_CONTAINER", container_id=name, command=value(command), **fields)
        return name

    def ended(self) -> Json:
        name = self.nested("true")
        self.worker.call("WAIT_NESTED_CONTAINER", container_id=name)
        return name

    @mesos("AuthorizationTest.ViewContainer")
    def test_a_container_is_shown_by_its_user(self) -> None:
        self.assert_by_user(lambda name: bool(self.worker.request("/containers?show_standalone=false", login=login(name)).json))

    @mesos("AuthorizationTest.ViewExecutor")
    def test_an_executor_is_shown_by_its_user(self) -> None:
        self.assert_by_user(lambda name: bool(self.worker.call("GET_EXECUTORS", login(name)).get("executors")))

    @mesos("AuthorizationTest.SandBoxAccess")
    def test_a_sandbox_is_open_by_its_user(self) -> None:
        folder = self.worker.page("/state")["frameworks"][0]["executors"][0]["directory"]
        self.assert_by_user(lambda name: self.passes(name, "LIST_FILES", path=folder))

    @mesos("AuthorizationTest.LaunchNestedContainers", "AuthorizationTest.LaunchNestedContainerSessions")
    def test_a_nested_launch_needs_the_rights_for_its_user_and_for_that_of_its_parent(self) -> None:
        def attempt(name: str, kind: str, **user: str) -> bool:
            return self.passes(name, kind, container_id={"value": fresh(), "parent": self.container}, command={"value": "true", **user})
        for kind in ("LAUNCH_NESTED_CONTAINER", "LAUNCH_NESTED_CONTAINER_SESSION"):
            self.assert_by_user(lambda name: attempt(name, kind, user=ME))
            self.assertEqual([attempt(name, kind) for name in ("ann", "bob", "cat", "ops")], [False, True, False, True])
            self.assertFalse(attempt("bob", kind, user="another"))

    @mesos("AuthorizationTest.AttachContainerOutput")
    def test_reading_the_output_is_allowed_by_user(self) -> None:
        container = self.nested()
        self.assert_by_user(lambda name: self.passes(name, "ATTACH_CONTAINER_OUTPUT", container_id=container))

    @mesos("AuthorizationTest.AttachContainerInput")
    def test_writing_the_input_is_allowed_by_user(self) -> None:
        def attempt(name: str) -> bool:
            content = {"type": "CONTAINER_ID", "container_id": self.nested(container={"type": "MESOS", "tty_info": {}})}
            record = json.dumps({"type": "ATTACH_CONTAINER_INPUT", "attach_container_input": content})
            status = self.worker.request("/api/v1", f"{len(record)}\n{record}", login(name), Content_Type="application/recordio",
                                         Message_Content_Type="application/json").status
            self.assertIn(status, (200, 403))
            return status == 200
        self.assert_by_user(attempt)

    @mesos("AuthorizationTest.WaitNestedContainer")
    def test_waiting_is_allowed_by_user(self) -> None:
        container = self.ended()
        self.assert_by_user(lambda name: self.passes(name, "WAIT_NESTED_CONTAINER", container_id=container))

    @mesos("AuthorizationTest.KillNestedContainer")
    def test_killing_is_allowed_by_user(self) -> None:
        self.assert_by_user(lambda name: self.passes(name, "KILL_NESTED_CONTAINER", container_id=self.nested()))

    @mesos("AuthorizationTest.RemoveNestedContainer")
    def test_removing_is_allowed_by_user(self) -> None:
        self.assert_by_user(lambda name: self.passes(name, "REMOVE_NESTED_CONTAINER", container_id=self.ended()))

    @mesos("AuthorizationTest.ViewStandaloneContainer")
    def test_standalone_containers_are_shown_all_or_not_at_all(self) -> None:
        alone = value("alone")
        self.worker.call("LAUNCH_CONTAINER", container_id=alone, command=value(SLEEP), resources=resources())
        self.addCleanup(self.worker.call, "WAIT_CONTAINER", container_id=alone)
        self.addCleanup(self.worker.call, "KILL_CONTAINER", container_id=alone)
        shown = [self.worker.call("GET_CONTAINERS", login(name), show_standalone=True)["containers"] for name in ("bob", "ops")]
        self.assertEqual([alone in [one["container_id"] for one in containers] for containers in shown], [False, True])
        self.assertFalse(starts(*acls(view_standalone_containers=rules("users", ("ops", ME)))))

    @mesos("SlaveAuthorizerTest.ViewFlags")
    @differs(FLAGS_IN_STATE)
    def test_flags_are_shown_only_to_those_who_may_see_them(self) -> None:
        self.assertEqual([self.worker.request("/flags", login=login(name)).status for name in ("ann", "ops")], [403, 200])
        self.assertTrue(self.worker.page("/state")["flags"])
        self.assert_differs(FLAGS_IN_STATE, self.worker.request("/state", login=login("ann")).json.get("flags"), mesos=None, meseta={})

    @mesos("SlaveEndpointTest.AuthorizedRequest", "SlaveEndpointTest.UnauthorizedRequest")
    def test_a_page_is_allowed_by_its_path(self) -> None:
        statuses = [[self.worker.request(path, login=login(name)).status for path in PAGES] for name in ("dan", "children")]
        self.assertEqual(statuses, [[200, 403], [403, 200]])


class OwnAgents(Case):
    @mesos("SlaveEndpointTest.NoAuthorizer")
    def test_without_acls_the_pages_are_open(self) -> None:
        agent = self.enterContext(contextlib.closing(GuardedAgent(self.master())))
        agent.registered()
        self.assertEqual([agent.request(path).status for path in PAGES], [200, 200])

    @mesos("SlaveAuthorizerTest.FilterStateEndpoint")
    @differs(HIDDEN_FRAMEWORK)
    def test_the_state_has_only_the_executors_and_reservations_that_the_reader_may_see(self) -> None:
        master = self.master()
        flags = acls(view_frameworks=rules("users", ("ops ann", ANY), (ANY, NONE)), view_executors=rules("users", *ONLY_OPS),
                     view_tasks=rules("users", *ONLY_OPS), view_roles=rules("roles", ("ops", "one"), ("ann", "two"), (ANY, NONE)))
        total = "cpus(one):2;mem(one):512;cpus(two):2;mem(two):512;disk:0;ports:[31000-31001]"
        agent = self.enterContext(contextlib.closing(GuardedAgent(master, *flags, "--resources", total)))
        for role in ("one", "two"):
            scheduler, executor = self.scheduler(master, user=ME, role=role), self.executor(role, resources=[])
            scheduler.launch(executor=executor.info, resources=[{**one, "role": role} for one in resources()])
            executor.subscribe()
            executor.next("LAUNCH")
            executor.update("t", "TASK_RUNNING")
            scheduler.until("t", "TASK_RUNNING")
        states = {name: agent.request("/state", login=login(name)).json for name in ("ops", "ann")}
        for key in ("reserved_resources", "reserved_resources_allocated", "reserved_resources_full"):
            self.assertEqual([list(state.get(key, ())) for state in states.values()], [["one"], ["two"]], key)
        shown = {name: [[len(one["tasks"]) for one in framework["executors"]] for framework in state["frameworks"]]
                 for name, state in states.items()}
        self.assertEqual(shown["ops"], [[1], [1]])
        self.assert_differs(HIDDEN_FRAMEWORK, shown["ann"], mesos=[[], []], meseta=[])

    @mesos("SlaveAuthorizerTest.AuthorizeRunTaskOnAgent")
    @differs(AGENT_ACL)
    def test_an_agent_launches_a_task_whose_user_its_acls_deny(self) -> None:
        master = self.master()
        self.agent(master, *acls(permissive=False, run_tasks=rules("users", (ANY, ME))))
        scheduler = self.scheduler(master, user="another")
        offer = scheduler.offer()
        scheduler.accept(offer, launch(task(offer, "denied"), task(offer, "allowed", command_info={"value": SLEEP, "user": ME})))
        scheduler.until("allowed", "TASK_RUNNING")
        self.assertNotEqual(scheduler.update("denied").get("reason"), "REASON_TASK_UNAUTHORIZED")


class Tokens(Case):
    def setUp(self) -> None:
        super().setUp()
        master = self.master()
        self.worker = self.agent(master, *acls(permissive=True), "--authenticate-http-executors", "true", "--executor-containers")
        self.framework = self.scheduler(master)

    def two_executors(self) -> tuple[Executor, Executor]:
        first, second = self.executor("first"), self.executor("second")
        offer = self.framework.offer()
        self.framework.accept(offer, launch(task(offer, "first", executor=first.info), task(offer, "second", executor=second.info)))
        first.started()
        second.started()
        return first, second

    @mesos("ExecutorAuthorizationTest.RunTaskGroup")
    def test_a_group_starts_on_an_agent_that_authenticates_executors(self) -> None:
        offer = self.framework.offer()
        self.framework.accept(offer, launch_group(default_executor(self.framework.id), task(offer)))
        self.assert_has(self.framework.update("t"), state="TASK_STARTING")

    @mesos("ExecutorAuthorizationTest.FailedSubscribe")
    def test_an_executor_does_not_subscribe_with_the_token_of_another_container(self) -> None:
        first, second = self.two_executors()
        first.environment["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"] = second.environment["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"]
        self.assertEqual(first.open().status, 403)

    @mesos("ExecutorAuthorizationTest.FailedApiCalls")
    @differs(UNKNOWN_NESTED)
    def test_the_token_of_another_container_allows_no_call(self) -> None:
        first, second = self.two_executors()
        nested = {"container_id": {"value": "nested", "parent": first.subscribe()["container_id"]}}
        command = {"command": value("true")}
        calls = {"LAUNCH_NESTED_CONTAINER": command, "LAUNCH_NESTED_CONTAINER_SESSION": command, "WAIT_NESTED_CONTAINER": {},
                 "KILL_NESTED_CONTAINER": {}, "REMOVE_NESTED_CONTAINER": {}, "ATTACH_CONTAINER_OUTPUT": {}}
        statuses = [self.worker.request("/api/v1", {"type": kind, kind.lower(): nested | more}, Authorization=second.token).status
                    for kind, more in calls.items()]
        status = {"task_id": value("first"), "state": "TASK_RUNNING", "source": "SOURCE_EXECUTOR", "uuid": encoded(uuid.uuid4().bytes)}
        sent = first.envelope("UPDATE", update={"status": status}), first.envelope("MESSAGE", message={"data": encoded(b"text")})
        self.assertEqual([request(*one, Authorization=second.token).status for one in sent], [403, 403])
        self.assert_differs(UNKNOWN_NESTED, statuses, mesos=[403] * len(calls), meseta=[403, 403, 404, 404, 200, 404])


if __name__ == "__main__":
    unittest.main()
