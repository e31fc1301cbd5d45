#!/bin/sh
# Builds the binary, man pages, shell completions and package changelog into .release.
#
#   packaging/parts.sh [VERSION]
#
# SOURCE_DATE_EPOCH sets the date in the man pages. It defaults to the date of the commit.
set -eu
cd "$(dirname "$0")/.."
. ./public.env
: "${SOURCE_DATE_EPOCH:=$(git log -1 --format=%ct 2>/dev/null || date +%s)}"
export SOURCE_DATE_EPOCH

rm -rf .release
mkdir -p .release/completions .release/man.gz
go generate ./...
CGO_ENABLED=0 go build -trimpath -ldflags "-s -w -X zlog/cmd.releaseVersion=${1:-}" -o .release/zlog .
.release/zlog man .release/man
.release/zlog completion bash >.release/completions/zlog.bash
.release/zlog completion zsh >.release/completions/_zlog
.release/zlog completion fish >.release/completions/zlog.fish

for page in .release/man/*.1; do
  gzip -9nc "$page" >".release/man.gz/${page##*/}.gz"
done
day=$(date -R -u -d "@$SOURCE_DATE_EPOCH" 2>/dev/null || date -u -r "$SOURCE_DATE_EPOCH" '+%a, %d %b %Y %H:%M:%S +0000')
gzip -9nc >.release/changelog.gz <<END
ziti-zlog (${1:-0}) stable; urgency=medium

  * See CHANGELOG.md.

 -- The zlog authors <${CONTACT:-zlog@example.org}>  $day
END
