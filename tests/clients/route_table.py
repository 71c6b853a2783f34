"""The table of routes in the reference. tests/backends/linux/accounts/routes_test.cpp holds that it is the daemons' own table."""

import re
from pathlib import Path
from typing import NamedTuple

REFERENCE = Path("docs/reference/accounts.md").read_text(encoding="utf-8")


class Row(NamedTuple):
    needs: list[str]  # The first one is for GET, and the last one for other methods.
    roles: set[str]  # Admins can use each route, too.


def routes_in(heading: str) -> dict[str, Row]:
    """Returns the rows below this heading, by their paths."""
    rows = re.findall(r"^\| (`/.*) \| (.*) \| (.*) \|$", REFERENCE.split(f"### {heading}\n")[1].split("\n#")[0], re.MULTILINE)
    return {path: Row(needs.split(", "), set(roles.split(", "))) for paths, needs, roles in rows for path in re.findall(r"`(.*?)`", paths)}
