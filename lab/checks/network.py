#!/usr/bin/env python3
"""Score zlog on whole networks: does it report each incident once, with its cause, place, status and start?

usage: score --seeds 101-103                        healthy networks, and one case of each kind in incidents.py
       score --seeds 101-103 --extra outages.py     one case of each kind in that file
       score --seeds 101-103 --incident KIND,KIND   what gen-network makes of --incident, which may be repeated
       score --corpus DIR                           existing cases, in a directory or an archive

A case with a fault is right if all of these hold for `zlog diagnose -o json`:

  cause    the first finding's headline, summary and cause match every `says` (steps and evidence do not count)
  true     no finding of severity warning or above claims a `never`
  once     there are no more such findings than incidents, consequences aside
  status   the first finding is `ongoing` or `over`, as the incident is
  start    its `from` is within ten minutes of the incident's start, where the case gives one

A healthy case is right if the verdict is `healthy`. A crash fails everything.
"""

import argparse
import collections
import concurrent.futures
import datetime
import functools
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import yaml

GENERATOR = pathlib.Path(__file__).resolve().parent / "gen-network"
CHECKS = ("cause", "true", "once", "status", "start")


def prose(finding: dict) -> str:
    """Return what the reader sees. A headline replaces the title."""
    return "\n".join(
        [finding.get("headline") or finding["title"], finding.get("summary") or "", finding.get("cause") or ""]
    )


def matches(pattern: str, text: str) -> bool:
    return bool(re.search(pattern, text, re.I | re.S))


def minutes_apart(a: str, b: str) -> float:
    parse = datetime.datetime.fromisoformat
    return abs((parse(a) - parse(b)).total_seconds()) / 60


def failed_checks(case: dict, report: dict) -> list[str]:
    alarms = [d for d in report["diagnoses"] if d["severity"] != "info" and d["role"] != "transient"]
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
        "start": not starts or bool(first.get("from")) and any(minutes_apart(first["from"], s) <= 10 for s in starts),
    }
    return [check for check in CHECKS if not holds[check]]


def score(zlog: str, label: pathlib.Path) -> tuple[bool, list[str], str]:
    """Return whether the case has a fault, the checks that failed, and the first headline."""
    case = yaml.safe_load(label.read_text())
    files = sorted(f.name for f in label.parent.iterdir() if f != label)
    run = subprocess.run(
        [zlog, "diagnose", "-o", "json", *files], cwd=label.parent, stdin=subprocess.DEVNULL, capture_output=True
    )
    fault = case["visible"] != "harmless"
    try:
        report = json.loads(run.stdout)
    except ValueError:
        return fault, [*(CHECKS if fault else ()), "crash"], ""
    first = (report["diagnoses"] or [{}])[0]
    return fault, failed_checks(case, report), first.get("headline") or first.get("title", "")


def generate(options: argparse.Namespace, out: pathlib.Path, incident: str) -> list[pathlib.Path]:
    """Run gen-network, and return the label of each case."""
    command = [GENERATOR, "--seed", options.seeds, "--incident", incident, "--only", options.only, "--out", out]
    command += ["--extra", options.extra] if options.extra else []
    command += ["--flavor", options.flavor] if options.flavor else []
    return [pathlib.Path(line, "case.yaml") for line in subprocess.check_output(command, text=True).splitlines()]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--seeds", help="one seed or an inclusive range")
    source.add_argument("--corpus", type=pathlib.Path)
    parser.add_argument("--incident", action="append", help="see gen-network")
    parser.add_argument("--extra", metavar="PATH", help="see gen-network")
    parser.add_argument("--flavor", help="see gen-network")
    parser.add_argument("--only", default="", metavar="SUBSTRING", help="skip the kinds and recordings without it")
    parser.add_argument("--keep", metavar="DIR", help="save the generated or unpacked cases")
    parser.add_argument("--min-right", type=float, default=0, help="fail below this share of the faults")
    parser.add_argument("--max-alarms", type=int, help="fail above this many healthy cases that are not called healthy")
    options = parser.parse_args()
    zlog = str(pathlib.Path(options.zlog).resolve())
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(2) as pool:
        out = pathlib.Path(options.keep or scratch)
        if options.seeds:
            incidents = options.incident or (["extra"] if options.extra else ["all", "none"])
            labels = sorted(sum(pool.map(functools.partial(generate, options, out), incidents), []))
        else:
            corpus = options.corpus
            if corpus.is_file():
                corpus = out
                out.mkdir(parents=True, exist_ok=True)
                subprocess.run(["tar", "-xf", options.corpus, "-C", out], check=True)
            labels = sorted(label for label in corpus.rglob("case.yaml") if options.only in label.parent.name)
        results = list(pool.map(functools.partial(score, zlog), labels))
    if not labels:
        sys.exit("score: no cases")
    for label, (_, failed, headline) in zip(labels, results, strict=True):
        if failed:
            print(f"{label.parent.name:42} {','.join(failed):30} {headline[:80]}")
    faults, healthy = [f for fault, f, _ in results if fault], [f for fault, f, _ in results if not fault]
    misses = collections.Counter(check for failed in faults for check in failed)
    right, alarms, crashes = (
        faults.count([]),
        len(healthy) - healthy.count([]),
        sum("crash" in f for _, f, _ in results),
    )
    parts = ", ".join(f"{check} {len(faults) - misses[check]}" for check in CHECKS)
    print(
        f"{right} of {len(faults)} faults right ({parts}); {len(healthy) - alarms} of {len(healthy)} healthy; "
        f"{crashes} crashes"
    )
    too_many_alarms = options.max_alarms is not None and alarms > options.max_alarms
    return int(right < options.min_right * len(faults) or too_many_alarms or crashes > 0)


if __name__ == "__main__":
    sys.exit(main())
