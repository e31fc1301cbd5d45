version: 1

signatures:
  - id: defect-ziti-3867
    title: 'Two services with one host name: only one is intercepted'
    category: defects
    severity: error
    program: router
    texts:
      - hostname %s already assigned (%s)
    defect: {issue: openziti/ziti#3867, fixed: [1.6.18, 2.0.1, 2.1.0], sure: false}
    meaning: >-
      Two services are intercepted under the same host name. Only the first one gets its iptables rule; connections to the
      other one time out. Fixed releases still write the line; there it is harmless.
    steps:
      - do: Give each service a host name of its own.

  - id: defect-ziti-3769
    title: Router finds no controller after a certificate renewal
    category: defects
    severity: error
    program: router
    texts:
      - no controller available, cannot create circuit
    defect: {issue: openziti/ziti#3769, fixed: [1.6.16, 2.0.0], sure: false}
    meaning: >-
      The controller came back from a restart with a renewed certificate and another id in it. The router looks for the
      old id and finds no controller, though it is connected. Without a connected controller the line is simply true.
    steps:
      - do: Restart the router.

  - id: defect-ziti-3526
    title: Answer is lost when a client has finished sending
    category: defects
    severity: error
    program: router
    texts:
      - failed to set write deadline, connection is fully closed
    defect: {issue: openziti/ziti#3526, fixed: [1.6.16, 2.0.0], since: '1.6.9', sure: false}
    meaning: >-
      A program behind the router's tunnel has sent everything and still waits for the answer. The router takes the
      connection for closed, and the answer can be lost.

  - id: defect-ziti-3199
    title: Router dials the old address of another router
    category: defects
    severity: error
    program: router
    texts:
      - error dialing link
    defect: {issue: openziti/ziti#3199, fixed: [1.6.7], sure: false}
    meaning: >-
      Another router got a new link address, and this one keeps dialling the old one: `link already known` for that router
      names another address than the one that is dialled. Most such lines simply mean that the other router cannot be
      reached.
    steps:
      - do: If the address in the record is an old one, restart the router that writes the line.

  - id: defect-ziti-3154
    title: Hosting-only tunnel complains about each service
    category: defects
    severity: info
    program: router
    texts:
      - can not intercept services in host mode
    defect: {issue: openziti/ziti#3154, fixed: [1.6.5], sure: false}
    meaning: >-
      A router whose tunnel only hosts complains about each service, though nothing should be intercepted; later releases
      do so only for services that have an intercept configuration.
    steps:
      - do: Ignore it.

  - id: defect-ziti-3119
    title: Router crashes while it reports sessions to controllers
    category: defects
    severity: critical
    program: router
    frames:
      - channel.(*heartbeater).Tx
    panic: concurrent map
    defect: {issue: openziti/ziti#3119, fixed: [1.6.3], sure: false}
    meaning: >-
      It happens when the router reports its clients' sessions to several controllers at once, in one and the same
      message.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-ziti-3072
    title: A client that connects again can neither dial nor host
    category: defects
    severity: error
    program: router
    texts:
      - could not find api session for channel, unable to process bind message
    defect: {issue: openziti/ziti#3072, fixed: [1.6.2], since: '1.1.1', sure: false}
    meaning: >-
      A client is connected twice under one id, usually while it reconnects. When one connection ends, it also removes the
      session of the other, which can then neither dial nor host.
    steps:
      - do: Restart the client.

  - id: defect-ziti-3072-2
    title: Router crashes when a reconnected client updates a service
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processUpdateBind
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3072, fixed: [1.6.2], since: '1.1.1', sure: false}
    meaning: >-
      A client is connected twice under one id, one connection ends, and the other one changes the cost or precedence of a
      hosted service.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-ziti-3072-3
    title: Router crashes on a health report of a reconnected client
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processHealthEvent
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3072, fixed: [1.6.2], since: '1.1.1', sure: false}
    meaning: A client is connected twice under one id, one connection ends, and the other one reports a health check.
    steps:
      - do: Let the service manager restart the router.

  - id: defect-ziti-4296
    title: Router crashes on a damaged request to host a service
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processBindV2
    panic: index out of range
    defect: {issue: openziti/ziti#4296, fixed: [1.6.21, 2.0.4, 2.1.0]}
    meaning: An authenticated client with Bind permission sends a bind request whose cost header is shorter than two bytes.
    steps:
      - do: Stop the client that asked to host a service just before the panic. The Go and C SDKs send the header in full.

  - id: defect-ziti-4296-2
    title: Router crashes on a damaged request to host a service
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge.(*edgeClientConn).processBindV1
    panic: index out of range
    defect: {issue: openziti/ziti#4296, fixed: [1.6.21, 2.0.0]}
    meaning: An authenticated client with Bind permission sends a bind request whose cost header is shorter than two bytes.
    steps:
      - do: Stop the client that asked to host a service just before the panic. The Go and C SDKs send the header in full.

  - id: defect-ziti-4184
    title: Ended UDP circuits stay and fill the router's memory
    category: defects
    severity: error
    program: router
    frames:
      - xgress.(*LinkSendBuffer).drainDeadlines
    defect: {issue: openziti/ziti#4184, fixed: [1.6.20, 2.0.3, 2.1.0], sure: false}
    meaning: >-
      UDP and other connections without half-close end, but their circuits stay. Goroutines and memory grow until the
      system kills the router (seen in a goroutine dump of 2.0: a few such goroutines are normal, thousands are not).
    steps:
      - do: Restart the router before memory runs out.

  - id: defect-ziti-3961
    title: Router crashes on a process check without process data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*ProcessCheck).requireOne
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3961, fixed: [1.6.18, 2.0.1, 2.1.0]}
    meaning: >-
      It happens when a process posture check applies to a dial or bind and the client has reported no processes or no
      operating system.
    steps:
      - do: >-
          Let the service manager restart the router, and upgrade it. Until then stop or update the client that dialled
          just before the panic and did not report its processes.

  - id: defect-ziti-3961-2
    title: Router crashes on a process check without process data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*ProcessCheck).requireAll
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3961, fixed: [1.6.18, 2.0.1, 2.1.0]}
    meaning: >-
      It happens when a process posture check applies to a dial or bind and the client has reported no processes or no
      operating system.
    steps:
      - do: >-
          Let the service manager restart the router, and upgrade it. Until then stop or update the client that dialled
          just before the panic and did not report its processes.

  - id: defect-ziti-ghsa-354c-gpg9-j988
    title: Router crashes on an MFA check without wake or unlock data
    category: defects
    severity: critical
    program: router
    frames:
      - router/posture.(*MfaCheck).Evaluate
      - router/posture.EvaluatePostureCheck
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti GHSA-354c-gpg9-j988, fixed: [1.6.20, 2.0.3, 2.1.0]}
    meaning: >-
      It happens when an MFA posture check asks again on wake or unlock, and the client has not reported such an event.
    steps:
      - do: Let the service manager restart the router, then upgrade it. Leave the posture check as it is.

  - id: defect-ziti-3277
    title: Client's connection freezes when one of its streams closes
    category: defects
    severity: error
    program: router
    frames:
      - router/xgress_edge.(*baseMsgQ).Push
      - router/xgress_edge.(*edgeXgressConn).close
    defect: {issue: openziti/ziti#3277, fixed: [1.6.10, 1.7.0], sure: false}
    meaning: >-
      A connection closes while its queue of incoming data is full. The client's channel then freezes (seen in a goroutine
      dump).
    steps:
      - do: Restart the router, or let the client reconnect.

  - id: defect-ziti-3265
    title: Harmless errors when a circuit is taken down
    category: defects
    severity: info
    program: router
    texts:
      - unable to forward payload
      - unable to forward control
    defect: {issue: openziti/ziti#3265, fixed: [1.7.0], sure: false}
    meaning: >-
      Data arrives for a circuit that is being removed; later releases write it at debug level only. Many at once can also
      mean a lost link.
    steps:
      - do: Ignore it unless users lose connections at the same time.

  - id: defect-ziti-4114
    title: Router without a tunnel crashes when asked for terminators
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress_edge_tunnel_v2.(*HostedServiceRegistry).queueWithTimeout
      - router/xgress_edge_tunnel_v2.(*HostedServiceRegistry).Inspect
      - router/xgress_edge_tunnel_v2.(*tunneler).Inspect
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#4114, fixed: [1.6.20, 2.0.0]}
    meaning: >-
      Somebody asks for the tunnel terminators (ziti fabric validate router-ert-terminators, ziti fabric inspect
      ert-terminators) and the router has no tunnel listener.
    steps:
      - do: Do not run these commands for such routers.

  - id: defect-channel-197
    title: A closed connection fills the log and uses a whole core
    category: defects
    severity: error
    program: router
    texts:
      - multi-underlay channel closed, abandoning dial
    defect: {issue: openziti/channel#197, fixed: [1.6.6], since: '1.6.0', sure: false}
    meaning: >-
      A channel of several connections is closed while it dials another one. The line comes endlessly and the program uses
      a whole core. A single line is normal.
    steps:
      - do: Restart the process that writes it.

  - id: defect-sdk-golang-754
    title: Router on 32-bit ARM crashes with its first data
    category: defects
    severity: critical
    program: router
    frames:
      - router/xgress.(*Xgress).SendPayload
      - router/forwarder.(*Forwarder).forwardPayload
    panic: unaligned 64-bit atomic operation
    defect: {issue: openziti/sdk-golang#754, fixed: [1.6.6], since: '1.1.13'}
    meaning: It happens when a router or tunneler on 32-bit ARM carries its first data.
    steps:
      - do: Run a 64-bit system; routers up to 1.5 have no fixed release of their own line.

  - id: defect-sdk-golang-754-2
    title: Router on 32-bit ARM crashes with its first data
    category: defects
    severity: critical
    program: router
    frames:
      - xgress.(*Xgress).SendPayload
    panic: unaligned 64-bit atomic operation
    defect: {issue: openziti/sdk-golang#754, fixed: [1.6.6], since: '1.6.0'}
    meaning: It happens when a router or tunneler on 32-bit ARM carries its first data.
    steps:
      - do: Upgrade to 1.6.6 or later, or use a 64-bit system.
