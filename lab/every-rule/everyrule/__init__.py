"""Lines and logs for each rule of the pack, and the checks of `every-rule`."""

import sys
from pathlib import Path

# Scorers outside the project import this package alone, and it needs the harness.
sys.path.append(str(Path(__file__).resolve().parents[2]))
