"""Turn the entries of a node into text, in the format in which the operator collected them."""

import json
import re
import time
import zlib

from .model import DAY, UNITS

BARE_VALUE = re.compile(r"[A-Za-z0-9\-._/@^+]*")
JSON = json.JSONEncoder(sort_keys=True, separators=(",", ":"), default=lambda value: value.json)


class Typed:
    """A field that Go prints differently as JSON and as text."""

    def __init__(self, as_json, as_text):
        self.json, self.text = as_json, as_text

    def __str__(self):
        return self.text


def duration(seconds):
    if seconds < 1:
        text = f"{seconds * 1000:g}ms"
    else:
        text = (f"{int(seconds // 60)}m" if seconds >= 60 else "") + f"{seconds % 60:g}s"
    return Typed(round(seconds * 1e9), text)


def iso(t, milliseconds=False):
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(t)) + (f".{int(t % 1 * 1000):03}" if milliseconds else "")


def _zone(node, separator):
    return f"{'-' if node.utc_offset < 0 else '+'}{abs(node.utc_offset) // 3600:02}{separator}00"


def _text(value):
    if isinstance(value, bool):
        return str(value).lower()
    return f"[{' '.join(value)}]" if isinstance(value, list) else str(value)


def _go_line(node, local, statement, text, fields):
    package = re.sub(r"@v[\d.]+", "", statement.place.rsplit("/", 1)[0])
    func = f"{package}.{statement.func}"
    if node.formatter == "json":  # The trailing Z is literal: the time is local.
        record = dict(
            fields, file=statement.place, func=func, level=statement.level, msg=text, time=iso(local, True) + "Z"
        )
        return JSON.encode(record).replace(">", r"\u003e").replace("<", r"\u003c").replace("&", r"\u0026")
    if node.formatter == "text":
        stamp = iso(local) + (_zone(node, ":") if node.utc_offset else "Z")
        pairs = [("time", stamp), ("level", statement.level), ("msg", text), ("func", func), ("file", statement.place)]
        pairs += [(key, _text(fields[key])) for key in sorted(fields)]
        return " ".join(f"{key}={value if BARE_VALUE.fullmatch(value) else json.dumps(value)}" for key, value in pairs)
    where = func.removeprefix("github.com/openziti/") + (f" [{fields['_context']}]" if "_context" in fields else "")
    pairs = " ".join(f"{key}=[{_text(value)}]" for key, value in fields.items() if key != "_context")
    return f"{statement.level.upper():>7} {where}: " + (f"{{{pairs}}} " if pairs else "") + text


def lines(node):
    """Yield (time, line) for each entry of the node."""
    journal = node.format.startswith("journal")
    first_start = node.net.start - zlib.crc32(node.id.encode()) % (20 * DAY) - 60
    for t, statement, text, fields in sorted(node.entries, key=lambda entry: entry[0]):
        started = max(node.last_start(t), first_start)
        pid = 1 if node.format == "docker" else 600 + zlib.crc32(f"{node.id}{started}".encode()) % 400000
        local = node.clock(t) + node.utc_offset
        if statement.language == "systemd":
            if not journal:
                continue
            source = "systemd[1]"
        elif statement.language == "c":
            if statement.place.startswith("tlsuv:") and not node.net.tlsuv_errors:
                continue
            asleep = sum(o.end - o.start for o in node.outages if o.how == "sleep" and started <= o.end <= t)
            func = f" {statement.func}()" if statement.func else ""
            source, text = (
                f"{UNITS[node.program][0]}[{pid}]",
                f"({pid})[{t - started - asleep:13.3f}] {statement.level:>7} {statement.place}{func} {text}",
            )
        else:
            source, text = f"ziti[{pid}]", _go_line(node, local, statement, text, fields)
            if node.formatter == "pfxlog":  # Seconds since the midnight before the start.
                text = f"[{t - started + (node.clock(started) + node.utc_offset) % DAY:8.3f}] {text}"
        if node.format == "journal":
            text = f"{time.strftime('%b %d %H:%M:%S', time.gmtime(local))} {node.name} {source}: {text}"
        elif node.format == "journal-iso":
            text = f"{iso(local)}{_zone(node, '')} {node.name} {source}: {text}"
        elif node.format == "docker":
            text = f"{iso(node.clock(t))}.{int(node.clock(t) % 1 * 1e9):09}Z {text}"
        yield t, text


def write_logs(nodes, folder):
    """Write the log of each node that has lines, and return those nodes."""
    logs = {node: text for node in nodes if (text := "".join(line + "\n" for _, line in lines(node)))}
    for node, text in logs.items():
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{node.name}.log").write_text(text, encoding="utf-8")
    return list(logs)
