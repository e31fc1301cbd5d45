# Shortcuts for common tasks. CI does not need make.

.PHONY: help build install uninstall parts release check quick test lint race pack pictures golden fuzz accuracy bench cover release-check clean

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z -]+:.*## / { printf "%-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

build: pack ## build ./zlog, a static binary
	CGO_ENABLED=0 go build -trimpath -o zlog .

PREFIX = /usr/local
install: build parts ## install the binary, man pages and completions; PREFIX=~/.local needs no root
	mkdir -p $(DESTDIR)$(PREFIX)/bin $(DESTDIR)$(PREFIX)/share/man/man1 $(DESTDIR)$(PREFIX)/share/bash-completion/completions \
		$(DESTDIR)$(PREFIX)/share/zsh/site-functions $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d
	install -m 755 zlog $(DESTDIR)$(PREFIX)/bin/zlog
	install -m 644 .release/man/*.1 $(DESTDIR)$(PREFIX)/share/man/man1
	install -m 644 .release/completions/zlog.bash $(DESTDIR)$(PREFIX)/share/bash-completion/completions/zlog
	install -m 644 .release/completions/_zlog $(DESTDIR)$(PREFIX)/share/zsh/site-functions/_zlog
	install -m 644 .release/completions/zlog.fish $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d/zlog.fish

uninstall: ## remove what install added; use the same PREFIX
	cd $(DESTDIR)$(PREFIX) && rm -f bin/zlog share/man/man1/zlog.1 share/man/man1/zlog-*.1 \
		share/bash-completion/completions/zlog share/zsh/site-functions/_zlog share/fish/vendor_completions.d/zlog.fish

parts: ## build man pages and completions into .release; set VERSION for a release
	packaging/parts.sh $(VERSION)

check: ## run every check whose tools are installed; .ci/run installs them
	./check.sh
	./check.sh servers

quick: ## run the fast checks
	./check.sh $@

test lint race: ## run one step of check.sh
	./check.sh $@

fuzz: ## run every fuzz target for FUZZTIME (default 5s)
	./check.sh fuzz

SEEDS = 1-3
accuracy: $(if $(ZLOG),,build) ## score zlog on the lab's cases; set SEEDS, ZLOG (a binary) or ACCURACYFLAGS
	@lab/run accuracy --zlog $(or $(ZLOG),./zlog) --seed $(SEEDS) $(ACCURACYFLAGS)

pack: ## compile the rule pack; without this, zlog compiles it on its first run
	go generate ./...

pictures: parts ## regenerate the pictures in the docs; needs Chromium
	go test ./cmd -run Screenshots -update
	go run . report testdata/demo -o "$$PWD/.release/report.html" --time 2026-11-23T08:00:00Z
	chromium --headless $$([ "$$(id -u)" != 0 ] || echo --no-sandbox) --disable-background-networking --hide-scrollbars --window-size=1100,1400 --screenshot=docs/pictures/report.png "file://$$PWD/.release/report.html"

# Some tests read the pages that others rewrite, so they run one at a time.
golden: pack ## regenerate golden files and show what changed
	go test $$(grep -rl --include='*_test.go' 'flag.Bool("update"' . | xargs -n 1 dirname | sort -u) -count=1 -parallel=1 -update
	git diff --stat

bench: pack ## run the benchmarks; ZLOG_BENCH=big.log adds your own log
	go test -run '^$$' -bench . -benchmem $(BENCHFLAGS) ./...

cover: ## write a coverage report to cover.html
	ZLOG_TEST_EXHAUSTIVE=1 go test -timeout 60m -coverpkg=./... -coverprofile=cover.prof ./...
	go tool cover -html=cover.prof -o cover.html
	go tool cover -func=cover.prof | tail -n 1

goreleaser = go run github.com/goreleaser/goreleaser/v2@v2.15.1
release: pack ## build archives, packages and checksums into dist/; RELEASE=--snapshot works without a tag
	set -a && . ./public.env && $(goreleaser) release --clean $(RELEASE) $$(command -v syft >/dev/null || echo --skip=sbom)
	. ./public.env && sed "s|^ADDRESS=.*|ADDRESS=$$ADDRESS|" install.sh >dist/install.sh

release-check: ## validate the release configuration; building goreleaser takes minutes
	$(goreleaser) check

clean:
	rm -rf zlog dist .release pack/compiled cover.prof cover.html
