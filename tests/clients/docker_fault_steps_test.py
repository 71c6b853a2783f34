#!/usr/bin/env python3
"""Kills the agent, the engine or the task at each step in the life of a Docker container."""

import signal
import unittest

from cluster import started, wait_until
from docker_case import start_engine
from docker_engine import LIGHT, Registry
from docker_fault_case import GATED, LATER, LAUNCH, LOGIN, REGISTRY, Faults
from docker_proxy import Hold
from docker_tasks import grace
from fetching import Server


def setUpModule() -> None:
    engine = start_engine(*LIGHT)
    unittest.addModuleCleanup(Registry("ann").close)
    engine.push("busybox", REGISTRY + "/app", "1", LOGIN)


class HeldPages(Hold):
    """The pages of a Server."""

    def get(self, *_):
        self.wait()
        return 200, {}, b"text"


class EachStep(Faults):
    """A fault meets one task at each step, and there both before and after the engine has done it."""

    def hold_tasks(self, steps):
        server = started(self, Server())
        server.pages = HeldPages()
        self.holds = {"fetch": server.pages}
        self.launch("fetch", {"value": GATED, "uris": [{"value": f"http://127.0.0.1:{server.server_port}/file"}]})
        wait_until(server.pages.reached.is_set)
        for step, pattern in steps.items():
            for part in ("request", "answer"):
                name = f"{step}-{part}"
                self.holds[name] = self.hold_task(name, step, part, pattern)
                wait_until(self.holds[name].reached.is_set)

    def hold_task(self, name, step, part, pattern):
        if step == "remove":
            hold = self.proxy.hold(part, pattern + self.run_gated(name))
            self.open_gate(name)
            return hold
        hold = self.proxy.hold(part, pattern)
        self.launch(name, **({"image": REGISTRY + "/app:1", "force_pull_image": True} if step == "pull" else {}))
        if step in LATER:
            self.await_program(name)
        if step == "stop":
            self.tasks.kill(name, kill_policy=grace(600))
        if name == "stop-answer":
            self.tasks.end(name)  # It does not need that answer.
        return hold

    def release(self, broken=False):
        for name, hold in self.holds.items():
            hold.release(broken and name != "fetch")

    def names(self, *steps):
        return [name for name in self.holds if name.split("-")[0] in steps]

    def expect(self, state, names):
        self.assertEqual({name: self.tasks.end(name)[0] for name in names}, dict.fromkeys(names, state))

    def survive(self, agent, engine, steps=LAUNCH | LATER):
        self.begin(proxy=True)
        self.hold_tasks(steps)
        if agent:
            self.agent.stop(signal.SIGKILL)
        if engine:
            self.engine.stop(signal.SIGKILL)
            for name in self.names(*LAUNCH, *LATER):
                self.holds[name].release(broken=True)
        if agent:
            self.agent.start()
        if engine:
            self.expect("TASK_FAILED", self.names(*LAUNCH))
            self.assertLessEqual(len(self.engine.cgroups_in_use()), 3)  # Those of `running`, and of `stop-request`.
            self.engine.start()
        self.release(broken=engine)
        self.expect("TASK_KILLED", self.names("stop"))
        for name in self.names("fetch", "running", "remove", *(() if engine else LAUNCH)):
            self.expect_own_end(name)
        self.expect_nothing_left()

    def test_the_agent_is_killed(self):
        self.survive(agent=True, engine=False)

    def test_the_engine_is_killed(self):
        """meseta-docker takes the steps, with or without an agent. So the next case has all of them, and this one each kind of end."""
        self.survive(agent=False, engine=True, steps={"start": LAUNCH["start"], "running": LATER["running"], "remove": LATER["remove"]})

    def test_both_are_killed(self):
        self.survive(agent=True, engine=True)

    def expect_late_requests_to_leave_nothing(self):
        def created():
            return sum("/containers/create" in request for request in self.proxy.answered)

        wait_until(lambda: not self.engine.containers())
        before = created()
        self.release()
        wait_until(lambda: created() > before)
        self.expect_nothing_left()

    def test_tasks_without_checkpoints_end_with_the_agent(self):
        self.begin(proxy=True, checkpoint=False)
        self.hold_tasks({**LAUNCH, "running": "/wait"})
        self.agent.stop(signal.SIGKILL)
        wait_until(lambda: not self.engine.containers())
        self.agent.start()
        self.expect("TASK_LOST", self.holds)
        self.expect_late_requests_to_leave_nothing()

    def test_the_task_is_killed(self):
        self.begin(proxy=True)
        self.hold_tasks(LAUNCH)
        for name in self.holds:
            self.tasks.kill(name, kill_policy=grace(600))
        self.expect("TASK_KILLED", self.holds)
        self.expect_late_requests_to_leave_nothing()


if __name__ == "__main__":
    unittest.main()
