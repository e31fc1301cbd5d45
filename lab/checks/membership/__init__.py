"""Score zlog's default answers about cluster commands: init, add, remove, transfer, restore, backup and migration.

Each case has logs, what the CLI printed in cli.txt, and a case.yaml with the true story. Its `inputs` are the ways to
ask zlog, with some `files` or with a file on `stdin`, and each counts once. An input is right if its answer fits these
regular expressions, which ignore case and line breaks:

  headline   all must match the headline, which includes its mark
  steps      all must match the text under "Next steps", with the IDs of the recipes that its steps stand for
  never      none may match the answer, apart from its quoted log lines

An input inherits each of them from `expect`, unless it sets its own.
"""

import itertools
import pathlib
import re
import subprocess
from collections.abc import Callable, Iterator

import yaml

from harness import cli, corpus
from harness.procedures import recipes_of

CASES = pathlib.Path(__file__).with_name("cases.tar.xz")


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


def check(options, label: pathlib.Path) -> list[tuple[str, list[str]]]:
    case, folder = yaml.safe_load(label.read_text(encoding="utf-8")), label.parent
    rows = []
    for name, given in case["inputs"].items():
        paste = (folder / given["stdin"]).read_text(encoding="utf-8") if "stdin" in given else ""

        def diagnose(*flags: str, given=given, paste=paste) -> subprocess.CompletedProcess:
            return options.zlog.run("diagnose", *flags, *given.get("files", []), cwd=folder, stdin=paste)

        run = diagnose()
        answer = with_recipes(run.stdout, lambda *flags: diagnose(*flags).stdout)
        # A panic has the same exit status as unusable input.
        crashed = run.returncode not in (0, 1, 2) or "\ngoroutine " in run.stderr
        mistakes = ["crash"] if crashed else list(find_mistakes(answer, case["expect"] | given))
        rows.append((f"{folder.name} ({name})", mistakes))
    return rows


def add_options(parser):
    parser.add_corpora("a directory or an archive (default: cases.tar.xz)", CASES)
    parser.add_shared("zlog", "only", "keep", "jobs", max_failing=1)


def main(options):
    rows = [row for result in cli.parallel(check, options, corpus.labels(options, "case.yaml")) for row in result]
    for name, mistakes in rows:
        if mistakes:
            print(f"{name}: {'; '.join(mistakes)}")
    wrong = [mistakes for _, mistakes in rows if mistakes]
    print(f"{len(rows) - len(wrong)} of {len(rows)} right")
    return len(wrong) > options.max_failing * len(rows) or ["crash"] in wrong
