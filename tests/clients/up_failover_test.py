#!/usr/bin/env python3
"""Tests the scheduler of services when it ends, hangs or is refused, and with credentials and TLS."""

import json
import os
import shutil
import signal
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Cluster, closed_port, started
from service_case import QUICK_MASTER, ServiceCase, service


class Schedulers(ServiceCase):
    def local(self, *flags: str) -> None:
        self.cluster = started(self, Cluster(*QUICK_MASTER, *flags))
        self.masters = f"127.0.0.1:{self.cluster.port}"

    def foreground(self, *arguments: str) -> "subprocess.Popen[bytes]":
        """A scheduler that ends with its services, as soon as they are ready."""
        before = self.log().count("web: ready")
        process = self.start("up", *arguments)
        self.addCleanup(lambda: process.poll() is None and self.meseta("down"))
        self.until(lambda: self.log().count("web: ready") > before)
        return process

    def test_instances_outlive_their_scheduler_and_down_leaves_nothing(self) -> None:
        self.local()
        first = self.foreground(self.file(service(instances=2)))
        first.send_signal(signal.SIGINT)
        self.assertEqual(first.wait(60), 0)
        self.assertIn("no scheduler is running", self.meseta("ps"))
        self.assertIn("no scheduler is running", self.meseta("scale", "web=1", status=2))
        self.meseta("kill", "web.1")
        second = self.foreground()
        self.until(lambda: self.tasks() == ["web.2", "web.3"])
        self.meseta("down")
        self.assertEqual(second.wait(60), 0)
        self.addCleanup(self.meseta, "down", status=None)
        self.meseta("up", "-d", self.file(service()))
        self.meseta("down")
        self.until(lambda: self.cluster.page("/state")["frameworks"] == [])
        self.assertIn("there are no services", self.meseta("up", status=2))

    def test_a_standby_takes_over_from_one_that_crashes_or_hangs(self) -> None:
        self.local()
        first, second = self.scheduler(), self.scheduler("--leader-timeout", "2s")
        self.up(service())
        first.kill()
        self.meseta("scale", "web=2")
        third = self.scheduler()
        second.send_signal(signal.SIGSTOP)
        self.meseta("scale", "web=3")
        second.send_signal(signal.SIGCONT)
        self.meseta("scale", "web=4")
        third.kill()
        self.meseta("scale", "web=5")
        self.assertEqual(self.tasks(), [f"web.{number}" for number in range(1, 6)])
        self.assertEqual([len(framework["tasks"]) for framework in self.cluster.page("/state")["frameworks"]], [5])

    def test_a_teardown_holds_unless_the_scheduler_starts_after_it(self) -> None:
        self.local()
        first = self.foreground(self.file(service()))
        first.kill()
        first.wait()
        self.meseta("teardown", "services")
        second = self.foreground()
        self.assertEqual(self.tasks(), ["web.2"])
        self.meseta("teardown", "services")
        self.assertEqual(second.wait(60), 0)
        self.assertEqual(json.loads(self.meseta("ps", "--json"))["services"], [])

    def test_a_copy_of_the_state_ends_the_scheduler_of_the_original(self) -> None:
        self.local()
        first = self.foreground(self.file(service()))
        self.variables["MESETA_STATE_DIR"] = str(shutil.copytree(self.folder / "state", self.folder / "copy"))
        self.foreground()
        self.assertEqual(first.wait(60), 2)
        self.assertIn("another scheduler has subscribed", self.log())

    def test_a_state_that_is_damaged_or_open_to_others_is_refused(self) -> None:
        self.local()
        process = self.foreground(self.file(service()))
        process.kill()
        process.wait()
        state = self.folder / "state/state"
        whole = state.read_bytes()
        for damaged, why in ((whole[:-1], "is damaged"), (whole.replace(b"sleep", b"sheep"), "is damaged"), (b"", "is damaged"),
                             (whole.replace(b"services 4", b"services 99"), "another version")):
            state.write_bytes(damaged)
            self.assertIn(why, self.up(service(), status=2))
            self.assertEqual(state.read_bytes(), damaged)
        state.write_bytes(whole)
        state.parent.chmod(0o770)
        self.assertIn("other users can write to it", self.meseta("up", status=2))
        state.parent.chmod(0o700)
        self.foreground()

    def test_a_role_that_is_not_allowed_harms_no_other_service(self) -> None:
        self.local("--acls", '{"register_frameworks": [{"principals": {"type": "NONE"}, "roles": {"values": ["x", "*"]}}]}')
        self.scheduler()
        self.up(service(role="x"), wait="0s")
        self.until(lambda: "not subscribed to a master" in self.meseta("ps"))
        self.up(service(role="y"))
        self.up(service("bad", role="x"), wait="0s")
        self.until(lambda: "services in new roles get no offers" in self.meseta("ps"))
        self.meseta("scale", "web=2")
        self.meseta("down", "bad")
        self.meseta("down")
        self.until(lambda: self.cluster.page("/state")["frameworks"] == [])

    def test_services_without_a_master_can_be_taken_down(self) -> None:
        self.masters = f"127.0.0.1:{closed_port(self)}"
        process = self.start("up", self.file(service()))
        self.until(lambda: "not subscribed to a master" in self.log())
        self.meseta("down")
        self.assertEqual(process.wait(60), 0)

    def test_a_folder_keeps_its_cluster_and_its_name(self) -> None:
        self.local()
        first = self.foreground(self.file(service()), "--framework", "shop")
        first.kill()
        first.wait()
        other = f"127.0.0.1:{closed_port(self)}"
        self.assertIn("for each cluster", self.meseta("up", "--master", other, status=2))
        self.variables["MESETA_MASTER"] = f"{other},{self.masters}"
        self.foreground()
        self.assertEqual([framework["name"] for framework in self.cluster.page("/state")["frameworks"]], ["shop"])

    def test_with_a_credential_and_tls(self) -> None:
        key, cert = str(self.folder / "key"), str(self.folder / "pem")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=t",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", cert], check=True, capture_output=True)
        alice = {"principal": "alice", "secret": "wonderland"}
        self.local("--ssl-enabled", "--ssl-key-file", key, "--ssl-cert-file", cert, "--ssl-ca-file", cert,
                   "--authenticate-http-frameworks", "--credentials", json.dumps({"credentials": [alice]}))
        self.variables |= {"MESETA_SSL_ENABLED": "true", "MESETA_SSL_CA_FILE": cert}
        wrong = self.scheduler("--credential", json.dumps({**alice, "secret": "no"}))
        self.up(service(), wait="0s")
        self.until(lambda: "not subscribed to a master" in self.meseta("ps"))
        wrong.kill()
        self.scheduler("--credential", json.dumps(alice))
        self.meseta("scale", "web=2")
        self.assertEqual(json.loads(self.meseta("frameworks", "--json"))["frameworks"][0]["principal"], "alice")


if __name__ == "__main__":
    unittest.main()
