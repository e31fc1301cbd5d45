"""Run a build of zlog, and read its reports."""

import dataclasses
import datetime
import functools
import json
import math
import os
import shutil
import subprocess

from . import LabError

# The user's own rules, log store and terminal must not change an answer.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith(("ZLOG_", "CLICOLOR"))}
ENVIRONMENT |= {"COLUMNS": "80", "NO_COLOR": "1", "XDG_CONFIG_HOME": os.devnull}


@dataclasses.dataclass(frozen=True)
class Zlog:
    """A build of zlog. Nothing else in the lab starts one."""

    name: str

    def __fspath__(self) -> str:
        return self.path

    @functools.cached_property
    def path(self) -> str:
        """A file in the current directory is preferred to an installed program of the same name."""
        if not (found := shutil.which(os.path.abspath(self.name)) or shutil.which(self.name)):
            raise LabError(f'cannot run {self.name}; run "make build", or name a build with --zlog')
        return os.path.abspath(found)

    def start(self, *args, cwd=None, **streams) -> subprocess.Popen:
        """Start zlog. Its standard streams are the null device, unless given."""
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.DEVNULL) | streams
        command = [self.path, *args]
        return subprocess.Popen(command, cwd=cwd, env=ENVIRONMENT, encoding="utf-8", errors="replace", **streams)

    def run(self, *args, cwd=None, stdin: str = "", timeout: float = 600) -> subprocess.CompletedProcess:
        pipes = dict.fromkeys(["stdout", "stderr"] + ["stdin"] * bool(stdin), subprocess.PIPE)
        with self.start(*args, cwd=cwd, **pipes) as process:
            try:
                output = process.communicate(stdin or None, timeout)
            finally:
                process.kill()
        return subprocess.CompletedProcess(process.args, process.returncode, *output)

    def text(self, *args, **how) -> str:
        return self.run(*args, **how).stdout

    def report(self, *args, **how) -> dict:
        """Return the JSON report, which is empty if zlog wrote none."""
        return json.loads(self.text(*args, "-o", "json", **how) or "{}")


def headline(finding: dict) -> str:
    return finding.get("headline") or finding["title"]


def problems(report: dict) -> list[dict]:
    """Return the findings of a report without the notes."""
    return [finding for finding in report.get("diagnoses", []) if finding["severity"] != "info"]


def lasting(report: dict) -> list[dict]:
    """Return the problems that are not transient."""
    return [finding for finding in problems(report) if finding["role"] != "transient"]


def incidents(report: dict) -> list[dict]:
    """Return the problems that lead an incident: those that are neither transient nor a consequence."""
    return [finding for finding in lasting(report) if finding["role"] != "consequence"]


def seconds(time: str | None) -> float:
    """Return a time as seconds since 1970. A missing one, such as the end of an ongoing fault, is infinite."""
    return datetime.datetime.fromisoformat(time).timestamp() if time else math.inf
