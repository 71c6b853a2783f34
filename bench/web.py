#!/usr/bin/env python3
"""Measure how long each view of the web page takes to open in Chromium, with a served cluster full of tasks.

Each view is opened in an empty tab. With --other, another program serves the same cluster with its own page.
"""

import argparse
import contextlib
import os
import statistics
import sys
import time
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/clients"))
os.environ.setdefault("MESETA", str(ROOT / "build/meseta"))

import browser  # noqa: E402
import served  # noqa: E402
from served_tasks import with_running_tasks  # noqa: E402

FRAMEWORKS = 20
PATIENCE = 120  # Seconds.
SHARED_SECONDS = 1  # So long a master gives the same answer again.
# The address of each view, and what it has when it is complete.
VIEWS = {
    "overview": ("", ["[data-figure='Running tasks']", "[aria-label='Latest tasks'] td"]),
    "agents": ("agents", ["[aria-label='All agents'] td"]),
    "tasks": ("tasks", ["[aria-label='Present tasks'] td"]),
}
COMPLETE = """const [selectors, done] = arguments;
const look = () => selectors.every(one => document.querySelector(one)) ? done(performance.now()) : setTimeout(look, 10);
look()"""


def seconds_to_open(driver: Any, port: int, view: str) -> float:
    address, selectors = VIEWS[view]
    driver.get("about:blank")
    time.sleep(SHARED_SECONDS)
    driver.get(f"http://127.0.0.1:{port}/#/{address}")
    return float(driver.execute_async_script(COMPLETE, selectors)) / 1000


def measure(program: str, flags: argparse.Namespace) -> None:
    from selenium.common.exceptions import WebDriverException
    served.MESETA = program
    with contextlib.closing(with_running_tasks(flags.agents, FRAMEWORKS, flags.tasks)) as cluster:
        driver = browser.start_chromium()
        try:
            driver.set_script_timeout(PATIENCE)
            for view in VIEWS:
                times = [seconds_to_open(driver, cluster.port, view) for _ in range(flags.rounds)]
                print(f"{program}: {view:9} {statistics.median(times):6.2f} s ({min(times):.2f} to {max(times):.2f})", flush=True)
        except WebDriverException as error:
            if program != flags.other:
                raise
            print(f"{program}: the page does not open: {error.msg}")
        finally:
            driver.quit()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--agents", type=int, default=15_000, help="agents, each with room for 100 tasks")
    parser.add_argument("--tasks", type=int, default=1_000_000, help="running tasks")
    parser.add_argument("--rounds", type=int, default=5, help="how often each view is opened")
    parser.add_argument("--other", help="another program, such as a released one")
    flags = parser.parse_args()
    if flags.rounds < 1 or not FRAMEWORKS <= flags.tasks <= 100 * flags.agents:
        parser.error(f"expected at least one round, and from {FRAMEWORKS} tasks to 100 for each agent")
    print(f"{flags.agents} agents, {flags.tasks} tasks, medians of {flags.rounds} rounds, load {os.getloadavg()[0]:.1f}")
    for program in filter(None, (os.environ["MESETA"], flags.other)):
        measure(program, flags)


if __name__ == "__main__":
    browser.find_selenium()
    main()
