"""An example of a Mesos framework with the v1 scheduler API and only Python's standard library.

    framework = Framework("127.0.0.1", 5050, name="example")
    framework.subscribe()
    for event in framework.events(): ...
"""

import base64
import contextlib
import http.client
import json
import urllib.parse

import wire

JSON = "application/json"
PROTOBUF = "application/x-protobuf"
REDIRECTIONS_MAX = 5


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
        self.skipped = []  # Ids of offers that came while it waited for an update.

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

    def events(self):
        """Each event of the stream, until it ends."""
        while True:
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
        events = self.events()
        while (event := next(events))["type"] not in types:
            if event["type"] == "HEARTBEAT" and "OFFERS" in types and self.skipped:
                # The master does not offer again what the framework still holds.
                self.call("DECLINE", decline={"offer_ids": self.skipped, "filters": {"refuse_seconds": 0}})
                self.skipped = []
        return event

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

    def state_of(self, name, *states):
        """Acknowledges all updates until the task is in one of these states."""
        for event in self.events():
            if event["type"] == "OFFERS":
                self.skipped += [offer["id"] for offer in event["offers"].get("offers", [])]
            if event["type"] != "UPDATE":
                continue
            status = event["update"]["status"]
            self.acknowledge(status)
            if status["task_id"]["value"] == name and status["state"] in states:
                return status


def scalar(name, value):
    return {"name": name, "type": "SCALAR", "scalar": {"value": value}}
