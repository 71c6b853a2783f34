"""Drains and maintenance of agents that have instances of a namespace."""

import concurrent.futures
import sys
import threading
import unittest
import urllib.request

from cluster import MESETA, free_port
from identity_test import Program, agents
from releases import Has, Release, for_each_release
from service_case import QUICK_MASTER, ServiceCase, service

OLD_PORT, NEW_PORT = free_port(), free_port()


class DrainCase(ServiceCase):
    def begin(self, delay: str = "1h", program: str = MESETA) -> None:
        """web.1 runs on `first`. Its replacement serves when let_start() is called."""
        self.master = Program(self, "master", *QUICK_MASTER, "--services-drain-timeout", delay)
        self.masters = f"127.0.0.1:{self.master.port}"
        self.variables["MESETA_NAMESPACE"] = "shop"
        self.first = self.agent("first", OLD_PORT, program)
        self.let_start()
        command = (f"until test -e {self.folder}/go; do sleep 0.1; done; "
                   f"exec {sys.executable} -m http.server --bind 127.0.0.1 $PORT")
        self.up(service(command=command, resources="cpus:0.1;mem:128", ports=[80],
                        health={"tcp": True, "interval": "200ms", "grace": "10m", "failures": 1000}))
        (self.folder / "go").unlink()
        self.agent("second", NEW_PORT)
        self.addCleanup(self.meseta, "down", "web", "--wait", "30s", status=None)

    def agent(self, hostname: str, port: int, program: str = MESETA) -> Program:
        before = len(agents(self.master))
        agent = Program(self, "agent", "--master", self.masters, "--hostname", hostname, "--recovery-timeout", "60secs",
                        "--resources", f"cpus:2;mem:1024;disk:1024;ports:[{port}-{port}]", program=program)
        self.until(lambda: len(agents(self.master)) > before)
        return agent

    def let_start(self) -> None:
        (self.folder / "go").touch()

    def running(self) -> set[str]:
        return {one["id"] for one in self.master.page("/tasks")["tasks"] if one["state"] == "TASK_RUNNING"}

    def await_move(self) -> None:
        self.until(lambda: "waiting for instances to leave first: shop/web.1" in self.log() and self.running() == {"web.1", "web.2"})


def answers(port: int) -> bool:
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://127.0.0.1:{port}/", timeout=60):
            return True
    except OSError:
        return False


def load(done: threading.Event) -> list[bool]:
    """Whether each request was served, by the old instance or else by the new one."""
    served = []
    while not done.wait(0.02):
        served.append(answers(OLD_PORT) or answers(NEW_PORT))
    return served


class Drains(DrainCase):
    def assert_no_request_fails(self) -> None:
        other = self.start("execute", "--name", "other", "--agent", "first", "--command", "exec sleep 600")
        self.until(lambda: "other" in self.running())
        done = threading.Event()
        served = self.enterContext(concurrent.futures.ThreadPoolExecutor()).submit(load, done)
        self.addCleanup(done.set)
        drain = self.start("drain", "first")
        other.wait(90)
        self.await_move()
        for daemon in (self.master, self.first):
            daemon.restart()
            self.until(lambda: sum(one["connected"] for one in self.master.page("/slaves")["slaves"]) == 2)
        self.await_move()
        self.let_start()
        self.assertEqual(drain.wait(90), 0, self.log())
        done.set()
        self.assertEqual(set(served.result()), {True})
        self.until(lambda: self.running() == {"web.2"})

    def test_a_single_instance_fails_no_request_though_master_and_agent_restart(self) -> None:
        self.begin()
        self.assert_no_request_fails()

    @for_each_release(having=Has.SERVICES, lacking=Has.NAMESPACES)
    def test_nor_on_a_released_agent(self, release: Release) -> None:
        self.begin(program=release.program)
        self.assert_no_request_fails()

    def test_an_instance_that_cannot_move_is_killed_after_the_timeout(self) -> None:
        self.begin(delay="1s")
        self.meseta("drain", "first")
        self.assertFalse(answers(OLD_PORT))

    def test_a_drain_can_be_made_urgent(self) -> None:
        self.begin()
        self.start("drain", "first")
        self.await_move()
        self.meseta("drain", "first", "--max-grace-period", "0s")
        self.assertFalse(answers(OLD_PORT))


class Maintenance(DrainCase):
    def test_instances_leave_before_it(self) -> None:
        self.begin()
        self.let_start()
        self.meseta("maintenance", "schedule", "first", "--start", "30m")
        self.until(lambda: self.running() == {"web.2"})

    def test_a_machine_goes_down_when_its_instances_have_left_and_returns_active(self) -> None:
        self.begin()
        self.meseta("maintenance", "schedule", "first", "--start", "2d")
        down = self.start("maintenance", "down", "first")
        self.await_move()
        self.let_start()
        self.assertEqual(down.wait(90), 0, self.log())
        self.assertTrue(answers(NEW_PORT))
        self.meseta("maintenance", "up", "first")
        self.first.restart()
        self.until(lambda: len(agents(self.master)) == 2)

    def test_only_force_cuts_a_move_short(self) -> None:
        self.begin()
        self.meseta("maintenance", "schedule", "first")
        self.assertIn("still moving after 1s", self.meseta("maintenance", "down", "first", "--timeout", "1s", status=None))
        self.assertTrue(answers(OLD_PORT))
        self.meseta("maintenance", "down", "first", "--force")
        self.until(lambda: not answers(OLD_PORT))


if __name__ == "__main__":
    unittest.main()
