"""Name the recipes behind the steps of a default answer, which says what a procedure does but not its ID."""

import json
import re
from collections.abc import Callable

ASKS_FOR_VERSION = re.compile(r"version, so run zlog again|above prints these commands too")
STANDS_FOR_PARTS = re.compile(rf"steps(, which [^)]+)?\)| \d+[a-z]?\.1[a-z]? |{ASKS_FOR_VERSION.pattern}")
VERSIONS = ("1.6.8", "2.0.3")
ENDING = 6  # words that identify a step, whose beginning the answer may rephrase


def words(text: str) -> list[str]:
    return re.findall(r"[a-z0-9]+", text.lower())


def recipes_by_ending(report: dict) -> set[tuple[str, str]]:
    """Return the last words of each step of the leading finding that has parts, with the ID of their recipe."""
    found = set()
    for finding in report.get("diagnoses", [])[:1]:
        steps = finding["remediation"]
        for step, first in zip(steps, steps[1:]):
            if first.get("number", "").startswith(f"{step.get('number')}.") and "recipe" in first:
                own = step["do"].partition(step["case"])[2] if step.get("case") else ""
                found.add((" ".join(words(own or step["do"])[-ENDING:]), first["recipe"]["id"]))
    return found


def recipes_of(steps: list[str], run: Callable[..., str]) -> list[list[str]]:
    """Return the IDs of the recipes that each step stands for. run(*flags) repeats the diagnosis."""
    steps = [" ".join(step.split()) for step in steps]
    if not any(map(STANDS_FOR_PARTS.search, steps)):
        return [[] for _ in steps]

    asks = any(map(ASKS_FOR_VERSION.search, steps))
    recipes = set()
    for flags in [(), *(("--ziti-version", version) for version in VERSIONS if asks)]:
        recipes |= recipes_by_ending(json.loads(run("-o", "json", *flags)))

    def of(step: str) -> list[str]:
        text = f" {' '.join(words(step))} "
        return sorted({name for ending, name in recipes if f" {ending} " in text})

    return [of(step) if STANDS_FOR_PARTS.search(step) else [] for step in steps]
