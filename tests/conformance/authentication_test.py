"""Frameworks and agents that must prove who they are, and agents that ACLs keep out."""

import contextlib
import socket
import unittest

from case import Agent, Case, Master, until
from marks import also_v0, mesos
from peers import Scheduler
from tcp_relay import TcpRelay, end
from v0_peer import DriverStream, V0Scheduler
from verdicts import ANY, CREDENTIALS, NONE, acls, credential, login, rules, starts

OPTIONAL = ("--credentials", CREDENTIALS)
REQUIRED = (*OPTIONAL, "--authenticate-frameworks", "--authenticate-agents")
RESERVING = ("--resources", "cpus(vault):1;mem(vault):64")


class Frameworks(Case):
    def assert_refused(self, scheduler: Scheduler, status: int) -> None:
        """A driver gets an error in the place of the status."""
        stream = scheduler.open()
        if self.is_v0:
            self.assertTrue(stream.next("ERROR")["message"])
        else:
            self.assertEqual(stream.status, status)

    def principals(self, master: Master) -> list[str | None]:
        return [one.get("principal") for one in master.page("/frameworks")["frameworks"]]

    @mesos("AuthenticationTest.UnauthenticatedFramework")
    @also_v0
    def test_a_framework_without_a_credential_is_refused(self) -> None:
        self.assert_refused(self.scheduler(self.master(*REQUIRED), subscribes=False, principal="ann"), 401)

    @mesos("AuthenticationTest.DisableFrameworkAuthentication", "AuthenticationTest.AuthenticatedFramework")
    @also_v0
    def test_a_credential_is_optional_unless_the_master_requires_it(self) -> None:
        master = self.master(*OPTIONAL)
        self.scheduler(master, principal="ann")
        self.scheduler(master, login("bob"))
        self.assertCountEqual(self.principals(master), ["ann", "bob"])

    @mesos("AuthenticationTest.MismatchedFrameworkInfoPrincipal")
    @also_v0
    def test_a_framework_cannot_name_another_principal_than_that_of_its_credential(self) -> None:
        self.assert_refused(self.scheduler(self.master(*REQUIRED), login("ann"), subscribes=False, principal="bob"), 400)

    @mesos("AuthenticationTest.UnspecifiedFrameworkInfoPrincipal")
    @also_v0
    def test_a_framework_with_a_credential_need_not_name_its_principal(self) -> None:
        scheduler = self.scheduler(self.master(*REQUIRED), login("ann"), subscribes=False)
        del scheduler.info["principal"]
        self.assertTrue(scheduler.subscribe()["framework_id"]["value"])

    @mesos("AuthenticationTest.SchedulerFailover")
    @also_v0
    def test_a_scheduler_with_the_same_principal_takes_over(self) -> None:
        master = self.master(*REQUIRED)
        first = self.scheduler(master, login("ann"))
        self.begin_again(first)
        self.assertEqual(self.scheduler(master, login("ann"), subscribes=False, id=first.id).subscribe()["framework_id"], first.id)
        self.assertEqual(first.next("ERROR")["message"], "Framework failed over")

    @mesos("AuthenticationTest.RejectedSchedulerFailover")
    @also_v0
    def test_a_scheduler_that_names_another_principal_does_not_take_over(self) -> None:
        master = self.master(*REQUIRED)
        first = self.scheduler(master, login("ann"))
        self.begin_again(first)
        self.assert_refused(self.scheduler(master, login("ann"), subscribes=False, id=first.id, principal="bob"), 400)
        self.assertEqual(first.settled("ERROR"), [])

    def begin_again(self, scheduler: Scheduler) -> None:
        """A driver starts to authenticate once more, and does not finish."""
        if isinstance(scheduler, V0Scheduler):
            scheduler.stream.driver.challenge()


class Drivers(Case):
    """Only the v0 protocol has several steps of authentication."""
    is_v0 = True

    def driver(self, master: Master) -> V0Scheduler:
        scheduler = self.enterContext(contextlib.closing(V0Scheduler(master.port, login("ann"))))
        scheduler.stream = DriverStream(master.port, scheduler.hear)
        return scheduler

    def authenticate(self, scheduler: V0Scheduler) -> None:
        driver = scheduler.stream.driver
        self.assertEqual(driver.respond(driver.challenge(), *login("ann")), "AuthenticationCompleted")

    def assert_registers(self, scheduler: V0Scheduler) -> None:
        self.authenticate(scheduler)
        scheduler.register(failover=False)
        self.assertTrue(scheduler.next("SUBSCRIBED")["framework_id"]["value"])

    @mesos("AuthenticationTest.DisabledFrameworkAuthenticationPrincipalMismatch")
    def test_a_credential_that_is_not_required_must_match_the_principal_too(self) -> None:
        scheduler = self.scheduler(self.master(*OPTIONAL), login("ann"), subscribes=False, principal="bob")
        self.assertTrue(scheduler.open().next("ERROR")["message"])

    @mesos("AuthenticationTest.DropIntermediateSASLMessage", "AuthenticationTest.LeaderElection")
    def test_a_driver_begins_again_without_an_answer_to_the_challenge(self) -> None:
        scheduler = self.driver(self.master(*REQUIRED))
        scheduler.stream.driver.challenge()
        self.assert_registers(scheduler)

    @mesos("AuthenticationTest.DropFinalSASLMessage")
    def test_a_driver_that_has_missed_its_success_begins_again(self) -> None:
        scheduler = self.driver(self.master(*REQUIRED))
        self.authenticate(scheduler)
        self.assert_registers(scheduler)

    @mesos("AuthenticationTest.MasterFailover")
    def test_a_driver_begins_again_with_a_new_master(self) -> None:
        master = self.master(*REQUIRED)
        self.driver(master).stream.driver.challenge()
        master.restart()
        self.assert_registers(self.driver(master))


class Agents(Case):
    def behind_relay(self, master: Master) -> TcpRelay:
        return self.enterContext(contextlib.closing(TcpRelay(master.port)))

    def assert_kept_out(self, master: Master, relay: TcpRelay, agent: Agent) -> None:
        """The agent tries several times in vain, and does not give up."""
        attempts: list[bytes] = []

        def count(part: bytes, _: socket.socket, server: socket.socket) -> None:
            attempts.append(part)
            relay.faults.append(count)
            server.sendall(part)
        relay.faults.append(count)
        relay.passes = True
        until(lambda: len(attempts) >= 3 or agent.shown())
        master.call("UPDATE_WEIGHTS", login("ops"), weight_infos=[{"role": "any", "weight": 2}])  # It is stored after all earlier changes.
        self.assertEqual(master.agents(), [])
        self.assertIsNone(agent.process.poll())

    def assert_does_not_register(self, master: Master, *flags: str) -> None:
        relay = self.behind_relay(master)
        relay.passes = False
        self.assert_kept_out(master, relay, self.agent(master, "--master", relay.address, *flags, registers=False))

    @mesos("AuthenticationTest.UnauthenticatedSlave")
    def test_an_agent_without_a_credential_keeps_trying_in_vain(self) -> None:
        self.assert_does_not_register(self.master(*REQUIRED))

    @mesos("AuthenticationTest.DisableSlaveAuthentication", "AuthenticationTest.AuthenticatedSlave")
    def test_the_credential_of_an_agent_is_optional_unless_the_master_requires_it(self) -> None:
        master = self.master(*OPTIONAL)
        self.agent(master)
        self.agent(master, *credential("ann"))
        self.assertEqual(len({one["id"] for one in master.agents()}), 2)

    @mesos("AuthenticationTest.LeaderElectionDuringSlaveAuthentication")
    def test_an_agent_whose_credential_is_lost_on_the_way_sends_it_again(self) -> None:
        master = self.master(*REQUIRED)
        relay = self.behind_relay(master)
        relay.faults.append(lambda _, client, server: end(client, server))
        self.assertTrue(self.agent(master, "--master", relay.address, *credential("ann")).registered()["value"])
        self.assertEqual(relay.faults, [])

    @mesos("AuthenticationTest.MasterFailoverDuringSlaveAuthentication")
    def test_an_agent_whose_master_fails_before_its_answer_registers_with_the_next(self) -> None:
        master = self.master(*REQUIRED)
        relay = self.behind_relay(master)
        relay.faults.append(lambda *_: relay.cut())
        agent = self.agent(master, "--master", relay.address, *credential("ann"), registers=False)
        until(lambda: not relay.passes)
        master.restart()
        relay.passes = True
        self.assertTrue(agent.registered()["value"])

    @mesos("MasterAuthorizationTest.AuthorizedToRegisterAndReregisterAgent")
    def test_an_agent_that_the_acls_allow_registers_and_returns(self) -> None:
        master = self.master(*REQUIRED, *acls(register_agents=rules("agents", ("ann", ANY), (ANY, NONE))))
        agent = self.agent(master, *credential("ann"))
        before = agent.registered()
        agent.crash()
        until(lambda: not master.agents()[0]["active"])
        agent.restart()
        self.assertEqual(agent.registered(), before)

    @mesos("MasterAuthorizationTest.UnauthorizedToRegisterAgent")
    def test_an_agent_that_the_acls_deny_keeps_trying_in_vain(self) -> None:
        self.assert_does_not_register(self.master(*REQUIRED, *acls(register_agents=rules("agents", ("ann", NONE)))), *credential("ann"))

    @mesos("AuthorizationTest.RegisterAgent")
    def test_only_the_listed_principal_registers_agents(self) -> None:
        master = self.master(*REQUIRED, *acls(register_agents=rules("agents", ("ann", ANY), (ANY, NONE))))
        self.assert_does_not_register(master, *credential("bob"))
        self.agent(master, *credential("ann"))
        self.assertFalse(starts(*acls(register_agents=rules("agents", ("ann", "one")))))

    @mesos("MasterAuthorizationTest.UnauthorizedToReregisterAgent")
    def test_an_agent_does_not_return_to_a_master_whose_acls_deny_it(self) -> None:
        master = self.master(*REQUIRED, *acls(register_agents=rules("agents", ("ann", ANY))))
        agent = self.agent(master, *credential("ann"), relayed=True)
        agent.cut_off()
        master.restart(*acls(register_agents=rules("agents", ("ann", NONE))))
        assert agent.link
        self.assert_kept_out(master, agent.link, agent)

    @mesos("MasterAuthorizationTest.UnauthorizedToStaticallyReserveResources")
    def test_an_agent_that_may_not_reserve_has_no_static_reservations(self) -> None:
        master = self.master(*REQUIRED, *acls(reserve_resources=rules("roles", ("ann", NONE))))
        self.assert_does_not_register(master, *credential("ann"), *RESERVING)

    @mesos("MasterAuthorizationTest.UnauthorizedToStaticallyReserveRole")
    def test_an_agent_has_no_static_reservations_for_the_role_of_another(self) -> None:
        master = self.master(*REQUIRED, *acls(reserve_resources=rules("roles", ("bob", "vault"), (NONE, "vault"))))
        self.assert_does_not_register(master, *credential("ann"), *RESERVING)

    @mesos("MasterAuthorizationTest.AuthorizedToStaticallyReserveRole", "MasterAuthorizationTest.AuthorizedToRegisterNoStaticReservations")
    def test_an_agent_needs_the_right_to_reserve_only_for_its_static_reservations(self) -> None:
        master = self.master(*REQUIRED, *acls(reserve_resources=rules("roles", ("ann", "vault"), (ANY, NONE))))
        self.agent(master, *credential("ann"), *RESERVING)
        self.agent(master, *credential("bob"))
        self.assertCountEqual([list(one["reserved_resources"]) for one in master.agents()], [["vault"], []])


if __name__ == "__main__":
    unittest.main()
