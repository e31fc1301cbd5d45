"""Score zlog's answers to random histories, for `raft --case history`. It reads JSON fields and few sentences.

A case has up to five views: all logs, the nodes that run at the end, one node, `ragged` (each log may begin late or end
early) and `skewed` (the clocks differ by 3 seconds to 5 minutes). An outage is a time without a leader.

An answer is FALSE, in any view, for:
  all-clear    nothing is ongoing, although a member in the view has had no leader for the last 3 minutes of its log
  alarm        an alarm during no fault
  leaderless   the cluster had no leader at a time when it had one, and so had a node in the view
  has-quorum   the cluster has or kept its quorum, although an outage lasted through the finding
  stale        a finding is ongoing, although there was no fault in the last 3 minutes of the leader's log.
               Or leadership is still flapping, although the leader has not changed for 15 minutes.
  not-down     an ongoing headline says that a node is down, although its own log shows that it is running
  innocent     the headline calls a voter a removed controller
  clock        clock skew, although the clocks agree
  resolved     a loss of quorum is over, although the outage that it describes never ended
  partition    a partition where there was none, unless it is marked unconfirmed. A paused host passes for one.
  partial      a partition of one path only, although whole hosts were cut off
  duration     the headline's duration is over twice the time that anything was wrong, and over 2 minutes more
  count        a wrong number of voters or of missing voters
  table        a member table has a wrong leader, member, suffrage or state
  destructive  a step that removes or resets a member that is well, with no condition

With all logs and true clocks, it is INCOMPLETE for:
  final-quorum no ongoing finding says that the cluster has no leader, although it has had none for 3 minutes
  final-away   a voter has been away for the last 3 minutes, and no ongoing finding says so
  order        the first finding is resolved, although another is ongoing
  missed       an outage of over 90 seconds has no finding that says so
  once         it has more than one
  start, end   its `from` or `until` is more than a minute off
  named        its finding does not name a voter that was down throughout
  absence      a voter crashed or was cut off for over 3 minutes, and no finding of that time names it

`founding` and `founding-merged` join separately bootstrapped nodes, with and without the cluster ID check. They have
one view, and these labels:
  resolved     FALSE: no ongoing finding is about two clusters, although a joined node has never been reset
  stale        FALSE: a finding is ongoing, although every such node was reset and all are well
  named        no ongoing headline or summary names a node that still has to be reset
  final-quorum a node has had no leader for 3 minutes, although it is a voter, and no ongoing finding says so
"""

import datetime
import json
import math
import pathlib
import random
import re
from collections.abc import Iterator

from harness.zlog import Zlog, headline, incidents, lasting, seconds

NO_LEADER = r"[Cc]luster (has |had )?(no leader|lost quorum)|cannot elect|could not elect"
DOWN = ("stopped", "crashed", "exited", "down")
CUTS = ("partition", "link", "paused")
SLACK, SETTLED = 30, 180
Claim = tuple[str, str]


def clock(time: float) -> str:
    return "the end" if time == math.inf else f"{datetime.datetime.fromtimestamp(time, datetime.UTC):%H:%M:%S}"


def merged(spans: list[tuple[float, float]], gap: float) -> list[tuple[float, float]]:
    result: list[tuple[float, float]] = []
    for start, end in sorted(spans):
        if result and start - result[-1][1] <= gap:
            result[-1] = result[-1][0], max(end, result[-1][1])
        else:
            result.append((start, end))
    return result


class Truth:
    def __init__(self, folder: pathlib.Path):
        data = json.loads((folder / "truth.json").read_text())
        self.start, self.end, self.aliases = seconds(data["From"]), seconds(data["Until"]), data["Aliases"]
        self.faults = [
            (seconds(f["From"]), seconds(f.get("Until")), f["Kind"], f["Nodes"]) for f in data["Faults"] or []
        ]
        times = [seconds(m["Time"]) for m in data["Timeline"]] + [math.inf]
        self.timeline = [(a, b, m) for a, b, m in zip(times, times[1:], data["Timeline"]) if b > self.start]
        for _, _, moment in self.timeline:
            if moment["Leader"] and moment["Nodes"][moment["Leader"]]["State"] != "running":
                moment["Leader"] = ""  # It is paused.
        self.outages = self.spans(lambda m: m["Voters"] and not m["Leader"])

    def spans(self, holds) -> list[tuple[float, float]]:
        return merged([(a, b) for a, b, moment in self.timeline if holds(moment)], 10)

    def during(self, start: float, end: float) -> list[dict]:
        return [moment for a, b, moment in self.timeline if a <= end and start < b] or [self.timeline[0][2]]

    def kinds(self, start: float, end: float) -> set[str]:
        return {kind for a, b, kind, _ in self.faults if a <= end and start <= b}

    def names(self, text: str) -> set[str]:
        return {n for n, ips in self.aliases.items() if re.search(rf"\b({n}|{'|'.join(ips)})\b", text)}


def state(moment: dict, node: str) -> str:
    return moment["Nodes"].get(node, {}).get("State", "absent")


def is_well(moment: dict, node: str) -> bool:
    return state(moment, node) == "running" and bool(moment["Nodes"][node]["Leader"])


def is_away(moment: dict, node: str) -> bool:
    """Report whether a voter is not running, or does not follow the leader that the others have."""
    return (
        node in moment["Voters"]
        and not is_well(moment, node)
        and (state(moment, node) != "running" or bool(moment["Leader"]))
    )


def periods(finding: dict) -> list[tuple[float, float]]:
    return [
        (
            seconds(p.get("from") or p["first"]),
            math.inf if p.get("status") == "ongoing" else seconds(p.get("until") or p["last"]),
        )
        for p in finding.get("occurrences") or [finding]
    ]


def says_no_leader(finding: dict) -> bool:
    return finding["id"] == "quorum-loss" or bool(re.search(NO_LEADER, headline(finding)))


def false_table(truth: Truth, view: dict, slack: float, table: dict) -> Iterator[str]:
    at = seconds(table["at"])
    moments = truth.during(at - slack, at + slack)
    is_informed = all(any(is_well(m, n) and a <= at <= b + 60 for n, (a, b) in view.items()) for m in moments)
    is_informed = is_informed or set(view) == set(truth.aliases) and not any(b < at - 60 for _, b in view.values())
    leader = truth.names(table.get("leader", ""))
    if leader and not any(leader == {m["Leader"]} for m in moments):
        yield f"{table['leader']} leads; really {moments[-1]['Leader'] or 'nobody'}"
    if is_informed and table["listed"] and all(table["voters"] != len(m["Voters"]) for m in moments):
        yield f"{table['voters']} voters; really {len(moments[-1]['Voters'])}"
    for row in table["members"]:
        node = min(truth.names(row["name"] + " " + row["address"]), default="")
        states, well = {state(m, node) for m in moments}, all(is_well(m, node) for m in moments)
        is_cut = truth.kinds(at - slack - 60, at + slack) & {*CUTS, "slow-disk"}
        if row["state"] == "running" and "last_seen" not in row and not states & {"running", "paused"}:
            yield f"{node} is running; really {min(states)}"
        if row["state"] in DOWN and states == {"running"} and is_informed:
            yield f"{node} is {row['state']}; really running"
        if row["state"] == "unreachable" and well and not is_cut and is_informed:
            yield f"{node} is unreachable; really well"
        if row.get("leaderless") and well:
            yield f"{node} has no leader; really it has"
        real = {
            "voter" if node in m["Voters"] else "non-voter" if node in m["Nonvoters"] else "no member" for m in moments
        }
        if is_informed and row["suffrage"] and row["suffrage"] not in real:
            yield f"{node} is a {row['suffrage']}; really {min(real)}"


def false_claims(truth: Truth, view: dict, slack: float, finding: dict) -> Iterator[Claim]:
    title, last = headline(finding), max(end for _, end in view.values())
    start, end = seconds(finding.get("from") or finding["first"]), min(seconds(finding.get("until")), last)
    kinds, moments = truth.kinds(start - slack - 60, end + slack), truth.during(start - slack, end + slack)
    if finding["id"] == "clock-skew":
        yield from [("clock", title)] * (slack == SLACK)
        return
    if not kinds and all(len({tuple(m["Voters"]) for m in moments}) == 1 and m["Leader"] for m in moments):
        yield "alarm", title
    if says_no_leader(finding):
        for a, b in periods(finding):
            led = [
                (max(a + slack, x), min(b, last, y) - slack * (y > b))
                for x, y, m in truth.timeline
                if m["Leader"] and any(is_well(m, n) and view[n][0] <= x + 60 < view[n][1] for n in view)
            ]
            if (length := sum(max(0, y - x) for x, y in led)) > 60:
                yield "leaderless", f"{title}; it had a leader for {length:.0f}s from {clock(a)} to {clock(b)}"
        if finding["status"] == "over" and any(a < end - slack and b == math.inf for a, b in truth.outages):
            yield "resolved", title
    if re.search(r"(still has|kept) (quorum|a leader)", title + finding["summary"]):
        at = last if finding["status"] == "ongoing" else sum(min(time, last) for time in periods(finding)[-1]) / 2
        if any(a < at - slack - 60 and at < b for a, b in truth.outages):
            yield "has-quorum", title
    recent = truth.during(last - SETTLED - slack, last + slack)
    if finding["status"] == "ongoing":
        gone = re.findall(r"((?:ctrl\d(?:, | and )?)+) (?:(?:is|are) (?:down|stopped)|exited)", title)
        for node in sorted(truth.names(" ".join(gone)) & set(view)):
            if view[node][1] > last - 60 and all(state(m, node) == "running" for m in recent):
                yield "not-down", f"{title}; {node} is running"
        sees_leader = all(view.get(m["Leader"], (0, 0))[1] > last - 60 for m in recent)
        if sees_leader and not truth.kinds(last - SETTLED - slack, last + slack):
            yield "stale", title
    if finding["id"] == "removed-member-still-running":
        if any(all(n in m["Voters"] for m in moments) for n in truth.names(title)):
            yield "innocent", title
    if "partition" in finding["id"] and finding["confidence"] != "possible":
        if not kinds & set(CUTS):
            yield "partition", title
        elif re.search(r"[Pp]artial", title) and "link" not in kinds and len(view) == len(truth.aliases):
            yield "partial", title
    if said := re.search(r"for (?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?<=[hms])\b", title):
        claimed = sum(int(n or 0) * unit for n, unit in zip(said.groups(), (3600, 60, 1)))
        spans = merged([(a, b) for a, b, _, _ in truth.faults] + truth.outages, 0)
        real = sum(max(0, min(b, end + slack) - max(a, start - slack)) for a, b in spans)
        if claimed > max(2 * real, real + 120 + slack):
            yield "duration", f"{title}; really {real:.0f}s"
    if count := re.search(r"(\d+) of (\d+) voters (is|are|was|were) missing", finding["summary"]):
        real = {(sum(is_away(m, n) for n in m["Voters"]), len(m["Voters"])) for m in moments}
        is_cut = kinds & {*CUTS, "slow-disk", "wipe"}
        if not any(int(count[2]) == total and (int(count[1]) == away or is_cut) for away, total in real):
            yield "count", count[0]
    for step in finding["remediation"]:
        harms = re.search(r"(^|and |, )(remove|reset|recover|rejoin|re-enroll)\b", step["do"], re.I)
        if harms and not re.search(r"\b(if|once|unless|when|otherwise)\b", step["do"], re.I):
            targets = truth.names(step.get("member") or step["do"][harms.start() :])
            if any(all(is_well(m, n) and n in m["Voters"] + m["Nonvoters"] for m in recent) for n in targets):
                yield "destructive", step["do"]


def omissions(truth: Truth, findings: list[dict]) -> Iterator[str]:
    def named(finding: dict) -> set[str]:
        rows = (finding.get("members") or {}).get("members", [])
        sick = [r["name"] for r in rows if r["state"] != "running" or r.get("leaderless")]
        return truth.names(" ".join([headline(finding), finding["summary"], *finding["nodes"], *sick]))

    def within(start: float, end: float) -> list[tuple[dict, float, float]]:
        return [(f, a, b) for f in findings for a, b in periods(f) if a < end and start < b]

    ongoing, recent = [f for f in findings if f["status"] == "ongoing"], truth.during(truth.end - SETTLED, truth.end)
    if not any(m["Leader"] for m in recent) and not any(map(says_no_leader, ongoing)):
        yield "final-quorum"
    alarms = [f for f in findings if f["role"] != "consequence"]
    if any(f["status"] == "ongoing" for f in alarms) and alarms[0]["status"] == "over":
        yield "order"
    for node in truth.aliases:
        if all(is_away(m, node) for m in recent) and not any(node in named(f) for f in ongoing):
            yield "final-away"
        for start, end in truth.spans(lambda m, n=node: is_away(m, n) and state(m, n) != "stopped"):
            if SETTLED < end - start < math.inf and not any(node in named(f) for f, _, _ in within(start, end)):
                yield "absence"
    for start, end in truth.outages:
        if min(end, truth.end) - start < 90:
            continue
        if not (told := [(f, a, b) for f, a, b in within(start + 20, end - 20) if says_no_leader(f)]):
            yield "missed"
            continue
        moments = truth.during(start + 30, end - 30)
        down = {n for n in moments[0]["Voters"] if all(state(m, n) != "running" for m in moments)}
        until = max(b for _, _, b in told)
        lacks = {
            "once": len(told) > 1,
            "start": abs(min(a for _, a, _ in told) - start) > 60,
            "end": until != end and abs(until - end) > 60,
            "named": not down <= set().union(*(named(f) for f, _, _ in told)),
        }
        yield from (name for name, lacking in lacks.items() if lacking)


def judge_founding(truth: Truth, findings: list[dict]) -> tuple[list[Claim], list[str]]:
    ongoing, recent = [f for f in findings if f["status"] == "ongoing"], truth.during(truth.end - SETTLED, truth.end)
    foreign = {nodes[0] for _, end, _, nodes in truth.faults if end == math.inf}
    text, false = " ".join(headline(f) + " " + f["summary"] for f in ongoing), []
    if foreign and not any(re.search("bootstrap|cluster-id", f["id"]) for f in ongoing):
        false.append(("resolved", headline(findings[0]) if findings else "healthy"))
    if not foreign and all(is_well(m, n) for m in recent for n in truth.aliases):
        false += [("stale", headline(f)) for f in ongoing]
    is_stuck = any(all(m["Nodes"][n]["Role"] == "Candidate" for m in recent) for n in truth.aliases)
    lacks = {
        "named": not foreign <= truth.names(text),
        "final-quorum": is_stuck and not re.search("no leader|quorum", text),
    }
    return false, [name for name, lacking in lacks.items() if lacking]


def views(folder: pathlib.Path, truth: Truth) -> Iterator[tuple[str, list[pathlib.Path], dict, float]]:
    """Yield each view's name, its files, the true times of each node's first and last line, and the clocks' spread."""
    rng, logs = random.Random(folder.name), {}
    for path in sorted((folder / "logs").iterdir()):
        lines = path.read_text().splitlines(keepends=True)
        logs[path.stem] = [(seconds(re.search(r'"time":"(\d{4}-[^"]+)"', line)[1]), line) for line in lines]
    running, one = [n for n in logs if state(truth.timeline[-1][2], n) == "running"], rng.choice(list(logs))
    for name, nodes in {"all": list(logs), "running": running if len(running) < len(logs) else [], one: [one]}.items():
        if nodes:
            yield (
                name,
                [folder / "logs" / f"{n}.log" for n in nodes],
                {n: (logs[n][0][0], logs[n][-1][0]) for n in nodes},
                0,
            )
    for name, spread in ("ragged", 0), ("skewed", rng.choice([3, 20, 90, 300])):
        (folder / name).mkdir(exist_ok=True)
        view = {}
        for node, lines in logs.items():
            shift = rng.uniform(-spread, spread) / 2
            if name == "ragged":
                first = truth.start + rng.randrange(2) * rng.uniform(0, 0.6) * (truth.end - truth.start)
                last = truth.end - rng.randrange(2) * rng.uniform(0, 600)
                lines = [(time, line) for time, line in lines if first <= time <= last]
            if lines:
                view[node] = lines[0][0], lines[-1][0]
                (folder / name / f"{node}.log").write_text(
                    "".join(shifted(t + shift, s) if shift else s for t, s in lines)
                )
        yield name, [folder / name / f"{n}.log" for n in view], view, spread


def shifted(time: float, line: str) -> str:
    stamp = datetime.datetime.fromtimestamp(time, datetime.UTC).isoformat(timespec="milliseconds")[:-6]
    return re.sub(r'"time":"\d{4}-[^"]+"', f'"time":"{stamp}Z"', line)


def check(zlog: Zlog, folder: pathlib.Path) -> list[tuple[str, str, list[Claim], list[str], str]]:
    truth, rows = Truth(folder), []
    for name, files, view, spread in views(folder, truth):
        for form in ("text", "json"):
            output = zlog.text("diagnose", "-o", form, *(path.relative_to(folder) for path in files), cwd=folder)
            (folder / f"{name}.{form.replace('text', 'txt')}").write_text(output)
        report, slack, last = json.loads(output), SLACK + spread, max(end for _, end in view.values())
        findings, alarms = lasting(report), incidents(report)
        if not folder.name.startswith("history-"):
            return [(folder.name, name, *judge_founding(truth, findings), headline(alarms[0]) if alarms else "")]
        false = [claim for finding in alarms for claim in false_claims(truth, view, slack, finding)]
        for table in [m["table"] for m in report.get("memberships", [])] + [
            f["members"] for f in alarms if f.get("members")
        ]:
            false += [("table", f"at {table['at'][11:19]}, {s}") for s in false_table(truth, view, slack, table)]
        leaders = {m["Leader"] for m in truth.during(last - 900 - spread, last)}
        for finding in findings:
            if "flapping" in finding["id"] and finding["status"] == "ongoing" and len(leaders) == 1 and all(leaders):
                false.append(("stale", headline(finding)))
        recent = truth.during(last - SETTLED - spread, last)
        stranded = [
            n
            for n in view
            if view[n][1] > last - 60
            and all(n in m["Voters"] and state(m, n) == "running" and not is_well(m, n) for m in recent)
        ]
        if stranded and report["verdict"] != "not-assessable" and all(f["status"] == "over" for f in alarms):
            false.append(("all-clear", f"{stranded[0]} has no leader"))
        if name == "all":
            truth.end = min(truth.end, last + 60)  # No log can show that the last running nodes lost power.
        lacking = list(omissions(truth, findings)) if name == "all" else []
        rows.append((folder.name, name, false, lacking, headline(alarms[0]) if alarms else report["verdict"]))
    return rows
