"""What the cases about agents share."""

import contextlib
import signal
import socket
from collections.abc import Iterator

from case import Agent, Case, until
from marks import Cause, Difference
from messages import Json, amounts, capabilities, resources, task, value
from peers import Executor, Scheduler
from streams import Patience

EARLY_STARTING = Difference("`TASK_STARTING` of a command", "comes when its files and its image are fetched",
                            "comes first, also if the command then fails or is killed before it starts", Cause.BETTER,
                            "during a long pull a framework knows that the task has reached its agent, and its container")
AGENT_ACL = Difference("`run_tasks` in the `--acls` of an agent", "a task that is not permitted gets `TASK_ERROR`",
                       "restricts only the agent's operator API, and the agent warns of that. The masters decide on tasks", Cause.RELEASED)

ALL = {"cpus": 2, "mem": 1024, "disk": 1024}
AWARE = capabilities("PARTITION_AWARE")


def offered(scheduler: Scheduler) -> dict[str, float]:
    """The sum of the offers that were neither taken nor rescinded."""
    offers = scheduler.offers + [offer for event in scheduler.stream.waiting("OFFERS") for offer in event.get("offers", [])]
    void = [event["offer_id"] for event in scheduler.stream.waiting("RESCIND")]
    return amounts([entry for offer in offers if offer["id"] not in void for entry in offer["resources"]])


def members(offer: Json, *names: str) -> list[Json]:
    return [task(offer, name, resources=resources(disk=32)) for name in names]


def executors(agent: Agent) -> list[Json]:
    return [executor for framework in agent.page("/state")["frameworks"] for executor in framework["executors"]]


def for_groups(executor: Executor, scheduler: Scheduler) -> Json:
    return {**executor.info, "type": "CUSTOM", "framework_id": scheduler.id, "resources": resources(disk=32)}


@contextlib.contextmanager
def paused(agent: Agent) -> Iterator[None]:
    """What the master sends meanwhile reaches the agent at once."""
    agent.process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        agent.process.send_signal(signal.SIGCONT)


def stop(agent: Agent) -> None:
    """Ends the process once it has stored its id, and waits until the master knows that."""
    until(lambda: agent.metric("slave/registered"))
    agent.stop()
    until(lambda: not (agent.shown() or {}).get("active"))


def restart(agent: Agent, *flags: str) -> Json:
    """Returns its id, once it is active again."""
    if agent.process.poll() is None:
        stop(agent)
    agent.restart(*flags)
    return agent.registered()


class AgentCase(Case):
    def slow_command(self) -> tuple[Json, socket.socket]:
        """A command that waits for a file, and the server of that file, which answers nothing by itself."""
        server = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        server.settimeout(Patience.seconds)
        return {**value("exec sleep 600"), "uris": [value(f"http://127.0.0.1:{server.getsockname()[1]}/file")]}, server

    def launched(self, scheduler: Scheduler, **fields: object) -> Executor:
        """A custom executor that has got the task `t`, and has said nothing yet."""
        executor = self.executor()
        scheduler.launch(executor=executor.info, **fields)
        executor.subscribe()
        executor.next("LAUNCH")
        return executor

    def assert_offered(self, scheduler: Scheduler, expected: dict[str, float] | None = None) -> None:
        with contextlib.suppress(AssertionError):
            until(lambda: offered(scheduler) == (expected or ALL))
        self.assertEqual(offered(scheduler), expected or ALL)
