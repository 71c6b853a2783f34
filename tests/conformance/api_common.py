"""What the cases of the operator, scheduler and executor APIs share."""

import contextlib
import json
import pathlib
import signal
import tempfile
from collections.abc import Iterator
from typing import Any

from case import Case, Master, Server, until
from messages import Json, capabilities, scalar
from peers import Scheduler
from streams import Stream

JSON, PROTOBUF, RECORDIO = "application/json", "application/x-protobuf", "application/recordio"
ANN, BOB = ("ann", "a"), ("bob", "b")
CREDENTIALS = {"credentials": [{"principal": name, "secret": secret} for name, secret in (ANN, BOB)]}
DOMAIN = {"fault_domain": {"region": {"name": "north"}, "zone": {"name": "n1"}}}
MULTI_ROLE = capabilities("MULTI_ROLE", "RESERVATION_REFINEMENT")


def denied(principal: str, objects: str) -> list[Json]:
    """The rules of an ACL that permits this principal nothing."""
    return [{"principals": {"values": [principal]}, objects: {"type": "NONE"}}]


def reserved(*roles: str, **sizes: float) -> list[Json]:
    """Ann's dynamic reservations, each role refining the one before it."""
    stack = [{"type": "DYNAMIC", "role": role, "principal": "ann"} for role in roles]
    return [scalar(name, size, reservations=stack) for name, size in sizes.items()]


def counts(answer: Json) -> dict[str, int]:
    """The lengths of the lists that are not empty, in an answer such as that to GET_STATE or GET_TASKS."""
    found: dict[str, int] = {}
    for name, part in answer.items():
        found |= counts(part) if isinstance(part, dict) else {name: len(part)} if part else {}
    return found


def kinds(stream: Stream, count: int) -> list[str]:
    """The types of the first events in the inbox, which stay there."""
    return [event["type"] for event in until(lambda: len(stream.inbox) >= count and stream.inbox[:count])]


def reserve(scheduler: Scheduler, offer: Json) -> Json:
    """Reserves a part of the offer, and asks for the result. Returns the operation."""
    wanted = [{**one, "allocation_info": offer["allocation_info"]} for one in reserved(offer["allocation_info"]["role"], cpus=1)]
    operation = {"type": "RESERVE", "id": {"value": "op"}, "reserve": {"resources": wanted}}
    scheduler.accept(offer, operation)
    return operation


def refined(operation: Json) -> Json:
    """Without the fields of its resources that only repeat `reservations` for older clients."""
    entries = [{key: entry[key] for key in entry.keys() - {"role", "reservation"}} for entry in operation["reserve"]["resources"]]
    return {**operation, "reserve": {"resources": entries}}


@contextlib.contextmanager
def stopped(server: Server) -> Iterator[None]:
    server.process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        server.process.send_signal(signal.SIGCONT)


class ApiCase(Case):
    @classmethod
    def shared(cls, closable: Any) -> Any:
        """It is closed after the last case of the class."""
        cls.addClassCleanup(closable.close)
        return closable

    @classmethod
    def shared_file(cls, content: Json) -> str:
        file = cls.shared(tempfile.NamedTemporaryFile("w"))
        pathlib.Path(file.name).write_text(json.dumps(content))
        return file.name

    def guarded(self, *flags: str, **acls: list[Json]) -> Master:
        """A master that knows Ann and Bob. Requests are Ann's, unless they name a login."""
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readwrite", "--authenticate-http-readonly",
                             "--acls", self.file(acls), *flags)
        master.login = ANN
        return master
