"""Each story prepares the files and the cluster that some examples of help speak of, and runs them in an order that makes sense."""

import contextlib
import json
import os
import re
import subprocess
import sys
import urllib.request
from pathlib import Path

from help_machine import await_output, enter, example, run, running, shell, start
from waiting import wait_until

SOURCE = Path.cwd()
LISTENS = "http://"
QUICK = {"command": "echo started; exec sleep 900", "update": {"healthy_for": "100ms"}}
ADMIN = {"principal": "admin", "secret": "only for this test"}
FILES = {
    "shop.yaml": {"services": [{"name": "web", "ports": [0], **QUICK}, {"name": "worker", **QUICK}],
                  "jobs": [{"name": "report", "command": "true"}]},
    "db.yaml": {"services": [{"name": "db", "data": {"path": "rows", "size": "1MB"}, **QUICK}]},
    "proxy.yaml": {"listings": [{"file": "proxy.cfg", "template": "proxy.in", "reload": "touch reloaded"}]},
    "proxy.in": "{{#web}}{{address}}:{{port}} {{/web}}",
    "compose.yaml": {"services": {"web": {"image": "nginx"}}},
    "apps.json": {"apps": [{"id": "/web", "cmd": "sleep 900", "cpus": 0.1, "mem": 32}]},
    "master.yaml": {"work_dir": "masters"},
    "admin.json": ADMIN,
    "credentials.json": {"credentials": [ADMIN]},
    "limits.json": {"aggregate_default_qps": 1000},
    "modules.json": {"libraries": [{"name": "meseta_log_hook", "modules": [{"name": "meseta_log_hook"}]}]},
    "offer.yaml": {"name": "offer", "duration": "1m",
                   "cluster": [{"name": "small", "count": 12, "resources": "cpus:4;mem:16384", "price": "50/month"}],
                   "frameworks": [{"name": "web", "service": {"instances": 6, "task": {"resources": "cpus:3;mem:4096"}}}]},
}
MASTER = "meseta master --work-dir masters --allocation-interval 50ms"


def active_agents() -> list[str]:
    with contextlib.suppress(OSError), urllib.request.urlopen("http://127.0.0.1:5050/slaves", timeout=60) as page:
        return [agent["hostname"] for agent in json.load(page)["slaves"] if agent["active"]]
    return []


def start_agent(number: int) -> "subprocess.Popen[bytes]":
    agent = start(f"meseta agent --master node-1:5050 --hostname node-{number} --work-dir node-{number} --port {5050 + number} "
                  f"--container-admins '*' --resources 'cpus:4;mem:4096;disk:8192;ports:[31{number}00-31{number}99]'", "")
    wait_until(lambda: f"node-{number}" in active_agents())
    return agent


def start_cluster(agents: int, flags: str = "") -> None:
    start(f"{MASTER} {flags}", LISTENS)
    for number in range(agents):
        start_agent(number + 1)


def services() -> None:
    start_cluster(1, "--usage-dir /var/lib/meseta/usage")
    run("convert", "up", "ps", "containers", "top", "state", "masters", "agents", "frameworks", "tasks", "roles")
    with running(example("logs", 0), "started"):
        shell(example("logs", 1))
    shell(example("exec", 0), typed="exit\n")
    shell(example("exec", 1))
    run("why", "kill", "scale", "restart")
    for number in (0, 1):
        shell(f"meseta up shop.yaml -n shop --set services.web.update.canary=1 --set services.web.environment.BUILD=b{number}")
        shell(example("promote", number))
    run("history", "rollback", "down", "usage")


def data() -> None:
    start_cluster(1)
    shell("meseta up db.yaml -n shop")
    start_agent(3)
    shell(example("data move", 0))
    start_agent(2)
    shell(example("data move", 1))
    run("data", "data export", "data import")
    shell(example("data delete", 0))


def lost_data() -> None:
    start_cluster(0, "--agent-reregister-timeout 1s")
    lost = start_agent(1)
    shell("meseta up db.yaml -n shop; tar -c db.yaml | meseta data import db -n shop")
    start_agent(2)
    lost.kill()
    await_output("meseta ps db", "unreachable")
    shell(example("data forget", 1))
    shell(example("data forget", 0))
    await_output("meseta ps -n shop", "db +ready")
    shell("meseta down db -n shop")
    shell(example("data delete", 1))


def operating() -> None:
    start_cluster(3, "--credentials credentials.json --acl-admins admin")
    shell("meseta quota set eng/web --limit cpus:1")
    run("execute", "connection", "quota set", "quota", "quota remove", "weights set", "weights", "reserve", "reservations", "unreserve",
        "volumes create", "volumes", "volumes resize")
    shell(example("volumes destroy", 0), typed="y\n")
    shell(example("volumes destroy", 1))
    assert "rows" not in shell("meseta volumes")
    run("acls", "acls set", "rate-limits set", "rate-limits", "whitelist set", "whitelist")
    shell("meseta up shop.yaml --detach --framework other --state-dir other")
    os.environ["ID"] = json.loads(shell("meseta frameworks --json"))["frameworks"][0]["id"]
    shell("meseta up shop.yaml --detach --framework spark")
    run("teardown", "maintenance schedule", "maintenance", "maintenance cancel", "maintenance schedule", "maintenance down",
        "maintenance up")


def moving() -> None:
    start_cluster(3)
    shell("meseta up shop.yaml --detach; meseta up shop.yaml --detach --framework wiki --state-dir wiki-state")
    run("handover", "deactivate", "reactivate", "drain")
    shell(example("reactivate", 0))
    shell("meseta up shop.yaml -n shop")
    for number in (0, 1):
        with running(example("events", number), "SUBSCRIBED"), running(example("listings", number), ""):
            await_output("ls", "reloaded")
        shell("rm reloaded proxy.cfg")


def backups() -> None:
    with running(MASTER, LISTENS):
        start_agent(1)
        shell("meseta up shop.yaml -n shop")
        shell(example("registry backup", 0))
    for number in (0, 1):
        shell(example("registry restore", 0))
        with running(MASTER, LISTENS):
            await_output("meseta agents", "node-1 .* active")
            shell(example("resume", number))
    for topic, number in (("restore", 1), ("copy", 0), ("backup", 1), ("copy", 1)):
        shell(example(f"registry {topic}", number))


def daemons() -> None:
    for number in (0, 1):
        with running(example("local", number), LISTENS):
            await_output("meseta agents", " active")
        with running(example("master", number), LISTENS), running(example("agent", number), ""):
            await_output("meseta agents", " active")
        shell("rm -r masters meseta-agent")
    with running(example("mesos-master", 0), LISTENS):
        shell(example("mesos-master", 1))
    with running(example("init", 1), "logged in"):
        shell("meseta machine")


def accounts() -> None:
    shell("mkdir -p /run/systemd/system")
    shell(example("init", 0))
    run("account add", "account limit", "account token", "account")
    for number in (0, 1):
        shell(example("doctor", number), statuses=(0, 1))  # 1: it has a finding.
        os.environ["TOKEN"] = shell("meseta account token ci")
        run("login")
        shell(example("logout", number))
        shell("meseta login admin@10.0.0.1")
    for number, name in enumerate(("ann", "ci")):
        os.environ["ID"] = re.findall(rf"(?m)^([0-9a-f]{{8,}}) .* {name} ", shell("meseta account"))[0]
        shell(example("account revoke", number))
    run("account remove")
    shell(example("leave", 1))


def joining() -> None:
    shell("mkdir -p /run/systemd/system")
    start("meseta init --foreground --dir first --hostname first --port 6050 --no-agent", "logged in")
    os.environ["TOKEN"] = shell(example("machine token", 0))
    shell(example("machine token", 1))
    for number in (0, 1):
        shell(example("join", number))
        shell(example("leave", 0))
    for name, port in (("node-2", 7050), ("node-3", 8050)):
        with running(f'meseta join "$TOKEN" --foreground --dir {name} --hostname {name} --port {port}', "runs an agent"):
            run("machine")
    run("machine remove")


def planning() -> None:
    start_cluster(3)
    shell("meseta up shop.yaml -n live")
    shell(f"mkdir dump modules.d; cp '{SOURCE}/scenarios/examples/kubernetes.json' dump; cp modules.json modules.d")
    run("scenario from", "plan fit", "plan size", "plan drain", "plan compact", "plan shrink", "plan buy", "run", "replay", "sweep",
        "trace", "module", "module new", "calibrate", "completion", "manual", "help", "version")


def faults() -> None:
    with running(example("serve", 0), LISTENS), running(example("serve", 1), LISTENS):
        run("fault kinds", "fault", "fault heal")
    shell(example("check", 0))


def checking() -> None:
    shell(f"cp '{SOURCE}'/docs/examples/python/*.py .; mv workers_repaired.py framework.py")
    shell(example("check", 1))


STORIES = {story.__name__: story
           for story in (services, data, lost_data, operating, moving, backups, daemons, accounts, joining, planning, faults, checking)}

if __name__ == "__main__":
    enter()
    for name, content in FILES.items():
        Path(name).write_text(json.dumps(content), encoding="utf-8")
    STORIES[sys.argv[1]]()
