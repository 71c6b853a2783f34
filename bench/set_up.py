#!/usr/bin/env python3
"""Measure `meseta init` and `join`, and tasks per second with accounts beside credentials in files.

bench/README.md has the method.
"""

import argparse
import contextlib
import http.client
import json
import os
import shutil
import statistics
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from cluster import Daemon  # noqa: E402
from framework import Framework, scalar  # noqa: E402
from joined import Host, Person  # noqa: E402
from waiting import wait_until  # noqa: E402

RESOURCES = "cpus:40;mem:4000"
CREDENTIAL = {"principal": "load", "secret": "sesame"}


def set_up_seconds() -> dict[str, float]:
    readme = (ROOT / "README.md").read_text(encoding="utf-8").split("```yaml\n")[1].split("```")[0]
    with contextlib.ExitStack() as stack:
        first, second = (Host(stack.callback, name, etcd=bool(shutil.which("etcd"))) for name in ("first", "second"))
        begun = time.monotonic()
        token, *_ = first.init("--attributes", "rack:a", "--resources", "cpus:2")
        started = time.monotonic()
        first.run("up", first.file(readme))
        ready = time.monotonic()
        second.start("join", token)
        joined = time.monotonic()
    return {"init": started - begun, "init and README's service": ready - begun, "join of an agent": joined - ready}


class Load(Framework):
    """All its calls share one connection."""

    calls: http.client.HTTPConnection | None = None

    def call(self, type: str, **fields: object) -> None:
        self.calls = self.calls or self.connect()
        self.post(self.calls, {"type": type, "framework_id": self.info["id"], **fields}, Mesos_Stream_Id=self.stream_id).read()


def tasks_per_second(framework: Framework, count: int) -> float:
    framework.subscribe()
    begun, launched, ended = time.monotonic(), 0, 0
    for event in framework.events(600):
        for offer in event.get("offers", {}).get("offers", []):
            room = int(sum(one["scalar"]["value"] for one in offer["resources"] if one["name"] == "cpus"))
            names = [str(number) for number in range(launched, min(launched + room, count))]
            launched += len(names)
            tasks = [{"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"],
                      "command": {"value": "/bin/true", "shell": False},
                      "resources": [scalar("cpus", 1), scalar("mem", 32)]} for name in names]
            framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0 if launched < count else 600},
                                             "operations": [{"type": "LAUNCH", "launch": {"task_infos": tasks}}] if tasks else []})
        if status := event.get("update", {}).get("status"):
            assert status["state"] in ("TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"), status
            framework.acknowledge(status)
            ended += status["state"] == "TASK_FINISHED"
            if ended == count:
                break
    framework.disconnect()
    return count / (time.monotonic() - begun)


def rates(count: int) -> dict[str, float]:
    """The cluster by hand has the certificates and the isolators of the other one."""
    with contextlib.ExitStack() as stack:
        host = Host(stack.callback, "first")
        host.init("--resources", RESOURCES)

        def rate(person: Person, port: int = host.port, login: tuple[str, str] | None = None) -> float:
            return tasks_per_second(Load("127.0.0.1", port, login or person.credential(), person.tls(), role="load", user="nobody"),
                                    count)

        def daemon(kind: str, *flags: str) -> Daemon:
            made = Daemon(kind, "--ssl-enabled", "--ssl-ca-file", f"{host.folder}/ca.pem", "--ssl-cert-file",
                          f"{host.folder}/{kind}/{kind}.pem",
                          "--ssl-key-file", f"{host.folder}/{kind}/{kind}.key", "--hostname", "127.0.0.1", *flags)
            stack.callback(made.close)
            return made

        credentials = json.dumps({"credentials": [CREDENTIAL, {**CREDENTIAL, "principal": "team"}]})
        teams = ("--teams", json.dumps({"team": {"roles": ["load"], "users": ["nobody"]}}), "--authenticate-http-readonly",
                 "--authenticate-http-readwrite")
        master = daemon("master", "--credentials", credentials, "--authenticate-frameworks", "--authenticate-agents", *teams)
        isolation = [f"--isolation={json.loads(line.split(' ')[1])}" for line in (host.folder / "agent/agent.yaml").read_text().splitlines()
                     if line.startswith("isolation:")]
        daemon("agent", "--master", f"127.0.0.1:{master.port}", "--credential", json.dumps(CREDENTIAL), "--resources", RESOURCES,
               "--registration-backoff-factor", "1ms", "--http-credentials", credentials, "--authenticate-http-executors", *teams,
               *isolation)
        team = host.person(stack.callback, "load", "--roles", "load", "--users", "nobody")
        wait_until(lambda: list(host.folder.glob("master/backups/*.backup")))  # The next one is an hour later.
        found = {"credentials in files": rate(host, master.port, ("load", "sesame")), "an admin's account": rate(host),
                 "a team with credentials": rate(host, master.port, ("team", "sesame")), "a team's account": rate(team)}
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--tasks", type=int, default=500, help="tasks of each run; 0 measures only the set-up")
    parser.add_argument("--rounds", type=int, default=5, help="runs of each kind")
    flags = parser.parse_args()
    if not (0 <= flags.tasks <= 100_000 and 1 <= flags.rounds <= 1000):
        parser.error("expected at most 100000 tasks, and 1 to 1000 rounds")
    if flags.tasks and os.geteuid() != 0:
        parser.error("the tasks of a team need root; --tasks 0 leaves them out")
    times = [set_up_seconds() for _ in range(flags.rounds)]
    for row in times[0]:
        print(f"{row:26} {statistics.median(one[row] for one in times):6.1f} s")
    rounds = [rates(flags.tasks) for _ in range(flags.rounds if flags.tasks else 0)]
    for row in rounds[0] if rounds else ():
        ratio = statistics.median(one[row] / one["credentials in files"] for one in rounds)
        print(f"{row:26} {statistics.median(one[row] for one in rounds):6.0f} tasks/s   {ratio:.2f} of credentials")
    if rounds:
        ratio = statistics.median(one["a team's account"] / one["a team with credentials"] for one in rounds)
        print(f"A team's account gives {ratio:.2f} of a team with credentials, whose tasks are confined as well.")


if __name__ == "__main__":
    main()
