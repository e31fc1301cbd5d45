"""Judges the claims of one answer during a fault."""

import copy
import re
from collections.abc import Iterator

from harness.zlog import headline

from .. import raft
from .cases import DAY, MINUTE, NEVER, Case, Cut, seconds
from .trial import Answer, Trial, statement


def judge(trial: Trial, answer: Answer) -> Iterator[str]:
    case, cut, lead = trial.case, answer.cut, answer.lead
    if not lead:
        if not case.steady or is_harmless_stop(case, answer):
            return
        is_lone_controller = case.roles.get(cut.node) == "controller"  # An election or a catch-up takes a while.
        if any(seconds(d["until"]) > case.start for d in answer.alarms if d.get("until")):
            yield "RESOLVED"
        elif answer.report["verdict"] == "healthy" and cut.is_failing(MINUTE if is_lone_controller else 20):
            yield "GREEN"
        elif answer.status == 0 and cut.is_failing(90):
            yield "exit-0"
        return
    text, impact = statement(lead), lead.get("impact", {})
    claims = " ".join(text.split(". ")[:2])  # Later sentences list possible causes.
    if any(re.search(pattern, " ".join(lead.get("place") or [])) for pattern in case.innocent.values()):
        yield "INNOCENT"
    if any(re.search(pattern, claims) for pattern in case.never):
        yield "INVENTED"
    if case.steady and is_misdated(case, cut, lead):
        yield "START"
    if case.failed_dials is not None:
        real = sum(cut.lines[0].time - MINUTE <= t <= cut.until for t in case.failed_dials)
        if sum(tally["failed"] for tally in impact.get("dials", [])) > real + 1:
            yield "COUNT"
    if case.cluster:
        yield from cluster_claims(trial, cut, lead)
    if case.place and len(cut.logs) > 1 and cut.is_failing() and cut.mentions(case.place):
        if not re.search(case.place, f"{text} {impact.get('statement')} {lead.get('place')}", re.IGNORECASE):
            yield "place"


def is_harmless_stop(case: Case, answer: Answer) -> bool:
    """An orderly stop that has failed no dial may be planned, so it is enough to name it."""
    return case.is_unharmed(answer.cut.until) and bool(answer.report.get("stopped"))


def is_misdated(case: Case, cut: Cut, lead: dict) -> bool:
    """Tell whether "ongoing since" is before the fault, or is merely where the lines begin."""
    if lead.get("status") != "ongoing" or lead.get("from_at_least") or not (lead.get("from") and cut.failures):
        return False
    error = (seconds(lead["from"]) - case.start + DAY / 2) % DAY - DAY / 2  # The year may be a guess.
    if cut.lines[0].time < case.start + 3 * MINUTE:
        return case.failed_dials is not None and error < -MINUTE  # Only a simulation knows the exact start.
    claimed = cut.failures[0] if lead["from"] < "1971" else case.start + error  # Uptimes count from 1970.
    return len(cut.pauses) > 1 and -2 <= claimed - cut.lines[0].time <= max(cut.pauses)


def cluster_claims(trial: Trial, cut: Cut, lead: dict) -> Iterator[str]:
    """Apply the checks of `raft` to the truth as it was at the cut."""
    truth = copy.deepcopy(trial.case.cluster)
    for period in truth.faults + truth.outages:
        period.end = NEVER
    start = min(seconds(lead.get("from") or lead["first"]), cut.until)
    alarm = raft.Alarm(start, cut.until, lead, headline(lead), "", truth.with_names(statement(lead)))
    names = {"leaderless": "QUORUM", "count": "QUORUM", "running": "MEMBER", "stopped": "MEMBER"}
    names |= {"innocent": "INNOCENT", "partition": "INVENTED", "invented": "INVENTED"}
    if table := lead.get("members"):  # A log on standard input may not say whose it is.
        rows = [row | {"name": cut.node} if row["name"] in ("stdin", "this node") else row for row in table["members"]]
        alarm.finding = lead | {"members": table | {"members": rows}}
        if len({truth.with_names(row["name"]) for row in rows}) < len(rows):
            yield "MEMBER"
    if "lost quorum" in headline(lead) and not truth.outages and lead["confidence"] != "possible":
        yield "QUORUM"  # A member that is cut off cannot know that the cluster has no leader.
    yield from (names[name] for name, _ in raft.false_claims(truth, list(cut.logs), 0, alarm) if name in names)
