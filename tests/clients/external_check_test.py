"""The flags, reports and shrunk scenarios of `meseta check SCENARIO -- COMMAND`."""

import json
import os
import pty
import select
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from cluster import MESETA
from side_by_side import side_by_side
from waiting import PATIENCE

PROGRAM = os.path.abspath(MESETA)
MISTAKEN = (sys.executable, os.path.abspath("docs/examples/python/workers.py"), "{master}")
CORRECT = (sys.executable, os.path.abspath("docs/examples/python/workers_repaired.py"), "{master}")
QUICKLY = ("--speed", "60", "--settle", "3s")
ONE_SEED = ("--seeds", "7", "--faults", "none", *QUICKLY)
SCENARIO = """name: small
duration: 1m
cluster: [{name: rack, count: 4, resources: "cpus:4;mem:4096"}]
"""
# Only the lost call is needed for a failure, and the last fault never strikes.
FAULTS = """faults: [{at: 20s, kind: restart, agents: rack-0000}]
external:
  faults:
    - {kind: lose_call, after: ACCEPT, number: 2}
    - {kind: break_stream, after: SUPPRESS}
"""
# It crashes at its first update, after it has printed what neither XML nor a terminal can take. The word is hard to quote, too.
CRASHING = (sys.executable, "-c", rf"""import os, sys  # Ünï{chr(27)}
sys.path.insert(0, {os.path.dirname(MISTAKEN[1])!r})
import workers
workers.Workers.updated = lambda *_: os.write(1, b'<a b="&">]]>\0\x1b[2J\xff\xef\xbf\xbf\xed\xa0\x80 last words\n') and os._exit(9)
workers.main(workers.Workers)""", "{master}")

GOAL = ("--set", "goals=[external.tasks.running == 4]")


def changed(code: str) -> tuple[str, ...]:
    """The correct framework, after this code has changed its class W."""
    return (sys.executable, "-c", f"""import os, sys, time
sys.path.insert(0, {os.path.dirname(MISTAKEN[1])!r})
import workers
from workers_repaired import RepairedWorkers as W
{code}
workers.main(W)""", "{master}")


SHORT_START = ("--start-timeout", "10s")  # For a framework that never launches a task.
GREEDY = changed("workers.NEEDS['cpus'] = 5; print('too small')")
QUITTING = changed("""updated = W.updated
W.updated = lambda self, master, status: (master.call("TEARDOWN"), sys.exit("a bug")) if status["state"] == "TASK_FAILED" else updated(
    self, master, status)""")
LATE = (*changed("""begun = time.monotonic()
def heartbeat(self, master):
    if not self.count and time.monotonic() > begun + 12:
        self.count = 1
        master.call("REVIVE")
W.heartbeat = heartbeat"""), "--count", "0")
# It ends with its stream, as Spark does.
BRITTLE = changed("""run, start = W.run, W.__init__
W.__init__ = lambda self, *more: start(self, *more) or self.info.update(failover_timeout=0)
def once(self, master):
    try:
        run(self, master)
    finally:
        os._exit(1)
W.run = once""")


class CheckCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.scenario = self.folder / "small.yaml"
        self.scenario.write_text(SCENARIO)

    def run_here(self, status: int, *command: str) -> subprocess.CompletedProcess[str]:
        ran = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=5 * PATIENCE)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran

    def check(self, status: int, *words: str) -> subprocess.CompletedProcess[str]:
        return self.run_here(status, PROGRAM, "check", "small.yaml", "--junit", "junit.xml", *words)

    def cases(self) -> dict[str, str]:
        """The type of the failure or error of each case."""
        suite = ElementTree.parse(self.folder / "junit.xml").getroot()[0]
        for total, tag in {"tests": "testcase", "failures": "failure", "errors": "error"}.items():
            self.assertEqual(int(suite.attrib[total]), len(list(suite.iter(tag))))
        return {case.attrib["name"]: "".join(part.get("type", "") for part in case) for case in suite.iter("testcase")}


class Flags(CheckCase):
    def test_what_cannot_be_done_is_refused_by_name_before_the_command_starts(self) -> None:
        for flags in ("--speed 0.5", "--speed 1001", "--speed fast", "--settle 0s", "--settle 2h", "--start-timeout 5", "--repeat 101",
                      "--repeat 2 --fail-fast", "--history h --seeds 1", "--jobs 0", "--faults lose_cal", "--faults decline_all",
                      "--out small.yaml", "--junit no/such.xml", "--junit ./small.yaml", "--junit"):
            with self.subTest(flags):
                ran = self.run_here(2, PROGRAM, "check", "small.yaml", *flags.split(), "--", "touch", "started")
                self.assertIn(f"meseta: {flags.split()[0]}: ", ran.stderr)
        self.assertEqual(os.listdir(self.folder), ["small.yaml"])

    def test_some_flags_need_a_command(self) -> None:
        for flags in ("--speed 2", "--settle 5s", "--start-timeout 5s", "--kill", "--restart", "--repeat 2", "--faults lose_call"):
            self.assertRegex(self.check(2, *flags.split()).stderr, f"{flags.split()[0]}: .* add `-- COMMAND`")

    def test_a_goal_of_an_external_framework_needs_a_command(self) -> None:
        self.assertIn("-- COMMAND", self.check(2, "--set", "goals=[external.tasks.running == 4]").stderr)

    def test_a_command_follows_two_dashes(self) -> None:
        self.assertIn("`--` before a command", self.check(2, "true").stderr)
        self.assertIn("missing COMMAND", self.check(2, "--", "").stderr)
        self.assertIn("no COMMAND follows", self.check(0, "--seeds", "1", "--").stderr)
        self.assertIn("missing SCENARIO", self.run_here(2, PROGRAM, "check", "--", *CORRECT).stderr)
        self.run_here(0, PROGRAM, "check", "--seeds", "1", "--", "small.yaml")

    def test_junit_needs_no_command(self) -> None:
        self.check(4, "--seeds", "3..4", "--require-coverage")
        self.assertEqual(self.cases(), {"seed 3": "", "seed 4": "", "coverage": "coverage"})


class Reports(CheckCase):
    def test_a_pass_says_which_faults_struck(self) -> None:
        plain = json.loads(self.check(0, "--seeds", "1", "--json").stdout)
        self.scenario.write_text(SCENARIO + FAULTS)
        result = json.loads(self.check(4, "--faults", "none", *QUICKLY, "--for", "1s", "--jobs", "1", "--require-coverage",
                                       "--json", "--", *CORRECT).stdout)
        self.assertLess(plain.keys(), result.keys())
        self.assertEqual((result["faults_struck"], result["kinds_missing"]), ({"lose_call": 1, "restart": 1}, ["break_stream"]))
        self.assertEqual(self.cases(), {"seed 1": "", "coverage": "coverage"})

    def test_a_command_that_cannot_start_is_no_pass(self) -> None:
        ran = self.check(2, "--jobs", "1", "--", "./absent")
        self.assertRegex(ran.stderr, "no verdict on seed 1: .*absent")
        self.assertIn("nothing was tested", ran.stdout)
        self.assertEqual(self.cases(), {"seed 1": "no-verdict"})

    def test_a_framework_that_launches_nothing_is_no_pass(self) -> None:
        ran = self.check(2, *ONE_SEED, *SHORT_START, "--", *CORRECT, "--count", "0")
        self.assertIn("did not launch any tasks", ran.stderr)
        self.assertNotIn("no seed failed", ran.stdout)

    def test_a_check_in_which_no_fault_struck_is_no_pass(self) -> None:
        # The fault of this seed waits for a second launch.
        one_task = ("--seeds", "12", "--faults", "rescind_offer", *QUICKLY, "--", *CORRECT, "--count", "1")
        ran = self.check(2, *one_task)
        self.assertRegex(ran.stderr, "no fault struck in 1 seed: .* --seeds")
        self.assertNotIn("no seed failed", ran.stdout)
        self.assertEqual(self.cases(), {"seed 12": "", "check": "incomplete"})
        self.check(4, "--require-coverage", *one_task)

    def test_faults_wait_for_the_first_launch(self) -> None:
        self.scenario.write_text(SCENARIO + "faults: [{at: 20s, kind: kill_tasks, agents: rack, size: 100%}]\n"
                                 "external: {faults: [{kind: repeat_update, after: UPDATE}]}")
        result = json.loads(self.check(0, *ONE_SEED, "--repeat", "0", "--json", "--", *LATE).stdout)
        self.assertEqual((result["faults_struck"], result["tasks"]), ({"kill_tasks": 1, "repeat_update": 1}, 2))

    def test_fail_fast_ends_at_the_first_failure_and_writes_no_scenario(self) -> None:
        self.check(3, "--faults", "none", *QUICKLY, "--jobs", "1", "--fail-fast", "--", *CRASHING)
        self.assertEqual(self.cases(), {"seed 1": "crashed"})
        self.assertEqual(sorted(os.listdir(self.folder)), ["junit.xml", "small.yaml"])

    def interrupted_at(self, progress: bytes, *words: str) -> tuple[int, str]:
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        check = self.enterContext(subprocess.Popen([PROGRAM, "check", "small.yaml", "--junit", "junit.xml", *words], cwd=self.folder,
                                                   stdout=subprocess.PIPE, stderr=terminal, text=True))
        self.addCleanup(check.kill)
        os.close(terminal)
        shown = b""
        while progress not in shown:
            self.assertTrue(select.select([screen], [], [], PATIENCE)[0], shown)
            shown += os.read(screen, 4096)
        check.send_signal(signal.SIGINT)
        text = check.communicate(timeout=PATIENCE)[0]
        return check.returncode, text

    def test_an_interrupted_check_is_no_pass(self) -> None:
        self.assertEqual(self.interrupted_at(b"50 waiting; also a run without faults", "--jobs", "1", "--", *CORRECT)[0], 2)
        self.assertEqual(self.cases(), {"check": "incomplete"})

    def test_interrupted_shrinking_reports_the_failure(self) -> None:
        status, text = self.interrupted_at(b"shrinking", *ONE_SEED, "--jobs", "1", "--repeat", "100", "--", *CRASHING)
        self.assertEqual(status, 3)
        self.assertIn("crashed: 1 of 1 seed (7)", text)


class WithoutFaults(CheckCase):
    def test_a_failure_there_leaves_no_verdict_on_faults(self) -> None:
        self.scenario.write_text(SCENARIO + FAULTS)
        text = self.check(3, "--seeds", "3..6", *QUICKLY, "--", *CRASHING).stdout
        self.assertRegex(text, r"(?s)crashed: without faults\n.*offers: it .* last words\n.*no verdict on faults\n$")
        self.assertEqual((self.cases(), sorted(os.listdir(self.folder))), ({"seed 3": "crashed"}, ["junit.xml", "small.yaml"]))
        again = text.partition("repeat with: ")[2].partition("\n")[0]
        self.assertIn("1 of 1 seed failed without faults", self.run_here(3, "bash", "-c", again).stdout)

    def test_no_seed_counts_before_that_run_has_passed(self) -> None:
        slow = changed("workers.NEEDS['cpus'] = 5; W.heartbeat = lambda *_: os.environ['MESETA_SEED'] == '0' or os._exit(1)")
        result = json.loads(self.check(2, "--seeds", "1..2", *QUICKLY, "--set", "faults=[{at: 0s, kind: restart, agents: rack}]",
                                       *SHORT_START, "--fail-fast", "--json", "--", *slow).stdout)
        self.assertEqual((result["without_faults"], result["seeds"], result["failures"]), ("no-verdict", 0, []))

    def test_a_framework_that_fits_nowhere_is_not_accused(self) -> None:
        ran = self.check(2, "--seeds", "1..2", *QUICKLY, *GOAL, *SHORT_START, "--", *GREEDY)
        self.assertRegex(ran.stderr,
                         r"(?s)did not launch any tasks.* it declined \d+ offers, the largest of which had cpus:4;.*mem:4096.*too small")
        self.assertEqual(ran.stdout, "nothing was tested: the run without faults has no verdict\n")

    def test_the_first_launch_has_the_whole_duration(self) -> None:
        self.check(0, "--seeds", "1", "--faults", "none", "--speed", "1", "--settle", "3s", "--start-timeout", "8s", "--", *LATE)

    def test_a_repeat_needs_that_run_only_if_nothing_was_launched(self) -> None:
        self.scenario.write_text(SCENARIO + FAULTS + "    - {kind: break_stream, after: SUBSCRIBE}\n")
        for status, command, result in ((3, MISTAKEN, ""), (2, GREEDY, "no-verdict")):
            ran = self.check(status, *ONE_SEED, *GOAL, *SHORT_START, "--repeat", "0", "--json", "--", *command)
            self.assertEqual(json.loads(ran.stdout)["without_faults"], result)


class GivingUp(CheckCase):
    def test_it_fails_with_a_goal_and_is_counted_without(self) -> None:
        self.scenario.write_text(SCENARIO + "external: {tasks: [{duration: 3s, fail: 100%}]}")
        self.assertRegex(self.check(3, *ONE_SEED, *GOAL, "--repeat", "0", "--", *QUITTING).stdout, r"(?s)\nmisses-goal: .*a bug\n")
        self.assertIn("no seed failed, but the framework gave up in 1 of 1 seed (7)\n", self.check(0, *ONE_SEED, "--", *QUITTING).stdout)

    def test_an_end_with_the_stream_is_told_once_and_is_no_failure(self) -> None:
        text = self.check(0, "--seeds", "1..4", "--faults", "break_stream,new_leader", *QUICKLY, *GOAL, "--", *BRITTLE).stdout
        self.assertEqual(text.count("failover_timeout of 0"), 1)

    def test_such_a_framework_is_still_tested(self) -> None:
        self.check(3, *ONE_SEED, *GOAL, "--repeat", "0", "--", *BRITTLE, "--count", "3")
        self.assertEqual(self.cases(), {"seed 7": "misses-goal"})


class Shrinking(CheckCase):
    def test_only_the_fault_that_is_needed_stays(self) -> None:
        self.scenario.write_text(SCENARIO + FAULTS)
        ran = self.check(3, *ONE_SEED, "--repeat", "1", "--set", "cluster.rack.count=5", "--json", "--", *MISTAKEN)
        [failure] = json.loads(ran.stdout)["failures"]
        self.assertEqual([failure[key] for key in ("seed", "rule", "faults", "repetitions_failed", "repetitions", "minimal")],
                         [7, "does-not-reconcile", ["lose_call"], 1, 1, True])
        shrunk = (self.folder / failure["scenario"]).read_text()
        for part in (failure["again"], "failed in 1 of 1 repetition", "count: 5", "kind: lose_call"):
            self.assertIn(part, shrunk)
        self.assertEqual(shrunk.count("kind: "), 1)

    def test_a_failure_that_does_not_come_again_keeps_the_command_that_showed_it(self) -> None:
        once = ("sh", "-c", 'mkdir "$0" && exec "$@"', str(self.folder / "started"), *CRASHING)
        text = self.check(3, *ONE_SEED, "--jobs", "1", "--repeat", "2", "--set", "policy={\nmasters: 1}", "--", *once).stdout
        self.assertRegex(text, r"not shrunk, .* failed in 0 of 2 repetitions \(2 without a verdict\)")
        self.assertRegex(text, r"repeat with: .* check small.yaml --set .* --jobs 1 .* -- sh ")

    def test_any_command_is_repeated_and_any_output_stays_text(self) -> None:
        (self.folder / "job.sh").write_text("true")
        (self.folder / "log.swf").write_text("1 0 0 5 1 -1 -1 1 5 -1 1 1 1 1 1 1 -1 -1\n")
        self.scenario.write_text(SCENARIO + "jobs: [{name: job, command: ./job.sh, files: [job.sh]}]\n"
                                 "traces: [{format: swf, jobs: log.swf}]\nframeworks: [{name: log, trace: {}}]\n"
                                 "external: {faults: [{kind: lose_call, after: ACCEPT}]}")
        in_seeds = [word.replace("workers.Workers.updated", "if os.environ['MESETA_SEED'] != '0': workers.Workers.updated")
                    for word in CRASHING]
        mine = self.folder / "it's out/small-1.yaml"
        mine.parent.mkdir()
        mine.write_text("mine")
        text = self.check(3, "--seeds", "1..2", "--faults", "none", *QUICKLY, "--repeat", "2", "--out", "it's out", "--", *in_seeds).stdout
        self.assertIn("crashed: 2 of 2 seeds (1, 2)\n", text)
        self.assertIn("shrunk to no fault: it's out/small-1-2.yaml, which failed in 2 of 2 repetitions\n", text)
        self.assertEqual(text.count("repair: "), 1)
        self.assertRegex(text, r"\?\[2J.* last words\n")
        self.assertNotIn("\x1b", text)
        self.assertEqual(self.cases(), {"seed 1": "crashed", "seed 2": "crashed"})
        again = text.partition("repeat with: ")[2].partition("\n")[0]
        self.assertIn(f"repeat with: {again}\n", self.run_here(3, "bash", "-c", again).stdout)
        self.assertEqual((mine.read_text(), len(os.listdir(mine.parent))), ("mine", 2))


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
