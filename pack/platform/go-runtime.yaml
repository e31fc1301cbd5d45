version: 1

signatures:
  - id: segv
    title: The process crashed on a nil pointer
    category: process
    severity: critical
    finding: false # the diagnosis of a crash tells of it
    when:
      - {msg: {prefix: 'panic: runtime error: invalid memory address or nil pointer dereference'}}
    meaning: >-
      The program used something that did not exist. That is a defect; the first OpenZiti function of the trace is the
      place.
    causes:
      - "a defect: the same functions each time"
      - "an empty section in the configuration, if `LoadConfig` is among the functions"
    remedy: >-
      Restart. Search the upstream issues for the first OpenZiti function; upgrade or report it.
    samples:
      match:
        - |-
          panic: runtime error: invalid memory address or nil pointer dereference
          [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x16a9fd9]

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
      other:
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: invalid memory address or nil pointer dereference","file":"github.com/openziti/ziti/controller/network/network.go:211","func":"github.com/openziti/ziti/controller/network.NewNetwork.func1","level":"error","msg":"panic during message send to router","time":"2026-11-22T20:02:53.029Z"}'

  - id: go-fatal
    title: The Go runtime stopped the process
    category: process
    severity: critical
    vague: true
    when:
      - {msg: {prefix: 'fatal error: '}}
      - {msg: {prefix: 'unexpected fault address'}}
    unless:
      - {text: out of memory}
    effect: panicked
    capture: {crash: {shared: crash}, why: {shared: why}}
    meaning: >-
      {why|It met a state in which no program can go on} and crashed at this, by the names of its functions: {crash.words|see the first OpenZiti function
      below `fatal error:`}. The exit status is 2.
    causes:
      - "'concurrent map': a defect"
      - "'all goroutines are asleep': a defect"
      - >-
        'fault' or 'unexpected fault address': a memory-mapped file could not be read; disk error, full disk or a file
        that was cut off
    remedy: >-
      Restart. For a fault check disk and free space; for the others upgrade or report the trace.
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
      other:
        - |-
          runtime: out of memory: cannot allocate 4194304-byte block (1073741824 in use)
          fatal error: out of memory

          goroutine 77 [running]:
          runtime.throw({0x3bd4c06?, 0x10?})
          	runtime/panic.go:1224 +0x1c6

  - id: go-oom
    title: The process ran out of memory
    category: process
    severity: critical
    when:
      - {msg: {prefix: 'fatal error: '}, text: out of memory}
      - {msg: {prefix: 'runtime: out of memory'}}
    effect: panicked
    meaning: >-
      The process asked for memory, did not get it and ended. That happens under a hard limit of address space. When the
      kernel kills a process for memory there is no line at all: the log just stops.
    causes:
      - "a memory limit that is too low for this network"
      - "a leak: memory grows steadily over days"
    remedy: >-
      Raise the limit. To see what grows, take `ziti agent pprof-heap` some hours apart. `journalctl -k | grep -i oom` shows
      kills by the kernel.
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
      other:
        - |-
          fatal error: concurrent map writes

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58

  - id: sigquit-dump
    title: The process was ended by a signal, with a dump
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
      A signal ended the process: somebody or something sent SIGQUIT, SIGABRT or SIGSEGV, or the system refused what the
      program asked for. The process wrote what all its goroutines were doing and ended, exit status 2. It did not crash
      by itself.
    causes:
      - "an operator's `kill -3` or Ctrl-\\ on the terminal"
      - "a watchdog that thinks that the process hangs: then the goroutines show what it was waiting for"
    remedy: Start it again. To see the goroutines of a running process use `ziti agent stack`, which does not end it.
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
      other:
        - |-
          fatal error: concurrent map writes

          goroutine 77 [running]:
          github.com/openziti/ziti/controller/network.(*Network).CreateCircuit(0xc7ef94c9900)
          	github.com/openziti/ziti/controller/network/network.go:439 +0xf58
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'

  - id: goroutine-stuck
    title: A part of the program is stuck
    category: process
    severity: error
    when: # other functions wait for hours for their next task, as they should
      - msg: {regex: '^goroutine \d+ .*\[(?:select|chan send|semacquire|sync\.[\w.]+), \d{2,} minutes'}
        frames: {regex: '^(?:[^\n]*\n){0,4}?github\.com/openziti/[^\n]*\.(?:[cC]lose|[pP]ush|Send|Lock|Shutdown)(?:\n|$)'}
        hint: ' minutes'
        level: [error, fatal, panic]
    capture: {crash: {shared: crash}, minutes: [{field: msg, regex: ', (\d+) minutes'}]}
    meaning: >-
      It has waited for {minutes|many} minutes at this, by the names of its functions: {crash.words|see the stack}. That should take a moment: whatever it
      waits for never comes.
    causes:
      - a defect that makes two parts of the program wait for each other, a deadlock; often fixed in a later release
    steps:
      - do: Restart the process. That ends the waiting.
        danger: Connections over it end; clients connect again
      - do: If it comes again, upgrade to the latest release, where many such defects are fixed.
      - do: "Search OpenZiti's issues for `{crash.called|the first function of the stack}`. If there is none, report it with the whole dump."
    samples:
      match:
        - |-
          goroutine 4711 [select, 95 minutes]:
          github.com/openziti/ziti/router/xgress_edge.(*outbox).Push(0x3e9e7c0?, 0xc0053a57a0?)
          	github.com/openziti/ziti/router/xgress_edge/outbox.go:37 +0x59
          github.com/openziti/ziti/router/xgress_edge.(*outlet).Close(0xc0027c2e00?)
          	github.com/openziti/ziti/router/xgress_edge/outlet.go:387 +0x25
      other:
        - |-
          goroutine 33 [select, 95 minutes]:
          github.com/openziti/ziti/router/forwarder.(*Scanner).run(0xc0027c2e00)
          	github.com/openziti/ziti/router/forwarder/scanner.go:61 +0x125

  - id: handler-panic
    title: A request made the controller stumble
    category: process
    severity: error
    program: controller
    attempt: call the controller's API
    when:
      - {msg: panic caught by server handler}
      - {msg: panic caught by timeout next}
    capture: {crash: {shared: crash}}
    meaning: >-
      A request broke inside the program; the client got an empty answer with status 500. The controller goes on. The request broke at this, by the names
      of the functions: {crash.words|see the stack in the text}.
    causes:
      - cause: a defect in the program set off by this kind of request
        check: the stack in the text
    steps:
      - do: Save the stack from the log, and look for a newer release.
        machine: the controller's host
      - do: If no release fixes it, report the stack.
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:170","func":"github.com/openziti/xweb/v2.(*Server).wrapPanicRecovery.func1.1","level":"error","msg":"panic caught by server handler: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:92","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP.func1.1","level":"error","msg":"panic caught by timeout next: runtime error: index out of range\ngoroutine 77 [running]:","time":"2026-11-22T19:43:15.356Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/api/timeouts.go:127","func":"github.com/openziti/ziti/controller/api.(*timeoutHandler).ServeHTTP","level":"error","method":"GET","msg":"timeout for request hit, returning Service Unavailable 503","time":"2026-11-22T19:43:15.356Z","url":"/edge/management/v1/identities"}'

  - id: handler-panic-stack
    title: A request made the controller stumble
    category: process
    severity: error
    program: controller
    frames: [debugz.GenerateLocalStack, panic(]
    capture: {crash: {shared: crash}}
    meaning: >-
      A request broke inside the program at this, by the names of its functions: {crash.words|see the stack}. The client got an empty answer with status 500,
      and the controller goes on.
    causes:
      - a defect in the program set off by this kind of request, often fixed in a later release
    steps:
      - do: If it comes again, upgrade the controller to the latest release, where many such defects are fixed.
      - do: "Search OpenZiti's issues for `{crash.called|the first function below panic}`: they may name a way around it. If there is none, report the stack."

  - id: bg-panic
    title: Details of a device were not saved
    category: process
    severity: error
    program: controller
    attempt: apply a change to the model
    when:
      - {msg: panic during background command processing}
      - {msg: panic during command processing}
    capture: [error, backtrace]
    meaning: A defect in the program while it saved details such as a device's version. That one update is lost.
    causes:
      - "a defect in the release: the same trace each time"
    steps:
      - do: If it happens again, report the `backtrace` of the record.
    samples:
      match:
        - '{"error":"runtime error: index out of range","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:40","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.newCommandHandler.func1","level":"error","msg":"panic during command processing","time":"2026-11-22T19:34:21.834Z"}'
        - '{"backtrace":"goroutine 77 [running]:\n","error":"runtime error: index out of range","level":"error","msg":"panic during background command processing","time":"2026-11-22T19:34:21.834Z"}'
      other:
        - '{"error":"timeout","file":"github.com/openziti/ziti/controller/handler_peer_ctrl/command.go:80","func":"github.com/openziti/ziti/controller/handler_peer_ctrl.(*commandHandler).HandleReceive","level":"error","msg":"unable to queue command for processing","time":"2026-11-22T19:43:15.356Z"}'

  - id: channel-accept-panic
    title: A panic while accepting a connection was caught
    category: process
    severity: error
    when:
      - {msg: panic during channel accept}
    meaning: >-
      One incoming connection hit a defect and was dropped; the listener goes on.
    causes:
      - "a defect that the other side's data triggers"
    remedy: >-
      Find out who connects at these times; report the trace upstream.
    samples:
      match:
        - '{"error":"runtime error: index out of range","file":"github.com/openziti/channel/v4@v4.2.28/classic_listener.go:79","func":"github.com/openziti/channel/v4.NewClassicListener.func1","level":"error","msg":"panic during channel accept","time":"2026-11-22T19:34:21.834Z"}'
      other:
        - '{"error":"closed","file":"github.com/openziti/channel/v4@v4.2.28/accept_dispatcher.go:63","func":"github.com/openziti/channel/v4.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T20:08:22.783Z"}'
