"""The kinds of subject: how each fails and is retired, and which logs show that."""

import re

import outages
from netgen import polling, render
from netgen import statements as s
from netgen.connections import log_alert
from netgen.extras import erase, refused_hello, unknown_router
from netgen.model import FOREVER, MINUTE, NO_ROUTE, REFUSED, TIMEOUT, bad_certificate

from .network import ONSET, RETURN, SmallNetwork

# Each outcome, with the fewest subjects that it needs.
OUTCOMES = {"all": 1, "some": 2, "none": 1, "stale": 2, "relapse": 1, "twice": 1, "blips": 1, "reset": 1, "retired": 2}
# Those that only some subjects have.
SPECIAL = {"blip": 1, "early": 1, "standby": 2, "port": 1}
LOGS = ["controller", "subjects", "all"]
CENTRAL, OWN = ["controller", "all"], ["subjects", "all"]
VIEWS = ["diagnosis", "dial", "state", "after"]
WELL, BROKEN, OPEN = "well", "broken", "open"  # what a view says; OPEN commits to neither
BRIDGE_BROKE = s.c_sdk("WARN", "conn_bridge.c:522", "on_input", "br[1.%d] err = -104")
BAD_CONFIG = s.ziti("error", "ziti/run/run_router.go:69", "(*RouterAction).Run", "error loading ziti router config")
YAML_ERROR = "yaml: line 12: did not find expected key"
TRACE = f"""panic: {YAML_ERROR}

goroutine 1 [running]:
github.com/openziti/ziti/ziti/run.(*RouterAction).Run(0xc000a1e000, 0xc000b36c08, {{0xc000c2a0a0, 0x1, 0x2}})
\tgithub.com/openziti/ziti/ziti/run/run_router.go:70 +0x8a5"""
DNS_ANSWER = s.tunnel_cbs("INFO", "ziti_dns.c:566", "format_resp", "found record[100.64.0.3] for query[1:wiki.ziti]")


def expired_certificate(since: float):
    error = "certificate has expired or is not yet valid: current time {now} is after " + render.iso(since) + "Z"
    return bad_certificate(error, "expired certificate")


class Subject:
    """A kind of subject. shown_by says which logs show that one is still broken, is back, or was retired."""

    counts = (1, 2, 3)
    controllers = 1
    outcomes = [outcome for outcome in OUTCOMES if outcome != "reset"]
    dial_gaps = {"busy": MINUTE, "idle": FOREVER}
    shown_by = {BROKEN: LOGS, WELL: LOGS, "retired": CENTRAL}
    views = VIEWS
    logs_begin = 0  # seconds into the case
    links = ()  # the kinds of connection in zlog state that are about it

    def __init__(self, net: SmallNetwork):
        self.net = net
        self.error, self.cut = net.rng.choice([(TIMEOUT, "silence"), (NO_ROUTE, "reset"), (REFUSED, "reset")])

    def candidates(self) -> list:
        return list(self.net.site_routers.values())[:3]

    def fail(self, node, start: float, end: float):
        raise NotImplementedError

    def block(self, node, port: str, start: float, end: float):
        self.net.block(start, end, lambda dialer, _, name: dialer is node and name == port, self.error, self.cut)

    def retire(self, node, t: float):
        """Stop a router and its host for good, and delete the router and the service."""
        host = next(host for host in self.net.hosts if node in host.routers)
        for machine in (node, host):
            if not machine.outage(t):
                machine.halt(t, FOREVER, "stop")
        node.deleted_at = t + 20
        self.net.controllers[0].log(t + 20, s.ROUTER_DELETING, routerId=node.id)
        self.net.undialed[host] = t


class Control(Subject):
    outcomes = Subject.outcomes + ["blip", "early"]
    links = ("control-channel",)

    def fail(self, node, start, end):
        self.cut = "reset"  # a router notices silence only after 15 minutes
        self.block(node, "ctrl", start, end)


class Rejected(Subject):
    """New routers, on which nothing depends yet, and which the controller does not know."""

    outcomes = ["all", "some", "none"]
    dial_gaps = {"idle": FOREVER}
    views = ["diagnosis"]

    def candidates(self):
        return [self.net.add_router(name) for name in ("er-oslo", "er-bari", "er-cork")]

    def fail(self, node, start, end):
        node.halt(self.net.start - MINUTE / 2, start, "stop")  # every node is connected a minute before the logs begin
        self.error, self.cut = refused_hello(unknown_router), None
        self.block(node, "ctrl", start, end)


class Expired(Subject):
    """Routers that reconnect while the controller's certificate has expired."""

    outcomes = ["all", "none", "early"]
    views = ["diagnosis"]

    def fail(self, node, start, end):
        self.error, self.cut = expired_certificate(start), "reset"
        self.block(node, "ctrl", start, end)


class Restarted(Subject):
    """Routers that are restarted while the controller's certificate has expired, so they never lose a connection."""

    outcomes = Expired.outcomes
    shown_by = {BROKEN: LOGS, WELL: OWN}  # the controller does not know who rejected it
    views = ["diagnosis"]

    def fail(self, node, start, end):
        net, expired = self.net, start - 4 * MINUTE
        self.error, self.cut = expired_certificate(expired), None
        if not net.blocks:  # Only a tunneler's alert tells the controller why. Nobody has the log of this one.
            for t in net.ticks(40, expired, net.start + RETURN if end < FOREVER else net.end):
                log_alert(self.error, net.stranger, net.controllers[0], "api", t)
        node.halt(start, start + 2, "stop")
        self.block(node, "ctrl", start, end)
        # Then only "successfully connected" shows the return, and that line lacks the controller's ID.
        net.afterwards.append(lambda _: erase(node, start, FOREVER, s.LINKS_RESENT, s.HOSTING_RESUMED))


class Terminator(Subject):
    """Hosts that are stopped. The controller and the routers only relay that their services have no terminators."""

    outcomes = ["all", "some", "none"]
    dial_gaps = {"busy": MINUTE}
    shown_by = dict.fromkeys([BROKEN, WELL], [*CENTRAL, "servers"])
    views = ["diagnosis"]

    def candidates(self):
        return self.net.hosts[:3]

    def fail(self, node, start, end):
        node.halt(start, end, "stop")


class Machine(Subject):
    outcomes = [outcome for outcome in Subject.outcomes if outcome != "stale"]
    shown_by = {BROKEN: CENTRAL, WELL: CENTRAL, "retired": CENTRAL}
    links = ("control-channel",)

    def fail(self, node, start, end):
        node.halt(start, end, "power")


class Config(Subject):
    links = ("control-channel",)

    def fail(self, node, start, end):
        node.halt(start, end, "stop")

        def write(_):
            for t in self.net.ticks(10, start + 1, min(end, node.deleted_at - 20) - 1):
                node.log_always(t, BAD_CONFIG, configFile="config.yml", error=YAML_ERROR, version="v1.6.8")

        self.net.afterwards.append(write)


class Link(Subject):
    links = ("link",)

    def fail(self, node, start, end):
        self.block(node, "link", start, end)


class Backend(Subject):
    # No line shows that a service is meant to go.
    outcomes = [outcome for outcome in OUTCOMES if outcome not in ("blips", "retired")] + ["port"]
    dial_gaps = {"busy": MINUTE, "idle": 4 * MINUTE}
    shown_by = {BROKEN: LOGS, WELL: OWN, "retired": OWN}  # a controller does not log successful dials
    views = ["diagnosis", "dial", "after"]

    def candidates(self):
        return self.net.hosts[:3]

    def fail(self, node, start, end):
        self.net.services_of(node)[0].backend_errors.append((start, end, "connection refused"))

    def reset(self, node):
        def write(_):
            refused = self.net.services_of(node)[0].backend_errors
            for n, (t, statement, *_) in enumerate(list(node.entries)):
                if statement is s.C_INCOMING and t > refused[0][1]:
                    node.log(t + 0.005, BRIDGE_BROKE, n)

        self.net.afterwards.append(write)

    def stop_dialing(self, node, t: float):
        """Let nobody dial a host from a time on, although its log continues."""
        self.net.undialed[node] = t
        for at in self.net.ticks(5 * MINUTE, t):
            node.log(at, DNS_ANSWER)

    def dial_other_port(self, node, t: float):
        def write(_):
            _, statement, text, fields = next(e for e in node.entries if e[1] is s.C_INCOMING)
            node.entries.append((t, statement, text.replace(":8080]", ":22]"), fields))

        self.net.afterwards.append(write)


class Host(Backend):
    outcomes = [outcome for outcome in Backend.outcomes if outcome != "port"] + ["retired", "standby"]

    def __init__(self, net):
        super().__init__(net)
        for service in net.services[1:3]:
            service.name, service.id = net.services[0].name, net.services[0].id

    def retire(self, node, t):
        """Take the service from the host."""
        service = self.net.services_of(node)[0]
        service.unbound.append((t, FOREVER))
        node.log(t, s.C_SERVICE_UNAVAILABLE, service.name)
        node.log(t, s.C_SERVICE_REMOVED, service.name, service.id)
        self.net.undialed[node] = t


class Client(Subject):
    shown_by = {BROKEN: OWN, WELL: OWN, "retired": OWN}
    views = ["diagnosis", "state", "after"]

    def candidates(self):
        return self.net.clients[:3]

    def retire(self, node, t):
        node.halt(t, FOREVER, "stop")


class Login(Client):
    shown_by = {BROKEN: LOGS, WELL: OWN, "retired": OWN}
    links = ("authentication",)

    def fail(self, node, start, end):
        net, controller = self.net, self.net.controllers[0]
        node.logged_out.append((start, end))
        net.drop(start, lambda dialer, *_: dialer is node, "eof")
        fields = {
            "authMethod": "cert",
            "authPolicyId": "default",
            "authenticatorId": node.id[::-1],
            "identityId": node.id,
            "disabledAt": render.iso(start) + "Z",
            "disabledUntil": "forever",
        }

        def write(_):
            polling.log_session_rejected(node, controller, start + 1)
            for t in net.ticks(10, start + 11, end):
                node.log(t, s.C_NO_API_SESSION, polling.api_url(controller))
                node.log(t, s.C_IDENTITY_FAILED, outages.NO_TOKEN, "UNAUTHORIZED")
                node.log(t, s.C_REAUTHENTICATE)
                polling.log_disconnected(node, t + 0.07, "failed to authenticate")
                if not node.outage(t):
                    controller.log(t + 0.05, outages.IDENTITY_DISABLED, fields["disabledAt"], "forever", **fields)
            polling.log_connected(node, end + 0.1)

        net.afterwards.append(write)


class API(Client):
    links = ("authentication",)

    def fail(self, node, start, end):
        self.block(node, "api", start, end)


class Reloaded(Client):
    """Clients whose logs begin while they reject the controller's expired certificate, which is then reloaded."""

    outcomes = ["all", "none"]
    views = ["diagnosis"]
    logs_begin = ONSET + 10 * MINUTE

    def fail(self, node, start, end):
        reloaded = self.net.start + RETURN if end < FOREVER else FOREVER
        self.error, self.cut = expired_certificate(self.net.start + ONSET), "reset"
        if not self.net.blocks:
            self.net.controllers[0].log(reloaded, s.RELOADING)
        self.block(node, "api", start, reloaded)


class Edge(Client):
    links = ("edge-router",)

    def fail(self, node, start, end):
        self.block(node, "edge", start, end)


class Member(Subject):
    counts = (1, 2)
    controllers = 3
    outcomes = Machine.outcomes
    shown_by = Machine.shown_by
    views = ["diagnosis", "after"]

    def candidates(self):
        return self.net.controllers[1:]

    def fail(self, node, start, end):
        node.halt(start, end, "kill")

    def retire(self, node, t):
        def write(sim):
            removed = t + 3 * MINUTE  # by then, the others are back
            leader, rest = sim.cluster.leader_at(removed), [c for c in self.net.controllers if c is not node]
            for other in rest:
                other.entries = [
                    e for e in other.entries if e[0] < removed or not re.search(node.pattern, f"{e[2]}{e[3]}")
                ]
            for other in self.net.routers:  # they get the new list of controllers
                other.entries = [e for e in other.entries if e[0] < removed or node.host not in f"{e[2]}{e[3]}"]
            servers = " ".join(f"{{Suffrage:Voter ID:{c.id} Address:{c.endpoint('ctrl')}}}" for c in rest)
            leader.log(
                removed,
                s.RAFT_RECONFIGURING,
                command=3,
                servers=f"[[{servers}]]",
                **{"server-addr": "", "server-id": node.id},
            )
            leader.log(removed, s.RAFT_PEER_REMOVED, peer=node.id, **{"last-index": sim.cluster.index_at(removed)})

        self.net.afterwards.append(write)


KINDS = [Control, Rejected, Expired, Restarted, Terminator, Machine, Config, Link]
KINDS += [Host, Backend, Login, API, Reloaded, Edge, Member]
SUBJECTS = {kind.__name__.lower(): kind for kind in KINDS}
