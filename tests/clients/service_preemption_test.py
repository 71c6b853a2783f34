"""Services that cannot take any agent, with a master that preempts."""

import unittest

from cluster import Daemon, started
from priority_case import PriorityCase
from service_case import service

WHOLE = "cpus:2;mem:32"
DATA = {"path": "data", "size": "10MB"}


class ChoosyServices(PriorityCase):
    flags = (*PriorityCase.flags, "--hostname", "first", "--attributes", "rack:1;disk:hdd")

    def setUp(self) -> None:
        super().setUp()
        self.second = started(self, Daemon("agent", "--master", self.masters, "--hostname", "second", "--attributes", "rack:2;disk:ssd",
                                           "--resources", "cpus:2;mem:1024;disk:1024"))
        self.until(lambda: self.meseta("agents").count("active") == 2)
        self.in_background("lowest", "--agent", "first", "--cpus", "2", "--priority", "-2")
        self.fill_second("low")
        self.scheduler()

    def fill_second(self, name: str) -> None:
        self.in_background(name, "--agent", "second", "--cpus", "2", "--priority", "-1")

    def test_room_is_made_where_the_constraints_hold(self) -> None:
        self.up(service(constraints=["disk == ssd"]))
        self.assertEqual(self.names(), {"lowest", "web.1"})

    def test_also_if_the_attribute_is_a_number(self) -> None:
        self.up(service(constraints=["rack == 2"]))
        self.assertEqual(self.names(), {"lowest", "web.1"})

    def test_room_is_made_on_each_agent(self) -> None:
        self.up(service(instances="all"))
        self.until(lambda: self.names() == {"web.1", "web.2"})

    def test_room_is_made_for_a_volume_and_later_beside_it(self) -> None:
        db = service("db", resources=WHOLE, role="shop", data=DATA)
        self.up({**db, "constraints": ["disk == ssd"]})
        self.meseta("scale", "db=0")
        self.fill_second("later")
        self.up(db)
        self.assertEqual(self.names(), {"lowest", "db.2"})

    def test_a_database_without_its_agent_holds_up_no_other_service(self) -> None:
        self.up(service("db", role="shop", data=DATA, constraints=["disk == ssd"]))
        self.meseta("drain", "second")
        self.up(service(role="shop", spread="rack"))
        self.assertEqual(self.names(), {"web.2"})


if __name__ == "__main__":
    unittest.main()
