#!/usr/bin/env python3
"""Services of a released scheduler go on under this one. MESETA_RELEASED is as in identity_test.py."""

import unittest
import unittest.mock

from cluster import Cluster, started
from service_case import QUICK_MASTER, ServiceCase, service


class Upgrade(ServiceCase):
    def test_state_of_format_1(self) -> None:
        older = unittest.mock.patch("service_case.MESETA", self.released())
        cluster = started(self, Cluster(*QUICK_MASTER))
        self.masters = f"127.0.0.1:{cluster.port}"
        (self.folder / "in").write_text("{{#web}}{{task}} {{/web}}")
        web, listings = service(resources="cpus:0.2"), [{"template": "in", "file": file} for file in "ab"]
        with older:
            first = self.scheduler()
            self.up(service(), jobs=[{"name": "backup", "command": "true", "schedule": "@yearly"}])
            self.up(web, listings=listings)
        self.assertIn("the scheduler is an older program", self.meseta("restart", "web"))
        self.assertIn("is too old for `priority` of 'web'", self.meseta("up", self.file(service(priority=1)), status=2))
        self.assertIn("is too old for `meseta promote`", self.meseta("promote", "web", status=2))
        first.terminate()
        first.wait()

        def memory() -> list[float]:
            return [task["resources"]["mem"] for task in cluster.page("/tasks")["tasks"] if task["state"] == "TASK_RUNNING"]

        self.scheduler()
        with older:
            self.meseta("scale", "web=2")
        self.assertEqual((self.folder / "b").read_text(), "web.3 web.4 ")
        self.assertEqual(self.ps("backup")["state"], "scheduled")
        self.until(lambda: memory() == [0, 0])
        self.assertIn("rolls back to version 1", self.meseta("rollback", "web"))
        self.assertIn("/b: is no longer written", self.up(web, listings=listings[:1]))
        self.until(lambda: memory() == [128])


if __name__ == "__main__":
    unittest.main()
