"""`meseta check` with a framework on the v0 driver of mesos-go, which looks for a new leader only every 30 s."""

import unittest

from mesos_go import go_program
from planted_mistake import check_both


class Go(unittest.TestCase):
    def test_it_passes_unless_it_reconciles_only_with_an_empty_list(self) -> None:
        command = [go_program("tests/clients/mesos_go_workers.go"), "-logtostderr", "-master", "{master}"]
        check_both(self, command, "-mistake", {"does-not-reconcile"})


if __name__ == "__main__":
    unittest.main()
