"""Compare the answers of two builds of zlog.

It lists the cases whose answers differ, and exits with 1 if there are any. An answer is its verdict and, for each
finding, the ID, severity, role, status, period and headline.
Every directory in or below a CORPUS that has a *.log or *.log.gz file, a case.yaml or an expect.json is a case.

--side-by-side prepares a blind reading. It draws labelled cases whose default answers differ, and writes each to
OUT/read/NN.md with its label and both answers, in random order. Give the reader only OUT/read, whose README says how to
fill in grades.tsv. --tally then lists the cases that got worse, and exits with 1 if they exceed a tenth of the sample.
"""

import argparse
import collections
import csv
import difflib
import json
import pathlib
import random

from harness import LabError, cli, corpus
from harness.zlog import Zlog, headline

KEYS = ("id", "severity", "role", "status", "from", "until")
LABELS = ("case.yaml", "expect.json")  # beside a case's input
TRUTHS = (*LABELS, "truth.txt", "truth.json")
INSTRUCTIONS = """\
Each numbered file has what really happened, and two answers. Read them as a competent operator who is new to OpenZiti
and has this problem now. Fill in grades.tsv:

- `better`: A, B or same. Prefer the answer that is true, then the one that leads to the fix, then the one that is
  easier to read.
- `plan A` and `plan B`: yes if you could follow the steps from top to bottom, understand each command, and end the
  fault or get the missing evidence, with no needless, repeated, misordered or harmful step. Otherwise no. Write - if
  nothing is broken now.
- `why`: one sentence.
"""


def find_cases(directories: list[pathlib.Path]) -> list[pathlib.Path]:
    def folders_with(*patterns: str) -> set[pathlib.Path]:
        return {path.parent for top in directories for pattern in patterns for path in top.rglob(pattern)}

    labelled = folders_with(*LABELS)
    others = {folder for folder in folders_with("*.log", "*.log.gz") if labelled.isdisjoint(folder.parents)}
    return sorted(labelled | others)


def inputs(folder: pathlib.Path) -> list[str]:
    """Return a case's logs. Beside a label, any other file or directory is input too, such as a paste."""
    has_label = any((folder / name).exists() for name in LABELS)
    return sorted(
        path.name for path in folder.glob("*" if has_label else "*.log*") if path.name not in corpus.NOT_INPUT
    )


def truth(folder: pathlib.Path) -> str:
    """Return what really happened in a case, or "" if no file in its directory or the one above says so."""
    paths = (place / name for place in (folder, folder.parent) for name in TRUTHS)
    return next((path.read_text() for path in paths if path.exists()), "")


def answer(zlog: Zlog, folder: pathlib.Path, as_text: bool) -> list[str]:
    run = zlog.run("diagnose", "-o", "text" if as_text else "json", *inputs(folder), cwd=folder)
    if not run.stdout:
        return [f"no answer, exit status {run.returncode}", *run.stderr.splitlines()[:1]]
    if as_text:
        return (run.stdout + run.stderr).splitlines()
    report = json.loads(run.stdout)
    return [report["verdict"]] + [
        " ".join(d[key] for key in KEYS if d.get(key)) + ": " + headline(d) for d in report["diagnoses"]
    ]


def differences(options: argparse.Namespace, folder: pathlib.Path) -> list[str]:
    old, new = (answer(zlog, folder, options.text) for zlog in (options.old, options.zlog))
    lines = list(difflib.unified_diff(old, new, n=0))[2:]  # without the header
    return [line for line in lines if not line.startswith("@@")]


def list_differences(options: argparse.Namespace, cases: list[pathlib.Path]) -> int:
    different = 0
    for lines, folder in zip(cli.parallel(differences, options, cases), cases):
        if lines:
            different += 1
            print(folder, *lines, sep="\n  ", flush=True)
    print(f"{different} of {len(cases)} answers differ")
    return int(different > 0)


def prepare_reading(options: argparse.Namespace, cases: list[pathlib.Path]) -> int:
    cases = [case for case in cases if truth(case)]
    if not cases:
        raise LabError(f"no case has one of {', '.join(TRUTHS)}")
    read = options.side_by_side / "read"
    if read.exists():
        raise LabError(f"{read} exists, and may hold grades")
    read.mkdir(parents=True)
    rng = random.Random(options.seed)
    rng.shuffle(cases)
    key, unchanged = {}, 0
    for case in cases:
        if len(key) == options.sample:
            break
        old, new = ("\n".join(answer(zlog, case, as_text=True)) for zlog in (options.old, options.zlog))
        if old == new:
            unchanged += 1
            continue
        number, side = f"{len(key) + 1:02}", rng.choice("AB")
        first, second = (new, old) if side == "A" else (old, new)
        key[number] = {"case": str(case), "new": side}
        (read / f"{number}.md").write_text(f"# What happened\n\n{truth(case)}\n# A\n\n{first}\n\n# B\n\n{second}\n")
    (options.side_by_side / "key.json").write_text(json.dumps(key, indent=1))
    (read / "README.md").write_text(INSTRUCTIONS)
    rows = "".join(f"{number}\t\t\t\t\n" for number in key)
    (read / "grades.tsv").write_text("case\tbetter\tplan A\tplan B\twhy\n" + rows)
    print(f"{len(key)} pairs are in {read}; {unchanged} unchanged answers were passed over")
    return 0


def tally(out: pathlib.Path) -> int:
    key = json.loads((out / "key.json").read_text())
    lines = (out / "read/grades.tsv").read_text().splitlines()
    grades = {row["case"]: row for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)}
    count, new_plans, old_plans = collections.Counter(), collections.Counter(), collections.Counter()
    for number, pair in key.items():
        row, new, old = grades.get(number, {}), pair["new"], "AB".replace(pair["new"], "")
        outcome = {new: "better", old: "worse", "same": "same"}.get(row.get("better"))
        if not outcome:
            raise LabError(f"case {number} has no grade")
        count[outcome] += 1
        new_plans[row[f"plan {new}"]] += 1
        old_plans[row[f"plan {old}"]] += 1
        if outcome == "worse":
            print(f"WORSE {number} (new is {new}) {pair['case']}: {row['why']}")
    now, before = (f"{plans['yes']} of {plans['yes'] + plans['no']}" for plans in (new_plans, old_plans))
    outcomes = ", ".join(f"{count[outcome]} {outcome}" for outcome in ("better", "same", "worse"))
    print(f"{outcomes}; usable plans {now}, before {before}")
    return int(10 * count["worse"] > len(key))


def add_options(parser):
    parser.add_corpora("a directory or an archive")
    parser.add_argument("--old", type=Zlog, metavar="PATH", help="the build to compare with")
    parser.add_shared("zlog", "seed", "jobs", sample=40)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--text", action="store_true", help="compare the whole default answer")
    mode.add_argument("--side-by-side", type=cli.absolute, metavar="OUT")
    mode.add_argument("--tally", type=cli.existing, metavar="OUT")


def main(options):
    if options.tally:
        if not (options.tally / "key.json").exists():
            raise LabError(f"{options.tally} was not written by --side-by-side")
        return tally(options.tally)
    if not options.old or not options.corpora:
        raise LabError("--old and a CORPUS are required")
    cases = find_cases(corpus.directories(options))
    return prepare_reading(options, cases) if options.side_by_side else list_differences(options, cases)
