#!/usr/bin/env python3
"""Tests the operator API of agents: nested and standalone containers, and what it shows."""

import base64
import glob
import os
import select
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import SMALL, AgentApi, WithTask, call_of, new_id, protoc
from cluster import Cluster, started, wait_until
from framework import PROTOBUF, scalar

TRUE = {"value": "true"}


class Containers(WithTask):
    def files(self, container: dict, name: str = "stdout") -> list[str]:
        return glob.glob(f"{self.cluster.folder.name}/**/containers/{container['value']}/**/{name}", recursive=True)

    def test_launch_wait_kill_and_remove_in_each_form(self) -> None:
        for form, parent in (("_CONTAINER", None), ("_CONTAINER", self.parent), ("_NESTED_CONTAINER", self.parent)):
            its = {"container_id": new_id(parent)}
            launch = {**its, "command": {"value": "echo hello; sleep 600"}, "resources": SMALL}
            self.assertEqual([self.api.status("LAUNCH" + form, **launch) for _ in range(2)], [200, 202])
            path = self.files(its["container_id"])[0]
            wait_until(lambda path=path: os.path.getsize(path) == 6)
            self.assertEqual(self.api.status("REMOVE" + form, **its), 409)
            self.api.call("KILL" + form, **its)
            end = self.api.call("WAIT" + form, **its)
            self.assertEqual((end["exit_status"], end["state"]), (signal.SIGKILL, "TASK_KILLED"))
            self.assertEqual([self.api.status(verb + form, **its) for verb in ("KILL", "REMOVE", "WAIT", "REMOVE")], [404, 200, 404, 200])
            self.assertFalse(os.path.exists(path))
            self.api.call("LAUNCH" + form, **{**launch, "command": TRUE})
            self.assertEqual(self.api.call("WAIT" + form, **its)["state"], "TASK_FINISHED")

    def test_a_program_gets_the_signal(self) -> None:
        for parent in (None, self.parent):
            for number in (signal.SIGTERM, signal.SIGUSR1, 64):
                container = self.api.launch(parent, f"trap 'exit 7' {number}; echo ready; while :; do sleep 0.02; done")
                wait_until(lambda its=container: os.path.getsize(self.files(its)[0]))
                self.api.call("KILL_CONTAINER", container_id=container, signal=number)
                self.assertEqual(self.api.wait(container), 7 << 8)

    def test_eight_levels_end_with_their_parent(self) -> None:
        levels = [self.api.launch(None, "sleep 600")]
        while len(levels) < 8:
            levels.append(self.api.launch(levels[-1], "sleep 600"))
        self.assertEqual(self.api.status("LAUNCH_CONTAINER", container_id=new_id(levels[-1]), command=TRUE), 400)
        for killed, last in ((4, 7), (0, 3)):
            self.api.call("KILL_CONTAINER", container_id=levels[killed])
            self.assertEqual(self.api.wait(levels[last]), signal.SIGKILL)

    def test_bad_calls_are_refused_with_the_reason(self) -> None:
        good = {"container_id": {"value": "x" * 242, "parent": self.parent}, "command": TRUE}
        image = {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "none"}}}}
        for change, status, text in (
                *(({"container_id": {"value": value}}, 400, "container_id") for value in ("", "..", "a/b", "x" * 243)),
                ({"container_id": new_id()}, 400, "resources"), ({"container_id": new_id(new_id())}, 404, "unknown"),
                ({"container_id": new_id(), "resources": SMALL, "command": {"value": "none", "shell": False}}, 400, "No such file"),
                ({"command": {}}, 400, "command.value"), ({"command": {**TRUE, "user": "root\0"}}, 400, "command.user"),
                ({"command": {**TRUE, "user": "no-one"}}, 400, "unknown user"), ({"container": image}, 501, "image"), ({}, 200, "")):
            answer = self.api.post(call_of("LAUNCH_CONTAINER", **{**good, **change}))
            self.assertEqual((answer[0], text in answer[1].decode()), (status, True), (change, answer))
        self.assertEqual([self.api.status("KILL_CONTAINER", container_id=self.parent, signal=n) for n in (0, 65, 9)], [400, 400, 409])
        self.assertEqual(self.api.status("WAIT_NESTED_CONTAINER", container_id=self.parent), 400)

    def test_no_link_in_the_sandbox_is_followed(self) -> None:
        outside = self.enterContext(tempfile.TemporaryDirectory())
        self.api.session(self.parent, f"ln -s {outside} containers")[1].all()
        self.assertEqual(self.api.status("LAUNCH_CONTAINER", container_id=new_id(self.parent), command=TRUE), 400)
        self.assertEqual(os.listdir(outside), [])

    def test_containers_their_ends_and_waiting_clients_are_limited(self) -> None:
        wait_until(lambda: len(self.api.call("GET_CONTAINERS", show_nested=True, show_standalone=True)["containers"]) == 1)
        failed = [new_id(self.parent) for _ in range(1001)]
        for container in failed:
            self.api.status("LAUNCH_CONTAINER", container_id=container, command={**TRUE, "user": "no-one"})
        self.assertEqual([self.api.status("WAIT_CONTAINER", container_id=one) for one in failed[:2]], [404, 200])
        running = [self.api.launch(self.parent, "exec sleep 600") for _ in range(256)]
        self.assertEqual(self.api.status("LAUNCH_CONTAINER", container_id=new_id(self.parent), command=TRUE), 503)
        waiting = [self.api.request(call_of("WAIT_CONTAINER", container_id=running[0])) for _ in range(65)]
        select.select([one.sock for one in waiting], [], [], 60)
        self.framework.kill(self.name)
        self.assertEqual(sorted(one.getresponse().status for one in waiting), [200] * 64 + [503])
        self.assertEqual({self.api.wait(one) for one in running}, {signal.SIGKILL})

    def test_a_standalone_container_outlives_its_agent(self) -> None:
        cluster = started(self, Cluster("--agents", "2", "--gc-delay", "1mins", "--disk-watch-interval", "1secs"))
        first, second = (AgentApi(self, cluster.port, f"/slave({number})/api/v1") for number in (1, 2))
        container = second.launch(None, "timeout 300 sh -c 'until [ -e go ]; do sleep 0.02; done'; exit 4")
        cluster.stop(signal.SIGKILL)
        cluster.start()
        wait_until(lambda: second.call("GET_CONTAINERS", show_standalone=True))
        self.assertEqual(first.call("GET_CONTAINERS", show_standalone=True), {})
        AgentApi(self, cluster.port).session(container, "touch go")
        self.assertEqual(second.wait(container), 4 << 8)
        sandbox = os.path.realpath(f"{cluster.folder.name}/agents/1/containers/{container['value']}/runs/latest")
        wait_until(lambda: not glob.glob(f"{cluster.folder.name}/agents/1/meta/*/*"))
        os.utime(sandbox, (0, 0))
        wait_until(lambda: not os.path.exists(sandbox))


class Reads(WithTask):
    def setUp(self) -> None:
        super().setUp()
        self.api.path = "/slave(1)/api/v1"

    def test_the_state_has_frameworks_executors_and_tasks(self) -> None:
        self.start("short", "true")
        self.framework.end("short")
        wait_until(lambda: "short" in [task["name"] for task in self.api.call("GET_TASKS").get("completed_tasks", [])])
        wait_until(lambda: len(self.api.call("GET_FRAMEWORKS")["frameworks"]) == 1)
        state = self.api.call("GET_STATE")
        self.assertEqual(state, {key: self.api.call(key.upper()) for key in ("get_tasks", "get_executors", "get_frameworks")})
        (task,) = state["get_tasks"]["launched_tasks"]
        self.assertEqual((task["name"], task["state"], task["framework_id"]), (self.name, "TASK_RUNNING", self.framework.info["id"]))
        self.assertEqual([one["executor_info"]["executor_id"] for one in state["get_executors"]["executors"]], [task["task_id"]])
        self.assertEqual(state["get_frameworks"]["frameworks"][0]["framework_info"]["name"], "example")
        self.assertEqual(task["statuses"][0]["container_status"]["container_id"], self.parent)
        info = self.api.call("GET_AGENT")["agent_info"]
        self.assertEqual((info["id"], info["port"], len(info["resources"])), (task["agent_id"], self.cluster.port, 4))

    def test_containers_have_statistics(self) -> None:
        nested, standalone = (self.api.launch(parent, "sleep 600") for parent in (self.parent, None))
        self.addCleanup(self.api.call, "KILL_CONTAINER", container_id=standalone)
        wait_until(lambda: len(self.api.call("GET_CONTAINERS")["containers"]) == 1)
        listed = self.api.call("GET_CONTAINERS", show_nested=True, show_standalone=True)["containers"]
        self.assertEqual([one["container_id"] for one in listed], [self.parent, standalone, nested])
        self.assertEqual(listed[0]["executor_id"]["value"], self.name)
        for one in listed[:2]:
            self.assertEqual(one["resource_statistics"]["mem_limit_bytes"], 32 << 20)
            self.assertGreater(one["resource_statistics"]["mem_rss_bytes"], 0)

    def test_an_operation_is_shown_until_it_is_acknowledged(self) -> None:
        cluster = started(self, Cluster())
        framework, api = cluster.framework(role="web"), AgentApi(self, cluster.port, self.api.path)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        reserve = {"resources": [{**scalar("cpus", 1), "role": "web", "reservation": {}}]}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]],
                                         "operations": [{"type": "RESERVE", "id": {"value": "mine"}, "reserve": reserve}]})
        status = framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]
        (shown,) = api.call("GET_OPERATIONS")["operations"]
        self.assertEqual((shown["info"]["id"]["value"], shown["latest_status"]["state"]), ("mine", "OPERATION_FINISHED"))
        framework.call("ACKNOWLEDGE_OPERATION_STATUS", acknowledge_operation_status={
            "agent_id": offer["agent_id"], "uuid": status["uuid"]["value"], "operation_id": {"value": "mine"}})
        wait_until(lambda: not api.call("GET_OPERATIONS"))

    def test_a_drained_agent_says_so(self) -> None:
        port = started(self, Cluster()).port
        agent = AgentApi(self, port, self.api.path)
        wait_until(lambda: "id" in agent.call("GET_AGENT")["agent_info"])
        AgentApi(self, port).call("DRAIN_AGENT", agent_id=agent.call("GET_AGENT")["agent_info"]["id"])
        wait_until(lambda: "drain_config" in agent.call("GET_AGENT"))

    def test_files_metrics_and_the_logging_level(self) -> None:
        sandbox = self.api.session(self.parent, "echo hello > note; pwd")[1].all()[0].decode().strip()
        self.assertEqual(len(self.api.call("LIST_FILES", path=sandbox)["file_infos"]), 3)
        self.assertEqual(base64.b64decode(self.api.call("READ_FILE", path=sandbox + "/note", offset=1)["data"]), b"ello\n")
        self.assertIn({"name": "slave/registered", "value": 1}, self.api.call("GET_METRICS")["metrics"])
        self.api.call("SET_LOGGING_LEVEL", level=0, duration={"nanoseconds": 10**6})

    def test_each_answer_is_valid_protobuf(self) -> None:
        for name in ("HEALTH", "FLAGS", "VERSION", "METRICS", "LOGGING_LEVEL", "STATE", "CONTAINERS", "FRAMEWORKS", "EXECUTORS",
                     "OPERATIONS", "TASKS", "AGENT", "RESOURCE_PROVIDERS"):
            _, body = self.api.post(protoc("encode", "Call", f"type: GET_{name}".encode()), Content_Type=PROTOBUF, Accept=PROTOBUF)
            self.assertIn(f"type: GET_{name}\nget_{name.lower()} {{", protoc("decode", "Response", body).decode())

    def test_other_requests_are_refused(self) -> None:
        for kind in ("PRUNE_IMAGES", "MARK_RESOURCE_PROVIDER_GONE",
                     *(verb + "_RESOURCE_PROVIDER_CONFIG" for verb in ("ADD", "UPDATE", "REMOVE"))):
            self.assertEqual(self.api.status(kind), 501)
        call = call_of("GET_STATE")
        for body, headers, status in ((b"{", {}, 400), (call_of("GET_QUOTA"), {}, 400), (call_of("WAIT_CONTAINER"), {}, 400),
                                      (call, {"Content_Type": "text/plain"}, 415), (call, {"Accept": "text/html"}, 406),
                                      (call.ljust(1 << 20), {}, 200), (call.ljust((1 << 20) + 1), {}, 413)):
            self.assertEqual(self.api.post(body, **headers)[0], status, body[:50])
        self.assertEqual(AgentApi(self, self.cluster.port, "/slave(2)/api/v1").status("GET_STATE"), 404)


if __name__ == "__main__":
    unittest.main()
