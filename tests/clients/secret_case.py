"""What the tests of secrets share, and the cases that hold in each containerizer."""

import base64
import contextlib
import json
import os
import re
import signal
import subprocess
import tempfile
import unittest
import urllib.parse
import uuid
from pathlib import Path
from typing import Any

from agent_api import SMALL, AgentApi, Json
from cluster import RESOURCES, Daemon, meseta, started, wait_until
from docker_tasks import Tasks
from master_client import MasterClient, Subscription

ROUTES = ("/ /acls /containers /files/debug /flags /frameworks /maintenance/status /metrics /metrics/snapshot /monitor/statistics "
          "/quota /roles /slaves /state /state-summary /tasks /why").split()
READS = sorted({name for api in ("agent", "master")
                for name in re.findall(r"GET_\w+", Path(f"libs/api/mesos/v1/{api}/{api}.proto").read_text(encoding="utf-8"))})
FILE = "$MESOS_SANDBOX/key"
WAITING = "exec sleep 600"


def inline(data: str | bytes) -> Json:
    return {"type": "VALUE", "value": {"data": base64.b64encode(os.fsencode(data)).decode()}}


def named(name: str, **key: str) -> Json:
    return {"type": "REFERENCE", "reference": {"name": name, **key}}


def command(line: str, **secrets: Json) -> Json:
    return {"value": line, "environment": {"variables": [{"name": name, "type": "SECRET", "secret": one} for name, one in secrets.items()]}}


def mounted(secret: Json, path: str = "key", mode: str = "RO") -> Json:
    return {"container_path": path, "mode": mode, "source": {"type": "SECRET", "secret": secret}}


def health(its: Json) -> Json:
    return {"type": "COMMAND", "command": its, "delay_seconds": 0, "interval_seconds": 0.2,
            "grace_period_seconds": 0, "timeout_seconds": 60}


def new_marker() -> str:
    """Returns a unique text of a size that base64 does not pad."""
    return "m" + uuid.uuid4().hex


def holders(marker: str, places: dict[str, bytes]) -> set[str]:
    return {name for name, content in places.items() if marker.encode() in content or base64.b64encode(marker.encode()) in content}


class SecretCase(unittest.TestCase):
    """A master, an agent with the folder `secrets`, and a framework of the role `eng`."""

    CONTAINER: Json = {"type": "MESOS"}
    USER = ""
    ROLES: Json = {"role": "eng"}

    def flags(self) -> tuple[str, ...]:
        return "--secrets-dir", str(self.secrets)

    def setUp(self) -> None:
        self.secrets, self.logs = (Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))) for _ in range(2))
        self.tmpfs = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-", dir="/dev/shm")))
        self.store("eng/password", "sesame\n")
        log = self.enterContext((self.logs / "stderr").open("ab"))
        self.master = started(self, Daemon("master", "--allocation-interval", "20ms", "--log-level", "debug", log=log))
        self.agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{self.master.port}", *RESOURCES, "--log-level", "debug",
                                          "--secrets-tmpfs", str(self.tmpfs), "--container-admins", "*",
                                          *self.flags(), log=log))
        self.work = Path(self.agent.folder.name)
        self.work.chmod(0o755)
        self.before_framework()
        self.addCleanup(wait_until, lambda: not os.listdir(self.tmpfs) and not self.agent.page("/containers"))
        self.framework = Tasks(self, self.master, user=self.USER, **self.ROLES)
        self.api = AgentApi(self, self.agent.port)
        self.name = "task"

    def before_framework(self) -> None:
        MasterClient(self.master).agent()

    def store(self, name: str, content: str | bytes) -> None:
        (self.secrets / name).parent.mkdir(parents=True, exist_ok=True)
        (self.secrets / name).write_bytes(os.fsencode(content))

    def container(self, *volumes: Json) -> Json:
        return {**self.CONTAINER, "volumes": volumes}

    def launch(self, its: Json | str, *volumes: Json, **more: Any) -> None:
        self.name += "_"
        self.framework.start(self.name, its, **{"container": self.container(*volumes), **more})

    def output(self, its: Json | str, *volumes: Json, **more: Any) -> str:
        self.launch(its, *volumes, **more)
        state, message, _ = self.framework.end(self.name)
        self.assertEqual(state, "TASK_FINISHED", (message, self.agent.output(self.name, "stderr")))
        return str(self.agent.output(self.name))

    def refused(self, why: str, its: Json | str, *volumes: Json, **more: Any) -> None:
        self.launch(its, *volumes, **more)
        state, message, _ = self.framework.end(self.name)
        self.assertIn(why, message)
        self.assertIn(state, ("TASK_FAILED", "TASK_ERROR"))

    def container_id(self) -> Json:
        return dict(self.framework.running(self.name)["container_status"]["container_id"])

    def places(self) -> dict[str, bytes]:
        """Pages, answers of the operator API, files, updates and command lines."""
        found = {"updates": json.dumps(self.framework.updates).encode()}
        for kind, daemon in {"master": self.master, "agent": self.agent}.items():
            client = MasterClient(daemon)
            found |= {kind + route: client.send("GET", route).body for route in ROUTES}
            found |= {f"{kind} {name}": client.call(name).body for name in READS}
        for root in (self.master.folder.name, self.work, self.logs):
            for path in (Path(folder, name) for folder, _, names in os.walk(root) for name in names):
                route = f"/files/download?path={urllib.parse.quote(str(path))}"
                found[route] = MasterClient(self.agent).send("GET", route).body
                if path.is_file() and not path.is_symlink():
                    with contextlib.suppress(FileNotFoundError):
                        found[str(path)] = path.read_bytes()
        found["command lines"] = b""
        family = [str(self.agent.process.pid)]
        for process in family:
            with contextlib.suppress(OSError):
                found["command lines"] += Path(f"/proc/{process}/cmdline").read_bytes()
                for children in Path(f"/proc/{process}/task").glob("*/children"):
                    family += children.read_text(encoding="ascii").split()
        return found


class InEachContainerizer(SecretCase):
    def test_variables(self) -> None:
        self.store("eng/db", '{"user": "ann", "port": 5432}')
        its = command('echo "$A|$B|$C|$D"', A=inline('é "a"\n'), B=named("password"), C=named("db", key="user"), D=named("db", key="port"))
        self.assertEqual(self.output(its), 'é "a"\n|sesame|ann|5432\n')

    def test_files(self) -> None:
        line = f"cd $MESOS_SANDBOX; cat key; busybox od -An -tx1 a/b; stat -f -c %T key; ! (echo >> {FILE})"
        self.assertEqual(self.output(line, mounted(named("password")), mounted(inline(b"\0\xff"), "a/b")), "sesame\n 00 ff\ntmpfs\n")
        self.assertEqual(os.listdir(self.tmpfs), [])

    def test_executors(self) -> None:
        executor = {"executor_id": {"value": "own"}, "resources": SMALL, "container": self.container(mounted(inline("file"))),
                    "command": command(f"echo $A $(cat {FILE})", A=named("password"))}
        self.framework.start("task", executor=executor)
        self.framework.end("task")
        self.assertEqual(self.agent.output("own"), "sesame file\n")

    def test_groups(self) -> None:
        offer, = self.framework.until(lambda: self.framework.offers).values()
        shared = {"container_path": "all", "mode": "RO",
                  "source": {"type": "SANDBOX_PATH", "sandbox_path": {"type": "PARENT", "path": "key"}}}
        tasks = [{"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"], "resources": SMALL,
                  "container": self.container(mounted(inline(name)), shared),
                  "command": command(f"echo $A/$B $(cat {FILE} $MESOS_SANDBOX/all)", **{name: named("password")})}
                 for name in "AB"]
        executor = {"type": "DEFAULT", "executor_id": {"value": "pod"}, "resources": SMALL,
                    "container": {"type": "MESOS", "volumes": [mounted(inline("+"))]}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [
            {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": tasks}}}]})
        for name, printed in {"A": "sesame/ A+\n", "B": "/sesame B+\n"}.items():
            self.assertEqual((self.framework.end(name)[0], self.agent.output(name)), ("TASK_FINISHED", printed))

    def test_checks(self) -> None:
        """They keep the values of the launch, also with the next process of the agent."""
        counting = command(f'[ -e $MESOS_SANDBOX/later ] && exit "${{#C}}"; exit "$(cat {FILE})"', C=named("password"))
        self.launch(command(f'echo "[$B$C]"; {WAITING}', A=inline("a")), mounted(inline("9")),
                    health_check=health(command('[ "$A $B$C" = "a sesame" ]', B=named("password"))),
                    check={"type": "COMMAND", "command": {"command": counting}, "delay_seconds": 0, "interval_seconds": 0.2})
        self.framework.running(self.name)
        self.assertTrue(self.framework.is_healthy(self.name))
        self.assertEqual(self.agent.first_line(self.name), "[]")

        def codes() -> list[int]:
            return [status.get("check_status", {}).get("command", {}).get("exit_code") for status in self.framework.updates[self.name]]

        self.framework.until(lambda: 9 in codes())
        self.agent.stop(signal.SIGKILL)
        (self.secrets / "eng/password").unlink()
        self.agent.start()
        (next(self.work.glob("agents/0/meta/*/task_/sandbox")) / "later").touch()
        self.framework.until(lambda: len("sesame") in codes())

    def test_nested_containers(self) -> None:
        self.launch(command(WAITING, A=inline("a")), mounted(inline("file")))
        _, output = self.api.session(self.container_id(), f"echo $A $B $(cat {FILE})",
                                     environment=command("", B=named("password"))["environment"])
        self.assertEqual(output.all()[0], b"a sesame file\n")

    def end_without_agent(self, signal_to_init: int) -> None:
        self.launch(WAITING, mounted(named("password")))
        self.framework.running(self.name)
        self.assertEqual([path.stat().st_mode & 0o777 for path in self.tmpfs.iterdir()], [0o700])
        self.agent.stop(signal.SIGKILL)
        os.kill(int(next(self.work.glob("agents/0/meta/*/task_/pid")).read_text(encoding="ascii")), signal_to_init)

    def test_files_go_while_the_agent_is_down(self) -> None:
        self.end_without_agent(signal.SIGQUIT)
        self.addCleanup(self.agent.start)
        wait_until(lambda: not os.listdir(self.tmpfs))

    def test_files_go_after_a_crash_of_agent_and_init(self) -> None:
        self.end_without_agent(signal.SIGKILL)
        self.agent.start()
        self.framework.end(self.name)
        self.assertEqual(os.listdir(self.tmpfs), [])

    def test_values_appear_nowhere(self) -> None:
        sent, of_executor, stored, shown = (new_marker() for _ in range(4))
        self.store("eng/marker", stored)
        events = Subscription(self, MasterClient(self.master))
        events.next("SUBSCRIBED")
        both = {"A": inline(sent), "B": named("marker")}
        files = mounted(inline(sent)), mounted(named("marker"), "other")
        self.refused("a key can be read only from a JSON file", command("true", **both, C=named("marker", key="a")), *files)
        executor = {"executor_id": {"value": "own"}, "resources": SMALL,
                    "container": self.container(mounted(inline(of_executor)), files[1]),
                    "command": command(f"echo; {WAITING}", A=inline(of_executor), B=named("marker")),
                    "shutdown_grace_period": {"nanoseconds": 0}}
        self.framework.start("staging", executor=executor)
        self.agent.first_line("own")
        self.launch(command(f"echo {shown}; {WAITING}", **both), *files, labels={"labels": [{"key": shown}]},
                    health_check=health(command(f'[ "$A" = "$(cat {FILE})" ]', **both)))
        self.assertTrue(self.framework.is_healthy(self.name))
        self.api.session(self.container_id(), f"echo in; {WAITING}", environment=command("", **both)["environment"])[1].until(b"in")
        places = self.places()
        places["events"] = json.dumps([events.until("TASK_ADDED") for _ in range(3)] + events.until("TASK_UPDATED")).encode()
        places["first event"] = json.dumps(Subscription(self, MasterClient(self.master)).next("SUBSCRIBED")).encode()
        self.assertLess({"master/state", "agent/state", "master GET_STATE", "agent GET_TASKS", "events", "first event"},
                        holders(shown, places))
        self.assertIn(b"/meta/", places["command lines"])
        self.framework.kill(self.name, kill_policy={"grace_period": {"nanoseconds": 0}})
        self.framework.end(self.name)
        for found in (places, self.places()):
            self.assertEqual(holders(stored, found) | holders(sent, found), set())
            kept = holders(of_executor, found)
            self.assertLessEqual(kept, {f"{self.work}/agents/0/checkpoint.db{suffix}" for suffix in ("", "-wal")})
            self.assertEqual({os.stat(path).st_mode & 0o777 for path in kept}, {0o600})


def execute(task: Json, *flags: str) -> subprocess.CompletedProcess[str]:
    return meseta("execute", "--task", json.dumps(task), *flags)
