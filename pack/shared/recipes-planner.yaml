# Steps that the planner adds to the plan of a rule.
version: 1

recipes:
  - id: recipe-confirm-fix # ends the plan of an ongoing incident whose rule has no confirmation
    title: Confirm a fix
    steps:
      - confirm: Confirm that the cluster has a leader, and that every member is connected to it.
        command: '@cluster list'
        run-on: the leader
        if: {known: cluster}
      - confirm: Confirm the fix by running zlog on the changed files. The finding then disappears.
        if: {known: files}
      - confirm: Confirm the fix by running the failed command again.
        if: {known: by-command}
      - confirm: Confirm that {client|an affected client} can dial {services}. Its dials are logged on {hosts}.
        if: {known: by-host-log}
      - confirm: >-
          Confirm that {client|an affected client} can dial {services}. A hosting tunneler logs a successful dial, but a
          client may not.
        if: {known: by-dial}
      - confirm: >-
          Confirm that {nodes} can start and stay up. After a few minutes, export the same logs into a new directory,
          `after/`, and compare.
        command: zlog -o before.json "${LOGS:?the path of these logs}"; zlog --after before.json after/
        if: {known: by-start}
      - confirm: Confirm that {from} connects to {to}. Export the same logs into a new directory, `after/`, and compare.
        command: zlog -o before.json "${LOGS:?the path of these logs}"; zlog --after before.json after/
        if: {known: by-connection}
      - confirm: >-
          Confirm that the next attempt to {operation} succeeds. Export the same logs into a new
          directory, `after/`, and compare.
        command: zlog -o before.json "${LOGS:?the path of these logs}"; zlog --after before.json after/
        if: {known: by-line, unknown: no-operation}
      - confirm: >-
          Confirm that {nodes} can work without this error. Export the same logs into a new directory, `after/`, and
          compare.
        command: zlog -o before.json "${LOGS:?the path of these logs}"; zlog --after before.json after/
        if: {known: by-line, unknown: operation}
      - confirm: Confirm that the next attempt to {operation} succeeds, with no new error on {named-hosts}.
        if: {known: by-retry, unknown: no-host}
      - confirm: Confirm that the next attempt to {operation} succeeds.
        if: {known: by-retry, unknown: named-hosts}
      - confirm: Retry what failed, and confirm that the error does not recur on {named-hosts}.
        if: {known: by-absence, unknown: no-host}
      - confirm: Retry what failed, and confirm that the error does not recur.
        if: {known: by-absence, unknown: named-hosts}

  - id: recipe-start-after-bug # begins the plan of a crash whose known bug has only steps for prevention
    title: Start a process after a known crash
    steps:
      - restore: If the process is still down, start it. It can fail again until the next steps are done.
        command: '@start {unit}'
        run-on: the affected host
        if: {known: unit}
      - restore: If the process is still down, start it. It can fail again until the next steps are done.
        run-on: the affected host
        if: {unknown: unit}

  - id: recipe-find-past-cause # begins the plan of a resolved incident whose rule has nothing to investigate
    title: Find the cause of a resolved incident
    steps:
      - investigate: Find out what changed when the failures began, and what ended them.
        command: sudo journalctl -S '{start|the start time}' -U '{end|the end time}'
        run-on: '{place|the affected host}'
