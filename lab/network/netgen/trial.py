"""Helpers for extra kinds of incident, such as those of rollouts.py. Networks without them are not affected."""

import sys
from dataclasses import dataclass

from netgen import render
from netgen import statements as s
from netgen.connections import BUILD
from netgen.model import DAY, FOREVER, HOUR, MINUTE, UNITS, Outage
from netgen.render import iso
from netgen.scenario import LEADERLESS, Truth, busy, is_down, spare  # noqa: F401 (the kinds import them from here)

RAW = s.Statement("go", "", "", "", "%s")  # a line that bypasses the logger
HOOKED = set()
START_FAILED = s.ziti(
    "error", "ziti/run/run_controller.go:68", "(*ControllerAction).Run", "error starting ziti-controller"
)
RELEASE = dict(BUILD, version="v1.6.8", **{"build-date": "2025-09-04T15:21:07Z", "go-version": "go1.24.6"})
UPDATE = "*command.UpdateEntityCommand[*github.com/openziti/ziti/controller/model.%s]"


@dataclass
class Label(Truth):
    never: tuple = ()  # false claims beyond the usual ones
    harmless: bool = False
    other_starts: tuple = ()  # further times that count as the start
    incidents: int = 1  # how many findings are acceptable
    events: tuple = ()  # (time, what happened), for the reader


def with_labels(describe):
    def extended(seed, net, planned):
        case = describe(seed, net, planned)
        if len(planned) == 1 and isinstance(label := planned[0][2], Label):
            window = planned[0][1]
            case["never"] += label.never
            case["incidents"] = label.incidents
            case["details"] += [dict(case["details"][0], **{"from": iso(t) + "Z"}) for t in label.other_starts]
            case["events"] = [f"{iso(t)}Z {text}" for t, text in sorted(label.events) if t < net.end]
            dials = [d for d in net.dials if window.start <= d.time < min(window.end, net.end)]
            case["failed_dials"] = {
                x.name: f"{sum(not d.succeeded for d in dials if d.service is x)} "
                f"of {sum(d.service is x for d in dials)}"
                for x in net.services
            }
            if label.harmless:
                case.update(visible="harmless", says=[], never=[], incidents=0)
                case["noise"] = {key: case["details"][0][key] for key in ("from", "until")}
                del case["status"], case["details"]
        return case

    return extended


if hasattr(generator := sys.modules["__main__"], "describe"):
    generator.describe = with_labels(generator.describe)

render._go_line = lambda node, local, statement, text, fields, usual=render._go_line: (
    text if statement == RAW else usual(node, local, statement, text, fields)
)


def hook(net, cls, name):
    """Replace a method for one network. The decorated function receives (self, the usual method, *arguments)."""
    if (cls, name) not in HOOKED:
        HOOKED.add((cls, name))
        usual = getattr(cls, name)

        def dispatch(self, *args):
            function = getattr(self.net, "hooks", {}).get((cls, name))
            return function(self, lambda *a: usual(self, *a), *args) if function else usual(self, *args)

        setattr(cls, name, dispatch)
    return lambda function: net.__dict__.setdefault("hooks", {}).update({(cls, name): function})


def when(net, window, shortest, longest, ongoing=None):
    """Shorten the network to little more than a day, and choose the incident's time."""
    net.end = window.latest = min(net.end, net.start + 1.2 * DAY)
    window.ongoing = window.ongoing if ongoing is None else ongoing
    net.afterwards.append(lambda sim: setattr(net, "dials", sim.dials))
    return window(shortest * MINUTE, longest * MINUTE)


def another_network():
    return Label("", "", cause="", subject="", evidence=r"\A\Z(?!)", witnesses=[])


def erase(node, start, end, *statements, containing=""):
    """Remove the given statements, or all lines if none is given."""
    node.entries = [
        e
        for e in node.entries
        if not (start <= e[0] < end and (not statements or e[1] in statements) and containing in e[2])
    ]


def crash_loop(node, first, end, life, status, run):
    """Within the outage that covers `first`, start the process again and again. run(t) writes what one attempt logs."""
    net, unit, outage = node.net, UNITS[node.program], node.outage(first)
    node.outages.remove(outage)
    down = outage.start
    for count, t in enumerate(net.ticks(life + 3.25, first, end - life - 3.3), 1):
        node.outages.append(Outage(down, t, "fatal"))
        node.log_always(t - 0.01, s.UNIT_STARTED, *unit)
        run(t)
        node.log_always(down := t + life, s.UNIT_EXITED, unit[0], "exited, status=" + status)
        node.log_always(down, s.UNIT_FAILED, unit[0], "exit-code")
        node.log_always(down + 3.1, s.UNIT_RESTART, unit[0], count)
    node.outages = sorted(node.outages + [Outage(down, outage.end, "fatal")])


def far(net, end):
    return min(end, net.end + HOUR)


def plain_output(node):
    node.formatter = "json" if node.formatter == "pfxlog" else node.formatter


def log_config_panic(node, t, error):
    """run_controller.go:66-70: LoadConfig has failed."""
    node.log_always(t, START_FAILED, error=error, **RELEASE)
    for line in (
        "panic: " + error,
        "",
        "goroutine 1 [running]:",
        "github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xc000a3e480, 0xc000b1c608?, "
        "{0xc000d2da70, 0x1, 0x3e5704b?})",
        "\tgithub.com/openziti/ziti/ziti/run/run_controller.go:69 +0xb85",
        "main.main()",
        "\tgithub.com/openziti/ziti/ziti/main.go:53 +0xf",
    ):
        node.log_always(t + 0.002, RAW, line)


def host_with_two_services(net):
    return next(host for host in net.hosts if len(net.services_of(host)) > 1)


def spare_unless_fatal(*nodes):
    """Keep the background noise from stopping these nodes."""
    for node in nodes:
        node.halt = lambda start, end, how, usual=node.halt: how == "fatal" and usual(start, end, how)


def restart(node, *times):
    for t in times:
        if t < FOREVER:
            node.halt(t - 2, t, "stop")


def is_down_now(node):
    return rf"(?:{node.pattern}) is (down|stopped|not running)"


def in_container(*nodes):
    for node in nodes:
        node.format, node.formatter, node.utc_offset = "docker", "json", 0
