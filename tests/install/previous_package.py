"""Makes the package from which the upgrade is tested.

It has the programs of a release, if MESETA_RELEASED names its `meseta` or an archive of it is beside the checkout. Otherwise
it has the present programs. Its master runs as root, so the upgrade meets state that belongs to root.
"""

import glob
import os
import re
import shutil
from pathlib import Path

from commands import run, succeeds

ARCHIVES = "../shared/released/*.tar.xz"


def remove_lines(file: Path, pattern: str) -> None:
    file.write_text(re.sub(f"(?m)^(?:{pattern}).*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")


def releases() -> list[str | None]:
    """The archives from which an upgrade is tested, or None if there are none."""
    archives = [] if "MESETA_RELEASED" in os.environ else sorted(glob.glob(ARCHIVES))
    return [*archives] if archives else [None]


def make_previous(present: Path, archive: str | None, scratch: Path, previous: Path) -> str:
    """Returns which programs it has."""
    run("dpkg-deb", "--raw-extract", present, scratch)
    programs = "the released programs"
    if "MESETA_RELEASED" in os.environ:
        for name in ("meseta", "meseta-init", "meseta-fetch"):
            shutil.copy(Path(os.environ["MESETA_RELEASED"]).with_name(name), scratch / "usr/bin")
    elif archive:
        run("tar", "-xf", archive, "-C", scratch / "usr/bin", "--exclude=modules")
        programs = f"the programs of {Path(archive).name}"
        if not succeeds(scratch / "usr/bin/meseta", "version"):
            run("dpkg-deb", "--extract", present, scratch)
            programs = "the present programs, as the released ones need the libraries of another system"
    else:
        programs = "the present programs"
    remove_lines(scratch / "usr/lib/systemd/system/meseta-master.service", "User=|StateDirectory=|LogsDirectory=|Capability")
    for name in ("master", "agent"):
        remove_lines(scratch / f"etc/meseta/{name}.yaml", "log_dir:")
    (scratch / "DEBIAN/md5sums").unlink()
    version = run(scratch / "usr/bin/meseta", "version").split()[1].rstrip(",")
    control = scratch / "DEBIAN/control"
    control.write_text(re.sub(r"(?m)^Version: .*", f"Version: {version}~previous", control.read_text(encoding="utf-8")), encoding="utf-8")
    run("dpkg-deb", "-Znone", "--build", scratch, previous)
    return programs
