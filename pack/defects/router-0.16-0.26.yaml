# Known bugs in the router, 0.16 to 0.26. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-edge-1209
    title: Router with a tunnel listener panics at startup
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*servicePoller).requestServiceListUpdate
      - edge/router/xgress_edge_tunnel.(*servicePoller).pollServices
    panic: index out of range
    bug: {issue: openziti/edge#1209, fixed: [0.26.10], since: '0.26.9'}
    meaning: The panic occurs on the tunneler's first service list request.
    steps:
      - repair: Upgrade the router to 0.26.10 or later. Until then, run 0.26.8 or remove the `tunnel` listener.
        command: '@change-config'
        upgrades: router
        warning: without that listener, the router neither hosts nor intercepts services.

  - id: defect-edge-1164
    title: Router panics on a tunneled connection with no remote address
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_common.(*XgressConn).LogContext
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1164, fixed: [0.26.6]}
    meaning: The panic occurs while logging the start of the connection.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-895
    title: Router panics on an SRV, MX or TXT query
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*tunneler).Dial
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#895, fixed: [0.26.1], since: '0.24.11', conclusive: false}
    meaning: >-
      The query is for a wildcard service that the router hosts. Versions 0.25.3 and earlier crash; later ones only
      log `panic during xgress dial`.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped
      - prevent: Host wildcard services on a fixed version.

  - id: defect-edge-1055
    title: Router panics on a client's second connection
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/fabric.(*MapWithMutex).Put
      - edge/router/fabric.(*StateManagerImpl).AddConnectedApiSessionWithChannel
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1055, fixed: [0.25.13], since: '0.25.11'}
    meaning: The panic occurs when both connections use the same API session.
    steps:
      - repair: Upgrade the router to 0.25.13 or later.
        upgrades: router
      - repair: Start the router if it is still down.
        command: '@start ziti-router'
        run-on: the affected host

  - id: defect-edge-1025
    title: Router panics when a service is removed before its terminator exists
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*tunnelTerminator).Close
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1025, fixed: [0.25.11], since: '0.22.2'}
    meaning: >-
      The router lost a hosted service during terminator setup, for example because of a missing edge router policy.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-fabric-402
    title: Router crashes with a stack overflow on a proxy listener
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xgress_proxy.(*proxyXgressConnection).Write
    panic: stack overflow
    bug: {issue: openziti/fabric#402, fixed: [0.25.8], since: '0.25.7'}
    meaning: The first data sent to a client of a listener with the `proxy` binding triggers the crash.
    steps:
      - repair: Upgrade the router to 0.25.8 or later.
        upgrades: router
      - repair: Start the router if it is still down.
        command: '@start ziti-router'
        run-on: the affected host

  - id: defect-edge-1002
    title: Router panics when its control channel reconnects
    category: defects
    severity: critical
    program: router
    frames:
      - edge/tunnel/intercept.(*ServiceListener).NotifyOfReconnect
      - edge/router/xgress_edge_tunnel.(*Factory).NotifyOfReconnect
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1002, fixed: [0.25.7], since: '0.25.5'}
    meaning: The panic occurs if the tunnel listener is absent or has not started yet.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-fabric-338
    title: Router panics on a duplicate link channel
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xlink_transport.(*splitImpl).Id
      - fabric/router/handler_link.(*bindHandler).verifyLink
    panic: invalid memory address or nil pointer dereference
    texts:
      - erroring binding link channel
    bug: {issue: openziti/fabric#338, fixed: [0.25.4], since: '0.24.5'}
    meaning: A peer opened a second channel of the same type for an existing link.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-fabric-340
    title: Router panics when stopped during startup
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*Router).Shutdown
    panic: close of nil channel
    bug: {issue: openziti/fabric#340, fixed: [0.25.4]}
    meaning: Shutdown closes a channel that has not been initialized yet.
    steps:
      - repair: Ignore the panic; no data is lost.
      - confirm: After the upgrade, confirm that the router's next shutdown logs no panic.

  - id: defect-fabric-329
    title: Router panics on a duplicate link at startup
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*linkRegistryImpl).applyLink
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#329, fixed: [0.25.1], since: '0.25.0'}
    meaning: A peer that already has a link dialed another before the control channel was up.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-channel-15
    title: Router leaks a goroutine for every closed connection
    category: defects
    severity: error
    program: router
    when: [{goroutines: {exists: true}, frames: 'channel.(*channelImpl).txer'}]
    capture: {count: [{field: goroutines}]}
    bug: {issue: openziti/channel#15, fixed: [0.24.10], since: '0.24.5'}
    meaning: >-
      Memory use grows steadily. The dump shows {count|hundreds of} goroutines in `txer`, and a healthy router has one
      per open connection.
    steps:
      - repair: Restart the router before it runs out of memory.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.
    samples:
      match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/channel.(*channelImpl).txer(0xc000123000)
          	github.com/openziti/channel@v0.18.8/impl.go:340 +0x8a
          ...5000 goroutines have this stack
      no-match:
        - |-
          goroutine 100 [select]:
          github.com/openziti/channel.(*channelImpl).txer(0xc000123000)
          	github.com/openziti/channel@v0.18.8/impl.go:340 +0x8a

  - id: defect-fabric-297
    title: Router panics on an inbound link at startup
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/handler_link.(*channelAccepter).verifyLink
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#297, fixed: [0.24.2], since: '0.23.0'}
    meaning: A peer dialed a link before the control channel was up.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-edge-843-2
    same-as: defect-edge-843
    severity: critical
    title: Router panics intercepting a UDP-only service
    program: router
    frames:
      - edge/tunnel/intercept/tproxy.(*tProxy).port
    panic: invalid memory address or nil pointer dereference
    steps:
      - repair: >-
          Upgrade the router to 0.24.0 or later. Until then, add `tcp` to `protocols` in the service's intercept config.
          That stops the panic, but UDP interception works only after the upgrade.
        warning: every client then intercepts TCP to those addresses and ports, which breaks direct connections.

  - id: defect-fabric-282
    title: Router panics when stopped before reaching a controller
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*Router).Shutdown
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#282, fixed: [0.23.0], conclusive: false}
    meaning: The panic occurs during shutdown, and no data is lost.
    steps:
      - investigate: Investigate why the router could not reach the controller.

  - id: defect-edge-822-2
    title: Router logs every intercepted UDP packet
    category: defects
    severity: info
    program: router
    texts:
      - received %v bytes for conn %v -> %v
    bug: {issue: openziti/edge#822, fixed: [0.22.8], conclusive: false}
    meaning: The messages are harmless. The fix covers tproxy mode only, so proxy mode still logs them.
    steps:
      - repair: Ignore the messages, or set the log level to warning.

  - id: defect-foundation-266
    title: Router panics closing a listener that never opened
    category: defects
    severity: critical
    program: router
    frames:
      - channel2.(*classicListener).Close
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/foundation#266, fixed: [0.22.3]}
    meaning: The router was stopped before the listener had bound its port.
    steps:
      - repair: Ignore the panic; the router was already shutting down.
      - confirm: After the upgrade, confirm that the router's next shutdown logs no panic.

  - id: defect-fabric-264
    same-as: defect-fabric-264-2
    title: Router panics on a dial before its control channel is up
    severity: critical
    program: router
    frames:
      - fabric/router/xgress.GetCircuit
    panic: invalid memory address or nil pointer dereference
    bug: {since: 0.22.0}

  - id: defect-fabric-264-2
    title: Router panics on a dial before its control channel is up
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xgress.GetSession
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#264, fixed: [0.22.1]}
    meaning: A client dialed a service before the router had connected to a controller.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped
      - investigate: Find out why the router could not reach its controller.

  - id: defect-edge-696
    title: Router panics on a new API session before the initial sync
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/handler_edge_ctrl.(*apiSessionAddedHandler).instantSync
    texts:
      - syncState id is empty, cannot continue
    bug: {issue: openziti/edge#696, fixed: [0.20.10], since: '0.20.9'}
    meaning: The controller announced an API session before sending the full list, usually just after router startup.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-foundation-237
    title: Router deadlocks while reconnecting to the controller
    category: defects
    severity: error
    program: router
    frames:
      - channel2.(*reconnectingDialer).sendHello
    bug: {issue: openziti/foundation#237, fixed: [0.20.1], conclusive: false}
    meaning: >-
      A second network failure during the reconnect leaves the router offline. A goroutine dump shows it waiting for a
      lock.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-edge-623
    title: Router deadlocks a minute after a session is removed
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/fabric.(*StateManagerImpl).flushRecentlyRemoved
    bug: {issue: openziti/edge#623, fixed: [0.19.9], since: '0.19.8'}
    meaning: >-
      The router stops sending API session heartbeats, and some new connections hang. A goroutine dump shows it waiting
      for a lock.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-fabric-223
    title: Router panics during shutdown
    category: defects
    severity: critical
    program: router
    frames:
      - util/cowslice.Delete
    panic: 'reflect.MakeSlice: negative cap'
    bug: {issue: openziti/fabric#223, fixed: [0.19.8]}
    meaning: 'Stopping the router triggers `reflect.MakeSlice: negative cap`.'
    steps:
      - repair: Ignore the panic; no data is lost.
      - confirm: After the upgrade, confirm that the router's next shutdown logs no panic.

  - id: defect-foundation-207-2
    same-as: defect-foundation-207
    severity: critical
    title: Router panics on a malformed channel message
    program: router
    frames:
      - channel2.unmarshalHeaders
    panic: slice bounds out of range
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-edge-509
    title: Router crashes on concurrent map access when a client connects
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/internal/fabric.(*StateManagerImpl).AddConnectedApiSession
    panic: concurrent map
    bug: {issue: openziti/edge#509, fixed: [0.18.8]}
    meaning: Several connections for one API session opened or closed at the same time.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-edge-509-2
    same-as: defect-edge-509
    severity: critical
    title: Router crashes on concurrent map access when a client disconnects
    program: router
    frames:
      - edge/router/internal/fabric.(*StateManagerImpl).RemoveConnectedApiSession
    panic: concurrent map

  - id: defect-edge-492
    title: Client's channel to the router hangs when a connection closes
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/xgress_edge.(*localMessageSink).close
    bug: {issue: openziti/edge#492, fixed: [0.18.5], conclusive: false}
    meaning: >-
      Closing a connection with a full receive queue blocks the client's whole channel. The hang is visible in a
      goroutine dump.
    steps:
      - repair: Reconnect the client or restart the router.
        warning: restarting drops all connections through this router.
