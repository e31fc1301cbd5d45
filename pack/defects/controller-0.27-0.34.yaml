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
    defect: {issue: openziti/ziti#1849, fixed: [0.34.0], sure: false}
    meaning: >-
      More than a hundred edge routers connect to the controller at once, usually after its restart. Their control
      channels freeze until the list of sessions has been sent to the first ones (seen in a goroutine dump, in the state
      chan send).
    steps:
      - do: Wait. If it does not stop, restart the routers, a few at a time.

  - id: defect-edge-1543
    title: Controller hangs at start over its CA file
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/config.CalculateCaPems
    defect: {issue: openziti/edge#1543, fixed: [0.29.0], since: '0.20.0'}
    meaning: >-
      The controller hangs and uses a whole core, usually at the start: a file of CA certificates has more text after its
      last certificate; an empty line is enough (seen in a goroutine dump).
    steps:
      - do: >-
          Make sure that nothing, not even an empty line, follows the last certificate in the CA files that the
          configuration names.

  - id: defect-fabric-738
    title: Router's timeout is reported as a refused connection
    category: defects
    severity: error
    program: controller
    texts:
      - ROUTER_ERR_CONN_REFUSED
    defect: {issue: openziti/fabric#738, fixed: [0.28.1], since: '0.26.0', sure: false}
    meaning: >-
      A router did not answer in time when a circuit was set up, and the line calls the failure a refused connection. A
      host that really refuses gives the same name.
    steps:
      - do: First see whether the router is overloaded or its control channel is slow. Only then look at the host.

  - id: defect-ziti-1911
    title: Clustered controller crashes at its first start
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
    defect: {issue: openziti/ziti#1911, fixed: [0.34.3, 1.0.0]}
    meaning: It happens at the first start of a clustered controller that should reach other members.
    steps:
      - do: Start it again.

  - id: defect-ziti-1914
    title: Controller crashes when another one joins the cluster
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/model.(*ControllerManager).PeersConnected
    panic: assignment to entry in nil map
    defect: {issue: openziti/ziti#1914, fixed: [0.34.3, 1.0.0]}
    meaning: It happens when another controller that announces API addresses joins the cluster.
    steps:
      - do: Upgrade to 1.0.0 or later on every controller.

  - id: defect-ziti-1916
    title: Dials in a cluster fail because of a malformed token
    category: defects
    severity: error
    program: controller
    texts:
      - token is malformed
    defect: {issue: openziti/ziti#1916, fixed: [0.34.3, 1.0.0], sure: false}
    meaning: >-
      An SDK client of a network with several controllers dials, and the router does not forward its API session token.
    steps:
      - do: Upgrade to 0.34.3 or later on routers and controllers.

  - id: defect-ziti-1854
    title: Controller crashes when a circuit fails and a router is gone
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/network.sendUnroute
      - controller/network.(*Network).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#1854, fixed: [0.34.0]}
    meaning: A circuit cannot be created, and a router that was tried for it has disconnected in between.
    steps:
      - do: Let the service manager restart the controller. Find out why the router is not stable.

  - id: defect-ziti-1826
    title: Metrics of 0.33.0 routers crash older controllers
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/events.ctrlChannelMetricsMapper.mapMetrics
    panic: index out of range [1] with length 1
    defect: {issue: openziti/ziti#1826, fixed: [0.33.1]}
    meaning: A router of exactly 0.33.0 sends its metrics to a controller older than 0.33. The router's release counts.
    steps:
      - do: Upgrade the routers to 0.33.1 or later.

  - id: defect-ziti-1791
    title: Timeout of a dial is reported as a general error
    category: defects
    severity: error
    program: controller
    texts:
      - ROUTER_ERR_GENERIC
    defect: {issue: openziti/ziti#1791, fixed: [0.33.0], sure: false}
    meaning: >-
      A router's dial to the hosted address timed out, but the line does not call it a timeout. Other failures of a dial
      have this name too.
    steps:
      - do: Read the router's log for the dial.

  - id: defect-ziti-1736
    title: Controller crashes when it answers a circuit request
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*createCircuitHandler).sendResponse
    defect: {issue: openziti/ziti#1736, fixed: [0.32.2], sure: false}
    meaning: >-
      The controller writes its answer to a request for a circuit. This may be the same defect as openziti/ziti#4108,
      which 1.6.18 fixes.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-ziti-1725
    title: Controller crashes on an entityChange event
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/events.(*entityChangeEventFilter).AcceptEntityChangeEvent
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#1725, fixed: [0.32.2]}
    meaning: >-
      The configuration subscribes to entityChange events, and one comes that does not say whether it is a parent event.
    steps:
      - do: Take the entityChange subscription out of the configuration until the upgrade; changes are not recorded meanwhile.

  - id: defect-ziti-1523
    title: Cluster member that starts late is never added
    category: defects
    severity: error
    program: controller
    texts:
      - unable to get id for bootstrap member
    defect: {issue: openziti/ziti#1523, fixed: [0.31.1], sure: false}
    meaning: >-
      A member named in bootstrapMembers is not up yet when the first controller starts, and it is never asked again.
      Later releases write the line too, and ask again.
    steps:
      - do: Start the other members first, or add them by hand afterwards.

  - id: defect-ziti-1494
    title: Clustered controller crashes on a change without a result
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/raft.(*Controller).ApplyWithTimeout.func1
    panic: 'sync/atomic: store of nil value into Value'
    defect: {issue: openziti/ziti#1494, fixed: [0.31.1], since: '0.31.0'}
    meaning: It happens when a clustered controller applies a change that returns nothing.
    steps:
      - do: Upgrade to 0.31.1 or later.

  - id: defect-ziti-1423
    title: Controller crashes when an edge router reconnects
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*InstantStrategy).ReceiveClientHello
      - controller/handler_edge_ctrl.(*helloHandler).HandleReceive
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#1423, fixed: [0.31.0], sure: false}
    meaning: An edge router reconnects and the controller still has its old record, without version.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-1548
    title: Controller crashes when a re-enrolled router disconnects
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*InstantStrategy).RouterDisconnected
      - edge/controller/env.(*Broker).RouterDisconnected.func1
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1548, fixed: [0.30.0]}
    meaning: >-
      It happens when a router disconnects that has no certificate fingerprint on record, for instance because it is being
      enrolled again.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-1512
    title: Controller crashes when an expired terminator is removed
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).newChangeContext
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1512, fixed: [0.28.1], since: '0.28.0'}
    meaning: It happens when a router removes a terminator whose session has expired.
    steps:
      - do: Upgrade to 0.28.1 or later.

  - id: defect-edge-1386
    title: Replacing an identity without an auth policy causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapUpdateIdentityToModel
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1386, fixed: [0.27.8]}
    meaning: A request replaces an identity (PUT) and names no auth policy. The client sees HTTP 500.
    steps:
      - do: Name the auth policy, or use PATCH.

  - id: defect-fabric-622
    title: Controller crashes when a circuit needs a second attempt
    category: defects
    severity: critical
    program: controller
    frames:
      - logcontext.(*contextImpl).WireEntry
      - fabric/controller/network.(*Network).CreateCircuit
    panic: concurrent map iteration and map write
    defect: {issue: openziti/fabric#622, fixed: [0.27.6]}
    meaning: A circuit needs a second attempt while the first one is still writing to the log.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-1310
    title: Controller crashes on a JWT signer without a key id
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*signerRecord).Resolve
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1310, fixed: [0.27.6]}
    meaning: It happens when somebody creates an external JWT signer from a certificate without a key id.
    steps:
      - do: Set kid on the signer.

  - id: defect-edge-1303
    title: Controller freezes while it saves heartbeats
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*HeartbeatCollector).flush
    defect: {issue: openziti/edge#1303, fixed: [0.27.4], sure: false}
    meaning: >-
      Heartbeats of many sessions are saved while the database writes, and the controller freezes (seen in a goroutine
      dump).
    steps:
      - do: Restart the controller.

  - id: defect-edge-1253
    title: Controller crashes on the hello message of another release
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*InstantStrategy).ReceiveClientHello
      - edge/controller/handler_edge_ctrl.(*helloHandler).HandleReceive
    panic: index out of range [1] with length 1
    defect: {issue: openziti/edge#1253, fixed: [0.27.0]}
    meaning: An edge router of an older or newer release sends the controller ports without a protocol in its hello message.
    steps:
      - do: Upgrade the older of the two, so that router and controller have the same release.
