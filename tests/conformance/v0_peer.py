"""A scheduler that speaks as the driver of Mesos 0.21, and shows a case the calls and events of the v1 API."""

import base64
import functools
import getpass
import http.client
import threading
from collections.abc import Callable
from typing import Any

import v0_drivers
from libprocess import EXITED, Message
from messages import Json, encoded, value
from peers import Scheduler
from streams import END, Answer, Patience, Stream
from v1_wire import decode, encode, parts
from waiting import wait_until

VERSION = "0.21"
REFUSED = ("REASON_TASK_INVALID", "REASON_TASK_UNAUTHORIZED")  # This driver gets TASK_LOST in the place of TASK_ERROR.


def status_of(message: Message) -> Json:
    update = message.content["update"]
    status = decode("TaskStatus", parts(parts(message.body)[1][0])[4][0])
    assert status["state"] != "TASK_ERROR", "the driver of 0.20, which looks the same, does not know this state"
    if status["state"] == "TASK_LOST" and status.get("reason") in REFUSED:
        status["state"] = "TASK_ERROR"
    status.pop("uuid", None)
    return {**status, "uuid": encoded(update["uuid"])} if v0_drivers.is_pid(message.content.get("pid", "")) else status


def event_of(message: Message) -> Json | None:
    content = message.content
    ids = {new: value(content[old]) for old, new in (("slave_id", "agent_id"), ("executor_id", "executor_id")) if old in content}
    match message.name:
        case "FrameworkRegistered" | "FrameworkReregistered":
            master = decode("MasterInfo", parts(message.body)[2][0])
            return {"type": "SUBSCRIBED", "subscribed": {"framework_id": value(content["framework_id"]), "master_info": master}}
        case "ResourceOffers":
            return {"type": "OFFERS", "offers": {"offers": [decode("Offer", one) for one in parts(message.body)[1]]}}
        case "RescindResourceOffer":
            return {"type": "RESCIND", "rescind": {"offer_id": value(content["offer_id"])}}
        case "StatusUpdate":
            return {"type": "UPDATE", "update": {"status": status_of(message)}}
        case "ExecutorToFramework":
            return {"type": "MESSAGE", "message": {**ids, "data": encoded(content["data"])}}
        case "LostSlave":
            return {"type": "FAILURE", "failure": ids}
        case "ExitedExecutor":
            return {"type": "FAILURE", "failure": {**ids, "status": content["status"]}}
        case "FrameworkError":
            return {"type": "ERROR", "error": content}
    return None


def message_of(kind: str, content: Json) -> tuple[str, Json]:
    """The name and the fields of the message for a call."""
    ids = {key.replace("agent", "slave"): one["value"] for key, one in content.items() if key.endswith("_id")}
    match kind:
        case "ACCEPT" | "DECLINE":
            tasks = [encode("TaskInfo", one) for launch in content.get("operations", []) for one in launch["launch"]["task_infos"]]
            return "LaunchTasks", {"offer_ids": [one["value"] for one in content["offer_ids"]], "tasks": tasks,
                                   "filters": content.get("filters", {})}
        case "KILL":
            return "KillTask", {"task_id": ids["task_id"]}
        case "ACKNOWLEDGE":
            return "StatusUpdateAcknowledgement", {**ids, "uuid": base64.b64decode(content["uuid"])}
        case "RECONCILE":
            statuses = [encode("TaskStatus", {"state": "TASK_STAGING", **one}) for one in content.get("tasks", [])]
            return "ReconcileTasks", {"statuses": statuses}
        case "MESSAGE":
            return "FrameworkToExecutor", {**ids, "data": base64.b64decode(content["data"])}
        case "REQUEST":
            return "ResourceRequest", {"requests": [encode("Request", one) for one in content.get("requests", [])]}
    return {"REVIVE": "ReviveOffers", "TEARDOWN": "UnregisterFramework"}[kind], {}


class Driver(v0_drivers.Scheduler):
    def __init__(self, port: int, put: Callable[[Json], None]) -> None:
        self.put = put
        super().__init__(VERSION, f"master@127.0.0.1:{port}")
        self.acknowledges = False

    def handle(self, message: Message, content: dict) -> None:
        if self.is_aborted:
            return
        super().handle(message, content)
        if event := event_of(message):
            self.put(event)
        if message.name in (EXITED, "FrameworkError"):
            self.put({"type": END})

    def flush(self) -> None:
        """Waits until the master has read all that was sent: a message has no answer, but a request behind it has."""
        answered = self.answers.count(b"HTTP/1.")
        self.write(self.master, b"GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
        wait_until(lambda: self.answers.count(b"HTTP/1.") > answered or not self.links, Patience.seconds)


class DriverStream(Stream):
    """The callbacks of one driver. It ends when the driver aborts, tears its framework down or loses its master."""

    def __init__(self, port: int, on_event: Callable[[Json], None]) -> None:
        self.inbox, self.changed, self.on_event = [], threading.Condition(), on_event
        self.status, self.refusal = 200, ""
        self.driver = Driver(port, self.put)

    def close(self) -> None:
        self.driver.close()


class V0Scheduler(Scheduler):
    """Each subscription is a new driver. With an id it is a failover."""

    stream: DriverStream
    registration: Callable[[], None]  # Sends the latest one again, as a driver does that has no answer.

    def open(self, **subscribe: Any) -> Stream:
        assert not subscribe, f"the driver cannot send {subscribe}"
        earlier = getattr(self, "stream", None)
        self.stream = DriverStream(self.port, self.hear)
        self.offers = []
        driver = self.stream.driver
        if self.login and driver.respond(driver.challenge(), *self.login) != "AuthenticationCompleted":
            self.stream.status = 401
        else:
            self.register(failover=True)
        if earlier:
            driver.flush()
            earlier.close()
        return self.stream

    def register(self, failover: bool) -> None:
        """Without `failover` it is what a driver does when it has detected a leader again."""
        driver = self.stream.driver
        info = encode("FrameworkInfo", {**self.info, "user": self.info["user"] or getpass.getuser()})
        driver.is_registered = False
        if "id" in self.info:
            driver.info["id"] = self.id["value"]
            self.registration = functools.partial(driver.send, driver.master, "ReregisterFramework", framework=info, failover=failover)
        else:
            self.registration = functools.partial(driver.send, driver.master, "RegisterFramework", framework=info)
        self.registration()

    def post(self, kind: str, **fields: Any) -> Answer:
        name, content = message_of(kind, fields.get(kind.lower(), {}))
        self.stream.driver.classic(name, **content)
        return Answer(202, http.client.HTTPMessage(), b"")

    def call(self, kind: str, **content: Any) -> None:
        super().call(kind, **content)
        self.stream.driver.flush()
        if kind == "TEARDOWN":
            self.stream.put({"type": END})
