"""Score zlog on the recordings of real controllers.

Each case has one log for each node, and an expect.json with these keys:

  healthy      true if nothing may be reported above severity info
  root         the IDs of which one must be the first finding
  all          the IDs that must all be reported; by default, the first of `root`
  allowed      further IDs that may be reported
  transient    further IDs that may be reported; in a healthy case, only with the role `transient`
  cite         [{"log": FILE, "text": SUBSTRING}]: the lines that the evidence of the root cause should include
  visible_in   the logs that show the cause on their own

A case is right if the first finding is in `root` and there is no false alarm. An unexpected warning or worse is a false
alarm if it claims to be a root cause, if its ID is in recordings/cluster-diagnoses.txt, or if the case is healthy.
The last line also counts the IDs in `all` that were found, and the lines in `cite` that were quoted.
"""

import json
import pathlib
from dataclasses import dataclass, field

from harness import LabError, cli, corpus

CLUSTER_DIAGNOSES = set((corpus.RECORDINGS / "cluster-diagnoses.txt").read_text().split())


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


def check(options, label: pathlib.Path) -> list[tuple[str, Result]]:
    expect, folder = json.loads(label.read_text()), label.parent
    every_log = sorted(log.name for log in folder.glob("*.log"))
    views = {folder.name: every_log}
    if options.single_node:
        alone = every_log if expect["healthy"] else expect.get("visible_in", [])
        views = {f"{folder.name}/{log}": [log] for log in alone}
        expect["all"] = expect.get("root", [])[:1]
    rows = []
    for name, logs in views.items():
        report = options.zlog.report("diagnose", *logs, cwd=folder)
        rows.append((name, judge(expect, logs, report["diagnoses"]) if report else Result(["crash"])))
    return rows


def add_options(parser):
    parser.add_corpora("a directory or an archive (default: the recordings of controllers)", corpus.CONTROLLERS)
    parser.add_shared("zlog", "only", "keep", "jobs")
    parser.add_flag("--single-node", "give zlog each log in `visible_in` alone")


def main(options):
    rows = [row for result in cli.parallel(check, options, corpus.labels(options, "expect.json")) for row in result]
    if not rows:
        raise LabError("no cases")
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
