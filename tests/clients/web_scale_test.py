#!/usr/bin/env python3
"""The web page of a real master with 1,000 agents and 4,000 tasks, or five times as many with FULL_SIZE=1. It prints what it measures."""

import resource
import time

import browser
from browser import BrowserCase
from cluster import Daemon, closed_port, started, wait_until
from framework import Framework, scalar
from master_client import subscribed
from mock_agents import NO_PINGS, MockAgents
from sizes import sized

AGENTS = sized(1_000, 5_000)
TASKS_PER_AGENT = 4


def launch(framework: Framework, offer: dict, names: list[str]) -> None:
    tasks = [{"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"], "command": {"value": "true"},
              "resources": [scalar("cpus", 1), scalar("mem", 1024)]} for name in names]
    framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 3600},
                                     "operations": [{"type": "LAUNCH", "launch": {"task_infos": tasks}}]})


class Scale(BrowserCase):
    def timed(self, what: str, begun: float, end: float = 0) -> None:
        took = (end or time.time()) - begun
        print(f"{what}: {took:.2f} s")
        self.assertLess(took, 50, what)

    def test_thousands_of_tasks_and_agents(self) -> None:
        if resource.getrlimit(resource.RLIMIT_NOFILE)[1] < 2 * AGENTS + 1000:
            self.skipTest(f"needs a limit of {2 * AGENTS + 1000} open files")
        master = started(self, Daemon("master", *NO_PINGS))
        agents, port = MockAgents(self, "--resources", "cpus:16;mem:65536;disk:1024", "--attributes", "rack:a1"), closed_port(self)
        for _ in range(AGENTS):
            agents.add(master, port)
        wait_until(lambda: master.page("/metrics/snapshot")["master/slaves_active"] == AGENTS)
        framework, offers = subscribed(self, master), []
        while len(offers) < AGENTS:
            offers += framework.next("OFFERS")["offers"]["offers"]
        for number, offer in enumerate(offers[1:]):
            launch(framework, offer, [f"t{number}-{one}" for one in range(TASKS_PER_AGENT)])
        tasks = (AGENTS - 1) * TASKS_PER_AGENT
        wait_until(lambda: master.page("/metrics/snapshot")["master/tasks_staging"] == tasks)

        begun = time.time()
        self.open(master)
        self.until(lambda: [self.figure(title) for title in ("Agents", "Waiting tasks", "CPUs")],
                   [f"{AGENTS:,}", f"{tasks:,}", f"{tasks:,}"])
        self.timed("Overview", begun)
        self.screenshot(f"overview-{AGENTS}")
        begun = time.time()
        self.go("agents")
        self.until(lambda: self.rows("All agents", "Agent")[:1], [["mock-0001"]])
        self.timed("Agents", begun)
        self.click("Next")
        self.shows(".pager", f"51 to 100 of {AGENTS:,}")
        self.screenshot(f"agents-{AGENTS}")
        self.assertLess(self.script("return document.querySelectorAll('*').length"), 2_000)
        begun = time.time()
        self.type_into("input", f"mock-{AGENTS - 1:04}")
        self.until(lambda: self.rows("All agents", "Agent"), [[f"mock-{AGENTS - 1:04}"]])
        self.timed("Filter, nine keys", begun)

        self.go("tasks")
        self.shows("main", "These are the 1,000 tasks launched last")
        self.type_into("input", "T0-3 staging")
        self.until(lambda: self.rows("Present tasks", "Task"), [["t0-3"]])
        self.type_into("input", "\b" * 12)
        self.shows(".pager", "1 to 50 of 1,000")
        self.note_appearance("a[href$='/last']")
        begun = time.time()
        launch(framework, offers[0], ["last"])
        self.timed("New task", begun, self.appearance())


if __name__ == "__main__":
    browser.main()
