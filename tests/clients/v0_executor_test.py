#!/usr/bin/env python3
"""Tests the agent with the bytes that the executor drivers of libmesos 0.20, 0.21, 0.28 and 1.11 send and accept."""

import os
import select
import signal
import sys
import unittest
from unittest import mock

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started
from libprocess import EXITED
from master_client import MasterClient
from v0_case import CALLS, MASTER, SMALL, V0Case, capabilities, executor_info, only, task
from v0_drivers import ALIVE, Executor
from waiting import PATIENCE, wait_until

DURATION = r"^[\d.]+(ns|us|ms|secs|mins|hrs|days|weeks)$"


class ExecutorCase(V0Case):
    def assert_ends(self, executor: Executor) -> None:
        self.assertTrue(select.select([executor.process], [], [], PATIENCE)[0])


class Environment(ExecutorCase):
    @only("1.11")
    def test_it_has_all_without_which_a_driver_exits(self) -> None:
        driver, info = self.registered(), executor_info()
        variables = self.launched(driver, info).variables
        self.assert_has(variables, MESOS_SLAVE_PID=f"slave(1)@127.0.0.1:{self.agent.port}", MESOS_SLAVE_ID=self.agent.page("/state")["id"],
                        MESOS_FRAMEWORK_ID=driver.id, MESOS_EXECUTOR_ID=info["executor_id"], MESOS_CHECKPOINT="0", LIBPROCESS_PORT="0")
        self.assertTrue(os.path.isfile(os.path.join(variables["MESOS_DIRECTORY"], "stdout")))
        self.assertRegex(variables["MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD"], DURATION)

    @only("1.11")
    def test_checkpointing_turns_recovery_on(self) -> None:
        variables = self.launched(self.registered(checkpoint=True)).variables
        self.assertEqual(variables["MESOS_CHECKPOINT"], "1")
        self.assertRegex(variables["MESOS_RECOVERY_TIMEOUT"], DURATION)

    @only("1.11")
    def test_it_has_the_agents_address_and_library(self) -> None:
        library = os.path.abspath(__file__)
        with mock.patch.dict(os.environ, LIBPROCESS_IP="127.0.0.1"):
            self.own_cluster("--java-library", library)
        self.assert_has(self.launched(self.registered()).variables, LIBPROCESS_IP="127.0.0.1", MESOS_NATIVE_JAVA_LIBRARY=library)

    @only("0.21")
    def test_the_agent_is_not_in_the_process_group_of_the_driver(self) -> None:
        """It kills its group when it shuts down."""
        self.assertNotEqual(os.getpgid(int(self.launched(self.registered()).variables["PID"])), os.getpgid(self.agent.process.pid))


class Messages(ExecutorCase):
    def test_the_registration_is_answered_before_the_task(self) -> None:
        driver, info = self.registered(), executor_info(data=b"\0\xff", name="worker")
        executor = self.launched(driver, info, data=b"\xfe\0")
        executor.register()
        answer, run = executor.next(), executor.next()
        self.assert_has(answer, framework_id=driver.id, slave_id=executor.agent_id)
        self.assert_has(answer["executor_info"], data=b"\0\xff", name="worker", **executor.ids)
        self.assert_has(answer["slave_info"], id=executor.agent_id, port=self.agent.port)
        for framework in (answer["framework_info"], run["framework"]):
            self.assert_has(framework, id=driver.id, name="example", user=driver.info["user"])
        self.assertEqual((run["framework_id"], "pid" in run), (driver.id, True))
        self.assert_has(run["task"], task_id="t", slave_id=executor.agent_id, data=b"\xfe\0")

    def test_an_update_is_acknowledged_and_completed(self) -> None:
        driver = self.registered("1.11")
        executor = self.working(driver)
        key = executor.report("t", "TASK_FINISHED", data=b"\0result", message="done")
        self.assertEqual(executor.next("StatusUpdateAcknowledgement"),
                         {"slave_id": executor.agent_id, "framework_id": driver.id, "task_id": "t", "uuid": key})
        status = driver.status("t", "TASK_FINISHED")
        self.assert_has(status, executor_id=executor.ids["executor_id"], data=b"\0result", message="done")
        self.assertEqual((status["source"], len(status["uuid"])), ("SOURCE_EXECUTOR", 16))

    def test_an_update_for_another_agent_is_dropped(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        with mock.patch.object(executor, "agent_id", "another"):
            executor.report("t", "TASK_FAILED")
        key = executor.report("t", "TASK_FINISHED")
        self.assertEqual(executor.next("StatusUpdateAcknowledgement")["uuid"], key)
        driver.status("t", "TASK_FINISHED")

    def test_it_gets_a_second_task_and_a_kill(self) -> None:
        driver, info = self.registered(), executor_info()
        executor = self.working(driver, info)
        driver.launch(driver.offer(), task("second", executor=info))
        self.assertEqual(executor.next("RunTask")["task"]["task_id"], "second")
        driver.kill("t")
        self.assert_has(executor.next("KillTask"), framework_id=driver.id, task_id="t")
        executor.report("t", "TASK_KILLED")
        driver.status("t", "TASK_KILLED")
        self.assertEqual((executor.answers, executor.has(EXITED)), (b"", False))

    @only("1.11")
    def test_a_kill_keeps_its_policy(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        policy = {"grace_period": {"nanoseconds": 7 * 10**9}}
        driver.classic("KillTask", task_id="t", kill_policy=policy)
        self.assert_has(executor.next("KillTask"), kill_policy=policy)

    def test_it_can_parse_what_a_newer_framework_has(self) -> None:
        driver = self.registered("1.11", roles=["web"], capabilities=capabilities("MULTI_ROLE", "PARTITION_AWARE", "REGION_AWARE"))
        info = executor_info(container={"type": "MESOS"})
        info["command"]["environment"] = {"variables": [{"name": "KEY", "type": 2, "secret": {"type": 2, "value": {"value": "hidden"}}}]}
        self.working(driver, info)

    def test_an_older_scheduler_can_parse_the_states_of_a_newer_executor(self) -> None:
        driver = self.registered()
        with mock.patch.object(self, "version", "1.11"):
            executor = self.working(driver)
        executor.report("t", "TASK_KILLING")
        executor.report("t", "TASK_GONE")
        self.assertIn(driver.update("t")["update"]["status"]["state"], ("TASK_LOST", "TASK_GONE"))

    def test_it_talks_with_a_v1_framework(self) -> None:
        framework, info = self.master.framework(), executor_info()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        whom = {"agent_id": offer["agent_id"], "executor_id": {"value": info["executor_id"]}}
        one = task("t", task_id={"value": "t"}, agent_id=offer["agent_id"], executor={**info, "executor_id": whom["executor_id"]})
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH", "launch": {"task_infos": [one]}}]})
        executor = self.executor_of(info["executor_id"])
        executor.register()
        executor.next("RunTask")
        framework.call("MESSAGE", message={**whom, "data": "cGluZw=="})
        executor.tell(executor.next("FrameworkToExecutor")["data"])
        self.assertEqual(framework.next("MESSAGE")["message"], {**whom, "data": "cGluZw=="})

    @only("1.11")
    def test_a_group_ends_as_the_driver_cannot_take_it(self) -> None:
        driver, info = self.registered(), executor_info(type="CUSTOM")
        offer = driver.offer()
        group = {"task_infos": [task("t", slave_id=offer["slave_id"])]}
        info.update(framework_id=driver.id, resources=[*SMALL, {**SMALL[1], "name": "disk"}])
        driver.accept(offer, {"type": "LAUNCH_GROUP", "launch_group": {"executor": info, "task_group": group}})
        self.executor_of(info["executor_id"]).register()
        self.assertIn("group", driver.update("t")["update"]["status"]["message"])

    def test_it_outlives_the_agents_link_but_not_its_container(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        executor.break_incoming()
        executor.reconnect()
        driver.kill("t")
        self.assertEqual(executor.receive("KillTask", "ShutdownExecutor").name, "KillTask")
        executor.exit()
        self.assert_has(driver.update("t")["update"]["status"], reason="REASON_EXECUTOR_TERMINATED")

    def test_its_idle_link_stays_when_the_agent_has_too_many_connections(self) -> None:
        self.own_cluster("--max-connections", "4")
        driver = self.registered()
        executor = self.working(driver)
        for _ in range(8):
            connection = started(self, MasterClient(self.agent).connect())
            connection.request("GET", "/health")
            connection.getresponse().read()
        executor.report("t", "TASK_FINISHED")
        self.assertEqual(executor.receive("StatusUpdateAcknowledgement", EXITED).name, "StatusUpdateAcknowledgement")

    def test_the_last_update_counts_if_the_executor_exits_at_once(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        executor.report("t", "TASK_FINISHED")
        executor.break_incoming()
        executor.unlink(executor.agent)
        executor.exit()
        driver.status("t", "TASK_FINISHED")

    def test_each_agent_of_a_local_cluster_has_its_own_pid(self) -> None:
        self.master = self.agent = started(self, Cluster(*MASTER, "--agents", "2"))
        driver = self.registered()
        offers: list[dict] = []
        while len(offers) < 2:
            offers += driver.next("ResourceOffers")["offers"]
        for offer in offers:
            driver.launch(offer, task(offer["id"], executor=(info := executor_info())))
            executor = self.executor_of(info["executor_id"])
            executor.register()
            answer = executor.receive()
            self.assertEqual((answer.sender, answer.content["slave_id"]), (executor.agent, offer["slave_id"]))


class Shutdown(ExecutorCase):
    def test_an_unknown_executor_and_a_second_driver_are_shut_down(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        for changed in ({"MESOS_EXECUTOR_ID": "unknown"}, {"MESOS_FRAMEWORK_ID": "unknown"}, {}):
            other = started(self, Executor(self.version, {**executor.variables, **changed}))
            other.register()
            self.assertEqual(other.receive().name, "ShutdownExecutor")
        executor.report("t", "TASK_FINISHED")
        driver.status("t", "TASK_FINISHED")
        self.assertFalse(executor.has("ShutdownExecutor"))

    def test_a_terminating_executor_is_shut_down_when_it_registers(self) -> None:
        driver = self.registered()
        executor = self.launched(driver)
        driver.kill("t")
        driver.status("t", "TASK_KILLED")
        executor.register()
        executor.next("ShutdownExecutor")
        self.assertFalse(executor.has("RunTask"))

    def test_a_teardown_shuts_it_down_and_kills_it_after_the_grace_period(self) -> None:
        self.own_cluster("--executor-shutdown-grace-period", "100ms")
        driver = self.registered()
        executor = self.working(driver)
        driver.teardown()
        self.assertEqual(executor.next("ShutdownExecutor"), executor.ids if self.version in CALLS else {})
        self.assert_ends(executor)


class Restart(ExecutorCase):
    def test_the_agent_reconnects_each_time(self) -> None:
        driver = self.registered(checkpoint=True)
        executor = self.working(driver)
        for how in (signal.SIGKILL, signal.SIGTERM):
            self.agent.stop(how)
            executor.receive(EXITED)
            self.agent.start()
            self.assertEqual(executor.reconnect(), {"slave_id": executor.agent_id})
            answer = executor.next("ExecutorReregistered")
            self.assertEqual((answer["slave_id"], answer["slave_info"]["id"]), (executor.agent_id,) * 2)
        wait_until(lambda: self.master.page("/slaves")["slaves"][0]["active"])
        driver.kill("t")
        executor.next("KillTask")
        executor.report("t", "TASK_KILLED")
        driver.status("t", "TASK_KILLED")
        self.assertEqual([name for name in ("RunTask", "ShutdownExecutor", EXITED) if executor.has(name)], [])

    def test_updates_of_the_time_without_an_agent_arrive_and_are_acknowledged(self) -> None:
        driver = self.registered(checkpoint=True)
        executor = self.working(driver)
        self.agent.stop(signal.SIGKILL)
        executor.receive(EXITED)
        executor.report("t", "TASK_RUNNING", data=b"half")
        executor.report("t", "TASK_FINISHED", data=b"all")
        self.agent.start()
        executor.reconnect()
        self.assertEqual(wait_until(lambda: driver.update("t", *ALIVE)["update"]["status"].get("data")), b"half")
        self.assert_has(driver.status("t", "TASK_FINISHED"), data=b"all", source="SOURCE_EXECUTOR")
        wait_until(lambda: not executor.updates)

    def test_an_update_whose_acknowledgement_was_lost_is_acknowledged_again(self) -> None:
        driver = self.registered(checkpoint=True)
        executor = self.working(driver)
        with executor.changed:
            executor.report("t", "TASK_RUNNING")
            sent = dict(executor.updates)
        executor.next("StatusUpdateAcknowledgement")
        executor.updates = sent
        self.restart(self.agent)
        executor.reconnect()
        wait_until(lambda: not executor.updates)

    def test_a_staging_task_stays_if_the_executor_lists_it_and_is_lost_if_not(self) -> None:
        is_aware = self.version == "1.11"
        aware: dict = {"capabilities": capabilities("PARTITION_AWARE")} if is_aware else {}
        driver, info = self.registered(checkpoint=True, **aware), executor_info()
        executor = self.working(driver, info)
        driver.launch(driver.offer(), task("listed", executor=info), task("missed", executor=info))
        wait_until(lambda: len(executor.tasks) == 2)
        del executor.tasks["missed"]
        self.restart(self.agent)
        executor.reconnect()
        self.assert_has(driver.status("missed", "TASK_DROPPED" if is_aware else "TASK_LOST"), reason="REASON_SLAVE_RESTARTED")
        executor.report("listed", "TASK_FINISHED")
        driver.status("listed", "TASK_FINISHED")

    def test_an_executor_that_does_not_answer_is_killed(self) -> None:
        self.own_cluster("--executor-reregistration-timeout", "100ms")
        driver = self.registered(checkpoint=True)
        executor = self.working(driver)
        self.restart(self.agent)
        driver.status("t", "TASK_LOST")
        self.assert_ends(executor)

    def test_without_checkpointing_the_link_ends_and_the_task_is_lost(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        self.restart(self.agent)
        executor.receive(EXITED)
        driver.status("t", "TASK_LOST")
        self.assertFalse(executor.has("ReconnectExecutor"))


if __name__ == "__main__":
    unittest.main()
