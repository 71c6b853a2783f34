#!/usr/bin/env python3
"""Tests each fault of `meseta fault` by what a framework sees of it, over v1 and v0."""

import contextlib
import http.client
import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, meseta, started
from framework import Framework, Refused
from served import Served
from v0_case import task
from v0_drivers import Scheduler
from waiting import wait_until

ONE_AGENT = """
name: one
cluster: [{name: rack, count: 1, resources: "cpus:4;mem:4096"}]
"""
BROKEN = (http.client.HTTPException, ConnectionError)


class FaultCase(unittest.TestCase):
    def setUp(self) -> None:
        self.serve(ONE_AGENT)

    def serve(self, scenario: str) -> None:
        self.served = started(self, Served(scenario, "--speed", "100"))

    def fault(self, words: str) -> str:
        return self.served.run("fault", *words.split())

    def states(self) -> list[str]:
        return [fault["state"] for fault in json.loads(self.fault("list --json"))["faults"]]

    def tasks(self) -> dict[str, str]:
        return {one["id"]: one["state"] for one in self.served.page("/tasks")["tasks"]}

    def subscribe(self, framework: Framework) -> None:
        framework.subscribe()
        self.addCleanup(framework.connection.close)

    def subscribed(self, **info: object) -> Framework:
        framework = self.served.framework(failover_timeout=3600, **info)
        self.subscribe(framework)
        framework.next("SUBSCRIBED")
        return framework


def launch(framework: Framework, name: str) -> dict:
    offer = framework.next("OFFERS")["offers"]["offers"][0]
    framework.launch(offer, name, "serve")
    return offer


def rest_of(framework: Framework) -> list[str]:
    """The types of all events until the stream ends."""
    types = []
    with contextlib.suppress(*BROKEN):
        for event in framework.events():
            types.append(event["type"])
    return types


class V1(FaultCase):
    def test_only_the_second_accept_is_lost(self) -> None:
        self.assertEqual(self.fault("lose_call --after ACCEPT --number 2"), "Prepared lose_call at its 2nd ACCEPT\n")
        framework = self.subscribed()
        launch(framework, "first")
        framework.state_of("first", "TASK_RUNNING")
        offer = launch(framework, "lost")
        framework.launch(offer, "third", "serve")
        self.assertEqual(framework.state_of("third", "TASK_RUNNING", "TASK_LOST")["state"], "TASK_RUNNING")
        self.assertEqual(set(self.tasks()), {"first", "third"})

    def test_subscribe_and_teardown_are_never_lost(self) -> None:
        self.fault("lose_call --for 10h")
        framework = self.subscribed()
        launch(framework, "lost")
        framework.call("TEARDOWN")
        self.assertNotIn("UPDATE", rest_of(framework))
        self.assertEqual(self.states(), ["active"])

    def test_a_call_without_an_answer_takes_effect(self) -> None:
        self.fault("lose_answer --after ACCEPT")
        framework = self.subscribed()
        self.assertRaises(ConnectionError, launch, framework, "t")
        self.assertTrue(framework.state_of("t", "TASK_RUNNING"))

    def test_the_answer_to_one_reconcile_is_lost(self) -> None:
        self.fault("lose_answer --after RECONCILE")
        framework = self.subscribed()
        framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": "first"}}]})
        launch(framework, "t")
        self.assertEqual(framework.status_where(bool)["task_id"]["value"], "t")
        self.assertEqual(framework.reconciled("second")["task_id"]["value"], "second")

    def test_a_stream_breaks_in_place_of_subscribed(self) -> None:
        self.fault("lose_answer --after SUBSCRIBE")
        framework = self.served.framework(failover_timeout=3600)
        self.subscribe(framework)
        self.assertEqual(rest_of(framework), [])
        self.assertEqual(len(self.served.page("/frameworks")["frameworks"]), 1)

    def test_a_broken_stream_keeps_the_framework_away_until_it_heals(self) -> None:
        self.fault("break_stream --after UPDATE --for 10h")
        framework = self.subscribed()
        launch(framework, "t")
        self.assertEqual(rest_of(framework).count("UPDATE"), 1)
        self.assertRaisesRegex(Refused, "^503", framework.subscribe)
        framework.disconnect()
        self.fault("heal")
        self.assertTrue(self.subscribed(id=framework.info["id"]).state_of("t", "TASK_RUNNING"))

    def test_a_silent_stream_stays_open_and_outlasts_healing(self) -> None:
        self.fault("silence_stream --after OFFERS")
        framework = self.subscribed()
        launch(framework, "t")
        wait_until(self.tasks)
        self.fault("heal")
        framework.connection.sock.settimeout(1.5)
        self.assertRaises(TimeoutError, next, framework.events())
        self.subscribed(id=framework.info["id"]).next("HEARTBEAT")

    def test_a_silence_begins_after_the_first_heartbeat_and_can_end_with_a_break(self) -> None:
        self.fault("silence_stream --after SUBSCRIBE --for 10s")
        self.assertEqual(rest_of(self.subscribed())[0], "HEARTBEAT")
        self.assertEqual(self.states(), ["over"])

    def test_an_update_comes_twice(self) -> None:
        self.fault("repeat_update")
        framework = self.subscribed()
        launch(framework, "t")
        self.assertEqual(framework.status_where(bool), framework.status_where(bool))

    def test_an_offer_is_rescinded_during_its_accept(self) -> None:
        self.fault("rescind_offer")
        framework = self.subscribed()
        offer = launch(framework, "late")
        self.assertEqual(framework.next("RESCIND", "UPDATE")["rescind"]["offer_id"], offer["id"])
        self.assertEqual(framework.status_where(bool)["reason"], "REASON_INVALID_OFFERS")
        launch(framework, "t")
        self.assertTrue(framework.state_of("t", "TASK_RUNNING"))

    def test_a_launch_is_refused_and_its_offer_returns(self) -> None:
        self.fault("refuse_launch")
        framework = self.subscribed()
        launch(framework, "refused")
        status = framework.status_where(bool)
        self.assertEqual((status["state"], status["reason"], status["source"]), ("TASK_ERROR", "REASON_TASK_UNAUTHORIZED", "SOURCE_MASTER"))
        launch(framework, "t")
        self.assertTrue(framework.state_of("t", "TASK_RUNNING"))

    def test_calls_are_counted_over_all_leaders(self) -> None:
        self.serve(ONE_AGENT + "external: {faults: [{kind: rescind_offer, after: ACCEPT, number: 2}]}")
        framework = self.subscribed()
        launch(framework, "t")
        self.served.new_leader()
        rest_of(framework)
        self.assertEqual(self.states(), ["waiting", "over"])
        framework = self.subscribed(id=framework.info["id"])
        launch(framework, "late")
        framework.next("RESCIND")

    def test_a_fault_of_the_cluster_hits_the_agent_of_the_task(self) -> None:
        self.serve(ONE_AGENT.replace("count: 1", "count: 5"))
        self.fault("cut_off --agents its --after ACCEPT --delay 10s")
        framework = self.subscribed(capabilities=[{"type": "PARTITION_AWARE"}])
        launch(framework, "t")
        framework.state_of("t", "TASK_UNREACHABLE")
        self.assertEqual(len(self.served.page("/slaves")["slaves"]), 4)
        self.fault("heal")
        self.assertTrue(framework.state_of("t", "TASK_RUNNING"))


class V0(FaultCase):
    def driver(self, version: str = "1.11") -> Scheduler:
        return started(self, Scheduler(version, self.served.page("/state")["pid"], failover_timeout=3600))

    def registered(self, version: str = "1.11") -> Scheduler:
        driver = self.driver(version)
        driver.registration()
        return driver

    def test_a_launch_is_lost_and_one_without_tasks_is_a_decline(self) -> None:
        self.fault("lose_call --after ACCEPT")
        driver = self.registered("0.21")
        driver.decline(driver.offer())
        offer = driver.offer()
        driver.launch(offer, task("lost", "serve"))
        driver.launch(offer, task("t", "serve"))
        driver.status("t", "TASK_RUNNING")

    def test_a_driver_gets_nothing_until_it_repeats_a_registration_without_an_answer(self) -> None:
        self.fault("lose_answer --after SUBSCRIBE")
        driver = self.driver()
        driver.register()
        wait_until(lambda: any(one["offers"] for one in self.served.page("/frameworks")["frameworks"]))
        self.assertFalse(driver.inbox)
        driver.registration()
        driver.settle()

    def test_the_answer_to_a_kill_is_lost(self) -> None:
        self.fault("lose_answer --after KILL")
        driver = self.registered()
        driver.kill("unknown")
        driver.settle()
        self.assertFalse(driver.has("StatusUpdate"))

    def test_a_broken_stream_is_a_new_leader(self) -> None:
        driver = self.registered()
        self.fault("break_stream")
        driver.master = wait_until(lambda: self.served.leaders()[1:])[0]
        driver.link(driver.master)
        self.assertNotEqual(driver.registration().name, "FrameworkError")

    def test_a_silence_ends_when_it_heals(self) -> None:
        self.fault("silence_stream --after OFFERS")
        driver = self.registered()
        offer = driver.offer()
        driver.kill("unknown")
        driver.launch(offer, task("t", "serve"))
        wait_until(self.tasks)
        self.assertFalse(driver.has("StatusUpdate"))
        self.fault("heal")
        driver.settle()

    def test_an_offer_is_rescinded_and_an_update_comes_twice(self) -> None:
        self.fault("rescind_offer")
        self.fault("repeat_update")
        driver = self.registered()
        offer = driver.offer()
        driver.launch(offer, task("late", "serve"))
        self.assertEqual(driver.next("RescindResourceOffer")["offer_id"], offer["id"])
        driver.status("late", "TASK_LOST")
        driver.launch(driver.offer(), task("t", "serve"))
        self.assertEqual(driver.next("StatusUpdate"), driver.next("StatusUpdate"))


class Command(FaultCase):
    def status(self, body: str, method: str = "POST", **headers: str) -> int:
        with contextlib.closing(http.client.HTTPConnection(self.served.address, timeout=30)) as connection:
            connection.request(method, "/simulation/faults", body, {"Content-Type": "application/json", **headers})
            return connection.getresponse().status

    def test_mistakes_are_named(self) -> None:
        for words, error in {"lose_cal": "lose_call", "lose": "no target", "lose --agents rak": "rack", "--for 1s": "needs a KIND",
                             "lose_call --after OFFERS": "expected one of ACCEPT", "lose_call --number 2": "needs 'after'",
                             "lose_call --after KILL --number 0": "number", "new_leader --agents rack": "no target",
                             "restart --agents rack --for 1s": "has no duration", "kill_framework": "meseta check"}.items():
            done = meseta("fault", *words.split(), "--master", self.served.address)
            self.assertEqual(done.returncode, 2, done)
            self.assertIn(error, done.stderr)
        self.assertEqual(self.states(), [])

    def test_what_healing_cannot_shorten_stays_active(self) -> None:
        for kind in ("clog", "hung_disk", "cut_off"):
            self.fault(f"{kind} --agents rack --for 100h")
        self.fault("heal")
        self.assertEqual(self.states(), ["active", "active", "over"])

    def test_it_works_without_a_leader(self) -> None:
        self.fault("crash --masters all")
        wait_until(lambda: "leading master" in meseta("quota", "--master", self.served.address, "--request-timeout", "1s").stderr)
        self.fault("new_leader")
        self.assertEqual(self.states(), ["active", "armed"])
        self.fault("heal")
        wait_until(lambda: self.served.leaders()[1:])
        self.assertEqual(self.states(), ["over", "dropped"])

    def test_the_route_is_guarded_and_bounded(self) -> None:
        fault = '{"kind": "lose_call"}'
        self.assertEqual(self.status(fault, **{"Content-Type": "text/plain"}), 415)
        self.assertEqual(self.status(fault, Origin="http://other.invalid"), 403)
        self.assertEqual(self.status(fault, "PUT"), 405)
        self.assertEqual(self.status(fault + " " * 4096), 413)
        self.assertEqual([self.status(fault) for _ in range(1001)], [200] * 1000 + [409])
        self.fault("heal")
        self.assertEqual(self.status(fault), 200)

    def test_a_real_master_refuses(self) -> None:
        master = started(self, Daemon("master"))
        for word in ("new_leader", "list", "heal"):
            done = meseta("fault", word, "--master", f"127.0.0.1:{master.port}")
            self.assertEqual(done.returncode, 2)
            self.assertIn("expected the address of `meseta serve`", done.stderr)


if __name__ == "__main__":
    unittest.main()
