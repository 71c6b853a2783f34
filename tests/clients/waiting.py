"""Waits that end: each fails after its patience."""

import time
from collections.abc import Callable, Iterator
from typing import TypeVar

PATIENCE = 60  # Seconds.
Found = TypeVar("Found")


def attempts(what: object, patience: float = PATIENCE, pause_max: float = 0.25) -> Iterator[None]:
    """For a loop that must be left in time. The pauses grow with the wait, and with the time that an attempt takes."""
    begun = time.monotonic()
    while True:
        waited = time.monotonic() - begun
        yield
        assert waited < patience, f"waited {patience} s in vain for {what}"
        taken = time.monotonic() - begun - waited
        time.sleep(min(pause_max, 0.01 + waited / 4 + 3 * taken))


def wait_until(condition: Callable[[], Found | None], patience: float = PATIENCE) -> Found:
    """Returns the first value that is true."""
    next_attempt = attempts("a condition", patience)
    while True:
        next(next_attempt)
        if found := condition():
            return found
