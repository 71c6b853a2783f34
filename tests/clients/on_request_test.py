#!/usr/bin/env python3
"""Tests what an agent without --isolation gives to the tasks that ask for it."""

import base64
import json
import os
import socket
import subprocess
import sys
import unittest
import urllib.parse
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, meseta, started, wait_until
from docker_case import NO_FOLDERS, open_folder
from docker_tasks import Tasks, parameters
from framework import scalar
from images import BUSYBOX, Image, ImageTest, layer, missing, shell
from rights import needs_containers
from wrapped_cluster import WrappedCluster, unit_capabilities

IMAGE: dict[str, Any] = {"mesos": {"image": {"type": "DOCKER", "docker": {"name": "one"}}}}
SHM_MEGABYTES = "echo $(($(stat -fc '%b * %S' /dev/shm) >> 20))"


def status_of(*names: str) -> str:
    return "echo " + " ".join(f"$(sed -n 's/^{name}://p' /proc/self/status)" for name in names)


def volume(source: object, target: str, mode: str = "RW") -> dict[str, Any]:
    return {"host_path": str(source), "container_path": target, "mode": mode}


def open_files(most: int) -> dict[str, Any]:
    return {"rlimits": [{"type": "RLMT_NOFILE", "soft": most, "hard": most}]}


def capabilities(kind: str, *names: str) -> dict[str, Any]:
    return {f"{kind}_capabilities": {"capabilities": names}}


@needs_containers
class Case(ImageTest):
    def setUp(self) -> None:
        super().setUp()
        if reason := missing(BUSYBOX):
            self.skipTest(reason)
        Image(shell(), layer(("mark", b"image\n"))).save(self.images + "/one.tar")
        self.host = open_folder(self)
        (self.host / "note").write_text("host\n")
        self.count = 0

    def start(self, *flags: str, wrapper: tuple[str, ...] = ()) -> None:
        self.cluster = started(self, WrappedCluster(
            "022", wrapper or unit_capabilities(), *RESOURCES, "--images-dir", self.images, "--docker-registry", self.nowhere,
            "--allocation-interval", "10ms", *flags))
        self.framework = Tasks(self, self.cluster, checkpoint=False)

    def new_name(self) -> str:
        self.count += 1
        return f"t{self.count}"

    def outcome(self, name: str) -> str:
        """The output of a task, or why it failed."""
        state, message, _ = self.framework.end(name)
        return str(self.cluster.output(name) if state == "TASK_FINISHED" else message)

    def result(self, script: str, user: str = "root", **container: Any) -> str:
        name = self.new_name()
        self.framework.start(name, {"value": script, "user": user}, container={"type": "MESOS", **container})
        return self.outcome(name)


class OnRequest(Case):
    def test_images_and_volumes_need_no_flag(self) -> None:
        for flags in (), ("--isolation=cgroups/pids",), ("--isolation=filesystem/shared",):
            self.start(*flags)
            volumes = [volume(self.host, "data")]
            self.assertEqual(self.result("cat /mark data/note", "nobody", volumes=volumes, **IMAGE), "image\nhost\n")
            self.assertEqual(self.result("cat data/note; " + status_of("NoNewPrivs"), "nobody", volumes=volumes), "host\n1\n")

    def test_a_plain_task_stays_a_plain_process(self) -> None:
        self.start()
        script = "readlink /proc/self/ns/*; cat /proc/self/cgroup; " + status_of("NoNewPrivs")
        self.framework.start("t", {"value": f'echo "$({script})"; sleep 600', "user": "nobody"})
        self.framework.running("t")
        self.cluster.first_line("t")
        self.assertEqual(self.cluster.output("t"), subprocess.check_output(script, shell=True, text=True))
        self.assertEqual([len(list(Path(self.cluster.folder.name).rglob(name))) for name in ("pid", "plan")], [1, 0])

    def test_the_init_reads_no_volume_in_place_of_proc(self) -> None:
        self.start()
        (self.host / "pipes").mkdir()
        os.mkfifo(self.host / "pipes/stat")
        pipes = "mkdir /proc/$$ && busybox mkfifo /proc/$$/cmdline /proc/$$/stat"
        for name, first, its in ("whole", pipes, volume("own", "/proc")), ("part", "true", volume(self.host / "pipes", "/proc/1")):
            self.framework.start(name, {"value": f"chmod 755 /proc; {first} && echo ready; exec sleep 600", "user": "nobody"},
                                 container={"type": "MESOS", "volumes": [its], **IMAGE})
            self.framework.running(name)
            self.assertEqual(self.cluster.first_line(name), "ready")
            self.framework.kill(name, kill_policy={"grace_period": {"nanoseconds": 600 * 10**9}})
            self.assertEqual(self.framework.end(name)[0], "TASK_KILLED")

    def test_the_operator_can_turn_them_off(self) -> None:
        self.start("--isolation-on-request=filesystem/shared")
        self.assertEqual(self.result("cat data/note", volumes=[volume(self.host, "data")]), "host\n")
        self.assertIn("container.mesos.image: needs --isolation=filesystem/linux", self.result("true", **IMAGE))
        self.start("--isolation-on-request=none")
        self.assertIn("container.volumes: needs --isolation=filesystem/shared", self.result("true", volumes=[volume("a", "/srv")]))
        self.assertIn("container.rlimit_info: needs --isolation=posix/rlimits", self.result("true", rlimit_info=open_files(9)))
        self.assertIn("--isolation-on-request: 'cgroups/mem': expected all, none, or one or more of",
                      meseta("execute", "--isolation-on-request=cgroups/mem", "--command", "true").stderr)

    def test_an_agent_that_cannot_mount_refuses_only_what_matters(self) -> None:
        self.start(wrapper=("setpriv", "--bounding-set=-sys_admin"))
        for field, value, isolator in ("ipc_mode", "PRIVATE", "namespaces/ipc"), ("share_pid_namespace", False, "namespaces/pid"):
            self.assertRegex(self.result("true", linux_info={field: value}), f"{field}: needs --isolation={isolator}.*CAP_SYS_ADMIN")
        self.assertEqual(self.result("echo runs", hostname="db", linux_info={"shm_size": 3}), "runs\n")

    def test_rlimits_are_set_and_not_raised_for_other_users(self) -> None:
        self.start(wrapper=("prlimit", "--nofile=500:500"))
        self.assertEqual(self.result("ulimit -Hn", "nobody", rlimit_info=open_files(77)), "77\n")
        for limits in open_files(501), {"rlimits": [{"type": "RLMT_NOFILE"}]}:
            self.assertRegex(self.result("true", "nobody", rlimit_info=limits), "RLMT_NOFILE: .* above 500 .*--isolation=posix/rlimits")

    def test_capabilities_are_dropped_and_not_given_to_other_users(self) -> None:
        self.start()
        chown = capabilities("effective", "CHOWN")
        self.assertEqual(self.result(status_of("CapEff"), linux_info=chown), f"{1:016}\n")
        self.assertRegex(self.result("true", "nobody", linux_info=chown), "effective_capabilities: .*--isolation=linux/capabilities")
        self.assertEqual(self.result(status_of("CapEff", "CapBnd", "NoNewPrivs"), "nobody", linux_info=capabilities("bounding", "CHOWN")),
                         f"{0:016} {1:016} 1\n")

    def test_the_operator_grants_and_bounds_capabilities(self) -> None:
        bounds = "--bounding-capabilities=" + json.dumps({"capabilities": ["CHOWN", "KILL"]})
        self.assertIn("--isolation=linux/capabilities", meseta("execute", bounds, "--command", "true").stderr)
        self.start("--isolation=linux/capabilities", bounds, "--effective-capabilities=" + json.dumps({"capabilities": ["CHOWN"]}))
        self.assertEqual(self.result(status_of("CapEff", "CapBnd"), "nobody"), f"{1:016} {21:016}\n")
        for kind in "effective", "bounding":
            self.assertIn("--bounding-capabilities", self.result("true", linux_info=capabilities(kind, "NET_RAW")))

    def test_a_task_can_name_a_seccomp_profile(self) -> None:
        (self.host / "profile").write_text(NO_FOLDERS)
        self.start("--seccomp-config-dir", str(self.host))
        self.assertEqual(self.result("mkdir a || echo no", linux_info={"seccomp": {"profile_name": "profile"}}), "no\n")

    def test_a_hostname_is_set_and_resolves(self) -> None:
        self.start()
        script = "uname -n; getent hosts db | grep -cw db; " + status_of("NoNewPrivs")
        self.assertEqual(self.result(script, "nobody", hostname="db"), "db\n1\n1\n")
        self.assertEqual(self.result("cat /etc/hostname; busybox grep -cw db /etc/hosts", hostname="db", **IMAGE), "db\n1\n")
        self.assertIn("container.hostname: expected", self.result("true", hostname="a\nb"))

    def test_namespaces_are_made_for_those_that_ask(self) -> None:
        self.start()
        self.assertEqual(self.result("echo $$", linux_info={"share_pid_namespace": False}), "2\n")
        for mode, shared in ("PRIVATE", "0\n"), ("SHARE_PARENT", "1\n"):
            script = f"readlink /proc/self/ns/ipc | grep -cF '{os.readlink('/proc/self/ns/ipc')}'; true"
            self.assertEqual(self.result(script, linux_info={"ipc_mode": mode}), shared)
        for image in {}, IMAGE:
            self.assertEqual(self.result(SHM_MEGABYTES, linux_info={"shm_size": 3}, **image), "3\n")
        self.assertIn("--isolation=filesystem/linux", self.result("true", "nobody", linux_info={"share_pid_namespace": True}, **IMAGE))

    def test_the_docker_part_of_a_mesos_container_gives_the_image(self) -> None:
        self.start()
        of_airflow = {"image": "one", "network": "HOST", "force_pull_image": True, "privileged": True,
                      "parameters": parameters(("volume", f"{self.host}/socket:/var/run/docker.sock"))}
        self.assertEqual(self.result("cat /mark", docker=of_airflow), "image\n")
        self.assertRegex(self.result("true", docker={"image": "one", "parameters": parameters(("user", "web"))}),
                         "container.docker.parameters: 'user' .*--containerizers=docker")
        self.assertIn("container.docker.image: differs", self.result("true", docker={"image": "two"}, **IMAGE))

    def test_a_network_needs_cni_unless_it_is_the_default(self) -> None:
        self.start()
        self.assertRegex(self.result("true", network_infos=[{"name": "blue"}]), "network_infos.name: .*--network-cni-config-dir")
        self.assertEqual(self.result("uname -n", network_infos=[{"name": "default"}], hostname="db"), socket.gethostname() + "\n")
        self.assertEqual(self.result("echo runs", network_infos=[{"port_mappings": [{"host_port": 31000, "container_port": 80}]}]),
                         "runs\n")

    def test_limits_below_the_request_are_refused(self) -> None:
        self.start()
        for name, value, why in ("cpus", 0.05, "limits.cpus: expected at least"), ("mem", 31.5, "requests, 32"), ("disk", 9, "only cpus"):
            self.framework.start(name, "true", limits={name: {"value": value}})
            self.assertIn(why, self.outcome(name))
        self.framework.start("t", "echo runs", limits={"cpus": {"value": 0.1}, "mem": {"value": "Infinity"}})
        self.assertEqual(self.outcome("t"), "runs\n")

    def test_a_volume_follows_the_mounts_of_the_host_if_it_asks(self) -> None:
        self.start(wrapper=("unshare", "--mount"))
        beside_agent = ["nsenter", "--mount", f"--target={self.cluster.process.pid}", "sh", "-ec"]
        subprocess.run([*beside_agent, f"mount --make-shared -t tmpfs none {self.host}"], check=True)
        source = {"type": "HOST_PATH", "host_path": {"path": str(self.host), "mount_propagation": {"mode": "HOST_TO_CONTAINER"}}}
        self.framework.start("t", "until [ -e fixed/done ]; do sleep 0.02; done; echo */disk/*", container={
            "type": "MESOS", "volumes": [volume(self.host, "fixed"), {"container_path": "follows", "mode": "RW", "source": source}]})
        self.framework.running("t")
        subprocess.run([*beside_agent, f"cd {self.host}; mkdir disk; mount -t tmpfs none disk; touch disk/new done"], check=True)
        self.assertEqual(self.outcome("t"), "follows/disk/new\n")


class Groups(Case):
    def member(self, script: str, of_executor: dict[str, Any], **container: Any) -> str:
        name = self.new_name()
        framework = self.framework
        framework.until(lambda: framework.offered_cpus() >= 2)
        offers, framework.offers = list(framework.offers.values()), {}
        resources = [scalar("cpus", 0.1), scalar("mem", 32)]
        task = {"name": name, "task_id": {"value": name}, "agent_id": offers[0]["agent_id"], "resources": resources,
                "command": {"value": script}, **({"container": {"type": "MESOS", **container}} if container else {})}
        executor = {"type": "DEFAULT", "executor_id": {"value": "of-" + name}, "resources": resources,
                    "container": {"type": "MESOS", **of_executor}}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "filters": {"refuse_seconds": 0}, "operations": [
            {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": [task]}}}]})
        return self.outcome(name)

    def test_tasks_inherit_the_container_of_their_executor(self) -> None:
        self.start()
        group = {**IMAGE, "hostname": "pod", "rlimit_info": open_files(77), "volumes": [volume(self.host, "/data")],
                 "linux_info": {"shm_size": 3}}
        script = f"cat /mark /data/note /etc/hostname; ulimit -n; {SHM_MEGABYTES}"
        self.assertEqual(self.member(script, group).split(), ["image", "host", "pod", "77", "3"])
        self.assertEqual(self.member(script, group, hostname="own", rlimit_info=open_files(66)).split(),
                         ["image", "host", "own", "66", "3"])

    def test_tasks_reach_a_volume_in_the_sandbox_of_their_executor(self) -> None:
        self.start()
        source = {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "data/note"}}
        self.assertEqual(self.member("touch own || cat own", {"volumes": [volume(self.host, "data", "RO")]},
                                     volumes=[{"container_path": "own", "mode": "RW", "source": source}]), "host\n")

    def test_tasks_get_no_namespace_of_the_agent_in_place_of_a_private_one(self) -> None:
        self.start()
        shared = {"ipc_mode": "SHARE_PARENT", "share_pid_namespace": True}
        self.assertEqual(self.member("echo runs", {}, linux_info=shared), "runs\n")
        self.assertIn("linux_info.ipc_mode:", self.member("true", {"linux_info": {"ipc_mode": "PRIVATE"}}, linux_info=shared))
        for group in ({"linux_info": {"share_pid_namespace": False}}, IMAGE):
            seen = self.member("cat /proc/[0-9]*/comm", group, linux_info={"share_pid_namespace": True}).split()
            self.assertLessEqual(set(seen), {"meseta-init", "sh", "cat"})
            self.assertEqual(seen[0], "meseta-init")


class Limits(Case):
    def test_an_executor_gets_the_limits_of_its_tasks(self) -> None:
        self.start("--isolation=cgroups/cpu,cgroups/mem")
        program = Path(__file__).resolve().with_name("plain_executor.py")
        stay = {"executor": {"executor_id": {"value": "e"}, "command": {"value": f"exec {sys.executable} {program}"}},
                "data": base64.b64encode(b"stay").decode(), "cpus": 0.5, "mem": 64}
        self.framework.start("plain", **stay)
        container = self.framework.running("plain")["container_status"]["container_id"]["value"]
        plan = next(Path(self.cluster.folder.name).rglob("plan")).read_text()
        cgroups = [Path(urllib.parse.unquote(line.split()[1])) for line in plan.splitlines() if line.startswith("cgroup ")]
        self.assertEqual(cgroups[0].name, container)

        def setting(*names: str) -> str:
            return next((each / name).read_text().split()[0] for each in cgroups for name in names if (each / name).exists())

        self.framework.start("limited", limits={"cpus": {"value": 1}, "mem": {"value": 256}}, **stay)
        self.framework.running("limited")
        wait_until(lambda: setting("memory.limit_in_bytes", "memory.max") == str(320 << 20))
        wait_until(lambda: setting("cpu.cfs_quota_us", "cpu.max") == "150000")
        self.framework.kill("limited")
        wait_until(lambda: setting("cpu.cfs_quota_us", "cpu.max") in ("-1", "max"))


if __name__ == "__main__":
    unittest.main()
