"""Tests bench/against.py in a repository of its own, whose programs print the times that the test gives them."""

import itertools
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))

from against import Comparison, Sample, Side, compare

# A target is its source, without the first line.
DEV = """#!/bin/sh -e
shift 2
mkdir -p build/bench
for target; do
  name=${target#bench_}
  tail -n +2 "bench/$name.cpp" >"build/bench/$name"
  chmod +x "build/bench/$name"
done
"""

# The results are lines with a name and its JSON. A script of the shell starts much faster than one of Python.
PROGRAM = """#include "bench/parts.hpp"
#!/bin/sh
results='%s'
for flag; do
  case $flag in
    --benchmark_list_tests=true) echo "$results" | cut -d ' ' -f 1; exit ;;
    --benchmark_filter=*) pattern=${flag#*=} ;;
  esac
done
echo "$results" | awk -v pattern="$pattern" '$1 ~ pattern { found++; $1 = ""; result = $0 }
  END { if (found != 1 || !result) { print "a wrong result" > "/dev/stderr"; exit 1 } print result }'
"""


def compared(before: Iterable[float], after: Iterable[float]) -> Comparison:
    old, new = iter(before), iter(after)
    return compare(lambda: Sample(next(old), ""), lambda: Sample(next(new), ""), 10, 1.05)


class Verdicts(unittest.TestCase):
    def test_a_steady_difference_is_a_change_after_all_rounds(self) -> None:
        for time, verdict in ((106, "slower"), (94, "faster")):
            comparison = compared([100] * 10, [time] * 10)
            self.assertEqual((comparison.verdict(), len(comparison.after)), (verdict, 10))

    def test_a_difference_within_the_threshold_is_the_same_after_three_rounds(self) -> None:
        comparison = compared([100] * 10, [104] * 10)
        self.assertEqual((comparison.verdict(), len(comparison.after)), ("same", 3))

    def test_one_disturbed_round_neither_makes_nor_hides_a_change(self) -> None:
        for at in range(10):
            disturbed = [300 if i == at else 100 for i in range(10)]
            self.assertEqual(compared([100] * 10, disturbed).verdict(), "same")
            self.assertEqual(compared(disturbed, [120] * 10).verdict(), "slower")

    def test_rounds_that_disagree_are_unclear(self) -> None:
        self.assertEqual(compared([100] * 10, [130, 130, 130, 90, 130, 130, 90, 130, 130, 130]).verdict(), "unclear")

    def test_a_machine_that_gets_slower_and_slower_is_no_change(self) -> None:
        times = (100 * 1.1 ** turn for turn in itertools.count())
        self.assertEqual(compared(times, times).verdict(), "same")

    def test_noise_is_told_from_change(self) -> None:
        noise = random.Random(1)

        def verdicts(factor: float) -> list[str]:
            return [compared([noise.uniform(100, 120) for _ in range(10)], [factor * noise.uniform(100, 120) for _ in range(10)]).verdict()
                    for _ in range(300)]
        self.assertLessEqual(set(verdicts(1)), {"same", "unclear"})
        self.assertGreater(verdicts(1.25).count("slower"), 290)


class Command(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "bench").mkdir()
        shutil.copy(ROOT / "bench/against.py", self.root / "bench")
        (self.root / ".gitignore").write_text("/build/\n")
        (self.root / "dev").write_text(DEV)
        (self.root / "dev").chmod(0o755)
        (self.root / "bench/queue.cpp").write_text("// With a harness of its own.\n")
        self.git("init")
        self.commit("early")
        self.write("queue", {"push/n:1": {"cpu_time": 10}, "push/n:10": {"cpu_time": 10}, "pop/manual_time": {"real_time": 10}})
        self.commit("base")

    def git(self, *arguments: str) -> None:
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *arguments], cwd=self.root, check=True,
                       capture_output=True, env={"PATH": os.environ["PATH"]})

    def commit(self, tag: str) -> None:
        self.git("add", ".")
        self.git("commit", "-m", tag)
        self.git("tag", tag)

    def write(self, part: str, results: dict[str, dict[str, object]]) -> None:
        usual = {"real_time": 1, "cpu_time": 1, "time_unit": "us", "label": "a"}
        lines = (f"{name} {json.dumps({'benchmarks': [usual | result]}) if result else ''}" for name, result in results.items())
        (self.root / f"bench/{part}.cpp").write_text(PROGRAM % "\n".join(lines))

    def against(self, status: int, *flags: str) -> str:
        ran = subprocess.run([sys.executable, self.root / "bench/against.py", "--rounds", "5", "--against", *flags],
                             capture_output=True, text=True, check=False)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stderr if status == 2 else ran.stdout

    def test_what_is_slower_in_the_work_tree_is_named(self) -> None:
        self.write("queue", {"push/n:1": {"cpu_time": 10_000, "time_unit": "ns", "real_time": 99}, "push/n:10": {"cpu_time": 20},
                             "pop/manual_time": {"real_time": 5, "cpu_time": 99, "label": "b"}})
        printed = self.against(1, "base")
        self.assertRegex(printed, r"\nsame +10 us +10 us +1.00 .* queue push/n:1\n")
        self.assertRegex(printed, r"\nfaster +10 us +5 us +0.50 .* queue pop/manual_time \(another digest\)\n")
        self.assertRegex(printed, r"\n1 slower, 1 faster, 0 unclear, 1 same\nslower +10 us +20 us +2.00 .* queue push/n:10\n$")
        self.assertIn("0 slower, 0 faster, 0 unclear, 1 same", self.against(0, "base", "--threshold", "150", "--benchmark_filter=n:10"))

    def test_another_commit_is_not_mistaken_for_the_one_before(self) -> None:
        self.write("queue", {"push/n:1": {"cpu_time": 20}})
        self.commit("slow")
        self.against(1, "base")
        self.against(0, "slow")

    def test_what_only_one_side_has_is_named(self) -> None:
        self.write("queue", {"push/n:1": {"cpu_time": 10}, "peek": {"cpu_time": 10}})
        self.write("codecs", {"read": {"cpu_time": 10}})
        printed = self.against(0, "base")
        self.assertIn("codecs: not compared, as commit 'base' does not have it", printed)
        self.assertIn("queue peek: not compared, as only the work tree has it", printed)
        self.assertIn("queue push/n:10: not compared, as only commit 'base' has it", printed)
        self.assertIn("commit 'base' has no benchmark 'codecs'; it has queue", self.against(2, "base", "codecs"))

    def test_wrong_requests_are_refused_by_name(self) -> None:
        for flags, words in ((["nowhere"], "'nowhere': expected a commit"), (["base:dev"], "'base:dev': expected a commit"),
                             (["^base"], "'^base': expected a commit"),
                             (["early"], "commit 'early' has none of the benchmarks"), (["base", "daemon"], "'daemon': expected a bench"),
                             (["base", "--rounds", "4"], "from 5 to 100"), (["base", "--benchmark_filter=("], "--benchmark_filter: '('")):
            self.assertIn(words, self.against(2, *flags))
        self.assertFalse((self.root / "build").exists())
        self.assertIn("matches 'nothing'", self.against(2, "base", "--benchmark_filter=nothing"))

    def test_a_wrong_result_ends_the_comparison(self) -> None:
        self.write("queue", {"push/n:1": {}})
        self.assertRegex(self.against(2, "base"), "the work tree: 'build/bench/queue .*' has failed:\na wrong result")

    def test_a_commit_that_cannot_be_built_is_named(self) -> None:
        (self.root / "dev").write_text("#!/bin/sh\nexit 1\n")
        self.commit("broken")
        (self.root / "dev").write_text(DEV)
        self.assertIn("commit 'broken' cannot be built", self.against(2, "broken"))


class RealProgram(unittest.TestCase):
    def test_its_output_is_understood(self) -> None:
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (root / "build/bench").mkdir(parents=True)
        (root / "build/bench/part").symlink_to(Path(os.environ.get("PART", "build/bench/tiny_limiter")).resolve())
        side = Side("it", root, ["--tiny"])
        names = side.benchmarks("part")
        first, again, last = (side.measure("part", name) for name in (names[0], names[0], names[-1]))
        self.assertRegex(first.digest, "^[0-9a-f]{32}$")
        self.assertEqual(first.digest, again.digest)
        self.assertNotEqual(first.digest, last.digest)


if __name__ == "__main__":
    unittest.main()
