"""What tests of the commands for operators share."""

import json
import os
import pty
import re
import select
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import MESETA, meseta


def manual() -> dict[str, str]:
    """The text about each subcommand, with the connection flags that it takes. `meseta help` would need a process for each."""
    with tempfile.TemporaryDirectory(prefix="meseta-") as folder:
        meseta("manual", "--markdown", folder).check_returncode()
        text = Path(folder, "commands.md").read_text(encoding="utf-8")
    text = re.sub(r"(?m)^It takes the flags of .*", "", text)  # It names flags that the subcommand lacks.
    sections = dict(re.findall(r"(?ms)^## (.*?)$(.*?)(?=^## )", text.replace("`", " ")))

    def connection_flags(link: re.Match[str]) -> str:
        return "".join(item for item, name in re.findall(r"(?m)^(-  (\S+ ).*\n)", sections["Connection flags"]) if name not in link[1])

    return {name.removeprefix("meseta "): re.sub(r"\(#connection-flags\)(.*)", connection_flags, section)
            for name, section in sections.items() if name.startswith("meseta ")}


class Running:
    """A command that runs until the test ends, on a pipe or a terminal."""

    def __init__(self, test: unittest.TestCase, *arguments: str, terminal: bool = False) -> None:
        self.source, sink = pty.openpty() if terminal else os.pipe()
        self.process = subprocess.Popen([MESETA, *arguments], stdout=sink, stderr=sink)
        os.close(sink)
        self.unread = b""
        test.addCleanup(os.close, self.source)
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)

    def until(self, text: str) -> str:
        """Its further output, up to and with this text."""
        while text.encode() not in self.unread:
            assert len(self.unread) < 200_000 and select.select([self.source], [], [], 60)[0], self.unread[-2000:]
            part = os.read(self.source, 65536)
            assert part, self.unread
            self.unread += part
        read, self.unread = self.unread.split(text.encode(), 1)
        return read.decode() + text


class CommandTest(unittest.TestCase):
    masters = ""

    def ok(self, *arguments: str) -> str:
        ran = meseta(*arguments, MESETA_MASTER=self.masters)
        self.assertEqual((ran.returncode, ran.stderr), (0, ""), arguments)
        return ran.stdout

    def fails(self, error: str, *arguments: str) -> None:
        ran = meseta(*arguments, MESETA_MASTER=self.masters)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""), arguments)
        self.assertRegex(ran.stderr, error)

    def rows(self, *arguments: str) -> list[list[str]]:
        """The words of a table, without its headings."""
        return [line.split() for line in self.ok(*arguments).splitlines()[1:]]

    def json(self, *arguments: str) -> Any:
        return json.loads(self.ok(*arguments, "--json"))

    def running(self, *arguments: str, terminal: bool = False) -> Running:
        return Running(self, *arguments, "--master", self.masters, terminal=terminal)
