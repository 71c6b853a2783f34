#!/usr/bin/env python3
"""Tests that an executor does not mix the secrets of roles."""

import base64
import os
import signal
import sys
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import SMALL, Json, call_of, new_id
from cluster import wait_until
from docker_tasks import TERMINAL
from secret_case import WAITING, SecretCase, command, inline, named

PROGRAM = f"exec {sys.executable} {Path(__file__).resolve().with_name('executor.py')}"
PASSWORD = named("password")
HAS_SECRETS = "executor.executor_id: the executor has secrets of role 'eng', but the task has role 'sales'"
HAS_ROLES = "the executor has run tasks of several roles"


class TwoRoles(SecretCase):
    ROLES = {"roles": ["eng", "sales"], "capabilities": [{"type": "MULTI_ROLE"}]}

    def flags(self) -> tuple[str, ...]:
        return *super().flags(), "--executor-reregistration-timeout", "5m"

    def setUp(self) -> None:
        super().setUp()
        self.store("sales/password", "other")

    def offer(self, role: str) -> Json:
        self.framework.call("SUPPRESS")
        self.framework.call("REVIVE", revive={"roles": [role]})
        while True:
            _, offer = self.framework.until(lambda: self.framework.offers).popitem()
            if offer["allocation_info"]["role"] == role and any(one["name"] == "cpus" and one["scalar"]["value"] > 1
                                                                for one in offer["resources"]):
                self.framework.call("SUPPRESS")
                return dict(offer)
            self.framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 0}})

    def send(self, role: str, group: bool, **secrets: Json) -> str:
        """Returns "runs" or why it does not. The secrets are those of the group's task, or of the custom executor."""
        offer = self.offer(role)
        self.name += "_"
        task = {"name": self.name, "task_id": {"value": self.name}, "agent_id": offer["agent_id"], "resources": SMALL}
        executor = {"executor_id": {"value": "shared"}, "resources": SMALL}
        if group:
            task["command"] = command(WAITING, **secrets)
            operation = {"type": "LAUNCH_GROUP",
                         "launch_group": {"executor": {**executor, "type": "DEFAULT"}, "task_group": {"tasks": [task]}}}
        else:
            task |= {"executor": {**executor, "command": command(PROGRAM, **secrets)}, "data": base64.b64encode(b"stay").decode()}
            operation = {"type": "LAUNCH", "launch": {"task_infos": [task]}}
        self.framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [operation], "filters": {"refuse_seconds": 0}})
        status = self.framework.first(self.name, "TASK_RUNNING", *TERMINAL)
        return "runs" if status["state"] == "TASK_RUNNING" else str(status["message"])

    def finish(self) -> None:
        self.framework.kill(self.name)
        self.framework.end(self.name)

    def restart(self) -> None:
        self.agent.stop(signal.SIGKILL)
        wait_until(lambda: not self.master.page("/slaves")["slaves"][0]["active"])
        # Its answer comes after the events that rescind the agent's offers.
        self.framework.updates.pop("none", None)
        self.framework.call("RECONCILE", reconcile={"tasks": [{"task_id": {"value": "none"}}]})
        self.framework.end("none")
        self.agent.start()
        wait_until(lambda: self.master.page("/slaves")["slaves"][0]["active"])

    def nested(self, parent: Json) -> str:
        """Returns "eng" if a nested container gets the password of that role."""
        wait_until(lambda: self.api.status("LAUNCH_CONTAINER", container_id=new_id(parent), command={"value": "true"}) == 200)
        child = new_id(parent)
        status, body = self.api.post(call_of("LAUNCH_CONTAINER", container_id=child, command=command('[ "$A" = sesame ]', A=PASSWORD)))
        return "eng" if status == 200 and self.api.wait(child) == 0 else body.decode()

    def test_a_custom_executor_with_secrets_keeps_its_role(self) -> None:
        self.assertEqual(self.send("eng", group=False, A=PASSWORD), "runs")
        self.finish()
        self.assertIn(HAS_SECRETS, self.send("sales", group=False, A=PASSWORD))
        self.restart()
        self.assertIn(HAS_SECRETS, self.send("sales", group=False, A=PASSWORD))
        self.assertEqual(self.send("eng", group=False, A=PASSWORD), "runs")

    def test_nested_containers_of_an_idle_executor_have_its_role(self) -> None:
        self.assertEqual(self.send("eng", group=False), "runs")
        parent = self.container_id()
        self.finish()
        self.assertEqual(self.nested(parent), "eng")
        self.restart()
        self.assertIn(HAS_SECRETS, self.send("sales", group=False))
        self.assertEqual(self.nested(parent), "eng")

    def test_a_custom_executor_of_two_roles_has_only_inline_values(self) -> None:
        for role in ("eng", "sales"):
            self.assertEqual(self.send(role, group=False, A=inline("a")), "runs")
        self.assertIn(HAS_ROLES, self.nested(self.container_id()))
        self.finish()
        self.restart()
        self.assertIn(HAS_ROLES, self.nested(self.container_id()))

    def test_groups_with_secrets_keep_their_role(self) -> None:
        self.assertEqual(self.send("eng", group=True), "runs")
        self.assertEqual(self.send("eng", group=True, A=PASSWORD), "runs")
        self.finish()
        self.assertIn(HAS_SECRETS, self.send("sales", group=True))
        self.restart()
        self.assertIn(HAS_SECRETS, self.send("sales", group=True))
        self.assertEqual(self.send("eng", group=True, A=PASSWORD), "runs")

    def test_groups_of_two_roles_have_only_inline_values(self) -> None:
        for role in ("eng", "sales"):
            self.assertEqual(self.send(role, group=True, A=inline("a")), "runs")
        self.assertIn(HAS_ROLES, self.nested(self.container_id()))
        self.restart()
        for role in ("eng", "sales"):
            self.assertIn(HAS_ROLES, self.send(role, group=True, A=PASSWORD))

    def test_an_executor_that_is_older_than_the_store_reads_nothing(self) -> None:
        with_store = self.agent.command
        self.agent.command = [word for word in with_store if word not in SecretCase.flags(self)]
        self.restart()
        self.assertEqual(self.send("eng", group=False), "runs")
        self.agent.command = with_store
        self.restart()
        self.assertIn("started before the agent had a secret store", self.nested(self.container_id()))
        self.assertEqual(self.send("sales", group=False), "runs")


if __name__ == "__main__":
    unittest.main()
