#!/usr/bin/env python3
"""Score zlog on the logs of gen-health: is it quiet on a noisy, healthy log, and does it find one fault in it?

usage: score [--zlog PATH] --seeds 1-100 [--fault lasting|past|flapping ...] [--keep DIR]

A healthy log is right if the verdict is `healthy` and there is no alarm. A log with a fault is right if the verdict is
`problem` and the first finding is a warning or worse that matches every `says` of case.yaml. The finding's ID, title,
summary, cause, references and first three steps count, so this is kinder than network/score.
"""

import argparse
import concurrent.futures
import functools
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import yaml

GENERATOR = pathlib.Path(__file__).resolve().parent / "gen-health"
MAX_CHARACTERS = 400  # of a cause or a step; the rest lists possibilities rather than giving an answer


def searched_text(finding: dict) -> str:
    parts = [finding.get(key) or "" for key in ("id", "title", "summary")]
    parts.append((finding.get("cause") or "")[:MAX_CHARACTERS])
    for step in (finding.get("remediation") or [])[:3]:
        parts.append(" ".join(step.get(key, "") for key in ("do", "command", "danger"))[:MAX_CHARACTERS])
    return "\n".join(parts + (finding.get("references") or []))


def is_right(case: dict, report: dict) -> bool:
    findings = report["diagnoses"]
    if case["visible"] == "harmless":
        has_alarm = any(d["severity"] != "info" and d["role"] != "transient" for d in findings)
        return report["verdict"] == "healthy" and not has_alarm
    if report["verdict"] != "problem" or not findings or findings[0]["severity"] == "info":
        return False
    return all(re.search(pattern, searched_text(findings[0]), re.I | re.S) for pattern in case["says"])


def check(zlog: str, out: str, job: tuple[int, str | None]) -> tuple[str, bool, str]:
    """Generate one case, and return its name, whether the answer is right, and the answer in brief."""
    seed, fault = job
    command = [GENERATOR, out, "--seeds", str(seed), *(["--fault", fault] if fault else [])]
    folder = pathlib.Path(subprocess.check_output(command, text=True).strip())
    logs = [log.name for log in folder.glob("*.log")]
    run = subprocess.run(
        [zlog, "diagnose", "-o", "json", *logs], cwd=folder, stdin=subprocess.DEVNULL, capture_output=True
    )
    if not run.stdout:
        return folder.name, False, "crash"
    report = json.loads(run.stdout)
    answer = " ".join([report["verdict"], *(d["id"] for d in report["diagnoses"][:1])])
    return folder.name, is_right(yaml.safe_load((folder / "case.yaml").read_text()), report), answer


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--seeds", required=True, help="one seed or an inclusive range")
    parser.add_argument("--fault", nargs="+", choices=["lasting", "past", "flapping"], default=[None])
    parser.add_argument("--keep", metavar="DIR", help="save the cases")
    options = parser.parse_args()
    low, _, high = options.seeds.partition("-")
    jobs = [(seed, fault) for fault in options.fault for seed in range(int(low), int(high or low) + 1)]
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(2) as pool:
        work = functools.partial(check, str(pathlib.Path(options.zlog).resolve()), options.keep or scratch)
        rows = list(pool.map(work, jobs))
    for name, right, answer in rows:
        if not right:
            print(f"{name:50} {answer}")
    print(f"{sum(right for _, right, _ in rows)} of {len(rows)} right")
    return int(any(answer == "crash" for _, _, answer in rows))


if __name__ == "__main__":
    sys.exit(main())
