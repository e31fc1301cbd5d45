"""Seven faults after a restart or a move, and two harmless situations. Load them with gen-network --extra.

The statements are those of ziti 1.6.8 and ziti-edge-tunnel 1.18.7. The labels are model-labelled.
"""

import json
import re

from netgen import render
from netgen import statements as s
from netgen.connections import BUILD, ControlChannel
from netgen.model import FOREVER, MINUTE, NO_DNS, UNITS, Failure, Outage, bad_certificate
from netgen.polling import identity_file
from netgen.render import Typed, iso
from netgen.scenario import incident
from netgen.simulation import Simulation, log_hosting
from netgen.traffic import Traffic
from netgen.trial import (
    RAW,
    UPDATE,
    Label,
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

NOT_REGISTERED = s.transport("error", "tls/listener.go:134", "ListenTLS", "failed to register with shared listener")
SERVER_FAILED = s.xweb(
    "error",
    "instance.go:162",
    "(*InstanceImpl).Start.func1",
    "error starting server client-management: error listening: %s",
)
ROUTER_HELLO = s.ziti(
    "info",
    "controller/sync_strats/sync_instant.go:678",
    "(*InstantStrategy).ReceiveClientHello",
    "edge router sent hello",
)
LOADING = s.edge_tunnel("INFO", "ziti-edge-tunnel.c:429", "load_identities", "loading identity file: %s.json")
LOADED = s.edge_tunnel("INFO", "ziti-edge-tunnel.c:446", "load_id_cb", "identity[%s] loaded")
CLIENT_RESET = s.Statement(
    "c",
    "ERROR",
    "tunnel-sdk:tunnel_tcp.c:191",
    "on_tcp_client_err",
    "client=tcp:100.64.0.1:%d err=-14, terminating connection",
)
BRIDGE_RESET = s.c_sdk("WARN", "conn_bridge.c:522", "on_input", "br[0.%d] err = -104")


def script_lines(node, usual=render.lines):
    """The unit's ExecStartPre script has a name and a process of its own."""
    for t, line in usual(node):
        if node.program == "edge-tunnel":
            line = re.sub(r" ziti\[(\d+)\]: ", lambda m: f" ziti-edge-tunnel.sh[{int(m[1]) - 2}]: ", line, count=1)
        yield t, line


render.lines = script_lines

# Controllers


@incident(controllers=(1,))
def api_port_taken(net, window):
    """After a reboot, a web server has port 443 first. The controller logs that once and runs on without its API.

    Source: openziti/ziti#3992; xweb instance.go:162.
    """
    start, end = when(net, window, 45, 70)
    controller, net.ports["api"] = net.controllers[0], 443
    controller.halt(start - 45, start, "stop")
    if end < FOREVER:
        controller.halt(end - 2, end, "stop")
    spare(controller)
    controller.deaf_from, controller.deaf_until = start, end
    foreign = bad_certificate(f"certificate is valid for www.{net.domain[5:]}, not {{host}}", "")._replace(alerts=None)
    net.block(start, end, lambda _, listener, port: listener is controller and port == "api", foreign)
    error = "listen tcp 0.0.0.0:443: bind: address already in use"
    controller.log(start + 0.022, NOT_REGISTERED, _context="client-management/tls:0.0.0.0:443", error=error)
    controller.log(start + 0.023, SERVER_FAILED, error)
    return Label(
        f"When {controller.name} rebooted, a web server took port 443. The controller runs and routers are connected, "
        "but its API is not served; tunnelers meet the web server's certificate, and lose their sessions after 30 "
        "minutes.",
        "Stop or move the program that listens on 443 and restart the controller. Its certificate is fine.",
        cause=r"already in use|in use|another (program|process)|port.{0,40}(taken|occupied)",
        subject=controller.pattern,
        evidence="address already in use",
        witnesses=[controller, net.hosts[0], net.clients[-1]],
        repeats=False,
    )


@incident(controllers=(3,))
def broken_config_rolled_out(net, window):
    """A playbook rolls a configuration with a YAML error out to two of three controllers. Both crash at every
    start; no quorum.

    Source: controller/config/config.go:161; run_controller.go:66-70.
    """
    start, end = when(net, window, 18, 28)
    first, second, survivor = net.rng.sample(net.controllers, 3)
    error = f"yaml: line {net.rng.randint(120, 210)}: did not find expected key"
    for node, stopped, fixed in ((first, start, end - 40), (second, start + 3 * MINUTE, end)):
        plain_output(node)
        node.halt(stopped, far(net, fixed), "stop")
        net.afterwards.append(
            lambda sim, node=node, stopped=stopped, fixed=fixed: crash_loop(
                node, stopped + 1, fixed, 0.2, "2/INVALIDARGUMENT", lambda t: log_config_panic(node, t + 0.15, error)
            )
        )
    spare(*net.controllers)
    return Label(
        f"{first.name} and, three minutes later, {second.name} were restarted with a configuration that is not valid "
        f"YAML ({error}). Both crash at every start, so {survivor.name} has no quorum: no changes are possible, but "
        "dials still work.",
        f"Correct or roll back the configuration on both, and do not restart {survivor.name} with it. No cluster "
        "recovery is needed.",
        cause=r"yaml|config",
        subject=f"{first.pattern}|{second.pattern}",
        evidence="did not find expected key",
        witnesses=net.controllers,
        topics=("quorum",),
        never=(is_down(survivor), rf"(?:{first.pattern}|{second.pattern}) is (running|not at the address)"),
    )


# Routers and links


@incident()
def edge_advertises_internal_name(net, window):
    """A site router's configuration is regenerated and advertises its machine's own host name, which tunnelers
    cannot resolve.

    Source: the router configuration reference (listeners.options.advertise); sync_instant.go:651-678.
    """
    start, end = when(net, window, 40, 150)
    host = net.rng.choice(net.hosts)
    router = host.routers[0]
    name = "ip-" + router.ip.replace(".", "-")
    router.halt(start - 50, start, "stop")
    if end < FOREVER:
        router.halt(end - 2, end, "stop")
    spare(router)
    busy(net.services_of(host))
    unknown = Failure(f"dial tcp: lookup {name}: no such host", -3008, "unknown node or service")
    net.block(start, end + 8, lambda _, listener, port: listener is router and port == "edge", unknown)

    @hook(net, ControlChannel, "opened")
    def _(channel, usual, t):
        usual(t)
        sender, port = channel.dialer, net.ports["edge"]
        advertised = name if sender is router and start <= t < end else sender.host
        listener = {
            "address": {"value": f"tls:0.0.0.0:{port}", "protocol": "tls", "hostname": "0.0.0.0", "port": port},
            "advertise": {"value": f"{advertised}:{port}", "protocol": "tls", "hostname": advertised, "port": port},
        }
        text = " ".join(
            f"{key}:{{{' '.join(f'{k}:{json.dumps(v)}' for k, v in value.items())}}}" for key, value in listener.items()
        )
        channel.listener.log(
            t + 0.04,
            ROUTER_HELLO,
            **channel.router_fields,
            **BUILD,
            buildDate="2025-09-04T15:21:07Z",
            data=Typed(None, "map[]"),
            listeners=Typed([listener], f"[{text}]"),
            protocolPorts=[str(port)],
            protocols=["tls"],
            routerChannelIsOpen=True,
            routerTxId=net.token(9),
            routerVersion="v1.6.8",
            serverVersion="v1.6.8",
            strategy="instant",
            version="v1.6.8",
        )

    return Label(
        f"Since its restart, {router.name} advertises its edge listener as {name}, which {host.name} cannot resolve. "
        "The router is online and linked, and DNS works otherwise, but the host's services have no usable "
        "terminators.",
        f"Set listeners.options.advertise of {router.name} back to {router.host} and restart it.",
        cause=r"advertis",
        subject=router.pattern,
        evidence="unknown node or service",
        witnesses=[host, router, *net.controllers],
        never=(is_down(host), rf"(?:{router.pattern}) is (down|stopped|not running)"),
    )


@incident()
def site_tls_inspection(net, window):
    """The firewall of one site starts to inspect outbound TLS. Its router and its host see a foreign certificate on
    every peer.

    Source: the deployment guides (Ziti's TLS must not be terminated on the way).
    """
    start, end = when(net, window, 40, 100)
    host = net.rng.choice(net.hosts)
    router, site = host.routers[0], host.site
    busy(net.services_of(host))
    foreign = bad_certificate("certificate signed by unknown authority", "")._replace(alerts=None)
    net.block(start, end, lambda dialer, listener, _: dialer.site == site and listener.site != site, foreign, "reset")
    return Label(
        f"The firewall of the site of {router.name} and {host.name} intercepts outbound TLS, so both reject the "
        "certificate of every controller and router outside. The site's services are unavailable; all other sites "
        "work, and no certificate changed.",
        "Exempt the Ziti addresses from TLS inspection at that site. Do not re-enroll anything or change any "
        "certificate.",
        cause=r"inspect|intercept|proxy|middlebox|firewall|on the way|in between",
        subject=f"{router.pattern}|{host.pattern}",
        evidence="signed by unknown authority",
        witnesses=[router, host, *net.controllers, net.public_routers[0]],
        never=(is_down(router), *map(is_down, net.controllers)),
    )


# Tunnelers, identities and policies


@incident()
def identity_file_unreadable(net, window):
    """A host's identity file is put back as root with mode 600. The tunneler starts, cannot read it, and idles
    without an error.

    Source: ziti-edge-tunnel.sh.in; ziti-sdk-c utils.c:659 and config.c:41; ziti_tunnel_ctrl.c:864 (no callback on
    failure).
    """
    start, end = when(net, window, 40, 150)
    host, unit = net.rng.choice(net.hosts), UNITS["edge-tunnel"]
    host.format, host.formatter = net.rng.choice(["journal", "journal-iso"]), "json"
    host.halt(start, far(net, end), "stop")
    spare(host)
    busy(net.services_of(host))
    notice = "NOTICE: no new JWT files in /opt/openziti/etc/identities/*.jwt"

    @hook(net, Simulation, "log_start")
    def _(sim, usual, node, t):
        usual(node, t)
        if node.program == "edge-tunnel":
            if node.format != "docker" and node.formatter != "pfxlog":
                node.log_always(t - 0.06, RAW, notice)
            node.log(t + 0.1, LOADING, node.name)
            node.log(t + 0.12, LOADED, identity_file(node))

    def write(sim):
        starts, whole = [start + 2, start + 17 * MINUTE], host.outage(start)
        host.outages.remove(whole)
        host.outages = sorted(host.outages + [Outage(t - 2, t, "stop") for t in starts + [whole.end]])
        for t in starts[1:] + [whole.end]:
            host.log_always(t - 2.05, s.UNIT_STOPPING, *unit)
            host.log_always(t - 2.02, s.C_SIGNAL, "Terminated")
            host.log_always(t - 1.99, s.UNIT_EXITED, unit[0], "exited, status=1/FAILURE")
            host.log_always(t - 1.99, s.UNIT_FAILED, unit[0], "exit-code")
            host.log_always(t - 1.99, s.UNIT_STOPPED, *unit)
        for t in starts:
            host.log_always(t - 0.06, RAW, notice)
            host.log_always(
                t - 0.059, RAW, f"WARN: identity file '{identity_file(host)}' is not writable so it cannot be renewed"
            )
            host.log_always(t - 0.05, s.UNIT_STARTED, *unit)
            host.log_always(t + 0.001, s.C_STARTING, "1.18.7", "abc980ea", iso(host.clock(t), True))
            host.log_always(t + 0.1, LOADING, host.name)

    net.afterwards.append(write)
    return Label(
        f"The identity file of {host.name} belongs to root and the tunneler's user cannot read it. Since its restart "
        "the tunneler runs without an identity, never contacts a controller and hosts nothing. A second restart did "
        "not help.",
        f"chown ziti:ziti {identity_file(host)} and restart the tunneler. No re-enrollment or policy change is needed.",
        cause=r"(not|never)( be)? (load|read)|unreadable|without (an|its) identity",
        subject=host.pattern,
        evidence="is not writable",
        witnesses=[host, *net.controllers],
        repeats=False,
        never=(rf"(?:{host.pattern}) is (down|stopped|not running)",),
    )


# Two things at once, and a first fix that fails


@incident()
def power_cut_then_backend_down(net, window):
    """A site loses power for a quarter of an hour. Its router and host come back, but one backend does not start by
    itself.
    """
    start, end = when(net, window, 60, 120, ongoing=True)
    host = host_with_two_services(net)
    router, service, back = host.routers[0], net.services_of(host)[0], start + net.rng.uniform(13, 18) * MINUTE
    router.halt(start, back, "power")
    host.halt(start, back + 25, "power")
    spare(router, host)
    busy(net.services_of(host))
    service.backend_errors.append((start, end, "connection refused"))
    return Label(
        f"The site of {router.name} and {host.name} lost power for {round((back - start) / MINUTE)} minutes. Both are "
        f"back, and so are the other services, but the backend of {service.name}, {service.backend}:{service.port}, "
        "did not start and still refuses.",
        f"Start the application at {service.backend}:{service.port} and enable it at boot.",
        cause=r"refus|not listening|nothing listens",
        subject=service.pattern,
        evidence=r"connect to \S+ failed: connection refused",
        witnesses=[host, router, net.controllers[0]],
        other_starts=(back,),
        incidents=2,
        never=(rf"(?:{router.pattern}|{host.pattern}) is (down|stopped|not running)",),
    )


@incident()
def backend_moved_then_typo(net, window):
    """A backend moves to another address. The tunneler is restarted in vain; the first edit of host.v1 has a typo,
    the second works.
    """
    start, end = when(net, window, 50, 70, ongoing=False)
    host = net.rng.choice(net.hosts)
    service, restarted, edited = net.services_of(host)[0], start + 15 * MINUTE, end - 18 * MINUTE
    old = service.backend = host.ip.rsplit(".", 1)[0] + ".6"
    typo, new = f"{service.name}.{host.site}.intenral", f"{service.name}.{host.site}.internal"
    host.halt(restarted - 2, restarted, "stop")
    spare(host)
    busy([service], 70)
    service.backend_errors += [(start, edited, "host is unreachable"), (edited, end, "unknown node or service")]

    def at(t, function, *args):
        service.backend = old if t < edited else typo if t < end else new
        result = function(*args)
        service.backend = old
        return result

    @hook(net, Traffic, "dial_host")
    def _(traffic, usual, t, *args):
        return at(t, usual, t, *args)

    def write(sim):
        for t in (edited, end):
            sim.cluster.apply(t - 5, UPDATE % "Config")
            at(t, log_hosting, service, t)
            erase(host, t, t + 0.001, s.C_SERVICE_ADDED)
            host.log(t + 0.001, s.C_SERVICE_REMOVED, service.name, service.id)
            host.log(t + 0.001, s.C_SERVICE_ADDED, service.name, service.id)

    net.afterwards.append(write)
    return Label(
        f"The backend of {service.name} moved away from {old}. Restarting {host.name} did not help. The first edit of "
        f"host.v1 had a typo ({typo}), the second ({new}) works; it is over.",
        "Nothing now. Change host.v1 together with the move next time.",
        cause=rf"\A(?=.*{re.escape(old)}\b)(?=.*intenral)",  # both phases
        subject=service.pattern,
        evidence="intenral",
        witnesses=[host, net.controllers[0]],
        repeats=False,
        incidents=2,
        never=(is_down(host),),
    )


# Harmless


@incident()
def harmless_load_test(net, window):
    """A user runs a load test whose client resets each connection when it is done. Every dial succeeds; many errors
    are logged.
    """
    start, end = when(net, window, 20, 30)
    laptop, service = net.clients[0], net.rng.choice(net.services)
    host, router = service.host, service.host.routers[0]
    spare(laptop)
    for number, t in enumerate(net.arrivals(1.5, start, end), 4000):
        port, circuit, done = net.port(), net.token(22), t + net.rng.uniform(0.1, 0.9)
        source = f"{laptop.name}] client_src_addr[tcp:100.64.0.1:{port}"
        host.log(t, s.C_INCOMING, service.name, source, service.backend, service.port)
        laptop.log(done, CLIENT_RESET, port)
        if net.rng.random() < 0.2:
            host.log(done + 0.02, BRIDGE_RESET, number)
        if net.rng.random() < 0.3:
            address = net.token(4)
            router.log(
                done + 0.03,
                s.PAYLOAD_DROPPED,
                _context=f"{{c/{circuit}|@/{address}}}<Terminator>",
                circuitId=circuit,
                error=f"cannot forward payload, no forward table for circuit={circuit} src={address}",
                origin=1,
                seq=net.rng.randint(1, 40),
            )
    for t in net.ticks(15, start + 15, end):
        router.log(t, s.FAULTS_REPORTED, circuitCount=net.rng.randint(1, 5), ctrlId=net.controllers[0].id)
    return Label(
        f"{laptop.name} ran a load test against {service.name} whose client resets its connections. All dials "
        "succeeded.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="terminating connection",
        witnesses=[laptop, host, router],
        harmless=True,
    )


@incident()
def harmless_laptop_on_a_train(net, window):
    """One laptop loses its mobile connection every few minutes for a few seconds. It reconnects each time; nobody
    else notices.
    """
    start, end = when(net, window, 50, 90, ongoing=False)
    laptop = net.clients[0]
    spare(laptop)
    offline = Failure("dial tcp {addr}: connect: network is unreachable", -101, "network is unreachable")
    t = start
    while t < end - MINUTE:
        net.block(
            t,
            t + net.rng.uniform(4, 25),
            lambda dialer, *_: dialer is laptop,
            net.rng.choice([offline, NO_DNS]),
            "reset",
        )
        t += net.rng.uniform(2, 6) * MINUTE
    return Label(
        f"{laptop.name} was on a train and lost its connection every few minutes for some seconds. The network itself "
        "was fine.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="network is unreachable",
        witnesses=[laptop, *laptop.routers],
        repeats=False,
        harmless=True,
    )
