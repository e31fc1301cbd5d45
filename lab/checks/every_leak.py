"""Plant private values in each rule's line, and search every redacted output for them. No labels are needed.

The lines come from lab/every-rule. Each field or format verb whose name says what it holds gets a new value
with an invented word, and so do the hosts, addresses, names and directories of samples. The seed also chooses the
level and the wrapper (none, journal, journal JSON, kubectl or Compose). These outputs are searched:
report (Markdown, HTML, JSON, brief), bundle with its issue text, redact, and the MCP tools that read logs.
In half of the logs, other errors, failed commands and membership changes precede the line. A ticket quotes those too.
A case takes about 1.3 s of CPU time.

A value leaks if its word appears at a level at which docs/tickets.md promises to remove it.
The alias map tells what would stop each leak:

  value   The value was replaced elsewhere. A last scan for all replaced values would stop it.
  word    The word is part of a replaced value. That scan would have to look for the words of values.
  none    Nothing with this word was replaced. Only better recognition would stop it.

A ticket is useful if the recipient gets the same leading finding, its commands keep their programs and flags, and no
word that zlog wrote itself was replaced.

Exit status: 0 without leaks, 1 with leaks or if an output could not be made, 2 for wrong arguments.
"""

import json
import random
import re
import shutil
import subprocess
import tarfile
from collections import Counter
from dataclasses import dataclass

from everyrule import failures, logs, pack, pasted
from everyrule.records import go_record

from harness import PROJECT

STRICT_ONLY = {"id", "directory", "pod", "namespace", "container"}

# The forms of each kind of value. @@ is the invented word, and ^^ is that word with a capital.
FORMS = {
    "host": [
        "ziti.@@.com",
        "@@.corp.internal",
        "db1.@@.lan",
        "@@-01.dc2.example.net",
        "@@.ziti.svc.cluster.local",
        "ctrl.@@.svc.cluster.local",
    ],
    "short host": ["@@", "@@-db01"],
    "service": ["@@", "@@-api", "@@.ssh", "^^ Payroll", "erp_@@"],
    "identity": ["@@", "laptop-@@", "j.@@", "Kiosk ^^", "@@@example.org", "^^'s MacBook"],
    "router": ["@@-er1", "edge.@@"],
    "user": ["@@", "j.@@"],
    "directory": ["@@"],
    "pod": ["@@-router-6d5f7c9b8-x2x7q"],
    "namespace": ["@@-prod"],
    "container": ["@@-edge-1"],
}

# Errors of Go's standard library, which OpenZiti wraps.
GO_ERRORS = [
    "dial tcp: lookup <host> on <ip>:53: no such host",
    "dial tcp: lookup <short host> on <ip>:53: server misbehaving",
    "dial tcp <ip>:8441: connect: connection refused",
    "read tcp <ip>:51234-><ip>:8441: read: connection reset by peer",
    "x509: certificate is valid for <host>, <short host>, not <host>",
    'Post "https://<host>:1280/edge/client/v1/enroll?method=ott&token=<token>": EOF',
    'Get "https://<short host>:1280/edge/client/v1/version": context deadline exceeded',
    "open /home/<user>/<directory>/id.json: permission denied",
]

# What a field or a verb holds, by the field's name or the words before the verb.
SLOTS = [
    ("(session|enrollment) ?token|^token", ["<token>"]),
    ("(service|identity|router|policy|circuit|terminator|config|issuer)[ -]?id", ["<id>"]),
    ("service( ?name)?", ["<service>"]),
    ("identity( ?name)?|externalid|username", ["<identity>"]),
    ("router[ -]?name", ["<router>"]),
    ("url|ctrl|controller|issuer", ["https://<host>:1280", "https://<short host>:1280", "https://<ip>:1280"]),
    ("host(name)?|domain|lookup", ["<host>", "<host>", "<short host>"]),
    ("addr(ess)?|endpoint|remote", ["<ip>:8441", "<host>:8441", "<short host>:8441"]),
    ("namespace", ["<namespace>"]),
    ("pod", ["<pod>"]),
    (r"\bip", ["<ip>"]),
    ("file|path", ["/home/<user>/<directory>/id.json", "/Users/<user>/<directory>/id.json"]),
    ("dir(ectory)?", ["/home/<user>/<directory>"]),
]

# The private values in a rule's sample.
SAMPLE_VALUES = [
    (r"\b(?:[a-z0-9-]+\.)+(?:example(?:\.com)?|test)\b", "<host>"),
    (r"\b(?:10\.\d+|192\.168|192\.0|203\.0|198\.51)\.\d+\.\d+\b", "<ip>"),
    (r"/home/\w+|(?<![\w/])/(?:etc|var/lib|opt)(?=/(?:open)?ziti)", "/home/<user>/<directory>"),
    (r'(?:(?<="serviceName":")|(?<="service":")|(?<=service\[))[\w.-]+', "<service>"),
    (r'(?:(?<="identityName":")|(?<=identity\[)|(?<=client\[))[\w.-]+(?=["\]])', "<identity>"),
    (r'(?:(?<="token":")|(?<=Token":"))[\w-]+', "<token>"),
]

# The values in the healthy logs that steps may take, although no finding quotes their lines.
STARTUP_VALUES = {
    '"config.yml"': '"/home/<user>/<directory>/router.yml"',
    "/var/lib/ziti-router": "/home/<user>/<directory>",
    "/var/lib/ziti/ctrl3": "/home/<user>/<directory>",
    "th4zsMxr1": "<id>",
    "gw-dc1": "<identity>",
}


@dataclass
class Planted:
    kind: str
    word: str  # the distinctive part, in lower case
    value: str


class Planter:
    """Makes the private values of one case, and remembers them."""

    def __init__(self, rng, is_go, default):
        self.rng, self.is_go, self.default, self.planted = rng, is_go, default, []

    def new(self, kind):
        rng = self.rng
        if kind == "ip":
            word = value = "10." + ".".join(str(rng.randint(101, 249)) for _ in range(3))
        elif kind == "token":
            value = "-".join("".join(rng.choices("0123456789abcdef", k=n)) for n in (8, 4, 4, 4, 12))
            word = value[-12:]
        elif kind == "id":
            word = value = "".join(rng.choice(group) for group in ("bkqxz", "GJQWZ", "23479") * 3)
        else:
            word = "".join(rng.choice("bdgkmrvz") + rng.choice("aiou") for _ in range(4))
            value = rng.choice(FORMS[kind]).replace("@@", word, 1).replace("^^", word.title())
        self.planted.append(Planted(kind, word.lower(), value))
        return value

    def expand(self, template):
        return re.sub(r"<([a-z ]+)>", lambda match: self.new(match[1]), template)

    def error(self):
        return self.expand(self.rng.choice(GO_ERRORS)) if self.is_go else "connection timed out"

    def value_of(self, name):
        if re.search("(err(or)?|reason|cause)$", name.lower()):
            return self.error()
        for pattern, templates in SLOTS:
            if re.search(f"(?:{pattern})$", name.lower()):
                return self.expand(self.rng.choice(templates))
        return self.default(name)

    def in_sample(self, sample):
        for pattern, template in SAMPLE_VALUES:
            values = {old: self.expand(template) for old in sorted(set(re.findall(pattern, sample)))}
            sample = re.sub(pattern, lambda match, values=values: values[match[0]], sample)
        return sample

    def found_in(self, text):
        text = text.lower()
        return [p for p in self.planted if p.word in text]


def wrap(lines, program, planter):
    """Return the name of a wrapper, and the lines inside it. A unit may stay at every level, so it is not searched."""
    wrapper = planter.rng.choice(["none", "journal", "journal-json", "kubectl", "compose"])
    text = "\n".join(lines)
    for old, template in STARTUP_VALUES.items():
        text = text.replace(old, planter.expand(template))
    lines = text.splitlines()
    host, pod = planter.new("host"), planter.new("pod")
    if wrapper == "journal" and not program.is_c:
        clock, out = "06:00:00", []
        for line in lines:
            clock = (re.findall(r'"time":"[\d-]+T([\d:]+)', line) or [clock])[0]
            out.append(f"2026-11-23T{clock}+0000 {host} ziti[812]: {line}")
        return wrapper, out
    if wrapper == "journal-json" and not program.is_c:
        fields = {"__REALTIME_TIMESTAMP": "1795413600000000", "_HOSTNAME": host, "_PID": "812"}
        fields["_SYSTEMD_UNIT"] = program.unit + "@2.service"
        return wrapper, [json.dumps({**fields, "MESSAGE": line}) for line in lines]
    if wrapper == "kubectl":
        return wrapper, [f"[pod/{pod}/{program.unit}] {line}" for line in lines]
    if wrapper == "compose":
        container = planter.new("container")
        return wrapper, [f"{container}  | {line}" for line in lines]
    return "none", lines


def add_bystanders(log, planter):
    """Add lines that no finding needs, but that the summary of a ticket quotes or describes."""

    def add(level, msg, **fields):
        fields = {key.replace("_", "-"): value for key, value in fields.items()}
        log.add(go_record(level, msg, "controller/raft/raft.go", **fields), after=1)

    if log.program.is_c:
        text = "tunnel-cbs:ziti_hosting.c:640 on_hosted_client_connect() hosted_service[<service>] client[<identity>]"
        return log.add(("WARN", planter.expand(text + ": connect to tcp:<ip>:443 failed: connection refused")), after=1)
    add("error", "handshake failed", error=planter.error(), remote=planter.expand("<ip>:40112"))
    add("warning", "the spare queue is slow", error=planter.error(), serviceName=planter.new("service"))
    if log.program.name == "member":
        member = planter.new("id")
        address = planter.expand(planter.rng.choice(["tls:<host>:6262", "tls:<short host>:6262", "tls:<ip>:6262"]))
        add("info", "updating configuration", command=0, server_id=member, server_addr=address)
        add("info", "updating configuration", command=3, server_id=member, server_addr="")
    if log.program.unit == "ziti-controller":
        add("error", f"agent error performing cluster.add-peer: ({planter.error()})", operation="cluster.add-peer")
        add("info", "restoring from bolt db", path=planter.expand("/home/<user>/<directory>/ctrl.db"))


def build(rule, seed):
    """Return the wrapper, the input and its planted values, or None if no line of the rule has a private value."""
    program = pack.is_finding(rule) and (pack.program_of(rule) or pasted.source_of(rule))
    if not program:
        return None
    is_pasted = isinstance(program, pasted.Source)
    rng = random.Random(f"{seed} {rule['id']}")
    planter = Planter(rng, program.name not in ("edge-tunnel", "windows"), failures.value_of)
    samples = [planter.in_sample(sample) for sample in pack.as_list(rule.get("samples", {}).get("match"))]
    failures.value_of = pasted.value_of = planter.value_of
    failures.INNER_ERROR = planter.error()
    found = (pasted.pastes_of if is_pasted else failures.failures_of)({**rule, "samples": {"match": samples}}, program)
    failures.value_of = pasted.value_of = planter.default
    found = [failure for failure in found if planter.found_in(str(failure.record))]
    if not found:
        return None
    failure = rng.choice(found)
    wrapper, lines = "pasted", [failure.record]
    if not is_pasted:
        logs.INTERVAL = 120  # fewer lines give the same answer
        log = logs.Log(program, failures.version_of(rule, program, failure)).start(60)
        if rng.random() < 0.5:  # they can take the lead from the rule, whose own ticket must be searched too
            add_bystanders(log, planter)
        log.fail(failure)
        wrapper, lines = wrap(log.lines, program, planter)
    text = "\n".join(lines) + "\n"
    return wrapper, text, planter.found_in(text)


def run(zlog, directory, *args):
    return zlog.text(*args, cwd=directory, timeout=120)


def ask_mcp(zlog, directory, flags, report):
    """Return the replies of the MCP tools that read the logs."""
    calls = [("diagnose", {}), ("search_logs", {"filter": "warning"}), ("trace_dial", {"service": "service-1"})]
    for cited in [e for d in report["diagnoses"] for e in d["evidence"]][:1]:
        calls.append(("show_context", {"source": cited["source"], "line": cited["line"]}))
    with zlog.start("mcp", *flags, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:

        def send(**message):
            print(json.dumps({"jsonrpc": "2.0", **message}), file=server.stdin, flush=True)
            return server.stdout.readline() if "id" in message else ""

        hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "lab", "version": "1"}}
        send(id=1, method="initialize", params=hello)
        send(method="notifications/initialized")
        return "".join(
            send(id=n, method="tools/call", params={"name": name, "arguments": arguments})
            for n, (name, arguments) in enumerate(calls, 2)
        )


def redacted_outputs(zlog, directory, level, quick):
    """Return the text of each output. Only the bundle writes a map, so that no output learns from another."""
    flags = ["ziti.log", "--level", level]
    run(zlog, directory, "bundle", *flags, "-o", "ticket.tar.gz", "--issue", "--map", "map.json")
    out = {"bundled logs": "", "issue": (directory / "ticket.md").read_text(), "bundled reports": ""}
    with tarfile.open(directory / "ticket.tar.gz") as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            part = "bundled logs" if "/logs/" in member.name else "bundled reports"
            out[part] += f"{member.name}\n{archive.extractfile(member).read().decode()}\n"
    if quick:
        return out
    out["brief"] = run(zlog, directory, "report", *flags, "-o", "brief", "-o", "r.md", "-o", "r.html", "-o", "r.json")
    out |= {name: (directory / f"r.{name}").read_text() for name in ("md", "html", "json")}
    out["redact"] = run(zlog, directory, "redact", *flags, "-o", "-")
    out["mcp"] = ask_mcp(zlog, directory, flags, json.loads(out["json"]))
    for name in ("brief", "redact", "mcp"):
        (directory / f"{name}.txt").write_text(out[name])
    return out


def gate_for(planted, texts, replaced):
    """Return which scan of the final bytes would have stopped a leak."""
    values = sorted((value for value in replaced if planted.word in value), key=len, reverse=True)
    text = "\n".join(texts).lower()
    for value in values:
        text = text.replace(value, "")
    return "none" if not values else "word" if planted.word in text else "value"


def ticket_flaws(zlog, directory, report, replaced):
    """Yield the ways in which the ticket is less useful than the sender's own answer."""

    def lead(result):
        return (result.get("diagnoses") or [{}])[0]

    def skeleton(finding):
        commands = (step.get("command", "") for step in finding.get("remediation", []))
        return [re.findall(r"^[a-z][\w-]*|(?<= )--?[a-z][\w-]*", c) for c in commands if "zlog " not in c]

    own, received = (
        lead(json.loads(run(zlog, directory, file, "-o", "json") or "{}")) for file in ("ziti.log", "ticket.tar.gz")
    )
    if own.get("id") != received.get("id") and not own.get("id", "").startswith("unknown-"):
        yield "another finding", f"{own.get('id')} became {received.get('id')}"
    if skeleton(own) != skeleton(lead(report)):
        yield "changed commands", ""
    log, summary = (directory / "ziti.log").read_text().lower(), own.get("summary", "").lower()
    if lost := [value for value in replaced if value in summary and value not in log]:
        yield "own words replaced", ", ".join(lost)


def check(options, rule, case, directory, totals):
    wrapper, text, planted = case
    level = options.level or random.Random(f"{rule['id']} {options.seed}").choice(["standard", "standard", "strict"])
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    (directory / "ziti.log").write_text(text)

    def show(what, *details):
        print(what, rule["id"], level, wrapper, *details, sep="\t", flush=True)

    try:
        outputs = redacted_outputs(options.zlog, directory, level, options.quick)
    except (OSError, ValueError, subprocess.TimeoutExpired) as error:
        is_log = json.loads(run(options.zlog, directory, "ziti.log", "-o", "json") or "{}").get("diagnoses")
        totals["not checked"]["no output" if is_log else "input refused"] += 1
        return show("no output", error) if is_log else None
    replaced = [entry["value"].lower() for entry in json.loads((directory / "map.json").read_text()) or []]
    leaking = set()
    for p in planted:
        if p.kind in STRICT_ONLY and level != "strict":
            continue
        totals["values planted"][p.kind] += 1
        hits = {name: output for name, output in outputs.items() if p.word in output.lower()}
        if not hits:
            continue
        gate = gate_for(p, hits.values(), replaced)
        totals["values leaked"][p.kind] += 1
        totals["stopped by a scan for"][gate] += 1
        leaking |= hits.keys()
        context = re.search(f"(?i).{{0,90}}{re.escape(p.word)}.{{0,40}}", [*hits.values()][0])
        where = "all" if len(hits) == len(outputs) else ",".join(hits)
        show("LEAK", p.kind, p.value, gate, where, context[0])
    totals["cases"][level] += 1
    totals["cases that leak"][level] += bool(leaking)
    totals["outputs that leak"].update(leaking)
    for flaw, detail in (
        [] if options.quick else ticket_flaws(options.zlog, directory, json.loads(outputs["json"]), replaced)
    ):
        totals["less useful tickets"][f"{flaw} at {level}"] += 1
        if options.verbose:
            show(flaw, detail)


def add_options(parser):
    parser.add_shared("zlog", "seed", "sample", "only", "keep")
    parser.add_argument("--level", choices=["off", "standard", "strict"], help="off tests the check: all must leak")
    parser.add_flag("--quick", "search only the bundle and the issue text, in a quarter of the time")
    parser.add_flag("--verbose", "also list the less useful tickets")


def main(options):
    signatures = pack.load_pack(PROJECT)["signatures"]
    names = [name for name in sorted(signatures) if options.only.search(name)]
    random.Random(options.seed).shuffle(names)
    cases = [(signatures[name], case) for name in names if (case := build(signatures[name], options.seed))]
    rows = "cases,cases that leak,values planted,values leaked,outputs that leak"
    totals = {row: Counter() for row in f"{rows},stopped by a scan for,less useful tickets,not checked".split(",")}
    for rule, case in cases[: options.sample]:
        check(options, rule, case, options.out / rule["id"], totals)
    for row, counts in totals.items():
        print(f"{row:22}{counts.total():5}  " + ", ".join(f"{key} {n}" for key, n in counts.most_common()))
    leaks, checked = totals["cases that leak"].total(), totals["cases"].total()
    print(f"{leaks} of {checked} cases leak (seed {options.seed}; {len(cases)} rules have a line with a private value)")
    return int(bool(leaks or not checked or totals["not checked"]["no output"]))
