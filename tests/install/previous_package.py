"""Makes the package from which the upgrade is tested.

It has the programs of a release, or the present ones if no release is there. Its master runs as root, so the upgrade meets state that
belongs to root.
"""

import re
import shutil
import sys
from pathlib import Path

from commands import run

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

from releases import RELEASES, Release


def remove_lines(file: Path, pattern: str) -> None:
    file.write_text(re.sub(f"(?m)^(?:{pattern}).*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")


def previous_releases() -> list[Release | None]:
    """Those from which an upgrade is tested, or None if there are none."""
    usable: list[Release | None] = [release for release in RELEASES if not release.problem]
    return usable or [None]


def make_previous(present: Path, release: Release | None, scratch: Path, previous: Path) -> str:
    """Returns which programs it has."""
    run("dpkg-deb", "--raw-extract", present, scratch)
    for program in release.folder.glob("meseta*") if release else ():
        shutil.copy(program, scratch / "usr/bin")
    remove_lines(scratch / "usr/lib/systemd/system/meseta-master.service", "User=|StateDirectory=|LogsDirectory=|Capability")
    for name in ("master", "agent"):
        remove_lines(scratch / f"etc/meseta/{name}.yaml", "log_dir:")
    (scratch / "DEBIAN/md5sums").unlink()
    version = run(scratch / "usr/bin/meseta", "version").split()[1].rstrip(",")
    control = scratch / "DEBIAN/control"
    control.write_text(re.sub(r"(?m)^Version: .*", f"Version: {version}~previous", control.read_text(encoding="utf-8")), encoding="utf-8")
    run("dpkg-deb", "-Znone", "--build", scratch, previous)
    return f"the programs of the {release.name}" if release else "the present programs"
