"""Ask each of zlog's views about a story."""

import json
import os
import pathlib
import re

from netgen import render

from harness import LabError
from harness.zlog import Zlog

from .process import ProcessStory
from .service import ServiceStory
from .story import BROKEN, FINE, OPEN, Json, Story


class Views:
    """Asks zlog about a story's logs, and reads each answer as BROKEN, FINE or OPEN."""

    def __init__(self, zlog: Zlog, folder: pathlib.Path, story: Story):
        self.zlog, self.folder, self.story = zlog, folder, story
        self.bystander_lines = {
            (name, n)
            for name, lines in story.logs.items()
            for n, line in enumerate(lines, 1)
            if line.about == "bystander"
        }
        self.report = self.json("logs")[1]
        self.problems = [finding for finding in self.report["diagnoses"] if self.is_problem(finding)]
        self.ignored_ids = {finding["id"] for finding in self.report["diagnoses"]} - {
            finding["id"] for finding in self.problems
        }

    def run(self, *args: str) -> tuple[int, str]:
        done = self.zlog.run(*args, cwd=self.folder)
        may_be_mute = (
            done.returncode == 2 and (args[0] == "dial" or "--after" in args) and "goroutine " not in done.stderr
        )
        if not done.stdout and not may_be_mute:
            raise LabError(f"{self.story.name}: zlog {args} exited with {done.returncode}: {done.stderr}")
        return done.returncode, done.stdout

    def json(self, *args: str) -> tuple[int, Json]:
        status, text = self.run(*args, "-o", "json")
        return status, json.loads(text or "{}")

    def cites_bystander(self, finding: Json) -> set[bool]:
        return {
            (os.path.basename(line["source"]), line["line"]) in self.bystander_lines
            for line in finding["evidence"]
            if line.get("line")
        }

    def is_problem(self, finding: Json) -> bool:
        """A warning about a bystander alone is none, if that is its subject or the node is not among its nodes."""
        if finding["severity"] == "warning" and self.cites_bystander(finding) == {True}:
            nodes = {name.removesuffix(".log") for name in self.story.logs}
            return not finding.get("subject") and bool(nodes & {*finding["nodes"], *finding.get("place", [])})
        return finding["severity"] != "info"

    def read_report(self, report: Json) -> str:
        statuses = {finding["status"] for finding in report["diagnoses"] if self.is_problem(finding)}
        if "ongoing" in statuses:
            return BROKEN
        is_hedged = (
            report["verdict"] == "not-assessable" or report["verdict"] == "problem" and report.get("unrecovered")
        )
        return OPEN if "unknown" in statuses or is_hedged else FINE

    def ask_all(self) -> dict[str, str]:
        says = {
            "answer": self.read_report(self.report),
            "ongoing": self.read_report(self.json("logs", "--ongoing")[1]),
            "cron": self.cron(),
            "prometheus": self.prometheus(),
            "after": self.after(),
        }
        if not isinstance(self.story, ServiceStory):  # zlog state shows no services
            says["state"] = self.story.read_state(self.json("state", "--at", "end", "logs")[1]["nodes"])
        return says | {"dial": self.dial()} if self.story.service else says

    def cron(self) -> str:
        status, report = self.json("logs", "--since", "1h", "--ongoing", "--fail-on", "unknown")
        return FINE if status == 0 else BROKEN if self.read_report(report) == BROKEN else OPEN

    def prometheus(self) -> str:
        text = self.run("logs", "--since", "1h", "-o", "prometheus")[1]
        series = [
            dict(re.findall(r'(\w+)="([^"]*)"', labels))
            for labels in re.findall(r"^zlog_incidents\{(.*)\} [1-9]", text, re.MULTILINE)
        ]
        if any(
            labels["status"] == "ongoing" and labels["severity"] != "info" and labels["id"] not in self.ignored_ids
            for labels in series
        ):
            return BROKEN
        return OPEN if series or 'zlog_verdict{verdict="not-assessable"} 1' in text else FINE

    def after(self) -> str:
        """Only the fates of the earlier findings count, because a new one may already be over."""
        status, report = self.json("logs", "--after", "earlier")
        fates = {finding["fate"] for finding in report.get("findings") or [] if finding["id"] not in self.ignored_ids}
        return (
            BROKEN
            if "still-there" in fates
            else FINE
            if status == 0 and fates and not report.get("inconclusive")
            else OPEN
        )

    def dial(self) -> str:
        status, report = self.json("dial", self.story.service, "logs")
        statuses = {service["status"] for service in report.get("services") or []}
        return BROKEN if "failing" in statuses else FINE if status == 0 or statuses == {"resolved"} else OPEN

    def find_faults(self, truth: str, says: dict[str, str]) -> dict[str, list[str]]:
        """Return, for each fault that the story could have, the views or findings that show it."""
        saying = {word: [view for view, said in says.items() if said == word] for word in (BROKEN, FINE)}
        opposites = [(saying[BROKEN], saying[FINE])]
        if isinstance(
            self.story, ProcessStory
        ):  # Findings are about the same exits if they reach into the last series.
            own = [
                f
                for f in self.problems
                if True not in self.cites_bystander(f) and f["last"] >= render.iso(self.story.onset)
            ]
            opposites.append(
                ([f["id"] for f in own if f["status"] == "ongoing"], [f["id"] for f in own if f["status"] == "over"])
            )
        faults = {
            "contradicts": [
                f"{'+'.join(ongoing)} against {'+'.join(over)}" for ongoing, over in opposites if ongoing and over
            ]
        }
        faults |= {BROKEN: {"reassures": saying[FINE]}, FINE: {"alarms": saying[BROKEN]}, OPEN: {}}[truth]
        if truth != OPEN and not self.story.may_shrug:
            faults["shrugs"] = ["answer"] * (says["answer"] == OPEN)
        if self.bystander_lines:
            faults["blames"] = [finding["id"] for finding in self.problems if True in self.cites_bystander(finding)]
        return faults
