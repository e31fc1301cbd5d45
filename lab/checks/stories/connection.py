"""Stories of a port or a connection that fails."""

from typing import ClassVar

from netgen import statements as s
from netgen.model import FOREVER, MINUTE, NO_ROUTE, REFUSED, TIMEOUT, Node, bad_certificate

from .story import BROKEN, FINE, OPEN, PORT_TAKEN, Draw, Json, Story, Truth

NOT_REGISTERED = s.transport("error", "tls/listener.go:134", "ListenTLS", "failed to register with shared listener")
SERVER_FAILED = s.xweb(
    "error", "instance.go:162", "(*InstanceImpl).Start.func1", "error starting server %s: error listening: %s"
)


class ConnectionStory(Story):
    """A port or a connection fails in a story of 150 minutes. Another of its kind works at the end.

    subject  api-port: the controller cannot bind its only API, but routers connect; second-port: it cannot bind the
             management API, but serves clients; control, link: the control channel or the link of er-lyon
    other    steady: er-porto never fails; returns: it fails likewise, and is back after 25 minutes
    traffic  busy: each service is dialed every minute; idle: none is
    ending   see endings
    logs     own: the nodes that fail; peers: the controller, or for a port the tunnelers; all: every node
    """

    family, share = "connection", 40
    dimensions = {
        "subject": ["api-port", "second-port", "control", "link"],
        "other": ["steady", "returns"],
        "traffic": ["busy", "idle"],
        "ending": ["never", "returns", "just-back", "relapses"],
        "logs": ["own", "peers", "all"],
    }
    endings: ClassVar[dict[str, tuple[list[tuple[float, float]], Truth]]] = {  # from which minute to which it fails
        "never": ([(30, FOREVER)], (BROKEN, "it failed, and the logs would show its return")),
        "returns": ([(30, 55)], (FINE, "it has been back for an hour and a half")),
        "just-back": ([(30, 149.3)], (OPEN, "it has been back for 40 seconds at most")),
        "relapses": (
            [(30, 55), (130, FOREVER)],
            (BROKEN, "it came back, but has failed again for the last 20 minutes"),
        ),
    }
    kinds = {"control": ("ctrl", "control-channel"), "link": ("link", "link")}  # the port, and the kind in zlog state

    @classmethod
    def is_possible(cls, draw: Draw) -> bool:
        if draw["subject"] in cls.kinds:
            return True
        return draw["other"] == "steady" and (draw["subject"], draw["logs"]) != ("second-port", "peers")

    def __init__(self, draw: Draw, seed: int):
        super().__init__(draw, seed)
        net = self.net
        self.is_port = draw["subject"] not in self.kinds
        self.node, self.other = (net.controllers[0], None) if self.is_port else net.routers[1:]
        self.error = self.rng.choice([TIMEOUT, NO_ROUTE, REFUSED])
        net.end, self.cut = net.start + 150 * MINUTE, net.start + 54 * MINUTE

    def tell(self) -> Truth:
        net, (failures, truth) = self.net, self.endings[self.draw["ending"]]
        for start, end in failures:
            self.fail(self.node, net.start + start * MINUTE, net.start + end * MINUTE)
        if self.draw["other"] == "returns":
            self.fail(self.other, net.start + 30 * MINUTE + 2, net.start + 55 * MINUTE + 5)
        if self.draw["traffic"] == "busy":
            self.service = "" if self.is_port else "payroll"
            for service in net.services[:2]:
                net.plan_dials(service, MINUTE, net.start + 10, net.end)
        own, peers = ([self.node], net.tunnelers) if self.is_port else ([self.node, self.other], net.controllers)
        self.simulate({"own": own, "peers": peers, "all": net.nodes}[self.draw["logs"]])
        if not self.is_port and (truth[0], self.draw["logs"], self.draw["traffic"]) == (BROKEN, "peers", "idle"):
            return OPEN, "the controller sees only that it is gone, which may be intended"
        return truth

    def fail(self, node: Node, start: float, end: float) -> None:
        net = self.net
        if not self.is_port:
            net.block(
                start,
                end,
                lambda dialer, _, port: dialer is node and port == self.kinds[self.draw["subject"]][0],
                self.error,
                "reset",
            )
            return

        # The controller logs the error once and runs on (openziti/ziti#3992), so only a restart begins or ends this.
        server, port = (
            ("client-management", net.ports["api"]) if self.draw["subject"] == "api-port" else ("management", 9443)
        )
        for t in (start, end) if end < FOREVER else (start,):
            node.halt(t - 2, t, "stop")
            if server == "management":
                node.log(t + 0.021, s.CTRL_API_STARTING, port, server, "edge-management fabric")
        node.log(start + 0.03, NOT_REGISTERED, _context=f"{server}/tls:0.0.0.0:{port}", error=PORT_TAKEN % port)
        node.log(start + 0.03, SERVER_FAILED, server, PORT_TAKEN % port)
        if server != "management":  # Tunnelers reach the web server that has the port.
            stranger = bad_certificate("certificate is valid for www.example.com, not {host}", "")._replace(alerts=None)
            net.block(start, end, lambda _, listener, name: listener is node and name == "api", stranger)

    def read_state(self, nodes: list[Json]) -> str:
        if self.is_port:
            return OPEN
        states = {
            link["up"]
            for node in nodes
            for link in node.get("links") or []
            if link["kind"] == self.kinds[self.draw["subject"]][1]
            and {node["node"], link["peer"]} & {self.node.name, self.node.id}
        }
        return BROKEN if "no" in states else FINE if states == {"yes"} else OPEN
