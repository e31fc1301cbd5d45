"""Compose two to four events on one network, and record what really happened. The check `histories` scores zlog."""

import random
import re
from dataclasses import dataclass

import incidents  # noqa: F401 (registers its kinds)
import sweep
from netgen import noise
from netgen import statements as s
from netgen.model import DAY, FOREVER, MINUTE, Network, Node, Service
from netgen.simulation import RESTART_DELAY, Simulation, log_hosting

SEVERAL = 5  # failed dials that make a phase visible
CONNECT_TIMEOUT = 127  # until Linux gives up on a silent backend
BACKEND_ERRORS = {
    "refuses": "connection refused",
    "times-out": "connection timed out",
    "no-route": "host is unreachable",
    "no-name": "unknown node or service",
}
# The layers in the order in which a dial meets them. A fault hides those of later layers.
LAYERS = {
    "controller": ["stop"],
    "router": ["stop", "power", "edge-blocked", "untrusted", "dns"],
    "host": ["stop", "power"],
    "policy": ["unbound"],
    "backend": list(BACKEND_ERRORS),
}


@dataclass
class Phase:
    layer: str
    kind: str
    place: Node | Service
    services: list
    start: float
    end: float


class History:
    """The plan. Patterns give their times in minutes from the first fault."""

    def __init__(self, net, broken):
        self.net, self.rng, self.broken = net, net.rng, broken
        self.origin = net.start + self.rng.uniform(35, 50) * MINUTE
        self.service = self.rng.choice(net.services)
        self.phases, self.restarts = [], []

    def length(self):
        return self.net.spread(10, 32)

    def pick(self, *layers):
        """Return a layer and a kind of fault. One stopped controller of three would fail no dial."""
        layers = [x for x in layers or [*LAYERS, "router", "backend"] if x != "controller" or not self.net.clustered]
        layer = self.rng.choice(layers)
        return layer, self.rng.choice(LAYERS[layer])

    def place(self, layer, service):
        nodes = {"controller": self.net.controllers[0], "router": service.host.routers[0], "host": service.host}
        return nodes.get(layer, service)

    def fault(self, layer, kind, start, end, service=None):
        service = service or self.service
        services = {"controller": self.net.services, "policy": [service], "backend": [service]}.get(
            layer, self.net.services_of(service.host)
        )
        start, end = (self.origin + minutes * MINUTE for minutes in (start, end))
        self.phases.append(Phase(layer, kind, self.place(layer, service), services, start, end))

    def restart(self, node, minutes, why):
        self.restarts.append((node, self.origin + minutes * MINUTE, why))

    def innocent(self):
        net, faulty = self.net, [phase.place for phase in self.phases]
        return self.rng.choice([n for n in net.controllers + net.routers + net.hosts if n not in faulty])

    def finish(self):
        """Stop the logs, leave the last fault unrepaired if the history is to end badly, and impose everything."""
        net, last = self.net, max(self.phases, key=lambda phase: phase.end)
        if last.end == FOREVER:
            net.end = max(t for p in self.phases for t in (p.start, p.end) if t < FOREVER) + self.length() * MINUTE
        elif self.broken:
            net.end, last.end = last.end, FOREVER
        else:
            net.end = max([last.end] + [t for _, t, _ in self.restarts]) + self.rng.uniform(18, 40) * MINUTE
        for node, t, _ in self.restarts:
            node.halt(t, t + self.rng.uniform(2, 15), "stop")
        for phase in self.phases:
            self.apply(phase)

    def apply(self, phase):
        net, place, start, end = self.net, phase.place, phase.start, phase.end
        if phase.layer == "backend":
            if phase.kind == "no-name" or (phase.kind != "refuses" and place.backend == "127.0.0.1"):
                place.backend = f"{place.name}.{place.host.site}.internal"
            place.backend_errors.append((start, end, BACKEND_ERRORS[phase.kind]))
        elif phase.kind == "unbound":
            place.unbound.append((start, end))
            place.host.log(start, s.C_SERVICE_UNAVAILABLE, place.name)
            place.host.log(start, s.C_SERVICE_REMOVED, place.name, place.id)
            net.afterwards.append(lambda sim: self.log_policy(sim, phase))
        elif phase.kind == "oom":
            place.format, period = self.rng.choice(["journal", "journal-iso"]), self.rng.uniform(40, 100)
            while start < min(end, net.end) - 10:
                place.halt(start, start + RESTART_DELAY, "oom")
                start += period * self.rng.uniform(0.8, 1.1)
        else:
            sweep.impose(net, [place], phase.kind, start, end)

    def log_policy(self, sim, phase):
        """Write the edits. A host that restarts in between does not see the service."""
        service, host = phase.place, phase.place.host
        host.entries = [
            (t, statement, text, fields)
            for t, statement, text, fields in host.entries
            if not (
                phase.start < t < phase.end and statement in (s.C_HOSTING, s.C_SERVICE_ADDED) and service.name in text
            )
        ]
        sim.cluster.apply(phase.start - 3, "*command.DeleteEntityCommand")
        if phase.end < FOREVER:
            command = "*command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.ServicePolicy]"
            sim.cluster.apply(phase.end - 3, command)
            log_hosting(service, phase.end)


# Patterns


def relapse(h):
    """The same fault twice, with a recovery between."""
    fault, end = h.pick(), h.length()
    again = end + h.net.spread(10, 40)
    h.fault(*fault, 0, end)
    h.fault(*fault, again, again + h.length())


def handover(h):
    """On one path, a fault ends as another begins. The next is never nearer the client, which would hide the end."""
    fault, start = h.pick(), 0
    for _ in range(h.rng.choice([2, 2, 2, 3])):
        h.fault(*fault, start, start := start + h.length())
        choices = [("backend", kind) for kind in BACKEND_ERRORS]
        if fault[0] == "router":
            choices += [("router", kind) for kind in ("edge-blocked", "untrusted")] * 2
        fault = h.rng.choice([c for c in choices if c not in [(p.layer, p.kind) for p in h.phases]])


def futile_restart(h):
    """The node that suffers, or an innocent one, is restarted during the fault, to no effect."""
    (layer, kind), length = h.pick(), h.length() + 12
    h.fault(layer, kind, 0, length)
    path = [h.service.host, h.service.host.routers[0]]
    running = [node for node in path if node is not h.phases[0].place or kind not in ("stop", "power")]
    for share in h.rng.sample([0.3, 0.6], h.rng.randint(1, 2)):
        h.restart(h.rng.choice(running) if h.rng.random() < 0.7 else h.innocent(), length * share, "futile")


def elsewhere(h, start, end):
    other = h.rng.choice([service for service in h.net.services if service.host is not h.service.host])
    h.fault(*h.pick("router", "host", "policy", "backend", "backend"), start, end, other)


def overlap(h):
    """Two independent faults at different sites, of which one, both or none ends."""
    second = h.net.spread(3, 20)
    ends = [second + h.length(), second + h.length()]
    if h.broken:
        ends = h.rng.choice([(ends[0], FOREVER), (FOREVER, ends[1]), (FOREVER, FOREVER)])
    h.fault(*h.pick("router", "host", "policy", "backend"), 0, ends[0])
    elsewhere(h, second, ends[1])


def sequel(h):
    """Soon after one fault ends, another begins at a different site."""
    end = h.length()
    h.fault(*h.pick(), 0, end)
    start = end + h.rng.uniform(2, 9)
    elsewhere(h, start, start + h.length())


def masked(h):
    """A backend fails during a fault nearer the client, and shows only when that one ends."""
    end = h.length()
    h.fault(*h.pick("controller", "router", "router", "host", "host", "policy"), 0, end)
    h.fault(*h.pick("backend"), end * h.rng.uniform(0.3, 0.8), end + h.length())


def crash_loop(h):
    """A process is killed for lack of memory every minute or so. It is then stopped, or a backend fails."""
    layer, end = h.rng.choice(["router", "host"]), h.length()
    match h.rng.choice(["stopped", "backend after", "backend before"]):
        case "stopped":
            h.fault(layer, "oom", 0, end)
            h.fault(layer, "stop", end, end + h.length())
        case "backend after":
            h.fault(layer, "oom", 0, end)
            h.fault(*h.pick("backend"), end + 3, end + 5 + h.length())
        case "backend before":
            h.fault(*h.pick("backend"), 0, end)
            h.fault(layer, "oom", end + 8, end + 8 + h.length())


def planned_restart(h):
    """One fault, and a harmless restart before or after it."""
    end = h.length()
    h.fault(*h.pick(), 0, end)
    node = h.rng.choice([h.innocent(), h.service.host, h.service.host.routers[0]])
    after = not h.broken and h.rng.random() < 0.6
    h.restart(node, end + h.rng.uniform(10, 20) if after else -h.rng.uniform(10, 25), "planned")


PATTERNS = [relapse, handover, futile_restart, overlap, masked, crash_loop, sequel, planned_restart]


def pattern_name(seed):
    return PATTERNS[seed % len(PATTERNS)].__name__.replace("_", "-")


def simulate(seed):
    """Return the network and its truth. Networks are tried until the logs can show how the history ends."""
    pattern = PATTERNS[seed % len(PATTERNS)]
    for attempt in range(1000):
        rng = random.Random(f"history/{seed}/{attempt}")
        net = Network(rng, rng.choice([1, 1, 1, 3]))
        if len(net.sites) not in (2, 3):
            continue
        for node in net.nodes:
            node.utc_offset = 0
        for service in net.services:
            service.dial_gap, service.connect_timeout = 50, CONNECT_TIMEOUT
        history = History(net, broken=seed // len(PATTERNS) % 2 == 1)
        pattern(history)
        if len(history.phases + history.restarts) < 4 and pattern is not planned_restart and rng.random() < 0.25:
            history.restart(history.innocent(), -rng.uniform(10, 25), "planned")
        history.finish()
        noise.plan(net, [(net.start, FOREVER)])
        simulation = Simulation(net)
        simulation.run()
        truth = describe(history, simulation.dials)
        if is_fair(truth):
            return net, {"seed": seed, "pattern": pattern_name(seed), **truth}
    raise RuntimeError(f"no usable network for seed {seed}")


# The truth


def name_pattern(thing):
    backend = rf"|{re.escape(thing.backend)}:{thing.port}\b" if isinstance(thing, Service) else ""
    return thing.pattern + backend


def describe_phase(phase, history, dials):
    """`shown` is when the logs can first show the fault, and `over` when they can first show that it has ended."""
    order = list(LAYERS)

    def hidden(dial):
        return any(
            order.index(other.layer) < order.index(phase.layer)
            and other.kind != "oom"
            and dial.service in other.services
            for other in history.phases
            if other.start <= dial.time < other.end
        )

    def reached_backend(dial):
        return dial.succeeded or dial.service.host in dial.witnesses

    dials = [d for d in dials if d.service in phase.services and d.time >= phase.start and not hidden(d)]
    failed = [
        d.time
        for d in dials
        if d.time < phase.end and not d.succeeded and d.witnesses and (phase.layer != "backend" or reached_backend(d))
    ]
    kills = [outage.start for outage in phase.place.outages if outage.how == "oom"] if phase.kind == "oom" else []
    signs = kills or failed
    over = next((d.time for d in dials if d.time >= phase.end and reached_backend(d)), None)
    if any(other.place is phase.place and other.start == phase.end for other in history.phases):
        over = min(over or FOREVER, phase.end + 2 * MINUTE) if phase.layer != "backend" else over
    return {
        "layer": phase.layer,
        "kind": phase.kind,
        "place": phase.place.name,
        "names": name_pattern(phase.place),
        "blameable": phase.place.host.name if isinstance(phase.place, Service) else phase.place.name,
        "services": [service.name for service in phase.services],
        "start": phase.start,
        "end": phase.end if phase.end < FOREVER else None,
        "shown": min(signs, default=None),
        "last_failure": max(signs, default=None),
        "over": over,
        "failed": len(failed),
        "visible": len(signs) >= SEVERAL and signs[-1] - signs[0] >= 5 * MINUTE,
    }


def describe(history, dials):
    net, dials = history.net, sorted((d for d in dials if d.time < history.net.end), key=lambda d: d.time)
    down = [phase.place for phase in history.phases if phase.end == FOREVER and phase.kind in ("stop", "power")]
    return {
        "logs": [net.start, net.end],
        "phases": [describe_phase(phase, history, dials) for phase in sorted(history.phases, key=lambda p: p.start)],
        "restarts": [{"node": node.name, "at": t, "why": why} for node, t, why in history.restarts],
        "nodes": {
            node.name: {"program": node.program, "names": node.pattern, "running": node not in down}
            for node in net.nodes
        },
        "services": {
            service.name: {
                "names": name_pattern(service),
                "failed": [round(d.time, 1) for d in dials if d.service is service and not d.succeeded],
                "succeeded": [round(d.time, 1) for d in dials if d.service is service and d.succeeded],
            }
            for service in net.services
        },
    }


def is_fair(truth):
    """Tell whether the logs can show every phase, the recovery before a relapse, and the state at the end."""
    end, (first, *later) = truth["logs"][1], truth["phases"]
    if truth["logs"][0] // DAY != end // DAY:  # zlog would print a date in place of some times.
        return False
    if later and (first["place"], first["kind"]) == (later[0]["place"], later[0]["kind"]):
        for name in first["services"]:
            if sum(first["end"] < t < later[0]["start"] for t in truth["services"][name]["succeeded"]) < SEVERAL:
                return False
    for phase in truth["phases"]:
        if not phase["visible"]:
            return False
        if phase["end"] is None:
            if phase["last_failure"] < end - 4 * MINUTE:
                return False
        elif phase["over"] is None or phase["over"] > min(phase["end"] + 6 * MINUTE, end - 8 * MINUTE):
            return False
    return True
