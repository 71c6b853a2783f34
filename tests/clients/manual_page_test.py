"""Checks that the checker of guides rejects a page that does not show what happens."""

import tempfile
import textwrap
import unittest
from pathlib import Path
from unittest import mock

import manual_page


class PageCase(unittest.TestCase):
    def follow(self, *lines: str, repeat_seconds: float = 0, patience: float = 60) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="meseta-")))
        (folder / "page.md").write_text(textwrap.indent("\n".join(lines) + "\n", "    "), encoding="utf-8")
        with mock.patch.object(manual_page, "REPEAT_SECONDS", repeat_seconds):
            manual_page.check_page(self, folder / "page.md", folder, 1, str, patience)

    def assert_rejected(self, reason: str, *lines: str, patience: float = 60) -> None:
        with self.subTest(lines), self.assertRaisesRegex(AssertionError, reason):
            self.follow(*lines, patience=patience)


class Statuses(PageCase):
    def test_an_unknown_command_of_meseta_is_rejected(self) -> None:
        self.assert_rejected("exits with 2, but the page says 0", "$ meseta no-such-command")

    def test_a_failure_is_found_in_any_part_of_a_command(self) -> None:
        for command in ("false | cat", "true | false", "false; true", "false && true", "echo $(false)", "(false; true)",
                        "for n in 1 2; do test $n = 2; done", "f() { false; true; }; f", "false & wait $!"):
            self.assert_rejected("exits with 1, but the page says 0", f"$ {command}", "$ true")

    def test_a_syntax_error_is_rejected(self) -> None:
        self.assert_rejected("exits with 2", "$ if true")

    def test_a_failure_that_the_command_tests_is_accepted(self) -> None:
        self.follow("$ false || true", "$ if false; then :; fi", "$ until test -e file; do touch file; done",
                    '$ until [ "$(ls other | wc -l)" = 1 ]; do touch other; done')

    def test_a_writer_may_be_ended_by_its_reader(self) -> None:
        self.follow("$ yes | head -1", "y", "$ first=$(yes | head -1)")
        self.assert_rejected("exits with 141", "$ sh -c 'kill -PIPE $$'")
        self.assert_rejected("exits with 1,", "$ yes | false")

    def test_a_marked_command_must_exit_as_the_page_says(self) -> None:
        self.follow("$ meseta no-such-command  # exits with 2", "$ (exit 3) | cat  # exits with 3",
                    "$ grep a <<END  # exits with 1", "> b", "> END")
        self.assert_rejected("exits with 0, but the page says 1", "$ true  # exits with 1")
        self.assert_rejected("exits with 2, but the page says 1", "$ meseta no-such-command  # exits with 1")
        self.assert_rejected("exits with 1 and 3, but the page says 3", "$ false; (exit 3)  # exits with 3")

    def test_a_reading_command_is_repeated_until_its_status_is_right_too(self) -> None:
        self.assert_rejected("exits with 1", "$ cat missing")
        self.follow("$ cat ready; touch ready", repeat_seconds=45)

    def test_a_reading_command_is_repeated_until_its_output_is_right(self) -> None:
        self.follow("$ printf 'web failing\\nother ready\\n' > states", "$ cat states; sed -i '2d; s/failing/is ready/' states",
                    "web ... ready", "$ cat states", "web is ready", repeat_seconds=45)

    def test_a_command_that_writes_is_not_repeated(self) -> None:
        with self.assertRaisesRegex(AssertionError, "exits with 1"):
            self.follow("$ cat ready > copy; touch ready", repeat_seconds=45)

    def test_a_page_that_stops_early_is_rejected(self) -> None:
        self.assert_rejected("ends the shell", "$ exit 0", "$ true")
        self.assert_rejected("does not end", "$ sleep 600", patience=0.2)

    def test_the_commands_share_a_shell_and_cannot_read_the_page(self) -> None:
        self.follow("$ word=kept; sleep 600 &", "$ wc -c", "0", "$ echo $word", "kept", "$ kill %1; wait")


class Output(PageCase):
    def test_dots_in_a_line_do_not_reach_into_the_next_line(self) -> None:
        for command in ("printf 'web failing\\nother ready\\n'", "cat states"):  # Only the second one is a reading command.
            self.assert_rejected("prints something else", "$ printf 'web failing\\nother ready\\n' > states", f"$ {command}",
                                 "web ... ready")
        self.assert_rejected("prints something else", "$ seq 2", "1...")
        self.assert_rejected("prints something else", "$ seq 2", "...2")
        self.follow("$ echo web is ready", "web ... ready")

    def test_a_line_of_dots_stands_for_any_number_of_whole_lines(self) -> None:
        self.follow("$ seq 5", "...", "1", "...", "4", "5", "...", "$ true", "...", "$ printf 'a\\n\\nb'", "a", "  ...", "b")
        self.assert_rejected("prints something else", "$ echo 12", "...", "2")
        self.assert_rejected("prints something else", "$ echo 12", "1", "...")

    def test_all_other_text_is_literal_and_complete(self) -> None:
        self.assert_rejected("prints something else", "$ echo abc", "a.c")
        self.assert_rejected("prints something else", "$ echo abc")
        self.assert_rejected("prints something else", "$ seq 3", "1", "3")


if __name__ == "__main__":
    unittest.main()
