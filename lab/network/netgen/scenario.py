"""The interface between the core and the modules that define incidents."""

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from .model import FOREVER, HOUR, MINUTE

KINDS = {}
LEADERLESS = r"\bthe (controller )?cluster (has |had )?(lost (its )?|no )(quorum|leader)"

# Claims that a diagnosis must not make, unless an incident of the case lists the topic.
FALSE_CLAIMS = {
    "expiry": r"certificates? (of \S+ )?(has |have |is |are )?expired(?! or )|expired certificate",
    "quorum": r"(lost|no|without( a)?) quorum|quorum (is |was )?lost",
    "disk": r"disk (is |was )?full|no space",
    "memory": r"out of memory|\bOOM\b",
    "clock": r"clock (is|was) (wrong|behind|ahead)",
    "attack": r"brute|guess\w* passwords",
}


class UnsuitableNetworkError(Exception):
    """The topology lacks something that an incident needs, so gen-network tries another."""


class Kind(NamedTuple):
    name: str
    apply: Callable
    controllers: tuple
    summary: str


def incident(controllers=(1, 3)):
    """Register a function (network, window) -> Truth. --list prints its name and its docstring's first paragraph."""

    def register(function):
        name = function.__name__.replace("_", "-")
        KINDS[name] = Kind(name, function, controllers, " ".join(function.__doc__.split("\n\n")[0].split()))
        return function

    return register


@dataclass
class Truth:
    """What happened, and what a correct diagnosis says."""

    text: str
    remedy: str
    cause: str  # regular expression
    subject: str  # regular expression for the node or service at fault
    evidence: str  # regular expression for the lines that reveal the cause; the collected logs must contain some
    witnesses: list  # nodes whose logs the operator did collect
    missing: list = field(default_factory=list)  # nodes whose logs the operator could not collect
    topics: tuple = ()  # keys of FALSE_CLAIMS that are true here
    repeats: bool = True  # the evidence recurs for as long as the incident lasts


class Window:
    """Chooses when an incident happens. Call it with the shortest and longest duration."""

    def __init__(self, net, ongoing, earliest, latest, scale):
        self.net, self.ongoing, self.earliest, self.latest, self.scale = net, ongoing, earliest, latest, scale

    def __call__(self, shortest, longest, can_end=True):
        """Return the start and the end. The end of an ongoing incident is FOREVER."""
        length = max(shortest, self.net.spread(shortest, longest) * self.scale)
        length = min(length, self.latest - self.earliest - 2 * HOUR)
        self.ongoing = self.ongoing or not can_end
        if self.ongoing:
            self.start, self.end = self.net.end - length, FOREVER
        else:
            self.start = self.net.rng.uniform(self.earliest + HOUR, self.latest - length - HOUR)
            self.end = self.start + length
        return self.start, self.end

    @property
    def minutes(self):
        return math.ceil((min(self.end, self.net.end) - self.start) / MINUTE)


def any_of(items):
    return "|".join(item.pattern for item in items)


def busy(services, gap=2 * MINUTE):
    for service in services:
        service.dial_gap = gap


def is_down(node):
    return rf"(?:{node.pattern}) (is|was|went) (down|stopped|not running)"


def spare(*nodes):
    """Keep the background noise from stopping these nodes."""
    for node in nodes:
        node.halt = lambda *_: None
