#!/usr/bin/env python3
"""Measure how the cost of `meseta convert` grows with the size of a file.

bench/README.md has the method.
"""

import argparse
import hashlib
import json
import os
import resource
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

MESETA = Path(os.environ.get("MESETA", Path(__file__).resolve().parents[1] / "build/meseta")).resolve()


def compose(count: int, keys: Callable[[int], dict[str, object]]) -> object:
    return {"services": {f"s{i}": {"image": "x", **keys(i)} for i in range(count)}}


def variables(count: int) -> dict[str, object]:
    return {"environment": {f"V{i}": "value" for i in range(count)}}


def mounts(count: int) -> dict[str, object]:
    return {"volumes": [f"/srv/{i}:/m/{i}" for i in range(count)]}


def groups(count: int) -> object:
    """Each group has 50 apps, and waits for the group before it."""
    return {"id": "/p", "groups": [{"id": f"g{i}", "dependencies": [f"/p/g{i - 1}"] if i else [],
                                    "apps": [{"id": f"a{j}", "cmd": "x"} for j in range(50)]} for i in range(count)]}


# The largest size, the flags and the file for a size. The largest results have nearly the 1 MB that is allowed.
SHAPES: dict[str, tuple[int, list[str], Callable[[int], object]]] = {
    "services with 20 variables": (1000, [], lambda n: compose(n, lambda _: variables(20))),
    "the same, --no-private-network": (1000, ["--no-private-network"], lambda n: compose(n, lambda _: variables(20))),
    "variables of 40 services": (1000, [], lambda n: compose(40, lambda _: variables(n))),
    "mounts of 200 services": (100, [], lambda n: compose(200, lambda _: mounts(n))),
    "the same, one of them refused": (100, [], lambda n: compose(200, lambda _: {**mounts(n), "tmpfs": ["/m/0"]})),
    "anonymous volumes of a service": (4000, [], lambda n: compose(1, lambda _: {"volumes": [f"/m/{i}" for i in range(n)]})),
    "services in a chain": (1000, [], lambda n: compose(n, lambda i: {"depends_on": [f"s{i + 1}"][:n - i - 1]})),
    "dependencies of 300 services": (100, [], lambda n: compose(300, lambda i: {"depends_on": [f"s{j}" for j in range(max(0, i - n), i)]})),
    "groups of Marathon in a chain": (16, [], groups)}


def processor_seconds(folder: str, *arguments: str, status: int) -> float:
    def used() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    before = used()
    ran = subprocess.run([MESETA, "convert", *arguments], cwd=folder, env={}, capture_output=True, text=True, check=False)
    assert ran.returncode == status, ran.stderr[-1000:]
    return used() - before


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tiny", action="store_true", help="use a twentieth of each size")
    flags = parser.parse_args()
    print(f"{'processor time in s':34}{'size':>6}{'quarter':>9}{'whole':>9}{'growth':>8}{'reading':>9}{'growth':>8}  digest")
    for what, (largest, more, make) in SHAPES.items():
        size = max(largest // 20, 4) if flags.tiny else largest
        converting, reading = [], []
        with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
            for count in (size // 4, size):
                Path(folder, "in.json").write_text(json.dumps(make(count), indent=0), encoding="utf-8")
                converting.append(processor_seconds(folder, "in.json", "--namespace", "bench", "--out", "out.yaml", "--force", *more,
                                                    status=0))
                reading.append(processor_seconds(folder, "out.yaml", status=2))  # It reads the file to say what it is.
            digest = hashlib.sha256(Path(folder, "out.yaml").read_bytes().split(b"\nservices:")[1]).hexdigest()[:8]
        print(f"{what:34}{size:6}{converting[0]:9.2f}{converting[1]:9.2f}{converting[1] / converting[0]:8.1f}"
              f"{reading[1]:9.2f}{reading[1] / reading[0]:8.1f}  {digest}", flush=True)


if __name__ == "__main__":
    main()
