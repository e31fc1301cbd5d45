"""Healthy logs, and the splicing of a failure into one.

A record is a dict (a Go program's JSON), a (level, text) pair (the C SDK) or a string (standard error).
"""

import json
import lzma
import re
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache, cached_property

from .common import C_LINE, EPOCH, FAILING, HOME, INTERVAL
from .records import go_crash, go_record


def read_log(name):
    """Return a program's healthy log as (seconds since its start, record)."""
    out = []
    for line in lzma.decompress((HOME / f"healthy/{name}.log.xz").read_bytes()).decode().splitlines():
        if match := C_LINE.match(line):
            out.append((float(match[1]), (match[2], match[3])))
        else:
            record = json.loads(line)
            out.append(((datetime.fromisoformat(record["time"][:-1]) - EPOCH).total_seconds(), record))
    return out


@dataclass
class Program:
    name: str
    node: str
    unit: str
    package: str  # where its invented lines and crashes come from
    rule_programs: tuple  # the values of a rule's `program` that it can log
    banner: int  # how many healthy lines precede a failed startup
    shutdown: object

    @cached_property
    def healthy(self):
        """A startup and three hours of work."""
        return read_log(self.name)

    @property
    def is_c(self):
        return self.name == "edge-tunnel"


@cache
def programs():
    def stop(name):
        return go_record("info", f"shutting down {name}", "ziti/run/run.go")

    return {
        p.name: p
        for p in [
            Program(
                "controller",
                "ctrl1",
                "ziti-controller",
                "controller/network",
                ("controller",),
                1,
                stop("ziti-controller"),
            ),
            Program(
                "member", "ctrl3", "ziti-controller", "controller/network", ("controller",), 1, stop("ziti-controller")
            ),
            Program(
                "router", "router1", "ziti-router", "router/forwarder", ("router", "tunnel"), 1, stop("ziti router")
            ),
            Program("tunnel", "host1", "ziti-tunnel", "tunnel/intercept", ("tunnel", "sdk"), 2, None),
            Program(
                "edge-tunnel",
                "gw-dc1",
                "ziti-edge-tunnel",
                "",
                ("edge-tunnel", "sdk-c"),
                6,
                ("WARN", "ziti-edge-tunnel:ziti-edge-tunnel.c:1165 on_exit_signal() received signal: Terminated"),
            ),
        ]
    }


class Log:
    """The log of one node, written from beginning to end."""

    def __init__(self, program, version):
        self.program, self.version = program, version
        self.lines, self.now = [], 0
        self.pid, self.running, self.started, self.first_line = 5460, False, 0, 0  # of the latest process

    def add(self, record, after=0):
        self.now += after
        time = (EPOCH + timedelta(seconds=self.now)).isoformat(timespec="milliseconds")
        if isinstance(record, dict):
            record = {**record, "time": time + "Z"}
            if record["msg"].startswith("starting ziti"):
                record["version"] = "v" + self.version
            if record["msg"].startswith("apply log") and record["level"] == "info":
                record["index"] += int(self.started)
            record = json.dumps(record, sort_keys=True, separators=(",", ":"))
        elif isinstance(record, tuple):
            text = re.sub(r"(?<=starting at \()[^)]+", time, record[1]).replace("(v1.16.1)", f"(v{self.version})")
            record = f"({self.pid})[{self.now - self.started:13.3f}] {record[0]:>7} {text}"
        module = "openziti/ziti/v2/" if self.version >= "2" else "openziti/ziti/"
        self.lines.append(record.replace("openziti/ziti/v2/", "openziti/ziti/").replace("openziti/ziti/", module))

    def start(self, seconds, lines=None):
        """Start or restart the program, and let it work for some seconds or lines."""
        if self.running and self.program.shutdown:
            self.add(self.program.shutdown, after=10)
        self.started = self.now = self.now + 10
        self.pid, self.running, self.first_line = self.pid + 1, True, len(self.lines)
        for at, record in self.program.healthy[:lines]:
            if at <= seconds:
                self.add(record, after=self.started + at - self.now)
        return self

    def exit(self, failure, after):
        """End the process with a failure, and with what OpenZiti prints after it."""
        self.add(failure.record, after)
        self.running = False
        if failure.level == "panic":
            self.add(go_crash("(*logrus.Entry) 0xc0004343f0", [self.program.package + ".run"]))
        elif failure.level == "error" and self.program.unit == "ziti-controller":
            error, run = failure.record.get("error") or failure.record["msg"], "(*ControllerAction).Run"
            if self.version < "2":
                self.add(go_crash(error, ["ziti/run." + run]))
            elif "run_controller.go" not in failure.record.get("file", ""):
                msg = f"unable to create fabric controller (cause: {error})"
                msg = "error starting ziti-controller" if failure.in_config else msg
                self.add(go_record("error", msg, "ziti/run/run_controller.go", run, error=error))

    def fail(self, failure):
        if failure.at_startup:
            for _ in range(1 if failure.is_crash else 8):
                self.start(1, lines=0 if failure.in_config else self.program.banner).exit(failure, after=0.2)
        elif failure.is_crash:
            self.exit(failure, after=5)
        else:
            for _ in range(FAILING // INTERVAL):
                self.add(failure.record, after=INTERVAL)
        return self
