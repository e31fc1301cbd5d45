"""Simulate incidents that have several phases, and compare zlog's account with what really happened.

Each seed is one small network with two to four faults and restarts; network/history.py has the patterns. Any 16
consecutive seeds have each pattern twice, once ending with something broken. zlog gets all logs. --keep saves them with
the truth and the answers.

A claim is a finding that is no consequence, or one of its `phases` or `occurrences`. Capitals mark false claims, and
small letters omissions:
  now    FIXED-ONGOING    a fault that has ended is called ongoing
         BROKEN-RESOLVED  a fault that lasts is called resolved, or the verdict is healthy
         now-missing      no ongoing claim is about a fault that lasts
         now-first        the first finding is not ongoing, although something is broken
  time   EARLY            a cause is dated more than 3 minutes before it began
         STRETCHED        one period covers a fault, a proven recovery and the relapse
         LATE             a cause ends more than 5 minutes after the logs show that it was over
  cause  WRONG-KIND       the place had a fault, but never of the kind in the headline
         INNOCENT         a node without a fault is blamed for more than 5 minutes
  told   untold           the default answer, apart from its evidence and steps, lacks a phase's place or kind, or the
                          starting time of one that has ended or is a relapse
         undated          no claim has a phase's place and kind, with its start and end to within 5 minutes
  dials  OVERCOUNT        more dials failed than really did, in one finding or in all, give or take one per phase
         PARTIAL          some dials are said to succeed in a period in which none did
         PADDED           more dials are said to have succeeded than really did
         BYSTANDER        5 or more failed dials are charged to a fault that did not affect their service
  steps  first-step       something is broken, and the first step is not about it
         STARTS-RUNNING   a step of an ongoing finding starts a process that is running
"""

import collections
import copy
import datetime
import functools
import json
import re
import textwrap
from dataclasses import dataclass

import history
from history import SEVERAL
from netgen import render
from netgen.model import DAY, MINUTE, UNITS

from harness import cli
from harness.zlog import headline, incidents

from . import sweep

CHECKS = {
    "now": ["FIXED-ONGOING", "BROKEN-RESOLVED", "now-missing", "now-first"],
    "time": ["EARLY", "STRETCHED", "LATE"],
    "cause": ["WRONG-KIND", "INNOCENT"],
    "told": ["untold", "undated"],
    "dials": ["OVERCOUNT", "PARTIAL", "PADDED", "BYSTANDER"],
    "steps": ["first-step", "STARTS-RUNNING"],
}
EARLY, TOLERANCE = 3 * MINUTE, 5 * MINUTE
LOG_LAG = history.CONNECT_TIMEOUT + 10  # from a dial to its last line
# The kinds of one place must not share words, so some are stricter than sweep's.
WORDS = {
    "stop": r"stopped(?! logging| responding)|shut ?down",
    "power": r"(went|is|was) down|network connection|offline|stopped (logging|responding)|silent|lost power",
    "oom": r"out of memory|\bOOM\b",
    "edge-blocked": sweep.WORDS["blocked"],
    "untrusted": sweep.WORDS["untrusted"],
    "dns": sweep.WORDS["dns"],
    "unbound": r"polic(y|ies)|lost access|not authorized",
    "refuses": r"refus|not listening|nothing listens",
    "times-out": sweep.WORDS["times-out"],
    "no-route": r"no route|unreachable",
    "no-name": sweep.WORDS["dns"],
}


def seconds(text: str | None) -> float | None:
    return datetime.datetime.fromisoformat(text).timestamp() if text else None


def clock(t: float | None) -> str:
    return render.iso(t)[11:] if t else "the end"


def label(phase: dict) -> str:
    return f"{phase['place']} {phase['kind']} from {clock(phase['start'])} to {clock(phase['end'])}"


# Reading an answer


def periods(finding: dict) -> list[dict]:
    """Return `from`, `until`, `status`, `place` and `what` for each period. Only this knows how zlog groups phases."""
    whole = {"what": headline(finding), "place": finding.get("place") or []}
    if phases := finding.get("phases"):
        return [
            {"status": "over" if p.get("until") else finding.get("status"), **whole, **p, "what": p["cause"]}
            for p in phases
        ]
    return [{**whole, **period} for period in finding.get("occurrences") or [finding]]


@dataclass
class Claim:
    finding: dict
    what: str
    place: str
    start: float | None
    end: float | None
    status: str | None
    phases: list  # the phases that it can be about
    exact: bool = False  # It has their place and their kind.
    wrong_kind: bool = False

    def __str__(self):
        return f'"{self.what}" from {clock(self.start)} to {clock(self.end)}'


def read_claims(truth: dict, finding: dict, period: dict) -> list[Claim]:
    """Match by place and kind, or else by place and time, or else as a symptom of whatever was wrong at the time."""
    place = period["place"] if isinstance(period["place"], str) else " ".join(period["place"])
    what, status, nodes = period["what"], period.get("status"), finding.get("nodes", [])
    start, end = seconds(period.get("from")), seconds(period.get("until")) if status == "over" else None
    claim = functools.partial(Claim, finding, what, place, start, end, status)
    here = [p for p in truth["phases"] if re.search(p["names"], f"{what} {place}")]
    alone = [p for p in truth["phases"] if nodes == [p["place"]] and not place]  # as in "its tunneler is stopped"
    for candidates in (here, alone):
        if exact := [p for p in candidates if re.search(WORDS[p["kind"]], what)]:
            places = dict.fromkeys(p["place"] for p in exact)  # What it says must hold for each.
            return [claim([p for p in exact if p["place"] == name], exact=True) for name in places]
    last = truth["logs"][1]
    current = [p for p in truth["phases"] if p["start"] < (end or last) and (start or 0) < (p["over"] or last)]
    rivals = [p for p in here if any(re.search(WORDS[kind], what) for kind in history.LAYERS[p["layer"]])]
    if first := next((p for p in rivals if p in current), None):
        return [claim([p for p in rivals if p["kind"] == first["kind"]], wrong_kind=True)]
    services = set(finding.get("impact", {}).get("services", []))
    vague = [
        p
        for p in current
        if (p in here or not place and (not services or services.intersection(p["services"])))
        and not (p["layer"] == "backend" and "terminators" in what)
    ]
    return [claim([p for p in vague if p["layer"] != "backend" and re.search(WORDS[p["kind"]], what)] or vague)]


def narrative(text: str) -> str:
    """Return the default answer without its evidence, guesses, steps and row of arrows."""
    sections = re.split(r"\n(?=\S)", text)
    kept = [x for x in sections if not re.match(r"Evidence|Possible causes|Next steps", x)]
    return " ".join(
        word for line in "\n".join(kept).splitlines() if not re.search("→ [✔✘]", line) for word in line.split()
    )


# Checks. Each yields a name and an explanation for every failure.


def check_now(truth, verdict, findings, claims):
    broken = [p for p in truth["phases"] if not p["end"]]
    for claim in claims:
        if claim.status == "ongoing" and not any(p in broken for p in claim.phases):
            yield "FIXED-ONGOING", claim
    for phase in broken:
        about = [claim for claim in claims if phase in claim.phases]
        if not any(claim.status == "ongoing" for claim in about):
            resolved = verdict == "healthy" or any(c.end and c.end > phase["start"] + EARLY for c in about)
            yield "BROKEN-RESOLVED" if resolved else "now-missing", label(phase)
    if broken and findings and findings[0].get("status") != "ongoing":
        yield "now-first", headline(findings[0])


def check_time(truth, claims):
    for claim in claims:
        if not claim.start or not claim.phases:
            continue
        first, last, end = claim.phases[0], claim.phases[-1], claim.end or truth["logs"][1]
        if (claim.exact or claim.wrong_kind) and claim.start < first["start"] - EARLY:
            yield "EARLY", f"{claim}, but {label(first)}"
        relapse = first is not last and (first["place"], first["kind"]) == (last["place"], last["kind"])
        if relapse and claim.start < first["end"] and end > last["start"]:
            yield "STRETCHED", f"{claim}, but dials worked from {clock(first['over'])} to {clock(last['start'])}"
        if claim.exact and claim.end and last["over"] and claim.end > last["over"] + TOLERANCE:
            yield "LATE", f"{claim}, but {label(last)}"


def check_cause(truth, claims):
    faulty = {name for phase in truth["phases"] for name in (phase["place"], phase["blameable"])}
    for claim in claims:
        if claim.wrong_kind:
            yield "WRONG-KIND", claim
        blamed = {name for name, node in truth["nodes"].items() if re.search(node["names"], claim.place)}
        if blamed - faulty and claim.start and (claim.end or truth["logs"][1]) - claim.start > TOLERANCE:
            yield "INNOCENT", claim


def check_told(truth, claims, text):
    text = narrative(text)
    times = [int(h) * 3600 + int(m) * 60 for h, m in re.findall(r"(?<![\d:])(\d\d):(\d\d)\b", text)]
    for phase in truth["phases"]:
        earliest, latest = phase["start"] - EARLY, phase["shown"] + TOLERANCE
        relapse = truth["pattern"] == "relapse"
        lacks = {
            "place": not re.search(phase["names"], text),
            "kind": not re.search(WORDS[phase["kind"]], text),
            "time": (phase["end"] or relapse)
            and not any((t - earliest + MINUTE) % DAY <= latest - earliest + MINUTE for t in times),
        }
        if any(lacks.values()):
            yield "untold", f"{label(phase)}: no {' or '.join(name for name in lacks if lacks[name])}"
        ends = [c.end for c in claims if c.exact and phase in c.phases and earliest <= (c.start or 0) <= latest]
        if phase["end"]:
            ends = [t for t in ends if t and phase["last_failure"] - TOLERANCE <= t <= phase["over"] + TOLERANCE]
        if not ends:
            yield "undated", label(phase)


def check_dials(truth, findings, claims):
    totals, slack = collections.Counter(), len(truth["phases"])  # A dial can straddle the end of a phase.
    for finding in findings:
        own = [claim for claim in claims if claim.finding is finding]
        affected = {service for claim in own for phase in claim.phases for service in phase["services"]}
        total = any(not p["end"] and p["kind"] != "oom" for claim in own for p in claim.phases)
        if total and (others := re.search(r"\d+ other clients? can dial", finding.get("summary", ""))):
            yield "PARTIAL", others[0]
        for tally in finding.get("impact", {}).get("dials", []):
            name = next((n for n, x in truth["services"].items() if re.search(x["names"], tally["service"])), None)
            first, last = seconds(tally["first"]), seconds(tally["last"])
            real = truth["services"].get(name, {"failed": [], "succeeded": []})
            failed = sum(first - LOG_LAG <= t <= last + 1 for t in real["failed"])
            succeeded = sum(first - 1 <= t <= last + 1 for t in real["succeeded"])
            dials = tally.get("dials") or tally["failed"]
            said = f"{tally['service']}: {tally['failed']} of {dials}; at most {failed} failed, {succeeded} succeeded"
            totals[name] += min(tally["failed"], failed)
            if tally["failed"] > failed + slack:
                yield "OVERCOUNT", said
            if dials - tally["failed"] > succeeded + sum(first - LOG_LAG <= t < first - 1 for t in real["succeeded"]):
                yield "PADDED" if succeeded else "PARTIAL", said
            if tally["failed"] >= SEVERAL and name not in affected and all(claim.exact for claim in own):
                yield "BYSTANDER", f'{tally["failed"]} dials to {name} under "{headline(finding)}"'
    for name, real in truth["services"].items():
        if totals[name] > len(real["failed"]) + slack:
            yield "OVERCOUNT", f"{name}: {totals[name]} in all findings, really {len(real['failed'])}"


def step_text(step: dict) -> str:
    return " ".join(step[key] for key in ("machine", "member", "do", "command") if step.get(key))


def starts_running(truth: dict, finding: dict, step: dict) -> bool:
    text = step_text(step)
    if re.match(r"start the server", step["do"], re.IGNORECASE):
        return not any(
            p["layer"] == "backend" and not p["end"] and re.search(p["names"], text) for p in truth["phases"]
        )
    unit = re.search(r"systemctl start (\S+)", text)
    nodes = [node for node in truth["nodes"].values() if unit and UNITS[node["program"]][0] == unit[1]]
    for names in (text, " ".join(finding.get("place") or [])):
        if named := [node for node in nodes if re.search(node["names"], names)]:
            return all(node["running"] for node in named)
    return bool(nodes) and all(node["running"] for node in nodes)


def check_steps(truth, findings, claims):
    broken = [p for p in truth["phases"] if not p["end"]]
    if broken and findings:
        step = step_text(next(iter(findings[0]["remediation"]), {}))
        about = [
            p for c in claims if c.finding is findings[0] and c.status == "ongoing" for p in c.phases if p in broken
        ]
        near = {name for p in about for name in (p["place"], p["blameable"])}
        astray = any(re.search(p["names"], step) for p in truth["phases"] if p["place"] not in near)
        # A step need not repeat the place of its finding.
        if not any(re.search(p["names"], step) for p in broken) and (not step or not about or astray):
            yield "first-step", step
    for finding in findings:
        for step in finding["remediation"] if finding.get("status") == "ongoing" else []:
            if starts_running(truth, finding, step):
                yield "STARTS-RUNNING", step_text(step)


def score(truth: dict, report: dict, text: str) -> list[tuple[str, str]]:
    findings = incidents(report)
    claims = [c for finding in findings for period in periods(finding) for c in read_claims(truth, finding, period)]
    failures = [
        *check_now(truth, report["verdict"], findings, claims),
        *check_time(truth, claims),
        *check_cause(truth, claims),
        *check_told(truth, claims, text),
        *check_dials(truth, findings, claims),
        *check_steps(truth, findings, claims),
    ]
    return [(name, str(why)) for name, why in failures]


# The self-test

PHRASES = {
    "stop": "shut down",
    "power": "went down",
    "oom": "ran out of memory",
    "edge-blocked": "has a blocked edge port",
    "untrusted": "has an untrusted certificate",
    "dns": "has no DNS",
    "unbound": "lost its policy",
    "refuses": "refuses connections",
    "times-out": "times out",
    "no-route": "has no route",
    "no-name": "does not resolve",
}


def stamp(t: float | None) -> str:
    return render.iso(t) + "Z" if t else ""


def right_answer(truth: dict) -> list[dict]:
    """Return one finding per phase, the latest and the ongoing ones first."""
    findings = []
    for phase in sorted(truth["phases"], key=lambda p: (bool(p["end"]), -p["start"])):
        findings.append(
            {
                "headline": f"{phase['place']} {PHRASES[phase['kind']]}",
                "role": "root-cause",
                "severity": "error",
                "status": "over" if phase["end"] else "ongoing",
                "from": stamp(phase["shown"]),
                "until": stamp(phase["end"]),
                "remediation": [{"do": f"Look at {phase['place']}."}],
            }
        )
    return findings


def grade(truth: dict, findings: list[dict], text: str | None = None) -> set[str]:
    text = text or "\n".join(f"{p['from'][11:16]} {p['what']}" for finding in findings for p in periods(finding))
    return {name for name, _ in score(truth, {"verdict": "problem", "diagnoses": findings}, text)}


def wrong_answers(truth: dict):
    """Yield the name of a check, and findings that it must reject."""
    right, phases = right_answer(truth), truth["phases"]
    last, healthy = phases[-1], next(n for n, x in truth["nodes"].items() if x["program"] == "controller")
    service = truth["services"][last["services"][0]]

    def change(index, **fields):
        findings = copy.deepcopy(right)
        findings[index].update(fields)
        return findings

    def dials(name, failed, total, first=last["shown"], until=last["last_failure"]):
        tally = {"service": name, "failed": failed, "dials": total, "first": stamp(first), "last": stamp(until)}
        return {"dials": [tally]}

    yield "untold", right[:-1]
    yield "undated", change(0, **{"from": stamp(truth["logs"][1] + TOLERANCE)})
    yield "EARLY", change(0, **{"from": stamp(truth["logs"][0])})
    yield "OVERCOUNT", change(0, impact=dials(last["services"][0], len(service["failed"]) + SEVERAL, 0))
    if right[-1]["status"] == "over" and truth["pattern"] != "relapse":
        yield "FIXED-ONGOING", change(-1, status="ongoing", until="")
        yield "LATE", change(-1, until=stamp(truth["logs"][1]))
    if truth["pattern"] == "relapse":
        yield "STRETCHED", change(0, **{"from": right[1]["from"]})[:1]
        yield "PADDED", change(0, impact=dials(last["services"][0], 1, 9999, phases[0]["start"]))
    if truth["pattern"] == "planned-restart":
        other = next(kind for kind in history.LAYERS["backend"] if kind != last["kind"])
        if last["layer"] == "backend":
            yield "WRONG-KIND", change(0, headline=f"{last['place']} {PHRASES[other]}")
        yield "PARTIAL", change(0, impact=dials(last["services"][0], 1, 99))
    if truth["pattern"] == "overlap":
        yield "INNOCENT", change(0, place=[healthy])
        index = next(i for i, finding in enumerate(right) if finding["headline"].startswith(phases[0]["place"] + " "))
        yield "BYSTANDER", change(index, impact=dials(last["services"][0], SEVERAL, SEVERAL))
    if right[0]["status"] == "ongoing":
        yield "BROKEN-RESOLVED", change(0, status="over", until=stamp(truth["logs"][1]))
        yield "now-missing", right[1:]
        if last["layer"] == "backend" and not last["end"]:
            yield "PARTIAL", change(0, summary="3 other clients can dial the service.")
            if truth["pattern"] == "masked":
                yield "now-missing", change(0, headline=f"Service {last['place']} has no terminators")
        if last["layer"] != "controller":
            step = {"do": "Start it.", "machine": healthy, "command": "sudo systemctl start ziti-controller"}
            yield "STARTS-RUNNING", change(0, remediation=[*right[0]["remediation"], step])
        if right[-1]["status"] == "over":
            yield "now-first", right[::-1]
            if truth["pattern"] in ("overlap", "sequel"):
                yield "first-step", change(0, remediation=right[-1]["remediation"])
                yield "FIXED-ONGOING", change(0, headline=f"{right[0]['headline']}, and {right[-1]['headline']}")


def self_test() -> int:
    """Right answers must pass, as separate findings and as phases of one. Each check must reject its wrong answers."""
    errors, tried = [], collections.Counter()
    for seed in range(48):
        truth = history.simulate(seed)[1]
        right = right_answer(truth)
        phases = [{"from": f["from"], "until": f["until"], "cause": f["headline"]} for f in right]
        for findings in (right, [dict(right[0], phases=phases)]):
            if failed := grade(truth, findings):
                errors.append(f"seed {seed}: a right answer fails {', '.join(sorted(failed))}")
        buried = "Evidence\n" + "".join(f"  {f['from'][11:19]} {f['headline']}\n" for f in right)
        wrong = [(name, grade(truth, findings)) for name, findings in wrong_answers(truth)]
        for name, failed in [*wrong, ("untold", grade(truth, right, buried))]:
            tried[name] += 1
            if name not in failed:
                errors.append(f"seed {seed}: {name} accepts a wrong answer")
    errors += [f"{name} was not tried" for names in CHECKS.values() for name in names if not tried[name]]
    print(*errors, f"{tried.total()} wrong and {2 * 48} right answers, {len(errors)} errors", sep="\n")
    return int(bool(errors))


# Running zlog


def describe(truth: dict) -> str:
    lines = [f"{truth['pattern']}; the logs run from {clock(truth['logs'][0])} to {clock(truth['logs'][1])}"]
    events = [(p["start"], f"{label(p)}, first shown at {clock(p['shown'])}") for p in truth["phases"]]
    events += [(r["at"], f"{r['node']} {r['why']} restart at {clock(r['at'])}") for r in truth["restarts"]]
    lines += [text for _, text in sorted(events)]
    for name, dials in truth["services"].items():
        lines.append(f"{name}: {len(dials['failed'])} of {len(dials['failed'] + dials['succeeded'])} dials failed")
    return "\n".join(lines) + "\n"


def run(options, seed: int) -> tuple:
    net, truth = history.simulate(seed)
    folder = options.out / f"{truth['pattern']}-{seed}"
    render.write_logs(net.nodes, folder / "all")
    report, text = (options.zlog.text("diagnose", "-o", form, folder / "all") for form in ("json", "text"))
    files = {"truth.json": json.dumps(truth), "truth.txt": describe(truth), "answer.json": report, "answer.txt": text}
    for name, content in files.items():
        (folder / name).write_text(content, encoding="utf-8")
    return truth, text, score(truth, json.loads(report), text) if report else [("CRASH", "no report")]


def summarize(results: list[tuple]) -> tuple[int, int]:
    """Print the answers that fail each check, by pattern. Return the numbers of false and of complete answers."""
    rows = collections.defaultdict(list)
    for truth, _, failures in results:
        rows[truth["pattern"]].append({name for name, _ in failures})
    rows = {**dict(sorted(rows.items())), "all": [names for answers in rows.values() for names in answers]}
    print(f"\n{'':16}" + "".join(f"{column:>9}" for column in ["seeds", *CHECKS, "false", "complete"]))
    for pattern, answers in rows.items():
        false, complete = sum(any(map(str.isupper, names)) for names in answers), answers.count(set())
        failing = [sum(not names.isdisjoint(check) for names in answers) for check in CHECKS.values()]
        print(f"{pattern:16}" + "".join(f"{n:9}" for n in [len(answers), *failing, false, complete]))
    counts = collections.Counter(name for names in rows["all"] for name in sorted(names))
    print("\n" + ", ".join(f"{name} {n}" for name, n in counts.most_common()))
    print(f"{false} of {len(results)} answers make a false claim; {complete} of {len(results)} are true and complete")
    return false, complete


def add_options(parser):
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs", "max_false", "min_complete")
    parser.add_flag("--verbose", "print the truth and the default answer of each seed that fails")
    parser.add_flag("--self-test", "feed the scorer right and wrong answers")


def main(options):
    if options.self_test:
        return self_test()
    seeds = [seed for seed in options.seeds if options.only.search(history.pattern_name(seed))]
    results = list(cli.parallel(run, options, seeds))
    for truth, text, failures in results:
        if failures:
            print(f"{truth['pattern'] + '-' + str(truth['seed']):22} {','.join(dict(failures))}")
        if failures and options.verbose:
            reasons = "".join(f"{name}: {why}\n" for name, why in failures)
            print(textwrap.indent(f"{describe(truth)}\n{reasons}\n{text}", "    "))
    false, complete = summarize(results)
    return int(false > options.max_false * len(seeds) or complete < options.min_complete * len(seeds))
