#!/usr/bin/env python3
"""Run the lab's scorers, and print their figures as one table.

usage: accuracy [--zlog PATH] [--seeds 1-3] [--only SUBSTRING] [--small] [--keep DIR]

The sweeps and the kinds of incident have many cases for each seed. The other generators have one, so each seed N stands
for several of theirs: 5N to 5N+4 for whole networks, 16N to 16N+15 for histories, and 20N to 20N+19 for single logs.

--small runs a few cases of each row, to check that the lab works. --keep saves the cases in DIR/NAME, and the scorer's
list of wrong answers in DIR/NAME.txt. The exit status is 1 if a scorer fails, as when zlog crashes; a low figure is no
failure.
"""

import argparse
import os
import pathlib
import re
import shutil
import subprocess
import sys
from typing import NamedTuple

LAB = pathlib.Path(__file__).resolve().parent


class Row(NamedTuple):
    name: str
    title: str
    command: str  # run in the lab's directory
    small: str = ""  # the value of the scorer's --only for --small
    seeds: int = 1  # how many of the scorer's seeds one seed stands for; 0 for fixed cases


KINDS = "network/score --extra network/"
PAIRS = "--incident controller-oom,link-port-blocked --incident backend-stopped,site-uplink-down"
ROWS = [
    Row("controllers", "Recordings of real controllers", "recordings/score", "quorum-loss", seeds=0),
    Row(
        "tunnelers",
        "Recordings of real tunnelers",
        "network/score --corpus recordings/tunnelers.tar.xz",
        "stopped",
        seeds=0,
    ),
    Row("membership", "Cluster commands and migrations", "membership/score", "transfer", seeds=0),
    Row("raft", "Operations on real Raft clusters", "raft/sweep", "stop-majority"),
    Row("raft-2.0", "The same as OpenZiti 2.0", "raft/sweep --version 2.0", "stop-majority"),
    Row("raft-2.1", "The same as OpenZiti 2.1", "raft/sweep --version 2.1", "stop-majority"),
    Row("raft-histories", "Overlapping faults in a cluster", "raft/sweep --case history", seeds=16),
    Row("sweep", "Simple faults in networks", "network/sweep", "backend-refuses"),
    Row("histories", "Incidents with several phases", "network/histories", seeds=16),
    Row("clues", "Invented clues among decoys", "network/clues", "host-stop"),
    Row("steps", "The next steps of answers", "steps/score", "backend-stopped"),
    Row("outages", "Outages", KINDS + "outages.py", "router-deleted"),
    Row("subtle", "Subtle faults", KINDS + "subtle.py", "disk"),
    Row("cascades", "Cascades", KINDS + "cascades.py", "restored"),
    Row("everyday", "Everyday faults", KINDS + "everyday.py", "posture"),
    Row("phases", "Faults with several phases", KINDS + "phases.py", "database-locked"),
    Row("edits", "Faults after an operator's edit", KINDS + "edits.py", "totp"),
    Row("restarts", "Faults after a restart or a move", KINDS + "restarts.py", "api-port"),
    Row("rollouts", "Faults after a rollout", KINDS + "rollouts.py", "certificates-renewed"),
    Row("administration", "Faults in routine administration", KINDS + "administration.py", "token-expired"),
    Row("one-incident", "Networks with one incident", "network/score --incident all", "backend"),
    Row("two-incidents", "Networks with two incidents", f"network/score {PAIRS}", "backend"),
    Row("warnings-only", "Tunnelers that log only warnings", "network/score --flavor warn", "backend"),
    Row("healthy-networks", "Healthy networks", "network/score --incident none", seeds=5),
    Row("healthy-logs", "Healthy logs with routine noise", "health/score", seeds=20),
    Row("faulty-logs", "Those logs with one fault", "health/score --fault lasting past flapping", seeds=20),
]


def seed_range(text: str) -> range:
    low, _, high = text.partition("-")
    if not (seeds := range(int(low), int(high or low) + 1)):
        raise ValueError(text)
    return seeds


def command_of(row: Row, options: argparse.Namespace) -> list:
    script, *arguments = row.command.split()
    command = [LAB / script, *arguments, "--zlog", options.zlog]
    if row.seeds:
        first = options.seeds.start * row.seeds
        last = first if options.small else options.seeds.stop * row.seeds - 1
        command += ["--seeds", f"{first}-{last}"]
    if options.small and row.small:
        command += ["--only", row.small]
    if options.keep:
        command += ["--keep", options.keep / row.name]
    return command


def figures(summary: str) -> str:
    """Remove the breakdowns and the empty figures from the last line of a scorer."""
    parts = re.sub(r" \(.*?\)", "", summary).split("; ")
    return "; ".join(part for part in parts if not part.startswith(("0 of 0 ", "0 crashes")))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", type=os.path.abspath, default="./zlog")
    parser.add_argument("--seeds", type=seed_range, default="1-3", help="one seed or an inclusive range")
    parser.add_argument("--only", default="", metavar="SUBSTRING", help="run only the rows whose names contain it")
    parser.add_argument("--small", action="store_true")
    parser.add_argument("--keep", type=lambda path: pathlib.Path(path).resolve(), metavar="DIR")
    options = parser.parse_args()
    if not shutil.which(options.zlog):
        parser.error(f"{options.zlog} is not an executable; run make build")
    if not (rows := [row for row in ROWS if options.only in row.name]):
        parser.error(f"--only matches none of {', '.join(row.name for row in ROWS)}")
    if options.keep:
        options.keep.mkdir(parents=True, exist_ok=True)
    failed = False
    print(f"| {'Name':16} | {'Cases':32} | Result |\n| {'-' * 16} | {'-' * 32} | --- |", flush=True)
    for row in rows:
        run = subprocess.run(command_of(row, options), cwd=LAB, stdout=subprocess.PIPE, text=True)
        if options.keep:
            (options.keep / f"{row.name}.txt").write_text(run.stdout)
        result = figures(run.stdout.rstrip().rpartition("\n")[2])
        if run.returncode:
            failed, result = True, f"FAILED {result}"
        print(f"| {row.name:16} | {row.title:32} | {result} |", flush=True)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
