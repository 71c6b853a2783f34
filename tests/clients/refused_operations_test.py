"""The API has no answer to an operation without an id, so the master logs its refusal."""

import os
import unittest

from cluster import wait_until
from volume_life import VolumeLife, operation, space, volume_on


class WithoutId(VolumeLife):
    def setUp(self) -> None:
        self.start()

    def lines(self, text: str) -> list[str]:
        log = os.pread(self.master.log.fileno(), 1 << 20, 0).decode()
        return [line for line in log.splitlines() if " operation_refused " in line and text in line]

    def test_the_log_has_its_type_and_the_reason(self) -> None:
        framework = self.accept(operation("create", volumes=[volume_on(space(500))]), operation("destroy_disk", source=space(1)),
                                operation("destroy", "named", volumes=[volume_on(space(1))]))
        status = framework.next("UPDATE_OPERATION_STATUS")["update_operation_status"]["status"]
        self.assertEqual(status["operation_id"], {"value": "named"})
        wait_until(lambda: self.lines(f'agent={self.agent_id["value"]} why="CREATE: Operation needs disk'))
        wait_until(lambda: self.lines('why="DESTROY_DISK: destroy_disk: there are no resource providers'))
        self.assertEqual(len(self.lines("framework=" + self.master.page("/frameworks")["frameworks"][0]["id"])), 2)

    def test_a_refusal_of_the_agent_is_logged_too(self) -> None:
        volume = volume_on(space(10))
        (self.folder(volume) / "theirs").mkdir(parents=True)
        self.accept(operation("create", volumes=[volume]))
        wait_until(lambda: self.lines("contains data that belongs to no known volume"))

    def test_the_lines_of_a_call_are_limited(self) -> None:
        self.accept(*[operation("destroy_disk", source=space(1))] * 101, operation("create", volumes=[volume_on(space(500))]))
        wait_until(lambda: self.lines("CREATE"))
        self.assertEqual(len(self.lines("DESTROY_DISK")), 100)


if __name__ == "__main__":
    unittest.main()
