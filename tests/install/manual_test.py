#!/usr/bin/env python3
"""Tries what an installation has for a new user: the manual, the scenarios, the man pages, and the completion of bash and zsh.

    tests/install/manual_test.py BUILD [TEST...]
"""

import functools
import gzip
import os
import pty
import re
import select
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from commands import require_program, run

BUILD = Path(sys.argv[1]).resolve()
PREFIX = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="meseta-")))
PATIENCE = 60  # Seconds.

# What is typed, and what the program then gets.
COMPLETED = {"repl\t": "replay",
             "help repl\t": "help replay",
             "module n\t": "module new",
             "module new --he\t": "module new --help",
             "completion z\t": "completion zsh",
             "run sce\t": "run scene.yaml",
             "run scene.yaml --backe\t": "run scene.yaml --backend",
             "run --backend s\t": "run --backend sim",
             "run --backend=s\t": "run --backend=sim",
             "run --seed sce\t": "run --seed sce",
             "nothing --he\t": "nothing --he"}
WITH_DAEMONS = {"agent --config sce\t": "agent --config scene.yaml",
                "agent --log-dir s\t": "agent --log-dir store",
                "agent --no-stri\t": "agent --no-strict",
                "quota se\t--mast\t": "quota set --master"}


def setUpModule() -> None:
    run("cmake", "--install", BUILD, "--prefix", PREFIX, "--component", "program")


@functools.cache
def help_of(command: str) -> str:
    return run(PREFIX / "bin/meseta", "help", *command.split(), "--all")


def subcommands() -> list[str]:
    first = re.findall(r"(?m)^  ([\w-]+) ", help_of(""))
    return first + [name for command in first for name in re.findall(rf"(?m)^  ({command} [a-z]+) ", help_of(command))]


class Pages(unittest.TestCase):
    folder = PREFIX / "share/doc/meseta"

    def test_all_are_there_and_differ_only_in_links(self) -> None:
        for page in (Path("README.md"), *Path("docs").rglob("*.md")):
            source, installed = (re.sub(r"\]\([^) ]*\)|[][]", "", file.read_text(encoding="utf-8")) for file in (page, self.folder / page))
            self.assertEqual(installed, source, page)

    def test_links_lead_somewhere_and_those_to_pages_and_scenarios_are_kept(self) -> None:
        for page in self.folder.rglob("*.md"):
            source = page.relative_to(self.folder)
            before, after = (set(re.findall(r"\]\(([\w./-]+)[#)]", file.read_text(encoding="utf-8"))) for file in (source, page))
            self.assertEqual([link for link in after if not (page.parent / link).exists()], [], source)
            self.assertEqual([link for link in before - after
                              if os.path.normpath(source.parent / link).startswith(("docs", "scenarios", "README"))], [], source)


class Scenarios(unittest.TestCase):
    folder = PREFIX.resolve() / "share/meseta/scenarios"

    def test_each_is_found_by_its_name_with_the_files_that_it_names(self) -> None:
        """`meseta trace` reads a scenario without running it."""
        files = [*Path("scenarios").glob("*.yaml"), *Path("scenarios").glob("examples/*.yaml")]
        self.assertGreater(len(files), 20)
        for file in files:
            name = str(file.relative_to("scenarios").with_suffix(""))
            ran = subprocess.run([PREFIX / "bin/meseta", "trace", name], cwd=PREFIX, capture_output=True, text=True, check=False)
            if ran.returncode != 0:  # The scenarios of docs/examples need the policies of those programs.
                self.assertRegex(ran.stderr, re.escape(f"{self.folder}/{name}.yaml") + ".*(has no traces|this program has no policy)")

    def test_they_find_the_installed_policies(self) -> None:
        if not (BUILD / "modules/libmeseta_lua.so").exists():
            self.skipTest("needs the Lua module (optional)")
        ran = subprocess.run([PREFIX / "bin/meseta", "run", "policy-shootout", "--set", "duration=1s"], cwd=PREFIX, capture_output=True,
                             text=True, check=False)
        self.assertIn("gpu_packing", ran.stdout, ran.stderr)


class ManPages(unittest.TestCase):
    def shown(self, *command: str | Path, source: str = "") -> str:
        """With single blanks between its words. There must be no warning."""
        require_program("man", "man-db")
        shown = subprocess.run(command, input=source, capture_output=True, text=True, check=False,
                               env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "MANWIDTH": "80"})
        self.assertEqual((shown.returncode, shown.stderr), (0, ""), source[:80] or command)
        return " ".join(shown.stdout.split())

    def man(self, *arguments: str) -> str:
        return self.shown("man", "--warnings=w", "-M", PREFIX / "share/man", *arguments)

    def page(self, file: str) -> str:
        """As man shows it, which takes three times as long."""
        return self.shown("groff", "-ww", "-man", "-Tutf8", "-P-cbou", source=gzip.decompress(Path(file).read_bytes()).decode("ascii"))

    def test_each_has_all_that_the_help_says(self) -> None:
        files = self.man("--where", *("meseta-" + command.replace(" ", "-") for command in subcommands())).split()
        for command, file in zip(subcommands(), files, strict=True):
            page = self.page(file)
            # Without the headings and the list of further subcommands, which have another form.
            text = re.sub(r"(?m)^Usage: |^Subcommands:\n(  .*\n)*|^\w[\w ,]*:$", "", help_of(command))
            text, links = re.subn(r"(?m)^.*: meseta help connection$", "", text)
            for line in text.splitlines() + ["--credential JSON", "--ssl-ca-file FILE"] * links:
                self.assertIn(" ".join(line.split()), page, command)

    def test_the_first_leads_to_all_others(self) -> None:
        page = functools.cache(self.man)
        for command in subcommands():
            above = ["meseta", *command.split()[:-1]]
            if len(above) > 1 or command in ("run", "version"):
                self.assertIn(f"meseta-{command.replace(' ', '-')}(1)", page("-".join(above)))


class Completion(unittest.TestCase):
    def check(self, shell: list[str], setup: str) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        (folder / "scene.yaml").touch()
        (folder / "store").mkdir()
        terminal, inside = pty.openpty()
        process = subprocess.Popen(["setsid", "--ctty", *shell], stdin=inside, stdout=inside, stderr=inside, cwd=folder,
                                   env={"PATH": os.environ["PATH"], "HOME": str(folder), "TERM": "dumb", "PS1": "ready> "})
        os.close(inside)
        self.addCleanup(os.close, terminal)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)

        def enter(line: str) -> str:
            os.write(terminal, f"{line}\n".encode())
            shown = ""
            while not (found := re.search(r"(?s)got<([^%]*?)>.*ready> ", shown)):
                self.assertTrue(select.select([terminal], [], [], PATIENCE)[0], shown)
                shown += os.read(terminal, 4096).decode()
            self.assertNotRegex(shown, "_meseta|_arguments|bash:|zsh:")
            return found[1]

        (folder / ".setup").write_text(f"{setup}\nmeseta() {{ printf 'got<%s>\\n' \"$*\"; }}\n", encoding="utf-8")
        enter("source ./.setup; meseta")
        for typed, expected in (COMPLETED | (WITH_DAEMONS if "agent" in subcommands() else {})).items():
            self.assertEqual(enter(f"meseta {typed}").rstrip("/="), expected)
        for command in subcommands():
            self.assertEqual(enter(f"meseta {command} --hel\t"), f"{command} --help")

    def test_bash(self) -> None:
        self.check(["bash", "--norc", "-i"], f"source {PREFIX}/share/bash-completion/completions/meseta")

    def test_zsh(self) -> None:
        require_program("zsh", "zsh")
        self.check(["zsh", "-f", "-i"], f"fpath+={PREFIX}/share/zsh/site-functions; autoload compinit; compinit -u -D")

    def test_another_shell_is_refused(self) -> None:
        refused = subprocess.run([PREFIX / "bin/meseta", "completion", "fish"], capture_output=True, text=True, check=False)
        self.assertEqual((refused.returncode, refused.stderr), (2, "meseta: completion: 'fish': expected bash or zsh\n"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
