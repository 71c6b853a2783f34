#!/usr/bin/env python3
"""The web interface of Apache Mesos with --webui-dir.

It is not part of Meseta. WEBUI_OF_MESOS names a copy, such as src/webui of Mesos 1.11. Without one, only its requests are tested.
"""

import json
import os
import re
import tempfile
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import browser
from browser import BrowserCase
from busy_cluster import BusyCluster, get
from cluster import Daemon

COPY = os.environ.get("WEBUI_OF_MESOS", "")
CALLBACK = "angular.callbacks._1a"


class Requests(unittest.TestCase):
    def script(self, daemon: Daemon, path: str) -> Any:
        answer = get(daemon, f"{path}{'&' if '?' in path else '?'}jsonp={CALLBACK}")
        self.assertEqual((answer.status, answer.headers["Content-Type"]), (200, "text/javascript"), path)
        return json.loads(answer.body.decode().removeprefix(f"{CALLBACK}(").removesuffix(");"))

    def test_each_request_of_its_controllers_is_answered_as_a_script(self) -> None:
        cluster = BusyCluster(self)
        state = self.script(cluster.master, "/master/state")
        self.assertEqual(state["leader_info"]["port"], cluster.master.port)
        self.assertIn("master/tasks_running", self.script(cluster.master, "/metrics/snapshot"))
        self.assertIn("roles", self.script(cluster.master, "/master/roles"))
        self.script(cluster.master, "/master/maintenance/schedule")
        process, _, address = state["slaves"][0]["pid"].partition("@")
        self.assertEqual(address, f"127.0.0.1:{cluster.agent.port}")
        self.assertIn("slave/tasks_running", self.script(cluster.agent, "/metrics/snapshot"))
        self.assertTrue(self.script(cluster.agent, f"/{process}/monitor/statistics"))
        frameworks = self.script(cluster.agent, f"/{process}/state")["frameworks"]
        folder = next(one["directory"] for framework in frameworks for one in framework["executors"] if one["id"] == "web")
        self.assertIn(f"{folder}/stdout", [file["path"] for file in self.script(cluster.agent, f"/files/browse?path={folder}")])
        self.assertEqual(self.script(cluster.agent, f"/files/read?path={folder}/stdout&offset=0&length=2")["data"], "42")


@unittest.skipUnless(COPY, "needs the web interface of Mesos in the folder WEBUI_OF_MESOS (optional)")
class Copy(BrowserCase):
    single_host = False  # It asks the agents.

    def setUp(self) -> None:
        super().setUp()
        self.logs = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.cluster = BusyCluster(self, "--webui_dir", COPY, f"--log-dir={self.logs}",
                                   agent_flags=("--hostname", "127.0.0.1", f"--log-dir={self.logs}"))
        self.driver.get(f"http://127.0.0.1:{self.cluster.master.port}/")
        self.sees("home", "Cluster: busy", "web web eng RUNNING healthy", "done done eng FINISHED", "Running 1", "Total 4 0 1.0 GB 1.1 GB")

    def words(self) -> str:
        """What the reader sees, with single spaces."""
        return " ".join(self.script("return document.body.innerText").lower().split())

    def sees(self, name: str, *parts: str) -> None:
        self.until(lambda: [part for part in parts if part.lower() not in self.words()], [])
        self.screenshot(f"mesos-{name}")

    def follow(self, label: str) -> None:
        self.click_on(f"//a[normalize-space()='{label}']")

    def test_the_views_of_the_master(self) -> None:
        self.go("frameworks")
        self.sees("frameworks", "eng alice 2")
        self.go(f"frameworks/{self.cluster.framework_id}")
        self.sees("framework", "Principal: alice", "hosted hosted eng STAGING", "broken broken eng FAILED")
        self.go("roles")
        self.sees("roles", "db - - - - - - - 100 MB", "8 - - -")
        self.go("offers")
        self.sees("offers", "Outstanding Offers", "eng web", "127.0.0.1")
        self.cluster.operate("UPDATE_MAINTENANCE_SCHEDULE", schedule={"windows": [{
            "machine_ids": [{"hostname": "rack-7"}], "unavailability": {"start": {"nanoseconds": 1}, "duration": {"nanoseconds": 1}}}]})
        self.go("maintenance")
        self.sees("maintenance", "years ago rack-7")
        self.go("agents")
        self.sees("agents", "127.0.0.1 Active")

    def test_the_views_of_an_agent(self) -> None:
        agent = f"agents/{self.cluster.agent_id['value']}"
        self.go(agent)
        self.sees("agent", "Agent: 127.0.0.1", "Master: 127.0.0.1", "Running 1", "db 0 / 0 0 / 0 0 B / 0 B 0 B / 100 MB")
        self.go(f"{agent}/frameworks/{self.cluster.framework_id}")
        self.sees("agent-framework", "Roles: eng", "Completed Executors", "Sandbox")
        self.follow("web")
        self.sees("executor", "Executor Role: eng", "web web eng TASK_RUNNING healthy 0.5", "32 MB")
        self.until(lambda: bool(re.search(r"cpus [\d.]+ [\d.]+ gpus n/a 0 mem [\d.]+ [km]b \d+ mb", self.words())), True)

    def test_the_logs_of_the_daemons(self) -> None:
        self.expected_errors = ["/favicon.ico"]
        first = self.driver.current_window_handle
        for kind, view, title in (("master", "", "Leading Master Log"), ("agent", f"agents/{self.cluster.agent_id['value']}", "Agent Log")):
            (self.logs / f"meseta-{kind}.log").write_text(f"line of the {kind}\n")
            self.go(view)
            self.sees(kind, title)
            self.click_on("[ng-click^=streamLogs]")
            self.until(lambda: len(self.driver.window_handles), 2)
            self.driver.switch_to.window(next(window for window in self.driver.window_handles if window != first))
            try:
                self.shows("#data", f"line of the {kind}")
            finally:
                self.driver.close()
                self.driver.switch_to.window(first)

    def test_the_sandbox_and_a_growing_log(self) -> None:
        self.expected_errors = ["/favicon.ico"]  # The window of the log names no icon.
        self.click_on("a[href$='/tasks/web/browse']")
        self.sees("sandbox", "stdout Download", "stderr Download")
        link = urlsplit(self.script("return document.querySelector('a[href*=download][href$=stdout]').href"))
        self.assertEqual(get(self.cluster.agent, f"{link.path}?{link.query}").body, b"42\n")
        first = self.driver.current_window_handle
        self.follow("stdout")
        self.until(lambda: len(self.driver.window_handles), 2)
        self.driver.switch_to.window(next(window for window in self.driver.window_handles if window != first))
        try:
            self.shows("#data", "42")
            with Path(parse_qs(link.query)["path"][0]).open("a") as log:
                log.write("<b>more</b>\n")
            self.sees("log", "42 <b>more</b>")
        finally:
            self.driver.close()
            self.driver.switch_to.window(first)


if __name__ == "__main__":
    browser.main()
