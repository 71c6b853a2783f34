"""`meseta handover`: the services of a state folder become a namespace."""

import base64
import json
import shutil
import signal
import subprocess
import unittest

from cluster import MESETA
from hosted_case import database
from releases import Has, Release, for_each_release
from service_case import service
from services_api import ApiCase


class Handover(ApiCase):
    def running(self) -> list[tuple[str, str, str]]:
        return sorted((task["framework_id"], task["id"], task["state"]) for task in self.cluster.page("/tasks")["tasks"])

    def run_program(self, program: str, *arguments: str) -> "subprocess.Popen[bytes]":
        with open(self.folder / "log", "ab") as log:
            process = subprocess.Popen([program, *arguments], stdout=log, stderr=log, env=self.environment())
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def hand_over_from(self, program: str, has_namespaces: bool = True) -> None:
        self.begin()
        schedulers = [self.run_program(program, "up", "--standby") for _ in range(2)]
        self.until(lambda: self.log().count(" scheduler_") >= 2)
        (self.folder / "key").write_text("hush-hush\n")
        (self.folder / "list.in").write_text("{{#web}}{{task}}{{/web}}")
        (self.folder / "serve").write_text("#!/bin/sh\nexec sleep 600\n")
        file = self.file(service(command="./serve", instances=2, ports=[0], secrets={"A": "key"}, health={"command": "true"}),
                         jobs=[{"name": "once", "command": "true"}, {"name": "rare", "command": "true", "schedule": "0 0 29 2 *"}],
                         listings=[{"file": "list", "template": "list.in", "reload": "true"}])
        self.assertEqual(self.run_program(program, "up", file).wait(200), 0, self.log())
        before = self.running()
        self.assertIn("meseta listings", self.meseta("handover", "--namespace", "shop", "--wait", "200s"))
        for scheduler in schedulers:
            scheduler.wait(100)
        self.assertIn("already", self.meseta("handover"))
        self.assertNotIn("starts", self.meseta("up", file))
        self.assertEqual(self.settled()["version"], 1)
        self.run_program(program, "up", "--standby").wait(100)  # As a unit of systemd would.
        self.assertEqual(self.run_program(program, "up", file).wait(100), 0 if has_namespaces else 2)
        self.assertEqual(self.running(), before)
        self.assertEqual([one["name"] for one in self.cluster.page("/frameworks")["frameworks"]], ["shop"])
        self.assertFalse([path for path in (self.folder / "state").rglob("*") if path.is_file() and b"hush" in path.read_bytes()])
        self.restart_master()
        self.meseta("scale", "web=3")
        self.assertEqual(self.settled()["healthy"], 3)

    def test_no_instance_is_restarted(self) -> None:
        self.hand_over_from(MESETA)

    @for_each_release(having=Has.SERVICES)
    def test_no_instance_of_a_released_scheduler_is_restarted(self, release: Release) -> None:
        self.hand_over_from(release.program, release.has(Has.NAMESPACES))

    def test_data_are_kept_under_another_name(self) -> None:
        self.begin()
        self.scheduler()
        db = {**database(), "role": "rows"}
        self.up(db)
        before = self.running()
        self.assertEqual(self.output("db"), ["1"])
        self.meseta("handover", "--namespace", "shop", "--wait", "200s")
        self.assertIn("db: unchanged", self.up(db))
        self.assertEqual(self.running(), before)
        self.restart_master()
        self.meseta("restart", "db")
        self.assertEqual(self.cluster.first_line(self.tasks("db")[0]), "2")
        self.assertEqual([(one["namespace"], one["unknown_volumes"]) for one in self.call("")["namespaces"]], [("shop", [])])
        self.meseta("down", "db")
        self.call("/shop/delete-data", {"services": ["db"]})
        self.until(lambda: not self.cluster.page("/state")["slaves"][0]["reserved_resources"])

    def test_an_interrupted_one_is_undone_or_continued(self) -> None:
        self.begin()
        state = self.folder / "state"
        for undo in (True, False):
            scheduler = self.scheduler()
            self.up(service())
            scheduler.send_signal(signal.SIGSTOP)  # The handover waits for its end.
            handover = self.start("handover", "--wait", "1h")
            self.until((state / "state.handover").exists)
            for process in (handover, scheduler):
                process.kill()
                process.wait()
            self.assertIn("unfinished", self.meseta("ps", status=2))
            if undo:
                self.meseta("handover", "--undo")
        shutil.copytree(state, self.folder / "copy")  # As if the master's answer were lost.
        self.meseta("handover")
        self.meseta("scale", "web=2")
        self.variables["MESETA_STATE_DIR"] = str(self.folder / "copy")
        self.assertIn("has already taken over the services", self.meseta("handover", "--undo", status=2))
        self.assertIn("'services'", self.meseta("handover", "--namespace", "another"))
        self.assertEqual(self.tasks(), ["web.1", "web.2"])

    def test_a_scheduler_that_wakes_later_changes_nothing(self) -> None:
        self.begin()
        scheduler = self.scheduler("--leader-timeout", "20s")
        self.up(service())
        scheduler.send_signal(signal.SIGSTOP)
        self.assertIn("has not exited", self.meseta("handover", "--wait", "0s"))
        scheduler.send_signal(signal.SIGCONT)
        self.meseta("scale", "web=2")
        self.assertEqual(self.tasks(), ["web.1", "web.2"])

    def test_a_refusal_leaves_the_scheduler_alone(self) -> None:
        self.begin(*self.credentials("alice", "bob"))
        alice, bob = (("--credential", str(self.folder / name)) for name in ("alice", "bob"))
        self.scheduler(*alice)
        self.meseta("up", self.file(service()), *alice)
        self.principal = "alice"
        self.call("/taken/up", self.stack(service(instances=0)))
        self.assertIn("--credential", self.meseta("handover", status=2))
        self.assertIn("a different principal", self.meseta("handover", *bob, status=2))
        self.assertIn("exists", self.meseta("handover", "--namespace", "taken", *alice, status=2))
        self.meseta("scale", "web=2")
        self.meseta("handover", *alice)
        self.assertEqual(self.call("/services")["principal"], "alice")

    def test_a_damaged_state_is_refused(self) -> None:
        self.begin()
        self.scheduler()
        self.up(service())
        both = service("aa", templates=["conf"]), service("bb", depends_on=["aa"])
        trial = self.call("/shop/up", self.stack(*both, files={"conf": "text"}, dry_run=True))
        long = b"\x80\x80\x04" + b"x" * 2**16  # With its length.
        good = base64.b64decode(trial["after"])
        body = {"framework_id": json.loads(self.meseta("ps", "--json"))["framework_id"], "framework_name": "services",
                "encoding": trial["encoding"], "state": trial["after"], "dry_run": True}
        self.call("/shop/handover", body)
        self.refused(400, "does not know the framework", "/shop/handover", {**body, "framework_id": "other"})
        for words, state in (("damaged", good[:-1]), ("length", b"\xff\xff\x7f" + good), ("order", good.replace(b"aa", b"cc")),
                             ("name", good.replace(b"aa", b"..")), ("resources", good.replace(b"cpus:", b"cpus(")),
                             ("template", good.replace(b"conf\0", b"conf" + long, 1)),
                             ("cycle", b"bb".join(good.rsplit(b"aa", 1)))):
            self.refused(400, words, "/shop/handover", {**body, "state": base64.b64encode(state).decode()})


if __name__ == "__main__":
    unittest.main()
