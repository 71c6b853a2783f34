"""A master launches and ends tasks, passes on their updates, and counts them."""

import itertools
import socket
import unittest

from case import until
from marks import Cause, Difference, also_v0, differs, mesos
from master_case import ALICE, AWARE, CREDENTIALS, MasterCase, in_roles, metrics, plain, size
from messages import Json, default_executor, encoded, launch, launch_group, resources, scalar, task, value
from streams import END

NO_NAME_LOOKUP = Difference("the name of a master without `--hostname`", "the name of its address", "its address", Cause.MISSING)
ENDLESS_FAILOVER = Difference("a `failover_timeout` of more than 292 years", "`ERROR`", "accepted, as the longest time", Cause.RELEASED,
                              "frameworks give the largest number to say for ever")

LOOPBACK = int.from_bytes(socket.inet_aton("127.0.0.1"), "little")
FORMATS = (("RESERVATION_REFINEMENT",), ())


def reserved(entry: Json, refined: object, role: str = "r") -> Json:
    if refined:
        return {**entry, "reservations": [{"type": "DYNAMIC", "role": role, "principal": ALICE[0]}]}
    return {**entry, "role": role, "reservation": {"principal": ALICE[0]}}


def volume(entry: Json) -> Json:
    return {**entry, "disk": {"persistence": {"id": "v", "principal": ALICE[0]}, "volume": {"container_path": "data", "mode": "RW"}}}


class Tasks(MasterCase):
    @mesos("MasterTest.TaskRunning")
    @also_v0
    def test_an_offer_says_where_its_agent_is_and_a_task_runs_there(self) -> None:
        _, agent, scheduler = self.cluster()
        offer, state = scheduler.offer(), agent.page("/state")
        self.start(scheduler, offer, "t")
        self.assertEqual(offer["hostname"], state["hostname"])
        self.assertEqual(offer["url"], {"scheme": "http", "path": "/" + state["pid"].partition("@")[0],
                                        "address": {"hostname": state["hostname"], "ip": "127.0.0.1", "port": agent.port}})

    @mesos("MasterTest.ShutdownFrameworkWhileTaskRunning")
    @also_v0
    def test_a_teardown_shuts_the_executor_down_and_shows_its_task_as_killed(self) -> None:
        master, _, scheduler = self.cluster()
        executor = self.start(scheduler, scheduler.offer(), "t")
        scheduler.call("TEARDOWN")
        executor.next("SHUTDOWN")
        self.assert_has(master.page("/state")["completed_frameworks"][0]["completed_tasks"][0], id="t", state="TASK_KILLED")

    @mesos("MasterTest.KillTask", "MasterTest.KillUnknownTask")
    @also_v0
    def test_a_kill_reaches_the_executor_and_that_of_an_unknown_task_is_a_reconciliation(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.start(scheduler, scheduler.offer(), "t")
        scheduler.kill("unknown")
        self.assert_has(scheduler.update("unknown"), state="TASK_LOST", source="SOURCE_MASTER", reason="REASON_RECONCILIATION")
        self.kill(scheduler, executor)

    @mesos("MasterTest.StatusUpdateAck")
    def test_the_metrics_of_a_framework_count_a_launch_and_its_acknowledgement(self) -> None:
        master, _, scheduler = self.cluster()
        self.start(scheduler, scheduler.offer(), "t")
        self.await_acknowledgements(master, 1)
        ones = ("calls/accept", "calls/acknowledge", "offers/accepted", "operations", "operations/launch",
                "events/update", "tasks/active/task_running")
        self.assert_has(metrics(master, scheduler), **dict.fromkeys(ones, 1), calls=3)  # Over HTTP the subscription counts too.

    @mesos("MasterTest.FrameworkMessage")
    @also_v0
    def test_scheduler_and_executor_send_each_other_messages(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.start(scheduler, offer := scheduler.offer(), "t")
        scheduler.call("MESSAGE", agent_id=offer["agent_id"], executor_id=executor.info["executor_id"], data=encoded(b"ping"))
        self.assertEqual(executor.next("MESSAGE")["data"], encoded(b"ping"))
        executor.post("MESSAGE", message={"data": encoded(b"pong")})
        self.assertEqual(scheduler.next("MESSAGE")["data"], encoded(b"pong"))

    @mesos("MasterTest.MultipleExecutors")
    @also_v0
    def test_the_tasks_of_one_call_go_to_their_own_executors(self) -> None:
        _, _, scheduler = self.cluster()
        offer, executors = scheduler.offer(), {name: self.executor(name, resources=[]) for name in "ab"}
        scheduler.accept(offer, launch(*(task(offer, name, executor=one.info, resources=resources(1, 512))
                                         for name, one in executors.items())))
        for name, executor in executors.items():
            executor.subscribe()
            self.assertEqual(executor.next("LAUNCH")["task"]["task_id"], value(name))
            executor.update(name, "TASK_RUNNING")
            self.assert_has(scheduler.update(name), state="TASK_RUNNING")

    @mesos("MasterTest.TaskWithTinyResources")
    def test_a_command_runs_with_one_megabyte_and_no_processor(self) -> None:
        _, _, scheduler = self.cluster()
        scheduler.launch(resources=resources(0, 1))
        self.assert_starts(scheduler)

    @mesos("MasterTest.TaskStateMetrics")
    def test_an_agent_that_restarts_with_an_unacknowledged_end_counts_no_task_twice(self) -> None:
        master, agent, scheduler = self.cluster(checkpoint=True)
        scheduler.run("long")
        scheduler.acknowledges = False
        scheduler.launch("short", "true")
        while (status := scheduler.update("short"))["state"] != "TASK_FINISHED":
            scheduler.acknowledge(status)
        for restarted in (False, True):
            if restarted:
                agent.restart()
                until(lambda: master.metric("master/slave_reregistrations"))
            self.assert_has(metrics(master), tasks_running=1, tasks_finished=1)
            self.assert_has(metrics(master, scheduler), **{"tasks/active/task_running": 1, "tasks/terminal/task_finished": 1})


class InvalidOffers(MasterCase):
    @mesos("MasterTest.LaunchAcrossSlavesLost", "MasterTest.LaunchAcrossSlavesDropped", "MasterTest.LaunchDuplicateOfferLost",
           "MasterTest.LaunchDuplicateOfferDropped")
    def test_offers_of_two_agents_or_one_offer_twice_launch_nothing(self) -> None:
        for agents, (info, state, other) in itertools.product((1, 2), (({}, "lost", "dropped"), (AWARE, "dropped", "lost"))):
            with self.subTest(agents=agents, state=state):
                master = self.master()
                for _ in range(agents):
                    self.agent(master)
                scheduler = self.scheduler(master, **info)
                offers = [scheduler.offer() for _ in range(agents)]
                scheduler.accept([offers[0], offers[-1]], launch(task(offers[0], resources=resources(2 * agents, 1024 * agents))))
                self.assert_has(scheduler.update("t"), state=f"TASK_{state.upper()}", reason="REASON_INVALID_OFFERS")
                self.assert_has(metrics(master), **{f"tasks_{state}": 1, f"tasks_{other}": 0,
                                                    f"task_{state}/source_master/reason_invalid_offers": 1})
                self.assertEqual([size(scheduler.offer()) for _ in offers], [(2, 1024)] * agents)

    @mesos("MasterTest.LaunchDifferentRoleLost")
    def test_offers_for_two_roles_launch_nothing(self) -> None:
        _, _, scheduler = self.cluster(**in_roles("a", "b"))
        executor = self.start(scheduler, scheduler.offer(), "t", resources=resources(1, 512))
        rest = scheduler.offer()
        self.kill(scheduler, executor)
        freed = scheduler.offer()
        self.assertEqual([size(rest), size(freed)], [(1, 512)] * 2)
        self.assertNotEqual(rest["allocation_info"]["role"], freed["allocation_info"]["role"])
        scheduler.accept([rest, freed], launch(task(rest, "both", resources=resources(2, 1024))))
        self.assert_has(scheduler.update("both"), state="TASK_LOST", reason="REASON_INVALID_OFFERS")
        self.assertEqual(size(scheduler.offer()), (2, 1024))


class Subscriptions(MasterCase):
    @mesos("MasterTest.MasterInfo", "MasterTest.MasterInfoOnReElection")
    @also_v0
    def test_each_subscription_describes_the_master_and_brings_offers(self) -> None:
        master = self.master("--domain", "north/a")
        self.agent(master)
        scheduler = self.scheduler(master, subscribes=False, failover_timeout=600)
        for _ in range(2):
            self.assert_has(scheduler.subscribe()["master_info"], ip=LOOPBACK, port=master.port, version=master.page("/version")["version"],
                            domain={"fault_domain": {"region": {"name": "north"}, "zone": {"name": "a"}}})
            self.assertEqual(size(scheduler.offer()), (2, 1024))

    @mesos("HostnameTest.LookupEnabled", "MasterZooKeeperTest.MasterInfoAddress")
    @differs(NO_NAME_LOOKUP)
    def test_a_master_without_a_hostname_is_named_by_its_address(self) -> None:
        master = self.master()
        info = self.scheduler(master, subscribes=False).subscribe()["master_info"]
        self.assert_has(info["address"], ip="127.0.0.1", port=master.port)
        self.assert_differs(NO_NAME_LOOKUP, [info["hostname"], info["address"]["hostname"]],
                            mesos=[socket.gethostbyaddr("127.0.0.1")[0]] * 2, meseta=["127.0.0.1"] * 2)

    @mesos("HostnameTest.LookupDisabled")
    def test_without_a_lookup_the_name_of_a_master_is_its_address(self) -> None:
        self.assertEqual(self.scheduler(self.master(), subscribes=False).subscribe()["master_info"]["hostname"], "127.0.0.1")

    @mesos("MasterTest.MasterLost")
    @also_v0
    def test_a_scheduler_notices_that_its_master_is_gone(self) -> None:
        master = self.master()
        scheduler = self.scheduler(master)
        master.crash()
        self.assertEqual(scheduler.next(END), {})

    @mesos("MasterTest.RejectFrameworkWithInvalidRole")
    def test_a_bad_role_is_an_error(self) -> None:
        self.assertTrue(self.scheduler(self.master(), subscribes=False, **in_roles("/a/b")).open().next("ERROR")["message"])

    @mesos("MasterTest.RejectFrameworkWithInvalidFailoverTimeout")
    @differs(ENDLESS_FAILOVER)
    def test_a_framework_with_an_endless_failover_timeout_outlasts_its_connection(self) -> None:
        master = self.master()
        self.scheduler(master, failover_timeout=1e17).close()
        self.assertEqual(until(lambda: master.metric("master/frameworks_disconnected")), 1)

    @mesos("MasterTest.FrameworkSubscribeEmptyId")
    def test_an_empty_id_is_replaced_by_a_new_one(self) -> None:
        self.assertTrue(self.scheduler(self.master(), id=value("")).id["value"])


class FormatsOfReservations(MasterCase):
    @mesos("MasterTestPrePostReservationRefinement.LaunchTask")
    def test_a_task_runs_on_an_offer_in_either_format(self) -> None:
        for refined in FORMATS:
            _, _, scheduler = self.cluster(**in_roles("r", also=refined))
            self.start(scheduler, scheduler.offer(), f"t{len(refined)}")

    @mesos("MasterTestPrePostReservationRefinement.LaunchGroup")
    def test_a_group_runs_in_either_format(self) -> None:
        for refined in FORMATS:
            _, agent, scheduler = self.cluster(**in_roles("r", also=refined))
            offer = scheduler.offer()
            needs = [entry if refined else {**entry, "role": "*"} for entry in resources(disk=32)]
            scheduler.accept(offer, launch_group(default_executor(scheduler.id, resources=needs), task(offer, resources=needs)))
            self.assert_starts(scheduler)
            self.assert_has(agent.page("/state")["frameworks"][0]["executors"][0], type="DEFAULT")
            sandbox = f"/frameworks/{scheduler.id['value']}/executors/default/runs/latest/tasks/t"
            self.assertEqual(agent.request(f"/files/browse?path={sandbox}").status, 200)

    @mesos("MasterTestPrePostReservationRefinement.ReserveCreateLaunchDestroyUnreserve")
    def test_a_framework_reserves_creates_destroys_and_unreserves_in_either_format(self) -> None:
        for refined in FORMATS:
            master = self.master()
            self.agent(master, "--resources", "cpus:8;disk:512")
            scheduler = self.scheduler(master, principal=ALICE[0], **in_roles("r", also=refined))
            free = [scalar("cpus", 8, **({} if refined else {"role": "*"})), scalar("disk", 512, **({} if refined else {"role": "*"}))]
            cpus, disk = (reserved(entry, refined) for entry in free)
            offer = scheduler.offer()
            for kind, content, result in (("reserve", {"resources": [cpus, disk]}, [cpus, disk]),
                                          ("create", {"volumes": [volume(disk)]}, [cpus, volume(disk)]),
                                          ("destroy", {"volumes": [volume(disk)]}, [cpus, disk]),
                                          ("unreserve", {"resources": [cpus, disk]}, free)):
                scheduler.accept(offer, {"type": kind.upper(), kind: content})
                offer = scheduler.offer()
                for entry in result:
                    self.assert_has(next(one for one in offer["resources"] if one["name"] == entry["name"]),
                                    **{"disk": None, "reservation" + "s" * len(refined): None, **entry}, allocation_info={"role": "r"})
                self.assertEqual(metrics(master, scheduler)[f"operations/{kind}"], 1)
            self.assert_has(metrics(master, scheduler), calls=5, operations=4,
                            **{"calls/subscribe": 1, "calls/accept": 4, "offers/accepted": 4})

    @mesos("MasterTestPrePostReservationRefinement.ReserveAndUnreserveResourcesV1",
           "MasterTestPrePostReservationRefinement.CreateAndDestroyVolumesV1")
    def test_an_operator_reserves_and_creates_in_either_format(self) -> None:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readwrite")
        agent_id = self.agent(master, "--resources", "cpus:2;mem:1024;disk(r):1024").registered()
        for refined in FORMATS:
            held = [reserved(entry, refined) for entry in resources(1, 512)]
            disk = volume(scalar("disk", 64, **({"reservations": [{"type": "STATIC", "role": "r"}]} if refined else {"role": "r"})))
            for kind, content in (("RESERVE_RESOURCES", {"resources": held}), ("UNRESERVE_RESOURCES", {"resources": held}),
                                  ("CREATE_VOLUMES", {"volumes": [disk]}), ("DESTROY_VOLUMES", {"volumes": [disk]})):
                answer = master.post(kind, ALICE, agent_id=agent_id, **content)
                self.assertEqual(answer.status, 202, f"{kind}: {answer.text}")

    @mesos("MasterTest.AckOperationsAfterAgentCapabilityChange")
    def test_the_result_of_an_operation_comes_again_after_a_restart_of_the_agent_until_it_is_acknowledged(self) -> None:
        master, agent, scheduler = self.cluster(principal=ALICE[0], **in_roles("r", also=FORMATS[0]))
        offer = scheduler.offer()
        self.assertEqual(plain(offer["resources"])["cpus"], 2)
        scheduler.accept(offer, {"type": "RESERVE", "id": value("o"), "reserve": {"resources": [reserved(scalar("cpus", 2), True)]}})
        self.assert_has(scheduler.next("UPDATE_OPERATION_STATUS")["status"], operation_id=value("o"), state="OPERATION_FINISHED")
        agent.restart()
        again = scheduler.next("UPDATE_OPERATION_STATUS")["status"]
        (known,) = master.call("GET_OPERATIONS")["operations"]
        self.assertEqual((known["info"]["id"], known["latest_status"]["state"]), (value("o"), "OPERATION_FINISHED"))
        scheduler.call("ACKNOWLEDGE_OPERATION_STATUS", agent_id=offer["agent_id"], operation_id=value("o"), uuid=again["uuid"]["value"])
        until(lambda: not agent.call("GET_OPERATIONS").get("operations") and not master.call("GET_OPERATIONS").get("operations"))


if __name__ == "__main__":
    unittest.main()
