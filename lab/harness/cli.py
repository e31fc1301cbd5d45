"""Parse a command's options, and run it.

A command is a module with two functions. add_options(parser) declares its options, and main(options) returns its exit
status. Besides its own options, main gets `scratch`, a temporary directory, and `out`, which is --keep or else scratch.
"""

import argparse
import concurrent.futures
import functools
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from . import LAB, PROJECT, LabError
from .zlog import Zlog


def absolute(text: str) -> Path:
    return Path(text).resolve()


def existing(text: str) -> Path:
    if not os.path.exists(text):
        raise argparse.ArgumentTypeError(f"no such file or directory: {text}")
    return absolute(text)


def seed_range(text: str) -> range:
    first, _, last = text.partition("-")
    if not (seeds := range(int(first), int(last or first) + 1)):
        raise argparse.ArgumentTypeError(f"{text} ends before it begins")
    return seeds


def pattern(text: str) -> re.Pattern:
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(f"{text} is no regular expression: {error}") from error


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is less than 1")
    return int(text)


def share(text: str) -> float:
    if not 0 <= float(text) <= 1:
        raise argparse.ArgumentTypeError(f"{text} is not between 0 and 1")
    return float(text)


# The options that mean the same for every command: their flag, type, default, placeholder and help.
SHARED = {
    "zlog": ("--zlog", Zlog, str(PROJECT / "zlog"), "PATH", "the build to run (default: this checkout's ./zlog)"),
    "seed": ("--seed", int, 1, "N", "the seed (default: %(default)s)"),
    "seeds": ("--seed", seed_range, "1", "N[-M]", "one seed or an inclusive range (default: %(default)s)"),
    "sample": ("--sample", positive, None, "N", "try only N cases, which the seed chooses"),
    "only": ("--only", pattern, "", "REGEX", "try only the cases whose names match"),
    "keep": ("--keep", absolute, None, "DIR", "save cases in DIR"),
    "jobs": ("--jobs", positive, min(os.cpu_count(), 8), "N", "cases to try at once (default: %(default)s)"),
    "max_failing": ("--max-failing", share, 0, "SHARE", "exit with 1 if more fail (default: %(default)s)"),
    "max_false": ("--max-false", share, 1, "SHARE", "exit with 1 if more answers make a false claim"),
    "min_complete": ("--min-complete", share, 0, "SHARE", "exit with 1 if fewer answers are true and complete"),
}


class Parser(argparse.ArgumentParser):
    def add_shared(self, *names: str, **defaults) -> None:
        """Add options from SHARED. A keyword adds one with another default."""
        for name in [*names, *defaults]:
            flag, kind, default, metavar, text = SHARED[name]
            default = defaults.get(name, default)
            self.add_argument(flag, dest=name, type=kind, default=default, metavar=metavar, help=text)

    def add_flag(self, flag: str, text: str) -> None:
        self.add_argument(flag, action="store_true", help=text)

    def add_checks(self, checks: Iterable[str]) -> None:
        self.add_argument("--check", action="append", choices=checks, metavar="NAME", help="run only these checks")

    def add_corpora(self, text: str, *default: Path, nargs: str = "*") -> None:
        self.add_argument("corpora", type=existing, nargs=nargs, default=default, metavar="CORPUS", help=text)


def execute(name: str, command) -> int:
    """Run a command with the arguments of this process, and return its exit status."""
    parser = Parser(
        f"lab/run {name}", description=command.__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    command.add_options(parser)
    options = parser.parse_intermixed_args()
    with tempfile.TemporaryDirectory() as scratch:
        options.scratch = Path(scratch)
        options.out = getattr(options, "out", None) or getattr(options, "keep", None) or options.scratch
        try:
            return int(command.main(options) or 0)
        except LabError as error:
            parser.exit(2, f"{parser.prog}: {error}\n")


def parallel(function: Callable, options: argparse.Namespace, cases: list) -> Iterator:
    """Yield function(options, case) for each case, in order, from --jobs processes."""
    if not cases:
        raise LabError("no cases")
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        yield from pool.map(functools.partial(function, options), cases)


def run_command(name: str, *arguments, **flags) -> subprocess.CompletedProcess:
    """Run another command in a process of its own, and capture its output. Flags without a value are left out."""
    arguments += tuple(f"--{flag}={value}" for flag, value in flags.items() if value not in (None, ""))
    return subprocess.run([sys.executable, LAB / "run", name, *arguments], stdout=subprocess.PIPE, text=True)


def generate_networks(**flags) -> list[Path]:
    """Return the cases that gen-network writes. Kinds of incident patch the simulation, so it gets a new process."""
    run = run_command("gen-network", **flags)
    if run.returncode:
        raise LabError(f"cannot generate {flags['incident']}")
    return [Path(line) for line in run.stdout.splitlines()]
