"""Two network namespaces on one wire: this process plays an agent's computer, and the other one is the outside."""

import contextlib
import ctypes
import os
import shutil
import socket
import subprocess
import unittest
from collections.abc import Iterator

from rights import CONTAINERS, can_make_containers

HOST_IP = "192.0.2.1"
OUTSIDE_IP = "192.0.2.2"
FAR_IP = "198.51.100.7"  # A second address of the outside computer, which lies behind the default route.
NEW_NETWORK, NEW_MOUNTS = 0x40000000, 0x20000
LIBC = ctypes.CDLL(None, use_errno=True)


def checked(result: int) -> None:
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def need(*programs: str, root: bool = True) -> None:
    """Skips the tests without root or one of the programs. If REQUIRE_LINUX is set, they fail instead."""
    missing = [CONTAINERS] * (root and not can_make_containers()) + [program for program in programs if not shutil.which(program)]
    if missing:
        raise (RuntimeError if "REQUIRE_LINUX" in os.environ else unittest.SkipTest)("needs " + ", ".join(missing))


class Network:
    """A network namespace, by default that of this thread."""

    def __init__(self, path: str = "/proc/thread-self/ns/net") -> None:
        self.file = os.open(path, os.O_RDONLY)

    def close(self) -> None:
        os.close(self.file)

    @contextlib.contextmanager
    def entered(self) -> Iterator[None]:
        with contextlib.closing(Network()) as home:
            checked(LIBC.setns(self.file, NEW_NETWORK))
            try:
                yield
            finally:
                checked(LIBC.setns(home.file, NEW_NETWORK))

    def socket(self, *kind: int, family: int = socket.AF_INET) -> socket.socket:
        with self.entered():
            made = socket.socket(family, *kind)
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        made.settimeout(30)
        return made

    def run(self, script: str) -> str:
        with self.entered():
            return subprocess.run(["sh", "-ec", script], check=True, stdout=subprocess.PIPE, text=True).stdout


def make_computers() -> tuple[Network, Network]:
    """The host, in which this process is from now on, and the outside. The host has an empty /run."""
    need("ip", "tc", "sysctl")
    checked(LIBC.unshare(NEW_NETWORK))
    outside = Network()
    checked(LIBC.unshare(NEW_NETWORK | NEW_MOUNTS))
    host = Network()
    for computer in (host, outside):  # Strict, as in some distributions, and without the chatter of IPv6.
        computer.run("sysctl -qe net.ipv4.conf.all.rp_filter=1 net.ipv6.conf.default.disable_ipv6=1; ip link set lo up")
    host.run(f"""mount --make-rprivate /; mount -t tmpfs tmpfs /run
                 ip link add public type veth peer name wire netns /proc/{os.getpid()}/fd/{outside.file}
                 ip address add {HOST_IP}/24 dev public; ip link set public up; ip route add default via {OUTSIDE_IP}""")
    outside.run(f"""ip address add {OUTSIDE_IP}/24 dev wire; ip address add {FAR_IP}/32 dev lo; ip link set wire up
                    sysctl -q net.ipv4.conf.wire.arp_ignore=1""")
    return host, outside
