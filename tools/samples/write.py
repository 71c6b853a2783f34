#!/usr/bin/env python3
"""write: lets a released program write its samples of stored data into tests/stored/COMMIT.

    tools/samples/write.py COMMIT

The release must be in tests/clients/releases.py, and `./dev releases` must have built it. The command needs root and BusyBox.

The release runs in namespaces of its own, so it sees no name, path or address of this machine. Its tasks end with these namespaces,
as in a power loss.
"""

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/clients"))

from cluster_samples import ClusterSamples
from compose_sample import write_compose
from history_samples import write_histories
from host_samples import write_local, write_machine
from releases import RELEASE_0_4, RELEASES, Release
from sample_files import HOSTNAME, ORIGIN, SAMPLES, pack, stores_of

PROGRAMS = ORIGIN / "programs"


def write_stores(release: Release, scratch: str) -> None:
    """Runs inside the namespaces. It leaves a folder and a JSON file for each store in `scratch`, which it sees as ORIGIN."""
    os.chdir(scratch)
    subprocess.run(f"mount -t tmpfs -o mode=755 none {ORIGIN.parent} && mkdir {ORIGIN} && mount --no-canonicalize --bind . {ORIGIN} && "
                   "mount -t tmpfs -o mode=755 none /run && ip link set lo up", shell=True, check=True)
    os.chdir(ORIGIN)
    socket.sethostname(HOSTNAME)
    stores = stores_of(release.commit)
    for store in stores:
        (ORIGIN / store).mkdir()
    expected = ClusterSamples(release).write() | {"local": write_local(), "history": write_histories(release)}
    if "compose" in stores:
        expected["compose"] = write_compose(release)
    if "machine" in stores:
        expected["machine"] = write_machine()
    for store, content in expected.items():
        (ORIGIN / f"{store}.json").write_text(json.dumps(content, indent=1) + "\n", encoding="utf-8")


def write_samples(release: Release) -> None:
    with tempfile.TemporaryDirectory(prefix="meseta-") as name:
        scratch = Path(name)
        scratch.chmod(0o755)
        shutil.copytree(release.folder, scratch / PROGRAMS.name)
        subprocess.run(["unshare", "--mount", "--net", "--uts", "--pid", "--kill-child", "--mount-proc",
                        sys.executable, Path(__file__).resolve(), release.commit, scratch], check=True,
                       env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "TMPDIR": str(ORIGIN), "MESETA": str(PROGRAMS / "meseta")})
        (SAMPLES / release.commit).mkdir()
        for store in stores_of(release.commit):
            pack(scratch / store, release.commit, store)
            shutil.copy(scratch / f"{store}.json", SAMPLES / release.commit)


def main(arguments: list[str]) -> int:
    by_commit = {release.commit: release for release in (*RELEASES, RELEASE_0_4)}
    match arguments:
        case [commit, scratch] if os.getpid() == 1:
            write_stores(by_commit[commit], scratch)
            return 0
        case [commit] if commit not in by_commit:
            problem = f"'{commit}': no such release in tests/clients/releases.py; expected one of {', '.join(by_commit)}"
        case [commit] if (SAMPLES / commit).exists():
            problem = f"{SAMPLES / commit} exists; remove that folder to write the samples again"
        case [commit]:
            problem = by_commit[commit].problem if os.geteuid() == 0 else "writing samples needs root, to make namespaces"
        case _:
            problem = str(__doc__)
    if problem:
        print(problem, file=sys.stderr)
        return 2
    write_samples(by_commit[arguments[0]])
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
