# Go panics.
version: 1

signatures:
  - id: go-panic
    title: Process panicked
    category: process
    severity: critical
    symptom: true
    when:
      - {msg: {prefix: 'panic: '}}
    unless:
      - {msg: {prefix: 'panic: (*logrus.Entry) 0x'}}
      - {frames: 'controller/config.LoadConfig'}
      - {frames: 'router/env.LoadConfig'}
      - {frames: 'ziti/router.LoadConfig'}
      - {frames: '.(*enrollEdgeRouterAction).enrollEdgeRouter'}
      - {frames: {regex: '^github\.com/openziti/ziti/(v2/)?(ziti/run\.\(\*(Controller|Router)Action\)\.Run|ziti/(controller|router)\.run|controller\.\(\*Controller\)\.Run|controller\.NewController|controller/server\.NewController)(\n|$)'}}
    effect: panicked
    capture:
      crash: {shared: crash}
      product:
        - {field: text, regex: (github\.com/openziti/zrok|/zrok/cmd/zrok), text: zrok}
        - {field: frames, regex: '(github\.com/openziti/(?:ziti|edge|fabric)/)', text: OpenZiti}
        - {field: frames, regex: (github\.com/openziti/sdk-golang/), text: the Go SDK or the application}
      tracker:
        - {field: text, regex: (github\.com/openziti/zrok|/zrok/cmd/zrok), text: 'https://github.com/openziti/zrok/issues'}
        - {field: frames, regex: '(github\.com/openziti/(?:ziti|edge|fabric)/)', text: 'https://github.com/openziti/ziti/issues'}
        - {field: frames, regex: (github\.com/openziti/sdk-golang/), text: 'https://github.com/openziti/sdk-golang/issues'}
    meaning: >-
      The panic occurred in {crash.function|the first OpenZiti function below `panic:`}.
    resolved-meaning: >-
      The panic occurred in {crash.function|the first OpenZiti function below `panic:`}. The process exited, which
      dropped its connections.
    causes:
      - The process hit a bug, which may be fixed in a later version.
    steps:
      - {recipe: recipe-after-crash, with: {function: "{crash.called}"}}
      - investigate: >-
          Search {tracker|the program's issue tracker} for {crash.called|the first function in the stack trace}, and
          upgrade if a later version has a fix. Otherwise, report the full stack trace.
        for: resolved
    samples:
      match:
        - |-
          panic: assertion failed: Page expected to be: 13, but self identifies as 6250083533901971102

          goroutine 1 [running]:
          go.etcd.io/bbolt._assert(...)
          	go.etcd.io/bbolt@v1.3.11/db.go:1389
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
          github.com/openziti/storage/boltz.(*TypedBucket).GetOrCreateBucket(0x23220e887e78, {0x3bd4c06?, 0x10?})
          	github.com/openziti/storage@v0.3.2/boltz/typed_bucket.go:125 +0x70
        - |-
          panic: runtime error: index out of range [3] with length 3

          goroutine 77 [running]:
          github.com/openziti/ziti/v2/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/v2/controller/network/network.go:439 +0xf58
      no-match:
        - |-
          panic: controllerConfig must provide [db] or [raft]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7fffc4aa7d6f?, 0x19765df69890?})
          	github.com/openziti/ziti/controller/config/config.go:327 +0x3658
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
          	github.com/openziti/ziti/ziti/controller/run.go:54 +0x56a
        - |-
          panic: open /etc/ziti/ctrl1.yml: no such file or directory

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0x2c95b2b2e0f0, 0x2c95b3407b78?, {0x2c95b2b2e410, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_controller.go:69 +0xd73
        - '{"file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:40","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*commandHandler).HandleReceive.func1","level":"error","msg":"panic during command processing","time":"2026-11-22T19:34:21.834Z"}'

  - id: panic-config
    title: Controller panicked on an invalid config file
    category: process
    severity: critical
    when:
      - {msg: {prefix: 'panic: '}, frames: 'controller/config.LoadConfig'}
    effect: start-failed
    capture:
      error: [{field: msg, regex: '^panic: (.*)'}]
    meaning: >-
      Some missing or invalid settings cause a panic. This is not a bug: the reason follows `panic:`, and the
      stack trace can be ignored.
    causes:
      - cause: >-
          The setting in square brackets is missing or invalid. `[db] or [raft]` (`[db] or [cluster]` in 1.4 and
          later) can also mean that the section uses another version's name.
        if: {not-text: [SPIFFE, trust domain, interface conversion, config version]}
      - cause: "The config file does not have `v: 3`."
        if: {text: [config version]}
      - cause: The controller's certificate has no valid `spiffe://` URI, or `trustDomain` is invalid.
        if: {text: [SPIFFE, trust domain]}
      - cause: A config value is empty or has the wrong type.
        if: {text: [interface conversion]}
    remedy: Correct the setting named in the panic message, then start the controller.
    samples:
      match:
        - |-
          panic: controllerConfig must provide [db] or [raft]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7fffc4aa7d6f?, 0x19765df69890?})
          	github.com/openziti/ziti/controller/config/config.go:327 +0x3658
          github.com/openziti/ziti/ziti/controller.run(0x19765e243c00?, {0x19765d834500, 0x1, 0x3bd0a7e?})
          	github.com/openziti/ziti/ziti/controller/run.go:54 +0x56a
        - |-
          panic: invalid SPIFFE id path: , should have /controller/ prefix

          goroutine 1 [running]:
          github.com/openziti/ziti/controller/config.LoadConfig({0x7ffc3edc5d84?, 0x32753a95d860?})
          	github.com/openziti/ziti/controller/config/config.go:420 +0x49e8
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0x32753a06caf0, 0x32753a95db78?, {0x32753a0aa230, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_controller.go:66 +0x56a
      no-match:
        - |-
          panic: listen tcp 127.0.3.1:6262: bind: address already in use

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.(*Controller).Run(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/controller.go:439 +0xf58
        - '{"file":"github.com/openziti/ziti/controller/config/config.go:588","func":"github.com/openziti/ziti/controller/config.LoadConfig","level":"fatal","msg":"provided value for ctrl/options/advertiseAddress is invalid (identity is not valid for provided host: [127.0.2.3]. is valid for: [192.0.2.10, ctrl3.example.com])","time":"2026-11-22T20:04:17.355Z"}'

  - id: panic-at-start
    title: Controller panicked at startup
    category: process
    severity: critical
    when:
      - {msg: {prefix: 'panic: '}, frames: {regex: '^github\.com/openziti/ziti/(v2/)?(ziti/run\.\(\*ControllerAction\)\.Run|ziti/controller\.run|controller\.\(\*Controller\)\.Run|controller\.NewController|controller/server\.NewController)(\n|$)'}, hint: 'goroutine '}
    unless:
      - {msg: 'runtime error: '}
    effect: panicked
    meaning: >-
      In 1.x, most startup failures are reported as a panic, normally about a file, port or setting rather than a bug.
      Database and Raft errors are logged just before it.
    causes:
      - cause: A path on the command line or in the config file is wrong or inaccessible.
        if: {text: [no such file or directory, permission denied]}
      - cause: The certificate or key files cannot be loaded.
        if: {text: [unable to load identity]}
      - cause: Another process, possibly an old controller, is using the port.
        if: {text: [address already in use]}
      - cause: The config file has invalid YAML at the reported line.
        if: {text: ['yaml: line', 'yaml: unmarshal']}
      - cause: The setting in square brackets is missing.
        if: {text: ['] is required', 'must provide [']}
    steps:
      - repair: >-
          Correct the file, port or setting that the panic message names, and start the controller. For a port conflict,
          find the other process with `ss -ltnp`.
        recipe: inner-error
    samples:
      match:
        - "panic: listen tcp 127.0.3.1:6262: bind: address already in use\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/v2/ziti/run.(*ControllerAction).Run(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - "panic: unable to open database\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller.NewController(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - "panic: unable to open database\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/v2/controller/server.NewController(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - "panic: bind: address already in use\n\ngoroutine 1 [running]:\ngithub.com/openziti/ziti/controller.(*Controller).Run(0xc7ef94c9900)\n\tgithub.com/openziti/ziti/x.go:57 +0xd47"
        - |-
          panic: listen tcp 127.0.3.1:6262: bind: address already in use

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.(*Controller).Run(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/controller.go:439 +0xf58
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0xc7ef94aa370, 0xc7ef9bb7b78?, {0xc7ef94aa820, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_controller.go:106 +0xb8a
        - |-
          panic: [ctrl/options/advertiseAddress] is required when raft is enabled

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/controller.run(0x34a9a57ba400?, {0x34a9a4c20c80, 0x1, 0x3bd0a7e?})
          	github.com/openziti/ziti/ziti/controller/run.go:57 +0xd47
          github.com/spf13/cobra.(*Command).execute(0x34a9a559f808, {0x34a9a4c20be0, 0x5, 0x5})
          	github.com/spf13/cobra@v1.8.1/command.go:989 +0xb1b
        - |-
          panic: open /etc/ziti/ctrl1.yml: no such file or directory

          goroutine 1 [running]:
          github.com/openziti/ziti/ziti/run.(*ControllerAction).Run(0x2c95b2b2e0f0, 0x2c95b3407b78?, {0x2c95b2b2e410, 0x1, 0x0?})
          	github.com/openziti/ziti/ziti/run/run_controller.go:69 +0xd73
      no-match:
        - |-
          panic: assertion failed: Page expected to be: 13, but self identifies as 6250083533901971102

          goroutine 1 [running]:
          go.etcd.io/bbolt._assert(...)
          	go.etcd.io/bbolt@v1.3.11/db.go:1389
          github.com/openziti/ziti/controller.NewController(0x242938084a20, {0x43ee3a0, 0x6444d80})
          	github.com/openziti/ziti/controller/controller.go:283 +0x9c9
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference
          [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x16a9fd9]

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.NewController(0x242938084a20, {0x43ee3a0, 0x6444d80})
          	github.com/openziti/ziti/controller/controller.go:283 +0x9c9

  - id: panic-logged
    title: Process exited after logging a panic-level error
    resolved-headline: Process exited after logging a panic-level error and has restarted
    category: process
    severity: critical
    symptom: true
    when:
      - {msg: {prefix: 'panic: (*logrus.Entry) 0x'}}
    effect: panicked
    meaning: The address after `panic:` is meaningless. The reason for the exit (status 2) is in the preceding line.
    resolved-meaning: The process exited with status 2. The reason is in the line before `panic:`.
    causes:
      - The error in the preceding line was fatal; at startup, it usually concerns the database or Raft files.
    steps:
      - repair: Pass the line before `panic:` to `zlog explain`, apply its repair, and start the process.
        recipe: inner-error
      - investigate: Pass the line before `panic:` to `zlog explain`, to learn why the process exited.
        for: resolved
    samples:
      match:
        - |-
          panic: (*logrus.Entry) 0x2429384343f0

          goroutine 1 [running]:
          github.com/sirupsen/logrus.(*Entry).log(0x242938434380, 0x0, {0x24293880fda0, 0x13})
          	github.com/sirupsen/logrus@v1.9.3/entry.go:260 +0x439
          github.com/openziti/ziti/controller.NewController(0x242938084a20, {0x43ee3a0, 0x6444d80})
          	github.com/openziti/ziti/controller/controller.go:283 +0x9c9
      no-match:
        - |-
          panic: listen tcp 127.0.3.1:6262: bind: address already in use

          goroutine 1 [running]:
          github.com/openziti/ziti/controller.(*Controller).Run(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/controller.go:439 +0xf58
        - '{"error":"open /etc/ziti/vol/ctrl3/raft.db: read-only file system","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T20:00:03.276Z"}'

  - id: panic-database
    title: Process crashed on a corrupt bbolt database
    category: process
    severity: critical
    claim: corrupt-data
    when: # only if bbolt is the innermost frame, since it also calls data model code; either can hit a corrupt page
      - {msg: {prefix: 'panic: '}, frames: {regex: '(?:^|\n(?:panic|runtime\.[^\n]*)\n)go\.etcd\.io/bbolt'}}
      - {msg: {prefix: 'unexpected fault address'}, frames: go.etcd.io/bbolt}
      - {msg: {prefix: 'fatal error: fault'}, frames: go.etcd.io/bbolt}
      - {msg: {prefix: 'fatal error: '}, frames: {regex: '(?:^|\n(?:panic|runtime\.[^\n]*)\n)go\.etcd\.io/bbolt'}}
    unless:
      - {msg: out of memory}
    effect: panicked
    meaning: If the crash recurs after a restart, the database file has corrupt or unreadable pages.
    causes:
      - cause: The file was corrupted by a power loss, a copy made while it was in use, or two processes sharing it.
        confirmed-by: [Page expected to be, invalid freelist]
      - cause: The disk could not read a page, or the file was truncated while in use.
        confirmed-by: [unexpected fault address, 'fatal error: fault']
      - >-
        The corrupt file is `raft.db` if the stack trace includes `raft-boltdb`, and the controller's database
        otherwise.
    steps:
      - investigate: Check the kernel log for disk errors.
        command: sudo dmesg | tail -50
        expect: no `I/O error`. Otherwise, repair or replace the disk first.
        run-on: the controller's host
      - repair: Back up the data directory, then restart the controller.
      - check: If the crash recurs in a cluster, check that the other members have a leader.
        command: '@cluster list'
        expect: one row with true in the LEADER column.
        run-on: another member
        for: clustered
      - case: the crash recurs and the other members have a leader
        repair: Reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
      - case: the crash recurs on the only controller
        repair: Restore its latest backup.
        command: zlog rules show database-corrupt
        warning: all changes since the backup will be lost.
        risky: true
    samples:
      match:
        - |-
          panic: assertion failed: Page expected to be: 13, but self identifies as 6250083533901971102

          goroutine 1 [running]:
          go.etcd.io/bbolt._assert(...)
          	go.etcd.io/bbolt@v1.3.11/db.go:1389
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
          github.com/openziti/storage/boltz.(*TypedBucket).GetOrCreateBucket(0x23220e887e78, {0x3bd4c06?, 0x10?})
          	github.com/openziti/storage@v0.3.2/boltz/typed_bucket.go:125 +0x70
        - |-
          unexpected fault address 0x7f48f020d000
          fatal error: fault
          [signal SIGBUS: bus error code=0x2 addr=0x7f48f020d000 pc=0x16a9fd9]

          goroutine 33 [running]:
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
        - |-
          fatal error: fault
          [signal SIGBUS: bus error code=0x2 addr=0x7f48f020d000 pc=0x16a9fd9]

          goroutine 33 [running]:
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
      no-match:
        - |-
          panic: runtime error: index out of range [3] with length 3

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference [recovered]
          [signal SIGSEGV: segmentation violation code=0x1 addr=0xb8 pc=0x1bc083e]

          goroutine 325 [running]:
          github.com/openziti/ziti/controller/command.(*LocalDispatcher).Dispatch.func1()
          	github.com/openziti/ziti/controller/command/dispatcher.go:70 +0x8a
          panic({0x1ed3a60, 0x35fbfa0})
          	runtime/panic.go:884 +0x212
          github.com/openziti/ziti/controller/model.(*IdentityManager).ApplyCreate.func1(0xc003348700)
          	github.com/openziti/ziti/controller/model/identity_manager.go:120 +0x138
          go.etcd.io/bbolt.(*DB).Update(0x18?, 0xc000bf9fe0)
          	go.etcd.io/bbolt@v1.3.6/db.go:741 +0x82
        - '{"error":"failed to init FSM (unable to open controller database [/var/lib/ziti/ctrl3/ctrl-ha.db] (invalid database))","file":"github.com/openziti/ziti/controller/controller.go:283","func":"github.com/openziti/ziti/controller.NewController","level":"panic","msg":"error starting raft","time":"2026-11-22T19:59:41.447Z"}'

  - id: panic-apply
    title: Controller panicked applying a committed Raft log entry
    category: process
    severity: critical
    claim: cannot-serve
    when:
      - {msg: {prefix: 'panic: '}, frames: 'raft.(*BoltDbFsm).Apply'}
    unless:
      - {frames: {regex: '(?:^|\n(?:panic|runtime\.[^\n]*)\n)go\.etcd\.io/bbolt'}}
    meaning: >-
      Raft replays the entry at every startup, so the crash is likely to recur. Other members may crash at the same
      index.
    resolved-meaning: The controller exited while it applied the entry, which dropped its connections.
    causes:
      - This version has a bug, if every member running it crashes at the same index.
      - This controller's database has diverged, if it is the only one crashing.
    steps:
      - check: Check whether the other members are still running and have a leader.
        command: '@cluster list'
        expect: one row with true in the LEADER column.
        run-on: another member
      - case: every member crashes at the same index
        repair: Keep their data, upgrade them all to the same later version, and report the stack trace.
        upgrades: controller
      - case: they have a leader and only this controller crashes
        repair: Reset it and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
    samples:
      match:
        - |-
          panic: runtime error: index out of range [3] with length 3

          goroutine 41 [running]:
          github.com/openziti/ziti/controller/model.(*IdentityManager).ApplyCreate(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/model/identity_manager.go:120 +0xf58
          github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0xc7ef94c9900, 0xc7ef94c9900)
          	github.com/openziti/ziti/controller/raft/fsm.go:269 +0xf58
          github.com/hashicorp/raft.(*Raft).runFSM.func1(0xc7ef94c9900)
          	github.com/hashicorp/raft@v1.7.3/fsm.go:125 +0xf58
      no-match:
        - '{"error":"controller with id ctrl1 not found","file":"github.com/openziti/ziti/controller/raft/fsm.go:160","func":"github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply","index":66,"level":"error","msg":"applying log resulted in error","time":"2026-11-22T19:34:21.834Z"}'
        - |-
          panic: log not found

          goroutine 41 [running]:
          github.com/hashicorp/raft.(*Raft).processLogs(0xc7ef94c9900, 0x2a, 0x0)
          	github.com/hashicorp/raft@v1.7.3/raft.go:1300 +0xf58

  - id: panic-raft
    title: Controller panicked in Raft
    category: process
    severity: critical
    claim: cannot-serve
    when:
      - {msg: {prefix: 'panic: '}, frames: 'hashicorp/raft.(*Raft).'}
    unless:
      - {frames: 'raft.(*BoltDbFsm).'}
      - {frames: {regex: '(?:^|\n(?:panic|runtime\.[^\n]*)\n)go\.etcd\.io/bbolt'}}
    meaning: Raft could not read or write its log or state, and panicked to avoid running with inconsistent data.
    causes:
      - '`raft.db` or the snapshots are missing, mismatched or corrupt, if the panic recurs at every startup.'
      - The disk is full or failing, if storage errors come just before the panic.
    steps:
      - investigate: Check for a full or failing disk.
        command: |-
          @df -h;
          @show-disk-errors
        expect: free space and no I/O errors. Otherwise, free space or repair the disk first.
        run-on: the controller's host
      - repair: If the controller is still down, start it.
        command: '@start ziti-controller'
        run-on: the controller's host
      - check: If the panic recurs on a healthy disk, check that the other members have a leader.
        command: '@cluster list'
        expect: one row with true in the LEADER column.
        run-on: another member
      - repair: If they do, reset this controller and rejoin it.
        command: zlog rules show recipe-rejoin-node
        warning: any change that exists only on this controller will be lost. Do not initialize it after the reset.
        impact: reset
        risky: true
    samples:
      match:
        - |-
          panic: log not found

          goroutine 41 [running]:
          github.com/hashicorp/raft.(*Raft).processLogs(0xc7ef94c9900, 0x2a, 0x0)
          	github.com/hashicorp/raft@v1.7.3/raft.go:1300 +0xf58
          github.com/hashicorp/raft.(*Raft).runFollower(0xc7ef94c9900)
          	github.com/hashicorp/raft@v1.7.3/raft.go:200 +0xf58
      no-match:
        - '{"error":"log not found","file":"github.com/hashicorp/raft@v1.7.1/raft.go","func":"github.com/hashicorp/raft.(*Raft).appendEntries","last-index":0,"level":"warning","msg":"failed to get previous log","previous-index":5,"time":"2026-11-22T19:54:44.632Z"}'
        - |-
          panic: runtime error: index out of range [3] with length 3

          goroutine 41 [running]:
          github.com/openziti/ziti/controller/raft.(*BoltDbFsm).Apply(0xc7ef94c9900, 0xc7ef94c9900)
          	github.com/openziti/ziti/controller/raft/fsm.go:269 +0xf58
          github.com/hashicorp/raft.(*Raft).runFSM.func1(0xc7ef94c9900)
          	github.com/hashicorp/raft@v1.7.3/fsm.go:125 +0xf58
