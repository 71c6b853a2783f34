#!/usr/bin/env python3
"""Tests the order, the limits and the networks of the tasks of a group, and what a failed health check says."""

import glob
import os
import signal
import socket
import unittest

import cni_test
from cluster import free_port, meseta, wait_until
from cni_test import MAPPED, PORTMAP, addresses, bridge, joining
from framework import scalar
from mapped_agent import MAPPING
from own_network import AgentTest, Json, enter_own_network, with_port
from ports_test import listen
from rights import needs_containers
from two_computers import HOST_IP, make_computers

NETWORK = "readlink /proc/self/ns/net"


def member(name: str, command: str = "exec sleep 600", labels: Json | None = None, **fields: object) -> Json:
    return {"name": name, "task_id": {"value": name}, "command": {"value": command},
            "resources": [scalar("cpus", 0.1), scalar("mem", 32)],
            "labels": {"labels": [{"key": "meseta." + key, "value": value} for key, value in (labels or {}).items()]}, **fields}


def check(kind: str, failures: int = 1, **terms: object) -> Json:
    return {"type": kind.upper(), kind: terms, "delay_seconds": 0, "interval_seconds": 0.1, "grace_period_seconds": 0,
            "consecutive_failures": failures}


class GroupCase(AgentTest):
    def group(self, *tasks: Json, **executor: object) -> None:
        while not any(resource["name"] == "disk" for offer in self.offers for resource in offer["resources"]):
            self.receive()
        group = {"executor": {"type": "DEFAULT", "executor_id": {"value": "pod"}, "resources": [scalar("cpus", 0.1)], **executor},
                 "task_group": {"tasks": [{**task, "agent_id": self.offers[0]["agent_id"]} for task in tasks]}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in self.offers], "filters": {"refuse_seconds": 0},
                                              "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})
        self.offers = []

    def states(self, name: str) -> set[str]:
        return {status["state"] for status in self.updates if status["task_id"]["value"] == name}

    def until_file(self, name: str) -> str:
        return f"until [ -e {self.folder}/{name} ]; do sleep 0.05; done"

    def line(self, name: str) -> str:
        wait_until(lambda: "\n" in (self.agent.output(name) or ""))
        return self.agent.output(name).splitlines()[0]


class Order(GroupCase):
    def test_tasks_follow_each_other_in_one_sandbox(self) -> None:
        self.start()
        shared = {"shared_sandbox": "true"}
        self.group(member("c", 'cat "$MESOS_SANDBOX/list"', {"after": "b", **shared}),
                   member("a", "sleep 0.3; echo a > list; echo own", shared), member("b", "echo b >> list", {"after": "a", **shared}),
                   member("apart", "ls", {"after": "c"}))
        self.update("apart", "TASK_FINISHED")
        self.assertEqual([self.agent.output(name) for name in ("a", "c", "apart")], ["own\n", "a\nb\n", "stderr\nstdout\n"])

    def test_a_failure_starts_nothing(self) -> None:
        self.start()
        self.group(member("a", "sleep 0.3; exit 3"), member("b", "echo ran", {"after": "a"}))
        self.update("b", "TASK_KILLED")
        self.assertFalse(self.agent.output("b"))

    def test_a_task_is_killed_while_it_waits(self) -> None:
        self.start()
        self.group(member("a"), member("b", labels={"after": "a"}), member("c", labels={"after_start": "a"}))
        self.update("c", "TASK_RUNNING")
        self.kill("b")
        self.update("a", "TASK_KILLED")
        self.assertNotIn("TASK_RUNNING", self.states("b"))

    def test_the_order_survives_the_agent_and_checks_wait(self) -> None:
        self.start(checkpoint=True)
        self.group(member("a", self.until_file("one")),
                   member("b", f"{self.until_file('two')}; touch {self.folder}/done", {"after": "a"}),
                   member("c", labels={"after": "b"}, health_check=check("command", value=f"test -e {self.folder}/done")))
        self.update("a", "TASK_RUNNING")
        wait_until(lambda: len(glob.glob(f"{self.agent.folder.name}/agents/*/meta/*/*/pid")) == 3)
        self.agent.stop(signal.SIGKILL)
        (self.folder / "one").touch()
        self.agent.start()
        self.update("b", "TASK_RUNNING")
        self.assertNotIn("TASK_RUNNING", self.states("c"))
        (self.folder / "two").touch()
        self.update("c", "TASK_RUNNING", healthy=True)
        self.kill("c")

    def test_wrong_labels_are_refused(self) -> None:
        self.start()
        self.group(member("stays"))
        for name, labels, why in (("a", {"after": "stays"}, "'stays': expected the id of a task in the same group"),
                                  ("b", {"after": "b"}, "cycle"), ("c", {"shared_sandbox": "yes"}, "expected true or false"),
                                  ("d", {"after": "d", "after_start": "d"}, "only one")):
            self.group(member(name, labels=labels))
            self.assertIn(why, self.update(name, "TASK_FAILED")["message"])
        self.group(member("x", labels={"after": "y"}), member("y", labels={"after_start": "x"}))
        self.assertIn("cycle: 'y' waits for 'x'", self.update("y", "TASK_FAILED")["message"])
        self.update("x", "TASK_KILLED")
        self.launch("alone", "true", labels=member("", labels={"after": "a"})["labels"])
        self.assertIn("only for tasks in a group", self.update("alone", "TASK_FAILED")["message"])

    @needs_containers
    def test_each_task_has_its_own_limit(self) -> None:
        self.start("--isolation=cgroups/mem", "--cgroups-limit-swap")
        fill = "dd if=/dev/zero of=/dev/null bs=80M count=1"
        self.group(member("large", fill, resources=[scalar("cpus", 0.1), scalar("mem", 200)]), member("small", fill, {"after": "large"}))
        self.update("small", "TASK_FAILED", reason="REASON_CONTAINER_LIMITATION_MEMORY")

    def test_a_limit_with_swap_is_named_by_an_agent_that_missed_the_alarm(self) -> None:
        self.start("--isolation=cgroups/mem", "--cgroups-limit-swap", checkpoint=True)
        self.group(member("small", f"echo $$; {self.until_file('go')}; exec dd if=/dev/zero of=/dev/null bs=80M count=1"))
        self.update("small", "TASK_RUNNING")
        process = self.line("small")
        self.agent.stop(signal.SIGKILL)
        (self.folder / "go").touch()
        wait_until(lambda: not os.path.exists(f"/proc/{process}"))
        self.agent.start()
        self.update("small", "TASK_FAILED", reason="REASON_CONTAINER_LIMITATION_MEMORY")


class Health(GroupCase):
    def test_a_failure_names_the_check_and_its_result(self) -> None:
        self.start()
        closed, port = free_port(), self.agent.port
        for name, terms, why in (("http", {"port": port, "path": "/nowhere"}, f"GET /nowhere on port {port} got status 404"),
                                 ("tcp", {"port": closed}, f"cannot connect to port {closed}"),
                                 ("command", {"value": "exit 7"}, "`exit 7` exited with status 7")):
            self.launch(name, "exec sleep 600", health_check=check(name, 1000, **terms))
            self.assertEqual(self.update(name, "TASK_RUNNING", healthy=False).get("message"), "the health check failed: " + why)
            self.kill(name)
            self.assertEqual(self.update(name, "TASK_KILLED")["message"], "Command was killed; the health check failed: " + why)


class Networks(cni_test.CniTest, GroupCase):
    @classmethod
    def setUpClass(cls) -> None:
        cni_test.setUpModule()

    def test_tasks_share_the_network_until_the_last_has_ended(self) -> None:
        self.network("blue", bridge(0), self.plugin("note"), PORTMAP)
        self.network("red", bridge(1))
        self.start(*self.flags, "--container-admins=*", checkpoint=True)
        pod = {"container": joining("blue", **MAPPED), "resources": with_port(31000)}
        self.group(member("first", f"echo $({NETWORK}) $(uname -n); {self.until_file('go')}"),
                   member("web", listen(80), health_check=check("tcp", 1000, port=80)), member("own", container=joining("red")), **pod)
        for name, expected in (("first", ("blue", "10.88.0.2")), ("web", ("blue", "10.88.0.2")), ("own", ("red", "10.88.1.2"))):
            self.assertEqual(addresses(self.update(name, "TASK_RUNNING")["container_status"]), [expected])
        self.update("web", "TASK_RUNNING", healthy=True)
        self.agent.stop(signal.SIGKILL)
        (self.folder / "go").touch()
        self.agent.start()
        self.update("first", "TASK_FINISHED")
        wait_until(lambda: "CHECK note" in self.calls())
        socket.create_connection(("10.88.0.1", 31000), timeout=30).close()
        self.group(member("late", f"bash -c ': < /dev/tcp/127.0.0.1/80' && echo $({NETWORK}) $(uname -n)"), **pod)
        self.update("late", "TASK_FINISHED")
        self.assertEqual(self.line("late"), self.line("first"))
        inside = meseta("exec", "--master", f"127.0.0.1:{self.master.port}", "web", "--", *NETWORK.split())
        self.assertEqual(inside.stdout.strip(), self.line("first").split()[0], inside.stderr)
        self.kill("web")
        self.assert_nothing_left()
        self.assertEqual(self.calls(), ["ADD note", "CHECK note", "DEL note"], self.log.read_text())

    def test_the_next_agent_removes_the_network_of_tasks_that_have_not_survived(self) -> None:
        self.start(*self.flags)
        self.group(member("a"), member("b", labels={"after_start": "a"}), container=joining("blue"))
        self.assertEqual(addresses(self.update("b", "TASK_RUNNING")["container_status"]), [("blue", "10.88.0.2")])
        self.agent.stop(signal.SIGKILL)
        self.agent.start()
        self.assert_nothing_left()

    def test_failures_leave_nothing(self) -> None:
        self.network("bad", bridge(1), self.plugin("broken", ADD="exit 1"))
        self.start(*self.flags)
        self.group(member("a"), member("b"), container=joining("bad"))
        for name in "ab":
            self.assertIn("ADD of broken", self.update(name, "TASK_FAILED")["message"])
        self.group(member("c", container={"type": "MESOS", "hostname": "own"}), container=joining("blue"), executor_id={"value": "two"})
        self.assertIn("container.hostname", self.update("c", "TASK_FAILED")["message"])
        self.assert_nothing_left()


class PortMapping(GroupCase):
    def test_tasks_without_ports_share_those_of_their_executor(self) -> None:
        enter_own_network()
        host, outside = make_computers()
        host.run("sysctl -q net.ipv4.ip_local_port_range='57344 60999'")
        self.start(*MAPPING[:2], more=";ephemeral_ports:[32768-57343]")
        self.group(member("web", f"{NETWORK}; {listen(31000)}", health_check=check("tcp", 1000, port=31000)),
                   member("side", NETWORK + "; exec sleep 600"), member("own", NETWORK, resources=with_port(31001)),
                   resources=with_port(31000))
        self.update("web", "TASK_RUNNING", healthy=True)
        self.update("own", "TASK_FINISHED")
        self.assertEqual(self.line("side"), self.line("web"))
        self.assertNotEqual(self.line("own"), self.line("web"))
        with outside.socket() as client:
            client.connect((HOST_IP, 31000))
        with outside.socket(socket.SOCK_DGRAM) as client:
            for _ in range(100):
                client.sendto(bytes(1000), (HOST_IP, 31000))
        self.update("side", "TASK_RUNNING")
        wait_until(lambda: self.agent.page("/containers")[0]["statistics"]["net_rx_bytes"] > 100_000)
        self.assertLess(self.agent.page("/containers")[0]["statistics"]["net_rx_bytes"], 200_000)
        self.kill("web")
        wait_until(lambda: not glob.glob("/run/meseta/networks/*/"))


if __name__ == "__main__":
    unittest.main()
