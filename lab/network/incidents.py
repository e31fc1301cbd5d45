"""Incident kinds. Each one imposes a single cause on the network and returns the truth about it."""

import re

from netgen import statements as s
from netgen.model import FOREVER, HOUR, MINUTE, NO_ROUTE, REFUSED, TIMEOUT, bad_certificate
from netgen.noise import log_jwt_failure
from netgen.render import iso
from netgen.scenario import Truth, any_of, incident
from netgen.simulation import RESTART_DELAY, log_hosting

ACCEPT_FAILED = s.transport("error", "tls/listener.go:289", "(*sharedListener).runAccept", "accept failed, exiting")
JWKS_FAILED = s.ziti(
    "error",
    "controller/model/authenticator_mod_ext_jwt.go:300",
    "(*AuthModuleExtJwt).pubKeyLookup",
    "error attempting to resolve extJwtSigner certificate used for signing",
)


@incident()
def controller_cert_expired(net, window):
    """The server certificates of all controllers expire."""
    start, end = window(15 * MINUTE, 70 * MINUTE)
    failure = bad_certificate(
        "certificate has expired or is not yet valid: current time {now} is after " + iso(start) + "Z",
        "expired certificate",
    )
    net.block(start, end, lambda dialer, listener, port: listener in net.controllers, failure)
    if end < FOREVER:  # The new certificates take effect with a restart.
        for i, controller in enumerate(net.controllers):
            controller.halt(end + 40 * i, end + 40 * i + 2, "stop")
    return Truth(
        "The controllers' server certificates expired. Tunnelers cannot use the API; established control "
        "channels survive.",
        "Renew the controllers' server certificates.",
        cause=r"certificate.{0,120}expired|expired.{0,60}certificate",
        subject=any_of(net.controllers) + r"|controllers?'s?.{0,30}certificate",
        evidence="x509: certificate has expired|tls: expired certificate",
        witnesses=[net.rng.choice([net.controllers[0], net.clients[-1]])],
        topics=("expiry", "clock"),
    )


@incident()
def site_uplink_down(net, window):
    """One site loses its Internet connection. Its router and host keep running."""
    start, end = window(20 * MINUTE, 2 * HOUR)
    host = net.rng.choice(net.hosts)
    site, router = host.site, host.routers[0]
    net.block(
        start,
        end,
        lambda dialer, listener, port: (dialer.site == site) != (listener.site == site),
        net.rng.choice([TIMEOUT, NO_ROUTE]),
        "silence",
    )
    return Truth(
        f"Site {site} lost its uplink. {router.name} and {host.name} reach nothing outside; the services of the "
        "site are unavailable.",
        f"Restore the network connection of site {site}.",
        cause=(
            r"uplink|network (outage|path|connect)|(lost|no|its) (network|internet)|cut off|isolated|(cannot"
            r"|could not|can't) reach|unreachable|no route"
        ),
        subject=f"{site}|{router.pattern}",
        evidence="reconnection attempt|request.*failed: -11[03]",
        witnesses=[router, host, net.controllers[0]],
    )


@incident()
def controller_oom(net, window):
    """One controller is killed repeatedly for lack of memory."""
    start, end = window(40 * MINUTE, 4 * HOUR)
    victim, t, kills = net.rng.choice(net.controllers), start, 0
    victim.format = net.rng.choice(["journal", "journal-iso"])
    period = min(net.rng.uniform(4, 9) * MINUTE, (min(end, net.end) - start) / 6)
    while t < min(end, net.end):
        victim.halt(t, t + RESTART_DELAY + net.rng.uniform(0, 4), "oom")
        t, kills = t + period * net.rng.uniform(0.7, 1.1), kills + 1
    return Truth(
        f"The kernel killed {victim.name} {kills} times for lack of memory, and systemd restarted it each time.",
        f"Give {victim.name} more memory, or find what consumes it.",
        cause=r"out of memory|\bOOM|memory limit|lack of memory",
        subject=victim.pattern,
        evidence="OOM killer",
        witnesses=[victim],
        topics=("memory",),
    )


@incident()
def link_port_blocked(net, window):
    """A firewall change blocks the link port of one public router."""
    start, end = window(40 * MINUTE, 8 * HOUR)
    dialer = net.rng.choice(net.hosts).routers[0]
    victim = net.rng.choice([listener for router, listener in net.links if router is dialer])
    net.block(start, end, lambda _, listener, port: listener is victim and port == "link", TIMEOUT, "silence")
    return Truth(
        f"A firewall drops connections to port {net.ports['link']} of {victim.name}. The router itself runs and "
        "serves clients.",
        f"Open port {net.ports['link']} of {victim.name}.",
        cause=r"link.*(firewall|blocked|dropped|filter)|(firewall|blocked).*link",
        subject=victim.pattern,
        evidence="error dialing link.*i/o timeout|i/o timeout.*error dialing link",
        witnesses=[dialer, net.controllers[0]],
    )


@incident()
def backend_stopped(net, window):
    """The server behind one service stops."""
    start, end = window(40 * MINUTE, 8 * HOUR)
    service = net.rng.choice(net.services)
    service.backend_errors.append((start, end, "connection refused"))
    return Truth(
        f"Nothing listens on {service.backend}:{service.port}, the server behind {service.name} (hosted by "
        f"{service.host.name}).",
        f"Start the server behind {service.name}.",
        cause=r"refus|not listening|nothing listens|(backend|server|application) (is |was )?(down|stopped)",
        subject=f"{service.pattern}|{re.escape(service.backend)}:{service.port}",
        evidence="connect to .* failed: connection refused",
        witnesses=[service.host],
    )


@incident()
def bind_policy_deleted(net, window):
    """An administrator deletes the policy that lets a tunneler host one service."""
    start, end = window(HOUR, 8 * HOUR)
    service = net.rng.choice(net.services)
    service.dial_gap = min(service.dial_gap, 4 * MINUTE)
    noticed = net.rng.uniform(1, 10)  # at the next poll
    service.unbound.append((start, end + noticed))
    service.host.log(start + noticed, s.C_SERVICE_UNAVAILABLE, service.name)
    service.host.log(start + noticed, s.C_SERVICE_REMOVED, service.name, service.id)
    log_hosting(service, end + noticed)

    def log_changes(sim):
        sim.cluster.apply(start - 0.05, "*command.DeleteEntityCommand")
        if end < FOREVER:
            sim.cluster.apply(
                end, "*command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.ServicePolicy]"
            )

    net.afterwards.append(log_changes)
    return Truth(
        f"{service.host.name} lost its permission to bind {service.name}. It still runs, but the service has no "
        "terminators.",
        f"Restore the Bind policy for {service.name}.",
        cause=r"polic(y|ies)|permission|withdrawn|lost access|no longer (has access|allowed|authorized)",
        subject=service.pattern,
        evidence=f"{service.id} has no terminators",
        witnesses=[service.host, net.controllers[0]],
    )


@incident()
def jwks_unreachable(net, window):
    """The identity provider rotates its key while the controllers cannot fetch its JWKS."""
    start, end = window(30 * MINUTE, 6 * HOUR)
    provider = "login." + net.domain.removeprefix("ziti.")
    issuer, kid, signer = f"https://{provider}/realms/staff", net.token(43), net.token(22)
    address = "203.0.113.250"
    failure = net.rng.choice([TIMEOUT, REFUSED, NO_ROUTE]).go.format(addr=address + ":443")
    for t in net.arrivals(net.rng.uniform(1, 3) * MINUTE, start, end):
        controller = net.rng.choice(net.controllers)
        controller.log(
            t,
            JWKS_FAILED,
            error=f'could not resolve jwks endpoint: Get "{issuer}/protocol/openid-connect/certs": {failure}',
            extJwtSignerId=signer,
            extJwtSignerName="staff-sso",
            issuer=issuer,
            kid=kid,
            method="ext-jwt",
        )
        log_jwt_failure(
            controller,
            t,
            f"token is unverifiable: error while executing keyfunc: kid [{kid}] not found for issuer [{issuer}]",
        )
    return Truth(
        f"The controllers cannot fetch the signing keys from {provider}, so every single sign-on login fails.",
        f"Let the controllers reach {provider}:443.",
        cause=r"JWKS|signing keys?|(fetch|download|load).{0,40}keys",
        subject=f"{re.escape(provider)}|{re.escape(address)}|staff-sso|{signer}",
        evidence="could not resolve jwks endpoint",
        witnesses=[net.controllers[0]],
    )


@incident()
def router_out_of_files(net, window):
    """A site router runs out of file descriptors, and its edge listener stops accepting until a restart."""
    start, end = window(40 * MINUTE, 6 * HOUR)
    host = net.rng.choice(net.hosts)
    router, port = host.routers[0], net.ports["edge"]
    router.log(
        start,
        ACCEPT_FAILED,
        _context=f"tls:0.0.0.0:{port}",
        error=f"accept tcp [::]:{port}: accept4: too many open files",
    )
    router.log(start, s.LISTENER_EXITED, _context=f"tls:0.0.0.0:{port}")
    net.block(
        start, end, lambda _, listener, name: listener is router and name == "edge", TIMEOUT
    )  # The socket stays open.
    net.drop(start + net.rng.uniform(1, 10) * MINUTE, lambda dialer, listener, _: dialer is host)
    if end < FOREVER:
        router.halt(end - 2, end, "stop")
    return Truth(
        f"{router.name} ran out of file descriptors and stopped accepting on its edge port. {host.name} cannot "
        "reconnect, so its services are down.",
        f"Restart {router.name} and raise its limit of open files.",
        cause=r"file descriptors?|open files|NOFILE|ulimit",
        subject=router.pattern,
        evidence="too many open files",
        witnesses=[router, host],
        repeats=False,
    )


@incident(controllers=(3,))
def partial_upgrade(net, window):
    """One controller is upgraded, which makes the cluster read-only. A restarted host cannot register its services."""
    start, end = window(40 * MINUTE, 4 * HOUR)
    host, (first, *others) = net.rng.choice(net.hosts), net.rng.sample(net.controllers, 3)
    first.halt(start - 8, start - 1, "stop")
    first.upgrade = (start - 1, "v1.6.9")
    host.halt(start - 25, start + 20, "stop")
    net.read_only.append(
        (start, end, "unable to execute command. In a readonly state: different versions detected in cluster")
    )
    first.log(start, s.READ_ONLY, others[0].id, "v1.6.8", "v1.6.9")
    for i, other in enumerate(others):
        other.log(start, s.READ_ONLY, first.id, "v1.6.9", "v1.6.8")
        if end < FOREVER:
            stopped = end - 60 * (1 - i)
            other.halt(stopped, stopped + 6, "stop")
            other.upgrade = (stopped, "v1.6.9")
    first.log(end + 0.01, s.READ_WRITE)
    return Truth(
        f"{first.name} runs v1.6.9 and its peers v1.6.8, so the cluster is read-only. {host.name} cannot create "
        "terminators.",
        "Bring all controllers to the same version.",
        cause=r"(different|mixed|mismatch\w*|same) versions?|version mismatch|versions? differ",
        subject=first.pattern + r"|1\.6\.9",
        evidence="In a readonly state",
        witnesses=[others[0]],
    )


@incident()
def router_machine_dead(net, window):
    """The machine of one site router loses power."""
    start, end = window(30 * MINUTE, 4 * HOUR)
    host = net.rng.choice(net.hosts)
    router = host.routers[0]
    router.halt(start, end, "power")
    return Truth(
        f"The machine of {router.name} went down. {host.name} has no other router, so its services are unavailable.",
        f"Bring the machine of {router.name} back.",
        cause=(
            r"\b(down|offline|gone|disconnected|unreachable|not running|stopped)\b|(does|did) not (answer|respond)"
            r"|(cannot|could not) reach"
        ),
        subject=router.pattern,
        evidence="connect timeout|no online terminators",
        witnesses=[host, net.controllers[0]],
        missing=[router] if end == FOREVER else [],
    )
