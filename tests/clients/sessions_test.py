#!/usr/bin/env python3
"""Tests sessions in containers, and clients that attach to their input and output."""

import os
import signal
import sys
import time
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from agent_api import RECORDIO, TERMINAL, AgentApi, WithTask, call_of, protoc, record, stdin, window
from cluster import RESOURCES, Daemon, started, wait_until
from docker_tasks import Tasks
from framework import JSON, PROTOBUF

MB = 1 << 20


class Sessions(WithTask):
    def test_output_and_exit_status_come_from_the_environment_of_the_task(self) -> None:
        container, output = self.api.session(self.parent, "echo $MESOS_TASK_ID; ls >&2; exit 3")
        self.assertEqual([output.response.getheader(name) for name in ("Content-Type", "Message-Content-Type")], [RECORDIO, JSON])
        self.assertEqual(output.all(), (f"{self.name}\n".encode(), b"stderr\nstdout\n"))
        self.assertEqual(self.api.wait(container), 3 << 8)
        self.assertEqual(self.api.input(container).send(stdin(b"too late")).end(), 200)

    def test_input_and_output_can_be_protobuf(self) -> None:
        def call(kind: str, fields: str) -> bytes:
            return protoc("encode", "Call", f"type: {kind} {kind.lower()} {{ {fields} }}".encode())

        its = f'container_id {{ value: "binary" parent {{ value: "{self.parent["value"]}" }} }}'
        launch = call("LAUNCH_NESTED_CONTAINER_SESSION", its + ' command { value: "head -c 2" }')
        output = self.api.request(launch, Content_Type=PROTOBUF, Accept=RECORDIO, Message_Accept=PROTOBUF).getresponse()
        records = [record(call("ATTACH_CONTAINER_INPUT", fields)) for fields in (
            "type: CONTAINER_ID " + its, r'type: PROCESS_IO process_io { type: DATA data { type: STDIN data: "\377\0" } }')]
        self.assertEqual(self.api.post(b"".join(records), Content_Type=RECORDIO, Message_Content_Type=PROTOBUF)[0], 200)
        self.assertEqual(output.getheader("Message-Content-Type"), PROTOBUF)
        messages = [protoc("decode", "ProcessIO", output.read(int(size))).split() for size in iter(output.readline, b"")]
        self.assertIn(rb'type: DATA data { type: STDOUT data: "\377\000" }'.split(), messages)

    def test_only_empty_data_end_the_input(self) -> None:
        container, output = self.api.session(self.parent, "cat")
        first = self.api.input(container).send(stdin(b"one"))
        output.until(b"one")
        self.assertEqual(self.api.attach(container).end(), 409)
        self.assertEqual(first.end(), 200)
        second = self.api.input(container)
        for byte in record(call_of("ATTACH_CONTAINER_INPUT", type="PROCESS_IO", process_io=stdin(bytes(range(256))))):
            second.chunk(bytes([byte]))
        second.send(stdin(b""))
        self.assertEqual(output.all()[0], b"one" + bytes(range(256)))
        self.assertEqual(second.status(), 200)  # Before the end of its body.

    def test_a_terminal_has_a_size_and_control_keys(self) -> None:
        container, output = self.api.session(self.parent, "read a; stty size >&2; exec cat", terminal=True)
        keys = self.api.input(container).send(window(0, 0), window(31, 65535), stdin(b"go\rx\r"))
        output.until(b"31 65535\r\nx\r\n")
        keys.send(stdin(b"\x03"))
        self.assertEqual(self.api.wait(container), signal.SIGINT)

    def test_all_output_of_a_terminal_arrives(self) -> None:
        self.assertEqual(self.api.session(self.parent, "head -c 300000 /dev/zero", terminal=True)[1].all()[0], bytes(300000))

    def test_all_processes_end_with_the_connection_or_the_task(self) -> None:
        for end in (lambda its: its.response.close(), lambda _: self.framework.kill(self.name)):
            container, output = self.api.session(self.parent, "setsid sleep 600 & echo $!; wait")
            pid = int(output.until(b"\n"))
            end(output)
            self.assertEqual(self.api.wait(container), signal.SIGKILL)
            self.assertFalse(os.path.exists(f"/proc/{pid}"))
        self.assertEqual(self.api.session(self.parent, "true")[1].response.status, 404)

    def test_a_program_waits_for_a_slow_reader_and_loses_nothing(self) -> None:
        _, output = self.api.session(self.parent, f"head -c {32 * MB} /dev/zero; touch written")
        time.sleep(2)
        self.assertIsNone(self.cluster.output(self.name, "written"))
        self.assertEqual(len(output.all()[0]), 32 * MB)

    def test_a_client_waits_for_a_program_that_does_not_read(self) -> None:
        keys = self.api.input(self.api.session(self.parent, "sleep 600")[0])
        keys.connection.sock.settimeout(1)
        with self.assertRaises(TimeoutError):
            keys.send(*[stdin(bytes(MB // 2))] * 128)

    def test_sixteen_clients_can_read(self) -> None:
        container, first = self.api.session(self.parent, "cat")
        readers = [first, *(self.api.output(container) for _ in range(15))]
        self.assertEqual(self.api.output(container).response.status, 503)
        readers.pop().response.close()
        self.api.input(container).send(stdin(b"all"), stdin(b""))
        self.assertEqual({reader.all()[0] for reader in readers}, {b"all"})

    def test_bad_input_is_refused_and_the_session_goes_on(self) -> None:
        container, output = self.api.session(self.parent, "cat")
        for text in (b"x\n", b"\n", b"0" * 21, b"%d\n" % (MB + 1), record(b"{"), record(call_of("GET_STATE"))):
            self.assertEqual(self.api.attach(container).chunk(text).status(), 400, text)
        for message in ({}, window(65536, 1), {"type": "DATA"}, {"type": "DATA", "data": {"type": "STDOUT", "data": ""}}):
            self.assertEqual(self.api.attach(container).send(message).status(), 400, message)
        self.assertEqual(self.api.attach(container).chunk(b"9\nhalf").end(), 400)
        self.assertEqual(self.api.upload().end(), 400)
        self.assertEqual(self.api.upload().chunk(b"4097\n").status(), 400)
        self.assertEqual(self.api.upload().chunk(record(call_of("GET_STATE"))).status(), 415)
        self.assertEqual(self.api.post(b"", Content_Type=RECORDIO)[0], 400)
        self.assertEqual(self.api.post(b"", Content_Type=RECORDIO, Content_Length=str(1 << 60))[0], 413)
        self.assertEqual(self.api.status("ATTACH_CONTAINER_INPUT", type="CONTAINER_ID", container_id=container), 415)
        longest = call_of("ATTACH_CONTAINER_INPUT", type="PROCESS_IO", process_io=stdin(b"fine")).ljust(MB)
        lost = self.api.attach(container).chunk(record(longest))
        output.until(b"fine")
        lost.connection.close()
        wait_until(lambda: self.api.attach(container).end() == 200)

    def test_a_task_without_a_terminal_has_output_but_no_input(self) -> None:
        task = self.start("plain", "echo old; until [ -e go ]; do sleep 0.02; done; echo new; echo bad >&2")
        self.cluster.first_line("plain")
        output = self.api.output(task)
        self.assertEqual(self.api.attach(task).end(), 409)
        self.api.session(task, "touch go")
        self.assertEqual(output.all(), (b"new\n", b"bad\n"))


class Restart(unittest.TestCase):
    def test_the_terminal_of_a_task_outlives_clients_and_agents(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--container-admins", "*", *RESOURCES))
        framework, api = Tasks(self, master), AgentApi(self, agent.port)
        framework.start("shell", "exec sh", container=TERMINAL)
        task = framework.running("shell")["container_status"]["container_id"]
        output = api.output(task)
        keys = api.input(task).send(window(0, 0), window(30, 90), stdin(b"a=6; stty size\r"))
        output.until(b"30 90")
        self.assertEqual(keys.send(stdin(b"")).end(), 200)  # Ctrl-P Ctrl-Q.
        pid = int(api.session(task, "echo $$; sleep 600")[1].until(b"\n"))
        agent.stop(signal.SIGKILL)
        wait_until(lambda: not os.path.exists(f"/proc/{pid}"))
        agent.start()
        wait_until(lambda: api.attach(task).end() == 200)
        output = api.output(task)
        api.input(task).send(stdin(b"echo $((a * 7)); exit 5\r"))
        self.assertIn(b"42\r\n", output.all()[0])
        self.assertEqual(api.wait(task), 5 << 8)
        self.assertEqual(framework.end("shell")[0], "TASK_FAILED")
        self.assertIn("30 90", agent.output("shell"))

    def test_nested_containers_outlive_the_agent_but_not_their_parent(self) -> None:
        master = started(self, Daemon("master"))
        agent = started(self, Daemon("agent", "--master", f"127.0.0.1:{master.port}", "--container-admins", "*", *RESOURCES))
        framework, api = Tasks(self, master), AgentApi(self, agent.port)
        framework.start("web", "exec sleep 600")
        task = framework.running("web")["container_status"]["container_id"]
        shell, ended = api.launch(task, "exec sh", container=TERMINAL), api.launch(task, "exit 3")
        inner, last = api.launch(shell, "exec sleep 600"), api.launch(task, "exec sleep 600")
        alone = api.launch(None, "exec sleep 600")
        in_alone = api.launch(alone, "exec sleep 600")
        self.assertEqual(api.wait(ended), 3 << 8)

        def pids() -> dict[str, int]:
            listed = api.call("GET_CONTAINERS", show_nested=True, show_standalone=True).get("containers", [])
            return {one["container_id"]["value"]: one["container_status"]["executor_pid"] for one in listed}
        before = pids()
        agent.stop(signal.SIGKILL)
        agent.start()
        wait_until(lambda: pids() == before)
        self.assertEqual(api.wait(ended), 3 << 8)
        api.call("KILL_CONTAINER", container_id=in_alone, signal=signal.SIGUSR1)
        self.assertEqual(api.wait(in_alone), signal.SIGUSR1)
        api.call("KILL_CONTAINER", container_id=alone)
        api.input(shell).send(stdin(b"exit 5\r"))
        self.assertEqual((api.wait(shell), api.wait(inner)), (5 << 8, signal.SIGKILL))
        api.call("REMOVE_CONTAINER", container_id=ended)
        agent.stop()
        agent.start()
        wait_until(lambda: last["value"] in pids())
        self.assertEqual(api.status("WAIT_CONTAINER", container_id=ended), 404)
        agent.stop(signal.SIGKILL)
        os.kill(before[task["value"]], signal.SIGQUIT)
        wait_until(lambda: not os.path.exists(f"/proc/{before[last['value']]}/fd/1"))


if __name__ == "__main__":
    unittest.main()
