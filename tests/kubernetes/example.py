#!/usr/bin/env python3
"""Write the dump of docs/planning/kubernetes.md: a real scheduler places a made-up shop, and the page's kubectl command lists it."""

import contextlib
import gzip
import re
import subprocess
from pathlib import Path

import objects
from control_plane import path_of
from objects import HOST, REGION, REQUIRED, TYPE, ZONE, Json
from programs import program
from real_cluster import RealCluster

ROOT = Path(__file__).resolve().parents[2]
TAINT = {"key": "pool", "value": "data", "effect": "NoSchedule"}
# Nodes in each zone, their type and their memory.
POOLS = {"work": (4, "standard-8", "31012452Ki"), "data": (1, "memory-8", "63518308Ki")}
# Replicas, CPUs and memory.
APPS = {"web": (12, "500m", "1Gi"), "api": (9, "1", "3Gi"), "ingress": (3, "500m", "512Mi"), "cache": (4, "500m", "6Gi"),
        "worker": (14, "750m", "2Gi"), "db": (3, "4", "40Gi"), "ledger": (1, "1", "4Gi")}


def spec_of(app: str, cpus: str, memory: str) -> Json:
    own = {"labelSelector": {"matchLabels": {"app": app}}}
    spec: Json = {"containers": [objects.container(app, {"cpu": cpus, "memory": memory})]}
    if app in ("web", "api"):
        spec["topologySpreadConstraints"] = [{**own, "maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule"}]
    if app in ("cache", "db"):
        spec["affinity"] = {"podAntiAffinity": {REQUIRED: [{**own, "topologyKey": HOST}]}}
    if app == "ingress":
        spec["containers"][0]["ports"] = [{"containerPort": 443, "hostPort": 443}]
    if app == "db":
        spec.update(nodeSelector={"pool": "data"}, tolerations=[TAINT])
    return spec


def main() -> None:
    nodes = [objects.node(f"{pool}-{zone}{index + 1}", {"pool": pool, TYPE: kind, REGION: "eu-1", ZONE: f"eu-1{zone}"},
                          {"cpu": "7910m", "memory": memory, "pods": "58"}, [TAINT] if pool == "data" else [])
             for pool, (count, kind, memory) in POOLS.items() for zone in "abc" for index in range(count)]
    lasting = [objects.make("Namespace", "shop")]
    for name in map(objects.name_of, nodes):
        driver = {"name": "disk.example.org", "nodeID": name, "allocatable": {"count": 25}}
        lasting.append(objects.make("CSINode", name, spec={"drivers": [driver]}))
    logs = {**spec_of("logs", "100m", "200Mi"), "tolerations": [{"operator": "Exists"}]}
    pods = [objects.pod(f"kube-system/logs-{name}", {"app": "logs"}, objects.daemon_spec(logs, name), "DaemonSet", "logs")
            for name in map(objects.name_of, nodes)]
    for app, (replicas, cpus, memory) in APPS.items():
        for index in range(replicas):
            spec = spec_of(app, cpus, memory)
            if app == "db":
                lasting += objects.bound_volume(f"shop/data-db-{index}", objects.condition(ZONE, "In", f"eu-1{'abc'[index]}"))
                spec["volumes"] = objects.mounts(f"shop/data-db-{index}")
            pods.append(objects.pod(f"shop/{app}-{index}", {"app": app}, spec, "StatefulSet" if app == "db" else "ReplicaSet", app))
    budgets = [objects.budget(f"shop/{app}", {"app": app}, APPS[app][0], away) for app, away in (("api", 2), ("db", 1), ("ledger", 0))]
    command, = re.findall(r"\$ kubectl (get .*) >", (ROOT / "docs/planning/kubernetes.md").read_text(encoding="utf-8"))
    with contextlib.ExitStack() as stack:
        real = RealCluster(stack, lasting, [])
        real.become(nodes + budgets)
        for pod in pods:
            if not (verdict := real.schedule(pod)).node:
                raise RuntimeError(verdict.message)
            real.api.set_status(pod, objects.RUNNING)
        real.api.call("DELETE", path_of("Pod", "default/marker"))
        real.api.call("DELETE", path_of("Node", "marker"))
        dump = subprocess.check_output([program("kubectl"), f"--kubeconfig={real.api.kubeconfig}", *command.split()],
                                       env={"HOME": str(real.api.folder)})
    (ROOT / "scenarios/examples/kubernetes-shop.json.gz").write_bytes(gzip.compress(dump, mtime=0))


if __name__ == "__main__":
    main()
