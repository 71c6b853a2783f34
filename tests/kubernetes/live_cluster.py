"""A cluster in a real control plane, in which the controllers and the scheduler work as they like. The test plays the kubelets."""

import contextlib
import json
import queue
import time
from collections import Counter

import objects
from control_plane import PATIENCE, ControlPlane, path_of
from objects import Json, is_daemon, name_of

CONTROLLERS = "deployment,replicaset,statefulset,daemonset,job,disruption,resourcequota"
OWNERS = ("Deployment", "ReplicaSet", "StatefulSet", "Job", "DaemonSet")
OF_NAMESPACES = (*OWNERS, "PodDisruptionBudget", "ResourceQuota", "LimitRange")
UNREACHABLE = [{"key": "node.kubernetes.io/unreachable", "effect": effect} for effect in ("NoSchedule", "NoExecute")]
# Seconds without a change of a pod. The second is more than the scheduler's longest backoff.
QUIET, QUIET_WITH_PENDING = 0.2, 2.0


def app_of(pod: Json) -> str:
    return str(pod["metadata"]["labels"]["app"])


def node_of(pod: Json) -> str:
    return str(pod["spec"].get("nodeName", ""))


def has_condition(item: Json, *words: str) -> bool:
    return any({one["type"], one.get("reason")} & set(words) for one in item["status"].get("conditions", []))


class LiveCluster:
    def __init__(self, stack: contextlib.ExitStack) -> None:
        self.api = ControlPlane(stack, {"GOGC": "400"})
        self.nodes: dict[str, Json] = {}
        self.owners: dict[str, Json] = {}  # By the label `app` of their pods, which is their name.
        self.pods: dict[str, Json] = {}
        self.namespaces = {"kube-system"}
        for item in objects.priority_classes():
            self.api.create(item)
        self.events = self.api.watch_pods()
        self.api.start_scheduler([], settings={"podMaxBackoffSeconds": 1})
        self.api.start("kube-controller-manager", f"--kubeconfig={self.api.kubeconfig}", "--secure-port=0", "--leader-elect=false",
                       "--kube-api-qps=1000", "--kube-api-burst=1000", f"--controllers={CONTROLLERS}")

    def apply(self, items: list[Json]) -> None:
        for item in items:
            name = item["metadata"]["name"]
            if item["kind"] == "Namespace" and name in self.namespaces:
                self.api.call("PATCH", path_of("Namespace", name), item)
                continue
            self.api.create(item)
            if item["kind"] == "Namespace":
                self.namespaces.add(name)
            elif item["kind"] == "Node":
                self.nodes[name] = item
                self.api.create(objects.make("CSINode", name, spec={"drivers": []}))
            elif item["kind"] in OWNERS:
                self.owners[name] = item
        self.settle()

    def follow(self, quiet: float) -> bool:
        """Does the kubelets' work until no pod has changed for so long. Returns whether one has."""
        changed = False
        with contextlib.suppress(queue.Empty):
            while True:
                event, changed = json.loads(self.events.get(timeout=quiet)), True
                pod = event["object"]
                if event["type"] == "DELETED" or "deletionTimestamp" in pod["metadata"]:
                    self.pods.pop(name_of(pod), None)
                    continue
                self.pods[name_of(pod)] = pod
                if node_of(pod) and pod["status"]["phase"] == "Pending":
                    self.api.request("PATCH", path_of("Pod", name_of(pod)) + "/status", {"status": objects.RUNNING})
        return changed

    def not_made(self) -> Counter[str]:
        wanted = {app: len(self.nodes) if owner["kind"] == "DaemonSet" else owner["spec"].get("replicas", 1)
                  for app, owner in self.owners.items()}
        return Counter(wanted) - Counter(map(app_of, self.pods.values()))

    def has_given_up(self, app: str) -> bool:
        owner = self.owners[app]
        return has_condition(self.api.call("GET", path_of(owner["kind"], name_of(owner))), "ReplicaFailure", "FailureTarget", "Failed")

    def pending(self) -> list[Json]:
        return [pod for pod in self.pods.values() if not node_of(pod)]

    def settle(self) -> None:
        """Until each pod is made or refused, and the scheduler has nothing more to say. It also collects the garbage."""
        deadline = time.monotonic() + PATIENCE
        while time.monotonic() < deadline:
            self.follow(QUIET)
            garbage = [pod for pod in self.pods.values() if app_of(pod) not in self.owners or node_of(pod) not in ("", *self.nodes)]
            self.delete(garbage)
            if garbage or not all(map(self.has_given_up, self.not_made())):
                continue
            if not all(has_condition(pod, "Unschedulable") for pod in self.pending()):
                continue
            if not self.pending() or not self.follow(QUIET_WITH_PENDING):
                return
        raise RuntimeError(f"the cluster has not settled: {self.not_made()} not made, {[*map(name_of, self.pending())]} pending")

    def delete(self, pods: list[Json]) -> None:
        for pod in pods:
            self.api.request("DELETE", path_of("Pod", name_of(pod)), {"gracePeriodSeconds": 0})
            self.pods.pop(name_of(pod), None)

    def remove_owners(self, apps: set[str]) -> None:
        for owner in [self.owners.pop(app) for app in sorted(apps)]:
            self.api.call("DELETE", path_of(owner["kind"], name_of(owner)), {"propagationPolicy": "Background"})
            if owner["kind"] == "Deployment":
                space, app = name_of(owner).split("/")
                self.api.call("DELETE", f"{path_of('ReplicaSet', space + '/')}?labelSelector=app={app}")
        self.settle()

    def drop_unfinished(self) -> None:
        """Removes the owners whose pods do not all run."""
        while apps := {*map(app_of, self.pending()), *self.not_made()}:
            self.remove_owners(apps)

    def taint(self, nodes: list[str], taints: list[Json]) -> None:
        """They replace the earlier ones of this function."""
        for name in nodes:
            spec = {"taints": self.nodes[name]["spec"]["taints"] + taints, "unschedulable": objects.CORDON in taints}
            self.api.call("PATCH", path_of("Node", name), {"spec": spec})
        time.sleep(QUIET)  # The scheduler learns of nodes and of pods in different threads.

    def movable(self, nodes: list[str]) -> list[Json]:
        return sorted((pod for pod in self.pods.values() if node_of(pod) in nodes and not is_daemon(pod)), key=name_of)

    def drain(self, nodes: list[str]) -> None:
        """As `kubectl drain` of cordoned nodes. It gives up when three rounds have evicted nothing, as a budget follows its pods late."""
        idle = 0
        while self.movable(nodes) and idle < 3:
            idle += 1
            for name in map(name_of, self.movable(nodes)):
                if self.api.request("POST", path_of("Pod", name) + "/eviction", objects.make("Eviction", name))[0] == 201:
                    del self.pods[name]
                    idle = 0
            self.follow(QUIET * 2) if idle else self.settle()

    def remove_nodes(self, nodes: list[str]) -> list[Json]:
        for name in nodes:
            for kind in ("Node", "CSINode"):
                self.api.call("DELETE", path_of(kind, name))
        removed = [self.nodes.pop(name) for name in nodes]
        self.settle()
        return removed

    def lose(self, nodes: list[str]) -> None:
        """What the node controller does when they have not answered for five minutes."""
        self.taint(nodes, UNREACHABLE)
        self.delete(self.movable(nodes))
        self.settle()

    def places(self) -> Counter[tuple[str, str]]:
        return Counter((app_of(pod), node_of(pod)) for pod in self.movable([*self.nodes]))

    def restore(self, nodes: list[Json], places: Counter[tuple[str, str]]) -> None:
        """Brings back the nodes, and binds pods to their earlier places while the scheduler finds all nodes cordoned."""
        self.apply(nodes)
        self.taint([*self.nodes], [objects.CORDON])
        for (app, node), count in (self.places() - places).items():
            self.delete([pod for pod in self.movable([node]) if app_of(pod) == app][:count])
        self.settle()
        for pod, (_, node) in zip(sorted(self.pending(), key=app_of), sorted((places - self.places()).elements()), strict=True):
            self.api.call("POST", path_of("Pod", name_of(pod)) + "/binding", objects.make("Binding", name_of(pod), target={"name": node}))
        self.taint([*self.nodes], [])
        self.settle()

    def dump(self) -> list[Json]:
        """It waits for the controller of quotas, as the API server refuses pods until a quota has a status."""
        while not all(quota["status"].get("used") for quota in self.api.items("ResourceQuota")):
            time.sleep(QUIET)
        spaces = [item for item in self.api.items("Namespace") if name_of(item) in self.namespaces]
        return spaces + [item for kind in ("Node", "CSINode", "PriorityClass", "Pod", *OF_NAMESPACES[1:]) for item in self.api.items(kind)]

    def wipe(self) -> None:
        self.remove_owners({*self.owners})
        for space in self.namespaces:
            for kind in OF_NAMESPACES:
                self.api.call("DELETE", path_of(kind, space + "/"))
        self.namespaces = {"kube-system"}
        self.remove_nodes([*self.nodes])
