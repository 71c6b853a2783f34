"""Runs the commands of a page of the manual in one shell, and compares their exit statuses and their output with the page.

    $ meseta ps                                  `$` begins a command, and `>` continues it.
    ...                                          A line of only `...` stands for any number of whole lines.
    web ... ready                                Within a line, `...` stands for any part of that line.
    $ meseta no-such-command  # exits with 2     Without such a comment, a command must exit with 0.

Each part of a command counts, also in a pipeline, a list, a loop, a function or `$(...)`. The exceptions are a condition, as in `a || b`,
and a writer that gets SIGPIPE because its reader has read enough. A job in the background counts where the page runs `wait` with its id.

A reader is slower than a shell, so a command that only reads is repeated until it does what the page shows.
"""

import contextlib
import os
import re
import select
import shutil
import signal
import subprocess
import time
import unittest
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NamedTuple

from cluster import MESETA, Cluster
from waiting import wait_until

NOBODY = 65534
READS = re.compile(r"meseta (ps|logs|history|listings|state|masters|agents|frameworks|tasks|roles|containers|reservations"
                   r"|why|usage|doctor)\b|meseta (volumes|quota|maintenance|data)( [-|]|$)|(curl|cat|grep|jq|ls|tail|head|dig) ")
WRITES = re.compile(r"<<|(?<!2)>|&$|&&|^curl\b[^|]* (-[a-zA-Z]*[dXT]|--data\S*|--json)\b")
REPEAT_SECONDS = 45
STATUS_COMMENT = re.compile(r" # exits with (\d+)$", re.MULTILINE)
BROKEN_PIPE = 128 + signal.SIGPIPE

# The shell runs each command that it reads. It then prints a line for each part that has failed, with the statuses of that pipeline.
# Subshells note their failures too, so the notes go through a file. They are numbered, as a job can outlive its command.
SHELL = r"""
page_notes=$(mktemp) page_number=0
set -o errtrace -o pipefail
trap 'echo "$page_number ${PIPESTATUS[*]}" >> "$page_notes"' ERR
while IFS= read -r -d '' page_command; do
  eval "$page_command" < /dev/null
  printf '\n-- statuses --\n%s\n%s\n-- next --\n' $? "$(sed -n "s/^$page_number //p" "$page_notes")"
  page_number=$((page_number + 1))
done
rm "$page_notes"
"""
END_OF_COMMAND = re.compile(rb"\n-- statuses --\n([\d\s]*)-- next --\n")


class Step(NamedTuple):
    """A command of a page, and the output that the page shows for it."""

    command: str
    output: str


def steps(text: str) -> list[Step]:
    """Returns the steps of a page. Blocks without a command at the start are omitted."""
    found: list[list[str]] = []
    for block in re.findall(r"^    \$ .*\n(?:    .*\n)*", text, re.MULTILINE):
        for line in re.findall(r"^    (.*)$", block, re.MULTILINE):
            if line.startswith("$ "):
                found.append([line[2:], ""])
            elif line.startswith("> "):
                found[-1][0] += "\n" + line[2:]
            else:
                found[-1][1] += line + "\n"
    return [Step(*step) for step in found]


def shown_status(command: str) -> int:
    """Returns the exit status that the page claims for a command."""
    comment = STATUS_COMMENT.search(command)
    return int(comment[1]) if comment else 0


def matches(shown: str, printed: str) -> bool:
    """Returns true if `printed` is the output that a page shows. White space before and after the whole text is ignored."""
    pattern = "".join(r"(?:.*\n)*" if line.strip() == "..." else ".*".join(map(re.escape, line.split("..."))) + r"\n"
                      for line in shown.strip().split("\n"))
    return re.fullmatch(pattern, printed.replace("\r", "").strip() + "\n") is not None


class Ran(NamedTuple):
    """What a command has done. `statuses` holds those of its parts that have failed, or only 0."""

    output: str
    errors: str
    statuses: list[int]


def statuses_in(notes: str) -> list[int]:
    """Returns the statuses for `Ran` from the lines that the shell prints after a command."""
    pipelines = [[int(status) for status in line.split()] for line in notes.splitlines()]
    failures = {status for pipeline in pipelines for status in pipeline} - {0}
    if any(BROKEN_PIPE in pipeline[:-1] for pipeline in pipelines):
        failures.remove(BROKEN_PIPE)
    return sorted(failures) or [0]


class Shell:
    """A bash that runs one command at a time. If it is not done after `patience` seconds, it is killed with all that it has started."""

    def __init__(self, folder: str | Path, patience: float, prefix: Sequence[str]) -> None:
        path = f"{os.path.dirname(os.path.abspath(MESETA))}:{os.environ['PATH']}"
        self.deadline = time.monotonic() + patience
        self.process = subprocess.Popen([*prefix, "bash", "-c", SHELL], cwd=folder, env={**os.environ, "PATH": path}, bufsize=0,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True)
        self.unread = {self.process.stdout: b"", self.process.stderr: b""}
        self.open_pipes = list(self.unread)

    def seconds_left(self) -> float:
        return max(0, self.deadline - time.monotonic())

    def run(self, command: str) -> Ran:
        """Raises ChildProcessError if the command ends the shell, or does not end in time."""
        assert self.process.stdin
        with contextlib.suppress(BrokenPipeError):  # The loop below reports that the shell has ended.
            self.process.stdin.write(command.encode() + b"\0")
        out, errors = self.unread
        while not (end := END_OF_COMMAND.search(self.unread[out])):
            if self.process.poll() is not None or not self.seconds_left():
                what = "does not end in time" if self.process.returncode is None else "ends the shell"
                raise ChildProcessError(f"{what}:\n{(self.unread[errors] + self.unread[out])[-2000:].decode(errors='replace')}")
            for pipe in select.select(self.open_pipes, [], [], 0.1)[0]:
                if data := pipe.read(1 << 16):
                    self.unread[pipe] += data
                else:
                    self.open_pipes.remove(pipe)
        ran = Ran(self.unread[out][:end.start()].decode(errors="replace"), self.unread[errors].decode(errors="replace"),
                  statuses_in(end[1].decode()))
        self.unread = {out: self.unread[out][end.end():], errors: b""}
        return ran

    def close(self, kill: bool) -> None:
        """Waits until the jobs of the shell have closed its output. With `kill`, it waits only briefly, and then kills all jobs."""
        try:
            self.process.communicate(timeout=min(self.seconds_left(), 5) if kill else self.seconds_left())
        except subprocess.TimeoutExpired:
            kill = True
        if kill:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.process.pid, signal.SIGKILL)
            self.process.__exit__(None, None, None)


def difference(step: Step, ran: Ran) -> str:
    """Says how a run differs from its step. The text is empty if it does not differ."""
    found = []
    if ran.statuses != [shown_status(step.command)]:
        found.append(f"exits with {' and '.join(map(str, ran.statuses))}, but the page says {shown_status(step.command)}")
    if not matches(step.output, ran.output):
        found.append("prints something else than the page")
    if not found:
        return ""
    return f"{'; '.join(found)}\n-- page:\n{step.output}-- stdout:\n{ran.output[-3000:]}-- stderr:\n{ran.errors[-1000:]}"


def check_step(shell: Shell, step: Step) -> str:
    """Runs a step, repeatedly if it only reads, and returns the difference() of its last run."""
    only_reads = READS.match(step.command) and not WRITES.search(step.command)
    give_up = min(time.monotonic() + (REPEAT_SECONDS if only_reads else 0), shell.deadline - 1)
    while (found := difference(step, shell.run(step.command))) and time.monotonic() < give_up:
        time.sleep(0.2)
    return found


def check_steps(test: unittest.TestCase, told: Sequence[Step], folder: str | Path, patience: float = 60,
                prefix: Sequence[str] = ()) -> None:
    """Runs the steps in one shell. It goes on after a difference, because the last steps of a page stop what the page has started."""
    shell = Shell(folder, patience, prefix)
    differences = []
    passed = False
    try:
        for step in told:
            if found := check_step(shell, step):
                differences.append(f"$ {step.command}\n{found}")
        passed = not differences
    except ChildProcessError as error:
        differences.append(f"$ {step.command}\n{error}")
    finally:
        shell.close(kill=not passed)
    if differences:
        # The first difference is often the cause of the others, and some logs keep only their end.
        test.fail("these commands differ from their page, the earliest one last:\n\n" + "\n\n".join(reversed(differences)))


def without_root(folder: str) -> list[str]:
    """A `prefix` for check_page(). If root runs the test, the folder is given to another user."""
    if os.geteuid() != 0:
        return []
    for program in (MESETA, MESETA + "-init"):  # The build can be in a folder that only root enters.
        shutil.copy(program, folder)
    os.chown(folder, NOBODY, NOBODY)
    return ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "env", "-i", f"HOME={folder}",
            f"PATH={folder}:/usr/bin:/bin"]


def check_page(test: unittest.TestCase, page: str | Path, folder: str | Path, commands: int, adapted: Callable[[str], str],
               patience: float = 60, prefix: Sequence[str] = ()) -> None:
    """Runs at least so many commands of the page in a folder, after its text was adapted to the test. `prefix` runs the shell."""
    told = steps(adapted(Path(page).read_text(encoding="utf-8")))
    test.assertGreaterEqual(len(told), commands)
    check_steps(test, told, folder, patience, prefix)


def check_with_cluster(test: unittest.TestCase, page: str, *flags: str, commands: int, after: str = "") -> None:
    """For a page that begins with "Start `meseta local`". `after`: a page whose commands run first."""
    first = Path(after).read_text(encoding="utf-8") if after else ""
    cluster = Cluster(*flags)
    test.addCleanup(cluster.close)
    wait_until(lambda: cluster.page("/metrics/snapshot")["master/slaves_active"])
    check_page(test, page, cluster.folder.name, commands, lambda text: (first + text).replace(":5050", f":{cluster.port}"),
               patience=180, prefix=["env", f"MESETA_MASTER=127.0.0.1:{cluster.port}"])
