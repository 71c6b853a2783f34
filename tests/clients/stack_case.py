"""A test case with a master, agents of their own processes, and services in a folder or in a namespace."""

import contextlib

from cluster import Daemon, free_port, started
from service_case import QUICK_MASTER, ServiceCase

IMPATIENT = ("--agent-reregister-timeout", "1s")


class StackCase(ServiceCase):
    NAMESPACE = ""

    def cluster(self, *flags: str, agents: str = "ab") -> None:
        self.master = started(self, Daemon("master", *QUICK_MASTER, *flags))
        self.masters = f"127.0.0.1:{self.master.port}"
        self.agents: dict[str, Daemon] = {}
        self.machines = self.enterContext(contextlib.ExitStack())  # They end after the services.
        for name in agents:
            self.add_agent(name)
        if self.NAMESPACE:
            self.variables = {"MESETA_NAMESPACE": self.NAMESPACE, "HOME": str(self.folder)}
            self.addCleanup(self.meseta, "down", "--wait", "30s", status=None)
        else:
            self.process = self.scheduler()

    def add_agent(self, name: str, *flags: str) -> None:
        ports = ",".join(f"{port}-{port}" for port in sorted(free_port() for _ in range(6)))
        self.agents[name] = Daemon("agent", "--master", self.masters, "--hostname", name,
                                   "--resources", f"cpus:4;mem:1024;disk:1024;ports:[{ports}]", *flags)
        self.machines.callback(self.agents[name].close)
        self.until(lambda: name in [agent["hostname"] for agent in self.master.page("/slaves")["slaves"]])

    def restart_scheduler(self) -> None:
        if self.NAMESPACE:
            self.master.stop()
            self.master.start()
            self.until(lambda: '"instances"' in self.meseta("ps", "--json", status=None))
        else:
            self.process.kill()
            self.process.wait()
            self.process = self.scheduler()

    def last_lines(self, name: str) -> list[str]:
        """Returns the last line of each instance, sorted. The line is empty if the instance has printed nothing yet."""
        outputs = ["".join(agent.output(task) or "" for agent in self.agents.values()) for task in self.tasks(name)]
        return sorted(output.strip().rpartition("\n")[2] for output in outputs)

    def says(self, name: str, *lines: str) -> None:
        try:
            self.until(lambda: self.last_lines(name) == sorted(lines))
        except AssertionError:
            self.assertEqual(self.last_lines(name), sorted(lines), self.ps(name))

    def port(self, name: str) -> int:
        return self.ps(name)["instances"][0]["ports"][0]
