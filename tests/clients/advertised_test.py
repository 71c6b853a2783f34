"""Daemons that others reach at another address than the one they listen on."""

import unittest

from cluster import RESOURCES, Daemon, closed_port, run_task, started
from master_client import MasterClient
from waiting import wait_until


class Advertised(unittest.TestCase):
    def setUp(self) -> None:
        self.port = closed_port(self)
        self.address = f"127.0.0.9:{self.port}"
        self.flags = ("--advertise-ip", "127.0.0.9", "--advertise-port", str(self.port))

    def test_pages_and_redirects_have_that_of_the_leader(self) -> None:
        leader = started(self, Daemon("master", "--standby", "--leader-timeout", "10mins", *self.flags))
        self.assertEqual(leader.page("/state")["leader"], f"master@{self.address}")
        self.assertEqual(MasterClient(leader).get("GET_MASTER")["master_info"]["address"],
                         {"hostname": "127.0.0.9", "ip": "127.0.0.9", "port": self.port})
        standby = started(self, Daemon("master", "--standby", "--leader-timeout", "10mins", beside=leader))
        self.assertEqual(MasterClient(leader).send("GET", "/redirect").headers["Location"], f"//{self.address}")
        self.assertEqual(wait_until(lambda: MasterClient(standby).send("GET", "/state").headers["Location"]), f"//{self.address}/state")

    def test_a_hostname_is_kept_and_pages_of_both_names_are_known(self) -> None:
        api = MasterClient(started(self, Daemon("master", "--hostname", "localhost", *self.flags)))
        self.assertEqual(api.send("GET", "/redirect").headers["Location"], f"//localhost:{self.port}")
        for host, status in {"localhost": 200, "127.0.0.9": 200, "127.0.0.8": 403}.items():
            self.assertEqual(api.send("GET", "/state?jsonp=f", Referer=f"http://{host}:{self.port}/").status, status, host)

    def test_the_master_has_that_of_an_agent_and_its_tasks_have_the_local_one(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", *RESOURCES, "--master", f"127.0.0.1:{master.port}", *self.flags))
        known = MasterClient(master).agent()
        self.assertEqual((known["pid"], known["agent_info"]["hostname"]), (f"slave(1)@{self.address}", "127.0.0.9"))
        run_task(master, "t", "echo $MESOS_AGENT_ENDPOINT")
        self.assertEqual(agent.first_line("t"), f"127.0.0.1:{agent.port}")


if __name__ == "__main__":
    unittest.main()
