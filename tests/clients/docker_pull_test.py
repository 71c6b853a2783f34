#!/usr/bin/env python3
"""Tests how the Docker engine pulls the images of tasks from a private registry, and the examples of the docs."""

import base64
import json
import os
import pathlib
import re
import shutil
import sys
import tarfile
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import manual_page
from cluster import meseta, started, wait_until
from docker_case import Docker, open_folder, start_engine
from docker_engine import NO_SECCOMP, Registry
from docker_proxy import Proxy
from docker_tasks import docker, parameters
from fetching import Server
from images import ARCHITECTURE, Image, layer, shell


def setUpModule() -> None:
    start_engine(*NO_SECCOMP).add_host()


class Images(Docker):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        registry = Registry("ann")
        cls.addClassCleanup(registry.close)
        cls.address = f"127.0.0.1:{registry.PORT}"
        cls.engine.push("busybox", cls.address + "/team/app", "1", {
            "username": "ann", "password": "secret", "serveraddress": cls.address})

    def setUp(self):
        super().setUp()
        self.image = docker(self.address + "/team/app:1", force_pull_image=True)

    def execute(self, config, task=None, **variables):
        return meseta("execute", "--docker-socket", self.engine.socket, "--docker-config", json.dumps(config), "--task",
                      json.dumps({"command": {"value": "echo in"}, "container": self.image, **(task or {})}), **variables)

    def test_no_such_image(self):
        ran = self.execute({"auths": {self.address: {"username": "ann", "password": "secret"}}},
                           {"container": docker(self.address + "/none:1")})
        self.assertRegex(ran.stderr, "none:1 not found")

    def test_only_the_agent_has_credential_helpers(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        helper = folder / "docker-credential-own"
        helper.write_text(f"""#!/bin/sh\n[ "$1 $(cat)$A" = "get {self.address}" ] && """
                          """echo '{"Username": "ann", "Secret": "secret"}'""")
        helper.chmod(0o755)
        path = f"{folder}:{os.environ['PATH']}"
        (folder / ".dockercfg").write_text('{"credsStore": "own"}')
        task = {"command": {"value": "echo in", "uris": [{"value": f"{folder}/.dockercfg"}], "environment": {
            "variables": [{"name": "A", "value": "b"}, {"name": "PATH", "value": path}]}}}
        self.assertEqual(self.execute({"credHelpers": {self.address: "own"}}, task, PATH=path).stdout, "in\n")
        self.assertIn("no basic auth credentials", self.execute({}, task, PATH=path).stderr)
        self.assertIn("docker-credential-own: No such file", self.execute({"credsStore": "own"}, task).stderr)

    def test_a_private_registry_wants_a_login(self):
        self.launch(container=self.image)
        state, message, reason = self.end()
        self.assertEqual((state, reason), ("TASK_FAILED", "REASON_CONTAINER_LAUNCH_FAILED"))
        self.assertIn("no basic auth credentials", message)

    def test_a_login_can_be_fetched_into_the_sandbox(self):
        login = base64.b64encode(b"ann:secret").decode()
        with tempfile.TemporaryDirectory() as folder:
            os.chmod(folder, 0o755)
            for name, content in ((".dockercfg", {self.address: {"auth": login}}),
                                  ("config.json", {"auths": {"http://" + self.address: {"auth": login}}})):
                path = os.path.join(folder, name)
                with open(path, "w", encoding="utf-8") as file:
                    json.dump(content, file)
                target = {".dockercfg": ".dockercfg", "config.json": ".docker/config.json"}[name]
                with self.subTest(name):
                    self.name = name
                    self.run_task({"value": "true", "uris": [{"value": path, "output_file": target}]}, self.image)
        wait_until(lambda: "destroy" in self.logged_steps())
        self.assertEqual(self.logged_steps(), ["prepare", "launch", "fetch", "pull", "mount", "run", "wait", "destroy"])

    def test_a_link_in_the_sandbox_does_not_lead_to_the_login_of_another_user(self) -> None:
        folder = open_folder(self)
        (folder / "login").write_text(json.dumps({self.address: {"username": "ann", "password": "secret"}}))
        (folder / "login").chmod(0o600)
        (folder / "a.tar").write_bytes(layer((".dockercfg", (tarfile.SYMTYPE, f"{folder}/login"))))
        (folder / "a.tar").chmod(0o644)
        command = {"value": "true", "uris": [{"value": f"{folder}/a.tar"}]}
        self.run_task(command, self.image)
        self.refused("no basic auth credentials", {**command, "user": "nobody"}, self.image)

    def test_an_engine_can_tell_an_error_only_in_its_detail(self) -> None:
        proxy = started(self, Proxy(self.engine.socket))
        proxy.answers["/version"] = b'{"ApiVersion": "1.41"}'
        proxy.answers[f"/v1.41/images/create?fromImage={self.address}%2Fteam%2Fapp&tag=1"] = b'{"errorDetail": {"message": "no room"}}\n'
        ran = meseta("execute", "--docker-socket", proxy.path,
                     "--task", json.dumps({"command": {"value": "true"}, "container": self.image}))
        self.assertIn("no room", ran.stderr)

    def test_parameters_say_when_and_what_to_pull(self) -> None:
        registry = started(self, Server())
        name = f"127.0.0.1:{registry.server_port}/app"

        def version_with(pushed: str, *pairs: tuple[str, str]) -> str:
            registry.pages = {"/v2/": (200, {}, b"{}"), **Image(shell(), Env=[f"V={pushed}"]).pages("app")}
            self.name += "_"
            return self.run_task("echo $V", docker(name, parameters=parameters(*pairs))).strip()

        self.refused("No such image", container=docker(name, force_pull_image=True, parameters=parameters(("pull", "never"))))
        self.assertEqual(version_with("1", ("platform", "linux/" + ARCHITECTURE)), "1")
        self.assertEqual(version_with("2", ("pull", "missing")), "1")
        self.assertEqual(version_with("3", ("pull", "always")), "3")
        registry.asked.clear()
        self.refused("platform", container=docker(name, parameters=parameters(("platform", "linux/mips64le"))))
        self.assertIn("/v2/app/manifests/latest", registry.asked)

    def logged_steps(self):
        return re.findall(rf"container_step .* task={self.name} .* step=(\w+)", pathlib.Path(self.log.name).read_text())

    def test_the_page_about_docker(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(os.path.dirname(__file__), folder + "/executor", ignore=shutil.ignore_patterns("*_test.py"))
            os.mkdir(folder + "/data")
            with open(folder + "/data/greeting", "w", encoding="utf-8") as file:
                file.write("hello\n")
            here = {"/srv/": folder + "/", "meseta execute": "meseta execute --docker-socket=" + self.engine.socket,
                    '"image": "with-python"': '"image": "host", "parameters": [{"key": "volume", "value": "/usr:/usr:ro"}]'}

            def adapted(text):
                for written, meant in here.items():
                    text = text.replace(written, meant)
                return text

            manual_page.check_page(self, "docs/reference/docker.md", folder, 1, adapted)
            manual_page.check_page(self, "tests/clients/sessions/docker.md", folder, 6, adapted)

    def test_the_guide_serves_a_page(self) -> None:
        manual_page.check_with_cluster(self, "docs/containers/docker.md", "--containerizers=docker,mesos",
                                       f"--docker-socket={self.engine.socket}", commands=5)


if __name__ == "__main__":
    unittest.main()
