#!/usr/bin/env python3
"""Measure `meseta plan` on a large dump of Kubernetes, and beside a real kube-scheduler on a small one."""

import argparse
import contextlib
import hashlib
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/kubernetes"))

import objects
from control_plane import PATIENCE, ControlPlane
from importing import cpu_seconds
from kubernetes_dump import SHRINKABLE_PODS, Dump, write_dump
from objects import Json
from planner import MESETA
from real_cluster import unbound

IMPORT = ["scenario", "from", "dump.json", "--force"]
SERVERS = ("kube-scheduler", "kube-apiserver")


def measure(name: str, folder: Path, commands: list[list[str]], runs: int) -> float:
    """Prints the median times of all commands together, and returns that of the processor."""
    walls, cpus = [], []
    for _ in range(runs):
        began, before = time.monotonic(), cpu_seconds()
        for command in commands:
            ran = subprocess.run([MESETA, *command], cwd=folder, capture_output=True, text=True, check=False)
            if ran.returncode not in (0, 1):
                sys.exit(f"kubernetes.py: 'meseta {' '.join(command)}' has failed: {ran.stderr}")
        walls.append(time.monotonic() - began)
        cpus.append(cpu_seconds() - before)
    print(f"{name:<28} {statistics.median(walls):7.3f} {statistics.median(cpus):7.3f}  "
          f"{hashlib.sha256(ran.stdout.encode()).hexdigest()[:8]}  {ran.stdout.splitlines()[0]}", flush=True)
    return statistics.median(cpus)


def heading(text: str) -> None:
    print(f"{text}; load {os.getloadavg()[0]:.1f}\n{'':<28} {'wall s':>7} {'CPU s':>7}  digest    answer", flush=True)


def measure_large(folder: Path, nodes: int, indent: bool, runs: int) -> None:
    write_dump(folder, nodes, 30, indent)
    spec = {"containers": [objects.container("new", {"cpu": "1", "memory": "4Gi"})]}
    Dump(0, 0).add_rules(spec, ["spread", "apart"], "team-0", "new")
    template = objects.make("Pod", "team-0/new", {"app": "new"}, spec=spec)
    (folder / "new.json").write_text(json.dumps(objects.deployment("new", template, nodes // 10)))
    heading(f"{nodes:,} nodes, {30 * nodes:,} pods, {(folder / 'dump.json').stat().st_size / 1e6:.0f} MB")
    measure("import", folder, [IMPORT], runs)
    for name, (question, *flags) in {"fit": ["fit", "--task", "cpus:1;mem:4096"], "fit --file": ["fit", "--file", "new.json"],
                                     "drain a node": ["drain", "--agents", "general-0000"],
                                     "drain a tenth": ["drain", "--agents", "*-???7"],
                                     "drain a zone": ["drain", "--domain", "eu-1/eu-1a"]}.items():
        measure(f"import, {name}", folder, [IMPORT, ["plan", question, "cluster.yaml", *flags]], runs)
    write_dump(folder, nodes, SHRINKABLE_PODS, indent)
    heading(f"{nodes:,} nodes, {SHRINKABLE_PODS * nodes:,} pods")
    measure("import, shrink", folder, [IMPORT, ["plan", "shrink", "cluster.yaml"]], 1)


def manifests_of(pods: list[Json]) -> list[Json]:
    """The pods of a replica set are one deployment."""
    groups: dict[str, list[Json]] = {}
    for pod in pods:
        owner, = pod["metadata"]["ownerReferences"]
        groups.setdefault(owner["name"] if owner["kind"] == "ReplicaSet" else pod["metadata"]["name"], []).append(pod)
    return [objects.deployment(name, group[0], len(group)) for name, group in groups.items()]


def measure_beside(folder: Path) -> None:
    """Both place the same pods on empty nodes. For the servers, their start and the creation of the nodes do not count."""
    items = Dump(200, 1000, daemons=0).items
    pods = [unbound(pod) for pod in objects.of_kind(items, "Pod")]
    others = [item for item in items if item["kind"] != "Pod"]
    (folder / "new.json").write_text(json.dumps(objects.listed(manifests_of(pods))))
    heading("200 nodes, 1,000 new pods")
    with contextlib.ExitStack() as stack:
        api = ControlPlane(stack, {})
        for item in others:
            api.create(item)
        dump = [item for kind in sorted({each["kind"] for each in others}) for item in api.items(kind)]
        (folder / "dump.json").write_text(json.dumps(objects.listed(dump), indent=4))
        events = api.watch_pods()
        api.start_scheduler([])

        def place(new: list[Json]) -> None:
            waiting = {objects.name_of(api.create(pod)) for pod in new}
            while waiting:
                seen = json.loads(events.get(timeout=PATIENCE))["object"]
                if "nodeName" in seen["spec"]:
                    waiting.discard(objects.name_of(seen))

        place([objects.make("Pod", "system/started", spec={"containers": [objects.container("started", {})]})])
        began, before = time.monotonic(), {name: api.cpu_seconds(name) for name in SERVERS}
        place(pods)
        used = {name: api.cpu_seconds(name) - before[name] for name in SERVERS}
        for name in SERVERS:
            print(f"{name:<28} {time.monotonic() - began:7.3f} {used[name]:7.3f}")
    ours = measure("import, fit --file", folder, [IMPORT, ["plan", "fit", "cluster.yaml", "--file", "new.json"]], 11)
    print(f"The two servers take {sum(used.values()) / ours:.0f} times the processor time of Meseta.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=("large", "beside"), help="Measure one part. Only `beside` needs the programs of Kubernetes.")
    parser.add_argument("--indent", action="store_true", help="Indent the large dump as kubectl does.")
    parser.add_argument("--tiny", action="store_true", help="Use 60 nodes instead of 5,000, and no real scheduler.")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the servers end too.
    with tempfile.TemporaryDirectory() as folder:
        if options.only != "beside":
            measure_large(Path(folder), 60 if options.tiny else 5000, options.indent, 1 if options.tiny else 3)
        if options.only == "beside" or not (options.only or options.tiny):
            measure_beside(Path(folder))


if __name__ == "__main__":
    main()
