#!/usr/bin/env python3
"""Does the default answer quote the line that explains an outage, when no rule knows that line?

usage: clues [--zlog PATH] --seeds 1-3 [--only SUBSTRING] [--keep DIR] [--min-shown F] [--max-decoys F]

Each case is a fault from `sweep` on one node. That node logs one invented message, the clue, at info or warning level:
as its last words if it stops, and otherwise up to a minute before the fault. The logs also get invented decoys:

  routine    on the same node and just as close to the fault, but also every 20 minutes or so before it
  elsewhere  new and just as close, but on a client that has no part in the fault
  earlier    30 messages that each appear once, on random nodes, at least 15 minutes before the fault

The clue is `shown` if the default answer at 80 columns has all of its words. A decoy counts against the answer if its
code word appears. Cases without an alarm are skipped: `sweep` judges those. The wording changes with the seed, and says
nothing about the role of a message.
"""

import argparse
import collections
import concurrent.futures
import functools
import importlib.machinery
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

from netgen import render, statements
from netgen.model import MINUTE

sweep = importlib.machinery.SourceFileLoader("sweep", str(pathlib.Path(__file__).with_name("sweep"))).load_module()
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


def check(zlog: str, out: pathlib.Path, job: tuple[int, str, str]) -> tuple[str, bool, list[str]] | None:
    case, folder = sweep.simulate(*job), out / "{1}-{2}-{0}".format(*job)
    clue, decoys = plant(case, random.Random(f"clues/{job}"))
    (folder / "logs").mkdir(parents=True, exist_ok=True)
    for node in case.net.nodes:
        if text := "".join(line + "\n" for _, line in render.lines(node)):
            (folder / "logs" / f"{node.name}.log").write_text(text, encoding="utf-8")
    (folder / "truth.txt").write_text(f"{case.truth}\nclue: {clue}\n")
    run = subprocess.run(
        [zlog, "diagnose", "."],
        cwd=folder / "logs",
        env=os.environ | {"COLUMNS": "80"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
    )
    if run.returncode == 0 or not any(entry[2] == clue for entry in case.victims[0].entries):
        return None
    answer = re.sub(r"\s+", " ", run.stdout)
    return (
        folder.name,
        clue in answer,
        [kind for kind, texts in decoys.items() if any(t.split()[0] in answer for t in texts)],
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--seeds", required=True, help="one seed or an inclusive range")
    parser.add_argument("--only", default="")
    parser.add_argument("--keep")
    parser.add_argument("--min-shown", type=float, default=0)
    parser.add_argument("--max-decoys", type=float, default=1)
    options = parser.parse_args()
    low, _, high = options.seeds.partition("-")
    jobs = [
        (seed, *fault)
        for fault in FAULTS
        for seed in range(int(low), int(high or low) + 1)
        if options.only in "-".join(fault)
    ]
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ProcessPoolExecutor(2) as pool:
        work = functools.partial(
            check, str(pathlib.Path(options.zlog).resolve()), pathlib.Path(options.keep or scratch)
        )
        rows = [row for row in pool.map(work, jobs) if row]
    if not rows:
        sys.exit("clues: no case raised an alarm")
    for name, shown, decoys in rows:
        if decoys or not shown:
            print(f"{name:36} {'' if shown else 'clue missing':14} {','.join(decoys)}")
    shown, fooled = sum(row[1] for row in rows), sum(bool(row[2]) for row in rows)
    kinds = ", ".join(
        f"{kind} {n}" for kind, n in collections.Counter(kind for row in rows for kind in row[2]).most_common()
    )
    print(f"{shown} of {len(rows)} answers quote the clue; {fooled} quote a decoy" + (f" ({kinds})" if kinds else ""))
    return int(shown < options.min_shown * len(rows) or fooled > options.max_decoys * len(rows))


if __name__ == "__main__":
    sys.exit(main())
