#!/usr/bin/env python3
"""Tests that an agent finds GPUs in CDI files, and that Mesos containers get their own cards and no others."""

import os
import signal
import subprocess
import sys
import tarfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import MESETA, Daemon, meseta, started, wait_until
from framework import scalar
from gpu_cards import GROUP, MAJOR, PYTHON_VOLUMES, GpuTest, probe
from images import BUSYBOX, Image, layer, shell
from two_computers import need

IMAGE = {"type": "MESOS", "mesos": {"image": {"type": "DOCKER", "docker": {"name": "cuda"}}}}


def setUpModule() -> None:
    need(BUSYBOX)


class Rules(GpuTest):
    """`./dev test --cgroup2` also runs these."""

    OTHERS = "part0"

    def test_each_task_has_its_cards_and_no_others(self) -> None:
        self.start_cluster()
        self.assertEqual([self.hold(gpus, probe(self.nodes)) for gpus in (0, 1, 2)], ["", "card0 control", "card1 card2 control"])
        self.assertEqual(self.inside("t2", probe(self.nodes)), "card0 control")
        self.node("part0")  # No file has it.
        self.assertEqual(self.inside("t1", probe(self.nodes)), self.OTHERS)

    def test_permissions_limit_the_access(self) -> None:
        self.describe(deviceNodes=[self.node("control", permissions="r")])
        self.start_cluster()
        self.assertEqual(self.hold(1, probe(self.nodes)), "card0 control")
        self.assertEqual(self.inside("t1", probe(self.nodes, ">")), "card0")

    def test_an_executor_has_the_cards_of_its_present_tasks(self) -> None:
        self.start_cluster()
        self.assertEqual([self.message(self.in_executor(gpus, probe(self.nodes))) for gpus in (0, 1, 1)],
                         ["", "card0 control", "card0 card1 control"])
        self.agent.stop(signal.SIGKILL)
        self.describe(("card2", "card0", "card1"))
        self.agent.start()
        wait_until(lambda: self.inside("t2", probe(self.nodes)) == "card0 card1 control")
        for task, left in (("t2", "card1 control"), ("t3", "")):
            self.tasks.kill(task)
            self.tasks.end(task)
            self.assertEqual(self.inside("t1", probe(self.nodes)), left)


class StrictRules(Rules):
    FLAGS = ("--isolation=gpu/nvidia,cgroups/devices",)
    OTHERS = ""


class Allocation(GpuTest):
    def test_shares_get_their_card(self) -> None:
        self.start_cluster()
        self.assertEqual([self.hold(gpus, probe(self.nodes)) for gpus in (0.5, 1, 0.25, 0.5)],
                         [f"card{card} control" for card in (0, 1, 0, 2)])

    def test_tasks_of_a_group_and_their_checks_have_their_own_cards(self) -> None:
        self.start_cluster()
        self.await_gpus(3)
        offers = list(self.tasks.offers.values())
        least = [scalar("cpus", 0.1), scalar("mem", 32), scalar("disk", 1)]
        expected = {"a": "card0 control", "b": "card1 control", "c": ""}
        tasks = [{"name": name, "task_id": {"value": name}, "agent_id": offers[0]["agent_id"],
                  "resources": [*least, scalar("gpus", int(bool(cards)))], "command": {"value": probe(self.nodes) + "; exec sleep 600"},
                  "health_check": {"type": "COMMAND", "command": {"value": f'found=$({probe(self.nodes)}); test "$found" = "{cards}"'},
                                   "delay_seconds": 0, "grace_period_seconds": 0, "timeout_seconds": 120}}
                 for name, cards in expected.items()]
        executor = {"type": "DEFAULT", "executor_id": {"value": "e"}, "framework_id": self.tasks.info["id"], "resources": least}
        self.tasks.call("ACCEPT", accept={"offer_ids": [offer["id"] for offer in offers], "operations": [
            {"type": "LAUNCH_GROUP", "launch_group": {"executor": executor, "task_group": {"tasks": tasks}}}]})
        for name, cards in expected.items():
            self.assertTrue(self.tasks.is_healthy(name))
            self.assertEqual(self.agent.first_line(name), cards)

    def restart_with(self, *cards: str) -> None:
        self.await_gpus(0)
        old = set(self.tasks.offers)
        self.agent.stop(signal.SIGKILL)
        self.tasks.until(lambda: not old & set(self.tasks.offers))
        self.describe(cards)
        self.agent.start()

    def test_cards_keep_their_numbers_when_the_files_change(self) -> None:
        self.describe(("card0", "card1"))
        (self.nodes / "card2").unlink()
        self.start_cluster()
        self.assertEqual(self.hold(1, probe(self.nodes)), "card0 control")
        self.restart_with("card2", "card0", "card1")
        self.assertEqual(self.hold(1, probe(self.nodes)), "card1 control")
        self.restart_with("card1", "card2")
        self.assertEqual(self.tasks.end("t1")[0], "TASK_KILLED")
        self.assertEqual(self.hold(1, probe(self.nodes)), "card2 control")
        self.assertEqual(self.inside("t2", probe(self.nodes)), "card1 control")

    def test_a_task_with_a_card_newer_than_its_executor_fails_alone(self) -> None:
        self.describe(("card0",))
        self.start_cluster()
        self.tasks.running(self.in_executor(1, "echo first"))
        self.restart_with("card0", "card1")
        self.assertIn("allocated card 1, which was missing", self.tasks.end(self.in_executor(1, "true"))[1])
        self.tasks.kill("t1")
        self.assertEqual(self.tasks.end("t1")[0], "TASK_KILLED")

    def test_files_can_change_while_the_agent_runs(self) -> None:
        self.start_cluster()
        self.describe(("card2", "card0"), env=["DRIVER=new"])
        self.assertEqual(self.hold(1, probe(self.nodes) + " $DRIVER"), "card0 control new")
        self.assertIn("no longer list card 1; restart the agent", self.failure(1))

    def test_a_card_that_has_failed_is_taken_last(self) -> None:
        self.start_cluster()
        (self.nodes / "card0").unlink()
        self.assertIn("no longer list card 0", self.failure(1))
        self.assertEqual([self.hold(1, probe(self.nodes)) for _ in range(2)], ["card1 control", "card2 control"])
        self.assertIn("no longer list card 0", self.failure(1))

    def test_a_card_can_gain_a_node_while_the_agent_runs(self) -> None:
        self.write([self.device("0", "card0")])
        self.start_cluster()
        self.write([self.device("0", "card0", "part0")])
        self.assertIn("part0", self.hold(1, probe(self.nodes)))

    def test_a_user_gets_the_group_of_a_node(self) -> None:
        os.chown(self.nodes / "card0", 0, GROUP)
        (self.nodes / "card0").chmod(0o660)
        self.start_cluster(user="nobody")
        self.assertEqual(self.hold(1, probe(self.nodes)), "card0 control")
        self.assertNotIn(str(GROUP), self.hold(0, "id -G"))

    def test_without_the_isolator_gpus_are_only_counted(self) -> None:
        cluster = started(self, Daemon("local", "--resources=gpus:1"))
        done = meseta("execute", f"--master=127.0.0.1:{cluster.port}", "--name=t", "--gpus=1",
                      "--command", probe(self.nodes))
        self.assertEqual((done.returncode, cluster.output("t")), (0, "card0 card1 card2 control\n"), done.stderr)


class WithImage(GpuTest):
    FLAGS = ("--isolation=gpu/nvidia,filesystem/linux",)

    def start_with_image(self, user: str = "root") -> None:
        Image(shell(), Env=["NVIDIA_VISIBLE_DEVICES=all"]).write_layout(self.folder / "cuda")
        self.start_cluster(f"--images-dir={self.folder}", user=user)

    def hook(self, code: str, **more: object) -> dict:
        start = ("import json, os, sys, time; state = json.load(sys.stdin); "
                 "root = json.load(open(state['bundle'] + '/config.json'))['root']['path']; ")
        return {"hookName": "createContainer", "path": sys.executable, "args": [sys.executable, "-c", start + code], **more}

    def test_all_edits_are_applied(self) -> None:
        link = self.hook("open(root + '/opt/gpu/library'); os.symlink('library', root + os.environ['LINK'])", env=["LINK=/opt/gpu/link"])
        self.describe(env=["NVIDIA_VISIBLE_DEVICES=void"], mounts=[self.library()], hooks=[link], additionalGids=[0, GROUP],
                      deviceNodes=[self.node("control", fileMode=0o20660, uid=5, gid=GROUP + 1)])
        self.start_with_image("nobody")
        look = probe() + " /dev/gpu/card* $NVIDIA_VISIBLE_DEVICES $(cat /opt/gpu/link; id -G; stat -c %a:%u /dev/gpu/control)"
        seen = f"card0 card1 control /dev/gpu/card0 /dev/gpu/card1 void driver 65534 {GROUP} {GROUP + 1} 660:5"
        self.assertEqual(self.hold(2, look, container=IMAGE), seen)
        self.assertEqual(self.inside("t1", look), seen)
        self.assertIn("/opt/gpu/library ro,nosuid,nodev", self.inside("t1", "cat /proc/self/mountinfo"))

    def test_neither_the_image_nor_a_volume_gives_a_card(self) -> None:
        self.start_with_image()
        volume = {"host_path": str(self.nodes / "card0"), "container_path": "/dev/gpu/card0", "mode": "RW"}
        self.assertEqual(self.hold(0, probe() + " /dev/gpu/*", container={**IMAGE, "volumes": [volume]}), "/dev/gpu/card0")

    def test_hooks_reach_no_files_of_the_host(self) -> None:
        self.describe(hooks=[self.hook(f"assert 'MESOS_SANDBOX' not in os.environ; os.makedirs(root + '{self.folder}/made')")])
        self.start_with_image()
        volume = {"host_path": str(self.folder), "container_path": str(self.folder), "mode": "RW"}
        self.hold(1, "echo", container={**IMAGE, "volumes": [volume]})
        self.hold(1, "echo")
        self.assertFalse((self.folder / "made").exists())

    def test_what_fails_or_cannot_be_applied_is_named(self) -> None:
        self.start_with_image()
        for why, edits in {
                "exited with status 1: no driver": {"hooks": [self.hook("sys.exit('no driver')")]},
                "longer than its timeout of 1 s": {"hooks": [self.hook("time.sleep(600)", timeout=1)]},
                "hook /nowhere .*No such file": {"hooks": [self.hook("", path="/nowhere")]},
                r"cards.json:\d+:\d+: a poststop hook cannot": {"hooks": [self.hook("", hookName="poststop")]},
                "gpus: /nowhere: No such file": {"mounts": [{**self.library(), "hostPath": "/nowhere"}]},
                "mount option rshared cannot": {"mounts": [{**self.library(), "options": ["rshared"]}]},
                "mount of type tmpfs cannot": {"mounts": [{**self.library(), "type": "tmpfs"}]},
                "intelRdt cannot": {"intelRdt": {"closID": "a"}},
                "netDevices cannot": {"netDevices": [{"hostInterfaceName": "a", "name": "b"}]}}.items():
            self.describe(**edits)
            self.assertRegex(self.failure(1, container=IMAGE), why)
        self.assertEqual(self.message(self.in_executor(0, "echo runs")), "runs")

    def test_an_executor_gets_a_card_after_its_start(self) -> None:
        links = ((name, (tarfile.SYMTYPE, "usr/" + name)) for name in ("bin", "lib", "lib64"))
        Image(layer(*links)).write_layout(self.folder / "cuda")
        self.describe(mounts=[self.library()])
        self.start_cluster(f"--images-dir={self.folder}")
        look, container = probe() + " $(cat /opt/gpu/library)", {**IMAGE, "volumes": PYTHON_VOLUMES}
        self.assertEqual([self.message(self.in_executor(gpus, look, container=container)) for gpus in (0, 1)],
                         ["driver", "card0 control driver"])


class Discovery(GpuTest):
    def first_line(self, *flags: str) -> str:
        """What an agent says at its start: its resources, or an error."""
        command = [MESETA, "local", "--port=0", "--log-level=error", f"--work-dir={self.folder}/work", *flags]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              env={**os.environ, "MESETA_CDI_SPEC_DIRS": str(self.cdi)}) as process:
            assert process.stdout
            line = process.stdout.readline()
            process.kill()
        return line

    def all_cards(self, *flags: str) -> list[str]:
        self.start_cluster(*flags)
        self.await_gpus(1)
        return [self.hold(1, probe(self.nodes)) for _ in range(int(self.master.page("/slaves")["slaves"][0]["resources"]["gpus"]))]

    def test_parts_of_a_card_are_cards(self) -> None:
        parts = [self.device(name, "card1", f"part{part}") for part in (0, 1) for name in (f"1:{part}", f"MIG-{part}")]
        self.write([self.device("0", "card0"), self.device("1", "card1"), *parts,
                    self.device("every", "card0", "card1", "card2", "control")])
        self.assertEqual(self.all_cards(), ["card0", "card1 part0", "card1 part1"])

    def test_cards_can_share_a_node_as_those_of_amd(self) -> None:
        self.write([self.device("0", "card0", "control"), self.device("1", "card1", "card2", "control"),
                    self.device("all", "card0", "card1", "card2", "control")], "amd.com/gpu")
        self.assertEqual(self.all_cards(), ["card0 control", "card1 card2 control"])

    def test_cards_can_be_left_out(self) -> None:
        self.assertEqual(self.all_cards("--gpu-devices=GPU-card2, 1"), ["card1 control", "card2 control"])

    def test_the_flags_of_mesos_select_cards(self) -> None:
        done = meseta("mesos-agent", "--print-config", "--ip=127.0.0.1", "--isolation=cgroups/devices,gpu/nvidia",
                      "--nvidia_gpu_devices=0,2")
        self.assertRegex(done.stdout, r"gpu_devices\W+0,2")
        self.assertIn("cgroups/devices,gpu/nvidia", done.stdout)

    def test_a_later_folder_overrides_and_other_kinds_are_skipped(self) -> None:
        self.write([{"name": "0", "containerEdits": {"deviceNodes": [{"path": "/nowhere"}]}}])
        self.write([self.device("all", "card0")], "management.nvidia.com/gpu", "management.json")
        (self.cdi / "broken.yaml").write_text("kind: [example.com/net", encoding="utf-8")
        (self.folder / "later.yaml").write_text(f"""---
cdiVersion: 0.5.0
kind: nvidia.com/gpu
devices:
- name: "0"
  containerEdits:
    env: [FROM=yaml]
    deviceNodes:
    - {{path: {self.nodes}/card0, major: {MAJOR}, fileMode: 0o666}}
""", encoding="utf-8")
        done = meseta("execute", f"--cdi-spec-dirs={self.cdi},{self.folder}", "--gpus=1", "--command=echo $FROM")
        self.assertEqual(done.stdout, "yaml\n", done.stderr)

    def test_resources_choose_how_many_are_offered(self) -> None:
        self.assertRegex(self.first_line(), "cpus.*gpus:{0:1000, 1:1000, 2:1000}")
        self.assertRegex(self.first_line("--resources=gpus:1;gpus(a):1"), r"gpus:{0:1000}.*gpus\(a\):{1:1000}")
        self.assertRegex(self.first_line("--resources=gpus:0"), "cpus:(?!.*gpus:)")

    def test_an_old_file_of_an_earlier_folder_invents_no_card(self) -> None:
        self.write([self.device("0:0", "card0", "part0"), self.device("0:1", "card0", "part1"), self.device("7", "card2")])
        (self.cdi / "cards.json").rename(self.folder / "old.json")
        self.describe(("card0", "card1"))
        (self.nodes / "card2").unlink()
        self.assertRegex(self.first_line(f"--cdi-spec-dirs={self.folder},{self.cdi}"), "gpus:{0:1000, 1:1000}")

    def test_an_agent_that_has_had_a_card_goes_on_without_it(self) -> None:
        self.first_line()
        (self.nodes / "card0").unlink()
        self.assertRegex(self.first_line(), "continues with 2 of its GPUs: .*card0 is not a device")

    def test_bad_flags_and_files_stop_the_agent(self) -> None:
        for flag, why in {"--resources=gpus:4": "has only 3", "--gpu-devices=3": "'3': expected one or more of all, 0, 1, 2",
                          "--gpu-devices=amd.com/gpu=0": "defines a card of the kind amd.com/gpu", "--agents=2": "the same GPUs",
                          "--containerizers=process": "'process' cannot isolate"}.items():
            self.assertIn(why, self.first_line(flag))
        for why, node in {r"cards.json:\d+:\d+: unknown field 'mode'": {"mode": 1}, "expected an absolute path": {"path": "a"},
                          "/nowhere is not a device": {"hostPath": "/nowhere"}, "is c 120:255, not c 121:0": {"major": 121},
                          "minor is '-1'": {"minor": -1}, "permissions is 'x'": {"permissions": "x"},
                          "'0' has no device node of its own": self.node("card0")}.items():
            self.describe(deviceNodes=[self.node("control", **node)])
            self.assertRegex(self.first_line(), why)
        self.describe()
        self.describe(file="more.json")
        self.assertIn("device '0' is also in", self.first_line())
        self.describe(file="more.json", kind="amd.com/gpu")
        self.assertIn("choose one kind", self.first_line())
        (self.folder / "work/gpus").write_text("0 c 1", encoding="utf-8")
        self.assertIn("gpus is damaged", self.first_line("--isolation=gpu/nvidia"))


if __name__ == "__main__":
    unittest.main()
