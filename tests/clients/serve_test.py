#!/usr/bin/env python3
"""`meseta serve` is a master to frameworks, operators and tools, also over many leaders."""

import contextlib
import http.client
import json
import os
import select
import socket
import subprocess
import tempfile
import unittest

from cluster import MESETA, free_port, meseta, started
from manual_page import check_page
from libprocess import VERSIONS
from master_client import MasterClient, Subscription, subscribed, with_task
from served import SMALL, Served
from v0_case import task
from v0_drivers import Scheduler
from waiting import wait_until

FAST = ("--speed", "50")
ENDLESS = SMALL + "external: {tasks: [{name: web}]}"  # At that speed its sleep would end during a test.
OWN_PAGES = "health healthz version flags metrics metrics/snapshot masters".split()
LEADER_PAGES = """state master/state.json state-summary slaves frameworks tasks roles timeline readyz leaderz quota weights acls whitelist
                  rate-limits maintenance/schedule maintenance/status why?role=*""".split()
QUERIES = """HEALTH FLAGS VERSION METRICS LOGGING_LEVEL STATE AGENTS FRAMEWORKS EXECUTORS OPERATIONS TASKS ROLES WEIGHTS MASTER
             MAINTENANCE_STATUS MAINTENANCE_SCHEDULE QUOTA""".split()


def status_of(served: Served, path: str) -> int:
    return MasterClient(served).send("GET", "/" + path).status


class Operators(unittest.TestCase):
    def setUp(self) -> None:
        self.served = started(self, Served(ENDLESS, *FAST))
        self.client = MasterClient(self.served)

    def test_all_pages_calls_and_commands_answer(self) -> None:
        events = Subscription(self, self.client)
        self.assertEqual(events.next("SUBSCRIBED")["heartbeat_interval_seconds"], 1)
        framework = with_task(self, self.served)
        self.assertEqual(events.next("TASK_ADDED")["task"]["name"], "web")
        self.assertEqual([path for path in OWN_PAGES + LEADER_PAGES if status_of(self.served, path) != 200], [])
        for query in QUERIES:
            self.client.get("GET_" + query)
        state = self.served.page("/state")
        self.assertTrue(0 < state["elected_time"] <= min(agent["registered_time"] for agent in state["slaves"]))
        for command, word in {"state": "3", "masters": "leader", "agents": "rack", "frameworks": "example", "tasks": "web", "roles": "*",
                              "top --once": "example", "why web": "web", "volumes": "", "acls": ""}.items():
            self.assertIn(word, self.served.run(*command.split()))
        self.served.run("kill", "web")
        framework.state_of("web", "TASK_KILLED")
        self.served.run("teardown", framework.info["id"]["value"])
        events.next("FRAMEWORK_REMOVED")

    def test_changes_outlast_the_leader(self) -> None:
        first, second, third = sorted(agent["hostname"] for agent in self.served.page("/slaves")["slaves"])
        for change in ("quota set org --limit cpus:3", "weights set org=2.5", f"reserve {first} --role org --resources cpus:2",
                       f"drain {second}", f"maintenance schedule {third} --start 2100-01-31T22:00:00Z --duration 2h",
                       'rate-limits set {"limits":[{"principal":"web","qps":100}]}', f"whitelist set {third}"):
            self.served.run(*change.split())
        wait_until(lambda: "org" in self.served.run("reservations"))
        self.served.new_leader()
        wait_until(lambda: len(self.served.page("/slaves")["slaves"]) == 3)
        for command, word in {"quota": "org", "weights": "2.5", "reservations": "org", "agents": "drain", "maintenance": third,
                              "rate-limits": "web", "whitelist": third}.items():
            self.assertIn(word, self.served.run(command))
        offers = subscribed(self, self.served).next("OFFERS")["offers"]["offers"]
        self.assertEqual([offer["hostname"] for offer in offers], [third])

    def test_what_only_real_clusters_have_is_refused_by_name(self) -> None:
        with_task(self, self.served)
        agent = self.client.agent()
        for request in (f"GET /agents/{agent['agent_info']['id']['value']}/files/browse", "GET /files/read", "POST /slave(1)/api/v1",
                        "GET /peer", "PUT /services/shop", "PUT /acls"):
            answer = self.client.send(*request.split())
            self.assertEqual((answer.status // 100, answer.body[:24]), (4, b"The cluster is simulated"), request)
        for command, rest in (("logs", ["web"]), ("exec", ["web", "--", "true"])):
            self.assertIn("simulated", meseta(command, "--master", self.served.address, *rest).stderr)

    def test_the_guards_of_a_master_hold(self) -> None:
        self.assertEqual(self.client.send("GET", "/state", Host="other.example").status, 403)
        for method, path in (("DELETE", "/simulation/faults"), ("POST", "/teardown")):
            self.assertEqual(self.client.send(method, path, Origin="http://other.example").status, 403)
            self.assertEqual(self.client.send(method, path, Content_Length=str(2 << 20)).status, 413)

    def test_it_outlasts_the_reader_of_its_output(self) -> None:
        process = self.enterContext(subprocess.Popen([MESETA, "serve", self.served.scenario, "--port=0"], text=True,
                                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.kill)
        assert process.stdout
        address = process.stdout.readline().split("//")[1].strip()
        process.stdout.close()
        for command in ("fault restart --agents rack", "state"):
            self.assertEqual(meseta(*command.split(), "--master", address).returncode, 0)

    def test_bad_flags_are_refused(self) -> None:
        for flag, words in {"--ip=0.0.0.0": "--insecure", "--ip=here": "IPv4", "--speed=0": "1 to 1000", "--port=70000": "65535",
                            f"--port={self.served.port}": "in use"}.items():
            done = meseta("serve", str(self.served.scenario), flag)
            self.assertEqual(done.returncode, 2)
            self.assertIn(words, done.stderr)


class Frameworks(unittest.TestCase):
    def test_any_secret_is_right_and_heartbeats_come(self) -> None:
        served = started(self, Served(ENDLESS, *FAST))
        framework = served.framework(login=("alice", "anything"))
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        self.assertEqual(framework.next("SUBSCRIBED")["subscribed"]["heartbeat_interval_seconds"], 1)
        for _ in range(2):
            framework.next("HEARTBEAT")
        driver = self.enterContext(contextlib.closing(Scheduler(VERSIONS[-1], f"master@{served.address}")))
        self.assertEqual(driver.respond(driver.challenge(), "bob", "anything"), "AuthenticationCompleted")
        driver.registration()
        self.assertEqual([one["principal"] for one in served.page("/frameworks")["frameworks"]], ["alice", "bob"])

    def test_only_the_roles_of_the_scenario_can_subscribe(self) -> None:
        framework = started(self, Served(SMALL + "policy: {roles: [web]}")).framework(role="other")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        self.assertIn("'other' is not listed in", framework.next("ERROR", "SUBSCRIBED")["error"]["message"])

    def test_the_pid_in_a_url_is_no_login(self) -> None:
        served = started(self, Served(ENDLESS, *FAST))
        framework = served.framework(login=("master", ""), principal="mine")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")

    def test_agents_have_ports_and_disk_unless_they_name_their_own(self) -> None:
        listed = json.dumps([{"name": name, "type": "SCALAR", "scalar": {"value": 64}} for name in ("cpus", "mem")])
        served = started(self, Served(f"""{SMALL}
  - {{name: plain, count: 1, resources: "cpus:4;mem:4096"}}
  - {{name: listed, count: 1, resources: '{listed}'}}
  - {{name: bare, count: 1, resources: "cpus:4;mem:4096;disk:0;ports:[]"}}"""))
        self.assertEqual({agent["hostname"].split("-")[0]: (agent["resources"]["disk"], agent["resources"].get("ports"))
                          for agent in served.page("/slaves")["slaves"]},
                         {"rack": (4096, "[31000-31009]"), "plain": (102400, "[31000-32000]"), "listed": (102400, "[31000-32000]"),
                          "bare": (0, None)})

    def test_drivers_reach_a_new_leader_by_its_pid_and_by_the_plain_one(self) -> None:
        served = started(self, Served(ENDLESS, *FAST))
        self.assertEqual(served.page("/state")["leader"], f"master@{served.address}")
        for pid in (served.new_leader(), f"master@{served.address}"):
            for version in VERSIONS:
                with self.subTest(pid=pid, version=version), contextlib.closing(Scheduler(version, pid)) as driver:
                    driver.registration()
                    driver.launch(driver.offer(), task("one"))
                    driver.status("one", "TASK_RUNNING")
                    driver.teardown()


class Leaders(unittest.TestCase):
    def test_without_a_leader_only_its_own_pages_answer(self) -> None:
        served = started(self, Served(SMALL + "policy: {masters: 1}\nfaults: [{kind: crash, master: leader, at: 1s, for: 100d}]", *FAST))
        served.prints("there is no leader")
        self.assertEqual({status_of(served, path) for path in OWN_PAGES}, {200})
        self.assertEqual({status_of(served, path) for path in [*LEADER_PAGES, "api/v1/scheduler"]}, {503})

    def sent(self, served: Served, path: str, call: dict) -> socket.socket:
        body = json.dumps(call)
        client = self.enterContext(socket.create_connection(("127.0.0.1", served.port), timeout=60))
        client.sendall(f"POST {path} HTTP/1.1\r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        return client

    def pause(self, served: Served) -> None:
        served.run("fault", "pause", "--masters", "leader", "--for", "1d")
        served.prints("'pause' hits")
        self.assertIn("active", served.run("fault"))

    def test_a_paused_leader_is_silent_until_it_is_healed(self) -> None:
        served = started(self, Served(SMALL + "policy: {masters: 1}"))
        subscribe = {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "example"}}}
        streams = [self.sent(served, "/api/v1", {"type": "SUBSCRIBE"}), self.sent(served, "/api/v1/scheduler", subscribe)]
        wait_until(lambda: all(b"HEARTBEAT" in stream.recv(1 << 20, socket.MSG_PEEK) for stream in streams))
        self.pause(served)
        for stream in streams:
            stream.recv(1 << 20)
        call = self.sent(served, "/api/v1", {"type": "GET_HEALTH"})
        self.assertEqual(select.select([call, *streams], [], [], 2)[0], [])
        served.run("fault", "heal")
        self.assertIn(b" 200 ", call.recv(100))
        self.assertTrue(all(stream.recv(100) for stream in streams))

    def test_only_so_many_requests_wait_for_a_paused_leader(self) -> None:
        served = started(self, Served(SMALL + "policy: {masters: 1}"))
        self.pause(served)
        calls = [self.sent(served, "/api/v1", {"type": "GET_HEALTH"}) for _ in range(257)]
        self.assertEqual([call.recv(100) for call in select.select(calls, [], [], 60)[0]], [b""])

    def test_leaders_end_with_open_streams_and_unread_pages(self) -> None:
        served = started(self, Served(ENDLESS, *FAST, "--set", "cluster.rack.count=1000"))
        client, framework = MasterClient(served), with_task(self, served)
        masters, files = [], []
        for _ in range(8):
            events = Subscription(self, client)
            for request in (b"GET /state HTTP/1.1\r\n\r\n" * 8, b"GET /metrics HTTP/1.1\r\n\r\n", b"POST /api/v1 HTT"):
                self.enterContext(socket.create_connection(("127.0.0.1", served.port))).sendall(request)
            pid = served.new_leader()
            for stream in (events.response, framework.stream):
                with self.assertRaises((http.client.IncompleteRead, ConnectionError, EOFError)):
                    stream.read()
                    raise EOFError
            framework.disconnect()
            framework.subscribe()
            masters.append(framework.next("SUBSCRIBED")["subscribed"]["master_info"])
            self.assertEqual((masters[-1]["pid"], json.loads(client.send("GET", "/state").body)["leader"]), (pid, pid))
            files.append(len(os.listdir(f"/proc/{served.process.pid}/fd")))
        self.assertEqual([len({master[key] for master in masters}) for key in ("id", "pid")], [8, 8])
        self.assertLess(files[-1], files[0] + 4)
        wait_until(lambda: served.page("/tasks")["tasks"])
        self.assertEqual(framework.reconciled("web")["state"], "TASK_RUNNING")


class Guide(unittest.TestCase):
    def test_its_commands_work(self) -> None:
        port = str(free_port())
        check_page(self, "docs/reference/serve.md", self.enterContext(tempfile.TemporaryDirectory()), 6,
                   lambda text: text.replace("5050", port).replace("scenarios/", os.getcwd() + "/scenarios/"), patience=120)


if __name__ == "__main__":
    unittest.main()
