#!/usr/bin/env python3
"""Tests mesos-master, mesos-agent and mesos-init-wrapper with each flag of docs/reference/mesos_flags.md."""

import json
import os
import re
import subprocess
import sys
import unittest
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Daemon, meseta, started
from manual_page import check_page
from master_client import MasterClient, credentials
from module_case import ModuleCase


class Row(NamedTuple):
    name: str
    fate: str
    usual: str
    words: str


def rows(program: str) -> list[Row]:
    page = Path("docs/reference/mesos_flags.md").read_text(encoding="utf-8").replace("\n  ", " ")
    return [Row(name, fate.lower(), usual, words.replace("`", ""))
            for fate, items in re.findall(rf"^## (\w+) by (?:both|{program})\n\n((?:- .*\n)+)", page, re.M)
            for flags, _, words in (item.partition(": ") for item in items.splitlines())
            for name, usual in re.findall(r"[-,] `--(\w+)`(?: \(unless `(\S+)`\))?", flags)]


class Flags(ModuleCase):
    def config(self, *arguments: str, **variables: str) -> dict[str, object]:
        ran = meseta(*arguments, "--print-config", **variables)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return {name: json.loads(value) for name, value in re.findall(r"^(\w+): (.*)$", ran.stdout, re.M)}

    def test_each_flag_that_is_not_applied_says_what_its_row_says(self) -> None:
        for program in ("mesos-master", "mesos-agent"):
            for fate, status, form in (("ignored", 0, "meseta: warning: --{}: ignored: {}"), ("refused", 2, "meseta: --{}: {}")):
                listed = [row for row in rows(program) if row.fate == fate]
                self.assertGreater(len(listed), 3)
                ran = meseta(program, "--ip=127.0.0.1", "--print-config", *(f"--{row.name}=x" for row in listed))
                self.assertEqual((ran.returncode, ran.stderr.splitlines()), (status, [form.format(row.name, row.words) for row in listed]))
            ran = meseta(program, "--ip=127.0.0.1", "--print-config", *(f"--{row.name}={row.usual}" for row in rows(program) if row.usual))
            self.assertEqual((ran.returncode, ran.stdout, ran.stderr), (0, 'ip: "127.0.0.1"\nv0_api: true\n', ""))

    def values(self) -> dict[str, str]:
        """As they are written for Mesos."""
        def folder(name: str) -> str:
            (self.folder / name).mkdir()
            return str(self.folder / name)

        def same(value: str, names: str) -> dict[str, str]:
            return dict.fromkeys(names.split(), value)

        logins = "file://" + self.write("logins", credentials("ops")[1])
        os.chmod(logins[7:], 0o600)
        page = os.path.dirname(self.write("page/index.html", "A page"))
        return {
            **same("", "hooks resource_estimator qos_controller secret_resolver"),
            **same("true", "authenticate authenticate_agents authenticate_frameworks authenticate_http authenticate_http_frameworks "
                   "authenticate_http_readwrite authenticate_http_executors strict filter_gpu_resources docker_kill_orphans"),
            **same("0", "authenticate_http_readonly cgroups_enable_cfs cgroups_limit_swap check_agent_port_range_only "
                   "enforce_container_disk_quota enforce_container_ports docker_volume_chown"),
            **same("15secs", "agent_ping_timeout allocation_interval container_disk_watch_interval container_ports_watch_interval "
                   "executor_reregistration_timeout executor_shutdown_grace_period oversubscribed_resources_interval "
                   "qos_correction_interval_min registration_backoff_factor authentication_v0_timeout perf_duration perf_interval"),
            **same("10mins", "agent_reregister_timeout offer_timeout disk_watch_interval executor_registration_timeout recovery_timeout"),
            **same("100", "max_agent_ping_timeouts max_completed_frameworks max_completed_tasks_per_framework registry_max_agent_count "
                   "offer_constraints_re2_max_program_size max_operator_event_stream_subscribers max_completed_executors_per_framework"),
            **same("4MB", "offer_constraints_re2_max_mem egress_rate_limit_per_container fetcher_cache_size"),
            **same("random", "framework_sorter role_sorter user_sorter"), **same("local", "authorizer authorizers"),
            **same("basic", "http_authenticators http_framework_authenticators"), **same(logins, "credentials http_credentials"),
            **same("/mnt/mesos/sandbox", "sandbox_directory docker_sandbox_directory"),
            **{name: folder(name) for name in ("log_dir", "modules_dir", "docker_local_archives_dir", "docker_store_dir",
                                               "fetcher_cache_dir", "network_cni_config_dir", "network_cni_plugins_dir",
                                               "seccomp_config_dir", "hadoop_home")},
            "frameworks_home": folder("frameworks_home"),
            "acls": '{"permissive": true}', "hostname": "localhost", "ip": "127.0.0.1", "ip_discovery_command": "echo 127.0.0.1",
            "domain": '{"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}}', "logging_level": "ERROR",
            "agent_removal_rate_limit": "1/10mins", "allocator": "HierarchicalDRF", "cluster": "demo", "weights": "eng=2,ops=1",
            "fair_sharing_excluded_resource_names": "gpus", "min_allocatable_resources": "cpus:0.01|mem:32", "whitelist": "*",
            "rate_limits": '{"aggregate_default_qps": 1000}', "recovery_agent_removal_limit": "100%", "attributes": "rack:2;u:1",
            "cgroups_root": "mesos", "container_ports_isolated_range": "[0-35000]", "containerizers": "mesos", "default_role": "*",
            "credential": '{"principal": "ops", "secret": "secret"}', "default_container_info": '{"type": "MESOS"}',
            "docker_config": '{"auths": {}}', "docker_registry": "https://registry.example", "docker_socket": str(self.folder / "none"),
            "domain_socket_location": str(self.folder / "socket"), "ephemeral_ports_per_container": "1024", "eth0_name": "eth0",
            "default_container_dns": '{"docker": [{"network_mode": "BRIDGE", "dns": {"nameservers": ["127.0.0.1"]}}]}',
            "executor_environment_variables": '{"SITE": "eu"}', "ip6": "::1", "ip6_discovery_command": "echo ::1",
            "max_executors_per_agent": "100",
            "require_agent_domain": "true", "gc_delay": "1weeks", "perf_events": "cycles,task-clock",
            "http_executor_domain_sockets": "true",
            "gc_disk_headroom": "0.1", "recover": "reconnect", "roles": "eng,ops",
            "disallow_sharing_agent_pid_namespace": "true",
            "isolation": "posix/cpu,posix/mem,posix/disk,environment_secret,volume/secret",
            "resources": "cpus:2;mem:512;ports:[31000-31009]", "seccomp_profile_name": "default.json", "webui_dir": page}

    def test_a_cluster_runs_with_all_flags_that_are_applied(self) -> None:
        values = self.values()

        def flags(program: str) -> list[str]:
            # Daemon sets the first two, and modules cannot be combined with modules_dir. The others have tests of their own.
            left_out = ("port", "work_dir", "modules", "advertise_ip", "advertise_port", "quorum", "zk", "zk_session_timeout")
            names = [row.name for row in rows(program) if row.fate == "applied" and row.name not in left_out]
            return [f"--{name}={values[name]}" for name in names
                    if not name.endswith(("_capabilities", "_gpu_devices"))]  # These need root.

        master = started(self, MesosDaemon("mesos-master", *flags("mesos-master")))
        values["master"] = "file://" + self.write("master", f"master@127.0.0.1:{master.port}\n")
        agent = started(self, MesosDaemon("mesos-slave", *flags("mesos-agent")))
        self.assertEqual(meseta("execute", "--master", f"127.0.0.1:{master.port}", "--credential", values["credential"],
                                "--command", "exit 7").returncode, 7)
        shown = {**master.page("/flags")["flags"], **agent.page("/flags")["flags"]}
        self.assertEqual([shown[name] for name in ("allocation_policy", "isolation", "gc_delay", "authenticate_frameworks")],
                         ["random", "disk/du", "1weeks", "true"])
        self.assertEqual(MasterClient(master).agent()["agent_info"]["hostname"], "localhost")

    def test_flags_that_lead_to_one_must_agree(self) -> None:
        for order in (1, -1):
            given = ("--no-authenticate_frameworks", "--authenticate_http_frameworks")[::order]
            self.assertIs(self.config("mesos-master", *given)["authenticate_frameworks"], True)
        self.refused("which another flag sets to 'drf'", "mesos-master", "--role_sorter=drf", "--framework_sorter=random")
        self.refused("--agent_ping_timeout: it is given more than once", "mesos-master",
                     "--slave_ping_timeout=1secs", "--agent_ping_timeout=1secs")

    def test_the_url_of_zookeeper_is_passed_on(self) -> None:
        url = "zk://ops:master@zk.example:2181/mesos"
        self.assertEqual(self.config("mesos-master", f"--zk={url}", "--quorum=2")["store"], url)
        self.assertEqual(self.config("mesos-agent", "--master=file://" + self.write("zk", url + "\n"))["master"], url)

    def test_it_listens_like_mesos_and_says_so(self) -> None:
        self.assertEqual(self.config("mesos-master"), {"ip": "0.0.0.0", "insecure": True, "v0_api": True})
        self.assertIs(self.config("mesos-agent", "--no-v0-api")["v0_api"], False)
        self.assertIs(self.config("mesos-master", MESETA_V0_API="false")["v0_api"], False)
        self.assertIn("--v0-networks", meseta("mesos-master", "--print-config", LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH="0").stderr)
        self.assertIn("add --authenticate-http-readonly, or --insecure", meseta("mesos-agent", "--print-config").stderr)
        self.assertEqual(self.config("mesos-agent", "--authenticate_http_readonly"),
                         {"ip": "0.0.0.0", "authenticate_http_readonly": True, "v0_api": True})
        self.assertEqual(self.config("mesos-master", "--no-insecure", LIBPROCESS_IP="10.0.0.1"),
                         {"ip": "10.0.0.1", "insecure": False, "v0_api": True})
        self.assertIn("add the prefix LIBPROCESS_", meseta("mesos-master", "--print-config", SSL_ENABLED="true").stderr)

    def test_errors_name_the_flag(self) -> None:
        self.refused("--prot: unknown flag; did you mean --port?", "mesos-master", "--prot=1")
        self.refused("unexpected argument '5050'; expected --NAME=VALUE", "mesos-master", "--port", "5050")
        self.refused("--ip_discovery_command: it failed", "mesos-agent", "--ip_discovery_command=false")
        self.refused("expected master or slave", "mesos-init-wrapper", "leader")
        self.refused("expected the folder mesos-master", "mesos-init-wrapper", "master", f"--etc={self.folder}")
        self.refused("--launcher: the mesos containerizer always uses meseta-init", "agent", "--launcher=linux")
        self.assertIn("MESOS_PORT: --port: 'many'", meseta("mesos-master", MESOS_PORT="many").stderr)

    def test_the_files_of_the_packages_count_in_order(self) -> None:
        zk = self.write("mesos/zk", "zk://zk.example:2181/mesos\n")
        self.write("default/mesos", "\ufeff# Both.\r\nULIMIT='-n 8192'\r\n\r\n"
                   "export MESOS_HOSTNAME=\"one\"\r\nMESOS_CLUSTER=one\r\nIP=127.0.0.1")
        self.write("default/mesos-master", f"echo starting\nPORT=1\nMESOS_PORT=2\nZK=`cat {zk}`\nMESOS_CLUSTER=two\nMESOS_WORK_DIR=/one\n")
        for name, text in {"quorum": "1\n", "work_dir": "\ufeff/two\r\n", "weights": "a=2",
                           "?no-filter_gpu_resources": "", ".port.swp": "x"}.items():
            self.write("mesos-master/" + name, text)
        wrapper = ("mesos-init-wrapper", "master", f"--etc={self.folder}")
        self.assertEqual(self.config(*wrapper, "--weights=b=3"), {"hostname": "one", "cluster": "two", "ip": "127.0.0.1", "port": "1",
                                                                  "work_dir": "/two", "weights": "b=3", "filter_gpu_resources": False,
                                                                  "v0_api": True,
                                                                  "store": "zk://zk.example:2181/mesos"})
        self.write("mesos/zk", "")
        self.write("mesos-master/quorum", "2")
        self.refused(f"{self.folder}/mesos-master/quorum: --quorum: requires --zk", *wrapper)
        self.write("default/mesos-master", "ZK=`cat /no/zk`")
        self.refused(f"{self.folder}/default/mesos-master: it failed in bash", *wrapper)

    def test_a_link_has_the_name_and_the_printed_file_starts_a_daemon(self) -> None:
        link = self.folder / "mesos-master"
        link.symlink_to(Path(MESETA).resolve())
        printed = subprocess.run([link, "--ip=127.0.0.1", '--cluster=a "b": c', '--acls={"permissive": true}', "--no-filter_gpu_resources",
                                  "--print_config"], capture_output=True, text=True, check=True).stdout
        master = started(self, Daemon("master", "--config", self.write("master.yaml", printed)))
        self.assertEqual(master.page("/state")["cluster"], 'a "b": c')
        self.assertRegex(subprocess.check_output([link, "--help"], text=True), "^Usage: mesos-master")
        self.assertRegex(subprocess.check_output([link, "--version"], text=True), r"^meseta \d")

    def test_the_commands_of_the_page_work(self) -> None:
        check_page(self, "docs/mesos/migrating.md", self.folder, 7, str)


class MesosDaemon(Daemon):
    """Its flags have the form of Mesos."""

    def start(self) -> None:
        program, kind, _, folder, *flags = self.command
        self.process = subprocess.Popen([program, kind, f"--work_dir={folder}", f"--port={self.port}", *flags],
                                        stdout=subprocess.PIPE, text=True)
        self.await_start()


if __name__ == "__main__":
    unittest.main()
