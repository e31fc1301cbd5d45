version: 1

signatures:
  - id: defect-zrok-1180
    title: zrok2 without an environment ends with a panic
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.mustGetEnvironmentAuth
    panic: environment is not enabled; run 'zrok2 enable' first
    defect: {issue: openziti/zrok#1180, fixed: []}
    meaning: >-
      Somebody uses a zrok2 command on a machine that has no environment yet. This is only a mistake in use, but zrok
      shows it as a crash.
    steps:
      - do: Run `zrok2 enable TOKEN`.

  - id: defect-zrok-1229
    title: zrok crashes on Macs with an M5 processor
    category: defects
    severity: critical
    program: zrok
    frames:
      - go-m1cpu._Cfunc_initialize
      - go-m1cpu.init.0
    panic: 'SIGSEGV: segmentation violation'
    defect: {issue: openziti/zrok#1229, fixed: [2.0.3]}
    meaning: It happens with any zrok command on a Mac with an M5 processor, before the command does anything.
    steps:
      - do: Upgrade to 2.0.3 or later.

  - id: defect-zrok-1032
    title: zrok access public crashes without an oauth section
    category: defects
    severity: critical
    program: zrok
    frames:
      - endpoints/publicProxy.NewHTTP
      - main.(*accessPublicCommand).run
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/zrok#1032, fixed: [1.1.2], since: '1.1.0'}
    meaning: It happens with `zrok access public` if the configuration has no oauth section.
    steps:
      - do: Upgrade to 1.1.2 or later, or add an oauth section.

  - id: defect-zrok-740
    title: zrok share reserved crashes without a token
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.(*shareReservedCommand).run
    panic: index out of range [0] with length 0
    defect: {issue: openziti/zrok#740, fixed: [0.4.41]}
    meaning: It happens with `zrok share reserved` without the token of a share.
    steps:
      - do: 'Name the token: zrok share reserved TOKEN.'

  - id: defect-zrok-383
    title: zrok crashes on a machine where it was never used
    category: defects
    severity: critical
    program: zrok
    frames:
      - main.(*statusCommand).run
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/zrok#383, fixed: [0.4.4]}
    meaning: >-
      It happens with `zrok status` and other commands on a machine where zrok was never used, so that the directory .zrok
      is missing.
    steps:
      - do: Upgrade to 0.4.4 or later.

  - id: defect-zrok-244
    title: zrok enable crashes before it has saved anything
    category: defects
    severity: critical
    program: zrok
    frames:
      - bubbletea.(*Program).Send
      - main.(*enableCommand).run
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/zrok#244, fixed: [0.3.2]}
    meaning: >-
      `zrok enable` gets its answer before the display in the terminal is ready: the service knows the new environment,
      but nothing is saved on the machine.
    steps:
      - do: Run zrok enable again, in an ordinary terminal.

  - id: defect-zrok-174
    title: zrok crashes in verbose mode
    category: defects
    severity: critical
    program: zrok
    frames:
      - bubbletea.(*Program).Send
      - main.(*shareModel).Write
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/zrok#174, fixed: [0.3.0], since: '0.3.0-rc1'}
    meaning: It happens with `zrok share` or `zrok access` with -v in a terminal.
    steps:
      - do: Leave out -v, or add --headless.
