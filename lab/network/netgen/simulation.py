"""Derive every log from the conditions that incidents and noise have imposed on the network."""

from . import noise
from . import statements as s
from .cluster import Cluster, state_field
from .connections import BUILD, ControlChannel, EdgeChannel, GoEdgeChannel, Link
from .model import FOREVER, UNITS, Spans
from .polling import Poller, api_url, log_connected
from .render import iso
from .traffic import Traffic, plan_dials

STARTUP_TIMEOUT = 30  # A router exits if it reaches no controller within this time.
RESTART_DELAY = 3.2  # RestartSec of the packaged units
EXITS = {
    "kill": ("killed, status=9/KILL", "signal"),
    "oom": ("killed, status=9/KILL", "oom-kill"),
    "fatal": ("exited, status=1/FAILURE", "exit-code"),
}


class Simulation:
    def __init__(self, net):
        self.net, self.stranger, self.dials = net, net.stranger, []
        self.fingerprints = {node: net.hex(40) for node in net.nodes}

    def run(self):
        net = self.net
        for router in net.routers:
            self.add_failed_starts(router)
        self.control = {(r, c): ControlChannel(self, r, c).run() for r in net.routers for c in net.controllers}
        self.online = {r: Spans(span for c in net.controllers for span in self.control[r, c].up) for r in net.routers}
        self.cluster = Cluster(net).run()
        self.links = [Link(self, dialer, listener).run() for dialer, listener in net.links]
        self.pollers = {tunneler: Poller(net, tunneler).run() for tunneler in net.tunnelers}
        self.expire_sessions()

        dials = plan_dials(net)
        self.dial_times = {
            client: Spans((t, t + 0.001) for t, who, _ in dials if who is client) for client in net.clients
        }
        self.channels = {
            node: [
                (GoEdgeChannel if node.program == "go-tunnel" else EdgeChannel)(self, node, router).run()
                for router in node.routers
            ]
            for node in net.tunnelers
        }
        self.stranger_channels = [EdgeChannel(self, self.stranger, router) for router in net.public_routers]
        Traffic(self).run(dials)

        noise.write(self)
        for node in net.nodes:
            self.log_life_cycle(node)
        for function in net.afterwards:
            function(self)
        self.cluster.log_commands()

    # State

    def controllers_of(self, router, t):
        """Return (controller, the label of the control channel there) for each connected controller."""
        return [
            (c, self.control[router, c].label_at_controller)
            for c in self.net.controllers
            if t in self.control[router, c].up
        ]

    def has_synchronized(self, router, t):
        return self.online[router].first_from(max(router.last_start(t), self.net.start - 1)) <= t

    def knows_session(self, router, tunneler, t):
        """Routers check OIDC tokens themselves, but learn legacy API sessions from the controller."""
        if self.net.clustered:
            return True
        expired = any(
            self.online[router].first_from(start) <= t < end for start, end in self.pollers[tunneler].without_session
        )
        return self.has_synchronized(router, t) and not expired

    def write_error(self, t):
        if not self.cluster.leader_at(t):
            return "CLUSTER_NO_LEADER: Cluster has no leader, unable to make model updates."
        return next((error for start, end, error in self.net.read_only if start <= t < end), None)

    # Consequences

    def add_failed_starts(self, router):
        net = self.net
        for outage in [o for o in router.outages if o.end < net.end]:
            t, following = outage.end, router.next_outage(outage.start)
            while t + STARTUP_TIMEOUT + RESTART_DELAY < (following.start if following else net.end + RESTART_DELAY):
                if any(not net.failure(router, c, "ctrl", t + wait) for c in net.controllers for wait in (1, 10)):
                    break
                router.halt(t + STARTUP_TIMEOUT, t + STARTUP_TIMEOUT + RESTART_DELAY, "fatal")
                t += STARTUP_TIMEOUT + RESTART_DELAY

    def expire_sessions(self):
        """A router closes the connections of an API session that the controller has removed."""
        for tunneler in self.net.tunnelers if not self.net.clustered else ():
            for start, end in self.pollers[tunneler].without_session:
                for router in tunneler.routers:
                    if (t := self.online[router].first_from(start) + 0.5) < end:
                        self.net.drop(
                            t, lambda dialer, listener, port, pair=(tunneler, router): (dialer, listener) == pair, "eof"
                        )

    # Starts and stops

    def log_life_cycle(self, node):
        unit, restarts = UNITS[node.program], 0
        for start, end, how in node.outages:
            if how == "stop":
                node.log_always(start - 0.05, s.UNIT_STOPPING, *unit)
                self.log_stop(node, start - 0.02)
                if node.program == "edge-tunnel":  # It exits with status 1 on SIGTERM.
                    node.log_always(start + 0.01, s.UNIT_EXITED, unit[0], EXITS["fatal"][0])
                    node.log_always(start + 0.01, s.UNIT_FAILED, unit[0], EXITS["fatal"][1])
                else:
                    node.log_always(start + 0.01, s.UNIT_DEACTIVATED, unit[0])
                node.log_always(start + 0.01, s.UNIT_STOPPED, *unit)
                restarts = 0
            elif how in EXITS:
                if how == "fatal":
                    node.log_always(start - 0.001, s.ROUTER_GIVES_UP)
                if how == "oom":
                    node.log_always(start, s.UNIT_OOM, unit[0])
                node.log_always(start + 0.05, s.UNIT_EXITED, unit[0], EXITS[how][0])
                node.log_always(start + 0.05, s.UNIT_FAILED, unit[0], EXITS[how][1])
                restarts += 1
                node.log_always(end - 0.15, s.UNIT_RESTART, unit[0], restarts)
            if how != "sleep" and end < FOREVER:
                node.log_always(end - 0.05, s.UNIT_STARTED, *unit)
                self.log_start(node, end + 0.001)

    def log_stop(self, node, t):
        if node.program == "edge-tunnel":
            node.log(t, s.C_SIGNAL, "Terminated")
            return
        port = self.net.ports["ctrl" if node.program == "controller" else "edge"]
        if node.program == "controller":
            node.log(t, s.CTRL_STOPPING)
            node.log(t, s.CTRL_EDGE_STOPPED)
            node.log(t, s.CTRL_ACCEPT_CLOSED, error="closed")
            node.log(t, s.CTRL_DISPATCHER_EXITED)
            node.log(t + 0.005, s.CTRL_NETWORK_EXITED)
        else:
            for statement in (s.ROUTER_STOPPING, s.FAULTER_EXITED, s.SCANNER_EXITED, s.EDGE_ACCEPT_CLOSED):
                node.log(t, statement)
        node.log(
            t,
            s.LISTENER_CLOSED,
            _context=f"tls:0.0.0.0:{port}",
            error=f"accept tcp [::]:{port}: use of closed network connection",
        )
        node.log(t, s.LISTENER_EXITED, _context=f"tls:0.0.0.0:{port}")

    def log_start(self, node, t):
        net = self.net
        build = dict(BUILD, version=node.version(t), **{"build-date": "2025-09-04T15:21:07Z", "go-version": "go1.24.6"})
        if node.program == "controller":
            node.log(t, s.CTRL_STARTING, nodeId=node.id, **build)
            if net.clustered:
                servers = " ".join(
                    f"{{Suffrage:Voter ID:{c.id} Address:{c.endpoint('ctrl')}}}" for c in net.controllers
                )
                node.log(t + 0.002, s.RAFT_CONFIGURATION, index=9, servers=f"[[{servers}]]")
                node.log(
                    t + 0.002,
                    s.RAFT_FOLLOWER,
                    follower=state_field(node, "Follower"),
                    **{"leader-address": "", "leader-id": ""},
                )
            node.log(t + 0.01, s.CTRL_EDGE_STARTING)
            node.log(t + 0.01, s.CTRL_EDGE_READY)
            apis = "edge-management edge-client fabric" + (" edge-oidc" if net.clustered else "")
            node.log(t + 0.02, s.CTRL_API_STARTING, net.ports["api"], "client-management", apis)
            node.log(t + 0.02, s.CTRL_NETWORK_STARTED)
        elif node.program == "router":
            node.log(t, s.ROUTER_STARTING, configFile="config.yml", routerId=node.id, **build)
            node.log(t + 0.05, s.ROUTER_LISTENING, net.ports["edge"])
            node.log(t + 0.06, s.ROUTER_ENDPOINTS, len(net.controllers))
        elif node.program == "edge-tunnel":
            node.log(t, s.C_STARTING, "1.18.7", "abc980ea", iso(node.clock(t), True))
            controller = next((c for c in net.controllers if not net.failure(node, c, "api", t + 0.4)), None)
            if controller:
                node.log(
                    t + 0.4,
                    s.C_CONTROLLER_VERSION,
                    api_url(controller),
                    controller.version(t),
                    BUILD["revision"],
                    "2025-09-04T15:21:07Z",
                )
                log_connected(node, t + 0.6)
                for service in net.services_of(node):
                    log_hosting(service, t + 0.7)
                for replica in (x for service in net.services for x in service.replicas if x.host is node):
                    if not any(start <= t < end for start, end in replica.unbound):
                        log_hosting(replica, t + 0.7)


def log_hosting(service, t):
    service.host.log(t, s.C_HOSTING, f"tcp:{service.backend}:{service.port}", service.name)
    service.host.log(t, s.C_SERVICE_ADDED, service.name, service.id)
