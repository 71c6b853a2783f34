"""A cluster of a release goes on under this program: its registry, its namespaces, backups and modules."""

import json
import subprocess
import unittest
from typing import Any

from cluster import MESETA, RESOURCES, meseta
from hosted_case import SECRET, HostedCase, database
from identity_test import QUICK, Program
from master_client import MasterClient, offer_to, quota, subscribed
from module_access_test import token
from module_case import BUILD, ModuleCase
from releases import ROOT, Has, Release, for_each_release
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
    def loading(self, folder: object, **modules: dict[str, str]) -> tuple[str, str]:
        libraries = [{"file": f"{folder}/modules/lib{name}.so",
                      "modules": [{"name": name, "parameters": [{"key": key, "value": value} for key, value in parameters.items()]}]}
                     for name, parameters in modules.items()]
        return "--modules", json.dumps({"libraries": libraries})

    @for_each_release(having=Has.MODULES)
    def test_its_authenticator_checks_tokens_and_its_hook_writes_launches(self, release: Release) -> None:
        events = self.folder / "events"
        modules = self.loading(release.folder, meseta_jwt={"key_file": self.write("key", KEY)}, meseta_log_hook={"file": str(events)})
        cluster = self.logging(*modules, "--hooks", "meseta_log_hook", "--http-authenticators", "meseta_jwt",
                               "--authenticate-http-readonly", *QUICK)
        statuses = [MasterClient(cluster).send("GET", "/flags", Authorization="Bearer " + token(key)).status for key in (KEY, "x" * 32)]
        self.assertEqual(statuses, [200, 401])
        framework = subscribed(self, cluster)
        framework.launch(offer_to(framework), "job", "true")
        framework.state_of("job", "TASK_FINISHED")
        lines = [json.loads(line) for line in events.read_text().splitlines()]
        self.assertEqual([(line["event"], line["task"]) for line in lines if "task" in line],
                         [("task_requested", "job"), ("task_starting", "job")])

    @for_each_release(having=Has.MODULES)
    def test_its_lua_module_decides_as_the_present_one(self, release: Release) -> None:
        def digest(*flags: str) -> str:
            ran = meseta("run", "laptop", "--json", *flags)
            self.assertEqual(ran.returncode, 0, ran.stderr)
            return str(json.loads(ran.stdout)["digest"])

        def with_module_of(folder: object) -> str:
            return digest("--set", "policy.allocator=meseta_lua",
                          *self.loading(folder, meseta_lua={"script": str(ROOT / "libs/modules/policies/best_fit.lua")}))

        released = with_module_of(release.folder)
        self.assertNotEqual(released, digest())
        if (BUILD / "modules/libmeseta_lua.so").exists():
            self.assertEqual(released, with_module_of(BUILD))


if __name__ == "__main__":
    unittest.main()
