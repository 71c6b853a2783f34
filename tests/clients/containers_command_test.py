#!/usr/bin/env python3
"""Tests `meseta containers`, with real agents and with a server that has prepared pages."""

import http.server
import json
import os
import pty
import select
import subprocess
import sys
import termios
import threading
import unittest
from collections.abc import Iterator
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Cluster, Daemon, closed_port, launched, meseta, started

REDRAW = b"\x1b[H\x1b[J"


def container(name: str, **statistics: float) -> dict[str, Any]:
    return {"container_id": f"{name}-0123456789", "executor_id": name, "statistics": statistics}


class Containers(unittest.TestCase):
    def serve(self, *pages: object) -> str:
        """The address of a server that answers with these pages, and then repeats the last one."""
        left = list(pages)

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = json.dumps(left.pop(0) if len(left) > 1 else left[0]).encode()
                self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

        server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def rows(self, address: str, *flags: str) -> list[str]:
        ran = meseta("containers", "--agent", address, "--interval", "100ms", *flags)
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        return [" ".join(line.split()) for line in ran.stdout.splitlines()[1:]]

    def error(self, *flags: str) -> str:
        ran = meseta("containers", *flags)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""))
        return str(ran.stderr)

    def on_terminal(self, address: str, *flags: str) -> tuple["subprocess.Popen[bytes]", int]:
        outer, inner = pty.openpty()
        termios.tcsetwinsize(inner, (10, 120))
        process = subprocess.Popen([MESETA, "containers", "--agent", address, "--interval=100ms", *flags], stdout=inner)
        for end in (outer, inner):
            self.addCleanup(os.close, end)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process, outer

    def screens(self, address: str) -> Iterator[str]:
        _, terminal = self.on_terminal(address)
        rest = b""
        while select.select([terminal], [], [], 60)[0]:
            *complete, rest = (rest + os.read(terminal, 4096)).split(REDRAW)
            yield from (screen.decode() for screen in complete if screen)

    def test_rates_follow_the_clock_of_the_agent(self) -> None:
        first = container("web", timestamp=10, cpus_user_time_secs=1, cpus_system_time_secs=1, net_rx_bytes=0,
                          net_tx_bytes=1512 << 20)
        second = container("web", timestamp=12, cpus_user_time_secs=2, cpus_system_time_secs=1.25, net_rx_bytes=3072,
                           net_tx_bytes=1536 << 20, mem_total_bytes=1536 << 10, mem_rss_bytes=1,
                           mem_limit_bytes=128 << 20, net_rx_dropped=1, net_tx_dropped=2, net_rx_errors=0,
                           net_tcp_active_connections=17, net_tcp_rtt_microsecs_p50=1260)
        self.assertEqual(self.rows(self.serve([first], [second])),
                         ["web web-0123 62.5% 1.5MB/128MB 3KB 1.5KB 1.5GB 12MB 3 0 17 1.3ms"])

    def test_new_containers_and_counters_that_fell_have_no_rate(self) -> None:
        second = [container(name, timestamp=2, net_rx_bytes=5) for name in ("old", "new")]
        self.assertEqual(self.rows(self.serve([container("old", timestamp=1, net_rx_bytes=9)], second)),
                         [f"{name} {name}-0123 - -/- 5B - - - - - - -" for name in ("new", "old")])

    def test_missing_statistics_are_not_zero_and_their_reason_is_shown_once(self) -> None:
        page = [{**container(name), "network_unavailable": "host network"} for name in "ab"]
        self.assertEqual(self.rows(self.serve(page)),
                         ["a a-012345 - -/- - - - - - - - -", "b b-012345 - -/- - - - - - - - -",
                          "No network statistics: host network"])

    def test_names_cannot_control_the_terminal(self) -> None:
        rows = self.rows(self.serve([{**container("é\x1b[2J\n\x9b\u202e"), "network_unavailable": "a\x07b"}]))
        self.assertEqual(rows[0].split()[:2], ["é?[2J???", "é?[2J??"])
        self.assertEqual(rows[1:], ["No network statistics: a?b"])

    def test_a_terminal_is_refreshed_also_after_an_error(self) -> None:
        screens = self.screens(self.serve([container("first")], {}, [container(f"c{i:02}") for i in range(30)]))
        self.assertIn("first", next(screens))
        self.assertIn("not a JSON list", next(screens))
        full = next(screens).splitlines()
        self.assertEqual((len(full), full[-1]), (9, "... and 23 more"))

    def test_once_ends_on_a_terminal(self) -> None:
        process, terminal = self.on_terminal(self.serve([container("a")]), "--once")
        self.assertEqual(process.wait(60), 0)
        self.assertTrue(os.read(terminal, 4096).startswith(b"TASK"))

    def test_the_interval_has_bounds(self) -> None:
        address = self.serve([])
        for good in ("100ms", "1h"):
            self.assertEqual(meseta("containers", "--agent", address, "--interval", good).returncode, 0)
        for bad in ("99ms", "3601s", "soon"):
            self.assertIn("from 100ms to 1h", self.error("--agent", address, "--interval", bad))

    def test_an_agent_shows_its_tasks_and_other_addresses_are_refused(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES))
        launched(self, master, "idle", "sleep 600")
        address = f"127.0.0.1:{agent.port}"
        self.assertRegex(self.rows(address)[0], r"^idle \S{8} [\d.]+% [\d.]+[KM]B/32MB( -){8}$")
        self.assertEqual(json.loads(meseta("containers", "--agent", address, "--json").stdout)[0]["source"], "idle")
        self.assertIn("expected the address of an agent", self.error("--agent", f"127.0.0.1:{master.port}"))
        self.assertIn("no answer from the agent", self.error("--agent", f"127.0.0.1:{closed_port(self)}"))

    def test_an_agent_of_a_local_cluster_with_a_credential(self) -> None:
        alice = {"principal": "alice", "secret": "wonderland"}
        cluster = started(self, Cluster("--agents=2", "--authenticate-http-readonly", "--credentials",
                                        json.dumps({"credentials": [alice]})))
        address = f"127.0.0.1:{cluster.port}"
        login = ("--credential", json.dumps(alice))
        self.assertIn("status 401", self.error("--agent", address))
        self.assertEqual(self.rows(f"slave(2)@{address}", *login), [])
        self.assertIn("no endpoint /slave(3)/containers", self.error("--agent", f"slave(3)@{address}", *login))


if __name__ == "__main__":
    unittest.main()
