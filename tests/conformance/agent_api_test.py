"""The operator API of an agent: its state, nested containers, and their input and output."""

import concurrent.futures
import signal
import unittest

from agent_api import AgentApi, Output, call_of, new_id, record, stdin
from api_common import ANN, BOB, CREDENTIALS, JSON, MULTI_ROLE, PROTOBUF, RECORDIO, ApiCase, counts, denied, refined, reserve
from case import Agent, Master, until
from framework import basic
from marks import Cause, Difference, differs, mesos
from messages import Json, default_executor, launch, launch_group, task, value
from peers import Scheduler

TERMINAL = {"type": "MESOS", "tty_info": {}}
BOTH = "printf out; printf err >&2"
MEGABYTE = bytes(range(256)) * 4096
ENDED_TASK = Difference("an executor ends without an update while its framework or agent is shut down",
                        "the agent lists its task in `terminated_tasks` as `TASK_RUNNING`", "in `completed_tasks`, with a terminal state",
                        Cause.BETTER, "a task that has ended is not shown as running")
FORGOTTEN_TASKS = Difference("completed tasks of an agent after its restart", "are listed", "are not", Cause.MISSING)
ONLY_THE_ID = Difference("`info` in an agent's `GET_OPERATIONS`", "the whole operation", "only its id", Cause.MISSING)
NEEDLESS_HEADER = Difference("`Message-Content-Type` in a request to an agent that is no stream", "415", "ignored", Cause.RELEASED,
                             "clients that always send it keep working")
UNKNOWN_PARENT = Difference("a nested container with an unknown parent", "status 400", "status 404", Cause.RELEASED)


class State(ApiCase):
    @mesos("AgentAPITest.GetContainers")
    def test_the_container_of_an_executor_is_listed_with_its_status(self) -> None:
        _, agent, scheduler = self.cluster()
        self.assertEqual(counts(agent.call("GET_CONTAINERS")), {})
        self.running(scheduler)
        [container] = agent.call("GET_CONTAINERS")["containers"]
        self.assertEqual((container["executor_id"], container["container_status"]["container_id"]), (value("e"), container["container_id"]))

    def assert_lists(self, kind: str, running: dict[str, int], ended: dict[str, int]) -> None:
        """Before a command, while it runs, and after it has been killed."""
        _, agent, scheduler = self.cluster()
        self.assertEqual(counts(agent.call(kind)), {})
        scheduler.launch()
        self.assertEqual([scheduler.update()["state"] for _ in range(2)], ["TASK_STARTING", "TASK_RUNNING"])
        self.assertEqual(counts(agent.call(kind)), running)
        scheduler.kill()
        scheduler.until("t", "TASK_KILLED")
        if kind != "GET_TASKS":
            scheduler.call("TEARDOWN")
        until(lambda: counts(agent.call(kind)) == ended)

    @mesos("AgentAPITest.GetFrameworks")
    def test_a_framework_is_listed_from_its_first_task_on(self) -> None:
        self.assert_lists("GET_FRAMEWORKS", {"frameworks": 1}, {"completed_frameworks": 1})

    @mesos("AgentAPITest.GetExecutors")
    def test_a_command_has_an_executor(self) -> None:
        self.assert_lists("GET_EXECUTORS", {"executors": 1}, {"completed_executors": 1})

    @mesos("AgentAPITest.GetTasks")
    def test_a_task_is_launched_and_then_completed(self) -> None:
        self.assert_lists("GET_TASKS", {"launched_tasks": 1}, {"completed_tasks": 1})

    @mesos("AgentAPITest.GetState")
    def test_the_state_has_framework_executor_and_task(self) -> None:
        self.assert_lists("GET_STATE", {"frameworks": 1, "executors": 1, "launched_tasks": 1},
                          {"completed_frameworks": 1, "completed_executors": 1, "completed_tasks": 1})

    def assert_completed(self, agent: Agent) -> None:
        until(lambda: "completed_executors" in counts(agent.call("GET_STATE")))
        state = agent.call("GET_STATE")
        self.assertEqual(counts(state), {"completed_frameworks": 1, "completed_executors": 1, "completed_tasks": 1})
        self.assertIn(state["get_tasks"]["completed_tasks"][0]["state"], ("TASK_KILLED", "TASK_FAILED", "TASK_LOST", "TASK_GONE"))

    @mesos("AgentAPITest.TeardownAndGetStateWithNonTerminalCompletedTask")
    @differs(ENDED_TASK)
    def test_a_task_whose_executor_ends_silently_at_a_teardown_stays_listed(self) -> None:
        master, agent, scheduler = self.cluster()
        executor = self.running(scheduler)
        self.assertEqual(master.post("TEARDOWN", framework_id=scheduler.id).status, 200)
        executor.next("SHUTDOWN")
        executor.exit()
        self.assert_completed(agent)

    @mesos("AgentAPITest.GetStateWithNonTerminalCompletedTask")
    @differs(FORGOTTEN_TASKS, ENDED_TASK)
    def test_a_task_that_ended_with_its_agent_is_listed_after_the_next_start(self) -> None:
        _, agent, scheduler = self.cluster(checkpoint=True)
        executor = self.running(scheduler)
        self.enterContext(agent.process.stdout)
        agent.process.send_signal(signal.SIGUSR1)
        executor.next("SHUTDOWN")
        executor.exit()
        scheduler.until("t", "TASK_LOST")
        until(lambda: agent.process.poll() is not None)
        agent.start()
        agent.registered()
        self.assert_differs(FORGOTTEN_TASKS, counts(agent.call("GET_STATE")),
                            mesos={"completed_frameworks": 1, "completed_executors": 1, "completed_tasks": 1}, meseta={})

    @mesos("AgentAPITest.GetOperations")
    @differs(ONLY_THE_ID)
    def test_an_operation_is_listed_for_those_who_see_its_role(self) -> None:
        master = self.master()
        agent = self.agent(master, "--http-credentials", self.file(CREDENTIALS), "--authenticate-http-readwrite",
                           "--authenticate-http-readonly", "--acls", self.file({"view_roles": denied("bob", "roles")}))
        self.assertEqual(counts(agent.call("GET_OPERATIONS", ANN)), {})
        scheduler = self.scheduler(master, principal="ann", roles=["eng"], capabilities=MULTI_ROLE)
        operation = reserve(scheduler, scheduler.offer())
        scheduler.next("UPDATE_OPERATION_STATUS")
        [shown] = agent.call("GET_OPERATIONS", ANN)["operations"]
        self.assert_has(shown, framework_id=scheduler.id, agent_id=agent.registered())
        self.assertEqual(shown["uuid"], master.call("GET_OPERATIONS")["operations"][0]["uuid"])
        self.assertEqual(counts(agent.call("GET_OPERATIONS", BOB)), {})
        self.assert_differs(ONLY_THE_ID, refined(shown["info"]) if "reserve" in shown["info"] else shown["info"],
                            mesos=operation, meseta={"id": operation["id"]})


class Containers(ApiCase):
    """All cases share one task, in whose container Ann may do everything. Bob may launch no session and send no input."""

    leader: Master
    worker: Agent
    parent: Json

    @classmethod
    def setUpClass(cls) -> None:
        acls = dict.fromkeys(("launch_nested_container_sessions_under_parent_with_user", "attach_containers_input"), denied("bob", "users"))
        cls.leader = cls.shared(Master())
        cls.worker = cls.shared(Agent(cls.leader, "--http-credentials", cls.shared_file(CREDENTIALS), "--container-admins", "ann,bob",
                                      "--acls", cls.shared_file(acls)))
        cls.worker.login = ANN
        scheduler = cls.shared(Scheduler(cls.leader.port))
        scheduler.subscribe()
        offer = scheduler.offer()
        scheduler.accept(offer, launch(task(offer)), refuse=3600)
        cls.parent = scheduler.until("t", "TASK_RUNNING")["container_status"]["container_id"]

    def setUp(self) -> None:
        super().setUp()
        self.api = AgentApi(self, self.worker.port, authorization=basic(*ANN))

    def session(self, line: str, **more: Json) -> tuple[Json, Output]:
        """As older clients ask for it: with the type of the records in `Accept`."""
        container = new_id(self.parent)
        connection = self.api.request(call_of("LAUNCH_NESTED_CONTAINER_SESSION", container_id=container, command=value(line), **more))
        self.hang_up = connection.close
        response = self.enterContext(connection.getresponse())
        self.assertEqual((response.status, response.headers["Content-Type"], response.headers["Message-Content-Type"]), (200, JSON, None))
        return container, Output(response)

    def nested(self) -> list[Json]:
        return [one["container_id"] for one in self.worker.call("GET_CONTAINERS", show_nested=True)["containers"]]

    def send(self, container: Json, data: bytes, ends: bool = True) -> int:
        parts = [stdin(data[start:start + 4096]) for start in range(0, len(data), 4096)]
        return self.api.attach(container).send(*parts, *[stdin(b"")] * ends).end()

    def echoed(self, container: Json, output: Output, data: bytes) -> tuple[bytes, bytes]:
        """It reads while it sends, since a session waits for a slow reader."""
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            received = pool.submit(output.all)
            self.assertEqual(self.send(container, data), 200)
            return received.result()

    @mesos("AgentAPITest.LaunchNestedContainerWithUnknownParent")
    @differs(UNKNOWN_PARENT)
    def test_a_container_needs_a_known_parent(self) -> None:
        self.assertEqual(self.api.status("LAUNCH_NESTED_CONTAINER", container_id=new_id(new_id()), command=value("cat"),
                                         container={"type": "MESOS"}), 404)

    @mesos("AgentAPITest.LaunchNestedContainerSession")
    def test_a_session_answers_with_both_outputs(self) -> None:
        self.assertEqual(self.session(BOTH)[1].all(), (b"out", b"err"))

    @mesos("AgentAPITest.LaunchNestedContainerSessionWithTTY")
    def test_a_session_with_a_terminal_has_one_output(self) -> None:
        self.assertEqual(self.session(BOTH, container=TERMINAL)[1].all(), (b"outerr", b""))

    @mesos("AgentAPITest.LaunchNestedContainerSessionUnauthorized")
    def test_a_session_needs_the_permission(self) -> None:
        container = new_id(self.parent)
        self.assertEqual(self.worker.post("LAUNCH_NESTED_CONTAINER_SESSION", BOB, container_id=container, command=value("cat")).status, 403)
        self.assertNotIn(container, self.nested())

    @mesos("AgentAPITest.LaunchNestedContainerSessionDisconnected")
    def test_a_session_ends_when_its_client_leaves(self) -> None:
        container, output = self.session("cat")
        output.response.close()
        self.hang_up()
        self.assertEqual(self.api.wait(container), signal.SIGKILL)

    @mesos("AgentAPITest.DISABLED_ROOT_CGROUPS_LaunchNestedContainerSessionsInParallel")
    def test_many_sessions_run_at_once(self) -> None:
        outputs = [self.api.session(self.parent, "echo hello")[1] for _ in range(10)]
        self.assertEqual([output.all() for output in outputs], [(b"hello\n", b"")] * 10)

    @mesos("AgentAPITest.ROOT_CGROUPS_LaunchNestedContainerSessionKillTask")
    def test_a_session_that_kills_its_task_of_a_group_ends_in_order(self) -> None:
        scheduler, pid = self.scheduler(self.leader), self.folder / "pid"
        offer = scheduler.offer()
        scheduler.accept(offer, launch_group(default_executor(scheduler.id), task(offer, "g", f"echo $$ > {pid}; exec sleep 600")))
        self.assert_has(scheduler.update("g"), state="TASK_STARTING")
        parent = scheduler.until("g", "TASK_RUNNING")["container_status"]["container_id"]
        self.assertIn("parent", parent)
        until(lambda: pid.exists() and pid.read_text())
        container, output = self.api.session(parent, "sh")
        self.assertEqual(self.api.attach(container).send(stdin(f"kill {pid.read_text()}".encode())).status(), 200)
        self.assertEqual(output.all(), (b"", b""))
        self.assert_has(scheduler.update("g"), state="TASK_FAILED")

    @mesos("AgentAPITest.AttachContainerInputRepeat")
    def test_a_second_client_goes_on_with_the_input(self) -> None:
        container, output = self.session("cat")
        self.assertEqual(self.send(container, b"first", ends=False), 200)
        self.assertTrue(self.echoed(container, output, MEGABYTE) == (b"first" + MEGABYTE, b""))

    @mesos("AgentAPIStreamingTest.AttachInputToNestedContainerSession")
    def test_a_megabyte_passes_through_a_session(self) -> None:
        self.assertTrue(self.echoed(*self.api.session(self.parent, "cat"), MEGABYTE) == (MEGABYTE, b""))

    @mesos("AgentAPIStreamingTest.DISABLED_AttachContainerInput")
    def test_the_terminal_of_a_nested_container_echoes_its_input(self) -> None:
        container = new_id(self.parent)
        self.api.call("LAUNCH_NESTED_CONTAINER", container_id=container, command=value("cat"), container=TERMINAL)
        output = self.api.output(container)
        self.assertEqual(self.send(container, b"line\n\x04", ends=False), 200)
        self.assertEqual(output.all(), (b"line\r\n" * 2, b""))

    def input_status(self, login: tuple[str, str] = ANN, records: str | None = JSON, **first: object) -> int:
        return self.worker.request("/api/v1", record(call_of("ATTACH_CONTAINER_INPUT", **first)), login, Content_Type=RECORDIO,
                                   Message_Content_Type=records).status

    @mesos("AgentAPITest.AttachContainerInputAuthorization")
    def test_input_needs_the_permission(self) -> None:
        self.assertEqual(self.input_status(BOB, type="CONTAINER_ID", container_id=self.session("sh")[0]), 403)

    @mesos("AgentAPITest.AttachContainerInputValidation")
    def test_input_begins_with_the_id_of_a_container(self) -> None:
        self.assertEqual([self.input_status(type=kind) for kind in ("CONTAINER_ID", "PROCESS_IO")], [400, 400])

    @mesos("AgentAPITest.HeaderValidation")
    @differs(NEEDLESS_HEADER)
    def test_the_headers_of_streams_are_checked(self) -> None:
        output = call_of("ATTACH_CONTAINER_OUTPUT", container_id=new_id())
        found = [self.input_status(records=None, type="CONTAINER_ID"),
                 self.input_status(records="text/unknown", type="CONTAINER_ID"),
                 self.api.post(output, Accept=RECORDIO, Message_Accept="text/unknown")[0],
                 self.api.post(output, Message_Content_Type=PROTOBUF)[0],
                 self.api.post(call_of("GET_CONTAINERS"), Accept=RECORDIO)[0]]
        self.assertEqual(found, [400, 415, 406, 404, 406])


if __name__ == "__main__":
    unittest.main()
