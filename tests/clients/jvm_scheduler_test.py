"""Each method and callback of MesosSchedulerDriver but those about executors, and what else the library shows to the jar."""

import concurrent.futures
import re
import signal
import subprocess
import unittest
import zipfile
from pathlib import Path

import jvm
from cluster import started
from framework import scalar
from java import ABORTED, AT_ONCE, MESOS, NOT_STARTED, RUNNING, SOURCES, STOPPED, Driver, Jvm, Thrown, task_info
from java_case import JavaCase, JavaClusterCase
from master_client import MasterClient
from waiting import attempts, wait_until
from wire import with_size

FOR_LONG = {"refuse_seconds": 3600}


def mangled(name: str) -> str:
    return name.translate(str.maketrans({"_": "_1", ";": "_2", "[": "_3", "$": "_00024", ".": "_", "/": "_"}))


class Library(JavaCase):
    def test_it_has_one_symbol_for_each_native_method_and_exports_only_those_of_jni(self) -> None:
        exported = set(subprocess.check_output(["nm", "-D", "--defined-only", "-j", jvm.LIBRARY], text=True).split())
        others = [name for name in exported if not name.startswith("Java_org_apache_mesos_")]
        self.assertEqual(others, ["JNI_OnLoad"])
        with zipfile.ZipFile(jvm.JAR) as jar:
            classes = re.findall(r"(org/apache/mesos/(?:Mesos|state/).*)\.class", "\n".join(jar.namelist()))
        listing = subprocess.check_output([Path(jvm.JAVAC).with_name("javap"), "-p", "-s", "-cp", jvm.JAR, *classes], text=True)
        symbols = []
        for owner, body in re.findall(r"class ([\w.$]+)[^{]*\{([^}]*)", listing):
            for method, parameters in re.findall(r" native .* (\w+)\(.*\n *descriptor: \((.*)\)", body):
                short = f"Java_{mangled(owner)}_{mangled(method)}"
                found = exported & {short, f"{short}__{mangled(parameters)}"}
                self.assertEqual(len(found), 1, short)
                symbols += list(found)
        self.assertEqual((len(symbols), len(set(symbols))), (87, 87))

    def test_classes_that_are_not_offered_say_so(self) -> None:
        place = ("127.0.0.1:1", 1, "SECONDS", "/log")
        listener = self.jvm["Listener"].new().implement(MESOS + "v1.scheduler.Scheduler")
        for name, arguments, text in (("Log", (1, "log", *place), "the replicated log"),
                                      ("Log$Reader", (None,), "the replicated log"),
                                      ("Log$Writer", (None, 1, "SECONDS", 1), "the replicated log"),
                                      ("state.LogState", (*place, 1, "log"), "the replicated log"),
                                      ("state.LevelDBState", ("db",), "LevelDBState"),
                                      ("v1.scheduler.V0Mesos", (listener, {"user": "", "name": "n"}, place[0]), "V0Mesos"),
                                      ("v1.scheduler.V1Mesos", (listener, place[0]), "V0Mesos and V1Mesos")):
            with self.subTest(name), self.assertRaisesRegex(Thrown, f"UnsupportedOperationException: .* does not support {text}"):
                self.jvm[MESOS + name].new(*arguments)
        self.jvm["java.lang.System"].gc()
        self.jvm["java.lang.System"].runFinalization()

    def test_texts_cross_with_all_characters(self) -> None:
        driver = self.jvm.scheduler("file:///missing/é😀")
        driver.start()
        self.assertIn("/missing/é😀", driver.next("error")[0])


class Schedulers(JavaClusterCase):
    def test_run_blocks_until_stop_which_removes_the_framework(self) -> None:
        driver = self.jvm.scheduler(self.address, failover_timeout=3600)
        self.assertEqual([driver.join(), driver.abort(), driver.reviveOffers()], [NOT_STARTED] * 3)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            ended = pool.submit(driver.run)
            framework_id, master_info = driver.next("registered")
            self.assertEqual((framework_id["value"], master_info["port"]), (self.frameworks()[0]["id"], self.master.port))
            self.assertFalse(ended.done())
            self.assertEqual([driver.stop(), ended.result(), driver.reviveOffers()], [STOPPED] * 3)
        wait_until(lambda: not self.frameworks())

    def test_after_abort_and_after_a_stop_for_failover_another_driver_finds_the_task(self) -> None:
        driver = self.registered(failover_timeout=3600)
        driver.launch(driver.offer(), "long", "exec sleep 1000")
        running = driver.state_of("long", "TASK_RUNNING")
        self.assertEqual([driver.abort(), driver.join()], [ABORTED] * 2)
        self.assertEqual(self.registered(id=self.framework_id, failover_timeout=3600).stop(True), STOPPED)
        driver = self.registered(id=self.framework_id)
        for statuses in ([], [running]):
            self.assertEqual(driver.reconcileTasks(statuses), RUNNING)
            status, = driver.next("statusUpdate", lambda one: one.get("reason") == "REASON_RECONCILIATION")
            self.assertEqual(status["state"], "TASK_RUNNING")
        self.assertEqual(driver.killTask({"value": "long"}), RUNNING)
        driver.state_of("long", "TASK_KILLED")

    def test_each_way_to_launch_runs_its_task(self) -> None:
        driver = self.registered()
        ways = {"one": lambda offer, tasks: driver.launchTasks(offer, tasks, AT_ONCE),
                "many": lambda offer, tasks: driver.launchTasks([offer], tasks, AT_ONCE),
                "accept": lambda offer, tasks: driver.acceptOffers([offer], [{"type": "LAUNCH", "launch": {"task_infos": tasks}}], AT_ONCE)}
        for name, way in ways.items():
            offer = driver.offer()
            self.assertEqual(way(offer["id"], [task_info(offer, name, command={"value": f"echo {name}"})]), RUNNING)
            driver.state_of(name, "TASK_FINISHED")
            self.assertEqual(self.agent.first_line(name), name)

    def test_offers_are_declined_suppressed_revived_and_requested(self) -> None:
        driver = self.registered()
        driver.declineOffer(driver.offer()["id"], FOR_LONG)
        self.assertEqual(driver.requestResources([{"resources": [scalar("cpus", 1)]}]), RUNNING)  # Without effect, as in Mesos.
        driver.reviveOffers()
        offer = driver.offer()
        driver.suppressOffers()
        driver.declineOffer(offer["id"], AT_ONCE)
        wait_until(lambda: self.master.page("/metrics/snapshot")["master/messages_suppress_offers"] == 1)
        self.registered().offer()
        self.assertEqual(driver.heard.count("resourceOffers"), 2)

    def test_each_element_of_a_long_collection_gets_its_callback(self) -> None:
        driver = self.registered()
        driver.reconcileTasks([{"task_id": {"value": f"t{number}"}, "state": "TASK_RUNNING"} for number in range(300)])
        for number in range(300):
            driver.state_of(f"t{number}", "TASK_LOST")

    def test_an_agent_that_is_gone_is_lost_with_its_offer(self) -> None:
        driver = self.registered()
        offer = driver.offer()
        MasterClient(self.master).change("MARK_AGENT_GONE", agent_id=offer["slave_id"])
        self.assertEqual(driver.next("offerRescinded") + driver.next("slaveLost"), [offer["id"], offer["slave_id"]])

    def test_it_hears_of_a_master_that_goes_and_comes_back(self) -> None:
        driver = self.registered(failover_timeout=3600)
        self.master.stop(signal.SIGKILL)
        self.assertEqual(driver.next("disconnected"), [])
        self.master.start()
        self.assertEqual(driver.next("reregistered")[0]["port"], self.master.port)

    def test_a_callback_can_stop_its_driver_and_start_ordinary_threads(self) -> None:
        driver = self.jvm.scheduler(self.address)
        driver.listener.within("registered", self.jvm["Puppet"].request("heritage"))
        driver.listener.within("resourceOffers", driver.request("stop"))
        self.assertEqual(driver.run(), STOPPED)
        self.assertEqual([driver.next("registered")[-1], driver.next("resourceOffers")[-1]], [[False, True], STOPPED])

    def test_an_exception_in_a_callback_is_printed_aborts_and_loses_no_update(self) -> None:
        driver = self.registered(failover_timeout=3600)
        driver.listener.within("statusUpdate", self.jvm["Puppet"].request("fail", "a bug of the scheduler"))
        driver.launch(driver.offer(), "t", "true")
        self.assertEqual(driver.join(), ABORTED)
        self.assertIn("IllegalStateException: a bug of the scheduler\n\tat Puppet.fail", self.jvm.output())
        self.assertEqual(self.registered(id=self.framework_id).next("statusUpdate")[0]["state"], driver.next("statusUpdate")[0]["state"])

    def test_null_and_wrong_classes_throw_and_leave_the_driver_running(self) -> None:
        driver = self.registered()
        some = {"value": "x"}
        for method, *arguments in (("killTask", None), ("declineOffer", some, None), ("reconcileTasks", None),
                                   ("launchTasks", [some], [None], {}), ("sendFrameworkMessage", some, some, None)):
            with self.subTest(method), self.assertRaisesRegex(Thrown, r"NullPointerException: \w+ must not be null"):
                getattr(driver, method)(*arguments)
        with self.assertRaisesRegex(Thrown, "ClassCastException: TaskStatus"):
            driver.reconcileTasks([driver])
        self.assertEqual(driver.reviveOffers(), RUNNING)

    def test_a_driver_that_is_dropped_or_finalized_disconnects(self) -> None:
        dropped, finalized = drivers = [self.jvm.scheduler(self.address) for _ in range(2)]
        for driver in drivers:
            driver.start()
            driver.next("registered")
        self.jvm["Values"].forget(dropped)
        finalized.finalize()
        finalized.finalize()
        self.assertRaisesRegex(Thrown, "IllegalStateException: the object has been finalized", finalized.reviveOffers)
        for _ in attempts("the collection of the driver"):
            self.jvm["java.lang.System"].gc()
            if not self.frameworks():
                break

    def test_a_shutdown_hook_removes_the_framework_after_main_and_after_an_exit_in_a_callback(self) -> None:
        for exits in (False, True):
            with self.subTest(exits=exits):
                own = started(self, Jvm())
                driver = own.scheduler(self.address, failover_timeout=3600)
                own["Puppet"].atExit([driver.request("stop"), driver.request("join")])
                driver.start()
                offer = driver.offer()
                if exits:
                    driver.listener.within("offerRescinded", own["java.lang.System"].request("exit", 0))
                    MasterClient(self.master).change("MARK_AGENT_GONE", agent_id=offer["slave_id"])
                else:
                    own.hang_up()
                own.await_exit()
                self.assertEqual(own.output().count(f"at exit: {STOPPED}"), 2, own.output())
                wait_until(lambda: not self.frameworks())

    def test_the_methods_of_newer_jars_choose_roles_and_agents(self) -> None:
        def next_role() -> str:
            offer = driver.offer()
            driver.declineOffer(offer["id"], FOR_LONG)
            return str(offer["allocation_info"]["role"])

        newer = started(self, Jvm(SOURCES / "newer"))  # It must end although its driver still runs.
        info = {"user": "", "name": "newer", "roles": ["a", "b", "c"], "capabilities": [{"type": "MULTI_ROLE"}]}
        driver = Driver(newer, "Scheduler", info, self.address, ["a", "b"])
        driver.start()
        info["id"] = driver.next("registered")[0]
        self.assertEqual(next_role(), "c")
        driver.reviveOffers(["b"])
        held = driver.offer()
        self.assertEqual(held["allocation_info"]["role"], "b")
        driver.reviveOffers(["a", "c"])
        driver.suppressOffers(["a", "b"])
        driver.declineOffer(held["id"], AT_ONCE)
        self.assertEqual(next_role(), "c")
        driver.updateFramework({**info, "roles": ["d", "e"]}, ["d"])
        self.assertEqual(next_role(), "e")

        def field(number: int, content: bytes) -> bytes:
            return bytes([number << 3 | 2, *with_size(content)])
        rack_exists = field(1, field(2, b"rack")) + field(2, field(1, b""))
        for_f = field(1, field(1, b"f") + field(2, field(1, field(1, rack_exists))))
        constraints = newer[MESOS + "scheduler.Protos$OfferConstraints"].parseFrom(for_f.decode("latin-1"))
        driver.updateFrameworkWithConstraints({**info, "roles": ["f", "g", "h"]}, ["g"], constraints)
        self.assertEqual(next_role(), "h")
        driver.reviveOffers(["g"])
        self.assertEqual(next_role(), "g")


if __name__ == "__main__":
    unittest.main()
