#!/usr/bin/env python3
"""Shows the effects of the fields of resources, operations and frameworks. field_effects.txt says of which."""

import json
import os
import sys
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import wait_until
from field_case import NUMBERS, SMALL, FieldCase, Json, labels
from framework import scalar
from rights import needs_other_users

ROLES = {"roles": ["eng"], "principal": "me",
         "capabilities": [{"type": name} for name in ("MULTI_ROLE", "RESERVATION_REFINEMENT")]}
MINE = {"principal": "me", "labels": labels(use="db")}


def disk(size: int, **more: object) -> Json:
    return {**scalar("disk", size), "allocation_info": {"role": "eng"},
            "reservations": [{"type": "DYNAMIC", "role": "eng", **MINE}], **more}


def volume(size: int, **more: str) -> Json:
    return disk(size, disk={"persistence": {"id": "v", "principal": "me"}, "volume": {"container_path": "data", "mode": "RW", **more}})


class Offers(FieldCase):
    def offered(self) -> list[Json]:
        return [resource for offer in self.framework.offers.values() for resource in offer["resources"]]

    def await_all_disk(self) -> None:
        self.framework.until(lambda: sum(each["scalar"]["value"] for each in self.offered() if each["name"] == "disk") == 1024)

    def operate(self, kind: str, **fields: object) -> Json:
        """Returns its status, when its result is offered."""
        self.await_all_disk()
        name = {"value": f"operation{next(NUMBERS)}"}
        self.accept({"type": kind.upper(), "id": name, kind: fields})
        for event in self.framework.events():
            self.framework.offers.update({offer["id"]["value"]: offer for offer in event.get("offers", {}).get("offers", [])})
            self.framework.offers.pop(event.get("rescind", {}).get("offer_id", {}).get("value"), None)
            status: Json = event.get("update_operation_status", {}).get("status", {})
            if status.get("operation_id") == name:
                break
        self.await_all_disk()
        return status

    def test_a_task_takes_what_it_names(self) -> None:
        name = self.start("exec sleep 600", resources=[
            scalar("cpus", 1.5), {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 31002, "end": 31004}]}},
            {"name": "colors", "type": "SET", "set": {"item": ["red"]}}])
        self.framework.running(name)
        wanted = {"cpus": 1.5, "ports": "[31002-31004]", "colors": "{red}"}
        wait_until(lambda: wanted.items() <= self.cluster.page("/slaves")["slaves"][0]["used_resources"].items())

    def test_a_task_must_fit_its_offer(self) -> None:
        self.subscribe(**ROLES)
        for more in ({"revocable": {}}, {"provider_id": {"value": "p"}}, {"allocation_info": {"role": "other"}}):
            self.assertEqual(self.framework.end(self.start(resources=[{**SMALL[0], **more}]))[0], "TASK_ERROR", more)
        self.assertEqual(self.framework.end(self.start(agent_id={"value": "other"}))[0], "TASK_ERROR")
        self.words(resources=SMALL[:1])

    def test_operations_change_what_is_offered(self) -> None:
        self.subscribe(**ROLES)
        for kind, fields, reserved in (
                ("reserve", {"resources": [disk(30)]}, [disk(30)]),
                ("create", {"volumes": [volume(10)]}, [volume(10), disk(20)]),
                ("grow_volume", {"volume": volume(10), "addition": disk(20)}, [volume(30)]),
                ("shrink_volume", {"volume": volume(30), "subtract": {"value": 5}}, [volume(25), disk(5)]),
                ("destroy", {"volumes": [volume(25)]}, [disk(30)]),
                ("unreserve", {"resources": [disk(30)]}, [])):
            status = self.operate(kind, **fields)
            self.assertEqual(status["state"], "OPERATION_FINISHED", status)
            self.assertCountEqual([each for each in self.offered() if each.get("reservations")], reserved)

    def test_a_reservation_has_an_older_form(self) -> None:
        self.subscribe(role="eng", principal="me")
        reserved = {**scalar("disk", 30), "role": "eng", "reservation": MINE}
        self.operate("reserve", resources=[reserved])
        self.assertIn(reserved, self.offered())
        self.operate("unreserve", resources=[reserved])

    def test_refusals_name_the_field(self) -> None:
        self.subscribe(**ROLES)
        for kind, fields, field in (("create", {"volumes": [volume(10, host_path="/srv")]}, "create.volumes.disk.volume.host_path"),
                                    ("create", {"volumes": [volume(10, mode="RO")]}, "create.volumes.disk.volume.mode=RO"),
                                    ("destroy_disk", {"source": disk(10)}, "destroy_disk")):
            status = self.operate(kind, **fields)
            self.assertEqual((status["state"], status["message"].split(":")[0]), ("OPERATION_ERROR", field))
        self.assertIn("resources.disk.volume.host_path:", self.framework.end(self.start(resources=[volume(10, host_path="/srv")]))[1])

    @needs_other_users
    def test_tasks_have_the_user_of_their_framework(self) -> None:
        self.subscribe(user="nobody")
        self.assertEqual(self.words("id -un"), ["nobody"])


class Disks(FieldCase):
    @classmethod
    def path_disk(cls, **more: object) -> Json:
        return {**scalar("disk", 10), "disk": {"source": {"type": "PATH", "path": {"root": str(cls.folder)}, **more}}}

    @classmethod
    def resources(cls) -> str:
        return json.dumps([scalar("cpus", 4), cls.path_disk()])

    def test_a_source_must_be_that_of_the_offer(self) -> None:
        for more in ({"id": "a"}, {"profile": "a"}, {"vendor": "a"}, {"metadata": labels(a="b")}):
            self.assertEqual(self.framework.end(self.start(resources=[self.path_disk(**more)]))[0], "TASK_ERROR", more)
        self.words(resources=[self.path_disk()])


class Twins(FieldCase):
    """The agent's disks differ in one field each."""

    DISKS = [{**scalar("disk", 10), "disk": {"source": {"type": "RAW", **source}}, **more} for source, more in (
        ({}, {}), ({"id": "a"}, {}), ({"profile": "a"}, {}), ({"vendor": "a"}, {}), ({"metadata": labels(a="b")}, {}),
        ({}, {"provider_id": {"value": "p"}}))]

    @classmethod
    def resources(cls) -> str:
        return json.dumps([scalar("cpus", 4), *cls.DISKS])

    def test_a_task_takes_the_disk_that_it_names(self) -> None:
        left = [{**each, "role": "*"} for each in self.DISKS]
        while left:
            self.framework.until(lambda: self.framework.offers)
            offer, = self.framework.offers.values()
            self.assertCountEqual([each for each in offer["resources"] if each["name"] == "disk"], left)
            self.framework.running(self.start("exec sleep 600", resources=[*SMALL, left.pop()]))


if __name__ == "__main__":
    unittest.main()
