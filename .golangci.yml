# golangci-lint, run by check.sh at the version named there. The standard set (errcheck, govet, ineffassign, staticcheck,
# unused) and what follows; each check that is turned off has its reason.
version: "2"
linters:
  enable:
    - asciicheck      # no letter that looks like another in a name
    - bidichk         # no text that reads in another direction than it compiles
    - bodyclose
    - copyloopvar
    - depguard        # the import rules in DESIGN.md
    - durationcheck   # a duration times a duration
    - errorlint       # errors.Is and As, never ==
    - gosec           # what a hostile log could use
    - misspell
    - nilerr
    - nolintlint      # an exception names its check and its reason
    - revive          # exported names have comments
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
    gosec:
      excludes:
        - G104 # errcheck's
        - G115 # conversions of integers: all sizes here are of lines and counts, far below 2^31, and the parser is fuzzed
        - G304 # zlog's job is to read the files it is told to
        - G703
        - G122 # a link that is changed while zlog reads leads nowhere that its user may not read anyway
        - G306 # a report is as readable as the umask says; what is secret, the map of a redaction, is 0600 by a test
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
        - -QF*    # suggestions of another way to write the same
        - -ST1000 # revive's package-comments
        - -ST1016 # a receiver is named for what it stands for in the file
        - -ST1020 # revive's exported
        - -ST1021
        - -ST1022
  exclusions:
    generated: strict
    presets: [std-error-handling] # Close of what was only read, and prints to the terminal
    rules:
      - path: _test\.go
        linters: [errcheck, errorlint, gosec, unparam] # a test that ignores an error looks at what came of it
      - path: _test\.go
        text: SA4000 # twice the same call, to see that it gives the same
formatters:
  enable: [gofmt]
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
