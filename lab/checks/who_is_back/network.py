"""A small, quiet network for netgen. Importing this module replaces netgen's noise and its plan of dials."""

import random

from netgen import noise, simulation
from netgen.model import DAY, FOREVER, HOUR, MINUTE, Network, Service
from netgen.simulation import Simulation

ONSET, CUT, RETURN, LENGTH = 20 * MINUTE, 35 * MINUTE, 40 * MINUTE, 100 * MINUTE


class SmallNetwork(Network):
    """Two public routers, and four sites with a router and a host each. The last site is never affected."""

    def __init__(self, rng: random.Random, controllers: int, dial_gap: float):
        super().__init__(rng, controllers)
        self.start += 9 * HOUR - self.start % DAY
        self.end = self.start + LENGTH
        self.nodes, self.sites = list(self.controllers), ["lyon", "porto", "graz", "turku"]
        self.public_routers = [self._add("router", name) for name in ("er-fra", "er-ams")]
        self.site_routers = {site: self._add("router", "er-" + site, site) for site in self.sites}
        self.routers = self.public_routers + list(self.site_routers.values())
        self.links = [tuple(self.public_routers)] + [(r, self.public_routers[0]) for r in self.site_routers.values()]
        self.hosts = [self._add("edge-tunnel", "srv-" + site, site) for site in self.sites]
        self.clients = [self._add("edge-tunnel", name) for name in ("kiosk-1", "kiosk-2", "kiosk-3", "kiosk-4")]
        self.services, self.undialed = [], {}  # from when users no longer dial a host
        for host, name in zip(self.hosts, ("wiki", "crm", "payroll", "grafana")):
            host.routers = [self.site_routers[host.site]]
            self.services.append(
                Service(name, self.token(22), host, "127.0.0.1", 8080, dial_gap * rng.uniform(0.75, 1.25))
            )
        for client in self.clients + [self.stranger]:
            client.routers = self.public_routers
        for node in self.nodes:
            node.utc_offset, node.formatter = 0, "json"
            node.format = "journal-iso" if node.program == "edge-tunnel" else "plain"

    def add_router(self, name: str):
        """Add a router without links or clients."""
        router = self._add("router", name)
        router.utc_offset, router.formatter, router.format = 0, "json", "plain"
        self.routers.insert(-1, router)  # the last one is never affected
        return router


def write_noise(sim: Simulation):
    """Keep the logs of controllers and routers going, without failures of their own."""
    for router in sim.net.routers:
        noise._subscriptions(sim, router)


def plan_dials(net: SmallNetwork) -> list:
    """Dial each service at its pace, from a client or from a user whose log nobody has."""
    dials = []
    for service in net.services:
        for t in net.ticks(service.dial_gap, end=min(net.undialed.get(service.host, FOREVER), net.end) - 15):
            client = net.rng.choice(net.clients)
            dials.append(
                (t + net.rng.uniform(0, 10), None if client.outage(t) or client.outage(t + 10) else client, service)
            )
    return dials


noise.write = write_noise
simulation.plan_dials = plan_dials
