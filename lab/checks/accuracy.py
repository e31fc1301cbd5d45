"""Run the lab's scorers, and print their figures as one table.

The sweeps and the kinds of incident have many cases for each seed. The other generators have one, so each seed N stands
for several of theirs: 5N to 5N+4 for whole networks, 16N to 16N+15 for histories, and 20N to 20N+19 for single logs.

--only chooses rows. --keep saves the cases in DIR/NAME, and the scorer's list of wrong answers in DIR/NAME.txt.
The exit status is 1 if a scorer fails, as when zlog crashes; a low figure is no failure.
"""

import argparse
import re
from typing import NamedTuple

from harness import LAB, LabError, cli


class Row(NamedTuple):
    name: str
    title: str
    command: str  # a check and its options; {lab} stands for the lab's directory
    small: str = ""  # the value of the scorer's --only for --small
    seeds: int = 1  # how many of the scorer's seeds one seed stands for; 0 for fixed cases


KINDS = "network --extra {lab}/network/"
PAIRS = "--incident controller-oom,link-port-blocked --incident backend-stopped,site-uplink-down"
ROWS = [
    Row("controllers", "Recordings of real controllers", "controllers", "quorum-loss", seeds=0),
    Row("tunnelers", "Recordings of real tunnelers", "network {lab}/recordings/tunnelers.tar.xz", "stopped", seeds=0),
    Row("membership", "Cluster commands and migrations", "membership", "transfer", seeds=0),
    Row("raft", "Operations on real Raft clusters", "raft", "stop-majority"),
    Row("raft-2.0", "The same as OpenZiti 2.0", "raft --version 2.0", "stop-majority"),
    Row("raft-2.1", "The same as OpenZiti 2.1", "raft --version 2.1", "stop-majority"),
    Row("raft-histories", "Overlapping faults in a cluster", "raft --case history", seeds=16),
    Row("sweep", "Simple faults in networks", "sweep", "backend-refuses"),
    Row("histories", "Incidents with several phases", "histories", seeds=16),
    Row("clues", "Invented clues among decoys", "clues", "host-stop"),
    Row("steps", "The next steps of answers", "steps", "backend-stopped"),
    Row("outages", "Outages", KINDS + "outages.py", "router-deleted"),
    Row("subtle", "Subtle faults", KINDS + "subtle.py", "disk"),
    Row("cascades", "Cascades", KINDS + "cascades.py", "restored"),
    Row("everyday", "Everyday faults", KINDS + "everyday.py", "posture"),
    Row("phases", "Faults with several phases", KINDS + "phases.py", "database-locked"),
    Row("edits", "Faults after an operator's edit", KINDS + "edits.py", "totp"),
    Row("restarts", "Faults after a restart or a move", KINDS + "restarts.py", "api-port"),
    Row("rollouts", "Faults after a rollout", KINDS + "rollouts.py", "certificates-renewed"),
    Row("administration", "Faults in routine administration", KINDS + "administration.py", "token-expired"),
    Row("one-incident", "Networks with one incident", "network --incident all", "backend"),
    Row("two-incidents", "Networks with two incidents", f"network {PAIRS}", "backend"),
    Row("warnings-only", "Tunnelers that log only warnings", "network --flavor warn", "backend"),
    Row("healthy-networks", "Healthy networks", "network --incident none", seeds=5),
    Row("healthy-logs", "Healthy logs with routine noise", "health", seeds=20),
    Row("faulty-logs", "Those logs with one fault", "health --fault lasting --fault past --fault flapping", seeds=20),
]


def command_of(row: Row, options: argparse.Namespace) -> list:
    command = [*(word.format(lab=LAB) for word in row.command.split()), "--zlog", options.zlog.path]
    if row.seeds:
        first = options.seeds.start * row.seeds
        last = first if options.small else options.seeds.stop * row.seeds - 1
        command += ["--seed", f"{first}-{last}"]
    if options.small and row.small:
        command += ["--only", row.small]
    if options.keep:
        command += ["--keep", options.keep / row.name]
    return command


def figures(summary: str) -> str:
    """Remove the breakdowns and the empty figures from the last line of a scorer."""
    parts = re.sub(r" \(.*?\)", "", summary).split("; ")
    return "; ".join(part for part in parts if not part.startswith(("0 of 0 ", "0 crashes")))


def add_options(parser):
    parser.add_shared("zlog", "only", "keep", seeds="1-3")
    parser.add_flag("--small", "run a few cases of each row, to check that the lab works")


def main(options):
    if not (rows := [row for row in ROWS if options.only.search(row.name)]):
        raise LabError(f"--only matches none of {', '.join(row.name for row in ROWS)}")
    if options.keep:
        options.keep.mkdir(parents=True, exist_ok=True)
    failed = False
    print(f"| {'Name':16} | {'Cases':32} | Result |\n| {'-' * 16} | {'-' * 32} | --- |", flush=True)
    for row in rows:
        run = cli.run_command(*command_of(row, options))
        if options.keep:
            (options.keep / f"{row.name}.txt").write_text(run.stdout)
        result = figures(run.stdout.rstrip().rpartition("\n")[2])
        if run.returncode:
            failed, result = True, f"FAILED {result}"
        print(f"| {row.name:16} | {row.title:32} | {result} |", flush=True)
    return failed
