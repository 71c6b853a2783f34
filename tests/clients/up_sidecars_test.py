#!/usr/bin/env python3
"""Steps and sidecars of services: on an agent without root, with images and a CNI network, and on a released agent."""

import json
import os
import pathlib
import shutil
import unittest
import unittest.mock
import urllib.request

import cluster
import cni_test
from images import DockerRegistry, Image, layer, shell
from releases import Has, Release, for_each_release
from service_case import service
from stack_case import StackCase

SLEEP = "; exec sleep 600"
WARY = {"healthy_for": "1m"}  # On a busy computer, a program that fails at once runs for a while.


class SidecarCase(StackCase):
    def prints(self, companion: str, text: str) -> None:
        pattern = f"agents/*/slaves/*/frameworks/*/executors/*/runs/latest/tasks/{self.tasks()[0]}{companion}/stdout"
        work = pathlib.Path(self.agents["a"].folder.name)
        self.until(lambda: any(file.read_text().count("\n") >= text.count("\n") for file in work.glob(pattern)))
        self.assertEqual([file.read_text() for file in work.glob(pattern)], [text])


class InFolder(SidecarCase):
    def add_agent_without_root(self) -> None:
        if os.geteuid() != 0:
            return self.add_agent("a")
        self.folder.chmod(0o755)
        for program in ("", "-init", "-fetch"):
            shutil.copy(cluster.MESETA + program, self.folder)
        script = self.folder / "as-nobody"  # Its third argument is the work folder.
        script.write_text('#!/bin/sh\nchown 65534 "$3"\n'
                          f'exec setpriv --reuid 65534 --regid 65534 --clear-groups {self.folder}/meseta "$@"\n')
        script.chmod(0o755)
        with unittest.mock.patch("cluster.MESETA", str(script)):
            return self.add_agent("a")

    def test_all_share_files_data_and_variables(self) -> None:
        self.cluster(agents="")
        self.add_agent_without_root()
        for name, text in (("given", "file\n"), ("fetched", "uri\n"), ("list", "{{#db}}x{{/db}}\n")):
            (self.folder / name).write_text(text)
        user = {"user": "nobody"} if os.geteuid() == 0 else {}
        tell = 'echo $WHO $(cat given fetched list made "$DATA_DIR/rows")'
        self.up(service("db", **user), service(
            command=f"tell() {{ {tell}; }}; trap tell USR1; tell; while :; do sleep 0.1; done", environment={"WHO": "all"}, **user,
            files=["given"], uris=[str(self.folder / "fetched")], templates=[{"file": "list", "signal": "USR1"}], depends_on=["db"],
            role="shop", data={"path": "store", "size": "10MB"}, health={"command": "test -e made", "interval": "100ms"},
            before=[{"name": "one", "command": "sleep 0.3; echo 1 > made; echo changed >> given; echo row >> store/rows; " + tell},
                    {"name": "two", "command": "echo 2 >> made"}],
            sidecars=[{"name": "side", "command": tell + SLEEP, "environment": {"WHO": "side"}}]))
        self.prints(".one", "all file changed uri x 1 row\n")
        self.prints(".side", "side file changed uri x 1 2 row\n")
        self.prints("", "all file changed uri x 1 2 row\n")
        self.meseta("scale", "db=2")
        self.prints("", "all file changed uri x 1 2 row\nall file changed uri xx 1 2 row\n")
        self.meseta("restart", "web")
        self.prints(".side", "side file changed uri xx 1 2 row row\n")


class InNamespace(InFolder):
    """The cases that follow are about the policy and the agent, which are the same for a folder."""

    NAMESPACE = "shop"

    def test_failures_are_named(self) -> None:
        self.cluster(agents="a")
        never = f"touch {self.folder}/ran"
        self.assertIn(".step: Command exited with status 3",
                      self.up(service("a", never, before=[{"name": "step", "command": "exit 3"}]), status=1))
        self.assertFalse((self.folder / "ran").exists())
        sick = {"command": "exit 7", "interval": "100ms", "grace": "0s"}
        self.up(service(health=sick, sidecars=[{"name": "side", "command": "exec sleep 600"}]), status=1)
        self.assertIn("the health check failed: `exit 7` exited with status 7", self.meseta("ps"))

    def test_no_step_runs_with_templates_that_are_too_large(self) -> None:
        self.cluster(agents="a")
        (self.folder / "list").write_text("{{#db}}" * 8 + "x" * 20_000 + "{{/db}}" * 8)
        self.up(service("db", instances=2))
        self.up(service(templates=["list"], before=[{"name": "step", "command": f"touch {self.folder}/ran"}], update=WARY), status=1)
        self.until(lambda: "expected at most 4 MiB" in self.meseta("logs", "web", "--stderr", status=None))
        self.assertFalse((self.folder / "ran").exists())

    def test_the_end_of_a_sidecar_replaces_the_instance(self) -> None:
        self.cluster(agents="a")
        self.up(service(sidecars=[{"name": "side", "command": f"until rm {self.folder}/end; do sleep 0.1; done"}]))
        before = self.tasks()
        (self.folder / "end").touch()
        self.until(lambda: self.tasks() and before[0] not in self.tasks())

    def test_a_job_ends_with_its_program(self) -> None:
        self.cluster(agents="a")
        self.up(service(depends_on=["once"]), jobs=[{"name": "once", "command": f"until cp made {self.folder}; do sleep 0.1; done",
                                                     "sidecars": [{"name": "side", "command": "touch made" + SLEEP}]}])
        self.assertTrue((self.folder / "made").exists())

    @for_each_release(having=Has.TASK_GROUPS, lacking=Has.SIDECARS)
    def test_a_released_agent_runs_nothing(self, release: Release) -> None:
        self.cluster(agents="")
        with unittest.mock.patch("cluster.MESETA", release.program):
            self.add_agent("a")
        never = f"touch {self.folder}/ran"
        self.assertIn("sidecars and steps need a newer agent than the one on a",
                      self.up(service(command=never, before=[{"name": "step", "command": never}], update=WARY), status=1))
        self.until(lambda: "sidecars-and-steps-need-a-newer-agent" in self.meseta("logs", "web", "--stderr", status=None))
        self.assertFalse((self.folder / "ran").exists())


class WithImages(SidecarCase):
    def test_a_list_replaces_the_whole_command_of_an_image(self) -> None:
        cni_test.setUpModule()
        registry = cluster.started(self, DockerRegistry()).address
        Image(shell(), Env=["PATH=/bin"], Cmd=["echo", "server"]).push(registry, "tool")
        self.cluster(agents="a")
        self.up(jobs=[{"name": "once", "image": registry + "/tool", "command": ["sh", "-c", "echo own"]}])
        self.assertEqual(self.output("once"), ["own"])

    def test_each_has_its_image_and_user_in_one_network(self) -> None:
        cni_test.setUpModule()
        registry = cluster.started(self, DockerRegistry()).address
        tell = 'echo $(id -u) $(cat /kind "$MESOS_SANDBOX/given" /rows/row)'
        ask = "; until busybox wget -qO- 127.0.0.1:$PORT/page; do sleep 0.1; done" + SLEEP
        Image(shell(), layer(("kind", b"app\n")), Env=["PATH=/bin"], User="web").push(registry, "app")
        Image(shell(), layer(("kind", b"tool\n")), Env=["PATH=/bin"], WorkingDir="/etc",
              Cmd=["sh", "-c", tell + ask]).push(registry, "tool")
        (self.folder / "blue.conflist").write_text(
            json.dumps({"cniVersion": "1.0.0", "name": "blue", "plugins": [cni_test.bridge(0), cni_test.PORTMAP]}))
        (self.folder / "given").write_text("file\n")
        self.cluster(agents="")
        self.add_agent("a", f"--network-cni-config-dir={self.folder}")
        self.up(service(command=f"touch own /rows/own && {tell} && exec busybox httpd -f -p $PORT", image=registry + "/app",
                        files=["given"], network="blue", ports=[8080], role="shop", data={"path": "/rows", "size": "10MB"}, stop_grace="0s",
                        health={"http": "/page", "interval": "100ms"},
                        before=[{"name": "step", "user": "nobody", "command": "echo hello > page; echo row > /rows/row; " + tell}],
                        sidecars=[{"name": "side", "image": registry + "/tool"}]))
        self.prints(".step", "65534 app file row\n")
        self.prints("", "1234 app file row\n")
        self.prints(".side", "0 tool file row\nhello\n")
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"http://10.88.0.1:{self.port('web')}/data/row", timeout=30) as answer:
            self.assertEqual(answer.read(), b"row\n")
        self.meseta("down")
        self.until(lambda: not cni_test.leftovers())


if __name__ == "__main__":
    unittest.main()
