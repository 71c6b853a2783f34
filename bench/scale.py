#!/usr/bin/env python3
"""Measure a real master at the supported size: its memory, the commands, launches beside them, and a failover.

The agents and frameworks are played, on real connections with TLS. bench/README.md has the method.
"""

import argparse
import contextlib
import json
import os
import resource
import signal
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import MESETA, Daemon  # noqa: E402
from waiting import attempts  # noqa: E402

LASTING = "a-service-that-lasts"  # As in daemon/idle_launcher.hpp.
PROBE_AGENTS = 50  # As in daemon/fleet.cpp.
SERVICES = 100
NAMESPACE = ("--namespace", "bench")
COMMANDS = (("state",), ("agents",), ("tasks",), ("ps", *NAMESPACE), ("why", "--framework", "team-0"))


class Master(Daemon):
    def __init__(self, program: str, keys: Path, beside: "Master | None" = None) -> None:
        self.program = program
        self.authority = str(keys / "cert.pem")
        super().__init__("master", "--standby", "--log-level", "info", "--ssl-enabled", "--ssl-key-file", keys / "key.pem",
                         "--ssl-cert-file", self.authority, "--ssl-ca-file", self.authority, "--hostname", "127.0.0.1",
                         beside=beside, log=subprocess.DEVNULL)

    def start(self) -> None:
        # Linux shares the processors among sessions first. Else the master would be one of dozens of busy processes.
        self.command = ["setsid", self.program, *self.command[self.command.index("master"):]]
        super().start()

    def get(self, path: str) -> bytes:
        context = ssl.create_default_context(cafile=self.authority)
        with urllib.request.urlopen(f"https://127.0.0.1:{self.port}{path}", timeout=300, context=context) as answer:
            return bytes(answer.read())

    def metric(self, name: str) -> float:
        return float(json.loads(self.get("/metrics/snapshot"))[f"master/{name}"])

    def await_metric(self, name: str, value: int) -> None:
        next(_ for _ in attempts(f"{value} {name}", patience=600, pause_max=1) if self.metric(name) == value)

    def processor_seconds(self) -> float:
        assert self.process
        return sum(map(int, Path(f"/proc/{self.process.pid}/stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")

    def memory(self) -> str:
        assert self.process
        status = dict(line.split(":", 1) for line in Path(f"/proc/{self.process.pid}/status").read_text().splitlines())
        now, peak = (int(status[key].split()[0]) * 1024 / 1e9 for key in ("VmRSS", "VmHWM"))
        return f"{now:.2f} GB, at most {peak:.2f} GB"

    def flags(self) -> list[str]:
        return ["--master", f"127.0.0.1:{self.port}", "--ssl-enabled", "--ssl-ca-file", self.authority]

    def run(self, *command: str) -> tuple[float, bool, int]:
        """Returns the processor time of the command, whether it has succeeded, and the bytes of its memory."""
        # It stands for another machine, and so leaves the processors to the master.
        with subprocess.Popen(["nice", "-n", "10", self.program, *command, *self.flags()], stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as process:
            _, status, used = os.wait4(process.pid, 0)
            return used.ru_utime + used.ru_stime, status == 0, used.ru_maxrss * 1024


class Fleet:
    """A leader, a standby, and the program that plays their agents and frameworks."""

    def __init__(self, leader: Master, standby: Master, load: "subprocess.Popen[str]", agents: int, tasks: int) -> None:
        self.leader, self.standby, self.load, self.agents, self.tasks = leader, standby, load, agents, tasks

    def answer(self) -> str:
        assert self.load.stdout
        line = self.load.stdout.readline()
        assert line, "the played cluster has ended"
        return line

    def ask(self, order: str) -> str:
        print(order, file=self.load.stdin, flush=True)
        return self.answer()


def show(what: str, figure: str, goal: str = "") -> None:
    print(f"  {what:42} {figure}{'   (goal: ' + goal + ')' if goal else ''}", flush=True)


@contextlib.contextmanager
def timed(what: str, master: Master, goal: str = "") -> Iterator[None]:
    begun, before = time.monotonic(), master.processor_seconds()
    yield
    show(what, f"{time.monotonic() - begun:.1f} s, {master.processor_seconds() - before:.1f} s of the master's processor time", goal)


@contextlib.contextmanager
def started(flags: argparse.Namespace, program: str, agents: int, tasks: int, instances: int | None = None) -> Iterator[Fleet]:
    """By default one task in a hundred is an instance of a service, as a namespace has at most 10,000."""
    print(f"{program}: {agents:,} agents, {tasks:,} tasks", flush=True)
    each = (instances or min(tasks // 100, 10_000)) // SERVICES
    with contextlib.ExitStack() as stack:
        leader = stack.enter_context(contextlib.closing(Master(program, flags.keys)))
        leader.await_metric("elected", 1)
        standby = stack.enter_context(contextlib.closing(Master(program, flags.keys, beside=leader)))
        standby.stop()  # Played agents would ask it whenever they are slow themselves, and become slower still.
        load = stack.enter_context(subprocess.Popen(
            [flags.load, "--masters", f"127.0.0.1:{leader.port},127.0.0.1:{standby.port}", "--authority", leader.authority, "--agents",
             str(agents), "--tasks", str(tasks - each * SERVICES), "--frameworks", str(flags.frameworks)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        stack.callback(load.kill)
        fleet = Fleet(leader, standby, load, agents, tasks)
        with timed("registration", leader):
            fleet.answer()
        show("memory without tasks", leader.memory())
        file = Path(leader.folder.name, "bench.yaml")
        file.write_text(json.dumps({"services": [{"name": f"{LASTING}-{index}", "instances": each, "role": "services", "command": "true",
                                                  "resources": "cpus:0.01;mem:8", "update": {"healthy_for": "0s"}}
                                                 for index in range(SERVICES)]}))
        with timed("launch of the instances of services", leader):
            assert leader.run("up", str(file), *NAMESPACE, "--wait", "0s")[1]
            leader.await_metric("tasks_running", each * SERVICES)
        with timed("launch of the other tasks", leader):
            fleet.ask("fill")
            leader.await_metric("tasks_running", tasks)
        yield fleet


def make_certificate(keys: Path) -> None:
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2",
                    "-subj", "/CN=master", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "cert.pem"],
                   cwd=keys, check=True, capture_output=True)


def measure_rest(flags: argparse.Namespace, master: Master) -> None:
    before = master.processor_seconds()
    time.sleep(flags.rest)
    show("at rest", f"{100 * (master.processor_seconds() - before) / flags.rest:.1f} % of a core")
    show("memory", master.memory(), "2.5 GB, and 3.5 GB at most")


def measure_commands(flags: argparse.Namespace, master: Master) -> None:
    for command in COMMANDS:
        rounds = []
        for _ in range(flags.rounds):
            time.sleep(0 if flags.tiny else 1)  # Else a large master would give the answer of the round before.
            begun, before = time.monotonic(), master.processor_seconds()
            own, succeeded, _ = master.run(*command)
            if not succeeded:
                break
            rounds.append((time.monotonic() - begun, master.processor_seconds() - before, own))
        assert rounds or master.program != MESETA, f"`meseta {command[0]}` has failed"
        figure = "{:.2f} s; processor time: master {:.2f} s, command {:.2f} s"
        show(f"meseta {command[0]}", figure.format(*map(statistics.median, zip(*rounds, strict=True))) if rounds else "fails", "1 s")


def measure_copies(master: Master) -> None:
    """These commands make a model of the cluster."""
    folder = master.folder.name
    for name, command in {"scenario from": ("scenario", "from", "--out", f"{folder}/copy.yaml"),
                          "up --dry-run": ("up", f"{folder}/bench.yaml", *NAMESPACE, "--dry-run")}.items():
        begun = time.monotonic()
        _, succeeded, memory = master.run(*command)
        assert succeeded or master.program != MESETA, f"`meseta {name}` has failed"
        show(f"meseta {name}", f"{time.monotonic() - begun:.1f} s, {memory / 1e9:.2f} GB" if succeeded else "fails")


def probe(flags: argparse.Namespace, fleet: Fleet, beside_commands: bool) -> list[float]:
    with ThreadPoolExecutor(1) as pool:
        launches = pool.submit(fleet.ask, f"probe {flags.span}")
        while beside_commands and not launches.done():
            for command in COMMANDS:
                fleet.leader.run(*command)
        return [float(word) for word in launches.result().split()]


def measure_launches(flags: argparse.Namespace, small: Fleet, large: Fleet) -> None:
    for fleet in small, large:
        probe(flags, fleet, False)  # The first ones are slow.
    for beside_commands in False, True:
        of_small: list[float] = []
        of_large: list[float] = []
        for _ in range(flags.rounds):
            of_small += probe(flags, small, beside_commands)
            of_large += probe(flags, large, beside_commands)
        p99_small, p99_large = (sorted(values)[(len(values) - 1) * 99 // 100] for values in (of_small, of_large))
        show("launch beside the commands" if beside_commands else "launch",
             f"p50 {statistics.median(of_large):.1f} ms, p99 {p99_large:.1f} ms; with {small.agents} agents "
             f"{statistics.median(of_small):.1f} and {p99_small:.1f} ms: x {p99_large / p99_small:.2f}", "3" if beside_commands else "")
    show("memory after the commands", large.leader.memory())


def measure_reconciliation(fleet: Fleet) -> None:
    """The frameworks ask in turn."""
    waits: list[float] = []
    with timed("reconciliation of all tasks", fleet.standby), ThreadPoolExecutor(1) as pool:
        lost = pool.submit(fleet.ask, "reconcile")
        while not waits or not lost.done():
            begun = time.monotonic()
            fleet.standby.get("/health")
            waits.append(time.monotonic() - begun)
            time.sleep(0.02)
    show("longest wait of a health check meanwhile", f"{max(waits):.2f} s")
    show("subscriptions that it has ended", lost.result().strip())


def measure_failover(flags: argparse.Namespace, fleet: Fleet) -> None:
    fleet.standby.start()
    fleet.ask("pause")
    with timed("failover, until each agent is offered", fleet.standby, "25 s of processor time"):
        fleet.leader.stop(signal.SIGKILL)
        fleet.ask("return")
        fleet.standby.await_metric("slaves_active", fleet.agents)
    fleet.standby.await_metric("tasks_running", fleet.tasks)
    show("agents that were marked unreachable", f"{fleet.standby.metric('slave_unreachable_completed'):.0f}", "0")
    show("registrations that the master has handled", f"{fleet.standby.metric('messages_reregister_slave'):,.0f}")
    measure_reconciliation(fleet)
    measure_rest(flags, fleet.standby)


def measure(flags: argparse.Namespace, program: str, agents: int) -> None:
    with contextlib.ExitStack() as stack:
        small = stack.enter_context(started(flags, program, PROBE_AGENTS, 0)) if "launches" in flags.only else None
        fleet = stack.enter_context(started(flags, program, agents, flags.tasks))
        measure_rest(flags, fleet.leader)
        if "commands" in flags.only:
            measure_commands(flags, fleet.leader)
        if small:
            measure_launches(flags, small, fleet)
        if "commands" in flags.only:
            measure_copies(fleet.leader)
        if "failover" in flags.only:
            measure_failover(flags, fleet)
    print(f"  load of the machine: {os.getloadavg()[1]:.1f}", flush=True)


def main() -> None:
    parts = ["commands", "launches", "failover"]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--only", choices=parts, nargs="*", default=parts, help="what to measure besides memory")
    parser.add_argument("--older", help="an older meseta, which is measured afterwards")
    parser.add_argument("--load", type=Path, default=ROOT / "build/bench/daemon", help="the program of bench/daemon")
    parser.add_argument("--agents", type=int, default=15_000, help="played agents")
    parser.add_argument("--tasks", type=int, default=1_000_000, help="tasks on them")
    parser.add_argument("--frameworks", type=int, default=10, help="frameworks that share the tasks")
    parser.add_argument("--group", default="X25519", help="the key exchange of TLS, such as P-384; the default is that of OpenSSL")
    parser.add_argument("--rest", type=float, default=20, help="seconds in which nothing happens, before memory is read")
    parser.add_argument("--span", type=int, default=5_000, help="milliseconds of launches, for each case in each round")
    parser.add_argument("--rounds", type=int, default=3, help="measurements for a figure")
    parser.add_argument("--tiny", action="store_true", help="small numbers, as a test")
    if parser.parse_args().tiny:
        parser.set_defaults(agents=PROBE_AGENTS + 4, tasks=40, frameworks=2, rest=0.1, span=50, rounds=1)
    flags = parser.parse_args()
    files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if min(flags.tasks, flags.frameworks, flags.rest, flags.span, flags.rounds) <= 0:
        parser.error("expected positive numbers")
    if not PROBE_AGENTS < flags.agents <= files * 0.8 or flags.tasks > 256 * (flags.agents - PROBE_AGENTS):
        parser.error(f"expected {PROBE_AGENTS + 1} to {files * 0.8:.0f} agents (see `ulimit -Hn`), and at most 256 tasks for each")
    with tempfile.TemporaryDirectory() as keys:
        flags.keys = Path(keys)
        make_certificate(flags.keys)
        # Systems prefer different key exchanges, and one can cost ten times as much as another.
        sections = "openssl_conf = a\n[a]\nssl_conf = b\n[b]\nsystem_default = c\n[c]\n"
        Path(keys, "openssl.cnf").write_text(f"{sections}Groups = {flags.group}\n")
        os.environ["OPENSSL_CONF"] = f"{keys}/openssl.cnf"
        measure(flags, MESETA, flags.agents)
        if flags.older:  # It uses half of its files for connections, and 20,000 at most.
            measure(flags, flags.older, min(flags.agents, min(files // 2, 20_000) - 100))


if __name__ == "__main__":
    main()
