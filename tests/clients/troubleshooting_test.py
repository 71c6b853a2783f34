#!/usr/bin/env python3
"""Runs the page on troubleshooting on a cluster that has its faults, and asks for causes after a restart."""

import json
import signal
import unittest

from manual_page import check_page
from namespace_case import NamespaceCase
from rights import needs_containers
from service_case import service

WEB = "echo GET /orders took 4100 ms; while :; do :; done"
JOBS = [{"name": "fetch", "schedule": "30 2 1 1 *", "retries": 0, "command": "echo no answer from the supplier >&2; exit 3"},
        {"name": "report", "depends_on": ["fetch"], "command": "true"}]


class Troubleshooting(NamespaceCase):
    @needs_containers
    def test_the_page_leads_to_the_causes(self) -> None:
        master, = self.start_masters()
        self.agent("--isolation", "cgroups/cpu,cgroups/mem", "--cgroups-enable-cfs", "--cgroups-root", "meseta-troubleshooting")
        shop = self.folder / "shop.json"
        for cpus in (0.1, 0.02):
            services = [service("web", WEB, resources=f"cpus:{cpus};mem:32"), service("db", resources="cpus:0.5;mem:32")]
            shop.write_text(json.dumps({"services": services, "jobs": JOBS}))
            self.meseta("up", str(shop))
        self.meseta("restart", "fetch", status=None)
        self.until(lambda: "has failed" in self.ps("report")["detail"])
        before = {name: (self.ps(name)["ends"], self.ps(name)["events"]) for name in ("web", "fetch")}
        self.assertTrue(all(before["fetch"]))
        master.stop(signal.SIGKILL)
        master.start()
        self.until(lambda: all("cpus" in json.loads(self.meseta("ps", name, "--json"))["use"][0] for name in ("web", "db")))
        self.assertEqual({name: (self.ps(name)["ends"], self.ps(name)["events"]) for name in before}, before)
        self.start("up", self.file(service("mail", "echo SMTP_HOST is not set >&2; exit 1", backoff="1h"),
                                   service("search", resources="cpus:1;mem:2048")))
        check_page(self, "docs/operators/troubleshooting.md", self.folder, 10, str, prefix=["env", f"MESETA_MASTER={self.masters}"])


if __name__ == "__main__":
    unittest.main()
