#!/usr/bin/env python3
"""The services on the web page, against `meseta ps --json`. SCREENSHOTS=1 fills build/screenshots/."""

import json
import re

import browser
from browser import DESKTOP, PHONE, BrowserCase
from cluster import RESOURCES, Daemon, started
from master_client import credentials
from service_case import QUICK_MASTER, ServiceCase, service

MARKUP = "<img src=x onerror=alert(1)>"
TROUBLED = (service("big", resources="cpus:0.1;mem:50000", instances=2), service("ssd", constraints=["disk == ssd"]),
            service("crash", f"echo '{MARKUP}' >&2; exit 3", backoff="1h", update={"failures": 1, "healthy_for": "5m"}), service("web"))
ENTER = "\ue007"
OTHERS = "Services of other schedulers"
# As if the service's one ended task were 1,200.
MANY_ENDED = """
const real = window.fetch;
window.fetch = async (address, options) => {
  const url = new URL(address, location.href);
  if (url.searchParams.get('state') !== 'ended') return real(address, options);
  const search = url.searchParams.get('search') || '';
  url.searchParams.delete('search');
  const [task] = (await (await real(url, options)).json()).tasks;
  const tasks = Array.from({length: 1200}, (_, at) => ({...task, id: at ? `crash.n${at}` : task.id}));
  return Response.json({tasks: tasks.filter(one => one.id.includes(search)).slice(0, url.searchParams.get('limit'))});
};
"""


class Services(BrowserCase, ServiceCase):
    def setUp(self) -> None:
        BrowserCase.setUp(self)
        ServiceCase.setUp(self)
        self.variables["MESETA_NAMESPACE"] = "shop"

    def pair(self, *flags: str) -> Daemon:
        master = started(self, Daemon("master", *QUICK_MASTER, *flags))
        self.masters = f"127.0.0.1:{master.port}"
        started(self, Daemon("agent", "--master", self.masters, "--hostname", "node-1", *RESOURCES, "--recovery-timeout", "1s"))
        return master

    def listed(self) -> list[list[str]]:
        return [[one["name"], one["state"], str(one["version"]), "-" if one["job"] else f"{one['healthy']}/{one['wanted']}",
                 str(one["waiting"]), one["detail"]] for one in json.loads(self.meseta("ps", "--json"))["services"]]

    def confirm(self, action: str, *values: str) -> None:
        self.click(action)
        # A dialog that has just been closed stays in the page for a moment.
        fields = "document.querySelectorAll('dialog[open] :is(input, select)')"
        self.script(fields + ".forEach((one, at) => one.value = arguments[0][at])", values)
        self.click(action, "dialog")

    def settles(self, *versions: int) -> None:
        self.until(lambda: self.rows("Instances", "State", "Version"), [["healthy", str(version)] for version in versions])
        self.until(lambda: self.ps()["settled"], True)
        self.until(lambda: self.rows("Instances", "Task"), [[task] for task in self.tasks()])

    def fits(self, name: str) -> None:
        for size, scheme in ((PHONE, "dark"), (DESKTOP, "light")):
            self.emulate(size, scheme)
            self.until(lambda: self.script("return document.documentElement.scrollWidth") <= size[0], True)
            self.screenshot(f"namespace-{name}-{scheme}")

    def test_the_overview_begins_with_the_conditions_of_services_and_daemons(self) -> None:
        master = self.pair()
        started(self, Daemon("agent", "--master", self.masters, "--hostname", "idle", *RESOURCES, "--enforce-container-disk-quota"))
        self.start("up", self.file(service(agent_secrets={"TOKEN": "token"})))
        self.open(master)
        self.until(lambda: self.rows("Needs attention", "Subject", "Severity")[:1], [["shop/web", "error"]])
        self.shows("[aria-label='Needs attention']", "--enforce-container-disk-quota has no effect")
        self.click("shop/web")
        self.until(lambda: self.rows("Conditions", "Condition", "Remedy"),
                   [[one["what"], one["remedy"]] for one in self.ps()["conditions"]])

    def test_the_page_says_what_ps_says(self) -> None:
        master = self.pair()
        self.start("up", self.file(*TROUBLED, jobs=[{"name": "once", "instances": 2, "command": "exit $INDEX"}]))
        self.until(lambda: master.page("/metrics/snapshot")["master/tasks_failed"], 2)
        self.open(master, "services")
        self.until(lambda: self.rows("Services and jobs", "State"), [["starting"], ["failing"], ["failed"], ["starting"], ["ready"]])
        self.until(lambda: self.rows("Services and jobs", "Service", "State", "Version", "Healthy", "Waiting", "Detail"), self.listed)
        self.until(lambda: (self.text("td .bad"), self.rows(OTHERS, "Service")), ("failing\nfailed", []))
        self.fits("services")
        self.click("crash")
        self.until(lambda: self.text("[role=log]"), MARKUP + "\n")
        self.until(lambda: self.rows("Ended tasks", "Why"), lambda: [[self.ps("crash")["detail"]]])
        self.until(lambda: self.rows("Ends", "Task", "Cause"), [[one["task"], one["cause"]] for one in self.ps("crash")["ends"]])
        self.go("services/shop/once")
        self.until(lambda: self.rows("Runs", "Outcome", "Finished", "Failure"), [["failed", "1/2", self.ps("once")["runs"][0]["failure"]]])
        self.confirm("Run")
        self.until(lambda: self.rows("Runs", "Run", "Outcome"), [["2", "failed"], ["1", "failed"]])
        self.fits("job")
        self.go("waiting")
        self.until(lambda: self.rows("Waiting services", "Service"), [["big"], ["ssd"]])
        self.go("")
        self.until(lambda: self.figure("Waiting tasks"), "3")
        self.shows(".legend", "Waiting 3")
        self.fits("overview")
        self.meseta("down", "once")
        self.until(lambda: self.rows("Services and jobs", "Service"), [["crash"], ["big"], ["ssd"], ["web"]])

    def test_the_filter_finds_ended_tasks_beyond_the_first_thousand(self) -> None:
        self.expected_errors = ["404"]  # The copies have no sandboxes.
        master = self.pair()
        self.start("up", self.file(TROUBLED[2]))
        self.open(master, "services/shop/crash")
        self.until(lambda: self.rows("Ended tasks", "State"), [["failed"]])
        self.script(MANY_ENDED)
        self.shows("main", "These are the 1,000 tasks launched last")
        self.type_into("[aria-label='Filter: Ended tasks']", "n1199x")
        self.shows("main", "No tasks.")
        self.press("\b")
        self.until(lambda: self.rows("Ended tasks", "Task"), [["crash.n1199"]])

    def test_a_service_is_scaled_restarted_promoted_and_rolled_back(self) -> None:
        master = self.pair()
        self.up(service(command="echo hello; exec sleep 600", update={"canary": 1}),
                service("db", "echo aside >&2; exec sleep 600", data={"path": "data", "size": "8MB"}))
        self.open(master, "services/shop/web")
        self.until(lambda: self.text("[role=log]"), "hello\n")
        self.confirm("Scale", "-1")
        self.shows("dialog", "expected a whole number")
        self.click("Cancel", "dialog")
        self.click("Scale")
        self.press("2", ENTER)
        self.settles(1, 1)
        self.confirm("Restart")
        self.settles(1, 1, 2)
        self.shows("dl", "1 of 2 updated")
        self.fits("canary")
        self.confirm("Promote")
        self.settles(2, 2)
        self.confirm("Roll back", "1")
        self.settles(1, 1)
        self.until(lambda: self.rows("Versions", "Version", "Outcome"), [["2", "good"], ["1", "good"]])
        self.go("services/shop/db")
        self.until(lambda: self.rows("Volumes", "Volume", "State", "Size"), [[self.ps("db")["volumes"][0]["id"], "used", "8 MB"]])
        self.script("""const list = document.querySelector('[aria-label=File]');
            list.value = 'stderr';
            list.dispatchEvent(new Event('change'))""")
        self.until(lambda: self.text("[role=log]"), "aside\n")

    def test_a_service_has_its_use_ends_and_events(self) -> None:
        master = self.pair()
        command = 'cd "$DATA_DIR"; test -e file && exec sleep 600; head -c 4M /dev/urandom > file; sleep 2; exit 3'
        self.up(service("db", command, data={"path": "data", "size": "8MB"}))
        self.open(master, "services/shop/db")
        self.until(lambda: self.rows("Instances", "Restarts", "Volume"), [["1", "4 MB / 8 MB"]])
        self.until(lambda: [bool(re.match(r"[\d.]+ / 0.1\D.* [KM]B / 32 MB", "".join(row)))
                            for row in self.rows("Instances", "CPUs / request", "Memory / request")], [True])
        status = self.ps("db")
        self.until(lambda: self.rows("Instances", "Throttled", "Last end"), [["-", status["instances"][0]["last_end"]]])
        self.until(lambda: self.rows("Ends", "Task", "Cause"), [["db.1", status["ends"][0]["cause"]]])
        self.until(lambda: self.rows("Events", "Kind"), lambda: [[one["kind"]] for one in reversed(self.ps("db")["events"])])
        self.shows(".legend", "Requested 32 MB")
        self.shows("main", "after a failover")
        self.until(lambda: 0 < self.script("return document.querySelector('[role=log]')?.offsetHeight ?? 0") < 60, True)
        self.fits("use")

    def test_only_those_who_may_see_and_change_a_namespace(self) -> None:
        acls = {"view_namespaces": [{"principals": {"values": ["ops"]}, "namespaces": {"type": "ANY"}}]}
        master = self.pair(*credentials("alice", "ops"), "--acls", json.dumps(acls))
        (self.folder / "alice").write_text('{"principal": "alice", "secret": "secret"}')
        (self.folder / "alice").chmod(0o600)
        self.variables["MESETA_CREDENTIAL"] = str(self.folder / "alice")
        self.up(service())
        self.expected_errors = ["status of 401", "status of 404"]
        self.open(master, "services/shop/web")
        self.shows("main", "No namespace that you may see")
        self.confirm("Sign in", "ops", "wrong")
        self.until(lambda: bool(self.text("dialog .notice")), True)
        self.click("Cancel", "dialog")
        self.confirm("Sign in", "ops", "secret")
        self.settles(1)
        self.until(lambda: self.text("h1 ~ button:not([hidden])"), "Sign out ops")
        self.click("Sign out ops")
        self.shows("main", "No namespace that you may see")
        self.confirm("Sign in", "alice", "secret")
        self.confirm("Scale", "2")
        self.settles(1, 1)

    def test_of_a_folder_it_says_only_what_the_master_knows(self) -> None:
        master = self.pair()
        del self.variables["MESETA_NAMESPACE"]
        self.start("up", self.file(*TROUBLED, jobs=[{"name": "once", "command": "true"}]))
        self.until(lambda: [master.page("/metrics/snapshot")[f"master/tasks_{state}"] for state in ("failed", "finished")], [1, 1])
        self.open(master, "services")
        self.until(lambda: self.rows(OTHERS, "Service", "Healthy", "Recent failure"),
                   lambda: [["crash", "0", f"failed {self.ps('crash')['detail']}"], ["web", "1", ""]])
        self.shows("main", "More instances may be waiting")
        self.fits("folder")
        self.go("")
        self.until(lambda: self.figure("Waiting tasks"), "?")
        for name in ("big", "ssd"):
            self.meseta("down", name)
        self.until(lambda: self.figure("Waiting tasks"), "0")

    def test_the_charts_begin_before_the_page_was_opened(self) -> None:
        master = self.pair()
        self.until(lambda: len(master.page("/timeline")["samples"]) > 1, True)
        first = master.page("/timeline")["samples"][0]["time"]
        self.open(master, "tasks")
        self.script("""const update = Dygraph.prototype.updateOptions;
            Dygraph.prototype.updateOptions = function (options) { window.drawn = options.file; update.call(this, options); }""")
        self.go("")
        self.until(lambda: self.script("return window.drawn && drawn[1][0] / 1000"), first)

    def test_a_reader_without_the_metrics_gets_charts_of_what_it_sees(self) -> None:
        master = self.pair("--acls", json.dumps({"get_endpoints": [{"principals": {"type": "ANY"}, "paths": {"type": "NONE"}}]}))
        self.expected_errors = ["status of 403"]
        self.up(service())
        self.open(master)
        self.shows(".legend", "Running 1")


if __name__ == "__main__":
    browser.main()
