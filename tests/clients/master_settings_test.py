#!/usr/bin/env python3
"""Tests the settings of a master that change at run time, and what survives a failover."""

import json
import os
import pathlib
import signal
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import RESOURCES, Cluster, Daemon, free_port, leads, meseta, started, wait_until
from master_client import MasterClient, Subscription, credentials, offer_to, quota, reserved, schedule, subscribed

ADMIN = (*credentials("admin"), "--acl-admins", "admin")
NO_TASKS = {"permissive": True, "run_tasks": [{"principals": {"type": "ANY"}, "users": {"type": "NONE"}},
                                              {"principals": {"values": ["a\"\n"]}, "users": {"values": ["b", "c"]}}]}
LIMITS = {"limits": [{"principal": str(qps), "qps": qps} for qps in (0.0003, 0.5, 3, 55.5, 10**9)] + [{"principal": "x"}],
          "aggregate_default_qps": 333.3, "aggregate_default_capacity": 7, "soft_limit_percent": 50}


class Settings(unittest.TestCase):
    def put(self, api: MasterClient, path: str, value: object) -> None:
        self.assertEqual(api.send("PUT", path, value)[:2], (200, b""))
        self.assertEqual(api.page(path), value)

    def test_new_acls_apply_to_frameworks_that_are_subscribed(self) -> None:
        cluster = started(self, Cluster(*ADMIN))
        api = MasterClient(cluster, "admin")
        framework = subscribed(self, cluster)
        framework.launch(offer_to(framework), "before", "sleep 1000")
        offer = offer_to(framework)
        stream = Subscription(self, api)
        self.put(api, "/acls", NO_TASKS)
        self.assertTrue(stream.ends())
        framework.launch(offer, "after", "true")
        self.assertEqual(framework.state_of("after", "TASK_ERROR", "TASK_RUNNING")["reason"], "REASON_TASK_UNAUTHORIZED")
        self.put(api, "/acls", {"permissive": False})
        self.put(api, "/acls", {"permissive": True})  # An admin cannot lock itself out.

    def test_new_rate_limits_apply_to_frameworks_that_are_subscribed(self) -> None:
        master = started(self, Daemon("master"))
        framework = subscribed(self, master)
        limits = {"aggregate_default_qps": 0.001, "aggregate_default_capacity": 0}
        self.assertEqual(MasterClient(master).send("PUT", "/rate-limits", limits).status, 200)
        framework.call("REVIVE")
        framework.call("REVIVE")
        self.assertIn("capacity", framework.next("ERROR")["error"]["message"])

    def test_invalid_settings_change_nothing(self) -> None:
        api = MasterClient(started(self, Daemon("master", *ADMIN)), "admin")
        for path, value in (("/acls", {"run_task": []}), ("/acls", b""), ("/rate-limits", {"aggregate_default_qps": 0}),
                            ("/acls", {"run_tasks": [{"principals": {"values": []}, "users": {"type": "ANY"}}]}),
                            ("/rate-limits", b'{"limits": [{"principal": "\x94"}]}'), ("/whitelist", b'["\xff"]'),
                            ("/whitelist", [""]), ("/whitelist", [1]), ("/whitelist", {})):
            before = api.page(path)
            self.assertEqual((api.send("PUT", path, value).status, api.page(path)), (400, before), value)

    def test_edited_acls_replace_the_saved_ones_and_only_a_damaged_file_without_a_registry_stops_the_master(self) -> None:
        master = started(self, Daemon("master", *ADMIN))
        api = MasterClient(master, "admin")
        self.put(api, "/acls", NO_TASKS)
        master.stop()
        saved = pathlib.Path(master.folder.name, "acls.saved")
        text = saved.read_bytes()
        saved.write_bytes(text[:-5])
        master.start()
        self.assertEqual((api.page("/acls"), saved.read_bytes()), (NO_TASKS, text))
        master.stop()
        saved.write_bytes(text[:-5])
        for file in saved.parent.glob("registry.db*"):
            file.unlink()
        self.assertIn("remove the file", meseta(*master.command[1:], "--port", str(free_port())).stderr)
        saved.write_bytes(text)
        master.command += ["--acls", json.dumps({"permissive": False})]
        master.start()
        self.assertEqual(api.page("/acls"), {"permissive": False})
        wait_until(lambda: not saved.exists())

    def test_an_edited_whitelist_replaces_the_saved_one(self) -> None:
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "whitelist")
        file.write_text("a\n")
        cluster = started(self, Cluster("--whitelist", str(file)))
        api = MasterClient(cluster)
        self.put(api, "/whitelist", None)
        offer_to(subscribed(self, cluster))
        file.write_text("b\n")
        wait_until(lambda: api.page("/whitelist") == ["b"] and "whitelist.saved" not in os.listdir(cluster.folder.name))

    def test_admins_must_be_principals(self) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.assertIn("add --credentials", meseta("master", "--work-dir", folder, "--acl-admins", "a").stderr)
        self.assertIn("expected principals", meseta("master", "--work-dir", folder, *credentials("a"), "--acl-admins", "a,").stderr)

    def test_a_standby_redirects_and_then_has_all_changes(self) -> None:
        first = started(self, Daemon("master", "--standby", *ADMIN))
        second = started(self, Daemon("master", "--standby", *ADMIN, beside=first))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{first.port},127.0.0.1:{second.port}", *RESOURCES))
        old, new = MasterClient(first, "admin"), MasterClient(second, "admin")
        agent = old.agent_id()
        for path in ("/api/v1", "/teardown", "/master/quota", "/acls", "/why?role=a"):
            answer = new.send("POST", path, {"type": "GET_STATE"})
            self.assertEqual((answer.status, answer.headers["Location"]), (307, f"//127.0.0.1:{first.port}{path}"))
        old.change("TEARDOWN", framework_id=subscribed(self, first).info["id"])
        old.change("UPDATE_WEIGHTS", weight_infos=[{"role": "eng", "weight": 2}])
        old.change("UPDATE_QUOTA", quota_configs=[quota("eng", limits=2)])
        old.change("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule({"hostname": "a"}, {"ip": "10.0.0.1"}))
        old.change("START_MAINTENANCE", machines=[{"hostname": "a"}])
        old.change("RESERVE_RESOURCES", 202, agent_id=agent, resources=[reserved("cpus", 1)])
        old.change("DRAIN_AGENT", agent_id=agent)
        for path, value in (("/acls", NO_TASKS), ("/rate-limits", LIMITS), ("/whitelist", ["a"])):
            self.put(old, path, value)
        wait_until(lambda: old.agent()["drain_info"]["state"] == "DRAINED")

        def facts(api: MasterClient) -> list[object]:
            pages = ("/weights", "/quota", "/maintenance/schedule", "/maintenance/status", "/acls", "/rate-limits", "/whitelist")
            return ([api.agent()[key] for key in ("total_resources", "deactivated", "drain_info")] +
                    [api.page(path) for path in pages] + api.get("GET_FRAMEWORKS")["frameworks"])

        before = facts(old)
        first.stop(signal.SIGKILL)
        wait_until(lambda: leads(second))
        self.assertEqual(facts(new), before)
        new.change("REACTIVATE_AGENT", agent_id=agent)
        subscribed(self, second)
        self.assertEqual(new.page("/why?role=*")["reason"], "not_whitelisted")

    def test_streams_end_when_their_master_is_deposed(self) -> None:
        flags = ("--standby", "--leader-timeout", "3s")
        first = started(self, Daemon("master", *flags))
        second = started(self, Daemon("master", *flags, beside=first))
        stream = Subscription(self, MasterClient(first))
        stream.next("SUBSCRIBED")
        first.process.send_signal(signal.SIGSTOP)
        try:
            wait_until(lambda: leads(second))
        finally:
            first.process.send_signal(signal.SIGCONT)
        self.assertTrue(stream.ends())


if __name__ == "__main__":
    unittest.main()
