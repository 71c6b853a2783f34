#!/usr/bin/env python3
"""Tests which packets reach containers that share the address of their host."""

import glob
import os
import shutil
import signal
import socket
import struct
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, meseta, wait_until
from executor_test import PROGRAM, encoded, executor
from framework import scalar
from mapped_agent import MAPPING, MappedAgent, ports
from sizes import sized
from two_computers import FAR_IP, HOST_IP, OUTSIDE_IP, Network, make_computers, need

LOCALHOST = "127.0.0.1"


class Connectivity(MappedAgent):
    def setUp(self) -> None:
        super().setUp()
        self.a = self.start("a", ports(2001, 2300))
        self.a.run("sysctl -q net.ipv4.conf.all.rp_filter=1")  # As it is inherited on some computers.
        self.b = self.start("b", ports(2301, 2301))

    def paths(self) -> list[tuple[str, Network, Network, str, int]]:
        """From each to each, by every address."""
        local = {"a": (self.a, 2300), "b": (self.b, 2301), "host": (self.host, 2000)}
        return ([(f"{one} to {other} by {ip}", local[one][0], server, ip, port)
                 for one in local for other, (server, port) in local.items() for ip in (HOST_IP, LOCALHOST)]
                + [(f"outside to {name}", self.outside, server, HOST_IP, port) for name, (server, port) in local.items()]
                + [(f"{name} to {ip}", client, self.outside, ip, 2301)
                   for name, (client, _) in local.items() for ip in (OUTSIDE_IP, FAR_IP)])

    def test_tcp(self) -> None:
        text = os.urandom(30_000)
        for name, *path in self.paths():
            with self.subTest(name):
                ends = self.connection(*path)
                for sender, receiver in (ends, ends[::-1]):
                    sender.sendall(text)
                    with receiver.makefile("rb") as stream:
                        self.assertEqual(stream.read(len(text)), text)

    def test_udp(self) -> None:
        for name, client, server, ip, port in self.paths():
            with self.subTest(name), client.socket(socket.SOCK_DGRAM) as near, server.socket(socket.SOCK_DGRAM) as far:
                text = os.urandom(1472 if client is self.outside else 65_507)
                far.bind((ip, port))
                near.sendto(text, (ip, port))
                received, sender = far.recvfrom(70_000)
                self.assertEqual(received, text)
                far.sendto(b"answer", sender)
                self.assertEqual(near.recv(100), b"answer")

    def test_connections_come_from_the_ephemeral_ports_of_their_container(self) -> None:
        for name, network, first in (("a", self.a, 32768), ("b", self.b, 33792)):
            self.assertEqual(self.statistics(name)["net_ephemeral_ports"], {"begin": first, "end": first + 1023})
            ip, port = self.connection(network, self.outside, FAR_IP, 80)[1].getpeername()
            self.assertEqual(ip, HOST_IP)
            self.assertIn(port, range(first, first + 1024))
        self.assertNotIn("ephemeral_ports", self.master.page("/slaves")["slaves"][0]["resources"])

    def test_other_ports_do_not_lead_to_a_container(self) -> None:
        for client in (self.outside, self.host, self.a, self.b):
            for port, owned in ((2000, False), (2001, True), (2300, True), (2301, False), (32767, False), (34816, False)):
                self.assertEqual(self.connects(client, self.a, HOST_IP, port), owned, port)

    def test_nothing_leaves_from_the_port_of_another(self) -> None:
        self.host.run("sysctl -q net.ipv4.ip_forward=1")
        far = self.enterContext(self.outside.socket(socket.SOCK_DGRAM))
        far.bind(("", 53))
        for port in (2301, 2000, 2300):
            with self.a.socket(socket.SOCK_DGRAM) as near:
                near.bind(("", port))
                near.sendto(b"", (OUTSIDE_IP, 53))
        self.assertEqual(far.recvfrom(1)[1], (HOST_IP, 2300))

    def test_the_outside_cannot_pass_for_localhost(self) -> None:
        self.outside.run("sysctl -q net.ipv4.conf.wire.route_localnet=1 net.ipv4.conf.wire.arp_announce=2")
        far = self.enterContext(self.a.socket(socket.SOCK_DGRAM))
        far.bind(("", 2300))
        for ip in (LOCALHOST, OUTSIDE_IP):
            with self.outside.socket(socket.SOCK_DGRAM) as near:
                near.bind((ip, 53))
                near.sendto(b"", (HOST_IP, 2300))
        self.assertEqual(far.recvfrom(1)[1], (OUTSIDE_IP, 53))

    def test_data_in_a_fragment_is_not_taken_for_a_port(self) -> None:
        text = struct.pack("!H", 2301) * 4000
        with self.outside.socket(socket.SOCK_DGRAM) as near, self.host.socket(socket.SOCK_DGRAM) as far:
            far.bind(("", 2000))
            near.sendto(text, (HOST_IP, 2000))
            self.assertEqual(far.recv(10_000), text)

    def test_icmp(self) -> None:
        need("busybox")
        for network in (self.a, self.b, self.host):
            for ip in (FAR_IP, HOST_IP, LOCALHOST):
                self.assertIn("1 packets received", network.run(f"busybox ping -c 1 {ip}"))
        self.assertIn("3 packets received, 0%", self.outside.run(f"busybox ping -c 3 -i 0.1 {HOST_IP}"))  # No duplicates.
        with self.a.socket(socket.SOCK_DGRAM) as near:
            near.connect((FAR_IP, 9))
            near.send(b"")
            self.assertRaises(ConnectionRefusedError, near.recv, 1)

    def test_arp(self) -> None:
        need("busybox")
        self.assertIn("Received 1 response", self.outside.run(f"busybox arping -c 1 -w 1 -I wire {HOST_IP}"))
        self.assertEqual(self.statistics("a")["net_tx_packets"], 0)
        self.connection(self.a, self.outside, FAR_IP, 80)
        self.outside.run("sysctl -q net.ipv4.conf.wire.arp_notify=1; ip link set wire address 02:00:00:00:00:07")
        wait_until(lambda: "02:00:00:00:00:07" in self.a.run("ip neighbour"))

    def test_containers_have_the_settings_of_the_host(self) -> None:
        self.assertEqual(self.a.run("sysctl -n net.ipv4.tcp_keepalive_time"), "77\n")


class Lives(MappedAgent):
    FLAGS = ("--ephemeral-ports-per-container", "8192")  # Three blocks.

    def test_ports_follow_the_tasks_of_an_executor(self) -> None:
        worker = executor(command={"value": f"echo $$; exec {sys.executable} {PROGRAM}"})
        for name, port in (("one", 2000), ("two", 2001)):
            self.launch({"name": name, "executor": worker, "data": encoded("stay"), "resources": [ports(port, port)]})
            self.reaches("TASK_RUNNING", name)
        inside = self.network_of("worker")
        wait_until(lambda: self.connects(self.outside, inside, HOST_IP, 2001))
        near, far = self.connection(self.outside, inside, HOST_IP, 2000)
        self.kill("two")
        wait_until(lambda: self.connects(self.outside, self.host, HOST_IP, 2001))
        near.send(b"!")
        self.assertEqual(far.recv(1), b"!")

    def test_checks_reach_the_container(self) -> None:
        timing = {"delay_seconds": 0, "interval_seconds": 0.05, "grace_period_seconds": 60}
        for port, check in ((2000, {"type": "TCP", "tcp": {"port": 2000}}),
                            (2001, {"type": "COMMAND", "command": {"value": "ip link show eth0"}})):
            with self.start(str(port), ports(port, port), health_check={**check, **timing}).socket() as listener:
                listener.bind(("", port))
                listener.listen()
                self.assertTrue(self.reaches("TASK_RUNNING", str(port))["healthy"])

    def test_connections_and_blocks_survive_the_agent(self) -> None:
        self.start("ended")
        near, far = self.connection(self.outside, self.start("a", ports(2000, 2000)), HOST_IP, 2000)
        self.kill("ended")
        self.agent.stop(signal.SIGKILL)
        near.send(b"!")
        self.assertEqual(far.recv(1), b"!")
        wait_until(lambda: not self.master.page("/slaves")["slaves"][0]["active"])
        self.framework.call("RECONCILE", reconcile={"tasks": []})
        self.reaches("TASK_RUNNING", "a")  # The offers were rescinded before this.
        self.agent.start()
        self.start("b")
        self.start("c")
        self.assertEqual([self.statistics(name)["net_ephemeral_ports"]["begin"] for name in "abc"], [40960, 32768, 49152])
        self.launch({"name": "d", "command": {"value": "true"}, "resources": [scalar("cpus", 0.1)]})
        self.assertIn("no block of 8192 ephemeral ports is free", self.reaches("TASK_FAILED", "d")["message"])

    def test_an_agent_without_the_isolator_measures_and_removes_the_network(self) -> None:
        self.start("a", ports(2000, 2000))
        self.agent.stop()
        self.agent.command[-6:] = ["--resources", "cpus:8;mem:4096;ports:[2000-2999]"]
        self.agent.start()
        wait_until(lambda: "net_rx_bytes" in self.statistics("a"))

    def test_orphans_are_removed_by_their_own_agent(self) -> None:
        self.start("a", ports(2000, 2000))
        self.agent.stop()
        shutil.rmtree(glob.glob(self.agent.folder.name + "/agents/0/meta/*/a")[0])
        os.kill(int(self.agent.first_line("a")), signal.SIGKILL)
        Daemon("local").close()
        self.assertNotEqual(self.kernel_state(), self.idle)
        self.agent.start()
        self.assertEqual(self.kernel_state(), self.idle)

    def test_filters_go_also_if_a_task_has_removed_its_link(self) -> None:
        self.start("a", ports(2000, 2000)).run("ip link delete eth0")
        self.kill("a")
        self.assertTrue(self.connects(self.outside, self.host, HOST_IP, 2000))


class Many(MappedAgent):
    FLAGS = ("--ephemeral-ports-per-container", "16")

    def test_all_get_icmp_and_arp_and_leave_nothing(self) -> None:
        need("busybox")
        names = [f"t{i}" for i in range(sized(100, 500))]
        self.launch(*({"name": name, "command": {"value": "exec sleep 1000"},
                       "resources": [scalar("cpus", 0.01), ports(2000 + i, 2000 + i)]} for i, name in enumerate(names)))
        self.reaches("TASK_RUNNING", *names)
        self.host.run(f"busybox ping -c 1 {FAR_IP}")  # One answer of each protocol.

        def reached() -> int:
            return sum(each["statistics"]["net_snmp_statistics"]["icmp_stats"]["InEchoReps"] == 1
                       and each["statistics"]["net_rx_packets"] >= 2 for each in self.agent.page("/containers"))

        wait_until(lambda: reached() == len(names))


class Requirements(unittest.TestCase):
    def setUp(self) -> None:
        self.host, _ = make_computers()
        self.host.run("sysctl -q net.ipv4.ip_local_port_range='57344 60999'")

    def refusal(self, *flags: str, resources: str = MAPPING[3]) -> str:
        with tempfile.TemporaryDirectory() as folder:
            ran = meseta("local", "--work-dir", folder, *MAPPING[:3], resources, *flags)
        self.assertEqual(ran.returncode, 2)
        self.assertNotIn("ingress", self.host.run("tc qdisc"))  # Nothing was changed.
        return ran.stderr

    def test_ports(self) -> None:
        for resources, why in {
                "cpus:1": "needs the ephemeral_ports resource",
                "ephemeral_ports:[32000-40000]": "ephemeral_ports and ports overlap in [32000-32000]",
                "ephemeral_ports:[1023-4000]": "privileged ports overlap in [1023-1023]",
                "ephemeral_ports:[32768-57344]": "ephemeral_ports and the host's local ports overlap in [57344-57344]",
                "ephemeral_ports:[2048-4095];ports:[60999-61000]": " ports and the host's local ports overlap in [60999-60999]",
                "ephemeral_ports:[61000-65536]": "the highest port is 65535",
                "ephemeral_ports:[2049-4094]": "has no block of 1024 ports"}.items():
            self.assertIn(why, self.refusal(resources=resources))

    def test_flags(self) -> None:
        self.host.run("ip link add bare type veth")
        for flags, why in {
                "--ephemeral-ports-per-container=1000": "expected a power of two",
                "--ephemeral-ports-per-container=8": "16 to 32768",
                "--ephemeral-ports-per-container=65536": "16 to 32768",
                "--eth0-name=none": "there is no network interface 'none'",
                "--eth0-name=lo": "lo is not an Ethernet interface",
                "--eth0-name=bare": "bare has no IPv4 address",
                "--egress_rate_limit_per_container=1250000001": "the network interface public supports only 1250000000",
                "--ingress-rate-limit-per-container=1023": "expected 0, or at least 1KB",
                "--ingress-rate-per-cpu=101GB": "to 100GB",
                "--egress-rate-per-cpu=1MB --egress-rate-limit-per-container=1MB": "are mutually exclusive",
                "--maximum-ingress-rate-limit=1MB": "needs --ingress-rate-per-cpu",
                "--egress-rate-per-cpu=1MB --minimum-egress-rate-limit=2MB --maximum-egress-rate-limit=1MB": "is larger than"}.items():
            self.assertIn(why, self.refusal(*flags.split()))
        self.host.run("ip route delete default")
        self.assertIn("there is no default route", self.refusal())

    def test_bounds_and_reserved_ports_are_accepted(self) -> None:
        self.host.run("""sysctl -q net.ipv4.ip_local_port_range='32100 60999' net.ipv4.ip_local_reserved_ports=32200,32768-65535
                         tc qdisc add dev public clsact""")
        cluster = Daemon("local", *MAPPING[:3], "ephemeral_ports:[32768-65535]", "--ephemeral-ports-per-container=32768",
                         "--egress-rate-limit-per-container=1250000000", "--ingress-rate-limit-per-container=1KB")
        self.addCleanup(cluster.close)
        ran = meseta("execute", "--master", f"127.0.0.1:{cluster.port}", "--command", "cat /proc/sys/net/ipv4/ip_local_port_range")
        self.assertEqual(ran.stdout, "32768\t65535\n", ran.stderr)


if __name__ == "__main__":
    unittest.main()
