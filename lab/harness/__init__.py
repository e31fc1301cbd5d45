"""What the checks and generators share. Importing it makes the modules in network and every-rule importable."""

import sys
from pathlib import Path

LAB = Path(__file__).resolve().parent.parent
PROJECT = LAB.parent

sys.path += [str(LAB / "network"), str(LAB / "every-rule")]


class LabError(Exception):
    """A command cannot do its job. The message says why, and the exit status is 2."""
