#!/usr/bin/env python3
"""Compare the forecasts of `meseta plan` with real controllers and a real scheduler on random clusters, and carry out its plans."""

import argparse
import contextlib
import shutil
import signal
import sys
from collections import Counter
from pathlib import Path

import recordings
from check import seeds_of
from forecast import Score
from live_cluster import LiveCluster
from objects import Json
from owned_cluster import OwnedCluster
from planner import Disagreement
from trial import Trial

PLANS_EVERY = 10
# In a cluster of this size, the scheduler looks only at some of the nodes.
LARGE_EVERY, LARGE_TIMES = 30, 25


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seeds", nargs="?", type=seeds_of, default="300", help="A number of clusters, or seeds such as 7..9. Default: 300.")
    parser.add_argument("--out", type=Path, default="build/found", help="Folder for the clusters that fail. Default: build/found.")
    parser.add_argument("--record", action="store_true", help=f"Replace {recordings.OBSERVATIONS.name}, if no cluster fails.")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the servers end too.
    score, failed = Score(), 0
    counts: Counter[str] = Counter()
    records: list[Json] = []
    with contextlib.ExitStack() as stack:
        live = LiveCluster(stack)
        for seed in options.seeds:
            folder, misses = options.out / f"forecast-{seed}", len(score.misses)
            try:
                trial = Trial(live, OwnedCluster(seed, roomy=False), folder)
                for seen in [trial.choice(), *trial.observations()]:
                    records += [seen] if options.record else []
                    score.judge(seen, folder / seen["question"])
                if seed % PLANS_EVERY == 0:
                    trial = Trial(live, OwnedCluster(10**9 + seed, roomy=True), folder)
                    trial.carry_out_shrink(counts)
                    for seen in trial.add_missing_nodes(counts):
                        score.judge(seen, folder / f"loss-{seen['zone']}")
                if seed % LARGE_EVERY == 0:
                    for seen in Trial(live, OwnedCluster(2 * 10**9 + seed, roomy=False, times=LARGE_TIMES), folder).observations():
                        score.judge(seen, folder / f"large-{seen['question']}")
                if len(score.misses) == misses:
                    shutil.rmtree(folder)
            except Disagreement as error:
                print(f"seed {seed}, in {folder}: {error}", flush=True)
                failed += 1
    print("\nForecasts:", *score.lines(), *(f"{count:7}  {name}" for name, count in counts.items()), sep="\n")
    if failed or not score.is_good():
        sys.exit(f"{failed} of {len(options.seeds)} clusters have failed" if failed else "the ranges are wrong too often, or too wide")
    if options.record:
        recordings.write(records, recordings.OBSERVATIONS)


if __name__ == "__main__":
    main()
