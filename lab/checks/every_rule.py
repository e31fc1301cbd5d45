"""Run every rule from a log to an answer, and check what should hold for all rules. No labels are needed.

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

100 rules take about 45 seconds of CPU time. --max-failing applies to each check. --keep saves each rule's logs and
answers in DIR/ID.

Exit status: 0 if every check is within the rate, 1 if not, 2 for wrong arguments or an unhealthy base log.
"""

import random
from collections import Counter

from everyrule.cases import NoAnswer, build_cases, verify_healthy
from everyrule.checks import CHECKS, run_checks
from everyrule.pack import load_pack

from harness import PROJECT, LabError, cli


def report(cases, results, skipped, options):
    """Print the results, and return whether every check is within the allowed rate."""
    if options.verbose:
        for name in skipped:
            print(f"skipped\t{name}\tno line can be built")
        for case, result in zip(cases, results):
            for name, failures in result.items():
                for kind, detail in failures:
                    print(name, case.rule["id"], case.program.name, case.failure.origin, kind, detail, sep="\t")
    passed = any(results)
    for name in options.check:
        checked = [result[name] for result in results if name in result]
        failing = sum(map(bool, checked))
        rate = failing / max(len(checked), 1)
        kinds = Counter(kind for failures in checked for kind in dict(failures))
        details = ", ".join(f"{kind} {count}" for kind, count in kinds.most_common())
        print(f"{name:9}{failing:4} of {len(checked):4} fail {rate:6.1%}  {details}".rstrip())
        passed = passed and rate <= options.max_failing
    failing = sum(any(result.values()) for result in results)
    print(f"{failing} of {len(cases)} cases fail a check (seed {options.seed}, {len(skipped)} skipped)")
    return passed


def add_options(parser):
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "max_failing")
    parser.add_checks(CHECKS)
    parser.add_argument("--pack", type=cli.existing, default=PROJECT, metavar="DIR", help="the checkout of that build")
    parser.add_flag("--verbose", "list each failure and each skipped rule")


def main(options):
    options.check = options.check or list(CHECKS)
    if not (root := next((p for p in (options.pack, *options.pack.parents) if (p / "pack/shared").is_dir()), None)):
        raise LabError(f"{options.pack} is not in a checkout of zlog")

    cases, skipped = build_cases(options, load_pack(root), options.out)
    skipped = [name for name in skipped if options.only.search(name)]
    if not (cases := [case for case in cases if options.only.search(case.rule["id"])]):
        raise LabError("no line can be built for such a rule")
    if options.sample:
        cases = random.Random(options.seed).sample(cases, min(options.sample, len(cases)))
    try:
        verify_healthy(options, options.out)
    except NoAnswer as error:
        raise LabError(f"a healthy log did not get a healthy verdict: {error}") from error
    results = [run_checks(case, options.check, options.keep) for case in cases]
    return not report(cases, results, skipped, options)
