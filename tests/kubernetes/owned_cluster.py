"""Random clusters in three zones whose pods have owners and preferences, and admission that begins after they run."""

import random

import objects
from objects import HOST, PREFERRED, REGION, REQUIRED, TYPE, ZONE, Json, condition

ZONES = ("a", "b", "c")
MACHINES = {"small": (4000, 16), "dense": (4000, 8), "large": (8000, 32)}  # Thousandths of CPUs, and GiB.
OLD = {"key": "old", "effect": "PreferNoSchedule"}


class OwnedCluster(random.Random):
    def __init__(self, seed: int, roomy: bool, times: int = 1) -> None:
        """A roomy one can shrink, and has no admission. `times` multiplies the number of nodes."""
        super().__init__(seed)
        self.shop, self.lab = f"shop-{seed}", f"lab-{seed}"
        self.apps: list[str] = []
        self.nodes = [self.node(index) for index in range(times * (self.randint(8, 12) if roomy else self.randint(6, 9)))]
        cpus = sum(MACHINES[node["metadata"]["labels"][TYPE]][0] for node in self.nodes)
        proxy = {"containers": [objects.container("proxy", {"cpu": "100m", "memory": "64Mi"})], "tolerations": [{"operator": "Exists"}],
                 "priorityClassName": "polite"}
        self.ground = [*(objects.make("Namespace", name) for name in (self.shop, self.lab)), *self.nodes,
                       self.owner("DaemonSet", f"kube-system/proxy-{seed}", proxy)]
        share = self.uniform(0.25, 0.45) if roomy else self.uniform(0.4, 0.75)
        self.running = self.workloads(("ReplicaSet",) * 4 + ("StatefulSet",), share * cpus)
        self.later = [self.budget(owner) for owner in self.running if self.chance(0.15)]
        if not roomy:
            self.add_admission()
        self.single = self.workload("Deployment", 1)[0]
        self.wanted = self.workloads(("Deployment",), self.uniform(0.6, 1.1) * (1 - share) * cpus, large=True)
        self.drained = sorted(self.sample([*map(objects.name_of, self.nodes)], times * self.randint(1, 2)))
        self.lost_zone = self.choice(ZONES)
        self.probe = (self.choice((250, 500, 1000, 2000)), self.choice((256, 1024, 4096)))  # Thousandths of CPUs, and MiB.

    def chance(self, share: float) -> bool:
        return self.random() < share

    def node(self, index: int) -> Json:
        machine = self.choice(("small", "small", "dense", "large"))
        cpus, gib = MACHINES[machine]
        return objects.node(f"n{index:02}", {REGION: "r", ZONE: ZONES[index % 3], TYPE: machine},
                            {"cpu": f"{cpus}m", "memory": f"{gib}Gi", "pods": "110"}, [OLD] if self.chance(0.1) else [])

    @staticmethod
    def owner(kind: str, name: str, pod: Json, **more: object) -> Json:
        labels = {"app": name.split("/")[1]}
        template = {"metadata": {"labels": labels}, "spec": {**pod, "terminationGracePeriodSeconds": 0}}
        selector = {} if kind == "Job" else {"selector": {"matchLabels": labels}}
        return objects.make(kind, name, spec={"template": template, **more, **selector})

    def rules(self, app: str, replicas: int) -> Json:
        def term(of: str, *keys: str) -> Json:
            return {"labelSelector": {"matchLabels": {"app": of}}, "topologyKey": self.choice(keys)}

        def preferred(**what: Json) -> Json:
            return {PREFERRED: [{"weight": self.randint(1, 100), **what}]}

        affinity: Json = {}
        if self.chance(0.2):
            wish = self.choice((condition(ZONE, "In", self.choice(ZONES)), condition(TYPE, "NotIn", "small")))
            affinity["nodeAffinity"] = preferred(preference={"matchExpressions": [wish]})
        if self.chance(0.2):
            affinity["podAffinity"] = preferred(podAffinityTerm=term(self.choice(self.apps), HOST, ZONE))
        if self.chance(0.25):
            affinity["podAntiAffinity"] = preferred(podAffinityTerm=term(self.choice((app, app, *self.apps[:1])), HOST, HOST, ZONE))
        elif replicas <= 4 and self.chance(0.15):
            affinity["podAntiAffinity"] = {REQUIRED: [term(app, HOST)]}
        spread = {**term(app, HOST, ZONE, ZONE), "maxSkew": self.randint(1, 2),
                  "whenUnsatisfiable": self.choice(("ScheduleAnyway", "ScheduleAnyway", "ScheduleAnyway", "DoNotSchedule"))}
        return {"affinity": affinity, "topologySpreadConstraints": [spread] if self.chance(0.25) else [],
                "tolerations": [OLD] if self.chance(0.2) else [], "priorityClassName": "high" if self.chance(0.1) else ""}

    def workload(self, kind: str, replicas: int, large: bool = False) -> tuple[Json, int]:
        """With the CPUs of its pods."""
        app = f"{self.choice('abcdefgh')}{len(self.apps)}-{self.shop}"
        self.apps.append(app)
        cpus = self.choice((500, 1000, 1500, 2000, 3000) if large else (0, 250, 500, 500, 1000, 1000, 1500, 2500))
        requests = {"cpu": f"{cpus}m", "memory": f"{self.choice((256, 1024, 2048, 4096))}Mi"} if cpus else {}
        pod = {"containers": [objects.container("main", requests)], **self.rules(app, replicas)}
        more = {"podManagementPolicy": "Parallel"} if kind == "StatefulSet" else {}
        return self.owner(kind, f"{self.shop}/{app}", pod, replicas=replicas, **more), cpus * replicas

    def workloads(self, kinds: tuple[str, ...], cpus: float, large: bool = False) -> list[Json]:
        made: list[Json] = []
        while cpus > 1000 or len(made) < 2:
            owner, needs = self.workload(self.choice(kinds), self.randint(1, 6), large)
            if needs <= max(cpus, 0) + 1000:
                made.append(owner)
                cpus -= needs
        return made

    def budget(self, owner: Json) -> Json:
        return objects.make("PodDisruptionBudget", objects.name_of(owner),
                            spec={"maxUnavailable": self.choice((0, 1, 1, 1, 2)), "selector": owner["spec"]["selector"]})

    def add_admission(self) -> None:
        requests: list[Json] = [{}, {"memory": "512Mi"}]
        bare = {"containers": [objects.container("main", self.choice(requests))]}
        self.running.append(self.owner("ReplicaSet", f"{self.lab}/tool-{self.lab}", bare, replicas=self.randint(2, 4)))
        if self.chance(0.2):
            self.running.append(self.owner("Job", f"{self.lab}/job-{self.lab}", {**bare, "restartPolicy": "Never"}, backoffLimit=0))
        limits = self.choice(({"defaultRequest": {"cpu": "1500m"}}, {"default": {"cpu": "500m"}}, {"max": {"memory": "256Mi"}}))
        hard = self.choice(({"requests.cpu": "20"}, {"pods": "1"}, {"pods": "20"}, {"limits.memory": "20Gi"}))
        level = {"pod-security.kubernetes.io/enforce": self.choice(("baseline", "restricted"))}
        self.later += [item for item in (objects.make("LimitRange", f"{self.lab}/r", spec={"limits": [{"type": "Container", **limits}]}),
                                         objects.make("ResourceQuota", f"{self.lab}/q", spec={"hard": hard}),
                                         objects.make("Namespace", self.lab, level)) if self.chance(0.3)]
