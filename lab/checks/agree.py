"""Check that zlog agrees with itself. No labels are needed.

A CORPUS is one case of logs if it has a case.yaml or an expect.json, or has no subdirectories. Otherwise each of its
subdirectories is a case. Labels and notes (case.*, expect.json, truth*, *.golden, *.md) are never given to zlog.

Each check asks zlog the same question in two ways, and reports answers that cannot both be true. The output has the
number of cases that fail each check, and ends with "N of M cases disagree".

Exit status: 0 if all cases agree, 1 if any disagrees, 2 if the arguments are wrong.

To add a check, write a generator that takes a Case and yields one sentence per disagreement, and decorate it with
@check. Keep it only if every violation would mislead an operator.
"""

import gzip
import html
import json
import os
import re
import signal
import subprocess
import tempfile
import threading
from collections import Counter
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache, cached_property
from itertools import islice
from pathlib import Path

from harness import cli, corpus
from harness.zlog import headline, incidents

NOT_LOGS = ("case.*", "expect.json", "truth*", "*.golden", "*.md", ".*")
SLACK = timedelta(seconds=2)  # times are printed in whole seconds, and clocks are aligned to about one
NOTICE = timedelta(seconds=5)  # a node notices a loss later than the table dates it
BACKOFF = timedelta(minutes=10)  # retries can keep failing for this long after their cause has ended
MAX_SERVICES = 3  # per case, for `dial SERVICE`
MAX_SINGLE_LOGS = 3  # per case
MAX_CLIENTS = 2  # per case, for `dial --node`
MAX_CLIENT_SERVICES = 2  # per client

CHECKS = {}


def check(function):
    CHECKS[function.__name__.replace("_", "-")] = function
    return function


# Running zlog


class Failure(Exception):
    """zlog did not answer."""


@dataclass
class Output:
    status: int
    text: str
    data: object
    page: str  # the HTML report, if the arguments ask for it as out.html

    @cached_property
    def prose(self):
        """The text on one line, without its wrapping."""
        return " ".join(self.text.split())

    @property
    def symbol(self):
        return next((line[0] for line in self.text.splitlines() if line[:1] and line[0] in "✘●✔?"), "")

    @property
    def title(self):
        return self.text.partition("\n")[0]

    def section(self, heading):
        """The indented lines below a heading."""
        found = re.search(rf"^{heading}\n((?:  .*\n)+)", self.text, re.M)
        return found[1] if found else ""


def execute(zlog, args):
    """Runs zlog away from any .zlogignore, and returns its text and its JSON."""
    with tempfile.TemporaryDirectory(prefix="agree-") as work:
        as_json = ["-o", "json=out.json"]
        formats = {"bundle": [], "explain": as_json}.get(args[0], ["-o", "text", *as_json])
        done = zlog.run(*args, *formats, cwd=work)
        written = Path(work, "out.json")
        data = json.loads(written.read_bytes()) if written.exists() and written.stat().st_size else None
        page = Path(work, "out.html")
        return Output(
            done.returncode, done.stdout or done.stderr, data, page.read_text("utf-8") if page.exists() else ""
        )


class Case:
    def __init__(self, zlog, directory):
        self.zlog, self.directory, self.outputs = zlog, directory, {}
        self.logs = sorted(
            str(p)
            for p in directory.resolve().rglob("*")
            if p.is_file() and not any(p.match(pattern) for pattern in NOT_LOGS)
        )

    def attempt(self, *args, logs=None):
        key = (*args, *(self.logs if logs is None else logs))
        if key not in self.outputs:
            self.outputs[key] = execute(self.zlog, key)
        return self.outputs[key]

    def run(self, *args, logs=None):
        out = self.attempt(*args, logs=logs)
        if out.data is None:
            raise Failure(f"`zlog {' '.join(args)}` exited with {out.status}: {out.prose[:200]}")
        return out

    @property
    def answer(self):
        return self.run("diagnose", "-o", "html=out.html")

    @property
    def report(self):
        return self.answer.data

    @cached_property
    def lead(self):
        return lead_of(self.answer)

    @cached_property
    def singles(self):
        """Pairs of a node and the answer from its log alone, for the nodes that matter most."""
        nodes = [n for n in self.report["nodes"] if n["sources"] and set(n["sources"]) < set(self.logs)]
        lead = self.lead or {}
        nodes.sort(key=lambda n: (n["name"] not in lead.get("place", []), n["name"] not in lead.get("nodes", [])))
        outputs = [(n, self.attempt("diagnose", logs=n["sources"])) for n in nodes[:MAX_SINGLE_LOGS]]
        return [(n, out) for n, out in outputs if out.data and len(out.data["nodes"]) == 1]

    @property
    def answers(self):
        """The default answers from all logs and from single logs, each with a prefix for messages about it."""
        return [("", self.answer)] + [(f"{n['name']} alone: ", out) for n, out in self.singles]

    def states(self, at=None):
        """`zlog state` by node, at a time or at the end."""
        args = ["--at", stamp(at)] if at and at < time(self.report["timeline"]["to"]) else []
        return {n["node"]: n for n in self.run("state", *args).data["nodes"]}


# Reading its output


def time(text):
    return datetime.fromisoformat(text) if text else None


def stamp(at):
    return at.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def clock(text):
    return text[11:19]


def seconds(duration):
    units = {"d": 86400, "h": 3600, "m": 60, "s": 1, "ms": 0.001}
    return sum(float(n) * units[unit] for n, unit in re.findall(r"([\d.]+)(ms|[dhms])", duration))


def lead_of(answer):
    """The finding that an answer describes, or None."""
    found = incidents(answer.data) if answer.symbol in ("✘", "●") else []
    opening = answer.text.partition("\n\n")[0].split()  # the status line ends with the ID of the fault or the rule
    return next((d for d in found if opening[-1] in (d.get("fault"), d["id"])), None)


def names(text, node):
    return re.search(rf"(?<![\w.-]){re.escape(node)}(?![\w-]|\.\w)", text) is not None


def subjects(text, predicate, nodes):
    """Yields each node that is a subject of the predicate, as in "a, b and c PREDICATE", with the match."""
    name = "(?:" + "|".join(map(re.escape, sorted(nodes, key=len, reverse=True))) + ")"
    for found in re.finditer(rf"(?<![\w.-])(?P<who>{name}(?:(?:, | and ){name})*) {predicate}", text):
        for node in re.split(", | and ", found["who"]):
            yield node, found


def condition(view):
    """Reduces a row of the member table or of `state` to running, stopped (cleanly), down or unknown."""
    word = view.get("state") or view["role"]
    if word in ("unknown", "unreachable", "stalled"):
        return "unknown"
    if word in ("crashed", "exited", "down", "gone"):
        return "down"
    return "stopped" if word == "stopped" else "running"


def listed_as_running(answer):
    """The members that a table in the present tense calls running."""
    return re.findall(r"^  (\S+) +\S+ +running", answer.section("Members"), re.M)


def member_tables(case):
    """The table that the answer shows, and those of the end of the logs."""
    shown = [case.lead["members"]] if case.lead and "members" in case.lead else []
    return [t for t in shown + [m["table"] for m in case.report.get("memberships", [])] if t["at"]]


def citations(value):
    """Yields every object in a JSON value that cites a log line."""
    if isinstance(value, dict) and value.get("source") and value.get("line"):
        yield value
    if isinstance(value, (dict, list)):
        for child in value.values() if isinstance(value, dict) else value:
            yield from citations(child)


def place_of(cited):
    return f"{Path(cited['source']).name}:{cited['line']}"


def quotes(answer):
    """The rows of evidence that an answer shows, as pairs of FILE:LINE and the rest of the row."""
    rows = re.findall(r"^  (\S*[A-Za-z]\S*:\d+)\s((?:.*\n)(?:    .*\n)*)", answer.section("Evidence"), re.M)
    return [(place, " ".join(rest.split())) for place, rest in rows]


def read_lines(path):
    """The lines of a plain or gzipped log, or None for any other file."""
    if not re.search(r"\.log(\.\d+)?(\.gz)?$", path):
        return None
    with (gzip.open if path.endswith(".gz") else open)(path, "rb") as file:
        return file.read().decode("utf-8", "replace").split("\n")


def words(text):
    return set(re.findall(r"[A-Za-z]{4,}", re.sub(r"\x1b\[[\d;]*m|\\u[0-9a-f]{4}|\\.", " ", text)))


# The state of a node


def compare_table(table, states):
    at, leader = clock(table["at"]), table.get("leader")
    for member in table["members"]:
        name, state = member["name"], states.get(member["name"])
        if not state:
            continue
        pair, role = (condition(member), condition(state)), state["role"]
        is_hedged = "unknown" in pair and member["state"] not in ("unreachable", "stalled")
        has_leader = role == "leader" or state["why"].startswith("following")
        if pair[0] != pair[1] and not is_hedged:
            yield f"at {at}, {name} is {member['state']} in the table and {role} in `state`"
        elif member.get("leaderless") and has_leader:
            yield f"at {at}, {name} has no leader in the table, but is {role} ({state['why']}) in `state`"
        elif name == leader and role != "leader":
            yield f"at {at}, {name} is the leader in the table and {role} in `state`"
        elif role == "leader" and leader not in (None, name):
            yield f"at {at}, {name} is the leader in `state`, and {leader} in the table"


@check
def table_vs_state(case):
    """the member table and `state` give a node the same state, and name the same leader"""
    for table in member_tables(case):
        at = time(table["at"])
        for message in compare_table(table, case.states(at)):
            if message in compare_table(table, case.states(at + NOTICE)):
                yield message


@check
def still_running(case):
    """the answer calls no node running that `state` shows stopped or down at the end"""
    running = listed_as_running(case.answer)
    for name, state in case.states().items():
        if condition(state) not in ("stopped", "down"):
            continue
        if name in running:
            yield f'{name} is running under "Members", but `state` says: {state["why"]}'
        if re.match(rf"✘ {re.escape(name)} (is|.* but is still) running", case.answer.title):
            yield f'"{case.answer.title}", but `state` says: {state["why"]}'


def drawn_rows(timeline, nodes):
    """The dated rows of `timeline` that have a column for each node, as pairs of a time and the cells by node."""
    lines = timeline.text.splitlines()
    starts = [found.start() for found in re.finditer(r"(?<=  )\S", lines[0])] if lines[0].startswith("TIME") else []
    if len(starts) != len(nodes):  # too many nodes for columns
        return []
    rows, day = [], None
    for line in lines[1:]:
        if re.fullmatch(r"\d{4}-\d\d-\d\d", line):
            day = line
        elif day and (at := re.match(r"\d\d:\d\d:\d\d\.\d+(?=  [^✘✔])", line)):
            is_aligned = all(not line[start - 2 : start].strip() for start in starts)
            cells = [line[start:end].strip() for start, end in zip(starts, starts[1:] + [None])]
            if is_aligned and not re.match(r"\S+: ", line[starts[0] :]):  # an event of a node that has no column
                rows.append((time(f"{day}T{at[0]}Z"), dict(zip(nodes, cells))))
    return rows


def is_away(state):
    return condition(state) in ("stopped", "down") or state["why"].startswith("unreachable")


def misdrawn(cell, state):
    """Says how a cell of `timeline` contradicts `state`, if it does."""
    if cell == "│" and is_away(state):
        return "as running"
    if cell == "" and condition(state) == "running" and not is_away(state):
        return "as down"
    return None


def compare_drawn_timeline(case):
    """Compares the last row of `timeline`, and the last one during the incident, with `state` around its time."""
    rows = drawn_rows(case.run("timeline"), [n["name"] for n in case.report["nodes"]])
    until = time((case.lead or {}).get("until"))
    during = [row for row in rows if until and row[0] < until - NOTICE]
    for at, cells in during[-1:] + rows[-1:]:
        for name, state in case.states(at).items():
            drawn = name in cells and misdrawn(cells[name], state)
            around = (case.states(at + shift).get(name) for shift in (-SLACK, NOTICE))
            if drawn and all(other and misdrawn(cells[name], other) for other in around):
                yield f"at {at:%H:%M:%S}, `timeline` draws {name} {drawn}, but `state` says: {state['why']}"


@check
def state_vs_timeline(case):
    """`state`, the lanes of the report and the columns of `timeline` agree on which nodes run, and which leads"""
    yield from compare_drawn_timeline(case)
    moments = case.run("timeline").data
    lanes = {lane["node"]: lane["spans"] for lane in case.report["timeline"]["lanes"]}
    logged = {n["name"] for n in case.report["nodes"]}
    for name, state in case.states().items():
        if name not in logged:
            continue
        if state["role"] == "stopped" and not re.match("stopped cleanly|shut down", state["why"]):
            yield f"`state` calls {name} stopped, which means a clean shutdown, but it {state['why']}"
        since = time(state["since"])
        turns = [m for m in moments if name in m["node"].split(", ") and m.get("kind", "").startswith("process-")]
        has_exited = bool(turns) and turns[-1]["kind"] == "process-exited"
        own = [m for m in moments if m in turns or (m["node"], m["what"]) == (name, "became unreachable")]
        has_left = has_exited or (bool(own) and own[-1] not in turns)
        if is_away(state) and since and not has_left and any(time(m["time"]) > since + SLACK for m in moments):
            yield f"`timeline` draws {name} as running to its end, but `state` says {state['role']}: {state['why']}"
        if has_exited and condition(state) == "running":
            yield f'`timeline` ends with "{name} {turns[-1]["what"]}", but `state` says {state["role"]}'
        process = [s for s in lanes.get(name, []) if s["state"] in ("up", "down", "unseen")]
        if process and len(lanes[name]) < 500 and process[-1]["state"] == "down" and condition(state) == "running":
            yield f"the lane of {name} ends down ({process[-1]['why']}), but `state` says {state['role']}"
        leads = any(s["state"] == "leader" and s["why"].startswith("still leader") for s in lanes.get(name, []))
        if leads and state["role"] in ("follower", "candidate", "running"):
            yield f"the lane of {name} ends as leader, but `state` says {state['role']}"


def parts_in(finding, report):
    """The parts that `state` gives each node in an incident: "place" for one at fault."""
    return {
        lane["node"]: [
            s["part"]
            for s in lane.get("incidents", [])
            if (s["finding"], s["from"]) == (finding["id"], finding.get("from"))
        ]
        for lane in report["timeline"]["lanes"]
    }


def missing_members(finding):
    members = finding.get("members", {}).get("members", [])
    return {m["name"]: m["state"] for m in members if m["state"] not in ("running", "unknown")}


def compare_map(finding, report, drawn, where):
    """Compares the state of each element of a map, by name, with the nodes that `state` blames."""
    elements, connections = finding["map"]["elements"], finding["map"]["connections"]
    cut_off = {elements[c[end]]["name"] for c in connections if c["state"] == "failed" for end in ("from", "to")}
    for name, parts in parts_in(finding, report).items():
        is_failed = drawn.get(name) == "failed"
        if parts and "place" not in parts and is_failed:
            yield f"{finding['id']}: {where} shows {name} as failed, and `state` as only involved"
        elif "place" in parts and not is_failed and (name in missing_members(finding) or name not in cut_off):
            yield f"{finding['id']}: {name} is at fault in `state`, and {drawn.get(name, 'absent')} on {where}"


def element_states(finding):
    """The state of each element of a map. A node and a service may share a name; the worse state then counts."""
    elements = sorted(finding["map"]["elements"], key=lambda e: e["state"] == "failed")
    return {e["name"]: e["state"] for e in elements}


@check
def fault_place(case):
    """the answer, the map and `state` blame the same nodes"""
    for finding in incidents(case.report):
        if finding.get("map"):
            yield from compare_map(finding, case.report, element_states(finding), "the map")


def drawings(page):
    """Yields the label of each drawing of the first map in an HTML report, and its boxes as (state, names) pairs."""
    place = re.search(r'<div class="place">.*?<details>', page, re.S)
    for label, body in re.findall(
        r'<svg class="map [^>]*?aria-label="([^"]*)"(.*?)</svg>', place[0] if place else "", re.S
    ):
        boxes = re.findall(r'<g class="box (\w+)[^>]*><title>[^<:]*: ([^<]*)</title>', body)
        yield html.unescape(label), [(state, html.unescape(listed)) for state, listed in boxes]


@check
def page_map(case):
    """the map in the HTML report shows what the JSON, `state` and the member table say"""
    lead, pictures = case.lead or {}, list(drawings(case.answer.page))
    if not lead.get("map"):
        return
    expected = element_states(lead)
    if not pictures and len(expected) > 1:
        yield f"{lead['id']} has a map of {len(expected)} elements, but the page has none"
    for label, boxes in pictures:
        drawn = {}
        for name, state in expected.items():
            found = [s for s, listed in boxes if re.search(rf"(^|, | and ){re.escape(name)}($|, | and )", listed)]
            is_counted = any(s == state and re.search(r" and [\d,]+ more$", listed) for s, listed in boxes)
            drawn[name] = state if state in found or is_counted and not found else next(iter(found), "absent")
            if drawn[name] != state:
                yield f"{name} is {state} in the JSON, and {drawn[name]} on the page's map"
        yield from compare_map(lead, case.report, drawn, "the page's map")
        for name, state in missing_members(lead).items():
            if drawn.get(name) == "related":
                yield f"{name} is {state} in the member table, and only related on the page's map"
        blamed = label.partition("Location of the fault:")[2]
        for name, state in drawn.items():
            if names(blamed, name) and state != "failed" and "connection" not in blamed:
                yield f'the label of the page\'s map is "{label}", but its box for {name} is {state}'


# One answer


OUTCOMES = {
    "✘": [("problem", 1)],
    "●": [("problem", 1)],
    "✔": [("healthy", 0)],
    "?": [("not-assessable", 0), ("not-assessable", 2)],
}  # the verdicts and exit statuses of each symbol
RECOVERED = r"ha(s|ve) (recovered|restarted)|later restarted|^Resolved"


@check
def status(case):
    """the symbol, the status line, the tense of the headline and the exit status tell one story"""
    for prefix, answer in case.answers:
        lead, symbol, verdict = lead_of(answer), answer.symbol, answer.data["verdict"]
        if (verdict, answer.status) not in OUTCOMES[symbol or "?"]:
            yield f"{prefix}{symbol} with the verdict {verdict} and exit status {answer.status}"
        if not lead:
            continue
        title = headline(lead)
        if symbol == "✘" and lead.get("status") == "over":
            yield f'{prefix}✘ (not ended) above "resolved": {title}'
        if symbol == "●" and lead.get("status") == "ongoing":
            yield f'{prefix}● (resolved) above "ongoing": {title}'
        if lead.get("status") == "ongoing" and re.search(RECOVERED, title):
            yield f'{prefix}"{title}" is ongoing'
        for effect in answer.data["diagnoses"] if symbol == "●" else ():
            if effect.get("status") == "ongoing" and effect["severity"] != "info" and effect["role"] != "transient":
                yield f"{prefix}● (resolved), but {effect['id']} is ongoing"


@check
def duration(case):
    """a duration in the headline is that of the period below it"""
    for prefix, answer in case.answers:
        for finding in incidents(answer.data):
            said = re.search(r" for (?:about |(at least ))?((?:[\d.]+(?:ms|[dhms]))+)\b", headline(finding))
            if said and finding.get("from") and finding.get("until"):
                period = (time(finding["until"]) - time(finding["from"])).total_seconds()
                excess = seconds(said[2]) - period
                if (excess if said[1] else abs(excess)) > max(SLACK.seconds, period / 10):
                    yield (
                        f'{prefix}"{headline(finding)}", but the period is {period:.0f}s '
                        f"({clock(finding['from'])} to {clock(finding['until'])})"
                    )


@check
def period(case):
    """the period of a resolved incident covers the failures that it cites"""
    for prefix, answer in case.answers:
        for finding in incidents(answer.data):
            if finding.get("status") != "over" or not finding.get("until"):
                continue
            effects = [d for d in answer.data["diagnoses"] if d.get("explained_by") == finding["id"]]
            failures = {d["id"] for d in [finding, *effects]}
            for cited in finding.get("evidence", []):
                last = cited.get("last") or cited.get("time")
                if last and cited.get("signature") in failures and time(last) - time(finding["until"]) > BACKOFF:
                    yield (
                        f'{prefix}"{headline(finding)}" ended at {clock(finding["until"])}, '
                        f"but cites {place_of(cited)}, which went on until {clock(last)}"
                    )


AWAY = r"(?:is|are|was|were) (?:down|stopped|unreachable)|hung\b"
LOST_AT = (
    r"(?:shut down|exited without a clean shutdown|exited to load a Raft snapshot|hung"
    r"|began to refuse connections|became unreachable) at (?P<at>\d{4}-\S+Z)"
)


@check
def text_vs_table(case):
    """the sentences of an answer say the same about a member as its table"""
    for prefix, answer in case.answers:
        lead = lead_of(answer)
        if not lead or "members" not in lead:
            continue
        members = {m["name"]: m for m in lead["members"]["members"]}
        text = " ".join([headline(lead), lead["summary"], lead.get("impact", {}).get("statement", "")])
        for name, found in subjects(text, f"(?:{AWAY})", members):
            member = members[name]
            if member["state"] == "running" and not member.get("unreachable_from"):
                yield f'{prefix}"{found[0]}", but the table says that {name} is running'
        for name, found in subjects(text, LOST_AT, members):
            since = members[name].get("since")
            if since and abs(time(since) - time(found["at"])) > SLACK:
                yield f'{prefix}"{found[0]}", but the table says {clock(since)} for {name}'
        begin = time(answer.data["timeline"]["from"])
        for name, found in subjects(text, "(?:was|were) already missing when the logs begin", members):
            joined = [
                c
                for m in answer.data.get("memberships", [])
                for c in m["changes"]
                if c["member"] == name and c["kind"] == "joined" and begin < time(c["time"])
            ]
            if joined:
                yield f'{prefix}"{found[0]}", but the same log shows {name} joining at {clock(joined[0]["time"])}'


@check
def change(case):
    """what is marked as "the change" precedes the failures"""
    for prefix, answer in case.answers:
        offsets = {n["name"]: timedelta(milliseconds=n.get("clock_offset_ms") or 0) for n in answer.data["nodes"]}
        for finding in incidents(answer.data):
            for line in finding["evidence"] + finding.get("clues", []):
                if line.get("note") == "the change" and line["time"] and finding.get("from"):
                    delay = time(line["time"]) - offsets.get(line["node"], timedelta()) - time(finding["from"])
                    if delay > SLACK:
                        yield (
                            f'{prefix}{finding["id"]}: "the change" ({place_of(line)}) '
                            f"came {delay.total_seconds():.0f}s after the failures began"
                        )


def version(text):
    return tuple(map(int, re.findall(r"\d+", text)[:3]))


@check
def upgrade(case):
    """an upgrade raises the version, and `state` shows the new version at the time that the answer gives"""
    pattern = r"(\S+) was upgraded from (v\S*\d) to (v\S*\d)"
    for finding in case.report["diagnoses"]:
        if (said := re.search(pattern, finding["summary"])) and version(said[2]) > version(said[3]):
            yield f'"{said[0]}"'
    for said in re.finditer(pattern + r" \((?:\d+ \w+ )?(\d\d:\d\d:\d\d)\)", case.answer.prose):
        times = [
            d[key]
            for d in case.report["diagnoses"]
            if said[0].startswith(d["summary"].rstrip("."))
            for key in ("first", "from")
            if clock(d.get(key, "")) == said[4]
        ]
        if times and (then := case.states(time(times[0]) + SLACK)[said[1]]["version"]) == said[2]:
            yield f'"{said[0]}", but `state` shows {then} just after that'


SUSPECTS = ("firewall", "uplink", "DNS", "certificate", "proxy", "load balancer", "partition", "policy", "clock")


@check
def ruled_out(case):
    """nothing is both suspected and ruled out"""
    for prefix, answer in case.answers:
        for finding in incidents(answer.data):
            explanation = f"{finding['summary']} {finding.get('cause', '')}"
            suspected = " ".join(re.findall(r"(?:points to|[Pp]robably) [^.]*", explanation))
            for argument in finding.get("reasoning", []):
                claim = argument["text"].split(", because")[0]
                for word in SUSPECTS if argument["kind"] == "ruled-out" else ():
                    if word in claim and word in suspected:
                        yield f'{prefix}"{suspected}", but "Ruled out: {claim}"'


# Dials


def dial_rows(out):
    """The symbol and the text of each row of `zlog dial`, by service."""
    rows = re.findall(r"^([✘●✔?]) (\S+) +(.*(?:\n  .*)*)", out.text, re.M)
    return {service: (symbol, " ".join(text.split())) for symbol, service, text in rows}


def failed_since(text):
    found = re.search(r"at least ([\d,]+)(?: of ([\d,]+))? dials? failed since (\d+ \w+ \d\d:\d\d)", text)
    return found and (found[1], found[3])


@check
def dials(case):
    """the answer, `dial` and `dial SERVICE` agree on whether dials fail, how many, and since when"""
    if all(n["kind"] == "controller" for n in case.report["nodes"]):
        return
    listing = case.run("dial")
    rows, summaries = dial_rows(listing), {s["service"]: s for s in listing.data["services"]}
    ongoing = [d for d in incidents(case.report) if d.get("status") == "ongoing"]
    tallies = {t["service"]: (d, t) for d in reversed(ongoing) for t in d.get("impact", {}).get("dials", [])}
    for service, (finding, tally) in tallies.items():
        said = f"{finding['id']} is ongoing with {tally['failed']} failed dials of {service}"
        if service in rows and rows[service][0] in "✔●":
            yield f'{said}, but `dial` says "{" ".join(rows[service])}"'
        elif service in summaries and summaries[service]["trouble"] != tally["failed"]:
            yield f"{said}, but `dial` counts {summaries[service]['trouble']}"
    for service in sorted(rows.keys() & summaries.keys(), key=lambda s: (rows[s][0] == "✔", s))[:MAX_SERVICES]:
        (symbol, row), one = rows[service], case.run("dial", "--service", service)
        if symbol == "✘" and case.answer.symbol in "✔●":
            yield f"the answer is {case.answer.symbol}, but `dial` says: ✘ {service} {row}"
        if symbol != one.symbol:
            yield f'`dial` says "{symbol} {service} {row}", and `dial {service}` "{one.title}"'
        elif failed_since(row) != failed_since(one.prose) and failed_since(row) and failed_since(one.prose):
            yield "`dial` has {} failed dials of {service} since {}, and `dial {service}` {} since {}".format(
                *failed_since(row), *failed_since(one.prose), service=service
            )
        finding, tally = tallies.get(service, (None, None))
        if tally and one.data["trouble"] and abs(time(one.data["first"]) - time(tally["first"])) > SLACK:
            yield (
                f"dials of {service} fail since {clock(tally['first'])} in the answer, "
                f"and since {clock(one.data['first'])} in `dial {service}`"
            )


@check
def services(case):
    """the table of services in `state` agrees with `dial`, the report and the answer"""
    state, listing = case.run("state", "--verbose"), case.run("dial")
    records = {s["service"]: s for s in state.data["services"]}
    marks, listed = dial_rows(state), dial_rows(listing)
    if case.report["overview"]["services"] != state.data["services"]:
        yield "the report and `state` have different services"
    for row in listing.data["services"]:
        name, record = row["service"], records.get(row["service"])
        found = record and (record["status"], record["worked"]["count"], record["failed"]["count"])
        if found != (expected := (row["status"], row["dials"] - row["failed"], row["failed"])):
            yield f"{name} has the status, successes and failures {found} in `state`, and {expected} in `dial`"
        elif name in marks and name in listed and marks[name][0] != listed[name][0] and "lost" not in record:
            yield f"{name} is {marks[name][0]} in `state`, and {listed[name][0]} in `dial`"
    for name, record in records.items():
        if "lost" in record and marks.get(name, "?")[0] == "✔":
            yield f"{name} lost its host at {clock(record['lost'])}, but is ✔ in `state`"
        if "lost" in record and case.answer.symbol == "✔" and "last known host" not in case.answer.prose:
            yield f"{name} lost its host at {clock(record['lost'])}, but the answer does not say so"
    for finding in incidents(case.report):
        impact = finding.get("impact", {})
        worked = [records[t["service"]]["worked"] for t in impact.get("dials", []) if t["service"] in records]
        denies_success = re.search(r"[Nn]o dial (to it )?has worked", impact.get("statement", ""))
        if denies_success and any(w["count"] for w in worked):
            yield f"{finding['id']} says that no dial has worked, but `state` counts some"
        until = re.search(r"Dials worked until at least (\S+Z)", impact.get("statement", ""))
        if until and abs(time(until[1]) - max(time(w["last"]) for w in worked)) > SLACK:
            yield f"{finding['id']} says that dials worked until {until[1]}, but `state` has another last success"


@check
def service_counts(case):
    """a service without a failed dial has at least the successes that its hosts log, and no more than any log does"""
    logs = plain_logs(case)
    if not logs or any(source.get("repeats") for source in case.report["sources"]):
        return
    lines = [line for log in logs.values() for line in log]
    arrival = re.compile(r"hosted_service\[(.*?)\].*incoming connection")
    arrivals = Counter(m[1] for line in lines if (m := arrival.search(line)))
    others = sum("incoming connection" not in line and "ircuit" in line for line in lines)
    for record in case.run("state").data["services"]:
        name, worked = record["service"], record["worked"]["count"]
        is_short = worked < arrivals[name] and not record["failed"]["count"]
        if is_short or worked > max(arrivals[name], others) and arrivals[name]:
            yield f"`state` counts {worked} successful dials of {name}, and its hosts log {arrivals[name]}"
        if arrivals[name] and not record["shows_success"] and not record["failed"]["count"]:
            yield f"`state` says that no log would show a success of {name}, but its hosts log {arrivals[name]}"


def clients_of(case):
    """The clients to ask about, those that the answer concerns first."""
    lead = case.lead or {}
    affected = lead.get("impact", {}).get("clients", [])
    tunnelers = [n["name"] for n in case.report["nodes"] if n["kind"] == "tunneler"]
    concerned = affected + [name for name in lead.get("nodes", []) if name in tunnelers]
    listings = ((name, case.attempt("dial", "--node", name)) for name in dict.fromkeys(concerned + tunnelers))
    return islice(((name, out) for name, out in listings if (out.data or {}).get("services")), MAX_CLIENTS)


def compare_client_dials(case, client, one):
    """Compares the answer of `dial SERVICE --node CLIENT` with the default answer."""
    asked = f'`dial {one.data["service"]} --node {client}` says "{one.title}"'
    if one.symbol == "✘" and case.answer.symbol in "✔●":
        yield f"the answer is {case.answer.symbol}, but {asked}"
    for finding in incidents(case.report):
        impact = finding.get("impact", {})
        is_affected = client in impact.get("clients", []) and impact.get("services") == [one.data["service"]]
        fails_its_dials = finding.get("layer") == "dial" and finding["nodes"] == [client] and not impact.get("services")
        if finding.get("status") == "ongoing" and (is_affected or fails_its_dials) and one.symbol == "✔":
            yield f"{finding['id']} is ongoing for {client}, but {asked}"
    cited = one.data.get("incident") or one.data.get("diagnosis") or {}
    namesakes = [d for d in case.report["diagnoses"] if d["id"] == cited.get("id")]
    for fact in FACTS if namesakes else ():
        if all(d.get(fact) != cited.get(fact) for d in namesakes):
            yield f"`dial {one.data['service']} --node {client}` changes the {fact} of {cited['id']}"


@check
def client_dials(case):
    """`dial --node` selects the dials of one client, and agrees with `dial`, `dial SERVICE --node` and the answer"""
    for client, listing in clients_of(case):
        everyone = {s["service"]: s for s in case.run("dial").data["services"]}
        rows, summaries = dial_rows(listing), {s["service"]: s for s in listing.data["services"]}
        for service, own in summaries.items():
            for count in ("dials", "failed") if service in everyone else ():
                if own[count] > everyone[service][count]:
                    yield f"{service} has {own[count]} {count} from {client}, but {everyone[service][count]} in all"
        busiest = sorted(rows.keys() & summaries.keys(), key=lambda s: (rows[s][0] == "✔", -summaries[s]["dials"], s))
        for service in busiest[:MAX_CLIENT_SERVICES]:
            (symbol, row), one = rows[service], case.run("dial", "--service", service, "--node", client)
            counts = [(x["dials"], x["failed"]) for x in (summaries[service], one.data)]
            if symbol != one.symbol or counts[0] != counts[1]:
                yield f'for {client}, `dial` says "{symbol} {service} {row}", and `dial {service}` "{one.title}"'
            yield from compare_client_dials(case, client, one)


CONNECTED = re.compile(r"connected to controller|api session set|EdgeRouter version|router \S+ connected")


def never_connected(node):
    """Tells from a tunneler's own log whether it has only failed since its last start, and has not been stopped."""
    text = "\n".join(line for path in node["sources"] for line in read_lines(path) or [])
    _, started, rest = text.rpartition("Ziti C SDK version")
    has_failed = started and re.search(r"\] +(WARN|ERROR) ", rest)
    return len(node["sources"]) == 1 and has_failed and not CONNECTED.search(rest) and "received signal" not in rest


@check
def offline_client(case):
    """no view says that dials succeed for a client that an ongoing incident keeps from authenticating"""
    tunnelers = [n for n in case.report["nodes"] if n["kind"] == "tunneler"]
    for finding in with_status(case, "ongoing"):
        offline = [n["name"] for n in tunnelers if n["name"] in finding["nodes"] and never_connected(n)]
        for client in offline[:MAX_CLIENTS]:
            said = f"{finding['id']} is ongoing, and {client} has not authenticated since it started"
            if "every dial in the logs succeeded" in finding.get("impact", {}).get("statement", "").lower():
                yield f"{said}, but the impact says that every dial succeeded"
            for service, (symbol, row) in dial_rows(case.attempt("dial", "--node", client)).items():
                if symbol == "✔":
                    yield f'{said}, but `dial --node {client}` says "✔ {service} {row}"'


# Consequences


# Words for the consequences that the text of their cause may state in its own way.
STATED_AS = {"divergent-state": r"diverge"}


@cache
def diagnosis_ids(zlog):
    """The IDs of the diagnosis rules. A signature that one explains is only another line about the same fault."""
    if not (rules := zlog.report("rules", "list")):
        raise Failure("`zlog rules list` printed nothing")
    return {rule["id"] for rule in rules if rule["kind"] == "diagnosis"}


def is_stated(effect, text):
    """Tells whether a text has the headline, the title or the summary of a finding."""
    wordings = [effect[key].rstrip(".") for key in ("headline", "title", "summary") if effect.get(key)]
    forms = [re.escape(wording) for wording in wordings] + [STATED_AS.get(effect["id"], "$^")]
    return re.search("|".join(forms), " ".join(text.split())) is not None


@check
def consequences(case):
    """the default answer and the ticket state, before their steps, a critical consequence that has not ended"""
    if not (lead := case.lead):
        return
    effects = [
        d
        for d in case.report["diagnoses"]
        if d.get("explained_by") == lead["id"] and d["severity"] == "critical" and d.get("status") == "ongoing"
        if d["id"] in diagnosis_ids(case.zlog)
    ]
    if not effects:
        return
    with tempfile.TemporaryDirectory(prefix="agree-") as work:
        post = Path(work, "ticket.md")
        case.attempt("bundle", "--issue", "-o", str(Path(work, "ticket.tar.gz")))
        ticket = post.read_text() if post.exists() else ""
    for effect in effects:
        for view, text in (("the default answer", case.answer.text), ("the ticket", ticket)):
            if not is_stated(effect, text.partition("Next steps")[0]):
                yield f'{view} omits "{headline(effect)}", a critical consequence of {lead["id"]}'


# Filters


FACTS = ("headline", "severity", "status", "from", "until", "place", "members", "impact")


def identity(finding):
    return finding["id"], finding.get("subject"), finding.get("cluster"), finding.get("first"), tuple(finding["nodes"])


@check
def filters(case):
    """--ongoing, --only, --node and an early --since select findings, but change no fact"""
    whole, lead = case.report, case.lead
    options = [["--ongoing"]]
    if whole["timeline"]["from"] and time(whole["timeline"]["from"]).year > 1971:
        options.append(["--since", stamp(time(whole["timeline"]["from"]) - timedelta(days=2))])
    if lead:
        logged = [n["name"] for n in whole["nodes"]]  # --node refuses any other
        concerned = [n for n in lead.get("place", []) + lead["nodes"] if n in logged]
        options += [["--only", lead["id"]]] + [["--node", n] for n in concerned[:1]]
    for option in options:
        out, flag = case.run("diagnose", *option), " ".join(option)
        kept = {identity(d): d for d in out.data["diagnoses"]}
        for finding in incidents(whole):
            other = kept.get(identity(finding))
            wanted_by = {"--ongoing": finding.get("status") == "ongoing", "--since": True}
            if not other and wanted_by.get(option[0], finding is lead):
                yield f"{flag} loses {finding['id']}"
            for fact in FACTS if other else ():
                if finding.get(fact) != other.get(fact):
                    yield f"{flag} changes the {fact} of {finding['id']}"
        for node in whole.get("stopped") or []:
            if node["node"] in listed_as_running(out):
                yield f"{flag} shows {node['node']} as running, but it shut down at {clock(node['at'])}"
        if option[0] == "--ongoing" and case.answer.symbol == "✘" and out.symbol in "✔●":
            yield f"the answer is ✘ (not ended), but --ongoing gives {out.symbol}"
        if option[0] == "--since" and out.symbol != case.answer.symbol:
            yield f"{flag}, which is before the logs, turns {case.answer.symbol} into {out.symbol}"


# Citations


@check
def citation(case):
    """every cited line exists, has the quoted words, and resolves with `explain`"""
    logs = {path: read_lines(path) for path in case.logs}
    for cited in citations(case.report):
        lines, place = logs.get(cited["source"]), place_of(cited)
        if lines and cited["line"] > len(lines):
            yield f"{place} does not exist"
        elif lines and "time" in cited and cited.get("text"):  # a record can continue on the following lines
            first = words(cited["text"].split("\n")[0].split("…")[0].rpartition(" ")[0])
            if missing := first - words(" ".join(lines[cited["line"] - 1 : cited["line"] + 2])):
                yield f"{place} lacks the quoted words {', '.join(sorted(missing)[:4])}"
    for place, _ in quotes(case.answer)[:1]:
        out = case.attempt("explain", place)
        record = (out.data or {}).get("record")
        if not record or record["line"] != int(place.rpartition(":")[2]):
            yield f"`explain {place}` fails: {out.prose[:120]}"


TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)")


def message_of(line):
    """The first words of a Go program's message, without its variable parts, or None if the line has none."""
    found = re.search(r'(?:"msg":|\bmsg=)"((?:[^"\\]|\\.)*)', line)
    return found and tuple(re.sub(r"\S*\d\S*", "#", found[1]).split()[:3])


@check
def repeats(case):
    """a quote with ×N was logged N times"""
    lead = case.lead or {}
    lines_by_place = {place_of(e): e for e in lead.get("evidence", []) + lead.get("clues", []) if e["source"]}
    for place, row in quotes(case.answer):
        cited, said = lines_by_place.get(place), re.search(r" ×([\d,]+)", row)
        lines = cited and said and read_lines(cited["source"])
        if not lines or not (message := message_of(line := lines[cited["line"] - 1])):
            continue
        node = next((n for n in case.report["nodes"] if cited["source"] in n["sources"]), {})
        count = int(said[1].replace(",", ""))
        at_most = sum(message_of(x) == message for path in node.get("sources", []) for x in read_lines(path) or [])
        same = [x for x in lines[cited["line"] - 1 :] if TIMESTAMP.sub("", x) == TIMESTAMP.sub("", line)]
        if lead.get("status") != "ongoing":
            end = time(lead.get("until") or lead["last"]) + timedelta(milliseconds=node.get("clock_offset_ms") or 0)
            same = [x for x in same if (at := TIMESTAMP.search(x)) and time(at[0]) <= end]
        if 0 < at_most < count:
            yield f'{place} has ×{count}, but "{" ".join(message)}" is in {at_most} of its node\'s lines'
        elif len(same) > count:
            yield f"{place} has ×{count}, but the incident has this very line {len(same)} times"


@check
def bundle(case):
    """the lines that a ticket cites resolve with `explain` in its bundle"""
    if not quotes(case.answer):
        return
    with tempfile.TemporaryDirectory(prefix="agree-") as work:
        archive, post = Path(work, "ticket.tar.gz"), Path(work, "ticket.md")
        made = case.attempt("bundle", "--issue", "-o", str(archive))
        if not post.exists():
            raise Failure(f"`zlog bundle` exited with {made.status}: {made.prose[:200]}")
        for place in re.findall(r"^(\S+\.(?:log|gz)\S*:\d+) ", post.read_text(), re.M)[:1]:
            out = case.attempt("explain", place, logs=[str(archive)])
            if not (out.data or {}).get("record"):
                yield f"the ticket cites {place}, but `explain` cannot find it in the bundle"


# One log and all logs


@check
def single_log(case):
    """one log alone does not contradict all logs about its own node"""
    for node, alone in case.singles:
        name, own = node["name"], alone.data["nodes"][0]
        for fact in ("kind", "version", "id", "starts"):
            values = own.get(fact), node.get(fact)
            if all(values) and "unknown" not in values and values[0] != values[1]:
                yield f"the {fact} of {name} is {own[fact]} alone, and {node[fact]} with all logs"
        lead, single = case.lead, lead_of(alone)
        if not lead or not single or not lead.get("from") or not single.get("from"):
            continue
        is_same = lead["id"] == single["id"] or names(headline(lead), name) and names(headline(single), name)
        began_together = abs(time(lead["from"]) - time(single["from"])) < timedelta(minutes=1)
        if is_same and began_together and lead.get("status") == "ongoing" and alone.symbol == "●":
            yield f'{name} alone: "● {headline(single)}"; all logs: "✘ {headline(lead)}", ongoing'


# During an incident, and at the end of the logs


def midpoint(case):
    """A time in the middle of the incident that the answer describes, or None."""
    lead = case.lead or {}
    start, end = time(lead.get("from")), time(lead.get("until") or lead.get("last"))
    return start + (end - start) / 2 if start and end and start < end and start.year > 1971 else None


def with_status(case, *statuses):
    return [d for d in incidents(case.report) if d.get("status", "unknown") in statuses and not d.get("stale")]


@check
def after(case):
    """--after, with a report from the middle of the incident, ends with the status of the diagnosis"""
    if not (middle := midpoint(case)):
        return
    earlier = case.attempt("diagnose", "--until", stamp(middle)).data
    if not earlier or not incidents(earlier):
        return
    with tempfile.NamedTemporaryFile("w", prefix="agree-", suffix=".json") as saved:
        json.dump(earlier, saved)
        saved.flush()
        out = case.run("diagnose", "--after", saved.name)
    said = f'after a report with --until {stamp(middle)}, --after says "{out.title}"'
    ongoing = with_status(case, "ongoing")
    if ongoing and out.status != 1:
        yield f"{ongoing[0]['id']} is ongoing, but {said}"
    if not with_status(case, "ongoing", "unknown") and case.lead.get("status") == "over" and out.status != 0:
        yield f"every incident is resolved, but {said}"
    lasting = {(d["id"], d.get("from")) for d in ongoing}
    for fate in out.data["findings"]:
        namesakes = [(d["id"], d.get("from")) for d in incidents(earlier) if d["id"] == fate["id"]]
        if fate["fate"] == "mended" and namesakes and lasting.issuperset(namesakes):
            yield f"{fate['id']} is ongoing, but resolved in --after, after a report with --until {stamp(middle)}"


def count_until(lines, until):
    """The number of lines up to a time. A time without a zone is taken as UTC."""
    started = None
    for i, line in enumerate(lines):
        if start := re.search(r"starting at \((\d{4}-[\d-]+T[\d:.]+)\)", line):
            started = time(start[1] + "Z")
        if dated := re.search(r'(?:^|"time":"|time="|\[)(\d{4}-[\d-]+T[\d:.]+(?:Z|[+-][\d:]+))', line):
            at = time(dated[1])
        elif started and (uptime := re.search(r"\)\[ *([\d.]+)\]", line)):
            at = started + timedelta(seconds=float(uptime[1]))
        elif prefix := re.match(r"[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d", line):
            at = datetime.strptime(f"{until.year} {prefix[0]}Z", "%Y %b %d %H:%M:%S%z")
        else:
            continue
        if at > until:
            return i
    return len(lines)


def plain_logs(case):
    """The lines of each log by its relative path, or None if the case has any other file."""
    logs = {os.path.relpath(p, case.directory.resolve()).removesuffix(".gz"): read_lines(p) for p in case.logs}
    return None if None in logs.values() else logs


def split_logs(logs, at):
    """Returns the logs up to a time, and the rest of them."""
    cuts = {path: count_until(lines, at) for path, lines in logs.items()}
    first = {path: lines[: cuts[path]] for path, lines in logs.items()}
    return first, {path: lines[cuts[path] :] for path, lines in logs.items()}


def append_logs(directory, logs):
    for path, lines in logs.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        with open(directory / path, "a", encoding="utf-8") as file:
            file.writelines(line + "\n" for line in lines if line)


def compare_halves(case, logs, cut):
    """Gives --after the report on the logs up to a time, and the rest of them. Returns None if a half is empty."""
    with tempfile.TemporaryDirectory(prefix="agree-") as work:
        before, rest, saved = Path(work, "before"), Path(work, "rest"), Path(work, "before.json")
        for directory, part in zip((before, rest), split_logs(logs, cut)):
            append_logs(directory, {path: lines for path, lines in part.items() if any(lines)})
        if not before.exists() or not rest.exists():
            return None
        saved.write_text(json.dumps(case.run("diagnose", logs=[str(before)]).data))
        return case.run("diagnose", "--after", str(saved), logs=[str(rest)])


@check
def after_last_line(case):
    """--after, with only the lines that follow the last one of an ongoing incident, does not resolve it"""
    lead, logs = case.lead or {}, plain_logs(case)
    if not logs or lead.get("status") != "ongoing" or not lead.get("last"):
        return
    # Its consequences can outlast its own lines.
    for last in sorted({lead["last"], (lead.get("occurrences") or [lead])[-1]["last"]}):
        out = compare_halves(case, logs, time(last) + timedelta(milliseconds=1))
        fates = {fate["fate"] for fate in out.data["findings"] if fate["id"] == lead["id"]} if out else set()
        if fates == {"mended"}:
            yield f'{lead["id"]} is ongoing, but on the lines after {last}, --after says "{out.title}"'


HOOK = "sh -c 'cat > event-$$ && echo event-$$ >> delivered'"


def follow_to_end(zlog, work):
    """Resumes --follow on work/logs, and interrupts it. It then reads the remaining lines, and evaluates them.

    zlog handles the signal by the time that it opens its inputs, so an empty named pipe tells when to send it.
    """
    command = ["diagnose", "--follow", "--resume", "state.json", "--on-finding", HOOK, "-o", "out.prom"]
    with zlog.start(*command, "logs", "ready", cwd=work, stderr=subprocess.PIPE) as process:

        def interrupt():
            with open(work / "ready", "w"):
                process.send_signal(signal.SIGINT)

        threading.Thread(target=interrupt, daemon=True).start()  # it blocks forever if zlog fails to start
        try:
            errors = process.communicate(timeout=600)[1]
        finally:
            process.kill()
    if process.returncode < 0 or not (work / "state.json").exists():
        raise Failure(f"`zlog --follow` exited with {process.returncode}: {errors[:200]}")


def replay(zlog, logs, pause):
    """Follows logs up to a pause, if any, and then to their end. Returns the hook's events and the last metrics."""
    with tempfile.TemporaryDirectory(prefix="agree-") as name:
        work = Path(name)
        os.mkfifo(work / "ready")
        (work / "delivered").touch()
        for part in split_logs(logs, pause) if pause else [logs]:
            append_logs(work / "logs", part)
            follow_to_end(zlog, work)
        events = [json.loads((work / event).read_bytes()) for event in (work / "delivered").read_text().split()]
        # On a busy host, zlog may exit before the hook has had every event.
        events += json.loads((work / "state.json").read_bytes()).get("undelivered_hook", [])
        return events, (work / "out.prom").read_text()


@check
def last_event(case):
    """the hook of --follow is left with an open alert if an incident is ongoing, and with none if all are resolved"""
    if not (logs := plain_logs(case)):  # only logs can be followed
        return
    pause = midpoint(case)
    events, metrics = replay(case.zlog, logs, pause)
    last = {event["incident"]: event for event in events}
    alerts = [key for key, e in last.items() if e["event"] != "resolved" and e["diagnosis"]["severity"] != "info"]
    how = f"--follow, resumed at {stamp(pause)}," if pause else "--follow"
    withheld = re.findall(r'^zlog_incidents\{id="([^"]*)".*status="provisional"\} [1-9]', metrics, re.M)
    for finding in with_status(case, "ongoing"):
        if not alerts and finding["id"] not in withheld:
            yield f"{finding['id']} is ongoing, but {how} leaves no alert open"
    if alerts and not with_status(case, "ongoing", "unknown"):
        yield f"no incident is current, but {how} leaves {', '.join(sorted(alerts))} open"


# The program


def find_cases(zlog, directories):
    for directory in directories:
        children = sorted(p for p in directory.iterdir() if p.is_dir() and not p.name.startswith("."))
        is_case = not children or any((directory / label).exists() for label in ("case.yaml", "expect.json"))
        for path in [directory] if is_case else children:
            if (case := Case(zlog, path)).logs:
                yield case


def examine(options, case):
    """Returns the disagreements of a case, by check. A check that zlog refuses to answer counts as one."""
    found = {}
    for name in options.check:
        messages = []
        try:
            if case.report["nodes"]:
                messages.extend(CHECKS[name](case))
        except (Failure, subprocess.TimeoutExpired) as failure:
            messages.append(f"no answer: {failure}")
        if messages:
            found[name] = list(dict.fromkeys(messages))
    return found


def add_options(parser):
    parser.add_corpora("a directory or an archive", nargs="+")
    parser.add_shared("zlog", "jobs")
    parser.add_checks(CHECKS)
    parser.add_flag("--verbose", "print every disagreement")


def main(options):
    options.check = options.check or list(CHECKS)
    cases = list(find_cases(options.zlog, corpus.directories(options)))
    counts, disagreeing = Counter(), 0
    for found, case in zip(cli.parallel(examine, options, cases), cases):
        counts.update(found.keys())
        disagreeing += bool(found)
        for name, messages in found.items() if options.verbose else ():
            for message in messages:
                print(f"{case.directory}: {name}: {message}", flush=True)
    for name in options.check:
        print(f"{counts[name]:4}  {name:18} {CHECKS[name].__doc__}")
    print(f"{disagreeing} of {len(cases)} cases disagree")
    return disagreeing > 0
