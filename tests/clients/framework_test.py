#!/usr/bin/env python3
"""Tests frameworks for Mesos with a real cluster."""

import contextlib
import http.client
import json
import os
import signal
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, wait_until
from framework import Refused, scalar

DONE = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_GONE",
        "TASK_DROPPED")


class ClusterTest(unittest.TestCase):
    flags = ()

    def setUp(self):
        self.cluster = Cluster(*self.flags)
        self.addCleanup(self.cluster.close)

    def subscribed(self, **info):
        framework = self.cluster.framework(**info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        return framework

    def launched(self, framework, name, command):
        """Waits until the task runs."""
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, name, command)
        status = framework.state_of(name, "TASK_RUNNING", *DONE)
        self.assertEqual(status["state"], "TASK_RUNNING", status)


class Tasks(ClusterTest):
    def test_a_command_runs_in_a_sandbox_and_its_output_is_kept(self):
        framework = self.subscribed()
        self.launched(framework, "hello", "pwd; echo hello $MESOS_TASK_ID; echo oh >&2")
        self.assertEqual(framework.state_of("hello", *DONE)["state"], "TASK_FINISHED")
        folder, greeting = self.cluster.output("hello").splitlines()
        self.assertTrue(folder.startswith(self.cluster.folder.name))
        self.assertEqual(greeting, "hello hello")
        self.assertEqual(self.cluster.output("hello", "stderr"), "oh\n")

    def test_how_it_ended_is_told(self):
        framework = self.subscribed()
        self.launched(framework, "fails", "exit 3")
        status = framework.state_of("fails", *DONE)
        self.assertEqual((status["state"], status["message"]),
                         ("TASK_FAILED", "Command exited with status 3"))

    def test_a_killed_task_is_gone_with_all_it_has_started(self):
        framework = self.subscribed()
        self.launched(framework, "family", "setsid sleep 987 & echo $!; trap '' TERM; wait; wait")
        child = self.cluster.first_line("family")
        framework.call("KILL", kill={"task_id": {"value": "family"}})
        self.assertEqual(framework.state_of("family", *DONE)["state"], "TASK_KILLED")
        self.assertFalse(os.path.exists(f"/proc/{child}"))

    def test_what_cannot_run_is_an_error_or_fails_with_the_reason(self):
        framework = self.subscribed()
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, "greedy", "true", cpus=5)
        status = framework.state_of("greedy", *DONE)
        self.assertEqual((status["state"], status["reason"]), ("TASK_ERROR", "REASON_TASK_INVALID"))
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        task = {"name": "t", "task_id": {"value": "absent"}, "agent_id": offer["agent_id"],
                "resources": offer["resources"],
                "command": {"shell": False, "value": "/no/such/program"}}
        framework.call("ACCEPT", accept={
            "offer_ids": [offer["id"]],
            "operations": [{"type": "LAUNCH", "launch": {"task_infos": [task]}}]})
        status = framework.state_of("absent", *DONE)
        self.assertEqual(status["reason"], "REASON_CONTAINER_LAUNCH_FAILED")
        self.assertIn("/no/such/program: No such file or directory", status["message"])


class Calls(ClusterTest):
    def accept(self, framework, *tasks):
        """Launches these tasks with one call."""
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        infos = [{"name": "", "agent_id": offer["agent_id"], "resources": [scalar("cpus", 0.1)], **task}
                 for task in tasks]
        framework.call("ACCEPT", accept={
            "offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0},
            "operations": [{"type": "LAUNCH", "launch": {"task_infos": infos}}]})

    def states(self, framework, name):
        """All states of a task, until it ends."""
        states = []
        while not states or states[-1] not in DONE:
            states.append(framework.state_of(name, *DONE, "TASK_STARTING", "TASK_RUNNING",
                                             "TASK_KILLING")["state"])
        return states

    def test_an_invalid_task_does_not_affect_the_others(self):
        framework = self.subscribed()
        true = {"command": {"value": "true"}}
        ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31005, "end": 31001}]}}
        invalid = {"cpus": {"resources": [scalar("cpus", -1)]}, "ports": {"resources": [ports]},
                   "check": {"health_check": {"type": "HTTP", "http": {"port": 1, "path": "health"}}},
                   "tty": {"container": {"type": "DOCKER", "tty_info": {}}}}
        self.accept(framework, *({"task_id": {"value": name}, **true, **fields}
                                 for name, fields in invalid.items()),
                    {"task_id": {"value": "valid"}, **true})
        for name in invalid:
            status = framework.state_of(name, *DONE)
            self.assertEqual((status["state"], status["reason"]), ("TASK_ERROR", "REASON_TASK_INVALID"))
        self.assertEqual(framework.state_of("valid", *DONE)["state"], "TASK_FINISHED")

    def test_a_program_gets_its_arguments_unchanged_and_the_variables_of_mesos(self):
        framework = self.subscribed(role="eng")
        command = {"shell": False, "value": "/bin/bash",
                   "arguments": ["me", "-c", 'echo $0; env | grep -c ^PATH=; echo $PATH; '
                                              'echo $MESOS_SLAVE_PID $MESOS_AGENT_ENDPOINT $MESOS_ALLOCATION_ROLE'],
                   "environment": {"variables": [{"name": "PATH", "value": "/bin:/mine"}]}}
        self.accept(framework, {"task_id": {"value": "t"}, "command": command})
        self.assertEqual(framework.state_of("t", *DONE)["state"], "TASK_FINISHED")
        address = f"127.0.0.1:{self.cluster.port}"
        self.assertEqual(self.cluster.output("t").splitlines(),
                         ["me", "1", "/bin:/mine", f"slave(1)@{address} {address} eng"])

    def test_a_task_is_starting_and_being_killed(self):
        for capabilities, killing in (([], []), ([{"type": "TASK_KILLING_STATE"}], ["TASK_KILLING"])):
            framework = self.subscribed(capabilities=capabilities)
            self.accept(framework, {"task_id": {"value": "t"}, "command": {"value": "sleep 1000"}})
            states = [framework.state_of("t", "TASK_STARTING", *DONE)["state"],
                      framework.state_of("t", "TASK_RUNNING", *DONE)["state"]]
            agent = self.cluster.page("/slaves")["slaves"][0]["id"]
            framework.call("SHUTDOWN", shutdown={"executor_id": {"value": "t"}, "agent_id": {"value": agent}})
            self.assertEqual(states + self.states(framework, "t"),
                             ["TASK_STARTING", "TASK_RUNNING", *killing, "TASK_KILLED"])
            framework.call("TEARDOWN")

    def test_an_update_keeps_the_offers_of_the_remaining_roles(self):
        framework = self.subscribed(roles=["eng"], capabilities=[{"type": "MULTI_ROLE"}])
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        info = {**framework.info, "roles": ["eng", "ops"]}
        with contextlib.closing(framework.connect()) as connection:
            call = {"type": "UPDATE_FRAMEWORK", "framework_id": info["id"],
                    "update_framework": {"framework_info": info}}
            self.assertEqual(framework.post(connection, call, Mesos_Stream_Id=framework.stream_id).status, 200)
        framework.launch(offer, "t", "true")
        self.assertEqual(framework.state_of("t", *DONE)["state"], "TASK_FINISHED")


class Failures(ClusterTest):
    def test_a_framework_comes_back_under_its_id_and_reconciles(self):
        framework = self.subscribed(failover_timeout=60)
        self.launched(framework, "long", "sleep 1000")
        framework.disconnect()
        again = self.subscribed(**framework.info)
        self.assertEqual(again.info["id"], framework.info["id"])
        status = again.reconciled("long", explicit=False)
        self.assertEqual((status["task_id"]["value"], status["state"], status["reason"]),
                         ("long", "TASK_RUNNING", "REASON_RECONCILIATION"))
        again.call("TEARDOWN")
        for _ in again.events():
            pass  # The stream ends.
        with self.assertRaises(Refused) as refused:
            again.call("REVIVE")
        self.assertEqual(refused.exception.status, 400)

    def test_a_framework_that_was_just_removed_is_told_so(self):
        framework = self.subscribed(failover_timeout=60)
        framework.call("TEARDOWN")
        again = self.cluster.framework(**framework.info)
        again.subscribe()
        self.addCleanup(again.disconnect)
        self.assertEqual([event["error"]["message"] for event in again.events()],
                         ["Framework has been removed"])

    def test_who_has_hung_up_before_he_is_heard_replaces_nobody(self):
        framework = self.subscribed(failover_timeout=60)
        before = self.cluster.framework(**framework.info)
        self.cluster.process.send_signal(signal.SIGSTOP)
        with contextlib.closing(before.connect()) as connection:
            before.send(connection, before.subscription())
        self.cluster.process.send_signal(signal.SIGCONT)
        self.cluster.page("/metrics/snapshot")  # So the call has been handled.
        framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": "unknown"}}]})
        self.assertEqual(framework.next("UPDATE", "ERROR")["type"], "UPDATE")

    def test_tasks_of_a_framework_that_checkpoints_survive_a_crash_and_an_end_is_not_lost(self):
        framework = self.subscribed(failover_timeout=60, checkpoint=True)
        self.launched(framework, "stays", "sleep 1000")
        self.launched(framework, "ends", f"echo $$; until [ -e {self.cluster.folder.name}/go ]; do sleep 0.05; done; exit 7")
        pid = self.cluster.first_line("ends")
        self.cluster.stop(signal.SIGKILL)
        open(f"{self.cluster.folder.name}/go", "w", encoding="ascii").close()
        wait_until(lambda: not os.path.exists(f"/proc/{pid}"))
        self.cluster.start()
        again = self.subscribed(**framework.info)
        self.assertEqual(again.state_of("ends", *DONE)["message"], "Command exited with status 7")
        again.call("KILL", kill={"task_id": {"value": "stays"}})
        self.assertEqual(again.state_of("stays", *DONE)["state"], "TASK_KILLED")

    def test_other_tasks_end_with_the_cluster(self):
        framework = self.subscribed()
        self.launched(framework, "short-lived", "echo $$; exec sleep 1000")
        pid = self.cluster.first_line("short-lived")
        self.assertEqual(self.cluster.stop(), 0)
        self.assertFalse(os.path.exists(f"/proc/{pid}"))


class Pages(ClusterTest):
    def test_each_shows_what_the_master_knows(self):
        framework = self.subscribed(principal="alice")
        self.launched(framework, "long", "sleep 1000")
        task = self.cluster.page("/tasks")["tasks"][0]
        self.assertEqual((task["id"], task["state"], task["framework_id"]),
                         ("long", "TASK_RUNNING", framework.info["id"]["value"]))
        self.assertEqual(task["resources"]["cpus"], 0.1)
        self.assertEqual([status["state"] for status in task["statuses"]],
                         ["TASK_STAGING", "TASK_STARTING", "TASK_RUNNING"])
        state = self.cluster.page("/master/state.json")
        self.assertEqual(state["frameworks"][0]["tasks"], [task])
        self.assertEqual(state["slaves"][0]["resources"]["ports"], "[31000-31009]")
        metrics = self.cluster.page("/metrics/snapshot")
        self.assertEqual(metrics["master/tasks_running"], 1)
        self.assertGreaterEqual(metrics["frameworks/alice/messages_received"], 2)


class Policies(ClusterTest):
    flags = ("--acls", """{"run_tasks": [{"principals": {"values": ["bob"]}, "users": {"type": "NONE"}}]}""",
             "--rate-limits", """{"limits": [{"principal": "fast", "qps": 0.001, "capacity": 1}]}""")

    def test_who_may_not_run_tasks_is_told_so(self):
        framework = self.subscribed(principal="bob")
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "t", "true")
        self.assertEqual(framework.state_of("t", *DONE)["reason"], "REASON_TASK_UNAUTHORIZED")

    def test_who_calls_too_fast_is_cut_off(self):
        framework = self.subscribed(principal="fast")
        for _ in range(3):
            framework.call("REVIVE")
        self.assertIn("capacity", framework.next("ERROR")["error"]["message"])


class Logins(ClusterTest):
    flags = ("--authenticate-frameworks", "--credentials",
             """{"credentials": [{"principal": "alice", "secret": "wonderland"}]}""")

    def refusal(self, **framework):
        with self.assertRaises(Refused) as refused:
            self.cluster.framework(**framework).subscribe()
        return refused.exception.status

    def test_who_does_not_prove_who_he_is_does_not_come_in(self):
        self.assertEqual(self.refusal(), 401)
        self.assertEqual(self.refusal(login=("alice", "looking-glass")), 401)
        self.assertEqual(self.refusal(login=("alice", "wonderland"), principal="bob"), 400)

    def test_who_names_no_principal_has_the_one_he_proved(self):
        framework = self.subscribed(login=("alice", "wonderland"))
        framework.call("REVIVE")
        self.assertEqual(self.cluster.page("/frameworks")["frameworks"][0]["principal"], "alice")


class Requests(ClusterTest):
    def status(self, method="POST", path="/api/v1/scheduler", body=None, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        connection.request(method, path, body and json.dumps(body), headers)
        return connection.getresponse().status

    def test_each_has_the_status_that_mesos_gives_it(self):
        as_json = {"Content_Type": "application/json"}
        subscribe = {"type": "SUBSCRIBE",
                     "subscribe": {"framework_info": {"user": "", "name": "n"}}}
        revive = {"type": "REVIVE", "framework_id": {"value": "0000000000000001-0009"}}
        self.assertEqual(self.status("GET"), 405)
        self.assertEqual(self.status(body=subscribe), 400)
        self.assertEqual(self.status(body=subscribe, Content_Type="text/plain"), 415)
        self.assertEqual(self.status(body={"type": "ACCEPT"}, **as_json), 400)
        self.assertEqual(self.status(body=subscribe, Accept="text/html", **as_json), 406)
        self.assertEqual(self.status(body=subscribe, Mesos_Stream_Id="1", **as_json), 400)
        self.assertEqual(self.status(body=subscribe, **as_json), 200)
        self.assertEqual(self.status(body=revive, **as_json), 400)
        self.assertEqual(self.status("GET", "/health"), 200)
        self.assertEqual(self.status("GET", "/master/health/"), 200)
        self.assertEqual(self.status("GET", "/nothing"), 404)

    def test_only_who_has_subscribed_speaks_for_a_framework(self):
        framework = self.subscribed(failover_timeout=60)
        revive = {"type": "REVIVE", "framework_id": framework.info["id"]}
        as_json = {"Content_Type": "application/json"}
        self.assertEqual(self.status(body=revive, **as_json), 400)
        self.assertEqual(self.status(body=revive, Mesos_Stream_Id="1", **as_json), 400)
        self.assertEqual(
            self.status(body=revive, Mesos_Stream_Id=framework.stream_id, **as_json), 202)

    def test_a_refused_framework_hears_why_and_its_stream_ends(self):
        framework = self.cluster.framework(role="/bad")
        framework.subscribe()
        events = list(framework.events())
        self.assertEqual([event["type"] for event in events], ["ERROR"])
        self.assertIn("role", events[0]["error"]["message"])

    def test_a_heartbeat_follows_the_subscription_at_once(self):
        framework = self.cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        events = framework.events()
        self.assertEqual([next(events)["type"], next(events)["type"]], ["SUBSCRIBED", "HEARTBEAT"])


if __name__ == "__main__":
    unittest.main()
