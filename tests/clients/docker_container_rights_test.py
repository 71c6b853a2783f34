"""The keys that restrict a container hold for a team in Docker, without it, and in a group, and give the team nothing."""

import json
import platform
import struct
import subprocess
import unittest
from pathlib import Path

from compose_probes import LIBRARY
from docker_case import start_engine
from docker_engine import NO_BRIDGE, Engine
from images import Image, layer, shell
from joined import NO_REGISTRY, Host, JoinedCase, Person, service
from waiting import wait_until

KINDS: dict[str, dict[str, object]] = {"docker": {"containerizer": "docker"}, "mesos": {"containerizer": "mesos"},
                                       "group": {"sidecars": [{"name": "side", "command": "report > /dev/null && exec sleep 600",
                                                               "resources": "cpus:0.3;mem:32"}]}}
KEYS = {"image": "box", "dropped_capabilities": ["ALL"], "capabilities": ["KILL"], "no_new_privileges": True, "pids_limit": 30,
        "cpu_limit": 0.25, "hostname": "mail", "sysctls": {"net.core.somaxconn": 777, "kernel.shmmni": 99}, "init": True,
        "stop_signal": "USR1", "stop_grace": "1m"}
REPORT = f"""#!/bin/sh
{LIBRARY}
echo $(status CapBnd NoNewPrivs Seccomp; cgroup pids.max pids/pids.max; cgroup cpu.max cpu/cpu.cfs_quota_us; busybox hostname
       cat /proc/sys/net/core/somaxconn /proc/sys/kernel/shmmni)
"""
EXPECTED = "CapBnd: 0000000000000020 NoNewPrivs: 1 Seccomp: 2 30 25000 mail 777 99"
ENOSYS = 38


def program_of_32_bits(call: int, *arguments: int) -> bytes:
    """An x86 program that makes one system call, and exits with its error number or with 0. The stack begins with the words 2, 1 and 0.

    The argument -1 stands for the address of these words.
    """
    code = b"\x6a\x00\x6a\x01\x6a\x02\xb8" + struct.pack("<I", call)
    for register, value in zip((3, 1, 2), arguments):
        code += bytes((0x89, 0xe0 + register)) if value == -1 else bytes((0xb8 + register,)) + struct.pack("<I", value)
    # int 0x80; neg eax; jns +2; xor eax, eax; mov ebx, eax; mov eax, 1; int 0x80
    code += b"\xcd\x80\xf7\xd8\x79\x02\x31\xc0\x89\xc3\xb8\x01\x00\x00\x00\xcd\x80"
    size = 84 + len(code)
    return (b"\x7fELF\1\1\1" + bytes(9) + struct.pack("<HHIIIIIHHHHHH", 2, 3, 1, 0x8048054, 52, 0, 0, 52, 32, 1, 0, 0, 0)
            + struct.pack("<8I", 1, 0, 0x8048000, 0x8048000, size, size, 5, 4096) + code)


# The filter allows the first two. The others would give a program more than a 64-bit one has.
CALLS_OF_32_BITS = {"getuid32": (199,), "inet-socket": (359, 2, 1, 0), "crypto-socket": (359, 38, 5, 0), "socketcall": (102, 1, -1),
                    "unshare": (310, 0)}


class ContainerRights(JoinedCase):
    engine: Engine
    admin: Host
    team: Person

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = start_engine(*NO_BRIDGE)
        admin = cls.admin = Host(cls.addClassCleanup, "first")
        image = Image(shell(), layer(("bin/report", REPORT.encode()), ("shipped/file", b"shipped\n"), ("pg/rows/seed", b""),
                                     *((f"x86/{name}", program_of_32_bits(*call)) for name, call in CALLS_OF_32_BITS.items())),
                      Env=["PATH=/bin"], Volumes={"/pg/rows": {}})
        cls.engine.load({"box": image})
        image.save(str(admin.home / "box.tar"))
        admin.agent_settings(containerizers="docker,mesos", docker_socket=cls.engine.socket, images_dir=str(admin.home),
                             docker_registry=NO_REGISTRY, isolation="cgroups/cpu,cgroups/mem,cgroups/pids",
                             resources="cpus:8;mem:4096;disk:4096")
        admin.start("init")
        cls.team = admin.person(cls.addClassCleanup, "blog", "--deploy", "blog", "--host-paths", "/dev/fuse")

    def file(self, *services: dict[str, object]) -> str:
        return self.team.file({"private_network": True, "namespace": "blog", "services": services})

    def up(self, *services: dict[str, object], wait: str = "2m") -> None:
        self.addCleanup(self.team.run, "down", "-n", "blog", "--yes")
        self.team.run("up", self.file(*services), "--pull", "missing", "--wait", wait)

    def inside(self, name: str, script: str) -> str:
        return " ".join(self.team.run("exec", name, "--", "sh", "-c", script).split())

    def test_they_hold_for_the_program_its_health_check_and_exec(self) -> None:
        command = "trap 'echo stopped; exit' USR1; report; sleep 600 & wait"
        health = {"command": f'[ "$(report)" = "{EXPECTED}" ]', "interval": "2s", "timeout": "1m"}
        self.up(*(service(name, **KEYS, **more, command=command, health=health) for name, more in KINDS.items()))
        self.assertEqual({name: self.inside(name, "report") for name in KINDS}, dict.fromkeys(KINDS, EXPECTED))
        for name in KINDS:
            self.team.run("scale", f"{name}=0")
            wait_until(lambda: "stopped" in self.team.run("logs", name))
            self.assertIn(EXPECTED, self.team.run("logs", name))

    def test_a_team_gains_nothing(self) -> None:
        for more in ({"dropped_capabilities": ["ALL"], "capabilities": ["NET_RAW"]}, {"sysctls": {"net.ipv4.tcp_rmem": "1 1 1"}}):
            self.assertIn("--privileged", self.team.refusal("up", self.file(service(image="box", **more)), "--pull", "missing"))
        self.up(service(image="box", containerizer="mesos", pids_limit=4_000_000, dropped_capabilities=["KILL"]))
        self.assertEqual(self.inside("web", LIBRARY + "cgroup pids.max pids/pids.max; status CapBnd"), "32768 CapBnd: 00000000a00405db")

    def test_the_project_of_a_team_runs_without_a_sysctl_that_it_may_not_set(self) -> None:
        file = self.team.file({"private_network": True, "namespace": "blog", "project": {"name": "blog"},
                               "services": [service(image="box", sysctls={"net.ipv4.tcp_rmem": "4096 4097 4098"})]})
        self.addCleanup(self.team.run, "down", "-n", "blog", "--yes")
        self.team.run("up", file, "--pull", "missing", "--wait", "2m")
        self.assertIn("it runs without its sysctls net.ipv4.tcp_rmem", self.team.run("ps", "web"))
        self.assertNotIn("4097", self.inside("web", "cat /proc/sys/net/ipv4/tcp_rmem"))

    @unittest.skipUnless(Path("/dev/fuse").exists(), "needs /dev/fuse")
    def test_a_read_only_device_cannot_be_written(self) -> None:
        self.up(*(service(f"{name}-reads", image="box", **more, devices=["/dev/fuse:/dev/it:ro"]) for name, more in KINDS.items()))
        for name in KINDS:
            self.assertEqual(self.inside(f"{name}-reads", LIBRARY + "works ': < /dev/it'; works ': > /dev/it'"), "yes no", name)

    def test_a_subpath_shows_one_folder_and_never_leaves_the_volume(self) -> None:
        def sharer(name: str, subpath: str, path: str = "/part", mode: str = "", **more: object) -> dict[str, object]:
            return service(name, image="box", data={"of": "owner", "folders": [f"all:{path}{mode}"]}, subpaths={path: subpath}, **more)

        owner = service("owner", image="box", data={"size": "9MB", "folders": ["all:/all"]})
        self.up(owner)
        self.inside("owner", "cd /all; busybox mkdir -p site/one; touch hidden site/one/page; busybox ln -s site/one current; "
                             "busybox ln -s /etc absolute; busybox ln -s .. above")
        for name, more in KINDS.items():
            self.up(owner, sharer(f"{name}-link", "current", mode=":ro", **more),
                    sharer(f"{name}-new", f"{name}/new", "/shipped", image_user="web", **more),
                    sharer(f"{name}-pg", f"{name}/pg", "/pg", **more))
            self.assertEqual(self.inside(f"{name}-link", LIBRARY + "ls /part; works 'touch /part/new'; works 'ls /part/../../hidden'"),
                             "page no no")
            self.inside(f"{name}-new", "touch /shipped/own")
            self.inside(f"{name}-pg", "touch /pg/rows/own")
            self.assertEqual(self.inside("owner", f"cd /all/{name}; ls new; ls pg/rows"), "file own own seed", name)
        ways_out = {f"{name}-{link}": (link, KINDS[name]) for name in ("docker", "mesos") for link in ("absolute", "above")}
        self.up(owner, *(sharer(name, link, **more) for name, (link, more) in ways_out.items()), wait="0s")
        for name in ways_out:
            wait_until(lambda: "a symbolic link points outside the volume" in self.team.attempt("ps", name).stdout)

    def test_a_program_of_32_bits_runs_under_the_same_filter(self) -> None:
        program = self.admin.home / "x86"
        program.write_bytes(program_of_32_bits(*CALLS_OF_32_BITS["socketcall"]))
        program.chmod(0o755)
        if platform.machine() != "x86_64" or subprocess.run(["sh", "-c", program], check=False).returncode != 0:
            self.skipTest("needs a kernel that runs 32-bit x86 programs")
        self.up(service("old", image="box", containerizer="mesos"))
        self.assertEqual(self.inside("old", "; ".join(f"/x86/{name}; echo $?" for name in CALLS_OF_32_BITS)),
                         f"0 0 {ENOSYS} {ENOSYS} {ENOSYS}")


class MachineWithGpus(unittest.TestCase):
    """It has a cluster of its own, because the master offers such a machine only to services that ask for GPUs."""

    def test_an_instance_takes_all_of_them(self) -> None:
        admin = Host(self.addCleanup, "first")
        Image(shell()).save(str(admin.home / "box.tar"))
        admin.agent_settings(containerizers="mesos", images_dir=str(admin.home), docker_registry=NO_REGISTRY,
                             resources="cpus:8;mem:4096;disk:4096;gpus:3")
        admin.start("init")
        self.addCleanup(admin.run, "down", "-n", "lab", "--yes")
        learns = service("learns", image="box", all_gpus=True, resources="gpus:1;mem:32")
        admin.run("up", admin.file({"namespace": "lab", "services": [learns]}), "--pull", "missing", "--wait", "2m")
        self.assertEqual(json.loads(admin.run("agents", "--json"))["slaves"][0]["used_resources"]["gpus"], 3)


if __name__ == "__main__":
    unittest.main()
