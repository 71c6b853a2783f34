"""A part of a report as a PNG file, from the element with the id `first` to the chart `last`."""

import base64
import os
from pathlib import Path

from browser import BrowserCase


def picture(case: BrowserCase, report: Path, first: str, last: str, file: Path) -> None:
    """Only MESETA_REWRITE=1 takes it anew. Otherwise the report must have these parts, and the file must be a picture."""
    case.emulate((1100, 1400), "light")
    case.driver.get(report.as_uri())
    case.until(lambda: bool(case.text("h1")), True)
    case.script("document.getElementById(arguments[0]).scrollIntoView({block: 'nearest'})", last)
    case.until(lambda: case.script("return Boolean(document.querySelector(arguments[0]))", f"#{last} [data-drawn]"), True)
    case.driver.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")
    clip = case.script("""const [top, bottom] = [...arguments].map(id => document.getElementById(id).getBoundingClientRect());
        const [left, right] = [Math.min(top.left, bottom.left), Math.max(top.right, bottom.right)];
        return {x: left - 8, y: scrollY + top.top - 8, width: right - left + 16, height: bottom.bottom - top.top + 16, scale: 1}""",
                       first, last)
    if os.environ.get("MESETA_REWRITE"):
        file.write_bytes(base64.b64decode(case.driver.execute_cdp_cmd("Page.captureScreenshot", {"clip": clip})["data"]))
    case.assertTrue(file.read_bytes().startswith(b"\x89PNG"))
