"""What the cases about partitions and failovers share."""

import contextlib
import socket
import threading
from typing import Any

from case import Agent, Case, Master, until
from messages import Json, capabilities
from peers import Scheduler
from tcp_relay import TcpRelay, end, pump

AWARE: Json = {"capabilities": capabilities("PARTITION_AWARE"), "checkpoint": True}
UNAWARE: Json = {"checkpoint": True}
AT_ONCE = ("--agent-reregister-timeout", "10ms")  # For a master that awaits no agent after a restart.
PATIENT = ("--agent-reregister-timeout", "10m")


class LossyLink(TcpRelay):
    """While it `drops`, an agent hears nothing of its master but the opening of a connection, and neither notices."""

    def __init__(self, port: int) -> None:
        self.drops = False
        self.dropped = b""
        super().__init__(port)

    def serve(self, client: socket.socket, port: int) -> None:
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", port)) as server:
            if self.passes:
                self.clients.append(client)
                forth = threading.Thread(target=pump, args=(client, server, self.faults), daemon=True)
                forth.start()
                with contextlib.suppress(OSError):
                    while part := server.recv(1 << 16):
                        if self.drops and not part.startswith(b"HTTP/"):
                            self.dropped += part
                        else:
                            client.sendall(part)
                end(client, server)
                forth.join()

    def lose(self, text: str) -> None:
        """Waits until it has dropped a message with this text."""
        until(lambda: text.encode() in self.dropped)

    def mend(self) -> None:
        """The agent needs a new connection then."""
        self.cut()
        self.drops, self.passes = False, True


def framework_of(master: Master, kind: str = "frameworks") -> Json:
    """The only one in /state."""
    framework, = master.page("/state")[kind]
    return framework


def task_lists(framework: Json) -> dict[str, dict[str, str]]:
    """The lists that are not empty, with the state of each task."""
    return {name: {one["id"]: one["state"] for one in framework[name]}
            for name in ("tasks", "unreachable_tasks", "completed_tasks") if framework[name]}


class FailureCase(Case):
    def lossy_agent(self, master: Master, drops: bool = False) -> tuple[Agent, LossyLink]:
        link = self.enterContext(contextlib.closing(LossyLink(master.port)))
        link.drops = drops
        return self.agent(master, "--master", link.address, registers=not drops), link

    def reregister(self, agent: Agent) -> None:
        """Breaks the connection of a relayed agent, and waits until it is back."""
        agent.cut_off()
        until(lambda: (shown := agent.shown()) and not shown["active"])
        agent.reconnect()
        agent.registered()

    def reconciled(self, scheduler: Scheduler, name: str, agent_id: Json) -> Json:
        scheduler.reconcile(name, agent_id=agent_id)
        return self.answer(scheduler, name)

    def answer(self, scheduler: Scheduler, name: str = "t") -> Json:
        """To a reconciliation. Repeated updates stay in the inbox."""
        return scheduler.next("UPDATE", lambda update: (update["status"]["task_id"]["value"], update["status"].get("reason"))
                              == (name, "REASON_RECONCILIATION"))["status"]

    def assert_metrics(self, master: Master, expected: dict[str, Any]) -> None:
        """The names are without `master/`."""
        found = master.page("/metrics/snapshot")
        self.assertEqual({name: found.get(f"master/{name}") for name in expected}, expected)
