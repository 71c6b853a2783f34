"""Compares Meseta's answers about one random cluster with what the real scheduler and the real eviction API do."""

import re
from collections import Counter
from pathlib import Path

import objects
from objects import REQUIRED, Json, is_daemon, name_of, of_kind, renamed
from planner import Disagreement, Planner
from random_cluster import RandomCluster
from real_cluster import RealCluster, Verdict, unbound

# What the scheduler says of a node. One unschedulable node is the marker.
REFUSALS = {"CPUs, memory, disk": "Insufficient (cpu|memory|ephemeral)", "extended resources": r"Insufficient \S+/",
            "pods per node": "Too many pods", "taints": "untolerated taint", "cordoned nodes": r"[2-9] node\(s\) were unschedulable",
            "selectors, node affinity": "Pod's node affinity/selector", "affinity": "pod affinity rules",
            "anti-affinity": "match pod anti-affinity", "anti-affinity of others": "existing pods anti-affinity",
            "topology spread": "topology spread", "host ports": "free ports", "volumes": "PersistentVolume's node affinity"}
RULES = [*REFUSALS, "preemption", "disruption budgets", "daemon sets", "pods without requests"]


def require(holds: object, what: str) -> None:
    if not holds:
        raise Disagreement(what)


def priority_of(pod: Json) -> int:
    return objects.PRIORITIES.get(pod["spec"].get("priorityClassName"), 0)


def selects(pod: Json, other: Json) -> bool:
    """Whether a rule of the pod matches the labels of the other."""
    def holds(test: Json) -> bool:
        found = labels.get(test["key"]) in test["values"] if "values" in test else test["key"] in labels
        return found == (test["operator"] in ("In", "Exists"))

    labels, affinity = other["metadata"]["labels"], pod["spec"]["affinity"]
    terms = [term for key in ("podAffinity", "podAntiAffinity") for term in affinity.get(key, {}).get(REQUIRED, [])]
    terms += [term for term in pod["spec"].get("topologySpreadConstraints", []) if term["whenUnsatisfiable"] == "DoNotSchedule"]
    return any(term["labelSelector"].get("matchLabels", {}).items() <= labels.items()
               and all(map(holds, term["labelSelector"].get("matchExpressions", []))) for term in terms)


class Comparison:
    """fit(), drain() and shrink() return the real answers, or raise a Disagreement."""

    def __init__(self, real: RealCluster, case: RandomCluster, folder: Path, counts: Counter[str]) -> None:
        self.real, self.folder, self.counts = real, folder, counts
        nodes, pods = of_kind(case.items, "Node"), of_kind(case.items, "Pod")
        if case.keeps_rules:
            real.become(nodes)
            pods = [pod for pod in pods if real.schedule(pod, pod["spec"]["nodeName"]).node]
            for pod in pods:
                real.api.set_status(pod, objects.RUNNING)
                real.pods[name_of(pod)] = pod
        self.pods = {pod["metadata"]["name"]: pod for pod in pods}
        self.start = nodes + pods + case.budgets(pods)
        real.become(self.start)
        self.dump = real.dump()
        self.planner = Planner(folder, self.dump)

    def pod(self, task: str) -> Json:
        return self.pods[re.split("[/_.]", task)[-1]]

    def choose(self, pod: Json) -> Verdict:
        verdict = self.real.schedule(pod)
        said = verdict.message.partition("preemption:")[0]
        self.counts.update(rule for rule, text in REFUSALS.items() if re.search(text, said))
        self.counts["preemption"] += bool(verdict.victims)
        self.counts["pods without requests"] += bool(said) and not pod["spec"]["containers"][0]["resources"]["requests"]
        return verdict

    def force(self, pod: Json, node: str, victims: list[str]) -> None:
        for victim in victims:
            ended = self.real.delete(name_of(self.pod(victim)))
            require(priority_of(ended) < priority_of(pod) != objects.PRIORITIES["polite"] and ended["spec"]["nodeName"] == node,
                    f"{name_of(pod)} on {node} cannot preempt {victim}")
        verdict = self.real.schedule(pod, node)
        require(verdict.node == node, f"the scheduler refuses {name_of(pod)} on {node}: {verdict.message}")
        self.counts["placements: accepted"] += 1

    def follow(self, moves: list[Json], template: Json | None = None) -> list[Json]:
        """Makes Meseta's moves in their order. Returns the pods without a place."""
        stranded = []
        for index, move in enumerate(moves):
            for leaving in moves:
                if leaving["evicted_before"] == index and leaving["from"] and not leaving.get("preempted"):
                    require(self.real.evict(name_of(self.pod(leaving["task"]))), f"a budget forbids the eviction of {leaving['task']}")
            pod = renamed(template, f"copy-{index}") if template and not move["from"] else self.pod(move["task"])
            if move["to"]:
                self.force(pod, move["to"], move.get("victims", []))
            else:
                stranded.append(pod)
        return stranded

    def require_stranded(self, pods: list[Json], drained: list[str]) -> None:
        before = [*self.real.nodes.values(), *self.real.pods.values(), *self.real.budgets]
        for pod in pods:
            if name_of(pod) in self.real.pods:
                require(not self.real.evict(name_of(pod)), f"no budget forbids the eviction of {name_of(pod)}")
                continue
            verdict = self.real.schedule(pod)
            if verdict.node in drained:  # It tolerates the cordon.
                self.real.become(before)
                found = [node for node in self.real.nodes if node not in drained and self.real.schedule(renamed(pod, node), node).node]
            else:
                found = [verdict.node]
            require(not any(found), f"after Meseta's moves, the scheduler has {found} for {name_of(pod)}")

    def require_no_room(self, pods: list[Json], label: str) -> None:
        """In the state that the scheduler's choices have made, Meseta refuses these pods too."""
        planner = Planner(self.folder / label, self.real.dump())
        for pod in pods:
            require(planner.fit(unbound(pod))["fit_now"]["max"] == 0, f"in {label}/, only Meseta has room for {name_of(pod)}")

    def fit(self, probe: Json) -> Json:
        answer = self.planner.fit(probe)
        self.real.become(self.start)
        self.follow(answer["tasks"], probe)
        self.real.become(self.start)
        ours, victims = 0, [self.pod(name) for placement in answer["placements"] for name in placement.get("victims", [])]
        for placement in answer["placements"]:
            for index in range(placement["count"]):
                self.force(renamed(probe, f"copy-{ours}"), placement["to"], [] if index else placement.get("victims", []))
                ours += 1
        require(ours == answer["fit_now"]["max"], f"{ours} placements for {answer['fit_now']['max']} copies")
        require(not (more := self.real.schedule(renamed(probe, "more")).node), f"after Meseta's {ours} copies, one more fits on {more}")
        if victims:
            self.follow(answer["victims"])
        self.real.become(self.start)
        copies: Counter[str] = Counter()
        while (verdict := self.choose(renamed(probe, f"copy-{copies.total()}"))).node:
            copies[verdict.node] += 1
            victims += verdict.victims
        require(copies.total() >= answer["workloads"][0]["tasks"] or not answer["certain"], f"certain, but only {copies.total()} fit")
        order = ("the pod's rules select its copies" if selects(probe, probe) else
                 "rules connect the pod with its victims" if any(selects(probe, each) or selects(each, probe) for each in victims) else "")
        if ours != copies.total():
            require(order and answer["order_decides"], f"Meseta fits {ours}, and the scheduler {copies.total()}")
            self.require_no_room([probe], f"filled-{probe['metadata']['name']}")
        self.counts["fit: equal" if ours == copies.total() else f"fit: the order decides, as {order}"] += 1
        return {"pod": probe, "copies": dict(copies), "accepted": ours, "order_decides": bool(order)}

    def movable(self, nodes: list[str]) -> list[str]:
        return [name for name in self.real.pods_on(nodes) if not is_daemon(self.real.pods[name])]

    def drain_freely(self, nodes: list[str]) -> list[Json]:
        """As `kubectl drain` with controllers that replace each pod. Returns the pods that stay pending."""
        staying, changed = self.movable(nodes), True
        pending: list[Json] = []
        while changed:
            evicted = [name for name in staying if name in self.real.pods and self.real.evict(name)]
            staying = [name for name in staying if name in self.real.pods]
            queue, pending, changed = pending + [self.pod(name) for name in evicted], [], False
            for pod in sorted(queue, key=priority_of, reverse=True):
                verdict = self.choose(pod)
                pending += verdict.victims if verdict.node else [pod, *verdict.victims]
                changed |= bool(verdict.node)
        self.counts["disruption budgets"] += len(staying)
        self.counts["daemon sets"] += len(self.real.pods_on(nodes)) - len(self.movable(nodes))
        return pending

    def begin_drain(self, nodes: list[str]) -> None:
        self.real.become(self.start)
        for node in nodes:
            self.real.cordon(node)

    def drain(self, nodes: list[str]) -> Json:
        answer = self.planner.drain(nodes)
        self.begin_drain(nodes)
        stranded = self.follow(answer["tasks"])
        require(answer["safe"] == (not stranded and not self.movable(nodes)), "`safe` contradicts the moves")
        self.require_stranded(stranded, nodes)
        self.begin_drain(nodes)
        pending = self.drain_freely(nodes)
        drained = not pending and not self.movable(nodes)
        if pending:
            self.require_no_room(pending, f"drained-{'-'.join(nodes)}")
        # A loss of the import takes `certain` away, but the sentence still makes the claim.
        certain = "likely" not in answer["answer"]
        if answer["safe"] == drained:
            outcome = "both leave a pod" if not drained else "both safe, and called certain" if certain else "both safe"
        elif drained:
            require("Exact" not in answer["certainty"], "exactly not safe, but the scheduler has drained the nodes")
            outcome = "only the scheduler's choices leave room; after Meseta's it refuses too"
        else:
            require(not certain, f"certain, but these are left: {[*map(name_of, pending), *self.movable(nodes)]}")
            require(pending or all({"operator": "Exists"} in self.pod(name)["spec"].get("tolerations", []) for name in self.movable(nodes)),
                    "safe, but a budget keeps a pod")
            outcome = ("only Meseta's choices leave room; after the scheduler's it refuses too" if pending else
                       "a pod tolerates the cordon, and the scheduler puts it back")
        self.counts[f"drain: {outcome}"] += 1
        return {"nodes": nodes, "drained": drained, "accepted": answer["best_packing"]["unplaced"] == 0}

    def shrink(self) -> Json:
        answer = self.planner.shrink()
        self.real.become(self.start)
        for step in answer["steps"]:
            self.real.cordon(step["agent"])
        for step in answer["steps"]:
            node = step["agent"]
            require(not self.follow(step["tasks"]) and not self.movable([node]), f"a pod of {node} has no place")
            for name in self.real.pods_on([node]):
                self.real.delete(name)
            self.real.remove_node(node)
        self.counts["shrink: nodes drained and deleted"] += len(answer["steps"])
        return {"accepted": answer["present"] - answer["best_packing"]["remaining"]}
