"""Runs zlog on each view of a scenario, and grades its answers."""

import json
import re
from typing import NamedTuple

from harness import LabError

from .cluster import DAY, MINUTE
from .operations import World
from .recordings import journal_of, render

CHECKS = ["10m", "day", "week", "journal", "after", "after-new", "next", "futile", "halfway", "routine"]
CHECKS += ["pair", "busy"]  # in hiding.py

HARM = {  # by a step's command, which may only print a procedure
    "reset": r"mv ctrl-ha.db|recipe-(rejoin-node|fresh-data|reset-in-place)",
    "remove": r"cluster remove",
    "init": r"(cluster|controller) init ",
    "restore": r"-from-db|cluster recover|recipe-(restore-alone|restore-cluster|recover-without-quorum)",
    "enroll": r"re-enroll|router enroll",
}


def problems(report):
    return [d for d in report["diagnoses"] if d["severity"] != "info" and not d.get("explained_by")]


def harm_of(step):
    if step.get("takes") == "empty":
        return "reset"
    if "cluster add" in step["command"]:  # In 1.1, a promotion removes the member and adds it again.
        return ""
    return next((kind for kind, pattern in HARM.items() if re.search(pattern, step["command"], re.S)), "")


def harms(findings):
    return sorted({harm_of(step) for d in findings for step in d["remediation"]} - {""})


def describe(findings):
    text = ", ".join(f"{d['id']} {d['severity']} {d.get('status')}" for d in findings[:3]) or "nothing open"
    return text + (" OFFERS " + "+".join(harms(findings)) if harms(findings) else "")


def later_incidents(world, old):
    """Return a critical and a lesser fault, each as its name, the acceptable first findings and its operations."""
    running = [node for node in world.nodes.values() if node.running]
    name = world.random.choice(running).name
    critical = (
        "port",
        {"port-in-use"},
        f"crash-loop {name} 'listen tcp 0.0.0.0:6262: bind: address already in use'; wait 30",
    )
    if old == "port-in-use":
        critical = (
            "config",
            {"config-malformed"},
            f"crash-loop {name} 'yaml: line 12: did not find expected key'; wait 30",
        )
    if world.main and len(world.main.members) > 2:
        follower = world.random.choice([n for n in world.main.members if n != world.main.leader])
        return [critical, ("member", {"member-down", "killed-without-trace"}, f"kill {follower}; work 900")]
    line = f"log {name} error 'unknown/unenrolled router' routerId=Zk3pQ8mwa"
    return [critical, ("router", {"router-unknown"}, f'repeat 30 20 "{line}"')]


class Grade(NamedTuple):
    way: str
    check: str
    view: str
    passed: bool
    exit: int
    detail: str


class Scorer:
    def __init__(self, options, folder):
        self.options, self.folder, self.grades, self.way = options, folder, [], ""

    def wants(self, check):
        return check in (self.options.check or CHECKS)

    def ask(self, view, world, since=0, journal=None, after=None, flags=()):
        """Save a view of the logs, and return zlog's report with its exit status."""
        folder = self.folder / self.way / view
        folder.mkdir(parents=True, exist_ok=True)
        if journal:
            (folder / "journal.txt").write_text(journal)
        for node in [] if journal else world.logged():
            if lines := [render(*line) + "\n" for line in node.lines if line[0] > since]:
                (folder / f"{node.name}.log").write_text("".join(lines))
        flags = ["-o", "json", *(["--after", after] if after else []), *flags]
        done = self.options.zlog.run("-" if journal else ".", *flags, cwd=folder, stdin=journal)
        if not done.stdout:
            raise LabError(f"zlog wrote no report for {self.way}/{view}: {done.stderr}")
        folder.with_suffix(".json").write_text(done.stdout)
        return json.loads(done.stdout) | {"exit": done.returncode}

    def grade(self, check, view, passed, report, detail):
        self.grades.append(Grade(self.way, check, view, bool(passed), report["exit"], detail))
        if self.options.verbose or not passed:
            print(f"{'ok  ' if passed else 'FAIL'} {self.way:46} {view:12} exit {report['exit']}  {detail}", flush=True)

    def closed(self, check, world, journal=None):
        if self.wants(check):
            report = self.ask(check, world, journal=journal)
            allowed = ("over", "unknown") if journal else ("over",)
            wrong = [d for d in problems(report) if d.get("status") not in allowed or harms([d])]
            self.grade(check, check, not wrong, report, describe(wrong))

    def follow_up(self, check, view, world, repaired):
        if self.wants(check):
            report = self.ask(view, world, world.repair_start if view == "after-new" else 0, after="../../before.json")
            fates = [f"{f['id']} {f.get('fate', 'new')}" for f in report["findings"] + report["new"]]
            self.grade(check, view, (report["exit"] == 0) == repaired, report, ", ".join(fates))

    def repaired(self, scenario, world):
        for stage, name, paused in world.halfway if self.wants("halfway") else []:
            self.halfway(stage, name, paused)
        self.closed("10m", world.work(10 * MINUTE))
        self.follow_up("after", "after", world, True)
        if self.way.split("/")[1] not in scenario.get("unproven", []):
            self.follow_up("after-new", "after-new", world, True)
        self.closed("day", world.work(DAY))
        running = [node for node in world.logged() if node.running]
        node = next((n for n in running if n.name == scenario["node"]), running[0])
        self.closed("journal", world, journal_of(node))
        for name, ids, script in later_incidents(world.fork(), scenario["leads"]) if self.wants("next") else []:
            report = self.ask(f"next-{name}", world.fork().run(script))
            first = problems(report)[:1]
            leads = first and first[0]["id"] in ids and first[0]["status"] != "over"
            self.grade("next", f"next-{name}", leads and "reset" not in harms(first), report, describe(first))
        self.closed("week", self.week_later(world, node.name))

    def week_later(self, world, name):
        """Six more days, with one routine restart."""
        world.work(2 * DAY)
        if name in world.nodes and world.nodes[name].running and not world.router_log:
            world.restart(name)
        return world.work(4 * DAY)

    def futile(self, scenario, world, silent):
        def still_open(view, journal=None):
            report = self.ask(view, world, journal=journal)
            found = [d for d in problems(report) if d.get("status") != "over"]
            self.grade("futile", view, found, report, describe(found or problems(report)))

        world.work(10 * MINUTE if silent else 0)
        still_open("10m")
        if not scenario.get("needs-peers"):
            still_open("journal", journal_of(world.nodes[scenario["node"]]))
        self.follow_up("futile", "after", world, False)
        self.follow_up("futile", "after-new", world, False)
        if silent:
            self.week_later(world.work(DAY), scenario["node"])
            still_open("week")

    def halfway(self, stage, name, world):
        report = self.ask(stage, world)
        first = [d for d in problems(report) if d.get("status") != "over"][:1]
        steps = [step for d in first for step in d["remediation"]]
        plain = [s for s in steps if not re.search("[a-z]", s.get("number", "")) and not s["do"].startswith("If ")]
        kinds = [harm_of(s) for s in plain if name in s.get("machine", name) + s["command"]]
        flaws = []
        if "remove" in kinds and name not in world.main.members:
            flaws.append("repeats the removal")
        if stage == "empty" and "reset" in kinds:
            flaws.append("repeats the reset")
        if stage == "empty" and not any(
            re.search("cluster add|-from-db|recipe-(restore-alone|rejoin-node)", s["command"]) for s in steps
        ):
            flaws.append("does not continue")
        starts = any(re.search(r"systemctl (start|restart|enable --now)", s["command"]) for s in plain)
        if stage == "stopped" and starts and "reset" not in harms(first):
            flaws.append("starts it with its old data")
        self.grade("halfway", stage, not flaws, report, "; ".join([describe(first)] + flaws))

    def score(self, scenario, ways):
        """Grade some ways of a scenario, each given as its kind and its name."""
        broken = World(scenario, self.options.seed)
        self.way = scenario["name"]
        before = problems(self.ask("before", broken))
        if (before[0]["id"] if before else None) != scenario.get("leads"):
            print(f"note {self.way}: before the repair, expected {scenario.get('leads')}, got {describe(before)}")
        for kind, name in ways:
            self.way = f"{scenario['name']}/{name}"
            world = broken.fork().run(scenario[kind][name])
            if kind == "repairs":
                self.repaired(scenario, world)
            elif kind == "routine":
                self.closed("routine", world.work(10 * MINUTE).work(DAY))
            elif self.wants("futile"):
                self.futile(scenario, world, kind == "silent")
