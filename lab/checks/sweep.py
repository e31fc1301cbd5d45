"""Break every part of a simulated network in every simple way, and compare zlog's claims with the truth.

Each seed has one case per fault, lasting 7 to 90 minutes, with a dial to each service about every 40 seconds. In some,
an unrelated node is restarted during the outage, as operators do. zlog gets each case in four views: all logs, the
controllers and routers, the controllers alone, and a random half. --keep saves the logs with a truth.txt.

An answer is FALSE, in any view, for:
  all-clear   healthy, although its logs have 10 or more failed dials over more than 5 minutes
  innocent    the first finding's `place` or map blames a node that has no fault
  alive       it calls the node down or not running, although the node's own log shows that it is connected and working
  unharmed    `impact.redundant`, although its logs have 10 or more failed dials
  bystander   `impact.services` lists a service whose dials all succeeded
  status      `over` while the fault lasts, or `ongoing` although it ended and everything has worked for 10 minutes

With fewer logs, an answer may say less. With all logs, it is INCOMPLETE for:
  missed      no alarm, although dials fail or the fault lasts. A fault that ended and failed no dial needs no alarm.
  place       the headline and summary do not name the node, service or server at fault
  cause       they do not say what kind of fault it is; for a stopped process, whose log says so, the headline must
  once        there is more than one alarm, consequences aside
  undecided   the status is unknown
  start       `from` is more than 5 minutes from the start of the fault
  end         `until` is more than 10 minutes from its end
  services    `impact.services` lacks a service with 5 or more failed dials in the logs
"""

import collections
import datetime
import re

from netgen import flavors, render, versions
from netgen.model import FOREVER, MINUTE, Service
from sweep import FAULTS, Case, simulate

from harness import cli
from harness.zlog import headline, lasting

GONE = r"\bdown\b|network|offline|unreachable|cannot reach|could not reach|stopped (logging|responding)|silent"
WORDS = {
    "stop": r"stopped|shut ?down",
    "power": GONE,
    "isolated": GONE,
    "blocked": r"\bport\b|firewall",
    "untrusted": r"certificate",
    "dns": r"DNS|resolution|resolve\b",
    "refuses": r"refus|listen",
    "times-out": r"timed? ?out|times out|not respond",
}


def names(thing, text: str) -> bool:
    backend = f"|{re.escape(thing.backend)}:{thing.port}" if isinstance(thing, Service) else ""
    return bool(re.search(thing.pattern + backend, text))


def false_claims(case: Case, view: list, verdict: str, alarms: list[dict]) -> list[str]:
    failed = case.failed_dials(view)
    outage = len(failed) >= 10 and max(d.time for d in failed) - min(d.time for d in failed) > 5 * MINUTE
    if not alarms:
        return ["all-clear"] * (outage and verdict == "healthy")
    first, impact = alarms[0], alarms[0].get("impact", {})
    blamed = " ".join(
        first.get("place", []) + [e["name"] for e in first.get("map", {}).get("elements", []) if e["state"] == "failed"]
    )
    working = case.how.endswith("-blocked") and any(
        sum(case.start + MINUTE < entry[0] < case.end and entry[1].level.lower() == "info" for entry in v.entries) >= 5
        for v in case.victims
        if v in view
    )
    last_line = max(entry[0] for node in view for entry in node.entries)
    settled = last_line > case.end + 10 * MINUTE and all(
        d.succeeded for d in case.dials if d.time > case.net.end - 10 * MINUTE
    )
    harmed = {d.service.name for d in case.dials if not d.succeeded}
    claims = {
        "innocent": any(names(n, blamed) for n in case.net.nodes if n not in case.victims),
        "alive": working and re.search(r"went down|(is|was) (down|stopped)|not running", headline(first)),
        "unharmed": impact.get("redundant") and outage,
        "bystander": any(s.name in impact.get("services", []) and s.name not in harmed for s in case.net.services),
        "status": first.get("status") == ("over" if case.end == FOREVER else "ongoing" if settled else "no claim"),
    }
    return [name for name, made in claims.items() if made]


def omissions(case: Case, alarms: list[dict]) -> list[str]:
    failed = collections.Counter(d.service for d in case.failed_dials(case.net.nodes))
    if not alarms:
        return ["missed"] * (case.end == FOREVER or failed.total() >= 10)
    first = alarms[0]
    began, ended = (
        datetime.datetime.fromisoformat(first[key]).timestamp() if first.get(key) else 0 for key in ("from", "until")
    )
    text = f"{headline(first)}\n{first['summary']}"
    listed = " ".join(first.get("impact", {}).get("services", []))
    lacks = {
        "place": not any(names(v, text) for v in case.victims),
        "cause": not re.search(WORDS.get(case.how, WORDS["blocked"]), headline(first) if case.how == "stop" else text),
        "once": sum(d["role"] != "consequence" for d in alarms) > 1,
        "undecided": first.get("status") not in ("ongoing", "over"),
        "start": abs(began - case.start) > 5 * MINUTE,
        "end": first.get("status") == "over" and abs(ended - case.end) > 10 * MINUTE,
        "services": any(count >= 5 and not names(service, listed) for service, count in failed.items()),
    }
    return [name for name, lacking in lacks.items() if lacking]


def check(options, job: tuple[int, str, str]) -> list[tuple]:
    """Return the name, the view, the false claims, the omissions and the headline of each answer."""
    convert = versions.prepare(options.version)
    case, folder = simulate(*job), options.out / "{1}-{2}-{0}".format(*job)
    net, rows = case.net, []
    flavors.apply(net, options.flavor)
    if convert:
        convert(net)
    views = {
        "all": net.nodes,
        "servers": net.controllers + net.routers,
        "controllers": net.controllers,
        "half": net.rng.sample(net.nodes, len(net.nodes) // 2),
    }
    logs = {node: "".join(line + "\n" for _, line in render.lines(node)) for node in net.nodes}
    for name, view in views.items():
        if not (view := [node for node in view if logs[node]]):
            continue
        (folder / name).mkdir(parents=True, exist_ok=True)
        for node in view:
            (folder / name / f"{node.name}.log").write_text(logs[node], encoding="utf-8")
        if not (report := options.zlog.report("diagnose", folder / name)):
            rows.append((folder.name, name, ["crash"], [], ""))
            continue
        alarms = lasting(report)
        false = false_claims(case, view, report["verdict"], alarms)
        lacking = omissions(case, alarms) if name == "all" else []
        rows.append((folder.name, name, false, lacking, headline(alarms[0]) if alarms else report["verdict"]))
    (folder / "truth.txt").write_text(f"{case.truth}; {len(case.failed_dials(net.nodes))} failed dials were logged\n")
    return rows


def add_options(parser):
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs", "max_false", "min_complete")
    parser.add_argument("--flavor", choices=flavors.FLAVORS, help="see gen-network")
    parser.add_argument("--version", choices=versions.VERSIONS, default="1.6", help="of OpenZiti")


def main(options):
    jobs = [(seed, *fault) for fault in FAULTS for seed in options.seeds if options.only.search("-".join(fault))]
    rows = [row for result in cli.parallel(check, options, jobs) for row in result]
    for name, view, false, lacking, text in rows:
        if false or lacking:
            print(f"{name + '/' + view:44} {','.join([c.upper() for c in false] + lacking):28} {text[:90]}")
    wrong = sum(bool(false) for _, _, false, _, _ in rows)
    complete = sum(view == "all" and not false and not lacking for _, view, false, lacking, _ in rows)
    counts = collections.Counter(name for row in rows for name in row[2] + row[3])
    print(", ".join(f"{name} {n}" for name, n in counts.most_common()))
    print(
        f"{wrong} of {len(rows)} answers make a false claim; with all logs, {complete} of {len(jobs)} are true "
        "and complete"
    )
    return int(wrong > options.max_false * len(rows) or complete < options.min_complete * len(jobs))
