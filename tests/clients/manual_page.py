"""Runs the commands of a page of the manual in one shell, and compares their output with the page.

`    $ command`, `    >   its next line`, `    output`; `...` stands for anything. A reader is slower than a shell, so a command that
only reads is repeated until it prints what the page shows.
"""

import os
import re
import shutil
import signal
import subprocess
import unittest
from pathlib import Path

from cluster import MESETA, Cluster
from waiting import wait_until

NOBODY = 65534
MARK = "-- next --"
READS = re.compile(r"meseta (ps|logs|history|listings|state|masters|agents|frameworks|tasks|roles|containers|reservations"
                   r"|why|usage|doctor)\b|meseta (volumes|quota|maintenance|data)( [-|]|$)|(curl|cat|grep|jq|ls|tail|head|dig) ")
WRITES = re.compile(r"<<|(?<!2)>|&$|&&|^curl\b[^|]* (-[a-zA-Z]*[dXT]|--data\S*|--json)\b")
REPEAT_SECONDS = 45


def steps(text):
    """Pairs of a command and its output. Blocks without a command at the start are omitted."""
    found = []
    for block in re.findall(r"^    \$ .*\n(?:    .*\n)*", text, re.MULTILINE):
        for line in re.findall(r"^    (.*)$", block, re.MULTILINE):
            if line.startswith("$ "):
                found.append([line[2:], ""])
            elif line.startswith("> "):
                found[-1][0] += "\n" + line[2:]
            else:
                found[-1][1] += line + "\n"
    return found


def pattern(expected):
    return re.escape(expected).replace(re.escape("..."), ".*")


def repeated(command: str, expected: str) -> str:
    """The command for bash, in a loop if it only reads."""
    if not READS.match(command) or WRITES.search(command):
        return command
    pieces = ".*".join("'" + piece.replace("'", "'\\''") + "'" for piece in expected.strip().split("..."))
    return (f"give_up=$((SECONDS + {REPEAT_SECONDS}))\n"
            f"until shown=$({command}\n)\n"
            f"[[ ${{shown//$'\\r'/}} =~ ^[[:space:]]*{pieces}[[:space:]]*$ ]] || ((SECONDS > give_up)); do sleep 0.2; done\n"
            'echo "$shown"')


def without_root(folder: str) -> list[str]:
    """A `prefix` for check_page(). If root runs the test, the folder is given to another user."""
    if os.geteuid() != 0:
        return []
    for program in (MESETA, MESETA + "-init"):  # The build can be in a folder that only root enters.
        shutil.copy(program, folder)
    os.chown(folder, NOBODY, NOBODY)
    return ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", "env", "-i", f"HOME={folder}",
            f"PATH={folder}:/usr/bin:/bin"]


def check_page(test, page, folder, commands, adapted, patience=60, prefix=()):
    """Runs at least so many commands of the page in a folder, after its text was adapted to the test. `prefix` runs the shell."""
    with open(page, encoding="utf-8") as file:
        told = steps(adapted(file.read()))
    test.assertGreaterEqual(len(told), commands)
    script = "".join(f"{repeated(*step)}\necho; echo '{MARK}'\n" for step in told)
    path = f"{os.path.dirname(os.path.abspath(MESETA))}:{os.environ['PATH']}"
    with subprocess.Popen([*prefix, "bash", "-c", script], cwd=folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          env={**os.environ, "PATH": path}, start_new_session=True) as shell:
        try:
            out, errors = shell.communicate(timeout=patience)
        except subprocess.TimeoutExpired:
            os.killpg(shell.pid, signal.SIGKILL)  # With the daemons that the page has started.
            out, errors = shell.communicate()
    printed = out.replace("\r", "").split(f"\n{MARK}\n")
    for (command, expected), output in zip(told, printed):
        test.assertRegex(output.strip(), re.compile(f"^{pattern(expected.strip())}$", re.DOTALL),
                         f"{errors}\n$ {command}\n{output[-1000:]}")  # Last, as some logs keep only their end.
    test.assertEqual((told[len(printed) - 1:][:1], shell.returncode), ([], 0), f"does not end\n{errors}")


def check_with_cluster(test: unittest.TestCase, page: str, *flags: str, commands: int, after: str = "") -> None:
    """For a page that begins with "Start `meseta local`". `after`: a page whose commands run first."""
    first = Path(after).read_text(encoding="utf-8") if after else ""
    cluster = Cluster(*flags)
    test.addCleanup(cluster.close)
    wait_until(lambda: cluster.page("/metrics/snapshot")["master/slaves_active"])
    check_page(test, page, cluster.folder.name, commands, lambda text: (first + text).replace(":5050", f":{cluster.port}"),
               patience=180, prefix=["env", f"MESETA_MASTER=127.0.0.1:{cluster.port}"])
