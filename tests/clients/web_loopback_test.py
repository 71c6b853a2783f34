#!/usr/bin/env python3
"""A master does not open an agent that listens on the loopback address to other computers. It runs in network namespaces of its own."""

import http.client
import unittest

from cluster import Daemon, started
from master_client import MasterClient
from two_computers import HOST_IP, make_computers


class Loopback(unittest.TestCase):
    def test_only_a_reader_on_the_same_computer_gets_its_files(self) -> None:
        _, outside = make_computers()
        master = started(self, Daemon("master", "--ip", "0.0.0.0", "--insecure"))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}"))
        client = MasterClient(master)
        path = f"/agents/{client.agent_id()['value']}/files/browse?path=/none"
        self.assertEqual(client.send("GET", path)[:2], (404, b"Unknown folder: /none\n"))
        client.connect = lambda: http.client.HTTPConnection(HOST_IP, master.port, timeout=60)
        with outside.entered():
            answer = client.send("GET", path)
        self.assertEqual(answer.status, 403)
        self.assertIn(b"only clients on its own machine", answer.body)


if __name__ == "__main__":
    unittest.main()
