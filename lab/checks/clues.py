"""Does the default answer quote the line that explains an outage, when no rule knows that line?

Each case is a fault from `sweep` on one node. That node logs one invented message, the clue, at info or warning level:
as its last words if it stops, and otherwise up to a minute before the fault. The logs also get invented decoys:

  routine    on the same node and just as close to the fault, but also every 20 minutes or so before it
  elsewhere  new and just as close, but on a client that has no part in the fault
  earlier    30 messages that each appear once, on random nodes, at least 15 minutes before the fault

The clue is `shown` if the default answer at 80 columns has all of its words. A decoy counts against the answer if its
code word appears. Cases without an alarm are skipped: `sweep` judges those. The wording changes with the seed, and says
nothing about the role of a message.
"""

import collections
import random
import re

import sweep
from netgen import render, statements
from netgen.model import MINUTE

from harness import LabError, cli

FAULTS = [
    (place, how) for place, how in sweep.FAULTS if place in ("controller", "public-router", "site-router", "host")
]
VERBS = "applied replaced switched reloaded dropped rebuilt selected released".split()
NOUNS = "profile table binding overlay schedule manifest lease segment".split()


def invent(rng: random.Random) -> str:
    """Return a message whose first word is unique."""
    code = "".join(rng.choice("bdfgklmnprstvz") + rng.choice("aeiou") for _ in range(4))
    return f"{code} {rng.choice(NOUNS)} {rng.choice(VERBS)} for {rng.choice(NOUNS)} {rng.randrange(100, 999)}"


def write(node, times: list[float], text: str, level: str = "info") -> None:
    code = text.split()[0]
    if node.program == "edge-tunnel":
        statement = statements.c_sdk({"info": "INFO", "warning": "WARN"}[level], f"{code}.c:88", f"on_{code}", text)
    else:
        statement = statements.ziti(level, f"common/{code}/{code}.go:88", f"(*{code.title()}).Run", text)
    for t in times:
        node.log(t, statement)


def plant(case, rng: random.Random) -> tuple[str, dict[str, list[str]]]:
    net, victim = case.net, case.victims[0]

    def before() -> float:
        return case.start - rng.uniform(0.5, 5 if case.how in ("stop", "power") else 60)

    clue, routine, elsewhere, earlier = invent(rng), invent(rng), invent(rng), [invent(rng) for _ in range(30)]
    write(victim, [before()], clue, rng.choice(["info", "info", "warning"]))
    latest = before()
    write(victim, [latest] + [latest - i * 20 * MINUTE + rng.uniform(-60, 60) for i in range(1, 15)], routine)
    write(net.clients[-1], [before()], elsewhere)
    for text in earlier:
        write(rng.choice(net.nodes), [rng.uniform(net.start, case.start - 15 * MINUTE)], text)
    return clue, {"routine": [routine], "elsewhere": [elsewhere], "earlier": earlier}


def check(options, job: tuple[int, str, str]) -> tuple[str, bool, list[str]] | None:
    case, folder = sweep.simulate(*job), options.out / "{1}-{2}-{0}".format(*job)
    clue, decoys = plant(case, random.Random(f"clues/{job}"))
    render.write_logs(case.net.nodes, folder / "logs")
    (folder / "truth.txt").write_text(f"{case.truth}\nclue: {clue}\n")
    run = options.zlog.run("diagnose", ".", cwd=folder / "logs")
    if run.returncode == 0 or not any(entry[2] == clue for entry in case.victims[0].entries):
        return None
    answer = re.sub(r"\s+", " ", run.stdout)
    quoted = [kind for kind, texts in decoys.items() if any(text.split()[0] in answer for text in texts)]
    return folder.name, clue in answer, quoted


def add_options(parser):
    parser.add_shared("zlog", "seeds", "only", "keep", "jobs")
    parser.add_argument("--min-shown", type=cli.share, default=0, metavar="SHARE")
    parser.add_argument("--max-decoys", type=cli.share, default=1, metavar="SHARE")


def main(options):
    jobs = [(seed, *fault) for fault in FAULTS for seed in options.seeds if options.only.search("-".join(fault))]
    if not (rows := [row for row in cli.parallel(check, options, jobs) if row]):
        raise LabError("no case raised an alarm")
    for name, shown, decoys in rows:
        if decoys or not shown:
            print(f"{name:36} {'' if shown else 'clue missing':14} {','.join(decoys)}")
    shown, fooled = sum(row[1] for row in rows), sum(bool(row[2]) for row in rows)
    kinds = ", ".join(
        f"{kind} {n}" for kind, n in collections.Counter(kind for row in rows for kind in row[2]).most_common()
    )
    print(f"{shown} of {len(rows)} answers quote the clue; {fooled} quote a decoy" + (f" ({kinds})" if kinds else ""))
    return int(shown < options.min_shown * len(rows) or fooled > options.max_decoys * len(rows))
