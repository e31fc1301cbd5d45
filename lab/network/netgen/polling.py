"""Tunnelers poll the controller's API. Each poll opens a new TLS connection; a successful one logs nothing."""

from . import statements as s
from .connections import go_error, log_alert, log_openssl
from .model import FOREVER, MINUTE, Spans

SESSION_LIFETIME = 30 * MINUTE
UNAUTHORIZED = "The request could not be completed. The session is not authorized or the credentials are invalid"
UNAVAILABLE = "ziti controller is not available"


def identity_file(tunneler):
    return f"/opt/openziti/etc/identities/{tunneler.name}.json"


def api_url(controller):
    return f"https://{controller.host}:{controller.net.ports['api']}"


def log_connected(tunneler, t):
    tunneler.log(t, s.C_CONNECTED, tunneler.name)
    tunneler.log(t, s.C_STATUS, identity_file(tunneler), "OK")


def log_disconnected(tunneler, t, status):
    tunneler.log(t, s.C_CONNECTIONS_FAILED, status)
    tunneler.log(t, s.C_CONTROLLER_FAILED, identity_file(tunneler), status)


def log_session_rejected(tunneler, controller, t):
    tunneler.log(t, s.C_API_ERROR, api_url(controller), "/current-identity", "UNAUTHORIZED", UNAUTHORIZED)
    tunneler.log(t, s.C_IDENTITY_FAILED, UNAUTHORIZED, "UNAUTHORIZED")
    tunneler.log(t, s.C_REAUTHENTICATE)
    tunneler.log(t, s.C_AUTH_ERROR, UNAUTHORIZED)
    log_disconnected(tunneler, t, "failed to authenticate")


class Poller:
    def __init__(self, net, tunneler):
        self.net, self.tunneler = net, tunneler
        self.go = tunneler.program == "go-tunnel"
        self.period = 15 if self.go else 10
        self.controller = net.rng.choice(net.controllers)
        self.offline_since = {}
        self.gaps = []  # (last success, next success)

    def run(self):
        net, tunneler = self.net, self.tunneler
        troubles = [(o.start, o.end) for node in net.controllers + [tunneler] for o in node.outages]
        troubles += [
            (b.start, b.end)
            for b in net.blocks
            if b.failure and any(b.matches(tunneler, c, "api") for c in net.controllers)
        ]
        t = net.start
        for start, end in Spans(troubles):
            t = max(t, start + net.rng.uniform(0, self.period))
            while t < min(end, net.end):
                t = self.poll_until_answered(t) + self.period
        self.without_session = Spans((since + SESSION_LIFETIME, until) for since, until in self.gaps)
        if not net.clustered and not self.go:
            self.refresh_sessions()
        return self

    def poll_until_answered(self, t):
        net, tunneler = self.net, self.tunneler
        since, failures, expiry_logged = t - self.period, 0, False
        while t < net.end:
            if tunneler.outage(t):
                t = tunneler.next_running(t) + 0.4
                continue
            failure = net.failure(tunneler, self.controller, "api", t)
            if not failure:
                break
            log_alert(failure, tunneler, self.controller, "api", t)
            t = self.go_failed(t, failure) if self.go else self.c_failed(t, failure, failures == 0)
            failures += 1
            if not (self.go or net.clustered or expiry_logged) and t > since + SESSION_LIFETIME:
                tunneler.log(t, s.C_SESSION_EXPIRED, self.controller.host)
                expiry_logged = True
            t += self.period
        else:
            t = FOREVER
        self.gaps.append((since, t))
        expired = t - since > SESSION_LIFETIME and tunneler.last_start(t) < since
        if expired and not self.go and not net.clustered:
            log_session_rejected(tunneler, self.controller, t)
        if (failures or expired) and not self.go:
            log_connected(tunneler, t + 0.2)
        return t

    def go_failed(self, t, failure):
        for statement, path in (
            (s.GO_UPDATE_CHECK_FAILED, "current-api-session/service-updates"),
            (s.GO_UPDATE_FAILED, "services?limit=500&offset=0"),
        ):
            cause = (
                "context deadline exceeded"
                if failure.slow
                else go_error(failure, self.tunneler, self.controller, "api", t)
            )
            t += 10 if failure.slow else 0.03
            self.tunneler.log(t, statement, error=f'Get "{api_url(self.controller)}/edge/client/v1/{path}": {cause}')
        self.controller = self.net.rng.choice(
            [c for c in self.net.controllers if c is not self.controller] or [self.controller]
        )
        return t

    def c_failed(self, t, failure, first):
        tunneler, controller, url = self.tunneler, self.controller, api_url(self.controller)
        t += 15 if failure.slow else 0.02
        log_openssl(failure, tunneler, controller, t)
        client = (controller.host, self.net.ports["api"], f"0x55{tunneler.id.encode().hex()[:9]}0")
        if failure.tls:
            tunneler.log(t, s.C_HTTP_HANDSHAKE_FAILED, *client, f"0x55{self.net.hex(9)}0", failure.text)
        elif not failure.slow:
            tunneler.log(t, s.C_HTTP_FAILED, *client, failure.text)
        tunneler.log(t, s.C_REQUEST_FAILED, url, "/current-identity", failure.code, failure.text)
        tunneler.log(t, s.C_IDENTITY_FAILED, failure.text, "CONTROLLER_UNAVAILABLE")
        if first:
            log_disconnected(tunneler, t, UNAVAILABLE)
        tunneler.log(t, s.C_REQUEST_FAILED, url, "/current-identity/edge-routers", failure.code, failure.text)
        tunneler.log(t, s.C_ROUTERS_FAILED, 0, "CONTROLLER_UNAVAILABLE", failure.text)
        tunneler.log(t, s.C_REQUEST_FAILED, url, "/current-api-session/service-updates", failure.code, failure.text)
        tunneler.log(t, s.C_SWITCH_ATTEMPT, url)
        self.offline_since[controller] = t
        candidates = [c for c in self.net.controllers if self.offline_since.get(c, 0) + MINUTE < t]
        if candidates:
            self.controller = self.net.rng.choice(candidates)
            tunneler.log(t, s.C_SWITCHED, url, api_url(self.controller))
        else:
            tunneler.log(t, s.C_NONE_ONLINE, url)
        tunneler.log(t, s.C_POLL_FAILED, 0, -16, failure.text)
        return t

    def refresh_sessions(self):
        unreachable, t = Spans(self.gaps + self.tunneler.logged_out), self.net.start + self.net.rng.uniform(0, 900)
        while t < self.net.end:
            delay = self.net.rng.randint(900, 1499)
            if t not in unreachable:
                self.tunneler.log(t, s.C_SESSION_TIMER, self.controller.host, "refresh", delay)
            t += delay
