"""A cluster of a release goes on under this program: its registry, its namespaces and backups. Its modules are refused."""

import json
import subprocess
import unittest
from typing import Any

from cluster import MESETA, RESOURCES, meseta
from hosted_case import SECRET, HostedCase, database
from identity_test import QUICK, Program
from master_client import MasterClient, quota
from module_case import ModuleCase
from releases import RELEASE_0_4, Has, Release, for_each_release
from service_case import service

KEY = "k" * 32


class InFolder(HostedCase):
    """One cluster goes through all steps, as its start takes longer than they do."""

    cluster: Program
    agent: Program

    def store(self) -> str:
        """The URL of a new registry, or nothing for the work folder."""
        return ""

    def run_program(self, program: str, *arguments: str) -> None:
        ran = subprocess.run([program, *arguments], capture_output=True, text=True, timeout=120, check=False, env=self.environment())
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)

    def start_shop(self, program: str, store: str) -> None:
        """A database, a service with a secret, a job that has finished, and one that runs until the file `go` is there."""
        key = self.folder / "key"
        key.touch(0o600)
        key.write_text(KEY)
        self.cluster = Program(self, "master", *QUICK, "--secrets-key", str(key), *(("--store", store) if store else ()), program=program)
        self.follow(self.cluster)
        self.agent = Program(self, "agent", *RESOURCES, "--master", self.masters, "--registration-backoff-factor", "20ms", program=program)
        self.addCleanup(self.end_tasks)
        self.variables["MESETA_NAMESPACE"] = "shop"
        MasterClient(self.cluster).change("UPDATE_QUOTA", force=True, quota_configs=[{**quota("eng", guarantees=1), "priority": 3}])

        (self.folder / "token").write_text(SECRET)
        web = service(command="echo $TOKEN; exec sleep 600", secrets={"TOKEN": "token"})
        jobs = [{"name": name, "command": f"cd {self.folder}; echo {name} >> ran; {rest}", "resources": "cpus:0.1;mem:32", **more}
                for name, rest, more in (("once", "true", {}), ("long", "until test -e go; do sleep 0.05; done", {"schedule": "@yearly"}))]
        self.run_program(program, "up", self.file(database(), web, jobs=jobs))
        self.call("/shop/restart", {"services": ["long"]})
        self.until(lambda: len(self.running()) == 3 and self.ran() == ["once", "long"] and self.master_agrees())

    def ran(self) -> list[str]:
        return (self.folder / "ran").read_text().split()

    def master_agrees(self) -> bool:
        """Whether it knows the same running tasks as the agent."""
        return sorted(task["id"] for task in self.cluster.page("/tasks")["tasks"] if task["state"] == "TASK_RUNNING") == self.running()

    def stored(self) -> dict[str, Any]:
        """What the registry holds, as a user sees it."""
        shop = self.call("/shop")
        services = {one["name"]: [one["version"], one.get("runs"), one.get("volumes"), [instance["task"] for instance in one["instances"]]]
                    for one in shop["services"]}
        return {**services, **{key: shop[key] for key in ("framework_id", "problems", "unknown_instances", "unknown_volumes")},
                "quotas": self.cluster.page("/quota")["configs"]}

    def restart_master_as(self, program: str) -> None:
        self.cluster.restart(program=program)
        self.follow(self.cluster)
        self.until(self.master_agrees)

    @for_each_release(having=Has.NAMESPACES | Has.STORES | Has.BACKUPS)
    def test_a_namespace_survives_the_upgrade_a_restore_and_the_way_back(self, release: Release) -> None:
        store, backup = self.store(), str(self.folder / "backup")
        self.start_shop(release.program, store)
        place, before, tasks = store or self.cluster.folder.name, self.stored(), self.running()
        self.assertEqual([run["failure"] for run in before["once"][1]], [""])
        self.run_program(release.program, "registry", "backup", place, backup)

        self.restart_master_as(MESETA)
        self.assertEqual((self.stored(), self.running()), (before, tasks))
        self.assertFalse(self.cluster.logged("registry_of_earlier_release"))

        MasterClient(self.cluster).change("UPDATE_QUOTA", force=True, quota_configs=[quota("later", guarantees=1)])
        self.cluster.stop()
        self.meseta("registry", "restore", backup, place, "--replace")
        self.agent.restart(program=MESETA)
        self.restart_master_as(MESETA)
        self.until(lambda: self.ps()["state"] != "held")
        self.assertEqual((self.stored(), self.running()), (before, tasks))

        (self.folder / "go").touch()
        self.run_program(release.program, "restart", "db,web")
        self.assertEqual([self.newest_output(name) for name in ("db", "web")], ["2", SECRET])
        self.until(lambda: self.ps("long")["state"] == "scheduled")
        after = self.stored()
        self.assertEqual([run["failure"] for run in after["long"][1]], [""])

        self.restart_master_as(release.program)
        self.assertEqual((self.stored(), self.ran()), (after, ["once", "long"]))


class Modules(ModuleCase):
    def assert_modules_refused(self, release: Release) -> None:
        folder = release.folder / "modules"
        advice = "it was built for another version of the module API; build it again with this version of Meseta"

        def loading(name: str, **place: str) -> tuple[str, str]:
            return "--modules", json.dumps({"libraries": [{**place, "modules": [{"name": name}]}]})

        for name in ("meseta_jwt", "meseta_log_hook", "meseta_lua"):
            file = folder / f"lib{name}.so"
            self.refused_start(f"{file}: {advice}", *loading(name, file=str(file)))

        # With LD_DEBUG, the dynamic linker reports each library that it loads.
        (self.folder / "libold.so").symlink_to(folder / "libmeseta_log_hook.so")
        flag, text = loading("meseta_log_hook", file="libold.so")
        ran = meseta("module", flag, text, LD_LIBRARY_PATH=str(self.folder), LD_DEBUG="files")
        self.assertEqual(ran.returncode, 2, ran.stderr)
        self.assertIn(f"{self.folder}/libold.so: {advice}", ran.stderr)
        self.assertIn("file=libc.so", ran.stderr)
        self.assertNotRegex(ran.stderr, r"file=\S*libold")

    @for_each_release(having=Has.MODULES)
    def test_they_are_refused_without_being_loaded(self, release: Release) -> None:
        self.assert_modules_refused(release)

    @unittest.skipUnless(RELEASE_0_4.find(".tar.xz"), "needs the programs of 0.4.0 in the folder RELEASED_PROGRAMS")
    def test_they_are_refused_also_with_the_same_version_number(self) -> None:
        self.assert_modules_refused(RELEASE_0_4)


if __name__ == "__main__":
    unittest.main()
