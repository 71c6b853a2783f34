#!/usr/bin/env python3
"""Tests `meseta volumes`, and the flags of `meseta execute` for volumes."""

import json
import os
import pty
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Daemon, meseta, started, wait_until
from command_case import CommandTest
from framework import scalar


class Volumes(CommandTest):
    def setUp(self) -> None:
        self.master = started(self, Daemon("master", "--allocation-interval", "50ms"))
        self.masters = f"127.0.0.1:{self.master.port}"
        self.small = self.agent("small", "cpus:1;mem:256;disk:100")
        self.large = self.agent("large", "cpus:1;mem:256;disk:1024")

    def agent(self, name: str, resources: str) -> Daemon:
        agent = started(self, Daemon("agent", "--master", self.masters, "--hostname", name, "--resources", resources))
        wait_until(lambda: name in [one["hostname"] for one in self.master.page("/slaves")["slaves"]])
        return agent

    def create(self, name: str, size: str, *flags: str) -> str:
        return self.ok("volumes", "create", name, "--role", "shop", "--size", size, *flags)

    def volumes(self, *keys: str) -> list[list[Any]]:
        return [[volume[key] for key in keys] for volume in self.json("volumes")["volumes"]]

    def run_with(self, volume: str, command: str) -> str:
        return self.ok("execute", "--master", self.masters, "--role", "shop", "--persistent-volume", volume, "--command", command)

    def test_a_volume_keeps_its_data_until_it_is_destroyed(self) -> None:
        self.assertEqual(self.create("db", "64MB"), "Created the volume db of role shop on large with 64MB\n")
        self.run_with("db:data", "head -c 3000000 /dev/urandom > data/rows")
        folder = f"{self.large.folder.name}/volumes/roles/shop/db"
        wait_until(lambda: self.rows("volumes") == [["db", "shop", "large", "unused", "no", "64MB", "2.9MB", folder]])
        for size, megabytes in (("1GB", 1024), ("8MB", 8), ("8MB", 8)):
            self.ok("volumes", "resize", "db", "--size", size)
            self.assertEqual(self.volumes("size_bytes"), [[megabytes << 20]])
            self.assertEqual(len(self.rows("reservations")), 1)
        self.assertEqual(self.run_with("db:elsewhere", "wc -c < elsewhere/rows"), "3000000\n")
        self.ok("volumes", "destroy", "db", "--yes")
        self.assertEqual((self.rows("volumes"), self.rows("reservations"), os.path.exists(folder)), ([], [], False))
        self.create("db", "64MB")
        self.assertEqual(self.run_with("db:data", "ls -A data/"), "")

    def test_a_reservation_of_the_role_is_used_first_and_stays(self) -> None:
        self.ok("reserve", "small", "--role", "shop", "--resources", "cpus:1;disk:50")
        before = self.rows("reservations")
        self.assertIn("on small", self.create("db", "40MB"))
        self.assertEqual(self.run_with("db:data", "ls -d data"), "data\n")
        self.fails("in the volume's reservation", "volumes", "resize", "db", "--size", "51MB")
        self.ok("volumes", "resize", "db", "--size", "50MB")
        self.ok("volumes", "destroy", "db", "--yes")
        self.assertEqual(self.rows("reservations"), before)

    def test_a_volume_on_another_disk(self) -> None:
        root = self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-"))
        self.agent("disks", json.dumps([{"name": "disk", "type": "SCALAR", "scalar": {"value": 2048},
                                         "disk": {"source": {"type": "PATH", "path": {"root": root}}}}]))
        self.create("fast", "1GB", "--disk", root)
        self.assertEqual(self.volumes("hostname", "path"), [["disks", f"{root}/volumes/roles/shop/fast"]])
        self.fails("of unused disk at /nowhere", "volumes", "create", "x", "--role", "shop", "--size", "1MB", "--disk", "/nowhere")

    def test_a_shared_volume_has_several_tasks_and_cannot_be_destroyed_meanwhile(self) -> None:
        self.create("files", "10MB", "--shared")
        for name in ("first", "second"):
            self.running("execute", "--name", name, "--role", "shop", "--persistent-volume", "files:files",
                         "--command", f"echo {name} >> files/log; echo written; sleep 600").until("written")
        self.assertEqual(self.run_with("files:files", "cat files/log"), "first\nsecond\n")
        self.assertEqual(self.volumes("state", "shared"), [["in-use", True]])
        self.fails("a task is using the volume files", "volumes", "destroy", "files", "--yes")

    def test_nothing_is_destroyed_by_a_slip(self) -> None:
        self.create("db", "10MB")
        self.fails("add --yes", "volumes", "destroy", "db")
        self.fails("unknown volume", "volumes", "destroy", "*", "--yes")
        for empty in ([""], ["db", "--role", ""], ["db", "--agent", ""]):
            self.fails("empty|''", "volumes", "destroy", *empty, "--yes")
        self.fails("already exists", "volumes", "create", "db", "--role", "shop", "--size", "1MB")
        self.create("db", "10MB", "--agent", "small")
        self.fails("2 volumes have the name", "volumes", "destroy", "db", "--yes")
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        for typed, left in ((b"\n", [["large"], ["small"]]), (b"y\n", [["large"]])):
            os.write(keyboard, typed)
            subprocess.call(["setsid", "--ctty", "--wait", MESETA, "volumes", "destroy", "db", "--agent", "small",
                             "--master", self.masters], stdin=terminal, stdout=terminal, stderr=terminal, timeout=60)
            self.assertEqual(self.volumes("hostname"), left)

    def test_bad_input_changes_nothing(self) -> None:
        for error, name, size in (("whole number of MB", "db", "10"), ("whole number of MB", "db", "513TB"),
                                  ("not a file name", "..", "1MB"), ("the most available is 1GB on large", "db", "512TB"),
                                  ("colon", "a:b", "1MB")):
            self.fails(error, "volumes", "create", name, "--role", "shop", "--size", size)
        self.fails("missing role", "volumes", "create", "db", "--size", "1MB")
        self.fails("unknown volume 'db' of role shop",
                   "execute", "--role", "shop", "--persistent-volume", "db:data", "--command", "true")
        self.fails("needs --role", "execute", "--persistent-volume", "db:data", "--command", "true")
        self.assertEqual(self.rows("reservations"), [])

    def test_data_of_no_volume_are_listed_and_stay(self) -> None:
        stray = Path(self.large.folder.name, "volumes/roles/shop/old")
        stray.mkdir(parents=True)
        (stray / "rows").write_text("kept")
        wait_until(lambda: self.volumes("id", "state", "path") == [["old", "unknown", str(stray)]])
        self.fails("unknown volume", "volumes", "destroy", "old", "--yes")
        self.assertEqual((stray / "rows").read_text(), "kept")

    def test_a_volume_that_only_its_agent_knows_is_not_made_again(self) -> None:
        self.create("db", "50MB", "--agent", "small")
        self.small.stop()
        self.small.command[self.small.command.index("--resources") + 1] = "cpus:1;mem:256;disk:10"
        self.small.start()
        wait_until(lambda: self.small.page("/state")["registered"])
        self.fails("on small, but is missing: .*--resources", "volumes", "create", "db", "--role", "shop", "--size", "50MB")
        Path(self.small.folder.name, "volumes/roles/shop/old/rows").mkdir(parents=True)
        self.fails("small has data for a volume old", "volumes", "create", "old", "--role", "shop", "--size", "50MB")
        self.create("old", "50MB", "--agent", "large")

    def test_a_task_in_json_chooses_its_own_path(self) -> None:
        self.create("db", "10MB")
        self.run_with("db:data", "echo kept > data/rows")
        volume, = (one for agent in self.master.page("/slaves")["slaves"] for one in agent["reserved_resources_full"].get("shop", []))
        volume["disk"]["volume"]["container_path"] = "other"
        task = {"command": {"value": "cat other/rows"}, "resources": [scalar("cpus", 0.1), scalar("mem", 32), volume]}
        self.assertEqual(self.ok("execute", "--master", self.masters, "--role", "shop", "--task", json.dumps(task)), "kept\n")

    def test_a_volume_whose_agent_is_away_is_not_made_again(self) -> None:
        self.create("db", "10MB")
        self.large.stop()
        self.master.stop()
        self.master.start()
        wait_until(lambda: "1 agent is unavailable" in meseta("volumes", MESETA_MASTER=self.masters).stderr)
        self.fails("1 agent is unavailable", "volumes", "create", "db", "--role", "shop", "--size", "10MB")
        self.large.start()
        wait_until(lambda: "unused" in meseta("volumes", MESETA_MASTER=self.masters).stdout)


if __name__ == "__main__":
    unittest.main()
