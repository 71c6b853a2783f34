"""How the scheduler driver of libmesos finds masters, logs in, and lives through their faults."""

import contextlib
import json
import os
import resource
import signal
import socket
import time
import unittest
from pathlib import Path
from typing import Any

from cluster import RESOURCES, Cluster, Daemon, closed_port, started
from java import ABORTED, AT_ONCE, RUNNING, SOURCES, Driver, Jvm, task_info
from java_case import JavaCase
from masters_case import MastersCase
from renewal_case import Authority, tls_flags
from store_servers import Etcd, ZooKeeper
from tcp_relay import TcpRelay, end
from waiting import wait_until

QUICK_OFFERS = ("--allocation-interval", "20ms")


def at(*masters: Daemon) -> str:
    return ",".join(f"127.0.0.1:{master.port}" for master in masters)


def ask_about(driver: Driver, task: str) -> None:
    driver.reconcileTasks([{"task_id": {"value": task}, "state": "TASK_RUNNING"}])


def round_trip(driver: Driver) -> None:
    """Afterwards the master has served all earlier calls."""
    ask_about(driver, "mark")
    driver.state_of("mark", "TASK_LOST")


class DriverCase(JavaCase, MastersCase):
    def driver(self, master: str, jvm: Jvm | None = None, **options: Any) -> Driver:
        driver = (jvm or self.jvm).scheduler(master, **{"failover_timeout": 3600, **options})
        self.addCleanup(driver.stop, True)
        self.assertEqual(driver.start(), RUNNING)
        return driver

    def registered(self, master: str, jvm: Jvm | None = None, **options: Any) -> Driver:
        driver = self.driver(master, jvm, **options)
        self.framework_id, self.master_info = driver.next("registered")
        return driver

    def assert_fails(self, driver: Driver, text: str) -> None:
        self.assertIn(text, driver.next("error")[0])
        self.assertEqual(driver.join(), ABORTED)

    def hang(self, master: Daemon) -> None:
        master.process.send_signal(signal.SIGSTOP)
        self.addCleanup(master.process.send_signal, signal.SIGCONT)


class Access(DriverCase):
    def test_each_form_of_master_leads_to_the_leader(self) -> None:
        leader, standby = self.master(), self.master()
        (self.folder / "master").write_text(f" {at(leader)}, {at(standby)}\r\n", encoding="utf-8-sig")
        for form in (f"master@{at(leader)}", f"localhost:{leader.port}", at(standby), f"file://{self.folder}/master",
                     f"master@127.0.0.1:{closed_port(self)},master@{at(standby)}"):
            with self.subTest(form):
                round_trip(self.registered(form))
                self.assertEqual(self.master_info["port"], leader.port)
        self.assertEqual({framework["hostname"] for framework in leader.page("/state")["frameworks"]}, {os.uname().nodename})

    def test_invalid_masters_are_refused_without_their_passwords(self) -> None:
        for form, text in {"local": "'local' is not supported", "": "HOST:PORT", "zk:/a:hidden@127.0.0.1:1/x": "HOST:PORT",
                           "zk://a:hidden@127.0.0.1:1": "the path is missing", f"file://{self.folder}": "readable file"}.items():
            with self.subTest(form):
                self.assert_fails(self.driver(form), text)
        self.assertNotIn("hidden", self.jvm.output())

    def test_only_the_right_credential_is_let_in(self) -> None:
        known = json.dumps({"credentials": [{"principal": "ann", "secret": "hid:den"}]})
        master = at(self.master("--authenticate-frameworks", "--credentials", known))
        round_trip(self.registered(master, login=("ann", "hid:den")))
        self.assert_fails(self.driver(master, login=("ann", "wrong")), "Master refused authentication")
        self.assert_fails(self.driver(master), "is not authenticated")
        self.assert_fails(self.driver(master, login=("ann", "hid:den"), principal="bob"), "authenticated principal 'ann'")
        self.assert_fails(self.driver(master, login=("ann:hid", "den")), "without ':'")

    def test_tls_shows_a_certificate_and_verifies_that_of_the_master(self) -> None:
        def jvm_with(**variables: str) -> Jvm:
            every = {"ENABLED": "1", "CERT_FILE": f"{files}/cert", "KEY_FILE": f"{files}/key", **variables}
            return started(self, Jvm(**{f"LIBPROCESS_SSL_{name}": value for name, value in every.items()}))

        files = Authority(self.folder / "authority").issue("both")
        master = at(started(self, Daemon("master", *tls_flags(files), "--ssl-require-client-cert")))
        round_trip(self.registered(master, jvm_with(CA_FILE=f"{files}/ca")))
        self.registered(master, jvm_with(VERIFY_CERT="false"))
        stranger = jvm_with(SUPPORT_DOWNGRADE="true")
        self.driver(master, stranger)
        wait_until(lambda: f"will try again: {master}: TLS: " in stranger.output())
        self.assertIn("LIBPROCESS_SSL_SUPPORT_DOWNGRADE has no effect", stranger.output())
        self.assert_fails(self.driver(master), "LIBPROCESS_SSL_ENABLED=true")
        self.assert_fails(self.driver(master, jvm_with(ENABLED="yes")), "expected true or false")


class Faults(DriverCase):
    def test_it_follows_the_leader_through_zookeeper_and_etcd(self) -> None:
        for kind, login in ((ZooKeeper, "ann:hidden"), (Etcd, "")):
            with self.subTest(kind.__name__):
                self.kind, self.url = kind, started(self, kind()).new_url(login)
                driver = self.driver(self.url)
                wait_until(lambda: f"will try again: {self.url.partition(':')[0]}://127.0.0.1" in self.jvm.output())
                first, second = self.master(), self.master()
                self.assertEqual(driver.next("registered")[1]["port"], first.port)
                first.stop()
                self.assertEqual(driver.next("reregistered")[0]["port"], second.port)
                round_trip(driver)
        self.assertNotIn("hidden", self.jvm.output())

    def test_a_task_outlives_a_killed_master_and_launches_meanwhile_are_lost(self) -> None:
        master = self.master(*QUICK_OFFERS)
        started(self, Daemon("agent", "--master", at(master), *RESOURCES, "--registration-backoff-factor", "10ms"))
        driver = self.registered(at(master), failover_timeout=0)
        driver.launch(driver.offer(), "long", "exec sleep 1000")
        driver.state_of("long", "TASK_RUNNING")
        offer = driver.offer()
        aware = self.registered(at(master), capabilities=[{"type": "PARTITION_AWARE"}])
        master.stop(signal.SIGKILL)
        for one, state in ((driver, "TASK_LOST"), (aware, "TASK_DROPPED")):
            one.next("disconnected")
            one.launch(offer, "late", "true")
            lost = one.state_of("late", state)
            self.assertEqual((lost["reason"], lost["slave_id"], lost.get("uuid")), ("REASON_MASTER_DISCONNECTED", offer["slave_id"], None))
        aware.stop(False)
        self.assertIn("no master has confirmed the teardown", self.jvm.output())
        master.start()
        driver.next("reregistered")
        driver.offer()
        driver.killTask({"value": "long"})
        driver.state_of("long", "TASK_KILLED")
        self.assertEqual([driver.heard.count(name) for name in ("registered", "disconnected")], [1, 1])

    def test_it_leaves_a_hung_leader_for_the_next(self) -> None:
        self.kind, self.url = Etcd, started(self, Etcd()).new_url()
        first, second = self.master(timeout="4s"), self.master()
        driver = self.registered(at(first, second))
        self.hang(first)
        ask_about(driver, "unanswered")
        self.assertEqual(driver.next("reregistered")[0]["port"], second.port)

    def test_missing_heartbeats_disconnect_it_but_a_slow_callback_does_not(self) -> None:
        hung, sound = (started(self, Daemon("master", "--heartbeat-interval", "100ms")) for _ in range(2))
        slow, gate = self.registered(at(sound)), self.jvm["java.util.concurrent.CountDownLatch"].new(1)
        slow.listener.within("statusUpdate", gate.request("await"))
        self.addCleanup(gate.countDown)
        ask_about(slow, "blocks")
        driver = self.registered(at(hung))
        self.hang(hung)
        driver.next("disconnected")
        hung.process.send_signal(signal.SIGCONT)
        driver.next("reregistered")
        self.assertEqual(slow.heard, ["registered"])
        gate.countDown()
        round_trip(slow)
        self.assertNotIn("disconnected", slow.heard)

    def test_a_pause_of_its_own_process_is_no_silence_of_the_master(self) -> None:
        master, jvm = started(self, Daemon("master", "--heartbeat-interval", "1s")), started(self, Jvm())
        driver = self.registered(at(master), jvm, failover_timeout=0)
        round_trip(driver)
        jvm.process.send_signal(signal.SIGSTOP)
        time.sleep(5.5)  # More than five heartbeats.
        jvm.process.send_signal(signal.SIGCONT)
        round_trip(driver)
        self.assertNotIn("disconnected", driver.heard)


class Connections(DriverCase):
    def setUp(self) -> None:
        self.cluster = started(self, Cluster(*QUICK_OFFERS))
        self.relay = started(self, TcpRelay(self.cluster.port))

    def test_it_yields_to_a_successor_also_after_a_partition(self) -> None:
        first = self.registered(at(self.cluster))
        second = self.registered(self.relay.address, id=self.framework_id)
        self.assert_fails(first, "Framework failed over")
        self.relay.cut()
        second.next("disconnected")
        third = self.registered(at(self.cluster), id=self.framework_id)
        self.relay.passes = True
        self.assert_fails(second, "Framework failed over")
        for replaced in (first, second):
            replaced.stop(False)
        round_trip(third)

    def test_the_next_subscription_rescinds_offers_and_has_what_was_asked_for_meanwhile(self) -> None:
        info = {"user": "", "name": "n", "roles": ["a", "b"], "capabilities": [{"type": "MULTI_ROLE"}], "failover_timeout": 3600}
        driver = Driver(started(self, Jvm(SOURCES / "newer")), "Scheduler", info, self.relay.address, ["a"])
        driver.start()
        held = driver.offer()
        self.relay.cut()
        driver.next("disconnected")
        d_needs_a_rack = bytes.fromhex("0a15 0a0164 1210 0a0e 0a0c 0a06 1204 7261636b 1202 0a00").decode()
        constraints = driver.home["org.apache.mesos.scheduler.Protos$OfferConstraints"].parseFrom(d_needs_a_rack)
        driver.updateFrameworkWithConstraints({**info, "id": held["framework_id"], "roles": ["a", "b", "c", "d"]}, ["a", "c"], constraints)
        driver.suppressOffers(["b"])
        driver.suppressOffers(["foreign"])
        driver.reviveOffers(["c"])
        self.relay.passes = True
        self.assertEqual(driver.next("offerRescinded"), [held["id"]])
        for _ in range(4):
            offer = driver.offer()
            self.assertEqual(offer["allocation_info"]["role"], "c")
            driver.declineOffer(offer["id"], AT_ONCE)
        driver.updateFramework({**info, "id": held["framework_id"], "checkpoint": True}, [])
        self.assertIn("cannot be changed", driver.next("error")[0])

    def test_calls_keep_their_order_on_one_connection_also_around_a_refusal(self) -> None:
        driver = self.registered(self.relay.address, implicit=False)
        names = [f"t{number}" for number in range(200)]
        self.hang(self.cluster)  # So that they leave together.
        for name in names:
            ask_about(driver, name)
            if name.endswith("7"):
                driver.acknowledgeStatusUpdate({"task_id": {"value": name}, "slave_id": {"value": "a"}, "state": "TASK_LOST", "uuid": "x"})
        self.cluster.process.send_signal(signal.SIGCONT)
        self.assertEqual([driver.next("statusUpdate")[0]["task_id"]["value"] for _ in names], names)
        round_trip(driver)
        self.assertEqual((len(self.relay.clients), self.jvm.output().count("ACKNOWLEDGE was refused")), (2, 1))

    def test_an_idle_connection_is_replaced_and_a_launch_without_one_is_lost(self) -> None:
        def end_idle_connection(number: int) -> None:
            driver.acceptOffers([], [{}, {"type": "LAUNCH", "launch": {"task_infos": [task_info(offer, "t")]}}], {})
            driver.state_of("t", "TASK_ERROR")  # Unlike an event, this shows that the answer has been read.
            end(self.relay.clients[number])

        driver = self.registered(self.relay.address)
        offer = driver.offer()
        end_idle_connection(1)
        end_idle_connection(2)
        self.assertNotIn("disconnected", driver.heard)
        self.relay.refuse()
        driver.launch(offer, "unsent", "true")
        self.relay.cut()
        self.assertEqual(driver.state_of("unsent", "TASK_LOST")["reason"], "REASON_MASTER_DISCONNECTED")

    def test_calls_that_find_the_master_busy_are_repeated_in_order(self) -> None:
        driver = self.registered(self.relay.address, failover_timeout=0)
        offer = driver.offer()
        busy = b"HTTP/1.1 %d Busy\r\nConnection: close\r\nContent-Length: 17\r\n\r\nToo many requests"
        self.relay.faults += [lambda _, client, __: client.sendall(busy % 503), lambda _, client, __: client.sendall(busy % 429)] * 2
        driver.launch(offer, "t", "exec sleep 1000")
        driver.killTask({"value": "t"})
        driver.state_of("t", "TASK_KILLED")
        self.assertNotIn("disconnected", driver.heard)

    def test_it_finds_out_whether_a_launch_without_an_answer_has_arrived(self) -> None:
        def lose_answer(call: bytes, client: socket.socket, server: socket.socket) -> None:
            with socket.create_connection(server.getpeername()) as other:
                other.sendall(call)
                other.recv(1)
            end(client)

        driver = self.registered(self.relay.address, failover_timeout=0)
        self.relay.faults += [lambda _, client, __: end(client)] * 2
        offer = driver.offer()
        driver.launch(offer, "lost", "true")
        self.assertEqual(driver.state_of("lost", "TASK_LOST")["slave_id"], offer["slave_id"])
        driver.reviveOffers()
        offer = driver.offer()
        round_trip(driver)
        self.relay.faults.append(lose_answer)
        driver.launch(offer, "arrived", "exec sleep 1000")
        answer = driver.next("statusUpdate", lambda status: "uuid" not in status)[0]
        self.assertIn(answer["state"], ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING"))
        self.assertNotIn("disconnected", driver.heard)

    def test_a_second_address_of_its_master_is_no_new_leader(self) -> None:
        second = started(self, TcpRelay(self.cluster.port))
        second.passes = False
        driver = self.registered(f"{self.relay.address},{second.address}", failover_timeout=0)
        self.relay.passes, second.passes = False, True
        wait_until(lambda: len(second.clients) >= 2)
        self.relay.passes = True
        round_trip(driver)
        self.assertNotIn("disconnected", driver.heard)

    def test_it_outlasts_a_lack_of_descriptors(self) -> None:
        jvm = started(self, Jvm())
        driver = self.registered(f"{self.relay.address},127.0.0.1:{closed_port(self)}", jvm)
        driver.offer()
        limits = resource.prlimit(jvm.process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(jvm.process.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        time.sleep(2.5)  # It looks for another leader, which nothing shows.
        end(*self.relay.clients)
        wait_until(lambda: "Too many open files" in jvm.output())
        resource.prlimit(jvm.process.pid, resource.RLIMIT_NOFILE, limits)
        driver.next("reregistered")

    def test_stop_says_so_if_it_cannot_remove_the_framework(self) -> None:
        jvm = started(self, Jvm())
        driver = self.registered(self.relay.address, jvm)
        self.relay.faults.append(lambda _, client, __: client.sendall(b"HTTP/1.1 307 Deposed\r\nContent-Length: 0\r\n\r\n"))
        driver.stop(False)
        self.relay.refuse()
        self.driver(self.relay.address, jvm, id=self.framework_id).stop(False)
        self.assertEqual(jvm.output().count("no master has confirmed the teardown"), 2)

    def test_a_refused_launch_ends_its_tasks_and_returns_its_offer(self) -> None:
        driver = self.registered(at(self.cluster))
        offer = driver.offer()
        launch = {"type": "LAUNCH", "launch": {"task_infos": [task_info(offer, "t", command={"value": "true"})]}}
        driver.acceptOffers([offer["id"]], [launch, {}], AT_ONCE)
        self.assertIn("operations[1].type", driver.state_of("t", "TASK_ERROR")["message"])
        driver.reviveOffers()
        driver.launch(driver.offer(), "next", "true")
        driver.state_of("next", "TASK_FINISHED")
        self.assertNotIn("disconnected", driver.heard)

    def test_abort_returns_the_offers_and_keeps_the_tasks_until_stop(self) -> None:
        driver = self.registered(at(self.cluster), failover_timeout=0, name="aborted")
        driver.launch(driver.offer(), "long", "exec sleep 1000")
        driver.state_of("long", "TASK_RUNNING")
        driver.offer()
        driver.abort()
        self.registered(at(self.cluster)).offer()
        self.assertEqual([task["state"] for task in self.cluster.page("/tasks")["tasks"]], ["TASK_RUNNING"])
        self.assertEqual(driver.stop(False), ABORTED)
        self.assertEqual([framework["name"] for framework in self.cluster.page("/state")["frameworks"]], ["java"])

    def test_child_processes_inherit_no_descriptor_and_stop_closes_all(self) -> None:
        def descriptors() -> dict[str, int]:
            flags = {}
            for link in Path(f"/proc/{jvm.process.pid}/fd").iterdir():
                with contextlib.suppress(OSError):
                    if not os.readlink(link).startswith("/"):
                        flags[link.name] = int((link.parent.with_name("fdinfo") / link.name).read_text().split()[3], 8)
            return flags

        jvm = started(self, Jvm())
        jvm.scheduler(at(self.cluster))
        before = descriptors()
        driver = self.registered(at(self.cluster), jvm)
        round_trip(driver)
        self.assertEqual({flags & os.O_CLOEXEC for name, flags in descriptors().items() if name not in before}, {os.O_CLOEXEC})
        driver.stop(True)
        wait_until(lambda: descriptors().keys() == before.keys(), patience=10)  # Before a heartbeat wakes the reader.


if __name__ == "__main__":
    unittest.main()
