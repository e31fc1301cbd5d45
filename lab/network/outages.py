"""Ten more kinds of outage. Load them with gen-network --extra."""

from netgen import statements as s
from netgen.connections import raft_server
from netgen.extras import ROUTER_UNKNOWN, refused_hello
from netgen.model import DAY, FOREVER, HOUR, MINUTE, NO_DNS, Failure, bad_certificate
from netgen.polling import api_url, log_connected, log_disconnected, log_session_rejected
from netgen.render import iso
from netgen.scenario import Truth, any_of, incident

CERT_CHECK_FAILED = s.ziti(
    "error", "router/state/certchecker.go:82", "NewCertExpirationChecker.func1", "error while running certchecker"
)
APPLY_FAILED = s.ziti("error", "controller/raft/fsm.go:269", "(*BoltDbFsm).Apply", "applying log resulted in error")
APPEND_FAILED = s.raft("error", "raft.go", "(*Raft).appendEntries", "failed to append to logs")
ROUTER_DELETED = s.ziti(
    "warning",
    "controller/model/router_manager.go:361",
    "(*RouterManager).HandleRouterDelete",
    "connected router deleted, disconnecting router",
)
IDENTITY_DISABLED = s.ziti(
    "error",
    "controller/model/authenticator_mod_cert.go:269",
    "(*AuthModuleCert).Process",
    "authentication failed, identity is disabled (disabledAt: %s, disabledUntil: %s)",
)
NO_TOKEN = "no api session token set for ziti_controller"
TOO_MANY = (
    "SERVER_TOO_MANY_REQUESTS: Too many requests to alter state have been issued. Please slow your request rate or "
    "try again later."
)


@incident()
def router_cert_expired(net, window):
    """A router restarts after its certificates have expired."""
    start, end = window(20 * MINUTE, 90 * MINUTE)
    router = net.rng.choice(net.hosts).routers[0]
    error = (
        "certificate has expired or is not yet valid: current time {now} is after "
        + iso(start - net.rng.uniform(1, 20) * HOUR)
        + "Z"
    )
    router.halt(start - 2, start, "stop")
    net.block(
        start,
        end,
        lambda dialer, _, port: dialer is router and port == "ctrl",
        refused_hello(lambda t, *_: "x509: " + error.format(now=iso(t) + "Z")),
    )
    net.block(start, end, lambda _, listener, port: listener is router, bad_certificate(error, "expired certificate"))

    def log_checks(sim):
        for outage in router.outages:
            if start <= outage.end < end:
                router.log(
                    outage.end + 0.03,
                    CERT_CHECK_FAILED,
                    error="could not determine enrollent extension wait time: client certificate has expired",
                )

    net.afterwards.append(log_checks)
    return Truth(
        f"The certificates of {router.name} have expired. Since a restart, the controllers refuse it and it "
        "exits every 30 seconds.",
        f"Re-enroll {router.name}.",
        cause=r"certificate.{0,120}expired|expired.{0,60}certificate",
        subject=router.pattern,
        evidence="client certificate has expired",
        witnesses=[router],
        topics=("expiry", "clock"),
    )


@incident()
def site_dns_outage(net, window):
    """The DNS resolver of one site fails."""
    start, end = window(20 * MINUTE, 2 * HOUR)
    host = net.rng.choice(net.hosts)
    site, router = host.site, host.routers[0]
    net.block(start, end, lambda dialer, listener, port: dialer.site == site, NO_DNS)
    net.drop(
        start + net.rng.uniform(2, 10) * MINUTE, lambda dialer, listener, port: dialer is router and port == "link"
    )
    for service in net.services_of(host):
        if service.backend.endswith(".internal"):
            service.backend_errors.append((start, end, NO_DNS.text))
    return Truth(
        f"Name resolution fails at site {site}. {host.name} cannot reach the controller, and {router.name} "
        "cannot restore its links.",
        f"Repair the DNS resolver of site {site}.",
        cause=r"\bDNS\b|resolv|name resolution|look ?up",
        subject=f"{site}|{any_of([router, host])}",
        evidence="server misbehaving|temporary failure",
        witnesses=[router, host],
    )


@incident(controllers=(3,))
def quorum_lost(net, window):
    """Two of three controllers are stopped, one after the other."""
    start, end = window(15 * MINUTE, 50 * MINUTE)
    first, second, survivor = net.rng.sample(net.controllers, 3)
    first.halt(start - net.rng.uniform(1, 8) * MINUTE, end + net.rng.uniform(1, 3) * MINUTE, "stop")
    second.halt(start, end, "stop")
    return Truth(
        f"{first.name} and {second.name} were stopped. {survivor.name} alone has no quorum, so nothing can be changed.",
        f"Start {first.name} and {second.name}.",
        cause=r"quorum|majority|no leader|without a leader|leaderless",
        subject=any_of([first, second]),
        evidence="Election timeout reached",
        witnesses=[survivor],
        missing=net.rng.choice([[], [first], [first, second]]),
        topics=("quorum",),
    )


@incident()
def balancer_terminates_tls(net, window):
    """A load balancer in front of the controllers' API starts to terminate TLS with a certificate of its own."""
    start, end = window(15 * MINUTE, 70 * MINUTE)
    failure = bad_certificate("certificate signed by unknown authority", "")._replace(
        alerts=None
    )  # The controller sees no attempt.
    net.block(start, end, lambda dialer, listener, port: port == "api", failure)
    for controller in net.controllers:
        controller.deaf_from, controller.deaf_until = start, end
    return Truth(
        "Something in front of the controllers' API port presents a certificate from another CA. No tunneler "
        "can use the API; routers are not affected.",
        "Make the load balancer pass TLS through.",
        cause=(
            r"unknown (certificate )?authority|(not|n't|un) ?trust|terminat\w+ TLS|TLS.{0,20}(terminat|intercept"
            r"|inspect)|(another|different|wrong) CA"
        ),
        subject=any_of(net.controllers) + r"|controllers?'s?.{0,30}certificate",
        evidence="signed by unknown authority",
        witnesses=[net.clients[-1]],
    )


@incident()
def host_tunneler_stopped(net, window):
    """Someone stops a hosting tunneler and does not start it again."""
    start, end = window(40 * MINUTE, 8 * HOUR)
    host = net.rng.choice(net.hosts)
    services = net.services_of(host)
    host.halt(start, end, "stop")
    return Truth(
        f"{host.name} was stopped, so there are no terminators for {', '.join(service.name for service in services)}.",
        f"Start ziti-edge-tunnel on {host.name}.",
        cause=r"stopped|shut down|not running|no terminators|no host|not hosted|nothing hosts",
        subject=any_of([host] + services),
        evidence="has no terminators",
        witnesses=[host, net.controllers[0]],
    )


@incident()
def router_deleted(net, window):
    """An administrator deletes a router that is in use."""
    start, _ = window(30 * MINUTE, 2 * HOUR, can_end=False)
    host = net.rng.choice(net.hosts)
    router = host.routers[0]
    router.deleted_at = start

    def unknown(t, _, controller):
        controller.log(t, ROUTER_UNKNOWN, routerId=router.id)
        return f"unknown/unenrolled router, routerId: {router.id}"

    net.block(
        start, FOREVER, lambda dialer, _, port: dialer is router and port == "ctrl", refused_hello(unknown), "eof"
    )
    net.drop(start + 0.1, lambda dialer, listener, port: port == "link" and router in (dialer, listener), "eof")
    host.log(start + net.rng.uniform(1, 10), s.C_CHANNEL_REMOVED, router.name)
    for controller in net.controllers:
        controller.log(start, s.ROUTER_DELETING, routerId=router.id)
        controller.log(start + 0.02, ROUTER_DELETED, routerId=router.id)
    net.afterwards.append(lambda sim: sim.cluster.apply(start - 0.01, "*command.DeleteEntityCommand"))
    return Truth(
        f"{router.name} was deleted. It keeps trying to reconnect, and the services of {host.name} have no "
        "terminators.",
        f"Create and enroll {router.name} again.",
        cause=r"delet|unknown|unenrolled|(does|do) not know|removed",
        subject=router.pattern,
        evidence="unknown/unenrolled router",
        witnesses=[net.controllers[0]],
    )


@incident(controllers=(1,))
def identity_disabled(net, window):
    """An administrator disables the identity of a hosting tunneler."""
    start, end = window(30 * MINUTE, 3 * HOUR)
    host, controller = net.rng.choice(net.hosts), net.controllers[0]
    host.logged_out.append((start, end))
    net.drop(start, lambda dialer, listener, port: dialer is host, "eof")
    fields = {
        "authMethod": "cert",
        "authPolicyId": "default",
        "authenticatorId": net.token(10),
        "authenticatorMethod": "cert",
        "fingerprint": net.hex(40),
        "identityId": host.id,
        "disabledAt": iso(start) + "Z",
        "disabledUntil": "forever",
    }
    first = start + net.rng.uniform(1, 10)
    log_session_rejected(host, controller, first)
    for t in net.ticks(10, first, end):  # Each poll finds no session and forces a login.
        if t > first:
            host.log(t, s.C_NO_API_SESSION, api_url(controller))
            host.log(t, s.C_IDENTITY_FAILED, NO_TOKEN, "UNAUTHORIZED")
            host.log(t, s.C_REAUTHENTICATE)
        controller.log(t + 0.05, IDENTITY_DISABLED, fields["disabledAt"], "forever", **fields)
        log_disconnected(host, t + 0.07, "failed to authenticate")
    log_connected(host, end + 0.1)
    return Truth(
        f"The identity of {host.name} ({host.id}) was disabled. It cannot log in, so its services have no terminators.",
        f"Enable the identity of {host.name}.",
        cause=r"disabled",
        subject=host.pattern,
        evidence="identity is disabled",
        witnesses=[controller],
    )


@incident(controllers=(3,))
def controller_disk_full(net, window):
    """The disk of a follower fills up."""
    start, end = window(30 * MINUTE, 6 * HOUR)

    def log_failures(sim):
        leader = sim.cluster.leader_at(start)
        if leader is victim:  # A leader fails differently. Without evidence, the core tries another network.
            return
        index = sim.cluster.index_at(start)
        victim.log(
            start,
            APPLY_FAILED,
            error="write /var/lib/ziti-controller/raft/ctrl-ha.db: no space left on device",
            index=index,
        )
        leader.log(start + 0.1, s.RAFT_PIPELINE_ABORTED, peer=raft_server(victim))
        for t in net.ticks(0.01, start + 0.1, end, factor=2, longest=10.24):
            victim.log(t, APPEND_FAILED, error="write /var/lib/ziti-controller/raft/raft.db: no space left on device")
            leader.log(t + 0.01, s.RAFT_REJECTED, next=index + 1, peer=raft_server(victim))
        leader.log(end + 5, s.RAFT_PIPELINE, peer=raft_server(victim))

    victim = net.rng.choice(net.controllers[1:])
    victim.disk_full.append((start, end))
    net.afterwards.append(log_failures)
    return Truth(
        f"The disk of {victim.name} is full, so it cannot store changes and falls behind the cluster.",
        f"Free space on {victim.name}.",
        cause=r"disk.{0,40}full|no space|out of (disk )?space|full disk",
        subject=victim.pattern,
        evidence="no space left on device",
        witnesses=[victim],
        topics=("disk",),
    )


@incident(controllers=(1,))
def router_clock_reset(net, window):
    """A site router reboots with its clock months behind."""
    start, end = window(20 * MINUTE, 90 * MINUTE)
    router, behind = net.rng.choice(net.hosts).routers[0], net.rng.uniform(60, 150) * DAY
    router.halt(start - 45, start, "stop")
    router.clock_errors.append((start - 1, end, -behind))
    issued = iso(start - net.rng.uniform(10, 50) * DAY) + "Z"
    net.block(
        start,
        end,
        lambda dialer, listener, port: dialer is router,
        bad_certificate("certificate has expired or is not yet valid: current time {now} is before " + issued, ""),
    )
    return Truth(
        f"Since a reboot, the clock of {router.name} is {behind / DAY:.0f} days behind. It rejects the "
        "controller's certificate as not yet valid.",
        f"Set the clock of {router.name} and enable time synchronization.",
        cause=r"clock|system time|\bNTP\b",
        subject=router.pattern,
        evidence="current time .* is before",
        witnesses=[router, net.controllers[0]],
        topics=("clock",),
    )


@incident(controllers=(1,))
def reconnect_storm(net, window):
    """After a restart, more clients reconnect than the controller's TLS handshake rate limiter admits."""
    start, end = window(15 * MINUTE, 45 * MINUTE)
    controller = net.controllers[0]
    controller.halt(start - 40, start, "stop")
    dropped = Failure(
        "read tcp {local}->{addr}: read: connection reset by peer",
        -104,
        "connection reset by peer",
        alerts=(TOO_MANY, TOO_MANY),
    )
    net.block(start, end, lambda dialer, listener, port: listener is controller, dropped, share=0.8)
    for t in net.arrivals(0.5, start, end):
        controller.log(
            t,
            s.HANDSHAKE_FAILED,
            _context=f"tls:0.0.0.0:{net.ports['api']}",
            error=net.rng.choice([TOO_MANY] * 6 + ["EOF", "context deadline exceeded"]),
            remote=f"{net.rng.choice(['192.0.2', '203.0.113'])}.{net.rng.randint(30, 254)}:{net.port()}",
        )
    return Truth(
        f"After a restart, {controller.name} is flooded with reconnecting clients, and its rate limiter drops "
        "most TLS handshakes.",
        "Give the controller more CPU, or tune tls.rateLimiter.",
        cause=r"\A(?=.*(rate.?limit|overload|too many|storm|throttl))(?=.*(handshake|reconnect|connections))",
        subject=controller.pattern + "|the controller",
        evidence="SERVER_TOO_MANY_REQUESTS",
        witnesses=[controller],
    )
