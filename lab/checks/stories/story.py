"""What all families of stories share. Importing this module replaces netgen's noise and its plan of dials."""

import random
from collections.abc import Callable
from typing import Any, ClassVar, NamedTuple

from netgen import noise, render, simulation, traffic
from netgen.model import DAY, FOREVER, HOUR, MINUTE, Network, Node, Service

BROKEN, FINE, OPEN = "broken", "fine", "open"
FAULTS = ["reassures", "alarms", "contradicts", "blames", "shrugs"]
Draw = dict[str, str]  # a value for each dimension
Truth = tuple[str, str]  # BROKEN, FINE or OPEN, and the reason
Json = dict[str, Any]
PORT_TAKEN = "listen tcp 0.0.0.0:%d: bind: address already in use"


class Line(NamedTuple):
    time: float
    text: str
    tag: str = ""  # in a journal, such as systemd[1]
    about: str = "node"  # or "bystander", or "host" for the host's routine


class TinyNetwork(Network):
    """A controller, a public router, a client, and two sites with a router and a hosting tunneler each."""

    def __init__(self, rng: random.Random):
        super().__init__(rng, 1)
        self.start += 9 * HOUR - self.start % DAY
        self.end = self.start + 7 * DAY
        self.nodes, self.sites = list(self.controllers), ["lyon", "porto"]
        self.public_routers = [self._add("router", "er-fra")]
        self.site_routers = {site: self._add("router", "er-" + site, site) for site in self.sites}
        self.routers = self.public_routers + list(self.site_routers.values())
        self.links = [(router, self.routers[0]) for router in self.routers[1:]]
        self.hosts = [self._add("edge-tunnel", "srv-" + site, site) for site in self.sites]
        self.clients = [self._add("edge-tunnel", "kiosk-1")]
        self.services = [
            Service(name, self.token(22), self.hosts[i], "127.0.0.1", port, MINUTE)
            for name, i, port in [("payroll", 0, 8443), ("crm", 1, 3000), ("wiki", 0, 8080)]
        ]
        self.dials: list[tuple[float, Node, Service]] = []
        for node in self.nodes + [self.stranger]:
            node.routers = [self.site_routers[node.site]] if node.site else self.public_routers
            node.utc_offset, node.formatter = 0, "json"
            node.format = "journal-iso" if node.program == "edge-tunnel" else "plain"

    def plan_dials(self, service: Service, gap: float, start: float, end: float) -> None:
        """Dial about every gap seconds."""
        for t in self.ticks(gap, start + gap / 4, end - 15):
            self.dials.append((min(t + self.rng.uniform(0, gap / 4), end - 15), self.clients[0], service))


# The simulation makes only the dials of the story, without retries, and adds no failures of its own.
simulation.plan_dials = lambda net: sorted(net.dials, key=lambda dial: dial[0])
traffic.Traffic.run = lambda self, dials: [self.record(*dial) for dial in dials]
noise.write = lambda sim: [noise._subscriptions(sim, router) for router in sim.net.routers]


class Story:
    """A subclass is a family. Its method tell fills in the logs, and returns the truth."""

    family: ClassVar[str]
    share: ClassVar[int]  # its number of stories in a default run
    dimensions: ClassVar[dict[str, list[str]]]
    always: ClassVar[list[str]] = []  # stories that zlog once got wrong, which every seed draws
    is_possible: ClassVar[Callable[[Draw], bool]]
    tell: Callable[..., Truth]

    def __init__(self, draw: Draw, seed: int):
        self.draw, self.name = draw, ".".join([self.family, *draw.values()])
        self.rng = random.Random(f"{seed}/{self.name}")
        self.net = TinyNetwork(self.rng)
        self.logs: dict[str, list[Line]] = {}  # by file name
        self.cut = FOREVER  # where the earlier logs of --after end, during the fault
        self.service = ""  # for zlog dial, if the story decides whether its dials work
        self.may_shrug = False  # the logs show how things stand, but not whether there was a fault

    def read_state(self, nodes: list[Json]) -> str:
        """Say what the nodes of zlog state show about the subject."""
        return OPEN

    def choose(self, dimension: str) -> Callable[..., Any]:
        """Return the method for a value, such as ending_given_up."""
        return getattr(self, f"{dimension}_{self.draw[dimension]}".replace("-", "_"))

    def simulate(self, given: list[Node]) -> None:
        for host in self.net.hosts:  # so that the logs begin with the services and their terminators
            host.halt(self.net.start - 30, self.net.start + 5, "stop")
        simulation.Simulation(self.net).run()
        self.logs = {f"{node.name}.log": [Line(t, text) for t, text in render.lines(node)] for node in given}
