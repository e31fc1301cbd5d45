"""Check that the error of a failing connection decides the answer, whichever error it is. No labels are needed.

Each swap puts one error into one template, and reads the default answer.

  quote    The answer quotes the error.
  state    Its headline or summary states the error, or its known meaning.
  false    They assert nothing that follows only from another error, such as dropped packets or a failed lookup.
           Words after "may", "if" or "or" assert nothing. The list of possible causes is not read.
  proxy    If the port answered and the handshake then failed, a step considers a proxy or a wrong port. After a
           repair, a possible cause counts too.

An all-clear with a note about a short outage needs no quotation and no step.

A swap is named TEMPLATE/ERROR. The seed also chooses the unknown errors. --keep saves each swap's logs and answer.

A template has the logs of a small network, in which the target keeps running and logs nothing about the attempts.
Its template.yaml is only a description. A placeholder says whose wording the error has:

  @@CHANNEL host ip:port@@  Go: a control channel, link, Raft peer or edge router
  @@HTTPS host ip:port@@    Go: the API
  @@ROUTER@@                C SDK to an edge router: OpenSSL's reason, or libuv's error
  @@API@@                   C SDK to the API: libuv's error, which is the same for every failed handshake
  @@SOCKET@@                C tunneler to a backend server
  @@CODE@@                  libuv's number

An error is used only if it has every wording of the template. The TLS errors were recorded from nginx, HAProxy and
Caddy; see errors.tsv. The times between attempts do not change with the error. Read a failure before you act on it.
Exit status: 1 if a swap has a false conclusion, or if more than the share given by --max-failing fail.
"""

import collections
import itertools
import random
import re
import shutil
from pathlib import Path
from typing import NamedTuple

from harness import LabError, corpus

TEMPLATES = Path(__file__).with_name("templates.tar.xz")
CHECKS = ("quote", "state", "false", "proxy")
PLACEHOLDER = re.compile(r"@@([A-Z]+)(?: (\S+) (\S+?))?@@")
ABORT = (-103, "software caused connection abort")
ALERT, X509, DIAL = "remote error: tls: ", "tls: failed to verify certificate: x509: ", "dial tcp {address}: "
RESET = "read tcp 10.0.0.5:40112->{address}: read: connection reset by peer"
SILENT = r"no route to host|unreachable|not reach|packets (were|are being) dropped|blocked|cut (\S+ )?off"

# What a headline or summary may assert only for the errors of one family.
CONCLUSIONS = {
    "silence": r"packets (were|are) dropped|deadline exceeded|timed out|time out|timing out"
    r"|ports? of (\S+ )+(is|are|was|were) unreachable|cut off|no route to host|firewall (is|was) (dropp|block)",
    "refused": r"(connections?( \S+){0,8} (is |are |was |were )?|: )refused|refus(es|ed|ing) connections|not listening",
    "dns": r"not resolve|cannot resolve|DNS lookups? fail|resolver",
    "certificate": r"unknown authority|certificate's SANs|certificate (has |had )?expired",
    "tls": r"TLS (handshakes?|connections)( \S+){0,8} fail",
    "down": r"([Rr]outer|[Cc]ontroller|process) \S+ (is|was|went) (down|stopped)\b|shut down|stopped logging|crashed",
    "rejected": r"[Cc]ontrollers? (\S+ )?(closed|rejected|rejects|closes)|unenrolled",
}
HEDGE = re.compile(r"\b(may|might|if|unless|whether|or|possibly|would)\b", re.I)
PROXY = re.compile(
    r"prox(y|ies)|load balancer|ingress(?!\.)|passthrough|TLS inspection|inspect(s|ed) TLS|wrong port"
    r"|another (server|program)|(port|address) is wrong|correct the (dialed |scheme or )?port",
    re.I,
)


class Error(NamedTuple):
    name: str
    go: str  # several, separated by "|", occur in turn
    says: str  # a pattern for its meaning
    allows: str = ""  # the CONCLUSIONS that follow from it
    uv: tuple = None  # libuv's number and text
    openssl: str = None
    answered: bool = False  # the port accepted the connection
    in_hello: bool = False  # Go's handshake succeeds, and the channel's hello fails
    channel_only: bool = False


def handshake(name, go, says, openssl, allows="tls", **more):
    return Error(name, go, says, allows, ABORT if openssl else None, openssl, True, **more)


def errors(rng):
    words = rng.sample("lantern quota marble orchard saddle pewter walnut tundra gazebo ledger".split(), 3)
    closed, number = r"EOF|clos(ed|es)|end of file|reset", -rng.randint(140, 190)
    return [
        handshake("alpn", ALERT + "no application protocol", r"ALPN|application protocol",
                  "tlsv1 alert no application protocol", channel_only=True),
        handshake("other-ca", X509 + "certificate signed by unknown authority", r"authority|certificate",
                  "certificate verify failed", "tls certificate"),
        handshake("default-cert", X509 + "certificate is valid for ingress.local, not {host}", r"SANs|certificate",
                  "certificate verify failed", "tls certificate"),
        handshake("sni", ALERT + "unrecognized name", r"SNI|aborted the TLS|TLS alert", "tlsv1 unrecognized name"),
        handshake("no-cert", ALERT + "internal error", r"aborted the TLS|TLS alert", "tlsv1 alert internal error"),
        handshake("plain-http", "tls: first record does not look like a TLS handshake", r"plain ?text|not TLS",
                  "wrong version number"),
        handshake("old-tls", ALERT + "protocol version not supported", r"TLS (version|parameters)", None),
        handshake("no-cipher", ALERT + "handshake failure", r"cipher|TLS parameters", "sslv3 alert handshake failure"),
        handshake("client-cert", ALERT + "certificate required", r"certificate", None, "tls certificate",
                  in_hello=True),
        handshake("http-reply", "could not negotiate connection with {address}, invalid header", r"channel protocol",
                  None, "", in_hello=True, channel_only=True),
        handshake("eof", "EOF", closed, "unexpected eof while reading"),
        Error("reset", RESET, r"reset|closed the connection", "tls", (-104, "connection reset by peer"), answered=True),
        Error("eof-and-reset", "EOF|" + RESET, closed, "tls", answered=True),
        Error("stalled", "context deadline exceeded", SILENT + r"|timed? ?out|not respond", "silence tls"),
        Error("timeout", DIAL + "i/o timeout", SILENT + r"|timed? ?out|no response|not respond", "silence",
              (-110, "connection timed out")),
        Error("refused", DIAL + "connect: connection refused", r"refus|listed address", "refused",
              (-111, "connection refused")),
        Error("no-route", DIAL + "connect: no route to host", SILENT, "silence",
              (-113, "host is unreachable")),
        Error("no-network", DIAL + "connect: network is unreachable", SILENT, "silence",
              (-101, "network is unreachable")),
        Error("not-permitted", DIAL + "connect: operation not permitted", r"not permitted|permission|local firewall",
              "", (-1, "operation not permitted")),
        Error("no-address", DIAL + "connect: cannot assign requested address", r"cannot assign|local (port|address)",
              "", (-99, "address not available")),
        Error("no-such-host", "dial tcp: lookup {host} on 127.0.0.53:53: no such host", r"resolve|DNS", "dns",
              (-3008, "unknown node or service")),
        Error("dns-failing", "dial tcp: lookup {host} on 127.0.0.53:53: server misbehaving", r"resolve|DNS", "dns",
              (-3001, "temporary failure")),
        Error("unknown", "{} {} is not {}".format(*words), r"$^", "", (number, f"Unknown system error {number}")),
    ]  # fmt: skip


def wording(error, kind):
    """Return the texts that a placeholder takes in turn, or None if the error cannot occur there."""
    if kind in ("CHANNEL", "HTTPS"):
        if kind == "HTTPS" and error.channel_only:
            return None
        if kind == "HTTPS" and error.name == "plain-http":
            return ["http: server gave HTTP response to HTTPS client"]
        return error.go.split("|")
    if not error.uv or kind == "API" and error.channel_only:
        return None
    if kind == "SOCKET" and (error.answered or error.allows == "dns"):  # a failed lookup has a message of its own
        return None
    return [{"CODE": str(error.uv[0]), "ROUTER": error.openssl}.get(kind) or error.uv[1]]


def logs_of(template):
    return {path.name: path.read_text() for path in sorted(template.iterdir()) if path.name != "template.yaml"}


def swaps_of(template, all_errors):
    """Yield the errors that can occur in a template, without those that read the same as an earlier one."""
    kinds = sorted({m[1] for text in logs_of(template).values() for m in PLACEHOLDER.finditer(text)})
    seen = []
    for error in all_errors:
        texts = [wording(error, kind) for kind in kinds]
        if kinds and all(texts) and texts not in seen:
            seen.append(texts)
            yield error


def fill(template, error, directory):
    """Write the logs, and return the last words of each form of the error."""
    used = set()
    for name, text in logs_of(template).items():
        turn, lines = itertools.count(), []
        for line in text.splitlines(keepends=True):
            n = next(turn) if "@@" in line else 0

            def replace(m, n=n, line=line):
                texts = wording(error, m[1])
                value = texts[n // 3 % len(texts)].format(host=m[2], address=m[3])
                if m[1] != "CODE":
                    used.add(value.split(": ")[-1])
                return value.replace(">", r"\u003e") if r"\u003e" in line else value

            line = PLACEHOLDER.sub(replace, line).replace(' error="EOF"', " error=EOF")
            lines.append(line.replace("reconnection attempt [", "hello attempt [") if error.in_hello else line)
        (directory / name).write_text("".join(lines))
    return used


def parts_of(answer):
    """Return the headline and summary, and the steps, each as one line."""
    blocks = re.split(r"\n(?=\n\S)", answer)
    opening = re.split(r"\n\s*Possible cause", blocks[0])[0]
    opening = re.sub(r"\n  [\w, ]+ · .*?(\n\n|$)", ". ", opening, count=1, flags=re.S)  # the line with the finding's ID
    steps = [block for block in blocks if block.lstrip().startswith("Next steps")]
    return " ".join(opening.split()), " ".join(" ".join(steps).split())


def check(error, used, answer, repaired):
    """Yield the checks that an answer fails, each with a detail."""
    flat = " ".join(answer.split())
    opening, steps = parts_of(answer)
    is_abort = used == {ABORT[1]}  # it may be any failed handshake
    says = r"TLS|handshake" if is_abort else error.says

    def is_in(text):
        return any(words.lower() in text.lower() for words in used)

    is_note = repaired and answer.startswith("✔")  # a short outage gets one sentence
    if not is_in(flat) and not is_note:
        yield "quote", ""
    if not is_in(opening) and not re.search(says, opening):
        yield "state", ""

    for sentence in re.split(r"(?<=[.;]) ", opening):
        sentence = re.sub(r"^A stopped peer would have refused the connections, ", "", sentence)
        for family, pattern in CONCLUSIONS.items():
            found = re.search(pattern, sentence)
            if found and family not in error.allows.split() and not HEDGE.search(sentence[: found.end() + 12]):
                yield "false", found[0]

    if error.answered and not is_note and not PROXY.search(flat if repaired else steps):
        yield "proxy", ""


def add_options(parser):
    parser.add_corpora("a template, or a directory or archive of them (default: templates.tar.xz)", TEMPLATES)
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "max_failing")


def main(options):
    rng = random.Random(options.seed)
    all_errors = errors(rng)
    templates = sorted(path.parent for root in corpus.directories(options) for path in root.rglob("template.yaml"))
    swaps = [(t, e) for t in templates for e in swaps_of(t, all_errors) if options.only.search(f"{t.name}/{e.name}")]
    if not swaps:
        raise LabError("no template has such a swap")
    if options.sample is not None:
        swaps = [swaps[i] for i in sorted(rng.sample(range(len(swaps)), min(options.sample, len(swaps))))]

    counts = collections.defaultdict(collections.Counter)
    for template, error in swaps:
        logs = options.out / template.name / error.name / "logs"
        logs.mkdir(parents=True, exist_ok=True)
        used = fill(template, error, logs)
        answer = options.zlog.text(*sorted(path.name for path in logs.iterdir()), cwd=logs)
        logs.with_name("answer.txt").write_text(answer)
        if not options.keep:
            shutil.rmtree(logs)

        repaired = "status: repaired" in (template / "template.yaml").read_text()
        failed = dict(check(error, used, answer, repaired))
        for row in (template.name, "all"):
            counts[row].update([*failed, "swaps", *(["failed"] if failed else [])])
        if failed:
            names = ", ".join(f'{name} "{detail}"' if detail else name for name, detail in failed.items())
            print(f"{template.name}/{error.name}\t{names}\t{parts_of(answer)[0].split('. ')[0][:130]}", flush=True)

    total = counts.pop("all")
    columns = (*CHECKS, "failed", "swaps")
    print("\n" + " " * 32 + "".join(f"{column:>8}" for column in columns))
    for name, row in [*counts.items(), ("all", total)]:
        print(f"{name:32}" + "".join(f"{row[column]:8}" for column in columns))
    print(f"\n{total['failed']} of {total['swaps']} swaps fail")
    return 1 if total["false"] or total["failed"] > options.max_failing * total["swaps"] else 0
