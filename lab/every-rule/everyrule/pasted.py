"""The output of the CLI, Windows, zrok and deployments, which arrives as a few pasted lines."""

import re
from dataclasses import dataclass

from .common import EPOCH, NIL_POINTER, as_list
from .failures import Failure, fill, value_of
from .records import go_crash

TIME = EPOCH.isoformat(timespec="milliseconds") + "Z"


@dataclass
class Source:
    """What printed the pasted lines."""

    name: str
    node: str = ""  # no line names a host


def source_of(rule):
    """Return the source of a rule's pasted lines, or None."""
    if "windows" in rule["path"]:
        return Source("windows")
    if rule.get("program") in ("cli", "zrok", "deployment"):
        return Source(rule["program"])
    if rule["id"].startswith("package-"):
        return Source("deployment")
    return Source("cli") if rule["path"].startswith("pack/cli/") else None


def pasted_line(entry, rule, source):
    """Return a text with the prefix that its source prints."""
    text = entry["text"]
    message = fill(text, entry.get("values", ()))
    if source.name == "windows":
        level = "WARN" if rule["severity"] == "warning" else "ERROR"
        if "bug" in rule or re.search(r"%s\(|\(%s", text):  # the tunneler's own, with a C error code
            return f"[{TIME}] {level:>7} ziti-edge-tunnel:windows-service.c:120 on_event() {message}"
        return f"[{TIME}] {level:>5}\tZitiUpdateService.UpdateService\t{message}"
    if "systemd" in rule["path"]:
        if message.startswith("status="):
            message = "Main process exited, code=exited, " + message
        return f"{EPOCH:%b %d %T} edge7 systemd[1]: ziti-router.service: {message}"
    if rule["id"].startswith("pod-") and not text.lower().startswith("reason:"):
        return f"{value_of('namespace')}   2m   Warning   Failed   pod/{value_of('pod')}   {message}"  # get events -A
    if re.match(r"(?i)\W*(error|warn|fatal|panic)\w*\]?:", message):
        return message
    if source.name == "zrok":
        return "[ERROR]: " + message
    return ("error: " if source.name == "cli" else "Error: ") + message


def pasted_crash(rule, source):
    frames, message = as_list(rule["frames"]), rule.get("panic", "")
    if source.name != "windows":
        return go_crash(message or NIL_POINTER, frames, "zrok" if source.name == "zrok" else "ziti")
    exception = f"{message or 'System.InvalidOperationException'}: Invalid state."
    head = f"[{TIME}] ERROR\tZitiDesktopEdge.App\tunhandled exception\t{exception}"
    return "\n".join([head, *(f"   at {frame}(Object sender)" for frame in frames)])


def pastes_of(rule, source):
    """Return the ways to paste a rule's failure."""
    found = [Failure(sample, "sample") for sample in as_list(rule.get("samples", {}).get("match"))]
    if "frames" in rule:
        return [*found, Failure(pasted_crash(rule, source), "frames", is_crash=True)]
    for entry in as_list(rule.get("texts")):
        entry = entry if isinstance(entry, dict) else {"text": entry}
        if " " in entry["text"] and not entry.get("generic"):  # a bare code or common words need their context
            found.append(Failure(pasted_line(entry, rule, source), "text"))
    return found


def on_windows(record):
    """Return a record of the C SDK after lines that only the tunneler for Windows logs."""
    identity = r"C:\Windows\system32\config\systemprofile\AppData\Roaming\NetFoundry\laptop-42.json"
    startup = [
        ("INFO", "ziti-edge-tunnel:tun.c:194 tun_open() Wintun v0.14 loaded"),
        ("INFO", f"ziti-edge-tunnel:ziti-edge-tunnel.c:420 load_id_cb() identity[{identity}] loaded"),
    ]
    return [f"[{TIME}] {level:>7} {text}" for level, text in [*startup, record]]
