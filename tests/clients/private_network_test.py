"""Three machines with a private network, over both tunnels: names and published ports under load, while things change and fail."""

import concurrent.futures
import contextlib
import json
import os
import signal
import socket
import threading
import time
import unittest
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from joined import Host, JoinedCase, service
from own_network import shell
from routed_machines import Machine, become_router
from sizes import sized
from two_computers import need
from waiting import wait_until

SERVE = 'echo {0} > index.html; mkdir cgi-bin; printf "#!/bin/sh\\necho; echo \\$REMOTE_ADDR" > cgi-bin/peer; chmod +x cgi-bin/peer; ' \
        'exec busybox httpd -f -p 0.0.0.0:80'
ECHO = """exec python3 -c 'import socket
port = socket.socket(type=socket.SOCK_DGRAM); port.bind(("", 7))
while True: port.sendto(*port.recvfrom(9))'"""
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
ASK = "while :; do busybox timeout 5 busybox wget -q -O- http://web/ 2>&1 || echo failed; sleep 0.05; done"


def setUpModule() -> None:
    need("wg", "wireguard-go", "conntrack", "iptables", "busybox")
    become_router()


def web(text: str, **more: object) -> dict[str, object]:
    return service(command=SERVE.format(text), **{"instances": 2, "spread": "hostname", "publish": ["8080:80"], "stop_grace": "300ms",
                                                  "update": {"healthy_for": "10ms", "drain": "2s"},  # For a busy computer.
                                                  "health": {"tcp": True, "interval": "200ms"}, **more})


def echoes(client: socket.socket) -> bool:
    with contextlib.suppress(OSError):
        client.send(b"ping")
        return client.recv(9) == b"ping"
    return False


def fetch(host: Host, port: int = 8080, path: str = "", patience: float = 5) -> str:
    try:
        with OPENER.open(f"http://{host.ip}:{port}/{path}", timeout=patience) as answer:
            return str(answer.read().decode().strip())
    except OSError as error:
        return f"failed: {error}"


def agent_pid(host: Host) -> int:
    return int(shell(f"pgrep -f '[ ]agent .*{host.folder}'"))


class ThreeMachines(JoinedCase):
    def start(self, tunnel: str, more: str = "") -> None:
        self.hosts = [self.host(name, network=Machine()) for name in ("first", "second", "third")]
        self.first = self.hosts[0]
        token = self.first.init()[0]
        self.first.stop()
        with (self.first.folder / "master/master.yaml").open("a", encoding="utf-8") as settings:
            settings.write(f"private_network_tunnel: {tunnel}\n{more}")
        self.first.start("init")
        for host in self.hosts[1:]:
            host.start("join", token)

    def up(self, *services: dict[str, object]) -> None:
        self.first.run("up", self.first.file({"namespace": "shop", "private_network": True, "services": services}))

    def listed(self) -> Any:
        return json.loads(self.first.run("ps", "-n", "shop", "--json"))

    def said(self) -> list[str]:
        return [line.split(" | ")[1] for line in self.first.run("logs", "-n", "shop", "client").splitlines()]

    def await_more(self, text: str) -> None:
        before = self.said().count(text)
        wait_until(lambda: self.said().count(text) > before + 10)

    @contextlib.contextmanager
    def load(self) -> Iterator[list[str]]:
        """The answers at the published port of each machine."""
        answers: list[str] = []
        ending = threading.Event()

        def ask() -> None:
            while not ending.wait(0.02):
                answers.extend(fetch(host) for host in self.hosts)

        thread = threading.Thread(target=ask)
        thread.start()
        try:
            yield answers
        finally:
            ending.set()
            thread.join()

    def assert_nothing_is_left(self) -> None:
        self.first.run("down", "-n", "shop", "--yes")
        wait_until(lambda: not list(Path("/run/meseta/routers").iterdir()))
        for host in self.hosts:
            assert host.network
            with host.network.entered():
                self.assertNotIn("meseta", shell("ip link; ip route; nft list ruleset; iptables -S"))

    def test_no_request_fails_while_instances_move_and_daemons_die(self) -> None:
        self.start("wireguard")
        client = service("client", command=ASK, depends_on=["web"])
        self.up(web("one"), client)
        assert self.first.network
        with self.first.network.entered():
            in_kernel = "meseta" in shell("ip link show type wireguard")
        self.assertEqual("uses wireguard-go" in self.first.attempt("doctor").stdout, not in_kernel)
        with self.load() as answers:
            self.up(web("two"), client)
            self.first.run("scale", "-n", "shop", "web=3")
            self.first.run("drain", "third")
            self.first.run("scale", "-n", "shop", "web=2")
            for host in self.hosts[1::-1]:  # The second has the only master.
                os.kill(agent_pid(host), signal.SIGKILL)
                host.stop(signal.SIGKILL)
                time.sleep(0.5)
                host.start("init" if host is self.first else "join")
                self.await_more("two")
        self.assertEqual(set(answers), {"one", "two"})
        self.assertLessEqual(set(self.said()), {"one", "two"})
        self.assert_nothing_is_left()

    def test_no_request_fails_during_an_update_and_a_drain_while_an_agent_is_down(self) -> None:
        self.start("vxlan")
        third = self.hosts[2]
        usual = {"instances": 1, "constraints": ["hostname != third"], "update": {"healthy_for": "10ms"}}  # The drain time is 1 s.
        self.up(web("one", **usual))
        changes: list[Callable[[], object]] = [
            lambda: self.up(web("two", **usual)),
            lambda: self.first.run("drain", self.listed()["services"][0]["instances"][0]["hostname"])]
        with self.load() as answers, concurrent.futures.ThreadPoolExecutor() as pool:
            for change in changes:
                third.stop()
                changed = pool.submit(change)
                time.sleep(5)
                third.start("join")
                changed.result()
                time.sleep(2)
        self.assertEqual(set(answers), {"one", "two"})

    def test_only_the_connections_of_a_dead_machine_fail(self) -> None:
        self.start("vxlan", "agent_ping_timeout: 3s\nmax_agent_ping_timeouts: 3\n")
        self.up(web("one", instances=3, publish=["8080:80", {"port": 8082, "to": 80, "keep_client_address": True}]),
                service("echo", command=ECHO, publish=["7/udp"], constraints=["hostname == second"]))
        with socket.socket(type=socket.SOCK_DGRAM) as client:
            client.settimeout(0.5)
            client.connect((self.first.ip, 7))
            wait_until(lambda: echoes(client))
            self.first.run("restart", "-n", "shop", "echo")
            wait_until(lambda: echoes(client))  # The flow has moved to the new instance.
        dead = self.hosts.pop()
        assert dead.network
        dead.network.run("ip link set wire down")
        self.assertEqual([fetch(host, 8082) for host in self.hosts], ["one"] * 2)
        wait_until(lambda: all(fetch(host, patience=1) == "one" for host in self.hosts * 15))
        with self.load() as answers:
            wait_until(lambda: len(answers) > 100)
        self.assertEqual(set(answers), {"one"})

    def test_routers_avoid_a_dead_machine_without_a_leader_and_return_to_it(self) -> None:
        self.start("wireguard")
        self.up(web("$MESOS_TASK_ID", instances=3))
        second, dead = self.hosts[1:]
        assert dead.network

        def all_answer(count: int) -> bool:
            found = set()
            for _ in range(40):
                found.add(answer := fetch(second, patience=1))
                if answer.startswith("failed"):
                    return False
            return len(found) == count

        wait_until(lambda: all_answer(3))
        self.first.stop(signal.SIGKILL)  # It has the only master. Its instance runs on.
        dead.network.run("ip link set wire down")
        with concurrent.futures.ThreadPoolExecutor(20) as pool:  # Some of these connections begin with the dead instance.
            early = list(pool.map(lambda _: fetch(second, patience=40), range(20)))
        self.assertEqual([it for it in early if it.startswith("failed")], [])
        wait_until(lambda: all_answer(2))
        dead.network.run(f"ip link set wire up; ip route add default via {dead.ip[:-1]}1")
        wait_until(lambda: all_answer(3))
        self.first.start("init")
        self.assert_nothing_is_left()

    def test_nothing_is_left_after_kills_while_instances_come_and_go(self) -> None:
        self.start("vxlan")
        second = self.hosts[1]
        for step in range(sized(3, 20)):
            file = self.first.file({"namespace": "shop", "private_network": True, "services": [web(str(step), instances=3)]})
            with self.first.popen(*(("down", "-n", "shop", "--yes") if step % 3 == 2 else ("up", file))) as command:
                time.sleep(0.1 + step * 0.37 % 1.5)
                os.kill(agent_pid(second), signal.SIGKILL)
                second.stop(signal.SIGKILL)
                second.start("join")
                command.communicate(timeout=150)
        self.up(web("last", instances=3))
        self.assertEqual([fetch(host) for host in self.hosts], ["last"] * 3)
        self.assert_nothing_is_left()
        self.assertEqual(list(Path("/run/meseta/networks").glob("*")), [])

    def test_a_machine_forwards_for_its_instances_and_for_nobody_else(self) -> None:
        self.start("vxlan")
        host, behind, beside = self.hosts[1], Machine(), Machine()
        assert host.network
        machine = host.network
        machine.run("sysctl -q net.ipv4.ip_forward=0; iptables -A FORWARD -j REJECT; "
                    "ip link add back type bridge; ip address add 198.19.0.1/24 dev back; ip link set back up")
        for number, guest in ((2, behind), (3, beside)):
            machine.run(f"ip link add port{number} type veth peer name front netns /proc/{os.getpid()}/fd/{guest.file}; "
                        f"ip link set port{number} master back up")
            guest.run(f"ip link set wire down; ip address add 198.19.0.{number}/24 dev front; ip link set front up; "
                      "ip route replace default via 198.19.0.1")
        shell(f"ip route add 198.19.0.0/24 via {host.ip}")
        with behind.entered():
            self.enterContext(socket.create_server(("198.19.0.2", 80)))

        def routes() -> bool:
            with contextlib.suppress(OSError), socket.create_connection(("198.19.0.2", 80), timeout=0.5):
                return True
            return False

        def settings() -> set[str]:
            with machine.entered():
                return set(shell("cd /proc/sys/net/ipv4; cat ip_forward conf/*/forwarding").split())

        self.up(web("one", instances=3))
        self.assertEqual(fetch(host), "one")
        machine.run("iptables -D FORWARD -j REJECT")
        self.assertFalse(routes())
        with beside.entered():
            wait_until(routes)  # The bridge carries its own traffic.
        for damage in ("ip address flush label 'meseta*'", "ip route flush root 10.208.0.0/12"):
            machine.run(damage)
            wait_until(lambda: fetch(host, patience=1) == "one")
        self.assert_nothing_is_left()
        self.assertEqual(settings(), {"0"})
        self.up(web("two", instances=3))
        machine.run("sysctl -q net.ipv4.ip_forward=1")  # So does Docker, or the server of a VPN.
        wait_until(routes)
        self.assert_nothing_is_left()
        self.assertEqual(settings(), {"1"})

    def test_ports_with_firewalls(self) -> None:
        self.start("vxlan")
        second = self.hosts[1]
        assert second.network
        second.network.run("iptables -P FORWARD DROP")
        self.up(web("one", instances=3, publish=["8080:80", "127.0.0.1:8081:80", {"port": 8082, "to": 80, "keep_client_address": True}]))
        self.assertEqual([fetch(host) for host in self.hosts], ["one"] * 3)
        self.assertRegex(fetch(second, 8080, "cgi-bin/peer"), r"^10\.223\.")
        self.assertEqual(fetch(second, 8082, "cgi-bin/peer"), second.ip[:-1] + "1")
        self.assertIn("refused", fetch(second, 8081))
        with second.network.entered():
            self.assertEqual(shell("busybox wget -q -O- http://127.0.0.1:8081/"), "one\n")
        second.network.run("nft flush ruleset; iptables -P FORWARD DROP")
        wait_until(lambda: fetch(second) == "one")
        with second.network.entered():
            late = socket.create_server(("0.0.0.0", 8080))
        with late:
            time.sleep(2.5)  # The agent looks every 2 s.
            self.assertEqual(fetch(second), "one")
        for port, why in ((5051, "5051"), (31000, "31000"), (8080, "shop")):
            other = {"namespace": "blog", "private_network": True, "services": [web("x", publish=[f"{port}:80"])]}
            self.assertIn(why, self.first.refusal("up", self.first.file(other)))
        self.assert_nothing_is_left()


if __name__ == "__main__":
    unittest.main()
