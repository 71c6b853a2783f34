#!/usr/bin/env python3
"""Tests what a services file can ask for, and the commands that change services."""

import json
import os
import shutil
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, started
from service_case import QUICK_MASTER, ServiceCase, service
from side_by_side import side_by_side


class OnACluster(ServiceCase):
    def setUp(self) -> None:
        super().setUp()
        self.cluster = started(self, Daemon("local", "--resources", "cpus:1;cpus(shop):1;mem:1024;ports:[31000-31009]",
                                            "--attributes", "disk:ssd", "--hostname", "node", *QUICK_MASTER))
        self.masters = f"127.0.0.1:{self.cluster.port}"
        self.process = self.scheduler()


class Files(OnACluster):
    def test_resources_that_are_not_named_keep_their_default(self) -> None:
        self.up(service("a", resources="cpus:0.2"), service("b", resources="mem : 64"), service("c", resources="cpus:0.2;mem:0"))
        used = {task["name"]: (task["resources"]["cpus"], task["resources"]["mem"]) for task in self.cluster.page("/tasks")["tasks"]}
        self.assertEqual(used, {"a": (0.2, 128), "b": (0.1, 64), "c": (0.2, 0)})

    def test_listings_of_several_files_are_merged(self) -> None:
        def up(name: str, files: str | None) -> None:
            listings = None if files is None else [{"template": "in", "file": file} for file in files]
            self.meseta("up", shutil.copy(self.file(service(name), listings=listings), self.folder / f"{name}.yaml"))

        def current() -> str:
            self.meseta("restart", "web")
            return "".join(file for file in "abc" if (self.folder / file).read_text() == self.tasks()[0])

        (self.folder / "in").write_text("{{#web}}{{task}}{{/web}}")
        up("web", "ab")
        up("shop", "c")
        self.assertEqual(current(), "abc")
        self.process.kill()
        self.process.wait()
        self.scheduler()
        for name, files, expected in (("web", "a", "ac"), ("shop", None, "a"), ("shop", "a", "a"), ("web", "b", "ab"), ("shop", "", "")):
            up(name, files)
            self.assertEqual(current(), expected, (name, files))

    def test_variables_secrets_and_files_reach_the_program_unchanged(self) -> None:
        (self.folder / "key.txt").write_bytes(b"\xef\xbb\xbfit's $ecret\r\n")
        (self.folder / "run.sh").write_text('#!/bin/sh\necho "$MODE/$KEY/$SERVICE_NAME/$SERVICE_FILE_0"; cat "a \'b"; exec sleep 600\n')
        (self.folder / "a 'b").write_text("100% `id`\n")
        web = service(command="./run.sh", environment={"MODE": "a b"}, secrets={"KEY": "key.txt"}, files=["a 'b"])
        self.up(web)
        self.assertEqual(self.output(lines=2), ["a b/it's $ecret/web/", "100% `id`"])
        self.assertNotIn("$ecret", self.meseta("ps", "--json") + self.log() + json.dumps(self.cluster.page("/state")))
        self.assertEqual((self.folder / "state/state").stat().st_mode & 0o077, 0)

        self.assertIn("web: unchanged", self.up(web))
        (self.folder / "key.txt").write_text("another")
        self.assertIn("web: updates to version 2", self.up(web))
        self.assertEqual(self.output()[0], "a b/another/web/")

    def test_files_that_cannot_be_sent_are_refused(self) -> None:
        for content, why in ((None, "No such file"), (b"x" * 32_769, "at most 32768 bytes"), (b"a\0", "contains a zero byte"),
                             (b"#!/bin/sh\r\n", "Windows line endings")):
            if content:
                (self.folder / "f").write_bytes(content)
            self.assertIn(why, self.up(service(files=["f"]), status=2))
        self.assertEqual(json.loads(self.meseta("ps", "--json"))["services"], [])
        (self.folder / "f").write_bytes(b"x" * 32_768)
        self.up(service(command="wc -c < f; exec sleep 600", files=["f"]))
        self.assertEqual(self.output(), ["32768"])

    def test_ports_are_told_to_the_program_and_to_dns(self) -> None:
        self.up(service(command="echo $PORT $PORT1; exec sleep 600", ports=[80, {"host": 31007, "name": "dns", "protocol": "udp"}]))
        first, second = self.ps()["instances"][0]["ports"]
        self.assertEqual((self.output(), second), ([f"{first} 31007"], 31007))
        task = self.cluster.page("/state")["frameworks"][0]["tasks"][0]
        self.assertEqual((task["name"], task["discovery"]["name"]), ("web", "web"))
        self.assertEqual(task["discovery"]["ports"]["ports"],
                         [{"number": first, "protocol": "tcp"}, {"number": 31007, "name": "dns", "protocol": "udp"}])

    def test_a_role_can_be_added_and_has_its_reservations(self) -> None:
        self.up(service())
        self.up(service("shop", role="shop", resources="cpus:1.5;mem:32"))
        tasks = self.cluster.page("/state")["frameworks"][0]["tasks"]
        self.assertEqual(sorted((task["id"], task["role"]) for task in tasks), [("shop.2", "shop"), ("web.1", "*")])

    def test_what_does_not_fit_says_why(self) -> None:
        self.up(service(constraints=["disk == hdd"]), service("big", resources="mem:2000"), wait="0s")
        self.until(lambda: "does not meet 'disk == hdd'" in self.ps()["detail"] and "lacks mem" in self.ps("big")["detail"])
        self.assertIn("not complete within --wait", self.meseta("scale", "web=2", "--wait", "100ms", status=1))
        self.up(service(constraints=["disk =~ s.d"]))

    def test_a_service_waits_for_its_job(self) -> None:
        done, web = self.folder / "done", service(depends_on=["migrate"])
        self.assertIn("migrate has failed", self.up(web, jobs=[{"name": "migrate", "command": "exit 3"}], status=1))
        self.assertEqual((self.ps()["detail"], self.tasks()), ("depends on migrate, which has failed", []))
        self.assertIn("web is waiting for a service or job that has failed", self.meseta("restart", "web", status=1))
        self.up({**web, "command": f"cat {done}; exec sleep 600"}, jobs=[{"name": "migrate", "command": f"sleep 0.3; echo ok > {done}"}])
        self.assertEqual(self.output(), ["ok"])

    def test_a_job_is_repeated_and_has_a_time_limit(self) -> None:
        job = {"name": "j", "command": f"echo x >> {self.folder}/runs; exec sleep 600", "timeout": "3s", "retries": 1, "backoff": "100ms"}
        self.up(jobs=[job], status=1)
        self.assertEqual(((self.folder / "runs").read_text(), self.ps("j")["state"]), ("x\nx\n", "failed"))


class Updates(OnACluster):
    def test_an_unhealthy_version_pauses_and_is_rolled_back(self) -> None:
        health = {"command": "test $SERVICE_VERSION = 1", "interval": "100ms", "grace": "0s", "failures": 1}
        self.up(service(instances=2, health=health))
        self.assertIn("paused, version 2, 2/2 healthy; the health check failed", self.meseta("restart", "web", status=1))
        self.meseta("rollback", "web")
        self.assertEqual(self.tasks(), ["web.1", "web.2"])

    def test_a_version_that_exits_can_roll_back_by_itself(self) -> None:
        self.up(service())
        told = self.up(service(command="exit 7", update={"on_failure": "rollback", "healthy_for": "20s"}), status=1)
        self.assertIn("version 2 was rolled back: Command exited with status 7", told)
        self.assertEqual(self.tasks(), ["web.1"])

    def test_a_complete_update_can_be_rolled_back(self) -> None:
        self.up(service(command="echo one; exec sleep 600"))
        self.up(service(command="echo two; exec sleep 600"))
        self.meseta("restart", "web")
        self.meseta("rollback", "web")
        self.assertEqual(self.output(), ["one"])

    def test_without_room_an_update_needs_unavailable(self) -> None:
        self.up(service(ports=[{"host": 31000}]))
        self.meseta("restart", "web", "--wait", "0s")
        self.until(lambda: "lacks port 31000; update.unavailable" in self.ps()["detail"])
        self.assertIn("ready, version 2", self.up(service(ports=[{"host": 31000}], update={"unavailable": 1})))

    def test_a_killed_instance_is_replaced_and_its_logs_are_followed(self) -> None:
        self.up(service(command="echo here; exec sleep 600"))
        self.start("logs", "-f", "web")
        self.until(lambda: "web.1 | here" in self.log())
        self.meseta("kill", "web.1")
        self.until(lambda: "web.2 | here" in self.log())
        self.assertEqual(self.log().count("web.1 | here"), 1)

    def test_old_instances_stay_while_the_reload_fails(self) -> None:
        (self.folder / "in").write_text("{{#web}}\n{{task}} {{{hostname}}}:{{ports.http}}\n{{/web}}\n")
        web = service(ports=[{"name": "http"}])
        self.up(web, listings=[{"template": "in", "file": "out", "reload": "test ! -e broken"}])
        self.assertEqual((self.folder / "out").read_text(), f"web.1 node:{self.ps()['instances'][0]['ports'][0]}\n")
        (self.folder / "broken").touch()
        self.meseta("restart", "web", "--wait", "0s")
        self.until(lambda: "draining" in self.meseta("ps", "web"))
        self.assertIn("reload command exited with status 1", self.meseta("scale", "web=1", "--wait", "1500ms", status=1))
        self.assertEqual(self.tasks(), ["web.1", "web.2"])
        (self.folder / "broken").unlink()
        self.until(lambda: self.tasks() == ["web.2"])

    def test_a_first_version_that_fails_is_tried_until_it_works(self) -> None:
        self.up(service(command=f"test -e {self.folder}/mended && exec sleep 600", backoff_max="200ms", update={"healthy_for": "5s"}),
                status=1)
        self.assertIn("web: failing", self.meseta("scale", "web=2", status=1))
        (self.folder / "mended").touch()
        self.until(lambda: self.ps()["state"] == "ready")

    def test_refused_changes_name_their_cause(self) -> None:
        self.up(service())
        (self.folder / "in").write_text("{{#web}}")
        self.assertIn("in: Unclosed section", self.up(service(), listings=[{"template": "in", "file": "out"}], status=2))
        (self.folder / "in").write_text("")
        self.assertIn("would be overwritten", self.up(service(), listings=[{"template": "in", "file": "./in"}], status=2))
        for command, why in (("down --framework other", "not of 'other'"),
                             ("scale wbe=2", "did you mean 'web'?"), ("scale web", "expected SERVICE=N, such as web=20"),
                             ("scale web=10001", "from 0 to 10000"), ("rollback web", "no earlier version"),
                             ("down --wait 8d", "0s to 7d"), ("ps db", "unknown service 'db'"), ("up", "a scheduler is already running in"),
                             ("up --standby x.yaml", "takes no file"), ("up --standby --leader-timeout 999ms", "1s to 20s"),
                             ("ps --framework ../x", "--framework"), ("up scenarios/quickstart.yaml", "the file has no services or jobs"),
                             (f"up {self.file(service())} --master unix://{self.folder}/other", "for each cluster")):
            self.assertIn(why, self.meseta(*command.split(), status=2), command)
        self.assertEqual(self.tasks(), ["web.1"])


class Simulated(ServiceCase):
    def run_json(self, *overrides: str) -> dict:
        return json.loads(self.meseta("run", "scenarios/services.yaml", "--json", *(f"--set={one}" for one in overrides), status=None))

    def test_a_lost_rack_takes_its_instances_until_the_master_gives_it_up(self) -> None:
        web = self.run_json()["services"][1]
        self.assertEqual((web["name"], web["state"], web["version"], web["fewest"], web["most"]), ("web", "ready", 2, 6, 12))
        self.assertAlmostEqual(web["recovery_ms"], 80_000, delta=10_000)

    def test_an_update_alone_takes_nothing(self) -> None:
        for outcome, state in (("works", "ready"), ("fails", "paused"), ("unhealthy", "paused")):
            web = self.run_json("faults=[]", f"changes=[{{at: 1m, kind: update, service: web, simulate: {outcome}}}]")["services"][1]
            self.assertEqual((web["state"], web["fewest"], web["running"]), (state, 10, 10), outcome)

    def test_a_job_that_takes_too_long_is_named(self) -> None:
        slow = {"name": "slow", "command": "x", "timeout": "10s", "simulate": {"after": "40s"}}
        self.assertIn("the latest run of slow has failed", self.meseta("run", self.file(jobs=[slow])))

    def test_a_run_can_be_replayed(self) -> None:
        history = str(self.folder / "history")
        digest = self.meseta("run", "scenarios/services.yaml", "--history", history).splitlines()[-1]
        self.assertIn(digest, self.meseta("replay", history))

    def test_check_finds_a_file_that_cannot_be_updated(self) -> None:
        self.meseta("check", "scenarios/services.yaml", "--seeds", "1..5", "--out", str(self.folder))
        stuck = self.file(service(instances=3, spread={"by": "rack", "max": 1}))
        told = self.meseta("check", stuck, "--seeds", "1", "--faults", "none", "--fail-fast", "--out", str(self.folder), status=3)
        self.assertIn("already has as many instances as spread allows", told)


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
