"""Agents that stop, and start again with the same folder."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import unittest
import uuid

from agent_case import ALL, AWARE, AgentCase, executors, for_groups, members, offered, paused, restart, stop
from case import QUICK_LOSS, Agent, until
from cluster import free_port
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, amounts, default_executor, encoded, launch, launch_group, resources, scalar, task, value
from peers import Executor, Scheduler
from streams import END

KEPT_TASKS = Difference("an agent loses its connection", "tasks of frameworks without `checkpoint` are `TASK_LOST`",
                        "nothing is said until the agent is back or given up", Cause.BETTER, "a connection that is lost ends no task")
ANY_CHANGE = Difference("an agent restarts with other resources, attributes, hostname or port",
                        "it does not start, unless `--reconfiguration_policy=additive` permits the change",
                        "it starts, and ends the tasks that no longer fit", Cause.BETTER,
                        "nobody has to delete its records, which would end all its tasks")
GOES_ON = Difference("an agent restarts while it launches a command", "`TASK_FAILED`", "the launch goes on", Cause.BETTER,
                     "the restart costs no task")
VANISHED = Difference("the container of a task was killed while its agent was down", "`TASK_FAILED`",
                      "`TASK_LOST`, or `TASK_GONE` if the framework is partition-aware", Cause.BETTER,
                      "as after a reboot, the task is not to blame, so it does not count as a failure")

PATIENT = ("--executor-reregistration-timeout", "1h")
IMPATIENT = ("--executor-reregistration-timeout", "20ms")
STARTS = ["TASK_STARTING", "TASK_RUNNING"]
REMOVED = {"state": "TASK_LOST", "source": "SOURCE_MASTER", "reason": "REASON_AGENT_REMOVED"}


def is_over(pid: int) -> bool:
    with contextlib.suppress(OSError):
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].startswith("Z")
    return True


def run_with_pids(agent: Agent, scheduler: Scheduler) -> list[int]:
    """Runs the command `t`. Returns the process of its container, and its own."""
    scheduler.run("t", "echo $PPID $$; exec sleep 600")
    return [int(word) for word in agent.first_line("t").split()]


def end_processes(pids: list[int]) -> None:
    """As a loss of power does: none of them can leave a note."""
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    until(lambda: all(map(is_over, pids)))


def unsent(state: str, name: str = "t") -> Json:
    return {"status": {"task_id": value(name), "executor_id": value("e"), "state": state, "source": "SOURCE_EXECUTOR",
                       "uuid": encoded(uuid.uuid4().bytes)}}


class Commands(AgentCase):
    def assert_can_be_killed(self, scheduler: Scheduler, name: str = "t") -> None:
        scheduler.kill(name)
        scheduler.until(name, "TASK_KILLED")

    @mesos("SlaveRecoveryTest.KillTask", "SlaveRecoveryTest.DISABLED_KillTaskWithHTTPExecutor")
    @also_v0
    def test_a_task_can_be_killed_after_a_restart(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.run()
        restart(agent)
        self.assert_can_be_killed(scheduler)
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.RecoverTaskStatusUpdateManager")
    @also_v0
    def test_an_update_that_was_not_acknowledged_is_sent_again(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.acknowledges = False
        scheduler.launch()
        first = scheduler.update("t")
        restart(agent)
        self.assert_has(scheduler.update("t"), state="TASK_STARTING", uuid=first["uuid"])

    @mesos("SlaveRecoveryTest.ReconcileKillTask")
    @also_v0
    def test_a_kill_waits_for_the_agent(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.run()
        stop(agent)
        scheduler.kill()
        restart(agent)
        scheduler.until("t", "TASK_KILLED")
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.ReconcileShutdownFramework")
    @also_v0
    def test_a_teardown_waits_for_the_agent(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True)
        pids = run_with_pids(agent, scheduler)
        stop(agent)
        scheduler.call("TEARDOWN")
        scheduler.next(END)
        restart(agent)
        until(lambda: all(map(is_over, pids)))
        state = master.page("/state")
        self.assert_has(state, frameworks=[], orphan_tasks=[])
        self.assertEqual([(one["id"], [its["state"] for its in one["completed_tasks"]]) for one in state["completed_frameworks"]],
                         [(scheduler.id["value"], ["TASK_KILLED"])])

    @mesos("SlaveRecoveryTest.SchedulerFailover")
    @also_v0
    def test_another_scheduler_can_take_over_while_the_agent_is_down(self) -> None:
        master, agent, first = self.cluster(checkpoint=True)
        first.run()
        stop(agent)
        second = self.scheduler(master, **first.info)
        first.next("ERROR")
        restart(agent)
        self.assert_can_be_killed(second)
        self.assert_offered(second)

    @mesos("SlaveRecoveryTest.MasterFailover")
    @also_v0
    def test_the_master_can_restart_while_the_agent_is_down(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True, failover_timeout=3600)
        scheduler.run()
        stop(agent)
        master.restart()
        scheduler.next(END)
        scheduler.subscribe()
        restart(agent)
        self.assert_can_be_killed(scheduler)
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.MultipleFrameworks")
    @also_v0
    def test_tasks_of_several_frameworks_are_recovered(self) -> None:
        master, agent, first = self.cluster(checkpoint=True)
        offer = first.offer()
        first.accept(offer, launch(task(offer)), refuse=3600)
        first.until("t", "TASK_RUNNING")
        second = self.scheduler(master, checkpoint=True)
        second.run()
        restart(agent)
        self.assert_can_be_killed(first)
        self.assert_can_be_killed(second)

    @mesos("SlaveRecoveryTest.MultipleSlaves")
    @also_v0
    def test_several_agents_recover_their_own_tasks(self) -> None:
        master, first, scheduler = self.cluster(checkpoint=True)
        scheduler.run("a", resources=resources(**ALL))
        second = self.agent(master)
        while (offer := scheduler.offer())["agent_id"] != second.registered():
            pass
        scheduler.offers.insert(0, offer)
        scheduler.run("b")
        stop(first)
        stop(second)
        for agent, name in ((first, "a"), (second, "b")):
            restart(agent)
            self.assertEqual([one["id"] for one in executors(agent)], [name])
        self.assert_can_be_killed(scheduler, "a")
        self.assert_can_be_killed(scheduler, "b")

    @mesos("MesosContainerizerSlaveRecoveryTest.ResourceStatistics")
    @also_v0
    def test_a_recovered_container_has_its_limits(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.run()
        restart(agent)
        [entry] = until(lambda: agent.page("/monitor/statistics"))
        self.assert_can_be_killed(scheduler)
        self.assertEqual({"cpus_soft_limit", "mem_soft_limit_bytes", "mem_limit_bytes"} - set(entry["statistics"]), set())

    @mesos("SlaveRecoveryTest.RecoverCompletedExecutor")
    @also_v0
    def test_the_sandbox_of_an_ended_task_is_removed_after_a_restart(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.launch("t", "pwd")
        self.assertEqual([scheduler.update("t")["state"] for _ in range(3)], [*STARTS, "TASK_FINISHED"])
        sandbox = pathlib.Path(agent.first_line("t"))
        until(lambda: not executors(agent))
        stop(agent)
        for path in (sandbox, *sandbox.iterdir(), sandbox.parent, sandbox.parent.parent):
            os.utime(path, (1e9, 1e9))
        restart(agent, "--disk-watch-interval", "10ms")
        until(lambda: not sandbox.parent.parent.exists())
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.Reboot")
    @also_v0
    def test_an_agent_keeps_its_id_when_all_processes_were_ended(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        agent_id, pids = agent.registered(), run_with_pids(agent, scheduler)
        stop(agent)
        end_processes(pids)
        self.assertEqual(restart(agent), agent_id)
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.RecoverTerminatedHTTPExecutor")
    @differs(VANISHED)
    def test_a_task_whose_container_was_killed_meanwhile_is_lost(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        pids = run_with_pids(agent, scheduler)
        stop(agent)
        end_processes(pids)
        restart(agent)
        self.assert_offered(scheduler)
        self.assertNotIn("--v0-api", scheduler.until("t", "TASK_LOST")["message"])

    @mesos("SlaveRecoveryTest.RestartBeforeContainerizerLaunch")
    @differs(GOES_ON)
    @also_v0
    def test_a_task_whose_launch_was_interrupted_runs(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        command, server = self.slow_command()
        scheduler.launch(command_info=command)
        fetch = self.enterContext(server.accept()[0])
        restart(agent)
        with contextlib.suppress(OSError):
            fetch.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
        scheduler.until("t", "TASK_RUNNING")
        self.assert_can_be_killed(scheduler)

    @mesos("SlaveRecoveryTest.RemoveNonCheckpointingFramework")
    @differs(KEPT_TASKS)
    @also_v0
    def test_tasks_without_checkpoint_are_lost_when_their_agent_is_back(self) -> None:
        _, agent, scheduler = self.cluster()
        scheduler.run("a")
        scheduler.run("b")
        agent.crash()
        until(lambda: not (agent.shown() or {}).get("active"))
        self.assertEqual(scheduler.settled("UPDATE"), [])
        restart(agent)
        for name in "ab":
            self.assert_has(scheduler.update(name), state="TASK_LOST", source="SOURCE_AGENT", reason="REASON_RECONCILIATION")

    @mesos("SlaveRecoveryTest.ReconcileTasksMissingFromSlave")
    def test_a_task_of_which_the_agent_has_no_record_is_dropped(self) -> None:
        master = self.master()
        agent = self.agent(master)
        stop(agent)
        shutil.copytree(agent.folder.name, self.folder / "earlier", symlinks=True, ignore=shutil.ignore_patterns("*reserve*"))
        restart(agent)
        scheduler = self.scheduler(master, checkpoint=True, capabilities=AWARE)
        pids = run_with_pids(agent, scheduler)
        stop(agent)
        end_processes(pids)
        shutil.rmtree(agent.folder.name)
        shutil.move(self.folder / "earlier", agent.folder.name)
        restart(agent)
        self.assert_has(scheduler.until("t", "TASK_DROPPED"), source="SOURCE_AGENT", reason="REASON_RECONCILIATION")
        self.assert_offered(scheduler)


class Executors(AgentCase):
    def waiting(self) -> tuple[Agent, Scheduler, Executor]:
        """An executor that runs and has not subscribed."""
        _, agent, scheduler = self.cluster(checkpoint=True)
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.started()
        return agent, scheduler, executor

    @mesos("SlaveRecoveryTest.ReconnectExecutor", "SlaveRecoveryTest.DISABLED_ReconnectHTTPExecutor")
    @also_v0
    def test_one_brings_the_update_that_the_agent_has_missed(self) -> None:
        agent, scheduler, executor = self.waiting()
        executor.subscribe()
        launched = executor.next("LAUNCH")["task"]
        stop(agent)
        agent.restart(*PATIENT)
        executor.subscribe(unacknowledged_tasks=[launched], unacknowledged_updates=[unsent("TASK_STARTING")])
        self.assert_has(scheduler.update("t"), state="TASK_STARTING")

    @mesos("SlaveRecoveryTest.DISABLED_ROOT_CGROUPS_ReconnectDefaultExecutor")
    def test_both_tasks_of_a_default_executor_are_reported_after_a_restart(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.acknowledges = False
        offer = scheduler.offer()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), *members(offer, "a", "b")))
        until(lambda: [its["state"] for one in executors(agent) for its in one["tasks"]] == ["TASK_RUNNING"] * 2)
        stop(agent)
        scheduler.acknowledges = True
        restart(agent)
        for name in "ab":
            self.assert_has(scheduler.until(name, "TASK_RUNNING"), executor_id=value("default"))

    @mesos("SlaveTest.AgentFailoverTerminatesExecutorWithNoTask", "SlaveTest.AgentFailoverTerminatesHTTPExecutorWithNoTask")
    def test_one_that_never_got_a_task_is_shut_down(self) -> None:
        agent, scheduler, first = self.waiting()
        offer, executor = scheduler.offer(), self.executor("g")
        scheduler.accept(offer, launch_group(for_groups(executor, scheduler), *members(offer, "a", "b")))
        executor.started()
        stop(agent)
        agent.restart(*PATIENT)
        for one in (first, executor):
            one.subscribe()
            self.assertEqual(one.next("SHUTDOWN"), {})

    @mesos("SlaveRecoveryTest.RecoverUnregisteredExecutor", "SlaveRecoveryTest.DISABLED_RecoverUnregisteredHTTPExecutor")
    @also_v0
    def test_the_task_of_one_that_never_subscribes_is_lost(self) -> None:
        agent, scheduler, _ = self.waiting()
        restart(agent, *IMPATIENT)
        self.assert_offered(scheduler)
        self.assert_has(scheduler.update("t"), state="TASK_LOST", source="SOURCE_AGENT", reason="REASON_EXECUTOR_REREGISTRATION_TIMEOUT")

    @mesos("SlaveRecoveryTest.RecoverTerminatedExecutor")
    @also_v0
    def test_the_task_of_one_that_does_not_subscribe_again_is_lost(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        self.running(scheduler)
        restart(agent, *IMPATIENT)
        self.assert_has(scheduler.until("t", "TASK_LOST"), source="SOURCE_AGENT", reason="REASON_EXECUTOR_REREGISTRATION_TIMEOUT")
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.KillQueuedTaskDuringExecutorRegistration")
    def test_one_whose_waiting_task_was_killed_does_not_outlive_a_restart(self) -> None:
        agent, scheduler, _ = self.waiting()
        scheduler.kill()
        self.assert_has(scheduler.update("t"), state="TASK_KILLED", reason="REASON_TASK_KILLED_DURING_LAUNCH")
        restart(agent, *IMPATIENT)
        until(lambda: not agent.page("/containers"))
        self.assert_offered(scheduler)

    @mesos("SlaveTest.ExecutorReregistrationTimeoutFlag")
    def test_a_task_runs_on_if_its_executor_is_back_in_time(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        executor = self.running(scheduler)
        restart(agent, *PATIENT)
        executor.subscribe()
        scheduler.reconcile("t")
        answer = scheduler.next("UPDATE", lambda content: "uuid" not in content["status"])["status"]
        self.assert_has(answer, state="TASK_RUNNING", source="SOURCE_MASTER", reason="REASON_RECONCILIATION")


class Leaving(AgentCase):
    @mesos("SlaveTest.Shutdown")
    def test_an_agent_that_leaves_is_removed_at_once(self) -> None:
        master, agent, scheduler = self.cluster()
        offer = scheduler.offer()
        agent.stop(signal.SIGUSR1)
        self.assertEqual(scheduler.next("RESCIND"), {"offer_id": offer["id"]})
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": offer["agent_id"]})
        self.assertEqual([master.metric(f"master/slave_removals{end}") for end in ("", "/reason_unregistered", "/reason_unhealthy")],
                         [1, 1, 0])

    @mesos("SlaveRecoveryTest.ShutdownSlaveSIGUSR1")
    @also_v0
    def test_an_agent_that_leaves_ends_its_tasks(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        agent_id, pids = agent.registered(), run_with_pids(agent, scheduler)
        self.assertEqual(agent.stop(signal.SIGUSR1), 0)
        self.assert_has(scheduler.update("t"), **REMOVED)
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": agent_id})
        until(lambda: all(map(is_over, pids)))

    @mesos("SlaveRecoveryTest.ShutdownSlave")
    @also_v0
    def test_an_agent_that_has_left_comes_back_with_its_id(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        agent_id = agent.registered()
        self.running(scheduler).exit()
        scheduler.until("t", "TASK_FAILED")
        self.assert_offered(scheduler)
        agent.stop(signal.SIGUSR1)
        until(lambda: not offered(scheduler))
        self.assertEqual(restart(agent), agent_id)
        self.assert_offered(scheduler)

    @mesos("SlaveRecoveryTest.CleanupExecutor", "SlaveRecoveryTest.DISABLED_CleanupHTTPExecutor")
    @also_v0
    def test_a_cleanup_ends_the_tasks_and_the_master_reports_them_lost(self) -> None:
        _, agent, scheduler = self.cluster(*QUICK_LOSS, checkpoint=True)
        pids = run_with_pids(agent, scheduler)
        stop(agent)
        subprocess.run([*agent.command, "--recover", "cleanup"], stdout=subprocess.DEVNULL, timeout=60, check=True)
        until(lambda: all(map(is_over, pids)))
        self.assert_has(scheduler.update("t"), **REMOVED)

    @mesos("SlaveRecoveryTest.RegisterDisconnectedSlave")
    @also_v0
    def test_a_new_agent_at_the_same_address_replaces_the_old_one(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True)
        pids = run_with_pids(agent, scheduler)
        stop(agent)
        end_processes(pids)
        shutil.rmtree(agent.folder.name)
        agent.restart()
        self.assert_has(scheduler.update("t"), **REMOVED)
        self.assert_has(master.page("/metrics/snapshot"), **{f"master/{name}": count for name, count in {
            "tasks_lost": 1, "tasks_unreachable": 0, "slave_unreachable_scheduled": 0, "slave_unreachable_completed": 0,
            "slave_removals": 1, "slave_removals/reason_registered": 1}.items()})


class Masters(AgentCase):
    @mesos("SlaveTest.RegisteredAgentReregisterAfterFailover")
    def test_an_agent_keeps_its_id_if_the_master_has_restarted_too(self) -> None:
        master = self.master()
        agent = self.agent(master)
        agent_id = agent.registered()
        stop(agent)
        master.restart()
        self.assertEqual(restart(agent), agent_id)

    @mesos("SlaveTest.UnreachableAgentReregisterAfterFailover")
    def test_so_does_one_that_was_unreachable(self) -> None:
        master = self.master(*QUICK_LOSS)
        agent = self.agent(master)
        agent_id = agent.registered()
        stop(agent)
        until(lambda: master.metric("master/slaves_unreachable") == 1)
        master.restart()
        self.assertEqual(restart(agent), agent_id)
        self.assertEqual(master.metric("master/slaves_unreachable"), 0)

    @mesos("SlaveTest.RateLimitSlaveRemoval", "SlaveTest.CancelSlaveRemoval")
    def test_an_agent_that_is_back_before_the_rate_permits_its_removal_is_spared(self) -> None:
        master = self.master(*QUICK_LOSS, "--agent-removal-rate-limit", "1/1h")
        first, second = self.agent(master, relayed=True), self.agent(master, relayed=True)
        first_id, scheduler = first.registered(), self.scheduler(master)
        self.assert_offered(scheduler, {name: 2 * amount for name, amount in ALL.items()})
        first.cut_off()
        scheduler.next("RESCIND")
        self.assertEqual(scheduler.next("FAILURE"), {"agent_id": first_id})
        second.cut_off()
        until(lambda: master.metric("master/slave_unreachable_scheduled") == 2)
        self.assertEqual(scheduler.settled("FAILURE"), [])
        second.reconnect()
        until(lambda: master.metric("master/slave_unreachable_canceled") == 1)
        self.assertEqual(scheduler.settled("FAILURE"), [])


class Changes(AgentCase):
    @mesos("SlaveTest.ReconfigurationPolicy")
    def test_an_agent_can_come_back_with_more_resources_attributes_and_a_domain(self) -> None:
        master = self.master("--domain", "north/a")
        agent = self.agent(master, "--attributes", "os:debian")
        agent_id = agent.registered()
        self.assertEqual(restart(agent, "--resources", "cpus:8;mem:2048;disk:1024", "--attributes", "os:debian;version:8",
                                 "--domain", "north/a"), agent_id)
        offer = self.scheduler(master).offer()
        self.assertEqual(offer["domain"], {"fault_domain": {"region": {"name": "north"}, "zone": {"name": "a"}}})
        self.assertEqual(offer["attributes"], [{"name": "os", "type": "TEXT", "text": value("debian")}, scalar("version", 8)])
        self.assertEqual(amounts(offer["resources"]), {"cpus": 8, "mem": 2048, "disk": 1024})

    @mesos("SlaveRecoveryTest.AgentReconfigurationWithRunningTask")
    def test_a_task_keeps_its_share_when_the_agent_grows(self) -> None:
        master = self.master()
        agent, scheduler = self.agent(master, "--resources", "cpus:5;mem:0;disk:0;ports:[]"), self.scheduler(master, checkpoint=True)
        self.assert_offered(scheduler, {"cpus": 5})
        scheduler.run(resources=resources(3, 0))
        self.assert_offered(scheduler, {"cpus": 2})
        restart(agent, "--resources", "cpus:10;mem:512;disk:0;ports:[]")
        self.assert_offered(scheduler, {"cpus": 7, "mem": 512})
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")
        self.assert_offered(scheduler, {"cpus": 10, "mem": 512})

    @mesos("SlaveRecoveryTest.CheckpointedResources")
    def test_a_reservation_that_the_agent_has_missed_holds_after_its_restart(self) -> None:
        _, agent, scheduler = self.cluster(role="r")
        offer = scheduler.offer()
        reserved = [{**entry, "role": "r", "reservation": {}} for entry in offer["resources"]]
        with paused(agent):
            scheduler.accept(offer, {"type": "RESERVE", "reserve": {"resources": reserved}})
            scheduler.settled("UPDATE")
            agent.crash()
        until(lambda: not (agent.shown() or {}).get("active"))
        restart(agent)
        scheduler.subscribe()
        again = scheduler.offer()["resources"]
        self.assertEqual((amounts(again), {entry["role"] for entry in again}), (ALL, {"r"}))

    @mesos("SlaveCompatibilityTest.Disks")
    def test_an_agent_can_come_back_with_another_disk(self) -> None:
        master = self.master()
        agent = self.agent(master, "--resources", json.dumps(resources(**ALL)))
        agent_id = agent.registered()
        mount = scalar("disk", 100, disk={"source": {"type": "MOUNT", "mount": {"root": str(self.folder)}}})
        for _ in range(2):
            self.assertEqual(restart(agent, "--resources", json.dumps([*resources(**ALL), mount])), agent_id)
        self.assert_offered(self.scheduler(master), {**ALL, "disk": 1124})

    @mesos("SlaveCompatibilityTest.Equal", "SlaveCompatibilityTest.Additive", "SlaveCompatibilityTest.AdditiveWithReservations")
    @differs(ANY_CHANGE)
    def test_an_agent_can_come_back_with_any_change(self) -> None:
        master = self.master()
        small = ("--resources", "cpus:1;cpus:1;mem:64;disk:64;x(a):10;x(b):50;span:[1-2];kind:3", "--hostname", "one",
                 "--attributes", "os:old;rack:1;slots:[1-2];kind:text")
        large = ("--resources", "cpus:4;mem:64;disk:64;x(a):20;x(b):30;span:[1-3];kind:[1-2];names:{a,b}", "--hostname", "two",
                 "--attributes", "os:new;rack:2;slots:[1-3];kind:4;room:b")
        agent = self.agent(master, *small)
        agent_id, first = agent.registered(), agent.shown() or {}
        self.assertEqual(restart(agent, *large), agent_id)
        shown = agent.shown() or {}
        self.assert_has(shown, hostname="two", attributes={"os": "new", "rack": 2, "slots": "[1-3]", "kind": 4, "room": "b"})
        self.assert_has(shown["resources"], cpus=4, x=50, span="[1-3]", kind="[1-2]")
        stop(agent)
        agent.port = free_port()
        self.assertEqual(restart(agent, *small), agent_id)
        self.assert_has(agent.shown() or {}, **{key: first[key] for key in ("hostname", "attributes", "resources", "reserved_resources")})
        self.assertEqual(first["resources"]["cpus"], 2)


if __name__ == "__main__":
    unittest.main()
