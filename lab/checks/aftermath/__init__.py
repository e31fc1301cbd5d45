"""Continue broken logs through a repair and a healthy week, and check what zlog says about the whole history.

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

A case is named SCENARIO/WAY. --sample N runs N ways, N pairs and one busy cluster. No `routine`, `futile`, `pair` or
`busy` check may fail, whatever --max-failing allows. --keep saves the logs and reports in DIR/SCENARIO/WAY/VIEW, and
all grades in DIR/grades.tsv.

Exit status: 0 if enough checks pass, 1 if not, 2 if the arguments are wrong or zlog writes no report.
"""

import random
from collections import Counter
from pathlib import Path

import yaml

from harness import LabError, cli

from .checks import CHECKS, Scorer
from .hiding import BUSY, pair_names, score_busy, score_pair

SCENARIOS = Path(__file__).with_name("scenarios.yaml")
KINDS = ("repairs", "silent", "loud", "routine")
FATAL = ("routine", "futile", "pair", "busy")  # a false alarm, or a false "resolved"


def select_ways(scenarios, options):
    """Yield each scenario that is to run, with the kinds and names of its chosen ways."""
    ways = [
        (scenario, kind, name)
        for scenario in scenarios
        for kind in KINDS
        for name in scenario.get(kind, {})
        if options.only.search(f"{scenario['name']}/{name}")
    ]
    if options.sample:
        # Each way draws its own rank, so that a new scenario changes little of a sample.
        ways.sort(key=lambda way: random.Random(f"{options.seed}/{way[0]['name']}/{way[2]}").random())
        ways = ways[: options.sample]
    for scenario in scenarios:
        if chosen := [(kind, name) for owner, kind, name in ways if owner is scenario]:
            yield scenario, chosen


def score_hiding(scorer, options):
    for check, names, sample, score in [
        ("pair", pair_names(), options.sample, score_pair),
        ("busy", [f"busy/{name}" for name in BUSY], options.sample and 1, score_busy),
    ]:
        chosen = [name for name in names if scorer.wants(check) and options.only.search(name)]
        for name in sorted(chosen, key=lambda name: random.Random(f"{options.seed}/{name}").random())[:sample]:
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


def add_options(parser):
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "max_failing")
    parser.add_checks(CHECKS)
    parser.add_argument("--writes", type=int, default=200_000, help="of a busy cluster (default: %(default)s)")
    parser.add_argument("--scenarios", type=cli.existing, default=SCENARIOS, metavar="FILE")
    parser.add_flag("--verbose", "also list what passes")


def main(options):
    scorer = Scorer(options, options.out)
    for scenario, ways in select_ways(yaml.safe_load(options.scenarios.read_text()), options):
        scorer.score(scenario, ways)
    score_hiding(scorer, options)
    if not scorer.grades:
        raise LabError("no cases")
    (options.out / "grades.tsv").write_text("".join("\t".join(map(str, row)) + "\n" for row in scorer.grades))
    print(tally(scorer.grades))
    return not is_acceptable(scorer.grades, options.max_failing)
