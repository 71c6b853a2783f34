#!/usr/bin/env python3
"""Measure masters on ZooKeeper and etcd, beside SQLite: failover, loading of the registry, and tasks per second.

It starts one server of each store, with its usual timing. bench/README.md has the method.
"""

import argparse
import contextlib
import os
import signal
import statistics
import subprocess
import sys
import time
import unittest
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import RESOURCES, Daemon, leads  # noqa: E402
from framework import Framework, Refused  # noqa: E402
from store_servers import Etcd, StoreServer, ZooKeeper  # noqa: E402
from waiting import attempts  # noqa: E402

Stores = dict[str, StoreServer | None]  # None is SQLite.
ENDS = {"stopped in order": signal.SIGTERM, "killed": signal.SIGKILL, "hangs": signal.SIGSTOP}


def show(what: str, store: str, values: list[float], form: str, note: str) -> None:
    spread = f"({min(values):{form}} to {max(values):{form}})"
    print(f"{what:37} {store:10} {statistics.median(values):>7{form}} {spread:20} {note}", flush=True)


def await_leader(masters: list[Daemon]) -> Daemon:
    return next(master for _ in attempts("a leader", patience=700, pause_max=0.01) for master in masters if leads(master))


def await_offers(framework: Framework, masters: list[Daemon], agents: int) -> None:
    """Until the leader has offered each agent."""
    for _ in attempts("offers", pause_max=0.01):
        framework.address = ("127.0.0.1", await_leader(masters).port)
        offered = set()
        with contextlib.suppress(Refused, ConnectionError):
            framework.subscribe()
            for event in framework.events():
                offered |= {offer["agent_id"]["value"] for offer in event.get("offers", {}).get("offers", [])}
                if len(offered) == agents:
                    return


def fail_over(flags: argparse.Namespace, store: str, url: str) -> None:
    with contextlib.ExitStack() as stack:
        def daemon(*arguments: str) -> Daemon:
            return stack.enter_context(contextlib.closing(Daemon(*arguments)))

        masters = [daemon("master", "--store", url, "--session-timeout", f"{flags.session_timeout}s") for _ in range(3)]
        for _ in range(flags.agents):
            daemon("agent", "--master", url, *RESOURCES)
        framework = masters[0].framework(failover_timeout=3600)
        await_offers(framework, masters, flags.agents)

        def seconds_after(end: signal.Signals) -> float:
            leader = await_leader(masters)
            assert leader.process
            begun = time.monotonic()
            leader.process.send_signal(end)
            try:
                framework.disconnect()
                await_offers(framework, [master for master in masters if master is not leader], flags.agents)
                return time.monotonic() - begun
            finally:
                leader.stop(signal.SIGKILL)
                leader.start()

        for name, end in ENDS.items():
            rounds, goal = (flags.rounds, 1) if end == signal.SIGTERM else (flags.timeouts, flags.session_timeout + 3)
            if rounds:
                show(f"failover, s: leader {name}", store, [seconds_after(end) for _ in range(rounds)], ".2f", f"goal {goal}")


def measure_failover(flags: argparse.Namespace, stores: Stores) -> None:
    for store, server in stores.items():
        if server:
            fail_over(flags, store, server.new_url())


def measure_loading(flags: argparse.Namespace, stores: Stores) -> None:
    for store, server in stores.items():
        url = server.new_url() if server else ""
        with contextlib.closing(Daemon("master", *(("--store", url) if url else ()))) as master:
            await_leader([master]).stop()
            subprocess.run([flags.load, "--fill", url or master.folder.name, "--agents", str(flags.registry)], check=True)
            times = []
            for _ in range(flags.rounds):
                master.stop()
                begun = time.monotonic()
                master.start()
                await_leader([master])
                times.append(time.monotonic() - begun)
            loaded = len(master.page("/slaves")["recovered_slaves"])
            assert loaded == flags.registry, loaded
        show(f"load {loaded:,} agents, s", store, times, ".2f", "goal 2")


def measure_tasks(flags: argparse.Namespace, stores: Stores) -> None:
    rates: dict[str, list[float]] = {store: [] for store in stores}
    for _ in range(flags.rounds):
        for store, server in stores.items():
            with contextlib.closing(Daemon("master", *(("--store", server.new_url()) if server else ()))) as master:
                command = [flags.load, "--port", str(await_leader([master]).port),
                           "--agents", str(flags.agents), "--tasks", str(flags.tasks)]
                rates[store].append(float(subprocess.check_output(command).split()[-2]))
    for store, server in stores.items():
        ratio = statistics.median(rate / base for rate, base in zip(rates[store], rates["SQLite"], strict=True))
        show("tasks per second", store, rates[store], ",.0f", f"{ratio:.2f} of SQLite; goal 0.9" if server else "")


PARTS: dict[str, Callable[[argparse.Namespace, Stores], None]] = {
    "tasks": measure_tasks, "failover": measure_failover, "loading": measure_loading}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--only", choices=PARTS, nargs="+", default=list(PARTS), help="what to measure")
    parser.add_argument("--load", type=Path, default=ROOT / "build/bench/daemon", help="the program of bench/daemon")
    parser.add_argument("--agents", type=int, default=50, help="agents that run")
    parser.add_argument("--registry", type=int, default=50_000, help="agents in the registry that is loaded")
    parser.add_argument("--tasks", type=int, default=50_000, help="tasks of a round")
    parser.add_argument("--session-timeout", type=int, default=10, help="in seconds")
    parser.add_argument("--rounds", type=int, default=5, help="measurements for a figure")
    parser.add_argument("--timeouts", type=int, default=2, help="the same for figures that take a session timeout")
    parser.add_argument("--tiny", action="store_true", help="small numbers, as a test")
    if parser.parse_args().tiny:
        parser.set_defaults(agents=2, registry=50, tasks=100, rounds=1, timeouts=0)
    flags = parser.parse_args()
    if min(flags.agents, flags.registry, flags.tasks, flags.session_timeout, flags.rounds, flags.timeouts + 1) < 1:
        parser.error("expected positive numbers")
    ZooKeeper.tuning = Etcd.tuning = ()  # The servers must wait for the disk, as those of a real cluster do.
    with (contextlib.closing(ZooKeeper("tickTime=2000", "preAllocSize=65536")) as zookeeper,
          contextlib.closing(Etcd("--heartbeat-interval", "100", "--election-timeout", "1000")) as etcd):
        print(f"{flags.agents} agents, session timeout {flags.session_timeout} s; median (least to most)", flush=True)
        for part in flags.only:
            PARTS[part](flags, {"SQLite": None, "ZooKeeper": zookeeper, "etcd": etcd})


if __name__ == "__main__":
    try:
        main()
    except unittest.SkipTest as missing:
        sys.exit(f"skipped: {missing}")
