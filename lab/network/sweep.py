"""The simple faults of each part of a network, and a simulation of one."""

import random
from dataclasses import dataclass

from netgen import noise, render
from netgen.model import FOREVER, HOUR, MINUTE, NO_DNS, TIMEOUT, Network, bad_certificate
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
