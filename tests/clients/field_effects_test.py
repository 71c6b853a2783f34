#!/usr/bin/env python3
"""Shows the effects of fields without a Docker engine. field_effects.txt says of which."""

import json
import os
import shutil
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

import field_effects
import secret_case
from agent_api import AgentApi, new_id
from cluster import started
from docker_case import NO_FOLDERS
from docker_tasks import grace
from fetching import Server
from field_case import FieldCase, Json, image, labels, variables
from images import BUSYBOX, Image, layer, missing, shell
from module_case import loading
from rights import needs_other_users

# Prints its first two events.
EXECUTOR = {"shell": False, "value": sys.executable, "environment": variables(PYTHONPATH=os.path.dirname(os.path.abspath(__file__))),
            "arguments": [sys.executable, "-Bc", "import executor, json, os; events = executor.Executor(os.environ).events(); "
                          "print(json.dumps([next(events), next(events)]))"]}


@unittest.skipIf(missing(BUSYBOX), missing(BUSYBOX) or "")
class Mesos(field_effects.Contained, field_effects.WithTerminal):
    @classmethod
    def flags(cls) -> tuple[str, ...]:
        (cls.folder / "no-folders").write_text(NO_FOLDERS)
        (cls.folder / "no-links").write_text(NO_FOLDERS.replace("mkdir", "symlink"))
        return ("--isolation", "filesystem/linux,linux/seccomp,linux/capabilities,posix/rlimits,cgroups/cpu,cgroups/mem",
                "--cgroups-root", "meseta-fields", "--images-dir", str(cls.folder),
                "--seccomp-config-dir", str(cls.folder), "--seccomp-profile-name", "no-links")

    def test_seccomp(self) -> None:
        for seccomp, made in (({}, ["a"]), ({"profile_name": "no-folders"}, ["b"]), ({"unconfined": True}, ["a", "b"])):
            self.assertEqual(self.words("mkdir a; ln -s a b; echo ?", {"linux_info": {"seccomp": seccomp}}), made)

    def test_limits(self) -> None:
        name = self.start(field_effects.STAY, limits={"cpus": {"value": 1.5}, "mem": {"value": 128}})
        container = self.framework.running(name)["container_status"]["container_id"]["value"]
        root = Path("/sys/fs/cgroup")
        cgroups = [*root.glob(f"meseta-fields/{container}"), *root.glob(f"*/meseta-fields/{container}")]
        files = [cgroup / file for cgroup in cgroups for file in ("cpu.max", "cpu.cfs_quota_us", "memory.max", "memory.limit_in_bytes")]
        self.assertEqual({int(file.read_text().split()[0]) for file in files if file.exists()}, {150_000, 128 << 20})

    def test_images(self) -> None:
        root = self.folder / "local"
        (root / "bin").mkdir(parents=True)
        for program in ("sh", "cat"):
            shutil.copy(BUSYBOX, root / "bin" / program)
        (root / "text").write_text("appc")
        self.assertEqual(self.words("cat /text", {"mesos": {"image": {"type": "APPC", "appc": {"name": "local"}}}}), ["appc"])
        server = started(self, Server())
        for text, forced, seen in ((b"old", False, "old"), (b"new", False, "old"), (b"new", True, "new")):
            server.pages = Image(shell(), layer(("text", text))).pages("app")
            container = {"docker": {"image": f"127.0.0.1:{server.server_port}/app", "force_pull_image": forced}}
            self.assertEqual(self.words("cat /text", container), [seen])

    def test_volume_driver(self) -> None:
        container = {"docker": {"image": "", "volume_driver": "local"},
                     "volumes": [{"container_path": "a", "host_path": "kept", "mode": "RW"}]}
        self.words("echo here > a/file", container)
        self.assertEqual(self.words("cat a/file", container), ["here"])


class Process(field_effects.BuiltIn, field_effects.WithTerminal):
    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return "--containerizers", "process", "--secrets-dir", str(cls.folder)

    def test_secrets(self) -> None:
        (self.folder / "eng").mkdir()
        (self.folder / "eng/db").write_text('{"user": "ann"}')
        self.subscribe(role="eng")
        command = secret_case.command('[ "$A $B" = "a ann" ]', A=secret_case.inline("a"), B=secret_case.named("db", key="user"))
        self.words(command)
        self.await_status(self.start(field_effects.STAY, health_check=secret_case.health(command)), healthy=True)


class Module(field_effects.Anywhere, field_effects.WithTerminal):
    CONTAINER = image("alpine")
    VARIABLE = "GIVEN_KEY"

    @classmethod
    def flags(cls) -> tuple[str, ...]:
        return *loading(wrapper={"folder": str(cls.folder)}), "--containerizers", "wrapper"

    def test_images(self) -> None:
        for container in (image("a"), {"mesos": {"image": {"type": "APPC", "appc": {"name": "a"}}}},
                          {"mesos": {}, "docker": {"image": "a"}}):
            self.assertEqual(self.words("echo $IMAGE", container), ["a"])

    def test_volumes(self) -> None:
        volumes = [{"container_path": "/a", "mode": "RO", "host_path": "/old"},
                   {"container_path": "/b", "mode": "RW", "source": {"type": "HOST_PATH", "host_path": {"path": "/new"}}}]
        self.assertEqual(self.words("echo $VOLUMES", {"volumes": volumes}), ["/old:/a:ro", "/new:/b:rw"])


class Executors(FieldCase):
    def assert_has(self, got: Json, sent: Json) -> None:
        """Events also have the defaults."""
        for key, value in sent.items():
            if isinstance(value, dict):
                self.assert_has(got[key], value)
            else:
                self.assertEqual(got[key], value)

    def test_a_custom_one_gets_its_description_and_its_tasks(self) -> None:
        both = {"name": "n", "data": "aGk=", "labels": labels(a="b"), "discovery": {"visibility": "CLUSTER", "name": "d"}}
        own = {**both, "source": "s", "type": "CUSTOM"}
        task = {**both, "command": {"value": "c"}, "container": image("i"),
                "health_check": field_effects.tcp(1), "check": field_effects.tcp(2),
                "limits": {"cpus": {"value": 1}}, "kill_policy": grace(9), "max_completion_time": {"nanoseconds": 1}}
        name = self.start_group({**own, "command": EXECUTOR}, **task)
        subscribed, launch = json.loads(self.cluster.first_line("of-" + name))
        self.assert_has(subscribed["subscribed"]["executor_info"], own)
        self.assert_has(launch["launch_group"]["task_group"]["tasks"][0], {**task, "task_id": {"value": name}})

    def test_the_default_one_runs_commands(self) -> None:
        name = self.start_group({"executor_id": {"value": "pod"}}, command={"value": "pwd"})
        self.assertIn("/executors/pod/", self.output_of(name)[0])

    @needs_other_users
    def test_nested_containers(self) -> None:
        name = self.start({"value": field_effects.STAY, "environment": variables(PARENT="p")})
        its = new_id(self.framework.running(name)["container_status"]["container_id"])
        command = {"shell": False, "value": "sh", "arguments": ["sh", "-c", "echo $PARENT $OWN; id -un; stty size; exit 7"],
                   "user": "nobody", "environment": variables(OWN="o")}
        api = AgentApi(self, self.cluster.port)
        output = api.stream("LAUNCH_NESTED_CONTAINER_SESSION", container_id=its, command=command,
                            container={"type": "MESOS", "tty_info": {"window_size": {"rows": 31, "columns": 97}}})
        self.assertEqual(output.all()[0].decode().split(), ["p", "o", "nobody", "31", "97"])
        self.assertEqual(api.wait(its), 7 << 8)


if __name__ == "__main__":
    unittest.main()
