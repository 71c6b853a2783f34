#!/usr/bin/env python3
"""Tasks fill the disk or leave odd files. Their agent stays registered, reports their end, cleans up and runs the next one."""

import contextlib
import os
import signal
import unittest
from pathlib import Path

from cluster import meseta
from disk import Disk, Ext4Disk, alone
from waiting import wait_until
from worn_agent import ENDS, DaemonOfNobody, WornAgentCase

FILL = "cat /dev/zero >> big 2>/dev/null"
FILL_INODES = "i=0; while true 2>/dev/null > $i; do i=$((i + 1)); done"


def setUpModule() -> None:
    alone()


class FullDisk(WornAgentCase):
    disk_type: type[Disk] = Disk

    def setUp(self) -> None:
        self.disk = self.disk_type(32, 2000)
        self.addCleanup(self.disk.close)

    def agents(self) -> str:
        return meseta("agents", f"--master=127.0.0.1:{self.master.port}").stdout

    def test_an_ended_task_gives_back_all_but_the_end_of_its_output(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("modest", "echo result > kept")
        for name, command in (("bytes", FILL), ("inodes", FILL_INODES), ("output", "head -c 50000000 /dev/zero")):
            with self.subTest(name):
                status = self.launch(name, f"echo begun >&2; {command}; exit 7")
                self.assertEqual(status["message"], "Command exited with status 7")
                self.check_survival()
                self.assertEqual(sorted(os.listdir(self.sandbox(name))), ["stderr", "stdout"])
                self.assertIn("begun", self.agent.output(name, "stderr"))
                wait_until(lambda name=name: f"sandbox_emptied sandbox={self.sandbox(name)}" in self.log())
        self.assertEqual(self.agent.output("modest", "kept"), "result\n")

    def test_an_agent_is_degraded_while_a_task_takes_all_that_becomes_free(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("other", f"until [ -e {self.elsewhere}/end ]; do sleep 0.05; done; exit 7", "TASK_RUNNING")
        self.launch("greedy", f"while :; do {FILL}; {FILL_INODES}; sleep 0.02; done", "TASK_RUNNING")
        wait_until(lambda: "its disk has no space left" in self.agents())
        self.assertRegex(self.agents(), r"-S0 +degraded ")
        self.assertEqual(self.agent.page("/metrics/snapshot")["slave/degraded"], 1)
        wait_until(lambda: os.statvfs(self.disk.folder).f_ffree == 0)
        for number in range(100):  # Their records are several times the reserve.
            self.assertIn("No space left", self.launch(f"late-{number}", "true", data="x" * 20_000)["message"])
        for how in (signal.SIGTERM, signal.SIGTERM, signal.SIGKILL):
            self.agent.stop(how)
            self.agent.start()
            wait_until(lambda: self.agent.page("/state")["registered"])
        wait_until(lambda: "its disk has no " in self.agents())
        (self.elsewhere / "end").touch()
        self.assertEqual(self.framework.state_of("other", *ENDS)["message"], "Command exited with status 7")
        self.assertTrue((self.sandbox("greedy") / "big").exists())
        self.framework.call("KILL", kill={"task_id": {"value": "greedy"}})
        self.assertEqual(self.framework.state_of("greedy", *ENDS)["state"], "TASK_KILLED")
        wait_until(lambda: "degraded" not in self.agents())
        self.check_survival(registrations=4)
        self.assertNotIn("records_not_stored", self.log())

    def test_a_master_leads_on_a_full_disk_also_after_restarts(self) -> None:
        self.start(master_disk=self.disk.folder)
        for number, how in enumerate((signal.SIGTERM, signal.SIGTERM, signal.SIGKILL)):
            self.disk.fill()
            self.master.stop(how)
            self.disk.fill()
            self.master.start()
            changed = meseta("weights", "set", f"role{number}=2", f"--master=127.0.0.1:{self.master.port}")
            self.assertEqual(changed.returncode, 0, changed.stderr)
        self.assertEqual(len(self.master.page("/weights")), 3)
        self.subscribe()
        self.assertEqual(self.launch("next", "true")["state"], "TASK_FINISHED")

    def age(self, sandbox: Path) -> bool:
        """Makes it old. True if it is gone."""
        with contextlib.suppress(FileNotFoundError):
            os.utime(sandbox, (0, 0))
        return not sandbox.exists()

    def test_odd_files_are_removed(self) -> None:
        self.start("--disk-watch-interval=50ms", agent_disk=self.disk.folder)
        (self.elsewhere / "theirs").touch()
        status = self.launch("odd", f"""set -e; mkdir -p cache/read-only closed fixed bound own; touch cache/read-only/a closed/a fixed/a own/a
            mkfifo pipe; ln -s {self.elsewhere} link; touch "$(printf 'a\\n\\377')"; mkdir -p $(printf 'deep/%.0s' $(seq 1000))
            if [ $(id -u) = 0 ]; then mount --bind {self.elsewhere} bound; mount -t tmpfs none own; chattr +i fixed/a fixed || true; fi
            chmod -R a-w cache; chmod 0 closed .""")
        self.assertEqual(status["state"], "TASK_FINISHED", self.agent.output("odd", "stderr"))
        sandbox = self.sandbox("odd")
        wait_until(lambda: self.age(sandbox))
        self.assertTrue((self.elsewhere / "theirs").exists())
        self.check_survival()


class OnExt4(FullDisk):
    disk_type = Ext4Disk


class WithoutRoot(FullDisk):
    agent_type = DaemonOfNobody
    user = "nobody"

    def test_a_sandbox_that_cannot_be_removed_is_logged(self) -> None:
        self.start("--disk-watch-interval=50ms")
        self.launch("odd", "true")
        sandbox = self.sandbox("odd")
        (sandbox / "of-root/file").mkdir(parents=True)
        wait_until(lambda: self.age(sandbox) or f'sandboxes_not_removed sandboxes=1 why="{sandbox}: ' in self.log())
        self.assertTrue(sandbox.exists())


if __name__ == "__main__":
    unittest.main()
