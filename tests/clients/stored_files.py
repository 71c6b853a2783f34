"""Reads the folders of daemons that are still running."""

import contextlib
import os
from pathlib import Path


def stored_files(*folders: str | Path) -> dict[Path, bytes]:
    """Returns the content of each regular file below the folders, without following links.

    A daemon can remove a file or a folder at any moment, so whatever vanishes during the search is left out.
    """
    def raise_unless_vanished(error: OSError) -> None:
        if not isinstance(error, FileNotFoundError):
            raise error

    found = {}
    for folder in folders:
        for parent, _, names in os.walk(folder, onerror=raise_unless_vanished):
            for path in (Path(parent, name) for name in names):
                with contextlib.suppress(FileNotFoundError):
                    if path.is_file() and not path.is_symlink():
                        found[path] = path.read_bytes()
    assert found, f"{folders} have no files"
    return found
