"""What an operator or a fault does to the cluster: the verbs of scenarios.yaml."""

import shlex

import yaml

from .cluster import CREATE, HOUR, MINUTE, RESTORE, UPDATE, WRITES, Simulation
from .recordings import NEW, OLD, message, recorded
from .state import Node


class World(Simulation):
    """A scenario up to the start of its repair. Each operation appends what the programs log next."""

    def __init__(self, scenario, seed):
        super().__init__(scenario, seed)
        self.run(scenario.get("fault", ""))
        self.fault_end = self.now
        if not scenario.get("noisy"):
            self.work(self.random.uniform(15, 40) * MINUTE)
        self.repair_start = self.now

    def run(self, script):
        """Run operations that are separated by semicolons, with a short pause before each."""
        for operation in filter(str.strip, script.split(";")):
            verb, *arguments = shlex.split(operation)
            if verb not in ("log", "check", "use", "set"):
                self.wait(self.random.uniform(2, 9))
            getattr(self, verb.replace("-", "_"))(*arguments)
        return self

    def wait(self, duration):
        end = self.now + float(duration)
        quiet_after = self.now + 2 * MINUTE
        while self.now + 2 < min(end, quiet_after):
            before = self.now
            self._complain()
            if self.now > before:
                quiet_after = self.now + 2 * MINUTE
            self.now = min(end, self.now + 10)
        self.now = max(end, self.now)

    def work(self, duration):
        """Normal activity: writes through the leader, or backups of a standalone controller."""
        end = self.now + float(duration)
        while self.now < end:
            self.wait(min(end - self.now, self.random.uniform(0.3, 1) * min(float(duration) / 6, 3 * HOUR)))
            self._commit(self.main, *self.random.sample(WRITES, self.random.randint(1, 3)))
            for node in self.nodes.values():
                if node.standalone and node.running:
                    self._say(node, "snapshotting database to file", path=f"/var/backups/ziti/{int(self.now)}.db")
        return self

    def flood(self, count):
        """Many ordinary writes, a few seconds apart, after which the Raft log is compacted."""
        for _ in range(int(count)):
            self.now += self.random.uniform(0.5, 6)
            self._commit(self.main, self.random.choice(WRITES))
            self.main.entries.clear()
        self.compact()

    def new(self, name, mode="cluster", version=None):
        """Install another controller, without starting it."""
        version = version or next((node.version for node in self.nodes.values()), NEW)
        self.nodes[name] = Node(name, f"tls:{name}.ziti.example.com:6262", version, standalone=mode == "standalone")

    def set(self, name, field, value):
        """Change a field of a Node, such as its version or address."""
        setattr(self.nodes[name], field, yaml.safe_load(value))

    def use(self, name):
        """From now on, operate the cluster of this controller."""
        self.main = self.nodes[name].cluster

    def stop(self, *names):
        running = [name for name in names if self.nodes[name].running]
        for name in running:
            for text in [
                "shutting down ziti-controller",
                "edge controller: shutting down",
                "edge controller: stopped",
                "fabric controller: shutting down",
                "fabric controller: stopped",
                "shutdown complete",
            ]:
                self._say(self.nodes[name], text)
        self.kill(*running)

    def restart(self, *names):
        for name in names:
            self.stop(name)
            self.wait(2)
            self.start(name)
            self.wait(20)

    def wipe(self, *names):
        """Stop controllers and move their data away."""
        self.stop(*names)
        for node in map(self.nodes.get, names):
            node.cluster, node.applied, node.has_database = None, 0, False

    def add(self, name):
        """Add a controller as a non-voter, and promote it, as zlog's plans do."""
        node = self.nodes[name]
        self.main.members[name], node.following = "Nonvoter", False
        self._configure(1, node)
        self._say(self.nodes[self.main.leader], "added peer, starting replication", peer=name)
        self._connect(self.main, node)
        self.wait(self.random.uniform(10, 40))
        self.remove(name)  # A promotion removes the member first.
        self.add_voter(name)

    def add_voter(self, name):
        node = self.nodes[name]
        self.main.members[name], node.following = "Voter", False
        self._configure(0, node)
        self._say(self.nodes[self.main.leader], "added peer, starting replication", peer=name)
        self._connect(self.main, node)

    def remove(self, name):
        node, leader = self.nodes[name], self.nodes[self.main.leader]
        peer = self._peer(self.main, node)
        del self.main.members[name]
        self._configure(3, node)
        self._write(leader, recorded(OLD, "removed peer, stopping") | {"peer": name, "last-index": self.main.index})
        if node.following:
            self._say(leader, "aborting pipeline replication", peer=peer)
        node.following = False

    def rejoin(self, name):
        """zlog's procedure for resetting a member. Its intermediate states are checked."""
        removal = f"remove {name};" if name in self.main.members else ""
        self.run(
            f"{removal} stop {name}; check stopped {name}; wipe {name}; start {name}; check empty {name}; add {name}"
        )

    def replace(self, name):
        """Retire a controller, and add a new host with another name."""
        removal = f"remove {name};" if name in self.main.members else ""
        self.run(f"stop {name}; {removal} new ctrl9; start ctrl9; add-voter ctrl9")

    def compact(self):
        """Treat the Raft log as compacted, as in any cluster with a few thousand writes."""
        self.main.snapshot = self.main.index

    def init(self, name, cluster_id=None):
        self._bootstrap(self.nodes[name], cluster_id)
        self._commit(self.main, CREATE % "Identity", CREATE % "Authenticator")
        self._say(self.nodes[name], "edge initialized")

    def migrate(self, name):
        """Start a controller that imports its standalone database."""
        node = self.nodes[name]
        node.standalone = False
        self._open_data(node)
        self.log(name, "info", "initializing from bolt db", "path=/var/lib/ziti-controller/bbolt.db")
        node.running = True
        self._bootstrap(node)
        self._commit(self.main, RESTORE)
        self._serve(node)
        self._exit_to_load([node])

    def restore(self, name, index=0):
        """Run restore-from-db. With an index, the database keeps that of the backup, as in 2.0.3."""
        node = self.nodes[name]
        self._say(node, "restoring from bolt db", path="/var/lib/ziti-controller/backup.db", timelineId="rqgGnnRdg")
        empty = not node.cluster
        if empty:
            self._bootstrap(node)
        self._say(node, "initializing from bolt db [", "/var/lib/ziti-controller/backup.db]")
        self._commit(self.main, RESTORE)
        if empty:
            self._say(node, "edge initialized")
        node.applied = int(index) or node.applied
        self._exit_to_load([self.nodes[n] for n in self.main.members if self.nodes[n].running])

    def repeat(self, times, pause, *operations):
        for _ in range(int(times)):
            self.run(";".join(operations))
            self.wait(pause)

    def refuse(self, name, operation, error):
        """An agent command fails."""
        self._say(self.nodes[name], "agent error performing ", f"{operation}: ({error})", operation=operation)

    def fail_write(self, name, error, text="applying log resulted in error"):
        """A write fails on one member only."""
        self._commit(self.main, WRITES[1])
        self._say(self.nodes[name], "applying log resulted in error", error=error, index=self.main.index)
        self.nodes[name].lines[-1][1]["msg"] = text

    def reject_write(self, error):
        """A write fails on every member, which is harmless."""
        self._commit(self.main, WRITES[1])
        for node in map(self.nodes.get, self.main.members):
            self._say(node, "applying log resulted in error", error=error, index=self.main.index)

    def crash(self, name, error):
        """A running controller panics."""
        self._panic(self.nodes[name], error)
        self.kill(name)

    def _panic(self, node, error):
        stack = ["goroutine 1 [running]:", "main.main()", "\tgithub.com/openziti/ziti/ziti/main.go:53 +0xf"]
        for line in [f"panic: {error}", "", *stack]:
            self._write(node, line)

    def crash_loop(self, name, error, text=""):
        """Three starts that panic. With a text, the panic is logged as a record first."""
        node = self.nodes[name]
        self.stop(name)
        for _ in range(3):
            self.wait(4)
            (self._open_data if error.startswith("listen") else self._banner)(node)
            if text:
                self.log(name, "panic", text, f"error={error}")
            self._panic(node, "(*logrus.Entry) 0xc000a3e310" if text else error)

    def relapse(self, name):
        """Restart a node in vain: everything but the writes since its last recorded start happens again."""
        node = self.nodes.get(name) or self.router_log
        self.stop(name) if name in self.nodes else self.router_stop()
        since = max(t for t, line in node.lines if t <= self.fault_end and message(line).startswith("starting ziti"))
        shift = self.now + 2 - since
        for other in self.logged():
            other.lines += [
                (t + shift, line)
                for t, line in other.lines
                if since <= t <= self.fault_end and not message(line).startswith("apply")
            ]
        self.now = self.fault_end + shift

    def router_stop(self):
        if self.router_log.running:
            self._say(self.router_log, "shutting down ziti router")
        self.router_log.running = self.online = False

    def router_enroll(self, new_id=None):
        """Re-enroll the router, or recreate it with a new ID."""
        self.routers[self.router_log.name] = new_id or self.routers[self.router_log.name]
        self._commit(
            self.main, "*model.CreateEdgeRouterCmd" if new_id else UPDATE % "EdgeRouter", UPDATE % "EdgeRouter"
        )

    def router_start(self, outcome="connects"):
        router = self.router_log
        self._say(router, "starting ziti router", routerId=self.routers[router.name], version=router.version)
        self._say(router, "waiting 8591h")
        self._say(router, "starting health check with ctrl ping")
        router.running, self.online = True, outcome == "connects"
        for node in map(self.nodes.get, self.main.members if self.online else []):
            self._say(router, "starting connection attempts", endpoint=node.address)
            self._accept_routers(node)
            self._say(router, "successfully connected to controller", endpoint=node.address)
            self._say(router, "received server hello, replying")
        if self.online:
            self._say(router, "finished synchronizing api sessions")

    def check(self, stage, name):
        """The operator consults zlog three minutes after the node was `stopped`, or started `empty`."""
        earlier, self.halfway = self.halfway, []
        paused = self.fork().work(3 * MINUTE)
        self.halfway = earlier + [(stage, name, paused)]
