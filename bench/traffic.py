#!/usr/bin/env python3
"""Measure the private network between two machines beside their bare link, and what it adds to the start of an instance.

The machines are network namespaces, so it needs root. bench/README.md has the method.
"""

import argparse
import contextlib
import json
import os
import socket
import statistics
import sys
import threading
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from joined import Host, service  # noqa: E402
from own_network import shell  # noqa: E402
from routed_machines import Machine, become_router  # noqa: E402
from two_computers import Network  # noqa: E402

BLOCK = bytes(1 << 20)
Ends = tuple[socket.socket, socket.socket]


def connect(client: Network, server: Network, ip: str) -> Ends:
    with server.socket() as listener:
        listener.bind(("", 0))
        listener.listen()
        first = client.socket()
        first.connect((ip, listener.getsockname()[1]))
        first.settimeout(None)
        return first, listener.accept()[0]


def round_trip(ends: Ends, seconds: float) -> float:
    """In microseconds. One thread plays both ends, so no time goes to waking another."""
    begun, count = time.monotonic(), 0
    while time.monotonic() - begun < seconds:
        for sender, receiver in (ends, ends[::-1]):
            sender.send(b"x")
            receiver.recv(1)
        count += 1
    return (time.monotonic() - begun) / count * 1e6


def throughput(ends: Ends, seconds: float) -> float:
    """In Gbit/s. It ends the connection."""
    def drain() -> None:
        room = bytearray(len(BLOCK))
        while ends[1].recv_into(room):
            pass

    reader = threading.Thread(target=drain)
    reader.start()
    begun, sent = time.monotonic(), 0
    while time.monotonic() - begun < seconds:
        sent += ends[0].send(BLOCK)
    ends[0].close()
    reader.join()
    ends[1].close()
    return sent * 8e-9 / (time.monotonic() - begun)


def up(first: Host, private: bool, *services: dict[str, object]) -> None:
    first.run("up", first.file({"namespace": "private" if private else "plain", "private_network": private, "services": services}))


def start_time(first: Host, private: bool, turn: int) -> float:
    """In milliseconds, from the agent's first update of the instance until its program reads the clock."""
    up(first, private, service("new", command=f"date +%s.%N; exec sleep {600 + turn}", constraints=["hostname == second"]))
    began = float(first.run("logs", "new", "-n", "private" if private else "plain").split(" | ")[-1])
    tasks = json.loads(first.ask(first.master, "/tasks")[1])["tasks"]
    return (began - max(float(task["statuses"][0]["timestamp"]) for task in tasks if task["name"] == "new")) * 1e3


def measure(stack: contextlib.ExitStack, tunnel: str, seconds: float, rounds: int) -> None:
    machines = Machine(), Machine()
    first, second = (Host(stack.callback, name, network=one) for name, one in zip(("first", "second"), machines))
    token = first.init()[0]
    first.stop()
    with (first.folder / "master/master.yaml").open("a", encoding="utf-8") as settings:
        settings.write(f"private_network_tunnel: {tunnel}\n")
    first.start("init")
    second.start("join", token)
    up(first, True, *(service(name, command=f"exec sleep 60{number}{os.getpid()}", constraints=[f"hostname == {name}"])
                      for number, name in enumerate(("first", "second"))))
    pids = [int(shell(f"pgrep -xf 'sleep 60{number}{os.getpid()}'")) for number in (0, 1)]
    client, server = (Network(f"/proc/{pid}/ns/net") for pid in pids)
    address = first.run("exec", "first", "-n", "private", "--", "getent", "hosts", "second").split()[0]
    paths = {"bare link": (*machines, second.ip), tunnel: (client, server, address)}
    trips: dict[str, list[float]] = {name: [] for name in paths}
    rates: dict[str, list[float]] = {name: [] for name in paths}
    for _ in range(rounds):
        for name, path in paths.items():
            ends = connect(*path)
            trips[name].append(round_trip(ends, seconds))
            rates[name].append(throughput(ends, seconds))
    for name in paths:
        print(f"{name:10} {statistics.median(rates[name]):6.2f} Gbit/s, round trip {statistics.median(trips[name]):6.1f} us")
    starts = [[start_time(first, private, turn) for private in (False, True)] for turn in range(rounds)]
    plain, private = map(statistics.median, zip(*starts))
    print(f"start of an instance: {plain:.0f} ms in the agent's network, {private:.0f} ms in the private one")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--tunnel", choices=("vxlan", "wireguard"), default="vxlan", help="between the machines")
    parser.add_argument("--seconds", type=float, default=1, help="of each measurement")
    parser.add_argument("--rounds", type=int, default=7, help="measurements of each kind")
    flags = parser.parse_args()
    if not (0 < flags.seconds <= 100 and 1 <= flags.rounds <= 100):
        parser.error("expected at most 100 seconds, and 1 to 100 rounds")
    try:
        become_router()
    except unittest.SkipTest as reason:
        return print(f"skipped: {reason}")
    with contextlib.ExitStack() as stack:
        measure(stack, flags.tunnel, flags.seconds, flags.rounds)


if __name__ == "__main__":
    main()
