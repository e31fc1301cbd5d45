"""Shorten one log of a case at a time, and check that the answer does not take the start of that log for an event.

A case is used if it has several logs. A log is shortened if the first finding quotes it. Its deciding message is the
key line of that finding, or else the first line that is quoted from it.

  previous  the log begins with the last process that logs the deciding message, as with kubectl logs --previous
  half      it begins near the middle of the repeats of that message, as with --tail or journalctl -n
  end       it has only the last tenth of them, but at least three

A form counts only if it still has the deciding message, and the deciding line of case.yaml if that is in this log. It
must also keep its dates, and begin at least 20 seconds after a line of the incident that the reference quotes from
another log. So the remaining logs still show both the cause and its earlier symptoms.

No labels are needed. The reference is zlog's answer for the whole logs. A form fails in one of these ways:

  other finding  the first finding is another one, or there is none
  split          there are more findings that are no consequences
  misdated       the incident begins in the shortened log, without "at least"

A late start with "at least" is counted as "vague", but is no failure. A few failures are unfair, because the first
finding needs more than its deciding message, such as three starts for a crash loop.

--keep saves the failing forms. Run zlog on all files of one.

Exit status: 1 if no form counts, or if more than the share given by --max-failing fail.
"""

import collections
import dataclasses
import datetime
import json
import pathlib
import random
import re
import tempfile

from harness import cli, corpus
from harness.zlog import Zlog, headline, problems

LOGS = {".log", ".txt", ".journal"}
START = re.compile(r"starting ziti[- ](controller|router)|Ziti C SDK version .* starting at")
FRAGMENT = re.compile(r"""^deciding_line:\n +file: ["']?(.*?)["']?\n +fragment: (.*)$""", re.MULTILINE)
WORD = re.compile(r"\b[A-Za-z]{3,}\b")
SECOND = datetime.timedelta(seconds=1)
LATE = 20 * SECOND  # a form begins at least this long after the first symptom in another log
SLACK = 10 * SECOND  # times that are closer than this are the same
SIMILAR = 0.85  # the share of their words that two lines with the same message have in common
MIN_REPEATS = 3
CONTEXT = 20  # a tail begins at most this many lines before a deciding message
FAILURES = ["other finding", "split", "misdated"]
LESSER = ["vague"]
DELAYS = {"under 3m": 180 * SECOND, "3m to 20m": 1200 * SECOND, "over 20m": datetime.timedelta.max}


@dataclasses.dataclass
class Answer:
    """What zlog said."""

    verdict: str
    findings: list[dict]  # without the notes
    sources: dict[str, dict]

    def lead(self) -> dict:
        return self.findings[0] if self.findings else {}

    def name(self) -> str:
        return self.lead().get("fault") or self.lead().get("id", "")

    def start(self) -> datetime.datetime | None:
        return parse_time(self.lead().get("from") or self.lead().get("first"))

    def roots(self) -> list[str]:
        return [finding["id"] for finding in self.findings if finding["role"] in ("root-cause", "contributing")]

    def first_symptom(self, besides: str) -> datetime.datetime | None:
        """Return the time of the first line of the incident that is quoted from any log but one."""
        ids = {self.lead()["id"], *self.lead()["explains"]}
        quotes = [quote for finding in self.findings if finding["id"] in ids for quote in finding["evidence"]]
        times = [parse_time(quote["time"]) for quote in quotes if quote.get("time") and quote["source"] != besides]
        return min((time for time in times if time >= self.start() - SLACK), default=None)

    def __str__(self) -> str:
        if not (lead := self.lead()):
            return self.verdict
        since = ("at least " if lead.get("from_at_least") else "") + (f"{self.start():%T}" if self.start() else "?")
        others = "".join(f" + {name}" for name in self.roots()[1:])
        return f"{self.name()} since {since}: {headline(lead)}{others}"


@dataclasses.dataclass
class Result:
    case: pathlib.Path
    form: str
    delay: str  # how long after the first symptom in another log the shortened log begins
    flaw: str
    text: str


def parse_time(text: str | None) -> datetime.datetime | None:
    return datetime.datetime.fromisoformat(text) if text else None


def find_cases(path: pathlib.Path) -> list[pathlib.Path]:
    names = [pathlib.Path(file.name.removesuffix(".gz")) for file in corpus.inputs(path)]
    if logs := [name for name in names if name.suffix in LOGS]:
        return [path] if len(logs) > 1 else []
    return [case for child in sorted(path.iterdir()) if child.is_dir() for case in find_cases(child)]


def ask(zlog: Zlog, files: dict[str, bytes]) -> Answer:
    with tempfile.TemporaryDirectory() as directory:
        corpus.write_files(pathlib.Path(directory), files)
        report = zlog.report("diagnose", *files, cwd=directory)
    sources = {source["name"]: source for source in report.get("sources", [])}
    return Answer(report.get("verdict", "no answer"), problems(report), sources)


def repeats(lines: list[str], quote: dict) -> list[int]:
    """Return the indexes of the lines that have the same message as a quoted line."""
    model = lines[quote["line"] - 1]
    phrase = quote["phrase"] if quote.get("phrase", "\n") in model else ""
    words = set(WORD.findall(model))
    candidates = ((i, set(WORD.findall(line))) for i, line in enumerate(lines) if phrase in line)
    return [i for i, other in candidates if len(words & other) >= SIMILAR * len(words | other)]


def labelled_fragment(case: pathlib.Path, log: str) -> str:
    """Return the deciding text that case.yaml expects in a log, or ""."""
    found = (case / "case.yaml").exists() and FRAGMENT.search((case / "case.yaml").read_text())
    if not found or found[1] != log:
        return ""
    return json.loads(found[2]) if found[2].startswith('"') else found[2].strip("'")


def cuts(lines: list[str], deciding: list[int], chance: random.Random) -> dict[str, int]:
    """Return the index of the first line of each form."""

    def before(n: int) -> int:
        return chance.randint(max(deciding[n - 1] + 1 if n else 0, deciding[n] - CONTEXT), deciding[n])

    latest = max(0, len(deciding) - max(MIN_REPEATS, len(deciding) // 10))
    starts = [i for i, line in enumerate(lines[: deciding[-1] + 1]) if START.search(line)]
    forms = {"previous": starts[-1] if starts else 0, "end": before(latest)}
    if (middle := int(len(deciding) * chance.uniform(0.35, 0.65))) < latest:
        forms["half"] = before(middle)
    return {form: first for form, first in forms.items() if first}


def flaw(got: Answer, whole: Answer, cut: datetime.datetime) -> str:
    """Return what is wrong with the answer for a shortened log, or "" if nothing is."""
    if got.name() != whole.name() and got.lead().get("id") != whole.lead()["id"]:
        return "other finding"
    if len(got.roots()) > len(whole.roots()):
        return "split"
    if not got.start() or got.start() < cut - SLACK:
        return ""
    return "vague" if got.lead().get("from_at_least") else "misdated"


def check(options, case: pathlib.Path) -> list[Result]:
    files = corpus.read_inputs(case)
    whole = ask(options.zlog, files)
    if not whole.start():
        return []

    deciding = {}
    for quote in sorted(whole.lead()["evidence"], key=lambda quote: not quote.get("key")):
        if quote.get("line") and whole.sources.get(quote["source"], {}).get("last") and quote["source"] in files:
            deciding.setdefault(quote["source"], quote)

    results = []
    for log, quote in deciding.items():
        if not whole.first_symptom(besides=log):
            continue
        lines = corpus.decode(files[log]).split("\n")
        chance = random.Random(f"{options.seed} {case.name} {log}")
        for form, first in cuts(lines, repeats(lines, quote), chance).items():
            if labelled_fragment(case, log) in (text := "\n".join(lines[first:])):
                results += try_form(options, case, whole, log, form, files | {log: text.encode()})
    return results


def try_form(options, case: pathlib.Path, whole: Answer, log: str, form: str, files: dict[str, bytes]) -> list[Result]:
    """Return the result for a case in which one log is shortened, or nothing if that form does not count."""
    got = ask(options.zlog, files)
    source = got.sources.get(log, {})
    if not source.get("last") or abs(parse_time(source["last"]) - parse_time(whole.sources[log]["last"])) > SLACK:
        return []
    cut = parse_time(source["first"])
    if (delay := cut - whole.first_symptom(besides=log)) < LATE:
        return []

    found, name = flaw(got, whole, cut), f"{case.name}/{log}-{form}"
    if found in FAILURES and options.keep:
        corpus.write_files(options.keep / name, files)
    text = f"{name}: {found}, cut at {cut:%T}\n    got  {got}\n    want {whole}"
    return [Result(case, form, next(name for name, limit in DELAYS.items() if delay < limit), found, text)]


def add_options(parser):
    parser.add_corpora("a case, or a directory or archive of them (default: all recordings)", *corpus.RECORDED)
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "jobs", "max_failing")


def main(options):
    directories = corpus.directories(options)
    found = [case for path in directories for case in find_cases(path) if options.only.search(case.name)]
    cases = corpus.sample(found, options)
    results = [result for of_case in cli.parallel(check, options, cases) for result in of_case]

    failures = [result for result in results if result.flaw in FAILURES]
    for result in failures:
        print(result.text)

    groups = {name: [r for r in results if name in (r.form, r.delay)] for name in ["previous", "half", "end", *DELAYS]}
    groups |= {path.name: [r for r in results if r.case.is_relative_to(path)] for path in directories}
    print(f"\n{'':18} {'forms':>5} {'fail':>5}" + "".join(f" {name:>13}" for name in FAILURES + LESSER))
    for name, group in (groups | {"all": results}).items():
        counts = collections.Counter(result.flaw for result in group)
        failed = sum(counts[name] for name in FAILURES)
        print(f"{name:18} {len(group):5} {failed:5}" + "".join(f" {counts[name]:13}" for name in FAILURES + LESSER))
    used, failing = {result.case for result in results}, {result.case for result in failures}
    print(f"\n{len(used)} of {len(cases)} cases have a form, and {len(failing)} have one that fails")
    print(f"{len(failures)} of {len(results)} forms fail")
    return len(failures) > options.max_failing * len(results) or not results
