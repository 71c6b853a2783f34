"""What tasks can expect of persistent volumes with each containerizer."""

import os
import tarfile
import urllib.error

from cluster import wait_until
from framework import scalar
from volume_tasks import NOBODY, VolumeCase, bind, disk, of_parent, used_as

STAY = "echo ready; exec sleep 600"
ENFORCED = ("--enforce-container-disk-quota=true", "--container-disk-watch-interval", "50ms")


class Anywhere(VolumeCase):
    def test_the_next_task_finds_the_data_on_each_kind_of_disk(self) -> None:
        self.start()
        for kind in ("", "path", "mount"):
            volume = self.create("v#1:" + kind, on=kind)
            self.assertEqual(self.result(f"echo on {kind}. > data/file", volume), "")
            self.assertEqual((self.folder(volume) / "file").read_text(), f"on {kind}.\n")
            self.assertEqual(self.result("cat other/path/file", used_as(volume, "./other/path/")), f"on {kind}.\n")
        self.assert_no_mount()

    def test_bad_paths_and_a_missing_folder_are_refused(self) -> None:
        self.start()
        one, two = self.create("one"), self.create("two")
        for path in ("../up", ".", "/", "stdout"):
            self.assertRegex(self.result("true", used_as(one, path)), "TASK_FAILED: .*persistent volume 'one' .*container_path")
        self.assertIn("overlaps the container_path of 'one'", self.result("true", one, used_as(two, "data/in")))
        self.assertIn("does not contain '..'", self.result("true", one, volumes=(bind("data/../two", "/srv"),)))
        self.folder(one).rmdir()
        self.assertRegex(self.result("true", one), "TASK_FAILED: .*'one'.*folder")
        self.assertFalse(self.folder(one).exists())

    def test_fetched_files_neither_reach_a_volume_nor_move_it(self) -> None:
        self.start()
        volume = self.create()
        (self.folder(volume) / "file").write_text("kept")
        uri = {"value": str(self.host / "executor.py"), "output_file": "data/file"}
        self.assertIn("command.uris", self.result("true", volume, uris=[uri]))
        with tarfile.open(self.host / "links.tar", "w") as archive:
            link = tarfile.TarInfo("data")
            link.type, link.linkname = tarfile.SYMTYPE, str(self.host / "mount")
            archive.addfile(link)
        for path in ("data", "data/in"):
            self.assertIn("container_path", self.result("true", used_as(volume, path), uris=[{"value": str(self.host / "links.tar")}]))
        self.assertEqual(os.listdir(self.host / "mount"), [])
        self.assertEqual((self.folder(volume) / "file").read_text(), "kept")

    def test_data_outlive_the_sandbox(self) -> None:
        self.start("--disk-watch-interval", "50ms")
        volume = self.create()
        self.framework.end(self.launch(f"echo kept > data/file; ln -s '{self.folder(volume)}' link", volume))
        sandbox = next(self.work.glob("agents/*/slaves/*/frameworks/*/executors/*/runs/latest")).resolve()
        with self.assertRaises(FileNotFoundError):
            wait_until(lambda: os.utime(sandbox, (1, 1)))  # It is old until it is gone.
        self.assertEqual((self.folder(volume) / "file").read_text(), "kept\n")

    def test_the_quota_follows_the_size_and_spares_the_sandbox(self) -> None:
        self.start(*ENFORCED)
        small = self.create("v", 2, "path")
        over = "exceeds quota (2048KB) of persistent volume 'v'"
        self.assertIn(over, self.result("head -c 3000000 /dev/zero > data/file; " + STAY, small))
        self.offered(small)
        self.accept("grow_volume", volume=small, addition=disk(2, self.sources["path"]))
        large = {**small, **scalar("disk", 4)}
        name = self.launch(STAY, large, disk(1))
        self.framework.running(name)
        usage = self.agent.page("/containers")[0]["statistics"]
        self.assertLess(usage.get("disk_used_bytes", 0), 1 << 20)
        self.assertGreater(usage["disk_statistics"][-1].pop("used_bytes"), 2 << 20)
        self.assertEqual(usage["disk_statistics"][-1], {"source": self.sources["path"], "persistence": {"id": "v"}, "limit_bytes": 4 << 20})
        self.end(name)
        self.assertIn("TASK_KILLED", self.outcome(name))
        self.offered(large)
        self.accept("shrink_volume", volume=large, subtract={"value": 2})
        self.assertIn(over, self.result(STAY, small))

    def test_the_files_api_shows_it_while_the_task_runs(self) -> None:
        self.start()
        name = self.launch("echo seen > data/file; ln -s /etc/passwd data/link; " + STAY, self.create())
        self.agent.first_line(name)
        path = f"/frameworks/{self.framework.info['id']['value']}/executors/{name}/runs/latest/data"
        self.assertEqual([entry["path"] for entry in self.agent.page(f"/files/browse?path={path}")], [path + "/file", path + "/link"])
        self.assertEqual(self.agent.page(f"/files/read?path={path}/file")["data"], "seen\n")
        self.assertRaises(urllib.error.HTTPError, self.agent.page, f"/files/read?path={path}/link")
        self.end(name)
        self.assertRaises(urllib.error.HTTPError, self.agent.page, f"/files/read?path={path}/file")

    def test_a_group_has_those_of_its_executor_and_of_its_tasks(self) -> None:
        self.start()
        pod, own = used_as(self.create("pod"), "common"), self.create("own")
        names = self.group([pod], self.task("echo both > a/file", volumes=(of_parent("common", "a"),)),
                           self.task("until [ -s b/file ]; do sleep 0.05; done; cp b/file data", own,
                                     volumes=(of_parent("common", "b"), of_parent("data", "data"))))
        self.assertEqual([self.outcome(name) for name in names], ["", ""])
        self.assertEqual([(self.folder(volume) / "file").read_text() for volume in (pod, own)], ["both\n"] * 2)
        names = self.group([], self.task("true", own), self.task("true", volumes=(of_parent("data", "b"),)))
        self.assertRegex(self.outcome(names[1]), "TASK_ERROR: .*another task's persistent volume")


class Executors(VolumeCase):
    def test_an_executor_has_a_volume_as_long_as_its_task(self) -> None:
        self.start(*ENFORCED)
        own, first, late = (self.create(name, 1) for name in ("own", "first", "late"))
        executor = self.executor(used_as(own, "own"))
        self.assertEqual(self.result("echo 0 > own/f; echo 1 > data/f", first, executor=executor), "")
        self.assertEqual(self.result("ls -d */; echo 2 > late/f", used_as(late, "late"), executor=executor), "late/\nown/\n")
        self.assertEqual([(self.folder(volume) / "f").read_text() for volume in (own, first, late)], ["0\n", "1\n", "2\n"])
        name = self.launch("cat data/f # stay", late, executor=executor)
        self.assertEqual(self.framework.running(name)["message"], "2\n")
        self.assertRegex(self.result("touch reached", first, executor=executor), "TASK_FAILED: .*has volume 'late' at this path")
        self.assertIn("a name without '/'", self.result("touch reached", used_as(first, "/srv"), executor=executor))
        self.result(f"ln -s {self.host}/mount link", executor=executor)
        self.assertIn("already has files at this path", self.result("touch reached", used_as(first, "link"), executor=executor))
        self.end(name)
        self.assertEqual(self.result("ls; grep 'one/[fl]' /proc/self/mountinfo", executor=executor), "link\nown\nstderr\nstdout\n")
        self.assertIn("of persistent volume 'late'", self.result("head -c 2000000 /dev/zero > data/f # stay", late, executor=executor))

    def test_an_executor_that_began_without_volumes_gets_one(self) -> None:
        self.start()
        volume = self.create()
        for line, volumes, output in (("true", (), ""), ("echo late > data/f", (volume,), ""), ("ls", (), "stderr\nstdout\n")):
            self.assertEqual(self.result(line, *volumes, executor=self.executor()), output)
        self.assertEqual((self.folder(volume) / "f").read_text(), "late\n")


class Mounted(Anywhere, Executors):
    USER = "nobody"

    def test_a_second_volume_gives_it_an_absolute_path(self) -> None:
        self.start()
        volume = self.create()
        self.assertEqual(self.result("echo a > /srv/a; echo b > /opt/b; cat data/a data/in/b", volume,
                                     volumes=(bind("data", "/srv"), bind("data/in", "/opt"))), "a\nb\n")
        self.assertEqual(self.result("cat /srv/a", used_as(volume, "/srv")), "a\n")
        self.assertEqual(self.result("cat /srv/data/a", used_as(volume, "up/data"), volumes=(bind("up", "/srv"),)), "a\n")
        self.assertEqual(self.outcome(*self.group([volume], self.task("cat /srv/a", volumes=(of_parent("data", "/srv"),)))), "a\n")

    def test_a_later_group_gets_no_plain_folder_for_the_volume_of_a_task(self) -> None:
        self.start()
        pod, own, late = used_as(self.create("pod"), "common"), used_as(self.create("own"), "up/data"), self.create("late")
        first, = self.group([pod], self.task(STAY, own, volumes=(of_parent("common", "a"), of_parent("plain", "b"))), name="pod")
        self.framework.running(first)

        def later(source: str, *resources: dict) -> str:
            task = self.task("true", *resources, volumes=(of_parent(source, "c"),))
            return self.outcome(*self.group([pod], task, name="pod", runs=True))

        self.assertEqual(later("ended", used_as(late, "ended")), "")
        for restarted in (False, True):
            if restarted:
                self.agent.stop()
                self.restart()
                self.forget_old_offers()
            self.assertRegex(later("ended"), "TASK_FAILED: .*volume 'late' .*the task that it belonged to has ended")
            for source in ("up/data", "./up/data/in", "up"):
                self.assertRegex(later(source), f"TASK_FAILED: .*volume 'own' .*belongs to task '{first}'")
            self.assertRegex(later("a", used_as(late, "plain")), f"TASK_FAILED: .*volume 'late' .*task '{first}' refers to it")
            self.assertEqual([later("a"), later("common"), later("up/data", used_as(late, "up/data"))], [""] * 3)

    def test_read_only_holds_for_root_at_each_place(self) -> None:
        self.start()
        volume = self.create()
        reading = used_as(volume, mode="RO")
        self.result("echo a > data/a; chmod 700 data", volume)
        self.assertEqual(self.result("cat data/a", reading, user="daemon"), "a\n")
        self.assertEqual(self.result("touch data/b /srv/b", reading, volumes=(bind("data", "/srv"),), user="root").count("Read-only"), 2)
        self.assertIn("Read-only", self.result("touch /srv/b", volume, volumes=(bind("data", "/srv", "RO"),)))
        self.assertIn("Read-only", self.result("touch data/b", reading, executor=self.executor()))
        self.assertEqual((os.listdir(self.folder(volume)), self.folder(volume).stat().st_uid), (["a"], NOBODY))

    def test_several_users_write_to_a_shared_one_at_once(self) -> None:
        self.start()
        volume = self.create(shared={})
        first = self.launch("echo ready; until [ -s data/in/f ]; do sleep 0.05; done; echo b >> data/in/f", volume)
        self.agent.first_line(first)
        self.assertEqual(self.result("mkdir data/in; echo a > data/in/f", volume, user="daemon"), "")
        self.assertEqual(self.outcome(first), "ready\n")
        self.assertEqual((self.folder(volume) / "in/f").read_text(), "a\nb\n")

    def test_files_change_their_owner_only_with_the_user(self) -> None:
        self.start()
        volume = self.create()
        self.result("mkdir -m 700 data/in; echo a > data/in/f", volume)
        self.assertEqual(self.result("echo b >> data/in/f", volume, user="daemon"), "")
        changed = (self.folder(volume) / "in/f").stat().st_ctime_ns
        for user in ("root", "daemon"):
            self.assertEqual(self.result("stat -c %u data data/in/f", volume, user=user), "1\n1\n")
        self.assertEqual((self.folder(volume) / "in/f").stat().st_ctime_ns, changed)

    def test_links_in_it_lead_root_nowhere(self) -> None:
        self.start()
        volume = self.create()
        outside = self.host / "mount"
        os.link(self.host / "executor.py", self.folder(volume) / "name")
        self.result(f"ln -s {outside} data/link", volume, user="root")
        for path in ("data/link", "data/link/new"):
            self.assertIn("symbolic links are not allowed", self.result("true", volume, volumes=(bind(path, "/srv"),)))
        self.assertEqual((os.listdir(outside), outside.stat().st_uid, (self.host / "executor.py").stat().st_uid), ([], 0, 0))


class WithImage(Mounted):
    """The image `user` has the user 1234."""
    image = "busybox"

    def executor_container(self) -> dict:
        self.image = "host"
        return self.container(bind("/usr", "/usr", "RO"), bind(self.host, self.host, "RO"))

    def test_the_user_of_the_image_owns_it(self) -> None:
        self.start()
        self.image = "user"
        self.assertEqual(self.result("chmod 700 /var/lib/db/data; stat -c %u data", self.create(), user="root",
                                     volumes=(bind("data", "/var/lib/db/data"),)), "1234\n")
