"""A test case that converts a folder of Compose files, without a cluster."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from cluster import MESETA

COMPOSE = pathlib.Path(subprocess.check_output([pathlib.Path(__file__).resolve().parents[2] / "tools/compose.sh", "--where"],
                                               text=True).strip())


class ComposeFolder(unittest.TestCase):
    """Docker's Compose is not in the PATH unless a test puts it there."""

    def setUp(self) -> None:
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        self.folder = self.home / "shop"
        self.folder.mkdir()
        (self.home / "tmp").mkdir()
        self.variables = {"HOME": str(self.home), "PATH": str(self.home / "bin"), "TMPDIR": str(self.home / "tmp")}
        self.wrapper: list[str] = []

    def write(self, files: dict[str, object]) -> None:
        for name, content in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(content if isinstance(content, str) else json.dumps(content, indent=1))

    def meseta(self, *arguments: str, status: int = 0, **variables: str) -> tuple[str, str]:
        """Returns the standard output in one line, and the standard error."""
        ran = subprocess.run([*self.wrapper, pathlib.Path(MESETA).resolve(), *arguments], capture_output=True, text=True, timeout=200,
                             check=False, cwd=self.folder, env={**self.variables, **variables})
        self.assertEqual(ran.returncode, status, ran.stderr)
        self.assertEqual(list((self.home / "tmp").iterdir()), [])
        return " ".join(ran.stdout.split()), ran.stderr

    def convert(self, status: int = 0, **variables: str) -> tuple[str, str]:
        return self.meseta("convert", "compose.yaml", status=status, **variables)

    def has(self, text: str, *parts: str) -> None:
        for part in parts:
            self.assertIn(part, text)
