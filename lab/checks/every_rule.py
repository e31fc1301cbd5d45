#!/usr/bin/env python3
"""Run every rule from a log to an answer, and check what should hold for all rules. No labels are needed.

usage: score [--zlog BIN] [--pack DIR] [--seed N] [--sample N] [--only CHECK]... [--rule ID]...
             [--keep DIR] [--verbose] [--max-failing RATE]

For each signature of a controller, router or tunneler that can be a finding, this builds a line from a sample, a text
or the frames, and splices it into a healthy log of that program. The seed chooses among a rule's samples and texts.
The lines of the CLI, Windows, zrok and deployments are pasted without a log, and get only `wins` and `plan`.
Each rule is one case, and so is each of a few crashes that no rule knows.

  wins      A failure that lasts until the log ends is not healthy, and its rule or an equivalent leads.
  crash     A log that ends in a crash, with or without an error before it, is not healthy, and the answer says so.
  recovers  After a restart and three healthy hours, the failure is not ongoing, and --after agrees with the diagnosis.
            After a futile restart, it is still ongoing.
  confirms  If the plan ends with --after or with a process that must stay up, those three hours satisfy --after, or
            it names a line that the program can log.
  plan      The answer skips no repair silently, leaves no placeholder for a known value, and names the right unit.
            It has no Linux command for Windows, no file as a host, and no placeholder with an internal name.
  inner     An unknown inner error is quoted in the headline or the summary.

  --pack DIR          the checkout that BIN was built from (default: this one)
  --sample N          check N random rules; 100 take about 45 seconds of CPU time
  --keep DIR          save each rule's logs and answers in DIR/ID
  --verbose           list each failure and each skipped rule
  --max-failing RATE  the share of cases that may fail each check, such as 0.02 (default 0)

Exit status: 0 if every check is within the rate, 1 if not, 2 for wrong arguments or an unhealthy base log.
"""

import argparse
import os
import random
import shutil
import sys
import tempfile
from collections import Counter
from pathlib import Path

from everyrule.cases import NoAnswer, build_cases, verify_healthy
from everyrule.checks import CHECKS, run_checks
from everyrule.common import HOME
from everyrule.pack import load_pack


def report(cases, results, skipped, args):
    """Print the results, and return whether every check is within the allowed rate."""
    if args.verbose:
        for name in skipped:
            print(f"skipped\t{name}\tno line can be built")
        for case, result in zip(cases, results):
            for name, failures in result.items():
                for kind, detail in failures:
                    print(name, case.rule["id"], case.program.name, case.failure.origin, kind, detail, sep="\t")
    passed = any(results)
    for name in args.only:
        checked = [result[name] for result in results if name in result]
        failing = sum(map(bool, checked))
        rate = failing / max(len(checked), 1)
        kinds = Counter(kind for failures in checked for kind in dict(failures))
        details = ", ".join(f"{kind} {count}" for kind, count in kinds.most_common())
        print(f"{name:9}{failing:4} of {len(checked):4} fail {rate:6.1%}  {details}".rstrip())
        passed = passed and rate <= args.max_failing
    failing = sum(any(result.values()) for result in results)
    print(f"{failing} of {len(cases)} cases fail a check (seed {args.seed}, {len(skipped)} skipped)")
    return passed


def main():
    parser = argparse.ArgumentParser(usage=argparse.SUPPRESS, add_help=False)
    parser.add_argument("-h", "--help", action="store_true")
    parser.add_argument("--zlog", default="zlog")
    parser.add_argument("--pack", type=Path, default=HOME)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--sample", type=int)
    parser.add_argument("--only", action="append", choices=CHECKS)
    parser.add_argument("--rule", action="append")
    parser.add_argument("--keep", type=Path)
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("--max-failing", type=float, default=0)
    args = parser.parse_args()
    if args.help:
        print(__doc__, end="")
        return 0
    args.only = args.only or list(CHECKS)
    args.zlog = os.path.abspath(shutil.which(args.zlog) or parser.error(f"cannot run {args.zlog}"))
    start = args.pack.resolve()
    root = next((path for path in (start, *start.parents) if (path / "pack/shared").is_dir()), None)
    pack = load_pack(root or parser.error(f"{args.pack} is not in a checkout of zlog; use --pack"))

    with tempfile.TemporaryDirectory() as scratch:
        directory = args.keep or Path(scratch)
        cases, skipped = build_cases(args, pack, directory)
        if args.rule:
            cases, skipped = [case for case in cases if case.rule["id"] in args.rule], []
            if missing := set(args.rule) - {case.rule["id"] for case in cases}:
                parser.error("no line can be built for " + ", ".join(sorted(missing)))
        if args.sample:
            cases = random.Random(args.seed).sample(cases, min(args.sample, len(cases)))
        try:
            verify_healthy(args, directory)
        except NoAnswer as error:
            parser.error(f"a healthy log did not get a healthy verdict: {error}")
        results = [run_checks(case, args.only, args.keep) for case in cases]
    return 0 if report(cases, results, skipped, args) else 1


if __name__ == "__main__":
    sys.exit(main())
