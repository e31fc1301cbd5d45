"""The rules of a checkout, and the program that each belongs to."""

import re
from pathlib import Path

import yaml

from .common import as_list
from .logs import programs

INHERITED = {"title", "category", "severity", "finding", "harmless-note", "bug", "causes", "steps"}  # by same-as


def load_pack(root):
    """Return the signatures and the diagnoses of a checkout, by ID."""
    pack = {"signatures": {}, "diagnoses": {}}
    for path in [*sorted(root.glob("pack/*/*.yaml")), root / "rules.yaml"]:
        document = yaml.load(path.read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))
        for kind, rules in pack.items():
            rules.update({r["id"]: {**r, "path": str(path.relative_to(root))} for r in document.get(kind) or []})
    for rule in pack["signatures"].values():
        original = pack["signatures"].get(rule.get("same-as"), {})
        for key in INHERITED & original.keys():
            rule[key] = {**original[key], **rule.get(key, {})} if key == "bug" else rule.get(key, original[key])
    return pack


def is_finding(rule):
    reported = "texts" in rule or "frames" in rule or "harmless-note" not in rule
    return rule["severity"] != "info" and rule.get("finding", reported)


def program_of(rule):
    """Return the long-running program whose own log has the rule's lines, or None."""
    name = rule.get("program")
    if re.search("pack/(windows|cli)/", rule["path"]) or re.search("android|apple|desktop", rule["id"]):
        return None
    enrolls = rule.get("operation", "").startswith("enroll") and name != "controller"
    if enrolls or rule["id"].startswith(("package-", "router-side-enroll")):  # a command or a script
        return None
    if name in (None, "common"):
        name = "controller" if re.search("go-panics|^rules", rule["path"]) else Path(rule["path"]).parent.name
        name = name if name in ("controller", "router") else None
    if name == "controller" and re.search(
        "raft|peer|cluster|snapshot", f"{rule['path']} {rule['id']} {rule.get('samples')}"
    ):
        name = "member"
    return programs().get({"sdk": "tunnel", "sdk-c": "edge-tunnel"}.get(name, name))


def is_excused(rule, failure):
    """Report whether the rule itself declares this line harmless, or leaves it to another rule."""

    def literals(value):
        if isinstance(value, dict) and "not" in value:
            return []
        if isinstance(value, (dict, list)):
            return [x for item in (value.values() if isinstance(value, dict) else value) for x in literals(item)]
        return [str(value)]

    conditions = [entry["when"] for entry in as_list(rule.get("harmless")) if set(entry) == {"when"}]
    if failure.origin != "sample":
        conditions.append(rule.get("unless", []))
    return any(text in str(failure.record) for text in literals(conditions))
