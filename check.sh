#!/usr/bin/env bash
# Runs the project's checks. Requires bash, Go and access to the Go module proxy or a populated module cache.
#
#   ./check.sh              run the linters, the lab's checks and all tests, including the exhaustive ones
#   ./check.sh servers      test with real servers, a browser and the race detector
#   ./check.sh release      cross-compile, package, build twice, and look for known vulnerabilities
#   ./check.sh quick        run gofmt, go vet, the rule samples and the fast tests
#   ./check.sh ci           run what CI runs after "go test ./...": the linters, the servers and the race detector
#   ./check.sh test lint    run the named steps
#   ./check.sh fuzz         fuzz every target for FUZZTIME (default 5s)
#
# A step is reported as skipped if something that it needs is missing, such as a C compiler or network access.
# Fuzzing is random, so CI does not run it. The exhaustive tests run fixed mutations of the fuzz seeds instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# Tool versions are pinned. Go verifies its modules against the checksum database.
golangci=2.16.0
govulncheck=golang.org/x/vuln/cmd/govulncheck@v1.11.0
nfpm=github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.48.0
axe=axe-core@4.14.2
ruff=0.16.9
victorialogs=github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs@v1.52.5

lint_steps=(lint format modules vet fix python)
lab_steps=(lab rules leaks agree aftermath stories membership connections collected)
server_steps=(stores kubernetes logql metrics page)
release_steps=(cross package reproducible bench vulnerabilities)
# One for each operating system of a release, and both architectures. No code depends on their combination.
platforms=(linux/amd64 darwin/arm64 windows/amd64)

# Ignore the user's own rule files and color settings.
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export XDG_CONFIG_HOME="$scratch/config" NO_COLOR=1
# With fewer garbage collections, the compiler and the tests use less CPU time. The tests hide this setting from zlog.
export GOGC=400
# Compile as a release does, so that the tests run what ships and the steps share their compiled packages. Debug data
# only takes time. The quick step keeps Go's defaults, because it shares its packages with a developer's own go test.
user_goflags=$(go env GOFLAGS)
[ "$*" = quick ] || export CGO_ENABLED=0 GOFLAGS="$user_goflags -trimpath -gcflags=all=-dwarf=false"
[ "$*" = quick ] || export ZLOG_TEST_EXHAUSTIVE=1

# skip REASON ends the current step as skipped.
skip() {
  echo "NOT CHECKED: $*"
  exit 99
}

# capture FILE COMMAND... saves the command's output in FILE. If the command fails, it prints the output and fails.
capture() {
  local file=$1
  shift
  "$@" >"$file" 2>&1 || { cut -c -2000 "$file"; exit 1; }
}

do_generate() { go generate ./...; }

# build_zlog builds $scratch/zlog, unless an earlier step has.
build_zlog() {
  [ ! -e "$scratch/zlog" ] || return 0
  do_generate
  go build -ldflags '-s -w' -o "$scratch/zlog" .
}

do_build() {
  build_zlog
  go build ./...
}

do_vet() {
  go vet ./...
  go vet -C lab/raft ./...
}

do_fix() { go fix -diff ./...; }

do_format() {
  local bad
  bad=$(gofmt -l .)
  [ -z "$bad" ] || { echo "run gofmt on: $bad"; exit 1; }
}

do_modules() {
  go mod verify
  go mod tidy -diff
  go -C lab/raft mod tidy -diff
}

do_lint() {
  # A linter cannot read code for a newer Go than the one that compiled it.
  GOBIN=$scratch/lint/bin go install -ldflags '-s -w' "github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v$golangci"
  export GOMEMLIMIT=6GiB # the linters keep a large heap
  # Cached results name the files of the checkout that produced them. If it is gone, their nolint comments are missed.
  export GOLANGCI_LINT_CACHE=$scratch/lint-cache
  "$scratch/lint/bin/golangci-lint" run --allow-parallel-runners ./...
  (cd lab/raft && "$scratch/lint/bin/golangci-lint" run --allow-parallel-runners ./...)
}

# Checks the format of the lab's Python, and lints it.
do_python() {
  local program=ruff
  if [ "$(ruff --version 2>/dev/null)" != "ruff $ruff" ]; then
    program=$scratch/ruff/bin/ruff
    # conda-forge's package depends on Python, which the program does not need.
    micromamba create -q -y --no-deps -p "$scratch/ruff" -c conda-forge "ruff=$ruff" >/dev/null 2>&1 </dev/null ||
      python3 -m pip install -q --retries 0 --timeout 15 --target "$scratch/ruff" "ruff==$ruff" >/dev/null 2>&1 ||
      skip "Python: cannot install ruff $ruff with micromamba or pip"
  fi
  "$program" format --no-cache --diff lab
  "$program" check --no-cache lab
}

# run_lab NAME OPTION... runs one of the lab's checks on this checkout's build.
run_lab() {
  python3 -c 'import sys, yaml; sys.exit(sys.version_info < (3, 11))' 2>/dev/null ||
    skip "$1: Python 3.11 with PyYAML is not installed"
  build_zlog
  lab/run "$@" --zlog "$scratch/zlog"
}

# Generates and scores one network, to check that the lab still works with zlog's report.
do_lab() { run_lab network --seed 1 --incident backend-stopped --max-failing 0; }

# Runs a seeded sample of the rules from a log to an answer. The sample changes with the pack, so a few may fail.
do_rules() { run_lab every-rule --seed 1 --sample 60 --verbose --max-failing 0.1; }

# Plants private values in the lines of a seeded sample of the rules. None may reach a redacted output.
do_leaks() { run_lab every-leak --seed 1 --sample 20; }

# Continues a seeded sample of broken logs through repairs and futile attempts. No futile attempt may pass as a repair.
do_aftermath() { run_lab aftermath --seed 1 --sample 12 --writes 50000 --max-failing 0.1; }

# Tells a seeded sample of stories with a known end. No view may reassure, alarm, contradict another or blame a node.
do_stories() { run_lab stories --seed 1 --sample 12 --max-failing 0; }

# Scores the answers about cluster commands. Three of the 167 inputs are known to miss their patterns.
do_membership() { run_lab membership --max-failing 0.018; }

# Puts a seeded sample of errors into failing connections. Each must decide the answer.
do_connections() { run_lab swap-errors --seed 1 --sample 60 --max-failing 0.05; }

# Cuts, renames and splits a seeded sample of the recordings, as operators do. No log may get a wrong ID or a false ✔.
do_collected() { run_lab as-collected --seed 1 --sample 20 --max-failing 0.04 --min-joined 0.45; }

# Asks zlog the same questions in different ways, on the fixtures, and requires that its answers agree. Of the three
# largest sets it takes a sample, because all of their cases would triple the time.
do_agree() {
  local raft=(testdata/raft/*/) sample=() i
  for ((i = 0; i < ${#raft[@]}; i += 3)); do
    sample+=("${raft[i]}")
  done
  run_lab agree --verbose "${sample[@]}" testdata/{dial,tunnelers} testdata/claims/client-restarted \
    testdata/networks/{partial-upgrade,site-uplink-down} \
    testdata/logs/{certificate-expired,clock-skew-v2.0.3,config-malformed,disk-full,failover,healthy-join} \
    testdata/logs/{frozen-follower-text-v2.0.3,never-initialized,quorum-loss,two-bootstrapped-join,upgrade-1.6-to-2.0}
}

# go_test runs go test without its built-in vet, which would repeat the work of go vet.
go_test() { go test -vet=off "$@"; }

# Of the tests that run whole commands, the quick step has those of the fixtures, the golden files, the rule samples,
# the documentation and the source tree.
quick_tests='Golden|^Test(Fixtures|Cluster_|Answer_|Incidents_|Dial_|Explain_|Pack_|Rows_|Docs_|Readme_|Source_)'

do_quick() {
  local packages status=0
  do_format
  do_generate
  go vet ./...
  go_test -short -run "$quick_tests" ./cmd ./e2e/... >"$scratch/quick" 2>&1 &
  packages=$(go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./... | grep -vE '^zlog/(cmd|e2e)')
  # shellcheck disable=SC2086 # split into one argument per package
  go_test -short $packages || status=1
  wait $! || status=1
  cat "$scratch/quick"
  return "$status"
}

# The tests that need other programs have steps of their own, which report whether they ran.
kubernetes_test=TestCollect_RealKubernetes logql_test=TestLogQLParsesWithLogcli
browser_tests=$(sed -n 's/^func \(Test[^(]*\)(.*/\1/p' internal/report/browser_test.go | paste -sd '|' -)

do_test() { go_test -timeout 60m -skip "^($kubernetes_test|$logql_test|$browser_tests)\$" ./...; }

# run_optional_test PACKAGE TEST runs a test that skips itself with "NOT RUN" if a program is missing.
run_optional_test() {
  capture "$scratch/$2" go_test -count 1 -v -run "^$2\$" "$1"
  ! grep -q 'NOT RUN' "$scratch/$2" || skip "$2: $(sed -n 's/.*NOT RUN:* *//p' "$scratch/$2" | head -1)"
  grep -e "^--- PASS: $2 " "$scratch/$2" || { echo "$1 has no test $2"; exit 1; }
}

# Collects from a real kube-apiserver and etcd on loopback with the real kubectl.
do_kubernetes() { run_optional_test ./e2e "$kubernetes_test"; }

# Loki's own parser must accept every exported LogQL query.
do_logql() { run_optional_test ./rules/export "$logql_test"; }

# Logs in a real VictoriaLogs server on loopback must have the same diagnoses as the files.
do_stores() {
  GOBIN=$scratch/bin go install -ldflags '-s -w' "$victorialogs" >"$scratch/stores" 2>&1 ||
    skip "log stores: $(tail -1 "$scratch/stores")"
  ZLOG_TEST_VICTORIALOGS=$scratch/bin/victoria-logs \
    capture "$scratch/stores" go_test -v -run 'VictoriaLogs|OpenSearch' ./e2e
  grep -e '^--- ' -e 'NOT RUN' "$scratch/stores"
}

# promtool must accept the metrics, and the example alerts must fire when they should.
do_metrics() {
  command -v promtool >/dev/null || skip "metrics: promtool is not installed"
  build_zlog
  "$scratch/zlog" diagnose --fail-on never -o "$scratch/zlog.prom" testdata/logs/quorum-loss/*.log
  promtool check metrics <"$scratch/zlog.prom"
  promtool check rules packaging/monitoring/alerts.yaml
  promtool test rules packaging/monitoring/alerts_test.yaml
}

# Opens the HTML report in Chromium and checks its accessibility with axe-core.
do_page() {
  command -v npm >/dev/null || skip "accessibility: npm is not installed"
  npm install --prefix "$scratch/npm" --no-save --ignore-scripts --no-fund --no-audit "$axe" >"$scratch/npm.log" 2>&1 ||
    skip "accessibility: cannot download axe-core"
  ZLOG_AXE=$scratch/npm/node_modules/axe-core/axe.min.js \
    capture "$scratch/page" go_test -v -run "^($browser_tests)\$" ./internal/report
  ! grep -q 'NOT RUN' "$scratch/page" || skip "HTML report: $(grep -m1 -o 'NOT RUN.*' "$scratch/page")"
  grep -e '^ *--- ' "$scratch/page"
}

# Runs the benchmarks once, on small logs, to check that they work. For real figures, run make bench.
do_bench() {
  command -v rg >/dev/null || skip "benchmarks: ripgrep is not installed"
  capture "$scratch/bench" go_test -short -run '^$' -bench Whole -benchtime 1x ./cmd
  grep -o '^Benchmark[^ ]*\|[0-9.]* cpu-.*' "$scratch/bench" | paste - -
}

# The race detector is ten times slower, so it runs only on the packages that start goroutines, and only with -short.
# Most tests of the three largest packages are sequential, or repeat the same concurrent path on other input. These
# patterns select the tests of their concurrent code.
race_tui='Follows|Loader|Result|Index|Compare|Saved|Plain'
race_filters=(
  "./cmd=^Test(Follow|Pipe|Progress|Read_|Store|Map_|Completion|TUI_($race_tui))|MCP_Rem|Fleet|Busy|Interrupt|Determin"
  './internal/share/redact=^Test(Batch|FastPaths|Stream)_'
  './parser=^Test(ReadAhead|LineReader|LiveReader|SkipRecords)_'
)

do_race() {
  local cc packages filter pid pids=() status=0
  cc=$(go env CC)
  command -v "${cc%% *}" >/dev/null || skip "data races: the race detector needs a C compiler"
  packages=$(git ls-files '*.go' | grep -v _test.go | xargs grep -lE '^\s*go |\.Go\(' |
    xargs -n1 dirname | sort -u | sed 's|^|./|')
  export CGO_ENABLED=1
  # shellcheck disable=SC2086 # split into one argument per package
  go build -race $packages
  for filter in "${race_filters[@]}"; do
    packages=$(grep -vx "${filter%%=*}" <<<"$packages")
    go_test -race -timeout 40m -short -run "${filter#*=}" "${filter%%=*}" &
    pids+=($!)
  done
  # shellcheck disable=SC2086
  go_test -race -timeout 40m -short -p 1 $packages || status=1
  for pid in "${pids[@]}"; do
    wait "$pid" || status=1
  done
  return "$status"
}

do_fuzz() {
  local package name seen=0 found=0
  for package in $(go list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' ./...); do
    for name in $(go test -list '^Fuzz' "$package" | grep '^Fuzz' || true); do
      seen=$((seen + 1))
      fuzz "$package" "$name" || found=$((found + 1))
    done
  done
  echo "$seen fuzz targets, $found failed"
  [ "$seen" -gt 0 ] && [ "$found" = 0 ]
}

# fuzz PACKAGE TARGET runs one fuzz target. Go can report the end of the time limit as a failure (golang/go#75804).
# In that case the target runs again, limited to the number of executions that the first run reached.
fuzz() {
  local limit=${FUZZTIME:-5s} try
  for try in 1 2; do
    if go test -run '^$' -fuzz "^$2\$" -fuzztime "$limit" -fuzzminimizetime 20x "$1" >"$scratch/fuzz" 2>&1; then
      echo "$1 $2: $(grep -o 'execs: [0-9]*' "$scratch/fuzz" | tail -1)"
      return 0
    fi
    if [ "$try" = 2 ] || grep -q 'Failing input written' "$scratch/fuzz" ||
      ! grep -q 'context deadline exceeded' "$scratch/fuzz"; then
      cut -c -2000 "$scratch/fuzz"
      return 1
    fi
    limit=$(grep -o 'execs: [0-9]*' "$scratch/fuzz" | tail -1 | tr -dc 0-9)x
    [ "$limit" != x ] && [ "$limit" != 0x ] || limit=1000x
  done
}

# Compiles and links without cgo, as a release does. The binaries never run, so they are not optimized, which halves
# the time. The package and reproducible steps make a real release build for this host.
do_cross() {
  local p
  for p in "${platforms[@]}"; do
    [ "$p" != "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" ] || continue
    CGO_ENABLED=0 GOOS=${p%/*} GOARCH=${p#*/} go build -gcflags 'all=-N -l -dwarf=false' -ldflags '-s -w' -o /dev/null .
    echo "$p builds"
  done
}

# Builds in two directories must be identical. They get only the flags of a release, and none from this script.
do_reproducible() {
  export GOFLAGS=$user_goflags
  mkdir "$scratch/elsewhere"
  tar -cf - --exclude=.git --exclude=./zlog . | tar -xf - -C "$scratch/elsewhere"
  CGO_ENABLED=0 go build -trimpath -buildvcs=false -o "$scratch/a" .
  (cd "$scratch/elsewhere" && CGO_ENABLED=0 go build -trimpath -buildvcs=false -o "$scratch/b" .)
  cmp "$scratch/a" "$scratch/b"
  echo "the builds in two directories are identical"
}

# Builds the .deb with the release scripts and runs its binary in an otherwise empty root directory.
do_package() {
  command -v dpkg-deb >/dev/null || skip "package: dpkg-deb is not installed"
  local root=$scratch/root
  packaging/parts.sh 0.0.0-check
  packaging/nfpm.sh .release/zlog "$(go env GOARCH)" >"$scratch/nfpm.yaml"
  CGO_ENABLED=0 go run "$nfpm" package --config "$scratch/nfpm.yaml" --packager deb --target "$scratch/zlog.deb"
  dpkg-deb -x "$scratch/zlog.deb" "$root"
  [ -s "$root/usr/share/man/man1/zlog.1.gz" ]
  [ -s "$root/usr/share/bash-completion/completions/zlog" ]
  [ -s "$root/usr/share/doc/ziti-zlog/packaging/monitoring/zlog-metrics.timer" ]
  run_in_root "$root" /usr/bin/zlog demo | grep two-bootstrapped-clusters-joined
  run_in_root "$root" /usr/bin/zlog version | grep -F 0.0.0-check
}

# run_in_root DIRECTORY COMMAND... runs a command with chroot and an empty environment.
run_in_root() {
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
  if command -v curl >/dev/null && ! curl -fsI --max-time 10 https://vuln.go.dev/index/db.json >/dev/null; then
    skip "vulnerabilities: cannot reach the vulnerability database" # without compiling govulncheck first
  fi
  go run "$govulncheck" ./... >"$scratch/vulnerabilities" 2>&1 || code=$?
  if grep -q 'fetching vulnerabilities: ' "$scratch/vulnerabilities"; then
    skip "vulnerabilities: cannot reach the vulnerability database"
  fi
  cat "$scratch/vulnerabilities"
  return "$code"
}

# run_step STEP runs a step and records its result.
run_step() {
  local start=$SECONDS code word
  printf '== %s\n' "$1"
  set +e # with `do_x || code=$?`, bash would ignore failures inside do_x
  (set -e; "do_$1")
  code=$?
  set -e

  case $code in
    0) word=passed ;;
    99) word=skipped ;;
    *) word=FAILED ;;
  esac
  echo "$word" >>"$scratch/results"
  printf -- '-- %s %s (%d s)\n' "$1" "$word" $((SECONDS - start))
}

run_in_order() {
  local step
  for step in "$@"; do
    declare -F "do_$step" >/dev/null || { echo "unknown step: $step" >&2; exit 2; }
  done
  for step in "$@"; do
    run_step "$step"
  done
}

count() { grep -cx "$1" "$scratch/results" || true; }

case $* in
  '') run_in_order build "${lint_steps[@]}" "${lab_steps[@]}" test ;;
  servers) run_in_order generate "${server_steps[@]}" race ;;
  release) run_in_order generate "${release_steps[@]}" ;;
  ci) run_in_order generate "${lint_steps[@]}" "${server_steps[@]}" race ;;
  *) run_in_order "$@" ;;
esac
echo "check: $(count passed) passed, $(count FAILED) failed, $(count skipped) skipped"
[ "$(count FAILED)" = 0 ]
