#!/usr/bin/env python3
"""Score zlog on the recordings of real controllers.

usage: score [--zlog PATH] [--corpus ARCHIVE_OR_DIR] [--only SUBSTRING] [--keep DIR] [--single-node]

Each case has one log for each node, and an expect.json with these keys:

  healthy      true if nothing may be reported above severity info
  root         the IDs of which one must be the first finding
  all          the IDs that must all be reported; by default, the first of `root`
  allowed      further IDs that may be reported
  transient    further IDs that may be reported; in a healthy case, only with the role `transient`
  cite         [{"log": FILE, "text": SUBSTRING}]: the lines that the evidence of the root cause should include
  visible_in   the logs that show the cause on their own; --single-node gives zlog each of them alone

A case is right if the first finding is in `root` and there is no false alarm. An unexpected warning or worse is a false
alarm if it claims to be a root cause, if its ID is in cluster-diagnoses.txt, or if the case is healthy.
The last line also counts the IDs in `all` that were found, and the lines in `cite` that were quoted.
"""

import argparse
import concurrent.futures
import functools
import json
import pathlib
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field

HERE = pathlib.Path(__file__).resolve().parent
CLUSTER_DIAGNOSES = set((HERE / "cluster-diagnoses.txt").read_text().split())


@dataclass
class Result:
    mistakes: list[str]
    found: list[bool] = field(default_factory=list)  # for each ID in `all`
    quoted: list[bool] = field(default_factory=list)  # for each line in `cite`


def is_false_alarm(expect: dict, finding: dict) -> bool:
    name, role = finding["id"], finding["role"]
    if finding["severity"] == "info" or name in expect["allowed"]:
        return False
    if expect["healthy"]:
        return not (role == "transient" and name in expect["transient"])
    if role == "transient" or name in expect["root"] + expect.get("all", []) + expect["transient"]:
        return False
    return name in CLUSTER_DIAGNOSES or role == "root-cause"


def judge(expect: dict, logs: list[str], findings: list[dict]) -> Result:
    mistakes = [f"false alarm {d['id']}" for d in findings if is_false_alarm(expect, d)]
    if expect["healthy"]:
        return Result(mistakes)
    ids, root = [d["id"] for d in findings], expect["root"]
    if not ids or ids[0] not in root:
        mistakes.insert(0, f"{ids[0] if ids else 'nothing'} instead of {' or '.join(root)}")
    evidence = [e for d in findings if d["id"] in root for e in d.get("evidence") or []]
    quoted = [
        any(e.get("source") == line["log"] and line["text"] in e.get("text", "") for e in evidence)
        for line in expect.get("cite", [])
        if line["log"] in logs
    ]
    return Result(mistakes, [name in ids for name in expect.get("all") or root[:1]], quoted)


def check(zlog: str, single_node: bool, label: pathlib.Path) -> list[tuple[str, Result]]:
    expect, folder = json.loads(label.read_text()), label.parent
    every_log = sorted(log.name for log in folder.glob("*.log"))
    views = {folder.name: every_log}
    if single_node:
        alone = every_log if expect["healthy"] else expect.get("visible_in", [])
        views = {f"{folder.name}/{log}": [log] for log in alone}
        expect["all"] = expect.get("root", [])[:1]
    rows = []
    for name, logs in views.items():
        command = [zlog, "diagnose", "-o", "json", *logs]
        output = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True).stdout
        rows.append((name, judge(expect, logs, json.loads(output)["diagnoses"]) if output else Result(["crash"])))
    return rows


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--corpus", type=pathlib.Path, default=HERE / "controllers.tar.xz")
    parser.add_argument("--only", default="", metavar="SUBSTRING")
    parser.add_argument("--keep", metavar="DIR", help="save the unpacked cases")
    parser.add_argument("--single-node", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(2) as pool:
        corpus = options.corpus
        if corpus.is_file():
            corpus = pathlib.Path(options.keep or scratch)
            corpus.mkdir(parents=True, exist_ok=True)
            subprocess.run(["tar", "-xf", options.corpus, "-C", corpus], check=True)
        labels = sorted(label for label in corpus.rglob("expect.json") if options.only in label.parent.name)
        work = functools.partial(check, str(pathlib.Path(options.zlog).resolve()), options.single_node)
        rows = [row for result in pool.map(work, labels) for row in result]
    if not rows:
        sys.exit("score: no cases")
    for name, result in rows:
        if result.mistakes:
            print(f"{name:58} {'; '.join(result.mistakes)}")
    right = sum(not result.mistakes for _, result in rows)
    found = [hit for _, result in rows for hit in result.found]
    quoted = [hit for _, result in rows for hit in result.quoted]
    print(
        f"{right} of {len(rows)} right; {sum(found)} of {len(found)} diagnoses found; "
        f"{sum(quoted)} of {len(quoted)} lines quoted"
    )
    return int(any(result.mistakes == ["crash"] for _, result in rows))


if __name__ == "__main__":
    sys.exit(main())
