"""Runs a command at a terminal, where it can ask questions."""

import os
import pty
import subprocess
from collections.abc import Mapping, Sequence


def at_a_terminal(typed: bytes, words: Sequence[str], variables: Mapping[str, str]) -> tuple[int, str]:
    """Returns the exit status, and all that the terminal has shown."""
    keyboard, terminal = pty.openpty()
    try:
        os.write(keyboard, typed)
        status = subprocess.call(["/usr/bin/setsid", "--ctty", "--wait", *words], stdin=terminal, stdout=terminal, stderr=terminal,
                                 env=variables, timeout=60)
        os.write(terminal, b"\0")
        shown = b""
        while not shown.endswith(b"\0"):
            shown += os.read(keyboard, 4096)
        return status, shown[:-1].decode()
    finally:
        os.close(keyboard)
        os.close(terminal)
