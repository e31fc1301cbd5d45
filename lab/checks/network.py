"""Score zlog on whole networks: does it report each incident once, with its cause, place, status and start?

By default, each seed has a healthy network and one case of each kind in network/incidents.py. With --extra, it has one
of each kind in that file instead.

A case with a fault is right if all of these hold for `zlog diagnose -o json`:

  cause    the first finding's headline, summary and cause match every `says` (steps and evidence do not count)
  true     no finding of severity warning or above claims a `never`
  once     there are no more such findings than incidents, consequences aside
  status   the first finding is `ongoing` or `over`, as the incident is
  start    its `from` is within ten minutes of the incident's start, where the case gives one

A healthy case is right if the verdict is `healthy`. A crash fails everything.
--max-failing is a share of the cases with a fault.
"""

import collections
import json
import pathlib
import re

import yaml

from harness import cli, corpus
from harness.zlog import headline, lasting, seconds

CHECKS = ("cause", "true", "once", "status", "start")


def prose(finding: dict) -> str:
    """Return what the reader sees. A headline replaces the title."""
    return "\n".join([headline(finding), finding.get("summary") or "", finding.get("cause") or ""])


def matches(pattern: str, text: str) -> bool:
    return bool(re.search(pattern, text, re.I | re.S))


def failed_checks(case: dict, report: dict) -> list[str]:
    alarms = lasting(report)
    if case["visible"] == "harmless":
        return [] if report["verdict"] == "healthy" else [report["verdict"]]
    if not alarms:
        return list(CHECKS)
    first, starts = alarms[0], [d["from"] for d in case.get("details", [])]
    holds = {
        "cause": all(matches(p, prose(first)) for p in case["says"]),
        "true": not any(matches(p, prose(d)) for p in case["never"] for d in alarms),
        "once": sum(d["role"] != "consequence" for d in alarms) <= case.get("incidents", 1),
        "status": first.get("status") == case.get("status", first.get("status")),
        "start": not starts or any(abs(seconds(first.get("from")) - seconds(s)) <= 600 for s in starts),
    }
    return [check for check in CHECKS if not holds[check]]


def score(options, label: pathlib.Path) -> tuple[bool, list[str], str]:
    """Return whether the case has a fault, the checks that failed, and the first headline."""
    case = yaml.safe_load(label.read_text())
    files = sorted(f.name for f in label.parent.iterdir() if f != label)
    fault = case["visible"] != "harmless"
    try:
        report = json.loads(options.zlog.text("diagnose", "-o", "json", *files, cwd=label.parent))
    except ValueError:
        return fault, [*(CHECKS if fault else ()), "crash"], ""
    first = (report["diagnoses"] or [{}])[0]
    return fault, failed_checks(case, report), first.get("headline") or first.get("title", "")


def generate(options, incident: str) -> list[pathlib.Path]:
    seeds = f"{options.seeds[0]}-{options.seeds[-1]}"
    flags = {"only": options.only.pattern, "extra": options.extra, "flavor": options.flavor, "out": options.out}
    flags["version"] = options.version
    return [folder / "case.yaml" for folder in cli.generate_networks(seed=seeds, incident=incident, **flags)]


def add_options(parser):
    parser.add_corpora("score the cases in a directory or an archive, instead of generating some")
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs", max_failing=1)
    parser.add_argument("--incident", action="append", help="see gen-network; may be repeated")
    parser.add_argument("--extra", type=cli.existing, metavar="PATH", help="see gen-network")
    parser.add_argument("--flavor", help="see gen-network")
    parser.add_argument("--version", help="see gen-network")
    parser.add_argument("--max-alarms", type=int, metavar="N", help="exit with 1 if more healthy cases are wrong")


def main(options):
    if options.corpora:
        labels = corpus.labels(options, "case.yaml")
    else:
        incidents = options.incident or (["extra"] if options.extra else ["all", "none"])
        labels = sorted(sum(cli.parallel(generate, options, incidents), []))
    results = list(cli.parallel(score, options, labels))
    for label, (_, failed, text) in zip(labels, results, strict=True):
        if failed:
            print(f"{label.parent.name:42} {','.join(failed):30} {text[:80]}")
    faults, healthy = [f for fault, f, _ in results if fault], [f for fault, f, _ in results if not fault]
    misses = collections.Counter(check for failed in faults for check in failed)
    right, alarms = faults.count([]), len(healthy) - healthy.count([])
    crashes = sum("crash" in failed for _, failed, _ in results)
    parts = ", ".join(f"{check} {len(faults) - misses[check]}" for check in CHECKS)
    print(
        f"{right} of {len(faults)} faults right ({parts}); {len(healthy) - alarms} of {len(healthy)} healthy; "
        f"{crashes} crashes"
    )
    too_many_alarms = options.max_alarms is not None and alarms > options.max_alarms
    return len(faults) - right > options.max_failing * len(faults) or too_many_alarms or crashes > 0
