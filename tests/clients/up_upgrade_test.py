#!/usr/bin/env python3
"""Services of a released scheduler go on under this one."""

import base64
import unittest
import unittest.mock

from cluster import Cluster, started
from releases import Has, Release, for_each_release
from service_case import QUICK_MASTER, ServiceCase, service

# No release writes format 2. This is `web` without instances, whose versions print `one` and `two`.
FORMAT_2 = """
bWVzZXRhIHNlcnZpY2VzIDIKMTc4NTI1MDA0MwoIc2VydmljZXMPMTI3LjAuMC4xOjI2MzU3FTIxYmM5YWY2NmIzMWJlYjQtMDAwMAEBKgI4MTc5ODQyMjE5NjQ1NzEw
MDkwMi03MDkzZmU0Ni0yZmFhLWM0ZDItYzdlMS02ZWZkNjkzYWE0NmMAG3dlYjogc3RhcnRzIHdpdGggdmVyc2lvbiAxCjgxNzk4NDIyMTk2NjU1MzU2ODExLWQ4MjM4
YjMzLTFjY2YtODAyMy0wYjYzLThkYzdhY2MwYTVjYQAad2ViOiB1cGRhdGVzIHRvIHZlcnNpb24gMgoBA3dlYgAAAAEAAwCAwtcvAIDgpZa7EYDC1y+AsJ3C3wEAAAIA
GGVjaG8gdHdvOyBleGVjIHNsZWVwIDYwMA9jcHVzOjAuMTttZW06MzIBKgAAAAAAAAAAAAAAAAAAAAAAAIDIr6AlAACAlOvcAwAAAAABAgAYZWNobyB0d287IGV4ZWMg
c2xlZXAgNjAwD2NwdXM6MC4xO21lbTozMgEqAAAAAAAAAAAAAAAAAAAAAAAAgMivoCUAAICU69wDAAAAAAEBABhlY2hvIG9uZTsgZXhlYyBzbGVlcCA2MDAPY3B1czow
LjE7bWVtOjMyASoAAAAAAAAAAAAAAAAAAAAAAACAyK+gJQAAgJTr3AMAAAAAAgIAAAAA//////////9/AAAAAA==
"""


def state_of_format_2(master: str) -> bytes:
    line, _, body = base64.b64decode(FORMAT_2).split(b"\n", 2)
    body = body.replace(b"\x0f127.0.0.1:26357", bytes([len(master)]) + master.encode())
    crc32c = 0xFFFFFFFF
    for byte in body:
        crc32c ^= byte
        for _bit in range(8):
            crc32c = crc32c >> 1 ^ 0x82F63B78 * (crc32c & 1)
    return b"%s\n%d\n%s" % (line, crc32c ^ 0xFFFFFFFF, body)


class Upgrade(ServiceCase):
    def test_state_of_format_2(self) -> None:
        self.masters = f"127.0.0.1:{started(self, Cluster(*QUICK_MASTER)).port}"
        (self.folder / "state").mkdir(mode=0o700)
        (self.folder / "state/state").write_bytes(state_of_format_2(self.masters))
        self.scheduler()
        self.assertIn("rolls back to version 1", self.meseta("rollback", "web"))
        self.meseta("scale", "web=1")
        self.assertEqual(self.output(), ["one"])

    @for_each_release(having=Has.SERVICES, lacking=Has.NAMESPACES)
    def test_state_of_format_1(self, release: Release) -> None:
        older = unittest.mock.patch("service_case.MESETA", release.program)
        cluster = started(self, Cluster(*QUICK_MASTER))
        self.masters = f"127.0.0.1:{cluster.port}"
        (self.folder / "in").write_text("{{#web}}{{task}} {{/web}}")
        web, listings = service(resources="cpus:0.2"), [{"template": "in", "file": file} for file in "ab"]
        with older:
            first = self.scheduler()
            self.up(service(), jobs=[{"name": "backup", "command": "true", "schedule": "@yearly"}])
            self.up(web, listings=listings)
        self.assertIn("the scheduler runs an older release", self.meseta("restart", "web"))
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
        self.until(lambda: memory() == [128, 128])


if __name__ == "__main__":
    unittest.main()
