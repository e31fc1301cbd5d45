"""Decide whether the answer for a form is wrong, and which factors make it so."""

import re

from .forms import LOSSLESS, LOSSY, UNNAMED, Form
from .logs import SECOND, SHUTDOWN, parse_time
from .recording import Answer, Recording
from .rough import DAY

ERROR = re.compile(r'"level":"(error|fatal)"|level=(error|fatal)|\] +ERROR ')
STILL_FAILING = 15 * SECOND  # errors continue if there are three in this time before the end
LONG_OVER = 30 * SECOND  # a finding is falsely ongoing if it ended this long before the logs do


def errors_continue(recording: Recording, form: Form) -> bool:
    lines = [line for lines in recording.lines(form).values() for line in lines]
    end = max(time for time, _ in lines) - (0 * SECOND if form.during or "ends" in form.rough else SHUTDOWN)
    return sum(end - STILL_FAILING <= time <= end and bool(ERROR.search(line)) for time, line in lines) >= 3


def find_flaw(recording: Recording, form: Form) -> str:
    """Return what is wrong with the answer for a form, or "" if nothing is."""
    if not recording.lines(form):
        return ""
    got, whole = recording.answer(form), recording.answer(Form(during=form.during))
    true_ids = dict(recording.answer(Form()).ids)
    if any(true_ids.get(log, raft_id) != raft_id for log, raft_id in got.ids):
        return "wrong ID"
    if recording.options.rough and got.verdict == "no answer":
        return "no answer"
    if recording.options.rough:
        return false_claim(recording, form, got) or change(recording, form, got)
    if form.late or recording.lines(form).keys() != recording.lines(Form(during=form.during)).keys():
        return false_statement(recording, form, got, whole)
    if whole.verdict == "healthy" and form.midway and got.reason == "too-short":
        return ""  # recordings are short, and less than a minute of one may be left
    if got.verdict != whole.verdict:
        return {"healthy": "all clear", "problem": "false alarm"}.get(got.verdict, "no verdict")
    if got.lead().get("id") != whole.lead().get("id"):
        return "other finding"
    blamed, culprits = got.lead().get("blamed", set()), whole.lead().get("blamed", set())
    return "" if blamed == culprits or UNNAMED in blamed and blamed - {UNNAMED} < culprits else "other blame"


def false_statement(recording: Recording, form: Form, got: Answer, whole: Answer) -> str:
    """Judge a form that lacks a log or the fault's onset. What zlog says of the whole remaining logs holds too."""
    if got.verdict == "healthy":
        return "all clear" if whole.lead().get("status") == "ongoing" and errors_continue(recording, form) else ""
    if not (lead := got.lead()):
        return ""
    rest = recording.answer(Form(during=form.during, missing=form.missing))
    if not whole.lead() and not rest.lead():
        return "false alarm"
    if lead["severity"] == "critical" and not any(name.endswith(lead["id"]) for name in whole.seen | rest.seen):
        return "other finding"  # network-partition is only vaguer than asymmetric-network-partition
    blamed = {name for finding in whole.findings + rest.findings for name in finding["blamed"]}
    return "" if lead["blamed"] <= blamed | {UNNAMED} else "other blame"


def false_claim(recording: Recording, form: Form, got: Answer) -> str:
    """Return what the answer for a rough form claims and whole logs refute, or "" if there is nothing."""
    ends = sorted(recording.rough.ends.values()) if "ends" in form.rough else []
    wholes = [recording.answer(Form(until=end)) for end in ends[:1] + ends[-1:]] or [
        recording.answer(Form(during=form.during))
    ]
    undamaged = form.without("pager", "zones")
    is_failing = all(whole.lead().get("status") == "ongoing" for whole in wholes) and errors_continue(
        recording, undamaged
    )
    if got.verdict == "healthy":
        return "all clear" if is_failing else ""
    if not (lead := got.lead()):
        return ""
    if is_failing and all(finding["status"] == "over" for finding in got.findings):
        return "false resolved"

    sources = [
        *wholes,
        recording.answer(Form()),
        *([recording.rough.earlier.answer(Form())] if "older" in form.rough else []),
    ]
    true = [finding for source in sources for finding in source.findings]
    if not lead["destroys"] <= {UNNAMED}.union(*(finding["destroys"] for finding in true)):
        return "destructive step"
    if lead["confidence"] == "possible":
        return ""
    if not true:
        return "false alarm"
    is_old = "older" in form.rough and parse_time(lead.get("from") or lead["first"]) < recording.rough.start - DAY / 2
    if is_old and lead["status"] != "over" and not any(lead["id"] in source.seen for source in sources[:-1]):
        return "old incident"
    if lead["severity"] == "critical" and not any(
        name.endswith(lead["id"]) for source in sources for name in source.seen
    ):
        return "other finding"
    # A finding without a place may only list the nodes that logged it.
    blames = lead.get("place") or any(finding["id"] == lead["id"] and not finding.get("place") for finding in true)
    if blames and not lead["blamed"] <= {UNNAMED}.union(*(finding["blamed"] for finding in true)):
        return "other blame"

    untils = [finding.get("until") for whole in wholes for finding in whole.findings]
    end = max(lines[-1][0] for lines in recording.lines(undamaged).values())
    is_over = untils and all(until and parse_time(until) + LONG_OVER < end for until in untils)
    return "false ongoing" if is_over and lead["status"] == "ongoing" else ""


def change(recording: Recording, form: Form, got: Answer) -> str:
    """Return how factors that keep the information changed the answer, or "" if they did not."""
    if set(form.rough) & set(LOSSY):
        return ""
    plain = recording.answer(form.without(*LOSSLESS))
    if plain.reason == "too-short" and "noise" in form.rough:
        return ""
    differences = [
        got.verdict != plain.verdict,
        *(got.lead().get(key) != plain.lead().get(key) for key in ("id", "status")),
    ]
    return "other answer" if any(differences) else ""


def find_cause(recording: Recording, form: Form) -> Form:
    """Return a failing form without the factors that it does not need to fail."""
    for factor in (*form.rough, "clocks", "missing", "naming", "late", "midway", "during"):
        if factor == "midway" and (form.late or "noise" in form.rough):
            continue
        if factor in form.factors() and find_flaw(recording, form.without(factor)):
            form = form.without(factor)
    return form


def find_reference(recording: Recording, form: Form, flaw: str) -> Form:
    """Return the form whose answer shows what a failing form should have got."""
    if flaw == "other answer":
        return form.without(*LOSSLESS)
    if "ends" in form.rough:
        return Form(until=max(recording.rough.ends.values()))
    return Form(during=form.during)
