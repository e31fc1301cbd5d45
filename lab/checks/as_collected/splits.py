"""Split a log at its last restart, and check that zlog takes the two files for one node."""

import argparse
import pathlib
import re
import shutil

from harness.zlog import problems

from .logs import SECOND, STARTS, TIME, UPTIME, parse_time

EXITS = re.compile(r'shut(ting )?down|stopped|exit|"level":"(fatal|panic)"', re.IGNORECASE)


def last_restart(lines: list[str]) -> int:
    """Return the index of the first line of a log's last process, or 0. It may log a little before its startup line."""
    start = max((i for i, line in enumerate(lines) if STARTS.search(line)), default=0)
    cut = start
    while cut and ("Started " in lines[cut - 1] or is_just_before(lines[cut - 1], lines[start])):
        cut -= 1
    return cut if any(TIME.search(line) or UPTIME.search(line) or "]: (" in line for line in lines[:cut]) else 0


def is_just_before(line: str, startup: str) -> bool:
    own, then = TIME.search(line), TIME.search(startup)
    return bool(own and then) and parse_time(then[1]) - parse_time(own[1]) < SECOND / 4 and not EXITS.search(line)


def outline(report: dict) -> str:
    """Return what a split must keep of an answer."""
    findings = problems(report)
    lead = f"{findings[0]['id']}, {findings[0].get('status')}" if findings else report.get("verdict")
    return f"{len(report.get('nodes', []))} nodes, {lead}"


def check_splits(name: str, directory: pathlib.Path, options: argparse.Namespace) -> list[str]:
    """Split each log of a directory that has a restart. Return what is wrong with each answer, or "" if nothing is."""
    logs = {log.name: log.read_text(errors="replace").splitlines(True) for log in sorted(directory.glob("*.log"))}
    cuts = {log: cut for log, lines in logs.items() if (cut := last_restart(lines))}
    want = outline(options.zlog.report("diagnose", *logs, cwd=directory)) if cuts else ""
    flaws = []
    for log, cut in cuts.items():
        out = options.scratch / f"{name}-split-{log.removesuffix('.log')}"
        out.mkdir()
        files = {other: lines for other, lines in logs.items() if other != log}
        files |= {"monday.log": logs[log][:cut], "tuesday.log": logs[log][cut:]}
        for file, lines in files.items():
            (out / file).write_text("".join(lines))

        got = outline(options.zlog.report("diagnose", *sorted(files), cwd=out))
        flaws.append("" if got == want else f"{name}/split {log}\n    got  {got}\n    want {want}")
        if options.keep and got != want:
            shutil.copytree(out, options.keep / name / f"split-{log.removesuffix('.log')}", dirs_exist_ok=True)
        shutil.rmtree(out)
    return flaws
