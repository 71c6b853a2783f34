#!/usr/bin/env python3
"""Tests the user, the rights and the end of the processes in Docker containers, with a real engine."""

import contextlib
import os
import pathlib
import subprocess
import sys
import tarfile
import tempfile
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Cluster, meseta, program_for_all, started, wait_until
from docker_case import NO_FOLDERS, Docker, open_folder, start_engine
from docker_engine import NO_BRIDGE
from docker_tasks import docker, grace, parameters
from framework import scalar
from images import layer
from service_case import ServiceCase, service

NOBODY = 65534
USERS = {"named": ("web", "1234:77"), "numbered": ("1234", "1234:77"), "unlisted": ("4321", "4321:0"),
         "grouped": ("web:log", "1234:88"), "paired": ("5:6", "5:6")}
# It takes a moment to clean up, so that it would miss a container that ends with its shell.
APP = b"#!/bin/sh\ntrap 'sleep 0.3; echo cleaned; exit' ${1:-TERM}\necho ready\nwhile :; do sleep 0.1; done\n"
CAPABILITIES = "awk '/^Cap(Eff|Bnd)/ { print substr($2, 9) }' /proc/self/status"


def setUpModule() -> None:
    start_engine(*NO_BRIDGE)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        files = {"etc/accounts": b"root:x:0:0::/:/bin/sh\nweb:x:1234:77::/:/bin/sh\n", "etc/group": b"web:x:77:\nlog:x:88:\n",
                 "app": APP, "script": b"#!/bin/sh\n/app\necho ended\n",
                 "orderly": b"#!/bin/sh\ntrap 'sleep 0.5; echo first; kill $!; wait' TERM\n/app &\nwait\n"}
        (folder / "etc").mkdir()
        (folder / "etc/passwd").symlink_to("accounts")
        for path, text in files.items():
            (folder / path).write_bytes(text)
            (folder / path).chmod(0o755)
        own = [(path, folder / path) for path in (*files, "etc/passwd")]
        for image, (user, _) in {**USERS, "stranger": ("ann", "")}.items():
            Docker.engine.add_busybox(image, ("ENV PATH=/bin", f"USER {user}"), own)


def confined(*pairs: tuple[str, str], image: str = "busybox", **linux: Any) -> dict[str, Any]:
    sets = {name + "_capabilities": {"capabilities": linux.pop(name)} for name in ("effective", "bounding") if name in linux}
    return {**docker(image, parameters=parameters(*pairs)), "linux_info": {**sets, **linux}}


class Processes(Docker):
    """These hold for agents with and without root."""

    def test_the_user_of_the_image_can_use_the_sandbox(self) -> None:
        folder = open_folder(self)
        (folder / "files.tar").write_bytes(layer(("a", None, {"mode": 0o700}), ("a/b", b"1\n", {"mode": 0o600}),
                                                 ("link", (tarfile.SYMTYPE, str(folder)))))
        (folder / "files.tar").chmod(0o644)
        command = {"value": "set -e; cd $MESOS_SANDBOX; echo 2 >> a/b; cp a/b made; cp made /own; cat /own/made",
                   "uris": [{"value": f"{folder}/files.tar"}]}
        volumes = [{"container_path": "/own", "host_path": "x/y", "mode": "RW"},
                   {"container_path": "host", "host_path": str(folder), "mode": "RW"}]
        self.assertEqual(self.run_task(command, docker("named", volumes=volumes)), "1\n2\n")
        self.assertEqual([path.stat().st_uid for path in (folder, folder / "files.tar")], [0, 0])

    def test_root_without_capabilities_can_use_the_sandbox(self) -> None:
        self.run_task({"value": "touch $MESOS_SANDBOX/a", "user": "nobody"}, confined(("user", "0"), effective=[]))

    def killed(self, command: Any, *pairs: tuple[str, str]) -> str:
        """Its output after the first line. The grace period is longer than the test waits."""
        self.name += "_"
        self.started(command, confined(*pairs, image="paired"))
        self.cluster.first_line(self.name)
        self.framework.kill(self.name, kill_policy=grace(3600))
        self.assertEqual(self.end()[0], "TASK_KILLED")
        return self.cluster.output(self.name).removeprefix("ready\n")

    def test_a_program_behind_a_shell_can_clean_up(self) -> None:
        self.assertEqual(self.killed("/app; sleep 1000; true"), "cleaned\n")

    def test_a_trap_of_the_command_runs_too(self) -> None:
        self.assertEqual(self.killed("trap 'echo trapped; exit' TERM; /app; echo ended"), "cleaned\ntrapped\n")

    def check_twice(self, line: str, timeout: float) -> None:
        """The first check runs the line, and later ones succeed."""
        self.started("exec sleep 1000", health_check={
            "type": "COMMAND", "command": {"value": f"test -e /once && touch /twice && exit; touch /once; {line}"},
            "delay_seconds": 0, "interval_seconds": 0.1, "timeout_seconds": timeout, "grace_period_seconds": 600})
        wait_until((self.root() / "twice").exists)

    def root(self) -> pathlib.Path:
        """Returns the root folder of the task's container."""
        return pathlib.Path(f"/proc/{self.inspect()['State']['Pid']}/root")

    def processes(self, file: str) -> str:
        """This file of /proc for each process in the container, each after a line break."""
        found = ""
        for process in (self.root() / "proc").glob("[0-9]*"):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                found += "\n" + (process / file).read_text().replace("\0", " ")
        self.assertTrue(found)
        return found

    def test_a_check_that_times_out_ends_whole(self) -> None:
        self.check_twice("setsid sleep 777 & sleep 777 || touch /went-on", 2)
        wait_until(lambda: self.processes("comm").count("sleep") == 1)  # Zombies count, too.
        self.assertNotIn("went-on", os.listdir(self.root()))

    def test_a_session_ends_whole_with_its_client(self) -> None:
        self.started("sleep 1000; true")
        with subprocess.Popen([MESETA, "exec", "--master", f"127.0.0.1:{self.cluster.port}", self.name, "--",
                               "sh", "-c", "sleep 777; true"], stdin=subprocess.DEVNULL) as session:
            try:
                wait_until(lambda: "\nsleep 777" in self.processes("cmdline"))
            finally:
                session.kill()
        wait_until(lambda: "sleep 777" not in self.processes("cmdline"))

    def test_a_check_that_ends_leaves_nothing_running(self) -> None:
        self.check_twice("sleep 777 >/dev/null 2>&1 &", 60)
        wait_until(lambda: "\nsleep 777" not in self.processes("cmdline"))


class AgentWithoutRoot(Processes):
    USER = "nobody"

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.cluster.stop()
        subprocess.run(["chown", "-R", cls.USER, cls.cluster.folder.name], check=True)
        os.chmod(cls.engine.folder, 0o711)
        os.chown(cls.engine.socket, NOBODY, -1)
        cls.cluster.command[:1] = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", program_for_all()]
        cls.cluster.start()

    def test_tasks_of_its_own_user_have_that_of_the_image(self) -> None:
        self.assertEqual(self.run_task("id -u; mkdir $MESOS_SANDBOX/a; touch $MESOS_SANDBOX/a/b", docker("named")), "1234\n")
        made = next(pathlib.Path(self.cluster.folder.name).glob(f"**/{self.name}/runs/latest/a"))
        subprocess.run(["rm", "-r", made], user=NOBODY, check=True)

    def test_it_can_remove_what_any_user_has_left(self) -> None:
        volume = open_folder(self)
        line = ("set -e; cd $MESOS_SANDBOX; mkdir -p a/b; touch a/b/c; chmod 700 a/b a; "
                f"ln -s {volume} link; if [ $(id -u) = 0 ]; then mkdir in/volume/kept; chown 5 .; fi")
        for self.name in ("busybox", "named"):
            self.run_task(line, docker(self.name, volumes=[{"container_path": "in/volume", "host_path": str(volume), "mode": "RW"}]))
            sandbox = next(pathlib.Path(self.cluster.folder.name).glob(f"agents/0/slaves/*/*/*/executors/{self.name}/runs/latest"))
            subprocess.run(["rm", "-rf", sandbox.resolve()], user=NOBODY, group=NOBODY, check=True)
        self.assertEqual([path.stat().st_uid for path in (volume, volume / "kept")], [0, 0])


class Shells(Docker):
    killed = Processes.killed

    def test_the_shell_runs_no_further_command(self) -> None:
        for command in ("/app; echo ended", "while :; do /app; done", "setsid /app & wait", {"shell": False, "value": "/script"}):
            self.assertEqual(self.killed(command), "cleaned\n", command)

    def test_with_an_init_or_another_signal(self) -> None:
        self.assertEqual(self.killed("/app; echo ended", ("init", "")), "cleaned\n")
        self.assertEqual(self.killed("/app USR1; echo ended", ("stop-signal", "usr1")), "cleaned\n")

    def test_a_script_with_a_trap_stops_its_programs_itself(self) -> None:
        self.assertEqual(self.killed({"shell": False, "value": "/orderly"}), "first\ncleaned\n")


class Rights(Docker):
    def test_each_form_of_a_user_owns_the_sandbox(self) -> None:
        for self.name, (_, ids) in USERS.items():
            self.assertEqual(self.run_task("echo $(id -u):$(id -g); stat -c '%u:%g %a' $MESOS_SANDBOX", docker(self.name)),
                             f"{ids}\n{ids} 700\n")
        self.refused("user 'ann' not found in the image", container=docker("stranger"))

    def test_a_user_other_than_root_overrides_the_image(self) -> None:
        command = {"value": "touch $MESOS_SANDBOX/a /own/b && id -u; grep NoNewPrivs /proc/self/status", "user": "nobody"}
        for image in ("busybox", "named"):
            self.name += "_"
            self.assertEqual(self.run_task(command, confined(("volume", "./own:/own"), image=image)),
                             f"{NOBODY}\nNoNewPrivs:\t1\n")
        self.name = "parameter"
        self.assertEqual(self.run_task(command, confined(("volume", "./own:/own"), ("user", "7"))).split()[0], "7")

    def launch_group(self, path: str, **lines: str) -> None:
        """A task for each user, with this folder of the executor at /shared."""
        self.framework.until(lambda: self.framework.offered_cpus() >= 2)
        offers, small = list(self.framework.offers.values()), [scalar("cpus", 0.1), scalar("mem", 32), scalar("disk", 1)]
        self.framework.offers.clear()
        shared = {"container_path": "/shared", "mode": "RW",
                  "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": path}}}
        tasks = [{"name": user, "task_id": {"value": user}, "agent_id": offers[0]["agent_id"], "resources": small,
                  "command": {"value": line, "user": user}, "container": docker("named", volumes=[shared])}
                 for user, line in lines.items()]
        group = {"executor": {"type": "DEFAULT", "executor_id": {"value": self.name}, "resources": small}, "task_group": {"tasks": tasks}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "filters": {"refuse_seconds": 0},
                                              "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})

    def test_all_users_of_a_group_can_use_a_shared_folder(self) -> None:
        self.launch_group("a/b", root="touch /shared/1", nobody="touch /shared/2")
        for user in ("root", "nobody"):
            self.assertEqual(self.framework.end(user)[0], "TASK_FINISHED", self.framework.end(user))

    def test_no_shared_folder_is_made_behind_a_link(self) -> None:
        outside = open_folder(self)
        self.launch_group("a", nobody=f"ln -s {outside} /shared/link; sleep 1000; true")
        wait_until(lambda: any(pathlib.Path(self.cluster.folder.name).glob(f"agents/0/slaves/*/*/*/*/{self.name}/runs/latest/a/link")))
        self.launch_group("a/link/new", root="true")
        self.framework.end("root")
        self.assertEqual([path for path in outside.iterdir() if path.stat().st_mode & 0o002], [])

    def test_a_label_keeps_root(self) -> None:
        labels = {"labels": [{"key": "meseta.ignore_image_user", "value": "true"}]}
        self.assertEqual(self.run_task("id -u", docker("named"), labels=labels), "0\n")

    def test_commands_beside_the_task_have_its_user(self) -> None:
        for self.name, user, uid in (("own", "nobody", NOBODY), ("of-image", "root", 1234)):
            self.started({"value": "sleep 1000; true", "user": user}, docker("named"))
            self.assertEqual(meseta("exec", "--master", f"127.0.0.1:{self.cluster.port}", self.name, "--", "id", "-u").stdout, f"{uid}\n")

    def test_capabilities(self) -> None:
        for self.name, container, sets in (
                ("none", confined(effective=[]), "00000000 00000000"),
                ("some", confined(("cap-drop", "kill"), effective=["CHOWN", "KILL", "NET_ADMIN"]), "00000001 00000001"),
                ("bound", confined(image="named", bounding=["KILL"]), "00000000 00000020")):
            self.assertEqual(self.run_task(CAPABILITIES, container).split(), sets.split())
        self.refused("effective_capabilities: Docker grants capabilities only to root",
                     container=confined(image="named", effective=["KILL"]))
        self.refused("privileged: cannot be combined with capabilities", container=confined(("privileged", ""), effective=[]))

    def test_limits(self) -> None:
        limits = {"rlimits": [{"type": "RLMT_NOFILE", "soft": 70, "hard": 80}, {"type": "RLMT_CPU", "soft": 50, "hard": 50},
                              {"type": "RLMT_AS", "soft": 1 << 40, "hard": 1 << 40}, {"type": "RLMT_FSIZE"}]}
        output = self.run_task("ulimit -n; ulimit -Hn; ulimit -t; ulimit -v; ulimit -f",
                               {**confined(("ulimit", "cpu=60")), "rlimit_info": limits})
        self.assertEqual(output.split(), ["70", "80", "60", str(1 << 30), "unlimited"])
        self.refused("both soft and hard", container={**docker(), "rlimit_info": {"rlimits": [{"type": "RLMT_CPU", "soft": 1}]}})


class RulesOfTheAgent(Docker):
    @classmethod
    def setUpClass(cls) -> None:
        folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (folder / "strict").write_text(NO_FOLDERS)
        (folder / "lax").write_text(NO_FOLDERS.replace("mkdir", "symlink"))
        cls.FLAGS = ("--isolation", "linux/nnp,linux/seccomp", "--seccomp-config-dir", str(folder),
                     "--seccomp-profile-name", "strict")
        super().setUpClass()

    def test_seccomp(self) -> None:
        for self.name, seccomp, made in (("default", {}, "b\n"), ("named", {"profile_name": "lax"}, "a\n"),
                                         ("unconfined", {"unconfined": True}, "a\nb\n")):
            self.assertEqual(self.run_task("cd /dev/shm; mkdir a; ln -s a b; ls", confined(seccomp=seccomp)), made)
        self.refused("--seccomp-config-dir", container=confined(seccomp={"profile_name": "../lax"}))

    def test_no_task_gets_new_privileges(self) -> None:
        self.assertEqual(self.run_task("grep NoNewPrivs /proc/self/status"), "NoNewPrivs:\t1\n")
        self.refused("linux/nnp", container=confined(("security-opt", "no-new-privileges:false")))


class Services(ServiceCase):
    def test_files_and_users(self) -> None:
        cluster = started(self, Cluster("--containerizers", "docker", "--docker-socket", Docker.engine.socket))
        self.masters = f"127.0.0.1:{cluster.port}"
        self.scheduler()
        uri = open_folder(self) / "fetched"
        uri.write_text("b")
        uri.chmod(0o644)
        (self.folder / "copied").write_text("a")
        own = {"command": "cd $MESOS_SANDBOX; echo $(id -u; cat copied fetched); sleep 600; true", "image": "named",
               "files": ["copied"], "uris": [str(uri)]}
        self.up(service("web", **own), service("other", user="nobody", **own), wait="90s")
        self.assertEqual([cluster.first_line(self.tasks(name)[0]) for name in ("web", "other")], ["1234 ab", f"{NOBODY} ab"])


if __name__ == "__main__":
    unittest.main()
