#!/usr/bin/env python3
"""The documentation agrees with the program.

Links lead somewhere, and flags exist. The pages on metrics and on the log list what the program
writes: all of it, and nothing else. The commands of other pages are run, as docs_test.py does.
"""

import glob
import http.client
import os
import re
import sys
import tempfile
import unittest
from collections.abc import Iterator

sys.path.insert(0, os.path.dirname(__file__))

import docs_test
from busy_cluster import BusyCluster
from cluster import MESETA, RESOURCES, Daemon, leads, meseta, run_task, started, wait_until
from tools import expanded

METRICS = "docs/operators/metrics.md"
EVENTS = "docs/operators/log_events.md"

LINE = re.compile(r"^\d{4}-\d\d-\d\dT[\d:.]+Z (?P<level>\w+) (?P<event>\w+)(?P<fields>.*)$")
FIELD = re.compile(r' (\w+)=(?:"(?:[^"\\]|\\.)*"|\S*)')

Told = tuple[str, str, tuple[str, ...]]  # Level, event, fields.


def rows(page: str, section: str) -> Iterator[list[str]]:
    """The cells of the tables below this heading, without those of the tables' own headings."""
    with open(page, encoding="utf-8") as file:
        text = file.read().split(f"\n## {section}\n")[1].split("\n## ")[0]
    for line in re.findall(r"^\| `.*$", text, re.MULTILINE):
        yield [cell.strip() for cell in line.strip("|").split(" | ")]


def names(cell: str) -> list[str]:
    return re.findall(r"`([^`]+)`", cell)


def metrics(*sections: str) -> list[str]:
    return [name for section in sections for row in rows(METRICS, section) for name in expanded(" ".join(names(row[0])))]


def pattern(metric: str) -> str:
    """Of the keys that it stands for: RESOURCE is any resource."""
    return re.sub(r"[A-Z]{2,}", "[^/]+", metric)


def events(*sections: str) -> set[Told]:
    return {(level, names(event)[0], tuple(names(fields)))
            for section in sections for event, level, fields, *_ in rows(EVENTS, section)}


def flags(text: str) -> set[str]:
    return set(re.findall(r"(?<!\S)--(?:no-)?([a-z][a-z0-9-]+)", text))


def anchors(page: str) -> set[str]:
    """Of its headings, as GitHub makes them."""
    with open(page, encoding="utf-8") as file:
        headings = re.findall(r"^#+ (.*)$", file.read(), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def pages() -> list[str]:
    return glob.glob("*.md") + glob.glob("docs/**/*.md", recursive=True)


class Pages(unittest.TestCase):
    def test_links_lead_somewhere(self) -> None:
        for page in pages():
            with open(page, encoding="utf-8") as file:
                links = re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)", file.read())
            for path, anchor in links:
                target = os.path.join(os.path.dirname(page), path) if path else page
                with self.subTest(page=page, link=f"{path}#{anchor}"):
                    self.assertTrue(os.path.exists(target))
                    self.assertTrue(not anchor or anchor in anchors(target))

    def test_files_that_they_name_exist(self) -> None:
        for page in pages():
            with open(page, encoding="utf-8") as file:
                paths = re.findall(r"(?<![\w./])(?:\w+/)+[\w-]+\.(?:[chp]pp|txt|py|sh|yaml|proto)\b",
                                   file.read())
            folders = set(os.listdir())
            missing = [path for path in paths
                       if path.split("/")[0] in folders and not os.path.exists(path)]
            self.assertEqual(missing, [], page)

    def test_each_is_in_the_index(self) -> None:
        with open("docs/README.md", encoding="utf-8") as file:
            index = file.read()
        for page in glob.glob("docs/**/*.md", recursive=True):
            self.assertTrue(page == "docs/README.md" or f"({page[5:]})" in index, page)

    def test_flags_exist(self) -> None:
        commands = re.findall(r"^  ([\w-]+) ", meseta("help").stdout, re.MULTILINE)
        commands += [name for command in commands
                     for name in re.findall(rf"^  ({command} \w+) ", meseta("help", command).stdout, re.MULTILINE)]
        known = {flag for command in commands for flag in flags(meseta("help", command).stdout)}
        self.assertIn("work-dir", known)
        for page in glob.glob("docs/operators/*.md"):
            with open(page, encoding="utf-8") as file:
                # In the text, and in commands of the program: other programs have their own.
                code = re.findall(r"`(--[^`]+)`|^ {4}.*(?:meseta|>) (.*)$", file.read(), re.MULTILINE)
            self.assertEqual(flags(" ".join(map(" ".join, code))) - known, set(), page)


class Commands(unittest.TestCase):
    check = docs_test.Docs.check

    def test_each_prints_what_its_page_says(self) -> None:
        for page, commands in {"run_tasks": 10, "cluster": 1, "http_api": 4, "metrics": 1}.items():
            with self.subTest(page):
                self.check(f"docs/operators/{page}.md", commands=commands)


class Metrics(unittest.TestCase):
    def assert_listed(self, page: dict[str, float], listed: list[str]) -> None:
        unknown = [key for key in page if not any(re.fullmatch(pattern(m), key) for m in listed)]
        self.assertEqual(unknown, [], f"not in {METRICS}")
        missing = [m for m in listed if not any(re.fullmatch(pattern(m), key) for key in page)]
        self.assertEqual(missing, [], f"in {METRICS} only")

    def test_leader_standby_and_agent_have_those_that_are_listed(self) -> None:
        cluster = BusyCluster(self)
        for daemon, sections in ((cluster.master, ["Every master", "The leading master"]), (cluster.standby, ["Every master"]),
                                 (cluster.agent, ["Agent"])):
            self.assert_listed(daemon.page("/metrics/snapshot"), metrics("Computer", *sections))


class Log(unittest.TestCase):
    def daemon(self, *arguments: str, beside: Daemon | None = None) -> tuple[Daemon, str]:
        """One that tells all, and the name of its log."""
        log = tempfile.NamedTemporaryFile("w", suffix=".log")
        self.addCleanup(log.close)
        daemon = Daemon(*arguments, "--logging-level=debug", beside=beside, log=log)
        return started(self, daemon), log.name

    def told(self, log: str) -> set[Told]:
        with open(log, encoding="utf-8") as file:
            lines = [found for found in map(LINE.match, file) if found]
        return {(line["level"], line["event"], tuple(FIELD.findall(line["fields"])))
                for line in lines}

    def test_what_happens_is_told_as_it_is_listed(self) -> None:
        acls = '{"register_frameworks": [{"principals": {"type": "NONE"}, "roles": {"values": ["x"]}}]}'
        master, of_master = self.daemon("master", "--standby", "--acls", acls,
                                        "--agent-reregister-timeout=1ms")
        standby, of_standby = self.daemon("master", "--standby", beside=master)
        agent, of_agent = self.daemon("agent", "--master", f"127.0.0.1:{master.port}", *RESOURCES)
        run_task(master, "good")
        meseta("execute", "--master", f"127.0.0.1:{master.port}", "--task",
               '{"name": "bad", "command": {"shell": false, "value": "no-such-program"}}')
        refused = master.framework(roles=["x"], capabilities=[{"type": "MULTI_ROLE"}])
        refused.subscribe()
        refused.next("ERROR")
        refused.disconnect()
        connection = http.client.HTTPConnection("127.0.0.1", master.port)
        self.addCleanup(connection.close)
        connection.request("GET", "/no/such/page")
        self.assertEqual(connection.getresponse().status, 404)
        agent.stop()
        wait_until(lambda: master.page("/metrics/snapshot")["master/slaves_unreachable"] == 1)
        agent.start()
        wait_until(lambda: master.page("/metrics/snapshot")["master/slaves_active"] == 1)
        master.stop()
        wait_until(lambda: leads(standby))
        agent.stop()

        always = events("Events of every process")
        masters = events("Events of a master") | always
        agents = events("Events of an agent") | always
        told_by_masters = self.told(of_master) | self.told(of_standby)
        self.assertEqual(told_by_masters - masters, set(), f"not in {EVENTS}")
        self.assertEqual(self.told(of_agent) - agents, set(), f"not in {EVENTS}")
        with open(MESETA, "rb") as file:
            program = file.read()
        for _, event, _ in (masters - told_by_masters) | (agents - self.told(of_agent)):
            self.assertIn(event.encode(), program, f"in {EVENTS} only")


if __name__ == "__main__":
    unittest.main()
