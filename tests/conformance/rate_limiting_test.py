"""Limits on the rate of the messages of drivers, and their counters."""

import time
import unittest

from case import Case, Master, until
from marks import Cause, Difference, differs, mesos
from messages import Json
from v0_peer import V0Scheduler

HOURLY = 0.0003  # Messages a second. A case raises the rate in the place of waiting.
OFTEN = 20

FREE_REPETITION = Difference("a driver repeats its first registration", "the message is counted and limited", "it is neither",
                             Cause.MISSING)
UNCOUNTED_ABORT = Difference("messages of a driver after it has exceeded the capacity", "count as received", "are not counted",
                             Cause.MISSING)


def limit(principal: str = "p", **fields: float) -> Json:
    return {"limits": [{"principal": principal, **fields}]}


class RateLimits(Case):
    is_v0 = True

    def limited(self, limits: Json) -> Master:
        return self.master("--rate-limits", self.file(limits))

    def change(self, master: Master, limits: Json) -> None:
        self.assertIn(master.request("/rate-limits", limits, method="PUT").status, (200, 202, 204))

    def driver(self, master: Master, principal: str = "p", **info: object) -> V0Scheduler:
        scheduler = self.scheduler(master, None, True, principal=principal, **info)
        assert isinstance(scheduler, V0Scheduler)
        return scheduler

    def repeat(self, scheduler: V0Scheduler, is_served: bool) -> None:
        """The message is a registration, since that has an answer."""
        scheduler.register(failover=False)
        scheduler.stream.driver.flush()
        if is_served:
            scheduler.next("SUBSCRIBED")
        self.assertEqual(scheduler.stream.waiting("SUBSCRIBED"), [])

    def counters(self, master: Master, principal: str = "p") -> tuple[float | None, float | None]:
        """Received and processed."""
        metrics = master.page("/metrics/snapshot")
        return metrics.get(f"frameworks/{principal}/messages_received"), metrics.get(f"frameworks/{principal}/messages_processed")

    def remove(self, master: Master, scheduler: V0Scheduler) -> None:
        scheduler.call("TEARDOWN")
        until(lambda: master.page("/state")["completed_frameworks"])

    @mesos("RateLimitingTest.NoRateLimiting")
    @differs(FREE_REPETITION)
    def test_messages_without_a_limit_are_counted_while_the_framework_lives(self) -> None:
        master = self.limited(limit())
        self.assertEqual(self.counters(master), (None, None))
        scheduler = self.driver(master)
        self.repeat(scheduler, is_served=True)
        self.assertEqual(self.counters(master), (1, 1))
        self.remove(master, scheduler)
        self.assertEqual(self.counters(master), (None, None))
        scheduler = self.driver(master)
        scheduler.registration()
        scheduler.next("SUBSCRIBED")
        self.assert_differs(FREE_REPETITION, self.counters(master), mesos=(1, 1), meseta=(0, 0))

    @mesos("RateLimitingTest.RateLimitingEnabled")
    def test_a_message_waits_for_its_turn(self) -> None:
        master = self.limited(limit(qps=HOURLY))
        scheduler, begin = self.driver(master), time.monotonic()
        self.repeat(scheduler, is_served=True)
        self.assertEqual(self.counters(master), (1, 1))
        self.repeat(scheduler, is_served=False)
        self.assertEqual(self.counters(master), (2, 1))
        self.change(master, limit(qps=OFTEN))
        scheduler.next("SUBSCRIBED")
        self.assertGreater(time.monotonic() - begin, 0.9 / OFTEN)
        self.assertEqual(self.counters(master), (2, 2))

    @mesos("RateLimitingTest.DifferentPrincipalFrameworks")
    def test_a_principal_that_is_not_listed_has_the_default_rate(self) -> None:
        master = self.limited({**limit(qps=HOURLY), "aggregate_default_qps": HOURLY})
        listed, other = self.driver(master), self.driver(master, "q")
        for is_served in (True, False):
            self.repeat(listed, is_served)
            self.repeat(other, is_served)
        self.assertEqual([self.counters(master), self.counters(master, "q")], [(2, 1), (2, 1)])
        self.change(master, {**limit(qps=OFTEN), "aggregate_default_qps": HOURLY})
        listed.next("SUBSCRIBED")
        self.assertEqual([self.counters(master), self.counters(master, "q")], [(2, 2), (2, 1)])
        self.change(master, {**limit(qps=OFTEN), "aggregate_default_qps": OFTEN})
        other.next("SUBSCRIBED")
        self.remove(master, listed)
        self.assertEqual([self.counters(master, "q"), self.counters(master)], [(2, 2), (None, None)])

    @mesos("RateLimitingTest.SamePrincipalFrameworks")
    def test_frameworks_of_one_principal_share_its_rate_and_its_counters(self) -> None:
        master = self.limited(limit(qps=HOURLY))
        first, second = self.driver(master), self.driver(master)
        self.assertEqual(self.counters(master), (0, 0))
        self.repeat(first, is_served=True)
        self.repeat(second, is_served=False)
        self.assertEqual(self.counters(master), (2, 1))
        self.change(master, limit(qps=OFTEN))
        second.next("SUBSCRIBED")
        self.remove(master, first)
        self.assertNotIn(None, self.counters(master))

    @mesos("RateLimitingTest.SchedulerFailover")
    def test_the_next_scheduler_goes_on_with_the_rate_and_the_counters(self) -> None:
        master = self.limited(limit(qps=HOURLY))
        first = self.driver(master)
        self.repeat(first, is_served=True)
        self.assertEqual(self.counters(master), (1, 1))
        second = self.driver(master, id=first.id)
        first.next("ERROR")
        self.repeat(second, is_served=False)
        self.assertEqual(self.counters(master), (2, 1))
        self.change(master, limit(qps=OFTEN))
        second.next("SUBSCRIBED")
        self.assertEqual(self.counters(master), (2, 2))

    @mesos("RateLimitingTest.CapacityReached")
    @differs(UNCOUNTED_ABORT)
    def test_a_message_beyond_the_capacity_is_an_error(self) -> None:
        master = self.limited(limit(qps=HOURLY, capacity=2))
        scheduler = self.driver(master, failover_timeout=3600)
        self.repeat(scheduler, is_served=True)
        self.assertEqual(self.counters(master), (1, 1))
        for _ in range(2):
            scheduler.call("REVIVE")
        self.assertEqual(self.counters(master), (3, 1))
        self.assertEqual(scheduler.stream.waiting("ERROR"), [])
        scheduler.call("REVIVE")
        scheduler.next("ERROR")
        scheduler.stream.driver.flush()
        counted = self.counters(master)  # The last message is that of the driver that aborts.
        self.change(master, limit(qps=OFTEN, capacity=2))
        until(lambda: self.counters(master)[1] == 3)
        self.assert_differs(UNCOUNTED_ABORT, [counted, self.counters(master)], mesos=[(5, 1), (5, 3)], meseta=[(4, 1), (4, 3)])


if __name__ == "__main__":
    unittest.main()
