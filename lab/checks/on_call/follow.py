"""The check of --follow and its hook."""

import bisect
import json
import pathlib
import signal
import time
from collections.abc import Iterator

from harness.zlog import Zlog, headline

from .cases import MINUTE, NEVER, Cut, clock
from .confirm import proves_recovery
from .trial import Answer, Row, Trial, is_alarm, view


def check_follow(trial: Trial) -> Iterator[Row]:
    case = trial.case
    draw = trial.rng("follow").random()
    if draw > 0.4 and trial.options.check != ["follow"]:
        return
    node = trial.victims[0] if trial.victims and 0.25 < draw < 0.65 else None
    onset = trial.onset(node)
    cut = case.cut(node, case.end if case.repaired < NEVER else min(case.known, case.end))
    if onset > cut.until - 8 * MINUTE:
        return
    steps = [t + wait for t in case.restarts for wait in (-1, 10, 40, 400)] + [cut.until]
    if case.start < NEVER:
        steps += [case.start - 1, *(onset + 30 * i for i in [1, 2, 4, 6, 8, 10, 11, 12, 14, 16, 20, 26, 32, 40])]
        steps += [case.repaired + 30 * i for i in (-0.5, 1, 2, 4, 6, 10, 16)]
    steps = sorted({t for t in steps if t <= cut.until})
    events = trial.cached(cut, steps, lambda scratch: replay(trial.options.zlog, cut, steps, scratch))
    pages, severities, paging, quiet = [], set(), set(), []
    for t, event in events:
        if event["event"] == "resolved":
            paging.discard(event["incident"])
        elif is_alarm(event["diagnosis"]) and event["incident"] not in paging:
            paging.add(event["incident"])
            pages.append(t)
            severities.add(event["diagnosis"]["severity"])
        quiet = [x for x in quiet if x != t] + [t] * (bool(pages) and not paging)
    during = case.cut(node, min(case.known, cut.until))
    flags, figures = {"ALARM": pages}, {}
    if case.start < NEVER:
        settled = min(cut.until - case.recovered, cut.silence) > 5 * MINUTE
        flags = {
            "RESOLVED": case.steady and any(t < case.repaired for t in quiet),
            "STUCK": case.steady and paging and settled and (not node or proves_recovery(case, cut)),
            "no-page": case.steady and not pages and not case.is_unharmed(case.known) and during.is_failing(8 * MINUTE),
            "pages": case.steady and len(pages) > len(severities),
        }
        figures = {"pages": len(pages)} | ({"seconds to open": pages[0] - onset} if pages else {})
        if pages and case.recovered < cut.until:
            figures["left open"] = bool(paging)
        if quiet and not paging and case.recovered < NEVER:
            figures["seconds to resolve"] = min([t for t in quiet if t >= pages[-1]]) - case.recovered
    text = "\n".join(
        f"{clock(t)} {e['event']} {e['incident']} ({e['diagnosis']['severity']}) {headline(e['diagnosis'])}"
        for t, e in events
    )
    answer = Answer(cut, 0, text or "no events", {})
    group = f"{view(node)}, {'fault' if case.start < NEVER else 'healthy'}"
    yield trial.row("follow", group, answer, filter(flags.get, flags), **figures)


def replay(zlog: Zlog, cut: Cut, steps: list[float], scratch: pathlib.Path) -> list:
    """Append the lines up to each step, and return the hook's events, each with the step that caused it."""

    def append(since: float, until: float) -> None:
        logs = {node: [x for x in lines if since < x.time <= until] for node, lines in cut.logs.items()}
        Cut(logs, None, until).write(scratch / "logs", "a")

    (scratch / "events").mkdir()
    command = ["diagnose", "--follow", "--on-finding", "sh -c 'cat > events/$$'", "logs"]
    finished = []
    append(0, steps[0])
    with zlog.start(*command, cwd=scratch) as process:
        try:
            for since, until in zip(steps[:1] + steps, steps):
                process.send_signal(signal.SIGSTOP)  # or it could read one log minutes ahead of the others
                append(since, until)
                process.send_signal(signal.SIGCONT)
                wait_until_idle(process.pid, 0.3 if any((scratch / "events").iterdir()) else 0.1)
                finished.append(time.time())
            wait_until_idle(process.pid, 0.5)
            if process.poll() is not None:
                raise RuntimeError(f"zlog --follow exited with status {process.returncode}")
        finally:
            process.kill()  # An orderly exit would report what is still provisional.
    files = sorted((path.stat().st_mtime, int(path.name), path.read_text()) for path in (scratch / "events").iterdir())
    return [(steps[bisect.bisect(finished[:-1], at)], json.loads(text)) for at, _, text in files if text]


def wait_until_idle(pid: int, least: float) -> None:
    """Wait out zlog's pause between evaluations, which is twice as long as the last one took. Needs Linux."""
    busy, last = 0.0, time.monotonic()
    while (now := time.monotonic()) - last < max(least, min(2 * busy, 1.1)):
        time.sleep(0.01)
        if any(") R " in path.read_text() for path in pathlib.Path(f"/proc/{pid}/task").glob("*/stat")):
            last = time.monotonic()
            busy += last - now
