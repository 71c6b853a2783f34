"""What another principal can do to a team's services, with and without the ACLs of the manual."""

import json
import unittest

from cluster import RESOURCES, Daemon, started
from framework import scalar
from hosted_case import HostedCase, database
from master_client import MasterClient, form
from service_case import Json, service


def only(principal: str, objects: str, name: str) -> list[Json]:
    return [{"principals": who, objects: {"values": [name]}} for who in ({"values": [principal]}, {"type": "NONE"})]


class TeamsApart(HostedCase):
    def deploy(self, acls: Json, *agent_flags: str) -> None:
        """Alice runs db.1."""
        flags = self.credentials("alice", "bob", "ops")
        self.follow(self.master(*flags, "--acls", json.dumps(acls)))
        self.agent = started(self, Daemon("agent", *RESOURCES, "--master", self.masters, "--http-credentials", flags[1],
                                          "--acls", json.dumps(acls), *agent_flags))
        self.addCleanup(self.end_tasks)
        self.principal = "alice"
        self.call("/shop/up", self.stack({**database(), "role": "shop"}))
        self.assertEqual(self.newest_output("db"), "1")

    def client(self, principal: str) -> MasterClient:
        return MasterClient(self.cluster, principal, principal)

    def run_as(self, principal: str, command: str, *arguments: str, status: int | None = 0) -> str:
        return self.meseta(command, "--credential", str(self.folder / principal), *arguments, status=status)

    def idle_volume(self) -> tuple[Json, Json]:
        """With the id of its agent."""
        self.run_as("alice", "down", "db", "-n", "shop")
        self.until(lambda: not self.client("alice").agent().get("allocated_resources"))
        agent = self.client("alice").agent()
        return next(one for one in agent["total_resources"] if "disk" in one), agent["agent_info"]["id"]

    def test_credentials_protect_data_but_not_logs(self) -> None:
        self.deploy({"destroy_volumes": only("ops", "creator_principals", "alice")[:1]})
        self.assertEqual(self.run_as("bob", "logs", "db.1"), "1\n")
        self.assertIn("--container-admins", self.run_as("bob", "exec", "db.1", "--", "true", status=None))
        volume, agent = self.idle_volume()
        for principal, status in (("", 401), ("bob", 403)):
            client = self.client(principal)
            self.assertEqual(client.call("DESTROY_VOLUMES", agent_id=agent, volumes=[volume]).status, status)
            self.assertEqual(client.send("POST", "/destroy-volumes", form(slaveId=agent["value"], volumes=[volume])).status, status)
        for keys in ({"labels": {}}, {"principal": "bob"}):
            other = {key: volume[key] for key in ("name", "type", "scalar", "disk")}
            other["reservations"] = [{**volume["reservations"][0], **keys}]
            self.assertIn(self.client("bob").call("DESTROY_VOLUMES", agent_id=agent, volumes=[other]).status, (400, 409))
        self.client("ops").change("DESTROY_VOLUMES", 202, agent_id=agent, volumes=[volume])

    def test_acls_protect_the_rest(self) -> None:
        of_user = only("alice", "users", self.folder.owner())
        of_role = only("alice", "roles", "shop")
        self.deploy({"view_frameworks": of_user, "view_tasks": of_user, "access_sandboxes": of_user, "run_tasks": of_user,
                     "register_frameworks": of_role, "resize_volumes": of_role}, "--authenticate-http-readonly")
        self.assertEqual(self.run_as("alice", "logs", "db.1"), "1\n")
        state = MasterClient(self.agent, "alice", "alice").page("/state")
        path = f"/files/read?offset=0&path={state['frameworks'][0]['executors'][0]['directory']}/stdout"
        for principal, tasks, status in (("alice", 1, 200), ("bob", 0, 403), ("", 0, 401)):
            self.assertEqual(len(self.client(principal).page("/tasks")["tasks"]), tasks)
            self.assertEqual(MasterClient(self.agent, principal, principal).send("GET", path).status, status)
        self.principal = "bob"
        self.refused(403, "register_frameworks", "/blog/up", self.stack(service(role="shop")))
        self.refused(403, "run_tasks", "/blog/up", self.stack(service()))
        volume, agent = self.idle_volume()
        less = scalar("disk", 1)["scalar"]
        self.assertEqual(self.client("bob").call("SHRINK_VOLUME", agent_id=agent, volume=volume, subtract=less).status, 403)
        self.client("alice").change("DESTROY_VOLUMES", 202, agent_id=agent, volumes=[volume])


if __name__ == "__main__":
    unittest.main()
