"""The lines with which a long-running program logs a rule's failure."""

import json
import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from .common import C_LINE, HOME, INNER_ERROR, NIL_POINTER, VERB, as_list, words
from .records import c_crash, go_crash, go_record, go_stack

# The value of a field or a format verb, by the field's name or the word before the verb.
VALUES = [
    ("err(or)?|reason|cause", INNER_ERROR),
    ("service(name)?", "billing"),
    ("identity(name)?", "laptop-42"),
    ("url|ctrl|controller|issuer", "https://ctrl.corp.example:1280"),
    ("host(name)?|domain", "app.corp.example"),
    ("addr(ess)?|endpoint|remote", "10.7.1.44:8441"),
    ("namespace", "site-seven"),
    ("pod", "ziti-router-7"),
    ("ip", "10.7.1.44"),
    ("port", "8441"),
    ("file|path|dir(ectory)?", "/etc/ziti/site7"),
    ("ztx|ch|index|count|attempt", "1"),
    ("conn", "1.7/Qm3x/Connecting"),
]


@dataclass
class Failure:
    record: object
    origin: str  # sample, statement, text, frames, dump or invented
    is_crash: bool = False
    at_startup: bool = False
    in_config: bool = False  # a controller loads its configuration before it logs its banner

    @property
    def level(self):
        if isinstance(self.record, str):
            return "fatal"
        return self.record["level"] if isinstance(self.record, dict) else self.record[0].lower()

    @property
    def value_names(self):
        """The names of the values that were filled in: the key of a field, or the word before the value."""
        record = str(self.record)
        labels = re.findall(r"([A-Za-z]+)\W{1,4}?(?=([\w/][^\s'\])]*))", record)
        named = {label.lower() for label, value in labels if value.rstrip(":,.") == value_of(label)}
        unlabeled = ("service", "identity", "host", "port", "namespace")
        return named | {name for name in unlabeled if value_of(name) in record}

    def is_in(self, text):
        record = self.record
        message = record["msg"] if isinstance(record, dict) else record if isinstance(record, str) else record[1]
        return any(words(line)[:40] in words(text) for line in message.splitlines() if words(line))


def value_of(name):
    return next((value for pattern, value in VALUES if re.search(f"(?:{pattern})$", name.lower())), "k7Qw2")


def fill(text, names=()):
    """Fill in a format string, whose verbs may have names. One that ends a sentence about a failure is its error."""
    names = iter(names)

    def replace(verb):
        if (name := next(names, "_")) != "_":
            return value_of(name)
        before, after = text[: verb.start()], text[verb.end() :]
        if verb[0][-1] in "duxXif":
            return "7"
        is_error = re.search(r"(?i)(fail|error|unable|cannot|could not).*(: | \(|%d/|%d\()$", before)
        if is_error and after in ("", ")"):
            return INNER_ERROR
        return value_of(re.sub(r"[\W_]+$", "", before))

    return VERB.sub(replace, text)


def unknown_crashes(program):
    """Return crashes that no rule about a specific bug knows, by name."""
    if program.is_c:
        records = {
            "segfault": "Segmentation fault (core dumped)",
            "backtrace": c_crash("Segmentation fault", ["ziti_rotate_ledger"]),
            "assertion": "ziti-edge-tunnel: library/ledger.c:88: rotate_ledger: Assertion `n > 0' failed.",
        }
    else:
        frames = [program.package + ".(*Ledger).Rotate"]
        records = {
            "nil-pointer": go_crash(NIL_POINTER, frames),
            "index": go_crash("index out of range [3] with length 3", frames),
            "map-write": go_crash("concurrent map", frames),
            "fatal": go_record("fatal", "unable to rotate ledger", program.package + "/ledger.go"),
        }
    return {name: Failure(record, "invented", is_crash=True) for name, record in records.items()}


def from_frames(rule, program):
    frames, message = as_list(rule["frames"]), rule.get("panic", "")
    if program.is_c and not message and rule["severity"] != "critical":  # a hang, as a debugger shows it
        return Failure(
            c_crash("", frames).replace("SIGSEGV, Segmentation fault", "SIGINT, Interrupt"), "dump", is_crash=True
        )
    if program.is_c:
        return Failure(c_crash(message, frames), "frames", is_crash=True)
    if rule["severity"] == "critical":
        return Failure(go_crash(message or NIL_POINTER, frames), "frames", is_crash=True)
    if "panic(" in frames or re.search("nil pointer|range|interface", message):  # the API's handler recovers from it
        stack = go_stack(dict.fromkeys(["debugz.GenerateLocalStack", "panic(", *frames, "controller/api.serve"]))
        msg = f"panic caught by timeout next: {message or NIL_POINTER}\n{stack}"
        return Failure(go_record("error", msg, "controller/api/timeouts.go"), "frames")
    stack = go_stack(frames, f"{message or 'semacquire'}, 25 minutes")  # a hang, which only a dump shows
    return Failure(f"SIGQUIT: quit\nPC=0x47a3c1 m=0 sigcode=0\n\n{stack}", "dump", is_crash=True)


def from_sample(sample, program):
    if program.is_c:
        match = C_LINE.fullmatch(sample)
        return match and Failure((match[2], match[3]), "sample")
    if sample.startswith(("panic: ", "fatal error: ", "runtime: ", "unexpected fault")):
        return Failure(sample, "sample", is_crash=True, at_startup="goroutine 1 [" in sample)
    if sample.startswith("{") and "\n" not in sample and {"level", "msg"} <= (record := json.loads(sample)).keys():
        return Failure(
            record, "sample", record["level"] in ("fatal", "panic"), record["msg"].startswith("error starting")
        )
    return None


@cache
def statements():
    """Return the level, source and fields with which OpenZiti logs the pack's texts, where those are known."""
    rows = map(json.loads, (HOME / "statements.jsonl").read_text().splitlines())
    return [(VERB.sub("%s", row["format"]), row) for row in rows]


def from_text(entry, rule, program):
    entry = entry if isinstance(entry, dict) else {"text": entry}
    text, file, names = entry["text"], entry.get("file", ""), entry.get("values", ())
    level = entry.get("level") or ("warning" if rule["severity"] == "warning" else "error")
    is_code = " " not in text or file.endswith("errors.c") and len(text) < 14
    if is_code or "panic" in rule or level in ("debug", "trace", "verbose"):
        return None  # a bare code or one part of a crash is no line, and the healthy logs are at info level
    if program.is_c:
        source = f"{'ziti-sdk' if rule['program'] == 'sdk-c' else 'ziti-edge-tunnel'}:{Path(file).name or 'ziti.c'}"
        message = f"{source}:120 on_event() {fill(text, names)}"
        return Failure((level.upper().replace("WARNING", "WARN"), message), "text")
    prefix, roots = VERB.sub("%s", text), (*program.rule_programs, "common", "ziti")
    rows = [
        r for form, r in statements() if form.startswith(prefix) and file in r["file"] and r["file"].startswith(roots)
    ]
    if not rows:
        record = go_record(level, fill(text, names), file or program.package + "/impl.go")
        return Failure(record, "text", is_crash=level in ("fatal", "panic"))
    row = min(rows, key=lambda r: len(r["format"]))
    keys = row.get("keys", []) + (["error"] if row.get("error") else [])
    record = go_record(row["level"], fill(row["format"], names), row["file"], row["func"], row["line"])
    return Failure({key: value_of(key) for key in keys} | record, "statement", row["level"] in ("fatal", "panic"))


def failures_of(rule, program):
    """Return the ways to log a rule's failure."""
    found = [from_sample(sample, program) for sample in as_list(rule.get("samples", {}).get("match"))]
    if "frames" in rule:
        found.append(from_frames(rule, program))
    else:
        found += [from_text(text, rule, program) for text in as_list(rule.get("texts"))]
    found = [failure for failure in found if failure]
    operation = rule.get("operation", "")
    starts = re.match("start|load|listen|open or|set up", operation) or re.search("startup|config", rule["path"])
    for failure in found:
        stops = rule["severity"] == "critical" and failure.level == "error"
        failure.at_startup |= bool(starts) and (failure.is_crash or stops)
        loads = re.search("controller/config|error starting ziti-c", str(failure.record)) or rule["id"].startswith(
            "config-"
        )
        failure.in_config = bool(loads) and program.unit == "ziti-controller"
    return found


def version_of(rule, program, failure):
    """Return a version that logs the failure and, if it is a bug, has it."""
    bug = rule.get("bug", {})
    if bug.get("since"):
        return bug["since"]
    if bug.get("fixed"):
        major, minor, patch = map(int, re.findall(r"\d+", as_list(bug["fixed"])[0])[:3])
        return f"{major}.{minor}.{patch - 1}" if patch else f"{major}.{minor - 1}.0" if minor else f"{major - 1}.6.8"
    if match := re.match(r">=(2[\d.]*)|<", rule.get("versions", "")):
        return (match[1] + ".0")[:5] if match[1] else "1.1.15"
    if program.is_c:
        return "1.16.1"
    return "1.6.8" if failure.origin == "sample" and "ziti/v2/" not in str(failure.record) else "2.0.3"
