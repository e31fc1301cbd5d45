version: 1

signatures:
  - id: defect-ziti-1726
    title: Harmless failure about a terminator that exists
    category: defects
    severity: info
    program: router
    texts:
      - terminator state is established, stopping terminator creation for terminator
    defect: {issue: openziti/ziti#1726, fixed: [0.32.2], since: '0.31.1'}
    meaning: >-
      A client hosts a service, and its terminator is already there when the router looks again. It only looks like a
      failure.
    steps:
      - do: Ignore it.

  - id: defect-channel-123
    title: Router waits forever for another router's hello
    category: defects
    severity: error
    program: router
    frames:
      - channel.(*classicDialer).sendHello
    panic: IO wait
    defect: {issue: openziti/channel#123, fixed: [0.32.0], sure: false}
    meaning: >-
      Another router accepts the connection for a link and never answers the hello. The router waits forever and does not
      dial that link again (seen in a goroutine dump, for minutes in the state IO wait).
    steps:
      - do: Restart the router. Look for a firewall or proxy that drops the data.

  - id: defect-ziti-1414
    title: Router's tunneler does nothing after an early start
    category: defects
    severity: error
    program: router
    frames:
      - router/xgress_edge_tunnel.(*authResults).GetResults
    defect: {issue: openziti/ziti#1414, fixed: [0.30.5], sure: false}
    meaning: >-
      The router's tunneler starts before a controller is connected. It then neither intercepts nor hosts anything and
      logs nothing (seen in a goroutine dump: more than half a minute there is the defect).
    steps:
      - do: Restart the router.

  - id: defect-edge-1597
    title: Log reports a new session for every connection
    category: defects
    severity: info
    program: router
    texts:
      - received new apiSession
    defect: {issue: openziti/edge#1597, fixed: [0.30.2], sure: false}
    meaning: >-
      A router with a tunneler writes the line for every connection, though the session stays the same. Once after a start
      or a long outage it is true.
    steps:
      - do: Ignore it.

  - id: defect-edge-1509
    title: Harmless warning when a hosting client disconnects
    category: defects
    severity: info
    program: router
    texts:
      - failed to remove terminator for session on channel close
    defect: {issue: openziti/edge#1509, fixed: [0.28.1], since: '0.25.11', sure: false}
    meaning: >-
      A client that hosts services disconnects. The router removes its terminators twice, and the second attempt fails.
    steps:
      - do: 'Ignore it while the terminators of the client are gone from: ziti edge list terminators.'

  - id: defect-ziti-1815
    title: Router crashes when the list of sessions comes late
    category: defects
    severity: critical
    program: router
    frames:
      - router/handler_edge_ctrl.(*apiSessionAddedHandler).syncFailed
      - router/handler_edge_ctrl.(*apiSessionSyncTracker).StartDeadline
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#1815, fixed: [0.33.0]}
    meaning: The list of sessions from the controller arrives incomplete and late.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-ziti-1741
    title: Two routers close each other's links endlessly
    category: defects
    severity: error
    program: router
    texts:
      - duplicate link detected. closing other link (current link id is < than new link id)
    defect: {issue: openziti/ziti#1741, fixed: [0.32.2], sure: false}
    meaning: Two routers keep different links to each other and close each other's endlessly.
    steps:
      - do: Restart one of the two routers.

  - id: defect-ziti-1645
    title: Links between two routers come and go
    category: defects
    severity: error
    program: router
    texts:
      - duplicate link detected. closing
    defect: {issue: openziti/ziti#1645, fixed: [0.31.4], sure: false}
    meaning: Both routers give a link the same id and cannot agree which duplicate to close. The links come and go.
    steps:
      - do: Restart one of the two routers.

  - id: defect-ziti-1513
    title: A DNS problem of the tunnel stops the whole router
    category: defects
    severity: critical
    program: router
    texts:
      - dns server failed to start
      - system resolver test failed
    defect: {issue: openziti/ziti#1513, fixed: [0.31.1], sure: false}
    meaning: >-
      The tunnel's DNS server cannot open its port, or the system does not ask it. The whole router stops. Later releases
      write the line too, and the router goes on.
    steps:
      - do: Free port 53 or correct the resolver setting of the tunnel binding.

  - id: defect-ziti-1471
    title: Routers lack links after a controller's restart
    category: defects
    severity: error
    program: router
    texts:
      - unable to register link %v as it is already registered
    defect: {issue: openziti/ziti#1471, fixed: [0.31.0], sure: false}
    meaning: The controller has crashed or restarted, and routers dial links that still exist.
    steps:
      - do: Restart the routers that lack links.

  - id: defect-fabric-706
    title: Router crashes when a half-open link closes
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xlink_transport.(*splitImpl).Close
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#706, fixed: [0.28.0]}
    meaning: It happens when a link is closed before it was set up completely.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-edge-1350
    title: Router stops handling sessions when many end at the same time
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/fabric.(*StateManagerImpl).AddEdgeSessionRemovedListener
    defect: {issue: openziti/edge#1350, fixed: [0.27.6], sure: false}
    meaning: Many sessions end at once. The router no longer handles session messages (seen in a goroutine dump).
    steps:
      - do: Restart the router.

  - id: defect-edge-1366
    title: Expired session is called an invalid API session
    category: defects
    severity: error
    program: router
    texts:
      - invalid api session
    defect: {issue: openziti/edge#1366, fixed: [0.27.6], sure: false}
    meaning: The service session is unknown or has expired, but the API session is valid.
    steps:
      - do: Read it as "invalid session". The client asks for a new one by itself.

  - id: defect-fabric-638
    title: Router or controller crashes on 32-bit ARM
    category: defects
    severity: critical
    program: router
    texts:
      - unaligned 64-bit atomic operation
    defect: {issue: openziti/fabric#638, fixed: [0.27.6], sure: false}
    meaning: It happens when a router or controller runs on 32-bit ARM.
    steps:
      - do: >-
          Run a 64-bit system. On 32 bits avoid 1.1.13 to 1.6.5 too, which crash in a similar way
          (openziti/sdk-golang#754).
