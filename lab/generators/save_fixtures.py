"""Run the fixtures of the Raft simulator, and save their logs in testdata/raft."""

import re
import shutil
import subprocess

from harness import LAB, PROJECT, LabError
from harness.raft import Simulator

SAVED = PROJECT / "testdata/raft"


def add_options(parser):
    parser.add_argument("names", nargs="*", metavar="NAME", help="replace only these; moved-v2.1 is moved, as 2.1")


def main(options):
    fixtures = re.findall(r'^\t"([a-z-]*)": *{', (LAB / "raft/sim/fixtures.go").read_text(), re.M)
    simulator = Simulator(options.scratch)
    for name in options.names or fixtures + sorted(path.name for path in SAVED.glob("*-v[0-9].[0-9]")):
        fixture, version = re.fullmatch(r"(.*?)(?:-v(\d\.\d))?", name).groups("1.6")
        if fixture not in fixtures:
            raise LabError(f"raft/sim/fixtures.go has no fixture {fixture}")
        if not simulator.run(options.scratch / name, case=f"fixture:{fixture}", version=version):
            raise LabError(f"Raft panicked in {name}; try again")

        logs = options.scratch / name / "logs"
        subprocess.run(["gzip", "-9", "-n", *logs.glob("*.log")], check=True)
        for old in SAVED.glob(f"{name}/*.log.gz"):
            old.unlink()
        shutil.copytree(logs, SAVED / name, dirs_exist_ok=True)
