#!/usr/bin/env python3
"""In a large cluster readers share pages."""

import concurrent.futures
import contextlib
import gzip
import http.client
import json
import os
import sys
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from busy_cluster import get, metric
from cluster import Cluster, started, wait_until
from framework import Framework, basic, scalar

HITS = "master/http_cache_hits"
LARGE = 999  # Tasks. With its agent the cluster is just large enough.
LOGINS = {"credentials": [{"principal": name, "secret": "s"} for name in ("ann", "ben", "no-tasks", "no-flags")]}
ACLS = {"view_tasks": [{"principals": {"values": ["no-tasks"]}, "users": {"type": "NONE"}}],
        "view_flags": [{"principals": {"values": ["no-flags"]}, "flags": {"type": "NONE"}}]}


def login(name: str) -> dict[str, str]:
    return {"Authorization": basic(name, "s")}


class SharedPages(unittest.TestCase):
    def fill(self, tasks: int, label_bytes: int = 100) -> None:
        """All tasks wait for one executor, so they need no processes."""
        self.cluster = started(self, Cluster("--credentials", json.dumps(LOGINS), "--acls", json.dumps(ACLS),
                                             "--acl-admins", "ann", "--executor-registration-timeout", "10mins"))
        offer, = self.subscribe().next("OFFERS")["offers"]["offers"]
        infos = [{"name": "t", "task_id": {"value": str(number)}, "agent_id": offer["agent_id"], "resources": [scalar("mem", 1)],
                  "labels": {"labels": [{"key": "k", "value": "v" * label_bytes}]},
                  "executor": {"executor_id": {"value": "e"}, "command": {"value": "sleep 1000"}}} for number in range(tasks)]
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]],
                                              "operations": [{"type": "LAUNCH", "launch": {"task_infos": infos}}]})
        wait_until(lambda: metric(self.cluster, "master/tasks_staging") == tasks)

    def subscribe(self) -> Framework:
        self.framework = self.cluster.framework()
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.framework.next("SUBSCRIBED")
        return self.framework

    def frameworks(self, headers: dict[str, str] | None = None) -> int:
        return len(json.loads(get(self.cluster, "/state", headers).body)["frameworks"])

    def stalled(self, headers: dict[str, str]) -> http.client.HTTPResponse:
        """A reader that has read only the head."""
        connection = self.enterContext(contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=60)))
        connection.request("GET", "/state", headers=headers)
        return connection.getresponse()

    def test_a_small_cluster_shows_each_change_at_once(self) -> None:
        self.fill(LARGE - 1)
        for expected in (2, 3, 4):
            self.subscribe()
            self.assertEqual(self.frameworks(), expected)
        self.assertEqual(metric(self.cluster, HITS), 0)

    def test_a_change_shows_after_a_second_or_on_request(self) -> None:
        self.fill(LARGE)
        wait_until(lambda: self.frameworks() and metric(self.cluster, HITS))
        self.subscribe()
        self.assertEqual((self.frameworks({"Cache-Control": "no-cache"}), self.frameworks()), (2, 2))
        self.subscribe()
        time.sleep(1)
        self.assertEqual(self.frameworks(), 3)

    def test_each_reader_gets_its_own_view_and_form(self) -> None:
        def read(number: int) -> None:
            name = LOGINS["credentials"][number % 4]["principal"]
            packed, script = number % 3 > 0, number % 5 == 0
            body = get(self.cluster, "/state" + script * "?jsonp=f", {**login(name), "Accept-Encoding": packed * "gzip"}).body
            body = gzip.decompress(body) if packed else body
            state = json.loads(body[2:-2] if script else body)
            self.assertEqual((len(state["frameworks"][0]["tasks"]), "flags" in state), (LARGE * (name != "no-tasks"), name != "no-flags"))

        self.fill(LARGE)
        with concurrent.futures.ThreadPoolExecutor(10) as readers:
            list(readers.map(read, range(60)))
        self.assertGreater(metric(self.cluster, HITS), 0)
        self.assertEqual([len(self.cluster.page(f"/tasks?limit={limit}")["tasks"]) for limit in (1, 2)], [1, 2])

    def test_abandoned_answers_do_not_count_as_being_written(self) -> None:
        self.fill(LARGE)
        self.assertEqual({get(self.cluster, "/state", {"Cache-Control": "no-cache"}, method="HEAD").status for _ in range(100)}, {200})

    def test_principals_share_until_the_acls_change(self) -> None:
        self.fill(LARGE, 20_000)
        for _ in range(20):  # Both must come within a second.
            hits = metric(self.cluster, HITS)
            self.stalled({**login("ann"), "Cache-Control": "no-cache"})
            joined = self.stalled(login("ben"))
            if metric(self.cluster, HITS) > hits:
                break
        self.assertGreater(metric(self.cluster, HITS), hits)
        acls = {"view_frameworks": [{"principals": {"values": ["ben"]}, "users": {"type": "NONE"}}]}
        self.assertEqual(get(self.cluster, "/acls", login("ann"), acls, "PUT").status, 200)
        self.assertEqual(self.frameworks(login("ben")), 0)
        self.assertRaises((http.client.IncompleteRead, ConnectionError), joined.read)

    def test_slow_readers_hold_bounded_memory_and_others_are_served(self) -> None:
        def resident_mb() -> int:
            with open(f"/proc/{self.cluster.process.pid}/statm", encoding="ascii") as file:
                return int(file.read().split()[1]) * os.sysconf("SC_PAGESIZE") >> 20

        self.fill(LARGE, 30_000)
        before = resident_mb()
        slow = []
        for _ in range(30):  # 900 MB in all.
            slow.append(self.stalled({"Cache-Control": "no-cache"}))
            self.assertGreater(len(get(self.cluster, "/state").body), LARGE * 30_000)
        self.assertLess(resident_mb() - before, 500)
        self.assertIn("slaves", json.load(slow[-1]))


if __name__ == "__main__":
    unittest.main()
