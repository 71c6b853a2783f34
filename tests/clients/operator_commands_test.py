#!/usr/bin/env python3
"""Tests the commands with which operators change and watch a cluster."""

import json
import os
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, launched, leads, meseta, run_task, started, wait_until
from command_case import CommandTest
from framework import Framework

USERS = [{"principal": name, "secret": "s"} for name in ("alice", "bob")]
ALICE, BOB = (("--credential", json.dumps(user)) for user in USERS)


class ClusterTest(CommandTest):
    def setUp(self) -> None:
        self.master = started(self, Daemon("master", "--standby", "--allocation-interval=20ms", "--acl-admins=alice",
                                           "--credentials", json.dumps({"credentials": USERS})))
        self.masters = f"127.0.0.1:{self.master.port}"
        self.agent = self.add_agent("one")

    def add_agent(self, hostname: str) -> Daemon:
        before = len(self.master.page("/slaves")["slaves"])
        agent = started(self, Daemon("agent", "--master", self.masters, "--hostname", hostname, *RESOURCES))
        wait_until(lambda: len(self.master.page("/slaves")["slaves"]) > before)
        return agent

    def subscribed(self, **info: object) -> Framework:
        framework = self.master.framework(**info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        return framework

    def with_task(self, command: str = "sleep 1000", **task: object) -> Framework:
        framework = self.subscribed()
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "web", command, **task)
        framework.state_of("web", "TASK_RUNNING")
        return framework


class Shares(ClusterTest):
    def test_a_quota_is_set_in_parts_limits_offers_and_is_removed(self) -> None:
        self.ok("quota", "set", "eng", "--guarantee", "cpus:0.5")
        self.ok("quota", "set", "eng", "--limit", "cpus:1.5; gpus:0")
        self.assertEqual(self.rows("quota"), [["eng", "cpus:0.5", "cpus:1.5;gpus:0"]])
        offer = self.subscribed(role="eng").next("OFFERS")["offers"]["offers"][0]
        self.assertEqual([one["scalar"]["value"] for one in offer["resources"] if one["name"] == "cpus"], [1.5])
        self.ok("quota", "set", "eng", "--guarantee", "none")
        self.assertEqual(self.rows("quota", "list"), [["eng", "-", "cpus:1.5;gpus:0"]])
        self.assertEqual(self.json("quota")["get_quota"]["status"]["configs"][0]["role"], "eng")
        self.ok("quota", "remove", "eng")
        self.fails("'eng' has no quota", "quota", "remove", "eng")

    def test_a_bad_quota_changes_nothing(self) -> None:
        self.fails("expected --guarantee", "quota", "set", "eng")
        for amounts in ("cpus", "cpus:-1", "cpus:1;cpus:2", "ports:[1-2]", " "):
            self.fails("--limit: .* expected", "quota", "set", "eng", "--limit", amounts)
        self.fails("cpus", "quota", "set", "eng", "--guarantee", "cpus:5")
        self.assertEqual(self.rows("quota"), [])
        self.ok("quota", "set", "eng", "--guarantee", "cpus:5", "--force")

    def test_weights_are_set_within_their_bounds(self) -> None:
        self.ok("weights", "set", 'a"=0.001,b=1048.576')
        for weights in ("c=0", "c=1048.577", "c", "c=1,c=2"):
            self.fails("weights: ", "weights", "set", weights)
        self.fails("is empty", "weights", "set", "")
        self.assertEqual(self.rows("weights"), [['a"', "0.001"], ["b", "1048.576"]])
        self.assertEqual(len(self.json("weights")["get_weights"]["weight_infos"]), 2)

    def test_reservations_of_several_principals_are_undone_by_amount(self) -> None:
        where = ("one", "--role", "eng")
        self.ok("reserve", *where, "--resources", "cpus:1;ports:[31000-31002]", *ALICE)
        self.ok("reserve", *where, "--resources", "cpus:2", *BOB)
        self.fails("cpus", "reserve", *where, "--resources", "cpus:2")
        self.fails("only cpus:3", "unreserve", *where, "--resources", "cpus:4")
        self.fails("expected amounts", "unreserve", *where, "--resources", "cpus:0")
        self.ok("unreserve", *where, "--resources", "cpus:1.5;ports:[31000-31000]")
        self.assertEqual([row[2:] for row in self.rows("reservations")],
                         [["eng", "dynamic", "alice", "ports:[31001-31002]"], ["eng", "dynamic", "bob", "cpus:1.5"]])
        self.ok("unreserve", *where)
        self.fails("nothing can be unreserved", "unreserve", *where)
        self.fails("--role", "reserve", "one", "--role", "*", "--resources", "cpus:1")


class Agents(ClusterTest):
    def test_drain_waits_until_the_framework_has_acknowledged(self) -> None:
        framework = self.with_task("trap '' TERM; echo; sleep 1000", kill_policy={"grace_period": {"nanoseconds": 10**12}})
        self.agent.first_line("web")
        drain = self.running("drain", "one", "--max-grace-period", "100ms", "--timeout", "7d")
        status = framework.status_where(lambda status: status["state"] != "TASK_RUNNING", acknowledged=False)
        self.assertEqual((status["reason"], drain.process.poll()), ("REASON_AGENT_DRAINING", None))
        framework.acknowledge(status)
        drain.until("Drained the agent one")
        self.assertEqual((drain.process.wait(60), self.rows("agents")[0][2]), (0, "drained"))
        self.ok("reactivate", "one")
        self.assertEqual(self.rows("agents")[0][2], "active")

    def test_draining_continues_after_the_timeout(self) -> None:
        self.with_task()
        self.fails("from 1s to 7d", "drain", "one", "--timeout", "999ms")
        self.fails("from 0s to 7d", "drain", "one", "--max-grace-period", "7d1s")
        self.fails("still draining after 1s", "drain", "one", "--timeout", "1s")
        self.assertEqual(self.rows("agents")[0][2], "draining")
        self.assertEqual(self.ok("drain", "one", "--detach"), "Draining the agent one\n")

    def test_a_drained_agent_is_marked_gone(self) -> None:
        self.ok("drain", "one", "--mark-gone")
        self.assertEqual(self.rows("agents"), [])

    def test_an_agent_is_named_by_its_id_if_its_hostname_is_not_unique(self) -> None:
        self.add_agent("one")
        self.fails("2 agents have the hostname 'one'", "deactivate", "one")
        self.fails("unknown agent 'two'", "deactivate", "two")
        self.ok("deactivate", self.rows("agents")[1][1])
        self.assertEqual([row[2] for row in self.rows("agents")], ["active", "deactivated"])
        self.assertIn("1 active, 1 deactivated, 0 disconnected", self.ok("state"))
        self.fails("2 agents have the hostname 'one'", "drain", "one")

    def test_a_machine_is_scheduled_and_goes_down_and_up(self) -> None:
        framework = self.with_task()
        self.fails("not in the schedule", "maintenance", "down", "one")
        self.ok("maintenance", "schedule", "one,127.0.0.9", "--start", "2100-01-31T23:00:00+01:00", "--duration", "2h")
        framework.next("INVERSE_OFFERS")
        self.ok("maintenance", "schedule", self.rows("agents")[0][1], "--start", "3650d")
        other, one = self.rows("maintenance")
        self.assertEqual(other, ["127.0.0.9", "scheduled", "2100-01-31T22:00:00Z", "2h", "-"])
        self.assertEqual((one[0], one[3]), ("one", "-"))
        wait_until(lambda: "0 accepted, 0 declined, 1 unanswered" in self.ok("maintenance"))
        self.ok("maintenance", "cancel", "127.0.0.9")
        self.ok("maintenance", "down", "ONE")
        framework.state_of("web", "TASK_LOST")
        self.assertEqual([row[:2] for row in self.rows("maintenance")], [["one", "down"]])
        self.assertEqual(self.json("maintenance")["status"]["down_machines"], [{"hostname": "one"}])
        self.ok("maintenance", "up", "one")
        self.assertEqual(self.rows("maintenance"), [])

    def test_mistakes_in_a_schedule_are_reported(self) -> None:
        for start in ("tomorrow", "2100-02-30T00:00:00Z", "2100-01-01T00:00:00", "2201-01-01T00:00:00Z", "3651d"):
            self.fails("--start: ", "maintenance", "schedule", "one", "--start", start)
        self.fails("from 1s to 3650d", "maintenance", "schedule", "one", "--duration", "0s")
        self.fails("separated by commas", "maintenance", "schedule", "one,")
        self.assertEqual(self.rows("maintenance"), [])
        self.assertIn("no agent has the hostname 'oen'",
                      meseta("maintenance", "schedule", "oen", "--master", self.masters).stderr)


class Access(ClusterTest):
    def test_new_acls_decide_which_principal_tears_down(self) -> None:
        first = launched(self, self.master, "web", "sleep 1000")
        self.subscribed()
        self.ok("acls", "set", json.dumps({"teardown_frameworks": [
            {"principals": {"values": ["bob"]}, "framework_principals": {"type": "NONE"}}]}), *ALICE)
        self.assertEqual(self.rows("acls", *ALICE), [["teardown_frameworks", "bob", "framework_principals:", "NONE"],
                                                     "Everything else is allowed".split()])
        self.fails("2 frameworks have the name", "teardown", "example")
        self.fails("Not authorized", "teardown", first, *BOB)
        self.ok("teardown", first, *ALICE)
        self.ok("teardown", "example", *ALICE)
        self.fails("example", "teardown", "example", *ALICE)
        self.assertEqual((self.rows("frameworks"), self.rows("tasks")), ([], []))

    def test_rate_limits_come_from_a_file(self) -> None:
        with tempfile.NamedTemporaryFile("w", buffering=1) as file:
            file.write('{"limits": [{"principal": "bob", "qps": 2.5, "capacity": 7}]}\n')
            self.ok("rate-limits", "set", file.name)
            file.write("more\n")
            self.fails(f"rate-limits: {file.name}:2:1: ", "rate-limits", "set", file.name)
        self.ok("rate-limits", "set", self.ok("rate-limits", "--json"))
        self.assertEqual(self.rows("rate-limits"), [["bob", "2.5", "7"], ["(all", "others)", "unlimited", "-"]])

    def test_why_names_the_whitelist(self) -> None:
        self.ok("whitelist", "set", "two,three")
        self.assertEqual(self.rows("whitelist"), [["three"], ["two"]])
        framework = self.subscribed(role="eng")
        for subject in (("--framework", "example"), ("--role", "eng")):
            self.assertRegex(self.ok("why", *subject), r"^.*whitelist.*\n$")
        self.ok("whitelist", "set", "*")
        self.assertIsNone(self.json("whitelist"))
        framework.next("OFFERS")


class Watching(ClusterTest):
    def test_why_explains_a_task(self) -> None:
        self.with_task()
        self.assertEqual(self.ok("why", "web"), self.json("why", "web", "--framework", "example")["sentence"] + "\n")
        self.fails("nothing", "why", "nothing")
        self.fails("expected one of", "why")
        self.fails("expected one of", "why", "web", "--role", "eng")
        self.ok("kill", "web", "--framework", "example")

    def test_events_are_followed_to_the_next_leader(self) -> None:
        standby = started(self, Daemon("master", "--standby", beside=self.master))
        self.masters += f",127.0.0.1:{standby.port}"
        events, records = self.running("events"), self.running("events", "--json")
        events.until("Z SUBSCRIBED agents=1 frameworks=0 tasks=0\n")
        self.assertEqual(json.loads(records.until("\n"))["type"], "SUBSCRIBED")
        run_task(self.master, "a b")
        self.assertRegex(events.until("FRAMEWORK_REMOVED"), r'TASK_UPDATED task="a b" state=TASK_FINISHED framework=\S+ agent=')
        self.master.stop(signal.SIGKILL)
        self.ok("weights", "set", "eng=2")
        self.assertTrue(leads(standby))
        self.assertIn("events may be missed", events.until("SUBSCRIBED"))

    def test_top_is_refreshed_and_has_the_busiest_first(self) -> None:
        top = self.running("top", "--interval", "100ms", terminal=True)
        top.until("cpus 0/4")
        self.with_task(cpus=1)
        top.until("cpus 1/4")
        self.add_agent("idle")
        self.ok("deactivate", "idle")
        self.assertRegex(self.ok("top"), r"example +active +1 +1 +32MB .* 12.5%\n\nAGENT.*\none .* 25%\nidle +deactivated .* 0%\n")
        self.assertEqual(len(self.json("top")["slaves"]), 2)

    def test_text_of_users_does_not_control_a_terminal(self) -> None:
        events = self.running("events")
        events.until("SUBSCRIBED")
        framework = self.subscribed(name="a\x1b[2J\x9b\u202e\nz")
        events.until("name=a?[2J???z")
        for command in ("frameworks", "top"):
            self.assertIn("a?[2J???z", self.ok(command))
        self.assertNotRegex(self.ok("why", "--framework", framework.info["name"]), "[\x1b\x9b\u202e]")
        self.running("frameworks", "--json", terminal=True).until("[2J??")
        self.assertEqual(self.json("frameworks")["frameworks"][0]["name"], framework.info["name"])


if __name__ == "__main__":
    unittest.main()
