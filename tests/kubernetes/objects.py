"""Kubernetes objects as JSON, which an API server accepts."""

from collections.abc import Iterable
from typing import Any

Json = dict[str, Any]

HOST = "kubernetes.io/hostname"
REGION = "topology.kubernetes.io/region"
ZONE = "topology.kubernetes.io/zone"
TYPE = "node.kubernetes.io/instance-type"
GPU = "nvidia.com/gpu"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
CORDON = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}
PRIORITIES = {"low": -10, "high": 1000, "polite": 2000}
RUNNING = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
VERSIONS = {"PodDisruptionBudget": "policy/v1", "Eviction": "policy/v1", "PriorityClass": "scheduling.k8s.io/v1", "DaemonSet": "apps/v1",
            "Deployment": "apps/v1", "ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "Job": "batch/v1", "CSINode": "storage.k8s.io/v1"}


def make(kind: str, name: str, labels: Json | None = None, **parts: Any) -> Json:
    """`name` can be `namespace/name`."""
    namespace, _, own = name.rpartition("/")
    metadata = {key: value for key, value in (("labels", labels), ("name", own), ("namespace", namespace)) if value}
    return {"apiVersion": VERSIONS.get(kind, "v1"), "kind": kind, "metadata": metadata, **parts}


def name_of(item: Json) -> str:
    return "/".join(item["metadata"][key] for key in ("namespace", "name") if key in item["metadata"])


def of_kind(items: Iterable[Json], kind: str) -> list[Json]:
    return [item for item in items if item["kind"] == kind]


def listed(items: list[Json]) -> Json:
    return {"apiVersion": "v1", "items": items, "kind": "List"}


def node(name: str, labels: Json, room: Json, taints: list[Json], cordoned: bool = False) -> Json:
    return make("Node", name, {HOST: name, **labels},
                spec={"taints": [*taints, CORDON], "unschedulable": True} if cordoned else {"taints": taints},
                status={"allocatable": room, "capacity": room, "conditions": [{"type": "Ready", "status": "True"}]})


def container(name: str, requests: Json) -> Json:
    limits = {key: amount for key, amount in requests.items() if "/" in key}  # Extended resources need one.
    return {"image": f"registry.example.org/{name}:1", "name": name, "resources": {"limits": limits, "requests": requests}}


def pod(name: str, labels: Json, spec: Json, owner_kind: str, owner: str) -> Json:
    made = make("Pod", name, labels, spec=spec)
    made["metadata"]["ownerReferences"] = [{"apiVersion": "apps/v1", "controller": True, "kind": owner_kind, "name": owner, "uid": owner}]
    return made


def renamed(item: Json, name: str) -> Json:
    return {**item, "metadata": {**item["metadata"], "name": name}}


def deployment(name: str, template: Json, replicas: int) -> Json:
    labels = template["metadata"]["labels"]
    return make("Deployment", f"{template['metadata']['namespace']}/{name}", spec={
        "replicas": replicas, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": template["spec"]}})


def is_daemon(item: Json) -> bool:
    return any(owner["kind"] == "DaemonSet" for owner in item["metadata"].get("ownerReferences", []))


def condition(key: str, operator: str, *values: str) -> Json:
    return {"key": key, "operator": operator, **({"values": list(values)} if values else {})}


def node_affinity(*terms: Json) -> Json:
    return {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": list(terms)}}}


def daemon_spec(spec: Json, host: str) -> Json:
    """What the controller of daemon sets makes of a template."""
    return {**spec, "affinity": node_affinity({"matchFields": [condition("metadata.name", "In", host)]}),
            "tolerations": [*spec.get("tolerations", []), {**CORDON, "operator": "Exists"}]}


def bound_volume(claim: str, where: Json, mode: str = "ReadWriteOnce") -> list[Json]:
    """A volume that the nodes with a condition reach, and its claim."""
    namespace, own = claim.split("/")
    name, size = f"pv-{namespace}-{own}", {"storage": "10Gi"}
    volume = make("PersistentVolume", name, status={"phase": "Bound"}, spec={
        "accessModes": [mode], "capacity": size, "claimRef": {"name": own, "namespace": namespace},
        "csi": {"driver": "disk.example.org", "volumeHandle": name},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [where]}]}}})
    claimed = make("PersistentVolumeClaim", claim, status={"phase": "Bound"},
                   spec={"accessModes": [mode], "resources": {"requests": size}, "volumeName": name})
    claimed["metadata"]["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
    return [volume, claimed]


def mounts(claim: str) -> list[Json]:
    return [{"name": "data", "persistentVolumeClaim": {"claimName": claim.split("/")[1]}}]


def budget(name: str, labels: Json, pods: int, away: int) -> Json:
    """With the status that its controller writes when all pods are ready."""
    needed = max(pods - away, 0)
    return make("PodDisruptionBudget", name, spec={"maxUnavailable": away, "selector": {"matchLabels": labels}}, status={
        "currentHealthy": pods, "desiredHealthy": needed, "disruptionsAllowed": pods - needed, "expectedPods": pods,
        "observedGeneration": 1})


def protects(budget: Json, pod: Json) -> bool:
    return bool(budget["metadata"]["namespace"] == pod["metadata"]["namespace"]
                and budget["spec"]["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items())


def priority_classes() -> list[Json]:
    return [make("PriorityClass", name, value=value, preemptionPolicy="Never" if name == "polite" else "PreemptLowerPriority")
            for name, value in PRIORITIES.items()]
