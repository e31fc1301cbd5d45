# Known bugs in the router, 1.6. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-3867
    title: Router intercepts only one of two services with the same hostname
    category: defects
    severity: error
    program: router
    texts:
      - hostname %s already assigned (%s)
    bug: {issue: openziti/ziti#3867, fixed: [1.6.18, 2.0.1, 2.1.0], since: '1.3.0', conclusive: false}
    meaning: >-
      Only the first service gets an iptables rule, so connections to the second time out. In fixed versions, the
      message is harmless. Healthy logs have it too, at info level, so only `zlog explain` recognizes it.
    steps:
      - prevent: Until you upgrade, give each service a unique hostname.
        warning: clients that use the old hostname lose access to the renamed service.
      - confirm: Confirm that you can connect to both services.

  - id: defect-ziti-3769
    title: Router reports no controller available after a certificate renewal
    category: defects
    severity: error
    program: router
    texts:
      - no controller available, cannot create circuit
    bug: {issue: openziti/ziti#3769, fixed: [1.6.16, 2.0.0], conclusive: false}
    meaning: >-
      The controller restarted with a different ID in its certificate, and the connected router still looks for the
      old one. The error is legitimate if no controller is connected.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-3526
    title: Router's tunneler loses responses on half-closed connections
    category: defects
    severity: error
    program: router
    texts:
      - failed to set write deadline, connection is fully closed
    bug: {issue: openziti/ziti#3526, fixed: [1.6.16, 2.0.0], since: '1.6.9', conclusive: false}
    meaning: >-
      The router treats the connection as fully closed when an application finishes sending, so the response may never
      arrive.

  - id: defect-ziti-3199
    title: Router keeps dialing a peer's old link address
    category: defects
    severity: error
    program: router
    texts:
      - error dialing link
    bug: {issue: openziti/ziti#3199, fixed: [1.6.7], conclusive: false}
    meaning: >-
      The dialed address differs from the new one in `link already known` for that peer. Usually, however, `error
      dialing link` just means that the peer is unreachable.
    steps:
      - repair: If the logged address is outdated, restart the dialing router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-3154
    title: Router in host mode logs spurious intercept errors
    category: defects
    severity: info
    program: router
    texts:
      - can not intercept services in host mode
    bug: {issue: openziti/ziti#3154, fixed: [1.6.5], conclusive: false}
    meaning: >-
      The message is logged for every service that the identity can dial, although host mode never intercepts. Fixed
      versions log it only for services with an intercept config.
    steps:
      - repair: Ignore this message.

  - id: defect-ziti-3119
    title: Router crashes on concurrent map access when reporting sessions
    category: defects
    severity: critical
    program: router
    frames:
      - channel.(*heartbeater).Tx
    panic: concurrent map
    bug: {issue: openziti/ziti#3119, fixed: [1.6.3], conclusive: false}
    meaning: The router sends one shared message about its clients' sessions to several controllers concurrently.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-3072
    title: 'Reconnected client cannot dial or bind: API session not found'
    category: defects
    severity: error
    program: router
    texts:
      - could not find api session for channel, unable to process bind message
    bug: {issue: openziti/ziti#3072, fixed: [1.6.2], since: '0.34.0', conclusive: false}
    meaning: >-
      Two connections shared one client ID, usually during a reconnect. When one's API session was removed, the
      router lost track of the other's too.
    steps:
      - repair: Restart the client.

  - id: defect-ziti-3072-2
    same-as: defect-ziti-3072
    title: Router panics on a bind update from a reconnected client
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processUpdateBind
    panic: invalid memory address or nil pointer dereference
    meaning: >-
      Two connections shared one client ID. After one's API session was removed, the other updated a hosted service's
      cost or precedence.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-3072-3
    same-as: defect-ziti-3072
    title: Router panics on a health event from a reconnected client
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processHealthEvent
    panic: invalid memory address or nil pointer dereference
    meaning: >-
      Two connections shared one client ID. After one's API session was removed, the other reported a health check
      result.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-4296
    title: Router panics on a malformed bind request
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processBindV2
    panic: index out of range
    bug: {issue: openziti/ziti#4296, fixed: [1.6.21, 2.0.4, 2.1.0]}
    meaning: An authenticated client sent a cost header shorter than two bytes. The Go and C SDKs never do this.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped
      - investigate: >-
          Look for a custom client among the identities that use this router. In 1.6, it needs no Bind permission.

  - id: defect-ziti-4296-2
    same-as: defect-ziti-4296
    title: Router panics on a malformed bind request
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processBindV1
    panic: index out of range
    bug: {fixed: [1.6.21, 2.0.0]}

  - id: defect-ziti-4184
    title: Router leaks memory on closed UDP circuits
    category: defects
    severity: error
    program: router
    when: [{goroutines: {exists: true}, frames: '(*LinkSendBuffer).drainDeadlines'}]
    capture: {count: [{field: goroutines}]}
    bug: {issue: openziti/ziti#4184, fixed: [1.6.20, 2.0.3, 2.1.0]}
    meaning: >-
      The dump shows {count|hundreds of} goroutines in `drainDeadlines`. Circuits without half-close support, such as
      UDP flows, are never cleaned up, so memory use keeps growing.
    see-also: A 1.6 router has the same leak, but its goroutine dumps do not contain `drainDeadlines`.
    steps:
      - repair: Restart the router before it runs out of memory.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.
    samples:
      match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/sdk-golang/xgress.(*LinkSendBuffer).drainDeadlines(0xc000123000)
          	github.com/openziti/sdk-golang@v1.7.0/xgress/link_send_buffer.go:400 +0x8a
          ...5000 goroutines have this stack
      no-match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/sdk-golang/xgress.(*LinkSendBuffer).drainDeadlines(0xc000123000)
          	github.com/openziti/sdk-golang@v1.7.0/xgress/link_send_buffer.go:400 +0x8a

  - id: defect-ziti-3961
    title: Router panics on a process posture check with no client data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*ProcessCheck).requireOne
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3961, fixed: [1.6.18, 2.0.1, 2.1.0]}
    meaning: A client that had reported no processes or OS tried to dial or bind a service that requires the check.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        warning: do not weaken the posture check to avoid the panic; that admits unchecked devices.
        for: stopped

  - id: defect-ziti-3961-2
    same-as: defect-ziti-3961
    title: Router panics on a process posture check with no client data
    severity: critical
    program: router
    frames:
      - router/posture.(*ProcessCheck).requireAll
    panic: invalid memory address or nil pointer dereference

  - id: defect-ziti-ghsa-354c-gpg9-j988
    title: Router panics on an MFA posture check with no wake or unlock data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*MfaCheck).Evaluate
      - router/posture.EvaluatePostureCheck
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti GHSA-354c-gpg9-j988, fixed: [1.6.20, 2.0.3, 2.1.0]}
    meaning: The check prompts on wake or unlock, but the client has never reported that event.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        warning: do not weaken the posture check to avoid the panic; that admits unchecked devices.
        for: stopped

  - id: defect-ziti-3277
    title: Client's channel to the router hangs when a connection closes
    category: defects
    severity: error
    program: router
    frames:
      - router/xgress_edge.(*baseMsgQ).Push
      - router/xgress_edge.(*edgeXgressConn).close
    bug: {issue: openziti/ziti#3277, fixed: [1.6.10, 1.7.0], since: '1.6.6', conclusive: false}
    meaning: >-
      Closing a connection with a full receive queue blocks the client's whole channel. A goroutine dump shows it in
      `baseMsgQ.Push`.
    steps:
      - repair: Reconnect the client or restart the router.
        warning: restarting drops all connections through this router.

  - id: defect-ziti-3265
    title: Router logs spurious forwarding errors during circuit teardown
    category: defects
    severity: info
    program: router
    texts:
      - unable to forward payload
      - unable to forward control
    bug: {issue: openziti/ziti#3265, fixed: [1.7.0], conclusive: false}
    meaning: >-
      Data arrived for a circuit that was being removed; 2.0 and later log this at debug level. A large burst can
      also indicate a failed link.
    steps:
      - repair: Ignore these messages unless connections drop at the same time.

  - id: defect-ziti-4114
    title: Inspecting ERT terminators crashes a router with no tunnel listener
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge_tunnel_v2.(*HostedServiceRegistry).queueWithTimeout
      - router/xgress_edge_tunnel_v2.(*HostedServiceRegistry).Inspect
      - router/xgress_edge_tunnel_v2.(*tunneler).Inspect
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4114, fixed: [1.6.20, 2.0.0]}
    meaning: >-
      `ziti fabric validate router-ert-terminators` and `ziti fabric inspect ert-terminators` both trigger the panic.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped
      - prevent: Until you upgrade, inspect ERT terminators only against routers with a tunnel listener.

  - id: defect-channel-197
    title: Closed multi-underlay channel floods the log at 100% CPU
    category: defects
    severity: error
    program: router
    texts:
      - {text: 'multi-underlay channel closed, abandoning dial', level: info}
    capture: {channel: _context}
    harmless: [{times: 1000, same: [channel]}]
    bug: {issue: openziti/channel#197, fixed: [1.6.6], since: '1.6.0', conclusive: false}
    meaning: >-
      The channel closed while dialing an underlay, and the dialer loops indefinitely. A single message is normal.
    steps:
      - repair: Restart the affected process.
        warning: restarting drops all connections through this process.

  - id: defect-sdk-golang-754
    title: Router on 32-bit ARM panics when forwarding data
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress.(*Xgress).SendPayload
      - router/forwarder.(*Forwarder).forwardPayload
    panic: unaligned 64-bit atomic operation
    bug: {issue: openziti/sdk-golang#754, fixed: [1.6.6], since: '1.1.13'}
    meaning: The first payload through a router or tunneler triggers `unaligned 64-bit atomic operation`.
    steps:
      - repair: Upgrade the router to 1.6.6 or a later patch release, or run the arm64 build on a 64-bit OS.
        upgrades: router
      - repair: Start the router if it is still down.
        command: '@start ziti-router'
        run-on: the affected host

  - id: defect-sdk-golang-754-2
    same-as: defect-sdk-golang-754
    title: Router on 32-bit ARM panics when forwarding data
    severity: critical
    program: router
    frames:
      - xgress.(*Xgress).SendPayload
    panic: unaligned 64-bit atomic operation
    bug: {since: 1.6.0}
