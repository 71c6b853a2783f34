#!/usr/bin/env python3
"""The read-only endpoints have the keys of endpoint_keys.txt, and tools of Mesos find what they read."""

import json
import os
import sys
import unittest
import urllib.parse
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

import tools
from busy_cluster import CONSTRAINTS, LABELS, ODD, BusyCluster, get, metric
from cluster import Cluster, Daemon, launched, leads, started, wait_until
from framework import basic, scalar
from key_table import KeyTable


def without_repeats(members: list[tuple[str, Any]]) -> dict[str, Any]:
    assert len(dict(members)) == len(members), members
    return dict(members)


class Keys(unittest.TestCase):
    def compare(self, daemon: Daemon, kind: str) -> None:
        for daemons, target, shape in self.table.endpoints:
            if daemons not in (kind, "both"):
                continue
            path, _, query = target.replace("SANDBOX", self.sandbox).partition("?")
            for prefix in ("", "/master" if kind == "master" else "/slave(1)"):
                for name in (prefix + path, prefix + path + ".json"):
                    answer = get(daemon, f"{name}?{query}")
                    self.assertEqual(answer.status, 200, name)
                    page = json.loads(answer.body or "null", object_pairs_hook=without_repeats)
                    self.assertEqual(list(self.table.differences(page, shape, name)), [])

    def test_each_endpoint_has_those_of_the_table_and_no_others(self) -> None:
        self.table = KeyTable()
        cluster = BusyCluster(self)
        master, agent = cluster.master, cluster.agent
        self.sandbox = f"/frameworks/{cluster.framework_id}/executors/web/runs/latest"
        self.compare(master, "master")
        self.compare(agent, "agent")

        cluster.operate("UPDATE_WEIGHTS", weight_infos=[{"role": "eng", "weight": 2}])
        cluster.operate("UPDATE_MAINTENANCE_SCHEDULE", schedule={"windows": [
            {"machine_ids": [{"hostname": "a"}, {"hostname": "b"}], "unavailability": {"start": {"nanoseconds": 1}}}]})
        cluster.operate("START_MAINTENANCE", machines=[{"hostname": "a"}])
        cluster.framework.disconnect()
        cluster.framework.subscribe()
        cluster.framework.next("SUBSCRIBED")
        agent.stop()
        agent.start()
        wait_until(lambda: metric(agent, "slave/registered"))
        cluster.operate("DRAIN_AGENT", agent_id=cluster.agent_id, max_grace_period={"seconds": 1})
        wait_until(lambda: "drain_config" in agent.page("/state"))
        self.compare(master, "master")
        self.compare(agent, "agent")
        drained, = master.page("/slaves")["slaves"]
        self.assertEqual((drained["active"], drained["deactivated"], drained["drain_info"]["config"]),
                         (False, True, {"mark_gone": False, "max_grace_period": {"nanoseconds": 10**9}}))

        agent.stop()
        master.stop()
        wait_until(lambda: leads(cluster.standby))
        self.compare(cluster.standby, "master")
        cluster.standby.stop()
        impatient = started(self, Daemon("master", "--agent-reregister-timeout=1ms", beside=master))
        wait_until(lambda: metric(impatient, "master/slaves_unreachable"))
        self.compare(impatient, "master")
        self.assertEqual(self.table.unseen, set())

    def test_those_that_change_have_the_same_forms_of_their_path(self) -> None:
        cluster = started(self, Cluster())
        for path in ("/quota", "/reserve", "/unreserve", "/create-volumes", "/destroy-volumes", "/maintenance/schedule", "/machine/down",
                     "/machine/up", "/teardown", "/shutdown"):
            names = [prefix + path + suffix for prefix in ("", "/master") for suffix in ("", ".json")]
            answers = [get(cluster, name, body=7, method="POST") for name in names]
            self.assertEqual([(answer.status, answer.body) for answer in answers], [(400, answers[0].body)] * 4, path)

    def test_each_master_redirects_to_the_leader(self) -> None:
        leader = started(self, Daemon("master", "--standby"))
        standby = started(self, Daemon("master", "--standby", beside=leader))
        wait_until(lambda: get(standby, "/readyz").status == 200)
        for master in (leader, standby):
            for path in ("/redirect", "/redirect.json", "/master/redirect"):
                answer = get(master, path)
                self.assertEqual((answer.status, answer.headers["Location"]), (307, f"//127.0.0.1:{leader.port}"))


class Values(unittest.TestCase):
    def test_tools_find_what_they_read(self) -> None:
        cluster = BusyCluster(self)
        master, standby, agent = (f"127.0.0.1:{one.port}" for one in (cluster.master, cluster.standby, cluster.agent))
        container, = (one["container_id"] for one in cluster.agent.page("/containers") if one["executor_id"] == "web")
        for address in (master, standby):
            self.assertEqual(tools.container_of(address, "web"), (agent, {"value": container}))
            self.assertEqual(tools.addresses_of(address), {f"www.{ODD}": (["127.0.0.1"], "127.0.0.1")})
            self.assertEqual(tools.services_of(address), (master, {"web": ([31000], [(80, "tcp")])}))
            self.assertEqual(tools.MASTER_METRICS - {*tools.page(address, "/metrics/snapshot")}, set())
            self.assertEqual(tools.processes_of(address), [("127.0.0.1", cluster.master.port), ("127.0.0.1", cluster.agent.port)])
            agents, frameworks, tasks = tools.listed(address)
            self.assertEqual([(agent_id, active) for agent_id, _, active in agents], [(cluster.agent_id["value"], True)])
            self.assertEqual(frameworks, [(cluster.framework_id, True, "", ODD)])
            self.assertEqual([task for task in tasks if task[1] == "TASK_RUNNING"], [("web", "TASK_RUNNING", cluster.framework_id, "")])
        self.assertEqual(tools.framework_names_in_metrics(master), [ODD, "execute"])  # The second has completed.
        self.assertEqual(tools.AGENT_METRICS - {*tools.page(agent, "/metrics/snapshot")}, set())
        self.assertEqual(tools.task_labels_of(agent)["web", cluster.framework_id, "web"], LABELS["labels"])

        roles = {role["name"]: role for role in cluster.master.page("/roles")["roles"]}
        self.assertEqual([roles["eng"][key]["cpus"] for key in ("allocated", "offered", "resources")], [1, 3, 1])
        self.assertEqual((roles["eng"]["quota"]["limit"], roles["db"]["reserved"]["disk"]), ({"cpus": 8}, 100))
        self.assertEqual(cluster.master.page("/frameworks")["frameworks"][0]["offer_constraints"], CONSTRAINTS)
        for daemon in (cluster.master, cluster.agent):
            self.assertNotRegex(get(daemon, "/state").body, b"sesame|\x1b")

    def test_reserved_resources_of_an_agent_are_not_used(self) -> None:
        cluster = started(self, Daemon("local", "--resources", "cpus:4;cpus(eng):1;mem:1024"))
        launched(self, cluster, "t", "sleep 1000")
        self.assertEqual(cluster.page("/slave(1)/metrics/snapshot")["slave/cpus_used"], 0.1)
        launched(self, cluster, "u", "sleep 1000", role="eng", resources=[{**scalar("cpus", 0.5), "role": "eng"}, scalar("mem", 32)])
        state = cluster.page("/slave(1)/state")
        self.assertEqual((state["unreserved_resources_allocated"]["cpus"], state["reserved_resources_allocated"]["eng"]["cpus"]),
                         (0.1, 0.5))

    def test_text_of_users_stays_text_in_headers(self) -> None:
        cluster = started(self, Cluster())
        name = 'a"\r\nSet-Cookie: b.html'
        owner = launched(self, cluster, "t", f"echo '<html>' > '{name}'; echo; sleep 1000")
        cluster.first_line("t")
        answer = get(cluster, f"/files/download?path=/frameworks/{owner}/executors/t/runs/latest/{urllib.parse.quote(name)}")
        self.assertEqual((answer.status, answer.headers["Set-Cookie"]), (200, None))
        self.assertEqual(urllib.parse.unquote(answer.headers["Content-Disposition"]), "attachment; filename*=UTF-8''" + name)
        unknown = get(cluster, "/<html>").headers
        self.assertEqual((unknown["Content-Type"], unknown["X-Content-Type-Options"]), ("text/plain", "nosniff"))

    def test_the_paths_of_sandboxes_are_shown_to_their_readers(self) -> None:
        acls = {"access_sandboxes": [{"principals": {"values": ["bob"]}, "users": {"type": "NONE"}}]}
        cluster = started(self, Cluster("--acls", json.dumps(acls),
                                        "--credentials", '{"credentials": [{"principal": "bob", "secret": "s"}]}'))
        launched(self, cluster, "t", "sleep 1000")
        paths = cluster.page("/files/debug")
        self.assertEqual([get(cluster, f"/files/browse?path={path}").status for path in paths], [200, 200])
        self.assertEqual(get(cluster, "/files/debug", {"Authorization": basic("bob", "s")}).body, b"{}")


if __name__ == "__main__":
    unittest.main()
