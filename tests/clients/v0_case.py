"""What the tests of libmesos' dialects share. A method `test_x` becomes `test_x_in_0_20` and so on, one for each version."""

import signal
import unittest
import uuid
from collections.abc import Callable
from typing import Any

from cluster import RESOURCES, Daemon, started
from framework import scalar
from libprocess import VERSIONS
from master_client import MasterClient
from v0_drivers import Executor, Scheduler
from waiting import wait_until

CLASSIC = ("0.20", "0.21")
CALLS = ("0.28", "1.11")
SMALL = [scalar("cpus", 0.1), scalar("mem", 32)]
MASTER = ("--v0-api", "--allocation-interval", "10ms")


def only(*versions: str) -> Callable:
    def mark(method: Any) -> Callable:
        method.versions = versions
        return method
    return mark


def in_version(method: Callable, version: str) -> Callable:
    def case(test: "V0Case") -> None:
        test.version = version
        method(test)
    return case


def task(name: str, command: str = "exec sleep 600", **fields: Any) -> dict:
    how = {} if "executor" in fields else {"command": {"value": command}}
    return {"name": name, "task_id": name, "resources": SMALL, **how, **fields}


def executor_info(**fields: Any) -> dict:
    command = {"value": "env; echo PID=$$; exec sleep 600"}
    return {"executor_id": f"worker-{uuid.uuid4()}", "command": command, "resources": SMALL, **fields}


def capabilities(*names: str) -> list[dict]:
    return [{"type": name} for name in names]


def agent_of(master: Daemon, *flags: str) -> Daemon:
    return Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--v0-api", "--attributes", "rack:a",
                  "--registration-backoff-factor", "10ms", *RESOURCES, *flags)


class V0Case(unittest.TestCase):
    """The cases of a class share a master and an agent."""

    version: str
    master: Daemon
    agent: Daemon
    master_flags: tuple[str, ...] = ()

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        for name, method in list(vars(cls).items()):
            if name.startswith("test_"):
                delattr(cls, name)
                for version in getattr(method, "versions", VERSIONS):
                    setattr(cls, f"{name}_in_{version.replace('.', '_')}", in_version(method, version))

    @classmethod
    def setUpClass(cls) -> None:
        cls.master = Daemon("master", *MASTER, *cls.master_flags)
        cls.addClassCleanup(cls.master.close)
        cls.agent = agent_of(cls.master)
        cls.addClassCleanup(cls.agent.close)

    def setUp(self) -> None:
        self.addCleanup(self.remove_frameworks, self.master)

    @staticmethod
    def remove_frameworks(master: Daemon) -> None:
        for framework in master.page("/frameworks")["frameworks"]:
            MasterClient(master).call("TEARDOWN", framework_id={"value": framework["id"]})
        wait_until(lambda: not any(agent["used_resources"]["cpus"] for agent in master.page("/slaves")["slaves"]))

    def own_cluster(self, *agent_flags: str) -> None:
        self.master = started(self, Daemon("master", *MASTER))
        self.agent = started(self, agent_of(self.master, *agent_flags))

    @staticmethod
    def restart(daemon: Daemon) -> None:
        daemon.stop(signal.SIGKILL)
        daemon.start()

    def driver(self, version: str = "", **info: Any) -> Scheduler:
        return started(self, Scheduler(version or self.version, f"master@127.0.0.1:{self.master.port}", **info))

    def register(self, driver: Scheduler, **subscribe: Any) -> Scheduler:
        answer = driver.registration(**subscribe)
        self.assertEqual(answer.name, "FrameworkRegistered", answer.content)
        return driver

    def registered(self, version: str = "", **info: Any) -> Scheduler:
        return self.register(self.driver(version, **info))

    def running(self, **info: Any) -> Scheduler:
        """A framework with the task `t`, whose updates are all acknowledged."""
        driver = self.registered(**info)
        driver.launch(driver.offer(), task("t"))
        driver.status("t", "TASK_RUNNING")
        driver.settle()
        return driver

    def shown(self, driver: Scheduler) -> dict:
        """Empty if the framework is removed."""
        return next((one for one in self.master.page("/frameworks")["frameworks"] if one["id"] == driver.id), {})

    def executor_of(self, name: str) -> Executor:
        wait_until(lambda: "\nPID=" in (self.agent.output(name) or ""))
        return started(self, Executor(self.version, dict(line.partition("=")[::2] for line in self.agent.output(name).splitlines())))

    def launched(self, driver: Scheduler, info: dict | None = None, **fields: Any) -> Executor:
        """The executor of the new task `t`. It has not registered."""
        info = info or executor_info()
        driver.launch(driver.offer(), task("t", executor=info, **fields))
        return self.executor_of(info["executor_id"])

    def working(self, driver: Scheduler, info: dict | None = None) -> Executor:
        """An executor that runs the task `t`."""
        executor = self.launched(driver, info)
        executor.register()
        executor.next("RunTask")
        executor.report("t", "TASK_RUNNING")
        executor.next("StatusUpdateAcknowledgement")
        driver.status("t", "TASK_RUNNING")
        return executor

    def assert_has(self, found: dict, **expected: Any) -> None:
        """0.20 knows no source and no reason."""
        if self.version == "0.20":
            expected = {key: value for key, value in expected.items() if key not in ("source", "reason")}
        self.assertEqual({key: found.get(key) for key in expected}, expected, found)
