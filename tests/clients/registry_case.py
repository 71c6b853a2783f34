"""Test cases with `meseta registry`."""

import subprocess
import tempfile
from pathlib import Path

from cluster import free_port, meseta
from identity_test import Identity, Program
from master_client import Json, MasterClient, credentials

ADMIN = (*credentials("admin"), "--acl-admins", "admin")


def denied(user: str) -> Json:
    return {"permissive": True, "run_tasks": [{"principals": {"type": "NONE"}, "users": {"values": [user]}}]}


class RegistryCase(Identity):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / "backup"

    def registry(self, *arguments: str | Path) -> str:
        ran = meseta("registry", *arguments)
        self.assertEqual((ran.returncode, ran.stderr), (0, ""))
        return ran.stdout

    def refused(self, why: str, *arguments: str | Path) -> None:
        ran = meseta("registry", *arguments)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""))
        self.assertIn(why, ran.stderr)
        self.assertNotIn("sesame", ran.stderr)

    def does_not_start(self, why: str, *command: str) -> None:
        ran = subprocess.run([*command, "--port", str(free_port())], capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(ran.returncode, 2)
        self.assertIn(why, ran.stderr)

    def deny(self, master: Program, user: str) -> None:
        self.assertEqual(MasterClient(master, "admin").send("PUT", "/acls", denied(user))[:2], (200, b""))

    def assert_denied(self, master: Program, user: str) -> None:
        self.assertEqual(MasterClient(master, "admin").page("/acls"), denied(user))
