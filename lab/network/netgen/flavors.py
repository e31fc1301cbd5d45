"""Variants of the logs, as other versions and settings write them."""

import re

from . import statements as s
from .render import Typed

UNDERLAY_CLOSED = s.ziti(
    "info", "common/ctrlchan/channel.go:298", "(*DialCtrlChannel).HandleUnderlayClose", "underlay closed"
)


def warn(entries):
    """Packaged tunnelers before 1.6.0 log at WARN."""
    return (entry for entry in entries if not (entry[1].language == "c" and entry[1].level == "INFO"))


def quiet_redial(entries):
    """A 2.0 router logs the loss of a control channel at info level, and no failed redial. Other lines remain those of
    1.6.
    """
    for t, statement, text, fields in entries:
        if statement == s.CTRL_RX_ERROR:
            peer, channel = re.search(r"i\{(.*)/(.*)\}", fields["_context"]).groups()
            label = f"ch{{ctrl/{peer}}}->u{{classic}}->i{{{peer}/{channel}}}"
            if fields["error"] != "EOF":
                yield t, s.MULTI_RX_ERROR, "rx error", {"_context": label, "error": fields["error"]}
            yield (
                t,
                UNDERLAY_CLOSED,
                UNDERLAY_CLOSED.text,
                {"id": label, "underlays": Typed({}, "map[]"), "underlayType": "ctrl", "channelClosed": False},
            )
        elif statement not in (s.CTRL_PING_FAILED, s.CTRL_REDIAL_FAILED, s.CTRL_RECONNECTED):
            yield t, statement, text, fields


REWORDED = [
    (re.compile(old), new)
    for old, new in [
        # C SDK 1.19.2 names the service only in the prefix, which has a circuit ID or "-" in place of a marker.
        (r"^(conn\[[\d.]+)/[\w.-]+/", r"\1/-/"),
        (r"no suitable edge router for service\[.*?\]", "no suitable edge router for service"),
        (r"(failed to establish connection|cannot connect) to service\[.*?\]", r"\1"),
        (r"(failed to get '\w+' session) for service\[.*?\]", r"\1 "),
        (r"(failed to get session) for service\[.*?\]", r"\1"),
        # systemd 259
        (
            "A process of this unit has been killed by the OOM killer",
            "The kernel OOM killer killed some processes in this unit",
        ),
        # OpenZiti 1.6.23 and 2.0.8
        ("router disabled, disconnecting router", "router disabled, disconnected router"),
    ]
]
ABORTED = "software caused connection abort"


def latest(entries):
    """The wording of the releases in pack/shared/releases.yaml. Behavior and version numbers do not change."""
    reason = ABORTED
    for t, statement, text, fields in entries:
        for old, new in REWORDED:
            text = old.sub(new, text)
        if "/transport/" in statement.place and "_context" in fields:  # from 1.6.21 and 2.0.6
            rest = {key: value for key, value in fields.items() if key != "_context"}
            fields = {"channel": "transport.tls", "endpoint": fields["_context"], **rest}
        # From C SDK 1.20.1, a request to the controller fails with the reason that tlsuv has just logged.
        if statement == s.C_HANDSHAKE_FAILED:
            reason = text.rpartition("TLS handshake failed: ")[2]
        elif statement.language == "c" and not text.startswith("ch["):
            text = text.replace(ABORTED, reason)
        yield t, statement, text, fields


FLAVORS = {"warn": warn, "quiet-redial": quiet_redial, "latest": latest}


def apply(net, name):
    for node in net.nodes if name else ():
        node.entries = list(FLAVORS[name](node.entries))
