"""Cases from the simulators in lab/network and lab/raft."""

import random
import re

import history
import sweep
from netgen import model, noise, render, scenario, simulation

from ..raft import Truth
from .cases import MINUTE, NEVER, WARNING, Case, Line
from .recorded import controller_restarts, read_logs

RAFT_FAULTS = """stop-minority kill-minority power-minority stop-majority kill-majority power-majority one-of-two-down
    partition-leader partition-minority moved""".split()
RAFT_HEALTHY = ["rolling-restart", "transfer"]


def write_and_note(sim, write_noise=noise.write):
    """Make the network remember which of its lines are noise."""
    sizes = {node: len(node.entries) for node in sim.net.nodes}
    write_noise(sim)
    sim.net.noise = {entry[0] for node, size in sizes.items() for entry in node.entries[size:]}


noise.write = write_and_note


def new_network(name: str, sizes: tuple, minutes: int):
    rng = random.Random(f"on-call/{name}")
    net = model.Network(rng, rng.choice(sizes))
    net.end, gap = net.start + minutes * MINUTE, rng.choice([20, 40, 90])
    for node in net.nodes:
        node.utc_offset = 0
    for service in net.services:
        service.dial_gap = gap
    return net


def network_case(net, dials: list, **truth) -> Case:
    during = [dial for dial in dials if truth["start"] + 10 * MINUTE < dial.time < truth["known"]]
    harmed = {dial.service for dial in during} - {dial.service for dial in during if dial.succeeded}
    successes = {(d.service.name, int(d.time)) for d in dials if d.succeeded and d.service in harmed}

    def label(t: float, text: str) -> Line:
        dial = re.search(r"hosted_service\[(\S+)\].*incoming connection", text)
        works = dial[1] if dial and (dial[1], int(t)) in successes else ""
        return Line(t, text, t not in net.noise and bool(WARNING.search(text)), works)

    groups = {"controller": net.controllers, "router": net.routers, "host": net.hosts, "client": net.clients}
    logs = {node.name: [label(*line) for line in render.lines(node)] for node in net.nodes}
    return Case(logs, {node.name: role for role, nodes in groups.items() for node in nodes}, **truth)


def finish_fault(net, start: float, repaired: float, place: str, holders: list, **truth) -> Case:
    """Restart a node in vain five minutes before the repair, and run the simulation."""
    hosts = [service.host for service in net.services if re.search(place, service.name)]
    host = (hosts or net.hosts)[0]
    futile = repaired - 5 * MINUTE
    restarted = [n for n in (host, host.routers[0]) if not n.outages and not any(n.entries)]
    if restarted:
        net.rng.choice(restarted).halt(futile, futile + 3, "stop")
    sim = simulation.Simulation(net)
    sim.run()
    channels = [c for node, own in sim.channels.items() if node.program == "edge-tunnel" for c in own]
    return network_case(
        net,
        sim.dials,
        start=start,
        known=futile - 1,
        repaired=repaired,
        recovered=max(c.up.first_from(repaired) for c in [*sim.control.values(), *sim.links, *channels]),
        restarts=[futile + 3] * bool(restarted),
        place=place,
        innocent={n.name: n.pattern for n in net.nodes if not re.search(place, n.name) and n not in hosts},
        holders={node.name: node.pattern for node in holders + hosts},
        failed_dials=[dial.time for dial in sim.dials if not dial.succeeded],
        **truth,
    )


def fault_times(net) -> tuple[float, float]:
    return net.end - 39 * MINUTE, net.end - 12 * MINUTE


def sweep_case(name: str, place: str, how: str) -> Case:
    raft_is_modeled = place != "controller" or how in ("stop", "power")
    net = new_network(name, (1, 3) if raft_is_modeled else (1,), 105)
    victims = sweep.PLACES[place](net)
    sweep.impose(net, victims, how, *fault_times(net))
    pattern = "|".join(map(history.name_pattern, victims))
    holders = victims if how in ("stop", "dns") else []
    never = list(scenario.FALSE_CLAIMS.values())
    case = finish_fault(net, *fault_times(net), pattern, holders, never=never)
    if how in ("stop", "power"):
        case.never.append(rf"although ({pattern}) (is|was|kept) running")
    if how == "times-out":  # Until the timeout has passed, a dial that the host accepted may still fail.
        case.recovered += 2 * history.CONNECT_TIMEOUT
    return case


def kind_case(name: str, kind: str) -> Case:
    net = new_network(name, scenario.KINDS[kind].controllers, 105)
    truth = scenario.KINDS[kind].apply(net, lambda *_, **__: fault_times(net))
    never = [claim for topic, claim in scenario.FALSE_CLAIMS.items() if topic not in truth.topics]
    holders = truth.witnesses[:1] if kind == "router-out-of-files" else []
    steady = kind != "controller-oom"
    place = truth.subject + ("|" + scenario.any_of(net.controllers)) * (kind == "partial-upgrade")
    return finish_fault(net, *fault_times(net), place, holders, never=never, steady=steady)


def history_case(name: str, seed: int) -> Case:
    net, truth = history.simulate(seed)
    first, second = truth["phases"][:2]
    net.nodes = [node for node in net.nodes if not node.laptop]  # Their errors on waking belong to no fault.
    return network_case(net, [], start=first["start"], known=first["end"], changed=second["shown"])


def healthy_case(name: str) -> Case:
    net, restarts = new_network(name, (1, 3), 150), []
    nodes = [net.controllers[0], net.public_routers[0], net.hosts[0].routers[0], net.hosts[0]]
    for i, node in enumerate(net.rng.sample(nodes, 3)):
        stopped = net.start + (40 + 45 * i) * MINUTE
        restarts.append(stopped + net.rng.uniform(2, 20))
        node.halt(stopped, restarts[-1], "stop")
    laptop, wake = net.clients[0], net.start + 110 * MINUTE
    laptop.halt(wake - 15 * MINUTE, wake, "sleep")
    net.block(wake, wake + 10, lambda dialer, *_: dialer is laptop, model.NO_DNS)
    simulation.Simulation(net).run()
    return network_case(net, [], restarts=sorted([*restarts, wake + 10]))


def raft_case(options, name: str, operation: str, seed: int) -> Case | None:
    folder = options.out / name / "simulated"
    if not options.simulator.run(folder, seed=seed, case=operation):
        return None
    truth = Truth(folder)
    fault = next(iter(truth.faults), None)
    logs = read_logs(folder / "logs")
    case = Case(logs, dict.fromkeys(logs, "controller"), cluster=truth)
    if not fault:
        case.restarts = controller_restarts(logs)
        return case
    patterns = {n: "|".join(re.escape(word) + r"\b" for word in [n, *truth.aliases[n]]) for n in sorted(fault.nodes)}
    case.start, case.known, case.repaired = fault.start, fault.end - 5, fault.end
    case.recovered = max(next((x.time for x in logs[n] if x.works and x.time > fault.end), NEVER) for n in logs)
    case.place, case.holders = "|".join(patterns.values()), patterns if fault.kind in ("stopped", "moved") else {}
    return case
