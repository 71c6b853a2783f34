"""The scheduler and executor drivers of libmesos, with the checks of the real ones.

What a real driver passes to its callbacks is in the inbox. What it drops, or what aborts its process, is in `faults`.
"""

import contextlib
import getpass
import hmac
import os
import re
import signal
import time
import uuid
from typing import Any

from libprocess import EXITED, Message, Peer
from v0_wire import at_least

REGISTERED = ("FrameworkRegistered", "FrameworkReregistered")
FROM_ANYONE = ("ExecutorToFramework", "FrameworkError")
FROM_LEADER = ("ResourceOffers", "RescindResourceOffer", "StatusUpdate", "LostSlave", "ExitedExecutor")
VERDICTS = ("AuthenticationCompleted", "AuthenticationFailed", "AuthenticationError")
ALIVE = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")


def is_pid(text: str) -> bool:
    return bool(re.fullmatch(r"[^@]+@(?!0\.0\.0\.0)\d+(\.\d+){3}:[1-9]\d*", text))


def is_uuid(data: bytes) -> bool:
    """Newer drivers insist on a known version."""
    return len(data) == 16 and 1 <= data[6] >> 4 <= 5


class Driver(Peer):
    def __init__(self, version: str, name: str = "", ip: str = "127.0.0.1") -> None:
        self.faults: list[str] = []
        self.is_registered = False
        super().__init__(version, name, ip)

    def arrived(self, message: Message) -> None:
        try:
            self.handle(message, message.content)
        except (AssertionError, KeyError, ValueError) as fault:
            self.faults.append(f"{message.name} from {message.sender}: {fault!r}")
        super().arrived(message)

    def handle(self, message: Message, content: dict) -> None:
        raise NotImplementedError

    def next(self, *names: str) -> dict:
        return self.receive(*names).content

    def has(self, name: str) -> bool:
        return any(message.name == name for message in self.inbox)

    def close(self) -> None:
        super().close()
        assert not self.faults, self.faults


class Scheduler(Driver):
    def __init__(self, version: str, master: str, **info: Any) -> None:
        self.master = master
        self.info = {"user": getpass.getuser(), "name": "example", "hostname": "localhost", **info}
        self.force = "id" in info
        self.sends_calls = at_least(version, "0.24")
        self.acknowledges = True
        self.is_aborted = False
        self.accepted_by = ""  # The master of the latest registration.
        self.agent_pids: dict[str, str] = {}
        super().__init__(version)
        self.link(master)

    @property
    def id(self) -> str:
        return self.info["id"]

    def handle(self, message: Message, content: dict) -> None:
        if message.name == EXITED or message.name.startswith("Authentication") or self.is_aborted:
            return
        assert self.pid_of(message.receiver) == self.pid, "there is no such receiver"
        assert message.name in REGISTERED + FROM_ANYONE + FROM_LEADER, "there is no handler"
        assert message.name in FROM_ANYONE or message.sender == self.master, "it is not from the leader"
        assert message.name not in FROM_LEADER or self.is_registered or self.may_be_early(message), "the driver is not registered"
        if message.name in REGISTERED and not self.is_registered:
            assert message.name == "FrameworkRegistered" or content["framework_id"] == self.id, "it has another id"
            self.info["id"], self.is_registered, self.force = content["framework_id"], True, False
            self.accepted_by = message.sender
        elif message.name == "ResourceOffers":
            self.agent_pids.update(zip((offer["slave_id"] for offer in content["offers"]), content["pids"], strict=True))
        elif message.name == "StatusUpdate":
            assert content["update"]["framework_id"] == self.id, "it is for another framework"
            if at_least(self.version, "1.0") and "uuid" in content["update"]:
                assert is_uuid(content["update"]["uuid"]), "with GLOG_v=2 the driver aborts when it logs this uuid"
            if self.acknowledges and (is_pid(content.get("pid", "")) or self.sends_calls and content["update"].get("uuid")):
                assert len(content["update"]["uuid"]) == 16, "its acknowledgement would be invalid"
                self.acknowledge(content["update"])
        elif message.name == "FrameworkError":
            self.abort()

    def may_be_early(self, message: Message) -> bool:
        """Mesos rescinds before FrameworkReregistered, too. And a master can send more before it reads a repeated registration."""
        return message.name == "RescindResourceOffer" or message.sender == self.accepted_by

    def call(self, kind: str, **fields: Any) -> None:
        self.send(self.master, "Call", type=kind, **({"framework_id": self.id} if "id" in self.info else {}), **fields)

    def classic(self, name: str, **fields: Any) -> None:
        self.send(self.master, name, framework_id=self.id, **fields)

    def register(self, **subscribe: Any) -> None:
        if self.sends_calls:
            force = {"force": self.force} if "id" in self.info else {}
            self.call("SUBSCRIBE", subscribe={"framework_info": self.info, **force, **subscribe})
        elif "id" in self.info:
            self.send(self.master, "ReregisterFramework", framework=self.info, failover=self.force)
        else:
            self.send(self.master, "RegisterFramework", framework=self.info)

    def registration(self, **subscribe: Any) -> Message:
        """What the driver does when it has detected a leader. Returns the answer."""
        self.is_registered = False
        self.register(**subscribe)
        return self.receive(*REGISTERED, "FrameworkError")

    def challenge(self) -> Message:
        """CRAM-MD5 up to the challenge."""
        name = f"authenticatee({uuid.uuid4().int % 10**9})"
        self.send(self.master, "Authenticate", sender=self.pid_of(name), pid=self.pid)
        offered = self.receive("AuthenticationMechanisms")
        assert (offered.receiver, offered.content) == (name, {"mechanisms": ["CRAM-MD5"]}), offered
        self.send(offered.sender, "AuthenticationStart", sender=self.pid_of(name), mechanism="CRAM-MD5", data=b"")
        step = self.receive("AuthenticationStep")
        assert (step.receiver, step.sender) == (name, offered.sender), step
        return step

    def respond(self, challenge: Message, principal: str, secret: str) -> str:
        """Returns the name of the verdict."""
        digest = hmac.new(secret.encode(), challenge.content["data"], "md5").hexdigest()
        self.send(challenge.sender, "AuthenticationStep", sender=self.pid_of(challenge.receiver), data=f"{principal} {digest}".encode())
        return self.receive(*VERDICTS, where=lambda message: message.receiver == challenge.receiver).name

    def abort(self) -> None:
        self.is_aborted = True
        if self.is_registered:
            self.classic("DeactivateFramework")

    def teardown(self, sender: str = "") -> None:
        if self.sends_calls:
            self.call("TEARDOWN", sender=sender)
        else:
            self.classic("UnregisterFramework", sender=sender)

    def request(self, *requests: dict) -> None:
        if self.sends_calls:
            self.call("REQUEST", request={"requests": requests})
        else:
            self.classic("ResourceRequest", requests=requests)

    def accept(self, offer: dict, *operations: dict) -> None:
        self.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": operations, "filters": {"refuse_seconds": 0}})

    def launch(self, offer: dict, *tasks: dict) -> None:
        infos = [{"slave_id": offer["slave_id"], **task} for task in tasks]
        for info in infos:
            if "executor" in info and not at_least(self.version, "1.11"):
                info["executor"] = {**info["executor"], "framework_id": self.id}
        if self.sends_calls:
            self.accept(offer, {"type": "LAUNCH", "launch": {"task_infos": infos}})
        else:
            self.classic("LaunchTasks", offer_ids=[offer["id"]], tasks=infos, filters={"refuse_seconds": 0})

    def decline(self, offer: dict, seconds: float = 0) -> None:
        fields = {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": seconds}}
        if self.sends_calls:
            self.call("DECLINE", decline=fields)
        else:
            self.classic("LaunchTasks", **fields)

    def revive(self) -> None:
        if self.sends_calls:
            self.call("REVIVE")
        else:
            self.classic("ReviveOffers")

    def kill(self, task: str) -> None:
        if self.sends_calls:
            self.call("KILL", kill={"task_id": task})
        else:
            self.classic("KillTask", task_id=task)

    def acknowledge(self, update: dict) -> None:
        fields = {"slave_id": update["slave_id"], "task_id": update["status"]["task_id"], "uuid": update["uuid"]}
        if self.sends_calls:
            self.call("ACKNOWLEDGE", acknowledge=fields)
        else:
            self.classic("StatusUpdateAcknowledgement", **fields)

    def reconcile(self, *tasks: dict) -> None:
        if self.sends_calls:
            self.call("RECONCILE", reconcile={"tasks": tasks})
        else:
            self.classic("ReconcileTasks", statuses=[{"state": "TASK_FAILED", **task} for task in tasks])

    def tell(self, agent: str, executor: str, data: bytes) -> None:
        fields: dict = {"slave_id": agent, "executor_id": executor, "data": data}
        if is_pid(self.agent_pids.get(agent, "")):
            self.send(self.agent_pids[agent], "FrameworkToExecutor", framework_id=self.id, **fields)
        elif self.sends_calls:
            self.call("MESSAGE", message=fields)
        else:
            self.classic("FrameworkToExecutor", **fields)

    def offer(self) -> dict:
        return self.next("ResourceOffers")["offers"][0]

    def update(self, task: str, *states: str) -> dict:
        """The task's next StatusUpdate that has one of these states or ends the task."""
        while True:
            found = self.receive("StatusUpdate", where=lambda message: message.content["update"]["status"]["task_id"] == task).content
            if (state := found["update"]["status"]["state"]) in states or state not in ALIVE:
                return found

    def status(self, task: str, state: str) -> dict:
        status = self.update(task, state)["update"]["status"]
        assert status["state"] == state, status
        return status

    def settle(self) -> None:
        """Afterwards the master has handled all that was sent, and its answers are here."""
        self.reconcile({"task_id": "no-such-task"})
        self.update("no-such-task")


class Executor(Driver):
    """It runs in the test, for a process in the container that only waits. `variables` are of that process, with its PID."""

    def __init__(self, version: str, variables: dict[str, str], ip: str = "127.0.0.1") -> None:
        self.variables = variables
        self.agent, self.agent_id = variables["MESOS_SLAVE_PID"], variables["MESOS_SLAVE_ID"]
        self.ids: dict = {"framework_id": variables["MESOS_FRAMEWORK_ID"], "executor_id": variables["MESOS_EXECUTOR_ID"]}
        self.process = os.pidfd_open(int(variables["PID"]))
        self.tasks: dict[str, dict] = {}  # Those of which no update is acknowledged.
        self.updates: dict[bytes, dict] = {}  # The unacknowledged ones.
        super().__init__(version, "executor(1)", ip)
        self.link(self.agent)

    def handle(self, message: Message, content: dict) -> None:
        assert message.name == EXITED or self.pid_of(message.receiver) == self.pid, "there is no such receiver"
        if message.name in ("ExecutorRegistered", "ExecutorReregistered", EXITED):
            self.is_registered = message.name != EXITED
        elif message.name in ("RunTask", "StatusUpdateAcknowledgement", "FrameworkToExecutor"):
            assert self.is_registered or not at_least(self.version, "1.11"), "the driver is not registered"
        else:
            assert message.name in ("ReconnectExecutor", "KillTask", "ShutdownExecutor"), "there is no handler"
        if message.name == "RunTask":
            assert content["task"]["task_id"] not in self.tasks, "the driver has this task"
            self.tasks[content["task"]["task_id"]] = content["task"]
        elif message.name == "StatusUpdateAcknowledgement":
            assert is_uuid(content["uuid"]), "its uuid is invalid"
            self.updates.pop(content["uuid"], None)
            self.tasks.pop(content["task_id"], None)

    def register(self) -> None:
        self.send(self.agent, "RegisterExecutor", **self.ids)

    def reconnect(self) -> dict:
        """Waits for ReconnectExecutor, answers it, and returns it."""
        message = self.receive("ReconnectExecutor")
        self.agent = message.sender
        self.link(self.agent)
        self.send(self.agent, "ReregisterExecutor", tasks=list(self.tasks.values()), updates=list(self.updates.values()), **self.ids)
        return message.content

    def report(self, task: str, state: str, **fields: Any) -> bytes:
        """Returns the uuid of the update."""
        key = uuid.uuid4().bytes
        common = {"slave_id": self.agent_id, "timestamp": time.time()}
        status = {"task_id": task, "state": state, **common, **fields, **({"uuid": key} if at_least(self.version, "0.23") else {})}
        self.updates[key] = update = {**self.ids, **common, "status": status, "uuid": key}
        self.send(self.agent, "StatusUpdate", update=update, pid=self.pid)
        return key

    def tell(self, data: bytes) -> None:
        self.send(self.agent, "ExecutorToFramework", slave_id=self.agent_id, data=data, **self.ids)

    def exit(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            signal.pidfd_send_signal(self.process, signal.SIGKILL)

    def close(self) -> None:
        self.exit()
        os.close(self.process)
        super().close()
