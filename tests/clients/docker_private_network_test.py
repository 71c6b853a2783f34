"""The private network on one machine: names in both containerizers, and what keeps namespaces and daemons apart."""

import unittest
from pathlib import Path

from docker_case import start_engine
from docker_engine import LIGHT, Engine
from images import Image, layer, shell
from joined import NO_REGISTRY, Host, Person, service
from own_network import shell as run
from two_computers import need
from waiting import wait_until

MACHINE = "198.18.0.2"
NEXT = "@next@"  # Between two answers.


def server(name: str, **more: object) -> dict[str, object]:
    return service(name, **{"image": "box", "command": f"echo {name} $HOSTNAME > /index.html; exec busybox httpd -f -p 80 -h /",
                            "ports": [80], "health": {"http": "/", "interval": "2s"}, **more})


def get(address: str) -> str:
    return f"busybox timeout 5 busybox wget -q -O- http://{address}/ 2>&1"


class OneMachine(unittest.TestCase):
    engine: Engine
    admin: Host
    shop: Person
    blog: Person

    @classmethod
    def setUpClass(cls) -> None:
        need("nft")
        cls.engine = start_engine(*LIGHT)
        run(f"ip address add {MACHINE} dev lo")
        cls.admin = Host(cls.addClassCleanup, "first")
        cls.admin.flags[cls.admin.flags.index("--ip") + 1] = MACHINE
        image = Image(shell(), layer(("data", None)), Env=["PATH=/bin"])
        cls.engine.load({"box": image})
        image.save(str(cls.admin.home / "box.tar"))
        cls.admin.variables["DOCKER_HOST"] = f"unix://{cls.engine.socket}"
        cls.admin.agent_settings(containerizers="docker,mesos", docker_socket=cls.engine.socket, images_dir=str(cls.admin.home),
                                 docker_registry=NO_REGISTRY)
        cls.admin.start("init")
        cls.shop = cls.admin.person(cls.addClassCleanup, "shop", "--deploy", "shop", "--ports", "80")
        cls.blog = cls.admin.person(cls.addClassCleanup, "blog", "--deploy", "blog", "--private-network")

    def up(self, person: Person, *services: dict[str, object], **more: object) -> None:
        person.run("up", person.file({"private_network": True, "services": services, **more}), "--pull", "missing")

    def ask(self, person: Person, inside: str, *addresses: str) -> str:
        ran = person.attempt("exec", inside, "--", "sh", "-c", f"; echo {NEXT}; ".join(map(get, addresses)))
        return ran.stdout + ran.stderr

    def test_names_lead_to_instances_in_both_containerizers_and_only_where_that_is_allowed(self) -> None:
        self.up(self.shop, server("db", containerizer="docker", aliases=["postgres"], instances=2, data={"path": "/data", "size": "1MB"}),
                server("api", containerizer="mesos", allow=["blog"], publish=["80"]),
                server("group", depends_on=["db"], before=[{"name": "step", "command": get("db")}],
                       sidecars=[{"name": "side", "command": f"{get('db-1')}; exec sleep 600"}]),
                jobs=[{"name": "job", "image": "box", "resources": "cpus:0.1;mem:32", "command": get("api"), "depends_on": ["api"]}])
        expected = {"postgres": "db ", "db-0": "db db-0", "db-1.shop": "db db-1", "api": "api ", "group": "group ", MACHINE: "api ",
                    **{f"{MACHINE}:{port}": "refused" for port in (self.admin.port, self.admin.port + 1)}}
        for inside in ("db", "api", "group"):
            for name, answer in zip(expected, self.ask(self.shop, inside, *expected).split(NEXT), strict=True):
                self.assertIn(expected[name], answer, f"from {inside} to {name}")
        self.assertIn("db db-1", self.shop.run("logs", "group"))
        wait_until(lambda: "| api " in self.shop.attempt("logs", "job").stdout)

        self.up(self.blog, server("web", calls=["shop"]))
        self.assertIn("api ", self.ask(self.blog, "web", "api.shop"))
        address = self.shop.run("exec", "api", "--", "busybox", "awk", "/ db.shop/ {print $1}", "/etc/hosts")
        self.assertIn("db ", self.ask(self.shop, "api", address))
        self.assertIn("refused", self.ask(self.blog, "web", address))
        self.assertNotIn("db", self.blog.run("exec", "web", "--", "busybox", "grep", "shop", "/etc/hosts"))

        for team in (self.shop, self.blog):
            team.run("down", "--yes")
        wait_until(lambda: not self.engine.containers())
        wait_until(lambda: not list(Path("/run/meseta/routers").iterdir()))

    def test_an_admin_grants_ports_and_can_require_the_network(self) -> None:
        for why, content in (("--ports", {"private_network": True, "services": [server("web", publish=["443:80"])]}),
                             ("this account to the private network", {"services": [server("web")]})):
            self.assertIn(why, self.blog.refusal("up", self.blog.file(content), "--pull", "missing"))


if __name__ == "__main__":
    unittest.main()
