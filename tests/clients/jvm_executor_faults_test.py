"""The executor driver of libmesos with an agent that restarts, is gone, or requires TLS and tokens."""

import concurrent.futures
import signal
import ssl
import unittest

import jvm
from cluster import Cluster, started
from framework import scalar
from java import ABORTED, STOPPED, Driver, Puppet
from own_network import AgentTest, Json
from renewal_case import Authority, tls_flags
from tcp_relay import TcpRelay, end
from waiting import PATIENCE, wait_until


def status(state: str, **more: str) -> Json:
    return {"task_id": {"value": "t"}, "state": state, **more}


@jvm.needs_jvm
class Faults(AgentTest):
    def begin(self) -> None:
        self.start("--registration-backoff-factor=10ms", checkpoint=True)

    def started_driver(self, name: str = "t", **variables: str) -> Driver:
        puppet = started(self, Puppet())
        variables["MESOS_NATIVE_JAVA_LIBRARY"] = str(jvm.LIBRARY)
        environment = {"variables": [{"name": key, "value": value} for key, value in variables.items()]}
        self.info = {"executor_id": {"value": name}, "type": "CUSTOM", "command": {"value": puppet.command, "environment": environment},
                     "resources": [scalar("cpus", 0.1), scalar("mem", 256), scalar("disk", 1)]}
        while "id" not in self.framework.info:
            self.receive()
        self.info["framework_id"] = self.framework.info["id"]
        self.launch(name, executor=self.info)
        puppet.accept()
        driver = Driver(puppet, "Executor")
        driver.start()
        return driver

    def test_a_task_without_updates_outlives_the_agent_and_stop_waits_for_the_next_one(self) -> None:
        self.begin()
        driver = self.started_driver()
        driver.next("launchTask")
        self.agent.stop(signal.SIGKILL)
        self.agent.start()
        driver.next("reregistered")
        self.agent.stop(signal.SIGKILL)
        wait_until(lambda: driver.heard.count("disconnected") == 2)
        driver.sendStatusUpdate(status("TASK_FINISHED"))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            stopped = pool.submit(driver.stop)
            self.agent.start()
            self.assertEqual(stopped.result(PATIENCE), STOPPED)
        self.update("t", "TASK_FINISHED")

    def test_after_the_recovery_timeout_it_is_shut_down_and_killed(self) -> None:
        self.begin()
        driver = self.started_driver(MESOS_RECOVERY_TIMEOUT="100ms", MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD="3secs")
        driver.next("launchTask")
        self.agent.stop(signal.SIGKILL)
        driver.next("shutdown")
        wait_until(lambda: driver.home.ended)

    def test_the_end_of_a_task_waits_for_the_agent_so_the_process_can_exit(self) -> None:
        self.begin()
        driver = self.started_driver()
        driver.next("launchTask")
        driver.listener.within("killTask", driver.request("sendStatusUpdate", status("TASK_KILLED", data="x" * 2_000_000)))
        self.framework.call("KILL", kill={"task_id": {"value": "t"}})
        driver.next("killTask")
        self.agent.stop(signal.SIGKILL)
        self.assertRaises(AssertionError, driver.home["java.lang.System"].exit, 0)  # It gets no answer.
        self.agent.start()
        self.update("t", "TASK_KILLED")

    def test_an_update_that_finds_the_agent_busy_or_gets_no_answer_is_repeated(self) -> None:
        self.start()
        relay = started(self, TcpRelay(self.agent.port))
        driver = self.started_driver(MESOS_AGENT_ENDPOINT=relay.address)
        driver.next("launchTask")
        busy = b"HTTP/1.1 503 Busy\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
        relay.faults += [lambda _, client, __: client.sendall(busy), lambda _, client, __: end(client)]
        driver.sendStatusUpdate(status("TASK_FINISHED"))
        self.update("t", "TASK_FINISHED")
        self.assertNotIn("shutdown", driver.heard)

    def test_a_group_fails_and_staging_aborts(self) -> None:
        self.begin()
        driver = self.started_driver()
        self.launch("member", "", self.info)
        self.assertIn("does not support task groups", self.update("member", "TASK_FAILED")["message"])
        driver.sendStatusUpdate(status("TASK_STAGING"))
        self.assertIn("TASK_STAGING", driver.next("error")[0])
        self.assertEqual((driver.join(), driver.heard.count("launchTask")), (ABORTED, 1))

    def test_it_uses_tls_and_its_token_and_names_what_is_missing(self) -> None:
        files = Authority(self.folder / "authority").issue("agent")
        self.agent = started(self, Cluster("--authenticate-http-executors", "--allocation-interval=20ms", *tls_flags(files)))
        self.framework = self.agent.framework(tls=ssl.create_default_context(cafile=files / "ca"))
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.offers, self.updates, self.heartbeats = [], [], 0
        tls = {"LIBPROCESS_SSL_ENABLED": "1", "LIBPROCESS_SSL_CA_FILE": str(files / "ca")}
        self.assertIn("LIBPROCESS_SSL_ENABLED", self.started_driver("plain").next("error")[0])
        self.assertIn("token", self.started_driver("nobody", MESOS_EXECUTOR_AUTHENTICATION_TOKEN="", **tls).next("error")[0])
        driver = self.started_driver(**tls)
        driver.next("launchTask")
        driver.sendStatusUpdate(status("TASK_FINISHED"))
        self.update("t", "TASK_FINISHED")


if __name__ == "__main__":
    unittest.main()
