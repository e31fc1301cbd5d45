"""Seven everyday faults and one harmless situation. Load them with gen-network --extra.

The statements are those of ziti 1.6.8, raft 1.7.3 and ziti-edge-tunnel 1.18.7.
The labels are model-labelled.
"""

import json
import weakref

from netgen import render, simulation
from netgen import statements as s
from netgen.cluster import Cluster, state_field
from netgen.connections import BUILD, go_error, raft_server
from netgen.extras import Label, erase, refused_hello
from netgen.model import FOREVER, HOUR, MINUTE, REFUSED, TIMEOUT, UNITS, Outage
from netgen.noise import log_jwt_failure
from netgen.polling import api_url
from netgen.render import iso
from netgen.scenario import LEADERLESS, busy, incident, is_down, spare

DATA_DIR = "/var/lib/ziti-controller/raft"

RAFT_PEER_ADDED = s.raft("info", "raft.go", "(*Raft).startStopReplication", "added peer, starting replication")
RAFT_NO_PREVIOUS = s.raft("warning", "raft.go", "(*Raft).appendEntries", "failed to get previous log")
RAFT_NO_LOG = s.raft("error", "replication.go", "(*Raft).setNewLogs", "failed to get log")
PEER_ACCEPT_STARTED = s.ziti("info", "controller/raft/mesh/mesh.go:759", "(*impl).AcceptUnderlay", "started")
PEER_ACCEPT_EXITED = s.ziti("warning", "controller/raft/mesh/mesh.go:853", "(*impl).AcceptUnderlay", "exited")
AMQP_RECONNECTING = s.ziti(
    "info", "controller/events/amqp_logger.go:108", "(*amqpWriteCloser).sendMessage", "Need to attempt reconnect"
)
AMQP_DIAL_FAILED = s.ziti(
    "error",
    "controller/events/amqp_logger.go:130",
    "(*amqpWriteCloser).connect.func1",
    "unable to dial amqp server at %s: %s",
)
AMQP_CONNECTED = s.ziti(
    "info", "controller/events/amqp_logger.go:152", "(*amqpWriteCloser).connect", "connected to amqp server at: %s"
)
EVENT_DROPPED = s.ziti(
    "error", "controller/events/formatter.go:45", "WriterEventSink.AcceptFormattedEvent", "failed to output event"
)
ISSUER_UNKNOWN = s.ziti(
    "error",
    "controller/model/authenticator_mod_ext_jwt.go:285",
    "(*AuthModuleExtJwt).pubKeyLookup",
    "issuer not found, issuers are bit-for-bit compared, they must match exactly",
)
ROUTER_DISABLED_NOW = s.ziti(
    "warning",
    "controller/model/router_manager.go:389",
    "(*RouterManager).UpdateCachedRouter.func1",
    "connected router disabled, disconnecting router",
)
ROUTER_DISABLED = s.ziti(
    "error", "controller/handler_ctrl/connect.go:112", "(*ConnectHandler).HandleConnection", "router disabled"
)
DNS_RANGE = s.tunnel_cbs("INFO", "ziti_dns.c:173", "seed_dns", "DNS configured with range %s - %s (%d ips)")
DNS_EXHAUSTED = s.tunnel_cbs(
    "ERROR", "ziti_dns.c:125", "next_ipv4", "DNS ip pool exhausted (%d IPs). Try rerunning with larger DNS range."
)
RAW = s.Statement("go", "", "", "", "%s")  # a line that bypasses the logger

DOWNGRADE_PANIC = """\
unable to create fabric controller Unsupported edge datastore version: 44
github.com/openziti/ziti/controller/db.(*Migrations).migrate
\tgithub.com/openziti/ziti/controller/db/migrations.go:53
panic: Unsupported edge datastore version: 44

goroutine 1 [running]:
github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xc000a3e480, 0xc000b1c608?, {0xc000d2da70, 0x1, 0x3e5704b?})
\tgithub.com/openziti/ziti/ziti/run/run_controller.go:77 +0xb3e
main.main()
\tgithub.com/openziti/ziti/ziti/main.go:53 +0xf""".splitlines()


# Extensions of the generator. Networks without these incidents are not affected.

CLUSTERS = weakref.WeakKeyDictionary()  # network -> the class that simulates its cluster
DIAL_RULES = weakref.WeakKeyDictionary()  # network -> a function that may decide a dial at the client
CIRCUIT_RULES = weakref.WeakKeyDictionary()  # network -> a function that may decide a circuit at the controller


class RuledTraffic(simulation.Traffic):
    def dial(self, *args):
        rule = DIAL_RULES.get(self.net)
        return False if rule and rule(self, *args) else super().dial(*args)

    def create_circuit(self, *args):
        rule = CIRCUIT_RULES.get(self.net)
        return (rule and rule(self, *args)) or super().create_circuit(*args)


simulation.Traffic = RuledTraffic
simulation.Cluster = lambda net, usual=simulation.Cluster: CLUSTERS.get(net, usual)(net)


def server_list(voters, non_voters=()):
    servers = [
        f"{{Suffrage:{'Nonvoter' if c in non_voters else 'Voter'} ID:{c.id} Address:{c.endpoint('ctrl')}}}"
        for c in [*voters, *non_voters]
    ]
    return f"[[{' '.join(servers)}]]"


def log_empty_start(node, start, end):
    """Write what a clustered controller with an empty data directory logs until it is initialized."""
    node.log(start + 0.002, s.FSM_INITIALIZING, dbPath=f"{DATA_DIR}/ctrl-ha.db")
    node.log(start + 0.003, s.RAFT_CONFIGURATION, index=0, servers="[[]]")
    node.log(
        start + 0.003,
        s.RAFT_FOLLOWER,
        follower=state_field(node, "Follower"),
        **{"leader-address": "", "leader-id": ""},
    )
    node.log(start + 4.4, s.RAFT_NO_PEERS)
    for t in node.net.ticks(61, start + 3.1, end):
        node.log(t, s.NOT_INITIALIZED, node.endpoint("ctrl"))
    if start + 65 < end:
        node.log(start + 65, s.NO_LEADER, timeSinceLeader="1m5.000412871s")


render._go_line = lambda node, local, statement, text, fields, usual=render._go_line: (
    text if statement is RAW else usual(node, local, statement, text, fields)
)


def add_controller(net):
    """Add a fourth controller's machine. It is not yet one of net.controllers."""
    first = net.controllers[0].name
    node = net._add("controller", first[:-1] + "4" if first.endswith("1") else "ctrl-yul")
    node.id = node.name
    return node


def log_bare_start(sim, node, t):
    node.log_always(t - 0.05, s.UNIT_STARTED, *UNITS["controller"])
    sim.log_start(node, t + 0.001)
    erase(node, t, t + 1, s.RAFT_CONFIGURATION, s.RAFT_FOLLOWER, s.CTRL_EDGE_READY)


class FourVoters(Cluster):
    """Three of four voters make a quorum."""

    def run(self):
        net = self.net
        changes = sorted(
            (
                (t, c, up)
                for c in net.controllers
                for o in c.outages
                for t, up in ((o.start, False), (o.end, True))
                if t < net.end
            ),
            key=lambda change: change[0],
        )
        for (t, changed, up), until in zip(changes, [change[0] for change in changes[1:]] + [net.end]):
            alive = [c for c in net.controllers if not c.outage(t)]
            self.announce(t, changed, up, alive)
            if len(alive) == 3:
                self.replicate_in_vain(t if self.leader else self.elect(t + 2, until, alive), until, net.controllers[3])
            else:
                self.campaign(t, until, alive)
        return self

    def dial_error(self, t, dialer, peer):
        address, silent = peer.endpoint("ctrl"), peer.outage(t).silent
        error = f"error dialing peer {address}: {go_error(TIMEOUT if silent else REFUSED, dialer, peer, 'ctrl', t)}"
        dialer.log(t - 5 * silent, s.PEER_DIALING, address=address)
        dialer.log(t + 0.002, s.PEER_DIAL_FAILED, address=address, error=error)
        return error

    def replicate_in_vain(self, start, end, peer):
        for t in self.net.ticks(7, start + 5, end):
            self.leader.log(
                t + 0.003,
                s.RAFT_HEARTBEAT_FAILED,
                error=self.dial_error(t, self.leader, peer),
                peer=peer.endpoint("ctrl"),
                **{"backoff time": render.duration(1.5)},
            )
        for t in self.net.ticks(15.3, start + 5.2, end):
            self.leader.log(
                t + 0.003, s.RAFT_APPEND_FAILED, error=self.dial_error(t, self.leader, peer), peer=raft_server(peer)
            )

    def elect(self, t, until, alive):
        won = super().elect(t, until, alive)
        for when, statement, _, fields in erase(self.leader, t, won + 1, s.RAFT_PREVOTE_WON, s.RAFT_WON):
            self.leader.log(
                when,
                statement,
                **{key: 3 if key in ("tally", "votesNeeded") else value for key, value in fields.items()},
            )
        return won

    def campaign(self, start, end, alive):
        previous = self.leader
        self.set_leader(start, None)
        for node in alive:
            t = start + self.rng.uniform(6, 9)
            if node is previous:
                node.log(start + 3, s.RAFT_STEP_DOWN)
                node.log(
                    start + 3,
                    s.RAFT_FOLLOWER,
                    follower=state_field(node, "Follower"),
                    **{"leader-address": "", "leader-id": ""},
                )
            if previous:
                self.time_out(t, node, None if node is previous else previous)
                node.log(t + 63, s.NO_LEADER, timeSinceLeader="1m3.318270145s")
            while t < end:
                node.log(t, s.RAFT_CANDIDATE, node=state_field(node, "Candidate"), term=self.term + 1)
                for peer in self.net.controllers:
                    if (outage := peer.outage(t)) and peer.outage(when := t + 5 * outage.silent):
                        node.log(
                            when + 0.003,
                            s.RAFT_VOTE_FAILED,
                            error=self.dial_error(when, node, peer),
                            target=raft_server(peer),
                            term=self.term + 1,
                        )
                if (t := t + self.rng.uniform(5.1, 10)) < end:
                    node.log(t, s.RAFT_ELECTION_TIMEOUT)


# Incidents


@incident(controllers=(3,))
def retired_voter_not_removed(net, window):
    """A replaced controller is switched off but stays a voter. When another one is stopped, two of three are no quorum.

    Source: the HA documentation, "Failure scenarios".
    """
    start, end = window(20 * MINUTE, 35 * MINUTE)
    stopped, host, retired = net.rng.choice(net.controllers[1:]), net.rng.choice(net.hosts), add_controller(net)
    survivors, switched_off = [c for c in net.controllers if c is not stopped], start - 55 * MINUTE
    net.controllers.append(retired)
    net.end = min(net.end, end + 15 * MINUTE)
    window.ongoing = True  # The retired voter is still a member.
    retired.halt(switched_off, net.end + HOUR, "power")
    stopped.halt(start, net.end + HOUR, "stop")
    window.end = FOREVER
    survivors[1].halt(start + 9 * MINUTE, start + 9 * MINUTE + 2, "stop")  # The operator tries a restart.
    host.halt(start + 5 * MINUTE, start + 5 * MINUTE + 2, "stop")
    spare(*net.controllers)
    busy(net.services_of(host))
    CLUSTERS[net] = FourVoters
    return Label(
        f"{retired.name} was switched off for good but is still one of four voters. Since {stopped.name} was "
        "stopped, the two running controllers "
        f"lack the three votes they need. {host.name} restarted and cannot register its services.",
        f"Start {stopped.name}, then remove {retired.name} from the cluster.",
        cause=rf"\A(?=.*(quorum|no leader|without a leader|majority))(?=.*(?:{stopped.pattern}))",
        subject=retired.pattern,
        evidence="failed to make requestVote",
        witnesses=survivors + [stopped],
        missing=[retired],
        topics=("quorum",),
        other_starts=(switched_off,),
        never=(
            *map(is_down, survivors),
            r"were both running|\Anetwork partition",
            r"\b(1|2|one|two) of (the )?(3|three) (controllers|voters|members)",
        ),
    )


@incident(controllers=(3,))
def rollback_after_migration(net, window):
    """One controller is upgraded and then rolled back. The old binary cannot open the migrated database and panics at
    every start.

    Source: the HA documentation, "Upgrading", section "Rollback".
    """
    start, _ = window(15 * MINUTE, 30 * MINUTE, can_end=False)
    victim, upgraded = net.rng.choice(net.controllers), start - 7 * MINUTE
    others = [c for c in net.controllers if c is not victim]
    victim.formatter = "json" if victim.formatter == "pfxlog" else victim.formatter
    victim.halt(upgraded - 25, upgraded, "stop")
    victim.halt(start - 20, net.end + HOUR, "stop")
    victim.upgrade = (upgraded, "v1.7.2")
    net.read_only.append(
        (
            upgraded + 1,
            start - 20,
            "unable to execute command. In a readonly state: different versions detected in cluster",
        )
    )
    victim.log(upgraded + 1, s.READ_ONLY, others[0].id, "v1.6.8", "v1.7.2")
    for other in others:
        other.log(upgraded + 1, s.READ_ONLY, victim.id, "v1.7.2", "v1.6.8")
        other.log(start - 19.99, s.READ_WRITE)

    def write(sim):
        unit, build = (
            UNITS["controller"],
            dict(BUILD, version="v1.6.8", **{"build-date": "2025-09-04T15:21:07Z", "go-version": "go1.24.6"}),
        )
        down = victim.outages.pop().start
        for count, t in enumerate(net.ticks(3.7, start), 1):
            victim.outages.append(Outage(down, t, "fatal"))
            victim.log_always(t - 0.01, s.UNIT_STARTED, *unit)
            victim.log_always(t + 0.1, s.CTRL_STARTING, nodeId=victim.id, **build)
            victim.log_always(t + 0.11, s.FSM_INITIALIZING, dbPath=f"{DATA_DIR}/ctrl-ha.db")
            victim.log_always(t + 0.12, s.RAFT_CONFIGURATION, index=9, servers=server_list(net.controllers))
            victim.log_always(
                t + 0.12,
                s.RAFT_FOLLOWER,
                follower=state_field(victim, "Follower"),
                **{"leader-address": "", "leader-id": ""},
            )
            for line in DOWNGRADE_PANIC:
                victim.log_always(t + 0.3, RAW, line)
            victim.log_always(down := t + 0.35, s.UNIT_EXITED, unit[0], "exited, status=2/INVALIDARGUMENT")
            victim.log_always(down, s.UNIT_FAILED, unit[0], "exit-code")
            victim.log_always(t + 3.6, s.UNIT_RESTART, unit[0], count)

    net.afterwards.append(write)
    return Label(
        f"{victim.name} ran v1.7.2 for seven minutes, which migrated its database to version 44, and was rolled "
        "back to v1.6.8, which knows "
        "only 41. It panics at every start. The other two keep the quorum, and dials work.",
        f"Empty the data directory of {victim.name} and join it again (or restore the earlier snapshot), or "
        "upgrade all three.",
        cause=(
            r"downgrad|roll(ed)?.?back|newer (version|release|ziti|controller)|(database|datastore"
            r"|schema).{0,60}(newer|migrated|version)"
        ),
        subject=victim.pattern,
        evidence="Unsupported edge datastore",
        witnesses=net.controllers,
        never=(LEADERLESS, r"cluster is read-only", r"database.{0,30}(is|was) (corrupt|damaged|too old)"),
    )


@incident(controllers=(3,))
def joiner_lacks_intermediate(net, window):
    """A new controller presents its certificate without the intermediate. A script tries to join it every minute and is
    refused.

    Source: the HA documentation, "A new controller can't join the cluster".
    """
    start, _ = window(30 * MINUTE, 3 * HOUR, can_end=False)
    joiner, member = add_controller(net), net.rng.choice(net.controllers)
    address = member.endpoint("ctrl")

    def write(sim):
        log_bare_start(sim, joiner, start)
        log_empty_start(joiner, start, FOREVER)
        for t in net.ticks(65, start + 20):
            joiner.log(t, s.PEER_ESTABLISHING, address=address)
            joiner.log(t + 0.06, s.PEER_CONNECTED, peerAddr=address, peerId=member.id)
            joiner.log(t + 0.06, s.PEER_ESTABLISHED, address=address, peerId=member.id)
            joiner.log(t + 0.21, s.PEER_DISCONNECTED, peerAddr=address, peerId=member.id)
            member.log(t + 0.05, PEER_ACCEPT_STARTED)
            member.log(t + 0.19, PEER_ACCEPT_EXITED)
            member.log(
                t + 0.19,
                s.PEER_REFUSED,
                error="unable to validate peer connection, no certs presented matched the CA for this node",
            )

    net.afterwards.append(write)
    return Label(
        f"The new controller {joiner.name} cannot join: {member.name} cannot chain its client certificate to "
        "the root CA. "
        "The three members and all traffic are fine.",
        f"Give {joiner.name} a certificate from the cluster's root CA, with the full chain. Do not run 'cluster "
        "init' on it.",
        cause=r"certificate|\bCA\b|chain|\bPKI",
        subject=joiner.pattern,
        evidence="no certs presented matched",
        witnesses=[joiner] + net.controllers,
        never=(LEADERLESS, *map(is_down, net.controllers)),
    )


@incident()
def dns_range_exhausted(net, window):
    """A gateway tunneler with a small DNS range and a wildcard service runs out of addresses. Known names work; new
    ones do not resolve.
    """
    start, end = window(40 * MINUTE, 4 * HOUR)
    gateway, domain, booted = (
        net.rng.choice(net.hosts),
        "corp." + net.domain.removeprefix("ziti."),
        max(net.start + 60, start - 9 * HOUR),
    )
    gateway.halt(booted - 2, booted, "stop")
    gateway.log(booted + 0.1, DNS_RANGE, "100.64.0.0", "100.64.0.255", 254)
    gateway.log(booted + 0.7, s.C_DNS_WILDCARD, "*." + domain)
    for i, t in enumerate(sorted(net.rng.uniform(booted + 5, start - 5) for _ in range(252)), 3):
        gateway.log(t, s.C_DNS_ENTRY, name := f"pc-{net.hex(4)}.{domain}", f"100.64.0.{i}")
        gateway.log(t, s.C_DNS_ANSWER, f"100.64.0.{i}", name)
    for t in [start, *net.arrivals(90, start, end - 3)]:
        for i in range(net.rng.randint(1, 3)):
            gateway.log(t + i * 0.4, DNS_EXHAUSTED, 254)
    if end < FOREVER:
        gateway.halt(end - 2, end, "stop")
        gateway.log(end + 0.1, DNS_RANGE, "100.64.0.0", "100.127.255.255", 4194302)
        gateway.log(end + 0.7, s.C_DNS_WILDCARD, "*." + domain)
    spare(gateway)
    return Label(
        f"{gateway.name} has used all 254 addresses of its DNS range for names under *.{domain}. Further names "
        "do not resolve; all else works.",
        f"Restart {gateway.name} with a larger --dns-ip-range.",
        cause=r"(DNS|IP|address).{0,40}(range|pool)|(out of|no more|no free) (\w+ )?(addresses|IPs)",
        subject=gateway.pattern,
        evidence="DNS ip pool exhausted",
        witnesses=[gateway],
        never=(is_down(gateway),),
    )


@incident()
def event_broker_down(net, window):
    """The AMQP broker that receives the controllers' events stops. The buffers fill, and events are dropped. Traffic is
    unaffected.
    """
    start, end = window(40 * MINUTE, 3 * HOUR)
    broker = "mq." + net.domain.removeprefix("ziti.")
    url, failure = f"amqp://{broker}:5672", "dial tcp 198.51.100.6:5672: connect: connection refused"
    for controller in net.controllers:
        controller.log(t := start + net.rng.uniform(0, 5), AMQP_RECONNECTING)
        gap = 1
        while t < min(end, net.end):
            controller.log(t + 0.01, AMQP_DIAL_FAILED, url, failure)
            t, gap = t + gap * net.rng.uniform(0.5, 1.5), min(gap * 1.5, 5 * MINUTE)
        if end < FOREVER:
            controller.log(t, AMQP_CONNECTED, url)
        for when in net.arrivals(12, start + 5 * MINUTE, t if end < FOREVER else end):
            service = net.rng.choice(net.services)
            event = {
                "namespace": "usage",
                "event_src_id": controller.id,
                "timestamp": iso(when, True) + "Z",
                "version": 3,
                "source_id": service.host.routers[0].id,
                "circuit_id": net.token(22),
                "usage": {"egress.rx": net.rng.randint(90, 90000)},
                "interval_start_utc": int(when // 60 * 60 - 60),
                "interval_length": 60,
                "tags": {"hostId": service.host.id, "serviceId": service.id},
            }
            controller.log(
                when, EVENT_DROPPED, error="amqp queue full. Message: " + json.dumps(event, separators=(",", ":"))
            )
    return Label(
        f"The AMQP broker {broker}:5672 refuses connections. The controllers drop usage events. Dials and logins work.",
        f"Start the broker at {broker}.",
        cause=r"AMQP|broker|rabbit",
        subject=rf"{broker}|198\.51\.100\.6\b|:5672",
        evidence="amqp queue full",
        witnesses=[net.controllers[0]],
        never=(*map(is_down, net.controllers), r"access to services?.{0,80}affected"),
    )


@incident(controllers=(1,))
def posture_check_added(net, window):
    """A posture check is added to the dial policy of one service, and the laptops do not pass it. Other clients use
    another policy.

    Source: the documentation of posture checks.
    """
    start, end = window(HOUR, 4 * HOUR)
    service, laptops = net.rng.choice(net.services), [client for client in net.clients if client.laptop]
    message, first_refusal = "Posture response data is missing or wrong", []
    busy([service], MINUTE)

    def refuse(traffic, t, client, dialed):
        if not (start <= t < end and dialed is service and client in laptops):
            return False
        first_refusal[:] = [min(first_refusal + [t])]
        conn = f"conn[0.{net.rng.randint(5, 900)}/{net.token(8)}/Connecting]({service.name})"
        client.log(t + 0.04, s.C_API_ERROR, api_url(net.controllers[0]), "/sessions", "INVALID_POSTURE", message)
        client.log(t + 0.04, s.C_NO_DIAL_SESSION, conn, service.name, "INVALID_POSTURE", message)
        client.log(t + 0.04, s.C_DIAL_FAILED, "failed posture check")
        return True

    laptops[0].halt = lambda begin, until, how, usual=laptops[0].halt: (
        None if begin < end + HOUR and until > start - HOUR else usual(begin, until, how)
    )
    DIAL_RULES[net] = refuse
    return Label(
        f"The laptops fail a posture check of {service.name} and get no session for it. Other services and "
        "other clients work.",
        "Read the identity's failed service requests, and correct the posture check or the devices.",
        cause=r"posture",
        subject=service.pattern,
        evidence="INVALID_POSTURE",
        witnesses=laptops + net.controllers,
        other_starts=first_refusal,
        never=(is_down(service.host),),
    )


@incident()
def router_disabled_and_issuer_changed(net, window):
    """Two overlapping faults: a site router is disabled by mistake, and the identity provider's issuer URL changes.

    Source: the changelog of 0.27 (disabled routers); the documentation of external JWT signers.
    """
    start, end = window(45 * MINUTE, 70 * MINUTE)
    host, changed = net.rng.choice(net.hosts), start + 20 * MINUTE
    router, provider = host.routers[0], "https://login." + net.domain.removeprefix("ziti.")
    busy(net.services_of(host))

    def disabled(t, _, controller):
        controller.log(t, ROUTER_DISABLED, routerId=router.id)
        return f"router disabld, routerId: {router.id}"

    net.block(start, end, lambda dialer, _, port: dialer is router and port == "ctrl", refused_hello(disabled), "eof")
    for controller in net.controllers:
        controller.log(start, ROUTER_DISABLED_NOW, routerId=router.id)
    kid = net.token(43)
    for t in [changed, *net.arrivals(70, changed, end)]:
        controller = net.rng.choice(net.controllers)
        controller.log(
            t,
            ISSUER_UNKNOWN,
            issuer=f"{provider}/realms/staff",
            kid=kid,
            knownIssuers=[f"{provider}/auth/realms/staff"],
            method="ext-jwt",
        )
        log_jwt_failure(
            controller,
            t,
            "token is unverifiable: error while executing keyfunc: INVALID_AUTH: The authentication request failed",
        )

    def write(sim):
        for t in (start - 0.01, end):
            sim.cluster.apply(t, "*command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model.Router]")

    net.afterwards.append(write)
    return Label(
        f"{router.name} was disabled, so the services of {host.name} are unavailable. Twenty minutes later, and "
        "unrelated, the identity "
        "provider dropped /auth from its issuer URL, so every single sign-on login fails.",
        f"Enable {router.name}. Update the issuer of the external JWT signer.",
        cause=r"disabled",
        subject=router.pattern,
        evidence="router disabld",
        witnesses=[router] + net.controllers,
        second=(r"issuer", r"login\.|realms/staff|signer"),
        other_starts=(changed,),
        never=(is_down(router), rf"(?:{router.pattern}) (was|has been) deleted"),
    )


@incident(controllers=(3,))
def harmless_member_joins(net, window):
    """A non-voting controller is added. It waits uninitialized, receives a snapshot, exits as designed and is
    restarted.

    Source: the HA documentation, "Growing the cluster" and "Snapshot application and restarts".
    """
    window.ongoing = False
    start, _ = window(10 * MINUTE, 11 * MINUTE)
    joiner, joined = add_controller(net), start + net.rng.uniform(3, 6) * MINUTE
    joiner.format, address, unit = "journal", joiner.endpoint("ctrl"), UNITS["controller"]
    joiner.formatter = net.controllers[0].formatter
    peer = render.Typed({"Suffrage": 1, "ID": joiner.id, "Address": address}, f"{{Nonvoter {joiner.id} {address}}}")
    spare(*net.controllers)

    def write(sim):
        leader, index, servers = (
            net.controllers[0],
            sim.cluster.index_at(joined),
            server_list(net.controllers, [joiner]),
        )
        exited, back, size = joined + 5.9, joined + 9.2, net.rng.randint(200000, 900000)
        joiner.outages = [Outage(exited, back, "fatal")]
        log_bare_start(sim, joiner, start)
        log_empty_start(joiner, start, joined)
        leader.log(
            joined,
            s.RAFT_RECONFIGURING,
            command=render.Typed(1, "AddNonvoter"),
            servers=servers,
            **{"server-id": joiner.id, "server-addr": address},
        )
        leader.log(joined + 0.01, RAFT_PEER_ADDED, peer=joiner.id)
        for t in (joined + 0.1, back + 1):
            leader.log(t, s.PEER_CONNECTED, peerAddr=address, peerId=joiner.id)
            joiner.log(t, s.PEER_CONNECTED, peerAddr=leader.endpoint("ctrl"), peerId=leader.id)
            leader.log(t + 0.9, s.RAFT_PIPELINE, peer=peer)
        joiner.log(joined + 0.2, RAFT_NO_PREVIOUS, error="log not found", **{"previous-index": index, "last-index": 0})
        leader.log(joined + 0.21, s.RAFT_REJECTED, peer=peer, next=1)
        leader.log(joined + 0.22, RAFT_NO_LOG, index=1, error="log not found")
        leader.log(
            joined + 0.23,
            s.SNAPSHOT_SENT,
            peer=joiner.id,
            id=f"{sim.cluster.term}-{index - 112}-{int((joined - 7 * HOUR) * 1000)}",
            size=size,
        )
        joiner.log(joined + 0.7, s.SNAPSHOT_COPIED, bytes=size)
        joiner.log(joined + 0.71, s.RESTORING)
        joiner.log(joined + 0.85, s.EXITING_SOON, currentIndex=0, newIndex=index - 112)
        joiner.log(joined + 0.86, s.SNAPSHOT_INSTALLED)
        joiner.log(exited - 0.05, s.EXITING_NOW, currentIndex=0, newIndex=index - 112)
        joiner.log_always(exited, s.UNIT_DEACTIVATED, unit[0])
        joiner.log_always(back - 0.15, s.UNIT_RESTART, unit[0], 1)
        leader.log(exited + 0.01, s.PEER_DISCONNECTED, peerAddr=address, peerId=joiner.id)
        leader.log(exited + 0.02, s.RAFT_PIPELINE_ABORTED, peer=peer)
        for t in net.ticks(0.7, exited + 0.1, back):
            leader.log(
                t + 0.003,
                s.RAFT_HEARTBEAT_FAILED,
                error=sim.cluster.dial_error(t, leader, joiner),
                peer=address,
                **{"backoff time": render.duration(0.04)},
            )
        log_bare_start(sim, joiner, back)
        joiner.log(back + 0.003, s.RAFT_CONFIGURATION, index=index, servers=servers)
        joiner.log(
            back + 0.003,
            s.RAFT_FOLLOWER,
            follower=state_field(joiner, "Follower"),
            **{"leader-address": "", "leader-id": ""},
        )
        joiner.log(back + 0.02, s.CTRL_EDGE_READY)
        for router in net.routers:
            router.log(joined + 0.1, s.CTRL_DIAL_STARTING, endpoint=address)
            router.log(t := back + net.rng.uniform(1, 6), s.CTRL_DIALED, endpoint=address)
            joiner.log(
                t, s.ROUTER_ACCEPTED, routerId=router.id, version="v1.6.8", buildDate="2025-09-04T15:21:07Z", **BUILD
            )
            joiner.log(t, s.BROKER_CONNECTED, router.id, **sim.control[router, leader].router_fields)
        for i, (t, command) in enumerate(sim.cluster.commands, sim.cluster.index + 1):
            if t > back + 2:
                joiner.log(t, s.APPLY_LOG, command, index=i)

    net.afterwards.append(write)
    return Label(
        f"{joiner.name} joined as a non-voter, installed a snapshot, restarted once as designed, and has served since.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="Installed remote snapshot",
        witnesses=[joiner] + net.controllers,
        repeats=False,
        harmless=True,
    )
