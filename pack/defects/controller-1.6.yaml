version: 1

signatures:
  - id: defect-ziti-3231
    title: Tokens refused if the web listener has its own certificate
    category: defects
    severity: error
    program: controller
    texts:
      - 'invalid kid: '
    defect: {issue: openziti/ziti#3231, fixed: [1.6.8], sure: false}
    meaning: >-
      The web listener has another certificate than the controller itself. Tokens of OIDC logins are signed with a key
      that the controller does not look for. Now and then, for tokens from before a renewal, the line is normal.
    steps:
      - do: Upgrade to 1.6.8 or later.

  - id: defect-ziti-3226
    title: Newer routers send messages that the controller drops
    category: defects
    severity: info
    program: controller
    texts:
      - dropped message. type [%d], sequence [%v], replyFor [%v]
    defect: {issue: openziti/ziti#3226, fixed: [1.6.8], sure: false}
    meaning: >-
      Routers of 1.6.3 to 1.6.7 report their network interfaces to a controller that is older and does not know such messages;
      routers from 1.6.8 on ask first. Nothing is lost; other mixes of releases give the same line.
    steps:
      - do: Ignore it, or upgrade the controller first, then the routers.

  - id: defect-ziti-4206
    title: Controller freezes while it looks for lost connections
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*ConnectionTracker).ScanForDisconnectedRouters
    panic: Mutex.Lock
    defect: {issue: openziti/ziti#4206, fixed: [1.6.19, 2.0.3, 2.1.0]}
    meaning: >-
      The scan for identities without a router runs while the same identity connects or disconnects. Both wait for each
      other, then everything else waits too (seen only in a goroutine dump, as waiting for a lock).
    steps:
      - do: Restart the controller.

  - id: defect-ziti-4240
    title: Controller crashes when an old router sends a JWT session
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*baseSessionRequestContext).loadFromTokens
      - controller/handler_edge_ctrl.(*baseSessionRequestContext).loadSession
      - controller/handler_edge_ctrl.(*createCircuitHandler).HandleReceiveCreateCircuitV1
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#4240, fixed: [1.6.20, 2.0.3, 2.1.0]}
    meaning: An old router asks for a circuit with the oldest request form and a session token that is a JWT.
    steps:
      - do: Upgrade the routers older than 0.32.2; only they use this form.

  - id: defect-ziti-4108
    title: Controller crashes on a circuit request (memory fault)
    category: defects
    severity: critical
    program: controller
    frames:
      - channel.EncodeU32ToBytesMap
    panic: unexpected fault address
    defect: {issue: openziti/ziti#4108, fixed: [1.6.18, 2.0.2, 2.1.0]}
    meaning: A circuit is created while terminators come and go and the database file grows.
    steps:
      - do: Let the service manager restart the controller. The crash is rarer if fewer terminators change.

  - id: defect-ziti-3952
    title: Login fails with HTTP 500 over a CA's external id claim
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*Ca).GetExternalId
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3952, fixed: [1.6.18, 2.0.1, 2.1.0]}
    meaning: >-
      Somebody enrols or logs in with a certificate of a CA whose external id claim combines a matcher and a parser that
      do not fit. The client sees HTTP 500.
    steps:
      - do: Correct the CA's externalIdClaim.

  - id: defect-ziti-3658
    title: 'Controller cannot join: its hello message is too long'
    category: defects
    severity: error
    program: controller
    texts:
      - hello message too big. header len
    defect: {issue: openziti/ziti#3658, fixed: [1.6.16, 2.0.0]}
    meaning: >-
      A controller with long host names or a long certificate chain joins a cluster. The member that it dials refuses its
      hello message.
    steps:
      - do: Upgrade the members that write the line.

  - id: defect-ziti-3241
    title: Controller crashes when a router connects and drops quickly
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*RouterSender).logger
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3241, fixed: [1.6.8]}
    meaning: A router connects and disconnects quickly or fails to authenticate.
    steps:
      - do: >-
          Let the service manager restart the controller. Until the upgrade, stop the router that connects and disconnects
          quickly.

  - id: defect-ziti-3241-2
    title: Controller crashes when a router connects and drops quickly
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*InstantStrategy).RouterConnected
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3241, fixed: [1.6.8]}
    meaning: A router connects and disconnects quickly or fails to authenticate.
    steps:
      - do: >-
          Let the service manager restart the controller. Until the upgrade, stop the router that connects and disconnects
          quickly.

  - id: defect-ziti-3245
    title: Controller crashes on a token of a revoked identity
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).ValidateAccessToken
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/ziti#3245, fixed: [1.6.8], sure: false}
    meaning: A router forwards a token whose identity, not the token itself, has been revoked.
    steps:
      - do: Let the service manager restart the controller, and upgrade it.

  - id: defect-storage-106
    title: Reading a missing list from the database causes a panic
    category: defects
    severity: error
    program: controller
    frames:
      - boltz.(*TypedBucket).GetList
    panic: invalid memory address or nil pointer dereference
    defect: {issue: openziti/storage#106, fixed: [1.6.3], sure: false}
    meaning: A stored list is read whose bucket does not exist.
