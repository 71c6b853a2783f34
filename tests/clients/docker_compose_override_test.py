"""Deployments that get override files, also those of releases that ignored these files."""

import contextlib
import json
import unittest

from compose_case import ComposeCase
from compose_folder import COMPOSE
from releases import Has, Release, for_each_release


class ComposeOverrides(ComposeCase):
    def setUp(self) -> None:
        if not COMPOSE.exists():
            self.skipTest("needs Docker's Compose (tools/compose.sh)")
        super().setUp()
        self.prepare_images()
        self.start_masters()
        self.add_machine("a")
        self.path = self.compose("shop", {"db": {"volumes": ["rows:/db"]}})

    def override(self, services: dict[str, object], **more: object) -> None:
        (self.folder / "shop/docker-compose.override.yml").write_text(json.dumps({"services": services, **more}))

    def install_compose(self, is_installed: bool) -> None:
        self.variables["PATH"] = str(COMPOSE.parent if is_installed else self.folder)

    def test_a_project_keeps_its_data_when_it_gets_an_override(self) -> None:
        self.install_compose(True)
        with contextlib.chdir(self.folder / "shop"):
            self.meseta("up", "--pull", "missing")
        self.inside("db", "echo row > /db/f")
        self.override({"db": {"environment": {"V": "new"}}, "copy": {"extends": {"file": "compose.yaml", "service": "db"}}})
        self.assertIn("copy", self.deploy(self.path, "--dry-run", "--wait", "200s"))
        self.deploy(self.path)
        self.assertEqual(self.inside("db", "echo $V $(cat /db/f)"), "new row")
        self.install_compose(False)
        self.assertIn("Docker Compose is needed", self.deploy(self.path, status=2))
        self.assertIn("copy", self.meseta("down", self.path))

    @for_each_release(having=Has.COMPOSE)
    def test_an_earlier_deployment_gets_its_override_once_that_leaves_it_on_its_data(self, release: Release) -> None:
        self.override({"db": {"environment": {"V": "new"}}})
        self.run_program(release.program, "up", self.path, "--pull", "missing")
        self.inside("db", "echo row > /db/f")

        def check_left_out(cause: str) -> None:
            self.assertRegex(self.deploy(self.path), f"deployed without docker-compose.override.yml.*{cause}")
            self.assertEqual(self.inside("db", "echo $V $(cat /db/f)"), "row")

        self.install_compose(False)
        check_left_out("Docker Compose is needed")
        self.install_compose(True)
        for volume in ("other:/db", f"{self.srv}:/db"):
            self.override({"db": {"volumes": [volume]}})
            check_left_out("data")
        self.override({}, name="other")
        check_left_out("would move to the namespace other")
        self.override({"db": {"environment": {"V": "new"}}})
        self.assertIn("which an earlier release ignored", self.deploy(self.path))
        self.assertEqual(self.inside("db", "echo $V $(cat /db/f)"), "new row")
        self.install_compose(False)
        self.deploy(self.path, status=2)

    @for_each_release(having=Has.COMPOSE)
    def test_an_earlier_deployment_survives_an_inactive_service_that_extends_a_missing_file(self, release: Release) -> None:
        self.path = self.compose("shop", {"db": {"volumes": ["rows:/db"]},
                                          "tool": {"profiles": ["x"], "extends": {"file": "none.yaml", "service": "a"}}})
        self.run_program(release.program, "up", self.path, "--pull", "missing")
        self.inside("db", "echo row > /db/f")
        self.assertRegex(self.deploy(self.path), "deployed without .*none.yaml")
        self.assertEqual(self.inside("db", "cat /db/f"), "row")


if __name__ == "__main__":
    unittest.main()
