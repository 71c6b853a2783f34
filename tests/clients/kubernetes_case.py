"""What the tests of Kubernetes objects and manifests share."""

import json
from typing import Any

from import_case import ImportTest, Json

HOST = "kubernetes.io/hostname"
ZONE = "topology.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def thing(kind: str, name: str, labels: Json | None = None, **parts: Any) -> Json:
    """`name` can be `namespace/name`."""
    space, _, own = name.rpartition("/")
    return {"kind": kind, "metadata": {"name": own, "namespace": space or "shop", "labels": labels}, **parts}


def node(name: str, labels: Json | None = None, room: Json | None = None, **spec: Any) -> Json:
    return thing("Node", name, {HOST: name, **(labels or {})}, spec=spec,
                 status={"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "10", **(room or {})}})


def asking(requests: Json) -> list[Json]:
    return [{"name": "c", "resources": {"requests": requests}}]


def pod(name: str, on: str = "", labels: Json | None = None, owner: str = "ReplicaSet", **spec: Any) -> Json:
    made = thing("Pod", name, labels, spec={"nodeName": on, "schedulerName": "default-scheduler",
                                            "containers": asking({"cpu": "1"}), **spec})
    made["metadata"]["ownerReferences"] = [{"kind": owner, "name": "owner", "controller": True}] if owner else []
    return made


def expression(key: str, operator: str, *values: str) -> Json:
    return {"matchFields" if key == "metadata.name" else "matchExpressions": [{"key": key, "operator": operator, "values": values}]}


def on_nodes(*terms: Json) -> Json:
    return {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": terms}}}


def mounting(claim: str) -> list[Json]:
    return [{"name": "v", "persistentVolumeClaim": {"claimName": claim}}]


# With these, a dump looks complete.
WHOLE = [thing("Namespace", "default"), thing("PriorityClass", "system-node-critical", value=2000001000),
         thing("CSINode", "a", spec={"drivers": [{"name": "disk"}]}), pod("kube-system/dns", "a", containers=[{}])]


class KubernetesTest(ImportTest):
    def plan(self, question: str, *flags: str) -> Json:
        ran = self.meseta("plan", question, "cluster.yaml", "--json", *flags)
        self.assertIn(ran.returncode, (0, 1), ran.stderr)
        answer: Json = json.loads(ran.stdout)
        return answer

    def fit(self, manifests: Any) -> Json:
        return self.plan("fit", "--file", self.write("wanted.yaml", manifests))

    def hosts(self, *others: Json, labels: Json | None = None, **spec: Any) -> str:
        """The nodes that get copies of such a pod."""
        return "".join(sorted({one["to"] for one in self.fit([pod("new", "", labels, **spec), *others])["placements"]}))

    def losses_in(self, answer: Json) -> str:
        return "\n".join(f"{loss['errs']} {loss['tasks']} {loss['what']}" for loss in answer.get("losses", []))
