#!/usr/bin/env python3
"""Daemons read certificates again while they run, and warn of their end."""

import json
import os
import re
import signal
import ssl
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, launched, meseta
from renewal_case import DAY, Authority, RenewalCase, await_line, curl, log_of, metric, renew, tls_flags, unverified
from waiting import wait_until

COMMON_NAME = re.compile(rb"\x06\x03\x55\x04\x03.(.)", re.DOTALL)  # In DER: its identifier, and the type and the length of its value.


def served(daemon: Daemon) -> str:
    """The name in its certificate."""
    with unverified(daemon) as connection:
        connection.connect()
        certificate = connection.sock.getpeercert(binary_form=True)
    _issuer, subject, *_ = COMMON_NAME.finditer(certificate)
    return certificate[subject.end():][:ord(subject[1])].decode()


class Renewal(RenewalCase):
    def test_files_are_written_renamed_or_behind_a_swapped_link(self) -> None:
        live = self.folder / "live"
        live.symlink_to(self.authority.issue("first"))
        master = self.daemon("master", *tls_flags(live))
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, *tls_flags(live))
        wait_until(lambda: metric(agent, "slave/registered"))
        renew(live, self.authority.issue("written"))
        wait_until(lambda: served(master) == served(agent) == "written")
        for file in list(self.authority.issue("renamed").iterdir()):
            file.rename(live / file.name)
        wait_until(lambda: served(master) == served(agent) == "renamed")
        (self.folder / "next").symlink_to(self.authority.issue("linked", ends=200 * DAY))
        (self.folder / "next").rename(live)
        wait_until(lambda: served(master) == served(agent) == "linked")
        end = subprocess.check_output(["openssl", "x509", "-noout", "-enddate", "-in", live / "cert"], text=True)
        for daemon in (master, agent):
            self.assertEqual(metric(daemon, "security/tls/certificate_end_secs"), ssl.cert_time_to_seconds(end.strip().split("=")[1]))
            self.assertNotIn(" certificate_", log_of(daemon))
        self.assertNotIn("agent_disconnected", log_of(master))

    def test_bad_files_leave_the_old_ones_in_force(self) -> None:
        errors = {"half": "key does not match", "rsa": "key does not match", "ended": "expired at", "early": "is not valid before",
                  "open": "other users can access", "empty": "empty/ca: ", "missing": "No such file", "pipe": "not a regular file",
                  "locked": "locked/key: "}
        files = {name: self.authority.issue(name) for name in errors}
        masters = {name: self.daemon("master", *tls_flags(files[name])) for name in errors}
        new = self.authority.issue("new")
        (new / "key").rename(files["half"] / "key")
        (self.authority.issue("other", key="-newkey rsa:2048 -nodes") / "key").rename(files["rsa"] / "key")
        renew(files["ended"], self.authority.issue("past", ends=-60))
        renew(files["early"], self.authority.issue("future", begins=DAY))
        (files["open"] / "key").chmod(0o644)
        (files["empty"] / "ca").write_text("")
        (files["missing"] / "cert").unlink()
        (files["pipe"] / "cert").unlink()
        os.mkfifo(files["pipe"] / "cert")
        self.authority.openssl("pkey -in ca.key -aes128 -passout pass:secret -out locked/key")
        for name, master in masters.items():
            with self.subTest(name):
                await_line(master, "error reload_failed files=tls", errors[name])
                self.assertEqual((served(master), metric(master, "security/tls/reload_failed")), (name, 1))
        (new / "cert").rename(files["half"] / "cert")
        wait_until(lambda: metric(masters["half"], "security/tls/reload_failed") == 0)
        self.assertEqual(served(masters["half"]), "new")

    def test_a_removed_authority_admits_no_client(self) -> None:
        old, new = self.authority.issue("old"), Authority(self.folder / "other").issue("new")
        master = self.daemon("master", *tls_flags(old), "--ssl-require-client-cert")

        def admitted() -> list[str]:
            return [files.name for files in (old, new)
                    if curl(master, "/version", "--cacert", str(self.authority.file), "--cert", f"{files}/cert", "--key", f"{files}/key")]

        self.assertEqual(admitted(), ["old"])
        (new / "ca").rename(old / "ca")
        wait_until(lambda: admitted() == ["new"])

    def test_master_and_agent_call_each_other_with_a_new_authority(self) -> None:
        live = self.authority.issue("old")
        master = self.daemon("master", *tls_flags(live))
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, *tls_flags(live), "--log-dir", f"{live}/log")
        wait_until(lambda: metric(agent, "slave/registered"))
        renew(live, Authority(self.folder / "other").issue("new"))
        wait_until(lambda: served(master) == served(agent) == "new")
        listed, = json.loads(curl(master, "/slaves", "--cacert", f"{live}/ca"))["slaves"]
        self.assertIn("started", curl(master, f"/agents/{listed['id']}/files/download?path=/slave/log", "--cacert", f"{live}/ca"))
        master.stop()
        master.start()
        wait_until(lambda: metric(master, "master/slaves_active"))

    def test_the_log_tells_of_the_end(self) -> None:
        live = self.authority.issue("short", ends=3)
        short = self.daemon("master", *tls_flags(live))
        soon = self.daemon("master", *tls_flags(self.authority.issue("soon", begins=-80 * DAY, ends=10 * DAY)))
        fresh = self.daemon("master", *tls_flags(self.authority.issue("fresh", begins=-60, ends=DAY)))
        await_line(short, "error certificate_invalid", "expired at")
        self.assertEqual([log_of(master).count("warning certificate_expires") for master in (soon, fresh)], [1, 0])
        ran = meseta("state", "--master", f"127.0.0.1:{fresh.port}", *tls_flags(live))
        self.assertIn(f"warning: --ssl-cert-file: {live}/cert: the certificate expired at", ran.stderr)

    def test_an_agent_with_an_expired_certificate_recovers_its_tasks(self) -> None:
        own, live = self.authority.issue("master"), self.authority.issue("agent")
        master = self.daemon("master", *tls_flags(own), "--ssl-require-client-cert")
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, *tls_flags(live))
        context = ssl.create_default_context(cafile=own / "ca")
        context.load_cert_chain(own / "cert", own / "key")
        launched(self, master, "long", f"while test -d {live}; do sleep 0.2; done", tls=context, checkpoint=True)
        agent.stop()
        renew(live, self.authority.issue("past", ends=-60))
        agent.start()
        self.assertIn("error certificate_invalid", log_of(agent))
        self.assertEqual(metric(agent, "slave/registered"), 0)
        renew(live, self.authority.issue("new"))
        wait_until(lambda: metric(agent, "slave/registered"))
        self.assertEqual(metric(agent, "slave/tasks_running"), 1)

    def test_sighup_reloads_and_tasks_keep_its_default(self) -> None:
        live = self.authority.issue("node")
        master = self.daemon("master", *tls_flags(live))
        agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES, *tls_flags(live))
        plain = self.daemon("local", *RESOURCES)
        for daemon in (master, agent, plain):
            daemon.process.send_signal(signal.SIGHUP)
        await_line(plain, "info reload_requested")
        for daemon in (master, agent):
            await_line(daemon, "info reloaded files=tls")
            self.assertEqual(metric(daemon, "security/tls/reloads"), 1)
        ran = meseta("execute", "--master", f"127.0.0.1:{master.port}", *tls_flags(live), "--command", "sh -c 'kill -HUP $$'; echo $?")
        self.assertEqual(ran.stdout, f"{128 + signal.SIGHUP}\n", ran.stderr)


if __name__ == "__main__":
    unittest.main()
