"""Find cases and run zlog on them, for the scripts that change a case's logs and compare the answers."""

import argparse
import gzip
import json
import os
import pathlib
import random
import shutil
import subprocess
import tempfile

RECORDINGS = pathlib.Path(__file__).resolve().parent / "recordings"
CONTROLLERS, TUNNELERS = RECORDINGS / "controllers.tar.xz", RECORDINGS / "tunnelers.tar.xz"
NOT_INPUT = {"case.yaml", "case.md", "expect.json", "truth.txt", "truth.json", "README.md", "answer.golden"}


def new_parser(description: str) -> argparse.ArgumentParser:
    """Return a parser with the arguments that the scripts share."""
    parser = argparse.ArgumentParser(
        description=description, usage=argparse.SUPPRESS, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("zlog", type=lambda path: find_program(parser, path))
    parser.add_argument("--seed", default="1")
    parser.add_argument("--sample", type=int)
    parser.add_argument("--only", default="")
    parser.add_argument("--keep", type=pathlib.Path)
    parser.add_argument("--max-failing", type=float, default=0)
    return parser


def find_program(parser: argparse.ArgumentParser, path: str) -> str:
    """Prefer a file in the current directory to an installed program of the same name."""
    return os.path.abspath(
        shutil.which(os.path.abspath(path)) or shutil.which(path) or parser.error(f"cannot run {path}")
    )


def unpack(corpus: pathlib.Path, scratch: pathlib.Path) -> pathlib.Path:
    """Return the directory of a corpus. An archive is unpacked under scratch."""
    if not corpus.is_file():
        return corpus
    directory = pathlib.Path(tempfile.mkdtemp(dir=scratch, prefix="."), corpus.name.partition(".")[0])
    shutil.unpack_archive(corpus, directory)
    return directory


def inputs(case: pathlib.Path) -> list[pathlib.Path]:
    return [file for file in sorted(case.iterdir()) if file.is_file() and file.name not in NOT_INPUT]


def read_inputs(case: pathlib.Path) -> dict[str, bytes]:
    """Return the content of a case's inputs by name, as gunzip would leave them."""
    files = {file.name: file.read_bytes() for file in inputs(case)}
    for name in list(files):
        if name.endswith(".gz") and (plain := name.removesuffix(".gz")) not in files:
            files[plain] = gzip.decompress(files.pop(name))
    return dict(sorted(files.items()))


def decode(content: bytes) -> str:
    """Return the text of a log, with Unix line endings."""
    return content.decode(errors="replace").replace("\r\n", "\n").replace("\r", "\n")


def write_files(directory: pathlib.Path, files: dict[str, bytes]) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    for name, content in files.items():
        (directory / name).write_bytes(content)


def sample(cases: list, options: argparse.Namespace) -> list:
    """Return the cases that --sample and --seed choose, in their order."""
    count = min(options.sample or len(cases), len(cases))
    return [cases[i] for i in sorted(random.Random(options.seed).sample(range(len(cases)), count))]


def diagnose(zlog: str, directory: pathlib.Path, files: list[str], piped: bytes = b"") -> dict:
    """Return the JSON report, which is empty if zlog wrote none."""
    command = [zlog, "diagnose", "-o", "json", *files]
    return json.loads(subprocess.run(command, cwd=directory, input=piped, capture_output=True).stdout or "{}")


def problems(report: dict) -> list[dict]:
    """Return the findings of a report without the notes."""
    return [finding for finding in report.get("diagnoses", []) if finding["severity"] != "info"]
