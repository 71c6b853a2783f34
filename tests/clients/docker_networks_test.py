"""The keys `networks`, `extra_hosts` and `dns` on two machines and in both containerizers, and the guide to a front proxy."""

import http.server
import json
import os
import re
import subprocess
import threading
import unittest
from pathlib import Path
from typing import Any

import stock_images
from docker_engine import NO_SECCOMP, Engine, need_engine
from images import Image
from joined import NO_REGISTRY, Host, Person, service
from manual_page import check_page
from routed_machines import Machine, become_router
from two_computers import need
from waiting import wait_until

GUIDE = "docs/services/front_proxy.md"
OUTSIDE = "198.18.1.1"  # This process, as the router of the first machine.
SERVE = "echo {} > /run/index.html; exec httpd -f -p 80 -h /run"
IN_DOCKER = {"containerizer": "docker", "constraints": ["hostname == first"]}
WITHOUT_DOCKER = {"containerizer": "mesos", "constraints": ["hostname == second"]}
NAME_KEYS = {"extra_hosts": ["printer=192.0.2.7", "machine=host-gateway"], "dns": ["127.0.0.1"], "dns_search": ["a.test", "b.test"],
             "dns_options": ["ndots:2"]}


class Greeter(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"outside\n")

    def log_message(self, *_: object) -> None:
        pass


def setUpModule() -> None:
    need_engine()
    need("wg", "wireguard-go", "curl")
    if not (stock_images.TREE / "usr/sbin/nginx").exists():
        raise unittest.SkipTest(f"needs {stock_images.TREE}: run tools/debian_servers.sh, or set DEBIAN_TREE")
    become_router()


def server(name: str, *networks: object, **more: object) -> dict[str, object]:
    """Its name server refuses at once, so that an unknown name fails quickly."""
    return service(name, **{"image": "busybox", "command": SERVE.format(name), "dns": ["127.0.0.1"],
                            **({"networks": networks} if networks else {}), **more})


def requests(*addresses: str) -> str:
    """A script that prints one line for each address: the answer, or `-`."""
    return "; ".join(f"timeout 3 wget -q -O- http://{address}/ 2>/dev/null || echo -" for address in addresses)


class TwoMachines(unittest.TestCase):
    maxDiff = None
    engine: Engine
    first: Host

    @classmethod
    def setUpClass(cls) -> None:
        machines = [Machine(), Machine()]
        with machines[0].entered():
            cls.engine = Engine(*NO_SECCOMP)
            cls.serve()
        cls.addClassCleanup(cls.engine.close)
        cls.serve()
        image = Image(stock_images.base(), Env=["PATH=/bin"])
        cls.engine.load({"busybox": image})
        cls.first, second = (Host(cls.addClassCleanup, name, network=one) for name, one in zip(("first", "second"), machines))
        image.save(str(second.home / "busybox.tar"))
        cls.first.variables["DOCKER_HOST"] = f"unix://{cls.engine.socket}"
        cls.first.agent_settings(containerizers="docker,mesos", docker_socket=cls.engine.socket, docker_registry=NO_REGISTRY)
        second.agent_settings(containerizers="mesos", images_dir=str(second.home), docker_registry=NO_REGISTRY)
        second.start("join", cls.first.init()[0])

    @classmethod
    def serve(cls) -> None:
        greeter = http.server.ThreadingHTTPServer(("0.0.0.0", 80), Greeter)
        threading.Thread(target=greeter.serve_forever, daemon=True).start()
        cls.addClassCleanup(greeter.server_close)
        cls.addClassCleanup(greeter.shutdown)

    def up(self, space: str, *services: dict[str, object], by: Person | None = None, private: bool = True) -> None:
        by = by or self.first
        self.addCleanup(self.first.attempt, "down", "-n", space, "--yes")
        by.run("up", by.file({"namespace": space, "private_network": private, "services": services}), "--pull", "missing")

    def inside(self, space: str, name: str, script: str) -> str:
        return self.first.run("exec", "-n", space, name, "--", "sh", "-c", script)

    def expect(self, space: str, name: str, answers: dict[str, str]) -> None:
        self.assertEqual(dict(zip(answers, self.inside(space, name, requests(*answers)).split(), strict=True)), answers, f"from {name}")

    def statuses(self, space: str) -> Any:
        return json.loads(self.first.run("ps", "-n", space, "--json"))["services"]

    def tasks(self, space: str) -> list[str]:
        return [one["task"] for status in self.statuses(space) for one in status["instances"]]

    def warnings(self, space: str) -> str:
        return " ".join(one["what"] for status in self.statuses(space) for one in status.get("conditions", [])
                        if one["kind"] in ("may_not_work", "no_effect"))

    def address_of(self, space: str, name: str) -> str:
        return self.inside(space, name, "hostname -i")

    def test_networks_separate_running_instances(self) -> None:
        self.up("shop", server("web", **IN_DOCKER), server("api", **WITHOUT_DOCKER), server("db", publish=["8081:80"], **WITHOUT_DOCKER),
                server("cache", **IN_DOCKER))
        tasks, database = self.tasks("shop"), self.address_of("shop", "db")
        self.expect("shop", "web", {"db": "db", database: "db", f"{self.first.ip}:8081": "db"})
        for name in ("web", "db"):
            self.inside("shop", name, f"echo {OUTSIDE} added >> /etc/hosts")

        back = {"name": "back", "internal": True}
        self.up("shop", server("web", "front", **IN_DOCKER),
                server("api", {"name": "front", "aliases": ["public"]}, {**back, "aliases": ["inner"]}, **WITHOUT_DOCKER),
                server("db", back, publish=["8081:80"], **WITHOUT_DOCKER), server("cache", back, **IN_DOCKER))
        self.assertEqual(self.tasks("shop"), tasks)
        self.expect("shop", "web", {"api": "api", "public": "api", "inner": "-", "db": "-", database: "-", "added": "outside",
                                    f"{self.first.ip}:8081": "-"})
        self.expect("shop", "api", {"web": "web", "db": "db", "cache": "cache", OUTSIDE: "outside"})
        for name in ("db", "cache"):
            self.expect("shop", name, {"db": "db", "cache": "cache", "inner": "api", "public": "-", OUTSIDE: "-", self.first.ip: "-"})
        self.assertNotIn("db", self.inside("shop", "web", "grep -v '^#' /etc/hosts").split())
        self.assertIn("added", self.inside("shop", "db", "grep -v '^#' /etc/hosts").split())
        self.assertIn("not published", self.warnings("shop"))

    def test_a_network_joins_the_namespaces_of_one_team_or_of_two_that_agree(self) -> None:
        ann, bob = (Person(self.addCleanup) for _ in range(2))
        ann.run("login", self.first.run("account", "add", "ann", "--deploy", "front,news"))
        bob.run("login", self.first.run("account", "add", "bob", "--deploy", "wiki"))
        edge = {"name": "edge", "external": True}
        networks = [edge, {"name": "news_default", "external": True}]
        self.up("front", server("proxy", *networks, **IN_DOCKER), by=ann)
        self.assertIn("news_default is external, but joins no other namespace", self.warnings("front"))
        self.up("news", server("paper", **WITHOUT_DOCKER), by=ann)
        self.up("wiki", server("pages", {**edge, "aliases": ["paper"], "shared_with": ["front"]}, **WITHOUT_DOCKER), by=bob)
        self.expect("front", "proxy", {"paper": "paper", "pages": "-", self.address_of("wiki", "pages"): "-"})
        self.assertNotIn("wiki", self.warnings("front"))
        self.assertIn("edge does not join front", self.warnings("wiki"))

        self.up("front", server("proxy", {**edge, "shared_with": ["wiki"]}, networks[1], **IN_DOCKER), by=ann)
        self.expect("front", "proxy", {"paper": "paper", "pages": "pages", "paper.wiki": "pages"})
        self.assertEqual(self.inside("front", "proxy", "grep -c '^[^#]* paper ' /etc/hosts"), "1")
        self.expect("wiki", "pages", {"proxy": "proxy", self.address_of("news", "paper"): "-"})
        wait_until(lambda: not self.warnings("front") + self.warnings("wiki"))

        self.first.run("account", "remove", "ann")  # What she has left must not pass as an admin's.
        self.up("admin", server("tools", edge, **IN_DOCKER))
        self.expect("admin", "tools", {self.address_of("front", "proxy"): "-"})

    def test_extra_hosts_and_name_servers_hold_in_and_outside_the_private_network(self) -> None:
        for space, private in (("inner", True), ("outer", False)):
            more: dict[str, object] = {} if private else {"command": "exec sleep 600"}
            self.up(space, server("docker", **IN_DOCKER, **NAME_KEYS, **more, **({} if private else {"ports": [80]})),
                    server("mesos", **WITHOUT_DOCKER, **NAME_KEYS, **more), private=private)
            self.expect(space, "docker", {"machine": "outside"})
            for name in ("docker", "mesos"):
                with self.subTest(space=space, name=name):
                    text = self.inside(space, name, "echo 192.0.2.8 added >> /etc/hosts && grep -hv '^#' /etc/hosts /etc/resolv.conf")
                    lines = [" ".join(line.split()) for line in text.splitlines()]
                    self.assertLessEqual({"192.0.2.7 printer", "192.0.2.8 added", "search a.test b.test", "options ndots:2"}, set(lines))
                    self.assertEqual([line for line in lines if line.startswith("nameserver")], ["nameserver 127.0.0.1"])
                    self.assertRegex(text, r"(?m)^[\d.]+\smachine$")

    def test_a_full_hosts_file_harms_nothing_and_that_of_a_read_only_container_stays_as_it_is(self) -> None:
        services = [server("docker", **IN_DOCKER), server("mesos", **WITHOUT_DOCKER),
                    server("fixed-docker", read_only=True, tmpfs=["/run"], **IN_DOCKER),
                    server("fixed-mesos", read_only=True, tmpfs=["/run"], **WITHOUT_DOCKER)]
        self.up("full", *({**one, "resources": "cpus:0.1;mem:128"} for one in services))
        for name in ("docker", "mesos"):
            self.assertIn("No space left", self.inside("full", name, "dd if=/dev/zero bs=1M count=80 2>&1 >> /etc/hosts; true"))
            self.assertIn("Read-only", self.inside("full", f"fixed-{name}", "(echo >> /etc/hosts) 2>&1; true"))
        self.up("full", server("later", **WITHOUT_DOCKER))
        for name in ("docker", "mesos", "fixed-docker"):
            self.expect("full", name, {"later": "later"})

    def test_compose_gives_the_same_names_and_peers(self) -> None:
        program = subprocess.check_output(["tools/compose.sh", "--where"], text=True).strip()
        need(program)
        networks: dict[str, object] = {"web": ["default"], "db": ["back"],
                                       "api": {"default": {"aliases": ["public"]}, "back": {"aliases": ["inner"]}}}
        services: dict[str, dict[str, object]] = {
            name: {"image": "busybox", "command": ["sh", "-c", SERVE.format(name)], "networks": joined, "stop_grace_period": "100ms",
                   "dns": ["127.0.0.1"], "extra_hosts": [f"printer={OUTSIDE}"], "hostname": f"{name}-host.example.org"}
            for name, joined in networks.items()}
        services["db"]["ports"] = ["8082:80"]
        file = self.first.home / "probe/compose.yaml"
        file.parent.mkdir()
        file.write_text(json.dumps({"services": services, "networks": {"back": {"internal": True}}}))
        script = requests("web", "api", "db", "public", "inner", "printer", "$(hostname)", "$(hostname -s)", f"{self.first.ip}:8082")

        def compose(*arguments: str) -> str:
            return subprocess.check_output([program, "--progress", "quiet", "--file", file, *arguments], text=True, timeout=200,
                                           stdin=subprocess.DEVNULL, env={**self.first.variables, "PATH": os.environ["PATH"]})

        try:
            compose("up", "--detach")
            expected = {name: compose("exec", "-T", name, "sh", "-c", script).split() for name in services}
        finally:
            compose("down")
        self.assertEqual(expected["db"], ["-", "api", "db", "-", "api", "-", "db", "db", "-"])
        self.addCleanup(self.first.attempt, "down", file)
        self.first.run("up", file, "--pull", "missing")
        self.assertEqual({name: self.inside("probe", name, script).split() for name in services}, expected)

    def test_the_guide_to_a_front_proxy(self) -> None:
        assert self.first.network
        nginx = stock_images.nginx()
        self.engine.load({"nginx": Image(*nginx.layers, **json.loads(nginx.config)["config"])})
        self.first.run("deactivate", "second")  # It has no image of nginx.
        self.addCleanup(self.first.run, "reactivate", "second")
        for name, text in re.findall(r"as `(\S+)`:\n\n```\w+\n(.*?)```", Path(GUIDE).read_text(encoding="utf-8"), re.DOTALL):
            (self.first.home / name).parent.mkdir(exist_ok=True)
            self.first.file(text, name)
        for project in ("blog", "shop", "front"):
            self.addCleanup(self.first.attempt, "down", f"{project}/compose.yaml")
        variables = [f"{name}={value}" for name, value in self.first.variables.items() if name != "PATH"]
        with self.first.network.entered():
            check_page(self, GUIDE, self.first.home, 6, lambda page: page.replace("meseta up", "meseta up --pull missing"), patience=300,
                       prefix=["env", *variables])


if __name__ == "__main__":
    unittest.main()
