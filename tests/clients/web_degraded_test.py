#!/usr/bin/env python3
"""The web page shows an agent whose disk is full. Needs root."""

import browser
from cluster import RESOURCES, Daemon, started
from disk import Disk, alone


def setUpModule() -> None:
    alone()


class Degraded(browser.BrowserCase):
    def test_the_page_says_why_an_agent_is_degraded_until_it_has_room(self) -> None:
        disk = Disk()
        self.addCleanup(disk.close)
        cluster = started(self, Daemon("local", *RESOURCES, "--log-level=off", disk=disk.folder))
        self.open(cluster, "agents")
        self.until(lambda: self.rows("All agents", "State"), [["active"]])
        disk.fill()
        why = f"its disk has no space left at {disk.folder}; no sandbox or volume uses much of the disk"
        self.until(lambda: self.rows("All agents", "State"), [[f"degraded {why}"]])
        self.screenshot("degraded")
        self.go("agents/" + cluster.page("/slaves")["slaves"][0]["id"])
        self.shows("main", f"This agent is degraded: {why}.")
        disk.make_room()
        self.until(lambda: "degraded" in self.text("main"), False)


if __name__ == "__main__":
    browser.main()
