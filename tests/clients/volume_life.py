"""A test case with a master and an agent, whose persistent volumes an operator creates and destroys."""

import json
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA, wait_until
from framework import Framework, scalar
from identity_test import Program
from master_client import Answer, Json, MasterClient, offer_to, subscribed

ROLE = "eng/db"


def space(megabytes: int, kind: str = "", root: object = "", role: str = ROLE) -> Json:
    source = {"disk": {"source": {"type": kind, kind.lower(): {"root": str(root)}}}} if kind else {}
    return {**scalar("disk", megabytes), "role": role, **source}


def volume_on(disk: Json, name: str = "data") -> Json:
    return {**disk, "disk": {**disk.get("disk", {}), "persistence": {"id": name}, "volume": {"container_path": "data", "mode": "RW"}}}


def operation(kind: str, name: str = "", **content: Json) -> Json:
    return {"type": kind.upper(), kind: content, **({"id": {"value": name}} if name else {})}


def resources_with(*disks: Json) -> str:
    return json.dumps([scalar("cpus", 4), scalar("mem", 1024), *disks])


class VolumeLife(unittest.TestCase):
    def start(self, *disks: Json, flags: tuple[str, ...] = (), program: str = MESETA, work: str | None = None,
              master: str = MESETA) -> None:
        self.master = Program(self, "master", "--allocation-interval", "10ms", program=master)
        self.agent = Program(self, "agent", "--master", f"127.0.0.1:{self.master.port}", "--registration-backoff-factor", "10ms",
                             "--resources", resources_with(space(100), *disks), *flags, program=program, disk=work)
        self.client = MasterClient(self.master)
        self.work = Path(self.agent.folder.name, "agents/0")
        self.await_agent()

    def await_agent(self) -> None:
        wait_until(lambda: self.agent.page("/state")["registered"])
        self.agent_id = {"value": self.agent.page("/state")["id"]}

    def restart(self, *disks: Json) -> None:
        if self.agent.process.poll() is None:
            self.agent.stop()
        if disks:
            self.agent.command[self.agent.command.index("--resources") + 1] = resources_with(*disks)
        self.agent.start()
        self.await_agent()

    def plain_disk(self) -> Path:
        return Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-disk-")))

    def folder(self, volume: Json) -> Path:
        source = volume["disk"].get("source")
        root = Path(source[source["type"].lower()]["root"]) if source else Path(self.agent.folder.name)
        return root if source and "mount" in source else root / "volumes/roles/eng db" / volume["disk"]["persistence"]["id"]

    def call(self, name: str, **arguments: Json) -> Answer:
        """An agent registers again after an operation has failed."""
        wait_until(lambda: any(one["active"] and one["agent_info"]["id"] == self.agent_id
                               for one in self.client.get("GET_AGENTS")["agents"]))
        return self.client.call(name, agent_id=self.agent_id, **arguments)

    def change(self, name: str, **arguments: Json) -> None:
        answer = self.call(name, **arguments)
        self.assertLess(answer.status, 300, answer.body)

    def refusal(self, name: str, volume: Json) -> str:
        answer = self.call(name, volumes=[volume])
        self.assertGreaterEqual(answer.status, 400)
        return answer.body.decode()

    def filled(self, disk: Json, name: str = "data") -> Json:
        """A new volume with the file `rows`."""
        volume = volume_on(disk, name)
        self.change("CREATE_VOLUMES", volumes=[volume])
        self.assertEqual([one for one in self.folder(volume).iterdir() if one.name != "lost+found"], [])
        (self.folder(volume) / "rows").write_text("kept")
        return volume

    def states(self) -> dict[str, str]:
        return {one["id"]: one["state"] for one in self.agent.page("/volumes")["volumes"]}

    def known_to_master(self) -> set[str]:
        agent, = (one for one in self.client.get("GET_AGENTS")["agents"] if one["agent_info"]["id"] == self.agent_id)
        return {one["disk"]["persistence"]["id"] for one in agent["total_resources"] if "persistence" in one.get("disk", {})}

    def assert_kept(self, *volumes: Json) -> None:
        names = {volume["disk"]["persistence"]["id"] for volume in volumes}
        self.assertEqual(self.states(), dict.fromkeys(names, "ready"))
        wait_until(lambda: self.known_to_master() == names)
        for volume in volumes:
            self.assertEqual((self.folder(volume) / "rows").read_text(), "kept")

    def await_report(self, state: str, count: int) -> None:
        wait_until(lambda: self.agent.page("/metrics/snapshot")[f"slave/volumes_{state}"] == count)
        wait_until(lambda: self.agent.logged(f"volume_{state} "))

    def launch(self, volume: Json, line: str, **more: Json) -> Json:
        return operation("launch", task_infos=[{
            "name": "t", "task_id": {"value": "t"}, "agent_id": self.agent_id, "command": {"value": line},
            "resources": [scalar("cpus", 0.1), scalar("mem", 32), volume], **more}])

    def accept(self, *operations: Json) -> Framework:
        """With a new framework."""
        framework = subscribed(self, self.master, role=ROLE, checkpoint=True)
        framework.call("ACCEPT", accept={"offer_ids": [offer_to(framework)["id"]], "operations": operations})
        return framework
