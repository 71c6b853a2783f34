#!/usr/bin/env python3
"""Compare `meseta plan` with a real kube-scheduler on random clusters."""

import argparse
import contextlib
import re
import shutil
import signal
import sys
from collections import Counter
from functools import partial
from pathlib import Path

import recordings
from comparison import RULES, Comparison
from objects import Json
from planner import Disagreement
from random_cluster import NODES, RandomCluster, lasting_objects
from real_cluster import RealCluster


def seeds_of(text: str) -> range:
    found = re.fullmatch(r"(?:(\d{1,9})\.\.)?(\d{1,9})", text)
    if not found or not (seeds := range(int(found[1] or 1), int(found[2]) + 1)):
        raise argparse.ArgumentTypeError(f"'{text}': expected a number of clusters, or seeds such as 7..9")
    return seeds


def compare(real: RealCluster, seed: int, folder: Path, counts: Counter[str]) -> Json:
    case = RandomCluster(seed)
    both = Comparison(real, case, folder, counts)
    record: Json = {"seed": seed, "dump": both.dump, "fit": [], "drain": [], "shrink": []}
    failures = []
    for question, flags, ask in [*(("fit", f" --file {pod['metadata']['name']}.json", partial(both.fit, pod)) for pod in case.probes),
                                 *(("drain", f" --agents {','.join(nodes)}", partial(both.drain, nodes)) for nodes in case.drains),
                                 ("shrink", " --failure-domain none", partial(both.shrink))]:
        try:
            record[question].append(ask())
        except Disagreement as error:
            failures.append(f"meseta plan {question} cluster.yaml{flags}: {error}")
    if failures:
        raise Disagreement("\n  ".join(failures))
    return record


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", nargs="?", type=seeds_of, default="300", help="A number of clusters, or seeds such as 7..9. Default: 300.")
    parser.add_argument("--out", type=Path, default="build/found", help="Folder for the clusters that fail. Default: build/found.")
    parser.add_argument("--record", action="store_true", help=f"Replace {recordings.FILE.name}, if no cluster fails.")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the servers end too.
    counts: Counter[str] = Counter()
    records, failed = [], 0
    with contextlib.ExitStack() as stack:
        real = RealCluster(stack, lasting_objects(), NODES)
        print(f"Kubernetes {real.api.call('GET', '/version')['gitVersion']}, {len(options.seeds)} clusters", flush=True)
        for seed in options.seeds:
            folder = options.out / f"kubernetes-{seed}"
            try:
                record = compare(real, seed, folder, counts)
                records += [record] if options.record else []
                shutil.rmtree(folder)
            except Disagreement as error:
                print(f"seed {seed}, in {folder}:\n  {error}", flush=True)
                failed += 1
    for title, names in (("Real decisions in which a rule took part", RULES), ("Results", sorted(counts.keys() - RULES))):
        print(f"\n{title}:", *(f"{counts[name]:7}  {name}" for name in names), sep="\n")
    if failed:
        sys.exit(f"{failed} of {len(options.seeds)} clusters have failed. Repeat one with ./dev check kubernetes=SEED..SEED")
    if (len(options.seeds) >= 100 or options.record) and (idle := [rule for rule in RULES if not counts[rule]]):
        sys.exit(f"These rules have never decided: {'; '.join(idle)}")
    if options.record:
        recordings.write(records)


if __name__ == "__main__":
    main()
