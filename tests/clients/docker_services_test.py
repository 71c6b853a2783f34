#!/usr/bin/env python3
"""A service runs the same image as the same user on an agent with Docker and on one without."""

import base64
import json
import pathlib
import secrets
import shutil
import socket
import unittest
import unittest.mock
from typing import Any

from cluster import RESOURCES, Daemon, program_for_all, started
from docker_engine import LIGHT, Engine, Registry, need_engine
from images import DockerRegistry, Image, digest, shell
from own_network import enter_own_network
from releases import Has, Release, for_each_release
from service_case import QUICK_MASTER, Json, ServiceCase, service
from stored_files import stored_files

LOGIN = base64.b64encode(b"ann:secret").decode()
PRIVATE = f"127.0.0.1:{Registry.PORT}"
LOGINS = json.dumps({"auths": {PRIVATE: {"auth": LOGIN}}})


def setUpModule() -> None:
    need_engine()
    enter_own_network()


def image(build: str) -> Image:
    return Image(shell(), Env=["PATH=/bin", f"BUILD={build}"], User="web")


def web(name: str, says: str = "$BUILD", **more: Any) -> Json:
    """One instance on each agent."""
    return service(**{"command": f"echo {says}; exec sleep 600", "image": name, "instances": 2, "stop_grace": "0s",
                      "spread": {"by": "hostname", "max": 1}, "update": {"unavailable": 2, "failures": 1}, **more})


class Images(ServiceCase):
    engine: Engine

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = Engine(*LIGHT)
        cls.addClassCleanup(cls.engine.close)

    def setUp(self) -> None:
        super().setUp()
        self.registry = started(self, DockerRegistry())
        self.name = f"{self.registry.address}/web"
        self.variables |= {"DOCKER_CONFIG": str(self.folder), "MESETA_DOCKER_REGISTRY": self.registry.address}

    def cluster(self, *flags: str) -> None:
        self.masters = f"127.0.0.1:{started(self, Daemon('master', *QUICK_MASTER, *flags)).port}"
        both = ("--master", self.masters, *RESOURCES, "--docker-config", LOGINS, "--docker-socket", self.engine.socket)
        self.agents = [started(self, Daemon("agent", *both, "--hostname", "docker", "--containerizers", "docker,mesos")),
                       started(self, Daemon("agent", *both, "--hostname", "plain", "--isolation", "filesystem/linux",
                                            "--images-dir", str(self.folder), "--docker-registry", PRIVATE))]

    def push(self, build: str) -> None:
        image(build).push(self.registry.address, "web")

    def said(self, name: str = "web") -> list[str]:
        lines: list[str] = []

        def all_have_spoken() -> bool:
            lines[:] = ["".join(agent.output(task) or "" for agent in self.agents).strip() for task in self.tasks(name)]
            return all(lines)

        self.until(all_have_spoken)
        return lines

    def as_nobody(self, release: Release | None = None) -> None:
        """All commands from now on, and so the scheduler, run as that user."""
        for program in pathlib.Path(release.program).parent.glob("meseta*") if release else ():
            shutil.copy(program, self.folder)
        meseta = self.folder / "meseta" if release else program_for_all()
        wrapper = self.folder / "as-nobody"
        wrapper.write_text(f'#!/bin/sh\nchmod -f a+rX {self.folder}/meseta* {self.folder}/services.yaml\n'
                           f'exec setpriv --reuid 65534 --regid 65534 --clear-groups {meseta} "$@"\n')
        wrapper.chmod(0o755)
        self.file()
        shutil.chown(self.folder, 65534)
        self.enterContext(unittest.mock.patch("service_case.MESETA", str(wrapper)))

    def test_a_sensitive_command_that_cannot_start_is_not_quoted(self) -> None:
        self.cluster()
        self.push("1")
        self.variables["MESETA_NAMESPACE"] = "shop"
        del self.variables["MESETA_STATE_DIR"]
        self.addCleanup(self.meseta, "down", "--yes", "--wait", "30s", status=None)
        word = secrets.token_hex(8)
        said = self.up(web(self.name, command=[f'PASSWORD="{word}'], sensitive=["command"]), status=1)
        self.assertIn("***", said)
        self.assertNotIn(word, said + self.meseta("ps", "--json"))
        files = stored_files(*(agent.folder.name for agent in self.agents))
        self.assertEqual([path for path, content in files.items() if word.encode() in content], [])

    def test_a_version_keeps_the_image_that_its_tag_had(self) -> None:
        self.cluster()
        first = self.scheduler()
        self.push("1")
        self.up(web(self.name))
        self.push("2")
        told = self.meseta("restart", "web")
        self.assertEqual(self.said(), ["2", "2"])
        self.assertIn(digest(image("2").manifest), told)
        self.push("3")
        self.until(lambda: "unchanged; its tag now points to another image" in self.up(web(self.name)))
        first.kill()
        first.wait()
        self.scheduler()
        self.meseta("scale", "web=0")
        self.meseta("scale", "web=2")
        self.assertEqual(self.said(), ["2", "2"])
        self.meseta("rollback", "web")
        self.assertEqual(self.said(), ["1", "1"])
        self.up(web(self.name, "build $BUILD"))
        self.assertEqual(self.said(), ["build 3", "build 3"])
        self.registry.close()
        self.assertIn("the service keeps its current image, which may be out of date", self.meseta("restart", "web"))
        self.assertEqual(self.said(), ["build 3", "build 3"])

    def test_an_unchanged_service_needs_no_registry(self) -> None:
        self.push("1")
        self.cluster()
        self.scheduler()
        self.up(web("web", instances=0))
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        self.variables["MESETA_DOCKER_REGISTRY"] = f"127.0.0.1:{silent.getsockname()[1]}"
        told = self.up(web("web", instances=0))
        self.assertIn("web: unchanged\n", told)
        self.assertNotIn("warning", told)

    def test_agents_pull_the_tag_if_only_they_have_the_login(self) -> None:
        started(self, Registry("ann"))
        self.cluster()
        self.scheduler()
        image("1").push(PRIVATE, "web", Authorization="Basic " + LOGIN)
        self.up(web(PRIVATE + "/web"))
        image("2").push(PRIVATE, "web", Authorization="Basic " + LOGIN)
        self.assertRegex(self.meseta("restart", "web"), "warning: web: cannot resolve .*access denied")
        self.assertEqual(self.said(), ["2", "2"])
        (self.folder / "config.json").write_text(LOGINS)
        self.assertIn(digest(image("2").manifest), self.meseta("restart", "web"))

    def test_an_image_that_is_in_no_registry(self) -> None:
        self.engine.add_busybox(self.name, ("ENV PATH=/bin", "ENV BUILD=own"))
        (self.folder / self.registry.address).mkdir()
        image("own").save(f"{self.folder}/{self.name}.tar")
        self.cluster()
        self.scheduler()
        self.assertIn("cannot resolve the tag", self.up(web(self.name)))
        self.assertEqual(self.said(), ["own", "own"])
        self.assertIn("docker uses its cached image", self.ps()["detail"])
        self.push("other")
        for flags in (("--pull", "missing"), ()):
            self.assertNotIn("image", self.meseta("restart", "web", *flags))
            self.assertEqual(self.said(), ["own", "own"])
        self.assertIn("expected always or missing", self.meseta("restart", "web", "--pull", "often", status=2))

    def test_agents_that_take_a_short_name_from_another_place(self) -> None:
        started(self, Registry("ann"))
        image("own").save(f"{self.folder}/web.tar")
        self.push("other")
        self.cluster()
        self.scheduler()
        told = self.up(web("web", instances=1, containerizer="mesos", constraints=["hostname == plain"]))
        self.assertIn("agents use the image tag, because plain lacks the image with that digest", told)
        self.assertEqual(self.said(), ["own"])

    def test_the_user_is_that_of_the_image_unless_the_file_names_one(self) -> None:
        self.push("1")
        self.cluster()
        self.as_nobody()
        self.scheduler()
        for more, uid in (({}, "1234"), ({"user": "nobody"}, "65534"), ({"user": "root"}, "0")):
            self.up(web(self.name, "$(id -u)", **more))
            self.assertEqual(self.said(), [uid, uid], more)

    @for_each_release(having=Has.SERVICES, lacking=Has.IMAGE_USERS)
    def test_services_of_a_released_scheduler_keep_their_users_until_their_image_changes(self, release: Release) -> None:
        def both(name: str) -> list[Json]:
            return [web(name, "$(id -u)"), web(name, "$(id -u)", user="root") | {"name": "admin"}]

        def users() -> list[list[str]]:
            return [sorted(self.said(name)) for name in ("web", "admin")]

        self.as_nobody(release)
        self.push("1")
        self.cluster()
        older = self.scheduler()
        self.up(*both(self.name))
        tasks = self.tasks() + self.tasks("admin")
        older.terminate()
        older.wait()
        self.as_nobody()
        self.scheduler()
        self.assertEqual(self.up(*both(self.name)).count(": unchanged\n"), 2)
        self.assertEqual(self.tasks() + self.tasks("admin"), tasks)
        self.meseta("scale", "web=0,admin=0")
        for line in ("scale web=2,admin=2", "restart web,admin"):
            self.meseta(*line.split())
            self.assertEqual(users(), [["1234", "65534"], ["1234", "1234"]], line)
        self.up(*both(self.name + ":latest"))
        self.assertEqual(users(), [["1234", "1234"], ["0", "0"]])

    def test_the_user_of_an_image_needs_the_right_to_be_root(self) -> None:
        self.push("1")
        self.cluster("--acls", json.dumps({"run_tasks": [{"principals": {"type": "NONE"}, "users": {"values": ["root"]}}]}))
        self.as_nobody()
        self.scheduler()
        self.assertIn("as user 'root', which is needed to run as the image's user; set `user`", self.up(web(self.name), status=1))
        self.up(web(self.name, "$(id -u)", user="nobody"))
        self.assertEqual(self.said(), ["65534", "65534"])

    def test_logs_have_times_and_nothing_of_checks(self) -> None:
        self.push("1")
        self.cluster()
        self.variables["MESETA_NAMESPACE"] = "shop"
        del self.variables["MESETA_STATE_DIR"]
        self.addCleanup(self.meseta, "down", "--yes", "--wait", "30s", status=None)
        (self.folder / "token").write_text("in a file\n")
        health = {"command": "read token < /token; echo checked $token; exit 1", "interval": "100ms", "grace": "0s", "failures": 1000}
        self.up(web(self.name, "own >&2", health=health, secret_files=["token:/token"]), wait="0s")
        self.until(lambda: self.meseta("logs", "web", "--stderr", status=None).count(" | own") == 2)
        self.until(lambda: any(event["text"].endswith("status 1: checked ***") for event in self.ps()["events"]))
        self.assertRegex(self.meseta("logs", "web", "--stderr", "-t", "--since", "1h"), r"^(web\.\d+ \| 20\S+Z (own|pulled .*)\n){2,3}$")

    def test_an_agent_without_root_that_may_use_docker(self) -> None:
        self.push("1")
        self.as_nobody()
        pathlib.Path(self.engine.folder).chmod(0o711)
        shutil.chown(self.engine.socket, 65534)
        self.masters = f"127.0.0.1:{started(self, Daemon('master', *QUICK_MASTER)).port}"
        self.start("agent", "--port", "0", "--work-dir", str(self.folder / "agent"), *RESOURCES, "--containerizers", "docker,mesos",
                   "--docker-socket", self.engine.socket)
        self.scheduler()
        self.up(web(self.name, "$(id -u)", instances=1))
        self.until(lambda: " | 1234" in self.meseta("logs", "web", status=None))


if __name__ == "__main__":
    unittest.main()
