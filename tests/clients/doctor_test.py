"""`meseta doctor` on real daemons and a real etcd. diagnosis_test.cpp has its limits."""

import json
import pathlib
import re
import signal
import subprocess
import tempfile
import unittest

from cluster import Daemon, meseta, started
from store_servers import Etcd, ZooKeeper
from waiting import wait_until


def findings(master: Daemon) -> dict[str, str]:
    ran = meseta("doctor", "--json", "--master", f"127.0.0.1:{master.port}")
    found = {one["kind"]: one["subject"] for one in json.loads(ran.stdout)["findings"]}
    assert ran.returncode == bool(found), ran.stderr
    return found


class Doctor(unittest.TestCase):
    def test_it_finds_a_store_that_fills_a_missing_key_and_a_lost_agent(self) -> None:
        store = Etcd("--quota-backend-bytes", "3000000")
        self.addCleanup(store.close)
        etcdctl = ["etcdctl", "--endpoints", f"127.0.0.1:{store.port}"]
        while json.loads(subprocess.check_output([*etcdctl, "endpoint", "status", "-w", "json"]))[0]["Status"]["dbSize"] < 2_150_000:
            subprocess.check_output([*etcdctl, "put", "of-another-program"], input=b"x" * 60_000)
        key = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "key")
        key.write_text("k" * 32, encoding="utf-8")
        key.chmod(0o600)
        url = store.new_url()
        leader = started(self, Daemon("master", "--store", url, "--secrets-key", str(key), "--hostname", "127.0.0.1"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{leader.port}", "--hostname", "node-1",
                                     "--registration-backoff-factor", "10ms"))
        wait_until(lambda: meseta("agents", "--master", f"127.0.0.1:{leader.port}").stdout.count("active"))
        standby = started(self, Daemon("master", "--store", url, "--hostname", "127.0.0.1"))
        agent.stop(signal.SIGKILL)
        wait_until(lambda: findings(standby) == {"store_room": f"master 127.0.0.1:{leader.port}", "agent": "agent node-1",
                                                 "secrets_key": f"master 127.0.0.1:{standby.port}"})
        wait_until(lambda: len(findings(leader)) == 3)  # It learns of the standby a little later.
        said = meseta("doctor", "--master", f"127.0.0.1:{leader.port}").stdout
        self.assertIn("3 findings in 2 masters and 1 agent.\nNot checked: backups", said)
        self.assertIn("  Give all masters the same file as --secrets-key.", said)

    def test_it_finds_a_zookeeper_that_keeps_its_logs_and_says_if_one_does_not_tell(self) -> None:
        telling, silent = started(self, ZooKeeper("4lw.commands.whitelist=dirs")), started(self, ZooKeeper())
        with (telling.folder / "data/version-2/old").open("wb") as sparse:
            sparse.truncate(3 << 30)
        other, master = (started(self, Daemon("master", "--store", store.new_url(), "--hostname", "127.0.0.1"))
                         for store in (silent, telling))
        wait_until(lambda: list(findings(master)) == ["store_purging"])
        self.assertIn("4lw.commands.whitelist=dirs", meseta("doctor", "--master", f"127.0.0.1:{other.port}").stdout)

    def test_the_manual_has_each_kind_and_only_alerts_that_exist(self) -> None:
        manual = pathlib.Path("docs/reference/diagnosis.md").read_text(encoding="utf-8")
        source = pathlib.Path("apps/cli/linux/doctor/diagnosis.cpp").read_text(encoding="utf-8")
        self.assertEqual([kind for kind in re.findall(r'add\("(\w+)"', source) if f"`{kind}`" not in manual], [])
        alerts = pathlib.Path("tools/packaging/monitoring/alerts.yml").read_text(encoding="utf-8")
        self.assertEqual([name for name in re.findall(r"`(Meseta\w+)`", manual) if f"alert: {name}\n" not in alerts], [])


if __name__ == "__main__":
    unittest.main()
