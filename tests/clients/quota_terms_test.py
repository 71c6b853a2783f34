#!/usr/bin/env python3
"""`meseta quota` sets lending and priorities."""

import unittest

import identity_test
from cluster import Daemon, started
from command_case import CommandTest
from master_client import MasterClient
from releases import Has, Release, for_each_release


class Terms(CommandTest):
    def start(self, *flags: str) -> None:
        self.master = started(self, Daemon("local", "--resources", "cpus:4;mem:1024", *flags))
        self.masters = f"127.0.0.1:{self.master.port}"
        MasterClient(self.master).agent_id()

    def terms_after(self, *flags: str) -> list[object]:
        self.ok("quota", "set", "eng", *flags)
        quotas = (self.json("quota")["get_quota"]["status"]["configs"][0], self.master.page("/quota")["configs"][0],
                  self.master.page("/roles")["roles"][0]["quota"])
        first, *others = ([quota.get(key) for key in ("lend", "priority", "priority_max")] for quota in quotas)
        self.assertEqual(others, [first, first])
        return first

    def test_each_is_set_and_unset_alone(self) -> None:
        self.start("--preemption")
        self.assertEqual(self.terms_after("--priority", "-5"), [None, -5, None])
        self.assertFalse(self.master.page("/quota").get("infos"))
        self.assertEqual(self.terms_after("--guarantee", "cpus:2", "--lend"), [True, -5, None])
        self.assertEqual(self.terms_after("--priority-max", "0"), [True, -5, 0])
        self.assertEqual(self.terms_after("--limit", "cpus:3"), [True, -5, 0])
        self.assertEqual(self.terms_after("--no-lend"), [None, -5, 0])
        self.assertEqual(self.terms_after("--priority", "none"), [None, None, 0])
        self.assertEqual(self.terms_after("--priority-max", "none"), [None, None, None])
        self.assertEqual(self.rows("quota"), [["eng", "cpus:2", "cpus:3"]])

    def test_a_caller_that_cannot_read_quotas_keeps_the_other_settings(self) -> None:
        self.start("--acls", '{"get_quotas": [{"principals": {"type": "NONE"}, "roles": {"type": "ANY"}}]}')
        self.ok("quota", "set", "eng", "--guarantee", "cpus:2")
        self.fails("guarantee", "quota", "set", "eng", "--limit", "cpus:1")
        self.ok("quota", "set", "eng", "--limit", "cpus:3")
        self.fails("limit", "quota", "set", "eng", "--guarantee", "cpus:3.5")

    def test_what_cannot_hold_is_refused(self) -> None:
        self.start()
        for value in ("high", "1.5", "1000000001", "99999999999"):
            self.fails(f"--priority: '{value}': expected -1000000000 to", "quota", "set", "eng", "--priority", value)
        self.fails("more than priority_max", "quota", "set", "eng", "--priority=2", "--priority-max=1")
        self.fails("no guarantees to lend", "quota", "set", "eng", "--lend")
        self.fails("--preemption", "quota", "set", "eng", "--lend", "--guarantee", "cpus:1")


class Released(CommandTest):
    @for_each_release(having=Has.OPERATOR_API, lacking=Has.PRIORITIES)
    def test_a_master_that_does_not_know_them_is_noticed(self, release: Release) -> None:
        master = identity_test.Program(self, "master", program=release.program)
        self.masters = f"127.0.0.1:{master.port}"
        self.fails("does not support priorities", "quota", "set", "eng", "--priority=1")
        self.fails("has set only the guarantee and the limit", "quota", "set", "eng", "--limit=cpus:1", "--priority=1")


if __name__ == "__main__":
    unittest.main()
