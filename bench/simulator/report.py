#!/usr/bin/python3
"""Measures how fast a report with many points opens and zooms in headless Chromium.

    bench/simulator/report.py build/meseta [--points 100000]

It needs the packages chromium, chromium-driver and python3-selenium.
"""

import argparse
import importlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
OPENINGS = 5
FRAMES = 60

# Milliseconds from the request until the frame after the charts in view were drawn.
OPENED = """const done = arguments[0];
    const inView = pane => pane.getBoundingClientRect().top < innerHeight;
    const look = () => {
      const panes = [...document.querySelectorAll('.pane')].filter(inView);
      const drawn = panes.length > 0 && panes.every(pane => 'drawn' in pane.dataset);
      requestAnimationFrame(drawn ? () => done(performance.now()) : look);
    };
    look();"""

# Turns the wheel once in each frame, in and then out again. Returns the milliseconds of each frame.
ZOOM = """const [id, frames, done] = arguments;
    const area = document.querySelector(`#${id} .area`);
    area.scrollIntoView({block: 'center'});
    const times = [];
    const turn = () => {
      times.push(performance.now());
      if (times.length > frames) return done(times.slice(1).map((time, index) => time - times[index]));
      const deltaY = times.length <= frames / 2 ? -25 : 25;
      area.dispatchEvent(new WheelEvent('wheel', {deltaY, ctrlKey: true, clientX: innerWidth / 2, cancelable: true}));
      requestAnimationFrame(turn);
    };
    setTimeout(() => requestAnimationFrame(turn), 500);"""


def busy_ms(driver: Any) -> float:
    """The processor time of the page's main thread. The load of the computer changes it little."""
    metrics = driver.execute_cdp_cmd("Performance.getMetrics", {})["metrics"]
    return 1000 * float(next(metric["value"] for metric in metrics if metric["name"] == "ThreadTime"))


def measure(driver: Any, page: Path) -> None:
    driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 1360, "height": 900, "deviceScaleFactor": 1, "mobile": False})
    driver.set_script_timeout(600)
    opened = []
    for _ in range(OPENINGS):
        driver.get("about:blank")
        driver.get(page.as_uri())
        opened.append(driver.execute_async_script(OPENED))
    print(f"opens in {statistics.median(opened):.0f} ms (median of {OPENINGS}), the first time in {opened[0]:.0f} ms")
    driver.execute_cdp_cmd("Performance.enable", {})
    for chart in ("utilization", "latency", "shares-by-framework", "heat-map", "gantt"):
        before = busy_ms(driver)
        frames = sorted(driver.execute_async_script(ZOOM, chart, FRAMES))
        print(f"zoom at {chart:20} a frame takes {statistics.median(frames):5.1f} ms (median), at most {frames[-1]:5.1f} ms; "
              f"{(busy_ms(driver) - before) / FRAMES:5.1f} ms of processor time")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("meseta", help="the program")
    parser.add_argument("--points", type=int, default=100_000, help="points of each line (default: %(default)s)")
    arguments = parser.parse_args()
    os.environ["MESETA"] = arguments.meseta
    sys.path.insert(0, str(HERE.parents[1] / "tests" / "clients"))
    with tempfile.TemporaryDirectory() as folder:
        ran = subprocess.run([arguments.meseta, "run", str(HERE / "report.yaml"), "--out", folder, "--json",
                              "--report-points", str(arguments.points)], check=True, stdout=subprocess.PIPE)
        summary = json.loads(ran.stdout)
        page = Path(folder) / "report.html"
        print(f"{summary['tasks']['submitted']:,} tasks, {arguments.points:,} points, {page.stat().st_size / 1e6:.1f} MB, "
              f"digest {summary['digest']}, load {os.getloadavg()[0]:.1f}")
        driver = importlib.import_module("browser").start_chromium()
        try:
            measure(driver, page)
        finally:
            driver.quit()


if __name__ == "__main__":
    main()
