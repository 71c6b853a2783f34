#!/usr/bin/env python3
"""What /metrics and /timeline say of services, and to whom."""

import datetime
import pathlib
import re
import shutil
import subprocess
import unittest

from cluster import RESOURCES, Daemon, started
from master_client import MasterClient, credentials
from service_case import QUICK_MASTER, ServiceCase, service


def metrics(client: MasterClient) -> dict[str, int]:
    found = re.findall(r'meseta_(\w+){namespace="shop",service="(\w+)"} (\d+)', client.send("GET", "/metrics").body.decode())
    return {f"{name} {metric}": int(value) for metric, name, value in found}


class ServiceMetrics(ServiceCase):
    def test_they_are_those_of_ps_and_hidden_from_other_teams(self) -> None:
        master = started(self, Daemon("master", *QUICK_MASTER, *credentials("alice", "bob")))
        self.masters = f"127.0.0.1:{master.port}"
        started(self, Daemon("agent", "--master", self.masters, *RESOURCES, "--recovery-timeout", "1s"))
        (self.folder / "alice").write_text('{"principal": "alice", "secret": "secret"}')
        (self.folder / "alice").chmod(0o600)
        self.variables |= {"MESETA_NAMESPACE": "shop", "MESETA_CREDENTIAL": str(self.folder / "alice")}
        alice = MasterClient(master, "alice")
        self.up(jobs=[{"name": "once", "command": "true"}])
        self.start("up", self.file(service(instances=3, resources="cpus:3;mem:32")))
        self.until(lambda: metrics(alice).get("web service_instances_healthy"))
        ended = datetime.datetime.fromisoformat(self.ps("once")["runs"][0]["ended"]).timestamp()
        self.assertEqual({key: value for key, value in metrics(alice).items() if not re.search("_used|_requested|_ratio", key)}, {
            **{f"{name} service_{what}_total": 0 for name in ("web", "once") for what in ("restarts", "memory_kills")},
            "web service_update_paused": 0, "once job_waiting": 0,
            "web service_instances_wanted": 3, "web service_instances_healthy": 1, "web service_instances_waiting": 2,
            "web service_failed": 0, "once service_instances_waiting": 0, "once service_failed": 0,
            "once job_success_timestamp_seconds": int(ended), "once job_missed_timestamp_seconds": 0})
        manual = pathlib.Path("docs/reference/metrics.md").read_text(encoding="utf-8")
        self.assertEqual([key for key in metrics(alice) if f"`{key.split()[1]}`" not in manual], [])
        if shutil.which("promtool"):
            subprocess.run(["promtool", "check", "metrics"], input=alice.send("GET", "/metrics").body, check=True)
        for client in (alice, MasterClient(master, "bob"), MasterClient(master, "alice", "wrong"), MasterClient(master)):
            present = {"cpus_percent": 75, "running": 1, "waiting": 2 if client is alice else 0}
            self.assertEqual(bool(metrics(client)), client is alice)
            self.until(lambda: client.page("/timeline")["samples"][-1].items() >= present.items())
        self.assertEqual(alice.page("/timeline?since=99999999999"), {"samples": []})
        self.assertEqual(alice.send("GET", "/timeline?since=noon").status, 400)


if __name__ == "__main__":
    unittest.main()
