"""The factors of --rough: what users and their tools do to logs."""

import collections
import dataclasses
import datetime
import functools
import random
import re

from .forms import LOSSLESS, LOSSY, NAMINGS, UNNAMED, Form
from .logs import SECOND, SHUTDOWN, STARTS, Lines, shift, stamp

NEEDS_JOURNAL = {"reverse", "system", "dropped", "zones", "pager"}
CONFLICTS = [{"masked", "blanked"}, {"grep", "grep1"}, {"grep", "system"}, *({"bare", name} for name in NEEDS_JOURNAL)]
WARNING = re.compile("error|warn", re.IGNORECASE)
INFO = re.compile(r'"level":"info".*?"msg":"([a-zA-Z ]+)|level=info msg="([a-zA-Z ]+)|INFO \S+ (\w+\(\))')
# The addresses that a user would hide.
ADDRESS = re.compile(r"\b(?!127\.0\.0\.1\b|0\.0\.0\.0|100\.(?:64|127)\.)\d+\.\d+\.\d+\.\d+\b")
DOMAIN = re.compile(r"\b[a-z][\w-]*\.(?:corp\.example|internal)\b")
MEMBER = re.compile(r"(?P<named>tls:|, not |https://|\"hostname\":\")?\b(?:127\.0\.[1-9]|10\.99\.\d)\.(?P<host>\d)\b")
ZONES = [0, 1, -5, 8, -8, 5.5]  # hours
HOUR, DAY = datetime.timedelta(hours=1), datetime.timedelta(days=1)
SCAN = (
    '{{"_context":"tls:0.0.0.0:1280","error":"{error}",'
    '"file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:260",'
    '"func":"github.com/openziti/transport/v2/tls.(*sharedListener).processConn",'
    '"level":"error","msg":"handshake failed","remote":"{remote}","time":"{time}"}}'
)
SCAN_ERRORS = [
    "EOF",
    "tls: first record does not look like a TLS handshake",
    "tls: client offered only unsupported versions: [302 301]",
]
OTHER_PROGRAMS = [
    "sshd[2291]: error: kex_exchange_identification: Connection closed by remote host",
    "sshd[2307]: Invalid user admin from 203.0.113.9 port 40522",
    "CRON[2410]: pam_unix(cron:session): session opened for user root(uid=0) by (uid=0)",
    "kernel: [UFW BLOCK] IN=eth0 OUT= SRC=203.0.113.77 DST=198.51.100.4 LEN=40 PROTO=TCP SPT=51324 DPT=23 SYN",
    "systemd[1]: fwupd-refresh.service: Main process exited, code=exited, status=1/FAILURE",
    "systemd[1]: fwupd-refresh.service: Failed with result 'exit-code'.",
    "systemd[1]: Started session-41.scope - Session 41 of User ops.",
    "systemd-resolved[512]: Using degraded feature set UDP instead of UDP+EDNS0 for DNS server 198.51.100.2.",
    'dockerd[840]: time="{time}" level=error msg="Not continuing with pull after error: context canceled"',
    'grafana-agent[733]: ts={time} level=warn msg="Failed to send batch, retrying" '
    'err="dial tcp 198.51.100.8:9090: connect: connection refused"',
]


def port_scans(begin: datetime.datetime, end: datetime.datetime) -> Lines:
    """Return what a controller or router on the internet logs in a period: a failed handshake every few minutes."""
    choose, lines = random.Random(stamp(begin)), []
    while (begin := begin + choose.uniform(60, 800) * SECOND) < end:
        remote = f"203.0.113.{choose.randrange(1, 255)}:{choose.randrange(32768, 61000)}"
        lines.append((begin, SCAN.format(error=choose.choice(SCAN_ERRORS), remote=remote, time=stamp(begin))))
    return lines


class Rough:
    """The rough factors of a recording. Each method is named after one, and returns what it makes of a log."""

    BEFORE_PREFIX = [
        "older",
        "noise",
        "restart",
        "idle",
        "quiet",
        "grep",
        "grep1",
        "dropped",
        "tail",
        "dns",
        "masked",
        "blanked",
        "zones",
    ]
    AFTER_PREFIX = ["system", "pager", "reverse"]

    def __init__(self, recording):
        self.recording, logs = recording, recording.order
        self.random = choose = random.Random(f"{recording.options.seed} {recording.name} rough")
        self.grepped, self.only, self.limited, self.copied = (choose.choice(logs) for _ in range(4))
        self.length, self.width = choose.choice([20, 50, 100]), choose.randrange(160, 241)
        self.hours = {log: ZONES[i % len(ZONES)] for i, log in enumerate(choose.sample(logs, len(logs)))}
        self.gap_start = choose.choice(recording.logs[self.limited])[0]
        self.gap_end = self.gap_start + choose.uniform(5, 25) * SECOND
        self.placeholders: dict[str, str] = {}

        times = [time for lines in recording.logs.values() for time, _ in lines]
        self.start, stop = min(times), max(times) - SHUTDOWN
        apart = choose.uniform(0.05, 0.25) * (stop - self.start)
        last = min(stop, (recording.end or stop) + choose.random() * (len(logs) - 1) * apart)
        self.ends = {log: last - i * apart for i, log in enumerate(choose.sample(logs, len(logs)))}

        others = [
            case
            for case in recording.corpus
            if case.name != recording.name and all((case / f"{log}.log").exists() for log in logs)
        ]
        other = choose.choice(others) if others and recording.has_uptimes else None
        self.earlier = recording.open_earlier(other) if other else None

    def applies(self, factor: str, form: Form) -> bool:
        recording = self.recording
        if any({factor, other} in CONFLICTS for other in form.rough) or factor in form.rough:
            return False
        return bool(
            {
                "dns": not recording.has_uptimes,
                "idle": not recording.has_uptimes,
                "noise": not recording.has_uptimes and recording.begin,
                "bare": recording.has_uptimes,
                "older": self.earlier
                and all(lines and lines[-1][0] - lines[0][0] < HOUR for lines in self.earlier.logs.values()),
                "restart": any(
                    sum(bool(STARTS.search(line)) for _, line in lines) > 1 for lines in recording.logs.values()
                ),
                "ends": len(recording.logs) > 1 and min(self.ends.values()) > (recording.begin or self.start),
                **dict.fromkeys(["grep1", "alone", "zones"], len(recording.logs) > 1),
            }.get(factor, True)
        )

    def forms(self) -> list[Form]:
        """Return a form for each factor that applies. A third of them have a second one."""
        forms, choose = [], self.random
        for factor in (name for name in LOSSLESS + LOSSY if self.applies(name, Form())):
            form = Form(rough=(factor,))
            if choose.random() < 1 / 3 and self.applies(second := choose.choice(LOSSLESS + LOSSY), form):
                form = Form(rough=(factor, second))
            has = set(form.rough).intersection
            namings = ["journal"] if has(NEEDS_JOURNAL) else NAMINGS[:3] if has({"twice", "later"}) else NAMINGS[:5]
            forms.append(
                dataclasses.replace(
                    form,
                    midway=bool(
                        self.recording.begin and (has({"noise"}) or choose.random() < 0.6 and not has({"older"}))
                    ),
                    during=bool(self.recording.end and choose.random() < 0.6 and not has({"ends"})),
                    naming=choose.choice([naming for naming in namings if naming != "journal" or not has({"bare"})]),
                )
            )
        if (
            self.recording.begin
            and self.recording.end
            and self.applies("restart", Form())
            and self.applies("idle", Form())
        ):
            forms.append(
                Form(midway=True, during=True, naming="pods", rough=("restart", "idle"))
            )  # as in most clusters
        return forms

    def apply(self, factors: list[str], form: Form, log: str, lines: Lines) -> Lines:
        for factor in factors:
            lines = getattr(self, factor)(log, lines) if factor in form.rough and lines else lines
        return lines

    def older(self, log: str, lines: Lines) -> Lines:
        offset = self.start - DAY - min(earlier[0][0] for earlier in self.earlier.logs.values())
        return [shift(*line, offset) for line in self.earlier.logs[log]] + lines

    def noise(self, log: str, lines: Lines) -> Lines:
        """A process that starts soon after the cut may not have run before it."""
        first = lines[0][0]
        is_running = not any(STARTS.search(line) for time, line in lines if time < first + 10 * SECOND)
        return port_scans(first - DAY, first) + lines if is_running and lines[0][1].startswith("{") else lines

    def restart(self, log: str, lines: Lines) -> Lines:
        starts = [time for time, line in lines if STARTS.search(line)]
        return [(time, line) for time, line in lines if not starts or time > starts[-1] - SECOND / 10]

    def idle(self, log: str, lines: Lines) -> Lines:
        return [(time, line) for time, line in lines if "apply log with type" not in line or "model.Controller" in line]

    def quiet(self, log: str, lines: Lines) -> Lines:
        messages = collections.Counter(found[found.lastindex] for _, line in lines if (found := INFO.search(line)))
        frequent = [message for message, count in messages.most_common(1) if count >= 20]
        return [(time, line) for time, line in lines if not any(message in line for message in frequent)]

    def grep(self, log: str, lines: Lines) -> Lines:
        return [(time, line) for time, line in lines if WARNING.search(line)]

    def grep1(self, log: str, lines: Lines) -> Lines:
        return self.grep(log, lines) if log == self.grepped else lines

    def dropped(self, log: str, lines: Lines) -> Lines:
        """journald writes its notice when it accepts the next line. The flood that caused it is left out."""
        before, after = (
            [line for line in lines if line[0] <= self.gap_start],
            [line for line in lines if line[0] > self.gap_end],
        )
        count = len(lines) - len(before) - len(after)
        if log != self.limited or not (before and after and count):
            return lines
        unit = (
            "ziti-edge-tunnel"
            if self.recording.has_uptimes
            else "ziti-router"
            if "router" in log
            else "ziti-controller"
        )
        return [
            *before,
            (after[0][0], f"systemd-journald[312]: Suppressed {count} messages from {unit}.service"),
            *after,
        ]

    def tail(self, log: str, lines: Lines) -> Lines:
        return lines[-self.length :]

    def dns(self, log: str, lines: Lines) -> Lines:
        def replace(found: re.Match) -> str:
            if found["named"]:
                return f"{found['named']}ziti-{'_abcdefghi'[int(found['host'])]}.corp.example"
            return f"10.8.{found['host']}.20"

        return [(time, MEMBER.sub(replace, line)) for time, line in lines]

    def masked(self, log: str, lines: Lines) -> Lines:
        def replace(kind: str, found: re.Match) -> str:
            return self.placeholders.setdefault(found[0], f"<{kind}{len(self.placeholders) + 1}>")

        ip, host = functools.partial(replace, "ip"), functools.partial(replace, "host")
        return [(time, DOMAIN.sub(host, ADDRESS.sub(ip, line))) for time, line in lines]

    def blanked(self, log: str, lines: Lines) -> Lines:
        return [(time, ADDRESS.sub("x.x.x.x", line)) for time, line in lines]

    def zones(self, log: str, lines: Lines) -> Lines:
        """OpenZiti's JSON has the local time with a Z. Its text format and a tunneler's startup line stay right."""
        offset = self.hours[log] * HOUR
        return [shift(time, line, offset) if line.startswith("{") else (time + offset, line) for time, line in lines]

    def system(self, log: str, lines: Lines) -> Lines:
        choose, host = random.Random(log), lines[0][1].split()[3]
        first, span = lines[0][0] - 600 * SECOND, lines[-1][0] - lines[0][0] + 600 * SECOND
        times = [first + choose.random() * span for _ in range(80)]
        others = [
            (time, f"{time:%b %d %H:%M:%S} {host} " + choose.choice(OTHER_PROGRAMS).format(time=stamp(time)))
            for time in times
        ]
        return sorted(lines + others, key=lambda line: line[0])

    def pager(self, log: str, lines: Lines) -> Lines:
        return [(time, line if len(line) <= self.width else line[: self.width - 1] + ">") for time, line in lines]

    def reverse(self, log: str, lines: Lines) -> Lines:
        return lines[::-1]

    def original(self, name: str) -> str:
        """Return the address or name that the recording has for one in an answer."""
        for text, placeholder in self.placeholders.items():
            name = name.replace(placeholder, text)
        found = re.match(r"ziti-([a-i])\.corp\.example", name)
        addresses = (key for key in self.recording.members if found and f".{'_abcdefghi'.index(found[1])}:" in key)
        return next(addresses, UNNAMED if "x.x.x.x" in name else name)
