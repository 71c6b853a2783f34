"""Puts one random cluster through new pods, a drain, lost zones and Meseta's plans, in a control plane with controllers."""

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import objects
from comparison import require
from live_cluster import LiveCluster, app_of, node_of
from objects import HOST, ZONE, Json
from owned_cluster import ZONES, OwnedCluster
from planner import Planner

UNITS = {"m": 1, "": 1000, "Mi": 1, "Gi": 1024}


def amounts_of(resources: Json) -> list[int]:
    """Thousandths of CPUs, and MiB."""
    texts = [resources.get(name, "0") for name in ("cpu", "memory")]
    return [int(text.rstrip("mMGi")) * UNITS[text.lstrip("0123456789")] for text in texts]


class Trial:
    def __init__(self, live: LiveCluster, case: OwnedCluster, folder: Path) -> None:
        self.live, self.case, self.folder = live, case, folder
        live.wipe()
        live.apply(case.ground)
        live.apply(case.running)
        live.drop_unfinished()
        live.apply(case.later)

    def nodes_of(self, zone: str) -> list[str]:
        return [name for name, node in self.live.nodes.items() if node["metadata"]["labels"][ZONE] == zone]

    def try_out(self, wanted: list[Json]) -> list[str]:
        """Returns the nodes that their pods get, and removes them again."""
        apps = {owner["metadata"]["name"] for owner in wanted}
        self.live.apply(wanted)
        nodes = [node_of(pod) for pod in self.live.pods.values() if app_of(pod) in apps and node_of(pod)]
        self.live.remove_owners(apps)
        self.live.drop_unfinished()
        return nodes

    def room_on(self, node: str) -> int:
        pods = [pod for pod in self.live.pods.values() if node_of(pod) == node]
        used = [amounts_of(pod["spec"]["containers"][0]["resources"].get("requests", {})) for pod in pods]
        total = amounts_of(self.live.nodes[node]["status"]["allocatable"])
        return min((total[i] - sum(one[i] for one in used)) // self.case.probe[i] for i in (0, 1))

    def choice(self) -> Json:
        wanted = [self.case.single]
        return {"question": "choice", "dump": self.live.dump(), "wanted": wanted, "node": "".join(self.try_out(wanted))}

    def observations(self) -> Iterator[Json]:
        live, case = self.live, self.case
        yield {"question": "fit", "dump": live.dump(), "wanted": case.wanted, "placed": len(self.try_out(case.wanted))}
        dump = live.dump()
        live.taint(case.drained, [objects.CORDON])
        live.drain(case.drained)
        yield {"question": "drain", "dump": dump, "nodes": case.drained, "left": len(live.pending() + live.movable(case.drained)),
               "not_made": live.not_made().total()}
        live.taint(case.drained, [])
        live.settle()
        live.drop_unfinished()
        yield self.loss(case.lost_zone)

    def loss(self, zone: str) -> Json:
        live = self.live
        dump, lost = live.dump(), self.nodes_of(zone)
        live.lose(lost)
        return {"question": "loss", "dump": dump, "zone": zone, "task": "cpu={}m,memory={}Mi".format(*self.case.probe),
                "left": len(live.pending()), "room": sum(self.room_on(node) for node in live.nodes if node not in lost)}

    def carry_out_shrink(self, counts: Counter[str]) -> None:
        live = self.live
        answer = Planner(self.folder / "shrink", live.dump()).plan("shrink", "--failure-domain", "zone")
        leaving = [step["agent"] for step in answer["steps"]]
        live.taint(leaving, [objects.CORDON])
        for node in leaving:
            live.drain([node])
            require(not live.pending() and not live.movable([node]), f"shrink: the drain of {node} leaves a pod")
            live.remove_nodes([node])
        places = live.places()
        for zone in ZONES:
            live.lose(self.nodes_of(zone))
            lost = live.remove_nodes(self.nodes_of(zone))
            require(len(live.pending()) <= len(answer["exposed"]) + answer["left_today"], f"shrink: the loss of zone {zone} leaves a pod")
            live.restore(lost, places)
        counts.update({"plans of shrink that have held": 1, "nodes that they have removed": len(leaving),
                       "nodes that the best packing would remove": answer["present"] - answer["best_packing"]["remaining"]})

    def add_missing_nodes(self, counts: Counter[str]) -> Iterator[Json]:
        """Such a plan keeps no room for the loss of a zone, so what each loss does is only observed."""
        live = self.live
        planner = Planner(self.folder / "missing", live.dump(), self.case.wanted)
        missing = planner.plan("fit", "--file", "wanted.json")["missing"]
        if not missing or not missing["found"]:
            return
        scenario = (planner.folder / "cluster.yaml").read_text()
        for name, count in missing["classes"].items():
            model = live.nodes[re.findall(rf"(?s)- name: {name}\n.*?names: \[(\w+)", scenario)[0]]
            labels = {key: value for key, value in model["metadata"]["labels"].items() if key != HOST}
            live.apply([objects.node(f"{name}-new{i}", labels, model["status"]["allocatable"], model["spec"]["taints"])
                        for i in range(count)])
        live.apply(self.case.wanted)
        require(not live.pending(), f"{missing['text']} But a pod stays pending.")
        counts.update({"plans of missing nodes that have held": 1, "nodes that they have added": missing["agents"],
                       "nodes that the best packing needs at least": missing["bound"]})
        places = live.places()
        for zone in filter(self.nodes_of, ZONES):
            yield self.loss(zone)
            live.restore(live.remove_nodes(self.nodes_of(zone)), places)
