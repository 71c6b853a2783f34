#!/usr/bin/env python3
"""Prometheus accepts /metrics, and the files in tools/packaging/monitoring/ work with what it scrapes."""

import contextlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.parse
from typing import Any

sys.path.insert(0, os.path.dirname(__file__))

import tools
from busy_cluster import ODD, BusyCluster, get
from cluster import Daemon, free_port, started, wait_until
from namespace_case import NamespaceCase
from renewal_case import RenewalCase, curl, tls_flags
from rights import can_make_containers
from service_case import service
from two_computers import need

MONITORING = pathlib.Path("tools/packaging/monitoring")
QUOTA = ("--isolation", "cgroups/cpu", "--cgroups-enable-cfs", "--cgroups-root", "meseta-alerts")
SECURITY_METRIC = re.compile(r"meseta_((?:certificate|reload)\w+)")
START, END = "meseta_certificate_start_timestamp_seconds", "meseta_certificate_end_timestamp_seconds"
# For each alert the series with which it fires within an hour: a first value, and what is added each minute.
TROUBLE = {
    "NoLeader": {"meseta_master_elected": "0+0x60"},
    "SeveralLeaders": {'meseta_master_elected{instance="b"}': "1+0x60"},
    "LeaderChangesOften": {"meseta_master_elected": "1 0 " * 30 + "1"},
    "LeaderUnknown": {"meseta_master_leader_known": "0+0x60"},
    "StoreUnavailable": {"meseta_master_store_available": "0+0x60"},
    "StoreFilling": {"meseta_master_store_bytes": "71+0x60", "meseta_master_store_quota_bytes": "100+0x60"},
    "StoreNotCompacted": {"meseta_master_store_uncompacted_revisions": "20000+9x60", "meseta_master_uptime_seconds": "9000+60x60"},
    "StoreNotPurged": {"meseta_master_store_log_bytes": "2200000000+0x60"},
    "SlowTunnel": {"meseta_agent_slow_tunnel": "1+0x60"},
    "NamespaceProblem": {"meseta_master_namespaces_with_problems": "1+0x60"},
    "BackupOld": {"meseta_backup_timestamp_seconds": "-9000+0x60"},
    "SecretsKeysDiffer": {"meseta_master_secrets_key_id": "7+0x60", 'meseta_master_secrets_key_id{instance="b"}': "0+0x60"},
    "ClockOff": {"meseta_clock_timestamp_seconds": "40+60x60", 'meseta_clock_timestamp_seconds{instance="right"}': "0+60x60"},
    "VersionsDiffer": {'meseta_build_info{version="a"}': "1+0x60", 'meseta_build_info{version="b"}': "1+0x60"},
    "CertificateExpiresSoon": {START: "-8000000+0x60", END: "1000000+0x60",
                               START + '{instance="short-lived"}': "0+0x60", END + '{instance="short-lived"}': "86400+0x60",
                               START + '{instance="long-lived"}': "-30000000+0x60", END + '{instance="long-lived"}': "1300000+0x60"},
    "CertificateExpired": {END: "600+0x10 stale", "up": "1+0x10 0+0x50", END + '{instance="removed"}': "600+0x5 stale",
                           END + '{files="renewed"}': "600+0x20 9000000+0x40"},
    "ReloadFailed": {"meseta_reload_failed": "1+0x60"},
    "ProcessDown": {'up{job="meseta-agent"}': "0+0x60"},
    "AgentDegraded": {"meseta_agent_degraded": "1+0x60"},
    "VolumesNotReady": {'meseta_agent_volumes{state="missing"}': "1+0x60"},
    "AgentsUnreachable": {'meseta_master_agent_removals_total{reason="unhealthy"}': "0+1x60"},
    "AgentNotRegistered": {"meseta_agent_registered": "0+0x60"},
    "FrameworkDisconnected": {"meseta_framework_subscribed": "0+0x60"},
    "TasksFailing": {'meseta_master_tasks_ended_total{state="failed"}': "0+1x60"},
    "LaunchesFailing": {"meseta_agent_launch_errors_total": "0+1x60"},
    "ClusterFull": {"meseta_master_resources_used": "99+0x60", "meseta_master_resources": "100+0x60"},
    "QuotaReached": {"meseta_quota_consumed": "8+0x60", "meseta_quota_limit": "8+0x60"},
    "CallsQueued": {"meseta_principal_calls_received_total": "0+600x60", "meseta_principal_calls_processed_total": "0+60x60"},
    "RegistrySlow": {"meseta_registry_write_seconds_sum": "0+1x60", "meseta_registry_write_seconds_count": "0+1x60"},
    "ServiceBelowCount": {"meseta_service_instances_wanted": "3+0x60", "meseta_service_instances_healthy": "2+0x60"},
    "ServiceCrashLoop": {"meseta_service_restarts_total": "0+1x60", "meseta_service_instances_wanted": "1+0x60",
                         'meseta_service_restarts_total{service="lost-an-agent"}': "0+0x56 40+0x4",
                         'meseta_service_instances_wanted{service="lost-an-agent"}': "100+0x60",
                         'meseta_service_restarts_total{service="job"}': "0+1x60"},
    "UpdatePaused": {"meseta_service_update_paused": "1+0x60", "meseta_service_failed": "1+0x60"},
    "JobFailed": {"meseta_service_failed": "1+0x60", "meseta_job_waiting": "0+0x60"},
    "JobDidNotRun": {"meseta_job_missed_timestamp_seconds": "600+0x60", "meseta_job_success_timestamp_seconds": "60+0x60",
                     'meseta_job_missed_timestamp_seconds{service="ran-since"}': "600+0x60",
                     'meseta_job_success_timestamp_seconds{service="ran-since"}': "900+0x60"},
    "VolumeFilling": {"meseta_service_volume_fill_ratio": "0.9+0x60"},
}


def promtool(*arguments: str, page: bytes = b"") -> None:
    need("promtool", root=False)
    lean = {**os.environ, "GOMAXPROCS": "1", "GOGC": "800"}  # Tests of rules make much garbage.
    ran = subprocess.run(["promtool", *arguments], input=page, env=lean, capture_output=True, timeout=120, check=False)
    assert ran.returncode == 0, (ran.stdout + ran.stderr).decode()


class Prometheus:
    """It runs with the files of tools/packaging/monitoring/, but for the ports and the intervals."""

    def __init__(self, test: unittest.TestCase, masters: list[Daemon], agent: Daemon, patient: bool = True) -> None:
        folder = test.enterContext(tempfile.TemporaryDirectory())
        rules = (MONITORING / "alerts.yml").read_text()
        pathlib.Path(folder, "alerts.yml").write_text(rules if patient else re.sub(r"for: \w+", "for: 2s", rules))
        self.targets = len(masters) + 1
        ports = {"5050": '", "127.0.0.1:'.join(str(master.port) for master in masters), "5051": str(agent.port)}
        config = re.sub("505[01]", lambda port: ports[port[0]], (MONITORING / "prometheus.yml").read_text())
        pathlib.Path(folder, "prometheus.yml").write_text(config.replace("15s", "1s"))
        self.address = f"127.0.0.1:{free_port()}"
        process = test.enterContext(subprocess.Popen([
            "prometheus", f"--config.file={folder}/prometheus.yml", f"--storage.tsdb.path={folder}/data",
            f"--web.listen-address={self.address}", "--log.level=error"]))
        test.addCleanup(process.kill)
        wait_until(self.has_scraped, 120)

    def has_scraped(self) -> bool:
        with contextlib.suppress(OSError):
            return len(self.query("sum_over_time(up[5m]) >= 3")) == self.targets
        return False

    def query(self, expression: str) -> list[dict[str, Any]]:
        return tools.page(self.address, "/api/v1/query?" + urllib.parse.urlencode({"query": expression}))["data"]["result"]

    def rules(self) -> list[dict[str, Any]]:
        return tools.page(self.address, "/api/v1/rules")["data"]["groups"][0]["rules"]


class Monitoring(unittest.TestCase):
    def test_prometheus_scrapes_a_cluster_and_answers_each_query(self) -> None:
        need("prometheus", root=False)
        cluster = BusyCluster(self, "--preemption")
        cluster.operate("UPDATE_QUOTA", quota_configs=[
            {"role": "eng", "guarantees": {"cpus": {"value": 1}}, "limits": {"cpus": {"value": 8}}, "lend": True}])
        manual = pathlib.Path("docs/reference/metrics.md").read_text(encoding="utf-8")
        for daemon in (cluster.master, cluster.standby, cluster.agent):
            page = get(daemon, "/metrics").body
            promtool("check", "metrics", page=page)
            self.assertEqual([name for name in re.findall(r"# TYPE meseta_(\w+)", page.decode()) if f"`{name}`" not in manual], [])
        prometheus = Prometheus(self, [cluster.master, cluster.standby], cluster.agent)
        running, = prometheus.query('last_over_time(meseta_framework_tasks{state="running"}[5m])')
        self.assertEqual((running["metric"]["framework"], running["value"][1]), (ODD, "1"))
        panels = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
        targets = [target for panel in panels for target in panel["targets"]]
        queries = [target["expr"].replace("$__rate_interval", "5m") for target in targets]
        # Without its condition each rule has a result. This cluster has no certificates, no store and no backups.
        queries += [re.sub(r"^absent| (==|>) [\d.]+$", "", rule["query"]) for rule in prometheus.rules()
                    if not SECURITY_METRIC.search(rule["query"]) and not re.search("store_(bytes|log|uncompacted)|backup", rule["query"])]
        for query in queries:
            with self.subTest(query):  # traffic_test.py has containers with networks.
                wait_until(lambda query=query: prometheus.query(query) or "container_network_bytes_total" in query, 10)
        for query, target in zip(queries, targets):
            for series in prometheus.query(query):
                self.assertLessEqual(set(re.findall(r"{{(\w+)}}", target["legendFormat"])), set(series["metric"]), query)
        wait_until(lambda: {(rule["health"], rule["state"]) for rule in prometheus.rules()} == {("ok", "inactive")})

    def test_any_name_of_a_framework_is_a_valid_label(self) -> None:
        master = started(self, Daemon("master"))
        names = {"\x1b[2J\r": "%1B%5B2J%0D", "a" * 256: "a" * 256, "b" * 255 + "\u00e4": "b" * 255, "{type}": "{type}"}
        for name in names:
            framework = master.framework(name=name)
            framework.subscribe()
            self.addCleanup(framework.disconnect)
            framework.next("SUBSCRIBED")
        page = get(master, "/metrics").body
        self.assertEqual(re.findall('subscribed{framework="([^"]*)', page.decode()), list(names.values()))
        promtool("check", "metrics", page=page)

    def test_each_alert_fires_for_its_trouble_alone(self) -> None:
        promtool("check", "config", str(MONITORING / "prometheus.yml"))
        rules = MONITORING.absolute() / "alerts.yml"
        self.assertEqual(re.findall(r"alert: Meseta(\w+)", rules.read_text()), list(TROUBLE))
        tests = [{"interval": "1m",
                  "input_series": [{"series": name, "values": values}
                                   for name, values in {"meseta_master_elected": "1+0x60", **series}.items()],
                  "promql_expr_test": [{"expr": 'count by (alertname) (ALERTS{alertstate="firing"})', "eval_time": "60m",
                                        "exp_samples": [{"labels": f'{{alertname="Meseta{alert}"}}', "value": 1}]}]}
                 for alert, series in TROUBLE.items()]
        with tempfile.NamedTemporaryFile("w") as file:  # Evaluations take most of the time. One must see the lost agent, in minute 57.
            print(json.dumps({"rule_files": [str(rules)], "evaluation_interval": "3m", "tests": tests}), file=file, flush=True)
            promtool("test", "rules", file.name)


class Services(NamespaceCase):
    def test_each_alert_fires_for_a_real_fault_and_each_panel_has_series(self) -> None:
        need("prometheus", root=False)
        masters, agent = self.start_masters(), self.agent(*(QUOTA if can_make_containers() else ()))
        data = {"path": "data", "size": "8MB"}
        self.up(service("fine", data=data), service("paused"), service("gone", data=data),
                service("full", 'head -c 7M /dev/urandom > "$DATA_DIR/file"; exec sleep 600', data=data),
                jobs=[{"name": "done", "command": "true"}])
        self.meseta("down", "gone")
        self.start("up", self.file(
            service("paused", "exit 1", update={"failures": 1, "healthy_for": "5m"}), service("big", resources="cpus:0.1;mem:50000"),
            service("loop", "sleep 1; exit 1", backoff_max="100ms", update={"failures": 100}),
            jobs=[{"name": "failed", "command": "false"}, {"name": "stuck", "command": "true", "resources": "cpus:0.1;mem:50000"}]))
        prometheus = Prometheus(self, masters, agent, patient=False)
        expected = {("ServiceBelowCount", "big"), ("ServiceCrashLoop", "loop"), ("UpdatePaused", "paused"), ("JobFailed", "failed"),
                    ("JobDidNotRun", "stuck"), ("VolumeFilling", "full")}

        def firing() -> set[tuple[str, str]]:
            alerts = [one["metric"] for one in prometheus.query('ALERTS{alertstate="firing", namespace="shop"}')]
            return {(one["alertname"].removeprefix("Meseta"), one["service"]) for one in alerts} - {("ServiceBelowCount", "loop")}

        with contextlib.suppress(AssertionError):
            self.until(lambda: firing() == expected)
        self.assertEqual(firing(), expected)
        for panel in json.loads((MONITORING / "services_dashboard.json").read_text())["panels"]:
            for query in (re.sub(r"\$\w+", ".*", target["expr"]) for target in panel["targets"]):
                with self.subTest(query):
                    wait_until(lambda query=query: prometheus.query(query) or ("throttled" in query and not can_make_containers()), 30)


class Certificates(RenewalCase):
    def test_a_daemon_with_tls_has_the_metrics_of_rules_and_manual(self) -> None:
        master = self.daemon("master", *tls_flags(self.authority.issue("node")))
        page = curl(master, "/metrics", "--cacert", str(self.authority.file))
        promtool("check", "metrics", page=page.encode())
        names = set(SECURITY_METRIC.findall(page))
        self.assertLessEqual(set(SECURITY_METRIC.findall((MONITORING / "alerts.yml").read_text())), names)
        manual = pathlib.Path("docs/reference/metrics.md").read_text(encoding="utf-8")
        self.assertEqual([name for name in names if f"`{name}`" not in manual], [])


if __name__ == "__main__":
    unittest.main()
