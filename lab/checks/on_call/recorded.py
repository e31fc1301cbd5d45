"""Cases from recordings of real controllers and tunnelers."""

import collections
import json
import pathlib
import re

import yaml

from .cases import MINUTE, NEVER, WARNING, Case, Line, seconds


def read_log(path: pathlib.Path) -> list[Line]:
    """Date each line. One without a time gets that of the line before it, and none if no line has a date."""
    texts = path.read_text(encoding="utf-8", errors="replace").splitlines()
    starts = dict(re.findall(r"\((\d+)\)\[.*starting at \((\S+)\)", "\n".join(reversed(texts))))
    times, zone = [], None
    for text in texts:
        prefix = re.match(r"\w{3} [ \d]\d (\d\d):(\d\d):(\d\d) ", text)
        local = prefix and int(prefix[1]) * 3600 + int(prefix[2]) * 60 + int(prefix[3])
        if stamp := re.search(r'(?:"time":"|time="|\)\[)(\d{4}-[\d-]+T[\d:.]+(?:Z|[+-][\d:]+))', text):
            t = seconds(stamp[1])
        elif (uptime := re.search(r"\((\d+)\)\[ *([\d.]+)\]", text)) and uptime[1] in starts:
            t = seconds(starts[uptime[1]] + "Z") + float(uptime[2])
        else:
            t = zone + local if prefix and zone else 0
        zone = t - local if prefix and t else zone
        times.append(max([t, *times[-1:]]))
    first = next(filter(None, times), 0)
    return [
        Line(t or first, text, bool(WARNING.search(text)), path.stem if re.search("apply(ing)? log", text) else "")
        for t, text in zip(times, texts)
        if first
    ]


def read_logs(folder: pathlib.Path) -> dict[str, list[Line]]:
    return {path.stem: read_log(path) for path in sorted(folder.glob("*.log"))}


def controller_restarts(logs: dict[str, list[Line]]) -> list[float]:
    return sorted(x.time for lines in logs.values() for x in lines[10:] if "starting ziti-controller" in x.text)


def recorded_case(name: str, folder: pathlib.Path) -> Case | None:
    logs = read_logs(folder)
    firsts = [lines[0].time if lines else 0 for lines in logs.values()]
    if not all(firsts) or max(firsts, default=NEVER) - min(firsts, default=0) > 10 * MINUTE:
        return None  # Logs without a common clock cannot be cut at one moment.
    if (folder / "expect.json").exists():
        return controller_recording(logs, json.loads((folder / "expect.json").read_text()))
    return tunneler_recording(logs, yaml.safe_load((folder / "case.yaml").read_text()), min(firsts))


def controller_recording(whole: dict[str, list[Line]], label: dict) -> Case | None:
    """The fault is known to last from the first to the last cited error. The run's final shutdown is cut off."""
    shutdown = max(lines[-1].time for lines in whole.values()) - 3
    logs = {node: [line for line in lines if line.time < shutdown] for node, lines in whole.items()}
    case = Case(logs, dict.fromkeys(logs, "controller"), recording=whole)
    if label["healthy"]:
        case.restarts = controller_restarts(logs)
        return case if any(logs.values()) else None
    roots = set(label.get("root", []))
    patterns = [re.escape(cite["text"]) for cite in label.get("cite", [])]
    heals = bool(roots & {"quorum-loss", "network-partition"}) and len(label.get("all", [])) < 2
    pattern = re.compile("|".join(patterns + ["Election timeout reached"] * heals) or "$^")
    cited = [line.time for lines in logs.values() for line in lines if line.fails and pattern.search(line.text)]
    if not cited or max(cited) - min(cited) < 15:
        case.is_dated = False
        return case
    case.start, case.known, case.steady = min(cited), max(cited), "leadership-flapping" not in roots
    if roots == {"network-partition"}:
        case.never = [r"The cluster has lost quorum"]
    if heals and all(any(x.works and x.time > case.known for x in lines) for lines in logs.values()):
        case.known, case.repaired, case.recovered = max(cited) - 10, max(cited) + 6, max(cited) + 6
    return case


def excuse_routine(logs: dict[str, list[Line]], since: float, until: float) -> None:
    """A statement that warns repeatedly during a healthy period shows no failure."""
    for lines in logs.values():
        healthy = "\n".join(line.text for line in lines if line.fails and since < line.time < until)
        routine = [place for place, n in collections.Counter(re.findall(r"\w+\.c:\d+ ", healthy)).items() if n >= 3]
        lines[:] = [x._replace(fails=False) if any(place in x.text for place in routine) else x for x in lines]


def tunneler_recording(logs: dict[str, list[Line]], label: dict, began: float) -> Case | None:
    """Requests are ten seconds apart, and end with the recording, which lasts a whole number of minutes."""
    case = Case(logs, {node: "client" if node.startswith("laptop") else "host" for node in logs}, never=label["never"])
    harmed = {service: marks for service, marks in label["requests"].items() if "x" in marks}
    count = len(next(iter(label["requests"].values())))
    origin = began + -10 * count % MINUTE
    failed = sorted(origin + 10 * i for marks in harmed.values() for i, mark in enumerate(marks) if mark != ".")
    if failed[:1] != [origin]:
        excuse_routine(logs, origin, min([began + 2 * MINUTE, *failed]) - 15)
    errors = sorted(x.time for lines in logs.values() for x in lines if x.fails and x.time > began + MINUTE)
    for lines in logs.values():
        for i, line in enumerate(lines):
            dial = re.search(r"hosted_service\[(\S+)\].*incoming connection", line.text)
            if dial and dial[1] in harmed and line.time > failed[-1] + 5:
                lines[i] = line._replace(works=dial[1])
    if label["visible"] == "harmless":
        case.restarts = (failed or errors)[-1:]
        return case
    if not errors:
        return None
    case.start = began if failed[:1] == [origin] else min(errors[:1] + failed[:1])
    case.known = origin + 10 * count
    if label.get("status") == "over":
        case.known = (failed or errors)[-1] - 30  # Requests can outlast the repair.
        case.repaired = case.recovered = case.known + 40
    lapse = r"x\." if case.repaired == NEVER else r"x\.+x"
    case.steady = label.get("incidents") == 1 and not any(re.search(lapse, marks) for marks in harmed.values())
    case.place = "|".join(label["says"]) if case.steady else ""
    if any("rejected by application" in line.text for lines in logs.values() for line in lines) and case.steady:
        case.holders = {node: node for node, role in case.roles.items() if role == "host"}
    return case
