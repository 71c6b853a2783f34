#!/usr/bin/env python3
"""The data of a service stay with its instances until a user deletes them."""

import glob
import json
import unittest
from typing import Any

from service_case import Json, service
from side_by_side import side_by_side
from stack_case import IMPATIENT, StackCase

COUNTER = 'cd /; echo >> "$DATA_DIR/starts"; echo "$INDEX: $(wc -l < "$DATA_DIR/starts")"; exec sleep 600'


def db(command: str = COUNTER, **more: Any) -> Json:
    return service("db", command, data={"path": "rows", "size": "100MB"}, role="shop", **more)


def forbid(action: str, objects: str) -> tuple[str, str]:
    return "--acls", json.dumps({action: [{"principals": {"type": "ANY"}, objects: {"type": "NONE"}}]})


class InFolder(StackCase):
    def reserved(self) -> int:
        return sum(its["disk"] for agent in self.master.page("/slaves")["slaves"] for its in agent["reserved_resources"].values())

    def folders(self) -> list[str]:
        return [one for agent in self.agents.values() for one in glob.glob(agent.folder.name + "/volumes/roles/*/*")]

    def test_data_survive_each_change_until_they_are_deleted(self) -> None:
        self.cluster()
        self.up(db(instances=2))
        self.says("db", "0: 1", "1: 1")
        self.meseta("restart", "db")
        self.says("db", "0: 2", "1: 2")
        self.restart_scheduler()
        self.up(db(instances=2, environment={"A": "b"}))
        self.says("db", "0: 3", "1: 3")
        self.meseta("scale", "db=1")
        self.assertEqual([volume["state"] for volume in self.ps("db")["volumes"]], ["used", "kept"])
        self.meseta("scale", "db=3")
        self.says("db", "0: 3", "1: 4", "2: 1")
        self.assertIn("is in use", self.meseta("data", "delete", "db", "--yes", status=None))
        self.meseta("down")
        self.assertEqual((self.ps("db")["state"], self.reserved(), len(self.folders())), ("down", 300, 3))
        self.up(db())
        self.says("db", "0: 4")
        self.meseta("down", "db")
        self.meseta("data", "delete", "db", "--yes")
        self.until(lambda: self.reserved() == 0 and not self.folders())
        self.up(db())
        self.says("db", "0: 1")

    def test_an_instance_waits_for_the_agent_of_its_data(self) -> None:
        self.cluster(*IMPATIENT)
        self.up(db())
        self.says("db", "0: 1")
        host = self.ps("db")["instances"][0]["hostname"]
        self.agents[host].stop()
        self.until(lambda: f"waits for its volume 0 on {host}" in self.ps("db")["detail"])
        self.assertEqual(len(self.folders()), 1)
        self.agents[host].start()
        self.until(lambda: self.ps("db")["state"] == "ready")
        self.meseta("restart", "db")
        self.says("db", "0: 2")

    def test_a_teardown_stops_the_instances_and_keeps_the_data(self) -> None:
        self.cluster()
        self.up(db(), service())
        self.says("db", "0: 1")
        self.meseta("teardown", self.NAMESPACE or "services")
        self.until(lambda: self.ps("db")["state"] == "down")
        self.up(db())
        self.says("db", "0: 2")

    def refused(self, at_once: str, later: str, *arguments: str) -> None:
        """A master refuses the change itself. The scheduler of a folder has to try it."""
        if self.NAMESPACE:
            self.assertIn(at_once, self.meseta(*arguments, status=2))
        else:
            self.start(*arguments)
            self.until(lambda: later in self.meseta("ps", status=None))

    def test_a_refused_reservation_is_told(self) -> None:
        self.cluster(*forbid("reserve_resources", "roles"), agents="a")
        self.refused("reserve disk", "cannot make volume 0 on a", "up", self.file(db()))
        if not self.NAMESPACE:  # `down` would wait until the volume is given up.
            self.process.kill()
            self.process.wait()

    def test_a_refused_volume_leaves_no_reservation(self) -> None:
        self.cluster(*forbid("create_volumes", "roles"), agents="a")
        self.refused("create volumes", "cannot make volume 0 on a", "up", self.file(db()))
        self.meseta("down", status=None)
        self.until(lambda: self.reserved() == 0)

    def test_a_refused_deletion_is_told(self) -> None:
        self.cluster(*forbid("destroy_volumes", "creator_principals"), agents="a")
        self.up(db())
        self.meseta("down")
        self.refused("destroy its volumes", "cannot delete volume 0 on a", "data", "delete", "db", "--yes")
        self.meseta("data", "forget", "db", "--yes", status=2 if self.NAMESPACE else 0)
        self.assertEqual(len(self.folders()), 1)


class Scheduler(StackCase):
    def test_it_ends_after_the_last_volume(self) -> None:
        self.cluster(agents="a")
        self.process.terminate()
        self.process.wait()
        scheduler = self.start("up", self.file(db()))
        self.until(lambda: "ready" in self.meseta("ps", status=None))
        self.meseta("down")
        self.assertIsNone(scheduler.poll())
        self.meseta("data", "delete", "db", "--yes")
        self.assertEqual(scheduler.wait(90), 0)
        self.until(lambda: not self.master.page("/slaves")["slaves"][0]["reserved_resources"])


class InNamespace(InFolder):
    NAMESPACE = "shop"


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
