#!/usr/bin/env python3
"""Tests SUBSCRIBE of the master's operator API."""

import contextlib
import http.client
import os
import sys
import threading
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, started, wait_until
from master_client import STAGING, MasterClient, Subscription, stage_tasks, subscribed, with_task


class Events(unittest.TestCase):
    def test_the_state_comes_first_and_then_a_heartbeat(self) -> None:
        cluster = started(self, Cluster())
        with_task(self, cluster)
        api = MasterClient(cluster)
        stream = Subscription(self, api)
        self.assertEqual(stream.record(), {"type": "SUBSCRIBED", "subscribed": {
            "get_state": api.get("GET_STATE"), "heartbeat_interval_seconds": 15}})
        self.assertEqual(stream.record(), {"type": "HEARTBEAT"})

    def test_heartbeats_of_operators_and_frameworks_can_come_more_often(self) -> None:
        master = started(self, Daemon("master", "--heartbeat-interval=250ms"))
        framework = master.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        for read in (Subscription(self, MasterClient(master)).record, framework.events().__next__):
            begun = time.monotonic()
            self.assertEqual(read()["subscribed"]["heartbeat_interval_seconds"], 0.25)
            self.assertGreaterEqual([read()["type"] for _ in range(6)].count("HEARTBEAT"), 4)
            self.assertLess(time.monotonic() - begun, 30)

    def test_each_change_is_an_event_even_while_the_framework_is_disconnected(self) -> None:
        master = started(self, Daemon("master"))
        api = MasterClient(master)
        stream = Subscription(self, api)
        started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        agent = stream.next("AGENT_ADDED")["agent"]["agent_info"]["id"]
        framework = with_task(self, master)
        self.assertTrue(stream.next("FRAMEWORK_ADDED")["framework"]["connected"])
        self.assertEqual(stream.next("TASK_ADDED")["task"]["state"], "TASK_STAGING")
        framework.disconnect()
        *_, running, left = stream.until("FRAMEWORK_UPDATED")
        self.assertEqual(running["task_updated"]["status"]["state"], "TASK_RUNNING")
        self.assertFalse(left["framework_updated"]["framework"]["connected"])
        api.change("MARK_AGENT_GONE", agent_id=agent)
        api.change("TEARDOWN", framework_id=framework.info["id"])
        task, gone, removed = stream.until("FRAMEWORK_REMOVED")
        self.assertEqual(task["task_updated"]["state"], "TASK_GONE_BY_OPERATOR")
        self.assertEqual(gone["agent_removed"]["agent_id"], agent)
        self.assertEqual(removed["framework_removed"]["framework_info"]["id"], framework.info["id"])

    def test_a_task_is_in_the_state_or_in_an_event_but_never_in_both(self) -> None:
        cluster = started(self, Cluster(*STAGING))
        api = MasterClient(cluster)
        framework = subscribed(self, cluster)
        stage_tasks(framework, range(3000))
        launches = threading.Thread(
            target=lambda: [stage_tasks(framework, range(first, first + 20)) for first in range(3000, 4000, 20)])
        launches.start()
        streams = [Subscription(self, api) for _ in range(6)]
        launches.join()
        wait_until(lambda: api.page("/metrics/snapshot")["master/tasks_staging"] == 4000)
        api.change("TEARDOWN", framework_id=framework.info["id"])
        for stream in streams:  # None has read anything yet.
            tasks = stream.next("SUBSCRIBED")["get_state"]["get_tasks"]["tasks"]
            events = stream.until("FRAMEWORK_REMOVED")
            tasks += [event["task_added"]["task"] for event in events if "task_added" in event]
            self.assertTrue([task["task_id"]["value"] for task in tasks] == [f"t{n}" for n in range(4000)])
            self.assertEqual(sum(event.get("task_updated", {}).get("state") == "TASK_KILLED" for event in events), 4000)


class Limits(unittest.TestCase):
    def test_clients_that_do_not_read_hold_limited_memory_for_a_limited_time(self) -> None:
        cluster = started(self, Cluster(*STAGING, "--heartbeat-interval=500ms", "--event-stream-timeout=45s"))
        api = MasterClient(cluster)
        reader = Subscription(self, api)
        framework = subscribed(self, cluster)
        for first in range(0, 1600, 200):  # 80 MB, which is more than the server buffers for a stream.
            stage_tasks(framework, range(first, first + 200), name="n" * 50_000)
            for _ in range(200):  # All launches together can take longer than a reader may pause.
                reader.next("TASK_ADDED")
        self.assertEqual([Subscription(self, api).response.status for _ in range(5)], [200] * 4 + [503])
        api.change("UPDATE_WEIGHTS", weight_infos=[])
        wait_until(lambda: api.page("/metrics/snapshot")["master/operator_event_stream_subscribers"] == 1, patience=200)
        self.assertEqual([reader.record(), reader.record()], [{"type": "HEARTBEAT"}] * 2)
        self.assertEqual(len(Subscription(self, api).next("SUBSCRIBED")["get_state"]["get_tasks"]["tasks"]), 1600)

    def test_the_time_for_a_client_that_does_not_read_can_be_shorter(self) -> None:
        cluster = started(self, Cluster(*STAGING, "--heartbeat-interval=100ms", "--event-stream-timeout=1s"))
        api = MasterClient(cluster)
        stage_tasks(subscribed(self, cluster), range(400), name="n" * 50_000)
        wait_until(lambda: api.page("/metrics/snapshot")["master/tasks_staging"] == 400)
        self.assertEqual(Subscription(self, api).response.status, 200)
        wait_until(lambda: api.page("/metrics/snapshot")["master/operator_event_stream_subscribers"] == 0, patience=25)

    def test_a_subscriber_that_falls_too_far_behind_gets_no_gap_but_an_end(self) -> None:
        cluster = started(self, Cluster(*STAGING))
        api = MasterClient(cluster)
        stream = Subscription(self, api)
        for _ in range(30):  # Each task has two events.
            framework = subscribed(self, cluster)
            stage_tasks(framework, range(5000), command={"value": "sleep 1000"}, resources=[])  # Each task repeats its executor.
            api.change("TEARDOWN", framework_id=framework.info["id"])
        names = []
        with contextlib.suppress(http.client.IncompleteRead):  # On a slow computer it has stalled, too.
            while event := stream.record():
                names += [event["task_added"]["task"]["task_id"]["value"]] if "task_added" in event else []
                self.assertLess(len(names), 50_000)
        self.assertTrue(names and names == [f"t{number % 5000}" for number in range(len(names))])

    def test_subscribers_are_limited_and_counted(self) -> None:
        api = MasterClient(started(self, Daemon("master")))
        streams = [Subscription(self, api) for _ in range(257)]
        self.assertEqual([stream.response.status for stream in streams], [200] * 256 + [503])
        streams[0].connection.close()
        wait_until(lambda: api.page("/metrics/snapshot")["master/operator_event_stream_subscribers"] == 255)
        self.assertEqual(Subscription(self, api).response.status, 200)


if __name__ == "__main__":
    unittest.main()
