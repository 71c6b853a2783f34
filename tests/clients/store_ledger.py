"""Load for masters under faults, with a ledger of what they have confirmed."""

import contextlib
import http.client
import itertools
import json
import pathlib
import threading
import time
from collections import Counter
from collections.abc import Callable
from typing import Any, NamedTuple

from framework import Framework, Refused
from sizes import sized

PORT = 5050
ROLES = 500  # For each master. A role gets its next weight long after the last one was checked.
TASKS_AT_ONCE = sized(2, 4)
PAUSE = sized(0.15, 0.05)  # Seconds between two writes to a master, and between two attempts to subscribe.
LASTING_TASKS = 3
BROKEN = (OSError, http.client.HTTPException, ValueError)
# A master says TASK_UNKNOWN of all that its registry does not have, and that is not final.
HARMLESS = {"TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED", "TASK_UNKNOWN"}


def ask(ip: str, path: str, body: object = None, timeout: float = 10) -> tuple[int, bytes]:
    """Follows no redirect. The status is 0 without an answer."""
    with contextlib.suppress(*BROKEN), contextlib.closing(http.client.HTTPConnection(ip, PORT, timeout=timeout)) as connection:
        connection.request("PUT" if body else "GET", path, json.dumps(body) if body else None)
        answer = connection.getresponse()
        return answer.status, answer.read()
    return 0, b""


def page(ip: str, path: str) -> Any:
    status, body = ask(ip, path)
    return json.loads(body) if status == 200 else None


class Load:
    def __init__(self) -> None:
        self.stopped = threading.Event()

    def run(self, work: Callable[..., None], *arguments: str) -> None:
        threading.Thread(target=work, args=arguments, daemon=True).start()

    def close(self) -> None:
        self.stopped.set()


class Write(NamedTuple):
    sent: float
    confirmed: float
    master: str
    term: float | None  # When that master was elected. None: that was not the same before and after the write.
    role: str
    weight: int


class Writes(Load):
    """Each master is asked to store weights, whether it leads or not."""

    def __init__(self, masters: list[str]) -> None:
        super().__init__()
        self.confirmed: list[Write] = []
        self.erased_at = 0.0
        for ip in masters:
            self.run(self.write_to, ip)

    def write_to(self, ip: str) -> None:
        term = None
        count = 0
        while not self.stopped.wait(PAUSE):
            role, weight, sent = f"{ip}-{count % ROLES}", 2 + count // ROLES, time.monotonic()
            if ask(ip, "/weights", [{"role": role, "weight": weight}])[0] != 200:
                continue
            confirmed = time.monotonic()
            before, term = term, (page(ip, "/state") or {}).get("elected_time")
            self.confirmed.append(Write(sent, confirmed, ip, term if term == before else None, role, weight))
            count += 1

    def since(self, begin: float) -> Write | None:
        """The latest write, if it was sent after that."""
        return next((write for write in self.confirmed[-1:] if write.sent > begin), None)

    def lost(self) -> list[Write] | None:
        """None: the latest leader does not answer."""
        latest = {write.role: write for write in list(self.confirmed) if write.sent > self.erased_at}
        weights = page(self.confirmed[-1].master, "/weights")
        if weights is None:
            return None
        stored = {entry["role"]: entry["weight"] for entry in weights}
        return [write for role, write in latest.items() if stored.get(role, 0) < write.weight]

    def by_deposed_leaders(self) -> list[Write]:
        """Those that were sent after a later leader had confirmed one."""
        writes = list(self.confirmed)
        begun = {write.term: write.confirmed for write in reversed(writes) if write.term}
        ended = {term: min((at for later, at in begun.items() if later > term), default=float("inf")) for term in begun}
        return [write for write in writes if write.term and write.sent > ended[write.term]]


class ImpatientFramework(Framework):
    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(*self.address, timeout=2)


class Tasks(Load):
    """A framework with a few tasks that last, and a stream of short ones. Each writes its name to a file when it starts."""

    def __init__(self, masters: list[str], starts: pathlib.Path) -> None:
        super().__init__()
        self.starts = starts
        starts.touch()
        self.framework = ImpatientFramework("", PORT, failover_timeout=86_400, capabilities=[{"type": "PARTITION_AWARE"}])
        self.states: dict[str, set[str]] = {}
        self.launched_at: dict[str, float] = {}
        self.awaited: set[str] = set()
        self.newest_finished = 0.0  # When it was launched.
        self.run(self.follow_leader, *masters)

    def follow_leader(self, *masters: str) -> None:
        addresses = itertools.cycle(masters)
        while not self.stopped.wait(PAUSE):
            self.framework.address = (next(addresses), PORT)
            with contextlib.suppress(*BROKEN, Refused, AssertionError):
                self.framework.subscribe()
                for event in self.framework.events(patience=float("inf")):
                    self.handle(event)
            self.framework.connection.close()

    def handle(self, event: dict) -> None:
        if event["type"] == "HEARTBEAT" and self.awaited:
            self.framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": name}} for name in self.awaited]})
        elif event["type"] == "OFFERS":
            for offer in event["offers"]["offers"]:
                self.use(offer)
        elif event["type"] == "UPDATE":
            status = event["update"]["status"]
            name, state = status["task_id"]["value"], status["state"]
            self.states[name] = self.states[name] | {state}
            if state not in ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING"):
                self.awaited.discard(name)
            if state == "TASK_FINISHED":
                self.newest_finished = max(self.newest_finished, self.launched_at[name])
            self.framework.acknowledge(status)

    def use(self, offer: dict) -> None:
        if len(self.awaited) >= TASKS_AT_ONCE + LASTING_TASKS:
            self.framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0.2}})
            return
        lasts = len(self.states) < LASTING_TASKS
        name = f"{'lasting' if lasts else 'short'}{len(self.states)}"
        self.states[name], self.launched_at[name] = set(), time.monotonic()
        self.awaited.add(name)
        self.framework.launch(offer, name, f"echo {name} >> {self.starts}; exec sleep {'1d' if lasts else 0.3}", refuse_seconds=0.1)

    def started(self) -> Counter[str]:
        return Counter(self.starts.read_text().split())

    def harmed(self) -> dict[str, object]:
        """Tasks that were started twice, or were started and reported as lost, killed or the like."""
        return {name: (count, self.states[name]) for name, count in self.started().items() if count > 1 or self.states[name] - HARMLESS}
