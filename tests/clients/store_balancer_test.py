#!/usr/bin/env python3
"""With the manual's configuration of HAProxy, commands and agents reach the leader before and after a failover."""

import contextlib
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Daemon, closed_port, free_port, meseta
from renewal_case import RenewalCase, metric, tls_flags
from store_servers import Etcd, need_package
from waiting import wait_until

HAPROXY = shutil.which("haproxy") or shutil.which("/usr/sbin/haproxy")


class Balancer(RenewalCase):
    def haproxy(self, masters: list[Daemon], tls: bool) -> str:
        """Returns its address."""
        guide = pathlib.Path("docs/reference/masters.md").read_text(encoding="utf-8")
        config, = re.findall(r"```haproxy\n(.*?)```", guide, re.DOTALL)
        ports = {100: free_port(), **{number: master.port for number, master in enumerate(masters, 1)}}
        config = re.sub(r"10\.0\.0\.(\d+):5050", lambda found: f"127.0.0.1:{ports[int(found[1])]}", config)
        self.assertEqual(set(re.findall(r"(\S+):\d+", config)), {"127.0.0.1"})
        config = config.replace("/etc/meseta/ca.pem", str(self.authority.file)) if tls else re.sub(".*check-ssl.*", "", config)
        (self.folder / "haproxy.cfg").write_text(f"global\n  maxconn 100\n  stats socket {self.folder}/stats\n{config}")
        process = self.enterContext(subprocess.Popen([str(HAPROXY), "-q", "-f", self.folder / "haproxy.cfg"]))
        self.addCleanup(process.kill)
        return f"127.0.0.1:{ports[100]}"

    def ports_in_use(self) -> list[int]:
        with socket.socket(socket.AF_UNIX) as stats, stats.makefile() as answer, contextlib.suppress(OSError):
            stats.connect(f"{self.folder}/stats")
            stats.sendall(b"show servers state\n")
            _, head, *rows = answer.read().strip().splitlines()
            servers = [dict(zip(head.split()[1:], row.split())) for row in rows]
            return [int(server["srv_port"]) for server in servers if server["srv_op_state"] != "0"]
        return []

    def fail_over(self, flags: list[str]) -> None:
        need_package(HAPROXY, "haproxy")
        etcd = Etcd()
        self.addCleanup(etcd.close)
        store = ("--store", etcd.new_url(), "--session-timeout", "30s")
        # No client can follow a redirect, as if a firewall let it reach only the load balancer.
        masters = [self.daemon("master", *store, "--advertise-port", str(closed_port(self)), *flags) for _ in range(3)]
        client = ("--master", self.haproxy(masters, bool(flags)), *flags)
        self.daemon("agent", *client, *RESOURCES)
        for _ in range(2):
            leader = wait_until(lambda: next((master for master in masters if metric(master, "master/slaves_active")), None))
            wait_until(lambda port=leader.port: self.ports_in_use() == [port])
            for command in (["state"], ["agents"], ["tasks"], ["frameworks"], ["quota"], ["execute", "--command", "echo hello"]):
                ran = meseta(*command, *client)
                self.assertEqual(ran.returncode, 0, ran.stderr)
            self.assertEqual(ran.stdout, "hello\n")
            leader.stop(signal.SIGTERM)
            leader.start()

    def test_with_tls(self) -> None:
        self.fail_over(tls_flags(self.authority.issue("node")))

    def test_without_tls(self) -> None:
        self.fail_over([])


if __name__ == "__main__":
    unittest.main()
