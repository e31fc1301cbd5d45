# Lines that end a process whatever their text is, and the reports of a shell. The parser gives those the level panic.
version: 1

signatures:
  # This only ends the process in the history. The finding is that of the line's own rule, or an unknown error.
  - id: fatal-line
    title: Process logged a fatal error
    category: process
    severity: info
    when:
      - {level: [fatal], text: fatal}
      - {level: [fatal], text: FATA}
    effect: crashed
    meaning: A process exits as soon as it has logged a line at level fatal.
    samples:
      match:
        - '{"level":"fatal","msg":"unable to open the spool","time":"2026-04-02T08:00:00.000Z"}'
        - '[  21.733]   FATAL ziti/router.(*Router).Start: unable to open the spool'
      no-match:
        - '{"level":"error","msg":"peer sent a fatal alert","time":"2026-04-02T08:00:00.000Z"}'

  - id: shell-child-killed
    title: Process was killed with SIGKILL
    category: process
    layer: process
    severity: critical
    program: common
    when:
      - {level: [panic], msg: {regex: '^(\S+: line \d+: +\d+ +|\[\d+\][ +\d-]+|zsh: )?[Kk]illed\b'}, hint: illed}
    effect: service-exited
    meaning: The shell that ran the process reported SIGKILL. All of the process's connections dropped.
    resolved-meaning: >-
      SIGKILL comes from the OOM killer, a supervisor or a user. The process's connections dropped without a clean
      shutdown.
    causes:
      - cause: The host or the container ran out of memory.
        check: the kernel log would show an OOM kill at that time.
      - cause: An operator, a liveness probe or a stop timeout killed the process.
    steps:
      - restore: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{.at|the affected host}'
        for: stopped
      - investigate: Check the kernel log for an OOM kill.
        command: sudo journalctl _TRANSPORT=kernel --grep 'out of memory'
        expect: >-
          a `Killed process` line that names the process. Without one, a user or a supervisor probably sent the
          signal.
        run-on: the host
      - case: the OOM killer ended the process
        prevent: Add memory, or raise the service's `MemoryMax` or the container's limit.
      - case: otherwise
        prevent: Correct the stop timeout, probe or script that killed it.
    samples:
      match:
        - '/entrypoint.sh: line 12:     7 Killed                  ziti router run config.yml'
        - 'zsh: killed     ziti-edge-tunnel run'
        - Killed
      no-match:
        - 'panic: worker was killed'

  - id: shell-child-crashed
    title: Process crashed with a fatal signal
    category: process
    layer: process
    severity: critical
    program: common
    symptom: true
    when:
      - {level: [panic], msg: {regex: '^(\S+: line \d+: +\d+ +|\[\d+\][ +\d-]+|zsh: )?[Ss]egmentation fault'}, hint: egmentation fault}
      - {level: [panic], msg: {regex: '^(\S+: line \d+: +\d+ +|\[\d+\][ +\d-]+|zsh: )?[Aa]bort'}, hint: bort}
      - {level: [panic], msg: {regex: '^(\S+: line \d+: +\d+ +|\[\d+\][ +\d-]+|zsh: )?[Bb]us error'}, hint: us error}
      - {level: [panic], msg: {regex: '^(\S+: line \d+: +\d+ +|\[\d+\][ +\d-]+|zsh: )?[Ii]llegal instruction'}, hint: llegal instruction}
    effect: crashed
    meaning: The shell that ran the process reported the signal. All of the process's connections dropped.
    causes:
      - cause: The process hit a bug, which may be fixed in a later version.
    steps:
      - restore: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{.at|the affected host}'
        for: stopped
      - prevent: If the crash recurs, upgrade to the latest version.
        upgrades: affected-node
      - prevent: If that version also crashes, report the signal and the log lines before it.
    samples:
      match:
        - '/entrypoint.sh: line 12:     7 Segmentation fault      (core dumped) ziti-edge-tunnel run'
        - '[1]+  Aborted                 ziti-edge-tunnel run'
        - 'zsh: bus error  ziti-edge-tunnel run'
        - Illegal instruction (core dumped)
      no-match:
        - 'panic: transaction aborted'
