# Go runtime failures and goroutine dumps.
version: 1

signatures:
  - id: segv
    title: 'Process panicked: nil pointer dereference'
    category: process
    severity: critical
    finding: false # reported by the crash diagnoses
    when:
      - {msg: {prefix: 'panic: runtime error: invalid memory address or nil pointer dereference'}}
    meaning: This is a bug, most likely in the first OpenZiti function of the stack trace.
    causes:
      - The process hit a bug, which produces the same stack trace each time.
      - A config section is empty, if the stack trace includes `LoadConfig`.
    remedy: >-
      Restart the process. Search the OpenZiti issues for the first OpenZiti function in the trace, then upgrade or
      report the bug.
    samples:
      match:
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference
          [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x16a9fd9]

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
      no-match:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: invalid memory address or nil pointer dereference","file":"github.com/openziti/ziti/controller/network/network.go:211","func":"github.com/openziti/ziti/controller/network.NewNetwork.func1","level":"error","msg":"panic during message send to router","time":"2026-11-22T20:02:53.029Z"}'

  - id: go-fatal
    title: Process crashed with a fatal Go runtime error
    category: process
    severity: critical
    symptom: true
    when:
      - {msg: {prefix: 'fatal error: '}}
      - {msg: {prefix: 'unexpected fault address'}}
    unless:
      - {text: out of memory}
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
      The Go runtime stopped the process in {crash.function|the first OpenZiti function below `fatal error:`}.
    resolved-meaning: >-
      The Go runtime stopped the process in {crash.function|the first OpenZiti function below `fatal error:`}, which
      dropped its connections.
    causes:
      - cause: A bug caused concurrent access to a map.
        resolved-meaning: A bug caused concurrent access to a map.
        if: {text: [concurrent map]}
      - cause: A bug deadlocked every goroutine.
        if: {text: [all goroutines are asleep]}
      - id: unreadable-file
        cause: A memory-mapped file was unreadable because of a disk error, a full disk or truncation.
        if: {text: [fault]}
    steps:
      - investigate: Check for a full or failing disk.
        command: |-
          @df -h;
          @show-disk-errors
        expect: free space and no I/O errors. Otherwise, free space or repair the disk first.
        run-on: the affected host
        for: unreadable-file
      - recipe: recipe-after-crash
        with: {function: "{crash.called}"}
      - investigate: >-
          Search {tracker|the program's issue tracker} for {crash.called|the first function in the stack trace}, and
          upgrade if a later version has a fix. Otherwise, report the full stack trace.
        for: resolved
    samples:
      match:
        - |-
          fatal error: concurrent map writes

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
        - |-
          unexpected fault address 0x7f48f020d000
          fatal error: fault
          [signal SIGBUS: bus error code=0x2 addr=0x7f48f020d000 pc=0x16a9fd9]

          goroutine 33 [running]:
          go.etcd.io/bbolt.(*page).fastCheck(0x7f48f020d000, 0xd)
          	go.etcd.io/bbolt@v1.3.11/page.go:57 +0x1c6
      no-match:
        - |-
          runtime: out of memory: cannot allocate 4194304-byte block (1073741824 in use)
          fatal error: out of memory

          goroutine 77 [running]:
          runtime.throw({0x3bd4c06?, 0x10?})
          	runtime/panic.go:1224 +0x1c6

  - id: go-oom
    title: Process ran out of memory
    category: process
    severity: critical
    when:
      - {msg: {prefix: 'fatal error: '}, text: out of memory}
      - {msg: {prefix: 'runtime: out of memory'}}
    effect: panicked
    meaning: >-
      A memory allocation failed, typically because of a hard address space limit, and the process exited. A kernel
      OOM kill, by contrast, leaves nothing in the process's log.
    causes:
      - The memory limit is too low for this network.
      - The process is leaking memory, if usage grows steadily over days.
    steps:
      - check: Check the service's memory limits.
        command: systemctl show {.unit|the systemd unit, such as ziti-router} -p LimitAS -p MemoryMax
        expect: '`infinity` for a limit that is not set.'
        run-on: the affected host
      - repair: >-
          Raise the memory limit in its unit, its Compose file or its release's values, or else add memory to the host. Then
          start the process.
      - prevent: >-
          If its memory use keeps growing, report a leak with two `ziti agent pprof-heap` profiles taken hours apart.
    samples:
      match:
        - |-
          fatal error: runtime: out of memory

          goroutine 77 [running]:
          runtime.throw({0x3bd4c06?, 0x10?})
          	runtime/panic.go:1224 +0x1c6
        - |-
          runtime: out of memory: cannot allocate 4194304-byte block (1073741824 in use)
          fatal error: out of memory

          goroutine 77 [running]:
          runtime.throw({0x3bd4c06?, 0x10?})
          	runtime/panic.go:1224 +0x1c6
        - "runtime: out of memory: cannot allocate 4194304-byte block (1073741824 in use)"
      no-match:
        - |-
          fatal error: concurrent map writes

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58

  - id: sigquit-dump
    title: Process exited on a signal with a goroutine dump
    category: process
    severity: error
    when:
      - {msg: {prefix: 'SIGQUIT: quit'}}
      - {msg: {prefix: 'SIGABRT: abort'}}
      - {msg: {prefix: 'SIGSEGV: segmentation violation'}}
      - {msg: {prefix: 'SIGSYS: bad system call'}}
      - {msg: {prefix: 'SIGBUS: bus error'}}
      - {msg: {prefix: 'SIGILL: illegal instruction'}}
      - {msg: {prefix: 'SIGFPE: floating-point exception'}}
      - {msg: {prefix: 'SIGTRAP: trace trap'}}
    effect: aborted
    capture:
      signal: [{field: msg, regex: '^(SIG[A-Z]+): '}]
    meaning: >-
      The process received {signal|a fatal signal}, so the Go runtime dumped all goroutines and exited with status 2.
    resolved-meaning: >-
      The process received {signal|a fatal signal}, dumped all goroutines and exited, which dropped its connections.
    causes:
      - An operator ran `kill -3` or pressed Ctrl-\ in the terminal.
      - A watchdog killed a process that appeared hung; the dump shows what it was waiting for.
      - The process crashed in native code, if the signal is SIGSEGV, SIGBUS, SIGILL or SIGFPE.
    steps:
      - restore: If the process is still down, start it.
        command: '@start {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
      - prevent: >-
          If it had hung or crashed, upgrade it. If it hangs again, report it with a dump from `ziti agent stack`, which
          leaves the process running.
        upgrades: affected-node
    samples:
      match:
        - |-
          SIGQUIT: quit
          PC=0x15a9c4e m=0 sigcode=0

          goroutine 33 gp=0x2c0e8dfe83c0 m=0 mp=0x5efb3a0 [syscall]:
          syscall.Syscall6(0x12, 0x8, 0x2c0e8fcb0000, 0x1000, 0x0, 0x0, 0x0)
          	syscall/syscall_linux.go:96 +0x39 fp=0x2c0e8d311278 sp=0x2c0e8d311218 pc=0x16a9fd9
        - |-
          SIGABRT: abort
          PC=0x15a9c4e m=0 sigcode=0

          goroutine 0 gp=0x5373b00 m=0 mp=0x53754e0 [idle]:
          internal/runtime/syscall/linux.Syscall6()
          	internal/runtime/syscall/linux/asm_linux_amd64.s:36 +0xe fp=0x7ffcb1ad0630 sp=0x7ffcb1ad0628 pc=0x40d3ce
        - |-
          SIGSEGV: segmentation violation
          PC=0x15a9c4e m=0 sigcode=0

          goroutine 0 gp=0x5373b00 m=0 mp=0x53754e0 [idle]:
          internal/runtime/syscall/linux.Syscall6()
          	internal/runtime/syscall/linux/asm_linux_amd64.s:36 +0xe fp=0x7ffcb1ad0630 sp=0x7ffcb1ad0628 pc=0x40d3ce
        - |-
          SIGSYS: bad system call
          PC=0x15a9c4e m=0 sigcode=1

          goroutine 1 [running]:
          main.main()
        - |-
          SIGBUS: bus error
          PC=0x15a9c4e m=0 sigcode=1

          goroutine 1 [running]:
          main.main()
        - |-
          SIGILL: illegal instruction
          PC=0x15a9c4e m=0 sigcode=1

          goroutine 1 [running]:
          main.main()
        - |-
          SIGFPE: floating-point exception
          PC=0x15a9c4e m=0 sigcode=1

          goroutine 1 [running]:
          main.main()
        - |-
          SIGTRAP: trace trap
          PC=0x15a9c4e m=0 sigcode=1

          goroutine 1 [running]:
          main.main()
      no-match:
        - |-
          fatal error: concurrent map writes

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'

  - id: goroutine-stuck
    title: 'Process may be deadlocked: a goroutine is blocked'
    category: process
    severity: error
    when: # other goroutines normally idle for hours
      - msg: {regex: '^goroutine \d+ .*\[(?:select|chan send|semacquire|sync\.[\w.]+), \d{2,} minutes'}
        frames: {regex: '^(?:[^\n]*\n){0,4}?github\.com/openziti/[^\n]*\.(?:[cC]lose|[pP]ush|Send|Lock|Shutdown)(?:\n|$)'}
        hint: ' minutes'
        level: [error, fatal, panic]
    unless: [{lock-wait: {exists: true}}]
    capture: {crash: {shared: crash}, minutes: [{field: msg, regex: ', (\d+) minutes'}]}
    meaning: >-
      A goroutine has been waiting for {minutes|many} minutes in {crash.function|the function shown in the stack trace},
      which should return almost immediately.
    steps:
      - repair: Keep this dump, and restart the process to clear the deadlock.
        warning: this drops its connections until clients reconnect.
      - confirm: Confirm that the operation that hung now completes.
      - prevent: Upgrade to the latest version, since a deadlock is a bug.
        upgrades: affected-node
      - prevent: If that version also hangs in {crash.function|the same function}, report it with the full dump.
    samples:
      match:
        - |-
          goroutine 4711 [select, 95 minutes]:
          github.com/openziti/ziti/router/xgress_edge.(*outbox).Push(0x3e9e7c0?, 0xc0053a57a0?)
          	github.com/openziti/ziti/router/xgress_edge/outbox.go:37 +0x59
          github.com/openziti/ziti/router/xgress_edge.(*outlet).Close(0xc0027c2e00?)
          	github.com/openziti/ziti/router/xgress_edge/outlet.go:387 +0x25
      no-match:
        - |-
          goroutine 33 [select, 95 minutes]:
          github.com/openziti/ziti/router/forwarder.(*Scanner).run(0xc0027c2e00)
          	github.com/openziti/ziti/router/forwarder/scanner.go:61 +0x125

  - id: goroutine-waits-for-lock
    title: Goroutine has waited minutes for a mutex
    category: process
    severity: error
    when: [{lock-wait: {exists: true}, hint: ' minutes', level: [error, fatal, panic]}]
    capture:
      minutes: lock-wait
      unit:
        - {field: frames, regex: 'openziti/\w+/(?:v\d+/)?controller[/.]', text: ziti-controller}
        - {field: frames, regex: 'openziti/\w+/(?:v\d+/)?router[/.]', text: ziti-router}
      crash: {shared: waiting-in}
    meaning: >-
      A goroutine has been waiting {minutes|many} minutes for a mutex in {crash.function|the function shown below}. A
      healthy process holds one only briefly, so whatever needs that lock is stuck, usually in a deadlock.
    remedy: Keep the dump, and restart the process.
    samples:
      match:
        - |-
          goroutine 4711 [sync.Mutex.Lock, 12 minutes]:
          sync.(*Mutex).Lock(...)
          	sync/mutex.go:46
          github.com/openziti/ziti/v2/router/forwarder.(*Scanner).scan(0xc0027c2e00)
          	github.com/openziti/ziti/v2/router/forwarder/scanner.go:61 +0x125
      no-match:
        - |-
          goroutine 4711 [sync.Cond.Wait, 95 minutes]:
          sync.(*Cond).Wait(0xc0027c2e00)
          	sync/cond.go:71 +0x85
          github.com/openziti/ziti/v2/router/forwarder.(*Scanner).scan(0xc0027c2e00)
          	github.com/openziti/ziti/v2/router/forwarder/scanner.go:61 +0x125

  - id: goroutines-share-stack
    title: Hundreds of goroutines have the same stack
    category: process
    severity: warning
    when: [{goroutines: {exists: true}, hint: 'goroutine ', level: [error, fatal, panic]}]
    unless: [{lock-wait: {exists: true}}]
    capture:
      count: [{field: goroutines}]
      crash: {shared: waiting-in}
    meaning: >-
      The dump shows {count|hundreds of} goroutines with the same stack, in {crash.function|the function shown below}.
      They may be leaking or blocked.
    remedy: Compare the count with that of a later dump from `ziti agent stack`. A leak keeps growing.
    samples:
      match:
        - |-
          goroutine 4711 [chan receive, 95 minutes]:
          github.com/openziti/ziti/router/forwarder.(*Scanner).run(0xc0027c2e00)
          	github.com/openziti/ziti/router/forwarder/scanner.go:61 +0x125
          ...5000 goroutines have this stack
      no-match:
        - |-
          goroutine 4711 [chan receive, 95 minutes]:
          github.com/openziti/ziti/router/forwarder.(*Scanner).run(0xc0027c2e00)
          	github.com/openziti/ziti/router/forwarder/scanner.go:61 +0x125

  - id: handler-panic
    same-as: handler-panic-stack
    title: Controller's API handler panicked
    severity: error
    program: controller
    operation: call the controller's API
    when:
      - {msg: panic caught by server handler}
      - {msg: panic caught by timeout next}
    capture: {crash: {shared: crash}}
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:170","func":"github.com/openziti/xweb/v2.(*Server).wrapPanicRecovery.func1.1","level":"error","msg":"panic caught by server handler: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:92","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1","level":"error","msg":"panic caught by timeout next: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:127","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP","level":"error","method":"GET","msg":"timeout for request hit, returning Service Unavailable 503","time":"2026-11-22T19:43:15.356Z","url":"/edge/management/v1/identities"}'

  - id: handler-panic-stack
    title: Controller's API handler panicked
    category: process
    severity: error
    program: controller
    frames: [debugz.GenerateLocalStack, panic(]
    unless:
      - {text: worker recovering} # the router sync workers log the same kind of stack trace
    capture: {crash: {shared: crash}}
    meaning: >-
      A request panicked in {crash.function|the function shown in the stack trace} and returned an empty response. The
      controller keeps running, but the same request is likely to fail again.
    resolved-meaning: >-
      A request panicked in {crash.function|the function shown in the stack trace} and got an empty response. The
      controller kept running.
    causes:
      - This type of request triggers a controller bug, which may be fixed in a later version.
    steps:
      - prevent: If the panic recurs, upgrade the controller to the latest version.
        upgrades: controller
        upgrades-to: latest
      - investigate: >-
          If the latest version panics too, search https://github.com/openziti/ziti/issues for `{crash.called|panic
          caught}` to find a workaround. If there is no match, report the stack trace.
      - confirm: Repeat the request that failed, and confirm that the controller logs no new panic.

  - id: bg-panic
    same-as: panic-in-a-controller-worker
    severity: error
    title: Controller panicked processing a data model change
    category: process
    program: controller
    operation: apply a data model change
    when:
      - {msg: panic during background command processing}
      - {msg: '{quote:command-panicked}'}
    capture: [error, backtrace]
    meaning: >-
      One change may have been lost: a background update, such as a device's version information, or a write forwarded
      by another cluster member.
    samples:
      match:
        - '{"error":"runtime error: index out of range","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:40","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.newCommandHandler.func1","level":"error","msg":"panic during command processing","time":"2026-11-22T19:34:21.834Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during background command processing","time":"2026-11-22T19:34:21.834Z"}'
      no-match:
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:80","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*commandHandler).HandleReceive","level":"error","msg":"unable to queue command for processing","time":"2026-11-22T19:43:15.356Z"}'

  - id: channel-accept-panic
    title: Listener recovered from a panic while accepting a connection
    category: process
    severity: error
    when:
      - {msg: panic during channel accept}
    meaning: The connection was dropped, and the listener is still running.
    causes:
      - Data from the peer triggered a bug.
    remedy: Identify the peer that connected at that time, and report the `error` field to OpenZiti.
    samples:
      match:
        - '{"error":"runtime error: index out of range","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:79","func":"github.com/openziti/channel/v4.NewClassicListener.func1","level":"error","msg":"panic during channel accept","time":"2026-11-22T19:34:21.834Z"}'
      no-match:
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:08:22.783Z"}'

diagnoses:
  - id: goroutines-pile-up
    title: Goroutines are piling up in one function
    headline: 'Goroutines are piling up in {g.crash.function}: {g.count} have the same stack'
    kind: fault
    severity: warning
    summary: 'The dump shows {g.count} goroutines with the same stack.'
    cause: Unless the process has about that many circuits, they are leaking or blocked, and each holds memory.
    remedy:
      - check: Save a second dump a few minutes later, and compare the counts. A leak keeps growing.
        command: '@dump-stack'
        run-on: the affected host
      - repair: If the count grows, restart the process before it runs out of memory.
        warning: This drops its connections until clients reconnect.
      - prevent: Upgrade to the latest version. If the count still grows, report it with both dumps.
        upgrades: affected-node
    confirm: [{command: '@dump-stack', expect: at least as many goroutines with that stack}]
    alternatives: [{cause: The process is busy, check: the count falls when the traffic does}]
    references: ["https://github.com/openziti/ziti/issues"]
    when: [{confidence: likely, steps: [{see: goroutines-share-stack, as: g}]}]

  - id: process-hung-on-lock
    title: Process is stuck on a lock
    headline: 'Process is stuck on a lock in {wait.crash.function}'
    resolved-headline: 'Process was stuck on a lock in {wait.crash.function}'
    program: any
    layer: process
    states-cause: true
    kind: fault
    severity: error
    summary: The dump shows a goroutine that has been waiting {wait.minutes} minutes for a mutex.
    resolved-summary: The dump shows a goroutine that had been waiting {wait.minutes} minutes for a mutex.
    cause: A healthy process holds one only briefly, so whatever needs that lock hangs, usually in a deadlock.
    remedy:
      - repair: Keep this dump, and restart the process.
        command: '@restart {wait.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
        warning: this drops its connections until clients reconnect.
        cluster-warning: In a cluster, restart one controller at a time, to keep quorum.
      - confirm: Confirm that the operation that hung now completes.
      - prevent: Upgrade to the latest patch release. If that also hangs, report it with the full dump.
        upgrades: affected-node
    confirm: [{command: '@dump-stack', expect: the same goroutine with a longer wait}]
    alternatives: [{cause: The goroutine that holds the lock is waiting for a stalled disk or peer., check: the dump has it in a system call or in `IO wait`.}]
    references: ["https://github.com/openziti/ziti/issues"]
    evidence: [sigquit-dump, service-ended-with-panic]
    explains: [process-aborted]
    resolved-by: [{see: [start-controller, router-side-started], at: node}]
    when: [{confidence: certain, steps: [{see: goroutine-waits-for-lock, at: node, as: wait}]}]
