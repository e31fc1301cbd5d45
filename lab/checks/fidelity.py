"""Replay real runs in the Raft simulator, and compare the kinds of line and zlog's first finding.

A kind of line is a level and a function, with the source line for OpenZiti or the message for Raft.
"""

import json
import pathlib

from harness import LabError, corpus
from harness.raft import Simulator
from harness.zlog import Zlog

RUNS = """healthy-v1.6.8 leader-crash-v1.6.8 quorum-loss-v1.6.8 partition-v1.6.8-follower-cut
          partition-v1.6.8-leader-cut leadership-transfer-v1.6.8 storage-v1.6.8-datadir-deleted""".split()


def describe(zlog: Zlog, folder: pathlib.Path) -> tuple[dict[tuple, str], str]:
    """Return an example of each kind of line in the folder, and zlog's first finding."""
    logs = sorted(folder.rglob("*.log"))
    lines = [json.loads(line) for log in logs for line in log.read_text().splitlines()]
    kinds = {
        (e["level"], e["func"], e["msg"] if "hashicorp" in e["file"] else e["file"]): e["msg"].split("\n")[0]
        for e in lines
    }
    report = zlog.report("diagnose", *logs)
    return kinds, next((f"{d['id']} ({d['severity']}, {d['status']})" for d in report["diagnoses"]), report["verdict"])


def add_options(parser):
    parser.add_shared("zlog")


def main(options):
    recorded = corpus.unpack(corpus.CONTROLLERS, options.scratch / "recordings")
    simulator = Simulator(options.scratch)
    for run in RUNS:
        if not simulator.run(options.scratch / run, case=run):
            raise LabError(f"Raft panicked in {run}; try again")
        (real, expected), (made, found) = (describe(options.zlog, top / run) for top in (recorded, options.scratch))
        print(f"{run}: {len(real.keys() & made.keys())} of {len(real)} kinds; real {expected}; simulated {found}")
        for side, kinds, others in (("real", real, made), ("simulated", made, real)):
            for kind in sorted(kinds.keys() - others.keys()):
                print(f"  only {side}: {kind[0]}: {kinds[kind][:80]}")
