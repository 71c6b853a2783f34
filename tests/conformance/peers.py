"""A scheduler and an executor of the v1 APIs that do only what a case tells them."""

import contextlib
import itertools
import os
import pathlib
import time
import uuid
from collections.abc import Callable
from typing import Any

from messages import Json, encoded, launch, resources, task, value
from streams import Answer, Login, Patience, Stream, request
from waiting import wait_until

SCHEDULER_API = "/api/v1/scheduler"
EXECUTOR_API = "/api/v1/executor"
ALLOCATIONS = 0.06  # Seconds: several rounds of offers. On a busy machine there are fewer, and then a case sees less.
MARKS = itertools.count()


class Scheduler:
    """It acknowledges each update when it arrives, unless `acknowledges` is false."""

    def __init__(self, port: int, login: Login = None, **info: Any) -> None:
        self.port, self.login = port, login
        self.info: Json = {"user": "", "name": "case", **({"principal": login[0]} if login else {}), **info}
        self.acknowledges = True
        self.offers: list[Json] = []  # The remaining offers of an event whose first offer was taken.
        self.stream: Stream

    @property
    def id(self) -> Json:
        return self.info["id"]

    def open(self, **subscribe: Any) -> Stream:
        """Sends SUBSCRIBE, whatever the answer is. An earlier stream is closed afterwards."""
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": self.info, **subscribe}}
        earlier = getattr(self, "stream", None)
        self.stream = Stream(self.port, SCHEDULER_API, {**call, "framework_id": self.id} if "id" in self.info else call, self.login)
        self.stream.on_event = self.hear
        self.offers = []
        if earlier:
            earlier.close()
        return self.stream.start()

    def subscribe(self, **subscribe: Any) -> Json:
        stream = self.open(**subscribe)
        assert stream.status == 200, f"{stream.status}: {stream.refusal}"
        return stream.next("SUBSCRIBED")

    def hear(self, event: Json) -> None:
        if event["type"] == "SUBSCRIBED":
            self.info["id"] = event["subscribed"]["framework_id"]
        if event["type"] == "UPDATE" and self.acknowledges and "uuid" in event["update"]["status"]:
            with contextlib.suppress(OSError):
                self.post("ACKNOWLEDGE", acknowledge=acknowledgement(event["update"]["status"]))

    def close(self) -> None:
        if hasattr(self, "stream"):
            self.stream.close()

    def post(self, kind: str, **fields: Any) -> Answer:
        return request(self.port, SCHEDULER_API, {"type": kind, "framework_id": self.id, **fields}, self.login,
                       Mesos_Stream_Id=self.stream.response.getheader("Mesos-Stream-Id"))

    def call(self, kind: str, **content: Any) -> None:
        """`call("KILL", task_id=...)`. The master must accept it."""
        answer = self.post(kind, **({kind.lower(): content} if content else {}))
        assert answer.status == 202, f"{answer.status}: {answer.text}"

    def next(self, kind: str, where: Callable[[Json], object] = lambda content: True) -> Json:
        return self.stream.next(kind, where)

    def offer(self) -> Json:
        """The next offer. It may have been rescinded since."""
        self.offers = self.offers or list(self.next("OFFERS", lambda content: content.get("offers"))["offers"])
        return self.offers.pop(0)

    def accept(self, offers: Json | list[Json], *operations: Json, refuse: float = 0) -> None:
        ids = [offer["id"] for offer in (offers if isinstance(offers, list) else [offers])]
        self.call("ACCEPT", offer_ids=ids, operations=list(operations), filters={"refuse_seconds": refuse})

    def decline(self, offer: Json, refuse: float = 0) -> None:
        self.call("DECLINE", offer_ids=[offer["id"]], filters={"refuse_seconds": refuse})

    def launch(self, name: str = "t", *arguments: Any, **fields: Any) -> None:
        """Launches a task on the next offer. The arguments are those of messages.task()."""
        offer = self.offer()
        self.accept(offer, launch(task(offer, name, *arguments, **fields)))

    def run(self, name: str = "t", *arguments: Any, **fields: Any) -> Json:
        """The same for a command. Returns its TASK_RUNNING."""
        self.launch(name, *arguments, **fields)
        return self.until(name, "TASK_RUNNING")

    def update(self, name: str | None = None) -> Json:
        """The status of the next update of this task, or of any."""
        return self.next("UPDATE", lambda content: name in (None, content["status"]["task_id"]["value"]))["status"]

    def until(self, name: str, state: str) -> Json:
        """Takes the updates of the task up to the one with this state. It fails at any other state that a task has late."""
        while (status := self.update(name))["state"] != state:
            assert status["state"] in ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING"), status
        return status

    def acknowledge(self, status: Json) -> None:
        self.call("ACKNOWLEDGE", **acknowledgement(status))

    def kill(self, name: str = "t", **more: Any) -> None:
        self.call("KILL", task_id=value(name), **more)

    def reconcile(self, *names: str, **more: Any) -> None:
        """`more`: the `agent_id` of each."""
        self.call("RECONCILE", tasks=[{"task_id": value(name), **more} for name in names])

    def settled(self, kind: str) -> list[Json]:
        """The events of this type that are left once the master has served all earlier calls. No agent may be awaited."""
        if kind == "OFFERS":
            time.sleep(ALLOCATIONS)
        mark = f"mark-{next(MARKS)}"
        self.reconcile(mark)
        self.update(mark)
        return self.stream.waiting(kind) + ([{"offers": self.offers}] if kind == "OFFERS" and self.offers else [])


def acknowledgement(status: Json) -> Json:
    return {key: status[key] for key in ("agent_id", "task_id", "uuid")}


class Executor:
    """The agent starts a shell that only shows its environment and waits. The case speaks in its name."""

    def __init__(self, folder: pathlib.Path, name: str = "e", **fields: Any) -> None:
        self.shown, self.ending = folder / f"{name}.environment", folder / f"{name}.status"
        os.mkfifo(self.ending)
        script = f"env -0 > {self.shown}.new; mv {self.shown}.new {self.shown}; read status < {self.ending}; exit $status"
        self.info: Json = {"executor_id": value(name), "command": value(script), "resources": resources(), **fields}
        self.environment: dict[str, str] = {}
        self.stream: Stream

    def started(self) -> dict[str, str]:
        """Waits for its next process, and returns the environment."""
        wait_until(self.shown.exists, Patience.seconds)
        self.environment = dict(one.split("=", 1) for one in self.shown.read_text().split("\0") if one)
        self.shown.unlink()
        return self.environment

    def envelope(self, kind: str, **fields: Any) -> tuple[int, str, Json]:
        ids = {"framework_id": value(self.environment["MESOS_FRAMEWORK_ID"]), "executor_id": self.info["executor_id"]}
        return int(self.environment["MESOS_AGENT_ENDPOINT"].rpartition(":")[2]), EXECUTOR_API, {"type": kind, **ids, **fields}

    @property
    def token(self) -> str:
        return "Bearer " + self.environment["MESOS_EXECUTOR_AUTHENTICATION_TOKEN"]

    def open(self, **subscribe: Any) -> Stream:
        """Sends SUBSCRIBE, whatever the answer is. The first time it waits for the process."""
        if not self.environment:
            self.started()
        earlier = getattr(self, "stream", None)
        self.stream = Stream(*self.envelope("SUBSCRIBE", subscribe=subscribe), Authorization=self.token).start()
        if earlier:
            earlier.close()
        return self.stream

    def subscribe(self, **subscribe: Any) -> Json:
        """It tries again while the agent recovers."""
        stream = wait_until(lambda: (opened := self.open(**subscribe)).status != 503 and opened, Patience.seconds)
        assert stream.status == 200, f"{stream.status}: {stream.refusal}"
        return stream.next("SUBSCRIBED")

    def next(self, kind: str, where: Callable[[Json], object] = lambda content: True) -> Json:
        return self.stream.next(kind, where)

    def post(self, kind: str, **fields: Any) -> Answer:
        return request(*self.envelope(kind, **fields), Authorization=self.token)

    def update(self, name: str, state: str, **fields: Any) -> Json:
        """Returns the status that it has sent."""
        status = {"task_id": value(name), "state": state, "source": "SOURCE_EXECUTOR", "uuid": encoded(uuid.uuid4().bytes),
                  "executor_id": self.info["executor_id"], "timestamp": time.time(), **fields}
        answer = self.post("UPDATE", update={"status": status})
        assert answer.status == 202, f"{answer.status}: {answer.text}"
        return status

    def exit(self, status: int = 0) -> None:
        self.ending.write_text(f"{status}\n")

    def close(self) -> None:
        if hasattr(self, "stream"):
            self.stream.close()
        with contextlib.suppress(OSError):  # Unless it waits, nothing reads.
            os.close(os.open(self.ending, os.O_WRONLY | os.O_NONBLOCK))
