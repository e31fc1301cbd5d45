"""What controllers log as they start, elect a leader, replicate and lose each other."""

import uuid

from .recordings import NEW, OLD, recorded
from .state import Cluster, State

MINUTE, HOUR, DAY = 60, 3600, 86400

MODEL = "[*github.com/openziti/ziti/controller/model.%s]"
CREATE, UPDATE = "*command.CreateEntityCommand" + MODEL, "*command.UpdateEntityCommand" + MODEL
RESTORE = "*command.SyncSnapshotCommand"
WRITES = ["*model.CreateIdentityWithEnrollmentsCmd", CREATE % "EdgeService", CREATE % "ServicePolicy"]


class Simulation(State):
    """The programs' own reactions, from which World composes its operations."""

    def start(self, *names):
        for node in map(self.nodes.get, names):
            self._open_data(node)
            self._serve(node)
            if not node.cluster and not node.standalone:
                self._say(node, "no known peers, aborting election")
        for name in names:
            self._settle(self.main if self.main and name in self.main.members else self.nodes[name].cluster)

    def kill(self, *names):
        nodes = [self.nodes[name] for name in names]
        for node in nodes:
            node.running = node.following = False
        for node in [n for n in nodes if n.cluster]:
            cluster = node.cluster
            for other in map(self.nodes.get, cluster.members):
                if other.running and cluster.leader in (node.name, other.name):
                    self._say(other, "peer disconnected", peerAddr=node.address, peerId=node.name)
            if cluster.leader in names:
                cluster.leader = ""
                self._settle(cluster)
            elif cluster.leader and node.name in cluster.members:
                leader = self.nodes[cluster.leader]
                self._say(leader, "aborting pipeline replication", peer=self._peer(cluster, node))
                if not self._has_quorum(cluster):
                    self._say(leader, "failed to contact quorum of nodes")
                    self._say(leader, "entering follower state", follower={}, leader_address="", leader_id="")
                    cluster.leader = ""

    def log(self, name, level, text, *fields):
        """Log a line that is spelled out, with fields as KEY=VALUE."""
        values = {key: int(value) if value.isdigit() else value for key, value in (f.split("=", 1) for f in fields)}
        self._write(self.nodes.get(name) or self.router_log, {"level": level, "msg": text, **values})

    def _write(self, node, line):
        self.now += self.random.uniform(0.001, 0.004)
        node.lines.append((self.now, line))

    def _say(self, node, prefix, rest=None, **fields):
        """Log a recorded message with new fields, if the node's version has it. `rest` replaces the message's end."""
        assert recorded(OLD, prefix) or recorded(NEW, prefix), f"no recording has {prefix!r}"
        if model := recorded(OLD if node.version == OLD else NEW, prefix):
            line = {key: model[key] for key in ("file", "func", "level")}
            line["msg"] = model["msg"] if rest is None else prefix + rest
            self._write(node, line | {key.replace("_", "-"): value for key, value in fields.items()})

    def _servers(self, cluster):
        members = cluster.members.items() if cluster else []
        servers = " ".join(f"{{Suffrage:{s} ID:{n} Address:{self.nodes[n].address}}}" for n, s in members)
        return f"[[{servers}]]"

    def _peer(self, cluster, node):
        return {"Suffrage": int(cluster.members.get(node.name) == "Nonvoter"), "ID": node.name, "Address": node.address}

    def _followers(self, cluster):
        return [self.nodes[name] for name in cluster.members if name != cluster.leader]

    def _apply(self, node, cluster):
        """Apply what the node lacks. An entry that failed when it was written fails again."""
        for index in sorted(i for i in cluster.entries if i > node.applied):
            command, error = cluster.entries[index]
            if node.version.startswith("v2"):
                self._write(node, {"level": "info", "msg": "applying log", "cmdType": command, "index": index})
            else:
                self._say(node, "apply log with type ", command, index=index)
            if error:
                self._say(node, "applying log resulted in error", error=error, index=index)
            node.applied = index

    def _commit(self, cluster, *commands):
        for command in commands if cluster and cluster.leader else []:
            cluster.index += 1
            cluster.entries[cluster.index] = [command, ""]
            for node in [self.nodes[cluster.leader]] + [n for n in self._followers(cluster) if n.following]:
                self._apply(node, cluster)

    def _configure(self, command, node):
        cluster, leader = self.main, self.nodes[self.main.leader]
        cluster.members_index = cluster.index = cluster.index + 1
        self._say(
            leader,
            "updating configuration",
            command=command,
            server_id=node.name,
            servers=self._servers(cluster),
            server_addr=node.address if node.name in cluster.members else "",
        )
        for member in [leader] + [n for n in self._followers(cluster) if n.following]:
            self._sync_addresses(member, cluster)

    def _sync_addresses(self, node, cluster):
        if node.version != OLD:
            self._say(
                node,
                "syncing updated ctrl addresses",
                index=cluster.members_index,
                addresses=[self.nodes[name].address for name in cluster.members],
            )

    def _has_quorum(self, cluster):
        voters = [self.nodes[name] for name, suffrage in cluster.members.items() if suffrage == "Voter"]
        up = [node for node in voters if node.running and node.cluster in (cluster, None)]
        return 2 * len(up) > len(voters) and any(node.cluster for node in up)

    def _settle(self, cluster):
        """Elect a leader if that is possible, and connect it to each running member."""
        if not cluster or not self._has_quorum(cluster):
            return
        if not cluster.leader:
            node = max((n for n in self._followers(cluster) if n.running), key=lambda n: n.applied)
            cluster.leader, cluster.term, cluster.index = (
                node.name,
                cluster.term + 1,
                cluster.index + (cluster.term > 1),
            )
            votes = len(cluster.members) // 2 + 1
            self.now += self.random.uniform(1, 3)
            self._say(node, "heartbeat timeout reached, starting election", last_leader_addr="", last_leader_id="")
            self._say(node, "entering candidate state", term=cluster.term)
            self._say(node, "pre-vote successful", refused=0, tally=votes, term=cluster.term, votesNeeded=votes)
            self._say(node, "election won", tally=votes, term=cluster.term)
            self._say(node, "entering leader state", leader={})
            for other in self._followers(cluster):
                other.following = False
                self._say(node, "added peer, starting replication", peer=other.name)
        for node in self._followers(cluster):
            if node.running and not node.following:
                self._connect(cluster, node)

    def _connect(self, cluster, node):
        leader, empty = self.nodes[cluster.leader], not node.applied
        self._say(leader, "dialing raft peer channel", address=node.address)
        for one, other in (leader, node), (node, leader):
            self._say(one, "peer connected", peerAddr=other.address, peerId=other.name)
        self._say(node, "connected peer ", f"{leader.name} at {leader.address}")
        self._say(leader, "established new raft peer channel", address=node.address, peerId=node.name)
        self._say(node, "received connect request from raft peer", peerId=leader.name)
        self._say(leader, "raft peer connected", address=node.address, peerId=node.name)
        if empty or node.cluster is not cluster:
            self._say(
                node,
                "failed to get previous log",
                error="log not found",
                last_index=node.applied,
                previous_index=cluster.index,
            )
            self._say(leader, "appendEntries rejected", next=node.applied + 1, peer=self._peer(cluster, node))
        node.cluster, node.following = cluster, True
        by_snapshot = empty and cluster.snapshot and node.version != OLD
        if by_snapshot:
            self._install_snapshot(cluster, leader, node)
        restores = any(i > node.applied and command == RESTORE for i, (command, _) in cluster.entries.items())
        self._say(leader, "pipelining replication", peer=self._peer(cluster, node))
        self._apply(node, cluster)
        self._commit(cluster, UPDATE % "Controller")
        if empty:
            self._sync_addresses(node, cluster)
            self._say(node, "edge initialized")
        if by_snapshot:
            self._exit_to_load([node], "restored snapshot to initialized system, restart required. exiting now")
        elif restores:
            self._exit_to_load([node])

    def _install_snapshot(self, cluster, leader, node):
        """No recording has a successful install, so its last two messages are from the source."""
        name = f"{cluster.term}-{cluster.snapshot}-{int(self.now * 1000)}"
        self._say(leader, "opening snapshot", id=name)
        self._say(leader, "installing snapshot on", id=name, peer=node.name, size=219207)
        self._say(node, "creating new snapshot", path=f"/var/lib/ziti/{node.name}/snapshots/{name}.tmp")
        for text in [
            "copied to local snapshot",
            "restoring from snapshot",
            "restored snapshot to initialized system, restart required. exiting in 5s",
            "Installed remote snapshot",
        ]:
            self.log(node.name, "info", text)
        node.applied = cluster.snapshot

    def _exit_to_load(self, nodes, text="database restore requires controller restart. exiting..."):
        nodes = [node for node in nodes if node.version != OLD]
        self.now += 5
        for node in nodes:
            self.log(node.name, "info", text)
            node.running = False
        self.kill(*[node.name for node in nodes])
        self.now += 3
        self.start(*[node.name for node in nodes])

    def _banner(self, node):
        self._say(node, "[edge.api.sessionTimeout]")
        self._say(node, "starting ziti-controller", nodeId=node.name, version=node.version, os="linux", arch="amd64")
        if not node.standalone:
            self._say(node, "initializing fsm", dbPath=f"/var/lib/ziti/{node.name}/ctrl-ha.db")

    def _open_data(self, node):
        self._banner(node)
        if not node.standalone:
            self._say(
                node,
                "initial configuration",
                servers=self._servers(node.cluster),
                index=node.cluster.members_index if node.cluster else 0,
            )
            self._say(node, "entering follower state", follower={}, leader_address="", leader_id="")
        if not node.has_database and not node.standalone:
            self._say(node, "Migrated edge datastore from 0")
        self._say(node, "edge datastore is up to date")
        node.has_database = True
        self.now += self.random.uniform(0.5, 2)
        self._say(node, "initializing management api factory")

    def _serve(self, node):
        self._say(node, "initializing edge")
        self._say(node, "initialized router data model from db", index=node.applied)
        self._say(node, "session enforcer configured", frequency="5s", sessionTimeout="30m0s")
        self._say(node, "starting edge")
        if node.applied or node.standalone:
            self._say(node, "edge initialized")
        self.now += 0.4
        self._say(
            node,
            "starting ApiConfig to listen and serve tls on ",
            "0.0.0.0:1280 for server all-apis with APIs: [health-checks fabric edge-management edge-client]",
        )
        node.running, node.leaderless, node.warned = True, 0, 0
        if self.online and (node.applied or node.standalone):
            self._accept_routers(node)

    def _bootstrap(self, node, cluster_id=None):
        node.cluster = self.main = Cluster({node.name: "Voter"})
        self._say(node, "min cluster member count met" if node.version == OLD else "bootstrapping cluster")
        self._say(node, "raft cluster bootstrap complete")
        self._settle(self.main)
        if node.version != OLD:
            self._commit(self.main, CREATE % "Controller")
            self._sync_addresses(node, self.main)
            self._say(
                node, "cluster id initialized", clusterId=cluster_id or str(uuid.UUID(int=self.random.getrandbits(128)))
            )
            self._commit(self.main, "*raft.InitClusterIdCmd")

    def _accept_routers(self, node):
        for name, router in self.routers.items():
            self._say(node, "accepted new router connection", routerId=router, version=node.version)
            self._say(
                node, "broker detected edge router with id ", f"{router} connecting", routerId=router, routerName=name
            )
            self._say(node, "exiting synchronization, final status: SYNC_DONE", routerId=router, routerName=name)

    def _complain(self):
        """Log what repeats while a member is down or a controller is empty."""
        for node in [n for n in self.nodes.values() if n.running and not n.standalone]:
            cluster = node.cluster
            node.leaderless = 0 if cluster and cluster.leader else node.leaderless or self.now
            if node.leaderless and self.now > node.leaderless + MINUTE and node.version != OLD:
                self._say(node, "cluster running without leader", timeSinceLeader="1m0.029770269s")
                node.leaderless = float("inf")
            if not cluster and not node.applied and self.now >= node.warned + MINUTE:
                node.warned = self.now
                self._say(
                    node, "the Ziti Edge has not been" if node.version == OLD else "the controller has not been init"
                )
            if not cluster or node.name not in cluster.members or cluster.leader not in ("", node.name):
                continue
            if not cluster.leader:
                self._say(node, "Election timeout reached")
                self._say(node, "entering candidate state", term=cluster.term + 1)
            for peer in [n for n in self._followers(cluster) if not n.running]:
                error = f"error dialing peer {peer.address}: dial tcp {peer.address[4:]}: connect: connection refused"
                if cluster.leader:
                    self._say(node, "failed to heartbeat to", error=error, peer=peer.address)
                    self._say(node, "failed to appendEntries to", error=error, peer=self._peer(cluster, peer))
                else:
                    self._say(
                        node,
                        "failed to make requestVote RPC",
                        error=error,
                        target=self._peer(cluster, peer),
                        term=cluster.term + 1,
                    )
