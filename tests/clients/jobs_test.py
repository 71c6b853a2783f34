#!/usr/bin/env python3
"""Jobs with instances, time zones and a graph, on a real cluster and in the simulator."""

import datetime
import json
import os
import subprocess
import unittest
import zoneinfo
from typing import Any

from cluster import RESOURCES, Daemon, started
from releases import Has, Release, for_each_release
from service_case import QUICK_MASTER, Json, ServiceCase

NEVER = "0 0 29 2 */7"  # A leap day that is a Sunday.


class Jobs(ServiceCase):
    def cluster(self, *hostnames: str) -> None:
        master = started(self, Daemon("master", *QUICK_MASTER, "--services-drain-timeout", "1s"))
        self.masters = f"127.0.0.1:{master.port}"
        for hostname in hostnames:
            started(self, Daemon("agent", "--master", self.masters, "--hostname", hostname, *RESOURCES, "--recovery-timeout", "1s"))
        self.variables["MESETA_NAMESPACE"] = "films"

    def job(self, name: str, command: str = "true", **more: Any) -> Json:
        return {"name": name, "command": f"cd {self.folder}; echo {name}$INDEX >> ran; {command}", "resources": "cpus:0.1;mem:32",
                "backoff": "100ms", **more}

    def ran(self) -> list[str]:
        return (self.folder / "ran").read_text().split() if (self.folder / "ran").exists() else []

    def test_each_index_finishes_once_with_its_own_retries(self) -> None:
        self.cluster("a")
        fails_once = "mkdir tried$INDEX && exit 1; until [ $INDEX = 0 -o -e go ]; do sleep 0.1; done"
        up = self.start("up", self.file(jobs=[self.job("r", fails_once, instances=4, at_once=2, retries=1),
                                              self.job("j", depends_on=["r"])]))
        self.until(lambda: len(self.ran()) >= 6)
        self.assertIn("1 of 4 finished", self.ps("r")["detail"])
        self.assertEqual(sorted(one["index"] for one in self.ps("r")["instances"]), [1, 2])
        (self.folder / "go").touch()
        self.assertEqual(up.wait(120), 0, self.log())
        self.assertEqual((sorted(self.ran()[:-1]), self.ran()[-1]), (sorted(["r0", "r1", "r2", "r3"] * 2), "j0"))
        self.assertEqual([(run["finished"], run["failure"]) for run in self.ps("r")["runs"]], [(4, "")])

    def test_a_diamond_runs_once_and_a_failure_blocks_it(self) -> None:
        self.cluster("a")
        self.up(jobs=[self.job("a", schedule=NEVER), self.job("b", "! mkdir tried", depends_on=["a"]), self.job("c", depends_on=["a"]),
                      self.job("d", depends_on=["b", "c"])])
        self.assertEqual(self.ran(), [])
        self.meseta("restart", "a")
        self.until(lambda: self.ps("d")["detail"] == "depends on b, which has failed")
        for name, counts in (("b", [1, 2, 1, 1]), ("a", [2, 3, 2, 2])):
            self.meseta("restart", name)
            self.until(lambda: self.ps("d")["state"] == "scheduled")
            self.assertEqual([self.ran().count(f"{one}0") for one in "abcd"], counts)

    def test_a_drain_costs_no_retry(self) -> None:
        self.cluster("a", "b")
        up = self.start("up", self.file(jobs=[self.job("r", "if mkdir tried; then exec sleep 600; fi")]))
        self.until((self.folder / "tried").exists)
        self.meseta("drain", self.ps("r")["instances"][0]["hostname"])
        self.assertEqual((up.wait(120), self.ran()), (0, ["r0", "r0"]), self.log())

    @for_each_release(having=Has.SERVICES)
    def test_a_run_of_a_released_scheduler_goes_on(self, release: Release) -> None:
        self.cluster("a")
        del self.variables["MESETA_NAMESPACE"]
        file = self.file(jobs=[self.job("r", "until [ -e go ]; do sleep 0.1; done"), self.job("j", depends_on=["r"])])
        with subprocess.Popen([release.program, "up", file], env=self.environment(), stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as old:
            try:
                self.until(self.ran)
            finally:
                old.kill()
        self.scheduler()
        (self.folder / "go").touch()
        self.until(lambda: self.ps("j")["state"] == "finished")
        self.assertEqual((self.ran(), len(self.ps("r")["runs"])), (["r0" if release.has(Has.JOB_INDEXES) else "r", "j0"], 1))

    @unittest.skipUnless(os.path.exists("/usr/share/zoneinfo/UTC"), "needs tzdata")
    def test_times_are_those_of_zoneinfo(self) -> None:
        self.cluster()
        zones = ("UTC", "Europe/Madrid", "Europe/Dublin", "America/New_York", "Australia/Lord_Howe", "Asia/Kathmandu")
        cases = [(zone, month) for zone in zones for month in (1, 7)]
        self.up(jobs=[self.job(f"j{at:02}", schedule=f"30 2 15 {month} *", time_zone=zone) for at, (zone, month) in enumerate(cases)])
        # A schedule begins with the next step of the scheduler, which can come after `up` has returned.
        self.until(lambda: self.meseta("ps", "--json").count('"next_run":') == len(cases))
        for (zone, month), job in zip(cases, json.loads(self.meseta("ps", "--json"))["services"], strict=True):
            local = datetime.datetime.fromisoformat(job["next_run"]).astimezone(zoneinfo.ZoneInfo(zone))
            self.assertEqual(local.timetuple()[1:5], (month, 15, 2, 30), zone)
        for zone in ("Europe/Atlantis", "Europe", "Europe/../UTC", "localtime"):
            self.assertIn("such as Europe/Madrid", self.up(jobs=[self.job("j", schedule=NEVER, time_zone=zone)], status=2))

    def test_a_schedule_waits_for_slow_jobs_that_follow_it(self) -> None:
        """Rounds of over 150 s begin at 60 s, so five are complete after 16 minutes, and the sixth has three of its six tasks done."""
        file = self.file(duration="16m", faults=[], cluster=[{"name": "node", "count": 2, "resources": "cpus:4;mem:4096"}], jobs=[
            self.job("a", schedule="* * * * *"), self.job("b", depends_on=["a"], instances=4, at_once=2, simulate={"after": "75s"}),
            self.job("c", depends_on=["a", "b"])], goals=["violations == 0", "tasks.finished == 33"])
        self.meseta("run", file)


if __name__ == "__main__":
    unittest.main()
