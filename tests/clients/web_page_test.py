#!/usr/bin/env python3
"""The web page in a browser, with a master and an agent in different processes.

SCREENSHOTS=1 fills build/screenshots/. MESETA_REWRITE=1 takes the pictures in docs/pictures/ again.
"""

import json
import os
import signal
import subprocess
import time
from pathlib import Path

import browser
from browser import DESKTOP, PHONE, BrowserCase
from busy_cluster import ODD, BusyCluster
from cluster import MESETA, RESOURCES, Cluster, Daemon, launched, leads, meseta, started, wait_until
from framework import scalar
from master_client import MasterClient, credentials, offer_to, schedule, subscribed

ENTER, ESCAPE, TAB = "\ue007", "\ue00c", "\ue004"
MARKUP = "<img src=x onerror=alert(1)>"
# The services in the pictures of the documentation: name, instances and resources.
SHOP = (("web", 4, "cpus:2;mem:2048"), ("api", 3, "cpus:2;mem:4096"), ("cache", 2, "cpus:1;mem:8192"))


class Page(BrowserCase):
    def pair(self, *flags: str) -> Daemon:
        master = started(self, Daemon("master", "--allocation-interval", "50ms", *flags))
        started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--hostname", "node-1", *RESOURCES,
                             "--recovery-timeout", "1s",  # Services are checkpointed, and must end with the test.
                             *(flag.replace("--credentials", "--http-credentials") for flag in flags)))
        return master

    def background(self, master: Daemon, *arguments: str) -> None:
        process = subprocess.Popen([MESETA, *arguments, "--master", f"127.0.0.1:{master.port}"], stdout=subprocess.DEVNULL,
                                   stderr=subprocess.DEVNULL, env={**os.environ, "MESETA_STATE_DIR": f"{master.folder.name}/services"})
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)

    def picture(self, name: str, height: int) -> None:
        """It must show nothing of this computer."""
        file = Path(f"docs/pictures/web-{name}.png")
        self.assertNotRegex(self.text("body"), r"127\.0\.0\.1|meseta-\w{8}")
        if os.environ.get("MESETA_REWRITE"):
            self.script("document.documentElement.style.overflow = 'hidden'")  # No scroll bar.
            self.emulate((1200, height), "light")
            time.sleep(1.5)  # The charts take the new width.
            self.driver.save_screenshot(str(file))
        self.assertLess(file.stat().st_size, 100_000)

    def test_the_cluster_in_the_pictures_of_the_documentation(self) -> None:
        master = started(self, Daemon("master", "--allocation-interval", "50ms"))
        for number, rack in enumerate("aabb", 1):
            started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--hostname", f"node-{number}", "--attributes",
                                 f"rack:{rack}", "--resources", "cpus:8;mem:16384;disk:102400", "--recovery-timeout", "1s"))
        self.open(master)
        self.until(lambda: self.figure("Agents"), "4")
        pause = 6 if os.environ.get("MESETA_REWRITE") else 0  # Gives the charts their steps.
        file = Path(master.folder.name, "shop.json")
        for count in range(1 if pause else len(SHOP), len(SHOP) + 1):
            time.sleep(pause)
            file.write_text(json.dumps({"namespace": "shop", "services": [
                {"name": name, "instances": instances, "command": "exec sleep 600", "resources": resources, "spread": "hostname",
                 "health": {"command": "true", "interval": "2s"}} for name, instances, resources in SHOP[:count]]}), encoding="utf-8")
            self.background(master, "up", str(file))
            self.until(lambda: self.figure("Running tasks"), str(sum(instances for _, instances, _ in SHOP[:count])))
        time.sleep(pause)
        self.until(lambda: self.figure("CPUs"), "16")
        self.until(lambda: [row[0] for row in self.rows("Latest tasks", "State")].count("running"), 9)
        self.picture("overview", 890)
        self.go("services")
        self.until(lambda: self.rows("Services and jobs", "State"), [["ready"]] * len(SHOP))
        file.write_text(json.dumps({"namespace": "shop", "services": [
            {"name": "web", "instances": 4, "command": "exec sleep 601", "resources": SHOP[0][2], "update": {"canary": 1}},
            {"name": "search", "instances": 2, "command": "exec sleep 600", "resources": "cpus:1;mem:20000"}], "jobs": [
            {"name": "backup", "command": "true", "schedule": "0 3 1 1 *"}]}), encoding="utf-8")
        self.background(master, "up", str(file))
        self.until(lambda: self.rows("Services and jobs", "State"), [["ready"], ["scheduled"], ["ready"], ["starting"], ["canary"]])
        self.picture("services", 420)
        self.go("agents")
        self.until(lambda: sorted(self.rows("All agents", "Agent")), [[f"node-{number}"] for number in range(1, 5)])
        self.picture("agents", 415)

    def test_a_new_user_starts_a_task_follows_its_log_and_drains_its_agent(self) -> None:
        master = self.pair()
        self.open(master)
        self.until(lambda: self.figure("Agents"), "1")
        self.note_appearance("a[href$='/hello']")
        begun = time.time()
        # The last character is written in two halves.
        self.background(master, "execute", "--name", "hello", "--command",
                        rf"mkdir out; echo nested > out/file; echo oops >&2; printf '{MARKUP} \303'; "
                        rf"until [ -e {master.folder.name}/go ]; do sleep 0.1; done; printf '\244 later\n'; sleep 600")
        took = self.appearance() - begun
        print(f"The task appeared {took:.2f} s after the start of `meseta execute`.")
        self.assertLess(took, 10)

        def asked() -> list[str]:
            return [one.split("/")[3] for one in self.script("return fetched")]

        self.until(lambda: {one.split("?")[0].strip() for one in asked()} - {"why"},
                   {"summary", "tasks", "services", "timeline", "conditions"})
        self.assertEqual([one for one in asked() if one.startswith("tasks") and "limit=101" not in one], [])

        self.until(lambda: self.rows("Latest tasks", "State"), [["running"]])
        self.click("hello")
        self.until(lambda: self.text("[role=log]"), f"{MARKUP} ")
        open(f"{master.folder.name}/go", "w").close()
        self.until(lambda: self.text("[role=log]"), f"{MARKUP} \u00e4 later\n")
        self.assertEqual(self.script("return document.querySelectorAll('main img').length"), 0)
        self.click("stderr")
        self.shows("[role=log]", "oops")
        self.click("out/")
        self.click("file")
        self.until(lambda: self.text("[role=log]"), "nested\n")

        self.click("node-1")
        self.click("Drain")
        self.shows("dialog", "This kills 1 task.")
        self.screenshot("drain")
        self.click("Cancel", "dialog")
        self.assertNotIn("drain_info", master.page("/slaves")["slaves"][0])
        self.click("Drain")
        self.type_into("dialog input", "5")
        self.click("Drain", "dialog")
        self.until(lambda: self.text("dd .badge"), "drained")
        self.until(lambda: self.rows("Ended tasks", "Task", "State"), [["hello", "killed"]])
        self.assertEqual(master.page("/slaves")["slaves"][0]["drain_info"]["config"]["max_grace_period"], {"nanoseconds": 5 * 10**9})
        self.click("Reactivate")
        self.click("Reactivate", "dialog")
        self.until(lambda: self.text("dd .badge"), "active")

    def test_figures_equal_those_of_the_api(self) -> None:
        cluster = BusyCluster(self)
        api = MasterClient(cluster.master)
        agent, = api.page("/slaves")["slaves"]
        api.change("UPDATE_MAINTENANCE_SCHEDULE", schedule=schedule({"hostname": "spare"}))
        self.open(cluster.standby)
        self.until(lambda: self.script("return location.port"), str(cluster.master.port))
        metrics, used = api.page("/metrics/snapshot"), agent["used_resources"]
        self.until(lambda: [self.figure(title) for title in ("Agents", "Frameworks", "Running tasks", "Waiting tasks", "CPUs", "Memory")],
                   [*(f"{metrics[f'master/{key}']:g}" for key in ("slaves_active", "frameworks_active", "tasks_running", "tasks_staging",
                                                                  "cpus_used")), f"{metrics['master/mem_used']:g} MB"])
        self.go("agents")
        self.until(lambda: self.rows("All agents", "Agent", "State", "Tasks", "CPUs", "Memory", "Attributes"),
                   [[agent["hostname"], "active", "2", f"{used['cpus']:g} / 4", f"{used['mem']:g} MB / 1 GB", "eu/a rack:a1"]])
        self.go("frameworks")
        self.until(lambda: self.rows("Subscribed frameworks", "Framework", "Roles", "CPUs"), [[ODD, "eng", f"{used['cpus']:g}"]])
        self.until(lambda: self.rows("Completed frameworks", "Framework"),
                   [[one["name"]] for one in api.page("/frameworks")["completed_frameworks"]])
        self.go("roles")
        role = next(one for one in api.page("/roles")["roles"] if one["name"] == "eng")
        self.until(lambda: [row for row in self.rows("Consumption and limits", "Role", "Frameworks", "CPUs") if row[0] == "eng"],
                   [["eng", "1", f"{role['quota']['consumed']['cpus']:g} / 8" + "1 guaranteed"]])
        self.go("tasks")
        self.until(lambda: sorted(self.rows("Present tasks", "Task", "State") + self.rows("Ended tasks", "Task", "State")),
                   sorted([task["id"], task["state"][5:].lower()] for task in api.page("/tasks")["tasks"]))
        self.go("waiting")
        self.until(lambda: self.rows("Waiting tasks", "Task", "Why"), [["hosted", api.page("/why?task_id=hosted")["sentence"]]])
        self.until(lambda: self.rows("Offers to frameworks", "Why"),
                   lambda: [[api.page(f"/why?framework_id={cluster.framework_id}")["sentence"]]])
        self.go("maintenance")
        self.until(lambda: self.rows("Schedule", "Machine", "State", "Duration"), [["spare", "scheduled", "16.7m"]])
        api.change("DEACTIVATE_AGENT", agent_id=cluster.agent_id)
        self.until(lambda: self.rows("Agents out of service", "State"), [["deactivated"]])

    def test_each_view_fits_a_desktop_and_a_phone_in_light_and_dark(self) -> None:
        cluster = BusyCluster(self)
        framework = cluster.framework_id
        views = {"overview": ("", "canvas"), "agents": ("agents", "td"), "agent": (f"agents/{cluster.agent_id['value']}", "td"),
                 "frameworks": ("frameworks", "td"), "framework": (f"frameworks/{framework}", "td"), "roles": ("roles", "td"),
                 "services": ("services", "td"), "service": (f"services/{framework}/www", "td"), "tasks": ("tasks", "td"),
                 "task": (f"tasks/{framework}/web", ".log:not(:empty)"), "waiting": ("waiting", "td"), "maintenance": ("maintenance", "h2")}
        self.open(cluster.master)
        backgrounds = set()
        for name, size, scheme in (("desktop-light", DESKTOP, "light"), ("phone-dark", PHONE, "dark")):
            self.emulate(size, scheme)
            for view, (address, ready) in views.items():
                self.go(address)
                self.until(lambda: self.script("return !!document.querySelector(arguments[0])", ready) and "…" not in self.text("main"),
                           True)
                self.screenshot(f"{view}-{name}")
                self.assertLessEqual(self.script("return document.documentElement.scrollWidth"), size[0], view)
            backgrounds.add(self.script("return getComputedStyle(document.body).backgroundColor"))
        self.assertEqual(len(backgrounds), 2)
        self.addCleanup(self.driver.execute_cdp_cmd, "Storage.clearDataForOrigin",
                        {"origin": f"http://127.0.0.1:{cluster.master.port}", "storageTypes": "local_storage"})
        self.click("Theme: auto", "header")
        self.driver.refresh()
        self.until(lambda: self.script("return document.documentElement.dataset.theme"), "light")

    def test_an_agent_is_drained_with_the_keyboard(self) -> None:
        cluster = started(self, Cluster("--agents", "3"))
        wait_until(lambda: len(cluster.page("/slaves")["slaves"]) == 3)
        wanted = cluster.page("/slaves")["slaves"][1]["id"]
        self.open(cluster)
        self.press("?")
        self.shows("dialog", "Filter the table")
        self.press(ESCAPE, "3")
        self.until(lambda: len(self.rows("All agents", "Agent")), 3)
        self.press("j", "j", "j", "k")
        time.sleep(2.5)  # The table is drawn again meanwhile.
        self.assertEqual(self.script("return document.activeElement.closest('tr').sectionRowIndex"), 1)
        self.press("/", wanted, ENTER, ENTER)
        self.shows("dl", wanted)
        self.press(TAB, TAB, ENTER)
        self.shows("dialog", "Drain")
        self.press(TAB, ENTER)
        self.until(lambda: [agent["id"] for agent in cluster.page("/slaves")["slaves"] if "drain_info" in agent], [wanted])

    def test_a_task_that_gets_no_offer_says_why(self) -> None:
        master = self.pair()
        wait_until(lambda: master.page("/slaves")["slaves"])
        self.assertEqual(meseta("deactivate", "node-1", "--master", f"127.0.0.1:{master.port}").returncode, 0)
        self.open(master)
        self.background(master, "execute", "--command", "true")
        self.shows("[aria-label='Frameworks without tasks']", "deactivated")
        self.screenshot("why")

    def test_services_and_the_log_of_a_task_in_a_group(self) -> None:
        master = self.pair()
        file = f"{master.folder.name}/services.json"
        with open(file, "w", encoding="utf-8") as out:
            json.dump({"services": [{"name": "web", "instances": 2, "command": "sleep 600", "resources": "cpus:0.1;mem:32",
                                     "health": {"command": "true", "interval": "200ms"}}]}, out)
        self.open(master, "services")
        self.background(master, "up", file)
        self.until(lambda: self.rows("Services of other schedulers", "Service", "Launched", "Healthy", "Versions"),
                   [["web", "2", "2", "1"]])
        self.click("web")
        self.until(lambda: sorted(self.rows("Present tasks", "Task")), sorted([task["id"]] for task in master.page("/tasks")["tasks"]))

        framework = subscribed(self, master)
        offer, small = offer_to(framework), [scalar("cpus", 0.1), scalar("mem", 32)]
        group = {"executor": {"type": "DEFAULT", "executor_id": {"value": "pod"}, "framework_id": framework.info["id"], "resources": small},
                 "task_group": {"tasks": [{"name": "a", "task_id": {"value": "a #?%+"}, "agent_id": offer["agent_id"], "resources": small,
                                           "command": {"value": "seq 100000; sleep 600"}}]}}
        framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH_GROUP", "launch_group": group}]})
        framework.state_of("a #?%+", "TASK_RUNNING")
        self.go("tasks")
        self.click("a #?%+")
        self.until(lambda: self.text("[role=log]")[-13:], "99999\n100000\n")

    def test_a_reader_authenticates_once_and_is_refused_what_the_acls_forbid(self) -> None:
        acls = {"drain_agents": [{"principals": {"type": "ANY"}, "agents": {"type": "NONE"}}]}
        master = self.pair(*credentials("ops"), "--authenticate-http-readonly", "--acls", json.dumps(acls))
        framework = launched(self, master, "hello", "echo secret; sleep 600")
        self.open(master, f"tasks/{framework}/hello", login="ops:secret@")
        self.until(lambda: self.text("[role=log]"), "secret\n")
        self.expected_errors = ["status of 403"]
        self.click("node-1")
        self.click("Drain")
        self.click("Drain", "dialog")
        self.shows("dialog", "uthorized")

    def test_a_click_reaches_a_button_that_is_drawn_again_all_the_time(self) -> None:
        self.open(started(self, Daemon("master")))
        self.script("""window.clicks = 0;
            const place = document.querySelector('header').appendChild(document.createElement('div'));
            setInterval(() => place.innerHTML = '<button>Restless</button>');
            place.addEventListener('click', event => window.clicks += event.target.matches('button'))""")
        for _ in range(5):
            self.click("Restless", "header")
        self.assertEqual(self.script("return clicks"), 5)
        self.assertRaisesRegex(AssertionError, "must not hold one", self.driver.find_element, "css selector", "h1")

    def test_a_hidden_tab_asks_for_nothing(self) -> None:
        master = self.pair()
        self.open(master, "tasks")
        set_hidden = """Object.defineProperty(document, 'hidden', {value: arguments[0], configurable: true});
                        document.dispatchEvent(new Event('visibilitychange'))"""
        self.script(set_hidden, True)

        def is_silent() -> bool:
            before = self.script("return fetched.length")
            time.sleep(1.5)
            return self.script("return fetched.length") == before

        self.until(is_silent, True)
        launched(self, master, "meanwhile", "sleep 600")
        self.script(set_hidden, False)
        self.until(lambda: self.rows("Present tasks", "Task"), [["meanwhile"]])

    def test_links_into_the_page_of_mesos_lead_to_the_same_things(self) -> None:
        master = started(self, Daemon("local"))
        launched(self, master, "linked", "sleep 600")
        task, = master.page("/tasks")["tasks"]
        agent, framework = task["slave_id"], task["framework_id"]
        self.open(master)
        for theirs, ours in ((f"agents/{agent}/frameworks/{framework}/executors/linked", f"tasks/{framework}/linked"),
                             (f"slaves/{agent}/frameworks/{framework}", f"frameworks/{framework}"),
                             (f"slaves/{agent}/browse?path=x", f"agents/{agent}")):
            self.go(ours)
            heading = wait_until(lambda: self.text("h1"))
            self.go("roles")
            self.go(theirs)
            self.until(lambda: self.text("h1"), heading)

    def test_the_page_follows_a_new_leader(self) -> None:
        first = started(self, Daemon("master", "--standby"))
        wait_until(lambda: leads(first))
        second = started(self, Daemon("master", "--standby", beside=first))
        self.open(first, "agents")
        self.expected_errors = ["/summary?show=", "/services?instances=false - Failed to load"]
        first.stop(signal.SIGKILL)
        self.until(lambda: self.text("#connection"), "offline")
        wait_until(lambda: leads(second))
        first.start()
        self.until(lambda: self.script("return location.port + location.hash"), f"{second.port}#/agents")
        self.until(lambda: self.text("#connection"), "live")


if __name__ == "__main__":
    browser.main()
