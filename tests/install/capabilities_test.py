#!/usr/bin/env python3
"""Runs tests of containers with only the capabilities that the agent's unit has.

    tests/install/capabilities_test.py                 from the root of the repository; Capabilities.NAME chooses a case
    tests/install/capabilities_test.py COMMAND...      runs any other test in this way
"""

import os
import re
import sys
import unittest
from pathlib import Path

from commands import require, require_namespaces, require_program, run, succeeds

UNIT = Path("tools/packaging/systemd/meseta-agent.service.in").read_text(encoding="utf-8")
CAPABILITIES = " ".join(re.findall(r"(?m)^CapabilityBoundingSet=(.*)", UNIT)).split()
BOUNDED = ["setpriv", "--bounding-set=-all" + "".join(f",+{name.removeprefix('CAP_').lower()}" for name in CAPABILITIES)]
SKIPPED = 77  # The exit status of tests/runner.py.
# The other cases of these files make the agent do the same with its capabilities, only for other requests or packets.
TESTS = {"manual_containers": ["Isolation"], "exec": ["Isolated"], "images": ["Images"],
         "ports": ["Ports.test_only_a_task_that_listens_on_a_foreign_port_is_killed", "Ports.test_a_detached_process_with_ipv6_is_found",
                   "Ports.test_a_recovered_task_is_watched"],
         "cni": ["Networks.test_the_commands_of_the_page", "Networks.test_a_port_of_the_task_is_mapped",
                 "Networks.test_names_are_readable_for_any_user", "Networks.test_an_image_gets_the_names_unless_a_volume_replaces_them",
                 "Networks.test_checks_run_in_the_network_and_its_ports_are_not_watched", "Networks.test_other_tasks_get_port_mapping",
                 "Networks.test_a_custom_executor_reaches_its_agent_and_has_statistics"],
         "port_mapping": ["Connectivity.test_tcp", "Connectivity.test_icmp", "Connectivity.test_containers_have_the_settings_of_the_host"]}


class Capabilities(unittest.TestCase):
    def test_they_are_enough_for_the_isolators(self) -> None:
        require_namespaces()
        require_program("setpriv", "util-linux")
        require(succeeds(*BOUNDED, "true"), "the right to drop capabilities")
        for file, tests in TESTS.items():
            with self.subTest(file):
                said = run("sh", "-c", f'"$@" || test $? = {SKIPPED}', "sh",
                           *BOUNDED, sys.executable, "tests/runner.py", "--own-network", f"tests/clients/{file}_test.py", *tests)
                if "no case ran" in said:
                    self.skipTest("; ".join(re.findall(r"(?m)^skipped .*?: (.*)", said)))

    def test_the_page_names_each(self) -> None:
        section = Path("docs/reference/daemons.md").read_text(encoding="utf-8").split("\n## Capabilities of the agent\n")[1]
        table = "".join(re.findall(r"(?m)^\|.*", section.split("\n## ")[0]))
        self.assertEqual(set(re.findall(r"CAP_\w+", table)), set(CAPABILITIES))


if __name__ == "__main__":
    if sys.argv[1:] and not sys.argv[1].startswith("Capabilities."):
        os.execvp(BOUNDED[0], BOUNDED + sys.argv[1:])
    unittest.main()
