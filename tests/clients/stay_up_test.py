#!/usr/bin/env python3
"""What keeps services and their data through drains, updates and restores. The simulator has the rules under faults."""

import glob
import os
import subprocess
import threading
import unittest

from cluster import free_port
from hosted_case import HostedCase
from identity_test import Program, agents
from rights import needs_containers
from service_case import QUICK_MASTER, ServiceCase, service

DATA = {"path": "data", "size": "10MB"}


class OnAgents(ServiceCase):
    def begin(self, *hostnames: str, ports: str = "31000-31009", more: str = "") -> list[Program]:
        master = Program(self, "master", *QUICK_MASTER)
        self.masters = f"127.0.0.1:{master.port}"
        self.variables["MESETA_NAMESPACE"] = "shop"
        started = [Program(self, "agent", "--master", self.masters, "--hostname", hostname,
                           "--resources", f"cpus:2;mem:1024;disk:1024;ports:[{ports}]{more}") for hostname in hostnames]
        self.until(lambda: len(agents(master)) == len(hostnames))
        self.addCleanup(self.meseta, "down", "--yes", "--wait", "30s", status=None)
        return started

    def test_a_program_that_is_stopping_gets_no_second_signal_when_its_agent_restarts(self) -> None:
        agent, = self.begin("a")
        self.folder.chmod(0o777)
        ledger = self.folder / "ledger"
        self.up(service(command=f"trap 'echo stop >> {ledger}' TERM; touch {ledger}; until test -e {self.folder}/end; do sleep 0.05; done",
                        stop_grace="5m"))
        self.until(ledger.exists)
        self.meseta("down", "web", "--wait", "0s")
        self.until(ledger.read_text)
        agent.restart()
        self.up(service("other"))  # By then the agent has repeated its kills.
        (self.folder / "end").touch()
        self.meseta("down", "--yes")
        self.assertEqual(ledger.read_text(), "stop\n")

    def test_up_warns_of_a_schedule_whose_user_is_unknown(self) -> None:
        self.begin("a")
        job = {"name": "backup", "command": "true", "schedule": "0 3 1 1 *"}
        for _ in ("a new namespace", "one that exists"):
            self.assertIn("backup: warning: the master's machine has no user 'nemo'", self.up(jobs=[{**job, "user": "nemo"}]))
        self.assertNotIn("warning", self.up(jobs=[job]))

    def test_execute_says_that_agents_with_gpus_are_kept_from_it(self) -> None:
        self.begin("a", more=";gpus:1")
        self.start("execute", "--command", "true")
        self.until(lambda: "GPU" in self.log())

    def test_a_drain_keeps_at_least_unless_it_is_forced(self) -> None:
        self.begin("a", "b")
        self.assertIn("cannot keep at_least 2 of 2", self.up(service("db", instances=2, at_least=2, data=DATA), status=2))
        self.up(service("db", instances=2, at_least=1, data=DATA))
        self.assertIn("warning: shop/db has 1 of 2 healthy instances", self.meseta("drain", "a"))
        self.assertIn("could take shop/db below its at_least", self.meseta("drain", "b", "--max-grace-period", "0s", status=2))
        self.meseta("drain", "b", "--detach")
        self.until(lambda: "stays on b, as at_least is 1" in self.ps("db")["detail"])
        self.assertIn("is blocked by at_least: shop/db has 1 of 2", self.meseta("drain", "b", "--timeout", "1s", status=1))
        self.assertEqual(self.ps("db")["healthy"], 1)
        self.assertIn("shop/db has 0 of 2", self.meseta("drain", "b", "--force"))

    def test_a_sidecar_serves_a_step_starts_again_alone_and_stops_last(self) -> None:
        self.begin("a")
        self.folder.chmod(0o777)
        ledger = self.folder / "ledger"
        side = (f"trap 'echo side stops >> {ledger}; exit' TERM; echo side starts >> {ledger}; "
                f"until rm {self.folder}/crash 2> /dev/null; do sleep 0.05; done; exit 1")
        self.up(service(command=f"trap 'sleep 0.3; echo program stops >> {ledger}; exit' TERM; touch {self.folder}/runs; sleep 600 & wait",
                        before=[{"name": "step", "command": f"until test -e {ledger}; do sleep 0.05; done"}],
                        sidecars=[{"name": "side", "command": side, "before_steps": True, "restart": True}]))
        self.until((self.folder / "runs").exists)
        (self.folder / "crash").touch()
        self.until(lambda: ledger.read_text().count("starts") == 2)
        self.assertEqual(self.tasks(), ["web.1"])
        self.meseta("down", "web")
        self.assertEqual(ledger.read_text().splitlines(), ["side starts", "side starts", "program stops", "side stops"])

    @needs_containers
    def test_postgresql_on_a_folder_keeps_each_acknowledged_row_through_ten_updates(self) -> None:
        programs = max(glob.glob("/usr/lib/postgresql/*/bin"), default="")
        if not programs:
            self.skipTest("needs the package postgresql")
        port = free_port()
        self.begin("a", ports=f"{port}-{port}")
        self.folder.chmod(0o755)
        (self.folder / "pg").mkdir()
        os.chown(self.folder / "pg", 65534, 65534)
        command = (f"test -d /mnt/db || {programs}/initdb -N -U shop -A trust /mnt/db; "
                   f"exec {programs}/postgres -D /mnt/db -h 127.0.0.1 -p $PORT -k ''")
        db = service("db", command, user="nobody", resources="cpus:0.5;mem:256", volumes=[f"{self.folder}/pg:/mnt"], ports=[0],
                     health={"command": f"{programs}/pg_isready -h 127.0.0.1 -p $PORT", "interval": "200ms", "grace": "5m",
                             "timeout": "1m"}, stop_grace="1m")
        self.assertIn("two instances write to", self.meseta("up", self.file(db), "--dry-run", status=None))
        self.assertNotIn("warning", self.up({**db, "update": {**db["update"], "order": "stop_first"}}))

        def sql(text: str) -> "subprocess.CompletedProcess[str]":
            return subprocess.run([f"{programs}/psql", "-h", "127.0.0.1", "-p", str(port), "-U", "shop", "postgres", "-qAtc", text],
                                  capture_output=True, text=True, check=False)

        done, acknowledged = threading.Event(), set()

        def write() -> None:
            number = 0
            while not done.wait(0.02):
                number += 1
                if sql(f"insert into rows values ({number})").returncode == 0:
                    acknowledged.add(str(number))

        self.assertEqual(sql("create table rows (id int)").stderr, "")
        writer = threading.Thread(target=write)
        writer.start()
        self.addCleanup(done.set)
        for _ in range(10):
            before = len(acknowledged)
            self.meseta("restart", "db")
            self.until(lambda: len(acknowledged) > before)
        done.set()
        writer.join()
        self.assertLessEqual(acknowledged, set(sql("select id from rows").stdout.split()))


class Restores(HostedCase):
    def setUp(self) -> None:
        super().setUp()
        self.join(self.master())
        self.variables["MESETA_NAMESPACE"] = "shop"
        self.up(service(), jobs=[{"name": "bill", "command": f"echo >> {self.folder}/bills"}])
        self.meseta("registry", "backup", self.cluster.folder.name, str(self.folder / "backup"))

    def restore(self) -> None:
        self.cluster.stop()
        said = self.meseta("registry", "restore", str(self.folder / "backup"), self.cluster.folder.name, "--replace")
        self.assertIn("Held namespaces: shop.", said)
        self.cluster.start()
        self.follow(self.cluster)

    def update_and_restore(self) -> list[str]:
        self.up(service(command="exec sleep 500", instances=2))
        running = self.tasks()
        self.restore()
        self.until(lambda: f"running, but not stored: {running[0]} and 1 more" in self.ps()["detail"])
        self.assertEqual(self.ps()["state"], "held")
        self.assertIn("meseta resume", self.meseta("scale", "web=3", status=2))
        return running

    def test_it_goes_on_by_itself_if_all_is_as_stored(self) -> None:
        running = self.tasks()
        self.restore()
        self.until(lambda: self.ps()["state"] == "ready")
        self.assertEqual((self.tasks(), (self.folder / "bills").read_text()), (running, "\n"))

    def test_it_stays_held_with_the_next_leader_and_keeps_what_runs(self) -> None:
        running = self.update_and_restore()
        self.cluster.stop()
        self.cluster.start()
        self.follow(self.cluster)
        self.until(lambda: "and 1 more" in self.ps()["detail"])
        self.assertIn("web: keeps its running instances", self.meseta("resume", "--with", "running"))
        self.until(lambda: self.ps()["healthy"] == 2)
        self.assertEqual([one["task"] for one in self.ps()["instances"] if one["state"] == "healthy"], running)
        self.up(service(command="exec sleep 400", instances=2))
        self.assertFalse(set(running) & set(self.tasks()))

    def test_an_instance_that_it_lacks_keeps_the_address_that_it_uses(self) -> None:
        self.up(service("db", ports=[0]), service(uses=["db"]))
        (self.folder / "backup").unlink()
        self.meseta("registry", "backup", self.cluster.folder.name, str(self.folder / "backup"))
        self.meseta("scale", "web=2")
        running = self.tasks()
        self.restore()
        self.until(lambda: "running, but not stored" in self.ps()["detail"] and self.ps("db")["healthy"] == 1)
        self.meseta("resume", "--with", "running")
        self.meseta("scale", "web=3")
        self.assertEqual(self.tasks()[:2], running)

    def test_it_returns_to_what_was_stored(self) -> None:
        self.update_and_restore()
        self.assertIn("web: returns to the stored state", self.meseta("resume", "--with", "stored"))
        self.until(lambda: self.ps()["state"] == "ready")
        self.assertEqual([one["version"] for one in self.ps()["instances"] if one["state"] == "healthy"], [1])
        self.assertEqual((self.folder / "bills").read_text(), "\n")


if __name__ == "__main__":
    unittest.main()
