# Known bugs in the controller, 0.27 to 0.34. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-1849
    title: Control channels stall when many routers connect at once
    category: defects
    severity: error
    program: controller
    frames:
      - controller/sync_strats.(*InstantStrategy).ReceiveClientHello
    panic: chan send
    bug: {issue: openziti/ziti#1849, fixed: [0.34.0], conclusive: false}
    meaning: >-
      When over a hundred edge routers connect together, usually after a controller restart, their control channels
      block until the first routers finish syncing sessions. A goroutine dump shows them in `chan send`.
    steps:
      - repair: Wait for the sync to finish. If the stall persists, restart the routers a few at a time.
        warning: restarting a router drops all connections through it.

  - id: defect-edge-1543
    title: Controller hangs at 100% CPU while parsing a CA bundle
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/config.CalculateCaPems
    bug: {issue: openziti/edge#1543, fixed: [0.29.0], since: '0.20.0'}
    meaning: >-
      Any content after the last PEM block, even a blank line, causes an infinite loop, usually at startup. The loop
      is visible in a goroutine dump.
    steps:
      - repair: >-
          Remove everything after the last `-----END` line in each configured CA file, including blank lines. Then
          restart the controller.
        command: '@change-file'

  - id: defect-fabric-738
    title: Route timeout is misreported as connection refused
    category: defects
    severity: error
    program: controller
    texts:
      - ROUTER_ERR_CONN_REFUSED
    bug: {issue: openziti/fabric#738, fixed: [0.28.1], since: '0.26.0', conclusive: false}
    meaning: >-
      The controller logs `ROUTER_ERR_CONN_REFUSED` when a router times out during circuit creation. A real refusal by
      the destination has the same code.
    steps:
      - investigate: >-
          Check the terminating router's log for `connection refused`, which means that the destination did refuse.
          Otherwise, look for an overloaded router or a slow control channel.

  - id: defect-ziti-1911
    title: Clustered controller panics at first startup
    category: defects
    severity: critical
    program: controller
    frames:
      - controller.(*Controller).GetApiAddresses.func1
      - controller.(*Controller).GetApiAddresses
      - controller.(*Controller).GetHelloHeaderProviders.func1
      - controller/raft/mesh.HeaderProviderFunc.Apply
      - controller/raft/mesh.(*impl).GetPeerInfo
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1911, fixed: [0.34.3, 1.0.0]}
    meaning: The panic recurs at every startup of a new controller that has `bootstrapMembers`.
    steps:
      - repair: Upgrade the controller to 0.34.3 or later, and start it.
        upgrades: controller

  - id: defect-ziti-1914
    title: 'Controller panics when a peer joins: assignment to entry in nil map'
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*ControllerManager).PeersConnected
    panic: assignment to entry in nil map
    bug: {issue: openziti/ziti#1914, fixed: [0.34.3, 1.0.0]}
    meaning: A joining controller that advertises API addresses triggers the panic.
    steps:
      - prevent: Upgrade every controller to 0.34.3 or later.
        upgrades: controller

  - id: defect-ziti-1916
    title: 'Dials in an HA cluster fail: token is malformed'
    category: defects
    severity: error
    program: controller
    texts:
      - token is malformed
    bug: {issue: openziti/ziti#1916, fixed: [0.34.3, 1.0.0], since: '0.34.0', conclusive: false}
    meaning: >-
      The router does not forward the SDK client's API session token to the controller. Any other malformed token causes
      the same error.
    steps:
      - prevent: Upgrade routers and controllers to 0.34.3 or later.
        upgrades: controller

  - id: defect-ziti-1854
    title: Controller panics when unrouting from a disconnected router
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/network.sendUnroute
      - controller/network.(*Network).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1854, fixed: [0.34.0]}
    meaning: An attempt to route a circuit failed, and a router on the attempted path had disconnected.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - investigate: Investigate why the router disconnected.

  - id: defect-ziti-1826
    title: Controller panics on metrics from a 0.33.0 router
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/events.ctrlChannelMetricsMapper.mapMetrics
    panic: index out of range [1] with length 1
    bug: {issue: openziti/ziti#1826, fixed: [0.33.1]}
    meaning: >-
      Controllers older than 0.33 cannot handle metrics from routers running exactly 0.33.0. The fix is in the router.
    steps:
      - repair: Upgrade the routers to 0.33.1 or later.
        upgrades: router
      - repair: Start the controller if it is still down.
        command: '@start ziti-controller'
        run-on: the affected host

  - id: defect-ziti-1791
    title: Dial timeout is misreported as ROUTER_ERR_GENERIC
    category: defects
    severity: error
    program: controller
    texts:
      - ROUTER_ERR_GENERIC
    bug: {issue: openziti/ziti#1791, fixed: [0.33.0], conclusive: false}
    meaning: >-
      The controller logs a generic error when a router times out dialing the destination. Other dial failures use the
      same code. The fix is in the router.
    steps:
      - investigate: Find the underlying error in the router's log.

  - id: defect-ziti-1736
    title: Controller crashes while responding to a circuit request
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*createCircuitHandler).sendResponse
    bug: {issue: openziti/ziti#1736, fixed: [0.32.2], conclusive: false}
    meaning: This may be the same bug as openziti/ziti#4108, which is fixed in 1.6.18.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-ziti-1725
    title: Controller panics on an entityChange event
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/events.(*entityChangeEventFilter).AcceptEntityChangeEvent
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1725, fixed: [0.32.2]}
    meaning: A configured `entityChange` subscription received an event with no parent-event flag.
    steps:
      - repair: Remove the `entityChange` subscription until you upgrade. Changes will not be recorded in the meantime.
        command: '@change-config'
      - repair: Start the controller if it is still down.
        command: '@start ziti-controller'
        run-on: the affected host

  - id: defect-ziti-1523
    title: Bootstrap member that starts late is never added to the cluster
    category: defects
    severity: error
    program: controller
    texts:
      - unable to get id for bootstrap member
    bug: {issue: openziti/ziti#1523, fixed: [0.31.1], conclusive: false}
    meaning: >-
      The first controller does not retry a `bootstrapMembers` entry that is down at startup. Fixed versions log the
      same message but retry until the cluster is bootstrapped.
    steps:
      - repair: Start the other members first, or add them manually.

  - id: defect-ziti-1494
    title: Clustered controller panics applying a command with no result
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/raft.(*Controller).ApplyWithTimeout.func1
    panic: 'sync/atomic: store of nil value into Value'
    bug: {issue: openziti/ziti#1494, fixed: [0.31.1], since: '0.31.0'}
    meaning: 'A Raft command that returns nothing triggers `sync/atomic: store of nil value into Value`.'
    steps:
      - prevent: Upgrade the controller to 0.31.1 or later.
        upgrades: controller

  - id: defect-ziti-1423
    title: Controller panics when an edge router reconnects
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*InstantStrategy).ReceiveClientHello
      - controller/handler_edge_ctrl.(*helloHandler).HandleReceive
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1423, fixed: [0.31.0], conclusive: false}
    meaning: >-
      The controller still holds a stale record for the router, with no version information. The panic recurred after a
      first fix in 0.30.5 (openziti/ziti#1460).
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-1548
    title: Controller panics when a router without a fingerprint disconnects
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*InstantStrategy).RouterDisconnected
      - edge/controller/env.(*Broker).RouterDisconnected.func1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1548, fixed: [0.30.0]}
    meaning: The router has no certificate fingerprint on record, for example during re-enrollment.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-1512
    title: Controller panics removing a terminator whose API session has ended
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).newChangeContext
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1512, fixed: [0.28.1], since: '0.28.0'}
    meaning: A router asked to remove a terminator whose session still existed although its API session had ended.
    steps:
      - prevent: Upgrade the controller to 0.28.1 or later.
        upgrades: controller

  - id: defect-edge-1386
    title: Updating an identity without an auth policy returns HTTP 500
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapUpdateIdentityToModel
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1386, fixed: [0.27.8]}
    meaning: The API handler panics on a PUT request that omits the auth policy.
    steps:
      - repair: Include the auth policy in the request, or use PATCH.

  - id: defect-fabric-622
    title: Controller crashes on concurrent map access during a circuit retry
    category: defects
    severity: critical
    program: controller
    frames:
      - logcontext.(*contextImpl).WireEntry
      - fabric/controller/network.(*Network).CreateCircuit
    panic: concurrent map iteration and map write
    bug: {issue: openziti/fabric#622, fixed: [0.27.6]}
    meaning: The retry began while the first attempt was still logging.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-1310
    title: Controller panics on an external JWT signer with no key ID
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*signerRecord).Resolve
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1310, fixed: [0.27.6]}
    meaning: A certificate-based signer without `kid` triggers the panic when it is created, and again at every startup.
    steps:
      - repair: Upgrade the controller to 0.27.6 or later and start it, then set `kid` on the signer.
        upgrades: controller

  - id: defect-edge-1303
    title: Controller deadlocks while flushing heartbeats
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*HeartbeatCollector).flush
    bug: {issue: openziti/edge#1303, fixed: [0.27.4], conclusive: false}
    meaning: >-
      Saving heartbeats for many sessions during another database write hangs the controller. The hang is visible in a
      goroutine dump.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
        unguarded: this version has no clusters

  - id: defect-edge-1253
    title: Controller panics on a hello from a mismatched router version
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*InstantStrategy).ReceiveClientHello
      - edge/controller/handler_edge_ctrl.(*helloHandler).HandleReceive
    panic: index out of range [1] with length 1
    bug: {issue: openziti/edge#1253, fixed: [0.27.0]}
    meaning: >-
      An edge router's hello message lists ports without a protocol, so the controller panics whenever that router
      connects.
    steps:
      - repair: >-
          Stop the router. To find it, compare each router's version with the controller's, beginning with the one that
          was last added or upgraded.
        command: '@stop ziti-router'
        run-on: the mismatched router's host
        warning: stopping drops all connections through this router.
      - repair: Start the controller if it is still down.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Upgrade the controller to 0.27.0 or later, then start the router again.
        upgrades: controller
