"""What a master offers to whom, as tasks, frameworks and agents come and go."""

import signal
import unittest
from typing import Any

from case import Agent, Master, until
from marks import Cause, Difference, also_v0, differs, mesos
from master_case import MasterCase, in_roles, metrics, plain, size
from messages import Json, capabilities, launch, resources, scalar, task, value
from peers import Scheduler

DOMAIN_OF_AGENT_ONLY = Difference("an agent with `--domain` whose master has none", "cannot register", "registers, and counts as local",
                                  Cause.RELEASED, "such clusters run today, and their frameworks choose agents by the domain")

LONG = 3600  # Seconds of a refusal that outlasts the case.
SHORT_OFFERS = ("--offer-timeout", "150ms")


def ports(*pairs: tuple[int, int]) -> Json:
    return {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": begin, "end": end} for begin, end in pairs]}}


def domain(region: str, zone: str) -> Json:
    return {"fault_domain": {"region": {"name": region}, "zone": {"name": zone}}}


class OfferCase(MasterCase):
    def sized(self, amounts: str, *master_flags: str, **info: Any) -> tuple[Master, Agent, Scheduler]:
        master = self.master(*master_flags)
        return master, self.agent(master, "--resources", amounts), self.scheduler(master, **info)


class Offers(OfferCase):
    @mesos("MasterAllocatorTest.SingleFramework")
    @also_v0
    def test_all_of_an_agent_is_offered(self) -> None:
        _, _, scheduler = self.sized("cpus:2;mem:1024;disk:0")
        self.assertEqual(size(*scheduler.next("OFFERS")["offers"]), (2, 1024))

    @mesos("MasterTest.IgnoreEphemeralPortsResource")
    def test_ephemeral_ports_are_not_offered(self) -> None:
        _, _, scheduler = self.sized("cpus:2;gpus:0;mem:1024;disk:1024;ports:[31000-32000];ephemeral_ports:[30001-30999]")
        (offer,) = scheduler.next("OFFERS")["offers"]
        self.assertEqual(plain(offer["resources"]), {"cpus": 2, "mem": 1024, "disk": 1024, "ports": [(31000, 32000)]})

    @mesos("ResourceOffersTest.ResourceOfferWithMultipleSlaves")
    @also_v0
    def test_each_agent_has_an_offer_of_its_own(self) -> None:
        master = self.master()
        ids = [self.agent(master).registered() for _ in range(3)]
        scheduler = self.scheduler(master)
        offers = [scheduler.offer() for _ in ids]
        self.assertCountEqual([(offer["agent_id"], size(offer)) for offer in offers], [(one, (2, 1024)) for one in ids])

    @mesos("MasterTest.MultiRoleFrameworkReceivesOffers")
    def test_the_roles_of_a_framework_take_turns(self) -> None:
        master, _, scheduler = self.cluster(**in_roles("a", "b"))
        first = scheduler.offer()
        self.agent(master)
        self.assertCountEqual([first["allocation_info"]["role"], scheduler.offer()["allocation_info"]["role"]], "ab")

    @mesos("MasterAllocatorTest.MinAllocatableResources")
    def test_only_agents_that_have_one_of_the_smallest_offers_are_offered(self) -> None:
        master = self.master("--min-allocatable-resources", "cpus:1;mem:100|disk:100|cpus:1;ports:10")
        for amounts in ("cpus:1;mem:10;disk:10;ports:[1-5]", "cpus:0.5;mem:200;disk:50;ports:[1-20]"):
            self.agent(master, "--resources", amounts)
        enough = [self.agent(master, "--resources", amounts).registered() for amounts in (
            "cpus:1;mem:100;disk:0;ports:[1-5]", "cpus:0.5;mem:10;disk:100;ports:[1-5]", "cpus:1;mem:10;disk:10;ports:[1-10]")]
        self.assertCountEqual([offer["agent_id"] for offer in self.scheduler(master).next("OFFERS")["offers"]], enough)

    @mesos("WhitelistTest.WhitelistSlave")
    @also_v0
    def test_only_agents_on_the_whitelist_are_offered(self) -> None:
        master = self.master("--whitelist", self.file("listed\nanother"))
        for name in ("unlisted", "listed"):
            self.agent(master, "--hostname", name)
        self.assertEqual([offer["hostname"] for offer in self.scheduler(master).next("OFFERS")["offers"]], ["listed"])

    @mesos("MasterAllocatorTest.RoleTest")
    def test_only_frameworks_of_listed_roles_subscribe(self) -> None:
        master = self.master("--roles", "listed")
        self.assertTrue(self.scheduler(master, **in_roles("listed")).id["value"])
        self.assertTrue(self.scheduler(master, subscribes=False, **in_roles("other")).open().next("ERROR")["message"])

    @mesos("MasterTest.MaxExecutorsPerSlave")
    def test_no_agent_is_offered_if_it_may_have_no_executor(self) -> None:
        master, _, scheduler = self.cluster("--max_executors_per_agent=0")
        self.assertIn("--max-executors-per-agent", master.request(f"/why?framework_id={scheduler.id['value']}").text)
        self.assertEqual(scheduler.settled("OFFERS"), [])

    def test_an_agent_at_its_limit_of_executors_is_offered_again_when_one_ends(self) -> None:
        master, _, scheduler = self.cluster("--max-executors-per-agent", "1")
        executor = self.running(scheduler)
        self.assertEqual(master.page(f"/why?framework_id={scheduler.id['value']}")["reason"], "deactivated")
        self.assertEqual(scheduler.settled("OFFERS"), [])
        executor.exit()
        scheduler.offer()

    @mesos("ResourceOffersTest.Request")
    @also_v0
    def test_a_request_is_taken(self) -> None:
        scheduler = self.scheduler(self.master())
        scheduler.call("REQUEST", requests=[{"agent_id": value("some")}])
        self.assertEqual(scheduler.settled("ERROR"), [])

    @mesos("MasterAllocatorTest.RebalancedForUpdatedWeights")
    def test_a_new_weight_takes_offers_back_and_divides_them_anew(self) -> None:
        master = self.master()
        for _ in range(3):
            self.agent(master)
        light = self.scheduler(master, **in_roles("light"))
        offers = light.next("OFFERS")["offers"]
        self.assertEqual([size(offer) for offer in offers], [(2, 1024)] * 3)
        heavy = self.scheduler(master, **in_roles("heavy"))
        self.assertEqual(master.request("/weights", [{"role": "heavy", "weight": 2}], method="PUT").status, 200)
        self.assertCountEqual([light.next("RESCIND")["offer_id"] for _ in offers], [offer["id"] for offer in offers])
        for scheduler, role in ((light, "light"), (heavy, "heavy"), (heavy, "heavy")):
            offer = scheduler.offer()
            self.assertEqual((plain(offer["resources"]), offer["allocation_info"]["role"]), (plain(offers[0]["resources"]), role))

    @mesos("MasterAllocatorTest.NestedRoles")
    def test_a_role_waits_for_other_trees_if_its_sibling_has_much(self) -> None:
        master, _, busy = self.cluster(**in_roles("a/b"))
        self.start(busy, busy.offer(), "first")
        sibling, stranger = self.scheduler(master, **in_roles("a/c")), self.scheduler(master, **in_roles("b/x"))
        self.agent(master, "--resources", "cpus:1;mem:512")
        self.assertEqual(size(offer := stranger.offer()), (1, 512))
        self.start(stranger, offer, "second")
        self.assertEqual(sibling.settled("OFFERS"), [])


class ResourcesComeBack(OfferCase):
    @mesos("ResourceOffersTest.ResourcesGetReofferedAfterFrameworkStops")
    @also_v0
    def test_the_offer_of_a_framework_that_ends_goes_to_the_next(self) -> None:
        master, _, scheduler = self.cluster()
        scheduler.offer()
        scheduler.call("TEARDOWN")
        self.assertEqual(size(self.scheduler(master).offer()), (2, 1024))

    @mesos("ResourceOffersTest.ResourcesGetReofferedWhenUnused")
    @also_v0
    def test_an_offer_that_is_accepted_for_no_task_goes_to_the_next(self) -> None:
        master, _, scheduler = self.cluster()
        scheduler.accept(scheduler.offer(), launch(), refuse=LONG)
        self.assertEqual(size(self.scheduler(master).offer()), (2, 1024))

    @mesos("ResourceOffersTest.ResourcesGetReofferedAfterTaskInfoError")
    @also_v0
    def test_the_offer_of_an_invalid_task_goes_to_the_next(self) -> None:
        master, _, scheduler = self.cluster()
        offer = scheduler.offer()
        scheduler.accept(offer, launch(task(offer, executor=self.executor().info, resources=resources(-1, 2 ** 30))), refuse=LONG)
        self.assert_has(status := scheduler.update("t"), state="TASK_ERROR", reason="REASON_TASK_INVALID")
        self.assertTrue(status["message"])
        self.assertEqual(size(self.scheduler(master).offer()), (2, 1024))

    @mesos("MasterAllocatorTest.ResourcesUnused", "MasterAllocatorTest.FrameworkExited")
    @also_v0
    def test_the_next_framework_gets_what_the_first_leaves_and_at_its_end_what_it_used(self) -> None:
        master, _, first = self.sized("cpus:3;mem:1024")
        self.assertEqual(size(offer := first.offer()), (3, 1024))
        executor = self.start(first, offer, "first", resources=resources(2, 512), refuse=LONG)
        second = self.scheduler(master)
        self.assertEqual(size(offer := second.offer()), (1, 512))
        self.start(second, offer, "second", resources=resources(1, 256), refuse=LONG)
        first.call("TEARDOWN")
        executor.next("SHUTDOWN")
        self.assertEqual(size(second.offer()), (2, 768))

    @mesos("MasterAllocatorTest.SchedulerFailover")
    @also_v0
    def test_a_scheduler_that_fails_over_is_offered_what_its_task_leaves(self) -> None:
        master, _, first = self.sized("cpus:3;mem:1024", failover_timeout=LONG)
        self.start(first, first.offer(), "t", resources=resources(1, 256))
        first.close()
        until(lambda: master.metric("master/frameworks_inactive"))
        second = self.scheduler(master, id=first.id)
        self.assertEqual((second.id, size(second.offer())), (first.id, (2, 768)))

    @mesos("MasterAllocatorTest.SlaveLost")
    def test_nothing_of_an_agent_that_has_shut_down_is_offered(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.start(scheduler, offer := scheduler.offer(), "t", resources=resources(2, 512), refuse=LONG)
        agent.process.send_signal(signal.SIGUSR1)
        executor.close()
        self.assertEqual(scheduler.next("FAILURE", lambda failure: "executor_id" not in failure), {"agent_id": offer["agent_id"]})
        scheduler.stream.inbox.clear()
        self.agent(master, "--resources", "cpus:3;gpus:0;mem:256;disk:1024;ports:[31000-32000]")
        self.assertEqual([plain(one["resources"]) for one in scheduler.next("OFFERS")["offers"]],
                         [{"cpus": 3, "mem": 256, "disk": 1024, "ports": [(31000, 32000)]}])

    @mesos("MasterAllocatorTest.SlaveAdded")
    @also_v0
    def test_a_new_agent_is_offered_beside_the_rest_of_the_old(self) -> None:
        master, _, scheduler = self.sized("cpus:3;mem:1024")
        self.start(scheduler, scheduler.offer(), "t", resources=resources(2, 512))
        self.agent(master, "--resources", "cpus:4;mem:2048")
        self.assertEqual(size(scheduler.offer(), scheduler.offer()), (5, 2560))

    @mesos("MasterAllocatorTest.TaskFinished")
    @also_v0
    def test_a_finished_task_is_offered_with_what_was_refused(self) -> None:
        _, _, scheduler = self.sized("cpus:3;mem:1024")
        executor = self.start(scheduler, scheduler.offer(), "a", "b", resources=resources(1, 256), refuse=LONG)
        executor.update("a", "TASK_FINISHED")
        self.assertEqual(size(scheduler.offer()), (2, 768))

    @mesos("MasterAllocatorTest.CpusOnlyOfferedAndTaskLaunched", "MasterAllocatorTest.MemoryOnlyOfferedAndTaskLaunched")
    @also_v0
    def test_only_processors_or_only_memory_are_offered_used_and_offered_again(self) -> None:
        for cpus, mem in ((2, 0), (0, 200)):
            _, _, scheduler = self.sized(f"cpus:{cpus};mem:{mem}")
            self.assertEqual(size(offer := scheduler.offer()), (cpus, mem))
            self.start(scheduler, offer, f"t{cpus}", resources=resources(cpus, mem)).update(f"t{cpus}", "TASK_FINISHED")
            self.assertEqual(size(scheduler.offer()), (cpus, mem))

    @mesos("MasterTest.RecoverResources")
    @also_v0
    def test_the_resources_of_a_task_come_back_at_its_end_and_those_of_its_executor_at_that_of_the_executor(self) -> None:
        _, _, scheduler = self.sized("cpus:2;gpus:0;mem:1024;disk:1024;ports:[1-10, 20-30]")
        executor = self.executor(resources=[*resources(0.3, 200), ports((5, 8), (23, 25))])
        rest = [*resources(1.7, 824), scalar("disk", 1024), ports((1, 4), (9, 10), (20, 22), (26, 30))]
        self.start(scheduler, scheduler.offer(), "t", executor=executor, resources=rest)
        self.kill(scheduler, executor)
        self.assertEqual(plain((offer := scheduler.offer())["resources"]), plain(rest))
        scheduler.decline(offer, LONG)
        executor.exit()
        self.assert_has(scheduler.next("FAILURE"), executor_id=executor.info["executor_id"])
        self.assertEqual(plain(scheduler.offer()["resources"]), {"cpus": 2, "mem": 1024, "disk": 1024, "ports": [(1, 10), (20, 30)]})

    @mesos("MasterTest.LaunchCombinedOfferTest")
    @also_v0
    def test_a_task_runs_on_two_offers_of_one_agent(self) -> None:
        _, _, scheduler = self.cluster()
        executor = self.start(scheduler, scheduler.offer(), "t", resources=resources(1, 512))
        rest = scheduler.offer()
        self.kill(scheduler, executor)
        freed = scheduler.offer()
        self.assertEqual([size(rest), size(freed)], [(1, 512)] * 2)
        scheduler.accept([rest, freed], launch(task(rest, "both", executor=executor.info, resources=resources(2, 1024))))
        executor.next("LAUNCH")
        executor.update("both", "TASK_RUNNING")
        self.assert_has(scheduler.update("both"), state="TASK_RUNNING")

    @mesos("MasterTest.UnacknowledgedTerminalTask")
    @also_v0
    def test_a_task_is_offered_before_its_end_is_acknowledged(self) -> None:
        _, _, scheduler = self.sized("cpus:1;mem:64")
        scheduler.acknowledges = False
        offer, executor = scheduler.offer(), self.executor(resources=[])
        scheduler.accept(offer, launch(task(offer, executor=executor.info, resources=resources(1, 64))))
        executor.subscribe()
        executor.next("LAUNCH")
        executor.update("t", "TASK_FINISHED")
        self.assertCountEqual(scheduler.offer()["resources"], offer["resources"])

    @mesos("MasterTest.ReleaseResourcesForTerminalTaskWithPendingUpdates")
    @also_v0
    def test_a_task_is_offered_while_its_end_waits_behind_an_earlier_update(self) -> None:
        _, agent, scheduler = self.cluster(relayed=True, checkpoint=True)
        scheduler.acknowledges = False
        executor = self.start(scheduler, scheduler.offer(), "t")
        sent = executor.update("t", "TASK_FINISHED")
        executor.next("ACKNOWLEDGED", lambda acknowledged: acknowledged["uuid"] == sent["uuid"])
        agent.cut_off()  # Otherwise the agent takes ten seconds to repeat the earlier update, which carries the latest state.
        agent.reconnect()
        self.assertEqual(size(scheduler.offer()), (2, 1024))
        self.assertNotIn("TASK_FINISHED", [one["status"]["state"] for one in scheduler.settled("UPDATE")])


class Timeouts(OfferCase):
    @mesos("MasterTest.OfferTimeout")
    def test_an_unanswered_offer_is_rescinded_and_made_again(self) -> None:
        master, _, scheduler = self.cluster(*SHORT_OFFERS)
        offer = scheduler.offer()
        self.assertEqual(scheduler.next("RESCIND")["offer_id"], offer["id"])
        self.assertEqual(scheduler.offer()["resources"], offer["resources"])
        scheduler.call("SUPPRESS")
        until(lambda: not master.metric("master/outstanding_offers"))
        sent = 2 + len(scheduler.settled("OFFERS"))
        self.assert_has(metrics(master, scheduler), **{"offers/accepted": 0, "offers/sent": sent, "offers/rescinded": sent})

    @mesos("MasterTest.OfferNotRescindedOnceUsed", "MasterTest.OfferNotRescindedOnceDeclined")
    @also_v0
    def test_an_offer_that_is_used_or_declined_is_not_rescinded(self) -> None:
        _, _, scheduler = self.cluster(*SHORT_OFFERS)

        def answered_in_time(uses: bool) -> Json | None:
            offer = scheduler.offer()
            if uses:
                scheduler.accept(offer, launch(task(offer, offer["id"]["value"])))
            else:
                scheduler.decline(offer)
            return None if {"offer_id": offer["id"]} in scheduler.settled("RESCIND") else offer

        declined, used = until(lambda: answered_in_time(False)), until(lambda: answered_in_time(True))
        scheduler.until(used["id"]["value"], "TASK_RUNNING")
        later = scheduler.offer()
        scheduler.next("RESCIND", lambda rescind: rescind["offer_id"] == later["id"])
        for offer in (declined, used):
            self.assertNotIn({"offer_id": offer["id"]}, scheduler.settled("RESCIND"))


class Domains(OfferCase):
    @mesos("MasterTest.AgentDomainSameRegion", "MasterTest.AgentDomainUnset")
    def test_agents_of_the_region_and_those_without_a_domain_are_offered_to_all(self) -> None:
        master = self.master("--domain", "north/a")
        near, unplaced = self.agent(master, "--domain", "north/b").registered(), self.agent(master).registered()
        scheduler = self.scheduler(master, subscribes=False)
        self.assertEqual(scheduler.subscribe()["master_info"]["domain"], domain("north", "a"))
        self.assertCountEqual([(offer["agent_id"], offer.get("domain")) for offer in (scheduler.offer(), scheduler.offer())],
                              [(near, domain("north", "b")), (unplaced, None)])

    @mesos("MasterTest.AgentDomainDifferentRegion")
    def test_an_agent_of_another_region_is_offered_only_to_frameworks_that_know_regions(self) -> None:
        master = self.master("--domain", "north/a")
        far = self.agent(master, "--domain", "south/a").registered()
        unaware, aware = self.scheduler(master), self.scheduler(master, capabilities=capabilities("REGION_AWARE"))
        self.assert_has(offer := aware.offer(), agent_id=far, domain=domain("south", "a"))
        aware.accept(offer, launch(task(offer)), refuse=LONG)
        self.assert_starts(aware)
        self.assertEqual(unaware.settled("OFFERS"), [])

    @mesos("MasterTest.AgentDomainMismatch", "MasterTest.AgentDomainMismatchOnReregister")
    @differs(DOMAIN_OF_AGENT_ONLY)
    def test_an_agent_with_a_domain_joins_a_master_without_one(self) -> None:
        master = self.master("--domain", "north/a")
        old = self.agent(master, "--domain", "north/b")
        known = old.registered()
        master.command = [word for word in master.command if word not in ("--domain", "north/a")]
        master.restart()
        self.assertEqual(old.registered(), known)
        self.agent(master, "--domain", "north/b")
        scheduler = self.scheduler(master)
        self.assertEqual([scheduler.offer()["domain"] for _ in range(2)], [domain("north", "b")] * 2)

    @mesos("MasterTest.RegistrationWithoutRequiredAgentDomain", "MasterTest.ReregistrationWithoutRequiredAgentDomain")
    def test_a_master_can_require_a_domain_of_new_and_of_known_agents(self) -> None:
        master = self.master("--require_agent_domain", "--domain", "north/a")
        agent = self.agent(master, registers=False)
        until(lambda: master.metric("master/messages_register_slave") > 1)
        self.assertEqual(master.agents(), [])
        agent.restart("--domain", "north/b")
        known = agent.registered()
        agent.crash()
        master.restart()
        agent.command = [word for word in agent.command if word not in ("--domain", "north/b")]
        agent.start()
        until(lambda: master.metric("master/messages_reregister_slave") > 1)
        self.assertEqual(master.agents(), [])
        agent.restart("--domain", "north/b")
        self.assertEqual(agent.registered(), known)


if __name__ == "__main__":
    unittest.main()
