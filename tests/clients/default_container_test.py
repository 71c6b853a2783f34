"""--default-container-info is held to the table of fields when an agent starts."""

import json
import subprocess
import tempfile
import unittest

from cluster import free_port, meseta

NO_NETWORK = {"image": "busybox", "network": "NONE"}


def flag(**container: object) -> str:
    return "--default-container-info=" + json.dumps({"type": "MESOS", **container})


def execute(*flags: str) -> subprocess.CompletedProcess[str]:
    return meseta("execute", "--command", "true", *flags)


class DefaultContainer(unittest.TestCase):
    def test_a_refused_field_stops_the_start(self) -> None:
        work = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        done = meseta("local", "--work-dir", work, "--port", str(free_port()), flag(docker=NO_NETWORK))
        self.assertEqual(done.returncode, 2)
        self.assertIn("--default-container-info: mesos: docker.network=NONE: needs --containerizers=docker", done.stderr)

    def test_a_harmless_field_gets_a_warning(self) -> None:
        done = execute(flag(hostname="a"), "--containerizers=process")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("warning: --default-container-info: process: hostname is ignored", done.stderr)
        self.assertNotIn("--default-container-info", execute(flag()).stderr)

    def test_one_containerizer_must_accept_it(self) -> None:
        limited = flag(rlimit_info={"rlimits": [{"type": "RLMT_NOFILE", "soft": 99, "hard": 99}]})
        self.assertEqual(execute(limited, "--containerizers=process").returncode, 2)
        done = execute(limited, "--containerizers=process,mesos", "--isolation=posix/rlimits")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("warning: --default-container-info: process: rlimit_info.rlimits", done.stderr)

    def test_a_type_that_nothing_runs_gets_a_warning(self) -> None:
        self.assertIn("type: no containerizer in --containerizers supports this type",
                      execute(flag(type="DOCKER", docker=NO_NETWORK)).stderr)


if __name__ == "__main__":
    unittest.main()
