"""Find, read and write cases."""

import argparse
import gzip
import pathlib
import random
import tarfile

from . import LAB, LabError

RECORDINGS = LAB / "recordings"
RECORDED = CONTROLLERS, TUNNELERS = RECORDINGS / "controllers.tar.xz", RECORDINGS / "tunnelers.tar.xz"
NOT_INPUT = {"case.yaml", "case.md", "expect.json", "truth.txt", "truth.json", "README.md", "answer.golden"}


def unpack(corpus: pathlib.Path, directory: pathlib.Path) -> pathlib.Path:
    """Return the directory of a corpus. An archive is unpacked into the given one."""
    if corpus.is_dir():
        return corpus
    try:
        with tarfile.open(corpus) as archive:
            archive.extractall(directory, filter="data")
    except tarfile.TarError as error:
        raise LabError(f"{corpus} is neither a directory nor a tar archive of cases") from error
    return directory


def directories(options: argparse.Namespace) -> list[pathlib.Path]:
    """Return the directory of each CORPUS. That of an archive has its name, which can seed the choices of a case."""
    return [
        unpack(corpus, options.scratch / f".{number}" / corpus.name.partition(".")[0])
        for number, corpus in enumerate(options.corpora)
    ]


def labels(options: argparse.Namespace, name: str) -> list[pathlib.Path]:
    """Return the label of each case that --only chooses. --keep saves the unpacked archives."""
    found = {label for corpus in options.corpora for label in unpack(corpus, options.out).rglob(name)}
    return sorted(label for label in found if options.only.search(label.parent.name))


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
    return [cases[i] for i in sorted(random.Random(str(options.seed)).sample(range(len(cases)), count))]
