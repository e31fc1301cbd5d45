"""A labelled case, and the cuts of its logs that an operator would see."""

import datetime
import functools
import math
import pathlib
import re
import time
from dataclasses import dataclass, field
from typing import NamedTuple

MINUTE, DAY, NEVER = 60, 86400, math.inf
WINDOW, TAIL = 15 * MINUTE, 200
WARNING = re.compile(r'"level":"(warn|error|fatal)|level=(warn|error|fatal)|\] +(WARN|WARNING|ERROR|FATAL) |OOM killer')


def seconds(text: str) -> float:
    return datetime.datetime.fromisoformat(text).timestamp()


def clock(t: float, form: str = "%H:%M:%S") -> str:
    return time.strftime(form, time.gmtime(t)) if t < NEVER else "never"


def span(length: float) -> str:
    return f"{length:.0f}s" if length < MINUTE else f"{length / MINUTE:.0f}m"


class Line(NamedTuple):
    time: float
    text: str
    fails: bool = False  # a warning or an error that is not background noise
    works: str = ""  # what it shows to be working: a service, or a member of the cluster


@dataclass
class Case:
    logs: dict[str, list[Line]]
    roles: dict[str, str]
    start: float = NEVER  # of the fault
    known: float = NEVER  # the fault lasts, and nobody intervenes, at least until this time
    repaired: float = NEVER
    recovered: float = NEVER  # every connection is back
    changed: float = NEVER  # the first fault is repaired, and dials begin to fail for another cause
    restarts: list[float] = field(default_factory=list)  # when a process is back, after a routine or futile restart
    is_dated: bool = True  # false for a fault whose label does not say when it lasts
    steady: bool = True  # nothing works in between, and no second fault begins
    place: str = ""  # a pattern for what is at fault
    innocent: dict[str, str] = field(default_factory=dict)  # a pattern for each node without a fault
    holders: dict[str, str] = field(default_factory=dict)  # a pattern for each node whose log states the cause
    never: list[str] = field(default_factory=list)  # patterns for false statements
    failed_dials: list[float] | None = None
    recording: dict[str, list[Line]] | None = None  # the logs of real controllers, including their final shutdown
    cluster: object = None  # the Truth of checks.raft

    def cut(self, node: str | None, until: float, since: float = 0, tail: int = 0) -> "Cut":
        """Return all logs or one node's. `since` imitates journalctl, which dates every line; `tail` adds nothing."""
        logs = {}
        for name in [node] if node else self.logs:
            lines = [line for line in self.logs[name] if since <= line.time <= until][-tail:]
            if lines:
                logs[name] = [journal(name, line) for line in lines] if since else lines
        return Cut(logs, node, until)

    def is_unharmed(self, until: float) -> bool:
        return self.failed_dials is not None and min(self.failed_dials, default=NEVER) > until

    @functools.cached_property
    def end(self) -> float:
        return max(lines[-1].time for lines in self.logs.values() if lines)


def journal(node: str, line: Line) -> Line:
    if pid := re.match(r"\((\d+)\)\[", line.text):
        prefix = f"{clock(line.time, '%b %d %H:%M:%S')} {node} ziti-edge-tunnel[{pid[1]}]: "
        return line._replace(text=prefix + line.text)
    return line


@dataclass
class Cut:
    logs: dict[str, list[Line]]
    node: str | None
    until: float

    @functools.cached_property
    def lines(self) -> list[Line]:
        return sorted(line for lines in self.logs.values() for line in lines)

    @functools.cached_property
    def failures(self) -> list[float]:
        """The times of the failed attempts. Lines within two seconds count as one."""
        times = []
        for line in self.lines:
            if line.fails and (not times or line.time > times[-1] + 2):
                times.append(line.time)
        return times

    @property
    def pauses(self) -> list[float]:
        return [b - a for a, b in zip(self.failures, self.failures[1:])]

    @property
    def silence(self) -> float:
        """For how long the lines continue after the last failure."""
        return self.lines[-1].time - (self.failures or [self.lines[0].time])[-1]

    def is_failing(self, length: float = 20) -> bool:
        """Tell whether attempts kept failing for `length` seconds or more, and the next is not overdue."""
        lasted = sum(self.pauses)
        return lasted >= length and max(self.pauses) <= 0.8 * lasted and self.silence <= min(lasted, MINUTE)

    def working(self) -> set[str]:
        return {line.works for line in self.lines if line.works and line.time > max(self.failures, default=0) + 2}

    def mentions(self, pattern: str) -> bool:
        return len({int(line.time) for line in self.lines if line.fails and re.search(pattern, line.text)}) >= 2

    def messages(self) -> set[tuple]:
        return {
            (node, frozenset(re.findall(r"(?<= )[a-z]{4,}\b", line.text)))
            for node, lines in self.logs.items()
            for line in lines
            if line.fails
        }

    def write(self, folder: pathlib.Path, mode: str = "w") -> None:
        folder.mkdir(parents=True, exist_ok=True)
        for node, lines in self.logs.items():
            with open(folder / f"{node}.log", mode, encoding="utf-8") as file:
                file.write("".join(line.text + "\n" for line in lines))
