# What can be done here. Each target runs the script or the go command that does it; the CI runs check.sh itself and needs
# no make.

.PHONY: help build install parts release check quick test lint race pack pictures golden fuzz bench mutate cover release-check clean

help: ## this list
	@awk -F ':.*## ' '/^[a-z -]+:.*## / { printf "%-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

build: pack ## the program, ./zlog: one file that needs no other
	CGO_ENABLED=0 go build -trimpath -o zlog .

PREFIX = /usr/local
install: build parts ## program, manual and completion; make install PREFIX=~/.local needs no root
	mkdir -p $(DESTDIR)$(PREFIX)/bin $(DESTDIR)$(PREFIX)/share/man/man1 $(DESTDIR)$(PREFIX)/share/bash-completion/completions \
		$(DESTDIR)$(PREFIX)/share/zsh/site-functions $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d
	install -m 755 zlog $(DESTDIR)$(PREFIX)/bin/zlog
	install -m 644 .release/man/*.1 $(DESTDIR)$(PREFIX)/share/man/man1
	install -m 644 .release/completions/zlog.bash $(DESTDIR)$(PREFIX)/share/bash-completion/completions/zlog
	install -m 644 .release/completions/_zlog $(DESTDIR)$(PREFIX)/share/zsh/site-functions/_zlog
	install -m 644 .release/completions/zlog.fish $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d/zlog.fish

parts: ## what goes along with the program, in .release; VERSION=1.2.3 for a release
	packaging/parts.sh $(VERSION)

check: ## everything that the CI checks
	./check.sh

quick: ## what to run after an edit, in a minute or less
	./check.sh $@

test lint race: ## one part of it
	./check.sh $@

fuzz: ## every fuzz target; make fuzz FUZZTIME=60s for longer than 5 s each
	./check.sh fuzz

pack: ## compile the rule pack; without this, zlog parses the YAML at startup
	go generate ./...

pictures: parts ## those of README and docs/tui.md, from the program as it is; needs a Chromium
	go test ./cmd -run Picture -update
	go run . report testdata/logs/two-bootstrapped-join -o "$$PWD/.release/report.html" --time 2026-11-23T08:00:00Z
	chromium --headless --hide-scrollbars --window-size=900,900 --screenshot=docs/pictures/report.png "file://$$PWD/.release/report.html"

golden: ## rewrite the files that tests compare with, then look at what changed
	go test $$(grep -rl --include='*_test.go' 'flag.Bool("update"' . | xargs -n 1 dirname | sort -u) -count=1 -update
	git diff --stat

bench: pack ## measure the whole job beside other tools, and the parts; ZLOG_BENCH=big.log adds a log of yours
	go test -run '^$$' -bench . -benchmem $(BENCHFLAGS) ./...

mutate: ## change every text of every signature, and see that a sample notices
	go test -count=1 -v -run 'EveryTextOfASignature|TestMutate' ./e2e ./rules

cover: ## which lines the tests run: cover.html
	go test -coverpkg=./... -coverprofile=cover.prof ./...
	go tool cover -html=cover.prof -o cover.html
	go tool cover -func=cover.prof | tail -n 1

goreleaser = go run github.com/goreleaser/goreleaser/v2@v2.15.1
release: pack ## dist/, from a tag: archives, packages, sums, install.sh; RELEASE=--snapshot without a tag
	set -a && . ./public.env && $(goreleaser) release --clean $(RELEASE) $$(command -v syft >/dev/null || echo --skip=sbom)
	. ./public.env && sed "s|^ADDRESS=.*|ADDRESS=$$ADDRESS|" install.sh >dist/install.sh

release-check: ## whether the release's configuration is valid; builds goreleaser, which takes minutes
	$(goreleaser) check

clean:
	rm -rf zlog dist .release cover.prof cover.html
