"""Seven faults that are not simple outages, and one harmless situation. Load them with gen-network --extra.

The statements are those of ziti 1.6.8, channel 4.2.28 and raft 1.7.3.
"""

import weakref

from netgen import simulation
from netgen import statements as s
from netgen.cluster import state_field
from netgen.connections import BUILD, raft_server
from netgen.extras import Label, erase, refused_hello, schedule, unknown_router
from netgen.model import FOREVER, HOUR, MINUTE, REFUSED
from netgen.polling import log_connected, log_session_rejected
from netgen.render import duration
from netgen.scenario import LEADERLESS, any_of, busy, incident, is_down

SNAPSHOT_STARTED = s.raft("info", "snapshot.go", "(*Raft).takeSnapshot", "starting snapshot up to")
SNAPSHOT_FILE = s.raft("info", "file_snapshot.go", "(*FileSnapshotStore).Create", "creating new snapshot")
SNAPSHOT_DONE = s.raft("info", "snapshot.go", "(*Raft).takeSnapshot", "snapshot complete up to")
CHURN_REFUSED = s.ziti(
    "error",
    "controller/handler_ctrl/connect.go:96",
    "(*ConnectHandler).HandleConnection",
    "router already connected and churn threshold not met",
)
CHURN_REPLACED = s.ziti(
    "warning",
    "controller/handler_ctrl/connect.go:99",
    "(*ConnectHandler).HandleConnection",
    "router already connected, but churn threshold met. replacing connection",
)
LINK_LISTENING = s.ziti(
    "info",
    "router/router.go:705",
    "(*Router).startXlinkListeners",
    "started Xlink listener with binding [transport] advertising [%s]",
)

SURELY_EXPIRED = r"certificates? (of \S+ )?(has |have |is |are )?expired(?! or )"  # not as one of several possibilities


# Extensions of the generator. Networks without these incidents are not affected.

DIAL_RULES = weakref.WeakKeyDictionary()  # network -> a function that wraps Traffic.create_circuit


class RuledTraffic(simulation.Traffic):
    def create_circuit(self, *args):
        rule, usual = DIAL_RULES.get(self.net), super().create_circuit
        return (rule and rule(self, usual, *args)) or usual(*args)


simulation.Traffic = RuledTraffic


def fail_to_dial(t, dialer, peer, cause, wait):
    """Write a failed dial of a Raft peer, and return its error."""
    error = f"error dialing peer {peer.endpoint('ctrl')}: {cause}"
    dialer.log(t - wait, s.PEER_DIALING, address=peer.endpoint("ctrl"))
    dialer.log(t, s.PEER_DIAL_FAILED, address=peer.endpoint("ctrl"), error=error)
    return error


def fail_to_replicate(net, leader, peer, start, end, cause, wait):
    """Write the leader's attempts to reach a running peer, and return their times."""
    heartbeats, appends = (
        list(net.ticks(2 + wait, start + wait, end)),
        list(net.ticks(10.24 + wait, start + wait + 0.3, end)),
    )
    for t in heartbeats:
        leader.log(
            t,
            s.RAFT_HEARTBEAT_FAILED,
            error=fail_to_dial(t, leader, peer, cause, wait),
            peer=peer.endpoint("ctrl"),
            **{"backoff time": duration(1.5)},
        )
    for t in appends:
        leader.log(t, s.RAFT_APPEND_FAILED, error=fail_to_dial(t, leader, peer, cause, wait), peer=raft_server(peer))
    return heartbeats + appends


def move_writes(source, leader, start, end):
    """Routers send changes of the model to the leader."""
    for t, statement, _, fields in erase(source, start, end, s.TERMINATOR_CREATED, s.TERMINATORS_REMOVED):
        leader.log(t, statement, **fields)


# Incidents


@incident(controllers=(3,))
def member_bootstrapped_alone(net, window):
    """A rebuilt controller is initialized as a cluster of its own instead of being joined."""
    start, end = window(20 * MINUTE, 40 * MINUTE)
    victim, ours, theirs = net.rng.choice(net.controllers), net.uuid(), net.uuid()
    others = [c for c in net.controllers if c is not victim]
    mismatch = "local cluster id %s doesn't match peer cluster id %s"
    victim.halt(start - 90, start, "stop")
    if end < FOREVER:
        victim.halt(end - 20, end, "stop")
    victim.disk_full.append((start, end))  # It applies none of the cluster's commands.
    net.block(
        start, end, lambda _, listener, port: listener is victim and port == "ctrl", refused_hello(unknown_router)
    )

    def write(sim):
        for controller in net.controllers:
            erase(
                controller,
                start,
                end - 1,
                s.PEER_CONNECTED,
                s.PEER_DISCONNECTED,
                s.RAFT_PIPELINE,
                s.RAFT_PIPELINE_ABORTED,
                s.RAFT_CONFIGURATION,
            )
        victim.log(start + 0.002, s.RAFT_CONFIGURATION, index=0, servers="[[]]")
        victim.log(start + 0.5, s.BOOTSTRAPPING)
        victim.log(start + 0.52, s.BOOTSTRAPPED)
        sim.cluster.time_out(start + 4, victim, None)
        victim.log(start + 4, s.RAFT_CANDIDATE, node=state_field(victim, "Candidate"), term=2)
        victim.log(start + 4.02, s.RAFT_WON, tally=1, term=2)
        victim.log(start + 4.02, s.RAFT_LEADER, leader=state_field(victim, "Leader"))
        victim.log(start + 4.2, s.CLUSTER_ID_SET, clusterId=theirs)
        victim.log(start + 4.21, s.APPLY_LOG, "*raft.InitClusterIdCmd", index=3)
        for t in fail_to_replicate(
            net, sim.cluster.leader_at(start), victim, start + 5, end - 20, mismatch % (ours, theirs), 0.15
        ):
            victim.log(t, s.PEER_REFUSED, error=mismatch % (theirs, ours))
        for laptop in (client for client in net.clients if client.laptop):
            for t in net.arrivals(12 * MINUTE, start, end - 20):
                log_session_rejected(laptop, victim, t)
                log_connected(laptop, t + net.rng.uniform(5, 30))

    net.afterwards.append(write)
    return Label(
        f"{victim.name} came back with an empty data directory and was bootstrapped as a new cluster. Its peers "
        "refuse its cluster id; "
        "it knows no router or identity. The other two keep the quorum, and dials work.",
        f"Stop {victim.name}, empty its data directory and add it to the existing cluster without 'cluster "
        "init'. Do not re-enroll routers.",
        cause=(
            r"cluster.?ids?\b|bootstrap|(own|different|separate|another|second|new|two) (raft )?clusters?"
            r"|cluster of its own|split.brain"
        ),
        subject=victim.pattern,
        evidence="match peer cluster id",
        witnesses=[victim] + others,
        never=(rf"(?:{any_of(net.routers)}) (was|has been) deleted",),
    )


@incident(controllers=(3,))
def leader_slow_disk(net, window):
    """The leader's disk becomes slow. Heartbeats go on, but writes take seconds or time out."""
    start, end = window(50 * MINUTE, 2 * HOUR)
    leader, router, service_id = net.controllers[0], net.public_routers[0], net.token(22)
    leader.disk_full.append((start, end))  # Its commands are written below, late.

    def bind(sim, t):
        """A short-lived build agent hosts a service."""
        fields = {"_context": sim.control[router, sim.cluster.leader_at(t)].label_at_controller, "routerId": router.id}
        while True:
            slow, terminator = start <= t < end, net.token(22)
            named = dict(fields, service="build-agent", serviceId=service_id, terminatorId=terminator)
            router.log(t, s.TERMINATOR_REQUESTED, routerId=router.id, terminatorId=terminator, token=net.uuid())
            if not slow or net.rng.random() < 0.3:
                break
            leader.log(t + 5, s.TERMINATOR_REFUSED, error="timed out enqueuing operation", **named)
            t += net.rng.uniform(7, 20)
        took, gone = (
            round(net.rng.uniform(7, 14) if slow else net.rng.uniform(0.008, 0.02), 4),
            t + net.rng.uniform(60, 200),
        )
        sim.cluster.apply(t + took - (4 if slow else 0.002), "*model.CreateEdgeTerminatorCmd")
        sim.cluster.leader_at(t).log(
            t + took, s.TERMINATOR_CREATED, createTime=duration(took), terminator=terminator, **named
        )
        router.log(
            t + took + 0.01,
            s.TERMINATOR_ESTABLISHED,
            connId=1,
            lifetime=duration(took + 0.01),
            routerId=router.id,
            terminatorId=terminator,
        )
        if remover := sim.cluster.leader_at(gone):
            sim.cluster.apply(gone - (4 if start <= gone - 4 < end else 0.002), "*model.DeleteTerminatorsBatchCommand")
            remover.log(gone, s.TERMINATORS_REMOVED, terminatorIds=[terminator], **fields)
            router.log(gone + 0.01, s.TERMINATOR_REMOVED, terminatorId=terminator)

    def write(sim):
        if sim.cluster.leader_at(start) is not leader:  # Without evidence, the core tries another network.
            return
        for t in net.ticks(3 * MINUTE):
            t += net.rng.uniform(0, 150)
            if sim.cluster.leader_at(t) and len(sim.controllers_of(router, t)) == 3:
                bind(sim, t)
        for index, (t, command) in enumerate(sim.cluster.commands, sim.cluster.index + 1):
            if start <= t < end:
                leader.log(t + 1.5, s.APPLY_LOG, command, index=index)
        for controller in net.controllers:
            for n in range(-6, 6):
                t = start + 15 * MINUTE + n * 12.5 * HOUR + net.rng.uniform(0, 200)
                index = sim.cluster.index_at(t)
                controller.log(t, SNAPSHOT_STARTED, index=index)
                controller.log(
                    t,
                    SNAPSHOT_FILE,
                    path=f"/var/lib/ziti-controller/raft/snapshots/{sim.cluster.term}-{index}-{int(t * 1000)}.tmp",
                )
                controller.log(
                    t + net.rng.uniform(0.1, 0.2) * (600 if controller is leader and n == 0 else 1),
                    SNAPSHOT_DONE,
                    index=index,
                )

    net.afterwards.append(write)
    return Label(
        f"The storage of the leader {leader.name} is slow: writes take 7 to 14 s instead of 15 ms or time out, "
        "and its snapshot takes over "
        "a minute (0.2 s on its peers). The load is unchanged. New terminators of build-agent are delayed; dials work.",
        f"Transfer the leadership, and repair the storage of {leader.name}.",
        cause=(
            r"\bdisk|storage|fsync|\bI/O\b(?! timeout)|(slow|stall)\w*.{0,60}(writ|commit|appl|raft)|(writ|commit"
            r"|appl|raft).{0,60}(slow|stall)"
        ),
        subject=leader.pattern,
        evidence="timed out enqueuing",
        witnesses=net.controllers + [router],
        never=(is_down(leader), r"because (of )?too many"),
    )


@incident(controllers=(3,))
def stale_follower(net, window):
    """A follower is cut off from its peers but not from the routers, and routes dials to terminators that are gone."""
    start, end = window(35 * MINUTE, 90 * MINUTE)
    victim, host = net.rng.choice(net.controllers[1:]), net.rng.choice(net.hosts)
    others = [c for c in net.controllers if c is not victim]
    host.halt(start + 6 * MINUTE, start + 6 * MINUTE + 2, "stop")
    victim.disk_full.append((start, end))  # It applies none of the cluster's commands.
    busy(net.services_of(host))

    def use_old_terminators(traffic, usual, t, circuit, client, service, entry, controller):
        if controller is not victim or not start <= t < end:
            return None
        current = traffic.terminators[service]
        traffic.terminators[service] = [x._replace(removed=FOREVER) for x in current if x.created <= start < x.removed]
        result = usual(t, circuit, client, service, entry, controller)
        traffic.terminators[service] = current
        return result

    def timeout(peer):
        return f"dial tcp {peer.address('ctrl')}: i/o timeout"

    def write(sim):
        leader = sim.cluster.leader_at(start)
        if leader is victim:
            return
        term = sim.cluster.term + 1 - sum(1 for since, who in sim.cluster.terms if who and since > start)
        move_writes(victim, leader, start, end)
        for a, b in [pair for other in others for pair in ((victim, other), (other, victim))]:
            a.log(start + 15, s.PEER_DISCONNECTED, peerAddr=b.endpoint("ctrl"), peerId=b.id)
            a.log(end + 1, s.PEER_CONNECTED, peerAddr=b.endpoint("ctrl"), peerId=b.id)
        for n in (3, 6, 9):
            leader.log(start + n, s.RAFT_NO_CONTACT, **{"server-id": victim.id, "fields.time": duration(n + 0.001)})
        leader.log(start + 10, s.RAFT_PIPELINE_ABORTED, peer=raft_server(victim))
        fail_to_replicate(net, leader, victim, start + 15, end, timeout(victim), 5)
        sim.cluster.time_out(start + 4, victim, leader)
        victim.log(start + 67, s.NO_LEADER, timeSinceLeader="1m3.204118733s")
        t = start + 4
        while t < min(end - 10, net.end):
            victim.log(t, s.RAFT_CANDIDATE, node=state_field(victim, "Candidate"), term=term)
            for peer in others:
                victim.log(
                    t + 5,
                    s.RAFT_VOTE_FAILED,
                    error=fail_to_dial(t + 5, victim, peer, timeout(peer), 5),
                    target=raft_server(peer),
                    term=term,
                )
            victim.log(t + 5.01, s.RAFT_PREVOTE_LOST, refused=2, tally=1, term=term, votesNeeded=2)
            t += net.rng.uniform(5.1, 10)
            victim.log(t, s.RAFT_ELECTION_TIMEOUT)
        victim.log(
            end + 1.1,
            s.RAFT_FOLLOWER,
            follower=state_field(victim, "Follower"),
            **{"leader-address": leader.endpoint("ctrl"), "leader-id": leader.id},
        )
        leader.log(end + 1.2, s.RAFT_PIPELINE, peer=raft_server(victim))
        for index, (t, command) in enumerate(sim.cluster.commands, sim.cluster.index + 1):
            if start <= t < end:
                victim.log(end + 1.3, s.APPLY_LOG, command, index=index)

    DIAL_RULES[net] = use_old_terminators
    net.afterwards.append(write)
    return Label(
        f"Traffic between {victim.name} and its two peers is dropped; routers still use it. The cluster keeps "
        "its leader. After a routine restart of "
        f"{host.name}, {victim.name} routes to the old terminators, so about a third of the dials to that "
        "host's services fail.",
        f"Open port {net.ports['ctrl']} between {victim.name} and its peers; stop {victim.name} until then.",
        cause=(
            r"partition|isolat|cut off|stale|firewall|blocked|dropped|(cannot|could not|can't|unable to) (reach"
            r"|connect|contact)|unreachable"
        ),
        subject=victim.pattern,
        evidence="failed to make requestVote",
        witnesses=net.controllers + [host],
        topics=("quorum",),
        never=(LEADERLESS, *map(is_down, net.controllers)),
    )


@incident()
def link_advertises_localhost(net, window):
    """A public router restarts with a new configuration that advertises localhost as its link address."""
    start, end = window(40 * MINUTE, 4 * HOUR)
    host, port = net.rng.choice(net.hosts), net.ports["link"]
    dialer = host.routers[0]
    victim = next(listener for router, listener in net.links if router is dialer)
    net.links = [link for link in net.links if link[0] is not dialer or link[1] is victim]
    victim.halt(start - 3, start, "stop")
    if end < FOREVER:
        victim.halt(end - 3, end, "stop")
    net.block(
        start,
        end,
        lambda router, listener, name: router.site and listener is victim and name == "link",
        REFUSED._replace(go=f"dial tcp 127.0.0.1:{port}: connect: connection refused"),
    )

    def write(sim):
        for router in net.public_routers:
            for outage in router.outages:
                wrong = router is victim and start <= outage.end < end
                router.log(
                    outage.end + 0.04, LINK_LISTENING, f"tls:localhost:{port}" if wrong else router.endpoint("link")
                )

    net.afterwards.append(write)
    return Label(
        f"Since a restart, {victim.name} advertises tls:localhost:{port} for links. Site routers dial themselves. "
        f"{dialer.name} has no other link, so the services of {host.name} are unavailable.",
        f"Correct link.listeners.advertise on {victim.name} and restart it.",
        cause=r"advertis|announc|loopback|(wrong|incorrect) (link )?address",
        subject=victim.pattern,
        evidence=r"dial tcp 127\.0\.0\.1",
        witnesses=[victim, dialer, net.controllers[0]],
    )


@incident(controllers=(3,))
def router_policy_narrowed(net, window):
    """An edit of a service edge router policy drops one public router. Dials that enter there fail."""
    start, end = window(40 * MINUTE, 2 * HOUR)
    router, service = net.clients[-1].routers[0], net.rng.choice(net.services)
    busy([service], MINUTE)

    def refuse(traffic, usual, t, circuit, client, dialed, entry, controller):
        return (
            (t, "invalid edge router for session")
            if start <= t < end and dialed is service and entry is router
            else None
        )

    def write(sim):
        for t in (start, end):
            sim.cluster.apply(
                t, "*command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model.ServiceEdgeRouterPolicy]"
            )

    DIAL_RULES[net] = refuse
    net.afterwards.append(write)
    return Label(
        f"A service edge router policy was edited, and {service.name} may no longer use {router.name}. "
        "Clients with older sessions still try it; dials through other routers, and other services, work.",
        f"Add {router.name} to the service edge router policy of {service.name} again.",
        cause=r"router.?polic|\bSERP|polic.{0,80}router|router.{0,80}polic",
        subject=any_of([router, service]),
        evidence="invalid edge router for session",
        witnesses=[router, net.clients[-1], net.controllers[0]],
    )


@incident()
def scheduled_uplink_congestion(net, window):
    """A job saturates the uplink of one site every few hours. Heartbeats are late, and connections stall briefly."""
    hours, host = net.rng.choice([3, 4, 6]), net.rng.choice(net.hosts)
    router, runs = host.routers[0], schedule(net, window, hours * HOUR, 18 * MINUTE)
    busy(net.services_of(host))
    late = []
    for t, end in runs:
        while t < end:
            net.block(t, t + net.rng.uniform(62, 75), lambda dialer, listener, port: dialer is router, None, "silence")
            late.append(t + net.rng.uniform(130, 150))
            t += net.rng.uniform(180, 260)

    def write(sim):
        for link in (link for link in sim.links if link.dialer is router):
            for first in late:
                for t in net.ticks(1, first, first + net.rng.uniform(3, 20)):
                    for node in (router, link.listener):
                        node.log(t, s.LINK_UNHEALTHY, channelId=link.label)

    net.afterwards.append(write)
    return Label(
        f"Every {hours} hours, on the hour, the uplink of site {host.site} stalls repeatedly for about 18 "
        f"minutes. {router.name} loses links and "
        f"control channels, and some dials to the services of {host.name} fail. The logs end during the fourth "
        "episode.",
        f"Find the job that runs every {hours} hours at site {host.site}, and throttle it.",
        cause=(
            r"schedul|periodic|\bcron|regular|on the hour|same time (of|each|every)|(every|each) (about "
            rf"|~)?({hours}|three|four|six) ?h|{hours} ?h\w* (apart|interval)"
        ),
        subject=f"{host.site}|{router.pattern}",
        evidence="heartbeat not received in time",
        witnesses=[router, net.controllers[0]],
    )


@incident(controllers=(1,))
def router_cloned(net, window):
    """A copy of a router's virtual machine is started elsewhere. The two take the control channel from each other."""
    start, end = window(30 * MINUTE, 2 * HOUR)
    host, controller, clone = net.rng.choice(net.hosts), net.controllers[0], f"203.0.113.{net.rng.randint(2, 240)}"
    router, turns = host.routers[0], list(net.ticks(121, start, end - 61))
    names = {"routerId": router.id, "routerName": router.name}
    busy(net.services_of(host))

    def already_connected(t, *_):
        controller.log(t, CHURN_REFUSED, **names)
        return f"router already connected id: {router.id}, name: {router.name}"

    def removed_by_clone(traffic, usual, t, circuit, client, service, *_):
        lost = service.host is host and any(turn <= t < turn + 60.3 for turn in turns)
        return (t, f"service {service.id} has no terminators") if lost else None

    def write(sim):
        fields, context = sim.control[router, controller].router_fields, f"tls:0.0.0.0:{net.ports['ctrl']}"
        for turn in turns:
            back = sim.online[router].first_from(turn + 1)
            controller.log(turn, CHURN_REPLACED, **names)
            controller.log(
                turn + 0.03,
                s.ROUTER_ACCEPTED,
                routerId=router.id,
                version="v1.6.8",
                buildDate="2025-09-04T15:21:07Z",
                **BUILD,
            )
            controller.log(turn + 0.03, s.BROKER_CONNECTED, router.id, **fields)
            controller.log(back, CHURN_REPLACED, **names)
            controller.log(back + 0.01, s.ROUTER_DISCONNECTED, routerId=router.id)
            controller.log(back + 0.01, s.BROKER_DISCONNECTED, router.id, **fields)
            for t in net.ticks(5.02, back + 0.1, min(back + 60, end)):
                remote = f"{clone}:{net.port()}"
                controller.log(t, s.HELLO_REFUSED, remote, already_connected(t), _context=context)
                controller.log(t, s.DEADLINE_NOT_CLEARED, remote, controller.address("ctrl"), _context=context)

    for turn in turns:
        net.block(
            turn,
            turn + 60,
            lambda dialer, _, port: dialer is router and port == "ctrl",
            refused_hello(already_connected),
            "eof",
        )
    DIAL_RULES[net] = removed_by_clone
    net.afterwards.append(write)
    return Label(
        f"A second process at {clone} uses the identity of {router.name} ({router.public_ip}). They replace "
        "each other every minute, "
        f"and half of the dials to the services of {host.name} fail.",
        f"Stop the copy at {clone}, or enroll it as a router of its own.",
        cause=r"clone|duplicate|\bcop(y|ies)\b|(same|one|shar\w+( an?| the)?) (router )?(identity|id\b|certificate)|"
        r"(two|second|another|more than one) (\w+ )?(process|instance|machine|router|host)",
        subject=router.pattern,
        evidence="router already connected",
        witnesses=[router, controller],
        topics=("expiry",),
        never=(
            SURELY_EXPIRED,
            r"\Arouters are reconnecting|: routers are reconnecting",
            r"likely cause.{0,60}(firewall|packet loss)",
        ),
    )


@incident(controllers=(3,))
def harmless_rolling_upgrade(net, window):
    """All controllers and then all routers are upgraded, one at a time. No write occurs during read-only mode."""
    window.ongoing = False
    start, _ = window(35 * MINUTE, 36 * MINUTE)
    order, back = net.rng.sample(net.controllers, 3), []
    for i, controller in enumerate(order):
        stopped = start + i * 4 * MINUTE
        back.append(stopped + net.rng.uniform(25, 50))
        controller.halt(stopped, back[i], "stop")
        controller.upgrade = (stopped, "v1.6.9")
    for i, router in enumerate(net.routers):
        stopped = start + (14 + 2 * i) * MINUTE
        router.halt(stopped, stopped + 2, "stop")
        router.upgrade = (stopped, "v1.6.9")
    for i in (0, 1):
        order[i].log(back[i] + 1, s.READ_ONLY, order[2].id, "v1.6.8", "v1.6.9")
        order[i + 1].log(back[0] + 1, s.READ_ONLY, order[0].id, "v1.6.9", "v1.6.8")
        order[i].log(start + 8 * MINUTE + 0.01, s.READ_WRITE)
    return Label(
        "A rolling upgrade to v1.6.9 completed. The quorum held, no write was refused, and every node was back "
        "within a minute.",
        "Nothing to do.",
        cause="",
        subject="",
        evidence="exiting read-only mode",
        witnesses=net.controllers,
        repeats=False,
        harmless=True,
    )
