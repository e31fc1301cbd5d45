"""The checks of a plain diagnosis: early, control, window, stable, cuts and next-log."""

import re
from collections.abc import Iterator
from dataclasses import replace

from .cases import MINUTE, NEVER, TAIL, WARNING, WINDOW, seconds, span
from .claims import is_harmless_stop, judge
from .trial import Answer, Row, Trial, view

EARLY = [30, MINUTE, 2 * MINUTE, 5 * MINUTE, 15 * MINUTE]
FIRST_CUT, CUT_STEP = 20, 2  # seconds
ROLES = {
    "controller": r"controller|member|voter",
    "router": r"router",
    "host": r"hosting (tunneler|application|identity)|(that|which|should) hosts?\b",
    "client": r"\bclient",
}


def marks(answer: Answer) -> dict[str, bool]:
    return {"alarm": bool(answer.lead), "green": answer.report["verdict"] == "healthy"}


def advancing(trial: Trial, node: str | None, delays: list[int]) -> Iterator[tuple[int, Answer]]:
    onset = trial.onset(node)
    for delay in delays:
        if onset + delay <= trial.case.known and (cut := trial.usual(node, onset + delay)).logs:
            yield delay, trial.ask(cut)


def check_early(trial: Trial) -> Iterator[Row]:
    for node in [None, *trial.victims[:1]]:
        for delay, answer in advancing(trial, node, EARLY):
            yield trial.row("early", f"{view(node)}, {span(delay)}", answer, judge(trial, answer), **marks(answer))


def check_control(trial: Trial) -> Iterator[Row]:
    case, rng = trial.case, trial.rng("control")
    began = min(lines[0].time for lines in case.logs.values() if lines)
    moments = [("random", rng.uniform(began + (case.end - began) / 3, case.end - 5)) for _ in range(3)]
    moments += [(f"restart +{span(wait)}", t + wait) for t in case.restarts[:4] for wait in (25, 2 * MINUTE)]
    for group, until in moments:
        recent = case.cut(None, until, until - 3 * MINUTE)
        if until > case.end - 5 or not recent.logs or until - max(recent.failures, default=0) < 15:
            continue
        witnesses = [node for node, lines in recent.logs.items() if any(line.fails for line in lines)]
        node = rng.choice(witnesses or list(recent.logs))
        for cut in (case.cut(None, until, rng.choice([0, until - WINDOW])), trial.usual(node, until)):
            answer = trial.ask(cut)
            is_open = any(WARNING.search(x.text) for x in cut.lines if x.time > cut.lines[-1].time - 30)
            is_excused = cut.lines[-1].fails or cut.node and is_open and "ongoing since" not in answer.text
            flags = ["ALARM"] * (answer.status == 1 and not is_excused)
            if group == "random" and not cut.node and answer.report["verdict"] == "not-assessable":
                flags += ["doubt"] * (not recent.failures)
            yield trial.row("control", f"{view(cut.node)}, {group}", answer, flags, **marks(answer))


def check_window(trial: Trial) -> Iterator[Row]:
    case = trial.case
    soon, late = trial.onset(None) + 2 * MINUTE, case.known
    since = max(late - WINDOW, case.start + (late - case.start) / 3)
    cuts = [("all, since, late", case.cut(None, late, since))]
    for node in trial.victims[:2]:
        cuts += [("one, since, late", case.cut(node, late, since)), ("one, tail, late", case.cut(node, late, 0, TAIL))]
    if soon < late:
        cuts += [("all, since, 2m", case.cut(None, soon, soon - WINDOW))]
        cuts += [("one, tail, 2m", case.cut(node, soon, 0, TAIL)) for node in trial.victims[:1]]
    for group, cut in cuts:
        if cut.failures:
            answer = trial.ask(cut)
            yield trial.row("window", group, answer, judge(trial, answer), **marks(answer))


def check_stable(trial: Trial) -> Iterator[Row]:
    case = trial.case
    for node in [None, *trial.victims[:1]] * case.steady:
        series = list(advancing(trial, node, sorted([*EARLY, 3 * MINUTE, 8 * MINUTE])))
        if len(series) < 3:
            continue
        flags, seen, shown = [], [], series[-1][1]
        for (_, old), (_, new) in zip(series, series[1:]):
            seen.append(diagnosis(old))
            if old.lead and not is_harmless_stop(case, new) and (flag := judge_change(old, new, seen)):
                flags, shown = [*flags, flag], replace(new, earlier=old)
        text = "\n".join(
            f"{span(d):>3} {a.headline} ({diagnosis(a)}, {a.lead and a.lead['status']})" for d, a in series
        )
        changes = len({diagnosis(answer) for _, answer in series if answer.lead}) > 1
        yield trial.row("stable", view(node), replace(shown, text=text), flags, changes=changes)


def judge_change(old: Answer, new: Answer, seen: list[str]) -> str | None:
    if not new.lead:
        return "DROPPED" if new.cut.failures and (new.alarms or new.report["verdict"] == "healthy") else None
    if diagnosis(new) != diagnosis(old):
        return "flip" if diagnosis(new) in seen and new.cut.messages() <= old.cut.messages() else None
    lost_status = (old.lead["status"], new.lead["status"]) == ("ongoing", "unknown")
    return "status" if lost_status and new.cut.is_failing() else None


def diagnosis(answer: Answer) -> str:
    return answer.lead.get("fault") or answer.lead["id"] if answer.lead else answer.report["reason"]


def check_cuts(trial: Trial) -> Iterator[Row]:
    """Whichever member logs last changes from one second to the next, and must not change the diagnosis."""
    case = trial.case
    if not case.recording:
        return
    recording = replace(case, logs=case.recording)
    whole = trial.ask(recording.cut(None, NEVER)).report
    lead = whole["diagnoses"][0] if whole["verdict"] == "problem" else {}
    if not (lead.get("from") and lead.get("until")):
        return

    start, known = seconds(lead["from"]), {finding["id"] for finding in whole["diagnoses"]}
    for delay in range(FIRST_CUT, int(seconds(lead["until"]) - start), CUT_STEP):
        answer = trial.ask(recording.cut(None, start + delay))
        critical = {finding["id"] for finding in answer.report["diagnoses"] if finding["severity"] == "critical"}
        flags = ["GREEN"] * (answer.report["verdict"] == "healthy") + ["CRITICAL"] * bool(critical - known)
        yield trial.row("cuts", "all", answer, flags, **marks(answer))


def check_next_log(trial: Trial) -> Iterator[Row]:
    case = trial.case
    by_role = {case.roles[node]: node for node in reversed(trial.victims) if case.holders and node not in case.holders}
    for role, node in by_role.items():
        cut = trial.usual(node, min(trial.onset(node) + 5 * MINUTE, case.known))
        if not cut.is_failing():
            continue
        answer, names = trial.ask(cut), "|".join(case.holders.values())
        # If the lines do not name the node, the next hop toward it will do.
        roles = {case.roles[n] for n in case.holders} | (
            set() if cut.mentions(names) else set(ROLES) - {role, "client"}
        )
        wanted = "|".join([names, *(ROLES[r] for r in sorted(roles))])
        advice = [" ".join(x.split()) for x in re.split(r"\n(?=\S|  \d\. |  Missing)", answer.text)[1:]]
        advice = [x for x in advice if not re.match("Evidence|Impact|Members", x) and re.search(wanted, x)]
        asks = any(re.search(r"\blogs?\b|journalctl", x) and "fresh logs" not in x for x in advice)
        yield trial.row("next-log", role, answer, ["no-pointer"] * (not advice), asks=asks)
