#!/usr/bin/env python3
"""Tests what the master does for v0 schedulers where the protocol has no answer, and where it differs from Mesos."""

import contextlib
import json
import os
import signal
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import wire
from cluster import Cluster, Daemon, closed_port, leads, meseta, started
from framework import PROTOBUF, scalar
from libprocess import EXITED, request
from master_client import MasterClient, Subscription, credentials
from v0_case import MASTER, SMALL, V0Case, capabilities, only, task
from v0_drivers import Scheduler
from v0_wire import encode
from waiting import wait_until

LONG = 3600  # Seconds.


def field(number: int, value: bytes | int) -> bytes:
    if isinstance(value, int):
        return wire.varint(number << 3) + wire.varint(value)
    return wire.varint(number << 3 | 2) + wire.with_size(value)


def send_call(driver: Scheduler, body: bytes) -> None:
    driver.write(driver.master, request(driver.version, driver.pid, driver.master, "Call", body))


def launch(offer: dict, name: str) -> dict:
    return {"type": "LAUNCH", "launch": {"task_infos": [task(name, "true", slave_id=offer["slave_id"])]}}


def metric(master: Daemon, name: str) -> float:
    return master.page("/metrics/snapshot")[name]


def subscriptions(master: Daemon) -> float:
    return sum(metric(master, f"master/messages_{kind}_framework") for kind in ("register", "reregister"))


class Launches(V0Case):
    @only("0.22", "1.11")
    def test_a_launch_that_cannot_be_read_fails_its_tasks_and_returns_its_offer(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.launch(offer, task("good"), {"task_id": "nameless", "resources": SMALL})
        for name in ("good", "nameless"):
            status = driver.status(name, "TASK_ERROR")
            self.assertIn("task_infos[1].name", status["message"])
            self.assertEqual(status["slave_id"], offer["slave_id"])
        self.assertEqual(driver.offer()["resources"], offer["resources"])

    @only("1.11")
    def test_so_does_an_unknown_operation(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.accept(offer, launch(offer, "t"), {})
        self.assertIn("operations[1].type", driver.status("t", "TASK_ERROR")["message"])
        driver.offer()

    @only("1.11")
    def test_an_operation_with_an_id_is_left_out(self) -> None:
        driver = self.registered(role="db")
        offer = driver.offer()
        reserve = encode("Operation", {"type": "RESERVE", "reserve": {"resources": [{**SMALL[0], "role": "db", "reservation": {}}]}})
        operations = [reserve + field(12, field(1, b"mine")), launch(offer, "t")]
        driver.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": operations})
        driver.status("t", "TASK_FINISHED")
        self.assertEqual(self.master.page("/slaves")["slaves"][0]["reserved_resources"], {})

    @only("1.11")
    def test_a_uuid_has_a_version_or_is_absent(self) -> None:
        driver, names = self.registered(), "abcdef"
        driver.launch(driver.offer(), *(task(name, "true") for name in names))
        self.assertEqual({driver.update(name)["update"]["uuid"][6] >> 4 for name in names}, {4})
        driver.kill("unknown")
        self.assertNotIn("uuid", driver.update("unknown")["update"])

    @only("0.22")
    def test_the_first_call_has_other_numbers(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        accept = encode("Accept", {"offer_ids": [offer["id"]], "operations": [launch(offer, "t")]})
        send_call(driver, field(1, encode("FrameworkInfo", driver.info)) + field(2, 12) + field(10, accept))
        driver.status("t", "TASK_FINISHED")

    @only("0.21")
    def test_retired_fields_are_refused_by_name(self) -> None:
        driver = self.registered()
        command = field(3, b"true") + field(4, field(1, b"docker:///debian"))
        for name, fields in (("command.container", {"command": command}),
                             ("executor.command.container", {"executor": {"executor_id": "e", "command": command}}),
                             ("ip_address", {"container": field(1, 2) + field(7, field(2, b"192.0.2.1"))})):
            driver.launch(driver.offer(), {**task("t"), **fields})
            self.assertIn(name, driver.status("t", "TASK_LOST")["message"])

    @only("0.26")
    def test_a_retired_address_is_refused_only_without_its_successor(self) -> None:
        driver, ipv4 = self.registered(), field(1, 1)
        executor = {"executor_id": "e", "command": {"value": "true"}, "container": field(1, 2) + field(7, ipv4)}
        driver.launch(driver.offer(), task("old", executor=executor),
                      task("both", "true", container=field(1, 2) + field(7, ipv4 + field(5, ipv4))))
        self.assertIn("executor.container.network_infos", driver.status("old", "TASK_ERROR")["message"])
        driver.status("both", "TASK_FINISHED")

    @only("1.11")
    def test_v1_skips_retired_fields_unless_a_task_would_lack_its_image(self) -> None:
        framework = self.master.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        command = field(3, b"true") + field(4, field(1, b"docker:///debian"))
        tasks = [{**task(name, "true", slave_id=offer["agent_id"]["value"]), **fields} for name, fields in (
            ("image", {"command": command}), ("address", {"container": field(1, 2) + field(7, field(1, 1))}))]
        accept = {"offer_ids": [offer["id"]["value"]], "operations": [{"type": "LAUNCH", "launch": {"task_infos": tasks}}]}
        body = encode("Call", {"framework_id": framework.info["id"]["value"], "type": "ACCEPT", "accept": accept})
        with contextlib.closing(framework.connect()) as connection:
            connection.request("POST", "/api/v1/scheduler", body, {"Content-Type": PROTOBUF, "Mesos-Stream-Id": framework.stream_id})
            self.assertEqual(connection.getresponse().status, 202)
        for name, state in (("image", "TASK_ERROR"), ("address", "TASK_FINISHED")):
            self.assertEqual(framework.state_of(name, "TASK_ERROR", "TASK_FAILED", "TASK_FINISHED")["state"], state)

    @only("0.21")
    def test_a_health_check_without_a_type_runs(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        no_delay_no_grace = b"\x11" + bytes(8) + b"\x31" + bytes(8)
        check = no_delay_no_grace + field(5, 1) + field(7, field(3, b"false"))
        checked = encode("TaskInfo", task("t", slave_id=offer["slave_id"])) + field(8, check)
        driver.classic("LaunchTasks", offer_ids=[offer["id"]], tasks=[checked], filters={})
        driver.status("t", "TASK_KILLED")

    @only("0.26")
    def test_a_reservation_without_a_principal_is_offered_and_used(self) -> None:
        self.own_cluster()
        driver = self.registered(role="db")
        driver.accept(driver.offer(), {"type": "RESERVE", "reserve": {"resources": [{**SMALL[0], "role": "db", "reservation": {}}]}})
        offer = driver.offer()
        reserved = [one for one in offer["resources"] if one.get("reservation") == {"principal": ""}]
        driver.launch(offer, task("t", "true", resources=reserved))
        driver.status("t", "TASK_FINISHED")

    @only("0.28")
    def test_disks_are_offered_as_far_as_the_driver_can_read_them(self) -> None:
        disks = [{**scalar("disk", 64), "disk": {"source": source}} for source in ({"type": "RAW"}, {"type": "PATH", "path": {}})]
        self.master = started(self, Daemon("master", *MASTER))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", "--resources", json.dumps(SMALL + disks)))
        offered = self.registered().offer()["resources"]
        self.assertEqual([one["disk"]["source"]["type"] for one in offered if "disk" in one], ["PATH"])


class Sessions(V0Case):
    master_flags = ("--rate-limits", json.dumps({"limits": [{"principal": name, "qps": 0.001} for name in ("slow", "once", "queued")]}))

    @only("0.21")
    def test_a_deactivated_framework_is_shown_as_connected_and_inactive(self) -> None:
        driver, client = self.registered(), MasterClient(self.master)
        events = Subscription(self, client)
        driver.abort()
        self.assert_has(events.next("FRAMEWORK_UPDATED")["framework"], active=False, connected=True)
        self.assert_has(client.get("GET_FRAMEWORKS")["frameworks"][0], active=False, connected=True)
        self.assertEqual([metric(self.master, f"master/frameworks_{state}") for state in ("active", "inactive", "connected")], [0, 1, 1])
        self.assertGreater(metric(self.master, "master/messages_deactivate_framework"), 0)
        self.assertIn(" inactive ", meseta("frameworks", "--master", f"127.0.0.1:{self.master.port}").stdout)

    @only("0.21")
    def test_why_tells_a_deactivated_framework_from_a_disconnected_one(self) -> None:
        driver = self.registered(failover_timeout=LONG)
        driver.classic("DeactivateFramework")
        driver.settle()
        self.assertEqual(self.master.page(f"/why?framework_id={driver.id}")["reason"], "deactivated")
        driver.close()
        wait_until(lambda: self.master.page(f"/why?framework_id={driver.id}")["reason"] == "not_connected")

    @only("0.21")
    def test_attempts_to_authenticate_are_counted(self) -> None:
        self.driver().challenge()
        self.assertEqual(metric(self.master, "master/messages_authenticate"), 1)

    @only("0.21")
    def test_a_repeated_registration_costs_one_call(self) -> None:
        self.assertEqual(self.registered(principal="once").registration().name, "FrameworkReregistered")

    @only("0.21")
    def test_a_deactivation_does_not_overtake_queued_calls(self) -> None:
        driver = self.registered(principal="queued")
        driver.revive()
        driver.revive()
        driver.abort()
        wait_until(lambda: metric(self.master, "frameworks/queued/messages_received") >= 3)
        self.assert_has(self.shown(driver), active=True)

    def holding(self, mebibytes: int) -> Scheduler:
        """The master has read all calls of this driver, which wait behind an update."""
        driver = self.registered(principal="slow")
        driver.is_aborted = True  # So it does not answer an error.
        driver.revive()
        driver.call("UPDATE_FRAMEWORK", update_framework={"framework_info": driver.info})
        driver.revive()
        for _ in range(mebibytes):
            driver.tell("agent", "executor", bytes(1 << 20))
        driver.send(driver.master, "ReregisterFramework", sender=driver.pid_of("last"), framework={**driver.info, "id": ""}, failover=False)
        driver.receive("FrameworkError", where=lambda message: message.receiver == "last")
        return driver

    @only("1.11")
    def test_the_calls_that_wait_are_bounded_for_all_drivers_together(self) -> None:
        first = [self.holding(60) for _ in range(4)]
        self.assertIn("across all frameworks", self.holding(16).next("FrameworkError")["message"])
        for driver in (*first, self.holding(15)):
            self.assert_has(self.shown(driver), connected=True)

    @only("1.11")
    def test_calls_wait_for_the_updates_before_them(self) -> None:
        driver = self.register(self.driver(roles=["a"], capabilities=capabilities("MULTI_ROLE")), suppressed_roles=["a"])
        calls = [{"type": "UPDATE_FRAMEWORK",
                  "update_framework": {"framework_info": {**driver.info, "roles": [role]}, "suppressed_roles": [role]}} for role in "bc"]
        bodies = [encode("Call", {"framework_id": driver.id, **call}) for call in [*calls, {"type": "REVIVE"}]]
        driver.write(driver.master, b"".join(request(self.version, driver.pid, driver.master, "Call", body) for body in bodies))
        self.assert_has(driver.offer(), allocation_info={"role": "c"})

    @only("1.11")
    def test_the_calls_that_wait_are_bounded(self) -> None:
        self.assertIn("Too many calls are waiting", self.holding(64).next("FrameworkError")["message"])

    @only("1.11")
    def test_a_subscription_cannot_pass_as_another_call(self) -> None:
        driver = self.registered()
        body = encode("Call", {"framework_id": driver.id, "subscribe": {"framework_info": {**driver.info, "name": "other"}}})
        before = subscriptions(self.master)
        send_call(driver, body + field(2, 1) + field(2, 99))
        driver.settle()
        self.assertEqual(subscriptions(self.master), before)

    @only("0.21")
    def test_a_v1_scheduler_can_tell_that_a_driver_has_replaced_it(self) -> None:
        driver = self.registered()
        answer = MasterClient(self.master).send("POST", "/api/v1/scheduler", {"type": "TEARDOWN", "framework_id": {"value": driver.id}})
        self.assertIn(b"does not match", answer.body)

    @only("0.21")
    def test_the_mark_of_namespaces_is_refused(self) -> None:
        self.assertIn("namespaces", self.driver(failover_timeout=3650 * 86400 + 5050).registration().content["message"])

    @only("0.21")
    def test_a_driver_learns_that_an_operator_has_removed_its_framework(self) -> None:
        driver = self.registered()
        MasterClient(self.master).change("TEARDOWN", framework_id={"value": driver.id})
        self.assertEqual(driver.next("FrameworkError"), {"message": "Framework has been removed"})

    @only("0.21")
    def test_a_driver_that_cannot_be_reached_leaves_one_framework(self) -> None:
        driver, pid = self.driver(failover_timeout=LONG), f"scheduler@127.0.0.1:{closed_port(self)}"
        before = subscriptions(self.master)
        for number in (1, 2, 3):
            driver.send(driver.master, "RegisterFramework", sender=pid, framework=driver.info)
            wait_until(lambda: subscriptions(self.master) == before + number)
            wait_until(lambda: [one["connected"] for one in self.master.page("/frameworks")["frameworks"]] == [False])
        self.registered()  # Its record is stored after all others.
        self.assertEqual(len(self.master.page("/frameworks")["frameworks"]), 2)


class Leaders(V0Case):
    @only("0.28")
    def test_a_driver_that_misses_a_restart_is_ended_after_a_while(self) -> None:
        for timeout in ("1h", "1s"):
            self.master = started(self, Daemon("master", *MASTER, "--standby", "--leader-timeout", timeout))
            wait_until(lambda: leads(self.master))
            driver = self.registered(failover_timeout=LONG)
            self.restart(self.master)
            driver.receive(EXITED)
            wait_until(lambda: leads(self.master))
            if timeout == "1h":
                driver.link(driver.master)
                driver.revive()
                self.register(driver).settle()
                self.assertFalse(driver.has("FrameworkError"))

        def is_ended() -> bool:
            driver.revive()
            return driver.has("FrameworkError")
        wait_until(is_ended)
        self.assertIn("the master has restarted", driver.next("FrameworkError")["message"])

    @only("0.28")
    def test_a_deposed_master_ends_no_driver(self) -> None:
        flags = (*MASTER, "--standby", "--leader-timeout", "3s")
        old = self.master = started(self, Daemon("master", *flags))
        wait_until(lambda: leads(old))
        linked, unlinked = self.registered(), self.registered()
        new = started(self, Daemon("master", *flags, beside=old))
        old.process.send_signal(signal.SIGSTOP)
        try:
            wait_until(lambda: leads(new))
            unlinked.break_incoming()
            linked.revive()
            linked.register()
        finally:
            old.process.send_signal(signal.SIGCONT)
        wait_until(lambda: not linked.incoming and metric(old, "v0/messages_dropped") >= 2)
        for driver in (linked, unlinked):
            driver.master = f"master@127.0.0.1:{new.port}"
            self.register(driver).settle()
            self.assertEqual(driver.inbox, [])

    @only("0.28")
    def test_offers_name_no_master_that_another_can_replace(self) -> None:
        self.master = started(self, Daemon("master", *MASTER, "--standby"))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}"))
        wait_until(lambda: leads(self.master))
        self.assertEqual(self.registered().next("ResourceOffers")["pids"], [""])
        pesos = self.driver("0.21")
        self.remove_frameworks(self.master)
        body = encode("RegisterFramework", {"framework": pesos.info})
        pesos.write(pesos.master, b"POST /master/mesos.internal.RegisterFrameworkMessage HTTP/1.0\r\n"
                                  b"Libprocess-From: %b\r\nContent-Length: %d\r\n\r\n%b" % (pesos.pid.encode(), len(body), body))
        self.assertEqual(pesos.next("ResourceOffers")["pids"], [pesos.master])

    @only("0.21", "1.11")
    def test_the_id_of_an_authenticated_framework_gives_no_access(self) -> None:
        self.master = started(self, Cluster(*MASTER, "--authenticate-frameworks", *credentials("alice", "bob")))
        owner = self.driver(principal="alice", failover_timeout=LONG)
        owner.respond(owner.challenge(), "alice", "secret")
        self.register(owner)
        stranger = self.driver(**owner.info)
        stranger.teardown()
        self.assertIn("not authenticated", stranger.registration().content["message"])
        bob = self.driver(id=owner.id)
        bob.respond(bob.challenge(), "bob", "secret")
        with bob.changed:
            bob.register()
            bob.teardown()
        self.assertIn("principal", bob.next("FrameworkError")["message"])
        elsewhere = self.driver(**owner.info)
        elsewhere.ip = "127.0.0.2"
        elsewhere.link(owner.master)
        elsewhere.ip = owner.ip
        elsewhere.teardown(sender=owner.pid)
        elsewhere.registration()
        owner.launch(owner.offer(), task("t", "true"))
        owner.status("t", "TASK_FINISHED")


if __name__ == "__main__":
    unittest.main()
