"""Groups of tasks with the default executor: how they end together, their sandboxes, limits and volumes."""

import contextlib
import os
import pathlib
import unittest
from typing import Any

from case import until
from marks import Cause, Difference, differs, mesos
from messages import SLEEP, Json, default_executor, labels, launch_group, resources, span, task, value
from rights import needs_containers, needs_other_users
from task_case import KILLING, RESERVED, ROLE, TaskCase, after, creation, health, volume

EARLY_KILL = Difference("a task of a group cannot start", "the others start, and are then killed",
                        "the others are killed at once, perhaps before `TASK_RUNNING`", Cause.BETTER,
                        "the resources are free without a wait for the files and images of the others")
NO_GID_RANGE = Difference("several users write into a volume", "needs `--volume_gid_range`, which has the metrics `volume_gid_manager/...`",
                          "works with access lists, and has no such metrics", Cause.BETTER, "no group ids have to be set aside")

SHARES_PIDS = {"type": "MESOS", "linux_info": {"share_pid_namespace": True}}
FROM_EXECUTOR = {"type": "MESOS", "volumes": [{"container_path": "common", "mode": "RW", "source": {
    "type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "data"}}}]}


class Group(TaskCase):
    def start_group(self, **commands: str) -> list[Json]:
        """Returns the TASK_RUNNING of each."""
        offer = self.framework.offer()
        self.framework.accept(offer, self.group(*(task(offer, name, command) for name, command in commands.items())))
        return [self.runs(name) for name in commands]

    def assert_goes_on(self, name: str) -> None:
        self.framework.reconcile(name)
        self.assert_has(self.goes(name, "RUNNING"), reason="REASON_RECONCILIATION")
        self.assertEqual(self.framework.settled("FAILURE"), [])

    def assert_executor_ends(self) -> None:
        self.assert_has(self.framework.next("FAILURE"), executor_id=value("default"), status=0)


class Launches(Group):
    @mesos("DefaultExecutorTest.TaskRunning")
    def test_a_task_has_its_sandbox_in_that_of_the_executor(self) -> None:
        self.begin()
        self.start(grouped=True)
        self.assertTrue((self.sandbox().parent / "latest/tasks/t").is_dir())
        state = self.worker.request("/state")
        self.assertEqual(state.headers["Content-Type"], "application/json")
        self.assert_has(state.json["frameworks"][0]["executors"][0], type="DEFAULT")

    @needs_other_users
    @mesos("DefaultExecutorTest.ROOT_UNPRIVILEGED_USER_SandboxOwnership")
    def test_the_sandbox_belongs_to_the_user_of_the_framework(self) -> None:
        self.begin(user="nobody")
        self.finishes('test "$(stat -c %U .)" = nobody', grouped=True)

    @mesos("DefaultExecutorTest.TaskUsesExecutor")
    def test_a_task_may_name_the_executor_of_its_group(self) -> None:
        self.begin()
        self.start(grouped=True, executor=default_executor(self.framework.id), command_info=value(SLEEP))

    @mesos("DefaultExecutorTest.ROOT_ContainerStatusForTask")
    def test_each_task_has_a_container_in_that_of_the_executor(self) -> None:
        self.begin()
        first, second = (status["container_status"]["container_id"] for status in self.start_group(a=SLEEP, b=SLEEP))
        self.assertNotEqual(first["value"], second["value"])
        self.assertEqual(first["parent"], second["parent"])

    @mesos("DefaultExecutorTest.ReservedResources")
    def test_the_executor_may_use_what_the_same_call_reserves(self) -> None:
        self.begin(**ROLE)
        offer, reserved = self.framework.offer(), [{**one, **RESERVED} for one in resources(disk=32)]
        self.framework.accept(offer, {"type": "RESERVE", "reserve": {"resources": reserved}}, self.group(task(offer), held=reserved))
        self.runs()

    @mesos("DefaultExecutorTest.AllocationRoleEnvironmentVariable")
    def test_a_variable_names_the_role_of_the_task(self) -> None:
        self.begin(**ROLE)
        self.finishes('test "$MESOS_ALLOCATION_ROLE" = eng', grouped=True)

    @mesos("DefaultExecutorTest.TaskWithFileURI")
    def test_a_file_is_fetched_into_the_sandbox_of_the_task(self) -> None:
        self.begin()
        (self.folder / "input").write_text("fetched")
        self.finishes(None, grouped=True, command_info={"value": "grep -q fetched input", "uris": [value(f"file://{self.folder}/input")]})

    @mesos("DefaultExecutorTest.SlaveRecoveryWithMetadataCheckpointed")
    def test_a_group_that_checkpoints_outlives_its_agent(self) -> None:
        self.begin(checkpoint=True)
        self.assertIn("container_status", self.start(after(self.folder / "go", "true"), grouped=True))
        self.worker.stop()
        self.worker.restart()
        (self.folder / "go").touch()
        self.framework.until("t", "TASK_FINISHED")

    @mesos("DefaultExecutorTest.ROOT_SlaveRecoveryWithoutMetadataCheckpointed")
    def test_an_agent_recovers_after_a_group_that_does_not_checkpoint(self) -> None:
        self.begin()
        self.assertIn("container_status", self.start(grouped=True))
        self.worker.stop()
        self.worker.restart()
        until(lambda: self.worker.metric("slave/registered"))
        self.assertEqual(self.worker.page("/containers"), [])


def processes_in(namespace: str) -> list[str]:
    """Returns the names of the live processes in this PID namespace."""
    names = []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if os.readlink(process / "ns/pid") == namespace and "State:\tZ" not in (process / "status").read_text():
                names.append((process / "comm").read_text().strip())
    return names


@needs_containers
class SharedPids(Group):
    def setUp(self) -> None:
        super().setUp()
        self.begin("--isolation", "filesystem/linux,namespaces/pid", checkpoint=True)

    def namespace_of(self, name: str, command: str = SLEEP, shares: bool = True, **fields: Any) -> str:
        """Starts a group of one task, and returns the PID namespace of the process that the task sees as process 1."""
        self.start(f"readlink /proc/1/ns/pid > {self.folder}/{name}; {command}", grouped=True, name=name,
                   container={"type": "MESOS", "linux_info": {"share_pid_namespace": shares}}, **fields)
        return until(lambda: (self.folder / name).exists() and (self.folder / name).read_text().strip() or None)

    @mesos("DefaultExecutorTest.ROOT_MultiTaskgroupSharePidNamespace")
    def test_the_tasks_of_an_executor_that_ask_for_it_have_one_namespace(self) -> None:
        shared = self.namespace_of("a")
        self.assertEqual(self.namespace_of("b"), shared)
        self.assertEqual(len({shared, self.namespace_of("c", shares=False), os.readlink("/proc/self/ns/pid")}), 3)

    def test_tasks_that_start_at_the_same_time_have_one_namespace(self) -> None:
        offer = self.framework.offer()
        names = "abcdef"
        self.framework.accept(offer, self.group(*(
            task(offer, name, f"readlink /proc/self/ns/pid >> {self.folder}/all; {SLEEP}", container=SHARES_PIDS) for name in names)))
        for name in names:
            self.runs(name)
        found = self.folder / "all"
        until(lambda: found.exists() and len(found.read_text().split()) == len(names))
        self.assertEqual(len(set(found.read_text().split())), 1)

    def test_a_task_that_ignores_the_signal_or_cannot_start_leaves_the_others_running(self) -> None:
        shared = self.namespace_of("a")
        self.namespace_of("b", "trap '' TERM; tail -f /dev/null", kill_policy={"grace_period": span(0.05)})
        until(lambda: "tail" in processes_in(shared))
        self.framework.kill("b")
        self.framework.until("b", "TASK_KILLED")
        self.assertNotIn("tail", processes_in(shared))
        offer = self.framework.offer()
        self.framework.accept(offer, self.group(task(offer, "c", command_info={"shell": False, "value": "/absent"}, container=SHARES_PIDS)))
        self.assertIn("/absent", self.framework.until("c", "TASK_FAILED")["message"])
        self.assert_goes_on("a")

    def test_another_executor_has_another_namespace(self) -> None:
        shared = self.namespace_of("a")
        offer = self.framework.offer()
        info = task(offer, "b", f'test "$(readlink /proc/self/ns/pid)" != "{shared}"', container=SHARES_PIDS)
        self.framework.accept(offer, launch_group(default_executor(self.framework.id, "other"), info))
        self.framework.until("b", "TASK_FINISHED")

    def test_the_namespace_outlives_its_first_task_and_the_agent_and_ends_with_its_last_task(self) -> None:
        shared = self.namespace_of("a", f"(setsid tail -f /dev/null &); {SLEEP}")
        self.namespace_of("b")
        until(lambda: "tail" in processes_in(shared))
        self.framework.offer()  # The restart rescinds this offer.
        self.worker.stop()
        self.worker.restart()
        self.worker.registered()
        self.framework.kill("a")
        self.framework.until("a", "TASK_KILLED")
        self.assertNotIn("tail", processes_in(shared))
        self.assertEqual(self.namespace_of("c"), shared)
        for name in "bc":
            self.framework.kill(name)
            self.framework.until(name, "TASK_KILLED")
        until(lambda: not processes_in(shared))

    def test_process_1_leads_to_nothing_of_the_host(self) -> None:
        self.namespace_of("a", 'cd /proc/1 && test -z "$({ ls -A root/; ls -A cwd/; cat environ; grep -v tmpfs mountinfo; } 2>&1)"')
        self.goes("a", "FINISHED")

    def test_a_check_runs_in_the_shared_namespace(self) -> None:
        is_inside = f'test "$(readlink /proc/self/ns/pid)" = "$(cat {self.folder}/a)"'
        self.namespace_of("a", health_check=health(is_inside, grace_period_seconds=600))
        self.reports_health(True, name="a")


class Ends(Group):
    @mesos("DefaultExecutorTest.KillTask")
    def test_a_kill_ends_one_group_and_the_last_group_ends_the_executor(self) -> None:
        self.begin()
        self.start_group(a=SLEEP, b=SLEEP)
        self.start_group(c=SLEEP)
        self.framework.kill("a")
        self.goes("a", "KILLED")
        self.goes("b", "KILLED")
        self.assert_goes_on("c")
        self.framework.kill("c")
        self.goes("c", "KILLED")
        self.assert_executor_ends()

    @mesos("DefaultExecutorTest.KillMultipleTasks")
    def test_all_tasks_of_a_group_can_be_killed_at_once(self) -> None:
        self.begin()
        self.start_group(a=SLEEP, b=SLEEP)
        self.framework.acknowledges = False  # So the master still knows the second task when its kill comes.
        for name in "ab":
            self.framework.kill(name)
        for name in "ab":
            self.goes(name, "KILLED")

    @mesos("DefaultExecutorTest.KillTaskGroupOnTaskFailure")
    def test_a_failure_kills_the_rest_of_the_group(self) -> None:
        self.begin()
        self.start_group(a=after(self.folder / "go", "false"), b=SLEEP)
        (self.folder / "go").touch()
        self.goes("a", "FAILED")
        self.goes("b", "KILLED")

    @mesos("DefaultExecutorTest.CommitSuicideOnTaskFailure")
    def test_the_executor_ends_well_after_its_only_task_has_failed(self) -> None:
        self.begin()
        self.start_group(t="false")
        self.goes("t", "FAILED")
        self.assert_executor_ends()

    @mesos("DefaultExecutorTest.CommitSuicideOnKillTask")
    def test_a_task_that_finishes_leaves_the_others_running(self) -> None:
        self.begin()
        self.start_group(a="true", b=SLEEP)
        self.goes("a", "FINISHED")
        self.assert_goes_on("b")
        self.framework.kill("b")
        self.goes("b", "KILLED")
        self.assert_executor_ends()

    @mesos("DefaultExecutorTest.MaxCompletionTime")
    def test_only_the_task_that_reaches_its_time_limit_has_that_reason(self) -> None:
        self.begin()
        offer = self.framework.offer()
        # The labels give the starts an order, so that the short limit cannot come before the other tasks.
        quick = task(offer, "quick", "true", max_completion_time=span(600), labels=labels(**{"meseta.after_start": "other"}))
        slow = task(offer, "slow", max_completion_time=span(0.05), labels=labels(**{"meseta.after": "quick"}))
        self.framework.accept(offer, self.group(task(offer, "other"), quick, slow))
        self.goes("quick", "STARTING", "RUNNING", "FINISHED")
        self.assert_has(self.goes("slow", "STARTING", "RUNNING", "FAILED"), reason="REASON_MAX_COMPLETION_TIME_REACHED")
        self.assertNotEqual(self.goes("other", "STARTING", "RUNNING", "KILLED").get("reason"), "REASON_MAX_COMPLETION_TIME_REACHED")
        self.assert_executor_ends()

    @mesos("DefaultExecutorTest.ROOT_NoTransitionFromKillingToFinished")
    def test_a_killed_task_is_killed_even_if_it_exits_with_0(self) -> None:
        self.begin(**KILLING)
        running = self.start("trap 'exit 0' TERM; : > ready; while :; do sleep 0.02; done", grouped=True)
        self.assertIn("parent", running["container_status"]["container_id"])
        until((self.sandbox() / "tasks/t/ready").exists)
        self.framework.kill()
        self.goes("t", "KILLING", "KILLED")
        self.assert_executor_ends()

    @mesos("DefaultExecutorTest.ResourceLimitation")
    def test_a_task_that_fills_its_disk_is_told_the_limit(self) -> None:
        self.begin("--isolation", "disk/du", "--enforce-container-disk-quota", "--container-disk-watch-interval", "20ms")
        offer = self.framework.offer()
        filler = task(offer, "t", after(self.folder / "go", f"head -c 3000000 /dev/zero > big; {SLEEP}"), resources=resources(disk=1))
        self.framework.accept(offer, self.group(filler, held=resources(disk=1)))
        self.runs()
        (self.folder / "go").touch()
        failed = self.goes("t", "FAILED")
        self.assert_has(failed, reason="REASON_CONTAINER_LIMITATION_DISK")
        self.assertEqual({(one["name"], one["type"]) for one in failed["limitation"]["resources"]}, {("disk", "SCALAR")})

    @needs_containers
    @mesos("DefaultExecutorTest.ROOT_LaunchGroupFailure")
    @differs(EARLY_KILL)
    def test_a_task_that_cannot_start_ends_only_its_own_group(self) -> None:
        self.begin("--isolation", "filesystem/linux", "--images-dir", str(self.folder))
        offer = self.framework.offer()
        broken = task(offer, "broken", container={"type": "MESOS", "mesos": {"image": {"type": "APPC", "appc": {"name": "absent"}}}})
        self.framework.accept(offer, self.group(task(offer, "apart")), self.group(task(offer, "neighbour"), broken))
        self.runs("apart")
        self.goes("broken", "STARTING", "FAILED")
        self.goes("neighbour", "STARTING")
        self.framework.until("neighbour", "TASK_KILLED")
        self.assert_goes_on("apart")
        self.framework.kill("apart")
        self.goes("apart", "KILLED")
        self.assert_executor_ends()


@needs_containers
class Volumes(TaskCase):
    def start_with_volume(self, command: Json, made: Json, **fields: Json) -> Json:
        offer = self.framework.offer()
        info = task(offer, command_info=command, resources=[*resources(), made], **fields)
        self.framework.accept(offer, *creation(made), self.group(info))
        return self.runs()

    def share(self, *groups: list[str]) -> None:
        """The executor has the volume, and each task reaches it as `common`."""
        self.begin(**ROLE)
        offer, commands = self.framework.offer(), {"writer": "echo kept > common/note", "reader": after("common/note", "true")}
        self.framework.accept(offer, *creation(volume()), *(
            self.group(*(task(offer, name, commands[name], container=FROM_EXECUTOR) for name in names), held=[*resources(), volume()])
            for names in groups))
        for name in sum(groups, []):
            self.goes(name, "STARTING", "RUNNING", "FINISHED")
        self.assertEqual(self.volume_file("note").read_text(), "kept\n")

    @mesos("PersistentVolumeDefaultExecutor.ROOT_PersistentResources")
    def test_a_task_writes_into_the_volume_of_its_executor(self) -> None:
        self.share(["writer"])

    @mesos("PersistentVolumeDefaultExecutor.ROOT_TasksSharingViaSandboxVolumes")
    def test_the_tasks_of_a_group_share_the_volume_of_their_executor(self) -> None:
        self.share(["writer", "reader"])

    @mesos("PersistentVolumeDefaultExecutor.ROOT_TaskGroupsSharingViaSandboxVolumes")
    def test_two_groups_share_the_volume_of_their_executor(self) -> None:
        self.share(["reader"], ["writer"])

    @mesos("PersistentVolumeDefaultExecutor.ROOT_TaskSandboxPersistentVolume")
    def test_the_volume_of_a_task_can_be_browsed_in_its_sandbox(self) -> None:
        self.begin(**ROLE)
        running = self.start_with_volume(value(f"echo kept > data/note; {SLEEP}"), volume())
        self.assertIn("parent", running["container_status"]["container_id"])
        until(lambda: self.volume_file("note").exists() and self.volume_file("note").read_text() == "kept\n")
        path = self.sandbox() / "tasks/t/data"
        listing = self.worker.request(f"/files/browse?path={path}")
        self.assertEqual(listing.headers["Content-Type"], "application/json")
        self.assertEqual(len(listing.json), 1)
        self.assertEqual(self.worker.page(f"/files/read?path={path}/note&offset=0"), {"offset": 0, "data": "kept\n"})

    @mesos("PersistentVolumeDefaultExecutor.ROOT_UNPRIVILEGED_USER_TaskSandboxLocalPersistentVolume")
    def test_a_task_of_another_user_than_its_executor_writes_into_its_volume(self) -> None:
        self.begin(**ROLE)
        self.start_with_volume({"value": "echo kept > data/note", "user": "nobody"}, volume())
        self.goes("t", "FINISHED")

    @mesos("PersistentVolumeDefaultExecutor.ROOT_UNPRIVILEGED_USER_TaskSandboxSharedPersistentVolume")
    @differs(NO_GID_RANGE)
    def test_a_task_without_root_writes_into_a_shared_volume(self) -> None:
        self.begin(**ROLE, user="nobody")
        self.start_with_volume(value("echo kept > data/note"), volume(shared={}))
        self.goes("t", "FINISHED")
        self.assertEqual([key for key in self.worker.page("/metrics/snapshot") if key.startswith("volume_gid_manager/")], [])

    @mesos("PersistentVolumeDefaultExecutor.ROOT_HealthCheckUsingPersistentVolume")
    def test_a_health_check_sees_the_volume_of_its_task(self) -> None:
        self.begin(**ROLE)
        self.start_with_volume(value(f"echo kept > data/note; {SLEEP}"), volume(),
                               health_check=health("test -s data/note", grace_period_seconds=600))
        self.reports_health(True)
        self.assertEqual(self.volume_file("note").read_text(), "kept\n")


if __name__ == "__main__":
    unittest.main()
