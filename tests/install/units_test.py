#!/usr/bin/env python3
"""units_test: do the installed systemd units start the installed program, and leave its tasks alone?

    tests/install/units_test.py BUILD SCRATCH

Installs the program into the folder SCRATCH.
"""

import configparser
import os
import shlex
import shutil
import signal
import subprocess
import sys
import unittest


class Units(unittest.TestCase):
    build = ""
    prefix = ""

    @classmethod
    def setUpClass(cls):
        shutil.rmtree(cls.prefix, ignore_errors=True)
        subprocess.run(["cmake", "--install", cls.build, "--prefix", cls.prefix, "--component", "program"],
                       check=True, stdout=subprocess.DEVNULL)

    def path(self, name):
        return f"{self.prefix}/lib/systemd/system/meseta-{name}.service"

    def service(self, name):
        unit = configparser.ConfigParser(interpolation=None, strict=False)
        unit.optionxform = str  # Names have upper case letters.
        with open(self.path(name), encoding="utf-8") as file:
            unit.read_file(file)
        return unit["Service"]

    def test_they_start_the_program_that_was_installed_with_them(self):
        for name in ("master", "agent", "up", "listings@"):
            program, command, *_ = self.service(name)["ExecStart"].split()
            self.assertEqual((program, command), (f"{self.prefix}/bin/meseta", name.rstrip("@")))
            self.assertTrue(os.access(program, os.X_OK))

    def test_a_reload_sends_sighup_to_the_main_process(self) -> None:
        for name in ("master", "agent", "up"):
            with subprocess.Popen(["env", "--default-signal=HUP", "sh", "-c", "echo; exec sleep 60"], stdout=subprocess.PIPE) as main:
                assert main.stdout and main.stdout.readline()
                subprocess.run(shlex.split(self.service(name)["ExecReload"].replace("${MAINPID}", str(main.pid))), check=True)
            self.assertEqual(main.returncode, -signal.SIGHUP)

    def test_the_settings_of_a_private_installation_are_in_its_folder(self):
        self.assertEqual(sorted(os.listdir(f"{self.prefix}/etc/meseta")), ["agent.yaml", "master.yaml", "up.yaml"])

    def test_an_agent_is_stopped_without_its_tasks(self):
        agent = self.service("agent")
        self.assertEqual((agent["KillMode"], agent["Delegate"]), ("process", "yes"))

    @unittest.skipUnless(shutil.which("systemd-analyze"), "needs systemd-analyze (package systemd)")
    def test_systemd_understands_them(self):
        checked = subprocess.run(["systemd-analyze", "verify", "--man=no", *map(self.path, ("master", "agent", "up", "listings@"))],
                                 capture_output=True, text=True, check=False)
        # It also reports mistakes in other units of this computer.
        told = [line for line in checked.stderr.splitlines() if "meseta" in line]
        self.assertEqual(told, [], checked.stderr)


if __name__ == "__main__":
    Units.build, Units.prefix = sys.argv.pop(1), os.path.abspath(sys.argv.pop(1))
    unittest.main()
