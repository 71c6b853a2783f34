#!/usr/bin/env python3
"""What services use, as `ps`, `top`, the HTTP API and /metrics show it."""

import json
import re
import signal
import sys
import unittest
from pathlib import Path

from busy_cluster import get
from cluster import RESOURCES, Daemon, started
from master_client import MasterClient, credentials
from namespace_case import NamespaceCase
from rights import needs_containers
from service_case import QUICK_MASTER, Json, ServiceCase, service

MB = 2**20
SPIN = "while :; do :; done"
DATA = {"path": "data", "size": "8MB"}
FILL = 'head -c 4M /dev/urandom > "$DATA_DIR/file"; '
ROUTE = "/services/-/use"


def holding(megabytes: int, kind: str = "MAP_PRIVATE") -> str:
    return (f"exec {sys.executable} -S -c 'import mmap, time; held = mmap.mmap(-1, {megabytes} << 20, mmap.{kind}); "
            "held[::4096] = bytes(len(held) // 4096); time.sleep(600)'")


def use_of(case: ServiceCase, name: str) -> Json:
    return json.loads(case.meseta("ps", name, "--json"))["use"][0]


class InNamespace(NamespaceCase):
    @needs_containers
    def test_with_cgroups(self) -> None:
        master, = self.start_masters()
        self.agent("--isolation", "cgroups/cpu,cgroups/mem,disk/du", "--cgroups-enable-cfs", "--cgroups-root", "meseta-use")
        self.up(service("spin", SPIN, resources="cpus:0.02;mem:32"), service("db", FILL + "exec sleep 600", data=DATA),
                service(sidecars=[{"name": "cache", "command": holding(40, "MAP_SHARED"), "resources": "cpus:0.5;mem:64"}]))
        self.start("up", self.file(service("hog", holding(100), resources="cpus:0.5;mem:48", backoff="1h")))
        self.until(lambda: use_of(self, "spin").get("throttled", 0) > 0.5)
        spin, = use_of(self, "spin")["instances"]
        self.assertEqual((spin["cpus_request"], spin["cpus_limit"], spin["memory_limit_bytes"]), (0.02, 0.02, 32 * MB))
        # The kernel counts pages in batches, so a small shell can have none yet.
        self.assertRegex(self.meseta("ps", "spin"), r"\nUSE OF +CPUS .*\nspin.\d+ +0[.\d]* +0.02 +0.02 +\d+% +[\d.]+[KM]?B +32MB +32MB\n")
        self.until(lambda: 40 * MB < use_of(self, "web").get("memory_bytes", 0) < 64 * MB)
        web = use_of(self, "web")
        self.assertEqual((web["measured"], web["cpus_request"], web["memory_request_bytes"]), (1, 0.6, 96 * MB))
        self.assertEqual(sorted(one["companion"] for one in web["peaks"]), ["", "cache"])
        self.until(lambda: re.search(r" 4MB/8MB 5\d%\n", self.meseta("ps", "db")))
        self.until(lambda: self.meseta("top", "--services").splitlines()[1].split()[:3] == ["shop", "spin", "1"])

        self.until(lambda: self.ps("hog")["memory_kills"])
        self.assertRegex(self.meseta("ps", "--advise"), r"\nhog +mem +48MB +80MB +-32MB +\d+[sm] +killed for memory, \d times?\n")
        self.assertIn("\nThese changes need 32MB more memory.\n", self.meseta("ps", "hog", "--advise"))
        advice, = json.loads(self.meseta("ps", "hog", "--advise", "--json"))["advice"]
        self.assertEqual((advice["key"], advice["now"], advice["advised"], advice["frees"]), ("mem", 48, 80, -32))
        self.assertRegex(self.meseta("ps", "db", "--advise"), "^No advice.\n.* 1 service for less than an hour")

        page = get(master, "/metrics").body.decode()
        found = {(name, metric): float(value)
                 for metric, name, value in re.findall(r'meseta_(\w+){namespace="shop",service="(\w+)"} (.*)', page)}
        self.assertEqual(found["web", "service_memory_requested_bytes"], 96 * MB)
        self.assertAlmostEqual(found["db", "service_volume_fill_ratio"], 0.5, delta=0.05)
        self.assertGreaterEqual(found["hog", "service_restarts_total"], found["hog", "service_memory_kills_total"])
        self.assertGreater(found["hog", "service_memory_kills_total"], 0)
        manual = Path("docs/reference/metrics.md").read_text(encoding="utf-8")
        self.assertEqual([metric for _, metric in found if f"`{metric}`" not in manual], [])

    @needs_containers
    def test_a_sidecar_that_is_killed_for_memory(self) -> None:
        master, = self.start_masters()
        self.agent("--isolation", "cgroups/mem", "--cgroups-root", "meseta-use")
        leak = {"name": "leak", "command": holding(100), "resources": "cpus:0.5;mem:48"}
        self.up(service(sidecars=[leak | {"restart": True}]))
        self.start("up", self.file(service("once", sidecars=[leak], backoff="1h")))
        self.until(lambda: re.search(r"\nweb.1 has had \d sidecar restarts?, \d after an out-of-memory kill", self.meseta("ps", "web")))
        self.assertIn("(killed for memory)", self.meseta("logs", "web.leak", "--stderr"))
        self.until(lambda: re.search(r"\nweb.leak +mem +48MB +80MB .* killed for memory", self.meseta("ps", "--advise")))
        self.assertRegex(get(master, "/metrics").body.decode(), r'sidecar_restarts{namespace="shop",service="web"} [1-9]')
        self.until(lambda: re.search(r"\nonce +\w+ +1 +0/1 .*killed for memory at 48 MB, in leak\n", self.meseta("ps", "once"), re.DOTALL))

    def test_use_changes_no_revision_and_ends_with_its_instance(self) -> None:
        master = self.local()
        self.up(service(instances=2))
        self.until(lambda: self.ps()["settled"])
        revision = master.page("/services/shop")["revision"]
        self.until(lambda: ["cpus" in one for one in use_of(self, "web")["instances"]] == [True, True])
        self.assertEqual(master.page("/services/shop")["revision"], revision)
        point = master.page(ROUTE + "?namespace=shop&service=web&history=true")["services"][0]["history"][-1]
        self.assertGreater(point["memory_bytes"], 0)
        self.meseta("scale", "web=0")
        self.until(lambda: use_of(self, "web")["measured"] == 0)
        self.assertNotIn("memory_bytes", use_of(self, "web"))
        self.assertRegex(self.meseta("top", "--services"), r"\nshop +web +0( +-){8}\n")

    def test_a_new_leader_knows_only_the_present(self) -> None:
        master, = self.start_masters()
        agent = self.agent()
        self.up(service())
        self.until(lambda: "cpus" in use_of(self, "web"))  # From now on only the regular reports come.
        agent.process.send_signal(signal.SIGSTOP)
        self.addCleanup(agent.process.send_signal, signal.SIGCONT)
        master.stop(signal.SIGKILL)
        master.start()
        self.assertRegex(self.meseta("ps", "web"), r"\nweb.1( +-){7}\n")
        self.assertEqual(use_of(self, "web")["peaks"], [])
        agent.process.send_signal(signal.SIGCONT)
        self.until(lambda: use_of(self, "web")["measured"])

    def test_who_may_read_it_and_what_is_refused(self) -> None:
        master, = self.start_masters(1, *credentials("alice", "bob"))
        self.agent()
        self.variables["MESETA_CREDENTIAL"] = '{"principal": "alice", "secret": "secret"}'
        self.up(service())
        alice = MasterClient(master, "alice")
        one, = alice.page(ROUTE)["services"]
        for other in (MasterClient(master, "bob"), MasterClient(master)):
            for query in ("", "?framework_id=" + one["framework_id"]):
                self.assertEqual(other.page(ROUTE + query), {"services": []})
            self.assertEqual(other.send("GET", ROUTE + "?namespace=shop").status, 404)
        self.assertEqual(MasterClient(master, "alice", "wrong").send("GET", ROUTE).status, 401)
        for query in ("servce=web", "instances=some", "history=true", "history=true&service=web"):
            self.assertEqual(alice.send("GET", f"{ROUTE}?{query}").status, 400, query)


class InFolder(ServiceCase):
    def test_without_cgroups_and_without_a_master(self) -> None:
        acls = {"view_tasks": [{"principals": {"values": ["bob"]}, "users": {"type": "NONE"}}]}
        master = started(self, Daemon("master", *QUICK_MASTER, *credentials("bob"), "--acls", json.dumps(acls)))
        self.masters = f"127.0.0.1:{master.port}"
        started(self, Daemon("agent", "--master", self.masters, *RESOURCES, "--recovery-timeout", "1s"))
        self.scheduler()
        self.up(service("db", FILL + holding(40), data=DATA, role="db"))
        self.until(lambda: re.search(r"\ndb.1 +[\d.]+ +0.1 +none +- +[45][\d.]+MB +32MB +none +4MB/8MB 5\d%\n", self.meseta("ps", "db")))
        self.assertRegex(self.meseta("ps", "--advise"), r"\ndb +mem +32MB +\d+MB +-\d+MB +\d+[sm] +used up to [45]\dMB\n")
        self.assertRegex(self.meseta("top", "--services"), r"\n\(services\) +db +1 ")
        self.assertEqual(MasterClient(master, "bob").page(ROUTE), {"services": []})
        master.stop()
        self.addCleanup(master.start)
        self.assertRegex(self.meseta("ps", "db"), r"\ndb.1( +-){8}\nNot known: no answer from the master")
        self.assertIn("no answer from the master", self.meseta("ps", "--advise", status=2))


if __name__ == "__main__":
    unittest.main()
