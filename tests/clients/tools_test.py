#!/usr/bin/env python3
"""Tests with tools.py that clients of Mesos find what they read."""

import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

import tools
from cluster import Daemon, launched, run_task, started, wait_until
from framework import scalar
from framework_test import DONE, ClusterTest

LABELS = {"labels": [{"key": "tier", "value": "\u00e4 \"1\""}]}
DISCOVERY = {"visibility": "CLUSTER", "name": "www", "environment": "test", "location": "eu", "version": "1", "labels": LABELS,
             "ports": {"ports": [{"number": 80, "name": "http", "protocol": "tcp"}]}}


def offer_and_status(framework, *states):
    """The next offer, and the first update with one of these states, in any order."""
    offer = found = None
    for event in framework.events():
        if event["type"] == "OFFERS":
            offer = event["offers"]["offers"][0]
        elif event["type"] == "UPDATE":
            status = event["update"]["status"]
            framework.acknowledge(status)
            found = status if status["state"] in states else found
        if offer and found:
            return offer, found
    raise AssertionError("the stream has ended")


class Agents(unittest.TestCase):
    def started(self, *flags):
        cluster = started(self, Daemon("local", "--agents", "3", *flags))
        wait_until(lambda: len(cluster.page("/slaves")["slaves"]) == 3)
        return cluster

    def test_each_is_found_by_its_pid_and_by_its_offers(self):
        cluster = self.started()
        states = tools.agents_by_pid(f"127.0.0.1:{cluster.port}")
        self.assertEqual(set(states), {f"slave({n})@127.0.0.1:{cluster.port}" for n in (1, 2, 3)})
        self.assertEqual({pid: state["pid"] for pid, state in states.items()},
                         {pid: pid for pid in states})
        framework = cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offers = []
        while len(offers) < 3:
            offers += framework.next("OFFERS")["offers"]["offers"]
        for offer in offers:
            address, path = tools.agent_of_offer(offer)
            self.assertEqual(tools.page(address, path + "/state")["id"], offer["agent_id"]["value"])

    def test_no_two_offer_the_same_port(self):
        for flags in ((), ("--resources", "cpus:1;mem:64;ports:[31000-31003,31010-31012]")):
            agents = self.started(*flags).page("/slaves")["slaves"]
            ports = [tools.ports_in(agent["resources"]["ports"]) for agent in agents]
            self.assertEqual(len(set().union(*ports)), sum(map(len, ports)))
            self.assertEqual(len(set().union(*ports)), 7 if flags else 1_001)


class Tasks(ClusterTest):
    def test_their_updates_and_pages_say_where_they_run(self):
        framework = self.subscribed(name="web", webui_url="http://here/", labels=LABELS,
                                    capabilities=[{"type": "TASK_KILLING_STATE"}])
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "id-1", "sleep 1000",
                         name="front", labels=LABELS,
                         discovery=DISCOVERY,
                         health_check={"type": "COMMAND", "command": {"value": "true"},
                                       "timeout_seconds": "Infinity"})
        starting = framework.state_of("id-1", "TASK_STARTING", *DONE)
        status = framework.state_of("id-1", "TASK_RUNNING", *DONE)
        container = status["container_status"]
        for update in (starting, status):
            self.assertEqual(update["executor_id"], {"value": "id-1"})
            self.assertEqual(update["container_status"]["container_id"], container["container_id"])
        self.assertTrue(os.path.exists(f"/proc/{container['executor_pid']}"))

        address = f"127.0.0.1:{self.cluster.port}"
        self.assertEqual(tools.addresses_of(address), {"www.web": (["127.0.0.1"], "127.0.0.1")})
        task, = self.cluster.page("/tasks")["tasks"]
        self.assertEqual((task["name"], task["labels"], task["health_check"]["timeout_seconds"]),
                         ("front", LABELS["labels"], "Infinity"))
        task, = self.cluster.page("/state")["frameworks"][0]["tasks"]
        self.assertEqual((task["discovery"], task["labels"]), (DISCOVERY, LABELS["labels"]))
        self.assertIs(type(task["discovery"]["ports"]["ports"][0]["number"]), int)  # Go reads no 80.0 as an integer.
        shown, = self.cluster.page("/frameworks")["frameworks"]
        self.assertEqual((shown["webui_url"], shown["labels"], shown["capabilities"]),
                         ("http://here/", LABELS["labels"], ["TASK_KILLING_STATE"]))

        state = self.cluster.page("/slave(1)/state")
        self.assertEqual(os.path.basename(tools.sandbox_of(state, "id-1")),
                         container["container_id"]["value"])
        owner, = state["frameworks"]
        self.assertEqual(owner["id"], shown["id"])
        executor, = owner["executors"]
        self.assertEqual(executor["resources"]["cpus"], 0.1)
        framework.call("KILL", kill={"task_id": {"value": "id-1"}})
        ended = framework.state_of("id-1", *DONE)
        self.assertEqual(ended["container_status"]["container_id"], container["container_id"])

    def test_those_that_have_ended_are_still_found(self):
        run_task(self.cluster, "short")
        found = wait_until(lambda: tools.sandbox_of(self.cluster.page("/slave(1)/state"), "short"))
        self.assertTrue(os.path.exists(found + "/stdout"))

    def test_an_agent_shows_what_a_removed_framework_had(self):
        def ended():
            return self.cluster.page("/slave(1)/state")["completed_frameworks"]

        capabilities = [{"type": "MULTI_ROLE"}]
        framework = self.subscribed(name="web", roles=["eng"], capabilities=capabilities)
        self.launched(framework, "t", "sleep 1000")
        framework.call("TEARDOWN")
        before, = wait_until(ended)
        task, = before["completed_executors"][0]["completed_tasks"]
        self.assertEqual((task["id"], task["state"]), ("t", "TASK_KILLED"))
        self.cluster.stop()
        self.cluster.start()
        after, = ended()
        for owner in (before, after):
            self.assertEqual((owner["id"], owner["name"], owner["roles"], owner["capabilities"]),
                             (framework.info["id"]["value"], "web", ["eng"], ["MULTI_ROLE"]))

    def test_the_newest_of_all_frameworks_comes_first(self):
        launched(self, self.cluster, "old", "sleep 1000")
        run_task(self.cluster, "ended")
        launched(self, self.cluster, "new", "sleep 1000")
        run_task(self.cluster, "newest")
        for query, expected in (("", ["newest", "new", "ended", "old"]), ("limit=1", ["newest"]),
                                ("order=asc", ["old", "ended", "new", "newest"]),
                                ("limit=2&offset=1", ["new", "ended"]), ("task_id=new", ["new"])):
            tasks = self.cluster.page("/tasks?" + query)["tasks"]
            self.assertEqual([task["id"] for task in tasks], expected, query)

    def test_of_several_with_one_id_the_newest_comes_first(self):
        run_task(self.cluster, "again")
        framework = self.subscribed()
        framework.launch(framework.next("OFFERS")["offers"]["offers"][0], "again", "true")
        offer, _ = offer_and_status(framework, *DONE)
        framework.launch(offer, "again", "sleep 1000")
        framework.state_of("again", "TASK_RUNNING")
        states = [task["state"] for task in self.cluster.page("/tasks?task_id=again")["tasks"]]
        self.assertEqual(states, ["TASK_RUNNING", "TASK_FINISHED", "TASK_FINISHED"])

    def test_what_they_use_is_measured_without_cgroups(self):
        launched(self, self.cluster, "busy", "i=0; while [ $i -lt 100000 ]; do i=$((i+1)); done; "
                                             "echo; sleep 1000")
        self.cluster.first_line("busy")
        used, = self.cluster.page("/slave(1)/monitor/statistics")
        statistics = used["statistics"]
        self.assertGreater(statistics["cpus_user_time_secs"], 0)
        self.assertGreater(statistics["mem_rss_bytes"], 0)
        self.assertEqual((statistics["cpus_limit"], statistics["mem_limit_bytes"]), (0.1, 32 << 20))


class Executors(ClusterTest):
    def test_offers_have_those_that_are_on_the_agent(self):
        framework = self.subscribed()
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        self.assertNotIn("executor_ids", offer)
        task = {"name": "a", "task_id": {"value": "a"}, "agent_id": offer["agent_id"],
                "command": {"value": "sleep 1000"}, "resources": [scalar("cpus", 0.1)]}
        group = {"executor": {"executor_id": {"value": "pod"}, "type": "DEFAULT"},
                 "task_group": {"tasks": [task]}}
        framework.call("ACCEPT", accept={
            "offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0},
            "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})
        offer, status = offer_and_status(framework, "TASK_RUNNING", *DONE)
        self.assertEqual(offer["executor_ids"], [{"value": "pod"}])
        self.assertEqual(status["executor_id"], {"value": "pod"})
        self.assertIn("parent", status["container_status"]["container_id"])

    def test_the_tasks_of_a_group_have_one_series_of_statistics(self):
        framework = self.subscribed()
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        tasks = [{"name": "same", "task_id": {"value": name}, "agent_id": offer["agent_id"],
                  "command": {"value": "echo; sleep 1000"}, "resources": [scalar("cpus", 0.1)]} for name in "ab"]
        group = {"executor": {"executor_id": {"value": "pod"}, "type": "DEFAULT"}, "task_group": {"tasks": tasks}}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})
        address = f"127.0.0.1:{self.cluster.port}/slave(1)"
        wait_until(lambda: len(self.cluster.page("/slave(1)/containers?by_task=true")) == 2)
        self.assertEqual(sorted(tools.container_series(address)), [("pod", framework.info["id"]["value"], "")])


class Master(ClusterTest):
    flags = ("--domain", "eu/a")

    def test_names_of_frameworks_can_be_decoded_from_metrics(self):
        for name in ("a+b c/%41", "b" * 254 + "\u00e4", "b" * 255 + "\u00e4", "b" * 253 + "\U0001f600"):
            self.subscribed(name=name)
        self.assertEqual(tools.framework_names_in_metrics(f"127.0.0.1:{self.cluster.port}"),
                         ["a+b c/%41", "b" * 254 + "\u00e4", "b" * 255, "b" * 253])

    def test_frameworks_are_told_who_it_is(self):
        framework = self.cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        info = framework.next("SUBSCRIBED")["subscribed"]["master_info"]
        self.assertEqual(info["pid"], f"master@127.0.0.1:{self.cluster.port}")
        self.assertEqual(info["address"]["ip"], "127.0.0.1")
        self.assertEqual(info["version"], "1.11.0")
        self.assertEqual(info["domain"]["fault_domain"]["zone"], {"name": "a"})
        self.assertEqual(info["capabilities"], [{"type": name} for name in ("AGENT_UPDATE", "AGENT_DRAINING", "QUOTA_V2")])
        leader = self.cluster.page("/state")["leader_info"]
        self.assertEqual(leader["domain"], info["domain"])

    def test_resources_are_on_the_page_of_agents_as_in_offers(self):
        agent, = wait_until(lambda: self.cluster.page("/slaves")["slaves"])
        cpus, = (one for one in agent["unreserved_resources_full"] if one["name"] == "cpus")
        self.assertEqual((cpus["scalar"], cpus["role"]), ({"value": 4}, "*"))
        self.assertEqual(agent["used_resources_full"], [])
        self.assertNotIn("used_resources_full", self.cluster.page("/state")["slaves"][0])


if __name__ == "__main__":
    unittest.main()
