# Known bugs in the Go tunneler. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-sdk-golang-431-2
    same-as: defect-sdk-golang-431
    severity: critical
    title: Tunneler panics refreshing a missing API session
    program: tunnel
    frames:
      - ziti.(*ContextImpl).runSessionRefresh
    panic: invalid memory address or nil pointer dereference
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-sdk-golang-409
    title: Tunneler cannot parse a router's legacy ws:// URL
    category: defects
    severity: info
    program: tunnel
    texts:
      - failed to parse url[ws://%s]
    bug: {issue: openziti/sdk-golang#409, fixed: [0.28.1], since: '0.28.0'}
    meaning: The message repeats, but connections over the router's other address still work.
    steps:
      - repair: Ignore this message.

  - id: defect-sdk-golang-393
    title: Tunneler deadlocks during re-authentication
    category: defects
    severity: error
    program: tunnel
    frames:
      - ziti.(*contextImpl).OnClose
    bug: {issue: openziti/sdk-golang#393, fixed: [0.28.0], since: '0.17.6'}
    meaning: >-
      The API session ended while a router connection was still open, and no new connections are served. A goroutine
      dump shows it waiting for a lock.
    steps:
      - repair: Restart the tunneler.
        warning: restarting drops all connections through this tunneler.

  - id: defect-fabric-350
    title: 'Dials fail intermittently: connection is not end-to-end-encrypted'
    category: defects
    severity: error
    program: tunnel
    texts:
      - connection is not end-to-end-encrypted
    bug: {issue: openziti/fabric#350, fixed: [0.25.5], since: '0.25.4', conclusive: false}
    meaning: >-
      On multi-router paths, a 0.25.4 controller loses the hosting application's key unless the terminating router
      responds last. Hosting without encryption causes the same error.
    steps:
      - repair: Retry the dial.
      - prevent: Upgrade the controller to 0.25.5 or later.
        upgrades: controller

  - id: defect-edge-843
    title: Tunneler panics intercepting a UDP-only service
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel/intercept/tproxy.(*tProxy).port
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#843, fixed: [0.24.0]}
    meaning: The panic occurs in tproxy mode when the service has no TCP intercept, and recurs at every startup.
    steps:
      - repair: >-
          Add `tcp` to `protocols` in the service's intercept config, then start the tunneler. This stops the panic, but
          UDP intercepts do not work until you upgrade.
        warning: every client then intercepts TCP to those addresses and ports, which breaks direct connections.

  - id: defect-edge-822
    same-as: defect-edge-822-2
    severity: info
    title: Tunneler logs every intercepted UDP packet
    program: tunnel
    texts:
      - received %v bytes for conn %v -> %v

  - id: defect-sdk-golang-155
    title: Tunneler panics after two failed dial attempts
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel.Run
      - edge/tunnel.(*contextProvider).TunnelService
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/sdk-golang#155, fixed: [0.20.1]}
    meaning: The SDK created a new session after the second failure, then returned neither a connection nor an error.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-edge-534
    title: Tunneler leaks file descriptors on intercepted UDP traffic
    category: defects
    severity: error
    program: tunnel
    texts:
      - too many open files
    bug: {issue: openziti/edge#534, fixed: [0.19.0], conclusive: false}
    meaning: >-
      In tproxy mode, every UDP flow leaves a socket open. Without UDP intercepts, `too many open files` means that
      the limit is too low.
    steps:
      - repair: Restart the tunneler.
        warning: restarting drops all connections through this tunneler.

  - id: defect-edge-517
    title: Tunneler panics when an intercepted service is removed
    category: defects
    severity: critical
    program: tunnel
    frames:
      - edge/tunnel/intercept.(*ServiceListener).removeService
      - edge/tunnel/intercept.(*ServiceListener).HandleServicesChange
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#517, fixed: [0.18.9]}
    meaning: >-
      A service was updated, deleted or taken away from the tunneler's identity, and removing its intercept failed.
    steps:
      - repair: Restart the tunneler if it has not restarted automatically.
        run-on: "{.at|the tunneler's host}"
        for: stopped

  - id: defect-edge-349
    title: Dials to an unencrypted edge_transport service fail
    category: defects
    severity: error
    program: tunnel
    texts:
      - 'failed key exchange: bad point length: 0, expected 32'
    bug: {issue: openziti/edge#349, fixed: [0.17.0]}
    meaning: >-
      Key exchange fails on every dial when a service without end-to-end encryption has an `edge_transport`
      terminator.
    steps:
      - prevent: Upgrade the routers to 0.17.0 or later.

  - id: defect-sdk-golang-84
    title: Tunneler leaks a goroutine on every session refresh
    category: defects
    severity: error
    program: tunnel
    frames:
      - ziti.(*contextImpl).connectEdgeRouter
    panic: chan send (nil chan)
    bug: {issue: openziti/sdk-golang#84, fixed: [0.16.2]}
    meaning: Memory use grows steadily, and the blocked goroutines are visible in a dump.
    steps:
      - repair: Restart the tunneler before it runs out of memory.
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-4116-2
    same-as: defect-ziti-4116
    severity: error
    title: Tunneler sessions are rejected after a controller certificate renewal
    program: tunnel
    texts:
      - public key not found
    meaning: >-
      Routers do not learn the signing key of a certificate renewed at runtime, so they reject all new sessions.
      Hosting tunnelers retry without backoff.

  - id: defect-ziti-3867-2
    same-as: defect-ziti-3867
    severity: error
    title: Tunneler intercepts only one of two services with the same hostname
    program: tunnel
    texts:
      - hostname %s already assigned (%s)

  - id: defect-sdk-golang-887
    title: Tunneler stops trying to bind a service after a controller outage
    category: defects
    severity: error
    program: tunnel
    texts:
      - timed out trying to create session to bind service
    bug: {issue: openziti/sdk-golang#887, fixed: [2.0.0], since: '1.7.0'}
    meaning: >-
      If the controller is unreachable for too long during the bind, the tunneler does not host that service until it
      restarts.
    steps:
      - repair: Restart the tunneler once the controller is reachable.
        warning: restarting drops all connections through this tunneler.
      - confirm: Confirm that the service is hosted again.
        command: ziti edge list terminators 'limit none'
        expect: a row for the service.

  - id: defect-ziti-3154-2
    same-as: defect-ziti-3154
    severity: info
    title: ziti tunnel host logs spurious intercept errors
    program: tunnel
    texts:
      - can not intercept services in host mode

  - id: defect-ziti-3648
    title: Tunneler logs a router ID as the circuit ID
    category: defects
    severity: info
    program: tunnel
    texts:
      - stopping pipe
    bug: {issue: openziti/ziti#3648, fixed: [2.0.0], since: '1.6.6', conclusive: false}
    meaning: >-
      `stopping pipe` is logged twice per connection. The message with `zitiConn` in `dst-local` has the router's ID
      in `circuitId`, which looks like one endless circuit.
    steps:
      - investigate: Read the circuit ID from the message with `zitiConn` in `src-local`.

  - id: defect-sdk-golang-777-2
    same-as: defect-sdk-golang-777
    severity: error
    title: Tunneler does not re-authenticate after its OIDC token expires
    program: tunnel
    texts:
      - {text: 'unable to refresh apiSession, will retry', level: info}
    bug: {conclusive: false}
    meaning: >-
      After sleep or a long outage, the tunneler retries the refresh for up to 24 hours before it re-authenticates.
      The message is normal while the controller is unreachable.
    steps:
      - repair: Restart the tunneler.
        warning: restarting drops all connections through this tunneler.

  - id: defect-sdk-golang-689
    title: Go SDK crashes on concurrent dials to one service
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti.(*ContextImpl).getEdgeRouterConn
    panic: concurrent map iteration and map write
    bug: {issue: openziti/sdk-golang#689, fixed: [1.6.0]}
    meaning: Simultaneous dials or binds modify a map that they share, and the Go runtime stops the process.
    steps:
      - repair: Restart the process if it has not restarted automatically.
        run-on: '{.at|the affected host}'
        for: stopped
      - prevent: >-
          Rebuild the application with sdk-golang 1.0.2 or later. For a router or `ziti tunnel`, upgrade to OpenZiti
          1.6.0 or later.

  - id: defect-sdk-golang-573
    title: Tunneler with no API session floods its log at 100% CPU
    category: defects
    severity: error
    program: tunnel
    texts:
      - could not refresh api session, current api session is nil
    bug: {issue: openziti/sdk-golang#573, fixed: [1.1.4], conclusive: false}
    meaning: >-
      The tunneler keeps trying to refresh a nil API session. Fixed versions append `authenticating` to the message
      and re-authenticate.
    steps:
      - repair: Restart the tunneler.
        warning: restarting drops all connections through this tunneler.

  - id: defect-ziti-1873
    title: Tunneler cannot decode durations in host.v1 health checks
    category: defects
    severity: error
    program: tunnel
    texts:
      - unable to decode service config structure
    bug: {issue: openziti/ziti#1873, fixed: [0.34.2], since: '0.28.0', conclusive: false}
    meaning: >-
      An interval or timeout written as a string, such as `5s`, fails to parse. Any other invalid service config value
      causes the same error.
    steps:
      - repair: >-
          Until you upgrade, remove the health checks or `listenOptions.connectTimeout`, whichever the error names.
        warning: without health checks, dials still go to a host whose server is down.

  - id: defect-ziti-1505
    title: ziti tunnel hangs during shutdown
    category: defects
    severity: error
    program: tunnel
    frames:
      - tunnel/intercept.(*ServiceListenerGroup).WaitForShutdown
    bug: {issue: openziti/ziti#1505, fixed: [0.31.1], conclusive: false}
    meaning: >-
      The process deadlocks until it is killed at the stop timeout. In a goroutine dump, waiting for a lock indicates
      this bug; waiting for a signal is normal.
    steps:
      - repair: Wait for systemd to kill the process, then start it.

  - id: defect-ziti-972
    title: ziti tunnel host panics at startup
    category: defects
    severity: critical
    program: tunnel
    frames:
      - ziti/tunnel.runHost
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#972, fixed: [0.27.3]}
    meaning: The command looks up its flags in the wrong place, and crashes with any identity.
    steps:
      - repair: Upgrade the `ziti` binary to 0.27.3 or later.

  - id: defect-ziti-972-2
    same-as: defect-ziti-972
    severity: critical
    title: ziti tunnel proxy panics at startup
    program: tunnel
    frames:
      - ziti/tunnel.runProxy
    panic: invalid memory address or nil pointer dereference
