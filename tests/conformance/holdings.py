"""Reservations, volumes and logins, for the cases on resources and roles."""

import contextlib
import json
import subprocess
import urllib.parse
from typing import Any

from case import Agent, Case, Master, until
from marks import Cause, Difference
from messages import Json, capabilities, resources, scalar
from peers import Scheduler
from streams import Login, request

ROLE = "eng"
ANN, BOB, STRANGER = ("ann", "a-secret"), ("bob", "b-secret"), ("eve", "e-secret")
ANY, NONE = {"type": "ANY"}, {"type": "NONE"}
FORM = "application/x-www-form-urlencoded"
FINISHED = "master/operations/finished"
FOR_LONG = 3600  # Seconds of a refusal.
WHOLE, HALF, QUARTER = resources(2, 1024), resources(1, 512), resources(0.5, 256)
PORTS = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31000, "end": 32000}]}}

ZEROS = Difference("amounts in `/roles`", "have only the resources that are not 0", "always have `cpus`, `mem`, `disk` and `gpus`",
                   Cause.RELEASED, "scripts read these keys without a check")
CONSUMED_OFFERS = Difference("what a role consumes, in `/roles`", "leaves out what is only offered",
                             "includes it", Cause.RELEASED)
AGENT_STAYS = Difference("an agent that is marked gone", "its process exits", "its process stays, unregistered",
                         Cause.RELEASED)
SHRUNK_AGENT = Difference("an agent restarts with too little for its reservations or volumes", "it does not start",
                          "it starts, and offers those that still fit. The data of volumes stay", Cause.RELEASED,
                          "an agent can restart with any `--resources`")
NOT_DESTROYED = Difference("an operator destroys a volume that is unknown or in use", "status 400", "status 409", Cause.RELEASED)
ROLE_RESOURCES = Difference("`resources` of a role in `/roles` and `GET_ROLES`", "include what is offered", "leave it out", Cause.RELEASED)
LOWER_CASE = Difference("hostnames in the schedule and the status of maintenance", "are as the operator wrote them", "are in lower case",
                        Cause.RELEASED)


def assert_agent_stays(case: Case, agent: Agent) -> None:
    """Asserts that an agent that was marked gone keeps running. The pause lets an agent exit that is about to, and cannot fail a case."""
    with contextlib.suppress(OSError):
        until(lambda: not agent.metric("slave/registered") and not agent.page("/containers"))
    with contextlib.suppress(subprocess.TimeoutExpired):
        agent.process.wait(timeout=1)
    status = agent.process.poll()
    found = agent.request("/readyz").text.strip() if status is None else "it exits" if status >= 0 else f"signal {-status}"
    case.assert_differs(AGENT_STAYS, found, mesos="it exits", meseta="The agent is not registered with a master")


class GuardedMaster(Master):
    """Operators must log in. Requests that name nobody are those of ANN."""
    login = ANN

    def __init__(self, *flags: str) -> None:
        credentials = {"credentials": [{"principal": name, "secret": secret} for name, secret in (ANN, BOB)]}
        super().__init__("--credentials", json.dumps(credentials), "--authenticate-http-readonly", "--authenticate-http-readwrite", *flags)


def acl(principals: str | Json, **objects: str | Json) -> Json:
    """A text has names, separated by commas."""
    sides = {"principals": principals, **objects}
    return {key: {"values": side.split(",")} if isinstance(side, str) else side for key, side in sides.items()}


def acls(**rules: Any) -> tuple[str, str]:
    return "--acls", json.dumps(rules)


def reserved(entries: list[Json], role: str = ROLE, principal: str | None = ANN[0], **more: Any) -> list[Json]:
    reservation = {"type": "DYNAMIC", "role": role, **({"principal": principal} if principal else {}), **more}
    return [{**entry, "reservations": [*entry.get("reservations", []), reservation]} for entry in entries]


def static(entries: list[Json], role: str = ROLE) -> list[Json]:
    return reserved(entries, role, None, type="STATIC")


def disk(size: float) -> list[Json]:
    return [scalar("disk", size)]


def volume(space: list[Json], name: str = "v", path: str = "", principal: str | None = ANN[0], **more: Any) -> list[Json]:
    """Its path in the sandbox is its name, unless it gets another."""
    (entry,) = space
    parts = {"persistence": {"id": name, **({"principal": principal} if principal else {})},
             "volume": {"container_path": path or name, "mode": "RW"}}
    return [{**entry, "disk": {**entry.get("disk", {}), **parts}, **more}]


def operation(kind: str, entries: list[Json]) -> Json:
    """RESERVE, UNRESERVE, CREATE or DESTROY."""
    return {"type": kind, kind.lower(): {"resources" if "RESERVE" in kind else "volumes": entries}}


def scalars(offer: Json) -> list[Json]:
    return [{key: part for key, part in entry.items() if key != "allocation_info"} for entry in offer["resources"] if "scalar" in entry]


def in_both_formats(entries: list[Json], **more: Any) -> list[Json]:
    """As pages show resources with at most one reservation."""
    shown = []
    for entry in entries:
        last = entry.get("reservations", [{"role": "*"}])[-1]
        older = {"reservation": {"principal": last["principal"]}} if "principal" in last else {}
        shown.append({**entry, "role": last["role"], **older, **more})
    return shown


def without_zeros(page: Any) -> Any:
    if isinstance(page, dict):
        return {key: without_zeros(part) for key, part in page.items() if part != 0}
    return [without_zeros(part) for part in page] if isinstance(page, list) else page


def form(master: Master, path: str, agent_id: Json | None, entries: list[Json] | None, login: Login = ANN) -> int:
    """The status of a request to /reserve, /unreserve, /create-volumes or /destroy-volumes. None leaves that part out."""
    fields = {"slaveId": agent_id and agent_id["value"], "resources" if "reserve" in path else "volumes": entries and json.dumps(entries)}
    body = urllib.parse.urlencode({key: text for key, text in fields.items() if text})
    return request(master.port, path, body, login, Content_Type=FORM).status


class RoleCase(Case):
    def guarded(self, *flags: str) -> Master:
        return self.enterContext(contextlib.closing(GuardedMaster(*flags)))

    def agent_with(self, master: Master, entries: list[Json], *flags: str) -> Agent:
        return self.agent(master, "--resources", stated(entries), *flags)

    def member(self, master: Master, role: str = ROLE, login: Login = ANN, *more: str, **info: Any) -> Scheduler:
        """A scheduler of this role, with `more` capabilities. It logs in only where the master has credentials."""
        able = capabilities("MULTI_ROLE", "RESERVATION_REFINEMENT", *more)
        named = {"principal": login[0]} if login else {}
        return self.scheduler(master, login if master.login else None, **{"roles": [role], "capabilities": able, **named, **info})

    def offered(self, scheduler: Scheduler, expected: list[Json]) -> Json:
        """The next offer, which must have exactly these scalars, for the role of the scheduler."""
        offer = scheduler.offer()
        self.assertCountEqual(scalars(offer), expected)
        self.assertEqual({entry["allocation_info"]["role"] for entry in offer["resources"]}, {scheduler.info["roles"][0]})
        return offer

    def gathered(self, scheduler: Scheduler, expected: list[Json]) -> Json:
        """The same where resources come back in parts, as after a task. It declines offers until one has them all."""
        def whole() -> Json | None:
            offer = scheduler.offer()
            if len(found := scalars(offer)) == len(expected) and all(entry in found for entry in expected):
                return offer
            parts = [offer]
            while scheduler.offers or scheduler.stream.waiting("OFFERS"):
                parts.append(scheduler.offer())
            scheduler.call("DECLINE", offer_ids=[part["id"] for part in parts], filters={"refuse_seconds": 0})
            return None
        return until(whole)

    def assert_rescinded(self, scheduler: Scheduler, offer: Json) -> None:
        self.assertEqual(scheduler.next("RESCIND"), {"offer_id": offer["id"]})

    def assert_finishes(self, scheduler: Scheduler, name: str = "t") -> None:
        self.assertEqual([scheduler.update(name)["state"] for _ in range(3)], ["TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"])


class OperatorCase(RoleCase):
    leader: Master
    agent_id: Json

    def start(self, *flags: str, has: list[Json] = WHOLE) -> None:
        self.leader = self.guarded(*flags)
        self.node = self.agent_with(self.leader, has)
        self.agent_id = self.node.registered()

    def change(self, path: str, entries: list[Json], status: int = 202, login: Login = ANN) -> None:
        self.assertEqual(form(self.leader, path, self.agent_id, entries, login), status)

    def change_offered(self, scheduler: Scheduler, offer: Json, path: str, entries: list[Json]) -> None:
        scheduler.call("SUPPRESS")
        self.change(path, entries)
        self.assert_rescinded(scheduler, offer)
        scheduler.call("REVIVE")

    def assert_finished(self, operations: int) -> None:
        self.assertEqual(self.leader.page("/metrics/snapshot").keys() & {FINISHED}, {FINISHED})
        until(lambda: self.leader.metric(FINISHED) == operations)


def stated(entries: list[Json]) -> str:
    """For --resources. It has zeros for what an agent would detect."""
    zeros = [scalar(name, 0) for name in ("cpus", "mem", "disk") if all(entry["name"] != name for entry in entries)]
    return json.dumps(entries + zeros)
