#!/usr/bin/env python3
"""Count the requests that fail after one of three machines has died.

The machines are network namespaces, so it needs root. MESETA names the program. bench/README.md has the method.
"""

import argparse
import concurrent.futures
import contextlib
import os
import socket
import sys
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

from joined import Host, service  # noqa: E402
from routed_machines import Machine, become_router  # noqa: E402

PAUSE = 0.1  # Seconds between two requests.


def is_answered(host: Host) -> bool:
    with contextlib.suppress(OSError), socket.create_connection((host.ip, 8080), timeout=1) as connection:
        connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
        return bool(connection.recv(1))
    return False


def measure(stack: contextlib.ExitStack, seconds: float) -> None:
    machines = [Machine() for _ in range(3)]
    first, *others = (Host(stack.callback, f"node-{number}", network=one) for number, one in enumerate(machines))
    token = first.init()[0]
    for host in others:
        host.start("join", token)
    web = service(command="exec busybox httpd -f -p 0.0.0.0:80", instances=3, spread="hostname", publish=["8080:80"],
                  health={"tcp": True, "interval": "1s"})
    first.run("up", first.file({"namespace": "shop", "private_network": True, "services": [web]}))
    machines[-1].run("ip link set wire down")
    with concurrent.futures.ThreadPoolExecutor(32) as pool:
        begun, requests = time.monotonic(), []
        for number in range(int(seconds / PAUSE)):
            time.sleep(max(0, begun + number * PAUSE - time.monotonic()))
            requests.append(pool.submit(is_answered, first))
    failed = [number * PAUSE for number, request in enumerate(requests) if not request.result()]
    print(f"{len(failed)} of {len(requests)} requests failed, the last one {max(failed, default=0):.1f} s after the machine died")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--seconds", type=float, default=120, help="of requests")
    flags = parser.parse_args()
    if not 0 < flags.seconds <= 1000:
        parser.error("expected at most 1000 seconds")
    try:
        become_router()
    except unittest.SkipTest as reason:
        return print(f"skipped: {reason}")
    with contextlib.ExitStack() as stack:
        measure(stack, flags.seconds)


if __name__ == "__main__":
    main()
