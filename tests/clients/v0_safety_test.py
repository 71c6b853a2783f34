#!/usr/bin/env python3
"""Tests the transport of the v0 protocol: the forms of its senders, its guards and its limits."""

import contextlib
import getpass
import http.client
import os
import pathlib
import resource
import select
import signal
import socket
import ssl
import sys
import tempfile
import unittest
from collections.abc import Iterator

sys.path.insert(0, os.path.dirname(__file__))

import reference_test
import v0_wire
from cluster import Daemon, closed_port, leads, started
from libprocess import EXITED, Message, Peer, read_message, request
from own_network import enter_own_network, shell
from renewal_case import Authority, await_line, log_of, metric, tls_flags
from v0_case import V0Case, only
from v0_drivers import Scheduler
from waiting import PATIENCE, attempts, wait_until

INFO = {"user": getpass.getuser(), "name": "example"}
# It has no reply, so no daemon connects to what its sender claims.
IDLE = "/master/mesos.internal.UnknownMessage"
SENDER = "test@127.0.0.1:9"
HEALTH = b"GET /health HTTP/1.1\r\nConnection: close\r\n\r\n"


def posted(sender: str = SENDER, path: str = IDLE, body: bytes = b"", more: str = "", version: str = "1.1") -> bytes:
    """In the form that is answered."""
    return (f"POST {path} HTTP/{version}\r\nLibprocess-From: {sender}\r\nConnection: Keep-Alive\r\n{more}"
            f"Content-Length: {len(body)}\r\n\r\n").encode() + body


def message(sender: str, name: str, more: str = "", **content: object) -> bytes:
    return posted(sender, f"/master/mesos.internal.{name}Message", v0_wire.encode(name, content), more)


def answer_to(connection: socket.socket, data: bytes) -> tuple[int, str]:
    connection.sendall(data)
    with http.client.HTTPResponse(connection) as answer:
        answer.begin()
        return answer.status, answer.read().decode()


def pid_at(listener: socket.socket) -> str:
    return "test@%s:%d" % listener.getsockname()


def first_message(connection: socket.socket) -> Message:
    with connection.makefile("rb") as stream:
        found = read_message(stream, v0_wire.NEWEST)
    assert found
    return found


def connection_to(port: int, source: str = "127.0.0.1", target: str = "127.0.0.1") -> socket.socket:
    return socket.create_connection((target, port), PATIENCE, (source, 0))


class SafetyCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def start(self, *flags: str, switch: str = "--v0-api") -> None:
        log = self.enterContext(tempfile.NamedTemporaryFile("a"))
        self.master = started(self, Daemon("master", *switch.split(), "--log-level=info", *flags, log=log))
        self.pid = f"master@127.0.0.1:{self.master.port}"
        self.await_metric("master/elected", 1)

    def await_metric(self, key: str, value: int) -> None:
        wait_until(lambda: metric(self.master, key) == value)

    def ask(self, data: bytes, source: str = "127.0.0.1", target: str = "127.0.0.1") -> tuple[int, str]:
        with connection_to(self.master.port, source, target) as connection:
            return answer_to(connection, data)

    def assert_refused(self, answer: tuple[int, str], status: int, words: str) -> None:
        self.assertEqual(answer[0], status, answer)
        self.assertIn(words, answer[1])
        await_line(self.master, " v0_", words)

    def register(self, pid: str, source: str = "127.0.0.1", target: str = "127.0.0.1", more: str = "") -> None:
        self.assertEqual(self.ask(message(pid, "RegisterFramework", more, framework=INFO), source, target), (202, ""))

    def registered(self) -> Scheduler:
        driver = started(self, Scheduler("0.21", self.pid))
        self.assertEqual(driver.registration().name, "FrameworkRegistered")
        return driver

    def listener(self, backlog: int = 16) -> socket.socket:
        """Returns the listening socket of a driver that does nothing by itself."""
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=backlog))
        listener.settimeout(PATIENCE)
        return listener


class Forms(SafetyCase):
    def statuses(self, data: bytes) -> list[int]:
        with connection_to(self.master.port) as connection, connection.makefile("rb") as stream:
            connection.sendall(data + HEALTH)
            return [int(line.split()[1]) for line in stream if line.startswith(b"HTTP/")]

    def test_the_protocol_is_off_by_default_and_the_daemon_says_so(self) -> None:
        self.start(switch="")
        listener = self.listener()
        for _ in range(30):
            self.assert_refused(self.ask(message(pid_at(listener), "RegisterFramework", framework=INFO)), 403, "--v0-api")
        self.assertLess(log_of(self.master).count("--v0-api"), 15)
        self.assertEqual(select.select([listener], [], [], 0)[0], [])

    def test_libmesos_gets_no_answer_and_all_others_get_theirs_in_order(self) -> None:
        self.start()
        silent = [request(version, SENDER, receiver, "Unknown", body)
                  for version in ("0.20", "1.11") for receiver in ("master", "other") for body in (b"", b"x")]
        answered = [posted(), posted(path="/other/a.B"), posted(path="/%6daster/a.B"), posted(body=b"x", version="1.0")]
        self.assertEqual(self.statuses(b"".join(silent).join(answered) * 20), [202, 404, 202, 202] * 20 + [200])
        self.assertEqual(self.statuses(b"".join(silent) * 2000), [200])
        self.assertEqual(metric(self.master, "v0/messages_received"), 28 * 20 + 8 * 2000)

    def test_messages_count_although_their_connection_is_closed(self) -> None:
        self.start()
        self.master.process.send_signal(signal.SIGSTOP)
        try:
            for data in (request("0.20", SENDER, "master", "Unknown", b"x"), posted(body=b"x")):
                with connection_to(self.master.port) as connection:
                    connection.sendall(data * 60)
        finally:
            self.master.process.send_signal(signal.SIGCONT)
        self.await_metric("v0/messages_received", 120)

    def test_a_standby_does_not_redirect(self) -> None:
        self.start("--standby")
        standby = started(self, Daemon("master", "--v0-api", "--standby", beside=self.master))
        with connection_to(standby.port) as connection:
            self.assertEqual(answer_to(connection, message(pid_at(self.listener()), "RegisterFramework", framework=INFO))[0], 202)
        self.assertEqual((leads(standby), metric(standby, "v0/messages_dropped"), metric(standby, "v0/messages_sent")), (False, 1, 0))

    def test_its_headers_open_no_other_path(self) -> None:
        self.start("--authenticate-frameworks", "--authenticate-http-readwrite",
                   '--credentials={"credentials": [{"principal": "a", "secret": "b"}]}')
        for path in ("/api/v1/scheduler", "/master/teardown"):
            self.assertEqual(self.ask(posted(path=path))[0], 401)

    def test_browsers_and_the_socket_file_cannot_send_messages(self) -> None:
        self.start(f"--domain-socket-location={self.folder}/socket")
        self.assert_refused(self.ask(posted(more="Origin: null\r\n")), 403, "web pages")
        self.assertEqual(self.ask(posted(more="Host: other.example\r\n"))[0], 403)
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(f"{self.folder}/socket")
            self.assert_refused(answer_to(connection, posted()), 400, "an IPv4 connection")

    def test_a_message_must_not_have_passed_a_proxy(self) -> None:
        self.start()
        for header in ("Forwarded: for=192.0.2.7", "Via: 1.1 proxy", "x-real-ip: 192.0.2.7",
                       "X-Forwarded-For:\r\nX-Forwarded-For: 192.0.2.7"):
            self.assert_refused(self.ask(posted(more=f"{header}\r\n")), 403, "a proxy")

    def test_a_call_of_v1_can_have_the_headers_of_libprocess(self) -> None:
        more = f"User-Agent: libprocess/{SENDER}\r\nVia: 1.1 proxy\r\nContent-Type: application/json\r\n"
        for switch in ("", "--v0-api"):
            self.start(switch=switch)
            for path in ("/api/v1", "/master/api/v1"):
                self.assertEqual(self.ask(posted(path=path, body=b'{"type":"GET_HEALTH"}', more=more))[0], 200)

    def test_a_pid_must_be_well_formed(self) -> None:
        self.start()
        for words, pids in {"ID@IP:PORT": ["a", "a@127.0.0.1"],
                            "invalid id": [f"{name}@127.0.0.1:9" for name in ("", "..", "a/b", "a b", "a?", "%2f", "ä", "a" * 256)],
                            "invalid host": ["a@:9", "a@127.1:9", "a@[::1]:9"],
                            "invalid port": [f"a@127.0.0.1:{port}" for port in ("", "0", "65536", "-1", "9x")]}.items():
            for pid in pids:
                self.assert_refused(self.ask(posted(pid)), 400, words)
        self.assertEqual(self.ask(posted("a" * 255 + "@127.0.0.1:65535"))[0], 202)

    def test_drops_are_counted_but_do_not_flood_the_log(self) -> None:
        self.start()
        self.statuses(request("0.20", SENDER, "master", 'A"', b"") * 2000)
        self.assertEqual(metric(self.master, "v0/messages_dropped"), 2000)
        self.assertIn(log_of(self.master).count(r'name="mesos.internal.A\"Message"'), range(100, 200))
        wait_until(lambda: self.ask(posted()) and not log_of(self.master).endswith("skipped=0\n"))

    def test_the_manual_lists_the_metrics(self) -> None:
        self.start()
        self.assertCountEqual([key for key in self.master.page("/metrics/snapshot") if key.startswith("v0/")],
                              reference_test.metrics("The v0 protocol"))


class Limits(SafetyCase):
    def cause_error(self, pid: str) -> None:
        """The master replies, and is done with the connection."""
        self.ask(message(pid, "ReregisterFramework", framework=INFO, failover=True))

    def fill_queue(self) -> Iterator[str]:
        """Each step causes 400 KB or so for a driver that has stopped reading, and yields its pid."""
        listener = self.listener()
        self.register(pid := pid_at(listener))
        framework = first_message(self.enterContext(listener.accept()[0])).content["framework_id"]
        data = message(pid, "ReconcileTasks", framework_id=framework,
                       statuses=[{"task_id": f"{i:0200}", "state": "TASK_RUNNING"} for i in range(750)])
        for _ in attempts("a full queue", pause_max=0.01):
            self.ask(data)
            yield pid

    def test_a_driver_that_cannot_be_reached_is_logged(self) -> None:
        self.start("--v0-connect-timeout=1secs")
        full = self.listener(backlog=0)
        self.enterContext(socket.create_connection(full.getsockname()))
        for pid, why in ((f"test@127.0.0.1:{closed_port(self)}", "refused"), (pid_at(full), "timed out")):
            self.register(pid)
            await_line(self.master, "v0_link_broken", pid, "cannot connect", why)
        self.await_metric("v0/connections", 0)

    def test_the_last_messages_have_a_timeout_but_a_link_has_none(self) -> None:
        self.start("--v0-connect-timeout=2secs")
        driver, listener = self.registered(), self.listener()
        self.cause_error(pid_at(listener))
        self.assertEqual(first_message(self.enterContext(listener.accept()[0])).name, "FrameworkError")
        self.await_metric("v0/connections", 1)
        driver.settle()

    def test_what_a_driver_answers_is_discarded_and_its_end_is_noticed(self) -> None:
        self.start()
        self.register(pid_at(listener := self.listener()))
        with listener.accept()[0] as connection:
            first_message(connection)
            connection.settimeout(PATIENCE)
            connection.sendall(bytes(16 << 20))
        await_line(self.master, "v0_link_closed", "has closed")

    def test_connections_are_bounded_and_strangers_do_not_block_them(self) -> None:
        for flag in ("--v0-connections-max", "--v0-address-connections-max"):
            self.start(f"{flag}=2", "--v0-connect-timeout=10mins")
            stranger = pid_at(self.listener())
            for _ in range(3):
                self.cause_error(stranger)
            await_line(self.master, "v0_link_broken", stranger, flag)
            first, second = self.registered(), self.registered()
            third = started(self, Peer(ip="127.0.0.2"))
            self.register(third.pid)
            await_line(self.master, third.pid, flag)
            first.settle()
            second.teardown()
            self.await_metric("v0/connections", 1)
            self.registered()

    def test_a_sender_that_is_authenticating_cannot_send_a_long_message(self) -> None:
        self.start("--authentication-v0-timeout=10mins")
        pid = pid_at(listener := self.listener())
        self.ask(message(pid, "Authenticate", pid=pid))
        self.assertEqual(first_message(self.enterContext(listener.accept()[0])).name, "AuthenticationMechanisms")
        self.assert_refused(self.ask(posted(pid, body=bytes((1 << 20) + 1))), 413, "at most 1048576 bytes")

    def test_a_driver_that_does_not_read_is_disconnected(self) -> None:
        self.start("--v0-queue-size-max=1MB")
        pid = next(pid for pid in self.fill_queue() if metric(self.master, "v0/links_broken"))
        await_line(self.master, "v0_link_broken", pid, "--v0-queue-size-max")
        self.await_metric("v0/unsent_bytes", 0)
        self.await_metric("master/frameworks_connected", 0)

    def test_the_longest_queue_breaks_if_all_are_too_long(self) -> None:
        self.start("--v0-queue-total-max=4MB")
        reader = self.registered()
        pid = next(pid for pid in self.fill_queue() if metric(self.master, "v0/unsent_bytes") > 3 << 20)
        reader.reconcile(*({"task_id": f"{i:0200}"} for i in range(2500)))
        await_line(self.master, "v0_link_broken", pid, "--v0-queue-total-max")
        wait_until(lambda: len(reader.inbox) == 2500)

    def test_the_connections_of_strangers_are_closed_before_that_of_a_scheduler(self) -> None:
        self.start("--max-connections=4")
        driver = self.registered()
        driver.settle()
        strangers = []
        for _ in range(10):
            strangers.append(self.enterContext(connection_to(self.master.port)))
            self.assertEqual(answer_to(strangers[-1], posted())[0], 202)
        self.assertEqual(strangers[0].recv(1), b"")
        driver.settle()
        self.assertFalse(driver.has(EXITED))

    def test_with_tls_a_driver_needs_a_certificate(self) -> None:
        files = Authority(self.folder / "known").issue("daemon")
        self.start(*tls_flags(files))
        client = ssl.create_default_context(cafile=files / "ca")
        client.verify_flags &= ~ssl.VERIFY_X509_STRICT

        def reply(shown: pathlib.Path, name: str, **fields: object) -> str:
            listener, server = self.listener(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            server.load_cert_chain(shown / "cert", shown / "key")
            with client.wrap_socket(connection_to(self.master.port), server_hostname="127.0.0.1") as connection:
                answer_to(connection, message(pid_at(listener), name, "", framework=INFO, **fields))
            with server.wrap_socket(listener.accept()[0], server_side=True) as connection:
                return first_message(connection).name

        self.assertEqual(reply(files, "RegisterFramework"), "FrameworkRegistered")
        self.assertEqual(reply(files, "ReregisterFramework", failover=True), "FrameworkError")
        self.assertRaises(OSError, reply, Authority(self.folder / "other").issue("driver"), "RegisterFramework")
        await_line(self.master, "v0_link_broken", "TLS", "certificate")


class Executors(V0Case):
    def crowd_agent(self) -> None:
        """With connections on which a call was accepted, which are the last to be closed."""
        call = b'POST /api/v1 HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: 21\r\n\r\n{"type":"GET_HEALTH"}'
        for _ in range(6):
            with contextlib.suppress(ConnectionError):
                answer_to(self.enterContext(connection_to(self.agent.port)), call)

    @only("1.11")
    def test_the_connection_of_an_executor_is_kept_while_it_lives(self) -> None:
        self.own_cluster("--max-connections=4")
        driver = self.registered()
        executor = self.working(driver)
        self.crowd_agent()
        executor.tell(b"here")
        driver.next("ExecutorToFramework")
        self.assertFalse(executor.has(EXITED))
        executor.exit()
        for _ in attempts("the end of its connection"):
            self.crowd_agent()
            if executor.has(EXITED):
                break

    @only("1.11")
    def test_an_executor_is_read_although_strangers_hold_all_buffers(self) -> None:
        files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
        driver = self.registered()
        executor = self.working(driver)
        for _ in attempts("a refusal"):
            with contextlib.ExitStack() as strangers:
                for size in [60_000] * 1120 + [1000] * 70:
                    with contextlib.suppress(ConnectionError):
                        strangers.enter_context(connection_to(self.agent.port)).sendall(posted(body=bytes(size))[:-1])
                if answer_to(strangers.enter_context(connection_to(self.agent.port)), posted(body=bytes(50_000)))[0] == 503:
                    executor.tell(bytes(50_000))
                    driver.next("ExecutorToFramework")
                    break


class Networks(SafetyCase):
    """All addresses are in a network of the test's own. A connection from one to another looks like that of another machine."""

    OWN, FAR, OTHER, LINK_LOCAL = "192.0.2.1", "192.0.2.7", "192.0.2.8", "169.254.7.7"

    @classmethod
    def setUpClass(cls) -> None:
        enter_own_network()
        for ip in (cls.OWN, cls.FAR, cls.OTHER, cls.LINK_LOCAL):
            shell(f"ip address add {ip}/32 dev lo")

    def open(self, *flags: str) -> None:
        self.start("--ip=0.0.0.0", "--insecure", *flags)

    def claim(self, address: str) -> tuple[int, str]:
        return self.ask(posted(f"test@{address}"), self.FAR, self.OWN)

    def sender_of_reply(self, ip: str, source: str, target: str, more: str = "") -> str:
        peer = started(self, Peer(ip=ip))
        self.register(peer.pid, source, target, more)
        return peer.receive("FrameworkRegistered").sender

    def test_another_machine_can_claim_only_its_own_address(self) -> None:
        self.open()
        for ip in (self.OTHER, self.OWN, "127.0.0.1"):
            pid = started(self, Peer(ip=ip)).pid
            answer = self.ask(message(pid, "RegisterFramework", framework=INFO), self.FAR, self.OWN)
            self.assert_refused(answer, 400, f"{pid.partition('@')[2]}, but connects from {self.FAR}")
        self.assertEqual(metric(self.master, "v0/messages_sent"), 0)
        self.sender_of_reply(self.FAR, self.FAR, self.OWN)

    def test_this_machine_can_claim_all_of_its_addresses(self) -> None:
        self.open()
        for ip, source in (("127.0.1.1", "127.0.0.1"), (self.OWN, "127.0.0.1"), ("127.0.1.1", self.OWN)):
            self.sender_of_reply(ip, source, source)
        self.assert_refused(self.ask(posted("test@192.0.2.99:9")), 400, "--v0-networks")

    def test_a_host_name_stands_for_the_peer(self) -> None:
        self.open()
        peer = started(self, Peer(ip=self.FAR))
        self.register(f"test@localhost:{peer.port}", self.FAR, self.OWN)
        peer.receive("FrameworkRegistered")

    def test_the_operator_can_allow_networks(self) -> None:
        self.open(f"--v0-networks=192.0.2.8/30, {self.LINK_LOCAL}")
        self.assertEqual([self.claim(f"{ip}:9")[0] for ip in ("192.0.2.6", "192.0.2.11", "192.0.2.12", self.LINK_LOCAL)],
                         [400, 202, 400, 202])
        self.sender_of_reply(self.OTHER, self.FAR, self.OWN)

    def test_some_addresses_are_not_even_in_the_widest_network(self) -> None:
        self.open("--v0-networks=0.0.0.0/0", "--advertise-ip=192.0.2.99", "--advertise-port=99")
        self.assertEqual(self.claim(f"{self.OTHER}:9")[0], 202)
        for words, addresses in {"but connects from": ["127.0.0.1:9", f"{self.LINK_LOCAL}:9"],
                                 "a single host": ["0.0.0.0:9", "233.252.0.1:9", "255.255.255.255:9"],
                                 "this daemon": [f"{self.OTHER}:{self.master.port}", "192.0.2.99:99"]}.items():
            for address in addresses:
                self.assert_refused(self.claim(address), 400, words)

    def test_the_master_replies_as_the_pid_by_which_it_was_found(self) -> None:
        self.open()
        for target in (self.OWN, self.OTHER, "127.0.1.1"):
            self.assertEqual(self.sender_of_reply(self.FAR, self.FAR, target), f"master@{target}:{self.master.port}")
        self.open(f"--advertise-ip={self.OTHER}", "--advertise-port=99")
        self.assertEqual(self.sender_of_reply(self.FAR, self.FAR, self.OWN), f"master@{self.OTHER}:99")
        dialled = f"{self.OWN}:{self.master.port}"
        self.assertEqual(self.sender_of_reply(self.FAR, self.FAR, self.OWN, f"Host: {dialled}\r\n"), f"master@{dialled}")

    def test_one_address_does_not_use_up_the_connections_of_another(self) -> None:
        self.open("--v0-address-connections-max=1")
        for ip in (self.FAR, self.OTHER):
            self.sender_of_reply(ip, ip, self.OWN)

    def test_only_a_registered_sender_can_send_a_long_message(self) -> None:
        self.open()
        peer = started(self, Peer(ip=self.FAR))
        longest, longer = (posted(peer.pid, body=bytes((1 << 20) + more)) for more in (0, 1))
        self.assertEqual(self.ask(longest, self.FAR, self.OWN)[0], 202)
        self.assert_refused(self.ask(longer, self.FAR, self.OWN), 413, "at most 1048576 bytes")
        self.register(peer.pid, self.FAR, self.OWN)
        peer.receive("FrameworkRegistered")
        self.assertEqual(self.ask(longer, self.FAR, self.OWN)[0], 202)
        huge = posted(peer.pid).replace(b"Length: 0", b"Length: 67108865")
        self.assert_refused(self.ask(huge, self.FAR, self.OWN), 413, "at most 67108864 bytes")


if __name__ == "__main__":
    unittest.main()
