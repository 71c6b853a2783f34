"""A test case with an agent that maps ports, on a computer of its own."""

import os
import socket
import unittest
from collections.abc import Iterator
from typing import Any

from cluster import Daemon, wait_until
from framework import scalar
from two_computers import Network, make_computers

MAPPING = ("--isolation", "network/port_mapping",
           "--resources", "cpus:8;mem:4096;ports:[2000-2999];ephemeral_ports:[32768-57343]")


def ports(begin: int, end: int) -> dict[str, Any]:
    return {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": begin, "end": end}]}}


class MappedAgent(unittest.TestCase):
    FLAGS: tuple[str, ...] = ()

    def setUp(self) -> None:
        self.host, self.outside = make_computers()
        self.host.run("sysctl -q net.ipv4.ip_local_port_range='57344 60999' net.ipv4.tcp_keepalive_time=77")
        self.master = Daemon("master", "--allocation-interval", "10ms")
        self.addCleanup(self.master.close)
        self.agent = Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", *MAPPING, *self.FLAGS)
        self.addCleanup(self.agent.close)
        self.idle = self.kernel_state()
        self.framework = self.master.framework(failover_timeout=600, checkpoint=True)
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.framework.next("SUBSCRIBED")
        self.offers: list[dict[str, Any]] = []

    def tearDown(self) -> None:
        """Each test also shows that its containers leave nothing."""
        self.framework.call("TEARDOWN")
        wait_until(lambda: not os.listdir("/run/meseta/networks"))
        self.assertEqual(self.kernel_state(), self.idle)

    def kernel_state(self) -> str:
        """Mounts that are older than the host's own /run are those of the real computer, and can go at any time."""
        return self.host.run("""ip -brief link | cut -d' ' -f1; tac /proc/mounts | sed -n '\\| /run |q; \\|/run/meseta|p'
                                tc filter show dev public ingress; tc filter show dev lo ingress""")

    def hear(self, events: Iterator[dict[str, Any]]) -> dict[str, Any]:
        """Keeps offers and acknowledges updates. Returns the status of the next event, if it has one."""
        event = next(events)
        self.offers += event.get("offers", {}).get("offers", [])
        self.offers = [offer for offer in self.offers if offer["id"] != event.get("rescind", {}).get("offer_id")]
        status = event.get("update", {}).get("status", {})
        self.framework.acknowledge(status)
        return status

    def launch(self, *tasks: dict[str, Any]) -> None:
        events = self.framework.events()
        while not self.offers:
            self.hear(events)
        offers, self.offers = self.offers, []
        infos = [{"task_id": {"value": task["name"]}, "agent_id": offers[0]["agent_id"], **task} for task in tasks]
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "filters": {"refuse_seconds": 0},
                                              "operations": [{"type": "LAUNCH", "launch": {"task_infos": infos}}]})

    def reaches(self, state: str, *names: str) -> dict[str, Any]:
        """Waits until all of these tasks have been in the state. Returns the last status."""
        awaited = set(names)
        events = self.framework.events()
        while awaited:
            status = self.hear(events)
            if status and status["task_id"]["value"] in awaited:
                self.assertIn(status["state"], ("TASK_STARTING", "TASK_RUNNING", state), status)
                if status["state"] == state:
                    awaited.remove(status["task_id"]["value"])
        return status

    def start(self, name: str, *resources: dict[str, Any], cpus: float = 0.1, **more: Any) -> Network:
        """The network in which the task finds itself."""
        self.launch({"name": name, "command": {"value": "echo $$; exec sleep 1000"},
                     "resources": [scalar("cpus", cpus), *resources], **more})
        self.reaches("TASK_RUNNING", name)
        return self.network_of(name)

    def network_of(self, executor: str) -> Network:
        return Network(f"/proc/{self.agent.first_line(executor)}/ns/net")

    def kill(self, name: str) -> None:
        self.framework.call("KILL", kill={"task_id": {"value": name}})
        self.reaches("TASK_KILLED", name)

    def statistics(self, name: str, page: str = "/monitor/statistics.json") -> dict[str, Any]:
        return next((each["statistics"] for each in self.agent.page(page) if each["executor_id"] == name), {})

    def connection(self, client: Network, server: Network, ip: str, port: int) -> tuple[socket.socket, socket.socket]:
        """Both ends of it."""
        with server.socket() as listener:
            listener.bind(("", port))
            listener.listen()
            near = self.enterContext(client.socket())
            near.connect((ip, port))
            far = self.enterContext(listener.accept()[0])
        far.settimeout(30)
        return near, far

    def connects(self, client: Network, server: Network, ip: str, port: int) -> bool:
        try:
            self.connection(client, server, ip, port)
        except ConnectionRefusedError:
            return False
        return True
