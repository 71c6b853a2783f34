#!/usr/bin/env python3
"""Tests the flags of the daemons and the messages in their logs."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
import unittest.mock

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Cluster, Daemon, closed_port, meseta, run_task, started

SECRET = "wonderland"


class Flags(unittest.TestCase):
    def test_a_bad_value_is_told_with_its_place(self):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print("port: 0\nagent_ping_timeout: 0secs", file=file, flush=True)
            ran = meseta("master", "--config", file.name)
            self.assertEqual(ran.returncode, 2)
            self.assertIn(f"{file.name}:2:21: --agent-ping-timeout: '0secs': expected a duration "
                          "from 1ms to 1d", ran.stderr)
            ran = meseta("master", "--config", file.name, MESOS_OFFER_TIMEOUT="soon",
                         MESETA_AGENT_PING_TIMEOUT="1secs")
            self.assertIn("MESOS_OFFER_TIMEOUT: --offer-timeout: 'soon'", ran.stderr)

    def test_a_secret_shows_up_nowhere(self):
        credentials = json.dumps({"credentials": [{"principal": "alice", "secret": SECRET}]})
        cluster = started(self, Cluster("--credentials", credentials, "--cluster", "mine"))
        for page in ("/flags", "/state", "/state-summary", "/metrics/snapshot", "/slave(1)/state"):
            self.assertNotIn(SECRET, json.dumps(cluster.page(page)), page)
        self.assertEqual(cluster.page("/flags")["flags"]["cluster"], "mine")
        self.assertEqual(cluster.page("/flags")["flags"]["agent_ping_timeout"], "15secs")
        for wrong in (f"alice {SECRET}", credentials.replace(f'"{SECRET}"', SECRET)):
            ran = meseta("master", "--credentials", wrong)
            self.assertEqual(ran.returncode, 2)
            self.assertNotIn(SECRET, ran.stderr)

    def test_the_page_tells_who_must_authenticate(self):
        kinds = ("agents", "frameworks", "http_frameworks", "http_readonly", "http_readwrite")
        with tempfile.NamedTemporaryFile("w") as file:
            json.dump({"credentials": [{"principal": "alice", "secret": SECRET}]}, file)
            file.flush()
            for given, required in (((), set()),
                                    (("--authenticate-frameworks", "--authenticate-http-readwrite"),
                                     {"frameworks", "http_frameworks", "http_readwrite"})):
                master = started(self, Daemon("master", "--credentials", file.name, *given))
                flags = master.page("/flags")["flags"]
                self.assertEqual({kind: flags[f"authenticate_{kind}"] for kind in kinds},
                                 {kind: "true" if kind in required else "false" for kind in kinds})
                self.assertEqual(flags["credentials"], file.name)
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}"))
        flags = agent.page("/flags")["flags"]
        self.assertEqual([flags[f"authenticate_http_{kind}"] for kind in ("readonly", "readwrite", "executors")],
                         ["false"] * 3)

    def test_a_delay_that_is_shorter_than_sandboxes_are_kept_is_told(self):
        for delay, told in (("59secs", True), ("1mins", False)):
            ran = meseta("agent", "--recover", "cleanup", "--work-dir", "/no/such/folder", "--gc-delay", delay)
            self.assertIn("/no/such/folder", ran.stderr)
            self.assertEqual("--gc-delay: '59secs': sandboxes are kept for at least one minute" in ran.stderr, told)

    def test_a_file_of_secrets_that_others_can_read_is_told(self):
        with tempfile.NamedTemporaryFile("w", encoding="utf-8-sig") as file:
            print(json.dumps({"principal": "alice", "secret": SECRET}), file=file, flush=True)
            for mode, told in ((0o600, False), (0o644, True)):
                os.chmod(file.name, mode)
                ran = meseta("tasks", "--master", f"127.0.0.1:{closed_port(self)}", "--credential", file.name)
                self.assertIn("no answer from the master", ran.stderr)
                self.assertEqual(f"run `chmod o= {file.name}`" in ran.stderr, told)

    def test_a_file_of_settings_with_a_secret_that_others_can_read_is_told(self):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
            print(f"credential: {{principal: alice, secret: {SECRET}}}", file=file, flush=True)
            for mode, told in ((0o600, False), (0o644, True)):
                os.chmod(file.name, mode)
                ran = meseta("tasks", "--master", f"127.0.0.1:{closed_port(self)}", "--config", file.name)
                self.assertIn("no answer from the master", ran.stderr)
                self.assertEqual(f"run `chmod o= {file.name}`" in ran.stderr, told)

    def test_an_agent_with_ports_only_has_the_cpus_of_its_computer(self):
        cluster = started(self, Daemon("local", "--resources", "ports:[31000-31003]"))
        self.assertEqual(run_task(cluster, "t", "echo hello").stdout, "hello\n")
        resources = cluster.page("/slaves")["slaves"][0]["resources"]
        self.assertEqual(resources["ports"], "[31000-31003]")
        self.assertGreater(resources["cpus"], 0)
        self.assertGreater(resources["mem"], 0)

    def test_an_old_name_that_requires_authentication_counts(self):
        with tempfile.NamedTemporaryFile("w") as file:
            json.dump({"credentials": [{"principal": "alice", "secret": SECRET}]}, file)
            file.flush()
            old = {"MESOS_CREDENTIALS": file.name, "MESOS_AUTHENTICATE": "true", "MESOS_AUTHENTICATE_SLAVES": "true",
                   "MESOS_QUORUM": "2"}
            with unittest.mock.patch.dict(os.environ, old):
                cluster = started(self, Cluster())
        self.assertIn("Authentication is required", run_task(cluster, "t", "echo hello").stderr)
        ran = meseta("execute", "--master", f"127.0.0.1:{cluster.port}", "--command", "echo hello",
                     MESETA_CREDENTIAL=json.dumps({"principal": "alice", "secret": SECRET}))
        self.assertEqual((ran.stdout, ran.stderr), ("hello\n", ""))

    def test_the_whitelist_is_read_again(self):
        with tempfile.NamedTemporaryFile("w") as file:
            cluster = started(self, Cluster("--hostname", "127.0.0.1", "--whitelist", file.name))
            framework = cluster.framework()
            framework.subscribe()
            self.addCleanup(framework.disconnect)
            framework.next("SUBSCRIBED")
            self.assertEqual(cluster.page("/frameworks")["frameworks"][0]["offers"], [])
            print("127.0.0.1", file=file, flush=True)
            framework.next("OFFERS")


class Log(unittest.TestCase):
    def test_it_has_a_line_for_what_is_worth_reading(self):
        with tempfile.TemporaryDirectory() as work, tempfile.TemporaryFile("w+") as log:
            process = subprocess.Popen([MESETA, "local", "--port", "0", "--work-dir", work],
                                       stdout=subprocess.PIPE, stderr=log, text=True)
            address = process.stdout.readline().split("http://")[1].split(",")[0]
            meseta("execute", "--master", address, "--command", "true")
            process.terminate()
            process.wait(timeout=30)
            process.stdout.close()
            log.seek(0)
            lines = [line.split(" ", 2)[1:] for line in log.read().splitlines()]
        told = [line[1].split()[0] for line in lines]
        for event in ("started", "master_elected", "agent_registered", "framework_subscribed",
                      "framework_removed", "stopped"):
            self.assertEqual(told.count(event), 1, (event, told))

    def test_nothing_is_told_by_a_command(self):
        self.assertEqual(meseta("execute", "--command", "true").stderr, "")


if __name__ == "__main__":
    unittest.main()
