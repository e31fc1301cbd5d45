"""Run each view of zlog on a case, and read what it says about the end."""

import pathlib
import re

from harness import LabError
from harness.zlog import Zlog

from .cases import Case
from .subjects import BROKEN, OPEN, SUBJECTS, WELL

ALL_CLEAR = re.compile(r"nothing is left to repair|no repair is needed", re.IGNORECASE)
ACCUSATION = re.compile(r"but not for|No recovery is logged|lost its connection again")


class Views:
    """Reads each view as WELL, BROKEN or OPEN."""

    def __init__(self, zlog: Zlog, folder: pathlib.Path, case: Case):
        self.zlog, self.folder, self.case = zlog, folder, case

    def json(self, *args: str) -> dict:
        return self.zlog.report(*args, cwd=self.folder)

    def diagnosis(self) -> str:
        """Read the text, because only that has the sentences about what is left."""
        text = " ".join(self.zlog.text("logs", cwd=self.folder).split())
        opening = re.split(r" (?:Evidence|Next steps) ", text)[0]
        if not text:
            raise LabError(f"zlog printed nothing for {self.case}")
        self.case.headline = text[:150]
        self.case.accuses = bool(ACCUSATION.search(opening))
        if text[0] == "✘":
            self.case.grade = "ongoing" if re.search(r"\bongoing\b", opening) else "unknown"
        elif text[0] == "?" or re.search(r"last (\d+ )?dials? to .{1,60} failed", text):
            self.case.grade = "unknown"
        elif text[0] == "✔":
            self.case.grade = "green"
        else:
            plain = "no proof" if "only sign of a recovery" in opening else "resolved"
            self.case.grade = "all-clear" if ALL_CLEAR.search(opening) else plain
        return {"ongoing": BROKEN, "unknown": OPEN}.get(self.case.grade, WELL)

    def dial(self) -> str:
        statuses = {service["status"] for service in self.json("dial", "logs").get("services") or []}
        if "failing" in statuses and self.case.outcome != "retired":  # the last dials of a retired service did fail
            return BROKEN
        return WELL if "recovered" in statuses and statuses <= {"recovered", "working"} else OPEN

    def state(self) -> str:
        states = set()
        for node in self.json("state", "--at", "end", "logs").get("nodes", []):
            if node["node"] in self.case.names and node["role"] != "running":
                states.add("unknown")
            for link in node.get("links") or []:
                if link["kind"] in SUBJECTS[self.case.subject].links and {node["node"], link["peer"]} & self.case.names:
                    states.add(link["up"])
        if "no" in states and self.case.outcome != "retired":
            return BROKEN
        return WELL if states == {"yes"} else OPEN

    def after(self) -> str:
        report = self.json("later", "--after", "earlier")
        fates = {finding["fate"] for finding in report.get("findings", []) + report.get("new", [])}
        if fates & {"still-there", "new"}:
            return BROKEN
        return WELL if "mended" in fates and "too-early" not in fates and not report.get("inconclusive") else OPEN
