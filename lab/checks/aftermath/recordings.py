"""Reads the logs in the lab's archives, and writes lines in their format."""

import datetime
import fnmatch
import functools
import gzip
import json
import pathlib
import re
import tarfile

from harness import LAB
from harness.corpus import CONTROLLERS
from harness.zlog import seconds

ARCHIVES = {"controllers": CONTROLLERS, "membership": LAB / "checks/membership/cases.tar.xz"}
OLD, NEW = "v1.1.15", "v1.6.8"

# The recordings that supply the messages of a version, in order of preference.
MESSAGE_SOURCES = [
    "healthy-%s",
    "two-bootstrapped-join-%s",
    "quorum-loss-%s",
    "routers-%s-*",
    "snapshot-restore-%s-*",
    "migrated-nonha-healthy-%s",
    "version-mismatch-%s-rolling*",
    "storage-%s-disk-full*",
    "cluster-never-initialized-%s",
]


def utc(time):
    return datetime.datetime.fromtimestamp(round(time, 3), datetime.UTC)


@functools.cache
def read_archive(name):
    """Return the contents of each file, by case and file name."""
    cases = {}
    with tarfile.open(ARCHIVES[name]) as archive:
        for member in archive:
            if member.isfile():
                path = pathlib.PurePosixPath(member.name)
                cases.setdefault(str(path.parent), {})[path.name] = archive.extractfile(member).read()
    return cases


def read_log(name, data):
    """Return (time, line) pairs. A line is a record, or the text of a panic, which has the previous line's time."""
    data = gzip.decompress(data) if name.endswith(".gz") else data
    lines, time = [], 0
    for text in data.decode().splitlines():
        line = json.loads(text) if text.startswith('{"') else text
        time = seconds(line["time"]) if isinstance(line, dict) else time
        lines.append((time, line))
    return lines


def message(line):
    return line["msg"] if isinstance(line, dict) else ""


def render(time, line):
    if isinstance(line, str):
        return line
    stamp = utc(time).isoformat(timespec="milliseconds").replace("+00:00", "Z")
    return json.dumps({**line, "time": stamp}, sort_keys=True, separators=(",", ":"))


def journal_of(node):
    """Return a node's log as journalctl prints it."""
    out, pid = [], 900
    for time, line in node.lines:
        pid += 37 * message(line).startswith(("[edge.api.sessionTimeout]", "starting ziti router"))
        out.append(f"{utc(time):%b %d %H:%M:%S} {node.name} ziti[{pid}]: {render(time, line)}\n")
    return "".join(out)


def read_base(scenario):
    """Return the lines of each node in a scenario's base, without the shutdown that ended the recording."""
    archive, case = scenario["base"].split("/")
    files = read_archive(archive)[case]
    notes = files.get("case.md", b"").decode()
    end = re.search(r"- (\S+Z) .*" + re.escape(scenario.get("until", "end of scenario")), notes)
    cut = seconds(end[1]) - scenario.get("earlier", 0.002) if end else float("inf")
    return {
        name.split(".")[0]: [(time, line) for time, line in read_log(name, files[name]) if time < cut]
        for name in sorted(fnmatch.filter(files, "*.log*"))
    }


@functools.cache
def recorded_messages(version):
    cases, found = read_archive("controllers"), {}
    for pattern in MESSAGE_SOURCES:
        for case in sorted(fnmatch.filter(cases, pattern % version)):
            for name in sorted(fnmatch.filter(cases[case], "*.log")):
                for _, line in read_log(name, cases[case][name]):
                    found.setdefault(message(line), line)
    return found


@functools.cache
def recorded(version, prefix):
    """Return a record of this version whose message is, or starts with, the prefix."""
    messages = recorded_messages(version)
    return messages.get(prefix) or next((line for text, line in messages.items() if text.startswith(prefix)), None)
