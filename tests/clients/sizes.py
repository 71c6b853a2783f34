"""Tests are as small as they can be and still show their point. FULL_SIZE=1 gives the sizes that the documentation names."""

import os
from typing import TypeVar

Size = TypeVar("Size")
FULL_SIZE = bool(os.environ.get("FULL_SIZE"))


def sized(small: Size, full: Size) -> Size:
    return full if FULL_SIZE else small
