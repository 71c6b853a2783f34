"""A test case with headless Chromium. A test fails if the console has an error, or if the page asks another host."""

import importlib.util
import json
import os
import shutil
import sys
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

from cluster import MESETA, Daemon
from sizes import sized

DEBIAN_PYTHON = "/usr/bin/python3"
HEADLESS_SHELL = "/usr/lib/chromium/chromium-headless-shell"  # The script in the PATH would leave it running when the driver quits.
SCREENSHOTS = Path(MESETA).parent / "screenshots"
ALIAS = "node.example"  # The browser takes it for 127.0.0.1.
DESKTOP, PHONE = (1360, 900), (390, 844)
LEAN_SHELL = ("single-process", "no-zygote", "disable-software-rasterizer")  # Else each new site starts a process.
LEAN_BROWSER = ("headless=new", "disable-extensions", "disable-component-extensions-with-background-pages",
                "disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup")  # These two take half of the time of its start.
# Small pages do not repay an optimising compiler, and animations are drawn without a GPU. At full size, times are measured as for a user.
LEAN_PAGES = sized(("js-flags=--no-turbofan --no-maglev --single-threaded-gc", "disable-smooth-scrolling"), ())
# Makes the page's own requests visible, also the requests that a policy stops.
WATCH = """
window.fetched = [];
const fetchBefore = window.fetch;
window.fetch = (address, options) => (fetched.push(`${address} ${options && options.body || ''}`), fetchBefore(address, options));
"""
# Acts on the first element that a user could click, and returns "done" or the reason why there is none. No drawing can come between
# the search and the action, because a script runs to its end first.
ACT = """
const [query, action] = arguments;
const path = query.startsWith('/') && document.evaluate(query, document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE);
const nodes = path ? Array.from({length: path.snapshotLength}, (_, at) => path.snapshotItem(at)) : [...document.querySelectorAll(query)];
const usable = nodes.find(node => {
  node.scrollIntoView({block: 'nearest', inline: 'nearest', behavior: 'instant'});
  const isOnTop = () => [...node.getClientRects()].some(
    box => node.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)));
  if (!isOnTop()) node.scrollIntoView({block: 'center', behavior: 'instant'});
  return !node.disabled && isOnTop();
});
if (!usable) return `${query}: ${nodes.length ? 'it is hidden, covered or disabled' : 'there is no such element'}`;
usable.focus();
if (action === 'click') usable.click();
return 'done';
"""


def find_selenium() -> None:
    """Debian installs Selenium only for its own Python, which may not be the first in the PATH."""
    if not importlib.util.find_spec("selenium") and sys.executable != DEBIAN_PYTHON and os.path.exists(DEBIAN_PYTHON):
        os.execv(DEBIAN_PYTHON, [DEBIAN_PYTHON, *sys.orig_argv[1:]])


def main() -> None:
    find_selenium()
    unittest.main()


def refuse_element(_id: str) -> None:
    raise AssertionError("the page can replace an element at any time, so a test must not hold one; use click(), type_into() or script()")


def start_chromium() -> Any:
    """The headless shell is Chromium without its own user interface, and needs less processor time. Not every system has it."""
    shell = shutil.which(HEADLESS_SHELL)
    found = {"chromium": shell or shutil.which("chromium"), "chromium-driver": shutil.which("chromedriver"),
             "python3-selenium": importlib.util.find_spec("selenium")}
    if missing := [package for package, there in found.items() if not there]:
        raise (RuntimeError if "REQUIRE_LINUX" in os.environ else unittest.SkipTest)("needs " + ", ".join(missing))
    from selenium import webdriver
    from selenium.webdriver.chrome.service import Service
    options = webdriver.ChromeOptions()
    options.binary_location = found["chromium"]
    for flag in (*(LEAN_SHELL if shell else LEAN_BROWSER), "no-sandbox", "disable-gpu", "disable-dev-shm-usage",
                 "disable-background-networking", "no-proxy-server", "disable-component-update", *LEAN_PAGES,
                 f"host-resolver-rules=MAP {ALIAS} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"):
        options.add_argument(f"--{flag}")
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    driver = webdriver.Chrome(service=Service(found["chromium-driver"]), options=options)
    driver.create_web_element = refuse_element
    driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": WATCH})
    return driver


class BrowserCase(unittest.TestCase):
    driver: Any
    single_host = True

    @classmethod
    def setUpClass(cls) -> None:
        cls.driver = start_chromium()
        cls.addClassCleanup(cls.driver.quit)

    def setUp(self) -> None:
        self.expected_errors: list[str] = []  # Parts of messages.
        self.emulate(DESKTOP, "light")
        self.driver.get_log("browser")

    def tearDown(self) -> None:
        """It runs before the daemons are stopped."""
        elsewhere = self.script("""return [...performance.getEntriesByType('resource').map(entry => entry.name), ...window.fetched]
            .filter(address => !address.startsWith(location.origin + '/') && !address.includes('@' + location.host))""")
        errors = [entry["message"] for entry in self.driver.get_log("browser") if entry["level"] in ("SEVERE", "WARNING")]
        self.driver.get("about:blank")
        self.assertEqual([error for error in errors if not any(part in error for part in self.expected_errors)], [])
        if self.single_host:
            self.assertEqual(elsewhere, [])

    def emulate(self, size: tuple[int, int], scheme: str) -> None:
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                    {"width": size[0], "height": size[1], "deviceScaleFactor": 1, "mobile": size == PHONE})
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": scheme}]})

    def open(self, master: Daemon, view: str = "", login: str = "") -> None:
        self.driver.get(f"http://{login}127.0.0.1:{master.port}/#/{view}")
        self.until(lambda: self.text("#connection"), "live")
        self.until(lambda: bool(self.text("h1")), True)

    def go(self, view: str) -> None:
        self.driver.execute_async_script("""const [hash, done] = arguments;
            if (location.hash === hash) return done();
            addEventListener('hashchange', () => done(), {once: true});
            location.hash = hash""", f"#/{view}")

    def script(self, code: str, *arguments: Any) -> Any:
        """Arguments and result are JSON. execute_script() costs twice as much, as the browser parses the driver's helpers each time."""
        call = f"JSON.stringify((function () {{{code}\n}})(...{json.dumps(arguments)}))"
        answer = self.driver.execute_cdp_cmd("Runtime.evaluate", {"expression": call})
        self.assertNotIn("exceptionDetails", answer, code)
        return json.loads(answer["result"].get("value", "null"))

    def text(self, selector: str) -> str:
        return self.script("return [...document.querySelectorAll(arguments[0])].map(node => node.textContent).join('\\n')", selector)

    def figure(self, title: str) -> str:
        return self.text(f"[data-figure='{title}'] strong")

    def rows(self, table: str, *columns: str) -> list[list[str]]:
        """The cells of these columns, in the table with this accessible name."""
        return self.script("""const [name, columns] = arguments;
            const table = [...document.querySelectorAll('table')].find(one => one.ariaLabel === name);
            if (!table) return [];
            const titles = [...table.tHead.rows[0].cells].map(cell => cell.textContent);
            return [...table.tBodies[0].rows].map(row => columns.map(title => row.cells[titles.indexOf(title)].textContent))""",
                           table, columns)

    def click(self, label: str, within: str = "main") -> None:
        """Waits for a visible link or button."""
        self.click_on(f"//{within}//*[(self::a or self::button) and .='{label}']")

    def click_on(self, query: str) -> None:
        """Waits for an element that a user could click, and clicks it. `query` is a CSS selector, or an XPath that begins with a slash."""
        self.until(lambda: self.script(ACT, query, "click"), "done")

    def type_into(self, query: str, text: str) -> None:
        """Waits for a field, gives it the focus and types the text."""
        self.until(lambda: self.script(ACT, query, "focus"), "done")
        self.press(text)

    def press(self, *keys: str) -> None:
        """To whatever has the focus at that moment, as the page can replace an element at any time."""
        from selenium.webdriver import ActionChains
        for key in keys:
            ActionChains(self.driver).send_keys(key).perform()

    def until(self, read: Callable[[], Any], expected: Any, patience: float = 60) -> None:
        """`expected` can be a function, for a value that changes too."""
        deadline = time.monotonic() + patience
        while (found := read()) != (wanted := expected() if callable(expected) else expected):
            if time.monotonic() > deadline:
                self.screenshot(f"failed-{self._testMethodName}", always=True)
                self.assertEqual(found, wanted, self.text("main")[:2000])
            time.sleep(min(0.25, 0.03 + (time.monotonic() - deadline + patience) / 5))

    def shows(self, selector: str, part: str) -> None:
        self.until(lambda: part in self.text(selector), True)

    def screenshot(self, name: str, always: bool = False) -> None:
        """It is for people to look at, and costs more than most checks."""
        if not always and not os.environ.get("SCREENSHOTS"):
            return
        SCREENSHOTS.mkdir(exist_ok=True)
        self.driver.save_screenshot(str(SCREENSHOTS / f"{name}.png"))

    def note_appearance(self, selector: str) -> None:
        """Sets `window.appeared` to the time, in seconds since 1970, when the page first has such an element."""
        self.script("""window.appeared = 0;
            new MutationObserver(() => window.appeared ||= document.querySelector(arguments[0]) ? Date.now() / 1000 : 0)
              .observe(document.body, {childList: true, subtree: true})""", selector)

    def appearance(self) -> float:
        self.until(lambda: self.script("return window.appeared > 0"), True)
        return self.script("return window.appeared")
