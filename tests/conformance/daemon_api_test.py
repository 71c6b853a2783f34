"""Calls of the operator API that masters and agents both have."""

import base64
import pathlib
import pwd
import time
import unittest

from api_common import BOB, DOMAIN, JSON, ApiCase, counts, denied
from case import Agent, Master, Server, until
from marks import Cause, Difference, differs, mesos
from messages import Json, span

GROUP_NUMBER = Difference("`gid` of a listed file", "the name of the group", "its number", Cause.RELEASED)


class Reading(ApiCase):
    leader: Master
    worker: Agent

    @classmethod
    def setUpClass(cls) -> None:
        cls.leader = cls.shared(Master("--domain", "north/n1"))
        cls.worker = cls.shared(Agent(cls.leader, "--domain", "north/n1", "--hostname", "host"))
        cls.worker.registered()

    def answers(self, kind: str, **content: object) -> list[Json]:
        """Returns the answers of the master and of the agent."""
        answers = [server.post(kind, **content).json for server in (self.leader, self.worker)]
        self.assertEqual([answer["type"] for answer in answers], [kind, kind])
        return [answer[kind.lower()] for answer in answers]

    @mesos("MasterAPITest.GetFlags", "AgentAPITest.GetFlags")
    def test_the_flags_are_listed(self) -> None:
        for answer in self.answers("GET_FLAGS"):
            self.assertIn("work_dir", [flag["name"] for flag in answer["flags"]])

    @mesos("MasterAPITest.GetHealth", "AgentAPITest.GetHealth")
    def test_a_daemon_is_healthy(self) -> None:
        self.assertEqual(self.answers("GET_HEALTH"), [{"healthy": True}] * 2)

    @mesos("MasterAPITest.GetVersion", "AgentAPITest.GetVersion")
    def test_the_version_is_that_of_the_page(self) -> None:
        self.assertEqual([answer["version_info"]["version"] for answer in self.answers("GET_VERSION")],
                         [self.leader.page("/version")["version"]] * 2)

    @mesos("MasterAPITest.GetMetrics", "AgentAPITest.GetMetrics")
    def test_each_metric_has_a_value(self) -> None:
        for answer in self.answers("GET_METRICS", timeout=span(60)):
            self.assertEqual({tuple(sorted(metric)) for metric in answer["metrics"]}, {("name", "value")})

    @mesos("MasterAPITest.GetLoggingLevel", "AgentAPITest.GetLoggingLevel")
    def test_the_logging_level_begins_at_zero(self) -> None:
        self.assertEqual(self.answers("GET_LOGGING_LEVEL"), [{"level": 0}] * 2)

    @mesos("MasterAPITest.ListFilesInvalidPath", "AgentAPITest.ListFilesInvalidPath",
           "MasterAPITest.ReadFileInvalidPath", "AgentAPITest.ReadFileInvalidPath")
    def test_an_unknown_path_is_not_found(self) -> None:
        for server in (self.leader, self.worker):
            self.assertEqual(server.post("LIST_FILES", path="nowhere/").status, 404)
            self.assertEqual(server.post("READ_FILE", path="nothing", offset=1, length=2).status, 404)

    @mesos("MasterAPITest.GetTasksNoRunningTask")
    def test_a_new_master_has_no_tasks(self) -> None:
        self.assertEqual(counts(self.answers("GET_TASKS")[0]), {})

    @mesos("MasterAPITest.GetMaster")
    def test_a_master_describes_itself(self) -> None:
        answer = self.leader.call("GET_MASTER")
        self.assert_has(answer["master_info"], domain=DOMAIN, ip=int.from_bytes(bytes([127, 0, 0, 1]), "little"))
        for moment in ("start_time", "elected_time"):
            self.assertTrue(0 < answer[moment] < time.time(), answer)

    @mesos("AgentAPITest.GetAgent")
    def test_an_agent_describes_itself(self) -> None:
        self.assert_has(self.worker.call("GET_AGENT")["agent_info"], hostname="host", domain=DOMAIN)

    @mesos("AgentAPITest.DefaultAccept")
    def test_an_agent_answers_in_json_if_any_type_is_accepted(self) -> None:
        answer = self.worker.request("/api/v1", {"type": "GET_STATE"}, Accept="*/*")
        self.assertEqual((answer.status, answer.headers["Content-Type"]), (200, JSON))


class Logging(ApiCase):
    def assert_level_changes(self, server: Server) -> None:
        self.assertEqual(server.post("SET_LOGGING_LEVEL", level=1, duration=span(600)).status, 200)
        self.assertEqual(server.call("GET_LOGGING_LEVEL"), {"level": 1})
        server.call("SET_LOGGING_LEVEL", level=1, duration=span(0.01))
        until(lambda: server.call("GET_LOGGING_LEVEL") == {"level": 0})

    @mesos("MasterAPITest.SetLoggingLevel")
    def test_who_may_raises_the_level_of_a_master_for_a_time(self) -> None:
        master = self.guarded(set_log_level=denied("bob", "level"))
        self.assertEqual(master.post("SET_LOGGING_LEVEL", BOB, level=1, duration=span(600)).status, 403)
        self.assert_level_changes(master)

    @mesos("AgentAPITest.SetLoggingLevel")
    def test_the_level_of_an_agent_is_raised_for_a_time(self) -> None:
        self.assert_level_changes(self.agent(self.master()))


class Files(ApiCase):
    def sandbox(self) -> tuple[Agent, str, pathlib.Path]:
        """With the path of a sandbox in the API, and on the disk."""
        _, agent, scheduler = self.cluster()
        folder = self.running(scheduler).environment["MESOS_SANDBOX"]
        return agent, f"/frameworks/{scheduler.id['value']}/executors/e/runs/latest", pathlib.Path(folder)

    def assert_reads(self, server: Server, path: str, content: bytes) -> None:
        size = len(content)
        for part, expected in (({"offset": 1, "length": 2}, content[1:3]), ({"offset": size + 1, "length": 2}, b""),
                               ({"offset": 0}, content), ({"offset": 1, "length": size + 2}, content[1:])):
            answer = server.call("READ_FILE", path=path, **part)
            self.assertEqual((base64.b64decode(answer["data"]), int(answer["size"])), (expected, size), part)

    @mesos("AgentAPITest.ReadFile")
    def test_an_agent_reads_parts_of_a_file(self) -> None:
        agent, path, folder = self.sandbox()
        (folder / "note").write_text("text")
        self.assert_reads(agent, f"{path}/note", b"text")

    @mesos("MasterAPITest.ReadFile")
    def test_a_master_reads_parts_of_its_log(self) -> None:
        (self.folder / "meseta-master.log").write_text("text")
        self.assert_reads(self.master("--log-dir", str(self.folder)), "/master/log", b"text")

    @mesos("AgentAPITest.ListFiles")
    @differs(GROUP_NUMBER)
    def test_an_agent_lists_a_folder_in_order(self) -> None:
        agent, path, folder = self.sandbox()
        for name in ("b", "a"):
            (folder / "top" / name).mkdir(parents=True)
        (folder / "top/note").write_text("text")
        facts = (folder / "top/note").stat()
        entries = agent.call("LIST_FILES", path=f"{path}/top/")["file_infos"]
        self.assertEqual([entry["path"] for entry in entries], [f"{path}/top/{name}" for name in ("a", "b", "note")])
        self.assert_has(entries[2], nlink=1, size=4, mode=facts.st_mode, mtime={"nanoseconds": int(facts.st_mtime) * 10**9},
                        uid=pwd.getpwuid(facts.st_uid).pw_name, gid=str(facts.st_gid))


if __name__ == "__main__":
    unittest.main()
