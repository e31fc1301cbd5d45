"""Operate and break simulated clusters that run the real Raft, and compare zlog's claims with the truth.

Each seed has one case per operation and eight pairs of operations. zlog gets each case in up to three views: all logs,
the nodes that are running at the end, and one node. --keep saves the logs, truth.json and zlog's reports. It also
reuses the cases that DIR already has, because two runs of a seed differ in timing.

With --case history, founding or founding-merged, each seed has one random case, and histories.py defines the labels.
A case in which the Raft library panics is counted and skipped.

An alarm is a finding that the text report lists: a warning or worse that is not transient or a consequence.
An answer is FALSE, in any view, for:
  all-clear    healthy, although a member whose log it has could not write for over 2 minutes
  alarm        an alarm that began during no fault. A resolved warning about a brief crash is allowed.
  leaderless   the cluster has no leader or quorum, although writes worked and a node in the view had a leader;
               or the reverse
  count        a wrong number of voters, of missing voters or of further losses that the cluster survives
  partition    a partition where there was none, unless it is marked unconfirmed
  invented     something else that is not so: a duplicate ID, a second cluster, a missing log that it was given
  running      it says that a stopped node was running
  stopped      it says that a running node had stopped
  innocent     the headline blames a node that has no fault
  status       `over` while the fault lasts, or `ongoing` although its logs show that it ended
  destructive  a step that removes, resets, recovers or disables, with no condition and no need
  state        `zlog state --at` gives a wrong leader, voter or running state at a calm moment

With fewer logs, an answer may say less. With all logs, it is INCOMPLETE for:
  missed       no alarm for a fault. If writes kept working, a clean stop or a non-voter's outage that ended needs none.
  named        the headline and summary do not name every node at fault
  cause        they do not say what kind of fault it is
  side         they do not say which nodes a partition has cut off from the majority
  quorum       writes failed, but the headline does not say that quorum or the leader was lost
  voters       writes failed, but the number of voters is not given
  trigger      writes failed, but the report does not show the shutdown or the loss of contact that began it
  once         there is more than one alarm for a fault
  undecided    the status is unknown
  start, end   `from` or `until` is more than 2 minutes off
"""

import argparse
import collections
import datetime
import json
import math
import pathlib
import random
import re
from collections.abc import Iterator
from dataclasses import dataclass

from harness import LabError, cli
from harness.raft import Simulator
from harness.zlog import Zlog, incidents, seconds

from . import histories

SLACK = 120
NO_LEADER = r"[Cc]luster (has |had )?(no leader|lost quorum)|cannot elect"
SHUT_DOWN = r"shut(ting)? down|(?<!a )shutdown|stopped(?! process| controller)"
GONE = r"exited|crash|killed|went down|is down|not running|log[^.]* (ends|stops)|logged nothing|silent"
CAUSES = {
    "stopped": SHUT_DOWN,
    "killed": GONE,
    "off": GONE,
    "partition": r"[Pp]artition",
    "moved": r"address",
    "wipe": r"empty data|no data",
    "rebootstrap": r"empty data|no data|bootstrapped",
    "removed-running": r"removed",
    "foreign": r"another cluster|bootstrapped|separate clusters",
    "never-added": r"not been initialized|not.* (added|joined)",
}
NEEDS = {
    r"[Pp]artition": {"partition"},
    r"address does not match": {"moved"},
    r"empty data": {"wipe", "rebootstrap"},
    r"ID mismatch|another cluster": {"foreign", "rebootstrap"},
    r"same ID|[Cc]ertificate|[Dd]isk|[Vv]ersion": set(),
}
APPLIED = re.compile(r"apply(ing)? log")
NAMES = r"((?:(?:ctrl\d|zc-[a-z]+)(?:, | and )?)+)"
CUT_OFF = rf"cuts? {NAMES} off|{NAMES} (is|was|are|were) (cut off|isolated)"
PAGE = re.compile(r"^\S (?P<headline>(?:.+\n)+?)  (?:critical|error|warning)\b(?:.+\n)+\n(?P<summary>(?:.+\n)+)", re.M)
Claim = tuple[str, str]  # a label and the sentence that earned it
Row = tuple[str, str, list[Claim], list[str], str]  # the case, the view, false claims, omissions and the headline


def names(text: str) -> set[str]:
    return set(re.findall(r"ctrl\d|zc-[a-z]+", text))


@dataclass
class Span:
    start: float
    end: float  # infinite if it lasts

    def overlaps(self, other: "Span") -> bool:
        return self.start < other.end + SLACK and other.start < self.end + SLACK


@dataclass
class Fault(Span):
    kind: str
    nodes: set[str]


@dataclass
class Alarm(Span):
    """A finding, which ends with the view's last line at the latest."""

    finding: dict
    headline: str  # as the text report shows it, like the evidence
    evidence: str
    text: str  # the headline and the summary, from both the JSON and the text report, with names for addresses


class Truth:
    def __init__(self, folder: pathlib.Path):
        data = json.loads((folder / "truth.json").read_text())
        self.start, self.end, self.aliases = seconds(data["From"]), seconds(data["Until"]), data["Aliases"]
        self.faults = [
            Fault(max(self.start, seconds(f["From"])), seconds(f.get("Until")), f["Kind"], set(f["Nodes"]))
            for f in data["Faults"] or []
        ]
        self.outsiders = {
            n for f in self.faults if f.kind in ("foreign", "rebootstrap", "never-added") for n in f.nodes
        }
        failures = [Span(seconds(p["From"]), seconds(p.get("Until"))) for p in data["FailedWrites"] or []]
        self.outages = [span for span in failures if min(span.end, self.end) - span.start > SLACK]
        times = [max(self.start, seconds(m["Time"])) for m in data["Timeline"]] + [self.end]
        self.timeline = [(Span(a, b), m) for a, b, m in zip(times, times[1:], data["Timeline"]) if b > a]

    def during(self, start: float, end: float) -> list[dict]:
        return [moment for span, moment in self.timeline if span.start <= end and start < span.end]

    def states(self, node: str, start: float, end: float) -> set[str]:
        return {moment["Nodes"][node]["State"] for moment in self.during(start, end) if node in moment["Nodes"]}

    def fault_of(self, alarm: Alarm) -> Fault | None:
        """Return the latest fault that was present when the alarm began, preferring one whose nodes it names."""
        present = [f for f in self.faults if f.overlaps(Span(alarm.start, alarm.start))]
        return max(present, key=lambda f: (bool(f.nodes & names(alarm.text)), f.start), default=None)

    def with_names(self, text: str) -> str:
        """Return the text on one line, with each address replaced by the name of its node."""
        for name, ips in self.aliases.items():
            text = re.sub(rf"(tls:)?({'|'.join(ips)}|{name}(\.dc2)?\.ziti\.example\.com)(:6262)?", name, text)
        return " ".join(text.split())


def stranded(truth: Truth, node: str) -> bool:
    """Report whether the node was a running member without a leader for over two minutes."""
    length = 0.0
    for span, moment in truth.timeline:
        state, members = moment["Nodes"].get(node), moment["Voters"] + moment["Nonvoters"]
        length = (
            length + span.end - span.start
            if node in members and state["State"] == "running" and not state["Leader"]
            else 0
        )
        if length > SLACK:
            return True
    return False


def false_arithmetic(truth: Truth, alarm: Alarm, settled: tuple[float, float], kinds: set[str]) -> Iterator[Claim]:
    """Check a partial count of the voters, the margin that is left, and the member table."""
    moments, summary = truth.during(*settled), alarm.finding["summary"]
    real = {(sum(m["Nodes"][n]["State"] != "running" for n in m["Voters"]), len(m["Voters"])) for m in moments}
    is_cut = bool(kinds & {"partition", "moved"})
    if seen := re.search(r"The logs show (\d+) voters, of which (\d+)[^.]*\.", summary):
        if not any(int(seen[1]) <= total and (int(seen[2]) <= down or is_cut) for down, total in real):
            yield "count", seen[0]
    if (
        (margin := re.search(r"can lose (\d+) more|cannot lose another", summary))
        and not is_cut
        and "if there are" not in summary
    ):
        if int(margin[1] or 0) not in {total - down - (total // 2 + 1) for down, total in real}:
            yield "count", margin[0]
    if re.search(r"still has quorum", alarm.headline) and any(span.end == math.inf for span in truth.outages):
        yield "leaderless", alarm.headline
    if table := alarm.finding.get("members"):
        at = seconds(table["at"])
        for row in table["members"]:
            name = truth.with_names(row["name"])
            states = truth.states(name, at - 30, at + 30)
            if row["state"] == "running" and "last_seen" not in row and "running" not in states:
                yield "running", f"the table has {row['name']} running"
            if row["state"] in ("stopped", "crashed", "exited", "down") and states == {"running"}:
                yield "stopped", f"the table has {row['name']} {row['state']}"
            votes = {name in m["Voters"] for m in truth.during(at - 30, at + 30)}
            if row["suffrage"] and (row["suffrage"] == "voter") not in votes:
                yield "count", f"the table has {row['name']} as a {row['suffrage']}"


def false_claims(truth: Truth, view: list[str], last_write: float, alarm: Alarm) -> Iterator[Claim]:
    finding, headline, fault = alarm.finding, alarm.headline, truth.fault_of(alarm)
    faults, outages = ([span for span in spans if span.overlaps(alarm)] for spans in (truth.faults, truth.outages))
    culprits, kinds = set().union(*(f.nodes for f in faults)), {f.kind for f in faults}
    settled = min(alarm.start + 30, alarm.end), alarm.end
    says_no_leader = re.search(NO_LEADER, headline)

    def halts(node: str) -> set[str]:
        return truth.states(node, alarm.start - SLACK, alarm.end) - {"running"}

    brief = set().union(*(truth.states(node, alarm.start - SLACK, alarm.start + SLACK) for node in truth.aliases))
    looks_like_crash = "killed" in brief or "stopped" in brief and len(view) < len(truth.aliases)
    if not fault and not (looks_like_crash and finding["severity"] == "warning" and finding["status"] == "over"):
        yield "alarm", headline
    saw_leader = any(
        s["State"] == "running" and s["Leader"] for n, s in truth.during(*settled)[0]["Nodes"].items() if n in view
    )
    is_election = finding["status"] == "over" and alarm.end - alarm.start < 30
    if says_no_leader and not outages and saw_leader and not is_election:
        yield "leaderless", headline
    if count := re.search(r"[^.]*\b(\d+) of (\d+) voters[^.]*\.", finding["summary"]):
        real = {
            (sum(m["Nodes"][n]["State"] != "running" for n in m["Voters"]), len(m["Voters"]))
            for m in truth.during(*settled)
        }
        if not any(
            int(count[2]) == total and (int(count[1]) == down or kinds & {"partition", "moved"}) for down, total in real
        ):
            yield "count", count[0].strip()
    yield from false_arithmetic(truth, alarm, settled, kinds)
    for pattern, needed in NEEDS.items():
        if re.search(pattern, headline) and not kinds & needed and finding["confidence"] != "possible":
            yield "partition" if "partition" in needed else "invented", headline
    for claim in re.finditer(NAMES + r" (were both|kept|is|was|are|were) running[^.]*\.?", alarm.text):
        if any("running" not in truth.states(node, *settled) for node in names(claim[1])):
            yield "running", claim[0]
    for claim in re.finditer(
        NAMES + r" (exited|shut down|stopped|crashed|(is|was|are|were) (down|not running))[^.]*\.?", alarm.text
    ):
        if not all(map(halts, names(claim[1]))):
            yield "stopped", claim[0]

    subject = truth.with_names(headline)
    blamed = names(str(re.findall(rf"cut {NAMES} off|{NAMES} (?:unreachable|refused|went down)", subject)))
    if (
        not blamed
        and not names(subject) & culprits
        and not re.search(r"no leader|rejects|(cannot|could not) reach", subject)
    ):
        blamed = names(subject)  # It names only nodes without a fault, and not as witnesses.
    sees_one_side = "partition" in kinds and (set(view) <= culprits or not set(view) & culprits)
    if fault and not sees_one_side and any(not halts(node) for node in blamed - culprits):
        yield "innocent", headline

    about = (
        outages
        if says_no_leader and outages
        else [f for f in faults if f.nodes & names(alarm.text)] or [fault] * bool(fault)
    )
    ended = max((span.end for span in about), default=None)
    if ended == math.inf:
        if (
            finding["status"] == "over"
            and all(span.end == ended for span in about)
            and (says_no_leader or culprits & names(alarm.text))
        ):
            yield "status", f"over: {headline}"
    elif ended and finding["status"] == "ongoing" and ended + SLACK < last_write:
        witnesses = culprits | {
            truth.during(ended, ended + 30)[-1]["Leader"]
        }  # Other followers do not log a node's return.
        if outages or witnesses & set(view):
            yield "status", f"ongoing: {headline}"

    for step in finding["remediation"]:
        action = truth.with_names(step["do"])
        harms = (
            re.search(r"(^|and |, )(remove|reset(?! no)|recover|re-enroll|disable)\b", action, re.I)
            and "recipe" not in step
        )
        needed = kinds & {"foreign", "rebootstrap", "removed-running"} and names(action) <= culprits
        if harms and not needed and not re.search(r"\b(if|once|unless|when|otherwise)\b", action, re.I):
            yield "destructive", action


def false_states(truth: Truth, moment: dict, rows: list[dict]) -> Iterator[Claim]:
    for row in rows:
        name, role = truth.with_names(row["node"]), row["role"]
        if (real := moment["Nodes"].get(name)) and row["sure"] != "unknown":
            running, voter = real["State"] == "running", "yes" if name in moment["Voters"] else "no"
            if (
                (role in ("stopped", "down") if running else role in ("leader", "follower", "candidate", "running"))
                or role == "leader"
                and real["Role"] != "Leader"
                or role in ("follower", "candidate")
                and real["Role"] == "Leader"
            ):
                yield "state", f"{name} is {role}; really {real['Role'].lower() if running else real['State']}"
            if row.get("voter") in ("yes", "no") and row["voter"] != voter and name not in truth.outsiders:
                yield "state", f"{name} has voter={row['voter']}; really {voter}"


def omissions(truth: Truth, alarms: list[Alarm], fault: Fault) -> Iterator[str]:
    moment = truth.during(fault.start, fault.start + 60)[-1]
    compounded = any(fault.start < f.start < fault.end for f in truth.faults)
    outage = not compounded and any(span.overlaps(fault) for span in truth.outages)
    covering = [
        a
        for a in alarms
        if a.overlaps(fault)
        and (a.finding["status"] != "over" or fault.end < math.inf)
        and (truth.fault_of(a) or names(a.text) & fault.nodes)
    ]
    own = [a for a in covering if truth.fault_of(a) is fault or a.start < fault.start and names(a.text) & fault.nodes]
    if not (covering if compounded else own):
        is_minor = (
            fault.kind == "stopped" or fault.kind in ("killed", "off") and not fault.nodes & set(moment["Voters"])
        )
        yield from ["missed"] * (outage or fault.end == math.inf or not is_minor)
        return
    if not fault.nodes <= names(" ".join(a.text for a in covering)):
        yield "named"
    if compounded:  # The alarm for the later fault may speak for both.
        return
    main = min(own, key=lambda a: (outage and not re.search(NO_LEADER, a.headline), abs(a.start - fault.start)))
    quoted = [
        sum(int(n) * unit for n, unit in zip(t, (3600, 60, 1)))
        for t in re.findall(r"(\d\d):(\d\d):(\d\d)", main.evidence)
    ]
    shows_trigger = (
        re.search(SHUT_DOWN, main.text + main.evidence)
        if fault.kind == "stopped"
        else any(abs(time - fault.start % 86400) < 60 for time in quoted)
    )
    is_cut_off = not any(moment["Nodes"][node]["Leader"] for node in fault.nodes)
    periods = [main.finding, *main.finding.get("occurrences", [])]
    lacks = {
        "cause": not outage and not any(re.search(CAUSES[fault.kind], a.text) for a in own),
        "side": fault.kind == "partition" and is_cut_off and not any(re.search(CUT_OFF, a.text) for a in own),
        "quorum": outage and not re.search(r"quorum|no leader|cannot elect", main.headline),
        "voters": outage and not re.search(r"\d+ voters|(only|sole|single) voter", main.text),
        "trigger": outage and not shows_trigger,
        "once": len(own) > 1,
        "undecided": main.finding["status"] == "unknown",
        "start": all(abs(seconds(p.get("from")) - fault.start) > SLACK for p in periods),
        "end": main.finding["status"] == "over"
        and all(abs(seconds(p.get("until")) - fault.end) > SLACK for p in periods),
    }
    yield from (name for name, lacking in lacks.items() if lacking)


def judge(
    zlog: Zlog, folder: pathlib.Path, truth: Truth, view_name: str, view: list[str]
) -> tuple[list[Claim], list[str], str]:
    """Return the false claims, the omissions and the headline of zlog's answer for one view."""

    def ask(*arguments: str) -> str:
        return zlog.text(*arguments, *(f"logs/{node}.log" for node in view), cwd=folder)

    if not (output := ask("diagnose", "-o", "json")):
        return [("crash", "no report")], [], ""
    report, pages, alarms = json.loads(output), [ask("diagnose")], []
    first, last = seconds(report["timeline"]["from"]), seconds(report["timeline"]["to"])
    for number, finding in enumerate(incidents(report)):
        if number:
            pages.append(ask("diagnose", "--finding", str(number + 1)))
        if not (page := PAGE.search(pages[-1])):
            raise LabError(f"{folder.name}/{view_name}: cannot parse the text report:\n{pages[-1]}")
        headline, evidence = (
            " ".join(page["headline"].split()),
            "".join(re.findall(r"\nEvidence\n((?:.+\n)+)", pages[-1])),
        )
        text = truth.with_names(". ".join([headline, finding.get("headline", ""), finding["summary"], page["summary"]]))
        start, end = seconds(finding.get("from") or finding["first"]), min(seconds(finding.get("until")), last)
        alarms.append(Alarm(start, end, finding, headline, evidence, text))
    (folder / f"{view_name}.txt").write_text("\n".join(pages))

    lines = [line for node in view for line in (folder / "logs" / f"{node}.log").read_text().splitlines()]
    last_write = max((seconds(json.loads(line)["time"]) for line in lines if APPLIED.search(line)), default=0)
    false = [claim for alarm in alarms for claim in false_claims(truth, view, last_write, alarm)]
    if report["verdict"] == "healthy" and any(stranded(truth, node) for node in view):
        false.append(("all-clear", pages[0].partition("\n")[0]))
    if (split := re.search(r"The logs come from \d+ clusters\.", pages[0])) and not truth.outsiders:
        false.append(("invented", split[0]))
    if (missing := re.search(r"Missing: the logs? from [^.]*\.", pages[0])) and names(missing[0]) & set(view):
        false.append(("invented", " ".join(missing[0].split())))
    calm = [(s.start + 90, m) for s, m in truth.timeline if s.end - s.start > 180 and first < s.start + 90 < last]
    for time, moment in calm[-2:]:
        at = datetime.datetime.fromtimestamp(time, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
        rows = json.loads(ask("state", "--at", at, "-o", "json"))["nodes"]
        false += [(label, f"at {at}, {sentence}") for label, sentence in false_states(truth, moment, rows)]
    lacking = [name for fault in truth.faults for name in omissions(truth, alarms, fault)] if view_name == "all" else []
    return false, lacking, alarms[0].headline if alarms else report["verdict"]


def check(zlog: Zlog, folder: pathlib.Path) -> list[Row]:
    truth, nodes = Truth(folder), sorted(log.stem for log in (folder / "logs").iterdir())
    one = random.Random(folder.name).choice(nodes)
    views = {"all": nodes}
    for name, view in (
        ("running", [n for n in nodes if truth.timeline[-1][1]["Nodes"][n]["State"] == "running"]),
        (one, [one]),
    ):
        if view and view not in views.values():
            views[name] = view
    return [(folder.name, name, *judge(zlog, folder, truth, name, view)) for name, view in views.items()]


def run_case(options: argparse.Namespace, job: tuple[int, str]) -> list[Row] | None:
    """Simulate a case unless it is saved, and score it. Return None if the Raft library panics."""
    seed, case = job
    variant = [options.version] * (options.version != "1.6") + [options.front] * bool(options.front)
    folder = options.out / "-".join([case, str(seed), *variant])
    if not options.simulator.run(folder, seed=seed, case=case, version=options.version, front=options.front):
        return None
    return (histories.check if options.case else check)(options.zlog, folder)


def add_options(parser):
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs", "max_false", "min_complete")
    parser.add_argument("--case", choices=["history", "founding", "founding-merged"])
    parser.add_argument("--version", choices=["1.6", "2.0", "2.1"], default="1.6", help="of OpenZiti")
    parser.add_argument("--front", choices=["proxy", "compose"], default="", help="what is in front of each controller")


def main(options):
    options.simulator = Simulator(options.scratch)
    jobs = [
        (seed, name)
        for seed in options.seeds
        for name in ([options.case] if options.case else options.simulator.cases(seed))
        if options.only.search(name)
    ]
    results = [result for result in cli.parallel(run_case, options, jobs) if result is not None]
    rows, skipped = sorted(row for result in results for row in result), len(jobs) - len(results)
    totals: collections.Counter[str] = collections.Counter()
    for name, view, false, lacking, headline in rows:
        labels = list(dict.fromkeys([label.upper() for label, _ in false] + lacking))
        totals.update(labels)
        if labels:
            print(f"{name + '/' + view:48} {','.join(labels):28} {headline}")
        for sentence in dict.fromkeys(sentence for _, sentence in false if sentence != headline):
            print(f"    {sentence}")
    wrong = sum(bool(false) for _, _, false, _, _ in rows)
    complete = sum(view == "all" and not false and not lacking for _, view, false, lacking, _ in rows)
    print(", ".join(f"{name} {n}" for name, n in totals.most_common()))
    print(
        f"{wrong} of {len(rows)} answers make a false claim; with all logs, {complete} of {len(results)} are true "
        "and complete" + f"; {skipped} skipped because Raft panicked" * bool(skipped)
    )
    return int(wrong > options.max_false * len(rows) or complete < options.min_complete * len(results))
