#!/usr/bin/env python3
"""Tests the parameters of Docker tasks against the flags of Docker's own client."""

import contextlib
import http.server
import json
import os
import pathlib
import re
import shlex
import socketserver
import sys
import threading
import unittest
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, started, wait_until
from docker_case import NO_FOLDERS, Docker, open_folder, start_engine
from docker_engine import NO_SECCOMP, client
from docker_tasks import Tasks, docker, parameters
from framework import scalar

Pairs = list[tuple[str, str]]
# With most of the CPUs, the next task waits for the offer that has these ports again.
RESOURCES = [scalar("cpus", 3), {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31_000, "end": 31_009}]}}]

# Each line is one container. All engines can run these.
COMMON = """
net-alias=a network-alias=b ip=10.78.0.9 link-local-ip=169.254.0.9 link=other:o add-host=db:10.0.0.1 dns=127.0.0.9 dns-search=test
publish=31000:80 publish=127.0.0.1:31001-31002:81-82/udp publish=31003-31005:83 publish=84 publish=127.0.0.1::85 \
expose=90-92/udp expose=93
mount=type=tmpfs,dst=/a,tmpfs-size=1m,tmpfs-mode=1770 mount=type=bind,src={folder},target=/b,ro,bind-propagation=rprivate \
volume=/c tmpfs=/d:size=64k
mount='source=data,destination=/a,volume-nocopy,volume-label=a=b,volume-driver=local,\
volume-opt=type=tmpfs,volume-opt=device=tmpfs,"volume-opt=o=size=1m,uid=7"'
env-file={folder}/pairs env=A=last label-file={folder}/pairs label=A=last security-opt=seccomp={folder}/profile rm=true restart=no
health-cmd='test -e /' health-interval=1m30s health-timeout=1.5s health-retries=2 health-start-period=500ms tty=true interactive=1
device=/dev/zero:rw device=/dev/zero:/dev/a device=/dev/null:/dev/b:r security-opt=systempaths=unconfined no-healthcheck=true \
shm-size=1.5MiB
""".strip().splitlines()
# These need devices or a certain kernel.
SPECIAL = """
gpus=all gpus=2 gpus='"device=0,1",driver=nvidia,"capabilities=compute,utility"' gpus=options=a=b
blkio-weight=20 blkio-weight-device=/dev/a:30 device-read-bps=/dev/a:1mb device-write-bps=/dev/a:2k \
device-read-iops=/dev/a:3 device-write-iops=/dev/a:4
cpu-period=1000 cpu-quota=2000 cpu-rt-period=3 cpu-rt-runtime=2 cpu-shares=7 cpuset-cpus=0-1 cpuset-mems=0 \
pids-limit=9 ulimit=core=1 ulimit=core=2:3
memory-swap=2g memory=1g memory-reservation=1m memory-swappiness=3 oom-kill-disable=true oom-score-adj=-5 cgroup-parent=a cgroupns=private
cap-add=CAP_KILL cap-drop=CAP_CHOWN privileged=true user=a:b group-add=c userns=host uts=host pid=host ipc=none \
security-opt=seccomp=unconfined
dns-opt=a dns-option=b domainname=c hostname=d ip6=fd00::9 publish-all=true publish=[::1]:31000:80 sysctl=net.a=1
publish=published=31000,target=80,protocol=udp device-cgroup-rule='c 1:3 r' isolation=default runtime=a storage-opt=size=1G
entrypoint=/a workdir=/b init=true read-only=true stop-signal=INT stop-timeout=4 log-driver=local log-opt=a=b \
pull=never platform=linux/arm64
volume=a:/a:ro volume=/b:/b volume-driver=c volumes-from=d mount=type=bind,src=/a,dst=/e,consistency=cached disable-content-trust=true
network=name=blue,alias=a,driver-opt=b=c,ip=10.0.0.9 detach=false sig-proxy=true
""".strip().splitlines()
# Older clients lack these.
RECENT = """
annotation=a=b health-start-interval=1s quiet=true add-host=db=[::1] device=vendor.example/gpu=0
mount=src=a,dst=/a,volume-subpath=b mount=type=bind,src=/a,dst=/b,ro,bind-recursive=writable mount=type=image,src=a,dst=/c,image-subpath=d
net=name=blue,gw-priority=2,link-local-ip=169.254.0.9
""".strip().splitlines()


def setUpModule() -> None:
    start_engine(*NO_SECCOMP)


def pairs_of(line: str, folder: Any = "") -> Pairs:
    pairs = [word.partition("=")[::2] for word in shlex.split(line.format(folder=folder))]
    return pairs if {"net", "network"} & dict(pairs).keys() else [("network", "own"), *pairs]


def flags_of(pairs: Pairs) -> list[str]:
    return ["--cpu-shares=3072", *(f"--{key}={value}" for key, value in pairs)]


def essence(value: Any, name: str = "") -> Any:
    """A container's description without defaults, and without what the agent adds or does itself."""
    if name in ("ExposedPorts", "Volumes", "Binds"):  # The client keeps them in no order.
        return sorted(value or ())
    if name in ("MaskedPaths", "ReadonlyPaths"):
        return value == []
    if name == "Env":
        return essence(dict(text.split("=", 1) for text in value or () if not text.startswith(("MESOS_", "LIBPROCESS_"))))
    if isinstance(value, list):
        return [essence(each) for each in value if not (name == "Mounts" and each["Target"] == "/mnt/mesos/sandbox")]
    if isinstance(value, dict):
        skipped = ("Attach", "StdinOnce", "AutoRemove", "RestartPolicy", "ConsoleSize", "meseta.")
        return {key: its for key, each in value.items() if not key.startswith(skipped) and (its := essence(each, key))}
    if isinstance(value, str) and value.startswith("seccomp={"):
        return json.loads(value.removeprefix("seccomp="))
    return None if (name, value) == ("MemorySwappiness", -1) else value


class Recorder(http.server.BaseHTTPRequestHandler):
    """A recent engine that keeps the last request for a container, and refuses it."""

    def answer(self, status: int, body: bytes) -> None:
        head = b"HTTP/1.0 %d -\r\nApi-Version: 1.50\r\nOstype: linux\r\nContent-Type: application/json\r\n\r\n" % status
        with contextlib.suppress(BrokenPipeError):  # The agent has ended.
            self.wfile.write(head + body)

    def do_HEAD(self) -> None:
        self.answer(200, b"")

    def do_GET(self) -> None:
        self.answer(200, b'{"ApiVersion": "1.50", "MinAPIVersion": "1.24"}')

    def do_DELETE(self) -> None:
        self.answer(404, b"{}")

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.last = {**essence(body), "platform": re.findall("platform=([^&]*)", self.path)}
        self.answer(400, b'{"message": "recorded"}')


class Parameters(Docker):
    maxDiff = None

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        for name, subnet in (("own", "10.78.0.0/24"), ("further", "10.79.0.0/24")):
            cls.engine.ask("POST", "/networks/create", {"Name": name, "IPAM": {"Config": [{"Subnet": subnet}]}})

    def setUp(self) -> None:
        super().setUp()
        self.folder = open_folder(self)
        for name, text in (("pairs", '\ufeff# note\n\n  A=first\r\nB="b" = c \nUNSET\n'), ("profile", NO_FOLDERS)):
            (self.folder / name).write_text(text, encoding="utf-8")
            (self.folder / name).chmod(0o644)

    def having(self, line: str) -> dict[str, Any]:
        return docker(parameters=parameters(*pairs_of(line, self.folder)))

    def compare_requests(self, lines: list[str]) -> None:
        socket = str(self.folder / "socket")
        engine = self.enterContext(socketserver.ThreadingUnixStreamServer(socket, Recorder))
        threading.Thread(target=engine.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(engine.shutdown)
        tasks = Tasks(self, started(self, Cluster("--containerizers", "docker", "--docker-socket", socket,
                                                  "--docker-kill-orphans=false", "--allocation-interval", "50ms")))
        for number, line in enumerate(lines):
            with self.subTest(line):
                self.assertIn("recorded", client(socket, "run", *flags_of(pairs_of(line)), "busybox").stderr)
                expected = engine.last
                tasks.start(f"t{number}", {"shell": False}, container=self.having(line), resources=RESOURCES)
                self.assertIn("recorded", tasks.end(f"t{number}")[1])
                self.assertEqual(engine.last, expected)

    def test_requests_are_those_of_the_client(self) -> None:
        self.compare_requests(SPECIAL)

    def test_requests_are_those_of_a_recent_client(self) -> None:
        if "--use-api-socket" not in self.engine.client("run", "--help").stdout:
            self.skipTest("needs a docker client of version 28.1 or later (optional)")
        self.compare_requests(RECENT)

    def test_containers_are_those_of_the_client(self) -> None:
        def described(container: str) -> Any:
            state = self.engine.inspect(container)
            self.engine.ask("DELETE", f"/containers/{container}?force=1&v=1")
            wait_until(lambda: container not in self.engine.containers())
            network = state["NetworkSettings"]["Networks"]["own"]
            aliases = [alias for alias in network["Aliases"] or () if alias != state["Id"][:12]]  # The start adds that one.
            parts = [state["Config"], state["HostConfig"], aliases, network["IPAMConfig"], network["Links"]]
            return essence(json.loads(json.dumps(parts).replace(state["Id"][:12], "ID")))

        for number, line in enumerate(COMMON):
            with self.subTest(line):
                # The agent limits the default log.
                flags = [*flags_of(pairs_of(line, self.folder)), "--log-opt=max-size=10m", "--log-opt=max-file=2"]
                ran = self.engine.client("create", "--name=other", *flags, "busybox", "sleep", "1000")
                self.assertEqual(ran.returncode, 0, ran.stderr)
                expected = described("other")
                self.name = f"t{number}"
                self.started({"shell": False, "value": "sleep", "arguments": ["1000"]}, self.having(line), resources=RESOURCES)
                found = described(self.framework.container(self.name))
                self.end()
                self.assertEqual(found, expected)

    def test_the_manual_has_each_flag(self) -> None:
        page = (pathlib.Path(__file__).parents[2] / "docs/reference/docker.md").read_text(encoding="utf-8")
        working, refused = ({name for cell in re.findall(r"^\| ([^|]*)", part, re.MULTILINE)
                             for name in re.findall(r"`([a-z0-9-]+)`", cell)}
                            for part in page.split("\n## Parameters")[1].split("\n## ")[0].split("### Refused parameters"))
        flags = set(re.findall(r"^  (?:-\w,|   ) --([\w-]+)", self.engine.client("run", "--help").stdout, re.MULTILINE))
        self.assertGreater(len(flags), 80)
        self.assertEqual(flags - working - refused, set())
        compared = {key for line in COMMON + SPECIAL + RECENT for key, _ in pairs_of(line)}
        self.assertEqual(working - compared, {"cpus", "mac-address"})  # Clients use other fields for these.
        for name in refused:
            why = ("'name': not allowed, because the agent chooses the container's name" if name == "name"
                   else f"parameter '{name}': not supported: ")
            self.refused(why, container=self.having(f"{name}=x"))

    def test_files_can_be_fetched(self) -> None:
        command = {"value": 'echo "$A|$B"; mkdir /a || echo denied', "environment": {"variables": [{"name": "A", "value": "own"}]},
                   "uris": [{"value": f"{self.folder}/{name}"} for name in ("pairs", "profile")]}
        self.assertEqual(self.run_task(command, self.having("env-file=pairs security-opt=seccomp=profile")), 'own|"b" = c \ndenied\n')

    def test_files_are_read_as_the_user_of_the_task(self) -> None:
        (self.folder / "profile").chmod(0o640)
        for start in ("env-file=", "label-file=", "security-opt=seccomp=", "user=0 env-file="):
            self.refused("profile: Permission denied", {"value": "true", "user": "nobody"}, self.having(start + "{folder}/profile"))

    def test_bad_values_are_refused(self) -> None:
        os.mkfifo(self.folder / "pipe")
        (self.folder / "large").write_text("#" * 300_000)
        for line, why in (
                ("env-file=none", "'env-file': none: No such file"), ("env-file={folder}/pipe", "a regular file"),
                ("env-file={folder}/large label-file={folder}/large", "bytes in total across all files"),
                ("env-file={folder}/profile", "expected NAME=VALUE"), ("security-opt=seccomp={folder}/pairs", "a seccomp profile"),
                ("publish=31009-31010:80", "does not own port 31010"), ("publish=31000:80-81", "the same length"),
                ("publish=x:31000:80", "an address"), ("net=host publish=31000:80", "has its own address"),
                ("expose=1-4097", "at most 4096"), ("expose=80/x", "tcp, udp or sctp"), ("net=bridge net-alias=a", "type USER"),
                ("ip=::1", "an address"), ("mount=dst=/a,tmpfs-size=1", "of type volume"), ("mount=src=a", "a target"),
                ("mount=type=bind,src={folder}/none,dst=/a", "does not exist"), ("volume=../a:/a", "without '..'"),
                ("device=/dev/null:x", "path of a device"), ("gpus=many", "a number"), ("health-interval=3", "a duration"),
                ("label=meseta.agent=x", "is reserved for the agent"), ("rm=false", "removes each container")):
            with self.subTest(line):
                self.refused(why, container=self.having(line), resources=RESOURCES)

    def test_a_further_network_and_a_terminal(self) -> None:
        status = self.started("tty; ip address; sleep 1000; true",
                              self.having("net=own net=name=further,ip=10.79.0.7 ip=10.78.0.7 tty mac-address=02:00:00:00:00:07"))
        self.assertEqual(status["container_status"]["network_infos"][0]["ip_addresses"][0]["ip_address"], "10.78.0.7")
        wait_until(lambda: all(part in self.cluster.output(self.name) for part in ("/dev/pts/0", "10.79.0.7", "02:00:00:00:00:07")))
        self.framework.kill(self.name)
        self.end()


if __name__ == "__main__":
    unittest.main()
