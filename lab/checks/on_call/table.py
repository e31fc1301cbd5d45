"""Counts and prints the flagged answers."""

import collections
import statistics

from .trial import Row


def tally(rows: list[Row]) -> tuple[int, int]:
    """Return the numbers of false answers, and of the others that lack something."""
    false = sum(any(map(str.isupper, row.flags)) for row in rows)
    return false, sum(bool(row.flags) for row in rows) - false


def print_table_row(name: str, rows: list[Row], with_figures: bool) -> None:
    notes = [f"{flag} {n}" for flag, n in collections.Counter(f for row in rows for f in row.flags).most_common()]
    for key in dict.fromkeys(key for row in rows for key in row.figures if with_figures):
        values = [row.figures[key] for row in rows if key in row.figures]
        if isinstance(values[0], bool):
            notes.append(f"({key} {statistics.mean(values):.0%})")
        else:
            notes.append(f"({key}: median {statistics.median(values):.0f}, most {max(values):.0f})")
    print("{:28}{:8}{:6}{:8}  {}".format(name, len(rows), *tally(rows), " ".join(notes)).rstrip())
