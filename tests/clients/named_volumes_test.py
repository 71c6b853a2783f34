#!/usr/bin/env python3
"""Tests volumes of the type DOCKER_VOLUME with the driver `local` in Mesos containers."""

import os
import signal
import subprocess
import sys
import tarfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import images
from agent_api import AgentApi
from cluster import meseta, wait_until
from executor_test import encoded, executor
from framework import scalar
from named_volume_case import VolumeTest, having, named
from own_network import enter_own_network


def setUpModule() -> None:
    enter_own_network(images.BUSYBOX)


class Local(VolumeTest):
    def test_data_outlive_the_task_the_agent_and_the_sandbox(self) -> None:
        self.start("--gc-delay=1days", "--disk-watch-interval=100ms")
        first = self.begin("echo kept > data/a", named("db", driver="local"))
        self.update(first, "TASK_FINISHED")
        (output,) = {path.resolve() for path in self.volumes.parent.rglob("stdout")}
        subprocess.call(["find", self.volumes.parent, "-type", "d", "-exec", "touch", "-c", "-d", "2000-01-01", "{}", "+"])
        wait_until(lambda: not output.exists())
        self.restart(signal.SIGKILL)
        reader = self.begin("grep kept /srv/a && ! touch /srv/b && ! ls data/a", named("db", "/srv", mode="RO"), named("other"))
        self.update(reader, "TASK_FINISHED")

    def test_it_does_not_begin_again_while_its_disk_is_not_mounted(self) -> None:
        self.start()
        disk = self.volumes / "local"
        disk.mkdir(parents=True)
        subprocess.run(["mount", "-t", "tmpfs", "none", disk], check=True)
        try:
            self.update(self.begin("touch data/row", named("db")), "TASK_FINISHED")
        finally:
            subprocess.run(["umount", "--lazy", disk], check=True)
        self.assertIn("its disk is not mounted", self.update(self.begin("true", named("db")), "TASK_FAILED")["message"])

    def test_executors_groups_and_nested_containers_have_it(self) -> None:
        self.start("--container-admins=*", "--isolation=filesystem/linux,docker/volume")
        container = having(named("db"))
        custom = executor(container=container)
        custom["command"]["value"] = "echo executor >> data/a; " + custom["command"]["value"]
        self.launch("custom", executor=custom, data=encoded("stay"))
        self.update("custom", "TASK_RUNNING")
        group = {"executor_id": {"value": "pod"}, "type": "DEFAULT", "framework_id": self.framework.info["id"],
                 "resources": [scalar("cpus", 0.1), scalar("mem", 32), scalar("disk", 1)]}
        self.launch("member", "echo member >> /srv/a && grep member own/a", {**group, "container": having(named("db", "/srv"))},
                    container=having(named("db", "own")))
        self.update("member", "TASK_FINISHED")
        api = AgentApi(self, self.agent.port)
        self.assertEqual(api.wait(api.launch(None, "grep member data/a", container=container)), 0)
        nested = meseta("exec", f"--master=127.0.0.1:{self.master.port}", self.running(named("db")), "--", "cat", "data/a")
        self.assertEqual(nested.stdout, "executor\nmember\n", nested.stderr)

    def test_a_name_that_is_a_path_is_one_of_the_host(self) -> None:
        self.start()
        (self.folder / "open").mkdir()
        (self.folder / "open/a").write_text("host")
        volume = named(f"{self.folder}/open/", "/srv/", "local")
        self.assertEqual(self.output("cat /srv/a", volume), ["host"])
        self.refused("Permission denied", volume, user="nobody")

    def test_bad_requests_are_refused_by_name_and_make_nothing(self) -> None:
        self.start()
        for name in ("", ".", "..", "./data", "a/../../b", "a b", "a\0b", "-a", "a" * 256):
            self.refused("docker_volume.name: ", named(name))
        self.refused("driver_options: 'type'", named("db", type="tmpfs"))
        self.refused("driver_options: 'size'", named("/srv", size="1"))
        self.refused("driver 'no-such-driver': unknown driver", named("db", driver="no-such-driver"))
        self.refused("docker_volume.driver: '../a'", named("db", driver="../a"))
        self.refused("two volumes", named("a"), named("b"))
        self.assertFalse(self.volumes.exists())

    def test_it_belongs_to_the_first_user_and_role(self) -> None:
        self.start()
        self.assertEqual(self.output("touch data/a; stat -c %U data", named("db"), user="nobody"), ["nobody"])
        self.output(f"ls data/a && ! touch data/b && ! ls {self.volumes}/local/db/data", named("db"), user="daemon")
        self.framework.call("TEARDOWN")
        self.framework = self.master.framework(roles=["other"], capabilities=[{"type": "MULTI_ROLE"}])
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.offers = []
        self.refused("belongs to another role; choose another name, or add 'other'", named("db"), user="nobody")
        self.launch("roleless", command={"value": "true", "user": "nobody"}, container=having(named("db")),
                    resources=[{**scalar("cpus", 0.1), "allocation_info": {"role": ""}}])
        self.assertIn("add 'other'", self.update("roleless", "TASK_FAILED")["message"])
        self.output("ls data/a", named("db"))
        (self.volumes / "local/db/roles").write_text("\ufeffother\r\n*\r\n")
        self.output("ls data/a", named("db"), user="nobody")

    def test_it_is_locked_while_a_container_has_it(self) -> None:
        self.start()
        self.output("touch data/a", named("db"))
        task = self.running(named("db"))
        remove = ["flock", "-n", f"{self.volumes}/local/db/lock", "rm", "-r", f"{self.volumes}/local/db"]
        self.assertEqual(subprocess.call(remove), 1)
        self.kill(task)
        self.assertEqual(subprocess.call(remove), 0)
        self.assertEqual(self.output("ls data", named("db")), [])


class WithImage(VolumeTest):
    def setUp(self) -> None:
        super().setUp()
        web = {"uid": 1234, "gid": 77}
        files = images.layer(("db", None, {**web, "mode": 0o775}), ("db/sub/a", b"image", {**web, "mtime": 1000}),
                             ("db/hard", (tarfile.LNKTYPE, "db/sub/a"), {**web, "mtime": 1000}),
                             ("db/link", (tarfile.SYMTYPE, "/etc/passwd")), ("db/closed", b"x", {"mode": 0o600}),
                             ("way", (tarfile.SYMTYPE, "/db")))
        images.Image(images.shell(), files, User="web").save(self.folder / "app.tar")
        self.start()

    def test_a_new_volume_gets_the_files_and_the_owner_once(self) -> None:
        command = "cd /db; stat -c %u:%g:%a . closed; stat -c %h:%Y hard; stat -c %F link; echo -changed >> sub/a"
        self.assertEqual(self.output(command, named("db", "/way/"), image="app"),
                         ["1234:77:775", "0:0:600", "2:1000", "symbolic", "link"])
        self.assertEqual(self.output("cat /db/hard; stat -c %u /new", named("db", "/db"), named("new", "/new"), image="app"),
                         ["image-changed", "1234"])

    def test_a_task_of_airflow_keeps_its_logs(self) -> None:
        volumes = [named(f"airflow{each}", f"/opt/airflow/{each}/", "local") for each in ("dags", "logs")]
        container = {**having(*volumes), "docker": {"image": "app", "network": "HOST"},
                     "tty_info": {"window_size": {"rows": 80, "columns": 80}}}
        self.launch("dag", "id -u > /opt/airflow/logs/a", container=container)
        self.update("dag", "TASK_FINISHED")
        self.assertEqual(self.output("cat data/a", named("airflowlogs")), ["1234"])

    def test_another_user_gets_what_it_can_read(self) -> None:
        self.assertEqual(self.output("touch /db/sub/a /db/b && ls /db", named("db", "/db"), image="app", user="nobody"),
                         ["b", "hard", "link", "sub"])
        self.output("true", named("of-root"))
        self.assertEqual(self.output("ls /db; stat -c %u /db", named("of-root", "/db"), image="app", user="nobody"), ["0"])

    def test_a_container_that_has_the_empty_volume_sees_it_filled(self) -> None:
        first = self.begin("until test -e data/b -a -e data/sub/a; do sleep 0.05; done", named("db"))
        self.update(first, "TASK_RUNNING")
        self.output("touch /db/b", named("db", "/db"), image="app")
        self.update(first, "TASK_FINISHED")

    def test_an_interrupted_copy_is_repeated_or_completed(self) -> None:
        for path in ("copying/draft/half", "moving/copy/second", "moving/data/first"):
            (self.volumes / "local" / path).mkdir(parents=True)
        self.assertEqual(self.output("ls /db", named("copying", "/db"), image="app"), ["closed", "hard", "link", "sub"])
        self.assertEqual(self.output("ls /db", named("moving", "/db"), image="app"), ["first", "second"])
        self.assertEqual({path.name for path in self.volumes.glob("local/*/*")}, {"data", "lock", "roles"})


if __name__ == "__main__":
    unittest.main()
