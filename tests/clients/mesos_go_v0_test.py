"""The v0 scheduler and executor of mesos-go with a single master. store_mesos_go_test.py has them with ZooKeeper."""

import signal
import subprocess
import unittest

from cluster import RESOURCES, Cluster, Daemon, started
from mesos_go import GoScheduler, finish, go_program
from v0_cram_test import HASH, credentials
from waiting import PATIENCE, wait_until


class Credentials(unittest.TestCase):
    def scheduler(self, login: str, **secrets: str) -> GoScheduler:
        self.cluster = started(self, Cluster("--v0-api", "--authenticate-frameworks", "--credentials", credentials(**secrets)))
        return GoScheduler(self, f"127.0.0.1:{self.cluster.port}", "-login", login)

    def test_the_right_secret_gives_the_principal(self) -> None:
        scheduler = self.scheduler("alice:wonderland", alice="wonderland", bob=HASH)
        scheduler.tell("launch one echo hello")
        scheduler.expect("update one TASK_FINISHED")
        self.assertEqual(self.cluster.output("one"), "hello\n")
        self.assertEqual(self.cluster.page("/state")["frameworks"][0]["principal"], "alice")

    def test_a_wrong_secret_is_refused(self) -> None:
        self.scheduler("alice:guess", alice="wonderland").expect(".* refused authentication")
        self.assertEqual(self.cluster.page("/state")["frameworks"], [])

    def test_the_framework_hears_that_a_hash_cannot_serve(self) -> None:
        self.scheduler("bob:builder", bob=HASH).expect("error .* hash of its secret; CRAM-MD5 needs the plain secret")

    def test_a_framework_without_a_credential_is_refused(self) -> None:
        self.scheduler("", alice="wonderland").expect("error Framework at .* is not authenticated")


class Executors(unittest.TestCase):
    def begin(self, *master_flags: str) -> GoScheduler:
        self.master = started(self, Daemon("master", "--v0-api", *master_flags))
        self.address = f"127.0.0.1:{self.master.port}"
        self.agent = started(self, Daemon("agent", "--v0-api", "--master", self.address, *RESOURCES))
        scheduler = GoScheduler(self, self.address)
        scheduler.launch("one")
        return scheduler

    def test_tasks_and_messages_until_the_teardown(self) -> None:
        scheduler = self.begin()
        scheduler.launch("two")
        scheduler.echo("hello")
        scheduler.tell("reconcile one")
        scheduler.expect("update one TASK_RUNNING SOURCE_MASTER")
        scheduler.tell("reconcile unknown")
        scheduler.expect("update unknown TASK_LOST SOURCE_MASTER")
        scheduler.tell("kill one")
        scheduler.expect("update one TASK_KILLED SOURCE_EXECUTOR")
        finish(self.agent, "two")
        scheduler.expect("update two TASK_FINISHED")
        scheduler.tell("stop")
        wait_until(lambda: not self.master.page("/state")["frameworks"] and self.agent.page("/state")["completed_frameworks"])

    def test_an_executor_that_exits_fails_its_task(self) -> None:
        scheduler = self.begin()
        scheduler.tell(f"send {scheduler.agent} exit")
        scheduler.expect("update one TASK_FAILED SOURCE_SLAVE")
        scheduler.expect(f"executor lost echo {3 << 8}\n")

    def test_the_executor_outlives_a_killed_agent_and_repeats_its_update(self) -> None:
        scheduler = self.begin()
        scheduler.launch("two")
        self.agent.stop(signal.SIGKILL)
        finish(self.agent, "one")
        wait_until(lambda: "disconnected" in self.agent.output("echo"))
        self.agent.start()
        scheduler.expect("update one TASK_FINISHED")
        scheduler.echo("again")
        self.agent.stop(signal.SIGKILL)  # This time the executor notices nothing.
        self.agent.start()
        wait_until(lambda: self.agent.output("echo").count("reregistered") >= 2)
        scheduler.echo("and again")
        scheduler.launch("three")
        scheduler.tell("kill two")
        scheduler.expect("update two TASK_KILLED SOURCE_EXECUTOR")

    def test_an_agent_that_stays_away_is_lost_with_its_task(self) -> None:
        scheduler = self.begin("--agent-ping-timeout", "1s", "--max-agent-ping-timeouts", "4")
        self.agent.stop(signal.SIGKILL)
        scheduler.expect("update one TASK_LOST SOURCE_MASTER")
        scheduler.expect(f"agent lost {scheduler.agent}\n")

    def test_another_scheduler_takes_over_with_the_id(self) -> None:
        first = self.begin()
        framework = first.registered(self.master)
        second = GoScheduler(self, self.address, "-id", framework)
        self.assertEqual(second.registered(self.master), framework)
        first.expect("error Framework failed over")
        second.agent = first.agent
        second.echo("hello")
        finish(self.agent, "one")
        second.expect("update one TASK_FINISHED")


class Example(unittest.TestCase):
    def test_it_fails_with_its_task(self) -> None:
        job, cluster = go_program("docs/examples/v0/job.go"), started(self, Cluster("--v0-api"))
        ran = subprocess.run([job, "-logtostderr", "-master", f"127.0.0.1:{cluster.port}", "-command", "false"],
                             capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertRegex(ran.stdout, "TASK_FAILED .*\n0 of 3 tasks finished")
        self.assertEqual(ran.returncode, 1)


if __name__ == "__main__":
    unittest.main()
