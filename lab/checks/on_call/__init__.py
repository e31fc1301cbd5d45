"""Cut labelled cases in time, as an operator sees them during an outage, and judge zlog's answers.

A seed has 58 cases from lab/network and lab/raft, which needs Go. A CORPUS of recordings, such as
lab/recordings/tunnelers.tar.xz, takes their place. Those without a common clock or repeated errors are skipped.
zlog gets "all" logs as files, or the last 15 minutes of "one" victim's log on standard input.
--keep saves every answer, and the input of each flagged one. It also reuses Raft cases, whose timing varies.

The checks, with false claims in capitals and omissions in small letters:
  early     The logs end 30 seconds to 15 minutes after their first failure line.
  window    The last 15 minutes ("since") or 200 lines ("tail"), after two minutes or "late", without the onset.
              GREEN, exit-0  healthy, or `?` with status 0, although the logs end failing (for `?`, since 90 seconds)
              RESOLVED       every alarm is resolved
              START          dated before the fault, or "ongoing since" where the lines merely begin
              INNOCENT, INVENTED, COUNT, QUORUM, MEMBER   a wrong place, statement, number of dials, quorum or member
              place          with all logs, the first finding lacks the place that the failure lines name
  control   Healthy logs end at random, or 25 seconds or two minutes after a routine restart.
              ALARM          status 1. One log with a warning in its last 30 seconds may alarm, but not as "ongoing".
              doubt          `?` for all logs at a random, calm moment
  stable    The end advances from 30 seconds to 15 minutes, in seven steps.
              DROPPED        an alarm turns healthy or resolved
              flip, status   the lead returns to an earlier one with no new kind of error; "ongoing" turns to "seen"
  cuts      Recordings of controllers whose first finding ends. All logs end together, every two seconds while it lasts.
              GREEN          healthy, 20 seconds or more into the fault
              CRITICAL       a critical finding that the whole recording does not have. A vaguer one is fine.
  next-log  One victim's log, five minutes in, if another node's log states the cause.
              no-pointer     no step or note names that node or its role, or the next hop if no line names the node
  confirm   A report is saved after two or six minutes. --after gets logs that "overlap" it, or "fresh" ones that begin
            with the operator's action, or the last 15 minutes of all logs, "fetched" after a report on one.
            A "rerun" is a plain diagnosis of those 15 minutes, which is what most answers suggest.
              RESOLVED       status 0, although nothing was fixed, or the logs end failing with another error
              NOT-SEEN, undecided   status 2, although the logs end failing; with or without "not seen again"
              STILL-FAILING  status 1, although the logs prove the recovery, or continue for 8 minutes without a failure
              unconfirmed    status 2, although they prove it: each service was dialed, or each member applied an entry
  follow    The logs are replayed into --follow, in steps of 30 seconds or more. Needs Linux. It covers two cases in
            five, or all with `--check follow` alone. zlog's wait for five minutes of real silence is not reproduced.
              ALARM, RESOLVED, STUCK   a page for no fault; all closed before the repair; open 5 minutes after recovery
              no-page, pages           none after 8 minutes of failures; a second one with the same severity

Logs "end failing" if three attempts failed over 20 seconds or more, the last within a minute of their last line.
The table's figures in parentheses count every answer, whether or not its lines prove anything.
The exit status is 1 if a threshold is exceeded. --max limits the share of one check's answers that have any flag.
"""

import argparse
import hashlib
import pathlib
import shutil
import textwrap
from collections.abc import Iterator

import history
import sweep
from netgen import scenario

from harness import LabError, cli, corpus
from harness.raft import Simulator

from .cases import NEVER
from .confirm import check_confirm
from .diagnose import check_control, check_cuts, check_early, check_next_log, check_stable, check_window
from .follow import check_follow
from .recorded import recorded_case
from .simulated import RAFT_FAULTS, RAFT_HEALTHY, healthy_case, history_case, kind_case, raft_case, sweep_case
from .table import print_table_row, tally
from .trial import Row, Trial

CHECKS = {
    "early": check_early,
    "control": check_control,
    "window": check_window,
    "stable": check_stable,
    "cuts": check_cuts,
    "next-log": check_next_log,
    "confirm": check_confirm,
    "follow": check_follow,
}


def list_jobs(options: argparse.Namespace) -> Iterator[tuple]:
    """Yield the name of each case, the function that makes it, and that function's arguments."""
    for seed in [] if options.corpora else options.seeds:
        yield from ((f"sweep-{place}-{how}-{seed}", sweep_case, place, how) for place, how in sweep.FAULTS)
        yield from ((f"kind-{kind}-{seed}", kind_case, kind) for kind in scenario.KINDS)
        for number in range(24 * seed, 24 * seed + 24):
            if (pattern := history.pattern_name(number)) in ("handover", "masked"):
                yield f"history-{pattern}-{number}", history_case, number
        yield from ((f"healthy-{letter}-{seed}", healthy_case) for letter in "abcd")
        for operation in [f"{fault}-ended" for fault in RAFT_FAULTS] + RAFT_HEALTHY:
            yield f"raft-{operation}-{seed}", raft_case, operation, seed
    for directory in corpus.directories(options):
        if not (labels := sorted([*directory.glob("*/case.yaml"), *directory.glob("*/expect.json")])):
            raise LabError(f"no recordings in {directory}")
        yield from ((f"{directory.name}-{label.parent.name}", recorded_case, label.parent) for label in labels)


def run_job(options: argparse.Namespace, job: tuple) -> list[Row]:
    name, make, *arguments = job
    case = make(options, name, *arguments) if make is raft_case else make(name, *arguments)
    if not case:
        return []
    if not case.is_dated:
        suited = ["cuts"]
    elif case.start == NEVER:
        suited = ["control", "follow"]
    else:
        for lines in case.logs.values():
            lines[:] = [line._replace(fails=line.fails and line.time > case.start - 1) for line in lines]
        suited = ["confirm"] if case.changed < NEVER else [check for check in CHECKS if check != "control"]
    trial = Trial(options, name, case)
    rows = [row for check in suited if check in (options.check or CHECKS) for row in CHECKS[check](trial)]
    if not options.keep:
        shutil.rmtree(trial.folder)
    return rows


def limit(text: str) -> tuple[str, float]:
    check, _, share = text.partition("=")
    if check not in CHECKS:
        raise ValueError(check)
    return check, float(share)


def add_options(parser):
    parser.add_corpora("a directory or archive of recordings")
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs", "max_false")
    parser.add_checks(CHECKS)
    parser.add_argument("--max-lacking", type=cli.share, default=1, metavar="SHARE", help="of all answers")
    parser.add_argument("--max", type=limit, action="append", default=[], metavar="CHECK=SHARE")
    parser.add_flag("--verbose", "print each flagged answer")


def main(options):
    options.build, rows = hashlib.sha256(pathlib.Path(options.zlog).read_bytes()).hexdigest(), []
    jobs = [job for job in list_jobs(options) if options.only.search(job[0])]
    if any(make is raft_case for _, make, *_ in jobs):
        options.simulator = Simulator(options.scratch)
    for result in cli.parallel(run_job, options, jobs):
        rows += result
        for row in (row for row in result if row.flags):
            detail = "\n" + textwrap.indent(row.text, "    ") if options.verbose else row.text.partition("\n")[0]
            print(f"{row.name} {','.join(row.flags)} {detail}", flush=True)
    if not rows:
        raise LabError("no cases")
    by_check = {check: own for check in CHECKS if (own := [row for row in rows if row.check == check])}
    print(f"\n{'':28} answers false lacking")
    for check, own in by_check.items():
        print_table_row(check, own, False)
        for group in dict.fromkeys(row.group for row in own):
            print_table_row(f"  {group}", [row for row in own if row.group == group], True)
    false, lacking = tally(rows)
    flagged = ", ".join(f"{check} {sum(tally(own))}/{len(own)}" for check, own in by_check.items())
    cases = len({row.name.partition("/")[0] for row in rows})
    print(f"{false} of {len(rows)} answers are false and {lacking} lacking, in {cases} of {len(jobs)} cases; {flagged}")
    exceeded = any(c not in by_check or sum(tally(by_check[c])) > share * len(by_check[c]) for c, share in options.max)
    return int(exceeded or false > options.max_false * len(rows) or lacking > options.max_lacking * len(rows))
