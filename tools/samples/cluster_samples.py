"""One cluster of a release, which leaves a registry, agents' work folders, a state folder, and the files that commands save."""

import functools
import http.server
import json
import signal
import threading
from pathlib import Path
from typing import Any

from framework import Framework
from joined import service
from master_client import MasterClient, credentials, offer_to, reserved, schedule, volume
from releases import Has, Release
from sample_daemon import AGENT_PORT, DOWNLOAD_PORT, MASTER_PORT, SampleDaemon, lasting_user
from sample_files import ORIGIN, stores_of
from sample_questions import Answers, ask, only, record
from waiting import wait_until

# These keys of the answers show what is stored. The other keys change when the cluster starts again.
FRAMEWORK_KEYS = "frameworks id name user principal roles capabilities checkpoint failover_timeout"
AGENT_KEYS = "id hostname deactivated drain_info state attributes* resources* reserved_resources* reserved_resources_full*"
SERVICE_KEYS = ("namespaces namespace framework_id user services name job version wanted at_least role resources volumes* history* "
                "runs* ends* events kind author at")
IMPORT_KEYS = "agents frameworks_detail name role tasks submitted running"

NODE_FLAGS = ["--hostname", "node", "--attributes", "rack:a", "--resources", "cpus:4;cpus(ops):1;mem:2048;disk:1024;ports:[31000-31009]"]
ACLS = {"permissive": True, "register_frameworks": [{"principals": {"values": ["mallory"]}, "roles": {"type": "NONE"}},
                                                    {"principals": {"type": "ANY"}, "roles": {"type": "ANY"}}]}


def labelled(priority: int) -> object:
    return {"labels": [{"key": "meseta.priority", "value": str(priority)}]}


class ClusterSamples:
    def __init__(self, release: Release) -> None:
        self.release, self.stores = release, stores_of(release.commit)
        self.expected: dict[str, Answers] = {"registry": {"gone": [], "removed_frameworks": []}, "agent": {"flags": {"node": NODE_FLAGS}}}
        self.questions = {"/frameworks": FRAMEWORK_KEYS}
        self.no_reserve = ("--disk-reserve", "0B") if release.has(Has.NAMESPACES) else ()
        usage = ("--usage-dir", ORIGIN / "usage") if "usage" in self.stores else ()
        admins = (*credentials("admin"), "--acl-admins", "admin") if release.has(Has.SAVED_ACLS) else ()
        preemption = ("--preemption",) if release.has(Has.PRIORITIES) else ()
        self.master = SampleDaemon("master", ORIGIN / "registry/master", "--allocation-interval", "20ms", *self.no_reserve, *usage, *admins,
                                   *preemption, port=MASTER_PORT)
        self.user = lasting_user(self.master)
        self.node = self.add_agent(ORIGIN / "agent/node", NODE_FLAGS, port=AGENT_PORT)

    def add_agent(self, work: Path, flags: list[str], port: int = 0) -> SampleDaemon:
        """Starts an agent. Its hostname must be the name of its work folder."""
        agent = SampleDaemon("agent", work, "--master", self.master.address, "--registration-backoff-factor", "20ms", *self.no_reserve,
                             *flags, port=port)
        wait_until(lambda: self.agent_named(work.name).get("active"))
        return agent

    def agent_named(self, hostname: str) -> dict[str, Any]:
        return next((agent for agent in ask(self.user, "/slaves")["slaves"] if agent["hostname"] == hostname), {})

    def subscribe(self, name: str, **info: object) -> Framework:
        framework = Framework("127.0.0.1", self.master.port, name=name, checkpoint=True, failover_timeout=365 * 86400, **info)
        framework.subscribe()
        framework.next("SUBSCRIBED")
        return framework

    def run_tasks(self) -> None:
        """One task keeps running, one downloads a file into the cache, and the framework never acknowledges the failure of the third."""
        self.user.file("downloaded once\n", "input")
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(self.user.home))
        threading.Thread(target=http.server.HTTPServer(("127.0.0.1", DOWNLOAD_PORT), handler).serve_forever, daemon=True).start()
        uri = f"http://127.0.0.1:{DOWNLOAD_PORT}/input"
        batch = self.subscribe("batch", role="eng", principal="ann", labels=labelled(-7))
        batch.launch(offer_to(batch), "running", "echo still running; exec sleep 600", cpus=2, mem=512, labels=labelled(-9))
        batch.state_of("running", "TASK_RUNNING")
        batch.launch(offer_to(batch), "finished", {"value": "cat input", "uris": [{"value": uri, "cache": True}]})
        batch.state_of("finished", "TASK_FINISHED")
        batch.launch(offer_to(batch), "failed", "echo about to fail; exit 3")
        failure = batch.status_where(lambda status: status["state"] == "TASK_FAILED", acknowledged=False)
        batch.disconnect()
        self.expected["agent"] |= {
            "framework": batch.info, "cached": {uri: "downloaded once"}, "priorities": {"running": -9, "failed": -7},
            "update": only(failure, "task_id* agent_id* state uuid"),
            "output": {name: wait_until(functools.partial(self.user.run, "logs", name)) for name in ("running", "finished", "failed")}}

    def change_settings(self) -> None:
        api = MasterClient(self.master)
        api.change("RESERVE_RESOURCES", 202, agent_id=api.agent_id(), resources=[reserved("disk", 64), reserved("cpus", 0.5)])
        wait_until(lambda: "eng" in self.agent_named("node")["reserved_resources"])
        api.change("CREATE_VOLUMES", 202, agent_id=api.agent_id(), volumes=[volume(16)])
        api.change("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule({"hostname": "planned"}))
        priorities = ("--priority", "3", "--priority-max", "9", "--lend") if self.release.has(Has.PRIORITIES) else ()
        self.user.run("quota", "set", "eng", "--guarantee", "cpus:1", "--limit", "cpus:3;mem:1024", *priorities)
        self.user.run("weights", "set", "eng=2.5,ops=3")
        self.user.run("acls", "set", self.user.file(ACLS), "--credential", json.dumps({"principal": "admin", "secret": "secret"}))
        self.user.run("rate-limits", "set", self.user.file({"limits": [{"principal": "ann", "qps": 500, "capacity": 1000}]}))
        self.user.run("whitelist", "set", "node,planned")
        self.questions |= dict.fromkeys(("/quota", "/weights", "/acls", "/rate-limits", "/whitelist", "/maintenance/schedule"), "")

    def retire_a_framework_and_agents(self) -> None:
        retired = self.subscribe("retired")
        retired.call("TEARDOWN")
        flags = {name: ["--hostname", name, "--resources", "cpus:1;mem:64;disk:0"] for name in ("drained", "gone")}
        self.add_agent(ORIGIN / "agent/drained", flags["drained"])
        self.user.run("drain", "drained")
        wait_until(lambda: "DRAINED" in self.agent_named("drained")["drain_info"].values())
        self.add_agent(ORIGIN / "gone", flags["gone"])
        gone = {"value": self.agent_named("gone")["id"]}
        MasterClient(self.master).change("MARK_AGENT_GONE", agent_id=gone)
        self.expected["agent"]["flags"]["drained"] = flags["drained"]
        self.expected["registry"] |= {"gone": [{"id": gone}], "removed_frameworks": [retired.info]}

    def deploy(self, store: str, *place: object) -> None:
        """Brings up two versions of a services file, which stays in the sample. `place` names the namespace or the state folder."""
        (ORIGIN / store / "token").write_text("throw-away")
        database = service("db", command="echo row >> data/rows; echo $(cat data/rows) in $PWD; exec sleep 600", priority=2,
                           backoff="100ms", role=store.replace("_", "-"), data={"path": "data", "size": "10MB"})
        jobs = [{"name": "once", "command": "true"}, {"name": "rare", "command": "true", "schedule": "0 0 29 2 *"}]
        file = ORIGIN / store / "services.yaml"
        # A release stores services in a later encoding only if they use one of its later keys.
        later_keys = {"at_least": 1} if self.release.has(Has.COMPOSE) else {}
        for version in ("v1", "v2"):
            web = service("web", command="echo $TOKEN $VERSION in $PWD; exec sleep 600", resources="cpus:0.2", instances=2, ports=[0],
                          backoff="100ms", secrets={"TOKEN": "token"}, environment={"VERSION": version},
                          health={"command": "true", "interval": "100ms"}, **later_keys)
            file.write_text(json.dumps({"services": [web, database] if self.release.has(Has.VOLUME_DATA) else [web], "jobs": jobs}))
            self.user.run("up", file, *place, *(["--detach"] if store == "state_folder" and version == "v1" else []))

    def save_files(self) -> None:
        if "export" in self.stores:
            self.user.run("data", "export", "db", "--namespace", "shop", "--live", "--file", ORIGIN / "export/db.tar")
            self.expected["export"] = {"rows": "row\n"}
            # The import leaves an old copy of a volume in the namespace.
            clone = service("clone", data={"path": "data", "size": "10MB"})
            self.user.run("up", self.user.file({"namespace": "shop", "services": [clone]}))
            self.user.run("data", "import", "clone", "--namespace", "shop", "--file", ORIGIN / "export/db.tar")
        if "import" in self.stores:
            self.user.run("scenario", "from", "--out", ORIGIN / "import/cluster.yaml")
            self.expected["import"] = only(ask(self.user, f"run {ORIGIN}/import/cluster.yaml"), IMPORT_KEYS)
        if "backup" in self.stores:
            self.user.run("registry", "backup", ORIGIN / "registry/master", ORIGIN / "backup/backup")
            self.expected["backup"] = self.expected["registry"]

    def write(self) -> dict[str, Answers]:
        """Returns the expected content of each store."""
        self.run_tasks()
        if self.release.has(Has.OPERATOR_API):
            self.change_settings()
            self.retire_a_framework_and_agents()
        if self.release.has(Has.NAMESPACES):
            self.deploy("registry", "--namespace", "shop")
            self.questions["/services"] = SERVICE_KEYS
        if "state_folder" in self.stores:
            self.deploy("state_folder", "--state-dir", ORIGIN / "state_folder/state")
            self.expected["state_folder"] = only(ask(self.user, f"ps --state-dir {ORIGIN}/state_folder/state"), SERVICE_KEYS)
        self.save_files()
        agents = ask(self.user, "/slaves")["slaves"]
        self.expected["registry"] |= {"answers": record(self.user, self.questions), "agents": only(agents, "id hostname")}
        self.expected["agent"]["agents"] = only(agents, AGENT_KEYS)
        self.node.stop(signal.SIGKILL)
        self.master.stop()
        if "usage" in self.stores:
            self.expected["usage"] = ask(self.user, f"usage {ORIGIN}/usage")
        return self.expected
