"""Services with two hosts: two faults and two harmless moves. Load them with gen-network --extra."""

import dataclasses
import re

from netgen import statements as s
from netgen.extras import Label
from netgen.model import FOREVER, HOUR, MINUTE
from netgen.scenario import UnsuitableNetworkError, incident
from netgen.simulation import log_hosting


def add_replica(net, service, host, since=None):
    """Let another tunneler host a service too, from the start or from a time on."""
    replica = dataclasses.replace(service, host=host, backend_errors=[], unbound=[], replicas=[])
    service.replicas.append(replica)
    service.dial_gap = min(service.dial_gap, 2 * MINUTE)
    if since:
        replica.unbound.append((0, since))
        log_hosting(replica, since)


def two_hosts(net):
    """Return a service, and a tunneler that does not host it yet."""
    if len(net.hosts) < 2:
        raise UnsuitableNetworkError
    service = net.rng.choice(net.services)
    return service, net.rng.choice([host for host in net.hosts if host is not service.host])


def harmless_move(net, text, evidence, hosts):
    return Label(
        text,
        "Nothing to do.",
        cause="",
        subject="",
        evidence=evidence,
        witnesses=[*hosts, *net.controllers],
        repeats=False,
        harmless=True,
    )


@incident()
def one_of_two_backends_stopped(net, window):
    """The server behind one of a service's two hosts stops. A dial fails only if both attempts go to that host."""
    start, end = window(40 * MINUTE, 3 * HOUR)
    service, other = two_hosts(net)
    service.backend = "127.0.0.1"
    add_replica(net, service, other)
    service.backend_errors.append((start, end, "connection refused"))
    return Label(
        f"Nothing listens on port {service.port} of {service.host.name}. {other.name} still serves {service.name}.",
        f"Start the server on {service.host.name}.",
        cause=r"refus|not listening",
        subject=service.host.pattern,
        evidence="connect to .* failed: connection refused",
        witnesses=[service.host, other, *net.controllers],
    )


@incident()
def harmless_service_moved(net, window):
    """Another tunneler begins to host a service, and then the first loses its Bind access."""
    start, _ = window(40 * MINUTE, 3 * HOUR, can_end=False)
    service, other = two_hosts(net)
    add_replica(net, service, other, start - 5 * MINUTE)
    service.unbound.append((start, FOREVER))
    service.host.log(start, s.C_SERVICE_UNAVAILABLE, service.name)
    service.host.log(start, s.C_SERVICE_REMOVED, service.name, service.id)
    text = f"{service.name} moved from {service.host.name} to {other.name}, and no dial failed because of it."
    return harmless_move(net, text, "service unavailable", [service.host, other])


@incident()
def harmless_host_replaced(net, window):
    """Another tunneler begins to host all services of a host, which is then stopped for good."""
    start, _ = window(40 * MINUTE, 3 * HOUR, can_end=False)
    first, other = two_hosts(net)
    for service in net.services_of(first.host):
        add_replica(net, service, other, start - 5 * MINUTE)
    first.host.halt(start, FOREVER, "stop")
    text = f"{other.name} took over the services of {first.host.name}, and no dial failed because of it."
    return harmless_move(net, text, "incoming connection", [first.host, other])


@incident()
def service_moved_after_outage(net, window):
    """The server behind a service stops for good, and the service is moved to another host."""
    window.ongoing = False
    start, end = window(20 * MINUTE, 2 * HOUR)
    service, other = two_hosts(net)
    service.backend = "127.0.0.1"
    add_replica(net, service, other, end)
    service.backend_errors.append((start, FOREVER, "connection refused"))
    service.unbound.append((end + 1, FOREVER))
    service.host.log(end + 1, s.C_SERVICE_UNAVAILABLE, service.name)
    service.host.log(end + 1, s.C_SERVICE_REMOVED, service.name, service.id)
    return Label(
        f"The server on {service.host.name} refused the dials to {service.name} until it moved to {other.name}.",
        "Nothing to do.",
        cause=r"refus|not listening",
        subject=f"{service.pattern}|{re.escape(service.backend)}:{service.port}",
        evidence="connect to .* failed: connection refused",
        witnesses=[service.host, other],
    )
