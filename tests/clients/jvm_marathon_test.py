"""The calls that Marathon makes of its driver, and the answers that it depends on. Marathon itself does not run here."""

import unittest
import uuid
from collections.abc import Callable

from framework import scalar
from java import ABORTED, AT_ONCE, MESOS, RUNNING, task_info
from java_case import JavaClusterCase
from waiting import attempts, wait_until

ROLE = "marathon"
INFO: dict = {"name": "marathon", "roles": [ROLE], "principal": "marathon", "checkpoint": True, "failover_timeout": 604800,
              "webui_url": "http://127.0.0.1:8080",
              "capabilities": [{"type": name} for name in ("PARTITION_AWARE", "REGION_AWARE", "MULTI_ROLE", "TASK_KILLING_STATE")]}


def resources(**more: object) -> list[dict]:
    return [{**scalar(name, amount), "role": "*", "allocation_info": {"role": ROLE}, **more}
            for name, amount in (("cpus", 0.5), ("mem", 64), ("disk", 16))]


class Marathon(JavaClusterCase):
    def setUp(self) -> None:
        super().setUp()
        # Tasks that checkpoint would outlive the agent.
        self.addCleanup(wait_until, lambda: not any(one["executors"] for one in self.agent.page("/state")["frameworks"]))
        self.driver = self.registered(implicit=False, **INFO)

    def accept(self, offer: dict, **operations: dict) -> None:
        listed = [{"type": kind.upper(), kind: content} for kind, content in operations.items()]
        self.assertEqual(self.driver.acceptOffers([offer["id"]], listed, AT_ONCE), RUNNING)

    def acknowledge_until(self, name: str, state: str) -> list[str]:
        states: list[str] = []
        while state not in states:
            status, = self.driver.next("statusUpdate", lambda one: one["task_id"]["value"] == name)
            self.assertIn(status["state"], ("TASK_STARTING", "TASK_RUNNING", "TASK_KILLING", state), status)
            self.assertEqual(self.driver.acknowledgeStatusUpdate(status), RUNNING)
            states.append(status["state"])
        return states

    def offer_with(self, fits: Callable[[list[dict]], bool]) -> dict:
        for _ in attempts("an offer that fits"):
            if fits((offer := self.driver.offer())["resources"]):
                break
            self.driver.declineOffer(offer["id"], AT_ONCE)
        return offer

    def heartbeat(self) -> None:
        ids = {f"{field}_id": {"value": f"fake-marathon-pacemaker-{kind}-{uuid.uuid4()}"}
               for field, kind in (("task", "task"), ("slave", "agent"))}
        self.driver.reconcileTasks([{**ids, "state": "TASK_LOST"}])
        status = self.driver.state_of(ids["task_id"]["value"], "TASK_LOST", "TASK_UNKNOWN")
        self.assertEqual([status.get(key) for key in ("source", "reason", "slave_id", "uuid")],
                         ["SOURCE_MASTER", "REASON_RECONCILIATION", ids["slave_id"], None])
        self.assertEqual(self.driver.acknowledgeStatusUpdate(status), RUNNING)

    def test_the_library_and_the_master_are_new_enough(self) -> None:
        self.assertEqual(self.jvm[MESOS + "MesosNativeLibrary"].version(), {"major": 1, "minor": 11, "patch": 0})
        self.assertGreaterEqual([int(part) for part in self.master_info["version"].split(".")], [1, 5, 0])

    def test_an_app_is_acknowledged_explicitly_and_killed_by_the_next_leader(self) -> None:
        self.driver.reconcileTasks([])
        offer = self.driver.offer()
        self.accept(offer, launch={"task_infos": [task_info(offer, "app", command={"value": "exec sleep 1000"}, resources=resources())]})
        first = self.driver.state_of("app", "TASK_STARTING", "TASK_RUNNING")
        self.driver.suppressOffers()
        self.heartbeat()
        self.heartbeat()
        self.assertEqual(self.master.page("/metrics/snapshot")["master/messages_status_update_acknowledgement"], 0)
        self.driver.acknowledgeStatusUpdate(first)
        if first["state"] != "TASK_RUNNING":
            self.acknowledge_until("app", "TASK_RUNNING")
        self.driver.stop(True)
        self.driver = self.registered(implicit=False, id=self.framework_id, **INFO)
        self.driver.reconcileTasks([first])
        self.acknowledge_until("app", "TASK_RUNNING")
        self.driver.killTask(first["task_id"])
        self.assertIn("TASK_KILLING", self.acknowledge_until("app", "TASK_KILLED"))

    def test_a_pod_runs_its_containers(self) -> None:
        offer = self.driver.offer()
        executor = {"type": "DEFAULT", "executor_id": {"value": "pod"}, "framework_id": self.framework_id, "resources": resources()}
        tasks = [task_info(offer, name, command={"value": f"echo {name}"}, resources=resources()) for name in ("one", "two")]
        self.accept(offer, launch_group={"executor": executor, "task_group": {"tasks": tasks}})
        for name in ("one", "two"):
            self.acknowledge_until(name, "TASK_FINISHED")
            self.assertEqual(self.agent.first_line(name), name)

    def test_a_resident_app_finds_its_data_again_and_gives_all_back(self) -> None:
        labels = [{"key": "marathon_framework_id", "value": self.framework_id["value"]}, {"key": "marathon_task_id", "value": "db.1"}]
        reserved = resources(role=ROLE, reservation={"principal": "marathon", "labels": {"labels": labels}})
        volume = {**reserved[-1], "disk": {"persistence": {"id": f"db#data#{uuid.uuid4()}", "principal": "marathon"},
                                           "volume": {"container_path": "data", "mode": "RW"}}}
        own = [*reserved[:-1], volume]

        def has_own(offered: list[dict]) -> bool:
            return all(one in offered for one in own)

        self.accept(self.driver.offer(), reserve={"resources": reserved}, create={"volumes": [volume]})
        for name, command in (("db.1", "echo kept > data/file"), ("db.2", "cat data/file")):
            offer = self.offer_with(has_own)
            self.accept(offer, launch={"task_infos": [task_info(offer, name, command={"value": command}, resources=own)]})
            self.acknowledge_until(name, "TASK_FINISHED")
        self.assertEqual(self.agent.first_line("db.2"), "kept")
        self.accept(self.offer_with(has_own), destroy={"volumes": [volume]}, unreserve={"resources": reserved})
        wait_until(lambda: not self.master.page("/state")["slaves"][0]["reserved_resources"])

    def test_the_id_of_a_removed_framework_gets_the_text_that_it_looks_for(self) -> None:
        self.driver.stop(False)
        wait_until(lambda: not self.frameworks())
        again = self.jvm.scheduler(self.address, implicit=False, id=self.framework_id, **INFO)
        self.assertEqual(again.run(), ABORTED)
        self.assertEqual(again.next("error"), ["Framework has been removed"])


if __name__ == "__main__":
    unittest.main()
