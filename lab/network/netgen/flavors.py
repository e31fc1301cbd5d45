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


FLAVORS = {"warn": warn, "quiet-redial": quiet_redial}


def apply(net, name):
    for node in net.nodes if name else ():
        node.entries = list(FLAVORS[name](node.entries))
