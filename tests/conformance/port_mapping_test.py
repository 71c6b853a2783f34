"""Containers that share the address of their agent, and their traffic. Each case has network namespaces of its own."""

import contextlib
import os
import pathlib
import select
import shutil
import socket
import time
import unittest
from typing import Any

from case import until
from mapped_agent import MAPPING, ports
from marks import Cause, Difference, also_v0, differs, mesos
from messages import SLEEP, Json, resources
from streams import Patience
from task_case import TaskCase
from two_computers import FAR_IP, HOST_IP, OUTSIDE_IP, Network, make_computers, need

ALL_STATISTICS = Difference("statistics of sockets and SNMP with port mapping", "each kind has a flag", "are always reported",
                            Cause.RELEASED)
INGRESS_AT_ONCE = Difference("a new ingress limit after an agent's restart", "holds for running containers only with a flag",
                             "always holds for them", Cause.RELEASED)
PARTS_COUNT = Difference("a rate per CPU", "counts only whole CPUs", "also counts parts of a CPU", Cause.RELEASED)
OTHER_HANDLE = Difference("the network namespace of a container with port mapping", "has a link in `/var/run/mesos/netns`",
                          "is `/run/meseta/networks/ID/namespace`", Cause.RELEASED)

LOCALHOST = "127.0.0.1"
NETWORKS = pathlib.Path("/run/meseta/networks")
OWN_PORT, OTHER_PORT = 2000, 2500
RATE = 16_384  # Bytes per second.


def suite(*tests: str) -> tuple[str, ...]:
    return tuple(f"PortMappingIsolatorTest.ROOT_{test}" for test in tests)


class MappedCase(TaskCase):
    def setUp(self) -> None:
        super().setUp()
        self.host, self.outside = make_computers()
        self.host.run("sysctl -q net.ipv4.ip_local_port_range='57344 60999'")

    def begin(self, *agent_flags: str, **info: Any) -> None:
        super().begin(*MAPPING, *agent_flags, **info)

    def container(self, name: str = "t", port: int = OWN_PORT) -> Network:
        """Starts a task that owns this port, and returns its network."""
        self.framework.run(name, f"echo $$; {SLEEP}", resources=[*resources(), ports(port, port)])
        return self.enterContext(contextlib.closing(Network(f"/proc/{self.worker.first_line(name)}/ns/net")))

    def statistics(self, name: str = "t") -> Json:
        return until(lambda: next((one["statistics"] for one in self.worker.page("/monitor/statistics") if one["executor_id"] == name), {}))

    def connection(self, client: Network, server: Network, ip: str, port: int) -> tuple[socket.socket, socket.socket]:
        """Returns the client's and the server's end of a new TCP connection."""
        with server.socket() as listener:
            listener.bind(("", port))
            listener.listen()
            near = self.enterContext(client.socket())
            near.connect((ip, port))
            far = self.enterContext(listener.accept()[0])
        far.settimeout(Patience.seconds)
        return near, far

    def transfer(self, near: socket.socket, far: socket.socket, size: int = 100) -> None:
        data = os.urandom(size)
        near.sendall(data)
        with far.makefile("rb") as stream:
            self.assertEqual(stream.read(size), data)

    def restart(self, *flags: str) -> None:
        """Restarts the agent, and leaves the framework with only new offers."""
        self.worker.restart(*flags)
        self.worker.registered()
        self.framework.subscribe()


class Connectivity(MappedCase):
    def assert_only_the_own_port_is_reached(self, client: Network, server: Network) -> None:
        for ip in (LOCALHOST, HOST_IP):
            self.transfer(*self.connection(client, server, ip, OWN_PORT))
            self.assertRaises(ConnectionRefusedError, self.connection, client, server, ip, OTHER_PORT)
            near, own, other, hosts = (self.enterContext(one.socket(socket.SOCK_DGRAM)) for one in (client, server, server, self.host))
            for receiver, port in ((own, OWN_PORT), (other, OTHER_PORT), (hosts, OTHER_PORT)):
                receiver.bind((ip, port))
            for port in (OTHER_PORT, OWN_PORT):
                near.sendto(str(port).encode(), (ip, port))
            self.assertEqual((int(own.recv(10)), int(hosts.recv(10))), (OWN_PORT, OTHER_PORT))
            self.assertEqual(select.select([other], [], [], 0)[0], [])

    @also_v0
    @mesos(*suite("NC_ContainerToContainerTCP", "NC_ContainerToContainerUDP", "NC_HostToContainerTCP", "NC_HostToContainerUDP"))
    def test_the_host_and_other_containers_reach_a_container_only_on_its_ports(self) -> None:
        self.begin()
        server = self.container()
        self.assert_only_the_own_port_is_reached(self.host, server)
        self.assert_only_the_own_port_is_reached(self.container("client", OWN_PORT + 1), server)

    @also_v0
    @mesos(*suite("ContainerICMPExternal", "ContainerICMPInternal", "ContainerARPExternal"))
    def test_a_task_gets_answers_to_icmp_and_arp(self) -> None:
        need("busybox")
        self.begin()
        pings = [f"busybox ping -c 1 -W 60 {ip}" for ip in (LOCALHOST, HOST_IP, FAR_IP)]
        self.finishes(" && ".join([*pings, f"busybox arping -f -w 60 -I eth0 {OUTSIDE_IP}"]))

    @also_v0
    @mesos(*suite("DNS"))
    def test_the_answer_of_a_name_server_reaches_the_container(self) -> None:
        self.begin()
        with self.container().socket(socket.SOCK_DGRAM) as client, self.outside.socket(socket.SOCK_DGRAM) as server:
            server.bind((FAR_IP, 53))
            client.sendto(b"question", (FAR_IP, 53))
            server.sendto(b"answer", server.recvfrom(100)[1])
            self.assertEqual(client.recv(100), b"answer")

    @also_v0
    @mesos(*suite("TooManyContainers", "CleanupNotIsolated"))
    def test_a_container_needs_a_free_block_of_ephemeral_ports(self) -> None:
        self.begin("--ephemeral-ports-per-container", "16384")  # The agent has room for one block.
        self.framework.launch("broken", command_info={"value": "true", "uris": [{"value": str(self.folder / "absent")}]})
        self.assertIn("cannot fetch", self.framework.until("broken", "TASK_FAILED")["message"])
        self.container()
        self.framework.launch("second")
        self.assertIn("no block of 16384 ephemeral ports is free", self.framework.until("second", "TASK_FAILED")["message"])


class Traffic(MappedCase):
    def assert_is_limited(self, near: socket.socket, far: socket.socket) -> None:
        """Sends what the limit permits in 0.6 s. The first burst saves 0.1 s, and a busy machine can only add time."""
        began = time.monotonic()
        self.transfer(near, far, RATE * 6 // 10)
        near.shutdown(socket.SHUT_WR)  # One large packet can pass at once. Then the packet after it waits.
        self.assertEqual(far.recv(1), b"")
        self.assertGreater(time.monotonic() - began, 0.3)

    @also_v0
    @mesos(*suite("NC_SmallEgressLimit", "NC_SmallIngressLimit"))
    def test_limits_slow_down_both_directions(self) -> None:
        self.begin("--egress_rate_limit_per_container", f"{RATE}B", "--ingress_rate_limit_per_container", f"{RATE}B")
        inside = self.container()
        self.assert_is_limited(*self.connection(inside, self.host, LOCALHOST, OTHER_PORT))
        self.assert_is_limited(*self.connection(self.host, inside, LOCALHOST, OWN_PORT))
        self.assert_has(self.statistics(), net_tx_rate_limit=RATE, net_rx_rate_limit=RATE)

    def begin_with_rates(self, per_cpu: str, least: int, most: int, *flags: str) -> None:
        self.begin(*flags, *(flag for way in ("egress", "ingress") for flag in (
            f"--{way}_rate_per_cpu={per_cpu}", f"--minimum_{way}_rate_limit={least}B", f"--maximum_{way}_rate_limit={most}B")))

    def assert_limits_grow(self, *steps: tuple[float, float]) -> None:
        """Each step adds a task with so many CPUs to an executor that has half a CPU, and names the limit that follows."""
        executor = self.executor(resources=resources(cpus=0.5))
        for number, (cpus, limit) in enumerate(steps):
            self.framework.launch(f"t{number}", executor=executor.info, resources=resources(cpus))
            if number == 0:
                executor.subscribe()
            executor.next("LAUNCH")
            until(lambda: [self.statistics("e").get(f"net_{way}_rate_limit") for way in ("tx", "rx")] == [limit, limit])

    @mesos(*suite("ScaleEgressWithCPU", "ScaleIngressWithCPU"))
    @differs(PARTS_COUNT)
    def test_limits_follow_the_cpus_of_an_executor_within_their_bounds(self) -> None:
        self.begin_with_rates(f"{RATE}B", 2 * RATE, 4 * RATE)
        self.assert_limits_grow((0.5, 2 * RATE), (2.5, 3.5 * RATE), (2, 4 * RATE))

    @mesos(*suite("ScaleEgressWithCPUAutoConfig", "ScaleIngressWithCPUAutoConfig"))
    @differs(PARTS_COUNT)
    def test_an_automatic_rate_divides_the_given_speed_among_the_cpus(self) -> None:
        self.begin_with_rates("auto", 2000, 4000, "--network_link_speed=8000B")  # The agent has 8 CPUs.
        for way in ("egress", "ingress"):
            self.assertEqual(self.worker.metric(f"port_mapping/per_cpu_{way}_rate_limit"), 1000)
        self.assert_limits_grow((0.5, 2000), (2.5, 3500), (2, 4000))

    @mesos(*suite("ScaleEgressWithCPULarge"))
    def test_an_automatic_rate_can_exceed_32_bits(self) -> None:
        self.begin_with_rates("auto", 2 * 10**9, 11 * 10**9, "--network_link_speed=12500000000B")
        self.assert_limits_grow((0.5, 2 * 10**9), (3, 6_250_000_000), (3.5, 11 * 10**9))

    def test_an_automatic_rate_asks_the_link_for_its_speed(self) -> None:
        self.begin("--egress_rate_per_cpu=auto")
        self.container()
        self.assertEqual(self.worker.metric("port_mapping/per_cpu_egress_rate_limit"), 10**10 // 8 // 8)  # A veth reports 10 Gbit/s.

    @mesos(*suite("Upgrade"))
    @differs(INGRESS_AT_ONCE)
    def test_a_restart_adds_and_removes_the_limits_of_a_running_container(self) -> None:
        self.begin(checkpoint=True)
        self.container()
        self.assert_has(self.statistics(), net_tx_rate_limit=None, net_rx_rate_limit=None)
        for rate in (RATE, 0):
            self.restart("--egress-rate-limit-per-container", f"{rate}B", "--ingress-rate-limit-per-container", f"{rate}B")
            until(lambda: [self.statistics().get(f"net_{way}_rate_limit", 0) for way in ("tx", "rx")] == [rate, rate])

    @also_v0
    @mesos(*suite("NC_PortMappingStatistics"))
    @differs(ALL_STATISTICS)
    def test_statistics_have_connections_round_trip_times_and_ephemeral_ports(self) -> None:
        self.begin()
        near, far = self.connection(self.container(), self.host, HOST_IP, OTHER_PORT)
        self.transfer(near, far)
        seen = until(lambda: (found := self.statistics()).get("net_tcp_active_connections") == 1 and found)
        self.assertEqual(seen["net_tcp_time_wait_connections"], 0)
        for percentile in (50, 90, 95, 99):
            self.assertGreater(seen[f"net_tcp_rtt_microsecs_p{percentile}"], 0)
        self.assertIn("RetransSegs", seen["net_snmp_statistics"]["tcp_stats"])
        block = range(seen["net_ephemeral_ports"]["begin"], seen["net_ephemeral_ports"]["end"] + 1)
        self.assertEqual(len(block), 1024)
        self.assertIn(far.getpeername()[1], block)

    @mesos(*suite("NC_PortMappingRateStatistics"))
    def test_statistics_have_percentiles_of_rates(self) -> None:
        self.begin(f"--ingress_rate_limit_per_container={RATE}B", "--network_enable_rate_statistics",
                   "--network_rate_statistics_window=5secs", "--network_rate_statistics_interval=50ms")
        near, far = self.connection(self.host, self.container(), LOCALHOST, OWN_PORT)
        until(lambda: "rx_rate" in self.statistics()["net_rate_statistics"])
        self.assert_is_limited(near, far)
        until(lambda: (found := self.statistics()["net_rate_statistics"])["rx_rate"]["max"] > found["tx_rate"]["max"] > 0)
        [container] = self.worker.call("GET_CONTAINERS")["containers"]
        rates = container["resource_statistics"]["net_rate_statistics"]
        self.assert_has(rates, sampling_window_secs=5, sampling_interval_secs=0.05)
        for name in (f"{way}_{kind}rate" for way in ("rx", "tx") for kind in ("", "packet_", "drop_", "error_")):
            self.assertLessEqual(int(rates[name]["p90"]), int(rates[name]["max"]))
            self.assertIn(int(rates[name]["samples"]), range(1, 101))


class Recovery(MappedCase):
    def links_and_filters(self) -> str:
        return self.host.run("ip -brief link | cut -d' ' -f1; tc filter show dev public ingress; tc filter show dev lo ingress")

    @also_v0
    @mesos("PortMappingMesosTest.ROOT_CGROUPS_RecoverMixedContainers")
    def test_containers_with_and_without_port_mapping_survive_together(self) -> None:
        TaskCase.begin(self, "--resources", "cpus:8;mem:4096;ports:[2000-2999]", checkpoint=True)
        self.framework.run("plain")
        self.restart(*MAPPING)
        inside = self.container()
        self.restart()
        until(lambda: "net_rx_bytes" in self.statistics())
        self.assertNotIn("net_rx_bytes", self.statistics("plain"))
        self.transfer(*self.connection(self.outside, inside, HOST_IP, OWN_PORT))
        for name in ("plain", "t"):
            self.framework.kill(name)
            self.framework.until(name, "TASK_KILLED")

    @also_v0
    @mesos("PortMappingMesosTest.ROOT_CGROUPS_CleanUpOrphan")
    def test_an_agent_that_has_lost_its_records_removes_the_networks_of_its_containers(self) -> None:
        self.begin(checkpoint=True)
        idle = self.links_and_filters()
        self.container("a")
        self.container("b", OWN_PORT + 1)
        self.assertNotEqual(self.links_and_filters(), idle)
        self.worker.crash()
        shutil.rmtree(pathlib.Path(self.worker.folder.name, "agents/0/meta"))
        self.worker.restart()
        until(lambda: self.links_and_filters() == idle and not os.listdir(NETWORKS))

    @mesos("PortMappingMesosTest.ROOT_NetworkNamespaceHandleSymlink")
    @differs(OTHER_HANDLE)
    def test_the_id_of_a_container_leads_to_its_network_until_it_ends(self) -> None:
        self.begin()
        inside = self.container()
        [container] = self.worker.page("/containers")
        handle = NETWORKS / container["container_id"] / "namespace"
        self.assertEqual(handle.stat().st_ino, os.fstat(inside.file).st_ino)
        self.framework.kill()
        self.goes("t", "KILLED")
        until(lambda: not handle.exists())


if __name__ == "__main__":
    unittest.main()
