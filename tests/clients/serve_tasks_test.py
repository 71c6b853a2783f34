#!/usr/bin/env python3
"""Tasks and custom executors of external frameworks in `meseta serve`."""

import os
import sys
import unittest
from collections import defaultdict
from collections.abc import Callable
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, Daemon, meseta, started
from framework import scalar
from served import Served
from waiting import wait_until

ONE_AGENT = """
name: tasks
cluster:
  - {name: rack, count: 1, resources: "cpus:16;mem:4096;disk:4096;gpus:2"}
"""
LIVE = ("TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")
SMALL = [scalar("cpus", 0.1), scalar("mem", 32)]
OFTEN = {"delay_seconds": 0, "interval_seconds": 0.2, "timeout_seconds": 60}
HEALTH = {**OFTEN, "grace_period_seconds": 0, "consecutive_failures": 2}
HTTP = {"type": "HTTP", "http": {"port": 80}}
CUSTOM = {"executor_id": {"value": "own"}, "type": "CUSTOM", "command": {"value": "./executor"}, "resources": SMALL}


def task(name: str, command: str | dict | None = "sleep 100000", **more: object) -> dict:
    runs = {"command": {"value": command} if isinstance(command, str) else command} if command else {"executor": CUSTOM}
    return {"name": name, "task_id": {"value": name}, "resources": SMALL, **runs, **more}


def label(key: str, value: str) -> dict:
    return {"labels": [{"key": key, "value": value}]}


def health(command: str) -> dict:
    return {"type": "COMMAND", "command": {"value": command}, **HEALTH}


class Client:
    """A framework on a cluster of one agent, which notes and acknowledges all updates."""

    def __init__(self, test: unittest.TestCase, master: Daemon, **info: object) -> None:
        capabilities = [{"type": name} for name in ("TASK_KILLING_STATE", "PARTITION_AWARE", "GPU_RESOURCES")]
        self.framework = master.framework(capabilities=capabilities, **info)
        self.framework.subscribe()
        test.addCleanup(self.framework.disconnect)
        self.updates: dict[str, list[dict]] = defaultdict(list)
        self.offers: list[dict] = []
        self.exits: list[int | None] = []
        self.messages: list[str] = []
        self.events: list[dict] = []
        self.until(lambda: self.offers)
        self.agent = self.offers[0]["agent_id"]

    def until(self, condition: Callable[[], object]) -> None:
        events = self.framework.events(60)
        while not condition():
            event = next(events)
            self.events.append(event)
            if event["type"] == "MESSAGE":
                self.messages.append(event["message"]["data"])
            elif event["type"] == "OFFERS":
                self.offers += event["offers"]["offers"]
            elif event["type"] == "RESCIND":
                self.offers = [one for one in self.offers if one["id"] != event["rescind"]["offer_id"]]
            elif event["type"] == "FAILURE" and "executor_id" in event["failure"]:
                self.exits.append(event["failure"].get("status"))
            elif event["type"] == "UPDATE":
                status = event["update"]["status"]
                self.framework.acknowledge(status)
                earlier = self.updates[status["task_id"]["value"]]
                if "uuid" not in status or all(one.get("uuid") != status["uuid"] for one in earlier):
                    earlier.append(status)

    def accept(self, *operations: dict) -> None:
        self.until(lambda: sum(one["scalar"]["value"] for offer in self.offers for one in offer["resources"] if one["name"] == "cpus") > 2)
        ids, self.offers = [offer["id"] for offer in self.offers], []
        self.framework.call("ACCEPT", accept={"offer_ids": ids, "operations": operations, "filters": {"refuse_seconds": 0}})

    def placed(self, *tasks: dict) -> list[dict]:
        return [{**one, "agent_id": self.agent} for one in tasks]

    def launch(self, *tasks: dict) -> None:
        self.accept({"type": "LAUNCH", "launch": {"task_infos": self.placed(*tasks)}})

    def launch_group(self, *tasks: dict, **executor: object) -> None:
        info = {"type": "DEFAULT", "executor_id": {"value": "of-" + tasks[0]["name"]}, "resources": SMALL, **executor}
        self.accept({"type": "LAUNCH_GROUP", "launch_group": {"executor": info, "task_group": {"tasks": self.placed(*tasks)}}})

    def kill(self, name: str) -> None:
        self.framework.call("KILL", kill={"task_id": {"value": name}})

    def first(self, name: str, condition: Callable[[dict], object]) -> dict:
        self.until(lambda: any(map(condition, self.updates[name])))
        return next(filter(condition, self.updates[name]))

    def running(self, name: str) -> dict:
        status = self.first(name, lambda one: one["state"] != "TASK_STARTING")
        assert status["state"] == "TASK_RUNNING", status
        return status

    def end(self, name: str) -> dict:
        return self.first(name, lambda one: one["state"] not in LIVE)

    def outcome(self, name: str) -> tuple[str, int]:
        """How the task has ended, and after how many seconds."""
        return self.end(name)["state"], round(self.end(name)["timestamp"] - self.running(name)["timestamp"])

    def reason(self, name: str) -> tuple[str, str | None]:
        return self.end(name)["state"], self.end(name).get("reason")

    def story(self, name: str) -> list[dict]:
        """All updates, without what differs between any two runs."""
        self.end(name)
        varying = ("uuid", "timestamp", "agent_id", "container_status")
        return [{**one, **{key: key in one for key in varying}, "nested": "parent" in container_of(one)} for one in self.updates[name]]


def container_of(status: dict) -> dict:
    return status.get("container_status", {}).get("container_id", {})


def address_of(status: dict) -> str:
    return status["container_status"]["network_infos"][0]["ip_addresses"][0]["ip_address"]


class Case(unittest.TestCase):
    maxDiff = None

    def serve(self, rules: str = "", seed: int = 1, speed: int = 100, **info: Any) -> Client:
        scenario = ONE_AGENT + (f"external: {{tasks: [{rules}]}}\n" if rules else "")
        self.served = started(self, Served(scenario, "--speed", str(speed), "--seed", str(seed)))
        return Client(self, self.served, **info)

    def fault(self, *words: str) -> None:
        self.served.run("fault", *words, "--agents", "rack")

    def await_all_free(self) -> None:
        wait_until(lambda: self.served.page("/metrics/snapshot")["master/cpus_used"] == 0)


class Commands(Case):
    @staticmethod
    def stories(client: Client) -> dict[str, list[dict]]:
        lines = ["true", "false", "exit 3", "exit 259", "sleep 0.1 && exit 4", "echo 'a; exit 5'", "false && exit 6; exit",
                 "false\ntrue", "exec /bin/false; exit 7", "false &&\n exit 8"]
        tasks = [*(task(f"line{i}", line) for i, line in enumerate(lines)),
                 task("words", {"shell": False, "value": "/bin/sleep", "arguments": ["sleep", "0.1"]}),
                 task("healthy", health_check=health("true")),
                 # An update has the check's message only if it is sent before the task ends, so the earlier ones need time.
                 task("sick", health_check={**health("exit 2"), "delay_seconds": 3}),
                 task("checked", check={"type": "COMMAND", "command": {"command": {"value": "exit 9"}}, **OFTEN}),
                 task("late", max_completion_time={"nanoseconds": 10**8}),
                 task("alone", labels=label("meseta.after", "late"))]
        client.launch(*tasks)
        group = [task("step", "true"), task("main", labels=label("meseta.after", "step")),
                 task("side", "sleep 0.2; false", labels=label("meseta.after_start", "main")),
                 task("never", labels=label("meseta.after", "side"))]
        client.launch_group(*group)
        for name in ("healthy", "checked"):
            client.first(name, lambda one: "reason" in one)
            client.kill(name)
        stories = {one["name"]: client.story(one["name"]) for one in tasks + group}
        # A real agent refuses this task before it has made a container.
        stories["alone"] = [{**one, "container_status": None} for one in stories["alone"]]
        return stories

    def test_updates_are_those_of_a_real_agent(self) -> None:
        real = self.stories(Client(self, started(self, Cluster())))
        for name, story in self.stories(self.serve(speed=10)).items():
            with self.subTest(name):
                self.assertEqual(story, real[name])
        self.await_all_free()

    def test_other_commands_run_until_they_are_killed(self) -> None:
        client = self.serve()
        lines = ["./server", "sleep infinity", "sleep 1e30", "sleep 1 2", "sleep 1; ./server", "echo $(./server)", "true | ./server",
                 "false || ./server", "echo 'open", "sleep", "sleep 3000d; sleep 3000d"]
        client.launch(task("clock", "sleep 1m; sleep 10"), *(task(str(i), line) for i, line in enumerate(lines)))
        self.assertEqual(client.outcome("clock"), ("TASK_FINISHED", 70))
        for i, line in enumerate(lines):
            client.kill(str(i))
            self.assertEqual(client.end(str(i))["state"], "TASK_KILLED", line)

    def test_execute_has_the_exit_status_of_the_command(self) -> None:
        served = started(self, Served())
        done = meseta("execute", "--master", served.address, "--command", "exit 3")
        self.assertEqual(done.returncode, 3, done)

    def test_a_step_ends_and_its_group_shares_a_network(self) -> None:
        client = self.serve()
        client.launch_group(task("main", labels=label("meseta.after", "step")), task("step", "./migrate"),
                            container={"type": "MESOS", "network_infos": [{"name": "net"}]})
        self.assertEqual(client.outcome("step"), ("TASK_FINISHED", 1))
        main, step = client.running("main"), client.end("step")
        self.assertGreater(main["timestamp"], step["timestamp"])
        self.assertEqual((container_of(main)["parent"], address_of(main)), (container_of(step)["parent"], address_of(step)))
        self.assertEqual(main["container_status"]["network_infos"][0]["name"], "net")

    def test_images_gpus_and_volumes(self) -> None:
        client = self.serve(role="db")
        disk = {**scalar("disk", 100), "role": "db", "reservation": {}}
        volume = {**disk, "disk": {"persistence": {"id": "data"}, "volume": {"container_path": "data", "mode": "RW"}}}
        tasks = [task("docker", {"shell": False}, container={"type": "DOCKER", "docker": {"image": "db", "network": "BRIDGE"}}),
                 task("image", container={"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "db"}}}}),
                 task("data", resources=[*SMALL, scalar("gpus", 1), volume])]
        client.accept({"type": "RESERVE", "reserve": {"resources": [disk]}}, {"type": "CREATE", "create": {"volumes": [volume]}},
                      {"type": "LAUNCH", "launch": {"task_infos": client.placed(*tasks)}})
        docker, image, data = (address_of(client.running(one["name"])) for one in tasks)
        self.assertEqual((docker, image), ("127.128.0.1", data))
        self.assertRegex(data, r"^127\.")
        client.kill("data")
        client.until(lambda: any("disk" in one for offer in client.offers for one in offer["resources"]))

    def test_a_new_leader_knows_the_container(self) -> None:
        client = self.serve(failover_timeout=3600)
        client.launch(task("a"))
        before = client.running("a")["container_status"]
        self.served.new_leader()
        known = wait_until(lambda: self.served.page("/tasks")["tasks"])[0]
        self.assertEqual(known["statuses"][-1]["container_status"]["container_id"], before["container_id"])


class Rules(Case):
    def test_the_first_rule_that_matches_in_all_decides(self) -> None:
        client = self.serve('{name: "web-.", label: "kind=b.*", duration: 2s}, {name: "web-.", start: 7s, duration: 3s, fail: 100%},'
                            '{command: "backup --all", duration: 4s}, {name: broken, fail: 100%}')
        client.launch(task("web-1", "false", labels=label("kind", "batch")), task("web-2", labels=label("kind", "other")),
                      task("web-10", "sleep 5"), task("copy", {"shell": False, "value": "backup", "arguments": ["backup", "--all"]}),
                      {**task("id"), "name": "broken"})
        self.assertEqual([client.outcome(name) for name in ("web-1", "web-2", "web-10", "copy", "id")],
                         [("TASK_FINISHED", 2), ("TASK_FAILED", 3), ("TASK_FINISHED", 5), ("TASK_FINISHED", 4), ("TASK_FAILED", 1)])
        self.assertEqual(round(client.running("web-2")["timestamp"] - client.updates["web-2"][0]["timestamp"]), 7)

    def test_the_seed_chooses_whatever_the_ids_are(self) -> None:
        def ends(seed: int, prefix: str) -> list[str]:
            client = self.serve("{duration: 1s, fail: 50%}", seed)
            client.launch(*(task(f"{prefix}{i}") for i in range(16)))
            return [client.end(f"{prefix}{i}")["state"] for i in range(16)]
        first = ends(1, "a")
        self.assertEqual(first, ends(1, "b"))
        self.assertNotEqual(first, ends(2, "a"))

    def test_an_unhealthy_task_is_killed_also_by_an_executor(self) -> None:
        client = self.serve("{unhealthy: 100%, unhealthy_after: 10s}")
        client.launch(task("command", health_check={**HTTP, **HEALTH}), task("custom", None, health_check={**HTTP, **HEALTH}),
                      task("watched", check={**HTTP, **OFTEN}))
        for name in ("command", "custom"):
            self.assertEqual(client.outcome(name), ("TASK_KILLED", 10))
            self.assertEqual([one.get("healthy") for one in client.updates[name] if "reason" in one], [True, False, False])
            self.assertEqual(client.end(name)["message"], "Command was killed; the health check failed: GET / on port 80 got status 503")
        client.until(lambda: len(client.updates["watched"]) == 4)
        self.assertEqual([one["check_status"]["http"].get("status_code") for one in client.updates["watched"][1:]], [None, 200, 503])


class Executors(Case):
    def test_it_runs_tasks_and_waits_for_more(self) -> None:
        client = self.serve('{name: "short.*", command: "./executor", duration: 3s}')
        client.launch(task("short", None), task("long", None), task("late", None, max_completion_time={"nanoseconds": 10**9}))
        self.assertEqual(client.outcome("short"), ("TASK_FINISHED", 3))
        self.assertEqual(client.reason("late"), ("TASK_FAILED", "REASON_MAX_COMPLETION_TIME_REACHED"))
        client.framework.call("MESSAGE", message={"agent_id": client.agent, "executor_id": CUSTOM["executor_id"], "data": "aGk="})
        client.kill("long")
        self.assertEqual([(one["state"], one["source"], one["executor_id"]["value"]) for one in client.story("long")],
                         [(state, "SOURCE_EXECUTOR", "own") for state in ("TASK_RUNNING", "TASK_KILLED")])
        self.assertEqual(container_of(client.end("long")), container_of(client.end("short")))
        client.launch(task("clock", "sleep 70"))
        client.end("clock")
        self.assertEqual(client.exits, [])
        client.framework.call("SHUTDOWN", shutdown={"agent_id": client.agent, "executor_id": CUSTOM["executor_id"]})
        client.until(lambda: client.exits == [0])
        self.await_all_free()
        client.launch(task("short2", None))
        self.assertEqual(client.outcome("short2"), ("TASK_FINISHED", 3))
        self.assertNotEqual(container_of(client.end("short2")), container_of(client.end("short")))

    def test_it_sends_what_the_rule_says_and_nothing_else(self) -> None:
        client = self.serve("""{name: plain, duration: 1s}, {name: talks, sends: [
            {state: TASK_STARTING}, {state: running, framework_message: hi}, {state: TASK_KILLING},
            {state: TASK_KILLED, labels: {wallTime: "3"}, data: done, message: bye}]}""")
        client.launch(task("plain", None), task("talks", None))
        client.running("talks")
        self.assertEqual(client.messages, ["aGk="])
        client.kill("talks")
        said = {name: [(one["state"], {key: one[key] for key in ("labels", "data", "message", "reason") if key in one})
                       for one in client.story(name)] for name in ("plain", "talks")}
        self.assertEqual(said, {"plain": [("TASK_RUNNING", {}), ("TASK_FINISHED", {})], "talks": [
            ("TASK_STARTING", {}), ("TASK_RUNNING", {}), ("TASK_KILLING", {}),
            ("TASK_KILLED", {"labels": label("wallTime", "3"), "data": "ZG9uZQ==", "message": "bye"})]})
        self.assertEqual(container_of(client.end("talks")), container_of(client.end("plain")))

    def test_shutdown_and_teardown_end_it(self) -> None:
        client = self.serve(speed=10)
        client.launch(task("a", None))
        client.running("a")
        client.framework.call("SHUTDOWN", shutdown={"agent_id": client.agent, "executor_id": CUSTOM["executor_id"]})
        self.assertEqual(client.end("a")["state"], "TASK_KILLED")
        client.until(lambda: client.exits == [0])
        client.launch(task("b", None))
        client.running("b")
        client.framework.call("TEARDOWN")
        self.await_all_free()

    def test_a_failure_ends_its_group(self) -> None:
        client = self.serve()
        client.launch_group(task("a", "sleep 1; false"), task("b"), **CUSTOM)
        self.assertEqual([client.end(name)["state"] for name in "ab"], ["TASK_FAILED", "TASK_KILLED"])


class Faults(Case):
    BOTH = ("command", "custom")

    def both(self, **info: Any) -> Client:
        client = self.serve(**info)
        client.launch(task("command"), task("custom", None))
        for name in self.BOTH:
            client.running(name)
        return client

    def test_checkpointed_tasks_outlive_their_agent(self) -> None:
        client = self.both(checkpoint=True)
        client.launch(task("stays", None))
        client.running("stays")
        self.fault("hung_kills", "--after", "KILL", "--for", "30s")
        self.fault("restart", "--after", "KILL", "--delay", "5s")
        for name in self.BOTH:
            client.kill(name)
        self.assertEqual([client.reason(name) for name in self.BOTH], [("TASK_KILLED", None)] * 2)
        self.assertGreaterEqual(client.outcome("command")[1], 30)
        client.kill("stays")
        self.assertEqual([one["state"] for one in client.story("stays")], ["TASK_RUNNING", "TASK_KILLED"])

    def test_an_end_without_an_agent_is_reported_later(self) -> None:
        client = self.serve("{duration: 30s}", checkpoint=True)
        self.fault("crash", "--after", "ACCEPT", "--delay", "10s", "--for", "30s")
        client.launch(task("command"), task("custom", None))
        for name in self.BOTH:
            client.first(name, lambda one: one["state"] == "TASK_FINISHED")

    def test_tasks_end_with_their_machine(self) -> None:
        client = self.both(checkpoint=True)
        self.fault("reboot")
        self.assertEqual([client.end(name)["state"] for name in self.BOTH], ["TASK_GONE"] * 2)
        self.await_all_free()

    def test_tasks_and_executors_crash(self) -> None:
        client = self.both()
        self.fault("kill_tasks", "--size", "100%")
        self.assertEqual(client.end("command")["message"], "Command terminated with signal Killed")
        self.assertEqual(client.reason("custom"), ("TASK_FAILED", "REASON_EXECUTOR_TERMINATED"))
        client.until(lambda: client.exits == [9])
        self.await_all_free()

    def test_launches_fail(self) -> None:
        client = self.serve()
        self.fault("fail_launches", "--size", "100%")
        client.launch(task("command"), task("custom", None))
        self.assertEqual([client.reason(name) for name in self.BOTH], [("TASK_FAILED", "REASON_CONTAINER_LAUNCH_FAILED")] * 2)

    def test_a_kill_is_slow_and_hits_another_task(self) -> None:
        client = self.both()
        self.fault("slow_kills", "--size", "20s")
        self.fault("stray_kills", "--size", "100%")
        client.kill("command")
        self.assertEqual(client.end("custom")["state"], "TASK_FAILED")
        self.assertEqual(round(client.end("command")["timestamp"] - client.end("custom")["timestamp"]), 20)

    def test_a_start_is_held_back(self) -> None:
        client = self.serve()
        for kind, *more in (["slow_launches", "--size", "20s"], ["hung_launches"], ["unseen_tasks"]):
            self.fault(kind, "--after", "ACCEPT", "--for", "20s", *more)
            client.launch(task(kind))
            self.assertAlmostEqual(client.running(kind)["timestamp"] - client.updates[kind][0]["timestamp"], 20, delta=2, msg=kind)


if __name__ == "__main__":
    unittest.main()
