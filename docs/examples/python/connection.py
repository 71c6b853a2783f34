"""A Connection is one subscription to the scheduler API of a master: events come in, and calls go out."""

import http.client
import json
import urllib.parse
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

ANSWER_TIMEOUT = 10  # Seconds.
HEARTBEATS_MISSED_MAX = 5  # A master that is silent for so long counts as lost.
EVENT_BYTES_MAX = 64 * 1024 * 1024


class Refused(Exception):
    """The master has refused the framework or a call. Trying again does not help."""


class Connection:
    """Raises OSError or http.client.HTTPException if the master is lost. Then make a new one."""

    def __init__(self, master: str, framework_info: Json) -> None:
        self.master = master
        self.headers = {"Content-Type": "application/json"}
        self.framework_id: Json | None = framework_info.get("id")
        self.stream = self.post("SUBSCRIBE", {"framework_info": framework_info})
        self.headers["Mesos-Stream-Id"] = self.stream.headers["Mesos-Stream-Id"]

    def events(self) -> Iterator[Json]:
        """The stream is in RecordIO format: the size of an event in bytes, a newline, then the event."""
        with self.socket, self.stream:
            while line := self.stream.readline(32).strip():
                if not line.isdigit() or int(line) > EVENT_BYTES_MAX:
                    raise ConnectionError(f"invalid size of an event: {line!r}")
                record = self.stream.read(int(line))
                if len(record) < int(line):
                    break
                event = json.loads(record)
                if event["type"] == "SUBSCRIBED":
                    self.framework_id = event["subscribed"]["framework_id"]
                    self.socket.settimeout(HEARTBEATS_MISSED_MAX * max(1, event["subscribed"].get("heartbeat_interval_seconds", 15)))
                yield event
        raise ConnectionError("the stream of events has ended")

    def call(self, kind: str, **fields: Any) -> None:
        """The master only confirms the receipt. The result comes as an event."""
        self.post(kind, fields).close()

    def post(self, kind: str, fields: Json, redirections: int = 3) -> http.client.HTTPResponse:
        body: Json = {"type": kind}
        if self.framework_id:
            body["framework_id"] = self.framework_id
        if fields:
            body[kind.lower()] = fields
        client = http.client.HTTPConnection(self.master, timeout=ANSWER_TIMEOUT)
        client.request("POST", "/api/v1/scheduler", json.dumps(body), self.headers)
        if kind == "SUBSCRIBE":
            self.socket = client.sock
        response = client.getresponse()
        if response.status in (200, 202):
            return response
        if response.status == 307 and kind == "SUBSCRIBE" and redirections > 0:  # A standby names the leader.
            response.close()
            self.master = urllib.parse.urlsplit(response.headers["Location"]).netloc
            return self.post(kind, fields, redirections - 1)
        with response:
            problem = f"{kind}: {response.status} {response.read(1000).decode(errors='replace').strip()}"
        # A call can reach a master that has ended the subscription, or a new one that has never seen it.
        unsubscribed = response.status == 403 or "Unknown framework" in problem or "Mesos-Stream-Id" in problem
        if response.status in (307, 503) or (unsubscribed and kind != "SUBSCRIBE"):  # 307 and 503: the master does not lead.
            raise ConnectionError(problem)
        raise Refused(problem)
