#!/usr/bin/env python3
"""An agent replaces files of a running task and signals its program, if the task's framework asks for that."""

import base64
import os
import pathlib
import sys
import tempfile
import time
import unittest

from cluster import RESOURCES, Daemon, started, wait_until

FOLLOWER = "trap 'cat list' HUP; pwd; while :; do sleep 0.1; done"


def refill(*parts: object) -> str:
    return base64.b64encode("".join(f"{part}\0" for part in ("meseta refill 1", *parts)).encode()).decode()


class Refills(unittest.TestCase):
    def launch(self, command: str = FOLLOWER, **info: str) -> None:
        self.log = self.enterContext(tempfile.NamedTemporaryFile())
        self.cluster = started(self, Daemon("local", *RESOURCES, "--log-level", "warning", log=self.log))
        os.chmod(self.cluster.folder.name, 0o755)
        self.framework = self.cluster.framework(**info)
        self.framework.subscribe()
        self.addCleanup(self.framework.disconnect)
        self.framework.launch(self.framework.next("OFFERS")["offers"]["offers"][0], "web", command)
        self.agent = self.framework.state_of("web", "TASK_RUNNING")["agent_id"]
        self.sandbox = pathlib.Path(self.cluster.first_line("web"))

    def message(self, *parts: object) -> dict[str, object]:
        return {"agent_id": self.agent, "executor_id": {"value": "web"}, "data": refill(*parts)}

    def served(self, ticket: int, text: str) -> None:
        self.framework.call("MESSAGE", message=self.message(ticket, "list", "HUP", text))
        self.assertEqual(self.framework.next("MESSAGE")["message"], self.message(ticket))

    def refused(self, why: str, *parts: object) -> None:
        self.framework.call("MESSAGE", message=self.message(*parts))
        wait_until(lambda: why in pathlib.Path(self.log.name).read_text())

    def prints(self, text: str) -> None:
        wait_until(lambda: self.cluster.output("web") == f"{self.sandbox}\n{text}")

    def test_a_ticket_is_served_once_and_an_older_one_never(self) -> None:
        self.launch()
        self.served(5, "a")
        self.prints("a")
        self.served(5, "b")
        self.refused("a newer refill", 4, "list", "HUP", "c")
        self.assertEqual((self.sandbox / "list").read_text(), "a")
        self.served(6, "d")
        self.prints("ad")

    def test_a_program_has_time_for_one_signal_before_it_gets_the_next(self) -> None:
        self.launch()
        begin = time.monotonic()
        self.served(1, "a")
        self.served(2, "b")
        self.assertGreaterEqual(time.monotonic() - begin, 1)

    def test_a_link_is_replaced_by_a_file_of_the_tasks_user(self) -> None:
        self.launch("echo kept > other; ln -s other list; " + FOLLOWER, **({"user": "nobody"} if os.geteuid() == 0 else {}))
        self.served(1, "a")
        self.prints("a")
        self.assertEqual((self.sandbox / "other").read_text(), "kept\n")
        self.assertEqual((self.sandbox / "list").lstat().st_uid, (self.sandbox / "other").stat().st_uid)

    def test_invalid_requests_change_nothing(self) -> None:
        self.launch("mkdir folder; " + FOLLOWER)
        before = sorted(self.sandbox.parent.rglob("*"))
        for parts in ((), ("x",), (9, "list"), (-1, "list", "HUP", "a"), (9, *("list", "HUP", "a") * 257)):
            self.framework.call("MESSAGE", message=self.message(*parts))
        self.refused("a plain file name, not a path", 1, "../list", "HUP", "a")
        self.refused("Is a directory", 2, "folder", "HUP", "a")
        self.refused("a name such as HUP", 3, "list", "HOP", "a")
        self.assertEqual(sorted(self.sandbox.parent.rglob("*")), before)
        self.served(4, "a")

    def test_another_framework_is_not_served(self) -> None:
        self.launch()
        other = self.cluster.framework()
        other.subscribe()
        self.addCleanup(other.disconnect)
        other.next("SUBSCRIBED")
        other.call("MESSAGE", message=self.message(9, "list", "HUP", "b"))
        self.served(1, "a")
        self.prints("a")

    def test_a_program_gets_no_signal_before_it_handles_it(self) -> None:
        self.launch("pwd; until [ -e go ]; do sleep 0.1; done; trap 'cat list' HUP; printf ready; while :; do sleep 0.1; done")
        self.refused("none of the task's processes handles the signal", 1, "list", "HUP", "a")
        (self.sandbox / "go").touch()
        self.prints("ready")
        self.served(1, "a")
        self.prints("readya")

    def test_a_program_behind_a_shell_that_waits_for_the_signal(self) -> None:
        program = "import os, signal as s; s.pthread_sigmask(s.SIG_BLOCK, [1]); print(os.getcwd()); s.sigwait([1])"
        self.launch(f"{sys.executable} -uc '{program}'; cat list; exec sleep 600")
        self.served(1, "a")
        self.prints("a")


if __name__ == "__main__":
    unittest.main()
