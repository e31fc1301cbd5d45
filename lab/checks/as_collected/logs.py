"""Read the lines of a recorded log with their times, and write them as another host or collector would."""

import datetime
import pathlib
import re

TIME = re.compile(r'(?:"time":"|^time=")(\d{4}-[^"]+)"')
UPTIME = re.compile(r"^\(\d+\)\[ *(\d+\.\d+)\]")
STARTED = re.compile(r"starting (?:enrollment )?at \((\d{4}-[^)]+)\)")
PREFIXED = re.compile(r"^\w{3} [ \d]\d \d\d:\d\d:\d\d ", re.MULTILINE)
STARTS = re.compile(r"starting ziti[- ](controller|router)|Ziti C SDK version .* starting")
SECOND = datetime.timedelta(seconds=1)
SHUTDOWN = 5 * SECOND  # a recording ends by stopping its processes

Lines = list[tuple[datetime.datetime, str]]


def parse_time(text: str) -> datetime.datetime:
    time = datetime.datetime.fromisoformat(text)
    return time if time.tzinfo else time.replace(tzinfo=datetime.UTC)


def read_log(path: pathlib.Path) -> Lines:
    """Return a log's lines with their times, or nothing if it cannot be dated. A line without one gets the last."""
    text = path.read_text(errors="replace")
    lines, time = [], None
    started = parse_time(found[1]) if (found := STARTED.search(text)) else None
    for line in text.splitlines():
        if found := TIME.search(line):
            time = parse_time(found[1])
        elif started and (uptime := UPTIME.match(line)):
            if found := STARTED.search(line):
                started = parse_time(found[1]) - float(uptime[1]) * SECOND
            moment = started + float(uptime[1]) * SECOND
            time = max(time or moment, moment)
        lines.append((time, line))
    first = next((time for time, _ in lines if time), None)
    return [(time or first, line) for time, line in lines] if first and not PREFIXED.search(text) else []


def stamp(time: datetime.datetime, timespec: str = "milliseconds") -> str:
    return time.isoformat(timespec=timespec).replace("+00:00", "Z")


def shift(time: datetime.datetime, line: str, offset: datetime.timedelta) -> tuple[datetime.datetime, str]:
    """Return a line as a host whose clock is ahead by offset would have written it."""
    if found := TIME.search(line) or STARTED.search(line):
        moved = stamp(parse_time(found[1]) + offset, "milliseconds" if "." in found[1] else "seconds")
        line = line[: found.start(1)] + (moved if found.re is TIME else moved.rstrip("Z")) + line[found.end(1) :]
    return time + offset, line


def as_journal(lines: Lines, host: str, number: int) -> Lines:
    def program(line: str) -> str:
        return "" if line.startswith("systemd-journald[") else f"ziti[{4100 + number}]: "

    return [(time, f"{time:%b %d %H:%M:%S} {host} {program(line)}{line}") for time, line in lines]
