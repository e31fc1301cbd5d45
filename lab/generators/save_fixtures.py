#!/usr/bin/env bash
# Runs the simulator's fixtures and saves their logs in testdata/raft. With names as arguments, it replaces only those.
# A name such as moved-v2.1 runs the fixture moved as that version.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
go build -trimpath -o "$scratch/sim" ./sim
# shellcheck disable=SC2046 # one argument for each name
[ $# -gt 0 ] || set -- $(sed -n 's/^\t"\([a-z-]*\)": *{.*/\1/p' sim/fixtures.go) \
  $(basename -a ../../testdata/raft/*-v[0-9].[0-9])
for name in "$@"; do
  saved=../../testdata/raft/$name
  fixture=$name version=1.6
  [[ $name != *-v[0-9].[0-9] ]] || fixture=${name%-v*} version=${name##*-v}
  "$scratch/sim" -case "fixture:$fixture" -version "$version" -out "$scratch/$name"
  mkdir -p "$saved"
  rm -f "$saved"/*.log.gz
  gzip -9 -n "$scratch/$name"/logs/*.log
  mv "$scratch/$name"/logs/*.log.gz "$saved"
done
