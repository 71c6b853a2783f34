"""What this process may do. To be root is not enough: in an unprivileged container root can make no containers."""

import functools
import glob
import os
import subprocess
import unittest

CONTAINERS = "root with the right to make namespaces and cgroups"


@functools.cache
def can_make_containers() -> bool:
    cgroups = glob.glob("/sys/fs/cgroup/cgroup.procs") or glob.glob("/sys/fs/cgroup/*/cgroup.procs")
    return (os.geteuid() == 0 and any(os.access(members, os.W_OK) for members in cgroups)
            and subprocess.run("unshare --mount --net --pid --fork true", shell=True, capture_output=True, check=False).returncode == 0)


needs_containers = unittest.skipUnless(can_make_containers(), f"needs {CONTAINERS}")
needs_other_users = unittest.skipUnless(os.geteuid() == 0, "needs root, to run tasks of another user")
