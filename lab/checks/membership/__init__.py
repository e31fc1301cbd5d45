#!/usr/bin/env python3
"""Score zlog's default answers about cluster commands: init, add, remove, transfer, restore, backup and migration.

usage: score [--zlog PATH] [--corpus ARCHIVE_OR_DIR] [--only SUBSTRING] [--keep DIR] [--max-wrong N]

Each case has logs, what the CLI printed in cli.txt, and a case.yaml with the true story. Its `inputs` are the ways to
ask zlog, with some `files` or with a file on `stdin`, and each counts once. An input is right if its answer fits these
regular expressions, which ignore case and line breaks:

  headline   all must match the headline, which includes its mark
  steps      all must match the text under "Next steps", with the IDs of the recipes that its steps stand for
  never      none may match the answer, apart from its quoted log lines

An input inherits each of them from `expect`, unless it sets its own.
"""

import argparse
import concurrent.futures
import functools
import itertools
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

import yaml

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent))
from procedures import recipes_of  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent


def with_recipes(answer: str, run: Callable[..., str]) -> str:
    """Return an answer whose steps are followed by the IDs of their recipes."""

    def add(steps: re.Match) -> str:
        return " ".join([steps[0], *recipes_of([steps[0]], run)[0]])

    return re.sub(r"^Next step.*(\n .*)+", add, answer, flags=re.M)


def find_mistakes(answer: str, expect: dict) -> Iterator[str]:
    paragraphs = re.split(r"\n\n(?=\S)", answer)
    parts = {
        "headline": itertools.takewhile(lambda line: line and " · " not in line, answer.splitlines()),
        "steps": [p for p in paragraphs if p.startswith("Next step")],
        "never": [p for p in paragraphs if not p.startswith(("Evidence", "What happened"))],
    }
    for part, lines in parts.items():
        text = " ".join(" ".join(lines).split())
        for pattern in expect.get(part, []):
            match = re.search(pattern, text, re.IGNORECASE)
            if part == "never" and match:
                yield f'says "{match[0]}"'
            elif part != "never" and not match:
                yield f"no /{pattern}/ in the {part}"


def check(zlog: str, label: pathlib.Path) -> list[tuple[str, list[str]]]:
    case, folder = yaml.safe_load(label.read_text(encoding="utf-8")), label.parent
    rows = []
    for name, given in case["inputs"].items():
        paste = (folder / given["stdin"]).read_text(encoding="utf-8") if "stdin" in given else ""

        def diagnose(*flags: str, given=given, paste=paste) -> subprocess.CompletedProcess:
            command = [zlog, "diagnose", *flags, *given.get("files", [])]
            return subprocess.run(command, cwd=folder, input=paste, capture_output=True, encoding="utf-8")

        run = diagnose()
        answer = with_recipes(run.stdout, lambda *flags: diagnose(*flags).stdout)
        # A panic has the same exit status as unusable input.
        crashed = run.returncode not in (0, 1, 2) or "\ngoroutine " in run.stderr
        mistakes = ["crash"] if crashed else list(find_mistakes(answer, case["expect"] | given))
        rows.append((f"{folder.name} ({name})", mistakes))
    return rows


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--zlog", default="./zlog")
    parser.add_argument("--corpus", type=pathlib.Path, default=HERE / "cases.tar.xz")
    parser.add_argument("--only", default="", metavar="SUBSTRING")
    parser.add_argument("--keep", metavar="DIR", help="save the unpacked cases")
    parser.add_argument("--max-wrong", type=int, metavar="N", help="exit with 1 if more inputs than this are wrong")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(2) as pool:
        corpus = options.corpus
        if corpus.is_file():
            corpus = pathlib.Path(options.keep or scratch)
            corpus.mkdir(parents=True, exist_ok=True)
            subprocess.run(["tar", "-xf", options.corpus, "-C", corpus], check=True)
        labels = sorted(label for label in corpus.rglob("case.yaml") if options.only in label.parent.name)
        work = functools.partial(check, str(pathlib.Path(options.zlog).resolve()))
        rows = [row for result in pool.map(work, labels) for row in result]
    if not rows:
        sys.exit("score: no cases")
    for name, mistakes in rows:
        if mistakes:
            print(f"{name}: {'; '.join(mistakes)}")
    wrong = [mistakes for _, mistakes in rows if mistakes]
    print(f"{len(rows) - len(wrong)} of {len(rows)} right")
    too_many = options.max_wrong is not None and len(wrong) > options.max_wrong
    return int(too_many or ["crash"] in wrong)


if __name__ == "__main__":
    sys.exit(main())
