#!/usr/bin/env python3
"""Tests `meseta scenario from` with masters and their saved states."""

import gzip
import json
import os
import re
import subprocess
import sys
import unittest
import urllib.request

sys.path.insert(0, os.path.dirname(__file__))

from busy_cluster import Constrained, get
from cluster import Daemon, closed_port, started, wait_until
from manual_page import check_page
from framework import scalar
from import_case import EXAMPLES, ImportTest, Json, agent, framework, state, task


def zone(region: str, name: str) -> dict[str, object]:
    return {"fault_domain": {"region": {"name": region}, "zone": {"name": name}}}


class LiveMaster(ImportTest):
    def test_a_cluster_is_the_same_from_the_master_its_pages_and_its_api(self) -> None:
        login = {"principal": "alice", "secret": "s"}
        master = started(self, Daemon("master", "--allocation-interval=20ms", "--credentials", json.dumps({"credentials": [login]})))
        at = ("--master", f"127.0.0.1:{master.port}", "--credential", json.dumps(login))
        for name, resources in (("one", "cpus:2;mem:1024;cpus(eng):1;disk:100;ports:[31000-31009]"),
                                ("two", "cpus:4;mem:512;disk:100;ports:[5-6]")):
            started(self, Daemon("agent", *at[:2], "--hostname", name, "--resources", resources, "--attributes",
                                 "os:debian;level:3;disks:{a,b}",
                                 "--domain", json.dumps(zone("eu", name))))
        wait_until(lambda: len(master.page("/slaves")["slaves"]) == 2)
        self.assertEqual(self.meseta("weights", "set", "eng=2.5", *at).returncode, 0)
        self.assertEqual(self.meseta("quota", "set", "eng", "--guarantee", "cpus:1", "--limit", "cpus:9;gpus:0", *at).returncode, 0)
        web = master.framework(name="web shop", role="eng")
        web.subscribe()
        self.addCleanup(web.disconnect)
        offer = next(one for one in web.next("OFFERS")["offers"]["offers"] if one["hostname"] == "two")
        web.launch(offer, "front", "sleep 1000", resources=[scalar("cpus", 1.5), scalar("mem", 64)])
        web.state_of("front", "TASK_RUNNING")

        ran = self.meseta("scenario", "from", *at)
        self.assertEqual(ran.stdout, "Wrote cluster.yaml and cluster-tasks.csv: 2 agents, 1 framework, 1 running task, 0 waiting.\n",
                         ran.stderr)
        self.assertEqual(self.agents("resources"), {"one": "cpus:2;mem:1024;disk:100;ports:[31000-31009];cpus(eng):1",
                                                    "two": "cpus:4;mem:512;disk:100;ports:[5-6]"})
        self.assertEqual(self.agents("domain"), {"one": "eu/one", "two": "eu/two"})
        self.assertRegex(self.agents("attributes")["one"], r"^disks:\{a, ?b\};level:3;os:debian$")
        self.assertEqual(self.tasks("framework", "agent", "cpus", "mem"), {"front": ("web-shop", "two", "1.5", "64")})
        live = self.read()
        for line in ("{role: eng, weight: 2.5}", '{role: eng, guarantees: "cpus:1", limits: "cpus:9;gpus:0"}',
                     "role: eng\n    offers: on_demand"):
            self.assertIn(line, live)
        self.assertEqual(self.summary()["tasks"]["running"], 1)

        def call(kind: str) -> bytes:
            request = urllib.request.Request(f"http://127.0.0.1:{master.port}/api/v1", json.dumps({"type": kind}).encode(),
                                             {"Content-Type": "application/json"})
            with urllib.request.urlopen(request, timeout=30) as answer:
                return answer.read()

        tasks = self.read("cluster-tasks.csv")
        for sources in ([master.page("/state"), master.page("/roles")],
                        [master.page(page) for page in ("/roles", "/frameworks", "/slaves")],
                        [call("GET_STATE"), call("GET_WEIGHTS"), call("GET_QUOTA")],
                        [call("GET_STATE"), call("GET_ROLES"), call("GET_QUOTA")]):
            self.imported(*sources)
            self.assertEqual((self.read().replace("a, b", "a,b"), self.read("cluster-tasks.csv")), (live.replace("a, b", "a,b"), tasks))

    def test_volumes_and_offer_constraints_hold_its_tasks(self) -> None:
        master = started(self, Daemon("master", "--allocation-interval=20ms"))
        at = ("--master", f"127.0.0.1:{master.port}")
        for rack in ("a1", "a2", "b1"):
            started(self, Daemon("agent", *at, "--hostname", rack, "--attributes", f"rack:{rack}",
                                 "--resources", "cpus:4;mem:512;disk(eng):100"))
        wait_until(lambda: len(master.page("/slaves")["slaves"]) == 3)
        db = Constrained("127.0.0.1", master.port, name="db", role="eng")
        db.subscribe()
        self.addCleanup(db.disconnect)
        offers: dict[str, Json] = {}
        while len(offers) < 2:
            offers.update({offer["hostname"]: offer for offer in db.next("OFFERS")["offers"]["offers"]})
        disk, = (one for one in offers["a1"]["resources"] if one["name"] == "disk")
        volume = {**disk, "disk": {"persistence": {"id": "data"}, "volume": {"container_path": "data", "mode": "RW"}}}
        store = {"name": "store", "task_id": {"value": "store"}, "agent_id": offers["a1"]["agent_id"], "command": {"value": "sleep 1000"},
                 "resources": [scalar("cpus", 1), scalar("mem", 32), volume]}
        db.call("ACCEPT", accept={"offer_ids": [offers["a1"]["id"]], "operations": [
            {"type": "CREATE", "create": {"volumes": [volume]}}, {"type": "LAUNCH", "launch": {"task_infos": [store]}}]})
        db.state_of("store", "TASK_RUNNING")
        db.launch(offers["a2"], "front", "sleep 1000", cpus=1)
        db.state_of("front", "TASK_RUNNING")
        answer = get(master, "/api/v1", body={"type": "GET_STATE"}, method="POST").body
        for sources in ([], [master.page("/slaves"), master.page("/frameworks")], [answer]):
            self.imported(*sources, flags=() if sources else at)
            self.assertEqual((self.drains("a1"), self.drains("a2")), (False, True))
            self.assertEqual((self.fits("cpus:1"), self.fits("cpus:1", "--framework", "db")), (10, 6))
            self.assertEqual("may have a persistent volume" in self.losses(), sources not in ([], [answer]))
            self.assertEqual(self.summary()["tasks"]["running"], 2)

    def test_a_master_that_does_not_answer_is_an_error(self) -> None:
        self.refused("127.0.0.1", flags=("--master", f"127.0.0.1:{closed_port(self)}", "--request-timeout", "1s"))


class SavedState(ImportTest):
    def test_the_example_is_what_its_script_prints_and_keeps_its_sums(self) -> None:
        text = self.example("cluster-state.json")
        self.assertEqual(subprocess.run([sys.executable, "tools/example_cluster.py"], capture_output=True, text=True, check=True).stdout,
                         text)
        self.assertEqual(self.imported(text),
                         "meseta: warning: a master does not know the rules that frameworks use to place their tasks\n")
        used = dict.fromkeys(self.agents("name"), 0.0)
        for row in self.read("cluster-tasks.csv").splitlines()[1:]:
            used[row.split(",")[2]] += float(row.split(",")[3])
        self.assertEqual(used, {one["hostname"]: one["used_resources"]["cpus"] for one in json.loads(text)["slaves"]})
        self.assertEqual(len(set(self.agents("name").values())), 12)

    def test_ordinary_files_give_the_same_scenario(self) -> None:
        text = self.example("cluster-state.json")
        self.imported(text)
        clean = self.read()
        for saved in (gzip.compress(text.encode()), text.encode("utf-16"),
                      "\ufeff" + json.dumps(json.loads(text), indent=2).replace("\n", "\r\n")):
            self.imported(saved)
            self.assertEqual(self.read(), clean)
        self.assertEqual(self.meseta("scenario", "from", "-", "--force", stdin=text).returncode, 0)
        self.assertEqual(self.read(), clean)
        self.assertIn("left out tasks that are listed more than once: 529", self.imported(text, text))

    def test_roles_executors_and_states_of_tasks(self) -> None:
        tasks = [task("a1", "h", role="a", executor_id="e"), task("a2", "h", role="a", executor_id="e"),
                 task("b1", "h", mem=0.5, role="b/c"),
                 task("done", "h", state="TASK_FINISHED"), task("away", "elsewhere", role="a"),
                 task("half", "h", role="a", resources={"gpus": 0.5, "fpga": 1, "ports": "[31001-31002]"})]
        executors = [{"executor_id": name, "slave_id": "id-h", "role": "a", "resources": {"cpus": 0.1, "mem": 32}}
                     for name in ("e", "idle")]
        warnings = self.imported(state([agent("h", resources={"cpus": 8, "mem": 999.9, "gpus": 1, "fpga": 2, "keys": "{a}"},
                                              attributes={"gpu_model": "T4"})],
                                       framework("f", *tasks, roles=["a", "b/c"], executors=executors), framework("empty")))
        self.assertEqual(self.tasks("framework", "cpus", "mem", "card_milli"), {
            "a1": ("f.a", "1.1", "160", ""), "a2": ("f.a", "1", "128", ""), "b1": ("f.b-c", "1", "0", ""), "half": ("f.a", "0", "0", "500"),
            "idle": ("f.a", "0.1", "32", "")})
        self.assertEqual((self.agents("resources"), self.agents("devices")), ({"h": "cpus:8;mem:999.9;gpus:1;fpga:2"}, {"h": "T4"}))
        self.assertEqual([self.tasks("resources")[name] for name in ("b1", "half")], [("mem:0.5",), ("fpga:1",)])
        self.assertNotRegex(self.losses(), "have ended|frameworks without")
        self.assertIn('without their executor", tasks: 1, errs: optimistic}', self.losses())
        for loss in ("have ended: 1, 'done'", "not listed: 1, 'away'", "ranges: 1, 'keys'", "ports of tasks: 1, 'half'",
                     "without tasks: 1, 'empty'"):
            self.assertIn(loss, warnings)
        self.assertEqual(self.summary()["tasks"]["running"], 5)

    def test_agents_that_take_no_tasks_are_cordoned_unless_all_are_wanted(self) -> None:
        source = state([agent("up"), agent("off", active=False), agent("leaving", drain_info={"state": "DRAINING"})],
                       framework("f", task("t", "up"), task("u", "leaving")))
        self.imported(source)
        self.assertEqual((self.agents("cordoned"), list(self.tasks())), ({"up": "", "off": "true", "leaving": "true"}, ["t", "u"]))
        self.assertEqual(self.fits("cpus:1"), 3)
        self.imported(source, flags=("--all-agents",))
        self.assertEqual(self.fits("cpus:1"), 10)
        self.assertIn('no new tasks", agents: 2, errs: optimistic}', self.losses())

    def test_hidden_tasks_count_also_in_reservations(self) -> None:
        self.imported(state([agent("h", 8, used_resources={"cpus": 7}, reserved_resources={"db": {"cpus": 4}})],
                            framework("f", task("t", "h"), role="db")))
        self.assertEqual((self.fits("cpus:1"), self.fits("cpus:1", "--role", "db")), (0, 1))
        self.assertIn('on each agent, the rest becomes one task without rules", agents: 1}', self.losses())

    def test_an_agent_that_is_too_small_for_its_tasks_is_a_loss(self) -> None:
        self.imported(state([agent("h")], framework("f", task("t", "h", 3), task("u", "h", 3))))
        self.assertIn('some of those tasks wait", tasks: 2, agents: 1}', self.losses())

    def test_volumes_and_fixed_ports_hold_tasks(self) -> None:
        for port in (80, 31000):
            tasks = [task(host, host, resources={"cpus": 1, "ports": f"[{port}-{port}]"}) for host in "ab"]
            self.imported(state([agent("a"), agent("b")], framework("f", *tasks)))
            self.assertEqual(self.drains("a"), port == 31000)
        volume = {**scalar("disk", 10), "disk": {"persistence": {"id": "v"}}, "allocation_info": {"role": "db"}}
        agents = [agent(host, resources={"disk": 99}, used_resources_full=[volume] * (host == "a b")) for host in ("a b", "c")]
        for resources, moves in (({"disk": 10}, False), ({"disk": 9}, True), ([volume], False), ([scalar("disk", 10)], True)):
            self.imported(state(agents, framework("f", task("t", "a b", resources=resources), role="db")))
            self.assertEqual((self.drains("a-b"), '"hostname == a-b"' in self.read()), (moves, not moves), resources)

    def test_offer_constraints_hold_also_without_names(self) -> None:
        group = [{"selector": {"attribute_name": "secret"}, "predicate": {"text_matches": {"regex": "secret[0-2]"}}},
                 {"selector": {"pseudoattributeType": "ZONE"}, "predicate": {"textNotEquals": {"value": "secret1"}}}]
        constraints = {"role_constraints": {"*": {"groups": [{"attribute_constraints": group}]}}}
        source = state([agent(f"h{i}", 2 ** i, attributes={"secret": f"secret{i}"}, domain=zone("r", f"secret{i}")) for i in range(4)],
                       framework("framework-1", task("t", "h0"), offer_constraints=constraints))
        for flags in ((), ("--domain-from", "secret"), ("--anonymous",)):
            self.imported(source, flags=flags)
            self.assertEqual(self.fits("cpus:1", "--framework", "framework-1"), 4, flags)
        self.assertNotIn("secret", self.read())

    def test_domains_come_from_attributes_and_serial_numbers_make_no_classes(self) -> None:
        def source(count: int) -> dict[str, object]:
            return state([agent(f"h{i}", attributes={"hall": "a", "rack": i % 2, "serial": f"s{i}"}) for i in range(count)])
        self.refused("no agent has the attribute 'rak' .*did you mean 'rack'", source(2), flags=("--domain-from", "rak"))
        self.refused("expected 1 to 8 attributes", source(2), flags=("--domain-from", ",".join(["hall"] * 9)))
        self.imported(source(16), flags=("--domain-from", ",".join(["hall"] * 8)))
        self.assertEqual(len(set(self.agents("name").values())), 16)
        self.assertIn("differ on most agents: 1, 'serial'", self.imported(source(17), flags=("--domain-from", "hall,rack")))
        self.assertEqual((self.agents("domain")["h3"], len(set(self.agents("name").values()))), ("a/1", 2))

    def test_quotas_and_weights_become_valid(self) -> None:
        roles = [{"name": "old", "weight": 5000, "quota": {"guarantee": {"cpus": 1, "gpus": 0}, "limit": {"cpus": 1, "gpus": 0}}}]
        warnings = self.imported(state([agent("h")], framework("f", task("t", "h", 2), role="old/a"), roles=roles))
        self.assertIn('{role: old, guarantees: "cpus:1", limits: "cpus:1"}', self.read())
        self.assertIn("{role: old, weight: 1048.576}", self.read())
        self.assertIn("more than their limit", warnings)
        roles = [{"name": f"r{i}", "quota": {"guarantee": {"cpus": 2}, "limit": {"cpus": 1}}} for i in range(1025)]
        self.assertRegex(self.imported(state([agent("h")], roles=roles)), r"(?s)left out all guarantees.*after the first 1024: 1,")
        self.assertIn("add a file with /roles", self.imported({"slaves": [agent("h")], "frameworks": []}))

    def test_any_names_give_a_scenario_that_runs(self) -> None:
        names = ["", " ", "null", "~", "a b", "a-b", "a,b", 'a"b', "a;b:c", "-x", "*x", "..", "#", "\x1b[2J", "\n", "名前", "x" * 2000,
                 "x" * 2001,
                 "=1+1", "[a", "{a", "true", "0x1", "a/b", "a//b", "/".join("d" * 40), "4c-4g", "4c-4g-0001", "a(b)", "a\\"]
        agents = [agent(name, attributes={name: name, "v": names[i % 9 * 3]}, domain=zone(name, name),
                        reserved_resources={name: {"cpus": 1}})
                  for i, name in enumerate(names)] + [agent("a b", id="again"), agent("plain")]
        frameworks = [framework(name, task(name, name), role=name) for name in names]
        roles = [{"name": name, "weight": 2, "quota": {"guarantee": {}, "limit": {"cpus": 100}}} for name in names]
        for flags in ((), ("--anonymous",)):
            warnings = self.imported(state(agents, *frameworks, roles=roles), flags=flags)
            self.assertNotIn("\x1b", warnings)
            self.assertEqual(len(self.agents("name")), len(agents))
            summary = self.summary("--set", "cluster.*.count=3")
            self.assertEqual(summary["tasks"]["running"], len(names))

    def test_too_many_frameworks_and_classes_are_reduced(self) -> None:
        agents = [agent(f"h{i}", attributes={"row": i // 101, "place": i % 101}) for i in range(10_001)]
        frameworks = [framework(f"f{i}", task("t", f"h{i}"), role=f"r{i % 2}") for i in range(10_001)]
        ran = self.attempt((state(agents, *frameworks),), ())
        self.assertIn("10,001 agents, 2 frameworks, 10,001 running tasks", ran.stdout)
        self.assertIn("left out all attributes", ran.stderr)


class Anonymous(ImportTest):
    def test_no_name_remains(self) -> None:
        more = {"attributes": {"secret1": "secret2", "secret3": 987654}, "domain": zone("secret4", "secret5"),
                "reserved_resources": {"secret6/secret7": {"cpus": 1}}, "resources": {"cpus": 4, "secret8": 1}}
        mesos = [state([agent("secret9", **more), agent("secret10", active=False)],
                       framework("secret11", task("secret12", "secret9", mem=0),
                       role="secret6/secret13"), framework("secret14"), cluster="secret15", roles=[{"name": "secret6", "weight": 2}])]
        kubernetes = [re.sub("work|cards|shop|lab(?!el)|north|front|train|amd64", "secret", self.example("kubernetes.json"))]
        slurm = [re.sub(r"\b(n(?=[0\[])|g(?=\d)|cpu|short|ib|physics|biology)", r"secret\1", self.example(name))
                 for name in ("sinfo.txt", "squeue.txt")]
        for sources in (slurm, kubernetes, mesos):
            self.imported(*sources)
            self.assertIn("secret", self.read())
            warnings = self.imported(*sources, flags=("--anonymous",))
            self.assertNotRegex(self.read() + self.read("cluster-tasks.csv") + warnings, "secret|987654|amd64")
        self.assertIn("cpus(role-2/role-3):1", self.read())
        self.assertIn("role: role-2/role-1\n", self.read())

    def test_a_role_is_still_the_namespace_that_rules_select(self) -> None:
        nodes = [{"kind": "Node", "metadata": {"name": name, "labels": {"zone": f"z{name}"}},
                  "status": {"allocatable": {"cpu": "1", "pods": "9"}}} for name in "ab"]
        alone = {"requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {}, "topologyKey": "zone"}]}
        pod = {"kind": "Pod", "metadata": {"name": "p", "namespace": "shop"},
               "spec": {"nodeName": "a", "containers": [{}], "affinity": {"podAntiAffinity": alone}}}
        self.imported([*nodes, pod], flags=("--anonymous", "--domain-from", "zone"))
        self.assertEqual((self.fits("cpus:1"), self.fits("cpus:1", "--role", "role-1")), (2, 1))
        self.assertEqual(list(self.agents("domain").values()), ["domain-1", "domain-2"])

    def test_plans_and_runs_give_the_same_figures(self) -> None:
        def figures(value: object) -> object:
            if isinstance(value, dict):
                return [figures(one) for key, one in value.items() if key != "simulation"]
            if isinstance(value, list):
                return [figures(one) for one in value]
            return None if isinstance(value, str) else value

        answers = []
        for flags, rack in (((), "dc1/rack-2"), (("--anonymous",), "domain-1/domain-3")):
            self.imported(self.example("cluster-state.json"), flags=flags)
            plans = [self.meseta("plan", *question, "cluster.yaml", "--json") for question in
                     (("fit", "--task", "cpus:2;mem:8192"), ("drain", "--domain", rack))]
            self.assertEqual([plan.stderr for plan in plans], ["", ""])
            summary = self.summary("--set", f"faults=[{{at: 1m, kind: lose, domain: {rack}}}]")
            self.assertGreater(summary["tasks"]["lost"], 0)
            answers.append(([figures(json.loads(plan.stdout)) for plan in plans], summary["tasks"]))
        self.assertEqual(answers[0], answers[1])


class Files(ImportTest):
    def test_no_file_is_replaced_without_force(self) -> None:
        source = self.write("state.json", state([agent("h")], framework("f", task("t", "h"))))
        for name in ("cluster.yaml", "cluster-tasks.csv"):
            self.write(name, "mine")
            ran = self.meseta("scenario", "from", source)
            self.assertEqual((ran.returncode, self.read(name), len(os.listdir(self.folder))), (2, "mine", 2))
            self.assertIn(f"'{name}' already exists", ran.stderr)
            os.remove(os.path.join(self.folder, name))
        self.write("in.yaml", self.read(source))
        self.assertIn("is one of the input files", self.meseta("scenario", "from", "in.yaml", "--out", "in.yaml", "--force").stderr)
        os.mkdir(os.path.join(self.folder, "a b"))
        self.assertEqual(self.meseta("scenario", "from", source, "--out", "a b/my: #1.yml").returncode, 0)
        self.assertEqual(self.meseta("run", "a b/my: #1.yml").returncode, 0)

    def test_bad_input_names_its_cause(self) -> None:
        good = state([agent("h")])
        self.refused("source-0: the file is empty", "\n")
        self.refused("source-1: invalid JSON", good, json.dumps(good)[:-5])
        self.refused("source-0: unknown content", {"hello": 1})
        self.refused("source-0: unknown content", "<html>Unauthorized</html>")
        self.refused("kind is missing", "apiVersion: v1\n")
        self.refused("from Kubernetes, but an earlier file is from Mesos", good, self.example("kubernetes.json"))
        self.refused("there are no agents", state([]))
        self.refused("no existing agent has resources", state([agent("h", 0, 0)]))
        for cpus in (-1, "4", 1_000_000_001):
            self.refused("source-0: 'h': cpus is .*; expected a number from 0 to 1000000000", state([agent("h", cpus)]))
        self.refused("expected either --master or input files, not both", good, flags=("--master", f"127.0.0.1:{closed_port(self)}"))
        self.refused("ends with .yaml", good, flags=("--out", "cluster.csv"))
        self.refused("does not exist", good, flags=("--out", "nowhere/cluster.yaml"))
        self.refused("missing.json", flags=("missing.json",))
        self.imported(state([agent("h", 1_000_000_000)]))

    def test_the_page_shows_what_happens(self) -> None:
        check_page(self, "docs/planning/importing.md", self.folder, 4, lambda text: text.replace("scenarios/examples", EXAMPLES))

    def test_each_example_is_imported(self) -> None:
        check_page(self, "tests/clients/sessions/imports.md", self.folder, 6, lambda text: text.replace("scenarios/examples", EXAMPLES))


if __name__ == "__main__":
    unittest.main()
