#!/usr/bin/env python3
"""Large tasks, many tasks and many processes: each has a limit, and so has their sum."""

import os
import re
import signal
import socket
import unittest
from pathlib import Path

from rights import needs_containers
from waiting import wait_until
from worn_agent import ENDS, WornAgentCase

MB = 1 << 20


def labels(size: int) -> dict:
    return {"labels": [{"key": "large", "value": "x" * size}]}


def with_variables(count: int) -> dict:
    return {"value": f"test $V{count - 1} = x", "environment": {"variables": [{"name": f"V{i}", "value": "x"} for i in range(count)]}}


class LargeTasks(WornAgentCase):
    def test_one_task_has_limits(self) -> None:
        self.start()
        self.assertRegex(self.launch("large", "true", labels=labels(4 * MB))["message"],
                         r"the serialized description is \d+ bytes; expected at most 4194304")
        self.assertIn("16385 variables; expected at most 16384", self.launch("many", with_variables(16_385))["message"])
        self.assertEqual(self.launch("most", with_variables(16_384))["state"], "TASK_FINISHED")
        self.assertIn("Argument list too long", self.launch("long", "true " + "x" * MB)["message"])
        self.check_survival()

    def test_an_agent_with_the_largest_sum_registers_with_the_next_master(self) -> None:
        self.start()
        large = labels(4 * MB - 1000)
        for number in range(32):
            self.assertEqual(self.launch(f"t{number}", "exec sleep 600", "TASK_RUNNING", labels=large)["state"], "TASK_RUNNING")
        self.master.stop(signal.SIGKILL)
        self.master.start()
        wait_until(lambda: self.master.page("/metrics/snapshot")["master/tasks_running"] == 32)
        self.assertEqual(self.master.page("/tasks?limit=1")["tasks"][0]["labels"], large["labels"])
        self.subscribe()
        self.assertRegex(self.launch("more", "true", labels=large)["message"], r"descriptions of \d+ bytes; expected at most 134217728")
        self.framework.call("KILL", kill={"task_id": {"value": "t0"}})
        self.framework.state_of("t0", *ENDS)
        self.assertEqual(self.launch("instead", "true", labels=large)["state"], "TASK_FINISHED")

    def test_a_dropped_frame_is_logged(self) -> None:
        self.start()
        for frame, why in ((b"\xff\xff\xff\xff", "received a frame of 4294967295 bytes"),
                           (b"\2\0\0\0m\xff", "received an unknown or damaged message of 2 bytes")):
            with socket.create_connection(("127.0.0.1", self.master.port), timeout=60) as peer:
                peer.sendall(b"GET /peer?process=p&version=10 HTTP/1.1\r\nHost: localhost\r\n"
                             b"Upgrade: meseta\r\nConnection: Upgrade\r\n\r\n")
                self.assertIn(b" 101 ", peer.recv(4096))
                peer.sendall(frame)
                wait_until(lambda why=why: f'frame_dropped peer=127.0.0.1 why="{why}' in self.log())

    def test_the_checkpoint_does_not_grow_with_ended_tasks(self) -> None:
        self.start()
        self.launch("stays", "exec sleep 600", "TASK_RUNNING")
        for number in range(40):
            self.launch(f"t{number}", "true", labels=labels(MB // 2))
        self.agent.stop()
        self.assertLessEqual(os.path.getsize(f"{self.agent.folder.name}/agents/0/checkpoint.db"), 4 * MB)
        self.agent.start()
        wait_until(lambda: [one["executor_id"] for one in self.agent.page("/containers")] == ["stays"])

    def peak(self) -> int:
        return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{self.agent.process.pid}/status").read_text(encoding="ascii"))[0]) << 10

    @unittest.skipIf("TSAN_OPTIONS" in os.environ, "the thread sanitizer multiplies the memory (optional)")
    def test_kept_sandboxes_take_no_memory_and_only_the_latest_are_listed(self) -> None:
        self.start("--disk-watch-interval=500ms", agent_disk="/dev/shm")
        self.launch("stays", "exec sleep 600", "TASK_RUNNING")
        before = self.peak()
        executors = self.sandbox("stays").parents[2]
        drafts = [f"{self.agent.folder.name}/draft{number}" for number in range(20_000)]
        for draft in drafts:
            for folder in (draft, draft + "/runs", draft + "/runs/one"):
                os.mkdir(folder)
            os.symlink("one", draft + "/runs/latest")
        for number, draft in enumerate(drafts):  # All at once: the agent scans each existing folder again and again.
            os.rename(draft, f"{executors}/t{number}")
        wait_until(lambda: self.agent.page("/metrics/snapshot")["gc/path_removals_pending"] == 20_000)
        framework = self.agent.page("/state")["frameworks"][0]
        self.assertLess(self.peak() - before, 16 * MB)
        self.assertEqual([one["id"] for one in framework["executors"]], ["stays"])
        self.assertEqual(len(framework["completed_executors"]), 1000)
        self.assertIn("t19999", [one["id"] for one in framework["completed_executors"]])

    def test_processes_that_leave_their_session_end_with_their_task(self) -> None:
        self.start()
        self.launch("forks", "for i in $(seq 300); do setsid sleep 600 & echo $!; done")
        sandbox = str(self.sandbox("forks"))
        children = self.agent.output("forks").split()
        self.assertEqual((len(children), [pid for pid in children if os.path.realpath(f"/proc/{pid}/cwd") == sandbox]), (300, []))
        self.check_survival()

    @needs_containers
    def test_a_task_that_forks_meets_its_limit(self) -> None:
        self.start("--isolation=cgroups/pids", "--cgroups-pids-max=50")
        status = self.launch("forks", "for i in $(seq 300); do sleep 600 & done")
        self.assertEqual(status["state"], "TASK_FAILED")
        self.assertIn("fork", self.agent.output("forks", "stderr"))
        self.check_survival()


if __name__ == "__main__":
    unittest.main()
