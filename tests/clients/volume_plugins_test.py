#!/usr/bin/env python3
"""Tests Docker's volume plugins in Mesos containers, with rclone and with a plugin that fails on demand."""

import itertools
import json
import os
import shutil
import signal
import ssl
import subprocess
import sys
import unittest
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

import manual_page
from cluster import meseta, wait_until
from named_volume_case import Answer, Plugin, VolumeTest, named
from own_network import ENDED, enter_own_network, shell
from two_computers import need

DB = named("db", driver="mock")


def setUpModule() -> None:
    enter_own_network()


class Rclone(VolumeTest):
    def setUp(self) -> None:
        need("rclone", "fusermount")
        if not os.access("/dev/fuse", os.W_OK):
            self.skipTest("needs /dev/fuse")
        super().setUp()

    def serve(self) -> "subprocess.Popen[bytes]":
        socket = self.folder / "rclone.sock"
        socket.unlink(missing_ok=True)
        plugin = self.enterContext(subprocess.Popen(
            ["rclone", "serve", "docker", "--quiet", f"--socket-addr={socket}", f"--base-dir={self.folder}/mounted",
             f"--cache-dir={self.folder}/cache", f"--config={self.folder}/rclone.conf"]))
        self.addCleanup(plugin.terminate)
        wait_until(lambda: subprocess.call(["curl", "-so/dev/null", "--unix-socket", socket, "http://localhost"]) == 0)
        return plugin

    def test_execute_uses_a_local_volume_and_a_plugin(self) -> None:
        manual_page.check_page(self, "tests/clients/sessions/named_volumes.md", self.folder, 10, lambda text: text)

    def test_tasks_share_a_mount_until_the_last_one_ends(self) -> None:
        plugin = self.serve()
        self.start(checkpoint=True)
        (self.folder / "remote").mkdir()
        volume = named("db", driver="rclone", remote=f"{self.folder}/remote", allow_other="true")
        self.output("echo kept > data/a", volume)
        self.assertEqual((self.folder / "remote/a").read_text(), "kept\n")
        tasks = [self.running(volume), self.running(volume)]
        self.restart(signal.SIGKILL)
        self.assertEqual(self.output("cat data/a", named("db", driver="rclone"), user="nobody"), ["kept"])
        for task in tasks:
            self.assertTrue((self.folder / "mounted/db").is_mount())
            self.kill(task)
        self.assertFalse((self.folder / "mounted/db").is_mount())
        plugin.terminate()
        plugin.wait()
        self.serve()
        self.assertEqual(self.output("cat data/a", volume), ["kept"])
        self.refused("VolumeDriver.Create: volume must have either remote or backend type", named("new", driver="rclone"))


class MockTest(VolumeTest):
    def setUp(self) -> None:
        super().setUp()
        self.plugin = Plugin(self, self.folder / "volumes", self.folder / "mock.sock")

    def await_nothing_left(self) -> None:
        wait_until(lambda: not self.plugin.mounts and not list(self.volumes.glob("mounts/*")))


class Calls(MockTest):
    def test_a_volume_is_created_once_and_unmounted_before_the_last_update(self) -> None:
        self.start("--docker-volume-chown")
        self.output("touch data/a", named("db", driver="mock", size='5"'), user="nobody")
        self.assertEqual(self.plugin.methods(), ["Get", "Create", "Mount", "Unmount"])
        self.assertIn(("Create", {"Name": "db", "Opts": {"size": '5"'}}), self.plugin.calls)
        self.assertEqual(self.output("stat -c %U data", named("db", driver="mock", mode="RO"), user="daemon"), ["nobody"])
        self.output("! touch two/b && touch data/b && ls two/a two/b", DB, named("db", "two", "mock", "RO"))
        self.assertEqual((self.plugin.methods().count("Create"), self.plugin.mounts), (1, set()))

    def test_other_users_than_root_have_only_listed_options_and_plain_names(self) -> None:
        self.start("--docker-volume-user-options=size,iops")
        self.refused("'remote' needs a task that runs as root", named("db", driver="mock", remote="a"), user="nobody")
        self.refused("docker_volume.name", named("server/share", driver="mock"), user="nobody")
        self.refused("docker_volume.name", named("server/../share", driver="mock"))
        self.assertEqual(self.plugin.calls, [])
        self.assertEqual(self.output("stat -c %U data", named("db", driver="mock", iops="1"), user="nobody"), ["root"])
        self.output("true", named("server/share", driver="mock"))

    def test_plugins_are_found_by_their_files(self) -> None:
        shell(f"cd {self.folder}; mkdir deep; openssl req -x509 -newkey ed25519 -nodes -subj /CN=plugin "
              "-addext subjectAltName=IP:127.0.0.1 -keyout key -out cert 2>&1")
        files = {"CAFile": f"{self.folder}/cert", "CertFile": f"{self.folder}/cert", "KeyFile": f"{self.folder}/key"}
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=files["CAFile"])
        tls.load_cert_chain(files["CertFile"], files["KeyFile"])
        tls.verify_mode = ssl.CERT_REQUIRED
        plain, safe = (f"127.0.0.1:{Plugin(self, self.plugin.folder, None, each).port}" for each in (None, tls))
        self.start()
        for file, text, why in (
                ("deep/deep.spec", f"\ufeffunix://{self.folder}/mock.sock \r\n", ""),
                ("tcp.spec", f"tcp://{plain}", ""),
                ("http.json", json.dumps({"addr": f"http://{plain}/", "TLSConfig": None}), ""),
                ("tls.json", json.dumps({"Addr": f"https://{safe}", "TLSConfig": files}), ""),
                ("stranger.json", json.dumps({"Addr": f"https://{safe}", "TLSConfig": {**files, "CAFile": ""}}), "certificate"),
                ("down.spec", f"unix://{self.folder}/none", "Plugin.Activate: No such file"),
                ("bare.spec", plain, "bare.spec: expected the address"),
                ("long.spec", " " * 70_000, "long.spec: expected a file of at most"),
                ("list.json", "[]", "list.json: expected a JSON object with the field Addr")):
            (self.folder / file).write_text(text)
            volume = named("db", driver=Path(file).stem)
            if why:
                self.refused(why, volume)
            else:
                self.output("true", volume)

    def test_a_bad_answer_fails_the_task_and_leaves_no_mount(self) -> None:
        Plugin(self, self.folder / "others", self.folder / "good.sock").mounts = self.plugin.mounts
        self.start()
        for method, status, answer, why in (
                ("Activate", 200, {"Implements": ["NetworkDriver"]}, "is not a VolumeDriver"),
                ("Create", 200, {"Err": "no\nroom"}, "'db' of driver 'mock': VolumeDriver.Create: no room"),
                ("Mount", 404, b"gone\xff", "VolumeDriver.Mount: status 404 gone"),
                ("Mount", 200, b"<html>", "not JSON"),
                ("Mount", 200, b" " * (2 << 20), "body limit"),
                ("Mount", 200, {}, "expected a Mountpoint"),
                ("Mount", 200, {"Mountpoint": "/"}, "expected a Mountpoint"),
                ("Mount", 200, {"Mountpoint": f"{self.folder}/none"}, "none: No such file")):
            self.plugin.fail(method, status, answer)
            self.refused(why, named("db", "good", "good"), DB)
        self.await_nothing_left()

    def test_tasks_that_wait_for_a_plugin_stall_no_other_and_can_be_killed(self) -> None:
        self.start("--docker-volume-plugin-timeout=1hrs")
        self.plugin.stall("Mount")
        first = self.begin("true", DB)
        wait_until(lambda: self.plugin.mounts)
        others = [self.begin("true", DB) for _ in range(12)]
        self.output("true", named("other", driver="mock"), named("db", "local"))
        self.kill(first)
        self.kill(others.pop())
        self.plugin.resume.set()
        for task in others:
            self.update(task, "TASK_FINISHED")
        self.await_nothing_left()

    def test_a_call_times_out(self) -> None:
        self.start("--docker-volume-plugin-timeout=1secs")
        self.plugin.stall("Mount")
        self.refused("no answer within --docker-volume-plugin-timeout", DB)
        self.await_nothing_left()

    def test_a_failed_unmount_is_tried_again(self) -> None:
        self.start()
        self.plugin.fail("Unmount", 500, {"Err": "busy"})
        self.output("true", DB)
        self.await_nothing_left()
        wait_until(lambda: "VolumeDriver.Unmount: busy" in self.log.read_text())


class Restarts(MockTest):
    def test_the_agent_is_killed_before_and_after_each_call(self) -> None:
        self.start(checkpoint=True)
        for method, effect in itertools.product(("Create", "Mount", "Unmount"), (False, True)):
            def kill_agent(usual: Callable[[], Answer], effect: bool = effect) -> Answer:
                answer = usual() if effect else (500, {})
                self.agent.process.kill()
                self.agent.process.wait()
                return answer

            self.plugin.instead[method] = kill_agent
            volume = named(f"{method}-{effect}", driver="mock")
            task = self.begin("touch data/a", volume)
            wait_until(lambda: self.agent.process.returncode is not None)
            self.restart(signal.SIGKILL)
            while not any(status["task_id"]["value"] == task and status["state"] in ENDED for status in self.updates):
                self.receive()
            self.await_nothing_left()
            self.assertEqual(self.output("ls data", volume), ["a"] * (method == "Unmount"))

    def test_a_doubtful_unmount_waits_for_the_other_containers(self) -> None:
        self.start(checkpoint=True)
        task = self.running(DB)
        self.plugin.stall("Mount")
        self.begin("true", DB)
        wait_until(lambda: len(self.plugin.mounts) == 2)
        self.restart(signal.SIGKILL)
        self.output("true", DB)
        self.assertEqual(len(self.plugin.mounts), 2)
        self.kill(task)
        self.await_nothing_left()

    def test_after_a_reboot_the_plugin_can_start_late(self) -> None:
        def reboot() -> None:
            (pid,) = self.volumes.parent.glob("meta/*/*/pid")
            os.kill(int(pid.read_text()), signal.SIGKILL)
            (self.folder / "mock.sock").rename(self.folder / "away")

        self.start(checkpoint=True)
        self.running(DB)
        self.restart(signal.SIGKILL, reboot)
        wait_until(lambda: "unknown driver" in self.log.read_text())
        (self.folder / "away").rename(self.folder / "mock.sock")
        self.await_nothing_left()

    def test_an_agent_that_ends_its_tasks_unmounts(self) -> None:
        self.start()
        self.running(DB)
        self.assertEqual((self.agent.stop(), self.plugin.mounts), (0, set()))

    def test_a_cleanup_unmounts_but_not_that_of_a_copy(self) -> None:
        self.start(checkpoint=True)
        self.running(DB)
        self.agent.stop()
        copy = shutil.copytree(self.agent.folder.name, self.folder / "copy", symlinks=True)
        for work, left in ((copy, 1), (self.agent.folder.name, 0)):
            ran = meseta("agent", "--recover=cleanup", f"--work-dir={work}", f"--master=127.0.0.1:{self.master.port}",
                         f"--docker-volume-plugins-dir={self.folder}")
            self.assertEqual((ran.returncode, len(self.plugin.mounts)), (0, left), ran.stderr)


if __name__ == "__main__":
    unittest.main()
