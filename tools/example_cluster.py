#!/usr/bin/env python3
"""Prints the state of a made-up cluster: /state and /roles of its master, as one JSON object.

Without arguments it is scenarios/examples/cluster-state.json. With --racks and --teams it is as large as a benchmark needs.
"""

import argparse
import json
import random
from typing import Any

Json = dict[str, Any]

NAMES = ("cpus", "mem", "disk", "gpus")
# Kind of agent: its number in a rack, its resources and its attributes.
KINDS: dict[str, tuple[int, tuple[int, ...], dict[str, str]]] = {
    "std": (7, (32, 131072, 900000, 0), {"disk": "ssd"}),
    "mem": (2, (48, 393216, 1800000, 0), {"disk": "nvme"}),
    "gpu": (1, (64, 262144, 1800000, 4), {"disk": "nvme", "gpu_model": "A100"}),
}
# Framework: its role, the kinds of agents that it uses, how often it is drawn, and its tasks.
FRAMEWORKS: dict[str, tuple[str, tuple[str, ...], int, dict[str, tuple[float, ...]]]] = {
    "shop": ("web", ("std", "mem"), 6, {"front": (1, 2048, 1000, 0), "api": (2, 6144, 2000, 0), "proxy": (0.5, 512, 500, 0)}),
    "search": ("web", ("std", "mem"), 1, {"index": (4, 16384, 50000, 0)}),
    "databases": ("data", ("mem",), 3, {"postgres": (8, 65536, 400000, 0), "redis": (2, 32768, 10000, 0)}),
    "etl": ("batch", ("std", "mem", "gpu"), 3, {"extract": (2, 8192, 20000, 0), "report": (4, 12288, 10000, 0)}),
    "training": ("ml", ("gpu",), 6, {"train": (16, 65536, 100000, 2), "tune": (8, 32768, 50000, 1)}),
}
FULL = (0.9, 0.82, 0.75, 0.62)  # How full the racks are meant to be.
ROLES = [
    {"name": "batch", "weight": 0.5},
    {"name": "data", "weight": 2},
    {"name": "ml", "weight": 1},
    {"name": "web", "weight": 3},
]


def tasks_on(agent: Json, kind: str, full: float, choices: random.Random) -> list[tuple[str, str, Json]]:
    """The framework, the program and the resources of each task. They are added to what the agent uses."""
    users = [name for name, framework in FRAMEWORKS.items() for _ in range(framework[2]) if kind in framework[1]]
    used, total = agent["used_resources"], agent["resources"]
    tasks = []
    for _ in range(100):
        user = users[int(choices.random() * len(users))]
        programs = list(FRAMEWORKS[user][3].items())
        program, amounts = programs[int(choices.random() * len(programs))]
        needs = dict(zip(NAMES, amounts))
        if used["cpus"] + needs["cpus"] > full * total["cpus"] or any(used[name] + needs[name] > total[name] for name in NAMES):
            continue
        for name in NAMES:
            used[name] += needs[name]
        tasks.append((user, program, needs))
    return tasks


def cluster(racks: int, teams: int, small: int) -> Json:
    """Each team has all frameworks. Each task is split into `small` ones, unless it has GPUs."""
    choices = random.Random(1)
    agents: list[Json] = []
    frameworks: dict[str, Json] = {}
    for rack in range(racks):
        for kind, (count, amounts, attributes) in KINDS.items():
            for number in range(count):
                agent: Json = {
                    "id": f"1-S{len(agents)}", "hostname": f"r{rack + 1}-{kind}{number + 1}", "active": True,
                    "domain": {"fault_domain": {"region": {"name": "dc1"}, "zone": {"name": f"rack-{rack + 1}"}}},
                    "attributes": attributes, "resources": dict(zip(NAMES, amounts)), "used_resources": dict.fromkeys(NAMES, 0)}
                agents.append(agent)
                full = FULL[rack % len(FULL)] + (choices.random() - 0.55) * 0.4
                for user, program, needs in tasks_on(agent, kind, full, choices):
                    name = user if teams == 1 else f"{user}-{int(choices.random() * teams)}"
                    tasks = frameworks.setdefault(name, {"id": f"1-{len(frameworks):04}", "name": name, "active": True,
                                                         "roles": [FRAMEWORKS[user][0]], "tasks": []})["tasks"]
                    parts = 1 if needs["gpus"] else small
                    for _ in range(parts):
                        tasks.append({"id": f"{program}.{len(tasks)}", "slave_id": agent["id"], "state": "TASK_RUNNING",
                                      "resources": needs if parts == 1 else {key: needs[key] / parts for key in NAMES}})
    quota = {"role": "batch", "guarantee": {"cpus": 25 * racks}, "limit": {"cpus": 120 * racks}, "consumed": {}}
    return {"cluster": "example", "roles": [{**ROLES[0], "quota": quota}, *ROLES[1:]], "slaves": agents,
            "frameworks": list(frameworks.values())}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--racks", type=int, default=4, help="racks of 10 agents; default: 4")
    parser.add_argument("--teams", type=int, default=1, help="teams with 5 frameworks each; default: 1")
    parser.add_argument("--split", type=int, default=1, help="make so many tasks of each one without GPUs; default: 1")
    arguments = parser.parse_args()
    text = json.dumps(cluster(arguments.racks, arguments.teams, arguments.split), separators=(",", ":"))
    print(text.replace('{"id":', '\n{"id":').replace('{"name":"batch"', '\n{"name":"batch"'))


if __name__ == "__main__":
    main()
