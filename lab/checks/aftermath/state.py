"""The state of the simulated nodes, and how it is read from a recording."""

import copy
import dataclasses
import random
import re

from harness.zlog import seconds

from .recordings import NEW, OLD, message, read_base


@dataclasses.dataclass(eq=False)
class Cluster:
    members: dict  # name: "Voter" or "Nonvoter"
    entries: dict = dataclasses.field(default_factory=dict)  # index: [command, error]
    index: int = 2
    term: int = 1
    members_index: int = 1
    snapshot: int = 0  # the index of the last snapshot, if the log was compacted
    leader: str = ""


@dataclasses.dataclass(eq=False)
class Node:
    name: str
    address: str = ""
    version: str = NEW
    lines: list = dataclasses.field(default_factory=list)
    cluster: Cluster = None  # whose data it holds
    applied: int = 0
    running: bool = False
    following: bool = False
    standalone: bool = False
    has_database: bool = False
    warned: float = 0  # when it last said that it is uninitialized
    leaderless: float = 0  # since when it has had no leader; infinite once it has said so


class State:
    """The logs so far, and enough of Raft's state to continue them."""

    def __init__(self, scenario, seed):
        self.random = random.Random(f"{seed}/{scenario['name']}")
        self.now = seconds("2026-11-22T09:00:00Z")
        self.nodes, self.router_log, self.routers, self.online = {}, None, {}, False
        self.main = None  # the cluster that the operator keeps
        self.halfway = []  # the stage, the node and a copy of the state at each `check`
        if "base" in scenario:
            self._load(scenario)

    def fork(self):
        """Return a copy that can continue on its own."""
        shared = {id(node.lines): list(node.lines) for node in self.logged()} | {id(self.halfway): []}
        return copy.deepcopy(self, shared)

    def logged(self):
        return [node for node in [*self.nodes.values(), self.router_log] if node and node.lines]

    def _load(self, scenario):
        logs = read_base(scenario)
        self.now = max([t for lines in logs.values() for t, _ in lines if t] or [self.now])
        for name, lines in logs.items():
            self._adopt(Node(name, lines=[(t or self.now, line) for t, line in lines]))
        self.main = self.nodes[scenario.get("leader", "ctrl1")].cluster
        for name in self.main.members if self.main else []:
            node = self.nodes[name]
            node.cluster = self.main if node.applied else None
            node.following = node.running and bool(self.main.leader)

    def _adopt(self, node):
        """Read a node's state from its recording."""
        cluster = Cluster({})
        node.address = f"tls:{node.name}.ziti.example.com:6262"
        for _, line in node.lines:
            text = message(line)
            if not text:
                node.running &= not str(line).startswith("panic")
                continue
            if text.startswith("starting ziti"):
                if line["version"] == "v0.0.0":
                    line["version"] = NEW if "/run/" in line["file"] else OLD
                node.version, node.running, cluster.leader = line["version"], True, ""
                self.router_log = node if "router" in text else self.router_log
            elif text.startswith(("shutting down ziti", "database restore requires")) or line["level"] == "fatal":
                node.running, cluster.leader = False, ""
            elif host := re.search(r"serve tls on (127[\d.]+)", text):
                node.address = f"tls:{host[1]}:6262"
            elif text.startswith("edge datastore is up"):
                node.has_database = True
            elif text == "raft cluster bootstrap complete":
                cluster.members = {node.name: "Voter"}
            elif "servers" in line:
                cluster.members = {n: s for s, n in re.findall(r"Suffrage:(\w+) ID:(\S+)", line["servers"])}
                cluster.members_index = line.get("index", cluster.index + 1)
                cluster.index = max(cluster.index, cluster.members_index)
            elif text == "election won":
                cluster.leader, cluster.term, cluster.index = (
                    node.name,
                    line["term"],
                    cluster.index + (line["term"] > 2),
                )
            elif text == "entering follower state":
                cluster.leader = ""
            elif text.startswith("apply log with type"):
                cluster.entries[line["index"]] = [text.split()[-1], ""]
                cluster.index = node.applied = line["index"]
            elif text == "applying log resulted in error":
                cluster.entries[line["index"]][1] = line["error"]
            elif text.startswith("cluster running without leader"):
                node.leaderless = float("inf")
            elif text == "compacting logs":
                cluster.snapshot = cluster.index
            elif text.startswith("broker detected edge router"):
                self.routers[line["routerName"]] = line["routerId"]
        node.cluster = cluster if cluster.members else None
        if node is not self.router_log:
            self.nodes[node.name] = node
