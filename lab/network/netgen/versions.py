"""Turn the lines of OpenZiti 1.6.8 into those of 2.0.3 or 2.1.0-pre4.

What differs is the control channel, the lines of a shutdown and of an applied write, and in 2.1 peer dialing and the
slog format. Tunnelers and SDKs are unchanged, and connect-v2 is not simulated.
"""

import functools
import json
import re

from . import render, traffic
from . import statements as s
from .render import Typed, duration

VERSIONS = ["1.6", "2.0", "2.1"]
CONNECTED = s.ziti(
    "info",
    "router/xgress_edge/listener.go:1704",
    "(*nonXgConnectHandler).FinishConnect",
    "sending connected response with legacy edge data flow",
)
PEER_RETRY = s.ziti(
    "warning",
    "controller/raft/mesh/peer_dial_events.go:111",
    "(*peerDialResultEvent).handle",
    "peer dial attempt failed, will retry with backoff",
)
DROPPED = (
    s.CTRL_EDGE_READY,
    s.CTRL_PING_FAILED,
    s.CTRL_RECONNECTED,
    s.PAYLOAD_DROPPED,
    s.FAULTS_REPORTED,
    s.JWTS_FAILED,
)


class Release:
    """What differs between 2.0 and 2.1."""

    def __init__(self, version):
        self.is_21 = version == "2.1"
        self.channel = "github.com/openziti/channel/" + ("v5@v5.0.40" if self.is_21 else "v4@v4.3.11")
        ch = s._go(self.channel)
        if self.is_21:
            self.numbers = {"v1.6.8": "v2.1.0", "v1.6.9": "v2.1.1"}
            self.rx = ch("error", "impl.go:693", "(*channelImpl).rxer", "rx error")
            closed = "common/ctrlchan/channel.go:331", "(*DialCtrlChannel).UnderlayRemoved"
        else:
            self.numbers = {"v1.6.8": "v2.0.2", "v1.6.9": "v2.0.3"}
            self.rx = ch("error", "multi.go:506", "(*multiChannelImpl).Rxer", "rx error")
            closed = "common/ctrlchan/channel.go:298", "(*DialCtrlChannel).HandleUnderlayClose"
        self.closed = s.ziti("info", *closed, "underlay closed")
        self.pulse = ch("error", "heartbeater.go:180", "(*heartbeater).sendHeartbeat", "pulse failed to send heartbeat")
        self.dial_failed = ch("info", "dial_policy.go:277", "(*BackoffDialPolicy).Dial", "dial failed")
        self.redial = ch("error", "impl.go:890", "(*channelImpl).dialUnderlay", "dial of new underlay failed")

    def renumber(self, value):
        return re.sub(r"v1\.6\.[89]\b", lambda m: self.numbers[m[0]], value) if isinstance(value, str) else value

    def relocate(self, statement):
        place = statement.place.replace("openziti/ziti/", "openziti/ziti/v2/", 1)
        return statement._replace(place=place.replace("github.com/openziti/channel/v4@v4.2.28", self.channel))

    def restructure(self, t, statement, text, fields):
        """Move the values of a channel's message to fields, as channel 5.0.40 does."""
        if not self.is_21 or "/channel/" not in statement.place:
            return t, statement, text, fields
        fields = {key.removeprefix("_"): value for key, value in fields.items()}
        if found := re.fullmatch(r"(.*) (?:for|from) \[(\S+)\] \((.*)\)", text):
            text, fields = found[1], dict(fields, address=found[2], error=found[3])
        return t, statement, text, fields

    def apply(self, net):
        for node in net.nodes:
            node.entries = [
                (t, self.relocate(st), self.renumber(text), {k: self.renumber(v) for k, v in fields.items()})
                for t, st, text, fields in [self.restructure(*entry) for entry in convert(node, self)]
            ]


succeeded, later = traffic.Traffic.client_succeeded, {}


def client_succeeded(self, t, circuit, client, service, channel, number):
    later.setdefault(id(channel.listener), (channel.listener, []))[1].append(
        (
            t + 0.01,
            CONNECTED,
            CONNECTED.text,
            {
                "_context": channel.label,
                "circuitId": circuit,
                "connId": number,
                "identityId": channel.dialer.id,
                "type": "EdgeConnectType",
            },
        )
    )
    succeeded(self, t, circuit, client, service, channel, number)


def relabel(context):
    peer, underlay = re.search(r"i\{(.*)/(.*?)\}", context).groups()
    return peer, f"ch{{ctrl/{peer}}}->u{{classic}}->i{{{peer}/{underlay}}}"


def convert(node, release):
    down, next_try = {}, {}

    def pulses(peer, until):
        t, label = down.pop(peer)
        t += 10
        while t < until:
            yield (
                t,
                release.pulse,
                release.pulse.text,
                {
                    "channelId": label,
                    "error": "timeout waiting to put message in send queue (context deadline exceeded)",
                },
            )
            t += 5  # really one a second

    entries = node.entries + later.get(id(node), (None, []))[1]
    for t, st, text, fields in sorted(entries, key=lambda e: e[0]):
        if st == s.LINKS_RESENT and fields["ctrlId"] in down:
            yield from pulses(fields["ctrlId"], t)
        if st in (s.ROUTER_STARTING, s.ROUTER_STOPPING):
            for peer in list(down):
                outage = node.next_outage(down[peer][0])
                yield from pulses(peer, min(t, outage.start if outage else t))
        if st in DROPPED:
            continue
        if st == s.CTRL_RX_ERROR:
            peer, label = relabel(fields["_context"])
            if fields["error"] != "EOF":
                yield t, release.rx, "rx error", {"_context": label, "error": fields["error"]}
            yield (
                t,
                release.closed,
                release.closed.text,
                {
                    "id": label,
                    "underlays": Typed({"ctrl.high": 1}, "map[ctrl.high:1]"),
                    "underlayType": "ctrl.default",
                    "channelClosed": False,
                },
            )
            yield (
                t,
                release.closed,
                release.closed.text,
                {"id": label, "underlays": Typed({}, "map[]"), "underlayType": "ctrl.high", "channelClosed": False},
            )
            down[peer], next_try[peer] = (t, label), (t, 2)
        elif st in (s.CTRL_REDIAL_FAILED, s.CTRL_HELLO_FAILED):
            peer, label = relabel(fields["_context"])
            at, delay = next_try.get(peer, (t, 2))
            if release.is_21 and t >= at:
                next_try[peer] = (t + delay, min(2 * delay, 60))
                yield (
                    t,
                    release.dial_failed,
                    "dial failed",
                    {
                        "underlayType": "ctrl.default",
                        "isFirst": True,
                        "error": re.search(r"failed \((.*)\)$", text).group(1),
                    },
                )
                yield (
                    t,
                    release.redial,
                    release.redial.text,
                    {
                        "_context": label,
                        "underlayType": "ctrl.default",
                        "error": re.search(r"failed \((.*)\)$", text).group(1),
                    },
                )
        elif st == s.CTRL_STOPPING:
            yield (
                t,
                st._replace(place="github.com/openziti/ziti/ziti/run/run_controller.go:181"),
                "received signal: terminated",
                fields,
            )
            yield t, s.CTRL_EDGE_STOPPED, "edge controller: shutting down...", {}
        elif st == s.APPLY_LOG:
            yield t, st, "applying log", dict(fields, cmdType=text.rsplit(" ", 1)[1])
        elif st in (s.CTRL_DIAL_STARTING, s.CTRL_DIALED, s.CTRL_DIAL_FAILED):
            address = fields["endpoint"]
            peer = next(
                (c.id for c in node.net.controllers if node.net.clustered and c.endpoint("ctrl") == address), ""
            )
            detail = Typed(
                {**({"id": peer} if peer else {}), "endpoints": [{"address": address}]},
                (f'id:"{peer}" ' if peer else "") + f'endpoints:{{address:"{address}"}}',
            )
            yield t, st, text, dict(fields if st == s.CTRL_DIAL_FAILED else {}, ctrlId=peer, detail=detail)
        elif (
            release.is_21
            and st in (s.PEER_DIAL_FAILED, s.RAFT_HEARTBEAT_FAILED, s.RAFT_APPEND_FAILED, s.RAFT_VOTE_FAILED)
            and "error dialing peer" in str(fields.get("error"))
        ):
            address = re.search(r"error dialing peer (\S+): ", fields["error"]).group(1)
            at, delay = next_try.get(address, (0, 1))
            if t >= at:
                delay = 1 if t > at + 120 else delay
                next_try[address] = (t + delay, min(2 * delay, 60))
                yield (
                    t,
                    PEER_RETRY,
                    PEER_RETRY.text,
                    {
                        "address": address,
                        "error": fields["error"],
                        "retryDelay": duration(delay),
                        "nextDial": duration(delay),
                    },
                )
            if t >= next_try.get((st, address), 0):
                next_try[st, address] = t + 10
                yield t, st, text, dict(fields, error=f"timeout waiting for peer at {address}")
        else:
            yield t, st, text, fields
    for peer in list(down):
        outage = node.next_outage(down[peer][0])
        yield from pulses(peer, min(node.net.end, outage.start if outage else node.net.end))


go_line = render._go_line


def quote(value):
    return value if re.fullmatch(r'[^\s="]+', value) else json.dumps(value)


def slog_line(node, local, st, text, fields):
    if node.formatter == "pfxlog":
        return go_line(node, local, st, text, dict(sorted(fields.items())))
    func = re.sub(r"@v[\d.]+", "", st.place.rsplit("/", 1)[0]) + "." + st.func
    zone = render._zone(node, ":") if node.utc_offset else "Z"
    level = st.level.replace("warning", "warn")
    if node.formatter == "json":
        record = {
            "time": render.iso(local, True) + "417302" + zone,
            "level": level,
            "msg": text,
            "file": st.place,
            "func": func,
            **fields,
        }
        return json.dumps(record, separators=(",", ":"), default=lambda v: v.json).replace('"fields.time"', '"time"')
    pairs = [
        ("time", render.iso(local, True) + zone),
        ("level", level),
        ("msg", text),
        ("file", st.place),
        ("func", func),
    ] + [(k, render._text(v)) for k, v in fields.items()]
    return " ".join(f"{quote(k)}={quote(v)}" for k, v in pairs)


@functools.cache
def prepare(version):
    """Patch the simulation for a version, before it runs. Return the function that converts its lines, if any."""
    if version == "1.6":
        return None
    traffic.Traffic.client_succeeded = client_succeeded
    if version == "2.1":
        render._go_line = slog_line
    return Release(version).apply
