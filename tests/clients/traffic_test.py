#!/usr/bin/env python3
"""Tests the statistics and the limits of the traffic of containers."""

import contextlib
import json
import os
import socket
import sys
import threading
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import AgentApi
from busy_cluster import get
from cluster import Cluster, launched, started, wait_until
from executor_test import PROGRAM, encoded, executor
from framework import scalar
from mapped_agent import MappedAgent, ports
from two_computers import HOST_IP, OUTSIDE_IP, Network

MB = 1 << 20


def send(stream: socket.socket, size: int) -> None:
    """In the background, until the other side has it all or is closed."""
    def work() -> None:
        with contextlib.suppress(OSError):
            for _ in range(size // 65_536):
                stream.sendall(bytes(65_536))

    threading.Thread(target=work, daemon=True).start()


class Statistics(MappedAgent):
    def test_counters_equal_those_of_the_other_side(self) -> None:
        inside = self.start("a", ports(2000, 2000))
        self.start("idle")
        mac = json.loads(self.host.run("ip -json link show public"))[0]["address"]
        self.outside.run(f"ip neighbour add {HOST_IP} lladdr {mac} dev wire")  # So the host sends nothing.
        near, far = self.connection(self.outside, inside, HOST_IP, 2000)
        for sender, receiver, size in ((near, far, 3 * MB), (far, near, MB)):
            send(sender, size)
            with receiver.makefile("rb") as stream:
                self.assertEqual(len(stream.read(size)), size)
        prefix = next(f"containers/{each['container_id']}/" for each in self.agent.page("/containers") if each["executor_id"] == "a")

        def agree() -> bool:
            wire = json.loads(self.outside.run("ip -json -statistics link show wire"))[0]["stats64"]
            expected = {f"net_{here}_{what}": wire[there][what] for here, there in (("rx", "tx"), ("tx", "rx"))
                        for what in ("bytes", "packets", "errors", "dropped")}
            metrics = {key.removeprefix(prefix): value for key, value in self.agent.page("/metrics/snapshot").items()}
            pages = [self.statistics("a", page) for page in ("/monitor/statistics", "/monitor/statistics.json", "/containers")]
            pages += [one["resource_statistics"] for one in AgentApi(self, self.agent.port).call("GET_CONTAINERS")["containers"]
                      if one["executor_id"]["value"] == "a"]
            self.assertEqual(len(pages), 4)
            return all({key: page[key] for key in expected} == expected for page in (metrics, *pages))

        wait_until(agree, 20)  # The last acknowledgement may be on its way.
        self.assertGreater(self.statistics("a")["net_rx_bytes"], 3 * MB)
        self.assertLess(self.statistics("idle")["net_rx_bytes"], 1000)
        page = get(self.agent, "/metrics").body
        self.assertRegex(page, rb'meseta_container_network_bytes_total{container_id="[^"]+",direction="rx"} \d{7}')

    def test_sockets_and_snmp(self) -> None:
        inside = self.start("a")
        self.assertNotIn("net_tcp_rtt_microsecs_p50", self.statistics("a"))
        connections = [self.connection(inside, self.outside, OUTSIDE_IP, 80) for _ in range(12)]
        for near, far in connections[10:]:
            near.close()
            far.recv(1)
            far.close()
        wait_until(lambda: self.statistics("a")["net_tcp_time_wait_connections"] == 2)
        seen = self.statistics("a")
        self.assertEqual(seen["net_tcp_active_connections"], 10)
        times = sorted(int.from_bytes(near.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 72)[68:], sys.byteorder)
                       for near, _ in connections[:10])
        self.assertEqual([seen[f"net_tcp_rtt_microsecs_p{p}"] for p in (50, 90, 95, 99)], [times[i] for i in (4, 8, 9, 9)])
        snmp = seen["net_snmp_statistics"]
        self.assertEqual(list(snmp), ["ip_stats", "icmp_stats", "tcp_stats", "udp_stats"])
        self.assertEqual((snmp["tcp_stats"]["ActiveOpens"], snmp["tcp_stats"]["MaxConn"]), (12, -1))


class Limits(MappedAgent):
    FLAGS = ("--ingress-rate-limit-per-container=3MB", "--egress-rate-per-cpu=2MB",
             "--minimum-egress-rate-limit=1MB", "--maximum-egress-rate-limit=5MB")

    def assert_rate(self, client: Network, server: Network, limit: int) -> None:
        """Two seconds in a row are within 5 % of the limit. Others may not be, if this process had to wait."""
        near, far = self.connection(client, server, OUTSIDE_IP if server is self.outside else HOST_IP, 2000)
        send(near, 1 << 40)
        shares = [0.0]
        while any(abs(share - 1) > 0.05 for share in shares[-2:]):
            self.assertLess(len(shares), 30, shares)
            begin, size = time.monotonic(), 0
            while time.monotonic() < begin + 1:
                size += len(far.recv(MB))
            shares.append(size * 1514 / 1448 / (time.monotonic() - begin) / limit)  # Headers count, too.
        far.close()

    def test_they_hold_in_both_directions(self) -> None:
        inside = self.start("a", ports(2000, 2000), cpus=1)
        self.assert_rate(inside, self.outside, 2 * MB)
        self.assert_rate(self.outside, inside, 3 * MB)
        queues = {each["id"]: each for each in self.statistics("a")["net_traffic_control_statistics"]}
        for way in ("", "ingress_"):
            self.assertGreater(queues[way + "bw_limit"]["overlimits"], 0)
            self.assertGreater(queues[way + "bloat_reduction"]["bytes"], 3 * MB)

    def test_they_follow_the_cpus_within_their_bounds(self) -> None:
        worker = executor(command={"value": f"echo $$; exec {sys.executable} {PROGRAM}"})
        for name, cpus, limit in (("small", 0.1, MB), ("middle", 1.8, 4 * MB), ("large", 4, 5 * MB)):
            self.launch({"name": name, "executor": worker, "data": encoded("stay"), "resources": [scalar("cpus", cpus)]})
            self.reaches("TASK_RUNNING", name)
            wait_until(lambda: self.statistics("worker")["net_tx_rate_limit"] == limit)
        self.kill("large")
        self.assert_rate(self.network_of("worker"), self.outside, 4 * MB)

    def test_running_containers_get_those_of_the_next_agent(self) -> None:
        self.start("a", cpus=2)
        self.agent.stop()
        self.agent.command[-len(self.FLAGS):] = ["--egress-rate-per-cpu=7MB"]
        self.agent.start()
        wait_until(lambda: self.statistics("a").get("net_tx_rate_limit") == 14 * MB)
        self.assertNotIn("net_rx_rate_limit", self.statistics("a"))


class HostNetwork(unittest.TestCase):
    def test_statistics_are_unavailable_and_not_zero(self) -> None:
        cluster = started(self, Cluster())
        launched(self, cluster, "t", "sleep 1000")
        for page in ("/containers", "/monitor/statistics"):
            container = cluster.page("/slave(1)" + page)[0]
            self.assertIn("no network of its own", container["network_unavailable"])
            self.assertNotIn("net_", str(container["statistics"]))
        self.assertNotIn("net_", str(cluster.page("/slave(1)/metrics/snapshot")))


if __name__ == "__main__":
    unittest.main()
