#!/usr/bin/env bash
# Checks everything. Needs Go, bash and the Go module proxy (or a filled module cache); no make, no C compiler.
#
#   ./check.sh              every step, as the CI does
#   ./check.sh quick        what to run after an edit: a minute at most, seconds where little changed
#   ./check.sh test lint    some steps
#
# A step that needs what is not here (a C compiler for the race detector, the network for the list of vulnerabilities) is
# skipped and says so.
#
# Every run of the tests tries the same changed copies of the fuzz targets' seeds. `./check.sh fuzz` looks for new inputs at random,
# and so is no step of the CI: FUZZTIME=60s looks for longer than the 5 s a target that are the default.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# The tools, at the versions that were last looked at. The module proxy and the sum database vouch for what is run.
golangci=github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.15.0
govulncheck=golang.org/x/vuln/cmd/govulncheck@v1.9.0
nfpm=github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.45.2
axe=axe-core@4.14.1
victorialogs=github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs@v1.52.2

steps=(format build modules lint test stores metrics page bench race cross package reproducible vulnerabilities)
platforms=(linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64 windows/arm64)

# Rule files of whoever runs this shall have no say, and neither shall colours.
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export XDG_CONFIG_HOME="$scratch/config" NO_COLOR=1

skip() { # why: ends a step that cannot be run here
  echo "NOT CHECKED: $*"
  exit 99
}

do_build() {
  go generate ./...
  go build ./...
  go vet ./...
}

do_format() { # files that gofmt would write differently
  local bad
  bad=$(gofmt -l .)
  [ -z "$bad" ] || { echo "not as gofmt writes it: $bad"; exit 1; }
}

do_modules() {
  go mod verify
  go mod tidy -diff
}

do_lint() { go run "$golangci" run --allow-parallel-runners ./...; }

# Tests that do the same for all cases, shapes and cuts, or build the program: most of the time, and one goroutine.
slow='InEveryShape|HaveTheSameDiagnoses|KeepsDiagnoses|MakesNoOtherFault|AMovedClock|MemoryIsBounded|TenThousand|PrefilterChangesNothing'
slow+='|NoOutputChangesALog|HoldsNoCodeThatListens|EveryExampleOfHelp|WithoutItsBeginning|NoSecretIsCutOpen|Canaries|EverySignatureThatHolds'
slow+='|EachClusterIsJudged|EveryTextOfASignature|SayWhatZlogSays|TestHostile|TheFirstPageIsTheAnswer|VictoriaLogs|OpenSearch'

do_quick() { do_format; go vet ./...; go test -skip "$slow" ./...; }

do_test() { go test -timeout 30m ./...; }

do_stores() { # a real VictoriaLogs on loopback gives the diagnoses of the files
  GOBIN=$scratch/bin go install "$victorialogs" >"$scratch/stores" 2>&1 || skip "log stores: $(tail -1 "$scratch/stores")"
  ZLOG_TEST_VICTORIALOGS=$scratch/bin/victoria-logs go test -v -run 'VictoriaLogs|OpenSearch' ./e2e >"$scratch/stores" 2>&1 || { cut -c -2000 "$scratch/stores"; exit 1; }
  grep -e '^--- ' -e 'NOT RUN' "$scratch/stores"
}

do_metrics() { # promtool accepts the metrics, and the example alerts fire when they should
  command -v promtool >/dev/null || skip "metrics: promtool is not installed"
  go run . diagnose --fail-on never -o "$scratch/zlog.prom" testdata/logs/quorum-loss/*.log
  promtool check metrics <"$scratch/zlog.prom"
  promtool check rules packaging/monitoring/alerts.yaml
  promtool test rules packaging/monitoring/alerts_test.yaml
}

do_page() { # the HTML report in a Chromium, and before axe-core
  command -v npm >/dev/null || skip "accessibility: no npm to fetch axe-core with"
  npm install --prefix "$scratch/npm" --no-save --ignore-scripts --no-fund --no-audit "$axe" >"$scratch/npm.log" 2>&1 ||
    skip "accessibility: axe-core cannot be fetched"
  ZLOG_AXE=$scratch/npm/node_modules/axe-core/axe.min.js \
    go test -v -run 'TestPage|TestThePage|TestThePolicyStops|TestNothingIsCutOff' ./internal/report >"$scratch/page" 2>&1 || { cut -c -2000 "$scratch/page"; exit 1; }
  ! grep -q 'NOT RUN' "$scratch/page" || skip "the page: $(grep -m1 -o 'NOT RUN.*' "$scratch/page")"
  grep -e '^ *--- ' "$scratch/page"
}

do_bench() { # once: that the benchmarks run, and what they print
  command -v rg >/dev/null || skip "speed: no ripgrep to compare with"
  go test -run '^$' -bench Whole -benchtime 1x ./cmd >"$scratch/bench" 2>&1 || { cut -c -2000 "$scratch/bench"; exit 1; }
  grep -o '^Benchmark[^ ]*\|[0-9.]* cpu-.*' "$scratch/bench" | paste - -
}

# The packages that start goroutines, without the slow tests, which take ten times as long under the detector.
do_race() {
  local cc packages
  cc=$(go env CC)
  command -v "${cc%% *}" >/dev/null || skip "data races: the race detector needs a C compiler"
  packages=$(git ls-files '*.go' | grep -v _test.go | xargs grep -lE '^\s*go |\.Go\(' | xargs -n1 dirname | sort -u | sed 's|^|./|')
  # shellcheck disable=SC2086 # a word a package
  CGO_ENABLED=1 go test -race -timeout 40m -skip "$slow" $packages
}

do_fuzz() {
  local package name seen=0 found=0
  for package in $(go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./...); do
    for name in $(go test -list '^Fuzz' "$package" | grep '^Fuzz' || true); do
      seen=$((seen + 1))
      fuzz "$package" "$name" || found=$((found + 1))
    done
  done
  echo "$seen fuzz targets, $found with findings"
  [ "$seen" -gt 0 ] && [ "$found" = 0 ]
}

fuzz() { # package target. That the time was up may be taken for a fault (golang/go#75804): then once more, by count, as far as it came.
  local limit=${FUZZTIME:-5s} try
  for try in 1 2; do
    if go test -run '^$' -fuzz "^$2\$" -fuzztime "$limit" -fuzzminimizetime 20x "$1" >"$scratch/fuzz" 2>&1; then
      echo "$1 $2: $(grep -o 'execs: [0-9]*' "$scratch/fuzz" | tail -1)"
      return 0
    fi
    if [ "$try" = 2 ] || grep -q 'Failing input written' "$scratch/fuzz" || ! grep -q 'context deadline exceeded' "$scratch/fuzz"; then
      cut -c -2000 "$scratch/fuzz"
      return 1
    fi
    limit=$(grep -o 'execs: [0-9]*' "$scratch/fuzz" | tail -1 | tr -dc 0-9)x
    [ "$limit" != x ] && [ "$limit" != 0x ] || limit=1000x
  done
}

do_cross() { # without C, as the release is built
  local p
  for p in "${platforms[@]}"; do
    CGO_ENABLED=0 GOOS=${p%/*} GOARCH=${p#*/} go build -trimpath -o "$scratch/zlog-${p/\//-}" .
    echo "$p: $(wc -c <"$scratch/zlog-${p/\//-}") bytes"
    rm "$scratch/zlog-${p/\//-}"
  done
}

do_reproducible() { # the same bytes from another folder
  mkdir "$scratch/elsewhere"
  tar -cf - --exclude=.git --exclude=./zlog . | tar -xf - -C "$scratch/elsewhere"
  CGO_ENABLED=0 go build -trimpath -buildvcs=false -o "$scratch/a" .
  (cd "$scratch/elsewhere" && CGO_ENABLED=0 go build -trimpath -buildvcs=false -o "$scratch/b" .)
  cmp "$scratch/a" "$scratch/b"
  echo "the same bytes from two folders"
}

do_package() { # the .deb, made by the part of the release that makes it, does the main job in an empty root folder
  command -v dpkg-deb >/dev/null || skip "the package: no dpkg-deb to unpack it with"
  local root=$scratch/root
  packaging/parts.sh
  packaging/nfpm.sh .release/zlog "$(go env GOARCH)" >"$scratch/nfpm.yaml"
  CGO_ENABLED=0 go run "$nfpm" package --config "$scratch/nfpm.yaml" --packager deb --target "$scratch/zlog.deb"
  dpkg-deb -x "$scratch/zlog.deb" "$root"
  [ -s "$root/usr/share/man/man1/zlog.1.gz" ] && [ -s "$root/usr/share/bash-completion/completions/zlog" ]
  emptyroot "$root" /usr/bin/zlog demo | grep -m1 'Two bootstrapped clusters were joined'
}

emptyroot() { # folder command…
  local chroot
  chroot=$(PATH=$PATH:/usr/sbin command -v chroot)
  if [ "$(id -u)" = 0 ]; then
    env -i "$chroot" "$@"
  else
    unshare -r env -i "$chroot" "$@"
  fi
}

do_vulnerabilities() {
  local code=0
  go run "$govulncheck" ./... >"$scratch/vulnerabilities" 2>&1 || code=$?
  if grep -q 'fetching vulnerabilities: ' "$scratch/vulnerabilities"; then
    skip "vulnerabilities: their database cannot be reached from here"
  fi
  cat "$scratch/vulnerabilities"
  return "$code"
}

passed=0 failed=0 skipped=0
[ $# -eq 0 ] || steps=("$@")
for step in "${steps[@]}"; do
  declare -F "do_$step" >/dev/null || { echo "no step $step" >&2; exit 2; }
done
for step in "${steps[@]}"; do
  printf '== %s\n' "$step"
  start=$SECONDS
  set +e # not `do_x || code=$?`, under which bash passes over every failure within do_x
  (set -e; "do_$step")
  code=$?
  set -e
  case $code in
    0) passed=$((passed + 1)) word=passed ;;
    99) skipped=$((skipped + 1)) word=skipped ;;
    *) failed=$((failed + 1)) word=FAILED ;;
  esac
  printf -- '-- %s %s (%d s)\n' "$step" "$word" $((SECONDS - start))
done
echo "check: $passed passed, $failed failed, $skipped skipped"
[ "$failed" = 0 ]
