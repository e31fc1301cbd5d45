# Known bugs in zrok. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-zrok-1180
    title: 'zrok2 panics: environment is not enabled'
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.mustGetEnvironmentAuth
    panic: environment is not enabled; run 'zrok2 enable' first
    bug: {issue: openziti/zrok#1180, fixed: []}
    meaning: The command needs an enabled environment, and zrok reports this usage error as a panic.
    steps:
      - repair: Enable zrok with the account token from the web console.
        command: zrok2 enable {.token|the account token}
        run-on: the zrok host
      - confirm: Confirm that the command that panicked now succeeds.

  - id: defect-zrok-1229
    same-as: defect-go-m1cpu-25
    title: zrok crashes with SIGSEGV on Apple M5 Macs
    severity: critical
    program: zrok
    frames:
      - go-m1cpu._Cfunc_initialize
      - go-m1cpu.init.0
    panic: 'SIGSEGV: segmentation violation'
    bug: {issue: openziti/zrok#1229, fixed: [2.0.3], conclusive: false}

  - id: defect-zrok-1032
    title: zrok access public panics without an oauth section
    category: defects
    severity: critical
    program: zrok
    frames:
      - endpoints/publicProxy.NewHTTP
      - main.(*accessPublicCommand).run
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/zrok#1032, fixed: [1.1.2], since: '1.1.0'}
    meaning: The frontend dereferences a nil pointer when its config omits `oauth`.
    steps:
      - repair: Upgrade to zrok 1.1.2 or later.

  - id: defect-zrok-740
    title: zrok share reserved panics without a share token
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.(*shareReservedCommand).run
    panic: index out of range [0] with length 0
    bug: {issue: openziti/zrok#740, fixed: [0.4.41]}
    meaning: The command does not check for its required argument.
    steps:
      - repair: 'Pass the token: `zrok share reserved <token>`.'

  - id: defect-zrok-383
    title: zrok panics when the .zrok directory is missing
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.(*statusCommand).run
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/zrok#383, fixed: [0.4.4]}
    meaning: '`zrok status` and other commands fail on a host where zrok has never been used.'
    steps:
      - repair: Upgrade to zrok 0.4.4 or later.

  - id: defect-zrok-244
    title: zrok enable panics before saving the environment
    category: defects
    severity: critical
    program: zrok
    frames:
      - bubbletea.(*Program).Send
      - main.(*enableCommand).run
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/zrok#244, fixed: [0.3.2]}
    meaning: >-
      `zrok enable` crashed while reporting its result to a terminal UI that was not running. If the request failed,
      the crash hides the server's error. If it succeeded, the environment exists on the server but was not saved
      locally.
    steps:
      - repair: Upgrade to zrok 0.3.2 or later, and rerun `zrok enable`.

  - id: defect-zrok-174
    title: zrok panics in verbose mode
    category: defects
    severity: critical
    program: zrok
    frames:
      - bubbletea.(*Program).Send
      - main.(*shareModel).Write
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/zrok#174, fixed: [0.3.0], since: '0.3.0-rc1'}
    meaning: Running `zrok share` with `-v` in a terminal can trigger the panic.
    steps:
      - repair: Omit `-v`, or add `--headless`.
