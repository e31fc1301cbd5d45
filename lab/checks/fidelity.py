#!/usr/bin/env python3
"""Replay real runs in the simulator, and compare the kinds of line and zlog's first finding.

usage: fidelity [--zlog PATH] [--corpus DIR]

A kind of line is a level and a function, with the source line for OpenZiti or the message for Raft.
"""

import argparse
import json
import pathlib
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
RUNS = """healthy-v1.6.8 leader-crash-v1.6.8 quorum-loss-v1.6.8 partition-v1.6.8-follower-cut
          partition-v1.6.8-leader-cut leadership-transfer-v1.6.8 storage-v1.6.8-datadir-deleted""".split()


def describe(zlog: str, folder: pathlib.Path) -> tuple[dict[tuple, str], str]:
    """Return an example of each kind of line in the folder, and zlog's first finding."""
    logs = sorted(folder.rglob("*.log"))
    lines = [json.loads(line) for log in logs for line in log.read_text().splitlines()]
    kinds = {
        (e["level"], e["func"], e["msg"] if "hashicorp" in e["file"] else e["file"]): e["msg"].split("\n")[0]
        for e in lines
    }
    report = json.loads(subprocess.run([zlog, "diagnose", "-o", "json", *logs], capture_output=True).stdout)
    return kinds, next((f"{d['id']} ({d['severity']}, {d['status']})" for d in report["diagnoses"]), report["verdict"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--corpus", type=pathlib.Path, help="the recordings in RUNS; by default, those of the lab")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        if not options.corpus:
            options.corpus = pathlib.Path(scratch, "recordings")
            options.corpus.mkdir()
            archive = HERE.parent / "recordings" / "controllers.tar.xz"
            subprocess.run(["tar", "-xf", archive, "-C", options.corpus], check=True)
        subprocess.run(["go", "build", "-trimpath", "-o", f"{scratch}/sim"], cwd=HERE / "sim", check=True)
        for run in RUNS:
            subprocess.run([f"{scratch}/sim", "-case", run, "-out", f"{scratch}/{run}"], check=True)
            (real, expected), (made, found) = (
                describe(options.zlog, pathlib.Path(top, run)) for top in (options.corpus, scratch)
            )
            print(f"{run}: {len(real.keys() & made.keys())} of {len(real)} kinds; real {expected}; simulated {found}")
            for side, kinds, others in (("real", real, made), ("simulated", made, real)):
                for kind in sorted(kinds.keys() - others.keys()):
                    print(f"  only {side}: {kind[0]}: {kinds[kind][:80]}")


if __name__ == "__main__":
    main()
