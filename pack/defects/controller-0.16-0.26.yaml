# Known bugs in the controller, 0.16 to 0.26. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-edge-1186
    title: Controller panics when an addressable terminator is re-created
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*CreateEdgeTerminatorCmd).getTerminatorSession
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1186, fixed: [0.26.9], since: '0.25.11'}
    meaning: A client bound a service with an instance ID that is still held by a terminator whose session has ended.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-1255
    title: Controller panics when an addressable terminator is re-created
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).getTerminatorSession
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).validateTerminatorIdentity
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1255, fixed: [0.26.9], since: '0.19.13'}
    meaning: A client bound a service with an instance ID that is still held by a terminator whose session has ended.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-1182
    title: Listing external JWT signers with a JWKS endpoint returns HTTP 500
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*ExternalJwtSigner).fillFrom
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#1182, fixed: [0.26.9], since: '0.25.11'}
    meaning: The API handler panics while reading certificate dates, which a JWKS-based signer does not have.
    steps:
      - prevent: Upgrade the controller to 0.26.9 or later.
        upgrades: controller

  - id: defect-ziti-853
    title: Authentication returns HTTP 500 for an incomplete externalIdClaim
    category: defects
    severity: error
    program: controller
    frames:
      - x509claims.(*ProviderBasic).Claims
      - edge/controller/model.(*Ca).GetExternalId
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#853, fixed: [0.26.9], since: '0.25.10'}
    meaning: >-
      The CA's external ID claim has no location, so authenticating or enrolling with one of its certificates panics
      the API handler.
    steps:
      - prevent: >-
          Upgrade the controller to 0.26.9 or later. Complete the claim only if the CA is meant to use external IDs.
          Version 0.26.9 still rejects auto-enrollment while the claim has no location.
        upgrades: controller
        warning: a working claim locks out every device of the CA whose identity does not have the matching external ID.

  - id: defect-fabric-463
    title: Controller panics on a dial to an unknown instance ID
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).selectPath
    panic: index out of range
    bug: {issue: openziti/fabric#463, fixed: [0.26.4], since: '0.26.0'}
    meaning: The dialed service has terminators, but none with the requested instance ID.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Until you upgrade, stop the dialing client or start the missing instance to prevent another panic.

  - id: defect-fabric-463-2
    same-as: defect-fabric-463
    title: One offline router makes all dials to a service fail
    severity: error
    program: controller
    texts:
      - has no online terminators for instanceId
    bug: {conclusive: false}
    meaning: >-
      The controller rejects every dial when one terminator's router is offline, even though other terminators are
      available. The error is legitimate if all of the service's routers are offline.
    steps:
      - repair: >-
          Find the service's routers with `ziti fabric list terminators 'limit none'`, and start the one that `ziti
          fabric list routers 'limit none'` shows as offline.

  - id: defect-fabric-446
    title: Controller logs a spurious route status error for every circuit
    category: defects
    severity: info
    program: controller
    texts:
      - route status success and error code differ
    bug: {issue: openziti/fabric#446, fixed: [0.26.1], since: '0.26.0', conclusive: false}
    meaning: The message is logged even when routing succeeds.
    steps:
      - repair: Ignore this message.

  - id: defect-edge-1020
    title: Creating a config with non-object data returns HTTP 500
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapCreateConfigToModel
    panic: not map[string]interface {}
    bug: {issue: openziti/edge#1020, fixed: [0.25.11]}
    meaning: The API handler panics if the config's `data` is not a JSON object.
    steps:
      - repair: Send a JSON object in `data`.

  - id: defect-edge-1015
    title: Controller panics loading an external JWT signer with no certificate
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*AuthModuleExtJwt).addSigner
    panic: index out of range [0] with length 0
    bug: {issue: openziti/edge#1015, fixed: [0.25.10], since: '0.25.5'}
    meaning: A stored signer's `certPem` contains no certificate, so the panic recurs at every startup.
    steps:
      - repair: Upgrade the controller to 0.25.10 or later and restart it, then set `certPem` on the signer.
        upgrades: controller
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.

  - id: defect-edge-987
    title: External JWT authentication returns HTTP 500 for an unknown external ID
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.getAuthPolicyByExternalId
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#987, fixed: [0.25.5], since: '0.25.4'}
    meaning: The API handler panics instead of rejecting a token that matches no identity.
    steps:
      - repair: Create the identity or correct its external ID.

  - id: defect-fabric-316
    title: Controller hangs while accepting a router's control channel
    category: defects
    severity: error
    program: controller
    frames:
      - fabric/controller/handler_ctrl.(*CtrlAccepter).Bind
    bug: {issue: openziti/fabric#316, fixed: [0.24.8], since: '0.24.5', conclusive: false}
    meaning: >-
      The controller sends to a connecting router before it has started the control channel. If a send blocks, no
      other router can connect. A goroutine dump shows the accept blocked for minutes.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
        unguarded: this version has no clusters

  - id: defect-edge-886
    title: Controller deadlocks while evaluating posture checks
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*PostureCache).evaluate
    bug: {issue: openziti/edge#886, fixed: [0.24.7], since: '0.22.1', conclusive: false}
    meaning: >-
      The deadlock occurs if the database file grows during evaluation. A goroutine dump shows it waiting for a lock.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
        unguarded: this version has no clusters

  - id: defect-fabric-301
    title: Controller panics when circuit creation fails on a deleted router
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/fabric#301, fixed: [0.24.4], since: '0.22.0', conclusive: false}
    meaning: A router on the attempted path was deleted while the circuit was being created.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-fabric-301-2
    same-as: defect-fabric-301
    severity: critical
    title: Controller panics when session creation fails on a deleted router
    program: controller
    frames:
      - fabric/controller/network.(*Network).CreateSession
    panic: invalid memory address or nil pointer dereference
    bug: {since: 0.19.0}
    meaning: A router on the attempted path was deleted while the session was being created.

  - id: defect-edge-837
    title: Authentication fails when the new API session is missing
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapApiSessionToRestModel
      - edge/controller/internal/routes.MapToCurrentApiSessionRestModel
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#837, fixed: [0.23.1]}
    meaning: The API handler panics if it cannot read back the API session it just created.
    steps:
      - repair: Re-authenticate.

  - id: defect-edge-828
    title: Listing sessions fails after a service policy is deleted
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapSessionToRestModel
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#828, fixed: [0.22.10], since: '0.20.12'}
    meaning: The API handler panics on a session that was authorized by the deleted policy.
    steps:
      - repair: Wait for the affected session to end.

  - id: defect-edge-817
    title: Controller panics when a router's tunneler uses an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseTunnelRequestContext).ensureSessionForService
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#817, fixed: [0.22.7], since: '0.22.3'}
    meaning: The tunneler tried to dial or bind a service that does not exist.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-769
    title: Controller panics when a router's tunneler uses an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).loadServiceForName
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#769, fixed: [0.22.3], since: '0.19.8'}
    meaning: The tunneler tried to dial or bind a service that does not exist.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-770
    title: Wake or unlock posture response fails without MFA
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.(*PostureResponseRouter).CreateBulk
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#770, fixed: [0.22.3], since: '0.22.1', conclusive: false}
    meaning: The API handler panics when a client reports a wake or unlock before passing MFA in its API session.
    steps:
      - repair: Wait for the client to resend its posture data.

  - id: defect-fabric-267
    same-as: defect-fabric-267-2
    severity: critical
    title: Controller panics on concurrent circuit creation and removal
    program: controller
    frames:
      - fabric/controller/network.(*circuitController).add
    panic: 'interface conversion: interface {} is nil, not cmap.ConcurrentMap'
    bug: {since: 0.22.0}
    meaning: A race occurs when circuits for the same service are added and removed at the same time.

  - id: defect-fabric-267-2
    title: Controller panics on concurrent session creation and removal
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*sessionController).add
    panic: 'interface conversion: interface {} is nil, not cmap.ConcurrentMap'
    bug: {issue: openziti/fabric#267, fixed: [0.22.3]}
    meaning: A race occurs when sessions for the same service are added and removed at the same time.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-732
    title: Controller crashes on concurrent map access during MFA removal
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*PostureResponseHandler).SetMfaPostureForIdentity
    panic: concurrent map iteration and map write
    bug: {issue: openziti/edge#732, fixed: [0.21.0]}
    meaning: An identity removed its MFA enrollment while the posture data of its API sessions was changing.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-721
    title: Controller crashes on concurrent map access when an API session ends
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*PostureCache).ApiSessionDeleted
    panic: concurrent map
    bug: {issue: openziti/edge#721, fixed: [0.20.14]}
    meaning: The deletion raced with a posture update or with the deletion of another of the identity's API sessions.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-676
    title: Controller panics when an edge router reconnects rapidly
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*RouterSender).Stop
    panic: close of closed channel
    bug: {issue: openziti/edge#676, fixed: [0.20.5], since: '0.20.4'}
    meaning: Repeated disconnects and reconnects trigger `close of closed channel`.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-671
    title: Session sync to routers stalls after one router disconnects
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/sync_strats.(*RouterSender).Send
    panic: chan send
    bug: {issue: openziti/edge#671, fixed: [0.20.4], since: '0.19.0'}
    meaning: >-
      The sender blocks indefinitely if an edge router disconnects mid-sync, so other routers receive no new sessions.
      A goroutine dump shows it in `chan send`.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
        unguarded: this version has no clusters

  - id: defect-edge-571
    title: Controller panics on a heartbeat for a deleted API session
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*ApiSessionHandler).MarkActivity.func1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#571, fixed: [0.19.4], since: '0.19.0'}
    meaning: A router reported activity for an API session that had just ended.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-foundation-207
    title: Controller panics on a malformed channel message
    category: defects
    severity: critical
    program: controller
    frames:
      - channel2.unmarshalHeaders
    panic: slice bounds out of range
    bug: {issue: openziti/foundation#207, fixed: [0.19.4]}
    meaning: A peer sent a message with invalid headers.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-edge-544
    title: Listing edge routers fails while one is connecting
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapEdgeRouterToRestModel
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/edge#544, fixed: [0.19.1]}
    meaning: The API handler panics if a connected router has not yet sent its hostname.
    steps:
      - repair: Retry after the router finishes connecting.

  - id: defect-edge-326
    title: Controller deadlocks while deleting expired API sessions
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/policy.(*SessionEnforcer).Run
    bug: {issue: openziti/edge#326, fixed: [0.16.3], conclusive: false}
    meaning: >-
      The deadlock occurs if the database file grows during the cleanup. A goroutine dump shows it waiting for a lock.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop
        unguarded: this version has no clusters

  - id: defect-fabric-122
    title: Controller panics when a link fails during a reroute
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).rerouteSession
    panic: index out of range
    bug: {issue: openziti/fabric#122, fixed: [0.16.2]}
    meaning: A second link failed while circuits were being moved to it from a failed link.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
