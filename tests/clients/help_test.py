"""What help shows first, what it leaves to --all, and that its examples work."""

import functools
import json
import re
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from cluster import meseta
from command_case import manual
from help_machine import UNSHARE, examples_in
from help_stories import STORIES
from two_computers import need


@functools.cache
def printed(line: str) -> str:
    ran = meseta(*line.split())
    assert (ran.returncode, ran.stderr) == (0, ""), (line, ran.stderr)
    return ran.stdout


def flags(line: str) -> set[str]:
    return set(re.findall(r"(?m)^  (?:-\w, )?(--[\w-]+)", printed(line)))


@functools.cache
def all_examples() -> dict[str, list[str]]:
    return {topic: examples_in(printed(f"help {topic}")) for topic in (*manual(), "connection", "mesos-master")}


class Help(unittest.TestCase):
    def test_it_begins_with_what_a_newcomer_needs(self) -> None:
        names = re.findall(r"(?m)^  ([\w-]+) ", printed("--help"))
        self.assertEqual(names[:4], ["local", "up", "ps", "logs"])
        self.assertLess(names.index("scale"), names.index("run"))
        self.assertEqual(len(names), len(set(names)))

    def test_rare_flags_come_with_all(self) -> None:
        for command in ("local", "master", "agent", "execute", "up", "plan fit"):
            hidden = flags(f"help {command} --all") - flags(f"help {command}")
            self.assertIn(f"More flags ({len(hidden)}): meseta help {command} --all", printed(f"{command} --help"))
            self.assertLess(len(flags(f"help {command}")), 15)
        for line in ("plan fit --help --all", "plan fit --all -h", "help --all plan fit"):
            self.assertEqual(printed(line), printed("help plan fit --all"))

    def test_all_is_a_flag_only_beside_help_or_where_a_command_has_it(self) -> None:
        self.assertIn("Include ended tasks", printed("tasks --all --help"))
        self.assertNotIn("More flags", printed("tasks --help"))
        self.assertIn("unknown flag --all", meseta("version", "--all").stderr)

    def test_the_flags_of_connections_stand_once(self) -> None:
        self.assertEqual(flags("help kill --all"), {"--framework", "--help"})
        self.assertIn("meseta help connection", printed("help kill"))
        self.assertEqual({flag for flag in flags("help connection") if not flag.startswith(("--ssl-", "--store-"))},
                         {"--master", "--request-timeout", "--config", "--credential", "--help"})
        self.assertIn("--master", flags("help execute"))  # It has another default.

    def test_the_programs_of_mesos_have_help(self) -> None:
        for name in ("mesos-master", "mesos-agent --all", "mesos-slave", "mesos-init-wrapper"):
            self.assertEqual(printed(f"help {name}"), printed("mesos-master --help"))

    def test_words_of_other_tools_suggest_a_command(self) -> None:
        for line, command in {"services": "ps", "nodes": "agents", "status": "ps", "deploy": "up", "apply -f x": "up", "stop": "down",
                              "rm web": "down", "ls": "ps", "inspect": "ps", "cordon": "deactivate", "get pods": "ps",
                              "help nodes": "agents"}.items():
            ran = meseta(*line.split())
            self.assertEqual(ran.returncode, 2)
            self.assertIn(f"'; `meseta {command}` ", ran.stderr)


class Examples(unittest.TestCase):
    def test_each_command_has_two_that_fit_a_terminal(self) -> None:
        for topic, lines in all_examples().items():
            self.assertEqual(len(set(lines)), 2, f"[{topic}] in apps/cli/manual/examples.txt")
            self.assertEqual([line for line in printed(f"help {topic}").splitlines() if len(line) > 80], [])

    def test_each_works_as_it_is_printed(self) -> None:
        need("ip", "script")

        def tell(story: str) -> "subprocess.CompletedProcess[str]":
            return subprocess.run([*UNSHARE, sys.executable, "tests/clients/help_stories.py", story], capture_output=True, text=True,
                                  input=json.dumps(all_examples()), timeout=450, check=False)

        not_run = {line for lines in all_examples().values() for line in lines}
        with ThreadPoolExecutor(len(STORIES)) as pool:
            for story, ran in zip(STORIES, pool.map(tell, STORIES)):
                not_run -= set(ran.stdout.splitlines())
                with self.subTest(story):
                    self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertEqual(not_run, set(), "no story in help_stories.py has run these")


if __name__ == "__main__":
    unittest.main()
