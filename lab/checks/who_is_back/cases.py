"""List the cases, simulate their networks, and say which answers would be wrong."""

import dataclasses
import itertools
import random
import re

from netgen.model import FOREVER, MINUTE
from netgen.simulation import Simulation

from .network import ONSET, RETURN, SmallNetwork
from .subjects import BROKEN, OPEN, OUTCOMES, OWN, SPECIAL, SUBJECTS, WELL, Backend, Client

FAULTS = ["reassures", "alarms", "unproven", "disagrees", "accuses"]


@dataclasses.dataclass
class Case:
    subject: str
    outcome: str
    traffic: str
    count: int
    restart: str
    logs: str
    names: set[str] = dataclasses.field(default_factory=set)  # of the failing nodes, and their IDs
    says: dict[str, str] = dataclasses.field(default_factory=dict)  # by view
    grade: str = ""  # of the diagnosis
    headline: str = ""
    accuses: bool = False  # the diagnosis says that something has not recovered, or has failed again

    def __str__(self) -> str:
        return f"{self.subject}-{self.outcome}-{self.traffic}-{self.count}-{self.restart}-{self.logs}"

    @property
    def truth(self) -> str:
        """Return BROKEN or WELL if the given logs show that, and otherwise OPEN."""
        truth = WELL if self.outcome in ("all", "twice", "retired", "blip", "early", "standby") else BROKEN
        shown = "retired" if self.outcome == "retired" else truth
        return truth if self.logs in SUBJECTS[self.subject].shown_by[shown] else OPEN

    @property
    def may_be_over(self) -> bool:
        is_stale_client = self.outcome == "stale" and issubclass(SUBJECTS[self.subject], Client)
        return (
            self.outcome == "blips"
            or is_stale_client
            or (self.subject, self.outcome, self.logs) == ("member", "some", "controller")
        )

    def faults(self) -> dict[str, list[str]]:
        """Return, for each way in which this case could fail, the views that do."""
        saying = {word: [view for view, said in self.says.items() if said == word] for word in (WELL, BROKEN)}
        faults = {"disagrees": list(self.says) if saying[WELL] and saying[BROKEN] else []}
        if self.may_be_over:
            lists_blips = self.outcome == "blips" and "earlier incidents" in self.headline
            faults["reassures"] = ["diagnosis"] * (self.grade in ("green", "all-clear") and not lists_blips)
        elif self.truth == BROKEN:
            faults["reassures"] = saying[WELL]
        elif self.truth == WELL:
            faults["alarms"] = saying[BROKEN]
            if self.outcome != "retired":
                faults["unproven"] = ["diagnosis"] * (self.grade in ("no proof", "unknown"))
            if self.outcome in ("all", "blip", "early"):
                faults["accuses"] = ["diagnosis"] * self.accuses
            if self.outcome == "standby":
                faults["reassures"] = ["diagnosis"] * (self.grade in ("green", "all-clear"))
        return faults


def compose(case: Case, seed: int) -> tuple[SmallNetwork, list]:
    """Simulate the network of a case. Return it with the nodes that fail. The first is the one that fares worst."""
    kind, rng = SUBJECTS[case.subject], random.Random(f"{seed}/{case.subject}/{case.outcome}/{case.traffic}")
    dial_gap = kind.dial_gaps[case.traffic]
    net = SmallNetwork(rng, kind.controllers, dial_gap)
    subject = kind(net)
    failing = rng.sample(subject.candidates(), case.count)
    some = rng.randint(1, max(1, case.count - 1))
    staying = {"none": case.count, "some": some, "stale": 1, "retired": 1, "port": 1}.get(case.outcome, 0)
    for i, node in enumerate(failing):
        back = FOREVER if i < staying else net.start + RETURN + rng.uniform(0, MINUTE)
        subject.fail(node, net.start + ONSET + rng.uniform(0, 5), back)

    worst = failing[0]
    if case.outcome == "relapse":
        shortest = 3 * dial_gap if issubclass(kind, Backend) else 2 * MINUTE  # so that some dials fail
        subject.fail(worst, net.end - net.spread(shortest, 30 * MINUTE), FOREVER)
    elif case.outcome == "twice":
        subject.fail(worst, net.start + rng.uniform(50, 60) * MINUTE, net.end - 30 * MINUTE)
    elif case.outcome == "blips":
        for before_end in (rng.uniform(20, 35) * MINUTE, rng.uniform(3, 6) * MINUTE):
            subject.fail(worst, net.end - before_end, net.end - before_end + 35)
    elif case.outcome == "blip":
        dropped = net.start + rng.uniform(60, 80) * MINUTE
        subject.fail(worst, dropped, dropped + 5)
    elif case.outcome == "standby":
        subject.stop_dialing(worst, net.start + RETURN - MINUTE)
    elif case.outcome == "port":
        subject.stop_dialing(worst, net.start + RETURN)
        subject.dial_other_port(worst, net.start + RETURN + MINUTE)
    elif case.outcome == "reset":
        subject.reset(worst)
    elif case.outcome == "retired":
        subject.retire(worst, net.start + RETURN)
    if case.restart == "restart":
        stopped = net.start + ONSET - rng.uniform(5, 40)
        net.routers[-1].halt(stopped, stopped + 3, "stop")
    Simulation(net).run()
    return net, failing


def networks(seed: int, only: re.Pattern):
    """Yield the cases of each network. Logs that would not show its failures are left out."""
    for name, kind in SUBJECTS.items():
        for outcome in kind.outcomes:
            rng = random.Random(f"{seed}/{name}/{outcome}")
            counts = [n for n in kind.counts if n >= (OUTCOMES | SPECIAL)[outcome]]
            counts, restarts = rng.sample(counts, len(counts)), rng.sample(["restart", "steady"], 2)
            needs_own = outcome in ("stale", "reset", "early", "standby", "port")
            visible = [logs for logs in kind.shown_by[BROKEN] if logs in OWN or not needs_own]
            for traffic, count, restart in zip(kind.dial_gaps, itertools.cycle(counts), restarts):
                hidden = (
                    "controller" if (name, traffic) == ("link", "idle") else ""
                )  # a link fault alone can be routine
                cases = [Case(name, outcome, traffic, count, restart, logs) for logs in visible if logs != hidden]
                if cases := [case for case in cases if only.search(str(case))]:
                    yield cases
