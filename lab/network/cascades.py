"""Seven faults whose cause is one step behind the errors, and one harmless situation.

Load them with gen-network --extra. The statements are those of ziti 1.6.8, identity 1.0.111, raft 1.7.3 and
ziti-edge-tunnel 1.18.7.
"""

import json
import weakref
from dataclasses import replace

from netgen import simulation
from netgen import statements as s
from netgen.connections import raft_server
from netgen.extras import Label, erase, refused_hello, schedule, unknown_router
from netgen.model import FOREVER, HOUR, MINUTE, UNITS, bad_certificate
from netgen.noise import SCANNER_ERRORS
from netgen.render import iso
from netgen.scenario import any_of, busy, incident

FULL_SYNC = s.ziti(
    "info",
    "controller/sync_strats/rtx.go:229",
    "(*RouterSender).handleModelChange",
    "could not send events for router sync, attempting full state",
)
WRONG_FINGERPRINT = s.ziti(
    "error",
    "controller/handler_ctrl/connect.go:108",
    "(*ConnectHandler).HandleConnection",
    "router fingerprint mismatch",
)
LOGS_COMPACTED = s.raft("info", "snapshot.go", "(*Raft).compactLogsWithTrailing", "compacting logs")
LOG_MISSING = s.raft("error", "replication.go", "(*Raft).setPreviousLog", "failed to get log")
SNAPSHOT_NEWER = s.ziti(
    "info",
    "controller/raft/fsm.go:326",
    "(*BoltDbFsm).Restore",
    "new index is greater than current index, restoring snapshot",
)
IDENTITY_CHANGED = s.Statement(
    "go",
    "info",
    "github.com/openziti/identity@v1.0.111/identity_watcher.go:65",
    "(*ID).startWatching.func1",
    'identity file watcher received event, queuing reload: WRITE         "%s"',
)
HOST_CHANGED = s.tunnel_cbs(
    "INFO", "ziti_tunnel_cbs.c:483", "new_ziti_host", "changing host for service[%s] with host.v1 = %s"
)
PORT_REFUSED = s.tunnel_cbs(
    "ERROR",
    "ziti_hosting.c:735",
    "on_hosted_client_connect",
    "hosted_service[%s] client[%s] failed to compute destination port: requested port '%d' is not in allowedPortRanges",
)
NO_PCB = s.Statement(
    "c", "ERROR", "tunnel-sdk:tunnel_tcp.c:414", "recv_tcp", "failed to allocate tcp pcb - TCP connection limit is 512"
)
NO_TUN = s.edge_tunnel(
    "ERROR", "ziti-edge-tunnel.c:1018", "run_tunnel", "failed to open network interface: open /dev/net/tun failed"
)

SURELY_EXPIRED = r"certificates? (of \S+ )?(has |have |is |are )?expired(?! or )"  # not as one of several possibilities


# Extensions of the generator. Networks without these incidents are not affected.

DIAL_RULES = weakref.WeakKeyDictionary()  # network -> a function that wraps Traffic.dial_host


class RuledTraffic(simulation.Traffic):
    def dial_host(self, *args):
        rule, usual = DIAL_RULES.get(self.net), super().dial_host
        return (rule and rule(self, usual, *args)) or usual(*args)


simulation.Traffic = RuledTraffic


# Incidents


@incident(controllers=(3,))
def old_backup_restored(net, window):
    """The cluster is restored from an old backup, which lacks one router and has another's previous certificate."""
    start, end = window(25 * MINUTE, 70 * MINUTE)
    host, renewed, old_print, new_print = (
        net.rng.choice(net.hosts),
        net.rng.choice(net.public_routers),
        net.hex(40),
        net.hex(40),
    )
    newer, restores, unit = host.routers[0], [t for t in (start, end) if t < FOREVER], UNITS["controller"][0]

    def wrong_fingerprint(t, router, controller):
        controller.log(t, WRONG_FINGERPRINT, fp=old_print, givenFps=[new_print], routerId=router.id)
        return f"incorrect fingerprint/unenrolled router, routerId: {router.id}, given fingerprints: [{new_print}]"

    for n, t in enumerate(restores, 1):
        for controller, delay in zip(net.controllers, (3.3, 3.4, 9.5)):
            controller.log(t - 0.001, s.RESTORE_EXIT)
            controller.halt(t, t + delay, "exit")
            controller.log_always(t + 0.02, s.UNIT_DEACTIVATED, unit)
            controller.log_always(t + delay - 0.15, s.UNIT_RESTART, unit, n)
    net.block(start, end, lambda dialer, _, port: dialer is newer and port == "ctrl", refused_hello(unknown_router))
    net.block(
        start, end, lambda dialer, _, port: dialer is renewed and port == "ctrl", refused_hello(wrong_fingerprint)
    )

    def write(sim):
        timeline = ""
        for t in restores:
            sim.cluster.apply(t - 5.3, "*command.SyncSnapshotCommand")
            previous, timeline = timeline, net.token(9)
            for router in net.routers:
                for controller, _ in sim.controllers_of(router, t + 12)[:1]:
                    controller.log(
                        t + 12,
                        FULL_SYNC,
                        ctrlTimelineId=timeline,
                        currentIndex=sim.cluster.index_at(t - 6),
                        routerId=router.id,
                        routerTimelineId=previous,
                    )
        for node in net.nodes:  # The backup has no terminators on a router that it lacks.
            for t, statement, text, fields in erase(
                node, start, end, s.REQUEST_REFUSED, s.DIAL_FABRIC_FAILED, s.GO_TUNNEL_FAILED, s.C_DIAL_REFUSED
            ):
                words = ("online terminators for instanceId ", "terminators")
                node.entries.append(
                    (
                        t,
                        statement,
                        text.replace(*words),
                        {k: v.replace(*words) if k == "error" else v for k, v in fields.items()},
                    )
                )
            for _, _, _, fields in node.entries:
                if fields.get("routerFingerprint") == sim.fingerprints[renewed]:
                    fields["routerFingerprint"] = new_print

    net.afterwards.append(write)
    return Label(
        f"The database was restored from an old backup. It predates the enrollment of {newer.name} and the "
        f"certificate renewal of {renewed.name}, "
        f"so all controllers refuse both. The services of {host.name} are down, and dials that enter at "
        f"{renewed.name} fail.",
        "Restore a recent backup, or re-enroll both routers and redo every other change since the backup.",
        cause=(
            r"backup|snapshot|roll(ed)?.?back|(database|model|\bdb|cluster).{0,40}restor|restor.{0,40}(database"
            r"|model|\bdb)"
        ),
        subject=any_of([newer, renewed] + net.controllers) + "|cluster|controllers",
        evidence="router fingerprint mismatch",
        witnesses=net.controllers[:2] + [newer],
        topics=("expiry",),
        never=(SURELY_EXPIRED,),
    )


@incident(controllers=(3,))
def exit_after_snapshot(net, window):
    """A follower misses a bulk import, catches up by snapshot, exits with status 0 as designed, and stays down."""
    start, end = window(25 * MINUTE, 60 * MINUTE)
    victim, back = net.rng.choice(net.controllers), start - 12
    victim.format = net.rng.choice(["docker", "journal"])
    victim.halt(start - 5 * MINUTE, back, "stop")
    victim.halt(start, end, "exit")
    victim.log_always(start + 0.02, s.UNIT_DEACTIVATED, UNITS["controller"][0])

    def write(sim):
        leader, size = sim.cluster.leader_at(back), net.rng.randint(2 * 10**6, 9 * 10**6)
        for t in net.ticks(0.1, start - 270, start - 170):
            sim.cluster.apply(t, "*command.CreateEntityCommand[*github.com/openziti/ziti/controller/model.Identity]")
        old, new = sim.cluster.index_at(start - 5 * MINUTE), sim.cluster.index_at(back)
        erase(leader, back, start, s.RAFT_PIPELINE)
        for controller in net.controllers:
            controller.log(start - 90, LOGS_COMPACTED, to=new - 500, **{"from": old - 700})
        leader.log(start - 5.6, LOG_MISSING, error="log not found", index=old)
        leader.log(
            start - 5.6,
            s.SNAPSHOT_SENT,
            id=f"{sim.cluster.term}-{new}-{int((start - 90) * 1000)}",
            peer=victim.id,
            size=size,
        )
        victim.log(start - 5.3, s.SNAPSHOT_COPIED, bytes=size)
        victim.log(start - 5.3, s.RESTORING)
        for t, statement in (
            (start - 5.01, SNAPSHOT_NEWER),
            (start - 5, s.EXITING_SOON),
            (start - 0.001, s.EXITING_NOW),
        ):
            victim.log(t, statement, currentIndex=old, newIndex=new)
        victim.log(start - 4.99, s.SNAPSHOT_INSTALLED)
        leader.log(start - 4.9, s.RAFT_PIPELINE, peer=raft_server(victim))

    net.afterwards.append(write)
    return Label(
        f"{victim.name} missed a bulk import during five minutes of maintenance. Back up, it installed the "
        "leader's snapshot and exited with "
        "status 0 to be restarted, but its supervisor restarts only on failure. The other two keep the quorum, "
        "and dials work.",
        f"Start {victim.name}, and set its restart policy to 'always'.",
        cause=r"snapshot",
        subject=victim.pattern,
        evidence="restart required. exiting now",
        witnesses=net.controllers,
        repeats=False,
        never=(rf"(?:{victim.pattern}) (has )?(crashed|was killed)",),
    )


@incident(controllers=(3,))
def renewed_cert_lacks_name(net, window):
    """One controller reloads a renewed certificate that lacks its public name. Only new connections fail."""
    start, end = window(40 * MINUTE, 3 * HOUR)
    victim, router = net.rng.choice(net.controllers), net.rng.choice(net.routers)
    failure = bad_certificate(
        f"certificate is valid for localhost, {victim.name}, not {victim.host}", "bad certificate"
    )
    for t in (start, end):
        victim.log(t - 1, IDENTITY_CHANGED, "/var/lib/ziti-controller/pki/intermediate/certs/server.chain.pem")
    net.block(start, end, lambda _, listener, port: listener is victim, failure)
    net.drop(start + net.rng.uniform(3, 8) * MINUTE, lambda dialer, _, port: dialer is router and port == "ctrl")
    for t in net.arrivals(40, start, end):
        victim.log(
            t,
            s.HANDSHAKE_FAILED,
            _context=f"tls:0.0.0.0:{net.ports['api']}",
            error=failure.alerts[0],
            remote=f"192.0.2.{net.rng.randint(40, 250)}:{net.port()}",
        )
    return Label(
        f"{victim.name} reloaded a renewed server certificate without the name {victim.host}. Clients move to "
        "other controllers; "
        f"{router.name} cannot reconnect to it. Established connections and dials work.",
        f"Issue the certificate of {victim.name} again with {victim.host} as a SAN.",
        cause=(
            r"\bSANs?\b|alternative name|certificate.{0,120}(\b(host ?)?names?\b|valid (only )?for|not (cover|list"
            r"|include|match))|name.{0,60}certificate"
        ),
        subject=victim.pattern,
        evidence="certificate is valid for",
        witnesses=[victim, router],
        never=(r"other nodes succeeded", rf"(clock|client certificate|CAs?) of (?:{router.pattern})"),
    )


@incident()
def host_config_drops_port(net, window):
    """An edit of a host.v1 configuration drops one of a service's two ports."""
    start, end = window(40 * MINUTE, 5 * HOUR)
    service, second = net.rng.choice(net.services), net.rng.choice([22, 8022, 9443])
    host, first = service.host, service.port
    busy([service], 1.2 * MINUTE)
    for t, ports in ((start, [first]), (end, [first, second])):
        if t < FOREVER:
            config = {
                "address": service.backend,
                "allowedPortRanges": [{"high": p, "low": p} for p in ports],
                "forwardPort": True,
                "protocol": "tcp",
            }
            host.log(t, HOST_CHANGED, service.name, json.dumps(config, separators=(",", ":")))
            service.unbound.append((t, t + 0.1))
            net.afterwards.append(
                lambda sim, t=t: sim.cluster.apply(
                    t - 4, "*command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model.Config]"
                )
            )

    def dial_second_port(traffic, usual, t, dialed, terminator, source, fields):
        if dialed is not service or ord(fields["circuitId"][0]) % 2:  # The same for both attempts of a circuit
            return None
        if not start <= t < end:
            return usual(t, replace(service, port=second), terminator, source, fields)
        result = usual(t, replace(service, backend_errors=[(start, end, "rejected")]), terminator, source, fields)
        if erase(host, t, t + 0.005, s.C_INCOMING, s.C_BACKEND_FAILED):
            host.log(t + 0.002, PORT_REFUSED, service.name, source.split("]")[0], second)
        return result

    DIAL_RULES[net] = dial_second_port
    return Label(
        f"The host.v1 configuration of {service.name} was edited and no longer allows port {second}. "
        f"{host.name} rejects those dials; port {first} works.",
        f"Add port {second} to allowedPortRanges again.",
        cause=(
            r"allowedPortRanges|port.{0,80}(allow|permit)|(allow|permit).{0,80}port|host(\.v1)? config.{0,80}(allow"
            r"|permit)"
        ),
        subject=service.pattern,
        evidence="not in allowedPortRanges",
        witnesses=[host, net.controllers[0]],
        never=(r"nothing listens|(backend|server) (is|was) (down|stopped)",),
    )


@incident()
def scheduled_connection_limit(net, window):
    """Every few hours, a batch job opens more connections than its tunneler's TCP stack can hold."""
    hours, client, service = net.rng.choice([3, 4, 6]), net.clients[0], net.rng.choice(net.services)
    client.name, client.laptop = "etl-01", False
    for start, end in schedule(net, window, hours * HOUR, 14 * MINUTE):
        for t in [start + i * 0.04 for i in range(512)] + list(net.arrivals(10, start + 21, end)):
            service.host.log(
                t,
                s.C_INCOMING,
                service.name,
                f"{client.name}] client_src_addr[tcp:100.64.0.1:{net.port()}",
                service.backend,
                service.port,
            )
        for t in net.arrivals(2, start + 21, end):
            client.log(t, NO_PCB)
    return Label(
        f"Every {hours} hours, on the hour, a job on {client.name} opens over 512 connections to "
        f"{service.name}. For about 14 minutes, its tunneler drops "
        "new connections. Nobody else is affected. The logs end during the fourth run.",
        "Limit the job's concurrency, or use a tunneler built with a higher TCP_MAX_CONNECTIONS.",
        cause=(
            r"connection limit|limit.{0,40}connections|\b512\b|too many.{0,30}connections|(out of"
            r"|exhaust\w+).{0,30}(connection|pcb)"
        ),
        subject=client.pattern,
        evidence="failed to allocate tcp pcb",
        witnesses=[client, service.host],
    )


@incident()
def tun_missing_after_reboot(net, window):
    """A host reboots into a kernel without the tun module, and its tunneler exits at every start."""
    start, end = window(30 * MINUTE, 80 * MINUTE)
    host, unit = net.rng.choice(net.hosts), UNITS["edge-tunnel"]
    host.format = net.rng.choice(["journal", "journal-iso"])
    host.halt(start - 70, end, "stop")
    busy(net.services_of(host), 3 * MINUTE)

    def write(sim):
        stopped = start - 70
        host.outages = [outage for outage in host.outages if outage.start != stopped]
        for n, t in enumerate(net.ticks(3.25, start, end - 3.2), 1):
            host.halt(stopped, t, "fatal")  # for the process id and the uptime of each start
            stopped = t + 0.03
            host.log_always(t - 0.01, s.UNIT_STARTED, *unit)
            host.log_always(t + 0.001, s.C_STARTING, "1.18.7", "abc980ea", iso(t, True))
            host.log_always(t + 0.02, NO_TUN)
            host.log_always(stopped, s.UNIT_EXITED, unit[0], "exited, status=1/FAILURE")
            host.log_always(stopped, s.UNIT_FAILED, unit[0], "exit-code")
            host.log_always(t + 3.1, s.UNIT_RESTART, unit[0], n)
        host.halt(stopped, end, "fatal")

    net.afterwards.append(write)
    return Label(
        f"Since a reboot, {host.name} cannot open /dev/net/tun and exits every 3 seconds. Its services have no "
        "terminators.",
        f"Load the tun module on {host.name} or give the tunneler the device; or use run-host.",
        cause=r"/dev/net/tun|\btun\b(?!-)|network interface",
        subject=host.pattern,
        evidence="open /dev/net/tun failed",
        witnesses=[host, net.controllers[0]],
    )


@incident()
def host_out_of_ports(net, window):
    """Another program uses up the ephemeral ports of a host. Some connections to each of its healthy backends fail."""
    start, end = window(HOUR, 5 * HOUR)
    host, t = net.hosts[0], start
    services = net.services_of(host)
    busy(services)
    while t < min(end, net.end):
        until = min(t + net.rng.uniform(20, 50), end)
        for service in services:
            service.backend_errors.append((t, until, "address not available"))
        t = until + net.rng.uniform(20, 50)
    return Label(
        f"{host.name} keeps running out of local ports (EADDRNOTAVAIL). About half of the dials to "
        f"{', '.join(x.name for x in services)} fail. "
        "The backends are healthy.",
        f"Find what holds the ports on {host.name}; widen net.ipv4.ip_local_port_range.",
        cause=(
            r"ephemeral|(local|source|free|outgoing) (ports?|address)|port.{0,20}exhaust|out of (\w+ )?ports"
            r"|TIME.WAIT"
        ),
        subject=host.pattern,
        evidence="address not available",
        witnesses=[host, net.controllers[0]],
        never=(r"nothing listens|(backend|server) (is|was) (down|stopped)",),
    )


@incident()
def harmless_vulnerability_scan(net, window):
    """An in-house scanner probes every TLS port of every controller and router. Thousands of handshakes fail."""
    start, end = window(30 * MINUTE, 60 * MINUTE)
    errors = SCANNER_ERRORS + [
        "tls: unsupported SSLv2 handshake received",
        "not handler for requested protocols [spdy/3]",
        "remote error: tls: unknown certificate authority",
        "remote error: tls: bad certificate",
        "local error: tls: bad record MAC",
    ]
    targets = (
        [(c, port) for c in net.controllers for port in ("api", "ctrl")]
        + [(r, "edge") for r in net.routers]
        + [(r, "link") for r in net.public_routers]
    )
    for node, port in targets:
        for t in net.arrivals(6, start, end):
            error = net.rng.choice(errors + ["tls: client didn't provide a certificate"] * (0 if port == "api" else 4))
            node.log(
                t,
                s.HANDSHAKE_FAILED,
                _context=f"tls:0.0.0.0:{net.ports[port]}",
                error=error,
                remote=f"10.99.0.15:{net.port()}",
            )
    return Label(
        "A scanner at 10.99.0.15 probes all TLS ports. No member of the network loses a connection or a dial.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence=r"10\.99\.0\.15",
        witnesses=[net.controllers[0], net.routers[0]],
        harmless=True,
    )
