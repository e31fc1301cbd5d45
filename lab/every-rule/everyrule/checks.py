"""The checks. Each yields (kind, detail) for every failure, or raises NotApplicable."""

import re
import shutil

from .cases import Answer, NoAnswer
from .common import INNER_WORD, MINUTE, as_list, words
from .failures import unknown_crashes
from .pack import program_of
from .subjects import wrong_subjects


class NotApplicable(Exception):
    pass


def require(condition):
    if not condition:
        raise NotApplicable


def wins(case):
    require(case.failure.origin != "invented")
    rule, report, lead = case.rule, case.failing.report, case.failing.lead
    bug = rule.get("bug", {})
    shares_text = bug.get("conclusive") is False and "frames" not in rule  # the line's ordinary rule decides
    if not lead:
        depends = any({"without", "when", "times"} & set(entry) for entry in as_list(rule.get("harmless")))
        may_be_noted = "harmless-note" in rule or case.failure.level == "info"  # such as failed logins, or a restore
        require(not (shares_text or depends or may_be_noted and report["diagnoses"]))
        yield ("green check" if report["verdict"] == "healthy" else "no finding"), case.failing.headline
    elif lead["id"] != rule["id"]:
        # Another rule is equivalent if it quotes the line, unless it only says that the process ended.
        leader = case.pack["diagnoses"].get(lead["id"]) or case.pack["signatures"].get(lead["id"])
        if not leader or not any(case.failure.is_in(line.get("text", "")) for line in lead["evidence"]):
            yield "cause lost", lead["id"]
        elif bug and not shares_text and "/platform/" in leader["path"] and bug["issue"] not in case.failing.text:
            yield "bug not named", lead["id"]
        elif (
            not bug and case.failure.is_crash and "process-exit" in leader["path"] and "/platform/" not in rule["path"]
        ):
            yield "cause lost", lead["id"]


def crash(case):
    def mentions(text):
        ended = (
            r"crash|panic|fatal|abort|halt|\bexit|terminated|segv|segmentation|assertion|rotate.ledger|stopped running"
        )
        not_started = r"(cannot|(did|does|could|will) not|(fail|refus|unabl)\w* to) start|startup"
        return len(re.findall(f"{ended}|{not_started}", words(text)))

    require(case.failure.origin != "dump")
    answer, earlier, what = case.failing, 0, "its own"
    if not case.failure.is_crash:
        require(not case.failure.at_startup)
        answer = Answer(case, "crash", case.log().fail(unknown_crashes(case.program)[case.crash]).lines)
        earlier, what = mentions(case.failing.text), case.crash
    text = answer.text
    if answer.headline.startswith("✔") or not mentions(text) and answer.report["verdict"] == "healthy":
        yield "green check", f"{what}: {answer.headline}"
    elif mentions(text) <= earlier and (not earlier or answer.headline == case.failing.headline):
        yield ("exit not mentioned" if case.failure.is_crash else "hidden by an error"), f"{what}: {answer.headline}"


def recovers(case):
    lead = case.failing.lead
    require(lead and not case.is_lasting)
    status, fate = case.recovered.status, case.recovered.follow_up["fate"]
    agreeing = {"over": ("mended", "was-over"), "ongoing": ("still-there",)}.get(status, ("too-early",))
    if status == "ongoing":
        require(not case.rule["id"].startswith("peer-"))  # the healthy run does not show that peer again
        yield "still ongoing", case.recovered.lead["id"]
    elif status != "over" and case.failure.is_crash:
        yield "crash never ends", case.recovered.lead["id"]
    elif fate not in agreeing:
        yield "--after disagrees", f"the status is {status}, but --after says {fate}"
    if lead["status"] == "over":
        yield "resolved while failing", lead["id"]
    elif lead["status"] == "ongoing":
        log = case.log() if case.failure.at_startup else case.log().start(MINUTE)
        futile = Answer(case, "futile", log.fail(case.failure).lines)
        if not any(d["status"] == "ongoing" for d in futile.report["diagnoses"]):
            yield "futile restart ends it", futile.headline


def confirms(case):
    is_provable = "--after" in case.failing.text or "has stayed up" in words(case.failing.text)
    require(case.failing.lead and is_provable and not case.is_lasting)
    result = case.fresh.follow_up
    if result["fate"] in ("mended", "was-over"):
        return
    wait = result.get("wait", result["fate"])
    awaited = [
        rule for rule in case.pack["signatures"].values() if rule["severity"] == "info" and rule["title"] in wait
    ]
    writers = [program_of(rule) for rule in awaited]
    if writers and all(writer and writer.unit != case.program.unit for writer in writers):
        yield "waits for another program", wait
    elif awaited or re.search(r"[:`\"]", wait):  # it names a message or a command
        return
    elif case.failure.is_crash or case.recovered.status == "over":
        yield "nothing can confirm", wait


def position(step, text):
    """Return where a step appears in the words of an answer, or -1. The answer may rephrase its beginning."""
    own = words(step["do"])
    if condition := words(step.get("case", "")):  # it is printed once, and a host may follow it
        if condition not in words(text):
            return -1
        own = own.partition(condition)[2] or own
    own = own.split()
    return max(words(text).rfind(" ".join(part)) for part in (own[:9], own[1:10], own[-9:]) if part)


def blanks(command):
    """Return the values that a command leaves to the reader: routerid and router for <router-id> or MY_ROUTERID."""
    names = {re.sub("[-_]", "", name).lower() for name in re.findall(r"(?:<|\$\{MY_)([\w-]+)[>:]", command)}
    return names | {name.removesuffix("id") for name in names}


def plan(case):
    lead, text = case.failing.lead, case.failing.text
    require(lead and lead["remediation"])
    steps = [step for step in lead["remediation"] if not step.get("recipe")]  # the parts of a procedure may be omitted
    shown = [step for step in steps if position(step, text) >= 0]
    hidden = [step for step in steps if step.get("purpose") == "repair" and step not in shown]
    if steps and not shown and len(steps) == len(lead["remediation"]):
        yield "no steps", case.failing.headline
    elif hidden and shown:
        body = words(re.split(r"^Run with ", text, flags=re.M)[0])  # the footer excuses nothing
        end = position(shown[-1], text) if shown[-1].get("purpose") == "confirm" else None
        before = body[position(shown[0], text) : end]
        before = re.sub(r"\d+ steps which verbose shows", "", before)  # that excuses only the parts of its own step
        if not re.search(
            r"(more|further|other|remaining) (\w+ )?(step|repair)|verbose (for|shows|lists|to see)",
            before,
        ):
            yield "repair skipped", hidden[0]["do"]
    known = case.failure.value_names
    for step in shown:
        command = f"{step.get('command', '')} {step.get('write', '')}".strip()
        if "validate router-" in command and case.program.name == "router" and "router" in blanks(command):
            yield "placeholder", f"the startup line has the router's ID: {command}"
        for name in sorted(known & blanks(command)):
            yield "placeholder", f"the line has the {name}: {command}"
        if re.search("<unit>|MY_UNIT", command) and case.unit and case.program.name != "tunnel":
            yield "placeholder", f"the unit is {case.unit}: {command}"
        for unit in re.findall(r"(?:journalctl|systemctl)[^|;]*? ziti-(controller|router|edge-tunnel)\b", command):
            is_here = step.get("machine", "") in ("", case.program.node)
            is_named = re.search({"edge-tunnel": "tunnel|client|hosting"}.get(unit, unit), step["do"], re.I)
            if case.unit not in ("", "ziti-" + unit) and is_here and not is_named:
                yield "another program's unit", command
    yield from wrong_subjects(case, shown)


def inner(case):
    require(case.open_failure)
    answer = (
        case.failing if case.open_failure is case.failure else Answer(case, "inner", case.log(case.open_failure).lines)
    )
    require(answer.lead)
    if INNER_WORD not in answer.opening:
        yield "error not quoted", answer.headline


CHECKS = {check.__name__: check for check in (wins, crash, recovers, confirms, plan, inner)}


def run_checks(case, names, keep):
    """Return the failures of each check that applies to a case."""
    results = {}
    for name in names:
        try:
            require(not case.is_pasted or name in ("wins", "plan"))
            results[name] = list(CHECKS[name](case))
        except NotApplicable:
            pass
        except (NoAnswer, KeyError) as error:
            results[name] = [("no answer", str(error))]
    if not keep:
        shutil.rmtree(case.directory, ignore_errors=True)
    return results
