#!/usr/bin/env python3
"""Daemons and the scheduler of services read credentials again while they run."""

import json
import os
import pathlib
import signal
import subprocess
import sys
import threading
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, started
from framework import Refused
from renewal_case import RenewalCase, await_line, curl, log_of, metric
from service_case import ServiceCase, service
from waiting import wait_until


def write_credentials(file: pathlib.Path, **secrets: str) -> str:
    """With hashes, for which a daemon remembers its results."""
    file.write_text(json.dumps({"credentials": [
        {"principal": principal, "secret": subprocess.check_output(["openssl", "passwd", "-6", secret], text=True).strip()}
        for principal, secret in secrets.items()]}))
    return str(file)


def write_credential(file: pathlib.Path, principal: str, secret: str) -> str:
    file.write_text(json.dumps({"principal": principal, "secret": secret}))
    return str(file)


class Daemons(RenewalCase):
    def test_principals_are_added_changed_and_removed(self) -> None:
        file = self.folder / "all"
        write_credentials(file, ann="a", bob="b")
        master = self.daemon("master", "--credentials", str(file), "--authenticate-http-readonly", "--authenticate-frameworks")
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, "--http-credentials", f"file://{file}",
                            "--authenticate-http-readonly")
        framework = master.framework(login=("ann", "a"), principal="ann")
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")

        def admitted() -> list[str]:
            return [login for daemon in (master, agent) for login in ("ann:a", "bob:b", "bob:new", "eve:e")
                    if curl(daemon, "/state", "--user", login)]

        self.assertEqual(admitted(), ["ann:a", "bob:b"] * 2)
        write_credentials(file, bob="new", eve="e")
        wait_until(lambda: admitted() == ["bob:new", "eve:e"] * 2)
        with self.assertRaisesRegex(Refused, "^401"):
            framework.call("REVIVE")
        self.assertTrue(json.loads(curl(master, "/frameworks", "--user", "eve:e"))["frameworks"][0]["connected"])
        file.write_text('{"credentials": [{"principal": "ann", "secret": wonderland}]}')
        await_line(master, "error reload_failed files=credentials", "invalid value")
        self.assertNotIn("wonderland", log_of(master))
        self.assertIn('meseta_reload_failed{files="credentials"} 1', curl(master, "/metrics", "--user", "eve:e"))
        write_credentials(file)
        wait_until(lambda: not admitted())

    def test_an_agent_logs_in_with_its_new_credential(self) -> None:
        master = self.daemon("master", "--credentials", write_credentials(self.folder / "all", rack="new"), "--authenticate-agents")
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES,
                            "--credential", write_credential(self.folder / "own", "rack", "old"))
        await_line(agent, "master_unreachable")
        write_credential(self.folder / "own", "rack", "new")
        wait_until(lambda: metric(agent, "slave/registered"))

    def test_a_pipe_is_read_once(self) -> None:
        pipe = self.folder / "pipe"
        os.mkfifo(pipe, 0o600)
        threading.Thread(target=lambda: write_credentials(pipe, ann="a"), daemon=True).start()
        master = self.daemon("master", "--credentials", str(pipe), "--authenticate-http-readonly")
        await_line(master, "not_reloadable files=credentials")
        master.process.send_signal(signal.SIGHUP)
        await_line(master, "reload_requested")
        self.assertTrue(curl(master, "/state", "--user", "ann:a"))
        self.assertEqual(master.stop(), 0)


class Services(ServiceCase):
    def test_the_scheduler_calls_with_its_new_secret(self) -> None:
        cluster = started(self, Cluster("--credentials", write_credentials(self.folder / "all", web="old"), "--authenticate-frameworks"))
        self.masters = f"127.0.0.1:{cluster.port}"
        self.variables["MESETA_CREDENTIAL"] = write_credential(self.folder / "own", "web", "old")
        scheduler = self.scheduler()
        (self.folder / "web.yaml").write_text(json.dumps({"services": [service()]}))
        self.meseta("up", str(self.folder / "web.yaml"))
        write_credentials(self.folder / "all", web="new")
        write_credential(self.folder / "own", "web", "new")
        scheduler.send_signal(signal.SIGHUP)
        wait_until(lambda: metric(cluster, "security/credentials/reloads") and "reloaded files=credential" in self.log())
        self.meseta("restart", "web")
        wait_until(lambda: metric(cluster, "master/tasks_killed") == metric(cluster, "master/tasks_running") == 1)


if __name__ == "__main__":
    unittest.main()
