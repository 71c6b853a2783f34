#!/usr/bin/env python3
"""Files that come by FTP, and through the site's `hadoop` program."""

import os
import pathlib
import socket
import subprocess
import unittest
from unittest import mock

from cluster import Cluster, free_port, started, wait_until
from fetching import FetchTest

DEBIAN_PYTHON = "/usr/bin/python3"
# As the real one, it warns before it says what is wrong. Its files are in the folder above it.
HADOOP = """#!/bin/sh
test "$1 $2" = "fs -cat" || exit 2
echo "WARN util.NativeCodeLoader: Unable to load native-hadoop library" >&2
case $3 in
  */variables) exec env ;;
  */silent) exec sleep 600 ;;
  */endless) exec yes ;;
esac
test -e "${0%/*}/../${3##*/}" || { echo "cat: $3: No such file or directory" >&2; exit 1; }
exec cat "${0%/*}/../${3##*/}"
"""


class Ftp(FetchTest):
    def test_a_file_comes_from_a_server_with_a_login(self) -> None:
        if subprocess.run([DEBIAN_PYTHON, "-c", "import pyftpdlib"], check=False, capture_output=True).returncode:
            self.skipTest("needs the package python3-pyftpdlib")
        port = free_port()
        server = subprocess.Popen([DEBIAN_PYTHON, "-m", "pyftpdlib", "-i", "127.0.0.1", "-p", str(port), "-d", self.outside,
                                   "-u", "ann", "-P", "sesame"], stderr=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        wait_until(lambda: self.enterContext(socket.socket()).connect_ex(("127.0.0.1", port)) == 0)
        self.original("a")
        url = f"ftp://ann:sesame@127.0.0.1:{port}"
        self.refused("larger than 3 bytes", "--bytes-max", "3", "--uri", url + "/a")
        self.assertNotIn("sesame", self.refused("does not exist", "--uri", url + "/b"))
        self.assertEqual(self.files(), {})
        self.fetched("--uri", url + "/a")
        self.assertEqual(self.files(), {"a": b"text"})


class Hadoop(FetchTest):
    def setUp(self) -> None:
        super().setUp()
        self.program = pathlib.Path(self.outside, "bin", "hadoop")
        self.program.parent.mkdir()
        self.program.write_text(HADOOP)
        self.program.chmod(0o755)
        self.original("a")

    def test_each_scheme_goes_to_the_program_in_its_path(self) -> None:
        for scheme in "hdfs", "hftp", "s3", "s3a", "s3n":
            self.fetched("--hadoop-variable", f"PATH={self.program.parent}:/usr/bin:/bin", "--uri", f"{scheme}://site/a",
                         "--output", scheme)
            self.assertEqual(self.files()[scheme], b"text")

    def test_a_failure_has_its_cause_and_leaves_nothing(self) -> None:
        hadoop = ("--hadoop", str(self.program))
        self.refused("hadoop failed: cat: hdfs://site/b: No such file", *hadoop, "--uri", "hdfs://site/b")
        self.refused("larger than 9 bytes", *hadoop, "--bytes-max", "9", "--uri", "hdfs://site/endless")
        self.refused("nothing for 1 s", *hadoop, "--stall-seconds-max", "1", "--uri", "hdfs://site/silent")
        self.refused("cannot run /none: No such file or directory; see the agent's --hadoop-home",
                     "--hadoop", "/none", "--uri", "hdfs://site/a")
        self.assertNotIn("sesame", self.refused("hadoop failed", *hadoop, "--uri", "s3a://ann:sesame@site/b"))
        self.assertEqual(self.files(), {})

    def test_an_agent_gives_it_the_places_of_its_configuration_but_no_key(self) -> None:
        with mock.patch.dict(os.environ, HADOOP_CONF_DIR="/etc/site", AWS_SECRET_ACCESS_KEY="sesame"):
            cluster = started(self, Cluster("--hadoop-home", self.outside))
        framework = cluster.framework()
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, "t", {"value": "cat variables", "uris": [{"value": "hdfs://site/variables"}]})
        self.assertEqual(framework.state_of("t", "TASK_FINISHED", "TASK_FAILED")["state"], "TASK_FINISHED")
        self.assertIn("HADOOP_CONF_DIR=/etc/site\n", cluster.output("t"))
        self.assertNotIn("sesame", cluster.output("t"))


if __name__ == "__main__":
    unittest.main()
