"""Checks that no fault hides behind an earlier one, or behind ordinary writes."""

import itertools

from .checks import describe, problems
from .cluster import DAY, HOUR, MINUTE
from .operations import World

INSTALLATIONS = {
    "standalone": "new ctrl1 standalone; start ctrl1; work 7200",
    "alone": "new ctrl1; start ctrl1; init ctrl1; work 7200",
    "three": "new ctrl1; new ctrl2; new ctrl3; start ctrl2; init ctrl2; start ctrl1 ctrl3; "
    "add-voter ctrl1; add-voter ctrl3; work 7200",
}
GAPS = {"2m": 2 * MINUTE, "6m": 6 * MINUTE, "hour": HOUR, "week": 7 * DAY}

PANIC = "crash ctrl1 'runtime error: index out of range [3] with length 3'"
DIVERGE = "repeat 3 20 \"fail-write ctrl1 'service with id 4kX9aQ2 not found'\"; work 60"
IGNORE = "network-initialized-again"
# Each fault has its operations, its repair, and the installations that can have it. Without a repair, it only comes
# second. An intended initialization is ignored instead.
FAULTS = {
    "port": ("crash-loop ctrl1 'listen tcp 0.0.0.0:6262: bind: address already in use'", "start ctrl1", None),
    "config": ("crash-loop ctrl1 'yaml: line 12: did not find expected key'", "start ctrl1", None),
    "key": ("crash-loop ctrl1 'tls: private key does not match public key'", "start ctrl1", None),
    "disk": ("crash-loop ctrl1 'write /var/lib/ziti/ctrl.db: no space left on device'", "start ctrl1", None),
    "corrupt": (
        "crash-loop ctrl1 'unable to open controller database [ctrl.db] (invalid database)'",
        "start ctrl1",
        None,
    ),
    "panics": (f"{PANIC}; start ctrl1; {PANIC}; start ctrl1; {PANIC}", "start ctrl1; work 600", None),
    "panic": (PANIC, None, None),
    "router": ("repeat 30 20 \"log ctrl1 error 'unknown/unenrolled router' routerId=Zk3pQ8mwa\"", None, None),
    "down": ("kill ctrl1; work 900", "start ctrl1", ["three"]),
    "diverged": (DIVERGE, "rejoin ctrl1", ["three"]),
    "init": ("wipe ctrl1; start ctrl1; init ctrl1; work 7200", IGNORE, ["alone"]),
}

# Each has its operations, and the finding that is open at the end.
BUSY = {
    "diverged-late": (f"flood {{all}}; {DIVERGE}", "divergent-state"),
    "diverged-midway": (f"flood {{half}}; {DIVERGE}; flood {{half}}", "divergent-state"),
    "rejected-by-all": ("flood {half}; reject-write 'name must be unique'; flood {half}", None),
    "repaired-midway": (f"flood {{half}}; {DIVERGE}; rejoin ctrl1; flood {{half}}", None),
    "initialized-midway": (
        "flood {half}; wipe ctrl1 ctrl2 ctrl3; start ctrl1 ctrl2 ctrl3; init ctrl1; add ctrl2; add ctrl3; flood {half}",
        IGNORE,
    ),
}


def pair_names():
    for installation, (first, second), gap in itertools.product(INSTALLATIONS, itertools.permutations(FAULTS, 2), GAPS):
        fits = all(installation in (FAULTS[fault][2] or INSTALLATIONS) for fault in (first, second))
        if fits and FAULTS[first][1] and (first, second) != ("panics", "panic"):
            yield f"pair/{installation}-{first}-{gap}-{second}"


def open_problems(report):
    return [d for d in problems(report) if d.get("status") != "over"]


def install(scorer, installation):
    return World({"name": scorer.way, "fault": INSTALLATIONS[installation]}, scorer.options.seed)


def score_pair(scorer):
    """What is open after the second fault alone stays so after the first, and the first does not reopen."""
    installation, first, gap, second = scorer.way.split("/")[1].split("-")
    fault, repair, _ = FAULTS[first]
    flags = ["--skip", IGNORE] if repair == IGNORE else []
    healthy = install(scorer, installation)
    alone = open_problems(scorer.ask("alone", healthy.fork().run(FAULTS[second][0])))

    world = healthy.run(fault).run("" if flags else repair).work(GAPS[gap])
    ended = {d["id"] for d in problems(scorer.ask("repaired", world, flags=flags)) if d.get("status") == "over"}
    report = scorer.ask("both", world.run(FAULTS[second][0]), flags=flags)

    found = {d["id"] for d in open_problems(report)}
    hidden = {d["id"] for d in alone[:1]} - found
    reopened = (found & ended) - {d["id"] for d in alone}
    flaws = [f"hides {name}" for name in hidden] + [f"reopens {name}" for name in sorted(reopened)]
    scorer.grade("pair", "both", not flaws, report, "; ".join([*flaws, describe(problems(report))]))


def score_busy(scorer):
    script, want = BUSY[scorer.way.split("/")[1]]
    writes = scorer.options.writes
    report = scorer.ask("end", install(scorer, "three").run(script.format(all=writes, half=writes // 2)))
    found = open_problems(report)
    scorer.grade("busy", "end", [d["id"] for d in found] == ([want] if want else []), report, describe(found))
