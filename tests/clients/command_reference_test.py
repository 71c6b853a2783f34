#!/usr/bin/env python3
"""docs/reference/commands.md is what the program writes. MESETA_REWRITE=1 replaces it instead."""

import os
import re
import tempfile
import unittest
from pathlib import Path

from cluster import meseta

PAGE = Path("docs/reference/commands.md")


class CommandReference(unittest.TestCase):
    def test_it_is_up_to_date(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        folder = PAGE.parent if "MESETA_REWRITE" in os.environ else folder
        ran = meseta("manual", "--markdown", str(folder))
        self.assertEqual(ran.returncode, 0, ran.stderr)
        self.assertEqual(PAGE.read_text(encoding="utf-8").splitlines(), (folder / PAGE.name).read_text(encoding="utf-8").splitlines(),
                         f"{PAGE} is out of date. To update it, run: build/meseta manual --markdown {PAGE.parent}")

    def test_it_has_each_subcommand_with_the_flags_of_its_help(self) -> None:
        sections = dict(re.findall(r"(?ms)^## meseta (.*?)$(.*?)(?=^## )", PAGE.read_text(encoding="utf-8")))
        self.assertEqual({name.split()[0] for name in sections}, set(re.findall(r"(?m)^  ([\w-]+) ", meseta("help").stdout)))
        for command in ("run", "agent", "quota set"):
            flags = re.findall(r"(?m)^  (-.*?)(?:  .*)?$", meseta("help", *command.split(), "--all").stdout)
            spellings = {flag: (flag, re.sub(r"(--[\w-]+) .*", r"\1", flag)) for flag in flags}  # A common flag can lack its value.
            missing = [flag for flag, both in spellings.items() if all(f"`{one}`" not in sections[command] for one in both)]
            self.assertEqual(missing, ["-h, --help"])

    def test_the_links_of_local_lead_to_exactly_its_flags(self) -> None:
        sections = dict(re.findall(r"(?ms)^## meseta (.*?)$(.*?)(?=^## )", PAGE.read_text(encoding="utf-8")))

        def named(text: str) -> set[str]:
            return set(re.findall(r"`(--[\w-]+)", text))

        found = named(sections["local"].split("\nIt takes ")[0])
        for other, exceptions in re.findall(r"(?m)^It takes .*\(#meseta-(\w+)\)(.*)", sections["local"]):
            found |= named(sections[other]) - named(exceptions)
        self.assertEqual(found, set(re.findall(r"(?m)^  (--[\w-]+)", meseta("help", "local", "--all").stdout)))


if __name__ == "__main__":
    unittest.main()
