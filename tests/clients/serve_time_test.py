"""Time in `meseta serve`: faults come on time, and --speed takes none from an external framework."""

import re
import signal
import sys
import tempfile
import time
import unittest
from pathlib import Path

from cluster import meseta, started
from framework import Framework
from full_cluster import ask
from served import SMALL, Served
from side_by_side import side_by_side
from waiting import wait_until

ONE = SMALL.replace("count: 3", "count: 1")
OWN = """
duration: 1d
frameworks:
  - {name: own, failover_timeout: 10m, service: {instances: 2, task: {resources: "cpus:1;mem:32"}}}
"""
HOARDING = SMALL + OWN + "policy: {offer_timeout: 5m}\nfaults: [{kind: keep_offers, framework: own, at: 0s, for: 1d}]"


def metric(served: Served, name: str) -> float:
    return served.page("/metrics/snapshot").get("master/" + name, 0)


class Case(unittest.TestCase):
    def serve(self, scenario: str, speed: int = 1000) -> Served:
        return started(self, Served(scenario, "--speed", str(speed)))

    def subscribed(self, served: Served, **info: object) -> Framework:
        framework = served.framework(**info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        return framework

    def offer(self, framework: Framework) -> dict:
        return framework.next("OFFERS")["offers"]["offers"][0]


class SimulatedTime(Case):
    def test_a_task_of_twenty_minutes_takes_them_on_the_fast_clock(self) -> None:
        wall = time.time()
        framework = self.subscribed(self.serve(ONE + "external: {tasks: [{duration: 20m}]}"))
        begun = time.monotonic()
        framework.launch(self.offer(framework), "t", "work")
        start, end = (framework.state_of("t", state)["timestamp"] for state in ("TASK_RUNNING", "TASK_FINISHED"))
        self.assertAlmostEqual(end - start, 1200, delta=1)
        self.assertGreater(start, wall)
        self.assertGreater(time.monotonic() - begun, 1.1)

    def test_faults_come_on_time_also_after_the_duration(self) -> None:
        served = self.serve(SMALL + """
duration: 1m
faults:
  - {kind: lose, agents: rack-0001, at: 30s}
  - {kind: crash, agents: rack-0002, at: 5m, for: 30s}
  - {kind: crash, agents: rack-0000, at: 15m, for: 30s}
""")
        served.prints("ends for agent rack-0000")
        wait_until(lambda: metric(served, "slaves_active") == 2)
        back = {agent["hostname"]: agent["reregistered_time"] for agent in served.page("/slaves")["slaves"]}
        self.assertAlmostEqual(back["rack-0000"] - back["rack-0002"], 600, delta=3)
        self.assertEqual(metric(served, "slaves_unreachable"), 1)
        served.run("fault", "heal")
        wait_until(lambda: metric(served, "slaves_active") == 3)

    def test_the_scenarios_frameworks_keep_their_timeouts(self) -> None:
        served = self.serve(HOARDING)
        wait_until(lambda: any(name.endswith("offers/rescinded") and count for name, count in served.page("/metrics/snapshot").items()))
        served.run("fault", "crash", "--framework", "own")
        wait_until(lambda: served.page("/state")["completed_frameworks"])

    def test_a_machine_that_cannot_keep_up_says_so(self) -> None:
        served = self.serve(HOARDING)
        served.process.send_signal(signal.SIGSTOP)
        time.sleep(4)
        served.process.send_signal(signal.SIGCONT)
        served.prints("can only reach a speed of")


class RealTime(Case):
    """Each watch starts before the timeout does, so a busy machine can only make it longer."""

    def test_the_failover_timeout(self) -> None:
        served = self.serve(ONE)
        framework = self.subscribed(served, failover_timeout=2)
        self.assertEqual(served.page("/state")["frameworks"][0]["failover_timeout"], 2)
        begun = time.monotonic()
        framework.disconnect()
        wait_until(lambda: served.page("/state")["completed_frameworks"])
        self.assertGreaterEqual(time.monotonic() - begun, 2)

    def test_the_wait_of_a_new_leader(self) -> None:
        served = self.serve(ONE + "faults: [{kind: restart, agents: rack, at: 30m}]")
        framework = self.subscribed(served, failover_timeout=0)
        served.new_leader()
        served.prints("'restart'")
        framework.disconnect()
        framework.subscribe()
        self.assertEqual(framework.next("SUBSCRIBED", "ERROR")["type"], "SUBSCRIBED")

    def test_the_offer_timeout(self) -> None:
        served = self.serve(ONE + "policy: {offer_timeout: 2s}")
        begun = time.monotonic()
        self.subscribed(served).next("RESCIND")
        self.assertGreaterEqual(time.monotonic() - begun, 2)

    def test_filters(self) -> None:
        framework = self.subscribed(self.serve(ONE))
        offer, begun = self.offer(framework), time.monotonic()
        framework.call("DECLINE", decline={"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 1}})
        framework.launch(self.offer(framework), "t", "work", refuse_seconds=1)
        self.offer(framework)
        self.assertGreaterEqual(time.monotonic() - begun, 2)

    def test_the_hold_of_room_that_preemption_has_made(self) -> None:
        served = self.serve(ONE + "policy: {preemption: true, preemption_hold: 2s, quotas: [{role: web, priority_max: 9}]}")
        victim = self.subscribed(served, role="web")
        victim.launch(self.offer(victim), "t", "work", cpus=4, mem=4096)
        victim.call("SUPPRESS")
        victim.state_of("t", "TASK_RUNNING")
        first, begun = self.subscribed(served, role="web"), time.monotonic()
        ask(first, cpus=4, priority=1)
        victim.state_of("t", "TASK_GONE", "TASK_LOST")
        self.offer(first)
        ask(self.subscribed(served, role="web"), cpus=4, priority=2)
        first.next("RESCIND")
        self.assertGreaterEqual(time.monotonic() - begun, 2)

    def test_the_repetition_of_an_update(self) -> None:
        framework = self.subscribed(self.serve(ONE))
        begun = time.monotonic()
        framework.launch(self.offer(framework), "t", "work")
        first, second = (framework.next("UPDATE")["update"]["status"]["uuid"] for _ in range(2))
        self.assertEqual(first, second)
        self.assertGreaterEqual(time.monotonic() - begun, 10)


class Injection(Case):
    def test_the_simulated_operator_leaves_the_changes_of_a_real_one(self) -> None:
        served = self.serve(SMALL)
        served.run("quota", "set", "web", "--limit", "cpus:7")
        served.run("fault", "deactivate", "--agents", "rack-0001")
        wait_until(lambda: any(agent.get("deactivated") for agent in served.page("/slaves")["slaves"]))
        served.run("fault", "heal")
        wait_until(lambda: not any(agent.get("deactivated") for agent in served.page("/slaves")["slaves"]))
        self.assertIn("web", served.run("quota"))

    def test_the_cluster_recovers_from_all_kinds(self) -> None:
        served = self.serve(SMALL + OWN + "policy: {masters: 3}")
        framework = self.subscribed(served, failover_timeout=600, checkpoint=True)
        framework.launch(self.offer(framework), "t", "work")
        framework.state_of("t", "TASK_RUNNING")
        page = Path("docs/reference/faults.md").read_text(encoding="utf-8")
        rows = [(victims, *row) for victims, table in re.findall(r"^## Faults of ((?:masters|agents).*)\n\n((?:\|.*\n)+)", page, re.M)
                for row in re.findall(r"^\| `(\w+)` \| (.*) \|$", table, re.M)]
        self.assertGreater(len(rows), 50)
        for victims, kind, effect in rows:
            flags = [f"--size={size}" for size in re.findall(r"`size`: (\S+) to", effect)]
            flags += [] if "Takes no `for`" in effect else ["--for", "30s"]
            for flag, target in (("agents", "rack"), ("masters", "leader")):
                if flag in victims:
                    # A new leader breaks some of these requests off.
                    meseta("fault", kind, "--" + flag, target, *flags, "--master", served.address)
        self.assertGreater(len(set(re.findall(r"the fault '(\w+)' hits", served.printed()))), len(rows) / 2)
        wait_until(lambda: meseta("execute", "--master", served.address, "--name", "last", "--command", "true").returncode == 0)

    def test_a_leader_without_agents_hands_over(self) -> None:
        served = self.serve(SMALL + "policy: {masters: 3}")
        served.run("fault", "cut_from_agents", "--masters", "leader", "--for", "1d")
        wait_until(lambda: len(served.leaders()) > 1)

    def test_misbehaviour_of_a_framework_must_be_in_the_scenario(self) -> None:
        done = meseta("fault", "decline_all", "--framework", "own", "--master", self.serve(SMALL + OWN).address)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("decline_all", done.stderr)


class LongRuns(Case):
    def test_each_of_many_agents_remembers_few_completed_tasks(self) -> None:
        served = self.serve(ONE + '  - {name: too-small, count: 9999, resources: "mem:1"}', speed=10)
        framework = self.subscribed(served, failover_timeout=600)
        for name in "abcde":
            framework.launch(self.offer(framework), name, "true", cpus=4, mem=4096)
            framework.state_of(name, "TASK_FINISHED")
        framework.launch(self.offer(framework), "last", "work")
        framework.state_of("last", "TASK_RUNNING")
        served.new_leader()
        wait_until(lambda: metric(served, "tasks_running") == 1)
        self.assertEqual({task["id"] for task in served.page("/tasks")["tasks"]}, {"d", "e", "last"})


class Checks(unittest.TestCase):
    FRAMEWORK = """
import json, os
from framework import Framework, scalar
framework = Framework(*os.environ["MESOS_MASTER"].split(":"), failover_timeout=600, capabilities=[{"type": "GPU_RESOURCES"}])
framework.subscribe()
def leave():
    framework.call("SUPPRESS")
    framework.call("TEARDOWN")
def launch(name, executor, needs="gpus"):
    while needs not in str(offer := framework.next("OFFERS")["offers"]["offers"][0]):
        framework.skipped.append(offer["id"])
    task = {"name": name, "task_id": {"value": name}, "agent_id": offer["agent_id"], "resources": [scalar("mem", 32), scalar(needs, 1)],
            "executor": {"executor_id": {"value": executor}, "command": {"value": "executor"}}}
    framework.call("ACCEPT", accept={"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH", "launch": {"task_infos": [task]}}],
                                     "filters": {"refuse_seconds": 0}})
"""

    def passes(self, more: str, program: str) -> None:
        folder = self.enterContext(tempfile.TemporaryDirectory())
        scenario = Path(folder, "scenario.yaml")
        # The stream is not ended while a fault waits for its trigger.
        external = "external: {tasks: [{duration: 1s}], faults: [{kind: lose_call, after: SUPPRESS}]}"
        scenario.write_text(ONE.replace("cpus:4", "cpus:4;gpus:1") + f"duration: 2m\n{external}\n{more}", encoding="utf-8")
        done = meseta("check", str(scenario), "--seeds", "1..1", "--faults", "none", "--speed", "10", "--settle", "5s", "--repeat", "0",
                      "--", sys.executable, "-c", self.FRAMEWORK + program, PYTHONPATH=str(Path(__file__).resolve().parent))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_executors_get_a_gpu_later_and_pass_it_on(self) -> None:
        self.passes("goals: [utilization.gpus > 0, gpu_allocated_max > 0]", """
for needs in ("cpus", "gpus"):
    for executor in "ab":
        launch(executor + needs, executor, needs)
        framework.state_of(executor + needs, "TASK_FINISHED")
framework.call("SUPPRESS")
while not framework.status_where(lambda status: False):  # These goals are not judged after a teardown.
    framework.subscribe()
""")

    def test_a_task_with_a_gpu_is_killed_while_its_executor_starts(self) -> None:
        self.passes("faults: [{kind: slow_launches, agents: rack, size: 20s, at: 0s, for: 20s}]\ngoals: [utilization.gpus > 0]", """
launch("killed", "a")
launch("waits", "a", "cpus")
framework.call("KILL", kill={"task_id": {"value": "killed"}})
framework.state_of("killed", "TASK_KILLED", "TASK_FINISHED")
launch("next", "b")
framework.state_of("next", "TASK_FINISHED")
leave()
""")

    def test_an_agent_that_is_marked_gone_is_not_awaited(self) -> None:
        self.passes("", """
launch("a", "a")
gone = {"type": "MARK_AGENT_GONE", "mark_agent_gone": {"agent_id": framework.state_of("a", "TASK_RUNNING")["agent_id"]}}
operator = framework.connect()
operator.request("POST", "/api/v1", json.dumps(gone), framework.headers)
assert operator.getresponse().status == 200
leave()
""")


load_tests = side_by_side

if __name__ == "__main__":
    unittest.main()
