#!/usr/bin/env python3
"""Continue broken logs through a repair and a healthy week, and check what zlog says about the whole history.

usage: score [--zlog PATH] [--seed N] [--sample N] [--case REGEX] [--only CHECK]... [--max-failing F]
             [--writes N] [--scenarios FILE] [--keep DIR] [--verbose]

A scenario starts from a recording, and has several ways to go on. Their messages are mostly recorded, but the sequence
is composed. scenarios.yaml describes the form. The seed varies the pauses, the activity and the later incident.

  10m, day, week  That long after a repair, every finding is resolved, and no destructive step is offered.
  journal         The same for one node's journal on standard input, after a day. The status may be unknown.
  after           --after exits with 0 ten minutes after the repair, given the whole logs.
  after-new       The same, given only the new part.
  next            A day after the repair, something else breaks. It leads, and its plan resets nothing.
  futile          After an attempt that repairs nothing, a finding is still open, and --after does not exit with 0.
  halfway         At each `check` in a repair, the plan neither repeats nor undoes a step, and still adds the node.
  routine         The same operations on a healthy cluster leave nothing open. This also checks the generator.
  pair            A fault follows a repaired or ignored one by two minutes to a week. It is open, and the first is not.
  busy            Many ordinary writes around a fault, a repair or a harmless error do not change the answer.

  --case REGEX     run the matching SCENARIO/WAY
  --sample N       run N of those ways, N pairs and one busy cluster, which the seed chooses
  --writes N       the writes of a busy cluster (default 200000)
  --max-failing F  the share of checks that may fail (default 0); no `routine`, `futile`, `pair` or `busy` check may
  --keep DIR       save the logs and reports in DIR/SCENARIO/WAY/VIEW, and all grades in DIR/grades.tsv
  --verbose        also list what passes

Exit status: 0 if enough checks pass, 1 if not, 2 if the arguments are wrong or zlog writes no report.
"""

import argparse
import os
import random
import re
import shutil
import sys
import tempfile
from collections import Counter
from pathlib import Path

import yaml
from aftermath.checks import CHECKS, NoReport, Scorer
from aftermath.hiding import BUSY, pair_names, score_busy, score_pair

KINDS = ("repairs", "silent", "loud", "routine")
FATAL = ("routine", "futile", "pair", "busy")  # a false alarm, or a false "resolved"


def select_ways(scenarios, args):
    """Yield each scenario that is to run, with the kinds and names of its chosen ways."""
    ways = [
        (scenario, kind, name)
        for scenario in scenarios
        for kind in KINDS
        for name in scenario.get(kind, {})
        if re.search(args.case, f"{scenario['name']}/{name}")
    ]
    if args.sample:
        # Each way draws its own rank, so that a new scenario changes little of a sample.
        ways.sort(key=lambda way: random.Random(f"{args.seed}/{way[0]['name']}/{way[2]}").random())
        ways = ways[: args.sample]
    for scenario in scenarios:
        if chosen := [(kind, name) for owner, kind, name in ways if owner is scenario]:
            yield scenario, chosen


def score_hiding(scorer, args):
    for check, names, sample, score in [
        ("pair", pair_names(), args.sample, score_pair),
        ("busy", [f"busy/{name}" for name in BUSY], args.sample and 1, score_busy),
    ]:
        chosen = [name for name in names if scorer.wants(check) and re.search(args.case, name)]
        for name in sorted(chosen, key=lambda name: random.Random(f"{args.seed}/{name}").random())[:sample]:
            scorer.way = name
            score(scorer)


def tally(grades):
    total = Counter(grade.check for grade in grades)
    passed = Counter(grade.check for grade in grades if grade.passed)
    harmful = sum(grade.check == "day" and "OFFERS" in grade.detail for grade in grades)
    counts = ", ".join(f"{check} {passed[check]}/{total[check]}" for check in CHECKS if total[check])
    return f"{passed.total()} of {total.total()} pass: {counts}; destructive steps after a day: {harmful}"


def is_acceptable(grades, max_failing):
    failed = [grade for grade in grades if not grade.passed]
    return len(failed) / len(grades) <= max_failing and not any(grade.check in FATAL for grade in failed)


def main():
    parser = argparse.ArgumentParser(usage=argparse.SUPPRESS, add_help=False)
    parser.add_argument("-h", "--help", action="store_true")
    parser.add_argument("--zlog", default="zlog")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--sample", type=int)
    parser.add_argument("--writes", type=int, default=200_000)
    parser.add_argument("--case", default="")
    parser.add_argument("--only", action="append", choices=CHECKS)
    parser.add_argument("--max-failing", type=float, default=0)
    parser.add_argument("--scenarios", type=Path, default=Path(__file__).resolve().with_name("scenarios.yaml"))
    parser.add_argument("--keep", type=Path)
    parser.add_argument("--verbose", action="store_true")
    args = parser.parse_args()
    if args.help:
        print(__doc__, end="")
        return 0
    args.zlog = os.path.abspath(shutil.which(args.zlog) or parser.error(f"cannot run {args.zlog}"))

    with tempfile.TemporaryDirectory() as scratch:
        scorer = Scorer(args, args.keep or Path(scratch))
        try:
            for scenario, ways in select_ways(yaml.safe_load(args.scenarios.read_text()), args):
                scorer.score(scenario, ways)
            score_hiding(scorer, args)
        except NoReport as error:
            parser.error(f"zlog wrote no report for {error}")
        if not scorer.grades:
            parser.error("nothing was selected")
        (scorer.folder / "grades.tsv").write_text("".join("\t".join(map(str, row)) + "\n" for row in scorer.grades))
    print(tally(scorer.grades))
    return 0 if is_acceptable(scorer.grades, args.max_failing) else 1


if __name__ == "__main__":
    sys.exit(main())
