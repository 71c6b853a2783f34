#!/usr/bin/env python3
"""Tests containers with images of Docker and the OCI, from files and from registries."""

import base64
import json
import os
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import unittest.mock

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, meseta, started, wait_until
from fetching import Server
from images import BUSYBOX, SECRET, DockerRegistry, Image, ImageTest, digest, layer, missing, shell

ISOLATION = ("--isolation", "filesystem/linux,cgroups/pids")


def container(image, logins=None, **more):
    """`logins`: the text of a configuration of Docker. `more`: further fields of the image."""
    docker = {"name": image}
    if logins:
        docker["config"] = {"type": "VALUE", "value": {"data": base64.b64encode(logins.encode()).decode()}}
    return {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": docker, **more}}}


class ContainerTest(ImageTest):
    def setUp(self):
        super().setUp()
        reason = missing(BUSYBOX)
        if reason:
            self.skipTest(reason)

    def cluster(self, *flags):
        return started(self, Cluster(*ISOLATION, "--images-dir", self.images,
                                     "--docker-registry", self.nowhere, *flags))

    def run_task(self, cluster, image, command, **more):
        """Returns the task's output. A text is a command for the shell."""
        command = {"value": command} if isinstance(command, str) else {"shell": False, **command}
        task = {"command": command, "container": container(image, **more)}
        with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
            json.dump(task, file)
            file.flush()
            ran = meseta("execute", "--master", f"127.0.0.1:{cluster.port}", "--task", file.name)
        self.assertEqual(ran.returncode, 0, ran.stdout + ran.stderr)
        return ran.stdout


class Images(ContainerTest):
    def test_the_image_says_how_its_program_runs(self):
        programs = layer(("app/say", b'#!/bin/sh\necho "say:$@"\n'))
        user = {"User": "web", "Env": ["A=image", "B=image", "PATH=/app:/bin"], "WorkingDir": "/app/new"}
        cluster = self.cluster()
        for name, config in (("both", {"Entrypoint": ["say", "e"], "Cmd": ["c"]}),
                             ("command", {"Cmd": ["say", "c"]}), ("none", {})):
            Image(shell(), programs, **config, **user).save(f"{self.images}/{name}.tar")
        for image, command, output in (
                ("both", {}, "say:e c\n"), ("both", {"arguments": ["x", ""]}, "say:e x \n"),
                ("command", {}, "say:c\n"), ("command", {"arguments": ["x"]}, "say:x\n"),
                ("both", {"value": "echo", "arguments": ["echo", "x"]}, "x\n"),
                ("both", "echo $A $B; pwd; id; touch $MESOS_SANDBOX/x; stat -c %U $MESOS_SANDBOX/stdout",
                 "image image\n/app/new\nuid=1234(web) gid=77(web) groups=77(web),88(log)\nweb\n"),
                ("none", {"value": "env", "environment": {"variables": [{"name": "A", "value": "task"}]}},
                 "A=task\n")):
            self.assertIn(output, self.run_task(cluster, image, command), (image, command))
        with self.assertRaisesRegex(AssertionError, "neither the task nor its image specifies a program to run"):
            self.run_task(cluster, "none", {})

    def test_an_image_gives_no_task_more_rights(self):
        Image(shell(), User="root").save(os.path.join(self.images, "root.tar"))
        framework = self.cluster().framework(user="nobody")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, "t", "test $(id -u) = 65534", container=container("root"))
        self.assertEqual(framework.state_of("t", "TASK_FINISHED", "TASK_FAILED")["state"], "TASK_FINISHED")

    def test_a_working_folder_is_entered_with_the_rights_of_the_task(self):
        for folder in "closed/open", "closed/new":
            Image(shell(), layer(("closed", None, {"mode": 0o700}), ("closed/open", None)),
                  WorkingDir="/" + folder).save(self.images + "/closed.tar")
            framework = self.cluster().framework(user="nobody")
            framework.subscribe()
            self.addCleanup(framework.disconnect)
            offer = framework.next("OFFERS")["offers"]["offers"][0]
            framework.launch(offer, "t", "true", container=container("closed"))
            status = framework.state_of("t", "TASK_FINISHED", "TASK_FAILED")
            self.assertIn(f"/{folder}: Permission denied", status["message"])

    def test_a_check_runs_as_the_programs_of_the_image(self):
        Image(shell(), User="web", Env=["A=b"], WorkingDir="/srv").save(self.images + "/web.tar")
        framework = self.cluster().framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        command = {"value": 'test "$(id -un) $A $(pwd)" = "web b /srv"'}
        framework.launch(offer, "t", "sleep 1000", container=container("web"), health_check={
            "type": "COMMAND", "command": command, "interval_seconds": 0.1, "delay_seconds": 0})
        self.assertTrue(framework.status_where(lambda status: "healthy" in status)["healthy"])

    def test_an_image_can_have_125_layers(self):
        layers = [layer((f"layers/{number}", b""), ("last", str(number).encode()),
                        (f"layers/.wh.{number - 2}", b"")) for number in range(124)]
        image = Image(shell(), *layers)
        image.save(self.images + "/saved.tar")
        image.write_layout(self.images + "/layout")
        cluster = self.cluster()
        for name in "saved", "layout":
            self.assertEqual(self.run_task(cluster, name, "cat /last; echo; ls /layers"), "123\n122\n123\n")

    def test_what_one_task_writes_another_does_not_see(self):
        Image(shell()).write_layout(self.images + "/base", "1")
        cluster = self.cluster()
        for _ in range(2):
            self.assertEqual(self.run_task(cluster, "base:1", "ls /new /bin/sh 2>/dev/null; echo > /new; rm -f /bin/sh"),
                             "/bin/sh\n")
        wait_until(lambda: os.listdir(cluster.folder.name + "/agents/0/images/uses") == [])

    def test_unused_layers_are_removed_without_another_pull(self):
        Image(shell()).save(self.images + "/one.tar")
        for flags, store in ((), None), (("--docker-store-dir", self.store), self.store):
            cluster = self.cluster("--gc-disk-headroom", "1", "--disk-watch-interval", "50ms", *flags)
            self.assertEqual(self.run_task(cluster, "one", "sleep 0.2; cat /etc/group | { read a; echo $a; }"),
                             "root:x:0:\n")
            layers = (store or cluster.folder.name + "/agents/0/images") + "/layers"
            wait_until(lambda: os.listdir(layers) == ["lock"])


class Pulls(ContainerTest):
    def test_a_kill_ends_a_pull(self):
        server = Server()
        self.addCleanup(server.close)
        image = Image(layer(("a", b"")))
        server.pages = image.pages("app")
        last = "/v2/app/blobs/" + digest(image.packed[0])
        server.pages[last] = (None, {}, None)
        with tempfile.TemporaryFile("w+") as log:
            cluster = started(self, Daemon("local", *RESOURCES, *ISOLATION, "--docker-registry", self.nowhere,
                                           "--logging-level=debug", log=log))
            framework = cluster.framework()
            framework.subscribe()
            self.addCleanup(framework.disconnect)
            offer = framework.next("OFFERS")["offers"]["offers"][0]
            framework.launch(offer, "t", "true", container=container(f"127.0.0.1:{server.server_port}/app"))
            wait_until(lambda: last in server.asked)
            cluster.page("/state")  # The agent goes on meanwhile.
            framework.call("KILL", kill={"task_id": {"value": "t"}})
            self.assertEqual(framework.state_of("t", "TASK_KILLED", "TASK_FAILED")["state"], "TASK_KILLED")
            log.seek(0)
            self.assertRegex(log.read(), r'container_failed .* step=pull .*"killed before the program ran"')

    def test_from_a_registry_with_and_without_a_login(self):
        reason = missing("docker-registry")
        if reason:
            self.skipTest(reason)
        login = base64.b64encode(b"me:secret").decode()
        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            with open(folder + "/users", "w", encoding="utf-8") as users:
                users.write("me:" + SECRET)
            plain = started(self, DockerRegistry())
            closed = started(self, DockerRegistry({"htpasswd": {"realm": "r", "path": folder + "/users"}}))
            Image(shell()).push(plain.address, "team/app", "1.2")
            Image(shell()).push(closed.address, "app", Authorization="Basic " + login)
            config = json.dumps({"auths": {closed.address: {"auth": login}}})
            cluster = self.cluster("--docker-config", config)
            for name in (plain.address + "/team/app:1.2", closed.address + "/app"):
                self.assertEqual(self.run_task(cluster, name, "echo ran"), "ran\n")
            another = self.cluster()
            with self.assertRaisesRegex(AssertionError, "access denied"):
                self.run_task(another, closed.address + "/app", "true")
            self.assertEqual(self.run_task(another, closed.address + "/app", "echo ran", logins=config), "ran\n")

    def test_over_https_with_a_token(self):
        reason = missing("docker-registry")
        if reason:
            self.skipTest(reason)
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        registry, login = token_registry(self, folder)
        trusting = ssl.create_default_context(cafile=folder + "/certificate")
        Image(shell()).push(registry.address, "app", tls=trusting, Authorization=login("push,pull"))
        self.refused("certificate", registry.address + "/app")
        with unittest.mock.patch.dict(os.environ, SSL_CERT_FILE=folder + "/certificate"):
            cluster = self.cluster()
        self.assertEqual(self.run_task(cluster, registry.address + "/app", "echo ran"), "ran\n")

    def test_an_image_that_must_be_new_is_asked_for_again(self):
        server = Server()
        self.addCleanup(server.close)
        name = f"127.0.0.1:{server.server_port}/app"
        cluster = self.cluster()
        for text, more, output in ("old", {}, "old"), ("new", {}, "old"), ("new", {"cached": False}, "new"):
            server.pages = Image(shell(), layer(("text", text.encode()))).pages("app")
            self.assertEqual(self.run_task(cluster, name, "cat /text", **more), output)


def token_registry(test, folder):
    """A registry with TLS that wants tokens, and what makes them. A server gives one for pulls to anybody."""
    def openssl(*arguments, data=None):
        return subprocess.run(["openssl", *arguments], input=data, check=True, capture_output=True).stdout

    key, certificate = folder + "/key", folder + "/certificate"
    openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-keyout", key, "-out", certificate,
            "-addext", "subjectAltName=IP:127.0.0.1")
    chain = base64.b64encode(openssl("x509", "-in", certificate, "-outform", "DER")).decode()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    server = Server(context)
    test.addCleanup(server.close)
    registry = started(test, DockerRegistry({"token": {
        "realm": f"https://127.0.0.1:{server.server_port}/token", "service": "registry", "issuer": "test",
        "rootcertbundle": certificate}}, {"certificate": certificate, "key": key}))

    def encoded(data):
        return base64.urlsafe_b64encode(data).decode().rstrip("=")

    def token(actions):
        now = int(time.time())
        access = [{"type": "repository", "name": "app", "actions": actions.split(",")}]
        parts = ({"typ": "JWT", "alg": "RS256", "x5c": [chain]},
                 {"iss": "test", "sub": "", "aud": "registry", "exp": now + 600, "nbf": now - 60, "iat": now,
                  "jti": "1", "access": access})
        text = ".".join(encoded(json.dumps(part).encode()) for part in parts)
        return text + "." + encoded(openssl("dgst", "-sha256", "-sign", key, data=text.encode()))

    server.pages["/token?service=registry&scope=repository%3Aapp%3Apull"] = (
        200, {}, json.dumps({"token": token("pull")}).encode())
    return registry, lambda actions: "Bearer " + token(actions)


if __name__ == "__main__":
    unittest.main()
