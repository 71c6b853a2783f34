#!/usr/bin/env python3
"""Tests the secrets of tasks in the Mesos containerizer, and how references are resolved."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import manual_page
import secret_case
from agent_api import SMALL, call_of, new_id
from cluster import MESETA, Daemon, meseta, started
from framework import basic
from images import BUSYBOX, SECRET, DockerRegistry, Image, missing, shell
from master_client import MasterClient
from module_case import ModuleCase, loading
from rights import needs_containers
from secret_case import WAITING, SecretCase, command, execute, health, holders, inline, mounted, named, new_marker

needs_busybox = unittest.skipUnless(os.path.exists(BUSYBOX), f"needs {BUSYBOX} (apt-get install busybox-static)")


@needs_containers
@needs_busybox
class Mesos(secret_case.InEachContainerizer):
    def flags(self) -> tuple[str, ...]:
        return *super().flags(), "--images-dir", str(self.logs)

    def test_each_user_of_the_container_can_read(self) -> None:
        for user, line in {"web": "id -u; cat /run/secrets/a", "root": "busybox su web -c 'id -u; cat /run/secrets/a'"}.items():
            Image(shell(), User=user).save(self.logs / f"{user}.tar")
            container = {**self.container(mounted(named("password"), "/run/secrets/a")),
                         "mesos": {"image": {"type": "DOCKER", "docker": {"name": user}}}}
            self.assertEqual(self.output(line, container=container), "1234\nsesame\n")
        own = {"value": "chmod 600 key && echo more >> key && cat key", "user": "nobody"}
        self.assertEqual(self.output(own, mounted(named("password"), mode="RW")), "sesame\nmore\n")
        self.assertEqual((self.secrets / "eng/password").read_bytes(), b"sesame\n")

    def test_a_mount_namespace_hides_the_folder_from_root(self) -> None:
        line = f"cat key; ls -A {self.secrets} && ! touch {self.secrets}/new"
        self.assertEqual(self.output(line, mounted(named("password"))), "sesame\n")
        asked = {"host_path": str(self.secrets), "container_path": "all", "mode": "RO"}
        self.assertEqual(self.output("ls all", asked), "eng\n")

    def test_pulls(self) -> None:
        if reason := missing("docker-registry"):
            self.skipTest(reason)
        self.store("users", "me:" + SECRET)
        registry = started(self, DockerRegistry({"htpasswd": {"realm": "r", "path": str(self.secrets / "users")}}))
        Image(shell()).push(registry.address, "app", Authorization=basic("me", "secret"))
        marker = new_marker()
        config = json.dumps({"auths": {registry.address: {"username": "me", "password": "secret", "email": marker}}})
        self.store("eng/registry", config)

        def pulled(**login: object) -> dict[str, object]:
            return {"type": "MESOS",
                    "mesos": {"image": {"type": "DOCKER", "cached": False, "docker": {"name": registry.address + "/app", **login}}}}

        self.refused("access denied", "true", container=pulled())
        self.refused("image.docker.config: secret 'none'", "true", container=pulled(config=named("none")))
        self.launch(f"env; {WAITING}", container=pulled(config=named("registry")), kill_policy={"grace_period": {"nanoseconds": 0}})
        self.framework.running(self.name)
        self.agent.first_line(self.name)
        self.assertEqual(holders(marker, self.places()), set())
        self.assertEqual(self.output("echo ran", container=pulled(config=inline(config))), "ran\n")


@needs_busybox
class WithoutRoot(secret_case.InEachContainerizer):
    USER = "nobody" if os.geteuid() == 0 else ""

    def before_framework(self) -> None:
        if os.geteuid() != 0:
            return
        programs = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))  # The user can reach this folder.
        for part in ("", "-init", "-fetch", "-pull"):
            shutil.copy(MESETA + part, programs)
        for daemon in (self.agent, self.master):
            daemon.stop()
        subprocess.run(["chown", "-R", "65534", programs, self.work, self.secrets, self.tmpfs], check=True)
        self.agent.command[:1] = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", programs + "/meseta"]
        for daemon in (self.master, self.agent):
            daemon.start()

    def test_files_are_only_in_the_sandbox(self) -> None:
        for path, why in {"/run/a": "needs an agent that runs as root", "a/../../b": "does not contain '..'", "a/": "a file path"}.items():
            self.refused(why, "true", mounted(inline("a"), path))


class References(SecretCase):
    def test_a_text_is_read_as_editors_save_it(self) -> None:
        for saved in (b" a\xc3\xa9 ", b" a\xc3\xa9 \r\n", b"\xef\xbb\xbf a\xc3\xa9 \n\n \t\n", " aé \r\n".encode("utf-16")):
            self.store("eng/text", saved)
            self.assertEqual(self.output(command('echo "[$A]"', A=named("text"))), "[ aé ]\n")

    def test_a_role_reads_only_its_own(self) -> None:
        for role in ("eng/web", "sales", "*", ".git"):
            self.store(f"{role}/own", role)
        for link, to in {"eng/out": "../sales/own", "eng/far": self.secrets / "sales/own", "eng/in": "password", "alias": "sales"}.items():
            (self.secrets / link).symlink_to(to)
        os.mkfifo(self.secrets / "eng/pipe")
        for name, why in {"own": "secret 'own' of role 'eng': not in --secrets-dir", "web/own": "without '/'",
                          "../sales/own": "without '/'",
                          "..": "begin with '.'", "out": "path goes through", "far": "path goes through", "pipe": "regular file",
                          "password\0": "control characters", "": "name is empty", "a" * 1025: "at most 1024"}.items():
            self.refused(why, command("true", A=named(name)))
        self.refused("regular file", command("true", A=named("web", key="own")))
        self.assertEqual(self.output(command("echo $A", A=named("in"))), "sesame\n")
        self.refused("role", command("true", A=named("own")), resources=[{**one, "allocation_info": {"role": "sales"}} for one in SMALL])
        for role, name, told in (("eng/web", "own", "[eng/web]"), ("*", "own", "[*]"), ("eng/web", "password", "not in --secrets-dir"),
                                 ("alias", "own", "path goes through"), (".git", "own", "begin with '.'")):
            ran = execute({"command": command('echo "[$A]"', A=named(name))}, "--role", role, *self.flags())
            self.assertIn(told, ran.stdout + ran.stderr)

    def test_a_standalone_container_has_only_values(self) -> None:
        resources = [{**one, "allocation_info": {"role": "eng"}} for one in SMALL]
        parent = new_id()
        self.api.call("LAUNCH_CONTAINER", container_id=parent, command=command(WAITING, A=inline("7")), resources=resources)
        self.addCleanup(self.api.call, "KILL_CONTAINER", container_id=parent)
        self.assertEqual(self.api.session(parent, "echo $A")[1].all()[0], b"7\n")
        for container in (new_id(), new_id(parent)):
            call = call_of("LAUNCH_CONTAINER", container_id=container, command=command("true", A=named("password")), resources=resources)
            self.assertIn(b"has no role", self.api.post(call)[1])

    def test_bad_secrets_are_refused(self) -> None:
        self.store("eng/db", '{"list": []}')
        self.store("eng/empty", "\n")
        for secret, why in ((inline(b"a\0"), "zero bytes"), (inline(b"\xff"), "UTF-8"), ({}, "value or a reference"),
                            ({**named("a"), **inline("a")}, "value or a reference"), (named("db", key="a"), "does not contain this key"),
                            (named("db", key="list"), "expected a string"), (named("empty"), "the file is empty"),
                            (named("password", key="a"), "invalid JSON at column 1")):
            self.refused(why, command("true", A=secret))
        self.refused("expected a name", command("true", **{"A=B": inline("a")}))
        self.refused("health_check: variable 'A': secret 'none'", "true", health_check=health(command("true", A=named("none"))))
        self.secrets.chmod(0o701)
        self.refused("chmod 700", command("true", A=named("password")))

    def test_limits(self) -> None:
        for name, size in {"text": 100_000, "longer": 100_001, "file": 1 << 20, "larger": (1 << 20) + 1}.items():
            self.store(f"eng/{name}", "a" * size)
        texts = dict.fromkeys("ABCD", named("text"))
        self.assertEqual(self.output(command("echo ${#D}", **texts)), "100000\n")
        self.refused("400000 bytes in total across all variables", command("true", **texts, E=inline("a")))
        self.refused("at most 100000 bytes", command("true", A=named("longer")))
        self.refused("at most 1048576 bytes", "true", mounted(named("larger")))
        self.refused("volume e: the secrets are too large", "true", *(mounted(named("file"), path) for path in "abcde"))
        self.refused("at most 256 secrets", command("true", **{f"A{number}": inline("") for number in range(257)}))

    def test_the_last_variable_of_a_name_counts(self) -> None:
        its = command("echo $A $B", A=inline("secret"), B=named("none"))
        its["environment"]["variables"] = [{"name": "A", "value": "plain"}, *its["environment"]["variables"],
                                           {"name": "B", "value": "plain"}]
        self.assertEqual(self.output(its), "secret plain\n")

    def test_pages_show_no_value_of_the_default_container(self) -> None:
        marker = new_marker()
        image = {"type": "DOCKER", "docker": {"name": "app", "config": inline(marker)}}
        for container in (self.container(mounted(inline(marker))), {"type": "MESOS", "mesos": {"image": image}}):
            client = MasterClient(started(self, Daemon("local", "--default-container-info", json.dumps(container))))
            pages = {route: client.send("GET", route).body for route in ("/flags", "/state")}
            self.assertIn(b"default_container_info", pages["/flags"])
            self.assertEqual(holders(marker, pages), set())

    def test_errors_quote_no_value(self) -> None:
        marker = new_marker()[:12]
        for secret in (f'{{"value": {{"data": "{marker}!"}}}}', f'"{marker}"', f'{{"value": {{"data": {marker}}}}}'):
            call = call_of("LAUNCH_CONTAINER", container_id=new_id(), command=command("true", A={})).replace(b"{}", secret.encode())
            answer = MasterClient(self.agent).send("POST", "/api/v1", call)
            self.assertEqual((answer.status, holders(marker, {"answer": answer.body})), (400, set()))
        disk = {"volume_id": "a", "volume_capability": {"access_mode": {"mode": "SINGLE_NODE_WRITER"}},
                "node_stage_secrets": {"a": inline(marker)}}
        self.refused("volume", "true",
                     {**mounted({}), "source": {"type": "CSI_VOLUME", "csi_volume": {"plugin_name": "a", "static_provisioning": disk}}})
        self.assertEqual(holders(marker, self.places()), set())


class Flags(ModuleCase):
    TASK = {"command": command("echo $MARKS", MARKS=named("a/b", key="c"))}

    def test_a_reference_needs_a_store(self) -> None:
        self.assertIn("variable 'MARKS': secret.reference needs --secrets-dir or --secret-resolver", execute(self.TASK).stderr)

    def test_unsafe_folders_are_refused(self) -> None:
        self.folder.chmod(0o755)
        self.refused_start("chmod 700", "--secrets-dir", str(self.folder))
        self.refused_start("expected a folder on a tmpfs", "--secrets-tmpfs", "/proc")

    def test_a_module_resolves_references(self) -> None:
        for does, told in {"": "eng a/b c text\n", "throw": "module 'safe': resolve() threw an exception: out of order",
                           "break": "resolve(): expected at most 1048576 bytes"}.items():
            ran = execute(self.TASK, "--role", "eng", "--secret-resolver", "safe", *loading(safe={"does": does}))
            self.assertIn(told, ran.stderr if does else ran.stdout)
        self.refused_start("cannot be combined", "--secrets-dir", str(self.folder), "--secret-resolver", "safe", *loading(safe={}))
        self.refused_start("expected the kind secret_resolver", "--secret-resolver", "marker", *loading(marker={}))

    def test_a_hook_can_set_the_variable(self) -> None:
        cluster = self.logging("--hooks", "marker", *loading(marker={"mark": "x"}))
        self.assertEqual(execute(self.TASK, "--master", f"127.0.0.1:{cluster.port}").stdout, "x\n")

    def test_a_containerizer_module_gets_none(self) -> None:
        ran = execute({"command": command("true", A=inline("a"))}, "--containerizers", "wrapper", *loading(wrapper={}))
        self.assertIn("command.environment.variables.type: needs --containerizers=mesos", ran.stderr)

    def test_the_history_of_services_has_none(self) -> None:
        marker, history = new_marker(), self.folder / "history"
        self.write("key.txt", marker)
        stack = self.write("stack.yaml", "services: [{name: web, command: sleep 600, secrets: {KEY: key.txt}}]")
        self.assertEqual(meseta("run", stack, "--history", str(history)).returncode, 0)
        self.assertEqual([text.encode() in history.read_bytes() for text in ("key.txt", marker)], [True, False])
        self.assertEqual(meseta("replay", str(history)).returncode, 0)

    @needs_containers
    def test_the_commands_of_the_page(self) -> None:
        manual_page.check_page(self, "docs/containers/secrets.md", self.folder, 4, lambda text: text)


if __name__ == "__main__":
    unittest.main()
