#!/usr/bin/env python3
"""This program opens the data that each release has stored, and finds what that release has reported about them.

The samples are in tests/stored, so these tests need no released program.
"""

import json
import os
import re
import tarfile
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from cluster import closed_port
from framework import scalar
from joined import Person
from sample_case import SampleCase, for_each_sample
from sample_daemon import LOCAL_PORT, sample_host
from sample_files import HOSTNAME, ORIGIN, SAMPLES, UNUSED_PID, sampled_commits, stores_of
from sample_questions import comparable
from service_case import service
from waiting import wait_until

# The services of the samples run as root, so only an agent with root can launch them again.
LAUNCHES_SERVICES = os.geteuid() == 0
# A restore gives the framework of a state folder this timeout, in seconds, so that its instances wait for their scheduler.
HELD_FAILOVER_TIMEOUT = 3650 * 86400 + 5051


class Registries(SampleCase):
    def assert_registry(self, recorded: Any) -> None:
        self.assert_answers(recorded["answers"])
        self.assert_content(lambda: self.ask("/slaves")["recovered_slaves"], recorded["agents"])
        self.assert_content(lambda: self.ask("/registrar(1)/registry")["gone"]["slaves"], recorded["gone"])
        for info in recorded["removed_frameworks"]:
            self.assertEqual(self.subscribe(info).next("SUBSCRIBED", "ERROR")["type"], "ERROR")

    def assert_restores(self, backup: Path, registry: Path, recorded: Any) -> None:
        self.user.run("registry", "restore", backup, "restored", "--resume")
        key = registry / "master/secrets.key"
        self.lead("master", self.user.home / "restored", *(("--secrets-key", key) if key.exists() else ()))
        for framework in recorded["answers"]["/frameworks"]["frameworks"]:
            if framework["name"] == "services":
                framework["failover_timeout"] = HELD_FAILOVER_TIMEOUT
        self.assert_registry(recorded)

    @for_each_sample("registry")
    def test_a_master_converts_the_registry_and_opens_it_again(self) -> None:
        work = self.copy("registry") / "master"
        for _ in range(2):
            self.lead("master", work)
            self.assert_registry(self.expected("registry"))
            self.master.stop()

    @for_each_sample("registry")
    def test_a_master_with_standby_opens_the_registry(self) -> None:
        self.lead("master", self.copy("registry") / "master", "--standby", "--upgrade-registry")
        self.assert_registry(self.expected("registry"))

    @for_each_sample("registry")
    def test_the_only_mesos_master_keeps_the_registry_despite_zk(self) -> None:
        zookeeper = f"zk://127.0.0.1:{closed_port(self)}/mesos"
        self.lead("mesos-master", self.copy("registry") / "master", "--ip=127.0.0.1", f"--zk={zookeeper}", "--quorum=1")
        self.assert_registry(self.expected("registry"))

    @for_each_sample("registry")
    def test_a_new_backup_of_the_registry_is_complete(self) -> None:
        with self.unchanged(self.copy("registry")) as registry:
            self.user.run("registry", "backup", registry / "master", "new.backup")
        self.assert_restores(self.user.home / "new.backup", registry, self.expected("registry"))

    @for_each_sample("backup")
    def test_a_backup_is_restored(self) -> None:
        with self.unchanged(self.copy("backup")) as backup:
            self.assert_restores(backup / "backup", self.copy("registry"), self.expected("backup"))


class Agents(SampleCase):
    @for_each_sample("agent")
    def test_an_agent_returns_with_its_resources_updates_sandboxes_and_cache(self) -> None:
        recorded = self.expected("agent")
        agent = self.start_cluster()
        framework_id = recorded["framework"]["id"]["value"]
        tasks = self.ask(f"/tasks?framework_id={framework_id}")["tasks"]
        self.assertEqual({task["id"]: task["priority"] for task in tasks if task["id"] != "finished"}, recorded["priorities"])
        for task, output in recorded["output"].items():
            page = agent.page(f"/files/read?path=/frameworks/{framework_id}/executors/{task}/runs/latest/stdout&offset=0")
            self.assertEqual(page["data"].strip(), output)
        if any("eng" in one["reserved_resources"] for one in recorded["agents"]):
            self.assertTrue((self.user.home / "agent/node/volumes/roles/eng/data").is_dir())

        for uri, content in recorded["cached"].items():  # No server has this file any more, so it must come from the cache.
            task = {"name": "again", "resources": [scalar("cpus", 0.1), scalar("mem", 32)],
                    "command": {"value": "cat input", "uris": [{"value": uri, "cache": True}]}}
            self.assertEqual(self.user.run("execute", "--task", json.dumps(task)), content)
        update = self.subscribe(recorded["framework"]).state_of("failed", "TASK_FAILED")
        self.assertEqual(comparable(update, recorded["update"]), recorded["update"])

    @for_each_sample("local")
    def test_a_local_cluster_keeps_its_agent(self) -> None:
        self.lead("local", self.copy("local") / "work", *self.expected("local")["flags"], port=LOCAL_PORT)
        self.assert_answers(self.expected("local")["answers"])


class Services(SampleCase):
    def versions(self, namespace: str) -> dict[str, int]:
        return {one["name"]: one["version"] for one in self.ask(f"ps --namespace {namespace}")["services"]}

    def assert_continues(self, namespace: str, file: str, updated: str = "") -> None:
        """New instances get the stored secret, variable and volume. The unchanged file then updates at most the service `updated`."""
        before = self.versions(namespace)
        for name, output in (("web", "throw-away v2"), ("db", "row row")):
            if LAUNCHES_SERVICES and name in before:
                wait_until(lambda: f"| {output} in {self.user.home}/" in self.user.attempt("logs", name, "--namespace", namespace).stdout)
        self.user.run("up", file, "--namespace", namespace, "--wait", "0s")
        self.assertEqual(self.versions(namespace), {name: version + (name == updated) for name, version in before.items()})

    @for_each_sample("backup")  # Namespaces came with the same release as backups.
    def test_a_namespace_continues(self) -> None:
        self.start_cluster()
        self.assert_continues("shop", "registry/services.yaml")

    @for_each_sample("state_folder")
    def test_a_state_folder_is_handed_over(self) -> None:
        self.start_cluster()
        folder, recorded = self.copy("state_folder") / "state", self.expected("state_folder")
        self.user.run("handover", "--state-dir", folder, "--namespace", "blog", "--master", self.master.address)
        for one in recorded["services"]:  # A handover does not carry over the folder's journal, which has these two lists.
            one.pop("events", None)
            one.pop("ends", None)
        self.assert_answers({"ps --namespace blog": recorded})
        # The late 0.1.0 stored `web` without the default memory, which the next `up` adds.
        self.assert_continues("blog", "state_folder/services.yaml", updated="web" if self.commit == "aa9b17a6" else "")

    @for_each_sample("compose")
    def test_a_compose_project_stays_in_its_namespace_and_on_its_volume(self) -> None:
        sample, recorded = self.copy("compose"), self.expected("compose")
        self.lead("master", sample / "master")
        self.assert_answers(recorded["answers"])
        self.user.home = sample / "wiki"
        self.user.variables |= recorded["variables"]
        for command in recorded["commands"]:
            self.user.run(*command.split(), *(("--wait", "0s") if command.startswith("up ") else ()))
        self.assert_answers(recorded["answers"])

    @for_each_sample("export")
    def test_an_export_is_imported(self) -> None:
        self.lead("local", self.user.home / "local", "--resources", "cpus:1;mem:128;disk:100")
        database = service("db", data={"path": "data", "size": "10MB"})
        self.addCleanup(self.user.run, "down", "--namespace", "new", "--yes")
        self.user.run("up", self.user.file({"namespace": "new", "services": [database]}))
        with self.unchanged(self.copy("export")) as export:
            self.user.run("data", "import", "db", "--namespace", "new", "--file", export / "db.tar")
        used, = (volume["id"] for volume in self.ask("ps --namespace new")["services"][0]["volumes"] if volume["state"] == "used")
        files = (self.user.home / "local/volumes/roles/new" / used).iterdir()
        self.assertEqual({file.name: file.read_text() for file in files}, self.expected("export"))


class Machines(SampleCase):
    @for_each_sample("machine")
    def test_a_machine_keeps_its_accounts_logins_and_services(self) -> None:
        sample = self.copy("machine")
        admin, team = sample_host(self.addCleanup, sample), Person(self.addCleanup)
        team.variables["HOME"] = str(sample / "team")
        admin.start("init")
        self.assert_answers(self.expected("machine")["admin"], admin)
        self.assert_answers(self.expected("machine")["team"], team)


class Records(SampleCase):
    @for_each_sample("usage")
    def test_a_usage_record_has_the_same_sums(self) -> None:
        with self.unchanged(self.copy("usage")):
            self.assert_answers({"usage usage": self.expected("usage")})

    @for_each_sample("import")
    def test_an_imported_scenario_has_the_same_agents_and_tasks(self) -> None:
        with self.unchanged(self.copy("import")):
            self.assert_answers({"run import/cluster.yaml": self.expected("import")})
            losses = [loss["what"] for loss in self.ask("run import/cluster.yaml").get("losses", [])]
        self.assertEqual(any("import it again" in loss for loss in losses), self.commit == "aa9b17a6", losses)

    @for_each_sample("history")
    def test_a_history_has_the_same_events(self) -> None:
        with self.unchanged(self.copy("history")) as folder:
            for name, recorded in self.expected("history").items():
                with self.subTest(name):
                    ran = self.user.attempt("replay", folder / name, "--print")
                    lines = ran.stdout.splitlines()
                    self.assertIn(ran.returncode, (0,) if recorded["digest"] else (0, 3), ran.stderr)
                    self.assertEqual(lines[:recorded["events"]], (folder / f"{name}.events").read_text().splitlines())
                    self.assertIn(recorded["digest"], (None, lines[-1]))


def all_files() -> Iterator[tuple[str, bytes]]:
    """Returns the name and the content of each expectation, and of each file in an archive. The content of a link is its target."""
    for file in SAMPLES.glob("*/*.json"):
        yield f"{file.parent.name}/{file.name}", file.read_bytes()
    for file in SAMPLES.glob("*/*.tar.xz"):
        with tarfile.open(file) as archive:
            for member in archive:
                content = archive.extractfile(member) if member.isfile() else None
                yield f"{file.parent.name}/{member.name}", content.read() if content else member.linkname.encode()


class Collection(unittest.TestCase):
    def test_each_release_has_each_store_that_it_can_write(self) -> None:
        self.assertLessEqual({"c181436", "aa9b17a6", "b4710ca9", "08fc370e", "05b9e090"}, set(sampled_commits()))
        self.assertEqual({str(file.relative_to(SAMPLES)) for file in SAMPLES.glob("*/*")},
                         {f"{commit}/{store}{suffix}" for commit in sampled_commits() for store in stores_of(commit)
                          for suffix in (".tar.xz", ".json")})

    def test_the_samples_are_small(self) -> None:
        self.assertLess(sum(file.stat().st_size for file in SAMPLES.glob("*/*")), 2_000_000)

    def test_the_samples_name_nothing_of_a_real_machine(self) -> None:
        for name, content in all_files():
            with self.subTest(name):
                outside = re.sub(bytes(ORIGIN) + rb"[\w./-]*", b"", content)
                self.assertEqual(re.findall(rb"/(?:home|mnt|opt|root|srv|tmp|var|work)/[\w./-]*", outside), [])
                self.assertLessEqual(set(re.findall(rb"root@([\w.-]+)", content)), {HOSTNAME.encode()})
                self.assertLessEqual(set(re.findall(rb"(?<![\w.])\d+(?:\.\d+){3}(?![\w.])", content)), {b"127.0.0.1"})
                if name.endswith("/pid"):
                    self.assertEqual(int(content), UNUSED_PID)

    def test_the_only_keys_are_those_that_the_sample_clusters_have_made_for_themselves(self) -> None:
        for name, content in all_files():
            if b"PRIVATE KEY" in content or name.endswith("key"):
                self.assertRegex(name, r"^\w+/(machine/folder/(agent|master)/\w+\.key|\w+/\w+/secrets\.key|.*/agents/0/token_key)$")


if __name__ == "__main__":
    unittest.main()
