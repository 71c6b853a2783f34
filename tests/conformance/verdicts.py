"""Daemons that a class of cases shares, and messages for the cases on validation and authorization."""

import contextlib
import itertools
import json
import os
import pwd
import subprocess
import tempfile
from typing import Any

from case import IN_MEMORY, Agent, Case, Master
from cluster import MESETA
from marks import Cause, Difference
from messages import Json, amounts, scalar, value
from peers import Scheduler

ME = pwd.getpwuid(os.getuid()).pw_name
PLENTY = "cpus:100;mem:100000;disk:100000;ports:[31000-32000]"
NAMES = ("ops", "ann", "bob", "cat", "dan", "family", "children", "parent")
CREDENTIALS = json.dumps({"credentials": [{"principal": name, "secret": f"secret of {name}"} for name in NAMES]})
GUARDS = ("--authenticate-http-readonly", "--authenticate-http-readwrite")
ANY, NONE = "ANY", "NONE"
NUMBERS = itertools.count()
EMPTY_VARIABLE = Difference("an environment variable without a value, or of the type `UNKNOWN`", "`TASK_ERROR`, or the status 400",
                            "the program runs", Cause.RELEASED)
SHARED_CGROUPS = Difference("`share_cgroups` that does not fit the kind of container, or the other tasks of its executor",
                            "`TASK_ERROR`, or the status 400", "the program runs; the field has no effect", Cause.RELEASED)


def login(name: str) -> tuple[str, str]:
    return name, f"secret of {name}"


def credential(name: str) -> tuple[str, str]:
    """The flag with which an agent names itself."""
    return "--credential", json.dumps(dict(zip(("principal", "secret"), login(name), strict=True)))


def fresh() -> str:
    return f"n{next(NUMBERS)}"


def rules(objects: str, *pairs: tuple[str, str]) -> list[Json]:
    """The ACLs of one action. Each side of a pair is ANY, NONE, or names with spaces between them."""
    def side(text: str) -> Json:
        return {"type": text} if text in (ANY, NONE) else {"values": text.split()}
    return [{"principals": side(principals), objects: side(names)} for principals, names in pairs]


def acls(**actions: Any) -> tuple[str, str]:
    return "--acls", json.dumps(actions)


def starts(*flags: str) -> bool:
    """Whether a master takes these flags."""
    with tempfile.TemporaryDirectory(prefix="meseta-", dir=IN_MEMORY) as folder:
        command = [MESETA, "master", "--work-dir", folder, "--port", "0", *flags]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            assert process.stdout
            started = bool(process.stdout.readline())
            process.kill()
    return started


def dynamic(role: str, principal: str | None = None) -> Json:
    return {"type": "DYNAMIC", "role": role, **({"principal": principal} if principal else {})}


def reserved(name: str, role: str, principal: str | None = None, amount: float = 1, **more: Any) -> Json:
    return scalar(name, amount, reservations=[dynamic(role, principal)], **more)


def static(name: str, role: str, amount: float = 1, **more: Any) -> Json:
    return scalar(name, amount, reservations=[{"type": "STATIC", "role": role}], **more)


def volume(disk: Json, principal: str | None = None, **info: Any) -> Json:
    """A persistent volume with a new id on this disk. `info` replaces parts of its DiskInfo, and None leaves one out."""
    parts = {**disk.get("disk", {}), "persistence": {"id": fresh(), **({"principal": principal} if principal else {})},
             "volume": {"container_path": "data", "mode": "RW"}, **info}
    return {**disk, "disk": {key: part for key, part in parts.items() if part is not None}}


def allocated(resource: Json, role: str) -> Json:
    return {**resource, "allocation_info": {"role": role}}


def operation(kind: str, **content: Any) -> Json:
    return {"type": kind, "id": value(fresh()), kind.lower(): content}


def large_offer(scheduler: Scheduler, role: str | None = None) -> Json:
    """Declines what ended tasks have freed, until most of an agent with PLENTY is offered."""
    while True:
        offer = scheduler.offer()
        if amounts(offer["resources"]).get("cpus", 0) < 50:
            scheduler.decline(offer)
        elif role and offer.get("allocation_info", {"role": role})["role"] != role:
            scheduler.decline(offer, 600)
        else:
            return offer


def outcome(scheduler: Scheduler, sent: Json) -> str:
    """The last state of this operation."""
    return scheduler.next("UPDATE_OPERATION_STATUS", lambda content: content["status"]["operation_id"] == sent["id"]
                          and content["status"]["state"] != "OPERATION_PENDING")["status"]["state"]


class GuardedMaster(Master):
    """Frameworks, operators and readers must be one of NAMES."""
    login = login("ops")

    def __init__(self, *flags: str) -> None:
        super().__init__("--credentials", CREDENTIALS, "--authenticate-frameworks", *GUARDS, *flags)


class GuardedAgent(Agent):
    """Operators and readers must be one of NAMES."""
    login = login("ops")

    def __init__(self, master: Master, *flags: str) -> None:
        super().__init__(master, "--http-credentials", CREDENTIALS, *GUARDS, *flags)


class SharedCase(Case):
    """setUpClass gives the daemons to `share`."""
    leader: Master
    worker: Agent
    agent_id: Json

    @classmethod
    def share(cls, master: Master, *agent_flags: str, kind: type[Agent] = Agent) -> None:
        cls.leader = cls.enterClassContext(contextlib.closing(master))
        cls.worker = cls.enterClassContext(contextlib.closing(kind(master, *agent_flags)))
        cls.agent_id = cls.worker.registered()

    def operate(self, kind: str, principal: str | None = None, **content: Any) -> int:
        """The status of an operator's call about the agent."""
        return self.leader.post(kind, login(principal) if principal else None, agent_id=self.agent_id, **content).status
