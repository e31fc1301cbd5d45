# check.sh pins the version. The standard linters (errcheck, govet, ineffassign, staticcheck, unused) are also enabled.
version: "2"
linters:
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
        parsing-knows-no-rules:
          files: ["**/parser/**"]
          deny:
            - {pkg: zlog/rules, desc: parsing does not depend on rules}
            - {pkg: zlog/internal/analysis, desc: parsing does not depend on analysis}
        analysis-knows-no-rendering:
          files: ["**/parser/**", "**/rules/**", "**/internal/analysis/**", "**/internal/cluster/**", "**/internal/dial/**"]
          deny:
            - {pkg: zlog/internal/report, desc: analysis does not depend on rendering}
            - {pkg: zlog/tui, desc: analysis does not depend on rendering}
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
      - path: _test\.go
        text: SA4000 # tests repeat a call to check determinism
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
