"""Volumes and secrets in a cluster whose master and agent have different versions."""

import glob
import subprocess
import unittest
from collections.abc import Iterator

from cluster import MESETA
from docker_tasks import Tasks, docker
from field_case import SMALL
from identity_test import ARCHIVES
from master_client import Json
from volume_life import ROLE, VolumeLife, operation, space, volume_on

SECRET = {"type": "VALUE", "value": {"data": "c2VzYW1l"}}
READS_SECRET = {"value": 'test "$A" = sesame', "environment": {"variables": [{"name": "A", "type": "SECRET", "secret": SECRET}]}}
VARIABLE = "command.environment.variables.secret"
NAMED = {"container_path": "/mnt", "mode": "RW", "source": {"type": "DOCKER_VOLUME", "docker_volume": {"name": "db"}}}
VOLUME = volume_on(space(10))
REFUSED: dict[str, Json] = {
    "resources.disk.persistence": {"resources": [*SMALL, VOLUME]},
    VARIABLE: {"command": READS_SECRET},
    "health_check." + VARIABLE: {"health_check": {"type": "COMMAND", "command": READS_SECRET}},
    "check.command." + VARIABLE: {"check": {"type": "COMMAND", "command": {"command": READS_SECRET}}},
    "executor." + VARIABLE: {"command": None, "executor": {"executor_id": {"value": "e"}, "command": READS_SECRET}},
    "container.volumes.source.docker_volume": {"container": {"type": "MESOS", "volumes": [NAMED]}},
    "container.volumes.source.secret": {"container": docker(volumes=[{**NAMED, "source": {"type": "SECRET", "secret": SECRET}}])},
    "container.docker.volume_driver": {"container": {
        **docker(volume_driver="local", volumes=[{"container_path": "/mnt", "mode": "RW", "host_path": "db"}]), "type": "MESOS"}},
}


@unittest.skipUnless(glob.glob(ARCHIVES), "needs the released programs (optional)")
class MixedVersions(VolumeLife):
    def releases(self) -> Iterator[str]:
        for archive in glob.glob(ARCHIVES):
            folder = self.plain_disk()
            subprocess.run(["tar", "-xf", archive, "-C", folder], check=True)
            yield str(folder / "meseta")
            self.doCleanups()

    def end_of(self, launch: Json) -> Json:
        framework = self.accept(launch)
        status = framework.state_of("t", "TASK_FINISHED", "TASK_FAILED", "TASK_ERROR", "TASK_LOST")
        framework.call("TEARDOWN")
        return status

    def assert_applied(self) -> None:
        status = self.end_of(self.launch(VOLUME, "", command={**READS_SECRET, "value": "printf $A > data/secret"}))
        self.assertEqual(status["state"], "TASK_FINISHED", status)
        self.assertEqual((self.folder(VOLUME) / "secret").read_text(), "sesame")

    def test_the_master_refuses_what_an_older_agent_would_ignore(self) -> None:
        for program in self.releases():
            self.start(program=program)
            self.change("CREATE_VOLUMES", volumes=[VOLUME])
            tasks = Tasks(self, self.master, role=ROLE)
            for field, more in REFUSED.items():
                tasks.start(field, **{"command": "true", **more})
                state, message, _ = tasks.end(field)
                self.assertEqual(state, "TASK_ERROR", field)
                self.assertIn(f": {field}: needs an agent of 0.2.0", message)
            tasks.start("plain", {**READS_SECRET, "environment": {"variables": [{"name": "A", "type": "SECRET", "value": "sesame"}]}})
            self.assertEqual(tasks.end("plain")[0], "TASK_FINISHED")
            tasks.start("docker", "true", container=docker(volumes=[NAMED]))
            tasks.end("docker")  # This agent has no Docker, but it is asked.
            self.assertNotEqual(tasks.updates["docker"][-1]["source"], "SOURCE_MASTER")

    def test_the_refusal_ends_with_the_upgrade(self) -> None:
        for program in self.releases():
            self.start(program=program)
            self.change("CREATE_VOLUMES", volumes=[VOLUME])
            group = operation("launch_group", task_group={"tasks": self.launch(space(1), "true")["launch"]["task_infos"]},
                              executor={"type": "DEFAULT", "executor_id": {"value": "e"}, "resources": [*SMALL, VOLUME]})
            self.assertIn("executor.resources.disk.persistence: needs an agent of 0.2.0", self.end_of(group).get("message", ""))
            self.agent.program = MESETA
            self.restart()
            self.assert_applied()

    def test_an_agent_applies_them_under_an_older_master(self) -> None:
        for program in self.releases():
            if "histories of version 7" in subprocess.check_output([program, "version"], text=True):
                continue  # It accepts no newer agent.
            self.start(master=program)
            self.filled(space(10))
            self.assert_applied()
            self.restart()
            self.assert_kept(VOLUME)
            self.change("DESTROY_VOLUMES", volumes=[VOLUME])
            self.assertFalse(self.folder(VOLUME).exists())


if __name__ == "__main__":
    unittest.main()
