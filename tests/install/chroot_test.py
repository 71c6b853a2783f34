#!/usr/bin/env python3
"""Installs, uses, upgrades and removes the Debian packages in a clean Debian, which runs systemd.

    tests/install/chroot_test.py BUILD [TEST...]      as root, from the root of the repository
"""

import shlex
import shutil
import signal
import sys
import tempfile
import unittest
from collections.abc import Sequence
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "clients"))

from commands import make_packages, run
from debian_system import PATIENCE, DebianSystem
from manual_page import Step, check_steps, steps
from previous_package import make_previous, previous_releases

BUILD = Path(sys.argv[1]).resolve()
CLONE = "/srv/meseta"
PACKAGES = f"{CLONE}/build/packages"
UNITS = "meseta-master meseta-agent meseta-up"
# The task prints its pid. The client is apart from the packages, as that of the release cannot checkpoint.
SLEEPER = "exec /srv/client execute --master 127.0.0.1:5050 --name sleeper --user nobody --checkpoint " \
          "--command 'echo $$; exec sleep 3600' 2> /srv/sleeper.log"
WITH_UNITS = [Step("sudo systemctl enable --now meseta-master meseta-agent", "..."),
              Step("until meseta agents 2> /dev/null | grep -w active; do sleep 1; done", "...active..."),
              Step("meseta execute --master 127.0.0.1:5050 --name clock --command 'while date; do sleep 1; done' &> /dev/null &", ""),
              Step("until meseta tasks | grep TASK_RUNNING; do sleep 1; done", "clock  TASK_RUNNING ..."),
              Step("timeout 3 meseta logs -f clock  # exits with 124", "...:...:...\n..."),
              Step("meseta drain $(hostname)", "Drained the agent ..."),
              Step("meseta reactivate $(hostname)", "Reactivated the agent ...")]


def needs_of(*packages: Path) -> list[str]:
    """What they need of Debian."""
    return [entry for package in packages for entry in run("dpkg-deb", "--field", package, "Depends").strip().split(", ")
            if entry.split()[0] != "meseta"]


def make_stand_in(development: Path, scratch: Path, stand_in: Path) -> None:
    """An empty package that provides what meseta-dev depends on. Nothing is compiled here, and Boost alone has 15,000 files."""
    provided = ", ".join(f"{entry.split()[0]} (= 99:0)" for entry in needs_of(development))
    (scratch / "DEBIAN").mkdir(parents=True)
    (scratch / "DEBIAN").chmod(0o755)
    (scratch / "DEBIAN/control").write_text("Package: stand-in\nVersion: 1\nArchitecture: all\nMaintainer: Tests <tests@example.org>\n"
                                            f"Description: no files\nProvides: {provided}\n", encoding="utf-8")
    run("dpkg-deb", "--build", scratch, stand_in)


class CleanDebian(unittest.TestCase):
    system: DebianSystem
    previous: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        scratch = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        cls.system = DebianSystem(scratch / "system")
        packages = make_packages(BUILD, scratch / "packages")
        needs = needs_of(*(file for name, file in sorted(packages.items()) if name != "meseta-dev"))
        # The booted system has no network, so it gets what the packages depend on now. The simulation shows that Debian has all of it.
        cls.system.make(f"""apt-get satisfy --simulate {shlex.join(needs + needs_of(packages["meseta-dev"]))}
                            apt-get satisfy {shlex.join(needs)}
                            apt-get install sudo logrotate etcd-server
                            apt-get clean
                            rm /var/lib/apt/lists/*_Packages*  # Each later call of apt would read them again.
                            useradd --create-home newcomer
                            echo 'newcomer ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/newcomer""")
        folder = cls.system.root / PACKAGES[1:]
        folder.mkdir(parents=True)
        for file in packages.values():
            shutil.copy(file, folder)
        cls.previous = [make_previous(packages["meseta"], release, scratch / f"previous{n}", cls.system.root / f"srv/previous{n}.deb")
                        for n, release in enumerate(previous_releases())]
        make_stand_in(packages["meseta-dev"], scratch / "stand-in", cls.system.root / "srv/stand-in.deb")
        cls.enterClassContext(cls.system.booted())
        cls.system.shell(f"""dpkg --install /srv/stand-in.deb
                             dpkg-deb --fsys-tarfile {PACKAGES}/meseta_*.deb | tar -xO ./usr/bin/meseta > /srv/client
                             chmod +x /srv/client""")

    def tearDown(self) -> None:
        self.system.shell("""systemctl stop 'test-*'
                             dpkg --purge meseta-libmesos meseta-dev meseta-modules meseta
                             systemctl reset-failed
                             rm -rf /var/lib/meseta""")

    def start(self, package: str = f"{PACKAGES}/meseta_*.deb", units: str = UNITS) -> None:
        self.system.shell(f"dpkg --install {package}; systemctl enable --now {units}")
        self.system.wait_for("meseta agents | grep -w active")

    def start_sleeper(self) -> str:
        """Returns the pid of a checkpointed task."""
        self.system.shell(f"echo {shlex.quote(SLEEPER)} > /srv/sleeper; systemd-run --unit test-sleeper sh /srv/sleeper")
        self.system.wait_for("meseta logs sleeper | grep '[0-9]'")
        return self.system.shell("meseta logs sleeper")

    def main_pid(self, name: str) -> str:
        return self.system.shell(f"systemctl show --value --property=MainPID meseta-{name}")

    def status_of(self, name: str, field: str) -> str:
        return self.system.shell(f"grep ^{field}: /proc/{self.main_pid(name)}/status").split()[1]

    def follow(self, page: str, commands: int, more: Sequence[Step] = ()) -> None:
        """Runs at least so many commands of the page as an ordinary user, and then some more."""
        told = steps(Path(page).read_text(encoding="utf-8"))
        self.assertGreaterEqual(len(told), commands)
        as_user = [*self.system.command(f'cd {CLONE}; exec runuser -u newcomer -- "$@"'), "bash"]
        check_steps(self, [*told, *more], ".", PATIENCE, as_user)

    def test_a_new_user_follows_the_page(self) -> None:
        self.follow("docs/start/installing.md", 2, WITH_UNITS)

    def test_meseta_local_runs_a_task_and_the_packages_start_no_service(self) -> None:
        self.system.shell(f"apt-get install {PACKAGES}/*.deb")
        self.assertFalse(self.system.succeeds(f"systemctl is-active {UNITS} || systemctl is-enabled {UNITS}"))
        self.system.shell("systemd-run --unit test-local --uid newcomer -p WorkingDirectory='~' meseta local --agents 2")
        self.system.wait_for("meseta agents | grep -cw active | grep -x 2")
        self.assertEqual(self.system.shell("runuser -u newcomer -- meseta execute --master 127.0.0.1:5050 --command whoami"), "newcomer")

    def test_the_units_work_as_they_are_installed(self) -> None:
        self.start()
        for check in (self.only_the_agent_runs_as_root, self.the_scheduler_of_services_takes_a_file_and_continues_after_a_restart,
                      self.logs_continue_in_new_files_after_a_rotation, self.the_guide_changes_a_flag):
            with self.subTest(check.__name__):
                check()

    def only_the_agent_runs_as_root(self) -> None:
        for name, user in (("master", "meseta"), ("up", "meseta-up"), ("agent", "root")):
            self.assertEqual(self.status_of(name, "Uid"), self.system.shell(f"id -u {user}"), name)
        self.assertEqual(int(self.status_of("master", "CapBnd"), 16), 0)
        self.assertLessEqual(int(self.status_of("agent", "CapBnd"), 16).bit_count(), 17)
        self.assertFalse(self.system.succeeds("runuser -u meseta -- test -w /var/lib/meseta"))

    def the_scheduler_of_services_takes_a_file_and_continues_after_a_restart(self) -> None:
        self.system.wait_for("sudo -u meseta-up meseta ps")
        self.system.shell("""echo 'services: [{name: idle, command: whoami; exec sleep 3600, resources: "cpus:0.1;mem:32"}]' >/srv/idle.yaml
                             sudo -u meseta-up meseta up /srv/idle.yaml
                             systemctl restart meseta-up""")
        self.system.wait_for("sudo -u meseta-up meseta scale idle=2")  # The restart returns before the scheduler is ready.
        self.assertEqual(self.system.shell("meseta tasks --all | grep -o 'TASK_[A-Z]*'").split(), ["TASK_RUNNING"] * 2)
        self.system.wait_for("sudo -u meseta-up meseta logs idle | grep meseta-up")

    def logs_continue_in_new_files_after_a_rotation(self) -> None:
        self.system.shell("logrotate --force /etc/logrotate.d/meseta")
        for name, port in (("master", 5050), ("agent", 5051)):
            log = f"/var/log/meseta/{name}/meseta-{name}.log"
            self.system.shell(rf"exec 3<>/dev/tcp/127.0.0.1/{port}; printf 'GET /after HTTP/1.0\r\n\r\n' >&3; head -n 1 <&3")
            self.system.wait_for(f"grep path=/after {log}")
            self.assertNotIn("path=/after", self.system.shell(f"test -s {log}.1; cat {log}.1"))

    def the_guide_changes_a_flag(self) -> None:
        self.follow("docs/operators/systemd.md", 5)
        self.system.wait_for(r"exec 3<>/dev/tcp/127.0.0.1/5051; printf 'GET /flags HTTP/1.0\r\n\r\n' >&3; grep 'gc_delay.: *.2d' <&3")

    def test_a_checkpointed_task_runs_on_during_an_upgrade_and_a_restart(self) -> None:
        for n, programs in enumerate(self.previous):
            print(f"The previous package has {programs}.", file=sys.stderr)
            if n > 0:
                self.tearDown()
            self.upgrade_and_restart(f"/srv/previous{n}.deb")

    def upgrade_and_restart(self, previous: str) -> None:
        self.start(previous, "meseta-master meseta-agent")
        pid = self.start_sleeper()
        owners = "find /var/lib/meseta/meseta-agent -name stdout -o -name checkpoint.db | sort | xargs stat -c '%U %n'"
        ids = "meseta agents --json | grep -o '\"id\": *\"[^\"]*\"'"
        kept = self.system.shell(f"{owners}; {ids}")
        self.assertEqual(self.status_of("master", "Uid"), "0")
        self.system.shell("echo '# Edited.' >> /etc/meseta/up.yaml")

        for change in (f"apt-get install {PACKAGES}/meseta_*.deb", "systemctl restart meseta-agent"):
            agent = self.main_pid("agent")
            self.system.shell(change)
            self.assertNotEqual(self.main_pid("agent"), agent)
            self.system.wait_for(f"journalctl _PID={self.main_pid('agent')} | grep agent_registered")
            self.system.wait_for("meseta tasks | grep 'sleeper *TASK_RUNNING'")
            self.assertEqual(self.system.shell(f"cat /proc/{pid}/comm; meseta logs sleeper"), f"sleep\n{pid}")
            self.assertEqual(self.system.shell(f"{owners}; {ids}"), kept)

        self.assertEqual(self.status_of("master", "Uid"), self.system.shell("id -u meseta"))
        self.assertEqual(self.system.shell("tail -n 1 /etc/meseta/up.yaml"), "# Edited.")
        # The new agent controls the task, and its framework learns how it ends.
        self.system.shell("meseta kill sleeper")
        self.system.wait_for(f"test ! -e /proc/{pid} && grep TASK_KILLED /srv/sleeper.log")

    def test_init_makes_units_that_keep_tasks_through_restarts_and_leave_removes_them(self) -> None:
        units = "meseta-etcd meseta-master meseta-agent"
        as_user = "runuser -u newcomer --"
        self.system.shell(f"dpkg --install {PACKAGES}/meseta_*.deb")
        self.assertIn("You are logged in as admin", self.system.shell(f"{as_user} sudo meseta init --ip 127.0.0.1"))
        self.assertEqual(self.system.shell(f"systemctl is-enabled {units}").split(), ["enabled"] * 3)
        self.assertEqual({self.status_of(name, "Uid") for name in ("etcd", "master")}, {self.system.shell("id -u meseta")})
        self.system.shell(f"""echo 'services: [{{name: s, command: "echo $$; exec sleep 1d", update: {{healthy_for: 10ms}}}}]' > /srv/s.yaml
                              {as_user} meseta up /srv/s.yaml""")
        logs = self.system.shell(f"{as_user} meseta logs s")
        self.system.shell(f"systemctl restart {units}; {as_user} sudo meseta init")
        self.system.wait_for(f"ls /var/lib/meseta/machine/master/backups/*.backup && {as_user} meseta doctor")
        self.assertEqual(self.system.shell(f"{as_user} meseta logs s"), logs)
        self.system.shell(f"{as_user} sudo meseta leave --force --delete-data")
        self.system.wait_for("! grep -E '^(meseta|sleep)' /proc/[0-9]*/comm")
        self.assertEqual(self.system.shell("find /etc/systemd /var/lib/meseta ~newcomer -name '*meseta*.service*' -o -name '*.pem'"), "")

    def test_a_removal_ends_all_processes_and_a_purge_leaves_only_the_state(self) -> None:
        self.start(f"{PACKAGES}/*.deb")
        pid = self.start_sleeper()
        self.system.shell("apt-get remove meseta; systemctl stop test-sleeper")
        self.system.wait_for(f"test ! -e /proc/{pid} && ! grep ^meseta /proc/[0-9]*/comm")
        self.system.shell("test -e /etc/meseta/master.yaml; apt-get purge meseta; dpkg --purge meseta-libmesos")
        left = self.system.shell("find / -xdev -path /srv -prune -o -name '*meseta*' -print -prune")
        self.assertEqual(left, "/var/lib/meseta")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        unittest.main(argv=sys.argv[:1] + sys.argv[2:], verbosity=2)
    finally:
        CleanDebian.doClassCleanups()  # unittest omits them after an interrupt.
