"""Seven faults after an operator's edit, and two harmless situations. Load them with gen-network --extra.

The statements are those of ziti 1.6.8 and ziti-edge-tunnel 1.18.7. The labels are model-labelled.
"""

import json
import re

from netgen import statements as s
from netgen.connections import go_error
from netgen.model import FOREVER, HOUR, MINUTE, NO_DNS, REFUSED, TIMEOUT, Failure, Outage
from netgen.polling import identity_file, log_connected, log_disconnected
from netgen.render import Typed, duration
from netgen.scenario import any_of, incident
from netgen.simulation import Simulation
from netgen.traffic import Traffic
from netgen.trial import (
    RAW,
    Label,
    another_network,
    busy,
    crash_loop,
    erase,
    hook,
    is_down,
    is_down_now,
    restart,
    spare_unless_fatal,
    when,
)

REENROLLING = s.ziti(
    "info",
    "controller/model/enrollment_manager.go:424",
    "(*EnrollmentManager).ApplyReEnrollEdgeRouter.func1",
    "re-enrolling edge router, removing existing enrollments, creating a new one",
)
REENROLLMENT_CREATED = s.ziti(
    "info",
    "controller/model/enrollment_manager.go:471",
    "(*EnrollmentManager).ApplyReEnrollEdgeRouter.func1",
    "edge router re-enrollment entity created",
)
ENROLLMENT_INCOMPLETE = s.ziti(
    "error",
    "controller/handler_ctrl/connect.go:104",
    "(*ConnectHandler).HandleConnection",
    "router enrollment incomplete",
)
ENDPOINTS_LOADED = s.ziti(
    "info", "router/router.go:940", "(*Router).getInitialCtrlEndpoints", "loading controller endpoints from [%s]"
)
ENDPOINTS_MISSING = s.ziti(
    "info",
    "router/router.go:938",
    "(*Router).getInitialCtrlEndpoints",
    "controller endpoints file [%s] doesn't exist. Using initial endpoints from config",
)
CERT_NOT_ALLOWED = s.ziti(
    "error",
    "controller/model/authenticator_mod_cert.go:290",
    "(*AuthModuleCert).Process",
    "invalid certificate authentication, not allowed by auth policy",
)
NOT_AUTHENTICATED = s.c_sdk(
    "ERROR", "connect.c:524", "process_connect", "%s ziti context is not authenticated, cannot connect to service[%s]"
)
MFA_ENROLL = s.tunnel_cbs("INFO", "ziti_tunnel_ctrl.c:1161", "on_ziti_event", "ztx[%s/%s] Mfa enroll event received")
MFA_NEEDED = s.edge_tunnel(
    "INFO", "ziti-edge-tunnel.c:717", "on_event", "ztx[%s] is requesting MFA code. Identity needs MFA"
)
CONFIRMATION = s.ziti(
    "info",
    "controller/handler_ctrl/circuit_confirmation.go:47",
    "(*circuitConfirmationHandler).HandleReceive",
    "received circuit confirmation request",
)


def set_sleep(net, start, end, sleeps):
    """From start to end, each laptop in `sleeps` sleeps only at the (from, until) times listed for it."""

    @hook(net, Simulation, "run")
    def _(sim, usual):
        for laptop, spans in sleeps.items():
            wakes = {o.end for o in laptop.outages if o.end > start and o.start < end}
            net.blocks = [b for b in net.blocks if not (b.failure is NO_DNS and b.start in wakes)]
            laptop.outages = sorted(
                [o for o in laptop.outages if o.end not in wakes] + [Outage(*x, "sleep") for x in spans]
            )
        return usual()


@incident()
def router_reenrollment_pending(net, window):
    """Re-enrollment is started for the wrong router. It is refused at its next reconnection; a restart turns that
    into a crash loop.

    Source: openziti/ziti-console#338; enrollment_manager.go:424-476; handler_ctrl/connect.go:103.
    """
    start, end = when(net, window, 35, 55)
    host = net.rng.choice(net.hosts)
    router, clicked, restarted = host.routers[0], start - net.rng.uniform(20, 35) * MINUTE, start + 17 * MINUTE
    restart(router, restarted, end)
    spare_unless_fatal(router)
    busy(net.services_of(host))

    def refuse(t, router, controller):
        controller.log(t, ENROLLMENT_INCOMPLETE, routerId=router.id)
        return f"router enrollment incomplete, routerId: {router.id}"

    failure = Failure("EOF", -4095, "end of file", on_hello=refuse)
    net.block(start, end - 1, lambda dialer, _, port: dialer is router and port == "ctrl", failure, "reset")

    def write(sim):
        sim.cluster.apply(clicked - 0.001, "*model.ReEnrollEdgeRouterCmd")
        for controller in net.controllers:
            controller.log(clicked, REENROLLING, routerId=router.id)
            controller.log(clicked + 0.004, REENROLLMENT_CREATED, routerId=router.id, enrollmentId=net.token(10))

    net.afterwards.append(write)
    return Label(
        f"Someone started a re-enrollment of {router.name}, which erased its fingerprint. It has been refused since "
        f"its control channels were next reset, and exits every 33 s since a restart. The services of {host.name} are "
        "unavailable.",
        f"Enroll {router.name} with the new token and restart it.",
        cause=r"enroll",
        subject=router.pattern,
        evidence="router enrollment incomplete",
        witnesses=[router, *net.controllers],
        other_starts=(clicked,),
        never=(is_down(host), *map(is_down_now, net.controllers)),
        events=((clicked, "re-enrollment started"), (restarted, "router restarted in vain")),
    )


@incident(controllers=(1,))
def stale_endpoints_file(net, window):
    """The controller's former DNS name is retired. One router has it in endpoints.yml, so correcting config.yml
    does not help.

    Source: openziti/fabric#601, openziti/ziti#3339; router.go:927-975.
    """
    start, end = when(net, window, 35, 55)
    host, controller = net.rng.choice(net.hosts), net.controllers[0]
    router, edited, old = host.routers[0], start + 16 * MINUTE, "ziti-pilot." + net.domain.removeprefix("ziti.")
    restart(router, start, edited, end)
    spare_unless_fatal(router)
    busy(net.services_of(host))
    gone = Failure(f"dial tcp: lookup {old} on 127.0.0.53:53: no such host", -3008, "unknown node or service")
    net.block(start - 1, end - 1, lambda dialer, _, port: dialer is router and port == "ctrl", gone)

    @hook(net, Simulation, "log_start")
    def _(sim, usual, node, t):
        usual(node, t)
        if node.program == "router":
            node.log(t + 0.055, ENDPOINTS_MISSING if node is router and t >= end else ENDPOINTS_LOADED, "endpoints.yml")

    def write(sim):
        for t, _, _, fields in router.entries:
            for key in ("endpoint", "_context"):
                if t < end and key in fields:
                    fields[key] = fields[key].replace(controller.host, old)

    net.afterwards.append(write)
    return Label(
        f"Since a restart, {router.name} dials the controller's retired name {old}, which it reads from "
        "endpoints.yml, and exits every 33 s. An edit of config.yml did not help. DNS works. The services of "
        f"{host.name} are unavailable.",
        f"Delete endpoints.yml on {router.name} or put {controller.host} in it; or restore the old DNS record.",
        cause=re.escape(old),
        subject=router.pattern,
        evidence="no such host",
        witnesses=[router, host, controller],
        never=(is_down_now(controller), is_down(host), r"points to the DNS server|rather than (to )?a missing record"),
        events=((edited, "config.yml corrected and router restarted, in vain"),),
    )


@incident(controllers=(1,))
def auth_policy_forbids_certificates(net, window):
    """While single sign-on is set up, the default authentication policy stops allowing certificates. Only new
    logins fail.

    Source: authenticator_mod_cert.go:285; ziti-sdk-c legacy_auth.c:256-272.
    """
    start, end = when(net, window, 45, 90)
    controller, laptops = net.controllers[0], [c for c in net.clients if c.laptop]
    wakes = {laptop: start + i * net.rng.uniform(4, 8) * MINUTE for i, laptop in enumerate(laptops)}
    set_sleep(net, start - HOUR, end + 10 * MINUTE, {laptop: [(t - 50 * MINUTE, t)] for laptop, t in wakes.items()})
    busy(net.services, 3 * MINUTE)

    def attempts(t):
        times = [t]
        while times[-1] < min(end, net.end):
            times.append(times[-1] + net.rng.uniform(0, 5 * 2 ** min(2 * len(times), 5)))
        return times

    def refuse(times, identity, ip):
        ids = {"authenticatorId": net.token(10), "fingerprint": net.hex(40), "identityId": identity}
        for t in times[:-1]:
            context = {
                "authorType": "unattributed",
                "src.auth": "edge",
                "src.local": f"{controller.host}:{net.ports['api']}",
            }
            context.update({"src.method": "POST", "src.remote": f"{ip}:{net.port()}", "src.type": "rest"})
            change = Typed(context, f"map[{' '.join(f'{k}:{v}' for k, v in context.items())}]")
            controller.log(
                t,
                CERT_NOT_ALLOWED,
                authMethod="cert",
                authPolicyId="default",
                authenticatorMethod="cert",
                changeContext=change,
                **ids,
            )

    logins = {laptop: attempts(t + 0.5) for laptop, t in wakes.items()}
    for laptop, times in logins.items():
        laptop.logged_out.append((wakes[laptop], times[-1]))

    @hook(net, Traffic, "dial")
    def _(traffic, usual, t, client, service):
        if client not in logins or not wakes[client] <= t < logins[client][-1]:
            return usual(t, client, service)
        client.log(
            t,
            NOT_AUTHENTICATED,
            f"conn[0.{int(t - start) // 9}/{net.token(8)}/Connecting]({service.name})",
            service.name,
        )
        client.log(t, s.C_DIAL_FAILED, "invalid state")
        return False

    def write(sim):
        for laptop, times in logins.items():
            erase(laptop, wakes[laptop], times[-1], s.C_CONNECTED, s.C_STATUS)
            refuse(times, laptop.id, laptop.public_ip)
            for t, following in zip(times, times[1:]):
                log_disconnected(laptop, t + 0.02, "failed to authenticate")
                laptop.log(t + 0.02, s.C_SESSION_TIMER, controller.host, "backoff", following - t)
            log_connected(laptop, times[-1] + 0.1)
        for i in range(5):  # users whose logs nobody collects
            refuse(attempts(start + net.rng.uniform(2, 35) * MINUTE), net.token(10), f"192.0.2.{101 + 7 * i}")

    net.afterwards.append(write)
    return Label(
        f"The default authentication policy no longer allows certificates. All {len(laptops) + 5} identities that had "
        "to log in again are refused. Hosts keep their sessions and work, until they are restarted.",
        "Allow certificate authentication in the default policy again. Re-enroll nothing, and restart no host before "
        "that.",
        cause=r"auth\w* polic",
        subject=r"identities|(all|every|several|\d+) (other )?(identity|clients?|tunnelers?|users?|logins?)"
        r"|\bdefault\b",
        evidence="not allowed by auth policy",
        witnesses=[controller, laptops[0]],
        never=(is_down_now(controller), r"only \S+ is affected"),
    )


@incident(controllers=(1,))
def totp_required_of_a_server(net, window):
    """TOTP is made mandatory for all identities. At its next restart, an unattended host waits for a code and hosts
    nothing.

    Source: openziti/ziti-tunnel-sdk-c#1389; ziti-sdk-c legacy_auth.c:290; ziti_tunnel_ctrl.c:1038 and 1161.
    """
    start, end = when(net, window, 45, 120)
    host = net.rng.choice(net.hosts)
    restart(host, start, end)
    spare_unless_fatal(host)
    host.logged_out.append((start, end))
    busy(net.services_of(host))
    set_sleep(net, start - HOUR, end + MINUTE, {c: [] for c in net.clients if c.laptop})

    def write(sim):
        t, name = start + 0.6, identity_file(host)
        erase(host, start + 0.5, end - 3)
        host.log(t, s.C_CONNECTED, name)
        host.log(t, s.C_STATUS, name, "OK")
        while t < min(end - 3, net.end):
            delay = net.rng.randint(900, 1499)
            host.log(t, MFA_ENROLL, name, name)
            host.log(t, MFA_NEEDED, name)
            host.log(t, s.C_SESSION_TIMER, net.controllers[0].host, "refresh", delay)
            t += delay

    net.afterwards.append(write)
    return Label(
        f"The authentication policy of {host.name} now requires TOTP. Since its restart it is only partly "
        "authenticated, so its services have no terminators.",
        f"Give {host.name} an authentication policy without TOTP and restart it.",
        cause=r"MFA|TOTP|second factor",
        subject=rf"(?<!/)(?:{host.pattern})",  # the node, not the path of its identity file
        evidence="Identity needs MFA",
        witnesses=[host, net.controllers[0]],
        repeats=False,
        never=(is_down_now(host),),
    )


@incident(controllers=(1,))
def wildcard_intercepts_the_controller(net, window):
    """A new service intercepts the whole company domain, which includes the controller's name. The laptops cut
    themselves off.

    Source: ziti_dns.c:380-400 (no name is exempt); openziti/ziti#2400 is a relative.
    """
    start, _ = when(net, window, 50, 70, ongoing=True)
    controller, laptops = net.controllers[0], [c for c in net.clients if c.laptop]
    wildcard, service_id = "*." + net.domain.removeprefix("ziti."), net.token(22)
    config = {"addresses": [wildcard], "portRanges": [{"high": 80, "low": 80}], "protocols": ["tcp"]}
    set_sleep(net, start - HOUR, FOREVER, {laptop: [] for laptop in laptops})
    net.block(start, FOREVER, lambda dialer, *_: dialer in laptops, REFUSED)
    busy(net.services, 3 * MINUTE)

    def write(sim):
        for laptop in laptops:
            lookups = [(e[0], controller) for e in laptop.entries if e[1] == s.C_IDENTITY_FAILED]
            lookups += [
                (e[0], r)
                for e in laptop.entries
                for r in laptop.routers
                if e[1] == s.C_CHANNEL_FAILED and r.name in e[2]
            ]
            t, addresses, cached = start - net.rng.uniform(1, 9), {}, {}
            laptop.log(t, s.C_INTERCEPT_CONFIG, "intranet", json.dumps(config, separators=(",", ":")))
            laptop.log(t, s.C_DNS_WILDCARD, wildcard)
            laptop.log(t, s.C_INTERCEPTING, "intranet")
            laptop.log(t, s.C_SERVICE_ADDED, "intranet", service_id)
            for t, node in sorted((x for x in lookups if x[0] >= start), key=lambda x: x[0]):
                if node not in addresses:
                    addresses[node] = f"100.64.0.{3 + len(net.services) + len(addresses)}"
                    laptop.log(t - 0.01, s.C_DNS_ENTRY, node.host, addresses[node])
                if t > cached.get(node, 0):
                    cached[node] = t + 60
                    laptop.log(t - 0.01, s.C_DNS_ANSWER, addresses[node], node.host)

    net.afterwards.append(write)
    return Label(
        f"The new service intranet intercepts {wildcard}. The laptops that have it resolve {controller.host} to their "
        "own tunnel and are refused there. After 30 minutes they lose their sessions and routers. The controller and "
        "all others are fine.",
        "Narrow the intercept, then restart the laptops' tunnelers, which cannot learn of the change.",
        cause=r"intercept|wildcard|100\.64\.",
        subject=any_of(laptops) + "|intranet",
        evidence="found record",
        witnesses=[controller, *laptops[:2], net.hosts[0]],
        never=(is_down_now(controller), r"probably not running|advertises an address other"),
    )


@incident()
def router_public_address_changed(net, window):
    """A public router's machine is resized and gets a new public address. DNS has the old one: it dials out, but
    nobody gets in.

    The logs cannot tell this from a firewall that came up with the machine; either answer counts.
    """
    start, end = when(net, window, 45, 100)
    host, router = net.rng.choice(net.hosts), net.clients[-1].routers[0]
    site_router, back = host.routers[0], start + 3 * MINUTE
    net.links = [link for link in net.links if link[0] is not site_router] + [(site_router, router)]
    router.halt(start, back, "stop")
    spare_unless_fatal(router)
    router.deaf_from, router.deaf_until = start, end
    net.block(start + 5, end, lambda _, listener, port: listener is router, TIMEOUT)
    busy(net.services_of(host))
    net.afterwards.append(lambda sim: erase(router, back, end, s.MULTI_RX_ERROR, s.DIAL_FABRIC_FAILED))
    return Label(
        f"Since its restart, {router.name} is online but no longer at {router.ip}, to which its name still resolves. "
        f"Links and clients time out. Sites that have no other link, such as that of {site_router.name}, lose their "
        "services.",
        f"Point {router.host} at the machine's new address, or give it the old address back.",
        cause=r"address|DNS|firewall|inbound|block",
        subject=router.pattern,
        evidence="i/o timeout",
        witnesses=[router, site_router, net.clients[-1], *net.controllers],
        never=(is_down_now(router), is_down(site_router), is_down(host), r"no connection was refused"),
        events=((back, "router running again"),),
    )


@incident(controllers=(3,))
def certificate_without_spiffe_id(net, window):
    """A member's certificate is renewed without its SPIFFE ID, and then with another member's. It panics at every
    start.

    Source: controller/config/config.go:419 and 830-838.
    """
    start, end = when(net, window, 24, 32)
    victim, other, third = net.rng.sample(net.controllers, 3)
    victim.format, victim.formatter, second = net.rng.choice(["journal", "journal-iso"]), "json", start + 13 * MINUTE
    victim.halt(start, min(end, net.end + HOUR), "stop")
    spare_unless_fatal(*net.controllers)

    def run(t):
        for line in (
            "panic: invalid SPIFFE id path: , should have /controller/ prefix"
            if t < second
            else f"panic: spiffe id '{victim.id}', does not match subject identifier '{other.id}'",
            "goroutine 1 [running]:",
            "github.com/openziti/ziti/controller/config.LoadConfig({0x7ffd3c1a8e52, 0xa})",
            "\tgithub.com/openziti/ziti/controller/config/config.go:420 +0x4c2b",
            "main.main()",
            "\tgithub.com/openziti/ziti/ziti/main.go:53 +0xf",
        ):
            victim.log_always(t + 0.15, RAW, line)

    net.afterwards.append(lambda sim: crash_loop(victim, start + 1, end, 0.2, "2/INVALIDARGUMENT", run))
    return Label(
        f"The new certificate of {victim.name} had no SPIFFE ID, and the next one had that of {other.name}. It panics "
        "at every start. The other two keep the quorum, and dials work.",
        f"Issue the certificate with --spiffe-id controller/{victim.id}. Do not rename or remove the member.",
        cause=r"spiffe",
        subject=victim.pattern,
        evidence="does not match subject identifier",
        witnesses=net.controllers,
        other_starts=(second,),
        incidents=2,  # one for each certificate
        never=(is_down(other), is_down(third), r"certificate has no URI SAN"),  # The second one has.
        events=((second, "second certificate installed"),),
    )


@incident()
def harmless_idle_connection_pool(net, window):
    """A new application keeps twelve connections open and rarely uses them. Two routers warn about each one every
    minute.
    """
    start, _ = when(net, window, 70, 110, ongoing=True)
    routers = [net.clients[-1].routers[0], net.rng.choice(net.hosts).routers[0]]
    controller, circuits = net.controllers[0], [net.token(22) for _ in range(12)]
    for router in routers:
        for t in net.ticks(MINUTE, start + net.rng.uniform(61, 120)):
            for circuit in circuits:
                idle = duration(61 + int(t - start - 61) % 1800)
                router.log(
                    t,
                    s.CIRCUIT_IDLE,
                    circuitId=circuit,
                    ctrlId=controller.id,
                    idleThreshold=duration(60),
                    idleTime=idle,
                )
            router.log(t, s.IDLE_CONFIRMED, circuitCount=12, ctrlId=controller.id)
            controller.log(t + 0.01, CONFIRMATION, circuitCount=12, routerId=router.id)
    return Label(
        "A connection pool holds twelve idle circuits. Nothing fails.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="exceeds idle threshold",
        witnesses=[*routers, controller],
        harmless=True,
    )


@incident()
def harmless_private_link_listener(net, window):
    """A site router gets the default link listener. Other sites dial its private address in vain; traffic takes its
    usual paths.
    """
    start, _ = when(net, window, 90, 180, ongoing=True)
    if len(net.sites) < 2:
        return another_network()
    router, *others = net.site_routers.values()
    restart(router, start)
    spare_unless_fatal(router)
    for other in others:
        link = net.token(22)
        for i, t in enumerate(net.ticks(10, start + net.rng.uniform(0.5, 1), factor=1.5, longest=5 * MINUTE), 1):
            fields = {"iteration": i, "key": f"default->tls:{router.id}->default", "linkId": link}
            cause = go_error(TIMEOUT, other, router, "link", t)
            error = f"error dialing outgoing link [l/{link}@{i}]: error dialing link [l/{link}] ({cause})"
            other.log(t, s.LINK_DIALING, **fields)
            other.log(t + 5, s.LINK_DIAL_FAILED, error=error, **fields)
    return Label(
        f"{router.name} advertises a link listener that other sites cannot reach and never needed. All its links are "
        "up, and no dial fails.",
        "Nothing is needed. Removing the listener ends the messages.",
        cause="",
        subject="",
        evidence="error dialing outgoing link",
        witnesses=[router, others[0], *net.controllers],
        harmless=True,
    )
