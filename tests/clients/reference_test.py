#!/usr/bin/env python3
"""The documentation agrees with the program.

The pages on metrics and on the log list what the program
writes: all of it, and nothing else. Events that a test cannot cause cheaply are compared with the
calls in the sources that write them.
"""

import os
import re
import sys
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from busy_cluster import BusyCluster, get
from cluster import RESOURCES, Daemon, leads, meseta, run_task, started, wait_until
from mapped_agent import MappedAgent, ports
from tools import expanded
from two_computers import HOST_IP

METRICS = "docs/reference/metrics.md"
EVENTS = "docs/reference/log.md"

LINE = re.compile(r"^\d{4}-\d\d-\d\dT[\d:.]+Z (?P<level>\w+) (?P<event>\w+)(?P<fields>.*)$")
FIELD = re.compile(r' (\w+)=(?:"(?:[^"\\]|\\.)*"|\S*)')
# log.write(LogLevel::Info, "event", {{"field", value}, ...}), and other calls that name a level and an event.
CALL = re.compile(r'LogLevel::(?P<level>\w+),\s*"(?P<event>\w+)",\s*(?:\{(?P<fields>.*?)\}\);)?', re.DOTALL)

Told = tuple[str, str, tuple[str, ...]]  # Level, event, fields.


def rows(page: str, section: str) -> Iterator[list[str]]:
    """The cells of the tables below this heading, without those of the tables' own headings."""
    with open(page, encoding="utf-8") as file:
        text = file.read().split(f"\n## {section}\n")[1].split("\n## ")[0]
    for line in re.findall(r"^\| (?:(?:debug|info|warning|error) )?`.*$", text, re.MULTILINE):
        yield [cell.strip() for cell in re.split(r"(?<= )\|(?= )", line.strip("|"))]


def names(cell: str) -> list[str]:
    return re.findall(r"`([^`]+)`", cell)


def metrics(*sections: str) -> list[str]:
    return [name for section in sections for row in rows(METRICS, section) for name in expanded(" ".join(names(row[0])))]


def families(*sections: str) -> set[str]:
    """The names for Prometheus, without `meseta_`."""
    return {name for section in sections for row in rows(METRICS, section) for name in expanded(" ".join(names(row[1])))}


def pattern(metric: str) -> str:
    """Returns a pattern for the keys that the metric stands for. RESOURCE is any resource."""
    return re.sub(r"[A-Z]{2,}", "[^/]+", metric)


def events(*sections: str) -> set[Told]:
    return {(event.split()[0], names(event)[0], tuple(names(fields)))
            for section in sections for event, fields, *_ in rows(EVENTS, section)}


def calls() -> Iterator[re.Match[str]]:
    """All places in the sources that write an event with a fixed name."""
    for path in (*Path("backends").rglob("*.[ch]pp"), *Path("apps/cli").rglob("*.[ch]pp")):
        yield from CALL.finditer(re.sub(r"(?m)^\s*//.*", "", path.read_text(encoding="utf-8")))


def written() -> set[Told]:
    """The events of the calls that list their fields, too."""
    return {(call["level"].lower(), call["event"], tuple(re.findall(r'\{"(\w+)",', call["fields"])))
            for call in calls() if call["fields"] is not None}


class Pages(unittest.TestCase):
    def test_the_page_on_why_has_each_reason(self) -> None:
        sources = "".join(Path("backends/linux/daemon/why", name).read_text(encoding="utf-8")
                          for name in ("wait_reason_text.cpp", "why_page.cpp"))
        listed = {name for row in rows("docs/reference/diagnosis.md", "Reasons") for name in names(row[0])} - {"reason"}
        self.assertEqual(listed, set(re.findall(r'\{\s*"([a-z_]+)",', sources)))

    def test_each_cpp_interface_is_in_its_header(self) -> None:
        listed = [row for section in ("Modules", "Frameworks in the simulator", "Values")
                  for row in rows("docs/reference/cpp.md", section)]
        self.assertGreaterEqual(len(listed), 20)
        for header, interface in listed:
            [path] = filter(Path.exists, (Path(root, names(header)[0]) for root in (".", "libs", "apps")))
            code = re.sub(r"//.*", "", path.read_text(encoding="utf-8"))
            for name in filter(str.isidentifier, names(interface)):
                self.assertRegex(code, rf"\b{name}\b", header)


class MetricsCase(unittest.TestCase):
    def assert_listed(self, page: dict[str, float], listed: list[str]) -> None:
        unknown = [key for key in page if not any(re.fullmatch(pattern(m), key) for m in listed)]
        self.assertEqual(unknown, [], f"not in {METRICS}")
        missing = [m for m in listed if not any(re.fullmatch(pattern(m), key) for key in page)]
        self.assertEqual(missing, [], f"in {METRICS} only")

    def families_of(self, daemon: Daemon) -> set[str]:
        """The page says that the names of counters, and no others, end in `_total`."""
        types = dict(re.findall(r"(?m)^# TYPE (\S+) (\w+)$", get(daemon, "/metrics").body.decode()))
        self.assertEqual([name for name, kind in types.items()
                          if not name.startswith("meseta_") or name.endswith("_total") != (kind == "counter")], [])
        return {name.removeprefix("meseta_") for name in types}

    def assert_same(self, found: set[str], listed: set[str]) -> None:
        self.assertEqual(found - listed, set(), f"not in {METRICS}")
        self.assertEqual(listed - found, set(), f"in {METRICS} only")


class Metrics(MetricsCase):
    def test_leader_standby_and_agent_have_those_that_are_listed(self) -> None:
        cluster = BusyCluster(self)
        besides = set(re.findall(r"Prometheus also gets `(\w+)`", Path(METRICS).read_text(encoding="utf-8")))
        for daemon, sections in ((cluster.master, ["Every master", "The leading master"]), (cluster.standby, ["Every master"]),
                                 (cluster.agent, ["Agent"])):
            page = daemon.page("/metrics/snapshot")
            self.assert_listed(page, metrics("Connections", "Machine", *sections))
            self.assert_same(self.families_of(daemon), families("Connections", "Machine", *sections) | besides)
            zeros = expanded(" ".join(key for section in sections for row in rows(METRICS, section)
                                      if row[1].endswith("always 0") for key in names(row[0])))
            self.assertEqual({key: page[key] for key in zeros}, dict.fromkeys(zeros, 0))


class MetricsOfContainers(MetricsCase, MappedAgent):
    FLAGS = ("--ingress-rate-limit-per-container=3MB", "--egress-rate-limit-per-container=3MB")

    def test_a_container_with_limits_and_a_connection_has_those_that_are_listed(self) -> None:
        inside = self.start("a", ports(2000, 2000))
        self.connection(self.outside, inside, HOST_IP, 2000)
        key, name = re.findall(r"begins with\s+`(\S+)`, and each name with `meseta_(\w+)`", Path(METRICS).read_text(encoding="utf-8"))[0]
        page = {found: value for found, value in self.agent.page("/metrics/snapshot").items() if found.startswith("containers/")}
        self.assert_listed(page, [key + listed for listed in metrics("Containers")])
        self.assert_same({found for found in self.families_of(self.agent) if found.startswith("container_")},
                         {name + listed for listed in families("Containers")})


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
        leaving = master.framework(failover_timeout=600)
        leaving.subscribe()
        leaving.next("SUBSCRIBED")
        leaving.disconnect()
        wait_until(lambda: "framework_disconnected" in {event for _, event, _ in self.told(of_master)})
        for daemon in (master, agent):
            self.assertEqual([get(daemon, path).status for path in ("/healthz", "/no/such/page")], [200, 404])
        agent.stop()
        wait_until(lambda: master.page("/metrics/snapshot")["master/slaves_unreachable"] == 1)
        agent.start()
        wait_until(lambda: master.page("/metrics/snapshot")["master/slaves_active"] == 1)
        drained = meseta("drain", master.page("/slaves")["slaves"][0]["id"], "--mark-gone", "--master", f"127.0.0.1:{master.port}")
        self.assertEqual(drained.returncode, 0, drained.stderr)
        wait_until(lambda: "agent_gone" in {event for _, event, _ in self.told(of_master)})
        master.stop()
        wait_until(lambda: leads(standby))
        agent.stop()

        always = events("Events of every process")
        masters = events("Events of a master") | always
        agents = events("Events of an agent") | always
        told_by_masters = self.told(of_master) | self.told(of_standby)
        self.assertEqual(told_by_masters - masters, set(), f"not in {EVENTS}")
        self.assertEqual(self.told(of_agent) - agents, set(), f"not in {EVENTS}")
        rare = written()
        self.assertEqual(masters - told_by_masters - rare, set(), f"in {EVENTS} only")
        self.assertEqual(agents - self.told(of_agent) - rare, set(), f"in {EVENTS} only")

    def test_each_call_in_the_sources_is_listed(self) -> None:
        services = events("Events of the scheduler of services")
        self.assertEqual(services - written(), set(), f"in {EVENTS} only")
        listed = events("Events of every process", "Events of a master", "Events of an agent") | services
        self.assertEqual(written() - listed, set(), f"not in {EVENTS}")
        self.assertEqual({(call["level"].lower(), call["event"]) for call in calls()} - {told[:2] for told in listed}, set(),
                         f"not in {EVENTS}")

    def test_the_example_is_listed(self) -> None:
        example, = filter(None, map(LINE.match, re.findall(r"(?m)^    (.*)", Path(EVENTS).read_text(encoding="utf-8"))))
        self.assertIn((example["level"], example["event"], tuple(FIELD.findall(example["fields"]))), events("Events of a master"))


if __name__ == "__main__":
    unittest.main()
