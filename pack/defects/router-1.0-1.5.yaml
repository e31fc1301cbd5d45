version: 1

signatures:
  - id: defect-foundation-452
    title: Router keeps using outdated policies
    category: defects
    severity: error
    program: router
    frames:
      - goroutines.(*pool).queueImpl
      - router/state.(*dataStateChangeSetHandler).HandleReceive
    defect: {issue: openziti/foundation#452, fixed: [1.5.7, 1.6.9, 1.7.0], since: '1.3.0', sure: false}
    meaning: >-
      The only worker that applies changes of policies and services is lost. The router keeps using old policies, and
      after a thousand changes its whole control channel freezes (seen in a goroutine dump).
    steps:
      - do: Restart the router.

  - id: defect-ziti-2692
    title: Router loses its list of controllers
    category: defects
    severity: error
    program: router
    texts:
      - removing old ctrl endpoint
    defect: {issue: openziti/ziti#2692, fixed: [1.3.2], since: '1.3.0', sure: false}
    meaning: >-
      An upgraded controller sends the router an empty list of controllers. The router drops its connection and saves the
      empty list, so a restart does not help. When a controller was really removed, the line is right.
    steps:
      - do: >-
          Upgrade the controller; then stop the router, delete the file endpoints in its ctrl/dataDir, so that it takes the
          addresses from its configuration, and start it.

  - id: defect-ziti-2947
    title: Router without edge and tunnel bindings crashes at start
    category: defects
    severity: critical
    program: router
    frames:
      - common.(*RouterDataModel).GetTerminatorIdCache
      - router/xgress_edge_tunnel_v2.(*hostedServiceRegistry).pruneTerminatorIdCache
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#2947, fixed: [1.5.4], since: '1.4.0'}
    meaning: It happens at the start, when the router has neither an edge nor a tunnel binding.
    steps:
      - do: Add a tunnel binding, or upgrade to 1.5.4 or later.

  - id: defect-ziti-2934
    title: Router refuses clients that have no certificate of their own
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    defect: {issue: openziti/ziti#2934, fixed: [1.5.1], sure: false}
    meaning: >-
      In a cluster a client without its own certificate, which logs in by password or external JWT, connects with an API
      session certificate and is refused. A certificate that really belongs to another session gives the same line.
    steps:
      - do: Upgrade the routers. Clients that enrolled with a certificate are not affected.

  - id: defect-ziti-2860
    title: Health checks do not run if the certificate lacks their address
    category: defects
    severity: error
    program: router
    texts:
      - unable to validate XWeb configuration. Router may be unstable
    defect: {issue: openziti/ziti#2860, fixed: [1.4.2], since: '1.4.1', sure: false}
    meaning: >-
      The address of the health check listener is not in the router's certificate, and the health checks do not run. Later
      releases write the line too, and run them.
    steps:
      - do: Use an address that the certificate names, often localhost.

  - id: defect-ziti-2845
    title: Router stops at its start because of the address of its health checks
    category: defects
    severity: critical
    program: router
    panic: error starting
    texts:
      - identity is not valid for provided host
    defect: {issue: openziti/ziti#2845, fixed: [1.4.1], since: '1.4.0', sure: false}
    meaning: >-
      The address of the health check listener is not in the router's certificate, and the router does not start. Later
      releases write the words too, and start.
    steps:
      - do: Use an address that the certificate names, often localhost.

  - id: defect-ziti-2774
    title: Router refuses clients that have no certificate of their own
    category: defects
    severity: error
    program: router
    texts:
      - invalid client certificate for api session
    defect: {issue: openziti/ziti#2774, fixed: [1.4.0], sure: false}
    meaning: >-
      In a cluster a client without its own certificate, which logs in by password or external JWT, connects with an API
      session certificate and is refused. A certificate that really belongs to another session gives the same line.
    steps:
      - do: Upgrade the routers. Clients that enrolled with a certificate are not affected.

  - id: defect-ziti-2482
    title: Router opens a DNS port that it does not need
    category: defects
    severity: error
    program: router
    texts:
      - failed to start DNS resolver. using dummy resolver
    defect: {issue: openziti/ziti#2482, fixed: [1.2.0], sure: false}
    meaning: >-
      The router's tunnel runs in host or proxy mode but still tries to open port 53, which is in use. In tproxy mode the
      line is real: names of services do not resolve.
    steps:
      - do: In host and proxy mode ignore it. In tproxy mode free the port or correct the resolver setting.

  - id: defect-ziti-2424
    title: Valid health checks are called invalid in the log
    category: defects
    severity: info
    program: router
    texts:
      - invalid [healthChecks] stanza
    defect: {issue: openziti/ziti#2424, fixed: [1.1.14], sure: false}
    meaning: >-
      It happens at the start, whenever the configuration has any valid health check. In later releases the line is true.
    steps:
      - do: Ignore it.

  - id: defect-ziti-2374
    title: Router refuses valid tokens because of their audience
    category: defects
    severity: error
    program: router
    texts:
      - 'provided a token with invalid audience ''%s'', expected: %s or %s'
    defect: {issue: openziti/ziti#2374, fixed: [1.1.10]}
    meaning: A client connects with a JWT for one of the two accepted audiences; the router asks for both and refuses it.
    steps:
      - do: Upgrade to 1.1.10 or later.

  - id: defect-ziti-2064
    title: Router crashes when a link closes while it is set up
    category: defects
    severity: critical
    program: router
    frames:
      - channel.(*channelImpl).Close
      - router/xlink_transport.(*splitImpl).Close
      - router/handler_link.(*closeHandler).HandleClose.func1.1
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#2064, fixed: [1.1.3]}
    meaning: >-
      A link closes while its second channel is still being set up. A very similar trace was seen with 1.5 development
      builds, whose build was the cause.
    steps:
      - do: Let the service manager restart the router.
