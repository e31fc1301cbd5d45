"""Stories of a service whose dials fail."""

from netgen import simulation
from netgen import statements as s
from netgen.model import FOREVER, HOUR, MINUTE, Service

from .story import BROKEN, FINE, OPEN, Draw, Story, Truth


class ServiceStory(Story):
    """The service payroll works, and then fails. At the turn, 40 minutes or six rare dials later, the ending begins.

    failure  terminator: its only host is stopped; backend: its server refuses; access: its host may no longer bind it
    traffic  busy: a dial a minute; rare: one in two to three hours
    ending   see the methods
    logs     a controller logs failed dials and terminators; a host, the dials that reach it; a client, its failures
    """

    family, share = "service", 80
    dimensions = {
        "failure": ["terminator", "backend", "access"],
        "traffic": ["busy", "rare"],
        "ending": ["dialed-on", "given-up", "restart-without", "flaps", "rebound", "repaired", "other-repaired"],
        "logs": ["controller", "host", "client", "all"],
    }
    always = [
        "access.busy.restart-without.host",
        "terminator.busy.flaps.controller",
        "terminator.busy.given-up.controller",
    ]

    @classmethod
    def is_possible(cls, draw: Draw) -> bool:
        if (draw["failure"], draw["ending"]) == ("backend", "flaps"):
            return False
        return draw["logs"] != "client" or draw["ending"] in (
            "dialed-on",
            "flaps",
            "repaired",
        )  # it cannot tell the others from these

    def __init__(self, draw: Draw, seed: int):
        super().__init__(draw, seed)
        self.service, self.payroll, self.host = "payroll", self.net.services[0], self.net.hosts[0]
        self.is_busy, self.lacks_terminator = draw["traffic"] != "rare", draw["failure"] != "backend"
        self.sees_terminators, self.sees_host = draw["logs"] in ("controller", "all"), draw["logs"] in ("host", "all")
        self.gap, before, during, after = self.periods()
        self.onset = self.net.start + before
        self.turn = self.onset + during
        self.net.end, self.cut = self.turn + after, self.turn - 5

    def periods(self) -> tuple[float, float, float, float]:
        """Return the time between dials, and how long the story lasts before the onset, until the turn and after it."""
        if self.is_busy:
            return MINUTE, 30 * MINUTE, 40 * MINUTE, 95 * MINUTE
        gap = self.rng.uniform(2, 3) * HOUR
        return gap, 2 * gap, 6 * gap, 1.6 * gap

    def tell(self) -> Truth:
        net = self.net
        net.plan_dials(self.payroll, self.gap, net.start + 10, self.turn - 10)
        truth = self.choose("ending")()
        for service in net.services[1:]:
            net.plan_dials(service, 2 * MINUTE if self.is_busy else 10 * MINUTE, net.start + 10, net.end)
        # wiki shows that the host works, and has no failed dials of its own.
        net.dials = [
            dial
            for dial in net.dials
            if dial[2].name != "wiki" or not any(self.host.outage(dial[0] - lag) for lag in (-20, 0, 20))
        ]
        net.afterwards.append(lambda _: self.forget_unbound())
        self.simulate(
            {"controller": net.controllers, "host": net.hosts, "client": net.clients, "all": net.nodes}[
                self.draw["logs"]
            ]
        )
        return truth

    def forget_unbound(self) -> None:
        """Remove payroll from the startup lines of a host that does not have it."""
        self.host.entries = [
            (t, statement, text, fields)
            for t, statement, text, fields in self.host.entries
            if statement not in (s.C_HOSTING, s.C_SERVICE_ADDED)
            or "payroll" not in text
            or not any(start <= t < end for start, end in self.payroll.unbound)
        ]

    def fail(self, service: Service, start: float, end: float, how: str = "stop") -> None:
        if self.draw["failure"] == "terminator":
            service.host.halt(start, end, how)
        elif self.draw["failure"] == "backend":
            service.backend_errors.append((start, end, "connection refused"))
        else:
            service.unbound.append((start, end))
            service.host.log(start, s.C_SERVICE_UNAVAILABLE, service.name)
            service.host.log(start, s.C_SERVICE_REMOVED, service.name, service.id)
            simulation.log_hosting(service, end)

    def dial_on(self) -> None:
        self.net.plan_dials(self.payroll, self.gap, self.turn + 10, self.net.end)

    def unrepaired(self, is_dialed: bool) -> Truth:
        """Return what the given logs prove about a service that does not work at the end."""
        if self.lacks_terminator and self.sees_terminators:
            return BROKEN, "dials found no terminator, and the controller has created none that lasted"
        if self.draw["failure"] == "access" and self.sees_host and self.is_busy:
            self.may_shrug = True
            return BROKEN, "the host lost a service that was in use, and does not have it back"
        if not is_dialed or self.draw["logs"] == "host" and self.lacks_terminator:
            return OPEN, "no dial is seen to fail at the end; it may have been repaired, moved or retired"
        if self.is_busy or self.sees_host:
            return BROKEN, "its dials fail to the end"
        return OPEN, "these logs would not show a success between or after the rare failures"

    def ending_dialed_on(self) -> Truth:
        self.fail(self.payroll, self.onset, FOREVER)
        self.dial_on()
        return self.unrepaired(is_dialed=True)

    def ending_given_up(self) -> Truth:
        self.fail(self.payroll, self.onset, FOREVER)
        return self.unrepaired(is_dialed=False)

    def ending_restart_without(self) -> Truth:
        """The host starts again, and hosts wiki but not payroll."""
        if self.draw["failure"] == "terminator":
            self.fail(self.payroll, self.onset, self.turn)
        else:
            self.fail(self.payroll, self.onset, FOREVER)
            self.host.halt(self.turn - 2, self.turn, "stop")
        if self.draw["failure"] != "access":
            self.payroll.unbound.append((self.turn - 1, FOREVER))
        self.lacks_terminator = True
        self.dial_on()
        return self.unrepaired(is_dialed=True)

    def ending_flaps(self) -> Truth:
        """In the last 40 minutes, the host binds for a few seconds every two minutes. No dial gets through."""
        binds = [self.net.end - 30 - 2 * MINUTE * n for n in range(20, -1, -1)]
        seconds = (
            3 if self.draw["failure"] == "terminator" else 10
        )  # a tunneler polls for its services every ten seconds
        self.fail(self.payroll, self.onset, binds[0])
        for start, end in zip(binds, binds[1:] + [FOREVER]):
            self.fail(self.payroll, start + seconds, end, "kill")
        self.dial_on()
        self.net.dials = [dial for dial in self.net.dials if not any(-1 < dial[0] - t < seconds + 1 for t in binds)]
        if self.draw["logs"] == "host":
            return BROKEN, "the host has had the service for only seconds at a time, and does not have it now"
        return self.unrepaired(is_dialed=True)

    def ending_rebound(self) -> Truth:
        """It is repaired and gets a new terminator, but nobody dials it."""
        self.fail(self.payroll, self.onset, self.turn)
        if not self.lacks_terminator:
            self.host.halt(self.turn, self.turn + 2, "stop")
            return OPEN, "a new terminator says nothing about the backend"
        return FINE, "it lacked only a terminator, and has been hosted ever since"

    def ending_repaired(self) -> Truth:
        self.fail(self.payroll, self.onset, self.turn)
        self.dial_on()
        if self.sees_host:
            return FINE, "its dials have succeeded ever since"
        if self.lacks_terminator and self.sees_terminators:
            return FINE, "it lacked only a terminator, and has had one ever since"
        return OPEN, "the failures stop, but these logs would not show a success"

    def ending_other_repaired(self) -> Truth:
        """crm fails with payroll, and only crm is repaired. Without a terminator, the users of payroll give up."""
        self.fail(self.net.services[1], self.onset + 2, self.turn)
        return self.ending_given_up() if self.lacks_terminator else self.ending_dialed_on()
