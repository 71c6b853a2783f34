"""The runner tells a skip from a pass, and gives tests a network of their own."""

import os
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

NETWORK = os.readlink("/proc/self/ns/net")
NOBODY = ("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
UNPRIVILEGED_ROOT = ("setpriv", "--bounding-set=-sys_admin,-net_admin", "--inh-caps=-all")
PASSES = "def test_passes(self): pass\n"
SKIPS = "def test_skips(self): self.skipTest('needs a moon')\n"
SHOWS_NETWORK = """def test_shows(self):
    with socket.create_server(("127.0.0.1", 0)) as server:
        socket.create_connection(server.getsockname()).close()
    effective = open("/proc/self/status").read().split("CapEff:")[1].split()[0]
    print(os.readlink("/proc/self/ns/net"), os.geteuid(), int(effective, 16))
"""


def works(*command: str) -> bool:
    return bool(shutil.which(command[0])) and subprocess.run([*command, "true"], capture_output=True, check=False).returncode == 0


class Runner(unittest.TestCase):
    def run_cases(self, body: str, *options: str, arguments: tuple[str, ...] = (), inside: tuple[str, ...] = (),
                  end: str = "unittest.main()", required: str = "") -> subprocess.CompletedProcess[str]:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        folder.chmod(0o755)
        runner = shutil.copy(Path(__file__).with_name("runner.py"), folder)  # Where any user can read it.
        (folder / "cases").mkdir()
        (folder / "cases/beside.py").touch()
        (folder / "cases/a_test.py").write_text("import beside, os, socket, sys, unittest\nclass Cases(unittest.TestCase):\n"
                                                f"{textwrap.indent(body, '    ')}\nif __name__ == '__main__': {end}\n", encoding="utf-8")
        python = "/usr/bin/python3" if inside and os.path.exists("/usr/bin/python3") else sys.executable
        return subprocess.run([*inside, python, runner, *options, "cases/a_test.py", *arguments], cwd=folder, text=True, timeout=120,
                              capture_output=True, check=False, env={**os.environ, "REQUIRE_LINUX": required})

    def network(self, *options: str, inside: tuple[str, ...] = ()) -> list[str]:
        done = self.run_cases(SHOWS_NETWORK, *options, inside=inside)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.split()

    def test_one_case_that_passes_is_a_pass_and_the_skips_are_named(self) -> None:
        done = self.run_cases(PASSES + SKIPS)
        self.assertEqual(done.returncode, 0)
        self.assertRegex(done.stderr, "test_skips.*: needs a moon")

    def test_a_failure_stays_a_failure(self) -> None:
        self.assertEqual(self.run_cases(SKIPS + "def test_fails(self): self.fail()").returncode, 1)
        self.assertEqual(self.run_cases("@classmethod\ndef setUpClass(cls): 1 / 0\n" + PASSES).returncode, 1)
        self.assertEqual(self.run_cases(PASSES, end="1 / 0").returncode, 1)

    def test_an_expected_failure_is_a_failure(self) -> None:
        done = self.run_cases("@unittest.expectedFailure\ndef test_fails(self): misspelt()")
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("NameError", done.stderr)

    def test_without_a_case_that_ran_it_is_a_skip(self) -> None:
        for body in (SKIPS, "@classmethod\ndef setUpClass(cls): raise unittest.SkipTest('needs a moon')\n" + PASSES):
            done = self.run_cases(body)
            self.assertEqual(done.returncode, 77)
            self.assertIn("needs a moon", done.stderr)
        self.assertEqual(self.run_cases("pass").returncode, 77)
        self.assertEqual(self.run_cases(PASSES, end="pass").returncode, 77)

    def test_in_ci_only_what_is_optional_may_be_skipped(self) -> None:
        optional = SKIPS.replace("moon", "moon (optional)")
        for body, status in ((PASSES, 0), (PASSES + SKIPS, 1), (SKIPS, 1), ("pass", 1), (PASSES + optional, 0), (optional, 77)):
            self.assertEqual(self.run_cases(body, required="containers").returncode, status, body)

    def test_a_case_that_hangs_fails_with_its_place_and_the_next_one_runs(self) -> None:
        done = self.run_cases("def test_a(self): os.read(os.pipe()[0], 1)\ndef test_b(self): print('next')", "--case-timeout=2")
        self.assertEqual((done.returncode, done.stdout), (1, "next\n"))
        self.assertRegex(done.stderr, r"(?s)os\.read\(.*it takes longer than 2 s")

    def test_the_file_gets_its_arguments(self) -> None:
        done = self.run_cases("def test_shows(self): print(*sys.argv)", arguments=("--own-network", "b"),
                              end="unittest.main(argv=sys.argv[:1])")
        self.assertEqual(done.stdout, "cases/a_test.py --own-network b\n")

    def test_an_unknown_option_is_refused(self) -> None:
        self.assertEqual(self.run_cases(PASSES, "--own-moon").returncode, 2)

    def test_the_network_is_its_own_on_request(self) -> None:
        self.assertEqual(self.network()[0], NETWORK)
        if not works("unshare", "--net", *(["--map-root-user"] if os.geteuid() else [])):
            self.skipTest("needs the right to make a network namespace")
        self.assertNotEqual(self.network("--own-network")[0], NETWORK)

    def test_another_user_keeps_its_id_and_gains_no_capability(self) -> None:
        if not works(*NOBODY):
            self.skipTest("needs root")
        network, *rest = self.network("--own-network", inside=NOBODY)
        self.assertEqual(rest, ["65534", "0"])
        self.assertEqual(network != NETWORK, works(*NOBODY, "unshare", "--net", "--map-root-user"))

    def test_without_the_right_it_stays_in_the_computers_network(self) -> None:
        if os.geteuid() != 0 or not works(*UNPRIVILEGED_ROOT):
            self.skipTest("needs root")
        self.assertEqual(self.network("--own-network", inside=UNPRIVILEGED_ROOT)[0], NETWORK)


if __name__ == "__main__":
    unittest.main()
