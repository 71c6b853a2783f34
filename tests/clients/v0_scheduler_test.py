#!/usr/bin/env python3
"""Tests the master with the bytes that the scheduler drivers of libmesos 0.20, 0.21, 0.28 and 1.11 send and accept."""

import json
import os
import signal
import sys
import time
import unittest
import uuid

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, Daemon, launched, leads, started
from framework import scalar
from libprocess import EXITED, request
from master_client import MasterClient
from v0_case import CALLS, CLASSIC, MASTER, SMALL, V0Case, capabilities, only, task
from v0_drivers import ALIVE, Scheduler, is_pid
from v0_wire import at_least
from waiting import wait_until

LONG = 3600  # Seconds.


def rack(name: str) -> dict:
    constraint = {"selector": {"attribute_name": "rack"}, "predicate": {"text_equals": {"value": name}}}
    return {"role_constraints": [{"key": "web", "value": {"groups": [{"attribute_constraints": [constraint]}]}}]}


class SchedulerCase(V0Case):
    @property
    def invalid(self) -> str:
        """0.20 lacks TASK_ERROR, and a master cannot tell it from 0.21."""
        return "TASK_LOST" if self.version in CLASSIC else "TASK_ERROR"

    def refusal(self, driver: Scheduler) -> str:
        answer = driver.registration()
        self.assertEqual(answer.name, "FrameworkError")
        return answer.content["message"]

    def assert_gets_no_offer(self, driver: Scheduler) -> None:
        """Another framework gets the agent several times in a row."""
        driver.settle()
        other = self.registered()
        for _ in range(3):
            other.decline(other.offer())
        other.teardown()
        driver.settle()
        self.assertFalse(driver.has("ResourceOffers"))

    def assert_owns_the_task(self, driver: Scheduler) -> None:
        driver.kill("t")
        driver.status("t", "TASK_KILLED")


class Registration(SchedulerCase):
    def test_the_answer_describes_the_master(self) -> None:
        driver = self.driver()
        info = driver.registration().content["master_info"]
        self.assert_has(info, ip=16777343, port=self.master.port, pid=driver.master)
        if self.version in CALLS:
            self.assertTrue(at_least(info["version"], "1.5.0"))  # Marathon exits otherwise.
        self.assert_has(self.shown(driver), active=True, connected=True, hostname="localhost")

    def test_the_same_pid_again_gets_the_same_id_and_keeps_its_offer(self) -> None:
        driver = self.driver()
        with driver.changed:  # So it sees no answer in between.
            for _ in range(3):
                driver.register()
        offer = driver.offer()
        driver.settle()
        driver.inbox.clear()
        with driver.changed:
            known = driver.info.pop("id")
            driver.register()
            driver.info["id"] = known
        self.assertEqual(driver.next("FrameworkRegistered")["framework_id"], known)
        self.assertEqual(len(self.master.page("/frameworks")["frameworks"]), 1)
        driver.launch(offer, task("t", "true"))
        driver.status("t", "TASK_FINISHED")

    def test_an_empty_id_is_no_id(self) -> None:
        driver = self.driver()
        info = {**driver.info, "id": ""}
        if self.version in CALLS:
            driver.call("SUBSCRIBE", subscribe={"framework_info": info})
        else:
            driver.send(driver.master, "RegisterFramework", framework=info)
        self.assertTrue(driver.next().get("framework_id"))

    @only(*CLASSIC)
    def test_registering_with_an_id_is_an_error(self) -> None:
        driver = self.driver(id="some")
        driver.send(driver.master, "RegisterFramework", framework=driver.info)
        self.assertEqual(driver.next(), {"message": "Registering with 'id' already set"})

    @only(*CLASSIC)
    def test_reregistering_without_an_id_is_an_error(self) -> None:
        driver = self.driver()
        driver.send(driver.master, "ReregisterFramework", framework=driver.info, failover=False)
        self.assertEqual(driver.next(), {"message": "Re-registering without an 'id'"})

    def test_an_invalid_role_is_an_error(self) -> None:
        self.assertIn("role", self.refusal(self.driver(role="..")).lower())

    def test_an_id_that_is_new_to_the_leader_is_registered_whatever_force_says(self) -> None:
        for force in (False, True):
            name = str(uuid.uuid4())
            driver = self.driver(id=name)
            driver.force = force
            self.assertEqual(self.register(driver).id, name)

    def test_force_takes_the_framework_from_another_pid(self) -> None:
        old = self.running(failover_timeout=LONG)
        stale = old.offer()
        new = self.registered(**old.info)
        self.assertEqual(old.next("FrameworkError"), {"message": "Framework failed over"})
        self.assertNotEqual(new.offer()["id"], stale["id"])
        old.close()
        self.assert_owns_the_task(new)
        self.assertFalse(old.has("RescindResourceOffer") or new.has("RescindResourceOffer"))
        self.assert_has(self.shown(new), active=True)  # The old driver has sent DeactivateFramework.

    def test_force_from_the_same_pid_is_no_error(self) -> None:
        driver = self.running()
        driver.offer()
        driver.force = True
        self.register(driver).offer()
        self.assert_owns_the_task(driver)
        self.assertFalse(driver.has("FrameworkError"))

    def test_the_same_pid_gets_a_new_link_as_the_old_one_may_be_dead(self) -> None:
        driver = self.running()
        for force, pause in (True, 0), (False, 0.6):  # Without the pause the second one would count as a repetition.
            old, = driver.incoming
            time.sleep(pause)
            driver.force = force
            driver.registration()
            wait_until(lambda: old not in driver.incoming)
        self.assert_owns_the_task(driver)

    def test_the_same_pid_without_force_loses_its_offers_and_is_reregistered(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        answer = driver.registration()
        self.assertEqual((answer.name, answer.content["master_info"]["pid"]), ("FrameworkReregistered", driver.master))
        self.assertEqual(driver.next(), {"offer_id": offer["id"]})
        self.assertNotEqual(driver.offer()["id"], offer["id"])

    def test_another_pid_without_force_is_refused(self) -> None:
        first = self.running()
        second = self.driver(**first.info)
        second.force = False
        self.assertEqual(self.refusal(second), "Framework failed over")
        self.assert_owns_the_task(first)

    def test_a_teardown_ends_the_tasks_and_the_id(self) -> None:
        driver = self.running(failover_timeout=LONG)
        driver.teardown()
        wait_until(lambda: not self.shown(driver) and not self.agent.page("/containers"))
        self.assertFalse(driver.has("FrameworkError"))
        self.assertEqual(self.refusal(self.driver(**driver.info)), "Framework has been removed")

    def test_deactivation_rescinds_offers_and_keeps_tasks(self) -> None:
        driver = self.running()
        offer = driver.offer()
        driver.classic("DeactivateFramework")
        self.assertEqual(driver.next("RescindResourceOffer"), {"offer_id": offer["id"]})
        self.assert_gets_no_offer(driver)
        self.assert_has(self.shown(driver), active=False, connected=True)
        driver.registration()
        driver.offer()
        self.assert_owns_the_task(driver)

    def test_bad_calls_and_those_of_others_get_no_answer(self) -> None:
        driver = self.running()
        driver.offer()
        driver.teardown(sender=driver.pid_of("other"))
        driver.classic("DeactivateFramework", sender=driver.pid_of("other"))
        driver.send(driver.master, "UnregisterFramework", framework_id="unknown")
        driver.send(driver.master, "Call", type="TEARDOWN", framework_id="unknown")
        driver.classic("KillTask")
        driver.call("KILL")
        for name in ("Call", "LaunchTasks", "NoSuch"):
            driver.write(driver.master, request(self.version, driver.pid, driver.master, name, b"\xff"))
        driver.settle()
        self.assertEqual(driver.inbox, [])
        self.assert_owns_the_task(driver)

    def test_a_v1_framework_fails_over_to_v0(self) -> None:
        name = launched(self, self.master, "t", "exec sleep 600", user=self.driver().info["user"])
        self.assert_owns_the_task(self.registered(id=name))

    def test_a_v0_framework_fails_over_to_v1(self) -> None:
        old = self.running()
        new = self.master.framework(id={"value": old.id}, user=old.info["user"])
        new.subscribe()
        self.addCleanup(new.disconnect)
        new.next("SUBSCRIBED")
        self.assertEqual(old.next("FrameworkError"), {"message": "Framework failed over"})
        late = self.driver(**old.info)
        late.force = False
        self.assertEqual(self.refusal(late), "Framework failed over")
        self.assertEqual(new.reconciled("t")["state"], "TASK_RUNNING")

    def test_it_gets_its_task_back_from_a_new_master(self) -> None:
        self.own_cluster()
        driver = self.running(failover_timeout=LONG)
        self.restart(self.master)
        driver.receive(EXITED)
        wait_until(lambda: leads(self.master) and self.shown(driver).get("tasks"))
        driver.link(driver.master)
        self.assert_owns_the_task(self.register(driver))

    def test_the_master_names_itself_by_the_address_at_which_it_was_found(self) -> None:
        master = started(self, Daemon("master", *MASTER, "--ip", "127.0.0.2"))
        self.register(started(self, Scheduler(self.version, f"master@127.0.0.2:{master.port}"))).settle()


class Links(SchedulerCase):
    def test_the_end_of_the_masters_link_disconnects_the_framework(self) -> None:
        driver = self.running(failover_timeout=LONG)
        driver.break_incoming()
        self.assertEqual(driver.next("FrameworkError"), {"message": "Framework disconnected"})
        wait_until(lambda: not self.shown(driver)["connected"])
        self.assertFalse(self.shown(driver)["active"])
        self.assert_owns_the_task(self.registered(**driver.info))

    def test_a_call_after_that_is_an_error(self) -> None:
        driver = self.registered(failover_timeout=LONG)
        driver.is_aborted = True  # So the call is all that it sends.
        driver.break_incoming()
        driver.next("FrameworkError")
        driver.revive()
        self.assertEqual(driver.next("FrameworkError"), {"message": "Framework disconnected"})

    def test_the_framework_is_removed_after_its_failover_timeout(self) -> None:
        driver = self.running(failover_timeout=0.05)
        driver.close()
        wait_until(lambda: not self.shown(driver))

    def test_the_end_of_the_drivers_link_means_nothing_and_short_connections_serve(self) -> None:
        driver = self.registered()
        driver.unlink(driver.master)
        driver.launch(driver.offer(), task("t", "true"))
        driver.status("t", "TASK_FINISHED")

    def test_a_teardown_counts_if_the_driver_exits_at_once(self) -> None:
        driver = self.registered(failover_timeout=LONG)
        driver.offer()
        driver.teardown()
        driver.close()
        wait_until(lambda: not self.shown(driver))

    def test_one_connection_carries_all_messages_and_nothing_comes_back_on_the_other(self) -> None:
        driver = self.running()
        self.assertEqual((len(driver.incoming), driver.answers, driver.has(EXITED)), (1, b"", False))


class Offers(SchedulerCase):
    def test_each_offer_has_a_pid(self) -> None:
        self.master = started(self, Cluster(*MASTER, "--agents", "3"))
        wait_until(lambda: len(self.master.page("/slaves")["slaves"]) == 3)
        driver = self.registered()
        wait_until(lambda: len(driver.agent_pids) == 3)
        self.assertTrue(all(map(is_pid, driver.agent_pids.values())))

    def test_an_offer_has_resources_in_the_old_form_and_attributes(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        self.assert_has(offer, framework_id=driver.id, attributes=[{"name": "rack", "type": "TEXT", "text": {"value": "a"}}])
        self.assertEqual({one["name"]: one.get("role", "*") for one in offer["resources"]},
                         dict.fromkeys(("cpus", "mem", "disk", "ports"), "*"))

    def test_a_decline_holds_until_a_revive(self) -> None:
        driver = self.registered()
        driver.decline(driver.offer(), LONG)
        self.assert_gets_no_offer(driver)
        driver.revive()
        driver.offer()

    def test_a_launch_of_no_tasks_declines(self) -> None:
        driver = self.registered()
        driver.launch(driver.offer())
        driver.offer()

    def test_a_request_is_taken_and_has_no_effect(self) -> None:
        driver = self.registered()
        driver.offer()
        dropped = self.master.page("/metrics/snapshot")["v0/messages_dropped"]
        driver.request({"resources": SMALL})
        driver.settle()
        self.assertEqual((driver.inbox, self.master.page("/metrics/snapshot")["v0/messages_dropped"]), ([], dropped))

    @only(*CALLS)
    def test_a_suppress_holds_until_a_revive(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.call("SUPPRESS")
        driver.decline(offer)
        self.assert_gets_no_offer(driver)
        driver.revive()
        driver.offer()

    @only("1.11")
    def test_suppressed_roles_are_revived_one_by_one(self) -> None:
        roles = ["a", "b", "c"]
        driver = self.register(self.driver(roles=roles, capabilities=capabilities("MULTI_ROLE")), suppressed_roles=roles)
        self.assert_gets_no_offer(driver)
        driver.call("REVIVE", revive={"roles": ["c"]})
        self.assert_has(offer := driver.offer(), allocation_info={"role": "c"})
        driver.decline(offer, LONG)
        driver.classic("ReviveOffers", roles=["b"])
        self.assert_has(driver.offer(), allocation_info={"role": "b"})

    @only("1.11")
    def test_offer_constraints_hold_until_the_framework_is_updated(self) -> None:
        driver = self.register(self.driver(role="web"), offer_constraints=rack("b"))
        self.assert_gets_no_offer(driver)
        driver.call("UPDATE_FRAMEWORK", update_framework={"framework_info": {**driver.info, "name": "new"}, "offer_constraints": rack("a")})
        driver.offer()
        self.assertEqual(self.shown(driver)["name"], "new")

    @only("1.11")
    def test_a_refused_update_is_an_error(self) -> None:
        for field, value in (("checkpoint", True), ("role", "..")):
            driver = self.registered()
            driver.call("UPDATE_FRAMEWORK", update_framework={"framework_info": {**driver.info, field: value}})
            self.assertIn(field, driver.next("FrameworkError")["message"].lower())

    @only(*CALLS)
    def test_it_reserves_and_creates_a_volume_and_undoes_both(self) -> None:
        driver = self.registered(role="db", principal="alice")
        disk = {**scalar("disk", 8), "role": "db", "reservation": {"principal": "alice"}}
        volume = {**disk, "disk": {"persistence": {"id": "v", "principal": "alice"}, "volume": {"container_path": "data", "mode": "RW"}}}
        offer = driver.offer()
        for kind, given, expected in (("reserve", disk, [disk]), ("create", volume, [volume]), ("destroy", volume, [disk]),
                                      ("unreserve", disk, [])):
            driver.accept(offer, {"type": kind.upper(), kind: {"resources": [given]}})
            offer = driver.offer()
            self.assertEqual([{key: one[key] for key in one.keys() - {"allocation_info"}}
                              for one in offer["resources"] if one.get("role") == "db"], expected)

    def test_maintenance_rescinds_the_offer_and_sends_no_inverse_one(self) -> None:
        self.own_cluster()
        driver = self.running()
        offer = driver.offer()
        window = {"machine_ids": [{"hostname": offer["hostname"], "ip": "127.0.0.1"}], "unavailability": {"start": {"nanoseconds": 2**62}}}
        MasterClient(self.master).change("UPDATE_MAINTENANCE_SCHEDULE", schedule={"windows": [window]})
        self.assertEqual(driver.next("RescindResourceOffer"), {"offer_id": offer["id"]})
        driver.offer()
        driver.settle()
        self.assertEqual(driver.inbox, [])


class Tasks(SchedulerCase):
    @only(*CLASSIC, "0.23", *CALLS)
    def test_an_agents_update_has_all_that_an_acknowledgement_needs(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.launch(offer, task("good", "true"), task("bad", "false"))
        message = driver.update("good")
        self.assertEqual(message["pid"], driver.master)  # Up to 0.19.0 the acknowledgement goes there.
        self.assertEqual((len(message["update"]["uuid"]), message["update"]["slave_id"]), (16, offer["slave_id"]))
        self.assert_has(message["update"]["status"], state="TASK_FINISHED", slave_id=offer["slave_id"])
        driver.status("bad", "TASK_FAILED")
        wait_until(lambda: len(self.shown(driver)["completed_tasks"]) == 2)

    def test_the_next_update_waits_for_an_acknowledgement_with_16_bytes(self) -> None:
        driver = self.registered()
        driver.acknowledges = False
        executor = self.launched(driver)
        executor.register()
        executor.next("RunTask")
        for state in ("TASK_RUNNING", "TASK_FINISHED"):
            executor.report("t", state)
            executor.next("StatusUpdateAcknowledgement")
        first = driver.update("t", *ALIVE)["update"]
        for wrong in (b"", first["uuid"][:15], first["uuid"] + b"x"):
            driver.acknowledge({**first, "uuid": wrong})
        driver.tell(executor.agent_id, executor.ids["executor_id"], b"after the acknowledgements")
        executor.tell(executor.next("FrameworkToExecutor")["data"])
        driver.next("ExecutorToFramework")
        self.assertLessEqual({one.content["update"]["uuid"] for one in driver.inbox if one.name == "StatusUpdate"}, {first["uuid"]})
        driver.acknowledge(first)
        driver.status("t", "TASK_FINISHED")

    def test_the_masters_update_needs_no_acknowledgement_and_has_a_known_state(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.launch(offer, task("t", resources=[scalar("cpus", 1000)]))
        message = driver.update("t")
        self.assertFalse(message["update"].get("uuid") or "pid" in message)
        self.assert_has(message["update"]["status"], state=self.invalid, source="SOURCE_MASTER", reason="REASON_TASK_INVALID")
        driver.acknowledge({**message["update"], "uuid": b"", "slave_id": offer["slave_id"]})  # As pesos does.
        driver.settle()
        self.assertFalse(driver.has("FrameworkError"))

    def test_a_launch_on_a_used_or_unknown_offer_is_lost(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        driver.decline(offer)
        for name in (offer["id"], "unknown"):
            driver.launch({**offer, "id": name}, task("t"))
            self.assert_has(driver.status("t", "TASK_LOST"), reason="REASON_INVALID_OFFERS")

    def test_each_invalid_task_gets_an_update(self) -> None:
        """The driver sees no status of HTTP."""
        driver = self.registered()
        for one in (task("a/b"), task("negative", resources=[scalar("cpus", -1)]), {"name": "", "task_id": "empty", "resources": SMALL},
                    task("untyped", resources=[{"name": "cpus", "type": "SCALAR"}])):
            driver.launch(driver.offer(), one)
            driver.status(one["task_id"], self.invalid)

    def test_a_kill_needs_no_agent_id_and_shows_no_killing_state(self) -> None:
        driver = self.running()
        driver.kill("t")
        self.assert_has(driver.update("t", "TASK_KILLING")["update"]["status"], state="TASK_KILLED")
        driver.kill("unknown")
        driver.status("unknown", "TASK_LOST")

    @only(*CALLS)
    def test_the_killing_state_comes_with_its_capability(self) -> None:
        driver = self.running(capabilities=capabilities("TASK_KILLING_STATE"))
        driver.kill("t")
        driver.status("t", "TASK_KILLING")

    @only("1.11")
    def test_a_group_runs(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        executor = {"executor_id": "pod", "type": "DEFAULT", "framework_id": driver.id, "resources": [*SMALL, scalar("disk", 8)]}
        group = {"task_infos": [task("t", "true", slave_id=offer["slave_id"])]}
        driver.accept(offer, {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": group}})
        driver.status("t", "TASK_FINISHED")

    def test_reconciliation_is_explicit_or_implicit(self) -> None:
        driver = self.running()
        for tasks in ([{"task_id": "t"}], []):
            driver.reconcile(*tasks)
            message = driver.update("t", *ALIVE)
            self.assertFalse(message["update"].get("uuid") or "pid" in message)
            self.assert_has(message["update"]["status"], state="TASK_RUNNING", reason="REASON_RECONCILIATION")

    def test_marathons_heartbeat_is_answered_with_its_agent_id(self) -> None:
        is_aware = self.version == "1.11"
        driver = self.registered(capabilities=capabilities("PARTITION_AWARE")) if is_aware else self.registered()
        name, agent = (f"fake-marathon-pacemaker-{kind}-{uuid.uuid4()}" for kind in ("task", "agent"))
        driver.reconcile({"task_id": name, "slave_id": agent})
        self.assert_has(driver.status(name, "TASK_UNKNOWN" if is_aware else "TASK_LOST"), slave_id=agent, source="SOURCE_MASTER",
                        reason="REASON_RECONCILIATION")

    def test_a_removed_agent_is_lost_with_its_task(self) -> None:
        self.own_cluster()
        driver = self.running()
        agent = driver.offer()["slave_id"]
        MasterClient(self.master).change("MARK_AGENT_GONE", agent_id={"value": agent})
        self.assertEqual(driver.next("LostSlave"), {"slave_id": agent})
        driver.status("t", "TASK_LOST")
        driver.reconcile({"task_id": "t", "slave_id": agent})
        driver.status("t", "TASK_LOST")

    @only(*CALLS)
    def test_the_end_of_an_executor_is_reported(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        executor.exit()
        self.assertEqual(driver.next("ExitedExecutor"), {**executor.ids, "slave_id": executor.agent_id, "status": signal.SIGKILL})
        self.assertFalse(driver.has("LostSlave"))

    def test_framework_messages_go_to_the_offers_pid_or_to_the_master_and_come_back(self) -> None:
        driver = self.registered()
        executor = self.working(driver)
        driver.offer()
        for data in (bytes(range(256)) * 1024, b""):
            expected = {**executor.ids, "slave_id": executor.agent_id, "data": data}
            driver.tell(executor.agent_id, executor.ids["executor_id"], data)
            self.assertEqual(executor.next("FrameworkToExecutor"), expected)
            executor.tell(data)
            self.assertEqual(driver.next("ExecutorToFramework"), expected)
            driver.agent_pids.clear()


class Policies(SchedulerCase):
    master_flags = ("--acls", json.dumps({"register_frameworks": [{"principals": {"values": ["eve"]}, "roles": {"type": "NONE"}}],
                                          "run_tasks": [{"principals": {"values": ["bob"]}, "users": {"type": "NONE"}}]}),
                    "--rate-limits", json.dumps({"limits": [{"principal": "steady", "qps": 200}] + [
                        {"principal": f"fast-{version}", "qps": 0.001, "capacity": 1} for version in CLASSIC + CALLS]}),
                    "--credentials", json.dumps({"credentials": [{"principal": "bob", "secret": "builder"}]}))

    def test_an_acl_refuses_a_registration(self) -> None:
        self.assertIn("authorized", self.refusal(self.driver(principal="eve", role="web")))

    def test_an_acl_refuses_the_task_of_a_principal_that_authenticates_without_need(self) -> None:
        driver = self.driver()
        self.assertEqual(driver.respond(driver.challenge(), "bob", "builder"), "AuthenticationCompleted")
        driver.launch(self.register(driver).offer(), task("t"))
        self.assert_has(driver.status("t", self.invalid), reason="REASON_TASK_UNAUTHORIZED")

    def test_limited_calls_keep_their_order(self) -> None:
        driver = self.registered(principal="steady")
        names = [f"t{number}" for number in range(10)]
        for name in names:
            driver.reconcile({"task_id": name})
        self.assertEqual([driver.next("StatusUpdate")["update"]["status"]["task_id"] for _ in names], names)

    def test_calls_beyond_the_capacity_are_an_error(self) -> None:
        driver = self.registered(principal=f"fast-{self.version}")
        for _ in range(3):
            driver.revive()
        self.assertIn("capacity", driver.next("FrameworkError")["message"])


class Authentication(SchedulerCase):
    master_flags = ("--authenticate-frameworks", "--credentials",
                    json.dumps({"credentials": [{"principal": "alice", "secret": "wonderland"}]}))

    def authenticated(self, driver: Scheduler) -> Scheduler:
        self.assertEqual(driver.respond(driver.challenge(), "alice", "wonderland"), "AuthenticationCompleted")
        return driver

    def assert_not_authenticated(self, driver: Scheduler) -> None:
        self.assertIn(f"Framework at {driver.pid} is not authenticated", self.refusal(driver))

    def test_the_principal_is_filled_in_and_a_task_runs(self) -> None:
        driver = self.register(self.authenticated(self.driver()))
        self.assertEqual(self.shown(driver)["principal"], "alice")
        driver.launch(driver.offer(), task("t", "true"))
        driver.status("t", "TASK_FINISHED")

    @only("0.21", "1.11")  # The master delays each refusal.
    def test_a_wrong_secret_an_unknown_principal_and_no_attempt_are_refused(self) -> None:
        for login in (("alice", "wrong"), ("nobody", "")):
            driver = self.driver(principal=login[0])
            self.assertEqual(driver.respond(driver.challenge(), *login), "AuthenticationFailed")
            self.assert_not_authenticated(driver)
        self.assert_not_authenticated(self.driver(principal="alice"))

    def test_another_principal_is_refused(self) -> None:
        self.assertEqual(self.refusal(self.authenticated(self.driver(principal="bob"))),
                         "Framework principal 'bob' does not match authenticated principal 'alice'")

    def test_a_registration_waits_for_the_attempt(self) -> None:
        driver = self.driver()
        challenge = driver.challenge()
        driver.register()
        driver.respond(challenge, "alice", "wonderland")
        self.assertEqual(driver.receive().name, "FrameworkRegistered")

    def test_an_attempt_after_an_abandoned_one_has_a_new_challenge(self) -> None:
        driver = self.driver()
        first, second = driver.challenge(), driver.challenge()
        self.assertNotEqual(first.body, second.body)
        self.assertRegex(second.content["data"], rb"^<.+@.+>$")
        self.assertEqual(driver.respond(second, "alice", "wonderland"), "AuthenticationCompleted")
        self.register(driver)

    def test_a_registered_driver_authenticates_again(self) -> None:
        driver = self.register(self.authenticated(self.driver()))
        driver.offer()
        self.assertEqual(self.authenticated(driver).registration().name, "FrameworkReregistered")
        driver.offer()

    def test_the_end_of_the_link_ends_the_authentication(self) -> None:
        driver = self.register(self.authenticated(self.driver(failover_timeout=LONG)))
        driver.is_aborted = True
        driver.break_incoming()
        driver.next("FrameworkError")
        self.assert_not_authenticated(driver)


if __name__ == "__main__":
    unittest.main()
