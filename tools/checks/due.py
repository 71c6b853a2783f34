#!/usr/bin/env python3
"""Lists the checks that are due, or runs them. A check is due if files on which it depends have changed since it last passed.

`run` records each pass in .ci at once, so a second run continues where the first was interrupted. Commit these files.
The exit status is 1 if a check has failed or is still due. With --seconds, a check for which there was no time is no failure.
"""

import argparse
import contextlib
import dataclasses
import datetime
import math
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True
import checks  # noqa: E402  (found beside this file)
from checks import CLANG_TIDY, Check  # noqa: E402
from content import Tree  # noqa: E402
from record import Pass, Record  # noqa: E402

# These variables would make a check do less than its record then claims.
NARROWING = ("GTEST_FILTER", "MESETA_PARTS", "RC_PARAMS")
OVERRUN_SECONDS = 180  # A check that still runs so long after the time limit is stopped.
HANG_FACTOR = 3  # A stopped check has failed if it has taken so many times as long as expected.
POLL_SECONDS = 10
# This line begins each command. It ends the command's process group when the standard input closes, as it does if this program is killed.
WATCHDOG = "exec 3<&0 </dev/null; { read -r <&3; kill -TERM 0; } & disown; exec 3<&-"
FAILED = "failed"  # In the record, it takes the place of both digests.


@dataclasses.dataclass(frozen=True)
class Due:
    name: str
    has_own_change: bool
    last_pass: str  # The time, or empty if it has never passed.
    seconds: int  # How long it will probably take. For clang-tidy it is the time of one unit.
    reason: str


def in_turn(due: list[Due]) -> list[Due]:
    """Returns first the checks whose own files have changed. In each part, the check that has waited longest comes first."""
    return sorted(due, key=lambda it: (not it.has_own_change, it.last_pass))


def due_for(check: Check, fingerprints: tuple[str, str], last: Pass | None) -> Due | None:
    own, whole = fingerprints
    if last is None:
        return Due(check.name, True, "", check.seconds, "it has never passed")
    if last.whole == whole:
        return None
    # The last run may have been short because of the compiler cache, or long because the check has grown.
    seconds = max(check.seconds, last.seconds)
    if last.whole == FAILED:
        return Due(check.name, True, last.time, seconds, "its last run has failed")
    reason = "its own files have" if last.own != own else "files that it depends on have"
    return Due(check.name, last.own != own, last.time, seconds, f"{reason} changed since {last.time}")


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Ends a command and what it has started. The first signal lets tests remove their containers and mounts."""
    for number in (signal.SIGINT, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, number)
            process.wait(POLL_SECONDS)
    if process.stdin:
        process.stdin.close()


class Turns:
    def __init__(self, root: Path, seconds: float = math.inf, table: Callable[[Tree], list[Check]] = checks.all_checks) -> None:
        self.end = time.monotonic() + seconds
        self.tree, self.record, self.table = Tree(root), Record(root), table
        self.failed: list[str] = []
        self.is_prepared = False

    def checks(self) -> dict[str, Check]:
        self.tree.refresh()
        return {check.name: check for check in self.table(self.tree)}

    def stamps(self, name: str) -> list[tuple[int, int, int] | None]:
        files = self.checks()[name].files()
        return self.tree.stamps(files)

    def unlinted(self) -> dict[str, str]:
        linted = self.record.linted()
        return {file: digest for file, digest in checks.clang_tidy_files(self.tree).items() if digest not in linted}

    def due(self) -> list[Due]:
        passes = self.record.passes()
        found = [due_for(check, check.fingerprints(self.tree), passes.get(name)) for name, check in self.checks().items()]
        if files := self.unlinted():
            last = passes[CLANG_TIDY].time if CLANG_TIDY in passes else ""
            found.insert(0, Due(CLANG_TIDY, True, last, checks.CLANG_TIDY_UNIT_SECONDS, f"it has not passed for {len(files)} files"))
        return in_turn([it for it in found if it])

    def has_time(self, seconds: int) -> bool:
        return time.monotonic() + seconds <= self.end

    def execute(self, name: str, command: str, expected_seconds: float, poll: Callable[[], None] = lambda: None) -> int | None:
        """Returns the seconds of a command that has succeeded. It calls `poll` now and then, and at the end."""
        print(f"\n== {name}", flush=True)
        start = time.monotonic()
        environment = {key: value for key, value in os.environ.items() if key not in NARROWING}
        process = subprocess.Popen(["bash", "-c", f"{WATCHDOG}\n{command}"], cwd=self.tree.root, env=environment, stdin=subprocess.PIPE,
                                   start_new_session=True)
        try:
            while process.poll() is None and (left := self.end + OVERRUN_SECONDS - time.monotonic()) > 0:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(min(POLL_SECONDS, left))
                poll()
        finally:
            status = process.poll()
            end_group(process)
            poll()
        seconds = round(time.monotonic() - start)
        outcome = "was stopped at the time limit" if status is None else "FAILED" if status else "ended"
        print(f"== {name} {outcome} after {seconds} s", flush=True)
        if status or status is None and seconds >= HANG_FACTOR * expected_seconds:
            self.failed.append(name)
        return seconds if status == 0 else None

    def note_pass(self, name: str, seconds: int, own: str, whole: str) -> None:
        self.record.add_pass(name, Pass(datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%MZ"), seconds, own, whole))

    def prepare(self) -> bool:
        """Installs the programs that the slow groups need. Returns true if they are there."""
        if not self.is_prepared and checks.PREPARATION not in self.failed and self.has_time(checks.PREPARATION_SECONDS):
            self.is_prepared = self.execute(checks.PREPARATION, checks.PREPARATION, checks.PREPARATION_SECONDS) is not None
        return self.is_prepared

    def run_check(self, due: Due) -> None:
        if self.checks()[due.name].needs_programs and not (self.prepare() and self.has_time(due.seconds)):
            return
        check = self.checks()[due.name]
        fingerprints, stamps = check.fingerprints(self.tree), self.tree.stamps(check.files())
        seconds = self.execute(check.name, check.command, max(check.seconds, due.seconds))
        if seconds is None:
            if check.name in self.failed and (last := self.record.passes().get(check.name)):
                self.record.add_pass(check.name, dataclasses.replace(last, own=FAILED, whole=FAILED))
        elif self.stamps(check.name) == stamps:
            self.note_pass(check.name, seconds, *fingerprints)
        else:
            print(f"{check.name} stays due, as its files changed while it ran", flush=True)

    def run_clang_tidy(self) -> None:
        self.tree.refresh()
        files = self.unlinted()
        stamps = {file: self.tree.stamps([file]) for file in files}
        with tempfile.NamedTemporaryFile("r") as passed, tempfile.NamedTemporaryFile("w", errors="surrogateescape") as names:
            print(*files, sep="\n", file=names, flush=True)

            def note_files() -> None:
                self.tree.refresh()
                listed = Path(passed.name).read_text(encoding="utf-8", errors="surrogateescape").split("\n")
                clean = {files[file] for file in listed if file in files and self.tree.stamps([file]) == stamps[file]}
                self.record.add_linted(clean, set(checks.clang_tidy_files(self.tree).values()))

            seconds_left = self.end - checks.CLANG_TIDY_UNIT_SECONDS - time.monotonic()
            flags = shlex.join(["--seconds", f"{seconds_left:.0f}", "--passed", passed.name, f"@{names.name}"])
            seconds = self.execute(CLANG_TIDY, f"{checks.CLANG_TIDY_COMMAND} {flags}", math.inf, note_files)
        if seconds is not None and not self.unlinted():
            self.note_pass(CLANG_TIDY, seconds, "-", "-")

    def run(self, names: list[str]) -> None:
        """Runs the due checks for which there is time, and goes on after a failure. With names it runs only these, due or not."""
        due = {it.name: it for it in self.due()}
        for it in [due.get(name, Due(name, False, "", 0, "")) for name in names] or due.values():
            if not self.has_time(it.seconds):
                continue
            if it.name != CLANG_TIDY:
                self.run_check(it)
            elif it.name in due:
                self.run_clang_tidy()


def listing(due: list[Due]) -> str:
    if not due:
        return "No check is due."
    rows = [f"  {it.name:<16} {'' if it.name == CLANG_TIDY else f'{math.ceil(it.seconds / 60)} min':>6}  {it.reason}\n" for it in due]
    return "These checks are due:\n" + "".join(rows) + "Run them with ./dev due run, and commit .ci/."


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(prog="./dev due", description=__doc__, allow_abbrev=False)
    parser.add_argument("action", nargs="?", choices=["run"], help="run the due checks instead of listing them")
    parser.add_argument("names", nargs="*", metavar="CHECK", help="run only these checks, even if they are not due")
    parser.add_argument("--seconds", type=int, help="start no check that would probably end later. Default: no limit")
    options = parser.parse_intermixed_args(arguments)
    if options.seconds is not None and not options.action:
        parser.error("--seconds needs run")
    root = Path(__file__).resolve().parents[2]
    if not (root / ".git").exists():
        parser.error(f"{root} is not a clone of Git, which is needed to tell sources from other files")
    turns = Turns(root, math.inf if options.seconds is None else options.seconds)
    known = [CLANG_TIDY, *turns.checks()]
    if unknown := [name for name in options.names if name not in known]:
        parser.error(f"'{unknown[0]}': no such check; expected one of {', '.join(known)}")
    if options.action:
        for number in (signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, signal.default_int_handler)
        try:
            turns.run(options.names)
        except KeyboardInterrupt:
            print("\nInterrupted. ./dev due run continues with the checks that are still due.", file=sys.stderr)
            return 130
        print()
    due = turns.due()
    print(listing(due))
    if turns.failed:
        print(f"These checks FAILED: {', '.join(turns.failed)}")
    is_unfinished = options.seconds is None and any(not options.names or it.name in options.names for it in due)
    return 1 if turns.failed or is_unfinished else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
