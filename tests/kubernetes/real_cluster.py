"""A cluster in a real control plane, whose scheduler is asked about one pod at a time.

The scheduler learns of nodes, of bound pods and of new pods in three threads, so a new pod can overtake an earlier change. Each
thread logs an event before it handles it. So when it has logged a change of a marker, it has handled all changes before.
Other objects that decide are made before the scheduler starts, and never change.
"""

import contextlib
import json
import os
import queue
import threading
from collections import deque
from dataclasses import dataclass, replace

import objects
from control_plane import PATIENCE, ControlPlane, path_of
from objects import Json, name_of, of_kind, protects
from programs import VERSION

MARKERS = {"Node": ("marker", b'"Update event for node" node="marker"'),
           "Pod": ("default/marker", b'"Update event for scheduled pod" pod="default/marker"')}
MARKER_SPEC = {"containers": [objects.container("marker", {})], "terminationGracePeriodSeconds": 0}


@dataclass
class Verdict:
    node: str  # Empty if the pod is refused.
    message: str
    victims: list[Json]


def forcing_profile(node: str) -> Json:
    """Unlike the affinity of a pod, that of a profile does not change the domains of a topology spread."""
    only = objects.node_affinity({"matchFields": [objects.condition("metadata.name", "In", node)]})["nodeAffinity"]
    return {"schedulerName": f"only-{node}", "pluginConfig": [{"name": "NodeAffinity", "args": {"addedAffinity": only}}],
            "plugins": {"multiPoint": {"disabled": [{"name": "DefaultPreemption"}]}}}


def unbound(pod: Json) -> Json:
    """The pod that a controller makes to replace it."""
    metadata = {key: value for key, value in pod["metadata"].items() if key in ("name", "namespace", "labels", "ownerReferences")}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": {key: value for key, value in pod["spec"].items() if key not in ("nodeName", "schedulerName")}}


class RealCluster:
    def __init__(self, stack: contextlib.ExitStack, lasting: list[Json], node_names: list[str]) -> None:
        self.api = ControlPlane(stack, {"GOGC": "400", "GOMAXPROCS": "1"})
        self.nodes: dict[str, Json] = {}
        self.pods: dict[str, Json] = {}
        self.budgets: list[Json] = []
        self.unseen: set[str] = set()  # Kinds with changes that the scheduler may not know.
        self.may_retry = False  # The scheduler may not know that a refused pod is deleted.
        self.marks = 0
        self.logged = {kind: threading.Semaphore(0) for kind in MARKERS}
        self.log: deque[bytes] = deque(maxlen=20)
        for item in lasting:
            self.api.create(item)
        self.lasting = [item for kind in dict.fromkeys(each["kind"] for each in lasting) for item in self.api.items(kind)]
        # Without labels the node is in no domain, and without resources it takes no pod.
        for item in (objects.make("Node", "marker", spec={"unschedulable": True}),
                     objects.make("Pod", "default/marker", spec={**MARKER_SPEC, "nodeName": "marker"})):
            self.api.create(item)
        self.events = self.api.watch_pods()
        read, write = os.pipe()
        self.api.start_scheduler([forcing_profile(name) for name in (*node_names, "marker")], "--vmodule=eventhandlers=4",
                                 "--feature-gates=SchedulerAsyncPreemption=false", log=write)
        os.close(write)
        threading.Thread(target=self.read_log, args=(read,), daemon=True).start()
        self.await_queue()

    def read_log(self, descriptor: int) -> None:
        with open(descriptor, "rb") as lines:
            for line in lines:
                self.log.append(line)
                for kind, (_, text) in MARKERS.items():
                    if text in line:
                        self.logged[kind].release()

    def await_caches(self) -> None:
        while self.unseen:
            kind = self.unseen.pop()
            self.marks += 1
            self.api.call("PATCH", path_of(kind, MARKERS[kind][0]),
                          {"metadata": {"annotations": {"mark": str(self.marks)}, "managedFields": [{}]}})
            if not self.logged[kind].acquire(timeout=PATIENCE):
                raise RuntimeError(f"kube-scheduler does not log its events as version {VERSION} does:\n{b''.join(self.log).decode()}")

    def await_queue(self) -> None:
        """The scheduler takes one pod at a time, and this one never fits."""
        self.schedule(objects.make("Pod", "default/last", spec=MARKER_SPEC), "marker")
        self.may_retry = False

    def will_change(self, kind: str) -> None:
        if self.may_retry:
            self.await_queue()
        self.unseen.add(kind)

    def schedule(self, pod: Json, node: str = "") -> Verdict:
        """With a node, the scheduler can only accept or refuse it, and does not preempt. A refused pod is deleted."""
        self.await_caches()
        new = unbound(pod)
        if node:
            new["spec"]["schedulerName"] = f"only-{node}"
        uid = self.api.create(new)["metadata"]["uid"]
        victims: list[Json] = []
        nominated = ""
        while True:
            try:
                line = self.events.get(timeout=2 if nominated else PATIENCE)
            except queue.Empty:
                if not nominated:
                    raise RuntimeError(f"no verdict on {name_of(pod)}:\n{b''.join(self.log).decode()}") from None
                # If only the anti-affinity of its victims was in the way, the scheduler does not try again for minutes.
                self.api.call("DELETE", path_of("Pod", name_of(pod)))
                self.await_queue()
                return replace(self.schedule(pod, nominated), victims=victims)
            if uid.encode() not in line and b"PreemptionByScheduler" not in line:
                continue
            event = json.loads(line)
            seen = event["object"]
            refusals = [each["message"] for each in seen["status"].get("conditions", []) if each.get("reason") == "Unschedulable"]
            if seen["metadata"]["uid"] != uid:
                if event["type"] == "DELETED":
                    victims.append(self.pods.pop(name_of(seen)))
                    self.unseen.add("Pod")
            elif "nodeName" in seen["spec"]:
                self.pods[name_of(seen)] = {**new, "spec": {**new["spec"], "nodeName": seen["spec"]["nodeName"]}}
                self.may_retry = False
                return Verdict(seen["spec"]["nodeName"], "", victims)
            elif refusals and not (nominated := seen["status"].get("nominatedNodeName", "")):
                self.api.call("DELETE", path_of("Pod", name_of(seen)))
                self.may_retry = True
                return Verdict("", refusals[0], victims)

    def delete(self, name: str) -> Json:
        self.will_change("Pod")
        self.api.call("DELETE", path_of("Pod", name))
        return self.pods.pop(name)

    def evict(self, name: str) -> bool:
        """Asks the eviction API, after the work of the kubelet and of the controller of budgets."""
        self.will_change("Pod")
        for budget in self.budgets:
            if protects(budget, self.pods[name]):
                self.api.set_status(self.pods[name], objects.RUNNING)
                healthy = sum(protects(budget, pod) for pod in self.pods.values())
                self.api.set_status(budget, {"currentHealthy": healthy, "disruptedPods": None,
                                             "disruptionsAllowed": max(healthy - budget["status"]["desiredHealthy"], 0)})
        status, answer = self.api.request("POST", path_of("Pod", name) + "/eviction", objects.make("Eviction", name))
        if status == 201:
            del self.pods[name]
        elif b"disruption budget" not in answer and b"more than one PodDisruptionBudget" not in answer:
            raise RuntimeError(f"eviction of {name}: {status} {answer.decode()}")
        return status == 201

    def pods_on(self, nodes: list[str]) -> list[str]:
        return sorted(name for name, pod in self.pods.items() if pod["spec"]["nodeName"] in nodes)

    def cordon(self, name: str) -> None:
        spec = self.nodes[name]["spec"]
        if not spec.get("unschedulable"):
            self.will_change("Node")
            self.nodes[name] = self.api.call("PATCH", path_of("Node", name),
                                             {"spec": {"unschedulable": True, "taints": [*spec.get("taints", []), objects.CORDON]}})

    def remove_node(self, name: str) -> None:
        self.will_change("Node")
        self.api.call("DELETE", path_of("Node", name))
        del self.nodes[name]

    def become(self, items: list[Json]) -> None:
        """Makes these the nodes, pods and budgets, whatever the rules say."""
        nodes, pods = ({name_of(item): item for item in of_kind(items, kind)} for kind in ("Node", "Pod"))
        for name in [name for name, pod in self.pods.items() if pod is not pods.get(name)]:
            self.delete(name)
        for name in [name for name, node in self.nodes.items() if node is not nodes.get(name)]:
            self.remove_node(name)
        for wanted, present in ((nodes, self.nodes), (pods, self.pods)):
            for name in sorted(wanted.keys() - present.keys()):
                self.will_change(wanted[name]["kind"])
                self.api.create(wanted[name])
                present[name] = wanted[name]
        if (budgets := of_kind(items, "PodDisruptionBudget")) != self.budgets:
            for budget in self.budgets:
                self.api.call("DELETE", path_of(budget["kind"], name_of(budget)))
            for budget in budgets:
                self.api.create(budget)
            self.budgets = budgets

    def dump(self) -> list[Json]:
        """What the API server lists, except the markers."""
        return self.lasting + [item for kind in ("Node", "Pod", "PodDisruptionBudget")
                               for item in self.api.items(kind, "fieldSelector=metadata.name!=marker")]
