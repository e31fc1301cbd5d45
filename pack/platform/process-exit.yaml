version: 1

signatures:
  - id: native-crash
    title: The program crashed
    category: process
    severity: critical
    program: common
    vague: true
    texts:
      - Main process exited, code=dumped, status=11/SEGV # systemd 252
      - Main process exited, code=killed, status=11/SEGV # systemd 252
      - Main process exited, code=dumped, status=6/ABRT # systemd 252
      - Main process exited, code=killed, status=6/ABRT # systemd 252
      - received signal SIGSEGV, Segmentation fault # gdb
      - received signal SIGABRT, Aborted # gdb
      - Segmentation fault (core dumped) # a shell
      - 'ERROR: AddressSanitizer: %s' # a build for those who look for defects
      - "ziti-%s: %s: %s: Assertion `%s' failed." # glibc
      - segfault at %s ip %s sp %s error %s in ziti-%s # Linux
      - Process %s (ziti-%s) of user %s dumped core # systemd-coredump
    meaning: >-
      It used memory that was not its own, or found a state that must not be, and the system ended it: a defect of the program. The lines before say what it
      was doing.
    causes:
      - cause: a defect, often fixed in a later release
      - cause: 'a damaged or foreign identity file, if it crashes at each start'
    steps:
      - do: See whether it runs again. If not, start it.
        command: systemctl status 'ziti*'
        machine: on its host
      - do: If it crashes again, upgrade it to the latest release, where many such defects are fixed.
      - do: If that does not help, save the stack for a report.
        command: coredumpctl info -1
        machine: on its host

  - id: native-crash-stack
    title: The program crashed
    category: process
    severity: critical
    when:
      - {msg: {regex: '^#\d+ +(?:0x|\w+ \()'}, level: [error, fatal, panic], frames: {regex: '(?m)^(?:ziti|tlsuv|tunnel|um|uv_mbed)\w*_'}, hint: '#0  '}
    capture: {crash: {shared: crash}}
    meaning: >-
      It crashed at this, by the names of its functions: {crash.words|see the stack}. The system ended it, for it used memory that was not its own or found a
      state that must not be.
    causes:
      - a defect, often known and fixed in a later release
    steps:
      - {recipe: recipe-after-crash, with: {function: "{crash.called}"}}
    samples:
      match:
        - |-
          #0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6
          #1  0x000055d0c3c1a2b4 in ziti_sort_routers (ztx=0x55d0c5) at library/routers.c:310
      other:
        - |-
          #0  0x00007f3c1a2b4000 in __strlen_avx2 () from /lib/libc.so.6
          #1  0x000055d0c3c1a2b4 in cups_print (job=0x55d0c5) at print.c:310

  - id: tunneler-starts
    title: Tunneler started
    category: process
    severity: info
    when:
      - {msg: {prefix: Ziti C SDK version}, text: ' starting at ('}
      - {msg: {prefix: 'loading identity: '}}
    effect: router-starting
    meaning: The first line of a tunneler or of another program with the C SDK; the Go tunneler writes one for each identity.
    samples:
      match:
        - '(77)[        0.000]    INFO ziti-sdk:utils.c:169 ziti_log_init() Ziti C SDK version 1.18.7 @abc(HEAD) starting at (2026-04-02T08:00:00.000)'
        - '{"level":"info","msg":"loading identity: /ids/anna.json","time":"2026-04-02T08:00:00.000Z"}'
      other:
        - '(77)[        0.000]    INFO ziti-sdk:ziti_enroll.c:122 ziti_enroll() Ziti C SDK version 1.18.7 @abc(HEAD) starting enrollment at (2026-04-02T08:00:00.000)'

  - id: shutdown-begin
    title: The process was told to stop
    category: process
    severity: info
    when:
      - {msg: shutting down ziti-controller}
      - {msg: 'received signal: ', level: [info, warning]} # at level error a tunneler says so that it crashed
      - {msg: 'edge controller: shutting down...'}
      - {msg: {prefix: 'caught signal '}} # the Go tunneler, with --verbose
      - {msg: {is: stopping proxy interceptor}}
      - {msg: {is: stopping host interceptor}}
    effect: stopping
    meaning: The process got a stop signal and begins an orderly stop. Whatever ends after this line ended on purpose.
    causes:
      - "an operator, the service manager or a restart of the host"
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/ziti/run/run_controller.go:117","func":"github.com/openziti/ziti/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"shutting down ziti-controller","time":"2026-11-22T20:08:22.782Z"}'
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:290","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"edge controller: shutting down...","time":"2026-11-22T19:55:58.565Z"}'
        - '{"file":"github.com/openziti/ziti/v2/ziti/run/run_controller.go:203","func":"github.com/openziti/ziti/v2/ziti/run.(*ControllerAction).waitForShutdown","level":"info","msg":"received signal: terminated","time":"2026-11-22T20:08:22.782Z"}'
        - '[  21.732]   DEBUG ziti/tunnel/intercept.(*ServiceListener).WaitForShutdown: caught signal terminated'
        - '[  21.733]    INFO ziti/tunnel/intercept/proxy.(*interceptor).Stop: stopping proxy interceptor'
        - '[  21.733]    INFO ziti/tunnel/intercept/host.(*interceptor).Stop: stopping host interceptor'
      other:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:304","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"shutdown complete","time":"2026-11-22T19:55:58.566Z"}'
        - '(9)[      900.100]   ERROR ziti-edge-tunnel:ziti-edge-tunnel.c:1173 on_crash_signal() received signal: Segmentation fault'

  - id: shutdown-complete
    title: The process stopped in good order
    category: process
    severity: info
    when:
      - {msg: {is: shutdown complete}}
    effect: stopped
    meaning: >-
      The orderly stop has finished. If the process starts again without this line before it, it was killed, crashed, lost
      power, or ended itself to load a snapshot.
    causes:
      - "an orderly stop"
    samples:
      match:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:304","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"shutdown complete","time":"2026-11-22T19:55:58.566Z"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/server/controller.go:290","func":"github.com/openziti/ziti/controller/server.(*Controller).Shutdown","level":"info","msg":"edge controller: shutting down...","time":"2026-11-22T19:55:58.565Z"}'

  - id: accept-closed
    title: The listener was closed
    category: process
    severity: error
    when:
      - {msg: {is: error accepting connection}, error: closed}
    normal: >-
      Every orderly stop writes this line: the listener is closed, and the loop that waits for connections reports it as
      an error.
    meaning: The loop that accepts control connections noticed that its listener was closed.
    causes:
      - "an orderly stop: 'shutdown complete' next to it"
    remedy: 'Nothing at a stop.'
    samples:
      match:
        - '{"error":"closed","file":"github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:63","func":"github.com/openziti/channel/v3.(*UnderlayDispatcher).Run","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'
        - 'time="2026-11-22T19:53:28Z" level=error msg="error accepting connection" func="github.com/openziti/channel/v3.(*UnderlayDispatcher).Run" file="github.com/openziti/channel/v3@v3.0.5/accept_dispatcher.go:63" error=closed'
      other:
        - '{"error":"accept tcp 127.0.2.1:6262: accept4: too many open files","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'

  - id: delay-start
    title: The controller waits before it starts
    category: process
    severity: info
    versions: ">=2.0"
    when:
      - {msg: delaying start-up for}
    meaning: The process before this one started it after a snapshot, and this one waits until the old one has ended.
    causes:
      - "a self-restart after a snapshot (`cluster.restartSelfOnSnapshot`)"
    samples:
      match:
        - '{"level":"info","msg":"delaying start-up for 10 seconds","time":"2026-11-22T19:55:58.566Z"}'
      other:
        - '{"error":"strconv.Atoi: parsing \"x\": invalid syntax","level":"error","msg":"could not parse DELAY_START_SECONDS, using default value of 10s","time":"2026-11-22T19:55:58.566Z"}'

  - id: fd-exhausted
    title: No more files or connections can be opened
    category: process
    severity: critical
    when:
      - {error: too many open files}
      - {msg: too many open files}
    meaning: >-
      The process has reached its limit of open files, and connections count as files. New connections fail in both
      directions, which looks like a problem with the network or the peers.
    causes:
      - "the limit is too low for this number of routers and clients"
      - "a leak: the number of open files grows steadily"
    remedy: >-
      Set `LimitNOFILE=65536` or more in the unit and restart. `ls /proc/<pid>/fd | wc -l` shows how many are in use.
    samples:
      match:
        - '{"error":"accept tcp 127.0.2.1:6262: accept4: too many open files","level":"error","msg":"error accepting connection","time":"2026-11-22T19:55:58.566Z"}'
        - '{"level":"error","msg":"reconnection attempt [#1] failed (dial tcp 127.0.3.3:6262: socket: too many open files)","time":"2026-11-22T19:55:58.566Z"}'
      other:
        - '{"error":"accept tcp 127.0.2.1:6262: use of closed network connection","level":"info","msg":"listener closed, exiting","time":"2026-11-22T19:49:19.934Z"}'

  - id: accept-failed-exit
    title: A listener died
    category: process
    severity: critical
    when:
      - {msg: 'accept failed, exiting'}
    meaning: >-
      The loop that accepts connections on one port met an error and ended. The process goes on, but nobody can connect to
      that port until it is restarted. `_context` names the port.
    causes:
      - "too many open files: `error` says so"
      - "the network interface or its address went away"
    remedy: Fix what `error` names and restart the process.
    samples:
      match:
        - '{"_context":"tls:127.0.2.1:6262","error":"accept tcp 127.0.2.1:6262: accept4: too many open files","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:289","func":"github.com/openziti/transport/v2/tls.(*sharedListener).runAccept","level":"error","msg":"accept failed, exiting","time":"2026-11-22T19:49:19.934Z"}'
      other:
        - '{"_context":"tls:127.0.2.1:6262","error":"accept tcp 127.0.2.1:6262: use of closed network connection","file":"github.com/openziti/transport/v2@v2.0.188/tls/listener.go:286","func":"github.com/openziti/transport/v2/tls.(*sharedListener).runAccept","level":"info","msg":"listener closed, exiting","time":"2026-11-22T19:49:19.934Z"}'

  - id: xweb-panic-fatal
    title: A web server of the controller could not start
    category: process
    severity: critical
    when:
      - {msg: error starting xweb server for}
    meaning: An entry of the `web` section could not be started, and the process ended.
    causes:
      - "the text after the name: bind address, certificate or an option of that entry"
    remedy: >-
      Correct the named entry of the `web` section and start the controller.
    samples:
      match:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/instance.go:149","func":"github.com/openziti/xweb/v2.(*InstanceImpl).Run","level":"fatal","msg":"error starting xweb server for client-management: could not listen","time":"2026-11-22T19:49:19.934Z"}'
      other:
        - '{"file":"github.com/openziti/xweb/v2@v2.3.4/server.go:250","func":"github.com/openziti/xweb/v2.(*Server).Start.func1","level":"error","msg":"error starting server: listen tcp 127.0.2.1:1280: bind: address already in use","time":"2026-11-22T19:49:19.934Z"}'

  - id: network-watchdog
    title: The controller's housekeeping is stuck
    category: process
    severity: warning
    program: controller
    attempt: keep the network in order
    finding: true
    when:
      - {msg: network.Run did not finish within watchdog interval}
    capture: [watchdogInterval, consecutiveFails]
    normal: Once, after the machine slept.
    harmless:
      - {times: 2, in: 1h}
    meaning: >-
      The controller's regular maintenance (dead links, better paths for connections) has not finished in two minutes.
      After the third time it writes its goroutines into the log.
    causes:
      - cause: the controller's machine is overloaded or stood still
        check: other lines missing in that time; CPU, disk
      - cause: a deadlock inside the controller
        check: consecutiveFails grows endlessly
    steps:
      - do: See whether `consecutiveFails` grows from line to line.
        command: journalctl -u ziti-controller -o cat --since '1 hour ago' | grep 'watchdog interval'
        machine: the controller's machine
      - do: See whether the machine is overloaded, out of disk space, or was asleep.
        command: uptime; df -h
        machine: the controller's machine
      - do: If the number keeps growing, save a stack dump for a report.
        command: ziti agent stack -t controller > /var/tmp/stack.txt
        machine: the controller's machine
      - do: Then restart the controller.
        command: sudo systemctl restart ziti-controller
        machine: the controller's machine
        danger: While it restarts, nobody can log in or open a connection. Open connections go on.
        takes: stop
    beside: New dials may hang or fail with timeouts.
    samples:
      match:
        - '{"consecutiveFails":1,"file":"github.com/openziti/ziti/controller/network/network.go:1000","func":"github.com/openziti/ziti/controller/network.(*Network).watchdog","level":"warning","msg":"network.Run did not finish within watchdog interval","time":"2026-11-22T19:49:19.934Z","watchdogInterval":"10s"}'
      other:
        - '{"file":"github.com/openziti/ziti/controller/network/network.go:990","func":"github.com/openziti/ziti/controller/network.(*Network).Run","level":"info","msg":"exited","time":"2026-11-22T19:49:19.934Z"}'

diagnoses:
  - id: controller-panic
    title: The program crashed with a panic
    vague: true
    kind: fault
    severity: critical
    summary: "{end.why|It met a state that it does not handle} and crashed at this, by the names of its functions: {end.crash.words|see the first OpenZiti function in the dump}."
    cause: "A defect, often known and fixed in a later release."
    remedy:
      - {do: "See whether it runs again, and since when.", command: "systemctl status 'ziti*'", machine: "{node}"}
      - {do: "If it crashes again, upgrade it to the latest release, where many such defects are fixed.", danger: "Do not replace or delete data to make it start: the data is almost never the cause of a panic"}
      - {do: "Search OpenZiti's issues for `{end.crash.called|the first OpenZiti function in the dump}`: they may name a way around it. If there is none, report it with the whole dump and the version."}
    confirm: [{command: "journalctl -u 'ziti*'", expect: "status=2/INVALIDARGUMENT at that time"}]
    rivals:
      - {cause: "A mistake in the configuration", tell: "the dump's first OpenZiti function would be the loading of the configuration"}
      - {cause: "SIGQUIT", tell: "the first line would say so"}
    references: ["https://github.com/openziti/ziti/issues"]
    hides: [killed-without-trace]
    shows: [go-panic, go-fatal, go-oom, segv, panic-at-start, panic-logged, panic-apply, panic-raft, start-failed-config, controller-did-not-start, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: [go-panic, go-fatal, go-oom, segv, panic-at-start, critical-command-failed], at: node, as: end}]}
      - {name: a start that fails for another reason, confidence: possible, summary: "{node} gave up its start: {gave.error}", steps: [{see: [raft-start-failed, raft-bootstrap-panic, controller-did-not-start], at: node, as: gave}]}

  - id: process-aborted
    title: Somebody ended a controller with a signal that writes a dump
    kind: fault
    severity: warning
    summary: "{node} got {dump.signal} and wrote its goroutines before it ended."
    cause: >-
      Somebody, or a watchdog, sent the signal (systemd's watchdog sends SIGABRT). It is not a crash: a crash of a Go
      program begins with `panic:` or `fatal error:`.
    remedy:
      - {do: "See whether it runs again.", command: "systemctl status ziti-controller", machine: "{node}"}
      - {do: "Ask who sent the signal. The dump shows what the process was doing."}
      - {do: "Next time use the agent: its dump does not end the process.", command: "ziti agent stack", machine: "{node}, as root"}
      - {recipe: recipe-agent}
    confirm: [{command: "journalctl -u ziti-controller", expect: "status=2, and a SIGQUIT line"}]
    rivals:
      - {cause: "A crash", tell: "the first line would begin with `panic:` or `fatal error:`"}
    hides: [controller-panic, killed-without-trace]
    shows: [sigquit-dump, peer-conn-refused]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/operations"]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: certain, steps: [{see: sigquit-dump, at: node, as: dump}]}

  - id: restart-loop
    title: A controller starts again and again
    kind: fault
    severity: critical
    summary: "{node} started {loop.times} times within minutes without a clean stop between."
    cause: "The process ends soon after each start; the service manager starts it again."
    remedy:
      - {do: "Look at the last lines before each start. If there are none, look for the out-of-memory killer.", command: "sudo journalctl -k --grep oom", machine: "{node}"}
      - {do: "Stop it while you look, if it fills the disk: each start that upgrades or refuses the database leaves a copy of it.", command: "sudo systemctl stop ziti-controller", machine: "{node}", danger: "Delete nothing in its data directory", takes: stop, member: "{node}"}
      - {do: "When the cause is fixed, start it again.", command: "sudo systemctl start ziti-controller", machine: "{node}"}
    confirm: [{command: "systemctl show ziti-controller -p NRestarts", expect: "a number that rises"}]
    rivals:
      - {cause: "Planned restarts", tell: "each would begin with shutdown lines"}
    explains: [killed-without-trace]
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [peer-conn-refused, service-restarts-endlessly, service-start-limit, service-ended-with-error, service-ended-with-panic, service-not-running]
    over:
      - {see: fact:came-up, at: node, where: {for: ">=10m"}}
    when:
      - {confidence: certain, blame: [node], steps: [{see: fact:restart-loop, at: node, as: loop}]}

  - id: killed-without-trace
    title: A controller ended without writing why
    kind: fault
    severity: warning
    summary: "The log of {nodes} stops without a shutdown line: kill -9, out of memory, power, or a lost machine."
    cause: "A process that is killed from outside writes nothing."
    remedy:
      - {do: "Look for the out-of-memory killer and for reboots at that time.", command: "sudo journalctl -k --grep oom; last -x reboot", machine: "{node}"}
      - {do: "If it has not come back, start it.", command: "sudo systemctl start ziti-controller", machine: "{node}", danger: "First ask whether somebody stopped it on purpose, such as a controller that was removed from its cluster"}
    confirm: [{command: "last -x reboot", expect: "a reboot at that time, or none"}]
    rivals:
      - {cause: "A log that was cut or not collected to its end", tell: "then its peers would still reach it"}
      - {cause: "A lost rotation", tell: "the next start would lack the lines before it, too"}
    references: ["https://netfoundry.io/docs/openziti/reference/ha/monitoring-and-troubleshooting"]
    shows: [index-wait-timeout, cluster-peer-not-connected, peer-conn-refused]
    over:
      - {see: fact:came-up, at: node}
    when:
      - {confidence: likely, blame: [node], steps: [{see: fact:killed, at: node}]}
