"""A framework for tests that launch several Docker tasks, also while their agent restarts."""

import collections
import time

from framework import Framework, scalar

TERMINAL = ("TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST")
PATIENCE = 180  # Seconds. Heartbeats keep a stream open, so its own timeout never ends a wait.


def docker(image="busybox", **more):
    """A ContainerInfo. `volumes` and others that are not of DockerInfo are put where they belong."""
    outside = {name: more.pop(name) for name in ("volumes", "hostname", "network_infos") if name in more}
    return {"type": "DOCKER", "docker": {"image": image, **more}, **outside}


def parameters(*pairs):
    return [{"key": key, "value": value} for key, value in pairs]


def grace(seconds):
    """A KillPolicy."""
    return {"grace_period": {"nanoseconds": int(seconds * 1e9)}}


class Tasks(Framework):
    """Keeps all offers and updates, whatever it waits for: the master does not repeat an offer."""

    def __init__(self, test, master, checkpoint=True, **info):
        super().__init__("127.0.0.1", master.port, failover_timeout=600, checkpoint=checkpoint, **info)
        self.offers = {}
        self.updates = collections.defaultdict(list)
        self.subscribe()
        test.addCleanup(self.disconnect)
        self.next("SUBSCRIBED")
        test.addCleanup(self.call, "TEARDOWN")  # Its containers end.

    def until(self, condition):
        deadline = time.monotonic() + PATIENCE
        while not condition():
            assert time.monotonic() < deadline, {name: its[-1:] for name, its in self.updates.items()}
            event = next(self.events())
            if event["type"] == "OFFERS":
                self.offers.update({offer["id"]["value"]: offer for offer in event["offers"]["offers"]})
            elif event["type"] == "RESCIND":
                self.offers.pop(event["rescind"]["offer_id"]["value"], None)
            elif event["type"] == "UPDATE":
                status = event["update"]["status"]
                self.acknowledge(status)
                self.updates[status["task_id"]["value"]].append(status)
        return condition()

    def offered_cpus(self):
        return sum(resource["scalar"]["value"] for offer in self.offers.values()
                   for resource in offer["resources"] if resource["name"] == "cpus")

    def start(self, name, command=None, cpus=0.1, mem=32, **more):
        """`command`: a line for the shell, or a CommandInfo. `more`: further fields of the task."""
        self.until(lambda: self.offered_cpus() >= 2)  # Not only what another task has left.
        offers, self.offers = list(self.offers.values()), {}
        task = {"name": name, "task_id": {"value": name}, "agent_id": offers[0]["agent_id"],
                "resources": [scalar("cpus", cpus), scalar("mem", mem)], **more}
        if command is not None:
            task["command"] = command if isinstance(command, dict) else {"value": command}
        self.updates.pop(name, None)
        self.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "filters": {"refuse_seconds": 0},
                                    "operations": [{"type": "LAUNCH", "launch": {"task_infos": [task]}}]})

    def first(self, name, *states):
        return self.until(lambda: [status for status in self.updates[name] if status["state"] in states])[0]

    def running(self, name):
        status = self.first(name, "TASK_RUNNING", *TERMINAL)
        assert status["state"] == "TASK_RUNNING", status
        return status

    def is_healthy(self, name: str) -> bool:
        """The result of its first health check."""
        return self.until(lambda: [status["healthy"] for status in self.updates[name] if "healthy" in status])[0]

    def container(self, name):
        """The name of the task's container, once it runs."""
        return "mesos-" + self.running(name)["container_status"]["container_id"]["value"]

    def end(self, name):
        """The state, the message and the reason."""
        status = self.first(name, *TERMINAL)
        return status["state"], status.get("message", ""), status.get("reason")

    def kill(self, name, **more):
        self.call("KILL", kill={"task_id": {"value": name}, **more})
