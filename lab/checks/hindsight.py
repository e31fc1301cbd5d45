"""Check that zlog still knows the cause of a fault after its repair. No labels are needed.

  cause       What leads the answer just before a repair, after two minutes of failures, is still named for the whole
              logs. A finding counts, and so does a note with its title or its error. The verdict may be healthy.
              "unnamed" means that no finding or short outage covers that time, and "replaced" that another one does.
  supervisor  systemd's lines do not take the lead with a bare exit, and add no such incident.

It checks one short outage of each kind in lab/network, and the cases of each CORPUS. --keep saves the generated logs.
Of case.yaml, only the times of the repairs are read. Without them, zlog's own times are used. Read a failure before
you act on it: the whole logs can have a better answer under another ID.
Exit status: 1 if any check fails.
"""

import collections
import contextlib
import json
import re
import runpy
import sys
import tempfile
from datetime import datetime, timedelta
from pathlib import Path

import yaml
from netgen import model, scenario

from harness import LAB, LabError, cli, corpus
from harness.zlog import headline, incidents

CHECKS = ("cause", "supervisor")
MODULES = ("outages", "subtle", "cascades", "everyday", "edits", "restarts", "rollouts")
LABELS = {"case.yaml", "case.md", "expect.json", "truth.json", "check", "README.md"}
BARE_EXITS = {"service-ended-with-error", "service-not-running", "service-restarts-endlessly", "service-start-limit"}
SYSTEMD = re.compile(rb" systemd\[\d+\]: ")
SECOND, MINUTE = timedelta(seconds=1), timedelta(minutes=1)

parse_time = datetime.fromisoformat


def inputs(case):
    return sorted(path for path in case.iterdir() if path.name not in LABELS)


def diagnose(zlog, case, *flags):
    """Return the JSON report, with the default answer as `text`."""
    with tempfile.TemporaryDirectory() as directory:
        out = Path(directory, "report.json")
        done = zlog.run("-o", "text", "-o", out, *flags, *(path.name for path in inputs(case)), cwd=case)
        if not out.exists():
            print(f"no report\t{case.name}\t{done.stderr.strip()[:100]}", file=sys.stderr)
            return {"diagnoses": [], "sources": [], "text": ""}
        return json.loads(out.read_text()) | {"text": " ".join(done.stdout.split())}


def cut_times(case, report):
    """Return the times just before each repair."""
    path = case / "case.yaml"
    label = yaml.safe_load(path.read_text()) if path.exists() else {}
    if label.get("basis") == "generated":
        return [parse_time(d["until"]) - 2 * SECOND for d in label.get("details", []) if d["until"]]

    repairs = [step[:8] for step in label.get("steps", []) if re.match(r"\d\d:\d\d:\d\d repair ", str(step))]
    if repairs and report["sources"]:
        return [parse_time(f"{report['sources'][0]['first'][:10]}T{time}Z") - SECOND for time in repairs]

    ends = [
        d["occurrences"][-1]["last"] for d in incidents(report) if d.get("status") == "over" and d.get("occurrences")
    ]
    ends += [outage["last"] for outage in report.get("short_outages", [])]
    if not ends and (report.get("interruptions") or {}).get("longest_ms", 0) > 120_000:
        ends = [report["interruptions"]["last"]]
    return [parse_time(end) - 15 * SECOND for end in ends[:3] if end]


def overlaps(first, last, start, end):
    return bool(first) and parse_time(first) <= end + MINUTE and parse_time(last) >= start - MINUTE


def signatures(finding):
    return {finding["id"], *(line["signature"] for line in finding["evidence"])}


def is_same_cause(before, after):
    if any(before.get(key) and after.get(key) == before[key] for key in ("id", "fault", "error")):
        return True
    return before["id"].startswith("dial-") and after["id"] == before["id"].replace("dial-", "host-")


def check_cause(zlog, case, whole):
    seen = set()
    for cut in cut_times(case, whole):
        before = diagnose(zlog, case, "--until", cut.strftime("%Y-%m-%dT%H:%M:%SZ"))
        lead = next((d for d in incidents(before) if d.get("status") == "ongoing" and d.get("from")), None)
        if not lead or (lead["id"], lead["from"]) in seen or cut - parse_time(lead["from"]) < 2 * MINUTE:
            continue
        seen.add((lead["id"], lead["from"]))
        if lead.get("layer") == "dial" and not lead.get("fault"):  # it named no cause either
            continue

        start = parse_time(lead["from"])
        findings = [
            d
            for d in whole["diagnoses"]
            if d["role"] != "consequence"
            and any(overlaps(o["from"], o.get("until") or o["last"], start, cut) for o in d.get("occurrences", []))
        ]
        notes = [o for o in whole.get("short_outages", []) if overlaps(o["first"], o["last"], start, cut)]
        is_noted = any(o["signature"] in signatures(lead) and o.get("because") for o in notes)
        is_found = is_noted or any(is_same_cause(lead, d) for d in findings)
        words = [lead["title"], *headline(lead).split(": ")[1:]]
        is_mentioned = any(re.sub(r" \(.*", "", text).lower() in whole["text"].lower() for text in words)
        instead = [headline(d) for d in findings if d["severity"] != "info"] + [o["signature"] for o in notes]
        if is_found or is_mentioned:
            yield None
        elif instead:
            yield f"replaced\tuntil {cut:%FT%TZ}: {headline(lead)}\tlater: {instead[0]}"
        else:
            yield f"unnamed\tuntil {cut:%FT%TZ}: {headline(lead)}"


def check_supervisor(zlog, case, whole):
    files = {path.name: path.read_bytes() for path in inputs(case) if path.is_file()}
    if not any(SYSTEMD.search(data) and b"Main process exited" in data for data in files.values()):
        return
    bare = [d for d in incidents(whole) if d["id"] in BARE_EXITS]
    if not bare:
        yield None
        return

    with tempfile.TemporaryDirectory() as directory:
        for name, data in files.items():
            lines = [line for line in data.splitlines(keepends=True) if not SYSTEMD.search(line)]
            Path(directory, name).write_bytes(b"".join(lines))
        without = incidents(diagnose(zlog, Path(directory)))
    lost = [d for d in without if d["id"] not in {other["id"] for other in incidents(whole)}]
    if lost:
        yield f"vaguer\twithout systemd: {headline(lost[0])}\twith: {headline(bare[0])}"
    else:
        yield f"split\t{headline(bare[0])}" if without else None


def generate_outages(options):
    """Yield four hours of a network for each kind of incident that can end, with a short outage in the middle."""
    lab = LAB / "network"
    generate = runpy.run_path(str(lab / "gen-network"))["generate"]

    if options.extra:
        scenario.KINDS.clear()
    for module in options.extra or [lab / f"{name}.py" for name in MODULES]:
        runpy.run_path(str(module))

    def create_network(net, *options, create=model.Network.__init__):
        create(net, *options)
        net.end = net.start + 4 * model.HOUR

    def choose_window(window, shortest, longest, can_end=True):
        if not can_end:
            raise scenario.UnsuitableNetworkError
        window.ongoing, window.start = False, window.earliest + 2 * model.HOUR
        window.end = window.start + minutes * model.MINUTE
        return window.start, window.end

    model.Network.__init__, scenario.Window.__call__ = create_network, choose_window
    generate.__globals__["MAX_ATTEMPTS"] = 4
    for minutes in map(int, options.minutes.split(",")):
        for name, kind in scenario.KINDS.items():
            if not name.startswith("harmless"):
                with contextlib.suppress(SystemExit, ValueError):  # this kind needs a longer outage
                    yield generate(options.out / f"{minutes}-minutes", options.seed, [kind], False, None)


def results(options):
    """Yield the check, the group, the case and the failure, which is None for a pass."""
    checks = {"cause": check_cause, "supervisor": check_supervisor}
    cases = [case for root in corpus.directories(options) for case in sorted(root.iterdir()) if case.is_dir()]
    for case in cases + list(generate_outages(options)):
        whole = diagnose(options.zlog, case)
        for name in options.check or CHECKS:
            for failure in checks[name](options.zlog, case, whole):
                yield name, case.parent.name, case.name, failure


def add_options(parser):
    parser.add_corpora("a directory or archive of cases")
    parser.add_shared("zlog", "seed", "keep")
    parser.add_checks(CHECKS)
    parser.add_argument("--minutes", default="4,8", metavar="LIST", help="of the outages (default: %(default)s)")
    parser.add_argument("--extra", action="append", type=cli.existing, metavar="PATH", help="take only its kinds")


def main(options):
    tried, failed = collections.Counter(), collections.Counter()
    for check, group, case, failure in results(options):
        tried[check, group] += 1
        if failure:
            failed[check, group] += 1
            print(check, f"{group}/{case}", failure, sep="\t", flush=True)
    if not tried:
        raise LabError("nothing was checked")

    for key in sorted(tried):
        print(f"  {key[0]:<11}{key[1]:<14}{failed[key]:>4} of {tried[key]} fail")
    print(f"{failed.total()} of {tried.total()} checks fail")
    return bool(failed)
