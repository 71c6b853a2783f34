"""Real agents report their abilities, and every command shows the same conditions."""

import json
import time
import unittest
import urllib.request

from cluster import Daemon, started
from namespace_case import NamespaceCase
from service_case import QUICK_MASTER, Json, ServiceCase, service
from side_by_side import side_by_side

PLAIN = ("--containerizers", "process")
SECRET: Json = {"agent_secrets": {"TOKEN": "token"}}


def kinds(status: Json) -> list[str]:
    return [one["kind"] for one in status["conditions"]]


class InNamespaces(NamespaceCase):
    def assert_all_show(self, kind: str, words: str, doctors_status: int) -> None:
        self.until(lambda: kind in kinds(self.ps()))
        condition = next(one for one in self.ps()["conditions"] if one["kind"] == kind)
        self.assertIn(words, condition["what"])
        self.assertIn("since", condition)
        for command in (("ps",), ("ps", "web"), ("why", "web")):
            self.assertIn(words, self.meseta(*command))
        self.assertIn(words, self.meseta("doctor", status=doctors_status))
        with urllib.request.urlopen(f"http://127.0.0.1:{self.cluster.port}/metrics", timeout=30) as metrics:
            self.assertRegex(metrics.read().decode(), f'meseta_service_conditions{{.*service="web",kind="{kind}".*}} 1')

    def test_a_service_waits_for_an_agent_that_can_run_it(self) -> None:
        self.cluster = self.start_masters()[0]
        self.agent(*PLAIN, "--hostname", "plain")
        self.until(lambda: self.cluster.page("/abilities")["groups"])
        web = service(**SECRET)
        self.assertIn("Fits: no", self.meseta("up", self.file(web), "--dry-run", status=1))
        self.assertIn("start an agent with --secrets-dir", self.up(web, wait="0s"))
        self.assert_all_show("no_able_agent", "plain cannot provide secrets", 1)
        self.assertEqual(self.cluster.page("/tasks")["tasks"], [])

        (self.folder / "secrets").mkdir(mode=0o700)
        (self.folder / "secrets" / "token").write_text("sesame")
        self.agent(*PLAIN, "--hostname", "able", "--secrets-dir", str(self.folder / "secrets"))
        self.until(lambda: self.cluster.page("/tasks")["tasks"])
        self.until(lambda: "no_able_agent" not in kinds(self.ps()))

    def test_a_limit_that_is_not_enforced(self) -> None:
        self.local(*PLAIN)
        self.assertIn("the limit `mem` is not enforced", self.up(service()))
        self.assert_all_show("not_enforced", "does not limit memory", 0)

    def test_a_health_check_that_has_never_passed(self) -> None:
        self.local()
        self.up(service(health={"command": "echo not yet; exit 7", "interval": "200ms"}), wait="0s")
        self.assert_all_show("check_pending", "exited with status 7: not yet", 0)

    def test_a_quota(self) -> None:
        self.local()
        self.meseta("quota", "set", "batch", "--limit", "cpus:0.2")
        self.up(service(role="batch", instances=3), wait="0s")
        self.until(lambda: self.ps()["healthy"] == 2)
        self.assert_all_show("quota", "the quota of the role batch is cpus:0.2", 1)
        self.assertNotIn("lacks", self.ps()["detail"])
        self.meseta("quota", "remove", "batch")
        self.until(lambda: self.ps()["healthy"] == 3 and "quota" not in kinds(self.ps()))

    def test_doctor_repeats_what_daemons_have_logged(self) -> None:
        (self.folder / "policy.lua").write_text("function admits(client, agent) return agent.attributes.age < 3 end\n")
        self.cluster = self.start_masters(1, "--allocation-policy", str(self.folder / "policy.lua"))[0]
        self.agent("--hostname", "idle", "--enforce-container-disk-quota")
        self.until(lambda: "agent idle: --enforce-container-disk-quota has no effect" in self.meseta("doctor", status=None))
        self.meseta("doctor")
        self.up(service())
        findings = json.loads(self.meseta("doctor", "--json", status=1))["findings"]
        self.assertEqual([one["kind"] for one in findings], ["policy_failed"])


class InFolders(ServiceCase):
    def test_the_scheduler_of_a_folder_knows_the_same(self) -> None:
        master = started(self, Daemon("local", *QUICK_MASTER, *PLAIN))
        self.masters = f"127.0.0.1:{master.port}"
        self.scheduler()
        self.up(service(**SECRET), service("plain"), wait="0s")
        self.until(lambda: kinds(self.ps()) == ["no_able_agent"] and kinds(self.ps("plain")) == ["not_enforced"])
        since = self.ps()["conditions"][0]["since"]
        time.sleep(1.1)
        self.up(service("plain", instances=2))
        self.assertEqual(self.ps()["conditions"][0]["since"], since)
        self.assertEqual({task["name"] for task in master.page("/tasks")["tasks"]}, {"plain"})


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
