#!/bin/sh
# Verifies a zlog release against its checksum and installs it with its man pages and shell completions.
set -eu

ADDRESS= # set by "make release"; in a checkout, it comes from public.env

usage() {
  cat <<END
Usage: sh install.sh [DIRECTORY]

Install zlog from the release files in DIRECTORY, or download the latest release.
PREFIX sets the destination. The default is ~/.local, or /usr/local for root.
END
}

main() {
  case ${1:-} in
  -h | --help) usage && return ;;
  -*) fail "unknown option $1; see sh install.sh --help" ;;
  esac
  here=$(dirname "$0")
  [ -n "$ADDRESS" ] || [ ! -f "$here/public.env" ] || . "$here/public.env"
  from=${1:-${ADDRESS:+$ADDRESS/releases/latest/download}}
  [ -n "$from" ] || fail "no download URL is configured; pass a directory with release files, or run: make install PREFIX=$HOME/.local"
  if [ -z "${PREFIX:-}" ]; then
    PREFIX=$HOME/.local
    [ "$(id -u)" != 0 ] || PREFIX=/usr/local
  fi
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT

  get checksums.txt
  file=$(awk -v end="_$(system)_$(processor).tar.gz" 'index($2, end) == length($2) - length(end) + 1 { print $2 }' "$work/checksums.txt" | head -n 1)
  [ -n "$file" ] || fail "$from has no release for $(system) on $(processor)"
  get "$file"
  want=$(awk -v file="$file" '$2 == file { print $1 }' "$work/checksums.txt")
  have=$(sum "$work/$file")
  [ "$want" = "$have" ] || fail "$file has checksum $have, want $want; download it again"

  mkdir "$work/files"
  tar -xzf "$work/$file" -C "$work/files" --strip-components 1
  put 755 zlog bin/zlog
  for page in "$work"/files/man/*.1; do
    put 644 "man/${page##*/}" "share/man/man1/${page##*/}"
  done
  put 644 completions/zlog.bash share/bash-completion/completions/zlog
  put 644 completions/_zlog share/zsh/site-functions/_zlog
  put 644 completions/zlog.fish share/fish/vendor_completions.d/zlog.fish

  echo "$("$PREFIX/bin/zlog" --version) is installed in $PREFIX/bin."
  case :$PATH: in
  *:"$PREFIX/bin":*) echo "Try: zlog demo" ;;
  *) echo "That directory is not in your PATH. Try: $PREFIX/bin/zlog demo" ;;
  esac
}

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

get() { # FILE: copies or downloads a release file into the work directory
  case $from in
  http://* | https://*)
    if command -v curl >/dev/null; then
      curl -fsSL -o "$work/$1" "$from/$1" || fail "cannot download $from/$1"
    else
      wget -qO "$work/$1" "$from/$1" || fail "cannot download $from/$1"
    fi
    ;;
  *) cp "$from/$1" "$work/$1" || fail "$from has no $1" ;;
  esac
}

put() { # MODE FILE DESTINATION: renames the file into place, so that a running zlog is not disturbed
  mkdir -p "$PREFIX/$(dirname "$3")"
  cp "$work/files/$2" "$PREFIX/$3.new"
  chmod "$1" "$PREFIX/$3.new"
  mv -f "$PREFIX/$3.new" "$PREFIX/$3"
}

sum() {
  if command -v sha256sum >/dev/null; then
    sha256sum "$1" | cut -d ' ' -f 1
  else
    shasum -a 256 "$1" | cut -d ' ' -f 1
  fi
}

system() { uname -s | tr '[:upper:]' '[:lower:]'; }

processor() {
  case $(uname -m) in
  x86_64 | amd64) echo amd64 ;;
  aarch64 | arm64) echo arm64 ;;
  *) uname -m ;;
  esac
}

main "$@"
