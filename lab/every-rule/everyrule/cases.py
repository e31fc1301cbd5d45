"""One case for each rule, and zlog's answers to it."""

import json
import os
import random
import re
import subprocess
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from harness.zlog import Zlog

from .common import FILE_STEM, INNER_WORD, LEAD_IN, RECOVERY
from .failures import Failure, failures_of, unknown_crashes, version_of
from .logs import Log, Program, programs
from .pack import is_excused, is_finding, program_of
from .pasted import Source, pastes_of, source_of

DATA_CLAIMS = {"no-data", "wrong-data", "doubtful-data", "separate-data"}


class NoAnswer(Exception):
    pass


class Answer:
    """What zlog says about one log."""

    def __init__(self, case, name, lines):
        self.zlog, self.directory, self.file = Zlog(os.fspath(case.zlog)), case.directory / name, case.file
        self.directory.mkdir(parents=True, exist_ok=True)
        (self.directory / self.file).write_text("\n".join(lines) + "\n")

    def run(self, output, *flags):
        try:
            done = self.zlog.run(self.file, *flags, cwd=self.directory, timeout=120)
            (self.directory / output).write_text(done.stdout)
            if not done.stdout.strip() or done.returncode not in (0, 1, 2):
                raise ValueError(f"exit status {done.returncode}, {done.stderr[:100]!r}")
            return json.loads(done.stdout) if output.endswith(".json") else done.stdout
        except (ValueError, subprocess.TimeoutExpired) as error:
            raise NoAnswer(f"{self.directory.name}/{output}: {error}") from error

    @cached_property
    def text(self):
        return self.run("answer.txt")

    @cached_property
    def report(self):
        return self.run("report.json", "-o", "json")

    @cached_property
    def follow_up(self):
        """What --after says about the first finding of the failing log."""
        findings = self.run("after.json", "--after", "../failing/report.json", "-o", "json").get("findings")
        return findings[0] if findings else {"fate": "missing"}

    @property
    def headline(self):
        return self.text.strip().splitlines()[0]

    @property
    def opening(self):
        """The headline and the summary: all that precedes the first heading."""
        return re.split(r"\n(?=[A-Z])", self.text)[0]

    @property
    def lead(self):
        return next(
            (d for d in self.report["diagnoses"] if d["role"] != "consequence" and d["severity"] != "info"), None
        )

    @property
    def status(self):
        return self.lead["status"] if self.lead else "over"


@dataclass
class Case:
    """One rule's failure in one program's log."""

    zlog: os.PathLike
    directory: Path
    pack: dict
    rule: dict
    program: Program
    failure: Failure
    open_failure: Failure = None  # a line of the rule that ends in the invented inner error
    crash: str = ""  # the unknown crash that follows the failure

    @property
    def is_pasted(self):
        return isinstance(self.program, Source)

    @property
    def file(self):
        return FILE_STEM + (".txt" if self.is_pasted else ".log")

    @property
    def unit(self):
        """The unit that the input shows, or ""."""
        if not self.is_pasted:
            return self.program.unit
        match = re.search(r"(ziti-[\w-]+)\.service", self.failure.record)
        return match[1] if match else ""

    def log(self, failure=None):
        failure = failure or self.failure
        return Log(self.program, version_of(self.rule, self.program, failure)).start(LEAD_IN).fail(failure)

    @cached_property
    def failing(self):
        return Answer(self, "failing", [self.failure.record] if self.is_pasted else self.log().lines)

    @cached_property
    def recovered(self):
        return Answer(self, "recovered", self.log().start(RECOVERY).lines)

    @cached_property
    def fresh(self):
        """Only the healthy run of the recovered log."""
        log = self.log().start(RECOVERY)
        return Answer(self, "fresh", log.lines[log.first_line :])

    @property
    def is_lasting(self):
        """Whether the leading rule declares damage that a restart does not repair."""
        name = self.failing.lead["id"]
        named = [rules[name] for rules in self.pack.values() if name in rules]
        return "corrupt" in name or any(rule.get("needs-repair") or rule.get("claim") in DATA_CLAIMS for rule in named)


def build_cases(args, pack, directory):
    """Return a case for each rule and each unknown crash, and the IDs of the rules for which no line can be built."""
    cases, skipped = [], []
    for name, rule in sorted(pack["signatures"].items()):
        program = is_finding(rule) and (program_of(rule) or source_of(rule))
        if not program:
            continue
        is_pasted = isinstance(program, Source)
        failures = pastes_of(rule, program) if is_pasted else failures_of(rule, program)
        failures = [failure for failure in failures if not is_excused(rule, failure)]
        if not failures:
            skipped.append(name)
            continue
        rng = random.Random(f"{args.seed} {name}")
        rng.shuffle(failures)
        failures.sort(key=lambda failure: failure.origin == "text")  # its level and fields are guesses
        if is_pasted:
            cases.append(Case(args.zlog, directory / name, pack, rule, program, failures[0]))
            continue
        open_failure = next((f for f in failures if INNER_WORD in str(f.record) and "bug" not in rule), None)
        cases.append(
            Case(
                args.zlog,
                directory / name,
                pack,
                rule,
                program,
                failures[0],
                open_failure,
                rng.choice(list(unknown_crashes(program))),
            )
        )
    for program in programs().values():
        for kind, failure in unknown_crashes(program).items():
            name = f"unknown-{kind}-in-{program.name}"
            cases.append(Case(args.zlog, directory / name, pack, {"id": name}, program, failure))
    return cases, skipped


def verify_healthy(args, directory):
    """Raise NoAnswer unless each program's log is healthy without a failure, before and after a restart."""
    for program in programs().values():
        case = Case(args.zlog, directory / f"healthy-{program.name}", {}, {}, program, None)
        log = Log(program, "1.16.1" if program.is_c else "2.0.3")
        for name, seconds in (("started", LEAD_IN), ("restarted", RECOVERY)):
            answer = Answer(case, name, log.start(seconds).lines)
            if answer.report.get("verdict") != "healthy":
                raise NoAnswer(f"{program.name}, {name}: {answer.headline}")
