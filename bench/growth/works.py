"""The work that users wait for. Each function prepares one command of a given size in an empty folder."""

import argparse
import contextlib
import json
import random
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "bench"), str(ROOT / "bench/planning")]

import buy  # noqa: E402
import questions  # noqa: E402
import scale  # noqa: E402
import slurm  # noqa: E402
from kubernetes_dump import SHRINKABLE_PODS, write_dump  # noqa: E402

SACCT_HEAD = "JobID|User|Account|Partition|Submit|Start|ElapsedRaw|TimelimitRaw|AllocTRES"


@dataclass
class Place:
    """Where one program runs. The stack ends the servers that the command needs."""

    program: str
    folder: Path
    stack: contextlib.ExitStack
    played_cluster: Path  # The program of bench/daemon.

    def write(self, name: str, content: object) -> str:
        (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content), encoding="utf-8")
        return name

    def import_cluster(self, *files: str) -> str:
        subprocess.run([self.program, "scenario", "from", *files], cwd=self.folder, capture_output=True, check=True)
        return "cluster.yaml"


@dataclass
class Work:
    name: str
    unit: str
    usual: int  # The benchmark also runs ten times this size.
    prepare: Callable[[Place, int], list[str]]


def import_log(place: Place, nodes: int, cpus: int, rows: str, settings: str = "") -> str:
    node_lines = f"NodeName=n[1-{nodes}] CPUTot={cpus} RealMemory=128000 State=IDLE Partitions=batch\n"
    return place.import_cluster(place.write("nodes.txt", node_lines + settings), place.write("jobs.txt", rows))


def long_queue(place: Place, jobs: int) -> list[str]:
    """All jobs arrive within a minute, and ten nodes run them."""
    times = [1_900_000_000 + job // 1000 for job in range(jobs)]
    rows = [f"{job + 1}|u|a|batch|{at}|{at}|{300 + job * 37 % 200}|10|cpu=8,mem=1G,node=1" for job, at in enumerate(times)]
    return ["run", import_log(place, 10, 8, "\n".join([SACCT_HEAD, *rows])), "--json"]


def rows_of_arrays(jobs: int) -> Iterator[str]:
    """Half of the jobs come in arrays of up to 5,000, as at sites with many sweeps. They keep 200 nodes 85 % busy."""
    draw = random.Random(1)
    made, at = 0, 1_900_000_000.0
    while made < jobs:
        count = min(draw.choice((200, 500, 1000, 5000)) if draw.random() < 0.0006 else 1, jobs - made)
        cpus, limit = draw.choice((1, 4, 8) if count > 1 else (1, 1, 4, 8, 16, 32, 32, 64)), draw.choice((1, 4, 12, 24)) * 3600
        user, begins = draw.randrange(40), int(at)
        for made in range(made + 1, made + count + 1):
            yield (f"{made}|u{user}|a{user % 8}|batch|{begins}|{begins + draw.randrange(7200)}|{int(limit * draw.uniform(0.3, 1))}|"
                   f"{limit // 60}|cpu={cpus},mem={cpus}G,node={-(-cpus // 32)}")
        at += draw.expovariate(0.85 * 200 * 32 / (0.65 * 36_900 * 24))


def log_of_arrays(place: Place, jobs: int) -> str:
    return import_log(place, 200, 32, "\n".join([SACCT_HEAD, *rows_of_arrays(jobs)]))


def replay(place: Place, jobs: int) -> list[str]:
    return ["run", log_of_arrays(place, jobs), "--json"]


def hinted_replay(place: Place, jobs: int) -> list[str]:
    return [*replay(place, jobs), "--set", "detail=placement"]


def sweep(place: Place, jobs: int) -> list[str]:
    return ["sweep", log_of_arrays(place, jobs), "--vary", "cluster.*.count=200,220"]


def slurm_policy(place: Place, nodes: int) -> list[str]:
    return ["run", import_log(place, nodes, slurm.CPUS, slurm.log(nodes, 30), slurm.CONFIG), "--json"]


def dry_run(place: Place, agents: int) -> list[str]:
    """A real master has ten instances for every three played agents, in 100 services."""
    instances = agents * 10 // 3 // scale.SERVICES * scale.SERVICES
    scale.make_certificate(place.folder)
    flags = argparse.Namespace(keys=place.folder, load=place.played_cluster, frameworks=1)
    with contextlib.redirect_stdout(None):
        fleet = place.stack.enter_context(scale.started(flags, place.program, agents, instances, instances))
    return ["up", f"{fleet.leader.folder.name}/bench.yaml", *scale.NAMESPACE, "--dry-run", "--simulation-timeout", "10m",
            *fleet.leader.flags()]


def zones(agents: int) -> list[object]:
    return [{"name": zone, "count": -(-agents // 3), "resources": "cpus:16;mem:65536", "domain": f"eu/{zone}"} for zone in "abc"]


def large_service(place: Place, instances: int, more: dict[str, object]) -> list[str]:
    service = {"name": "web", "instances": instances, "command": "serve", "resources": "cpus:1;mem:1024", "spread": "zone",
               "update": {"at_once": instances // 20}}
    scenario: dict[str, object] = {"duration": "30m", "cluster": zones(instances // 10), "services": [service], **more}
    return ["run", place.write("service.yaml", scenario), "--json"]


def update(place: Place, instances: int) -> list[str]:
    return large_service(place, instances, {"changes": [{"at": "2m", "kind": "update", "service": "web"}], "faults": []})


def lost_zone(place: Place, instances: int) -> list[str]:
    return large_service(place, instances, {"faults": [{"at": "2m", "kind": "lose", "domain": "eu/a"}]})


def rules(place: Place, agents: int) -> list[str]:
    """Ten applications are spread over the zones, and ten have at most one task on an agent."""
    sets: list[object] = []
    frameworks: list[object] = []
    for app in (f"app-{number}" for number in range(20)):
        rule = ("spread", "zone") if len(sets) % 2 else ("anti_affinity", "hostname")
        sets.append({"name": app, "labels": {"app": app}, rule[0]: [{"tasks": [f"app == {app}"], "per": rule[1]}]})
        frameworks.append({"name": app, "rules": app, "offers": "on_demand",
                           "service": {"instances": agents // 2, "task": {"resources": "cpus:0.5;mem:1024"}}})
    scenario = {"name": "rules", "duration": "10m", "cluster": zones(agents), "rules": sets, "frameworks": frameworks}
    return ["run", place.write("rules.yaml", scenario), "--json"]


def queue(_: Place, tasks: int) -> list[str]:
    return ["run", str(ROOT / "bench/peers/queue.yaml"), "--set", f"frameworks.batch.batch.tasks={tasks}", "--json"]


def kubernetes_import(place: Place, nodes: int) -> list[str]:
    return ["scenario", "from", write_dump(place.folder, nodes, 30), "--force"]


def kubernetes_plan(pods_per_node: int, question: str, *flags: str) -> Callable[[Place, int], list[str]]:
    def prepare(place: Place, nodes: int) -> list[str]:
        return ["plan", question, place.import_cluster(write_dump(place.folder, nodes, pods_per_node)), *flags]
    return prepare


def recorded_plan(question: str, *flags: str) -> Callable[[Place, int], list[str]]:
    def prepare(place: Place, agents: int) -> list[str]:
        return ["plan", question, str(questions.write_cluster(place.folder, agents, 20 * agents)), *flags]
    return prepare


def purchase(place: Place, machines: int) -> list[str]:
    return ["plan", "buy", place.write("next-year.yaml", buy.multiplied_scenario(machines / buy.GUIDE_MACHINES)), "--growth", "50%"]


WORKS = (
    Work("long-queue", "jobs", 5_000, long_queue),
    Work("replay", "jobs", 16_500, replay),
    Work("hinted-replay", "jobs", 16_500, hinted_replay),
    Work("sweep", "jobs", 3_500, sweep),
    Work("slurm-policy", "nodes", 100, slurm_policy),
    Work("dry-run", "agents", 300, dry_run),
    Work("update", "instances", 1_000, update),
    Work("lost-zone", "instances", 1_000, lost_zone),
    Work("rules", "agents", 100, rules),
    Work("queue", "tasks", 300_000, queue),
    Work("import", "nodes", 500, kubernetes_import),
    Work("fit", "nodes", 500, kubernetes_plan(30, "fit", "--task", "cpus:1;mem:4096")),
    Work("drain", "nodes", 500, kubernetes_plan(30, "drain", "--agents", "*-???7")),
    Work("shrink", "nodes", 500, kubernetes_plan(SHRINKABLE_PODS, "shrink")),
    Work("compact", "agents", 400, recorded_plan("compact")),
    Work("buy", "machines", 40, purchase),
)
