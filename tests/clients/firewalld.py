"""Runs the firewalld that tools/firewalld.sh has unpacked. The test must have a /run of its own, for the system bus."""

import contextlib
import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from two_computers import Network, need
from waiting import wait_until

PACKAGE = Path("/var/cache/meseta-tests/firewalld")
FIREWALL_CMD = PACKAGE / "usr/bin/firewall-cmd"
SETTINGS = Path("/run/firewalld-settings")
BUS = f"""<busconfig><type>system</type><listen>unix:path=/run/dbus/system_bus_socket</listen>
  <policy user="root"><allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy>
  <includedir>{PACKAGE}/usr/share/dbus-1/system.d</includedir></busconfig>"""


def offer_firewall_cmd() -> None:
    """Adds the programs to the PATH, or skips the test without them."""
    os.environ["PATH"] += f":{PACKAGE}/usr/bin:{PACKAGE}/usr/sbin"
    need("dbus-daemon", "firewalld", "firewall-cmd")


@contextlib.contextmanager
def firewalld_on(machine: Network) -> Iterator[None]:
    shutil.copytree(PACKAGE / "etc/firewalld", SETTINGS)
    Path("/run/dbus").mkdir(exist_ok=True)
    Path("/run/dbus/bus.conf").write_text(BUS, encoding="utf-8")
    with contextlib.ExitStack() as stack:
        def start(*words: str) -> None:
            with machine.entered():
                stack.callback(stack.enter_context(subprocess.Popen(words)).terminate)

        stack.callback(shutil.rmtree, SETTINGS)
        start("dbus-daemon", "--nofork", "--config-file=/run/dbus/bus.conf")
        wait_until(Path("/run/dbus/system_bus_socket").exists)
        start("firewalld", "--nofork", "--nopid", f"--system-config={SETTINGS}", f"--default-config={PACKAGE}/usr/lib/firewalld",
              "--log-file=/run/firewalld.log")
        wait_until(lambda: subprocess.run(["firewall-cmd", "--state"], capture_output=True, check=False).returncode == 0)
        yield
