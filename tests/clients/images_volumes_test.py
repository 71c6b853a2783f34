#!/usr/bin/env python3
"""Tests volumes, modes and settings of images where `docker run` is no measure: rights, refusals and tasks without an image."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, started
from docker_tasks import Tasks, grace
from image_cases import BIND_SERVICE, attribute, link
from images import BUSYBOX, Image, ImageTest, layer, missing, shell
from wrapped_cluster import WrappedCluster

IMAGE = {"mesos": {"image": {"type": "DOCKER", "docker": {"name": "one"}}}}


class Case(ImageTest):
    WRAPPER: tuple[str, ...] = ()

    def setUp(self) -> None:
        super().setUp()
        if reason := missing(BUSYBOX):
            self.skipTest(reason)
        self.host = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.host.chmod(0o755)
        self.cluster = started(self, WrappedCluster(
            "027", self.WRAPPER, *RESOURCES, "--isolation", "filesystem/linux,namespaces/ipc", "--images-dir", self.images,
            "--docker-registry", self.nowhere, "--allocation-interval", "10ms"))
        self.framework = Tasks(self, self.cluster, checkpoint=False)
        self.count = 0
        self.image()

    def image(self, *files: Any, **config: Any) -> None:
        Image(shell(), layer(("srv", None), *files), **config).save(self.images + "/one.tar")

    def result(self, script: str, *volumes: str, user: str = "root", **container: Any) -> str:
        """The output of a task, or why it failed. `volumes`: `SOURCE:TARGET`."""
        self.count += 1
        name = f"t{self.count}"
        mounts = [{"host_path": each.split(":")[0], "container_path": each.split(":")[1], "mode": "RW"} for each in volumes]
        self.framework.start(name, {"value": script, "user": user}, container={"type": "MESOS", "volumes": mounts, **container})
        state, message, _ = self.framework.end(name)
        return str(self.cluster.output(name) if state == "TASK_FINISHED" else message)


class Volumes(Case):
    def test_they_nest_and_have_devices_without_an_image(self) -> None:
        self.assertEqual(self.result(f"echo x > {self.host}/sub/x; cat deep/inner/x; head -c 2 {self.host}/zero | wc -c",
                                     f"deep/inner:{self.host}/sub", f"./outer/:{self.host}/", f"/dev/zero:{self.host}/zero"), "x\n2\n")
        self.assertEqual(os.listdir(self.host), [])

    def test_nothing_is_made_on_the_host_that_the_user_could_not_make(self) -> None:
        self.image(link("way", "/srv/new"))
        for volumes, container in (((f"{self.host}:/srv", "own:/srv/new"), IMAGE), ((f"{self.host}:/srv", "own:/way"), IMAGE),
                                   ((f"{self.host}/new:/srv",), IMAGE), ((f"{self.host}:/srv", "own:/srv/new"), {})):
            self.assertIn("Permission denied", self.result("true", *volumes, user="nobody", **container))
        self.assertEqual(os.listdir(self.host), [])

    def test_links_of_an_image_stay_in_its_root(self) -> None:
        self.image(link("a", f"{self.host}/a"), link("b", "../" * 20 + f"{self.host}/b"), link("c", f"/proc/self/root{self.host}/c"),
                   link("etc/hosts", f"{self.host}/hosts"), Volumes={"/a/v": {}}, WorkingDir="/b/w")
        self.assertEqual(self.result(f"ls {self.host}", "x:/a/x", "x:/b/x", "x:/c/x", **IMAGE), "a\nb\nc\n")
        self.assertEqual(os.listdir(self.host), [])

    def test_what_cannot_be_mounted_is_named(self) -> None:
        self.image(link("loop", "loop"))
        for why, *volumes in (("/loop/x: Too many levels", "x:/loop/x"), ("two volumes have this", "x:/a", "y:/a/"),
                              ("path other than '/'", "x://"), ("/etc/passwd: a folder cannot replace a file", "x:/etc/passwd")):
            self.assertIn(why, self.result("true", *volumes, **IMAGE))

    def test_a_folder_of_the_sandbox_takes_after_the_image_and_not_the_host(self) -> None:
        self.image(("var", None, {"uid": 1234, "mode": 0o750}))
        for user, result in ("root", "1234 750\n0 755\n"), ("nobody", "65534 750\n65534 755\n"):
            self.assertEqual(self.result("stat -c '%u %a' /var /usr", "a:/var", "b:/usr", user=user, **IMAGE), result)


class Settings(Case):
    def test_another_user_reaches_the_sandbox_also_through_folders_that_were_closed(self) -> None:
        for _ in range(2):
            self.assertEqual(self.result("umask > $MESOS_SANDBOX/x; cat x", user="nobody"), "0022\n")
            runs = next(Path(self.cluster.folder.name).glob("new/work/agents/0/slaves/*/frameworks/*/executors/t1/runs"))
            for folder in runs.parents[:8]:
                folder.chmod(0o700)

    def test_shared_memory_has_the_size_that_was_asked_for(self) -> None:
        self.assertEqual(self.result("echo $(($(stat -fc '%b * %S' /dev/shm) >> 20))", linux_info={"shm_size": 3}, **IMAGE), "3\n")

    def test_an_unknown_stop_signal_is_refused(self) -> None:
        self.image(StopSignal="SIGNONE")
        self.assertIn("the image's StopSignal: 'SIGNONE'", self.result("true", **IMAGE))

    def test_the_stop_signal_is_sent_among_the_processes_of_the_agent(self) -> None:
        self.image(StopSignal="3")
        self.framework.start("t", "trap 'echo quit; exit' 3; echo ready; while :; do sleep 0.1; done", kill_policy=grace(60),
                             container={"type": "MESOS", "linux_info": {"share_pid_namespace": True}, **IMAGE})
        self.framework.running("t")
        self.cluster.first_line("t")
        self.framework.kill("t")
        self.framework.end("t")
        self.assertEqual(self.cluster.output("t"), "ready\nquit\n")

    def test_the_stop_signal_reaches_a_program_behind_one_that_passes_nothing_on(self) -> None:
        self.image(("app", b"#!/bin/sh\ntrap 'echo cleaned; exit' TERM; echo ready; while :; do sleep 0.1; done"),
                   ("script", b"#!/bin/sh\n/app; echo ended"))
        for name, words in ("script", ["/script"]), ("program", ["busybox", "time", "/app"]):
            self.framework.start(name, {"shell": False, "value": words[0], "arguments": words}, kill_policy=grace(60),
                                 container={"type": "MESOS", **IMAGE})
            self.framework.running(name)
            self.cluster.first_line(name)
            self.framework.kill(name)
            self.framework.end(name)
            self.assertEqual(self.cluster.output(name), "ready\ncleaned\n")

    def test_files_keep_the_attributes_of_users_only(self) -> None:
        try:
            os.setxattr(self.host, "user.a", b"")
        except OSError as error:
            self.skipTest(f"needs extended attributes: {error}")
        folder = self.unpacked(("a", b"", attribute("user.a", "b")), ("d", None, attribute("trusted.overlay.redirect", "/a")))
        self.assertEqual(os.getxattr(folder + "/a", "user.a"), b"b")
        self.assertNotIn("trusted.overlay.redirect", os.listxattr(folder + "/d"))


class Privacy(Case):
    def neighbour(self) -> str:
        """The way through /proc to a folder that only root can reach otherwise."""
        self.inner = self.host / "closed/inner"
        self.inner.mkdir(parents=True)
        self.inner.chmod(0o777)
        self.inner.parent.chmod(0o700)
        process = self.enterContext(subprocess.Popen(["cat"], stdin=subprocess.PIPE, cwd=self.inner))
        return f"/proc/{process.pid}/cwd"

    def test_the_folder_of_another_process_is_no_working_folder(self) -> None:
        self.image(link("way", self.neighbour()), WorkingDir="/way")
        self.assertIn("/way: ", self.result("touch x", user="nobody", linux_info={"share_pid_namespace": True}, **IMAGE))
        self.assertEqual(os.listdir(self.inner), [])

    def test_no_volume_is_made_in_the_folder_of_another_process(self) -> None:
        self.assertIn("/cwd/new: ", self.result("true", self.neighbour() + "/new:/srv", user="nobody", **IMAGE))
        self.assertEqual(os.listdir(self.inner), [])

    def test_no_home_is_read_from_the_folder_of_another_process(self) -> None:
        self.image(link("etc/passwd", self.neighbour() + "/passwd"))
        (self.inner / "passwd").write_text("nobody:x:65534:65534::/private:/bin/sh\n")
        self.assertEqual(self.result("echo $HOME", user="nobody", linux_info={"share_pid_namespace": True}, **IMAGE), "/\n")

    def test_no_program_is_found_through_the_open_folders_of_the_init(self) -> None:
        self.image(Cmd=["true"], Env=["PATH=" + ":".join(f"/proc/self/fd/{number}/bin" for number in range(3, 64))])
        self.framework.start("t", {"shell": False}, container={"type": "MESOS", **IMAGE})
        self.assertIn("true: No such file", self.framework.end("t")[1])

    def test_other_users_cannot_read_what_a_task_writes_over_its_image(self) -> None:
        self.framework.start("t", "echo x > /srv/key; echo ready; exec sleep 1000", container={"type": "MESOS", **IMAGE})
        self.framework.running("t")
        self.cluster.first_line("t")
        key, = Path(self.cluster.folder.name).glob("new/work/agents/0/slaves/*/frameworks/*/executors/t/runs/*.root/upper/srv/key")
        ran = subprocess.run(["cat", key], user=65534, group=65534, extra_groups=[], capture_output=True, check=False)
        self.assertEqual((ran.returncode, ran.stdout), (1, b""))


class FewCapabilities(Case):
    WRAPPER = ("setpriv", "--bounding-set=-setfcap")

    def test_the_one_that_an_image_needs_is_named(self) -> None:
        self.image(("ping", b"", attribute("security.capability", BIND_SERVICE)))
        self.assertIn("ping: the file has capabilities, so the agent needs CAP_SETFCAP", self.result("true", **IMAGE))


if __name__ == "__main__":
    unittest.main()
