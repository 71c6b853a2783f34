"""A scheduler of services that reaches no master lets a standby take over."""

import unittest

from cluster import Cluster, started
from service_case import QUICK_MASTER, ServiceCase, service
from two_computers import HOST_IP, make_computers, need


class CutOff(ServiceCase):
    def test_the_standby_that_reaches_the_master_takes_over_the_instances(self) -> None:
        need("nft")
        host, outside = make_computers()
        cluster = started(self, Cluster(*QUICK_MASTER, "--ip", "0.0.0.0", "--hostname", HOST_IP, "--insecure"))
        self.masters = f"{HOST_IP}:{cluster.port}"
        with outside.entered():
            for _ in range(2):
                self.scheduler("--leader-timeout", "4s")
        self.scheduler("--leader-timeout", "20s")
        self.up(service())
        before = self.tasks()
        host.run("nft 'table ip cut { chain in { type filter hook input priority 0; iifname public drop; }; }'")
        self.until(lambda: self.log().count(" scheduler_leads ") > 1)
        self.up(service(instances=2))
        self.assertLess(set(before), set(self.tasks()))
        self.assertEqual(self.log().count(" scheduler_hands_over "), 1)


if __name__ == "__main__":
    unittest.main()
