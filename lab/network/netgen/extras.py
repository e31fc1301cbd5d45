"""What the modules for gen-network --extra share. Importing this module makes gen-network honor a Label."""

import sys
from dataclasses import dataclass

from . import statements as s
from .model import FOREVER, HOUR, Failure
from .render import iso
from .scenario import Truth

ROUTER_UNKNOWN = s.ziti(
    "error", "controller/handler_ctrl/connect.go:116", "(*ConnectHandler).HandleConnection", "unknown/unenrolled router"
)


@dataclass
class Label(Truth):
    never: tuple = ()  # false claims beyond the usual ones
    harmless: bool = False
    other_starts: tuple = ()  # further times that count as the start
    second: tuple = ()  # (cause, subject) of a second, unrelated fault; either may come first


def with_labels(describe):
    def extended(seed, net, planned):
        case = describe(seed, net, planned)
        if len(planned) == 1 and isinstance(label := planned[0][2], Label):
            case["never"] += label.never
            case["details"] += [
                dict(case["details"][0], says=list(label.second or case["says"]), **{"from": iso(t) + "Z"})
                for t in label.other_starts
            ]
            if label.second:
                either = "|".join(
                    rf"\A(?=.*(?:{cause}))(?=.*(?:{subject}))" for cause, subject in (case["says"], label.second)
                )
                case.update(says=[either], incidents=2)
            if label.harmless:
                case.update(visible="harmless", says=[], never=[], incidents=0)
                del case["status"], case["details"]
        return case

    return extended


if hasattr(generator := sys.modules["__main__"], "describe"):
    generator.describe = with_labels(generator.describe)


def erase(node, start, end, *statements):
    """Remove lines that the simulation wrote, and return them."""
    kept, removed = [], []
    for entry in node.entries:
        (removed if start <= entry[0] < end and entry[1] in statements else kept).append(entry)
    node.entries = kept
    return removed


def schedule(net, window, period, length):
    """Return the (start, end) of four runs of a job. The logs end during the last one."""
    last = (net.end - HOUR) // period * period
    net.end = last + 0.8 * length
    runs = [
        (last - i * period + net.rng.uniform(2, 20), last - i * period + length * net.rng.uniform(0.9, 1.2))
        for i in (3, 2, 1, 0)
    ]
    window.start, window.end, window.ongoing = runs[0][0], FOREVER, True
    return runs


def refused_hello(reason):
    return Failure("EOF", -4095, "end of file", on_hello=reason)


def unknown_router(t, router, controller):
    controller.log(t, ROUTER_UNKNOWN, routerId=router.id)
    return f"unknown/unenrolled router, routerId: {router.id}"
