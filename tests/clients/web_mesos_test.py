#!/usr/bin/env python3
"""The web interface of Apache Mesos with --webui-dir.

It is not part of Meseta. MESOS_WEBUI_DIR names a copy, such as src/webui of Mesos 1.11. Without one, only its requests are tested.
"""

import json
import os
import unittest
from typing import Any

import browser
from browser import BrowserCase
from busy_cluster import BusyCluster, get
from cluster import Daemon

COPY = os.environ.get("MESOS_WEBUI_DIR", "")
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


@unittest.skipUnless(COPY, "needs the web interface of Mesos in the folder MESOS_WEBUI_DIR")
class Copy(BrowserCase):
    single_host = False  # It asks the agents.

    def test_its_pages_show_the_cluster(self) -> None:
        cluster = BusyCluster(self, "--webui_dir", COPY)
        self.driver.get(f"http://127.0.0.1:{cluster.master.port}/")
        for view, text in (("", "hosted"), ("frameworks", "alice"), ("roles", "eng"), ("agents", cluster.agent_id["value"][-2:])):
            self.go(view)
            self.shows("[ng-view]", text)
            self.screenshot(f"mesos-{view or 'home'}")


if __name__ == "__main__":
    browser.main()
