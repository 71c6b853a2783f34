#!/usr/bin/env python3
"""Tests what the programs of a task can do with the files of its output."""

import os
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.parse

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Cluster, launched, meseta, started, wait_until
from docker_tasks import Tasks, grace
from rights import needs_other_users
from wrapped_cluster import WrappedCluster


class Output(unittest.TestCase):
    @needs_other_users
    def test_programs_of_any_user_open_the_output_by_its_device(self):
        for user in ("root", "nobody"):
            ran = meseta("execute", "--user", user, "--command",
                         "echo 1; echo 2 > /dev/stdout; echo 3 >> /dev/stderr; echo 4 | tee /dev/stderr")
            self.assertEqual((ran.returncode, ran.stdout, ran.stderr), (0, "1\n2\n4\n", "3\n4\n"))

    @needs_other_users
    def test_a_program_that_has_changed_its_user_opens_the_output(self) -> None:
        ran = meseta("execute", "--command", "echo 1; setpriv --reuid 65534 sh -c 'echo 2 > /dev/stdout'")
        self.assertEqual((ran.stdout, ran.stderr), ("1\n2\n", ""))

    def test_a_check_does_not_empty_the_output(self) -> None:
        cluster = started(self, Cluster())
        framework = Tasks(self, cluster, checkpoint=False)
        check = "until grep -q task stderr; do sleep 0.05; done; echo check > /dev/stderr"
        framework.start("t", "echo task >&2; exec sleep 1000",
                        health_check={"type": "COMMAND", "command": {"value": check}, "delay_seconds": 0, "timeout_seconds": 120})
        self.assertTrue(framework.is_healthy("t"))
        self.assertEqual(cluster.output("t", "stderr").split()[:2], ["task", "check"])

    def test_all_output_is_there_when_the_task_has_ended(self) -> None:
        cluster = started(self, Cluster())
        framework = Tasks(self, cluster, checkpoint=False)
        framework.start("t", "sleep 1000 & seq 300000 | tee /dev/stderr")
        framework.end("t")
        numbers = "".join(f"{number + 1}\n" for number in range(300_000))
        self.assertTrue(cluster.output("t") == cluster.output("t", "stderr") == numbers)

    def test_a_flood_that_no_file_takes_is_counted_and_can_be_killed(self) -> None:
        cluster = started(self, WrappedCluster("022", ("prlimit", f"--fsize={16 << 20}"), *RESOURCES))
        framework = Tasks(self, cluster, checkpoint=False)
        framework.start("t", "trap '' TERM; head -c 20M /dev/zero && touch written && yes", kill_policy=grace(0.2))
        framework.running("t")
        wait_until(lambda: cluster.output("t", "written") is not None)
        framework.kill("t")
        self.assertEqual(framework.end("t")[0], "TASK_KILLED")
        self.assertRegex(cluster.output("t", "stderr"), r"^meseta-init: \d{7,} bytes of stdout were lost: File too large\n$")

    def test_output_is_followed_though_the_task_empties_its_file(self):
        with tempfile.TemporaryDirectory() as folder:
            command = (f"printf '%01000d\\n' 1; until [ -e {folder}/read ]; do sleep 0.1; done; "
                       "echo 2 > stdout; echo 3")
            with subprocess.Popen([MESETA, "execute", "--command", command], stdout=subprocess.PIPE,
                                  text=True) as ran:
                self.assertEqual(ran.stdout.readline(), "1\n".zfill(1001))
                with open(f"{folder}/read", "w", encoding="utf-8"):
                    pass
                self.assertEqual(ran.stdout.read(), "2\n3\n")

    @needs_other_users
    def test_a_link_in_place_of_the_output_is_not_followed(self):
        cluster = started(self, Cluster("--max-stdout-size", "4KB"))
        with tempfile.NamedTemporaryFile("w+") as other:
            os.chmod(other.name, 0o644)
            other.write("x" * 100_000)
            other.flush()
            launched(self, cluster, "linked",
                     f"rm stdout; ln -s {other.name} stdout; seq 10000; touch done; exec sleep 1000",
                     user="nobody")
            wait_until(lambda: cluster.output("linked", "done") is not None)
            time.sleep(2)  # The size of the output is checked every second.
            self.assertEqual(os.stat(other.name).st_size, 100_000)
            self.assertEqual(os.stat(other.name).st_uid, 0)
            framework = cluster.page("/state")["frameworks"][0]["id"]
            path = f"/frameworks/{framework}/executors/linked/runs/latest/"
            with self.assertRaises(urllib.error.HTTPError) as refused:
                cluster.page("/files/read?" + urllib.parse.urlencode({"path": path + "stdout"}))
            self.assertEqual(refused.exception.code, 404)
            refused.exception.close()


if __name__ == "__main__":
    unittest.main()
