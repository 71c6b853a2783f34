#!/usr/bin/env python3
"""Tests `meseta exec` in plain processes, isolated containers and Docker containers."""

import fcntl
import http.server
import json
import os
import select
import signal
import subprocess
import sys
import tempfile
import termios
import threading
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import SMALL, TERMINAL, WithTask, stdin
from cluster import MESETA, Cluster, meseta, started, wait_until
from docker_case import Docker, start_engine
from docker_engine import LIGHT
from docker_tasks import docker
from two_computers import need


class Plain(WithTask):
    def command(self, *arguments: str) -> list[str]:
        return [MESETA, "exec", self.name, "--master", f"127.0.0.1:{self.cluster.port}", *arguments]

    def run_exec(self, *arguments: str, data: bytes = b"") -> tuple[int, bytes, bytes]:
        done = subprocess.run(self.command(*arguments), input=data, capture_output=True, timeout=60, check=False)
        return done.returncode, done.stdout, done.stderr

    def test_output_and_exit_status_are_those_of_the_command(self) -> None:
        self.assertEqual(self.run_exec("--", "sh", "-c", 'cat; echo "$0"; echo $MESOS_TASK_ID >&2; exit 9', "--a b", data=b"unread"),
                         (9, b"--a b\n", f"{self.name}\n".encode()))
        self.assertEqual(self.run_exec("--", "sh", "-c", "kill -USR1 $$")[0], 128 + signal.SIGUSR1)
        self.assertIn(self.run_exec("--", "no-such-program")[0], (126, 127))

    def test_input_arrives_unchanged(self) -> None:
        data = os.urandom(8 << 20)
        self.assertTrue(self.run_exec("-i", "--", "cat", data=data) == (0, data, b""))
        self.assertEqual(self.run_exec("-i", "--", "true", data=data), (0, b"", b""))
        self.assertIn(b"3\r\n", self.run_exec("-it", "--", "wc", "-c", data=b"abc")[1])

    def test_the_terminal_is_raw_follows_its_size_and_is_restored(self) -> None:
        outside, inside = (self.enterContext(open(end, "r+b", buffering=0)) for end in os.openpty())
        before = termios.tcgetattr(inside)

        def expect(text: bytes) -> None:
            seen = b""
            while text not in seen:
                self.assertTrue(select.select([outside], [], [], 60)[0], seen)
                seen += outside.read(4096)

        for end, status in ((lambda _: outside.write(b"\x03"), 6), (subprocess.Popen.terminate, -signal.SIGTERM)):
            termios.tcsetwinsize(outside, (20, 70))
            line = "trap 'exit 6' INT; echo $$ > $MESOS_SANDBOX/pid; while :; do stty size; sleep 0.05; done"
            client = subprocess.Popen(self.command("-it", "--", "sh", "-c", line), stdin=inside, stdout=inside, start_new_session=True,
                                      preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
            self.addCleanup(client.kill)
            expect(b"20 70")
            termios.tcsetwinsize(outside, (40, 100))
            expect(b"40 100")
            end(client)
            self.assertEqual((client.wait(60), termios.tcgetattr(inside)), (status, before))
            wait_until(lambda: self.run_exec("--", "sh", "-c", "kill -0 $(cat $MESOS_SANDBOX/pid)")[0] == 1)


class WithoutContainer(unittest.TestCase):
    def test_the_error_tells_an_early_agent_from_a_task_that_starts(self) -> None:
        class Master(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                state = "TASK_RUNNING" if "task_id=old" in self.path else "TASK_STAGING"
                body = json.dumps({"tasks": [{"state": state, "slave_id": "S1", "statuses": [{"state": state}]}]}).encode()
                self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Master))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        for task, error in (("old", "is running, but its agent S1 .* upgrade the agent"), ("new", "is not running yet")):
            self.assertRegex(meseta("exec", task, f"--master=127.0.0.1:{server.server_port}", "--", "true").stderr, error)


class Isolated(Plain):
    FLAGS = ("--isolation", "filesystem/linux,namespaces/pid,namespaces/ipc,cgroups/pids")

    @classmethod
    def setUpClass(cls) -> None:
        need()
        super().setUpClass()

    def test_the_command_has_the_namespaces_and_cgroups_of_the_task(self) -> None:
        line = "echo $(readlink /proc/self/ns/mnt /proc/self/ns/pid; cat /proc/self/cgroup; ls /proc/self/fd)"
        self.name = "inside"
        task = self.start(self.name, line + "; read a; exit $a", container=TERMINAL)
        for flags in ((), ("-t",)):
            self.assertEqual(self.run_exec(*flags, "--", "sh", "-c", line)[1].decode().strip(), self.cluster.first_line(self.name))
        self.assertEqual(self.run_exec("--user", "nobody", "--", "id", "-un")[1], b"nobody\n")
        self.api.input(task).send(stdin(b"3\r"))
        self.assertEqual(self.api.wait(task), 3 << 8)

    def test_a_signal_reaches_the_program_in_its_namespace(self) -> None:
        container = self.api.launch(None, "exec sleep 300")
        self.api.call("KILL_CONTAINER", container_id=container, signal=signal.SIGHUP)
        self.assertEqual(self.api.wait(container), signal.SIGHUP)


class WithDocker(Plain):
    @classmethod
    def setUpClass(cls) -> None:
        start_engine(*LIGHT)
        cls.FLAGS = ("--containerizers", "docker", "--docker-socket", Docker.engine.socket)
        super().setUpClass()

    def start(self, name: str, command: str) -> dict:
        return super().start(name, command, container=docker())

    def test_a_standalone_container_has_its_image(self) -> None:
        container = self.api.launch(None, "test -e /.dockerenv -a ! -e /usr/bin/python3", container=docker())
        self.assertEqual(self.api.wait(container), 0)


class Targets(WithTask):
    command, run_exec = Plain.command, Plain.run_exec

    def test_a_task_of_a_group(self) -> None:
        self.framework.until(lambda: self.framework.offered_cpus() >= 2)
        offers = list(self.framework.offers.values())
        self.name = "member"
        task = {"name": "m", "task_id": {"value": "member"}, "agent_id": offers[0]["agent_id"], "resources": SMALL,
                "command": {"value": "read a; exit $a"}, "container": TERMINAL}
        group = {"executor": {"type": "DEFAULT", "executor_id": {"value": "pod"}, "resources": SMALL}, "task_group": {"tasks": [task]}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers],
                                              "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})
        container = self.framework.running("member")["container_status"]["container_id"]
        self.assertEqual(self.run_exec("printenv", "MESOS_TASK_ID"), (0, b"member\n", b""))
        output = self.api.output(container)  # `mesos task attach` waits for such a task after its end.
        self.api.input(container).send(stdin(b"3\r"))
        self.assertEqual((output.all()[0], self.api.wait(container)), (b"3\r\n", 3 << 8))

    def test_errors(self) -> None:
        self.assertIn(b"missing COMMAND", self.run_exec()[2])
        self.framework.kill(self.name)
        self.framework.end(self.name)
        self.assertEqual(self.run_exec("true"), (2, b"", f"meseta: the task '{self.name}' has ended\n".encode()))

    def test_over_tls_until_the_agent_ends(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -addext subjectAltName=IP:127.0.0.1 "
                       "-keyout key -out cert".split(),
                       cwd=folder, check=True, capture_output=True)
        self.cluster = started(self, Cluster("--ssl-enabled", "--ssl-key-file", f"{folder}/key", "--ssl-cert-file", f"{folder}/cert"))
        tls = ("--ssl-enabled", "--ssl-ca-file", f"{folder}/cert")
        owner = self.enterContext(subprocess.Popen([MESETA, "execute", "--name", *self.command(*tls)[2:], "--command", "sleep 600"],
                                                   stderr=subprocess.DEVNULL))
        self.addCleanup(owner.kill)
        wait_until(lambda: self.run_exec(*tls, "true")[0] == 0)
        self.assertEqual(self.run_exec(*tls, "-i", "--", "head", "-c", "2", data=b"a" * (8 << 20)), (0, b"aa", b""))
        with subprocess.Popen(self.command(*tls, "--", "sh", "-c", "echo; sleep 600"),
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as client:
            client.stdout.readline()
            self.assertEqual(self.cluster.stop(), 0)
            self.assertEqual(client.wait(60), 2)
            self.assertIn(b"the task's agent", client.stderr.read())


if __name__ == "__main__":
    unittest.main()
