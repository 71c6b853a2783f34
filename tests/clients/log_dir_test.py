#!/usr/bin/env python3
"""With --log-dir a daemon keeps a copy of its log in a file, which can be rotated."""

import http.client
import os
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, os.path.dirname(__file__))

from cluster import Daemon, closed_port, meseta, started, wait_until


class LogDir(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.logs = self.folder / "var/log"

    def daemon(self, *arguments: str) -> Daemon:
        stderr = self.enterContext(open(self.folder / "stderr", "w", encoding="utf-8"))
        daemon: Daemon = started(self, Daemon(*arguments, "--logging-level=info", f"--log_dir={self.logs}", log=stderr))
        return daemon

    def request(self, daemon: Daemon, path: str, log: Path) -> None:
        """Waits until the log has the refusal."""
        connection = http.client.HTTPConnection("127.0.0.1", daemon.port)
        connection.request("GET", path)
        self.assertEqual(connection.getresponse().status, 404)
        connection.close()
        wait_until(lambda: log.is_file() and f"path={path}" in log.read_text(encoding="utf-8"))

    def test_each_daemon_has_a_file_with_the_lines_of_stderr(self) -> None:
        for kind, *flags in (["master"], ["local"], ["agent", f"--master=127.0.0.1:{closed_port(self)}"]):
            daemon, log = self.daemon(kind, *flags), self.logs / f"meseta-{kind}.log"
            self.request(daemon, "/nothing", log)
            self.assertEqual(daemon.page("/flags")["flags"]["log_dir"], str(self.logs))
            daemon.stop()
            self.assertEqual(log.read_text(encoding="utf-8"), (self.folder / "stderr").read_text(encoding="utf-8"))
            self.assertEqual(log.stat().st_mode & 0o027, 0)

    def test_the_next_process_appends(self) -> None:
        daemon, log = self.daemon("master"), self.logs / "meseta-master.log"
        self.request(daemon, "/first", log)
        daemon.stop()
        daemon.start()
        self.request(daemon, "/second", log)
        self.assertIn("path=/first", log.read_text(encoding="utf-8"))

    def test_a_renamed_file_is_used_only_while_no_new_one_can_be_made(self) -> None:
        daemon, log = self.daemon("master"), self.logs / "meseta-master.log"
        self.request(daemon, "/started", log)  # Until then it writes lines of its own.
        old = log.rename(self.logs / "old")
        log.mkdir()
        self.request(daemon, "/first", old)
        log.rmdir()
        self.request(daemon, "/second", log)
        self.assertNotIn("path=/second", old.read_text(encoding="utf-8"))

    def test_a_place_that_cannot_be_written_is_refused(self) -> None:
        (self.folder / "file").touch()
        (self.folder / "meseta-master.log").symlink_to("file")
        for place in ("", self.folder / "file", self.folder):
            refused = meseta("master", f"--work-dir={self.folder}/work", "--port=0", f"--log-dir={place}")
            self.assertEqual(refused.returncode, 2)
            self.assertRegex(refused.stderr, "^meseta: .*--log-dir")


if __name__ == "__main__":
    unittest.main()
