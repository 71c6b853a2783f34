"""What the tests of modules in daemons share."""

import json
import tempfile
import unittest
from pathlib import Path

from cluster import MESETA, RESOURCES, Daemon, meseta, started

BUILD = Path(MESETA).resolve().parent


def loading(library: str = "", **modules: dict[str, str]) -> tuple[str, str]:
    """The flag that loads modules with their parameters: of a library that comes with Meseta, or samples."""
    place = {"name": library} if library else {"file": str(BUILD / "tests/sample_modules/libkind_samples.so")}
    listed = [{"name": name, "parameters": [{"key": key, "value": value} for key, value in parameters.items()]}
              for name, parameters in modules.items()]
    return "--modules", json.dumps({"libraries": [{**place, "modules": listed}]})


class ModuleCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))

    def write(self, name: str, text: str) -> str:
        """A reader sees the old or the new text."""
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.with_name("new").write_text(text, encoding="utf-8")
        path.with_name("new").replace(path)
        return str(path)

    def refused(self, message: str, *arguments: str) -> None:
        ran = meseta(*arguments)
        self.assertEqual((ran.returncode, ran.stdout), (2, ""), ran.stderr)
        self.assertIn(message, ran.stderr)

    def refused_start(self, message: str, *flags: str) -> None:
        self.refused(message, "local", "--port", "0", "--work-dir", str(self.folder / "refused"), *flags)

    def logging(self, *flags: str, kind: str = "local") -> Daemon:
        log = self.enterContext((self.folder / "log").open("a", encoding="utf-8"))
        return started(self, Daemon(kind, *(() if kind == "master" else RESOURCES), *flags, log=log))

    def log(self) -> str:
        return (self.folder / "log").read_text(encoding="utf-8")
