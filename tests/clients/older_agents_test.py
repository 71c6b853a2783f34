"""Volumes and secrets in a cluster whose master and agent have different versions."""

import unittest

from cluster import MESETA, wait_until
from docker_tasks import Tasks, docker
from field_case import SMALL
from identity_test import agents
from master_client import Json
from releases import Has, Release, for_each_release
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


class MixedVersions(VolumeLife):
    def end_of(self, launch: Json) -> Json:
        framework = self.accept(launch)
        status = framework.state_of("t", "TASK_FINISHED", "TASK_FAILED", "TASK_ERROR", "TASK_LOST")
        framework.call("TEARDOWN")
        return status

    def assert_applied(self) -> None:
        status = self.end_of(self.launch(VOLUME, "", command={**READS_SECRET, "value": "printf $A > data/secret"}))
        self.assertEqual(status["state"], "TASK_FINISHED", status)
        self.assertEqual((self.folder(VOLUME) / "secret").read_text(), "sesame")

    @for_each_release(lacking=Has.VOLUME_DATA | Has.SECRETS)
    def test_the_master_refuses_what_an_older_agent_would_ignore_until_it_is_upgraded(self, release: Release) -> None:
        self.start(program=release.program)
        self.change("CREATE_VOLUMES", volumes=[VOLUME])
        tasks = Tasks(self, self.master, role=ROLE)
        for field, more in REFUSED.items():
            tasks.start(field, **{"command": "true", **more})
            state, message, _ = tasks.end(field)
            self.assertEqual(state, "TASK_ERROR", field)
            self.assertIn(f": {field}: needs agent version 0.2.0", message)
        tasks.start("plain", {**READS_SECRET, "environment": {"variables": [{"name": "A", "type": "SECRET", "value": "sesame"}]}})
        self.assertEqual(tasks.end("plain")[0], "TASK_FINISHED")
        tasks.start("docker", "true", container=docker(volumes=[NAMED]))
        tasks.end("docker")  # This agent has no Docker, but it is asked.
        self.assertNotEqual(tasks.updates["docker"][-1]["source"], "SOURCE_MASTER")
        tasks.disconnect()  # The next frameworks get its offers.

        group = operation("launch_group", task_group={"tasks": self.launch(space(1), "true")["launch"]["task_infos"]},
                          executor={"type": "DEFAULT", "executor_id": {"value": "e"}, "resources": [*SMALL, VOLUME]})
        self.assertIn("executor.resources.disk.persistence: needs agent version 0.2.0", self.end_of(group).get("message", ""))
        self.agent.program = MESETA
        self.restart()
        self.assert_applied()
        tasks.subscribe()  # For its teardown.
        tasks.next("SUBSCRIBED")

    @for_each_release(having=Has.NEWER_AGENTS)
    def test_an_agent_applies_them_under_an_older_master(self, release: Release) -> None:
        self.start(master=release.program)
        self.filled(space(10))
        self.assert_applied()
        self.restart()
        self.assert_kept(VOLUME)
        self.change("DESTROY_VOLUMES", volumes=[VOLUME])
        self.assertFalse(self.folder(VOLUME).exists())

    @for_each_release(having=Has.VOLUME_DATA | Has.SECRETS)
    def test_a_volume_stays_in_use_through_the_upgrade_of_master_and_agent(self, release: Release) -> None:
        self.start(master=release.program, program=release.program)
        self.filled(space(10))
        self.master.restart(program=MESETA)
        wait_until(lambda: agents(self.master))
        self.assert_applied()
        framework = self.accept(self.launch(VOLUME, "until test -e data/go; do sleep 0.02; done; cp data/rows data/copy"))
        framework.state_of("t", "TASK_RUNNING")
        self.agent.program = MESETA
        self.restart()
        self.assert_kept(VOLUME)
        (self.folder(VOLUME) / "go").touch()
        self.assertEqual(framework.state_of("t", "TASK_FINISHED", "TASK_FAILED", "TASK_LOST")["state"], "TASK_FINISHED")
        self.assertEqual((self.folder(VOLUME) / "copy").read_text(), "kept")
        framework.call("TEARDOWN")
        self.change("DESTROY_VOLUMES", volumes=[VOLUME])
        self.assertFalse(self.folder(VOLUME).exists())


if __name__ == "__main__":
    unittest.main()
