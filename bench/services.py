#!/usr/bin/env python3
"""Measure services in a namespace: their start beside that in a folder, and what they cost the master and another framework.

bench/README.md has the method.
"""

import argparse
import contextlib
import getpass
import itertools
import json
import os
import statistics
import subprocess
import sys
import time
import urllib.request
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import MESETA, Cluster, Daemon  # noqa: E402
from waiting import attempts  # noqa: E402

LASTING = "a-service-that-lasts"  # As in daemon/idle_launcher.hpp.
TASK = {"command": "exec sleep 600", "resources": "cpus:0.01;mem:8"}
NAMESPACE = ("--namespace", "bench")

Probe = Callable[[], list[float]]  # Launches for a while, and returns the latencies in ms.
Figures = dict[str, list[float]]


def show(figures: Figures) -> None:
    for what, values in figures.items():
        spread = f" ({min(values):.1f} to {max(values):.1f})" if len(values) > 1 else ""
        print(f"  {what:52} {statistics.median(values):8.1f}{spread}", flush=True)


def timed(master: Daemon, *command: str) -> float:
    """In ms."""
    begun = time.monotonic()
    subprocess.run(command, env={**os.environ, "MESETA_MASTER": f"127.0.0.1:{master.port}"}, stdout=subprocess.DEVNULL, check=True)
    return 1000 * (time.monotonic() - begun)


def services_file(master: Daemon, services: list[dict[str, object]]) -> str:
    path = Path(master.folder.name, "bench.yaml")
    path.write_text(json.dumps({"services": services}))
    return str(path)


def await_running(master: Daemon, tasks: int) -> None:
    next(_ for _ in attempts("running tasks", pause_max=0.01) if master.page("/metrics/snapshot")["master/tasks_running"] == tasks)


def processor_ms(master: Daemon) -> float:
    assert master.process
    return sum(map(int, Path(f"/proc/{master.process.pid}/stat").read_text().split()[13:15])) * 1000 / os.sysconf("SC_CLK_TCK")


def resident_mib(master: Daemon) -> float:
    assert master.process
    return int(Path(f"/proc/{master.process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGESIZE") / 2**20


def time_start(flags: argparse.Namespace, form: str) -> float:
    with contextlib.closing(Cluster()) as master:
        next(_ for _ in attempts("the agent") if master.page("/metrics/snapshot")["master/slaves_active"])
        file = services_file(master, [{"name": "web", "instances": flags.processes, **TASK}])
        program, *place = (MESETA, *NAMESPACE) if form == "namespace" else (flags.folder_program, "--state-dir", file + ".state")
        begun = time.monotonic()
        timed(master, program, "up", file, *place, "--wait", "0s", *(["--detach"] if form == "folder" else []))
        try:
            await_running(master, flags.processes)
            return 1000 * (time.monotonic() - begun)
        finally:
            timed(master, program, "down", *place)


def measure_start(flags: argparse.Namespace) -> None:
    print(f"{flags.processes} instances with processes, on one agent", flush=True)
    figures: Figures = defaultdict(list)
    for _, form in itertools.product(range(flags.rounds), ("folder", "namespace")):
        figures[f"start in a {form}, ms"].append(time_start(flags, form))
    show(figures)


@contextlib.contextmanager
def probed_master(flags: argparse.Namespace) -> Iterator[tuple[Daemon, Probe]]:
    with (contextlib.closing(Daemon("master")) as master,
          subprocess.Popen([flags.load, "--probe", "--port", str(master.port), "--agents", str(flags.agents)],
                           stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as load):
        def probe() -> list[float]:
            assert load.stdin and load.stdout
            print(flags.span, file=load.stdin, flush=True)
            latencies = [float(word) for word in load.stdout.readline().split()]
            assert latencies, "the probe has ended"
            return latencies

        probe()  # Until the agents have registered, and past the slow first launches.
        yield master, probe


def lasting_services(master: Daemon, count: int, instances: int, version: int = 0, **more: int) -> str:
    update: dict[str, object] = {"healthy_for": "0s", "drain": "0s"}
    update.update(more)
    return services_file(master, [{"name": f"{LASTING}-{index}", "instances": instances, "role": "services", **TASK,
                                   "environment": {"VERSION": str(version)}, "update": update}
                                  for index in range(count)])


def fill(flags: argparse.Namespace, master: Daemon, services: int) -> None:
    """Starts the services, and shows their costs while nothing else happens."""
    each = flags.instances // services
    print(f"{services:,} x {each:,} instances without processes, on {flags.agents} agents", flush=True)
    figures: Figures = defaultdict(list, {"master without them, MiB": [resident_mib(master)]})

    def run(what: str, *arguments: str) -> None:
        before = processor_ms(master)
        figures[f"{what}, ms"].append(timed(master, MESETA, *arguments, *NAMESPACE))
        figures[f"{what}, ms of the master's processor time"].append(processor_ms(master) - before)

    run("up", "up", lasting_services(master, services, each))
    await_running(master, services * each)
    for _ in range(flags.rounds):
        run("ps", "ps")
        run("ps --json", "ps", "--json")
        for instances in (each - 1, each):
            run("scale by one", "scale", f"{LASTING}-0={instances}")
    before = processor_ms(master)
    time.sleep(flags.span / 1000)
    show({**figures, "master at rest, % of a core": [100 * (processor_ms(master) - before) / flags.span],
          "master with them, MiB": [resident_mib(master)]})


def measure_one_service(flags: argparse.Namespace) -> None:
    with probed_master(flags) as (master, _):
        fill(flags, master, 1)


def spare_a_processor() -> None:
    """One processor is for what a launch passes: the probes, their agents and the engines. All other threads leave it."""
    def family(pid: int) -> list[int]:
        return [pid, *(one for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split() for one in family(int(child)))]

    spared, *others = os.sched_getaffinity(0)
    for pid in family(os.getpid()):
        for thread in map(int, os.listdir(f"/proc/{pid}/task")):
            os.sched_setaffinity(thread, [spared] if thread == pid != os.getpid() or not others else others)


def measure_many_services(flags: argparse.Namespace) -> None:
    with probed_master(flags) as (_, probe_bare), probed_master(flags) as (master, probe), ThreadPoolExecutor(1) as pool:
        fill(flags, master, flags.services)
        if flags.pin:
            spare_a_processor()
        latencies: Figures = defaultdict(list)
        figures: Figures = defaultdict(list)
        versions = itertools.count(1)
        for _ in range(flags.rounds):
            latencies["no services"] += probe_bare()
            latencies["services at rest"] += probe()
            launches = pool.submit(probe)
            for version in versions:
                end = time.monotonic() + 1
                file = lasting_services(master, flags.updated, flags.instances // flags.services, version)
                figures[f"update of {flags.updated} services, ms"].append(timed(master, MESETA, "up", file, *NAMESPACE))
                figures["ps between updates, ms"].append(timed(master, MESETA, "ps", *NAMESPACE))
                if wait([launches], max(0, end - time.monotonic())).done:
                    break
            latencies["updates and ps"] += launches.result()
        await_running(master, flags.instances // flags.services * flags.services)
        show({**figures, "master after the updates, MiB": [resident_mib(master)]})
    print("launch to RUNNING of another framework, ms; goal: p99 x 1.5")
    p99 = {case: sorted(values)[(len(values) - 1) * 99 // 100] for case, values in latencies.items()}
    for case, values in latencies.items():
        ratio = p99[case] / p99["no services"]
        print(f"  {case:20} n {len(values):5}   p50 {statistics.median(values):6.2f}   p99 {p99[case]:6.2f}   x {ratio:.2f}")


def measure_use(flags: argparse.Namespace) -> None:
    """The figure has all that the master does at rest, also the pings of its agents."""
    flags = argparse.Namespace(**{**vars(flags), "agents": flags.use_agents})
    for services in (1, flags.services, flags.instances):
        each, in_one = flags.instances // services, min(services, flags.services)
        with probed_master(flags) as (master, _):
            for space in range(services // in_one):
                timed(master, MESETA, "up", lasting_services(master, in_one, each), "--namespace", f"bench-{space}")
            await_running(master, wanted := services // in_one * in_one * each)
            next(_ for _ in attempts("reports", pause_max=2)
                 if sum(one["measured"] for one in master.page("/services/-/use?instances=false")["services"]) == wanted)
            time.sleep(flags.use_span / 1000)  # New instances are reported more often.
            print(f"reports of {services:,} x {each:,} instances, from {flags.agents:,} agents", flush=True)
            figures: Figures = defaultdict(list)
            for _ in range(flags.rounds):
                before = processor_ms(master)
                time.sleep(flags.use_span / 1000)
                figures["master at rest, % of a core; goal: 5"].append(100 * (processor_ms(master) - before) / flags.use_span)
            before = processor_ms(master)
            figures["top --services, ms"].append(timed(master, MESETA, "top", "--services"))
            figures["top --services, ms of the master's processor time"].append(processor_ms(master) - before)
            show(figures)


def measure_deployments(flags: argparse.Namespace) -> None:
    """Each one replaces the ten instances of a service. The master's memory must level off."""
    with probed_master(flags) as (master, _):
        print(f"{flags.deployments:,} deployments of 10 instances: the master's MiB after each tenth", flush=True)
        for version in range(1, flags.deployments + 1):
            file = Path(lasting_services(master, 1, 10, version, at_once=10)).read_text()
            urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{master.port}/services/bench/up", json.dumps(
                {"user": getpass.getuser(), "file": file}).encode(), {"Content-Type": "application/json"}), timeout=60).close()
            next(_ for _ in attempts("the deployment") if master.page(f"/services/bench/{LASTING}-0")["services"][0]["settled"])
            if version * 10 // flags.deployments > (version - 1) * 10 // flags.deployments:
                print(f"  {resident_mib(master):.1f}", end="", flush=True)
        print(f"\n  {master.page('/metrics/snapshot')['master/tasks_killed']:,} instances have ended", flush=True)


PARTS = {"start": measure_start, "one": measure_one_service, "many": measure_many_services, "use": measure_use,
         "deployments": measure_deployments}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--only", choices=PARTS, nargs="+", default=list(PARTS), help="what to measure")
    parser.add_argument("--load", type=Path, default=ROOT / "build/bench/daemon", help="the program of bench/daemon")
    parser.add_argument("--folder-program", default=MESETA, help="the meseta that runs the scheduler with a folder")
    parser.add_argument("--processes", type=int, default=100, help="instances of `start`, up to 128")
    parser.add_argument("--agents", type=int, default=200, help="simulated agents")
    parser.add_argument("--use-agents", type=int, default=1_000, help="simulated agents of `use`")
    parser.add_argument("--use-span", type=int, default=10_000, help="milliseconds at rest, for each round of `use`")
    parser.add_argument("--instances", type=int, default=10_000, help="instances on them")
    parser.add_argument("--services", type=int, default=1_000, help="services of `many`")
    parser.add_argument("--updated", type=int, default=5, help="services that get a new version each second")
    parser.add_argument("--deployments", type=int, default=5_000, help="new versions of one service, for `deployments`")
    parser.add_argument("--span", type=int, default=3_000, help="milliseconds of launches, for each case in each round")
    parser.add_argument("--rounds", type=int, default=5, help="measurements for a figure")
    parser.add_argument("--pin", action="store_true", help="launches have a processor of their own, as on a machine with many")
    parser.add_argument("--tiny", action="store_true", help="small numbers, as a test")
    if parser.parse_args().tiny:
        parser.set_defaults(processes=2, agents=2, instances=6, services=3, updated=1, span=100, rounds=1, use_agents=2, use_span=100,
                            deployments=3)
    flags = parser.parse_args()
    if min(flags.processes, flags.agents, flags.updated, flags.span, flags.rounds, flags.use_agents, flags.use_span, flags.deployments) < 1:
        parser.error("expected positive numbers")
    if not flags.updated <= flags.services <= flags.instances or flags.processes > 128:
        parser.error("expected --updated <= --services <= --instances, and --processes <= 128")
    print("median (least to most)")
    for part, measure in PARTS.items():
        if part in flags.only:
            measure(flags)


if __name__ == "__main__":
    main()
