#!/usr/bin/env python3
"""Tests services in containers and behind real proxies. All of it is in a network of its own."""

import contextlib
import http.client
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading
import time
import unittest
from collections.abc import Callable, Iterator

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, Daemon, closed_port, leads, started
from docker_engine import Engine, need_engine
from images import Image, shell
from own_network import enter_own_network
from service_case import QUICK_MASTER, Json, ServiceCase, service
from sizes import FULL_SIZE, sized
from two_computers import need

LISTINGS = pathlib.Path("docs/reference/service_network.md")
PROXY = 8080
AT_ONCE = sized(1, 4)
INSTANCES = sized(4, 20)  # The last fault comes after three steps of the update, and one must be left.
PAUSE = sized(0.08, 0.01)  # Seconds between the requests of a client.
SERVER = "cd $MESOS_SANDBOX; echo $SERVICE_VERSION > index.html; exec httpd -f -p $PORT"


def setUpModule() -> None:
    need_engine()
    need("haproxy", "nginx", "curl")
    enter_own_network()


def get() -> str:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", PROXY, timeout=20)) as connection:
        connection.request("GET", "/")
        answer = connection.getresponse()
        return f"{answer.status} {answer.read().decode().strip()}"


@contextlib.contextmanager
def load() -> Iterator[list[str]]:
    """The answers of four clients, which stop after four minutes at the latest."""
    answers: list[str] = []
    stop, deadline = threading.Event(), time.monotonic() + 240

    def client() -> None:
        while not stop.wait(PAUSE) and time.monotonic() < deadline:
            try:
                answers.append(get())
            except (OSError, http.client.HTTPException) as error:
                answers.append(repr(error))

    clients = [threading.Thread(target=client) for _ in range(4)]
    for one in clients:
        one.start()
    try:
        yield answers
    finally:
        stop.set()
        for one in clients:
            one.join()


class WithProxy(ServiceCase):
    def end_with_test(self, pid_file: str) -> None:
        def end() -> None:
            with contextlib.suppress(OSError, ValueError):
                os.kill(int((self.folder / pid_file).read_text()), signal.SIGTERM)
            self.until(lambda: subprocess.run(["curl", "-s", f"127.0.0.1:{PROXY}"], capture_output=True, check=False).returncode == 7)
        self.addCleanup(end)


class Nginx(WithProxy):
    def test_the_template_for_nginx(self) -> None:
        self.end_with_test("nginx.pid")
        upstream = re.findall(r"```nginx\n(.*?)```", LISTINGS.read_text(encoding="utf-8"), re.DOTALL)[0]
        (self.folder / "nginx.in").write_text(f"""pid {self.folder}/nginx.pid; events {{}}
            http {{ access_log off; {upstream} server {{ listen 127.0.0.1:{PROXY}; location / {{ proxy_pass http://web; }} }} }}""")
        reload = "nginx -e stderr -c $PWD/nginx.conf $(test -s nginx.pid && echo -s reload)"
        self.masters = f"127.0.0.1:{started(self, Cluster(*QUICK_MASTER)).port}"
        self.scheduler()
        self.up(service(command="echo hello > index.html; exec busybox httpd -f -p $PORT", ports=[0],
                        health={"tcp": True, "interval": "100ms"}),
                listings=[{"template": "nginx.in", "file": "nginx.conf", "reload": reload}])
        self.until(lambda: get() == "200 hello")
        self.meseta("scale", "web=0")
        self.until(lambda: get().startswith("502"))


class Containers(WithProxy):
    engine: Engine

    @classmethod
    def setUpClass(cls) -> None:
        cls.engine = Engine()
        cls.addClassCleanup(cls.engine.close)
        cls.engine.add_busybox()

    def agent(self, number: int, *flags: str) -> Daemon:
        return started(self, Daemon("agent", "--master", self.masters, "--hostname", f"node-{number}", "--docker-socket",
                                    self.engine.socket, "--resources", f"cpus:4;mem:2048;ports:[9{number}00-9{number}99]", *flags))

    def test_an_image_runs_in_docker_where_there_is_one(self) -> None:
        (self.folder / "data").mkdir()
        (self.folder / "data/text").write_text("from the volume\n")
        Image(shell(), Env=["PATH=/bin"]).save(str(self.folder / "busybox.tar"))
        self.masters = f"127.0.0.1:{started(self, Daemon('master', *QUICK_MASTER)).port}"
        self.agent(1, "--containerizers", "docker,mesos")
        self.agent(2, "--isolation", "filesystem/linux", "--images-dir", str(self.folder),
                   "--docker-registry", f"127.0.0.1:{closed_port(self)}")
        self.scheduler()
        self.up(service(command="cat /data/text; ls /.dockerenv; exec sleep 600", image="busybox", instances=2, stop_grace="0s",
                        volumes=["data:/data:ro"], spread={"by": "hostname", "max": 1}, update={"failures": 1}))
        self.assertEqual(sorted(self.output(lines=3)), ["/.dockerenv", "from the volume", "from the volume"])
        self.assertEqual(len(self.engine.containers()), 1)

    def instances_behind_haproxy(self) -> None:
        """With the template and the reload of the docs, but without retries that would hide a failure."""
        told = LISTINGS.read_text(encoding="utf-8")
        template = pathlib.Path("docs/examples/haproxy.cfg.in").read_text(encoding="utf-8")
        (self.folder / "haproxy.in").write_text(template.replace("option redispatch", "retries 0").replace("connect 1s", "connect 10s"))
        self.end_with_test("haproxy.pid")
        first = started(self, Daemon("master", "--standby", *QUICK_MASTER))
        self.both = [first, started(self, Daemon("master", "--standby", *QUICK_MASTER, beside=first))]
        self.masters = ",".join(f"127.0.0.1:{master.port}" for master in self.both)
        self.agents = [self.agent(number, "--containerizers", "docker,mesos") for number in (1, 2)]
        self.schedulers = [self.scheduler(), self.scheduler()]
        self.up(service(command=SERVER, image="busybox", instances=INSTANCES, ports=[80], stop_grace="0s",
                        health={"http": "/", "interval": "1s"}, update={"at_once": AT_ONCE, "healthy_for": "500ms", "drain": "2s"}),
                listings=[{"template": "haproxy.in", "file": "haproxy.cfg", "reload": re.findall(r"reload: (haproxy .*)", told)[0]}])

    def update_under_load(self, faults: dict[int, Callable[[], None]]) -> None:
        """Each fault comes when so many instances of the new version exist."""
        def watch() -> Json:
            web = self.ps()
            self.assertNotEqual(web["state"], "paused", web["detail"])
            self.assertGreaterEqual(web["healthy"], INSTANCES)
            self.assertLessEqual(len(web["instances"]), INSTANCES + AT_ONCE)
            return web

        with load() as answers:
            self.until(lambda: answers)
            self.meseta("restart", "web", "--wait", "0s")
            for count, fault in faults.items():
                self.until(lambda least=count: sum(one["version"] == 2 for one in watch()["instances"]) >= least)
                fault()
            self.until(lambda: watch()["state"] == "ready", 200)
        print(len(answers), "requests", file=sys.stderr)
        self.assertEqual(set(answers), {"200 1", "200 2"}, self.log())
        self.assertEqual([one["version"] for one in self.ps()["instances"]], [2] * INSTANCES)
        self.until(lambda: len(self.engine.containers()) == INSTANCES)

    @unittest.skipUnless(FULL_SIZE, "needs FULL_SIZE=1, as the next case checks the same (optional)")
    def test_an_update_fails_no_request(self) -> None:
        self.instances_behind_haproxy()
        self.update_under_load({})

    def test_nor_if_scheduler_master_and_agents_are_killed_during_it(self) -> None:
        def crash(*daemons: Daemon) -> None:
            for daemon in daemons:
                daemon.stop(signal.SIGKILL)
            time.sleep(1)
            for daemon in daemons:
                daemon.start()

        self.instances_behind_haproxy()
        self.update_under_load({AT_ONCE: self.schedulers[0].kill, 2 * AT_ONCE: lambda: crash(*filter(leads, self.both)),
                                3 * AT_ONCE: lambda: crash(*self.agents)})


if __name__ == "__main__":
    unittest.main()
