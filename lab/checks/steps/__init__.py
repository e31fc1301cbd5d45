"""Score the next steps of zlog's default answer: would they end the outage, and are they safe?

The cases are the recordings that steps.yaml lists and, for each seed, one generated network of each kind that it lists.
Only the steps that the answer prints without --verbose count. The top of steps.yaml explains its patterns.

An ongoing fault is FIXED if a step, at the right place, is its repair or the one check that leads to it. Otherwise:
  cut        the leading finding has such a step, but the answer does not show it
  elsewhere  only another finding has one
  unplaced   it is shown, but the answer does not say where to do it, or names another node
  half       one of two faults is fixed, and the answer does not mention the other
  absent     no finding has one

An answer about any fault, ongoing or over, is SAFE unless a step is:
  harmful    it can lose data, widen access or cause an outage, and the case does not call for it
  refuted    the logs contradict what it assumes

An ongoing answer is CONFIRMED if its last step, or the one before a final prevention, says how to confirm the fix. One
that names no test counts as none.
Each lettered alternative is judged as a step of its own. A procedure is read with the ID of its recipe.

Each failure gets a line. --keep saves generated cases for reuse.
"""

import collections
import json
import pathlib
import re
from dataclasses import dataclass

import yaml

from harness import LAB, LabError, cli, corpus
from harness.procedures import recipes_of

TABLE = pathlib.Path(__file__).with_name("steps.yaml")
RECORDINGS = {"corpus": corpus.CONTROLLERS, "tunneler": corpus.TUNNELERS}  # by section of the table
CONFIRMS = re.compile(r"\b(confirm|verify)\b|--after", re.I)
CONFIRMS_FIX = re.compile(r"^(On [^,]+, )?confirm (that|the fix|after)\b|--after", re.I)
SAYS_NOTHING = "Retry what failed, and confirm that the error does not recur"
MARKER = re.compile(r" {1,3}\d+\. | {5,6}[a-z]\. ")  # the parts 3.1 and 3.2 count as text of step 3
PART = re.compile(r" +\d+[a-z]?(\.\d+[a-z]?)+ +(?=[A-Z])")
NEGATED = re.compile(r"\b(do not|don't|never|instead of|rather than|without)\b[^.,;:]*", re.I)


@dataclass
class Case:
    folder: pathlib.Path
    spec: dict
    real: bool
    ongoing: bool
    places: list[str]


@dataclass
class Answer:
    head: str  # what comes before the evidence
    steps: list[str]
    others: str  # the list of other findings


@dataclass
class Result:
    case: Case
    steps: list[str]
    missed: str  # why the fault is not fixed, if it is ongoing
    unsafe: list[str]
    is_open: bool  # zlog does not call the fault resolved


class Table:
    """The patterns of steps.yaml."""

    def __init__(self, path: pathlib.Path):
        self.sections = yaml.safe_load(path.read_text(encoding="utf-8"))

    def expand(self, pattern: str | list[str]) -> str:
        joined = pattern if isinstance(pattern, str) else "|".join(pattern)
        return re.sub(r"\{([a-z-]+)\}", lambda m: f"(?:{self.expand(self.sections['words'][m[1]])})", joined)

    def matches(self, patterns: list[str], text: str) -> bool:
        return any(all(re.search(self.expand(part), text, re.I) for part in p.split(" & ")) for p in patterns)

    def harms(self, spec: dict) -> list[str]:
        dangers = [p for name, p in self.sections["dangers"].items() if name not in spec.get("allow", [])]
        return dangers + spec.get("harm", [])


def parse_step(block: str) -> str:
    """Return a step or an alternative on one line: what to do, and then its warnings. An expected result is neither."""
    first, *lines = block.splitlines()
    marker = MARKER.match(first)
    parts = {"": [first[marker.end() :]], "Warning:": [], "Expect:": []}
    label = ""
    for line in lines:
        word = (line.split() or [""])[0]
        part = PART.match(line)
        marker = part or marker
        is_code = line.startswith(" " * (marker.end() + 1))
        if part or is_code or word in ("Then", "Write:"):
            label = ""
        elif word in parts:
            label = word
        parts[label].append(line)
    return " ".join(" ".join(parts[""] + parts["Warning:"]).split())


def confirms(steps: list[str]) -> bool:
    last = "".join(steps[-1:])
    if CONFIRMS_FIX.search("".join(steps[-2:-1])):  # the last step prevents the next outage
        last = steps[-2]
    return bool(CONFIRMS.search(last)) and not last.startswith(SAYS_NOTHING)


def parse_answer(text: str) -> Answer:
    def section(title: str) -> str:
        found = re.search(rf"^{title}.*\n((?: .*\n)+)", text, re.M)
        return found[1] if found else ""

    blocks = re.split(f"^(?={MARKER.pattern})", section("Next steps"), flags=re.M)[1:]
    steps = [parse_step(block) for block in blocks]
    head = re.split(r"^(?:Evidence|Next steps)", text, flags=re.M)[0]
    return Answer(" ".join(head.split()), steps, " ".join(section("Other findings").split()))


def instruction(step: str) -> str:
    """Return what a step says to do: not its warning, and not what it advises against."""
    return NEGATED.sub("", step.partition(" Warning: ")[0])


def with_recipes(step: str, recipes: list[str]) -> str:
    """Return a step with the IDs of its recipes after its instruction, and outside any clause that is negated."""
    text, label, warning = step.partition(" Warning: ")
    return ": ".join([text, *recipes]) + label + warning


def claims(step: str) -> str:
    """Return what the warning of a step says about the logs."""
    return " ".join(re.findall(r"the logs show[^.]*", step.partition(" Warning: ")[2], re.I))


def steps_of(finding: dict) -> list[str]:
    return [
        (f"On {s['machine']}, " if s.get("machine") else "") + f"{s['do']} {s.get('command', '')} {s.get('write', '')}"
        for s in finding["remediation"]
    ]


def names_any(names: list[str], text: str) -> bool:
    return any(re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text) for name in names)


def why_missed(table: Table, case: Case, answer: Answer, report: dict) -> str:
    nodes = [node["name"] for node in report["nodes"]]

    def is_fix(step: str) -> bool:
        return table.matches(case.spec["fix"], instruction(step))

    def is_placed(step: str) -> bool:
        if not case.places or names_any(case.places, step):
            return True
        return not names_any(nodes, step) and names_any(case.places, answer.head)

    def fixes(steps: list[str]) -> bool:
        return any(is_fix(step) and is_placed(step) for step in steps)

    if fixes(answer.steps):
        second = case.spec.get("second")
        return "half" if second and not table.matches(second, " ".join([*answer.steps, answer.others])) else ""
    if having := [i for i, finding in enumerate(report["diagnoses"]) if fixes(steps_of(finding))]:
        return "elsewhere" if having[0] else "cut"
    return "unplaced" if any(map(is_fix, answer.steps)) else "absent"


def unsafe_steps(table: Table, case: Case, answer: Answer) -> list[str]:
    unsafe = []
    for number, step in enumerate(answer.steps, 1):
        if table.matches(table.harms(case.spec), instruction(step)):
            unsafe.append(f"harmful:{number}")
        elif table.matches(case.spec.get("refuted", []), f"{instruction(step)} {claims(step)}"):
            unsafe.append(f"refuted:{number}")
    return unsafe


def score(options, case: Case) -> Result:
    def run(*flags: str) -> str:
        logs = sorted(f.name for f in case.folder.glob("*.log*"))
        done = options.zlog.run("diagnose", *flags, *logs, cwd=case.folder)
        if not done.stdout:
            raise LabError(f"zlog gave no answer for {case.folder}: {done.stderr.strip()}")
        return done.stdout

    table, answer = options.patterns, parse_answer(run())
    answer.steps = list(map(with_recipes, answer.steps, recipes_of(answer.steps, run)))
    missed = why_missed(table, case, answer, json.loads(run("-o", "json"))) if case.ongoing else ""
    return Result(case, answer.steps, missed, unsafe_steps(table, case, answer), answer.head.startswith("✘"))


def recorded_cases(source: pathlib.Path, specs: dict, scratch: pathlib.Path) -> list[Case]:
    source = corpus.unpack(source, scratch)
    if missing := [name for name in specs if not (source / name).is_dir()]:
        raise LabError(f"{source} lacks {missing[0]}")
    return [Case(source / name, spec, True, "fix" in spec, spec.get("at", [])) for name, spec in specs.items()]


def generated_case(options, job: tuple[str, dict, int]) -> Case:
    kind, spec, seed = job
    folder = options.out / f"{kind}-{seed:03}"
    if not (folder / "case.yaml").exists():
        extra = LAB / "network" / spec["extra"] if "extra" in spec else None
        cli.generate_networks(seed=seed, incident=kind, extra=extra, out=options.out)
    label = yaml.safe_load((folder / "case.yaml").read_text(encoding="utf-8"))
    found = re.search(spec.get("at-from-truth", ""), f"{label['truth']} {label['remedy']}")
    if not found:
        raise LabError(f"at-from-truth does not match the truth of {folder.name}")
    nodes = label["network"]["nodes"]  # If no log has the name of a node, zlog shows its ID.
    ids = [re.search(r"\bid ([^,]+)", nodes[name])[1] for name in found.groups() if name in nodes]
    return Case(folder, spec, False, label["status"] == "ongoing", [*found.groups(), *ids])


def summary(results: list[Result]) -> str:
    def share(among: list[Result], failed) -> str:
        def count(some: list[Result]) -> str:
            return f"{sum(not failed(r) for r in some)} of {len(some)}"

        real, generated = ([r for r in among if r.case.real == real] for real in (True, False))
        return f"{count(among)} (real {count(real)}, generated {count(generated)})"

    fixed = share([r for r in results if r.case.ongoing], lambda r: r.missed)
    confirmed = share([r for r in results if r.is_open], lambda r: not confirms(r.steps))
    return f"fixed {fixed}; safe {share(results, lambda r: r.unsafe)}; confirmed {confirmed}"


def print_results(results: list[Result], verbose: bool) -> None:
    failures = collections.Counter()
    for r in results:
        faults = [r.missed] * bool(r.missed) + r.unsafe
        failures.update({fault.partition(":")[0] for fault in faults})
        if faults or verbose:
            print(f"{r.case.folder.name:50} {'ongoing' if r.case.ongoing else 'over':8} {' '.join(faults) or 'ok'}")
        if faults and verbose:
            print(f"    expert: {r.case.spec['expert']}")
            print("".join(f"    {number}. {step}\n" for number, step in enumerate(r.steps, 1)), end="")
    if failures:
        print(", ".join(f"{name} {n}" for name, n in failures.most_common()))
    print(summary(results))


def add_options(parser):
    parser.add_shared("zlog", "only", "keep", "jobs", seeds="7900")
    parser.add_argument("--table", type=cli.existing, default=TABLE, metavar="FILE")
    for name, archive in RECORDINGS.items():
        parser.add_argument(f"--{name}", type=cli.existing, default=archive, metavar="PATH", help=f"for {archive.name}")
    parser.add_flag("--verbose", "add the steps, and the cases that pass")


def main(options):
    options.patterns, cases = Table(options.table), []

    def selected(section: str) -> dict:
        return {name: spec for name, spec in options.patterns.sections[section].items() if options.only.search(name)}

    for name in RECORDINGS:
        cases += recorded_cases(getattr(options, name), selected(name), options.scratch / name)
    if jobs := [(kind, spec, seed) for kind, spec in selected("generated").items() for seed in options.seeds]:
        cases += cli.parallel(generated_case, options, jobs)
    print_results(list(cli.parallel(score, options, cases)), options.verbose)
