"""Long-lived connections: when each one is up, and what both sides log when it is lost or cannot be made."""

from . import statements as s
from .model import FOREVER, HOUR, MINUTE, Spans
from .render import Typed, iso

TCP_GIVES_UP = 930  # seconds until Linux stops retransmitting
KEEPALIVE_GIVES_UP = 150
UV_ERRORS = {
    "eof": (-4095, "end of file"),
    "reset": (-104, "connection reset by peer"),
    "silence": (-110, "connection timed out"),
}
BUILD = {"arch": "amd64", "os": "linux", "revision": "9b1f3e7c2a40"}


def go_error(failure, dialer, listener, port, t):
    return failure.go.format(
        addr=listener.address(port),
        host=listener.host,
        local=f"{dialer.ip}:{dialer.net.port()}",
        now=iso(dialer.clock(t)) + "Z",
    )


def log_alert(failure, dialer, listener, port, t):
    """Write the listener's side of a failed TLS handshake."""
    if failure.alerts:
        net = listener.net
        listener.log(
            t + 0.01,
            s.HANDSHAKE_FAILED,
            _context=f"tls:0.0.0.0:{net.ports[port]}",
            error=failure.alerts[dialer.program == "edge-tunnel"],
            remote=f"{source_ip(dialer, listener)}:{net.port()}",
        )


def log_openssl(failure, dialer, listener, t):
    if failure.tls:
        dialer.log(t, s.C_HANDSHAKE_ENDED, "SSL routines")
        dialer.log(t, s.C_HANDSHAKE_FAILED, listener.host, "0x55" + dialer.net.hex(9) + "0", failure.tls)


def source_ip(dialer, listener):
    return dialer.ip if dialer.site == listener.site else dialer.public_ip


class Connection:
    """Subclasses write the lines and choose the retry times."""

    port = None

    def __init__(self, sim, dialer, listener):
        self.sim, self.net, self.rng = sim, sim.net, sim.net.rng
        self.dialer, self.listener = dialer, listener
        self.underlay, self.source_port = self.net.token(4), self.net.port()
        self.sessions = []  # (opened, lost, noticed by the dialer, noticed by the listener)

    def run(self):
        t = self.net.start - MINUTE
        while t < self.net.end:
            cut = self.next_cut(t)
            if not cut:
                self.sessions.append((t, FOREVER, FOREVER, FOREVER))
                break
            noticed = self.dialer_lost(cut) if cut.dialer_sees else cut.time
            self.sessions.append((t, cut.time, noticed, self.listener_lost(cut) if cut.listener_sees else cut.time))
            t = self.reconnect(noticed, cut)
        self.up = Spans((opened, lost) for opened, lost, _, _ in self.sessions)
        self.up_for_dialer = Spans((opened, noticed) for opened, _, noticed, _ in self.sessions)
        self.up_for_listener = Spans((opened, noticed) for opened, _, _, noticed in self.sessions)
        return self

    def next_cut(self, t):
        return self.net.next_cut(self.dialer, self.listener, self.port, t)

    def reconnect(self, t, cut):
        """Retry until the connection is up again. Return that time."""
        attempt, previous = 0, cut.time - 0.001
        while t < self.net.end:
            outage = self.dialer.next_outage(previous)
            if outage and outage.start <= t:
                previous, attempt = outage.end, 0
                t = self.resumed(outage)
                continue
            attempt += 1
            previous = t
            retry = self.attempt(t, attempt)
            if retry is None:
                self.underlay, self.source_port = self.net.token(4), self.net.port()
                self.opened(t + 0.03)
                return t
            t = retry
        return FOREVER

    def read_error(self, sees, at_dialer):
        ends = [
            f"{self.dialer.ip if at_dialer else source_ip(self.dialer, self.listener)}:{self.source_port}",
            self.listener.address(self.port),
        ]
        local, remote = ends if at_dialer else reversed(ends)
        return "EOF" if sees == "eof" else f"read tcp {local}->{remote}: read: {UV_ERRORS[sees][1]}"

    def failure(self, t):
        failure = self.net.failure(self.dialer, self.listener, self.port, t)
        if failure:
            log_alert(failure, self.dialer, self.listener, self.port, t)
        return failure


class ControlChannel(Connection):
    """From a router to one controller."""

    port = "ctrl"

    def __init__(self, sim, router, controller):
        super().__init__(sim, router, controller)
        self.first_since_start = False

    @property
    def label(self):
        return f"u{{reconnecting}}->i{{{self.listener.id}/{self.underlay}}}"

    @property
    def label_at_controller(self):
        return f"ch{{{self.dialer.id}}}->u{{classic}}->i{{{self.dialer.id}/{self.underlay}}}"

    @property
    def router_fields(self):
        return {
            "routerFingerprint": self.sim.fingerprints[self.dialer],
            "routerId": self.dialer.id,
            "routerName": self.dialer.name,
        }

    def dialer_lost(self, cut):
        t, sees = cut.time + 0.01, cut.dialer_sees
        if sees == "silence":  # The router does not close a silent control channel; TCP does.
            t, sees = min((cut.time + TCP_GIVES_UP, "silence"), (cut.until + self.rng.uniform(1, 20), "reset"))
        if self.dialer.last_start(t) > cut.time:  # The process that had this channel is gone.
            return t
        self.dialer.log(t, s.CTRL_RX_ERROR, _context=self.label, error=self.read_error(sees, True))
        self.dialer.log(t, s.CTRL_PING_FAILED, _context=f"{self.label} @{self.listener.endpoint('ctrl')}")
        return t

    def listener_lost(self, cut):
        t = cut.time + 0.01
        if cut.listener_sees == "silence":
            t += self.rng.uniform(21, 31)
            self.listener.log(t, s.ROUTER_SILENT, channelId=self.dialer.id, channelType="router")
        elif cut.listener_sees == "reset":
            self.listener.log(t, s.RX_ERROR, _context=self.label_at_controller, error=self.read_error("reset", False))
        self.listener.log(t, s.ROUTER_DISCONNECTED, routerId=self.dialer.id)
        self.listener.log(t, s.BROKER_DISCONNECTED, self.dialer.id, **self.router_fields)
        return t

    def resumed(self, outage):
        self.first_since_start = True
        self.dialer.log(outage.end + 0.09, s.CTRL_DIAL_STARTING, endpoint=self.listener.endpoint("ctrl"))
        return outage.end + 0.1

    def attempt(self, t, attempt):
        router, controller, failure = self.dialer, self.listener, self.failure(t)
        if not failure:
            return None
        if failure.on_hello:
            remote, context = f"{router.public_ip}:{self.net.port()}", f"tls:0.0.0.0:{self.net.ports['ctrl']}"
            controller.log(
                t + 0.01, s.HELLO_REFUSED, remote, failure.on_hello(t + 0.01, router, controller), _context=context
            )
            controller.log(t + 0.01, s.DEADLINE_NOT_CLEARED, remote, controller.address("ctrl"), _context=context)
        error = go_error(failure, router, controller, "ctrl", t)
        t += 5 if failure.slow else 0.02
        if self.first_since_start:
            router.log(
                t, s.CTRL_DIAL_FAILED, endpoint=controller.endpoint("ctrl"), error=f"error connecting ctrl ({error})"
            )
            return t + min(0.05 * 1.5 ** min(attempt - 1, 30), 5 * MINUTE) * self.rng.uniform(0.5, 1.5)
        router.log(
            t,
            s.CTRL_HELLO_FAILED if failure.on_hello else s.CTRL_REDIAL_FAILED,
            attempt,
            error,
            _context=f"{self.label} @{controller.endpoint('ctrl')}",
        )
        return t + 5

    def opened(self, t):
        router, controller = self.dialer, self.listener
        if self.first_since_start:
            router.log(t, s.CTRL_DIALED, endpoint=controller.endpoint("ctrl"))
        else:
            router.log(t, s.CTRL_RECONNECTED, _context=self.label)
        self.first_since_start = False
        router.log(t, s.LINKS_RESENT, ctrlId=controller.id)
        router.log(t, s.HOSTING_RESUMED)
        router.log(t + 0.02, s.SERVER_HELLO)
        controller.log(
            t,
            s.ROUTER_ACCEPTED,
            routerId=router.id,
            version=router.version(t),
            buildDate="2025-09-04T15:21:07Z",
            **BUILD,
        )
        controller.log(t, s.BROKER_CONNECTED, router.id, **self.router_fields)


class Link(Connection):
    """Between two routers. If both have a link listener, either one may dial."""

    port = "link"

    def __init__(self, sim, dialer, listener):
        super().__init__(sim, dialer, listener)
        self.id, self.iteration, self.delay = self.net.token(22), 1, 0

    @property
    def label(self):
        return f"ch{{l/{self.id}}}->u{{classic}}->i{{{self.id}/{self.underlay}}}"

    def _lost(self, router, peer, cut, sees):
        t = cut.time + 0.01
        if sees == "silence":
            last_answer = t - self.rng.uniform(0, 10)
            for warning in self.net.ticks(1, last_answer + 31, last_answer + 61):
                router.log(warning, s.LINK_UNHEALTHY, channelId=self.label)
            t = last_answer + 61
            router.log(t, s.LINK_SILENT, channelId=self.label)
        elif sees == "reset":
            router.log(t, s.MULTI_RX_ERROR, _context=self.label, error=self.read_error(sees, router is self.dialer))
        router.log(t, s.LINK_CLOSED, _context=self.label, iteration=self.iteration, linkId=self.id, routerId=peer.id)
        if sees != "eof" and peer is self.listener and t in self.sim.online[peer]:
            for controller, label in self.sim.controllers_of(router, t):
                controller.log(t + 0.02, s.LINK_REMOVED, linkId=self.id)
                controller.log(
                    t + 0.02,
                    s.LINK_FAULT,
                    _context=label,
                    linkId=self.id,
                    **{"fault.iteration": self.iteration, "link.iteration": self.iteration},
                )
        return t

    def dialer_lost(self, cut):
        return self._lost(self.dialer, self.listener, cut, cut.dialer_sees)

    def listener_lost(self, cut):
        return self._lost(self.listener, self.dialer, cut, cut.listener_sees)

    def resumed(self, outage):
        self.id, self.iteration = self.net.token(22), 0
        return self.sim.online[self.dialer].first_from(outage.end) + 0.3  # Peers are learned from a controller.

    def attempt(self, t, attempt):
        if t >= min(self.dialer.deleted_at, self.listener.deleted_at):
            return FOREVER
        self.iteration += 1
        fields = {"iteration": self.iteration, "key": f"default->tls:{self.listener.id}->default", "linkId": self.id}
        self.dialer.log(t, s.LINK_DIALING, **fields)
        failure = self.failure(t)
        if not failure:
            if t in self.sim.online[self.listener]:
                return None
            return self.sim.online[self.listener].first_from(t) + 0.3  # The listener cannot verify its peer yet.
        cause = go_error(failure, self.dialer, self.listener, "link", t)
        t += 5 if failure.slow else 0.02
        self.dialer.log(
            t,
            s.LINK_DIAL_FAILED,
            **fields,
            error=(
                f"error dialing outgoing link [l/{self.id}@{self.iteration}]: error dialing link [l/{self.id}] "
                f"({cause})"
            ),
        )
        if (
            not self.dialer.site
            and t in self.sim.online[self.listener]
            and not self.net.failure(self.listener, self.dialer, "link", t)
        ):
            self.dialer, self.listener, self.id = self.listener, self.dialer, self.net.token(22)
            return t + 0.1
        healthy = t in self.sim.online[self.listener] or t not in self.sim.online[self.dialer]
        shortest, factor, longest = (5, 1.5, 5 * MINUTE) if healthy else (MINUTE, 10, HOUR)
        self.delay = min(max(self.delay * (factor + self.rng.uniform(-0.5, 0.5)), shortest), longest)
        return min(t + self.delay + self.rng.uniform(0, 5), self.sim.online[self.listener].next_start(t) + 0.3)

    def opened(self, t):
        self.delay = 0
        for router, peer in ((self.dialer, self.listener), (self.listener, self.dialer)):
            router.log(
                t,
                s.LINK_REGISTERED,
                dest=peer.id,
                dialed=router is self.dialer,
                linkProtocol="tls",
                newLinkId=self.id,
                newLinkIteration=self.iteration,
            )
        for controller, _ in self.sim.controllers_of(self.dialer, t):
            controller.log(
                t + 0.02,
                s.LINK_ADDED,
                destRouterId=self.listener.id,
                iteration=self.iteration,
                linkId=self.id,
                routerId=self.dialer.id,
            )


class EdgeChannel(Connection):
    """From ziti-edge-tunnel to an edge router."""

    port = "edge"

    def __init__(self, sim, tunneler, router):
        super().__init__(sim, tunneler, router)
        self.number = tunneler.routers.index(router)
        self.token = self.net.uuid()

    @property
    def underlay_label(self):
        return f"u{{classic}}->i{{ziti-sdk-c[{self.number}]@{self.dialer.name}/{self.underlay}}}"

    @property
    def label(self):
        return "ch{edge}->" + self.underlay_label

    def backoff(self, t, attempt):
        delay = self.rng.uniform(0, 5 * 2 ** min(attempt, 5))
        self.dialer.log(t, s.C_CHANNEL_RETRY, self.number, delay * 1000, attempt)
        return t + delay

    def connected(self, t):
        self.dialer.log(
            t,
            s.C_CHANNEL_UP,
            self.number,
            f"{self.listener.version(t)}|{BUILD['revision']}|2025-09-04T15:21:07Z|linux|amd64",
        )
        self.dialer.log(t, s.C_ROUTER_UP, self.dialer.name, self.listener.name)

    def disconnected(self, t, sees):
        tunneler = self.dialer
        if sees == "silence":
            tunneler.log(t, s.C_CHANNEL_SILENT, self.number)
        else:
            tunneler.log(t, s.C_CHANNEL_READ_ERROR, self.number, *UV_ERRORS[sees])
        tunneler.log(t, s.C_CHANNEL_DOWN, self.number, self.listener.name, *UV_ERRORS[sees])
        tunneler.log(t, s.C_ROUTER_DOWN, tunneler.name, self.listener.name)
        for _ in self.net.services_of(tunneler):
            tunneler.log(
                t,
                s.C_BINDING_FAILED,
                *(
                    (-20, "operation did not complete in time")
                    if sees == "silence"
                    else (-21, "connection to edge router terminated")
                ),
            )
        return self.backoff(t, 1)

    def dialer_lost(self, cut):
        t = cut.time + (self.rng.uniform(10, 70) if cut.dialer_sees == "silence" else 0.01)
        self.first_retry = self.disconnected(t, cut.dialer_sees)
        return t

    def listener_lost(self, cut):
        t = cut.time + (KEEPALIVE_GIVES_UP if cut.listener_sees == "silence" else 0.01)
        if cut.listener_sees != "eof":
            self.listener.log(t, s.MULTI_RX_ERROR, _context=self.label, error=self.read_error(cut.listener_sees, False))
        return t

    def reconnect(self, t, cut):
        return super().reconnect(self.first_retry if cut.dialer_sees else t, cut)

    def resumed(self, outage):
        if outage.how == "sleep":
            return self.disconnected(outage.end + self.rng.uniform(0.5, 3), "reset")
        self.dialer.log(outage.end + 0.8, s.C_NEW_CHANNEL, self.number, self.listener.name, self.dialer.name)
        return outage.end + 0.8

    def attempt(self, t, attempt):
        tunneler, router = self.dialer, self.listener
        if t >= router.deleted_at:
            return FOREVER
        if logged_out := next((end for start, end in tunneler.logged_out if start <= t < end), None):
            return logged_out + self.rng.uniform(0.2, 1)
        if failure := self.failure(t):
            return self.backoff(self.failed(t, failure), attempt + 1)
        if self.sim.knows_session(router, tunneler, t):
            return None
        return self.refused(t)

    def failed(self, t, failure):
        if failure.slow:
            self.dialer.log(t + 20, s.C_CHANNEL_TIMEOUT, self.number)
            return t + 20
        log_openssl(failure, self.dialer, self.listener, t + 0.02)
        self.dialer.log(
            t + 0.02, s.C_CHANNEL_FAILED, self.number, self.listener.name, failure.code, failure.tls or failure.text
        )
        return t + 0.02

    def refused(self, t):
        """The router answers the hello, waits five seconds for the API session to appear, and hangs up."""
        self.connected(t + 0.03)
        self.underlay = self.net.token(4)
        self.listener.log(
            t + 5.1,
            s.EDGE_REFUSED,
            self.underlay_label,
            error=f"no api session found for token [{self.token}], "
            f"fingerprint: [{self.sim.fingerprints[self.dialer]}], subjects [[CN={self.dialer.id},O=NetFoundry,C=US]]",
        )
        return self.disconnected(t + 5.1, "eof")

    def opened(self, t):
        self.connected(t)


class GoEdgeChannel(EdgeChannel):
    """From ziti tunnel to an edge router. The Go SDK reconnects only when it has something to dial."""

    @property
    def underlay_label(self):
        return f"u{{classic}}->i{{{self.dialer.id}/{self.underlay}}}"

    def next_dial(self, t):
        return self.sim.dial_times[self.dialer].first_from(t + 0.01) - 0.005

    def dialer_lost(self, cut):
        if cut.dialer_sees == "reset":
            self.dialer.log(
                cut.time,
                s.RX_ERROR,
                error=self.read_error("reset", True),
                _context=(
                    f"ch{{ziti-sdk[router={self.listener.endpoint('edge')}]}}->u{{classic}}->i{{{self.listener.id}/{self.underlay}}}"
                ),
            )
        self.first_retry = self.next_dial(cut.time)
        return cut.time

    def listener_lost(self, cut):
        if cut.listener_sees == "reset":
            self.listener.log(cut.time, s.RX_ERROR, _context=self.label, error=self.read_error("reset", False))
        return cut.time

    def resumed(self, outage):
        return self.next_dial(outage.end)

    def backoff(self, t, attempt):
        return self.next_dial(t)

    def failed(self, t, failure):
        error = go_error(failure, self.dialer, self.listener, "edge", t)
        t += 15 if failure.slow else 0.02
        self.dialer.log(t, s.GO_ROUTER_FAILED, error, router=self.listener.name)
        return t

    def refused(self, t):
        return self.next_dial(t + 0.02)

    def opened(self, t):
        pass


def raft_server(controller):
    address = controller.endpoint("ctrl")
    return Typed({"Suffrage": 0, "ID": controller.id, "Address": address}, f"{{Voter {controller.id} {address}}}")
