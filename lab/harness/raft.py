"""Build and run the simulator in raft/sim."""

import re
import subprocess
from pathlib import Path

from . import LAB, LabError

RAFT_PANIC = re.compile(r"^goroutine \d+ .*\[running.*\n(?:panic\(.*\n.*\n)?github\.com/hashicorp/raft\.", re.M)


class Simulator:
    def __init__(self, directory: Path):
        """Build the simulator in a directory."""
        self.path = directory / "sim"
        subprocess.run(
            ["go", "build", "-trimpath", "-buildvcs=false", "-o", self.path], cwd=LAB / "raft/sim", check=True
        )

    def cases(self, seed: int) -> list[str]:
        return subprocess.check_output([self.path, f"-seed={seed}"], text=True).split()

    def run(self, out: Path, **flags) -> bool:
        """Simulate a case, unless out has one. Return False if the Raft library panics, as it does in rare cases."""
        if (out / "truth.json").exists():
            return True
        command = [self.path, f"-out={out}", *(f"-{name}={value}" for name, value in flags.items())]
        run = subprocess.run(command, capture_output=True, text=True, timeout=600)
        if run.returncode and not RAFT_PANIC.search(run.stderr):
            raise LabError(f"the simulator failed in {out}:\n{run.stdout}{run.stderr}")
        return not run.returncode
