"""Real Spark runs a job through libmesos. FULL_SIZE=1 adds a second agent, its fine-grained mode and its dispatcher."""

import contextlib
import json
import os
import signal
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

import jvm
from cluster import Daemon, free_port, meseta, started
from quick_spark import JAVA_VARIABLES, class_settings, write_python
from sizes import sized
from store_case import leader_of
from store_servers import ZooKeeper
from waiting import wait_until

JOB = Path(__file__).with_name("spark_job.py").resolve()
SUMS = [[digit, sum(n * n for n in range(1000) if n * n % 10 == digit)] for digit in (0, 1, 4, 5, 6, 9)]
PATIENCE = 400  # Seconds. Three JVMs start, perhaps on a crowded machine.
SCRATCH = tempfile.TemporaryDirectory(prefix="meseta-")
PYTHON = Path(SCRATCH.name, "python")
VARIABLES = {"SPARK_LOCAL_IP": "127.0.0.1", "PYSPARK_PYTHON": str(PYTHON), **JAVA_VARIABLES}
SETTINGS = ("ui.enabled=false", "executor.memory=512m", "mesos.coarse.shutdownTimeout=120s",
            *(f"{where}.{name}={value}" for where in ("executorEnv", "mesos.driverEnv") for name, value in VARIABLES.items()))
full_size = unittest.skipUnless(os.environ.get("FULL_SIZE"), "needs FULL_SIZE=1 (optional)")


def tearDownModule() -> None:
    SCRATCH.cleanup()


@jvm.needs_jvm
class Spark(unittest.TestCase):
    process: "subprocess.Popen[bytes]"  # The driver or the dispatcher.
    killed = 0  # Executors.

    @classmethod
    def setUpClass(cls) -> None:
        write_python(PYTHON)

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        (self.folder / "started").mkdir()
        self.agents: list[Daemon] = []

    def add_agents(self, master: str, count: int = 2, cpus: int = 1) -> None:
        for _ in range(count):
            self.agents.append(started(self, Daemon("agent", "--master", master, "--hostname", "localhost",
                                                    "--resources", f"cpus:{cpus};mem:2048")))

    def start(self, program: str, *arguments: str | Path) -> "subprocess.Popen[bytes]":
        with (self.folder / "log").open("a") as log:
            process = subprocess.Popen([jvm.SPARK_HOME / "bin" / program, *arguments], cwd=self.folder,
                                       env=jvm.environment(SPARK_HOME=str(jvm.SPARK_HOME), **VARIABLES),
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def submit(self, master: str, *settings: str) -> "subprocess.Popen[bytes]":
        flags = [f"--conf=spark.{setting}" for setting in (*SETTINGS, *class_settings(), *settings)]
        return self.start("spark-submit", "--master", f"mesos://{master}", *flags, JOB, self.folder)

    def logs(self) -> str:
        files = [self.folder / "log", *(file for agent in self.agents for file in Path(agent.folder.name).rglob("stderr"))]
        return "".join(f"\n== {file}\n{file.read_text(errors='replace')[-5000:]}" for file in files)

    def expect(self, condition: Callable[[], object]) -> None:
        """Spark waits for ever if its tasks fail."""
        def failures() -> int:
            return sum(agent.page("/metrics/snapshot")["slave/tasks_failed"] for agent in self.agents)

        with contextlib.suppress(AssertionError):
            wait_until(lambda: condition() or self.process.poll() is not None or failures() > self.killed, PATIENCE)
        self.assertTrue(condition(), self.logs())

    def await_executors(self, count: int, agents: int = 2) -> dict[int, Daemon]:
        """The pids of all that have begun to compute, with their agents."""
        self.expect(lambda: len(os.listdir(self.folder / "started")) >= count)
        executors = {int(link.name): agent for link in (self.folder / "started").iterdir() for agent in self.agents
                     if link.readlink().is_relative_to(Path(agent.folder.name).resolve())}
        self.assertEqual((len(executors), len(set(executors.values()))), (count, agents))
        return executors

    def finish(self, master: Daemon) -> dict[str, Any]:
        """Lets the job end, and returns what the master knows of its framework."""
        (self.folder / "go").touch()
        result = self.folder / "result"
        self.expect(lambda: result.exists() and result.read_text())
        self.assertEqual(json.loads(result.read_text()), SUMS)
        framework, = wait_until(lambda: master.page("/frameworks")["completed_frameworks"])
        return framework

    def expect_end(self, framework: dict[str, Any], *states: str) -> None:
        self.assertEqual(self.process.wait(PATIENCE), 0, self.logs())
        self.assertCountEqual([task["state"] for task in framework["completed_tasks"]], states, self.logs())

    def test_a_job_with_credentials_outlives_the_leader_and_then_an_executor(self) -> None:
        """With Spark's failover timeout of 0. Only the new leader can tell of the executor's end, and offer room for the next."""
        server = ZooKeeper()
        self.addCleanup(server.close)
        url = server.new_url()
        credentials = self.folder / "credentials"
        credentials.touch(0o600)
        credentials.write_text(json.dumps({"credentials": [{"principal": "analyst", "secret": "sesame"}]}))
        flags = ("--store", url, "--credentials", str(credentials), "--authenticate-frameworks")
        leader = leader_of(started(self, Daemon("master", *flags, "--session-timeout", "10s")))
        standby = started(self, Daemon("master", *flags, "--session-timeout", "60s"))
        agents = sized(1, 2)
        self.add_agents(url, agents)
        self.process = self.submit(url, "mesos.principal=analyst", "mesos.secret=sesame", "mesos.role=reports")
        victim, *_ = self.await_executors(agents, agents)
        before, = leader.page("/frameworks")["frameworks"]
        self.assertEqual(before["failover_timeout"], 0)

        leader.stop(signal.SIGKILL)
        leader_of(standby)
        self.expect(lambda: [(one["id"], one["active"], len(one["tasks"])) for one in standby.page("/frameworks")["frameworks"]]
                    == [(before["id"], True, agents)])
        os.kill(victim, signal.SIGKILL)
        self.killed += 1
        self.await_executors(agents + 1, agents)
        framework = self.finish(standby)
        self.assertEqual((framework["name"], framework["principal"], framework["role"]), ("squares", "analyst", "reports"))
        self.expect_end(framework, "TASK_FAILED", *["TASK_FINISHED"] * agents)
        self.assertNotIn("sesame", (self.folder / "log").read_text())

    @full_size
    def test_in_fine_grained_mode_the_executors_load_the_library_of_their_agents(self) -> None:
        master = started(self, Daemon("master"))
        self.add_agents(f"127.0.0.1:{master.port}", cpus=2)  # One is for the executor itself.
        self.process = self.submit(f"127.0.0.1:{master.port}", "mesos.coarse=false")
        self.await_executors(2)
        self.expect_end(self.finish(master), *["TASK_FINISHED"] * 4)

    @full_size
    def test_the_dispatcher_runs_the_driver_as_a_task(self) -> None:
        master, port = started(self, Daemon("master")), free_port()
        self.add_agents(f"127.0.0.1:{master.port}", count=3)
        self.process = self.start("spark-class", "org.apache.spark.deploy.mesos.MesosClusterDispatcher", "--host", "127.0.0.1",
                                  "--port", str(port), "--webui-port", str(free_port()), "--master", f"mesos://127.0.0.1:{master.port}")
        self.expect(lambda: "Started REST server" in (self.folder / "log").read_text())
        mend = Path("docs/mesos/spark.md").read_text().partition("```bash")[2].partition("```")[0]
        (self.folder / "spark-env.sh").write_text(mend)
        client = self.submit(f"127.0.0.1:{port}", "submit.deployMode=cluster", "master.rest.enabled=true",
                             f"mesos.executor.home={jvm.SPARK_HOME}", f"mesos.driverEnv.SPARK_CONF_DIR={self.folder}")
        self.assertEqual(client.wait(PATIENCE), 0, self.logs())
        self.await_executors(2)
        self.finish(master)
        self.expect(lambda: [task["state"] for task in master.page("/tasks")["tasks"]] == ["TASK_FINISHED"] * 3)

    @full_size
    def test_under_check_it_does_not_reconcile_after_a_failover(self) -> None:
        (self.folder / "idle.py").write_text("import time, pyspark\nwith pyspark.SparkContext(appName='idle'):\n    time.sleep(3600)\n")
        (self.folder / "spark.yaml").write_text(json.dumps({
            "name": "spark", "duration": "5m", "cluster": [{"name": "rack", "count": 4, "resources": "cpus:1;mem:4096"}],
            "policy": {"masters": 3}, "external": {"real_addresses": True}, "goals": ["external.tasks.running == 2"]}))
        settings = [f"--conf=spark.{one}" for one in (*SETTINGS, *class_settings(), "cores.max=2", "mesos.driver.failoverTimeout=600")]
        ran = meseta("check", "spark.yaml", "--seeds", "1..3", "--repeat", "0", "--", jvm.SPARK_HOME / "bin/spark-submit", "--master",
                     "mesos://{master}", *settings, self.folder / "idle.py", cwd=self.folder,
                     **jvm.environment(SPARK_HOME=str(jvm.SPARK_HOME), **VARIABLES))
        self.assertIn("does-not-reconcile", ran.stdout, ran.stderr)


if __name__ == "__main__":
    unittest.main()
