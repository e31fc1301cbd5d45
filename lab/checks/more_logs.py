"""Check that more logs never make zlog's answer worse. No labels are needed.

For each rule that states a fault, this plants its line (from lab/every-rule) on one node of a small simulated network
(lab/network/netgen), in an outage that the fault could cause. The process exits, loops, or runs but fails; STORIES has
the combinations. The other nodes log their usual errors. Each outage is checked while it lasts, and once it is over.

The answer to that node's log alone is the reference. The default answer to all logs is worse if it has one of these:

  cause    Its headline and summary do not state the cause. This is `overwritten` if the same finding leads with another
           text, `demoted` if that finding is a consequence, `outranked` if it comes later, and otherwise `dropped`.
  repair   It shows none of the repairs that the reference shows.
  advice   The outage is over, and it only says to find out what happened, although the reference has other advice.

A case is skipped if the reference states no cause. It is `masked`, and listed but not counted, if failed dials hide the
cause even in that node's own log. Words are compared, so read the answers before acting on a flag.

An outage is named STORY.RULE, and --sample draws evenly from the stories. --keep saves the logs and answers.

With a CORPUS, every node's log whose answer states a cause is a reference. A case `adds` if no single log gets the
finding of all logs. Victims can be wrong, so expect false flags.

Exit status: 0 within --max-failing, 1 above it, 2 for wrong arguments or nothing to compare.
"""

import json
import random
import re
from collections import Counter, defaultdict
from functools import cached_property
from itertools import zip_longest
from pathlib import Path

from everyrule.common import INNER_WORD, words
from everyrule.failures import failures_of, version_of
from everyrule.logs import Log, programs
from everyrule.pack import is_excused, is_finding, load_pack, program_of
from everyrule.records import go_crash, go_record
from netgen import render
from netgen import statements as s
from netgen.model import DAY, FOREVER, HOUR, MINUTE, UNITS, Failure, Network, bad_certificate
from netgen.simulation import Simulation
from netgen.trial import RAW, busy, erase, hook

from harness import PROJECT
from harness.zlog import headline

BEFORE, DURING, AFTER = 12 * MINUTE, 15 * MINUTE, 45 * MINUTE
INTERVAL = 30  # seconds between two planted lines, or two failed starts
# After these messages, a controller also logs the error that its handler returned, in OpenZiti's spelling.
HELLO_ERRORS = {
    "router disabled": "router disabld",
    "router enrollment incomplete": "router enrollment incomplete",
    "router fingerprint mismatch": "incorrect fingerprint/unenrolled router",
    "unknown/unenrolled router": "unknown/unenrolled router",
}
FILLER = set("resolved the and for with that this its has have had was were are from not cannot could does did".split())
# Titles that say only that a peer is missing, although their rules are not marked as symptoms.
VICTIM = re.compile(
    r"connection (refused|reset|closed|dropped)|timed out|timeout|no route|unreachable|no (online )?terminators"
    r"|^Router disconnected|^Client cannot reach the controller$|rejected by the hosting application"
    r"|^Circuit route attempt|cannot find a route|cannot connect.*does not resolve"
)
SAME_WORDS = 0.8  # the share of a sentence's words that another wording must have

# Comparing answers


class Answer:
    """What zlog says about some files. It runs only when asked, and its output is saved beside `stem`."""

    def __init__(self, zlog, directory, files, stem):
        self.zlog, self.directory, self.files, self.stem = zlog, directory, files, stem

    def run(self, suffix, *flags):
        done = self.zlog.run(*self.files, *flags, cwd=self.directory)
        self.stem.parent.mkdir(parents=True, exist_ok=True)
        Path(f"{self.stem}.{suffix}").write_text(done.stdout)
        return done.stdout

    @cached_property
    def text(self):
        return self.run("txt")

    @cached_property
    def findings(self):
        return json.loads(self.run("json", "-o", "json") or "{}").get("diagnoses", [])

    @property
    def lead(self):
        problems = (d for d in self.findings if d["role"] not in ("consequence", "transient"))
        return next((d for d in problems if d["severity"] != "info"), None)

    @property
    def opening(self):
        """The headline, the status line and the summary."""
        return re.split(r"\n(?=[A-Z])", self.text)[0]

    @property
    def steps(self):
        return [" ".join(step.split()) for step in re.findall(r"(?m)^ {1,2}\d+\. (.*(?:\n {4}.*)*)", self.text)]

    def has_label_of(self, finding):
        return (finding.get("fault") or finding["id"]) in self.opening.split()

    def shows(self, step):
        return any(says(shown, step["do"].split(". ")[0]) for shown in self.steps)


def says(text, sentence):
    """Report whether a text has most words of a sentence, in any tense."""
    wanted, present = ({w[:4] for w in words(x).split() if len(w) > 2 and w not in FILLER} for x in (sentence, text))
    return bool(wanted) and len(wanted & present) >= SAME_WORDS * len(wanted)


def states_cause(finding, pack):
    """Report whether a finding says why something fails. An inference and a symptom do not."""
    rule = pack["signatures"].get(finding["id"]) or pack["diagnoses"].get(finding["id"]) or {"symptom": True}
    is_inferred = finding.get("fault") and finding["confidence"] != "certain"
    return not (rule.get("symptom") or is_inferred or VICTIM.search(finding["title"]))


def rests_on(finding, rule):
    """Report whether a finding can be about a planted rule. One about failed dials is not, unless it quotes it."""
    quoted = [finding["id"], *(line["signature"] for line in finding["evidence"])]
    return rule["id"] in quoted or not finding["id"].startswith("dial-")


def is_refined(finding, whole):
    """Report whether another rule has replaced a finding, and quotes the same kind of line."""
    if not whole.lead or how_lost(finding, whole) != "dropped" or whole.lead["id"].startswith("dial-"):
        return False
    own, other = ({line["signature"] for line in d["evidence"]} for d in (finding, whole.lead))
    return bool(own & other) and not whole.lead.get("fault")


def how_lost(finding, whole):
    same = next((d for d in whole.findings if d["id"] == finding["id"]), None)
    if not same:
        return "dropped"
    return "overwritten" if same is whole.lead else "demoted" if same["role"] == "consequence" else "outranked"


def losses(alone, whole):
    """Yield what the answer to one log has, and the answer to all logs lacks."""
    own = alone.lead
    sentences = re.split(r"\. |\n\n", whole.opening)
    is_stated = whole.has_label_of(own) or any(says(x, y) for x in sentences for y in (own["title"], own["cause"]))
    if not is_stated and not is_refined(own, whole):
        yield "cause " + how_lost(own, whole)
    if own["status"] != "over":
        repairs = [step for step in own["remediation"] if step.get("purpose", "") in ("repair", "")]
        repairs = [step for step in repairs if not step["do"].endswith("start it.")]  # other logs show whether it runs
        is_needed = "Resolved" not in whole.opening  # other logs can prove a recovery
        if is_needed and not any(map(whole.shows, repairs)) and any(map(alone.shows, repairs)):
            yield "repair"
    elif only_investigates(whole.steps) and not only_investigates(step["do"] for step in own["remediation"]):
        if not only_investigates(alone.steps):
            yield "advice"


def only_investigates(steps):
    return all(re.search("(?i)find out (what|who|whether)|what changed", step) for step in steps)


# Simulating outages


class Outage(Log):
    """A small network in which one node logs a rule's failure. Log.exit writes into that node's log."""

    def __init__(self, seed, rule, program, failure, is_over):
        super().__init__(program, version_of(rule, program, failure))
        rng = random.Random(seed)
        while len((net := Network(rng, 3 if program.name == "member" else 1)).nodes) - len(net.controllers) > 8:
            pass
        net.start += 9 * HOUR - net.start % DAY
        self.net, self.failure, self.onset = net, failure, net.start + BEFORE
        self.end = self.onset + DURING if is_over else FOREVER
        net.end = self.onset + DURING + AFTER * is_over
        self.controller, self.host = net.controllers[0], net.hosts[0]
        self.router, self.service = self.host.routers[0], net.services_of(self.host)[0]
        self.client = net.clients[0].name
        self.node = {"router": self.router, "edge-tunnel": self.host}.get(program.name, self.controller)
        for node in net.nodes:
            node.utc_offset, node.formatter = 0, "json"
        self.node.format = rng.choice(["journal-iso", "docker"])
        if "bug" in rule or "versions" in rule:
            for node in net.controllers if self.node is self.controller else [self.node]:
                node.upgrade = (0, "v" + self.version)
        else:
            self.version = "1.6.8"
        busy(net.services_of(self.host), MINUTE)

    @property
    def error(self):
        return self.failure.record.get("error") or self.failure.record["msg"]

    def localize(self, text):
        """Replace the names in a built line by those of this network."""
        for pattern, value in {
            r'(?<="routerId":")[^"]*|(?<=routerId: )[\w.-]+|(?<=router id: )[\w.-]+': self.router.id,
            r'(?<="routerName":")[^"]*': self.router.name,
            r'(?<="(?:ctrl|node)Id":")[^"]*': self.controller.id,
            r'(?<="endpoint":")tls:[^"]*': self.controller.endpoint("ctrl"),
            r'(?<="identityId":")[^"]*': self.host.id,
            r"(?<=u\{reconnecting\}->i\{)[^/}]*": self.controller.id,
            r"(?<= @)tls:[\w.:-]+": self.controller.endpoint("ctrl"),
            r"(?<=service\[)[^\]]*|\bbilling\b(?!-)": self.service.name,
            r"(?<=client\[)[^\]]*": self.client,
            r"(?<=ctrl\[)[^\]]*": f"https://{self.controller.host}:{self.net.ports['api']}",
        }.items():
            text = re.sub(pattern, value, text)
        return text

    def add(self, record, after=0):
        self.now += after
        if isinstance(record, tuple):
            place, text = self.localize(record[1]).split(" ", 1)
            self.node.log_always(self.now, s.Statement("c", record[0], place, "", text))
            return
        if isinstance(record, dict):
            record = render.JSON.encode({**record, "time": render.iso(self.now, True) + "Z"})
        for line in self.localize(record).splitlines():
            self.node.log_always(self.now, RAW, line)

    def times(self):
        return self.net.ticks(INTERVAL, self.onset + 2.5, self.end - 5)

    def restart(self, node, t):
        if t < FOREVER:
            node.halt(t, t + 2, "stop")

    def block(self, matches, failure):
        self.net.block(self.onset, self.end, matches, failure, "eof")

    def simulate(self):
        self.simulation = Simulation(self.net)
        self.simulation.run()

    def keep_failing(self):
        """Simulate the network, and log the failure for as long as it lasts."""
        self.simulate()
        for t in self.times():
            if not self.node.outage(t):
                self.now = t
                self.add(self.failure.record)

    def replace(self, node, *statements, containing=""):
        """Log the failure instead of some simulated lines, so that it coincides with the errors of the peers."""
        before = [entry[:3] for entry in node.entries]
        erase(node, self.onset, self.end, *statements, containing=containing)
        for t, _, text in sorted(set(before) - {entry[:3] for entry in node.entries}):
            self.now, self.client = t, next(iter(re.findall(r"client\[(.*?)\]", text)), self.client)
            self.add(self.failure.record)

    def fail_to_start(self, t):
        unit = UNITS[self.node.program]
        self.node.log_always(t, s.UNIT_STARTED, *unit)
        if not self.failure.in_config:  # only the banner of a normal start
            outages, count, self.node.outages = self.node.outages, len(self.node.entries), []
            self.simulation.log_start(self.node, t)
            self.node.outages, self.node.entries = outages, self.node.entries[: count + 1]
        self.node.halt(t - 0.01, t, "kill")  # a new process ID and uptime
        self.now = t
        self.exit(self.failure, after=0.2)
        if self.node is self.router and self.failure.level == "error" and "error" in self.failure.record:
            self.add(go_crash(self.failure.record["error"], ["ziti/run.(*RouterAction).Run"]))
        self.node.log_always(t + 0.3, s.UNIT_EXITED, unit[0], "exited, status=1/FAILURE")
        self.node.log_always(t + 0.3, s.UNIT_FAILED, unit[0], "exit-code")

    def write(self, directory):
        directory.mkdir(parents=True, exist_ok=True)
        for node in self.net.nodes:
            if node.entries:
                (directory / f"{node.name}.log").write_text("".join(line + "\n" for _, line in render.lines(node)))


def loops(o):
    """The process is restarted, and every start fails."""
    o.node.halt(o.onset, o.end, "stop")
    o.simulate()
    for count, t in enumerate(o.times(), 1):
        o.fail_to_start(t)
        o.node.log_always(t + INTERVAL - 0.1, s.UNIT_RESTART, UNITS[o.node.program][0], count)


def exits(o):
    """A container without a restart policy is restarted, and fails to start."""
    o.node.format = "docker"
    o.node.halt(o.onset, o.end, "stop")
    o.simulate()
    o.fail_to_start(o.onset + 2)


def crashes(o):
    """A container without a restart policy crashes."""
    o.node.format = "docker"
    o.node.halt(o.onset, o.end, "kill")
    o.simulate()
    o.now = o.onset - 0.01
    o.exit(o.failure, after=0)


def router_offline(o):
    """The router loses its control channel, and each new one fails after the hello."""
    reason = HELLO_ERRORS.get(o.error)
    rejected = Failure("EOF", -4095, "end of file", on_hello=lambda *_: f"{reason}, routerId: {o.router.id}")
    o.block(lambda dialer, _, port: dialer is o.router and port == "ctrl", rejected)
    o.simulate()
    wrappers = [entry for entry in o.controller.entries if entry[1] == s.HELLO_REFUSED and reason]
    o.replace(o.controller, s.HELLO_REFUSED)
    o.controller.entries += wrappers


def router_gives_up(o):
    """The same after a restart, so the router exits every 30 seconds for lack of a controller."""
    o.restart(o.router, o.onset - 0.1)
    router_offline(o)


def router_rejects_clients(o):
    """The router rejects every edge connection until it is restarted."""

    @hook(o.net, Simulation, "knows_session")
    def accepts(_, usual, router, tunneler, t):
        return usual(router, tunneler, t) and not (router is o.router and o.onset <= t < o.end)

    o.net.drop(o.onset, lambda _, listener, port: listener is o.router and port == "edge", "eof")
    o.restart(o.router, o.end)
    o.simulate()
    for t, statement, _, fields in o.router.entries:
        if statement == s.EDGE_REFUSED and o.onset <= t < o.end:
            fields["error"] = o.error


def host_logged_out(o):
    """The hosting tunneler cannot authenticate, so its services have no terminators."""
    o.host.logged_out.append((o.onset, o.end))
    o.net.drop(o.onset, lambda dialer, *_: dialer is o.host, "eof")
    o.restart(o.host, o.end)
    o.keep_failing()


def host_without_identity(o):
    """The hosting tunneler is restarted, logs once that it cannot load its identity, and then runs idle."""
    o.host.logged_out.append((o.onset, o.end))
    o.restart(o.host, o.onset)
    o.restart(o.host, o.end)
    o.simulate()
    erase(o.host, o.onset + 2.1, o.end - 1)
    o.now = o.onset + 2.2
    o.add(o.failure.record)


def host_unbound(o):
    """The hosting tunneler cannot bind one service."""
    o.service.unbound.append((o.onset, o.end))
    o.keep_failing()


def host_fails_dials(o):
    """The hosting tunneler logs the failure for each dial of one service, instead of connecting to the backend."""
    o.service.backend_errors.append((o.onset, o.end, "PLANTED"))
    o.simulate()
    o.replace(o.host, containing="PLANTED")


def certificate_expires(o):
    """The node's server certificate expires, and its connections drop. The simulator logs the rule's line itself."""
    error = "certificate has expired or is not yet valid: current time {now} is after " + render.iso(o.onset) + "Z"
    o.block(lambda _, listener, port: listener is o.node, bad_certificate(error, "expired certificate"))
    o.restart(o.node, o.end)
    o.simulate()


REJECTED_ROUTER = """router-unknown-to-controller router-refused-certificate-expired dial-router-disabled
    router-cert-unverified router-fp-mismatch router-enroll-incomplete"""

# The rules that can cause each outage of a running process. `loops`, `exits` and `crashes` take every rule whose line
# ends a process. RULE@PROGRAM plants the line in another program than every-rule does.
STORIES = {
    router_offline: REJECTED_ROUTER,
    router_gives_up: REJECTED_ROUTER + " router-newer-than-controller",
    router_rejects_clients: """client-token-refused-by-router client-certificate-expired-at-router
        api-session-certificate-expired-at-router client-certificate-not-of-its-login""",
    host_logged_out: """client-identity-refused client-oidc-login-not-served client-browser-login-needed
        client-login-impossible client-external-token-expired client-mfa-not-set-up client-mfa-code-needed
        login-cert-not-trusted login-cert-unknown login-cert-expired login-identity-disabled
        login-method-not-allowed""",
    host_without_identity: """identity-not-loaded client-key-trouble client-key-in-hardware-not-found
        client-controller-address-invalid client-identity-files-unusable""",
    host_unbound: "host-bind-rejected host-config-invalid host-token-refused",
    host_fails_dials: "host-server-name-unknown host-address-not-allowed host-source-address-failed",
    certificate_expires: "cert-remote-expired@controller cert-remote-expired@router",
}

# These end a command or a first start, or end nothing, although every-rule treats them as failed starts.
IMPLAUSIBLE = re.compile("bootstrap|migration-source|first-administrator|import-without|quickstart|snapshot-swap")
UNREACHABLE = "unsupported protocol"  # a service that has been working uses TCP or UDP
# Whether a process ends with the line as it starts, where every-rule guesses wrongly.
AT_STARTUP = {"event-handler-failed": True, "connect-events-pool-not-created": True, "restore-swap-failed": False}


def as_logged(line, rule, program):
    """Complete a line that ends a process: a bare text is the error of a larger record, and a panic has a stack."""
    line.at_startup = AT_STARTUP.get(rule["id"], line.at_startup)
    if isinstance(line.record, str) and line.record.startswith("panic: ") and "\n" not in line.record:
        line.record = go_crash(line.record.removeprefix("panic: "), [program.package + ".run"])
    elif line.origin == "text" and line.at_startup and line.level == "error" and not program.is_c:
        error = line.record["msg"]
        line.in_config |= rule.get("operation", "").startswith("load")
        name = program.unit.removeprefix("ziti-")
        if line.in_config:
            msg = "error loading ziti router config" if name == "router" else "error starting ziti-controller"
            line.record = go_record("error", msg, f"ziti/run/run_{name}.go", error=error)
        elif name == "router":
            line.record = go_record("fatal", "error starting", "ziti/run/run_router.go", error=error)
    return line


def combinations(pack):
    """Yield (story, name, rule, program, the lines that fit)."""
    for story, names in STORIES.items():
        for name in names.split():
            rule_id, _, other = name.partition("@")
            if rule := pack["signatures"].get(rule_id):
                program = programs().get(other) or program_of(rule)
                yield story, name, rule, program, [f for f in failures_of(rule, program) if not f.is_crash]
    for name, rule in sorted(pack["signatures"].items()):
        program = is_finding(rule) and not rule.get("symptom") and not IMPLAUSIBLE.search(name) and program_of(rule)
        if not program or program.name == "tunnel":  # no simulated Go tunneler hosts a service
            continue
        if program.is_c and "bug" in rule:  # the simulated tunneler has a fixed version
            continue
        lines = [f for f in failures_of(rule, program) if version_of(rule, program, f) >= "1" and f.origin != "dump"]
        lines = [as_logged(f, rule, program) for f in lines]
        yield loops, name, rule, program, [f for f in lines if f.at_startup]
        yield exits, name, rule, program, [f for f in lines if f.at_startup]
        yield crashes, name, rule, program, [f for f in lines if f.is_crash and not f.at_startup]


def planted_cases(options, pack):
    """Yield (group, name, directory, the files of each reference, the planted rule)."""
    by_story = defaultdict(list)
    for story, name, rule, program, lines in combinations(pack):
        name = f"{story.__name__.replace('_', '-')}.{name}"
        lines = [f for f in lines if not is_excused(rule, f) and UNREACHABLE not in str(f.record)]
        if lines and options.only.search(name):
            random.Random(f"{options.seed} {name}").shuffle(lines)
            # The level and fields of a text are guesses, and an invented error states no cause.
            line = min(lines, key=lambda f: (INNER_WORD in str(f.record), f.origin == "text"))
            by_story[story, program.name].append((story, name, rule, program, line))
    for key, cases in by_story.items():
        random.Random(f"{options.seed} {key[0].__name__}").shuffle(cases)
    in_turn = [case for row in zip_longest(*by_story.values()) for case in row if case]
    for story, name, rule, program, line in in_turn[: options.sample]:
        for state in ("ongoing", "over"):
            outage = Outage(f"{options.seed} {name}", rule, program, line, state == "over")
            directory = options.out / f"{name}.{state}" / "logs"
            story(outage)
            outage.write(directory)
            yield f"{name.split('.')[0]}, {state}", f"{name}.{state}", directory, [[f"{outage.node.name}.log"]], rule


def logs_by_node(directory):
    """Return the names of the logs in a directory, with rotated files together."""
    nodes = defaultdict(list)
    for path in sorted(directory.glob("*.log*")):
        nodes[path.name.split(".log")[0]].append(path.name)
    return list(nodes.values())


def existing_cases(options):
    """Yield the same as planted_cases."""
    found = [d for d in options.corpora if len(logs_by_node(d)) > 1 and options.only.search(d.name)]
    for directory in sorted(random.Random(options.seed).sample(found, min(options.sample or len(found), len(found)))):
        group = directory.parent.name
        yield group, f"{group}.{directory.name}", directory, logs_by_node(directory), None


# Reporting


def check(options, pack, name, directory, references, rule):
    """Print and return the result of one case: skipped, masked, same, adds or worse."""
    whole = Answer(options.zlog, directory, sum(logs_by_node(directory), []), options.out / name / "all")
    singles = [
        Answer(options.zlog, directory, files, options.out / name / files[0].split(".log")[0]) for files in references
    ]
    stating = [a for a in singles if a.lead and states_cause(a.lead, pack) and (not rule or rests_on(a.lead, rule))]
    lost = {a: list(losses(a, whole)) for a in stating}
    # An answer that keeps all that one node says has chosen among causes, which is its job.
    result = "worse" if lost and all(lost.values()) else "same" if lost or options.corpora else "skipped"
    if result == "skipped" and singles[0].lead and not rests_on(singles[0].lead, rule):
        if whole.lead and how_lost(rule, whole) == "demoted" and not rests_on(whole.lead, rule):
            result = "masked"
    if options.corpora and result == "same" and not any(a.lead and whole.has_label_of(a.lead) for a in singles):
        result = "adds" if whole.lead else result
    if result == "worse":
        print("worse", name, ", ".join(sorted(set(sum(lost.values(), [])))), sep="\t", flush=True)
    elif options.verbose or result == "masked":
        print(result, name, sep="\t", flush=True)
    if result == "worse" and options.verbose:
        for alone in stating:
            print(f"    {alone.files[0]}: {headline(alone.lead)}")
        print("    all logs:", whole.text.split("\n")[0])
    return result


def add_options(parser):
    parser.add_corpora("the directory of an existing case, to check instead")
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "max_failing")
    parser.add_flag("--verbose", "list every case, and both headlines of each flag")


def main(options):
    pack, counts = load_pack(PROJECT), defaultdict(Counter)
    for group, *case in existing_cases(options) if options.corpora else planted_cases(options, pack):
        counts[group][check(options, pack, *case)] += 1
    for group, count in sorted(counts.items()):
        print(f"{group:34}{count['worse']:4} of {count.total() - count['skipped'] - count['masked']:3} worse")
    total = sum(counts.values(), Counter())
    compared = total.total() - total["skipped"] - total["masked"]
    percent = 100 * total["worse"] / max(compared, 1)
    rest = f"{total['masked']} masked, {total['skipped']} skipped"
    rest = f"{total['adds']} add a finding" if options.corpora else rest
    figures = f"{percent:.1f}%; {rest}; seed {options.seed}"
    print(f"{total['worse']} of {compared} answers are worse with all logs ({figures})")
    return 2 if not compared else total["worse"] > options.max_failing * compared
