"""A cluster whose process has another umask or fewer capabilities than the test."""

import os
import re
from pathlib import Path

from cluster import Daemon


def unit_capabilities() -> tuple[str, str]:
    """A command that runs another with the capabilities of the agent's unit."""
    unit = Path("tools/packaging/systemd/meseta-agent.service.in").read_text(encoding="utf-8")
    names = " ".join(re.findall(r"(?m)^CapabilityBoundingSet=(.*)", unit)).split()
    return "setpriv", "--bounding-set=-all" + "".join(f",+{name.removeprefix('CAP_').lower()}" for name in names)


class WrappedCluster(Daemon):
    """It makes its --work-dir itself, in a folder that all users can pass."""

    def __init__(self, umask: str, wrapper: tuple[str, ...], *flags: str) -> None:
        self.wrapper = ["sh", "-c", f'umask {umask}; exec "$@"', "sh", *wrapper]
        super().__init__("local", *flags)

    def start(self) -> None:
        if self.process is None:
            os.chmod(self.folder.name, 0o755)
            self.command[self.command.index("--work-dir") + 1] += "/new/work"
            self.command[:0] = self.wrapper
        super().start()
