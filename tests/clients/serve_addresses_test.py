#!/usr/bin/env python3
"""The agents and masters of `meseta serve` answer at addresses of their own."""

import http.client
import json
import socket
import unittest

from cluster import started
from master_client import with_task
from served import SMALL, Served
from waiting import wait_until

THREE_MASTERS = SMALL + "policy: {masters: 3}\nexternal: {real_addresses: true}\n"


def get(address: str, path: str, **headers: str) -> tuple[int, str]:
    """The status, and the Location or else the body. Status 0: the connection fails."""
    connection = http.client.HTTPConnection(address, timeout=60)
    try:
        connection.request("GET", path, headers=headers)
        answer = connection.getresponse()
        return answer.status, answer.getheader("Location") or answer.read().decode()
    except ConnectionError as error:
        return 0, type(error).__name__
    finally:
        connection.close()


class Agents(unittest.TestCase):
    def setUp(self) -> None:
        self.served = started(self, Served(SMALL + "external: {tasks: [{name: web}]}", "--speed", "50"))
        self.agents = {agent["pid"].split("@")[1]: agent for agent in self.served.page("/slaves")["slaves"]}

    def test_each_has_its_own_state_and_metrics(self) -> None:
        with_task(self, self.served)
        self.assertEqual(sorted((address.split(":")[0], agent["hostname"]) for address, agent in self.agents.items()),
                         [(f"127.1.0.{number + 1}", f"rack-000{number}") for number in range(3)])
        host = self.served.page("/tasks")["tasks"][0]["slave_id"]
        for address, agent in self.agents.items():
            state = json.loads(get(address, "/slave(1)/state.json")[1])
            self.assertEqual([state[key] for key in ("id", "pid", "hostname")], [agent[key] for key in ("id", "pid", "hostname")])
            tasks = [(task["name"], task["statuses"][-1]["state"]) for framework in state["frameworks"]
                     for executor in framework["executors"] for task in executor["tasks"]]
            self.assertEqual(tasks, [("web", "TASK_RUNNING")] if agent["id"] == host else [])
            self.assertEqual(json.loads(get(address, "/metrics/snapshot")[1])["slave/tasks_running"], len(tasks))

    def test_the_rest_is_refused(self) -> None:
        address = min(self.agents)
        self.assertEqual(get(address, "/state", Host="other.example")[0], 403)
        for path in ("/files/browse", "/monitor/statistics", "/api/v1/executor"):
            status, text = get(address, path)
            self.assertEqual((status, text[:24]), (404, "The cluster is simulated"))
        self.assertEqual(get(address.replace("127.1.0.1", "127.1.0.4"), "/health")[0], 0)

    def test_one_that_is_down_does_not_answer(self) -> None:
        first, second, _ = sorted(self.agents)
        self.served.run("fault", "crash", "--agents", "rack-0000")
        wait_until(lambda: get(first, "/health")[0] == 0)
        self.assertEqual(get(second, "/health")[0], 200)
        self.served.run("fault", "heal")
        wait_until(lambda: get(first, "/readyz")[0] == 200)


class RealAddresses(unittest.TestCase):
    def test_hostnames_resolve_and_faults_still_find_their_agent(self) -> None:
        served = started(self, Served(THREE_MASTERS + "faults: [{at: 0s, kind: crash, agents: rack-0001}]"))
        served.prints("agent 127.1.0.2")
        framework = served.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        self.assertEqual(socket.gethostbyname(offer["hostname"]), offer["url"]["address"]["ip"])

    def test_standbys_redirect_and_a_master_that_is_down_refuses(self) -> None:
        served = started(self, Served(THREE_MASTERS, "--speed", "50"))
        masters = [f"127.0.0.1:{port}" for port in served.ports]
        self.assertEqual(len(set(masters)), 3)

        def assert_leads(leader: str, standbys: list[str]) -> None:
            self.assertEqual(json.loads(get(leader, "/state")[1])["leader"], f"master@{leader}")
            for standby in standbys:
                self.assertEqual(get(standby, "/state"), (307, f"//{leader}/state"))
                self.assertEqual(json.loads(get(standby, "/metrics/snapshot")[1])["master/elected"], 0)
                self.assertEqual({one["address"]: one["role"] for one in json.loads(get(standby, "/masters")[1])["masters"]},
                                 {leader: "leader", **dict.fromkeys(standbys, "standby")})

        first = wait_until(served.leaders)[0].split("@")[1]
        assert_leads(first, [one for one in masters if one != first])
        served.address = next(one for one in masters if one != first)
        served.run("fault", "crash", "--masters", "leader")
        second = wait_until(lambda: served.leaders()[1:])[0].split("@")[1]
        self.assertEqual(get(first, "/health"), (0, "ConnectionRefusedError"))
        assert_leads(second, [one for one in masters if one not in (first, second)])
        served.run("fault", "heal")
        wait_until(lambda: get(first, "/health")[0] == 200)
        assert_leads(second, [one for one in masters if one != second])


if __name__ == "__main__":
    unittest.main()
