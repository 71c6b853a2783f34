"""One team puts a random word into each text field that it can set. Another team reads all that it can, and finds only some words."""

import base64
import contextlib
import json
import re
import secrets
import shlex
import unittest
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from framework import Framework, basic, scalar
from joined import JoinedCase, Person, service
from rights import needs_containers
from route_table import routes_in
from waiting import wait_until

SCHEMAS = Path("libs/api/mesos/v1")
# docs/reference/accounts.md promises these.
SHOWN = {"task.name", "task.task_id.value", "task.executor.executor_id.value",
         "task.labels.labels.key", "task.labels.labels.value", "task.discovery.name",
         "task.discovery.version", "task.discovery.ports.ports.name", "task.discovery.ports.ports.protocol", "framework.name"}
# The master refuses other values of these, or the test needs their real ones.
FIXED = {"task.agent_id", "task.resources", "task.executor.framework_id", "task.executor.resources", "framework.id", "framework.user",
         "framework.principal", "framework.role", "framework.roles"}
COMMANDS = ("state", "agents", "frameworks", "tasks", "tasks --all", "roles", "reservations", "volumes", "quota", "why --role blog",
            "doctor", "top --once", "ps --all-namespaces", "ps -n blog", "history web -n blog", "logs web -n blog",
            "why web.1 --framework blog")
Fields = dict[str, list[tuple[str, str, str]]]


def read_schema(file: Path) -> tuple[Fields, dict[str, str]]:
    """Returns the label, the type and the name of the fields of each message, and the last value of each enum."""
    text = re.sub(r"//.*|/\*(?s:.*?)\*/", "", file.read_text(encoding="utf-8"))
    messages: Fields = {}
    choices: dict[str, str] = {}
    scopes: list[str] = []
    part = r"(?:(?:message|enum) (\w+)\s*)?\{|\}|(required|optional|repeated)\s+([\w.]+)\s+(\w+)\s*=|\b([A-Z]\w*) ="
    for found in re.finditer(part, text):
        scope = ".".join(filter(None, scopes))
        if found[0] == "}":
            scopes.pop()
        elif found[0].endswith("{"):
            scopes.append(found[1] or "")
        elif found[5]:
            choices[scope] = found[5]
        else:
            messages.setdefault(scope, []).append((found[2], found[3], found[4]))
    return messages, choices


class Marks:
    """Makes messages from the schemas, and remembers the field of each word in them."""

    def __init__(self) -> None:
        self.messages, self.choices = read_schema(SCHEMAS / "mesos.proto")
        self.fields: dict[str, str] = {}

    def word(self, field: str) -> str:
        word = "w" + secrets.token_hex(5) + "w"  # It has a multiple of three bytes, so that its base64 is always the same.
        self.fields[word] = self.fields[base64.b64encode(word.encode()).decode()] = field
        return word

    def text(self, kind: str, field: str) -> str:
        return self.word(field) if kind == "string" else base64.b64encode(self.word(field).encode()).decode()

    def resolved(self, kind: str, scope: str) -> str | None:
        parts = scope.split(".")
        names = (".".join([*parts[:size], kind]) for size in range(len(parts), -1, -1))
        return next((name for name in names if name in self.messages), None)

    def some_value(self, kind: str, scope: str, field: str) -> Any:
        if inner := self.resolved(kind, scope):
            return self.least(inner, field)
        if kind in ("string", "bytes"):
            return self.text(kind, field)
        if kind[0].isupper():
            return self.choices[next(name for name in (f"{scope}.{kind}", kind) if name in self.choices)]
        return True if kind == "bool" else 1

    def least(self, message: str, path: str) -> dict[str, Any]:
        """Returns the message with only the fields that it requires."""
        fields = self.messages[message]
        return {name: self.some_value(kind, message, f"{path}.{name}") for label, kind, name in fields if label == "required"}

    def variants(self, message: str, path: str, within: tuple[str, ...] = ()) -> Iterator[dict[str, Any]]:
        """Yields the message once for each text field in it or below it."""
        for label, kind, name in self.messages[message]:
            field, inner = f"{path}.{name}", self.resolved(kind, message)
            if field in FIXED or inner in within:
                continue
            values: list[Any] = [*self.variants(inner, field, (*within, message))] if inner else []
            for value in [self.text(kind, field)] if kind in ("string", "bytes") else values:
                yield {**self.least(message, path), name: [value] if label == "repeated" else value}

    def found_in(self, text: str) -> set[str]:
        return {field for word, field in self.fields.items() if word in text}


@needs_containers
class MarkedValues(JoinedCase):
    def setUp(self) -> None:
        self.admin = self.host("first")
        self.admin.init()
        self.ann = self.admin.person(self.addCleanup, "ann", "--deploy", "shop", "--users", "daemon")
        self.bob = self.admin.person(self.addCleanup, "bob", "--deploy", "blog", "--users", "nobody")
        self.marks = Marks()

    def run_framework(self) -> None:
        info: dict[str, Any] = {}
        for variant in self.marks.variants("FrameworkInfo", "framework"):
            info |= variant
        framework = Framework("127.0.0.1", self.admin.port, self.bob.credential(), self.bob.tls(),
                              **{**info, "user": "nobody", "principal": "bob", "role": "blog"})
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        launches = []
        for variant in self.marks.variants("TaskInfo", "task"):
            task = {**variant, "agent_id": offer["agent_id"], "resources": [scalar("cpus", 0.001), scalar("mem", 8)]}
            if "executor" in task:
                task["executor"].setdefault("command", {"value": "exec sleep 600"})
            else:
                task["command"] = {"value": f"echo {self.marks.word('output')}; exit 3", **task.get("command", {})}
            if "health_check" in task:
                task["health_check"] = {"type": "COMMAND", "command": {"value": "true"}, **task["health_check"]}
            launches.append({"type": "LAUNCH", "launch": {"task_infos": [task]}})
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": launches})
        waiting = {one["launch"]["task_infos"][0]["task_id"]["value"] for one in launches if "command" in one["launch"]["task_infos"][0]}
        while waiting:
            status = framework.next("UPDATE")["update"]["status"]
            framework.acknowledge(status)
            if status["state"] not in ("TASK_STARTING", "TASK_RUNNING"):
                waiting.discard(status["task_id"]["value"])

    def run_services(self) -> None:
        word = self.marks.word
        check = {"command": f"echo {word('output of a check')}; exit 1 # {word('check')}", "interval": "100ms", "grace": "0s",
                 "failures": 1}
        web = service(command=f"echo {word('output')}; exec sleep 600", environment={word("variable"): word("value")}, health=check)
        job = {"name": "night", "command": f"echo {word('output')} >&2; exit 3", "retries": 0}
        self.bob.attempt("up", self.bob.file({"services": [web], "jobs": [job]}), "--wait", "1s")
        wait_until(lambda: "output of a check" in self.marks.found_in(self.bob.run("ps", "--json")))

    def everything_for(self, person: Person) -> Iterator[tuple[str, str]]:
        ticket = json.loads(person.ask(self.admin.master, "/accounts/ticket", {"agent": self.admin.agent})[1])["authorization"]
        for heading, address, header in (("Masters", self.admin.master, basic(*person.credential())), ("Agents", self.admin.agent, ticket)):
            for path in routes_in(heading):
                for query in ("", "?details=true&limit=-1"):
                    yield f"{heading} {path}", person.ask(address, path.replace("*", "blog") + query, None, header)[1]
            schema = (SCHEMAS / ("master/master.proto" if heading == "Masters" else "agent/agent.proto")).read_text(encoding="utf-8")
            for call in set(re.findall(r"\b(GET_[A-Z_]+) =", schema)):
                yield f"{heading} {call}", person.ask(address, "/api/v1", {"type": call}, header)[1]
        for line in COMMANDS:
            for flags in ((), ("--json",)):
                ran = person.attempt(*shlex.split(line), *flags)
                yield line, ran.stdout + ran.stderr
        yield "scenario", person.attempt("scenario", "from").stdout

    def test_a_team_finds_only_the_words_that_the_list_allows(self) -> None:
        with contextlib.ExitStack() as readers:
            for person in (self.ann, self.admin):
                out = readers.enter_context((person.home / "events").open("w"))
                readers.callback(readers.enter_context(person.popen("events", "--json", stdout=out)).kill)
                wait_until((person.home / "events").read_text)
            self.run_services()
            self.run_framework()
            seen = {person: [*self.everything_for(person), ("events", (person.home / "events").read_text())]
                    for person in (self.ann, self.admin)}
        self.assertEqual({place: hidden for place, text in seen[self.ann] if (hidden := self.marks.found_in(text) - SHOWN)}, {})
        self.assertEqual(self.marks.found_in("".join(text for _, text in seen[self.ann])), SHOWN)
        self.assertGreater(len(self.marks.found_in("".join(text for _, text in seen[self.admin])) - SHOWN), 20)


if __name__ == "__main__":
    unittest.main()
