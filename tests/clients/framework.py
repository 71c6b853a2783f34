"""An example of a Mesos framework with the v1 scheduler API and only Python's standard library.

    framework = Framework("127.0.0.1", 5050, name="example")
    framework.subscribe()
    for event in framework.events(patience=math.inf): ...
"""

import base64
import contextlib
import http.client
import json
import time
import urllib.parse
from collections.abc import Callable

import wire
from waiting import attempts

JSON = "application/json"
PROTOBUF = "application/x-protobuf"
REDIRECTIONS_MAX = 5
PATIENCE = 120  # Seconds. Heartbeats keep a stream open, so its own timeout never ends a wait.
BEFORE_RUNNING = ("TASK_STAGING", "TASK_STARTING")


def basic(principal, secret):
    """The header `Authorization`."""
    return "Basic " + base64.b64encode(f"{principal}:{secret}".encode()).decode()


class Refused(Exception):
    """The master answered a call with an error status."""

    def __init__(self, status, text):
        super().__init__(f"{status}: {text}")
        self.status = status


class Framework:
    def __init__(self, host, port, login=None, tls=None, says=JSON, hears=JSON, **info):
        self.address = (host, port)
        self.tls = tls  # An ssl.SSLContext.
        self.hears = hears
        self.headers = {"Content-Type": says}
        if login:
            self.headers["Authorization"] = basic(*login)
        self.info = {"user": "", "name": "example", **info}
        self.connection = None
        self.stream = None
        self.stream_id = None
        self.skipped = []  # Ids of offers that came while it waited for something else.

    def connect(self):
        if self.tls:
            return http.client.HTTPSConnection(*self.address, timeout=30, context=self.tls)
        return http.client.HTTPConnection(*self.address, timeout=30)

    def send(self, connection, body, **headers):
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        is_json = self.headers["Content-Type"] == JSON
        body = json.dumps(body) if is_json else wire.encode("Call", body)
        connection.request("POST", "/api/v1/scheduler", body, {**self.headers, **headers})

    def post(self, connection, body, **headers):
        self.send(connection, body, **headers)
        response = connection.getresponse()
        if response.status >= 400:
            raise Refused(response.status, response.read().decode())
        return response

    def subscription(self):
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": self.info}}
        if "id" in self.info:
            call["framework_id"] = self.info["id"]
        return call

    def subscribe(self):
        self.skipped = []
        for _ in range(REDIRECTIONS_MAX):
            self.connection = self.connect()
            self.stream = self.post(self.connection, self.subscription(), Accept=self.hears)
            if self.stream.status != 307:
                break
            self.connection.close()
            place = urllib.parse.urlsplit(self.stream.getheader("Location"))
            self.address = (place.hostname, place.port)  # The leading master's.
        self.stream_id = self.stream.getheader("Mesos-Stream-Id")

    def disconnect(self):
        self.stream.close()
        self.connection.close()

    def events(self, patience=PATIENCE):
        """Each event of the stream, until it ends. It fails if it is asked for more after so many seconds."""
        deadline = time.monotonic() + patience
        while True:
            assert time.monotonic() < deadline, f"waited {patience} s in vain for an event"
            size = self.stream.readline()
            if not size:
                return
            record = self.stream.read(int(size))
            event = json.loads(record) if self.hears == JSON else wire.decode("Event", record)
            if event["type"] == "SUBSCRIBED":
                self.info["id"] = event["subscribed"]["framework_id"]
            yield event

    def next(self, *types):
        """The next event of one of these types."""
        if "OFFERS" in types and self.skipped:
            # The master does not offer again what the framework still holds.
            self.call("DECLINE", decline={"offer_ids": self.skipped, "filters": {"refuse_seconds": 0}})
            self.skipped = []
        events = self.events()
        while (event := next(events))["type"] not in types:
            self.skip(event)
        return event

    def skip(self, event: dict) -> None:
        self.skipped += [offer["id"] for offer in event.get("offers", {}).get("offers", [])]

    def call(self, type, **fields):
        body = {"type": type, "framework_id": self.info["id"], **fields}
        with contextlib.closing(self.connect()) as connection:
            response = self.post(connection, body, Mesos_Stream_Id=self.stream_id)
            assert response.status == 202, response.status

    def launch(self, offer, task_id, command, cpus=0.1, mem=32, refuse_seconds=0, **more):
        """`command`: a line for the shell, or a CommandInfo. `more`: further fields of the task."""
        task = {
            "name": task_id,
            "task_id": {"value": task_id},
            "agent_id": offer["agent_id"],
            "command": command if isinstance(command, dict) else {"value": command},
            "resources": [scalar("cpus", cpus), scalar("mem", mem)],
            **more,
        }
        launch = {"type": "LAUNCH", "launch": {"task_infos": [task]}}
        self.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [launch],
                                    "filters": {"refuse_seconds": refuse_seconds}})

    def acknowledge(self, status):
        if "uuid" in status:
            self.call("ACKNOWLEDGE", acknowledge={key: status[key]
                                                  for key in ("agent_id", "task_id", "uuid")})

    def status_where(self, condition: Callable[[dict], object], acknowledged: bool = True) -> dict | None:
        """Acknowledges all updates before the first that meets the condition. None if the stream ends."""
        for event in self.events():
            self.skip(event)
            if event["type"] != "UPDATE":
                continue
            status = event["update"]["status"]
            found = condition(status)
            if acknowledged or not found:
                self.acknowledge(status)
            if found:
                return status
        return None

    def state_of(self, name, *states):
        """Acknowledges all updates until the task is in one of these states."""
        return self.status_where(lambda status: status["task_id"]["value"] == name and status["state"] in states)

    def reconciled(self, name: str, explicit: bool = True) -> dict:
        """The master's answer about a task that has started, or the end of any task if that comes first.

        An agent repeats an update whose acknowledgement it has missed, and until then the master may know no later one.
        """
        def decides(status: dict) -> bool:
            is_answer = status["task_id"]["value"] == name and status.get("reason") == "REASON_RECONCILIATION"
            return is_answer or status["state"] not in (*BEFORE_RUNNING, "TASK_RUNNING")

        for _ in attempts(f"the start of {name}"):
            self.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": name}}] * explicit})
            status = self.status_where(decides)
            assert status, "the stream has ended"
            if status["state"] not in BEFORE_RUNNING:
                break
        return status


def scalar(name, value):
    return {"name": name, "type": "SCALAR", "scalar": {"value": value}}
