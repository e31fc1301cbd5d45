# check.sh pins the version. The standard linters (errcheck, ineffassign, staticcheck, unused) are also enabled.
version: "2"
linters:
  disable: [govet] # check.sh runs go vet itself
  enable:
    - asciicheck
    - bidichk
    - bodyclose
    - copyloopvar
    - depguard        # the import rules in DESIGN.md
    - durationcheck
    - errorlint
    - gocyclo
    - gosec
    - lll
    - misspell
    - nilerr
    - nolintlint
    - revive
    - unconvert
    - unparam
    - usestdlibvars
    - usetesting
  settings:
    depguard:
      rules:
        only-main-imports-cmd:
          files: ["**/internal/**", "**/parser/**", "**/rules/**", "**/tui/**"]
          deny:
            - {pkg: zlog/cmd, desc: only main and the end-to-end tests import cmd}
        search-stands-alone:
          files: ["**/cmd/search*.go", "!$test"]
          deny:
            - {pkg: zlog/tui, desc: what search and the TUI share belongs in internal/search or internal/watch/loader}
        parser:
          files: ["**/parser/**"]
          deny: [pkg: zlog/rules, pkg: zlog/internal/model, pkg: zlog/internal/pipeline]
        parser-and-rules:
          files: ["**/parser/**", "**/rules/**"]
          deny: [pkg: zlog/internal/report, pkg: zlog/tui]
        # Each directory of internal/ may import only those that precede it in the alphabet.
        base:
          files: ["**/internal/base/**", "!$test"]
          deny:
            - pkg: zlog/internal/data
            - pkg: zlog/internal/input
            - pkg: zlog/internal/model
            - pkg: zlog/internal/pipeline
            - pkg: zlog/internal/report
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        data:
          files: ["**/internal/data/**", "!$test"]
          deny:
            - pkg: zlog/internal/input
            - pkg: zlog/internal/model
            - pkg: zlog/internal/pipeline
            - pkg: zlog/internal/report
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        input:
          files: ["**/internal/input/**", "!$test"]
          deny:
            - pkg: zlog/rules$
            - pkg: zlog/internal/model
            - pkg: zlog/internal/pipeline
            - pkg: zlog/internal/report
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        model:
          files: ["**/internal/model/**", "!$test"]
          deny:
            - pkg: zlog/internal/pipeline
            - pkg: zlog/internal/report
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        pipeline:
          files: ["**/internal/pipeline/**", "!$test"]
          deny:
            - pkg: zlog/internal/report
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        report:
          files: ["**/internal/report/**", "!$test"]
          deny:
            - pkg: zlog/internal/search
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        search:
          files: ["**/internal/search/**", "!$test"]
          deny:
            - pkg: zlog/internal/share
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        share:
          files: ["**/internal/share/**", "!$test"]
          deny:
            - pkg: zlog/internal/watch
            - pkg: zlog/tui
        watch:
          files: ["**/internal/watch/**", "!$test"]
          deny:
            - pkg: zlog/tui
    gocyclo:
      min-complexity: 30 # parsers legitimately have long switch statements; anything above this can be split
    lll:
      line-length: 120
      tab-width: 4
    gosec:
      excludes:
        - G104 # covered by errcheck
        - G115 # integer conversions: sizes and counts are far below 2^31, and the parser is fuzzed
        - G304 # reading the files that the user names is zlog's job
        - G703
        - G122 # a symlink race cannot reach anything that the user could not read anyway
        - G306 # tests check that sensitive files have mode 0600
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: exported
          arguments: [disableStutteringCheck]
        - name: package-comments
        - name: var-naming
        - name: receiver-naming
        - name: error-strings
        - name: error-naming
        - name: context-as-argument
        - name: blank-imports
        - name: dot-imports
        - name: range-val-address
        - name: superfluous-else
        - name: unreachable-code
    staticcheck:
      checks:
        - all
        - -QF*    # style suggestions
        - -ST1000 # revive's package-comments
        - -ST1016 # consistent receiver names
        - -ST1020 # revive's exported
        - -ST1021
        - -ST1022
  exclusions:
    generated: strict
    presets: [std-error-handling] # closing read-only files, and printing
    rules:
      - path: _test\.go
        linters: [errcheck, errorlint, gocyclo, gosec, lll, unparam] # tests quote whole log lines and check results
      - path: (^|/)sim/
        text: G40[14]|G505 # the simulator needs seeded randomness, and fingerprints like OpenZiti's
      - path: _test\.go
        text: SA4000 # tests repeat a call to check determinism
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
