"""Seven faults, most with several phases, and two harmless situations. Load them with gen-network --extra.

The statements are those of ziti 1.6.8 and ziti-edge-tunnel 1.18.7. The labels are model-labelled.
"""

import base64
import json
import re

from netgen import statements as s
from netgen.connections import EdgeChannel, Link
from netgen.model import FOREVER, HOUR, MINUTE, bad_certificate
from netgen.polling import Poller, api_url
from netgen.render import iso
from netgen.scenario import incident
from netgen.simulation import Simulation
from netgen.traffic import NO_REPLY, Traffic
from netgen.trial import (
    LEADERLESS,
    UPDATE,
    Label,
    another_network,
    busy,
    crash_loop,
    erase,
    far,
    hook,
    host_with_two_services,
    is_down,
    log_config_panic,
    plain_output,
    spare,
    when,
)

JWT_INVALID = s.ziti("error", "router/state/manager.go:716", "(*ManagerImpl).GetApiSession", "JWT validation failed")
TOKEN_REFUSED = s.c_sdk("WARN", "channel.c:416", "token_update_cb", "ch[%d] failed to update token: %s")
ADVERTISE_INVALID = s.ziti(
    "fatal",
    "controller/config/config.go:588",
    "LoadConfig",
    "provided value for ctrl/options/advertiseAddress is invalid (%s)",
)
XLINK_DIALER = s.ziti(
    "info", "router/router.go:680", "(*Router).startXlinkDialers", "started Xlink dialer with binding [transport]"
)
POTENTIAL_LINK = s.ziti(
    "info", "router/link/link_events.go:121", "(*linkDestUpdate).ApplyListenerChanges", "new potential link"
)
WRAPPER = "router/xgress_edge_tunnel/factory_wrapper.go"
TUNNEL_V2 = s.ziti(
    "info", WRAPPER + ":117", "NewFactoryWrapper.func2", "router data model enabled, using xgress_edge_tunnel_v2"
)
TUNNEL_FATAL = s.ziti("fatal", WRAPPER + ":157", "NewFactoryWrapper.func2", "error starting")
TUNNELER = "router/xgress_edge_tunnel_v2/tunneler.go"
INTERCEPTOR = s.ziti("info", TUNNELER + ":81", "(*tunneler).Start", "creating interceptor")
DUMMY_RESOLVER = s.ziti(
    "error", TUNNELER + ":84", "(*tunneler).Start", "failed to start DNS resolver. using dummy resolver"
)
DNS_NOT_FLUSHED = s.ziti(
    "warning",
    "tunnel/dns/dns_linux.go:93",
    "flushDnsCaches",
    "unable to flush dns caches, consider adding a dns flush to your restart process",
)
DNS_STARTING = s.ziti("info", "tunnel/dns/dns_linux.go:32", "NewDnsServer", "starting dns server...")
DNS_RANGE = s.ziti(
    "info",
    "tunnel/intercept/iputils.go:51",
    "SetDnsInterceptIpRange",
    "dns intercept IP range: 100.64.0.1 - 100.127.255.255",
)
NOT_ADDED = s.ziti("error", "tunnel/intercept/tproxy/tproxy_linux.go:109", "New", "unable to add 100.64.0.1/10 to lo")
CHANNEL_CLOSING = s.c_sdk("INFO", "channel.c:288", "ziti_channel_close", "ch[%d] closing[%s]")
ROUTER_REMOVED = s.tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1133", "on_ziti_event", "ztx[%s] router %s removed")
NO_BIND_SESSION = s.c_sdk(
    "WARN",
    "bind.c:272",
    "session_cb",
    "server[0.%d](%s) failed to get session for service[%s]: -17/NO_EDGE_ROUTERS_AVAILABLE",
)


def closed_by_sdk(channel, t, code, text):
    """channel.c:988: on_channel_close without a libuv error."""
    host, router = channel.dialer, channel.listener
    host.log(t, s.C_CHANNEL_DOWN, channel.number, router.name, 0, "OK")
    host.log(t, s.C_ROUTER_DOWN, host.name, router.name)
    for _ in channel.net.services_of(host):
        host.log(t, s.C_BINDING_FAILED, code, text)


# Controllers


@incident(controllers=(1,))
def database_locked(net, window):
    """The controller is stopped for a look at its database, and the explorer is left open. Every start fails on the
    lock.

    Source: storage/boltz/db.go:121.
    """
    start, end = when(net, window, 20, 40)
    controller, path = net.controllers[0], "/var/lib/private/ziti-controller/bbolt.db"
    plain_output(controller)
    controller.halt(start, far(net, end), "stop")
    spare(controller)
    error = f"unable to open controller database [{path}] (timeout)"
    net.afterwards.append(
        lambda sim: crash_loop(
            controller,
            start + 170,
            end,
            1.2,
            "2/INVALIDARGUMENT",
            lambda t: log_config_panic(controller, t + 1.15, error),
        )
    )
    return Label(
        f"Another process (a database explorer left open) holds the lock on {path}, so {controller.name}, the only "
        "controller, panics at every start. No login and no new dial works.",
        "Find the process that has the file open (lsof, fuser) and end it. Do not delete or restore the database.",
        cause=r"\block|another (process|controller|program|instance)|in use by",
        subject=controller.pattern,
        evidence="unable to open controller database",
        witnesses=[controller],
        never=(r"database.{0,30}(is|was) (corrupt|damaged)",),
    )


@incident(controllers=(3,))
def controller_clock_ahead(net, window):
    """One controller's clock jumps some minutes ahead. Routers refuse each token that it issues until its nbf has come.

    Source: oidc_auth/storage.go:568 and router/state/manager.go:455 (no leeway); ziti-sdk-c channel.c:416.
    """
    start, end = when(net, window, 60, 100)
    victim, host, skew = net.rng.choice(net.controllers), net.rng.choice(net.hosts), net.rng.randint(190, 260)
    victim.clock_errors.append((start, end, skew))
    spare(host, *net.controllers)
    busy(net.services_of(host), MINUTE)
    reason = "token has invalid claims: token is not valid yet"

    def refreshes(first):
        while first < min(end, net.end):
            yield first
            first += net.rng.uniform(15, 24) * MINUTE

    def jwt(t, identity):
        now = int(t + skew)
        claims = {"aud": ["openziti"], "client_id": "openziti", "exp": now + 1800, "iat": now}
        claims.update(iss=api_url(victim) + "/oidc", jti=net.uuid(), nbf=now, sub=identity, z_asid=net.uuid(), z_t="a")
        parts = ({"alg": "RS256", "kid": kid, "typ": "JWT"}, claims)
        encoded = [
            base64.urlsafe_b64encode(json.dumps(p, separators=(",", ":")).encode()).decode().rstrip("=") for p in parts
        ]
        return ".".join([*encoded, net.token(86)])

    def look_up(router, t):
        for wait in (0, 0, 1, 3, 7, 15, 31, 63, 127, 255, 511, 1023, 2047, 3071, 4095):
            router.log(t + 0.035 + wait / 1000, JWT_INVALID, error=reason)

    kid = net.hex(40)
    tokens = {t: jwt(t, host.id) for t in refreshes(start + net.rng.uniform(1, 6) * MINUTE)}
    for t in tokens:
        net.drop(t, lambda dialer, _, port: dialer is host and port == "edge", "eof")

    @hook(net, Poller, "run")
    def _(poller, usual):
        if poller.tunneler is host:
            poller.controller = victim
        return usual()

    @hook(net, EdgeChannel, "dialer_lost")
    def _(channel, usual, cut):
        if channel.dialer is not host or cut.time not in tokens:
            return usual(cut)
        host.log(cut.time, TOKEN_REFUSED, channel.number, "JWT bearer token failed to validate: " + reason)
        closed_by_sdk(channel, cut.time, -42, "API session is invalid")
        channel.first_retry = channel.backoff(cut.time, 1)
        return cut.time

    @hook(net, EdgeChannel, "attempt")
    def _(channel, usual, t, attempt):
        issued = next((i for i in tokens if i <= t < i + skew - 4), None)
        if channel.dialer is not host or not issued:
            return usual(t, attempt)
        channel.token = tokens[issued]
        look_up(channel.listener, t)
        return channel.refused(t)

    for number in net.rng.sample(range(1, 80), 2):  # users whose logs nobody collects
        identity, fingerprint, routers = net.token(10), net.hex(40), net.rng.sample(net.public_routers, 2)
        for issued in refreshes(start + net.rng.uniform(1, 18) * MINUTE):
            token = jwt(issued, identity)
            for i, router in enumerate(routers):
                t = issued + net.rng.uniform(0, 10)
                while t < issued + skew - 4:
                    look_up(router, t)
                    router.log(
                        t + 5.1,
                        s.EDGE_REFUSED,
                        f"u{{classic}}->i{{ziti-sdk-c[{i}]@user-{number:03}/{net.token(4)}}}",
                        error=f"no api session found for token [{token}], fingerprint: [{fingerprint}], "
                        f"subjects [[CN={identity},O=NetFoundry,C=US]]",
                    )
                    t += 5.1 + net.rng.uniform(0, 10)
    return Label(
        f"The clock of {victim.name} is {skew} seconds ahead. After each token refresh there, {host.name} and two "
        "users are refused by the routers for that long ('token is not valid yet'), and the host's services have no "
        "terminators.",
        f"Synchronize the clock of {victim.name}. The routers' clocks are right.",
        cause=r"clock",
        subject=victim.pattern,
        evidence="not valid yet",
        witnesses=[host, host.routers[0], net.public_routers[0], *net.controllers],
        topics=("clock",),
        other_starts=tuple(tokens)[:1],
        never=(LEADERLESS, is_down(host)),
    )


# Routers and links


@incident()
def tproxy_without_privileges(net, window):
    """A site router's tunnel mode is set to tproxy, but its unit has no CAP_NET_ADMIN. It connects and dies, every 4 s.

    Source: the Linux router guide (AmbientCapabilities); xgress_edge_tunnel/factory_wrapper.go:157.
    """
    start, end = when(net, window, 15, 25)
    host = net.rng.choice(net.hosts)
    router, denied = host.routers[0], "netlink receive: operation not permitted"
    router.halt(start, far(net, end), "stop")
    spare(router)
    busy(net.services_of(host))

    def write(sim):
        def run(t):
            outages, router.outages = router.outages, []
            sim.log_start(router, t + 0.001)
            for controller in net.controllers:
                channel = sim.control[router, controller]
                router.log(t + 0.07, s.CTRL_DIAL_STARTING, endpoint=controller.endpoint("ctrl"))
                channel.first_since_start = True
                channel.opened(t + 0.15)
                controller.log(t + 0.42, s.ROUTER_DISCONNECTED, routerId=router.id)
                controller.log(t + 0.42, s.BROKER_DISCONNECTED, router.id, **channel.router_fields)
            router.log(t + 0.2, TUNNEL_V2)
            router.log(t + 0.3, INTERCEPTOR, mode="tproxy")
            router.log(t + 0.35, DNS_NOT_FLUSHED, error="exit status 1")
            router.log(t + 0.351, DNS_STARTING)
            router.log(
                t + 0.352,
                DUMMY_RESOLVER,
                error="dns server failed to start: listen udp 127.0.0.1:53: bind: permission denied",
            )
            router.log(t + 0.353, DNS_RANGE)
            router.log(t + 0.36, NOT_ADDED, error=denied)
            router.log(t + 0.361, TUNNEL_FATAL, error="failed to initialize tproxy interceptor: " + denied)
            router.outages = outages

        crash_loop(router, start + 1.5, end, 0.4, "1/FAILURE", run)

    net.afterwards.append(write)
    return Label(
        f"{router.name} was restarted in tproxy mode without CAP_NET_ADMIN and CAP_NET_BIND_SERVICE. It exits at "
        f"every start, so the services of {host.name} are unavailable.",
        "Grant the capabilities (AmbientCapabilities, or cap_add in Docker), or set the tunnel mode back to host.",
        cause=r"NET_ADMIN|capabilit|privilege|not permitted|permission",
        subject=router.pattern,
        evidence="failed to initialize tproxy",
        witnesses=[router, net.controllers[0]],
        never=(is_down(host), r"two (routers|processes|machines) (use|share|have)"),
    )


@incident()
def link_group_mismatch(net, window):
    """A site router restarts with a link dialer group that no listener has. It is online, dials no link and logs no
    error.

    Source: the changelog of 0.30 (link groups); router/link/link_events.go:100.
    """
    start, end = when(net, window, 40, 150)
    host = net.rng.choice(net.hosts)
    router = host.routers[0]
    router.halt(start - 2, start, "stop")
    if end < FOREVER:
        router.halt(end - 2, end, "stop")
    spare(router)
    busy(net.services_of(host))

    @hook(net, Link, "attempt")
    def _(link, usual, t, attempt):
        return end if link.dialer is router and start <= t < end else usual(t, attempt)

    @hook(net, Link, "resumed")
    def _(link, usual, outage):
        t = usual(outage)
        if not (link.dialer is router and start <= t < end):
            key = f"default->tls:{link.listener.id}->default"
            link.dialer.log(
                t - 0.01, POTENTIAL_LINK, routerId=link.listener.id, address=link.listener.endpoint("link"), linkKey=key
            )
        return t

    @hook(net, Simulation, "log_start")
    def _(sim, usual, node, t):
        usual(node, t)
        if node.program == "router":
            node.log(t + 0.04, XLINK_DIALER)

    return Label(
        "Since its restart with a changed configuration (a link dialer group that matches no listener), "
        f"{router.name} dials no "
        f'links. It is online and hosts, but every dial to the services of {host.name} fails with "can\'t route".',
        f"Correct link.dialers (groups) in the configuration of {router.name} and restart it. No firewall is involved.",
        cause=r"no links?|without (any )?links?|link.{0,40}(dialer|group)|not dial",
        subject=router.pattern,
        evidence="can't route",
        topics=("expiry",),  # Not true here, but a list of possible causes may name it.
        witnesses=[router, *net.controllers],
        never=(is_down(router), is_down(host)),
    )


# Tunnelers, identities and policies


@incident()
def edge_router_policy_lost(net, window):
    """An update replaces the role attributes of a hosting identity, so that no edge router policy matches it. A
    restart is tried.

    Source: openziti/ziti-tunnel-sdk-c#511; ziti-sdk-c ziti.c:1731 and bind.c:272; session_manager.go:192.
    """
    start, end = when(net, window, 45, 120)
    host, restarted = net.rng.choice(net.hosts), start + 18 * MINUTE
    router = host.routers[0]
    host.halt(restarted - 2, restarted, "stop")
    spare(host)
    busy(net.services_of(host))
    net.drop(start, lambda dialer, _, port: dialer is host and port == "edge", "eof")

    @hook(net, EdgeChannel, "dialer_lost")
    def _(channel, usual, cut):
        if channel.dialer is not host or cut.time != start:
            return usual(cut)
        host.log(start, s.C_CHANNEL_REMOVED, router.name)
        host.log(start, CHANNEL_CLOSING, channel.number, router.name)
        closed_by_sdk(channel, start, -17, "ziti edge router is not available")
        host.log(start, ROUTER_REMOVED, host.name, router.name)
        channel.first_retry = start + 1
        return start

    @hook(net, EdgeChannel, "attempt")
    def _(channel, usual, t, attempt):
        return end if channel.dialer is host and start <= t < end else usual(t, attempt)

    def write(sim):
        erase(host, restarted, restarted + 2, s.C_NEW_CHANNEL)
        if end < FOREVER:
            host.log(end - 0.01, s.C_NEW_CHANNEL, 0, router.name, host.name)
        for t in (start - 4, end - 4):
            sim.cluster.apply(t, UPDATE % "Identity")
        message = "No edge routers are assigned and online to handle the requested connection"
        for number, service in enumerate(net.services_of(host)):
            t, attempt = restarted + 0.8, 0
            while t < min(end - 4, net.end):
                host.log(
                    t, s.C_API_ERROR, api_url(net.controllers[0]), "/sessions", "NO_EDGE_ROUTERS_AVAILABLE", message
                )
                host.log(t, NO_BIND_SESSION, number, service.name, service.name)
                t, attempt = t + 0.05 + net.rng.uniform(0, 2 ** min(attempt, 5)), attempt + 1

    net.afterwards.append(write)
    return Label(
        f"The identity {host.name} lost the role attribute that its edge router policy selects, so it has no router "
        f"and its services have no terminators. {router.name} is healthy. A restart of the tunneler after 18 minutes "
        "did not help.",
        f"Restore the attribute, or give {host.name} an edge router policy that includes {router.name}.",
        cause=r"\A(?!.*routers? (are|is) (offline|down))(?=.*polic)",  # The router's log shows that it is online.
        subject=host.pattern,
        evidence="NO_EDGE_ROUTERS_AVAILABLE",
        witnesses=[host, *net.controllers],
        never=(is_down(router), rf"(?:{router.pattern}) (was|has been) deleted"),
    )


@incident()
def backend_firewalled(net, window):
    """A firewall silently drops the packets from a host to one backend. Routers see the tunneler time out; it errs
    2 min later.

    Source: xgress_edge/dialer.go:136-147; ziti_hosting.c:275.
    """
    start, end = when(net, window, 40, 120)
    host = host_with_two_services(net)
    service = net.services_of(host)[0]
    service.backend = host.ip.rsplit(".", 2)[0] + ".8.14"
    busy(net.services_of(host), 90)

    @hook(net, Traffic, "dial_host")
    def _(traffic, usual, t, dialed, terminator, source, fields):
        if dialed is not service or not start <= t < end or t >= terminator.unbound:
            return usual(t, dialed, terminator, source, fields)
        fields.update(
            bindConnId=1, binding="edge", connId=2**31 + int(t - net.start) // 60, terminatorAddress=terminator.id
        )
        terminator.channel.listener.log(t, s.DIAL_SENT, **fields)
        host.log(t + 0.002, s.C_INCOMING, service.name, source, service.backend, service.port)
        if t + 65 < end:  # Otherwise, a later SYN gets through.
            host.log(
                t + 131, s.C_BACKEND_FAILED, service.name, source, service.backend, service.port, "connection timed out"
            )
        return t + 5, NO_REPLY

    return Label(
        f"A firewall drops connections from {host.name} to {service.backend}:{service.port}, the backend of "
        f"{service.name}. Dials time out. The tunneler, its router and its other services work.",
        f"Allow {host.name} to reach {service.backend}:{service.port}. Restarting Ziti does not help.",
        cause=rf"\A(?=.*{re.escape(service.backend)})(?=.*(timed? ?out|not answer|no answer|firewall|drop))",
        subject=service.pattern,
        evidence=r"connect to \S+ failed: connection timed out",
        witnesses=[host, net.controllers[0]],
        never=(is_down(host), rf"(?:{host.pattern}) (is|was) (hung|stuck|frozen|overloaded)"),
    )


# A first fix that fails


@incident(controllers=(1,))
def certificate_renewed_twice(net, window):
    """The controller's certificate expires. A restart makes it worse, the first new certificate lacks its name, the
    second works.

    Source: the guide to renewing server certificates; controller/config/config.go:586.
    """
    start, end = when(net, window, 42, 55, ongoing=False)
    controller, restarted, renewed = net.controllers[0], start + 14 * MINUTE, end - 11 * MINUTE
    expired = bad_certificate(
        f"certificate has expired or is not yet valid: current time {{now}} is after {iso(start)}Z",
        "expired certificate",
    )
    net.block(start, renewed, lambda _, listener, port: listener is controller, expired)
    controller.halt(restarted - 2, restarted, "stop")
    controller.halt(renewed, end, "stop")
    spare(controller)
    error = f"identity is not valid for provided host: [{controller.host}]. is valid for: [127.0.0.1, localhost]"
    net.afterwards.append(
        lambda sim: crash_loop(
            controller,
            renewed + 50,
            end,
            0.2,
            "1/FAILURE",
            lambda t: controller.log_always(t + 0.15, ADVERTISE_INVALID, error),
        )
    )
    return Label(
        f"The server certificate of {controller.name} expired. A restart cut off the routers too. The first new "
        f"certificate lacked the name {controller.host}, so the controller could not start for ten minutes. The "
        "second one works; it is over.",
        "Nothing now. Automate the renewal, with the right names, and monitor the expiry.",
        cause=r"expired",
        subject=controller.pattern,
        evidence="identity is not valid for provided host",
        witnesses=[controller, net.routers[0], net.hosts[0]],
        topics=("expiry",),
        repeats=False,
        incidents=2,
    )


# Harmless


@incident()
def harmless_health_checks(net, window):
    """A load balancer is put in place. Its two nodes open and close the controllers' and public routers' ports
    every ten seconds.
    """
    start, _ = when(net, window, 70, 110, ongoing=True)
    targets = [(c, port) for c in net.controllers for port in ("api", "ctrl")] + [
        (r, "edge") for r in net.public_routers
    ]
    for node, port in targets:
        for source in ("10.0.1.7", "10.0.2.9"):
            for t in net.ticks(10, start + net.rng.uniform(0, 10)):
                remote = f"{source}:{net.port()}"
                error = (
                    "EOF"
                    if port != "ctrl"
                    else f"read tcp {node.address(port)}->{remote}: read: connection reset by peer"
                )
                node.log(t, s.HANDSHAKE_FAILED, _context=f"tls:0.0.0.0:{net.ports[port]}", error=error, remote=remote)
    return Label(
        "A new load balancer (10.0.1.7, 10.0.2.9) makes TCP health checks every ten seconds. Each is logged as a "
        "failed handshake. Nothing is affected.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence=r"10\.0\.1\.7",
        witnesses=[*net.controllers, net.public_routers[0]],
        harmless=True,
    )


@incident()
def harmless_site_retired(net, window):
    """A site is retired in good order: its dial policies go, its tunneler and router are stopped, and then they are
    deleted.
    """
    start, end = when(net, window, 15, 18, ongoing=False)
    if len(net.hosts) < 2:
        return another_network()
    host = net.hosts[-1]
    router, services = host.routers[0], net.services_of(host)
    host.halt(start + 6 * MINUTE, net.end + HOUR, "stop")
    router.halt(start + 8 * MINUTE, net.end + HOUR, "stop")
    router.deleted_at = end
    spare(host, router)

    @hook(net, Traffic, "dial")
    def _(traffic, usual, t, client, service):
        return True if service in services and t > start else usual(t, client, service)

    def write(sim):
        for client in (c for c in net.clients if c.laptop):
            t = client.next_running(start) + net.rng.uniform(16, 25)
            for service in services:
                client.log(t, s.C_SERVICE_UNAVAILABLE, service.name)
                client.log(t, s.C_SERVICE_REMOVED, service.name, service.id)
        for t in (start, end - 40, end - 20, end - 0.51):
            sim.cluster.apply(t, "*command.DeleteEntityCommand")
        for controller in net.controllers:
            controller.log(end - 0.5, s.ROUTER_DELETING, routerId=router.id)

    net.afterwards.append(write)
    return Label(
        f"The site of {router.name} and {host.name} was retired on purpose: access was withdrawn, both were stopped, "
        "and the router was deleted. No dial failed because of it.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="processing router delete",
        witnesses=[host, router, *net.controllers],
        repeats=False,
        harmless=True,
    )
