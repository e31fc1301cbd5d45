"""Eight faults after a rollout, and two harmless situations. Load them with gen-network --extra.

The statements are those of ziti 1.6.8 and ziti-edge-tunnel 1.18.7, unless noted. The labels are model-labelled.
"""

import json
import re

from netgen import statements as s
from netgen.cluster import state_field
from netgen.connections import BUILD, raft_server
from netgen.model import DAY, FOREVER, HOUR, MINUTE, NO_DNS, Failure, Outage, Service, bad_certificate
from netgen.polling import api_url, log_disconnected, log_session_rejected
from netgen.render import Typed, duration
from netgen.scenario import any_of, incident
from netgen.simulation import Simulation, log_hosting
from netgen.traffic import Traffic
from netgen.trial import (
    RAW,
    Label,
    busy,
    erase,
    hook,
    in_container,
    is_down,
    is_down_now,
    restart,
    spare_unless_fatal,
    when,
)

ZITI_2 = s._go("github.com/openziti/ziti/v2")
CREATE = "*command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.%s]"
FILE_CHANGED = s.identity(
    "info",
    "identity_watcher.go:65",
    "(*ID).startWatching.func1",
    'identity file watcher received event, queuing reload: WRITE         "%s"',
)
UNHANDLED = s.ziti(
    "error",
    "controller/api/responder.go:133",
    "(*ResponderImpl).RespondWithError.func1",
    "unhandled error returned to REST API",
)
UNMAPPED = s.c_sdk("WARN", "ziti_ctrl.c:84", "code_to_error", "unmapped error code: %s")
NO_BIND_SESSION = s.c_sdk(
    "WARN", "bind.c:272", "session_cb", "server[0.%d](%s) failed to get session for service[%s]: %d/%s"
)
NO_ACCEPTOR = s.channel(
    "warning",
    "accept_dispatcher.go:80",
    "(*UnderlayDispatcher).Run",
    "incoming request didn't have type header, and no default acceptor defined. closing connection",
)
CONTROLLER_TOO_OLD = ZITI_2(
    "error",
    "router/handler_ctrl/bind.go:105",
    "(*bindHandler).BindChannel",
    "controller does not support JWT format legacy sessions, use with controller versions 2.0+",
)
HOST_CONFIG = s.tunnel_cbs(
    "INFO", "ziti_tunnel_cbs.c:483", "new_ziti_host", "creating host for service[%s] with host.v1 = %s"
)
NO_AUTHENTICATOR = s.ziti(
    "error",
    "controller/model/authenticator_mod_cert.go:232",
    "(*AuthModuleCert).Process",
    "failed to find authenticator by fingerprint",
)
FLUSH_FAILED = s.ziti(
    "error",
    "controller/model/api_session_manager.go:211",
    "(*ApiSessionManager).heartbeatFlush",
    "could not flush heartbeat activity: %s",
)
RENEWAL_DUE = s.ziti(
    "info", "router/state/certchecker.go:137", "(*CertExpirationChecker).Run", "waiting %s to renew certificates"
)
RENEWAL_SENT = s.ziti(
    "info",
    "controller/handler_edge_ctrl/extend_enrollment.go:152",
    "(*ExtendEnrollmentHandler).HandleReceive.func1",
    "enrollment certificate response sent",
)
RENEWED = s.ziti(
    "info",
    "router/state/extendEnrollmentCerts.go:125",
    "(*extendEnrollmentCertsHandler).HandleReceive.func1",
    "enrollment extension done",
)


def names(items):
    return ", ".join(item.name for item in items)


def laptops_of(net):
    return [client for client in net.clients if client.laptop]


def under_systemd(node):
    node.format, node.formatter = node.net.rng.choice(["journal", "journal-iso"]), "json"


def keep_awake(net, start, end, but=lambda laptop: []):
    """From start to end, a laptop has only the outages that but(laptop) returns."""

    @hook(net, Simulation, "run")
    def _(sim, usual):
        for laptop in laptops_of(net):
            wakes = {o.end for o in laptop.outages if o.end > start and o.start < end}
            net.blocks = [b for b in net.blocks if not (b.failure is NO_DNS and b.start in wakes)]
            laptop.outages = sorted([o for o in laptop.outages if o.end not in wakes] + but(laptop))
        return usual()


def only_way_in(net):
    """Return a public router, and a host whose site has no other link."""
    host, router = net.rng.choice(net.hosts), net.clients[-1].routers[0]
    net.links = [link for link in net.links if link[0] is not host.routers[0]] + [(host.routers[0], router)]
    busy(net.services_of(host))
    return router, host


def log_config_loaded(router, t):
    router.log_always(t, s.CSR_LOADED)
    router.log_always(t, s.HEARTBEAT_DEFAULT)


def log_session_refused(traffic, t, laptop, service, code, message, result):
    number = traffic.connection_ids[laptop] = traffic.connection_ids.get(laptop, 40) + 1
    conn = f"conn[0.{number}/{traffic.net.token(8)}/Connecting]({service.name})"
    laptop.log(t, s.C_API_ERROR, api_url(traffic.sim.pollers[laptop].controller), "/sessions", code, message)
    laptop.log(t, s.C_NO_DIAL_SESSION, conn, service.name, code, message)
    laptop.log(t, s.C_DIAL_FAILED, result)


def new_service(net, start, end, hosted_from):
    """Create a service for the laptops at `start`.
    Its host learns of it at `hosted_from`; it gets a terminator at `end`."""
    host, (name, port) = (
        net.rng.choice(net.hosts),
        net.rng.choice([("helpdesk", 8080), ("timesheets", 443), ("jump-rdp", 3389)]),
    )
    service = Service(name, net.token(22), host, host.ip.rsplit(".", 1)[0] + ".9", port, 100, unbound=[(-FOREVER, end)])
    net.services.append(service)
    keep_awake(net, start - HOUR, end + HOUR)

    @hook(net, Traffic, "record")
    def _(traffic, usual, t, client, dialed):
        return dialed is service and (t < start + 30 or bool(client and not client.laptop)) or usual(t, client, dialed)

    def write(sim):
        for i, entity in enumerate(("Config", "Config", "EdgeService", "ServicePolicy", "ServicePolicy")):
            sim.cluster.apply(start - 3 + 0.4 * i, CREATE % entity)
        intercept = {"addresses": [name + ".ziti"], "portRanges": [{"high": port, "low": port}], "protocols": ["tcp"]}
        for laptop in laptops_of(net):
            t = start + net.rng.uniform(0, 9)
            laptop.log(t, s.C_INTERCEPT_CONFIG, name, json.dumps(intercept, separators=(",", ":")))
            laptop.log(t, s.C_DNS_ENTRY, name + ".ziti", f"100.64.0.{2 + len(net.services)}")
            laptop.log(t, s.C_INTERCEPTING, name)
            laptop.log(t, s.C_SERVICE_ADDED, name, service.id)
        erase(host, net.start, hosted_from, containing=name)
        config = {"address": service.backend, "port": port, "protocol": "tcp"}
        host.log(hosted_from, HOST_CONFIG, name, json.dumps(config, separators=(",", ":")))
        log_hosting(service, hosted_from)

    net.afterwards.append(write)
    return service


def refused_logins(net, start, end, fingerprint, ip):
    """Write the controller's side of the logins with a certificate that it does not know.
    Return (time, backoff) pairs."""
    controller, t, attempts = net.controllers[0], start, []
    while t < min(end, net.end):
        context = {
            "authorType": "unattributed",
            "src.auth": "edge",
            "src.local": f"{controller.host}:{net.ports['api']}",
        }
        context.update({"src.method": "POST", "src.remote": f"{ip}:{net.port()}", "src.type": "rest"})
        change = Typed(context, f"map[{' '.join(f'{k}:{v}' for k, v in context.items())}]")
        controller.log(t, NO_AUTHENTICATOR, authMethod="cert", changeContext=change, fingerprint=fingerprint)
        attempts.append((t, net.rng.uniform(0, 5 * 2 ** min(2 * len(attempts) + 2, 5))))
        t = min(
            t + attempts[-1][1] + 0.05, start + 10.002 * ((t - start + 0.1) // 10.002 + 1)
        )  # Each poll forces a login.
    return attempts


@incident(controllers=(3,))
def certificates_renewed_without_restart(net, window):
    """A job renews the certificates of running controllers.
    They sign new service tokens with a key ID that nobody has stored.

    Source: openziti/ziti#4116; env/appenv.go:140 and 254; session_manager.go:211; handler_edge_ctrl/common.go:242.
    """
    start, end = when(net, window, 25, 29)
    kids = {controller: net.hex(40) for controller in net.controllers}
    logins = {laptop: start + net.rng.uniform(2, 12) * MINUTE for laptop in laptops_of(net)[:2]}
    keep_awake(
        net, start - HOUR, end + HOUR, lambda x: [Outage(logins[x] - 45, logins[x], "stop")] if x in logins else []
    )
    busy(net.services, 80)
    for i, controller in enumerate(net.controllers):
        for j, file in enumerate(("server", "server", "client", "client")):
            controller.log(start + 4 * i + 0.1 * j, FILE_CHANGED, f"pki/{controller.name}/certs/{file}.chain.pem")
        controller.log(start + 4 * i + 1, s.RELOADING)
        restart(controller, end - 60 + 30 * i)

    @hook(net, Traffic, "create_circuit")
    def _(traffic, usual, t, circuit, client, *rest):
        fresh = t > logins.get(client, FOREVER) if client else net.rng.random() < 0.3 + (t - start) / HOUR
        if not (start + 10 < t < end and fresh):
            return usual(t, circuit, client, *rest)
        signer = traffic.sim.pollers[client].controller if client else net.rng.choice(net.controllers)
        return t, "token is unverifiable: error while executing keyfunc: invalid kid: " + kids[signer]

    return Label(
        "All three controllers reloaded renewed certificates without a restart. They sign new service tokens under "
        "the new key IDs, which are published only when a peer connects or the leader changes, so every controller "
        "rejects those tokens.",
        "Restart the controllers one at a time, and make the renewal job do so. Do not re-enroll anything or change"
        " a JWT signer.",
        cause=r"\A(?=.*certificate)(?=.*(renew|reload|rotat|replac|chang))",
        subject=any_of(net.controllers) + "|controllers",
        evidence="invalid kid",
        witnesses=[*net.controllers, net.clients[0]],
        never=(r"identity provider|external JWT signer",),
        events=(
            (start, "certificates rewritten and reloaded"),
            *((t, f"{x.name} logs in anew after an ordinary reboot") for x, t in logins.items()),
            (end, "rolling restart finished"),
        ),
    )


@incident(controllers=(1,))
def standalone_volume_full(net, window):
    """Database snapshots fill the volume of a single controller on Kubernetes.
    Logins and new sessions fail; cached ones work.

    Source: the Helm chart's /persistent volume; api/responder.go:133; session_manager.go:285;
    ziti-sdk-c ziti_ctrl.c:84.
    """
    start, end = when(net, window, 22, 28)
    controller, woke, cached = net.controllers[0], start - 3 * MINUTE, set()
    error = "write /persistent/ctrl.db: no space left on device"
    in_container(controller)
    spare_unless_fatal(controller)
    keep_awake(
        net, start - 2 * HOUR, end + HOUR, lambda x: [Outage(woke - HOUR, woke, "sleep")] if x is net.clients[0] else []
    )
    busy(net.services, 90)

    @hook(net, Traffic, "dial")
    def _(traffic, usual, t, client, service):
        if client is net.clients[0] and woke < t < start:
            cached.add(service)
        needs_session = client is net.clients[0] and service not in cached if client else net.rng.random() < 0.5
        if not (start <= t < end and needs_session):
            return usual(t, client, service)
        controller.log(t, UNHANDLED, error=error, uri="/edge/client/v1/sessions")
        if client:
            client.log(t + 0.02, UNMAPPED, "UNHANDLED")
            log_session_refused(
                traffic, t + 0.02, client, service, "UNHANDLED", "An unhandled error occurred", "WTF: programming error"
            )
        return False

    for t in net.ticks(90, start, end):
        controller.log(t, FLUSH_FAILED, error)
    for t in net.arrivals(40, start, end):
        controller.log(t, UNHANDLED, error=error, uri="/edge/client/v1/authenticate?method=cert")
    return Label(
        f"The volume /persistent of {controller.name} filled up with nightly database snapshots. The controller ran "
        "on, but could not store logins or new sessions.",
        "Delete old snapshots or enlarge the volume, and prune snapshots from now on. No restart is needed.",
        cause=r"(disk|volume).{0,40}full|no space|out of (disk )?space|full disk",
        subject=controller.pattern,
        evidence="no space left on device",
        witnesses=[controller, net.clients[0]],
        topics=("disk",),
        never=(is_down(controller),),
        events=((start, "volume full"), (end, "old snapshots deleted")),
    )


@incident()
def router_ingress_without_passthrough(net, window):
    """ingress-nginx is upgraded without --enable-ssl-passthrough. It answers for a public router, which stays online.

    Source: the router chart's README.
    nginx refuses the ALPN names of ziti; the Go SDK sends none and gets the default certificate.
    """
    start, end = when(net, window, 40, 80)
    net.ports.update(edge=443, link=443)
    router, host = only_way_in(net)
    in_container(router)
    spare_unless_fatal(router)
    router.deaf_from, router.deaf_until = start, end
    no_alpn = Failure(
        "remote error: tls: no application protocol",
        -103,
        "software caused connection abort",
        tls="tlsv1 alert no application protocol",
    )
    wrong_name = bad_certificate("certificate is valid for ingress.local, not {host}", "")._replace(alerts=None)
    net.block(
        start, end, lambda dialer, listener, _: listener is router and dialer.program != "go-tunnel", no_alpn, "eof"
    )
    net.block(
        start, end, lambda dialer, listener, _: listener is router and dialer.program == "go-tunnel", wrong_name, "eof"
    )
    net.afterwards.append(lambda sim: erase(router, start + 1, end, s.MULTI_RX_ERROR, s.DIAL_FABRIC_FAILED))
    return Label(
        f"The ingress in front of {router.name} terminated TLS itself. No link or client got through to the router, "
        "which stayed online and whose own certificate is fine.",
        "Enable SSL passthrough in the ingress controller. Do not reissue the router's certificate.",
        cause=r"pass.?through|ingress(?!\.local)|proxy|balancer|terminat\w+ TLS",
        subject=router.pattern,
        evidence="no application protocol",
        witnesses=[router, host.routers[0], net.clients[-1], *net.controllers],
        never=(is_down(router), is_down(host)),
        events=(
            (start, "ingress controller replaced"),
            (end, "passthrough enabled; links return within their backoff of five minutes"),
        ),
    )


@incident(controllers=(1,))
def router_upgraded_before_controller(net, window):
    """A routine package upgrade takes a site router to 2.0.3 while the controller runs 1.6.8. It gives up every 33 s.

    Source: the changelog of 2.0, "Router Compatibility"; 2.0.3 handler_ctrl/bind.go:103, env/ctrls.go:331;
    accept_dispatcher.go:80.
    """
    shift = (1790000000 - net.start) // DAY * DAY  # to after the release
    net.start, net.end, window.earliest = net.start + shift, net.end + shift, window.earliest + shift
    start, _ = when(net, window, 30, 45, ongoing=True)
    host, controller = net.rng.choice(net.hosts), net.controllers[0]
    router = host.routers[0]
    under_systemd(router)
    restart(router, start)
    router.upgrade = (start - 1, "v2.0.3")
    busy(net.services_of(host))
    failure = Failure(f"controller {controller.id} does not support JWT format legacy sessions", 0, "")
    net.block(start - 1, FOREVER, lambda dialer, _, port: dialer is router and port == "ctrl", failure)
    line_numbers = {
        s.ROUTER_STARTING: 79,
        s.ROUTER_LISTENING: 861,
        s.ROUTER_ENDPOINTS: 872,
        s.ROUTER_GIVES_UP: 893,
        s.CTRL_DIAL_STARTING: 287,
        s.CTRL_DIAL_FAILED: 282,
        s.EDGE_REFUSED: 277,
    }

    def write(sim):
        revision, built = "e86e337a1f36", "2026-08-20T19:41:33Z"
        later = [e for e in router.entries if e[0] >= start and e[1].language == "go"]
        router.entries = [e for e in router.entries if e[0] < start or e[1].language != "go"]
        for t, statement, text, fields in (e for e in later if e[1] in line_numbers):
            if statement == s.ROUTER_STARTING:
                fields.update({"revision": revision, "build-date": built, "go-version": "go1.26.1"})
            elif statement == s.ROUTER_ENDPOINTS:
                text += ", 0 controller details"
            elif statement == s.CTRL_DIAL_STARTING:
                fields = {"ctrlId": "", "detail": {"endpoints": [{"address": fields["endpoint"]}]}}
            elif statement == s.CTRL_DIAL_FAILED:
                fields.update(ctrlId="", detail={"endpoints": [{"address": fields["endpoint"]}]})
                controller.log(t - 0.008, NO_ACCEPTOR)
                router.log_always(t, CONTROLLER_TOO_OLD, ctrlId=controller.id)
            place = (
                statement.place.removeprefix("github.com/openziti/ziti/").split(":")[0] + f":{line_numbers[statement]}"
            )
            router.entries.append(
                (t, ZITI_2(statement.level, place, statement.func.replace("func2", "func1"), ""), text, fields)
            )
        old, new = f"v2.0.3|{BUILD['revision']}|2025-09-04T15:21:07Z", f"v2.0.3|{revision}|{built}"
        host.entries = [(t, statement, text.replace(old, new), fields) for t, statement, text, fields in host.entries]

    net.afterwards.append(write)
    return Label(
        f"{router.name} was upgraded to 2.0.3, which does not work with a 1.6 controller. It rejects "
        f"{controller.name} at every attempt and exits every 33 s. It also turns {host.name} away, because it knows "
        "no sessions.",
        f"Put {router.name} back to 1.6 and hold the package. Upgrade the controller before any router.",
        cause=r"version|upgrad|newer|older|\b2\.0",
        subject=router.pattern,
        evidence=r"use with controller versions 2\.0",
        witnesses=[router, controller, host],
        never=(is_down_now(controller), is_down_now(host)),
        events=((start, "package upgraded and router restarted"),),
    )


@incident()
def new_service_without_router_policy(net, window):
    """A new service matches no service edge router policy.
    Neither its host nor its users get a session; the controller logs nothing.

    Source: session_manager.go:192 and 277; ziti-sdk-c bind.c:272 and connect.c:489.
    """
    start, end = when(net, window, 40, 100)
    service = new_service(net, start, end, start + 2)
    host, code = service.host, "NO_EDGE_ROUTERS_AVAILABLE"
    message = "No edge routers are assigned and online to handle the requested connection"
    spare_unless_fatal(host, *host.routers)

    @hook(net, Traffic, "dial")
    def _(traffic, usual, t, client, dialed):
        if dialed is not service or t >= end:
            return usual(t, client, dialed)
        if client:
            log_session_refused(traffic, t, client, service, code, message, "ziti edge router is not available")
        return False

    def write(sim):
        t, attempt, number = start + 2.1, 0, net.rng.randint(200, 900)
        while t < min(end, net.end):
            host.log(t, s.C_API_ERROR, api_url(sim.pollers[host].controller), "/sessions", code, message)
            host.log(t, NO_BIND_SESSION, number, service.name, service.name, -17, code)
            t, attempt = t + 0.06 + net.rng.uniform(0, 2 ** min(attempt, 5)), attempt + 1
        if end < FOREVER:
            sim.cluster.apply(end - 0.1, CREATE % "ServiceEdgeRouterPolicy")

    net.afterwards.append(write)
    return Label(
        f"The new service {service.name} matches no service edge router policy. All routers are online, and the same"
        " identities use them for other services, which rules out their edge router policies.",
        f"Add {service.name} to a service edge router policy. ziti edge policy-advisor services shows the gap.",
        cause=r"service.edge.router.polic",
        subject=service.pattern,
        evidence=f"-17/{code}",
        witnesses=[host, net.clients[0], net.controllers[0]],
        never=tuple(map(is_down_now, [host, *net.routers])),
        events=((start, "service created"), (end, "policy created")),
    )


@incident()
def new_service_never_bound(net, window):
    """The Bind policy of a new service has a misspelled role attribute.
    Its intended host never hears of it, and is restarted in vain.

    Source: the troubleshooting guide, NO_TERMINATORS.
    """
    start, end = when(net, window, 45, 100)
    service, tried = new_service(net, start, end, end), start + 21 * MINUTE
    host = service.host
    restart(host, tried)
    spare_unless_fatal(host, *host.routers)
    if end < FOREVER:
        net.afterwards.append(
            lambda sim: sim.cluster.apply(end - 4, (CREATE % "ServicePolicy").replace("Create", "Update"))
        )
    return Label(
        f"The Bind policy of the new service {service.name} matched no identity, so nobody hosted it. {host.name}, "
        "the intended host, was healthy and served its other services.",
        f"Correct the identity role in the Bind policy of {service.name}. ziti edge policy-advisor services shows "
        "that nobody may bind.",
        cause=r"bind polic|never (been )?(hosted|bound|had)|(nobody|nothing|no \w+) (hosts|hosted|binds|bound)",
        subject=service.pattern,
        evidence=f"{service.id} has no terminators",
        witnesses=[*net.hosts, net.clients[0], *net.controllers],
        never=(is_down_now(host),),
        events=((start, "service created"), (tried, f"{host.name} restarted in vain"), (end, "policy corrected")),
    )


@incident(controllers=(1,))
def host_identity_recreated(net, window):
    """Automation deletes a hosting identity and creates it again under the same name.
    The tunneler still has the old certificate.

    Source: openziti/ziti-console#218 (delete and create is the usual way to a new token);
    authenticator_mod_cert.go:228.
    """
    start, end = when(net, window, 45, 120)
    host, controller = net.rng.choice(net.hosts), net.controllers[0]
    host.logged_out.append((start, end))
    net.drop(start, lambda dialer, listener, port: dialer is host, "eof")
    restart(host, end)
    busy(net.services_of(host))

    def write(sim):
        log_session_rejected(host, controller, start + 1)
        url, message, t = api_url(controller), "no api session token set for ziti_controller", start + 1
        while (t := t + 10.002) < min(end - 3, net.end):
            host.log(t, s.C_NO_API_SESSION, url)
            host.log(t, s.C_IDENTITY_FAILED, message, "UNAUTHORIZED")
            host.log(t, s.C_REAUTHENTICATE)
            host.log(t, s.C_AUTH_ERROR, message)
            host.log(t, s.C_NO_API_SESSION, url)
            host.log(t, s.C_ROUTERS_FAILED, 0, "UNAUTHORIZED", message)
            host.log(t, s.C_NO_API_SESSION, url)
            host.log(t, s.C_POLL_FAILED, 0, -14, message)
        for t, delay in refused_logins(net, start + 1.1, end - 3, sim.fingerprints[host], host.public_ip):
            log_disconnected(host, t + 0.02, "failed to authenticate")
            host.log(t + 0.02, s.C_SESSION_TIMER, controller.host, "backoff", delay)

    net.afterwards.append(write)
    return Label(
        f"The identity of {host.name} was deleted and created again. The controller no longer knew the tunneler's "
        "certificate, so it could not log in and its services had no terminators.",
        f"Enroll {host.name} with the new identity's token and replace its identity file. A restart alone does not "
        "help.",
        cause=r"delet|re-?creat|re-?enroll|(not|no longer) (know|knew|recogni)"
        r"|unknown (client )?certificate|no authenticator",
        subject=rf"(?<!/)(?:{host.pattern})",
        evidence="failed to find authenticator by fingerprint",
        witnesses=[host, controller],
        never=(is_down(controller),),
        events=((start, "identity deleted and created again"), (end, "tunneler enrolled again and restarted")),
    )


@incident()
def sso_audience_changed(net, window):
    """The identity provider's client loses its audience mapper.
    Its tokens are valid but no longer name the expected audience.

    Source: openziti/ziti#2931, openziti/ziti-sdk-c#782; authenticator_mod_ext_jwt.go:68-88, 567 and 688.
    """
    start, end = when(net, window, 50, 180)
    issuer = f"https://login.{net.domain.removeprefix('ziti.')}/realms/staff"
    fields = {
        "expectedAudience": "openziti",
        "extJwtSignerId": net.token(22),
        "issuer": issuer,
        "tokenAudiences": "account",
    }
    error = "audience validation failed: audience value is invalid, no audiences matched the expected audience"
    for first in net.arrivals(2.5 * MINUTE, start, end):
        controller = net.rng.choice(net.controllers)
        for t in net.ticks(net.rng.uniform(15, 40), first, min(end, first + net.rng.uniform(1, 70))):
            controller.log(t, s.JWTS_FAILED, 1, "primary", authMethod="ext-jwt")
            controller.log(t, s.JWT_FAILED, 0, authMethod="ext-jwt", error=error, **fields)
    return Label(
        f"After a change at {issuer}, its tokens had the audience 'account', while the signer expects 'openziti'. "
        "Every single sign-on login failed. The occasional expired token is unrelated.",
        "Restore the audience mapper at the identity provider, so that the tokens name 'openziti' again.",
        cause=r"audience",
        subject=rf"{re.escape(issuer.split('/')[2])}|{fields['extJwtSignerId']}|\baccount\b",
        evidence="audience validation failed",
        witnesses=net.controllers,
        events=((start, "mapper removed"), (end, "mapper restored")),
    )


@incident(controllers=(1,))
def harmless_router_containers_restarted(net, window):
    """An update of Docker restarts each router's container in turn. As at every start, each renews its certificates.

    Source: openziti-router/entrypoint.bash:35; certchecker.go:137; extendEnrollmentCerts.go:125.
    """
    start, end = when(net, window, 20, 30, ongoing=False)
    controller = net.controllers[0]
    starts = {router: start + 6 + i * (end - start) / len(net.routers) for i, router in enumerate(net.routers)}
    for router, t in starts.items():
        router.halt(t - net.rng.uniform(3, 6), t, "stop")
    in_container(*net.routers)
    spare_unless_fatal(*net.routers)

    def write(sim):
        for router, t in starts.items():
            old, new = sim.fingerprints[router], net.hex(40)
            router.log_always(t - 0.2, RAW, "INFO: config file exists in /ziti-router/config.yml")
            log_config_loaded(router, t)
            router.log(t + 0.02, RENEWAL_DUE, "0s")
            controller.log(
                t + 0.6, RENEWAL_SENT, channel=router.id, fingerprint=old, routerId=router.id, routerName=router.name
            )
            for file in ("router.cert", "router.server.chain.cert"):
                router.log(t + 0.66, FILE_CHANGED, "/ziti-router/" + file)
            router.log(t + 0.68, RENEWED, channel="ctrl", fingerprint=sim.fingerprints[controller], newFingerprint=new)
            router.log(t + 0.68, RENEWAL_DUE, f"8591h59m59.{net.rng.randint(10**8, 10**9 - 1)}s")
            router.log(t + 1.66, s.RELOADING)
            for logged, _, _, fields in controller.entries:
                if logged > t + 1 and fields.get("routerFingerprint") == old:
                    fields["routerFingerprint"] = new

    net.afterwards.append(write)
    return Label(
        "Each router was restarted once, cleanly, was back within seconds and renewed its certificates.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="enrollment extension done",
        witnesses=[controller, *net.routers],
        repeats=False,
        harmless=True,
        events=tuple((t, f"{router.name} restarted") for router, t in starts.items()),
    )


@incident(controllers=(3,))
def harmless_leader_paused_by_backup(net, window):
    """A snapshot of the leader's virtual machine freezes it for seven seconds. Another member takes over, once.

    Source: raft 1.7.3, runFollower and checkLeaderLease.
    """
    start, _ = when(net, window, 0.2, 0.2, ongoing=False)
    old, first, new = net.controllers
    spare_unless_fatal(*net.controllers)

    def write(sim):
        cluster, woke = sim.cluster, start + 7.2
        erase(old, start, woke)
        for t, follower in (
            (start + 3.7, first),
            (start + 4.9, new),
        ):  # The first one is refused: the other still has a leader.
            cluster.time_out(t, follower, old)
            cluster.stand(t, follower)
        new.log(t + 0.01, s.RAFT_PREVOTE_WON, refused=0, tally=2, term=cluster.term + 1, votesNeeded=2)
        new.log(t + 0.03, s.RAFT_WON, tally=2, term=cluster.term + 1)
        new.log(t + 0.03, s.RAFT_LEADER, leader=state_field(new, "Leader"))
        for peer in (first, new):
            old.log(
                woke,
                s.RAFT_NO_CONTACT,
                **{"server-id": peer.id, "fields.time": duration(round(7.2 + net.rng.random() / 10, 6))},
            )
            old.log(woke + 0.002, s.RAFT_PIPELINE_ABORTED, peer=raft_server(peer))
        old.log(woke, s.RAFT_STEP_DOWN)
        followers = ((t + 0.02, first), (woke + 0.001, old))
        for t, follower in followers:
            follower.log(
                t,
                s.RAFT_FOLLOWER,
                follower=state_field(follower, "Follower"),
                **{"leader-address": "", "leader-id": ""},
            )
            new.log(t + 0.05, s.RAFT_PIPELINE, peer=raft_server(follower))

    net.afterwards.append(write)
    return Label(
        f"{old.name} was frozen for seven seconds. {new.name} won the election, {old.name} stepped down, and the "
        "cluster stayed stable.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="stepping down",
        witnesses=net.controllers,
        repeats=False,
        harmless=True,
        events=(
            (start, f"{old.name} frozen"),
            (start + 5, f"{new.name} leads"),
            (start + 7.2, f"{old.name} resumes and follows"),
        ),
    )
