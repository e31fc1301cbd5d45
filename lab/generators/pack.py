#!/usr/bin/env bash
# Packs a directory of cases into an archive. The same files always give the same archive.
#
#   pack DIRECTORY ARCHIVE.tar.xz
set -euo pipefail
archive=${2:?usage: pack DIRECTORY ARCHIVE.tar.xz}
[ -d "$1" ] || { echo "pack: $1 is not a directory" >&2; exit 2; }
tar -c -C "$1" --sort=name --mtime=2026-01-01T00:00Z --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX . |
  xz -9e -T1 >"$archive"
