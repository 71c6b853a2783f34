"""Small, crowded clusters that mix all placement rules, and questions about them. The seed decides everything."""

import random

import objects
from objects import GPU, HOST, PREFERRED, REQUIRED, ZONE, Json, condition

NODES = [f"n{i}" for i in range(8)]
ZONES = ("a", "b", "c")
NAMESPACES = ("shop", "lab")
APPS = ("web", "db", "cache", "queue", "mail", "cron")
FPGA = "example.org/fpga"
VOLUMES = {"a": condition(ZONE, "In", "a"), "bc": condition(ZONE, "In", "b", "c"), "local": condition(HOST, "In", "n1")}
TAINTS = [{"key": "team", "value": "x", "effect": "NoSchedule"}, {"key": "team", "value": "y", "effect": "NoExecute"},
          {"key": "spot", "effect": "NoSchedule"}, {"key": "old", "effect": "PreferNoSchedule"},
          {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]
TOLERATIONS = [*TAINTS, {"key": "team", "operator": "Exists"}, {"key": "team", "value": "y"}, {"key": "team"},
               {"key": "team", "operator": "Exists", "effect": "NoSchedule"}, {"operator": "Exists", "effect": "NoExecute"}]
NODE_CONDITIONS = [condition(ZONE, "In", "a", "b"), condition(ZONE, "NotIn", "a"), condition("disk", "Exists"),
                   condition("disk", "DoesNotExist"), condition("disk", "NotIn", "hdd"), condition("age", "Gt", "2"),
                   condition("age", "Lt", "10"), condition(HOST, "NotIn", "n0", "n2")]


def lasting_objects() -> list[Json]:
    """What all clusters have."""
    return [*objects.priority_classes(), *(objects.make("Namespace", name, {"team": name}) for name in NAMESPACES),
            *(item for space in NAMESPACES for name, where in VOLUMES.items()
              for item in objects.bound_volume(f"{space}/{name}", where, "ReadWriteMany"))]


class RandomCluster(random.Random):
    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.density = self.choice((0.4, 0.8, 1.3))  # A factor for how often a rule occurs.
        self.crowding = 1 + seed % 2  # A factor for pods, for the rules between them, and for priorities.
        self.free: dict[str, dict[str, int]] = {}
        self.needs: dict[str, dict[str, int]] = {}  # By application.
        self.items: list[Json] = []
        self.protected: dict[str, Json] = {}  # By the name of a budget, the labels of its pods.
        # Real pods can break their rules, after labels or neighbours have changed.
        self.keeps_rules = self.chance(0.8)
        names = NODES[:self.randint(3, len(NODES))]
        for name in names:
            self.add_node(name)
        if self.chance(0.4):
            self.add_daemons()
        for app in APPS:
            self.add_app(app)
        if self.chance(0.1):
            self.protected["shop/front"] = {"tier": "front"}
        self.drains = [sorted(self.sample(names, count)) for count in (1, 2)]
        self.density = 1.1
        self.probes = [self.template(app) for app in ("new", *self.sample(APPS, 2))]

    def chance(self, share: float) -> bool:
        return self.random() < share

    def rule(self, share: float) -> bool:
        return self.chance(share * self.density)

    def few(self) -> int:
        return self.choice((1, 1, 2))

    def add_node(self, name: str) -> None:
        labels = {key: self.choice(values) for key, values, share in
                  ((ZONE, ZONES, 0.93), ("disk", ("ssd", "ssd", "hdd", ""), 0.8), ("age", ("2", "3", "10", "new"), 0.9))
                  if self.chance(share)}
        free = {"cpu": self.choice((1930, 4000, 4000)), "memory": self.choice((4 << 30, 7901236 << 10)), "pods": self.randint(3, 8),
                "ephemeral-storage": 10 << 30, **{key: self.randint(1, 4) for key in (GPU, FPGA) if self.chance(0.5)}}
        taints = self.sample(TAINTS, self.few()) if self.rule(0.25) else []
        self.items.append(objects.node(name, labels, self.amounts(free), taints, cordoned=self.rule(0.08)))
        self.free[name] = free

    @staticmethod
    def amounts(numbers: dict[str, int]) -> Json:
        return {key: f"{number}m" if key == "cpu" else str(number) for key, number in numbers.items()}

    def selector(self, app: str, own: float) -> Json:
        if self.chance(own):
            return {"matchLabels": {"app": app}}
        if self.chance(0.5):
            return {"matchLabels": self.choice(({"app": self.choice(APPS)}, {"tier": "front"}))}
        return {"matchExpressions": self.choice(([condition("app", "In", *self.sample(APPS, 2))], [condition("tier", "DoesNotExist")],
                                                 [condition("tier", "Exists"), condition("app", "NotIn", app)], []))}

    def neighbours(self, app: str, own: float, keys: tuple[str, ...]) -> Json:
        term: Json = {"labelSelector": self.selector(app, own), "topologyKey": self.choice(keys)}
        if self.chance(0.3):
            spaces: list[Json] = [{"namespaces": ["lab"]}, {"namespaceSelector": {}},
                                  {"namespaceSelector": {"matchLabels": {"team": "shop"}}},
                                  {"namespaces": ["shop"], "namespaceSelector": {"matchLabels": {"team": "lab"}}}]
            term.update(self.choice(spaces))
        if self.chance(0.1):
            term[self.choice(("matchLabelKeys", "mismatchLabelKeys"))] = ["version"]
        return term

    def spread(self, app: str, key: str) -> Json:
        more = {"minDomains": self.randint(2, 4), "nodeAffinityPolicy": "Ignore", "nodeTaintsPolicy": "Honor",
                "matchLabelKeys": ["version"]}
        rule = {"labelSelector": self.selector(app, 0.55), "topologyKey": key, "maxSkew": self.few(), "whenUnsatisfiable": "ScheduleAnyway"}
        if self.chance(0.9):
            rule.update({name: value for name, value in more.items() if self.chance(0.2)}, whenUnsatisfiable="DoNotSchedule")
        return rule

    def affinity(self, app: str) -> Json:
        made: Json = {}
        if self.rule(0.2):
            made = objects.node_affinity(*({"matchExpressions": self.sample(NODE_CONDITIONS, self.few())} if self.chance(0.85) else
                                           {"matchFields": [condition("metadata.name", self.choice(("In", "NotIn")), "n1")]}
                                           for _ in range(self.few())))
        if self.rule(0.15 * self.crowding):
            made["podAffinity"] = {REQUIRED: [self.neighbours(app, 0.3, (ZONE, ZONE, HOST)) for _ in range(self.few())]}
        if self.rule(0.22 * self.crowding):
            made["podAntiAffinity"] = {REQUIRED: [self.neighbours(app, 0.4, (HOST, HOST, HOST, ZONE, "disk")) for _ in range(self.few())]}
        elif self.rule(0.1):
            made["podAntiAffinity"] = {PREFERRED: [{"weight": 50, "podAffinityTerm": self.neighbours(app, 0.5, (HOST,))}]}
        return made

    def containers(self, app: str) -> Json:
        needs = {"cpu": self.choice((100, 500, 750, 1000, 1500)), "memory": self.choice((128 << 20, 500_000_000, 1 << 30, 2 << 30))}
        needs.update({key: need for key, need in ((GPU, 1), (FPGA, 1), ("ephemeral-storage", 4 << 30)) if self.rule(0.08)})
        if self.chance(0.12):
            needs = {}
        spec = {"containers": [objects.container(app, self.amounts(needs))]}
        if needs and self.chance(0.15):
            sidecar = self.chance(0.5)
            spec["initContainers"] = [{**objects.container("first", {"cpu": "600m"}), **({"restartPolicy": "Always"} if sidecar else {})}]
            needs["cpu"] = needs["cpu"] + 600 if sidecar else max(needs["cpu"], 600)
        if self.rule(0.17):
            port = {"containerPort": 80, "hostPort": self.choice((80, 80, 53)), "protocol": self.choice(("TCP", "TCP", "UDP")),
                    "hostIP": self.choice(("", "", "0.0.0.0", "127.0.0.1", "127.0.0.2"))}
            self.choice(spec["containers"] + spec.get("initContainers", []))["ports"] = [port]
        self.needs[app] = {**needs, "pods": 1}
        return spec

    def template(self, app: str) -> Json:
        namespace = NAMESPACES[self.chance(0.25)]
        spec = {**self.containers(app), "affinity": self.affinity(app), "terminationGracePeriodSeconds": 0}
        if self.chance(0.4):
            spec["tolerations"] = [{"operator": "Exists"}] if self.chance(0.08) else self.sample(TOLERATIONS, 3)
        if self.rule(0.1):
            spec["nodeSelector"] = self.choice(({"disk": "ssd"}, {ZONE: "b"}, {"disk": ""}))
        if self.rule(0.25 * self.crowding):
            spec["topologySpreadConstraints"] = [self.spread(app, key) for key in self.sample((ZONE, HOST, "disk"), self.few())]
        if self.rule(0.1):
            spec["volumes"] = objects.mounts(f"{namespace}/{self.choice(list(VOLUMES))}")
        if self.rule(0.2 * self.crowding):
            spec["priorityClassName"] = self.choice(("low", "high", "high", "polite"))
        labels = {"app": app, "version": self.choice("12"), **({"tier": self.choice(("front", "back"))} if self.chance(0.7) else {})}
        return objects.pod(f"{namespace}/{app}", labels, spec, "ReplicaSet", app)

    def run(self, template: Json, suffix: str, node: str) -> None:
        app = template["metadata"]["name"]
        for key, need in self.needs[app].items():
            self.free[node][key] -= need
        self.items.append({**template, "metadata": {**template["metadata"], "name": f"{app}-{suffix}"},
                           "spec": {**template["spec"], "nodeName": node}, "status": objects.RUNNING})

    def add_daemons(self) -> None:
        self.needs["logs"] = {"cpu": 100, "pods": 1}
        spec = {"containers": [objects.container("logs", {"cpu": "100m"})], "tolerations": [{"operator": "Exists"}],
                "priorityClassName": self.choice(("polite", "polite", "")), "terminationGracePeriodSeconds": 0}
        for node in self.free:
            self.run(objects.pod("lab/logs", {"app": "logs"}, objects.daemon_spec(spec, node), "DaemonSet", "logs"), node, node)

    def add_app(self, app: str) -> None:
        """Only resources decide where its pods run."""
        template = self.template(app)
        for index in range(self.randint(1, len(self.free) // 2 + self.keeps_rules) * self.crowding):
            roomy = [name for name, free in self.free.items() if all(need <= free.get(key, 0) for key, need in self.needs[app].items())]
            if roomy:
                self.run(template, str(index), self.choice(roomy))
        if self.rule(0.2):
            self.protected[objects.name_of(template)] = {"app": app}

    def budgets(self, pods: list[Json]) -> list[Json]:
        return [objects.budget(name, labels, sum(objects.protects(objects.budget(name, labels, 0, 0), pod) for pod in pods),
                               self.choice((0, 1, 1, 2))) for name, labels in self.protected.items()]
