#!/usr/bin/env python3
"""Break every part of a simulated network in every simple way, and compare zlog's claims with what really happened.

usage: sweep [--zlog PATH] --seeds 1-3 [--only SUBSTRING] [--keep DIR] [--flavor NAME]
             [--max-false F] [--min-complete F]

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

import argparse
import collections
import concurrent.futures
import datetime
import functools
import json
import pathlib
import random
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass

from netgen import flavors, noise, render
from netgen.model import FOREVER, HOUR, MINUTE, NO_DNS, TIMEOUT, Network, Service, bad_certificate
from netgen.simulation import Simulation

UNTRUSTED = bad_certificate("certificate signed by unknown authority", "unknown certificate authority")
PLACES = {
    "controller": lambda net: [net.rng.choice(net.controllers)],
    "public-router": lambda net: [net.rng.choice([b for a, b in net.links if a is net.hosts[0].routers[0]])],
    "public-routers": lambda net: net.public_routers,
    "site-router": lambda net: net.hosts[0].routers,
    "host": lambda net: [net.hosts[0]],
    "client": lambda net: [net.clients[-1]],
    "backend": lambda net: [net.services[0]],
}
FAULTS = [
    (place, how)
    for place, hows in {
        "controller": "stop power isolated api-blocked ctrl-blocked untrusted",
        "public-router": "stop power isolated link-blocked untrusted",
        "public-routers": "edge-blocked",
        "site-router": "stop power isolated edge-blocked dns untrusted",
        "host": "stop power isolated dns",
        "client": "isolated dns",
        "backend": "refuses times-out",
    }.items()
    for how in hows.split()
]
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


@dataclass
class Case:
    net: Network
    how: str
    victims: list
    start: float
    end: float
    dials: list
    truth: str

    def failed_dials(self, view: list) -> list:
        return [
            d
            for d in self.dials
            if not d.succeeded and self.start <= d.time < self.end and d.witnesses.intersection(view)
        ]


def impose(net: Network, victims: list, how: str, start: float, end: float) -> None:
    if how in ("stop", "power"):
        victims[0].halt(start, end, how)
    elif how == "isolated":
        net.block(start, end, lambda a, b, port: a in victims or b in victims, TIMEOUT, "silence")
    elif how.endswith("-blocked"):
        net.block(start, end, lambda a, b, port: b in victims and port == how.split("-")[0], TIMEOUT, "silence")
    elif how == "untrusted":
        net.block(start, end, lambda a, b, port: b in victims, UNTRUSTED, "reset")
    elif how == "dns":
        net.block(start, end, lambda a, b, port: a in victims, NO_DNS, "reset")
    else:
        victims[0].backend_errors.append(
            (start, end, "connection refused" if how == "refuses" else "connection timed out")
        )


def simulate(seed: int, place: str, how: str) -> Case:
    rng = random.Random(f"{seed}/{place}/{how}")
    raft_is_modeled = place != "controller" or how in ("stop", "power")
    net = Network(rng, rng.choice([1, 3]) if raft_is_modeled else 1)
    net.end = net.start + 5 * HOUR
    for node in net.nodes:
        node.utc_offset = 0
    for service in net.services:
        service.dial_gap = 40
    length, after = net.spread(7 * MINUTE, 90 * MINUTE), rng.choice([0, 0, 15 * MINUTE, 2 * HOUR])
    start = net.end - after - length
    end = start + length if after else FOREVER
    victims = PLACES[place](net)
    impose(net, victims, how, start, end)
    truth = f"{', '.join(v.name for v in victims)}: {how} from {render.iso(start)}, " + (
        f"until {render.iso(end)}" if after else "ongoing"
    )
    if rng.random() < 0.35:
        other, t = (
            rng.choice([n for n in net.controllers + net.routers + net.hosts if n not in victims]),
            start + length * rng.uniform(0.3, 0.6),
        )
        other.halt(t, t + rng.uniform(2, 20), "stop")
        truth += f"; {other.name} was restarted at {render.iso(t)}"
    noise.plan(net, [(start, end)])
    simulation = Simulation(net)
    simulation.run()
    return Case(net, how, victims, start, end, simulation.dials, truth)


def names(thing, text: str) -> bool:
    backend = f"|{re.escape(thing.backend)}:{thing.port}" if isinstance(thing, Service) else ""
    return bool(re.search(thing.pattern + backend, text))


def headline(finding: dict) -> str:
    return finding.get("headline") or finding["title"]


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


def check(zlog: str, out: pathlib.Path, flavor: str | None, job: tuple[int, str, str]) -> list[tuple]:
    """Return the name, the view, the false claims, the omissions and the headline of each answer."""
    case, folder = simulate(*job), out / "{1}-{2}-{0}".format(*job)
    net, rows = case.net, []
    flavors.apply(net, flavor)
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
        run = subprocess.run(
            [zlog, "diagnose", "-o", "json", folder / name], stdin=subprocess.DEVNULL, capture_output=True
        )
        if not run.stdout:
            rows.append((folder.name, name, ["crash"], [], ""))
            continue
        report = json.loads(run.stdout)
        alarms = [d for d in report["diagnoses"] if d["severity"] != "info" and d["role"] != "transient"]
        rows.append(
            (
                folder.name,
                name,
                false_claims(case, view, report["verdict"], alarms),
                omissions(case, alarms) if name == "all" else [],
                headline(alarms[0]) if alarms else report["verdict"],
            )
        )
    (folder / "truth.txt").write_text(f"{case.truth}; {len(case.failed_dials(net.nodes))} failed dials were logged\n")
    return rows


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--seeds", required=True, help="one seed or an inclusive range")
    parser.add_argument("--only", default="")
    parser.add_argument("--keep")
    parser.add_argument("--flavor", choices=flavors.FLAVORS)
    parser.add_argument("--max-false", type=float, default=1)
    parser.add_argument("--min-complete", type=float, default=0)
    options = parser.parse_args()
    low, _, high = options.seeds.partition("-")
    jobs = [
        (seed, *fault)
        for fault in FAULTS
        for seed in range(int(low), int(high or low) + 1)
        if options.only in "-".join(fault)
    ]
    if not jobs:
        sys.exit("sweep: no cases")
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ProcessPoolExecutor(2) as pool:
        work = functools.partial(
            check, str(pathlib.Path(options.zlog).resolve()), pathlib.Path(options.keep or scratch), options.flavor
        )
        rows = [row for result in pool.map(work, jobs) for row in result]
    for name, view, false, lacking, text in rows:
        if false or lacking:
            print(f"{name + '/' + view:44} {','.join([c.upper() for c in false] + lacking):28} {text[:90]}")
    wrong = sum(bool(false) for _, _, false, _, _ in rows)
    complete = sum(view == "all" and not false and not lacking for _, view, false, lacking, _ in rows)
    print(
        ", ".join(
            f"{name} {n}" for name, n in collections.Counter(c for row in rows for c in row[2] + row[3]).most_common()
        )
    )
    print(
        f"{wrong} of {len(rows)} answers make a false claim; with all logs, {complete} of {len(jobs)} are true "
        "and complete"
    )
    return int(wrong > options.max_false * len(rows) or complete < options.min_complete * len(jobs))


if __name__ == "__main__":
    sys.exit(main())
