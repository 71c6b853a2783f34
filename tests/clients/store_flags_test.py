"""The flags of Mesos that choose ZooKeeper, and flags that do not fit the chosen store."""

import os
import re
import subprocess
import unittest
import unittest.mock

from cluster import MESETA, Daemon, free_port, meseta, started
from manual_page import check_page
from migrating_test import MesosDaemon
from module_case import ModuleCase
from store_case import StoreCase, leader_of
from store_servers import ZooKeeper


def store_of(master: Daemon) -> str:
    return str(leader_of(master).page("/flags")["flags"]["store"])


class StoreFlags(StoreCase, ModuleCase):
    kind = ZooKeeper

    def setUp(self) -> None:
        StoreCase.setUp(self)
        ModuleCase.setUp(self)

    def test_both_programs_take_the_flags_and_variables_of_mesos(self) -> None:
        for program, daemon in (("master", Daemon), ("mesos-master", MesosDaemon)):
            for quorum in "12":
                settings = {"ip": "127.0.0.1", "zk": "file://" + self.write("zk", f" {self.url}\r\n"), "quorum": quorum,
                            "zk_session_timeout": "40secs", "logging_level": "ERROR"}
                for flags, variables in (([f"--{name}={value}" for name, value in settings.items()], {}),
                                         ([], {f"MESOS_{name.upper()}": value for name, value in settings.items()})):
                    with unittest.mock.patch.dict(os.environ, variables):
                        master = started(self, daemon(program, *flags))
                    self.assertEqual(store_of(master), self.url)
                    self.assertEqual(master.page("/flags")["flags"]["session_timeout"], "40secs")
                    master.stop()

    def test_all_readers_of_the_url_ignore_blanks_around_it(self) -> None:
        file = self.write("zk", f"\r\n {self.url} \r\n")
        leader_of(self.master())
        for arguments in (("weights", "set", "a=2", "--master", f"file://{file}"),
                          ("registry", "backup", f"file://{file}", str(self.folder / "backup"))):
            ran = meseta(*arguments)
            self.assertEqual(ran.returncode, 0, ran)
        (self.folder / "default").mkdir()
        self.write("default/mesos-slave", f"MASTER=`cat {file}`\n")
        self.assertIn(f'master: "{self.url}"', meseta("mesos-init-wrapper", "slave", f"--etc={self.folder}", "--print-config").stdout)

    def test_print_config_shows_no_login_on_a_terminal(self) -> None:
        screen, terminal = os.openpty()
        self.addCleanup(os.close, screen)
        subprocess.run([MESETA, "mesos-agent", "--ip=127.0.0.1", "--master=zk://ann:sesame@127.0.0.1:1/a", "--print-config"],
                       stdout=terminal, stderr=subprocess.DEVNULL, check=True)
        self.addCleanup(os.close, terminal)
        shown = ""
        while "/a" not in shown.partition("master:")[2]:
            shown += os.read(screen, 4096).decode()
        self.assertIn('master: "zk://127.0.0.1:1/a"', shown)

    def test_the_only_master_keeps_the_registry_in_its_folder(self) -> None:
        earlier = started(self, Daemon("master"))
        earlier.stop()
        flags = ("mesos-master", "--ip=127.0.0.1", f"--zk={self.url}", "--quorum=1", "--logging_level=ERROR")
        self.assertRegex(meseta(*flags, "--print-config", MESETA_WORK_DIR=earlier.folder.name).stderr,
                         "warning: --zk: ignored: .*meseta registry copy")
        master = started(self, MesosDaemon(*flags, beside=earlier))
        self.assertEqual(store_of(master), "")

    def test_flags_of_another_store_are_named(self) -> None:
        master = ("master", "--port", "0", "--work-dir", str(self.folder / "work"))
        self.refused("--standby: applies only to masters that share a folder", *master, "--zk", self.url, "--standby")
        self.refused("--quorum: requires --store", *master, "--quorum", "2")
        self.logging("--store", self.url, "--leader-timeout", "5s", kind="master")
        with unittest.mock.patch.dict(os.environ, MESOS_QUORUM="2"):
            self.logging("--session-timeout", "5s", kind="master")
        self.assertRegex(self.log(), "(?s)--leader-timeout: ignored.*--session-timeout: ignored.*MESOS_QUORUM: --quorum: ignored")

    def test_a_cluster_with_the_command_lines_of_mesos_fails_over(self) -> None:
        ports = {"2181": self.server.port, **{port: free_port() for port in ("5050", "5051", "5070", "5080")}}
        with unittest.mock.patch.dict(os.environ, MESOS_ZK_SESSION_TIMEOUT="1mins"):
            check_page(self, "tests/clients/sessions/mesos_zookeeper.txt", self.folder, 10,
                       lambda text: re.sub("|".join(ports), lambda port: str(ports[port[0]]), text))

    def test_errors_have_no_password(self) -> None:
        url = self.server.new_url("ops:sesame")
        for arguments in (("mesos-master", "--zk", url), ("mesos-master", f"--zk={url}", f"--store={url}2"),
                          ("master", "--zk", url + "/.."), ("master", "--zk", url, "--store", url), ("master", f"--zc={url}")):
            ran = meseta(*arguments)
            self.assertEqual(ran.returncode, 2)
            self.assertNotIn("sesame", ran.stderr)


if __name__ == "__main__":
    unittest.main()
