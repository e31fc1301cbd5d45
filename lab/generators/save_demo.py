"""Compose the lines that `zlog demo --repaired` adds, and write them to testdata/demo-repair."""

import yaml

from checks.aftermath import SCENARIOS
from checks.aftermath.operations import World
from checks.aftermath.recordings import OLD, message, read_base, render
from harness import PROJECT

REPAIR = "wipe ctrl3; wait 90; start ctrl3; add-voter ctrl3; work 600"
# The recording ends with ctrl3 saying that it will start no election.
ELECTIONS = ("Election timeout reached", "entering candidate state")


def add_options(parser):
    pass


def main(options):
    scenarios = yaml.safe_load(SCENARIOS.read_text())
    scenario = next(scenario for scenario in scenarios if scenario["name"] == "founding-demo")
    world = World(scenario, seed=1).run(REPAIR)

    for name, recorded in read_base(scenario).items():
        added = world.nodes[name].lines[len(recorded) :]
        composed = "".join(render(time, line) + "\n" for time, line in added if not message(line).startswith(ELECTIONS))
        (PROJECT / f"testdata/demo-repair/{name}.log").write_text(composed.replace("v0.0.0", OLD))
