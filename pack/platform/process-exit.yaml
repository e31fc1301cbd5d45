# Process crashes, shutdowns and restart loops.
version: 1

signatures:
  - id: native-crash
    title: Process crashed with SIGSEGV or SIGABRT
    resolved-headline: Process crashed with SIGSEGV or SIGABRT and has restarted
    category: process
    severity: critical
    program: common
    symptom: true
    texts:
      - Main process exited, code=dumped, status=11/SEGV # systemd 252
      - Main process exited, code=killed, status=11/SEGV # systemd 252
      - Main process exited, code=dumped, status=6/ABRT # systemd 252
      - Main process exited, code=killed, status=6/ABRT # systemd 252
      - received signal SIGSEGV, Segmentation fault # gdb
      - received signal SIGABRT, Aborted # gdb
      - Program received signal SIGSEGV # gdb, outside a log record
      - Program received signal SIGABRT
      - Program terminated with signal SIGSEGV # gdb, on a core dump
      - Program terminated with signal SIGABRT
      - Segmentation fault (core dumped) # a shell
      - 'ERROR: AddressSanitizer: %s' # a sanitizer build
      - "ziti-%s: %s: %s: Assertion `%s' failed." # glibc
      - segfault at %s ip %s sp %s error %s in ziti-%s # Linux
      - Process %s (ziti-%s) of user %s dumped core # systemd-coredump
    effect: crashed
    meaning: An invalid memory access or failed assertion terminated the process.
    resolved-meaning: >-
      An invalid memory access or failed assertion terminated the process, which dropped its connections.
    causes:
      - cause: The process hit a bug, which may be fixed in a later version.
      - cause: An identity file is corrupt or was copied from another host, if the crash recurs at every startup.
      - {id: debugger, if: {text: [received signal SIGSEGV, received signal SIGABRT, Program terminated with signal]}}
    steps:
      - restore: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{.at|the affected host}'
        for: [stopped, not debugger]
      - repair: If the program should be running and is not, start it. # it may be a command, and not a service
        for: debugger
      - prevent: If the crash recurs, upgrade to the latest version.
        upgrades: affected-node
      - prevent: If the latest version also crashes, save the stack trace for a bug report.
        command: sudo coredumpctl info -1
        run-on: the affected host

  - id: native-crash-stack
    title: Process crashed in native code
    resolved-headline: Process crashed in native code and has restarted
    category: process
    severity: critical
    when:
      - {msg: {regex: '^#\d+ +(?:0x|\w+ \()'}, level: [error, fatal, panic], frames: {regex: '(?m)^(?:ziti|tlsuv|tunnel|um|uv_mbed)\w*_'}, hint: '#0  '}
    capture: {crash: {shared: crash}}
    meaning: >-
      An invalid memory access or failed assertion occurred in {crash.function|the function shown in the stack trace}.
    resolved-meaning: >-
      An invalid memory access or failed assertion occurred in {crash.function|the function shown in the stack trace}.
    causes:
      - The process hit a bug, which may be fixed in a later version.
    steps:
      - restore: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{.at|the affected host}'
        for: stopped
      - investigate: >-
          Search the ziti-sdk-c and ziti-tunnel-sdk-c issues for {crash.called|the first function in the stack trace}.
          If there is none, open one with the full stack trace.
      - prevent: If the crash recurs, upgrade to the latest version.
        upgrades: affected-node
    samples:
      match:
        - |-
          #0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6
          #1  0x000055d0c3c1a2b4 in ziti_sort_routers (ztx=0x55d0c5) at library/routers.c:310
      no-match:
        - |-
          #0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6
          #1  0x000055d0c3c1a2b4 in cups_print (job=0x55d0c5) at print.c:310

  - id: tunneler-starts
    title: Tunneler started
    category: process
    severity: info
    when:
      - {msg: {prefix: '{quote:tunneler-starting}'}}
      - {msg: {prefix: '{quote:story-tunnel-started}'}}
    effect: router-starting
    capture:
      version: {field: msg, regex: 'SDK version (\S+)'}
      pid: {field: text, regex: '^\((\d+)\)\['}
    meaning: Tunnelers and other C SDK applications log this at startup. The Go tunneler logs it once per identity.
    samples:
      match:
        - '(77)[        0.000]    INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-04-02T08:00:00.000)'
        - '{"level":"info","msg":"loading identity: /ids/anna.json","time":"2026-04-02T08:00:00.000Z"}'
      no-match:
        - '(77)[        0.000]    INFO ziti-sdk:ziti_enroll.c:122 ziti_enroll() Ziti C SDK version 1.18.7 @abc(HEAD) starting enrollment at (2026-04-02T08:00:00.000)'

  - id: shutdown-begin
    title: Process began a graceful shutdown
    category: process
    severity: info
    when:
      - {msg: shutting down ziti-controller}
      - {msg: '{quote:signal-received}', level: [info, warning]} # at level error, this message reports a tunneler crash
      - {msg: 'edge controller: shutting down...'}
      - {msg: {prefix: 'caught signal '}} # the Go tunneler, with --verbose
      - {msg: {is: stopping proxy interceptor}}
      - {msg: {is: stopping host interceptor}}
    effect: stopping
    meaning: The process received a stop signal, so the disconnects that follow are intentional.
    causes:
      - An operator, systemd or a host reboot stopped the process.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:290","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"edge controller: shutting down...","time":"2026-11-22T19:55:58.565Z"}'
        - '{"file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:203","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"received signal: terminated","time":"2026-11-22T20:08:22.782Z"}'
        - '[  21.732]   DEBUG ziti/tunnel/intercept.(*ServiceListener).WaitForShutdown: caught signal terminated'
        - '[  21.733]    INFO ziti/tunnel/intercept/proxy.(*interceptor).Stop: stopping proxy interceptor'
        - '[  21.733]    INFO ziti/tunnel/intercept/host.(*interceptor).Stop: stopping host interceptor'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:304","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"shutdown complete","time":"2026-11-22T19:55:58.566Z"}'
        - '(9)[      900.100]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:1173 on_crash_signal() received signal: Segmentation fault'

  - id: shutdown-complete
    title: Process shut down cleanly
    category: process
    severity: info
    when:
      - {msg: {is: '{quote:shutdown-done}'}}
    effect: stopped
    meaning: >-
      A startup without this message before it indicates a kill, a crash, a power loss or an exit to load a snapshot.
    causes:
      - The process was stopped normally.
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:304","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"shutdown complete","time":"2026-11-22T19:55:58.566Z"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:290","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"edge controller: shutting down...","time":"2026-11-22T19:55:58.565Z"}'

  - id: accept-closed
    title: Control channel listener closed
    category: process
    severity: error
    when:
      - {msg: {is: error accepting connection}, error: closed}
    harmless: [{stop: 10s}]
    harmless-note: A clean shutdown can log this at error level.
    meaning: The accept loop ended because its listener was closed.
    causes:
      - The process was shutting down, and `shutdown complete` appears nearby.
    remedy: Ignore this message during a shutdown.
    samples:
      match:
        - '{"error":"closed","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:63","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'
        - 'time="2026-11-22T19:53:28Z" level=error msg="error accepting connection" func="github.com/openziti/channel/v3.(*UnderlayDispatcher).Run" file="github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:63" error=closed'
      no-match:
        - '{"error":"accept tcp 127.0.2.1:6262: accept4: too many open files","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'

  - id: delay-start
    title: Controller is delaying startup
    category: process
    severity: info
    versions: ">=2.0"
    when:
      - {msg: delaying start-up for}
    meaning: The controller restarted itself after a snapshot and is waiting for the previous process to exit.
    causes:
      - '`cluster.restartSelfOnSnapshot` triggered the restart.'
    samples:
      match:
        - '{"level":"info","msg":"delaying start-up for 10 seconds","time":"2026-11-22T19:55:58.566Z"}'
      no-match:
        - '{"error":"strconv.Atoi: parsing \"x\": invalid syntax","level":"error","msg":"could not parse DELAY_START_SECONDS, using default value of 10s","time":"2026-11-22T19:55:58.566Z"}'

  - id: fd-exhausted
    title: 'Process ran out of file descriptors: too many open files'
    class: resource
    category: process
    severity: critical
    when:
      - {error: too many open files}
      - {msg: too many open files}
    unless:
      - {msg: could not enable file watching}
    meaning: New inbound and outbound connections fail, which can look like a network or peer problem.
    causes:
      - The open file limit is too low for the number of routers and clients.
      - The process is leaking file descriptors, if the count grows steadily.
    steps:
      - check: Compare the process's limit with its number of open files.
        command: grep 'open files' /proc/{.pid|the process ID}/limits; sudo ls /proc/{.pid|the process ID}/fd | wc -l
        expect: a count near the limit. The controller and router packages allow 65535.
        run-on: the affected host
      - case: the limit is lower than that
        repair: Raise it in the systemd unit.
        command: '@set-open-files {.unit|the systemd unit, such as ziti-router} 65535'
        run-on: the affected host
      - case: otherwise
        repair: Look for a leak, and stop or upgrade the peer that holds most of the connections.
        command: sudo ss -tnp
      - repair: Restart the process.
        command: '@restart {.unit|the systemd unit, such as ziti-router}'
        run-on: the affected host
        warning: this drops its connections until clients reconnect.
        for: any
    samples:
      match:
        - '{"error":"accept tcp 127.0.2.1:6262: accept4: too many open files","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'
        - '{"level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: socket: too many open files)","time":"2026-11-22T19:55:58.566Z"}'
      no-match:
        - '{"error":"accept tcp 127.0.2.1:6262: use of closed network connection","level":"info","msg":"listener closed, exiting","time":"2026-11-22T19:49:19.934Z"}'

  - id: accept-failed-exit
    title: Listener stopped accepting connections
    category: process
    severity: critical
    when:
      - {msg: 'accept failed, exiting'}
    capture:
      listener: {shared: listener}
    meaning: >-
      An accept error shut down the listener on {listener|one port}. The process keeps running, but that port is
      unusable until it restarts.
    resolved-meaning: >-
      An accept error shut down the listener on {listener|one port}, which stopped accepting connections.
    causes:
      - cause: The process ran out of file descriptors.
        if: {text: [too many open files]}
      - cause: The operating system returned another error, such as a lack of memory or socket buffers.
        if: {not-text: [too many open files]}
    steps:
      - repair: >-
          Fix the logged error so that it does not recur. For `too many open files`, see `zlog rules show
          fd-exhausted`.
        recipe: inner-error
      - repair: Restart the process to reopen the port.
        warning: this drops its remaining connections.
        for: any
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"accept tcp 127.0.2.1:6262: accept4: too many open files","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:289","func":"github.com/openziti/transport/v2/tls.(*sharedListener).runAccept","level":"error","msg":"accept failed, exiting","time":"2026-11-22T19:49:19.934Z"}'
      no-match:
        - '{"_context":"tls:127.0.2.1:6262","error":"accept tcp 127.0.2.1:6262: use of closed network connection","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:286","func":"github.com/openziti/transport/v2/tls.(*sharedListener).runAccept","level":"info","msg":"listener closed, exiting","time":"2026-11-22T19:49:19.934Z"}'

  - id: xweb-panic-fatal
    title: Process exited because a web server failed to start
    category: process
    severity: critical
    when:
      - {msg: error starting xweb server for}
    meaning: The error names the `web` entry that could not be started.
    causes:
      - That entry has several default APIs, which happens when it lists `edge-client` twice.
    steps:
      - repair: Correct the named `web` entry as the error describes.
        recipe: inner-error
        command: '@edit-config ziti-controller'
        run-on: the controller's host
      - confirm: Start the process, and confirm that it stays up.
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/instance.go:149","func":"github.com/openziti/xweb/v2.(*InstanceImpl).Run","level":"fatal","msg":"error starting xweb server for client-management: could not listen","time":"2026-11-22T19:49:19.934Z"}'
      no-match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:250","func":"github.com/openziti/xweb/v2.(*Server).Start.func1","level":"error","msg":"error starting server: listen tcp 127.0.2.1:1280: bind: address already in use","time":"2026-11-22T19:49:19.934Z"}'

  - id: network-watchdog
    title: Controller's network maintenance loop is stalled
    resolved-headline: Controller's network maintenance loop was stalled for {duration}
    category: process
    severity: warning
    program: controller
    operation: synchronize network state
    finding: true
    when:
      - {msg: network.Run did not finish within watchdog interval}
    capture: [watchdogInterval, consecutiveFails]
    harmless-note: An isolated occurrence means that the loop caught up before the next check.
    harmless:
      - {times: 2, in: 1h}
    meaning: >-
      Link cleanup and smart rerouting have not completed in two minutes. After three consecutive failures, the
      watchdog logs a goroutine dump.
    resolved-meaning: >-
      Link cleanup and smart rerouting took more than two minutes, so circuits were not moved to better paths.
    causes:
      - cause: The controller's host is overloaded or was paused.
        check: look for a gap in the log and for high CPU or disk load.
      - cause: The controller is deadlocked.
        check: '`consecutiveFails` keeps increasing.'
    steps:
      - check: Check whether `consecutiveFails` is increasing.
        command: "@log-recent ziti-controller 1h | @search 'watchdog interval'"
        expect: a count that keeps rising if the loop is stuck. One that returns to 1 means that it is only slow.
        run-on: the controller's host
      - check: Check for high load or a full disk.
        command: '@show-load; @df -h'
        expect: a load below the number of CPUs, and free space. Otherwise, relieve the host first.
        run-on: the controller's host
      - repair: If the count keeps increasing, save a goroutine dump for a bug report. The third failure also logs one.
        command: '@agent stack -t controller > /var/tmp/stack.txt'
        run-on: the controller's host
      - repair: If you saved a dump, restart the controller.
        command: '@restart ziti-controller'
        run-on: the controller's host
        warning: authentication and new connections fail during the restart; established connections stay up.
        impact: stop
      - confirm: Confirm that the warning does not recur in the next five minutes.
    see-also: New dials may hang or time out.
    samples:
      match:
        - '{"consecutiveFails":1,"file":"github.com/openziti/ziti/controller/network/network.go:1000","func":"github.com/openziti/ziti/controller/network.(*Network).watchdog","level":"warning","msg":"network.Run did not finish within watchdog interval","time":"2026-11-22T19:49:19.934Z","watchdogInterval":"10s"}'
      no-match:
        - '{"file":"github.com/openziti/ziti/controller/network/network.go:990","func":"github.com/openziti/ziti/controller/network.(*Network).Run","level":"info","msg":"exited","time":"2026-11-22T19:49:19.934Z"}'

diagnoses:
  - id: controller-panic
    title: Process panicked
    layer: process
    symptom: true
    kind: fault
    severity: critical
    summary: >-
      The panic occurred in {end.crash.function|the function at the top of the stack trace}.
    resolved-summary: >-
      The panic occurred in {end.crash.function|the function at the top of the stack trace}. It was probably caused by a
      bug in {end.product|the program}.
    cause: This is probably a bug in {end.product|the program}.
    causes:
      - {id: zrok, if: {text: [zrok]}}
      - {id: interrupted, if: {text: [EOF, connection reset, broken pipe, deadline exceeded, i/o timeout]}}
    remedy:
      - repair: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{node}'
        for: [not zrok, stopped]
      - restore: >-
          Run the command again, or start its service. The error suggests that a connection was closed or timed out, which
          may not recur.
        for: [zrok, interrupted]
      - prevent: If the panic recurs, upgrade to the latest version, and repeat what failed.
        upgrades: affected-node
        upgrades-to: latest
        warning: do not delete or replace data to make it start. Data is rarely the cause.
      - prevent: >-
          If the latest version panics too, search {end.tracker|the program's issue tracker} for the panic message and
          the function {end.crash.called|at the top of the stack trace}. If there is no match, open an issue with the
          full stack trace and version.
    confirm:
      - command: journalctl -u 'ziti*'
        expect: '`status=2/INVALIDARGUMENT` at the time of the panic'
    alternatives:
      - cause: The config file is invalid.
        check: the first OpenZiti function in the stack trace would be the config loader.
      - cause: The process received SIGQUIT.
        check: the dump's first line would name the signal.
    references: ["https://github.com/openziti/ziti/issues"]
    suppresses: [killed-without-trace]
    evidence: [go-panic, go-fatal, go-oom, segv, panic-at-start, panic-logged, panic-apply, panic-raft, start-failed-config, controller-did-not-start, peer-conn-refused]
    claim: cannot-start
    when:
      - {confidence: certain, steps: [{see: [go-panic, go-fatal, go-oom, segv, panic-at-start, critical-command-failed], at: node, as: end}]}
      - name: startup failure
        title: Controller failed to start
        confidence: possible
        summary: '{node} failed to start: {gave.error}'
        resolved-summary: '{node} failed to start: {gave.error}'
        steps: [{see: [raft-start-failed, raft-bootstrap-panic, controller-did-not-start], at: node, as: gave}]

  - id: process-aborted
    title: Process was terminated by a signal and dumped its goroutines
    layer: process
    headline: '{node} was terminated by {dump.signal}'
    resolved-headline: '{node} was terminated by {dump.signal}'
    kind: fault
    severity: warning
    summary: On {dump.signal}, the Go runtime dumps all goroutines and exits without a clean shutdown.
    resolved-summary: >-
      {node} dumped its goroutines and exited without a clean shutdown. SIGQUIT and SIGABRT usually come from an
      operator or a watchdog, whereas other signals indicate a crash.
    cause: SIGQUIT and SIGABRT usually come from an operator or a watchdog. SIGSEGV, SIGBUS and SIGILL indicate a crash.
    remedy:
      - repair: Check whether the process has restarted, and start it if not.
        command: systemctl status 'ziti*'
        expect: '`active (running)`. Otherwise, run `sudo systemctl start <unit>`.'
        run-on: '{node}'
        for: stopped
      - investigate: >-
          Check the system journal for who sent the signal. For any signal but SIGQUIT or SIGABRT, report the dump as
          a bug instead.
        command: sudo journalctl -S '{incident-start|the start time}'
        expect: a `kill` command run with sudo, a login or a watchdog timeout just before the exit.
        machine: '{node}'
      - prevent: Use `ziti agent stack` for future dumps, which leaves the process running.
    confirm:
      - command: sudo journalctl -u 'ziti*'
        expect: '`status=2` and a SIGQUIT message'
    alternatives:
      - cause: The process crashed.
        check: the dump would begin with `panic:`, `fatal error:` or a signal such as SIGSEGV.
    suppresses: [controller-panic, killed-without-trace]
    evidence: [sigquit-dump, peer-conn-refused]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    claim: cannot-start
    when:
      - confidence: certain
        summary: >-
          {node} exited after receiving {dump.signal}. Its dump shows {g.count} goroutines piled up in
          {g.crash.function|one function}.
        steps:
          - {see: sigquit-dump, at: node, as: dump}
          - {see: goroutines-share-stack, at: node, as: g, within: {of: dump, from: 0s, to: 1m}}
      - {confidence: certain, steps: [{see: sigquit-dump, at: node, as: dump}]}

  - id: restart-loop
    title: Controller is in a restart loop
    layer: process
    headline: '{node} is in a restart loop'
    resolved-headline: '{node} was in a restart loop'
    kind: fault
    severity: critical
    summary: '{node} exited {loop.times} times in a row without a clean shutdown.'
    cause: Each restart lasted a few minutes at most.
    remedy:
      - investigate: Read the last messages before each startup. If none explains the exit, check for OOM kills.
        command: sudo journalctl -k --grep 'out of memory'
        run-on: '{node}'
        if: {unknown: [loop.error]}
      - investigate: Read the fatal error and the messages before it, and correct any file or setting that they name.
        command: '@log-last ziti-controller 50'
        run-on: '{node}'
        if: {known: [loop.error]}
      - repair: If the disk is filling up, stop the controller. Each attempted database migration leaves another copy.
        command: '@stop ziti-controller'
        run-on: '{node}'
        warning: do not delete anything in the data directory; you could lose data.
        impact: stop
        member: '{node}'
        if: {only-for: [controller], unknown: [loop.error]}
      - repair: Start the controller once the cause is fixed.
        command: '@start ziti-controller'
        run-on: '{node}'
        if: {only-for: [controller]}
    confirm:
      - command: systemctl show ziti-controller -p NRestarts
        expect: an increasing restart count
    alternatives:
      - cause: The restarts were planned.
        check: each would be preceded by shutdown messages.
    explains: [killed-without-trace]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    evidence: [peer-conn-refused, service-restarts-endlessly, service-start-limit, service-ended-with-error, service-ended-with-panic, service-not-running]
    claim: keeps-exiting
    when:
      - name: fatal error
        confidence: certain
        headline: '{node|The process} exited repeatedly: {loop.error}'
        resolved-headline: '{node|The process} exited repeatedly: {loop.error}'
        blame: [node]
        steps: [{see: fact:restart-loop, at: node, as: loop, where: {fatal: "yes"}}]
      - {confidence: certain, blame: [node], steps: [{see: fact:restart-loop, at: node, as: loop}]}

  # A symptom, so that the error with which the process exits is reported instead, if it is known.
  - id: exits-silently-in-loop
    title: Router or client keeps restarting without logging a shutdown
    layer: process
    headline: '{node} keeps restarting without logging a shutdown'
    resolved-headline: '{node} kept restarting for {duration} without logging a shutdown'
    program: any
    symptom: true
    kind: fault
    severity: error
    summary: '{node} exited {loop.times} times, each time within minutes of its startup, and dropped its connections.'
    cause: A normal stop leaves a message in the log, so these exits were not orderly.
    remedy:
      - investigate: Read the exit status in systemd or the container runtime.
        command: sudo journalctl -u 'ziti*' --grep 'Main process exited'
        expect: '`9/KILL` (137 in a container) for SIGKILL, and `11/SEGV` or `6/ABRT` for a crash.'
        run-on: '{node}'
      - investigate: Check for OOM kills and segmentation faults.
        command: sudo journalctl -k --grep 'out of memory|segfault'
        expect: a line that names the process, if the kernel ended it.
        run-on: '{node}'
      - case: the OOM killer ended the process
        prevent: Add memory, or raise the service's `MemoryMax` or the container's limit.
      - case: the process crashed
        prevent: Upgrade it, and report the crash if it recurs.
        upgrades: affected-node
      - case: otherwise
        prevent: Correct the liveness probe, watchdog or scheduled script that kills it.
    confirm:
      - command: systemctl status 'ziti*'
        expect: a recent start, if systemd runs the process
    alternatives:
      - cause: The OOM killer or a liveness probe kills it, or it crashes and the log does not capture that.
        check: the supervisor would report a signal as its exit status.
      - cause: A script or a user restarts the process.
        check: the restarts would match a schedule or the shell history.
    references: ["https://netfoundry.io/docs/openziti/how-to-guides/tunnelers/linux/linux-tunnel-troubleshooting"]
    resolved-by:
      - {see: fact:stayed-up, at: node}
    when:
      - name: a router, at longer intervals
        confidence: likely
        blame: [node]
        summary: '{node} restarted at least four times in a row, each time within two hours, and dropped its connections.'
        steps:
          - {see: fact:silent-loop, at: node, as: loop, where: {spread: "yes", times: ">=4"}}
          - {see: entrypoint-config-found, at: node, times: 4} # a filter that drops the shutdowns would drop these too
      - name: the container runtime counts the restarts
        confidence: likely
        blame: [node]
        summary: '{node} exited {loop.times} times in a row, and dropped its connections each time.'
        steps:
          - {see: fact:silent-loop, at: node, as: loop}
          - {see: [container-restarted, pod-container-terminated], at: node, where: {restarts: ">=3"}}
      # Many clients never log a shutdown, and someone who edits a config restarts them three or four times.
      - {confidence: likely, blame: [node], steps: [{see: fact:silent-loop, at: node, as: loop, where: {times: ">=6", spread: ""}}]}

  - id: exited-for-snapshot
    title: Controller exited to load a Raft snapshot and has not restarted
    layer: process
    headline: '{node} exited to load a Raft snapshot and has not restarted'
    kind: fault
    severity: error
    summary: '{node} exited, as it must to load a snapshot from the leader or an imported database. Its log ends there.'
    resolved-summary: >-
      {node} exited to load a snapshot from the leader or an imported database. The exit status was 0, after which a
      unit with `Restart=on-failure` does not restart.
    cause: The exit status is 0, so a unit with `Restart=on-failure` does not start it again.
    remedy:
      - restore: Start the controller.
        command: '@start ziti-controller'
        run-on: '{node}'
        for: stopped
      - prevent: >-
          Set `Restart=always` in the controller's unit. Without a service manager, 2.0 and later can restart
          themselves with `cluster.restartSelfOnSnapshot: true`.
        command: '@change-unit'
    confirm:
      - command: '@show-unit ziti-controller -p ActiveState -p Restart'
        expect: '`inactive`, and a policy other than `always`'
    alternatives:
      - cause: The log was collected before the restart, or the new process writes another file.
        check: the controller would be running.
    retried: {limit: 1m, once: true} # a service manager restarts it within seconds
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    claim: cannot-start
    when:
      - confidence: likely
        blame: [node]
        steps:
          - {see: fact:stayed-down, at: node, as: exit, where: {how: snapshot}}
          - {maybe: initializing-from-bolt-db, at: node, within: {of: exit, from: -1m, to: 0s}}
          - absent: [fact:member-away, fact:quorum-lost, fact:quorum-unreachable] # those findings count it
            within: {of: exit, from: -10m, to: 1m}

  - id: killed-without-trace
    title: Controller exited without logging a shutdown
    layer: process
    headline: '{nodes-exited} without logging a shutdown'
    resolved-headline: '{nodes} exited without logging a shutdown and later restarted'
    kind: fault
    severity: warning
    summary: >-
      {nodes} stopped logging abruptly. A normal stop or a panic leaves a message in the log, whereas SIGKILL, an OOM
      kill and a host failure do not.
    resolved-summary: >-
      {nodes} stopped logging abruptly. A normal stop or a panic would have left a message in the log, whereas SIGKILL,
      an OOM kill and a host failure do not.
    causes:
      - cause: It was restarted on purpose. With `ZITI_PWD` set, the 2.0 image passes no signal on to the controller.
        check: '`docker events` shows a `kill` with signal 15.'
        if: {only-for: [docker], except-for: [package], versions: '>=2.0', unknown: [boot.host-booted]}
      - {id: reset, cause: 'The host lost power, crashed or was reset.', if: {text: ['-- Boot ', '-- Reboot --']}}
    labels: {host-booted: the next boot}
    remedy:
      - investigate: Check for an OOM kill or a reboot at that time.
        command: sudo journalctl _TRANSPORT=kernel --grep 'out of memory'; last -x reboot
        expect: >-
          an OOM kill that names ziti, or a boot at that time. With neither, a user or a supervisor probably killed
          it.
        run-on: '{node}'
        for: not resolved
        if: {unknown: [boot.host-booted]}
      - restore: If the controller is still down, start it.
        command: '@start ziti-controller'
        run-on: '{node}'
        warning: >-
          confirm first that it was not stopped on purpose. A controller removed from its cluster must stay stopped.
        for: stopped
      - case: the controller ran out of memory
        repair: Raise its memory limit, or add memory to the host.
        if: {unknown: [boot.host-booted]}
      - case: the host rebooted
        repair: Fix its power, hardware or hypervisor.
      - case: a liveness probe, a watchdog or a script killed the controller
        repair: Correct its settings.
        if: {unknown: [boot.host-booted]}
      - investigate: Check the system journal for an OOM kill or a reboot.
        command: sudo journalctl -S '{incident-start|the start time}' -U '{incident-end|the end time}'
        expect: >-
          `Out of memory`, or a new boot if the host failed. `status=9/KILL` alone means that a user or a supervisor
          killed it.
        machine: '{node}'
        for: resolved
        if: {unknown: [boot.host-booted]}
      - investigate: Read how that boot ended. If the host has rebooted again, use `-b -2`.
        command: sudo journalctl -b -1 -n 50 --no-pager
        expect: a kernel panic or a watchdog. If it just stops, the host lost power or its hypervisor reset it.
        run-on: '{node}'
        if: {known: [boot.host-booted]}
    confirm:
      - command: last -x reboot
        expect: whether the host rebooted at that time
    alternatives:
      - cause: It received SIGKILL, as in an out-of-memory kill.
        check: the kernel log names the process.
      - cause: The host lost power or failed.
        check: '`last -x reboot` shows a boot without a shutdown.'
      - cause: The log is truncated or incomplete.
        check: peers would still have been able to reach the controller.
      - cause: A rotated log file is missing.
        check: messages would also be missing before the next startup.
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    evidence: [index-wait-timeout, cluster-peer-not-connected, peer-conn-refused]
    claim: cannot-start
    when:
      - name: the host rebooted
        confidence: certain
        headline: '{node} went down with its host'
        resolved-headline: '{node} went down with its host, and later restarted'
        summary: '{node} logged no shutdown, and the journal continues with a new boot.'
        resolved-summary: '{node} logged no shutdown, and the journal continues with a new boot.'
        blame: [node]
        steps:
          - {see: fact:killed, at: node, as: kill}
          - {see: host-booted, at: node, as: boot, within: {of: kill, from: -1s, to: 1s}}
          - {absent: [service-program-killed, host-out-of-memory], at: node, within: {of: kill, from: -1m, to: 1s}}
          - {absent: [fact:quorum-lost, fact:quorum-unreachable], within: {of: kill, from: 0s, to: 1m}}
      - confidence: likely
        blame: [node]
        steps:
          - {see: fact:killed, at: node, as: kill}
          - {absent: [fact:quorum-lost, fact:quorum-unreachable], within: {of: kill, from: 0s, to: 1m}} # that finding counts it
          - absent: fact:member-away # likewise
            where: {id: $kill.id, removed: "yes"}
            within: {of: kill, from: -1m, to: 1m}
          - absent: fact:stayed-down # its restart failed, so that error is what keeps it down
            where: {id: $kill.id, how: crash|panic}
            within: {of: kill, from: 0s, to: 1m}
