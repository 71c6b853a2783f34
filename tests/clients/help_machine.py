"""A machine on which the examples of help run as they are printed, with its own ports, processes, /etc and /var/lib."""

import contextlib
import functools
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from cluster import MESETA
from waiting import attempts

PROGRAM = Path(MESETA).resolve()
UNSHARE = ("unshare", "--net", "--mount", "--uts", "--ipc", "--pid", "--kill-child", "--mount-proc")
SET_UP = """
mount -t tmpfs -o mode=755 none /run
for folder in /etc /var/lib /var/log; do
  mkdir -p /run/upper$folder /run/work$folder
  mount -t overlay -o lowerdir=$folder,upperdir=/run/upper$folder,workdir=/run/work$folder none $folder
done
mkdir -p /run/home /run/bin /var/lib/meseta /var/lib/mesos /etc/systemd/system
for folder in /var/lib/meseta /var/lib/mesos /etc/systemd/system /dev/shm; do mount -t tmpfs -o mode=755 none $folder; done
umount --lazy /sys/fs/cgroup
hostname node-1
echo 127.0.0.1 localhost node-1 node-2 node-3 > /run/hosts && cp --remove-destination /run/hosts /etc/hosts
id meseta || useradd --system meseta
ip link set lo up && ip address add 10.0.0.1/32 dev lo && ip route add default dev lo src 10.0.0.1
"""
# The commands `init`, `join` and `leave` use systemd only to start and stop the command of a unit.
MOCKS = {"sudo": 'exec "$@"',
         "systemctl": """case $1 in
  enable) setsid $(sed -n 's/^ExecStart=//p' /etc/systemd/system/$3.d/machine.conf) < /dev/null > /run/$3.log 2>&1 &
          echo $! > /run/$3.pid ;;
  disable) kill $(cat /run/$3.pid); while test -e /proc/$(cat /run/$3.pid)/exe; do sleep 0.1; done ;;
esac"""}


def examples_in(help_text: str) -> list[str]:
    """The commands, each of which must follow a comment."""
    block = "".join(re.findall(r"(?m)^Examples:\n((?:  .*\n)*)", help_text))
    found = re.findall(r"(?m)^  # .*\.\n  ([^#].*)\n", block)
    assert 2 * len(found) == block.count("\n"), block
    return found


@functools.cache
def examples() -> dict[str, list[str]]:
    """By topic. The test has read them from help, and sends them as JSON."""
    assert not sys.stdin.isatty(), "expected the examples on stdin; run help_test.py"
    return dict(json.load(sys.stdin))


def enter() -> None:
    assert os.getpid() == 1, f"start it with: {' '.join(UNSHARE)}"
    os.environ.clear()
    os.environ.update(HOME="/run/home", PATH=f"/run/bin:{PROGRAM.parent}:/usr/bin:/usr/sbin")
    shell(SET_UP)
    for name, script in MOCKS.items():
        Path("/run/bin", name).write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        Path("/run/bin", name).chmod(0o755)
    os.chdir("/run/home")


def shell(line: str, statuses: tuple[int, ...] = (0,), typed: str = "") -> str:
    """With `typed`, it runs on a terminal."""
    command = ["script", "--quiet", "--return", "/dev/null"] if typed else ["bash", "-eo", "pipefail"]
    ran = subprocess.run([*command, "-c", line], input=typed, capture_output=True, text=True, timeout=240, check=False)
    assert ran.returncode in statuses, f"$ {line}\n{ran.stdout[-2000:]}{ran.stderr[-2000:]}exit status {ran.returncode}"
    return ran.stdout.strip()


def await_output(line: str, pattern: str) -> None:
    for _ in attempts(f"{pattern} from {line}"):
        if re.search(pattern, shell(line, (0, 1, 2))):
            return


def example(topic: str, number: int) -> str:
    """Also prints it, so that the test learns which examples were run."""
    print(examples()[topic][number], flush=True)
    return examples()[topic][number]


def run(*topics: str) -> None:
    """All examples of each."""
    for topic in topics:
        for number in range(len(examples()[topic])):
            shell(example(topic, number))


def start(line: str, ready: str) -> "subprocess.Popen[bytes]":
    """Returns when the command has printed `ready`. It ends with the machine at the latest."""
    with tempfile.NamedTemporaryFile(dir="/run") as log:
        process = subprocess.Popen(["bash", "-c", f"exec {line}"], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        for _ in attempts(f"{ready} from {line}"):
            has_ended, printed = process.poll() is not None, Path(log.name).read_text(encoding="utf-8")
            assert not has_ended, f"$ {line}\n{printed}"
            if ready in printed:
                break
    return process


@contextlib.contextmanager
def running(line: str, ready: str) -> Iterator[None]:
    process = start(line, ready)
    yield
    assert process.poll() is None, f"{line} has ended"
    process.send_signal(signal.SIGTERM)
    process.wait(60)
