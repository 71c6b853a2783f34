#!/usr/bin/env python3
"""Tests which lines are new, and which findings of clang-tidy count. Each case has a small repository of its own."""

import contextlib
import io
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
from clang_tidy import counts  # noqa: E402  (found beside this file)
from new_lines import ROOT, git, new_lines  # noqa: E402

OLD = "".join(f"int a{number};\n" for number in range(1, 10))


class Lines(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stderr(io.StringIO()))
        git(self.root, "init", "--quiet")
        self.commit("old.cpp", OLD)

    def commit(self, file: str, text: str) -> None:
        (self.root / file).write_text(text, encoding="utf-8")
        git(self.root, "add", ".")
        git(self.root, "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgSign=false", "commit", "-qm", file)

    def test_lines_up_to_the_base_are_old(self) -> None:
        self.commit("base.hpp", "int b;\n")
        base = git(self.root, "rev-parse", "HEAD").strip()
        self.commit("old.cpp", OLD.replace("a3", "b3"))
        with mock.patch("new_lines.BASE", base):
            self.assertEqual(new_lines(self.root), {"old.cpp": [range(3, 4)]})

    def test_without_the_base_the_lines_of_the_oldest_commit_are_old(self) -> None:
        self.commit("committed.hpp", "int b;\nint c;\n")
        (self.root / "unknown to git.cpp").write_text("int d;", encoding="utf-8")
        self.assertEqual(new_lines(self.root), {"committed.hpp": [range(1, 3)], "unknown to git.cpp": [range(1, 2)]})

    def test_a_moved_file_keeps_its_old_lines(self) -> None:
        (self.root / "old.cpp").unlink()
        self.commit("moved.cpp", OLD + "int b;\n")
        self.assertEqual(new_lines(self.root), {"moved.cpp": [range(10, 11)]})


class Findings(unittest.TestCase):
    def test_a_finding_counts_if_it_concerns_a_new_line(self) -> None:
        new = {"a.cpp": [range(5, 6)], "b.hpp": [range(1, 9)]}
        old = f"{ROOT}/a.cpp:7:1: error: used after a move [bugprone-use-after-move]\n"
        self.assertFalse(counts(old, new))
        self.assertTrue(counts(old.replace(":7:", ":5:"), new))
        self.assertTrue(counts(f"{old}{ROOT}/a.cpp:5:1: note: moved here\n", new))
        self.assertFalse(counts(f"{old}{ROOT}/b.hpp:5:1: note: declared here\n", new))
        self.assertTrue(counts(f"{ROOT}/a.cpp:7:1: error: unknown type [clang-diagnostic-error]\n", new))


if __name__ == "__main__":
    unittest.main()
