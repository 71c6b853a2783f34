#!/usr/bin/env python3
"""Do the runs of runs.py with a program that counts what it does. It adds its counts to the profiles beside its objects."""

import argparse
import contextlib
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path

from runs import CLUSTERS, PAGES, ROOT, SECONDS_MAX, SIMULATIONS, Cluster, environment, simulate


@contextlib.contextmanager
def daemon(program: Path, kind: str, folder: Path, *flags: str) -> Iterator[str]:
    """Gives its port. It writes its counts when it ends in order."""
    command = [str(program), kind, "--ip=127.0.0.1", "--port=0", f"--work-dir={folder / kind}", *flags]
    log = folder / f"{kind}.log"
    with (log.open("wb") as errors,
          subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors, text=True, env=environment()) as process):
        try:
            assert process.stdout is not None
            port = re.search(r"127\.0\.0\.1:(\d+)", process.stdout.readline())
            if port:
                yield port[1]
        finally:
            process.terminate()
    if not port or process.returncode != 0:
        sys.exit(f"tune: the {kind} has ended with status {process.returncode}\n{log.read_text(encoding='utf-8')[-4000:]}")


def read_pages(port: str) -> None:
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    for page in PAGES:
        with without_proxy.open(f"http://127.0.0.1:{port}/{page}", timeout=SECONDS_MAX) as answer:
            answer.read()


def run_cluster(flags: argparse.Namespace, cluster: Cluster, folder: Path) -> None:
    with contextlib.ExitStack() as started:
        port = started.enter_context(daemon(flags.program, "master", folder))
        if cluster.agent:
            started.enter_context(daemon(flags.program, "agent", folder, f"--master=127.0.0.1:{port}",
                                         "--resources=cpus:40;mem:8192;disk:1024"))
        command = [word.format(port=port, load=flags.load) for word in cluster.framework.split()]
        framework = started.enter_context(subprocess.Popen(command, cwd=ROOT, env=environment(), stdout=subprocess.DEVNULL))
        started.callback(framework.kill)
        begun = time.monotonic()
        # A number of readings that does not grow on a slow computer.
        for _ in range(3):
            time.sleep(0.5)
            read_pages(port)
        if framework.wait(timeout=SECONDS_MAX - (time.monotonic() - begun)) != 0:
            sys.exit(f"tune: '{' '.join(command)}' has ended with status {framework.returncode}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="The program that was compiled with -fprofile-generate.")
    parser.add_argument("load", type=Path, help="The program of bench/daemon.")
    flags = parser.parse_args()
    flags.program, flags.load = flags.program.resolve(), flags.load.resolve()
    for simulation in SIMULATIONS:
        print(f"tune: {simulation}", flush=True)
        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            simulate(flags.program, simulation, Path(folder))
    for cluster in CLUSTERS:
        print(f"tune: a master{' and an agent' if cluster.agent else ''}, with {cluster.framework}", flush=True)
        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            run_cluster(flags, cluster, Path(folder))


if __name__ == "__main__":
    main()
