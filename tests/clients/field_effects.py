"""Tests that show the effects of fields, for several containerizers. field_effects.txt says of which."""

import socket
import ssl
import subprocess
import time
from pathlib import Path

from cluster import closed_port, started, wait_until
from docker_tasks import grace
from fetching import Server
from field_case import FieldCase, Json, variables
from images import layer
from rights import needs_other_users

AT_ONCE = {"delay_seconds": 0, "interval_seconds": 0.02}
STAY = "exec sleep 600"
EMPTY = (200, {}, b"")


class Server6(Server):
    address_family = socket.AF_INET6

    def server_bind(self) -> None:
        self.socket.bind(("::1", 0))
        self.server_port = self.socket.getsockname()[1]


def http(server: Server, path: str, **more: str) -> Json:
    return {**AT_ONCE, "type": "HTTP", "http": {"port": server.server_port, "path": path, **more}}


def tcp(port: int, **more: str) -> Json:
    return {**AT_ONCE, "type": "TCP", "tcp": {"port": port, **more}}


class Anywhere(FieldCase):
    PROGRAM_NAME = ["echo"]  # The first of the arguments; the entrypoint of Docker has none.
    VARIABLE = "KEY"

    def test_command(self) -> None:
        self.assertEqual(self.words({"value": f"echo ${self.VARIABLE}", "environment": variables(KEY="set")}), ["set"])
        self.assertEqual(self.words({"value": "/bin/echo", "shell": False, "arguments": [*self.PROGRAM_NAME, "$KEY"]}), ["$KEY"])

    @needs_other_users
    def test_user(self) -> None:
        self.assertEqual(self.words({"value": "id -u", "user": "nobody"}), ["65534"])

    def test_files(self) -> None:
        server = started(self, Server())
        files = {"/a.tar": layer(("in-a", b"")), "/b.tar": layer(("in-b", b"")), "/c": b"#!/bin/sh\necho ran"}
        server.pages = {path: (200, {}, data) for path, data in files.items()}
        base = f"http://127.0.0.1:{server.server_port}"
        uris = [{"value": base + "/a.tar", "cache": True}, {"value": base + "/b.tar", "extract": False},
                {"value": base + "/c", "executable": True, "output_file": "program"}]
        for _ in range(2):
            self.assertEqual(self.words({"value": "cd $MESOS_SANDBOX; ls in-*; ./program", "uris": uris}), ["in-a", "ran"])
            server.pages.pop("/a.tar", None)

    def test_ends(self) -> None:
        self.await_status(self.start(STAY, max_completion_time={"nanoseconds": 1000}), reason="REASON_MAX_COMPLETION_TIME_REACHED")
        # Without the policy it would have 3 seconds.
        name = self.start("trap 'sleep 3.3; echo done; exit' TERM; echo ready; while :; do sleep 0.1; done", kill_policy=grace(600))
        self.cluster.first_line(name)
        self.framework.kill(name)
        self.framework.end(name)
        self.assertEqual(self.cluster.output(name), "ready\ndone\n")

    def test_targets_of_checks(self) -> None:
        pem = self.folder / "server.pem"
        subprocess.run(f"openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout {pem} -out {pem}".split(),
                       capture_output=True, check=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(pem)
        plain, secure = started(self, Server()), started(self, Server(context))
        plain.pages = secure.pages = {"/up": (202, {}, b"")}
        for health, check, result in ((http(secure, "/up", scheme="https"), http(plain, "/up"), {"http": {"status_code": 202}}),
                                      (tcp(plain.server_port), tcp(plain.server_port), {"tcp": {"succeeded": True}})):
            self.await_status(self.start(STAY, health_check=health, check=check),
                              healthy=True, check_status={"type": check["type"], **result})

    def test_checks_by_ipv6(self) -> None:
        try:
            server = started(self, Server6())
        except OSError:
            self.skipTest("needs IPv6")
        server.pages = {"/": EMPTY}
        for check in (http(server, "/", protocol="IPv6"), tcp(server.server_port, protocol="IPv6")):
            self.await_status(self.start(STAY, health_check=check), healthy=True)

    def test_times_of_checks(self) -> None:
        """The server never answers. With the default interval or timeout, 15 checks would take longer than the test waits."""
        server = started(self, Server())
        server.pages = {"/health": None, "/check": None}
        times = {"delay_seconds": 0.5, "timeout_seconds": 0.02}
        before = time.monotonic()
        self.start(STAY, health_check={**http(server, "/health"), **times, "grace_period_seconds": 600},
                   check={**http(server, "/check"), **times})
        wait_until(lambda: server.asked)
        self.assertGreaterEqual(time.monotonic() - before, 0.5)
        wait_until(lambda: all(server.asked.count(path) >= 15 for path in server.pages))
        name = self.start(STAY, health_check={**tcp(closed_port(self)), "grace_period_seconds": 0, "consecutive_failures": 1})
        self.assertEqual(self.framework.end(name)[0], "TASK_KILLED")
        self.assertEqual(len({status["uuid"] for status in self.framework.updates[name] if "HEALTH" in status.get("reason", "")}), 1)


class WithTerminal(FieldCase):
    def test_terminal(self) -> None:
        self.assertEqual(self.words("stty size", {"tty_info": {"window_size": {"rows": 31, "columns": 97}}}), ["31", "97"])


class BuiltIn(Anywhere):
    def test_commands_of_checks(self) -> None:
        program = {"shell": False, "value": "/bin/sh", "arguments": ["sh", "-c", "exit $CODE"], "environment": variables(CODE="7")}
        name = self.start(STAY, health_check={**AT_ONCE, "type": "COMMAND", "command": {"value": "false || true"}},
                          check={**AT_ONCE, "type": "COMMAND", "command": {"command": program}})
        self.await_status(name, healthy=True, check_status={"type": "COMMAND", "command": {"exit_code": 7}})


class Contained(BuiltIn):
    def test_volumes(self) -> None:
        for name in ("old", "new"):
            (self.folder / name).mkdir()
            (self.folder / name / "file").write_text(name + "\n")
        volumes = [{"container_path": "a", "mode": "RO", "host_path": f"{self.folder}/old"},
                   {"container_path": "b", "mode": "RW", "source": {"type": "HOST_PATH", "host_path": {"path": f"{self.folder}/new"}}},
                   {"container_path": "c", "mode": "RW",
                    "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "up"}}}]
        line = "cd $MESOS_SANDBOX; cat a/file b/file; touch a/x b/x c/made; ls [ab]/x"
        name = self.start_group({}, command={"value": line}, container={**self.CONTAINER, "volumes": volumes})
        self.assertEqual(self.output_of(name), ["old", "new", "b/x"])
        self.assertTrue(list(Path(self.cluster.folder.name).glob(f"**/executors/of-{name}/runs/*/up/made")))

    def test_rights(self) -> None:
        kill = {"capabilities": ["KILL"]}
        for container, line, words in (
                ({"linux_info": {"capability_info": kill}}, "grep CapEff /proc/self/status", ["CapEff:", "0000000000000020"]),
                ({"linux_info": {"effective_capabilities": kill}}, "grep CapEff /proc/self/status", ["CapEff:", "0000000000000020"]),
                ({"linux_info": {"bounding_capabilities": kill}}, "grep CapBnd /proc/self/status", ["CapBnd:", "0000000000000020"]),
                ({"rlimit_info": {"rlimits": [{"type": "RLMT_NOFILE", "soft": 100, "hard": 200}]}},
                 "ulimit -Sn; ulimit -Hn", ["100", "200"])):
            self.assertEqual(self.words(line, container), words, container)
