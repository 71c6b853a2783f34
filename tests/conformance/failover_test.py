"""Schedulers and masters that are replaced, and frameworks that are torn down."""

import time
import unittest

from case import Master, until
from failures import FailureCase, framework_of
from marks import Cause, Difference, also_v0, differs, mesos
from messages import Json, capabilities, encoded, labels, value
from peers import Scheduler
from streams import END, Login
from v0_peer import V0Scheduler

FIRST, SECOND = ("first", "secret"), ("second", "other secret")
CREDENTIALS = {"credentials": [{"principal": name, "secret": secret} for name, secret in (FIRST, SECOND)]}

LISTED_TWICE = Difference("a framework that has ended on an agent, in its `/state`", "is only in `completed_frameworks`",
                          "is in `frameworks`, too", Cause.RELEASED, "scripts find the sandbox of an ended task there")
STRANGER = Difference("an executor reports a task that its agent does not know", "the scheduler gets the update", "it is dropped",
                      Cause.BETTER, "a scheduler hears only of tasks that it has launched, which pages and reconciliation know too")


def counts(state: Json) -> tuple[int, int]:
    return len(state["frameworks"]), len(state["completed_frameworks"])


class SchedulerFailovers(FailureCase):
    def successor(self, master: Master, earlier: Scheduler, **info: object) -> Scheduler:
        later = self.scheduler(master, None, True, **{**earlier.info, **info})
        self.assertEqual(later.id, earlier.id)
        self.assertEqual(earlier.next("ERROR"), {"message": "Framework failed over"})
        earlier.next(END)
        return later

    def assert_refused(self, master: Master, framework_id: Json, login: Login = None) -> None:
        late = self.scheduler(master, login, subscribes=False, id=framework_id)
        self.assertEqual(late.open().status, 200)
        late.next("ERROR")
        late.next(END)
        self.assertEqual(late.stream.waiting("SUBSCRIBED"), [])

    @also_v0
    @mesos("FaultToleranceTest.SchedulerFailover")
    def test_a_second_scheduler_replaces_the_first_and_gets_its_offers(self) -> None:
        master, _, first = self.cluster()
        offer = first.offer()
        self.assertEqual(self.successor(master, first).offer()["agent_id"], offer["agent_id"])

    @also_v0
    @mesos("FaultToleranceTest.SchedulerReregisterAfterFailoverTimeout", "HttpFaultToleranceTest.SchedulerSubscribeAfterFailoverTimeout")
    def test_a_scheduler_is_refused_after_the_failover_timeout(self) -> None:
        master = self.master()
        first = self.scheduler(master, failover_timeout=0.01)
        if isinstance(first, V0Scheduler):
            first.stream.driver.break_incoming()
            first.next("ERROR")
        else:
            first.close()
        until(lambda: counts(master.page("/state")) == (0, 1))
        self.assert_refused(master, first.id)

    @also_v0
    @mesos("FaultToleranceTest.SchedulerReregisterAfterUnregistration", "HttpFaultToleranceTest.SchedulerSubscribeAfterTeardown")
    def test_a_scheduler_is_refused_after_a_teardown(self) -> None:
        master = self.master()
        first = self.scheduler(master)
        first.call("TEARDOWN")
        first.next(END)
        self.assert_refused(master, first.id)

    @mesos("FaultToleranceTest.ChangePrincipalOnReRegistrationFails", "HttpFaultToleranceTest.FrameworkPrincipalChangeFails")
    def test_a_scheduler_with_another_principal_is_refused(self) -> None:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-frameworks")
        first = self.scheduler(master, FIRST, failover_timeout=3600)
        self.assert_refused(master, first.id, SECOND)
        first.close()
        until(lambda: not framework_of(master)["connected"])
        self.assert_refused(master, first.id, SECOND)

    @also_v0
    @mesos("FaultToleranceTest.SchedulerFailoverStatusUpdate", "HttpFaultToleranceTest.SchedulerFailoverStatusUpdate")
    def test_the_next_scheduler_gets_an_update_that_was_not_acknowledged(self) -> None:
        master, _, first = self.cluster()
        first.acknowledges = False
        executor = self.executor()
        first.launch(executor=executor.info)
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_RUNNING")
        executor.next("ACKNOWLEDGED")
        self.assert_has(status := first.update("t"), state="TASK_RUNNING", executor_id=value("e"))
        self.assert_has(self.successor(master, first).update("t"), state="TASK_RUNNING", uuid=status["uuid"])

    @also_v0
    @mesos("FaultToleranceTest.SchedulerFailoverExecutorToFrameworkMessage",
           "FaultToleranceTest.SchedulerFailoverFrameworkToExecutorMessage",
           "HttpFaultToleranceTest.SchedulerFailoverExecutorToFrameworkMessage",
           "HttpFaultToleranceTest.SchedulerFailoverFrameworkToExecutorMessage")
    def test_the_next_scheduler_exchanges_messages_with_an_executor(self) -> None:
        master, agent, first = self.cluster()
        executor = self.running(first)
        second = self.successor(master, first)
        second.call("MESSAGE", agent_id=agent.registered(), executor_id=value("e"), data=encoded(b"question"))
        self.assertEqual(executor.next("MESSAGE"), {"data": encoded(b"question")})
        executor.post("MESSAGE", message={"data": encoded(b"answer")})
        self.assert_has(second.next("MESSAGE"), data=encoded(b"answer"), executor_id=value("e"))

    @also_v0
    @mesos("FaultToleranceTest.IgnoreKillTaskFromUnregisteredFramework")
    def test_a_replaced_scheduler_cannot_kill_a_task(self) -> None:
        master, agent, first = self.cluster()
        executor = self.running(first)
        second = self.successor(master, first)
        first.post("KILL", kill={"task_id": value("t")})
        if isinstance(first, V0Scheduler):
            first.stream.driver.flush()
        second.call("MESSAGE", agent_id=agent.registered(), executor_id=value("e"), data=encoded(b"later"))
        executor.next("MESSAGE")
        self.assertEqual(executor.stream.waiting("KILL"), [])
        executor.update("t", "TASK_FINISHED")
        second.until("t", "TASK_FINISHED")

    @also_v0
    @mesos("FaultToleranceTest.SchedulerExit", "HttpFaultToleranceTest.SchedulerExit")
    def test_a_teardown_shuts_the_executors_down(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.running(scheduler)
        scheduler.call("TEARDOWN")
        self.assertEqual(executor.next("SHUTDOWN"), {})

    @also_v0
    @mesos("FaultToleranceTest.ForwardStatusUpdateUnknownExecutor")
    @differs(STRANGER)
    def test_an_update_of_a_task_that_the_agent_does_not_know_is_dropped(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.running(scheduler)
        executor.update("stranger", "TASK_RUNNING")
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        self.assertEqual([one for one in scheduler.settled("UPDATE") if one["status"]["task_id"] != value("t")], [])

    @mesos("FaultToleranceTest.UpdateFrameworkInfoOnSchedulerFailover")
    def test_the_next_scheduler_changes_the_description_of_its_framework(self) -> None:
        master = self.master()
        first = self.scheduler(master, name="before", failover_timeout=1000, labels=labels(old="1"))
        changed = {"name": "after", "webui_url": "http://localhost:8080/", "failover_timeout": 100, "hostname": "elsewhere"}
        self.successor(master, first, **changed, capabilities=capabilities("REVOCABLE_RESOURCES"), labels=labels(new="2"))
        self.assert_has(framework_of(master), **changed, capabilities=["REVOCABLE_RESOURCES"], labels=labels(new="2")["labels"])


class DriverRegistrations(FailureCase):
    """Only a driver repeats a registration."""

    is_v0 = True

    def driver(self, master: Master, **info: object) -> V0Scheduler:
        scheduler = self.scheduler(master, None, True, **info)
        assert isinstance(scheduler, V0Scheduler)
        return scheduler

    @mesos("FaultToleranceTest.FrameworkReliableRegistration")
    def test_a_repeated_registration_gets_the_same_id(self) -> None:
        master = self.master()
        scheduler = self.driver(master)
        framework_id = scheduler.id
        scheduler.registration()
        self.assert_has(scheduler.next("SUBSCRIBED"), framework_id=framework_id)
        self.assertEqual(counts(master.page("/state")), (1, 0))

    @mesos("FaultToleranceTest.SchedulerFailoverRetriedReregistration")
    def test_a_driver_that_repeats_its_failover_does_not_replace_itself(self) -> None:
        master = self.master()
        first = self.driver(master)
        second = self.driver(master, id=first.id)
        self.assertEqual(first.next("ERROR"), {"message": "Framework failed over"})
        second.registration()
        self.assert_has(second.next("SUBSCRIBED"), framework_id=first.id)
        self.assertEqual(second.settled("ERROR"), [])

    @mesos("FaultToleranceTest.FrameworkReregister")
    def test_a_driver_that_reregisters_gets_its_offers_anew(self) -> None:
        master = self.master()
        self.agent(master)
        begin, scheduler = time.time(), self.driver(master)
        offer, middle = scheduler.offer(), time.time()
        scheduler.register(failover=False)
        scheduler.next("SUBSCRIBED")
        self.assertTrue(scheduler.stream.driver.has("FrameworkReregistered"))
        self.assertNotEqual(scheduler.offer()["id"], offer["id"])
        self.assert_has(shown := framework_of(master), active=True, connected=True, recovered=False)
        self.assertTrue(begin - 1 < shown["registered_time"] < middle + 1, shown)
        self.assertTrue(max(middle - 1, shown["registered_time"]) <= shown["reregistered_time"] < time.time() + 1, shown)


class MasterFailovers(FailureCase):
    @also_v0
    @mesos("FaultToleranceTest.MasterFailover")
    def test_a_framework_subscribes_to_the_next_master(self) -> None:
        master = self.master()
        scheduler = self.scheduler(master)
        framework_id = scheduler.id
        master.restart()
        scheduler.next(END)
        self.assert_has(scheduler.subscribe(), framework_id=framework_id)

    @also_v0
    @mesos("FaultToleranceTest.ReregisterCompletedFrameworks")
    @differs(LISTED_TWICE)
    def test_a_framework_that_has_ended_on_its_agent_has_not_ended_for_the_next_master(self) -> None:
        master, agent, scheduler = self.cluster(relayed=True)
        executor = self.running(scheduler)
        self.assertEqual([counts(master.page("/state")), counts(agent.page("/state"))], [(1, 0), (1, 0)])
        scheduler.kill()
        executor.next("KILL")
        executor.update("t", "TASK_KILLED")
        scheduler.until("t", "TASK_KILLED")
        self.assertEqual([counts(master.page("/state")), counts(agent.page("/state"))], [(1, 0), (1, 0)])
        executor.exit()
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"))
        on_agent: Json = until(lambda: (state := agent.page("/state"))["completed_frameworks"] and state)
        agent.cut_off()
        master.restart()
        scheduler.subscribe()
        agent.reconnect()
        agent.registered()
        self.assertEqual(counts(master.page("/state")), (1, 0))
        self.assertEqual(counts(on_agent), (1, 1))

    @also_v0
    @mesos("FaultToleranceTest.ReregisterFrameworkExitedExecutor")
    def test_a_framework_subscribes_to_the_next_master_after_its_executor_has_ended(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.running(scheduler)
        framework_id = scheduler.id
        master.restart()
        agent.registered()
        executor.exit(1)
        until(lambda: not framework_of(master)["executors"])
        self.assert_has(scheduler.subscribe(), framework_id=framework_id)

    @also_v0
    @mesos("FaultToleranceTest.FrameworkReregisterEmptyExecutor")
    def test_the_next_master_reports_the_end_of_an_executor_without_tasks(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.running(scheduler)
        executor.update("t", "TASK_FINISHED")
        scheduler.until("t", "TASK_FINISHED")
        master.restart()
        agent_id = agent.registered()
        scheduler.subscribe()
        executor.exit()
        self.assert_has(scheduler.next("FAILURE"), executor_id=value("e"), agent_id=agent_id)

    @mesos("FaultToleranceTest.UpdateFrameworkInfoOnMasterFailover")
    def test_the_next_master_takes_a_new_description_but_keeps_checkpoint(self) -> None:
        master, agent, first = self.cluster(name="before", failover_timeout=1000, checkpoint=True)
        first.run()
        master.restart()
        agent.registered()
        self.scheduler(master, id=first.id, name="after", failover_timeout=2000, checkpoint=False)
        self.assert_has(framework_of(master), id=first.id["value"], name="after", failover_timeout=2000, checkpoint=True)


class Teardowns(FailureCase):
    def guarded(self, *flags: str) -> tuple[Master, Scheduler]:
        master = self.master("--credentials", self.file(CREDENTIALS), "--authenticate-http-readwrite", "--authenticate-http-frameworks",
                             *flags)
        return master, self.scheduler(master, FIRST)

    def teardown(self, master: Master, scheduler: Scheduler | None, login: Login = None) -> int:
        body = f"frameworkId={scheduler.id['value']}" if scheduler else ""
        return master.request("/master/teardown", body, login, Content_Type=None).status

    def acls(self, principals: Json) -> tuple[str, str]:
        return "--acls", self.file({"teardown_frameworks": [{"principals": principals, "framework_principals": {"values": ["first"]}}]})

    def assert_ended(self, master: Master, scheduler: Scheduler) -> None:
        self.assert_has(master.page("/state"), frameworks=[], unregistered_frameworks=[])
        self.assert_has(framework_of(master, "completed_frameworks"), id=scheduler.id["value"])

    @also_v0
    @mesos("TeardownTest.Success", "TeardownTest.BadCredentials", "TeardownTest.NoFrameworkId", "TeardownTest.NoHeader")
    def test_a_teardown_needs_a_credential_and_an_id(self) -> None:
        master, scheduler = self.guarded()
        self.assertEqual(self.teardown(master, scheduler), 401)
        self.assertEqual(self.teardown(master, scheduler, ("nobody", "wrong")), 401)
        self.assertEqual(self.teardown(master, None, FIRST), 400)
        self.assertEqual(self.teardown(master, scheduler, FIRST), 200)
        self.assert_ended(master, scheduler)

    @also_v0
    @mesos("TeardownTest.GoodACLs")
    def test_an_acl_permits_a_teardown(self) -> None:
        master, scheduler = self.guarded(*self.acls({"values": ["first"]}))
        self.assertEqual(self.teardown(master, scheduler, FIRST), 200)

    @also_v0
    @mesos("TeardownTest.BadACLs")
    def test_an_acl_forbids_a_teardown(self) -> None:
        master, scheduler = self.guarded(*self.acls({"type": "NONE"}))
        self.assertEqual(self.teardown(master, scheduler, FIRST), 403)

    @mesos("TeardownTest.RecoveredFrameworkAfterMasterFailover")
    def test_a_framework_that_has_not_subscribed_to_the_next_master_can_be_torn_down(self) -> None:
        master, agent, scheduler = self.cluster()
        scheduler.run()
        master.restart()
        agent.registered()
        self.assertEqual(self.teardown(master, scheduler), 200)
        self.assert_ended(master, scheduler)


if __name__ == "__main__":
    unittest.main()
