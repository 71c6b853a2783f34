#!/usr/bin/env python3
"""Tests the identity of clusters, agents and frameworks: mistaken addresses, lost data and upgrades."""

import glob
import os
import shutil
import sys
import tempfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, RESOURCES, Daemon, leads, meseta, wait_until
from releases import Has, Release, for_each_release

LAST = {"refuse_seconds": 3600}  # The rest of the offer is for other frameworks.
QUICK = ("--allocation-interval", "20ms")


class Program(Daemon):
    """A daemon of this program or of a release, whose log can be read."""

    def __init__(self, test, kind, *flags, program=MESETA, **more):
        self.program = program
        log = tempfile.TemporaryFile("a+", encoding="utf-8")  # pylint: disable=consider-using-with
        test.addCleanup(log.close)
        super().__init__(kind, "--logging-level", "warning", *flags, log=log, **more)
        test.addCleanup(self.close)

    def start(self):
        self.command[0] = self.program
        super().start()

    def logged(self, text):
        self.log.seek(0)
        return text in self.log.read()

    def restart(self, *flags, program=None):
        """Ends the process, and starts it again with more flags."""
        if self.process.poll() is None:
            self.stop()
        self.program = program or self.program
        self.command += flags
        self.start()

    def move_to(self, master):
        """Restarts the agent with the address of this master."""
        self.command[self.command.index("--master") + 1] = f"127.0.0.1:{master.port}"
        self.restart()

    def lose(self, *names):
        """Removes these files while the daemon is stopped."""
        self.stop()
        for name in names:
            for path in glob.glob(os.path.join(self.folder.name, name)):
                os.remove(path)


def agents(master):
    return [agent["id"] for agent in master.page("/slaves")["slaves"] if agent["active"]]


class Identity(unittest.TestCase):
    def agent(self, *masters, **more):
        """An agent that is registered with the first of these masters."""
        addresses = ",".join(f"127.0.0.1:{master.port}" for master in masters)
        # Its tasks end soon after the test.
        agent = Program(self, "agent", "--master", addresses, "--recovery-timeout", "60secs",
                        "--registration-backoff-factor", "20ms", *RESOURCES, **more)
        wait_until(lambda: agents(masters[0]))
        return agent

    def subscribed(self, master, **info):
        framework = master.framework(failover_timeout=600, checkpoint=True, **info)
        framework.subscribe()
        self.addCleanup(framework.disconnect)
        framework.next("SUBSCRIBED")
        return framework

    def running(self, master, name="stays", command="sleep 1000", **info):
        """A framework with a task that runs on."""
        framework = self.subscribed(master, **info)
        offer = framework.next("OFFERS")["offers"]["offers"][0]
        framework.launch(offer, name, command, **LAST)
        framework.state_of(name, "TASK_RUNNING")
        return framework

    def logs(self, master, name):
        wait_until(lambda: agents(master))
        return meseta("logs", name, "--master", f"127.0.0.1:{master.port}").stdout

    def runs(self, framework, master, name="stays"):
        """Whether the task is still running, after the framework has subscribed with its id."""
        framework.disconnect()
        framework.address = ("127.0.0.1", master.port)
        wait_until(lambda: leads(master))
        known = framework.info["id"]
        framework.subscribe()
        self.assertEqual(framework.next("SUBSCRIBED")["subscribed"]["framework_id"], known)
        wait_until(lambda: agents(master))
        state = framework.reconciled(name)["state"]
        framework.disconnect()  # Others get the offers.
        return state == "TASK_RUNNING"


class Clusters(Identity):
    def test_an_agent_with_the_address_of_another_cluster_is_refused(self):
        ours = Program(self, "master", *QUICK)
        theirs = Program(self, "master", *QUICK)
        agent = self.agent(ours)
        other = self.agent(theirs)
        mine = self.running(ours)
        running = self.running(theirs, "theirs")
        self.assertNotEqual(agents(ours)[0][:8], agents(theirs)[0][:8])

        agent.move_to(theirs)
        wait_until(lambda: agent.logged("agent_refused"))
        self.assertEqual(len(agents(theirs)), 1)
        self.assertTrue(self.runs(running, theirs, "theirs"))
        self.assertFalse(other.logged("master_lost"))

        agent.move_to(ours)
        wait_until(lambda: agents(ours))
        self.assertTrue(self.runs(mine, ours))

    def test_the_copy_of_a_connected_agent_is_refused(self):
        master = Program(self, "master", *QUICK)
        agent = self.agent(master)
        framework = self.running(master)
        copy = Program(self, "agent", *agent.command[6:])
        copy.stop()
        shutil.rmtree(copy.folder.name)
        shutil.copytree(agent.folder.name, copy.folder.name, symlinks=True)
        copy.start()
        wait_until(lambda: copy.logged("machine_is_copy"))
        copy.close()
        self.assertTrue(self.runs(framework, master))
        self.assertFalse(agent.logged("master_lost"))

    def test_tasks_survive_the_loss_of_the_registry(self):
        master = Program(self, "master", *QUICK)
        self.agent(master)
        framework = self.running(master)
        before = agents(master)

        master.lose("registry.db*")
        master.start()
        wait_until(lambda: agents(master))
        self.assertEqual(agents(master), before)
        self.assertTrue(self.runs(framework, master))
        self.assertNotEqual(self.subscribed(master).info["id"], framework.info["id"])

    def test_tasks_survive_the_loss_of_the_masters_folder(self):
        master = Program(self, "master", *QUICK)
        agent = self.agent(master)
        framework = self.running(master)
        cluster = agents(master)[0][:8]

        master.lose("*.*", "cluster", "leader")
        master.start()
        wait_until(lambda: agent.logged("--cluster-id " + cluster))
        master.restart("--cluster-id", cluster)
        self.assertTrue(self.runs(framework, master))

    def test_a_framework_keeps_the_id_that_it_has_chosen(self):
        master = Program(self, "master", *QUICK)
        agent = self.agent(master)
        framework = self.running(master, "says", "echo $MESOS_FRAMEWORK_ID; sleep 1000",
                                 id={"value": "my shop"})
        self.assertEqual(framework.info["id"], {"value": "my shop"})
        self.assertEqual(agent.first_line("says"), "my shop")
        for page in ("/frameworks", "/frameworks?framework_id=my%20shop"):
            self.assertEqual([known["id"] for known in master.page(page)["frameworks"]],
                             ["my shop"])
        self.assertEqual(master.page("/tasks")["tasks"][0]["framework_id"], "my shop")
        master.restart()
        self.assertTrue(self.runs(framework, master, "says"))

    def test_the_start_of_a_task_is_known_after_a_failover(self):
        def since():
            return master.page("/tasks")["tasks"][0]["statuses"][-1].get("timestamp")

        master = Program(self, "master", *QUICK)
        agent = self.agent(master)
        framework = self.running(master)
        before = since()
        master.restart()
        wait_until(lambda: agents(master))
        self.assertAlmostEqual(since(), before, 3)
        self.assertTrue(self.runs(framework, master))
        self.assertAlmostEqual(since(), before, 3)
        agent.restart()
        master.restart()
        wait_until(lambda: agents(master))
        self.assertAlmostEqual(since(), before, 3)

    def test_the_end_of_a_task_is_known_after_a_failover(self):
        def end():
            return master.page("/tasks")["tasks"][0]["statuses"][-1]

        master = Program(self, "master", *QUICK)
        self.agent(master)
        framework = self.running(master, "ends", "sleep 0.1")
        framework.state_of("ends", "TASK_FINISHED")
        before = end()
        master.restart()
        wait_until(lambda: agents(master) and master.page("/tasks")["tasks"])
        after = end()
        self.assertEqual(after["state"], "TASK_FINISHED")
        self.assertAlmostEqual(after["timestamp"], before["timestamp"], 3)


class Upgrades(Identity):
    @for_each_release()
    def test_of_a_master_and_then_of_its_agent_while_tasks_run(self, release: Release) -> None:
        master = Program(self, "master", *QUICK, program=release.program)
        agent = self.agent(master, program=release.program)
        framework = self.running(master)
        before = agents(master)

        master.restart(program=MESETA)
        self.assertTrue(self.runs(framework, master))
        newer = self.running(master, "newer", "echo $0; sleep 1000")
        self.assertEqual(agent.first_line("newer"), "/bin/sh")
        self.assertEqual(self.logs(master, "newer"), "/bin/sh\n")
        agent.restart(program=MESETA)
        self.assertEqual(self.logs(master, "newer"), "/bin/sh\n")
        for one, name in ((framework, "stays"), (newer, "newer")):
            self.assertTrue(self.runs(one, master, name))
        self.assertEqual(agents(master), before)

    @for_each_release()
    def test_a_released_standby_takes_over_until_the_upgrade_is_confirmed(self, release: Release) -> None:
        released = Program(self, "master", "--standby", *QUICK, program=release.program)
        upgraded = Program(self, "master", "--standby", *QUICK, beside=released)
        self.agent(released, upgraded, program=release.program)
        framework = self.running(released)
        released.stop()
        self.assertTrue(self.runs(framework, upgraded))
        self.assertEqual(upgraded.logged("registry_of_earlier_release"), not release.has(Has.PRESENT_REGISTRY))

        released.start()
        upgraded.stop()
        self.assertTrue(self.runs(framework, released))
        upgraded.start()
        released.stop()
        self.assertTrue(self.runs(framework, upgraded))
        released.restart("--upgrade-registry", program=MESETA)
        upgraded.stop()
        self.assertTrue(self.runs(framework, released))
        self.assertFalse(released.logged("registry_of_earlier_release"))

    @for_each_release()
    def test_tasks_of_a_released_agent_survive_the_loss_of_the_registry(self, release: Release) -> None:
        master = Program(self, "master", *QUICK)
        self.agent(master, program=release.program)
        framework = self.running(master)
        master.lose("registry.db*")
        master.start()
        self.assertTrue(self.runs(framework, master))


class StaticReservations(unittest.TestCase):
    def test_acls_keep_out_a_new_agent_and_warn_of_a_known_one(self):
        master = Program(self, "master")
        flags = ("--master", f"127.0.0.1:{master.port}", "--registration-backoff-factor", "20ms", "--resources", "cpus(vault):1;mem:64")
        Program(self, "agent", *flags)
        known = wait_until(lambda: agents(master))
        self.assertFalse(master.logged("reservation_not_authorized"))

        master.restart("--acls", '{"reserve_resources": [{"principals": {"type": "ANY"}, "roles": {"type": "NONE"}}]}')
        wait_until(lambda: master.logged("reservation_not_authorized") and agents(master))
        new = Program(self, "agent", *flags)
        wait_until(lambda: new.logged("Not authorized for reserve_resources on 'vault'"))
        self.assertEqual(agents(master), known)


if __name__ == "__main__":
    unittest.main()
