"""Questions about stored data, which a release answers when it writes a sample, and this program answers when it opens the sample.

A question is the path of a master's page, or the arguments of a command that prints JSON.
"""

import json
import shlex
import urllib.request
from typing import Any

from joined import Person

Answers = dict[str, Any]
# A list whose items have one of these keys has no fixed order.
IDENTIFIERS = ("name", "role", "hostname")
# A running program appends to these lists.
GROWING = ("ends", "events", "runs")


def ask(person: Person, question: str) -> Any:
    if not question.startswith("/"):
        return json.loads(person.run(*shlex.split(question), "--json"))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://{person.variables['MESETA_MASTER']}{question}", timeout=60) as page:
        return json.load(page)


def in_order(items: list[Any]) -> list[Any]:
    return sorted(items, key=lambda item: next((str(item[key]) for key in IDENTIFIERS if isinstance(item, dict) and key in item), ""))


def only(answer: Any, keys: str) -> Any:
    """Returns the answer with only these keys, at any depth. Below a key that ends with `*`, everything is kept."""
    if isinstance(answer, list):
        return [only(item, keys) for item in in_order(answer)]
    if not isinstance(answer, dict):
        return answer
    kept = keys.split()
    return {key: value if f"{key}*" in kept else only(value, keys) for key, value in answer.items() if key in kept or f"{key}*" in kept}


def record(person: Person, keys_by_question: dict[str, str]) -> Answers:
    """Returns the answers to the questions. The keys select the parts that must never change. Without keys, the whole answer counts."""
    return {question: only(ask(person, question), keys) if keys else ask(person, question) for question, keys in keys_by_question.items()}


def comparable(answer: Any, recorded: Any, key: str = "") -> Any:
    """Returns the answer without the keys and events that the recorded answer could not have, so that the two must be equal."""
    if isinstance(answer, dict) and isinstance(recorded, dict):
        return {name: comparable(answer[name], value, name) for name, value in recorded.items() if name in answer}
    if isinstance(answer, list) and isinstance(recorded, list):
        items = in_order(answer) if recorded == in_order(recorded) else answer
        return [*map(comparable, items, recorded), *([] if key in GROWING else items[len(recorded):])]
    return answer
