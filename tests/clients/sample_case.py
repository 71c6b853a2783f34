"""A test case that opens copies of the samples of one release with the program under test."""

import contextlib
import os
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from cluster import free_port
from framework import Framework
from joined import Person
from master_client import MasterClient
from sample_daemon import AGENT_PORT, SampleDaemon
from sample_files import expected, sampled_commits, stores_of, unpack
from sample_questions import Answers, ask, comparable
from stored_files import stored_files
from waiting import wait_until


class CasesOfSamples:
    """Stands in a class for a test, and replaces itself with one case for each release that has the store."""

    def __init__(self, test: Callable[[Any], None], store: str) -> None:
        self.test, self.store = test, store

    def __set_name__(self, owner: type, name: str) -> None:
        delattr(owner, name)
        for commit in sampled_commits():
            if self.store in stores_of(commit):
                setattr(owner, f"{name}_{commit}", self.case(commit))

    def case(self, commit: str) -> Callable[["SampleCase"], None]:
        def run(test_case: SampleCase) -> None:
            test_case.commit = commit
            self.test(test_case)
        return run


def for_each_sample(store: str) -> Callable[[Callable[[Any], None]], CasesOfSamples]:
    return lambda test: CasesOfSamples(test, store)


class SampleCase(unittest.TestCase):
    maxDiff = None
    commit: str
    master: SampleDaemon

    def setUp(self) -> None:
        self.user = Person(self.addCleanup)

    def copy(self, store: str) -> Path:
        return unpack(self.commit, store, self.user.home)

    def expected(self, store: str) -> Any:
        return expected(self.commit, store)

    def start(self, kind: str, work: Path, *flags: object, port: int = 0) -> SampleDaemon:
        daemon = SampleDaemon(kind, work, *flags, port=port)
        self.addCleanup(daemon.close)
        return daemon

    def lead(self, kind: str, work: Path, *flags: object, port: int = 0) -> None:
        """Starts the master that gets the later commands and questions."""
        self.master = self.start(kind, work, "--allocation-interval=20ms", *flags, port=port)
        self.user.variables["MESETA_MASTER"] = self.master.address
        wait_until(lambda: MasterClient(self.master).send("GET", "/services").status == 200)  # The namespaces are loaded last.

    def start_cluster(self) -> SampleDaemon:
        """Starts the master of the registry and its agents, as after a power loss. Returns the agent that has run the tasks."""
        self.lead("master", self.copy("registry") / "master")
        folder, agents = self.copy("agent"), {}
        (folder / "node/agents/0/fetched/0").rename(folder / f"node/agents/0/fetched/{os.geteuid()}")
        for name, own_flags in self.expected("agent")["flags"].items():
            flags = ("--master", self.master.address, "--registration-backoff-factor", "20ms", *own_flags)
            port = AGENT_PORT if name == "node" else free_port()
            self.addCleanup(self.user.run, "agent", "--work-dir", folder / name, "--port", port, *flags, "--recover", "cleanup")
            agents[name] = self.start("agent", folder / name, *flags, port=port)
        self.assert_content(lambda: self.ask("/slaves")["slaves"], self.expected("agent")["agents"])
        return agents["node"]

    def subscribe(self, info: dict[str, Any]) -> Framework:
        framework = Framework("127.0.0.1", self.master.port, **info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        return framework

    def ask(self, question: str) -> Any:
        return ask(self.user, question)

    def assert_content(self, answer: Callable[[], Any], recorded: Any) -> None:
        """Waits until the answer has the recorded content, because a daemon can answer before it has loaded everything."""
        with contextlib.suppress(AssertionError):
            wait_until(lambda: bool(comparable(answer(), recorded) == recorded))
        self.assertEqual(comparable(answer(), recorded), recorded)

    def assert_answers(self, answers: Answers, person: Person | None = None) -> None:
        self.assertTrue(answers)
        self.assert_content(lambda: {question: ask(person or self.user, question) for question in answers}, answers)

    @contextlib.contextmanager
    def unchanged(self, folder: Path) -> Iterator[Path]:
        before = stored_files(folder)
        yield folder
        after = stored_files(folder)
        self.assertEqual([path.name for path in before | after if before.get(path) != after.get(path)], [], "these files have changed")
