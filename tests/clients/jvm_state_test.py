"""ZooKeeperState on a real ZooKeeper, whose nodes another client reads and writes, too."""

import importlib
import importlib.util
import socket
import sys
import unittest
import uuid
from collections.abc import Callable
from typing import Any

from cluster import started
from java import MESOS, Remote, Thrown
from java_case import JavaCase
from store_servers import ZooKeeper, need_package
from waiting import PATIENCE, wait_until
from wire import with_size
from zookeeper_relay import ZooKeeperRelay

sys.path.append("/usr/lib/python3/dist-packages")  # Debian's Python may not be the first in the PATH.

READ, ALL = 1, 31


def node(name: str, version: bytes, value: bytes) -> bytes:
    return b"".join((b"\x0a", with_size(name.encode()), b"\x12", with_size(version), b"\x1a", with_size(value)))


def put(state: Remote, name: str, value: str) -> Any:
    return state.store(state.fetch(name).get().mutate(value)).get()


class State(JavaCase):
    server: ZooKeeper
    zk: Any

    @classmethod
    def setUpClass(cls) -> None:
        need_package(importlib.util.find_spec("kazoo"), "python3-kazoo")
        cls.server = ZooKeeper("4lw.commands.whitelist=srvr,dump")
        cls.addClassCleanup(cls.server.close)
        cls.zk = importlib.import_module("kazoo.client").KazooClient(f"127.0.0.1:{cls.server.port}", timeout=PATIENCE)
        cls.zk.start(PATIENCE)
        cls.addClassCleanup(cls.zk.close)
        cls.addClassCleanup(cls.zk.stop)
        super().setUpClass()

    def setUp(self) -> None:
        self.address = f"127.0.0.1:{self.server.port}"
        self.path = f"/{uuid.uuid4()}/state"
        self.relay = started(self, ZooKeeperRelay(self.server.port))
        self.state = self.opened(servers=self.relay.address)

    def opened(self, *login: str | None, servers: str = "", path: str = "", seconds: int = 10) -> Any:
        state = self.jvm[MESOS + "state.ZooKeeperState"].new(servers or self.address, seconds, "SECONDS", path or self.path, *login)
        self.addCleanup(state.finalize)
        return state

    def test_variables_are_stored_listed_and_expunged(self) -> None:
        self.assertEqual((self.state.fetch("b").get().value(), self.state.names().get()), ("", []))
        first = put(self.state, "b", "\0\xff")
        put(self.state, "J_é 日", "")
        self.assertEqual((first.mutate("other").value(), first.value()), ("other", "\0\xff"))
        self.assertEqual(self.opened().fetch("b").get(PATIENCE, "SECONDS").value(), "\0\xff")
        self.assertEqual(self.state.names().get(), ["J_é 日", "b"])
        self.assertEqual([self.state.expunge(first).get() for _ in range(2)], [True, False])
        self.assertEqual(self.zk.get_children(self.path), ["J_é 日"])
        first.finalize()
        self.assertRaisesRegex(Thrown, "IllegalStateException", first.value)

    def test_a_variable_can_be_below_another(self) -> None:
        self.assertRaisesRegex(Thrown, "cannot store 'a/b/c': 'a/b' does not exist", put, self.state, "a/b/c", "")
        variables = [put(self.state, name, name) for name in ("a", "a/b", "a/b/c")]
        self.assertEqual((self.state.fetch("a/b/c").get().value(), self.state.names().get()), ("a/b/c", ["a"]))
        self.assertEqual([self.state.expunge(variable).get() for variable in reversed(variables)], [True] * 3)

    def test_the_cause_of_a_failure_has_its_text(self) -> None:
        self.assertRaisesRegex(Thrown, "^java.io.IOException: .*expected a name", self.jvm["Puppet"].getUnwrapped, self.state.fetch(""))

    def test_a_node_that_is_deleted_as_chronos_does_is_stored_again(self) -> None:
        put(self.state, "J_job", "1")
        self.zk.delete(f"{self.path}/J_job")
        missing = self.state.fetch("J_job").get()
        future = self.state.store(missing.mutate("2"))
        self.assertEqual([missing.value(), future.get().value(), future.get().value()], ["", "2", "2"])

    def test_nodes_are_those_of_mesos(self) -> None:
        self.zk.create(f"{self.path}/job", node("job", uuid.uuid4().bytes, b"old"), makepath=True)
        self.assertEqual(self.state.fetch("job").get().value(), "old")
        for value in ("new" * 100, ""):
            put(self.state, "job", value)
            written = self.zk.get(f"{self.path}/job")[0]
            self.assertEqual(written, node("job", written[7:23], value.encode()))
            self.assertEqual(uuid.UUID(bytes=written[7:23]).version, 4)

    def test_nodes_of_other_programs_are_left_alone(self) -> None:
        variable = put(self.state, "job", "1")
        self.zk.create(f"{self.path}/job/child")
        self.assertRaisesRegex(Thrown, "cannot expunge 'job': not empty", self.state.expunge(variable).get)
        for content in (b"", b"\x0a\x7fcut"):
            self.zk.set(f"{self.path}/job", content)
            for future in (self.state.fetch("job"), self.state.store(variable), self.state.expunge(variable)):
                self.assertRaisesRegex(Thrown, "ExecutionException: .*'job': the node is not a ZooKeeperState variable", future.get)

    def test_of_writers_that_have_read_the_same_one_wins(self) -> None:
        states = [self.opened() for _ in range(4)]
        for _ in range(10):  # In the first round the node is new.
            variables = [state.fetch("v").get().mutate(str(number)) for number, state in enumerate(states)]
            futures = [state.store(variable) for state, variable in zip(states, variables)]
            self.assertEqual([won.value() for future in futures if (won := future.get())], [self.state.fetch("v").get().value()])
            self.assertIs(self.state.expunge(variables[0]).get(), False)

    def test_with_a_login_others_can_only_read(self) -> None:
        variable = put(self.opened("digest", "chronos:se:cret"), "v", "1")
        for path in (self.path, f"{self.path}/v"):
            self.assertEqual([(one.perms, one.id.scheme) for one in self.zk.get_acls(path)[0]], [(READ, "world"), (ALL, "digest")])
        for other in (self.opened(None, None), self.opened("digest", "chronos:wrong")):
            self.assertEqual(other.fetch("v").get().value(), "1")
            for future in (other.store(variable), other.expunge(variable)):
                self.assertRaisesRegex(Thrown, "access is denied", future.get)
        self.assertRaisesRegex(Thrown, "/below: access is denied", put, self.opened(path=f"{self.path}/below"), "v", "")
        self.zk.add_auth("digest", "chronos:se:cret")
        self.zk.set_acls(f"{self.path}/v", self.zk.get_acls(f"{self.path}/v")[0][1:])
        self.assertRaisesRegex(Thrown, "access is denied", self.state.fetch("v").get)

    def test_the_servers_can_have_a_root(self) -> None:
        put(self.opened(servers=f"{self.address},{self.address}{self.path}", path="/"), "v", "1")
        self.assertEqual(self.state.names().get(), ["v"])
        self.assertIn("zookeeper", self.opened(path="/").names().get())

    def test_invalid_arguments_are_named(self) -> None:
        for name in ("", ".", "..", "../v", "/v", "v/", "a//v", "a/./v", "a\0b", "😀", "n" * 4097):
            self.assertRaisesRegex(Thrown, "ExecutionException: .*expected a name", self.state.fetch(name).get)
        for path in ("state", "/a//b", "/a/.."):
            self.assertRaisesRegex(Thrown, "IllegalArgumentException: .*znode", self.opened, path=path)
        self.assertRaisesRegex(Thrown, "servers: expected", self.opened, servers=f"zk://{self.address}")
        self.assertRaisesRegex(Thrown, "scheme: expected 'digest'$", self.opened, "sasl", "a:b")
        self.assertRaisesRegex(Thrown, "credentials: expected USER:PASSWORD$", self.opened, "digest", "secret")
        for method in (self.state.fetch, self.state.store, self.state.expunge, self.state.fetch("v").get().mutate):
            self.assertRaisesRegex(Thrown, "NullPointerException", method, None)

    def test_the_longest_value_fits_into_zookeeper_and_the_queue_is_bounded(self) -> None:
        state = self.opened("digest", "a:b")
        longest = "x" * (2**20 - 128 - len(f"{self.path}/v") - 25)
        variable = put(state, "v", longest)
        self.assertEqual(len(state.fetch("v").get().value()), len(longest))
        self.assertRaisesRegex(Thrown, "must be below 1 MiB", put, state, "v", longest + "x")
        self.relay.cut = True
        futures = [self.state.store(variable) for _ in range(257)]
        self.assertFalse(futures[254].isDone())
        self.assertRaisesRegex(Thrown, "more than 256 MiB", futures[-1].get)

    def test_futures_time_out_are_interrupted_and_are_cancelled_without_effect(self) -> None:
        variable = put(self.state, "v", "1")
        self.relay.cut = True
        for future in (self.state.store(variable.mutate("2")), self.state.expunge(variable), self.state.fetch("v"), self.state.names()):
            self.assertRaisesRegex(Thrown, "TimeoutException", future.get, 20, "MILLISECONDS")
            self.assertRaisesRegex(Thrown, "InterruptedException", self.jvm["Puppet"].getInterrupted, future)
            self.assertEqual([future.isDone(), future.isCancelled()], [False] * 2)
            self.assertEqual([future.cancel(True), future.isDone(), future.isCancelled()], [True] * 3)
            self.assertRaisesRegex(Thrown, "CancellationException", future.get)
            future.finalize()
            self.assertRaisesRegex(Thrown, "IllegalStateException", future.get)
        self.relay.cut = False
        self.assertEqual(self.state.fetch("v").get(2**63 - 1, "DAYS").value(), "1")

    def test_the_futures_of_old_jars(self) -> None:
        def result(kind: str, *arguments: object) -> Any:
            def call(name: str, *more: object) -> Any:
                return getattr(self.state, f"__{kind}_{name}")(handle, *more)
            handle = getattr(self.state, f"__{kind}")(*arguments)
            answer = call("get")
            self.assertIs(type(call("get_timeout", 0, "SECONDS")), type(answer))
            self.assertEqual([call(name) for name in ("cancel", "is_cancelled", "is_done", "finalize")], [False, False, True, None])
            return answer
        stored = result("store", result("fetch", "v").mutate("1"))
        self.assertEqual([stored.value(), result("names"), result("expunge", stored)], ["1", ["v"], True])

    def with_loss(self, lost: str, operation: Callable[..., Any], writes_of_others: int = 0) -> Any:
        self.zk.ensure_path(self.path)
        self.relay.loses = lost
        future = operation(self.state.fetch("v").get().mutate(lost))
        wait_until(lambda: self.relay.cut)
        self.assertFalse(future.cancel(True))
        for _ in range(writes_of_others):
            put(self.opened(), "v", "other")
        self.relay.cut = False
        return future.get()

    def test_a_lost_write_or_answer_is_no_conflict(self) -> None:
        for lost in ("request", "answer"):
            for version in range(2):
                self.assertEqual(self.with_loss(lost, self.state.store).value(), lost)
                self.assertEqual(self.zk.exists(f"{self.path}/v").version, version)
            self.assertIs(self.with_loss(lost, self.state.expunge), True)
            self.assertEqual(self.zk.get_children(self.path), [])

    def test_after_a_loss_a_conflict_is_reported_only_if_it_is_certain(self) -> None:
        self.assertIsNone(self.with_loss("request", self.state.store, 1))
        self.assertIs(self.with_loss("request", self.state.expunge, 1), False)
        self.assertRaisesRegex(Thrown, "may have been stored", self.with_loss, "answer", self.state.store, 1)

    def test_an_operation_waits_through_the_end_of_its_session(self) -> None:
        def sessions() -> set[bytes]:
            with socket.create_connection(("127.0.0.1", self.server.port)) as connection, connection.makefile("rb") as answer:
                connection.sendall(b"dump")
                return {line.strip() for line in answer if line.startswith(b"\t0x")}

        before = sessions()
        state = self.opened("digest", "chronos:hidden", servers=self.relay.address, seconds=2)
        variable = put(state, "v", "1")
        own = wait_until(lambda: state.names().get() and sessions() - before)
        self.relay.cut = True
        future = state.store(variable.mutate("2"))
        wait_until(lambda: not own & sessions() and f"{self.path}: no server is responding" in self.jvm.output())
        self.relay.cut = False
        self.assertEqual(future.get().value(), "2")
        self.assertNotIn("hidden", self.jvm.output())


if __name__ == "__main__":
    unittest.main()
