#!/usr/bin/env python3
"""Tests meseta-pull: which image a name means, and what becomes of its layers."""

import base64
import bz2
import fcntl
import gzip
import json
import lzma
import os
import stat
import subprocess
import sys
import tarfile
import unittest

sys.path.insert(0, os.path.dirname(__file__))

from cluster import started, wait_until
from disk import Disk, alone
from fetching import Server
from images import ARCHITECTURE, PULL, Image, ImageTest, digest, layer


class Layers(ImageTest):
    def test_files_are_as_in_the_archive(self):
        about = {"uid": 7, "gid": 8, "mode": 0o4710, "mtime": 1_000_000}
        folder = self.unpacked(("a", None, {"mode": 0o700, "mtime": 5}), ("a/b", b"text", about),
                               ("./c/d/é", b""), ("soft", (tarfile.SYMTYPE, "/etc/none")),
                               ("a/hard", (tarfile.LNKTYPE, "./a/b")),
                               ("pipe", (tarfile.FIFOTYPE, "")),
                               ("disk", (tarfile.BLKTYPE, ""), {"devmajor": 8}))
        found = os.stat(folder + "/a/hard")
        self.assertEqual((found.st_uid, found.st_gid, stat.S_IMODE(found.st_mode), found.st_mtime,
                          found.st_size, found.st_nlink), (7, 8, 0o4710, 1_000_000, 4, 2))
        self.assertEqual(os.stat(folder + "/a").st_mtime, 5)
        self.assertEqual(os.readlink(folder + "/soft"), "/etc/none")
        self.assertTrue(stat.S_ISFIFO(os.stat(folder + "/pipe").st_mode))
        self.assertEqual(sorted(os.listdir(folder)), ["a", "c", "pipe", "soft"])
        self.assertEqual(os.listdir(folder + "/c/d"), ["é"])

    def test_devices_and_links_to_them_are_left_out(self):
        device = (tarfile.CHRTYPE, "")
        folder = self.unpacked(("dev/a", device), ("dev/b", (tarfile.LNKTYPE, "dev/a")),
                               ("c", (tarfile.LNKTYPE, "./dev/b")), ("d", b"text"))
        self.assertEqual((sorted(os.listdir(folder)), os.listdir(folder + "/dev")), (["d", "dev"], []))
        Image(layer(("dev/a", device), ("b", (tarfile.LNKTYPE, "a")))).save(self.images + "/bad.tar")
        self.refused("b: No such file", "bad")

    def test_only_compressions_of_images_are_unpacked(self):
        files = layer(("a", b""))
        for pack, known in (bz2.compress, False), (lzma.compress, False), (gzip.compress, True):
            image = Image(files)
            image.layers = [pack(files)]
            image.save(self.images + "/one.tar")
            if known:
                self.pulled("one")
            else:
                self.refused("Unrecognized archive format", "one")

    def test_nothing_is_written_outside_of_the_layer(self):
        outside = os.path.join(self.images, "outside")
        os.mkdir(outside)
        for files in ([("../escaped", b"x")], [("a/../../escaped", b"x")],
                      [("hard", (tarfile.LNKTYPE, "../../../../../../../../etc/passwd"))],
                      [("hard", (tarfile.LNKTYPE, "/proc/version"))],
                      [(".wh...", b"")], [(".wh.", b"")], [(".wh..", b"")]):
            Image(layer(*files)).save(self.images + "/bad.tar")
            self.refused("layer 1: ", "bad")
        # As in a container, links lead from the root of the layer.
        folder = self.unpacked(("up", (tarfile.SYMTYPE, "../../../..")), ("up/x", b"x"),
                               (outside.strip("/"), None), ("out", (tarfile.SYMTYPE, outside)),
                               ("out/y", b"y"), ("/absolute", b"z"))
        self.assertEqual(os.listdir(outside), [])
        self.assertEqual(os.listdir(folder + outside), ["y"])
        self.assertTrue({"x", "absolute"} <= set(os.listdir(folder)))
        self.assertEqual(len(os.listdir(self.store + "/layers")), 2)  # The layer and the lock.

    def test_a_later_file_replaces_an_earlier_one(self):
        folder = self.unpacked(("a", b"old"), ("a", b"new"), ("b/c/d", b""), ("b", b"file"),
                               ("e", (tarfile.SYMTYPE, "none")), ("e", None), ("e/f", b""),
                               ("g/h", b"stays"), ("g", None))
        for name, text in (("a", "new"), ("b", "file"), ("e/f", ""), ("g/h", "stays")):
            with open(f"{folder}/{name}", encoding="utf-8") as file:
                self.assertEqual(file.read(), text)

    def test_what_a_layer_removes_is_hidden_from_those_below(self):
        folder = self.unpacked(("a/.wh.gone", b""), ("b/.wh..wh..opq", b""), ("b/new", b""),
                               (".wh.again", b""), ("again/x", b""), ("first/x", b""),
                               (".wh.first", b""), (".wh.file", b""), ("file", b"text"),
                               (".wh..wh.plnk", None))
        gone = os.lstat(folder + "/a/gone")
        self.assertEqual((stat.S_ISCHR(gone.st_mode), gone.st_rdev), (True, 0))
        for name in "b", "again", "first":
            self.assertEqual(os.getxattr(f"{folder}/{name}", "trusted.overlay.opaque"), b"y")
        self.assertEqual(os.path.getsize(folder + "/file"), 4)
        self.assertEqual(sorted(os.listdir(folder)), ["a", "again", "b", "file", "first"])

    def test_attributes_of_the_file_system_are_not_taken_from_the_archive(self):
        rights = b"\1\0\0\2\0\4\0\0\0\0\0\0\0\0\0\0\0\0\0\0"
        folder = self.unpacked(("a", b"", {"pax_headers": {
            "SCHILY.xattr.security.capability": rights.decode("latin-1"),
            "SCHILY.xattr.trusted.overlay.redirect": "/etc"}}))
        self.assertEqual(os.listxattr(folder + "/a"), ["security.capability"])

    def test_one_that_breaks_off_is_unpacked_anew(self):
        Image(layer(("a", b""))).save(self.images + "/one.tar")
        os.makedirs(self.store + "/layers")
        half = f"{self.store}/layers/{digest(layer(('a', b''))).split(':')[1]}.new"
        os.makedirs(half + "/half")
        self.assertEqual(os.listdir(self.pulled("one")["layer"][0]), ["a"])
        self.assertFalse(os.path.exists(half))

    def test_one_with_another_digest_is_not_kept(self):
        image = Image(layer(("a", b"")))
        image.layers = [layer(("b", b""))]
        image.save(self.images + "/one.tar")
        self.refused("has the digest " + digest(image.layers[0]), "one")
        self.assertEqual(os.listdir(self.store + "/layers"), ["lock"])


class Stores(ImageTest):
    def mode(self, path):
        return stat.S_IMODE(os.stat(path).st_mode)

    def test_no_other_user_can_change_it(self):
        Image(layer(("a", b""))).save(self.images + "/one.tar")
        above = self.store
        self.store += "/missing/store"
        self.pulled("one")
        for path in above, above + "/missing", self.store, self.store + "/layers":
            self.assertEqual(self.mode(path), 0o700, path)
        for before, after in (0o777, 0o755), (0o770, 0o750), (0o1777, 0o1777), (0o755, 0o755):
            os.chmod(self.store, before)
            self.pulled("one")
            self.assertEqual(self.mode(self.store), after)
        os.chown(self.store + "/layers", 1, 1)
        self.refused("layers: belongs to another user", "one")


class FullDisks(ImageTest):
    def test_a_pull_leaves_room_on_the_disk(self):
        alone()
        disk = Disk(8)
        self.addCleanup(disk.close)
        self.store = disk.folder + "/store"
        fits, fills = (layer(("a", os.urandom((8 << 20) - left))) for left in (1 << 20, 20_000))
        Image(fills).save(self.images + "/fills.tar")
        self.refused("disk nearly full", "fills")
        server = Server()
        self.addCleanup(server.close)
        server.pages = Image(fills).pages("fills")
        self.refused("disk nearly full", f"127.0.0.1:{server.server_port}/fills")
        Image(fits).save(self.images + "/fits.tar")
        self.pulled("fits", "--container", "1")
        disk.fill()
        Image(layer(("b", b""))).save(self.images + "/small.tar")
        self.refused("disk nearly full: 0 bytes free", "small")

    def test_what_killed_pulls_have_left_is_removed(self):
        Image(layer(("a", b""))).save(self.images + "/one.tar")
        free, locked = (f"{self.store}/layers/{digit * 64}.new" for digit in "12")
        os.makedirs(free + "/half")
        os.makedirs(locked + "/half")
        with open(self.store + "/layers/lock", "wb") as lock:
            fcntl.lockf(lock, fcntl.LOCK_EX, 1, int("2" * 15, 16))
            self.pulled("one", "--headroom", "1000")
        self.assertEqual((os.path.exists(free), os.path.exists(locked)), (False, True))

    def test_layers_that_no_container_uses_are_removed(self):
        def digests(*names):
            return sorted(digest(layer((name, b"")))[7:] for name in names)

        def kept():
            return sorted(set(os.listdir(self.store + "/layers")) - {"lock"})

        for name in "a", "b", "c", "d":
            Image(layer(("same", b"")), layer((name, b""))).save(f"{self.images}/{name}.tar")
        self.pulled("a", "--container", "1", "--headroom", "1000")
        self.pulled("b", "--container", "2", "--headroom", "1000")
        self.assertEqual(kept(), digests("same", "a", "b"))
        os.remove(self.store + "/uses/1")
        self.pulled("c", "--container", "3", "--headroom", "0")
        self.assertEqual(kept(), digests("same", "a", "b", "c"))
        self.pulled("d", "--container", "4", "--headroom", "1000")
        self.assertEqual(kept(), digests("same", "b", "c", "d"))


class Names(ImageTest):
    def found(self, name):
        return os.listdir(self.pulled(name)["layer"][0])

    def image(self, name):
        return Image(layer((name, b"")))

    def test_an_image_is_looked_for_by_its_name_and_tag(self):
        self.image("saved").save(self.images + "/saved.tar", "saved:3")
        self.image("layout").write_layout(self.images + "/layout", "1.2")
        self.image("exact").write_layout(self.images + "/exact:7", "other")
        os.mkdir(self.images + "/team")
        self.image("app").save(self.images + "/team/app:1.tar")
        for name, file in (("saved", "saved"), ("saved:3", "saved"), ("layout:1.2", "layout"),
                           ("layout", "layout"), ("exact:7", "exact"), ("team/app:1", "app")):
            self.assertEqual(self.found(name), [file], name)
        self.nowhere = f"127.0.0.1:{started(self, Server()).server_port}"  # It has no images.
        for name in "saved:4", "layout:2", "exact", "team/app":
            self.refused(f"{self.nowhere}: ", name)

    def test_an_index_has_an_image_for_each_kind_of_computer(self):
        image = self.image("a")
        folder = self.images + "/many"
        image.write_layout(folder)
        for fits in True, False:
            index = json.dumps({"manifests": [
                {"digest": digest(b"x"), "platform": {"os": "linux", "architecture": "vax"}},
                {"digest": digest(image.manifest),
                 "platform": {"os": "linux" if fits else "plan9", "architecture": ARCHITECTURE}},
            ]}).encode()
            with open(f"{folder}/blobs/sha256/{digest(index)[7:]}", "wb") as file:
                file.write(index)
            with open(folder + "/index.json", "w", encoding="utf-8") as file:
                json.dump({"manifests": [{"digest": digest(index)}]}, file)
            if fits:
                self.assertEqual(self.found("many"), ["a"])
            else:
                self.refused("not available for linux on " + ARCHITECTURE, "many")

    def test_broken_images_are_refused(self):
        image = self.image("a")
        for why, name, text in (("column 1", "index.json", b"x"), ("manifests", "index.json", b"{}"),
                                ("no SHA-256", "index.json", b'{"manifests": [{"digest": "../x"}]}'),
                                ("digest mismatch", "blobs/" + digest(image.config).replace(":", "/"), b"x"),
                                ("larger than", "index.json", b" " * (1 << 20) + b"{}")):
            image.write_layout(self.images + "/broken")
            with open(f"{self.images}/broken/{name}", "wb") as file:
                file.write(text)
            self.refused(why, "broken")
        for count, why in (0, "1 to 125 layers"), (126, "1 to 125 layers"):
            Image(*[layer(("a", b""))] * count).save(self.images + "/broken2.tar")
            self.refused(why, "broken2")

    def test_layers_that_are_the_same_count_once(self):
        same, other = layer(("a", b"1")), layer(("a", b"2"), (".wh.b", b""))
        Image(same, other, same).save(self.images + "/twice.tar")
        found = [os.path.basename(folder) for folder in self.pulled("twice")["layer"]]
        self.assertEqual(found, [digest(same)[7:], digest(other)[7:]])

    def test_the_configuration_is_told(self):
        files = layer(("etc/passwd", b"root:x:0:0\nweb:x:5:6::/:\n"), ("etc/group", b"log:x:9:a,web\n"))
        for user, ids in (("web", "5:6:6,9"), ("5", "5:6:6,9"), ("web:log", "5:9:9"), ("77", "77:0:0"),
                          ("77:88", "77:88:88")):
            Image(files, User=user, Env=["A=b c", "D="], Entrypoint=["/e", ""], Cmd=["x\ny"],
                  WorkingDir="srv").save(self.images + "/one.tar")
            told = self.pulled("one")
            self.assertEqual(told["image_owner"], [ids])
        self.assertEqual([told["image_" + key] for key in ("variable", "entrypoint", "command", "folder")],
                         [["A=b c", "D="], ["/e", ""], ["x\ny"], ["/srv"]])
        for user in "nobody", "web:none", "4294967295", "-1":
            Image(files, User=user).save(self.images + "/one.tar")
            self.refused("not found in the image", "one")


class Registries(ImageTest):
    def setUp(self):
        super().setUp()
        self.server = Server()
        self.addCleanup(self.server.close)
        self.address = f"127.0.0.1:{self.server.server_port}"
        self.image = Image(layer(("a", b"")), layer(("b", b"")))
        self.server.pages = self.image.pages("team/app", "1")

    def asked(self):
        asked, self.server.asked = self.server.asked, []
        return [path for path in asked if "/blobs/" in path or "/manifests/" in path]

    def test_an_image_is_fetched_once_unless_it_must_be_new(self):
        name = self.address + "/team/app:1"
        self.assertEqual(len(self.pulled(name)["layer"]), 2)
        self.assertEqual(len(self.asked()), 4)
        self.pulled(name)
        self.assertEqual(self.asked(), [])
        self.pulled(name, "--force")
        self.assertEqual(len(self.asked()), 2)  # The manifest and the configuration.
        self.pulled("team/app:1", "--registry", self.address)
        self.assertEqual(self.asked(), [])
        self.pulled(f"{self.address}/team/app@{digest(self.image.manifest)}")

    def test_several_containers_fetch_a_layer_once(self):
        self.server.delay = 0.2
        command = [PULL, "--store", self.store, self.address + "/team/app:1"]
        several = [subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
                   for _ in range(4)]
        told = {one.communicate(timeout=60)[0] for one in several}
        self.assertEqual(len(told), 1)
        for layer_of_it in self.image.packed:
            self.assertEqual(self.server.asked.count("/v2/team/app/blobs/" + digest(layer_of_it)), 1)

    def test_a_slow_one_stops_no_other_image_with_the_same_layers(self):
        last = "/v2/team/app/blobs/" + digest(self.image.packed[1])
        self.server.pages[last] = (200, {}, None)
        name = self.address + "/team/app:1"
        self.image.save(self.images + "/same.tar")
        with subprocess.Popen([PULL, "--store", self.store, name]) as slow:
            wait_until(lambda: last in self.server.asked)
            self.assertEqual(len(self.pulled("same")["layer"]), 2)
            self.assertIsNone(slow.poll())
            slow.kill()

    def test_a_layer_must_arrive_in_time(self):
        self.server.pages["/v2/team/app/blobs/" + digest(self.image.packed[1])] = (200, {}, None)
        name = self.address + "/team/app:1"
        self.refused("layer 2: Operation timed out", name, "--layer-timeout", "1")
        self.image.save(self.images + "/same.tar")
        self.pulled("same", "--layer-timeout", "604800")
        for seconds in "0", "604801", "x":
            self.assertEqual(self.pull("same", "--layer-timeout", seconds).returncode, 2)

    def test_one_that_is_killed_leaves_nothing_that_is_used(self):
        last = "/v2/team/app/blobs/" + digest(self.image.packed[0])
        page, self.server.pages[last] = self.server.pages[last], (None, {}, None)
        name = self.address + "/team/app:1"
        with subprocess.Popen([PULL, "--store", self.store, name]) as half:
            wait_until(lambda: last in self.server.asked)
            half.kill()
        self.server.pages[last] = page
        self.asked()
        self.assertEqual(len(self.pulled(name)["layer"]), 2)
        self.assertEqual(len(self.asked()), 3)  # All but the layer that was there.

    def test_what_is_not_as_announced_is_refused(self):
        name = self.address + "/team/app:1"
        pages = dict(self.server.pages)
        for key in digest(self.image.packed[0]), digest(self.image.config):
            self.server.pages = {**pages, "/v2/team/app/blobs/" + key: (200, {}, b"x")}
            self.refused("digest mismatch", name)
        for status, why in (404, "no such image"), (403, "access denied"), (429, "too many"), (500, "500"):
            self.server.pages = {"/v2/team/app/manifests/1": (status, {}, b"")}
            self.refused(why, name)
        self.server.pages = {"/v2/team/app/manifests/1": (200, {}, b'{"schemaVersion": 1}')}
        self.refused("older than version 2", name)
        self.server.pages = {"/v2/team/app/manifests/1": (200, {}, b" " * (1 << 20) + b"{}")}
        self.refused("too long", name)

    def test_tokens_come_from_where_the_registry_says(self):
        challenge = f'Bearer realm="http://{self.address}/token",service="a b",scope="repository:team/app:pull"'
        headers = {"WWW-Authenticate": challenge}
        self.server.pages["/v2/team/app/manifests/1"] = (401, headers, b"")
        token = "/token?service=a%20b&scope=repository%3Ateam%2Fapp%3Apull"
        name = self.address + "/team/app:1"
        for body, why in (b"{}", "contains no valid token"), (b'{"token": "a\\nb: c"}', "contains no valid token"):
            self.server.pages[token] = (200, {}, body)
            self.refused("token: the answer " + why, name)
        self.server.pages[token] = (200, {}, b'{"access_token": "t"}')
        self.refused("access denied", name)
        self.assertEqual(self.server.asked.count(token), 3)
        headers["WWW-Authenticate"] = 'Bearer realm="file:///etc/passwd"'
        self.refused("the token server 'file:///etc/passwd' does not use HTTPS", name)

    def test_a_login_is_for_its_registry_only(self):
        secret = base64.b64encode(b"me:secret").decode()
        for why, config in (("invalid JSON", "x"), ("invalid login", {"auths": {self.address: {"auth": "a b"}}})):
            self.refused(why, self.address + "/team/app:1",
                         DOCKER_AUTH_CONFIG=config if config == "x" else json.dumps(config))
        self.pulled(self.address + "/team/app:1",
                    DOCKER_AUTH_CONFIG=json.dumps({"auths": {"registry.example": {"auth": secret}}}))


if __name__ == "__main__":
    unittest.main()
