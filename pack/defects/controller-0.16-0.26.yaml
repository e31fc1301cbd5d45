version: 1

signatures:
  - id: defect-edge-1186
    title: Controller crashes when an instance id is hosted again
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*CreateEdgeTerminatorCmd).getTerminatorSession
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1186, fixed: [0.26.9], since: '0.25.11'}
    meaning: >-
      A client hosts a service under an instance id (addressable terminator) that another terminator has too, and the session
      of that one has ended.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-1255
    title: Controller crashes when an instance id is hosted again
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).getTerminatorSession
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).validateTerminatorIdentity
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1255, fixed: [0.26.9], since: '0.19.13'}
    meaning: >-
      A client hosts a service under an instance id (addressable terminator) that another terminator has too, and the session
      of that one has ended.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-1182
    title: External JWT signers with a JWKS address cannot be listed
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*ExternalJwtSigner).fillFrom
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#1182, fixed: [0.26.9], since: '0.25.11'}
    meaning: >-
      Somebody reads or lists an external JWT signer that has a JWKS address and therefore no certificate with dates. The
      client sees HTTP 500.
    steps:
      - do: Upgrade to 0.26.9 or later.

  - id: defect-ziti-853
    title: Login fails with HTTP 500 over a CA's external id claim
    category: defects
    severity: error
    program: controller
    frames:
      - x509claims.(*ProviderBasic).Claims
      - edge/controller/model.(*Ca).GetExternalId
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#853, fixed: [0.26.9], since: '0.25.10'}
    meaning: >-
      Somebody logs in or enrols with a certificate of a CA whose external id claim names no location. The client sees
      HTTP 500.
    steps:
      - do: Complete the CA's externalIdClaim.

  - id: defect-fabric-463
    title: Controller crashes on a dial to a missing instance
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).selectPath
    panic: index out of range
    defect: {issue: openziti/fabric#463, fixed: [0.26.4], since: '0.26.0'}
    meaning: A client dials a service under an instance id; the service has terminators, but none with that id.
    steps:
      - do: >-
          Let the service manager restart the controller. Stop the client that dials the missing instance, or start its
          host.

  - id: defect-fabric-463-2
    title: One offline router blocks the dials to all hosts
    category: defects
    severity: error
    program: controller
    texts:
      - has no online terminators for instanceId
    defect: {issue: openziti/fabric#463, fixed: [0.26.4], since: '0.26.0', sure: false}
    meaning: >-
      A service has several hosts and one of them is behind a router that is offline. Every dial is refused, though the
      others would work. If all of its routers are offline, the line is right.
    steps:
      - do: Start that router again; ziti fabric list terminators shows the routers of the service.

  - id: defect-fabric-446
    title: Harmless error with every new circuit
    category: defects
    severity: info
    program: controller
    texts:
      - route status success and error code differ
    defect: {issue: openziti/fabric#446, fixed: [0.26.1], since: '0.25.4', sure: false}
    meaning: The line comes with every circuit, also when nothing is wrong.
    steps:
      - do: Ignore it.

  - id: defect-edge-1020
    title: Config whose data is no object causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapCreateConfigToModel
    panic: not map[string]interface {}
    defect: {issue: openziti/edge#1020, fixed: [0.25.11]}
    meaning: Somebody creates a config through the API whose data is no JSON object. The client sees HTTP 500.
    steps:
      - do: Send an object as data.

  - id: defect-edge-1015
    title: Login may fail after a JWT signer was changed
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*AuthModuleExtJwt).addSigner
    panic: index out of range [0] with length 0
    defect: {issue: openziti/edge#1015, fixed: [0.25.10], since: '0.25.4'}
    meaning: >-
      Somebody changes an external JWT signer by a PATCH that does not name its certificate. Logins with it may fail until
      the next restart.
    steps:
      - do: Send the certificate with the change, or restart the controller after it.

  - id: defect-edge-987
    title: Login with an unknown external id causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.getAuthPolicyByExternalId
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#987, fixed: [0.25.5], since: '0.25.4'}
    meaning: >-
      Somebody logs in with an external JWT whose external id belongs to no identity. The client sees HTTP 500 instead of
      a refusal.
    steps:
      - do: Others are not affected. Create the identity or correct its external id.

  - id: defect-fabric-316
    title: One router that hangs keeps all others from connecting
    category: defects
    severity: error
    program: controller
    frames:
      - fabric/controller/handler_ctrl.(*CtrlAccepter).Bind
    defect: {issue: openziti/fabric#316, fixed: [0.24.8], since: '0.24.5', sure: false}
    meaning: >-
      A router connects and does not read what the controller sends first. Until it does, no other router can connect
      (seen in a goroutine dump, for minutes).
    steps:
      - do: Restart the controller. Find out why that router hangs.

  - id: defect-edge-886
    title: Controller freezes while it evaluates posture checks
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/model.(*PostureCache).evaluate
    defect: {issue: openziti/edge#886, fixed: [0.24.7], since: '0.22.1', sure: false}
    meaning: >-
      Posture checks are evaluated while the database file grows, and the controller freezes (seen in a goroutine dump as
      waiting for a lock).
    steps:
      - do: Restart the controller.

  - id: defect-fabric-301
    title: Controller crashes when a circuit fails and a router is gone
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).CreateCircuit
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#301, fixed: [0.24.4], since: '0.22.0', sure: false}
    meaning: A circuit cannot be set up, and a router that was tried for it has been deleted in between.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-fabric-301-2
    title: Controller crashes when a session fails and a router is gone
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).CreateSession
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/fabric#301, fixed: [0.24.4], since: '0.19.0', sure: false}
    meaning: A session cannot be set up, and a router that was tried for it has been deleted in between.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-837
    title: Login fails with HTTP 500 when its session is gone
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapApiSessionToRestModel
      - edge/controller/internal/routes.MapToCurrentApiSessionRestModel
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#837, fixed: [0.23.1]}
    meaning: A client logs in and the session just made cannot be read again. The client sees HTTP 500.
    steps:
      - do: Log in again.

  - id: defect-edge-828
    title: Sessions cannot be listed after a policy was deleted
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapSessionToRestModel
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#828, fixed: [0.22.10], since: '0.20.12'}
    meaning: >-
      Somebody reads or lists sessions, and a service policy that allowed one of them has been deleted. The client sees
      HTTP 500.
    steps:
      - do: Wait until the old session has ended.

  - id: defect-edge-817
    title: Controller crashes when a router dials an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseTunnelRequestContext).ensureSessionForService
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#817, fixed: [0.22.7], since: '0.22.3'}
    meaning: A router's tunneler asks to dial or host a service that does not exist.
    steps:
      - do: Let the service manager restart the controller. Correct tunneler settings that name a missing service.

  - id: defect-edge-769
    title: Controller crashes when a router dials an unknown service
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/handler_edge_ctrl.(*baseSessionRequestContext).loadServiceForName
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#769, fixed: [0.22.3], since: '0.19.8'}
    meaning: A router's tunneler asks to dial or host a service that does not exist.
    steps:
      - do: Let the service manager restart the controller. Correct tunneler settings that name a missing service.

  - id: defect-edge-770
    title: A device without MFA wakes up and causes a panic in the controller
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.(*PostureResponseRouter).CreateBulk
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#770, fixed: [0.22.3], since: '0.22.1', sure: false}
    meaning: >-
      A client reports that it woke up or was unlocked, and has not passed MFA in this session. The client sees HTTP 500.
    steps:
      - do: Others are not affected, and the client reports again.

  - id: defect-fabric-267
    title: Controller crashes when circuits come and go at once
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*circuitController).add
    panic: 'interface conversion: interface {} is nil, not cmap.ConcurrentMap'
    defect: {issue: openziti/fabric#267, fixed: [0.22.3], since: '0.22.0'}
    meaning: Circuits of one service are set up and removed at the same moment.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-fabric-267-2
    title: Controller crashes when sessions come and go at once
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*sessionController).add
    panic: 'interface conversion: interface {} is nil, not cmap.ConcurrentMap'
    defect: {issue: openziti/fabric#267, fixed: [0.22.3]}
    meaning: Sessions of one service are set up and removed at the same moment.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-732
    title: Controller crashes when an identity passes MFA
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*PostureResponseHandler).SetMfaPostureForIdentity
    panic: concurrent map iteration and map write
    defect: {issue: openziti/edge#732, fixed: [0.21.0]}
    meaning: An identity passes MFA while its sessions come and go.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-721
    title: Controller crashes when two sessions end at once
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*PostureCache).ApiSessionDeleted
    panic: concurrent map
    defect: {issue: openziti/edge#721, fixed: [0.20.14]}
    meaning: Two API sessions of one identity end at the same moment, or one ends while the client reports its posture.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-676
    title: Controller crashes when a router drops and reconnects
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/sync_strats.(*RouterSender).Stop
    panic: close of closed channel
    defect: {issue: openziti/edge#676, fixed: [0.20.5], since: '0.20.4'}
    meaning: An edge router disconnects and reconnects quickly, several times.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-edge-671
    title: Routers get no new sessions after one has disconnected
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/sync_strats.(*RouterSender).Send
    panic: chan send
    defect: {issue: openziti/edge#671, fixed: [0.20.4], since: '0.19.0'}
    meaning: >-
      An edge router disconnects while the controller sends it sessions. The sender waits forever and other routers do not
      learn new sessions (seen in a goroutine dump, in the state chan send).
    steps:
      - do: Restart the controller.

  - id: defect-edge-571
    title: Controller crashes on the report of an ended session
    category: defects
    severity: critical
    program: controller
    frames:
      - edge/controller/model.(*ApiSessionHandler).MarkActivity.func1
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#571, fixed: [0.19.4], since: '0.19.0'}
    meaning: A router reports activity of an API session that has just ended.
    steps:
      - do: Let the service manager restart the controller.

  - id: defect-foundation-207
    title: Controller crashes on a damaged message
    category: defects
    severity: critical
    program: controller
    frames:
      - channel2.unmarshalHeaders
    panic: slice bounds out of range
    defect: {issue: openziti/foundation#207, fixed: [0.19.4]}
    meaning: A damaged message arrives on a connection.
    steps:
      - do: Let the service manager restart the controller. The lines before the crash say who had connected.

  - id: defect-edge-544
    title: Edge routers cannot be listed while one is connecting
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/routes.MapEdgeRouterToRestModel
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/edge#544, fixed: [0.19.1]}
    meaning: >-
      Somebody lists the edge routers while one of them is connected and has not sent its host name yet. The client sees
      HTTP 500.
    steps:
      - do: Try the command again later.

  - id: defect-edge-326
    title: Controller freezes while it deletes expired sessions
    category: defects
    severity: error
    program: controller
    frames:
      - edge/controller/internal/policy.(*SessionEnforcer).Run
    defect: {issue: openziti/edge#326, fixed: [0.16.3], sure: false}
    meaning: >-
      Expired API sessions are deleted while the database file grows, and the controller freezes (seen in a goroutine dump
      as waiting for a lock).
    steps:
      - do: Restart the controller.

  - id: defect-fabric-122
    title: Controller crashes when two links fail in a row
    category: defects
    severity: critical
    program: controller
    frames:
      - fabric/controller/network.(*Network).rerouteSession
    panic: index out of range
    defect: {issue: openziti/fabric#122, fixed: [0.16.2]}
    meaning: A link fails, and the next one fails while circuits are moved to it.
    steps:
      - do: Let the service manager restart the controller.
