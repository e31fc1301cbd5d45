"""Stories of a process that exits."""

import json
import re
import time

from netgen import render, simulation
from netgen import statements as s
from netgen.model import HOUR, MINUTE, UNITS, Outage

from .story import BROKEN, FINE, OPEN, PORT_TAKEN, Draw, Json, Line, Story, Truth

CA_UNREADABLE = s.ziti(
    "fatal", "controller/server/controller.go:92", "NewController", "could not read controller identity CA file: %s: %s"
)
EDGE_PORT_TAKEN = s.ziti(
    "fatal", "router/router.go:734", "(*Router).startXgressListeners", "error listening [edge] (%s)"
)
NO_TUN = s.edge_tunnel(
    "ERROR",
    "ziti-edge-tunnel.c:913",
    "run_tunnel",
    "failed to open network interface: failed to open tun device:Operation not permitted",
)
GO_SEGFAULT = [
    "panic: runtime error: invalid memory address or nil pointer dereference",
    "[signal SIGSEGV: segmentation violation code=0x1 addr=0x18 pc=0x1c4f2a7]",
    "",
    "goroutine 412 [running]:",
    "github.com/openziti/channel/v4.(*channelImpl).rxer(0xc000a1e000)",
    "\tgithub.com/openziti/channel/v4@v4.2.28/impl.go:362 +0x4a7",
]


class ProcessStory(Story):
    """One program works for an hour, and then exits several times in a row.

    form       file: its own lines; unit: also systemd's about it; host: the whole journal; systemd: all lines of PID 1
    exit       oom, kill and segfault end a run after about 20 seconds; status-1 is a fatal error during the startup;
               refused means that systemd cannot execute the binary; stop is orderly; none leaves it running
    turns      the number of exits
    ending     see uptimes and the methods
    bystander  something else on the host that exits while the program works; see the methods
    unit       packaged; an instance of it; or a site's own unit: described as the packaged one is, named after
               OpenZiti, or neither (site)
    systemd    new: its lines have a unit's name and description; old: those about starts and stops lack the name
    journal    the output format of journalctl
    begins     the log begins with the first start, or midway
    """

    family, share = "process", 120
    dimensions = {
        "program": ["controller", "router", "tunneler"],
        "form": ["file", "unit", "host", "systemd"],
        "exit": ["oom", "kill", "status-1", "segfault", "refused", "stop", "none"],
        "turns": ["0", "1", "5", "40"],
        "ending": ["looping", "down", "up-40s", "up-15m", "up-hours"],
        "bystander": ["none", "backup", "export", "command", "app", "sidecar"],
        "unit": ["packaged", "instance", "described", "named", "site"],
        "systemd": ["new", "old"],
        "journal": ["iso", "short", "json"],
        "begins": ["start", "midway"],
    }
    always = [
        name + ".packaged.new.iso.start"
        for name in (
            "router.systemd.status-1.40.looping.none",
            "router.unit.kill.5.up-40s.none",
            "router.host.none.0.up-hours.backup",
        )
    ]
    uptimes = {"up-40s": 40, "up-15m": 15 * MINUTE, "up-hours": 3 * HOUR}

    @classmethod
    def is_possible(cls, draw: Draw) -> bool:
        has_host = draw["form"] in ("host", "systemd")
        if draw["form"] == "file" and (draw["unit"], draw["systemd"], draw["journal"]) != ("packaged", "new", "iso"):
            return False
        if draw["form"] == "systemd" and draw["unit"] in ("named", "site"):
            return False  # nothing shows what the unit runs
        if (draw["form"], draw["unit"]) == ("systemd", "described") and (draw["turns"], draw["ending"]) == (
            "1",
            "down",
        ):
            return False  # no line may have both its name and its description
        if draw["exit"] == "none" or draw["turns"] == "0":
            return (
                (draw["exit"], draw["turns"], draw["ending"]) == ("none", "0", "up-hours")
                and has_host
                and draw["bystander"] != "none"
            )
        return has_host or draw["bystander"] == "none" and (draw["form"] == "unit" or draw["exit"] != "refused")

    def __init__(self, draw: Draw, seed: int):
        super().__init__(draw, seed)
        net = self.net
        self.node = {"controller": net.controllers[0], "router": net.routers[1], "tunneler": net.hosts[0]}[
            draw["program"]
        ]
        self.node.format = "plain"
        self.unit, self.description = UNITS[self.node.program]
        role = draw["program"]
        self.unit, self.description = {
            "packaged": (self.unit, self.description),
            "instance": (self.unit + "@a", self.description),
            "described": ("overlay-" + role, self.description),
            "named": ("openziti-lyon", "Overlay network for Lyon"),
            "site": ("edge", "Edge node"),
        }[draw["unit"]]
        self.binary = "ziti-edge-tunnel" if draw["program"] == "tunneler" else "ziti"
        self.run_seconds, self.restart_seconds = self.rng.uniform(15, 25), 3.2
        self.turns, self.fails_at_start = int(draw["turns"]), draw["exit"] in ("status-1", "refused")
        self.sim = simulation.Simulation(net)
        self.lines: list[Line] = []
        self.now, self.started, self.pid, self.restarts = net.start + 1, net.start, self.rng.randint(600, 900), 0
        self.is_running, self.has_own_lines = False, draw["form"] != "systemd"
        leaves_trace = draw["exit"] in ("status-1", "stop") or (draw["exit"], self.binary) == ("segfault", "ziti")
        self.shows_exits = leaves_trace or draw["form"] in ("unit", "host", "systemd")

    def tell(self) -> Truth:
        self.start()
        self.work(HOUR)
        self.fail(self.turns)
        self.cut = self.now + 1
        truth = (
            self.stay_up(self.uptimes[self.draw["ending"]])
            if self.draw["ending"] in self.uptimes
            else self.choose("ending")()
        )
        are_exits_unexplained = not self.shows_exits or self.draw["exit"] == "stop" and self.turns > 1
        self.may_shrug |= truth[0] == FINE and are_exits_unexplained  # "?" then asks why it restarted
        works_at_end = self.is_running and self.now - self.started > 10 * MINUTE
        if self.draw["bystander"] != "none":
            self.choose("bystander")(self.now - 4 * MINUTE if works_at_end else self.net.start + 50 * MINUTE)
        self.write_routine()
        self.logs = {f"{self.node.name}.log": self.collect(sorted(self.lines, key=lambda line: line.time))}
        if (
            self.draw["program"] == "tunneler"
            and self.has_own_lines
            and (works_at_end or truth[0] == BROKEN and self.turns == 1)
        ):
            self.service = "payroll"
        return truth

    def collect(self, lines: list[Line]) -> list[Line]:
        """Return the lines that the form has, as it prints them."""
        if self.draw["begins"] == "midway":
            lines = [line for line in lines if line.time > self.net.start + 10 * MINUTE]
        if self.draw["form"] == "file":
            return [line for line in lines if line.about == "node" and line.tag.startswith(self.binary)]
        if self.draw["form"] == "unit":
            lines = [line for line in lines if line.about == "node" and line.tag != "kernel"]
        if self.draw["form"] == "systemd":
            lines = [line for line in lines if line.tag == "systemd[1]"]
        return [line._replace(text=self.in_journal(line)) for line in lines if line.text]

    def in_journal(self, line: Line) -> str:
        text, host = line.text, self.node.name
        if self.draw["systemd"] == "old" and line.tag == "systemd[1]":
            text = re.sub(r"\S+\.(?:service|scope) - ", "", text).replace("Deactivated successfully", "Succeeded")
        if self.draw["journal"] == "iso":
            return f"{render.iso(line.time)}+0000 {host} {line.tag}: {text}"
        if self.draw["journal"] == "short":
            return f"{time.strftime('%b %d %H:%M:%S', time.gmtime(line.time))} {host} {line.tag}: {text}"

        tag, _, pid = line.tag.rstrip("]").partition("[")
        fields = {"__REALTIME_TIMESTAMP": str(int(line.time * 1e6)), "_HOSTNAME": host, "SYSLOG_IDENTIFIER": tag}
        fields |= {"_PID": pid} if pid else {}
        fields |= {"_SYSTEMD_UNIT": self.unit + ".service"} if tag == self.binary else {}
        return json.dumps(fields | {"MESSAGE": text})

    def read_state(self, nodes: list[Json]) -> str:
        """A process in a loop does run for a moment, and one that was stopped may be meant to stay so."""
        roles = {node["role"] for node in nodes if node["node"] in (self.node.name, self.node.id)}
        if "gone" in roles or "stopped" in roles and self.draw["exit"] != "stop":
            return BROKEN if self.shows_exits or self.is_running else OPEN
        if roles != {"running"}:
            return OPEN
        return FINE if (self.now - self.started > 10 * MINUTE if self.is_running else self.shows_exits) else OPEN

    # What the program and systemd write

    def say(self, text: str, tag: str = "systemd[1]") -> None:
        self.lines.append(Line(self.now, text, tag))

    def flush(self) -> None:
        """Move what the node has logged to the lines."""
        for t, text in render.lines(self.node):
            self.lines.append(Line(t, re.sub(r"^\(\d+\)", f"({self.pid})", text), f"{self.binary}[{self.pid}]"))
        self.node.entries.clear()

    def launch(self) -> None:
        """Have systemd start a new process."""
        self.say(s.UNIT_STARTED.text % (self.unit, self.description))
        self.pid += self.rng.randint(8, 40)
        self.now, self.started, self.is_running = self.now + 0.1, self.now, True
        self.node.outages = [Outage(0, self.now, "kill")]

    def start(self, completes: bool = True) -> None:
        self.launch()
        net, node, t = self.net, self.node, self.now
        self.sim.log_start(node, t)
        if not completes:
            del node.entries[1:]
        elif node.program == "controller":
            for router in net.routers:
                node.log(t + 1, s.ROUTER_ACCEPTED, routerId=router.id, version="v1.6.8")
                node.log(t + 1, s.BROKER_CONNECTED, router.id, routerId=router.id, routerName=router.name)
        elif node.program == "router":
            node.log(t + 0.1, s.CTRL_DIAL_STARTING, endpoint=net.controllers[0].endpoint("ctrl"))
            node.log(t + 0.2, s.CTRL_DIALED, endpoint=net.controllers[0].endpoint("ctrl"))
            node.log(t + 0.3, s.SERVER_HELLO)
            node.log(t + 1, s.TERMINATOR_ESTABLISHED, connId=1, routerId=node.id, terminatorId=net.services[0].id[::-1])
        else:
            node.log(t + 0.8, s.C_NEW_CHANNEL, 0, node.routers[0].name, node.name)
            node.log(t + 0.9, s.C_CHANNEL_UP, 0, "v1.6.8|9b1f3e7c2a40|2025-09-04T15:21:07Z|linux|amd64")
            node.log(t + 0.9, s.C_ROUTER_UP, node.name, node.routers[0].name)
        self.flush()

    def work(self, seconds: float) -> None:
        """Log a sign of life at the end of the period, and at a regular pace before."""
        net, node, service = self.net, self.node, self.net.services[0]
        self.now += seconds
        for n, before in enumerate(range(1, int(seconds) - 2, 110 if node.program == "controller" else 45)):
            t = self.now - before
            if node.program == "controller":
                node.log(t, s.SUBSCRIPTION_RECEIVED, index=41, routerId=net.routers[n % 3].id, timelineId="")
            elif node.program == "router":
                node.log(
                    t,
                    s.DIAL_SENT,
                    binding="edge",
                    circuitId=net.token(9),
                    serviceId=service.id,
                    terminatorAddress=service.id[::-1],
                )
            else:
                node.log(
                    t,
                    s.C_INCOMING,
                    service.name,
                    f"kiosk-1] client_src_addr[tcp:100.64.0.1:{net.port()}",
                    service.backend,
                    service.port,
                )
        self.flush()

    def exited(self, code: str, result: str) -> None:
        self.say(s.UNIT_EXITED.text % (self.unit, code))
        self.say(s.UNIT_FAILED.text % (self.unit, result))
        self.is_running = False

    def await_restart(self) -> None:
        """Wait until systemd, or after an orderly stop a script, starts the next process."""
        if self.draw["exit"] == "stop":
            self.now += 0.2
            return
        self.now += self.restart_seconds
        self.restarts += 1
        self.say(s.UNIT_RESTART.text % (self.unit, self.restarts))

    def fail(self, turns: int) -> None:
        """End the running process, and let the next ones fail until there have been that many exits."""
        self.onset = self.now
        if self.fails_at_start:
            self.exit_stop()
            self.now += 0.2
        for turn in range(turns):
            if turn:
                self.await_restart()
            if turn and not self.fails_at_start:
                self.start()
                self.work(self.run_seconds * self.rng.uniform(0.9, 1.1))
            self.choose("exit")()

    def exit_oom(self) -> None:
        self.lines += oom_kill(self.now, f"/system.slice/{self.unit}.service", self.binary[:15], self.pid, "node")
        self.exited("killed, status=9/KILL", "oom-kill")

    def exit_kill(self) -> None:
        self.exited("killed, status=9/KILL", "signal")

    def exit_segfault(self) -> None:
        if self.binary == "ziti":  # The Go runtime catches the signal.
            for text in GO_SEGFAULT:
                self.say(text, f"ziti[{self.pid}]")
            self.exited("exited, status=2/INVALIDARGUMENT", "exit-code")
            return
        self.say(
            f"ziti-edge-tunne[{self.pid}]: segfault at 18 ip 000055d0c81a42f7 sp 00007ffd5b1c3e40 error 4 in "
            "ziti-edge-tunnel[55d0c8140000+2f1000]",
            "kernel",
        )
        self.exited("dumped, status=11/SEGV", "core-dump")

    def exit_status_1(self) -> None:
        self.start(completes=False)
        self.now += 1.5
        if self.node.program == "controller":
            self.node.log(
                self.now, CA_UNREADABLE, "pki/root/certs/root.cert", "open pki/root/certs/root.cert: permission denied"
            )
        elif self.node.program == "router":
            self.node.log(self.now, EDGE_PORT_TAKEN, PORT_TAKEN % self.net.ports["edge"])
        else:
            self.node.log(self.now, NO_TUN)
        self.flush()
        self.exited("exited, status=1/FAILURE", "exit-code")

    def exit_refused(self) -> None:
        self.launch()
        for what in ("Failed to locate executable", "Failed at step EXEC spawning"):
            self.say(
                f"{self.unit}.service: {what} /opt/openziti/bin/{self.binary}: No such file or directory",
                f"({self.binary[-8:]})[{self.pid}]",
            )
        self.exited("exited, status=203/EXEC", "exit-code")

    def exit_stop(self) -> None:
        self.say(s.UNIT_STOPPING.text % (self.unit, self.description))
        self.sim.log_stop(self.node, self.now + 0.01)
        self.flush()
        self.now += 0.1
        if self.binary == "ziti":
            self.say(s.UNIT_DEACTIVATED.text % self.unit)
        else:  # The tunneler exits with status 1 on SIGTERM.
            self.exited("exited, status=1/FAILURE", "exit-code")
        self.say(s.UNIT_STOPPED.text % (self.unit, self.description))
        self.is_running, self.restarts = False, 0

    # Endings

    def ending_looping(self) -> Truth:
        """The log ends with the next start. systemd reports a refused one at once, so its log ends with that."""
        self.await_restart()
        if self.draw["exit"] == "refused":
            self.exit_refused()
        else:
            self.start(completes=False)
        if self.draw["exit"] == "stop" or self.turns == 1:
            return OPEN, "one exit is no loop, and orderly restarts may be intended"
        if self.turns < 40 and not (self.shows_exits and self.has_own_lines):
            return OPEN, "with so few turns and so little in the log, the last start may have worked"
        return BROKEN, "each start has failed alike, and nothing shows that the last one differs"

    def ending_down(self) -> Truth:
        """The unit has no Restart=, or reaches its start limit. The host goes on for 90 minutes."""
        if self.turns > 1 and self.draw["exit"] != "stop":
            self.await_restart()
            self.say(f"{self.unit}.service: Start request repeated too quickly.")
            self.say(next(line.text for line in reversed(self.lines) if "Failed with result" in line.text))
            self.say(f"Failed to start {self.unit}.service - {self.description}.")
        self.now += 90 * MINUTE
        if self.draw["exit"] == "stop":
            return OPEN, "an orderly stop may be intended"
        if not self.shows_exits:
            return OPEN, "the log just ends, as that of a running process does"
        return BROKEN, "it failed, and has not started since"

    def stay_up(self, seconds: float) -> Truth:
        if not self.is_running:
            self.await_restart()
            self.start()
        self.work(seconds)
        if seconds < max(15 * MINUTE, 10 * self.run_seconds):
            return OPEN, "it has not been up for long enough"
        if not self.has_own_lines and self.draw["exit"] in ("stop", "none"):
            return OPEN, "no failure is logged, but neither is any work"
        return FINE, f"it has run for {seconds // MINUTE:.0f} minutes without an exit"

    # The rest of the host

    def bystander_backup(self, t: float, unit: str = "ziti-backup", description: str = "Nightly backup") -> None:
        code, result = self.rng.choice([("killed, status=9/KILL", "signal"), ("exited, status=1/FAILURE", "exit-code")])
        self.lines.append(Line(t - 20, f"Starting {unit}.service - {description}...", "systemd[1]", "bystander"))
        for text in (
            s.UNIT_EXITED.text % (unit, code),
            s.UNIT_FAILED.text % (unit, result),
            f"Failed to start {unit}.service - {description}.",
        ):
            self.lines.append(Line(t, text, "systemd[1]", "bystander"))

    def bystander_export(self, t: float) -> None:
        self.bystander_backup(t, "ziti-router-export", "Export the Ziti configuration")

    def bystander_sidecar(self, t: float) -> None:
        self.bystander_app(t, "metrics-ziti", "Metrics for OpenZiti")

    def bystander_command(self, t: float) -> None:
        self.lines.append(
            Line(t - MINUTE, "Started session-41.scope - Session 41 of User amara.", "systemd[1]", "host")
        )
        self.lines += oom_kill(t, "/user.slice/user-1000.slice/session-41.scope", "ziti", 52211, "bystander")

    def bystander_app(self, t: float, unit: str = "grafana-server", description: str = "Grafana instance") -> None:
        for turn in range(5):
            at = t + 30 * turn
            self.lines += oom_kill(
                at, f"/system.slice/{unit}.service", unit.split("-")[0], 61000 + 17 * turn, "bystander"
            )
            for after, text in [
                (0, s.UNIT_EXITED.text % (unit, "killed, status=9/KILL")),
                (0, s.UNIT_FAILED.text % (unit, "oom-kill")),
                (1, s.UNIT_RESTART.text % (unit, turn + 1)),
                (1, s.UNIT_STARTED.text % (unit, description)),
            ]:
                self.lines.append(Line(at + after, text, "systemd[1]", "bystander"))

    def write_routine(self) -> None:
        """Run a timer every five minutes, which shows how long the journal goes on."""
        job = "sysstat-collect.service - system activity accounting tool"
        for t in range(int(self.now) - 1, int(self.net.start), -5 * MINUTE):
            self.lines.append(
                Line(
                    t,
                    "(root) CMD (command -v debian-sa1 > /dev/null && debian-sa1 1 1)",
                    f"CRON[{70000 + t % 9000}]",
                    "host",
                )
            )
            for text in (
                f"Starting {job}...",
                "sysstat-collect.service: Deactivated successfully.",
                f"Finished {job}.",
            ):
                self.lines.append(Line(t, text, "systemd[1]", "host"))


def oom_kill(t: float, cgroup: str, task: str, pid: int, about: str) -> list[Line]:
    uid = 1000 if cgroup.startswith("/user") else 997
    return [
        Line(t, f"{task} invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0", "kernel", about),
        Line(
            t,
            f"oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg={cgroup},task_memcg={cgroup},task={task},pid={pid},uid={uid}",
            "kernel",
            about,
        ),
        Line(
            t,
            f"Memory cgroup out of memory: Killed process {pid} ({task}) total-vm:1329908kB, anon-rss:497840kB, "
            f"file-rss:5024kB, shmem-rss:0kB, UID:{uid} pgtables:1272kB oom_score_adj:0",
            "kernel",
            about,
        ),
        Line(
            t,
            f"{cgroup.rsplit('/', 1)[1]}: A process of this unit has been killed by the OOM killer.",
            "systemd[1]",
            about,
        ),
    ]
