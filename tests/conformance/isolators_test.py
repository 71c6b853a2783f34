"""The shared filesystem, PID namespaces and cgroups of containers."""

import contextlib
import glob
import os
import pathlib
import sys
import time
import unittest
import uuid
from typing import Any

from agent_pages_test import NO_EXECUTOR
from case import until
from marks import Cause, Difference, also_v0, differs, mesos
from messages import SLEEP, Json, capabilities, resources, scalar
from module_case import loading
from rights import needs_containers
from task_case import TaskCase

NO_NET_CLS = Difference("the isolator `cgroups/net_cls`", "marks the packets of each container", "is refused", Cause.MISSING)
NO_OWN_CGROUPS = Difference("the cgroups of a task that does not run as root", "its user can make cgroups below them",
                            "belong to root", Cause.BETTER,
                            "with cgroups v1, a task could move into a cgroup below another task of its user, and escape its limits and "
                            "its kill; with v2, controllers below a container's cgroup would keep its checks from joining it")
PIDS_ISOLATOR = Difference("`processes` and `threads` in the statistics", "need `--cgroups_cpu_enable_pids_and_tids_count`",
                           "the flag is ignored; `cgroups/pids` counts them", Cause.RELEASED)

CGROUPS = pathlib.Path("/sys/fs/cgroup")
IS_V2 = (CGROUPS / "cgroup.controllers").exists()
MEGABYTE = 1 << 20
SHOWS_PID = f"echo $$; {SLEEP}"
PERF = ("--perf_events", "cycles,task-clock", "--perf_duration", "50ms", "--perf_interval", "100ms")
HAS_CYCLES = bool(glob.glob("/sys/bus/event_source/devices/*/events/cpu[-_]cycles"))  # Most virtual machines cannot count them.
needs_perf = unittest.skipUnless(os.path.exists("/proc/sys/kernel/perf_event_paranoid"), "needs a kernel with perf events")


def suite(*tests: str) -> tuple[str, ...]:
    return tuple(f"CgroupsIsolatorTest.ROOT_CGROUPS_{test}" for test in tests)


def with_volume(target: pathlib.Path, source: pathlib.Path | str) -> Json:
    return {"type": "MESOS", "volumes": [{"container_path": str(target), "host_path": str(source), "mode": "RW"}]}


def oom_score(pid: object) -> int:
    return int(pathlib.Path(f"/proc/{pid}/oom_score_adj").read_text())


def mode_and_owner(path: pathlib.Path) -> tuple[str, int, int]:
    about = path.stat()
    return oct(about.st_mode), about.st_uid, about.st_gid


@needs_containers
class SharedFilesystem(TaskCase):
    def setUp(self) -> None:
        super().setUp()
        self.target = self.folder / "target"
        self.target.mkdir()
        self.begin("--isolation", "filesystem/shared")

    @also_v0
    @mesos("SharedFilesystemIsolatorTest.ROOT_RelativeVolume")
    def test_a_folder_of_the_sandbox_replaces_one_of_the_host_and_has_its_mode_and_owner(self) -> None:
        os.chown(self.target, 1234, 5678)
        self.target.chmod(0o1777)
        source = self.target.relative_to("/")
        self.framework.launch("t", f"touch {self.target}/new", container=with_volume(self.target, source))
        self.framework.until("t", "TASK_FINISHED")
        self.assertEqual((os.listdir(self.sandbox("t") / source), os.listdir(self.target)), (["new"], []))
        self.assertEqual(mode_and_owner(self.sandbox("t") / source), mode_and_owner(self.target))

    @also_v0
    @mesos("SharedFilesystemIsolatorTest.ROOT_AbsoluteVolume")
    def test_one_folder_of_the_host_replaces_another(self) -> None:
        source = self.folder / "source"
        source.mkdir()
        self.framework.launch("t", f"touch {self.target}/new", container=with_volume(self.target, source))
        self.framework.until("t", "TASK_FINISHED")
        self.assertEqual((os.listdir(source), os.listdir(self.target)), (["new"], []))

    def test_a_user_keeps_its_sandbox_below_a_replaced_folder_to_which_it_cannot_write(self) -> None:
        work = pathlib.Path(self.worker.folder.name)
        work.chmod(0o755)
        command = {"value": f"touch $MESOS_SANDBOX/new && ! touch {work}/new", "user": "nobody"}
        self.finishes(None, command_info=command, container=with_volume(work, "own"))
        self.assertTrue((self.sandbox("t") / "new").exists())
        self.assertEqual(mode_and_owner(self.sandbox("t") / "own"), mode_and_owner(work))


@needs_containers
class PidNamespaces(TaskCase):
    def seen_by_task(self, **fields: Any) -> list[str]:
        """Returns the PID namespace of a task, and the name of its process 1."""
        self.begin("--isolation", "filesystem/linux,namespaces/pid")
        self.framework.launch("t", "readlink /proc/self/ns/pid; cat /proc/1/comm", **fields)
        self.framework.until("t", "TASK_FINISHED")
        return self.worker.output("t").splitlines()

    @also_v0
    @mesos("NamespacesIsolatorTest.ROOT_PidNamespace")
    def test_a_task_has_its_own_namespace_and_init(self) -> None:
        namespace, init = self.seen_by_task()
        self.assertNotEqual(namespace, os.readlink("/proc/self/ns/pid"))
        self.assertEqual(init, "meseta-init")

    @mesos("NamespacesIsolatorTest.ROOT_SharePidNamespace")
    def test_a_task_can_share_the_namespace_of_the_agent(self) -> None:
        namespace, _ = self.seen_by_task(container={"type": "MESOS", "linux_info": {"share_pid_namespace": True}})
        self.assertEqual(namespace, os.readlink("/proc/self/ns/pid"))

    @mesos("NamespacesIsolatorTest.ROOT_SharePidNamespaceWhenDisallow")
    def test_an_agent_can_forbid_tasks_to_share_its_namespace(self) -> None:
        self.begin("--isolation", "filesystem/linux,namespaces/pid", "--disallow_sharing_agent_pid_namespace=true")
        self.framework.launch("t", container={"type": "MESOS", "linux_info": {"share_pid_namespace": True}})
        self.assertIn("--disallow-sharing-agent-pid-namespace", self.goes("t", "STARTING", "FAILED")["message"])
        self.finishes("true", name="plain")


class UsageCase(TaskCase):
    def statistics(self, name: str = "t") -> Json:
        return until(lambda: next((one["statistics"] for one in self.worker.page("/monitor/statistics") if one["executor_id"] == name), {}))

    def assert_counts_cpu_time(self) -> None:
        for kind, command in (("user", "while :; do :; done"), ("system", "cat /dev/urandom > /dev/null")):
            self.framework.run(kind, f"{command} & wait", resources=resources(cpus=0.5))
            until(lambda: self.statistics(kind).get(f"cpus_{kind}_time_secs", 0) >= 0.125)
            self.framework.kill(kind)
            self.framework.until(kind, "TASK_KILLED")

    def assert_counts_memory(self) -> None:
        self.framework.run("t", f"exec {sys.executable} -c 'import time; held = b\"x\" * {32 * MEGABYTE}; time.sleep(600)'",
                           resources=resources(mem=128))
        until(lambda: self.statistics().get("mem_rss_bytes", 0) >= 32 * MEGABYTE)


class WithoutCgroups(UsageCase):
    @mesos("CpuIsolatorTest.ROOT_UserCpuUsage", "CpuIsolatorTest.ROOT_SystemCpuUsage", "MemoryIsolatorTest.ROOT_MemUsage")
    def test_cpu_time_and_memory_are_counted(self) -> None:
        self.begin()  # Mesos needs the isolators posix/cpu and posix/mem for this, which are its default.
        self.assert_counts_memory()
        self.assert_counts_cpu_time()


@needs_containers
class Cgroups(UsageCase):
    def setUp(self) -> None:
        super().setUp()
        self.root = f"meseta-case-{uuid.uuid4().hex}"
        self.addCleanup(until, self.remove_root)

    def begin(self, *agent_flags: str, **info: Any) -> None:
        super().begin("--cgroups-root", self.root, *agent_flags, **info)

    def roots(self) -> list[str]:
        return glob.glob(f"{CGROUPS}/{self.root}") + glob.glob(f"{CGROUPS}/*/{self.root}")

    def remove_root(self) -> bool:
        """Removes the empty cgroups of this case. Returns true if none is left."""
        for root in self.roots():
            for folder, _, _ in os.walk(root, topdown=False):
                with contextlib.suppress(OSError):
                    os.rmdir(folder)
        return not self.roots()

    def cgroup(self, controller: str, name: str = "t") -> pathlib.Path:
        """Returns the folder of the container's cgroup. The task must have printed its process id."""
        lines = [line.split(":", 2) for line in pathlib.Path(f"/proc/{self.worker.first_line(name)}/cgroup").read_text().splitlines()]
        [path] = [path for _, names, path in lines if IS_V2 or controller in names.split(",")]
        self.assertIn(self.root, path)
        return CGROUPS / ("" if IS_V2 else controller) / path.lstrip("/")

    def setting(self, v1: str, v2: str) -> int | None:
        """Returns the number in this file of the task's cgroup, or None if the file says that there is no limit."""
        text = (self.cgroup(v1.partition(".")[0]) / (v2 if IS_V2 else v1)).read_text().split()[0]
        return None if text in ("max", "-1") or int(text) > 1 << 62 else int(text)

    def assert_shares(self, shares: int) -> None:
        self.assertEqual(self.setting("cpu.shares", "cpu.weight"), 1 + (shares - 2) * 9999 // 262_142 if IS_V2 else shares)

    def assert_limits(self, cpu_microseconds: int | None, soft_memory: int, hard_memory: int | None) -> None:
        """Some kernels accept a soft limit in cgroups of version 1, but do not keep it. There it is not compared."""
        self.assertEqual(self.setting("cpu.cfs_quota_us", "cpu.max"), cpu_microseconds)
        self.assertEqual(self.setting("memory.limit_in_bytes", "memory.max"), hard_memory)
        if not IS_V2:
            probe = self.cgroup("memory").parent / "memory.soft_limit_in_bytes"
            probe.write_text(str(1 << 40))
            if int(probe.read_text()) != 1 << 40:
                self.skipTest("needs a kernel that keeps soft limits of memory (optional)")
        self.assertEqual(self.setting("memory.soft_limit_in_bytes", "memory.low"), soft_memory)

    def restart(self, isolation: str, *flags: str) -> None:
        self.worker.restart("--isolation", isolation, *flags)
        self.worker.registered()
        self.framework.subscribe()  # The earlier offers were rescinded.

    @also_v0
    @mesos("CpuIsolatorTest.ROOT_UserCpuUsage", "CpuIsolatorTest.ROOT_SystemCpuUsage")
    def test_cpu_time_is_counted(self) -> None:
        self.begin("--isolation", "cgroups/cpu")
        self.assert_counts_cpu_time()

    @also_v0
    @mesos("MemoryIsolatorTest.ROOT_MemUsage")
    def test_memory_is_counted(self) -> None:
        self.begin("--isolation", "cgroups/mem")
        self.assert_counts_memory()
        self.assertGreater(self.statistics()["mem_kmem_usage_bytes"], 0)

    @also_v0
    @mesos("LimitedCpuIsolatorTest.ROOT_CGROUPS_Cfs")
    def test_a_busy_task_is_throttled_at_its_cpus(self) -> None:
        self.begin("--isolation", "cgroups/cpu", "--cgroups_enable_cfs")
        self.framework.run("t", "while :; do :; done", resources=resources(cpus=0.05))
        seen = until(lambda: (found := self.statistics()).get("cpus_nr_throttled", 0) >= 5 and found)
        used = seen["cpus_user_time_secs"] + seen["cpus_system_time_secs"]
        self.assertLess(used, seen["cpus_nr_periods"] * 0.02 + 0.1)  # The quota is 0.005 s, but the kernel counts in coarse ticks.

    @also_v0
    @mesos("LimitedCpuIsolatorTest.ROOT_CGROUPS_Cfs_Big_Quota")
    def test_a_quota_can_exceed_the_cpus_of_the_machine(self) -> None:
        self.begin("--isolation", "cgroups/cpu", "--cgroups_enable_cfs", "--resources", "cpus:200;mem:1024")
        self.start(SHOWS_PID, resources=resources(cpus=100.5))
        self.assertEqual(self.setting("cpu.cfs_quota_us", "cpu.max"), 10_050_000)

    @mesos(*suite("CFS_CommandTaskNoLimits"))
    @differs(NO_EXECUTOR)
    def test_without_limits_a_task_is_held_to_its_request(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/mem", "--cgroups_enable_cfs")
        self.start(SHOWS_PID, resources=resources(cpus=0.5, mem=64))
        self.assert_shares(512)
        self.assertEqual(oom_score(self.worker.first_line("t")), oom_score(self.worker.process.pid))
        self.assert_limits(50_000, 64 * MEGABYTE, 64 * MEGABYTE)

    @mesos(*suite("CFS_CommandTaskLimits"))
    @differs(NO_EXECUTOR)
    def test_limits_can_exceed_the_request(self) -> None:
        half = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // MEGABYTE // 2
        self.begin("--isolation", "cgroups/cpu,cgroups/mem", "--resources", f"cpus:2;mem:{2 * half}")
        self.start(SHOWS_PID, resources=resources(cpus=0.25, mem=half), limits={"cpus": {"value": 0.5}, "mem": {"value": half + 32}})
        self.assert_shares(256)
        self.assertAlmostEqual(oom_score(self.worker.first_line("t")), 500, delta=2)
        self.assert_limits(50_000, half * MEGABYTE, (half + 32) * MEGABYTE)

    @mesos(*suite("CFS_CommandTaskInfiniteLimits"))
    def test_limits_can_be_infinite(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/mem", "--cgroups_enable_cfs")
        self.start(SHOWS_PID, limits={"cpus": {"value": "Infinity"}, "mem": {"value": "Infinity"}})
        self.assert_limits(None, 32 * MEGABYTE, None)

    @mesos(*suite("RevocableCpu"))
    @differs(NO_EXECUTOR)
    def test_revocable_cpus_have_a_low_weight(self) -> None:
        self.begin("--isolation", "cgroups/cpu", *loading(lender={"file": self.file("cpus:8")}), "--resource-estimator", "lender",
                   "--oversubscribed-resources-interval", "10ms", subscribes=False, capabilities=capabilities("REVOCABLE_RESOURCES"))
        until(lambda: self.leader.metric("master/cpus_revocable_total") == 8)
        self.framework.subscribe()
        self.start(SHOWS_PID, resources=[scalar("cpus", 8, revocable={})])
        self.assert_shares(80)

    @mesos(*suite("LimitSwap"))
    def test_a_group_runs_with_a_limit_on_swap(self) -> None:
        if not (glob.glob(f"{CGROUPS}/memory/memory.memsw.limit_in_bytes") or glob.glob(f"{CGROUPS}/*/memory.swap.max")):
            self.skipTest("needs a kernel that counts swap")
        self.begin("--isolation", "filesystem/linux,cgroups/mem", "--cgroups_limit_swap")
        self.start(SHOWS_PID, grouped=True)
        self.assertEqual(self.setting("memory.memsw.limit_in_bytes", "memory.swap.max"), 0 if IS_V2 else 32 * MEGABYTE)

    @mesos(*suite("PidsAndTids"))
    @differs(PIDS_ISOLATOR)
    def test_processes_and_threads_are_counted(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/pids")
        self.start("sleep 600 & sleep 600 & wait")
        until(lambda: min(self.statistics().get(key, 0) for key in ("processes", "threads")) >= 3)

    @mesos(*suite("CreateRecursively"))
    def test_a_root_cgroup_that_was_removed_is_made_again(self) -> None:
        self.begin("--isolation", "cgroups/mem")
        self.assertTrue(self.roots())
        until(self.remove_root)
        self.start(SHOWS_PID)
        folder = self.cgroup("memory")
        self.framework.kill()
        self.goes("t", "KILLED")
        until(lambda: not folder.exists())

    @mesos(*suite("MemoryForward"))
    def test_a_memory_isolator_that_a_restart_adds_measures_only_new_containers(self) -> None:
        self.begin("--isolation", "cgroups/cpu", checkpoint=True)
        self.framework.run("old")
        self.restart("cgroups/cpu,cgroups/mem")
        self.framework.run("new")
        for key in ("mem_total_bytes", "mem_kmem_usage_bytes"):
            # With version 2, one cgroup serves all controllers.
            self.assertEqual([key in self.statistics(name) for name in ("old", "new")], [IS_V2, True])

    @mesos(*suite("MemoryBackward"))
    def test_a_memory_isolator_that_a_restart_removes_measures_no_container(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/mem", checkpoint=True)
        self.framework.run("old")
        self.assertIn("mem_total_bytes", self.statistics("old"))
        self.restart("cgroups/cpu")
        self.framework.run("new")
        self.assertEqual(["mem_total_bytes" in self.statistics(name) for name in ("old", "new")], [False, False])

    @also_v0
    @mesos(*suite("PERF_NET_CLS_UNPRIVILEGED_USER_UserCgroup"))
    @differs(NO_OWN_CGROUPS)
    def test_a_user_cannot_change_the_cgroup_of_its_task(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/mem")
        os.chmod(self.worker.folder.name, 0o755)
        self.start(command_info={"value": SHOWS_PID, "user": "nobody"})
        for folder in map(self.cgroup, ("cpu", "memory")):
            self.assertEqual([path.stat().st_uid for path in (folder, folder / "cgroup.procs")], [0, 0])

    def perf_sample(self, name: str = "t") -> Json:
        """Returns the first sample that begins after this call."""
        now = time.time()
        return until(lambda: (sample := self.statistics(name)["perf"])["timestamp"] > now and sample)

    @also_v0
    @mesos(*suite("PERF_Sample"))
    @needs_perf
    def test_perf_events_are_sampled_for_each_container(self) -> None:
        self.begin("--isolation", "cgroups/perf_event", *PERF)
        self.framework.run("idle")
        self.assertLessEqual({"timestamp", "duration"}, self.statistics("idle")["perf"].keys())
        self.framework.run("t", "while :; do :; done")
        sample = until(lambda: (found := self.perf_sample())["task_clock"] > 1 and found)
        self.assertEqual((sample["duration"], "cycles" in sample), (0.05, HAS_CYCLES))
        self.assertLess(sample["task_clock"], (time.time() - sample["timestamp"]) * 1000)  # The unit is the millisecond.
        until(lambda: self.perf_sample("idle")["task_clock"] == 0)
        for container in self.worker.call("GET_CONTAINERS")["containers"]:
            self.assertIn("task_clock", container["resource_statistics"]["perf"])

    @mesos(*suite("PERF_PerfForward"))
    @needs_perf
    def test_a_perf_isolator_that_a_restart_adds_samples_new_containers(self) -> None:
        self.begin("--isolation", "cgroups/cpu,cgroups/mem", checkpoint=True)
        self.framework.run("old")
        self.assertNotIn("perf", self.statistics("old"))
        self.restart("cgroups/cpu,cgroups/mem,cgroups/perf_event", *PERF)
        self.framework.run("new")
        self.assertIn("task_clock", self.perf_sample("new"))
        self.assertEqual("perf" in self.statistics("old"), IS_V2)  # With version 2, one cgroup serves all controllers.

    @needs_perf
    def test_perf_events_of_a_group_are_sampled_again_after_a_restart(self) -> None:
        self.begin("--isolation", "cgroups/mem,cgroups/perf_event", *PERF, checkpoint=True)
        self.start(grouped=True)
        self.restart("cgroups/mem,cgroups/perf_event")
        until(lambda: "task_clock" in self.statistics("default").get("perf", {}))
        self.assertGreater(self.statistics("default")["mem_kmem_usage_bytes"], 0)

    @mesos(*suite("NET_CLS_Isolate", "NET_CLS_ContainerStatus"))
    @differs(NO_NET_CLS)
    def test_there_is_no_isolator_for_traffic_classes(self) -> None:
        self.assert_refuses_flag(NO_NET_CLS, "agent", "--isolation=cgroups/net_cls", why="unknown isolator 'cgroups/net_cls'")


if __name__ == "__main__":
    unittest.main()
