"""Machines that are network namespaces. This process is their router: it reaches each, and can cut them from each other."""

import itertools
import os
from collections.abc import Iterable

from own_network import enter_own_network, shell
from two_computers import LIBC, NEW_NETWORK, Network, checked


class Machine(Network):
    numbers = itertools.count(1)

    def __init__(self) -> None:
        router = Network()
        with router.entered():
            checked(LIBC.unshare(NEW_NETWORK))
            super().__init__()
        router.close()
        number = next(self.numbers)
        self.ip, gateway = f"198.18.{number}.2", f"198.18.{number}.1"
        shell(f"ip link add to{number} type veth peer name wire netns /proc/{os.getpid()}/fd/{self.file} && "
              f"ip address add {gateway}/24 dev to{number} && ip link set to{number} up")
        self.run(f"ip link set lo up; ip address add {self.ip}/24 dev wire; ip link set wire up; ip route add default via {gateway}")


def become_router() -> None:
    enter_own_network("nft", "sysctl")
    shell("""sysctl -q net.ipv4.ip_forward=1 && nft 'add table ip faults; add set ip faults cut { type ipv4_addr . ipv4_addr; };
             add chain ip faults between { type filter hook forward priority 0; };
             add rule ip faults between ip saddr . ip daddr @cut drop'""")


def drop_packets(senders: Iterable[Machine], receivers: Iterable[Machine]) -> None:
    pairs = ", ".join(f"{sender.ip} . {receiver.ip}" for sender, receiver in itertools.product(senders, receivers))
    shell(f"nft 'add element ip faults cut {{ {pairs} }}'")


def drop_no_packets() -> None:
    shell("nft flush set ip faults cut")
