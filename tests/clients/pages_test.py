#!/usr/bin/env python3
"""Tests the read-only pages of a master, which have the format of Mesos."""

import gzip
import http.client
import json
import os
import sys
import time
import unittest
import urllib.parse

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, launched, run_task, started
from rights import needs_containers


class Pages(unittest.TestCase):
    def setUp(self):
        self.cluster = started(self, Cluster("--weights", "eng=2",
                                             "--attributes", "rack:a;level:3"))

    def answer(self, path, method="GET", **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.cluster.port, timeout=30)
        self.addCleanup(connection.close)
        connection.request(method, path, headers=headers)
        return connection.getresponse()

    def tasks(self, **query):
        page = self.cluster.page("/tasks?" + urllib.parse.urlencode(query))
        return [task["id"] for task in page["tasks"]]

    def test_tasks_are_chosen_by_the_query(self):
        for name in ("a", "b", "c"):
            run_task(self.cluster, name)
        self.assertEqual(self.tasks(), ["c", "b", "a"])
        self.assertEqual(self.tasks(order="asc"), ["a", "b", "c"])
        self.assertEqual(self.tasks(limit=1, offset=1), ["b"])
        self.assertEqual(self.tasks(limit=-1), ["c", "b", "a"])
        self.assertEqual(self.tasks(limit=0), [])
        self.assertEqual(self.tasks(offset=9), [])
        self.assertEqual(self.tasks(task_id="b"), ["b"])
        self.assertEqual(self.tasks(framework_id="nobody"), [])

    def test_what_ended_is_remembered(self):
        run_task(self.cluster, "a")
        ended = self.cluster.page("/frameworks")["completed_frameworks"][0]
        self.assertEqual([status["state"] for status in ended["completed_tasks"][0]["statuses"]],
                         ["TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"])
        self.assertGreaterEqual(ended["unregistered_time"], ended["registered_time"])
        self.assertEqual(self.cluster.page("/metrics/snapshot")["master/tasks_finished"], 1)

    def test_an_agent_has_what_is_used_and_what_is_offered(self):
        owner = launched(self, self.cluster, "long", "sleep 1000", role="eng")
        agent = self.cluster.page("/slaves")["slaves"][0]
        self.assertEqual(agent["used_resources"]["cpus"], 0.1)
        self.assertEqual(agent["resources"]["cpus"], 4)
        self.assertEqual(agent["attributes"], {"rack": "a", "level": 3})
        self.assertTrue(agent["pid"].endswith(f":{self.cluster.port}"))
        self.assertAlmostEqual(agent["registered_time"], time.time(), delta=60)
        self.assertEqual(self.cluster.page("/slaves?slave_id=x")["slaves"], [])
        self.assertEqual(len(self.cluster.page(f"/slaves?slave_id={agent['id']}")["slaves"]), 1)
        role = next(role for role in self.cluster.page("/roles")["roles"] if role["name"] == "eng")
        self.assertEqual((role["weight"], role["frameworks"], role["allocated"]["cpus"]),
                         (2, [owner], 0.1))
        summary = self.cluster.page("/state-summary")
        shown = summary["slaves"][0]
        self.assertEqual((shown["TASK_RUNNING"], shown["framework_ids"]), (1, [owner]))
        self.assertEqual(summary["frameworks"][0]["slave_ids"], [agent["id"]])
        metrics = self.cluster.page("/metrics/snapshot")
        self.assertEqual((metrics["master/cpus_used"], metrics["master/cpus_total"],
                          metrics["master/slaves_active"], metrics["master/frameworks_active"]),
                         (0.1, 4, 1, 1))

    def test_a_framework_has_the_offers_that_it_has_not_answered(self):
        framework = self.cluster.framework(role="eng")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        shown = self.cluster.page("/frameworks")["frameworks"][0]["offers"]
        self.assertEqual(len(shown), 1)
        self.assertEqual((shown[0]["id"], shown[0]["framework_id"], shown[0]["slave_id"],
                          shown[0]["allocation_info"], shown[0]["resources"]["cpus"]),
                         (offer["id"]["value"], offer["framework_id"]["value"],
                          offer["agent_id"]["value"], {"role": "eng"}, 4))
        framework.call("DECLINE", decline={"offer_ids": [offer["id"]]})
        self.assertEqual(self.cluster.page("/state")["frameworks"][0]["offers"], [])

    def test_paths_are_found_by_the_longest_name_that_there_is(self):
        for path in ("/master/state", "/state.json", "/state/", "/state/x", "/master/roles"):
            self.assertEqual(self.answer(path).status, 200, path)
        for path in ("/master/", "/states", "/slave(0)/state", "/slave(9)/state"):
            self.assertEqual(self.answer(path).status, 404, path)
        self.assertIn("slaves", self.cluster.page("/master/state"))
        self.assertIn("registered", self.cluster.page("/slave(1)/state"))

    def test_others_may_load_json_as_a_script(self):
        answer = self.answer("/version?jsonp=a.b")
        self.assertEqual(answer.getheader("Content-Type"), "text/javascript")
        self.assertRegex(answer.read().decode(), r"^a\.b\(\{.*\}\);$")
        for page in ("/state", "/slave(1)/state"):
            text = self.answer(page + "?jsonp=f").read().decode()
            self.assertEqual((text[:2], text[-2:]), ("f(", ");"))
            self.assertIn("flags", json.loads(text[2:-2]))
        self.assertEqual(self.answer("/version?jsonp=alert(1)").status, 400)
        self.assertEqual(self.answer("/version?jsonp=" + "a" * 129).status, 400)
        self.assertEqual(self.answer("/version?jsonp=" + "a" * 128).status, 200)

    def test_pages_are_compressed_for_who_accepts_that(self):
        answer = self.answer("/state", **{"Accept-Encoding": "gzip"})
        self.assertEqual(answer.getheader("Content-Encoding"), "gzip")
        self.assertIn("slaves", json.loads(gzip.decompress(answer.read())))

    def test_who_asks_for_the_head_gets_no_body(self):
        for page in ("/state", "/version", "/slave(1)/state", "/files/browse?path=x"):
            answer = self.answer(page, "HEAD")
            self.assertEqual((answer.status, answer.read()), (404 if "files" in page else 200, b""))

    def test_clients_find_the_leader_and_its_version(self):
        answer = self.answer("/redirect")
        self.assertEqual((answer.status, answer.getheader("Location")),
                         (307, f"//127.0.0.1:{self.cluster.port}"))
        self.assertEqual(self.cluster.page("/version")["version"], "1.11.0")


class Containers(unittest.TestCase):
    @needs_containers
    def test_an_agent_tells_what_they_use(self):
        cluster = started(self, Cluster("--isolation", "cgroups/cpu,cgroups/mem",
                                        "--cgroups-enable-cfs"))
        run_task(cluster, "short")
        self.assertEqual(cluster.page("/slave(1)/containers"), [])
        owner = launched(self, cluster, "long", "sleep 1000")
        shown, = cluster.page("/slave(1)/containers")
        self.assertEqual((shown["framework_id"], shown["executor_id"]), (owner, "long"))
        self.assertEqual(shown["status"]["container_id"], {"value": shown["container_id"]})
        self.assertTrue(os.path.exists(f"/proc/{shown['status']['executor_pid']}"))
        alone, = cluster.page("/slave(1)/monitor/statistics.json")
        self.assertEqual({*shown} - {*alone}, {"status"})
        self.assertEqual([one["executor_id"] for one in cluster.page("/monitor/statistics.json")], ["long"])
        used = alone["statistics"]
        self.assertAlmostEqual(used["timestamp"], time.time(), delta=60)
        self.assertEqual((used["cpus_limit"], used["mem_limit_bytes"]), (0.1, 32 << 20))
        self.assertGreaterEqual(used["cpus_user_time_secs"], 0)
        self.assertGreater(used["mem_total_bytes"], 0)


if __name__ == "__main__":
    unittest.main()
