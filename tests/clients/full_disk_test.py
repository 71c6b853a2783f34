#!/usr/bin/env python3
"""Tasks fill the disk or leave odd files. Their agent stays registered, reports their end, cleans up and runs the next one."""

import contextlib
import os
import shutil
import signal
import subprocess
import unittest
from pathlib import Path

from cluster import meseta
from disk import Disk, Ext4Disk, alone
from framework import scalar
from rights import needs_containers
from two_computers import need
from waiting import wait_until
from worn_agent import ENDS, DaemonOfNobody, WornAgentCase

FILL = "cat /dev/zero >> big 2>/dev/null"
REFILL = "while printf %65536s 2>/dev/null >> big; do :; done"  # It starts no process.
KEEP = "head -c 2000000 /dev/zero > kept; echo written"
FILL_INODES = "while true 2>/dev/null > $((i)); do i=$((i + 1)); done"


def setUpModule() -> None:
    alone()


class FullDisk(WornAgentCase):
    disk_type: type[Disk] = Disk

    def setUp(self) -> None:
        self.disk = self.disk_type(32, 2000)
        self.addCleanup(self.disk.close)

    def trouble(self) -> str:
        """Returns why the agent is degraded, as its master knows it."""
        return self.master.page("/slaves")["slaves"][0].get("degraded", "")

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
                wait_until(lambda name=name: f"sandbox_emptied sandbox={self.sandbox(name)}" in self.log())
                self.assertEqual(sorted(os.listdir(self.sandbox(name))), ["stderr", "stdout"])
                self.assertIn("begun", self.agent.output(name, "stderr"))
        self.assertEqual(self.agent.output("modest", "kept"), "result\n")

    def test_an_agent_is_degraded_while_a_task_takes_all_that_becomes_free(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("other", f"until [ -e {self.elsewhere}/end ]; do sleep 0.2; done; exit 7", "TASK_RUNNING")
        self.launch("greedy", f"touch big; while :; do {FILL_INODES}; {REFILL}; sleep 0.02; done", "TASK_RUNNING")
        wait_until(self.trouble)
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
        wait_until(lambda: "its disk has no " in self.trouble())
        (self.elsewhere / "end").touch()
        self.assertEqual(self.framework.state_of("other", *ENDS)["message"], "Command exited with status 7")
        self.assertTrue((self.sandbox("greedy") / "big").exists())
        self.framework.call("KILL", kill={"task_id": {"value": "greedy"}})
        self.assertEqual(self.framework.state_of("greedy", *ENDS)["state"], "TASK_KILLED")
        wait_until(lambda: not self.trouble() and "degraded" not in self.agents())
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
        status = self.launch("odd", f"""set -e; mkdir -p cache/read-only closed fixed bound own
            touch cache/read-only/a closed/a fixed/a own/a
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

    def test_nothing_is_removed_while_the_agent_cannot_tell_what_runs(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("runs", f"{KEEP}; exec sleep 600", "TASK_RUNNING")
        self.agent.first_line("runs")
        sandbox, meta = self.sandbox("runs"), Path(self.agent.folder.name, "agents/0/meta")
        self.age(sandbox)
        meta.chmod(0o300)
        self.disk.fill()
        wait_until(lambda: self.trouble() or not sandbox.exists())
        self.assertTrue((sandbox / "kept").exists())
        wait_until(lambda: f"{meta}: Permission denied" in self.log())


class KindsOfTasks(WornAgentCase):
    def setUp(self) -> None:
        self.disk = Disk(32, 2000)
        self.addCleanup(self.disk.close)

    def accept(self, executor: dict, tasks: dict[str, dict]) -> None:
        offer = self.offer()
        infos = [{"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"], "resources": [scalar("cpus", 0.1)], **task}
                 for name, task in tasks.items()]
        executor = {"executor_id": {"value": "executor"}, **executor}
        operation = ({"type": "LAUNCH", "launch": {"task_infos": [{**info, "executor": executor} for info in infos]}}
                     if "command" in executor else
                     {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": infos}}})
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [operation], "filters": {"refuse_seconds": 0}})

    def launch_member(self, name: str, command: str) -> None:
        """Its volume has the name of a file that other sandboxes have."""
        volume = {"container_path": "shared", "mode": "RW",
                  "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "stderr"}}}
        self.accept({"type": "DEFAULT"}, {name: {"command": {"value": command}, "container": {"type": "MESOS", "volumes": [volume]}}})

    def check_kept(self, *files: Path) -> None:
        """An agent is degraded only after a collection."""
        wait_until(lambda: self.disk.fill() or "degraded" in self.agent.page("/state"))
        self.assertEqual([file for file in files if not file.exists()], [])
        self.disk.make_room()

    def end(self, name: str) -> None:
        """Lets the task pass its gate."""
        (self.elsewhere / "end").touch()
        self.framework.state_of(name, *ENDS)
        wait_until(lambda: shutil.disk_usage(self.disk.folder).free > 4_000_000)
        self.check_survival()

    def gate(self) -> str:
        return f"until [ -e {self.elsewhere}/end ]; do sleep 0.2; done"

    @needs_containers
    def test_a_group_keeps_its_volume_until_its_last_task_ends(self) -> None:
        self.start("--isolation=filesystem/linux", agent_disk=self.disk.folder)
        self.launch_member("runs", f"cd shared; {KEEP}; {self.gate()}; {FILL}")
        self.agent.first_line("runs")
        group = self.sandbox("executor")
        self.launch_member("fills", f"{FILL}; true")
        self.framework.state_of("fills", *ENDS)
        self.check_survival()
        wait_until(lambda: "degraded" not in self.agent.page("/state"))
        self.check_kept(group / "stderr/kept")
        self.end("runs")
        self.assertEqual(self.agent.output("runs"), "written\n")

    def test_a_custom_executor_keeps_its_files_until_it_ends(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.accept({"command": {"value": f"{KEEP}; {self.gate()}; {FILL}"}}, {"task": {}})
        self.agent.first_line("executor")
        self.check_kept(self.sandbox("executor") / "kept")
        self.end("task")

    def test_a_container_keeps_what_it_writes_over_its_image_until_it_ends(self) -> None:
        need("/bin/busybox")
        programs = Path(self.disk.folder, "tiny/bin")
        programs.mkdir(parents=True)
        shutil.copy("/bin/busybox", programs / "sh")
        self.start("--isolation=filesystem/linux", f"--images-dir={self.disk.folder}", agent_disk=self.disk.folder)
        self.launch("task", f"cd /; {KEEP}; {self.gate()}; {FILL}", "TASK_RUNNING", container={
            "type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "tiny"}}},
            "volumes": [{"container_path": str(self.elsewhere), "host_path": str(self.elsewhere), "mode": "RW"}]})
        self.agent.first_line("task")
        self.check_kept(next(Path(f"{self.sandbox('task')}.root").glob("*/kept")))
        self.end("task")
        self.assertTrue((self.elsewhere / "end").exists())

    def test_a_task_of_another_user_cannot_pass_for_a_group(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("task", {"user": "nobody", "value": "rm stdout stderr; mkdir -p containers/a; cat /dev/zero > containers/a/stdout"})
        self.check_survival()
        wait_until(lambda: "sandbox_emptied" in self.log())
        self.assertNotIn("containers/a", self.log())

    def test_small_results_stay(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("task", "echo result > kept")
        self.check_kept(self.sandbox("task") / "kept")

    def test_a_file_outside_keeps_its_attributes(self) -> None:
        need("chattr")
        theirs = Path(self.disk.folder, "theirs")
        theirs.touch()
        if subprocess.run(["chattr", "+i", theirs], capture_output=True, check=False).returncode != 0:
            self.skipTest("needs a tmpfs with attributes (optional)")
        subprocess.run(["chattr", "-i", theirs], check=True)  # An immutable file cannot get a link.
        self.start(agent_disk=self.disk.folder)
        self.launch("task", f"ln {theirs} link; {KEEP}")
        subprocess.run(["chattr", "+i", theirs], check=True)
        self.addCleanup(subprocess.run, ["chattr", "-i", theirs], check=True)
        self.check_kept(theirs)
        self.assertRaises(PermissionError, theirs.write_text, "changed")

    def test_a_sandbox_is_still_needed_when_the_work_folder_has_another_path(self) -> None:
        self.start(agent_disk=self.disk.folder)
        self.launch("task", f"{KEEP}; exec sleep 600", "TASK_RUNNING")
        self.agent.first_line("task")
        sandbox = self.sandbox("task")
        os.utime(sandbox, (0, 0))
        self.agent.stop()
        (self.elsewhere / "work").symlink_to(self.agent.folder.name)
        self.agent.command[self.agent.command.index("--work-dir") + 1] = str(self.elsewhere / "work")
        self.agent.start()
        wait_until(lambda: self.agent.page("/state")["registered"])
        self.check_kept(sandbox / "kept")


if __name__ == "__main__":
    unittest.main()
