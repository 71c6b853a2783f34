"""The samples of stored data in tests/stored: which samples each release has, and how they are packed and unpacked."""

import json
import os
import re
import tarfile
from pathlib import Path
from typing import Any

SAMPLES = Path(__file__).resolve().parents[1] / "stored"
STORES = ("registry", "backup", "agent", "local", "state_folder", "compose", "machine", "export", "usage", "history", "import")
# These releases could not write all stores yet.
STORES_LACKING = {"c181436": ("backup", "state_folder", "compose", "machine", "export", "usage", "import"),
                  "aa9b17a6": ("backup", "compose", "machine", "export", "usage"),
                  "b4710ca9": ("machine", "export")}
# The releases write all files below this folder, which exists only in the mount namespace of the writer.
ORIGIN = Path("/srv/meseta-sample")
HOSTNAME = "sample-host"
# Linux never gives a process this id.
UNUSED_PID = 2**22 + 1


def sampled_commits() -> list[str]:
    """Returns the releases that must have samples. An import of releases.py would move a test into the slow group `upgrades`."""
    released = re.findall(r'Release\("[^"]*", "(\w+)"', Path(__file__).with_name("releases.py").read_text(encoding="utf-8"))
    return sorted({*STORES_LACKING, *released, *(folder.name for folder in SAMPLES.iterdir() if folder.is_dir())})


def stores_of(commit: str) -> list[str]:
    return [store for store in STORES if store not in STORES_LACKING.get(commit, ())]


def pack(folder: Path, commit: str, store: str) -> None:
    """Saves the folder as a sample. An archive keeps the modes, links and empty folders that Git would lose."""
    def without_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
        member.uid, member.gid, member.uname, member.gname, member.mtime = 0, 0, "", "", 0
        return member

    for file in folder.rglob("pid"):
        file.write_text(f"{UNUSED_PID}\n")
    with tarfile.open(SAMPLES / commit / f"{store}.tar.xz", "w:xz") as archive:
        archive.add(folder, store, filter=without_owner)


def unpack(commit: str, store: str, parent: Path) -> Path:
    """Returns a copy of the sample in `parent`.

    The files belong to this user, and are too new for the garbage collection. Links and settings name the new place instead of ORIGIN.
    """
    with tarfile.open(SAMPLES / commit / f"{store}.tar.xz") as archive:
        # The default filter of Python 3.14 would change modes and refuse absolute links.
        setattr(archive, "extraction_filter", lambda member, _: member)
        for member in archive:
            member.uid, member.gid = os.geteuid(), os.getegid()
            member.linkname = member.linkname.replace(str(ORIGIN), str(parent))
            archive.extract(member, parent)
    for path in (parent / store).rglob("*"):
        os.utime(path, follow_symlinks=False)
        if path.name in ("agent.yaml", "master.yaml"):
            path.write_text(path.read_text().replace(str(ORIGIN), str(parent)))
    return parent / store


def expected(commit: str, store: str) -> Any:
    """Returns what the release has reported about the content of the sample."""
    return json.loads((SAMPLES / commit / f"{store}.json").read_text(encoding="utf-8"))
