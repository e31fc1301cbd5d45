# Known bugs in the controller, 1.6. See "Known bugs" in docs/rules.md.
version: 1

signatures:
  - id: defect-ziti-3231
    title: OIDC tokens are rejected when the web listener has its own certificate
    category: defects
    severity: error
    program: controller
    texts:
      - 'invalid kid: '
    bug: {issue: openziti/ziti#3231, fixed: [1.6.8], conclusive: false}
    meaning: >-
      Tokens are signed with the web listener's key, which the controller does not use for verification. An occasional
      `invalid kid` is expected for tokens issued before a certificate renewal.
    steps:
      - prevent: Upgrade the controller to 1.6.8 or a later patch release.
        upgrades: controller

  - id: defect-ziti-3226
    title: Older controller drops interface updates from newer routers
    category: defects
    severity: info
    program: controller
    texts:
      - dropped message. type [%d], sequence [%v], replyFor [%v] # until 2.1.0-pre2
    bug: {issue: openziti/ziti#3226, fixed: [1.6.8], conclusive: false}
    meaning: >-
      Routers on 1.6.3 to 1.6.7 report network interfaces without checking for controller support; 1.6.8 checks first.
      Controllers older than 1.6.3 drop these reports (type 1052), which is harmless. Other types have other causes.
    steps:
      - repair: Ignore messages of type 1052, or upgrade the controller and then the routers to 1.6.8 or later.
        upgrades: controller

  - id: defect-ziti-4206
    title: Controller deadlocks in the identity connection tracker
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*ConnectionTracker).ScanForDisconnectedRouters
    panic: Mutex.Lock
    bug: {issue: openziti/ziti#4206, fixed: [1.6.19, 2.0.3, 2.1.0]}
    meaning: >-
      The scan for disconnected routers races with an identity connecting or disconnecting, and eventually blocks the
      whole controller. The lock wait is visible only in a goroutine dump.
    steps:
      - repair: Restart the controller.
        command: '@restart ziti-controller'
        run-on: "{.at|the controller's host}"
        warning: restarting interrupts logins and new dials through this controller.
        cluster-warning: In a cluster, restart one at a time, to keep quorum.
        impact: stop

  - id: defect-ziti-4240
    title: Controller panics on a JWT session from an old router
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/handler_edge_ctrl.(*baseSessionRequestContext).loadFromTokens
      - controller/handler_edge_ctrl.(*baseSessionRequestContext).loadSession
      - controller/handler_edge_ctrl.(*createCircuitHandler).HandleReceiveCreateCircuitV1
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#4240, fixed: [1.6.20, 2.0.3, 2.1.0]}
    meaning: The router sent a JWT session token in the oldest circuit request format.
    steps:
      - prevent: >-
          Upgrade routers older than 0.32.2, the only ones that use this format. `ziti fabric list routers 'limit none'`
          shows their versions.
        upgrades: router

  - id: defect-ziti-4108
    title: 'Controller crashes creating a circuit: unexpected fault address'
    category: defects
    severity: critical
    program: controller
    frames:
      - channel.EncodeU32ToBytesMap
    panic: unexpected fault address
    bug: {issue: openziti/ziti#4108, fixed: [1.6.18, 2.0.2, 2.1.0]}
    meaning: >-
      The fault occurs if the database file grows during circuit creation while terminators are being added and
      removed.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Until you upgrade, reduce terminator churn, which makes the crash less likely.

  - id: defect-ziti-3952
    title: Authentication returns HTTP 500 for an invalid externalIdClaim
    category: defects
    severity: error
    program: controller
    frames:
      - controller/model.(*Ca).GetExternalId
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3952, fixed: [1.6.18, 2.0.1, 2.1.0]}
    meaning: >-
      The CA's external ID claim has a matcher that its location does not support, an unknown parser or missing
      criteria. Authenticating or enrolling with one of the CA's certificates panics the API handler.
    steps:
      - repair: >-
          Correct the CA's `externalIdClaim`. To use fingerprints instead, run `ziti edge update ca <name>
          --clear-external-id-claim` (CLI 1.6.18 or 2.0.1 and later).
        warning: >-
          with a working claim, devices authenticate only by external ID, so set it on each of the CA's identities
          first. Without a claim, only enrolled certificates are accepted.
      - confirm: Confirm that a device with a certificate from this CA can enroll and authenticate.
      - prevent: Upgrade the controllers to the latest patch release of 1.6 or 2.0. The fix is in 1.6.18 and 2.0.1.
        upgrades: controller

  - id: defect-ziti-3658
    title: 'Controller cannot join the cluster: hello message too big'
    resolved-headline: 'Controller could not join the cluster: hello message too big'
    category: defects
    severity: error
    program: controller
    texts:
      - hello message too big. header len
    bug: {issue: openziti/ziti#3658, fixed: [1.6.16, 2.0.0]}
    meaning: >-
      The controller rejected a dialing peer's hello headers for exceeding 4,192 bytes. They contain the peer's
      addresses and server certificate. A 2.0 peer sends the certificate twice, and retries with one copy.
    resolved-meaning: >-
      The controller rejected a dialing peer's hello headers, which hold its addresses and server certificate, for
      exceeding 4,192 bytes.
    steps:
      - prevent: >-
          Upgrade all controllers to the same version: 1.6.16 or a later 1.6 release, or 2.0.0 or later. The cluster
          is read-only while their versions differ.
        upgrades: controller
      - repair: >-
          If you cannot upgrade yet, shorten the hostnames that the dialing controller advertises. Its certificate must
          include the new names.
      - confirm: Confirm that the controllers are connected. If the join had failed, repeat it first.
        command: '@cluster list'
        expect: one leader, and every member connected.
        run-on: the leader

  - id: defect-ziti-3241
    title: Controller panics when a router disconnects right after connecting
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*RouterSender).logger
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3241, fixed: [1.6.8]}
    meaning: >-
      The controller reads the certificate fingerprint of a router that has none, as during re-enrollment. The panic
      was reported with routers that flap or fail to authenticate.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped
      - prevent: Keep the flapping router stopped until you upgrade.
        warning: stopping drops all connections through this router.

  - id: defect-ziti-3241-2
    same-as: defect-ziti-3241
    title: Controller panics when a router disconnects right after connecting
    severity: critical
    program: controller
    frames:
      - controller/sync_strats.(*InstantStrategy).RouterConnected
    panic: invalid memory address or nil pointer dereference

  - id: defect-ziti-3245
    title: Controller panics validating a revoked identity's token
    category: defects
    severity: critical
    program: controller
    frames:
      - controller/env.(*AppEnv).ValidateAccessToken
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/ziti#3245, fixed: [1.6.8], conclusive: false}
    meaning: A router forwarded an access token whose identity has a revocation record.
    steps:
      - repair: Restart the controller if it has not restarted automatically.
        command: '@start ziti-controller'
        run-on: "{.at|the controller's host}"
        for: stopped

  - id: defect-storage-106
    title: Controller panics reading a missing list from the database
    category: defects
    severity: error
    program: controller
    frames:
      - boltz.(*TypedBucket).GetList
    panic: invalid memory address or nil pointer dereference
    bug: {issue: openziti/storage#106, fixed: [1.6.3], conclusive: false}
    meaning: "`GetList` dereferences a nil pointer when the list's bucket does not exist."
    steps:
      - prevent: Upgrade the controller to 1.6.3 or a later patch release.
        upgrades: controller
