version: 1

signatures:
  - id: defect-edge-1209
    title: Router with a tunnel listener crashes at start
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*servicePoller).requestServiceListUpdate
      - edge/router/xgress_edge_tunnel.(*servicePoller).pollServices
    panic: index out of range
    defect: {issue: openziti/edge#1209, fixed: [0.26.10], since: '0.26.9'}
    meaning: It happens at the start of a router with a tunnel listener, when it asks for its services.
    steps:
      - do: Upgrade to 0.26.10 or later.

  - id: defect-edge-1164
    title: Router crashes on a connection without a far address
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_common.(*XgressConn).LogContext
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1164, fixed: [0.26.6]}
    meaning: It happens when the router logs the start of a tunnelled connection that has no remote address.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-ziti-895
    title: Router crashes on a DNS request for SRV, MX or TXT
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*tunneler).Dial
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#895, fixed: [0.26.1], since: '0.24.11', sure: false}
    meaning: >-
      A router that hosts a service with a wildcard address is asked for an SRV, MX or TXT record. Up to 0.25.3 it
      crashes, later it only writes: panic during xgress dial.
    steps:
      - do: Let the service manager restart the router; let a host of a fixed release serve the wildcard addresses.

  - id: defect-edge-1055
    title: Router crashes on a client's second connection
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/fabric.(*MapWithMutex).Put
      - edge/router/fabric.(*StateManagerImpl).AddConnectedApiSessionWithChannel
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1055, fixed: [0.25.13], since: '0.25.11'}
    meaning: A client opens a second connection to the router with the same API session.
    steps:
      - do: Upgrade to 0.25.13 or later.

  - id: defect-edge-1025
    title: Router crashes when a hosted service is taken away early
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/xgress_edge_tunnel.(*tunnelTerminator).Close
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1025, fixed: [0.25.11], since: '0.22.2'}
    meaning: >-
      A service that the router should host is removed before its terminator was set up, for instance because the service
      has no edge router policy.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-fabric-402
    title: Router crashes on the first data of a proxy listener
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xgress_proxy.(*proxyXgressConnection).Write
    panic: stack overflow
    defect: {issue: openziti/fabric#402, fixed: [0.25.8], since: '0.25.7'}
    meaning: It happens when the first data arrives on a listener with binding proxy.
    steps:
      - do: Upgrade to 0.25.8 or later.

  - id: defect-edge-1002
    title: Router crashes when its control channel reconnects
    category: defects
    severity: critical
    program: router
    frames:
      - edge/tunnel/intercept.(*ServiceListener).NotifyOfReconnect
      - edge/router/xgress_edge_tunnel.(*Factory).NotifyOfReconnect
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1002, fixed: [0.25.7], since: '0.25.5'}
    meaning: It happens when the control channel reconnects and the router has no tunnel listener, or it is not up yet.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-fabric-338
    title: Router crashes on a second connection for a link
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xlink_transport.(*splitImpl).Id
      - fabric/router/handler_link.(*bindHandler).verifyLink
    panic: invalid memory address or nil pointer dereference
    texts:
      - erroring binding link channel
    defect: {issue: openziti/fabric#338, fixed: [0.25.4], since: '0.24.5'}
    meaning: Another router opens a second connection of the same kind for a link that already has one.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-fabric-340
    title: Router crashes when it is stopped too early
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*Router).Shutdown
    panic: close of nil channel
    defect: {issue: openziti/fabric#340, fixed: [0.25.4]}
    meaning: It happens when the router is told to stop before it has started completely.
    steps:
      - do: Nothing is lost.

  - id: defect-fabric-329
    title: Router crashes on a duplicate link at start
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*linkRegistryImpl).applyLink
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#329, fixed: [0.25.1], since: '0.25.0'}
    meaning: >-
      At the start another router's link arrives before the control channel is up, and a link to that router already
      exists.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-channel-15
    title: Closed connections fill the router's memory
    category: defects
    severity: error
    program: router
    frames:
      - channel.(*channelImpl).txer
    defect: {issue: openziti/channel#15, fixed: [0.24.10], since: '0.24.5', sure: false}
    meaning: >-
      Each closed connection leaves a goroutine behind and memory grows (seen in a goroutine dump: one for each open
      connection is normal).
    steps:
      - do: Restart the process before memory runs out.

  - id: defect-fabric-297
    title: Router crashes on a link that comes too early
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/handler_link.(*channelAccepter).verifyLink
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#297, fixed: [0.24.2], since: '0.23.0'}
    meaning: At the start another router's link arrives before the control channel is up.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-edge-843-2
    title: Router crashes on a service that is UDP only
    category: defects
    severity: critical
    program: router
    frames:
      - edge/tunnel/intercept/tproxy.(*tProxy).port
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#843, fixed: [0.24.0]}
    meaning: It happens when a service should be intercepted (tproxy) for UDP only.
    steps:
      - do: Add tcp to the protocols of its intercept configuration.

  - id: defect-fabric-282
    title: Router crashes when it is stopped too early
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router.(*Router).Shutdown
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#282, fixed: [0.23.0], sure: false}
    meaning: It happens when the router is told to stop before it has reached its controller.
    steps:
      - do: Nothing is lost. Find out why the controller was not reached.

  - id: defect-edge-822-2
    title: Log has a line for each UDP packet
    category: defects
    severity: info
    program: router
    texts:
      - received %v bytes for conn %v -> %v
    defect: {issue: openziti/edge#822, fixed: [0.22.8], sure: false}
    meaning: >-
      Each datagram of an intercepted UDP service writes a line. Fixed for tproxy; in proxy mode later releases write it
      too.
    steps:
      - do: Ignore it, or log at warning level.

  - id: defect-foundation-266
    title: Router crashes when it stops before it listens
    category: defects
    severity: critical
    program: router
    frames:
      - channel2.(*classicListener).Close
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/foundation#266, fixed: [0.22.3]}
    meaning: The router stops, or gives up its start, before a listener has opened its port.
    steps:
      - do: 'Look for the error just before the panic: usually an address that is already in use.'

  - id: defect-fabric-264
    title: Router crashes on a dial before it has a controller
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xgress.GetCircuit
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#264, fixed: [0.22.1], since: '0.22.0'}
    meaning: A client dials through the router before its control channel is up.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-fabric-264-2
    title: Router crashes on a dial before it has a controller
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xgress.GetSession
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#264, fixed: [0.22.1]}
    meaning: >-
      A client dials through the router before its control channel is up, as after each restart; the function has this name up
      to 0.21, later GetCircuit.
    steps:
      - do: >-
          Let the service manager restart the router. Make sure that it reaches its controller: the crash only happens
          without one.

  - id: defect-edge-696
    title: Router crashes on a new session just after its start
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/handler_edge_ctrl.(*apiSessionAddedHandler).instantSync
    texts:
      - syncState id is empty, cannot continue
    defect: {issue: openziti/edge#696, fixed: [0.20.10], since: '0.20.9'}
    meaning: >-
      The controller announces a new session to a router that does not have the list of sessions yet, usually just after a
      start.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-foundation-237
    title: Router does not come back after a second network failure
    category: defects
    severity: error
    program: router
    frames:
      - channel2.(*reconnectingDialer).sendHello
    defect: {issue: openziti/foundation#237, fixed: [0.20.1], sure: false}
    meaning: >-
      The network fails again while the router reconnects to its controller. The router waits for itself and does not come
      back (seen in a goroutine dump as waiting for a lock).
    steps:
      - do: Restart the router.

  - id: defect-edge-623
    title: Router freezes a minute after a session has ended
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/fabric.(*StateManagerImpl).flushRecentlyRemoved
    defect: {issue: openziti/edge#623, fixed: [0.19.9], since: '0.19.8'}
    meaning: >-
      A minute after a session has ended the router waits for itself and accepts no new connection (seen in a goroutine
      dump as waiting for a lock).
    steps:
      - do: Restart the router.

  - id: defect-fabric-223
    title: Router crashes when it is told to stop
    category: defects
    severity: critical
    program: router
    frames:
      - util/cowslice.Delete
    panic: 'reflect.MakeSlice: negative cap'
    defect: {issue: openziti/fabric#223, fixed: [0.19.8]}
    meaning: It happens when the router is told to stop.
    steps:
      - do: Nothing is lost.

  - id: defect-foundation-207-2
    title: Router crashes on a damaged message
    category: defects
    severity: critical
    program: router
    frames:
      - channel2.unmarshalHeaders
    panic: slice bounds out of range
    defect: {issue: openziti/foundation#207, fixed: [0.19.4]}
    meaning: A damaged message arrives on a connection.
    steps:
      - do: Let the service manager restart the router. The lines before the crash say who had connected.

  - id: defect-edge-509
    title: Router crashes when a client's connections come and go
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/internal/fabric.(*StateManagerImpl).AddConnectedApiSession
    panic: concurrent map
    defect: {issue: openziti/edge#509, fixed: [0.18.8]}
    meaning: Several connections of one API session come or go at the same moment.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-edge-509-2
    title: Router crashes when a client's connections come and go
    category: defects
    severity: critical
    program: router
    frames:
      - edge/router/internal/fabric.(*StateManagerImpl).RemoveConnectedApiSession
    panic: concurrent map
    defect: {issue: openziti/edge#509, fixed: [0.18.8]}
    meaning: Several connections of one API session come or go at the same moment.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-edge-492
    title: Client's connection freezes when one of its streams closes
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/xgress_edge.(*localMessageSink).close
    defect: {issue: openziti/edge#492, fixed: [0.18.5], sure: false}
    meaning: >-
      A connection closes while its queue of incoming data is full. The client's channel then freezes (seen in a goroutine
      dump).
    steps:
      - do: Restart the router, or let the client reconnect.
