#!/usr/bin/env python3
"""Print a made-up Kubernetes cluster as JSON. Half of its pods have placement rules, and all run where these allow it."""

import argparse
import json
import random
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/kubernetes"))

import objects
from objects import GPU, HOST, REGION, REQUIRED, TYPE, ZONE, Json, condition

SHRINKABLE_PODS = 22  # With 30 pods on each node, the loss of a zone leaves no room to do without nodes.
ZONES = ("eu-1a", "eu-1b", "eu-1c")
# CPUs, GiB and cards of a node.
POOLS = {"general": (16, 64, 0), "compute": (32, 64, 0), "memory": (16, 128, 0), "spot": (16, 64, 0), "gpu": (32, 256, 8)}
MIX = [*POOLS, *["general"] * 11, "compute", "compute", "memory", "spot"]
OPEN = ("general", "compute", "memory")
RULES = {"spread": 24, "apart": 20, "spread apart": 10, "selector": 8, "node-affinity": 6, "spot": 16, "gpu": 2, "volume apart": 6,
         "port": 3, "beside": 5}


@dataclass
class Host:
    name: str
    free: list[int]  # Thousandths of CPUs, MiB, cards, pods.


class Dump:
    def __init__(self, nodes: int, pods: int, daemons: int = 3) -> None:
        self.choose = random.Random(1)
        self.namespaces = [f"team-{i}" for i in range(nodes // 25 + 2)]
        self.items = objects.priority_classes() + [objects.make("Namespace", name) for name in ("system", *self.namespaces)]
        self.hosts: dict[tuple[str, str], list[Host]] = {(pool, zone): [] for pool in POOLS for zone in ZONES}
        self.everywhere: dict[str, str] = {}  # By namespace, an application that runs in all zones.
        self.pods = self.ruled = self.apps = 0
        for index in range(nodes):
            self.add_node(index, min(daemons, pods // nodes))
        while self.pods < pods:
            if self.apps > pods:
                sys.exit(f"kubernetes_dump.py: {nodes} nodes have no room for {pods} pods")
            rules = self.choose.choices(list(RULES), list(RULES.values()))[0].split() if 2 * self.ruled < self.pods else []
            self.add_app(rules, min(1 + int(self.choose.lognormvariate(2.2, 1.3)), nodes // 8 + 1, pods - self.pods))

    def add_node(self, index: int, daemons: int) -> None:
        pool, zone = MIX[index // 3 % len(MIX)], ZONES[index % 3]
        cpus, gib, cards = POOLS[pool]
        host = Host(f"{pool}-{index:04}", [1000 * cpus - 110, 990 * gib, cards, 110])
        # Equal machines report slightly different memory.
        room = {"cpu": f"{host.free[0]}m", "memory": f"{1024 * host.free[1] + self.choose.choice((340, 348, 356))}Ki", "pods": "110",
                "ephemeral-storage": "95491281146", **({GPU: str(cards)} if cards else {})}
        labels = {"kubernetes.io/arch": "amd64", "kubernetes.io/os": "linux", REGION: "eu-1", ZONE: zone,
                  TYPE: f"{pool}-{cpus}", "pool": pool}
        taints = [] if pool in OPEN else [{"key": "pool", "value": pool, "effect": "NoSchedule"}]
        self.items.append(objects.node(host.name, labels, room, taints, cordoned=index % 250 == 249))
        self.hosts[pool, zone].append(host)
        for app in ("network", "logs", "metrics")[:daemons]:
            spec = {"containers": [objects.container(app, {"cpu": "50m", "memory": "128Mi"})], "tolerations": [{"operator": "Exists"}],
                    "priorityClassName": "high", "priority": objects.PRIORITIES["high"]}
            self.run(objects.pod(f"system/{app}-{index}", {"app": app}, objects.daemon_spec(spec, host.name), "DaemonSet", app),
                     host, [50, 128, 0, 1])
            self.ruled += 1

    def run(self, pod: Json, host: Host, needs: list[int]) -> None:
        host.free = [left - need for left, need in zip(host.free, needs)]
        self.pods += 1
        pod["metadata"].update(creationTimestamp="2025-01-01T00:00:00Z", resourceVersion=str(self.pods),
                               uid=f"{self.choose.getrandbits(128):032x}")
        usual = [{"effect": "NoExecute", "key": f"node.kubernetes.io/{key}", "operator": "Exists", "tolerationSeconds": 300}
                 for key in ("not-ready", "unreachable")]
        spec = {**pod["spec"], "dnsPolicy": "ClusterFirst", "nodeName": host.name, "restartPolicy": "Always",
                "schedulerName": "default-scheduler", "tolerations": pod["spec"].get("tolerations", []) + usual}
        self.items.append({**pod, "spec": spec, "status": objects.RUNNING})

    def add_rules(self, spec: Json, rules: list[str], namespace: str, app: str) -> tuple[str, ...]:
        """Returns the pools that they allow."""
        own = {"labelSelector": {"matchLabels": {"app": app}}}
        if "spread" in rules:
            spec["topologySpreadConstraints"] = [{**own, "maxSkew": self.choose.choice((1, 1, 2, 5)), "topologyKey": ZONE,
                                                  "whenUnsatisfiable": "DoNotSchedule"}]
        if "apart" in rules:
            spec["affinity"] = {"podAntiAffinity": {REQUIRED: [{**own, "topologyKey": HOST}]}}
        if "beside" in rules:
            other = {"matchLabels": {"app": self.everywhere[namespace]}}
            spec["affinity"] = {"podAffinity": {REQUIRED: [{"labelSelector": other, "topologyKey": ZONE}]}}
        if "port" in rules:
            spec["containers"][0]["ports"] = [{"containerPort": 8080, "hostPort": 1024 + self.apps % 60000}]
        if "node-affinity" in rules:
            spec["affinity"] = objects.node_affinity({"matchExpressions": [condition("pool", "In", *OPEN[:2])]})
            return OPEN[:2]
        if rules in (["selector"], ["spot"], ["gpu"]):
            pool = self.choose.choice(OPEN) if "selector" in rules else rules[0]
            spec["nodeSelector"] = {"pool": pool}
            spec["tolerations"] = [] if pool in OPEN else [{"key": "pool", "value": pool, "effect": "NoSchedule"}]
            return (pool,)
        return OPEN

    def add_app(self, rules: list[str], replicas: int) -> None:
        self.apps += 1
        choose, app, namespace = self.choose, f"app-{self.apps}", self.choose.choice(self.namespaces)
        if "beside" in rules and namespace not in self.everywhere:
            rules = ["spread"]
        cpus = choose.choices((0, 50, 100, 250, 500, 1000, 2000, 4000), (3, 15, 25, 26, 18, 9, 3, 1))[0]
        needs = [cpus, 64 * choose.randint(1, cpus // 10 + 2) if cpus else 0, int("gpu" in rules), 1]
        requests = {key: f"{need}{unit}" for key, need, unit in zip(("cpu", "memory", GPU), needs, ("m", "Mi", "")) if need}
        spec: Json = {"containers": [objects.container(app, requests)], "priority": 0}
        if rank := choose.choices(("", "low", "high"), (8, 1, 1))[0]:
            spec.update(priorityClassName=rank, priority=objects.PRIORITIES[rank])
        pools = self.add_rules(spec, rules, namespace, app)
        hosts: dict[str, list[Host]] = {zone: sum((self.hosts[pool, zone] for pool in pools), []) for zone in ZONES}
        version = f"{choose.getrandbits(40):010x}"
        used: list[str] = []
        for index in range(replicas):
            zone = ZONES[(self.apps + index) % 3]
            tried = (choose.choice(hosts[zone]) for _ in hosts[zone][:30])
            host = next((each for each in tried if all(need <= left for need, left in zip(needs, each.free))
                         and not ({"apart", "port"} & set(rules) and each.name in used)), None)
            if host is None:
                break
            used.append(host.name)
            if "volume" in rules:
                claim = f"{namespace}/data-{app}-{index}"
                self.items += objects.bound_volume(claim, condition(ZONE, "In", zone))
                labels = {"app": app, "apps.kubernetes.io/pod-index": str(index), "statefulset.kubernetes.io/pod-name": f"{app}-{index}"}
                pod = objects.pod(f"{namespace}/{app}-{index}", labels, {**spec, "volumes": objects.mounts(claim)}, "StatefulSet", app)
            else:
                pod = objects.pod(f"{namespace}/{app}-{version}-{index}", {"app": app, "pod-template-hash": version}, spec,
                                  "ReplicaSet", f"{app}-{version}")
            self.run(pod, host, needs)
        self.ruled += len(used) if rules else 0
        if len(used) >= 3 and "spread" in rules:
            self.everywhere[namespace] = app
        if len(used) >= 2 and rules and choose.random() < 0.4:
            self.items.append(objects.budget(f"{namespace}/{app}", {"app": app}, len(used), 1 + len(used) // 10))


def write_dump(folder: Path, nodes: int, pods_per_node: int, indent: bool = False) -> str:
    """Another process makes the dump, so that its memory is free again afterwards."""
    with open(folder / "dump.json", "wb") as dump:
        subprocess.run([sys.executable, __file__, f"--nodes={nodes}", f"--pods={pods_per_node * nodes}", *["--indent"] * indent],
                       stdout=dump, check=True)
    return "dump.json"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=5000, help="At least 15. Default: 5000.")
    parser.add_argument("--pods", type=int, default=150_000, help="Default: 150000.")
    parser.add_argument("--indent", action="store_true", help="Indent as kubectl does.")
    options = parser.parse_args()
    if options.nodes < 15:
        parser.error(f"--nodes: '{options.nodes}': expected at least 15")
    whole = objects.listed(sorted(Dump(options.nodes, options.pods).items, key=lambda item: str(item["kind"])))
    print(json.dumps(whole, indent=4) if options.indent else json.dumps(whole, separators=(",", ":")))


if __name__ == "__main__":
    main()
