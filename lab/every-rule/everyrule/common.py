"""The constants and helpers that the modules share."""

import re
from datetime import datetime
from pathlib import Path

HOME = Path(__file__).resolve().parent.parent
EPOCH = datetime(2026, 11, 23, 6)
MINUTE, HOUR = 60, 3600
LEAD_IN, FAILING, RECOVERY, INTERVAL = 40 * MINUTE, 40 * MINUTE, 3 * HOUR, 30
FILE_STEM = "ticket77"  # of every input, so that an answer cannot take it for the name of a host
INNER_WORD = "quarantined"
INNER_ERROR = f"sync ledger for tenant 4821: shard 7 is {INNER_WORD}"
NIL_POINTER = "invalid memory address or nil pointer dereference"
VERB = re.compile(r"%[-+#.*\d]*(?:ll?|z)?[a-zA-Z]")
C_LINE = re.compile(r"\(\d+\)\[ *([\d.]+)\] +(\w+) (.*)")


def as_list(value):
    return value if isinstance(value, list) else [] if value is None else [value]


def words(text):
    return " ".join(re.findall(r"[a-z0-9]+", text.lower()))
