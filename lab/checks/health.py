"""Score zlog on the logs of gen-health: is it quiet on a noisy, healthy log, and does it find one fault in it?

A healthy log is right if the verdict is `healthy` and there is no alarm. A log with a fault is right if the verdict is
`problem` and the first finding is a warning or worse that matches every `says` of case.yaml. The finding's ID, title,
summary, cause, references and first three steps count, so this is kinder than the check of whole networks.
"""

import re

import yaml

from generators import gen_health
from harness import cli
from harness.zlog import lasting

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
        return report["verdict"] == "healthy" and not lasting(report)
    if report["verdict"] != "problem" or not findings or findings[0]["severity"] == "info":
        return False
    return all(re.search(pattern, searched_text(findings[0]), re.I | re.S) for pattern in case["says"])


def check(options, job: tuple[int, str | None]) -> tuple[str, bool, str]:
    """Generate one case, and return its name, whether the answer is right, and the answer in brief."""
    seed, fault = job
    folder = gen_health.generate(options.out, seed, None, fault)
    if not (report := options.zlog.report("diagnose", *(log.name for log in folder.glob("*.log")), cwd=folder)):
        return folder.name, False, "crash"
    answer = " ".join([report["verdict"], *(d["id"] for d in report["diagnoses"][:1])])
    return folder.name, is_right(yaml.safe_load((folder / "case.yaml").read_text()), report), answer


def add_options(parser):
    parser.add_shared("zlog", "seeds", "keep", "jobs")
    parser.add_argument("--fault", action="append", choices=gen_health.FAULTS, help="see gen-health; may be repeated")


def main(options):
    jobs = [(seed, fault) for fault in options.fault or [None] for seed in options.seeds]
    rows = list(cli.parallel(check, options, jobs))
    for name, right, answer in rows:
        if not right:
            print(f"{name:50} {answer}")
    print(f"{sum(right for _, right, _ in rows)} of {len(rows)} right")
    return int(any(answer == "crash" for _, _, answer in rows))
