#!/usr/bin/env python3
"""Tests with real containers that `meseta up` of a Compose file hides no data. tests/model/convert has the rule as a property."""

import subprocess
import unittest

from compose_case import ComposeCase
from images import shell


class ComposeData(ComposeCase):
    def setUp(self) -> None:
        super().setUp()
        self.prepare_images()
        self.start_masters()

    def test_ordinary_edits_keep_the_data_and_restart_only_what_they_change(self) -> None:
        self.add_machine("a")
        db, app = {"volumes": ["rows:/db"]}, {"volumes": ["./uploads:/uploads"]}
        self.deploy(self.compose("shop", {"db": db, "app": app}, volumes={"rows": {"x-meseta": {"size": "20MB"}}}))
        self.inside("db", "echo row > /db/f")
        self.inside("app", "echo invoice > /uploads/f")
        before = self.instances("app")

        (self.folder / "shop/uploads").mkdir()
        for number in range(300):
            (self.folder / f"shop/uploads/{number}").touch()
        backup = {"volumes": ["rows:/a:ro", "./uploads:/b:ro"]}
        said = self.deploy(self.compose("shop", {"backup": backup, "postgres": db, "app": app}))
        self.assertIn("db: stops, as postgres replaces it", said)
        self.assertEqual(self.inside("postgres", "cat /db/f"), "row")
        self.assertEqual(self.inside("backup", "cat /a/f /b/f"), "row\ninvoice")
        self.assertEqual(self.instances("app"), before)
        self.assertRegex(self.meseta("data", "list", "-n", "shop"), r"postgres +0 +used +20MB")
        self.assertIn("which contains rows", self.meseta("data", "delete", "postgres", "-n", "shop", "--yes", status=2))

    def test_an_image_that_is_an_unpacked_folder_has_no_check_to_wait_for(self) -> None:
        (self.folder / "images/plain").mkdir()
        subprocess.run(["tar", "-x", "-C", self.folder / "images/plain"], input=shell(), check=True)
        self.add_machine("a")
        self.deploy(self.compose("shop", {"db": {"image": "plain", "volumes": ["rows:/db"]}}), "--wait", "60s")
        self.assertEqual(self.inside("db", "echo row > /db/f; cat /db/f"), "row")

    def test_data_are_found_under_other_spellings_or_up_says_where_they_are(self) -> None:
        self.add_machine("a")
        first = {"db": {"volumes": ["rows:/db", "./files:/files"]}}
        self.deploy(self.compose("shop", first, volumes={"rows": {"name": "shop_rows"}}))
        self.inside("db", "echo row > /db/f; echo file > /files/f")
        copy = self.compose("copy", first, volumes={"rows": {"name": "shop_rows"}})
        self.assertIn("if they belong to this project, add -n shop", self.deploy(copy, "--dry-run", status=None))
        second = {"db": {"volumes": ["data:/db", f"{self.folder}/shop/files:/files"]}}
        self.deploy(self.compose("shop", second, volumes={"data": {"name": "shop_rows"}}))
        self.assertEqual(self.inside("db", "cat /db/f /files/f"), "row\nfile")

    def test_a_file_of_another_project_neither_replaces_nor_stops_the_services(self) -> None:
        self.add_machine("a")
        self.deploy(self.compose("shop", {"db": {"volumes": ["rows:/db"]}}))
        before = self.instances("db")
        other = self.compose("wiki", {"db": {"volumes": ["rows:/db"], "environment": ["WIKI=1"]}})
        converted = str(self.folder / "wiki.yaml")
        self.meseta("convert", other, "--out", converted)
        text = (self.folder / "wiki.yaml").read_text().replace("namespace: wiki", "namespace: shop")
        (self.folder / "wiki.yaml").write_text(text)
        for command in ("up", "down"):
            self.assertIn("belongs to the project 'shop', but this file defines the project 'wiki'",
                          self.meseta(command, converted, status=2))
        self.assertEqual(self.instances("db"), before)
        self.assertIn("db: updates", self.deploy(converted, "--take-over"))

    def test_services_start_beside_their_host_path_and_a_missing_one_is_reported(self) -> None:
        self.add_machine("a", has_srv=False)
        self.add_machine("b")
        (self.srv / "wiki").mkdir()
        (self.srv / "wiki/page").write_text("welcome")
        services = {"app": {"volumes": [f"{self.srv}/wiki:/wiki"]}, "one": {"volumes": [f"{self.srv}/new:/new"]},
                    "two": {"volumes": [f"{self.srv}/new:/new:ro"]}}
        self.assertIn("Not checked: which agents have", self.deploy(self.compose("shop", services), "--dry-run", status=None))
        said = self.deploy(self.compose("shop", services))
        self.assertEqual(self.inside("app", "cat /wiki/page"), "welcome")
        (_, hostname), = self.instances("one")
        self.assertIn(f"no agent had {self.srv}/new, so the service creates that folder on {hostname} and stays on that agent", said)
        self.assertEqual(self.instances("two")[0][1], hostname)

        before = self.instances("app")
        (self.srv / "Caddyfile").touch()
        constraint = {"placement": {"constraints": ["node.hostname == a"]}}
        services = {"app": {**services["app"], "deploy": constraint},
                    "proxy": {"volumes": [f"{self.srv}/Caddyfile:/c"], "deploy": constraint}}
        said = self.deploy(self.compose("shop", services), "--wait", "5s", status=1)
        self.assertIn(f"no agent has the file {self.srv}/Caddyfile", said)
        self.assertIn("its folders are on b, which does not meet its constraints", said)
        self.assertEqual(self.instances("app"), before)

    def test_a_service_returns_to_its_host_path_after_down(self) -> None:
        self.add_machine("a", has_srv=False)
        self.add_machine("b")
        (self.srv / "wiki").mkdir()
        (self.srv / "wiki/page").write_text("welcome")
        app = {"volumes": [f"{self.srv}/wiki:/wiki"]}
        self.deploy(self.compose("shop", {"app": app}))
        self.meseta("down", "app", "-n", "shop")
        self.assertIn("its folder is on b", self.meseta("ps", "-n", "shop"))
        other = {"volumes": [f"{self.srv}/wiki/files:/files"], "deploy": {"placement": {"constraints": ["node.hostname == a"]}}}
        self.deploy(self.compose("shop", {"other": other}))
        self.meseta("down", "other", "-n", "shop")
        self.meseta("data", "forget", "other", "-n", "shop", "--yes")
        for name in ("app", "wiki"):
            self.assertNotIn("has files on", self.deploy(self.compose("shop", {name: app})))
            self.assertEqual(self.inside(name, "cat /wiki/page"), "welcome")
            self.meseta("down", name, "-n", "shop")
        self.assertNotIn("app", self.meseta("ps", "-n", "shop"))


if __name__ == "__main__":
    unittest.main()
