"""Runs zlog on cuts of a case, and keeps its answers."""

import argparse
import functools
import hashlib
import json
import pathlib
import random
import re
import tempfile
from dataclasses import dataclass
from typing import NamedTuple

from harness.zlog import headline, incidents

from .cases import NEVER, WINDOW, Case, Cut, clock


@dataclass
class Answer:
    cut: Cut
    status: int
    text: str
    report: dict
    earlier: "Answer | None" = None

    @property
    def alarms(self) -> list[dict]:
        return incidents(self.report)

    @property
    def lead(self) -> dict | None:
        """The first finding that is not resolved."""
        return next((d for d in self.alarms if d.get("status") != "over"), None)

    @property
    def headline(self) -> str:
        return self.text.partition("\n")[0]


def is_alarm(finding: dict) -> bool:
    return finding["severity"] != "info" and finding["role"] != "transient"


def statement(finding: dict) -> str:
    return f"{headline(finding)}. {finding['summary']}"


class Row(NamedTuple):
    check: str
    group: str  # its line in the table
    name: str
    flags: list[str]
    text: str
    figures: dict[str, float]


class Trial:
    """Asks zlog about one case. Answers are saved, and reused for the same build and input."""

    def __init__(self, options: argparse.Namespace, name: str, case: Case):
        self.options, self.name, self.case, self.folder = options, name, case, options.out / name
        (self.folder / "cache").mkdir(parents=True, exist_ok=True)

    def rng(self, purpose: str) -> random.Random:
        return random.Random(f"{self.name}/{purpose}")

    @functools.cached_property
    def victims(self) -> list[str]:
        """The nodes that log three failures or more, in random order."""
        nodes = [node for node in self.case.logs if len(self.case.cut(node, self.case.known).failures) >= 3]
        return self.rng("victims").sample(nodes, len(nodes))

    def onset(self, node: str | None) -> float:
        return min(self.case.cut(node, self.case.known).failures, default=NEVER)

    def usual(self, node: str | None, until: float) -> Cut:
        """Return all logs in full, or the last 15 minutes of one."""
        return self.case.cut(node, until, until - WINDOW if node else 0)

    def cached(self, cut: Cut, question: object, compute):
        digest = hashlib.sha256(repr([self.options.build, cut.node, question]).encode())
        digest.update("\n".join(line.text for lines in cut.logs.values() for line in lines).encode())
        path = self.folder / "cache" / digest.hexdigest()[:20]
        if not path.exists():
            with tempfile.TemporaryDirectory(dir=self.folder) as scratch:
                path.write_text(json.dumps(compute(pathlib.Path(scratch))))
        return json.loads(path.read_text())

    def ask(self, cut: Cut, earlier: Answer | None = None) -> Answer:
        def compute(scratch: pathlib.Path) -> list:
            cut.write(scratch / "logs")
            command = ["diagnose", "-o", "text", "-o", "report.json", "-" if cut.node else "logs"]
            if earlier:
                (scratch / "before.json").write_text(json.dumps(earlier.report))
                command += ["--after", "before.json"]
            log = "".join(line.text + "\n" for line in cut.logs.get(cut.node, []))
            run = self.options.zlog.run(*command, cwd=scratch, stdin=log, timeout=300)
            if not run.stdout or not (scratch / "report.json").exists():
                raise RuntimeError(f"zlog gave no answer for {self.name}: {run.stderr}")
            return [run.returncode, run.stdout, json.loads((scratch / "report.json").read_text())]

        return Answer(cut, *self.cached(cut, earlier and earlier.text, compute), earlier)

    def row(self, check: str, group: str, answer: Answer, flags, **figures: float) -> Row:
        case, cut, flags = self.case, answer.cut, list(dict.fromkeys(flags))
        name = re.sub(r"[ ,]+", "-", f"{check}-{group}-{cut.node or 'logs'}-{clock(cut.until, '%H%M%S')}")
        truth = f"fault at {clock(case.start)}, repair {clock(case.repaired)}" if case.start < NEVER else "no fault"
        truth = truth if case.is_dated else "undated fault"
        shown = " to ".join(map(clock, cut.failures[:1] + cut.failures[-1:]))
        text = (
            f"{answer.text.rstrip()}\n[exit {answer.status}; {truth}; {len(cut.lines)} lines from "
            f"{clock(cut.lines[0].time)} to {clock(cut.lines[-1].time)}; {len(cut.failures)} failures {shown}]\n"
        )
        if self.options.keep:
            (self.folder / f"{name}.txt").write_text(f"{' '.join(flags) or 'ok'}\n{text}", encoding="utf-8")
            if flags:
                cut.write(self.folder / name / "logs")
            if flags and answer.earlier:
                answer.earlier.cut.write(self.folder / name / "before")
        return Row(check, group, f"{self.name}/{name}", flags, text, figures)


def view(node: str | None) -> str:
    return "one" if node else "all"
