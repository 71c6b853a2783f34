"""Calls on containers that an agent refuses."""

import unittest
from typing import Any

from case import Master
from marks import differs, mesos
from messages import Json, resources, scalar, value
from verdicts import EMPTY_VARIABLE, SHARED_CGROUPS, SharedCase, fresh

NO_VALUE = {"value": "true", "environment": {"variables": [{"name": "KEY", "type": "VALUE"}]}}
COMMAND = {"value": "true", "environment": {"variables": [{"name": "KEY", "type": "VALUE", "value": "text"}]}}


def nested(*names: str) -> Json:
    """The outermost name comes last."""
    return {"value": names[0], **({"parent": nested(*names[1:])} if names[1:] else {})}


def cgroups(shared: bool) -> Json:
    return {"type": "MESOS", "linux_info": {"share_cgroups": shared}}


class Calls(SharedCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.share(Master(), "--container-admins", "*")

    def status(self, kind: str, container_id: Json | None = None, **content: Any) -> int:
        return self.worker.post(kind, **({"container_id": container_id, **content} if container_id else {})).status

    def assert_needs_a_parent(self, kind: str, unknown: int) -> None:
        self.assertEqual(self.status(kind), 400)
        self.assertEqual(self.status(kind, nested("b", "a")), unknown)
        self.assertEqual(self.status(kind, nested("a")), 400)

    def parent(self) -> str:
        name = fresh()
        self.assertEqual(self.status("LAUNCH_CONTAINER", value(name), command=value("exec sleep 600"), resources=resources()), 200)
        self.addCleanup(self.status, "WAIT_CONTAINER", value(name))
        self.addCleanup(self.status, "KILL_CONTAINER", value(name))
        return name

    def child(self, parent: str) -> tuple[str, str]:
        self.assertEqual(self.status("LAUNCH_CONTAINER", nested("child", parent), command=value("exec sleep 600")), 200)
        return "child", parent

    @mesos("AgentValidationTest.ContainerID")
    def test_the_id_of_a_container_is_a_plain_short_name(self) -> None:
        self.assertEqual([self.status("WAIT_CONTAINER", name) for name in (nested("a"), nested("b", "a"))], [404, 404])
        wrong = [*map(nested, ("", "/", "\\", "a b", "a.b", ".", "..")), nested("b", ""), nested("b" * 243, "a")]
        self.assertEqual([self.status("WAIT_CONTAINER", name) for name in wrong], [400] * len(wrong))

    @mesos("AgentCallValidationTest.WaitNestedContainer")
    def test_a_nested_container_to_wait_for_has_a_parent(self) -> None:
        self.assert_needs_a_parent("WAIT_NESTED_CONTAINER", 404)

    @mesos("AgentCallValidationTest.KillNestedContainer")
    def test_a_nested_container_to_kill_has_a_parent(self) -> None:
        self.assert_needs_a_parent("KILL_NESTED_CONTAINER", 404)

    @mesos("AgentCallValidationTest.RemoveNestedContainer")
    def test_a_nested_container_to_remove_has_a_parent(self) -> None:
        self.assert_needs_a_parent("REMOVE_NESTED_CONTAINER", 200)

    def assert_launches_nested(self, kind: str, parent: str, **more: Any) -> None:
        self.assertEqual(self.status(kind), 400)
        self.assertEqual([self.status(kind, nested(name), command=COMMAND) for name in ("a b", "a")], [400, 400])
        for name in (nested("valid", parent), nested("valid", *self.child(parent))):
            self.assertEqual(self.status(kind, name, command=COMMAND, **more), 200)
        self.assertEqual(self.status(kind, nested("empty", parent), command=NO_VALUE), 200)

    @mesos("AgentCallValidationTest.LaunchNestedContainer")
    @differs(EMPTY_VARIABLE)
    def test_a_nested_container_to_launch_has_a_parent(self) -> None:
        self.assert_launches_nested("LAUNCH_NESTED_CONTAINER", self.parent())

    @mesos("AgentCallValidationTest.LaunchNestedContainerSession")
    @differs(EMPTY_VARIABLE)
    def test_a_session_has_a_parent_and_shares_cgroups(self) -> None:
        kind, parent = "LAUNCH_NESTED_CONTAINER_SESSION", self.parent()
        self.assert_launches_nested(kind, parent, container=cgroups(True))
        self.assertEqual(self.status(kind, nested("own", parent), command=COMMAND, container=cgroups(False)), 400)

    @mesos("AgentCallValidationTest.LaunchContainer")
    @differs(EMPTY_VARIABLE, SHARED_CGROUPS)
    def test_a_container_is_valid_and_shares_cgroups_as_its_depth_allows(self) -> None:
        def standalone(**fields: Any) -> int:
            usual = {"container_id": value(fresh()), "command": COMMAND, "resources": resources()}
            return self.status("LAUNCH_CONTAINER", **(usual | fields))

        def deep(shared: bool) -> int:
            return self.status("LAUNCH_CONTAINER", nested(fresh(), *child), command=COMMAND, container=cgroups(shared))
        child = self.child(self.parent())
        self.assertEqual([standalone(container=cgroups(False)), deep(True)], [200, 200])
        self.assertEqual([standalone(command=NO_VALUE), standalone(container=cgroups(True))], [200, 200])
        self.assertEqual([self.status("LAUNCH_CONTAINER"), standalone(container_id=value("a b")),
                          standalone(resources=[scalar("cpus", -0.1)]), standalone(container={"type": "DOCKER"})], [400] * 4)
        self.assertEqual(deep(False), 400)


if __name__ == "__main__":
    unittest.main()
