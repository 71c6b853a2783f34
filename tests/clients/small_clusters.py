"""Small random clusters with placement rules, and the best plans for them by brute force."""

import functools
import itertools
import random
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

Json = dict[str, Any]
RULES: dict[str, Json] = {
    "plain": {},
    "apart": {"anti_affinity": [{"tasks": ["app == apart"]}]},
    "zonal": {"anti_affinity": [{"tasks": ["app == zonal"], "per": "site"}]},
    "spread": {"spread": [{"tasks": ["app == spread"], "per": "site"}]},
    "beside": {"affinity": [{"tasks": ["app == plain"], "per": "site"}]},
    "even": {"spread": [{"tasks": ["app == even"], "per": "hostname"}]},
    "flock": {"affinity": [{"tasks": ["app == flock"], "per": "hostname"}]},
    "shy": {"anti_affinity": [{"tasks": ["app == plain"]}]},
    "picky": {"constraints": ["site != a"]},
    "port": {"host_ports": ["80"]},
    "tolerant": {"tolerations": ["special"]},
    "volume": {"volumes": [{"any_of": [{"all": ["site == a"]}]}]},
}


class Class(NamedTuple):
    name: str
    cpus: int
    mem: int
    zone: str
    tainted: bool
    tasks_max: int
    price: int


class Agent(NamedTuple):
    name: str
    of: Class


class Task(NamedTuple):
    name: str
    cpus: int
    mem: int
    rules: str


Places = frozenset[tuple[Task, Agent]]
Agents = frozenset[Agent]


def allows(task: Task, agent: Agent, places: Places, agents: Agents) -> bool:
    there = [one for one, at in places if at == agent] + [task]
    of = agent.of
    if sum(one.cpus for one in there) > of.cpus or sum(one.mem for one in there) > of.mem or len(there) > of.tasks_max:
        return False
    if {"shy", "plain"} <= {one.rules for one in there}:
        return False
    if of.tainted:
        return task.rules == "tolerant"

    def within(zone: str, rules: str) -> int:
        return sum(one.rules == rules and at.of.zone == zone for one, at in places)

    peers = [at for one, at in places if one.rules == task.rules]
    match task.rules:
        case "even":
            return peers.count(agent) == min(map(peers.count, agents))
        case "flock":
            return not peers or agent in peers
        case "picky":
            return of.zone != "a"
        case "apart" | "port":
            return sum(one.rules == task.rules for one in there) == 1
        case "zonal":
            return within(of.zone, "zonal") == 0
        case "spread":
            return within(of.zone, "spread") == min(within(other.of.zone, "spread") for other in agents)
        case "beside":
            return within(of.zone, "plain") > 0
    return task.rules != "volume" or of.zone == "a"


def placements(tasks: Iterable[Task], places: Places, agents: Agents, targets: Agents) -> Iterator[Places]:
    """All that some order of the tasks reaches."""
    stack, seen = [(frozenset(tasks), places)], {places}
    while stack:
        left, now = stack.pop()
        if not left:
            yield now
        for task, agent in itertools.product(left, targets):
            if (then := now | {(task, agent)}) not in seen and allows(task, agent, now, agents):
                seen.add(then)
                stack.append((left - {task}, then))


def lifted(places: Places, lost: set[Agent]) -> tuple[list[Task], Places]:
    return [task for task, at in places if at in lost], frozenset(one for one in places if one[1] not in lost)


@dataclass
class Small:
    classes: list[Class]
    agents: Agents
    places: Places
    domain: str
    exposed: frozenset[str] = frozenset()

    @staticmethod
    def drawn(seed: int, counts: list[int], tasks: int) -> "Small":
        choose = random.Random(seed)
        classes = [Class(f"c{i}", choose.randint(4, 12), choose.randint(4, 12), "abc"[i % choose.choice((2, 3))],
                         i > 0 and choose.random() < 0.15, choose.choice((3, 9, 9)), choose.randint(5, 30)) for i in range(len(counts))]
        agents = frozenset(Agent(f"{of.name}-{i:04}", of) for of, count in zip(classes, counts) for i in range(count))
        places: Places = frozenset()
        kinds = ["plain", *choose.sample(sorted(RULES), 2)]
        for i in range(tasks):
            task = Task(f"t{i}", choose.randint(1, 4), choose.randint(1, 4), choose.choice(kinds) if i else "plain")
            if allowed := [agent for agent in sorted(agents) if allows(task, agent, places, agents)]:
                places |= {(task, choose.choice(allowed))}
        return Small(classes, agents, places, choose.choice(("none", "agent", "zone")))

    def survives(self, places: Places, agents: Agents, targets: Agents) -> bool:
        for first in agents if self.domain != "none" else ():
            lost = {agent for agent in agents if agent == first or (self.domain == "zone" and agent.of.zone == first.of.zone)}
            tasks, rest = lifted(places, lost)
            if next(placements((one for one in tasks if one.name not in self.exposed), rest, agents - lost, targets - lost), None) is None:
                return False
        return True

    def shrinks_to(self, kept: Agents) -> bool:
        @functools.cache
        def goes_on(places: Places, agents: Agents) -> bool:
            return agents == kept or any(
                self.survives(then, agents - {agent}, kept) and goes_on(then, agents - {agent})
                for agent in agents - kept for then in placements(*lifted(places, {agent}), agents, kept))

        return goes_on(self.places, self.agents)

    def fits_on(self, agents: Agents) -> bool:
        return any(self.survives(places, agents, agents)
                   for places in placements((task for task, _ in self.places), frozenset(), agents, agents))

    def parts(self) -> list[Agents]:
        """The cheapest is first, as in mixes()."""
        sizes = range(len(self.agents) + 1)
        return sorted((frozenset(some) for size in sizes for some in itertools.combinations(self.agents, size)), key=price)

    def mixes(self, most: int) -> list[Agents]:
        return sorted((frozenset(Agent(f"{of.name}-{i:04}", of) for of, count in zip(self.classes, counts) for i in range(count))
                       for counts in itertools.product(range(most + 1), repeat=len(self.classes))), key=price)


def price(agents: Agents) -> int:
    return sum(agent.of.price for agent in agents)
