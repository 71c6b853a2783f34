#!/usr/bin/env python3
"""Tests where an agent makes the cgroups of its containers.

With the argument `boot`, in tools/cgroup2.sh, it starts systemd and runs the cases for cgroups of version 2.
"""

import os
import re
import shlex
import subprocess
import sys
import unittest
from pathlib import Path

from cluster import MESETA, RESOURCES, Daemon, started, wait_until
from own_network import AgentTest, shell
from rights import needs_containers

TOP = Path("/sys/fs/cgroup")
UNITS = Path("/run/systemd/system")
BOOTED = "SYSTEMD_OF_TEST"


def cgroup_of(process: object, controller: str = "") -> str:
    return dict(line.split(":", 2)[1:] for line in Path(f"/proc/{process}/cgroup").read_text(encoding="utf-8").splitlines())[controller]


class DelegationTest(AgentTest):
    def run_task(self, name: str) -> str:
        """Returns its process. It takes too much memory when the file with its name is removed."""
        (self.folder / name).touch()
        self.launch(name, f"echo $$; while [ -e {self.folder}/{name} ]; do sleep 0.5; done; tail /dev/zero")
        self.update(name, "TASK_RUNNING")
        return str(self.agent.first_line(name))

    def restart_after(self, script: str, *wrapper: str) -> None:
        self.agent.stop()
        self.agent.command = ["sh", "-ec", f'{script}; exec "$@"', "sh", *wrapper, *self.agent.command]
        self.agent.start()
        self.await_agent()

    def await_agent(self) -> None:
        def registered() -> bool:
            try:
                return bool(self.agent.page("/state")["registered"])
            except OSError:
                return False

        wait_until(registered)
        self.framework.disconnect()  # A new stream has no offers of the agent's last process.
        self.framework.subscribe()
        self.offers = []

    def start_agent(self, isolation: str) -> None:
        self.master = started(self, Daemon("master", "--allocation-interval=100ms"))
        self.agent = started(self, Daemon("agent", f"--master=127.0.0.1:{self.master.port}", *RESOURCES, f"--isolation={isolation}"))
        self.framework = self.master.framework(checkpoint=True, failover_timeout=600)
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.framework.next("SUBSCRIBED")
        self.offers, self.updates, self.heartbeats = [], [], 0

    def assert_limited(self, *names: str) -> None:
        """Only the cgroup knows `mem_cache_bytes`, and why a task was killed."""
        wait_until(lambda: len(self.agent.page("/containers")) == len(names))
        self.assertCountEqual([one["source"] for one in self.agent.page("/containers") if "mem_cache_bytes" in one["statistics"]], names)
        for name in names:
            (self.folder / name).unlink()
            self.update(name, "TASK_FAILED", reason="REASON_CONTAINER_LIMITATION_MEMORY")


@needs_containers
@unittest.skipUnless((TOP / "memory/tasks").exists() and (TOP / "systemd/tasks").exists(), "needs cgroups of version 1 (optional)")
class Version1(DelegationTest):
    def test_a_delegated_service_has_new_containers_and_finds_the_old_ones(self) -> None:
        unit = f"meseta-test-{os.getpid()}.service"
        for hierarchy in ("systemd", "memory"):
            (TOP / hierarchy / unit).mkdir()
            remove = ["find", TOP / hierarchy / unit, "-depth", "-type", "d", "-delete"]
            self.addCleanup(wait_until, lambda remove=remove: subprocess.run(remove, capture_output=True, check=False).returncode == 0)
        (self.folder / "systemctl").write_text("#!/bin/sh\necho Delegate=yes\n")
        (self.folder / "systemctl").chmod(0o755)
        self.start_agent("cgroups/mem")
        self.run_task("old")
        self.restart_after(f"PATH={self.folder}:$PATH; for each in systemd memory; do echo $$ > {TOP}/$each/{unit}/tasks; done")
        place = cgroup_of(self.run_task("new"), "memory")
        self.assert_limited("old", "new")
        self.assertRegex(place, f"^/{unit}/meseta/[^/]+$")


@unittest.skipUnless(BOOTED in os.environ, "runs in ./dev test --cgroup2 (optional)")
class Version2(DelegationTest):
    def setUp(self) -> None:
        super().setUp()
        self.start_agent("cgroups/cpu,cgroups/mem,cgroups/pids,cgroups/devices")

    def start_unit(self, *changes: str) -> None:
        """Replaces the agent by the shipped unit."""
        self.agent.stop()
        command = shlex.join([os.path.abspath(MESETA), *self.agent.command[1:], f"--port={self.agent.port}"])
        template = Path("tools/packaging/systemd/meseta-agent.service.in").read_text(encoding="utf-8")
        unit = re.sub("ExecStart=.*", f"ExecStart={command}", template)
        (UNITS / "meseta-agent.service").write_text("\n".join([unit, "[Service]", "StandardOutput=append:/dev/tty1",
                                                               "Environment=MESETA_LOG_LEVEL=warning", *changes, ""]))
        self.addCleanup(shell, "systemctl stop meseta-agent")
        shell("systemctl daemon-reload; systemctl start meseta-agent")
        self.await_agent()

    def test_tasks_of_the_shipped_unit_are_in_a_scope_and_outlive_its_restart(self) -> None:
        self.assertRegex(cgroup_of(self.run_task("old")), "^/meseta/")
        self.start_unit()
        self.assertRegex(cgroup_of(self.run_task("new")), "^/meseta.scope/[^/]+$")
        self.assertEqual(shell("systemctl show --value -p Delegate meseta.scope"), "yes\n")
        for script in ("systemctl daemon-reload", "systemctl kill --kill-who=main -s KILL meseta-agent"):
            shell(f"{script}; systemctl restart meseta-agent")
            self.await_agent()
        for parent in ("meseta", "meseta.scope"):
            wait_until(lambda low=TOP / parent / "memory.low": int(low.read_text()) == 32 << 20)
        self.assert_limited("old", "new")
        shell("systemctl stop meseta.scope")
        self.assertRegex(cgroup_of(self.run_task("later")), "^/meseta.scope/")
        self.assert_limited("later")

    def test_a_service_whose_tasks_end_with_it_uses_its_own_cgroup(self) -> None:
        self.start_unit("KillMode=mixed")
        for name in ("first", "second"):
            self.assertRegex(cgroup_of(self.run_task(name)), "^/system.slice/meseta-agent.service/meseta/")
            self.assert_limited(name)
            shell("systemctl restart meseta-agent")
            self.await_agent()

    def test_in_a_delegated_scope_the_agent_moves_to_a_leaf(self) -> None:
        self.restart_after("true", "systemd-run", "--quiet", "--scope", "--unit=own", "--property=Delegate=yes")
        self.assertEqual(cgroup_of(self.agent.process.pid), "/system.slice/own.scope/meseta.agent")
        self.assertRegex(cgroup_of(self.run_task("a")), "^/system.slice/own.scope/meseta/")
        self.assert_limited("a")

    def test_in_a_container_all_processes_move_to_a_leaf(self) -> None:
        self.restart_after(f"mkdir {TOP}/box; echo $$ > {TOP}/box/cgroup.procs", "unshare", "--cgroup", "--mount", "sh", "-ec",
                           f'umount -l {TOP}; mount -t cgroup2 none {TOP}; sleep 600 & exec "$@"', "sh")
        self.assertEqual(cgroup_of(self.agent.process.pid), "/box/meseta.agent")
        self.assertRegex(cgroup_of(self.run_task("a")), "^/box/meseta/")
        self.assert_limited("a")


def boot() -> int:
    assert "User Mode Linux" in Path("/proc/cpuinfo").read_text(encoding="utf-8"), "run it with tools/cgroup2.sh"
    UNITS.mkdir(parents=True)
    for target in ("sysinit", "basic", "network-online", "test"):
        (UNITS / f"{target}.target").write_text("[Unit]\nDefaultDependencies=no\n")
    shell("ip link set lo up")
    # It sees no units of the host.
    outer = subprocess.Popen(["unshare", "--pid", "--fork", "--mount-proc", "env", "container=test", "SYSTEMD_GENERATOR_PATH=/none",
                              f"SYSTEMD_UNIT_PATH=/run/systemd/transient:{UNITS}", "/lib/systemd/systemd", "--unit=test.target"])
    wait_until(Path("/run/systemd/private").exists)
    inside = f"/proc/{outer.pid}/ns"
    return subprocess.call(["nsenter", f"--pid={inside}/pid_for_children", f"--mount={inside}/mnt", "env", f"--chdir={Path.cwd()}",
                            f"{BOOTED}=1", sys.executable, __file__, "-v", "Version2", *sys.argv[2:]])


if __name__ == "__main__":
    if sys.argv[1:2] == ["boot"]:
        sys.exit(boot())
    unittest.main()
