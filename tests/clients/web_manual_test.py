#!/usr/bin/env python3
"""The site of the manual builds without a warning, and a browser can search it without another host."""

import functools
import http.server
import re
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from browser import DEBIAN_PYTHON, BrowserCase, main
from waiting import wait_until


class Site(BrowserCase):
    folder: Path

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        themes = subprocess.run([DEBIAN_PYTHON, "-m", "mkdocs", "build", "--help"], capture_output=True, text=True, check=False)
        if "material" not in themes.stdout:
            raise unittest.SkipTest("needs mkdocs and mkdocs-material")
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        subprocess.run([DEBIAN_PYTHON, "-m", "mkdocs", "build", "--config-file=tools/docs/mkdocs.yml", f"--site-dir={cls.folder}"],
                       check=True)

    def setUp(self) -> None:
        super().setUp()
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(self.folder))
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.address = f"http://127.0.0.1:{server.server_port}/"
        self.driver.get(self.address)

    def links(self, selector: str) -> set[str]:
        found = self.script(f"return [...document.querySelectorAll('{selector}')].map(link => link.pathname.slice(1))")
        return set(found)

    def test_the_search_finds_a_guide(self) -> None:
        # The page builds its index after it has loaded, and can lose a query that is typed meanwhile.
        wait_until(lambda: "Type to start" in self.script("return document.querySelector('.md-search-result__meta').textContent"))
        self.type_into("[name=query]", "sacctmgr")
        wait_until(lambda: "planning/slurm.html" in self.links(".md-search-result a"))

    def test_each_page_is_in_the_menu_and_has_no_markdown_left(self) -> None:
        pages = {str(page.relative_to(self.folder)): page.read_text(encoding="utf-8") for page in self.folder.rglob("*.html")}
        self.assertEqual(set(pages) - self.links(".md-nav--primary a"), {"404.html"})
        prose = {name: re.sub(r"(?s)<(code|script)\b.*?</\1>", "code", html) for name, html in pages.items()}
        self.assertEqual([f"{name}: {line[:100]}" for name, html in prose.items()
                          for line in re.findall(r"(?m)^(?:<p>)? *(?:\| |- |\$ |```).*|\]\(.*", html)], [])


if __name__ == "__main__":
    main()
