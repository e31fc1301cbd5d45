"""Generate healthy but noisy OpenZiti logs, optionally with one fault.

Each seed produces a folder under --out with one log and a case.yaml that `health` reads.
The same seed and options always produce the same files.

A log covers 6 hours to 5 days of one program. It contains background noise (port checks,
scanners, sleeping clients, mistyped passwords) and interruptions of 5 to 90 seconds that
recover. Interruptions can cluster and overlap. None starts in the last 15 minutes.

--fault adds one more interruption of a kind that the program already has:
  lasting   starts at least 30 minutes before the end of the log and never recovers
  past      lasts 30 minutes to 2 hours, then recovers
  flapping  repeats every 2 to 5 minutes during the last 1 to 3 hours

Message texts and their order follow the source of ziti 1.6 and ziti-edge-tunnel 1.18.
Most info lines that no rule reads are left out. The labels follow from the construction.
"""

import json
import math
import os
import random
import string
from datetime import UTC, datetime

from harness import cli

MINUTE, HOUR, DAY = 60, 3600, 86400
SITES = "alder birch cedar delta fjord grove heath inlet larch mesa north quay ridge vale".split()
SERVICES = "wiki git billing erp-db files crm metrics print backup mail".split()
SCANNER_ERRORS = [
    "EOF",
    "context deadline exceeded",
    "remote error: tls: unknown certificate",
    "tls: first record does not look like a TLS handshake",
    "tls: client offered only unsupported versions: [302 301]",
    "tls: client didn't provide a certificate",
    "not handler for requested protocols [h2 http/1.1]",
]


class Log:
    """The log of one program. Subclasses define noise() and one method per kind of interruption."""

    # kind -> (description, what a correct diagnosis mentions)
    kinds = {}

    def __init__(self, seed):
        self.rng = rng = random.Random(seed)
        self.start = 1772323200 + rng.uniform(0, 200 * DAY)
        self.end = self.start + self.spread(6 * HOUR, 5 * DAY)
        self.domain = rng.choice(SITES) + ".example"
        self.routers = [("er-" + site, self.id(9), self.id(22)) for site in rng.sample(SITES, rng.randint(2, 4))]
        self.services = [(name, self.id(9), self.id(22)) for name in rng.sample(SERVICES, rng.randint(2, 5))]
        self.dial_gap = {service: self.spread(20, 10 * MINUTE) for service in self.services}
        self.lines = []
        self.windows = {}

    def id(self, length):
        return "".join(self.rng.choices(string.ascii_letters + string.digits, k=length))

    def uuid(self):
        return "-".join("".join(self.rng.choices("0123456789abcdef", k=n)) for n in (8, 4, 4, 4, 12))

    def port(self):
        return self.rng.randint(32768, 60999)

    def spread(self, low, high):
        """Return a log-uniform value."""
        return math.exp(self.rng.uniform(math.log(low), math.log(high)))

    def arrivals(self, mean_gap, start=None, end=None):
        """Yield the times of a Poisson process."""
        t, end = start or self.start + 10, min(end or self.end, self.end)
        while (t := t + self.rng.expovariate(1 / mean_gap)) < end:
            yield t

    def daily(self, low, high):
        return self.arrivals(DAY / self.spread(low, high))

    def ticks(self, gap, start=None, end=None, factor=1, longest=math.inf):
        """Yield times at a fixed interval, or with exponential backoff."""
        t, end = start or self.start + 10, min(end or self.end, self.end)
        while t < end:
            yield t
            t, gap = t + gap, min(gap * factor, longest)

    def down(self, kind, subject, t):
        return any(a <= t <= b for a, b in self.windows.get((kind, subject), []))

    def write(self, t, text):
        if t <= self.end:
            self.lines.append((t, len(self.lines), text))

    def go(self, t, level, place, func, msg, **fields):
        """Write a pfxlog JSON line. place is "file:line" below github.com/openziti."""
        package = os.path.dirname(place).replace("@v4.2.35", "").replace("@v2.0.193", "").replace("@v1.2.4", "")
        stamp = datetime.fromtimestamp(t, UTC).isoformat(timespec="milliseconds")[:-6] + "Z"
        fields.update(
            file="github.com/openziti/" + place,
            func=f"github.com/openziti/{package}.{func}",
            level=level,
            msg=msg,
            time=stamp,
        )
        self.write(t, json.dumps(fields, sort_keys=True, separators=(",", ":")).replace(">", "\\u003e"))

    def handshakes(self, port):
        def fail(t, remote, error):
            self.go(
                t,
                "error",
                "transport/v2@v2.0.193/tls/listener.go:260",
                "(*sharedListener).processConn",
                "handshake failed",
                _context=f"tls:0.0.0.0:{port}",
                error=error,
                remote=f"{remote}:{self.port()}",
            )

        if self.rng.random() < 0.6:
            for t in self.ticks(self.rng.choice([2, 5, 10]) * MINUTE):
                fail(t, "10.0.0.4", "EOF")
        for t in self.daily(2, 100):
            remote = f"203.0.113.{self.rng.randint(1, 254)}"
            for i in range(self.rng.choice([1, 1, 1, 2, 5, 12])):
                fail(t + i * 0.4, remote, self.rng.choice(SCANNER_ERRORS))

    def subjects(self, kind):
        if kind in ("host_down", "server_down"):
            return self.services
        return self.routers if kind in ("link_down", "link_stall", "router_down") else [None]

    def plan(self, fault):
        """Choose the interruptions. Return the kind, start and end of the fault, if there is one."""
        rng = self.rng
        for kind in self.kinds:
            for t in list(self.daily(0.3, 4)):
                subject = rng.choice(self.subjects(kind))
                while t < self.end - 15 * MINUTE:
                    self.windows.setdefault((kind, subject), []).append((t, t + self.spread(5, 90)))
                    if rng.random() > 0.3:
                        break
                    t += rng.uniform(5 * MINUTE, 40 * MINUTE)
        if not fault:
            return None
        kind = rng.choice([k for k in self.kinds if k != "link_stall"])
        subject = rng.choice(self.subjects(kind))
        if fault == "lasting":
            added = [(self.end - self.spread(30 * MINUTE, (self.end - self.start) / 2), math.inf)]
        elif fault == "past":
            t = rng.uniform(self.start + HOUR, self.end - 3 * HOUR)
            added = [(t, t + rng.uniform(30 * MINUTE, 2 * HOUR))]
        else:
            times = self.ticks(rng.uniform(2, 5) * MINUTE, self.end - rng.uniform(1, 3) * HOUR)
            added = [(t, t + rng.uniform(30, 90)) for t in times]
        self.windows.setdefault((kind, subject), []).extend(added)
        if (
            subject in self.dial_gap
        ):  # an outage that nobody runs into leaves no lines: expect at least eight failed dials
            self.dial_gap[subject] = min(self.dial_gap[subject], sum(min(b, self.end) - a for a, b in added) / 8)
        return kind, added[0][0], min(added[-1][1], self.end)

    def build(self):
        # A subject that is already down cannot fail or recover separately.
        for key, windows in self.windows.items():
            merged = []
            for a, b in sorted(windows):
                if merged and a <= merged[-1][1] + 20:
                    merged[-1] = (merged[-1][0], max(b, merged[-1][1]))
                else:
                    merged.append((a, b))
            self.windows[key] = merged
        self.noise()
        for (kind, subject), windows in self.windows.items():
            for a, b in windows:
                getattr(self, kind)(subject, a, b)
        return "".join(text + "\n" for _, _, text in sorted(self.lines))


class Router(Log):
    component, version = "router", "1.6.14"
    kinds = {
        "controller_down": ("the controller is unreachable", "controller"),
        "link_down": ("a peer router is unreachable", "link|other router"),
        "link_stall": ("a link is silent", "link"),
        "host_down": ("a service has no host", "terminator|hosts"),
    }

    def noise(self):
        self.handshakes(3022)
        for t in self.ticks(330):
            if not self.down("controller_down", None, t):
                self.go(
                    t,
                    "info",
                    "ziti/router/state/manager.go:264",
                    "(*ManagerImpl).checkRouterDataModelSubscription",
                    "current data model subscription expired, resubscribing",
                    ctrlId="ctrl",
                    prevCtrlId="ctrl",
                )
                self.subscribed(t, True)
        for t in self.daily(2, 60):
            reason = self.rng.choice(["connection timed out", "connection reset by peer"])
            self.go(
                t,
                "error",
                "channel/v4@v4.2.35/impl.go:331",
                "(*channelImpl).rxer",
                "rx error",
                _context=self.client(),
                error=f"read tcp 10.0.4.11:3022->198.51.100.64:{self.port()}: read: {reason}",
            )
        for start in self.daily(1, 8):
            circuit = self.id(22)
            for t in self.ticks(MINUTE, start, start + self.spread(MINUTE, 30 * MINUTE)):
                self.go(
                    t,
                    "warning",
                    "ziti/router/forwarder/scanner.go:85",
                    "(*Scanner).scan",
                    "circuit exceeds idle threshold",
                    circuitId=circuit,
                    ctrlId="ctrl",
                    idleThreshold=60 * 10**9,
                    idleTime=int(t - start + 87) * 10**9,
                )
                if not self.down("controller_down", None, t):
                    self.go(
                        t,
                        "warning",
                        "ziti/router/forwarder/scanner.go:100",
                        "(*Scanner).scan",
                        "sent confirmation for circuits",
                        circuitCount=1,
                        ctrlId="ctrl",
                    )
        for t in self.daily(2, 40):
            circuit, source = self.id(22), self.id(4)
            self.go(
                t,
                "error",
                "ziti/router/handler_xgress/data_plane.go:58",
                "(*dataPlaneAdapter).ForwardPayload",
                "unable to forward payload",
                _context=f"{{c/{circuit}|@/{source}}}<Initiator>",
                circuitId=circuit,
                origin=0,
                seq=self.rng.randint(1, 900),
                error=f"cannot forward payload, no forward table for circuit={circuit} src={source}",
            )
            self.go(
                t + 7,
                "warning",
                "ziti/router/forwarder/faulter.go:107",
                "(*Faulter).run",
                "reported forwarding faults",
                circuitCount=1,
                ctrlId="ctrl",
            )
        for t in self.daily(0.5, 8):
            error = (
                f"no api session found for token [{self.uuid()}], fingerprint: [{self.rng.getrandbits(160):040x}], "
                f"subjects [[CN={self.id(9)}]]"
            )
            underlay = self.id(4)
            self.go(
                t,
                "error",
                "ziti/router/xgress_edge/accept.go:271",
                "(*Acceptor).handleUngroupedUnderlay",
                "failure accepting edge channel "
                f"u{{classic}}->i{{ziti-sdk-c[1]@pc-{self.rng.randint(1, 40)}/{underlay}}} with underlay",
                error=error,
            )
            self.go(
                t,
                "error",
                "channel/v4@v4.2.35/multi_listener.go:44",
                "(*MultiListener).AcceptUnderlay",
                "failed to create channel",
                error=error,
                isGrouped=False,
                underlayId=underlay,
                underlayType="",
            )

    def client(self):
        return f"ch{{edge}}->u{{classic}}->i{{ziti-sdk-c[2]@pc-{self.rng.randint(1, 40)}/{self.id(4)}}}"

    def subscribed(self, t, renew):
        self.go(
            t,
            "info",
            "ziti/router/state/manager.go:312",
            "(*ManagerImpl).subscribeToDataModelUpdates",
            "subscribed to new controller for router data model changes",
            ctrlId="ctrl",
            currentIndex=6100,
            renew=renew,
        )

    def controller_down(self, _, start, end):
        channel = "u{reconnecting}->i{ctrl/l36b}"
        target = f"{channel} @tls:ctrl.{self.domain}:6262"
        impl, dialer = "channel/v4@v4.2.35/reconnecting_impl.go", "channel/v4@v4.2.35/reconnecting_dialer.go"
        self.go(
            start,
            "error",
            impl + ":44",
            "(*reconnectingImpl).Rx",
            "rx error. closed peer and starting reconnection process",
            _context=channel,
            error="EOF",
        )
        self.go(
            start,
            "error",
            dialer + ":103",
            "(*reconnectingDialer).Reconnect",
            "unable to ping (use of closed network connection)",
            _context=target,
        )
        for n, t in enumerate(self.ticks(2, start + 0.01, end, 1.5, MINUTE), 1):
            self.go(
                t,
                "error",
                dialer + ":135",
                "(*reconnectingDialer).Reconnect",
                f"reconnection attempt [#{n}] failed (dial tcp 10.0.1.5:6262: connect: connection refused)",
                _context=target,
            )
        if end < self.end:
            self.go(end, "info", impl + ":54", "(*reconnectingImpl).Rx", "reconnected", _context=channel)
            self.go(
                end,
                "info",
                "ziti/router/xgress_edge/factory.go:85",
                "(*Factory).NotifyOfReconnect",
                "control channel reconnected, re-establishing hosted services",
            )
            self.go(
                end + 0.1,
                "info",
                "ziti/router/state/hello.go:81",
                "(*helloHandler).HandleReceive.func1",
                "received server hello, replying",
            )
            self.subscribed(end + 0.2, False)

    def link_down(self, router, start, end):
        _, peer, link = router
        channel = f"ch{{l/{link}}}->u{{classic}}->i{{{link}/{self.id(4)}}}"
        address, registry = f"198.51.100.{11 + self.routers.index(router)}:6000", "ziti/router/link/link_registry.go"
        self.go(
            start,
            "error",
            "channel/v4@v4.2.35/multi.go:506",
            "(*multiChannelImpl).Rxer",
            "rx error",
            _context=channel,
            error=f"read tcp 10.0.4.11:{self.port()}->{address}: read: connection reset by peer",
        )
        self.go(
            start,
            "info",
            "ziti/router/handler_link/close.go:56",
            "(*closeHandler).HandleClose.func1",
            "link closed",
            _context=channel,
            linkId=link,
            routerId=peer,
        )
        n = 1
        for n, t in enumerate(self.ticks(5, start + 0.1, end, 1.5, 5 * MINUTE), 2):
            self.go(
                t,
                "error",
                registry + ":628",
                "(*linkRegistryImpl).evaluateLinkState.func1",
                "error dialing link",
                error=(
                    f"error dialing outgoing link [l/{link}@{n}]: error dialing link [l/{link}] (dial tcp "
                    f"{address}: connect: connection refused)"
                ),
                iteration=n,
                key=f"default->tls:{peer}->default",
                linkId=link,
            )
        if end < self.end:
            self.go(
                end,
                "info",
                registry + ":291",
                "(*linkRegistryImpl).applyLink",
                "link registered",
                dest=peer,
                dialed=True,
                linkProtocol="tls",
                newLinkId=link,
                newLinkIteration=n + 1,
            )

    def link_stall(self, router, start, end):
        # Warnings start after 30 seconds of silence; the answers return before the link is closed at 60.
        link = router[2]
        channel = f"ch{{l/{link}}}->u{{classic}}->i{{{link}/{self.id(4)}}}"
        for t in self.ticks(1, start, min(end, start + 28)):
            if not self.down("link_down", router, t):
                self.go(
                    t,
                    "warning",
                    "ziti/router/handler_link/bind.go:173",
                    "(*heartbeatCallback).CheckHeartBeat",
                    "heartbeat not received in time, link may be unhealthy",
                    channelId=channel,
                )

    def host_down(self, service, start, end):
        for t in self.arrivals(self.dial_gap[service], start, end):
            self.go(
                t,
                "warning",
                "ziti/router/xgress_edge/listener.go:1146",
                "(*nonXgConnectHandler).FinishConnect",
                "failed to dial fabric",
                _context=self.client(),
                connId=self.rng.randint(1, 99),
                edgeSeq=0,
                error=f"service {service[1]} has no terminators",
                token=self.uuid(),
                type="EdgeConnectType",
            )
        if (
            end < self.end and self.services.index(service) % 2 == 0
        ):  # the other services are hosted through another router
            self.go(
                end,
                "info",
                "ziti/router/xgress_edge/hosted.go:977",
                "(*markEstablishedEvent).handle",
                "terminator established",
                connId=1,
                lifetime=23637456,
                routerId="Z.mUXizlG",
                terminatorId=self.id(22),
            )


class Controller(Log):
    component, version = "controller", "1.6.14"
    kinds = {
        "router_down": ("a router is disconnected", "router"),
        "host_down": ("a service has no host", "terminator|hosts"),
    }

    def noise(self):
        self.handshakes(1280)
        for router in self.routers:
            for t in self.ticks(330, self.start + self.rng.uniform(0, 330)):
                if not self.down("router_down", router, t):
                    self.go(
                        t,
                        "info",
                        "ziti/controller/handler_edge_ctrl/subscribe_to_data_model.go:54",
                        "(*subscribeToDataModelHandler).HandleReceive",
                        "data model subscription request received",
                        index=91733,
                        routerId=router[1],
                        timelineId="",
                    )
        for start in self.daily(0.5, 10):
            user = self.rng.randint(1, 60)
            for i in range(self.rng.randint(1, 3)):
                self.go(
                    start + 9 * i,
                    "error",
                    "ziti/controller/model/authenticator_mod_updb.go:202",
                    "(*AuthModuleUpdb).Process",
                    "could not authenticate, password does not match",
                    authMethod="password",
                    authPolicyId="default",
                    authenticatorId=f"auth{user:05}",
                    identityId=f"iden{user:05}",
                    username=f"user{user}",
                )
        for t in self.daily(0.5, 20):
            self.go(
                t,
                "error",
                "ziti/controller/model/authenticator_mod_updb.go:100",
                "(*AuthModuleUpdb).Process",
                "could not authenticate, authenticator lookup returned nil",
                authMethod="password",
                error=None,
                username=self.rng.choice(["root", "guest", "test"]),
            )
        for t in self.daily(0.5, 25):
            self.go(
                t,
                "error",
                "ziti/controller/api/timeouts.go:127",
                "(*timeoutHandler).ServeHTTP",
                "timeout for request hit, returning Service Unavailable 503",
                method="GET",
                url={"Path": "/edge/client/v1/services"},
            )
        for t in self.daily(0.5, 25):
            token = self.uuid()
            self.go(
                t,
                "error",
                "ziti/controller/handler_edge_ctrl/common.go:308",
                "(*baseSessionRequestContext).loadFromBolt",
                "invalid session",
                error="invalid session",
                operation="create.circuit",
                token=token,
            )
            self.refuse(t, "invalid session", token)
        for t in self.daily(0.5, 6):
            circuit, router, service = self.id(22), self.rng.choice(self.routers)[1], self.rng.choice(self.services)
            reason = (
                f"error creating route for [c/{circuit}]: timeout waiting for message reply: context deadline exceeded"
            )
            common = dict(attemptNumber=1, circuitId=circuit, serviceId=service[1])
            self.go(
                t,
                "warning",
                "ziti/controller/network/routesender.go:197",
                "(*routeSender).handleRouteSend",
                f"received failed route status from [r/{router}] for attempt [#0] of [s/{circuit}] ({reason})",
                **common,
            )
            self.go(
                t,
                "warning",
                "ziti/controller/network/network.go:665",
                "(*Network).CreateCircuit",
                "route attempt for circuit failed",
                error=f"error creating route for [s/{circuit}] on [r/{router}] ({reason})",
                serviceName=service[0],
                **common,
            )

    def refuse(self, t, error, token=None):
        up = [r[1] for r in self.routers if not self.down("router_down", r, t)]
        if up:
            router = self.rng.choice(up)
            self.go(
                t,
                "error",
                "ziti/controller/handler_edge_ctrl/common.go:83",
                "(*baseRequestHandler).returnError",
                "responded with error",
                _context=f"ch{{{router}}}->u{{classic}}->i{{{router}/C4St}}",
                error=error,
                operation="create.circuit",
                routerId=router,
                token=token or self.uuid(),
            )

    def router_down(self, router, start, end):
        name, router_id, link = router
        index = self.routers.index(router)
        self.go(
            start,
            "warning",
            "ziti/controller/handler_ctrl/close.go:36",
            "(*closeHandler).HandleClose",
            "disconnected",
            routerId=router_id,
        )
        for _ in range(self.rng.randint(0, 3)):
            circuit = self.id(22)
            self.go(
                start,
                "warning",
                "ziti/controller/network/network.go:1131",
                "(*Network).rerouteCircuit",
                "rerouting circuit",
                circuitId=circuit,
            )
            self.go(
                start,
                "error",
                "ziti/controller/network/network.go:1096",
                "(*Network).rerouteLink",
                "error rerouting circuit, removing",
                circuitId=circuit,
                error=f"can't route from {self.routers[index - 1][1]} -> {router_id}",
                linkId=link,
            )
        self.go(
            start,
            "info",
            "ziti/controller/env/broker.go:162",
            "(*Broker).RouterDisconnected.func1",
            f"broker detected router with id {router_id} disconnecting",
            routerId=router_id,
            routerName=name,
        )
        self.go(
            start,
            "info",
            "ziti/controller/network/network.go:547",
            "(*Network).LinkFaulted",
            "removing failed link",
            linkId=link,
        )
        for service in self.services[index : index + 1]:  # the service that is hosted through this router, if any
            for t in self.arrivals(self.dial_gap[service], start, end):
                self.refuse(t, f"service {service[1]} has no online terminators for instanceId ")
        if end < self.end:
            self.go(
                end,
                "info",
                "ziti/controller/handler_ctrl/accept.go:128",
                "(*CtrlAccepter).Bind",
                "accepted new router connection",
                arch="amd64",
                os="linux",
                routerId=router_id,
                version="v1.6.14",
            )
            self.go(
                end,
                "info",
                "ziti/controller/env/broker.go:136",
                "(*Broker).RouterConnected",
                f"broker detected edge router with id {router_id} connecting",
                routerId=router_id,
                routerName=name,
            )

    def host_down(self, service, start, end):
        for t in self.arrivals(self.dial_gap[service], start, end):
            self.refuse(t, f"service {service[1]} has no terminators")


class EdgeTunnel(Log):
    component, version = "edge-tunnel", "1.18.7"
    kinds = {
        "offline": ("the machine has no network", "controller|router|name|resolv"),
        "router_down": ("an edge router is unreachable", "router"),
        "host_down": ("a service has no host", "terminator|hosts"),
    }
    identity = "/opt/openziti/etc/identities/laptop.json"

    def c(self, t, level, place, msg):
        if t <= self.end:
            stamp = datetime.fromtimestamp(t, UTC).strftime("%b %d %H:%M:%S")
            self.write(
                t, f"{stamp} laptop ziti-edge-tunnel[1187]: (1187)[{t - self.start:13.3f}] {level:>7} {place} {msg}"
            )

    def noise(self):
        began = datetime.fromtimestamp(self.start, UTC).isoformat(timespec="milliseconds")[:-6]
        self.c(
            self.start,
            "INFO",
            "ziti-sdk:utils.c:169 ziti_log_init()",
            f"Ziti C SDK version 1.18.7 @abc980ea(HEAD) starting at ({began})",
        )
        self.c(self.start, "INFO", "tunnel-sdk:ziti_tunnel.c:63 create_tunneler_ctx()", "Ziti Tunneler SDK (v1.18.7)")
        self.controller_back(self.start + 1)
        for router in self.routers:
            self.c(
                self.start + 1,
                "INFO",
                "ziti-sdk:channel.c:356 new_ziti_channel()",
                f"ch[{self.routers.index(router)}] ({router[0]}) new channel for ztx[0] identity[laptop]",
            )
            self.router_back(router, self.start + 1.3)
        for name, _, _ in self.services:
            self.c(
                self.start + 1.1,
                "INFO",
                "tunnel-cbs:ziti_tunnel_ctrl.c:999 on_service()",
                f"starting intercepting for service[{name}]",
            )
        for t in self.ticks(1740, self.start + 1):
            if not self.down("offline", None, t):
                self.c(
                    t,
                    "INFO",
                    "ziti-sdk:legacy_auth.c:322 legacy_session_cb()",
                    f"legacy_auth[ctrl.{self.domain}]: refresh in 1740 s",
                )

    def controller_back(self, t):
        self.c(
            t, "INFO", "tunnel-cbs:ziti_tunnel_ctrl.c:1042 on_ziti_event()", "ziti_ctx[laptop] connected to controller"
        )
        self.c(
            t,
            "INFO",
            "ziti-edge-tunnel:ziti-edge-tunnel.c:504 on_event()",
            f"ztx[{self.identity}] context event : status is OK",
        )

    def router_back(self, router, t):
        if not self.down("offline", None, t) and not self.down("router_down", router, t):
            self.c(
                t,
                "INFO",
                "ziti-sdk:channel.c:846 hello_reply_cb()",
                f"ch[{self.routers.index(router)}] connected. EdgeRouter version: v1.6.8",
            )
            self.c(
                t,
                "INFO",
                "tunnel-cbs:ziti_tunnel_ctrl.c:1125 on_ziti_event()",
                f"ztx[laptop] router {router[0]} connected",
            )

    def router_down(self, router, start, end, error="-111/connection refused"):
        name, channel = router[0], f"ch[{self.routers.index(router)}]"
        self.c(
            start,
            "INFO",
            "ziti-sdk:channel.c:1072 on_channel_data()",
            f"{channel} channel disconnected [-104/connection reset by peer]",
        )
        self.c(
            start,
            "WARN",
            "ziti-sdk:channel.c:996 on_channel_close()",
            f"{channel} disconnected from edge router[{name}] -104(connection reset by peer)",
        )
        self.c(
            start,
            "INFO",
            "tunnel-cbs:ziti_tunnel_ctrl.c:1129 on_ziti_event()",
            f"ztx[laptop] router {name} disconnected",
        )
        for t in self.ticks(5, start + 2, end, 2, 80):
            self.c(
                t,
                "ERROR",
                "ziti-sdk:channel.c:1124 on_tls_connect()",
                f"{channel} failed to connect to ER[{name}] [{error}]",
            )
        self.router_back(router, end + self.rng.uniform(1, 8))

    def offline(self, _, start, end):
        for router in self.routers:
            self.router_down(router, start, end, "-3001/temporary failure")
        controller = f"ctrl[https://ctrl.{self.domain}:1280]"
        for t in self.ticks(10, start + 0.5, end):
            self.c(
                t,
                "WARN",
                "ziti-sdk:ziti_ctrl.c:178 ctrl_resp_cb()",
                f"{controller} request[/current-identity] failed: -3001(temporary failure)",
            )
            self.c(
                t,
                "ERROR",
                "ziti-sdk:ziti.c:1761 update_identity_data()",
                "ztx[0] failed to get identity_data: temporary failure[CONTROLLER_UNAVAILABLE]",
            )
            if t < start + 1:
                self.c(
                    t,
                    "WARN",
                    "tunnel-cbs:ziti_tunnel_ctrl.c:1056 on_ziti_event()",
                    "ziti_ctx controller connections failed: ziti controller is not available",
                )
                self.c(
                    t,
                    "ERROR",
                    "ziti-edge-tunnel:ziti-edge-tunnel.c:563 on_event()",
                    f"ztx[{self.identity}] failed to connect to controller due to ziti controller is not available",
                )
            self.c(t, "WARN", "ziti-sdk:ziti_ctrl.c:605 ziti_ctrl_next_ep()", f"{controller} no controllers are online")
            self.c(
                t,
                "WARN",
                "ziti-sdk:ziti.c:1627 check_service_update()",
                "ztx[0] failed to poll service updates: code[0] err[-16/temporary failure]",
            )
        for service in self.services:
            for t in self.arrivals(self.dial_gap[service], start + 10, end):
                self.c(
                    t,
                    "WARN",
                    "ziti-sdk:connect.c:380 connect_timeout()",
                    f"{self.conn(service)} connect timeout: no suitable edge router for service[{service[0]}]",
                )
                self.c(
                    t,
                    "ERROR",
                    "tunnel-cbs:ziti_tunnel_cbs.c:128 on_ziti_connect()",
                    "ziti dial failed: operation did not complete in time",
                )
        self.controller_back(end + 1)

    def conn(self, service):
        return f"conn[0.{self.rng.randint(1, 999)}/{self.id(8)}/Connecting]({service[0]})"

    def host_down(self, service, start, end):
        for t in self.arrivals(self.dial_gap[service], start, end):
            self.c(
                t,
                "ERROR",
                "ziti-sdk:connect.c:1098 connect_reply_cb()",
                f"{self.conn(service)} failed to connect, reason=service {service[2]} has no terminators",
            )
            self.c(
                t,
                "ERROR",
                "tunnel-cbs:ziti_tunnel_cbs.c:128 on_ziti_connect()",
                "ziti dial failed: connection is closed",
            )


class HostTunnel(Log):
    component, version = "tunnel", "1.6.14"
    kinds = {"server_down": ("the server behind a service refuses connections", "refus|listens|server")}

    def noise(self):
        self.go(
            self.start,
            "warning",
            "ziti/tunnel/dns/dummy.go:42",
            "NewDummyResolver",
            "dummy resolver does not store hostname/ip mappings",
        )
        self.go(
            self.start, "info", "ziti/ziti/tunnel/root.go:181", "startIdentity", "loading identity: /etc/ziti/host.json"
        )
        accept = "(*contextProvider).accept"
        for n, service in enumerate(self.services):
            name, server = service[0], f"10.9.0.{5 + n}:8080"
            self.go(
                self.start + 1,
                "info",
                "ziti/tunnel/intercept/svcpoll.go:257",
                "(*ServiceListener).addService",
                "Hosting newly available service",
                serviceId=service[1],
                serviceName=name,
            )
            for t in self.arrivals(self.dial_gap[service]):
                if self.down("server_down", service, t):
                    self.go(
                        t,
                        "error",
                        "ziti/tunnel/provider.go:136",
                        accept,
                        "dial failed",
                        service=name,
                        error=f"dial tcp {server}: connect: connection refused",
                    )
                    continue
                conn = f"connId={self.rng.randint(2**31, 2**31 + 9999)}"
                self.go(
                    t,
                    "info",
                    "ziti/tunnel/provider.go:144",
                    accept,
                    f"successful connection zitiConn {conn} svcId={name} "
                    f"sourceIdentity=pc-{self.rng.randint(1, 40)}->ziti-edge-router {conn}, "
                    f"logical=ziti-sdk[router=tls:{self.routers[0][0]}.{self.domain}:3022]",
                    service=name,
                )
                if self.rng.random() < 0.05:
                    self.go(
                        t + self.spread(1, 600),
                        "error",
                        "ziti/tunnel/tunnel.go:143",
                        "myCopy",
                        "copy failed",
                        error=f"read tcp 10.9.0.20:{self.port()}->{server}: read: connection reset by peer",
                        **{"src-remote": server},
                    )

    def server_down(self, service, start, end):
        """noise() writes these failures, since each one replaces a successful connection."""


PROGRAMS = {"router": Router, "controller": Controller, "edge-tunnel": EdgeTunnel, "tunnel": HostTunnel}
FAULTS = ["lasting", "past", "flapping"]


def generate(out, seed, program, fault):
    program = program or list(PROGRAMS)[seed % len(PROGRAMS)]
    log = PROGRAMS[program](seed)
    planned = log.plan(fault)
    text = log.build()
    case = {
        "source": f"gen-health, seed {seed}",
        "component": log.component,
        "version": log.version,
        "area": "health",
        "basis": "generated",
        "truth": "Every interruption recovers within about 90 seconds.",
        "remedy": "Nothing to do.",
        "visible": "harmless",
        "says": [],
        "never": [],
    }
    name = f"{seed:04}-{program}"
    if planned:
        kind, start, end = planned
        description, says = log.kinds[kind]
        case.update(
            truth=f"{description.capitalize()} ({fault}, {(end - start) / MINUTE:.0f} minutes).",
            remedy="Restore it.",
            visible="fault",
            says=[says],
            fault_from=round(start - log.start),
            fault_until=round(end - log.start),
            log_start=round(log.start),
        )
        name += f"-{fault}-{kind.replace('_', '-')}"
    folder = out / name
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{program}.log").write_text(text)
    (folder / "case.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in case.items()))
    return folder


def add_options(parser):
    parser.add_shared(seeds="1-100")
    parser.add_argument("--out", type=cli.absolute, required=True, metavar="DIR")
    parser.add_argument("--fault", choices=FAULTS)
    parser.add_argument("--program", choices=PROGRAMS, help="default: rotate through all")


def main(options):
    for seed in options.seeds:
        print(generate(options.out, seed, options.program, options.fault))
