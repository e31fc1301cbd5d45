"""The part of the `plan` check that asks whether the steps suit the input."""

import re

from .cases import Answer
from .common import FILE_STEM, words
from .pasted import on_windows

LINUX_COMMAND = re.compile(
    r"(?:^|[`|;&(] *)(?:sudo|systemctl|journalctl|resolvectl|timedatectl|coredumpctl|getent|dmesg|iptables|chown|chmod"
    r"|apt|apt-get|dnf|grep|sed|awk|ss|nc|df|dig|ip) ",
    re.M,
)
FILE_AS_HOST = re.compile(
    r"(?:\b(?:ssh|ping|dig|nslookup|nc|getent a?hosts|-connect|-servername)(?: [-+]\w+)* |https?://)"
    r"'?(?:/\w|[\w.-]+\.(?:log|txt|json|ya?ml|pem|jwt|db|go|c)\b(?!\.\w))"
)
# A rule's name for a match means something to an operator only if it is one of these.
OPERATORS_NOUNS = {
    "controller",
    "router",
    "service",
    "identity",
    "peer",
    "member",
    "leader",
    "node",
    "link",
    "host",
    "client",
}


def internal_names(rule):
    """Return the placeholders that would expose a rule's references, such as dial-ingress for {dial.ingress}."""
    references = re.findall(r"[{,]([a-z][\w-]*)\.([a-z][\w-]*)", str(rule))
    return {f"{match}-{value}" for match, value in references if match not in OPERATORS_NOUNS}


def linux_commands(answer):
    """Yield the steps for a Windows host that need Linux."""
    for step in answer.lead["remediation"] if answer.lead else []:
        command = step.get("command", "")
        is_elsewhere = re.search("controller|router|hosting|server|holds the CA", step.get("machine", ""))
        if not is_elsewhere and LINUX_COMMAND.search(f"{command}\n{step['do']}\n{step.get('expect', '')}"):
            yield "Linux command", command or step["do"]


def wrong_subjects(case, steps):
    """Yield what an answer says about another platform, a host that is a file, or a value that only a rule knows."""
    text = case.failing.text
    if case.program.name == "windows":
        yield from linux_commands(case.failing)
    elif case.rule.get("program") == "sdk-c" and isinstance(case.failure.record, tuple):  # it runs on every platform
        yield from linux_commands(Answer(case, "windows", on_windows(case.failure.record)))
    for step in steps:
        command, machine = step.get("command", ""), step.get("machine", "")
        if FILE_AS_HOST.search(command) or FILE_STEM in machine:
            yield "file as host", f"{machine}: {command}"
    if match := re.search(rf"\b(?:[Oo]n|ssh)\s+{FILE_STEM}|.*{FILE_STEM}(?!\.(?:log|txt)).*", text):
        yield "file as host", " ".join(match[0].split())
    internal = internal_names(
        [rules.get(d["id"]) for rules in case.pack.values() for d in case.failing.report["diagnoses"]]
    )
    for placeholder in dict.fromkeys(re.findall(r"<[\w. -]+>|\$\{[A-Z_]+", text)):
        name = words(placeholder).replace(" ", "-").removeprefix("my-")
        if name in internal or re.match(r"(dial|fact|[a-z])-|(in|e)gress$", name):
            yield "internal name", placeholder
