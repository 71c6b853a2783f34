"""Machines in network namespaces, with the etcd that `meseta init` and `join` look after: the guide, and the loss of masters."""

import itertools
import json
import re
import shlex
import shutil
import signal
import threading
import unittest
from pathlib import Path

from disk import Ext4Disk
from manual_page import matches
from images import Image, layer, shell
from joined import TOKEN, Host, JoinedCase, Person, service
from routed_machines import Machine, become_router
from store_servers import Etcd
from two_computers import need
from waiting import attempts, wait_until

GUIDE = Path("docs/operators/set_up.md")


def setUpModule() -> None:
    need("etcd")
    become_router()


def hosts_of(team: Person) -> list[str]:
    """Those of its healthy instances."""
    return [one["hostname"] for one in json.loads(team.run("ps", "--json"))["services"][0]["instances"] if one["state"] == "healthy"]


class Ledger(threading.Thread):
    """Adds accounts without a pause, and notes those that the cluster has confirmed."""

    def __init__(self, admin: Person) -> None:
        super().__init__()
        self.admin = admin
        self.confirmed: list[str] = []
        self.ending = threading.Event()

    def run(self) -> None:
        for number in itertools.takewhile(lambda _: not self.ending.wait(0.2), itertools.count()):
            if self.admin.attempt("account", "add", f"n{number}", "--viewer").returncode == 0:
                self.confirmed.append(f"n{number}")

    def end(self) -> None:
        self.ending.set()
        self.join()


class OwnEtcd(JoinedCase):
    def machine(self, name: str) -> Host:
        return self.host(name, network=Machine(), etcd=True)

    def members(self, admin: Person) -> dict[str, str]:
        return {one["name"]: one.get("etcd") for one in json.loads(admin.run("machine", "--json"))["machines"]}

    def run_guide(self) -> dict[str, Host]:
        """Without systemd, and with a small image in place of nginx."""
        text = GUIDE.read_text(encoding="utf-8").split("\n## Add and remove")[0]
        hosts = {name: self.machine(name) for name in sorted(set(re.findall(r"^    ([\w-]+)\$ ", text, re.MULTILINE)))}
        server = Image(shell(), layer(("www/index.html", b"hello")), Cmd=["/bin/sh", "-c", "exec busybox httpd -f -vv -h /www -p 80"],
                       Env=["PATH=/bin"])
        for host in hosts.values():
            server.save(str(host.home / "nginx.tar"))
            host.agent_settings(images_dir=str(host.home), docker_registry="127.0.0.1:1")
        hosts["laptop"].file(text.split("```yaml\n")[1].split("```")[0])
        tokens: list[str] = []
        steps = re.findall(r"^    ([\w-]+)\$ (?:sudo )?meseta (.*)\n((?:    (?![\w-]+\$ ).*\n|\n(?=    (?![\w-]+\$ )))*)", text,
                           re.MULTILINE)
        self.assertGreaterEqual(len(steps), 9)
        for name, command, expected in steps:
            words = shlex.split(command)
            if words[-1].startswith("meseta1_"):
                words[-1] = tokens.pop([one[:10] for one in tokens].index(words[-1][:10]))
            printed = hosts[name].start(*words) if words[0] in ("init", "join") else hosts[name].run(*words)
            tokens += re.findall(TOKEN, printed)
            wanted = re.sub(r"10\.0\.0\.\d(:505[01])?|/var/lib/meseta/machine|with Docker| {2,}", "...",
                            re.sub("(?m)^    ", "", expected).strip())
            self.assertTrue(matches(wanted, printed), f"$ meseta {command}\n{printed}\nThe page has:\n{wanted}")
        return hosts

    def test_the_guide_and_then_a_dead_leader_is_replaced_under_load(self) -> None:
        hosts = self.run_guide()
        first, agent, laptop = hosts["node-1"], hosts["node-4"], hosts["laptop"]
        ledger = Ledger(first)
        ledger.start()
        self.addCleanup(ledger.end)
        wait_until(lambda: ledger.confirmed)

        def findings() -> list[dict[str, str]]:
            """On a kernel without WireGuard, doctor reports that the private network of the guide is slow. That is left out."""
            return [one for one in json.loads(first.attempt("doctor", "--json").stdout)["findings"] if one["kind"] != "tunnel"]

        # On a busy computer a new tunnel can lose its first probes, and doctor then reports the path until a probe is answered.
        wait_until(lambda: not findings())
        self.assertIn("in 3 masters and 4 agents", first.attempt("doctor").stdout)
        first.stop(signal.SIGKILL)
        first.run("machine", "remove", "node-1", "--request-timeout", "2m")
        fifth = self.machine("node-5")
        fifth.start("join", first.run("machine", "token", "master"), "--no-agent")
        count = len(ledger.confirmed)
        wait_until(lambda: len(ledger.confirmed) > count)
        ledger.end()
        self.assertEqual(self.members(first), {"node-2": "voter", "node-3": "voter", "node-4": None, "node-5": "voter"})
        self.assertLessEqual(set(ledger.confirmed), {one["name"] for one in json.loads(first.run("account", "--json"))["accounts"]})
        wait_until(lambda: len(hosts_of(laptop)) == 3 and "node-1" not in hosts_of(laptop))

        # The agent and the laptop can only have learnt of this master by themselves.
        self.assertIn("nothing to recover", self.recover(fifth, refused=True))
        for name in ("node-2", "node-3"):
            hosts[name].stop(signal.SIGKILL)
        self.assertIn("Removed: node-2, node-3", self.recover(fifth))
        self.assertEqual(self.members(fifth), {"node-4": None, "node-5": "voter"})
        wait_until(lambda: fifth.active_agents() == [agent.name])
        wait_until(lambda: hosts_of(laptop) == [agent.name] * 3)
        self.assertLessEqual(set(ledger.confirmed), {one["name"] for one in json.loads(fifth.run("account", "--json"))["accounts"]})
        self.assertNotIn("force-new-cluster", (fifth.folder / "master/etcd.yaml").read_text(encoding="utf-8"))
        self.assertTrue(list(fifth.folder.glob("master/backups/*.backup")))

    def recover(self, host: Host, refused: bool = False) -> str:
        host.stop(signal.SIGKILL)
        if not refused:
            return host.start("init", "--recover")
        said = host.refusal("init", "--recover", *host.flags)
        host.start("join")
        return said

    def test_a_master_that_is_killed_while_it_joins_goes_on_and_then_leaves(self) -> None:
        first, second = self.machine("first"), self.machine("second")
        token = first.init("--no-agent")[1]
        for step in ("credential.json", "master/ca.key", "master/etcd.yaml", "master/etcd/member", "master.log"):
            second.begin("join", token, "--no-agent")
            next(_ for _ in attempts(step, pause_max=0.001) if (second.folder / step).exists())
            second.stop(signal.SIGKILL)
        second.start("join", token, "--no-agent")
        self.assertEqual(self.members(first), {"first": "voter", "second": "voter"})
        scraper = first.person(self.addCleanup, "prometheus", "--metrics")
        wait_until(lambda: scraper.ask(second.master, "/metrics")[0] == 200)
        second.run("leave", "--dir", second.folder)
        self.assertEqual((self.members(first), second.folder.exists()), ({"first": "voter"}, False))

    def test_a_master_needs_a_fitting_etcd_and_ignores_a_proxy_for_the_internet(self) -> None:
        first, second = self.machine("first"), self.machine("second")
        for host in (first, second):
            host.variables["https_proxy"] = "http://127.0.0.1:1"
        token = first.init("--no-agent")[1]
        path, old = second.variables["PATH"], second.home / second.file("#!/bin/sh\necho etcd Version: 3.1.9\n", "etcd")
        old.chmod(0o755)
        second.variables["PATH"] = f"{second.home}:{path}"
        self.assertRegex(second.refusal("join", token, *second.flags),
                         r"has etcd 3\.1\.9, which cannot join the other masters' etcd 3\.\d;")
        second.variables["PATH"] = path
        second.start("join", token, "--no-agent")
        self.assertEqual(self.members(first), {"first": "voter", "second": "voter"})

        copy = self.host("second", network=Machine(), etcd=True)
        shutil.copytree(second.folder, copy.folder)
        self.assertIn("as a copy of second", copy.refusal("join", "--ip", copy.ip, *copy.flags))
        self.assertIn("This copy of second has left", copy.run("leave", "--dir", copy.folder))
        self.assertEqual(self.members(first), {"first": "voter", "second": "voter"})

    def test_a_task_that_fills_the_disk_of_the_master_is_named_and_can_be_stopped(self) -> None:
        disk = Ext4Disk(260, 5000)
        self.addCleanup(disk.close)
        first = self.machine("first")
        first.folder = Path(disk.folder, "machine")
        first.flags[first.flags.index("--dir") + 1] = str(first.folder)
        first.init("--resources", "disk:100")
        hog = service("hog", command="while :; do cat /dev/zero >> log; sleep 0.1; done 2>&-")
        first.run("up", first.file({"namespace": "app", "services": [hog]}))
        wait_until(lambda: f"no space left at {disk.folder}; the task hog." in first.attempt("doctor").stdout)
        for number in range(30):
            first.run("account", "add", f"n{number}", "--deploy", ",".join(f"space{number}-{one:040}" for one in range(99)))
        first.run("down", "hog", "-n", "app")
        wait_until(lambda: "no space" not in first.attempt("doctor").stdout)
        self.assertNotIn(" exited: ", (first.home / "errors").read_text(encoding="utf-8"))

    def renumber(self, host: Host, keeps_old: bool = False) -> str:
        host.stop()
        assert host.network
        gateway, moved = host.ip.rpartition(".")[0] + ".1", host.ip + "2"
        if not keeps_old:
            host.network.run("ip address flush dev wire")
        host.network.run(f"ip address add {moved}/24 dev wire; ip route replace default via {gateway}")
        return moved

    def test_an_agent_and_the_only_master_get_other_addresses_and_the_tasks_run_on(self) -> None:
        first, second = self.machine("first"), self.machine("second")
        second.start("join", first.init("--no-agent")[0])
        laptop = first.person(self.addCleanup, "ann", "--admin")
        first.run("up", first.file({"services": [service()]}))
        moved = self.renumber(second)
        second.start("join", "--ip", moved)
        wait_until(lambda: f'"address": "{moved}"' in first.run("ps", "--json"))

        moved = self.renumber(first)
        self.assertIn(f"add --ip {moved}", first.refusal("init", *first.flags))
        self.assertIn(f"`meseta join --master {moved}:5050`", first.start("init", "--ip", moved))
        second.stop()
        second.start("join", "--master", f"{moved}:5050")
        laptop.run("login", "--master", f"{moved}:5050")
        self.assertEqual([one.run("logs", "web") for one in (first, laptop)], ["web.1 | hello from web"] * 2)

    def test_one_of_two_masters_gets_another_address_and_then_both_do(self) -> None:
        first, second = self.machine("first"), self.machine("second")
        second.start("join", first.init("--no-agent")[1])
        first.run("up", first.file({"services": [service()]}))
        moved = self.renumber(second, keeps_old=True)
        second.start("join", "--ip", moved)
        self.assertEqual(self.members(first), {"first": "voter", "second": "voter"})
        self.assertIn(f"{moved}:5050", first.run("machine"))
        first.stop()
        second.ip = moved
        self.assertIn("Removed: first", second.start("init", "--recover", "--ip", self.renumber(second)))
        self.assertEqual(second.run("logs", "web"), "web.1 | hello from web")

    def test_a_store_that_exists_is_used_and_not_taken_from_another_cluster(self) -> None:
        store = Etcd()
        self.addCleanup(store.close)
        url = store.new_url()
        first, second, other = self.host("first"), self.host("second"), self.host("other")
        second.start("join", first.init("--store", url)[1])
        self.assertIn("another cluster", other.refusal("init", "--store", url, *other.flags))
        self.assertEqual(first.active_agents(), ["first", "second"])  # With the answer the login learns of the other master.
        first.stop()
        self.assertEqual(wait_until(first.active_agents), ["second"])


if __name__ == "__main__":
    unittest.main()
