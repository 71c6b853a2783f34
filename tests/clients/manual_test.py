#!/usr/bin/env python3
"""The manual as a whole: its links, its index and its size."""

import functools
import os
import re
import unittest
from collections.abc import Iterator
from pathlib import Path

DOCS = sorted(Path("docs").rglob("*.md"))
PAGES = [*Path().glob("*.md"), *Path("bench").rglob("*.md"), *Path("tests").glob("*/*.md"), *DOCS]
GUIDES = [page for page in DOCS if page.parent.name not in ("docs", "reference", "contributors")]
LINK = re.compile(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)")
OF_OTHER_PROGRAMS = {"build-arg", "component", "delete-emptydir-data", "device", "duplicates", "enable-recovery", "exclude", "exclusive",
                     "group-add", "ignore-daemonsets", "mount", "nodelist", "requeue", "show-managed-fields", "ssl-"}
SOURCE_SUFFIXES = {".cpp", ".hpp", ".proto", ".py", ".sh", ".js", ".txt", ".cmake", ".yaml", ".yml", ".lua", ".service"}


@functools.cache
def text(file: Path) -> str:
    return file.read_text(encoding="utf-8", errors="replace")


def words(*pages: Path) -> int:
    return sum(len(text(page).split()) for page in pages)


@functools.cache
def anchors(page: Path) -> set[str]:
    """Returns the anchors of the page's headings, as GitHub makes them."""
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"(?m)^#+ (.*)$", text(page))}


def sources() -> Iterator[Path]:
    yield from (Path("dev"), Path("CMakeLists.txt"))
    for folder in Path().glob("[!.]*/"):
        if not folder.name.startswith("build"):
            yield from (file for file in folder.rglob("*") if file.suffix in SOURCE_SUFFIXES and file.is_file())


def leads_somewhere(target: Path, anchor: str) -> bool:
    return target.exists() and (not anchor or anchor in anchors(target))


def flags(code: str) -> set[str]:
    return set(re.findall(r"(?<![\w-])--(?:no-)?([a-z][a-z0-9-]+)", code.replace("_", "-")))


class Links(unittest.TestCase):
    maxDiff = None

    def test_those_of_pages_lead_somewhere(self) -> None:
        self.assertEqual([f"{page}: {path}#{anchor}" for page in PAGES for path, anchor in LINK.findall(text(page))
                          if not leads_somewhere(page.parent / path if path else page, anchor)], [])

    def test_those_in_messages_and_comments_lead_somewhere(self) -> None:
        self.assertEqual([f"{file}: {path}#{anchor}" for file in sources() if "docs/" in text(file)
                          for path, anchor in re.findall(r"\b(docs/[\w/]+\.md)(?:#([\w-]+))?", text(file))
                          if not leads_somewhere(Path(path), anchor)], [])

    def test_none_shows_the_file_name_of_a_page(self) -> None:
        self.assertEqual([f"{page}: {name}" for page in DOCS for name in re.findall(r"\[`?([a-z0-9_/]+\.md)`?\]\(", text(page))], [])

    def test_files_that_pages_name_exist(self) -> None:
        folders = {*os.listdir(), *os.listdir("libs"), *os.listdir("apps")}
        self.assertEqual([f"{page}: {path}" for page in PAGES
                          for path in re.findall(r"(?<![\w./])(?:\w+/)+[\w-]+\.(?:[chp]pp|txt|py|sh|yaml|proto)\b", text(page))
                          if path.split("/")[0] in folders and not any(os.path.exists(root + path) for root in ("", "libs/", "apps/"))], [])

    def test_each_page_is_in_an_index(self) -> None:
        listed = {(index.parent / path).resolve() for index in (Path("docs/README.md"), Path("docs/reference/README.md"))
                  for path, _ in LINK.findall(text(index))}
        self.assertEqual([page for page in DOCS if page.resolve() not in listed], [])

    def test_each_folder_with_sources_is_in_the_architecture(self) -> None:
        named = set(re.findall(r"`([^`]+)`", text(Path("ARCHITECTURE.md")).replace("```", "")))
        named |= {name.partition("/")[2] for name in named if name.startswith(("libs/", "apps/"))}
        for parent in ("engine", "libs", "libs/model", "backends/linux", *Path("backends/linux").glob("*/"), "apps", "apps/planning",
                       "apps/harness", "apps/cli"):
            folders = {path.relative_to(parent).parts[0] for path in Path(parent).glob("*/**/*.[ch]pp")}
            self.assertEqual(folders - named, set(), parent)


class Contents(unittest.TestCase):
    maxDiff = None

    def test_it_can_be_read_in_an_evening(self) -> None:
        self.assertEqual([page for page in GUIDES if words(page) > 1_500], [])
        self.assertLessEqual(words(*GUIDES), 50_000)
        self.assertLessEqual(words(*DOCS), 165_000)

    def test_a_test_reads_each_guide(self) -> None:
        tests = "".join(text(file) for file in sources() if file.parts[0] == "tests")
        self.assertEqual([page for page in GUIDES if f'"{page}"' not in tests], [])

    def test_only_the_page_on_upgrades_names_releases(self) -> None:
        history = re.compile(r"(?<![\w.])0\.[123]\.0\b(?!\.\d)")
        self.assertEqual([page.stem for page in DOCS if history.search(text(page)) and page.parent.name != "contributors"], ["upgrading"])

    def test_flags_exist(self) -> None:
        """In the text, and in commands of the program. Pages also name some flags of other programs."""
        known = flags(text(Path("docs/reference/commands.md")) + text(Path("docs/reference/mesos_flags.md")))
        known |= flags(text(Path("apps/cli/linux/mesos/mesos_programs.cpp")))
        self.assertIn("work-dir", known)
        unknown = {f"{page.stem}: {flag}" for page in DOCS if page.parent.name != "contributors"
                   for parts in re.findall(r"(?m)`(?:meseta [^`]*?)?(--[^`]+)`|^ {4}.*\bmeseta ([^|\n]*)", text(page))
                   for flag in flags(" ".join(parts)) - known - OF_OTHER_PROGRAMS}
        self.assertEqual(sorted(unknown), [])


if __name__ == "__main__":
    unittest.main()
