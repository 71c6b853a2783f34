"""record: the files in .ci that say for which state of the tree each check has last passed.

Each change reads a file and replaces it at once under a lock. So an interruption loses no earlier pass, and two runs can share a tree.
"""

import contextlib
import dataclasses
import fcntl
import os
from collections.abc import Iterator
from pathlib import Path

PASSED_HEAD = "# Written by ./dev due run: each check, when it passed, its seconds, and digests of its own files and of all its files.\n"
LINTED_HEAD = "# Written by ./dev due run: a digest of each file in which clang-tidy has found nothing.\n"


@dataclasses.dataclass(frozen=True)
class Pass:
    time: str  # In UTC, in a form that sorts by time.
    seconds: int
    own: str
    whole: str


class Record:
    def __init__(self, root: Path) -> None:
        self._folder = root / ".ci"

    def passes(self) -> dict[str, Pass]:
        """Returns the last pass of each check. Lines in another form, such as the marks of a merge conflict, are ignored."""
        rows = (line.split() for line in self._lines("passed"))
        return {row[0]: Pass(row[1], int(row[2]), row[3], row[4]) for row in rows if len(row) == 5 and row[2].isdecimal()}

    def linted(self) -> set[str]:
        return set(self._lines("linted"))

    def add_pass(self, name: str, new: Pass) -> None:
        with self._lock():
            rows = sorted({**self.passes(), name: new}.items())
            self._write("passed", PASSED_HEAD, [f"{name:<16} {it.time} {it.seconds:>5} {it.own} {it.whole}" for name, it in rows])

    def add_linted(self, new: set[str], present: set[str]) -> None:
        """Also drops the digests that no file has now."""
        with self._lock():
            self._write("linted", LINTED_HEAD, sorted((self.linted() | new) & present))

    def _lines(self, name: str) -> list[str]:
        path = self._folder / name
        return [line for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith("#")] if path.exists() else []

    def _write(self, name: str, head: str, lines: list[str]) -> None:
        new = self._folder / f"{name}.new"
        new.write_text(head + "".join(f"{line}\n" for line in lines), encoding="utf-8")
        new.replace(self._folder / name)

    @contextlib.contextmanager
    def _lock(self) -> Iterator[None]:
        folder = os.open(self._folder, os.O_RDONLY)
        try:
            fcntl.flock(folder, fcntl.LOCK_EX)
            yield
        finally:
            os.close(folder)
