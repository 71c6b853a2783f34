#!/usr/bin/env python3
"""`meseta up --with-registry-auth` in both containerizers: who gets the login, and who gets the image."""

import base64
import contextlib
import http.server
import json
import pathlib
import secrets
import threading
import unittest
import unittest.mock
from typing import Any

from cluster import meseta, started
from docker_case import open_folder, start_engine
from docker_engine import NO_BRIDGE, Engine
from docker_proxy import Proxy
from images import Image, digest, layer, shell
from joined import NO_REGISTRY, Host, Person, service
from releases import Has, Release, for_each_release
from stack_case import StackCase
from stored_files import stored_files

FLAG = "--with-registry-auth"
CONTAINERIZERS = ("docker", "mesos")
ENGINES: list[Engine] = []


def setUpModule() -> None:
    ENGINES.append(start_engine(*NO_BRIDGE))


class Registry(http.server.ThreadingHTTPServer):
    """It accepts only its latest login. `received` has all logins that were sent to it."""

    def __init__(self, public: bool = False) -> None:
        super().__init__(("127.0.0.1", 0), Pages)
        self.address = f"127.0.0.1:{self.server_port}"
        self.public = public
        self.pages: dict[str, Any] = {"/v2/": (200, {}, b"{}")}
        self.received: set[str] = set()
        self.renew()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def renew(self) -> None:
        self.password = secrets.token_hex(12)
        self.login = base64.b64encode(f"ann:{self.password}".encode()).decode()

    def config(self) -> dict[str, Any]:
        return {"auths": {self.address: {"auth": self.login}}}

    def add(self, repository: str) -> tuple[str, Image]:
        image = Image(shell(), layer(("mark", secrets.token_bytes(8))), Env=["PATH=/bin"])
        self.pages |= image.pages(repository, "1")
        return f"{self.address}/{repository}:1", image

    def close(self) -> None:
        self.shutdown()
        self.server_close()

    def handle_error(self, request: object, client_address: object) -> None:
        pass  # Clients try TLS first.


class Pages(http.server.BaseHTTPRequestHandler):
    server: Registry

    def do_GET(self) -> None:
        login = self.headers.get("Authorization", "").removeprefix("Basic ")
        self.server.received |= {login} - {""}
        status, headers, body = self.server.pages.get(self.path, (404, {}, b""))
        if not self.server.public and login != self.server.login:
            status, headers = 401, {"WWW-Authenticate": 'Basic realm="r"', "Content-Type": "application/json"}
            body = b'{"errors": [{"code": "UNAUTHORIZED", "message": "authentication required"}]}'
        self.send_response_only(status)
        for name, value in {**headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    def do_HEAD(self) -> None:
        self.do_GET()

    def log_message(self, *_: object) -> None:
        pass


def write_helper(folder: pathlib.Path, registry: Registry) -> None:
    """Writes docker-credential-own, which has the login of this registry only."""
    answer = json.dumps({"Username": "ann", "Secret": registry.password})
    helper = folder / "docker-credential-own"
    helper.write_text(f'#!/bin/sh\nread -r server\n[ "$1 $server" = "get {registry.address}" ] && echo \'{answer}\' && exit\n'
                      "echo credentials not found in native keychain; exit 1\n")
    helper.chmod(0o755)


def both(image: str, **more: Any) -> list[dict[str, object]]:
    """One launch from before a new login may still fail after it, so an update stops only at the second failure."""
    update = {"healthy_for": "10ms", "failures": 2, **more.pop("update", {})}
    return [service(name, image=image, containerizer=name, backoff="100ms", update=update, **more) for name in CONTAINERIZERS]


class Teams(unittest.TestCase):
    admin: Host
    shop: Person
    blog: Person

    @classmethod
    def setUpClass(cls) -> None:
        cls.admin = Host(cls.addClassCleanup, "first")
        cls.admin.agent_settings(containerizers="docker,mesos", docker_socket=ENGINES[0].socket, docker_registry=NO_REGISTRY)
        cls.admin.start("init")
        cls.shop = cls.admin.person(cls.addClassCleanup, "shop", "--deploy", "shop")
        cls.blog = cls.admin.person(cls.addClassCleanup, "blog", "--deploy", "blog")

    def setUp(self) -> None:
        self.registry = started(self, Registry())
        self.log_in(self.registry.config())
        for team in (self.shop, self.blog):
            self.addCleanup(team.attempt, "down")

    def log_in(self, config: dict[str, Any]) -> None:
        self.shop.variables["DOCKER_CONFIG"] = str(self.shop.home)
        self.shop.file(config, "config.json")

    def up(self, team: Person, services: list[dict[str, object]], *flags: str, status: int = 0, **more: Any) -> str:
        ran = team.attempt("up", team.file({"services": services, **more}), *flags)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stdout + ran.stderr

    def assert_refused(self, team: Person, services: list[dict[str, object]], *flags: str, why: str = FLAG) -> None:
        for one in services:
            self.assertIn(why, self.up(team, [one], *flags, status=1))
            for command in ("ps", "why"):
                self.assertIn(why, team.attempt(command, one["name"]).stdout, command)

    def tasks(self) -> list[str]:
        return [one["task"] for each in json.loads(self.shop.run("ps", "--json"))["services"] for one in each["instances"]]

    def assert_login_is_nowhere(self, *told: str) -> None:
        texts = {f"answer {number}": text.encode() for number, text in enumerate(told)}
        master, agent = self.admin.master, self.admin.agent
        ticket = json.loads(self.admin.ask(master, "/accounts/ticket", {"agent": agent})[1])["authorization"]
        for address, path in ((master, "/state"), (master, "/tasks"), (master, "/services/shop"), (master, "/api/v1"),
                              (agent, "/state"), (agent, "/api/v1")):
            call = {"type": "GET_STATE"} if path == "/api/v1" else None
            texts[address + path] = self.admin.ask(address, path, call, ticket if address == agent else None)[1].encode()
            self.assertIn(b"mesos", texts[address + path], path)
        processes = pathlib.Path("/proc")
        texts.update((str(path), content) for path, content in stored_files(self.admin.folder).items())
        for file in (*processes.glob("[0-9]*/cmdline"), *processes.glob("[0-9]*/environ")):
            with contextlib.suppress(OSError):
                texts[str(file)] = file.read_bytes() if file.is_file() else b""
        for container in ENGINES[0].containers():
            texts[container] = ENGINES[0].ask("GET", f"/containers/{container}/json")[1].encode()
        login = self.registry.login.encode()
        forms = [self.registry.password.encode(), login, *(base64.b64encode(login[skip:])[:-4] for skip in range(3))]
        self.assertEqual([place for place, text in texts.items() if any(form in text for form in forms)], [])

    def test_the_login_is_stored_kept_renewed_and_forgotten(self) -> None:
        services = both(self.registry.add("app")[0], update={"order": "stop_first"})
        self.assert_refused(self.shop, services)
        # The refused services are launched again and again, and a launch between two reads makes the forecast unknown (status 4).
        dry = self.shop.attempt("up", self.shop.file({"services": services}), FLAG, "--dry-run")
        self.assertIn(dry.returncode, (0, 4), dry.stdout + dry.stderr)
        told = [dry.stdout + dry.stderr, self.up(self.shop, services, FLAG)]
        self.assertIn("stores the login for " + self.registry.address, told[1])
        request = {"file": json.dumps({"services": services}), "dry_run": True,
                   "logins": [{"registry": self.registry.address, "auth": self.registry.login, "services": ["mesos"]}]}
        status, preview = self.shop.ask(self.admin.master, "/services/shop/up", request)
        self.assertEqual(status, 200, preview)
        self.assert_login_is_nowhere(*told, preview, self.shop.run("history", "docker"), self.shop.run("exec", "mesos", "--", "env"))

        before = self.tasks()
        self.registry.renew()
        self.log_in(self.registry.config())
        self.assertIn("docker: changed; stores the login", self.up(self.shop, services, FLAG))
        self.assertEqual(self.tasks(), before)

        # The next leader has the login, and gives it to the tasks that pull the next image beforehand.
        self.admin.stop()
        self.admin.start("init")
        self.log_in({})
        services = both(self.registry.add("next")[0], update={"order": "stop_first"})
        self.up(self.shop, services)

        self.assertIn("forgets the login", self.up(self.shop, services, "--forget-registry-auth"))
        self.assert_refused(self.shop, both(self.registry.add("last")[0], update={"order": "stop_first"}))

    def test_another_team_needs_a_login_of_its_own_for_the_image_on_the_agent(self) -> None:
        name, image = self.registry.add("app")
        self.up(self.shop, both(name), FLAG, "--pull", "missing")
        for other in (name, f"{name}@{digest(image.manifest)}"):
            self.assert_refused(self.blog, both(other), "--pull", "missing")
        self.blog.variables["DOCKER_AUTH_CONFIG"] = json.dumps(self.registry.config())
        self.addCleanup(self.blog.variables.pop, "DOCKER_AUTH_CONFIG")
        self.up(self.blog, both(name), FLAG, "--pull", "missing")
        self.registry.renew()  # Each team keeps the image that it has pulled.
        for team in (self.shop, self.blog):
            team.run("restart", "docker,mesos")

    def test_an_image_that_the_agent_had_stays_open_to_all(self) -> None:
        self.registry.public = True
        name, image = self.registry.add("app")
        self.up(self.blog, both(name))
        self.registry.public = False
        self.registry.pages |= image.pages("copy", "1")
        self.up(self.shop, both(self.registry.address + "/copy:1"), FLAG)
        self.up(self.blog, both(name, instances=2))

    def test_a_helper_gives_the_logins_of_steps_sidecars_and_jobs_and_no_other_registry_gets_them(self) -> None:
        public, unused = started(self, Registry(public=True)), started(self, Registry())
        write_helper(self.shop.home, self.registry)
        self.enterContext(unittest.mock.patch.dict(self.shop.variables, PATH=str(self.shop.home)))
        self.log_in({"credsStore": "own", **unused.config()})
        web = service(image=public.add("web")[0], before=[{"name": "step", "image": self.registry.add("step")[0], "command": "true"}],
                      sidecars=[{"name": "side", "image": self.registry.add("side")[0], "command": "exec sleep 600"}])
        told = self.up(self.shop, [web], FLAG, jobs=[{"name": "once", "image": self.registry.add("job")[0], "command": "true"}])
        self.assertIn("found no login for " + public.address, told)
        self.assertNotIn("cannot resolve", told)
        self.assertNotIn(unused.address, told)
        self.assertEqual((public.received, unused.received, self.registry.received), (set(), set(), {self.registry.login}))

    def test_up_says_what_a_new_sidecar_means_for_the_images(self) -> None:
        name = self.registry.add("app")[0]
        self.up(self.shop, [service(image=name)], FLAG)
        sidecar = {"name": "side", "image": self.registry.address + "/side", "command": "exec sleep 600"}
        told = self.up(self.shop, [service(image=name, sidecars=[sidecar])], "--dry-run")
        self.assertIn("with sidecars or steps it no longer runs in Docker", told)
        self.assertIn(f"web.side: an agent pulls {sidecar['image']} only if it has no local copy", told)


class Pulls(unittest.TestCase):
    def execute(self, container: dict[str, Any], *flags: str, **variables: str) -> str:
        ran = meseta("execute", *flags, "--task", json.dumps({"command": {"value": "echo ran"}, "container": container}), **variables)
        return ran.stdout + ran.stderr

    def test_the_agents_credential_helper_works_without_docker(self) -> None:
        registry, folder = started(self, Registry()), open_folder(self)
        container = {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": registry.add("app")[0]}}}}
        flags = ("--docker-config", '{"credsStore": "own"}')
        self.assertIn("docker-credential-own: No such file", self.execute(container, *flags))
        write_helper(folder, registry)
        self.assertIn("ran\n", self.execute(container, *flags, PATH=str(folder)))

    def test_docker_takes_an_image_from_the_agents_folder(self) -> None:
        folder, name = open_folder(self), NO_REGISTRY + "/saved:1"
        (folder / NO_REGISTRY).mkdir()
        Image(shell(), Env=["PATH=/bin"]).save(f"{folder}/{name}.tar", name)
        self.assertIn("ran\n", self.execute({"type": "DOCKER", "docker": {"image": name}},
                                            "--docker-socket", ENGINES[0].socket, "--images-dir", str(folder)))

    def test_an_engine_with_a_mirror_gets_no_private_login_for_its_own_registry(self) -> None:
        proxy = started(self, Proxy(str(open_folder(self) / "no-engine")))
        proxy.answers |= {"/version": b'{"ApiVersion": "1.41"}', "/v1.41/info": b'{"RegistryConfig": {"Mirrors": ["http://127.0.0.1:1"]}}',
                          "/v1.41/images/create?fromImage=docker.io%2Fteam%2Fapp&tag=latest": b'{"error": "access denied"}\n'}
        config = json.dumps({"auths": {"docker.io": {"auth": "YTpi"}}, "mesetaPrivate": True})
        image = {"name": "team/app", "config": {"type": "VALUE", "value": {"data": base64.b64encode(config.encode()).decode()}}}
        told = self.execute({"type": "DOCKER", "docker": {"image": "team/app", "force_pull_image": True},
                             "mesos": {"image": {"type": "DOCKER", "docker": image}}},
                            "--docker-socket", proxy.path, "--docker-registry", NO_REGISTRY)
        self.assertIn("the login was not used", told)
        self.assertIn("Docker does not use --docker-registry", told)


class OtherSchedulersAndAgents(StackCase):
    NAMESPACE = "shop"

    def deploy(self, *flags: str, status: int) -> str:
        registry = started(self, Registry())
        self.variables["DOCKER_AUTH_CONFIG"] = json.dumps(registry.config())
        return self.meseta("up", self.file(service(image=registry.add("app")[0])), FLAG, *flags, status=status)

    def test_a_state_folder_refuses_the_flag(self) -> None:
        self.cluster(agents="")
        del self.variables["MESETA_NAMESPACE"]
        self.assertIn(FLAG + " needs a namespace", self.deploy("--state-dir", str(self.folder / "state"), status=2))
        self.assertFalse((self.folder / "state").exists())

    @for_each_release(having=Has.NAMESPACES)
    def test_a_released_master_refuses_the_flag(self, release: Release) -> None:
        with unittest.mock.patch("cluster.MESETA", release.program):
            self.cluster(agents="")
        self.assertIn("the master is too old for " + FLAG, self.deploy(status=2))

    @for_each_release(having=Has.NAMESPACES)
    def test_the_service_waits_for_an_agent_that_keeps_its_image_private(self, release: Release) -> None:
        self.cluster(agents="")
        with unittest.mock.patch("cluster.MESETA", release.program):
            self.add_agent("old", "--isolation", "filesystem/linux")
        self.deploy("--wait", "0s", status=0)
        self.until(lambda: f"old cannot keep an image private (its agent runs an earlier release), which `{FLAG}`" in self.ps()["detail"])
        self.add_agent("new", "--isolation", "filesystem/linux")
        self.says("web", "hello from web")
        self.assertEqual(self.agents["old"].page("/state")["frameworks"], [])


if __name__ == "__main__":
    unittest.main()
