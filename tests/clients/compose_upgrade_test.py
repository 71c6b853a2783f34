#!/usr/bin/env python3
"""Tests that Compose applications stay on their data when the program, the master or the conversion is of another release."""

import signal
import unittest

from compose_case import ComposeCase
from releases import Has, Release, for_each_release

SERVICES = {"db": {"volumes": ["rows:/db"]}, "app": {"volumes": ["./uploads:/uploads", "cache:/cache"]}}


class ComposeUpgrades(ComposeCase):
    def setUp(self) -> None:
        super().setUp()
        self.prepare_images()
        self.master, = self.start_masters()
        self.add_machine("a")

    def switch_master(self, program: str) -> None:
        self.master.stop(signal.SIGTERM)
        self.master.command[0] = program
        self.master.start()

    @for_each_release(having=Has.COMPOSE)
    def test_a_deployment_stays_in_its_namespace_and_gets_its_project(self, release: Release) -> None:
        present = self.master.command[0]
        self.switch_master(release.program)
        file = self.compose("checkout", SERVICES, name="shop")
        (self.folder / "checkout/.env").write_text("COMPOSE_PROJECT_NAME=staging\n")
        self.run_program(release.program, "up", file, "--pull", "missing")
        self.inside("db", "echo row > /db/f")
        before = self.instances("db") + self.instances("app")
        self.assertIn("the master is older than 0.4.0", self.deploy(file))

        self.switch_master(present)
        renamed = {"postgres": SERVICES["db"], "app": SERVICES["app"]}
        self.assertIn("add -n shop if they belong to this project", self.deploy(self.compose("checkout", renamed, name="shop"), status=2))
        self.assertIn("the project stays in the namespace shop", self.deploy(self.compose("checkout", SERVICES, name="shop")))
        self.run_program(release.program, "up", file, "--pull", "missing")
        self.assertEqual(self.instances("db") + self.instances("app"), before)
        self.deploy(self.compose("checkout", renamed, name="shop"))
        self.assertEqual(self.inside("postgres", "cat /db/f"), "row")

    @for_each_release(having=Has.COMPOSE)
    def test_only_the_next_up_applies_the_settings_that_were_ignored(self, release: Release) -> None:
        present = self.master.command[0]
        self.switch_master(release.program)
        file = self.compose("shop", {"db": {"volumes": ["rows:/db"], "cap_drop": ["ALL"]}, "app": {}})
        self.run_program(release.program, "up", file, "--pull", "missing")
        self.inside("db", "echo row > /db/f")
        db, app = self.instances("db"), self.instances("app")

        self.switch_master(present)
        self.until(lambda: "ready" in self.leaders_page(f"/services/{self.space}/db"))
        self.assertEqual(self.instances("db"), db)
        said = self.deploy(file)

        self.assertIn("db: updates to version 2; changes health, dropped_capabilities", said)
        self.assertIn("CapBnd:\t0000000000000000", self.inside("db", "cat /proc/self/status"))
        self.assertEqual(self.inside("db", "cat /db/f"), "row")
        self.assertIn("its image's HEALTHCHECK, if any, takes effect only when the service next changes", said)
        self.assertEqual(self.instances("app"), app)

    @for_each_release(having=Has.NAMESPACES, lacking=Has.COMPOSE)
    def test_a_pipeline_that_converts_keeps_its_data_with_either_program(self, release: Release) -> None:
        file, converted = self.compose("shop", {"db": {"volumes": ["rows:/db", "logs:/logs"]}}), str(self.folder / "shop.yaml")
        for number, program in enumerate((release.program, self.master.command[0], release.program), 1):
            self.run_program(program, "convert", file, "--out", converted, "--force")
            self.assertEqual("are lost whenever an instance ends" in self.deploy(converted), number == 2)
            self.assertEqual(self.inside("db", "echo row >> /db/f; cat /db/f").split(), ["row"] * number)


if __name__ == "__main__":
    unittest.main()
