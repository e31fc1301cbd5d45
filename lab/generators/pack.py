"""Pack a directory of cases into a .tar.xz archive. The same files always give the same archive. Needs GNU tar."""

import subprocess

from harness import LabError, cli

FIXED = "--sort=name --mtime=2026-01-01T00:00Z --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX".split()


def add_options(parser):
    parser.add_argument("directory", type=cli.existing)
    parser.add_argument("archive", type=cli.absolute)


def main(options):
    if not options.directory.is_dir():
        raise LabError(f"{options.directory} is not a directory")
    tar = subprocess.check_output(["tar", "-c", "-C", options.directory, *FIXED, "."])
    options.archive.write_bytes(subprocess.check_output(["xz", "-9e", "-T1"], input=tar))
