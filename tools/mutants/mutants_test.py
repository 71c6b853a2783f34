#!/usr/bin/env python3
"""Tests of the mutations of a few lines of C++, and of the parser for the lists in this folder."""

import argparse
import contextlib
import io
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
import mutants  # noqa: E402  (found beside this file)
import mutate  # noqa: E402


def mutated(text):
    """The text with each single mutation as number 7, by the mutation's `what`."""
    return {mutation.what: mutate.apply(text, {7: mutation}) for mutation in mutate.mutations(text)}


class MutateTest(unittest.TestCase):
    def test_a_condition_is_negated(self):
        self.assertEqual(
            mutated("  if (a.empty() || b) return;\n"),
            {"negated: a.empty() || b":
                 "  if (::mutants::is(7) != static_cast<bool>(a.empty() || b)) return;\n"})

    def test_a_condition_that_declares_something_is_left_alone(self):
        for condition in ["const auto* x = find(y)", "auto x = f(); !x"]:
            with self.subTest(condition):
                self.assertFalse([what for what in mutated(f"  if ({condition}) g;\n") if "negated" in what])

    def test_an_order_is_off_by_one(self):
        for order, question in mutate.ORDERS.items():
            with self.subTest(order):
                self.assertIn(f"  return a < ::mutants::{question}(7) > b;\n", mutated(f"  return a {order} b;\n").values())
        self.assertEqual(mutated("  std::vector<int> a;\n  x << y;\n  if constexpr (a <=> b) x;\n"), {})

    def test_a_statement_is_dropped(self):
        for statement in ["f(x);", "a.b->c(x, {1, 2});", "++m.count;", "a[i] = b;", "a += b;", "f([&] {\n    g();\n  });"]:
            with self.subTest(statement):
                what = "dropped: " + " ".join(statement.split())
                self.assertEqual(mutated(f"{{\n  {statement}\n}}\n").get(what),
                                 f"{{\n  {{ if (!::mutants::is(7)) {statement} }}\n}}\n")

    def test_declarations_and_checks_are_not_dropped(self):
        for line in ["int a = b;", "Foo a(b);", "return f(x);", "CHECK(x);", 'PROBE("x");', "const auto a = f(b);"]:
            with self.subTest(line):
                self.assertFalse([what for what in mutated(f"{{\n  {line}\n}}\n") if "dropped" in what])

    def test_arguments_are_swapped(self):
        self.assertIn("  const int x = (::mutants::is(7) ? a.f(c.d, b) : a.f(b, c.d));\n",
                      mutated("  const int x = a.f(b, c.d);\n").values())
        self.assertEqual(mutated("  const int x = f(b, b);\n  void f(int a, int b);\n"), {})

    def test_a_constant_is_wrong(self):
        self.assertIn("  return x + (2 + ::mutants::is(7));\n", mutated("  return x + 2;\n").values())
        self.assertIn("  return (true != ::mutants::is(7));\n", mutated("  return true;\n").values())
        self.assertEqual(mutated("  constexpr int kX = 2;\n  return x1 + 1'000 + 0x7f;\n  case 3:\n"), {})

    def test_comments_and_texts_are_left_alone(self):
        self.assertEqual(mutated('  // if (x) y = 2;\n#include "a < b"\n  const Text a("if (1 < 2)");\n'), {})

    def test_several_at_once(self):
        text = "{\n  if (a) return;\n  b = c;\n}\n"
        negated, dropped = mutate.mutations(text)
        self.assertTrue(mutate.apart(negated, [dropped]))
        self.assertFalse(mutate.apart(negated, [negated]))
        both = mutate.apply(text, {1: negated, 2: dropped})
        self.assertIn("is(1) != static_cast<bool>(a)) return;", both)
        self.assertIn("{ if (!::mutants::is(2)) b = c; }", both)


class ByHandTest(unittest.TestCase):
    def test_statements_and_parts_of_them_are_replaced_however_lines_are_broken(self):
        text = "{\n  if (a)\n    return {};\n  b = c + d;\n}\n"
        statement = mutate.by_hand(text, "if (a) return {};", "")
        self.assertIn("{\n  if (::mutants::is(7)) {  } else { if (a) return {}; }\n", mutate.apply(text, {7: statement}))
        part = mutate.by_hand(text, "c + d", "c")
        self.assertIn("b = (::mutants::is(7) ? (c) : (c + d));", mutate.apply(text, {7: part}))

    def test_what_is_not_there_once_is_refused(self):
        for old in ["x;", "a"]:
            with self.subTest(old), self.assertRaises(ValueError):
                mutate.by_hand("  a = a;\n", old, "")

    def test_the_mistakes_of_the_house_can_be_made(self):
        mistakes = mutants.listed("by_hand.txt")
        self.assertGreaterEqual(len(mistakes), 6)
        for it in mistakes:
            with self.subTest(it["mistake"]):
                mutate.by_hand(mutants.read(it["file"]), it["old"], it.get("new", ""))


class SinceTest(unittest.TestCase):
    MISTAKES = [{"file": "engine/master/a.cpp", "caught_by": "tests/engine_master_test"},
                {"file": "engine/agent/b.cpp", "caught_by": "transcripts"}]

    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.said = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.git("init")
        self.write("engine/master/a.cpp", "engine/agent/b.cpp", "tests/engine/master/a_test.cpp")
        self.commit()

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-C", self.root, "-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false",
                        *arguments], check=True, capture_output=True)

    def commit(self) -> None:
        self.git("add", ".")
        self.git("commit", "--no-verify", "--message=a")

    def write(self, *paths: str) -> None:
        for path in paths:
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            with open(self.root / path, "a", encoding="utf-8") as file:
                file.write(f"// {path}\n")

    def kept(self, commit: str = "HEAD") -> list[int]:
        return [self.MISTAKES.index(it) for it in mutants.affected(self.MISTAKES, commit, str(self.root))]

    def test_a_mistake_is_kept_if_its_file_or_its_tests_differ(self) -> None:
        for path, kept in {"engine/master/a.cpp": [0], "engine/agent/b.cpp": [1], "tests/engine/master/new_test.cpp": [0],
                           "tests/transcripts/agent/new.txt": [1], "tests/builders/a.hpp": [0, 1], "tools/mutants/by_hand.txt": [0, 1],
                           "tests/engine/agent/b_test.cpp": [], "README.md": []}.items():
            with self.subTest(path):
                self.write(path)
                before_the_commit = self.kept()
                self.commit()
                self.assertEqual((before_the_commit, self.kept("HEAD~")), (kept, kept))

    def test_a_test_that_has_moved_away_counts(self) -> None:
        self.git("mv", "tests/engine/master/a_test.cpp", "tests/a_test.cpp")
        self.assertEqual(self.kept(), [0])
        self.assertIn("1 of 2 mistakes are left out", self.said.getvalue())

    def test_all_are_kept_if_the_commit_is_unknown(self) -> None:
        for commit in ("0" * 40, "", "engine", "--cached"):
            self.assertEqual(self.kept(commit), [0, 1], commit)
        self.assertEqual(self.said.getvalue().count("is no known commit"), 4)

    def test_nothing_is_built_if_none_is_left(self) -> None:
        with mock.patch("mutants.changed_since", return_value={"README.md"}), mock.patch("mutants.Builder") as builder:
            self.assertEqual(mutants.by_hand(argparse.Namespace(since="HEAD", build="build")), 0)
        builder.assert_not_called()

    def test_each_program_has_its_folder(self) -> None:
        for program in mutants.PROGRAMS:
            self.assertTrue(Path(mutants.ROOT, mutants.folder_of(program)).is_dir(), program)


class ListsTest(unittest.TestCase):
    def test_entries_are_paragraphs(self):
        self.assertEqual(list(mutants.entries("# why\n\na: 1\nb: x: y\n   z\n\n\na: 2\n")),
                         [{"a": "1", "b": "x: y\n   z"}, {"a": "2"}])

    def test_each_equivalent_mutant_is_one_and_has_a_reason(self):
        for it in mutants.listed("equivalent.txt"):
            with self.subTest(it):
                self.assertTrue(it["reason"])
                found = [mutation.what for mutation in mutate.mutations(mutants.read(it["file"]))]
                self.assertEqual(found.count(it["mutant"]), 1)

    def test_what_failed_is_found_in_what_a_program_says(self):
        self.assertEqual(mutants.killer("[ RUN      ] A.B\n[  FAILED  ] A.B (1 ms)\n[ RUN      ] A.C\n"), "A.B")
        self.assertEqual(mutants.killer("[ RUN      ] A.B\n[ RUN      ] A.C\nCHECK failed"), "A.C")
        self.assertEqual(mutants.killer("tests/transcripts/master/a.txt:3: differs"), "tests/transcripts/master/a.txt")
        self.assertEqual(mutants.killer("hm"), "")


if __name__ == "__main__":
    unittest.main()
