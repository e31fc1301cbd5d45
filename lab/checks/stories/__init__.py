"""Tell stories of faults that end or do not, and check what each of zlog's views says about the end.

The families are process, service and connection. Each is a class, which explains its dimensions. A story's name, such
as service.backend.busy.repaired.all, lists the values that were drawn, and its truth follows from them:

  broken  an expert who reads only these logs would say that it still fails
  fine    the expert would say that it works again, or never failed
  open    it is too early, the logs cannot tell, or experts could differ

The views are the default answer, --ongoing, the manual's cron job, its Prometheus metrics, --after, zlog state and
zlog dial. Each is read as broken, fine or open. A story counts once for each of these faults:

  reassures    it is broken, but a view says healthy or resolved
  alarms       it is fine, but a view says ongoing
  contradicts  two views, or two findings about the same exits, say ongoing and over; open contradicts nothing
  blames       the exit of a bystander is reported as an error, or as a problem of the node
  shrugs       it is broken or fine, but the default answer is "?" or has the status unknown; see Story.may_shrug

Of the stories that match --only, such as ^process, the seed draws 240 or --sample. --keep saves the failing ones. Run
zlog on the folder "logs" of one; "earlier" is for --after, and story.json has the reason for its truth.

Exit status: 1 if more than the share given by --max-failing of the stories fail.
"""

import argparse
import collections
import itertools
import json
import random
import shutil
from collections.abc import Iterable
from typing import NamedTuple

from netgen.model import FOREVER

from harness import cli

from .connection import ConnectionStory
from .process import ProcessStory
from .service import ServiceStory
from .story import BROKEN, FAULTS, FINE, OPEN, Draw, Story
from .views import Views

FAMILIES = [ProcessStory, ServiceStory, ConnectionStory]


class Result(NamedTuple):
    name: str
    draw: Draw
    truth: str
    reason: str
    says: dict[str, str]  # by view
    faults: dict[str, list[str]]


def check(options: argparse.Namespace, job: tuple[type[Story], Draw]) -> Result:
    family, draw = job
    story = family(draw, options.seed)
    truth, reason = story.tell()
    folder = options.scratch / story.name
    for part, end in (("logs", FOREVER), ("earlier", story.cut)):
        (folder / part).mkdir(parents=True)
        for name, lines in story.logs.items():
            if text := "".join(line.text + "\n" for line in lines if line.time < end):
                (folder / part / name).write_text(text)

    views = Views(options.zlog, folder, story)
    says = views.ask_all()
    result = Result(story.name, draw, truth, reason, says, views.find_faults(truth, says))
    if options.keep and any(result.faults.values()):
        (folder / "story.json").write_text(json.dumps(result._asdict(), indent=2) + "\n")
        shutil.copytree(folder, options.keep / story.name, dirs_exist_ok=True)
    shutil.rmtree(folder)
    return result


def possible_draws(family: type[Story], options: argparse.Namespace) -> list[Draw]:
    named = (
        values
        for values in itertools.product(*family.dimensions.values())
        if options.only.search(".".join([family.family, *values]))
    )
    return [draw for values in named if family.is_possible(draw := dict(zip(family.dimensions, values)))]


def deal(family: type[Story], pool: list[Draw], count: int, seed: int) -> list[Draw]:
    """Draw distinct stories. Each is the one among 20 whose pairs of values have been used least."""
    rng, used = random.Random(f"{seed}/{family.family}"), collections.Counter()
    dealt = [draw for draw in pool if ".".join(draw.values()) in family.always][:count]
    pool = [draw for draw in pool if draw not in dealt]
    while pool and len(dealt) < count:
        best = min(
            rng.sample(pool, min(20, len(pool))),
            key=lambda draw: sum(used[pair] for pair in itertools.combinations(draw.items(), 2)),
        )
        used.update(itertools.combinations(best.items(), 2))
        pool.remove(best)
        dealt.append(best)
    return dealt


def rate(results: Iterable[Result], fault: str, view: str = "") -> str:
    judged = [
        result.faults[fault] for result in results if fault in result.faults and (not view or view in result.says)
    ]
    return f"{sum(view in shown if view else bool(shown) for shown in judged)}/{len(judged)}" if judged else "-"


def report(results: list[Result], families: Iterable[type[Story]]) -> None:
    for result in sorted(results, key=lambda result: result.name):
        if faults := [
            f"{fault.upper()} {', '.join(result.faults[fault])}" for fault in FAULTS if result.faults.get(fault)
        ]:
            print(f"{result.name}: {result.truth}: {'; '.join(faults)}")

    def row(label: str, cells: Iterable[object]) -> None:
        print(f"{label:28}" + "".join(f"{cell:>12}" for cell in cells))

    for family in families:
        own = [result for result in results if result.name.startswith(family.family)]
        print()
        row(family.family.upper(), ["stories", *FAULTS])
        for dimension, values in family.dimensions.items():
            for value in values:
                if chosen := [result for result in own if result.draw[dimension] == value]:
                    row(f"{dimension} {value}", [len(chosen), *(rate(chosen, fault) for fault in FAULTS)])
        for view in dict.fromkeys(view for result in own for view in result.says):
            row(
                f"view {view}",
                [sum(view in result.says for result in own), *(rate(own, fault, view) for fault in FAULTS[:2])],
            )
        row("all", [len(own), *(rate(own, fault) for fault in FAULTS)])
    truths = ", ".join(f"{sum(result.truth == truth for result in results)} {truth}" for truth in (BROKEN, FINE, OPEN))
    rates = ", ".join(f"{fault} {rate(results, fault)}" for fault in FAULTS)
    print(f"\ntotal: {len(results)} stories ({truths}); {rates}")


def add_options(parser):
    parser.add_shared("zlog", "seed", "sample", "only", "keep", "jobs", "max_failing")


def main(options):
    pools = {family: pool for family in FAMILIES if (pool := possible_draws(family, options))}
    scale = options.sample / sum(family.share for family in pools) if options.sample and pools else 1
    jobs = [
        (family, draw)
        for family, pool in pools.items()
        for draw in deal(family, pool, round(family.share * scale), options.seed)
    ]
    results = list(cli.parallel(check, options, jobs))
    report(results, pools)
    failing = sum(any(result.faults.values()) for result in results)
    print(f"{failing} of {len(results)} stories fail")
    return int(failing > options.max_failing * len(results))
