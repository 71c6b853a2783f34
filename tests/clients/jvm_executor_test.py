"""Each method and callback of MesosExecutorDriver, and what its scheduler hears of it."""

import signal
import unittest

import jvm
from cluster import started
from framework import scalar
from java import ABORTED, AT_ONCE, NOT_STARTED, RUNNING, STOPPED, Driver, Puppet, Thrown, task_info
from java_case import JavaClusterCase
from waiting import wait_until

ALL_BYTES = bytes(range(256)).decode("latin-1")
EXECUTOR_ID = {"value": "java"}


def update(state: str, **more: str) -> dict:
    return {"task_id": {"value": "t"}, "state": state, **more}


class Executors(JavaClusterCase):
    def with_task(self, checkpoint: bool = False) -> tuple[Driver, Driver]:
        scheduler = self.registered(checkpoint=checkpoint)
        puppet = started(self, Puppet())
        variables = [{"name": "MESOS_NATIVE_JAVA_LIBRARY", "value": str(jvm.LIBRARY)}]
        info = {"executor_id": EXECUTOR_ID, "command": {"value": puppet.command, "environment": {"variables": variables}},
                "resources": [scalar("cpus", 1), scalar("mem", 512)], "data": "for the executor"}
        offer = scheduler.offer()
        self.agent_id = offer["slave_id"]
        scheduler.launchTasks([offer["id"]], [task_info(offer, "t", executor=info, data=ALL_BYTES)], AT_ONCE)
        puppet.accept()
        executor = Driver(puppet, "Executor")
        self.assertEqual([executor.sendFrameworkMessage(""), executor.start()], [NOT_STARTED, RUNNING])
        itself, framework, agent = executor.next("registered")
        self.assertEqual((itself["data"], framework["id"], agent["id"]), (info["data"], self.framework_id, self.agent_id))
        self.assertEqual(executor.next("launchTask")[0]["data"], ALL_BYTES)
        self.assertEqual(executor.sendStatusUpdate(update("TASK_RUNNING", data=ALL_BYTES)), RUNNING)
        self.assertEqual(scheduler.state_of("t", "TASK_RUNNING")["data"], ALL_BYTES)
        return scheduler, executor

    def test_it_exchanges_messages_ends_its_task_and_exits(self) -> None:
        scheduler, executor = self.with_task()
        for data in (ALL_BYTES, ""):
            self.assertEqual(scheduler.sendFrameworkMessage(EXECUTOR_ID, self.agent_id, data), RUNNING)
            self.assertEqual(executor.next("frameworkMessage"), [data])
            self.assertEqual(executor.sendFrameworkMessage(data), RUNNING)
            self.assertEqual(scheduler.next("frameworkMessage"), [EXECUTOR_ID, self.agent_id, data])
        self.assertRaisesRegex(Thrown, "NullPointerException", executor.sendStatusUpdate, None)
        executor.listener.within("killTask", executor.request("sendStatusUpdate", update("TASK_KILLED")))
        scheduler.killTask({"value": "t"})
        self.assertEqual(executor.next("killTask"), [{"value": "t"}, RUNNING])
        scheduler.state_of("t", "TASK_KILLED")
        executor.listener.within("frameworkMessage", executor.home["java.lang.System"].request("exit", 3))
        scheduler.sendFrameworkMessage(EXECUTOR_ID, self.agent_id, "exit")
        self.assertEqual(scheduler.next("executorLost"), [EXECUTOR_ID, self.agent_id, 3 << 8])

    def test_it_outlives_its_agent_and_delivers_what_has_happened_meanwhile(self) -> None:
        scheduler, executor = self.with_task(checkpoint=True)
        self.agent.stop(signal.SIGKILL)
        executor.next("disconnected")
        self.assertEqual(executor.sendStatusUpdate(update("TASK_RUNNING", message="alone")), RUNNING)
        self.agent.start()
        self.assertEqual(executor.next("reregistered")[0]["id"], self.agent_id)
        scheduler.next("statusUpdate", lambda status: status.get("message") == "alone")
        executor.sendStatusUpdate(update("TASK_FINISHED"))
        self.assertEqual([executor.stop(), executor.join()], [STOPPED] * 2)
        scheduler.state_of("t", "TASK_FINISHED")
        self.assertEqual(executor.heard.count("launchTask"), 1)

    def test_it_is_shut_down_with_its_framework(self) -> None:
        scheduler, executor = self.with_task()
        executor.listener.within("shutdown", executor.request("abort"))
        scheduler.stop()
        self.assertEqual(executor.next("shutdown"), [ABORTED])

    def test_without_checkpoints_it_ends_with_its_agent(self) -> None:
        _, executor = self.with_task()
        self.agent.stop(signal.SIGKILL)
        wait_until(lambda: executor.home.ended)

    def test_an_exception_in_a_callback_is_printed_and_aborts(self) -> None:
        scheduler, executor = self.with_task()
        executor.listener.within("frameworkMessage", executor.home["Puppet"].request("fail", "a bug of the executor"))
        scheduler.sendFrameworkMessage(EXECUTOR_ID, self.agent_id, "")
        self.assertEqual(executor.join(), ABORTED)
        self.assertIn("IllegalStateException: a bug of the executor", executor.home.output())

    def test_outside_of_an_agent_it_names_the_missing_variable(self) -> None:
        executor = Driver(self.jvm, "Executor")
        self.assertEqual(executor.run(), ABORTED)
        self.assertIn("MESOS_", executor.next("error")[0])
        executor.finalize()
        self.assertRaisesRegex(Thrown, "IllegalStateException", executor.join)


if __name__ == "__main__":
    unittest.main()
