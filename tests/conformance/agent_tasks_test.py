"""How an agent launches and kills tasks, drains, and passes on their updates."""

import contextlib
import json
import os
import pwd
import time
import unittest
import uuid

import v0_drivers
from agent_case import AGENT_ACL, AWARE, EARLY_STARTING, AgentCase, executors, for_groups, members, paused, restart, stop
from case import Agent, Master, until
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, amounts, default_executor, encoded, launch, launch_group, resources, span, task, value
from peers import Executor, Scheduler
from task_case import with_variables

IDLE_EXECUTOR = Difference("an executor whose tasks were all killed before it subscribed", "gets `SHUTDOWN` when it subscribes",
                           "is killed at once", Cause.BETTER, "its resources are free at once, and it has no work to save")
SAME_ID = Difference("a command reuses the id of a task that has just ended", "`TASK_LOST` while the old executor runs", "it runs",
                     Cause.BETTER, "an id is free as soon as the end of its task is acknowledged")
UNKNOWN_USER = Difference("a command of a user that the agent does not know", "`TASK_DROPPED`", "`TASK_FAILED`", Cause.MISSING)
DRAINED = Difference("`drain_config` of an agent", "is removed when the agent has drained", "stays until it is reactivated",
                     Cause.RELEASED, "it shows that the agent takes no tasks")
V0_AGAIN = Difference("a v0 executor reregisters although its agent has not restarted", "it is shut down", "it goes on", Cause.BETTER,
                      "the agent repeats its request, and a second answer costs no task")
SECOND_END = Difference("an executor reports a second end of a task, after the first was acknowledged", "the scheduler gets both",
                        "only the executor gets an acknowledgement", Cause.BETTER, "a task has one end, the same as in all pages")

STARTS = ["TASK_STARTING", "TASK_RUNNING"]


class Commands(AgentCase):
    def assert_finishes(self, scheduler: Scheduler, command: Json) -> None:
        scheduler.launch(command_info=command)
        for state in (*STARTS, "TASK_FINISHED"):
            self.assert_has(scheduler.update("t"), state=state, source="SOURCE_EXECUTOR")

    @mesos("SlaveTest.CommandTaskWithArguments")
    @also_v0
    def test_a_program_gets_its_arguments_without_a_shell(self) -> None:
        _, agent, scheduler = self.cluster()
        self.assert_finishes(scheduler, {"shell": False, "value": "/bin/echo", "arguments": ["echo", "$a", "b  c"]})
        self.assertEqual(agent.first_line("t"), "$a b  c")

    @mesos("SlaveTest.ROOT_RunTaskWithCommandInfoWithoutUser")
    @also_v0
    def test_a_command_without_a_user_has_that_of_its_framework(self) -> None:
        _, _, scheduler = self.cluster(user=pwd.getpwuid(os.getuid()).pw_name)
        self.assert_finishes(scheduler, value(f"test $(id -u) = {os.getuid()}"))

    @mesos("SlaveTest.ROOT_UNPRIVILEGED_USER_RunTaskWithCommandInfoWithUser")
    @unittest.skipUnless(os.getuid() == 0, "needs root")
    @also_v0
    def test_a_command_can_have_a_user_of_its_own(self) -> None:
        _, agent, scheduler = self.cluster()
        os.chmod(agent.folder.name, 0o755)
        self.assert_finishes(scheduler, {**value(f"test $(id -u) = {pwd.getpwnam('nobody').pw_uid}"), "user": "nobody"})

    @mesos("SlaveTest.ROOT_RunTaskWithCommandInfoWithInvalidUser")
    @differs(EARLY_STARTING, UNKNOWN_USER)
    def test_a_command_of_an_unknown_user_fails(self) -> None:
        _, _, scheduler = self.cluster(capabilities=AWARE)
        scheduler.launch(command_info={**value("true"), "user": "no-such-user"})
        self.assert_has(scheduler.update("t"), state="TASK_STARTING")
        status = scheduler.update("t")
        self.assert_differs(UNKNOWN_USER, status["state"], mesos="TASK_DROPPED", meseta="TASK_FAILED")
        self.assert_has(status, source="SOURCE_AGENT")
        self.assertIn("no-such-user", status["message"])

    @mesos("SlaveTest.ExecutorEnvironmentVariables")
    def test_the_agent_gives_default_variables_to_all_tasks(self) -> None:
        defaults = {"PATH": "/bin:/usr/bin", "A": "agent", "B": "agent", "MESOS_TASK_ID": "other"}
        master = self.master()
        self.agent(master, "--executor_environment_variables", json.dumps(defaults))
        check = 'test "$PATH $A $B $MESOS_TASK_ID" = "/bin:/usr/bin agent task t"'
        self.assert_finishes(self.scheduler(master), with_variables(check, B="task"))

    @mesos("SlaveTest.CommandTaskWithKillPolicy")
    def test_a_command_that_ends_at_once_does_not_use_its_grace_period(self) -> None:
        _, _, scheduler = self.cluster()
        scheduler.launch(kill_policy={"grace_period": span(3600)})
        self.assertEqual([scheduler.update("t")["state"] for _ in STARTS], STARTS)
        scheduler.kill()
        self.assert_has(scheduler.update("t"), state="TASK_KILLED", source="SOURCE_EXECUTOR")

    @mesos("SlaveTest.DuplicateTaskIdCommandExecutor")
    @differs(SAME_ID)
    def test_the_id_of_a_command_is_free_when_its_end_is_acknowledged(self) -> None:
        _, _, scheduler = self.cluster()
        for command in ("true", "exit 0"):
            self.assert_finishes(scheduler, value(command))

    @mesos("SlaveTest.KillMultiplePendingTasks")
    @differs(EARLY_STARTING)
    def test_commands_that_are_killed_before_their_launch_never_start(self) -> None:
        _, _, scheduler = self.cluster()
        offer, (command, _) = scheduler.offer(), self.slow_command()
        scheduler.accept(offer, launch(*(task(offer, name, command_info=command) for name in "ab")))
        for name in "ab":
            scheduler.kill(name)
        self.assertEqual([scheduler.update(name)["state"] for name in "aabb"], ["TASK_STARTING", "TASK_KILLED"] * 2)


class Executors(AgentCase):
    def impatient(self, timeout: str = "1s") -> Scheduler:
        """The default is enough for its process to start."""
        master = self.master()
        self.agent(master, "--executor-registration-timeout", timeout)
        return self.scheduler(master)

    def test_one_gets_each_kill_with_the_policy_that_the_scheduler_has_sent(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        for policy in ({}, {"kill_policy": {"grace_period": span(7)}}, {}):
            scheduler.kill(**policy)
            self.assertEqual(set(executor.next("KILL")), {"task_id", *policy})

    @mesos("SlaveTest.ShutdownUnregisteredExecutor")
    @also_v0
    def test_one_that_does_not_subscribe_in_time_fails_its_task(self) -> None:
        scheduler = self.impatient()
        scheduler.launch(executor=self.executor().info)
        self.assert_has(scheduler.update("t"), state="TASK_FAILED", source="SOURCE_AGENT", reason="REASON_EXECUTOR_REGISTRATION_TIMEOUT")

    @mesos("SlaveTest.ExecutorTimeoutCausedBySlowFetch")
    def test_one_whose_files_come_too_late_has_failed_to_launch(self) -> None:
        scheduler = self.impatient("50ms")
        scheduler.launch(executor=self.executor(command=self.slow_command()[0]).info)
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))
        self.assert_has(scheduler.update("t"), state="TASK_FAILED", source="SOURCE_AGENT", reason="REASON_CONTAINER_LAUNCH_FAILED")

    @mesos("SlaveTest.RemoveUnregisteredTerminatedExecutor")
    @also_v0
    def test_one_that_ends_before_it_subscribes_fails_its_task(self) -> None:
        _, _, scheduler = self.cluster()
        scheduler.launch(executor=self.executor(command=value("exit 1")).info)
        self.assert_has(scheduler.update("t"), state="TASK_FAILED", source="SOURCE_AGENT", reason="REASON_EXECUTOR_TERMINATED")
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SlaveTest.KillTaskBetweenRunTaskParts", "SlaveTest.RemoveExecutorUponFailedLaunch")
    @also_v0
    def test_one_is_forgotten_if_a_kill_follows_its_launch_at_once(self) -> None:
        master, agent, scheduler = self.cluster()
        with paused(agent):
            scheduler.launch(executor=self.executor().info)
            scheduler.kill()
            scheduler.settled("UPDATE")
        self.assert_has(scheduler.update("t"), state="TASK_KILLED")
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))
        self.assertEqual(master.call("GET_EXECUTORS").get("executors", []), [])

    @mesos("SlaveTest.KillQueuedTaskDuringExecutorRegistration")
    @differs(IDLE_EXECUTOR)
    def test_one_ends_if_its_task_is_killed_before_it_subscribes(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.started()
        scheduler.kill()
        self.assert_has(scheduler.update("t"), state="TASK_KILLED", reason="REASON_TASK_KILLED_DURING_LAUNCH")
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SlaveTest.RemoveExecutorUponFailedTaskAuthorization")
    @differs(AGENT_ACL)
    def test_one_starts_although_the_agent_does_not_permit_its_user(self) -> None:
        master = self.master()
        self.agent(master, "--acls", self.file({"run_tasks": [{"principals": {"type": "ANY"}, "users": {"type": "NONE"}}]}))
        scheduler = self.scheduler(master)
        scheduler.launch(executor=self.executor(command=value("true")).info)
        self.assert_has(scheduler.update("t"), state="TASK_FAILED", reason="REASON_EXECUTOR_TERMINATED")
        until(lambda: not master.call("GET_EXECUTORS").get("executors"))

    @mesos("SlaveTest.ExecutorShutdownGracePeriod")
    def test_its_own_grace_period_counts_instead_of_the_agents(self) -> None:
        master = self.master()
        agent_id = self.agent(master, "--executor-shutdown-grace-period", "1ms").registered()
        scheduler, executor = self.scheduler(master), self.executor(shutdown_grace_period=span(0.15))
        scheduler.launch(executor=executor.info)
        executor.subscribe()
        self.assertEqual(int(executor.next("LAUNCH")["task"]["executor"]["shutdown_grace_period"]["nanoseconds"]), 150_000_000)
        executor.update("t", "TASK_RUNNING")
        scheduler.until("t", "TASK_RUNNING")
        begun = time.monotonic()
        scheduler.call("SHUTDOWN", executor_id=value("e"), agent_id=agent_id)
        self.assert_has(scheduler.update("t"), state="TASK_FAILED", reason="REASON_EXECUTOR_TERMINATED")
        self.assertGreater(time.monotonic() - begun, 0.1)
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SlaveTest.HTTPScheduler", "SlaveTest.HTTPSchedulerSlaveRestart")
    def test_its_messages_reach_the_scheduler_also_after_a_restart_of_the_agent(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        executor = self.running(scheduler)
        executor.post("MESSAGE", message={"data": encoded(b"before")})
        self.assert_has(scheduler.next("MESSAGE"), executor_id=value("e"), data=encoded(b"before"))
        stop(agent)
        agent.restart("--executor-reregistration-timeout", "1h")
        executor.subscribe()
        agent.registered()
        until(lambda: agent.metric("slave/registered"))
        executor.post("MESSAGE", message={"data": encoded(b"after")})
        self.assert_has(scheduler.next("MESSAGE"), executor_id=value("e"), data=encoded(b"after"))

    def reregistered_unasked(self) -> v0_drivers.Executor:
        """A driver whose task has finished afterwards."""
        master = self.master()
        self.agent(master, "--v0-api", "true")
        scheduler, executor = self.scheduler(master, checkpoint=True), self.executor()
        scheduler.launch(executor={**executor.info, "command": value("export PID=$$; " + executor.info["command"]["value"])})
        driver = self.enterContext(contextlib.closing(v0_drivers.Executor("1.11", executor.started())))
        driver.register()
        driver.next("RunTask")
        driver.report("t", "TASK_RUNNING")
        self.assert_has(scheduler.update("t"), state="TASK_RUNNING")
        driver.send(driver.agent, "ReregisterExecutor", **driver.ids)
        last = driver.report("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        until(lambda: last not in driver.updates)
        return driver

    @mesos("SlaveTest.ShutdownV0ExecutorIfItReregistersWithoutReconnect")
    @differs(V0_AGAIN)
    def test_a_driver_that_reregisters_unasked_is_not_shut_down(self) -> None:
        self.assertFalse(self.reregistered_unasked().has("ShutdownExecutor"))

    @mesos("SlaveTest.IgnoreV0ExecutorIfItReregistersWithoutReconnect")
    def test_a_driver_that_reregisters_unasked_gets_no_answer(self) -> None:
        driver = self.reregistered_unasked()
        self.assertEqual([name for name in ("ExecutorReregistered", "ShutdownExecutor") if driver.has(name)], [])


class Groups(AgentCase):
    @mesos("SlaveTest.RunTaskGroup")
    def test_a_custom_executor_gets_a_group_in_one_event(self) -> None:
        _, _, scheduler = self.cluster()
        offer, executor = scheduler.offer(), self.executor()
        scheduler.accept(offer, launch_group(for_groups(executor, scheduler), *members(offer, "a", "b")))
        executor.subscribe()
        self.assertCountEqual([one["task_id"]["value"] for one in executor.next("LAUNCH_GROUP")["task_group"]["tasks"]], "ab")
        self.assertEqual(executor.stream.waiting("LAUNCH"), [])

    @mesos("SlaveTest.KillTaskGroupBetweenRunTaskParts")
    def test_a_kill_that_follows_the_launch_at_once_ends_the_whole_group(self) -> None:
        _, agent, scheduler = self.cluster()
        offer = scheduler.offer()
        with paused(agent):
            scheduler.accept(offer, launch_group(for_groups(self.executor(), scheduler), *members(offer, "a", "b")))
            scheduler.kill("a")
            scheduler.settled("UPDATE")
        self.assertEqual([scheduler.update(name)["state"] for name in "ab"], ["TASK_KILLED"] * 2)

    @mesos("SlaveTest.KillTaskUnregisteredHTTPExecutor")
    @differs(IDLE_EXECUTOR)
    def test_an_executor_ends_if_its_group_is_killed_before_it_subscribes(self) -> None:
        _, _, scheduler = self.cluster()
        offer, executor = scheduler.offer(), self.executor()
        scheduler.accept(offer, launch_group(for_groups(executor, scheduler), *members(offer, "a", "b")))
        executor.started()
        scheduler.kill("a")
        self.assertEqual([scheduler.update(name)["state"] for name in "ab"], ["TASK_KILLED"] * 2)
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SlaveTest.KillQueuedTaskGroup")
    def test_an_executor_gets_only_what_was_not_killed_before_it_subscribed(self) -> None:
        _, _, scheduler = self.cluster()
        offer, executor = scheduler.offer(), self.executor()
        info = for_groups(executor, scheduler)
        scheduler.accept(offer, launch(task(offer, executor=info)), launch_group(info, *members(offer, "a", "b")))
        executor.started()
        scheduler.kill("a")
        self.assertEqual([scheduler.update(name)["state"] for name in "ab"], ["TASK_KILLED"] * 2)
        executor.subscribe()
        self.assert_has(executor.next("LAUNCH")["task"], task_id=value("t"))
        executor.update("t", "TASK_RUNNING")
        executor.next("ACKNOWLEDGED")
        self.assertEqual(executor.stream.waiting("LAUNCH_GROUP"), [])

    @mesos("SlaveTest.RunTaskGroupGenerateSecretAfterShutdown")
    def test_a_group_fails_if_its_executor_is_shut_down_during_the_launch(self) -> None:
        _, agent, scheduler = self.cluster()
        offer = scheduler.offer()
        with paused(agent):
            scheduler.accept(offer, launch_group(for_groups(self.executor(), scheduler), *members(offer, "a", "b")))
            scheduler.call("SHUTDOWN", executor_id=value("e"), agent_id=offer["agent_id"])
            scheduler.settled("UPDATE")
        self.assertEqual([scheduler.update(name)["state"] for name in "ab"], ["TASK_FAILED"] * 2)
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))

    @mesos("SlaveTest.DefaultExecutorResources")
    def test_a_default_executor_has_its_own_resources_and_those_of_its_tasks(self) -> None:
        _, agent, scheduler = self.cluster()
        offer = scheduler.offer()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id, resources=resources(disk=32)), *members(offer, "t")))
        scheduler.until("t", "TASK_RUNNING")
        self.assert_has(executors(agent)[0]["resources"], **amounts(resources(disk=32) * 2))


class Draining(AgentCase):
    @mesos("SlaveTest.DrainAgentKillsRunningTask")
    @differs(DRAINED)
    def test_an_agent_drains_until_it_is_reactivated(self) -> None:
        master, agent, scheduler = self.cluster()
        scheduler.launch()
        self.assertEqual([scheduler.update("t")["state"] for _ in STARTS], STARTS)
        scheduler.acknowledges = False
        master.call("DRAIN_AGENT", agent_id=agent.registered(), max_grace_period={"seconds": 0})
        status = scheduler.update("t")
        self.assert_has(status, state="TASK_KILLED", reason="REASON_AGENT_DRAINING")
        for shown in (agent.call("GET_AGENT"), agent.page("/state")):
            self.assertIn("drain_config", shown)
            self.assertEqual(int(shown["drain_config"]["max_grace_period"]["nanoseconds"]), 0)
        scheduler.acknowledge(status)
        until(lambda: master.page("/slaves")["slaves"][0]["drain_info"]["state"] == "DRAINED")
        self.assertIn("drain_config", agent.call("GET_AGENT"))
        master.call("REACTIVATE_AGENT", agent_id=status["agent_id"])
        until(lambda: "drain_config" not in agent.call("GET_AGENT"))

    def drain_a_waiting_task(self, master: Master, agent: Agent, scheduler: Scheduler) -> Json:
        executor = self.executor()
        scheduler.launch(executor=executor.info)
        executor.started()
        master.call("DRAIN_AGENT", agent_id=agent.registered(), max_grace_period={"seconds": 0}, mark_gone=True)
        return scheduler.update("t")

    @mesos("SlaveTest.DrainAgentKillsPendingTask")
    def test_a_task_that_waits_is_killed(self) -> None:
        self.assert_has(self.drain_a_waiting_task(*self.cluster()), state="TASK_KILLED", reason="REASON_AGENT_DRAINING")

    @mesos("SlaveTest.DrainAgentKillsQueuedTask")
    def test_a_partition_aware_framework_learns_that_the_agent_goes_for_good(self) -> None:
        status = self.drain_a_waiting_task(*self.cluster(capabilities=AWARE))
        self.assert_has(status, state="TASK_GONE_BY_OPERATOR", reason="REASON_AGENT_DRAINING")

    @mesos("SlaveTest.CheckpointedDrainInfo")
    def test_an_agent_goes_on_draining_after_a_restart(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True)
        executor = self.running(scheduler)
        master.call("DRAIN_AGENT", agent_id=agent.registered(), max_grace_period={"seconds": 3600})
        executor.next("KILL")
        stop(agent)
        agent.restart("--executor-reregistration-timeout", "1h")
        executor.subscribe()
        self.assert_has(executor.next("KILL"), task_id=value("t"))
        executor.update("t", "TASK_KILLED")
        self.assert_has(scheduler.until("t", "TASK_KILLED"), reason="REASON_AGENT_DRAINING")


class Updates(AgentCase):
    """An agent repeats an update after 10 s, or when it registers again. These cases do not wait."""

    def unacknowledged(self, state: str) -> tuple[Agent, Scheduler, Executor, Json]:
        _, agent, scheduler = self.cluster(relayed=True, checkpoint=True)
        scheduler.acknowledges = False
        executor = self.launched(scheduler)
        sent = executor.update("t", state)
        executor.next("ACKNOWLEDGED")
        self.assert_has(scheduler.update("t"), state=state)
        return agent, scheduler, executor, sent

    def repeated(self, agent: Agent, scheduler: Scheduler) -> Json:
        agent.cut_off()
        agent.reconnect()
        return scheduler.update("t")

    @mesos("SlaveTest.DuplicateTerminalUpdateBeforeAck")
    @also_v0
    def test_a_second_end_does_not_replace_one_that_is_not_acknowledged(self) -> None:
        agent, scheduler, executor, _ = self.unacknowledged("TASK_FINISHED")
        executor.update("t", "TASK_KILLED")
        self.assert_has(self.repeated(agent, scheduler), state="TASK_FINISHED")

    @mesos("TaskStatusUpdateManagerTest.DuplicateUpdateBeforeAck")
    @also_v0
    def test_an_update_that_the_executor_repeats_counts_once(self) -> None:
        agent, scheduler, executor, sent = self.unacknowledged("TASK_RUNNING")
        executor.update("t", "TASK_RUNNING", uuid=sent["uuid"])
        executor.next("ACKNOWLEDGED")
        self.assert_has(status := self.repeated(agent, scheduler), state="TASK_RUNNING")
        scheduler.acknowledge(status)
        executor.update("t", "TASK_FINISHED")
        self.assert_has(scheduler.next("UPDATE", lambda one: one["status"]["uuid"] != status["uuid"])["status"], state="TASK_FINISHED")

    @mesos("TaskStatusUpdateManagerTest.IgnoreUnexpectedStatusUpdateAck")
    @also_v0
    def test_an_acknowledgement_of_an_unknown_update_is_ignored(self) -> None:
        agent, scheduler, executor, _ = self.unacknowledged("TASK_RUNNING")
        scheduler.acknowledge({"agent_id": agent.registered(), "task_id": value("t"), "uuid": encoded(uuid.uuid4().bytes)})
        scheduler.call("MESSAGE", agent_id=agent.registered(), executor_id=value("e"), data=encoded(b"after it"))
        executor.next("MESSAGE")
        self.assert_has(self.repeated(agent, scheduler), state="TASK_RUNNING")

    @mesos("TaskStatusUpdateManagerTest.IgnoreDuplicateStatusUpdateAck")
    @also_v0
    def test_a_second_acknowledgement_does_not_count_for_the_next_update(self) -> None:
        agent, scheduler, executor, _ = self.unacknowledged("TASK_RUNNING")
        self.assert_has(running := self.repeated(agent, scheduler), state="TASK_RUNNING")
        scheduler.acknowledge(running)
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        scheduler.acknowledge(running)
        scheduler.call("MESSAGE", agent_id=agent.registered(), executor_id=value("e"), data=encoded(b"after it"))
        executor.next("MESSAGE")
        self.assert_has(self.repeated(agent, scheduler), state="TASK_FINISHED")

    def overtaken(self) -> tuple[Json, Json]:
        """The repeated TASK_RUNNING of a task that has finished since, and that task as the master shows it."""
        agent, scheduler, executor, _ = self.unacknowledged("TASK_RUNNING")
        executor.update("t", "TASK_FINISHED")
        executor.next("ACKNOWLEDGED")
        return self.repeated(agent, scheduler), agent.master.call("GET_TASKS")["tasks"][0]

    @mesos("TaskStatusUpdateManagerTest.LatestTaskState")
    @also_v0
    def test_the_master_learns_the_latest_state_with_an_older_update(self) -> None:
        self.assertEqual([one["state"] for one in self.overtaken()], ["TASK_RUNNING", "TASK_FINISHED"])

    @mesos("SlaveTest.ReregisterWithStatusUpdateTaskState")
    def test_the_master_shows_which_update_is_not_acknowledged(self) -> None:
        status, shown = self.overtaken()
        self.assert_has(shown, state="TASK_FINISHED", status_update_state="TASK_RUNNING", status_update_uuid=status["uuid"])

    @mesos("TaskStatusUpdateManagerTest.DuplicateTerminalUpdateAfterAck", "TaskStatusUpdateManagerTest.DuplicatedTerminalStatusUpdate")
    @differs(SECOND_END)
    @also_v0
    def test_a_second_end_after_the_acknowledgement_changes_nothing(self) -> None:
        master, _, scheduler = self.cluster(checkpoint=True)
        executor = self.launched(scheduler)
        executor.update("t", "TASK_FINISHED")
        self.assert_has(scheduler.update("t"), state="TASK_FINISHED")
        sent = executor.update("t", "TASK_KILLED")
        executor.next("ACKNOWLEDGED", lambda content: content["uuid"] == sent["uuid"])
        executor.post("MESSAGE", message={"data": encoded(b"after it")})
        scheduler.next("MESSAGE")
        self.assertNotIn("TASK_KILLED", [one["status"]["state"] for one in scheduler.settled("UPDATE")])
        self.assertEqual([one["state"] for one in master.page("/tasks")["tasks"]], ["TASK_FINISHED"])

    @mesos("SlaveTest.RetryOperationStatusUpdateAfterRecovery")
    def test_the_result_of_an_operation_is_repeated_after_a_restart(self) -> None:
        master, agent, scheduler = self.cluster(role="r")
        offer = scheduler.offer()
        reserved = {"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}, "role": "r", "reservation": {}}
        scheduler.accept(offer, {"type": "RESERVE", "id": value("o"), "reserve": {"resources": [reserved]}})
        self.assert_has(scheduler.next("UPDATE_OPERATION_STATUS")["status"], operation_id=value("o"), state="OPERATION_FINISHED")
        finished = master.page("/metrics/snapshot").get("master/operations/finished")
        restart(agent)
        status = scheduler.next("UPDATE_OPERATION_STATUS")["status"]
        self.assert_has(status, operation_id=value("o"), state="OPERATION_FINISHED")
        scheduler.call("ACKNOWLEDGE_OPERATION_STATUS", agent_id=offer["agent_id"], operation_id=value("o"), uuid=status["uuid"]["value"])
        until(lambda: not agent.call("GET_OPERATIONS").get("operations"))
        self.assertEqual(finished, 1)


if __name__ == "__main__":
    unittest.main()
