#!/usr/bin/env python3
"""Tests the calls of the master's operator API, and its older endpoints."""

import base64
import os
import re
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import wire
from cluster import Cluster, started, wait_until
from framework import PROTOBUF, scalar
from master_client import (Answer, Json, MasterClient, form, offer_to, quota, reserved, schedule, stage_tasks,
                           subscribed, volume, with_task)

MACHINE = {"hostname": "localhost"}


def protoc(option: str, message: bytes) -> bytes:
    """It warns of required fields that are missing."""
    done = subprocess.run(["protoc", "-Ilibs/api", option, "mesos/v1/master/master.proto"], input=message,
                          capture_output=True, check=True)
    assert not done.stderr, done.stderr
    return done.stdout


class ApiCase(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = started(self, Cluster("--hostname", "localhost", "--weights", "ads=3"))
        self.api = MasterClient(self.cluster)
        self.agent = self.api.agent_id()

    def refused(self, answer: Answer, status: int, words: str) -> None:
        self.assertEqual(answer.status, status, answer.body)
        self.assertIn(words, answer.body.decode())

    def reservations(self) -> list[tuple[float, bool]]:
        """The amount of each, and whether it is a volume."""
        return sorted((one["scalar"]["value"], "disk" in one)
                      for one in self.api.agent()["total_resources"] if "reservations" in one)


class Reads(ApiCase):
    def test_the_master_describes_itself(self) -> None:
        self.assertEqual(self.api.get("GET_HEALTH"), {"healthy": True})
        self.assertEqual(self.api.get("GET_VERSION")["version_info"]["version"], "1.11.0")
        self.assertIn({"name": "weights", "value": "ads=3"}, self.api.get("GET_FLAGS")["flags"])
        self.assertIn({"name": "master/elected", "value": 1}, self.api.get("GET_METRICS")["metrics"])
        master = self.api.get("GET_MASTER")
        self.assertEqual(master["master_info"]["port"], self.cluster.port)
        self.assertLessEqual(master["start_time"], master["elected_time"])

    def test_each_answer_is_valid_protobuf(self) -> None:
        stage_tasks(subscribed(self, self.cluster), range(1))
        wait_until(lambda: self.api.get("GET_EXECUTORS")["executors"])
        executor, = self.api.get("GET_EXECUTORS")["executors"]
        self.assertEqual((executor["agent_id"], executor["executor_info"]["executor_id"]), (self.agent, {"value": "idle"}))
        for name in ("HEALTH", "FLAGS", "VERSION", "METRICS", "LOGGING_LEVEL", "STATE", "AGENTS", "FRAMEWORKS", "EXECUTORS", "OPERATIONS",
                     "TASKS", "ROLES", "WEIGHTS", "MASTER", "MAINTENANCE_STATUS", "MAINTENANCE_SCHEDULE", "QUOTA"):
            answer = self.api.send("POST", "/api/v1", protoc("--encode=mesos.v1.master.Call", f"type: GET_{name}".encode()),
                                   Content_Type=PROTOBUF, Accept=PROTOBUF)
            self.assertIn(f"type: GET_{name}\nget_{name.lower()} {{", protoc("--decode=mesos.v1.master.Response", answer.body).decode())

    def test_the_state_has_tasks_frameworks_and_agents(self) -> None:
        framework = with_task(self, self.cluster, role="ads").info["id"]
        state = self.api.get("GET_STATE")
        for part in ("get_tasks", "get_executors", "get_frameworks", "get_agents"):
            self.assertEqual(state[part], self.api.get(part.upper()))
        task, = state["get_tasks"]["tasks"]
        self.assertEqual((task["name"], task["framework_id"], task["agent_id"], task["statuses"][-1]["state"]),
                         ("web", framework, self.agent, "TASK_RUNNING"))
        role, = self.api.get("GET_ROLES")["roles"]
        self.assertEqual((role["name"], role["weight"], role["frameworks"]), ("ads", 3, [framework]))
        for used in (role["resources"], state["get_agents"]["agents"][0]["allocated_resources"],
                     state["get_frameworks"]["frameworks"][0]["allocated_resources"]):
            self.assertEqual({one["name"]: one["scalar"]["value"] for one in used}, {"cpus": 1, "mem": 32})

    def test_a_long_answer_is_complete_in_both_encodings_and_has_no_secrets(self) -> None:
        framework = subscribed(self, self.cluster)
        stage_tasks(framework, range(3000))
        offer = offer_to(framework)
        state = self.api.get("GET_STATE")
        names = [f"t{number}" for number in range(3000)]
        self.assertEqual([task["task_id"]["value"] for task in state["get_tasks"]["tasks"]], names)
        self.assertEqual(state["get_frameworks"]["frameworks"][0]["offers"][0]["id"], offer["id"])
        self.assertEqual(state["get_executors"]["executors"][0]["executor_info"]["command"],
                         {"value": "sleep 1000", "shell": True})
        answer = self.api.send("POST", "/api/v1", protoc("--encode=mesos.v1.master.Call", b"type: GET_STATE"),
                               Content_Type=PROTOBUF, Accept=PROTOBUF)
        text = protoc("--decode=mesos.v1.master.Response", answer.body).decode()
        self.assertEqual(re.findall(r'"(t\d+)"', text), names)
        self.assertIn(offer["id"]["value"], text)

    def test_a_name_that_is_no_utf_8_leaves_the_json_valid(self) -> None:
        connection = self.api.connect()
        self.addCleanup(connection.close)
        call = wire.encode("Call", {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "", "name": '\u00e4?"\n'}}})
        connection.request("POST", "/api/v1/scheduler", call.replace(b"?", b"\xe2"), {"Content-Type": PROTOBUF})
        connection.getresponse().readline()
        self.assertEqual(self.api.get("GET_FRAMEWORKS")["frameworks"][0]["framework_info"]["name"], '\u00e4\ufffd"\n')

    def test_an_operation_is_listed_until_it_is_acknowledged(self) -> None:
        framework = subscribed(self, self.cluster, role="eng")
        reserve = {"type": "RESERVE", "id": {"value": "r"}, "reserve": {"resources": [reserved("cpus", 1)]}}
        framework.call("ACCEPT", accept={"offer_ids": [offer_to(framework)["id"]], "operations": [reserve]})
        status = framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]
        one, = self.api.get("GET_OPERATIONS")["operations"]
        self.assertEqual((one["info"]["type"], one["framework_id"], one["latest_status"]["state"]),
                         ("RESERVE", framework.info["id"], "OPERATION_FINISHED"))
        framework.call("ACKNOWLEDGE_OPERATION_STATUS", acknowledge_operation_status={
            "agent_id": self.agent, "operation_id": reserve["id"], "uuid": status["uuid"]["value"]})
        wait_until(lambda: not self.api.get("GET_OPERATIONS")["operations"])

    def test_files_of_sandboxes_and_no_others(self) -> None:
        sandbox = f"/frameworks/{with_task(self, self.cluster).info['id']['value']}/executors/web/runs/latest"
        self.cluster.first_line("web")
        sizes = {one["path"]: one["size"] for one in self.api.get("LIST_FILES", path=sandbox)["file_infos"]}
        self.assertEqual(sizes[sandbox + "/stdout"], 6)
        part = self.api.get("READ_FILE", path=sandbox + "/stdout", offset=1, length=3)
        self.assertEqual((part["size"], base64.b64decode(part["data"])), (6, b"ell"))
        self.assertEqual(self.api.get("READ_FILE", path=sandbox + "/stdout", offset=2**64 - 1)["data"], "")
        self.refused(self.api.call("READ_FILE", path=self.cluster.folder.name + "/cluster", offset=0), 404, "Unknown")

    def test_the_logging_level_returns_after_its_duration(self) -> None:
        year = 365 * 86_400 * 10**9
        self.refused(self.api.call("SET_LOGGING_LEVEL", level=2, duration={"nanoseconds": year + 1}), 400, "365 days")
        self.api.change("SET_LOGGING_LEVEL", level=2, duration={"nanoseconds": year})
        self.assertEqual(self.api.get("GET_LOGGING_LEVEL"), {"level": 2})
        self.api.change("SET_LOGGING_LEVEL", level=1, duration={"nanoseconds": 1})
        wait_until(lambda: self.api.get("GET_LOGGING_LEVEL") == {"level": 0})


class Changes(ApiCase):
    def test_weights(self) -> None:
        self.api.change("UPDATE_WEIGHTS", weight_infos=[{"role": "eng", "weight": 0.001}])
        self.assertEqual(self.api.send("PUT", "/weights", [{"role": "ads", "weight": 1048.576}]).status, 200)
        for weight in (0, -1, 1048.577, "NaN"):
            self.refused(self.api.send("PUT", "/weights", [{"role": "ads", "weight": weight}]), 400, "0.001 to 1048.576")
        weights = [{"role": "ads", "weight": 1048.576}, {"role": "eng", "weight": 0.001}]
        self.assertEqual(self.api.get("GET_WEIGHTS")["weight_infos"], weights)
        for path in ("/weights", "/weights.json", "/master/weights", "/master/weights/"):
            self.assertEqual(self.api.page(path), weights)

    def test_a_quota_limits_offers(self) -> None:
        config = quota("eng", guarantees=1, limits=1.5)
        self.api.change("UPDATE_QUOTA", quota_configs=[config])
        self.refused(self.api.call("UPDATE_QUOTA", quota_configs=[quota("eng", guarantees=5)]), 400, "capacity")
        self.assertEqual(self.api.get("GET_QUOTA")["status"]["configs"], [config])
        self.assertEqual(offer_to(subscribed(self, self.cluster, role="eng"))["resources"][0]["scalar"]["value"], 1.5)

    def test_the_older_quota_is_set_once_and_removed_once(self) -> None:
        request = {"role": "eng/c++", "guarantee": [scalar("cpus", 5)]}
        self.refused(self.api.send("POST", "/quota", request), 409, "capacity")
        self.assertEqual(self.api.send("POST", "/quota", {**request, "force": True}).status, 200)
        self.refused(self.api.call("SET_QUOTA", quota_request=request), 400, "already has a quota")
        self.assertEqual(self.api.page("/quota"), {
            "infos": [{"role": "eng/c++", "guarantee": [{**scalar("cpus", 5), "role": "*"}]}],
            "configs": [quota("eng/c++", guarantees=5, limits=5)]})
        self.assertEqual(self.api.send("DELETE", "/master/quota/eng/c++").status, 200)
        self.refused(self.api.call("REMOVE_QUOTA", role="eng/c++"), 400, "has no quota")

    def test_reservations_and_volumes(self) -> None:
        steps = [("RESERVE_RESOURCES", {"resources": [reserved("disk", 100)]}, [(100, False)]),
                 ("CREATE_VOLUMES", {"volumes": [volume(10)]}, [(10, True), (90, False)]),
                 ("GROW_VOLUME", {"volume": volume(10), "addition": reserved("disk", 20)}, [(30, True), (70, False)]),
                 ("SHRINK_VOLUME", {"volume": volume(30), "subtract": {"value": 5}}, [(25, True), (75, False)]),
                 ("DESTROY_VOLUMES", {"volumes": [volume(25)]}, [(100, False)]),
                 ("UNRESERVE_RESOURCES", {"resources": [reserved("disk", 100)]}, [])]
        for name, arguments, after in steps:
            self.api.change(name, 202, agent_id=self.agent, **arguments)
            self.assertEqual(self.reservations(), after, name)

    def test_reservations_and_volumes_as_forms(self) -> None:
        older = {**scalar("disk", 100), "role": "eng", "reservation": {}}
        moved = reserved("disk", 100, "ads")
        steps = [("/reserve", {"resources": [reserved("disk", 1025)]}, 409, []),
                 ("/reserve", {"resources": [scalar("disk", 1)]}, 400, []),
                 ("/reserve", {"resources": []}, 400, []),
                 ("/reserve", {"resources": [older]}, 202, [(100, False)]),
                 ("/create-volumes", {"volumes": [volume(100)]}, 202, [(100, True)]),
                 ("/destroy-volumes", {"volumes": [volume(100)]}, 202, [(100, False)]),
                 ("/reserve", {"source": [older], "resources": [moved]}, 202, [(100, False)]),
                 ("/unreserve", {"resources": [older]}, 409, [(100, False)]),
                 ("/master/unreserve", {"resources": [moved]}, 202, [])]
        for path, fields, status, after in steps:
            answer = self.api.send("POST", path, form(slaveId=self.agent["value"], **fields))
            self.assertEqual((answer.status, self.reservations()), (status, after), answer.body)

    def test_maintenance_asks_frameworks_to_leave_and_then_ends_their_tasks(self) -> None:
        def answers() -> list[str]:
            machine, = self.api.get("GET_MAINTENANCE_STATUS")["status"]["draining_machines"]
            return [one["status"] for one in machine["statuses"]]

        framework = with_task(self, self.cluster)
        plan = schedule(MACHINE)
        self.refused(self.api.send("POST", "/machine/down", [MACHINE]), 400, "schedule")
        self.assertEqual(self.api.send("POST", "/maintenance/schedule", plan).status, 200)
        self.assertEqual(self.api.page("/maintenance/schedule"), plan)
        for before, answer in (("UNKNOWN", "DECLINE"), ("DECLINE", "ACCEPT")):
            request, = framework.next("INVERSE_OFFERS")["inverse_offers"]["inverse_offers"]
            self.assertEqual((request["unavailability"], answers()), (plan["windows"][0]["unavailability"], [before]))
            self.assertEqual(self.api.get("GET_FRAMEWORKS")["frameworks"][0]["inverse_offers"], [request])
            name = answer + "_INVERSE_OFFERS"
            framework.call(name, **{name.lower(): {"inverse_offer_ids": [request["id"]], "filters": {"refuse_seconds": 0}}})
        wait_until(lambda: answers() == ["ACCEPT"])
        self.assertEqual(self.api.send("POST", "/machine/down", [MACHINE]).status, 200)
        framework.state_of("web", "TASK_LOST")
        self.assertEqual(self.api.page("/maintenance/status"), {"down_machines": [MACHINE]})
        self.assertEqual(self.api.send("POST", "/machine/up", [MACHINE]).status, 200)
        self.assertEqual(self.api.get("GET_MAINTENANCE_SCHEDULE"), {"schedule": {}})

    def test_a_deactivated_agent_is_not_offered(self) -> None:
        framework = subscribed(self, self.cluster)
        offer_to(framework)
        self.api.change("DEACTIVATE_AGENT", agent_id=self.agent)
        framework.next("RESCIND")
        self.assertTrue(self.api.agent()["deactivated"])
        self.api.change("REACTIVATE_AGENT", agent_id=self.agent)
        offer_to(framework)

    def test_an_agent_is_drained_and_marked_gone(self) -> None:
        framework = with_task(self, self.cluster)
        self.api.change("DRAIN_AGENT", agent_id=self.agent, max_grace_period={"seconds": 1})
        self.assertEqual(self.api.agent()["drain_info"], {
            "state": "DRAINING", "config": {"max_grace_period": {"nanoseconds": 10**9}, "mark_gone": False}})
        self.assertIn("estimated_drain_start_time", self.api.agent())
        self.assertEqual(framework.state_of("web", "TASK_KILLED")["reason"], "REASON_AGENT_DRAINING")
        wait_until(lambda: self.api.agent()["drain_info"]["state"] == "DRAINED")
        for _ in range(2):
            self.api.change("MARK_AGENT_GONE", agent_id=self.agent)
        self.assertEqual(self.api.get("GET_AGENTS")["agents"], [])

    def test_teardown_in_its_three_forms(self) -> None:
        for path in ("/api/v1", "/teardown", "/master/shutdown"):
            framework = with_task(self, self.cluster, id={"value": "chosen" + path.replace("/", "-")})
            name = framework.info["id"]
            body: Json = form(frameworkId=name["value"])
            if path == "/api/v1":
                body = {"type": "TEARDOWN", "teardown": {"framework_id": name}}
            self.assertEqual(self.api.send("POST", path, body).status, 200)
            list(framework.events())  # Until the master closes the stream.
            self.refused(self.api.send("POST", path, body), 400, f"'{name['value']}' is unknown")
        self.assertEqual([task["state"] for task in self.api.get("GET_TASKS")["completed_tasks"]], ["TASK_KILLED"] * 3)
        self.assertEqual(len(self.api.get("GET_FRAMEWORKS")["completed_frameworks"]), 3)


class Refusals(ApiCase):
    def test_requests_that_are_no_calls(self) -> None:
        call = b'{"type": "GET_AGENTS"}'
        self.refused(self.api.send("GET", "/api/v1"), 405, "expected POST")
        self.refused(self.api.send("POST", "/api/v1", call, Content_Type="text/plain"), 415, "text/plain")
        self.refused(self.api.send("POST", "/api/v1", call, Accept="text/html"), 406, "Accept")
        self.refused(self.api.send("POST", "/api/v1", b"\xff", Content_Type=PROTOBUF), 400, "invalid protobuf")
        self.refused(self.api.send("POST", "/api/v1", {}), 400, "type: missing")
        self.refused(self.api.call("GET_WEATHER"), 501, "'GET_WEATHER' is not a master call")
        self.refused(self.api.send("POST", "/api/v1", b"\x08\x63", Content_Type=PROTOBUF), 501, "'99' is not a master call")
        self.assertEqual(self.api.send("POST", "/master/api/v1/operator", call.ljust(1 << 20)).status, 200)
        self.assertEqual(self.api.send("POST", "/api/v1", call.ljust((1 << 20) + 1)).status, 413)
        self.assertEqual(self.api.send("POST", "/weights").headers["Allow"], "GET, PUT")

    def test_invalid_arguments_change_nothing(self) -> None:
        before = self.api.get("GET_STATE")
        foreign = MasterClient(started(self, Cluster())).agent_id()
        self.refused(self.api.call("MARK_AGENT_GONE", agent_id=foreign), 404, f"'{foreign['value']}' is unknown")
        self.refused(self.api.call("DRAIN_AGENT", agent_id={"value": "x"}), 400, "'x' is unknown")
        self.refused(self.api.call("DRAIN_AGENT"), 400, "drain_agent: missing")
        self.refused(self.api.call("DRAIN_AGENT", agent_id=self.agent, max_grace_period={"seconds": -1}), 400, "grace")
        self.refused(self.api.call("UPDATE_QUOTA", quota_configs=[quota("eng", limits=-1)]), 400, "cpus")
        self.refused(self.api.call("REMOVE_QUOTA", role=""), 400, "role")
        self.refused(self.api.send("POST", "/teardown"), 400, "frameworkId")
        self.refused(self.api.send("POST", "/reserve", form(slaveId="x", resources="[")), 400, "resources: column")
        self.refused(self.api.send("POST", "/reserve", form(slaveId="x", resources=[reserved("cpus", 1)])), 400, "unknown")
        self.refused(self.api.send("POST", "/machine/up", [{"ip": "1.2"}]), 400, "'1.2'")
        self.assertEqual(self.api.get("GET_STATE"), before)

    def test_forms_of_other_sites(self) -> None:
        body = form(frameworkId=subscribed(self, self.cluster).info["id"]["value"])
        self.refused(self.api.send("POST", "/teardown", body, Origin="https://other.example"), 403, "other sites")
        self.assertEqual(self.api.send("POST", "/teardown", body, Origin=f"http://127.0.0.1:{self.cluster.port}").status, 200)


if __name__ == "__main__":
    unittest.main()
