"""Raft: who leads when, and what the members log while others are down."""

import bisect

from . import statements as s
from .connections import go_error, raft_server
from .model import FOREVER, MINUTE, REFUSED, Spans
from .render import Typed, duration


def state_field(controller, state):
    return Typed({}, f"Node at {controller.endpoint('ctrl')} [{state}]")


class Cluster:
    def __init__(self, net):
        self.net, self.rng = net, net.rng
        self.leader, self.term = net.controllers[0], net.rng.randint(3, 40)
        self.index = net.rng.randint(2000, 90000)
        self.terms = [(-FOREVER, self.leader)]  # (since, leader or None)
        self.commands = []  # (time, type), in order of time

    def leader_at(self, t):
        return next(leader for since, leader in reversed(self.terms) if since <= t)

    def index_at(self, t):
        return self.index + bisect.bisect_right(self.commands, t, key=lambda command: command[0])

    def apply(self, t, command):
        bisect.insort(self.commands, (t, command))

    def log_commands(self):
        """Call this last: an index depends on all earlier commands."""
        for index, (t, command) in enumerate(self.commands if self.net.clustered else (), self.index + 1):
            for controller in self.net.controllers:
                if t not in Spans(controller.disk_full):
                    controller.log(t, s.APPLY_LOG, command, index=index)

    def run(self):
        if not self.net.clustered:
            return self
        changes = sorted(
            (
                (t, c, up)
                for c in self.net.controllers
                for o in c.outages
                for t, up in ((o.start, False), (o.end, True))
                if t < self.net.end
            ),
            key=lambda change: change[0],
        )
        for (t, changed, up), until in zip(changes, [change[0] for change in changes[1:]] + [self.net.end]):
            alive = [c for c in self.net.controllers if not c.outage(t)]
            self.announce(t, changed, up, alive)
            if len(alive) >= 2:
                start = t if self.leader in alive else self.elect(t, until, alive)
                for peer in self.net.controllers:
                    if peer not in alive:
                        self.replicate_in_vain(start, until, peer)
            elif alive:
                self.campaign_in_vain(t, until, alive[0])
        return self

    def announce(self, t, changed, up, alive):
        for other in alive:
            if other is changed:
                continue
            if up:
                other.log(t + 1, s.PEER_CONNECTED, peerAddr=changed.endpoint("ctrl"), peerId=changed.id)
                changed.log(t + 1, s.PEER_CONNECTED, peerAddr=other.endpoint("ctrl"), peerId=other.id)
            else:
                other.log(t + 0.01, s.PEER_DISCONNECTED, peerAddr=changed.endpoint("ctrl"), peerId=changed.id)
            if other is self.leader:
                other.log(
                    t + (1.2 if up else 0.02),
                    s.RAFT_PIPELINE if up else s.RAFT_PIPELINE_ABORTED,
                    peer=raft_server(changed),
                )

    def set_leader(self, t, leader):
        self.leader = leader
        self.terms.append((t, leader))

    def dial_error(self, t, dialer, peer):
        address = peer.endpoint("ctrl")
        error = f"error dialing peer {address}: {go_error(REFUSED, dialer, peer, 'ctrl', t)}"
        dialer.log(t, s.PEER_DIALING, address=address)
        dialer.log(t + 0.002, s.PEER_DIAL_FAILED, address=address, error=error)
        return error

    def time_out(self, t, follower, leader):
        follower.log(
            t,
            s.RAFT_TIMEOUT,
            **{
                "last-leader-addr": leader.endpoint("ctrl") if leader else "",
                "last-leader-id": leader.id if leader else "",
            },
        )

    def stand(self, t, candidate):
        candidate.log(t, s.RAFT_CANDIDATE, node=state_field(candidate, "Candidate"), term=self.term + 1)
        for peer in self.net.controllers:
            if peer.outage(t):
                candidate.log(
                    t + 0.003,
                    s.RAFT_VOTE_FAILED,
                    error=self.dial_error(t, candidate, peer),
                    target=raft_server(peer),
                    term=self.term + 1,
                )

    def elect(self, t, until, alive):
        winner, previous = self.rng.choice(alive), self.leader
        self.set_leader(t, None)
        t = min(t + self.rng.uniform(3.5, 6), until - 0.1)
        if previous:
            self.time_out(t, winner, previous)
        self.stand(t, winner)
        self.term += 1
        winner.log(t + 0.01, s.RAFT_PREVOTE_WON, refused=0, tally=2, term=self.term, votesNeeded=2)
        winner.log(t + 0.03, s.RAFT_WON, tally=2, term=self.term)
        winner.log(t + 0.03, s.RAFT_LEADER, leader=state_field(winner, "Leader"))
        for peer in alive:
            if peer is not winner:
                winner.log(t + 0.05, s.RAFT_PIPELINE, peer=raft_server(peer))
        self.set_leader(t + 0.03, winner)
        return t + 0.03

    def replicate_in_vain(self, start, end, peer):
        leader = self.leader
        for n, t in enumerate(self.net.ticks(3, start + 3, min(end, start + 9.5)), 1):
            leader.log(
                t,
                s.RAFT_NO_CONTACT,
                **{"server-id": peer.id, "fields.time": duration(round(3 * n + self.rng.random() / 500, 6))},
            )
        t, backoff = start + 0.1, 0.01
        while t < end:
            leader.log(
                t + 0.003,
                s.RAFT_HEARTBEAT_FAILED,
                error=self.dial_error(t, leader, peer),
                peer=peer.endpoint("ctrl"),
                **{"backoff time": duration(backoff)},
            )
            t, backoff = t + backoff + self.rng.uniform(0.3, 0.6), min(backoff * 2, 1.5)
        for t in self.net.ticks(0.01, start + 0.1, end, factor=2, longest=10.24):
            leader.log(t + 0.003, s.RAFT_APPEND_FAILED, error=self.dial_error(t, leader, peer), peer=raft_server(peer))

    def campaign_in_vain(self, t, end, survivor):
        previous = self.leader
        if previous is survivor:
            survivor.log(t + 3, s.RAFT_STEP_DOWN)
            survivor.log(
                t + 3,
                s.RAFT_FOLLOWER,
                follower=state_field(survivor, "Follower"),
                **{"leader-address": "", "leader-id": ""},
            )
            previous, t = None, t + 3
        self.set_leader(t, None)
        t += self.rng.uniform(3, 6)
        self.time_out(t, survivor, previous)
        if t + MINUTE + 3 < end:
            survivor.log(t + MINUTE + 3, s.NO_LEADER, timeSinceLeader=f"1m3.{self.rng.randint(10**8, 10**9 - 1)}s")
        while t < end:
            self.stand(t, survivor)
            survivor.log(t + 0.01, s.RAFT_PREVOTE_LOST, refused=2, tally=1, term=self.term + 1, votesNeeded=2)
            t += self.rng.uniform(5, 10)
            if t < end:
                survivor.log(t, s.RAFT_ELECTION_TIMEOUT)
