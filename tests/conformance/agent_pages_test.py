"""The pages and metrics of an agent, and who may read them."""

import contextlib
import pathlib
import time
import unittest

from agent_case import AgentCase, executors, members, restart, stop
from case import Agent, Master, until
from marks import Cause, Difference, differs, mesos
from messages import Json, default_executor, launch, launch_group, resources, task, value

NO_EXECUTOR = Difference("limits of a command", "its resources, and 0.1 cpus and 32 MB for its executor", "its resources",
                         Cause.BETTER, "there is no executor process, so the agent gives away no more than it has")
OPEN_PAGES = Difference("pages of an agent that waits for its executors after a restart", "status 503", "are served",
                        Cause.BETTER, "one slow executor does not hide the agent and its other tasks")
CAPABILITIES = Difference("`capabilities` of an agent", "include `RESOURCE_PROVIDER`", "do not, as there are no resource providers",
                          Cause.MISSING)

LOGIN = ("reader", "secret")
PAIRS = [{"key": "a", "value": "1"}, {"key": "b", "value": "2"}, {"key": "a", "value": "3"}]
METRICS = """uptime_secs registered recovery_errors recovery_time_secs frameworks_active tasks_staging tasks_starting tasks_running
    tasks_killing tasks_finished tasks_failed tasks_killed tasks_lost tasks_gone executors_registering executors_running
    executors_terminating executors_terminated executors_preempted valid_status_updates invalid_status_updates valid_framework_messages
    invalid_framework_messages executor_directory_max_allowed_age_secs container_launch_errors""".split()


class JsonCase(AgentCase):
    def json(self, agent: Agent, path: str) -> Json:
        answer = agent.request(path)
        self.assertEqual((answer.status, answer.headers["Content-Type"]), (200, "application/json"))
        return answer.json


class IdleAgent(JsonCase):
    idle: Agent

    @classmethod
    def setUpClass(cls) -> None:
        master = cls.enterClassContext(contextlib.closing(Master()))
        cls.idle = cls.enterClassContext(contextlib.closing(Agent(master)))
        cls.idle.registered()

    @mesos("SlaveTest.MetricsInMetricsEndpoint")
    def test_it_has_metrics_of_tasks_executors_and_resources(self) -> None:
        shares = [f"{name}{kind}_{part}" for name in ("cpus", "gpus", "mem", "disk") for kind in ("", "_revocable")
                  for part in ("total", "used", "percent")]
        self.assertEqual({f"slave/{name}" for name in METRICS + shares} - set(self.idle.page("/metrics/snapshot")), set())

    @mesos("SlaveTest.ReadonlyHTTPEndpointsNoAuthentication", "SlaveTest.StatisticsEndpointNoExecutor",
           "SlaveTest.ContainersEndpointNoExecutor")
    def test_anybody_sees_that_it_has_no_containers(self) -> None:
        self.assertEqual([self.idle.request(path).status for path in ("/state", "/flags")], [200, 200])
        self.assertEqual([self.json(self.idle, path) for path in ("/containers", "/monitor/statistics")], [[], []])


class Logins(JsonCase):
    def credentials(self) -> tuple[str, str]:
        return "--http-credentials", self.file({"credentials": [{"principal": LOGIN[0], "secret": LOGIN[1]}]})

    @mesos("SlaveTest.HTTPEndpointsBadAuthentication", "SlaveTest.StatisticsEndpointAuthentication")
    def test_pages_can_need_a_login(self) -> None:
        agent = self.agent(self.master(), "--authenticate-http-readonly", *self.credentials())
        for path in ("/state", "/flags", "/monitor/statistics"):
            self.assertEqual([agent.request(path, login=login).status for login in (None, ("who", "what"), LOGIN)], [401, 401, 200], path)

    @mesos("SlaveTest.HTTPExecutorBadAuthentication")
    def test_a_token_with_a_wrong_signature_is_refused(self) -> None:
        master = self.master()
        agent = self.agent(master, "--authenticate-http-executors", "true", "--authenticate-http-readwrite", "--executor-containers",
                           "--container-admins", LOGIN[0], *self.credentials())
        agent.login = LOGIN
        executor = self.executor()
        self.scheduler(master).launch(executor=executor.info)
        token = executor.started()["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"]
        executor.environment["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"] = token[:-5] + ("1" if token[-5] == "0" else "0") + token[-4:]
        self.assertEqual(executor.open().status, 401)
        nested = {"container_id": {"value": "inner", "parent": value(executors(agent)[0]["container"])}}
        for content in ({**nested, "command": value("true")}, nested):
            answer = agent.request("/api/v1", {"type": "LAUNCH_NESTED_CONTAINER", "launch_nested_container": content},
                                   Authorization=executor.token)
            self.assertEqual(answer.status, 401, answer.text)
            self.assertIn("WWW-Authenticate", answer.headers)

    @mesos("SlaveTest.RestartSlaveRequireExecutorAuthentication")
    def test_a_group_outlives_a_restart_that_turns_authentication_on(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        offer = scheduler.offer()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), *members(offer, "t")))
        self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        agent.command.append("--authenticate-http-readwrite")
        restart(agent, "--authenticate-http-executors", "true", *self.credentials())
        self.assertEqual({one["executor_id"] for one in until(lambda: self.json(agent, "/containers"))}, {"default"})
        self.assertEqual(scheduler.settled("FAILURE"), [])


class State(JsonCase):
    @mesos("SlaveTest.StateEndpoint")
    @differs(CAPABILITIES)
    def test_it_describes_the_agent_and_then_its_task(self) -> None:
        master, before = self.master(), time.time()
        agent = self.agent(master, "--hostname", "localhost", "--attributes", "rack:r1;host:h1",
                           "--resources", "cpus:4;gpus:0;mem:2048;disk:512;ports:[33000-34000]")
        state = self.json(agent, "/state")
        self.assert_has(state, version=agent.page("/version")["version"], id=agent.registered()["value"], hostname="localhost",
                        pid=f"slave(1)@127.0.0.1:{agent.port}", attributes={"rack": "r1", "host": "h1"}, frameworks=[],
                        completed_frameworks=[], resources={"cpus": 4, "gpus": 0, "mem": 2048, "disk": 512, "ports": "[33000-34000]"})
        self.assertLessEqual({"build_date", "build_time", "build_user"}, set(state))
        self.assertTrue(before - 1 <= state["start_time"] <= time.time() + 1)
        self.assertTrue(state["flags"])

        self.running(self.scheduler(master, roles=["*"], capabilities=[{"type": "MULTI_ROLE"}]), resources=resources(1, 64))
        [framework] = self.json(agent, "/state")["frameworks"]
        self.assert_has(framework, name="case", roles=["*"])
        [executor] = framework["executors"]
        self.assert_has(executor, id="e", source="", role="*", resources={"cpus": 1.1, "gpus": 0, "mem": 96, "disk": 0})
        [shown] = executor["tasks"]
        self.assert_has(shown, id="t", name="t", executor_id="e", state="TASK_RUNNING", role="*",
                        resources={"cpus": 1, "gpus": 0, "mem": 64, "disk": 0})
        common = {"MULTI_ROLE", "HIERARCHICAL_ROLE", "RESERVATION_REFINEMENT", "RESIZE_VOLUME", "AGENT_OPERATION_FEEDBACK",
                  "AGENT_DRAINING", "TASK_RESOURCE_LIMITS"}
        self.assert_differs(CAPABILITIES, set(state["capabilities"]), mesos=common | {"RESOURCE_PROVIDER"}, meseta=common)

    @mesos("SlaveTest.GetStateTaskGroupPending")
    def test_it_is_served_while_a_group_waits_for_its_launch(self) -> None:
        _, agent, scheduler = self.cluster()
        offer, (command, server) = scheduler.offer(), self.slow_command()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), *(task(offer, name, command_info=command) for name in "ab")))
        self.enterContext(server.accept()[0])
        self.assertEqual([one["id"] for one in self.json(agent, "/state")["frameworks"]], [scheduler.id["value"]])

    @mesos("SlaveTest.StateEndpointUnavailableDuringRecovery")
    @differs(OPEN_PAGES)
    def test_it_is_served_before_the_executors_are_back(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        self.running(scheduler)
        stop(agent)
        agent.restart("--executor-reregistration-timeout", "1h")
        until(lambda: agent.request("/state").status == 200)
        self.assertEqual([one["id"] for one in until(lambda: executors(agent))], ["e"])

    @mesos("SlaveTest.DiscoveryInfoAndPorts", "SlaveTest.TaskLabels")
    def test_it_has_the_labels_and_the_discovery_of_a_task(self) -> None:
        _, agent, scheduler = self.cluster()
        ports = [{"number": number, "labels": {"labels": [pair]}} for number, pair in zip((80, 8081), PAIRS)]
        discovery = {"visibility": "CLUSTER", "name": "web", "ports": {"ports": ports}}
        self.running(scheduler, labels={"labels": PAIRS}, discovery=discovery)
        self.assert_has(executors(agent)[0]["tasks"][0], labels=PAIRS, discovery=discovery)

    @mesos("SlaveTest.ExecutorLabels")
    def test_it_has_the_labels_of_an_executor(self) -> None:
        _, agent, scheduler = self.cluster()
        executor = self.executor(labels={"labels": PAIRS})
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_RUNNING")
        scheduler.until("t", "TASK_RUNNING")
        self.assert_has(executors(agent)[0], labels=PAIRS)

    @mesos("SlaveTest.TaskStatusLabels")
    def test_it_has_the_labels_of_a_status(self) -> None:
        _, agent, scheduler = self.cluster()
        self.launched(scheduler).update("t", "TASK_RUNNING", labels={"labels": PAIRS})
        scheduler.until("t", "TASK_RUNNING")
        self.assert_has(executors(agent)[0]["tasks"][0]["statuses"][0], labels=PAIRS)

    @mesos("SlaveTest.TaskStatusContainerStatus")
    def test_a_status_has_the_address_of_the_agent(self) -> None:
        _, agent, scheduler = self.cluster()
        self.launched(scheduler).update("t", "TASK_RUNNING")
        for status in (scheduler.update("t"), executors(agent)[0]["tasks"][0]["statuses"][0]):
            networks = status.get("container_status", {}).get("network_infos", [])
            self.assertEqual([[one["ip_address"] for one in network["ip_addresses"]] for network in networks], [["127.0.0.1"]], status)

    @mesos("SlaveTest.MaxCompletedExecutorsPerFrameworkFlag")
    def test_a_flag_limits_the_completed_executors(self) -> None:
        for limit in range(3):
            master = self.master()
            agent = self.agent(master, "--max-completed-executors-per-framework", str(limit))
            scheduler = self.scheduler(master)
            for name in (f"a{limit}", f"b{limit}"):
                executor = self.running(scheduler, name, name)
                executor.update(name, "TASK_FINISHED")
                scheduler.until(name, "TASK_FINISHED")
                executor.exit()
                scheduler.next("FAILURE")
            until(lambda: agent.page("/state")["completed_frameworks"])
            self.assertEqual([len(one["completed_executors"]) for one in agent.page("/state")["completed_frameworks"]], [limit])


class Containers(JsonCase):
    @mesos("SlaveTest.StatisticsEndpointRunningExecutor")
    @differs(NO_EXECUTOR)
    def test_statistics_have_the_limits_of_a_command(self) -> None:
        _, agent, scheduler = self.cluster()
        scheduler.launch(resources=resources(1, 32))
        self.assertEqual([scheduler.update("t")["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        [entry] = self.json(agent, "/monitor/statistics")
        self.assert_has(entry["statistics"], cpus_soft_limit=1, mem_limit_bytes=32 << 20, mem_soft_limit_bytes=32 << 20)

    @mesos("SlaveTest.ContainersEndpoint")
    def test_they_can_be_selected_by_their_ids(self) -> None:
        _, agent, scheduler = self.cluster()
        self.running(scheduler, "a", "e1")
        self.running(scheduler, "b", "e2")
        entries = {entry["executor_id"]: entry for entry in self.json(agent, "/containers")}
        self.assertEqual(set(entries), {"e1", "e2"})
        for entry in entries.values():
            self.assert_has(entry, framework_id=scheduler.id["value"], executor_name="", source="")
            self.assertEqual(entry["statistics"]["mem_limit_bytes"], 64 << 20)
            self.assertEqual(entry["status"]["container_id"], value(entry["container_id"]))
        container, framework = f"container_id={entries['e1']['container_id']}", f"framework_id={scheduler.id['value']}"
        for query, expected in ((framework, ["e1", "e2"]), (container, ["e1"]), (f"{framework}&executor_id=e2", ["e2"])):
            self.assertEqual(sorted(entry["executor_id"] for entry in agent.page(f"/containers?{query}")), expected, query)
        for query in ("executor_id=e2", f"{container}&executor_id=e2", f"{container}&{framework}",
                      f"{container}&{framework}&executor_id=e2"):
            self.assertEqual(agent.request(f"/containers?{query}").status, 400, query)

    @mesos("SlaveTest.BrowseExecutorSandboxByVirtualPath")
    def test_a_sandbox_has_a_short_path_also_after_its_executor_has_ended(self) -> None:
        _, agent, scheduler = self.cluster()
        executor = self.running(scheduler)
        pathlib.Path(executor.environment["MESOS_SANDBOX"], "note").write_text("text")
        path = f"/frameworks/{scheduler.id['value']}/executors/e/runs/latest"

        def assert_readable() -> None:
            self.assertTrue(self.json(agent, f"/files/browse?path={path}"))
            self.assertEqual(agent.page(f"/files/read?path={path}/note&offset=0"), {"offset": 0, "data": "text"})

        assert_readable()
        executor.exit()
        scheduler.until("t", "TASK_FAILED")
        assert_readable()

    @mesos("SlaveTest.MetricsSlaveLaunchErrors")
    def test_a_container_that_cannot_be_launched_is_counted(self) -> None:
        _, agent, scheduler = self.cluster()
        self.assertEqual(agent.metric("slave/container_launch_errors"), 0)
        offer, command = scheduler.offer(), {**value("true"), "uris": [value(str(self.folder / "absent"))]}
        scheduler.accept(offer, launch(task(offer, executor={"executor_id": value("e"), "command": command, "resources": resources()})))
        self.assert_has(scheduler.update("t"), state="TASK_FAILED")
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))
        self.assertEqual(agent.metric("slave/container_launch_errors"), 1)


if __name__ == "__main__":
    unittest.main()
