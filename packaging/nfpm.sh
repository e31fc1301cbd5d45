#!/bin/sh
# Converts the nfpms section of .goreleaser.yaml into a configuration for nfpm, so that one package can be built with the
# same contents as in a release.
#
#   packaging/nfpm.sh PROGRAM ARCHITECTURE >nfpm.yaml
set -eu
cd "$(dirname "$0")/.."
printf 'version: 0.0.0\narch: %s\n' "$2"
awk '/^[a-z]/ { on = /^nfpms:/; next } on' .goreleaser.yaml |
  sed -e 's/^    //' -e '/^  - formats:/d' -e '/^ *#/d' -e 's/^package_name:/name:/' -e '/^homepage:/d' -e '/^mtime:/d' \
    -e 's/{{.*}}/zlog@example.org/'
printf '  - {src: "%s", dst: /usr/bin/zlog, file_info: {mode: 0755}}\n' "$1"
