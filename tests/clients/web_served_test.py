#!/usr/bin/env python3
"""The web page shows a simulated cluster, and follows it to a new leader."""

from browser import BrowserCase, main
from cluster import started
from master_client import with_task
from served import SMALL, Served


class Simulated(BrowserCase):
    def test_all_views_work(self) -> None:
        self.expected_errors = ["404", "503", "net::ERR_"]
        served = started(self, Served(SMALL, "--speed", "10"))
        framework = with_task(self, served).info["id"]["value"]
        self.open(served)
        agent = served.page("/slaves")["slaves"][0]["id"]
        for view in ("services", "roles", "waiting", "maintenance", "tasks", f"frameworks/{framework}", f"agents/{agent}"):
            self.go(view)
        self.go(f"tasks/{framework}/web")
        self.shows("main", "The cluster is simulated")
        self.go("frameworks")
        served.new_leader()
        with_task(self, served, name="later")
        self.shows("main", "later")


if __name__ == "__main__":
    main()
