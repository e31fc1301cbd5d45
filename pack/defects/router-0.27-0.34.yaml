# Known bugs in the router, 0.27 to 0.34. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-1726
    title: Router logs a spurious failure for an established terminator
    category: defects
    severity: info
    program: router
    texts:
      - terminator state is established, stopping terminator creation for terminator
    bug: {issue: openziti/ziti#1726, fixed: [0.32.2], since: '0.31.1'}
    meaning: The router stops retrying because the terminator already exists. Hosting is unaffected.
    steps:
      - repair: Ignore this message.

  - id: defect-channel-123
    title: Router's link dial hangs waiting for a hello response
    category: defects
    severity: error
    program: router
    frames:
      - channel.(*classicDialer).sendHello
    panic: IO wait
    bug: {issue: openziti/channel#123, fixed: [0.32.0], conclusive: false}
    meaning: >-
      The peer accepted the connection but never responded, and the router neither times out nor redials. A goroutine
      dump shows minutes in `IO wait`.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.
      - investigate: Check for a firewall or proxy that drops link traffic.

  - id: defect-ziti-1414
    title: Router's tunneler hangs if it starts before a controller connects
    category: defects
    severity: error
    program: router
    frames:
      - router/xgress_edge_tunnel.(*authResults).GetResults
    bug: {issue: openziti/ziti#1414, fixed: [0.30.5], since: '0.27.6', conclusive: false}
    meaning: >-
      The tunneler silently intercepts and hosts nothing. A goroutine dump shows it in `GetResults` for more than 30
      seconds.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-edge-1597
    title: Router logs a new API session for every tunneled connection
    category: defects
    severity: info
    program: router
    texts:
      - received new apiSession
    bug: {issue: openziti/edge#1597, fixed: [0.30.2], since: '0.27.6', conclusive: false}
    meaning: The API session has not changed. The message is accurate only once after startup or a long outage.
    steps:
      - repair: Ignore this message.

  - id: defect-edge-1509
    title: Router logs a spurious terminator removal failure
    category: defects
    severity: info
    program: router
    texts:
      - failed to remove terminator for session on channel close
    bug: {issue: openziti/edge#1509, fixed: [0.28.1], since: '0.25.11', conclusive: false}
    meaning: When a hosting client disconnects, the router removes its terminators twice and the second attempt fails.
    steps:
      - repair: >-
          Ignore this message if the client's terminators are no longer in `ziti edge list terminators 'limit none'`.

  - id: defect-ziti-1815
    title: Router panics when an API session sync fails
    category: defects
    severity: critical
    program: router
    frames:
      - router/handler_edge_ctrl.(*apiSessionAddedHandler).syncFailed
      - router/handler_edge_ctrl.(*apiSessionSyncTracker).StartDeadline
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#1815, fixed: [0.33.0]}
    meaning: The controller's API session list arrived late or incomplete, and the router ran its failure handler twice.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-ziti-1741
    title: Router keeps a dead link and rejects its replacements as duplicates
    category: defects
    severity: error
    program: router
    texts:
      - {text: 'duplicate link detected. closing other link (current link id is < than new link id)', level: info}
    capture: [currentLinkId, currentLinkIteration]
    harmless: [{times: 10, same: [currentLinkId, currentLinkIteration]}]
    bug: {issue: openziti/ziti#1741, fixed: [0.32.2], conclusive: false}
    meaning: >-
      The peer has lost the link, but this router still holds it and closes each new one. A single message is normal
      when two routers dial each other at the same time.
    steps:
      - repair: Restart the router that keeps logging this message.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-ziti-1645
    title: 'Link between two routers flaps: duplicate link detected'
    category: defects
    severity: error
    program: router
    texts:
      - {text: 'duplicate link detected. closing current link (current link id is > than new link id)', level: info}
    capture: [currentLinkId]
    harmless: [{times: 10, same: [currentLinkId]}]
    bug: {issue: openziti/ziti#1645, fixed: [0.31.4], since: '0.30.0', conclusive: false}
    meaning: >-
      Both routers use the same link ID and cannot agree on which duplicate to close. A single message is normal when
      two routers dial each other at the same time.
    steps:
      - repair: Restart either router.
        warning: restarting drops all connections through this router.

  - id: defect-ziti-1513
    title: Router exits when its tunneler's DNS server fails
    category: defects
    severity: critical
    program: router
    texts:
      - dns server failed to start
      - system resolver test failed
    bug: {issue: openziti/ziti#1513, fixed: [0.31.1], conclusive: false}
    meaning: >-
      The DNS server cannot bind its port, or the system resolver does not use it. Versions 0.31.1 to 0.32.2 log the
      same error and can panic later; 0.33.0 and later keep running.
    steps:
      - check: Read the end of the error.
      - case: it is `permission denied`
        repair: Grant the router CAP_NET_BIND_SERVICE, which it needs to bind port 53.
        risky: true
      - case: otherwise
        repair: >-
          Set `resolver` in the tunnel binding to a free local address on port 53, and make that address the host's
          first nameserver.
        command: '@edit-config ziti-router'
      - repair: Start the router.
        command: '@start ziti-router'
        run-on: the router's host
        for: any

  - id: defect-ziti-1471
    title: Router links are missing after a controller restart
    category: defects
    severity: error
    program: router
    texts:
      - unable to register link %v as it is already registered
    bug: {issue: openziti/ziti#1471, fixed: [0.31.0], since: '0.30.0', conclusive: false}
    meaning: After the controller crashes or restarts, routers redial existing links, which fail as already registered.
    steps:
      - repair: Restart the routers that are missing links.
        warning: restarting a router drops all connections through it.

  - id: defect-fabric-706
    title: Router panics closing a partially established link
    category: defects
    severity: critical
    program: router
    frames:
      - fabric/router/xlink_transport.(*splitImpl).Close
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#706, fixed: [0.28.0]}
    meaning: The link was closed before its setup had finished.
    steps:
      - repair: Restart the router if it has not restarted automatically.
        command: '@start ziti-router'
        run-on: "{.at|the router's host}"
        for: stopped

  - id: defect-edge-1350
    title: Router hangs while closing a removed session's connections
    category: defects
    severity: error
    program: router
    frames:
      - edge/router/fabric.(*StateManagerImpl).AddEdgeSessionRemovedListener
    bug: {issue: openziti/edge#1350, fixed: [0.27.6], conclusive: false}
    meaning: The router stops processing session messages. The hang is visible in a goroutine dump.
    steps:
      - repair: Restart the router.
        command: '@restart ziti-router'
        run-on: "{.at|the router's host}"
        warning: restarting drops all connections through this router.

  - id: defect-edge-1366
    title: Router misreports an expired session as an invalid API session
    category: defects
    severity: error
    program: router
    texts:
      - invalid api session
    bug: {issue: openziti/edge#1366, fixed: [0.27.6], conclusive: false}
    meaning: >-
      The controller also returns this error when only the service session is unknown or expired. The fix is in the
      controller.
    steps:
      - repair: If the error persists, restart the client to replace both sessions.

  - id: defect-fabric-638
    title: Router or controller panics on 32-bit ARM
    category: defects
    severity: critical
    program: router
    texts:
      - unaligned 64-bit atomic operation
    bug: {issue: openziti/fabric#638, fixed: [0.27.6], conclusive: false}
    meaning: The process fails with `unaligned 64-bit atomic operation`.
    steps:
      - prevent: >-
          Move to a 64-bit OS, or upgrade to 1.6.6 or later, which also fixes a similar crash
          (openziti/sdk-golang#754).
        upgrades: router
