"""Runs the cases of a file in threads, for cases that mostly wait: `load_tests = side_by_side`.

Such cases share nothing, patch nothing, and have no fixture of their class or module. Each ends at its first failed subtest.
"""

import traceback
import unittest
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor

AT_ONCE = 5


def cases_of(tests: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    for test in tests:
        yield from cases_of(test) if isinstance(test, unittest.TestSuite) else [test]


def run(case: unittest.TestCase) -> None:
    try:
        case.debug()
    except AssertionError:
        raise AssertionError(traceback.format_exc()) from None  # unittest would hide all frames below debug().
    finally:
        case.doCleanups()  # debug() leaves them out after a failure.


class Awaited(unittest.TestCase):
    """Passes, fails or is skipped as its case does. So results and time limits stay in the main thread."""

    def __init__(self, case: unittest.TestCase, outcome: Future[None]) -> None:
        super().__init__()
        self.case, self.outcome = case, outcome

    def runTest(self) -> None:
        self.outcome.result()

    def id(self) -> str:
        return self.case.id()

    def __str__(self) -> str:
        return str(self.case)


def side_by_side(_loader: unittest.TestLoader, tests: unittest.TestSuite, _pattern: str | None) -> unittest.TestSuite:
    pool = ThreadPoolExecutor(AT_ONCE)
    return unittest.TestSuite([Awaited(case, pool.submit(run, case)) for case in cases_of(tests)])
