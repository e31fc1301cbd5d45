"""Log records and crashes, as the programs print them."""

import os
import re

from .common import NIL_POINTER

MODULES = {  # by the first element of a frame; all others are in the ziti module
    "edge": "edge",
    "fabric": "fabric",
    "channel": "channel/v4",
    "channel2": "foundation/channel2",
    "xweb": "xweb/v2",
    "boltz": "storage/boltz",
    "goroutines": "foundation/v2/goroutines",
    "debugz": "foundation/v2/debugz",
    "util": "foundation/util",
    "x509claims": "x509-claims/x509claims",
    "logcontext": "fabric/logcontext",
    "xgress": "sdk-golang/xgress",
    "edge-apis": "sdk-golang/edge-apis",
}


def go_record(level, msg, file, func="run", line=120, **fields):
    path = "github.com/openziti/ziti/" + file
    return {**fields, "level": level, "msg": msg, "file": f"{path}:{line}", "func": f"{os.path.dirname(path)}.{func}"}


def go_stack(frames, state="running", product="ziti"):
    out = [f"goroutine 71 [{state}]:"]
    for frame in frames:
        if not frame[0].isalnum():  # the rule leaves the package open
            frame = "common" + ("." if frame[0] == "(" else "") + frame
        head = re.match(r"[\w-]+", frame)[0]
        module = "sdk-golang/ziti" if frame.startswith("ziti.") else MODULES.get(head, f"{product}/{head}")
        name = "github.com/openziti/" + module + frame[len(head) :]
        directory = re.match(r".*/[^.]*", name)[0]
        if frame == "panic(":
            name, directory = "panic", "runtime"
        elif head == "main":
            name = frame
        out += [f"{name}(0xc0012a4000)", f"\t{directory}/impl.go:210 +0x5c"]
    return "\n".join(out)


def go_crash(message, frames, product="ziti"):
    if message == NIL_POINTER or "SIGSEGV" in message:
        head = f"panic: runtime error: {NIL_POINTER}\n"
        head += "[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x1c0f]"
    elif message.startswith("unexpected fault"):
        head = "unexpected fault address 0x7f48f020d000\nfatal error: fault"
    elif message.startswith(("concurrent map", "stack overflow")):
        head = "fatal error: " + re.sub("map$", "map writes", message)
    else:
        head = "panic: " + ("runtime error: " if "out of range" in message else "") + message
    return f"{head}\n\n{go_stack(frames, product=product)}"


def c_crash(message, frames):
    head = "Program received signal SIGSEGV, Segmentation fault."
    if message == "Bus error":
        head = "Program received signal SIGBUS, Bus error."
    elif message not in head:
        head = message.replace("double free detected", "free(): double free detected in tcache 2")
        head += "\nProgram received signal SIGABRT, Aborted."
    calls = [
        f"#{i}  0x000055d0c3c1a2b4 in {frame} () at library/ziti.c:310" for i, frame in enumerate(frames + ["uv_run"])
    ]
    return "\n".join([head, *calls])
