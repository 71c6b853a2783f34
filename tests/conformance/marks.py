"""The marks that tie a case to tests of Apache Mesos, and say where Meseta differs. table.py writes them into README.md."""

import dataclasses
import enum
import unittest
from collections.abc import Callable
from typing import Any, TypeVar
from unittest import mock

from streams import Patience

MISSING_PATIENCE = 1.0  # Seconds. Such a case waits in vain each time.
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


def differs(*differences: Difference) -> Callable[[Method], Method]:
    """The case expects what Meseta does in these points. But one with the cause MISSING expects what Mesos does, and must fail."""
    def mark(method: Method) -> Method:
        if any(one.cause is Cause.MISSING for one in differences):
            method = unittest.expectedFailure(mock.patch.object(Patience, "seconds", MISSING_PATIENCE)(method))
        return marked("differences", differences)(method)
    return mark
