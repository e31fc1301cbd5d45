"""What a healthy network does all day. No interruption lasts longer than about a minute, except a laptop's sleep."""

from . import statements as s
from .model import DAY, FOREVER, HOUR, MINUTE, NO_DNS, Spans
from .render import duration

SCANNER_ERRORS = [
    "EOF",
    "context deadline exceeded",
    "tls: first record does not look like a TLS handshake",
    "tls: client offered only unsupported versions: [302 301]",
    "tls: no cipher suite supported by both client and server",
    "remote error: tls: unknown certificate",
]


def daily(net, low, high):
    return net.arrivals(DAY / net.spread(low, high))


def plan(net, incident_windows):
    """Add harmless interruptions. They keep clear of the incidents and of the end of the logs."""
    rng = net.rng
    busy = [(start - 40 * MINUTE, end + 20 * MINUTE) for start, end in incident_windows] + [
        (net.end - 30 * MINUTE, FOREVER)
    ]

    def quiet(low, high):
        for t in daily(net, low, high):
            if t not in Spans(busy):
                busy.append((t - 10 * MINUTE, t + 10 * MINUTE))
                yield t

    for t in quiet(0.5, 2):
        node = rng.choice(net.controllers + net.routers + net.hosts)
        node.halt(t, t + rng.choice([rng.uniform(1, 3), rng.uniform(20, 50)]), "stop")
    for t in quiet(0.5, 3):
        rng.choice(net.services).backend_errors.append((t, t + rng.uniform(15, 60), "connection refused"))
    for t in quiet(0.5, 3):
        ends = set(rng.choice(net.links))
        net.drop(t, lambda dialer, listener, port, ends=ends: {dialer, listener} == ends)
    for t in quiet(0.3, 1.5):  # A NAT gateway forgets its connections.
        site = rng.choice(net.sites)
        net.drop(t, lambda dialer, listener, port, site=site: dialer.site == site and listener.site != site)
    for laptop in net.clients:
        if laptop.laptop:
            _sleep(net, laptop)


def _sleep(net, laptop):
    t = net.start + net.spread(20 * MINUTE, 4 * HOUR)
    while t < net.end:
        wake = t + (net.rng.uniform(8, 13) * HOUR if t % DAY > 17 * HOUR else net.spread(10 * MINUTE, 2 * HOUR))
        laptop.halt(t, wake, "sleep")
        net.block(wake, wake + net.rng.uniform(0, 15), lambda dialer, listener, port: dialer is laptop, NO_DNS)
        t = wake + net.spread(HOUR, 5 * HOUR)


def write(sim):
    net = sim.net
    for node, port in [(c, "api") for c in net.controllers] + [(r, "edge") for r in net.public_routers]:
        _scanners(net, node, port)
    for router in net.routers:
        _circuits(sim, router)
    for router in net.rng.sample(net.routers, net.rng.randint(0, 2)):
        _subscriptions(sim, router)
    for channel in sim.stranger_channels:
        _other_users(sim, channel)
    for controller in net.controllers:
        _logins(net, controller)


def _scanners(net, node, port):
    def fail(t, remote, error):
        if t < node.deaf_from or t >= node.deaf_until:
            node.log(
                t,
                s.HANDSHAKE_FAILED,
                _context=f"tls:0.0.0.0:{net.ports[port]}",
                error=error,
                remote=f"{remote}:{net.port()}",
            )

    if net.rng.random() < 0.4:  # A monitor that only opens the port.
        for t in net.ticks(net.rng.choice([5, 10]) * MINUTE):
            fail(t, "198.51.100.4", "EOF")
    for t in daily(net, 3, 60):
        remote = f"203.0.113.{net.rng.randint(1, 254)}"
        for i in range(net.rng.choice([1, 1, 1, 2, 5, 12])):
            fail(t + i * 0.4, remote, net.rng.choice(SCANNER_ERRORS))


def _circuits(sim, router):
    net = sim.net
    for start in daily(net, 0.5, 3):
        circuit = net.token(22)
        for t in net.ticks(MINUTE, start, start + net.spread(MINUTE, 15 * MINUTE)):
            for controller, _ in sim.controllers_of(router, t)[:1]:
                router.log(
                    t,
                    s.CIRCUIT_IDLE,
                    circuitId=circuit,
                    ctrlId=controller.id,
                    idleThreshold=duration(60),
                    idleTime=duration(int(t - start) + 87),
                )
                router.log(t, s.IDLE_CONFIRMED, circuitCount=1, ctrlId=controller.id)
    for t in daily(net, 2, 20):
        circuit, source = net.token(22), net.token(4)
        for controller, _ in sim.controllers_of(router, t)[:1]:
            router.log(
                t,
                s.PAYLOAD_DROPPED,
                _context=f"{{c/{circuit}|@/{source}}}<{'Terminator' if router.site else 'Initiator'}>",
                circuitId=circuit,
                error=f"cannot forward payload, no forward table for circuit={circuit} src={source}",
                origin=int(bool(router.site)),
                seq=net.rng.randint(1, 900),
            )
            router.log(t + net.rng.uniform(1, 15), s.FAULTS_REPORTED, circuitCount=1, ctrlId=controller.id)


def _subscriptions(sim, router):
    for t in sim.net.ticks(330):
        for controller, _ in sim.controllers_of(router, t)[:1]:
            index = sim.cluster.index_at(t)
            router.log(t, s.SUBSCRIPTION_EXPIRED, ctrlId=controller.id, prevCtrlId=controller.id)
            router.log(t, s.SUBSCRIBED, ctrlId=controller.id, currentIndex=index, renew=True)
            controller.log(t + 0.01, s.SUBSCRIPTION_RECEIVED, index=index, routerId=router.id, timelineId="")


def _other_users(sim, channel):
    """Users whose logs nobody collects close their laptops and come back with stale sessions."""
    net, router = sim.net, channel.listener
    for t in daily(net, 5, 40):
        label = f"ch{{edge}}->u{{classic}}->i{{ziti-sdk-c[0]@user-{net.rng.randint(1, 80):03}/{net.token(4)}}}"
        reason = net.rng.choice(["connection timed out", "connection reset by peer"])
        if t in sim.online[router]:
            router.log(
                t,
                s.MULTI_RX_ERROR,
                _context=label,
                error=(
                    f"read tcp {router.address('edge')}->192.0.2.{net.rng.randint(40, 250)}:{net.port()}: read: "
                    f"{reason}"
                ),
            )
    for t in daily(net, 1, 10) if not net.clustered else ():
        token = net.uuid()
        for controller, label in sim.controllers_of(router, t):
            controller.log(t, s.INVALID_SESSION, error="invalid session", operation="create.circuit", token=token)
            controller.log(
                t,
                s.REQUEST_REFUSED,
                _context=label,
                error="invalid session",
                operation="create.circuit",
                routerId=router.id,
                token=token,
            )
            router.log(
                t + 0.01,
                s.DIAL_FABRIC_FAILED,
                _context=channel.label,
                chSeq=4,
                connId=2,
                edgeSeq=0,
                error="invalid session",
                token=token,
                type="EdgeConnectType",
            )


def _logins(net, controller):
    def reachable(t):
        return not any(
            b.start <= t < b.end and b.share == 1 and b.matches(net.stranger, controller, "api") for b in net.blocks
        )

    for start in filter(reachable, daily(net, 0.3, 3)):
        ids = {
            "authenticatorId": net.token(9),
            "identityId": net.token(9),
            "username": net.rng.choice(["admin", "ops", "netadmin"]),
        }
        for i in range(net.rng.randint(1, 2)):
            controller.log(start + 9 * i, s.WRONG_PASSWORD, authMethod="password", authPolicyId="default", **ids)
    for t in filter(reachable, daily(net, 0.3, 4)):
        log_jwt_failure(controller, t, "token has invalid claims: token is expired")


def log_jwt_failure(controller, t, error):
    controller.log(t, s.JWTS_FAILED, 1, "primary", authMethod="ext-jwt")
    controller.log(
        t,
        s.JWT_FAILED,
        0,
        authMethod="ext-jwt",
        error="jwt failed to parse: " + error,
        expectedAudience="",
        issuer="",
        tokenAudiences="",
    )
