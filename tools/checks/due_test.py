#!/usr/bin/env python3
"""Tests what makes a check due, in which order the checks run, and what is recorded. Most cases use a small repository of their own."""

import contextlib
import dataclasses
import io
import os
import re
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
import checks  # noqa: E402  (found beside this file)
import due  # noqa: E402
import groups  # noqa: E402
from checks import Check  # noqa: E402
from content import Tree, code  # noqa: E402
from record import Pass, Record  # noqa: E402

# The file, its text, a text with other comments, and a text with other code.
EDITS = [
    ("a.cpp", "int f(int a) { return a; }\n", "// Why.\nint f(\n    int a) {  // Why.\n  return /* why */ a;\n}\n",
     "int f(int a) { return -a; }\n"),
    ("a.cpp", 'auto a = "x // y";\n', 'auto a = "x // y";  // Don\'t.\n', 'auto a = "x // z";\n'),
    ("a.cpp", 'auto a = R"(\n" // y\n)";\n', '// "\nauto a = R"(\n" // y\n)";\n', 'auto a = R"(\n" // z\n)";\n'),
    ("a.cpp", "int a = 1'000;  // It's.\n", "int a = 1'000;  // That's.\n", "int a = 1'001;  // It's.\n"),
    ("a.cpp", "auto a = '\"';  // \"\n", "auto a = '\"';  // Why \".\n", "auto a = '\"' + 1;  // \"\n"),
    ("a.cpp", "int a = b++ + c;\n", "int a =  // Why.\n    b++ + c;\n", "int a = b + ++c;\n"),
    ("a.hpp", "#define F(x) x\n", "#define F(x) x  // Why.\n", "#define F (x) x\n"),
    ("a.py", "def f():\n    return 1\n", '"""Why."""\n\n\ndef f():\n    """Why,\n    and how."""\n    # Why.\n    return 1  # Why.\n',
     "def f():\n    return 2\n"),
    ("a.py", 'a = """\n# x\n\n"""\n', '# Why.\na = """\n# x\n\n"""\n', 'a = """\n# y\n\n"""\n'),
    ("a.sh", '#!/bin/sh\necho "$#"\n', '#!/bin/sh\n# Why.\necho "$#"  # Why.\n', '#!/bin/bash\necho "$#"\n'),
    ("a.sh", 'echo "a  # b"; exit 1\n', 'echo "a  # b"; exit 1 # It\'s.\n', 'echo "a  # b"; exit 0\n'),
    ("a.sh", "cat <<END\n# x\nEND\n", "cat <<END\n# x\nEND\n", "cat <<END\n# y\nEND\n"),
    ("a.sh", "cat <<\\END\n# x\nEND\n", "cat <<\\END\n# x\nEND\n", "cat <<\\END\n# y\nEND\n"),
    ("a.cmake", 'file(WRITE a "\n# x\n")\n', '# It\'s "why".\nfile(WRITE a "\n# x\n")\n', 'file(WRITE a "\n# y\n")\n'),
    ("a.js", "f(`\n// x\n`);\n", "f(`\n// x\n`);  // Why `.\n", "f(`\n// y\n`);\n"),
    ("a.cpp", 'f(u8R"(\n// x\n)");\n', 'f(u8R"(\n// x\n)");  // Why.\n', 'f(u8R"(\n// y\n)");\n'),
    ("a.py", 'def f(): "d"; return 1\n', 'def f(): "d"; return 1  # Why.\n', 'def f(): "d"; return 2\n'),
    ("a.yaml", "- |\n  # x\n", "- |\n  # x\n", "- |\n  # y\n"),
    ("a.js", "get('//a');\n", "// Why.\nget('//a');  // Why.\n", "get('//b');\n"),
    ("a.yaml", "a: 1\n", "# Why.\na: 1  # Why.\n", "a: 2\n"),
    ("a.yaml", "a: |\n  # x\n", "a: |\n  # x\n", "a: |\n  # y\n"),
]


class Comments(unittest.TestCase):
    def test_they_are_not_code_and_all_else_is(self) -> None:
        for path, text, commented, changed in EDITS:
            with self.subTest(text):
                self.assertEqual(code(path, text), code(path, commented))
                self.assertNotEqual(code(path, text), code(path, changed))


class Repository(unittest.TestCase):
    """The check NAME owns the folder NAME and depends on `common`. It notes its run, and then runs the shell's lines in `scripts`."""

    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        subprocess.run(["git", "init", "--quiet", self.root], check=True)
        self.seconds = {"a": 10, "b": 10, "c": 10}
        self.write(".ci/run", "")
        self.write(".clang-tidy", "Checks: bugprone-*\n")
        self.write("common/x.hpp", "int x();\n")
        self.write("common/y.hpp", "int y();\n")
        self.write("guide.md", "Run it.\n")
        for name in self.seconds:
            self.write(f"{name}/main.cpp", f'#include "common/x.hpp"\n#include "common/y.hpp"\nint {name};\n')
            self.write(f"scripts/{name}", "")

    def write(self, path: str, text: str) -> None:
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def table(self, tree: Tree) -> list[Check]:
        return [Check(name, f"echo {name} >> ran; source scripts/{name}", seconds, tree.below(name), tree.below("common"),
                      texts=["guide.md"] if name == "c" else []) for name, seconds in self.seconds.items()]

    def due(self) -> list[str]:
        return [it.name for it in due.Turns(self.root, table=self.table).due()]

    def ran(self, seconds: float = 1000, *names: str) -> list[str]:
        self.write("ran", "")
        self.turns = due.Turns(self.root, seconds, self.table)
        self.turns.run(list(names))
        return (self.root / "ran").read_text(encoding="utf-8").split()

    def passed_on(self, **days: int) -> None:
        record = Record(self.root)
        for name, day in days.items():
            record.add_pass(name, dataclasses.replace(record.passes()[name], time=f"2027-01-{day:02}T00:00Z"))


class Changes(Repository):
    def setUp(self) -> None:
        super().setUp()
        self.assertEqual(self.ran(), ["a", "b", "c"])
        self.assertEqual(self.due(), [])
        self.passed_on(a=1, b=2, c=3)

    def test_a_check_is_due_while_a_file_differs_from_its_last_pass(self) -> None:
        self.write("common/x.hpp", "long x();\n")
        self.assertEqual(self.due(), ["a", "b", "c"])
        self.write("common/x.hpp", "int x();\n")
        self.assertEqual(self.due(), [])

    def test_new_and_removed_files_count(self) -> None:
        self.write("a/more.cpp", "")
        (self.root / "b/main.cpp").unlink()
        self.assertEqual(self.due(), ["a", "b"])

    def test_a_moved_header_and_the_new_includes_make_nothing_due(self) -> None:
        (self.root / "common/x.hpp").unlink()
        self.write("common/z/z.hpp", "int x();\n")
        for name in self.seconds:
            self.write(f"{name}/main.cpp", f'#include "common/y.hpp"\n#include "common/z/z.hpp"\nint {name};\n')
        self.assertEqual(self.due(), [])

    def test_a_lost_include_counts(self) -> None:
        self.write("b/main.cpp", '#include "common/x.hpp"\nint b;\n')
        self.assertEqual(self.due(), ["b"])

    def test_the_name_of_a_file_that_is_opened_by_name_counts(self) -> None:
        self.write("a/one.yaml", "a: 1\n")
        self.ran()
        (self.root / "a/one.yaml").rename(self.root / "a/two.yaml")
        self.assertEqual(self.due(), ["a"])

    def test_markdown_counts_only_for_a_check_that_reads_it(self) -> None:
        self.write("common/README.md", "New.\n")
        self.write("guide.md", "Run it twice.\n")
        self.assertEqual(self.due(), ["c"])

    def test_own_changes_come_first_and_then_the_longest_unchecked(self) -> None:
        self.passed_on(a=2, b=1, c=3)
        self.write("common/x.hpp", "long x();\n")
        self.write("c/more.cpp", "")
        self.assertEqual(self.ran(), ["c", "b", "a"])

    def test_the_right_to_execute_counts(self) -> None:
        (self.root / "a/main.cpp").chmod(0o755)
        self.assertEqual(self.due(), ["a"])

    def test_a_failure_takes_an_earlier_pass_back(self) -> None:
        self.write("scripts/b", "exit 1")
        self.ran(1000, "b")
        self.assertEqual(self.due(), ["b"])

    def test_a_check_that_is_named_runs_although_it_is_not_due(self) -> None:
        self.assertEqual(self.ran(1000, "b"), ["b"])


class Runs(Repository):
    def test_a_failure_stays_due_and_does_not_stop_the_others(self) -> None:
        self.write("scripts/a", "exit 3")
        self.assertEqual(self.ran(), ["a", "b", "c"])
        self.assertEqual((self.turns.failed, self.due()), (["a"], ["a"]))

    def test_a_check_that_would_end_too_late_gives_way_to_a_shorter_one(self) -> None:
        self.seconds["a"] = 2000
        self.assertEqual(self.ran(1000), ["b", "c"])
        self.assertEqual((self.turns.failed, self.due()), ([], ["a"]))

    def test_a_check_that_took_longer_than_expected_is_expected_to_do_so_again(self) -> None:
        Record(self.root).add_pass("b", Pass("2027-01-01T00:00Z", 2000, "old", "old"))
        self.assertEqual(self.ran(1000), ["a", "c"])

    def test_a_check_that_runs_over_the_limit_is_stopped_and_stays_due(self) -> None:
        self.write("scripts/a", "sleep 1000")
        with mock.patch("due.OVERRUN_SECONDS", -999.5):
            self.ran(1000, "a")
        self.assertIn("a was stopped at the time limit", self.output.getvalue())
        self.assertEqual((self.turns.failed, "a" in self.due()), ([], True))

    def test_a_stopped_check_that_has_long_been_overdue_has_failed(self) -> None:
        self.write("scripts/a", "sleep 1000")
        self.seconds["a"] = 0
        with mock.patch("due.OVERRUN_SECONDS", -999.5):
            self.ran(1000, "a")
        self.assertEqual(self.turns.failed, ["a"])

    def test_a_check_ends_when_this_program_is_killed(self) -> None:
        """The check inherits the output of the program, so that output ends only with the check."""
        program = f"import due, pathlib; due.Turns(pathlib.Path({str(self.root)!r})).execute('a', 'kill -9 $PPID; sleep 1000', 0)"
        ran = subprocess.run([sys.executable, "-Bc", program], cwd=Path(__file__).parent, stdout=subprocess.PIPE, timeout=100, check=False)
        self.assertEqual(ran.returncode, -signal.SIGKILL)

    def test_an_interrupted_run_is_continued(self) -> None:
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, signal.default_int_handler))
        self.write("scripts/b", f"sleep 0.2; kill -INT {os.getpid()}; sleep 1000")
        self.assertRaises(KeyboardInterrupt, self.ran)
        self.write("scripts/b", "")
        self.assertEqual(self.ran(), ["b", "c"])

    def test_a_pass_does_not_count_if_the_files_changed_meanwhile(self) -> None:
        self.write("scripts/b", "mv b/main.cpp away; mv away b/main.cpp")
        self.ran()
        self.assertEqual(self.due(), ["b"])
        self.assertNotIn("b", Record(self.root).passes())

    def test_a_filter_in_the_environment_does_not_reach_a_check(self) -> None:
        self.write("scripts/a", "[[ -z $GTEST_FILTER ]]")
        with mock.patch.dict(os.environ, GTEST_FILTER="None"):
            self.ran()
        self.assertEqual(self.due(), [])

    def test_files_that_clang_tidy_has_not_reached_stay_due(self) -> None:
        for name in "abc":
            self.write(f"engine/{name}.cpp", f"int {name};\n")
        self.write("scripts/tidy", 'head -n 2 "${5#@}" | tee -a ran >> "$4"')  # It has time for two files.
        with mock.patch("checks.CLANG_TIDY_COMMAND", "bash scripts/tidy"):
            self.assertEqual(self.ran(), ["engine/a.cpp", "engine/b.cpp", "a", "b", "c"])
            self.assertEqual(self.due(), ["clang-tidy"])
            self.assertEqual(self.ran(), ["engine/c.cpp"])
            self.write("engine/a.cpp", "int a;  // Why.\n")
            self.write("engine/b.cpp", "int b;  // NOLINT\n")
            self.assertEqual(self.ran(), ["engine/b.cpp"])
            self.write("engine/b.cpp", "int b;\n// NOLINT\n")
            self.assertEqual(self.ran(), ["engine/b.cpp"])
        self.assertEqual(self.due(), [])

    def test_a_file_that_is_written_while_clang_tidy_runs_stays_due(self) -> None:
        self.write("engine/a.cpp", "int a;\n")
        self.write("scripts/tidy", 'echo "int a;" > engine/a.cpp; cat "${5#@}" >> "$4"')
        with mock.patch("checks.CLANG_TIDY_COMMAND", "bash scripts/tidy"):
            self.ran()
        self.assertEqual(self.due(), ["clang-tidy"])


@unittest.skipUnless((groups.ROOT / ".git").exists(), "needs a clone of Git")
class ThisProject(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.tree = Tree(groups.ROOT)
        cls.table = checks.all_checks(cls.tree)

    def reading(self, file: str) -> set[str]:
        self.assertTrue(self.tree.has(file), file)
        return {check.name for check in self.table if file in check.files()}

    def test_each_path_of_the_table_exists(self) -> None:
        source = self.tree.code("tools/checks/checks.py")
        paths = re.findall(r'"!?((?:engine|libs|backends|apps|bench|tests|tools|docs)/[\w/.-]+)"', source)
        self.assertGreater(len(paths), 50)
        self.assertEqual([path for path in paths if not self.tree.below(path)], [])

    def test_each_name_in_a_group_is_a_test_of_that_group(self) -> None:
        for group in groups.GROUPS:
            members = groups.members(groups.ROOT, group)
            for name in filter(lambda name: name.partition(".")[0] in groups.FOLDERS, group.tests.split()):
                self.assertTrue(any(test.startswith(name[:-1]) if name.endswith("*") else test == name for test in members), name)
            for helper in group.helpers.split():
                self.assertTrue(self.tree.has(f"tests/clients/{helper}.py"), helper)

    def test_each_script_runs_either_in_the_usual_tests_or_in_exactly_one_group(self) -> None:
        slow = groups.pattern(groups.ROOT, list(groups.GROUPS))
        patterns = [groups.pattern(groups.ROOT, [group]) for group in groups.GROUPS]
        for test in groups.scripts_by_test(groups.ROOT):
            self.assertEqual(sum(bool(re.search(pattern, test)) for pattern in patterns), bool(re.search(slow, test)), test)

    def test_the_tutorial_the_readme_and_the_features_of_mesos_are_in_the_usual_tests(self) -> None:
        scripts = groups.scripts_by_test(groups.ROOT)
        for test in ("clients.tutorial", "clients.readme", "clients.traffic", "clients.manual_access", "clients.module_tasks",
                     "conformance.master_acls", "conformance.rate_limiting", "conformance.reconciliation", "conformance.agent_tasks"):
            self.assertIsNone(groups.group_of(groups.ROOT, test, scripts[test]), test)

    def test_the_usual_tests_ask_only_for_programs_that_the_usual_setup_provides(self) -> None:
        """A run of the tests cannot show this on a machine where `./dev setup --all` has ever run."""
        # These programs are in iproute2 and procps, which the setup installs, or in packages that Debian requires.
        provided = {'"ip"', '"tc"', '"sysctl"', '"script"', '"mkfs.ext4"'}
        usual = [script for test, script in groups.scripts_by_test(groups.ROOT).items() if not groups.group_of(groups.ROOT, test, script)]
        asked = {(script, program) for script in groups.with_imports(groups.ROOT, usual)
                 for arguments in re.findall(r"(?<!def )\b(?:need|missing|enter_own_network)\(([^)]*)\)", self.tree.code(script))
                 for program in re.findall(r'"[^"]+"|\b[A-Z_]{2,}\b', arguments)}
        self.assertTrue(asked)
        self.assertEqual({(script, program) for script, program in asked if program not in provided}, set())

    def test_a_check_depends_on_what_it_uses_and_not_on_the_tests_of_others(self) -> None:
        self.assertEqual(self.reading("engine/master/dispatch.cpp"), {check.name for check in self.table})
        self.assertEqual(self.reading("tests/clients/store_etcd_test.py"), {"stores"})
        self.assertEqual(self.reading("tests/clients/plan_mix_test.py"), set())
        self.assertLessEqual({group.name for group in groups.GROUPS}, self.reading("tests/clients/cluster.py"))
        self.assertIn("jvm-go", self.reading("tests/clients/mesos_go_workers.go"))
        self.assertIn("labs", self.reading("docs/containers/networking.md"))
        self.assertEqual(self.reading("docs/contributors/design.md"), {"packages", "browsers"})  # They install it, and build its site.


if __name__ == "__main__":
    unittest.main()
