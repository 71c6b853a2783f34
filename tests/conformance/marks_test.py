"""A case with a difference of the cause MISSING passes only if it sees exactly what Meseta is known to do."""

import unittest
from collections.abc import Callable

from marks import Cause, Difference, MarkedCase, differs

STATUS = Difference("a call", "status 403", "status 404", Cause.MISSING)
OTHER = Difference("a page", "exists", "does not exist", Cause.MISSING)
RELEASED = Difference("a field", "is refused", "is ignored", Cause.RELEASED)


def problems(body: Callable[[MarkedCase], object], *differences: Difference) -> str:
    """Runs `body` as a case with these differences. Returns its failures and errors, or an empty text if it has passed."""
    class Sample(MarkedCase):
        @differs(*differences)
        def runTest(self) -> None:
            body(self)

    result = unittest.TestResult()
    Sample().run(result)
    assert (result.testsRun, result.skipped, result.expectedFailures) == (1, [], [])
    return "".join(text for _, text in result.failures + result.errors)


def sees(status: int) -> Callable[[MarkedCase], None]:
    return lambda case: case.assert_differs(STATUS, status, mesos=403, meseta=404)


class Marks(unittest.TestCase):
    def test_the_known_difference_passes(self) -> None:
        self.assertEqual(problems(sees(404), STATUS, RELEASED), "")

    def test_another_difference_fails(self) -> None:
        self.assertIn("500 != 404", problems(sees(500), STATUS))

    def test_the_behaviour_of_mesos_fails_and_asks_to_remove_the_mark(self) -> None:
        self.assertIn("a call: Meseta now does what Mesos does", problems(sees(403), STATUS))

    def test_a_timeout_or_a_typo_fails_before_and_after_the_difference(self) -> None:
        for error in (AssertionError("waited in vain"), NameError("no such name"), ConnectionRefusedError("it has crashed")):
            def fails(_case: MarkedCase) -> None:
                raise error
            self.assertIn(repr(error).split("(")[0] + f": {error}", problems(fails, STATUS))
            self.assertIn(f": {error}", problems(lambda case: (sees(404)(case), fails(case)), STATUS))

    def test_each_marked_difference_must_be_asserted(self) -> None:
        self.assertIn("has not called assert_differs() for ['a page']", problems(sees(404), STATUS, OTHER))

    def test_each_asserted_difference_must_be_marked(self) -> None:
        self.assertIn("a call: expected it in @differs", problems(sees(404), RELEASED))

    def test_equal_expectations_are_no_difference(self) -> None:
        self.assertIn("a call: expected two different values",
                      problems(lambda case: case.assert_differs(STATUS, 404, mesos=404, meseta=404), STATUS))


if __name__ == "__main__":
    unittest.main()
