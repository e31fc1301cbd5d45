"""The check of --after."""

import re
from collections.abc import Iterator

from .cases import MINUTE, NEVER, WINDOW, Case, Cut, span
from .trial import Answer, Row, Trial


def confirmations(trial: Trial, saved: float) -> Iterator[tuple[str, float, float]]:
    """Yield each situation, when the operator acts, and when the new logs end."""
    case = trial.case
    if case.changed < NEVER:
        yield from ((f"new error +{span(wait)}", case.known, case.changed + wait) for wait in (30, 120, 300))
        return
    yield "no fix", saved, min(saved + 4 * MINUTE, case.known)
    yield from (("futile restart", t - 4, t + trial.rng("futile").choice([30, 120])) for t in case.restarts)
    for wait in (30, 120, 600):
        if case.repaired + wait <= case.end + MINUTE:
            yield f"fix +{span(wait)}", case.repaired - 5, case.repaired + wait


def check_confirm(trial: Trial) -> Iterator[Row]:
    case = trial.case
    for node in [None, *trial.victims[:1]] * case.steady:
        onset = trial.onset(node)
        saved = min(onset + trial.rng("saved").choice([2, 6]) * MINUTE, (onset + case.known) / 2)
        if onset == NEVER or not (before := trial.ask(trial.usual(node, saved))).lead:
            continue
        for group, acted, until in confirmations(trial, saved):
            cuts = {"overlap": trial.usual(node, until), "fresh": case.cut(node, until, acted)}
            if group in ("no fix" if node else "futile restart", "fix +2m"):
                cuts["fetched" if node else "rerun"] = case.cut(None, until, until - WINDOW)
            for form, cut in cuts.items():
                if not cut.logs or cut.lines[-1].time <= saved:
                    continue
                answer = trial.ask(cut, None if form == "rerun" else before)
                if form == "rerun":
                    answer.status = 1 if answer.lead else 2 if answer.report["verdict"] == "not-assessable" else 0
                flags = judge_repair(case, answer) if group.startswith("fix") else judge_no_repair(case, answer, acted)
                figures = {"resolved": answer.status == 0, "failing": answer.status == 1}
                yield trial.row("confirm", f"{group}, {form}", answer, flags, **figures)


def judge_no_repair(case: Case, answer: Answer, acted: float) -> Iterator[str]:
    cut = answer.cut
    since = case.cut(cut.node, cut.until, case.changed if case.changed < NEVER else acted + 5)
    if answer.status == 0 and (case.changed == NEVER or since.is_failing()):
        yield "RESOLVED"
    elif answer.status == 2 and since.is_failing():
        yield "NOT-SEEN" if case.changed == NEVER and re.search(r"[Nn]ot seen", answer.text) else "undecided"


def proves_recovery(case: Case, cut: Cut) -> bool:
    needed = {line.works for node in ([cut.node] if cut.node else case.logs) for line in case.logs[node] if line.works}
    return cut.until > case.recovered + 10 and bool(needed) and cut.working() >= needed


def judge_repair(case: Case, answer: Answer) -> Iterator[str]:
    cut, proven = answer.cut, proves_recovery(case, answer.cut)
    if answer.status == 1 and (proven or cut.until > case.recovered and cut.silence > 8 * MINUTE):
        yield "STILL-FAILING"
    elif answer.status == 2 and proven:
        yield "unconfirmed"
