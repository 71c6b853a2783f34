"""The marks that tie a case to tests of Apache Mesos, and say where Meseta differs. table.py writes them into README.md."""

import dataclasses
import enum
import functools
import unittest
from collections.abc import Callable
from typing import Any, TypeVar

Method = TypeVar("Method", bound=Callable[..., None])


class Cause(enum.Enum):
    BETTER = enum.auto()    # Meseta's behaviour is better for the user.
    RELEASED = enum.auto()  # A released Meseta has it, and programs may rely on that.
    MISSING = enum.auto()   # There is no good reason. These count against the share of equal cases.


@dataclasses.dataclass(frozen=True)
class Difference:
    """A row of tests/conformance/README.md. Each text is a phrase or a short sentence."""
    subject: str
    mesos: str
    meseta: str
    cause: Cause
    why: str = ""


def marked(name: str, value: Any) -> Callable[[Method], Method]:
    def mark(method: Method) -> Method:
        setattr(method, name, (*getattr(method, name, ()), *value))
        return method
    return mark


def mesos(*tests: str) -> Callable[[Method], Method]:
    """The case checks what a client can observe of these tests, which are named as `PartitionTest.PartitionedSlave`."""
    return marked("mesos_tests", tests)


def also_v0(method: Method) -> Method:
    """The case runs a second time, as `..._in_v0`, with schedulers that are drivers of Mesos 0.21."""
    setattr(method, "also_v0", True)
    return method


class MarkedCase(unittest.TestCase):
    asserted: frozenset[Difference] = frozenset()  # The differences that assert_differs() has seen in this case.

    def assert_differs(self, difference: Difference, found: object, *, mesos: object, meseta: object) -> None:
        """Asserts that `found` is what Meseta is known to do. `mesos` is the value that the test of Mesos expects instead."""
        subject = difference.subject
        if difference not in getattr(getattr(self, self._testMethodName), "differences", ()):
            self.fail(f"{subject}: expected it in @differs of this case, so that the table counts it")
        if mesos == meseta:
            self.fail(f"{subject}: expected two different values for Mesos and Meseta")
        if found == mesos:
            self.fail(f"{subject}: Meseta now does what Mesos does. Expect that, remove the mark, and run table.py --rewrite")
        self.assertEqual(found, meseta, f"{subject}: this is not the known difference")
        self.asserted |= {difference}


def differs(*differences: Difference) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """The case expects what Meseta does in these points. It must call assert_differs() for each one with the cause MISSING."""
    def mark(method: Callable[..., None]) -> Callable[..., None]:
        @functools.wraps(method)
        def case(test: MarkedCase) -> None:
            method(test)
            if unseen := [one.subject for one in differences if one.cause is Cause.MISSING and one not in test.asserted]:
                test.fail(f"the case has not called assert_differs() for {unseen}")
        return marked("differences", differences)(case)
    return mark
