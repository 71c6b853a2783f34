"""The private network on a table of untidy hosts. In each row the application works, or `doctor` names the true cause."""

import contextlib
import os
import socket
import struct
import sys
import threading
import unittest
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from docker_engine import NO_SECCOMP, Engine
from firewalld import FIREWALL_CMD, firewalld_on, offer_firewall_cmd
from joined import Host, JoinedCase, service
from own_network import shell
from routed_machines import Machine, become_router
from two_computers import Network, need
from waiting import wait_until

OUTSIDE = "198.51.100.7"  # This process is a server and a name server there.
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
BIG = 1 << 20
WEB = service(command=f"echo web > index.html; head -c {BIG} /dev/zero > big; exec busybox httpd -f -p 0.0.0.0:80",
              publish=["8080:80"], health={"tcp": True, "interval": "200ms"}, constraints=["hostname == node"])
RESOLVER = Path("/run/resolv.conf")
OWN_TABLE = "nft 'add table inet own; add chain inet own routed { type filter hook forward priority 0; policy drop; }; "


def dns_answer(query: bytes) -> bytes:
    """Each name has the address OUTSIDE."""
    end = query.index(0, 12) + 5
    record = b"\xc0\x0c\0\1\0\1\0\0\0\5\0\4" + socket.inet_aton(OUTSIDE) if query[end - 4:end - 2] == b"\0\1" else b""
    return query[:2] + struct.pack(">5H", 0x8180, 1, len(record) > 0, 0, 0) + query[12:end] + record


def serve(listener: socket.socket, answer: Callable[[bytes], bytes]) -> socket.socket:
    def run() -> None:
        with contextlib.suppress(OSError):
            while listener.type == socket.SOCK_DGRAM:
                message, client = listener.recvfrom(512)
                listener.sendto(answer(message), client)
            while True:
                with listener.accept()[0] as connection:
                    connection.sendall(answer(connection.recv(512)))

    listener.settimeout(None)
    threading.Thread(target=run, daemon=True).start()
    return listener


def bound(network: Network, address: str, port: int, kind: int = socket.SOCK_DGRAM) -> socket.socket:
    made = network.socket(kind, family=socket.AF_INET6 if ":" in address else socket.AF_INET)
    made.bind((address, port))
    if kind == socket.SOCK_STREAM:
        made.listen()
    return made


def setUpModule() -> None:
    need("wg", "wireguard-go", "conntrack", "iptables", "busybox", "ufw")
    become_router()
    RESOLVER.touch()
    shell(f"ip address add {OUTSIDE}/32 dev lo; mount --bind {RESOLVER} /etc/resolv.conf; "
          "cp -a /etc/ufw /run/ufw; mount --bind /run/ufw /etc/ufw; cp /etc/default/ufw /run/ufw.conf; "
          "sed -i s/^IPV6=yes/IPV6=no/ /run/ufw.conf; mkdir /run/default; mv /run/ufw.conf /run/default/ufw; "
          "mount --bind /run/default /etc/default")
    for listener, answer in ((bound(Network(), OUTSIDE, 53), dns_answer),
                             (bound(Network(), OUTSIDE, 80, socket.SOCK_STREAM), lambda _: b"HTTP/1.0 200 OK\r\n\r\noutside")):
        unittest.addModuleCleanup(serve(listener, answer).close)


def fetch(host: Host, path: str = "") -> bytes:
    with contextlib.suppress(OSError), OPENER.open(f"http://{host.ip}:8080/{path}", timeout=2) as answer:
        return bytes(answer.read())
    return b""


class Row(NamedTuple):
    """A script that changes the host while the application runs, and what `doctor` must say if the application cannot work."""

    script: str
    cause: str = ""
    undo: str = "nft flush ruleset"


FIREWALLS = {
    "iptables drops by default": Row("iptables -P FORWARD DROP"),
    "iptables ends with REJECT": Row("iptables -F FORWARD; iptables -A FORWARD -j REJECT"),
    "ufw rejects": Row("ufw default reject routed; ufw allow 5050:5051/tcp; ufw logging off; ufw --force enable",
                       undo="ufw disable; nft flush ruleset"),
    "nftables has Debian's empty table": Row(OWN_TABLE.replace("drop", "accept") + "'"),
    "nftables drops by default": Row(OWN_TABLE + "'",
                                     "to the outside and from the outside to published ports; configure its chain `inet own routed`"),
    "nftables lets only instances out": Row(OWN_TABLE + """add rule inet own routed ct state established accept;
                                            add rule inet own routed iifname "meseta*" accept'""",
                                            "blocks connections from the outside to published ports;"),
    "a rule is aimed at Meseta": Row("iptables -I FORWARD -i meseta+ -m conntrack --ctstate NEW -j DROP",
                                     "blocks connections from instances to the outside;"),
    "a VPN takes all routes": Row("ip route add default dev wire table 52; ip rule add to 10.0.0.0/8 lookup 52",
                                  "a routing rule, such as a VPN's", "ip rule delete to 10.0.0.0/8 lookup 52"),
    "iptables drops DNS": Row("iptables -I FORWARD -p udp --dport 53 -j DROP", f"no answer from the name server {OUTSIDE}"),
}


class UntidyHosts(JoinedCase):
    def setUp(self) -> None:
        RESOLVER.write_text(f"nameserver {OUTSIDE}\n", encoding="utf-8")
        self.machine = Machine()
        self.machine.run("sysctl -q net.ipv4.ip_forward=0")
        self.node = self.host("node", network=self.machine)

    def up(self, *services: dict[str, object]) -> None:
        self.node.run("up", self.node.file({"namespace": "shop", "private_network": True, "services": services or [WEB]}))

    def inside(self, *command: str) -> str:
        return self.node.attempt("exec", "web", "-n", "shop", "--", *command).stdout

    def works(self, server: str = "server.test") -> bool:
        return fetch(self.node) == b"web\n" and self.inside("busybox", "timeout", "2", "busybox", "wget", "-qO-", server) == "outside"

    def findings(self) -> str:
        return "\n".join(line for line in self.node.attempt("doctor").stdout.splitlines() if line.startswith("namespace"))

    def test_each_firewall(self) -> None:
        self.node.init()
        self.up()
        for name, row in FIREWALLS.items():
            with self.subTest(name):
                self.machine.run(row.script)
                try:
                    wait_until(lambda: row.cause in self.findings() if row.cause else self.works())  # noqa: B023
                    self.assertEqual((self.works(), self.findings() == ""), (not row.cause, not row.cause))
                finally:
                    self.machine.run(row.undo)
                wait_until(lambda: self.works() and not self.findings())

    def test_firewalld_with_its_default_settings(self) -> None:
        offer_firewall_cmd()
        (self.node.home / "firewall-cmd").symlink_to(FIREWALL_CMD)  # The PATH of a host has only its home.
        self.enterContext(firewalld_on(self.machine))
        self.node.init()
        self.up()
        self.assertEqual((self.works(), self.findings()), (True, ""))
        self.machine.run("firewall-cmd --reload")
        self.assertTrue(self.works())
        wait_until(lambda: not self.findings())  # The agent may have looked at the firewall in the middle of the reload.
        self.node.run("down", "-n", "shop", "--yes")
        zones = "firewall-cmd --get-active-zones; firewall-cmd --permanent --zone=trusted --list-interfaces"
        wait_until(lambda: "meseta" not in self.machine.run(zones))

    def test_docker_before_and_after_meseta(self) -> None:
        need("dockerd")
        for is_docker_first in (False, True):
            with self.subTest(is_docker_first=is_docker_first), contextlib.ExitStack() as stack:
                if not is_docker_first:
                    self.node.init()
                    self.up()
                with self.machine.entered():
                    stack.callback(Engine(*NO_SECCOMP).close)
                self.up()
                wait_until(self.works)
                self.node.run("down", "-n", "shop", "--yes")
                wait_until(lambda: "meseta" not in self.machine.run("iptables -S; nft list tables"))
                self.assertIn("-P FORWARD DROP", self.machine.run("iptables -S FORWARD"))

    def test_a_local_resolver(self) -> None:
        self.node.init()
        for number, address in enumerate(("127.0.0.53", self.machine.ip, "::1")):
            with self.subTest(address), serve(bound(self.machine, address, 53), dns_answer), \
                    serve(bound(self.machine, address, 53, socket.SOCK_STREAM), lambda query: query[::-1]):
                self.machine.run("iptables -F INPUT; iptables -A INPUT -i meseta+ -j DROP")
                RESOLVER.write_text(f"nameserver {address}\n", encoding="utf-8")
                self.up(WEB | {"environment": {"ROUND": str(number)}})
                wait_until(self.works)
                self.assertEqual(self.inside("sh", "-c", "printf abc | busybox nc 10.208.0.1 53"), "cba")
        RESOLVER.write_text(f"nameserver {OUTSIDE}\n", encoding="utf-8")
        wait_until(lambda: self.inside("cat", "/etc/resolv.conf") == f"nameserver {OUTSIDE}\n")
        self.up(WEB | {"publish": [], "ports": [80], "networks": [{"name": "back", "internal": True}]})
        wait_until(lambda: self.inside("sh", "-c", "printf abc | busybox nc 10.208.0.1 53 || echo refused") == "refused\n")

    def test_an_overlapping_network(self) -> None:
        lan = "ip address add 10.211.55.4/24 dev wire"
        self.machine.run(lan)
        shell("ip address add 10.211.55.1/32 dev lo")
        shell(f"ip route add 10.211.55.4 via {self.machine.ip}")
        self.enterContext(serve(bound(Network(), "10.211.55.1", 80, socket.SOCK_STREAM), lambda _: b"HTTP/1.0 200 OK\r\n\r\noutside"))
        self.assertIn("expected a range", self.node.refusal("init", "--private-network-range", "10.1.1.1", *self.node.flags))
        token = self.node.init()[0]
        self.up()
        wait_until(lambda: self.works("10.211.55.1"))
        self.assertIn("already uses a different range",
                      self.node.refusal("init", "--private-network-range", "10.208.0.0/12", *self.node.flags))
        other = Machine()
        other.run("ip address add 10.193.0.1/24 dev wire")
        overlap = "the private network 10.192.0.0/12 overlaps the network 10.193.0.0/24"
        self.assertIn(overlap, self.host("other", network=other).start("join", token))
        wait_until(lambda: f"on other, {overlap}" in self.findings())

    def test_a_narrow_path(self) -> None:
        self.addCleanup(shell, "nft delete table ip path")
        shell("""nft 'add table ip path; add chain ip path narrow { type filter hook forward priority 0; };
                 add rule ip path narrow meta l4proto udp meta length gt 1300 drop'""")
        token = self.node.init()[0]
        other = self.host("other", network=Machine())
        other.start("join", token)
        self.up()
        wait_until(lambda: len(fetch(other, "big")) == BIG)
        self.assertEqual(self.findings(), "")
        shell("nft add rule ip path narrow meta l4proto udp meta length gt 500 drop")
        wait_until(lambda: "check the MTU" in self.findings())
        shell("nft add rule ip path narrow meta l4proto udp drop")
        wait_until(lambda: "open the UDP ports" in self.findings())

    def test_udp_ports_of_the_machine_and_early_senders(self) -> None:
        self.machine.run("iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT")
        self.node.init()
        self.enterContext(serve(bound(self.machine, "0.0.0.0", 51820), lambda _: b"machine"))
        client = self.enterContext(socket.socket(type=socket.SOCK_DGRAM))
        client.settimeout(0.2)

        def answer(port: int) -> bytes:
            client.sendto(b"ping", (self.machine.ip, port))
            with contextlib.suppress(OSError):
                return client.recv(9)
            return b""

        self.assertEqual(answer(5140), b"")
        echo = f"""exec {os.path.realpath(sys.executable)} -c 'import socket
port = socket.socket(type=socket.SOCK_DGRAM); port.bind(("", 7))
while True: port.sendto(*port.recvfrom(9))'"""
        self.node.attempt("up", self.node.file({"namespace": "vpn", "private_network": True,
                                                "services": [service(command=echo, publish=["51820:7/udp"])]}))
        self.up(service(command=echo, publish=["5140:7/udp"]))
        wait_until(lambda: answer(5140) == b"ping", 20)
        self.assertEqual(answer(51820), b"machine")


if __name__ == "__main__":
    unittest.main()
