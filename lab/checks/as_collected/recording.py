"""Write the forms of a recording, and read zlog's answer for each."""

import argparse
import dataclasses
import functools
import pathlib
import random
import re

from harness.zlog import headline, problems

from .forms import NAMINGS, UNNAMED, Form
from .logs import SECOND, SHUTDOWN, TIME, UPTIME, Lines, as_journal, parse_time, read_log, shift, stamp
from .rough import HOUR, NEEDS_JOURNAL, Rough, port_scans

PLACES = ["alder", "birch", "cedar", "hazel", "larch", "maple", "olive", "rowan"]
STARTUP = 4 * SECOND  # a form that begins midway begins at least this long after the recording
FIRST_END, LAST_END = 25 * SECOND, 50 * SECOND  # how far into the fault a form may end
LATE = 10 * SECOND  # how far into the fault a late form begins
MAX_OFFSET = 0.9  # seconds; zlog rightly reports clocks that seem two seconds apart


@dataclasses.dataclass
class Answer:
    """What zlog said, with each node called by the name of its recorded log."""

    verdict: str
    reason: str
    findings: list[dict]  # without the notes; each has the sets "blamed" and "destroys"
    seen: set[str]  # the IDs of all findings and signatures
    ids: list[tuple[str, str]]  # a log and the Raft ID that it got

    def lead(self) -> dict:
        return self.findings[0] if self.findings and self.verdict == "problem" else {}

    def describe(self, with_status: bool) -> str:
        if not (lead := self.lead()):
            return f"{self.verdict}: {self.reason}"
        status = f" ({lead['status']})" if with_status else ""
        return f"{lead['id']}: {headline(lead)}{status}"


def destroys(step: dict) -> bool:
    """Report whether a step resets, removes or disables a member, whichever alternative the reader chooses."""
    is_final = step.get("takes") in ("empty", "remove") or step.get("takes") and "systemctl disable" in step["command"]
    return bool(is_final) and not step.get("case") and "unless the diagnosis is confirmed" not in step["do"]


class Recording:
    """One case of a corpus, with the random choices that all of its forms share."""

    def __init__(
        self, path: pathlib.Path, scratch: pathlib.Path, options: argparse.Namespace, corpus: list[pathlib.Path]
    ):
        self.options = options
        self.corpus = corpus  # every recording, whether or not it is in the sample
        self.name, self.out = path.name, scratch / path.name
        self.logs = {log.stem: read_log(log) for log in sorted(path.glob("*.log"))}
        self.has_uptimes = any(UPTIME.match(line) for lines in self.logs.values() for _, line in lines[:5])
        self.answers: dict[Form, Answer] = {}
        self.members: dict[str, str] = {}  # the log for each Raft ID and address
        self.random = random.Random(f"{options.seed} {path.name}")
        self.order = self.random.sample(list(self.logs), len(self.logs))
        self.places = {log: PLACES[i % len(PLACES)] + str(i // len(PLACES) or "") for i, log in enumerate(self.order)}
        offsets = [-MAX_OFFSET, MAX_OFFSET] + [self.random.uniform(-MAX_OFFSET, MAX_OFFSET) for _ in self.order]
        self.offsets = {log: s * SECOND for log, s in zip(self.random.sample(self.order, len(self.order)), offsets)}
        self.absent = self.random.choice(self.order) if len(self.order) > 1 else None
        self.begin = self.late = self.end = None

    @functools.cached_property
    def rough(self) -> Rough:
        return Rough(self)

    def open_earlier(self, path: pathlib.Path) -> "Recording":
        return Recording(path, self.out / "earlier", self.options, self.corpus)

    def choose_period(self) -> None:
        """Set begin, late and end, if the recording can be cut there."""
        whole = self.answer(Form())
        start = min(lines[0][0] for lines in self.logs.values())
        stop = max(lines[-1][0] for lines in self.logs.values()) - SHUTDOWN
        if lead := whole.lead():
            fault = parse_time(lead.get("from") or lead.get("first") or stamp(start))
            over = min(parse_time(lead.get("until") or stamp(stop)), stop, fault + LAST_END)
            if over > fault + FIRST_END:
                self.end = over - self.random.random() * (over - fault - FIRST_END)
                self.late = fault + LATE if self.end - fault > LATE + FIRST_END else None
            leads = [lead, self.answer(Form(during=True)).lead() if self.end else {}]
            quoted = [parse_time(e["time"]) for x in leads for e in x.get("evidence", []) if e.get("time")]
            onset = min([fault, *quoted])
            begin = onset - max(self.random.uniform(2, 6) * SECOND, (onset - start) / 4)
        else:
            begin = start + self.random.uniform(0.2, 0.4) * (stop - start)
            self.end = start + self.random.uniform(0.7, 1) * (stop - start) if stop > start + FIRST_END else None
        ids = [raft_id for _, raft_id in whole.ids]
        if begin >= start + STARTUP and len(set(ids)) == len(ids):
            self.begin = begin

    def forms(self) -> list[Form]:
        """Cross every naming with both ends of logs that begin midway, and add a few others. The rest is random."""
        ends = [False, True] if self.end else [False]
        chosen = [(True, False, during, naming) for during in ends for naming in NAMINGS if self.begin]
        chosen += [(True, True, True, naming) for naming in NAMINGS[:3] if self.begin and self.late]
        chosen += [(False, False, self.random.choice(ends), naming) for naming in self.random.sample(NAMINGS[1:], 2)]
        chance = self.random.random
        return [Form(*some, clocks=chance() < 0.5, missing=chance() < 0.25 and bool(self.absent)) for some in chosen]

    def lines(self, form: Form) -> dict[str, Lines]:
        """Return what remains of each log, in the order in which it is given to zlog. The cuts use the true time."""
        kept, begin = {}, self.late if form.late else self.begin
        for log in self.order if form.naming else self.logs:
            end = self.rough.ends[log] if "ends" in form.rough else form.until or form.during and self.end
            lines = [
                (time, line)
                for time, line in self.logs[log]
                if not (form.midway and time < begin or end and time > end)
            ]
            if form.rough:
                is_given = "alone" not in form.rough or log == self.rough.only
                lines = self.rough.apply(Rough.BEFORE_PREFIX, form, log, lines) if is_given else []
            if lines and not (form.missing and log == self.absent):
                kept[log] = [shift(*line, self.offsets[log]) for line in lines] if form.clocks else lines
        return kept

    def write(self, form: Form) -> tuple[list[str], dict[str, str]]:
        """Write a form. Return its files, and the log behind each name that zlog may give to a node."""
        files, names, piped = {}, {}, []
        for number, (log, lines) in enumerate(self.lines(form).items(), 1):
            place = self.places[log]
            special = {
                "compose": f"{place}-1",
                "pods": f"{place}-7d9f8b6c5d-x{number}k4p",
                "pipe": f"stdin-part{number}",
            }
            name = special.get(form.naming, f"vm-{place}") if form.naming else log
            names[name] = log
            prefix = {"compose": f"{name:9} | ", "pods": f"[pod/{name}/ziti] "}.get(form.naming, "")
            is_stamped = self.has_uptimes and "bare" not in form.rough
            plain = [(time, prefix + (f"{stamp(time)} " if is_stamped else "") + line) for time, line in lines]
            is_journal = form.naming == "journal" or NEEDS_JOURNAL.intersection(form.rough)
            if "twice" in form.rough and log == self.rough.copied:
                files[f"{name}.txt"] = (plain if is_journal else as_journal(lines, name, number))[len(lines) // 2 :]
            lines = as_journal(lines, name, number) if is_journal else plain
            if form.rough:
                lines = self.rough.apply(Rough.AFTER_PREFIX, form, log, lines)
            if form.naming in ("compose", "pods", "pipe"):
                piped += lines
            else:
                files[f"{name}.log"] = lines
        if "later" in form.rough:
            files["edge-7.log"] = port_scans(self.rough.start - HOUR, self.rough.start + 3 * HOUR)
        if form.naming == "compose":
            piped.sort(key=lambda line: line[0])
        (self.out / str(form)).mkdir(parents=True, exist_ok=True)
        for file, lines in (files or {"stdin": piped}).items():
            (self.out / str(form) / file).write_text("".join(line + "\n" for _, line in lines))
        return list(files), names

    def answer(self, form: Form) -> Answer:
        if form not in self.answers:
            files, names = self.write(form)
            directory = self.out / str(form)
            piped = "" if files else (directory / "stdin").read_text()
            report = self.options.zlog.report("diagnose", *files or ["-"], cwd=directory, stdin=piped)
            self.answers[form] = self.read_report(report, names, form)
        return self.answers[form]

    def read_report(self, report: dict, names: dict[str, str], form: Form) -> Answer:
        ids, known = [], names | self.members
        for node in report.get("nodes", []):
            hints = [*node["sources"], node["name"]]
            log = next((log for hint in hints for name, log in names.items() if re.search(rf"\b{name}\b", hint)), None)
            if not (log := log or self.writer(node, report, form)):
                known.setdefault(node["name"], UNNAMED)
                continue
            known[node["name"]] = log
            if node.get("id") and node["kind"] == "controller":
                ids.append((log, node["id"]))
                if form == Form():
                    self.members = {node["id"]: log, node["address"].partition(":")[2]: log} | self.members
        findings = problems(report)

        def log_of(name: str) -> str:
            name = self.rough.original(name.removeprefix("tls:")) if self.options.rough and name not in known else name
            return known.get(name, name)

        for finding in findings:
            finding["blamed"] = {log_of(name) for name in finding.get("place") or finding["nodes"]}
            finding["destroys"] = {
                log_of(step.get("member", UNNAMED)) for step in finding["remediation"] if destroys(step)
            }
        seen = {item["id"] for item in findings + report.get("signatures", [])}
        return Answer(report.get("verdict", "no answer"), report.get("reason", ""), findings, seen, ids)

    def writer(self, node: dict, report: dict, form: Form) -> str | None:
        """Return the log of a node in a pipe, from its lines that the report quotes, or None if that is unclear."""
        evidence = [e for finding in report["diagnoses"] for e in finding["evidence"] if e["node"] == node["name"]]
        quoted = {e["text"] for e in evidence if TIME.search(e.get("text", ""))}
        logs = [log for log, lines in self.lines(form).items() if quoted and quoted <= {line for _, line in lines}]
        return logs[0] if len(logs) == 1 else None
