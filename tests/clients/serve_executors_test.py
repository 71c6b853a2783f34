#!/usr/bin/env python3
"""With `real_executors` a framework's own executor runs against a simulated agent, and the framework sees what it would on a real one."""

import base64
import json
import os
import re
import signal
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import Daemon, meseta, started
from serve_tasks_test import SMALL, Client, task
from served import Served
from waiting import wait_until

RESOURCES = "cpus:16;mem:4096;disk:4096;ports:[31000-31009]"
SCENARIO = f"""name: executors
duration: 1m
cluster: [{{name: rack, count: 1, resources: "{RESOURCES}"}}]
external: {{real_executors: true, real_addresses: true}}
"""
PROGRAM = Path(__file__).with_name("executor.py").resolve()
V0_PROGRAM = PROGRAM.with_name("v0_plain_executor.py")


def own(name: str, todo: str = "stay", line: str = "", **more: Any) -> dict:
    """A task for executor.py, which is fetched. `line` runs before it."""
    command = {"value": f"{line}\nexec {sys.executable} executor.py", "uris": [{"value": str(PROGRAM)}]}
    executor = {"executor_id": {"value": "own"}, "command": command, "resources": SMALL, **more}
    return task(name, None, executor=executor, data=base64.b64encode(todo.encode()).decode())


def without_ids_and_times(value: Any, key: str = "") -> Any:
    """Only a real agent has an `executor_pid`."""
    if key in ("id", "agent_id", "framework_id", "offer_id", "container_id", "uuid", "timestamp", "hostname", "ip", "ip_address",
               "port", "pid", "heartbeat_interval_seconds"):
        return bool(value)
    if isinstance(value, dict):
        return {name: without_ids_and_times(one, name) for name, one in value.items() if name != "executor_pid"}
    return [without_ids_and_times(one) for one in value] if isinstance(value, list) else value


class SameAsReal(unittest.TestCase):
    maxDiff = None

    def recording(self, master: Daemon) -> dict[str, Any]:
        """Timing decides how later offers are split, and the order of the events of different tasks."""
        client = Client(self, master)
        client.launch(task("command", "exit 3"), own("data", "hello"), own("stays"), task("invalid", resources=[]))
        for name in ("command", "data", "invalid"):
            client.end(name)
        client.running("stays")
        client.framework.call("MESSAGE", message={"agent_id": client.agent, "executor_id": {"value": "own"}, "data": "aGk="})
        client.until(lambda: client.messages)
        client.framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": name}} for name in ("stays", "unknown")]})
        client.until(lambda: len(client.updates["stays"]) == 2 and client.updates["unknown"])
        client.kill("stays")
        client.end("stays")
        client.launch(own("fatal", "exit"))
        client.until(lambda: client.exits)
        client.end("fatal")
        events = {kind: [event for event in client.events if event["type"] == kind] for kind in {one["type"] for one in client.events}}
        return dict(without_ids_and_times({**events, "HEARTBEAT": None, "OFFERS": events["OFFERS"][0], "UPDATE": client.updates}))

    def test_a_framework_sees_the_same_on_both(self) -> None:
        real = self.recording(started(self, Daemon("local", "--resources", RESOURCES)))
        self.assertEqual(self.recording(started(self, Served(SCENARIO, "--speed", "10"))), real)


class Processes(unittest.TestCase):
    def setUp(self) -> None:
        self.served = started(self, Served(SCENARIO, "--speed", "100"))

    def launched(self, **info: Any) -> tuple[Client, Path, Path]:
        """With the folder in /proc of a process that the executor has left, and with its sandbox."""
        client = Client(self, self.served, failover_timeout=600, **info)
        client.launch(own("t", line='setsid sleep 1000 & echo "left $! in $MESOS_SANDBOX"'))
        client.running("t")
        left = self.served.prints(r"left (\d+) in (.*)\n")
        self.assertTrue(Path(left[2], "executor.py").exists())
        return client, Path("/proc", left[1]), Path(left[2])

    def assert_ends(self, *paths: Path) -> None:
        wait_until(lambda: not any(path.exists() for path in paths))

    def test_it_outlives_leaders_and_with_checkpoint_its_agent_but_not_its_machine(self) -> None:
        client, process, sandbox = self.launched(checkpoint=True)
        self.served.new_leader()
        client.framework.disconnect()
        client.framework.subscribe()
        self.served.run("fault", "restart", "--agents", "rack")
        wait_until(lambda: self.served.printed().count("\nSUBSCRIBED\n") == 2)
        self.assertTrue(process.exists())
        self.served.run("fault", "reboot", "--agents", "rack")
        self.assert_ends(process, sandbox)
        self.assertEqual(client.end("t")["state"], "TASK_GONE")

    def test_a_fault_kills_it(self) -> None:
        client, *leavings = self.launched()
        self.served.run("fault", "kill_tasks", "--size", "100%", "--agents", "rack")
        self.assertEqual(client.reason("t"), ("TASK_FAILED", "REASON_EXECUTOR_TERMINATED"))
        self.assert_ends(*leavings)

    def test_it_ends_with_a_cluster_that_is_killed(self) -> None:
        _, process, sandbox = self.launched()
        starter, = Path(f"/proc/{self.served.process.pid}/task/{self.served.process.pid}/children").read_text().split()
        for pid in (*Path(f"/proc/{starter}/task/{starter}/children").read_text().split(), starter):
            os.kill(int(pid), signal.SIGTERM)  # As by `pkill meseta`.
        self.doCleanups()
        self.assertFalse(process.exists() or sandbox.parent.exists())
        self.served = Served(SCENARIO)
        self.addCleanup(self.served.folder.cleanup)
        self.addCleanup(self.served.stop)
        _, process, sandbox = self.launched()
        self.served.stop(signal.SIGKILL)
        self.assert_ends(process, sandbox)
        sandbox.parent.rmdir()

    def test_what_cannot_run_says_why(self) -> None:
        client = Client(self, self.served)
        client.launch(own("image", executor_id={"value": "image"}, container={"type": "DOCKER", "docker": {"image": "a"}}))
        self.assertIn("has an image", client.end("image")["message"])
        client.launch(own("old", executor_id={"value": "old"}, command={"value": f"{sys.executable} {V0_PROGRAM}"}),
                      own("slow", executor_id={"value": "slow"}, line=f"until test -e {self.served.folder.name}/go; do sleep 0.1; done"))
        self.assertIn("v0 protocol", client.end("old")["message"])
        Path(self.served.folder.name, "go").touch()
        client.running("slow")
        client.launch(own("absent", command={"shell": False, "value": "./absent"}))
        self.assertEqual(client.end("absent")["state"], "TASK_FAILED")
        self.served.prints("cannot start ./absent: No such file")


class Checks(unittest.TestCase):
    def check(self, status: int, line: str, todo: str, *words: str) -> dict[str, Any]:
        """The example of the manual, with an executor that the shell starts by this line."""
        executor = {"executor_id": {"value": "own"}, "command": {"value": line}}
        code = f"""import sys
sys.path.insert(0, {os.path.abspath("docs/examples/python")!r})
import connection, workers, workers_repaired
call = connection.Connection.call
def with_executor(self, kind, **fields):
    for operation in fields.get("operations", []):
        task, = operation["launch"]["task_infos"]
        del task["command"]
        task.update(executor={executor!r}, data={base64.b64encode(todo.encode()).decode()!r})
    call(self, kind, **fields)
connection.Connection.call = with_executor
workers.main(workers_repaired.RepairedWorkers)"""
        (self.folder / "s.yaml").write_text(SCENARIO.replace("count: 1", "count: 4"))
        done = meseta("check", "s.yaml", "--seeds", "1", "--faults", "none", "--repeat", "0", "--settle", "3s", "--speed", "60", "--json",
                      *words, "--", sys.executable, "-c", code, "{master}", "{folder}", cwd=self.folder)
        self.assertEqual(done.returncode, status, done)
        return dict(json.loads(done.stdout))

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_its_tasks_are_judged_by_what_it_says_and_it_outlives_a_killed_framework(self) -> None:
        report = self.check(0, f"echo $$ >> {self.folder}/pids; exec {sys.executable} {PROGRAM}", "stay",
                            "--set", "external.faults=[{kind: kill_framework, after: UPDATE, number: 4}]",
                            "--set", "goals=[external.tasks.running == 4]")
        self.assertEqual([report["tasks"], report["faults_struck"]], [4, {"kill_framework": 1}])
        pids = re.findall(r"\d+", (self.folder / "pids").read_text())
        self.assertEqual([Path("/proc", pid).exists() for pid in pids], [False] * 4)

    def test_a_goal_waits_while_tasks_keep_finishing(self) -> None:
        self.check(0, f"exec {sys.executable} {PROGRAM}", "sleep 1", "--set", "goals=[external.tasks.finished >= 44]")

    def test_one_that_never_subscribes_is_no_pass(self) -> None:
        self.assertIn("whether its executor starts", self.check(2, "sleep 1000", "")["errors"][0]["what"])


if __name__ == "__main__":
    unittest.main()
